"""The handover from one head to the next: its list, and the confirmation of both."""

from collections.abc import Mapping
from datetime import MAXYEAR, MINYEAR
from functools import partial
from typing import Any

from handlers.elections import handover_view as view
from handlers.elections.record_term_button import make_record_term_button, offer_withdrawal
from handlers.people.invitation_files import find_ways_in
from handlers.people.invitation_view import format_invitation
from handlers.people.representatives_view import add_invitation, make_placeholder_name
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.screen import Button, Screen, button
from handlers.toolkit.turn import Turn
from models.elections.actions import handover as act
from models.elections.actions import succession as succession_act
from models.elections.queries.election import find_staying_deputy
from models.elections.queries.handover import (
    HandoverState,
    Outlook,
    build_handover_state,
    find_handover,
    load_handover,
    load_outlook,
)
from models.elections.queries.succession import list_election_states
from models.elections.rules.terms_of_office import compute_usual_term
from models.people import access
from models.people.access import Right, holds_right, speaks_for
from models.people.queries.members import list_representatives, map_unit_names
from models.people.rules.invitation_expiry import VALID_FOR
from models.shared.refusals import UnknownButton
from models.voting.tables import MotionState
from models.year.queries.working_years import load_coming_term


@on.show("handover.show")
def show_handover(turn: Turn, cluster_id: int, year: int, page: PageNumber = 0) -> Screen:
    """Show a year's handover list, or whatever has to come before it."""
    access.get_seat(turn.me, cluster_id)
    if row := find_handover(turn.session, cluster_id, year):
        return _show_list(turn, row.id)
    outlook = _load_outlook(turn, cluster_id, year)
    succession = outlook.succession
    t = turn.t
    if succession and succession.stays:
        onward = _offer_next_year(turn, cluster_id, year, succession.outgoing_id)
        return view.render_same_head_continues(
            cluster_id, year, outlook, onward, t, offer_withdrawal(turn, cluster_id, year)
        )
    if succession and succession.incoming_id:
        sides = (succession.outgoing_id, succession.incoming_id)
        is_mine = any(speaks_for(turn.me, cluster_id, unit_id) for unit_id in sides)
        return view.render_successor_without_checklist(
            cluster_id, year, outlook, t, is_mine=is_mine
        )
    term = make_record_term_button(turn, cluster_id, year)
    if term is None and outlook.takes_successor and holds_right(turn.me, cluster_id, Right.RUN):
        elections = list_election_states(turn.session, cluster_id, year)
        if MotionState.OPEN in elections:
            return view.render_open_election(cluster_id, year, t)
        return view.ask_successor(
            cluster_id, year, outlook, t, after_vote=bool(elections), page=page
        )
    return view.render_no_handover(cluster_id, year, t, term)


def _load_outlook(turn: Turn, cluster_id: int, year: int) -> Outlook:
    if not MINYEAR < year < MAXYEAR - 1:
        raise UnknownButton
    return load_outlook(turn.session, cluster_id, year, turn.now)


def _offer_next_year(turn: Turn, cluster_id: int, year: int, head_id: int) -> Button | None:
    """Return the button that leads the next year's head to that year's calendar."""
    is_head = holds_right(turn.me, cluster_id, Right.RUN) and speaks_for(
        turn.me, cluster_id, head_id
    )
    if not is_head or year + 1 < turn.get_current_year(cluster_id):
        return None
    label = turn.t("Calendar for %(year)s", year=year + 1)
    return button(label, "calendar.show", cluster_id, year + 1, style="primary")


