"""Load one sheet's appraisal (*thẩm định*), with its questions and explanations."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal
from enum import Enum, auto
from typing import Any

from sqlalchemy import Row, bindparam, func
from sqlalchemy.orm import aliased
from sqlmodel import Session, col

from models.criteria.rules.answers import Answer, deserialize_answer
from models.criteria.rules.kinds.rule import Compared, Working
from models.criteria.rules.settings import Layer
from models.people.access import Actor
from models.people.queries.members import list_review_people
from models.people.refusals import NotYourCluster
from models.people.tables import Person
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.queries.outside_bodies import list_outside_bodies, map_scoring_bodies
from models.scoring.queries.returned_sheets import list_outdated_appraisals
from models.scoring.queries.sent_appraisals import list_accepted_sheets, list_unsent_changes
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, load_sheet_details
from models.scoring.queries.uncounted_appraisal import UncountedAppraisal, find_uncounted_appraisal
from models.scoring.rules.answer_outcomes import compute_gain
from models.scoring.tables import Appraisal, Exchange, ExchangeKind, SheetState
from models.scoring.visibility import Reader, build_reader
from models.shared.dates import get_local_date
from models.shared.points import ZERO
from models.shared.refusals import UnknownButton
from models.shared.tables import fetch_prepared, select_columns

# -- questions and explanations --------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class ItemExchange:
    """A question or an explanation about an item, and its answer."""

    exchange_id: int
    code: str
    kind: ExchangeKind
    said: str
    by: str
    at: datetime
    answer: str
    accepted: bool | None
    answered_by: str
    answered_at: datetime | None
    changed_to: str
    """The points or the result that its answer has given the item without accepting it."""

    @property
    def waits(self) -> bool:
        """Whether it has no answer yet."""
        return self.answered_at is None


_ANSWERER = aliased(Person)
_SAID = (
    select_columns(
        Exchange.id,
        Exchange.code,
        Exchange.kind,
        Exchange.said,
        col(Person.name).label("by"),
        Exchange.at,
        Exchange.answer,
        Exchange.accepted,
        func.coalesce(_ANSWERER.name, "").label("answered_by"),
        Exchange.answered_at,
        Exchange.typed,
    )
    .join(Person, col(Person.id) == Exchange.by)
    .outerjoin(_ANSWERER, col(_ANSWERER.id) == Exchange.answered_by)
    .where(
        col(Exchange.sheet_id) == bindparam("sheet_id"),
        col(Exchange.kind) != ExchangeKind.OBJECTION,
        col(Exchange.code) != "",
    )
    .order_by(col(Exchange.id))
)


def list_exchanges(session: Session, sheet_id: int) -> tuple[ItemExchange, ...]:
    """Return a sheet's questions and explanations, oldest first, without objections."""
    rows = fetch_prepared(session, _SAID, sheet_id=sheet_id)
    return tuple(ItemExchange(*tuple(row)) for row in rows)


def load_exchange_sheet_id(session: Session, exchange_id: int) -> int:
    """Return the sheet id of a question or explanation. Raises NotYourCluster if it is unknown."""
    query = select_columns(Exchange.sheet_id).where(
        col(Exchange.id) == exchange_id,
        col(Exchange.kind) != ExchangeKind.OBJECTION,
        col(Exchange.code) != "",
    )
    sheet_id: int | None = session.scalars(query).first()
    if sheet_id is None:
        raise NotYourCluster
    return sheet_id


# -- appraisal -------------------------------------------------------------------------------------


class AppraisalMark(Enum):
    """Whether an item awaits appraisal, was accepted as declared, or was changed."""

    WAITING = auto()
    AGREED = auto()
    CHANGED = auto()


@dataclass(frozen=True, slots=True)
class Judgement:
    """An item's appraisal. `points` is None for a computed or unassigned item."""

    points: Decimal | None
    answer: Answer | None
    """The recognised result of a computed item, where it is not the declared one."""
    reason: str
    version: int
    by: str
    unit_id: int
    at: datetime


