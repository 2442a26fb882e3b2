"""A filled table is read wherever she is in her sheet, and any other file waits for its item."""

from io import BytesIO

import pytest
from docx import Document

from models.scoring.tables import Evidence, SheetFile, Submission
from tests.documents.sample_files import picture
from tests.scoring.sheets.filled_tables import excel_file
from tests.scoring.sheets.list_helpers import (
    TWO_PARTS,
    at_list,
    at_list_in_zalo,
    open_scoring,
    read_points,
)
from tests.scoring.sheets.sheet_helpers import sheet_of
from tests.scoring.sheets.workbooks import WorkbookEditor, view_on

COLUMNS = ("STT", "Tiêu chí", "Điểm tối đa", "Cách tính điểm")
NAMES = ("Hoàn thành kế hoạch", "Giải ngân dự toán", "Báo cáo đúng hạn")
BY_RATE = "Tính theo tỷ lệ hoàn thành"
POINTS = (46, 27, 18)
FILLED = [(1, NAMES[0], 50, "", 46), (2, NAMES[1], 30, "", 27), (3, NAMES[2], 20, "", 18)]
WHICH_ITEM = "minh chứng cho nội dung nào"
REPLACES = "thay cho bảng đồng chí gửi trước đó"


def write_table(rule):
    rows = (f"{number},{name},{most},{rule}" for number, name, most, *_ in FILLED)
    return "\n".join(rows), ",".join(COLUMNS)


def make_filled_file(kind):
    headings = (*COLUMNS, "Tự chấm")
    if kind == "xlsx":
        return excel_file(FILLED, [headings])

    document, out = Document(), BytesIO()
    table = document.add_table(0, len(headings))
    for row in (headings, *FILLED):
        for cell, text in zip(table.add_row().cells, row, strict=True):
            cell.text = str(text)
    document.save(out)
    return out.getvalue()


def list_proved(stage):
    return [piece.code for piece in stage.rows(Evidence)]


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    ("rule", "before", "first_screen", "kind"),
    [
        ("", "", "1. Hoàn thành kế hoạch: tối đa 50", "docx"),
        (BY_RATE, "", "bao nhiêu phần trăm", "docx"),
        (BY_RATE, "", "bao nhiêu phần trăm", "xlsx"),
        (BY_RATE, "1=50 điểm", "Giải ngân dự toán", "docx"),
        ("", "1=50 2=30 3=20", "Kiểm tra trước khi nộp", "xlsx"),
    ],
)
async def test_a_filled_file_reaches_its_preview_from_each_first_screen(
    stage, tmp_path, rule, before, first_screen, kind
):
    phone = await at_list(stage, tmp_path, *write_table(rule))
    for text in filter(None, (before, "/score")):
        await phone.send(text)
    assert first_screen in phone.card

    await phone.send_file(f"tu-cham.{kind}", make_filled_file(kind))
    await phone.tap("Ghi nhận 3")

    assert "📤 Nộp, tổng 91 điểm" in phone.buttons
    assert list_proved(stage) == []


@pytest.mark.parametrize("screen", ["sheet.show:{}", "evidence.show:{}:2", "sheet.note:{}:2"])
async def test_a_filled_file_is_previewed_on_the_sheets_other_screens(stage, tmp_path, screen):
    phone = await at_list(stage, tmp_path, *write_table(""))
    await phone.tap_data(screen.format(sheet_of(phone)))
    await phone.send_file("tu-cham.docx", make_filled_file("docx"), caption="mục 2")
    await phone.tap("Ghi nhận 3")

    assert tuple(read_points(stage).values()) == POINTS


@pytest.mark.by_page_too
async def test_a_previewed_file_can_be_filed_as_evidence_instead(stage, tmp_path):
    phone = await at_list(stage, tmp_path, *write_table(""))
    await phone.tap(NAMES[1])
    await phone.send_file("tu-cham.docx", make_filled_file("docx"))
    await phone.tap("Đây là minh chứng")
    assert NAMES[1] in phone.buttons[0]

    await phone.tap(NAMES[1])

    assert (list_proved(stage), read_points(stage)) == (["I.2"], {})
    assert "Chưa lưu" not in phone.card


async def send_two_tables(stage, tmp_path, *, at_item=True):
    phone = await at_list(stage, tmp_path, *write_table(""))
    if at_item:
        await phone.tap(NAMES[1])
    earlier = excel_file([(*row[:-1], 15) for row in FILLED], [(*COLUMNS, "Tự chấm")])
    await phone.send_file("bang.xlsx", earlier)
    await phone.send_file("bang-moi.docx", make_filled_file("docx"))
    return phone


