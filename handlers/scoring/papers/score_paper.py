"""The score table as an official paper: the summary, and an annex for each part.

Source: Nghị định 30/2020/NĐ-CP, Phụ lục I, which allows annexes with tables in landscape.
"""

from collections.abc import Iterator
from datetime import datetime

from handlers.documents.paper.letterhead import (
    Letterhead,
    format_letterhead,
    format_roman,
    list_signers,
)
from handlers.documents.paper.typesetting import Data, break_long_words, unescape_text
from handlers.scoring.papers import score_table_words
from handlers.scoring.papers.score_table_words import sort_by_honour
from handlers.toolkit.formatting import explain_lower_grade
from handlers.toolkit.i18n import Translator
from models.criteria.rules.points import counts_in_full
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Group, Item, walk_tree
from models.scoring.queries.score_table.scores import ScoreTable, TableItem, TableRow
from models.scoring.rules.totals_only import WHOLE
from models.shared.points import ZERO

# -- score annexes --------------------------------------------------------------------------------


TEMPLATE = "score_paper.typ"
MAX_UNITS_PER_PAGE = 10
"""Columns that fit across A4 with figures of a readable size."""
MAX_ROWS_IN_ONE_ANNEX = 30
"""Up to this many rows, an annex for each part would leave most of each page empty."""
MAX_UNIT_WORD_LENGTH = 10
"""Characters that fit the head of a unit's column."""


def build_annexes(table: ScoreTable, number: str, t: Translator) -> list[Data]:
    """Build an annex for each part with item points to show, or one for all of a short table.

    `number` is the paper's, if any.
    """
    annexes: list[Data] = [
        {
            "number": t("Annex %(number)s", number=format_roman(position)),
            "title": f"{part.label}. {t.pick(part.name_vi, part.name_en)}",
            "with": _format_annex_reference(table, number, t),
            "columns": [t("Code"), t("Criterion"), t("Max.")],
            "sheets": [
                _build_annex_page(table, part, units, t)
                for units in _split_into_pages(_list_units(table, part))
            ],
            "notes": _list_annex_notes(table, part, t),
        }
        for position, part in enumerate(_list_annexed(table), start=1)
    ]
    if _fits_one_annex(table):
        return [{**annexes[0], **_join_parts(table, t)}]
    return annexes


def _fits_one_annex(table: ScoreTable) -> bool:
    parts = _list_annexed(table)
    columns = {tuple(row.unit_id for row in _list_units(table, part)) for part in parts}
    rows = sum(len(_list_shown(table, part)) for part in parts)
    return len(parts) > 1 and len(columns) == 1 and rows <= MAX_ROWS_IN_ONE_ANNEX


def _join_parts(table: ScoreTable, t: Translator) -> Data:
    """Return the title, pages and notes of an annex that has each part below its heading."""
    parts = _list_annexed(table)
    sheets = []
    for units in _split_into_pages(_list_units(table, parts[0])):
        rows: list[Data] = []
        for part in parts:
            rows.append(_name_annex_row(part, t))
            rows.extend(_list_part_rows(table, part, units, t))
        sheets.append({"units": _name_columns(units), "rows": rows})

    notes = (note for part in parts for note in _list_annex_notes(table, part, t))
    return {
        "title": t("Points by criterion"),
        "sheets": sheets,
        "notes": list(dict.fromkeys(notes)),
    }


def _list_annexed(table: ScoreTable) -> list[Group]:
    return [
        part for part in table.table.parts if _list_units(table, part) and _list_shown(table, part)
    ]


def _list_units(table: ScoreTable, part: Group) -> tuple[TableRow, ...]:
    """Return the units that have points for the part's items, not just a total."""

    def has_points(row: TableRow) -> bool:
        items = (row.items[item.code] for item in part.items if item.code in row.items)
        return any(item.final is not None or item.not_assigned for item in items)

    return tuple(filter(has_points, table.rows))


