"""Load a unit's sheet for its screens, and the history of its items."""

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from decimal import Decimal
from typing import Any, Self

from sqlalchemy import Row, Text, bindparam, cast, func
from sqlmodel import Session, col

from models.criteria.queries import LoadedCriteria, get_cached_table, restrict_to_items
from models.criteria.rules.answers import Answer, deserialize_answer, parse_stored_answer
from models.criteria.rules.items import is_complete
from models.criteria.rules.kinds.rule import Working
from models.criteria.rules.points import Totals, compute_late_points, find_lateness_rule, sum_sheet
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.people.access import Actor, Right, holds_right
from models.people.tables import Person
from models.scoring.access import OpenSheet, load_own_sheet
from models.scoring.queries.period import PeriodState, build_period_state
from models.scoring.queries.sheet_deadlines import (
    count_days_late,
    find_missed_deadline,
    get_lateness_start,
    get_sheet_deadline,
    is_sheet_closed,
)
from models.scoring.queries.sheets.evidence import (
    NO_PROOF,
    EvidenceCounts,
    Piece,
    count_evidence,
    find_items_lacking_evidence,
    list_evidence_pieces,
)
from models.scoring.queries.sheets.midyear import MidyearEntry, load_midyear
from models.scoring.queries.sheets.proxy import adapt_table, list_files, select_handed_in
from models.scoring.rules.evidence import accepts_late_evidence, asks_decision
from models.scoring.rules.proxy import Proxy, ProxyEntry
from models.scoring.rules.stages import Stage
from models.scoring.tables import CrossTask, Entry, Period, Sheet, SheetState, Submission
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.shared.points import ZERO
from models.shared.tables import fetch_prepared, select_columns

UNDO_OFFERED = timedelta(minutes=10)
"""How long after a change the undo button is offered."""
NOTHING_COMPUTED: Mapping[str, str] = {}


@dataclass(frozen=True, slots=True)
class ItemState:
    """One item of a sheet. `version` is 0 until it is first answered."""

    item: Item
    number: int
    part: str
    answer: Answer | None
    complete: bool
    points: Decimal | None
    note: str
    version: int
    by: str
    at: datetime | None
    target: Decimal | None
    """The target that the head has assigned to this unit."""
    not_assigned: bool
    """The head has recorded that this unit is not given this target."""
    proof: EvidenceCounts = NO_PROOF
    unproven: bool = False
    """Answered with something that counts, but without the evidence that it needs: 0 points."""
    batch: int | None = None
    """Shared by the answers that one press has confirmed together."""
    declared_none: bool = False
    """A bonus or penalty without an answer, after the unit has said that it has no further one."""

    @classmethod
    def make_unanswered(cls, item: Item, *, number: int = 0, part: str = "") -> Self:
        """Return an item as it stands on a sheet that has neither an answer nor a target for it."""
        return cls(
            item=item,
            number=number,
            part=part,
            answer=None,
            complete=False,
            points=None,
            note="",
            version=0,
            by="",
            at=None,
            target=None,
            not_assigned=False,
        )


@dataclass(frozen=True, slots=True)
class Receipt:
    """A sheet's latest submission that is not withdrawn."""

    receipt: str
    at: datetime
    by: str
    points: Decimal
    late_days: int
    late_points: Decimal


@dataclass(frozen=True, slots=True)
class Undo:
    """The actor's last change, if nobody has changed that item since."""

    audit_id: int
    code: str
    batch: int | None = None
    """Set if the change has confirmed several items together."""


@dataclass(frozen=True, slots=True)
class Loss:
    """An item that a new answer would give fewer points."""

    code: str
    before: Decimal
    after: Decimal


@dataclass(frozen=True, slots=True)
class SheetStatus:
    """A sheet without its items: enough for a home card and a receipt."""

    sheet_id: int
    period: PeriodState
    unit_id: int
    unit_name: str
    state: SheetState
    due_at: datetime
    answered: int
    countable: int
    points: Decimal
    returned_why: str
    late_days: int
    late_points: Decimal
    editable: bool
    withdrawable: bool = False
    """Handed in, and its unit can still take it back."""
    told: bool = False
    """The unit has been told how the sheet is appraised."""
    handed_up_at: datetime | None = None
    """When it was sent to the unit's leader for approval."""
    handed_back_why: str = ""
    """Why the leader gave it back."""
    proxy: Proxy | None = None
    """Who entered it on the unit's behalf."""
    replaceable: bool = False
    """The unit can still hand in a sheet of its own in place of the proxy entry."""
    replaces: Proxy | None = None
    """In a unit's own draft: the entry that counts until the draft is handed in."""


