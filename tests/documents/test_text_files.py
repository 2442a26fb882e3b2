"""Bytes become the text that was saved, or none at all."""

import string
from random import Random

import pytest

from handlers.documents.text_files import UTF_8, UTF_16, WINDOWS_1258, decode_text
from tests.documents.text_files_helpers import encode_windows_1258

ALPHABETS = [
    string.ascii_letters + string.digits + string.punctuation,
    string.punctuation,
    "0123456789,.%\t\r\n",
    "ĐđưƯơệỄữẵẶ ",
    "e\u0302\u0323\u0301a ",
    "€£§©®±²½–“”…→✓😀",
    "".join(map(chr, range(0x100))),
    "競賽경쟁แข่งขันЖΩ\ufffd",
]
NAMES = [
    "Sở Nội vụ", "Sở Y tế", "UBND xã Mỹ Lộc", "HĐND xã Hòa Bình", "Văn phòng Tỉnh ủy",
    "THUẾ TỈNH ĐẮK LẮK", "Ban Thi đua – Khen thưởng", "Thanh tra", "Nguyễn Thị Quỳnh", "Công an",
]  # fmt: skip


def draw_texts():
    rng = Random(1)  # noqa: S311 - the same texts each time
    for _ in range(400):
        alphabet = "".join(rng.sample(ALPHABETS, rng.randint(1, 3)))
        yield "".join(rng.choices(alphabet, k=rng.choice([1, 2, 3, 8, 30, 200, 3000])))


@pytest.mark.parametrize(
    ("mark", "codec", "encoding"),
    [
        ("", "utf-8", UTF_8),
        ("\ufeff", "utf-8", UTF_8),
        ("\ufeff", "utf-16-le", UTF_16),
        ("\ufeff", "utf-16-be", UTF_16),
    ],
)
def test_any_unicode_text_is_read_unchanged(mark, codec, encoding):
    texts = ["", "Sở Y", "# coding: cp1258\nA=đ", "+/v8", "60\n40\n", "Đi?m", *draw_texts()]

    decoded = [decode_text((mark + text).encode(codec)) for text in texts]

    assert decoded == [(text, encoding) for text in texts]


def test_any_list_in_windows_1258_is_read_with_its_accents_composed():
    rng = Random(1)  # noqa: S311 - the same lists each time
    texts = ["\r\n".join(rng.sample(NAMES, rng.randint(2, 10))) for _ in range(200)]

    decoded = [decode_text(encode_windows_1258(text)) for text in texts]

    assert decoded == [(text, WINDOWS_1258) for text in texts]


@pytest.mark.parametrize(
    "text",
    [
        "Thi đua",
        "Điểm\nCó báo cáo không?\nCó chi không?",
        "Điểm\nhttps://example.vn/open?id=1",
        "Điểm thưởng cho mỗi 100 m² của hãng Müller",
    ],
)
def test_questions_links_and_foreign_words_are_no_loss(text):
    assert decode_text(encode_windows_1258(text)) == (text, WINDOWS_1258)


@pytest.mark.parametrize(
    "content",
    [
        pytest.param("Hà Nội".encode("cp1258", "replace"), id="a lost letter"),
        pytest.param("Sở Tư pháp".encode("cp1258", "replace"), id="a lost last letter"),
        pytest.param("Ủy ban Dân nguyên".encode("cp1258", "replace"), id="a lost first letter"),
        pytest.param(encode_windows_1258("Sở Y tế, Sở N?i vụ"), id="a loss among kept letters"),
        pytest.param("Hòa Bình".encode("cp1252"), id="Western tones"),
        pytest.param("UBND xã An".encode("cp1252"), id="a Western tilde"),
        pytest.param("Së Néi vô\nSë Tµi chÝnh".encode("cp1252"), id="TCVN3"),
        pytest.param("Côc ThuÕ\nThanh tra".encode("cp1252"), id="TCVN3 without signs"),
        pytest.param("Sôû Noäi vuï".encode("cp1252"), id="VNI"),
        pytest.param("Traàn Thu Vaân".encode("cp1252"), id="VNI with Vietnamese letters only"),
        pytest.param("Thi đua tỉnh Hà".encode()[:-1], id="cut UTF-8"),
        pytest.param("Thi đua".encode("utf-16")[:-1], id="cut UTF-16"),
        pytest.param(b"\x81\x8d", id="no encoding"),
    ],
)
def test_a_text_that_would_be_misread_is_not_read(content):
    assert decode_text(content) is None
