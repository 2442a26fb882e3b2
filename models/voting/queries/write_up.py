"""The stored versions of a write-up, with the units' answers. Nothing here checks rights."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import NamedTuple

from pydantic import TypeAdapter
from sqlalchemy import bindparam
from sqlmodel import Session, col, select

from models.honours.tables import HonourProposal, HonourState
from models.meetings.queries.past_meeting import Occasion, find_occasion_meeting, may_write_up
from models.meetings.tables import Meeting, MeetingKind, is_written_up
from models.people.access import Actor, Right, holds_right, list_own_unit_ids, load_actor
from models.people.rules.consent import ANSWER_DAYS
from models.shared.audit import Audit
from models.shared.dates import compute_working_day_end, get_local_date
from models.voting.rules.write_up import WriteUp
from models.voting.rules.write_up_outcome import Entries, Loss, Need, Outcome, list_losses
from models.voting.tables import Motion, WriteUpAnswer, WriteUpState, WriteUpVersion
from models.year.queries.half_years import find_dossier_sent_day

WRITTEN_UP = "written-up"
"""The kind of the record's entry for each applied version, and the audit log's verb for a first."""
CORRECTED = "write-up-corrected"
"""The audit log's verb for a later one."""
DOCUMENT_JSON = TypeAdapter(WriteUp)
OUTCOME_JSON = TypeAdapter(Outcome)
ENTRIES_JSON = TypeAdapter(Entries)
UNAPPLIED = (WriteUpState.WAITING, WriteUpState.OBJECTED, WriteUpState.FAILED)


class Objection(NamedTuple):
    """What a unit says is wrong."""

    unit_id: int
    why: str
    is_earlier: bool
    """It was made to an earlier version, which said something else."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SentWriteUp:
    """A version of a write-up, and what the units have said to it."""

    version_id: int
    occasion: Occasion
    title: str
    draft: WriteUp
    outcome: Outcome
    state: WriteUpState
    by: int
    sent_at: datetime
    applied: WriteUp | None
    """The version in force, which may be this one."""
    before: Outcome | None
    """The outcome of the last earlier version that had been applied."""
    confirmed: tuple[int, ...]
    objections: tuple[Objection, ...]
    """Also those to earlier versions, unless the unit has confirmed since."""

    @property
    def is_correction(self) -> bool:
        """Whether an earlier version had been applied."""
        return self.before is not None

    @property
    def answer_by(self) -> datetime:
        """When a witness is no longer waited for, and other units may answer for an office."""
        return compute_working_day_end(self.sent_at, ANSWER_DAYS)

    def list_open_needs(self, now: datetime) -> list[Need]:
        """List the confirmations that are still missing."""
        is_overdue = now > self.answer_by
        needs = self.outcome.needs
        return [need for need in needs if not need.is_met(self.confirmed, is_overdue=is_overdue)]

    def list_awaited_units(self, now: datetime) -> set[int]:
        """List the units whose confirmation would bring it nearer to being applied."""
        if self.state is not WriteUpState.WAITING:
            return set()
        units = (x.list_units(is_overdue=now > self.answer_by) for x in self.list_open_needs(now))
        return set[int]().union(*units).difference(self.confirmed)

    def list_asked_units(self, now: datetime) -> set[int]:
        """List the awaited units, and those that can end an earlier objection by confirming."""
        if self.state not in (WriteUpState.WAITING, WriteUpState.APPLIED):
            return set()
        objectors = {objection.unit_id for objection in self.objections if objection.is_earlier}
        return self.list_awaited_units(now) | objectors.difference(self.confirmed)


def get_occasion(version: WriteUpVersion) -> Occasion:
    """Return the meeting that a version is about."""
    return Occasion(version.cluster_id, version.kind, version.year, version.meeting_id or 0)


_VERSIONS = (
    select(WriteUpVersion)
    .filter_by(cluster_id=bindparam("cluster"), kind=bindparam("kind"), year=bindparam("year"))
    .order_by(col(WriteUpVersion.id))
)
_IS_OF_MEETING = col(WriteUpVersion.meeting_id) == bindparam("meeting")
_THEMATIC_VERSIONS = _VERSIONS.where(_IS_OF_MEETING)
_REGULAR_VERSIONS = _VERSIONS.where(_IS_OF_MEETING | col(WriteUpVersion.meeting_id).is_(None))


def list_versions(session: Session, occasion: Occasion) -> Sequence[WriteUpVersion]:
    """List all versions of a meeting's write-up, the oldest first."""
    meeting = find_occasion_meeting(session, occasion)
    query = _THEMATIC_VERSIONS if occasion.kind is MeetingKind.THEMATIC else _REGULAR_VERSIONS
    values = {
        "cluster": occasion.cluster_id,
        "kind": occasion.kind,
        "year": occasion.year,
        "meeting": meeting.id if meeting else 0,
    }
    return session.scalars(query, values).all()