@dataclass(frozen=True, slots=True)
class AppraisedItem:
    """An item as declared and as appraised, with its questions and explanations."""

    state: ItemState
    working: Working
    judgement: Judgement | None
    exchanges: tuple[ItemExchange, ...]
    scored_by: str = ""
    """The short names of the outside bodies that score this item, if any."""

    @property
    def code(self) -> str:
        """The item's code."""
        return self.state.item.code

    @property
    def label(self) -> str:
        """The item's code as people read it."""
        return self.state.item.label

    @property
    def computed(self) -> bool:
        """Whether its points come from comparing all units, so only its result is appraised."""
        return isinstance(self.state.item.rule, Compared)

    @property
    def declared(self) -> Decimal | None:
        """The unit's own points; None if the item is not assigned, or not computed yet."""
        return None if self.working.not_assigned else self.working.points

    @property
    def points(self) -> Decimal | None:
        """The appraised points, or the declared ones while it waits."""
        return self.judgement.points if self.judgement else self.declared

    @property
    def is_amended(self) -> bool:
        """Whether the unit has edited the item, such as its evidence, since it was appraised."""
        return (
            self.judgement is not None
            and self.state.at is not None
            and self.state.at > self.judgement.at
        )

    @property
    def version(self) -> int:
        """The appraisal's version, which buttons carry; 0 until the item is first appraised."""
        return self.judgement.version if self.judgement else 0

    @property
    def mark(self) -> AppraisalMark:
        """The item's appraisal status."""
        if self.judgement is None:
            return AppraisalMark.WAITING
        return AppraisalMark.CHANGED if self._differs(self.judgement) else AppraisalMark.AGREED

    def _differs(self, judgement: Judgement) -> bool:
        if self.computed:
            return judgement.answer is not None
        return self.declared is not None and judgement.points != self.declared

    @property
    def waits(self) -> bool:
        """Whether a question or an explanation about the item has no answer yet."""
        return any(exchange.waits for exchange in self.exchanges)

    def list_exchanges(self, kind: ExchangeKind) -> tuple[ItemExchange, ...]:
        """Return the item's questions or its explanations."""
        return tuple(exchange for exchange in self.exchanges if exchange.kind is kind)

    @property
    def waiting_explanation(self) -> ItemExchange | None:
        """The unit's explanation of the item, while it has no answer."""
        return next((x for x in self.list_exchanges(ExchangeKind.EXPLANATION) if x.waits), None)

    @property
    def is_unexplained(self) -> bool:
        """Whether it is changed, and its unit has not used its one explanation."""
        is_changed = self.mark is AppraisalMark.CHANGED
        return is_changed and not self.list_exchanges(ExchangeKind.EXPLANATION)

    @property
    def is_cut(self) -> bool:
        """Whether the appraisal leaves its unit less than it declared, or another result."""
        if self.computed:
            return self.mark is AppraisalMark.CHANGED
        return compute_gain(self.state.item, self.declared, self.points) < 0

    @property
    def asked(self) -> bool:
        """Whether a question waits for the unit's answer."""
        return any(question.waits for question in self.list_exchanges(ExchangeKind.QUESTION))


