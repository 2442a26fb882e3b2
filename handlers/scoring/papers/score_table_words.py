"""The score table's text and figures, shared by its picture, paper and workbook.

Only what `ScoreTable.layers` names is ever read, whatever else a row may hold.
"""

from datetime import datetime
from decimal import Decimal
from itertools import pairwise

from handlers.documents.paper.typesetting import Data, unescape_text
from handlers.scoring.wording.approval_words import summarize_approval
from handlers.scoring.wording.method_words import (
    describe_method,
    has_usual_method,
    list_method_remarks,
)
from handlers.scoring.wording.proxy_words import describe_proxy
from handlers.toolkit.formatting import format_standard_points, period_of
from handlers.toolkit.i18n import Translator
from models.criteria.rules.labels import write_label
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Group, Item
from models.criteria.rules.terms import UNCAPPED
from models.honours.rules.honours import strip_honour_prefix
from models.scoring.queries.score_table.scores import ScoreTable, TableItem, TableRow
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.rules.totals_only import WHOLE
from models.shared.text import lower_article

NONE = "–"
MINUS = "−"


def label_score_layer(layer: Layer, t: Translator, *, of_periods: bool = False) -> str:
    """Name a layer of points, briefly enough for a column's header."""
    return unescape_text(
        {
            Layer.SELF: t("From the periods") if of_periods else t("Self-scored"),
            Layer.CROSS: t("Cross-scored"),
            Layer.STANDING: t("Appraised"),
            Layer.AGREED: t("Agreed"),
        }[layer]
    )


def label_table_layer(table: ScoreTable, layer: Layer, t: Translator) -> str:
    """Name a layer as this table has it; a derived period is not self-scored."""
    return label_score_layer(layer, t, of_periods=table.period.of_periods)


def list_visible_layers(table: ScoreTable) -> tuple[Layer, ...]:
    """List the layers that the reader may see, in the order in which they are scored."""
    return tuple(layer for layer in Layer if layer in table.layers)


def format_plain_points(value: Decimal | None, t: Translator) -> str:
    """Format points without trailing zeros; a dash for None."""
    return NONE if value is None else t.points(value)


def format_maximum_points(node: Group | Item, t: Translator) -> str:
    """Return a row's standard points for a paper, which says “no limit” in words."""
    is_uncapped = not node.max and node.highest == UNCAPPED
    return unescape_text(t("No limit")) if is_uncapped else format_standard_points(node, t)


def format_difference(difference: Decimal, t: Translator) -> str:
    """Format a difference with its sign, as "+2" or "−12,5"; empty for zero."""
    if not difference:
        return ""
    return ("+" if difference > 0 else MINUS) + t.points(abs(difference))


def list_scoring_steps(scored: TableItem | TableRow, table: ScoreTable) -> list[Layer]:
    """List the visible layers with points, each of which revises the one before it.

    The peers' points are only advice once a later layer has any.
    """
    layers = [layer for layer in list_visible_layers(table) if scored.layers.get(layer) is not None]
    return [layer for layer in layers if layer is not Layer.CROSS or layer is layers[-1]]


def find_revised_layer(
    scored: TableItem | TableRow, layer: Layer, table: ScoreTable
) -> Layer | None:
    """Return the step of scoring before this layer, if it has one."""
    steps = pairwise(list_scoring_steps(scored, table))
    return next((earlier for earlier, later in steps if later == layer), None)


def compute_layer_difference(
    scored: TableItem | TableRow, layer: Layer, table: ScoreTable
) -> Decimal:
    """Return a layer's points less those of the step before; 0 if either is missing or hidden."""
    earlier = find_revised_layer(scored, layer, table)
    return Decimal(0) if earlier is None else scored.layers[layer] - scored.layers[earlier]


def compute_final_difference(item: TableItem, table: ScoreTable) -> Decimal:
    """Return an item's final points less its self-score; 0 if either is missing or hidden."""
    declared = item.layers.get(Layer.SELF) if Layer.SELF in table.layers else None
    return Decimal(0) if declared is None or item.final is None else item.final - declared


def get_sign(value: Decimal) -> int:
    """Return 1, 0 or -1 for a positive, zero or negative value."""
    return (value > 0) - (value < 0)


