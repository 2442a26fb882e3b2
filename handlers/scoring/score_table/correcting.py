"""Correct one score of an agreed table: ask for it, show what follows, and have it confirmed."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers import on
from handlers.field_kinds import ForOthers
from handlers.scoring.score_table import correcting_view as view
from handlers.scoring.score_table.ranking import show_table
from handlers.scoring.score_table.stage_changes import load_period_state, load_unit_scores
from handlers.screen import Screen
from handlers.turn import Turn
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.table import Item
from models.honours.queries.proposed import voted_honours
from models.people.access import Actor, list_own_unit_ids, load_actor
from models.people.tables import Person
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.score_table.correcting import ask_correction
from models.scoring.actions.score_table.review import get_table_item, read_change
from models.scoring.queries.score_table.ranking import score_table
from models.scoring.queries.score_table.reopening import (
    list_awaited_confirmers,
    list_joined_confirmers,
    may_confirm,
    may_correct_alone,
    waiting_reopening,
)
from models.scoring.queries.score_table.scores import Recognised, TableRow
from models.scoring.refusals import PointsNeeded, PointsUnchanged, ReopeningWaits, WrongStage
from models.scoring.rules.appraiser_replies import is_confirmation, parse_points_and_reason
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import Period, PeriodCode, Reopening
from models.scoring.visibility import build_reader
from models.shared.refusals import UnknownButton
from models.shared.text import checked_reason
from models.voting.actions.corrections.table_corrections import confirm_correction
from models.voting.queries.score_table_votes import find_approval
from models.year.queries.half_years import find_dossier_sent_day


def _load_item(turn: Turn, sheet_id: int, number: int) -> tuple[OpenSheet, TableRow, Item]:
    """Return a sheet of an agreed table, its row and its item counted from 1; only to the head."""
    opened = access.any_sheet(turn.session, turn.me, sheet_id, turn.today)
    period = access.period_to_finish(turn.session, turn.me, opened.period.id)
    if not period.stage.is_fixed:
        raise WrongStage(period.stage)
    state, row = load_unit_scores(turn, opened)
    if not 0 < number <= len(row.items):
        raise UnknownButton
    return opened, row, state.table_for(row).items[number - 1]


def _weigh_change(
    turn: Turn, opened: OpenSheet, item: Item, typed: str, reason: str, asker: Actor
) -> view.ScoreChange:
    """Work out what a change would do, without saving it."""
    session, period, key = turn.session, opened.period, (opened.sheet.id, item.code)
    change = read_change(session, opened, item, typed)
    table = (
        session,
        period,
        build_reader(session, turn.me, period, turn.today),
        turn.now,
        turn.today,
    )
    if change.points is None:
        after = score_table(*table, results={key: Recognised(None, change.result, reason or "…")})
    else:
        after = score_table(*table, {key: change.points})
    is_year_end = period.code is PeriodCode.YEAR_END
    return view.ScoreChange(
        score_table(*table),
        after,
        opened.sheet.id,
        item,
        reason,
        confirmers=list_joined_confirmers(session, period, asker, opened.sheet.unit_id, turn.today),
        needs_vote=find_approval(session, period) is not TableApproval.NONE,
        has_honours=is_year_end
        and any(voted_honours(session, period.cluster_id, period.year).proposed.values()),
        is_sent=is_year_end
        and find_dossier_sent_day(session, period.cluster_id, period.year) is not None,
        is_alone=may_correct_alone(session, asker, period.cluster_id, period.year),
    )


@on.show("agreeing.correct")
def ask_right_points(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Ask for an item's right points and the reason; show the request that waits, if one does."""
    opened, row, item = _load_item(turn, sheet_id, number)
    request = waiting_reopening(turn.session, opened.period.id)
    if request and request.sheet_id:
        notice = turn.t("One correction at a time: this one still waits.")
        return show_request(turn, opened.period, request).with_notice(notice)
    if request:
        raise ReopeningWaits
    return view.ask_right_points(row, item, number, "", turn.t)


