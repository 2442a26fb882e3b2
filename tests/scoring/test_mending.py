"""A wrong criterion and a paper sheet of the wrong unit are mended where they are seen."""

from decimal import Decimal

import pytest

from models.criteria.rules.item_matching import find_rewordings, match_items
from models.criteria.rules.table import read_table
from models.scoring.actions.sheets.proxy import move_entry
from models.scoring.refusals import ProxyChanged, ProxyForOwnUnit
from models.scoring.tables import Entry, ProxySheet, Sheet, SheetState
from tests.criteria.rules.criteria_tables import sample_document
from tests.scoring.score_table.correcting_helpers import Counted, show
from tests.scoring.sheets.proxy_helpers import Absent
from tests.scoring.way import PeriodDriver
from tests.voting.corrections.repair_helpers import join_deputy

WORDING = "Mức độ hoàn thành nhiệm vụ được giao trong năm, kể cả việc đột xuất"


async def begin_scoring(stage):
    """Let every unit submit; return the head, who is reading the criteria."""
    head = await stage.head()
    PeriodDriver(stage).submit_all()
    await show(head, f"criteria.table:{stage.period().cluster_id}")
    return head


def list_states(stage):
    return {sheet.state for sheet in stage.rows(Sheet)}


@pytest.mark.parametrize(
    ("answer", "answers", "state"),
    [("Vẫn tiêu chí cũ", 8, SheetState.SUBMITTED), ("Tiêu chí mới", 0, SheetState.RETURNED)],
)
async def test_a_criterion_is_reworded_in_five_taps(stage, answer, answers, state):
    head = await begin_scoring(stage)
    hand, before = Counted(head), stage.period().criteria_set_id

    await hand.tap("Sửa I.1.1")
    await head.send(WORDING)
    await hand.tap("Đúng, lưu lại", "Dùng cho")
    assert f"Nay: {WORDING}" in head.card
    await hand.tap(answer)
    assert ("phải nộp lại" in head.card) == (state is SheetState.RETURNED)
    assert stage.period().criteria_set_id == before
    await hand.tap("Đổi sang bảng mới")

    assert hand.taps == 5
    assert stage.period().criteria_set_id != before
    assert len(stage.rows(Entry, code="I.1.1")) == answers
    assert list_states(stage) == {state}


async def test_a_maximum_is_corrected_in_three_taps(stage):
    head = await begin_scoring(stage)
    hand = Counted(head)

    await hand.tap("Sửa I.1.1")
    await head.send("90")
    await hand.tap("Dùng cho")
    assert "Điểm tối đa I.1.1: 100 → 90" in head.card
    await hand.tap("Đổi sang bảng mới")

    assert hand.taps == 3
    assert len(stage.rows(Entry, code="I.1.1")) == 8


async def test_each_of_several_rewordings_can_get_its_own_answer(stage):
    head = await begin_scoring(stage)
    await head.tap("Sửa I.1.1")
    await head.enter(WORDING)
    await Counted(head).tap("▶️", "Sửa nội dung")
    await head.enter("Chỉ tiêu thứ hai, viết lại")

    await Counted(head).tap(
        "Dùng cho", "Chọn từng mục", "Tiêu chí mới", "Vẫn tiêu chí cũ", "Đổi sang"
    )

    assert [len(stage.rows(Entry, code=code)) for code in ("I.1.1", "I.1.2")] == [0, 8]


@pytest.mark.in_ci
def test_a_lengthened_item_is_asked_about_wherever_it_moves_and_another_table_is_not():
    old, document = read_table(sample_document()), sample_document()
    items = document["sections"][0]["children"][0]["children"]
    items[0], items[2] = {**items[2], "code": "I.1.1"}, {**items[0], "code": "I.1.3"}
    items[2]["name_vi"] += " theo kế hoạch của tỉnh"
    new = read_table(document)
    assert find_rewordings(old, new, match_items(old, new)) == [("I.1.1", "I.1.3")]

    for number, item in enumerate(items):
        item["name_vi"] = f"Khác hẳn {number}"
    new = read_table(document)
    assert find_rewordings(old, new, match_items(old, new)) == []


@pytest.mark.by_page_too
async def test_a_paper_sheet_moves_to_the_right_unit_in_four_taps(stage):
    await join_deputy(stage)  # before the review, nobody has to confirm it
    head, way = await stage.head(), Absent(stage)
    way.enter()
    await show(head, f"proxy.units:{way.period_id}")
    hand = Counted(head)

    await hand.tap("Bảo hiểm")
    assert "Đã nhập" in head.card
    assert "Chưa lưu" not in head.card
    await hand.tap("Nhầm đơn vị", "Kho bạc")
    assert "Chưa nộp → 950" in head.card
    await hand.tap("Chuyển bảng điểm")

    assert hand.taps == 4
    assert [row.sheet_id for row in stage.rows(ProxySheet)] == [way.sheet_of("Kho bạc")]
    assert stage.rows(Sheet, id=way.sheet_of("Kho bạc"))[0].points == 950
    assert way.sheet.state is SheetState.DRAFT


@pytest.mark.in_ci
def test_two_mixed_up_paper_sheets_are_exchanged_but_none_becomes_the_heads_own(stage):
    way = Absent(stage)
    first, second = way.sheet_id, way.sheet_of("Kho bạc")

    def move(source, target):
        stage.do(
            lambda session: move_entry(session, way.head(session), source, target, stage.clock())
        )

    with pytest.raises(ProxyChanged):
        move((first, 0), (second, 0))
    way.enter()
    with pytest.raises(ProxyForOwnUnit):
        move((first, 1), (way.sheet_of("Cục Thuế"), 0))
    way.sheet_id = second
    way.enter(I=400)
    move((first, 1), (second, 1))

    points = [stage.rows(Sheet, id=sheet_id)[0].points for sheet_id in (first, second)]
    assert points == [Decimal(400), Decimal(950)]
    with pytest.raises(ProxyChanged):
        move((first, 1), (second, 1))


async def test_a_draft_promises_no_correction_to_a_table_that_is_open(stage):
    head = await stage.head()
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    way.open()
    await show(head, f"criteria.table:{stage.period().cluster_id}")
    await head.tap("Sửa I.1.1")
    await head.send(WORDING)
    await Counted(head).tap("Đúng, lưu lại", "Xong")

    assert "vẫn theo bản khi mở, kể cả câu chữ trong bảng điểm và hồ sơ" in head.card