def format_rank(row: TableRow) -> str:
    """Format a unit's rank; a dash if it has none."""
    return NONE if row.rank is None else str(row.rank)


def make_layer_cell(row: TableRow, layer: Layer, table: ScoreTable, t: Translator) -> Data:
    """Return a unit's total in one layer, with what that step of scoring has changed."""
    difference = compute_layer_difference(row, layer, table)
    return {
        "points": format_plain_points(row.layers.get(layer), t),
        "difference": format_difference(difference, t),
        "sign": get_sign(difference),
    }


def make_summary_row(table: ScoreTable, row: TableRow, name: str, t: Translator) -> Data:
    """Return a unit's rank, totals and grade under this name, for the paper and the picture."""
    return {
        "rank": format_rank(row),
        "tied": t("tied") if row.tied else "",
        "name": name,
        "cells": [make_layer_cell(row, layer, table, t) for layer in list_visible_layers(table)],
        "final": format_plain_points(row.final, t),
        "grade": row.grade,
    }


def describe_score_table_status(stage: Stage, t: Translator) -> str:
    """Say whether the table is provisional, locked or published."""
    if stage is Stage.PUBLISHED:
        return unescape_text(t("Published"))
    return unescape_text(t("Agreed and locked") if stage.is_fixed else t("Provisional"))


def describe_status(table: ScoreTable, t: Translator) -> str:
    """Give a table's status for a paper; one that awaits a new vote is provisional."""
    return describe_score_table_status(table.stage if table.is_agreed else Stage.REVIEW, t)


def describe_edition(table: ScoreTable, now: datetime, t: Translator) -> str:
    """Identify this copy of the table: its stage, and when it was drawn up."""
    drawn = unescape_text(t("drawn up at %(when)s", when=t.moment(now)))
    return f"{describe_status(table, t)}, {drawn}"


def name_period(table: ScoreTable, t: Translator) -> str:
    """Return the name of the table's period as plain text."""
    return unescape_text(period_of(table.period, t))


def name_part(table: ScoreTable, part: Group, t: Translator) -> str:
    """Name a part for a column's header: "Phần I", "Điểm thưởng"."""
    if part in (table.table.bonus, table.table.deductions):
        return t.pick(part.name_vi, part.name_en)
    return unescape_text(t("Part %(code)s", code=part.label))


def sort_by_honour(table: ScoreTable, rows: list[TableRow]) -> list[TableRow]:
    """Sort rows by their honours, the highest first; those without one come last."""
    places = {honour.code: place for place, honour in enumerate(table.table.honours)}
    return sorted(rows, key=lambda row: places.get(row.honour, len(places)))


def label_proposed_honour(table: ScoreTable, code: str, t: Translator) -> str:
    """Name an honour as proposed, so that it never reads as already awarded."""
    honour = next((candidate for candidate in table.table.honours if candidate.code == code), None)
    name = t.pick(honour.vi, honour.en) if honour else code
    if name.casefold().startswith(("đề nghị", "propose")):
        return name
    return unescape_text(t("Proposed: %(honour)s", honour=name))


def join_proposals(table: ScoreTable, row: TableRow, t: Translator) -> str:
    """Name everything that the unit is proposed for."""
    return "; ".join(label_proposed_honour(table, code, t) for code in row.honours)


def list_exclusion_grounds(table: ScoreTable, row: TableRow, t: Translator) -> list[str]:
    """List the grounds on which a unit is not considered for honours."""
    names = {ground.code: t.pick(ground.vi, ground.en) for ground in table.table.ineligibility}
    return [f"{code}. {names.get(code, '')}".rstrip(". ") for code in row.grounds]


def describe_tiebreak(decided_by: str, t: Translator) -> str:
    """Describe the rule that broke a tie: "section:I" is "more points in part I"."""
    rule, _, argument = decided_by.partition(":")
    descriptions = {
        "section": t("more points in part %(part)s", part=write_label(argument)),
        "deductions": t("fewer deductions"),
        "bonus": t("more bonus points"),
        "secret_ballot": t("secret ballot"),
    }
    if rule == "layer_mean" and argument in set(Layer):
        name = label_score_layer(Layer(argument), t).lower()
        return unescape_text(t("higher mean (%(layer)s)", layer=name))
    return unescape_text(descriptions.get(rule, decided_by))


