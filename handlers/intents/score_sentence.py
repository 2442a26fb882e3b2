"""Read a sentence that changes a unit's points against the unit's sheet."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from handlers.intents.commands.command import name_units
from handlers.intents.facts import Facts
from handlers.intents.parsing.score_sentences import (
    list_other_names,
    read_ruling,
    read_score_clauses,
    split_off_units,
)
from handlers.scoring.score_table.correcting import describe_table_item
from handlers.scoring.score_table.stage_changes import load_unit_scores
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.queries.progress_board import find_sheet_id
from models.scoring.queries.sheets.sheet import load_sheet_table
from models.scoring.rules.clauses import Clause
from models.scoring.rules.typed_points import JudgedItem, Ruling
from models.shared.grammar.leftovers import refuse_leftovers
from models.voting.refusals import FinalPointsNeeded


class ItemChange(NamedTuple):
    """An item with its number on the sheet, and the points and reason that a sentence gives it."""

    number: int
    judged: JudgedItem
    ruling: Ruling


@dataclass(frozen=True, slots=True)
class ScoreSentence:
    """A sentence about points, cut at its items. Only its first unit and item are served."""

    facts: Facts
    opened: OpenSheet
    units: Sequence[int]
    """The units that it names."""
    clause: Clause
    further_clauses: Sequence[Clause]

    def read_change(self) -> ItemChange | None:
        """Read the first item's change for a caller that cannot offer several results.

        Raises FinalPointsNeeded if its difference could count from several figures.
        """
        change = self.read_possible_change()
        if change and change.ruling.choices:
            raise FinalPointsNeeded
        return change

    def read_possible_change(self) -> ItemChange | None:
        """Read the first item's change; None if the unit has no such item. Raises WordsLeftOver."""
        item = self.clause.item
        state, row = load_unit_scores(self.facts.turn, self.opened)
        if item is None or item.code not in row.items:
            return None

        judged = describe_table_item(self.facts.turn, state, row, item)
        target = self.opened.targets.get(item.code)
        ruling = read_ruling(self.clause, judged, target)
        return ItemChange(list(row.items).index(item.code) + 1, judged, ruling)

    def is_difference(self, change: ItemChange) -> bool:
        """Say whether a change that was read counts from the present points: “cộng 1 điểm”."""
        judged = replace(change.judged, points=None, declared=None)
        target = self.opened.targets.get(judged.item.code)
        return read_ruling(self.clause, judged, target).value != change.ruling.value

    def refuse_further_changes(self) -> None:
        """Raise WordsLeftOver if the sentence is also about another unit or item."""
        names = list_other_names(self.clause, self.facts.units, has_unit=bool(self.units))
        items = [clause.text for clause in self.further_clauses]
        refuse_leftovers((), [name_units(self.facts, tuple(self.units[1:])), *names, *items])


def read_score_sentence(
    facts: Facts, text: str, period_id: int, implied_unit: int | None = None
) -> ScoreSentence | None:
    """Read a text about the unit that it names, or else the implied one; None without a sheet."""
    turn = facts.turn
    units, rest = split_off_units(text, facts.units)
    sheet_id = find_sheet_id(turn.session, period_id, units[0] if units else implied_unit or 0)
    if sheet_id is None:
        return None

    opened = access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)
    clause, *others = read_score_clauses(rest, load_sheet_table(turn.session, opened))
    return ScoreSentence(facts, opened, units, clause, others)