def _list_shown(table: ScoreTable, part: Group) -> list[Group | Item]:
    """Return a part's rows; of bonuses and deductions only those that some unit has or claimed."""
    if part in table.table.sections:
        return list(walk_nodes(part))
    used = {
        code
        for row in table.rows
        for code, item in row.items.items()
        if item.final or score_table_words.compute_final_difference(item, table)
    }
    return [
        node
        for node in walk_nodes(part)
        if any(item.code in used for item in (node.items if isinstance(node, Group) else [node]))
    ]


def _list_unannexed_reasons(table: ScoreTable, t: Translator) -> list[str]:
    """List why points were changed where no annex says it, as of a total without items."""
    annexed = _list_annexed(table)
    others = [part for part in table.table.parts if part not in annexed]
    reasons = [reason for part in others for reason in _list_reasons(table, part, t)]
    if not reasons:
        return []
    told = {reason for part in annexed for reason in _list_reasons(table, part, t)}
    return [reason for reason in dict.fromkeys(reasons) if reason not in told]


def _format_annex_reference(table: ScoreTable, number: str, t: Translator) -> str:
    cluster = table.period.cluster_name
    period = score_table_words.name_period(table, t)
    reference = (
        t("(With the score summary No. %(number)s, %(cluster)s)", number=number, cluster=cluster)
        if number
        else t(
            "(With the score summary of %(cluster)s, %(period)s)", cluster=cluster, period=period
        )
    )
    return unescape_text(reference)


