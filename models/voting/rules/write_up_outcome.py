"""What a write-up comes to when it is applied, and whose word that takes.

The read-back, the units' letters and the group's post all print one stored `Outcome`.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from decimal import Decimal
from enum import StrEnum
from hashlib import sha256
from typing import NamedTuple

from models.voting.rules.motion import Base
from models.voting.rules.write_up import HallMatter, StatedHonour


class NeedRole(StrEnum):
    """Why a unit's word is needed."""

    WITNESS = "witness"
    TELLER = "teller"
    SECOND_OFFICE = "office"
    CORRECTION = "correction"


@dataclass(frozen=True, slots=True)
class Need:
    """The confirmation of some of these units."""

    role: NeedRole
    unit_ids: tuple[int, ...]
    count: int = 1
    later_ids: tuple[int, ...] = ()
    """The units that may also answer once the days for an answer are over."""
    may_lapse: bool = False
    """It ends by itself once those days are over."""

    def list_units(self, *, is_overdue: bool) -> set[int]:
        """List the units that can confirm now."""
        return {*self.unit_ids, *(self.later_ids if is_overdue else ())}

    def is_met(self, confirmed: Collection[int], *, is_overdue: bool) -> bool:
        """Say whether the units that have confirmed are enough."""
        if is_overdue and self.may_lapse:
            return True
        return len(self.list_units(is_overdue=is_overdue).intersection(confirmed)) >= self.count


@dataclass(frozen=True, slots=True)
class VoteOutcome:
    """A counted vote."""

    matter: HallMatter
    honour: StatedHonour | None
    round: int
    is_on_slips: bool
    candidates: tuple[int, ...]
    figures: tuple[tuple[str, int], ...]
    """The votes for each mark, and the blank and invalid slips; none that is 0."""
    hands: tuple[tuple[int, str], ...]
    """Each unit's mark, unless it was in favour; empty for no candidate."""
    base: Base
    base_size: int
    """The units or slips of which the papers give its shares."""
    needed: int
    is_won: bool
    winner_id: int
    """The elected unit; otherwise 0."""
    is_declared: bool
    """It was counted by the majority of those present."""


class Place(NamedTuple):
    """A unit's row in the ranking."""

    unit_id: int
    points: Decimal
    rank: int


class ChangedPoints(NamedTuple):
    """An item's points before and after the hall changed them."""

    unit_id: int
    label: str
    old_points: Decimal | None
    new_points: Decimal | None
    why: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """What the stored rows and the papers say of a written-up meeting.

    The head does not state the last three fields, so they may change while a write-up waits.
    """

    held_at: datetime
    place: str
    chair: str
    present: tuple[int, ...]
    absent: tuple[int, ...]
    excused: tuple[tuple[int, str], ...]
    changes: tuple[ChangedPoints, ...]
    ranking: tuple[Place, ...]
    votes: tuple[VoteOutcome, ...]
    agreed: tuple[HallMatter, ...]
    """The matters that were settled without a vote. So are honours, if there are none."""
    agreed_honours: tuple[StatedHonour, ...]
    named: tuple[tuple[HallMatter, int], ...]
    """The offices that were given without a vote, each with its unit."""
    contents: tuple[str, ...]
    """The agreement, if it was entered or signed."""
    signers: tuple[int, ...]
    page: str
    """The hash of the signed page; empty for none."""
    secretary: str = field(compare=False, repr=False)
    programme: tuple[str, ...] = field(compare=False, repr=False)
    """The steps without a vote."""
    needs: tuple[Need, ...] = field(compare=False, repr=False)

    @property
    def stamp(self) -> str:
        """The short hash by which a button sends exactly what was read back."""
        return sha256(repr(self).encode()).hexdigest()[:8]

    @property
    def decides_anything(self) -> bool:
        """Whether it settles scores, honours or offices."""
        return bool(self.votes or self.agreed)

    @property
    def honours(self) -> set[StatedHonour]:
        """The honours that are proposed."""
        voted = {vote.honour for vote in self.votes if vote.honour and vote.is_won}
        return voted.union(self.agreed_honours)

    @property
    def offices(self) -> set[tuple[HallMatter, int]]:
        """The offices that are given, each with its unit."""
        elected = {(vote.matter, vote.winner_id) for vote in self.votes if vote.winner_id}
        return elected.union(self.named)

    def list_agreed_units(self, matters: Collection[HallMatter]) -> set[int]:
        """List the units that get an office or an honour in these matters without a vote."""
        honours = self.agreed_honours if HallMatter.HONOURS in matters else ()
        named = {unit_id for matter, unit_id in self.named if matter in matters}
        return named.union(honour.unit_id for honour in honours)


def list_gaining_units(before: Outcome, after: Outcome) -> set[int]:
    """List the units to which a correction gives an honour, an office, points or the first rank."""
    gaining = {honour.unit_id for honour in after.honours - before.honours}
    gaining |= {unit_id for _, unit_id in after.offices - before.offices}
    places = {place.unit_id: place for place in before.ranking}
    for place in after.ranking:
        old = places.get(place.unit_id, place)
        if place.points > old.points or place.rank == 1 < old.rank:
            gaining.add(place.unit_id)
    return gaining


class Loss(NamedTuple):
    """An office or an honour that a correction takes from a unit."""

    unit_id: int
    matter: HallMatter
    honour: str = ""


def list_losses(before: Outcome, after: Outcome) -> list[Loss]:
    """List the offices and honours that only the earlier version gives."""
    offices = [Loss(unit_id, matter) for matter, unit_id in before.offices - after.offices]
    honours = [Loss(x.unit_id, HallMatter.HONOURS, x.name) for x in before.honours - after.honours]
    return sorted([*offices, *honours])


def prefer_joined(choices: Sequence[set[int]], joined: set[int], count: int = 1) -> tuple[int, ...]:
    """Return the first set of units of which enough have joined; the last if there is none."""
    possible = (unit_ids for unit_ids in choices if len(unit_ids & joined) >= count)
    return tuple(sorted(next(possible, choices[-1])))


@dataclass(slots=True)
class Entries:
    """What applying a write-up has added, so that a correction can strike it."""

    session_id: int = 0
    has_called_roll: bool = False
    has_taken_roll: bool = False
    """The attendance is the write-up's own, at least in part."""
    stay_ids: tuple[int, ...] = ()
    skipped_steps: tuple[str, ...] = ()
    """Those that the meeting had skipped before."""
    table_versions: tuple[int, ...] = ()
    """The versions of the score table that its changes of points began."""
    reopening_ids: tuple[int, ...] = ()
    """Those of its changes that corrected a locked table."""
    has_locked_table: bool = False
    proposal_ids: tuple[int, ...] = ()
    """The proposals that it made without a vote."""
    has_named_head: bool = False
    has_entered_agreement: bool = False
    signer_ids: tuple[int, ...] = ()
    decisions: dict[str, str] = field(default_factory=dict)
    """A hash of each part that it has decided, by which a later change is noticed."""
