"""A write-up: what the head says afterwards of a meeting that was held without the bot.

It is only a draft. Recording it runs the actions of a live meeting, which do all the deciding.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import NamedTuple

from models.voting.rules.motion import MotionKind


class HallMatter(StrEnum):
    """What a hall decides, in the usual order."""

    TABLE = "table"
    HONOURS = "honours"
    HEAD = "head"
    DEPUTY = "deputy"


ELECTIONS = {HallMatter.HEAD: MotionKind.HEAD, HallMatter.DEPUTY: MotionKind.DEPUTY}


class Way(StrEnum):
    """How the hall decided a matter."""

    UNANIMOUS = "all"
    """By hands, all of them in favour."""
    HANDS = "hands"
    SLIPS = "slips"
    AGREED = "agreed"
    """Without a vote, or by rotation."""
    LATER = "later"
    """It was not decided, and stays due."""


class PointChange(NamedTuple):
    """An item's points as the hall changed them."""

    sheet_id: int
    code: str
    typed: str
    why: str


class SignedPage(NamedTuple):
    """The photo of the agreement with its signatures."""

    sha256: str
    name: str


@dataclass(frozen=True, slots=True)
class WriteUp:
    """The head's answers so far. Units are given by their ids, and votes by `name_vote`."""

    draft_id: str
    held_at: datetime | None = None
    place: str = ""
    chair: str = ""
    """The name, and after a comma the title; empty if the year's signer chaired."""
    absent: tuple[int, ...] | None = None
    level: str = ""
    """The authority whose honours are proposed, if the cluster had not chosen one."""
    changes: tuple[PointChange, ...] = ()
    honours: Mapping[int, str] = field(default_factory=dict)
    """The honour codes that differ from the ranking's suggestion; empty for none."""
    is_ranking_checked: bool = False
    nominees: Mapping[HallMatter, tuple[int, ...]] = field(default_factory=dict)
    ways: Mapping[HallMatter, Way] = field(default_factory=dict)
    hands: Mapping[str, Mapping[int, str]] = field(default_factory=dict)
    """Each vote's marks by unit. The others agreed, or chose none of several candidates."""
    slips: Mapping[str, Mapping[str, int]] = field(default_factory=dict)
    """Each vote's number of slips by mark, and those that were invalid or blank."""
    contents: str = ""
    """The agreement's text as typed, if the bot has none."""
    unsigned: tuple[int, ...] = ()
    """The units that attended, and did not sign."""
    page: SignedPage | None = None
    is_signing_left: bool = False
    """Nobody signed at the meeting, or the photo is sent later."""
    is_form_filled: bool = False
    """The web app has had its form, and asks anything further one question at a time."""

    @property
    def needs_figures(self) -> bool:
        """Whether some vote was not unanimous, so that its hands or slips must be given."""
        has_choice = any(len(unit_ids) > 1 for unit_ids in self.nominees.values())
        return has_choice or not {Way.HANDS, Way.SLIPS}.isdisjoint(self.ways.values())

    def get_way(self, matter: HallMatter) -> Way:
        """Return how a matter was decided; one of which nothing is said stays due."""
        return self.ways.get(matter, Way.LATER)


def name_vote(matter: HallMatter, unit_id: int) -> str:
    """Return the key of a matter's vote; each unit's honour has its own."""
    return str(unit_id) if matter is HallMatter.HONOURS else matter.value
