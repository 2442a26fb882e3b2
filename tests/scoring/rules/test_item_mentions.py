"""An item's name, an order to open it and a remark on it are told apart."""

from dataclasses import replace
from random import Random
from unicodedata import normalize

import pytest

from models.criteria.rules.spoken_answers import strip_wording
from models.scoring.rules.item_mentions import (
    asks_for_evidence,
    asks_to_open_item,
    counts_evidence,
    drop_evidence_counts,
    is_bare_item_name,
    list_named_items,
)
from models.shared.text import fold_text
from tests.scoring.sheets.pasting_helpers import SHARED_NAME, make_filled_table

ITEMS = make_filled_table(16).table.items
ORDERS = (
    "{}",
    "mục {} ạ",
    "sửa {}",
    "cho tôi xem lại mục {} với",
    "sửa {} vì sai số",
    "edit {}",
    "{} tôi bấm nhầm, cho tôi chấm lại",
    "I got {} wrong, can I go back to it?",
)
REMARKS = (
    "giấy {} mai chị gửi sau",
    "đấy là ảnh {} nhé",
    "để mai sửa {}",
    "{} chưa có",
    "của {}",
    "giấy {} chưa về, chị xem lại",
    "{} thì thôi, mai sửa",
)


@pytest.mark.parametrize("seed", range(10))
def test_only_a_name_or_an_order_opens_an_item_however_it_is_spelt(seed):
    rng = Random(seed)  # noqa: S311 - test data
    item = rng.choice([item for item in ITEMS if not any(map(str.isdigit, item.name_vi))])
    spell = rng.choice((str, str.upper, fold_text, lambda text: normalize("NFD", text)))
    name = rng.choice((item.name_vi, item.code))

    assert [x for x in ORDERS if not asks_to_open_item(spell(x.format(name)), item)] == []
    assert [x for x in REMARKS if asks_to_open_item(spell(x.format(name)), item)] == []


def test_evidence_is_asked_for_without_further_words():
    item = ITEMS[0]

    assert asks_for_evidence(f"gửi minh chứng cho mục {item.code}", item)
    assert not asks_for_evidence(f"minh chứng mục {item.code} mai gửi", item)


def test_an_answer_to_which_item_says_nothing_else():
    assert is_bare_item_name(f"ảnh này của mục {SHARED_NAME} ạ", ITEMS)
    assert not is_bare_item_name(f"không phải {SHARED_NAME}", ITEMS)
    assert not is_bare_item_name("của em ạ", ITEMS)


def test_a_shared_name_lists_several_items():
    assert len(list_named_items(SHARED_NAME, ITEMS)) > 1
    assert list_named_items("trời hôm nay đẹp", ITEMS) == []


def test_only_a_figure_before_photos_counts_them():
    assert counts_evidence("2 ảnh nhé")
    assert not counts_evidence("2 anh nhé")
    assert not counts_evidence("2 hình thức")
    assert not counts_evidence("3 sản phẩm, kèm 2 ảnh")


@pytest.mark.parametrize(
    ("name", "rest"),
    [("Cảnh quan môi trường", "được 4, kèm "), ("Ảnh đăng trên báo", "được 4, kèm 2 ảnh")],
)
def test_a_number_of_photos_stays_only_for_an_item_about_photos(name, rest):
    item = replace(ITEMS[0], name_vi=name)

    assert drop_evidence_counts("được 4, kèm 2 ảnh", item) == rest


@pytest.mark.parametrize(
    ("text", "figures"),
    [
        ("2 anh nhé", "2"),
        ("Dạ 2 chị ạ.", "2"),
        ("95% anh nhe", "95%"),
        ("2 nghen", "2"),
        ("2 ảnh nhé", "2 anh"),
        ("2 anh nhe", "2 anh nhe"),
        ("2 nhà", "2 nha"),
        ("3 chi", "3"),
        ("3 chỉ", "3 chi"),
        ("vắng 2", "vang 2"),
    ],
)
def test_courtesies_are_read_with_their_marks(text, figures):
    assert strip_wording(text) == figures
