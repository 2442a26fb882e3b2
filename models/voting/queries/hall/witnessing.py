"""The hands of a vote as a witness sees them, and who may confirm them.

A hand that was entered for another unit that has a voter is *provisional*, and so is a written
opinion of a unit that has one. A vote with such entries has a final result only after a witness
has confirmed the list, or after a notice period. A vote that replaces a result always needs the
witness, also for units without a voter.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import NamedTuple

from sqlalchemy import bindparam, func
from sqlmodel import Session, col, select

from models.meetings.rules import is_among_guests
from models.meetings.tables import Meeting, Presence
from models.people.access import Actor, list_own_unit_ids
from models.people.queries.members import map_unit_codes
from models.record.rules import hash_value
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.shared.shared_reads import mark_common_fact
from models.shared.tables import CLUSTERS, copy_fields, fetch_prepared, select_columns
from models.voting.queries.conferences.presence import map_stays_of_others
from models.voting.queries.deciding.decisions import replaces_result
from models.voting.queries.hall.provisional_results import is_provisional, list_provisional
from models.voting.queries.motion import (
    list_named_votes,
    list_roll,
    list_session_motions,
    list_unit_ids_on_ballot,
    list_units_present_at_close,
)
from models.voting.rules.motion import Method, Option, VotingForm, choose_method, read_options
from models.voting.tables import Elector, HandCheck, HandDispute, Motion, MotionState, ReviewSession

NOTICE = timedelta(minutes=5)
"""The time that units get to replace a hand which nobody has witnessed."""
HEAD_START = timedelta(minutes=2)
"""How long only those are asked to witness whose unit no list is about."""


class WrittenVote(NamedTuple):
    """A written opinion as it was entered, and the code of the unit that entered it."""

    marks: tuple[str, ...]
    said: str
    entered_by: str


@dataclass(frozen=True, slots=True)
class HandList:
    """The hands and written opinions entered in one vote. Units are given by their ids."""

    motion_id: int
    session_id: int
    cluster_id: int
    title: str
    round: int
    method: Method
    options: tuple[Option, ...]
    hands: Mapping[int, tuple[str, ...]]
    written: Mapping[int, WrittenVote]
    own_votes: int
    """How many units voted themselves."""
    list_hash: str
    """The digest of the entries as the record will hold them."""
    provisional: frozenset[int]
    entering_units: frozenset[int]
    witnesses: Mapping[int, int]
    """The units that may confirm the list, each with its voter, who was in the room."""
    asked_at: datetime | None
    """When the head asked for a witness; None if she has not since the hands were entered."""
    objectors: tuple[int, ...]
    """The units that have called this very list wrong."""
    asked_by: int | None
    is_counted: bool
    """The vote has a provisional result, so the list can no longer change."""
    subjects: frozenset[int]
    """The units that the vote is about, or that stand in it."""
    replaces_result: bool
    """The vote puts a decided question again, so no notice period can stand in for a witness."""
    year: int | None
    acting_unit_id: int | None
    """The deputy's unit, if it chairs the vote's meeting in the head's place."""

    @property
    def awaits_witness(self) -> bool:
        """Whether a witness has been asked for, and nothing else is missing."""
        return bool(self.provisional) and self.asked_at is not None

    @property
    def notice_ends_at(self) -> datetime | None:
        """From when on the head may go on without a witness, if she ever may."""
        if self.asked_at is None or self.replaces_result:
            return None
        return self.asked_at + NOTICE

    def is_notice_over(self, now: datetime) -> bool:
        """Say whether the head may go on without a witness."""
        return self.notice_ends_at is not None and self.notice_ends_at <= now

    def find_witness_unit(self, me: Actor) -> int | None:
        """Return the unit for which this person may confirm the list, if there is one."""
        if list_own_unit_ids(me, self.cluster_id) & self.entering_units:
            return None
        mine = list_own_unit_ids(me, self.cluster_id) & self.witnesses.keys()
        return min((unit for unit in mine if self.witnesses[unit] == me.person_id), default=None)


_OBJECTORS = select(HandDispute.unit_id).filter_by(
    motion_id=bindparam("motion"), list_hash=bindparam("hash")
)


