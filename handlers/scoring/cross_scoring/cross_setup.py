"""The head arranges a round of cross-scoring: set-up, conflicts, progress and closing."""

from dataclasses import replace
from datetime import datetime
from typing import Any

from handlers.people.reminder_receipt import say_units_reminded
from handlers.scoring.cross_scoring import cross_setup_view as view
from handlers.scoring.layouts import add_entries, list_warnings
from handlers.scoring.schedule import cap_deadlines_to_schedule, warn_of_date
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.deadlines import is_only_time, parse_deadline, parse_extension
from handlers.toolkit.field_kinds import ForOthers, OwnDraft
from handlers.toolkit.route import decode_moment, encode_moment
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people.access import Right
from models.scoring import access
from models.scoring.actions import cross_round, cross_scores
from models.scoring.queries.cross_round import (
    RoundProgress,
    SetUp,
    find_round,
    load_round_progress,
    load_round_setup,
)
from models.scoring.refusals import NoRound, NothingAsked, TooFewToCross, WrongStage
from models.scoring.rules.cross_assignment import FEWEST, assign_raters, is_assignment_valid
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.dates import compute_working_day_end
from models.shared.refusals import DateInPast, UnknownButton
from models.year.rules.review_deadlines import Milestone

DAYS = (5, 3, 7, 10)
"""Working days for cross-scoring; the first is the usual one."""


def _load_period(turn: Turn, period_id: int) -> Period:
    return access.load_period(turn.session, turn.me, period_id, Right.RUN)


def _list_deadlines(turn: Turn, period: Period) -> list[datetime]:
    usual = (compute_working_day_end(turn.now, days) for days in DAYS)
    return cap_deadlines_to_schedule(turn, period, Milestone.APPRAISAL, usual)


def _add_warning(turn: Turn, period: Period, screen: Screen, due_at: datetime | None) -> Screen:
    """Warn on the screen if the chosen deadline does not fit the conference."""
    warning = due_at and warn_of_date(turn, period, Milestone.APPRAISAL, due_at)
    return add_entries(screen, list_warnings(warning))


# -- setting up -----------------------------------------------------------------------------------


@on.show("cross.setup")
def show_cross_scoring_setup(turn: Turn, period_id: int) -> Screen:
    """Show the round as it would be opened, or its progress once it is open."""
    period = _load_period(turn, period_id)
    if find_round(turn.session, period) is not None:
        return show_progress(turn, period_id)
    state = _load_setup(turn, period)
    draft = _build_draft(turn, period, state)
    return view.render_cross_scoring_setup(
        state, draft, _list_deadlines(turn, period), turn.now, turn.t
    )


def _load_setup(turn: Turn, period: Period) -> SetUp:
    """Return the units and conflicts for a round; refuse if no round can be opened."""
    if period.stage is not Stage.APPRAISAL:
        raise WrongStage(period.stage)
    state = load_round_setup(turn.session, period, turn.now, turn.today)
    if not state.asked:
        raise NothingAsked
    if len(state.units) < FEWEST:
        raise TooFewToCross(len(state.units))
    return state


def _read_stored_draft(turn: Turn, period_id: int) -> dict[str, Any]:
    """Return the draft that the screen holds; empty if it belongs to another period."""
    return dict(turn.kept) if turn.kept.get("period") == period_id else {}


def _build_draft(turn: Turn, period: Period, state: SetUp, **changes: Any) -> view.RoundDraft:
    """Apply changes to the stored draft; draw a new assignment only if the old one is invalid."""
    stored = _read_stored_draft(turn, period.id) | changes
    per_unit = stored.get("per", state.usual)
    if not 1 <= per_unit <= state.most:
        per_unit = state.usual
    usual = min(compute_working_day_end(turn.now, DAYS[0]), _list_deadlines(turn, period)[-1])
    due_at = decode_moment(str(stored.get("due", ""))) or usual
    pairs = tuple((int(rater), int(scored)) for rater, scored in stored.get("pairs", ()))
    drawn_for = (stored.get("units"), stored.get("drawn"), stored.get("barred"))
    units = list(state.units)
    barred = sorted(sorted(pair) for pair in state.barred)
    # Exactly what was on screen is opened, as long as it was drawn for these units and conflicts.
    is_current = drawn_for == (units, per_unit, barred)
    if not is_current or not is_assignment_valid(pairs, state.units, per_unit, state.barred):
        pairs = _draw_pairs(turn, state, per_unit)
    return view.RoundDraft(
        period_id=period.id,
        per_unit=per_unit,
        due_at=due_at,
        pairs=pairs,
        units=tuple(units),
        barred=barred,
    )


