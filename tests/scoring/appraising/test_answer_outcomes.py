"""The points before and after decide whether an explanation or an objection is accepted."""

from decimal import Decimal

import pytest

from models.criteria.rules.answers import Answer
from models.scoring.actions import appraisal, explanations
from models.scoring.actions.score_table import correcting, review
from models.scoring.queries.score_table.ranking import load_objections
from models.scoring.tables import Agreed, Appraisal, Exchange, Reopening
from models.voting.tables import MotionState
from tests.page.scoring.worksheet import Worksheet
from tests.page.visitor import Visitor, served
from tests.scoring.appraising.appraisal_helpers import DECLARED, PLACE, UNIT, rows, to_item
from tests.scoring.appraising.explaining_helpers import CHANGES, explains, told
from tests.scoring.period_changes.steps import (
    WHY,
    as_deputy,
    as_head,
    as_unit,
    from_board,
    was_told,
)
from tests.scoring.score_table.agreeing_helpers import under_review
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.short_table_helpers import COMPUTED, PLAIN, start_appraisal, start_review
from tests.scoring.way import PeriodDriver
from tests.voting.corrections.table_votes_helpers import Review
from tests.zalo.zalo_chat_helpers import join_without_page, notified


def explain_cut(stage, code, appraised):
    way = start_appraisal(stage)
    way.appraise_all({way.place: {code: (appraised, WHY)}})
    way.do(way.unit, explanations.explain_item, code, WHY)
    return way


@pytest.mark.parametrize(
    ("code", "appraised", "typed", "is_accepted", "points", "version"),
    [
        (PLAIN, "20", "30", True, "30", 2),
        (PLAIN, "20", "25", True, "25", 2),
        (PLAIN, "20", "20,0", False, "20", 1),
        (PLAIN, "20", "", False, "20", 1),
        (PLAIN, "20", "12", False, "12", 2),
        (COMPUTED, "55", "60", True, "45", 2),
        (COMPUTED, "55", "55,0", False, "37.5", 1),
        (COMPUTED, "55", "50", False, "30", 2),
    ],
)
def test_an_explanation_is_accepted_only_if_the_points_rise(
    flat, code, appraised, typed, is_accepted, points, version
):
    way = explain_cut(flat, code, appraised)
    as_head(way, explanations.answer_explanation, 1, typed, "đã xem lại hồ sơ")

    assert flat.rows(Exchange)[0].accepted is is_accepted
    assert way.standing.points[code] == Decimal(points)
    assert flat.rows(Appraisal, sheet_id=way.sheet_id, code=code)[0].version == version
    way.open()  # the answer has told the unit, so nothing is left to send


@pytest.mark.parametrize(
    ("code", "appraised", "typed", "answer", "reason"),
    [
        (PLAIN, "20", "25", "đã có sổ", f"{WHY} → đã có sổ"),
        (PLAIN, "20", "12", "sổ ghi sai", f"{WHY} → sổ ghi sai"),
        (PLAIN, "20", "25", f"{WHY}, nay đã có sổ", f"{WHY}, nay đã có sổ"),
        (PLAIN, "20", "25", "a" * 1000, f"{WHY} → {'a' * 1000}"[:999] + "…"),
        (PLAIN, "20", "20", "đã xem sổ", WHY),
        (PLAIN, "20", "30", "đã có sổ", ""),
        (PLAIN, "20", "35", "đã có sổ", "đã có sổ"),
        (COMPUTED, "50", "55", "đã có sổ", f"{WHY} → đã có sổ"),
    ],
    ids=range(8),
)
def test_a_cut_that_remains_keeps_its_reason(flat, code, appraised, typed, answer, reason):
    way = explain_cut(flat, code, appraised)
    as_head(way, explanations.answer_explanation, 1, typed, answer)

    assert flat.rows(Appraisal, sheet_id=way.sheet_id, code=code)[0].reason == reason
    assert flat.rows(Exchange)[0].answer == answer


