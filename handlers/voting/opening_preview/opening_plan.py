"""Which motions are to be opened, and until when."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from zlib import crc32

from models.shared.dates import round_up_to_minute
from models.voting.actions.opening import SHORTEST
from models.voting.queries.preparing.opening import MotionToOpen, Opening


@dataclass(frozen=True, slots=True)
class OpeningPlan:
    """What the head has chosen so far; the card keeps it until the votes are opened."""

    session_id: int
    versions: Mapping[int, int]
    """The chosen motions, and the versions of them that are on screen."""
    minutes: int = 0
    """How long the votes stay open; 0 if `until` gives the closing time."""
    until: datetime | None = None
    usual: bool = False
    """Nobody has chosen a time, so the default applies, which depends on the roll call."""
    is_remote: bool = False
    """She has chosen a remote vote, although a meeting is called for today."""
    by_hands: bool = False
    """She has called for a show of hands."""

    def to_kept(self) -> Mapping[str, Any]:
        """Return the plan in the form that the card stores."""
        return {
            "opening": self.session_id,
            "versions": {str(motion_id): version for motion_id, version in self.versions.items()},
            "minutes": self.minutes,
            "until": self.until.isoformat() if self.until else "",
            "usual": self.usual,
            "remote": self.is_remote,
            "hands": self.by_hands,
        }

    @property
    def checksum(self) -> str:
        """A checksum of the plan on screen, so that a button opens this plan and no other."""
        content = repr((sorted(self.versions.items()), self.minutes, self.until))
        return f"{crc32(content.encode()):08x}"

    def list_chosen(self, state: Opening) -> list[MotionToOpen]:
        """List the drafts that this plan opens."""
        return [draft for draft in state.drafts if draft.motion_id in self.versions]

    def closes_at(self, now: datetime) -> datetime:
        """Return the closing time if opened now; a duration counts from the minute on the clock."""
        if self.until is not None:
            return self.until
        end = now.replace(second=0, microsecond=0) + timedelta(minutes=self.minutes)
        return max(end, round_up_to_minute(now + SHORTEST))


def get_vote_opening_plan(kept: Mapping[str, Any], session_id: int) -> OpeningPlan | None:
    """Return the plan that a card keeps for this session, if it keeps one."""
    if kept.get("opening") != session_id or "versions" not in kept:
        return None
    versions = {int(motion_id): version for motion_id, version in kept["versions"].items()}
    until = datetime.fromisoformat(kept["until"]) if kept["until"] else None
    return OpeningPlan(
        session_id,
        versions,
        kept["minutes"],
        until,
        usual=kept["usual"],
        is_remote=kept.get("remote", False),
        by_hands=kept.get("hands", False),
    )
