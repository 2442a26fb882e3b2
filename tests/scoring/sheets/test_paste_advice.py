"""What the preview of a paste says is true of the sheet as it will be saved, and can help."""

from decimal import Decimal

import pytest
from sqlalchemy import update

from handlers.scoring.sheets.importing.pasting.coded_rows import split_coded_rows
from models.criteria.rules.table import read_table
from models.people.tables import Person
from models.scoring.tables import ProxySheet
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.documents import sample_files
from tests.scoring.sheets.filled_tables import open_own_table
from tests.scoring.sheets.pasting_helpers import SHORT_CRITERIA, SHORT_POINTS, SHORT_TABLE
from tests.stage import EVERYBODY
from tests.zalo.zalo_chat_helpers import answered, join_without_page, notified

UNIT = "Kho bạc"
BONUS = "III | Điểm thưởng | 2\n1 | Có sáng kiến cấp tỉnh | 2"
COLUMN = "36\n27\n10\n8\n9"
ASKS_FOR_COLUMN = "sao chép riêng cột “Tự chấm”"
ASKS_FOR_REST = "dán tiếp"
MATCHES = "khớp với tổng"
DIFFERS = "cộng lại"
LINES = SHORT_TABLE.splitlines()


def add_deductions(separator):
    """Return the table with a column of deductions before her points."""
    _, *rows = (line.split("\t") for line in LINES)
    headings = ("TT", "Nội dung", "Điểm chuẩn", "Điểm trừ", "Điểm tự chấm")
    deducted = ((*row[:3], str(int(row[2]) - int(row[3]) or ""), row[3]) for row in rows)
    return "\n".join(map(separator.join, (headings, *deducted)))


def load_points(stage):
    return {
        code: Decimal(answer.get("actual") or answer["points"])
        for code, answer in answered(stage).items()
    }


async def open_sheet(stage, criteria=SHORT_CRITERIA):
    period = open_own_table(stage, Owner(criteria).data)
    unit = await stage.joins(UNIT)
    await unit.tap_data(f"sheet.show:{period.sheet_of(UNIT)}")
    return unit


async def open_in_zalo(stage):
    (chat,) = await join_without_page(stage, UNIT)
    open_own_table(stage, Owner(SHORT_CRITERIA).data)
    await notified(stage)
    await chat.send("chấm")
    return chat


@pytest.mark.in_ci
@pytest.mark.by_page_too
async def test_a_table_with_deductions_gives_her_points(stage):
    unit = await open_sheet(stage)

    await unit.send(add_deductions("\t"))
    assert MATCHES in unit.card

    await unit.tap("Lưu 5 mục")
    assert load_points(stage) == SHORT_POINTS


@pytest.mark.parametrize("by_page", [EVERYBODY])
@pytest.mark.parametrize("separator", ["\t", " "], ids=["tabs", "spaces"])
@pytest.mark.parametrize("words", ["rất dài ", "12 345 6"], ids=["words", "digits"])
async def test_the_page_reads_a_table_with_a_cell_of_108000_characters(stage, separator, words):
    unit = await open_sheet(stage)
    table = SHORT_TABLE.replace("\nII\t", f"\n\t{words * 13_500}\t\t\nII\t")

    await unit.send(table.replace("\t", separator))
    assert MATCHES in unit.card

    await unit.tap("Lưu 5 mục")
    assert load_points(stage) == SHORT_POINTS


@pytest.mark.parametrize("separator", [" ", "\n"])
async def test_a_doubtful_column_saves_nothing_and_her_own_then_works(stage, separator):
    chat = await open_in_zalo(stage)

    reply = await chat.send(add_deductions(separator))
    assert ASKS_FOR_COLUMN in reply
    assert [words for words in ("LƯU", ASKS_FOR_REST, "(1)") if words in reply] == []

    await chat.send(f"Em gửi điểm ạ\n{COLUMN}")
    await chat.send("lưu")
    assert load_points(stage) == SHORT_POINTS


