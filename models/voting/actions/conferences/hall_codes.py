"""Make and revoke the codes that open a meeting's hall screen, and steer what it shows."""

from datetime import datetime, timedelta
from random import Random

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.meetings.actions.meeting import log_meeting_change
from models.meetings.queries.meeting import load_meeting
from models.meetings.refusals import MeetingCancelled
from models.meetings.tables import HallCode
from models.people.access import Actor, Right
from models.people.actions.signing_in.invitation_codes import CODE_LETTERS, hash_code
from models.people.outbox import invalidate_screens
from models.shared.topic_names import make_cluster_topic, make_hall_topic

CODE_HOURS = 24
"""How long a code is valid; the hall is often set up on the evening before."""
_GROUPS = 3
_GROUP_LENGTH = 4


def make_code(session: Session, me: Actor, meeting_id: int, now: datetime, rng: Random) -> str:
    """Return a new code, of which only the hash is stored. Earlier ones stay valid.

    Who: the head or the secretary. Refuses: NotForYou, NotYourCluster, MeetingCancelled.
    """
    meeting = load_meeting(session, me, meeting_id, Right.PREPARE, lock=True)
    if meeting.cancelled_at is not None:
        raise MeetingCancelled
    code = "-".join("".join(rng.choices(CODE_LETTERS, k=_GROUP_LENGTH)) for _ in range(_GROUPS))
    expires_at = now + timedelta(hours=CODE_HOURS)
    session.add(HallCode(code_hash=hash_code(code), meeting_id=meeting_id, expires_at=expires_at))
    log_meeting_change(session, me, meeting, "hall-code-made", now)
    return code


def revoke_codes(session: Session, me: Actor, meeting_id: int, now: datetime) -> None:
    """End all codes of a meeting; its open hall screens go blank at once.

    Who: the head or the secretary. Refuses: NotForYou, NotYourCluster.
    """
    meeting = load_meeting(session, me, meeting_id, Right.PREPARE, lock=True)
    revoked = delete(HallCode).where(col(HallCode.meeting_id) == meeting_id)
    if session.connection().execute(revoked).rowcount:
        log_meeting_change(session, me, meeting, "hall-codes-revoked", now)
        invalidate_screens(session, make_cluster_topic(meeting.cluster_id), but=me.chat)


def show_in_hall(session: Session, me: Actor, meeting_id: int, sheet_id: int, number: int) -> None:
    """Let the hall screen show a sheet and mark its item; without a sheet, the whole table.

    Who: the head. Refuses: NotForYou, NotYourCluster.
    """
    shown = select(HallCode.sheet_id, HallCode.item_number).filter_by(meeting_id=meeting_id)
    if any(tuple(row) != (sheet_id, number) for row in session.exec(shown).all()):
        load_meeting(session, me, meeting_id, Right.RUN)
        codes = update(HallCode).filter_by(meeting_id=meeting_id)
        session.execute(codes.values(sheet_id=sheet_id, item_number=number))
        invalidate_screens(session, make_hall_topic(meeting_id))
