"""Lots that break ties: the head announces one, and a second person confirms the drawn number."""

from collections.abc import Mapping
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.result_screens import results_letters_view, tie_break_lots_view
from models.people.access import Right
from models.voting.actions import tie_break_lots as act
from models.voting.queries.hall.provisional_results import find_provisional_basis
from models.voting.queries.hall.witnessing import list_counted_lists
from models.voting.queries.motion import load_motion, may_in_vote
from models.voting.queries.outcome.results import (
    Result,
    load_group_result,
    load_result,
)
from models.voting.refusals import NoLot


@on.show("lots.show")
def show_tiebreak_draw(turn: Turn, motion_id: int) -> Screen:
    """Show the state of the lot that breaks a vote's tie."""
    result = _load_tied_result(turn, motion_id)
    lot = result.lot
    mark = ""
    may_confirm = False
    if lot is not None and lot.drawn:
        mark = act.hash_drawn_text(lot.drawn)
        may_confirm = _may_confirm(turn, result, lot.by)
    motion = load_motion(turn.session, turn.me, motion_id)
    is_head = may_in_vote(turn.session, turn.me, motion, Right.RUN)
    if is_head and lot is None and (pending := find_provisional_basis(turn.session, motion)):
        lists = list_counted_lists(turn.session, pending.session_id, turn.now)
        return tie_break_lots_view.render_awaited_witness(result, lists, turn.now, turn.t)
    return tie_break_lots_view.render_tiebreak_draw(
        result, mark, turn.t, runs=is_head, confirms=may_confirm
    )


def _may_confirm(turn: Turn, result: Result, typed_by: int) -> bool:
    motion = load_motion(turn.session, turn.me, result.motion_id)
    winners = act.list_lot_winners(turn.session, motion)
    return act.may_confirm(turn.session, turn.me, result.cluster_id, typed_by, turn.now, winners)


def _load_tied_result(turn: Turn, motion_id: int) -> Result:
    """Load a result that a lot has decided or must decide. Raises NoLot for any other."""
    result = load_result(turn.session, turn.me, motion_id)
    if result.lot is None and (result.count is None or result.count.further != "lot"):
        raise NoLot
    return result


@on.text("lots.source", kind=ForOthers())
def read_lot_source(turn: Turn, motion_id: int) -> Screen:
    """Read the typed source back before it is announced."""
    result = _load_tied_result(turn, motion_id)
    if result.lot is not None:
        return show_tiebreak_draw(turn, motion_id)
    return tie_break_lots_view.render_source_confirmation(
        result, act.clean_lot_source(turn.text), turn.t
    )


@on.show("lots.committing")
def confirm_lot_source(turn: Turn, motion_id: int) -> Screen:
    """Read back the source that the screen keeps, unless the lot is already announced."""
    result = _load_tied_result(turn, motion_id)
    source = turn.kept.get("source", "")
    if result.lot is not None or not source:
        return show_tiebreak_draw(turn, motion_id)
    return tie_break_lots_view.render_source_confirmation(result, source, turn.t)


@on.act("lots.commit")
def announce_tiebreak_draw(turn: Turn, motion_id: int) -> Screen:
    """Announce the lot irrevocably. A second press changes nothing."""
    source = turn.kept.get("source", "")
    if not source:
        return show_tiebreak_draw(turn, motion_id)
    act.announce_lot(turn.session, turn.me, motion_id, source, turn.now)
    return show_tiebreak_draw(turn, motion_id).with_notice(
        turn.t("✅ The drawing of lots has been announced.")
    )


@on.text("lots.drawn", kind=ForOthers())
def save_drawn_number(turn: Turn, motion_id: int) -> Screen:
    """Save the number that the source published, for a second person to confirm."""
    number = act.parse_drawn_number(turn.text)
    act.enter_drawn_number(turn.session, turn.me, motion_id, number, turn.now)
    notice = turn.t("✅ Noted. Another unit has been asked to confirm it.")
    return show_tiebreak_draw(turn, motion_id).with_notice(notice)


@on.act("lots.confirm", idempotent=True, coded=True)
def confirm_tiebreak_draw(turn: Turn, motion_id: int, mark: str) -> Screen:
    """Confirm the drawn number that `mark` identifies, so that the lot decides."""
    act.confirm_lot(turn.session, turn.me, motion_id, mark, turn.now)
    notice = turn.t("✅ Confirmed. The result of the draw is final.")
    return show_tiebreak_draw(turn, motion_id).with_notice(notice)


# -- letters --------------------------------------------------------------------------------------


@on.group_letter("lot-announced")
def write_lot_announcement(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce a coming lot in the cluster's group."""
    result = load_group_result(turn.session, params["motion"])
    return results_letters_view.render_lot_announcement(result, turn.installation.bot_name, turn.t)


@on.group_letter("lot-result")
def write_lot_group_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the cluster's group what the lot has decided."""
    return results_letters_view.render_lot_group_letter(
        load_group_result(turn.session, params["motion"]), turn.installation.bot_name, turn.t
    )


@on.letter("lot-drawn", urgency="result")
def write_lot_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a member what the lot has decided."""
    return results_letters_view.render_lot_letter(
        load_result(turn.session, turn.me, params["motion"]), turn.t
    )


@on.letter("lot-confirm", urgency="hall", calls=True)
def write_lot_confirmation_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask to confirm the drawn number, unless it was confirmed or corrected meanwhile."""
    result = load_result(turn.session, turn.me, params["motion"])
    lot = result.lot
    if lot is None or lot.confirmed or act.hash_drawn_text(lot.drawn) != params["mark"]:
        return None
    if not _may_confirm(turn, result, lot.by):
        return None
    return results_letters_view.render_lot_confirmation_letter(result, params["mark"], turn.t)
