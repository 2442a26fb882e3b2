"""What a notice means, for the code that acts on it.

A message declares its tone by a sign, which its translations keep. The sign travels with the text
when a notice is joined to another, moved to another screen or stored, and is read here.
"""

from enum import Enum, auto


class NoticeTone(Enum):
    """What has come of a person's last step."""

    PLAIN = auto()
    WARNING = auto()
    """It was refused, wholly or in part, or needs a second look."""
    RECEIPT = auto()
    """It was carried out, and she must not miss that."""
    PROGRESS = auto()
    """A small step was saved, such as one item of a draft sheet."""

    @property
    def confirms(self) -> bool:
        """Whether the step has succeeded."""
        return self in (NoticeTone.RECEIPT, NoticeTone.PROGRESS)


_SIGNS = {NoticeTone.WARNING: "⚠️", NoticeTone.RECEIPT: "✅", NoticeTone.PROGRESS: "✓"}


def read_tone(text: str) -> NoticeTone:
    """Return the tone with which a text begins."""
    return next((tone for tone, sign in _SIGNS.items() if text.startswith(sign)), NoticeTone.PLAIN)


def find_tones(text: str) -> set[NoticeTone]:
    """Return the tones that are declared anywhere in a text of several messages."""
    return {tone for tone, sign in _SIGNS.items() if sign in text}
