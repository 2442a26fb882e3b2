"""Every edit of a criteria table gives a faultless table or a refusal."""

from copy import deepcopy
from decimal import Decimal
from fractions import Fraction
from random import Random

import pytest

from models.criteria import refusals
from models.criteria.rules.comparison import compare_tables
from models.criteria.rules.editing import settings
from models.criteria.rules.editing.lines import read_lines, write_lines
from models.criteria.rules.editing.rows import Cursor, RowEdit, edit_row, list_edits
from models.criteria.rules.points import find_highest_grade
from models.criteria.rules.table import read_table
from models.criteria.rules.validation import check_table
from models.scoring.rules.ties_and_honours import find_barred_honours
from models.shared.refusals import OutOfRange, Refusal, TextTooLong, UnknownButton
from models.voting.rules.motion import MotionKind, build_usual_terms
from tests.criteria.imported import OPEN_BONUS, group, imported, item
from tests.criteria.xlsx_file_helpers import TABLE
from tests.tiers import list_seeds


def edited(steps, data=None):
    """The table after steps such as "I.1, points, 5; Văn nghệ, note"."""
    data = data or imported()
    for step in steps.split("; "):
        which, edit, *typed = step.split(", ")
        index = next(
            n for n, line in enumerate(read_lines(data)) if which in (line.code, line.name)
        )
        data, _ = edit_row(data, index, RowEdit(edit), *typed)
    return data


def shape(data):
    return " ".join(f"{line.code}={line.points or '-'}" for line in read_lines(data) if line.area)


FIRST, SECOND = "I=60 I.1=30 I.2=20 I.3=10", "II=30 II.1=20 II.2=10"


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        ("3, item", f"{FIRST} II=40 II.1=20 II.2=10 II.3=10"),
        ("Văn nghệ, item, 2,5", f"{FIRST} II=32.5 II.1=20 II.2=10 II.3=2.5"),
        ("3, part", f"{FIRST} {SECOND} III=10 III.1=10"),
        ("I.2, part", f"I=30 I.1=30 III=10 III.1=10 {SECOND}"),
        ("I.2, ignore", f"I=40 I.1=30 I.3=10 {SECOND}"),
        ("I.2, ignore; I.2, item", f"{FIRST} {SECOND}"),
        ("II, ignore", FIRST),
        ("II, item", f"{FIRST} II=40 II.1=40"),
        ("II, ungroup", "I=90 I.1=30 I.2=20 I.3=10 I.4=20 I.5=10"),
        ("II, merge", f"{FIRST} II=20 II.1=20"),
        ("II, bonus", f"{FIRST} II=40 II.1=20 II.2=10"),
        ("II, deduction; II, part", f"{FIRST} {SECOND}"),
        ("II.2, bonus; DT.1, uncap", f"{FIRST} II=20 II.1=20 DT=- DT.1=-"),
        ("II.2, deduction; TR, points, 5", f"{FIRST} II=20 II.1=20 TR=5 TR.1=-"),
        ("II.1, bonus; II.2, bonus", f"{FIRST} DT=- DT.1=20 DT.2=10"),
        ("I.2, indent; I.3, indent", f"I=30 I.1=30 I.1.1=20 I.1.2=10 {SECOND}"),
        ("I.2, indent; I.1.1, outdent", f"{FIRST} {SECOND}"),
        ("II, code, B", f"{FIRST} B=30 B.1=20 B.2=10"),
        ("II.2, add, Mới = 4\nKhác: 6 điểm", f"{FIRST} II=40 II.1=20 II.2=10 II.3=4 II.4=6"),
        ("II.2, levels, Khá = 5\nTốt = 8; II.2, points, 10", f"{FIRST} {SECOND}"),
    ],
)
def test_an_edit_gives_this_outline(steps, expected):
    assert shape(edited(steps)) == expected


@pytest.mark.parametrize(
    ("steps", "refusal"),
    [
        ("II, ignore; I, ignore", refusals.LastItemNeeded),
        ("Văn nghệ, part", refusals.RowPointsNeeded),
        ("I.1, points, 0", refusals.RowPointsNeeded),
        ("I.1, points, 99999", refusals.PointsOutOfRange),
        ("I.1, each, 31", refusals.RuleDoesNotFit),
        ("I.1, levels, A = 9\nB = 5; I.1, points, 5", refusals.RuleDoesNotFit),
        ("I.1, levels, A = 9", refusals.TwoLevelsNeeded),
        ("I.1, levels, A = 9\nB = 9", refusals.EntriesRepeat),
        ("I.1, less, trễ hạn", refusals.EntryNeeded),
        ("I.1, add, " + "A = 1\n" * 21, refusals.TooManyEntries),
        ("I.1, code, ii", refusals.CodeNotFree),
        ("II, bonus; II.1, points, 41", refusals.AbovePartCap),
        ("I, points, 5", UnknownButton),
    ],
)
def test_an_impossible_edit_says_why(steps, refusal):
    with pytest.raises(refusal):
        edited(steps)


def test_a_note_is_shown_with_the_item_above_until_it_is_scored_again():
    noted = edited("I.3, note")

    assert read_table(noted).get_item("I.2").name_vi == "Cải cách (Tiếp dân)"
    assert compare_tables(imported(), edited("I.3, item", noted)).nothing


