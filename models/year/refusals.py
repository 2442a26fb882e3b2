"""Refusals about the year's calendar and deadlines, and those that its features share."""

from dataclasses import dataclass
from datetime import date, datetime

from models.shared.language import Language
from models.shared.refusals import NotADate, Refusal
from models.year.rules.steps import YearStep


class NothingPending(Refusal):
    words = "Everyone has done this, so there is nobody to remind."


# -- membership ------------------------------------------------------------------------------------


class NotAMember(Refusal):
    words = (
        "Only representatives of the member units register and report. Please contact the head of "
        "the cluster."
    )


# -- the year's calendar ---------------------------------------------------------------------------


@dataclass(eq=False)
class StepsOutOfOrder(Refusal):
    """Step `earlier` would follow step `later` (`YearStep` codes); `at` is the date in the way."""

    earlier: str
    later: str
    at: datetime
    words = (
        "“%(earlier)s” would then come after “%(later)s” (%(at)s). Please choose another date, or "
        "move the other step first."
    )

    def _get_values(self, t: Language) -> dict[str, object]:
        return {
            "earlier": YearStep(self.earlier).describe(t),
            "later": YearStep(self.later).describe(t),
            "at": t.date(self.at),
        }


@dataclass(eq=False)
class DateOutsideYear(Refusal):
    year: int
    first: date
    last: date
    words = (
        "The steps of the %(year)s emulation year run from %(first)s to %(last)s. Please choose a "
        "date in that range."
    )


class StepIsDone(Refusal):
    words = "This step is done, so its date cannot be moved. Please choose another step."


@dataclass(eq=False)
class StepHasMeeting(Refusal):
    at: datetime
    words = (
        "The units have been invited to the meeting at %(at)s. Please change the date on the "
        "meeting's own screen."
    )


class NoConferenceToCancel(Refusal):
    words = "This meeting has been held or is not planned, so it cannot be cancelled."


class StepMovedMeanwhile(Refusal):
    words = "The calendar has just changed. Please check the current dates here and confirm again."


# -- legal texts -----------------------------------------------------------------------------------


@dataclass(eq=False)
class TooManyTexts(Refusal):
    limit: int
    words = "Papers name at most %(limit)s texts as their basis. Please leave out the lesser ones."


# -- schedules -------------------------------------------------------------------------------------


@dataclass(eq=False)
class DueAfterMeeting(Refusal):
    at: datetime
    words = (
        "The sheets must be due before the meeting (%(at)s). To move both, type for example: "
        "deadline 30/6, meeting 9/7."
    )


class UnclearDates(NotADate):
    words = (
        "The dates are not clear. Please type for example: deadline 30/6, meeting 9/7 8:00 at the "
        "main hall."
    )


class StepIsDerived(Refusal):
    words = "This date follows from the sheets' deadline and the meeting. Please move one of those."


@dataclass(eq=False)
class ConferenceTooSoon(Refusal):
    at: datetime
    words = (
        "There is less than an hour for each step before %(at)s. Type a later time, or go through "
        "the steps under “Scoring” and end each one yourself."
    )


@dataclass(eq=False)
class ConferenceTooFar(Refusal):
    at: datetime
    year: int
    words = "A meeting at %(at)s would review %(year)s, which has not begun. Please check the day."


class ReviewUnderWay(Refusal):
    words = (
        "The units are already invited to the planned meeting, or its self-scoring is open. "
        "Please cancel that first."
    )


class BeginningSettled(Refusal):
    words = (
        "The cluster has begun scoring or finished a year, so its emulation year cannot be "
        "changed. If that was a trial, choose “Start again after a trial” first."
    )


class ScheduleOutdated(Refusal):
    words = "The deadlines have been recalculated since you saw them. Please check them."
