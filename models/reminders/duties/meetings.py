"""Derive the units' duties to answer invitations and to attend meetings."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from sqlalchemy import Row, bindparam, func
from sqlmodel import Session, col

from models.meetings.rules import is_roll_current
from models.meetings.tables import Invitee, Meeting, Presence, Reply
from models.people.tables import Membership, is_valid_on
from models.reminders.duties.active_subjects import Survey
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, TODAY, fetch_prepared, select_columns

_INVITED = (
    select_columns(
        Meeting.id,
        Meeting.cluster_id,
        Meeting.title,
        Meeting.place,
        Meeting.starts_at,
        Meeting.answer_by,
        Meeting.called_at,
        Meeting.time_version,
        Invitee.unit_id,
        Invitee.reply,
        Invitee.replied_at,
        Invitee.seen_version,
        Membership.from_on,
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
    """List the duties to answer an invitation, and to attend a meeting that a unit accepted.

    An answer for an earlier start time does not count. Checking in at the roll call does, unless
    the meeting was postponed beyond that roll call.
    """
    if survey and not survey.has.meeting:
        return []
    today = get_local_date(now)
    rows = fetch_prepared(session, _INVITED, clusters=list(cluster_ids), now=now, today=today)
    return [duty for row in rows for duty in _list_duties_of_meeting(row)]


def list_invited_units(session: Session, cluster_id: int, now: datetime) -> list[Duty]:
    """List a duty to attend for each unit that is invited to a coming meeting, whatever it said."""
    rows = fetch_prepared(
        session, _INVITED, clusters=[cluster_id], now=now, today=get_local_date(now)
    )
    return [_build_meeting_duty(row) for row in rows]


def _list_duties_of_meeting(row: Row[Any]) -> list[Duty]:
    duties = []
    has_come = row.came_at is not None and is_roll_current(row.came_at, row.starts_at)
    if not has_come and (row.reply is None or row.seen_version < row.time_version):
        newcomer = row.from_on > get_local_date(row.answer_by)
        due_at = row.starts_at if newcomer else row.answer_by
        asked = make_invitation_duty(
            row.cluster_id, row.id, row.unit_id, row.title, row.starts_at, due_at
        )
        duties.append(replace(asked, since=row.called_at))  # the invitation itself has just come
    if row.reply in (Reply.COMES, Reply.SUBSTITUTE):
        duties.append(_build_meeting_duty(row))
    return duties


def make_invitation_duty(
    cluster_id: int,
    meeting_id: int,
    unit_id: int,
    title: str,
    starts_at: datetime,
    answer_by: datetime,
) -> Duty:
    """Build a unit's duty to answer the invitation to a meeting."""
    return Duty(
        kind=DutyKind.INVITATION,
        thing=f"invite:{meeting_id}",
        ref=str(meeting_id),
        cluster_id=cluster_id,
        unit_id=unit_id,
        due_at=answer_by,
        until=starts_at,
        about=_describe_meeting(title, starts_at),
    )


def _build_meeting_duty(row: Row[Any]) -> Duty:
    return Duty(
        kind=DutyKind.MEETING,
        thing=f"meeting:{row.id}",
        ref=str(row.id),
        cluster_id=row.cluster_id,
        unit_id=row.unit_id,
        due_at=row.starts_at,
        until=row.starts_at,
        about=_describe_meeting(row.title, row.starts_at) | {"place": row.place},
        since=row.called_at,
        accepted_at=row.replied_at,
    )


def _describe_meeting(title: str, starts_at: datetime) -> dict[str, str]:
    return {"title": title, "starts": starts_at.isoformat()}
