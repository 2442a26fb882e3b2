"""Helpers and values that `test_progress_board.py` shares with other tests."""

import re

from tests.remembered import remembered_conversation
from tests.scoring.sheets.sheet_helpers import at_item, go_to
from tests.scoring.sheets.submission_helpers import SUBMIT, submits, to_check

POINTS = re.compile(r"\d+(,\d+)? điểm")


async def to_board(phone):
    await phone.seeks("tiến độ")


@remembered_conversation
async def begun(stage):
    """Head's board with one unit that has submitted, one under way, one that has not begun."""
    head = await stage.head()
    await submits(stage, "Cục Hải quan")
    half = await at_item(stage, 1, "Kho bạc")
    await half.tap("95%")
    await stage.joins("Cục Thống kê")
    await to_board(head)
    return head, half


async def everybody_submits(stage):
    """Head's phone, and one of each unit, the head's first; all have handed in."""
    head = await stage.head()
    stage.open_period()
    others = ("Cục Thống kê", "Kho bạc", "Ngân hàng", "Cục Hải quan", "Cục Quản lý",
              "Cục Dự trữ", "Bảo hiểm")  # fmt: skip
    phones = [head, *[await stage.joins(unit) for unit in others]]
    for phone in phones:
        await go_to(phone, 1)
        await phone.tap("95%")
        await to_check(phone)
        await phone.tap(SUBMIT)
    return head, phones


def line(phone, unit, card=None):
    text = phone.chat.posts[card or phone.card_id].data["text"]
    return next(row for row in text.splitlines() if unit in row)
