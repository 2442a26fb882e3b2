"""The head's steps from self-scores to a published result: close, open, lock, publish."""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import replace
from datetime import datetime
from decimal import Decimal
from typing import Any

from handlers.record.record_view import describe_checkpoint
from handlers.scoring.appraising_first import offer_required_appraisal
from handlers.scoring.layouts import add_entries, list_warnings
from handlers.scoring.schedule import warn_of_date
from handlers.scoring.score_table import reopening_view, time_limits_view
from handlers.scoring.score_table import stage_changes_view as view
from handlers.scoring.score_table.pending_vote import (
    find_pending_vote,
)
from handlers.scoring.score_table.ranking import show_table
from handlers.scoring.score_table.undecided_matters import warn_of_undecided_matters
from handlers.scoring.sheets.on_behalf.proxy_offer import offer_proxy_sheet_entry
from handlers.scoring.wording.approval_words import summarize_approval
from handlers.scoring.wording.method_words import (
    list_method_warnings,
    offer_cross_scoring,
    uses_appraisal,
)
from handlers.scoring.wording.missing_sheets import split_missing_sheets
from handlers.toolkit import on
from handlers.toolkit.deadlines import parse_deadline
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button
from handlers.toolkit.turn import Turn
from models.criteria.rules.settings import Layer
from models.people import access as people_access
from models.people.access import Right, may_in_review
from models.people.queries.consent import needs_second_office
from models.record.queries import read_checkpoint
from models.reminders.queries import load_own_duties
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions import stage_changes
from models.scoring.actions.score_table.self_scores import publish_self_scores
from models.scoring.queries.period import PeriodState, build_period_state
from models.scoring.queries.progress_board import load_board, owes_sheet
from models.scoring.queries.score_table.published import find_agreed_result
from models.scoring.queries.score_table.ranking import load_objections, load_score_table
from models.scoring.queries.score_table.reopening import was_published_again
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.scoring.queries.score_table.self_scores import (
    can_skip_appraisal,
    was_appraised_last_year,
)
from models.scoring.queries.score_table.unfinished_work import (
    is_cross_scoring_open,
    list_required_appraisals,
    list_unanswered,
    list_unappraised_returns,
    list_unsent_appraisals,
)
from models.scoring.queries.time_limits import Timer, list_limits
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import ExchangeKind, Period
from models.scoring.visibility import build_reader
from models.shared.dates import compute_working_day_end
from models.voting.actions.score_table_votes import refuse_during_vote
from models.voting.queries.conferences.scoring_session import (
    has_ballot_on_table,
    takes_objections_until_count,
)
from models.voting.queries.deciding.score_table_votes import (
    awaits_new_vote,
    find_approval,
    is_table_approved,
)
from models.voting.queries.outcome.published_terms import list_elections_to_record
from models.year.queries.review_deadlines import load_schedule
from models.year.rules.review_deadlines import Milestone

REVIEW_DAYS = (3, 1, 5)
"""Working days in which units may object; the first is the usual one."""


def load_period_state(turn: Turn, period: Period) -> PeriodState:
    """Return the present state of a period of one of the reader's clusters."""
    me = turn.me.add_period_seats(period.id)
    cluster = people_access.load_own_cluster(turn.session, me, period.cluster_id)
    return build_period_state(period, cluster.name, turn.now)


def load_scores(turn: Turn, period: Period) -> ScoreTable:
    """Return the period's score table with the layers that the reader may see."""
    reader = build_reader(turn.session, turn.me, period, turn.today)
    return load_score_table(turn.session, period, reader, turn.now, turn.today)


def load_unit_scores(turn: Turn, opened: OpenSheet) -> tuple[ScoreTable, TableRow]:
    """Return the score table of a sheet's period, and that sheet's row in it."""
    state = load_scores(turn, opened.period)
    return state, next(row for row in state.rows if row.sheet_id == opened.sheet.id)


def list_review_deadlines(turn: Turn, period: Period) -> list[datetime]:
    """Return the ends of objections to offer, fitted to the schedule, the usual one first."""
    schedule = load_schedule(turn.session, period.cluster_id, period.year, period.code)
    usual = (compute_working_day_end(turn.now, days) for days in REVIEW_DAYS)
    fitted = (schedule.propose_deadline(Milestone.OBJECTIONS, at, turn.now) for at in usual)
    return list(dict.fromkeys(fitted))


