"""A unit is named by the distinctive words of its name, whatever the cluster's names are."""

import pytest

from handlers.intents.parsing.names import STRANGER, list_namesakes, mark_units
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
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


COMMUNES = ("Riverside Commune", "Hilltop Commune", "Green Valley Commune", "Bay Commune")
MIXED = ("Riverside Commune", "Hilltop Ward", "Department of Finance", "Report Office")
HOSPITALS = ("Bệnh viện Mắt tỉnh Hà Nam", "Bệnh viện Phổi tỉnh Hà Nam", "Sở Y tế tỉnh Hà Nam")


@pytest.mark.parametrize(
    ("names", "text", "numbers"),
    [
        (COMMUNES, "has Riverside submitted?", [1]),
        (COMMUNES, "Hilltop", [2]),
        (COMMUNES, "remind riverside and green valley", [1, 3]),
        (COMMUNES, "remind Bay", [4]),
        (COMMUNES, "bay gio nop duoc chua", []),
        (COMMUNES, "which commune is late?", []),
        (MIXED, "remind hilltop and Finance", [2, 3]),
        (MIXED, "remind Oakwood Ward", []),
        (MIXED, "which department is late?", []),
        (MIXED, "send the report", []),
        (HOSPITALS, "nhắc bên Phổi", [2]),
        (("Xã Đông Sơn", "Xã Nam Sơn", "Xã Tân Phú"), "nhắc anh Nam", []),
    ],
)
def test_the_distinctive_words_may_stand_anywhere_in_a_name(names, text, numbers):
    units = [MemberUnit(number, name, name, frozenset()) for number, name in enumerate(names, 1)]
    sentence = mark_units(Sentence.read(text), units)

    assert sentence.list_values(UNIT) == numbers
    assert sentence.list_values(STRANGER) == []