def list_cancelled_versions(session: Session, occasion: Occasion) -> Sequence[WriteUpVersion]:
    """List the unapplied versions about the year's cancelled meetings of the same kind."""
    cancelled = select(Meeting.id).where(col(Meeting.cancelled_at).is_not(None))
    query = select(WriteUpVersion).filter_by(
        cluster_id=occasion.cluster_id, kind=occasion.kind, year=occasion.year, applied_at=None
    )
    return session.exec(query.where(col(WriteUpVersion.meeting_id).in_(cancelled))).all()


def find_applied_version(session: Session, occasion: Occasion) -> WriteUpVersion | None:
    """Find the version of a meeting's write-up that is in force."""
    versions = list_versions(session, occasion)
    return next((version for version in versions if version.state is WriteUpState.APPLIED), None)


def find_entries(session: Session, occasion: Occasion) -> Entries | None:
    """Find what the version in force has entered."""
    applied = find_applied_version(session, occasion)
    return ENTRIES_JSON.validate_python(applied.entries) if applied else None


def list_answers(session: Session, versions: Sequence[WriteUpVersion]) -> Sequence[WriteUpAnswer]:
    """List the answers to these versions, the oldest first."""
    is_to_them = col(WriteUpAnswer.version_id).in_([version.id for version in versions])
    query = select(WriteUpAnswer).where(is_to_them).order_by(col(WriteUpAnswer.id))
    return session.exec(query).all()


def find_write_up(session: Session, occasion: Occasion) -> SentWriteUp | None:
    """Find a write-up's latest version that neither another nor a postponement has replaced."""
    versions = list_versions(session, occasion)
    standing = [version for version in versions if version.state is not WriteUpState.REPLACED]
    sent = read_version(session, standing[-1]) if standing else None
    return None if sent is None or _is_postponed(session, sent) else sent


def _is_postponed(session: Session, sent: SentWriteUp) -> bool:
    """Say whether a meeting was put off to a later day while its first write-up waited."""
    meeting = None if sent.applied else find_occasion_meeting(session, sent.occasion)
    return bool(meeting and meeting.postponed_at and meeting.postponed_at > sent.sent_at)


def read_version(session: Session, version: WriteUpVersion) -> SentWriteUp:
    """Read a version with its answers."""
    occasion = get_occasion(version)
    versions = list_versions(session, occasion)
    earlier = [other for other in versions if other.id < version.id]
    outcome = OUTCOME_JSON.validate_python(version.outcome)
    answered = [*earlier, version]
    if occasion.kind is not MeetingKind.THEMATIC:
        answered += [x for x in list_cancelled_versions(session, occasion) if x.id < version.id]
    alike_ids = {x.id for x in answered if OUTCOME_JSON.validate_python(x.outcome) == outcome}
    answers = list_answers(session, answered)
    last_words = {answer.unit_id: answer for answer in answers}
    confirmed = (x.unit_id for x in answers if x.version_id == version.id and not x.why)
    applied = next((other for other in versions if other.state is WriteUpState.APPLIED), None)
    corrected = next((other for other in reversed(earlier) if other.applied_at), None)
    return SentWriteUp(
        version_id=version.id,
        occasion=occasion,
        title=version.title,
        draft=DOCUMENT_JSON.validate_python(version.document),
        outcome=outcome,
        state=version.state,
        by=version.by,
        sent_at=version.at,
        applied=DOCUMENT_JSON.validate_python(applied.document) if applied else None,
        before=OUTCOME_JSON.validate_python(corrected.outcome) if corrected else None,
        confirmed=tuple(dict.fromkeys(confirmed)),
        objections=tuple(
            Objection(answer.unit_id, answer.why, is_earlier=answer.version_id not in alike_ids)
            for answer in last_words.values()
            if answer.why
        ),
    )


def is_year_settled(session: Session, cluster_id: int, year: int) -> bool:
    """Say whether a year's dossier is sent, or the decision on one of its honours is recorded."""
    is_decided = col(HonourProposal.state).in_((HonourState.AWARDED, HonourState.NOT_AWARDED))
    awards = select(HonourProposal.id).filter_by(cluster_id=cluster_id, year=year).where(is_decided)
    is_sent = find_dossier_sent_day(session, cluster_id, year) is not None
    return is_sent or session.exec(awards).first() is not None


def is_correctable(session: Session, sent: SentWriteUp) -> bool:
    """Say whether a write-up can still be answered, applied or told again.

    One that was never applied ends if its meeting is postponed, cancelled or closed in the hall.
    """
    if sent.applied:
        return not is_year_settled(session, sent.occasion.cluster_id, sent.occasion.year)
    meeting = find_occasion_meeting(session, sent.occasion)
    return meeting is None or not (
        meeting.cancelled_at or meeting.closed_at or _is_postponed(session, sent)
    )


def has_lapsed(session: Session, sent: SentWriteUp) -> bool:
    """Say whether a version was still waiting when it became too late for it."""
    return sent.state in UNAPPLIED and not is_correctable(session, sent)


