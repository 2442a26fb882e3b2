"""Refusals of the actions on reminders and features."""

from dataclasses import dataclass
from datetime import datetime

from models.shared.refusals import Refusal


@dataclass(eq=False)
class ScheduleLimits(Refusal):
    rungs: int
    days: int
    words = (
        "Please type at most %(rungs)s numbers of days, each from 0 to %(days)s: 14, 7, 3, 1, 0."
    )


class ScheduleEmpty(Refusal):
    words = (
        "At least one step is needed, and somebody who is reminded at it. Please choose again, or "
        "hold back a single reminder in the list of reminders."
    )


class ReminderGone(Refusal):
    words = (
        "This reminder is no longer planned: what it was about is done, or the dates have changed. "
        "Please see the present list of reminders."
    )


@dataclass(eq=False)
class ReminderAlreadySent(Refusal):
    at: datetime
    words = "This reminder went out at %(at)s and cannot be held back any more."


class SnoozeOver(Refusal):
    words = "This reminder cannot be put off any more. Please open what it is about."


@dataclass(eq=False)
class TooManyReminders(Refusal):
    most: int
    words = "You can have up to %(most)s reminders waiting. To cancel one, write “my reminders”."


class OtherRhythm(Refusal):
    words = (
        "A reminder can repeat only once a week, once a month or once a quarter, on a fixed day."
    )


class ReminderNotPending(Refusal):
    words = "This reminder has already been sent or cancelled."


class CrossScoringRunning(Refusal):
    words = "Cross-scoring is under way. Please close it before switching it off."


class ConsultationRunning(Refusal):
    words = "A draft is out for comments. Please end the consultation before switching it off."
