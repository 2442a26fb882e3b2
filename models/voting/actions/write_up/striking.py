"""Strike what a write-up has entered, so that its correction can be applied in its place.

The record keeps the struck votes. Their session is given up, which hides them from the papers.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from sqlmodel import Session

from models.elections.queries.succession import find_naming_time
from models.honours.queries.honours import list_proposals
from models.meetings.actions.past_meeting import reopen_past_meeting
from models.meetings.queries.past_meeting import identify_occasion
from models.meetings.tables import Meeting
from models.people.tables import Cluster
from models.record.rules import hash_value
from models.voting.actions.corrections.correction_notes import note_correction
from models.voting.actions.write_up.honours import strike_honours
from models.voting.actions.write_up.offices import StruckTerm, strike_terms
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.scores import strike_changes
from models.voting.actions.write_up.signatures import strike_agreement
from models.voting.queries.conferences.programme import find_reviewed_period
from models.voting.queries.motion import list_session_motions
from models.voting.queries.write_up import (
    DOCUMENT_JSON,
    ENTRIES_JSON,
    get_occasion,
    is_year_settled,
)
from models.voting.queries.write_up_plans import find_occasion_agreement
from models.voting.refusals import ChangedSinceWriteUp, CorrectionTooLate
from models.voting.rules.corrections import CorrectionKind, VoteCorrection
from models.voting.rules.write_up import HallMatter, WriteUp
from models.voting.rules.write_up_outcome import Entries
from models.voting.tables import Motion, MotionState, ReviewSession, WriteUpVersion, get_ballot_id

_REASONS = {"vi": "Đính chính bản ghi cuộc họp", "en": "The meeting's write-up was corrected"}


@dataclass(frozen=True, slots=True)
class Struck:
    """What is left of a version that has been struck."""

    entries: Entries
    """What it has entered and the correction keeps, such as unchanged points."""
    terms: Sequence[StruckTerm]
    ballots: Sequence[str]
    """The record's ids of its votes."""


def strike_version(
    recorder: Recorder, version: WriteUpVersion, corrected: WriteUp, confirmed_by: int
) -> Struck:
    """Take back an applied version, and reopen its meeting. The caller has checked the right.

    Refuses: CorrectionTooLate, ChangedSinceWriteUp.
    """
    session = recorder.session
    occasion = get_occasion(version)
    meeting = session.get_one(Meeting, occasion.meeting_id)
    applied = DOCUMENT_JSON.validate_python(version.document)
    entries = ENTRIES_JSON.validate_python(version.entries)
    if is_year_settled(session, occasion.cluster_id, occasion.year):
        raise CorrectionTooLate
    if hash_decisions(session, meeting, applied, entries) != entries.decisions:
        raise ChangedSinceWriteUp

    reopen_past_meeting(session, recorder.me, meeting, entries.stay_ids, recorder.now)
    meeting.skipped_steps = [*entries.skipped_steps]
    motions = _list_counted(session, entries)
    if HallMatter.HONOURS in applied.decided:
        strike_honours(recorder, occasion, motions, entries)
    terms = strike_terms(recorder, occasion, motions, entries)
    _withdraw_votes(recorder, motions, confirmed_by)
    session.get_one(ReviewSession, entries.session_id).dropped_at = recorder.now

    period = find_reviewed_period(session, meeting)
    keeps_points = HallMatter.TABLE in corrected.decided and corrected.changes == applied.changes
    if period and HallMatter.TABLE in applied.decided and not keeps_points:
        strike_changes(recorder, period, entries)
    strike_agreement(recorder, occasion, corrected, entries)
    return Struck(entries, terms, [get_ballot_id(motion) for motion in motions])


def _list_counted(session: Session, entries: Entries) -> list[Motion]:
    motions = list_session_motions(session, entries.session_id)
    return [motion for motion in motions if motion.state is MotionState.CLOSED]


def _withdraw_votes(recorder: Recorder, motions: Sequence[Motion], confirmed_by: int) -> None:
    session = recorder.session
    for motion in motions:
        why = _REASONS[session.get_one(Cluster, motion.cluster_id).locale]
        withdrawal = VoteCorrection(
            CorrectionKind.WITHDRAWN, recorder.now, why, confirmed_by=confirmed_by
        )
        note_correction(session, recorder.me, motion, withdrawal, recorder.now)


def hash_decisions(session: Session, meeting: Meeting, draft: WriteUp, entries: Entries) -> str:
    """Hash how the things stand that a write-up has decided.

    If they change afterwards, applying it anew would undo that, or put other points to its vote.
    """
    key = (meeting.cluster_id, meeting.year)
    motions = list_session_motions(session, entries.session_id)
    votes = [len(motion.corrections) for motion in motions if motion.opening]
    facts: dict[str, object] = {"votes": votes}
    period = find_reviewed_period(session, meeting)
    if period and not {HallMatter.TABLE, HallMatter.HONOURS}.isdisjoint(draft.decided):
        facts["table"] = [period.version, period.stage.is_fixed]
    if HallMatter.HONOURS in draft.decided:
        proposals = list_proposals(session, *key)
        facts["honours"] = sorted([row.id, row.state.value] for row in proposals)
    if entries.has_named_head:
        named_at = find_naming_time(session, *key)
        facts["naming"] = int(named_at.timestamp()) if named_at else 0
    if draft.contents or draft.page:
        facts["agreement"] = find_occasion_agreement(session, identify_occasion(meeting))
    return hash_value(facts)
