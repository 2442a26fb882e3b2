"""Reopening an agreed score table: the head asks, and a second office decides."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from handlers.scoring.layouts import add_entries, list_warnings
from handlers.scoring.score_table import reopening_view as view
from handlers.scoring.score_table.correcting import preview_correction_effect, show_request
from handlers.scoring.score_table.correcting_view import render_correction_request
from handlers.scoring.score_table.ranking import show_table
from handlers.scoring.score_table.stage_changes import list_review_deadlines, load_period_state
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from models.people.access import Right, holds_right
from models.people.tables import Person
from models.scoring import access
from models.scoring.actions import stage_changes
from models.scoring.queries.score_table.reopening import (
    find_waiting_reopening,
    may_confirm,
    require_say_in_request,
)
from models.scoring.rules.stages import TableApproval
from models.scoring.tables import Period, PeriodCode
from models.shared.text import require_reason
from models.voting.queries.deciding.score_table_votes import find_approval
from models.year.queries.half_years import find_dossier_sent_day


@on.show("agreeing.reopen")
def ask_reason(turn: Turn, period_id: int) -> Screen:
    """Ask the head why the table is to be reopened."""
    period = access.load_period_to_finish(turn.session, turn.me, period_id)
    screen = view.ask_reopening_reason(load_period_state(turn, period), turn.t)
    return _warn_of_reopening(turn, period, screen)


@on.text("agreeing.reason", kind=ForOthers(draft="why"))
def read_back_reopening_reason(turn: Turn, period_id: int) -> Screen:
    """Read the typed reason back; the next button sends the request."""
    return _preview_request(turn, period_id, require_reason(turn.text))


@on.show("agreeing.reasoned", holds=describe_kept_text("why"))
def confirm_request(turn: Turn, period_id: int) -> Screen:
    """Show the unsent request again."""
    return _preview_request(turn, period_id, turn.get_kept_text("why"))


def _preview_request(turn: Turn, period_id: int, reason: str) -> Screen:
    period = access.load_period_to_finish(turn.session, turn.me, period_id)
    screen = view.confirm_reopening(load_period_state(turn, period), reason, turn.t)
    return _warn_of_reopening(turn, period, screen)


def _warn_of_reopening(turn: Turn, period: Period, screen: Screen) -> Screen:
    """Add what rests on the agreed table: its vote, and the dossier that was sent."""
    t = turn.t
    sent_on = find_dossier_sent_day(turn.session, period.cluster_id, period.year)
    warnings = list_warnings(
        find_approval(turn.session, period) is TableApproval.APPROVED
        and t("⚠️ A reopened table needs a new vote, even if no points change."),
        period.code is PeriodCode.YEAR_END
        and sent_on
        and t(
            "⚠️ The dossier was sent on %(day)s. If the results change, it needs a correction.",
            day=t.date(sent_on),
        ),
    )
    return add_entries(screen, warnings)


@on.act("agreeing.ask")
def send_request(turn: Turn, period_id: int) -> Screen:
    """Ask a second office to confirm the reopening, with the reason on screen."""
    stage_changes.ask_reopening(
        turn.session, turn.me, period_id, turn.get_kept_text("why"), turn.now
    )
    notice = turn.t("🔓 The request is awaiting confirmation.")
    return show_table(turn, period_id).with_notice(notice)


@on.show("agreeing.second")
def ask_second_office(turn: Turn, period_id: int) -> Screen:
    """Show the waiting request for a decision; the score table if none waits."""
    period = access.load_period(turn.session, turn.me, period_id)
    if not holds_right(turn.me, period.cluster_id, Right.SEE_BOARD, period.year):
        require_say_in_request(turn.session, turn.me, period, turn.today)
    request = find_waiting_reopening(turn.session, period.id)
    if request is None:
        return show_table(turn, period_id)
    if request.sheet_id:
        return show_request(turn, period, request)
    if not may_confirm(turn.session, turn.me, period, request, turn.today):
        return view.render_waiting(load_period_state(turn, period), request.why, turn.t)
    state = load_period_state(turn, period)
    offers = sorted(list_review_deadlines(turn, period))
    screen = view.ask_second_office(state, request.why, offers, turn.t)
    return _warn_of_reopening(turn, period, screen)


@on.act("agreeing.reopened")
def reopen_table(turn: Turn, period_id: int, until: datetime) -> Screen:
    """Confirm the request as the second office; units may object until the given time."""
    stage_changes.confirm_reopening(turn.session, turn.me, period_id, until, turn.now)
    notice = turn.t("🔓 The table is under review again, and all units are being notified.")
    return show_table(turn, period_id).with_notice(notice)


@on.show("agreeing.declining")
def confirm_declining(turn: Turn, period_id: int) -> Screen:
    """Ask before a second office refuses the waiting request."""
    period = access.load_period(turn.session, turn.me, period_id)
    request = find_waiting_reopening(turn.session, period.id)
    if request is None or not may_confirm(turn.session, turn.me, period, request, turn.today):
        return ask_second_office(turn, period_id)
    return view.confirm_declining(load_period_state(turn, period), request.why, turn.t)


@on.act("agreeing.dropped", returns_to="chair")
def decline_reopening_request(turn: Turn, period_id: int) -> Screen:
    """Drop the request, and leave the table as agreed."""
    stage_changes.drop_reopening(turn.session, turn.me, period_id, turn.now)
    return show_table(turn, period_id).with_notice(turn.t("The points stay as they are."))


@on.letter("reopening", calls=True)
def write_request_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce a request while it waits, and ask the other offices to decide it."""
    period = access.load_period(turn.session, turn.me, int(params["period"]))
    request = find_waiting_reopening(turn.session, period.id)
    if request is None:
        return None
    decides = may_confirm(turn.session, turn.me, period, request, turn.today)
    if not (decides or period.stage.is_fixed):  # nothing that was agreed is at stake
        return None
    if request.sheet_id:
        return render_correction_request(
            preview_correction_effect(turn, request), turn.t, decides=decides
        )
    state = load_period_state(turn, period)
    return view.render_request_letter(state, request.why, turn.t, decides=decides)


@on.letter("reopening-declined")
def write_declined_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the head that the table stays as agreed, unless another request has reopened it."""
    period = access.load_period(turn.session, turn.me, int(params["period"]))
    if not (period.stage.is_fixed or params.get("is_change")):
        return None
    name = turn.session.get_one(Person, int(params["by"])).name
    return view.render_declined_letter(
        load_period_state(turn, period),
        params["why"],
        name,
        turn.t,
        is_change=bool(params.get("is_change")),
        is_withdrawn=bool(params.get("is_withdrawn")),
    )