@on.show("handover.successor")
def confirm_successor(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Ask before a unit is recorded as the next head."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    outlook = _load_outlook(turn, cluster_id, year)
    if not outlook.takes_successor or unit_id not in outlook.units:
        return show_handover(turn, cluster_id, year)
    days = compute_usual_term(year, turn.today, turn.get_year_kind(cluster_id))
    deputy_id = find_staying_deputy(turn.session, cluster_id, unit_id, days, turn.today)
    deputy = outlook.units.get(deputy_id, "") if deputy_id else ""
    head = (unit_id, outlook.units[unit_id])
    return view.confirm_successor(cluster_id, year, head, days, turn.t, deputy)


@on.act("handover.name", returns_to="chair")
def record_next_head(turn: Turn, cluster_id: int, year: int, unit_id: int) -> Screen:
    """Record the next head."""
    _load_outlook(turn, cluster_id, year)
    succession_act.name_successor(turn.session, turn.me, cluster_id, year, unit_id, None, turn.now)
    notice = turn.t("✅ The term has been recorded. All units are being told.")
    return show_handover(turn, cluster_id, year).with_notice(notice)


@on.show("handover.unnaming")
def confirm_withdrawal(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Ask before the naming of the next head is taken back."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    outlook = _load_outlook(turn, cluster_id, year)
    if offer_withdrawal(turn, cluster_id, year) is None:
        return show_handover(turn, cluster_id, year)
    return view.confirm_withdrawal(cluster_id, year, outlook.incoming_name, turn.t)


@on.act("handover.unname")
def withdraw_next_head(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Take back the naming of the next head."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    if not _load_outlook(turn, cluster_id, year).takes_successor:  # else a second press
        succession_act.withdraw_naming(turn.session, turn.me, cluster_id, year, turn.now)
    notice = turn.t("✅ Withdrawn. All units are being told.")
    return show_handover(turn, cluster_id, year).with_notice(notice)


@on.act("handover.begin")
def create_handover_list(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Make the list for a successor whom the roster has named."""
    _load_outlook(turn, cluster_id, year)
    succession_act.begin_list(turn.session, turn.me, cluster_id, year, turn.now)
    return show_handover(turn, cluster_id, year)


def _load_state(turn: Turn, handover_id: int) -> HandoverState:
    row = load_handover(turn.session, turn.me, handover_id)
    return build_handover_state(turn.session, turn.me, row, turn.today)


def _show_list(turn: Turn, handover_id: int) -> Screen:
    state = _load_state(turn, handover_id)
    onward = _offer_next_year(turn, state.cluster_id, state.year, state.incoming_id)
    first_day = None
    if state.done and state.takes:
        first_day = load_coming_term(
            turn.session, state.cluster_id, [state.incoming_id], turn.today
        )
    undo = offer_withdrawal(turn, state.cluster_id, state.year)
    return view.render_handover(state, turn.t, onward, first_day, undo)


@on.act("handover.give")
def confirm_handover_as_outgoing(turn: Turn, handover_id: int, version: int) -> Screen:
    """Confirm the list for the outgoing unit."""
    act.confirm_given(turn.session, turn.me, handover_id, version, turn.now)
    screen = _show_list(turn, handover_id)
    if _load_state(turn, handover_id).stands_in:
        return screen.with_notice(turn.t("✅ Recorded."))
    notice = turn.t("✅ Confirmed. The unit that takes over is being asked to confirm.")
    return screen.with_notice(notice)


@on.act("handover.take")
def confirm_handover_as_incoming(turn: Turn, handover_id: int, version: int) -> Screen:
    """Confirm the list for the incoming unit, which ends the handover."""
    act.confirm_taken(turn.session, turn.me, handover_id, version, turn.now)
    notice = turn.t("✅ The handover is complete. Everybody is being told.")
    return _show_list(turn, handover_id).with_notice(notice)


@on.act("handover.invite")
def invite_successor(turn: Turn, handover_id: int) -> Screen:
    """Make a code for the incoming unit; it is shown once, below the list."""
    session = turn.session
    t = turn.t
    mandate_id, code = succession_act.invite_successor(
        session, turn.me, handover_id, partial(make_placeholder_name, t=t), turn.now, turn.rng
    )
    state = _load_state(turn, handover_id)
    people = list_representatives(session, state.cluster_id, turn.today, unit_id=state.incoming_id)
    person = next(speaker for speaker in people if speaker.mandate_id == mandate_id)
    links = find_ways_in(turn).make_links(code)
    message = format_invitation(person, state.incoming, code, links, turn.now + VALID_FOR, t)
    return add_invitation(_show_list(turn, handover_id), message, t)


@on.letter("head-named", daytime=True)
def write_next_head_notice(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a member which unit the head has recorded as the next one."""
    seat = access.get_seat(turn.me, params["cluster"])
    unit_id = params["unit"]
    name, _ = map_unit_names(turn.session, [unit_id], turn.today)[unit_id]
    after_vote = bool(params.get("after_vote"))
    return view.render_next_head_notice(seat, params["year"], name, turn.t, after_vote=after_vote)


@on.letter("head-unnamed", daytime=True)
def write_head_withdrawn_notice(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Tell a member that the naming of the next head has been taken back."""
    seat = access.get_seat(turn.me, params["cluster"])
    unit_id = params["unit"]
    name, _ = map_unit_names(turn.session, [unit_id], turn.today)[unit_id]
    return view.render_head_withdrawn_notice(seat, params["year"], name, turn.t)


@on.letter("handover-given", daytime=True, calls=True)
def write_given_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask the incoming unit to confirm, while the handover waits for that."""
    state = _load_state(turn, params["handover"])
    valid = state.outgoing_at is not None and not state.done
    return view.render_given_letter(state, turn.t) if valid else None


@on.letter("handover-done", daytime=True)
def write_done_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a member that both units have confirmed the handover."""
    state = _load_state(turn, params["handover"])
    return view.render_done_letter(state, turn.t) if state.done else None
