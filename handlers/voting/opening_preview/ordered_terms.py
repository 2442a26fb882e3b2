"""What a typed order has said about its vote. The card keeps it until the vote is opened."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.turn import Turn

_KEY = "ordered_terms"


class OrderedChange(NamedTuple):
    """A change of one unit's points, as far as the order has stated it."""

    sheet_id: int
    number: int = 0
    """The item's number on the sheet; 0 if the order names none."""
    value: str = ""
    reason: str = ""
    choices: Sequence[Sequence[str]] = ()
    """In place of the value, the points that its difference may mean."""


class OrderedTerms(NamedTuple):
    """The terms for whichever decision the head picks from the list."""

    secrecy: str = ""
    """Her words that ask for a secret ballot."""
    deadline: str = ""
    """Her words that give a deadline. If it is possible, `minutes` or `until` holds it."""
    minutes: int = 0
    until: str = ""
    """Encoded as in a payload."""
    units: Sequence[int] = ()
    elections: Sequence[str] = ()
    """The kinds of election whose offices she has named."""
    is_remote: bool = False
    """She has chosen a remote vote, although a meeting is called for today."""
    change: Sequence[Any] = ()
    """The fields of an `OrderedChange`."""
    majority: str = ""
    """Her words that state a majority. They change nothing: a decision has the cluster's rule."""

    @property
    def kept(self) -> dict[str, Any]:
        """The terms as the card stores them; nothing if there are none."""
        return {_KEY: list(self)} if any(self) else {}

    def fall_back_on(self, earlier: OrderedTerms) -> OrderedTerms:
        """Take from an earlier order the secrecy, majority and deadline that these terms lack."""
        timed = self if self.deadline else earlier
        return self._replace(
            secrecy=self.secrecy or earlier.secrecy,
            majority=self.majority or earlier.majority,
            deadline=timed.deadline,
            minutes=timed.minutes,
            until=timed.until,
        )

    def list_nominees(self, election: str) -> Sequence[int]:
        """List the named units, unless some of them may be meant for another office."""
        return self.units if set(self.elections) <= {election} else ()


def get_ordered_terms(turn: Turn) -> OrderedTerms:
    """Return the terms that the card keeps."""
    return OrderedTerms(*turn.kept.get(_KEY, ()))


def amend_ordered_terms(turn: Turn, **changes: Any) -> Turn:
    """Return the turn with some of the card's terms changed."""
    terms = get_ordered_terms(turn)._replace(**changes)
    others = {key: value for key, value in turn.kept.items() if key != _KEY}
    return replace(turn, kept=others | terms.kept)


def warn_of_unmet_terms(words: Sequence[str], t: Translator) -> Markup:
    """Say that a vote will not have these terms of her order; nothing if all are empty."""
    if not any(words):
        return Markup()
    return t(
        "⚠️ You wrote “%(words)s”, but that does not apply to this vote.",
        words="”, “".join(filter(None, words)),
    )