@on.show("agreeing.close")
def confirm_closing(turn: Turn, period_id: int, is_for_table: bool = False) -> Screen:
    """Ask before self-scoring is closed; if units still have time, offer to end it."""
    period = access.load_period_to_finish(turn.session, turn.me, period_id)
    progress = load_board(turn.session, period, turn.me, turn.now, turn.today)
    if progress.awaited:
        limits = list_limits(turn.session, period, Timer.SHEETS, turn.now)
        screen = time_limits_view.ask_new_time_limit(progress.period, Timer.SHEETS, limits, turn.t)
    else:
        missing, returned = split_missing_sheets(progress)
        is_head = may_in_review(turn.me, period, Right.MANAGE)
        screen = view.confirm_closing(
            load_period_state(turn, period),
            missing,
            turn.t,
            can_skip=is_head and can_skip_appraisal(turn.session, period, turn.now),
            usually_appraises=was_appraised_last_year(turn.session, period),
            returned=returned,
            is_for_table=is_for_table,
        )
    return offer_proxy_sheet_entry(turn, period, screen)


@on.act("agreeing.closed", returns_to="chair")
def close_scoring(turn: Turn, period_id: int, is_for_table: bool = False) -> Screen:
    """Close self-scoring, and lead on to the appraisal or straight to opening the table."""
    stage_changes.close_scoring(
        turn.session, turn.me, period_id, turn.now, announces_appraisal=not is_for_table
    )
    if is_for_table:
        return confirm_next_step(turn, period_id).with_notice(turn.t("✅ Self-scoring is closed."))

    notice = turn.t("✅ Self-scoring is closed, and appraisal can begin.")
    return show_table(turn, period_id).with_notice(notice)


@on.act("agreeing.summed")
def close_without_appraisal(turn: Turn, period_id: int) -> Screen:
    """Close a mid-year period and publish the units' own points."""
    publish_self_scores(turn.session, turn.me, period_id, turn.now)
    return show_table(turn, period_id).with_notice(turn.t("📣 The result has been published."))


@on.show("agreeing.next")
def confirm_next_step(turn: Turn, period_id: int) -> Screen:
    """Ask before the table is opened, locked or published, whichever comes next."""
    period = access.load_period_to_finish(turn.session, turn.me, period_id)
    if period.stage is Stage.APPRAISAL:
        return offer_proxy_sheet_entry(turn, period, _confirm_opening(turn, period, None))
    pending = find_pending_vote(turn, period)
    if pending and pending.is_under_way:
        return view.render_awaited_vote(load_period_state(turn, period), pending, turn.t)

    is_approved = is_table_approved(turn.session, period)
    access.require_head_or_vote(turn.me, period, is_approved=is_approved)
    state = replace(load_scores(turn, period), approval=find_approval(turn.session, period))
    if period.stage is Stage.REVIEW:
        objections = load_objections(turn.session, period.id, turn.today)
        waiting = sum(objection.waits for objection in objections)
        question = offer_proxy_sheet_entry(
            turn, period, view.confirm_locking(state, waiting, turn.now, turn.t)
        )
    elif period.stage is Stage.LOCKED and not state.approval.needs_vote:
        elections = list_elections_to_record(turn.session, turn.me, period, turn.now)
        undecided = warn_of_undecided_matters(turn, period)
        question = view.confirm_publishing(
            state, turn.t, records_terms=bool(elections), undecided=undecided
        )
    else:
        return show_table(turn, period_id)
    if pending is None:
        return question

    needs_consent = needs_second_office(turn.session, turn.me, period.cluster_id)
    return view.put_vote_first(question, pending, turn.t, needs_consent=needs_consent)


