"""Derive the units' duties to attend the meetings that they are invited to."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Row, bindparam, func
from sqlmodel import Session, col

from models.meetings.rules import is_roll_current
from models.meetings.tables import Invitee, Meeting, Presence, Reply
from models.people.tables import Membership, is_valid_on
from models.reminders.duties.active_subjects import Survey
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind, make_duty_key
from models.shared.tables import CLUSTERS, TODAY, fetch_prepared, select_columns

_INVITED = (
    select_columns(
        Meeting.id,
        Meeting.cluster_id,
        Meeting.title,
        Meeting.place,
        Meeting.starts_at,
        Meeting.called_at,
        Meeting.time_version,
        Invitee.unit_id,
        Invitee.reply,
        Invitee.replied_at,
        Invitee.seen_version,
    )
    .join(Invitee, col(Invitee.meeting_id) == Meeting.id)
    .join(Membership, col(Membership.unit_id) == Invitee.unit_id)
    .where(
        col(Membership.cluster_id) == Meeting.cluster_id,
        is_valid_on(Membership, TODAY),
        col(Meeting.cluster_id).in_(CLUSTERS),
        col(Meeting.called_at).is_not(None),
        col(Meeting.cancelled_at).is_(None),
        col(Meeting.closed_at).is_(None),
        col(Meeting.starts_at) > bindparam("now"),
    )
    .add_columns(
        select_columns(func.max(Presence.came_at))
        .where(
            col(Presence.meeting_id) == Meeting.id,
            col(Presence.unit_id) == Invitee.unit_id,
        )
        .scalar_subquery()
        .label("came_at")
    )
)


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the duty to attend of each invited unit that has not asked to be excused.

    An excuse for an earlier start time does not count.
    """
    if survey and not survey.has.meeting:
        return []
    today = get_local_date(now)
    rows = fetch_prepared(session, _INVITED, clusters=list(cluster_ids), now=now, today=today)
    return [_build_meeting_duty(row) for row in rows if not _is_excused(row)]


def list_invited_units(session: Session, cluster_id: int, now: datetime) -> list[Duty]:
    """List a duty to attend for each unit that is invited to a coming meeting, whatever it said."""
    rows = fetch_prepared(
        session, _INVITED, clusters=[cluster_id], now=now, today=get_local_date(now)
    )
    return [_build_meeting_duty(row) for row in rows]


def make_reply_key(cluster_id: int, meeting_id: int, unit_id: int) -> str:
    """Build the key by which a letter that asks for a unit's reply is updated once it is given."""
    return make_duty_key(cluster_id, _name_reply(meeting_id), meeting_id, unit_id)


def _name_reply(meeting_id: int) -> str:
    return f"invite:{meeting_id}"


def _is_excused(row: Row[Any]) -> bool:
    return bool(row.reply == Reply.EXCUSED and row.seen_version >= row.time_version)


def _has_replied(row: Row[Any]) -> bool:
    """Say whether a unit has replied for the present start time, or has come to the roll call."""
    has_come = row.came_at is not None and is_roll_current(row.came_at, row.starts_at)
    return has_come or (row.reply is not None and row.seen_version >= row.time_version)


def _build_meeting_duty(row: Row[Any]) -> Duty:
    return Duty(
        kind=DutyKind.MEETING,
        thing=f"meeting:{row.id}",
        ref=str(row.id),
        cluster_id=row.cluster_id,
        unit_id=row.unit_id,
        due_at=row.starts_at,
        until=row.starts_at,
        about={"title": row.title, "starts": row.starts_at.isoformat(), "place": row.place},
        since=row.called_at,
        accepted_at=None if row.reply == Reply.EXCUSED else row.replied_at,
        missing_reply="" if _has_replied(row) else _name_reply(row.id),
    )
