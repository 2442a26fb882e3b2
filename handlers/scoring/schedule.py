"""A period's deadlines: write them, fit them to its conference, and warn if they do not fit."""

from collections.abc import Iterable
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.turn import Turn
from models.scoring.queries.period import PeriodState
from models.scoring.tables import Period
from models.shared.dates import compute_day_end, get_local_date
from models.year.queries.review_deadlines import load_current_schedule, load_schedule
from models.year.rules.review_deadlines import Milestone, Schedule, propose_deadlines

_ONLY_IN_CALENDAR = (Milestone.EXPLANATIONS, Milestone.OBJECTIONS)
"""The units' deadlines that no message has announced before their stage begins."""


def format_deadline_day(at: datetime, t: Translator) -> str:
    """Format a deadline as a day, with the hour unless the whole day counts."""
    return t.day(at) if at == compute_day_end(get_local_date(at)) else t.moment(at)


def warn_of_conference_conflict(
    schedule: Schedule, milestone: Milestone, at: datetime, now: datetime, t: Translator
) -> Markup:
    """Say why a stage that ends `at` does not fit the schedule; empty if it fits."""
    conference_at = schedule.find_next_meeting(now)
    if conference_at is None or at <= now:
        return Markup()
    params = {
        "stage": milestone.describe(t),
        "at": t.moment(at),
        "conference": t.moment(conference_at),
    }
    if at > conference_at:
        return t("⚠️ %(stage)s: %(at)s is after the meeting (%(conference)s).", **params)
    published = schedule.deadlines.get(milestone, at)
    if at < published and milestone is Milestone.SCORING:
        return t("⚠️ This is earlier than the units were told (%(at)s).", at=t.moment(published))
    if at < published and milestone in _ONLY_IN_CALENDAR:
        return t("⚠️ This is earlier than the calendar says (%(at)s).", at=t.moment(published))
    later = milestone.onwards[1:]
    if later and not propose_deadlines(conference_at, at, later[0]):
        return t(
            "⚠️ %(stage)s: %(at)s leaves no time for the later steps before the meeting "
            "(%(conference)s).",
            **params,
        )
    return Markup()


def warn_of_date(
    turn: Turn, period: Period | PeriodState, milestone: Milestone, at: datetime
) -> Markup:
    """Say why a deadline does not fit the period's conference; empty if it fits."""
    schedule = load_current_schedule(turn.session, period.cluster_id, period.year, period.code)
    return warn_of_conference_conflict(schedule, milestone, at, turn.now, turn.t)


def fit_deadline_to_schedule(
    turn: Turn, period: Period | PeriodState, milestone: Milestone, usual: datetime
) -> datetime:
    """Return the planned end of a stage, or `usual` as far as the conference allows."""
    schedule = load_schedule(turn.session, period.cluster_id, period.year, period.code)
    return schedule.fit_deadline(milestone, usual, turn.now)


def cap_deadlines_to_schedule(
    turn: Turn, period: Period | PeriodState, milestone: Milestone, usual: Iterable[datetime]
) -> list[datetime]:
    """Sort the usual dates, each brought forward as far as the conference needs."""
    schedule = load_schedule(turn.session, period.cluster_id, period.year, period.code)
    return sorted({min(at, schedule.propose_deadline(milestone, at, turn.now)) for at in usual})