@dataclass(frozen=True, slots=True)
class SheetDetails:
    """A sheet with its items, totals and receipt."""

    status: SheetStatus
    loaded: LoadedCriteria
    items: Mapping[str, ItemState]
    totals: Totals
    receipt: Receipt | None
    undo: Undo | None = None
    totals_only: bool = False
    """Some of the items stand for a whole part, of which only the total is known."""
    files: int = 0
    """How many originals and signed copies came with the sheet that was handed in."""
    is_heads_own: bool = False
    """Its reader is the head and fills it in for her own unit."""
    allows_parts: bool = False
    """It can be changed, and the cluster lets a unit confirm a part's items together."""
    prefers_items: bool = False
    """Its reader has chosen to be asked item by item."""
    extras_declared: bool = False
    """The unit has said that it has no further bonuses or penalties."""
    overdue: frozenset[str] = frozenset()
    """The items whose own deadline has passed."""
    midyear: Mapping[str, MidyearEntry] = field(default_factory=dict)
    """While a year-end sheet can be changed: what its unit submitted at mid-year."""
    postponed: frozenset[str] = frozenset()
    """The items that the unit has put off."""

    @property
    def goes_by_parts(self) -> bool:
        """Whether its reader is led through it a part at a time."""
        return self.allows_parts and not self.prefers_items

    @property
    def points(self) -> Decimal:
        """The submitted total, or the total if submitted now, after deducting for lateness.

        Once self-scoring is closed, it includes the points from comparing all units.
        """
        if self.receipt is not None and self.status.period.stage is Stage.SCORING:
            return self.receipt.points
        fine = ZERO if has_lateness_deduction(self.loaded) else self.status.late_points
        return max(self.totals.final - fine, ZERO)

    @property
    def signed_points(self) -> Decimal:
        """The total that a signature stands for; comparing all units later does not change it."""
        return self.receipt.points if self.receipt else self.points

    def takes_evidence(self, code: str) -> bool:
        """Return whether the unit can attach evidence to an item now."""
        status = self.status
        handed_in = status.state == SheetState.SUBMITTED
        item = self.loaded.items[code]
        stage = status.period.stage
        return status.editable or accepts_late_evidence(
            item, stage, handed_in=handed_in, told=status.told
        )

    def shows_piece(self, piece: Piece) -> bool:
        """Return whether evidence belongs in this view; a proxy entry hides the draft's."""
        return piece.code in self.items and (piece.later or self.status.proxy is None)

    def may_change(self, piece: Piece) -> bool:
        """Return whether the unit can describe or remove this evidence now."""
        return self.status.editable or (piece.later and self.takes_evidence(piece.code))

    def list_in_part(self, part: str) -> tuple[ItemState, ...]:
        """Return the items of a top-level part, in order."""
        return tuple(item for item in self.items.values() if item.part == part)

    def list_missing_items(self) -> tuple[ItemState, ...]:
        """Return the items that count and have no complete answer."""
        return tuple(self.items[code] for code in self.totals.missing)

    def list_unproven(self) -> tuple[ItemState, ...]:
        """Return the items that would earn points if they had evidence."""
        return tuple(item for item in self.items.values() if item.unproven)

    def list_unnamed(self) -> tuple[ItemState, ...]:
        """Return the items that need a decision and have evidence, but none with a number."""
        return tuple(
            state
            for state in self.items.values()
            if state.proof.pieces
            and not state.proof.named
            and asks_decision(self.loaded.table, state.item)
        )

    def find_next_item(self, code: str) -> ItemState | None:
        """Return the next unanswered item after `code`, wrapping around; those put off last."""
        order = list(self.items)
        start = order.index(code) + 1
        missing = set(self.totals.missing) - {code}
        missing = missing - self.postponed or missing
        next_code = next(
            (candidate for candidate in order[start:] + order[:start] if candidate in missing), None
        )
        return self.items[next_code] if next_code else None


