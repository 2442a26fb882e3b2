"""Fill in a sheet, item by item or from an uploaded workbook.

A sheet is a unit's self-assessment in one period of scoring. An entry holds its answer and note for
one item of the criteria, and a target is an item's planned figure. A proxy entry is a whole sheet
that somebody else has entered on the unit's behalf.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from decimal import Decimal
from typing import Any

from sqlalchemy import bindparam
from sqlmodel import Session, select

from models.criteria.queries import LoadedCriteria, get_cached_table
from models.criteria.refusals import ResultNeeded
from models.criteria.rules.answers import (
    NOTE_LIMIT,
    Answer,
    deserialize_answer,
    keep_counts,
    serialize_answer,
)
from models.criteria.rules.items import check_answer, compute_item_points, parse_answer
from models.criteria.rules.plausibility import find_doubt
from models.criteria.rules.points import Totals
from models.criteria.rules.readings import list_readings
from models.criteria.rules.table import Item
from models.people.access import Actor
from models.people.outbox import invalidate_screens
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.period_helpers import log_change
from models.scoring.queries.sheet_deadlines import (
    check_item_due,
    compute_sheet_closing,
    count_days_late,
    is_sheet_closed,
)
from models.scoring.queries.sheets.evidence import find_items_lacking_evidence
from models.scoring.queries.sheets.sheet import (
    Loss,
    SheetRows,
    add_up_answers,
    find_last_answer,
    load_sheet_rows,
)
from models.scoring.refusals import (
    EnteredByProxy,
    NothingToUndo,
    PeriodOver,
    SheetHandedIn,
    UnknownItem,
    WorkbookAgain,
)
from models.scoring.rules.filled_table import needs_result
from models.scoring.rules.stages import hash_sheet_inputs
from models.scoring.tables import Entry, Period, Sheet, SheetState
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.shared.text import clean_lines
from models.shared.topic_names import make_board_topic, make_sheet_topic


@dataclass(frozen=True, slots=True)
class LockedSheet:
    """A sheet whose row is locked, with the person who is changing it. Also named `desk`."""

    session: Session
    me: Actor
    found: OpenSheet
    """The rows of the sheet and its period; `found.entry` is its proxy entry, if any."""
    loaded: LoadedCriteria
    """The criteria table."""
    targets: Mapping[str, Decimal | None]
    now: datetime

    @property
    def sheet(self) -> Sheet:
        """The sheet's row."""
        return self.found.sheet

    @property
    def period(self) -> Period:
        """The sheet's period."""
        return self.found.period

    @property
    def days(self) -> int:
        """How many days late the sheet is now; one that replaces a proxy entry keeps its days."""
        if self.sheet.state == SheetState.SUBMITTED:
            return self.sheet.late_days
        return count_days_late(self.sheet, self.period, self.now)

    def log(self, verb: str, **facts: Any) -> None:
        """Add a line about the sheet to the audit log."""
        log_change(self.session, self.me, self.period, verb, self.now, self.sheet, **facts)

    def announce(self, verb: str, **facts: Any) -> None:
        """Log a change that concerns only the sheet's own screens, and have them redrawn."""
        self.log(verb, **facts)
        invalidate_screens(self.session, make_sheet_topic(self.sheet.id), but=self.me.chat)


def lock_sheet_for_editing(
    session: Session, me: Actor, sheet_id: int, now: datetime
) -> LockedSheet:
    """Lock a sheet for changing, so that its totals stay correct.

    Who: anybody who speaks for the unit. When: it is not handed in and still accepted. Refuses:
    NotYourUnit, SheetHandedIn, PeriodOver.
    """
    open_sheet = access.load_own_sheet(session, me, sheet_id, get_local_date(now), lock=True)
    return require_editable_sheet(session, me, open_sheet, now)


def require_editable_sheet(
    session: Session, me: Actor, open_sheet: OpenSheet, now: datetime
) -> LockedSheet:
    """Return a sheet that is locked already with its table, if it can still be changed.

    Raises SheetHandedIn, EnteredByProxy, PeriodOver.
    """
    sheet = open_sheet.sheet
    period = open_sheet.period
    if sheet.state == SheetState.SUBMITTED:
        if not open_sheet.is_being_replaced:
            raise EnteredByProxy if open_sheet.entry else SheetHandedIn
    elif is_sheet_closed(sheet, period, now):
        raise PeriodOver(compute_sheet_closing(sheet, period))

    loaded = get_cached_table(session, period.criteria_set_id, open_sheet.content_hash)
    return LockedSheet(
        session=session, me=me, found=open_sheet, loaded=loaded, targets=open_sheet.targets, now=now
    )


