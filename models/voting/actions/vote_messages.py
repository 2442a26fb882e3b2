"""At a meeting, a member has one message about votes opened together; later letters edit it."""

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import ColumnElement, update
from sqlmodel import Session, col, select

from models.meetings.actions.checkpoint import promise_checkpoint
from models.people.outbox import make_group_key, mark_letters_outdated
from models.people.tables import Mandate
from models.record.queries import find_chain_head
from models.shared.messaging_tables import Letter, LetterState
from models.voting.queries.motion import list_opened_together
from models.voting.queries.preparing.agenda import find_running_meeting
from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion, MotionState, ReviewSession, needs_checkpoint

_WARNING_EDITS_WITHIN = timedelta(minutes=10)
"""An edit makes no sound, so a later request for a witness comes as a new message."""
_RESULT_EDITS_WITHIN = timedelta(hours=4)
"""As long as a meeting lasts; the result of a vote that ran for days is a new message."""
_RESULT_NOTIFIED_WITHIN = timedelta(minutes=30)
"""Mail and Zalo cannot edit. A result waits this long for the next notification."""
_HANDS_NOTIFIED_WITHIN = timedelta(minutes=2)
"""A unit in the room is called to a show of hands only if none is entered for it by then."""


def _name_thread(session: Session, motion: Motion, **delays: timedelta) -> dict[str, Any]:
    """Return nothing outside a meeting, where no chair calls attention to a silent edit."""
    if session.get_one(ReviewSession, motion.session_id).meeting_id is None:
        return {}
    return {"thread": f"vote:{motion.session_id}:{motion.opening}", **_count_seconds(**delays)}


def _count_seconds(**delays: timedelta) -> dict[str, int]:
    return {name: int(delay.total_seconds()) for name, delay in delays.items()}


def make_opening_params(
    session: Session, opened: Sequence[Motion], *, is_quiet: bool
) -> dict[str, Any]:
    """Return the parameters of the letter that begins a thread; `is_quiet`: it alerts nobody yet.

    A letter that names changed voters is in no thread, so that nothing overwrites it.
    """
    if has_voter_news(session, opened[0]):
        return {}
    delay = {"notify_within": _HANDS_NOTIFIED_WITHIN} if is_quiet else {}
    return _name_thread(session, opened[0], **delay)


def repost_open_calls(session: Session, cluster_id: int, now: datetime) -> None:
    """Have the calls of the open votes sent to the cluster's newly linked Telegram group."""
    openings = select(Motion.session_id, Motion.opening).where(
        Motion.cluster_id == cluster_id, Motion.state == MotionState.OPEN
    )
    keys = [
        make_group_key("ballot-opened", f"{agenda}:{opening}", cluster_id)
        for agenda, opening in session.exec(openings)
    ]
    calls = update(Letter).where(col(Letter.key).in_(keys))
    session.execute(calls.values(state=LetterState.WAITING, not_before=now))


def has_voter_news(session: Session, motion: Motion) -> bool:
    """Say whether an opening has notes on its voters that the session's last one had not."""
    if not motion.voter_notes:
        return False
    last = select(Motion.voter_notes).where(
        Motion.session_id == motion.session_id, Motion.opening == motion.opening - 1
    )
    return session.exec(last).first() != motion.voter_notes


def outdate_opening_letters(session: Session, motion: Motion, people: Sequence[int]) -> None:
    """Have these people's sent letters about a motion's opening rewritten."""
    keys = [f"ballot-open:{motion.session_id}:{motion.opening}:{person}" for person in people]
    _outdate_sent(session, col(Letter.key).in_(keys))


def make_hands_params(session: Session, motion: Motion, *, warns: bool) -> dict[str, Any]:
    """Return the parameters of a letter about entered hands; `warns`: the reader's own changed.

    It leaves the thread's message alone while that leads to a ballot which no hand can answer.
    """
    leads_to_ballot = any(
        other.state is MotionState.OPEN and other.form is VotingForm.SECRET
        for other in list_opened_together(session, motion.session_id, motion.opening)
    )
    edits_within = timedelta() if leads_to_ballot else _WARNING_EDITS_WITHIN
    thread = _name_thread(session, motion, edits_within=edits_within)
    return thread and {**thread, "warns": warns}


def keep_hand_messages(
    session: Session, motion: Motion, people: Collection[int], kind: str = "hands-entered"
) -> None:
    """Take these people's sent messages about their hands out of the thread, so that they stay."""
    for letter in _list_sent(session, motion, people, kind):
        letter.params = {key: value for key, value in letter.params.items() if key != "thread"}