@dataclass(frozen=True, slots=True, kw_only=True)
class AppraisalDetails:
    """A sheet and its appraisal, without what the reader may not see yet."""

    sheet: SheetDetails
    items: Mapping[str, AppraisedItem]
    told_at: datetime | None
    explain_until: datetime | None
    changed_since_told: bool
    accepted: bool
    """The unit has accepted the appraisal as it stands."""
    from_outside: bool = False
    """The reader scores these items for a body from outside the cluster; the head does the rest."""
    unreachable: bool = False
    """Nobody of the unit receives messages, so the appraiser has to tell it the result."""
    uncounted: UncountedAppraisal

    @property
    def submitted(self) -> bool:
        """Whether the sheet is submitted, so that it can be appraised."""
        return self.sheet.status.state == SheetState.SUBMITTED

    def list_marked(self, mark: AppraisalMark, part: str = "") -> tuple[AppraisedItem, ...]:
        """Return the items with this mark, in order, limited to `part` if it is given."""
        return tuple(
            item
            for item in self.items.values()
            if item.mark is mark and part in ("", item.state.part)
        )

    def count_items(self, items: Iterable[AppraisedItem]) -> int:
        """Count items as the unit's sheet does: bonuses and deductions only without others."""
        codes = {item.code for item in items}
        return len(codes & self.sheet.loaded.table.standard_codes or codes)

    @property
    def progress(self) -> tuple[int, int]:
        """How many of the counted items are appraised, and how many there are."""
        counted = self.sheet.loaded.table.standard_codes.intersection(self.items) or {*self.items}
        waiting = {item.code for item in self.list_marked(AppraisalMark.WAITING)}
        return len(counted - waiting), len(counted)

    def list_agreeable(self, part: str = "") -> tuple[AppraisedItem, ...]:
        """Return the waiting items that can be accepted in one step, of `part` if given.

        Without `part`, items that an outside body scores are left to that body.
        """
        waiting = self.list_marked(AppraisalMark.WAITING, part)
        if part or self.from_outside:
            return waiting
        return tuple(item for item in waiting if not item.scored_by)

    @property
    def awaited(self) -> tuple[AppraisedItem, ...]:
        """The waiting items that the reader leaves to outside bodies."""
        left = {item.code for item in self.list_agreeable()}
        return tuple(
            item for item in self.list_marked(AppraisalMark.WAITING) if item.code not in left
        )

    @property
    def differing(self) -> tuple[AppraisedItem, ...]:
        """The items that are appraised differently from what the unit declared."""
        return self.list_marked(AppraisalMark.CHANGED)

    @property
    def has_unexplained_item(self) -> bool:
        """Whether a changed item is left that the unit has not explained."""
        return any(item.is_unexplained for item in self.items.values())

    @property
    def is_sent(self) -> bool:
        """Whether the unit has been sent the appraisal as it stands."""
        return self.told_at is not None and not self.changed_since_told

    def list_waiting(self, kind: ExchangeKind) -> tuple[ItemExchange, ...]:
        """Return the unanswered questions or explanations, in the order of the items."""
        return tuple(
            exchange
            for item in self.items.values()
            for exchange in item.list_exchanges(kind)
            if exchange.waits
        )

    def get_by_number(self, number: int) -> AppraisedItem:
        """Return the item with this displayed number. Raises UnknownButton."""
        item = self.sheet.loaded.find_item_by_number(number)
        if item is None:
            raise UnknownButton
        return self.items[item.code]

    def find_next_item(self, code: str) -> AppraisedItem | None:
        """Return the next item after `code` that awaits appraisal, wrapping around."""
        order = list(self.items)
        start = order.index(code) + 1
        items = (self.items[next_code] for next_code in order[start:] + order[:start])
        return next((item for item in items if item.mark is AppraisalMark.WAITING), None)


