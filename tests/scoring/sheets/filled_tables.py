"""A cluster's own criteria table, and the same table as a unit has filled it in."""

from io import BytesIO

from openpyxl import Workbook

from bot.files.import_export import import_criteria
from tests.criteria.own_tables import HEADINGS, ROWS
from tests.criteria.rules.criteria_tables import small_document
from tests.databases import CLUSTER, SEEDED_AT
from tests.scoring.way import PeriodDriver

SCORES = (
    "39",
    "",
    "",
    "20",
    "",
    "19",
    "11,5",
    "7.5",
    "19",
    "10",
    "9",
    "28",
    "5",
    "13",
    "",
    "10",
    "86",
)
"""The column “Tự chấm” beside ROWS; the first item's points stand at its second level."""


def fill(changes=None):
    """ROWS with their self-scores; `changes`: a row's index -> another cell."""
    cells = dict(enumerate(SCORES)) | (changes or {})
    return [(*row, cells[at]) for at, row in enumerate(ROWS)]


def own_document():
    """The criteria document for ROWS."""

    def node(code, at, kind="points", **more):
        return {"code": code, "name_vi": ROWS[at][1], "max": int(ROWS[at][2]), "kind": kind, **more}

    def group(code, at, *children):
        return node(code, at, "group", children=list(children))

    tiers = [{"vi": name[2:], "points": int(points)} for _, name, points in ROWS[2:5]]
    return {
        "id": "cum-5",
        "title_vi": "Bảng tiêu chí",
        "year": 2026,
        "scale": {"base_max": 100},
        "periods": [{"code": "TK", "name_vi": "Tổng kết"}],
        "sections": [
            group(
                "I",
                0,
                node("I.1", 1, "tiered", tiers=tiers),
                group("I.2", 5, node("I.2.1", 6), node("I.2.2", 7)),
            ),
            group("II", 8, node("II.1", 9), node("II.2", 10)),
            group("III", 11, node("III.1", 12, "binary"), node("III.2", 13), node("III.3", 15)),
        ],
        "grades": small_document()["grades"],
    }


def excel_file(rows, headings=HEADINGS):
    book, out = Workbook(), BytesIO()
    for row in (*headings, *rows):
        book.active.append(row)
    book.save(out)
    return out.getvalue()


def open_own_table(stage, document=None):
    """Adopt these criteria, or else ROWS, and open a period."""
    document = document or own_document()
    stage.do(lambda session: import_criteria(session, CLUSTER, document, SEEDED_AT, adopted=True))
    return PeriodDriver(stage)