def test_a_change_that_answers_the_explanation_keeps_the_reason_too(flat):
    way = explain_cut(flat, PLAIN, "20")
    way.do(way.head, appraisal.change_item, PLAIN, "25", "đã có sổ", None)

    [row] = flat.rows(Appraisal, sheet_id=way.sheet_id, code=PLAIN)
    assert (row.reason, flat.rows(Exchange)[0].answer) == (f"{WHY} → đã có sổ", "đã có sổ")


@pytest.mark.parametrize(
    ("code", "table", "cut", "typed", "reason"),
    [
        (PLAIN, Agreed, "20", "25", f"{WHY} → đã có sổ"),
        (PLAIN, Agreed, "20", "30", "đã có sổ"),
        (COMPUTED, Appraisal, "50", "55", f"{WHY} → đã có sổ"),
        (COMPUTED, Appraisal, "50", "60", "đã có sổ"),
    ],
)
def test_a_cut_in_the_open_table_keeps_its_reason_after_an_objection(
    flat, code, table, cut, typed, reason
):
    way = start_review(flat)
    as_head(way, review.record_agreed_points, way.sheet_id, code, cut, WHY)
    way.do(way.unit, review.object_to, code, "đơn vị có sổ")
    as_head(way, review.answer_objection, 1, typed, "đã có sổ")

    assert flat.rows(table, sheet_id=way.sheet_id, code=code)[0].reason == reason


@pytest.mark.parametrize(("typed", "is_accepted"), [("1", True), ("3", False)])
def test_a_smaller_deduction_is_a_rise(flat, typed, is_accepted):
    way = PeriodDriver(flat)
    way.submit_all()
    way.close()
    way.appraise_all({PLACE: {"T.1": ("2", WHY)}})
    as_unit(way, explanations.explain_item, way.sheet_of(UNIT), "T.1", WHY)
    as_head(way, explanations.answer_explanation, 1, typed, WHY)

    assert flat.rows(Exchange)[0].accepted is is_accepted


@pytest.mark.parametrize(("typed", "accepted"), [("25", True), ("30", True), ("15", None)])
def test_points_that_rise_elsewhere_answer_the_waiting_explanation(flat, typed, accepted):
    way = explain_cut(flat, PLAIN, "20")
    way.do(way.head, appraisal.change_item, PLAIN, typed, WHY, None)

    assert flat.rows(Exchange)[0].accepted is accepted


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    ("typed", "read_back", "letter"),
    [
        ("90", "Giữ nguyên điểm.", "Giữ nguyên điểm thẩm định"),
        ("80", "Không chấp nhận giải trình, sửa thành: 80", "Kết quả thẩm định sửa thành 80"),
        ("93", "Chấp nhận một phần giải trình: 93", "Chấp nhận một phần giải trình"),
        ("97", "Chấp nhận giải trình: 97", "Chấp nhận giải trình"),
    ],
)
async def test_both_sides_read_what_the_answer_does(stage, typed, read_back, letter):
    head, unit, _ = await told(stage)
    await explains(unit)
    await head.tap_data("appraisal.exchange:1")
    await head.send(f"{typed} vì đã đối chiếu hồ sơ")
    assert read_back in head.card

    await head.tap("Gửi trả lời")
    [answer] = (text for text in unit.texts if "Điểm hiện nay" in text)
    assert letter in answer
    assert f"Điểm hiện nay: {typed}" in answer


