"""Enter a sheet on a unit's behalf (*nhập thay*); the unit confirms or replaces it."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any, Self

from sqlmodel import Session

from models.criteria.rules.answers import Answer, deserialize_answer, serialize_answer
from models.criteria.rules.items import check_answer
from models.criteria.rules.kinds.rule import Compared
from models.people.access import Actor
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.period_helpers import (
    list_period_heads,
    list_period_topics,
    list_sheet_people,
)
from models.scoring.actions.score_table.review import find_represented_unit, note_item
from models.scoring.actions.score_table.versions import begin_version
from models.scoring.actions.sheets.approval import require_approval
from models.scoring.actions.sheets.sheet import (
    LockedSheet,
    lock_sheet_for_editing,
    update_sheet_totals,
    write_entry,
)
from models.scoring.actions.sheets.sheet_files import Files, set_files
from models.scoring.actions.sheets.submission import (
    announce_last_sheet,
    compute_leaders,
    keep_submission,
)
from models.scoring.actions.sheets.superseding import (
    note_overwritten_changes,
    read_changed_items,
    retire_entry,
)
from models.scoring.queries.period import is_of_periods
from models.scoring.queries.sheets.proxy import list_files
from models.scoring.queries.sheets.sheet import (
    SheetDetails,
    load_own_sheet_details,
    load_sheet_status,
    load_sheet_table,
    preview_entry,
)
from models.scoring.refusals import (
    ComesOfPeriods,
    ProxyChanged,
    ReceivedDayNeeded,
    SheetEmpty,
    UnknownItem,
    WrongStage,
)
from models.scoring.rules.filled_table import needs_result
from models.scoring.rules.proxy import Proxy, ProxyEntry
from models.scoring.rules.stages import Stage
from models.scoring.tables import Appraisal, ProxySheet, SheetState
from models.scoring.visibility import build_reader
from models.shared import audit_verbs
from models.shared.dates import get_local_date
from models.shared.topic_names import make_sheet_topic


@dataclass(frozen=True, slots=True)
class Received:
    """A sheet as it reached the head: answers by the code of an item, a part or the whole."""

    answers: Mapping[str, Answer]
    on: date
    files: Files = field(default_factory=dict)
    notes: Mapping[str, str] = field(default_factory=dict)

    @classmethod
    def deserialize(cls, data: Mapping[str, Any]) -> Self:
        """Read what `serialize` has returned."""
        answers = {code: deserialize_answer(answer) for code, answer in data["answers"].items()}
        return cls(answers, date.fromisoformat(data["on"]), data["files"], data["notes"])


def preview_sheet(
    session: Session, me: Actor, open_sheet: OpenSheet, received: Received, now: datetime
) -> SheetDetails:
    """Return the view of the sheet as `enter_sheet` would leave it, without saving anything.

    Raises ComesOfPeriods, ReceivedDayNeeded.
    """
    if is_of_periods(open_sheet.period):
        raise ComesOfPeriods
    year = min(open_sheet.period.year, get_local_date(open_sheet.period.opened_at).year)
    if not date(year, 1, 1) <= received.on <= get_local_date(now):
        raise ReceivedDayNeeded(year)
    proxy = Proxy(
        number=0,
        person_id=me.person_id,
        by=me.name,
        at=now,
        received_on=received.on,
        confirmed_by="",
        replacing=False,
    )
    return preview_entry(
        session, open_sheet, ProxyEntry(proxy, received.answers, received.notes), now
    )


def enter_sheet(
    session: Session,
    me: Actor,
    sheet_id: int,
    received: Received,
    expected_number: int,
    now: datetime,
) -> None:
    """Hand a sheet in for a unit, or correct entry number `expected_number` (0: there was none).

    Who: the head or secretary, for another unit. When: the unit has handed in nothing itself and
    the score table is not agreed. Does: stores answers and originals apart from the unit's draft,
    counts lateness by the day received, issues a receipt, tells the unit and the head. Refuses:
    what `load_proxy_sheet`, `preview_sheet`, `check_answer` and `retire_entry` refuse,
    ProxyChanged, SheetEmpty, UnknownItem, SheetFilesFull.
    """
    open_sheet = _lock_sheet(session, me, sheet_id, expected_number, now)
    sheet = open_sheet.sheet
    view = preview_sheet(session, me, open_sheet, received, now)
    if not received.answers:
        raise SheetEmpty
    for code, answer in received.answers.items():
        if code not in view.items:
            raise UnknownItem(code)
        check_answer(view.items[code].item, answer, open_sheet.targets.get(code))
    answers = {code: serialize_answer(answer) for code, answer in received.answers.items()}
    entries = {
        code: {"answer": answers.get(code), "note": state.note, "points": str(state.points)}
        for code, state in view.items.items()
    }
    changed = read_changed_items(session, open_sheet)
    is_correction = open_sheet.entry is not None
    if open_sheet.entry:
        retire_entry(session, me, open_sheet, entries, view.items, now)
    desk = LockedSheet(
        session=session,
        me=me,
        found=open_sheet,
        loaded=view.loaded,
        targets=open_sheet.targets,
        now=now,
    )
    receipt = keep_submission(desk, view.totals, entries, view.status.late_days)
    session.add(
        ProxySheet(
            sheet_id=sheet_id,
            answers=answers,
            notes=dict(received.notes),
            number=receipt.number,
            received_on=received.on,
            by=me.person_id,
            at=now,
            replacing=open_sheet.is_being_replaced,
        )
    )
    set_files(session, me, open_sheet, received.files, now, by_proxy=True)
    if open_sheet.period.stage is Stage.REVIEW:
        _accept_as_entered(desk, view)
    new = {"receipt": receipt.receipt, "points": str(sheet.points), "on": received.on.isoformat()}
    note_item(session, me, open_sheet, audit_verbs.PROXY_ENTERED, "", now, new=new)
    people = _list_concerned(session, me, open_sheet, now)
    enqueue_letters(
        session,
        now,
        "proxy-entered",
        receipt.receipt,
        people,
        sheet=sheet_id,
        number=receipt.number,
    )
    if not is_correction:
        announce_last_sheet(session, me, open_sheet.period, now)
    _update_period(session, me, open_sheet, now)
    note_overwritten_changes(session, open_sheet, changed, now)


def _accept_as_entered(desk: LockedSheet, view: SheetDetails) -> None:
    """Accept an appraiser's own entry as appraised, since appraisal ended when the table opened."""
    session = desk.session
    sheet = desk.sheet
    if not build_reader(session, desk.me, desk.period, get_local_date(desk.now)).may_appraise(
        sheet
    ):
        return
    for code, working in view.totals.workings.items():
        if session.get(Appraisal, (sheet.id, code)) is None:
            unscored = working.not_assigned or isinstance(view.items[code].item.rule, Compared)
            session.add(
                Appraisal(
                    sheet_id=sheet.id,
                    code=code,
                    points=None if unscored else working.points,
                    by=desk.me.person_id,
                    unit_id=find_represented_unit(desk.me, desk.period),
                    at=desk.now,
                )
            )


