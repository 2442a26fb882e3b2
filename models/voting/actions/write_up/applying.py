"""Apply a version of a write-up once it has the units' word, whole or not at all."""

from dataclasses import replace

from models.meetings.actions.meeting import log_meeting_change
from models.people.queries.members import map_unit_codes
from models.record.actions import append_entry
from models.scoring.access import forget_sheets
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.shared.savepoint import open_savepoint
from models.voting.actions.write_up.confirmers import Confirmers
from models.voting.actions.write_up.letters import announce_applied, note_change, notify_sender
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.recording import Recording, record_meeting
from models.voting.queries.hall.witnessing import NOTICE
from models.voting.queries.write_up import (
    CORRECTED,
    ENTRIES_JSON,
    OUTCOME_JSON,
    WRITTEN_UP,
    SentWriteUp,
    list_answers,
    list_versions,
    load_sender,
    load_writer,
    read_version,
)
from models.voting.queries.write_up_plans import find_occasion_agreement
from models.voting.refusals import OutcomeChanged
from models.voting.rules.write_up_outcome import NeedRole
from models.voting.tables import WriteUpState, WriteUpVersion


def apply_if_confirmed(recorder: Recorder, version: WriteUpVersion, *, told: int) -> None:
    """Apply a waiting version in its sender's name, if it lacks no confirmation.

    If anything is refused, or comes out differently than it was sent, nothing is applied and she
    is told. The caller holds the meeting's lock. The person `told` sees the result on her screen.
    """
    session = recorder.session
    sent = read_version(session, version)
    if sent.state is not WriteUpState.WAITING or sent.list_open_needs(recorder.now):
        return

    writer = load_writer(session, load_sender(session, version), sent.occasion)
    recorder = replace(recorder, me=writer)
    try:
        with open_savepoint(session):
            recording = _record_as_sent(recorder, version, sent)
    except Refusal:
        forget_sheets(session)
        version.state = WriteUpState.FAILED
        note_change(session, None, version, "write-up-failed", recorder.now)
        notify_sender(session, version, "failed", recorder.now)
        return

    replaced = None
    for other in list_versions(session, sent.occasion):
        other.meeting_id = recording.meeting.id
        if other.state is WriteUpState.APPLIED:
            other.state = WriteUpState.REPLACED
            replaced = other
    end_waiting(version, WriteUpState.APPLIED)
    version.meeting_id = recording.meeting.id
    version.applied_at = recorder.now
    version.entries = ENTRIES_JSON.dump_python(recording.entries, mode="json")
    _write_into_record(recorder, sent, recording)
    note_change(session, None, version, "write-up-applied", recorder.now)
    announce_applied(session, version, replaced, told, recorder.now)
    _store_agreement(recorder, sent, replaced)


def _store_agreement(
    recorder: Recorder, sent: SentWriteUp, replaced: WriteUpVersion | None
) -> None:
    agreement_id = find_occasion_agreement(recorder.session, sent.occasion)
    if agreement_id is None or not sent.occasion.signs_agreement:
        return
    after = sent.outcome
    before = OUTCOME_JSON.validate_python(replaced.outcome) if replaced else after
    ceremonies = {(get_local_date(x.held_at), x.place) for x in (before, after)}
    recorder.store_agreement(agreement_id, len(ceremonies) > 1)


def end_waiting(version: WriteUpVersion, state: WriteUpState) -> None:
    """Give a version a state in which nobody is reminded of it."""
    version.state = state
    version.remind_at = None


def _record_as_sent(recorder: Recorder, version: WriteUpVersion, sent: SentWriteUp) -> Recording:
    answers = [answer for answer in list_answers(recorder.session, [version]) if not answer.why]
    # The record names the first of them under the struck votes.
    needs = (need for need in sent.outcome.needs if need.role is NeedRole.CORRECTION)
    impartial = {unit_id for need in needs for unit_id in need.unit_ids}
    answers.sort(key=lambda answer: answer.unit_id not in impartial)
    confirmers = Confirmers(
        session=recorder.session,
        writer=recorder.me,
        cluster_id=version.cluster_id,
        now=recorder.now,
        people={answer.unit_id: answer.person_id for answer in answers},
        # With nobody to ask, there is no notice to wait for.
        asked_at=sent.sent_at if sent.outcome.needs else sent.sent_at - NOTICE,
        is_overdue=recorder.now > sent.answer_by,
    )
    recording = record_meeting(recorder, sent.occasion, sent.draft, confirmers)
    if recording.obstacles or recording.outcome != sent.outcome:
        raise OutcomeChanged
    return recording


def _write_into_record(recorder: Recorder, sent: SentWriteUp, recording: Recording) -> None:
    session = recorder.session
    meeting = recording.meeting
    objectors = [objection.unit_id for objection in sent.objections if not objection.is_earlier]
    codes = map_unit_codes(session, [*sent.confirmed, *objectors])
    facts = {
        "session": recording.entries.session_id,
        "held_at": meeting.starts_at.isoformat(timespec="seconds"),
        "confirmed_by": sorted(codes[unit_id] for unit_id in sent.confirmed),
        "objections": sorted(codes[unit_id] for unit_id in objectors),
    }
    if sent.is_correction:
        facts["struck"] = [*recording.struck_ballots]
    verb = CORRECTED if sent.is_correction else WRITTEN_UP
    log_meeting_change(session, recorder.me, meeting, verb, recorder.now, new=sent.version_id)
    key = (meeting.cluster_id, meeting.year)
    append_entry(session, *key, WRITTEN_UP, facts, recorder.now, recorder.me)
