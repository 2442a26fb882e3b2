"""Attach evidence to an item, describe its decision, move it or remove it.

A file that could belong to two items is stored under one, and can then be moved. The person is
asked first only on a list of items, where many could fit. The audit log tells which files were just
sent, so an album of photos moves together on every channel.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import update
from sqlmodel import Session, col, select

from models.criteria.rules.answers import NOTE_LIMIT
from models.people.access import Actor
from models.people.outbox import invalidate_screens
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.period_helpers import log_change
from models.scoring.actions.sheets.sheet import (
    LockedSheet,
    require_editable_sheet,
    update_sheet_totals,
)
from models.scoring.queries.sheet_deadlines import check_item_due
from models.scoring.queries.sheets.sheet import load_sheet_table
from models.scoring.refusals import EvidenceFull, EvidenceGone, SheetHandedIn, UnknownItem
from models.scoring.rules.captions import shorten_caption
from models.scoring.rules.evidence import (
    PIECES_AT_MOST,
    Decision,
    accepts_late_evidence,
    clean_file_name,
    get_link_host,
    hash_link,
    make_decision_key,
    names_document,
    parse_decision,
    parse_link,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import Entry, Evidence, EvidenceKind, SheetState
from models.shared import audit_verbs
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.shared.tables import select_columns
from models.shared.text import clean_lines, says_something
from models.shared.topic_names import make_board_topic, make_sheet_topic


@dataclass(frozen=True, slots=True)
class NewEvidence:
    """Evidence to attach: a file stored under `sha256`, or a link that `sha256` identifies."""

    kind: EvidenceKind
    sha256: str
    name: str = ""
    size: int = 0
    url: str = ""
    album: str = ""
    """An id that is shared by all the evidence which one receipt confirms; empty if it is alone."""


@dataclass(frozen=True, slots=True)
class AttachedEvidence:
    """Evidence that is attached to an item. `new` is False if it was there already."""

    evidence_id: int
    code: str
    kind: EvidenceKind
    sha256: str
    name: str
    size: int
    new: bool


def attach_file(
    session: Session,
    me: Actor,
    sheet_id: int,
    code: str,
    given: NewEvidence,
    caption: str,
    now: datetime,
) -> AttachedEvidence:
    """Attach a file to an item; `caption` names its decision, or is stored as its description.

    Who: anybody who speaks for the unit. When: the sheet is not handed in and still accepted; for
    some items also afterwards (`accepts_late_evidence`). Does: stores the evidence and updates the
    totals, as the item may score nothing without it. Late evidence changes no points, but is
    pointed out to the appraiser. The same file on the same item changes nothing. Refuses:
    NotYourUnit, SheetHandedIn, PeriodOver, UnknownItem, EvidenceFull.
    """
    open_sheet, desk = _open_sheet(session, me, sheet_id, code, now)
    attached = add_evidence(session, me, open_sheet, code, given, caption, now, later=desk is None)
    if desk is not None:
        _update_totals(desk, code)
    elif attached.new:
        _flag_for_review(session, open_sheet, code, now)
    return attached


def _open_sheet(
    session: Session, me: Actor, sheet_id: int, code: str, now: datetime
) -> tuple[OpenSheet, LockedSheet | None]:
    """Lock the sheet, and return it with its desk; with None if it only takes late evidence."""
    access.hold_period(session, sheet_id)
    open_sheet = access.load_own_sheet(session, me, sheet_id, get_local_date(now), lock=True)
    sheet = open_sheet.sheet
    period = open_sheet.period
    item = load_sheet_table(session, open_sheet, draft=True).items.get(code)
    handed_in = sheet.state == SheetState.SUBMITTED
    told = sheet.appraised_at is not None
    handed_in = handed_in and not open_sheet.is_being_replaced
    if item is not None and accepts_late_evidence(
        item, period.stage, handed_in=handed_in, told=told
    ):
        return open_sheet, None
    return open_sheet, require_editable_sheet(session, me, open_sheet, now)


def attach_link(
    session: Session, me: Actor, sheet_id: int, code: str, typed: str, now: datetime
) -> AttachedEvidence:
    """Attach a link to an item, as `attach_file` does a file. It is shown and never fetched.

    Raises what `attach_file` and `parse_link` raise.
    """
    url = parse_link(typed)
    return attach_file(
        session,
        me,
        sheet_id,
        code,
        NewEvidence(EvidenceKind.LINK, hash_link(url), url=url),
        "",
        now,
    )


def add_evidence(
    session: Session,
    me: Actor,
    open_sheet: OpenSheet,
    code: str,
    given: NewEvidence,
    caption: str,
    now: datetime,
    *,
    later: bool = False,
) -> AttachedEvidence:
    """Store evidence for an item of a locked sheet, log it, and invalidate its screens.

    The caller has checked the right and the stage. `later` marks evidence added after submission,
    which does not count for the submitted points. Raises UnknownItem, ItemOver, EvidenceFull.
    """
    sheet = open_sheet.sheet
    period = open_sheet.period
    item = load_sheet_table(session, open_sheet, draft=not later).items.get(code)
    if item is None:
        raise UnknownItem(code)
    if not later and open_sheet.entry is None:
        check_item_due(item, sheet, period, now)
    standing = _list_current_evidence(session, sheet.id, code)
    same = next((row for row in standing if row.sha256 == given.sha256), None)
    if same is not None:
        if same.later and not later:
            same.later = False
            _flag_for_review(session, open_sheet, code, now)
        if same.later == later and _keep_caption(same, caption, now):  # what is handed in stays
            _log_evidence_change(
                session,
                me,
                open_sheet,
                same,
                audit_verbs.EVIDENCE_DESCRIBED,
                now,
                new=_serialize_for_audit(same),
            )
        return _describe_attachment(same, new=False)
    if len(standing) >= PIECES_AT_MOST:
        raise EvidenceFull(PIECES_AT_MOST)
    row = Evidence(
        sheet_id=sheet.id,
        code=code,
        kind=given.kind,
        sha256=given.sha256,
        name=clean_file_name(given.name),
        size=given.size,
        url=given.url,
        later=later,
        by=me.person_id,
        at=now,
    )
    _keep_caption(row, caption, now)
    session.add(row)
    session.flush()  # the screen that follows names the piece by its id
    verb = (
        audit_verbs.EVIDENCE_LINKED
        if given.kind is EvidenceKind.LINK
        else audit_verbs.EVIDENCE_ATTACHED
    )
    album = {"album": given.album} if given.album else {}
    _log_evidence_change(
        session, me, open_sheet, row, verb, now, new=_serialize_for_audit(row) | album
    )
    if not later:
        _flag_for_review(session, open_sheet, code, now)
    return _describe_attachment(row, new=True)


def _keep_caption(row: Evidence, caption: str, now: datetime) -> bool:
    """Store a caption as the decision that it names, or as text; return whether that is new.

    One that names a document without its issuer is stored as both.
    """
    if not says_something(caption):
        return False
    before = (row.doc_key, row.issuer, row.caption)
    needs_issuer = bool(row.issuer) or not names_document(caption)
    try:
        decision = parse_decision(caption, get_local_date(now), needs_issuer=needs_issuer)
    except Refusal:
        decision = None
    if decision:
        _set_decision(row, decision)
    if not (decision and decision.issuer):
        row.caption = clean_lines(shorten_caption(caption), NOTE_LIMIT)
    return before != (row.doc_key, row.issuer, row.caption)


def _flag_for_review(session: Session, open_sheet: OpenSheet, code: str, now: datetime) -> None:
    """Show whoever has already scored an item that its evidence has changed since."""
    entry = session.get(Entry, (open_sheet.sheet.id, code))
    if entry is not None and open_sheet.period.stage is Stage.APPRAISAL:
        entry.at = now


def describe_evidence(
    session: Session, me: Actor, evidence_id: int, decision: Decision, now: datetime
) -> str:
    """Record which decision a piece of evidence is, and return its item's code.

    Who: anybody who speaks for the unit. When: as `attach_file`; after submission, only for
    evidence added since. Does: stores the number, date and issuer that identify the decision.
    Repeating it changes nothing. Refuses: EvidenceGone, NotYourUnit, SheetHandedIn, PeriodOver.
    """
    open_sheet, _, row = _lock_evidence(session, me, evidence_id, now)
    if (row.doc_number, row.doc_on, row.issuer) != (
        decision.number,
        decision.on,
        decision.issuer,
    ):
        old = _serialize_for_audit(row)
        _set_decision(row, decision)
        _log_evidence_change(
            session,
            me,
            open_sheet,
            row,
            audit_verbs.EVIDENCE_DESCRIBED,
            now,
            old=old,
            new=_serialize_for_audit(row),
        )
    return row.code


def remove_evidence(session: Session, me: Actor, evidence_id: int, now: datetime) -> str:
    """Remove evidence from its item, and return the item's code.

    Who: anybody who speaks for the unit. When: as `describe_evidence`. Does: hides it and stops
    counting it; its row stays. Refuses: EvidenceGone, NotYourUnit, SheetHandedIn, PeriodOver.
    """
    open_sheet, desk, row = _lock_evidence(session, me, evidence_id, now)
    row.removed_at = now
    row.removed_by = me.person_id
    _log_evidence_change(
        session,
        me,
        open_sheet,
        row,
        audit_verbs.EVIDENCE_REMOVED,
        now,
        old=_serialize_for_audit(row),
    )
    _flag_for_review(session, open_sheet, row.code, now)
    if desk is not None:
        _update_totals(desk, row.code)
    return row.code


def move_evidence(
    session: Session, me: Actor, evidence_id: int, code: str, now: datetime, album: str
) -> AttachedEvidence:
    """Move evidence, with its decision and caption, to another item of its sheet.

    It is attached there and removed here, so that both items' history and points follow. There it
    belongs to `album`. Who may, when, and what is raised: as `attach_file` and `remove_evidence`.
    """
    _, _, row = _lock_evidence(session, me, evidence_id, now)
    if row.code == code:
        return _describe_attachment(row, new=False)
    given = NewEvidence(row.kind, row.sha256, row.name, row.size, row.url, album)
    moved = attach_file(session, me, row.sheet_id, code, given, row.caption or "", now)
    if row.doc_on is not None:
        describe_evidence(
            session, me, moved.evidence_id, Decision(row.doc_number, row.doc_on, row.issuer), now
        )
    remove_evidence(session, me, evidence_id, now)
    return moved


def list_sent_together(session: Session, me: Actor, first_id: int, last_id: int) -> list[int]:
    """Return the ids of the actor's evidence from one piece to another of the same item."""
    last = session.get(Evidence, last_id)
    if last is None or not first_id:
        return [last_id]
    earlier = [
        row.id
        for row in _list_current_evidence(session, last.sheet_id, last.code)
        if first_id <= row.id < last_id and row.by == me.person_id
    ]
    return [*sorted(earlier), last_id]


