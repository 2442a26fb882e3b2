"""Objections to the open score table, their answers, and points that the conference agrees."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from handlers import on
from handlers.arguments import PageNumber
from handlers.field_kinds import ForOthers, OwnDraft
from handlers.scoring import objections_view as view
from handlers.scoring.agreeing import load_unit_scores
from handlers.scoring.layouts import join_with_dots
from handlers.scoring.ranking_view import label_score_layer
from handlers.screen import Screen
from handlers.turn import Turn
from models.criteria.rules.items import given_points
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.people.access import Right, has
from models.people.refusals import NotYourCluster
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions import agreeing as act
from models.scoring.queries.ranking import Objection, objection_of, objections_in
from models.scoring.queries.scores import TableRow
from models.scoring.queries.sheet import load_sheet_table
from models.scoring.reader import reader_of
from models.scoring.refusals import PointsNeeded
from models.scoring.rules.replies import Reply, Stance, is_confirmation, read_reply
from models.shared.refusals import UnknownButton
from models.shared.text import checked_reason


def _load_item(turn: Turn, sheet_id: int, number: int) -> tuple[TableRow, Item]:
    """Return a unit's row and its item counted from 1, if the reader may see its appraisal."""
    opened = access.readable_sheet(turn.session, turn.me, sheet_id, turn.today, Layer.STANDING)
    state, row = load_unit_scores(turn, opened)
    if not 0 < number <= len(row.items):
        raise UnknownButton
    return row, state.table_for(row).items[number - 1]


