"""Which words may stand around a ballot's codes."""

import re
from random import Random

import pytest

from models.shared.text import fold_text
from models.voting.rules.coded_choice import (
    find_named_title,
    is_only_codes,
    read_named_choices,
    replaces_vote,
)
from models.voting.rules.typed_choice import find_mentioned_opinion, read_opinion

YES_NO = {"yes": "Đồng ý", "no": "Không đồng ý", "abstain": "Không có ý kiến"}
PLACES = {"o1": "Thành phố Hạ Long", "o2": "Sầm Sơn", "o3": "Không tổ chức", "": "Không có ý kiến"}
UNITS = {"o1": "Xã An Bình", "o2": "Xã Hòa Bình", "o3": "Xã Thống Nhất", "": "Không có ý kiến"}
DAYS = {"o1": "Thứ Hai", "o2": "Tối thứ Hai", "o3": "Thứ Ba", "": "Không chọn mục nào"}


def is_cast(text, labels):
    codes = [*re.finditer("[Pp]([1-4])", text)]
    choices = [[*labels][int(code[1]) - 1] for code in codes]
    spans = [code.span() for code in codes]
    return is_only_codes(text, spans, labels, choices, ("UBND xã An Bình", "An Bình"))


@pytest.mark.parametrize(
    ("labels", "plain", "doubtful"),
    [
        (YES_NO, "Dạ xã em chọn P2 ạ", "Xã em chọn P2 à"),
        (YES_NO, "Xã An Bình: P1", "Xã Hòa Bình: P1"),
        (YES_NO, "P1 - xa an binh", "P1 xa em a"),
        (YES_NO, "Thống nhất P1", "Thống nhất P2"),
        (YES_NO, "P2 không đồng ý", "P1 không đồng ý"),
        (YES_NO, "P2 vì không có kinh phí", "P1 vì chúng tôi không nhất trí"),
        (YES_NO, "P1 vì phù hợp điều kiện thi đua", "P1 vì cần, nhưng chỉ 1 triệu"),
        (YES_NO, "P2, lý do: cao quá", "P2 vì lý do gì vậy em"),
        (YES_NO, "p2 vi cao qua", "p2 vi pham quy che"),
        (YES_NO, "à nhầm P2", "bấm nhầm P2"),
        (YES_NO, "Phòng tôi P2", "phòng P2"),
        (YES_NO, "Thưa cụm trưởng, tôi chọn P1", "Cụm trưởng chọn P1"),
        (PLACES, "P1 Hạ Long 👍", "P1 Hạ Long 👎"),
        (PLACES, "P2 vì Sầm Sơn gần", "P1 vì Sầm Sơn gần"),
        (PLACES, "P2 vì gần", "P2 vì xa nên tôi không chọn"),
        (PLACES, "P3 không tổ chức", "P3 tổ chức"),
        (UNITS, "Xã An Bình xin bầu P2", "Xin bầu xã An Bình P2"),
        (UNITS, "P3 Thống Nhất", "Thống Nhất P2"),
        (DAYS, "P2 tối thứ hai", "P2 thứ hai"),
        (DAYS, "đổi sang P1 và P3", "cho đổi từ P1 sang P3"),
        (DAYS, "P1 với P3", "P1 sang P3"),
        (DAYS, "P1, P3", "P1-P3"),
        (DAYS, "vâng P1", "vang P1"),
    ],
)
def test_a_plain_vote_is_cast_and_its_doubtful_neighbour_is_not(labels, plain, doubtful):
    assert is_cast(plain, labels)
    assert not is_cast(doubtful, labels)


def test_a_word_of_assent_may_follow_a_code_only_in_a_vote_of_approval():
    assert is_cast("P1 tán thành", YES_NO)
    assert not is_cast("P1 tán thành", PLACES)


def test_courtesies_never_hinder_a_code_and_never_hide_an_objection():
    rng = Random(7)  # noqa: S311 - seeded
    for _ in range(300):
        parts = [
            rng.choice(["", "Dạ", "Kính gửi đ/c cụm trưởng,", "Báo cáo các đồng chí:"]),
            rng.choice(["", "xã em", "UBND xã An Bình", "đơn vị chúng tôi"]),
            rng.choice(["", "chọn", "xin biểu quyết"]),
            rng.choice(["P1", "P2", "P3"]),
            rng.choice(["", "ạ.", "nhé em", ". Trân trọng cảm ơn!"]),
        ]
        reason = rng.choice(["", " vì hợp lý", ", bởi vì đã họp"])
        spell = rng.choice([str, str.upper, fold_text])
        labels = rng.choice([YES_NO, PLACES, DAYS])

        assert is_cast(spell(" ".join(parts) + reason), labels), parts

        objection = rng.choice(["không", "chưa", "trừ", "nếu", "bỏ", "bận", "?", "đừng", "hủy"])
        parts.insert(rng.randrange(len(parts) + 1), objection)

        assert not is_cast(spell(" ".join(parts) + reason), labels), parts