def remove_entry(
    session: Session, me: Actor, sheet_id: int, expected_number: int, now: datetime
) -> None:
    """Remove proxy entry number `expected_number`, so that the unit's sheet is no longer submitted.

    Who: the head or secretary. When: the score table is not agreed. Does: brings back the unit's
    draft, tells the unit and the head. Refuses: what `load_proxy_sheet` and `retire_entry` refuse,
    ProxyChanged.
    """
    open_sheet = _lock_sheet(session, me, sheet_id, expected_number, now)
    if open_sheet.entry is None:
        raise ProxyChanged
    discard_entry(session, me, open_sheet, now)


def move_entry(
    session: Session,
    me: Actor,
    source: tuple[int, int],
    target: tuple[int, int],
    now: datetime,
) -> None:
    """Move an entry to the unit that it came from; if that one has an entry too, exchange them.

    `source` and `target` are a sheet's id with the number of the entry that was seen, or 0.
    Who: the head or secretary. When: both sheets are of one period, whose table is not agreed.
    Does: points, notes, day and originals move; appraisals do not. Both units are told. Refuses:
    what `enter_sheet` and `remove_entry` refuse.
    """
    first, second = (_lock_sheet(session, me, *sheet, now) for sheet in (source, target))
    if first.entry is None or first.period.id != second.period.id or source[0] == target[0]:
        raise ProxyChanged
    moves = [
        (to.sheet.id, _read_received(session, origin.sheet.id, origin.entry))
        for origin, to in ((first, second), (second, first))
        if origin.entry
    ]
    for opened in (first, second):
        if opened.entry:
            discard_entry(session, me, opened, now)
    for sheet_id, received in moves:
        enter_sheet(session, me, sheet_id, received, 0, now)


def _read_received(session: Session, sheet_id: int, entry: ProxyEntry) -> Received:
    files = {file.sha256: file.name for file in list_files(session, sheet_id) if file.by_proxy}
    return Received(entry.answers, entry.proxy.received_on, files, entry.notes)


def discard_entry(session: Session, me: Actor, open_sheet: OpenSheet, now: datetime) -> None:
    """Remove the proxy entry of a locked sheet, restore the unit's draft, and send notices.

    The caller has checked the right. Raises what `retire_entry` raises.
    """
    changed = read_changed_items(session, open_sheet)
    retire_entry(session, me, open_sheet, {}, (), now)
    set_files(session, me, open_sheet, {}, now, by_proxy=True)
    sheet = open_sheet.sheet
    sheet.state = SheetState.DRAFT
    sheet.late_days = 0
    sheet.computed = {}
    loaded = load_sheet_table(session, open_sheet, draft=True)
    update_sheet_totals(
        LockedSheet(
            session=session,
            me=me,
            found=open_sheet,
            loaded=loaded,
            targets=open_sheet.targets,
            now=now,
        )
    )
    people = _list_concerned(session, me, open_sheet, now)
    enqueue_letters(
        session,
        now,
        "proxy-removed",
        f"{sheet.id}:{open_sheet.entry_number}",
        people,
        sheet=sheet.id,
    )
    _update_period(session, me, open_sheet, now)
    note_overwritten_changes(session, open_sheet, changed, now)


