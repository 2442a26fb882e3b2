"""Derive the units' duties to cast their ballots in open votes."""

import re
from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Row, bindparam
from sqlmodel import Session, col
from sqlmodel.sql.sqltypes import UTCDateTime

from models.meetings.tables import Meeting, Presence
from models.reminders.duties.active_subjects import Survey
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, fetch_prepared, select_columns
from models.voting.queries.running.full_turnout import HAS_VOTED
from models.voting.rules.motion import Absent, VotingForm
from models.voting.tables import Elector, Motion, MotionState, ReviewSession

_IS_IN_ROOM = (
    select_columns(Presence.unit_id)
    .join(Meeting, col(Meeting.id) == Presence.meeting_id)
    .where(
        col(Meeting.id) == ReviewSession.meeting_id,
        col(Meeting.closed_at).is_(None),
        col(Presence.unit_id) == Elector.unit_id,
        col(Presence.left_at).is_(None),
    )
    .exists()
)
_ASKED = (
    select_columns(
        Motion.id,
        Motion.cluster_id,
        Motion.session_id,
        Motion.opening,
        Motion.opened_at,
        Motion.closes_at,
        Motion.terms,
        col(Motion.title).label("question"),
        ReviewSession.title,
        Elector.unit_id,
        Elector.person_id,
        (col(Elector.present) | _IS_IN_ROOM).label("present"),
        HAS_VOTED.label("voted"),
    )
    .join(Elector, col(Elector.motion_id) == Motion.id)
    .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
    .where(
        col(Motion.cluster_id).in_(CLUSTERS),
        col(Motion.state) == MotionState.OPEN,
        col(Motion.void_why) == "",
        col(Motion.form) != VotingForm.PAPER,
        col(Motion.closes_at) > bindparam("now", type_=UTCDateTime()),
        col(Elector.person_id).is_not(None),
        col(Elector.excluded).is_(False),
    )
    .order_by(col(Motion.closes_at), col(Motion.id))
)


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List one duty per unit and opening, for the unit's voter, until all its ballots are cast.

    It is due when the first uncast vote closes. If only units that are present may vote, it is owed
    by those that were there at the opening, or are now.
    """
    if survey and not survey.has.open_vote:
        return []
    rows_by_opening: dict[tuple[int, int, int], list[Row[Any]]] = {}
    for row in fetch_prepared(session, _ASKED, clusters=list(cluster_ids), now=now):
        if row.terms["absent"] == Absent.CAST or row.present:
            rows_by_opening.setdefault((row.session_id, row.opening, row.unit_id), []).append(row)
    return [
        _build_duty(rows) for rows in rows_by_opening.values() if not all(row.voted for row in rows)
    ]


def _build_duty(rows: Sequence[Row[Any]]) -> Duty:
    left = [row for row in rows if not row.voted]
    first = left[0]
    return Duty(
        kind=DutyKind.BALLOT,
        thing=make_duty_subject(first.session_id, first.opening),
        ref=str(first.session_id),
        cluster_id=first.cluster_id,
        unit_id=first.unit_id,
        due_at=first.closes_at,
        until=max(row.closes_at for row in left),
        about={
            "title": first.title,
            "left": len(left),
            "all": len(rows),
            "motion": first.id,
            "question": first.question,
        },
        since=min(row.opened_at for row in rows),
        person_id=first.person_id,
    )


def make_duty_subject(session_id: int, opening: int) -> str:
    """Return the `Duty.thing` of the votes opened together, which is the same for all units."""
    return f"ballot:{session_id}:{opening}"


def read_duty_session(key: str) -> int:
    """Return the session in which the duty with this key asks for votes; 0 for any other duty."""
    subject = re.search(r"/ballot:(\d+):", key)
    return int(subject[1]) if subject else 0