def load_sheet_status(open_sheet: OpenSheet, now: datetime) -> SheetStatus:
    """Return a sheet's status, without its items."""
    sheet = open_sheet.sheet
    period = open_sheet.period
    due = get_sheet_deadline(sheet, period)
    handed_in = sheet.state == SheetState.SUBMITTED
    days = sheet.late_days if handed_in else count_days_late(sheet, period, now)
    proxy = open_sheet.entry.proxy if open_sheet.entry else None
    in_time = period.stage is Stage.SCORING and now <= due
    return SheetStatus(
        sheet_id=sheet.id,
        period=build_period_state(period, open_sheet.cluster_name, now),
        unit_id=sheet.unit_id,
        unit_name=open_sheet.unit_name,
        state=sheet.state,
        due_at=due,
        answered=sheet.answered,
        countable=sheet.countable,
        points=sheet.points,
        returned_why=sheet.returned_why,
        late_days=days,
        late_points=compute_late_points(days, period.late_per_day, period.late_cap),
        editable=not handed_in and not is_sheet_closed(sheet, period, now),
        withdrawable=handed_in and in_time and proxy is None,
        told=sheet.appraised_at is not None,
        handed_up_at=sheet.handed_up_at,
        handed_back_why=sheet.handed_back_why,
        proxy=proxy,
        replaceable=proxy is not None
        and not period.stage.is_open
        and (in_time or not proxy.confirmed_by),
    )


@dataclass(frozen=True, slots=True)
class SheetRows:
    """A sheet's stored answers and evidence counts, by item code."""

    entries: Mapping[str, Row[Any]]
    answers: Mapping[str, Answer]
    proofs: Mapping[str, EvidenceCounts]


def load_sheet_rows(session: Session, sheet_id: int) -> SheetRows:
    """Read what a sheet's totals and its view are both made from."""
    entries = {row.code: row for row in fetch_prepared(session, _ENTRIES, sheet_id=sheet_id)}
    answers = parse_stored_answers((code, row.answer) for code, row in entries.items())
    return SheetRows(entries, answers, count_evidence(session, sheet_id))


def load_own_sheet_details(
    session: Session, me: Actor, sheet_id: int, now: datetime, rows: SheetRows | None = None
) -> SheetDetails:
    """Load a sheet for a representative of its unit. Raises what `load_own_sheet` raises."""
    open_sheet = load_own_sheet(session, me, sheet_id, get_local_date(now))
    view = load_sheet_details(session, open_sheet, now, me.person_id, rows=rows)
    is_head = holds_right(me, open_sheet.period.cluster_id, Right.RUN, open_sheet.period.year)
    return replace(view, is_heads_own=is_head, prefers_items=me.item_by_item)


def load_sheet_details(
    session: Session,
    open_sheet: OpenSheet,
    now: datetime,
    viewer: int | None = None,
    part: frozenset[str] | None = None,
    rows: SheetRows | None = None,
) -> SheetDetails:
    """Load a sheet with its items; `viewer` is the id of the person to offer an undo to.

    A sheet entered on a unit's behalf shows that proxy entry; only a `viewer`, who represents the
    unit, gets the draft that is to replace it. `part` limits the view and its sums to these item
    codes. `rows` are the sheet's rows, if this transaction has read them since their last change.
    """
    sheet = open_sheet.sheet
    period = open_sheet.period
    receipt = _find_receipt(session, sheet)
    status = load_sheet_status(open_sheet, now)
    files = (
        len(select_handed_in(list_files(session, status.sheet_id), open_sheet.entry))
        if receipt
        else 0
    )
    if open_sheet.entry and not (viewer and open_sheet.is_being_replaced):
        view = _build_entry_details(session, open_sheet, open_sheet.entry, status, part)
        return replace(view, receipt=receipt, files=files) if part is None else view
    loaded = load_sheet_table(session, open_sheet, draft=True)
    if part is not None:
        loaded = restrict_to_items(loaded, part)
    rows = rows or load_sheet_rows(session, status.sheet_id)
    entries = rows.entries
    answers = rows.answers
    proofs = rows.proofs
    totals = add_up_answers(
        loaded,
        answers,
        open_sheet.targets,
        status.late_days,
        period,
        sheet.computed,
        find_items_lacking_evidence(loaded, proofs),
    )
    items = {
        code: _build_item(
            loaded,
            code,
            entries.get(code),
            answers.get(code),
            open_sheet.targets,
            totals,
            proofs.get(code, NO_PROOF),
        )
        for code in loaded.items
    }
    if sheet.extras_declared:
        for code in items.keys() - answers.keys() - set(loaded.table.standard_codes):
            # The system counts some penalties itself, whatever the unit says.
            items[code] = replace(items[code], declared_none=not totals.workings[code].points)
    if part is not None:
        status = replace(_add_totals(status, totals), late_points=ZERO)
        return SheetDetails(status, loaded, items, totals, receipt=None)
    if open_sheet.entry:
        draft = replace(status, state=SheetState.DRAFT, editable=True, replaces=status.proxy)
        status = replace(_add_totals(draft, totals), proxy=None)
        receipt = None
    view = SheetDetails(status, loaded, items, totals, receipt, files=files)
    return _add_editing_aids(session, view, open_sheet, viewer, now) if status.editable else view


