"""A unit loses its rank by a ground of ineligibility or by leaving, and gets it back."""

from functools import partial

import pytest

from models.scoring.actions.score_table import review
from models.scoring.actions.score_table.departures import set_unranked
from models.scoring.refusals import NoSuchGround
from models.scoring.tables import Ineligible
from tests.scoring.period_changes.steps import WHY, as_head
from tests.scoring.short_table_helpers import start_appraisal, start_review

pytestmark = pytest.mark.in_ci


GROUND = {"code": "K.1", "effect": "unranked", "vi": "Không ký giao ước"}


def test_a_ground_of_the_table_is_recorded_once_and_takes_the_rank(flat):
    way = start_appraisal(flat, ineligibility=[GROUND])
    with pytest.raises(NoSuchGround):
        as_head(way, review.record_ineligibility, way.period_id, way.unit_id, "K.2", WHY)

    for _ in range(2):
        as_head(way, review.record_ineligibility, way.period_id, way.unit_id, "K.1", WHY)
    way.open()
    assert len(flat.rows(Ineligible)) == 1
    assert (way.standing.rank, flat.period().version) == (None, 1)


def test_a_ground_is_lifted_once_and_gives_the_rank_back(flat):
    way = start_review(flat, ineligibility=[GROUND])
    ground = (way.period_id, way.unit_id, "K.1", WHY)
    as_head(way, review.record_ineligibility, *ground)

    as_head(way, review.lift_ineligibility, *ground)
    with pytest.raises(NoSuchGround):
        as_head(way, review.lift_ineligibility, *ground)
    assert (way.standing.rank, flat.period().version) == (8, 3)


def test_a_departure_begins_a_version_only_if_it_changes_an_open_table(flat):
    way = start_appraisal(flat)
    units = (flat.period().cluster_id, [way.unit_id])
    as_head(way, partial(set_unranked, unranked=True), *units)
    way.open()
    assert (way.standing.rank, flat.period().version) == (None, 1)

    for _ in range(2):
        as_head(way, partial(set_unranked, unranked=False), *units)
        assert (way.standing.rank, flat.period().version) == (8, 2)
