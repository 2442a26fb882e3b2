"""Helpers and values that `test_appraisal.py` shares with other tests."""

from decimal import Decimal

from models.criteria.rules.answers import Answer
from models.scoring.tables import Appraisal
from tests.remembered import remembered_conversation
from tests.scoring.way import PeriodDriver

UNIT, PLACE = "Cục Hải quan", 4
DECLARED = {PLACE: {"I.1.1": Answer(Decimal(95))}}
ACCEPT = "✅ Công nhận"


@remembered_conversation
async def closed(stage, answers=None):
    """Everybody has handed in, self-scoring is closed; the head's phone and the way."""
    head = await stage.head()
    way = PeriodDriver(stage)
    way.submit_all(DECLARED if answers is None else answers)
    way.close()
    await stage.later(seconds=5)
    return head, way


async def to_sheet(phone, unit=UNIT):
    """From home to a unit's sheet."""
    await phone.send("/start")
    await phone.seeks("⚖️ Thẩm định")
    await phone.tap(unit)


async def to_item(phone, code="I.1.1", unit=UNIT):
    """From home to an item of a unit's sheet."""
    await to_sheet(phone, unit)
    part, _, number = code.partition(".")
    await phone.tap(f"Phần {part}")
    rows = (label for label in phone.buttons if label.startswith(f"{number}. "))
    await phone.tap(next(rows, code))


def rows(stage, way, unit=UNIT):
    """Code -> what is recognised."""
    return {row.code: row for row in stage.rows(Appraisal, sheet_id=way.sheet_of(unit))}


def line(phone, what):
    return next(row for row in phone.card.splitlines() if what in row)
