"""Put a typed question on the agenda of the running session."""

from datetime import datetime

from sqlmodel import Session

from models.people import access
from models.people.access import Actor, Right, make_draft_key
from models.shared.dates import get_local_date
from models.voting.actions import agenda
from models.voting.actions.motion import note_motion
from models.voting.queries.motion import find_last_agenda_position
from models.voting.queries.preparing.agenda import find_free_title, find_meeting_of_vote
from models.voting.queries.preparing.quick_vote import (
    find_chaired_year,
    find_quick_vote,
    find_remote_session,
    require_right_to_outlast,
)
from models.voting.queries.session_heads import QUICK_STAMP, is_of_earlier_term
from models.voting.rules.motion_edits import MotionContent
from models.voting.rules.usual_motions import MotionDraft
from models.voting.tables import Motion


def add_quick_vote(
    session: Session,
    me: Actor,
    cluster_id: int,
    content: MotionContent,
    session_title: str,
    idempotency_key: str,
    now: datetime,
    minutes: int,
    closes_at: datetime | None,
) -> Motion:
    """Add a quick vote as a draft; the same stamp again returns the first one.

    Who: the cluster's head. Does: appends it to the running meeting's session, unless `closes_at`
    outlasts that meeting; or else to one without a meeting, which is called `session_title` if it
    has to be created. Refuses: NotForYou, NotYourCluster, OutlastsChair.
    """
    year = find_chaired_year(session, cluster_id, now)
    access.require_right(me.grant_chair_rights(), cluster_id, Right.RUN, year)
    require_right_to_outlast(session, me, cluster_id, now, closes_at)
    session_id = _choose_session(
        session, me, cluster_id, session_title, idempotency_key, now, closes_at
    )
    review_session = agenda.lock_agenda(session, me, session_id, Right.RUN)
    if made := find_quick_vote(session, me, cluster_id, idempotency_key):
        return made
    subject = {"draft": make_draft_key(me, idempotency_key), "minutes": minutes}
    draft = MotionDraft(
        content.kind, content.form, content.terms, options=content.options, subject=subject
    )
    motion = agenda.build_motion_row(
        me, review_session, draft, find_last_agenda_position(session, session_id) + 1, content.title
    )
    session.add(motion)
    session.flush()  # its id
    note_motion(session, me, motion, "motion-added", now, new=content.kind.value)
    return motion


def ensure_current_session(
    session: Session, me: Actor, cluster_id: int, title: str, idempotency_key: str, now: datetime
) -> int:
    """Return the id of the session that a quick vote would join now.

    Who: the head in office. Refuses: NotForYou, NotYourCluster.
    """
    access.require_right(me, cluster_id, Right.RUN)
    return _choose_session(session, me, cluster_id, title, idempotency_key, now)


def _choose_session(
    session: Session,
    me: Actor,
    cluster_id: int,
    title: str,
    idempotency_key: str,
    now: datetime,
    closes_at: datetime | None = None,
) -> int:
    if meeting := find_meeting_of_vote(session, cluster_id, now, closes_at):
        return agenda.ensure_session(session, me, meeting, meeting.title, now)
    year = access.get_year_kind(me, cluster_id).get_year(get_local_date(now))
    agenda_id = find_remote_session(session, cluster_id, year)
    if agenda_id and not is_of_earlier_term(session, agenda_id, get_local_date(now)):
        return agenda_id
    title = find_free_title(session, cluster_id, title)
    return agenda.create_session(
        session, me, cluster_id, None, title, f"{QUICK_STAMP}:{idempotency_key}", now, year
    )
