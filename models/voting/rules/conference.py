"""The steps of a meeting: which it has, in which order, and to which of them a motion belongs."""

from collections.abc import Mapping, Sequence
from enum import StrEnum
from typing import Any

from models.voting.rules.motion import MotionKind
from models.voting.rules.score_motion import CHANGE


class StepKind(StrEnum):
    """What a meeting does, in the usual order."""

    ROLL = "roll"
    REPORT = "report"
    DISCUSSION = "discussion"
    TABLE = "table"
    APPROVAL = "approval"
    """The vote within TABLE, formerly a step. If it is skipped, the table is locked without it."""
    HONOURS = "honours"
    ELECTION = "election"
    CRITERIA = "criteria"
    """Next year's criteria."""
    DECISIONS = "decisions"
    """The conference hears what the preparatory meeting has decided."""
    TASKS = "tasks"
    """The tasks of the second half-year."""
    AGREEMENT = "agreement"
    OTHER = "other"
    """Quick votes, and motions that belong to no other step."""
    CLOSE = "close"

    @property
    def is_movable(self) -> bool:
        """Whether it can be skipped or moved: roll call always comes first, and closing last."""
        return self not in (StepKind.ROLL, StepKind.CLOSE)


SPOKEN_STEPS = frozenset({StepKind.REPORT, StepKind.DISCUSSION, StepKind.DECISIONS, StepKind.TASKS})
"""The steps that leave no vote or signature, so that the chair says when they are over."""


class StepProgress(StrEnum):
    """How far a step has come."""

    PENDING = "pending"
    DONE = "done"
    SKIPPED = "skipped"


_STEP_OF = {
    MotionKind.SCORE_TABLE: StepKind.TABLE,
    MotionKind.HONOUR: StepKind.HONOURS,
    MotionKind.HEAD: StepKind.ELECTION,
    MotionKind.DEPUTY: StepKind.ELECTION,
}


def classify_motion(kind: MotionKind, subject: Mapping[str, Any]) -> StepKind:
    """Return the step in which a motion is voted on."""
    if CHANGE in subject:
        return StepKind.TABLE
    if "criteria" in subject:
        return StepKind.CRITERIA
    return StepKind.HONOURS if "honour" in subject else _STEP_OF.get(kind, StepKind.OTHER)


def order_steps(kinds: set[StepKind], chosen: Sequence[str]) -> list[StepKind]:
    """Put steps in the chair's order; those that she has not placed follow in the usual one."""
    ordered = dict.fromkeys([*map(StepKind, chosen), *StepKind])
    between = [kind for kind in ordered if kind in kinds and kind.is_movable]
    return [StepKind.ROLL, *between, StepKind.CLOSE]
