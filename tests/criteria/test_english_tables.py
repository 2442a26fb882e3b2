"""An English criteria table gives the same result as its Vietnamese twin."""

import csv
import io
import re
from datetime import date
from pathlib import Path
from random import Random
from textwrap import dedent

import pytest

from bot.files.criteria_conversion import convert_own_table, report_import
from handlers.criteria.table_file_reader import read_file
from handlers.documents.readers.rows import read_rows
from handlers.toolkit.i18n import translator
from models.criteria.refusals import NoPointsColumn, NoTableFound, TooFewCriteria, UnclearColumns
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.issues import IssueCause, note_open_rows
from models.scoring.rules.filled_table import read_self_scores
from models.scoring.rules.totals_only import WHOLE
from tests.criteria.rules.own_rows import make_rows, shape
from tests.criteria.rules.round_trip import _send_imported_tables_back  # noqa: F401 - a fixture
from tests.criteria.rules.transcript.grid_helpers import Owner, score
from tests.documents import office_files

EN = translator("en")
HEADINGS = "No | Criterion | Points"
CORE = "I | Core work | 100\n1 | Plan fulfilled | 60\n2 | Reports on time | 40"
WORDS = {
    "number": {"vi": ["TT", "STT"], "en": ["No", "No.", "#", "S/N"]},
    "group": {"vi": ["Lĩnh vực"], "en": ["Category", "Section"]},
    "name": {"vi": ["Tiêu chí"], "en": ["Criterion", "Evaluation criteria", "INDICATOR"]},
    "points": {"vi": ["Điểm", "Điểm tối đa"], "en": ["Points", "Max. score", "Marks available"]},
    "own": {"vi": ["Tự chấm"], "en": ["Self-score", "Points earned", "Self-assessment"]},
    "unit": {"vi": ["", " điểm"], "en": ["", " points", " pts", " Marks"]},
    "subtotal": {"vi": ["Cộng"], "en": ["Subtotal", "Sub-total", "Section total"]},
    "total": {"vi": ["Tổng cộng"], "en": ["Total", "Grand total", "TOTAL POINTS POSSIBLE:"]},
    "bonus": {"vi": ["Điểm thưởng"], "en": ["Bonus points", "Bonuses", "Extra credit"]},
    "deduction": {"vi": ["Điểm trừ"], "en": ["Deductions", "Penalties", "Points deducted"]},
    "part": {"vi": ["Mặt công tác"], "en": ["Field of work", "Part of the plan"]},
    "item": {"vi": ["Hoàn thành việc"], "en": ["Work done", "Total revenue of", "UI/UX of"]},
}


def read_text(text):
    rows, _ = read_file(text.encode(), "txt", is_announced=False)
    return Owner(rows=rows)


def list_items(owner):
    return [(item.name_vi, item.max) for item in read_table(owner.data).items]


def write_rows(words, parts, layout, has_extras):
    """Return a table in which a unit has scored each item one point short, and its items."""
    first = words["group" if layout == "columns" else "number"]
    rows = [(first, words["name"], words["points"], words["own"])]
    items = []
    numerals = iter(["I", "II", "III", "IV", "V", "VI"])

    def add_row(left, name, points, own=""):
        rows.append((left, name, points and f"{points}{words['unit']}", str(own)))

    def add_item(left, points):
        items.append((f"{words['item']} {chr(ord('a') + len(items))}x", points))
        add_row(left, *items[-1], own=points - 1)

    for letter, maxima in zip("abcd", parts, strict=False):
        name = f"{words['part']} {letter}y"
        if layout != "columns":
            add_row(next(numerals), name, sum(maxima) if layout == "headings" else "")
        for number, points in enumerate(maxima, 1):
            add_item(name if layout == "columns" else str(number), points)
        if layout != "headings":
            add_row("", words["subtotal"], sum(maxima))

    total = sum(map(sum, parts))
    add_row("", words["total"], total, own=total - len(items))
    for block, points in (("bonus", 5), ("deduction", 3)) if has_extras else ():
        add_row(next(numerals), words[block], points)
        add_item("1", points)
    return rows, items


def write_files(rows, separator):
    text = io.StringIO()
    csv.writer(text, delimiter=separator).writerows(rows)
    return {
        "txt": text.getvalue().encode(),
        "xlsx": office_files.make_xlsx(rows),
        "docx": office_files.make_docx(office_files.table(*rows)),
    }


