"""A relative amount gives the points that were meant, or a question that offers them."""

import json
from decimal import Decimal
from random import Random

import pytest

from handlers.intents.parsing.score_sentences import read_ruling, read_score_clauses
from models.criteria.queries import parse_stored_table
from models.criteria.rules.sentence_answers.sentences import write_figure
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.scoring.rules.appraiser_replies import Choice, strip_own_request
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_answer, amend_points
from models.shared.text import fold_text
from tests.criteria.rules.own_rows import make_rows, write_document

TABLE = """
TT | Nội dung tiêu chí | Điểm chuẩn
I | Chuyên môn | 100
1 | Giải ngân vốn đầu tư công | 60
2 | Công khai tài chính | 40
"""
PLAIN = {
    -1: (
        "trừ {}",
        "trừ {} điểm",
        "bớt {}đ",
        "giảm {} điểm",
        "hạ {} điểm",
        "-{}",
        "deduct {} points",
    ),
    1: ("cộng {}", "cộng {} điểm", "tăng {} điểm", "nâng {} điểm", "thêm {} điểm", "+{}"),
}
RESTATED = {
    -1: ("vẫn trừ {} điểm", "chỉ trừ {}", "trừ {} điểm thôi", "giữ mức trừ {} điểm"),
    1: ("vẫn cộng {} điểm", "chỉ cộng {}", "chỉ cộng thêm {} điểm", "cộng thêm {} điểm thôi"),
}
FURTHER = {
    -1: ("trừ thêm {}", "trừ tiếp {} điểm", "trừ {} điểm nữa"),
    1: ("cộng thêm {} điểm", "cộng {} điểm nữa"),
}
REASONS = ("đã bổ sung sổ", "báo cáo chậm 3 ngày", "thiếu 2 biên bản")
UNDECIDED = Ruling(lacks_points=True)


@pytest.fixture(scope="module")
def loaded():
    document = write_document(*find_criteria_tables(make_rows(TABLE)))[0] | {"year": 2026}
    return parse_stored_table(json.dumps(document, default=str))


def judge(loaded, *history):
    """The first item, which has had these points since it was self-scored."""
    figures = [Decimal(figure) for figure in history]
    item = loaded.table.items[0]
    return JudgedItem(loaded.table, item, figures[-1], figures[0], tuple(figures[1:-1]))


def read_as_change(text, judged, _loaded):
    return amend_points(Ruling(), text, judged)


def read_as_answer(text, judged, _loaded):
    return amend_answer(UNDECIDED, text, judged, "Chấp nhận giải trình")


def read_as_objection(text, judged, _loaded):
    return amend_answer(Ruling(), strip_own_request(f"đề nghị {text}"), judged, "")


def read_as_order(text, judged, loaded):
    (clause,) = read_score_clauses(f"mục I.1 {text}", loaded)
    return read_ruling(clause, judged, None)


def test_any_wording_after_any_changes_gives_the_meant_points_or_offers_them(loaded):
    rng = Random(7)  # noqa: S311 - seeded
    readers = (read_as_change, read_as_answer, read_as_objection, read_as_order)
    outcomes = set()
    for _ in range(600):
        history = [Decimal(30)]
        for _ in range(rng.randrange(4)):
            history.append(history[-1] + rng.choice((-5, -4, -2, -1, 1, 3)))
        present = history[-1]
        sign = rng.choice((-1, 1))
        amount = Decimal(rng.randrange(1, 10)) / 2
        # She may mean it in place of any change that went the same way, unless she says “further”.
        replaced = [figure for figure in history if (present - figure) * sign > 0]
        wordings = rng.choice((PLAIN, RESTATED, FURTHER))
        bases = [present] if wordings is FURTHER else [*replaced, present]
        meant = write_figure(rng.choice(bases) + sign * amount)
        spell = rng.choice((str, fold_text))
        reason = spell(rng.choice(REASONS))
        text = spell(f"{rng.choice(wordings[sign]).format(write_figure(amount))} vì {reason}")
        judged = judge(loaded, *history)
        read = rng.choice(readers)
        case = (read.__name__, history, text)

        ruling = read(text, judged, loaded)

        is_clear = len(bases) == 1
        outcomes.add((read, is_clear))
        assert (ruling.value, ruling.lacks_points) == (meant * is_clear, not is_clear), case
        assert ruling.reason == reason, case
        if not is_clear:
            assert meant in [choice.value for choice in ruling.choices], case
            assert amend_points(ruling, meant, judged) == Ruling(meant, reason), case
            assert amend_answer(ruling, meant, judged, "") == Ruling(meant, reason), case
    assert len(outcomes) == 2 * len(readers)