@pytest.mark.telegram
async def test_a_second_paste_that_fails_alike_is_answered_by_a_new_message(stage):
    unit = await open_sheet(stage)
    await unit.send(add_deductions(" "))
    first_reply = unit.card_id

    await unit.send(add_deductions(" "))

    assert unit.card_id > first_reply
    assert ASKS_FOR_COLUMN in unit.card


async def test_in_zalo_a_second_paste_that_fails_alike_is_answered_too(stage):
    chat = await open_in_zalo(stage)
    await chat.send(add_deductions(" "))

    assert ASKS_FOR_COLUMN in await chat.send(add_deductions(" "))


async def test_in_zalo_a_table_is_previewed_while_its_picture_waits(stage):
    chat = await open_in_zalo(stage)
    await chat.send("menu")
    assert "minh chứng cho nội dung nào?" in await chat.send("", sample_files.picture())

    reply = await chat.send(SHORT_TABLE)

    assert MATCHES in reply
    assert "Chưa lưu 1 tệp" in reply


@pytest.mark.by_page_too
async def test_a_table_is_previewed_while_its_picture_waits(stage):
    unit = await open_sheet(stage)
    await unit.send_photo(sample_files.picture())

    await unit.send(SHORT_TABLE)

    assert MATCHES in unit.card
    assert "Chưa lưu 1 tệp" in unit.card


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        ("\n".join(LINES[:5]), ASKS_FOR_REST),
        ("\n".join(LINES[:3] + LINES[4:]), ASKS_FOR_COLUMN),
        (SHORT_TABLE.replace("30\t27\nII", "30\t\nII"), "ví dụ I.2=30 điểm"),
        ("Năm trước\tĐiểm trừ\tTự chấm\n35\t4\t36\n28\t3\t27\n9\t0\t10", ASKS_FOR_COLUMN),
    ],
    ids=["last rows", "middle row", "empty cell", "no names"],
)
async def test_the_advice_fits_what_is_missing(stage, text, advice):
    unit = await open_sheet(stage)

    await unit.send(text)

    assert [x for x in (ASKS_FOR_REST, ASKS_FOR_COLUMN, "ví dụ I.2=30 điểm") if x in unit.card] == [
        advice
    ]


async def test_a_column_with_subtotals_is_previewed_with_its_wrong_total(stage):
    unit = await open_sheet(stage)

    await unit.send("63\n36\n27\n27\n10\n8\n9\n91")

    assert "ghi 91" in unit.card
    assert DIFFERS in unit.card
    assert MATCHES not in unit.card


@pytest.mark.in_ci
async def test_a_bonus_that_stays_is_named_and_counted_against_her_total(stage):
    unit = await open_sheet(stage, f"{SHORT_CRITERIA}\n{BONUS}")
    bonus = "III\tĐiểm thưởng\t2\t{0}\n1\tCó sáng kiến cấp tỉnh\t2\t{0}\n\tTổng cộng\t100\t{1}"
    await unit.send("\n".join([*LINES[:-1], bonus.format(2, 92)]))
    await unit.tap("Lưu 6 mục")

    await unit.send("\n".join([*LINES[:-1], bonus.format("", 90)]))
    assert "giữ điểm đã lưu: III.1 (2)" in unit.card
    assert (MATCHES in unit.card, DIFFERS in unit.card) == (False, True)

    await unit.send("III.1=0")
    assert "giữ điểm đã lưu" not in unit.card
    assert (MATCHES in unit.card, DIFFERS in unit.card) == (True, False)


@pytest.mark.parametrize("as_file", [False, True])
async def test_a_correction_ends_and_brings_warnings(stage, as_file):
    unit = await open_sheet(stage)
    text = SHORT_TABLE.replace("30\t27\nII", "30\t\nII")
    await (unit.send_file("a.txt", text.encode()) if as_file else unit.send(text))
    assert DIFFERS in unit.card

    await unit.send("I.2=27 điểm")
    assert DIFFERS not in unit.card

    await unit.send("I.2=20 điểm")
    assert DIFFERS in unit.card