@pytest.mark.parametrize("codes", [["I.1.1"], ["I.1.1", "I.1.3"]], ids=len)
async def test_only_a_unit_with_an_item_left_is_asked_to_explain(either_stage, codes):
    head, unit, way = await told(either_stage)
    for number, code in enumerate(codes, 1):
        as_unit(way, explanations.explain_item, way.sheet_of(UNIT), code, WHY)
        as_head(way, explanations.answer_explanation, number, "", WHY)
    has_item_left = len(codes) == 1
    await either_stage.later(minutes=5)

    await unit.send("/start")
    assert ("Hạn giải trình" in unit.card) is has_item_left
    await unit.tap_data(f"explaining.show:{way.sheet_of(UNIT)}")
    assert ("Hạn giải trình" in unit.card) is has_item_left
    await from_board(head, "Bảng tổng hợp điểm", "Mở bảng điểm")
    assert ("Còn được giải trình" in head.card) is has_item_left
    assert ("Hải quan" in head.card) is has_item_left
    assert "Kho bạc" not in head.card


async def test_words_of_acceptance_are_no_reason_for_a_refusal(stage):
    head, unit, _ = await told(stage)
    await explains(unit)
    await head.tap_data("appraisal.exchange:1")
    await head.send("đồng ý, cho 80")

    assert "Đồng chí nhập lý do" in head.card
    assert "Chấp nhận giải trình" not in head.card


async def test_agreeing_with_the_item_accepts_its_explanation(stage):
    head, unit, way = await told(stage)
    await explains(unit)
    await to_item(head)
    await head.tap("Đồng ý 95")

    assert "giải trình được chấp nhận" in head.card
    assert rows(stage, way)["I.1.1"].points == 95
    assert was_told(unit, "Chấp nhận giải trình")


async def test_points_given_back_in_the_worksheet_accept_the_explanation(stage):
    way = explain_cut(stage, PLAIN, "20")
    async with served(stage) as url:
        head = await Visitor(stage, url).joins("Cục Thuế")
        grid = await Worksheet(head, f"grid.appraisal:{way.sheet_id}").load()
        number = PLAIN.removeprefix("I.")  # as a flat table prints it
        assert "tức là chấp nhận giải trình" in grid.row(number).text_content()
        await grid.save(number, points="25", note="đã bổ sung một phần")

    assert [(row.accepted, row.answer) for row in stage.rows(Exchange)] == [
        (True, "đã bổ sung một phần")
    ]


async def test_a_refusal_reaches_zalo_as_one(stage):
    (chat,) = await join_without_page(stage, UNIT)
    way = PeriodDriver(stage)
    way.submit_all(DECLARED)
    way.close()
    way.appraise_all(CHANGES)
    await notified(stage)
    as_unit(way, explanations.explain_item, way.sheet_of(UNIT), "I.1.1", WHY)
    as_head(way, explanations.answer_explanation, 1, "90", "vẫn thiếu hồ sơ")
    await notified(stage)

    assert "Giữ nguyên điểm thẩm định" in chat.last


@pytest.mark.parametrize(
    ("code", "is_own", "asked", "typed", "is_accepted", "version"),
    [
        (PLAIN, True, "35", "35", True, 2),
        (PLAIN, True, "35", "32", True, 2),
        (PLAIN, True, "35", "30", False, 1),
        (PLAIN, True, "35", "", False, 1),
        (PLAIN, True, "35", "25", False, 2),
        (PLAIN, True, "20", "25", True, 2),
        (PLAIN, True, "", "35", True, 2),
        (PLAIN, True, "", "25", False, 2),
        (PLAIN, False, "", "25", True, 2),
        (PLAIN, False, "", "35", False, 2),
        (PLAIN, False, "35", "32", True, 2),
        (COMPUTED, True, "65", "62", True, 2),
        (COMPUTED, True, "65", "60", False, 1),
        (COMPUTED, True, "65", "55", False, 2),
    ],
)
def test_an_objection_is_accepted_only_if_the_points_move_its_way(
    flat, code, is_own, asked, typed, is_accepted, version
):
    way = start_review(flat)
    who = way.unit if is_own else way.deputy
    flat.do(lambda s: review.object_to(s, who(s), way.sheet_id, code, WHY, flat.clock(), asked))
    as_head(way, review.answer_objection, 1, typed, "đã xem lại hồ sơ")

    [objection] = flat.do(lambda s: load_objections(s, way.period_id, flat.clock().date()))
    assert objection.accepted is is_accepted
    assert flat.period().version == version
    assert objection.new_points == (way.standing.points[code] if version == 2 else None)


