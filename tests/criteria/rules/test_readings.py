"""What an entered number stands for, and which texts are saved without a question."""

from dataclasses import replace
from decimal import Decimal
from random import Random

import pytest

from models.criteria.refusals import ResultNeeded
from models.criteria.rules.answers import Answer
from models.criteria.rules.items import parse_answer
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.partial_answers import is_answer, write_answer
from models.criteria.rules.plausibility import find_doubt
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.readings import Meaning, compute_reading, list_readings
from models.criteria.rules.sentence_answers.answers import (
    is_bare_answer,
    read_worded_answer,
    write_example,
)
from models.criteria.rules.table import read_table
from models.shared.refusals import OutOfRange
from tests.criteria.rules.criteria_tables import (
    PROVINCES,
    make_rows_of_every_kind,
    sample_table,
    small_document,
    small_table,
)

PART = {"code": "I", "name_vi": "Nhiệm vụ", "max": 60, "children": make_rows_of_every_kind()}
OWN = read_table(small_document(sections=[PART])).sections[0].items
LEVELS, FREE, COUNT, SHARE, MET, FAULT, FAULTS, COMPARED = OWN
ITEMS = (*OWN, *sample_table().items, *read_table(PROVINCES).items)
NO_ANSWERS = (
    "vâng|ok|được|được rồi|đúng rồi|tốt quá|tốt rồi|tốt lắm|xong rồi|cảm ơn|không có gì|không sao|"
    "nhất trí|cô|cô Ba|anh Hai|có tôi|nhất|thứ nhất|thứ hai|thứ 3|lần 2|lần thứ ba|đầu tiên|"
    "cuối cùng|cái thứ 2|một chút|không dám|tram|2 tram|ba tram|sau|sau nhe|nam|tam"
)


@pytest.mark.parametrize(
    ("item", "text", "in_a_list", "when_asked"),
    [
        (LEVELS, "3", [3], [3]),
        (LEVELS, "dạ 1 ạ", [1], [1]),
        (LEVELS, "2", [1, 2], [1, 2]),
        (LEVELS, "mức 3", [0], [0]),
        (FREE, "7", [7], [7]),
        (COUNT, "2", [4, 2], [4]),
        (COUNT, "6", [10, 6], [10, 6]),
        (COUNT, "6 sáng kiến", [10], [10]),
        (COUNT, "10", [10], [10]),
        (SHARE, "95", [9.5], [9.5]),
        (SHARE, "5", [0.5, 5], [0.5, 5]),
        (SHARE, "8,5 điểm", [8.5], [8.5]),
        (replace(SHARE, unit="điểm"), "85 điểm", [8.5], [8.5]),
        (replace(SHARE, unit="điểm"), "5 điểm", [0.5, 5], [0.5, 5]),
        (MET, "5", [5], [5]),
        (FAULT, "0", [6, 0], [6]),
        (FAULT, "6", [0, 6], [0, 6]),
    ],
)
def test_a_number_has_two_readings_only_if_they_score_differently(
    item, text, in_a_list, when_asked
):
    for is_asked, points in ((False, in_a_list), (True, when_asked)):
        readings = list_readings(item, text, is_asked=is_asked)
        assert [compute_reading(item, reading).points for reading in readings] == points


@pytest.mark.parametrize("noun", ["mức", "mức độ", "cấp độ", "loại"])
@pytest.mark.parametrize("numbers", ["3 2 1", "1 2 3", "III II I", "4 3 2"])
def test_a_labels_own_number_wins_over_its_position(noun, numbers):
    labels = zip(LEVELS.tiers, numbers.split(), strict=True)
    item = replace(LEVELS, tiers=tuple(replace(x, vi=f"Đạt {noun} {n}") for x, n in labels))
    grades = [int(n) if n.isdigit() else len(n) for n in numbers.split()]
    for grade in range(1, 5):
        meant = str(grades.index(grade) + 1) if grade in grades else None
        for text in (f"mức {grade}", f"mới đạt {noun} {grade} thôi, không phải {noun} 5"):
            reading, working = read_worded_answer(item, text), compute_reading(item, text)

            assert (reading and reading.figures) == meant, text
            assert working in (None, meant and compute_reading(item, meant)), text
        assert read_worded_answer(item, f"chưa đạt {noun} {grade}") is None


