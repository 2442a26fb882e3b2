"""Changes of who speaks for a unit that nobody may make alone."""

from dataclasses import dataclass, field
from datetime import timedelta
from enum import StrEnum
from typing import Any

WAITS_FOR = timedelta(days=7)
"""A request that nobody answers lapses after this, counted from when all who may answer can."""
ANSWER_DAYS = 3
"""The working days after which other units can confirm a correction or a newcomer."""
ESTABLISHED_AFTER = timedelta(days=7)
"""By then a unit whose code somebody else has used has had time to notice and say so."""
BY_HALL = "hall"
"""How a consent was given whose giver had a say only by being in the room."""
BY_OTHER_UNITS = "units"
"""How a consent was given that two other units gave in place of a silent one."""


class ConsentKind(StrEnum):
    """What is asked for."""

    TAKE = "take"
    END = "end"
    MOVE = "move"
    PROXY = "proxy"
    UNITS = "units"
    CANCEL = "cancel"
    """Cancel votes whose outcome can be foreseen."""
    WITHDRAW = "withdraw"
    """Withdraw an honour that a vote has passed."""
    RESTART = "restart"
    """Archive all work so far as a trial."""
    LOWER_RULE = "lower_rule"
    """Let a session decide by a lower quorum or majority than the cluster's own."""
    CRITERIA = "criteria"
    """This kind and the next four are retired."""
    NOT_AWARDED = "not_awarded"
    TERM = "term"
    PERIOD = "period"
    RANKING = "ranking"
    DECISION = "decision"
    """Repeat a request that would change a decided fact."""
    CORRECTION = "correction"
    """Correct or reopen a score table; a `Reopening` holds the change."""

    @property
    def is_retired(self) -> bool:
        """Whether only stored rows have this kind. Such a request has lapsed, unless answered."""
        return self in (
            ConsentKind.CRITERIA,
            ConsentKind.NOT_AWARDED,
            ConsentKind.TERM,
            ConsentKind.PERIOD,
            ConsentKind.RANKING,
        )

    @property
    def is_about_vote(self) -> bool:
        """Whether it is for a second office, not for a unit; `units` is then the asker's own."""
        return self not in (
            ConsentKind.TAKE,
            ConsentKind.END,
            ConsentKind.MOVE,
            ConsentKind.PROXY,
            ConsentKind.UNITS,
            ConsentKind.RESTART,
        )


class ConsentState(StrEnum):
    """What became of a request."""

    WAITING = "waiting"
    GIVEN = "given"
    DECLINED = "declined"
    WITHDRAWN = "withdrawn"


@dataclass(frozen=True, slots=True)
class SeatChange:
    """A change that is about to be made; `ConsentRequest` stores it and explains the fields."""

    kind: ConsentKind
    cluster_id: int
    asked_by: int
    units: list[int]
    mandate_id: int | None = None
    person_id: int | None = None
    user_id: int | None = None
    details: dict[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Newcomer:
    """Somebody who joins in another person's login. A request keeps this while he waits."""

    browser: str
    """Which of her browsers he is using; empty in a chat."""
    may_lock_out: bool
    """He has confirmed that he takes her last way into a seat that she keeps."""
    placeholder: str
    """What he is called at first if the code bears her name; else empty."""