async def test_a_short_table_takes_no_further_digit_and_is_not_suspected_of_a_cut(stage):
    chat = await open_in_zalo(stage)
    assert "ngắt tin nhắn" not in await chat.send("\n".join(LINES[:-1]) + ",5")

    assert "9,52" not in await chat.send("2")

    await chat.send("lưu")
    assert load_points(stage) == SHORT_POINTS | {"II.3": Decimal("9.5")}


async def test_an_items_number_and_a_figure_correct_the_preview(stage):
    rows = [
        "I | Chuyên môn | 100",
        "1 | Công việc | 100",
        "1.1 | Kế hoạch năm | 60",
        "1.2 | Hồ sơ | 40",
    ]
    unit = await open_sheet(stage, "\n".join(["TT | Nội dung | Điểm chuẩn", *rows]))
    await unit.send(f"{LINES[0]}\n1.1\tKế hoạch năm\t60\t55\n1.2\tHồ sơ\t40\t38")

    await unit.send("1.1 5")
    await unit.tap("Lưu 2 mục")

    assert load_points(stage) == {"I.1.1": 5, "I.1.2": 38}


async def test_the_head_pastes_a_units_table_or_is_asked_for_its_column(stage):
    period = open_own_table(stage, Owner(SHORT_CRITERIA).data)
    head = await stage.head()
    await head.tap_data(f"proxy.show:{period.sheet_of(UNIT)}")

    await head.send(add_deductions(" "))
    assert ASKS_FOR_COLUMN in head.card

    await head.send("36\n27\n10\n8\n8")
    assert head.points == "89"

    await head.send(add_deductions("\t"))
    await head.tap("Lưu 90 điểm")
    assert len(stage.rows(ProxySheet)[0].answers) == 5


@pytest.mark.telegram
@pytest.mark.parametrize("caption", ["", "Bảng điểm của Kho bạc"])
async def test_only_an_empty_sheet_says_how_to_paste_a_picture_as_text(stage, caption):
    unit = await open_sheet(stage)

    await unit.send_photo(sample_files.picture(), caption=caption)
    assert "Esc để gửi dạng chữ" in unit.card

    await unit.tap("Không phải minh chứng")
    await unit.send("I.1=36 điểm")
    await unit.send("/menu")
    await unit.send_photo(sample_files.picture(), caption=caption)
    assert "dạng chữ" not in unit.card


async def test_the_english_preview_names_the_total_in_english(stage):
    unit = await open_sheet(stage)
    stage.do(lambda session: session.exec(update(Person).values(locale="en")))

    await unit.send(SHORT_TABLE.replace("\t90", "\t91"))

    assert "Total: 91 is written" in unit.card


@pytest.mark.by_page_too
async def test_a_saved_table_leaves_nothing_of_an_earlier_pasted_list(stage):
    unit = await open_sheet(stage, f"{SHORT_CRITERIA}\n{BONUS}")
    await unit.send("Mục\tTự chấm\nI.1\t30\nI.2\t20\nIII.1\t2")
    await unit.send(SHORT_TABLE)
    await unit.tap("Lưu")

    assert load_points(stage) == SHORT_POINTS
    assert "Bot không lưu câu trả lời cho mục III.1" in unit.card
    assert "Chưa lưu" not in unit.card


PADDED = "TT | Nội dung | Điểm\n05 | Thu thuế | 50\n06 | Quyết toán | 30\n07 | Báo cáo | 20"


@pytest.mark.parametrize("text", ["6=28", "06=28"])
async def test_an_item_that_is_printed_with_a_zero_has_its_plain_number(stage, text):
    unit = await open_sheet(stage, PADDED)
    await unit.send(text)

    assert load_points(stage) == {"I.06": 28}


def test_pasted_numbers_need_no_leading_zeros():
    rows = split_coded_rows("5\t45\n6\t28\n07\t20", read_table(Owner(PADDED).data))

    assert rows.values == {"I.05": "45", "I.06": "28", "I.07": "20"}
