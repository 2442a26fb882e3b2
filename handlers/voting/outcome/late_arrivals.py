"""When tellers have more ballots than the roll has units, lead to the roll and back."""

from collections.abc import Mapping
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import back_button
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose
from handlers.toolkit.turn import Turn
from handlers.voting.next_screen import find_chair_screen
from handlers.voting.outcome.slip_count import show_slip_count
from handlers.voting.outcome.tellers import ask_next_count_number, show_tellers
from handlers.voting.progress.surplus_view import describe_surplus, offer_roll
from models.meetings.actions.start_now import mark_units_present
from models.meetings.refusals import NotKeepingRoll
from models.voting.queries.hall.tellers import PaperCounts, PaperRoll, load_paper_counts
from models.voting.tables import MotionState


def _load_roll_as_keeper(turn: Turn, motion_id: int) -> tuple[PaperCounts, PaperRoll]:
    state = load_paper_counts(turn.session, turn.me, motion_id, turn.now)
    if state.roll is None or not state.may_print:
        raise NotKeepingRoll
    return state, state.roll


@on.show("tellers.roll")
def ask_for_late_arrival(turn: Turn, motion_id: int) -> Screen:
    """List the units that the roll has as absent from a paper vote."""
    t = turn.t
    _, roll = _load_roll_as_keeper(turn, motion_id)
    units = (
        button(unit.short_name, "tellers.arrived", motion_id, unit.unit_id) for unit in roll.absent
    )
    layout = Layout(t("Which unit has arrived and cast a ballot?"), context=t("Paper ballot count"))
    rows = make_rows(*units, back_button(t, "tellers.resume", motion_id))
    route = pack("tellers.roll", motion_id)
    return compose(layout, rows, route=route, kept=turn.kept, is_dialog=True)


@on.act("tellers.arrived", light=True)
def record_late_arrival(turn: Turn, motion_id: int, unit_id: int) -> Screen:
    """Note that a unit is present, and go back to the count."""
    _, roll = _load_roll_as_keeper(turn, motion_id)
    names = [unit.short_name for unit in roll.absent if unit.unit_id == unit_id]
    if not names:  # a second press
        return resume_count(turn, motion_id)

    mark_units_present(turn.session, turn.me, roll.meeting_id, {unit_id}, turn.now)
    receipt = turn.t("✅ Recorded as present: %(unit)s.", unit=names[0])
    return resume_count(turn, motion_id).with_chat(unasked=True).with_notice(receipt)


@on.show("tellers.resume")
def resume_count(turn: Turn, motion_id: int) -> Screen:
    """Return to the numbers that the reader was entering, or else to the meeting."""
    if turn.kept.get("paper") == motion_id:
        return ask_next_count_number(turn, motion_id)
    if motion_id in turn.kept.get("slip", ()):
        return show_slip_count(turn, motion_id)
    session_id = load_paper_counts(turn.session, turn.me, motion_id, turn.now).session_id
    return find_chair_screen(turn, session_id) or show_tellers(turn, motion_id)


@on.letter("ballots-outnumber", urgency="count", calls=True)
def write_surplus_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask the chair to complete the roll, while a teller has more ballots than it has units."""
    state = load_paper_counts(turn.session, turn.me, params["motion"], turn.now)
    roll = state.roll
    if state.state is not MotionState.OPEN or roll is None or roll.is_final:
        return None
    if params["ballots"] <= roll.present:
        return None

    body = describe_surplus(params["ballots"], roll, turn.t)
    layout = Layout(turn.t("More ballots than units present"), body=body)
    return compose(layout, make_rows(offer_roll(state, turn.t)))
