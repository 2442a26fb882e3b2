"""A form, described once: what is asked, how an answer is read, what is offered, what follows.

The answers rest in a frozen dataclass, the *draft*, which has an attribute for each field. Whatever
draws a form (`forms_view` does it for chats) reads the description, and hands back what was typed.
An offer that is pressed counts as its text, typed; so does a day from a picker: 2026-11-15.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any, Generic, NamedTuple, TypeVar

from models.shared.days import ZONE, local_date
from models.shared.refusals import Refusal, UnknownButton
from models.shared.text import one_line

Draft = TypeVar("Draft", bound=Any)


class Offer(NamedTuple):
    """A likely answer that has a name of its own; a day or a word needs none."""

    label: str
    text: str


@dataclass(frozen=True, slots=True)
class Field(Generic[Draft]):
    """One thing that is asked; `name` is the draft's attribute that holds the answer."""

    name: str
    question: str
    read: Callable[[str, Draft, datetime], Any]
    """The answer from what was typed; a Refusal if it is none."""
    label: str = ""
    """In an overview, from which it is asked again."""
    hint: str = ""
    """Said aside, below the question."""
    offers: Callable[[Draft, date], Sequence[date | str | Offer]] = lambda _draft, _today: ()
    """What is likely today."""
    follows: Callable[[Draft, date], Draft] = lambda draft, _today: draft
    """What a new answer changes in the others; a Refusal if it does not go with them."""
    needed: bool = True
    limit: int = 0
    """Characters, where the question names them as %(limit)s."""
    long: bool = False
    """Answered in several lines."""
    mention: str = ""
    """How a sentence calls it: "the time of closing has changed"."""


def line(limit: int) -> Callable[[str, Any, datetime], str]:
    """Reads one line of at most so many characters."""
    return lambda text, _draft, _now: one_line(text, limit)


def written(answer: Any) -> str:
    """An answer as it would be typed, a date with its day first: its reader reads it back."""
    match answer:
        case datetime():
            return answer.astimezone(ZONE).strftime("%H:%M %d/%m/%Y")
        case date():
            return f"{answer:%d/%m/%Y}"
        case tuple():
            return ", ".join(f"{each:%d/%m/%Y}" for each in answer)
        case _:
            return "" if answer is None else str(answer)


def _format_for_picker(answer: Any) -> str | None:
    """Return a date as a browser's picker sends it; None for any other answer."""
    if isinstance(answer, datetime):
        return answer.astimezone(ZONE).strftime("%Y-%m-%dT%H:%M")
    return answer.isoformat() if isinstance(answer, date) else None


class Form(Generic[Draft]):
    """Fields in the order in which they are asked."""

    def __init__(self, *fields: Field[Draft]) -> None:
        self.fields = {each.name: each for each in fields}

    def field(self, name: str) -> Field[Draft]:
        """The field of that name; UnknownButton if there is none."""
        if name not in self.fields:
            raise UnknownButton
        return self.fields[name]

    def missing(self, draft: Draft) -> Field[Draft] | None:
        """The next field that needs an answer and has none."""
        open_ = (each for each in self.fields.values() if not getattr(draft, each.name))
        return next((each for each in open_ if each.needed), None)

    def answered(self, draft: Draft, name: str, text: str, now: datetime) -> Draft:
        """The draft with what was typed for a field, and with what follows from it."""
        field = self.field(name)
        answer = field.read(text, draft, now)
        return field.follows(replace(draft, **{name: answer}), local_date(now))

    def filled(
        self, draft: Draft, texts: Mapping[str, str], now: datetime, empty: Iterable[str] = ()
    ) -> tuple[Draft, dict[str, Refusal]]:
        """The draft with what was changed in a page's fields; and what could not be taken, why.

        What stands there as it was is no answer: it may follow from another one. `empty`: the
        fields that may be emptied.
        """
        before, wrong = draft, dict[str, Refusal]()
        for name in self.fields:
            text, old = texts.get(name, ""), getattr(before, name)
            if text in (written(old), _format_for_picker(old)):
                continue
            if not text:
                if name in empty:
                    draft = replace(draft, **{name: "" if isinstance(old, str) else None})
                continue
            try:
                draft = self.answered(draft, name, text, now)
            except Refusal as refusal:
                wrong[name] = refusal
        return draft, wrong
