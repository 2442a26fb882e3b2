"""Objections to the open score table, the points that they propose, and their answers."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from typing import Any

from handlers.criteria.final_score_words import label_score_layer
from handlers.scoring.layouts import add_entries, join_with_dots, list_warnings
from handlers.scoring.rulings.typed_points import ANSWER_FIELD, load_ruling, read_answer
from handlers.scoring.score_table import objections_view as view
from handlers.scoring.score_table.correcting import (
    describe_table_item,
    read_proposal,
    weigh_change,
    weigh_proposal,
)
from handlers.scoring.score_table.correcting_view import describe_new_result
from handlers.scoring.score_table.ranking import get_numbered_item, leads_period, show_table
from handlers.scoring.score_table.stage_changes import load_unit_scores
from handlers.scoring.wording.item_points import format_item_points
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.layout import Entry
from handlers.toolkit.screen import Screen, join_lines
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.people.refusals import NotYourCluster
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.score_table import review as act
from models.scoring.queries.score_table.ranking import Objection, find_objection, load_objections
from models.scoring.queries.score_table.scores import TableRow
from models.scoring.queries.sheets.sheet import load_sheet_table
from models.scoring.refusals import PointsNeeded
from models.scoring.rules.answer_outcomes import Outcome, fit_to_outcome
from models.scoring.rules.appraiser_replies import (
    asks_for_vote,
    parse_points_and_reason,
    strip_own_request,
)
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_answer
from models.scoring.visibility import build_reader
from models.shared.points import parse_points
from models.shared.refusals import Refusal
from models.shared.text import require_reason
from models.shared.topic_names import make_cluster_topic
from models.voting.actions.conferences.scoring_session import propose_change
from models.voting.actions.score_table_votes import apply_approval
from models.voting.queries.deciding.score_table_votes import count_objections_to_approved_table


def _load_item(turn: Turn, sheet_id: int, number: int) -> tuple[TableRow, Item]:
    """Return a unit's row and its item counted from 1, if the reader may see its appraisal."""
    opened = access.load_readable_sheet(turn.session, turn.me, sheet_id, turn.today, Layer.STANDING)
    state, row = load_unit_scores(turn, opened)
    return row, get_numbered_item(state, row, number)


