"""What a preview keeps of a pasted table, beside the changes that it would make."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from handlers.scoring.sheets.importing.pasting.pieces import Stretch

PASTE = "paste"
"""The key under which it is kept."""


class KeptPaste(NamedTuple):
    """The pieces so far, and the doubts about them. A column of points has neither.

    The fields are explained in `PastedTable`.
    """

    stretches: Sequence[Stretch] = ()
    cut_codes: Sequence[str] = ()
    has_remarks: bool = False
    rest_until: float = 0
    """Until this timestamp, any text is the rest of a message that the chat has cut."""
    rest_codes: Sequence[str] = ()
    blank_codes: Sequence[str] = ()
    is_doubtful: bool = False

    @classmethod
    def load(cls, kept: Mapping[str, Any]) -> KeptPaste | None:
        """Return the paste that a screen keeps; None if it keeps none."""
        if PASTE not in kept:
            return None
        stretches = [Stretch(**stretch) for stretch in kept[PASTE]["stretches"]]
        return cls(**{**kept[PASTE], "stretches": stretches})

    def store(self) -> dict[str, Any]:
        """Return what a screen keeps."""
        stretches = [stretch._asdict() for stretch in self.stretches]
        codes = {
            "cut_codes": [*self.cut_codes],
            "rest_codes": [*self.rest_codes],
            "blank_codes": [*self.blank_codes],
        }
        return {PASTE: {**self._asdict(), **codes, "stretches": stretches}}
