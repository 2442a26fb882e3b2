"""Helpers and values that `test_sheet.py` shares with other tests."""

from sqlalchemy import update

from models.people.tables import Person, Role
from models.scoring.tables import Entry
from tests.remembered import remembered_conversation
from tests.stage import Phone


@remembered_conversation
async def at_item(stage, number, unit="Cục Hải quan", role=Role.LEADER):
    """A person of a unit with an open period, looking at an item."""
    phone = await stage.joins(unit, role)
    if stage.period() is None:
        await stage.head()
        stage.open_period()
    await go_to(phone, number)
    return phone


async def go_to(phone: Phone, number):
    await phone.send("/start")
    await phone.tap("tự chấm điểm")
    await phone.tap_data(f"sheet.item:{sheet_of(phone)}:{number}")


async def open_overview(phone):
    """Go from the home card to the sheet's overview, past the first open question."""
    await phone.tap("tự chấm điểm")
    await phone.tap_data(f"sheet.show:{sheet_of(phone)}")


def by_parts(stage):
    """Let everybody go a part at a time, as people do who have not chosen otherwise."""
    stage.do(lambda session: session.execute(update(Person).values(item_by_item=False)))


def sheet_of(phone):
    """The sheet that the phone's card is about."""
    data = next(
        button["callback_data"]
        for post in reversed(phone.posts)
        for row in post.data.get("reply_markup", {}).get("inline_keyboard", [])
        for button in row
        if button.get("callback_data", "").startswith("sheet.")
    )
    return int(data.split(":")[1])


def entries(stage, phone):
    return {row.code: row for row in stage.rows(Entry, sheet_id=sheet_of(phone))}
