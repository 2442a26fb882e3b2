"""Every screen counts a table's items alike: without headings, levels, bonuses and penalties."""

import re

import pytest

from models.criteria.queries import read_table_document
from models.criteria.rules.table import read_table
from models.criteria.tables import CriteriaSet
from tests.criteria.own_tables import DOCX, ROWS, word_file
from tests.page.browsing import UNIT
from tests.page.scoring.worksheet import Worksheet
from tests.page.visitor import Visitor, served
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.way import PeriodDriver

EXTRAS = (
    ("IV", "ĐIỂM THƯỞNG", "5"),
    ("1", "Có sáng kiến được công nhận", "3"),
    ("2", "Có mô hình mới được nhân rộng", "2"),
    ("V", "ĐIỂM TRỪ", "-4"),
    ("1", "Có cán bộ bị kỷ luật", "-4"),
)
ITEMS = 8


def read_counts(text):
    """Return the numbers of items that a text names; of `3/8 mục`, the whole."""
    return {int(count) for count in re.findall(r"(\d+) (?:mục|nội dung)", text)}


@pytest.mark.telegram  # the page shows an import as a grid
async def test_all_screens_name_the_same_number_of_items(stage):
    head, shown = await stage.head(), {}
    await head.seeks("Bảng tiêu chí")
    await head.send_file("thang-diem.docx", word_file((*ROWS, *EXTRAS)), mime=DOCX)
    shown["import"] = head.card
    await head.tap("Đúng, tiếp tục")
    shown["draft"] = head.card
    await head.tap("Thông qua bản này")
    await head.tap("Đồng ý, thông qua")
    await presses(head, "criteria.show:1:2026")
    shown["criteria"] = head.card
    table = read_table(read_table_document(stage.rows(CriteriaSet, cluster_id=1)[-1]))

    assert (len(table.bonus.items), len(table.deductions.items)) == (2, 1)

    sheet_id, member = PeriodDriver(stage).sheet_of(UNIT), await stage.joins(UNIT)
    await stage.later(minutes=5)
    await presses(member, f"sheet.show:{sheet_id}")
    await member.send(f"I.1=30 điểm\nI.2.a=12 điểm\n{table.bonus.items[0].code}=3 điểm")
    shown["sheet"] = member.card
    await member.send("/start")
    shown["home"] = member.card
    await presses(member, f"sheet.check:{sheet_id}")
    shown["check"] = member.card
    await presses(head, f"board.unit:{sheet_id}")
    shown["board"] = head.card
    async with served(stage) as url:
        worksheet = Worksheet(await Visitor(stage, url).joins(UNIT), f"grid.sheet:{sheet_id}")
        shown["worksheet"] = (await worksheet.load()).tree.text_content()

    for screen in ("import", "draft", "criteria"):
        assert read_counts(shown[screen]) == {ITEMS}, shown[screen]
    for screen in ("home", "sheet", "check", "worksheet", "board"):
        assert f"2/{ITEMS} mục" in shown[screen], shown[screen]
    assert f"{ITEMS - 2} mục chưa" in shown["check"]
