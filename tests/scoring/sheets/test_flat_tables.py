"""A flat table's item is “1” on every screen, grid and paper, and I.1 in the database."""

import re

import pytest

from handlers.toolkit.on import ROUTES
from handlers.toolkit.route import get_route_name
from models.criteria.rules.table import read_table
from models.criteria.tables import CriteriaSet
from models.people.tables import Charge
from models.scoring.actions.score_table.review import object_to
from tests.criteria.rules.own_rows import HEADINGS
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.documents.papers import text_of
from tests.documents.sample_files import picture
from tests.page.scoring.worksheet import Worksheet
from tests.page.visitor import Visitor, served
from tests.scoring.appraising.appraisal_helpers import PLACE, UNIT
from tests.scoring.sheets.list_helpers import (
    THREE_ITEMS,
    adopt_table,
    at_list,
    at_list_in_zalo,
    read_points,
)
from tests.scoring.sheets.sheet_helpers import sheet_of
from tests.scoring.way import PeriodDriver

STORED_CODE = re.compile(r".{0,40}\bI\.[123]\b.{0,40}")
SCORING_SCREENS = (
    *("sheet.", "evidence.", "board.", "appraisal.", "explaining."),
    *("ranking.", "objections.", "agreeing.", "criteria.read"),
)


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("rows", "labels"),
    [
        ("1 | Kế hoạch | 60\n2 | Báo cáo | 40", "1 2"),
        ("1 | Kế hoạch | 60\n2 | Báo cáo | 40\n3 | Mỗi lần vắng họp trừ 1 điểm |", "1 2 TR.3"),
        ("a | Kế hoạch | 60\nb | Báo cáo | 40", "I.a I.b"),
        ("I | Chuyên môn | 60\n1 | Thu | 40\n2 | Chi | 20\nII | Thi đua | 40", "I.1 I.2 II.1"),
    ],
)
def test_only_a_flat_table_leaves_out_its_parts_number(rows, labels):
    table = read_table(Owner(HEADINGS, rows).data)

    assert " ".join(item.label for item in table.items) == labels
    assert table.items[0].code.startswith("I.")


async def read_screens(phone, routes=SCORING_SCREENS, first=None):
    """Return the text of one screen of each kind that the buttons of these routes lead to."""
    await (phone.tap_data(first) if first else phone.send("/start"))
    texts = [post.data["text"] for post in phone.from_bot]
    seen, waiting = set(), []
    while True:
        texts += [phone.card, *phone.buttons]
        markup = phone.at(phone.card_id).data["reply_markup"]["inline_keyboard"]
        for route in (button.get("callback_data", "") for row in markup for button in row):
            name = get_route_name(route)
            if name in ROUTES and name.startswith(routes) and name not in seen:
                seen.add(name)
                waiting.append(route)
        if not waiting:
            return texts
        await phone.tap_data(waiting.pop())


@pytest.mark.telegram
async def test_no_screen_letter_or_paper_of_a_review_shows_the_stored_code(stage, tmp_path):
    phone, head = await stage.joins(UNIT), await stage.head()
    adopt_table(stage, tmp_path, THREE_ITEMS)
    way = PeriodDriver(stage)
    sheet_id, texts = way.sheet_of(UNIT), []
    for text in ("/score", "I.1=46", "2=99", "mục 2 được 25"):
        await phone.send(text)
        texts += [phone.card, *phone.buttons]
    await phone.send_photo(picture(), "mục 1")
    texts += await read_screens(phone)
    assert read_points(stage) == {"I.1": 46}

    way.submit_all()
    way.close()
    way.appraise_all({PLACE: {"I.2": ("25", "thiếu hồ sơ")}})
    await stage.later(minutes=5)
    texts += [*await read_screens(phone), *await read_screens(head)]

    way.open()
    unit = stage.do(lambda session: [*way.actors(session).values()][PLACE])
    stage.do(lambda s: object_to(s, unit, sheet_id, "I.2", "Đã nộp đủ hồ sơ", stage.clock()))
    await stage.later(minutes=5)
    texts += [*await read_screens(phone), *await read_screens(head)]
    files = dict([*phone.files, *head.files])
    papers = [text_of(content) for name, content in files.items() if name.endswith(".pdf")]

    assert any("2. Dự toán" in text for text in texts)
    assert any("Dự toán" in paper for paper in papers)
    assert sorted(set(STORED_CODE.findall("\n".join([*texts, *papers])))) == []


@pytest.mark.telegram
async def test_the_editor_and_an_outside_body_take_and_show_the_same_numbers(stage, tmp_path):
    head = await stage.head()
    adopt_table(stage, tmp_path, THREE_ITEMS)
    set_id = stage.rows(CriteriaSet)[-1].id

    texts = await read_screens(head, ("outline.",), f"outline.show:{set_id}:0")
    await head.tap_data("outside.show:1:2026")
    await head.enter("Sở Tài chính")
    await head.enter("2, 3")

    assert any("2 Dự toán" in text for text in texts)
    assert "2, 3" in head.card
    assert [list(charge.codes) for charge in stage.rows(Charge)] == [["I.2", "I.3"]]
    assert STORED_CODE.findall("\n".join([*texts, head.card])) == []


async def test_the_worksheet_numbers_its_rows_as_the_list_does(stage, tmp_path):
    sheet_id = sheet_of(await at_list(stage, tmp_path))
    async with served(stage) as url:
        worksheet = Worksheet(await Visitor(stage, url).joins(UNIT), f"grid.sheet:{sheet_id}")
        await worksheet.load()

    assert "Dự toán" in worksheet.row("2").text_content()
    assert STORED_CODE.findall(worksheet.tree.text_content()) == []


async def test_zalo_names_the_item_by_the_number_that_opens_it(stage, tmp_path):
    chat = await at_list_in_zalo(stage, tmp_path)

    assert "2. Dự toán (tối đa 30 điểm)" in await chat.send("2")

    for text in ("25", "đạt hết"):
        await chat.send(text)
    await chat.send("lễ ra quân", picture())
    await chat.send("3")

    assert STORED_CODE.findall("\n".join(chat.received)) == []