def test_a_label_is_taken_in_the_sentences_that_take_its_code():
    rng = Random(11)  # noqa: S311 - seeded
    for _ in range(300):
        labels = rng.choice([YES_NO, PLACES, DAYS, UNITS])
        key = rng.choice([*labels])
        parts = [
            rng.choice(["", "Dạ", "Kính gửi đ/c cụm trưởng,"]),
            rng.choice(["", "trường em chọn", "xã An Bình xin biểu quyết"]),
            labels[key],
            rng.choice(["", "ạ.", "nhé em", ". Trân trọng cảm ơn!"]),
        ]
        reason = rng.choice(["", " vì hợp lý"])
        spell = rng.choice([str, str.upper, fold_text])
        unit = ("UBND xã An Bình", "An Bình")

        assert read_named_choices(spell(" ".join(parts) + reason), labels, unit) == [key], parts

        objection = rng.choice(["chưa", "trừ", "nếu", "bận", "?", "đừng", "hủy"])
        parts.insert(rng.randrange(len(parts) + 1), objection)

        assert read_named_choices(spell(" ".join(parts) + reason), labels, unit) == [], parts


@pytest.mark.parametrize(
    ("labels", "text", "choices"),
    [
        (YES_NO, "Trường em đồng ý ạ", ["yes"]),
        (YES_NO, "Xã Hòa Bình đồng ý", []),
        (YES_NO, "xã Thống Nhất", []),
        (YES_NO, "bên em chưa thống nhất", []),
        (PLACES, "nhất trí đi Hạ Long", ["o1"]),
        (PLACES, "không đi Hạ Long", []),
        (PLACES, "tổ chức", []),
        (UNITS, "thống nhất", []),
        (UNITS, "cho tôi xin báo cáo của Hòa Bình", []),
        (UNITS, "chọn Hòa Bình. An Bình", []),
        (DAYS, "tối thứ hai và thứ ba", ["o2", "o3"]),
        (DAYS, "thứ hai - thứ ba", []),
        ({"o1": "5 triệu", "o2": "1 triệu"}, "1,5 triệu", []),
        ({"o1": "18/1", "o2": "18/12"}, "18/12", ["o2"]),
    ],
)
def test_words_vote_only_if_they_can_mean_nothing_else(labels, text, choices):
    assert read_named_choices(text, labels, ("UBND xã An Bình", "An Bình")) == choices


def test_only_a_voters_own_words_say_that_a_code_replaces_her_vote():
    names = ["Sáng thứ Hai", "Sở Y tế Thanh Hóa"]
    replacing = ["Ấy nhầm, P2", "chuyển sang P2", "chọn lại P2", "chỉ P2", "P2 mới đúng"]
    others = ["P2 sang thu hai", "y te thanh hoa chon P2", "tán thành P2", "P2 vì đã đổi lịch"]

    assert [text for text in replacing + others if replaces_vote(text, names)] == replacing


def test_the_word_for_yes_is_kept_apart_from_a_commune_of_that_name():
    assert read_opinion("Dạ thống nhất ạ") == "yes"
    assert read_opinion("không thống nhất") == "no"
    assert find_mentioned_opinion("nhắc xã Thống Nhất") is None


def test_no_english_denial_is_taken_for_agreement():
    noes = ["I can't agree", "we cannot agree", "our unit doesn’t agree", "it does not agree"]
    doubts = ["I didn't agree", "I won't agree", "I never agree", "we couldnt agree"]

    assert [find_mentioned_opinion(text) for text in noes] == ["no"] * 4
    assert [find_mentioned_opinion(text) for text in doubts] == [None] * 4
    assert find_mentioned_opinion("we can agree") == "yes"


def test_a_refusal_to_agree_is_no_agreement():
    english = ["I no longer agree", "I refuse to agree", "I am unable to agree", "I hardly agree"]
    refusals = [*english, "I shouldn't agree", "khó mà đồng ý", "tôi từ chối tán thành"]

    assert [find_mentioned_opinion(text) for text in refusals] == [None] * 7
    assert find_mentioned_opinion("Kho bạc đồng ý") == "yes"


def test_a_question_is_named_only_by_words_that_no_other_has():
    titles = ["Có đồng ý tổ chức tham quan?", "Tổ chức hội thao?"]

    assert find_named_title("hội thao thì đồng ý", titles) == 1
    assert find_named_title("đồng ý tổ chức tham quan và hội thao", titles) is None
    assert find_named_title("nên tổ chức", titles) is None
