"""Ask for whom a reminder is, if its request names neither the writer nor a unit."""

from handlers.intents.commands.command import name_units
from handlers.intents.facts import Facts
from handlers.intents.parsing.names import STRANGER, list_namesakes, mark_units
from handlers.toolkit.formatting import office_name
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import Rows, button
from handlers.toolkit.turn import Turn
from models.people import access
from models.reminders.requested import get_needed_right
from models.shared.text import fold_text


def ask_for_addressee(turn: Turn, words: str, when: str) -> tuple[Layout, Rows]:
    """Return the question whom to remind, and its buttons, of which none is the main one.

    The writer can choose herself and, if she has the right, a likely unit or all units.
    """
    t = turn.t
    facts = Facts(turn)
    choices = [button(t("Remind only me"), "ask.whom", 0)]
    question = t("Not set yet. I can send these words only to you, not to anybody else.")

    if facts.cluster and access.holds_right(turn.me, facts.cluster, get_needed_right(words)):
        likely = [
            button(name_units(facts, (unit_id,)), "ask.whom", 1, unit_id)
            for unit_id in _list_likely_units(facts, words)
        ]
        choices = [*likely, *choices, button(t("All units"), "ask.whom", 1)]
        question = t("Not set yet. I can remind you, or units. Choose, or type a unit's name.")

    title = t("Whom shall I remind at %(when)s?", when=when)
    layout = Layout(title, question=question)
    return layout, tuple((choice,) for choice in choices)


def _list_likely_units(facts: Facts, words: str) -> list[int]:
    """List the units that a name in the words may mean, or else those whose office is named."""
    names = mark_units(Sentence.read(words), facts.members).list_values(STRANGER)
    namesakes = list(list_namesakes(names[0], facts.members)) if names else []
    return namesakes or list_office_holders(facts, words)


def list_office_holders(facts: Facts, words: str) -> list[int]:
    """List the units that hold an office which the words name, such as “cụm phó” (deputy head)."""
    turn = facts.turn
    return [
        unit.unit_id
        for unit in facts.members
        for office in unit.offices
        if fold_text(office_name(office, turn.seat.cluster_kind, turn.t)) in fold_text(words)
    ]