def _draw_pairs(turn: Turn, state: SetUp, per_unit: int) -> tuple[tuple[int, int], ...]:
    assignment = assign_raters(state.units, per_unit, state.barred, turn.rng)
    return tuple((rater, unit) for rater, units in assignment.tasks.items() for unit in units)


def _change_draft(turn: Turn, period_id: int, **changes: Any) -> Screen:
    """Show the set-up with changed values, named by their keys in `RoundDraft.kept`."""
    period = _load_period(turn, period_id)
    state = _load_setup(turn, period)
    draft = _build_draft(turn, period, state, **changes)
    screen = view.render_cross_scoring_setup(
        state, draft, _list_deadlines(turn, period), turn.now, turn.t
    )
    return _add_warning(turn, period, screen, draft.due_at)


@on.show("cross.per")
def choose_rater_count(turn: Turn, period_id: int, per_unit: int) -> Screen:
    """Set in the draft how many raters each unit has."""
    return _change_draft(turn, period_id, per=per_unit)


@on.show("cross.due")
def choose_deadline(turn: Turn, period_id: int, due_at: datetime) -> Screen:
    """Set the draft's deadline."""
    return _change_draft(turn, period_id, due=encode_moment(due_at))


@on.text("cross.due", kind=OwnDraft())
def read_deadline(turn: Turn, period_id: int) -> Screen:
    """Set the draft's deadline to the typed one."""
    return choose_deadline(turn, period_id, parse_deadline(turn.text, turn.written))


@on.show("cross.again")
def reshuffle_rater_assignment(turn: Turn, period_id: int) -> Screen:
    """Draw again who scores whom."""
    return _change_draft(turn, period_id, drawn=None)


@on.act("cross.open")
def open_cross_scoring_round(turn: Turn, period_id: int) -> Screen:
    """Open exactly the round that is on screen; without a draft, show the set-up."""
    period = _load_period(turn, period_id)
    stored = _read_stored_draft(turn, period.id)
    due_at = decode_moment(str(stored.get("due", "")))
    if due_at is None:
        return show_cross_scoring_setup(turn, period_id)
    pairs = [(int(rater), int(scored)) for rater, scored in stored.get("pairs", ())]
    per_unit = int(stored.get("per", 0))
    cross_round.open_round(turn.session, turn.me, period_id, per_unit, due_at, pairs, turn.now)
    notice = turn.t("🔎 Cross-scoring is open; every unit is being told whom it scores.")
    return show_progress(turn, period_id).with_notice(notice)


# -- conflicts ------------------------------------------------------------------------------------


@on.show("cross.conflicts")
def list_conflicts(turn: Turn, period_id: int) -> Screen:
    """List the declared conflicts of interest. The round's draft is carried along."""
    period = _load_period(turn, period_id)
    state = load_round_setup(turn.session, period, turn.now, turn.today)
    is_opened = find_round(turn.session, period) is not None
    screen = view.render_conflicts(state, opened=is_opened, t=turn.t)
    return replace(screen, kept=_read_stored_draft(turn, period_id))


@on.show("cross.conflict")
def ask_conflict(turn: Turn, period_id: int, *unit_ids: int) -> Screen:
    """Ask for the next of a conflict's two units, then for the reason."""
    state = load_round_setup(turn.session, _load_period(turn, period_id), turn.now, turn.today)
    if not set(unit_ids) <= set(state.names) or len(set(unit_ids)) != len(unit_ids):
        raise UnknownButton
    screen = view.ask_conflict(state, unit_ids[:2], turn.t)
    return replace(screen, kept=_read_stored_draft(turn, period_id))


