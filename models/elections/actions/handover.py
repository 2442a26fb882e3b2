"""Begin the handover (*bàn giao*), and have both heads confirm it.

If nobody of one unit has joined, the other also does its part, from minutes that both signed.
"""

from dataclasses import asdict
from datetime import datetime

from sqlmodel import Session, col, delete

from models.elections.queries.handover import (
    find_absent_side,
    find_handover,
    list_handover_lines,
    load_handover,
)
from models.elections.refusals import HandoverChanged, HandoverOpen
from models.elections.tables import Handover, HandoverItem
from models.people.access import Actor, speaks_for
from models.people.actions.audit_log import log_action
from models.people.outbox import (
    enqueue_letters,
    invalidate_screens,
    recheck_reminders,
)
from models.people.queries.members import list_joined_people, list_other_people, map_unit_codes
from models.people.refusals import NotForYou
from models.record.actions import append_entry
from models.shared.dates import get_local_date
from models.shared.tables import insert_new
from models.shared.topic_names import make_cluster_topic
from models.year.rules.steps import YearStep
from models.year.tables import StepDone


def begin_handover(
    session: Session, me: Actor, key: tuple[int, int], outgoing: int, incoming: int, now: datetime
) -> None:
    """Create the handover that both heads confirm, once per cluster and year.

    A unit that stays head has nothing to hand over, so the calendar's step is done at once. The
    caller checks the right.
    """
    cluster_id, year = key
    if outgoing == incoming:
        _end_step(session, me, cluster_id, year, outgoing, now)
        return
    made = insert_new(
        session,
        Handover,
        cluster_id=cluster_id,
        year=year,
        outgoing_id=outgoing,
        incoming_id=incoming,
        version=1,
        outgoing_by=None,
        outgoing_at=None,
        incoming_by=None,
        incoming_at=None,
        made_at=now,
    )
    if made:
        # The step was done while the unit was to stay head, or an earlier version let it be ticked.
        _reopen_step(session, cluster_id, year)


def drop_handover(session: Session, me: Actor, cluster_id: int, year: int) -> None:
    """Delete a year's unfinished list, because its incoming unit is no longer the successor.

    The caller checks the right.
    """
    _reopen_step(session, cluster_id, year)
    if row := find_handover(session, cluster_id, year):
        _refresh_screens(session, me, row)
        session.execute(delete(HandoverItem).where(col(HandoverItem.handover_id) == row.id))
        session.delete(row)
        session.flush()  # a new list may follow at once


def _reopen_step(session: Session, cluster_id: int, year: int) -> None:
    here = (col(StepDone.cluster_id) == cluster_id, col(StepDone.year) == year)
    session.execute(delete(StepDone).where(*here, col(StepDone.code) == YearStep.HANDOVER.value))


def _require_side(
    session: Session, me: Actor, row: Handover, unit_id: int, now: datetime
) -> int | None:
    """Return who signs for the unit; None if it has not joined and the actor stands in."""
    if speaks_for(me, row.cluster_id, unit_id):
        return me.person_id
    if find_absent_side(session, me, row, now) is None:
        raise NotForYou
    return None


# -- confirmations -----------------------------------------------------------------------------


def confirm_given(
    session: Session, me: Actor, handover_id: int, version: int, now: datetime
) -> None:
    """Hand over what the program holds of the year, and ask the incoming unit to confirm it.

    Who: anybody who speaks for the outgoing unit. Does: stores the list, which no longer changes. A
    second time changes nothing. Refuses: NotForYou, NotYourCluster, HandoverChanged.
    """
    row = load_handover(session, me, handover_id, lock=True)
    signer = _require_side(session, me, row, row.outgoing_id, now)
    if version != row.version:
        raise HandoverChanged
    if row.outgoing_at is not None:
        return
    for line in list_handover_lines(session, row):
        session.merge(HandoverItem(handover_id=row.id, **asdict(line)))
    row.outgoing_by = signer
    row.outgoing_at = now
    _log_handover_change(session, me, row, "handed-over", now)
    today = get_local_date(now)
    incoming = list_joined_people(session, row.cluster_id, today, unit_id=row.incoming_id)
    people = [person_id for person_id in incoming if signer or person_id != me.person_id]
    key = f"{row.id}:{row.version}"
    enqueue_letters(
        session, now, "handover-given", key, people, handover=row.id, version=row.version
    )
    _refresh_screens(session, me, row)
    recheck_reminders(session, row.cluster_id, now)


def confirm_taken(
    session: Session, me: Actor, handover_id: int, version: int, now: datetime
) -> None:
    """Confirm receipt for the incoming unit, which completes the handover.

    Who: anybody who speaks for the incoming unit. When: the outgoing unit has confirmed. Does:
    writes the record, tells everybody and completes the calendar's step. A second time changes
    nothing. Refuses: NotForYou, NotYourCluster, HandoverChanged, HandoverOpen.
    """
    row = load_handover(session, me, handover_id, lock=True)
    signer = _require_side(session, me, row, row.incoming_id, now)
    if version != row.version:
        raise HandoverChanged
    if row.incoming_at is not None:
        return
    if row.outgoing_at is None:
        raise HandoverOpen
    row.incoming_by = signer
    row.incoming_at = now
    _log_handover_change(session, me, row, "taken-over", now)
    _finish_handover(session, me, row, now)


def _finish_handover(session: Session, me: Actor, row: Handover, now: datetime) -> None:
    codes = map_unit_codes(session, [row.outgoing_id, row.incoming_id])
    facts = {
        "outgoing": codes[row.outgoing_id],
        "incoming": codes[row.incoming_id],
        "items": [asdict(line) for line in list_handover_lines(session, row)],
    }
    append_entry(session, row.cluster_id, row.year, "handover", facts, now, me)
    _end_step(session, me, row.cluster_id, row.year, row.outgoing_id, now)
    people = list_other_people(session, me, row.cluster_id, get_local_date(now))
    enqueue_letters(session, now, "handover-done", str(row.id), people, handover=row.id)
    _refresh_screens(session, me, row)
    recheck_reminders(session, row.cluster_id, now)


def _end_step(
    session: Session, me: Actor, cluster_id: int, year: int, unit_id: int, now: datetime
) -> None:
    """Mark the calendar's handover step as done, so that nobody is reminded of it."""
    insert_new(
        session,
        StepDone,
        cluster_id=cluster_id,
        year=year,
        code=YearStep.HANDOVER.value,
        unit_id=unit_id,
        by=me.person_id,
        at=now,
    )


def _log_handover_change(
    session: Session, me: Actor, row: Handover, verb: str, now: datetime
) -> None:
    new = {"version": row.version}
    log_action(session, me, row.cluster_id, f"handover:{row.id}", verb, now, new=new)


def _refresh_screens(session: Session, me: Actor, row: Handover) -> None:
    invalidate_screens(session, make_cluster_topic(row.cluster_id), but=me.chat)