@on.text("agreeing.corrected", kind=ForOthers(draft="why"))
def read_right_points(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Read the typed points, the reason or both into the unsent request."""
    _, _, item = _load_item(turn, sheet_id, number)
    typed, reason = turn.kept_text("typed"), turn.kept_text("why")
    if typed and reason and is_confirmation(turn.text):
        notice = turn.t("Nothing is saved yet. If this is right, press the button.")
        return preview_request(turn, sheet_id, number).with_notice(notice)
    reply = parse_points_and_reason(turn.text, computed=isinstance(item.rule, Compared))
    if not (reply.value or typed):
        raise PointsNeeded
    reason = checked_reason(reply.reason) if reply.reason else reason
    draft = {"typed": reply.value or typed, "why": reason}
    return preview_request(replace(turn, kept=draft), sheet_id, number)


@on.show("agreeing.correcting")
def preview_request(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show the unsent request with its consequences, or ask for what it lacks."""
    opened, row, item = _load_item(turn, sheet_id, number)
    typed, reason = turn.kept_text("typed"), turn.kept_text("why")
    if typed and read_change(turn.session, opened, item, typed).changes_nothing:
        raise PointsUnchanged
    if not (typed and reason):
        return view.ask_right_points(row, item, number, typed, turn.t)
    change = _weigh_change(turn, opened, item, typed, reason, turn.me)
    return view.preview_request(change, number, typed, turn.t)


@on.act("agreeing.request")
def send_correction_request(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Ask a second office to confirm the correction on screen; with nobody to ask, make it."""
    opened, _, item = _load_item(turn, sheet_id, number)
    typed, reason = turn.kept_text("typed"), turn.kept_text("why")
    ask_correction(turn.session, turn.me, sheet_id, item.code, typed, reason, turn.now)
    period, t = opened.period, turn.t
    request = waiting_reopening(turn.session, period.id)
    if request and may_confirm(turn.session, turn.me, period, request, turn.today):
        return confirm_requested_correction(turn, period.id, request.id)
    notice = t("📨 The request has been sent. The points change once it is confirmed.")
    if request and (units := list_awaited_confirmers(turn.session, period, request, turn.today)):
        notice = t(
            "📨 The request has been sent. The points change once %(units)s confirms it.",
            units=t(" or ").join(units),
        )
    return show_table(turn, period.id).with_notice(notice)


def preview_correction_effect(turn: Turn, request: Reopening) -> view.ScoreChange:
    """Work out what a waiting request for a correction would do."""
    opened = access.any_sheet(turn.session, turn.me, request.sheet_id or 0, turn.today)
    item = get_table_item(turn.session, opened, request.code)
    asker = load_actor(turn.session, request.by, turn.today)
    return _weigh_change(turn, opened, item, request.typed, request.why, asker)


def show_request(turn: Turn, period: Period, request: Reopening) -> Screen:
    """Show a waiting correction: to a second office for its decision, else as waiting."""
    change = preview_correction_effect(turn, request)
    if may_confirm(turn.session, turn.me, period, request, turn.today):
        return view.ask_second_office(change, request.id, turn.t)
    may_drop = any(
        seat.list_offices(period.year)
        for seat in turn.me.seats
        if seat.cluster_id == period.cluster_id
    )
    return view.render_waiting(change, turn.t, may_drop=may_drop)


@on.act("agreeing.confirm")
def confirm_requested_correction(turn: Turn, period_id: int, request_id: int) -> Screen:
    """Confirm the correction as the second office, which makes it."""
    confirm_correction(turn.session, turn.me, period_id, request_id, turn.now)
    notice = turn.t("✅ The points are corrected; every unit is being told.")
    if turn.session.get_one(Reopening, request_id).by == turn.me.person_id:
        notice = turn.t("✅ The points are corrected.")  # no other unit can be told
    return show_table(turn, period_id).with_notice(notice)


@on.letter("table-corrected")
def write_correction_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a member which points were corrected, why, and who confirmed it."""
    request = turn.session.get_one(Reopening, int(params["request"]))
    opened = access.any_sheet(turn.session, turn.me, request.sheet_id or 0, turn.today)
    if opened.period.stage is Stage.REVIEW:  # reopened since, which has its own letter
        return None
    return view.render_corrected_letter(
        load_period_state(turn, opened.period),
        opened.unit_name,
        request,
        turn.session.get_one(Person, request.confirmed_by).name,
        turn.t,
        is_own=opened.sheet.unit_id in list_own_unit_ids(turn.me, opened.period.cluster_id),
    )