def update_sheet_totals(desk: LockedSheet, rows: SheetRows | None = None) -> Totals:
    """Add up the sheet's answers, update its cached totals, and return the totals."""
    sheet = desk.sheet
    rows = rows or load_sheet_rows(desk.session, sheet.id)
    totals = add_up_answers(
        desk.loaded,
        rows.answers,
        desk.targets,
        desk.days,
        desk.period,
        sheet.computed,
        find_items_lacking_evidence(desk.loaded, rows.proofs),
    )

    has_proxy_totals = desk.found.entry and sheet.state == SheetState.SUBMITTED
    if not has_proxy_totals:
        sheet.answered = totals.answered
        sheet.countable = totals.countable
        sheet.points = totals.final
    return totals


# -- writing one entry -----------------------------------------------------------------------------


Stored = dict[str, Any]
"""An answer as JSON."""


def write_entry(
    desk: LockedSheet,
    code: str,
    entry: Entry | None,
    stored: Stored | None,
    text: str,
    verb: str,
    batch: int | None = None,
) -> Entry:
    """Write an item's answer and note as a new version, log it under `verb`, return the entry.

    `batch` marks a new answer as confirmed together with others.
    The caller updates totals and screens. Raises ItemOver.
    """
    if desk.found.entry is None:  # the unit may correct every item that was entered for it
        check_item_due(desk.loaded.items.get(code), desk.sheet, desk.period, desk.now)

    old = None if entry is None else _serialize_entry(entry)
    if entry is None:
        entry = Entry(sheet_id=desk.sheet.id, code=code, by=desk.me.person_id, at=desk.now)
        desk.session.add(entry)
    if stored != entry.answer:
        entry.batch = batch
    entry.answer = stored
    entry.note = text
    desk.sheet.handed_up_at = None  # a changed sheet must go to the unit's leader again
    entry.version += 1
    entry.by = desk.me.person_id
    entry.at = desk.now

    desk.log(verb, part=code, old=old, new=_serialize_entry(entry))
    return entry


def _serialize_entry(entry: Entry) -> dict[str, Any]:
    """Return what the audit log keeps of an entry."""
    fields = {"answer": entry.answer, "note": entry.note, "version": entry.version}
    if entry.batch:
        fields["batch"] = entry.batch
    return fields


def _get_answer(entry: Entry | None) -> Stored | None:
    return entry.answer if entry else None


def _get_note(entry: Entry | None) -> str:
    return entry.note if entry else ""


# -- answers and notes -----------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class SavedAnswer:
    """A saved answer: its item's code, and whether the item was answered before."""

    code: str
    had_one: bool
    rows: SheetRows | None = field(default=None, compare=False, repr=False)
    """The sheet as it was read after the answer, so that the next screen need not read it."""
    replaced: Answer | None = field(default=None, compare=False)
    """The answer that the item had before."""
    corrects_last: bool = field(default=False, compare=False)
    """It replaces the answer that the actor gave last."""


def record_answer(
    session: Session,
    me: Actor,
    sheet_id: int,
    key: str,
    text: str,
    expected_version: int | None,
    now: datetime,
) -> SavedAnswer:
    """Record a unit's answer to an item, given in the notation of `parse_answer`.

    Who: anybody who speaks for the unit. When: the sheet is not handed in and still accepted. Does:
    reads the text by the item's rule, replaces the earlier answer, works out points and totals,
    logs the change. Repeating the same answer changes nothing. `key` is the item's number or code,
    `expected_version` the entry's version that was on screen. Refuses: NotYourUnit, SheetHandedIn,
    PeriodOver, UnknownItem, ChangedMeanwhile, what `parse_answer` refuses.
    """
    locked = lock_sheet_for_editing(session, me, sheet_id, now)
    item = _find_item(locked, key)
    answer = parse_answer(item, text, locked.targets.get(item.code))

    entry = session.get(Entry, (sheet_id, item.code))
    return _store_answer(locked, item, entry, _merge_with_entry(entry, answer), expected_version)


