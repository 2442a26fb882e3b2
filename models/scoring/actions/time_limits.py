"""The head ends a time limit of a period, at once or at a moment of her choice."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlmodel import Session

from models.people.access import Actor
from models.people.outbox import enqueue_letters
from models.scoring import access
from models.scoring.actions.period_helpers import (
    list_recipients,
    lock_sheets,
    log_change,
    refresh_period,
)
from models.scoring.actions.stage_changes import close_scoring
from models.scoring.queries.sheet_deadlines import get_lateness_start, get_sheet_deadline
from models.scoring.queries.time_limits import Timer, get_chosen_deadline, list_limits
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet
from models.shared.refusals import DateInPast


def set_timer(
    session: Session, me: Actor, period_id: int, timer: Timer, until: datetime, now: datetime
) -> None:
    """Accept sheets, explanations or objections until `until`, sooner or later than before.

    Who: the cluster's head. When: the period is at the timer's stage. Does: sets one limit for all
    units, logs it, and tells those whose limit changes. A deadline for sheets that lies beyond it
    comes forward with it: all units are told, and lateness still counts from the old deadline.
    Refuses: NotForYou, NotYourCluster, WrongStage, DateInPast.
    """
    period = access.load_period_to_finish(session, me, period_id, lock=True)
    if until <= now:
        raise DateInPast(until)
    _change_limit(session, me, period, timer, until, now)


def end_timer(session: Session, me: Actor, period_id: int, timer: Timer, now: datetime) -> None:
    """Stop accepting sheets, explanations or objections at once.

    Who: the cluster's head. When: the period is at the timer's stage. Does: as `set_timer`; ending
    the sheets also closes self-scoring. What was sent before still needs its answer. Repeating it
    changes nothing. Refuses: NotForYou, NotYourCluster, WrongStage.
    """
    period = access.load_period_to_finish(session, me, period_id, lock=True)
    if timer is Timer.OBJECTIONS and period.is_locked_as_voted:  # its count has ended them
        return

    if list_limits(session, period, timer, now):
        # A limit is the last moment that still counts, so it has to lie before this one.
        _change_limit(session, me, period, timer, now - timedelta(seconds=1), now)
    if period.stage is Stage.SCORING:
        close_scoring(session, me, period_id, now, announces_appraisal=False)


def _change_limit(
    session: Session, me: Actor, period: Period, timer: Timer, until: datetime, now: datetime
) -> None:
    sheets = lock_sheets(session, period)
    before = set(list_limits(session, period, timer, now))
    previous = get_chosen_deadline(period, timer)
    is_cut_short = timer is Timer.SHEETS and until < max(now, period.due_at)
    _store_limit(period, sheets, timer, until)
    after = set(list_limits(session, period, timer, now))
    if previous == until and before == after:
        return
    units = sorted({limit.unit_id for limit in before ^ after})
    facts = {"timer": timer.value, "until": until.isoformat()}
    old = {str(limit.unit_id): limit.until.isoformat() for limit in before}
    log_change(session, me, period, "set-timer", now, old=old, new={**facts, "units": units})

    # Who is ranked concerns every unit, also those that have submitted.
    told = [sheet.unit_id for sheet in sheets] if is_cut_short else units
    people = list_recipients(session, me, period, told, now)
    key = f"{period.id}:{timer}:{until.timestamp()}:{now.timestamp()}"
    enqueue_letters(session, now, "timer-set", key, people, period=period.id, **facts)
    refresh_period(session, me, period, now)


def _store_limit(period: Period, sheets: Sequence[Sheet], timer: Timer, until: datetime) -> None:
    """Store the new limit in the period, and in the sheets that have one of their own."""
    if timer is Timer.SHEETS:
        for sheet in sheets:
            if until < get_sheet_deadline(sheet, period):
                sheet.announced_due_at = get_lateness_start(sheet, period)
            sheet.due_at = sheet.due_at and min(sheet.due_at, until)
        period.late_until = until
        period.due_at = min(period.due_at, until)
    elif timer is Timer.EXPLANATIONS:
        period.explain_until = until
        for sheet in sheets:
            sheet.explain_until = sheet.explain_until and until
    else:
        period.review_due_at = until
