"""The head swaps the criteria table of a running period."""

from decimal import Decimal
from functools import partial

import pytest

from models.criteria.actions import add_version, adopt_version
from models.criteria.rules.answers import Answer
from models.scoring.actions import explanations
from models.scoring.actions.cancelling import undo_return
from models.scoring.actions.criteria_swap import swap_table
from models.scoring.actions.period import return_sheet
from models.scoring.actions.sheets import evidence
from models.scoring.actions.sheets import sheet as sheet_act
from models.scoring.actions.sheets.parts import postpone_item
from models.scoring.actions.sheets.sheet import record_answer
from models.scoring.queries.criteria_swap import plan_swap
from models.scoring.refusals import (
    ReturnStands,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    Appraisal,
    Entry,
    Evidence,
    Exchange,
    Period,
    Sheet,
    SheetState,
)
from models.shared.audit import Audit
from models.shared.refusals import DateInPast
from tests.criteria.rules.criteria_tables import sample_document
from tests.scoring.period_changes.steps import (
    UNIT,
    WHY,
    as_head,
    as_unit,
    find_place,
    from_board,
    november,
    read_sheet,
    was_told,
)
from tests.scoring.periods.board_helpers import line
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.way import PeriodDriver

SWAP = ("Điều chỉnh đợt", "Đổi bảng tiêu chí")


def adopt_table(stage, change):
    """Adopt the sample table with a change to the items I.1.1 to I.1.4; returns its id."""
    document, cluster_id = sample_document(), stage.period().cluster_id
    change(document["sections"][0]["children"][0]["children"])

    def work(session):
        criteria = add_version(session, cluster_id, document, stage.clock())
        adopt_version(session, criteria, stage.clock())
        return criteria.id

    return stage.do(work)


def trade_places(items):
    items[0], items[2] = {**items[2], "code": "I.1.1"}, {**items[0], "code": "I.1.3"}


def replace_first(items):
    items[0]["name_vi"] = "Tỷ lệ giải ngân vốn đầu tư công"


def score_and_appraise(stage):
    """A period in which the unit's I.1.1 has an answer, evidence, an appraisal, an explanation."""
    way = PeriodDriver(stage)
    as_unit(way, evidence.attach_link, way.sheet_of(UNIT), "I.1.1", "https://example.org/a")
    way.submit_all({find_place(way): {"I.1.1": Answer(Decimal(90))}})
    way.close()
    way.appraise_all({find_place(way): {"I.1.1": ("80", WHY)}})
    as_unit(way, explanations.explain_item, way.sheet_of(UNIT), "I.1.1", WHY)
    return way


@pytest.mark.in_ci
@pytest.mark.by_page_too
async def test_all_work_follows_an_item_to_its_new_code(either_stage):
    stage = either_stage
    head, unit, way = await stage.head(), await stage.joins(UNIT), score_and_appraise(stage)
    before, new = read_sheet(way), adopt_table(stage, trade_places)
    await stage.settle()
    await from_board(head, *SWAP, "Đổi sang bảng mới")

    there = {"sheet_id": before.id, "code": "I.1.3"}
    assert stage.period().criteria_set_id == new
    assert read_sheet(way) == before
    assert stage.rows(Entry, **there)[0].answer == {"actual": "90"}
    assert stage.rows(Appraisal, **there)[0].points == 80
    assert stage.rows(Evidence, **there)[0].removed_at is None
    assert stage.rows(Exchange, **there)[0].answered_at is None
    assert was_told(unit, "vẫn được tính là đã nộp")


@pytest.mark.in_ci
async def test_another_item_under_the_same_code_inherits_nothing(stage):
    head, unit, way = await stage.head(), await stage.joins(UNIT), score_and_appraise(stage)
    adopt_table(stage, replace_first)
    await stage.later(days=40)
    await from_board(head, *SWAP)
    await head.tap("Tiêu chí mới")
    assert "bỏ số liệu" in line(head, "I.1.1 Mức hoàn thành")
    assert "8 bảng đã nộp" in head.card
    assert "8 kết quả thẩm định" in head.card

    await head.tap("Đổi sang bảng mới")
    sheet = read_sheet(way)
    assert (sheet.state, sheet.answered) == (SheetState.RETURNED, 31)
    assert not any(stage.rows(table, code="I.1.1") for table in (Entry, Appraisal, Exchange))
    assert stage.rows(Evidence)[0].removed_at is not None
    assert was_told(unit, "kiểm tra và nộp lại")
    with pytest.raises(ReturnStands):
        as_head(way, undo_return, sheet.id)

    way.submit_all()
    way.appraise_all()
    way.open()
    assert (stage.period().stage, read_sheet(way).late_days) == (Stage.REVIEW, 0)


