"""What the score table says, in words and figures: the same in picture, paper and workbook.

Only what `ScoreTable.layers` names is ever read, whatever else a row may hold.
"""

from datetime import datetime
from decimal import Decimal

from handlers.documents.paper.typesetting import Data, said
from handlers.i18n import Translator
from handlers.scoring.approval_words import describe_approval
from handlers.scoring.sheets.proxy_words import (
    describe_proxy,
)
from handlers.words import period_of, standard
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Group, Item
from models.criteria.rules.terms import UNCAPPED
from models.scoring.queries.scores import ScoreTable, TableItem, TableRow
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.rules.totals import WHOLE

NONE = "–"
MINUS = "−"


def layer_name(layer: Layer, t: Translator) -> str:
    """Whose points a column holds, short enough for its head."""
    return said(
        {
            Layer.SELF: t("Self-scored"),
            Layer.CROSS: t("Cross-scored"),
            Layer.STANDING: t("Appraised"),
            Layer.AGREED: t("Agreed"),
        }[layer]
    )


def shown_layers(table: ScoreTable) -> tuple[Layer, ...]:
    """The layers that the reader may see, in the order in which they come about."""
    return tuple(layer for layer in Layer if layer in table.layers)


def points_of(value: Decimal | None, t: Translator) -> str:
    """Points for a column, a dash where there are none."""
    return NONE if value is None else t.points2(value)


def name_maximum(node: Group | Item, t: Translator) -> str:
    """Return a row's standard points for a paper, which says “no limit” in words."""
    is_uncapped = not node.max and node.highest == UNCAPPED
    return said(t("No limit")) if is_uncapped else standard(node, t)


def signed(difference: Decimal, t: Translator) -> str:
    """A difference with its sign: "+2,00", "−12,50"; empty for none."""
    if not difference:
        return ""
    return ("+" if difference > 0 else MINUS) + t.points2(abs(difference))


def difference(scored: TableItem | TableRow, layer: Layer, table: ScoreTable) -> Decimal:
    """How far a layer is from what the unit itself declared; 0 where either is not to be seen."""
    if Layer.SELF not in table.layers or layer not in table.layers:
        return Decimal(0)
    declared, other = scored.layers.get(Layer.SELF), scored.layers.get(layer)
    return Decimal(0) if declared is None or other is None else other - declared


def changed(item: TableItem, table: ScoreTable) -> Decimal:
    """How far an item's final points are from the declared ones; 0 where that is not to be seen."""
    declared = item.layers.get(Layer.SELF) if Layer.SELF in table.layers else None
    return Decimal(0) if declared is None or item.final is None else item.final - declared


def sign(value: Decimal) -> int:
    """1, 0 or -1."""
    return (value > 0) - (value < 0)


def rank_of(row: TableRow) -> str:
    """A unit's place, a dash for who has none."""
    return NONE if row.rank is None else str(row.rank)


def cell(row: TableRow, layer: Layer, table: ScoreTable, t: Translator) -> Data:
    """A layer's total of a unit, and under the last one how far it is from the declared one.

    Repeated under several layers, one deduction would read as several.
    """
    scored = [each for each in shown_layers(table) if row.layers.get(each) is not None]
    apart = difference(row, layer, table) if scored[-1:] == [layer] else Decimal(0)
    return {
        "points": points_of(row.layers.get(layer), t),
        "difference": signed(apart, t),
        "sign": sign(apart),
    }


def state_words(stage: Stage, t: Translator) -> str:
    """How final the table is."""
    if stage is Stage.PUBLISHED:
        return said(t("Published"))
    return said(t("Agreed and locked") if stage.is_fixed else t("Provisional"))


def edition(table: ScoreTable, now: datetime, t: Translator) -> str:
    """Which table this is: how final, which version, drawn when."""
    parts = [state_words(table.stage, t)]
    if table.version:
        parts.append(said(t("version %(number)s", number=table.version)))
    parts.append(said(t("drawn up at %(when)s", when=t.moment(now))))
    return " · ".join(parts)


def period_words(table: ScoreTable, t: Translator) -> str:
    """The period as officials call it."""
    return said(period_of(table.period, t))