def object_with(way, who, typed):
    now = way.stage.clock()
    way.stage.do(lambda s: review.object_to(s, who(s), way.sheet_id, PLAIN, WHY, now, typed))


def test_a_change_accepts_the_objections_that_ask_for_these_very_points(flat):
    way = start_review(flat)
    object_with(way, way.unit, "35")
    object_with(way, way.deputy, "38")
    way.do(way.head, review.record_agreed_points, PLAIN, "35", WHY)

    assert [row.accepted for row in flat.rows(Exchange)] == [True, None]


@pytest.mark.parametrize(("typed", "is_accepted"), [("32", True), ("25", False)])
def test_a_second_office_confirms_an_answer_with_the_same_outcome(flat, typed, is_accepted):
    way = start_review(flat)
    object_with(way, way.unit, "35")
    request = (way.sheet_id, PLAIN, typed, WHY, flat.clock(), 1)
    flat.do(lambda session: correcting.ask_correction(session, way.head(session), *request))
    as_deputy(way, correcting.apply_correction, way.period_id, flat.rows(Reopening)[0].id)

    assert flat.rows(Exchange)[0].accepted is is_accepted
    assert way.standing.points[PLAIN] == Decimal(typed)


@pytest.mark.by_page_too
async def test_the_present_points_decline_an_objection_and_cancel_no_vote(stage):
    head, unit = await stage.head(), await stage.joins("Kho bạc")
    hall = Review(stage)
    motion = hall.open_vote()
    hall.by(review.object_to, hall.sheet_id, "I.1.1", WHY, who="Kho bạc")
    version = stage.period().version
    await head.tap_data("objections.objection:1")
    await head.send("99 vì đã đối chiếu hồ sơ")
    assert "Giữ nguyên điểm." in head.card

    await head.tap("Gửi trả lời")
    await stage.later(minutes=1)

    assert was_told(unit, "đã được trả lời; điểm giữ nguyên")
    assert (hall.motion(motion).state, stage.period().version) == (MotionState.OPEN, version)
    assert not stage.rows(Agreed)


async def test_a_unit_reads_that_its_objection_has_cost_it_points(either_stage):
    stage = either_stage
    head, unit = await stage.head(), await stage.joins(UNIT)
    way = await under_review(stage, {PLACE: {"I.1.1": Answer(Decimal(90))}})
    as_unit(way, review.object_to, way.sheet_of(UNIT), "I.1.1", WHY)
    await head.tap_data("objections.objection:1")
    await head.send("85 vì thiếu thêm một báo cáo")
    assert "Không tiếp thu ý kiến, sửa thành: 85" in head.card

    await head.tap("Gửi trả lời")

    assert "sửa khác đề nghị" in head.card
    [answer] = (text for text in unit.texts if "thiếu thêm một báo cáo" in text)
    assert "sửa khác với đề nghị" in answer
    assert "Mục này được 85 điểm" in answer


async def test_a_button_that_accepts_points_which_the_item_has_by_now_is_refused(stage):
    head = await stage.head()
    way = await under_review(stage, {PLACE: {"I.1.1": Answer(Decimal(90))}})
    sheet_id = way.sheet_of(UNIT)
    as_unit(way, review.object_to, sheet_id, "I.1.1", WHY)
    stage.do(lambda session: setattr(session.get_one(Exchange, 1), "typed", "90"))
    await head.tap_data("objections.objection:1")
    assert not any(head.data(label).startswith("objections.record") for label in head.buttons)

    await presses(head, f"objections.record:{sheet_id}:1:1:1")

    assert "⚠️" in head.card
    assert stage.rows(Exchange)[0].answered_at is None
