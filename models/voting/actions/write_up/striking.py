"""Strike what a write-up has entered, so that its correction can be applied in its place.

The record keeps the struck votes. Their session is given up, which hides them from the papers.
A part that has been changed by other means since is overtaken, and is not struck: that would undo
the change, or put other points to its vote.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from sqlmodel import Session

from models.elections.queries.succession import find_named_deputy, find_naming_time
from models.honours.queries.honours import list_proposals
from models.meetings.actions.past_meeting import reopen_past_meeting
from models.meetings.queries.past_meeting import identify_occasion
from models.meetings.tables import Meeting
from models.people.tables import Cluster
from models.record.rules import hash_value
from models.voting.actions.corrections.correction_notes import note_correction
from models.voting.actions.write_up.honours import strike_honours
from models.voting.actions.write_up.offices import strike_terms
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.scores import strike_changes
from models.voting.actions.write_up.signatures import strike_agreement
from models.voting.actions.write_up.sitting import StruckTerm
from models.voting.queries.conferences.programme import find_reviewed_period
from models.voting.queries.motion import list_session_motions
from models.voting.queries.write_up import (
    DOCUMENT_JSON,
    ENTRIES_JSON,
    get_occasion,
    is_year_settled,
)
from models.voting.queries.write_up_plans import find_occasion_agreement
from models.voting.refusals import AttendanceOvertaken, ChangedSinceWriteUp, CorrectionTooLate
from models.voting.rules.corrections import CorrectionKind, VoteCorrection
from models.voting.rules.write_up import (
    AGREEMENT,
    ELECTIONS,
    MOTION_KINDS,
    HallMatter,
    Way,
    WriteUp,
)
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
    standing: Sequence[Motion]
    """The other votes of its session, which the correction's session takes over."""


def strike_version(
    recorder: Recorder, version: WriteUpVersion, corrected: WriteUp, confirmed_by: int
) -> Struck:
    """Take back an applied version but for its overtaken parts, and reopen its meeting.

    The caller has checked the right. Refuses: CorrectionTooLate.
    """
    session = recorder.session
    occasion = get_occasion(version)
    meeting = session.get_one(Meeting, occasion.meeting_id)
    applied = DOCUMENT_JSON.validate_python(version.document)
    entries = ENTRIES_JSON.validate_python(version.entries)
    if is_year_settled(session, occasion.cluster_id, occasion.year):
        raise CorrectionTooLate
    overtaken = list_overtaken_parts(session, version)
    matters = [matter for matter in applied.decided if matter not in overtaken]
    kinds = {MOTION_KINDS[matter] for matter in matters}
    opened = [x for x in list_session_motions(session, entries.session_id) if x.opening]
    motions = [x for x in opened if x.kind in kinds and x.state is MotionState.CLOSED]

    reopen_past_meeting(session, recorder.me, meeting, entries.stay_ids, recorder.now)
    if HallMatter.TABLE not in overtaken:
        meeting.skipped_steps = [*entries.skipped_steps]
    if HallMatter.HONOURS in matters:
        strike_honours(recorder, occasion, motions, entries)
    strikes_naming = entries.has_named_head and HallMatter.HEAD in matters
    terms = strike_terms(recorder, occasion, motions, with_naming=strikes_naming)
    entries.has_named_head &= not strikes_naming
    _withdraw_votes(recorder, motions, confirmed_by)
    session.get_one(ReviewSession, entries.session_id).dropped_at = recorder.now

    period = find_reviewed_period(session, meeting)
    keeps_points = HallMatter.TABLE in corrected.decided and corrected.changes == applied.changes
    if period and HallMatter.TABLE in matters and not keeps_points:
        strike_changes(recorder, period, entries)
    if AGREEMENT not in overtaken:
        strike_agreement(recorder, occasion, corrected, entries)
    standing = [motion for motion in opened if motion.kind not in kinds]
    return Struck(entries, terms, [get_ballot_id(motion) for motion in motions], standing)


def _withdraw_votes(recorder: Recorder, motions: Sequence[Motion], confirmed_by: int) -> None:
    session = recorder.session
    for motion in motions:
        why = _REASONS[session.get_one(Cluster, motion.cluster_id).locale]
        withdrawal = VoteCorrection(
            CorrectionKind.WITHDRAWN, recorder.now, why, confirmed_by=confirmed_by
        )
        note_correction(session, recorder.me, motion, withdrawal, recorder.now)


# -- what a later change has overtaken ------------------------------------------------------------


def list_overtaken_parts(session: Session, version: WriteUpVersion) -> set[str]:
    """List the parts of an applied version that have been changed by other means."""
    entries = ENTRIES_JSON.validate_python(version.entries)
    draft = DOCUMENT_JSON.validate_python(version.document)
    hashes = hash_decisions(session, session.get_one(Meeting, version.meeting_id), draft, entries)
    return {part for part in hashes if hashes[part] != entries.decisions.get(part)}


def refuse_overtaken_lines(draft: WriteUp, told: WriteUp, overtaken: Collection[str]) -> None:
    """Raise AttendanceOvertaken or ChangedSinceWriteUp if a draft tells such a part otherwise."""
    restored = draft.restore_parts(told, overtaken)
    if restored.absent != draft.absent:
        raise AttendanceOvertaken
    if restored != draft:
        raise ChangedSinceWriteUp


def hash_decisions(
    session: Session, meeting: Meeting, draft: WriteUp, entries: Entries
) -> dict[str, str]:
    """Hash how each part stands that a write-up has decided."""
    opened = [x for x in list_session_motions(session, entries.session_id) if x.opening]
    hashes: dict[str, str] = {}
    for matter in draft.decided:
        votes = [len(x.corrections) for x in opened if x.kind is MOTION_KINDS[matter]]
        hashes[matter] = hash_value([votes, *_read_matter(session, meeting, draft, matter)])
    if draft.contents or draft.page:
        hashes[AGREEMENT] = hash_value(find_occasion_agreement(session, identify_occasion(meeting)))
    return hashes


def _read_matter(
    session: Session, meeting: Meeting, draft: WriteUp, matter: HallMatter
) -> list[object]:
    """Read what a matter has brought about. Honours rest on the table, so they include it."""
    key = (meeting.cluster_id, meeting.year)
    if matter in ELECTIONS:
        named_at = find_naming_time(session, *key) if draft.get_way(matter) is Way.AGREED else None
        return (
            [int(named_at.timestamp()), bool(find_named_deputy(session, *key))] if named_at else []
        )

    period = find_reviewed_period(session, meeting)
    facts: list[object] = [period.version, period.stage.is_fixed] if period else []
    if matter is HallMatter.HONOURS:
        facts += sorted([row.id, row.state.value] for row in list_proposals(session, *key))
    return facts