def _add_editing_aids(
    session: Session, view: SheetDetails, open_sheet: OpenSheet, viewer: int | None, now: datetime
) -> SheetDetails:
    """Add what only somebody who fills in the sheet needs."""
    dated = () if open_sheet.entry else view.loaded.table.dated
    return replace(
        view,
        undo=_find_undo(session, view.status.sheet_id, viewer, view.items, now) if viewer else None,
        allows_parts=not open_sheet.item_by_item,
        extras_declared=open_sheet.sheet.extras_declared,
        postponed=frozenset(open_sheet.sheet.postponed or ()),
        overdue=frozenset(
            item.code
            for item in dated
            if find_missed_deadline(item, open_sheet.sheet, open_sheet.period, now)
        ),
        midyear=load_midyear(session, open_sheet, view.loaded),
    )


def _add_totals(status: SheetStatus, totals: Totals) -> SheetStatus:
    return replace(
        status, points=totals.final, answered=totals.answered, countable=totals.countable
    )


def load_sheet_table(
    session: Session, open_sheet: OpenSheet, *, draft: bool = False
) -> LoadedCriteria:
    """Return the table that the sheet is scored by, or the one for the unit's own `draft`."""
    loaded = get_cached_table(session, open_sheet.period.criteria_set_id, open_sheet.content_hash)
    return (
        adapt_table(loaded, open_sheet.entry.answers) if open_sheet.entry and not draft else loaded
    )


def preview_entry(
    session: Session, open_sheet: OpenSheet, entry: ProxyEntry, now: datetime
) -> SheetDetails:
    """Build a sheet's view with an unsaved proxy entry. Receipt on the due day is not late."""
    status = load_sheet_status(open_sheet, now)
    period = open_sheet.period
    due_on = get_local_date(get_lateness_start(open_sheet.sheet, period))
    days = max((entry.proxy.received_on - due_on).days, 0)
    fine = compute_late_points(days, period.late_per_day, period.late_cap)
    status = replace(status, late_days=days, late_points=fine, proxy=entry.proxy)
    return _build_entry_details(session, open_sheet, entry, status, None, saved=False)


def _build_entry_details(
    session: Session,
    open_sheet: OpenSheet,
    entry: ProxyEntry,
    status: SheetStatus,
    part: frozenset[str] | None,
    *,
    saved: bool = True,
) -> SheetDetails:
    full = load_sheet_table(session, open_sheet, draft=True)
    loaded = adapt_table(full, entry.answers)
    totals_only = loaded.table is not full.table
    if part is not None:
        loaded = restrict_to_items(
            loaded,
            part | {table_part.code for table_part in full.table.parts if table_part.codes <= part},
        )
    computed = open_sheet.sheet.computed if saved else NOTHING_COMPUTED
    totals = add_up_answers(
        loaded, entry.answers, open_sheet.targets, status.late_days, open_sheet.period, computed
    )
    if part is not None:
        status = replace(_add_totals(status, totals), late_points=ZERO)
    later = Counter(
        piece.code for piece in list_evidence_pieces(session, status.sheet_id) if piece.later
    )
    items = {}
    for code in loaded.items:
        answer = entry.answers.get(code)
        proof = EvidenceCounts(later[code], 0, 0)
        state = _build_item(loaded, code, None, answer, open_sheet.targets, totals, proof)
        items[code] = replace(state, note=entry.notes.get(code, ""), by=entry.proxy.by)
    return SheetDetails(status, loaded, items, totals, None, totals_only=totals_only)


ANSWER = cast(col(Entry.answer), Text).label("answer")
"""An entry's answer as stored JSON text, which `parse_stored_answers` parses."""


def parse_stored_answers(answers: Iterable[tuple[str, str | None]]) -> dict[str, Answer]:
    """Parse (item code, JSON text) pairs into answers by code, skipping unanswered items."""
    read = ((code, parse_stored_answer(answer)) for code, answer in answers if answer is not None)
    return {code: answer for code, answer in read if answer is not None}