@pytest.mark.by_page_too
@pytest.mark.parametrize("at_item", [True, False])
@pytest.mark.parametrize("is_filed", [True, False])
async def test_an_earlier_filled_file_waits_once_a_later_one_is_saved(
    stage, tmp_path, at_item, is_filed
):
    phone = await send_two_tables(stage, tmp_path, at_item=at_item)
    assert "Chưa lưu điểm trong tệp đồng chí đã gửi (bang.xlsx)" in phone.card
    await phone.tap("Ghi nhận 3")
    assert WHICH_ITEM in phone.card
    assert "không lưu điểm trong tệp đồng chí đã gửi (bang.xlsx)" in phone.card

    await phone.tap(NAMES[0] if is_filed else "Không phải minh chứng")
    await phone.send("/submit")

    assert "📤 Nộp, tổng 91 điểm" in phone.buttons
    assert [x.name for x in stage.rows(Evidence)] == (["bang.xlsx"] if is_filed else [])
    assert [x.name for x in stage.rows(SheetFile)] == ["bang-moi.docx"]


@pytest.mark.by_page_too
async def test_the_earlier_of_two_filled_files_can_still_be_saved(stage, tmp_path):
    phone = await send_two_tables(stage, tmp_path)
    await phone.tap("Xem lại phần")
    await phone.tap("Ghi nhận 3")

    assert tuple(read_points(stage).values()) == (15, 15, 15)
    assert WHICH_ITEM in phone.card
    assert "bang-moi.docx" in phone.card


@pytest.mark.parametrize(("text", "is_paste"), [("thôi", False), ("40\n25\n15", True)])
async def test_a_previewed_file_outlasts_a_word_and_a_paste(stage, tmp_path, text, is_paste):
    phone = await at_list(stage, tmp_path, *write_table(""))
    await phone.send_file("tu-cham.docx", make_filled_file("docx"))
    await phone.send(text)
    await phone.tap("Xem lại phần")

    assert "91 điểm" in phone.card
    assert ("đã dán" in phone.card) == is_paste


@pytest.mark.parametrize("way", ["button", "hủy"])
async def test_a_previewed_file_ends_when_she_drops_it(stage, tmp_path, way):
    phone = await at_list(stage, tmp_path, *write_table(""))
    await phone.send_file("tu-cham.docx", make_filled_file("docx"))
    await (phone.tap("Về bảng") if way == "button" else phone.send(way))

    assert "Chưa lưu" not in phone.card


async def test_a_filled_file_that_is_sent_twice_waits_only_once(stage, tmp_path):
    phone = await at_list(stage, tmp_path, *write_table(""))
    content = make_filled_file("docx")
    for name in ("bang.docx", "bang (1).docx"):
        await phone.send_file(name, content)
    await phone.tap("Ghi nhận 3")

    assert "📤 Nộp, tổng 91 điểm" in phone.buttons


def write_points(phone, way, points):
    """Give all three items the same points, in a form that cannot be evidence."""
    rows = [(*COLUMNS, "Tự chấm"), *((*row[:-1], points) for row in FILLED)]
    pasted = "\n".join("\t".join(map(str, row)) for row in rows)
    if way == "paste":
        return pasted
    if way == "csv":
        return pasted.replace("\t", ",").encode()

    workbook = WorkbookEditor(phone.files[-1][1], view_on(phone.stage, phone))
    for code in ("I.1", "I.2", "I.3"):
        workbook.write(code, points)
    return workbook.save()


async def send_table(phone, way, table):
    if way == "paste":
        await phone.send(table)
    else:
        await phone.send_file("bang.csv" if way == "csv" else "bang.xlsx", table)


async def at_list_with_workbook(stage, tmp_path):
    phone = await at_list(stage, tmp_path, *write_table(""))
    await phone.tap_data(f"workbook.get:{sheet_of(phone)}")
    await phone.send("/score")
    return phone


async def save_preview(phone):
    await phone.tap_data(next(x for x in map(phone.data, phone.buttons) if ".apply" in x))


@pytest.mark.parametrize("has_left", [False, True])
@pytest.mark.parametrize(
    ("earlier", "later"),
    [
        ("workbook", "workbook"),
        ("workbook", "paste"),
        ("csv", "csv"),
        ("csv", "workbook"),
        ("paste", "csv"),
    ],
)
async def test_a_table_that_replaces_an_unsaved_one_says_so(
    stage, tmp_path, earlier, later, has_left
):
    phone = await at_list_with_workbook(stage, tmp_path)
    first, second = write_points(phone, earlier, 15), write_points(phone, later, 18)
    await send_table(phone, earlier, first)
    assert REPLACES not in phone.card
    if has_left:
        await phone.send("/start")

    await send_table(phone, later, second)
    assert REPLACES in phone.card
    await save_preview(phone)

    assert tuple(read_points(stage).values()) == (18, 18, 18)
    assert "lưu điểm" not in phone.card


