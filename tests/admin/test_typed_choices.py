"""The first cluster's form takes an offered answer by its typed name."""

import pytest

from handlers.home.first_cluster_form import NO_DEPUTY, find_choice, is_greeting
from models.admin.refusals import SeveralOptionsFit

UNITS = {name: name for name in ("Sở Tài chính", "Xã Tân Bình", "Xã Tân Bính")}


@pytest.mark.parametrize(
    ("text", "unit"), [("so tai chinh", "Sở Tài chính"), ("xã tân bính", "Xã Tân Bính")]
)
def test_a_name_needs_diacritics_only_where_they_tell_units_apart(text, unit):
    assert find_choice(text, UNITS) == unit


def test_a_name_that_fits_no_single_unit_is_not_taken():
    assert find_choice("so y te", UNITS) is None
    with pytest.raises(SeveralOptionsFit):
        find_choice("xa tan binh", UNITS)


DEPUTIES = {
    **{name: name for name in ("Cảng Hàng không", "Xã Hòa An", "Xã Hóa An 2", "Water Board")},
    NO_DEPUTY: "No deputy",
}


@pytest.mark.parametrize(
    ("typed", "answer"),
    [
        *((typed, NO_DEPUTY) for typed in ("none", "No.", "no deputy", "we have none", "nobody")),
        *((typed, NO_DEPUTY) for typed in ("không", "khong co", "dạ chưa có ạ", "ko có cụm phó")),
        ("hàng không ạ", "Cảng Hàng không"),
        ("hoà an", "Xã Hòa An"),
        ("xa hoa an", "Xã Hòa An"),
        ("water", "Water Board"),
        *((typed, None) for typed in ("2", "wat", "deputy", "không biết")),
    ],
)
def test_a_deputy_is_named_by_a_part_of_its_name_or_declined(typed, answer):
    assert find_choice(typed, DEPUTIES) == answer


def test_a_part_of_two_names_is_asked_about():
    with pytest.raises(SeveralOptionsFit):
        find_choice("hoa an", DEPUTIES)


def test_a_greeting_is_told_from_a_name():
    greetings = ["Xin chao!", "chào bạn nhé", "alo", "hello bot", "Hi", "Good morning", "👋"]
    names = ["Cụm 1", "Cụm A", "Cụm thi đua", "Khối Nội chính", "Chào Xuân", "Northern cluster"]

    assert [text for text in (*greetings, *names) if is_greeting(text)] == greetings
