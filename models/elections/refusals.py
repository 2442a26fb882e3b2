"""Refusals about elections and the handover."""

from dataclasses import dataclass
from datetime import date

from models.shared.refusals import Refusal
from models.voting.refusals import NotClosed


class VoteReplaced(NotClosed):
    words = "This election no longer counts: it was held again."


class TermTaken(Refusal):
    words = (
        "Another unit holds this office in these days. Please choose other dates, or end that "
        "unit's term first."
    )


@dataclass(eq=False)
class TermDays(Refusal):
    first: date
    months: int
    words = (
        "A term begins on %(first)s at the earliest, within a year, and lasts %(months)s months at "
        "most. Please type other days."
    )


@dataclass(eq=False)
class TwoDaysNeeded(Refusal):
    first: date
    last: date
    words = "Please type both the first and the last day, for example: %(first)s - %(last)s"


class SameUnitTwice(Refusal):
    words = "One unit cannot be head and deputy head in the same term. Please choose another unit."


class WinnerLeft(Refusal):
    words = (
        "The elected unit will no longer be a member of the cluster on the first day of this term. "
        "Please hold another election."
    )


class ElectionFirst(Refusal):
    words = (
        "No head has been elected for the coming year yet. Please record the result of the "
        "election first."
    )


class ElectionOpen(Refusal):
    words = "The election of the next head is still open. Please wait for its result."


class NamingStands(Refusal):
    words = (
        "This can no longer be withdrawn: the term has begun, the handover is complete, or the "
        "unit was elected."
    )


class HandoverChanged(Refusal):
    words = (
        "The list of the handover has been changed since this screen was shown. Please check it "
        "and confirm again."
    )


class HandoverUnconfirmed(Refusal):
    words = "The minutes of the handover are made once both units have confirmed it."


class HandoverOpen(Refusal):
    words = "The unit that hands over has not confirmed yet."


class OfficeNotVacant(Refusal):
    words = "The cluster has a head, or is electing one, so none can be named."
