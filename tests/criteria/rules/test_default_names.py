import pytest

from models.criteria.rules.default_names import read_names


@pytest.mark.parametrize(
    ("stored", "english"),
    [
        ({"vi": "Bảng tiêu chí năm 2026"}, "Criteria table for 2026"),
        ({"vi": "Các tiêu chí"}, "Criteria"),
        ({"vi": "Các tiêu chí", "en": "Our measures"}, "Our measures"),
        ({"vi": "Bảng tiêu chí năm 2026 của Cụm 7"}, "Bảng tiêu chí năm 2026 của Cụm 7"),
    ],
)
def test_only_a_default_name_is_given_an_english_one(stored, english):
    assert read_names(stored) == (stored["vi"], english)
