"""Read criteria tables from somebody's own file. These functions run in the worker process."""

from collections.abc import Sequence

from handlers.documents.readers.limits import check_workbook_size
from handlers.documents.readers.rows import read_rows
from handlers.documents.unsupported_formats import is_legacy_office_file
from models.criteria.rules.transcript.corrections import read_corrected
from models.criteria.rules.transcript.missing_table import explain_missing_table
from models.criteria.rules.transcript.structure.tables import (
    FileRow,
    Transcript,
    find_criteria_tables,
)

_NEVER_OURS = ("docx", "doc", "xls", "pdf", "txt", "image")


def is_in_senders_layout(content: bytes, kind: str) -> bool:
    """Say whether a file is in the sender's own layout: readable, and not our workbook."""
    if kind != "xlsx":
        return kind in _NEVER_OURS
    if is_legacy_office_file(content):
        return True
    check_workbook_size(content)
    # Late: it imports most of the product, which would delay every refusal by a second.
    from handlers.criteria.criteria_workbook import read_criteria_workbook

    document = read_criteria_workbook(content)
    return document.data is None and any(fault.code == "xlsx_not_ours" for fault in document.faults)


def read_file(
    content: bytes, kind: str, is_announced: bool
) -> tuple[list[FileRow], list[Transcript]]:
    """Return a file's rows and its tables. Raises NoTableFound, and what `read_rows` raises.

    If it was sent as a criteria table, any grid of numbers counts as one: its owner can correct it.
    """
    rows = read_rows(content, kind)
    tables = list_tables(rows)
    if not tables and not is_announced:
        raise explain_missing_table(rows)
    return rows, tables or [read_corrected(rows).transcript]


def list_tables(rows: Sequence[FileRow]) -> list[Transcript]:
    """List the criteria tables in the rows of a file."""
    return list(find_criteria_tables(rows))


def read_criteria_rows(content: bytes, kind: str) -> list[FileRow]:
    """Return the rows of a file that has a criteria table. Raises what `read_file` raises."""
    rows, _ = read_file(content, kind, is_announced=False)
    return rows