def _split_into_pages(rows: tuple[TableRow, ...]) -> list[tuple[TableRow, ...]]:
    """Split the units evenly over as few pages as possible."""
    pages = max(1, -(-len(rows) // MAX_UNITS_PER_PAGE))
    per_page = -(-len(rows) // pages) or 1
    return [rows[start : start + per_page] for start in range(0, max(len(rows), 1), per_page)]


def _build_annex_page(
    table: ScoreTable, part: Group, rows: tuple[TableRow, ...], t: Translator
) -> Data:
    return {"units": _name_columns(rows), "rows": _list_part_rows(table, part, rows, t)}


def _name_columns(rows: tuple[TableRow, ...]) -> list[str]:
    return [break_long_words(row.listed_name, MAX_UNIT_WORD_LENGTH) for row in rows]


def _list_part_rows(
    table: ScoreTable, part: Group, rows: tuple[TableRow, ...], t: Translator
) -> list[Data]:
    lines = [_build_annex_row(table, node, rows, t) for node in _list_shown(table, part)]
    total = {
        "kind": "sum",
        "name": t("Total of part %(code)s", code=part.label),
        "max": score_table_words.format_maximum_points(part, t),
        "cells": [
            {"points": score_table_words.format_plain_points(row.by_part.get(part.code), t)}
            for row in rows
        ],
    }
    return [*lines, total]


def walk_nodes(part: Group) -> Iterator[Group | Item]:
    """Yield a part's headings and criteria in document order, without the part itself."""
    return walk_tree(part.children)


def _name_annex_row(node: Group | Item, t: Translator) -> dict[str, object]:
    return {
        "kind": "group" if isinstance(node, Group) else "item",
        "code": node.label,
        "name": t.pick(node.name_vi, node.name_en),
        "max": score_table_words.format_maximum_points(node, t),
    }


def _build_annex_row(
    table: ScoreTable, node: Group | Item, rows: tuple[TableRow, ...], t: Translator
) -> Data:
    line = _name_annex_row(node, t)
    if isinstance(node, Item):
        line["cells"] = [_build_annex_cell(table, row.items.get(node.code), t) for row in rows]
    elif node.is_limited:
        line["cells"] = [{"points": _format_group_points(table, node, row, t)} for row in rows]
    return line


def _format_group_points(table: ScoreTable, group: Group, row: TableRow, t: Translator) -> str:
    """Format what a group with a limit counts, since its rows may add up to something else."""
    points = {}
    for code in group.codes & row.items.keys():
        if row.items[code].not_assigned and counts_in_full(table.table, code):
            points[code] = table.table.get_item(code).max
        elif not row.items[code].not_assigned and (final := row.items[code].final) is not None:
            points[code] = final
    return score_table_words.format_plain_points(group.add_up(points) if points else None, t)


def _build_annex_cell(table: ScoreTable, item: TableItem | None, t: Translator) -> Data:
    """Return an item's final points, and their difference from the self-score."""
    if item is None or item.final is None:
        is_left_out = item is not None and item.not_assigned
        unscored = (
            score_table_words.label_left_out(table, t) if is_left_out else score_table_words.NONE
        )
        return {"points": unscored, "difference": "", "sign": 0}
    difference = score_table_words.compute_final_difference(item, table)
    return {
        "points": t.points(item.final),
        "difference": score_table_words.format_difference(difference, t),
        "sign": score_table_words.get_sign(difference),
    }


def _list_annex_notes(table: ScoreTable, part: Group, t: Translator) -> list[str]:
    items = [row.items[code] for row in table.rows for code in part.codes if code in row.items]
    notes = []
    if len(_list_units(table, part)) < len(table.rows):
        notes.append(t("Units without points for these items are not listed."))
    if len(_list_shown(table, part)) < len(list(walk_nodes(part))):
        notes.append(t("Items for which no unit has points are not listed."))
    if any(score_table_words.compute_final_difference(item, table) for item in items):
        if table.period.of_periods:
            notes.append(t("Below the points: the difference from the period's own table."))
        else:
            notes.append(t("Below the points: the difference from the unit's self-score."))
    if any(item.not_assigned and not item.gap for item in items):
        notes.append(t("n/a: the target was not assigned to the unit."))
    return [*map(unescape_text, notes), *_list_reasons(table, part, t)]


def _list_reasons(table: ScoreTable, part: Group, t: Translator) -> Iterator[str]:
    """Yield why points were changed, if the reader sees the changes; equal reasons come once."""
    if not {Layer.STANDING, Layer.AGREED} & set(table.layers):
        return
    for code in (WHOLE, part.code, *(item.code for item in part.items)):
        units: dict[str, list[str]] = {}
        for row in table.rows:
            if code in row.items and (steps := _describe_steps(table, row.items[code], t)):
                units.setdefault(steps, []).append(row.listed_name)
        for steps, names in units.items():
            yield f"{table.table.get_label(code)} ({t.joined(names)}): {steps}."


def _describe_steps(table: ScoreTable, item: TableItem, t: Translator) -> str:
    """Give an item's first points and each change with its own reason; nothing without a reason."""
    if not item.reasons:  # most items have none, and their steps are slow to list
        return ""
    steps = score_table_words.list_scoring_steps(item, table)
    changes = [x for x in steps if score_table_words.compute_layer_difference(item, x, table)]
    if not any(item.reasons.get(layer) for layer in changes):
        return ""
    phrases = []
    for layer in (steps[0], *changes):
        phrase = f"{_name_layer(table, layer, t)} {t.points(item.layers[layer])}"
        reason = item.reasons.get(layer, "").rstrip(". ")
        phrases.append(f"{phrase} ({reason})" if reason else phrase)
    return "; ".join(phrases)


def _name_layer(table: ScoreTable, layer: Layer, t: Translator) -> str:
    return score_table_words.label_table_layer(table, layer, t).lower()


# -- score paper ----------------------------------------------------------------------------------


def build_score_paper_data(
    table: ScoreTable, t: Translator, now: datetime, head: Letterhead | None = None
) -> Data:
    """Return the contents of the score table's paper as text, for its template."""
    issuing = head or Letterhead(table.period.cluster_name)
    edition = score_table_words.describe_edition(table, now, t)
    annexes = build_annexes(table, issuing.number, t)
    return {
        "lang": t.locale,
        "head": format_letterhead(issuing, t),
        "title": t("SCORE SUMMARY"),
        "about": _format_subject(table, issuing, t),
        "lines": _list_introduction(table, t),
        "summary": _build_summary(table, t),
        "parts": _build_parts_table(table, t),
        "proposals": _build_proposals(table, t),
        "notes_title": t("Notes:"),
        "notes": _list_notes(table, t),
        "closing": _format_closing(len(table.rows), t),
        "signers": list_signers(issuing, t),
        # A provisional table says so on every page; a final one only in its last annex.
        "edition": "" if table.is_agreed else edition,
        "annexes": annexes,
        "audit": {
            "number": t("Annex %(number)s", number=format_roman(len(annexes) + 1)),
            "title": t("INFORMATION FOR CHECKING"),
            "notes": [
                f"{edition}.",
                *score_table_words.state_usual_method(table, t),
                *score_table_words.list_provenance(table, t),
                *_list_unannexed_reasons(table, t),
            ],
        },
    }


def _format_subject(table: ScoreTable, head: Letterhead, t: Translator) -> str:
    period = score_table_words.name_period(table, t)
    return unescape_text(t("%(period)s of %(issuer)s", period=period, issuer=head.issuer))


def _format_closing(units: int, t: Translator) -> str:
    """Return the last sentence. It is always there, so that the signatures never stand alone."""
    return t.n("The summary has %(count)s unit./.", "The summary has %(count)s units./.", units)


def _list_introduction(table: ScoreTable, t: Translator) -> list[str]:
    """List the lines above the table: which criteria apply, and whether it is provisional."""
    title = t.pick(table.table.title_vi, table.table.title_en)
    criteria = t(
        "Points are given by: %(title)s, year %(year)s.", title=title, year=table.table.year
    )
    if str(table.table.year) in title:
        criteria = t("Points are given by: %(title)s.", title=title)
    lines = [criteria]
    if not table.is_agreed:
        lines.append(t("The figures are provisional: the table is not yet agreed."))
    return list(map(unescape_text, lines))


def _build_summary(table: ScoreTable, t: Translator) -> Data:
    layers = score_table_words.list_visible_layers(table)
    return {
        "ranked": table.ranked,
        "graded": table.is_graded,
        "rank": t("Rank") if table.ranked else t("No."),
        "unit": t("Unit"),
        "final": t("Final points"),
        "grade": t("Grade"),
        "layers": [score_table_words.label_table_layer(table, layer, t) for layer in layers],
        "rows": [score_table_words.make_summary_row(table, row, row.name, t) for row in table.rows],
        "key": _explain_differences(table, t),
    }


def _build_parts_table(table: ScoreTable, t: Translator) -> Data:
    """Build the table of final points by part; without rows if the reader may not see them."""
    is_visible = any(row.by_part for row in table.rows)
    late = any(row.late_points for row in table.rows)
    columns = [score_table_words.name_part(table, part, t) for part in table.table.parts]
    return {
        "title": t("Final points by part"),
        "columns": [*columns, unescape_text(t("Late"))] if late else columns,
        "rows": [_build_parts_row(table, row, late, t) for row in table.rows] if is_visible else [],
    }


def _build_parts_row(table: ScoreTable, row: TableRow, late: bool, t: Translator) -> Data:
    cells = [_format_part_points(table, row, part, t) for part in table.table.parts]
    if late:
        cells.append(score_table_words.format_difference(-row.late_points, t) or t.points(ZERO))
    return {
        "rank": score_table_words.format_rank(row),
        "name": row.name,
        "cells": cells,
        "final": score_table_words.format_plain_points(row.final, t),
    }


def _format_part_points(table: ScoreTable, row: TableRow, part: Group, t: Translator) -> str:
    points = row.by_part.get(part.code)
    if points and part is table.table.deductions:
        return score_table_words.format_difference(-points, t)
    return score_table_words.format_plain_points(points, t)


def _build_proposals(table: ScoreTable, t: Translator) -> Data:
    rows = sort_by_honour(table, [row for row in table.rows if row.honour])
    is_decided = table.are_honours_decided
    return {
        "title": t("Proposals as the units decided") if is_decided else t("Proposals by result"),
        "columns": [t("No."), t("Unit"), t("Proposal")],
        "rows": [
            {
                "number": str(number),
                "name": row.name,
                "words": score_table_words.join_proposals(table, row, t),
            }
            for number, row in enumerate(rows, start=1)
        ],
    }


def _list_notes(table: ScoreTable, t: Translator) -> list[str]:
    """List the notes below the summary: tie-breaks, exclusions, missing sheets and the legend."""
    notes = []
    for row in table.rows:
        if row.decided_by:
            tiebreak = score_table_words.describe_tiebreak(row.decided_by, t)
            notes.append(
                t("%(unit)s is told from its equals by: %(by)s.", unit=row.name, by=tiebreak)
            )
        notes += [
            t("%(unit)s is not considered: %(why)s.", unit=row.name, why=reason)
            for reason in score_table_words.list_exclusion_grounds(table, row, t)
        ]
        if row.held_back and row.grade:
            reason = explain_lower_grade(row.held_back, t)
            notes.append(
                t("%(unit)s: %(grade)s, %(why)s.", unit=row.name, grade=row.grade, why=reason)
            )
        if not row.submitted:
            notes.append(t("%(unit)s has not submitted its sheet.", unit=row.name))
    return [
        *score_table_words.explain_run_offs(table, t),
        *map(unescape_text, notes),
        *score_table_words.list_warnings(table, t),
        *_explain_adjusted_totals(table, t),
        *_explain_grades(table, t),
    ]


def _explain_differences(table: ScoreTable, t: Translator) -> str:
    """Say what the small figures in the summary are, if it has any."""
    comparisons = dict.fromkeys(
        t(
            "%(layer)s against %(base)s",
            layer=_name_layer(table, layer, t),
            base=_name_layer(table, base, t),
        )
        for layer in score_table_words.list_visible_layers(table)
        for row in table.rows
        if (base := score_table_words.find_revised_layer(row, layer, table))
        and row.layers[layer] != row.layers[base]
    )
    key = t("Below the points is the difference: %(steps)s.", steps="; ".join(comparisons))
    return unescape_text(key) if comparisons else ""


def _explain_adjusted_totals(table: ScoreTable, t: Translator) -> list[str]:
    """Name the units whose total is not the sum of their parts, so nobody takes it for an error."""
    names = [row.name for row in table.rows if _is_adjusted(table, row)]
    if not names or table.period.of_periods:  # there, the remark on the method says why
        return []
    sentence = t(
        "The total differs from the sum of the parts for %(units)s: it is converted to the scale "
        "where targets were not assigned, and kept within its limits.",
        units=t.joined(names),
    )
    return [unescape_text(sentence)]


def _is_adjusted(table: ScoreTable, row: TableRow) -> bool:
    if row.final is None or not row.by_part:
        return False
    deductions_code = table.table.deductions.code if table.table.deductions else ""
    plain_sum = sum(
        (-points if code == deductions_code else points for code, points in row.by_part.items()),
        ZERO,
    )
    return plain_sum - row.late_points != row.final


def _explain_grades(table: ScoreTable, t: Translator) -> list[str]:
    """Spell out the codes of the grades that occur in the table."""
    used = {row.grade for row in table.rows}
    pairs = [
        f"{grade.code}: {t.pick(grade.vi, grade.en)}"
        for grade in table.table.grades
        if grade.code in used
    ]
    return [f"{'; '.join(pairs)}."] if pairs else []