@on.show("objections.object")
def ask_objection(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Ask what the reader objects to in a unit's item."""
    row, item = _load_item(turn, sheet_id, number)
    return view.ask_objection(row, item, number, turn.t)


@on.text("objections.said", kind=OwnDraft("said"))
def read_back_objection(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Read the typed objection back; the next button sends it."""
    _, item = _load_item(turn, sheet_id, number)
    opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
    judged = _load_judged_item(turn, opened, item.code)
    reply = parse_points_and_reason(turn.text)
    if load_ruling(turn).choices and reply.value and not reply.reason:  # the points that were asked
        return propose_objection(
            turn, opened, number, turn.get_kept_text("said"), Ruling(reply.value)
        )

    text = require_reason(turn.text)
    with suppress(Refusal):  # a figure that cannot be the item's points stays a part of the text
        ruling = amend_answer(Ruling(), strip_own_request(text), judged, "")
        return propose_objection(turn, opened, number, text, ruling)
    return propose_objection(turn, opened, number, text, Ruling())


def propose_objection(
    turn: Turn, opened: OpenSheet, number: int, text: str, ruling: Ruling
) -> Screen:
    """Read an objection back with the ruling's points, or ask for them. Refuses impossible ones."""
    row, item = _load_item(turn, opened.sheet.id, number)
    typed = ruling.value and act.check_proposed_points(
        turn.session, opened, item.code, ruling.value
    )
    present = row.items[item.code].final
    choices = [choice for choice in ruling.choices if parse_points(choice.value) != present]
    draft = {"said": text, "typed": typed, "choices": choices}
    return confirm_objection(replace(turn, kept=draft), opened.sheet.id, number)


@on.show("objections.resaid", holds=describe_kept_text("said"))
def confirm_objection(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show the unsent objection again."""
    row, item = _load_item(turn, sheet_id, number)
    text = turn.get_kept_text("said")
    typed = turn.get_kept_text("typed")
    if choices := load_ruling(turn).choices:
        return view.ask_proposed_points(row, item, number, text, choices, turn.t)
    if typed and isinstance(item.rule, Compared):
        opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
        change = weigh_change(turn, opened, item.code, Ruling(typed, text), turn.me)
        typed_result = describe_new_result(change, turn.t)
        return view.confirm_objection(row, item, number, text, turn.t, typed, typed_result)
    return view.confirm_objection(row, item, number, text, turn.t, typed)


@on.act("objections.objected")
def send_objection(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Send the objection on screen."""
    _, item = _load_item(turn, sheet_id, number)
    text = turn.get_kept_text("said")
    typed = turn.get_kept_text("typed")
    propose_change(turn.session, turn.me, sheet_id, item.code, typed, text, turn.now)
    period = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today).period
    notice = turn.t("📨 Your objection has been received. You will get the reply by message.")
    return _render_list(turn, period.id).with_notice(notice)


def _render_list(turn: Turn, period_id: int, page: int = 0) -> Screen:
    objections = load_objections(turn.session, period_id, turn.today)
    return view.render_objections(period_id, objections, turn.t, page)


@on.show("objections.objections")
def list_objections(turn: Turn, period_id: int, page: PageNumber = 0) -> Screen:
    """List a period's objections, to every member once the table is open."""
    period = access.load_period(turn.session, turn.me, period_id)
    if not period.stage.is_open:
        raise NotYourCluster
    return _render_list(turn, period_id, page)


def _load_objection(turn: Turn, exchange_id: int) -> tuple[Objection, OpenSheet]:
    """Return an objection and the sheet that it is about, if the reader may see its appraisal."""
    objection = find_objection(turn.session, exchange_id, turn.today)
    if objection is None:
        raise NotYourCluster
    opened = access.load_readable_sheet(
        turn.session, turn.me, objection.sheet_id, turn.today, Layer.STANDING
    )
    return objection, opened


@on.show("objections.objection", about={"dispute"}, takes_reply="text")
def show_objection(turn: Turn, exchange_id: int) -> Screen:
    """Show one objection with the item's points; whoever appraises the sheet may answer it."""
    objection, opened = _load_objection(turn, exchange_id)
    state, row = load_unit_scores(turn, opened)
    t = turn.t
    item = state.get_table(row).get_item(objection.code)
    points = join_with_dots(
        *(
            t(
                "%(layer)s: %(points)s",
                layer=label_score_layer(layer, t, of_periods=row.of_periods),
                points=format_item_points(item, value, t),
            )
            for layer, value in row.items[objection.code].layers.items()
        )
    )
    reader = build_reader(turn.session, turn.me, opened.period, turn.today)
    may_answer = reader.may_appraise(opened.sheet)
    is_head = leads_period(turn, opened.period)
    change = weigh_proposal(turn, objection)
    screen = view.render_objection(
        objection, item, points, t, answers=may_answer, runs=is_head, change=change
    )
    return replace(screen, topic=make_cluster_topic(opened.period.cluster_id))


def _load_disputed_item(turn: Turn, exchange_id: int) -> tuple[Objection, JudgedItem]:
    objection, opened = _load_objection(turn, exchange_id)
    return objection, _load_judged_item(turn, opened, objection.code)


def _load_judged_item(turn: Turn, opened: OpenSheet, code: str) -> JudgedItem:
    state, row = load_unit_scores(turn, opened)
    return describe_table_item(turn, state, row, state.get_table(row).get_item(code))


def _weigh_answer(turn: Turn, exchange_id: int, ruling: Ruling) -> tuple[Ruling, Outcome]:
    """Return an answer, fitted to its outcome, and that. Refuses impossible points."""
    _, opened = _load_objection(turn, exchange_id)
    outcome = act.weigh_objection_answer(turn.session, opened, exchange_id, ruling.value)
    return fit_to_outcome(ruling, outcome, [turn.t("Accept the objection").unescape()]), outcome


@on.text("objections.answer", kind=ANSWER_FIELD)
def read_back_objection_answer(turn: Turn, exchange_id: int) -> Screen:
    """Read the typed answer back, and ask for the points or the reason that it lacks."""
    objection, judged = _load_disputed_item(turn, exchange_id)
    if asks_for_vote(turn.text):
        notice = turn.t("Nothing has been sent yet. The head can put proposed points to the vote.")
        return _prepare_vote(turn, objection, judged.item).with_notice(notice)
    ruling = read_answer(turn, judged, turn.t("Accept the objection").unescape())
    return _render_answer(turn, objection, judged.item, ruling)


def _prepare_vote(turn: Turn, objection: Objection, item: Item) -> Screen:
    """Show the points that could be voted on, or ask for them."""
    ruling = load_ruling(turn)
    if ruling.may_change:
        return _render_answer(turn, objection, item, ruling)
    if objection.typed:
        return show_objection(turn, objection.exchange_id)
    ruling = Ruling(reason=read_proposal(objection).reason, lacks_points=True)
    return view.ask_answered_points(objection, item, ruling, turn.t)


@on.show("objections.answered", holds=describe_kept_text("typed", "why"), about={"dispute"})
def confirm_answer(turn: Turn, exchange_id: int) -> Screen:
    """Show the unsent answer again."""
    objection, judged = _load_disputed_item(turn, exchange_id)
    return _render_answer(turn, objection, judged.item, load_ruling(turn))


def _render_answer(turn: Turn, objection: Objection, item: Item, ruling: Ruling) -> Screen:
    if ruling.lacks_points:
        return view.ask_answered_points(objection, item, ruling, turn.t)

    ruling, outcome = _weigh_answer(turn, objection.exchange_id, ruling)
    change = None
    if ruling.value and ruling.reason:
        opened = access.load_any_sheet(turn.session, turn.me, objection.sheet_id, turn.today)
        change = weigh_change(turn, opened, item.code, ruling, turn.me)
    screen = view.confirm_answer(objection, item, ruling, outcome, turn.t, change)
    return screen if ruling.value else add_entries(screen, _warn_of_lock(turn, objection))


def _warn_of_lock(turn: Turn, objection: Objection) -> tuple[Entry, ...]:
    """Say that declining an objection locks the table, if a passed vote waits only for that."""
    period = access.load_period(turn.session, turn.me, objection.period_id)
    is_last = objection.waits and count_objections_to_approved_table(turn.session, period) == 1
    return list_warnings(
        is_last and turn.t("The units have approved the table, so this answer locks it.")
    )


@on.act("objections.send", returns_to="chair")
def decide_objection(turn: Turn, exchange_id: int) -> Screen:
    """Answer the objection with the answer on screen."""
    ruling = load_ruling(turn)
    if ruling.lacks_points:
        raise PointsNeeded
    objection, opened = _load_objection(turn, exchange_id)
    if objection.waits:
        ruling, _ = _weigh_answer(turn, exchange_id, ruling)  # the points may have moved meanwhile
    act.answer_objection(turn.session, turn.me, exchange_id, ruling.value, ruling.reason, turn.now)
    apply_approval(turn.session, turn.me, opened.period, turn.now)

    notice = turn.t("📨 The answer has been recorded, and the unit is being notified.")
    if opened.period.stage.is_fixed:
        notice = join_lines(notice, turn.t("🔒 The table is agreed and locked."))
        return show_table(turn, objection.period_id).with_notice(notice)
    return _render_list(turn, objection.period_id).with_notice(notice)


@on.letter("objected", calls=True)
def write_objection_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the appraisers, and the unit whose points are in question, of a waiting objection."""
    objection, opened = _load_objection(turn, int(params["exchange"]))
    if not objection.waits:
        return None
    reader = build_reader(turn.session, turn.me, opened.period, turn.today)
    if reader.may_appraise(opened.sheet):
        return view.render_objection_letter(objection, turn.t)
    is_own = access.is_own_sheet(turn.me, opened)
    return view.render_questioned_letter(objection, turn.t) if is_own else None


@on.letter("points-agreed")
def write_points_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a unit that the review has changed its points for an item."""
    opened = access.load_own_sheet(turn.session, turn.me, int(params["sheet"]), turn.today)
    loaded = load_sheet_table(turn.session, opened)
    item = loaded.items.get(str(params["code"]))
    if item is None:  # the entry on the unit's behalf has been corrected since
        return None
    before, after = (
        None if params[key] is None else Decimal(params[key]) for key in ("before", "after")
    )
    number = list(loaded.items).index(item.code) + 1
    reason = str(params["why"])
    return view.render_points_letter(opened.sheet.id, item, number, (before, after), reason, turn.t)


@on.letter("objection-answered")
def write_answer_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Bring the answer to the unit that objected."""
    objection, _ = _load_objection(turn, int(params["exchange"]))
    return None if objection.waits else view.render_answer_letter(objection, turn.t)
