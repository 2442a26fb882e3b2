"""Helpers and values that `test_stage_changes.py` shares with other tests."""

from decimal import Decimal

from models.criteria.rules.answers import Answer
from tests.remembered import remembered_conversation
from tests.scoring.way import PeriodDriver

MINUS_10 = {"I.1.1": Answer(Decimal(90))}


@remembered_conversation
async def under_review(stage, answers=None, changes=None):
    """A table that lies open to the members."""
    way = PeriodDriver(stage)
    way.submit_all(answers or {1: MINUS_10})
    way.close()
    way.appraise_all(changes)
    way.open()
    await stage.later(seconds=5)
    return way
