"""A photo goes to the item that its caption names."""

import json

import pytest

from models.criteria.queries import parse_stored_table
from models.scoring.rules.captions import read_coded_caption
from models.scoring.tables import Evidence
from tests.documents.sample_files import picture
from tests.scoring.sheets.filled_tables import open_own_table, own_document
from tests.zalo.zalo_chat_helpers import join_without_page

TABLE = parse_stored_table(json.dumps(own_document()))


@pytest.mark.parametrize(
    ("caption", "code"),
    [
        ("II.2", "II.2"),
        ("mục ii.2: biên bản", "II.2"),
        ("biên bản mục II.2", "II.2"),
        ("2.1 biên bản", "I.2.1"),
        ("2.1 tỷ đồng", None),
        ("2 giấy khen", None),
        ("mục tiêu năm", None),
        ("theo mục II.2 của kế hoạch", None),
    ],
)
def test_only_a_code_at_either_end_names_the_item(caption, code):
    coded = read_coded_caption(caption, TABLE, 1)

    assert (coded and [item.code for item in coded.items]) == (code and [code])


def test_a_code_that_the_table_lacks_names_no_item():
    assert read_coded_caption("II.9 biên bản", TABLE).items == ()


@pytest.mark.by_page_too
async def test_the_caption_outranks_the_item_on_screen(stage):
    sheet_id = open_own_table(stage).sheet_of("Hải quan")
    unit = await stage.joins("Hải quan")
    await unit.tap_data(f"sheet.item:{sheet_id}:4")
    await unit.send_photo(picture(), "III.2 biên bản bàn giao")

    assert [(row.code, row.caption) for row in stage.rows(Evidence)] == [
        ("III.2", "biên bản bàn giao")
    ]


async def test_in_zalo_a_photo_still_waits_after_one_with_a_caption(stage):
    open_own_table(stage)
    (chat,) = await join_without_page(stage, "Hải quan")
    await chat.send("menu")
    await chat.send(photo=picture(size=(50, 50)))
    await chat.send("II.2 biên bản", picture(size=(60, 60)))
    await stage.later(seconds=10)
    await chat.send("II.1")
    await chat.send("III.2 kế hoạch", picture(size=(70, 70)))

    assert [row.code for row in stage.rows(Evidence)] == ["II.2", "II.1", "III.2"]
