"""Ask who chairs a meeting if its attendance list does not tell, and once a year who signs."""

from dataclasses import replace

from markupsafe import Markup

from handlers.documents.paper.letterhead import format_job_title
from handlers.people.invitation_view import is_unnamed
from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import back_button
from handlers.toolkit.route import get_route_name, pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.panel import Panel, StepContext
from models.meetings.queries.chair import Attendee
from models.meetings.queries.meeting import load_meeting, may_in_meeting
from models.meetings.tables import Meeting, Reply
from models.people.access import Right
from models.record.rules import hash_value
from models.voting.queries.motion import has_roll
from models.voting.queries.outcome.signers import (
    NOBODY,
    find_signing_unit,
    find_usual_chair,
    list_possible_chairs,
    load_meeting_signers,
    needs_chair_named,
    needs_signer_named,
)


def identify_attendee(attendee: Attendee) -> str:
    """Return the short key by which a button names an attendee."""
    return hash_value([attendee.unit.unit_id, attendee.name])[:8]


def list_chair_answers(turn: Turn, meeting: Meeting, *, is_ending: bool = False) -> list[Button]:
    """Return a button for each person who may have chaired; `is_ending` as in `ask_who_chaired`."""
    origin = (1,) if is_ending else ()
    answers = []
    for attendee in list_possible_chairs(turn.session, meeting):
        name = "" if is_unnamed(attendee.name) else attendee.name
        post = format_job_title(attendee.title, attendee.unit.short_name)
        label = ", ".join(filter(None, (name, post)))
        key = identify_attendee(attendee)
        answers.append(button(label, "chair.name", meeting.id, key, *origin))
    return answers


@on.show("chair.who")
def ask_who_chaired(turn: Turn, meeting_id: int, is_ending: bool = False) -> Screen:
    """Ask for the name under which the meeting's papers are signed.

    `is_ending`: she has come from the closing step, to which the answer leads back.
    """
    t = turn.t
    meeting = load_meeting(turn.session, turn.me, meeting_id, Right.PREPARE)
    asks = _find_naming_route(turn, meeting, is_ending=is_ending)
    layout = Layout(
        _word_question(turn, meeting),
        body=t("The minutes name this person as chair and as present."),
        question=_explain_typing(t) if asks else "",
        section=t("Chair the meeting"),
    )
    rows = make_rows(
        *list_chair_answers(turn, meeting, is_ending=is_ending),
        button(t("Attendance list"), "rollcall.show", meeting_id, role="link"),
        back_button(t, "chair.show", meeting_id),
    )
    route = pack("chair.who", meeting_id, int(is_ending))
    return compose(layout, rows, route=route, asks=asks, is_dialog=True)


def may_name_signer(turn: Turn, meeting: Meeting) -> bool:
    """Say whether the reader runs a meeting as head, so that she can say who signs for her unit."""
    may_run = may_in_meeting(turn.me, meeting, Right.RUN)
    return may_run and find_signing_unit(turn.session, meeting) is not None


def asks_for_signer(turn: Turn, meeting: Meeting) -> bool:
    """Say whether the reader's choice of a chair also says who signs the year's papers."""
    return may_name_signer(turn, meeting) and needs_signer_named(turn.session, meeting)


def _word_question(turn: Turn, meeting: Meeting) -> Markup:
    if asks_for_signer(turn, meeting):
        return turn.t("Who chairs and signs the papers?")
    return turn.t("Who chaired the meeting?")


def _explain_typing(t: Translator) -> Markup:
    return t("If somebody else chairs and signs, send the name and title: An Nguyen, Director")


def _find_naming_route(turn: Turn, meeting: Meeting, *, is_ending: bool) -> str:
    """Return the route that takes the signer's typed name; nothing if the reader cannot give it."""
    may_name = may_name_signer(turn, meeting)
    return pack("chair.signer", meeting.id, int(is_ending)) if may_name else ""


def require_known_chair(context: StepContext, panel: Panel) -> Panel:
    """Put the question for the chair before a meeting's closing and papers, if nobody knows her."""
    turn = context.turn
    meeting = context.conference.meeting
    if not (has_roll(meeting) and context.may(Right.PREPARE)):
        return panel

    signers = load_meeting_signers(turn.session, meeting)
    ask = button(turn.t("Name the chair"), "chair.who", meeting.id)
    if meeting.closed_at and signers.chair == NOBODY:
        return replace(panel, action=ask, links=(panel.action, *panel.links))

    is_closing = panel.action is not None and get_route_name(panel.action.to) == "chair.close"
    if is_closing and needs_chair_named(turn.session, meeting):
        answers = list_chair_answers(turn, meeting)
        asks = _find_naming_route(turn, meeting, is_ending=True)
        question = join_lines(_word_question(turn, meeting), asks and _explain_typing(turn.t))
        layout = replace(panel.layout, question=question, footnote="")
        return replace(panel, layout=layout, action=None, rows=make_rows(*answers), asks=asks)

    if is_closing and (usual := find_usual_chair(turn.session, meeting)):
        chair = turn.t("Chair of the meeting: %(name)s.", name=usual.name)
        layout = replace(panel.layout, body=join_lines(panel.layout.body, chair))
        return replace(panel, layout=layout, links=(*panel.links, ask))

    # An answer can be corrected, and a substitute need not have chaired.
    is_substitute = any(
        unit.reply is Reply.SUBSTITUTE and unit.name == signers.chair.unit
        for unit in context.conference.units
    )
    is_named = any(stay.is_chair for unit in context.conference.units for stay in unit.stays)
    return replace(panel, links=(*panel.links, ask)) if is_named or is_substitute else panel


def offer_naming_chair(turn: Turn, screen: Screen, meeting_id: int) -> Screen:
    """Lead from a screen with a meeting's papers to the question, if they lack their chair."""
    meeting = load_meeting(turn.session, turn.me, meeting_id)
    if not (has_roll(meeting) and may_in_meeting(turn.me, meeting, Right.PREPARE)):
        return screen
    if load_meeting_signers(turn.session, meeting).chair != NOBODY:
        return screen
    ask = button(turn.t("Name the chair"), "chair.who", meeting_id)
    # Fetching the minutes again is of no use before the answer.
    download = [pack("rollcall.minutes", meeting_id)]
    rows = (row for row in screen.rows if [link.to for link in row] != download)
    return replace(screen, rows=((ask,), *rows))
