"""Prices, levels, caps and grades in their usual wording; anything else stays words."""

import pytest

from models.criteria.rules.items import compute_item_points, parse_answer
from models.criteria.rules.table import read_table
from tests.criteria.rules.own_rows import HEADINGS, PARTS, TOTAL, find, list_unused, read, shape


def score(data, answers):
    """The points that typed answers earn together."""
    items = {code: read_table(data).get_item(code) for code in answers}
    return sum(
        compute_item_points(x, parse_answer(x, answers[code])).points for code, x in items.items()
    )


def read_item(rows):
    """The document of a table whose item I.1 is given."""
    return read(HEADINGS, rows, "2 | Kế hoạch năm | 50\n3 | Điển hình | 20")


def test_columns_of_bonus_and_deduction_price_the_item_above():
    data = read("""
        STT | Tiêu chuẩn | Điểm | |
        | | Chuẩn | Thưởng | Trừ
        1 | Chuyên môn | 60
        1.1 | Kiểm tra | 40
        1.1.1 | Mỗi cuộc bị bỏ | | | -4
        1.1.2 | Mỗi cuộc làm thêm | | +1
        | Ghi chú: điểm trừ mục 1.1 không quá 8 điểm
        1.2 | Trả lời kiến nghị | 20
        1.2.1 | Mỗi lần muộn | | | - 0,5
        2 | Phong trào | 40
        2.1 | Dự họp | 40 | | 7
        2.1.1 | Mỗi lần vắng | | | 2
    """)

    assert shape(data) == [[40, 20], [40]]
    assert score(data, {"1.1": "1", "DT.1.1.2": "3", "1.2": "2", "2.1": "1"}) == 96
    assert score(data, {"1.1": "5", "DT.1.1.2": "30"}) == 32 + 30
    assert list_unused(data, "number") == [("Điểm trừ: Dự họp", 7)]


@pytest.mark.parametrize(("named", "points"), [("1", 20), ("II", 18)])
def test_a_note_caps_the_deductions_of_the_item_that_it_names(named, points):
    data = read_item(f"""
        1 | Báo cáo | 30
        | Mỗi lần gửi muộn trừ 2 điểm
        | Mỗi lần sai mẫu trừ 1 điểm
        | Ghi chú: điểm trừ ở mục {named} cộng lại không quá 10 điểm
    """)

    assert (shape(data), "deductions" in data) == ([[30, 50, 20]], False)
    assert score(data, {"I.1": "6 0"}) == points


@pytest.mark.parametrize(
    "levels",
    [
        " | 30\n| Từ một nửa trở lên: 30\n| Dưới một nửa: 15\n| Không làm: 0",
        "¶- Đủ thì điểm đánh giá là 30.¶- Thiếu thì điểm đánh giá là 15.¶- Bỏ thì 0 điểm. | 30",
        "¶Đủ thì đạt điểm tối đa; thiếu được 15 điểm; bỏ thì không được điểm | 30",
        " | 30\na | Không họp | 0\nb | Họp thiếu | 15\nc | Họp đủ | 30",
        " |\n- | Tốt | 30\n- | Khá | 15\n- | Yếu | 0",
        " | 30\n| Từ 80 điểm trở lên: 30 điểm\n| Từ 50 điểm: 15 điểm\n| Dưới 50 điểm: 0 điểm",
    ],
)
def test_levels_are_read_in_their_usual_wordings(levels):
    item = find(read_item(f"1 | Giao ban{levels}"), "I.1")

    assert (item["name_vi"], [x["points"] for x in item["tiers"]]) == ("Giao ban", [30, 15, 0])


@pytest.mark.parametrize(
    ("rule", "kept"),
    [
        ("- | Xong hết | 21-30\n- | Xong phần lớn | 10-<21\n- | Xong ít | <10", "10-<21"),
        ("| Đủ: 30\n| Thiếu thì tính theo công thức b/a\n| Bỏ: 0", "công thức b/a"),
        ("| Mỗi lần muộn trừ 1 điểm\n| Bỏ họp trừ 50% số điểm", "trừ 1 điểm"),
        ("| Mỗi kỳ họp thêm cộng 2 điểm", "cộng 2 điểm"),
        ("- | Từ 12 kỳ | 30\n- | Từ 9 đến 11 kỳ | 20", "11 kỳ: 20 điểm"),
    ],
)
def test_a_rule_that_is_not_wholly_understood_keeps_its_words_and_takes_free_points(rule, kept):
    item = find(read_item(f"1 | Giao ban | 30\n{rule}"), "I.1")

    assert (item["kind"], item["max"]) == ("points", 30)
    assert item["name_vi"].startswith("Giao ban (")
    assert kept in item["name_vi"]