def test_reading_and_writing_lines_keeps_the_table():
    assert read_table(write_lines(TABLE, read_lines(TABLE))) == read_table(TABLE)


def test_tie_breakers_follow_a_part_that_is_renumbered_or_dropped():
    def sections(data):
        return [step.section for step in read_table(data).tie_breakers if step.section]

    assert sections(TABLE)[0] == "I"
    assert sections(edited("I, code, A", TABLE)) == ["A", *sections(TABLE)[1:]]
    assert sections(edited("I, ignore", TABLE)) == sections(TABLE)[1:]


TYPED = {
    RowEdit.POINTS: "7,5",
    RowEdit.CEILING: "12",
    RowEdit.WORDING: "Tên mới",
    RowEdit.CODE: "Z",
    RowEdit.ADD: "Thêm = 1",
    RowEdit.LEVELS: "Tốt = 4\nKhá = 2",
    RowEdit.EACH: "0,5",
    RowEdit.SHORTFALL: "0,5",
    RowEdit.LESS: "Trễ = 0,5",
}


@pytest.mark.parametrize("seed", list_seeds(12))
def test_any_sequence_of_edits_keeps_the_table_faultless_and_loses_no_words(seed):
    rng = Random(seed)  # noqa: S311 - repeatable edits
    data = imported(bonus=OPEN_BONUS) if seed % 3 else TABLE
    for _ in range(40):
        lines, before = read_lines(data), deepcopy(data)
        index = rng.randrange(len(lines))
        edit = rng.choice(sorted(list_edits(Cursor(lines, index))))
        # Only a typed number may fail to fit a rule; anything else would be a misleading refusal.
        allowed = (
            (Refusal,)
            if edit in TYPED
            else (
                refusals.RowPointsNeeded,
                refusals.LastItemNeeded,
                refusals.EntriesRepeat,
                refusals.TableTooLarge,
                TextTooLong,
            )
        )
        try:
            after, focus = edit_row(data, index, edit, TYPED.get(edit, ""))
        except allowed:
            continue

        assert data == before
        assert check_table(after) == []
        if edit is not RowEdit.WORDING:
            written = str(after)
            assert read_lines(after)[focus].name == lines[index].name
            assert all(line.name.partition(" (")[0] in written for line in lines)
        data = after


def test_a_grade_typed_in_points_begins_at_exactly_those_points():
    data = imported(TABLE, [group("I", "Phần", item("I.1", "Mục", 150))])
    table = read_table(settings.set_grades(data, "Yếu = 0\nXuất sắc = 130\nKhá: 50%"))
    totals = map(Decimal, ("130", "129.99", "75", "74.99"))

    assert [find_highest_grade(table, (total, Decimal(150)), []) for total in totals] == [
        "XS",
        "K",
        "K",
        "Y",
    ]
    assert [honour.needs_grade for honour in table.honours] == ["XS", "XS", "K"]


@pytest.mark.parametrize(
    ("change", "typed", "refusal"),
    [
        (settings.set_grades, "Tốt = 70", refusals.LowestGradeNeeded),
        (settings.set_grades, "Tốt = 91\nYếu = 0", OutOfRange),
        (settings.set_grades, "Tốt = 0\nYếu = 0", refusals.EntriesRepeat),
        (settings.set_honours, "Cờ = 1,5", refusals.HonourCountNeeded),
        (settings.set_majority, Fraction(1, 3), refusals.MajorityNeeded),
    ],
)
def test_an_impossible_rule_says_why(change, typed, refusal):
    with pytest.raises(refusal):
        change(imported(), typed)


def test_a_typed_flag_is_barred_like_any_flag():
    table = read_table(settings.set_honours(TABLE, "Cờ của Bộ = 1\nChiến tích đẹp = 2"))
    ground = next(ground.code for ground in table.ineligibility if ground.effect == "no_flag")

    assert find_barred_honours(table, [ground]) == ((table.honours[0].code, ground),)


@pytest.mark.parametrize(("share", "needed"), [("1/2", 7), ("2/3", 8), ("3/4", 9), ("5/6", 10)])
def test_a_majority_needs_so_many_of_twelve_votes(share, needed):
    ballot = read_table(settings.set_majority(imported(), Fraction(share))).ballot

    assert build_usual_terms(MotionKind.HONOUR, ballot).thresholds[0].count_needed(12) == needed


def test_a_table_moves_to_another_year_with_its_title_and_deadlines():
    dated = group("I", "Phần", {**item("I.1", "Mục", 10), "due": "2026-11-15"})
    title = "Bảng năm 2026, giai đoạn 2026-2030, theo số 5/2026/QĐ"
    table = read_table(settings.move_to_year(imported(sections=[dated], title_vi=title), 2027))

    assert table.title_vi == title.replace("năm 2026", "năm 2027")
    assert str(table.get_item("I.1").due) == "2027-11-15"


def test_other_points_of_an_item_change_no_setting():
    comparison = compare_tables(imported(), edited("I.1, points, 28"))

    assert [new.code for _, new in comparison.revalued] == ["I.1"]
    assert not comparison.resettled
