"""Drafts as officials type or paste them, and what stays of an article from one to the next."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from models.consultation.refusals import TooManyArticles
from models.consultation.rules.consultation import (
    ARTICLES_AT_MOST,
    append_text,
    apply_proposed_text,
    assign_keys,
    diff_words,
    join_articles,
    read_articles,
    replace_article_text,
)
from models.shared.refusals import NothingTyped

REGULATION = """QUY CHẾ
Chương I
QUY ĐỊNH CHUNG
Điều 1. Phạm vi điều chỉnh
1. Quy chế này quy định hoạt động của Cụm.
2. Áp dụng đối với các đơn vị thành viên.
ĐIỀU 2: Nguyên tắc
a) Tự nguyện;
Chương II
Bình xét
Điều 3. Chấm điểm"""


def labels(articles):
    return [article.label for article in articles]


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        (REGULATION, ["", "Điều 1", "Điều 2", "Điều 3"]),
        ("1. Mục đích\na) Một\nb) Hai\n2) Yêu cầu", ["1", "2"]),
        ("a) Tự nguyện\nb) Bình đẳng", ["a", "b"]),
        ("I. MỤC ĐÍCH\n1. Một\n2. Hai\nII. NỘI DUNG\n1. Ba", ["I.1", "I.2", "II.1"]),
        ("I. Mục đích\n- Một\nII. Nội dung\n- Hai", ["I", "II"]),
        ("Đoạn thứ nhất.\n\nĐoạn thứ hai, 15/11.", ["Đoạn 1", "Đoạn 2"]),
        ("STT\tNội dung\tĐiểm\n1\tChấp hành\t100\n2\tPhong trào\t50", ["1", "2"]),
        ("1. Một\n2. Hai\n1. Ba", ["1", "2", "1 (2)"]),
    ],
)
def test_a_text_is_divided_by_its_highest_numbers(typed, expected):
    articles = read_articles(typed)

    assert labels(articles) == expected
    assert read_articles(join_articles(articles), articles) == articles


def test_headings_stand_above_the_article_that_follows():
    articles = read_articles(REGULATION)

    assert [article.above for article in articles[1:]] == [
        "Chương I\nQUY ĐỊNH CHUNG",
        "",
        "Chương II\nBình xét",
    ]
    assert articles[1].text.endswith("đơn vị thành viên.")


def test_a_text_in_several_messages_is_one():
    cut = REGULATION.index("2. Áp dụng")

    assert append_text(read_articles(REGULATION[:cut]), REGULATION[cut:]) == read_articles(
        REGULATION
    )


def test_an_article_left_out_or_put_in_moves_the_numbers_and_no_keys():
    first = read_articles(REGULATION)
    fewer = replace_article_text(first, first[1].key, "")
    more = replace_article_text(
        fewer, first[2].key, "Nguyên tắc khác\nĐiều 3. Kinh phí\nDo đơn vị bảo đảm"
    )

    assert labels(fewer) == ["", "Điều 1", "Điều 2"]
    assert [article.key for article in fewer] == [first[0].key, first[2].key, first[3].key]
    assert fewer[1].above == "Chương I\nQUY ĐỊNH CHUNG"
    assert labels(more) == ["", "Điều 1", "Điều 2", "Điều 3"]
    assert more[1].key == first[2].key
    assert more[2].key not in {article.key for article in first}


def test_a_pasted_text_keeps_the_articles_that_it_still_has():
    first = read_articles(
        "Điều 1. Cụm hoạt động tự nguyện\nĐiều 2. Nộp bảng điểm trước 15/11\nĐiều 3. Bầu Cụm trưởng"
    )
    after = read_articles(
        "Điều 1. Nộp bảng điểm trước ngày 20/11\nĐiều 2. Kinh phí do cụm trưởng lo\n"
        "Điều 3. Bầu Cụm trưởng",
        first,
    )

    assert [article.key for article in after] == [first[1].key, 4, first[2].key]


def test_an_empty_text_and_too_many_articles_are_refused():
    with pytest.raises(NothingTyped):
        read_articles(" \n ")
    with pytest.raises(NothingTyped):
        append_text(read_articles(REGULATION), " ")
    with pytest.raises(TooManyArticles):
        read_articles("\n".join(f"Điều {n}. Một" for n in range(ARTICLES_AT_MOST + 1)))


def test_proposed_words_stand_below_the_articles_name():
    assert (
        apply_proposed_text("Chấm điểm\nNộp trước 15/11.", "Nộp trước 25/11.")
        == "Chấm điểm\nNộp trước 25/11."
    )
    assert apply_proposed_text("Chấm điểm\nMột.", "Cách chấm điểm\nHai.") == "Cách chấm điểm\nHai."
    assert apply_proposed_text("Nộp trước 15/11.", "Nộp trước 25/11.") == "Nộp trước 25/11."


WORDS = st.lists(st.sampled_from(["Cụm", "nộp", "điểm", "15/11", "bầu"]), min_size=1, max_size=8)


@given(WORDS, WORDS)
def test_both_texts_can_be_read_from_their_pieces(old, new):
    old, new = " ".join(old), " ".join(new)
    all_pieces = diff_words(old, new)

    assert "".join(piece.words for piece in all_pieces if piece.sign != "-").split() == new.split()
    assert "".join(piece.words for piece in all_pieces if piece.sign != "+").split() == old.split()


@given(st.lists(WORDS.map(" ".join), min_size=1, max_size=6), st.randoms())
def test_no_two_articles_have_one_key_and_what_is_unchanged_keeps_its_own(texts, rng):
    first = read_articles("\n".join(f"Điều {n}. {text}" for n, text in enumerate(texts, start=1)))
    mixed = list(first)
    rng.shuffle(mixed)
    after = assign_keys(mixed, first)

    assert len({article.key for article in after}) == len(after)
    texts_of = {article.key: article.text for article in first}
    assert all(texts_of[article.key] == article.text for article in after)
