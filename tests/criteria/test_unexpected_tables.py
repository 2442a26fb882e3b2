"""A head's table is read as criteria, unless it may be her sheet or her screen's own paper."""

import pytest

from models.criteria.tables import Transcription
from models.pledges.tables import AgreementWord
from models.scoring.tables import Evidence
from tests.criteria.own_tables import ROWS, word_file
from tests.documents.sample_files import pdf, picture
from tests.scoring.sheets.filled_tables import excel_file, fill, open_own_table
from tests.voting.conference.chairing import Hall

CSV = "TT,Nội dung,Điểm\n1,Thu ngân sách,70\n2,Tiếp công dân,30\n,Tổng cộng,100\n".encode()
FILES = {"bang.docx": word_file(), "bang.xlsx": excel_file(ROWS), "bang.csv": CSV}
AS_CRITERIA = "Bảng tiêu chí của cụm"
PURPOSE_UNKNOWN = "chưa rõ tệp dùng cho việc gì"


def list_imports(stage):
    return [row.file_name for row in stage.rows(Transcription)]


@pytest.mark.parametrize("name", FILES)
@pytest.mark.parametrize("sheet", ["none", "open", "closed"])
async def test_a_heads_table_is_read_as_criteria_and_a_members_is_not(stage, name, sheet):
    way = None if sheet == "none" else open_own_table(stage)
    if sheet == "closed":
        way.submit_all()
        way.close()
    head = await stage.head()
    member = await stage.joins("Hải quan")

    await member.send_file(name, FILES[name])
    assert list_imports(stage) == []

    await head.send("/start")
    await head.send_file(name, FILES[name])
    if sheet != "none" and name != "bang.csv":
        assert list_imports(stage) == []
        await head.tap(AS_CRITERIA)
    assert list_imports(stage) == [name]
    shown = head.tree.text_content() if stage.by_page else head.card  # the page has a grid
    assert "100" in shown
    assert "chưa lưu" not in head.card.lower()


@pytest.mark.parametrize("name", ["bang.docx", "bang.xlsx"])
async def test_a_table_that_she_files_as_evidence_leaves_the_waiting_criteria(stage, name):
    open_own_table(stage)
    head = await stage.head()
    await head.send("/start")
    await head.send_file("bang.csv", CSV)

    await head.send("/start")
    await head.send_file(name, FILES[name])
    assert "Tệp này là giấy tờ gì?" in head.card
    await head.tap("II.2")

    assert [row.code for row in stage.rows(Evidence)] == ["II.2"]
    assert list_imports(stage) == ["bang.csv"]


async def test_several_files_are_no_criteria_table(stage):
    open_own_table(stage)
    head = await stage.head()
    await head.send("/start")
    await head.send_file("bang.docx", FILES["bang.docx"])
    as_criteria = head.data(AS_CRITERIA)

    await head.send_photo(picture())
    assert AS_CRITERIA not in head.buttons
    await head.tap_data(as_criteria)

    assert list_imports(stage) == []


async def test_an_open_review_claims_a_filled_copy(stage):
    open_own_table(stage)
    head = await stage.head()

    await head.send("/start")
    await head.send_file("tu-cham.docx", word_file(fill()))

    assert "Bảng này của đơn vị nào?" in head.card
    assert list_imports(stage) == []


async def test_a_file_without_a_table_is_still_evidence(stage):
    open_own_table(stage)
    head = await stage.head()

    await head.send("/start")
    await head.send_file("ke-hoach.docx", word_file(rows=()))

    assert "minh chứng cho nội dung nào" in head.card
    assert AS_CRITERIA not in head.buttons
    assert list_imports(stage) == []


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    ("name", "make"), [("a.docx", word_file), ("a.pdf", pdf), ("a.jpg", picture)]
)
async def test_a_paper_at_the_signing_step_is_taken_only_once_she_has_chosen(stage, name, make):
    hall = Hall(stage, await stage.head())
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    await hall.tap("Bỏ qua bước", "Soạn giao ước")
    await hall.phone.send("Hưởng ứng các phong trào thi đua")
    await hall.tap("Tiếp tục", "Gửi các đơn vị ký")

    await hall.phone.send_file(name, make())
    assert PURPOSE_UNKNOWN in hall.phone.card
    assert (list_imports(stage), stage.rows(AgreementWord)) == ([], [])

    await hall.tap("bản ký giấy")
    await hall.phone.send_file(name, make())
    assert [row.file_name for row in stage.rows(AgreementWord)] == [name] * 8


@pytest.mark.parametrize(
    ("route", "is_imported"),
    [
        ("agreement.year:1:2026", False),
        ("registration.year:1:2026", False),
        ("calendar.show:1:2026", True),
    ],
)
async def test_only_a_screen_without_papers_of_its_own_imports_a_table(stage, route, is_imported):
    head = await stage.head()
    await head.tap_data(route)
    await head.send_file("bang.docx", FILES["bang.docx"])

    assert list_imports(stage) == (["bang.docx"] if is_imported else [])
    assert (PURPOSE_UNKNOWN in head.card) != is_imported