def answer_if_clear(
    session: Session,
    me: Actor,
    sheet_id: int,
    key: str,
    text: str,
    expected_version: int | None,
    now: datetime,
    beside: int = 0,
) -> SavedAnswer | None:
    """Record a typed answer as `record_answer` does; return None if it needs a question first.

    A question is needed if the text has two readings or looks like a typo. Without
    `expected_version` the item is not on screen, and `key` was typed in the part of item number
    `beside`. A question is then also needed if the key is unclear, or the answer lowers the points.
    """
    locked = lock_sheet_for_editing(session, me, sheet_id, now)
    is_asked = expected_version is not None
    if not is_asked:
        meant = locked.loaded.list_meant(key, beside)
        if len(meant) != 1:
            return None
        key = str(locked.loaded.number_of[meant[0].code])
    item = _find_item(locked, key)
    target = locked.targets.get(item.code)
    reading, *other_readings = list_readings(item, text, target, is_asked=is_asked)
    if other_readings or find_doubt(item, reading, target):
        return None

    answer = parse_answer(item, reading, target)
    # The question asked for a result, so a bare number that cannot be one may be a slip.
    if is_asked and reading != text and answer.points is not None:
        return None

    entry = session.get(Entry, (sheet_id, item.code))
    if entry and not is_asked and _find_loss(locked, {item.code: entry}, key, reading):
        return None
    return _store_answer(locked, item, entry, _merge_with_entry(entry, answer), expected_version)


def _find_item(locked: LockedSheet, key: str) -> Item:
    item = locked.loaded.find_item(key)
    if item is None:
        raise UnknownItem(key)
    return item


def answer_many(
    session: Session, me: Actor, sheet_id: int, pairs: Sequence[tuple[str, str]], now: datetime
) -> list[tuple[str, str, Refusal]]:
    """Record (number or code, text) answers, and return the refused ones with their refusals.

    Works as `record_answer` for each, but adds the sheet up once. Raises NotYourUnit,
    SheetHandedIn, PeriodOver.
    """
    locked = lock_sheet_for_editing(session, me, sheet_id, now)
    entries = _load_entries(locked)

    refused = []
    for key, text in pairs:
        try:
            item = _find_item(locked, key)
            answer = parse_answer(item, text, locked.targets.get(item.code))
            entry = entries.get(item.code)
            stored = serialize_answer(_merge_with_entry(entry, answer))
            if entry is None or entry.answer != stored:
                entries[item.code] = write_entry(
                    locked, item.code, entry, stored, _get_note(entry), audit_verbs.ANSWERED
                )
        except Refusal as refusal:  # raised before anything is written
            refused.append((key, text, refusal))

    finish_entering(locked)
    return refused


_ENTRY = select(Entry).where(Entry.sheet_id == bindparam("sheet"), Entry.code == bindparam("code"))
"""Built once; `Session.get` would build it anew for every cell."""


def enter_answer(desk: LockedSheet, item: Item, text: str) -> bool:
    """Write a typed answer, or withdraw it with an empty text; return whether that is a change.

    Call `finish_entering` after a change. Raises ItemOver, and what `parse_answer` raises.
    """
    entry = desk.session.scalar(_ENTRY, {"sheet": desk.sheet.id, "code": item.code})
    stored = None
    if text:
        answer = parse_answer(item, text, desk.targets.get(item.code))
        stored = serialize_answer(_merge_with_entry(entry, answer))
    if stored == _get_answer(entry):
        return False

    write_entry(desk, item.code, entry, stored, _get_note(entry), audit_verbs.ANSWERED)
    return True


def enter_note(desk: LockedSheet, item: Item, text: str) -> bool:
    """Write an item's note, or remove it with an empty text; return whether that is a change.

    Call `finish_entering` after a change. Raises ItemOver, TextTooLong.
    """
    text = clean_lines(text, NOTE_LIMIT) if text.strip() else ""
    entry = desk.session.get(Entry, (desk.sheet.id, item.code))
    if text == _get_note(entry):
        return False

    write_entry(desk, item.code, entry, _get_answer(entry), text, audit_verbs.ANNOTATED)
    return True


