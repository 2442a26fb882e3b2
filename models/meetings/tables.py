"""The tables of meetings."""

from datetime import date, datetime
from enum import StrEnum
from typing import Any

from sqlalchemy import JSON, Column, Row, Text, UniqueConstraint, text
from sqlmodel import Field

from models.meetings.rules import compute_roll_call_end, is_roll_current
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.shared.tables import Table, make_enum_column


class MeetingKind(StrEnum):
    """The kinds of meeting: *ký kết giao ước*, *sơ kết*, *họp trù bị*, *tổng kết*, *chuyên đề*."""

    SIGNING = "signing"
    MID_YEAR = "mid_year"
    PREPARATORY = "preparatory"
    YEAR_END = "year_end"
    THEMATIC = "thematic"


REVIEWED = {
    MeetingKind.MID_YEAR: PeriodCode.MID_YEAR,
    MeetingKind.PREPARATORY: PeriodCode.YEAR_END,
    MeetingKind.YEAR_END: PeriodCode.YEAR_END,
}
"""The period whose points a meeting is about."""


class Meeting(Table, table=True):
    """A meeting that a cluster's head prepares, calls, holds, or cancels."""

    id: int = Field(default=None, primary_key=True)
    cluster_id: int = Field(foreign_key="cluster.id", index=True)
    year: int
    kind: MeetingKind = Field(sa_column=make_enum_column(MeetingKind))
    title: str = Field(max_length=200)
    place: str = Field(default="", max_length=300)
    map_url: str = Field(default="", max_length=500)
    programme: str = Field(default="", sa_column=Column(Text, nullable=False))
    """As the head typed it, at most 5,000 characters."""
    starts_at: datetime
    ends_at: datetime | None = Field(default=None)
    answer_by: datetime
    quorum: str = Field(default="2/3", max_length=10)
    """The share of the invited units that must be present: a fraction."""
    made_by: int = Field(foreign_key="person.id")
    made_at: datetime
    called_at: datetime | None = Field(default=None)
    """When the units were invited; before that, only the head sees it."""
    version: int = Field(default=1)
    """Counts the changes that invitees are told of, such as time, place or programme."""
    time_version: int = Field(default=1)
    """The version that set the current start; answers to older versions must be confirmed."""
    cancelled_at: datetime | None = Field(default=None)
    cancelled_why: str = Field(default="", max_length=1000)
    roll_opened_at: datetime | None = Field(default=None)
    roll_until: datetime | None = Field(default=None)
    """Until when people may report their presence themselves."""
    closed_at: datetime | None = Field(default=None)
    """When the head ended the meeting; the list of who was there is then fixed."""
    discussion: list[str] = Field(
        default_factory=list, sa_column=Column(JSON, nullable=False, server_default="[]")
    )
    """The notes of the discussion, for the minutes."""
    conclusion: str = Field(default="", sa_column=Column(Text, nullable=False, server_default=""))
    minutes_no: str = Field(default="", max_length=40, sa_column_kwargs={"server_default": ""})
    """The number of its minutes, bare (“05”) or with its suffix (“05/BB-…”)."""
    step_order: list[str] = Field(
        default_factory=list, sa_column=Column(JSON, nullable=False, server_default="[]")
    )
    """The steps as the chair has ordered them; empty for the usual order."""
    skipped_steps: list[str] = Field(
        default_factory=list, sa_column=Column(JSON, nullable=False, server_default="[]")
    )
    held_steps: dict[str, str] = Field(
        default_factory=dict, sa_column=Column(JSON, nullable=False, server_default="{}")
    )
    """When each step without a vote, such as the report, ended; in ISO format."""
    is_held_on_paper: bool = Field(
        default=False, sa_column_kwargs={"server_default": text("false")}
    )
    """The head has said afterwards that it was held. With a roll, she has written it up."""
    postponed_at: datetime | None = Field(default=None)
    """When it was last moved to a later day, after it had been called."""
    acting_unit_id: int | None = Field(default=None, foreign_key="unit.id")
    """The deputy's unit, if it chairs in the head's place."""
    acting_until: date | None = Field(default=None)
    """The last day on which that unit has the chair's rights."""


def is_meeting_held(meeting: Meeting | Row[Any]) -> bool:
    """Say whether roll was called for a meeting's date, or the head has ended or confirmed it."""
    return meeting.closed_at is not None or meeting.is_held_on_paper or has_current_roll(meeting)


def has_current_roll(meeting: Meeting | Row[Any]) -> bool:
    """Say whether roll was called for a meeting's present date."""
    opened_at = meeting.roll_opened_at
    return opened_at is not None and is_roll_current(opened_at, meeting.starts_at)


