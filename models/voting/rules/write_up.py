"""A write-up: what the head says afterwards of a meeting that was held without the bot.

It decides nothing by itself. Once it is confirmed, the actions of a live meeting apply it.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import StrEnum
from hashlib import sha256
from typing import NamedTuple

from models.shared.text import fold_text
from models.voting.rules.motion import MotionKind


class HallMatter(StrEnum):
    """What a hall decides, in the usual order."""

    TABLE = "table"
    HONOURS = "honours"
    HEAD = "head"
    DEPUTY = "deputy"


ELECTIONS = {HallMatter.HEAD: MotionKind.HEAD, HallMatter.DEPUTY: MotionKind.DEPUTY}
MOTION_KINDS = {
    HallMatter.TABLE: MotionKind.SCORE_TABLE,
    HallMatter.HONOURS: MotionKind.HONOUR,
    **ELECTIONS,
}
AGREEMENT = "agreement"
"""The one part of a write-up that is no matter, and that a later change can overtake too."""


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


class Sequel(StrEnum):
    """What the hall made of a vote that missed its majority."""

    DECLARED = "declared"
    """It was declared won, by more than half of those present."""
    SECOND_ROUND = "round"
    NOBODY = "nobody"
    """Nobody was elected, or nothing passed."""


class StatedHonour(NamedTuple):
    """An honour that was put to the hall for a unit."""

    unit_id: int
    name: str


class HallVote(NamedTuple):
    """One vote of a meeting. Each honour of each unit has its own."""

    matter: HallMatter
    honour: StatedHonour | None = None
    round: int = 1

    @property
    def key(self) -> str:
        """The name under which a write-up keeps its figures."""
        if self.honour:
            digest = sha256(fold_text(self.honour.name).encode()).hexdigest()
            return f"{self.honour.unit_id}-{digest[:6]}"
        return self.matter.value if self.round == 1 else f"{self.matter}{self.round}"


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
    """The head's account of a meeting. Units are given by their ids, and votes by their keys."""

    draft_id: str
    held_at: datetime | None = None
    place: str = ""
    chair: str = ""
    """The name, and after a comma the title; empty if the year's signer chaired."""
    absent: tuple[int, ...] | None = None
    excused: Mapping[int, str] = field(default_factory=dict)
    """The absent units that had a reason, each with her words for it if she gave any."""
    level: str = ""
    """The authority whose honours are proposed, if the cluster had not chosen one."""
    changes: tuple[PointChange, ...] = ()
    honours: tuple[StatedHonour, ...] | None = None
    """All that were put to the hall; None until she has said."""
    nominees: Mapping[HallMatter, tuple[int, ...]] = field(default_factory=dict)
    ways: Mapping[HallMatter, Way] = field(default_factory=dict)
    hands: Mapping[str, Mapping[int, str]] = field(default_factory=dict)
    """Each vote's marks by unit. The others agreed, or chose none of several candidates."""
    slips: Mapping[str, Mapping[str, int]] = field(default_factory=dict)
    """Each vote's number of slips by mark, and those that were invalid or blank."""
    sequels: Mapping[str, Sequel] = field(default_factory=dict)
    """By the key of the first round."""
    contents: str = ""
    """The agreement's text as typed, if the bot has none."""
    unsigned: tuple[int, ...] = ()
    """The units that attended, and did not sign."""
    page: SignedPage | None = None

    @property
    def decided(self) -> list[HallMatter]:
        """The matters that were not left for later, in their order."""
        return [matter for matter in HallMatter if self.get_way(matter) is not Way.LATER]

    def get_way(self, matter: HallMatter) -> Way:
        """Return how a matter was decided; one of which nothing is said stays due."""
        return self.ways.get(matter, Way.LATER)

    def list_votes(self) -> list[HallVote]:
        """List the votes that were held, in their order."""
        votes = []
        for matter in HallMatter:
            if self.get_way(matter) in (Way.AGREED, Way.LATER):
                continue
            if matter is HallMatter.HONOURS:
                votes += [HallVote(matter, honour) for honour in self.honours or ()]
            else:
                votes.append(HallVote(matter))
            if matter in ELECTIONS and self.sequels.get(matter) is Sequel.SECOND_ROUND:
                votes.append(HallVote(matter, round=2))
        return votes

    def lacks_figures(self, vote: HallVote) -> bool:
        """Say whether the hands or slips of a vote have yet to be given."""
        way = self.get_way(vote.matter)
        if way is Way.SLIPS:
            return vote.key not in self.slips
        return not self.is_unanimous(vote.matter) and vote.key not in self.hands

    def get_hands(self, vote: HallVote) -> Mapping[int, str]:
        """Return the marks of a vote by hands, as far as they have to be given."""
        return {} if self.is_unanimous(vote.matter) else self.hands.get(vote.key, {})

    def is_unanimous(self, matter: HallMatter) -> bool:
        """Say whether all hands were in favour. A choice among candidates always has figures."""
        return self.get_way(matter) is Way.UNANIMOUS and len(self.nominees.get(matter, ())) <= 1

    def has_votes_on(self, parts: Collection[str]) -> bool:
        """Say whether a vote was held on any of these matters."""
        return any(vote.matter in parts for vote in self.list_votes())

    def restore_parts(self, told: WriteUp, parts: Collection[str]) -> WriteUp:
        """Return the write-up with what `told` says of these parts, and of who voted on them."""
        votes = (*self.list_votes(), *told.list_votes())
        keys = {*parts, *(vote.key for vote in votes if vote.matter in parts)}
        honours = told if HallMatter.HONOURS in parts else self
        agreement = told if AGREEMENT in parts else self
        return replace(
            self,
            absent=told.absent if told.has_votes_on(parts) else self.absent,
            changes=told.changes if HallMatter.TABLE in parts else self.changes,
            level=honours.level,
            honours=honours.honours,
            nominees=_restore_keys(self.nominees, told.nominees, keys),
            ways=_restore_keys(self.ways, told.ways, keys),
            hands=_restore_keys(self.hands, told.hands, keys),
            slips=_restore_keys(self.slips, told.slips, keys),
            sequels=_restore_keys(self.sequels, told.sequels, keys),
            contents=agreement.contents,
            unsigned=agreement.unsigned,
            page=agreement.page,
        )


def _restore_keys[Key: str, Value](
    new: Mapping[Key, Value], old: Mapping[Key, Value], keys: Collection[str]
) -> dict[Key, Value]:
    others = {key: value for key, value in new.items() if key not in keys}
    return others | {key: value for key, value in old.items() if key in keys}
