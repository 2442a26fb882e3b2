"""Whole sheets at once: the cluster's filled table, the page's table, the signed copy."""

import pytest

from bot.files.import_export import import_criteria
from models.people.tables import Account
from models.schema import list_known_files
from models.scoring.tables import Entry, ProxySheet, Sheet, SheetFile, Submission
from tests.criteria.long_tables_helpers import long_table
from tests.criteria.own_tables import HEADINGS, word_file
from tests.databases import CLUSTER, SEEDED_AT
from tests.documents import sample_files
from tests.file_grid_helpers import correct, read_grid
from tests.page.phone import PagePhone
from tests.scoring.sheets.filled_tables import excel_file, fill, open_own_table, own_document
from tests.scoring.way import PeriodDriver
from tests.stage import EVERYBODY

UNIT = "Hải quan"


def open_with(stage, document):
    return open_own_table(stage, document).sheet_of(UNIT)


async def send_form(phone, answers):
    (form,) = phone.tree.xpath("//form[.//div[@class='line']]")
    fields = {f"line.{key}": value for key, value in answers.items()}
    await phone._do(lambda: phone._send_form(form, fields))


@pytest.mark.by_page_too
async def test_the_head_enters_a_word_table_and_the_unit_confirms_when_it_joins(stage):
    sheet_id, head = open_with(stage, own_document()), await stage.head()
    content = word_file([*fill({10: "19"}), ("4", "Việc khác", "5", "4")])
    await head.tap_data(f"board.show:{stage.period().id}")
    await head.tap("Nhập thay")
    await head.tap(UNIT)
    await head.send_file("hai-quan.docx", content)

    assert "II.2: chưa lấy “19”" in head.card
    assert "“Việc khác”: dòng này không khớp" in head.card
    assert "ghi 86 nhưng cộng lại được 77" in head.card
    assert not stage.rows(ProxySheet)

    await head.send("II.2=9")
    await head.tap("Lưu 86 điểm")
    unit = await stage.joins(UNIT)

    assert "nhập thay" in unit.card

    await unit.tap_data(f"sheet.show:{sheet_id}")
    await unit.tap("Xác nhận đúng điểm")

    assert "đơn vị đã xác nhận" in unit.card
    assert unit.points == "86"

    await unit.tap("Bản gốc")
    await unit.tap("hai-quan.docx")

    assert unit.files[-1] == ("hai-quan.docx", content)
    assert stage.rows(SheetFile)[0].sha256 in stage.do(list_known_files)


async def test_the_head_pastes_the_table(stage):
    sheet_id, head = open_with(stage, own_document()), await stage.head()
    await head.tap_data(f"proxy.show:{sheet_id}")
    rows = ((*row, "") for row in fill())  # the appraisal's column is empty
    await head.send("\n".join("\t".join(row) for row in (*HEADINGS, *rows)))

    assert head.points == "86"


@pytest.mark.parametrize(("name", "make"), [("a.docx", word_file), ("a.xlsx", excel_file)])
async def test_a_unit_hands_in_its_filled_table(stage, name, make):
    open_with(stage, own_document())
    unit = await stage.joins(UNIT)
    await unit.send_file(name, make(fill({16: "88"})))

    assert "ghi 88 nhưng cộng lại được 86" in unit.card
    assert not stage.rows(Entry)

    await unit.tap("8 thay đổi")
    await unit.tap("Nộp, tổng 86")

    assert [submission.points for submission in stage.rows(Submission)] == [86]
    assert [file.name for file in stage.rows(SheetFile)] == [name]