@on.text("cross.conflicted", kind=ForOthers())
def declare_conflict(turn: Turn, period_id: int, unit_a: int, unit_b: int) -> Screen:
    """Declare a conflict with the typed reason; it ends the two units' tasks for each other."""
    ended = cross_scores.declare_conflict(
        turn.session, turn.me, period_id, unit_a, unit_b, turn.text, turn.now
    )
    notice = turn.t("✅ Recorded.")
    if ended:
        notice = turn.t.n(
            "✅ Recorded; %(count)s assignment has been ended.",
            "✅ Recorded; %(count)s assignments have been ended.",
            ended,
        )
    return list_conflicts(turn, period_id).with_notice(notice)


@on.act("cross.reconcile")
def withdraw_conflict_of_interest(turn: Turn, period_id: int, unit_a: int, unit_b: int) -> Screen:
    """Take a declared conflict back."""
    cross_scores.lift_conflict(turn.session, turn.me, period_id, unit_a, unit_b, turn.now)
    return list_conflicts(turn, period_id).with_notice(turn.t("✅ Recorded."))


# -- the open round -------------------------------------------------------------------------------


def _load_progress(turn: Turn, period: Period) -> RoundProgress:
    cross_round = find_round(turn.session, period)
    if cross_round is None:
        raise NoRound
    return load_round_progress(turn.session, period, cross_round, turn.now, turn.today)


@on.show("cross.progress")
def show_progress(turn: Turn, period_id: int, page: PageNumber = 0) -> Screen:
    """Show how far every task is, without any points."""
    state = _load_progress(turn, _load_period(turn, period_id))
    return view.render_progress(state, page, turn.now, turn.t)


@on.act("cross.remind")
def remind_raters(turn: Turn, period_id: int) -> Screen:
    """Remind the units that have not submitted their cross-scores."""
    count = cross_round.remind_raters(turn.session, turn.me, period_id, turn.now)
    notice = say_units_reminded(turn, count, "cross-reminder")
    return show_progress(turn, period_id).with_notice(notice)


@on.show("cross.move")
def ask_new_deadline(turn: Turn, period_id: int, due_at: datetime | None = None) -> Screen:
    """Ask for another deadline or, once one is chosen, for its confirmation."""
    period = _load_period(turn, period_id)
    state = _load_progress(turn, period)
    offers = _list_deadlines(turn, period)
    screen = view.ask_new_deadline(state, offers, due_at, turn.now, turn.t)
    return _add_warning(turn, period, screen, due_at)


@on.text("cross.move", kind=ForOthers(claims=is_only_time))
def read_new_deadline(turn: Turn, period_id: int) -> Screen:
    """Read the typed deadline back for confirmation."""
    present = _load_progress(turn, _load_period(turn, period_id)).due_at
    due_at = parse_extension(turn.text, present, turn.written)
    if due_at <= turn.now:
        raise DateInPast(due_at)
    # Show the moment as the confirming button will carry it.
    return ask_new_deadline(turn, period_id, decode_moment(encode_moment(due_at)))


@on.act("cross.moved")
def move_deadline(turn: Turn, period_id: int, due_at: datetime) -> Screen:
    """Move the round's deadline."""
    cross_round.move_round(turn.session, turn.me, period_id, due_at, turn.now)
    notice = turn.t("✅ The deadline has been moved; the units are being told.")
    return show_progress(turn, period_id).with_notice(notice)


@on.show("cross.closing")
def confirm_closing(turn: Turn, period_id: int) -> Screen:
    """Ask before the round is closed, listing the cross-scores that would be missing."""
    state = _load_progress(turn, _load_period(turn, period_id))
    if state.closed_at is not None:
        return view.render_progress(state, 0, turn.now, turn.t)
    own_units = {seat.unit_id for seat in turn.me.seats}
    is_own_missing = any(row.rater_id in own_units for row in state.owing)
    return view.confirm_closing(state, turn.now, own=is_own_missing, t=turn.t)


@on.act("cross.closed")
def close_cross_scoring_round(turn: Turn, period_id: int, early: bool = False) -> Screen:
    """Close the round; `early` once the head has seen who still has time."""
    cross_round.close_round(turn.session, turn.me, period_id, turn.now, early=early)
    return show_progress(turn, period_id).with_notice(turn.t("🔒 Cross-scoring is closed."))
