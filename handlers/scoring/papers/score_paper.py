"""The score table as an official paper: the summary, and an annex for each part."""

from collections.abc import Iterator
from datetime import datetime

from handlers.documents.paper.letterhead import Letterhead, head_of_paper, roman, signatures
from handlers.documents.paper.typesetting import Data, breakable, paper, said
from handlers.i18n import Translator
from handlers.scoring.papers import standing_words
from handlers.words import held_words
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Group, Item
from models.scoring.queries.scores import ScoreTable, TableItem, TableRow
from models.scoring.rules.totals import WHOLE
from models.shared.points import ZERO

# -- score annexes --------------------------------------------------------------------------------
# The annexes of the score table: criteria as rows, units as columns, ten at a time.


TEMPLATE = "score_paper.typ"
UNITS_AT_MOST = 10
"""Columns that fit across A4 with figures of a readable size."""
UNIT_WORD = 10
"""Characters that fit the head of a unit's column."""


def annexes(table: ScoreTable, number: str, t: Translator) -> list[Data]:
    """One annex for each part that has item points to show; `number` is the paper's, if any."""
    return [
        {
            "number": t("Annex %(number)s", number=roman(place)),
            "title": f"{part.code}. {t.pick(part.name_vi, part.name_en)}",
            "with": _with(table, number, t),
            "columns": [t("Code"), t("Criterion"), t("Max.")],
            "sheets": [_sheet(table, part, x, t) for x in _shared_out(_list_units(table, part))],
            "notes": _annex_notes(table, part, t),
        }
        for place, part in enumerate(_list_annexed(table), start=1)
    ]


def _list_annexed(table: ScoreTable) -> list[Group]:
    return [x for x in table.table.parts if _list_units(table, x) and _list_shown(table, x)]


def _list_units(table: ScoreTable, part: Group) -> tuple[TableRow, ...]:
    """Return the units that have points for the part's items, not just a total."""
    codes = {item.code for item in part.items}
    return tuple(
        row
        for row in table.rows
        if any(
            item.final is not None or item.not_assigned
            for code, item in row.items.items()
            if code in codes
        )
    )


def _list_shown(table: ScoreTable, part: Group) -> list[Group | Item]:
    """Return a part's rows; of bonuses and deductions only those that some unit has or claimed."""
    if part in table.table.sections:
        return list(nodes(part))
    used = {
        code
        for row in table.rows
        for code, item in row.items.items()
        if item.final or standing_words.changed(item, table)
    }
    return [
        node
        for node in nodes(part)
        if any(item.code in used for item in (node.items if isinstance(node, Group) else [node]))
    ]


def _list_unannexed_reasons(table: ScoreTable, t: Translator) -> list[str]:
    """List why points were changed where no annex says it, as of a total without items."""
    told = {reason for part in _list_annexed(table) for reason in _reasons(table, part, t)}
    reasons = (reason for part in table.table.parts for reason in _reasons(table, part, t))
    return [reason for reason in dict.fromkeys(reasons) if reason not in told]


def _with(table: ScoreTable, number: str, t: Translator) -> str:
    cluster, period = table.period.cluster_name, standing_words.period_words(table, t)
    if number:
        return said(
            t(
                "(With the score summary No. %(number)s, %(cluster)s)",
                number=number,
                cluster=cluster,
            )
        )
    return said(
        t("(With the score summary of %(cluster)s, %(period)s)", cluster=cluster, period=period)
    )