@pytest.mark.by_page_too
@pytest.mark.parametrize(("route", "save"), [("workbook", "8 thay đổi"), ("proxy", "Lưu 86")])
async def test_a_file_with_two_periods_gets_a_question_and_its_column_is_named(stage, route, save):
    sheet_id = open_with(stage, own_document())
    phone = await (stage.head() if route == "proxy" else stage.joins(UNIT))
    rows = [(*early, late[3]) for early, late in zip(fill({10: "2"}), fill(), strict=True)]
    headings = [("TT", "Nội dung", "Điểm tối đa", "Tự chấm 6 tháng", "Tự chấm cả năm")]
    await phone.tap_data(f"{route}.show:{sheet_id}")
    await phone.send_file("hai-ky.xlsx", excel_file(rows, headings))

    assert "nhiều cột điểm" in phone.card
    assert "Tự chấm 6 tháng: 79" in phone.buttons

    await phone.tap("Tự chấm cả năm: 86")

    assert "cột “Tự chấm cả năm”" in phone.card

    await phone.tap(save)

    assert stage.rows(Sheet, id=sheet_id)[0].points == 86


@pytest.mark.parametrize("by_page", [EVERYBODY])
@pytest.mark.parametrize(("route", "save"), [("workbook", "8 thay đổi"), ("proxy", "Lưu 86")])
async def test_a_filled_table_is_put_right_on_its_grid(stage, route, save):
    sheet_id = open_with(stage, own_document())
    phone = await (stage.head() if route == "proxy" else stage.joins(UNIT))
    rows = fill({10: "19"})
    rows[9] = ("1", "Sinh hoạt đều đặn", *rows[9][2:])
    await phone.tap_data(f"{route}.show:{sheet_id}")
    await phone.send_file("tu-cham.docx", word_file(rows))

    assert "Còn 2 dòng có điểm chưa dùng" in read_grid(phone)

    await correct(phone, "Sinh hoạt đều đặn", kind="II.1")
    await correct(phone, "Công đoàn", points="9" * 50)
    await correct(phone, "Công đoàn", points="9")

    assert "Tổng 86 khớp với bảng" in read_grid(phone)
    assert "Đọc từ bảng: 8/8 mục · 86 điểm" in read_grid(phone)

    await phone.tap(save)

    assert stage.rows(Sheet, id=sheet_id)[0].points == 86


@pytest.mark.parametrize(("route", "save"), [("workbook", "8 thay đổi"), ("proxy", "Lưu 86")])
@pytest.mark.telegram  # the page shows a grid instead
async def test_a_table_sent_in_a_chat_is_put_right_behind_its_link(stage, route, save):
    stage.address = "https://thidua.example"
    await stage.restart()
    sheet_id = open_with(stage, own_document())
    phone = await (stage.head() if route == "proxy" else stage.joins(UNIT))
    await phone.tap_data(f"{route}.show:{sheet_id}")
    await phone.send_file("tu-cham.docx", word_file(fill({10: "19"})))
    link = f"/s/{route}.grid:{sheet_id}"

    assert phone._button("Xem và sửa trên trang web")[1]["url"] == stage.address + link

    stage.by_page = "Kho bạc"
    browser, other = PagePhone(stage), await stage.joins("Kho bạc")
    [account] = stage.rows(Account, user_id=phone.user_id)
    number = browser.sign_in()
    stage.do(lambda s: s.add(Account(person_id=account.person_id, channel="page", user_id=number)))
    await other.tap_data(f"{route}.grid:{sheet_id}")
    await browser.tap_data(f"{route}.grid:{sheet_id}")

    assert read_grid(other) == ""
    assert "Còn 1 dòng có điểm chưa dùng" in read_grid(browser)

    await correct(browser, "Công đoàn", points="9")
    await browser.tap(save)

    assert stage.rows(Sheet, id=sheet_id)[0].points == 86


@pytest.mark.telegram  # the page shows a grid instead
async def test_a_long_filled_table_is_previewed_on_one_page(stage):
    document = long_table(40)
    items = document["sections"][0]["children"]
    content = word_file([("", x["name_vi"], "1", "0" if x is items[6] else "1") for x in items])
    sheet_id = open_with(stage, document)
    unit, head = await stage.joins(UNIT), await stage.head()
    await unit.send_file("a.docx", content)
    await head.tap_data(f"proxy.show:{sheet_id}")
    await head.send_file("a.docx", content)

    for phone, line in ((unit, "\n7: chưa chấm → 0 điểm"), (head, "\n7. Thực hiện chủ trương")):
        assert phone.points == "39"
        assert "39 mục đạt điểm tối đa" in phone.card
        assert line in phone.card
        assert "▶️" not in phone.buttons


