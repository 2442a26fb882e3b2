"""Targets and good practices fill in the sheet: bound by the head, taken over by a press alone."""

from dataclasses import replace
from decimal import Decimal
from functools import cache

import pytest

from bot.files.import_export import SAMPLES, read_criteria
from handlers.toolkit.i18n import translator
from models.criteria.rules.items import parse_answer
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.table import read_table
from models.criteria.tables import GoalItem
from models.pledges.rules.agreement import AgreementItem
from models.pledges.rules.goal_items import (
    COMMENDED,
    PRACTICES,
    asks_practices,
    format_practice_answer,
    format_result_answer,
    guess_practice_source,
    share_answer,
)
from models.scoring.tables import Entry, Evidence
from tests.documents.sample_files import picture
from tests.pledges.agreement_helpers import put_up
from tests.pledges.goal_items_helpers import BUDGET
from tests.practices.practice_helpers import tells
from tests.scoring.sheets.sheet_helpers import go_to
from tests.year.calendar_helpers import Year


@cache
def sample():
    """An item of a real table that asks for a result."""
    path = SAMPLES / "criteria" / "co-quan-trung-uong.yaml"
    items = read_table(read_criteria(path, translator("vi"))).items
    return next(sample_item for sample_item in items if sample_item.code == "I.1.1")


def item(unit, target=None):
    """The same, measured in `unit`."""
    return replace(sample(), unit=unit, parameters={"target": Decimal(target)} if target else {})


@pytest.mark.parametrize(
    ("unit", "target", "assigned", "typed"),
    [
        ("%", "100", None, "96"),
        ("%", None, None, "96/100"),
        ("%", "100", "90", None),
        ("cây", None, None, "480/500"),
        ("cây", None, "500", "480"),
        ("cây", "450", None, "480"),
        ("hộ", None, None, None),
    ],
)
def test_a_result_is_typed_as_the_item_asks_for_it(unit, target, assigned, typed):
    trees = AgreementItem("Trồng cây", "cây", "500")
    given = assigned and Decimal(assigned)
    answer = format_result_answer(item(unit, target), given, trees, Decimal(480), Decimal(500))

    assert answer == typed
    if answer is not None:
        assert parse_answer(item(unit, target), answer, given).actual


def test_a_plan_in_per_cent_stays_what_the_result_is_measured_by():
    budget = AgreementItem("Thu ngân sách", "% dự toán", "105")

    assert (
        format_result_answer(item("%", "100"), None, budget, Decimal(96), Decimal(105)) == "96/105"
    )
    assert share_answer(item("%", "100"), None, 8, 9) == "88.89"


# -- by one press ---------------------------------------------------------------------------------


async def test_a_unit_takes_over_its_result_and_what_it_types_later_stays(either_stage):
    stage, year = either_stage, Year(either_stage, 2026)
    head, unit = await put_up(stage, BUDGET), await stage.joins("Kho bạc")
    stage.open_period()
    await head.send("/start")
    await head.tap_data(f"goal.items:{year.at()}")
    assert "Gắn I.1.4 với: Thu ngân sách nhà nước" in head.buttons

    await head.tap_data(f"goal.item:{year.at('I.1.1')}")
    await head.tap("Thu ngân sách")
    assert "I.1.1. Mức hoàn thành kế hoạch, dự toán được giao · Đang gắn với: Thu" in head.card

    await go_to(unit, 1)
    await unit.tap("🎯 Báo kết quả chỉ tiêu trước")
    await unit.enter("13.900 tỷ, theo báo cáo kho bạc")
    await unit.send_photo(picture("PNG"))
    assert not stage.rows(Entry), "nothing is written without a press"

    await unit.tap("Bảng tự chấm điểm")
    await unit.tap("▶️ Bắt đầu từ I.1.1")
    taken = unit.data("🎯 Lấy từ chỉ tiêu: 95,86%")
    await unit.tap("🎯 Lấy từ chỉ tiêu: 95,86%")
    [entry] = stage.rows(Entry)
    assert "→ 95,86/100 điểm" in unit.card
    assert (entry.answer["actual"], entry.note) == ("95.86", "theo báo cáo kho bạc")
    assert [row.code for row in stage.rows(Evidence)] == ["I.1.1"]

    await go_to(unit, 1)
    await unit.send("90")
    await unit.tap("Đúng, lưu")
    await unit.tap_data(f"goal.year:{year.cluster_id}")
    await unit.tap("1. Thu ngân sách")
    await unit.send("14.000")
    assert stage.rows(Entry)[0].answer["actual"] == "90.0"

    await go_to(unit, 1)
    await unit.tap_data(taken)
    assert stage.rows(Entry)[0].answer["actual"] == "90.0", "the target says something else by now"