def part_name(table: ScoreTable, part: Group, t: Translator) -> str:
    """A part in the head of a column: "Phần I", "Điểm thưởng"."""
    if part in (table.table.bonus, table.table.deductions):
        return t.pick(part.name_vi, part.name_en)
    return said(t("Part %(code)s", code=part.code))


def proposal(table: ScoreTable, code: str, t: Translator) -> str:
    """What is proposed for a unit: never said as if it had been awarded."""
    found = next((each for each in table.table.honours if each.code == code), None)
    words = t.pick(found.vi, found.en) if found else code
    if words.casefold().startswith(("đề nghị", "propose")):
        return words
    return said(t("Proposed: %(honour)s", honour=words))


def join_proposals(table: ScoreTable, row: TableRow, t: Translator) -> str:
    """Name everything that the unit is proposed for."""
    return "; ".join(proposal(table, code, t) for code in row.honours)


def ground_words(table: ScoreTable, row: TableRow, t: Translator) -> list[str]:
    """Why a unit is not considered: the grounds that stand."""
    known = {each.code: t.pick(each.vi, each.en) for each in table.table.ineligibility}
    return [f"{code}. {known.get(code, '')}".rstrip(". ") for code in row.grounds]


def decided_words(decided_by: str, t: Translator) -> str:
    """What told a unit from its equals: "section:I" is "more points in part I"."""
    by, _, which = decided_by.partition(":")
    words = {
        "section": t("more points in part %(part)s", part=which),
        "deductions": t("fewer deductions"),
        "bonus": t("more bonus points"),
        "secret_ballot": t("secret ballot"),
    }
    if by == "layer_mean" and which in set(Layer):
        name = layer_name(Layer(which), t).lower()
        return said(t("higher mean (%(layer)s)", layer=name))
    return said(words.get(by, decided_by))


def remarks(
    table: ScoreTable, t: Translator, *, proxies: bool = True, approved: bool = True
) -> list[str]:
    """What has to be said about the table as a whole; `approved`: also which version passed."""
    said_of_table = [
        said(t("Equals stand for «%(honour)s»: to be settled by ballot.", honour=honour))
        for honour in (proposal(table, code, t) for code in table.undecided)
    ]
    if approved or table.approval is not TableApproval.APPROVED:
        said_of_table += _list_approval(table, t)
    if table.sensitive:
        said_of_table.append(
            said(t("The leading places change with the way in which cross-scores are added up."))
        )
    return said_of_table + list_proxies(table, t) if proxies else said_of_table


def list_warnings(table: ScoreTable, t: Translator) -> list[str]:
    """List the remarks that whoever signs the table must see."""
    return remarks(table, t, proxies=False, approved=False)


def list_provenance(table: ScoreTable, t: Translator) -> list[str]:
    """List the remarks for an annex: which version passed, and who entered which sheet."""
    approved = table.approval is TableApproval.APPROVED
    return [*(_list_approval(table, t) if approved else ()), *list_proxies(table, t)]


def _list_approval(table: ScoreTable, t: Translator) -> list[str]:
    approval = describe_approval(table.approval, table.version, t)
    return [said(approval)] if approval else []


def list_proxies(table: ScoreTable, t: Translator) -> list[str]:
    """Say of each sheet that its unit did not enter who did, and what could not be checked."""
    notes = []
    for row in table.rows:
        if row.proxy:
            words = describe_proxy(
                row.proxy,
                t,
                totals_only=bool(row.collapsed),
                table=row.collapsed,
                has_voted_for=row.unit_id in table.supporters,
            )
            if has_unchecked_floor(row):
                words += " " + t("Its grade rests on these totals alone.")
            notes.append(f"{row.name}: {said(words)}")
    return notes


def has_unchecked_floor(row: TableRow) -> bool:
    """Whether the grade asks for a minimum in parts or items that the entered totals hide."""
    table = row.collapsed
    return table is not None and any(
        band.min_each_item or (band.min_each_section and WHOLE in table.by_code)
        for band in table.grades
        if band.code == row.grade
    )
