"""The chair nominates units for the office that is elected next."""

from dataclasses import replace

from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.chair_view import (
    load_meeting_step,
    render_conference_step,
    show_moved_on,
)
from handlers.voting.chair_screen.election_panel import (
    EVERYBODY,
    find_office_to_nominate,
    list_eligible,
)
from handlers.voting.conference.chair import draft_next_votes
from models.meetings.queries.meeting import load_meeting
from models.people.access import Right
from models.people.tables import Office
from models.shared.refusals import UnknownButton
from models.voting.actions.motion import choose_unit
from models.voting.rules.conference import StepKind


@on.show("chair.nominees")
def show_all_units(turn: Turn, meeting_id: int) -> Screen:
    """Show the current step; an election lists every unit, so that several can be nominated."""
    context = load_meeting_step(turn, meeting_id)
    return render_conference_step(
        replace(context, lists_all_units=bool(find_office_to_nominate(context)))
    )


@on.act("chair.nominate", light=True)
def nominate_unit(
    turn: Turn, meeting_id: int, office: str, unit_id: int, stands: bool, lists_all: bool = False
) -> Screen:
    """Put a unit on the next ballot for an office, or take it off."""
    load_meeting(turn.session, turn.me, meeting_id, Right.RUN, lock=True)
    context = load_meeting_step(turn, meeting_id)
    if context.step.kind is not StepKind.ELECTION or find_office_to_nominate(context) != office:
        return show_moved_on(turn, meeting_id)
    members = [
        member
        for member in list_eligible(context)
        if member.unit_id == unit_id or (unit_id == EVERYBODY and Office.HEAD not in member.offices)
    ]
    if not members:
        raise UnknownButton
    (draft,) = draft_next_votes(turn, context)
    for member in members:
        choose_unit(
            turn.session, turn.me, draft.id, draft.version, member.unit_id, turn.now, wanted=stands
        )
    screen = render_conference_step(
        replace(load_meeting_step(turn, meeting_id), lists_all_units=lists_all)
    )
    # The button that opens the vote may now lie under the finger.
    return screen.with_chat(unasked=not lists_all)