def include_late_evidence(session: Session, sheet_id: int) -> None:
    """Make late evidence count like the rest, because the sheet is to be submitted again.

    The caller has locked the sheet.
    """
    standing = col(Evidence.later) & col(Evidence.removed_at).is_(None)
    session.execute(
        update(Evidence).where(col(Evidence.sheet_id) == sheet_id, standing).values(later=False)
    )


def _lock_evidence(
    session: Session, me: Actor, evidence_id: int, now: datetime
) -> tuple[OpenSheet, LockedSheet | None, Evidence]:
    """Lock the evidence's sheet, then read the evidence: a colleague may just have removed it."""
    query = select_columns(Evidence.sheet_id, Evidence.code).where(col(Evidence.id) == evidence_id)
    known = session.execute(query).one_or_none()
    if known is None:
        raise EvidenceGone
    open_sheet, desk = _open_sheet(session, me, known.sheet_id, known.code, now)
    row = session.get_one(Evidence, evidence_id, populate_existing=True)
    if row.removed_at is not None:
        raise EvidenceGone
    if desk is None and not row.later:
        raise SheetHandedIn
    return open_sheet, desk, row


def _list_current_evidence(session: Session, sheet_id: int, code: str) -> list[Evidence]:
    query = select(Evidence).where(
        Evidence.sheet_id == sheet_id, Evidence.code == code, col(Evidence.removed_at).is_(None)
    )
    return list(session.exec(query).all())