def confirm_entry(
    session: Session, me: Actor, sheet_id: int, expected_number: int, now: datetime
) -> None:
    """Confirm that proxy entry number `expected_number` is what the unit sent.

    Who: whoever may hand in the unit's sheet. When: the score table is not agreed. Does: records
    the first person to confirm, and ends a replacement that was begun. Refuses: NotYourUnit,
    ProxyChanged, WrongStage, LeaderApproves.
    """
    open_sheet, row = _lock_own_entry(session, me, sheet_id, now)
    if row.number != expected_number:
        raise ProxyChanged
    require_approval(session, me, open_sheet, now)
    if row.confirmed_by is None:
        row.confirmed_by = me.person_id
        row.replacing = False
        note_item(
            session, me, open_sheet, "proxy-confirmed", "", now, new={"number": expected_number}
        )
        _refresh_sheet(session, me, open_sheet)


def begin_replacing(session: Session, me: Actor, sheet_id: int, now: datetime) -> None:
    """Open the unit's own draft; the proxy entry counts until that is handed in.

    Who: anybody who speaks for the unit. When: until the score table is opened; after confirming,
    until the deadline. Does: an empty draft starts with the entry's item answers. Refuses:
    NotYourUnit, ProxyChanged, WrongStage.
    """
    open_sheet, row = _lock_own_entry(session, me, sheet_id, now)
    if open_sheet.entry is None or not load_sheet_status(open_sheet, now).replaceable:
        raise WrongStage(open_sheet.period.stage)
    row.replacing = True
    row.confirmed_by = None
    note_item(session, me, open_sheet, "proxy-replacing", "", now)
    _refresh_sheet(session, me, open_sheet)
    if any(
        state.version for state in load_own_sheet_details(session, me, sheet_id, now).items.values()
    ):
        return
    desk = lock_sheet_for_editing(session, me, sheet_id, now)
    for code, answer in open_sheet.entry.answers.items():
        item = desk.loaded.items.get(code)
        if item and not needs_result(item, answer):
            write_entry(
                desk,
                code,
                None,
                serialize_answer(answer),
                row.notes.get(code, ""),
                audit_verbs.ANSWERED,
            )


def keep_entry(session: Session, me: Actor, sheet_id: int, now: datetime) -> None:
    """Stop replacing the proxy entry, without confirming it.

    Who: anybody who speaks for the unit. Does: puts the draft aside. Refuses: NotYourUnit,
    ProxyChanged, WrongStage.
    """
    open_sheet, row = _lock_own_entry(session, me, sheet_id, now)
    row.replacing = False
    open_sheet.sheet.handed_up_at = None
    _refresh_sheet(session, me, open_sheet)


def _lock_sheet(
    session: Session, me: Actor, sheet_id: int, expected_number: int, now: datetime
) -> OpenSheet:
    # The same locks as the unit's own submission takes, so whoever comes second sees the first.
    access.hold_period(session, sheet_id, alone=True)
    open_sheet = access.load_proxy_sheet(session, me, sheet_id, get_local_date(now), lock=True)
    if expected_number != open_sheet.entry_number:
        raise ProxyChanged
    return open_sheet


def _lock_own_entry(
    session: Session, me: Actor, sheet_id: int, now: datetime
) -> tuple[OpenSheet, ProxySheet]:
    access.hold_period(session, sheet_id)
    open_sheet = access.load_own_sheet(session, me, sheet_id, get_local_date(now), lock=True)
    if open_sheet.entry is None:
        raise ProxyChanged
    if open_sheet.period.stage.is_fixed:
        raise WrongStage(open_sheet.period.stage)
    return open_sheet, session.get_one(ProxySheet, sheet_id)


def _list_concerned(session: Session, me: Actor, open_sheet: OpenSheet, now: datetime) -> list[int]:
    """List the unit's people, and the head's if somebody else acts."""
    heads = list_period_heads(session, open_sheet.period, now)
    people = list_sheet_people(session, open_sheet, now)
    return sorted({*people, *(() if me.person_id in heads else heads)})


def _update_period(session: Session, me: Actor, open_sheet: OpenSheet, now: datetime) -> None:
    period = open_sheet.period
    if period.stage is not Stage.SCORING:
        compute_leaders(session, period, now)
    if period.stage is Stage.REVIEW:
        begin_version(session, period, now)
    _refresh_sheet(session, me, open_sheet)
    recheck_reminders(session, period.cluster_id, now)


def _refresh_sheet(session: Session, me: Actor, open_sheet: OpenSheet) -> None:
    """Have the sheet read again in this transaction, and every card that shows it redrawn."""
    access.forget_sheets(session)
    topics = list_period_topics(open_sheet.period)
    invalidate_screens(session, make_sheet_topic(open_sheet.sheet.id), *topics, but=me.chat)
