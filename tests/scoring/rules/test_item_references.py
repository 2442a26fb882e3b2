"""A text means the same item in a sentence, in a caption and as the answer to “Which item?”."""

import json
from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from handlers.scoring.sheets.loading import find_named_item
from models.criteria.queries import parse_stored_table
from models.criteria.rules.answers import NOTE_LIMIT
from models.scoring.refusals import UnknownItem
from models.scoring.rules.captions import (
    count_first_subject,
    find_captioned_item,
    has_reservation,
    list_caption_items,
    read_coded_caption,
)
from models.scoring.rules.clauses import read_clauses
from tests.scoring.sheets.filled_tables import own_document

TABLE = parse_stored_table(json.dumps(own_document()))
WORDS = ["mục", "phần", "II", "2", "2.1", "I.1", "theo", "báo cáo", "số", "45/BC", ":", "\n", "ảnh"]


def list_codes(caption):
    return [item.code for item in list_caption_items(caption, TABLE)]


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("mục 2 phần II", "II.2"),
        ("phần 3, mục 2", "III.2"),
        ("mục 2.1", "I.2.1"),
        ("tiêu chí II.1", "II.1"),
        ("II2", "II.2"),
        *((item.name_vi, item.code) for item in TABLE.table.items[1:4]),
    ],
)
def test_all_readers_find_the_same_item(text, code):
    assert read_clauses(f"{text} được 5", TABLE)[0].item.code == code
    assert list_codes(text) == [code]
    assert find_named_item(TABLE, text).code == code


def test_a_number_that_several_parts_have_is_that_of_the_part_in_view():
    assert list_codes("mục 1") == ["I.1", "II.1", "III.1"]

    beside = TABLE.number_of["III.2"]
    assert [item.code for item in read_coded_caption("mục 1", TABLE, beside).items] == ["III.1"]


@pytest.mark.parametrize(
    "pattern",
    [
        "Báo cáo số 45/BC-UBND về {name}",
        "bảng tự chấm điểm {name} đã ký",
        "không phải {name}",
        "cái này không liên quan đến {name}",
        "Chưa có ảnh {name}, gửi tạm cái này",
        "{name} thì mai chị gửi, đây là ảnh họp dân",
        "theo mục {code} của hướng dẫn",
        "2.1 tỷ đồng",
    ],
)
def test_a_title_a_denial_a_citation_and_an_amount_name_no_item(pattern):
    item = TABLE.items["II.1"]

    assert list_codes(f"ảnh {item.name_vi}") == ["II.1"]
    assert list_codes(pattern.format(name=item.name_vi.lower(), code=item.code)) == []


@pytest.mark.parametrize(
    ("captions", "count"),
    [
        (["", "lễ ra quân", "trang 2", "Lễ ra quân", "hội thi", ""], 4),
        (["", ""], 2),
        (["hội thi", "lễ ra quân"], 1),
    ],
)
def test_files_belong_together_until_a_caption_has_other_words(captions, count):
    assert count_first_subject(captions) == count


@settings(max_examples=150, derandomize=True, deadline=None)
@given(st.lists(st.sampled_from(WORDS) | st.text(max_size=5), max_size=8).map(" ".join))
def test_any_caption_is_read_without_an_error(caption):
    coded = read_coded_caption(caption, TABLE, 1)

    assert set(list_codes(caption)) <= TABLE.items.keys()
    assert len(coded.description if coded else "") <= NOTE_LIMIT


def test_a_denied_item_is_not_the_answer_to_which_item():
    with pytest.raises(UnknownItem):
        find_named_item(TABLE, f"không phải {TABLE.items['II.1'].name_vi.lower()}")


def test_an_item_whose_name_has_a_negation_can_still_be_denied():
    item = replace(TABLE.items["II.1"], name_vi="Không để xảy ra tai nạn lao động")

    assert not has_reservation("không để xảy ra tai nạn lao động", item)
    assert has_reservation("ảnh này không phải tai nạn lao động", item)


def make_table(*names):
    """Return a table whose items I.1, I.2, … have these names."""
    items = [
        {"code": f"I.{number}", "name_vi": name, "max": 10, "kind": "points"}
        for number, name in enumerate(names, start=1)
    ]
    total = 10 * len(names)
    part = {"code": "I", "name_vi": "Nhiệm vụ", "max": total, "kind": "group", "children": items}
    document = own_document() | {"scale": {"base_max": total}, "sections": [part]}
    return parse_stored_table(json.dumps(document))


NAMED = make_table(
    "Bảo hiểm y tế toàn dân",
    "Phổ cập giáo dục",
    "Báo cáo quyết toán gửi kho bạc đúng hạn (mỗi báo cáo chậm trừ 1 điểm)",
    "Sản phẩm OCOP được công nhận",
    "Chuyển đổi số",
    "Tuyển quân",
    "Health insurance coverage",
)


@pytest.mark.parametrize(
    ("caption", "code"),
    [
        ("Thẻ bảo hiểm xe máy của anh", "I.1"),
        ("the bao hiem xe may", "I.1"),
        ("Phòng Giáo dục gửi giấy mời", "I.2"),
        ("Ra kho bạc rút tiền", "I.3"),
        ("Trường được công nhận đạt chuẩn", "I.4"),
        ("my car insurance card", "I.7"),
    ],
)
def test_one_term_beside_another_subject_only_offers_its_item(caption, code):
    assert [item.code for item in list_caption_items(caption, NAMED)] == [code]
    assert find_captioned_item(caption, NAMED) is None


@pytest.mark.parametrize(
    ("caption", "code"),
    [
        ("bảo hiểm", "I.1"),
        ("Em gửi ảnh minh chứng về bảo hiểm ạ", "I.1"),
        ("Phát thẻ bảo hiểm y tế cho các cụ", "I.1"),
        ("phat the BHYT cho nguoi cao tuoi", "I.1"),
        ("giáo dục 15 điểm", "I.2"),
        ("Giấy mời họp, mục I.2 nhé", "I.2"),
        ("Mật ong OCOP 3 sao", "I.4"),
        ("Lớp tập huấn chuyển đổi số", "I.5"),
        ("Lễ tuyển quân đầu năm", "I.6"),
        ("photo of insurance", "I.7"),
        ("health insurance cards for the elderly", "I.7"),
    ],
)
def test_a_term_alone_a_longer_name_and_initials_name_their_item(caption, code):
    assert find_captioned_item(caption, NAMED).code == code