def finish_entering(desk: LockedSheet) -> SheetRows:
    """Add the sheet up after any number of entries, have its screens redrawn, return its rows."""
    rows = load_sheet_rows(desk.session, desk.sheet.id)
    update_sheet_totals(desk, rows)
    invalidate_screens(
        desk.session,
        make_sheet_topic(desk.sheet.id),
        make_board_topic(desk.period.id),
        but=desk.me.chat,
    )
    return rows


def _load_entries(locked: LockedSheet) -> dict[str, Entry]:
    rows = locked.session.exec(select(Entry).where(Entry.sheet_id == locked.sheet.id))
    return {entry.code: entry for entry in rows}


def _merge_with_entry(entry: Entry | None, answer: Answer) -> Answer:
    if entry is None or entry.answer is None:
        return answer
    return keep_counts(deserialize_answer(entry.answer), answer)


def list_losses(
    session: Session, me: Actor, sheet_id: int, pairs: Sequence[tuple[str, str]], now: datetime
) -> tuple[Loss, ...]:
    """Return the answered items that these (number or code, text) answers would cost points.

    Saves nothing, and skips answers that cannot be parsed. Raises NotYourUnit, SheetHandedIn,
    PeriodOver.
    """
    locked = lock_sheet_for_editing(session, me, sheet_id, now)
    entries = _load_entries(locked)
    possible_losses = (_find_loss(locked, entries, key, text) for key, text in pairs)
    return tuple(loss for loss in possible_losses if loss is not None)


def _find_loss(
    locked: LockedSheet, entries: Mapping[str, Entry], key: str, text: str
) -> Loss | None:
    item = locked.loaded.find_item(key)
    entry = entries.get(item.code) if item else None
    if item is None or entry is None or entry.answer is None:
        return None

    target = locked.targets.get(item.code)
    try:
        answer = _merge_with_entry(entry, parse_answer(item, text, target))
    except Refusal:
        return None

    before = compute_item_points(
        item, deserialize_answer(entry.answer), assigned_target=target
    ).points
    after = compute_item_points(item, answer, assigned_target=target).points
    if before is None or after is None:  # the points depend on comparing all units
        return None
    return Loss(item.code, before, after) if after < before else None


def record_parsed_answer(
    session: Session,
    me: Actor,
    sheet_id: int,
    code: str,
    given: Answer,
    now: datetime,
    expected_version: int | None = None,
) -> SavedAnswer:
    """Record an already parsed answer, from a file or the demo, as `record_answer` does.

    Raises what `lock_sheet_for_editing` and `check_answer` raise, UnknownItem.
    """
    locked = lock_sheet_for_editing(session, me, sheet_id, now)
    item = _find_item(locked, code)
    check_answer(item, given, locked.targets.get(item.code))

    entry = session.get(Entry, (sheet_id, item.code))
    return _store_answer(locked, item, entry, given, expected_version)


def _store_answer(
    locked: LockedSheet,
    item: Item,
    entry: Entry | None,
    answer: Answer,
    expected_version: int | None,
) -> SavedAnswer:
    stored = serialize_answer(answer)
    saved = SavedAnswer(item.code, had_one=False)
    if entry is not None and entry.answer is not None:
        last = find_last_answer(locked.session, locked.sheet.id, locked.me.person_id, locked.now)
        is_last = last is not None and last.part == item.code and not entry.batch
        saved = SavedAnswer(
            item.code,
            had_one=True,
            replaced=deserialize_answer(entry.answer),
            corrects_last=is_last,
        )

    if entry is not None and entry.answer == stored:
        # A repeated press must lead to the same screen as the first.
        return replace(saved, had_one=expected_version != 0)
    access.check_expected_version(locked.session, locked.me, entry, expected_version, item.label)

    write_entry(locked, item.code, entry, stored, _get_note(entry), audit_verbs.ANSWERED)
    return replace(saved, rows=finish_entering(locked))


def set_note(
    session: Session, me: Actor, sheet_id: int, code: str, text: str, now: datetime
) -> None:
    """Set an item's note (*ghi chú*), or remove it with an empty text.

    Who: anybody who speaks for the unit. When: the sheet can be changed. Does: replaces the note,
    logs the change. Refuses: NotYourUnit, SheetHandedIn, PeriodOver, UnknownItem, TextTooLong.
    """
    locked = lock_sheet_for_editing(session, me, sheet_id, now)
    if code not in locked.loaded.items:
        raise UnknownItem(code)
    text = clean_lines(text, NOTE_LIMIT) if text.strip() else ""

    entry = session.get(Entry, (locked.sheet.id, code))
    write_entry(locked, code, entry, _get_answer(entry), text, audit_verbs.ANNOTATED)
    invalidate_screens(
        session, make_sheet_topic(sheet_id), make_board_topic(locked.period.id), but=me.chat
    )


