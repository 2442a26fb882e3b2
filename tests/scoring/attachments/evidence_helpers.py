"""Helpers and values that `test_evidence.py` shares with other tests."""

from models.people.tables import Role
from models.scoring.tables import Evidence
from tests.documents import sample_files as sample
from tests.remembered import remembered_conversation
from tests.scoring.sheets.sheet_helpers import at_item

B1, B2, B4, PLAIN = 33, 34, 36, 1
DECISION = "Số 123/QĐ-UBND ngày 12/03/2026 của UBND tỉnh"


def rows(stage, **equals):
    return sorted(stage.rows(Evidence, **equals), key=lambda row: row.id)


@remembered_conversation
async def at_evidence(stage, number, unit="Cục Hải quan", role=Role.LEADER):
    """A person of a unit looking at the evidence of an item."""
    phone = await at_item(stage, number, unit, role)
    await phone.tap("Minh chứng")
    return phone


@remembered_conversation
async def proven(stage, number=B4, unit="Cục Hải quan", content=None, name="qd.pdf"):
    """A unit's person who has sent a file for an item."""
    phone = await at_evidence(stage, number, unit)
    await phone.send_file(name, content or sample.pdf())
    return phone
