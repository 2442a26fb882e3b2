"""Each reader of a yes takes only its own grades, whatever polite words stand around them."""

from random import Random

import pytest

from bot.turns.zalo_chat.keywords import PlainAnswer, read_answer
from handlers.intents.parsing.sentence_types import grade_reply
from handlers.write_up.readers import read_whether_signed
from models.criteria.rules.kinds.binary import read_met
from models.shared.grammar.confirmations import is_confirmation
from models.shared.grammar.vocabulary import Grade, is_agreement, is_unmistakable
from models.voting.rules.typed_choice import find_named_choice, read_opinion

BY_GRADE = {
    Grade.OK: ("ok", "vâng", "ừ", "được", "okay"),
    Grade.RIGHT: ("đúng", "chuẩn", "chính xác", "xác nhận"),
    Grade.AGREED: ("đồng ý", "nhất trí", "có"),
    Grade.IN_FAVOUR: ("tán thành", "thống nhất"),
    Grade.NO: ("không", "không phải", "chưa đúng", "sai"),
}
ENDINGS = ("", " ạ", " nhé", " nha", ", em nhé", " anh.", " đấy ạ!")
SPOILERS = ("nếu", "chưa", "đừng", "vắng", "mai", "nhưng", "5", "Huế", "?")
LABELS = {"yes": "Đồng ý", "no": "Không đồng ý"}


def list_replies(seed):
    rng = Random(seed)  # noqa: S311 - the same replies each time
    return [
        (grade, rng.choice((word, word.capitalize())) + rng.choice(ENDINGS), rng.choice(SPOILERS))
        for grade, words in BY_GRADE.items()
        for word in words
    ]


@pytest.mark.parametrize("seed", range(10))
def test_the_readers_agree_on_a_grade_and_only_a_choice_is_a_vote(seed):
    replies = list_replies(seed)
    assert len(replies) == 18
    for grade, reply, _ in replies:
        is_mild = grade in Grade.OK | Grade.RIGHT
        assent = PlainAnswer.NO if grade is Grade.NO else PlainAnswer.ASSENT
        assert grade_reply(reply) is grade, reply
        assert read_answer(reply) is (PlainAnswer.YES if is_mild else assent), reply
        assert is_confirmation(reply) is is_mild, reply
        if is_mild or grade is Grade.NO:
            assert (find_named_choice(reply, LABELS), read_opinion(reply)) == (None, None), reply
            assert not is_agreement(reply), reply


@pytest.mark.parametrize("seed", range(10))
def test_any_other_word_makes_it_no_answer(seed):
    replies = list_replies(seed)
    assert len(replies) == 18
    for _, reply, spoiler in replies:
        assert not grade_reply(f"{reply} {spoiler}"), (reply, spoiler)
        assert not is_unmistakable(f"{reply} {spoiler}"), (reply, spoiler)


@pytest.mark.parametrize(
    "reply", ["không sai", "được không", "đúng không", "dung khong", "không đồng ý", "ạ", ""]
)
def test_a_question_or_a_double_denial_is_neither_yes_nor_no(reply):
    assert read_answer(reply) is None


@pytest.mark.parametrize(
    ("reply", "joins"),
    [("Dạ đúng rồi ạ", True), ("dong y", True), ("ok", True), ("dung", False), ("ừm", False)],
)
def test_only_an_unmistakable_yes_acts_in_zalo(reply, joins):
    assert is_unmistakable(reply) is joins


@pytest.mark.parametrize(
    ("reply", "is_yes"),
    [("có", True), ("yes", True), ("không", False), ("chưa", False), ("no", False)],
)
def test_a_plain_yes_or_no_answers_a_question_about_a_fact(reply, is_yes):
    assert read_met(reply) is is_yes
    assert read_whether_signed(f"dạ {reply} ạ") is is_yes
