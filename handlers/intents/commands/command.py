"""A command with its slots, and what every kind of command must provide."""

from abc import ABC, abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from typing import Any, NamedTuple, Self

from markupsafe import Markup

from handlers.intents.facts import Facts
from handlers.intents.parsing.names import list_namesakes
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button


class Verb(StrEnum):
    """What a command does."""

    EXTEND = "extend"
    MOVE_DEADLINE = "move"
    ASK_TIME = "asktime"
    REMIND = "remind"
    REMIND_VOTERS = "voters"
    REMIND_INVITED = "invited"
    RETURN = "return"
    OBJECT = "object"
    ANNOUNCE = "announce"
    QUICK_VOTE = "vote"
    CALL_MEETING = "call"
    MOVE_MEETING = "shift"
    ATTEND = "attend"
    SUBSTITUTE = "substitute"
    EXCUSE = "excuse"
    QUIET = "quiet"


class CommandSlot(StrEnum):
    """What can be asked for or corrected; each value is a field of `Command`."""

    UNITS = "units"
    AT = "at"
    TEXT = "text"
    PLACE = "place"
    NAME = "name"
    ITEM = "item"
    HOURS = "hours"


@dataclass(frozen=True, slots=True)
class Command:
    """What was said. It is stored with the card, so that exactly what is shown is done."""

    verb: Verb
    cluster: int = 0
    units: tuple[int, ...] = ()
    at: str = ""
    """A moment in ISO format."""
    days: int = 0
    minutes: int = 0
    text: str = ""
    place: str = ""
    name: str = ""
    """A substitute's name, or what a meeting is called."""
    title: str = ""
    """A substitute's position, or the kind of a meeting."""
    item: int = 0
    hours: tuple[int, ...] = ()
    subject: int = 0
    """The id of the period, meeting or vote that the confirmation is about."""
    version: int = 0
    stamp: str = ""
    remarks: tuple[str, ...] = ()
    """Sentences about what was said and could not be used."""
    then: str = ""
    """A second request of the same message, which is served afterwards."""
    intent: str = ""
    """The intent as which the sentence was read."""
    names_stranger: bool = False
    """It is addressed to somebody unknown, so that no units does not mean all of them."""

    @classmethod
    def from_stored(cls, stored: Mapping[str, Any]) -> Self:
        """Load a command from JSON, which has lists for tuples."""
        values: dict[str, Any] = {
            name: tuple(value) if isinstance(value, list) else value
            for name, value in stored.items()
        }
        return cls(**{**values, "verb": Verb(values["verb"])})

    @property
    def moment(self) -> datetime:
        """The moment that was named."""
        return datetime.fromisoformat(self.at)

    @property
    def is_blank(self) -> bool:
        """Whether nothing was said but the verb."""
        details = (self.at, self.days, self.text, self.place, self.name, self.item, self.hours)
        return not any(details) and (not self.units or self.verb is Verb.REMIND)

    def with_remark(self, sentence: Markup) -> Self:
        """Return the command with a sentence about something that is not used."""
        return replace(self, remarks=tuple(dict.fromkeys((*self.remarks, sentence.striptags()))))

    def drop_text(self, t: Translator) -> Self:
        """Return a command whose message has a fixed text, and say which words are not in it."""
        remark = t("The notice has a fixed text, without “%(words)s”.", words=self.text)
        return replace(self, text="").with_remark(remark) if self.text else self


class CommandProposal(NamedTuple):
    """The words of a confirmation."""

    title: str
    lines: tuple[object, ...]
    label: str
    """Of the button that does it."""


class CommandKind(ABC):
    """How one verb is completed, shown and run. `needs` are names of `Facts`."""

    needs: tuple[str, ...] = ()
    required: tuple[CommandSlot, ...] = ()
    optional: tuple[CommandSlot, ...] = ()
    may_name_leavers = False
    """Whether it can be about a unit that has left the cluster but is still scored."""

    @abstractmethod
    def name(self, facts: Facts) -> Markup:
        """Name the command."""

    def find_lack(self, facts: Facts, command: Command) -> str:
        """Return the first of the command's needs that is not met; empty if all are."""
        del command
        return next((name for name in self.needs if not facts.look_up(name)), "")

    def complete(self, facts: Facts, command: Command) -> Command:
        """Add the usual values, and remark on what cannot be used. Raises Refusal."""
        del facts
        return command

    def list_required(self, command: Command) -> tuple[CommandSlot, ...]:
        """Return the slots without which the command cannot be run."""
        del command
        return self.required

    def list_units(self, facts: Facts) -> list[int]:
        """Return the units that the command can be about."""
        return [unit.unit_id for unit in facts.members]

    def ask_text(self, facts: Facts) -> Markup:
        """Ask for the free text."""
        return facts.turn.t("What is the reason?")

    def ask_name(self, facts: Facts) -> Markup:
        """Ask for the name."""
        return facts.turn.t("Who goes instead? Type the name and the position.")

    @abstractmethod
    def propose(self, facts: Facts, command: Command) -> CommandProposal:
        """Say what would be done; this is also shown while slots are missing."""

    @abstractmethod
    def run(self, facts: Facts, command: Command) -> tuple[Markup, Button]:
        """Do it; return the receipt and a button to the screen that shows the result."""


def name_units(facts: Facts, unit_ids: tuple[int, ...]) -> str:
    """List the short names of units."""
    names = {unit.unit_id: unit.short_name for unit in facts.units}
    return ", ".join(names[unit_id] for unit_id in unit_ids if unit_id in names)


def explain_unknown_name(facts: Facts, name: str) -> Markup:
    """Say that a name fits no unit, or ask which of several is meant."""
    t = facts.turn.t
    if namesakes := name_units(facts, list_namesakes(name, facts.units)):
        return t(
            "“%(name)s” matches several units: %(names)s. Which one?", name=name, names=namesakes
        )
    return t("The cluster has no unit “%(name)s”.", name=name)


def format_when(facts: Facts, moment: datetime) -> str:
    """Format a moment with its weekday, by which a wrong date is noticed."""
    t = facts.turn.t
    return f"{t.time(moment)} {t.day(moment, facts.turn.now)}"