@mark_common_fact
def load_hand_list(session: Session, motion: Motion, now: datetime) -> HandList | None:
    """Load what was entered in a vote; None if nothing was, or it has ended for good."""
    is_counted = motion.state is MotionState.CLOSED
    if motion.form is not VotingForm.OPEN or not (is_counted or motion.state is MotionState.OPEN):
        return None
    if is_counted and not is_provisional(session, motion.id):
        return None
    votes = list_named_votes(session, motion.id)
    hands = [(vote, vote.hand) for vote in votes if vote.hand]
    written = {
        x.unit_id: WrittenVote(tuple(x.marks), x.said, x.written_by) for x in votes if x.written
    }
    if not hands and not written:
        return None
    roll = list_roll(session, motion.id)
    codes = map_unit_codes(session, [elector.unit_id for elector in roll])
    voters = {elector.unit_id: elector.person_id for elector in roll if elector.person_id}
    entering_codes = {hand["unit"] for _, hand in hands}
    entering_codes |= {opinion.entered_by for opinion in written.values()}
    entering_people = {vote.person_id for vote in votes if vote.hand or vote.written}
    present = _find_voters_in_room(session, motion, voters, now)
    check = session.get(HandCheck, motion.id)
    options = read_options(motion.options)
    method = choose_method(motion.kind, options)
    listed = {codes[vote.unit_id]: [vote.marks, hand["unit"]] for vote, hand in hands}
    for unit_id, (marks, opinion, entered_by) in written.items():
        listed[codes[unit_id]] = [
            hash_value(opinion) if method is Method.COMMENT else list(marks),
            entered_by,
        ]
    list_hash = hash_value(listed)
    objectors = session.scalars(_OBJECTORS, {"motion": motion.id, "hash": list_hash}).all()
    is_second = not is_counted and replaces_result(session, motion, get_local_date(now))
    has_other_voters = any(codes[unit] not in entering_codes for unit in voters)
    to_witness = {*codes} if is_second and has_other_voters else {*voters}
    agenda = session.get_one(ReviewSession, motion.session_id)
    meeting = session.get(Meeting, agenda.meeting_id) if agenda.meeting_id else None
    return HandList(
        **copy_fields(HandList, motion),
        year=agenda.year,
        acting_unit_id=meeting.acting_unit_id if meeting else None,
        motion_id=motion.id,
        method=method,
        options=options,
        hands={vote.unit_id: tuple(vote.marks) for vote, _ in hands},
        written=written,
        own_votes=len(votes) - len(listed),
        list_hash=list_hash,
        provisional=frozenset(
            vote.unit_id
            for vote, hand in hands
            if vote.unit_id in to_witness and codes[vote.unit_id] != hand["unit"]
        ).union(written.keys() & to_witness),
        entering_units=frozenset(unit for unit in codes if codes[unit] in entering_codes),
        witnesses={
            unit: person
            for unit, person in voters.items()
            if unit in present
            and codes[unit] not in entering_codes
            and person not in entering_people
        },
        asked_at=check.asked_at if check else None,
        asked_by=check.asked_by if check else None,
        objectors=tuple(sorted(objectors)),
        is_counted=is_counted,
        subjects=list_unit_ids_on_ballot(motion),
        replaces_result=is_second,
    )


def _find_voters_in_room(
    session: Session, motion: Motion, voters: Mapping[int, int], now: datetime
) -> frozenset[int]:
    """Find the units whose voter saw the hands: is there now, or was there at the count."""
    agenda = session.get_one(ReviewSession, motion.session_id)
    at = motion.closed_at or now
    present = list_units_present_at_close(session, agenda, motion.opened_at, at, now)
    if agenda.meeting_id is None or not present:
        return frozenset()
    return present.difference(map_stays_of_others(session, agenda.meeting_id, voters, at))


def was_in_room(session: Session, me: Actor, motion: Motion, unit_id: int) -> bool:
    """Say whether somebody attended a counted vote for a unit: as its voter, or by name."""
    meeting_id = session.get_one(ReviewSession, motion.session_id).meeting_id
    stays = session.exec(
        select(Presence)
        .filter_by(meeting_id=meeting_id, unit_id=unit_id)
        .where(col(Presence.came_at) <= motion.closed_at)
        .where(col(Presence.left_at).is_(None) | (col(Presence.left_at) >= motion.opened_at))
    ).all()
    is_voter = session.get_one(Elector, (motion.id, unit_id)).person_id == me.person_id
    if not stays:  # the head must not silence a unit by striking it from the roll afterwards
        return is_voter
    if any(stay.person_id == me.person_id for stay in stays):
        return True
    # Nor by renaming its attendee or its voter: every name since the vote's opening counts.
    opening = select(func.min(Audit.id)).filter_by(
        thing=f"motion:{motion.id}", verb=audit_verbs.MOTION_OPENED
    )
    since = select(Audit).where(Audit.id > opening.scalar_subquery())
    of_stay = since.filter_by(
        thing=f"meeting:{meeting_id}", verb=audit_verbs.ATTENDEE_NAMED, unit_id=unit_id
    )
    of_person = since.filter_by(thing=f"person:{me.person_id}", verb=audit_verbs.PERSON_RENAMED)
    attendees = [stay.name for stay in stays] + [entry.old for entry in session.exec(of_stay)]
    own_names = [me.name] + [entry.old["name"] for entry in session.exec(of_person) if entry.old]
    return any(
        is_among_guests(own, names) if names else is_voter
        for names in attendees
        for own in own_names
    )


