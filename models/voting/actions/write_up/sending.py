"""Send a version of a write-up to the units. Nothing is applied before they have confirmed it."""

from sqlmodel import select

from models.meetings.actions.past_meeting import lock_past_meeting
from models.meetings.queries.past_meeting import Occasion
from models.people.access import make_draft_key
from models.people.rules.consent import ANSWER_DAYS
from models.shared.dates import compute_working_day_end
from models.voting.actions.write_up.applying import apply_if_confirmed, end_waiting
from models.voting.actions.write_up.letters import note_change, notify_units
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.rehearsal import rehearse_write_up
from models.voting.queries.write_up import (
    DOCUMENT_JSON,
    OUTCOME_JSON,
    UNAPPLIED,
    SentWriteUp,
    find_applied_version,
    find_write_up,
    list_versions,
    read_version,
)
from models.voting.refusals import NothingCorrected, OutcomeChanged
from models.voting.rules.write_up import WriteUp
from models.voting.tables import WriteUpState, WriteUpVersion


def send_write_up(
    recorder: Recorder, occasion: Occasion, draft: WriteUp, stamp: str
) -> SentWriteUp:
    """Store a draft as the write-up's next version, and ask the units about it.

    Who: the head. When: it comes out as it was read back, which `stamp` names. Does: replaces a
    version that waits; applies the new one at once if it needs nobody's word. Telling the version
    in force again withdraws a waiting correction. The same draft again changes nothing, nor does
    what is waiting already. Refuses: OutcomeChanged, NothingCorrected, a matter's obstacle, and
    what `rehearse_write_up` refuses.
    """
    session = recorder.session
    me = recorder.me
    now = recorder.now
    meeting = lock_past_meeting(session, me, occasion)
    key = make_draft_key(me, draft.draft_id)
    if stored := session.exec(select(WriteUpVersion).filter_by(draft=key)).first():
        return read_version(session, stored)

    rehearsal = rehearse_write_up(recorder, occasion, draft)
    for obstacle in rehearsal.obstacles.values():
        raise obstacle
    outcome = rehearsal.outcome
    if outcome.stamp != stamp:
        raise OutcomeChanged
    last = find_write_up(session, occasion)
    if last and last.state is WriteUpState.WAITING and last.outcome == outcome:
        return last

    waiting = [x for x in list_versions(session, occasion) if x.state in UNAPPLIED]
    for version in waiting:
        end_waiting(version, WriteUpState.REPLACED)
        note_change(session, me, version, "write-up-replaced", now)
    applied = find_applied_version(session, occasion)
    if applied and OUTCOME_JSON.validate_python(applied.outcome) == outcome:
        if not waiting:
            raise NothingCorrected
        return read_version(session, applied)

    version = WriteUpVersion(
        cluster_id=occasion.cluster_id,
        kind=occasion.kind,
        year=occasion.year,
        meeting_id=meeting.id if meeting else None,
        title=recorder.title,
        draft=key,
        document=DOCUMENT_JSON.dump_python(draft, mode="json"),
        outcome=OUTCOME_JSON.dump_python(outcome, mode="json"),
        sha256=outcome.page,
        state=WriteUpState.WAITING,
        by=me.person_id,
        at=now,
        remind_at=compute_working_day_end(now, ANSWER_DAYS),
    )
    session.add(version)
    session.flush()  # the letters need its id
    note_change(session, me, version, "write-up-sent", now)
    apply_if_confirmed(recorder, version, told=me.person_id)
    notify_units(session, me, version, now)
    return read_version(session, version)