def _list_correctable(
    session: Session, cluster_ids: Sequence[int], states: Sequence[WriteUpState]
) -> list[SentWriteUp]:
    query = select(WriteUpVersion).where(
        col(WriteUpVersion.cluster_id).in_(cluster_ids), col(WriteUpVersion.state).in_(states)
    )
    latest: dict[Occasion, WriteUpVersion] = {}
    for version in session.exec(query.order_by(col(WriteUpVersion.id).desc())).all():
        latest.setdefault(get_occasion(version), version)
    write_ups = (read_version(session, version) for version in latest.values())
    return [sent for sent in write_ups if is_correctable(session, sent)]


def list_correctable_write_ups(session: Session, me: Actor, cluster_id: int) -> list[SentWriteUp]:
    """List the write-ups that the actor can tell again, the newest first."""
    write_ups = _list_correctable(session, [cluster_id], (*UNAPPLIED, WriteUpState.APPLIED))
    return [sent for sent in write_ups if may_write_up(me, sent.occasion)]


def list_unapplied_write_ups(session: Session, cluster_id: int) -> list[SentWriteUp]:
    """List the write-ups and corrections that wait for a unit or the head, the newest first."""
    return _list_correctable(session, [cluster_id], UNAPPLIED)


def list_waiting_corrections(session: Session, cluster_id: int, year: int) -> list[SentWriteUp]:
    """List the unapplied corrections that would lapse if the year were settled."""
    write_ups = list_unapplied_write_ups(session, cluster_id)
    return [sent for sent in write_ups if sent.applied and sent.occasion.year == year]


def list_due_versions(session: Session, now: datetime) -> list[int]:
    """List the ids of all clusters' versions whose days for an answer or a reminder are over."""
    query = select(WriteUpVersion.id).where(col(WriteUpVersion.remind_at) < now)
    return [*session.exec(query.order_by(col(WriteUpVersion.id)))]


def load_writer(session: Session, me: Actor, occasion: Occasion) -> Actor:
    """Return the actor with the rights that she had when the write-up was first sent.

    The terms that it gives may have begun since. Whoever was not the head then keeps her own.
    """
    versions = list_versions(session, occasion)
    if not versions:
        return me
    then = load_actor(session, me.person_id, get_local_date(versions[0].at))
    was_head = holds_right(then, occasion.cluster_id, Right.MANAGE)
    return replace(then, chat=me.chat) if was_head else me


def load_sender(session: Session, version: WriteUpVersion) -> Actor:
    """Load who has sent a version, with her rights of that day."""
    return load_actor(session, version.by, get_local_date(version.at))


def list_answering_units(session: Session, me: Actor, sent: SentWriteUp) -> frozenset[int]:
    """List the units for which the actor can answer: none if she speaks for the sender's."""
    cluster_id = sent.occasion.cluster_id
    own = list_own_unit_ids(me, cluster_id)
    sender = load_actor(session, sent.by, get_local_date(sent.sent_at))
    return own if own.isdisjoint(list_own_unit_ids(sender, cluster_id)) else frozenset()


def is_awaited(session: Session, me: Actor, sent: SentWriteUp, now: datetime) -> bool:
    """Say whether a version waits for a confirmation that the actor can give."""
    return not sent.list_awaited_units(now).isdisjoint(list_answering_units(session, me, sent))


def list_own_losses(session: Session, me: Actor, sent: SentWriteUp) -> list[Loss]:
    """List what a correction has taken from the actor's units, and no later one has given back."""
    was_applied = session.get_one(WriteUpVersion, sent.version_id).applied_at is not None
    in_force = find_applied_version(session, sent.occasion)
    if not (sent.before and was_applied and in_force):
        return []
    own = list_own_unit_ids(me, sent.occasion.cluster_id)
    lasting = list_losses(sent.before, OUTCOME_JSON.validate_python(in_force.outcome))
    return [x for x in list_losses(sent.before, sent.outcome) if x.unit_id in own and x in lasting]


def list_entry_times(
    session: Session, meeting: Meeting, verbs: Sequence[str] = (WRITTEN_UP, CORRECTED)
) -> list[datetime]:
    """List when a meeting's write-up and its corrections were applied, the earliest first."""
    if not is_written_up(meeting):
        return []
    query = select(Audit.at).filter_by(thing=f"meeting:{meeting.id}")
    return [*session.exec(query.where(col(Audit.verb).in_(verbs)).order_by(col(Audit.id)))]


def find_correctable_source(session: Session, motion: Motion) -> SentWriteUp | None:
    """Find the write-up that has entered a vote, while it can be told again."""
    query = select(WriteUpVersion).filter_by(
        cluster_id=motion.cluster_id, state=WriteUpState.APPLIED
    )
    for version in session.exec(query).all():
        if ENTRIES_JSON.validate_python(version.entries).session_id == motion.session_id:
            sent = read_version(session, version)
            return sent if is_correctable(session, sent) else None
    return None
