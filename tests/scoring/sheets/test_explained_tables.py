"""The explanations in a unit's Word table become notes, and what is left out is named."""

from io import BytesIO

import pytest
from docx import Document

from models.criteria.rules.answers import NOTE_LIMIT
from models.scoring.tables import Entry, ProxySheet
from tests.scoring.sheets.filled_tables import fill, open_own_table

HEADINGS = ("TT", "Nội dung", "Điểm chuẩn", "Tự chấm", "Giải trình", "Minh chứng", "Cụm chấm")
AT_LEVEL, AT_SHORT_ITEM, AT_PART, AT_FULL_ITEM = 3, 6, 8, 9
EXPLANATIONS = {
    AT_LEVEL: "Đạt 95% kế hoạch",
    AT_SHORT_ITEM: "Trễ 1 hồ sơ",
    AT_FULL_ITEM: "Xếp loại tốt",
}
NOTES = {"I.1": "Đạt 95% kế hoạch", "I.2.1": "Trễ 1 hồ sơ", "II.1": "Xếp loại tốt"}
UNREAD = "Không lấy cột: “Minh chứng”."


def make_table(explanations):
    """Return a filled Word table with these explanations, by row, and one piece of evidence."""
    rows = [
        (*row, explanations.get(at, ""), "Báo cáo số 12" if at == AT_SHORT_ITEM else "")
        for at, row in enumerate(fill())
    ]
    document = Document()
    table = document.add_table(0, len(HEADINGS))
    for row in (HEADINGS, *rows):
        for cell, text in zip(table.add_row().cells, row, strict=False):
            cell.text = text

    out = BytesIO()
    document.save(out)
    return out.getvalue()


def map_notes(stage):
    return {entry.code: entry.note for entry in stage.rows(Entry) if entry.note}


@pytest.mark.in_ci
async def test_a_units_explanations_are_shown_and_saved_as_notes(stage):
    open_own_table(stage)
    unit = await stage.joins("Hải quan")
    await unit.send_file("a.docx", make_table(EXPLANATIONS))

    assert all(f"{code}, ghi chú: {note}" in unit.card for code, note in NOTES.items())
    assert UNREAD in unit.card
    assert map_notes(stage) == {}

    await unit.tap("8 thay đổi")

    assert map_notes(stage) == NOTES

    await unit.send("/start")
    await unit.send_file("b.docx", make_table({AT_SHORT_ITEM: "Trễ do mất điện"}))
    await unit.tap("1 thay đổi")

    assert map_notes(stage) == NOTES | {"I.2.1": "Trễ do mất điện"}


@pytest.mark.in_ci
async def test_an_explanation_that_no_note_can_hold_is_named(stage):
    open_own_table(stage)
    unit = await stage.joins("Hải quan")
    explanations = {AT_PART: "Nói chung là tốt", AT_FULL_ITEM: "x" * (NOTE_LIMIT + 1)}
    await unit.send_file("a.docx", make_table(explanations))

    assert "Chưa lấy lời giải trình ở: II, II.1." in unit.card

    await unit.tap("8 thay đổi")

    assert map_notes(stage) == {}
    assert len(stage.rows(Entry)) == 8


async def test_the_head_enters_the_explanations_for_a_unit(stage):
    period = open_own_table(stage)
    head = await stage.head()
    await head.tap_data(f"proxy.show:{period.sheet_of('Hải quan')}")
    await head.send_file("hai-quan.docx", make_table(EXPLANATIONS))

    assert "3 tiêu chí có ghi chú" in head.card
    assert UNREAD in head.card

    await head.tap("Lưu 86 điểm")

    assert [entry.notes for entry in stage.rows(ProxySheet)] == [NOTES]


async def test_a_batch_keeps_the_explanations_of_her_own_file_and_of_anothers(stage):
    open_own_table(stage)
    head = await stage.head()
    await head.send_file("kho-bac.docx", make_table({AT_FULL_ITEM: "Có giấy khen"}))
    await head.send_file("cuc-thue.docx", make_table(EXPLANATIONS))
    await head.tap("cuc-thue.docx")
    await head.tap("Thuế")

    assert head.card.count(UNREAD) == 2

    await head.tap("Lưu 2 bảng")

    assert map_notes(stage) == NOTES
    assert [entry.notes for entry in stage.rows(ProxySheet)] == [{"II.1": "Có giấy khen"}]
