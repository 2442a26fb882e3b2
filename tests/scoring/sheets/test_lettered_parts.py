"""Part Đ and row ê are stored as DD and ee, but are printed and typed with their own letters."""

import re

import pytest

from models.criteria.rules.labels import write_label
from models.scoring.tables import Entry
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.documents.papers import text_of
from tests.scoring.sheets.filled_tables import open_own_table
from tests.scoring.sheets.test_flat_tables import read_screens

UNIT = "Hải quan"
FIELDS = {"A": "Thuế", "B": "Đất", "C": "Rừng", "D": "Biển", "Đ": "Khoáng sản"}
TABLE = "TT | Nội dung | Điểm\n" + "".join(
    f"{letter} | {name} | 20\n1 | Kế hoạch | 10\n2 | Báo cáo | 10\ne | Tháng | 5\nê | Quý | 5\n"
    for letter, name in FIELDS.items()
)
STORED_LETTER = re.compile(r".{0,30}\b(?:DD|ee)\b.{0,30}")


@pytest.mark.parametrize(
    ("code", "label"),
    [
        ("DD", "Đ"),
        ("DD.2.ee", "Đ.2.ê"),
        ("II.1.aw", "II.1.ă"),
        ("II.6dd", "II.6đ"),
        ("D.2.e", "D.2.e"),
        ("CDD.1", "CDD.1"),
        ("fee", "fee"),
    ],
)
def test_only_a_letter_that_stands_alone_is_restored(code, label):
    assert write_label(code) == label


@pytest.mark.telegram
async def test_no_screen_or_paper_of_a_sheet_shows_the_stored_letters(stage):
    way = open_own_table(stage, Owner(TABLE).data)
    unit = await stage.joins(UNIT)

    await unit.tap_data(f"sheet.show:{way.sheet_of(UNIT)}")
    await unit.send("Đ.2.ê=3")
    assert [entry.code for entry in stage.rows(Entry)] == ["DD.2.ee"]

    texts = await read_screens(unit, first=f"sheet.part:{way.sheet_of(UNIT)}:4")
    papers = [text_of(content) for name, content in unit.files if name.endswith(".pdf")]

    assert any("Đ. Khoáng sản" in text for text in texts)
    assert any("Đ.2.ê" in paper for paper in papers)
    assert STORED_LETTER.findall("\n".join([*texts, *papers])) == []


@pytest.mark.parametrize("text", ["phần {}", "phần {} đạt hết"])
@pytest.mark.parametrize("letter", "DĐ")
async def test_a_unit_opens_a_part_by_its_letter(stage, letter, text):
    way = open_own_table(stage, Owner(TABLE).data)
    unit = await stage.joins(UNIT)

    await unit.tap_data(f"sheet.part:{way.sheet_of(UNIT)}:0")
    await unit.send(text.format(letter))

    assert f"{letter}. {FIELDS[letter]}" in unit.card


@pytest.mark.in_ci
@pytest.mark.parametrize("text", ["D=12\nĐ=17", "d=12 đ=17", "D 12, Đ 17"])
async def test_the_head_types_no_total_into_the_part_before(stage, text):
    way = open_own_table(stage, Owner(TABLE).data)
    head = await stage.head()

    await head.tap_data(f"proxy.show:{way.sheet_of(UNIT)}")
    await head.send(text)

    assert "Phần D. Biển: 12/20" in head.card
    assert "Phần Đ. Khoáng sản: 17/20" in head.card
