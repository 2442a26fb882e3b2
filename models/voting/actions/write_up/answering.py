"""The units confirm a write-up or object to it, and the scheduler ends or renews its waiting."""

from datetime import datetime, timedelta

from sqlmodel import Session

from models.meetings.actions.past_meeting import lock_occasion
from models.people.access import Actor, load_row
from models.people.refusals import NotForYou
from models.people.rules.consent import ANSWER_DAYS
from models.shared.dates import compute_working_day_end, get_local_date, is_working
from models.shared.text import require_reason
from models.voting.actions.write_up.applying import apply_if_confirmed
from models.voting.actions.write_up.letters import note_change, notify_sender, remind_units
from models.voting.actions.write_up.recorder import Recorder
from models.voting.queries.write_up import (
    UNAPPLIED,
    SentWriteUp,
    get_occasion,
    is_correctable,
    list_answering_units,
    read_version,
)
from models.voting.refusals import CorrectionTooLate, NothingToConfirm, WriteUpReplaced
from models.voting.tables import WriteUpAnswer, WriteUpState, WriteUpVersion

REMINDED_FOR = timedelta(days=60)
"""After that, only home still offers a write-up that waits."""


def confirm_write_up(recorder: Recorder, version_id: int) -> None:
    """Confirm a version for the actor's unit, in every role that the unit can fill.

    Who: anybody of a unit whose word it waits for, or that has objected to an earlier version.
    Does: ends that objection; applies the version if that was the last word needed. A second time
    changes nothing. Refuses: NotYourCluster, NotForYou, WriteUpReplaced, CorrectionTooLate,
    NothingToConfirm.
    """
    session = recorder.session
    me = recorder.me
    version, sent, own = _lock_for_answer(session, me, version_id)
    if own.intersection(sent.confirmed):
        return
    asked = own & sent.list_awaited_units(recorder.now) or own & sent.list_asked_units(recorder.now)
    if not asked:
        raise NothingToConfirm

    _add_answer(session, me, version, min(asked), "", recorder.now)
    apply_if_confirmed(recorder, version, told=me.person_id)


def object_to_write_up(
    session: Session, me: Actor, version_id: int, why: str, now: datetime
) -> None:
    """Tell the head what is wrong in a version, before or after it is applied.

    Who: anybody of another unit, also an absent one. Does: stops a waiting version until she sends
    it again, unless the unit has stopped the same one before; the minutes then print the objection.
    The same reason again changes nothing. Refuses: NotYourCluster, NotForYou, WriteUpReplaced,
    CorrectionTooLate, ReasonNeeded, TextTooLong.
    """
    version, sent, own = _lock_for_answer(session, me, version_id)
    reason = require_reason(why)
    earlier = [x.why for x in sent.objections if x.unit_id in own and not x.is_earlier]
    if reason in earlier:
        return

    if version.state is WriteUpState.WAITING and not earlier:
        version.state = WriteUpState.OBJECTED
    answer = _add_answer(session, me, version, min(own), reason, now)
    notify_sender(session, version, f"objection:{answer.id}", now)


def _lock_for_answer(
    session: Session, me: Actor, version_id: int
) -> tuple[WriteUpVersion, SentWriteUp, frozenset[int]]:
    """Return a version that can still be answered, with the units for which the actor does."""
    version = _lock_version(session, load_row(session, me, WriteUpVersion, version_id))
    sent = read_version(session, version)
    own = list_answering_units(session, me, sent)
    if not own:
        raise NotForYou
    if version.state is WriteUpState.REPLACED:
        raise WriteUpReplaced
    if not is_correctable(session, sent):
        raise CorrectionTooLate
    return version, sent, own


def _lock_version(session: Session, version: WriteUpVersion) -> WriteUpVersion:
    lock_occasion(session, get_occasion(version))
    session.expire_all()  # whoever held the lock may have applied or replaced it
    return version


def _add_answer(
    session: Session, me: Actor, version: WriteUpVersion, unit_id: int, why: str, now: datetime
) -> WriteUpAnswer:
    answer = WriteUpAnswer(
        version_id=version.id, unit_id=unit_id, why=why, person_id=me.person_id, at=now
    )
    session.add(answer)
    session.flush()  # a letter's key needs its id
    note_change(session, me, version, "write-up-objected" if why else "write-up-confirmed", now)
    return answer


def settle_write_up(recorder: Recorder, version_id: int) -> None:
    """Apply a version whose days for an answer are over, or remind those for whom it waits.

    Who: the scheduler, in any process. Reminders go out on working days, three such days apart.
    """
    session = recorder.session
    now = recorder.now
    version = _lock_version(session, session.get_one(WriteUpVersion, version_id))
    if version.remind_at is None or version.remind_at >= now:
        return
    if not is_correctable(session, read_version(session, version)):
        version.remind_at = None
        return

    was_waiting = version.state is WriteUpState.WAITING
    apply_if_confirmed(recorder, version, told=0)
    if version.state not in UNAPPLIED or not is_working(get_local_date(now)):
        return
    has_just_failed = was_waiting and version.state is WriteUpState.FAILED
    if not has_just_failed:
        remind_units(session, version, now)
        notify_sender(session, version, f"reminder:{get_local_date(now)}", now)
    goes_on = now < version.at + REMINDED_FOR
    version.remind_at = compute_working_day_end(now, ANSWER_DAYS - 1) if goes_on else None