def _confirm_opening(turn: Turn, period: Period, until: datetime | None) -> Screen:
    """Say what holds the table up, or offer to open it; `until` is a typed end of objections."""
    explaining = list_limits(turn.session, period, Timer.EXPLANATIONS, turn.now)
    state = load_scores(turn, period)
    if awaited := list_limits(turn.session, period, Timer.SHEETS, turn.now):
        return view.render_awaited_sheets(state.period, awaited, turn.t)
    if obstacles := list(_list_obstacles(turn, period, state)):
        return view.render_obstacles(state.period, obstacles, turn.t)

    required = {sheet.id for sheet in list_required_appraisals(turn.session, period)}
    offers = [until] if until else list_review_deadlines(turn, period)
    unappraised = () if required else list_unappraised(state)
    first = offers[0]
    screen = view.confirm_opening(state, unappraised, explaining, offers, turn.t, first)
    if required:  # no refusal, since the units can still agree every item's points
        names = [row.short_name for row in state.rows if row.sheet_id in required]
        screen = view.put_appraisal_first(screen, state.period, names, turn.t)
    warnings = list_warnings(warn_of_date(turn, period, Milestone.OBJECTIONS, first))
    if crossing := offer_cross_scoring(state, turn.t):
        screen = view.put_cross_scoring_first(screen, crossing, turn.t)
    screen = add_entries(screen, (*warnings, *list_method_warnings(state, turn.t)))
    return replace(screen, route=pack("agreeing.until", period.id, until)) if until else screen


def _list_obstacles(turn: Turn, period: Period, state: ScoreTable) -> Iterator[view.Obstacle]:
    """Yield what `open_table` would refuse once no sheet is awaited, each with its remedy."""
    session = turn.session
    t = turn.t
    names = {row.sheet_id: row.short_name for row in state.rows}
    to_appraisal = button(t("⚖️ Appraisal"), "appraisal.show", period.id)

    if is_cross_scoring_open(session, period.id):
        close = button(t("🔒 Close cross-scoring"), "cross.closing", period.id)
        yield t("Cross-scoring is still open. Please close it first."), close
    if list_unappraised_returns(session, period):
        reason = t(
            "A returned sheet has not come back, and has no total without an appraisal. Please "
            "undo the return and appraise it first."
        )
        yield reason, offer_required_appraisal(turn, period)
    if unsent := list_unsent_appraisals(session, period.id):
        units = t.joined([names[sheet.id] for sheet in unsent])
        yield t("First send the appraisal result to: %(units)s.", units=units), to_appraisal
    if explained := list_unanswered(session, period.id, ExchangeKind.EXPLANATION):
        units = t.joined(list(dict.fromkeys(names[sheet_id] for sheet_id in explained)))
        yield t("First answer the explanations of: %(units)s.", units=units), to_appraisal


def list_unappraised(state: ScoreTable) -> tuple[str, ...]:
    """List the short names of the units that nobody has appraised, although it would count."""
    if state.period.of_periods:  # it has no self-scores
        return ()
    return tuple(
        row.short_name
        for row in state.rows
        if row.submitted
        and uses_appraisal(state, row)
        and not any(Layer.STANDING in item.layers for item in row.items.values())
    )


@on.text("agreeing.until", kind=ForOthers())
def read_review_deadline(turn: Turn, period_id: int) -> Screen:
    """Read a typed end of objections; the next button opens the table."""
    period = access.load_period_to_finish(turn.session, turn.me, period_id)
    return _confirm_opening(turn, period, parse_deadline(turn.text, turn.written))


@on.show("agreeing.until")
def confirm_review_deadline(turn: Turn, period_id: int, until: datetime) -> Screen:
    """Show a typed end of objections again."""
    return _confirm_opening(
        turn, access.load_period_to_finish(turn.session, turn.me, period_id), until
    )


@on.act("agreeing.opened")
def open_scores_for_objections(turn: Turn, period_id: int, until: datetime) -> Screen:
    """Open the score table to the units, which may object until the given time."""
    stage_changes.open_table(turn.session, turn.me, period_id, until, turn.now)
    notice = turn.t("📂 The table is open, and all units are being notified.")
    return show_table(turn, period_id).with_notice(notice)


