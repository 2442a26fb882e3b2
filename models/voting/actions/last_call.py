"""Announce the last five minutes of the votes for which a meeting is waiting."""

from collections.abc import Sequence
from datetime import datetime

from sqlmodel import Session

from models.meetings.actions.meeting import log_meeting_change
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_letters, recheck_reminders
from models.people.queries.members import map_unit_codes
from models.record.actions import append_entry, reserve_entry_time
from models.record.rules import hash_value, serialize_canonically
from models.shared.audit_verbs import LAST_CALL_ANNOUNCED
from models.voting.actions.open_votes import invalidate_motion_screens
from models.voting.actions.vote_messages import outdate_opening_letters
from models.voting.queries.mending.corrections import find_year
from models.voting.queries.motion import check_open, list_opened_together, load_motion
from models.voting.queries.running.interruptions import list_voters
from models.voting.queries.running.last_call import find_waiting_meeting, takes_last_call
from models.voting.queries.running.open_votes import (
    VoteProgress,
    list_reachable_pending_voters,
    load_vote_progress,
)
from models.voting.refusals import NoLastCall
from models.voting.rules.last_call import CONTINUED, choose_last_call_end, continue_manifest
from models.voting.tables import Motion, read_recorded_manifest


def announce_last_call(session: Session, me: Actor, motion_id: int, now: datetime) -> bool:
    """Close a vote in five minutes, with those of its opening that also have their quorum.

    Who: the chair. When: a quorate meeting waits for the vote, and enough units have voted. Does:
    moves the closing time, writes that into the record, and tells at once the units that have not
    voted. Returns False, and changes nothing, if the vote already ends that soon. Refuses:
    NotForYou, NotYourCluster, NotOpenYet, VoteVoid, VoteRestored, VoteClosed, NoLastCall.
    """
    motion = load_motion(session, me, motion_id, Right.RUN)
    together = list_opened_together(session, motion.session_id, motion.opening)
    # All locks come first, since the first entry holds the cluster's record.
    for other_id in sorted(other.id for other in together):
        load_motion(session, me, other_id, lock=True)
    check_open(motion, now)
    if motion.closes_at and motion.closes_at <= choose_last_call_end(now):
        return False

    votes = load_vote_progress(session, together, now)
    called = [vote for vote in votes if takes_last_call(session, vote, now)]
    meeting = find_waiting_meeting(session, motion, now)
    if meeting is None or all(vote.motion_id != motion_id for vote in called):
        raise NoLastCall

    motions = [load_motion(session, me, vote.motion_id, Right.RUN) for vote in called]
    for shortened, vote in zip(motions, called, strict=True):
        _shorten_vote(session, me, shortened, vote, now)
        log_meeting_change(session, me, meeting, LAST_CALL_ANNOUNCED, now, new=shortened.id)
    _tell_pending_voters(session, me, motion, called, now)
    invalidate_motion_screens(session, motions, by=me.chat)
    recheck_reminders(session, motion.cluster_id, now)
    return True


def _shorten_vote(
    session: Session, me: Actor, motion: Motion, vote: VoteProgress, now: datetime
) -> None:
    codes = map_unit_codes(session, [unit.unit_id for unit in vote.roll if unit.person_id])
    earlier = read_recorded_manifest(motion)
    year = find_year(session, motion)
    closes_at = choose_last_call_end(now)
    recorded_at = reserve_entry_time(session, motion.cluster_id, year, now, closes_at)
    manifest = continue_manifest(earlier, codes.values(), recorded_at, closes_at)
    motion.last_call_manifest = serialize_canonically(manifest)
    motion.closes_at = closes_at

    ballot_id = manifest["ballot"]
    ending = {"ballot": earlier["ballot"], "why": CONTINUED + ballot_id}
    append_entry(session, motion.cluster_id, year, "void", ending, now, me)
    opening = {"ballot": ballot_id, "manifest": manifest, "manifest_hash": hash_value(manifest)}
    append_entry(session, motion.cluster_id, year, "opened", opening, now, me, deadline=closes_at)

    silent = [unit.unit_id for unit in vote.roll if not (unit.voted or unit.excluded)]
    before = {"closes_at": vote.closes_at.isoformat(), "silent": silent}
    thing = f"motion:{motion.id}"
    log_action(session, me, motion.cluster_id, thing, LAST_CALL_ANNOUNCED, now, old=before)


def _tell_pending_voters(
    session: Session, me: Actor, motion: Motion, votes: Sequence[VoteProgress], now: datetime
) -> None:
    units = [unit for vote in votes for unit in list_reachable_pending_voters(session, vote, now)]
    people = list_voters(units)
    outdate_opening_letters(session, motion, people)

    key = f"{motion.id}:last-call:{now:%Y%m%dT%H%M%S}"
    others = [person for person in people if person != me.person_id]
    about = {"agenda": motion.session_id, "opening": motion.opening, "last_call": motion.id}
    enqueue_letters(session, now, "ballot-remind", key, others, **about)
