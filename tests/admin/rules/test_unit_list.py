import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from models.admin.rules.unit_list import describe_cluster, make_slug, read_units, split_pasted
from models.people.rules.unit_change import SHORT_NAME_LIMIT
from models.shared.text import has_hidden

NAMES = ["Sở Nội vụ", "Phòng Giao dịch số 2", "Trường Cao đẳng Y tế"]


@pytest.mark.parametrize(
    "text",
    [
        "{}\n{}\n\n{}",
        "{}; {}; {}.",
        "DANH SÁCH\n1. {};\n2) {};\n3/ {}.\nNơi nhận",
        "- {}\n- {}\n• {}",
        "1 {}\n2 {}\n3 {}",
        "1\t{}\n2\t{}\t\n3\t{}\t0912345678",
        "CỤM 5\nSTT\tGhi chú\tTên cơ quan, đơn vị\n1\tmới\t{}\n2\t\t{}\n3\t\t{}\n\t\tTổng cộng",
        "| TT | Đơn vị |\n|---|---|\n| 1 | {} |\n| 2 | {} |\n| 3 | {} |",
        "\ufeff{} (Cụm trưởng)\n{} – Cụm phó\n\u200b {}",
    ],
)
def test_a_list_is_read_in_its_own_shape(text):
    assert [each.name for each in read_units(split_pasted(text.format(*NAMES)))] == NAMES


@pytest.mark.parametrize("headings", ["", "Đơn vị\tHọ và tên\tVai trò\n"])
def test_people_and_offices_are_found_with_or_without_headings(headings):
    text = f"{headings}Sở Y tế\tLê Văn An\tPhó Trưởng khối\nSở Tư pháp\t\tTrưởng Khối"

    found = [(each.person, each.office) for each in read_units(split_pasted(text))]

    assert found == [("Lê Văn An", "deputy"), ("", "head")]


def test_long_names_that_begin_alike_get_short_names_that_differ():
    names = [f"Trung tâm Y tế khu vực {each}" for each in ("Hoằng Hóa", "Quảng Xương")]
    names += ["Ủy ban nhân dân xã Thọ Xuân", "Kho bạc Nhà nước tỉnh Thanh Hóa"]
    names += ["Sở Nông nghiệp và Môi trường"]

    assert [each.short_name for each in read_units([[name] for name in names])] == [
        "…Y tế khu vực Hoằng Hóa",
        "…tế khu vực Quảng Xương",
        "UBND xã Thọ Xuân",
        "Kho bạc Nhà nước",
        "Sở NN&MT",
    ]


def test_a_name_gives_code_kind_and_number():
    assert make_slug("Cụm thi đua số 10") == "cum-thi-dua-so-10"
    assert describe_cluster("Cụm số 10") == {"kind": "cum", "number": 10, "short_name": "CTĐ10"}
    assert describe_cluster("Khối Nội chính 2026")["short_name"] == "KTĐ"


@settings(derandomize=True, max_examples=150)
@given(st.text(st.sampled_from("\n\t|;.-( 1aĐố\0\u200b") | st.characters(), max_size=200))
def test_any_text_gives_clean_names(text):
    for each in read_units(split_pasted(text)):
        assert any(map(str.isalpha, each.name))
        assert not has_hidden(each.name)
        assert len(each.short_name) <= SHORT_NAME_LIMIT