def freeze_witness_requests(
    session: Session, motion: Motion, people: Collection[int], entered_at: datetime
) -> None:
    """Stop rewriting the requests that may be these people's only notice of a hand entered then."""
    for letter in _list_sent(session, motion, people, "witness-asked"):
        if letter.made_at >= entered_at:
            letter.message_id = None
            letter.stale = False


def _list_sent(
    session: Session, motion: Motion, people: Collection[int], kind: str
) -> Sequence[Letter]:
    sent = select(Letter).where(
        col(Letter.person_id).in_(people),
        Letter.kind == kind,
        col(Letter.message_id).is_not(None),
        col(Letter.params)["agenda"].as_integer() == motion.session_id,
    )
    return session.exec(sent).all()


def make_result_params(session: Session, motion: Motion) -> dict[str, Any]:
    """Return the parameters with which a result takes over the message about its opening.

    A chair who ends a vote tells the hall. If its time runs out, nobody knows until notified.
    """
    has_run_out = motion.closed_at and motion.closes_at and motion.closed_at >= motion.closes_at
    delay = timedelta() if has_run_out else _RESULT_NOTIFIED_WITHIN
    return _name_thread(session, motion, edits_within=_RESULT_EDITS_WITHIN, notify_within=delay)


def arrange_checkpoint(
    session: Session, motion: Motion, now: datetime, *, alone: bool
) -> dict[str, Any]:
    """Return the parameters of the checkpoint for an opening's results, or this motion's `alone`.

    There is none if they need none, or if their meeting's will cover them.
    """
    agenda = session.get_one(ReviewSession, motion.session_id)
    meeting = find_running_meeting(session, motion.cluster_id, now)
    is_at_meeting = meeting and (meeting.id, meeting.year) == (agenda.meeting_id, agenda.year)
    if meeting and is_at_meeting and promise_checkpoint(session, meeting, now):
        return {}
    ended = [motion] if alone else list_opened_together(session, motion.session_id, motion.opening)
    if not any(map(needs_checkpoint, ended)):
        return {}
    head = find_chain_head(session, motion.cluster_id, agenda.year)
    return head.make_params() if head else {}


def make_table_params(*, is_closing: bool) -> dict[str, int]:
    """Return the parameters with which a meeting's news of the score table is sent.

    It edits the last such news. Only the rank at the closing is a new message, since the earlier
    one lies above the meeting's ballots by then.
    """
    if is_closing:
        return _count_seconds(notify_within=timedelta())
    return _count_seconds(edits_within=_RESULT_EDITS_WITHIN)


def make_term_params(session: Session, election: Motion, now: datetime) -> dict[str, Any]:
    """Return the parameters with which a recorded term is added to the message of its result."""
    thread = _name_thread(session, election, edits_within=_RESULT_EDITS_WITHIN)
    if not thread or now - (election.closed_at or now) > _RESULT_EDITS_WITHIN:
        return {}
    if len(list_opened_together(session, election.session_id, election.opening)) > 1:
        return {}  # that message is about other votes, too
    return {"agenda": election.session_id, "opening": election.opening, **thread}


def outdate_witness_requests(session: Session, motion: Motion) -> None:
    """Have the sent requests for a witness in a motion's session rewritten."""
    members = select(Mandate.person_id).where(Mandate.cluster_id == motion.cluster_id)
    _outdate_sent(
        session,
        col(Letter.person_id).in_(members),
        col(Letter.kind) == "witness-asked",
        col(Letter.params)["agenda"].as_integer() == motion.session_id,
    )


def outdate_turnout_letters(session: Session, motion: Motion) -> None:
    """Have the sent messages rewritten that offer to count a motion."""
    members = select(Mandate.person_id).where(Mandate.cluster_id == motion.cluster_id)
    _outdate_sent(
        session,
        col(Letter.person_id).in_(members),
        col(Letter.kind) == "ballot-complete",
        col(Letter.params)["agenda"].as_integer() == motion.session_id,
        col(Letter.params)["opening"].as_integer() == motion.opening,
    )


def outdate_result_letters(session: Session, motions: Sequence[Motion]) -> None:
    """Have the sent results of these motions rewritten, once they are final or annulled."""
    members = select(Mandate.person_id).where(Mandate.cluster_id == motions[0].cluster_id)
    for session_id, opening in sorted({(motion.session_id, motion.opening) for motion in motions}):
        _outdate_sent(
            session,
            col(Letter.person_id).in_(members),
            col(Letter.kind).in_(("ballot-results", "hands-counted")),
            col(Letter.params)["agenda"].as_integer() == session_id,
            col(Letter.params)["opening"].as_integer() == opening,
        )


def _outdate_sent(session: Session, *conditions: ColumnElement[bool]) -> None:
    is_rendered = col(Letter.message_id).is_not(None) | col(Letter.held_until).is_not(None)
    mark_letters_outdated(session, *conditions, is_rendered)