def test_any_points_can_be_meant_and_survive_a_button():
    rng = Random(1)  # noqa: S311 - test data
    for item in rng.choices([x for x in ITEMS if x.kind is not RuleKind.TARGET_LEADER], k=600):
        points = Decimal(rng.randint(0, int(2 * item.max))) / 2
        reading = Meaning.POINTS.choose(list_readings(item, str(points).replace(".", ",")))
        button = write_answer(item, parse_answer(item, reading))

        assert compute_reading(item, button).points == points, item.code


def test_a_number_that_is_too_high_for_points_finds_its_band():
    names = ("Từ 95% trở lên", "Từ 90% đến dưới 95%", "Dưới 90%")
    tiers = tuple(replace(tier, vi=name) for tier, name in zip(LEVELS.tiers, names, strict=True))
    readings = [list_readings(replace(LEVELS, tiers=tiers), x) for x in ("96", "92,5", "-96")]

    assert readings == [["1"], ["2"], ["-96"]]


def test_a_button_still_names_a_level_by_its_position():
    assert parse_answer(LEVELS, "3") == Answer(tier=3)


@pytest.mark.parametrize(
    ("item", "text", "refusal"),
    [(SHARE, "10,5 điểm", OutOfRange), (COMPARED, "8 điểm", ResultNeeded)],
)
def test_stated_points_keep_their_limit_and_replace_no_comparison(item, text, refusal):
    with pytest.raises(refusal):
        parse_answer(item, text)


def test_stated_points_need_their_evidence_and_lose_what_the_system_counts():
    table = small_table()
    item = table.get_item("report")
    answers = {item.code: parse_answer(item, f"{item.max} điểm")}
    (late,) = (violation for violation in item.violations if violation.auto_from)

    def score(**facts):
        return sum_sheet(table, answers, **facts).workings[item.code].points

    assert score() == item.max
    assert score(automatic={late.auto_from: 1}) == item.max - late.points
    assert score(unproven=frozenset(answers)) == 0


@pytest.mark.parametrize("text", ["mục này chị chấm 8,5 điểm nhé", "bị trừ 1,5 điểm"])
def test_points_in_a_sentence_are_proposed_as_points(text):
    assert read_worded_answer(SHARE, text) == ("8,5pts", False)


def test_a_share_of_the_plan_is_not_taken_for_a_count_of_faults():
    assert find_doubt(FAULT, "97").answer == Answer(counts={"a": 97})
    assert find_doubt(FAULT, "3") is None


def test_no_courtesy_or_ordinal_is_saved_at_once_on_any_kind_of_item():
    rng = Random(2)  # noqa: S311 - test data
    shapes = ("{}", "{} ạ", "dạ {}", "{} nhé", "{} em", "{}!")
    cases = [
        (item, rng.choice(shapes).format(words))
        for item in ITEMS
        for words in NO_ANSWERS.split("|")
    ]

    assert {item.kind for item in ITEMS} == set(RuleKind) - {RuleKind.GROUP}
    assert {
        text for item, text in cases if is_bare_answer(item, text) and is_answer(item, text)
    } == set()


def test_the_example_for_an_item_is_an_answer_to_it():
    assert write_example(FAULT, None) == "1 lần"
    assert [
        x.code
        for x in (FREE, COUNT, SHARE, FAULT, FAULTS)
        if not is_answer(x, write_example(x, None))
    ] == []


def test_every_label_is_saved_at_once():
    labels = [(item, tier.vi) for item in ITEMS for tier in item.tiers]
    labels += [(MET, "Đạt"), (MET, "khong dat"), (FAULT, "không vi phạm"), (COUNT, "hai sáng kiến")]

    assert [label for item, label in labels if not is_bare_answer(item, f"{label} ạ")] == []
