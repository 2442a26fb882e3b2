"""A filled sheet may be a CSV or text file, as the criteria table may."""

from io import BytesIO

import pytest
from openpyxl import Workbook

from handlers.scoring.sheets.importing.filled_table import read_filled_table, sum_points
from models.criteria.rules.table import read_table
from models.scoring.tables import Entry, Evidence, ProxySheet, SheetFile
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.scoring.sheets.filled_tables import open_own_table

UNIT = "Hải quan"
CRITERIA = "No | Criterion | Points\n1 | Plan fulfilled | 60\n2 | Reports on time | 40"
FILLED = "No,Criterion,Points,Self-score\n1,Plan fulfilled,60,55\n2,Reports on time,40,38\n"


@pytest.fixture
def way(stage):
    return open_own_table(stage, Owner(CRITERIA).data)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("separator", [",", ";", "\t"])
@pytest.mark.parametrize(
    "text",
    [FILLED, FILLED.upper(), FILLED.replace("\n", "\r\n,,,\r\n"), f"Year-end review\n\n{FILLED}"],
    ids=["clean", "capitals", "empty rows", "title"],
)
def test_the_points_are_the_same_however_the_file_is_saved(text, separator, encoding):
    table = read_table(Owner(CRITERIA).data)
    content = text.replace(",", separator).encode(encoding)

    assert sum_points(table, read_filled_table(content, "txt", table)) == 93


@pytest.mark.by_page_too
@pytest.mark.parametrize("screen", ["sheet.show:{}", "sheet.item:{}:1", "workbook.show:{}"])
async def test_a_filled_csv_file_is_previewed_and_saved(stage, way, screen):
    unit = await stage.joins(UNIT)
    await unit.tap_data(screen.format(way.sheet_of(UNIT)))

    await unit.send_file("criteria.csv", FILLED.encode(), mime="text/csv")
    assert "93" in unit.card
    assert stage.rows(Entry) == []

    await unit.tap("Ghi nhận")
    assert unit.points == "93"
    assert [file.name for file in stage.rows(SheetFile)] == ["criteria.csv"]


async def test_the_head_enters_a_units_csv_file(stage, way):
    head = await stage.head()
    await head.tap_data(f"board.show:{stage.period().id}")
    await head.tap("Nhập thay")
    await head.tap(UNIT)

    await head.send_file("criteria.csv", FILLED.encode())
    await head.tap("Lưu 93 điểm")

    assert [entry.sheet_id for entry in stage.rows(ProxySheet)] == [way.sheet_of(UNIT)]


async def test_a_text_file_that_cannot_be_taken_is_told_the_cause(stage, way):
    unit = await stage.joins(UNIT)

    await unit.send_file("notes.txt", b"We have met twice.")
    assert "cột “Tự chấm”" in unit.card

    way.submit_all()
    await unit.send_file("criteria.csv", FILLED.encode())
    assert "vì bảng đã nộp" in unit.card
    assert stage.rows(Evidence) == stage.rows(SheetFile) == []


def write_full_marks(heading):
    book = Workbook()
    book.active.append(["No", "Criterion", "Points", heading])
    book.active.append([1, "Plan fulfilled", 60, 60])
    book.active.append([2, "Reports on time", 40, 40])
    content = BytesIO()
    book.save(content)
    return content.getvalue()


@pytest.mark.usefixtures("way")
async def test_full_marks_under_another_heading_are_asked_for_a_self_score_column(stage):
    unit = await stage.joins(UNIT)

    await unit.send_file("full-marks.xlsx", write_full_marks("Score"))
    assert "không có cột “Tự chấm”" in unit.card

    await unit.send_file("full-marks.xlsx", write_full_marks("Self-score"))
    await unit.tap("Ghi nhận")
    await unit.tap("Không phải minh chứng")  # the first file has waited
    assert unit.points == "100"