def _update_totals(desk: LockedSheet, code: str) -> None:
    """Update the sheet's totals if the item's points depend on evidence."""
    if code in desk.loaded.evidence_required:
        update_sheet_totals(desk)


def _set_decision(row: Evidence, decision: Decision) -> None:
    row.doc_number = decision.number
    row.doc_on = decision.on
    row.issuer = decision.issuer
    row.doc_key = make_decision_key(decision.number, decision.on)


def _describe_attachment(row: Evidence, *, new: bool) -> AttachedEvidence:
    return AttachedEvidence(
        evidence_id=row.id,
        code=row.code,
        kind=row.kind,
        sha256=row.sha256,
        name=row.name,
        size=row.size,
        new=new,
    )


def _serialize_for_audit(row: Evidence) -> dict[str, Any]:
    """Return the details of a piece of evidence that go into the audit log."""
    kept = {"evidence": row.id, "name": row.name or get_link_host(row.url)}
    return kept | ({"number": row.doc_number} if row.doc_number else {})


def _log_evidence_change(
    session: Session,
    me: Actor,
    open_sheet: OpenSheet,
    row: Evidence,
    verb: str,
    now: datetime,
    **change: Any,
) -> None:
    sheet = open_sheet.sheet
    period = open_sheet.period
    log_change(session, me, period, verb, now, sheet, part=row.code, **change)
    invalidate_screens(
        session, make_sheet_topic(sheet.id), make_board_topic(period.id), but=me.chat
    )