@pytest.mark.parametrize(
    ("history", "proposed", "text", "offered"),
    [
        ((30, 26), "", "vẫn trừ 4 điểm", ["26", "22"]),
        ((30, 26), "", "bỏ trừ 2 điểm", ["28", "24"]),
        ((30, 26), "", "cho lại 2 điểm", ["28", "2"]),
        ((30, 26), "", "nâng lên 2 điểm", ["28", "2"]),
        ((30,), "", "tăng lên 2 điểm", ["32", "2"]),
        ((30, 26), "", "cộng lên 2 điểm", ["28", "2"]),
        ((30,), "", "giảm xuống 2 điểm", ["28", "2"]),
        ((30, 26), "", "ha xuong 2 diem", ["28", "24", "2"]),
        ((30, 26), "", "Đồng ý, trả lại 1 điểm cho phòng vì đã có quyết định", ["27"]),
        ((30, 2), "", "trừ 4 điểm", ["26"]),
        ((30, 26, 24), "", "chỉ trừ thêm 1", ["25", "23"]),
        ((30, 26), "24", "trừ thêm 1 thôi", ["25", "23"]),
    ],
)
def test_only_possible_results_are_offered(loaded, history, proposed, text, offered):
    ruling = amend_points(Ruling(proposed), text, judge(loaded, *history))

    assert (ruling.value, [choice.value for choice in ruling.choices]) == ("", offered)


@pytest.mark.parametrize(
    ("history", "text", "value"),
    [
        ((30, 26), "chỉ trừ thêm 1", "25"),
        ((30, 26), "nâng lên 28 điểm", "28"),
        ((30, 26), "chỉ trừ 2 điểm, còn 28", "28"),
        ((30, 26, 30), "trừ 2 điểm", "28"),
        ((30, 26), "giảm xuống 24 điểm", "24"),
        ((30, 26), "giảm xuống còn 2 điểm", "2"),
        ((30, 26), "hạ xuống 0 điểm", "0"),
    ],
)
def test_an_amount_with_one_reading_is_calculated(loaded, history, text, value):
    assert amend_points(Ruling(), text, judge(loaded, *history)) == Ruling(value)


@pytest.mark.parametrize(
    ("history", "text", "value", "offered"),
    [
        ((30,), "trừ 3", "27", []),
        ((30, 26), "trừ 3", "27", []),
        ((30, 26), "trừ thêm 1", "25", []),
        ((30, 26, 28), "cộng 1", "27", []),
        ((30, 26, 25), "trừ 2", "", ["28", "24"]),
    ],
)
def test_an_amount_takes_the_place_of_a_retracted_change(loaded, history, text, value, offered):
    ruling = amend_points(Ruling(), text, judge(loaded, *history).retract_last_change())

    assert (ruling.value, [choice.value for choice in ruling.choices]) == (value, offered)


@pytest.mark.parametrize("read", [read_as_change, read_as_answer, read_as_objection, read_as_order])
def test_points_that_may_be_the_total_or_the_cut_are_asked_for(loaded, read):
    ruling = read("giảm xuống 2 điểm vì thiếu sổ", judge(loaded, 30), loaded)

    choices = (Choice("28", "30 − 2"), Choice("2"))
    assert ruling == Ruling("", "thiếu sổ", lacks_points=True, choices=choices)


def test_the_question_stays_open_while_a_reason_is_added(loaded):
    judged = judge(loaded, 30, 26)
    asked = amend_points(Ruling(), "trừ 1", judged)
    choices = (Choice("29", "30 − 1"), Choice("25", "26 − 1"))
    expected = Ruling("", "thiếu biên bản", lacks_points=True, choices=choices)

    assert amend_points(asked, "thiếu biên bản", judged) == expected
    assert amend_answer(asked, "thiếu biên bản", judged, "") == expected


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("Đồng ý, trả lại 1 điểm cho phòng vì đã có quyết định", "đã có quyết định"),
        ("cộng 1 điểm cho đơn vị nhé, đã có quyết định", "đã có quyết định"),
        ("cong 1 diem cho xa do da co quyet dinh", "da co quyet dinh"),
        ("cộng 1 điểm cho sáng kiến mới", "cho sáng kiến mới"),
    ],
)
def test_who_gets_the_points_is_no_part_of_the_reason(loaded, text, reason):
    assert amend_answer(Ruling(), text, judge(loaded, 30, 26), "").reason == reason
