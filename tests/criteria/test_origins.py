"""A table is cited only for rules that its file states; open bonuses survive the workbook."""

from decimal import Decimal

import pytest

from handlers.criteria.criteria_workbook import read_criteria_workbook, write_criteria_workbook
from handlers.voting.wording.motion_words import make_motion_wording
from models.criteria.rules.answers import Answer
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.setting_origins import (
    BALLOT,
    DEFAULT_GRADES,
    GRADES,
    RuleOrigin,
    complete_rules,
    find_origin,
)
from models.criteria.rules.table import read_table
from models.criteria.rules.validation import check_table
from models.people.tables import ClusterKind
from models.shared.years import YearKind
from models.voting.rules.motion import MotionKind, VotingForm, build_usual_terms
from models.voting.rules.motion_edits import MotionContent, MotionPart, edit_content
from tests.criteria.imported import OPEN_BONUS, imported
from tests.criteria.xlsx_file_helpers import TABLE


@pytest.mark.parametrize(
    ("data", "origin", "cited"),
    [
        (TABLE, RuleOrigin.FILE, True),
        (imported(**complete_rules(TABLE, {})), RuleOrigin.FILE, True),
        ({**TABLE, BALLOT: {"quorum": "3/4"}}, RuleOrigin.FILE, False),
        ({**TABLE, BALLOT: None}, RuleOrigin.DEFAULT, False),
        (imported(), RuleOrigin.DEFAULT, False),
        (imported(TABLE), RuleOrigin.EARLIER, False),
        (imported(TABLE, origins=None, source=None), RuleOrigin.UNKNOWN, False),
    ],
)
def test_a_motion_cites_the_table_only_for_a_majority_from_its_file(data, origin, cited):
    terms = build_usual_terms(MotionKind.HONOUR, read_table(data).ballot, "the table")

    assert find_origin(data, BALLOT) is origin
    assert bool(terms.source) is cited


def test_a_table_that_names_no_grades_grades_nobody():
    once_graded = imported(grades=DEFAULT_GRADES)

    assert read_table(once_graded).has_grades
    assert not read_table(imported()).has_grades
    assert not read_table(imported(once_graded)).has_grades
    assert read_table(imported(TABLE)).has_grades


def test_default_grades_do_not_become_the_clusters_by_being_inherited():
    assert find_origin(imported(imported(origins=None)), GRADES) is RuleOrigin.DEFAULT


@pytest.mark.parametrize("locale", ["vi", "en"])
def test_a_changed_majority_no_longer_cites_the_table(locale):
    _, source = make_motion_wording(
        locale, next(iter(ClusterKind)), 2026, year_kind=YearKind.CALENDAR
    )
    terms = build_usual_terms(MotionKind.CHOICE, read_table(TABLE).ballot, source)
    motion = MotionContent(MotionKind.CHOICE, VotingForm.OPEN, "Chọn", (), terms)
    typed = edit_content(motion, MotionPart.SOURCE, "Điều 5 Quy chế")

    assert edit_content(motion, MotionPart.SHARE, "70%").terms.source == source
    assert edit_content(motion, MotionPart.SHARE, "60%").terms.source == ""
    assert edit_content(typed, MotionPart.SHARE, "60%").terms.source == "Điều 5 Quy chế"


def test_origins_and_open_bonuses_survive_the_workbook():
    data = imported(TABLE, bonus=OPEN_BONUS)
    data[GRADES] = {
        "bands": [
            {**band, "min_total": round(band["min_total"] / 3, 4)} for band in data[GRADES]["bands"]
        ]
    }
    back = read_criteria_workbook(write_criteria_workbook(data))

    assert not back.list_faults(check_table)
    assert back.data["origins"] == data["origins"]
    assert read_table(back.data) == read_table(data)


@pytest.mark.parametrize(("cap", "tier", "bonus"), [(None, 2, 153), (None, 3, 151), (5, 2, 5)])
def test_a_bonus_counts_in_full_unless_its_part_has_a_cap(cap, tier, bonus):
    data = imported(bonus={**OPEN_BONUS, "max": cap}, scale={"base_max": 90, "bonus_max": cap})
    answers = {"DT.1": Answer(count=300), "DT.2": Answer(tier=tier), "DT.3": Answer(Decimal(1))}

    assert check_table(data) == []
    assert sum_sheet(read_table(data), answers).final == bonus


def test_a_bonus_has_a_price_or_levels_but_not_both():
    both = {**OPEN_BONUS, "items": [{**OPEN_BONUS["items"][1], "per_unit": 1}]}

    assert [fault.path for fault in check_table(imported(bonus=both))] == [
        ("bonus", "items", 0, "tiers")
    ]