@pytest.mark.in_ci
async def test_only_the_head_swaps_once_and_never_over_work_she_has_not_seen(stage):
    head, unit, way = await stage.head(), await stage.joins(UNIT), PeriodDriver(stage)
    old, new = stage.period().criteria_set_id, adopt_table(stage, replace_first)
    await stage.settle()
    await from_board(head, *SWAP)
    await presses(unit, head.data("Đổi sang bảng mới"))
    as_unit(way, sheet_act.record_answer, way.sheet_of(UNIT), "1", "95", None)
    await head.tap("Đổi sang bảng mới")
    assert stage.period().criteria_set_id == old
    await head.tap("Tiêu chí mới")
    assert "bỏ số liệu" in line(head, "I.1.1")

    press = head.data("Đổi sang bảng mới")
    for _ in range(2):
        await presses(head, press)
    [logged] = stage.rows(Audit, verb="table-swapped", thing=f"period:{way.period_id}")
    assert (logged.old, logged.new) == (old, new)


@pytest.mark.parametrize(
    ("step", "words"), [(PeriodDriver.cross_score, "Đã mở chấm chéo"), (PeriodDriver.open, "bước")]
)
async def test_a_table_stays_once_other_units_have_worked_with_its_points(stage, step, words):
    head, way = await stage.head(), PeriodDriver(stage)
    way.submit_all()
    way.close()
    new = adopt_table(stage, trade_places)
    await stage.settle()
    await from_board(head, *SWAP)
    press = head.data("Đổi sang bảng mới")
    step(way)
    await stage.settle()
    await presses(head, press)
    assert words in head.card
    assert stage.period().criteria_set_id != new


def swap_to_adopted(way, due_at):
    fingerprint = way.stage.do(lambda s: plan_swap(s, s.get(Period, way.period_id)).fingerprint)
    as_head(way, partial(swap_table, same=()), way.period_id, fingerprint, WHY, due_at)


@pytest.mark.in_ci
def test_a_swap_needs_a_deadline_that_lies_ahead(flat):
    way = PeriodDriver(flat)
    new = adopt_table(flat, trade_places)
    with pytest.raises(DateInPast):
        swap_to_adopted(way, flat.clock())

    swap_to_adopted(way, november(30, 17))
    assert flat.period().criteria_set_id == new


@pytest.mark.in_ci
def test_a_postponed_item_stays_postponed_under_its_new_code(flat):
    way = PeriodDriver(flat)
    as_unit(way, postpone_item, way.sheet_of(UNIT), "I.1.1")
    adopt_table(flat, trade_places)

    swap_to_adopted(way, november(30, 17))
    assert read_sheet(way).postponed == ["I.1.3"]


@pytest.mark.in_ci
def test_the_answers_of_an_excused_unit_follow_their_items_too(flat):
    way = PeriodDriver(flat)
    sheet_id = way.sheet_of(UNIT)
    as_unit(way, sheet_act.record_answer, sheet_id, "I.1.1", "95", None)

    def excuse(session):
        session.get_one(Sheet, sheet_id).excused_at = flat.clock()

    flat.do(excuse)
    adopt_table(flat, trade_places)

    swap_to_adopted(way, november(30, 17))
    [entry] = flat.rows(Entry)
    assert (entry.code, Decimal(entry.answer["actual"])) == ("I.1.3", 95)


@pytest.mark.in_ci
async def test_an_answer_that_was_replaced_before_a_swap_loses_its_appraisal(stage):
    head, way = await stage.head(), score_and_appraise(stage)
    sheet_id = way.sheet_of(UNIT)
    as_head(way, return_sheet, sheet_id, WHY, november(30, 17))
    as_unit(way, record_answer, sheet_id, "I.1.1", "100", None)
    adopt_table(stage, trade_places)
    await stage.settle()
    await from_board(head, *SWAP, "Đổi sang bảng mới")

    assert not stage.rows(Appraisal, sheet_id=sheet_id, code="I.1.3")
    assert stage.rows(Appraisal, sheet_id=sheet_id, code="I.1.1")[0].points == 70
