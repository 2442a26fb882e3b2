"""Sheets entered on a unit's behalf, and the files attached to a whole sheet."""

from collections.abc import Collection
from dataclasses import replace

from sqlmodel import Session, col, select

from models.criteria.queries import LoadedCriteria
from models.scoring.rules.proxy import ProxyEntry
from models.scoring.rules.totals_only import collapse_parts
from models.scoring.tables import SheetFile


def adapt_table(loaded: LoadedCriteria, codes: Collection[str]) -> LoadedCriteria:
    """Return the criteria table that scores a proxy entry with answers under these codes.

    No item requires evidence in it: an absent unit cannot upload any, so the appraiser checks
    the papers instead.
    """
    table = collapse_parts(loaded.table, codes)
    return replace(
        loaded,
        table=table,
        items=dict(table.by_code),
        part_of={item.code: part.code for part in table.parts for item in part.items},
        number_of={code: number for number, code in enumerate(table.codes, start=1)},
        evidence_required=frozenset(),
    )


def list_files(session: Session, sheet_id: int) -> list[SheetFile]:
    """List the originals and signed copies attached to a sheet, oldest first."""
    query = select(SheetFile).where(
        SheetFile.sheet_id == sheet_id, col(SheetFile.removed_at).is_(None)
    )
    return list(session.exec(query.order_by(col(SheetFile.id))))


def select_handed_in(files: list[SheetFile], entry: ProxyEntry | None) -> list[SheetFile]:
    """Leave out the files of the unit's own draft while a proxy entry is unconfirmed."""
    if entry is None or entry.proxy.confirmed_by:
        return files
    return [file for file in files if file.by_proxy]
