"""What a head hands over to the next (*bàn giao*)."""

import re
from collections.abc import Iterable
from dataclasses import dataclass

from models.elections.refusals import HandoverOpen
from models.shared.refusals import TextTooLong

ITEMS = (
    "regulation",
    "agreement",
    "sheets",
    "summary",
    "minutes",
    "dossier",
    "contacts",
    "questions",
    "pennant",
    "money",
)
"""The codes of the standard lines, in the order of the list.

They stand for: regulation, criteria and plan; the signed agreement; score sheets with evidence; the
summary table; minutes and count minutes; the dossier; the contact list; open questions; the
rotating pennant (*cờ luân lưu*); money. Older lists have `submission`, the dossier with its reply.
"""
OWN = "own:"
OWN_AT_MOST = 10
"""How many lines the outgoing head may add."""
TYPED_AT_MOST = 2000


@dataclass(frozen=True, slots=True)
class HandoverLine:
    """A line of the handover list: the item, whether it was handed over, and a note."""

    code: str
    title: str
    given: bool
    note: str
    is_recorded: bool
    """The thing is known to exist. Any other is handed over only by a tick of its own."""

    @property
    def is_stated(self) -> bool:
        """Whether the item is handed over, or a note explains why not."""
        return self.given or bool(self.note)

    @property
    def settled(self) -> bool:
        """Whether the list can be confirmed as far as this item goes."""
        return self.is_stated or not self.is_recorded


def find_line_position(code: str) -> int:
    """Return a line's position: the standard lines first, then added ones in their order."""
    if not code.startswith(OWN):
        return ITEMS.index("dossier" if code == "submission" else code)
    return len(ITEMS) + int(code.removeprefix(OWN))


def check_settled(lines: Iterable[HandoverLine]) -> None:
    """Raise HandoverOpen if a line is neither handed over nor explained."""
    if not all(line.settled for line in lines):
        raise HandoverOpen


_NOTE = re.compile(r"\s*([0-9]{1,2})\s*(?:[=:.)\-–]\s*|\s)(\S.*)")


def parse_notes(text: str) -> tuple[tuple[int, str], ...]:
    """Parse lines such as "6 = no reply yet" into pairs of line number and note.

    Returns nothing if any line has another form. Raises TextTooLong.
    """
    if len(text) > TYPED_AT_MOST:
        raise TextTooLong(TYPED_AT_MOST)
    matches = [_NOTE.fullmatch(line) for line in text.splitlines() if line.strip()]
    pairs = tuple((int(match[1]), match[2].strip()) for match in matches if match)
    return pairs if len(pairs) == len(matches) else ()
