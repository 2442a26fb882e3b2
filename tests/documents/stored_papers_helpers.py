"""Helpers and values that `test_stored_papers.py` shares with other tests."""

from tests.documents.years import Year
from tests.remembered import remembered_conversation


@remembered_conversation
async def decided_year(stage):
    await stage.joins("Kho bạc")
    return await (await Year.play(stage)).decide()
