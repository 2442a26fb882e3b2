"""The warning that a deadline does not fit the conference, or the published deadlines."""

from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from models.year.rules.review_deadlines import Milestone, Schedule, propose_deadlines

_OF_ALL_UNITS = (Milestone.SCORING, Milestone.EXPLANATIONS, Milestone.OBJECTIONS)


def warn_of_conference_conflict(
    schedule: Schedule, milestone: Milestone, at: datetime, now: datetime, t: Translator
) -> Markup:
    """Say why a stage that ends `at` does not fit the schedule; empty if it fits."""
    conference_at = schedule.find_next_meeting(now)
    if conference_at is None or at <= now:
        return Markup()
    params = {"stage": milestone.said(t), "at": t.moment(at), "conference": t.moment(conference_at)}
    if at > conference_at:
        return t("⚠️ %(stage)s: %(at)s is after the meeting (%(conference)s).", **params)
    published = schedule.deadlines.get(milestone, at)
    if at < published and milestone in _OF_ALL_UNITS:
        return t("⚠️ This is earlier than the units were told (%(at)s).", at=t.moment(published))
    later = milestone.onwards[1:]
    if later and not propose_deadlines(conference_at, at, later[0]):
        return t(
            "⚠️ %(stage)s: %(at)s leaves no time for the later steps before the meeting "
            "(%(conference)s).",
            **params,
        )
    return Markup()
