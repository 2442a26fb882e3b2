"""Pasted tables in their usual forms, and what the command line reports of an import."""

from datetime import date

import pytest

from bot.files.criteria_conversion import convert_own_table, report_import
from handlers.toolkit.i18n import translator
from tests.criteria.reading_helpers import read_tables
from tests.criteria.rules.own_rows import (
    HEADINGS,
    PARTS,
    SHAPE,
    TOTAL,
    UNSIGNED,
    read,
    shape,
    write_document,
)


@pytest.mark.parametrize("separator", ["\t", " | ", " ", ";", "; ", "\n"])
def test_pasted_cells_may_be_separated_in_any_usual_way(separator):
    text = f"BẢNG ĐIỂM\n{HEADINGS}{PARTS}{TOTAL}".replace(" | ", separator)
    data, doubts = write_document(*read_tables(text.encode(), "txt"))

    assert (data["title_vi"], shape(data), doubts) == ("BẢNG ĐIỂM", SHAPE, ())
    assert data["source"]["total"] == 100


@pytest.mark.parametrize("total", [TOTAL, ""])
def test_the_report_names_what_is_unused_and_ticks_only_a_confirmed_total(total):
    data = read(HEADINGS, PARTS, "~3 | Hội thao | 15", total)
    report = "\n".join(report_import(data, translator("vi")))

    assert "Hội thao” · 15" in report
    assert ("✅" in report) == bool(total)


def import_unsigned(ask):
    content, t = f"BẢNG ĐIỂM NĂM 2026{UNSIGNED}".encode(), translator("vi")
    data = convert_own_table(
        content, "txt", t, date(2026, 3, 1), {}, ask, file_name="", default_year=None, closing=None
    )
    return [item["kind"] for item in data["sections"][0]["children"]], report_import(data, t)


def test_without_a_terminal_a_price_without_a_sign_stays_free_and_is_reported():
    kinds, report = import_unsigned(None)

    assert kinds == ["points"] * 4
    assert report[0] == "⚠️ Có 3 mức điểm chưa rõ cộng hay trừ."
    assert "Chưa rõ cộng hay trừ, để tự nhập điểm: “Bỏ họp: 2 điểm/kỳ” · 2" in report


def test_a_terminal_is_asked_for_each_direction():
    wanted = ["Trừ", "Cộng", "Tự nhập điểm"]
    kinds, report = import_unsigned(lambda _, answers: answers.index(wanted.pop(0)))

    assert kinds == ["points", "subtract", "count", "points"]
    assert report[0].startswith("✅")