def undo_answer(session: Session, me: Actor, sheet_id: int, audit_id: int, now: datetime) -> str:
    """Undo the actor's answer that is logged as `audit_id`, and return the item's code.

    Who: the person who gave it. When: nobody has changed the item since and the sheet can be
    changed. Does: restores the earlier answer as a new change. Refuses: NotYourUnit, SheetHandedIn,
    PeriodOver, NothingToUndo.
    """
    locked = lock_sheet_for_editing(session, me, sheet_id, now)
    change = session.get(Audit, audit_id)
    if (
        change is None
        or change.thing != f"sheet:{sheet_id}"
        or change.verb != audit_verbs.ANSWERED
        or change.person_id != me.person_id
    ):
        raise NothingToUndo
    entry = session.get(Entry, (locked.sheet.id, change.part))
    if entry is None or entry.version != change.new["version"]:
        raise NothingToUndo

    old = change.old or {}
    write_entry(
        locked,
        change.part,
        entry,
        old.get("answer"),
        entry.note,
        audit_verbs.UNDONE,
        old.get("batch"),
    )
    finish_entering(locked)
    return change.part


# -- workbook --------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class WantedEntry:
    """The answer and note that a workbook gives an item; None and an empty text clear them."""

    answer: Answer | None
    note: str

    @property
    def stored(self) -> Stored | None:
        """The answer as JSON."""
        return None if self.answer is None else serialize_answer(self.answer)


def apply_workbook(
    session: Session,
    me: Actor,
    sheet_id: int,
    changes: Mapping[str, WantedEntry],
    stamp: str,
    now: datetime,
) -> int:
    """Apply a workbook's answers and notes, all or none, and return how many items changed.

    Who: anybody who speaks for the unit. When: the sheet can be changed, and still has the hash
    (`stamp`) that it had when it was compared with the workbook. Does: logs every change as if it
    had been typed, and updates the totals. Repeating it changes nothing. Refuses: NotYourUnit,
    SheetHandedIn, PeriodOver, WorkbookAgain, UnknownItem, ResultNeeded, TextTooLong, what
    `check_answer` refuses.
    """
    locked = lock_sheet_for_editing(session, me, sheet_id, now)
    entries = _load_entries(locked)
    changed = {
        code: change
        for code, change in changes.items()
        if _differs_from_entry(entries.get(code), change)
    }
    if not changed:
        return 0
    if stamp != _hash_sheet(locked, entries):
        raise WorkbookAgain

    for code, wanted in changed.items():
        _apply_change(locked, code, entries.get(code), wanted)
    finish_entering(locked)
    return len(changed)


def _differs_from_entry(entry: Entry | None, wanted: WantedEntry) -> bool:
    return _get_answer(entry) != wanted.stored or _get_note(entry) != wanted.note


def _hash_sheet(locked: LockedSheet, entries: Mapping[str, Entry]) -> str:
    items = locked.loaded.items
    return hash_sheet_inputs(
        locked.sheet.id,
        locked.loaded.content_hash,
        {code: entry.version for code, entry in entries.items() if code in items},
        {code: target for code, target in locked.targets.items() if code in items},
    )


def _apply_change(locked: LockedSheet, code: str, entry: Entry | None, wanted: WantedEntry) -> None:
    item = locked.loaded.items.get(code)
    if item is None:
        raise UnknownItem(code)
    if wanted.answer is not None:
        check_answer(item, wanted.answer, locked.targets.get(code))
        if needs_result(item, wanted.answer):
            raise ResultNeeded
    if wanted.note:
        clean_lines(wanted.note, NOTE_LIMIT)  # called only to validate the note

    if wanted.stored != _get_answer(entry):
        entry = write_entry(
            locked, code, entry, wanted.stored, _get_note(entry), audit_verbs.ANSWERED
        )
    if wanted.note != _get_note(entry):
        write_entry(locked, code, entry, _get_answer(entry), wanted.note, audit_verbs.ANNOTATED)