@pytest.mark.parametrize("seed", range(20))
def test_both_languages_give_the_same_items_and_total_in_each_format(seed):
    rng = Random(seed)  # noqa: S311 - seeded
    sizes = rng.choices([2, 3, 4], k=rng.randint(2, 4))
    parts = [rng.choices(range(6, 30), k=size) for size in sizes]
    layout = rng.choice(["headings", "subtotals", "columns"])
    has_extras = layout != "columns" and rng.choice([True, False])
    total = sum(map(sum, parts))

    results = []
    for language in ("vi", "en"):
        words = {meaning: rng.choice(choices[language]) for meaning, choices in WORDS.items()}
        rows, items = write_rows(words, parts, layout, has_extras)
        for kind, content in write_files(rows, rng.choice(",;")).items():
            owner = Owner(rows=read_rows(content, kind))
            table = read_table(owner.data)
            filled = read_self_scores(owner.rows, table)

            assert list_items(owner) == items
            assert owner.is_all_counted
            assert (filled.unmatched, filled.totals) == ([], {WHOLE: total - sum(sizes)})
            final = sum_sheet(table, filled.answers).final
            results.append((shape(owner.data), table.scale.base_max, final))

    assert results == [(parts, total, total - sum(sizes) + 2 * has_extras)] * 6


@pytest.mark.parametrize("separator", [",", ", ", ";", "; ", " "])
def test_the_manuals_table_imports_without_a_warning(separator):
    manual = (Path(__file__).parents[2] / "docs/setup.md").read_text(encoding="utf-8")
    text = dedent(re.search(r"```csv\n(.*?) *```", manual, re.DOTALL)[1]).replace(",", separator)
    owner = read_text(text)
    data = convert_own_table(
        text.encode(),
        "txt",
        EN,
        date(2026, 3, 1),
        {},
        None,
        file_name="",
        default_year=None,
        closing=None,
    )
    report = report_import(data, EN)

    assert list_items(owner) == [("Plan fulfilled", 60), ("Reports on time", 40)]
    assert owner.grid.status.label == "Các mục cộng đủ 100 điểm"
    assert (shape(data), data["source"]["unused"]) == ([[60, 40]], [])
    assert report[0] == "The points add up to 100."
    assert "⚠️" not in "".join(report)


@pytest.mark.parametrize(
    "text",
    [
        "Criterion,Weight\nPlan,50%\nReports,30%\nTraining,20%",
        "Criterion,Weighting\nPlan,0.5\nReports,0.3\nTraining,0.2",
        "Points,Criterion,No\n50,Plan,1\n30,Reports,2\n20,Training,3",
        "Criterion,Score,Out of\nPlan,,50\nReports,,30\nTraining,,20",
        "Criterion,Score\nPlan,__/50\nReports,__/30\nTraining,__/20",
        "Criterion,Points\nPlan,max 50\nReports,0 to 30 points\nTraining,up to 20 pts.",
        "Scoring sheet\n\nDescription,max_points\nPlan,50\n,\nReports,30\nTraining,20",
        "item_id,metric,potential_points\n1,Plan,50\n2,Reports,30\n3,Training,20",
        "1. Plan (50 points)\n2. Reports (max 30)\n3. Training: 20 points",
    ],
)
def test_points_are_read_however_they_are_stated(text):
    owner = read_text(text)

    assert list_items(owner) == [("Plan", 50), ("Reports", 30), ("Training", 20)]
    assert (owner.causes, owner.remarks) == ([], [])


def test_deductions_are_taken_off():
    extras = "II | Bonus points | 5\n1 | New initiative | 5\nIII | Deductions | 10\n"
    extras += "1 | Staff member disciplined | 6\n2 | Missed a meeting | 4"
    table = read_table(Owner(HEADINGS, CORE, extras).data)
    sheet = make_rows(
        "Criterion | Self-score | Explanation | Appraised score",
        "Plan fulfilled (60 points) | 55 points | One task is late | 50",
        "Reports on time | 38 | | 30\nSubtotal | 93 | |\nStaff member disciplined | 6 | | 6",
    )
    filled = read_self_scores(sheet, table)

    assert (table.scale.base_max, table.bonus.max, table.deductions.max) == (100, 5, 10)
    assert sum_sheet(table, filled.answers).final == 87
    assert (filled.totals, filled.notes) == ({"I": 93}, {"I.1": "One task is late"})


def test_subtotals_need_no_headings_and_no_total():
    rows = "Plan | 40\nBudget | 20\nSubtotal | 60\nReports | 25\nMeetings | 15\nSubtotal | 40"
    owner = Owner("Criterion | Points", rows)

    assert (shape(owner.data), owner.causes) == ([[40, 20, 25, 15]], [])


