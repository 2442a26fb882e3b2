"""Pasted tables in their usual forms, and what the command line reports of an import."""

import pytest

from bot.files.own_tables import report_import
from handlers.criteria.table_text import read_tables
from handlers.i18n import translator
from tests.criteria.rules.own_rows import HEADINGS, PARTS, SHAPE, TOTAL, read, shape, write_document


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