@pytest.mark.in_ci
async def test_only_the_unit_attaches_and_removes_its_signed_sheet(stage):
    way = PeriodDriver(stage)
    way.submit_all()
    sheet_id = way.sheet_of(UNIT)
    unit, head, other = await stage.joins(UNIT), await stage.head(), await stage.joins("Bảo hiểm")
    await unit.tap_data(f"sheet.show:{sheet_id}")
    await unit.tap("Gửi bản đã ký")
    for _ in range(2):
        await unit.send_file("da-ky.pdf", sample_files.pdf())
    for phone in (head, other):
        await phone.tap_data(unit.data("Gỡ"))
        await phone.tap_data(unit.data("da-ky.pdf"))

    assert [file.removed_at for file in stage.rows(SheetFile)] == [None]
    assert (len(head.files), other.files) == (1, [])

    await unit.tap("Gỡ")

    assert stage.rows(SheetFile)[0].removed_at


@pytest.mark.parametrize("by_page", [EVERYBODY])
async def test_the_page_saves_every_field_of_the_largest_table(stage):
    sheet_id, unit = open_with(stage, long_table(599, 599)), await stage.joins(UNIT)
    await unit.tap_data(f"sheet.show:{sheet_id}")
    await send_form(unit, dict.fromkeys(range(1, 1199), "đạt") | {7: "?"})

    assert stage.rows(Sheet, id=sheet_id)[0].points == 1197
    assert unit.tree.xpath("//*[@aria-invalid]/@name") == ["line.7"]

    await send_form(unit, dict.fromkeys(range(1, 1001), "không đạt"))
    await unit.tap_data(f"sheet.sure:{sheet_id}")

    assert stage.rows(Sheet, id=sheet_id)[0].points == 198


@pytest.mark.parametrize("by_page", [EVERYBODY])
async def test_the_head_fills_in_items_of_one_part_and_the_total_of_another(stage):
    sheet_id, head = open_with(stage, long_table(99, 20)), await stage.head()
    await head.tap_data(f"proxy.show:{sheet_id}")
    await head.tap("Điền cả bảng")
    await send_form(head, {f"P1.{n}": "1" for n in range(1, 100)} | {"P2": "15"})
    await head.tap("Lưu 114")

    assert len(stage.rows(ProxySheet)[0].answers) == 100


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("typed", "kept"), [("4", {"Tổng"}), ("P1.1=1; P2=3", set()), ("P1=1; P2=3", {"P1", "P2"})]
)
async def test_an_entry_survives_a_swap_of_tables_only_if_it_means_the_same(stage, typed, kept):
    sheet_id, head = open_with(stage, long_table(2, 3)), await stage.head()
    await head.tap_data(f"proxy.show:{sheet_id}")
    await head.send(typed)
    await head.tap("Lưu")
    other = long_table(2, 3)
    other["sections"][0]["children"][0]["name_vi"] = "Việc khác"
    stage.do(lambda s: import_criteria(s, CLUSTER, other, SEEDED_AT, adopted=True))
    await head.tap_data(f"swap.show:{stage.period().id}")
    if not kept:
        await head.tap("Tiêu chí mới")

    assert ("cần nhập lại" in head.card) == (not kept)

    await head.tap("Đổi sang bảng mới")
    (sheet,) = stage.rows(Sheet, id=sheet_id)

    assert {code for proxy_sheet in stage.rows(ProxySheet) for code in proxy_sheet.answers} == kept
    assert (sheet.state, sheet.points) == (("submitted", 4) if kept else ("draft", 0))
