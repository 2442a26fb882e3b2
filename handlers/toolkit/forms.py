"""Describe a form once: its questions, how answers are read, suggestions and consequences.

The answers are held in a frozen dataclass, the *draft*, which has an attribute for each field.
Whatever draws a form (`forms_view`) reads the description, and hands back what was typed. A pressed
suggestion counts as its text, typed; so does a day from a picker: 2026-11-15.

One parser therefore checks all input. Form libraries are not used, because they expect HTML and
HTTP. One handler for all forms would hide what a route does, and mypy could not check dictionaries
of answers.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any, NamedTuple

from models.shared.dates import ZONE, get_local_date
from models.shared.refusals import Refusal, UnknownButton
from models.shared.text import clean_line


class Offer(NamedTuple):
    """A suggested answer with a label of its own; a day or a word needs none."""

    label: str
    text: str


@dataclass(frozen=True, slots=True)
class Field[Draft: Any]:
    """One thing that is asked; `name` is the draft's attribute that holds the answer."""

    name: str
    question: str
    read: Callable[[str, Draft, datetime], Any]
    """Parses the typed text into the answer, or raises a Refusal."""
    label: str = ""
    """Names the field in an overview, from which it can be asked again."""
    hint: str = ""
    """A remark below the question."""
    offers: Callable[[Draft, date], Sequence[date | str | Offer]] = lambda _draft, _today: ()
    """Lists the answers to suggest today."""
    follows: Callable[[Draft, date], Draft] = lambda draft, _today: draft
    """Updates the other answers after a new one, or raises a Refusal if they conflict."""
    needed: bool = True
    limit: int = 0
    """Characters, where the question names them as %(limit)s."""
    long: bool = False
    """Whether the answer may have several lines."""
    mention: str = ""
    """How a sentence calls it: "the time of closing has changed"."""


def make_line_reader(limit: int) -> Callable[[str, Any, datetime], str]:
    """Return a field's reader for one line of at most `limit` characters."""
    return lambda text, _draft, _now: clean_line(text, limit)


def format_as_typed(answer: Any) -> str:
    """Format an answer so that its field reads it back; a date begins with its day."""
    match answer:
        case datetime():
            return answer.astimezone(ZONE).strftime("%H:%M %d/%m/%Y")
        case date():
            return f"{answer:%d/%m/%Y}"
        case tuple():
            return ", ".join(f"{day:%d/%m/%Y}" for day in answer)
        case _:
            return "" if answer is None else str(answer)


def _format_for_picker(answer: Any) -> str | None:
    """Return a date as a browser's picker sends it; None for any other answer."""
    if isinstance(answer, datetime):
        return answer.astimezone(ZONE).strftime("%Y-%m-%dT%H:%M")
    return answer.isoformat() if isinstance(answer, date) else None


class Form[Draft: Any]:
    """Fields in the order in which they are asked."""

    def __init__(self, *fields: Field[Draft]) -> None:
        self.fields = {field.name: field for field in fields}

    def get_field(self, name: str) -> Field[Draft]:
        """Return the field of that name. Raises UnknownButton if there is none."""
        if name not in self.fields:
            raise UnknownButton
        return self.fields[name]

    def find_missing_field(self, draft: Draft) -> Field[Draft] | None:
        """Return the next required field that has no answer."""
        empty = (field for field in self.fields.values() if not getattr(draft, field.name))
        return next((field for field in empty if field.needed), None)

    def apply_answer(self, draft: Draft, name: str, text: str, now: datetime) -> Draft:
        """Return the draft with a field's typed answer, and with what follows from it."""
        field = self.get_field(name)
        answer = field.read(text, draft, now)
        return field.follows(replace(draft, **{name: answer}), get_local_date(now))

    def apply_fields(
        self, draft: Draft, texts: Mapping[str, str], now: datetime, empty: Iterable[str] = ()
    ) -> tuple[Draft, dict[str, Refusal]]:
        """Return the draft with a page's changed fields, and the refusals of those not taken.

        An unchanged field is no answer, since its value may follow from another one. `empty` names
        the fields that may be emptied.
        """
        before = draft
        refusals = dict[str, Refusal]()
        for name in self.fields:
            text = texts.get(name, "")
            old = getattr(before, name)
            if text in (format_as_typed(old), _format_for_picker(old)):
                continue
            if not text:
                if name in empty:
                    draft = replace(draft, **{name: "" if isinstance(old, str) else None})
                continue
            try:
                draft = self.apply_answer(draft, name, text, now)
            except Refusal as refusal:
                refusals[name] = refusal
        return draft, refusals
