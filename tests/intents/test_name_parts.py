"""A unit is named by the distinctive words of its name, whatever the cluster's names are."""

import pytest

from handlers.intents.definitions import UNIT
from handlers.intents.parsing.names import STRANGER, list_namesakes, mark_units
from handlers.intents.parsing.sentence import Sentence
from models.people.queries.members import MemberUnit

NAMES = (
    "Trường THCS Lê Lợi",
    "Trường THCS Tân Phú",
    "Trường THCS Thống Nhất",
    "Trường THCS Hòa Bình",
    "Trường Tiểu học Hòa Bình",
    "Trường Mầm non Kim Chi",
    "Bệnh viện Sản Nhi",
    "Bệnh viện Đa khoa tỉnh",
    "Bệnh viện Y học cổ truyền",
    "Bệnh viện Mắt",
    "Sở Giáo dục và Đào tạo",
    "Sở Y tế",
)
UNITS = [MemberUnit(number, name, name, frozenset()) for number, name in enumerate(NAMES, 1)]


def list_named(text):
    return [
        NAMES[number - 1] for number in mark_units(Sentence.read(text), UNITS).list_values(UNIT)
    ]


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("không, chỉ Tân Phú thôi", "Trường THCS Tân Phú"),
        ("tan phu", "Trường THCS Tân Phú"),
        ("truong le loi nop chua", "Trường THCS Lê Lợi"),
        ("nhắc Kim Chi", "Trường Mầm non Kim Chi"),
        ("tiểu học Hoà Bình nộp chưa", "Trường Tiểu học Hòa Bình"),
        ("nhắc Thống Nhất", "Trường THCS Thống Nhất"),
        ("xem Sản Nhi trước", "Bệnh viện Sản Nhi"),
        ("Đa khoa tỉnh mục hài lòng chỉ 87%", "Bệnh viện Đa khoa tỉnh"),
        ("ben da khoa nop chua", "Bệnh viện Đa khoa tỉnh"),
        ("y hoc co truyen", "Bệnh viện Y học cổ truyền"),
        ("bên Mắt nộp chưa", "Bệnh viện Mắt"),
    ],
)
def test_a_distinctive_part_names_its_unit(text, name):
    assert list_named(text) == [name]


@pytest.mark.parametrize(
    "text",
    ["thống nhất bảng điểm", "Mất mạng rồi", "bi mat diem", "mục đào tạo", "trường nào chưa nộp"],
)
def test_everyday_words_name_no_unit(text):
    assert list_named(text) == []


def test_a_part_of_two_names_is_neither_unit():
    sentence = mark_units(Sentence.read("nhắc Hòa Bình"), UNITS)

    assert sentence.list_values(UNIT) == []
    assert sentence.list_values(STRANGER) == ["Hòa Bình"]
    assert list_namesakes("Hòa Bình", UNITS) == (4, 5)


def test_a_whole_short_name_is_its_unit_although_another_begins_with_it():
    names = enumerate(("Mỹ An", "Mỹ An Hưng", "Tân Phú"), 1)
    units = [MemberUnit(number, f"UBND xã {name}", name, frozenset()) for number, name in names]

    assert mark_units(Sentence.read("Mỹ An Hưng với Mỹ An"), units).list_values(UNIT) == [2, 1]
