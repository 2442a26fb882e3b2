import re
import unicodedata

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.shared.refusals import (
    HiddenCharacters,
    NothingTyped,
    ReasonNeeded,
    TextTooLong,
    WhyNeeded,
)
from models.shared.text import clean_line, clean_lines, fold_text, require_reason, says_something
from tests.scoring.sheets.submission_helpers import presses

UNSEEN = {
    "zero width": "\u200b\u200c\u200d\u2060\ufeff",
    "direction marks": "\u200e\u202e\u2066",
    "soft hyphens": "\u00ad" * 6,
    "Hangul fillers": "\u3164\u115f\u1160\uffa0 \u3164",
    "empty Braille": "\u2800" * 6,
    "marks without a letter": "\ufe0f\u034f\u17b4\u17b5\ufe00",
    "tags": "\U000e0041\U000e0042\U000e007f",
    "lines and spaces": " \n\t\u00a0\u2028\u3000\n ",
}


def test_folding_makes_spellings_equal():
    assert fold_text("  Không\tĐẠT ") == "khong dat"
    assert fold_text(unicodedata.normalize("NFD", "Thưởng đột xuất")) == "thuong dot xuat"


@given(st.text())
def test_folding_twice_changes_nothing_more(text):
    assert fold_text(fold_text(text)) == fold_text(text)


def test_a_line_is_kept_in_one_form_without_outer_spaces():
    assert clean_line(unicodedata.normalize("NFD", " Đạt \n"), 10) == "Đạt"


@pytest.mark.parametrize(
    ("text", "kind"),
    [("x" * 11, TextTooLong), ("a\nb", HiddenCharacters), (" ", NothingTyped)],
)
def test_an_empty_long_or_broken_line_is_refused(text, kind):
    with pytest.raises(kind):
        clean_line(text, 10)


@pytest.mark.parametrize("text", UNSEEN.values(), ids=UNSEEN)
def test_a_text_of_which_nothing_is_seen_is_none(text):
    assert not says_something(text)
    with pytest.raises((HiddenCharacters, NothingTyped)):
        clean_line(text, 50)
    with pytest.raises(NothingTyped):
        clean_lines(text)
    with pytest.raises(ReasonNeeded):
        require_reason(text)


def test_longer_texts_keep_their_lines_and_lose_what_nobody_sees():
    typed = "1. Khai mạc\u200b\r\n\n\n\n2.\tBáo cáo\u202e  \n"

    assert clean_lines(typed) == "1. Khai mạc\n\n2. Báo cáo"


def test_a_longer_text_has_its_limit():
    assert len(clean_lines("a" * 5000, 5000)) == 5000
    with pytest.raises(TextTooLong):
        clean_lines("a" * 5001, 5000)


@pytest.mark.parametrize("picture", ["👩‍🏫", "❤️", "👍🏽", "\U0001fa77"])  # the last of 2022
def test_pictures_stay_as_they_were_typed(picture):
    assert clean_lines(f"Cảm ơn {picture}") == f"Cảm ơn {picture}"
    assert clean_lines(picture) == picture


@given(st.text())
def test_cleaning_a_text_is_idempotent(text):
    try:
        read = clean_lines(text)
    except NothingTyped:
        return

    assert clean_lines(read) == read


def test_a_reason_is_a_few_words():
    assert require_reason(" đi công tác ") == "đi công tác"
    with pytest.raises(ReasonNeeded):
        require_reason(" bận ")
    with pytest.raises(WhyNeeded):
        require_reason(" bận ", missing=WhyNeeded)
    with pytest.raises(TextTooLong):
        require_reason("a" * 1001)


async def test_wherever_words_are_asked_for_unseen_ones_are_refused(stage):
    head = await stage.head()
    for asks in (
        "announce.new:1",
        "calendar.theme:1:2026",
        "movement.new:1",
        "people.add:1:1:officer",
    ):
        await presses(head, asks)
        for text in filter(str.strip, UNSEEN.values()):  # the chat itself sends no other
            await head.send(text)

            assert re.search("Chưa có nội dung trả lời|ký tự ẩn", head.card), (asks, text)


@pytest.mark.parametrize(
    ("text", "folded"),
    [
        ("  KHONG \t dat\n", "khong dat"),
        ("Đường ỦY ban đã ngẫm, ặc", "duong uy ban da ngam, ac"),
        ("Façade · Ελλάδα", "facade · ελλαδα"),
        ("a \u0301 b\u00a0c", "a b c"),
    ],
)
def test_folding_removes_the_marks_of_any_script(text, folded):
    assert fold_text(text) == folded