@on.act("agreeing.agreed")
def lock_score_table(turn: Turn, period_id: int) -> Screen:
    """Lock the score table as agreed."""
    period = access.load_period_to_finish(turn.session, turn.me, period_id, lock=True)
    refuse_during_vote(turn.session, period)
    is_approved = is_table_approved(turn.session, period)
    stage_changes.lock_agreed_table(
        turn.session, turn.me, period_id, turn.now, is_approved=is_approved
    )
    notice = turn.t("🔒 The table is agreed and locked.")
    if awaits_new_vote(turn.session, period):
        notice = turn.t("✅ The scores are locked.")
    return show_table(turn, period_id).with_notice(notice)


STEPS: dict[str, tuple[Stage, Callable[[PeriodState, Translator], Screen]]] = {
    "closed": (Stage.APPRAISAL, view.render_closed_letter),
    "opened-table": (Stage.REVIEW, view.render_table_opened_letter),
    "reopened": (Stage.REVIEW, reopening_view.render_reopened_letter),
    "agreed": (Stage.LOCKED, view.render_table_agreed_letter),
    "published": (Stage.PUBLISHED, view.render_published_letter),
}
"""For each step, the stage that it leads to and the letter that announces it."""


@on.letter("stage")
def write_stage_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce a step of the period, unless another step has followed it.

    The end of self-scoring alerts only those who must appraise, or who have missed it.
    """
    period = access.load_period(turn.session, turn.me, int(params["period"]))
    reached_stage, render = STEPS[str(params["step"])]
    if period.stage is not reached_stage or not _is_latest_step(period, params):
        return None
    if params["step"] == "opened-table" and has_ballot_on_table(turn.session, turn.me, period):
        return None  # the ballot shows the ranking, and says until when she can object
    state = load_period_state(turn, period)
    own = people_access.list_own_unit_ids(turn.me.add_period_seats(period.id), period.cluster_id)
    letter = render(state, turn.t)
    if params["step"] == "opened-table":
        until_count = takes_objections_until_count(turn.session, period, turn.now)
        letter = view.render_table_opened_letter(state, turn.t, until_count=until_count)
    if reached_stage is Stage.PUBLISHED:
        total, rank = _find_own_result(turn, period, own)
        is_again = was_published_again(turn.session, period.id)
        letter = view.render_published_letter(state, turn.t, total, rank, replaces_earlier=is_again)
        letter = _add_checkpoint(turn, letter, params)
    approval = find_approval(turn.session, period) if reached_stage.is_fixed else TableApproval.NONE
    if approval.needs_vote and reached_stage is Stage.LOCKED:
        letter = view.render_table_agreed_letter(state, turn.t, is_agreed=False)
    if approval.is_by_second_office or approval.needs_vote:
        return add_entries(letter, list_warnings(summarize_approval(approval, turn.t)))
    if reached_stage is not Stage.APPRAISAL:
        return letter
    for duty in load_own_duties(turn.session, turn.me, turn.now):
        if duty.thing == f"appraisal:{period.id}":
            return view.render_appraisal_call(state, duty, turn.t)
    announces_appraisal = "without_appraisal" not in params
    letter = view.render_closed_letter(state, turn.t, announces_appraisal=announces_appraisal)
    return letter.with_letter(silent=not owes_sheet(turn.session, period.id, own))


def _find_own_result(
    turn: Turn, period: Period, unit_ids: Collection[int]
) -> tuple[Decimal | None, int | None]:
    """Return the agreed total and rank of the reader's unit; neither unless she has exactly one."""
    if len(unit_ids) != 1:
        return None, None
    [unit_id] = unit_ids
    return find_agreed_result(turn.session, period, unit_id)


def _add_checkpoint(turn: Turn, letter: Screen, params: Mapping[str, Any]) -> Screen:
    checkpoint = describe_checkpoint(read_checkpoint(params), turn.today, turn.t)
    if not checkpoint or letter.layout is None:
        return letter
    layout = replace(letter.layout, footnote=checkpoint)
    return replace(letter, layout=layout, text=layout.to_text())


def _is_latest_step(period: Period, params: Mapping[str, Any]) -> bool:
    """Return whether the period came to its stage by the very step that the letter is about.

    Under review every change raises the version although the letter stays true, so there the end
    of objections tells one opening from the next.
    """
    if "until" in params:
        return period.review_due_at == datetime.fromisoformat(params["until"])
    return bool(period.version == params["version"])
