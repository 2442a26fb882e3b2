"""Let a leader who joins during a named vote cast the vote of a unit that had no voter."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.people.outbox import enqueue_letters, recheck_reminders
from models.people.queries.members import list_office_people
from models.record.actions import append_entry
from models.shared.dates import get_local_date
from models.voting.actions.open_votes import invalidate_motion_screens
from models.voting.actions.show_of_hands import leave_time_to_replace
from models.voting.actions.witnessing import withdraw_request
from models.voting.queries.motion import VotingUnit, list_electorate, list_roll
from models.voting.rules.motion import VotingForm
from models.voting.rules.voters import VoterNote
from models.voting.tables import Motion, MotionState, OpenVote, ReviewSession, get_ballot_id


def admit_late_voter(session: Session, cluster_id: int, person_id: int, now: datetime) -> None:
    """Put somebody who has just taken a seat on the rolls of the cluster's open named votes.

    Who: whoever seated them. When: they are the voter of a unit that is on the roll without one,
    and cast no other unit's vote there. Does: records and announces it, and tells them of a vote
    that was entered for their unit; twice changes nothing. The roll of a secret vote stays as it
    is, since nobody could check afterwards what was added.
    """
    motions = session.exec(
        select(Motion)
        .where(Motion.cluster_id == cluster_id, Motion.state == MotionState.OPEN)
        .where(Motion.form == VotingForm.OPEN, col(Motion.closes_at) > now)
        .order_by(col(Motion.id))
        .with_for_update()
        .execution_options(populate_existing=True)
    ).all()
    admitted = []
    for motion in motions:
        sitting = session.get_one(ReviewSession, motion.session_id)
        for unit in list_electorate(session, sitting, now):
            if unit.person_id == person_id and _put_on_roll(session, motion, unit):
                _record_admission(session, motion, sitting.year, unit, now)
                _announce_admission(session, motion, unit, now)
                # A notice that began without this voter must not run out against them.
                withdraw_request(session, motion.id)
                if session.get(OpenVote, (motion.id, unit.unit_id)):
                    _tell_of_entry(session, motion, person_id, now)
                admitted.append(motion)
    if admitted:
        invalidate_motion_screens(session, admitted, by=None)
        recheck_reminders(session, cluster_id, now)


def _put_on_roll(session: Session, motion: Motion, unit: VotingUnit) -> bool:
    roll = {elector.unit_id: elector for elector in list_roll(session, motion.id)}
    elector = roll.get(unit.unit_id)
    if elector is None or elector.person_id is not None or elector.excluded:
        return False
    if any(other.person_id == unit.person_id for other in roll.values()):
        return False
    elector.person_id = unit.person_id
    note = VoterNote(unit.code, unit.short_name, "", proxy=False, shares_with="", late=True)
    motion.voter_notes = [*motion.voter_notes, note._asdict()]
    return True


def _record_admission(
    session: Session, motion: Motion, year: int, unit: VotingUnit, now: datetime
) -> None:
    facts = {"ballot": get_ballot_id(motion), "unit": unit.code}
    end = motion.closes_at
    append_entry(session, motion.cluster_id, year, "voter-admitted", facts, now, deadline=end)


def _announce_admission(session: Session, motion: Motion, unit: VotingUnit, now: datetime) -> None:
    """Write to the voters and the head, once for all motions that were opened together."""
    voters = {elector.person_id for elector in list_roll(session, motion.id) if elector.person_id}
    readers = sorted(
        voters.union(list_office_people(session, motion.cluster_id, get_local_date(now)))
    )
    key = f"{motion.session_id}:{motion.opening}:{unit.unit_id}"
    enqueue_letters(
        session,
        now,
        "voter-admitted",
        key,
        readers,
        motion=motion.id,
        unit=unit.unit_id,
        cluster=motion.cluster_id,
    )


def _tell_of_entry(session: Session, motion: Motion, person_id: int, now: datetime) -> None:
    """Tell a new voter of the hand or written opinion that has just become provisional."""
    leave_time_to_replace(session, None, motion, now)
    key = f"{motion.session_id}:{now:%Y%m%dT%H%M%S%f}"
    enqueue_letters(
        session,
        now,
        "hands-entered",
        key,
        [person_id],
        agenda=motion.session_id,
        at=now.isoformat(),
    )
