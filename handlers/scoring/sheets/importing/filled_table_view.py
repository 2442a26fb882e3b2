"""Warnings about an uploaded table: refused cells, unmatched rows and totals that differ."""

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines, to_plain_text
from models.criteria.rules.answers import NOTE_LIMIT, Answer
from models.criteria.rules.points import Sums, sum_sheet
from models.criteria.rules.table import CriteriaTable
from models.scoring.rules.filled_table import FilledTable
from models.scoring.rules.totals_only import WHOLE, collapse_parts

CELL_SHOWN = 20
HEADING_SHOWN = 50
LIST_SHOWN = 150


def name_column(heading: str, t: Translator) -> Markup:
    """Say from which column of a file the points were read; nothing if they come from none."""
    shown = to_plain_text(heading, HEADING_SHOWN)
    return t("Read from the column “%(heading)s”.", heading=shown) if heading else Markup()


def say_points_rounded(t: Translator) -> Markup:
    """Say that some of a file's numbers had more decimals than a sheet has."""
    return t("The table's numbers were rounded to two decimals.")


def say_what_is_left_out(columns: Sequence[str], notes: Sequence[str], t: Translator) -> Markup:
    """Name a file's filled columns that are not read, and the rows whose explanation is not."""
    headings = to_plain_text("”, “".join(columns), LIST_SHOWN)
    rows = to_plain_text(", ".join(notes), LIST_SHOWN)
    return join_lines(
        headings and t("Columns not taken: “%(headings)s”.", headings=headings),
        rows
        and t(
            "⚠️ Explanations not taken: %(rows)s. A note belongs to one item and has at most "
            "%(limit)s characters.",
            rows=rows,
            limit=NOTE_LIMIT,
        ),
    )


def count_notes(notes: Mapping[str, str], t: Translator) -> Markup:
    """Say how many items get a note from a file; nothing if none does."""
    if not notes:
        return Markup()
    return t.n("%(count)s item has a note.", "%(count)s items have a note.", len(notes))


def describe_refused_cells(table: FilledTable, t: Translator) -> dict[str, Markup]:
    """Map each code whose cell was refused to the reason."""
    return {
        code: t(
            "“%(cell)s” was not taken. %(why)s",
            cell=to_plain_text(cell, CELL_SHOWN),
            why=refusal.describe(t),
        )
        for code, cell, refusal in table.refused
    }


def describe_unmatched(table: FilledTable, t: Translator) -> Iterator[tuple[str, Markup]]:
    """Yield the label of each filled row that matches no item, with a warning about it."""
    for label, cell in table.unmatched:
        value = to_plain_text(cell, CELL_SHOWN)
        yield f"“{label}”", t("this row matches no item; “%(cell)s” was not taken.", cell=value)


def name_total(code: str, t: Translator) -> str:
    """Return a code as it is shown: that of the whole sheet is a word of the reader's language."""
    return str(t("Total")) if code == WHOLE else code


def describe_mismatched_totals(
    table: CriteriaTable,
    answers: Mapping[str, Answer],
    totals: Mapping[str, Decimal],
    t: Translator,
) -> Iterator[tuple[str, Markup]]:
    """Yield each written total that the answers do not add up to, with both numbers."""
    return compare_totals(sum_sheet(collapse_parts(table, answers), answers), totals, t)


def compare_totals(
    sums: Sums, totals: Mapping[str, Decimal], t: Translator, *, may_omit_extras: bool = True
) -> Iterator[tuple[str, Markup]]:
    """Yield each written total that differs from its sum: its label, and both numbers."""
    for code, written in totals.items():
        added = sums.final if code == WHOLE else sums.by_part[code]
        # Many forms put their total above the bonus and the deductions.
        omits_extras = may_omit_extras and code == WHOLE and written == sums.base
        if written != added and not omits_extras:
            yield (
                name_total(code, t),
                t(
                    "%(written)s is written, but the points add up to %(added)s.",
                    written=t.points(written),
                    added=t.points(added),
                ),
            )


def warn_of_other_unit(named: str, unit: str, t: Translator) -> Markup:
    """Ask whether a file that names another unit is meant for this unit's sheet."""
    return t(
        "⚠️ The table names %(named)s. Is it really the sheet of %(unit)s?", named=named, unit=unit
    )
