"""Of several tables in a file, the head, the desk and the command line take none unasked."""

import json
from datetime import date
from io import BytesIO

import pytest
from alembic import command
from openpyxl import Workbook

from bot.database import make_alembic_config
from bot.files.criteria_conversion import convert_own_table
from bot.system.refusals import UnsettledError
from handlers.toolkit.i18n import translator
from models.criteria.queries import read_table_document
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.criteria.tables import CriteriaSet, Transcription
from tests.admin.clerk import Clerk, served
from tests.criteria.criteria_talk_helpers import sends
from tests.criteria.rules.own_rows import HEADINGS, PARTS, SHAPE, TOTAL, make_rows, shape
from tests.databases import CLUSTER

QUESTION = "Tệp có nhiều bảng. Lấy bảng nào?"
CONFIRM = "Đúng, tiếp tục"
ALL = "Gộp tất cả thành một bảng"
SHORT = "1 | Công đoàn | 70\n2 | Chi đoàn | 30"
NAMES = ["Năm nay · Công đoàn (2 dòng)", "Năm ngoái · Chuyên môn (6 dòng)", ALL]


def write_workbook(tabs):
    book = Workbook()
    book.remove(book.active)
    for name, text in tabs.items():
        sheet = book.create_sheet(name)
        for row in make_rows(text):
            sheet.append(row.cells)
    out = BytesIO()
    book.save(out)
    return out.getvalue()


def write_two_years():
    """Last year's table is three times as long as this year's, and neither has a title."""
    return write_workbook({"Năm nay": f"{HEADINGS}\n{SHORT}", "Năm ngoái": f"{HEADINGS}{PARTS}"})


def write_two_parts():
    first = f"PHẦN I. NGHIỆP VỤ\n{HEADINGS}\n1 | Thu thuế | 40\n2 | Quyết toán | 20\n| Tổng | 60"
    second = f"PHẦN II. ĐOÀN THỂ\n{HEADINGS}\n1 | Chi bộ | 25\n2 | Chi đoàn | 15\n| Tổng | 40"
    return write_workbook({"Phần 1": first, "Phần 2": second})


CHOICES = [
    (write_two_years, "Năm nay", [[70, 30]]),
    (write_two_years, "Năm ngoái", SHAPE),
    (write_two_parts, ALL, SHAPE),
]


def read_newest_shape(stage):
    return shape(read_table_document(stage.rows(CriteriaSet)[-1]))


async def send_as_head(stage, content):
    head = await stage.head()
    await head.seeks("Bảng tiêu chí")
    await sends(head, content)
    return head


def convert(content, ask):
    t = translator("vi")
    return convert_own_table(content, "xlsx", t, date(2026, 3, 1), {}, ask, "", None, None)


@pytest.mark.parametrize(("write", "answer", "expected"), CHOICES)
async def test_the_head_chooses_a_table(stage, write, answer, expected):
    head = await send_as_head(stage, write())

    assert QUESTION in head.card

    await head.tap(answer)
    await head.tap(CONFIRM)

    assert read_newest_shape(stage) == expected


@pytest.mark.parametrize(("write", "answer", "expected"), CHOICES)
async def test_the_desk_chooses_a_table(stage, tmp_path, write, answer, expected):
    async with served(stage, tmp_path) as url:
        admin = await Clerk(stage, url).sign_in()
        await admin.open(f"/tieu-chi?cum={CLUSTER}")
        await admin.press("Đọc tệp", ("bang.xlsx", write()))

        assert QUESTION in admin.words

        await admin.press(answer)
        await admin.press(CONFIRM)
        await admin.press("Dùng bảng này")

    assert read_newest_shape(stage) == expected


@pytest.mark.parametrize(("write", "answer", "expected"), CHOICES)
def test_a_terminal_chooses_a_table(write, answer, expected):
    def ask(question, answers):
        assert question == QUESTION
        return next(at for at, label in enumerate(answers) if label.startswith(answer))

    assert shape(convert(write(), ask)) == expected


def convert_all(tabs):
    return read_table(convert(write_workbook(tabs), lambda _, answers: answers.index(ALL)))


@pytest.mark.parametrize("main", [PARTS, f"\n{SHORT}"], ids=["parts", "flat"])
@pytest.mark.parametrize(("tab", "title"), [("Điểm thưởng", ""), ("Sheet2", "ĐIỂM THƯỞNG")])
def test_a_tab_of_bonuses_joins_as_bonuses(main, tab, title):
    bonuses = f"{title}\n{HEADINGS}\n1 | Có sáng kiến | 3\n2 | Có mô hình mới | 2"
    table = convert_all({"Tiêu chí": f"{HEADINGS}{main}\n{TOTAL}", tab: bonuses})

    assert [(item.name_vi, item.max) for item in table.bonus.items] == [
        ("Có sáng kiến", 3),
        ("Có mô hình mới", 2),
    ]


