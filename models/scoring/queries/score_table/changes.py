"""The changes that were made in an open score table, and whom a further one would favour."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal

from sqlmodel import Session, col, select

from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.table import Item
from models.people.queries.members import map_unit_names
from models.people.tables import Person
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.scoring.tables import Exchange, ExchangeKind, Period, ScoreChange, Sheet
from models.shared.points import ZERO
from models.shared.tables import copy_fields, select_columns


@dataclass(frozen=True, slots=True)
class ListedChange:
    """A change that was made, with the vote or the second office that approved it."""

    sheet_id: int
    code: str
    label: str
    item: Item | None
    old_points: Decimal | None
    new_points: Decimal | None
    why: str
    at: datetime
    version: int
    motion_id: int | None
    unit_name: str
    short_name: str
    confirmer: str
    item_name: str = ""
    proposer: str = ""
    """The unit whose objection led to it."""
    is_computed: bool = False
    """It changed a recognised result, from which the points of all units follow."""

    @property
    def item_key(self) -> tuple[int, str]:
        """The sheet's id and the item's code."""
        return self.sheet_id, self.code

    @property
    def is_reversible(self) -> bool:
        """Whether its old points alone restore the table; they do not after a new paper sheet."""
        return bool(self.why) and self.old_points is not None and not self.is_computed

    @property
    def is_retractable(self) -> bool:
        """Whether one person made it, without a vote, a second office or a unit's objection."""
        is_shared = self.motion_id or self.confirmer or self.proposer
        return self.is_reversible and self.old_points != self.new_points and not is_shared


def list_changes(session: Session, period_id: int, today: date) -> tuple[ListedChange, ...]:
    """List the changes since the table was opened to the units, oldest first."""
    # An objection is accepted at the moment of its change, with that change's reason.
    objector = (
        select(Exchange.unit_id)
        .where(Exchange.kind == ExchangeKind.OBJECTION, col(Exchange.accepted).is_(True))
        .where(Exchange.sheet_id == ScoreChange.sheet_id, Exchange.code == ScoreChange.code)
        .where(Exchange.answered_at == ScoreChange.at, Exchange.answer == ScoreChange.why)
        .order_by(col(Exchange.id))
        .limit(1)
        .scalar_subquery()
    )
    rows = session.execute(
        select_columns(ScoreChange, Sheet.unit_id, objector, Person.name)
        .join(Sheet, col(Sheet.id) == ScoreChange.sheet_id)
        .outerjoin(Person, col(Person.id) == ScoreChange.confirmed_by)
        .where(col(ScoreChange.period_id) == period_id, col(ScoreChange.version).is_not(None))
        .order_by(col(ScoreChange.version), col(ScoreChange.id))
    ).all()
    if not rows:
        return ()
    names = map_unit_names(
        session, [unit for _, *units, _ in rows for unit in units if unit], today
    )
    table = load_period_criteria(session, session.get_one(Period, period_id)).table
    items = table.by_code
    return tuple(
        ListedChange(
            **copy_fields(ListedChange, change),
            label=table.get_label(change.code),
            item=items.get(change.code),
            version=change.version,
            unit_name=names[unit_id][0],
            short_name=names[unit_id][1],
            confirmer=confirmer or "",
            item_name=items[change.code].name_vi if change.code in items else "",
            proposer=names[objector_id][0] if objector_id else "",
            is_computed=change.code in items and isinstance(items[change.code].rule, Compared),
        )
        for change, unit_id, objector_id, confirmer in rows
    )


def map_earlier_points(changes: Sequence[ListedChange]) -> dict[tuple[int, str], Decimal]:
    """Return each item's points before these changes; nothing if any of them is not reversible."""
    if not all(change.is_reversible for change in changes):
        return {}
    return {change.item_key: change.old_points or ZERO for change in reversed(changes)}


def is_item_voted(session: Session, sheet_id: int, code: str) -> bool:
    """Tell whether a vote is deciding a change of this item, or has done so."""
    changes = select(ScoreChange.motion_id).filter_by(sheet_id=sheet_id, code=code)
    return any(motion_id is not None for motion_id in session.exec(changes))


def list_favoured_units(before: ScoreTable, after: ScoreTable) -> list[int]:
    """List the units that a change gives points, an honour, the first rank, or any rank at all.

    Moving up behind a unit that falls is not enough, or only that unit would be left to confirm.
    """
    old_rows = {row.unit_id: row for row in before.rows}
    pairs = ((old_rows[row.unit_id], row) for row in after.rows if row.unit_id in old_rows)
    return [
        new.unit_id
        for old, new in pairs
        if _has_gained(before, old, new) and not _has_only_moved_up(old, new)
    ]


def _has_only_moved_up(old: TableRow, new: TableRow) -> bool:
    is_same = (old.final, old.honour) == (new.final, new.honour)
    return is_same and old.rank is not None and new.rank != 1


def favours_units(before: ScoreTable, after: ScoreTable, unit_ids: Collection[int]) -> bool:
    """Tell whether any of these units gains points, a better or an unshared rank, or an honour."""
    old_rows = {row.unit_id: row for row in before.rows}
    return any(
        _has_gained(before, old_rows[row.unit_id], row)
        for row in after.rows
        if row.unit_id in unit_ids
    )


def _has_gained(table: ScoreTable, old: TableRow, new: TableRow) -> bool:
    if (new.final or ZERO) > (old.final or ZERO):
        return True
    if not (table.ranked and new.rank):
        return False
    best_first = [*(honour.code for honour in table.table.honours), ""]
    has_risen = old.rank is None or (new.rank, new.tied) < (old.rank, old.tied)
    return has_risen or best_first.index(new.honour) < best_first.index(old.honour)