_ENTRIES = (
    select_columns(Entry.code, ANSWER, Entry.note, Entry.version, Entry.at, Entry.batch)
    .add_columns(col(Person.name).label("by"))
    .join(Person, col(Person.id) == Entry.by)
    .where(col(Entry.sheet_id) == bindparam("sheet_id"))
)


def _build_item(
    loaded: LoadedCriteria,
    code: str,
    entry: Row[Any] | None,
    answer: Answer | None,
    targets: Mapping[str, Decimal | None],
    totals: Totals,
    proof: EvidenceCounts,
) -> ItemState:
    item = loaded.items[code]
    target = targets.get(code)
    complete = answer is not None and is_complete(item, answer, target)
    working = totals.workings[code]
    return ItemState(
        item,
        loaded.number_of[code],
        loaded.part_of[code],
        answer,
        complete,
        points=working.points if complete else None,
        note=entry.note if entry else "",
        version=entry.version if entry else 0,
        by=entry.by if entry else "",
        at=entry.at if entry else None,
        target=target,
        not_assigned=code in targets and target is None,
        proof=proof,
        unproven=working.unproven and working.raw != ZERO,
        batch=entry.batch if entry else None,
    )


def compute_automatic_values(days: int) -> dict[str, int]:
    """Return the values that the system supplies itself: the days late, by the submission log."""
    return {"submission_log": days}


def explain_item_points(view: SheetDetails, code: str) -> Working | None:
    """Return the calculation of an item's points, or None without a complete answer."""
    return view.totals.workings[code] if view.items[code].complete else None


def add_up_answers(
    loaded: LoadedCriteria,
    answers: Mapping[str, Answer],
    targets: Mapping[str, Decimal | None],
    days: int,
    period: Period,
    computed: Mapping[str, str] = NOTHING_COMPUTED,
    unproven: frozenset[str] = frozenset(),
) -> Totals:
    """Add up a sheet's answers. Parts that are optional in this period never count as missing.

    `computed`: item code -> points from comparing all units, once self-scoring is closed.
    `unproven`: the items that lack required evidence.
    """
    return sum_sheet(
        loaded.table,
        answers,
        automatic=compute_automatic_values(days),
        targets={code: value for code, value in targets.items() if value is not None},
        leader={code: Decimal(points) for code, points in computed.items()},
        optional_parts=loaded.table.get_optional_parts(period.code),
        unproven=unproven,
    )


def has_lateness_deduction(loaded: LoadedCriteria) -> bool:
    """Return whether the criteria table itself deducts for lateness, in place of the period."""
    return find_lateness_rule(loaded.table) is not None


def _find_receipt(session: Session, sheet: Sheet) -> Receipt | None:
    if sheet.state != SheetState.SUBMITTED:
        return None
    row = session.execute(
        select_columns(
            Submission.receipt,
            Submission.at,
            Person.name,
            Submission.points,
            Submission.late_days,
            Submission.late_points,
        )
        .join(Person, col(Person.id) == Submission.by)
        .where(col(Submission.sheet_id) == sheet.id, col(Submission.withdrawn_at).is_(None))
        .order_by(col(Submission.number).desc())
    ).first()
    return Receipt(*row) if row else None


_LAST_CHANGE = (
    select_columns(Audit.id, Audit.part, Audit.new)
    .where(
        col(Audit.thing) == bindparam("thing"),
        col(Audit.person_id) == bindparam("person_id"),
        col(Audit.verb) == audit_verbs.ANSWERED,
        col(Audit.at) > bindparam("since"),
    )
    .order_by(col(Audit.id).desc())
    .limit(1)
)


def find_last_answer(
    session: Session, sheet_id: int, person_id: int, now: datetime
) -> Row[Any] | None:
    """Return the audit row of the person's latest answer, if it is recent enough to be undone."""
    since = now - UNDO_OFFERED
    rows = fetch_prepared(
        session, _LAST_CHANGE, thing=f"sheet:{sheet_id}", person_id=person_id, since=since
    )
    return rows[0] if rows else None


def _find_undo(
    session: Session, sheet_id: int, viewer: int, items: Mapping[str, ItemState], now: datetime
) -> Undo | None:
    row = find_last_answer(session, sheet_id, viewer, now)
    if row is None or row.part not in items:
        return None
    if batch := row.new.get("batch"):
        stands = any(state.batch == batch for state in items.values())
        return Undo(row.id, row.part, batch) if stands else None
    return Undo(row.id, row.part) if items[row.part].version == row.new["version"] else None


