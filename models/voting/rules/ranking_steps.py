"""The ways to change a score table under review without its editor."""

from enum import StrEnum


class RankingStep(StrEnum):
    """What a request for consent asks for, as its details store it under `step`."""

    RECORD_GROUND = "record_ground"
    LIFT_GROUND = "lift_ground"
    ENTER_SHEET = "enter_sheet"
    REMOVE_SHEET = "remove_sheet"
    MOVE_SHEET = "move_sheet"
    UNRANK = "unrank"
    """Let a unit leave the cluster without a rank."""