def load_appraisal_details(
    session: Session, open_sheet: OpenSheet, reader: Reader, now: datetime
) -> AppraisalDetails:
    """Load a sheet's appraisal as this reader may see it."""
    part = reader.find_part(open_sheet.sheet)
    period = open_sheet.period
    sheet = load_sheet_details(session, open_sheet, now, part=part)
    bodies = list_outside_bodies(session, period, sheet.loaded, get_local_date(now))
    scorers = map_scoring_bodies(bodies)
    sheet_id = sheet.status.sheet_id
    told = open_sheet.sheet.appraised_at
    sees = reader.sees(open_sheet.sheet, Layer.STANDING)
    rows = fetch_prepared(session, _JUDGEMENTS, sheet_id=sheet_id) if sees else ()
    returned = list_outdated_appraisals(session, open_sheet.sheet, sheet.totals.workings)
    outdated = {row.code for row in returned}
    judgements = {row.code: _build_judgement(row) for row in rows if row.code not in outdated}
    exchanges = list_exchanges(session, sheet_id)
    changed = list_unsent_changes(session, sheet_id) if told and not period.stage.is_open else set()
    return AppraisalDetails(
        sheet=sheet,
        items={
            code: AppraisedItem(
                state,
                sheet.totals.workings[code],
                judgements.get(code),
                tuple(exchange for exchange in exchanges if exchange.code == code),
                scorers.get(code, ""),
            )
            for code, state in sheet.items.items()
        },
        told_at=told,
        explain_until=open_sheet.sheet.explain_until,
        changed_since_told=not changed.isdisjoint(sheet.items),
        accepted=told is not None and bool(list_accepted_sheets(session, [sheet_id])),
        from_outside=part is not None,
        uncounted=find_uncounted_appraisal(session, period, sheet_id),
    )


def load_appraisal_view(
    session: Session, me: Actor, open_sheet: OpenSheet, now: datetime
) -> AppraisalDetails:
    """Load as much of a sheet's appraisal as the actor may see."""
    reader = build_reader(session, me, open_sheet.period, get_local_date(now))
    return load_appraisal_details(session, open_sheet, reader, now)


def load_appraisal(session: Session, me: Actor, sheet_id: int, now: datetime) -> AppraisalDetails:
    """Load the appraisal of a sheet, or of the part of it, that the actor may appraise."""
    today = get_local_date(now)
    open_sheet = access.require_sheet_to_judge(session, me, sheet_id, today)
    view = load_appraisal_view(session, me, open_sheet, now)
    people = list_review_people(
        session, open_sheet.period.cluster_id, today, unit_id=open_sheet.sheet.unit_id
    )
    return replace(view, unreachable=not people)


def load_own_appraisal(
    session: Session, me: Actor, sheet_id: int, now: datetime
) -> AppraisalDetails:
    """Load the sheet of the actor's own unit, with as much of its appraisal as it may see."""
    open_sheet = access.load_own_sheet(session, me, sheet_id, get_local_date(now))
    return load_appraisal_view(session, me, open_sheet, now)


def load_exchange_with_item(
    session: Session,
    door: Callable[[Session, Actor, int, datetime], AppraisalDetails],
    me: Actor,
    exchange_id: int,
    now: datetime,
) -> tuple[AppraisalDetails, AppraisedItem, ItemExchange]:
    """Load a question or explanation with its item and view; `door` checks access and loads."""
    view = door(session, me, load_exchange_sheet_id(session, exchange_id), now)
    for item in view.items.values():
        for exchange in item.exchanges:
            if exchange.exchange_id == exchange_id:
                return view, item, exchange
    raise UnknownButton


def get_declared_points(item: AppraisedItem) -> Decimal:
    """Return the points that the unit declared for an item, or zero without any."""
    return item.declared or ZERO


_JUDGEMENTS = (
    select_columns(
        Appraisal.code,
        Appraisal.points,
        Appraisal.answer,
        Appraisal.reason,
        Appraisal.version,
        col(Person.name).label("by"),
        Appraisal.unit_id,
        Appraisal.at,
    )
    .join(Person, col(Person.id) == Appraisal.by)
    .where(col(Appraisal.sheet_id) == bindparam("sheet_id"))
)


def _build_judgement(row: Row[Any]) -> Judgement:
    answer = deserialize_answer(row.answer) if row.answer is not None else None
    return Judgement(
        points=row.points,
        answer=answer,
        reason=row.reason,
        version=row.version,
        by=row.by,
        unit_id=row.unit_id,
        at=row.at,
    )