# -- history ---------------------------------------------------------------------------------------


LAYER_OF: dict[str, Layer] = {
    audit_verbs.ANSWERED: Layer.SELF,
    audit_verbs.ANNOTATED: Layer.SELF,
    audit_verbs.UNDONE: Layer.SELF,
    audit_verbs.EVIDENCE_ATTACHED: Layer.SELF,
    audit_verbs.EVIDENCE_LINKED: Layer.SELF,
    audit_verbs.EVIDENCE_DESCRIBED: Layer.SELF,
    audit_verbs.EVIDENCE_REMOVED: Layer.SELF,
    audit_verbs.COMPUTED: Layer.SELF,
    audit_verbs.CROSS_SCORED: Layer.CROSS,
    audit_verbs.APPRAISED: Layer.STANDING,
    audit_verbs.POINTS_AGREED: Layer.AGREED,
    audit_verbs.OBJECTED: Layer.AGREED,
    audit_verbs.OBJECTION_DECLINED: Layer.AGREED,
    audit_verbs.OBJECTION_ACCEPTED: Layer.AGREED,
    audit_verbs.OBJECTION_VOTED: Layer.AGREED,
}
"""The layer that each verb of the audit log changes. Other verbs are not in an item's history."""


@dataclass(frozen=True, slots=True)
class ItemChange:
    """One line of an item's history: who changed it from what to what, when and why."""

    at: datetime
    by: str
    verb: str
    old: Answer | None
    new: Answer | None
    new_note: str = ""
    why: str = field(default="")
    layer: Layer = Layer.SELF
    old_points: str = ""
    new_points: str = ""
    what: str = ""
    """The name of the file or link that was attached or removed."""
    is_together: bool = False
    """The new answer was confirmed together with others."""


OWN = frozenset({Layer.SELF})


CHANGES_SHOWN = 8


def list_item_history(
    session: Session,
    sheet_id: int,
    code: str,
    layers: frozenset[Layer] = OWN,
    *,
    raters: bool = False,
) -> tuple[ItemChange, ...]:
    """Return an item's newest changes in these layers, newest first.

    Peers' scores reveal who gave them, so they are included only with `raters`, and only once
    submitted.
    """
    things = [f"sheet:{sheet_id}", *(_list_submitted_tasks(session, sheet_id) if raters else ())]
    verbs = [verb for verb, layer in LAYER_OF.items() if layer in layers]
    # Before the criteria table was swapped, the code meant another item.
    swapped = select_columns(func.max(Audit.id)).where(
        col(Audit.thing) == things[0], col(Audit.verb) == audit_verbs.CRITERIA_SWAPPED
    )
    rows = session.execute(
        select_columns(Audit.at, Person.name, Audit.verb, Audit.old, Audit.new, Audit.why)
        .outerjoin(Person, col(Person.id) == Audit.person_id)
        .where(
            col(Audit.thing).in_(things),
            col(Audit.part) == code,
            col(Audit.id) > (session.scalar(swapped) or 0),
            col(Audit.verb).in_(verbs),
        )
        .order_by(col(Audit.id).desc())
        .limit(CHANGES_SHOWN)
    ).all()
    return tuple(_build_change(row) for row in rows)


def _list_submitted_tasks(session: Session, sheet_id: int) -> list[str]:
    """List the audit log's names for the submitted cross-scoring tasks of a sheet."""
    query = select_columns(CrossTask.id).where(
        col(CrossTask.sheet_id) == sheet_id, col(CrossTask.submitted_at).is_not(None)
    )
    return [f"cross:{task_id}" for task_id in session.scalars(query).all()]


def _build_change(row: Row[Any]) -> ItemChange:
    old, new = _read_facts(row.old), _read_facts(row.new)
    return ItemChange(
        at=row.at,
        by=row.name or "",
        verb=row.verb,
        old=deserialize_answer(old["answer"]) if old.get("answer") is not None else None,
        new=deserialize_answer(new["answer"]) if new.get("answer") is not None else None,
        new_note=new.get("note", ""),
        why=row.why,
        layer=LAYER_OF[row.verb],
        old_points=old.get("points") or "",
        new_points=new.get("points") or "",
        what=new.get("name") or old.get("name") or "",
        is_together="batch" in new,
    )


def _read_facts(value: Any) -> dict[str, Any]:
    """Return an audit row's old or new value as a dict; a bare value means points."""
    if isinstance(value, dict):
        return value
    return {} if value is None else {"points": str(value)}