def test_a_side_calculation_below_a_table_does_not_hide_its_column_of_points():
    table = "Criterion | Points |\nPlan | 60 |\nReports | 40 |\nTotal | 100 |"
    owner = Owner(table, "| North | 7\n| South | 9\n| East | 4\n| West | 8")

    assert list_items(owner) == [("Plan", 60), ("Reports", 40)]
    assert owner.causes == [IssueCause.LOST] * 4


def test_levels_are_not_added_up():
    rows = "1 | Plan |\n| Excellent | 60\n| Good | 45\n| Poor | 10\n2 | Reports | 40"

    assert list_items(Owner(HEADINGS, rows)) == [("Plan", 60), ("Reports", 40)]


def test_a_heading_may_state_a_limit():
    bonuses = "II | Bonus (max 5 points) |\n1 | Initiative | 4\n2 | Award | 3"
    owner = Owner(HEADINGS, CORE, bonuses)

    assert (read_table(owner.data).bonus.max, owner.causes, owner.remarks) == (5, [], [])


@pytest.mark.parametrize(
    "rule",
    ["Deduct 2 points for each late one", "2 pts per report, max 10", "No points if one is late"],
)
@pytest.mark.parametrize("block", ["Reporting", "Bonus points", "Deductions"])
def test_a_rule_is_kept_in_words_and_reported_but_not_computed(block, rule):
    owner = Owner(f"{HEADINGS} | Notes", CORE, f"II | {block} |\n1 | Returns | 10 | {rule}")
    item = read_table(owner.data).items[-1]
    if block == "Reporting":  # it follows a full 100 points
        owner.press("Điểm chuẩn")
    unused = note_open_rows(owner.data, owner.review)["source"]["unused"]

    assert item.name_vi == f"Returns ({rule})"
    assert not any((item.per_unit, item.violations, item.tiers))
    assert [*owner.causes, *owner.remarks] == [IssueCause.PROVISO]
    assert unused[0] == {"kind": "open", "text": f"1 | Returns | 10 | {rule}"}


@pytest.mark.parametrize(("block", "points"), [("Bonus points", 6), ("Deductions", -6)])
def test_an_amount_for_each_case_is_asked_about(block, points):
    owner = Owner(HEADINGS, CORE, f"II | {block} | 10\n1 | Each press article | 2")

    assert owner.causes == [IssueCause.PROVISO]
    assert score(owner.press("Mỗi lần"), "article", "3") == points


def test_an_item_that_sounds_like_a_deduction_is_asked_about_unless_the_total_counts_it():
    rows = "1 | Plan | 30\n2 | Reports | 20\n3 | Late penalty | 10"
    owner = Owner(HEADINGS, rows)

    assert owner.causes == [IssueCause.WORDS]
    assert shape(owner.press("Điểm trừ").data) == [[30, 20]]
    assert Owner(HEADINGS, rows, "| Total | 60").causes == []


def test_a_deduction_after_a_full_100_points_is_asked_about_unless_the_total_counts_it():
    rows = "1 | Plan | 60\n2 | Reports | 40\n3 | Late penalty | 10"
    owner = Owner(HEADINGS, rows)

    assert owner.causes == [IssueCause.EXCESS]
    assert shape(owner.press("Điểm trừ").data) == [[60, 40]]
    assert Owner(HEADINGS, rows, "| Total | 110").causes == []


@pytest.mark.parametrize(("points", "causes"), [(10, [IssueCause.COLUMN]), (30, [])])
def test_weights_beside_points_are_asked_about_if_they_differ(points, causes):
    owner = Owner(f"Criterion | Weight | Max score\nPlan | 75% | {points}\nReports | 25% | 10")

    assert owner.causes == causes


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        ("Dear colleagues\nThe table will follow.", NoTableFound),
        ("No,Criterion,Points\n1,Plan,high\n2,Reports,low", NoPointsColumn),
        ("No,Criterion,Points\n1,Plan,60\n2,Reports,", TooFewCriteria),
        ("Thing,Amount\nChairs,17\nDesks,4", UnclearColumns),
    ],
)
@pytest.mark.parametrize("language", ["vi", "en"])
def test_a_refusal_names_its_cause_and_shows_three_lines_that_work(text, cause, language):
    with pytest.raises(NoTableFound) as refusal:
        read_file(text.encode(), "txt", is_announced=True)
    example = refusal.value.describe(translator(language)).splitlines()[-3:]

    assert refusal.type is cause
    assert shape(read_text("\n".join(example)).data) == [[60, 40]]