@pytest.mark.parametrize("way", ["workbook", "csv", "paste"])
async def test_a_table_that_is_repeated_or_corrected_replaces_nothing(stage, tmp_path, way):
    phone = await at_list_with_workbook(stage, tmp_path)
    table = write_points(phone, way, 15)
    for _ in range(2):
        await send_table(phone, way, table)
    assert REPLACES not in phone.card

    await phone.send("2=17")
    assert REPLACES not in phone.card
    await save_preview(phone)

    assert tuple(read_points(stage).values()) == (15, 17, 15)


async def test_another_units_file_is_not_previewed_as_the_heads_own(stage, tmp_path):
    head = await stage.head()
    open_scoring(stage, tmp_path, *write_table(BY_RATE))
    await stage.settle()
    await head.send("/score")
    await head.send_file("Cục Hải quan.docx", make_filled_file("docx"))

    assert "Bảng này của đơn vị nào" in head.card
    assert list_proved(stage) == []


@pytest.mark.by_page_too
@pytest.mark.parametrize("way", ["paste", "file", "thôi"])
async def test_a_waiting_workbook_comes_back_before_the_sheet_is_submitted(stage, tmp_path, way):
    phone = await at_list(stage, tmp_path, *write_table(""))
    await phone.send_file("tiem-chung.xlsx", excel_file([("Nguyễn Văn An", 1)], [("Tên", "Mũi")]))
    if way == "thôi":
        await phone.send("thôi")
        await phone.send("/score")
    if way == "file":
        await phone.send_file("tu-cham.docx", make_filled_file("docx"))
    else:
        await phone.send("46\n27\n18")
    await save_preview(phone)
    assert "tiem-chung.xlsx" in phone.card
    assert stage.rows(Submission) == []

    await phone.tap(NAMES[0])

    assert [(x.code, x.name) for x in stage.rows(Evidence)] == [("I.1", "tiem-chung.xlsx")]
    assert tuple(read_points(stage).values()) == POINTS


@pytest.mark.parametrize("word", ["Thôi", "bỏ đi", "nhầm rồi"])
async def test_no_word_drops_the_photos_that_wait_in_zalo(stage, tmp_path, word):
    chat = await at_list_in_zalo(stage, tmp_path)
    await chat.send("lễ ra quân", picture())
    await chat.send("đường hoa", picture(size=(31, 17)))
    for text in (word, "/tucham", "1=46 2=27 3=18", "nộp"):
        await chat.send(text)
    assert stage.rows(Submission) == []

    for text in ("1", "3"):
        await chat.send(text)

    assert list_proved(stage) == ["I.1", "I.3"]


async def test_photos_that_were_left_wait_beside_later_ones(stage, tmp_path):
    phone = await at_list(stage, tmp_path, TWO_PARTS)
    for size in (31, 32):
        await phone.send("/start")
        await phone.send_photo(picture(size=(size, 17)))
    for label in ("Mục khác", "Quay lại", "Kế hoạch"):
        await phone.tap(label)
    await phone.send("/submit")
    await phone.tap("Dự toán")

    assert list_proved(stage) == ["I.1", "I.2"]


@pytest.mark.parametrize(("reply", "waits"), [("thôi", True), ("không", False)])
async def test_only_a_no_drops_what_may_be_the_signed_sheet(stage, tmp_path, reply, waits):
    chat = await at_list_in_zalo(stage, tmp_path)
    for text in ("1=46 2=27 3=18", "nộp"):
        await chat.send(text)
    assert "đã ký" in await chat.send("", picture())

    assert ("1 tệp" in await chat.send(reply)) == waits


@pytest.mark.by_page_too
@pytest.mark.parametrize("is_moved", [False, True])
async def test_the_item_that_is_found_in_a_sentence_is_named_before_filing(
    stage, tmp_path, is_moved
):
    phone = await at_list(stage, tmp_path, *write_table(""))
    await phone.send_photo(picture())
    if is_moved:
        await phone.tap(NAMES[0])
        await phone.tap("sang mục khác")

    await phone.send("đây là quyết định giải ngân năm 2027")
    assert f"Đây là minh chứng cho mục 2. {NAMES[1]} phải không ạ?" in phone.card
    assert list_proved(stage) == (["I.1"] if is_moved else [])

    await phone.tap("Đúng, lưu lại")
    assert [piece.code for piece in stage.rows(Evidence, removed_at=None)] == ["I.2"]
