"""Reading typed words and spoken answers, without a database."""

from random import Random

import pytest

from handlers.intents.definitions import load_intents
from handlers.intents.parsing import sentence_types
from handlers.intents.request import extract_meaningful_words
from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.grammar.normalization import strip_telex_vni_keys
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.spoken_answers import read_spoken
from models.people.actions.signing_in.invitation_codes import looks_like_code
from models.shared.text import fold_text
from tests.intents.spellings import in_telex, in_vni


@pytest.mark.parametrize("spell", [in_telex, in_vni])
def test_raw_keys_spell_the_same_syllable(spell):
    phrases = " ".join(text for intent in load_intents().values() for text in intent.phrases)
    marked = {word for word in phrases.split() if word.isalpha() and not word.isascii()}

    assert [word for word in marked if strip_telex_vni_keys(spell(word)) != fold_text(word)] == []


def test_any_text_is_ranked_with_scores_between_0_and_1():
    rng, matcher = Random(1), load_matcher()  # noqa: S311 - the same texts each time
    pieces = ["hạn", "nop", " ", " ", "ạ", "w", "9", "\u0301", "\0", "😀", "{unit}", "'", "İ", "\n"]
    scores = []
    for _ in range(300):
        words = extract_meaningful_words("".join(rng.choices(pieces, k=rng.randrange(120))))

        scores += [match.score for match in matcher.rank(matcher.correct(words))]

    assert 0 <= min(scores) <= max(scores) <= 1.0001


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("đừng nhắc các đơn vị", True),
        ("tôi chưa muốn nộp", True),
        ("ko nộp nữa", True),
        ("don't submit", True),
        ("khởi động đợt chấm", False),
        ("dùng thế nào", False),
        ("ai chưa nộp", False),
    ],
)
def test_refusals_are_told_from_words_that_look_alike(text, expected):
    assert sentence_types.is_refusal(extract_meaningful_words(text)) is expected


@pytest.mark.parametrize(
    ("kind", "said", "figures"),
    [
        (RuleKind.PROPORTIONAL, "Đơn vị đạt 95 phần trăm kế hoạch ạ", "95%"),
        (RuleKind.PROPORTIONAL, "12 trên 15", "12/15"),
        (RuleKind.PROPORTIONAL, "92 phẩy 5", "92,5"),
        (RuleKind.SUBTRACT, "Không vi phạm.", "0"),
        (RuleKind.SUBTRACT, "vi phạm 2 lần", "2 lan"),
        (RuleKind.PROPORTIONAL, "không vi phạm", "khong vi pham"),
        (RuleKind.PROPORTIONAL, "chưa đạt 95%", "chua dat 95%"),
        (RuleKind.PROPORTIONAL, "trên 95%", "tren 95%"),
    ],
)
def test_only_words_that_change_nothing_are_dropped_from_an_answer(kind, said, figures):
    assert read_spoken(kind, said) == figures


@pytest.mark.parametrize("text", ["xem ket qua", "han nop 2026", "score table", "submission"])
def test_ten_letters_of_words_are_no_code(text):
    assert not looks_like_code(text)


@pytest.mark.parametrize("text", ["abcde-fghjk", "ABCDEFGHJK", "a2c de f3h jk", "ABCDE-FGH0O"])
def test_a_code_may_be_mistyped(text):
    assert looks_like_code(text)
