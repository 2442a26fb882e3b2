"""A typed total goes to the unit that was meant, or the whole text is refused with its cause."""

from datetime import date
from random import Random

import pytest

from handlers.intents.parsing.unit_totals import parse_unit_totals
from models.people.queries.members import MemberUnit
from models.scoring.refusals import (
    NameFitsNone,
    NameFitsSeveral,
    OneDayNeeded,
    OneTotalNeeded,
    TotalsNeeded,
    UnitNamedTwice,
)
from models.shared.refusals import DateInFuture, Refusal
from models.shared.text import fold_text

TODAY = date(2027, 7, 1)
NAMES = (
    ("Kho bạc Nhà nước tỉnh", "Kho bạc"),
    ("Bảo hiểm xã hội tỉnh", "BHXH"),
    ("Sở Ngoại vụ", "Ngoại vụ"),
    ("UBND phường 1", "Phường 1"),
    ("UBND phường 10", "Phường 10"),
    ("Trường THPT số 2", "THPT số 2"),
    ("Trường THPT Hậu Lộc", "Hậu Lộc"),
    ("Trường THPT Hậu Lộc 2", "Hậu Lộc 2"),
    ("UBND xã An Hòa", "An Hòa"),
    ("UBND xã An Hòa Tây", "An Hòa Tây"),
    ("UBND xã Đông Sơn", "Đông Sơn"),
    ("UBND xã Đồng Sơn", "Đồng Sơn"),
    ("Sở Văn hóa, Thể thao và Du lịch", "Văn hóa"),
    ("Trường Tiểu học Tân Phú", "Tiểu học Tân Phú"),
    ("Trường THCS Tân Phú", "THCS Tân Phú"),
    ("Trung tâm Cấp cứu 115", "Cấp cứu 115"),
)
UNITS = [MemberUnit(number, *names, frozenset()) for number, names in enumerate(NAMES, 1)]
FIGURES = ("925", "915,5", "87.25", "1000", "95", "10", "115", "2")


def read(text):
    totals = parse_unit_totals(text, UNITS, TODAY)
    return [(NAMES[total.unit_id - 1][1], total.figure) for total in totals]


@pytest.mark.parametrize(
    ("text", "pairs"),
    [
        ("BHXH 925, Ngoại vụ 920", [("BHXH", "925"), ("Ngoại vụ", "920")]),
        ("bhxh 925 ngoai vu 920đ nhé", [("BHXH", "925"), ("Ngoại vụ", "920")]),
        ("1. Kho bạc - 915 điểm\n2. BHXH = 9.5", [("Kho bạc", "915"), ("BHXH", "9.5")]),
        ("BHXH là 88 chứ không phải 86, Kho bạc 90", [("BHXH", "88"), ("Kho bạc", "90")]),
        ("nhập thay BHXH 93", [("BHXH", "93")]),
        ("Phường 1 925 và Phường 10 10", [("Phường 1", "925"), ("Phường 10", "10")]),
        ("Phường 1:925,Phường 10:900", [("Phường 1", "925"), ("Phường 10", "900")]),
        ("Trường THPT số 2: 915,5", [("THPT số 2", "915,5")]),
        ("Hậu Lộc 2 90; Hậu Lộc 91", [("Hậu Lộc 2", "90"), ("Hậu Lộc", "91")]),
        ("Hậu Lộc 2, 95; Hậu Lộc 92,5", [("Hậu Lộc 2", "95"), ("Hậu Lộc", "92,5")]),
        ("Hậu Lộc: 2,95", [("Hậu Lộc", "2,95")]),
        ("xã An Hòa 90, An Hòa Tây 91", [("An Hòa", "90"), ("An Hòa Tây", "91")]),
        ("Đồng Sơn 90, Đông Sơn 91", [("Đồng Sơn", "90"), ("Đông Sơn", "91")]),
        ("Sở Văn hóa, Thể thao và Du lịch 930", [("Văn hóa", "930")]),
        ("nhầm, sửa Kho bạc thành 95", [("Kho bạc", "95")]),
        ("Kho bạc 95%", [("Kho bạc", "95%")]),
    ],
)
def test_names_are_paired_with_their_totals(text, pairs):
    assert read(text) == pairs


