"""Refusals about criteria tables, their editor, and the answers to their items."""

from dataclasses import dataclass
from decimal import Decimal

from markupsafe import Markup

from models.shared.language import Language
from models.shared.refusals import Refusal


@dataclass(eq=False)
class NoCriteria(Refusal):
    year: int
    words = (
        "There is no adopted criteria table for %(year)s yet. The head of the cluster adopts one "
        "under “Criteria table”."
    )


class NoTableFound(Refusal):
    """No criteria table was read. Subclasses name other causes; each shows a table that works."""

    words = (
        "No criteria table was found in the file. It needs a table with one column for the "
        "criteria and one for the points."
    )

    def describe(self, t: Language) -> Markup:
        """Return the cause, and the example below it."""
        example = t(
            "For example, these three lines work, also as a .csv file:\n"
            "No,Criterion,Points\n1,Plan fulfilled,60\n2,Reports on time,40"
        )
        return Markup("\n").join((super().describe(t), example))


class NoTablePasted(NoTableFound):
    words = (
        "No criteria table was found in the text. Please paste the whole table, each criterion "
        "with its points on one line, or send the file."
    )


class NoPointsColumn(NoTableFound):
    words = "The table has no column of points. Please give each criterion its maximum as a number."


class TooFewCriteria(NoTableFound):
    words = "Only one row of the table has points. It needs at least two criteria with points."


@dataclass(eq=False)
class TooManyCriteria(NoTableFound):
    count: int
    limit: int
    words = "The table has %(count)s rows with points, but may have at most %(limit)s rows."


class UnclearColumns(NoTableFound):
    words = (
        "The table has numbers, but they were not recognised as the points of criteria. Please "
        "head one column “Criterion”, and the column of their maximums “Points”."
    )


# -- answers ---------------------------------------------------------------------------------------


@dataclass(eq=False)
class UnknownLevel(Refusal):
    text: str
    levels: int
    words = "Please choose one of the %(levels)s levels, or type the points."


@dataclass(eq=False)
class LevelOrPoints(Refusal):
    text: str
    words = "“%(text)s” may be a level or points. Please choose from the list."


@dataclass(eq=False)
class YesOrNoNeeded(Refusal):
    text: str
    words = "Please answer “met” or “not met”, or choose below."


@dataclass(eq=False)
class AnswerNotRead(Refusal):
    text: str
    example: str
    words = "“%(text)s” is not a number. For this item, type something like %(example)s."


@dataclass(eq=False)
class NotAssignable(Refusal):
    code: str
    words = "Item %(code)s applies to every unit and cannot be marked as not assigned."


@dataclass(eq=False)
class TargetGiven(Refusal):
    target: Decimal
    words = "The target assigned to the unit is %(target)s. Please type the result only."


@dataclass(eq=False)
class TargetNeeded(Refusal):
    code: str
    words = (
        "Please type the result and the target, such as 120/100 (use 0 as the target if none was "
        "assigned)."
    )


@dataclass(eq=False)
class TargetNotPositive(Refusal):
    code: str
    words = "The target must be above zero. Please try again."


@dataclass(eq=False)
class WrongUnit(Refusal):
    unit: str
    words = "This item is measured in “%(unit)s”, not as a percentage. Please try again."


@dataclass(eq=False)
class CountsNeeded(Refusal):
    """The item counts `expected` kinds of events, in order; `given` numbers were typed."""

    expected: int
    given: int
    words = (
        "Please type %(count)s number.",
        "Please type %(count)s numbers separated by spaces, in the order shown.",
    )


@dataclass(eq=False)
class CountedByTheSystem(Refusal):
    """This violation is counted from the system's own log, not typed. `code` is the item's."""

    code: str
    words = "This is calculated automatically, so there is nothing to type."


# -- the editor ------------------------------------------------------------------------------------


class TableChanged(Refusal):
    words = "The table has just changed. Please check it again."


class RowPointsNeeded(Refusal):
    words = "An item needs points above 0. Please enter its points first."


@dataclass(eq=False)
class PointsOutOfRange(Refusal):
    limit: Decimal
    words = (
        "Points and their sum must be above 0 and at most %(limit)s, with two decimals at most. "
        "Please correct the row's points first."
    )


class WordingNeeded(Refusal):
    words = "This row has no wording. Please enter its wording first."


class LastItemNeeded(Refusal):
    words = "The table needs at least one item with standard points. Please add another one first."


class RuleDoesNotFit(Refusal):
    words = (
        "The row's levels, or its points for each time, would not fit its maximum. Please enter "
        "another number, or change how it is scored first."
    )


@dataclass(eq=False)
class AbovePartCap(Refusal):
    code: str
    cap: Decimal
    words = "Part %(code)s has at most %(cap)s points. Please enter fewer, or raise that cap first."


@dataclass(eq=False)
class TableTooLarge(Refusal):
    parts: int
    rows: int
    depth: int
    words = "A table has at most %(parts)s parts, %(rows)s rows and %(depth)s levels of headings."


class CodeNotFree(Refusal):
    words = "Please enter a number that no other row has, such as II.3."


@dataclass(eq=False)
class EntryNeeded(Refusal):
    text: str
    words = "“%(text)s” was not understood. Each line needs a name, an = sign and a number."


@dataclass(eq=False)
class TooManyEntries(Refusal):
    limit: int
    words = "Please enter at most %(limit)s lines."


class EntriesRepeat(Refusal):
    words = "Two lines have the same name or the same points. Please correct one of them."


class TwoLevelsNeeded(Refusal):
    words = "Please enter at least two levels, one on each line."


class LowestGradeNeeded(Refusal):
    words = "Please add the lowest grade with 0, so that every unit has a grade."


@dataclass(eq=False)
class HonourCountNeeded(Refusal):
    limit: int
    words = "The number of units for an honour is a whole number from 1 to %(limit)s."


class MajorityNeeded(Refusal):
    words = "Please enter a share of a half or more, such as 2/3 or 60%%."


class ResultNeeded(Refusal):
    words = "This item is compared across the cluster. Please enter its result, not points."