def test_a_bonus_has_its_price_in_words_and_its_cap_in_the_column():
    bonus = """
        III | Điểm cộng | 6
        1 | Sáng kiến¶Mỗi sáng kiến được cộng 0,5 điểm; tối đa 2 điểm. | 2
        2 | Mô hình¶Mỗi mô hình được cộng 1 điểm; tối đa 4 điểm. | 4
    """
    data = read(HEADINGS, PARTS, TOTAL, bonus)

    assert score(data, {"III.1": "1", "III.2": "1"}) == 1.5
    assert score(data, {"III.1": "9", "III.2": "9"}) == data["bonus"]["max"] == 6


def test_a_bonus_may_have_levels_and_no_cap():
    bonus = "III | Điểm thưởng |\n1 | Hội thi |\n- | Giải nhất | 3\n- | Giải nhì | 2"
    data = read(HEADINGS, PARTS, bonus, "2 | Bài đăng báo | 1 điểm/bài")

    assert "max" not in data["bonus"]
    assert score(data, {"III.1": "giải nhì", "III.2": "200"}) == 202


def test_bonus_and_deductions_may_be_paragraphs_below_the_table():
    below = "Điểm thưởng (tối đa 5 điểm)\n- Mỗi mô hình cộng 2 điểm\nĐiểm trừ:\n- Mỗi vụ trừ 3 điểm"
    data = read(HEADINGS, PARTS, TOTAL, below)

    assert (score(data, {"DT.1": "4"}), find(data, "TR.1")["per_unit"]) == (5, 3)


def test_a_total_may_include_the_cap_of_the_bonus():
    bonus = "III | Điểm thưởng | 10\n1 | Huân chương | 8\n2 | Bằng khen | 5\n| Tổng cộng | 110"
    data = read(HEADINGS, PARTS, bonus)

    assert (data["scale"]["base_max"], data["bonus"]["max"]) == (100, 10)
    assert list_unused(data, "number") == [("Tổng kể cả điểm thưởng", 110)]


@pytest.mark.parametrize("total", [TOTAL, ""])
@pytest.mark.parametrize(
    "grades",
    [
        "Tự xếp loại:\nTốt¶Từ 90 điểm trở lên | Khá¶Từ 70 đến¶dưới 90 điểm | Yếu¶Dưới 70 điểm",
        "- Từ 90 đến 100 điểm: xếp loại tốt\n- Từ 70 đến 89 điểm: khá\n- Dưới 70 điểm: yếu",
        "Xếp loại: Tốt (90-100 điểm); Khá (70-89 điểm); Yếu (dưới 70 điểm).",
        "III | Xếp loại |\n1 | Tốt | 90-100\n2 | Khá | 70-89\n3 | Yếu | <70",
        "Kết quả\nTT | Loại | Điểm\n1 | Tốt | 90-100\n2 | Khá | 70-89\n3 | Yếu | <70",
    ],
)
def test_the_files_own_grades_are_taken(grades, total):
    data = read(HEADINGS, PARTS, total, grades)
    bands = [(band["vi"], band["min_total"]) for band in data["grades"]["bands"]]

    assert bands == [("Tốt", 90), ("Khá", 70), ("Yếu", 0)]
    assert data["origins"]["grades"] == "file"
    assert find(data, "II.2")["name_vi"] == "Nhân rộng điển hình"


@pytest.mark.parametrize(
    "text",
    [
        "Đơn vị dẫn đầu nhận Cờ thi đua nếu có từ 70% số phiếu trở lên.",
        "Tốt: 90-100 điểm; Bình thường: 70-89 điểm; Yếu: dưới 70 điểm",
    ],
)
def test_rules_that_are_not_read_are_reported_and_not_attributed_to_the_file(text):
    data = read(HEADINGS, PARTS, TOTAL, text)

    assert list_unused(data, "paragraph") == [(text, None)]
    assert set(data["origins"].values()) == {"default"}
