"""Lists of figures and `1: 46` pairs are split where a person would split them."""

from random import Random

import pytest

from models.scoring.rules.typed_figures import rewrite_colon_pairs, split_figure_list


@pytest.mark.parametrize(
    ("text", "figures"),
    [
        ("46, 30, 18", ["46", "30", "18"]),
        ("46 30 18.", ["46", "30", "18"]),
        ("8,5, 7;6.25", ["8,5", "7", "6.25"]),
        ("95% 4", ["95%", "4"]),
        ("8,5", []),
        ("46,30,18", []),
        ("46, , 18", []),
        ("46, 30 and 18", []),
        ("1/2 3", []),
    ],
)
def test_a_list_has_only_figures(text, figures):
    assert split_figure_list(text) == figures


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        ("1: 46, 2: 30", "1=46\n2=30"),
        ("1: 8,5, 2: 7", "1=8,5\n2=7"),
        ("I.3.2: 95%\nII.1:4", "I.3.2=95%\nII.1=4"),
        ("1: 46", "1=46"),
    ],
)
def test_a_colon_stands_for_an_equals_sign(text, lines):
    assert rewrite_colon_pairs(text) == lines


@pytest.mark.parametrize("text", ["10:30", "8:00, 14:00", "1: 46, 30", "1: 46,2: 30", "note: 4"])
def test_times_and_other_texts_stay(text):
    assert rewrite_colon_pairs(text) == text


@pytest.mark.parametrize("text", ["10:30", "8:00, 9:00", "1:46 2:30"])
def test_what_may_be_a_time_is_no_pair(text):
    assert rewrite_colon_pairs(text) == text


def test_any_figures_come_back_in_their_order():
    rng = Random(141)  # noqa: S311 - repeatable
    for _ in range(300):
        figures = [
            f"{rng.randrange(100)}{rng.choice(['', ',5', '.25', '%'])}"
            for _ in range(rng.randrange(2, 13))
        ]
        separator = rng.choice([" ", ", ", "; ", ";", "\n", " , "])
        pairs = list(enumerate(figures, 1))

        assert split_figure_list(separator.join(figures)) == figures
        typed = separator.join(f"{number}: {figure}" for number, figure in pairs)
        assert rewrite_colon_pairs(typed) == "\n".join(f"{key}={value}" for key, value in pairs)