def explain_run_offs(table: ScoreTable, t: Translator) -> list[str]:
    """Say why a unit is proposed for an honour that others of its rank are not."""
    notes = []
    for honour in table.table.honours:
        winners: dict[int | None, list[str]] = {}
        for row in table.rows:
            is_chosen = (row.unit_id, honour.code) in table.run_offs
            if row.tied and is_chosen and honour.code in row.honours:
                winners.setdefault(row.rank, []).append(row.name)
        notes += [
            t(
                "Of the units that share rank %(rank)s, a vote chose %(units)s for %(honour)s.",
                rank=rank,
                units=t.joined(names),
                honour=lower_article(strip_honour_prefix(t.pick(honour.vi, honour.en))),
            )
            for rank, names in winners.items()
        ]
    return [unescape_text(note) for note in notes]


def list_remarks(
    table: ScoreTable, t: Translator, *, proxies: bool = True, approved: bool = True
) -> list[str]:
    """List the remarks on the whole table; with `approved`, also that it was approved."""
    notes = [
        unescape_text(t("Equals stand for «%(honour)s»: to be settled by ballot.", honour=honour))
        for honour in (label_proposed_honour(table, code, t) for code in table.undecided)
    ]
    notes += map(unescape_text, list_method_remarks(table, t))
    notes += list_departures(table, t)
    if approved or table.approval is not TableApproval.APPROVED:
        notes += _list_approval(table, t)
    if table.sensitive:
        warning = t("The leading places change with the way in which cross-scores are added up.")
        notes.append(unescape_text(warning))
    return notes + list_sheets_entered_on_behalf(table, t) if proxies else notes


def state_usual_method(table: ScoreTable, t: Translator) -> list[str]:
    """State the table's method unless `list_remarks` does, which it does for an unusual one."""
    return [unescape_text(describe_method(table, t))] if has_usual_method(table) else []


def label_left_out(table: ScoreTable, t: Translator) -> str:
    """Return the mark of an item that does not count for a unit, for a cell."""
    return unescape_text(t("not counted") if table.period.of_periods else t("n/a"))


def list_departures(table: ScoreTable, t: Translator) -> list[str]:
    """Say of each unit that has left the cluster since when, and if it gets no rank for that."""
    notes = []
    for row in table.rows:
        if row.left_on:
            params = {"unit": row.name, "day": t.date(row.left_on)}
            note = (
                t("From %(day)s, %(unit)s is no longer a member, and is not ranked.", **params)
                if row.unranked
                else t("From %(day)s, %(unit)s is no longer a member.", **params)
            )
            notes.append(note)
    return list(map(unescape_text, notes))


def list_warnings(table: ScoreTable, t: Translator) -> list[str]:
    """List the remarks that whoever signs the table must see."""
    return list_remarks(table, t, proxies=False, approved=False)


def list_provenance(table: ScoreTable, t: Translator) -> list[str]:
    """List the remarks for an annex: that the table passed, and who entered which sheet."""
    approved = table.approval is TableApproval.APPROVED
    return [
        *(_list_approval(table, t) if approved else ()),
        *list_sheets_entered_on_behalf(table, t),
    ]


def _list_approval(table: ScoreTable, t: Translator) -> list[str]:
    approval = summarize_approval(table.approval, t)
    return [unescape_text(approval)] if approval else []


def list_sheets_entered_on_behalf(table: ScoreTable, t: Translator) -> list[str]:
    """List who entered which sheet on a unit's behalf, and what could not be checked."""
    notes = []
    for row in table.rows:
        if row.proxy:
            note = describe_proxy(
                row.proxy,
                t,
                totals_only=bool(row.collapsed),
                table=row.collapsed,
                has_voted_for=row.unit_id in table.supporters,
            )
            if has_unchecked_floor(row):
                note += " " + t("Its grade rests on these totals alone.")
            notes.append(f"{row.name}: {unescape_text(note)}")
    return notes


def has_unchecked_floor(row: TableRow) -> bool:
    """Whether the grade asks for a minimum in parts or items that the entered totals hide."""
    table = row.collapsed
    return table is not None and any(
        band.min_each_item or (band.min_each_section and WHOLE in table.by_code)
        for band in table.grades
        if band.code == row.grade
    )
