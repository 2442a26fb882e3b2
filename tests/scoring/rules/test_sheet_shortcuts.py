"""Sentences that mean a whole list, and the claims that such a list makes."""

from dataclasses import replace
from random import Random

import pytest

from bot.files.import_export import SAMPLES, read_criteria
from handlers.toolkit.i18n import translator
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.kinds import COUNTING, MEASURED
from models.criteria.rules.table import read_table
from models.scoring.rules.full_marks import propose_full_marks
from models.scoring.rules.sheet_shortcuts import SheetOrder, drop_rest_clause, read_sheet_order
from models.shared.text import fold_text

SAID = {
    SheetOrder.ALL_MET: (
        "đạt hết|đạt cả|Đạt hết rồi|các mục còn lại đều đạt tối đa|còn lại đạt hết|tất cả đều đạt"
        "|7 mục còn lại đạt tối đa|đơn vị tôi đạt hết|đạt tối đa hết|các mục khác đủ điểm"
        "|Cả 5 mục đạt tối đa|may muc kia toi da het|all achieved"
        "|các mục còn lại của phần này tối đa hết|phần này trường tôi đạt tối đa hết"
        "|the rest are full marks|full points for the other items|everything else is met"
    ),
    SheetOrder.NONE: "không|không có|ko có gì|Không có, tiếp tục|hết rồi|không còn khoản nào nữa",
    SheetOrder.AS_MIDYEAR: "lấy như sơ kết|như sơ kết|giữ nguyên như 6 tháng đầu năm",
    SheetOrder.UNDO: "hoàn tác|Hoàn tác bước vừa rồi",
}
CASES = [(text, order) for order, texts in SAID.items() for text in texts.split("|")]


@pytest.mark.parametrize(("text", "order"), CASES)
def test_an_order_is_read_with_courtesies_and_without_accents(text, order):
    assert {read_sheet_order(x) for x in (text, fold_text(text), f"Dạ, {text} ạ.")} == {order}


@pytest.mark.parametrize("text", ["đạt", "đạt tối đa", "100%", "đạt hết chưa", "chưa đạt hết", ""])
def test_an_items_own_answer_is_no_order(text):
    assert read_sheet_order(text) is None


def test_a_question_or_an_exception_never_confirms():
    rng = Random(1)  # noqa: S311
    doubts = ["không", "chưa", "trừ mục 3", "?", "à", "hả", "nếu", "gần", "95%"]
    for _ in range(500):
        words = rng.choice(SAID[SheetOrder.ALL_MET].split("|")).split()
        words.insert(rng.randint(0, len(words)), rng.choice(doubts))

        assert read_sheet_order(" ".join(words)) is not SheetOrder.ALL_MET, words


def test_the_clause_about_the_rest_is_taken_off_wherever_it_stands():
    rng = Random(2)  # noqa: S311
    for _ in range(300):
        own = rng.choice(["II.2.2 chỉ đạt loại tốt", "mục 3 được 8", "I.1.1 đạt 92,5%"])
        subject = rng.choice(["các mục còn lại", "còn lại", "còn những tiêu chí khác"])
        marks = rng.choice(["đều đạt tối đa", "đạt hết", "thì đủ điểm ạ", "xuất sắc cả"])
        clauses = rng.sample([own, f"{subject} {marks}"], 2)
        text = rng.choice([", ", "; ", ". ", " ", "\n"]).join(clauses)

        assert drop_rest_clause(text) == own, text
        assert drop_rest_clause(fold_text(text)) == fold_text(own), text


@pytest.mark.parametrize(
    "text",
    [
        "còn lại đạt hết",
        "2 hồ sơ trễ, còn lại đạt 80%",
        "chọn mức khác",
        "đạt hết, trừ 2 điểm",
        "I.1 8, none of the rest are met",
    ],
)
def test_other_words_about_a_rest_stay(text):
    assert drop_rest_clause(text) == text


def test_a_claim_is_worth_the_standard_points_and_never_a_figure():
    path = SAMPLES / "criteria" / "co-quan-trung-uong.yaml"
    table = read_table(read_criteria(path, translator("vi")))
    claims = {item.code: propose_full_marks(item) for item in table.items}
    asked = {item.code for item in table.items if item.kind in MEASURED | COUNTING}

    assert {code for code, claim in claims.items() if claim is None} == asked
    assert len(claims) - len(asked) == 19
    for code in claims.keys() - asked:
        assert (
            compute_item_points(table.get_item(code), claims[code]).points
            == table.get_item(code).max
        )

    beyond = replace(table.get_item("I.2.1"), parameters={"highest": 70})
    assert propose_full_marks(beyond) is None
