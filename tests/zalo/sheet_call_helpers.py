"""A representative in Zalo who has just been called to a short sheet."""

from tests.scoring.sheets.parts_helpers import adopt_free_table
from tests.scoring.sheets.sheet_helpers import by_parts
from tests.zalo.zalo_chat_helpers import join_without_page, notified


async def be_called_to_sheet(stage):
    adopt_free_table(stage, [2, 4])
    by_parts(stage)
    (chat,) = await join_without_page(stage, "Kho bạc")
    stage.open_period()
    await notified(stage)
    return chat
