"""Draft a vote that is to replace an earlier one. The earlier one stands until it is counted."""

from dataclasses import dataclass, replace
from datetime import datetime

from sqlmodel import Session

from models.meetings.tables import Meeting
from models.people.access import Actor, Right
from models.people.queries.members import list_member_units
from models.shared.dates import get_local_date
from models.shared.text import require_reason
from models.voting.actions import agenda
from models.voting.actions.motion import (
    delete_motion,
    lock_editable_draft,
    note_motion,
    read_motion_content,
)
from models.voting.actions.open_votes import WHY_AT_MOST
from models.voting.queries.deciding.decisions import list_challenged_votes
from models.voting.queries.mending.corrections import (
    can_vote_again,
    find_year,
    is_award_decided,
    list_revotes,
)
from models.voting.queries.motion import find_last_agenda_position, load_motion
from models.voting.queries.outcome.further_round import load_declared_terms
from models.voting.queries.preparing.agenda import find_free_title, find_running_meeting
from models.voting.refusals import NotRepeatable, StillOpen
from models.voting.rules.motion import Absent, Option, VotingForm
from models.voting.rules.motion_edits import TITLE_LIMIT, MotionPart, edit_content
from models.voting.rules.score_motion import CHANGE
from models.voting.rules.strictness import tighten_terms
from models.voting.tables import Motion, MotionState, ReviewSession, draft_like


@dataclass(frozen=True, slots=True)
class NewQuestion:
    """What the new vote asks. Its kind and its majority are always those of the earlier one."""

    title: str
    subject: dict[str, object]
    options: tuple[Option, ...]


def find_revote_meeting(session: Session, earlier: Motion, now: datetime) -> Meeting | None:
    """Find the meeting in which a new vote would be held now: a running one of the same year."""
    meeting = find_running_meeting(session, earlier.cluster_id, now)
    return meeting if meeting and meeting.year == find_year(session, earlier) else None


def draft_revote(
    session: Session,
    me: Actor,
    motion_id: int,
    question: NewQuestion,
    why: str,
    session_title: str,
    now: datetime,
) -> Motion:
    """Draft the vote that replaces this one, in place of any such draft.

    Who: the head. When: `can_vote_again`. Does: adds it to the running meeting, or else to a
    session called `session_title`. Refuses: NotForYou, NotYourCluster, ReasonNeeded, TextTooLong,
    NotRepeatable, and StillOpen while a new vote runs.
    """
    earlier = load_motion(session, me, motion_id, Right.RUN, lock=True)
    reason = require_reason(" ".join(why.split()), WHY_AT_MOST)
    if not can_vote_again(session, earlier):
        raise NotRepeatable
    attempts = list_revotes(session, earlier)
    if any(attempt.state is MotionState.OPEN for attempt in attempts):
        raise StillOpen
    for draft in (attempt for attempt in attempts if attempt.state is MotionState.DRAFT):
        delete_motion(session, me, draft.session_id, draft.id, draft.version, now)
    form = earlier.form
    terms = load_declared_terms(session, earlier)
    if meeting := find_revote_meeting(session, earlier, now):
        session_id = agenda.ensure_session(session, me, meeting, meeting.title, now)
    else:
        session_id = _ensure_remote_session(session, me, earlier, attempts, session_title, now)
        form = VotingForm.SECRET if form is VotingForm.PAPER else form
        terms = replace(terms, absent=Absent.CAST)
    agenda.lock_agenda(session, me, session_id, Right.RUN)
    revote = draft_like(
        earlier,
        session_id=session_id,
        place=find_last_agenda_position(session, session_id) + 1,
        made_by=me.person_id,
        title=question.title[:TITLE_LIMIT],
        subject=question.subject,
        options=[option.serialize() for option in question.options],
        form=form,
        terms=terms.serialize(),
        round=1,
        replaces_id=earlier.id,
        replaces_why=reason,
    )
    session.add(revote)
    session.flush()  # the audit log needs its id
    tighten_draft(session, revote, now)
    note_motion(session, me, revote, "motion-added", now, new=revote.kind.value)
    return revote


def declare_revote(session: Session, me: Actor, motion_id: int, why: str, now: datetime) -> None:
    """Make a draft about a decided matter a new vote on it, at least as strict as the first.

    Who: the head. Refuses: NotForYou, NotYourCluster, SessionDropped, NotADraft, ReasonNeeded,
    TextTooLong, NotRepeatable.
    """
    load_motion(session, me, motion_id, Right.RUN)
    draft = lock_editable_draft(session, me, motion_id)
    reason = require_reason(" ".join(why.split()), WHY_AT_MOST)
    challenged = list_challenged_votes(session, draft, get_local_date(now))
    is_awarded = any(is_award_decided(session, earlier) for earlier in challenged)
    if not challenged or is_awarded or CHANGE in draft.subject:
        raise NotRepeatable
    draft.replaces_id = challenged[-1].id
    draft.replaces_why = reason
    tighten_draft(session, draft, now)
    draft.version += 1
    note_motion(session, me, draft, "motion-changed", now, new=draft.title)


def tighten_draft(session: Session, draft: Motion, now: datetime) -> None:
    """Raise a draft to the quorum, majority and secrecy of each vote that it could overturn."""
    entitled = len(list_member_units(session, draft.cluster_id, get_local_date(now)))
    content = read_motion_content(draft)
    for earlier in list_challenged_votes(session, draft, get_local_date(now)):
        terms = tighten_terms(content.terms, load_declared_terms(session, earlier), entitled)
        content = replace(content, terms=terms)
        if content.form is VotingForm.OPEN and earlier.form is not VotingForm.OPEN:
            content = edit_content(content, MotionPart.FORM, VotingForm.SECRET)
            if terms.absent is Absent.WRITTEN:  # a written opinion is not secret
                content = edit_content(content, MotionPart.ABSENT, Absent.NONE)
    draft.form = content.form
    draft.terms = content.terms.serialize()


def _ensure_remote_session(
    session: Session, me: Actor, earlier: Motion, attempts: list[Motion], title: str, now: datetime
) -> int:
    """Return the session of an earlier remote vote on the matter, or make one."""
    for attempt in attempts:
        review = session.get_one(ReviewSession, attempt.session_id)
        if review.meeting_id is None and review.dropped_at is None:
            return review.id
    title = find_free_title(session, earlier.cluster_id, title)
    stamp = f"revote:{earlier.id}:{now:%y%m%d%H%M%S}"
    year = find_year(session, earlier)
    return agenda.create_session(session, me, earlier.cluster_id, None, title, stamp, now, year)