EXTRAS = "1 | Có sáng kiến | 3\n2 | Có mô hình mới | 2"
BONUS_PART = f"III | Điểm thưởng | 5\n{EXTRAS}"


@pytest.mark.parametrize("main", [PARTS, f"\n{SHORT}"], ids=["parts", "flat"])
@pytest.mark.parametrize("tab", ["Điểm thưởng", "Sheet2"])
@pytest.mark.parametrize("headings", [HEADINGS, ""])
def test_a_tab_that_begins_with_its_part_of_bonuses_is_offered(main, tab, headings):
    table = convert_all(
        {"Tiêu chí": f"{HEADINGS}{main}\n{TOTAL}", tab: f"{headings}\n{BONUS_PART}"}
    )

    assert (table.scale.base_max, table.bonus.max) == (100, 5)
    assert [(item.name_vi, item.max) for item in table.bonus.items] == [
        ("Có sáng kiến", 3),
        ("Có mô hình mới", 2),
    ]


def test_a_tab_of_deductions_is_offered():
    losses = "III | Điểm trừ | 5\n1 | Nộp chậm | 3\n2 | Vắng họp | 2"
    table = convert_all({"Tiêu chí": f"{HEADINGS}{PARTS}{TOTAL}", "Sheet2": losses})

    assert [item.name_vi for item in table.deductions.items] == ["Nộp chậm", "Vắng họp"]


def test_a_tab_with_a_single_bonus_is_offered():
    bonus = f"{HEADINGS}\n1 | Có sáng kiến | 3"
    table = convert_all({"Tiêu chí": f"{HEADINGS}{PARTS}{TOTAL}", "Điểm thưởng": bonus})

    assert [(item.name_vi, item.max) for item in table.bonus.items] == [("Có sáng kiến", 3)]


async def test_the_head_is_asked_about_a_tab_of_bonuses(stage):
    tabs = {"Tiêu chí": f"{HEADINGS}{PARTS}{TOTAL}", "Thưởng": f"{HEADINGS}\n{BONUS_PART}"}
    head = await send_as_head(stage, write_workbook(tabs))

    assert QUESTION in head.card

    await head.tap(ALL)
    await head.tap(CONFIRM)

    assert read_table_document(stage.rows(CriteriaSet)[-1])["bonus"]["max"] == 5


def test_a_joined_part_is_named_by_its_title_or_else_by_its_tab():
    first = f"CÔNG TÁC NGHIỆP VỤ\n{HEADINGS}\n1 | Thu thuế | 40\n2 | Quyết toán | 20\n| Tổng | 60"
    second = f"{HEADINGS}\n1 | Chi bộ | 25\n2 | Chi đoàn | 15\n| Tổng | 40"
    table = convert_all({"Sheet1": first, "Đoàn thể": second})

    assert [(part.name_vi, part.max) for part in table.parts] == [
        ("CÔNG TÁC NGHIỆP VỤ", 60),
        ("Đoàn thể", 40),
    ]


def test_without_a_terminal_the_tables_are_named():
    with pytest.raises(UnsettledError) as refusal:
        convert(write_two_years(), None)

    question, *names, advice = refusal.value.lines
    assert (question, names) == (QUESTION, [f"- {name}" for name in NAMES])
    assert "chỉ để một bảng" in advice


def test_a_table_is_not_named_by_the_title_of_the_one_above():
    rows = make_rows("BẢNG ĐIỂM NĂM 2025", HEADINGS, SHORT, "Bảng điểm năm 2026", HEADINGS, SHORT)

    assert [(table.name, table.year) for table in find_criteria_tables(rows)] == [
        ("BẢNG ĐIỂM NĂM 2025", 2025),
        ("Bảng điểm năm 2026", 2026),
    ]


@pytest.mark.parametrize(
    ("answers", "corrections", "expected"),
    [
        ([], [["points.5", "45"], ["points.6", "15"]], [[45, 15], [25, 15]]),
        ([], [["table", "0"], ["points.1", "60"], ["points.2", "40"]], [[60, 40]]),
        ([["table", -1, "0"]], [], [[70, 30]]),
    ],
)
async def test_an_earlier_versions_import_keeps_its_table_and_corrections(
    either_stage, answers, corrections, expected
):
    stage = either_stage
    head = await send_as_head(stage, write_two_years())

    def store_as_before(session):
        row = session.get(Transcription, 1)
        content = json.loads(row.content)
        for table in content["tables"]:
            del table["name"]
        row.content = json.dumps(content | {"corrections": corrections})
        row.answers = json.dumps(answers)

    stage.do(store_as_before)
    command.downgrade(make_alembic_config(stage.database.url), "0107")
    command.upgrade(make_alembic_config(stage.database.url), "head")
    await head.tap_data("transcript.show:1")
    await head.tap(CONFIRM)

    assert read_newest_shape(stage) == expected
