"""Say when a standing reminder comes: its rhythm, or its distance from a review."""

from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from models.reminders.rules.timing import LAST_DAY, Frequency, ReviewOffset, Rhythm
from models.year.queries.named_reviews import ReviewDate
from models.year.rules.steps import YearStep


def name_rhythm(rhythm: Rhythm, t: Translator) -> Markup:
    """Name the days of a series: “Ngày 25 hằng tháng”."""
    if rhythm.frequency is Frequency.WEEKLY:
        return t("Every %(weekday)s", weekday=t.weekday(rhythm.day))

    day = t("The last day") if rhythm.day == LAST_DAY else t("Day %(number)s", number=rhythm.day)
    if rhythm.frequency is Frequency.MONTHLY:
        return t("%(day)s of every month", day=day)
    return t("%(day)s of months %(months)s", day=day, months=_list_months(rhythm, t))


def _list_months(quarterly: Rhythm, t: Translator) -> str:
    return t.joined(map(str, range(quarterly.month, 13, 3)))


def ask_day_of_rhythm(rhythm: Rhythm, t: Translator) -> Markup:
    """Ask for the day that a series still lacks."""
    return {
        Frequency.WEEKLY: t("On which day of each week? For example “Monday 8:00”."),
        Frequency.MONTHLY: t("On which day of each month? For example “day 25”."),
        Frequency.QUARTERLY: t(
            "On which day of months %(months)s? For example “day 25”.",
            months=_list_months(rhythm, t),
        ),
    }[rhythm.frequency]


def say_how_to_stop(t: Translator) -> Markup:
    """Say how a series is ended."""
    return t("To stop it, write “my reminders” and cancel it there.")


def name_offset(offset: ReviewOffset, review: ReviewDate, now: datetime, t: Translator) -> Markup:
    """Name a reminder's distance from a review, with the date that the review has now."""
    name = {
        YearStep.MID_REPORT: t("the mid-year submission deadline"),
        YearStep.MID_REVIEW: t("the mid-year meeting"),
        YearStep.YEAR_REPORT: t("the year-end submission deadline"),
        YearStep.YEAR_REVIEW: t("the year-end meeting"),
    }[offset.step]
    day = t.day(review.at, now)
    if review.is_called_off:
        day = t("no date yet")
    elif review.is_expected:
        day = t("expected on %(day)s", day=day)
    event = Markup("{} ({})").format(name, day)

    if offset.minutes:
        distance = t.n("%(count)s minute", "%(count)s minutes", abs(offset.minutes))
    elif offset.days:
        distance = t.n("%(count)s day", "%(count)s days", abs(offset.days))
    else:
        return t("On the day of %(event)s", event=event)
    if offset.is_after:
        return t("%(distance)s after %(event)s", distance=distance, event=event)
    return t("%(distance)s before %(event)s", distance=distance, event=event)