async def test_the_share_of_the_agreement_that_is_carried_out_is_offered(stage):
    year = Year(stage, 2026)
    head = await put_up(stage, "Chấp hành tốt pháp luật\nHưởng ứng phong trào\nTham gia an sinh")
    stage.open_period()
    await head.send("/start")
    await head.tap_data(f"goal.items:{year.at()}")
    await head.tap("Gắn III.3.3")
    assert stage.rows(GoalItem)[0].goal == "contents"

    await head.tap_data(f"goal.year:{year.cluster_id}")
    for label in ("✅ Đã hoàn thành", "✅ Đã hoàn thành", "Đang thực hiện"):
        await head.tap("▶️ Báo")
        await head.tap(label)
    await go_to(head, 1)
    await head.tap("Phần I")
    await head.tap("Phần II")
    await head.tap("Phần III")
    await head.tap("III.3.3")
    await head.tap("🎯 Lấy từ chỉ tiêu: 66,67%")

    assert stage.rows(Entry)[0].answer["actual"] == "66.67"


# -- good practices -------------------------------------------------------------------------------


def asking(name, kind=RuleKind.COUNT, unit=""):
    """An item of that name and kind."""
    return replace(item(unit), name_vi=name, kind=kind, parameters={"per_unit": Decimal(1)})


@pytest.mark.parametrize(
    ("name", "kind", "likely", "typed"),
    [
        ("Mô hình mới, cách làm hay", RuleKind.COUNT, PRACTICES, "2"),
        ("Có mô hình mới", RuleKind.BINARY, PRACTICES, "1"),
        ("Điển hình tiên tiến được cụm nhân rộng", RuleKind.BONUS, COMMENDED, "2"),
        ("Mô hình được Hội đồng Trung ương phổ biến", RuleKind.BONUS, "", "2"),
        ("Xây dựng mô hình điểm", RuleKind.PROPORTIONAL, PRACTICES, None),
    ],
)
def test_items_that_ask_for_good_practices(name, kind, likely, typed):
    practice_item = asking(name, kind)

    assert asks_practices(practice_item)
    assert guess_practice_source(practice_item) == likely
    assert format_practice_answer(practice_item, None, 2) == typed


def test_other_items_are_no_matter_of_good_practices():
    assert not asks_practices(asking("Phong trào thi đua do tỉnh phát động"))
    assert not asks_practices(asking("Vi phạm mô hình quản lý", RuleKind.DEDUCTION))
    assert (
        format_practice_answer(asking("Mô hình điểm", RuleKind.PROPORTIONAL), Decimal(3), 2) == "2"
    )


async def test_a_unit_takes_over_its_good_practices_with_names_and_pictures(stage):
    year = Year(stage, 2026)
    unit = await tells(stage)
    await unit.tap("Chia sẻ với các đơn vị")
    stage.open_period()
    head = await stage.head()
    await head.tap_data(f"practice.list:{year.cluster_id}")
    await head.tap("Tính vào bảng tự chấm điểm")
    await head.tap("Gắn III.1.4")
    assert "Đã gắn III.1.4 với: Cách làm hay được biểu dương" in head.card

    async def opens():
        await go_to(unit, 1)
        await unit.tap("Phần I")
        await unit.tap("Phần II")
        await unit.tap("Phần III")
        await unit.tap("III.1.4")

    await opens()
    assert not any("Lấy từ cách làm hay" in label for label in unit.buttons)
    await head.tap_data("practice.show:1")
    await head.tap("Biểu dương, phổ biến")
    await opens()
    await unit.tap("💡 Lấy từ cách làm hay: 1")

    [entry] = stage.rows(Entry)
    assert (entry.answer, entry.note) == ({"count": 1}, "Thu thuế tại nhà văn hóa thôn")
    [proof] = stage.rows(Evidence)
    assert proof.size
    await head.tap("Rút lại biểu dương")
    assert stage.rows(Entry)[0].answer == {"count": 1}, "what stands there stays"