def list_hand_lists(session: Session, session_id: int, now: datetime) -> list[HandList]:
    """List the hands of a session's running votes and provisional results, as on its agenda."""
    motions = list_session_motions(session, session_id)
    has_results = any(motion.result and motion.form is VotingForm.OPEN for motion in motions)
    pending = list_provisional(session, motions[0].cluster_id) if has_results else []
    lists = (
        load_hand_list(session, motion, now)
        for motion in motions
        if motion in pending
        or (motion.state is MotionState.OPEN and motion.closes_at and now < motion.closes_at)
    )
    return [hand_list for hand_list in lists if hand_list]


def list_counted_lists(session: Session, session_id: int, now: datetime) -> list[HandList]:
    """List the hands behind a session's provisional results."""
    return [x for x in list_hand_lists(session, session_id, now) if x.is_counted]


def choose_to_witness(lists: Iterable[HandList], me: Actor) -> list[HandList]:
    """Choose the lists that wait for a witness and that this person may confirm."""
    return [x for x in lists if x.awaits_witness and x.find_witness_unit(me) is not None]


def find_asked_last(lists: Iterable[HandList]) -> set[int]:
    """Find the witnesses whose unit a waiting list is about, if another can confirm all lists."""
    waiting = [x for x in lists if x.awaits_witness]
    subjects = {unit for x in waiting for unit in x.subjects}
    concerned = {
        person for x in waiting for unit, person in x.witnesses.items() if unit in subjects
    }
    others = {person for x in waiting for person in x.witnesses.values()} - concerned
    can_do_all = any(all(person in x.witnesses.values() for x in waiting) for person in others)
    return concerned if can_do_all else set()


def choose_to_ask(lists: Sequence[HandList], me: Actor, now: datetime) -> list[HandList]:
    """Choose the lists that this person is asked to confirm now. Being asked last bars nobody."""
    own = choose_to_witness(lists, me)
    is_early = all(x.asked_at and now < x.asked_at + HEAD_START for x in own)
    return [] if is_early and me.person_id in find_asked_last(lists) else own


def hash_hand_lists(lists: Iterable[HandList]) -> str:
    """Return the short hash by which a button names exactly these lists."""
    return hash_value([[hand_list.motion_id, hand_list.list_hash] for hand_list in lists])[:16]


_ASKED = (
    select_columns(Motion.session_id)
    .join(HandCheck, col(HandCheck.motion_id) == Motion.id)
    .where(col(Motion.cluster_id).in_(CLUSTERS), col(HandCheck.asked_at).is_not(None))
    .where((col(Motion.state) == MotionState.OPEN) | col(HandCheck.is_pending))
)


def find_session_to_witness(session: Session, me: Actor, now: datetime) -> int | None:
    """Find a session in which hands wait for this person's confirmation."""
    clusters = [seat.cluster_id for seat in me.seats]
    waiting: set[int] = {
        row.session_id for row in fetch_prepared(session, _ASKED, clusters=clusters)
    }
    for session_id in sorted(waiting):
        if choose_to_ask(list_hand_lists(session, session_id, now), me, now):
            return session_id
    return None


_BALLOT_CARDS = (
    select(col(Card.kept))
    .join(Elector, col(Elector.person_id) == Card.person_id)
    .where(Elector.motion_id == bindparam("motion"), col(Card.route).startswith("ballot."))
)


def find_unconfirmed_choices(
    session: Session, motion_id: int, since: datetime | None = None
) -> dict[int, Sequence[str]]:
    """Map units to what their voters have marked on a named ballot and not yet confirmed.

    `since` leaves out voters who have done nothing from then on.
    """
    query = _BALLOT_CARDS if since is None else _BALLOT_CARDS.where(col(Card.used_at) >= since)
    cards = session.scalars(query, {"motion": motion_id})
    choices = (kept["uncast"] for kept in cards if "uncast" in kept)
    return {
        choice["of"][2]: choice["marks"]
        for choice in choices
        if choice["of"][1] == motion_id and (choice["marks"] or choice["nonce"])
    }
