"""A unit's scores, of which a test names only what matters to it."""

from dataclasses import replace
from decimal import Decimal

from models.scoring.rules.final_points import UnitScores


def make_unit_scores(unit_id, layers, **facts):
    usual = UnitScores(
        unit_id,
        layers,
        not_assigned=frozenset(),
        late_points=Decimal(0),
        grounds=(),
        submitted=True,
        asked_of_peers=frozenset(),
        blank_parts=frozenset(),
        collapsed=None,
        unranked=False,
        uncounted=frozenset(),
        keeps_self_scores=False,
    )
    return replace(usual, **facts)
