"""Edit the handover list (*bàn giao*), and have both heads confirm it.

If nobody of one unit has joined, the other also does its part, from minutes that both signed.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlmodel import Session, col, delete, select

from models.elections.queries.handover import (
    find_absent_side,
    find_handover,
    list_handover_lines,
    list_handover_rows,
    load_handover,
)
from models.elections.refusals import (
    HandoverChanged,
    HandoverDone,
    HandoverFull,
    HandoverOpen,
    NoSuchHandoverLine,
)
from models.elections.rules.handover import ITEMS, OWN, OWN_AT_MOST, check_settled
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
from models.shared.tables import insert_all_new, insert_new
from models.shared.text import clean_line
from models.shared.topic_names import make_cluster_topic
from models.year.rules.steps import YearStep
from models.year.tables import StepDone

TITLE_AT_MOST = 200
NOTE_AT_MOST = 300


def begin_handover(
    session: Session, me: Actor, key: tuple[int, int], outgoing: int, incoming: int, now: datetime
) -> None:
    """Create the list that both heads confirm, once per cluster and year.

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
    if not made:
        return
    # The step was done while the unit was to stay head, or an earlier version let it be ticked.
    _reopen_step(session, cluster_id, year)
    handover_id = session.exec(
        select(Handover.id).where(Handover.cluster_id == cluster_id, Handover.year == year)
    ).one()
    rows = [
        {"handover_id": handover_id, "code": code, "title": "", "given": False, "note": ""}
        for code in ITEMS
    ]
    insert_all_new(session, HandoverItem, rows)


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


def mark_handed_over(
    session: Session, me: Actor, handover_id: int, places: Sequence[int], now: datetime, *,
    given: bool,
) -> None:  # fmt: skip
    """Mark lines of the list as handed over, or as not handed over.

    Who: anybody who speaks for the outgoing unit, whatever office it holds by now. When: before
    both units have confirmed. Does: a change withdraws the outgoing unit's confirmation; the same
    value again changes nothing. Refuses: NotForYou, NotYourCluster, HandoverDone,
    NoSuchHandoverLine.
    """
    row, items = _lock_own_handover(session, me, handover_id, now)
    lines = [_get_item(items, place) for place in places]
    wrong = [line for line in lines if line.given != given]
    for line in wrong:
        line.given = given
    if wrong:
        _mark_changed(session, me, row, now)


def set_line_notes(
    session: Session, me: Actor, handover_id: int, notes: Mapping[int, str], now: datetime
) -> None:
    """Set the notes of lines, such as why an item is not handed over; a dash clears a note.

    Who: anybody who speaks for the outgoing unit. When: before both units have confirmed. Refuses:
    NotForYou, NotYourCluster, HandoverDone, NoSuchHandoverLine, TextTooLong, HiddenCharacters,
    NothingTyped.
    """
    row, items = _lock_own_handover(session, me, handover_id, now)
    clean_notes = {place: clean_line(words, NOTE_AT_MOST) for place, words in notes.items()}
    before = [line.note for line in items]
    for place, words in clean_notes.items():
        _get_item(items, place).note = "" if words in {"-", "–"} else words
    if [line.note for line in items] != before:
        _mark_changed(session, me, row, now)


def add_line(session: Session, me: Actor, handover_id: int, title: str, now: datetime) -> None:
    """Append a custom line to the handover list; the same title again changes nothing.

    Who: anybody who speaks for the outgoing unit. When: before both units have confirmed. Refuses:
    NotForYou, NotYourCluster, HandoverDone, HandoverFull, TextTooLong, HiddenCharacters,
    NothingTyped.
    """
    row, items = _lock_own_handover(session, me, handover_id, now)
    words = clean_line(title, TITLE_AT_MOST)
    own = [line for line in items if line.code.startswith(OWN)]
    if words in {line.title for line in own}:
        return
    if len(own) >= OWN_AT_MOST:
        raise HandoverFull(OWN_AT_MOST)
    session.add(HandoverItem(handover_id=row.id, code=f"{OWN}{len(own)}", title=words))
    _mark_changed(session, me, row, now)


def _require_side(
    session: Session, me: Actor, row: Handover, unit_id: int, now: datetime
) -> int | None:
    """Return who signs for the unit; None if it has not joined and the actor stands in."""
    if speaks_for(me, row.cluster_id, unit_id):
        return me.person_id
    if find_absent_side(session, me, row, now) is None:
        raise NotForYou
    return None


def _lock_own_handover(
    session: Session, me: Actor, handover_id: int, now: datetime
) -> tuple[Handover, list[HandoverItem]]:
    row = load_handover(session, me, handover_id, lock=True)
    _require_side(session, me, row, row.outgoing_id, now)
    if row.incoming_at is not None:
        raise HandoverDone
    return row, list_handover_rows(session, row.id)


def _get_item(items: Sequence[HandoverItem], place: int) -> HandoverItem:
    if not 0 <= place < len(items):
        raise NoSuchHandoverLine(len(items))
    return items[place]


def _mark_changed(session: Session, me: Actor, row: Handover, now: datetime) -> None:
    """Raise the list's version, and withdraw the outgoing unit's confirmation."""
    row.version += 1
    if row.outgoing_at is not None:
        row.outgoing_by = row.outgoing_at = None
        _log_handover_change(session, me, row, "handover-taken-back", now)
        recheck_reminders(session, row.cluster_id, now)
    _refresh_screens(session, me, row)


# -- confirmations -----------------------------------------------------------------------------


def confirm_given(
    session: Session, me: Actor, handover_id: int, version: int, now: datetime
) -> None:
    """Confirm the list for the outgoing unit, and ask the incoming unit to confirm it.

    Who: anybody who speaks for the outgoing unit. When: each recorded thing is handed over or
    explained. A second time changes nothing. Refuses: NotForYou, NotYourCluster, HandoverChanged,
    HandoverOpen.
    """
    row = load_handover(session, me, handover_id, lock=True)
    signer = _require_side(session, me, row, row.outgoing_id, now)
    if version != row.version:
        raise HandoverChanged
    if row.outgoing_at is not None:
        return
    check_settled(list_handover_lines(session, row))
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
    freezes the list, writes the record, tells everybody and completes the calendar's step. A second
    time changes nothing. Refuses: NotForYou, NotYourCluster, HandoverChanged, HandoverOpen.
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
        "items": [
            {"code": line.code, "title": line.title, "given": line.given, "note": line.note}
            for line in list_handover_lines(session, row)
        ],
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
