"""What a motion to change one score says, as it is stored in the motion's subject."""

from collections.abc import Mapping
from typing import Any, NamedTuple

CHANGE = "change"
"""The key of the subject."""


class ScoreMotion(NamedTuple):
    """The change that is made if the motion passes."""

    sheet_id: int
    code: str
    typed: str
    """The new points, or the new result of a computed item."""
    why: str
    exchange_id: int | None = None
    """The objection that the vote answers."""
    item_name: str = ""
    answer_if_declined: str = ""
    """Worded beforehand, because the count knows no language."""
    group_title: str = ""
    """The title without the points, which people without a seat must not read yet."""
    version: int = 0
    """The version of the table whose points the title quotes."""
    new_ranks: str = ""
    """A sentence on the ranks that the change moves in that version; empty if it moves none."""


def read_score_motion(subject: Mapping[str, Any]) -> ScoreMotion | None:
    """Return the change that a motion's subject holds; None for any other motion."""
    return ScoreMotion(**subject[CHANGE]) if CHANGE in subject else None


def read_group_title(subject: Mapping[str, Any]) -> str:
    """Return what a chat group reads in place of a motion's title; empty if it reads the title."""
    change = read_score_motion(subject)
    return change.group_title if change else ""