def is_written_up(meeting: Meeting | Row[Any]) -> bool:
    """Say whether the head has entered a meeting's roll and decisions afterwards."""
    return meeting.is_held_on_paper and has_current_roll(meeting)


def find_day_to_reopen(meeting: Meeting) -> date | None:
    """Return the day of a meeting's closing, unless it was written up and so cannot go on."""
    if meeting.closed_at is None or is_written_up(meeting):
        return None
    return get_local_date(meeting.closed_at)


def can_reopen(meeting: Meeting, now: datetime) -> bool:
    """Say whether a closed meeting can go on now."""
    return find_day_to_reopen(meeting) == get_local_date(now)


def is_after_last_day(meeting: Meeting, moment: datetime) -> bool:
    """Say whether a moment comes after a meeting's last day, so that it cannot be part of it."""
    return moment > compute_roll_call_end(meeting.starts_at, meeting.ends_at)


def find_day_outside_meeting(meeting: Meeting, moment: datetime) -> date | None:
    """Return the day of a moment, unless it is one of the meeting's days."""
    day = get_local_date(moment)
    is_outside = day < get_local_date(meeting.starts_at) or is_after_last_day(meeting, moment)
    return day if is_outside else None


class HallCode(Table, table=True):
    """A code that shows a meeting on the hall screen, and can do nothing else."""

    code_hash: str = Field(max_length=64, primary_key=True)
    meeting_id: int = Field(foreign_key="meeting.id", index=True)
    expires_at: datetime
    sheet_id: int = Field(default=0, sa_column_kwargs={"server_default": "0"})
    item_number: int = Field(default=0, sa_column_kwargs={"server_default": "0"})
    """The sheet and its item that the chair has open; 0 for none."""


class MeetingPaper(Table, table=True):
    """A document attached to a meeting. The file store holds its content under `sha256`."""

    id: int = Field(default=None, primary_key=True)
    meeting_id: int = Field(foreign_key="meeting.id", index=True)
    sha256: str = Field(max_length=64, index=True)
    name: str = Field(max_length=100)
    kind: str = Field(max_length=20)
    by: int = Field(foreign_key="person.id")
    at: datetime

    __table_args__ = (UniqueConstraint("meeting_id", "sha256"),)


class Reply(StrEnum):
    """What a unit answers to an invitation."""

    COMES = "comes"
    SUBSTITUTE = "substitute"
    EXCUSED = "excused"


class Invitee(Table, table=True):
    """A unit invited to a meeting, and its last answer."""

    meeting_id: int = Field(foreign_key="meeting.id", primary_key=True)
    unit_id: int = Field(foreign_key="unit.id", primary_key=True)
    reply: Reply | None = Field(default=None, sa_column=make_enum_column(Reply, nullable=True))
    delegate: str = Field(default="", max_length=120)
    """The name of the substitute whom the unit sends, if any."""
    delegate_title: str = Field(default="", max_length=120)
    why: str = Field(default="", max_length=1000)
    """The unit's reason for asking to be excused."""
    authorisation: str = Field(default="", max_length=64)
    """The hash of the authorisation's file, if one was sent."""
    authorisation_name: str = Field(default="", max_length=100)
    replied_by: int | None = Field(default=None, foreign_key="person.id")
    replied_at: datetime | None = Field(default=None)
    seen_version: int = Field(default=0)
    """Which version of the meeting the answer was given to."""
    proxy_id: int | None = Field(default=None, foreign_key="person.id")
    """The substitute, if he or she casts the unit's votes at this meeting."""
    leader_votes: bool = Field(default=False, sa_column_kwargs={"server_default": text("false")})
    """The leader has said that she keeps the vote, whoever attends."""


class Presence(Table, table=True):
    """A unit's stay at a meeting, from when it came to when it left."""

    id: int = Field(default=None, primary_key=True)
    meeting_id: int = Field(foreign_key="meeting.id", index=True)
    unit_id: int = Field(foreign_key="unit.id")
    person_id: int | None = Field(default=None, foreign_key="person.id")
    """Who checked in on their own phone; None if the head or secretary ticked the unit in."""
    name: str = Field(default="", max_length=120)
    came_at: datetime
    left_at: datetime | None = Field(default=None)
    by: int = Field(foreign_key="person.id")
    is_chair: bool = Field(default=False, sa_column_kwargs={"server_default": text("false")})
    """The first of those in `name` was named as the meeting's chair."""
