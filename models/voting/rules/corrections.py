"""What can happen to a vote afterwards, and when the head may not cancel one alone."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import asdict, dataclass
from datetime import datetime
from enum import StrEnum
from typing import Any

from models.voting.rules.motion import MotionTerms


class CorrectionKind(StrEnum):
    """What was done to a vote."""

    REPLACED = "replaced"
    """A later vote has decided its question anew."""
    WITHDRAWN = "withdrawn"
    """The proposal that it made was withdrawn."""
    RESTORED = "restored"
    """That proposal was made again."""
    CANCELLED = "cancelled"
    """The head stopped it before the count."""


@dataclass(frozen=True, slots=True)
class VoteCorrection:
    """One change to what a vote decided. The vote's own result is never altered."""

    kind: CorrectionKind
    at: datetime | None
    """None for a withdrawal that was made before version 0.5.0."""
    why: str = ""
    unit_id: int = 0
    """The unit whose honour it concerns; 0 if it concerns the whole vote."""
    confirmed_by: int = 0
    """The unit that gave the second consent; 0 for none."""
    by_operator: bool = False
    """The server's operator gave that consent."""
    new_motion_id: int = 0
    new_winners: tuple[int, ...] = ()
    new_honour: str = ""

    @property
    def is_struck(self) -> bool:
        """Whether the whole vote was withdrawn, which only the correction of a write-up does."""
        return self.kind is CorrectionKind.WITHDRAWN and not self.unit_id

    def is_after(self, moment: datetime | None) -> bool:
        """Tell whether it was made after that moment, if there is one."""
        return self.at is not None and moment is not None and self.at > moment

    def serialize(self) -> dict[str, Any]:
        """Return the correction as `Motion.corrections` stores it."""
        at = self.at.isoformat() if self.at else None
        return asdict(self) | {
            "kind": self.kind.value,
            "at": at,
            "new_winners": [*self.new_winners],
        }


def read_corrections(stored: Iterable[Mapping[str, Any]]) -> tuple[VoteCorrection, ...]:
    """Read a vote's stored corrections, the oldest first."""
    return tuple(map(_read_correction, stored))


def _read_correction(stored: Mapping[str, Any]) -> VoteCorrection:
    converted = {
        "kind": CorrectionKind(stored["kind"]),
        "at": datetime.fromisoformat(stored["at"]) if stored["at"] else None,
        "new_winners": tuple(stored.get("new_winners", ())),
    }
    return VoteCorrection(**{**stored, **converted})


def find_standing_correction(
    corrections: Iterable[VoteCorrection], unit_id: int = 0
) -> VoteCorrection | None:
    """Return what sets the vote aside for this unit, or as a whole; None if the vote stands."""
    standing = None
    for correction in corrections:
        if correction.unit_id in (0, unit_id):
            standing = None if correction.kind is CorrectionKind.RESTORED else correction
    return standing


def find_whole_correction(
    corrections: Collection[VoteCorrection], chosen_units: Collection[int]
) -> VoteCorrection | None:
    """Return what sets a whole decision aside. A yes-or-no vote has no `chosen_units`."""
    units = chosen_units or {correction.unit_id for correction in corrections}
    standing = [find_standing_correction(corrections, unit_id) for unit_id in sorted(units)]
    return standing[0] if standing and all(standing) else None


def can_be_foreseen(terms: MotionTerms, entitled: int, cast: int) -> bool:
    """Tell whether so many votes could already pass a motion, or keep it from passing.

    Only the number of votes is used, so the answer reveals nothing about a secret ballot.
    """
    if terms.is_poll:
        return False
    if terms.is_plurality:  # from then on, the other units could not outvote them
        return 2 * cast >= entitled
    needed = max(
        1, terms.min_yes, *(threshold.count_needed(entitled) for threshold in terms.thresholds)
    )
    return cast >= max(1, min(needed, entitled - needed + 1))
