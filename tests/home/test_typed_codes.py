"""A member's sentence is no code, and her code is no sentence."""

from random import Random

import pytest

from handlers.home.account.logins_view import describe_login_code
from handlers.home.typed_codes import is_meant_as_code
from handlers.toolkit.i18n import translator
from models.people.actions.signing_in.invitation_codes import CODE_LETTERS
from models.people.tables import WrongCode
from models.shared.text import fold_text
from tests import words
from tests.intents.training.examples import load_examples


def draw_codes(half):
    rng = Random(half)  # noqa: S311 - the same cases each time
    return ["-".join("".join(rng.choices(CODE_LETTERS, k=half)) for _ in "12") for _ in range(300)]


def list_catalogue_texts():
    forms = [text for message in words.catalogue("vi") for text in (message.id, message.string)]
    return [text for form in forms for text in ([form] if isinstance(form, str) else form)]


@pytest.mark.parametrize(
    "text",
    [
        "extend the deadline to 4 December",
        "December",
        "accepted",
        "makes sense",
        "nhắc tôi nộp BHXH-BHYT",
        "8h45 sang",
        "is it paper-based?",
        "remind me after 23h45",
        "https://t.me/thidua_bot?start=vote_12",
        "",
    ],
)
def test_words_of_a_codes_letters_are_no_code(text):
    assert not is_meant_as_code(text)


def test_no_training_example_and_no_text_of_the_bot_is_a_code():
    texts = [example.text for example in load_examples()] + list_catalogue_texts()

    assert len(texts) > 50_000
    assert list(filter(is_meant_as_code, {*texts, *map(fold_text, texts)})) == []


@pytest.mark.parametrize(
    "shape", ["{}", " {}. ", "https://thidua.example/vao#{}", "https://t.me/thidua_bot?start={}"]
)
def test_every_issued_code_is_one_alone_or_in_its_link(shape):
    codes = [*draw_codes(4), *draw_codes(5), "DECE-MBER"]

    assert [code for code in codes if not is_meant_as_code(shape.format(code))] == []


def test_a_link_is_a_code_even_if_it_spells_a_word_or_comes_with_its_message():
    message = describe_login_code("DECE-MBER", "https://thidua.example", "bot", translator("vi"))
    text = message.striptags()
    links = [word for word in text.split() if word.startswith("https:")]

    assert [*map(is_meant_as_code, (text, *links))] == [True] * 3


def test_every_forwarded_invitation_is_a_code():
    texts = [f"Kính gửi Thanh Trang, mã mời: {code}. Dùng một lần." for code in draw_codes(5)]

    assert [text for text in texts if not is_meant_as_code(text)] == []


@pytest.mark.parametrize(
    "text", ["k7mp 2xqd", "k7mp2xqd", "kwmptzxqda", "K7MPO-2XQDA", "em gửi mã k7mpt2xqda ạ"]
)
def test_a_code_may_be_typed_by_hand(text):
    assert is_meant_as_code(text)


async def test_a_reminder_for_december_is_set_and_only_a_code_is_a_wrong_try(stage):
    member = await stage.joins("Cục Hải quan")

    await member.send("remind me on 2 December at 9am to print the report")
    assert "02/12" in member.card
    assert stage.rows(WrongCode) == []

    await member.send("/start")
    await member.send("K7MP-2XQD")
    assert [row.tries for row in stage.rows(WrongCode)] == [1]
