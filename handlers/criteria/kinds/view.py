"""What every kind of criterion shows and asks; a kind's own module fills it in."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from decimal import Decimal
from typing import ClassVar

from markupsafe import Markup

from handlers.criteria.kinds.wording import find_counted_noun
from handlers.criteria.sheetbook.cells import Check
from handlers.criteria.sheetbook.file import ItemRows
from handlers.criteria.sheetbook.layout import ItemBlock
from handlers.documents.list_workbook.layout import NUMBER, ListColumn
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import NO_WORDS, join_lines
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.rule import Working
from models.criteria.rules.table import Item
from models.criteria.rules.terms import UNCAPPED
from models.scoring.queries.sheets.sheet import ItemState


@dataclass(frozen=True, slots=True)
class SuggestedAnswer:
    """A suggested answer: `typed` is in the notation of `parse_answer`.

    `stays`: there may be more to say, so the item stays in view.
    """

    label: str | Markup
    typed: str
    chosen: bool = False
    stays: bool = False


Offers = tuple[tuple[SuggestedAnswer, ...], ...]
"""Suggested answers, as rows of buttons."""


class KindView(ABC):
    """How one kind of criterion is asked and worded, and what it is in a workbook.

    Its points are the business of its rule, in `models/criteria/rules/kinds`.
    """

    name: ClassVar[str]
    """The kind in the workbook of a criteria table, which is Vietnamese like all its words."""
    columns: ClassVar[tuple[ListColumn, ...]] = ()
    """The columns of the kind's parameters in that workbook."""

    def explain_points(self, state: ItemState, t: Translator) -> Markup:
        """Explain how the points are computed, violations aside; empty if the answers say it."""
        return NO_WORDS

    @abstractmethod
    def word_question(self, state: ItemState, t: Translator) -> Markup:
        """Return the question, with the unit of measure."""

    def word_hint(self, state: ItemState, t: Translator) -> Markup:
        """Say how to type an answer; empty where the offers are the only answers."""
        return NO_WORDS

    @abstractmethod
    def list_offers(self, state: ItemState, t: Translator) -> Offers:
        """Return the answers that most units give."""

    @abstractmethod
    def write_formula(self, block: ItemBlock, working: Working, t: Translator) -> str:
        """Return the formula of the item's points in a workbook; `working` has their value."""

    @abstractmethod
    def make_validation(self, block: ItemBlock, t: Translator) -> Check:
        """Return the spreadsheet's validation of the item's result cell."""

    @abstractmethod
    def read(self, rows: ItemRows) -> Answer:
        """Read the answer from the item's cells in a workbook. Raises WrongCell."""


HIGHEST = ListColumn(
    "Cao nhất", "highest", NUMBER, 8, hint="Khi được vượt điểm tối đa (điểm chuẩn)", later=True
)
TAKING = (
    ListColumn(
        "Trừ nhiều nhất",
        "taken_max",
        NUMBER,
        8,
        hint="Mọi vi phạm của tiêu chí cộng lại",
        later=True,
    ),
    ListColumn(
        "Âm đến", "below_zero", NUMBER, 7, hint="5: tiêu chí có thể xuống đến −5 điểm", later=True
    ),
)


def describe_deduction_limits(item: Item, t: Translator) -> Markup:
    """Describe the limits of an item's deductions, unless it simply stops at 0."""
    return join_lines(
        item.taken_max is not None
        and t("All violations: at most −%(points)s points.", points=t.points(item.taken_max)),
        -UNCAPPED < item.lowest < 0
        and t("The item can go down to %(points)s points.", points=t.points(item.lowest)),
    )


def format_unit_suffix(item: Item) -> str:
    """Return the unit as it follows a number: "%", " tin, bài"; empty if there is none."""
    return item.unit if item.unit in ("", "%") else f" {item.unit}"


def format_count(item: Item, count: int, t: Translator) -> Markup:
    """Format a number of events in the item's unit, in the word of its question, or as times."""
    noun = find_counted_noun(t.pick(item.name_vi, item.name_en)) if item.every == 1 else ""
    suffix = format_unit_suffix(item) or (noun and f" {noun}")
    if not suffix:
        return t.n("%(count)s time", "%(count)s times", count)
    return Markup("{}{}").format(t.points(Decimal(count)), suffix)


def get_target(state: ItemState) -> Decimal | None:
    """Return the head's target, or else the table's; None if the unit must state it."""
    return state.target or state.item.target


def ask_result(item: Item, t: Translator) -> Markup:
    """Ask for an item's result in its unit of measure."""
    if item.unit in ("", "%"):
        return t("What was the result%(unit)s?", unit=format_unit_of_measure(item))
    return t("What was the result, in %(unit)s?", unit=item.unit)


def format_unit_of_measure(item: Item) -> str:
    """Return the unit of measure in brackets, for a question; empty if there is none."""
    return f" ({item.unit})" if item.unit else ""
