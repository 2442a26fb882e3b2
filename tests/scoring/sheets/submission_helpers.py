"""Helpers and values that `test_submission.py` shares with other tests."""

from models.people.tables import Role
from models.scoring.tables import Sheet, Submission
from tests.remembered import remembered_conversation
from tests.scoring.sheets.sheet_helpers import at_item, open_overview, sheet_of

SUBMIT = "📤 Vẫn nộp"


async def to_check(phone):
    """The check list, from wherever the phone is."""
    await phone.send("/start")
    await open_overview(phone)
    await phone.tap("Kiểm tra và nộp")


@remembered_conversation
async def submits(stage, unit="Cục Hải quan", role=Role.LEADER):
    """A unit's person answers one item and hands in."""
    phone = await at_item(stage, 1, unit, role)
    await phone.tap("95%")
    await to_check(phone)
    await phone.tap(SUBMIT)
    return phone


async def presses(phone, data):
    """A button of old or of one's own making, on the living card."""
    await phone.send("/start")
    await phone.tap_data(data)


def submissions(stage, phone):
    return stage.rows(Submission, sheet_id=sheet_of(phone))


def state_of(stage, phone):
    return stage.rows(Sheet, id=sheet_of(phone))[0].state