@pytest.mark.parametrize(
    ("text", "days"),
    [
        ("BHXH 925, Kho bạc 915", [None, None]),
        ("BHXH 925, Kho bạc 915, nhận 29/6", [29, 29]),
        ("nhận ngày 29.6: BHXH 925, Kho bạc 915", [29, 29]),
        ("BHXH 925, Kho bạc 915 (hôm qua)", [30, 30]),
        ("BHXH 925 nộp 28/6\nKho bạc 915 ngày 10 tháng 6", [28, 10]),
    ],
)
def test_a_day_is_that_of_all_units_unless_each_has_its_own(text, days):
    totals = parse_unit_totals(text, UNITS, TODAY)

    assert [total.day for total in totals] == [day and date(2027, 6, day) for day in days]


@pytest.mark.parametrize(
    ("text", "refusal"),
    [
        ("925", TotalsNeeded),
        ("1 925", TotalsNeeded),
        ("925 BHXH, 920 Kho bạc", TotalsNeeded),
        ("BHXH, Kho bạc 915", OneTotalNeeded),
        ("BHXH 925, Kho bạc", OneTotalNeeded),
        ("BHXH 925 920", OneTotalNeeded),
        ("Hậu Lộc 2, Kho bạc 915", OneTotalNeeded),
        ("Hậu Lộc 3 915", OneTotalNeeded),
        ("Kho bạc, Phường 15", NameFitsNone),
        ("An Hòa Đông 900", NameFitsNone),
        ("BHXH 925, Sở Y tế 900", NameFitsNone),
        ("Tân Phú 900", NameFitsSeveral),
        ("Hậu Lộc 2,95", NameFitsSeveral),
        ("BHXH 925, hau loc 2.95,5", NameFitsSeveral),
        ("dong son 900", NameFitsSeveral),
        ("BHXH 925, Bảo hiểm 920", UnitNamedTwice),
        ("BHXH 925, nhận 2/7", DateInFuture),
        ("28/6 BHXH 925, 29/6 Kho bạc 915", OneDayNeeded),
    ],
)
def test_an_unclear_text_is_refused_whole(text, refusal):
    with pytest.raises(refusal):
        read(text)


def write_totals(random, pairs, spellings):
    between = random.choice([", ", "; ", "\n", " ", " và "])
    joint = random.choice([" ", ": ", " - ", "="])
    spell = random.choice(spellings)
    return between.join(
        joint.join(filter(None, (spell(random.choice(names)), figure))) for names, figure in pairs
    )


def test_names_as_they_are_written_are_always_read():
    random = Random(1)  # noqa: S311 - seeded
    for _ in range(150):
        pairs = [(names, random.choice(FIGURES[:5])) for names in random.sample(NAMES, 4)]
        text = write_totals(random, pairs, [str])

        assert read(text) == [(names[1], figure) for names, figure in pairs], text


@pytest.mark.in_ci
def test_no_total_lands_on_another_unit():
    random = Random(2)  # noqa: S311 - seeded
    strangers = [(name, name) for name in ("Phường 7", "Hậu Lộc 4", "An Hòa Đông", "Sở Y tế")]
    causes = set()
    read_count = 0
    for _ in range(400):
        pairs = [(names, random.choice(FIGURES)) for names in random.sample(NAMES, 3)]
        slips = [(random.choice(strangers), "900"), (random.choice(NAMES), ""), pairs[0]]
        if random.choice([True, False]):
            pairs.insert(random.randrange(4), random.choice(slips))
        text = write_totals(random, pairs, [str, str.lower, str.upper, fold_text])
        try:
            found = read(text)
        except Refusal as refusal:
            causes.add(type(refusal))
        else:
            assert found == [(names[1], figure) for names, figure in pairs], text
            read_count += 1

    assert read_count > 120
    assert causes == {NameFitsNone, NameFitsSeveral, OneTotalNeeded, UnitNamedTwice}
