"""Papers show what a group with a limit counts, since its rows add up to something else."""

from decimal import Decimal

from handlers.documents.paper.letterhead import Letterhead
from handlers.documents.readers.rows import read_rows
from handlers.scoring.papers.criteria_paper import build_criteria_pdf
from handlers.scoring.papers.sheet_paper import build_sheet_paper_data
from handlers.toolkit.i18n import translator
from models.criteria.rules.answers import Answer
from models.criteria.rules.table import read_table
from tests.criteria.rules.own_rows import BLOCKS, CAPPED_GROUP, SHARED_LOSSES, read
from tests.documents.rendering_helpers import build_score_pdf
from tests.scoring.score_tables import score_table
from tests.scoring.sheets.workbooks import NOW, view_of

VI = translator("vi")


def find_row(pdf, code):
    return next(row.cells for row in read_rows(pdf, "pdf") if row.cells[0] == code)


def test_a_sheet_shows_the_points_of_each_block():
    answers = {"1.1.2": Answer(count=3), "1.1.3": Answer(count=3)}
    answers["2.2.1"] = Answer(counts={"v1": 5})
    rows = build_sheet_paper_data(view_of(read(BLOCKS), answers), VI, NOW)["rows"]
    shown = {row["code"]: (row["max"], row["points"]) for row in rows}

    assert shown["1.1"] == ("40", "40")
    assert shown["2.2"] == ("−10", VI.points(Decimal(-10)))


def test_the_criteria_name_a_ceiling_and_the_score_table_applies_it():
    table = read_table(read(CAPPED_GROUP))
    criteria = build_criteria_pdf(
        table, Letterhead("Cụm 1"), None, VI, NOW, lacks_vote=False, passed_at=None
    )
    scores = build_score_pdf(score_table(3, table=table), VI, NOW)

    assert "tính tối đa 20 điểm" in " ".join(find_row(criteria, "I.1")[-1].split())
    assert "20" in find_row(scores, "I.1")[3:]


def test_the_criteria_name_the_limit_of_a_part_s_deductions():
    table = read_table(read(SHARED_LOSSES))
    rows = read_rows(
        build_criteria_pdf(
            table, Letterhead("Cụm 1"), None, VI, NOW, lacks_vote=False, passed_at=None
        ),
        "pdf",
    )

    assert "từ II.1 đến II.3 không quá 5 điểm" in " ".join(row.text for row in rows)
