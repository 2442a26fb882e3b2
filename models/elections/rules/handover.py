"""What a head hands over to the next (*bàn giao*)."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

_ORDER = (
    "criteria",
    "agreement_text",
    "self_scores",
    "summary",
    "meetings",
    "sent_dossier",
    "contacts",
    "questions",
    "pennant",
    "money",
)
"""The codes of the standard lines. The last three were ticked by hand, up to version 0.10.0."""
_NARROWER = {
    "regulation": "criteria",
    "agreement": "agreement_text",
    "sheets": "self_scores",
    "minutes": "meetings",
    "dossier": "sent_dossier",
    "submission": "sent_dossier",
}
"""Other lines that were ticked by hand, each with the part of it that the program can hold."""
_OWN = "own:"


@dataclass(frozen=True, slots=True)
class HandoverLine:
    """A line of the handover list: the item, whether it was handed over, and a note."""

    code: str
    title: str
    given: bool
    note: str

    @property
    def is_stated(self) -> bool:
        """Whether the item is handed over, or a note explains why not."""
        return self.given or bool(self.note)


def merge_lines(stored: Sequence[HandoverLine], held: Iterable[str]) -> tuple[HandoverLine, ...]:
    """List the stored lines that say something, and each held thing that they do not speak of."""
    lines = [line for line in stored if line.is_stated or line.title]
    taken = {_find_position(line.code) for line in lines}
    lines += [
        HandoverLine(code, "", True, "") for code in held if _find_position(code) not in taken
    ]
    return tuple(sorted(lines, key=lambda line: _find_position(line.code)))


def _find_position(code: str) -> int:
    """Return a line's position: the standard lines first, then added ones in their order."""
    if code.startswith(_OWN):
        return len(_ORDER) + int(code.removeprefix(_OWN))
    return _ORDER.index(_NARROWER.get(code, code))