def _shared_out(rows: tuple[TableRow, ...]) -> list[tuple[TableRow, ...]]:
    """The units on as few sheets as needed, about as many on each."""
    sheets = max(1, -(-len(rows) // UNITS_AT_MOST))
    each = -(-len(rows) // sheets) or 1
    return [rows[start : start + each] for start in range(0, max(len(rows), 1), each)]


def _sheet(table: ScoreTable, part: Group, rows: tuple[TableRow, ...], t: Translator) -> Data:
    lines = [_line(table, node, rows, t) for node in _list_shown(table, part)]
    total = {
        "kind": "sum",
        "name": t("Total of part %(code)s", code=part.code),
        "max": standing_words.name_maximum(part, t),
        "cells": [
            {"points": standing_words.points_of(row.by_part.get(part.code), t)} for row in rows
        ],
    }
    units = [breakable(row.listed_name, UNIT_WORD) for row in rows]
    return {"units": units, "rows": [*lines, total]}


def nodes(part: Group) -> Iterator[Group | Item]:
    """Headings and criteria in the order of the document, without the part itself."""
    for child in part.children:
        yield child
        if isinstance(child, Group):
            yield from nodes(child)


def _line(table: ScoreTable, node: Group | Item, rows: tuple[TableRow, ...], t: Translator) -> Data:
    line: dict[str, object] = {
        "kind": "group" if isinstance(node, Group) else "item",
        "code": node.code,
        "name": t.pick(node.name_vi, node.name_en),
        "max": standing_words.name_maximum(node, t),
    }
    if isinstance(node, Item):
        line["cells"] = [_cell(table, row.items.get(node.code), t) for row in rows]
    return line


def _cell(table: ScoreTable, item: TableItem | None, t: Translator) -> Data:
    """Final points, and how far they are from what the unit declared."""
    if item is None or item.final is None:
        unscored = said(t("n/a")) if item and item.not_assigned else standing_words.NONE
        return {"points": unscored, "difference": "", "sign": 0}
    apart = standing_words.changed(item, table)
    return {
        "points": t.points2(item.final),
        "difference": standing_words.signed(apart, t),
        "sign": standing_words.sign(apart),
    }


def _annex_notes(table: ScoreTable, part: Group, t: Translator) -> list[str]:
    notes = []
    if len(_list_units(table, part)) < len(table.rows):
        notes.append(said(t("Units without points for these items are not listed.")))
    if len(_list_shown(table, part)) < len(list(nodes(part))):
        notes.append(said(t("Items for which no unit has points are not listed.")))
    if Layer.SELF in table.layers:
        notes.append(said(t("Below the points: the difference from the unit's self-score.")))
    if any(
        row.items[code].not_assigned for row in table.rows for code in part.codes & row.items.keys()
    ):
        notes.append(said(t("n/a: the target was not assigned to the unit.")))
    return notes + list(_reasons(table, part, t))


def _reasons(table: ScoreTable, part: Group, t: Translator) -> Iterator[str]:
    """Why points were changed, for a reader who sees the changed points; equal reasons once."""
    if not {Layer.STANDING, Layer.AGREED} & set(table.layers):
        return
    for code in (WHOLE, part.code, *(item.code for item in part.items)):
        units: dict[str, list[str]] = {}
        for row in table.rows:
            scored = row.items.get(code)
            if scored and scored.why and standing_words.changed(scored, table):
                units.setdefault(scored.why, []).append(row.listed_name)
        for why, names in units.items():
            yield f"{code} ({t.joined(names)}): {why}"


# -- score paper ----------------------------------------------------------------------------------
# The score table as an official paper: the summary, and an annex for each part.
#
# Source: Nghị định 30/2020/NĐ-CP, Phụ lục I; annexes across the page as its tables may be.


def score_table_pdf(
    table: ScoreTable, t: Translator, now: datetime, head: Letterhead | None = None
) -> bytes:
    """The table on A4; `head` says who issues it, else the cluster does, the rest left blank."""
    return paper(TEMPLATE, paper_data(table, t, now, head), now)


def paper_data(
    table: ScoreTable, t: Translator, now: datetime, head: Letterhead | None = None
) -> Data:
    """What the paper says, all of it as text."""
    issuing = head or Letterhead(table.period.cluster_name)
    edition = standing_words.edition(table, now, t)
    return {
        "lang": t.locale,
        "head": head_of_paper(issuing, t),
        "title": t("SCORE SUMMARY"),
        "about": _about(table, issuing, t),
        "lines": _lines(table, t),
        "summary": _summary(table, t),
        "parts": _parts(table, t),
        "proposals": _proposals(table, t),
        "notes_title": t("Notes:"),
        "notes": _notes(table, t),
        "closing": _closing(len(table.rows), t),
        "signers": signatures(issuing, t),
        # A provisional table says so on every page; a final one only in its last annex.
        "edition": "" if table.stage.is_fixed else edition,
        "annexes": annexes(table, issuing.number, t),
        "audit": {
            "number": t("Annex %(number)s", number=roman(len(_list_annexed(table)) + 1)),
            "title": t("INFORMATION FOR CHECKING"),
            "notes": [
                f"{edition}.",
                *standing_words.list_provenance(table, t),
                *_list_unannexed_reasons(table, t),
            ],
        },
    }


def _about(table: ScoreTable, head: Letterhead, t: Translator) -> str:
    period = standing_words.period_words(table, t)
    return said(t("%(period)s of %(issuer)s", period=period, issuer=head.issuer))


def _closing(units: int, t: Translator) -> str:
    """The last sentence, which is there whatever else is not: those who sign have it above them."""
    return t.n("The summary has %(count)s unit./.", "The summary has %(count)s units./.", units)


def _lines(table: ScoreTable, t: Translator) -> list[str]:
    """What stands above the table: by which criteria, and how final it is."""
    title = t.pick(table.table.title_vi, table.table.title_en)
    criteria = t(
        "Points are given by: %(title)s, year %(year)s.", title=title, year=table.table.year
    )
    if str(table.table.year) in title:
        criteria = t("Points are given by: %(title)s.", title=title)
    if table.stage.is_fixed:
        return [said(criteria)]
    return [said(criteria), said(t("The figures are provisional: the table is not yet agreed."))]


def _summary(table: ScoreTable, t: Translator) -> Data:
    layers = standing_words.shown_layers(table)
    return {
        "ranked": table.ranked,
        "graded": table.is_graded,
        "rank": t("Rank") if table.ranked else t("No."),
        "unit": t("Unit"),
        "final": t("Final points"),
        "grade": t("Grade"),
        "layers": [standing_words.layer_name(layer, t) for layer in layers],
        "rows": [_row(table, row, layers, t) for row in table.rows],
    }


def _row(table: ScoreTable, row: TableRow, layers: tuple[Layer, ...], t: Translator) -> Data:
    return {
        "rank": standing_words.rank_of(row),
        "tied": t("tied") if row.tied else "",
        "name": row.name,
        "cells": [standing_words.cell(row, layer, table, t) for layer in layers],
        "final": standing_words.points_of(row.final, t),
        "grade": row.grade,
    }


def _parts(table: ScoreTable, t: Translator) -> Data:
    """The final points part by part; without rows where the reader may not see them."""
    seen = any(row.by_part for row in table.rows)
    late = any(row.late_points for row in table.rows)
    columns = [standing_words.part_name(table, part, t) for part in table.table.parts]
    return {
        "title": t("Final points by part"),
        "columns": [*columns, said(t("Late"))] if late else columns,
        "rows": [_part_row(table, row, late, t) for row in table.rows] if seen else [],
    }


def _part_row(table: ScoreTable, row: TableRow, late: bool, t: Translator) -> Data:
    cells = [_part_points(table, row, part, t) for part in table.table.parts]
    if late:
        cells.append(standing_words.signed(-row.late_points, t) or t.points2(ZERO))
    return {
        "rank": standing_words.rank_of(row),
        "name": row.name,
        "cells": cells,
        "final": standing_words.points_of(row.final, t),
    }


def _part_points(table: ScoreTable, row: TableRow, part: Group, t: Translator) -> str:
    points = row.by_part.get(part.code)
    if points and part is table.table.deductions:
        return standing_words.signed(-points, t)
    return standing_words.points_of(points, t)


def _proposals(table: ScoreTable, t: Translator) -> Data:
    rows = [row for row in table.rows if row.honour]
    return {
        "title": t("Proposals by result"),
        "columns": [t("No."), t("Unit"), t("Proposal")],
        "rows": [
            {
                "number": str(number),
                "name": row.name,
                "words": standing_words.join_proposals(table, row, t),
            }
            for number, row in enumerate(rows, start=1)
        ],
    }


def _notes(table: ScoreTable, t: Translator) -> list[str]:
    """What decided a tie, who is not considered and why, what else must be said."""
    notes = []
    for row in table.rows:
        if row.decided_by:
            by = standing_words.decided_words(row.decided_by, t)
            notes.append(t("%(unit)s is told from its equals by: %(by)s.", unit=row.name, by=by))
        notes += [
            t("%(unit)s is not considered: %(why)s.", unit=row.name, why=why)
            for why in standing_words.ground_words(table, row, t)
        ]
        if row.held_back and row.grade:
            why = held_words(row.held_back, t)
            facts = {"unit": row.name, "grade": row.grade, "why": why}
            notes.append(t("%(unit)s: %(grade)s, %(why)s.", **facts))
        if not row.submitted:
            notes.append(t("%(unit)s has not submitted its sheet.", unit=row.name))
    return [
        *map(said, notes),
        *standing_words.list_warnings(table, t),
        *_explain_differences(table, t),
        *_adjusted(table, t),
        *_grades(table, t),
    ]


def _explain_differences(table: ScoreTable, t: Translator) -> list[str]:
    """Say what the small figures in the summary are, if it has any."""
    cells = (standing_words.cell(row, x, table, t) for row in table.rows for x in table.layers)
    note = t("Below the points: the difference from the unit's self-score.")
    return [said(note)] if any(cell["difference"] for cell in cells) else []


def _adjusted(table: ScoreTable, t: Translator) -> list[str]:
    """Units whose total is not the plain sum of its parts, so that nobody takes it for an error."""
    names = [row.name for row in table.rows if _is_adjusted(table, row)]
    if not names:
        return []
    sentence = t(
        "The total differs from the sum of the parts for %(units)s: it is converted to the scale "
        "where targets were not assigned, and kept within its limits.",
        units=t.joined(names),
    )
    return [said(sentence)]


def _is_adjusted(table: ScoreTable, row: TableRow) -> bool:
    if row.final is None or not row.by_part:
        return False
    taken = table.table.deductions.code if table.table.deductions else ""
    plain = sum((-each if code == taken else each for code, each in row.by_part.items()), ZERO)
    return plain - row.late_points != row.final


def _grades(table: ScoreTable, t: Translator) -> list[str]:
    """The short codes of the grades, spelt out."""
    used = {row.grade for row in table.rows}
    pairs = [
        f"{each.code}: {t.pick(each.vi, each.en)}"
        for each in table.table.grades
        if each.code in used
    ]
    return [f"{'; '.join(pairs)}."] if pairs else []