@on.show("objections.object")
def ask_objection(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Ask what the reader objects to in a unit's item."""
    row, item = _load_item(turn, sheet_id, number)
    return view.ask_objection(row, item, number, turn.t)


@on.text("objections.said", kind=OwnDraft("said"))
def read_back_objection(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Read the typed objection back; the next button sends it."""
    row, item = _load_item(turn, sheet_id, number)
    return view.confirm_objection(row, item, number, checked_reason(turn.text), turn.t)


@on.show("objections.resaid")
def confirm_objection(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show the unsent objection again."""
    row, item = _load_item(turn, sheet_id, number)
    return view.confirm_objection(row, item, number, turn.kept_text("said"), turn.t)


@on.act("objections.objected")
def send_objection(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Send the objection on screen."""
    _, item = _load_item(turn, sheet_id, number)
    act.object_to(turn.session, turn.me, sheet_id, item.code, turn.kept_text("said"), turn.now)
    period = access.any_sheet(turn.session, turn.me, sheet_id, turn.today).period
    notice = turn.t("📨 The objection has been received; its answer comes as a message.")
    return _render_list(turn, period.id).with_notice(notice)


def _render_list(turn: Turn, period_id: int, page: int = 0) -> Screen:
    objections = objections_in(turn.session, period_id, turn.today)
    return view.render_objections(period_id, objections, turn.t, page)


@on.show("objections.objections")
def list_objections(turn: Turn, period_id: int, page: PageNumber = 0) -> Screen:
    """List a period's objections, to every member once the table is open."""
    period = access.period_for(turn.session, turn.me, period_id)
    if not period.stage.is_open:
        raise NotYourCluster
    return _render_list(turn, period_id, page)


def _load_objection(turn: Turn, exchange_id: int) -> tuple[Objection, OpenSheet]:
    """Return an objection and the sheet that it is about, if the reader may see its appraisal."""
    objection = objection_of(turn.session, exchange_id, turn.today)
    if objection is None:
        raise NotYourCluster
    opened = access.readable_sheet(
        turn.session, turn.me, objection.sheet_id, turn.today, Layer.STANDING
    )
    return objection, opened


@on.show("objections.objection")
def show_objection(turn: Turn, exchange_id: int) -> Screen:
    """Show one objection with the item's points; whoever appraises the sheet may answer it."""
    objection, opened = _load_objection(turn, exchange_id)
    state, row = load_unit_scores(turn, opened)
    t, item = turn.t, state.table_for(row).item(objection.code)
    points = join_with_dots(
        *(
            t("%(layer)s: %(points)s", layer=label_score_layer(layer, t), points=t.points(value))
            for layer, value in row.items[objection.code].layers.items()
        )
    )
    reader = reader_of(turn.session, turn.me, opened.period, turn.today)
    may_answer = reader.may_appraise(opened.sheet)
    is_head = any(has(seat, Right.RUN) for seat in reader.seats)
    return view.render_objection(objection, item, points, t, answers=may_answer, runs=is_head)


def _load_disputed_item(turn: Turn, exchange_id: int) -> tuple[Objection, Item]:
    objection, opened = _load_objection(turn, exchange_id)
    state, row = load_unit_scores(turn, opened)
    return objection, state.table_for(row).item(objection.code)


def _read_reply(turn: Turn, item: Item) -> Reply:
    """Read the typed text; points that the item cannot have are refused before any preview."""
    computed = isinstance(item.rule, Compared)
    reply = read_reply(turn.text, computed=computed)
    if reply.value and not computed:
        given_points(item, reply.value)
    return reply


def _point_to_button(turn: Turn, preview: Screen) -> Screen:
    return preview.with_notice(turn.t("Nothing is saved yet. If this is right, press the button."))


@on.text("objections.answer", kind=ForOthers(draft="why"))
def read_back_objection_answer(turn: Turn, exchange_id: int) -> Screen:
    """Read the typed answer back, and ask for the points or the reason that an acceptance lacks.

    Points accept and a reason alone declines. Once the draft accepts, a text corrects its points
    or its reason; only one that says so turns it into a refusal.
    """
    objection, opened = _load_objection(turn, exchange_id)
    state, row = load_unit_scores(turn, opened)
    item = state.table_for(row).item(objection.code)
    points, reason = turn.kept_text("typed"), turn.kept_text("why")
    if reason and not _lacks_points(turn) and is_confirmation(turn.text):
        return _point_to_button(turn, confirm_answer(turn, exchange_id))
    reply, was_accepting = _read_reply(turn, item), bool(points) or _lacks_points(turn)
    is_only_reason = reply.stance is Stance.NONE and not reply.value and not was_accepting
    if is_only_reason or reply.keeps(row.items[item.code].final):
        return view.confirm_answer(objection, item, "", checked_reason(turn.text), turn.t)
    if reply.value or reply.stance is Stance.UNCLEAR:
        points = reply.value
    if reply.reason and (reply.value or reply.stance is not Stance.UNCLEAR):
        reason = checked_reason(reply.reason)
    elif not was_accepting:
        reason = ""
    if not reason and reply.stance is Stance.ACCEPTS:
        reason = turn.t("Accept the objection").unescape()
    if not points:
        return view.ask_accepted_points(objection, item, reason, turn.t)
    return view.confirm_answer(objection, item, points, reason, turn.t)


def _lacks_points(turn: Turn) -> bool:
    """Say whether the draft accepts the objection, but has no points yet."""
    return bool(turn.kept.get("lacks_points"))


@on.show("objections.answered")
def confirm_answer(turn: Turn, exchange_id: int) -> Screen:
    """Show the unsent answer again."""
    objection, item = _load_disputed_item(turn, exchange_id)
    points, reason = turn.kept_text("typed"), turn.kept_text("why")
    if _lacks_points(turn):
        return view.ask_accepted_points(objection, item, reason, turn.t)
    return view.confirm_answer(objection, item, points, reason, turn.t)


@on.act("objections.send")
def decide_objection(turn: Turn, exchange_id: int) -> Screen:
    """Accept or decline the objection with the answer on screen."""
    points, reason = turn.kept_text("typed"), turn.kept_text("why")
    if _lacks_points(turn):
        raise PointsNeeded
    if points:
        act.accept(turn.session, turn.me, exchange_id, points, reason, turn.now)
    else:
        act.keep(turn.session, turn.me, exchange_id, reason, turn.now)
    objection, _ = _load_objection(turn, exchange_id)
    notice = turn.t("📨 The answer has been recorded; the unit is being told.")
    return _render_list(turn, objection.period_id).with_notice(notice)


def _load_item_to_change(turn: Turn, sheet_id: int, number: int) -> tuple[TableRow, Item]:
    """Return a unit's row and item, only to those who appraise that sheet."""
    access.appraised_sheet(turn.session, turn.me, sheet_id, turn.today)
    return _load_item(turn, sheet_id, number)


@on.show("objections.change")
def ask_agreed_points(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Ask for the points that the conference has agreed for an item."""
    row, item = _load_item_to_change(turn, sheet_id, number)
    return view.ask_agreed_points(row, item, number, turn.t)


@on.text("objections.changed", kind=ForOthers(draft="why"))
def read_agreed_points(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Read the typed points and their reason back; the next button records them."""
    row, item = _load_item_to_change(turn, sheet_id, number)
    points, reason = turn.kept_text("typed"), turn.kept_text("why")
    if points and is_confirmation(turn.text):
        return _point_to_button(turn, confirm_agreed_points(turn, sheet_id, number))
    reply = _read_reply(turn, item)
    if not reply.value and (not points or reply.stance in (Stance.UNCLEAR, Stance.DECLINES)):
        raise PointsNeeded
    points, reason = reply.value or points, checked_reason(reply.reason or reason)
    return view.confirm_agreed_points(row, item, number, points, reason, turn.t)


@on.show("objections.rechanged")
def confirm_agreed_points(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show the unrecorded points and their reason again."""
    row, item = _load_item_to_change(turn, sheet_id, number)
    points, reason = turn.kept_text("typed"), turn.kept_text("why")
    return view.confirm_agreed_points(row, item, number, points, reason, turn.t)


@on.act("objections.record")
def record_agreed_points(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Record the agreed points on screen, and say which points count now."""
    row, item = _load_item_to_change(turn, sheet_id, number)
    points, reason = turn.kept_text("typed"), turn.kept_text("why")
    act.change(turn.session, turn.me, sheet_id, item.code, points, reason, turn.now)
    row, item = _load_item(turn, sheet_id, number)
    t, final = turn.t, row.items[item.code].final
    notice = t("✅ Recorded: %(points)s points.", points="–" if final is None else t.points(final))
    return view.ask_agreed_points(row, item, number, t).with_notice(notice)


@on.letter("objected")
def write_objection_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the appraisers, and the unit whose points are in question, of a waiting objection."""
    objection, opened = _load_objection(turn, int(params["exchange"]))
    if not objection.waits:
        return None
    reader = reader_of(turn.session, turn.me, opened.period, turn.today)
    if reader.may_appraise(opened.sheet):
        return view.render_objection_letter(objection, turn.t)
    return view.render_questioned_letter(objection, turn.t) if _is_own_sheet(turn, opened) else None


def _is_own_sheet(turn: Turn, opened: OpenSheet) -> bool:
    unit = opened.period.cluster_id, opened.sheet.unit_id
    return any((seat.cluster_id, seat.unit_id) == unit for seat in turn.me.seats)


@on.letter("points-agreed")
def write_points_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit that the review has changed its points for an item."""
    opened = access.own_sheet(turn.session, turn.me, int(params["sheet"]), turn.today)
    loaded = load_sheet_table(turn.session, opened)
    item = loaded.items.get(str(params["code"]))
    if item is None:  # the entry on the unit's behalf has been corrected since
        return None
    before, after = (
        None if params[key] is None else Decimal(params[key]) for key in ("before", "after")
    )
    number, reason = list(loaded.items).index(item.code) + 1, str(params["why"])
    return view.render_points_letter(opened.sheet.id, item, number, (before, after), reason, turn.t)


@on.letter("objection-answered")
def write_answer_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Bring the answer to the unit that objected."""
    objection, _ = _load_objection(turn, int(params["exchange"]))
    return None if objection.waits else view.render_answer_letter(objection, turn.t)
