"""Load what a unit stated at mid-year, to offer it in its year-end sheet."""

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal

from sqlalchemy import bindparam
from sqlmodel import Session, col

from models.criteria.queries import LoadedCriteria, get_cached_table
from models.criteria.rules.answers import Answer, deserialize_answer
from models.criteria.rules.items import check_answer, is_complete
from models.criteria.rules.table import Item
from models.criteria.tables import CriteriaSet
from models.scoring.access import OpenSheet
from models.scoring.queries.sheets.evidence import Piece, list_evidence_pieces
from models.scoring.tables import Entry, Period, Sheet
from models.shared.refusals import Refusal
from models.shared.tables import fetch_prepared, select_columns


@dataclass(frozen=True, slots=True)
class MidyearEntry:
    """An item as its unit submitted it at mid-year."""

    answer: Answer
    note: str
    pieces: tuple[Piece, ...]


_ENTRIES = (
    select_columns(
        Entry.code, Entry.answer, Entry.note, Period.criteria_set_id, CriteriaSet.content_hash
    )
    .join(Sheet, col(Sheet.id) == Entry.sheet_id)
    .join(Period, col(Period.id) == Sheet.period_id)
    .join(CriteriaSet, col(CriteriaSet.id) == Period.criteria_set_id)
    .where(col(Entry.sheet_id) == bindparam("sheet_id"))
)


def load_midyear(
    session: Session, opened: OpenSheet, loaded: LoadedCriteria
) -> Mapping[str, MidyearEntry]:
    """Return the mid-year entries that still fit their items, by code; read once in a turn."""
    if opened.midyear_id is None:
        return {}
    cache: dict[int, Mapping[str, MidyearEntry]] = session.info.setdefault("midyear", {})
    if opened.midyear_id not in cache:
        cache[opened.midyear_id] = _read_entries(session, opened.midyear_id, loaded, opened.targets)
    return cache[opened.midyear_id]


def _read_entries(
    session: Session, sheet_id: int, loaded: LoadedCriteria, targets: Mapping[str, Decimal | None]
) -> dict[str, MidyearEntry]:
    pieces = list_evidence_pieces(session, sheet_id)
    entries = {}
    for row in fetch_prepared(session, _ENTRIES, sheet_id=sheet_id):
        old = get_cached_table(session, row.criteria_set_id, row.content_hash).items.get(row.code)
        item = loaded.items.get(row.code)
        if row.answer is None or old is None or item is None or not _asks_the_same(old, item):
            continue
        if _is_valid(item, answer := deserialize_answer(row.answer), targets.get(row.code)):
            own = tuple(piece for piece in pieces if piece.code == row.code)
            entries[row.code] = MidyearEntry(answer, row.note, own)
    return entries


def _asks_the_same(old: Item, new: Item) -> bool:
    """Say whether an answer means the same in both; the table may have changed since mid-year."""
    terms = ("name_vi", "kind", "max", "unit", "tiers", "violations")
    return all(getattr(old, name) == getattr(new, name) for name in terms)


def _is_valid(item: Item, answer: Answer, target: Decimal | None) -> bool:
    try:
        check_answer(item, answer, target)
    except Refusal:
        return False
    return is_complete(item, answer, target)
