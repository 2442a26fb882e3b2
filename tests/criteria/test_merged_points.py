"""Criteria that share a merged cell of points become one item with all their names."""

from io import BytesIO

import pytest
from docx import Document
from openpyxl import Workbook

from handlers.criteria.transcript_grid import build_grid
from handlers.documents.readers.rows import read_rows
from handlers.toolkit.i18n import translator
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.review import review_file
from models.scoring.rules.filled_table import read_self_scores
from tests.criteria.rules.own_rows import HEADINGS, TOTAL, make_rows

POINTS_COLUMN = 2


def write_workbook(rows, first, last):
    book = Workbook()
    for cells in rows:
        book.active.append(cells)
    book.active.merge_cells(f"C{first + 1}:C{last + 1}")
    return book, "xlsx"


def write_document(rows, first, last):
    document = Document()
    table = document.add_table(len(rows), len(rows[0]))
    table.cell(first, POINTS_COLUMN).merge(table.cell(last, POINTS_COLUMN))
    for at, cells in enumerate(rows):
        for column, text in enumerate(cells):
            if text:
                table.cell(at, column).text = text
    return document, "docx"


def review(write, shared, *corrections):
    """Read a table in which the `shared` rows have one cell of 30 points."""
    rows = make_rows(HEADINGS, "1 | Thu thuế | 50", shared, "9 | Quyết toán | 20", TOTAL)
    file, kind = write([row.cells for row in rows], 2, len(rows) - 3)
    out = BytesIO()
    file.save(out)
    return review_file(read_rows(out.getvalue(), kind), corrections, 2026)


def list_items(reviewed):
    return [(item.name_vi, item.max) for item in read_table(reviewed.written.data).items]


@pytest.mark.parametrize("write", [write_workbook, write_document])
@pytest.mark.parametrize(
    ("shared", "name"),
    [
        ("2 | Chi bộ. | 30\n3 | Công đoàn |", "Chi bộ; Công đoàn"),
        ("2 | Chi bộ | 30\n3 | Công đoàn |\n4 | Chi đoàn |", "Chi bộ; Công đoàn; Chi đoàn"),
        ("2 | Chi bộ | 30\n | Họp đủ |\n3 | Công đoàn |", "Chi bộ; Công đoàn (Họp đủ)"),
        ("2 | Chi bộ | 30\n | Họp đủ |", "Chi bộ (Họp đủ)"),
    ],
)
def test_siblings_are_joined_and_explanations_are_not(write, shared, name):
    reviewed = review(write, shared)

    assert list_items(reviewed) == [("Thu thuế", 50), (name, 30), ("Quyết toán", 20)]
    assert build_grid(reviewed, translator("vi")).status.tone == "good"


def test_the_grid_says_that_a_row_shares_its_points():
    grid = build_grid(review(write_workbook, "2 | Chi bộ | 30\n3 | Công đoàn |"), translator("vi"))

    assert grid.sections[0].rows[2].kind.present == "Chung điểm với dòng trên"
    assert grid.sections[0].rows[2].cells[-1].text == "Chung điểm với dòng trên"


@pytest.mark.parametrize(
    ("corrections", "items"),
    [
        ([("points.2", "18"), ("points.3", "12")], [("Chi bộ", 18), ("Công đoàn", 12)]),
        ([("kind.3", "skip")], [("Chi bộ", 30)]),
        ([("kind.2", "item")], [("Chi bộ; Công đoàn", 30)]),
    ],
)
def test_the_owner_can_part_the_rows(corrections, items):
    reviewed = review(write_workbook, "2 | Chi bộ | 30\n3 | Công đoàn |", *corrections)

    assert list_items(reviewed)[1:-1] == items


def test_a_filled_copy_gives_the_joined_item_its_points():
    reviewed = review(write_workbook, "2 | Sinh hoạt chi bộ | 30\n3 | Hoạt động công đoàn |")
    copy = make_rows(
        f"{HEADINGS} | Tự chấm\n1 | Thu thuế | 50 | 45",
        "2 | Sinh hoạt chi bộ | 30 | 27\n3 | Hoạt động công đoàn | |\n9 | Quyết toán | 20 | 18",
    )

    filled = read_self_scores(copy, read_table(reviewed.written.data))

    assert [answer.actual for answer in filled.answers.values()] == [45, 27, 18]
