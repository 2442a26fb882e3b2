"""The conferences of a year, and what its records say of them."""

from collections.abc import Mapping
from enum import StrEnum
from types import MappingProxyType
from typing import Any

from sqlalchemy import Row

from models.meetings.tables import MeetingKind, is_meeting_held
from models.year.queries.calendar_rows import YearRecords
from models.year.rules.steps import YearStep

CONFERENCE_OF: Mapping[YearStep, MeetingKind] = MappingProxyType(
    {
        YearStep.SIGNING: MeetingKind.SIGNING,
        YearStep.MID_REVIEW: MeetingKind.MID_YEAR,
        YearStep.PREPARATORY: MeetingKind.PREPARATORY,
        YearStep.YEAR_REVIEW: MeetingKind.YEAR_END,
    }
)
"""The steps at which the units meet, with the kind of meeting that is called for each."""


class ConferenceStatus(StrEnum):
    """How a conference stands; see `YearCalendar.find_status`."""

    AHEAD = "ahead"
    """Neither the conference nor its day is over."""
    PAST = "past"
    """Its day has gone by without a roll call or the head's word, so it can still be moved."""
    HELD = "held"
    NOT_NEEDED = "not_needed"
    """The cluster has decided without it, has called it off, or has no day for it."""


def find_called_meeting(own: YearRecords, step: YearStep) -> Row[Any] | None:
    """Find the meeting that was called last for a step, in one cluster's records of a year."""
    return next((row for row in reversed(own.meetings) if row.kind is CONFERENCE_OF[step]), None)


def is_conference_held(own: YearRecords, step: YearStep) -> bool:
    """Say whether a cluster's year has a roll call or the head's word for a step."""
    if meeting := find_called_meeting(own, step):
        return is_meeting_held(meeting)
    if step is YearStep.SIGNING and own.agreements:  # then its mark says only that all have signed
        return False
    return any(row.code == step for row in own.done)
