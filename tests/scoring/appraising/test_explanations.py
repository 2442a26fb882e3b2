"""Talks about questions and explanations: what the unit sees, says, and is answered."""

from decimal import Decimal

import pytest

from models.people.access import find_actor
from models.people.tables import Role
from models.scoring.actions.appraisal import appoint_appraiser, change_item, dismiss_appraiser
from models.scoring.actions.explanations import answer_explanation
from models.scoring.refusals import AnsweredAlready
from models.scoring.tables import Evidence, Exchange, Sheet
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from tests.documents.sample_files import pdf
from tests.scoring.appraising.appraisal_helpers import (
    ACCEPT,
    UNIT,
    closed,
    line,
    rows,
    to_item,
    to_sheet,
)
from tests.scoring.appraising.explaining_helpers import RESULT, explains, told
from tests.scoring.period_changes.steps import as_head
from tests.scoring.sheets.submission_helpers import presses


async def to_explanation(head):
    await head.send("/start")
    await head.seeks("⚖️ Thẩm định")
    await head.tap("Trả lời 1 giải trình")
    await head.tap(UNIT)


async def test_a_unit_sees_what_differs_explains_with_a_file_and_is_answered(either_stage):
    head, unit, way = await told(either_stage)

    assert "Kết quả thẩm định: 2 mục khác" in unit.buttons

    await unit.tap(RESULT)

    assert "2 mục khác điểm tự chấm" in unit.card
    assert "95 → 90" in line(unit, "I.1.1")
    assert "hai việc quá hạn" in unit.card
    assert "23:59 ngày 12/11/2026" in unit.card
    assert "I.1.2" not in unit.card, "only what differs"

    await unit.tap("I.1.1")
    await unit.send_file("quyet-dinh.pdf", pdf())

    assert "Đã bổ sung: quyet-dinh.pdf" in unit.card

    await unit.send("Đã có quyết định số 12")

    assert "Đã có quyết định số 12" in unit.card
    assert not either_stage.rows(Exchange), "nothing is sent before it is confirmed"

    await unit.tap("Gửi giải trình")

    assert "Đã gửi giải trình" in unit.card
    assert either_stage.rows(Evidence)[0].later
    assert any("giải trình 1 mục" in text for text in head.texts)

    await to_explanation(head)

    assert "Đã có quyết định số 12" in head.card
    assert "Thẩm định: 90" in head.card
    assert any("Minh chứng (1)" in label for label in head.buttons)

    await head.enter("93,5 vì đã bổ sung quyết định")

    row = rows(either_stage, way)["I.1.1"]
    assert (row.points, row.reason, row.version) == (
        Decimal("93.50"),
        "chưa đủ minh chứng → đã bổ sung quyết định",
        2,
    )
    letter = next(text for text in unit.texts if "Chấp nhận một phần giải trình" in text)
    assert "Điểm hiện nay: 93,5" in letter
    assert either_stage.rows(Exchange)[0].accepted is True
    assert not any("Gửi lại" in label for label in head.buttons)


async def test_an_explanation_sent_with_its_file_is_kept(stage):
    _, unit, _ = await told(stage)
    await unit.tap(RESULT)
    await unit.tap("I.1.1")
    await unit.send_file("quyet-dinh.pdf", pdf(), caption="Đã được gia hạn")
    await unit.tap("Gửi giải trình")

    assert [row.said for row in stage.rows(Exchange)] == ["Đã được gia hạn"]


async def test_explanation_evidence_joins_a_returned_sheet(stage):
    head, unit, _ = await told(stage)
    await unit.tap(RESULT)
    await unit.tap("I.1.1")
    await unit.send_file("quyet-dinh.pdf", pdf())
    sheet_id = stage.rows(Evidence)[0].sheet_id
    await head.send("/start")
    await head.tap_data(f"board.return:{sheet_id}")
    await head.send("Đề nghị bổ sung số liệu")
    await head.tap("Trả lại, hạn")
    await unit.send("/start")
    await unit.tap_data(f"evidence.show:{sheet_id}:1")

    assert "quyet-dinh.pdf" in " ".join((unit.card, *unit.buttons))
    assert "bổ sung sau khi nộp" not in unit.card
    assert not stage.rows(Evidence)[0].later


async def test_the_appraiser_keeps_the_points_with_a_reason(stage):
    head, unit, way = await told(stage)
    await explains(unit)
    await to_explanation(head)
    await head.tap("Giữ nguyên 90")
    await head.send("sai")

    assert "⚠️" in head.card
    assert stage.rows(Exchange)[0].answered_at is None

    await head.enter("Quyết định ban hành sau kỳ chấm điểm")

    assert any("Giữ nguyên điểm thẩm định" in text for text in unit.texts)
    assert any("ban hành sau kỳ" in text for text in unit.texts)
    assert stage.rows(Exchange)[0].accepted is False
    assert rows(stage, way)["I.1.1"].version == 1

    kept = [row.verb for row in stage.rows(Audit) if row.part == "I.1.1"]
    assert kept[-2:] == ["explained", "answered-explanation"]

    await unit.send("/start")
    await unit.tap(RESULT)

    assert "đã có trả lời" in line(unit, "I.1.1")


async def test_other_points_without_a_reason_are_asked_for_it(stage):
    head, unit, way = await told(stage)
    await explains(unit)
    await to_explanation(head)
    await head.send("95")

    assert "Đồng chí nhập lý do" in head.card

    await stage.restart()
    await head.enter("Đã bổ sung đủ minh chứng")

    assert rows(stage, way)["I.1.1"].points == 95
    assert stage.rows(Exchange)[0].answer == "Đã bổ sung đủ minh chứng"


@pytest.mark.in_ci
async def test_an_explanation_is_answered_once_whoever_comes_second(stage):
    head, unit, way = await told(stage)
    colleague = await stage.joins("Cục Thuế", Role.OFFICER)
    await explains(unit)
    await to_explanation(head)
    await to_explanation(colleague)
    await colleague.tap("Giữ nguyên 90")
    await head.enter("95 vì đã bổ sung quyết định")
    await colleague.send("Không có tài liệu nào mới")

    assert "đã được trả lời" in colleague.card
    with pytest.raises(AnsweredAlready):
        as_head(
            way, answer_explanation, stage.rows(Exchange)[0].id, "", "Không có tài liệu nào mới"
        )
    assert len(stage.rows(Letter, kind="explanation-answered")) == 1
    assert stage.rows(Exchange)[0].accepted is True


@pytest.mark.in_ci
async def test_an_item_is_explained_once(stage):
    _, unit, _ = await told(stage)
    colleague = await stage.joins(UNIT, Role.OFFICER)
    for phone in (unit, colleague):
        await phone.send("/start")
        await phone.tap(RESULT)
        await phone.tap("I.1.1")
        await phone.send("Đã gửi bổ sung quyết định")
    data = unit.data("Gửi giải trình")
    for phone in (unit, colleague):
        await phone.tap("Gửi giải trình", settle=False)
    await stage.settle()

    assert len(stage.rows(Exchange)) == 1

    await unit.tap_data(data)

    assert "⚠️" in unit.card
    assert len(stage.rows(Exchange)) == 1

    await unit.send("/start")
    await unit.tap(RESULT)
    await unit.tap("I.1.1")

    assert "Chưa có trả lời" in unit.card
    assert "nhập nội dung giải trình" not in unit.card


async def test_after_the_third_working_day_no_explanation_is_taken(stage):
    _, unit, _ = await told(stage)
    await unit.tap(RESULT)
    await unit.tap("I.1.1")
    await unit.send("Đã gửi bổ sung quyết định")
    data = unit.data("Gửi giải trình")
    await stage.later(days=3, hours=16)
    await unit.tap_data(data)

    assert "Thời gian giải trình đã kết thúc lúc 23:59 ngày 12/11/2026" in unit.card
    assert not stage.rows(Exchange)

    await unit.send_file("muon.pdf", pdf())

    assert not stage.rows(Evidence)


async def test_a_table_opened_early_ends_explanations_and_leads_to_objecting(stage):
    _, unit, way = await told(stage)
    await unit.tap(RESULT)
    way.appraise_all()
    way.open()
    await unit.tap_data(f"explaining.show:{way.sheet_of(UNIT)}")

    # The newest message is the letter about the opened table.
    result = [text for text in unit.texts if text.startswith("Kết quả thẩm định")][-1]
    assert "Thời gian giải trình đã kết thúc." in result
    assert "kết thúc lúc" not in result

    await unit.tap("I.1.1")
    await unit.tap("Xem điểm, nêu ý kiến")

    assert unit.data("Nêu ý kiến").startswith("objections.object:")


async def test_the_score_table_leads_only_an_appraiser_to_the_appraisal(stage):
    head, unit, way = await told(stage)
    item = f"ranking.item:{way.sheet_of(UNIT)}:1"
    await head.tap_data(item)
    await unit.tap_data(item)

    assert head.data("Thẩm định mục này") == item.replace("ranking", "appraisal")
    assert "Thẩm định mục này" not in unit.buttons


async def test_another_unit_neither_explains_nor_reads(stage):
    _, unit, way = await told(stage)
    other = await stage.joins("Bảo hiểm")
    await explains(unit, "Nội dung giải trình riêng")
    sheet, exchange = way.sheet_of(UNIT), stage.rows(Exchange)[0].id
    for forged in (
        f"explaining.show:{sheet}",
        f"explaining.item:{sheet}:3",
        f"explaining.send:{sheet}:3",
        f"explaining.accept:{sheet}",
        f"explaining.question:{exchange}",
        f"appraisal.exchange:{exchange}",
        f"appraisal.keep:{exchange}",
    ):
        await presses(other, forged)

        assert "⚠️" in other.card, forged
        assert "giải trình riêng" not in other.card
        assert "90" not in other.card
    assert len(stage.rows(Exchange)) == 1


@pytest.mark.in_ci
async def test_before_it_is_told_a_unit_knows_nothing_and_cannot_explain(stage):
    unit = await stage.joins(UNIT)
    head, way = await closed(stage)
    await to_item(head)
    await head.enter("81,13 vì bằng chứng mờ")
    sheet = way.sheet_of(UNIT)
    for forged in (
        f"explaining.show:{sheet}",
        f"explaining.item:{sheet}:1",
        f"explaining.send:{sheet}:1",
        f"explaining.accept:{sheet}",
        f"sheet.history:{sheet}:1",
        f"sheet.show:{sheet}",
        "home.show",
    ):
        await presses(unit, forged)

        assert "81,13" not in unit.card + unit.toast, forged
        assert "bằng chứng mờ" not in unit.card, forged
    assert not stage.rows(Exchange)
    assert not stage.rows(Audit, verb="accepted-appraisal")


async def test_a_question_is_answered_before_the_result_and_gives_nothing_away(stage):
    unit = await stage.joins(UNIT)
    head, way = await closed(stage)
    await to_item(head)
    await head.enter("81,13 vì bằng chứng mờ")
    await to_item(head)
    await head.tap("Hỏi đơn vị")
    await head.enter("Số liệu này theo báo cáo nào?")

    assert "đang gửi câu hỏi" in head.card

    letter = next(text for text in unit.texts if "theo báo cáo nào" in text)
    assert "81,13" not in letter

    await unit.send("/start")
    await unit.tap("Trả lời 1 câu hỏi thẩm định")
    await unit.tap("Trả lời câu hỏi về I.1.1")
    await unit.enter("Theo báo cáo số 15 ngày 02/11")

    assert "81,13" not in unit.card
    assert any("báo cáo số 15" in text for text in head.texts)

    await to_item(head)

    assert "báo cáo số 15" in head.card

    exchange = stage.rows(Exchange)[0]
    await presses(unit, f"explaining.question:{exchange.id}")
    await unit.send("Trả lời lần nữa")

    assert stage.rows(Exchange)[0].answer == "Theo báo cáo số 15 ngày 02/11"
    assert way.sheet_of(UNIT) == exchange.sheet_id


@pytest.mark.in_ci
async def test_a_unit_agrees_without_explaining(stage):
    head, unit, _ = await told(stage)
    await unit.tap(RESULT)
    data = unit.data("Không giải trình, đồng ý")
    await unit.tap("Không giải trình, đồng ý")
    await unit.tap_data(data)

    assert "Đơn vị đã đồng ý" in unit.card
    assert len(stage.rows(Audit, verb="accepted-appraisal")) == 1

    await head.send("/start")
    await head.seeks("⚖️ Thẩm định")

    assert "đơn vị đồng ý" in line(head, UNIT)


async def test_an_unsent_explanation_survives_a_restart(stage):
    _, unit, _ = await told(stage)
    await unit.tap(RESULT)
    await unit.tap("I.1.1")
    await unit.send("Đã gửi bổ sung quyết định")
    await stage.restart()
    await unit.tap("Gửi giải trình")

    assert stage.rows(Exchange)[0].said == "Đã gửi bổ sung quyết định"


async def test_a_file_that_comes_while_the_text_is_confirmed_keeps_the_text(stage):
    _, unit, _ = await told(stage)
    await unit.tap(RESULT)
    await unit.tap("I.1.1")
    await unit.send("Đã gửi bổ sung quyết định")
    await unit.send_file("a.pdf", pdf())

    assert "Đã gửi bổ sung quyết định" in unit.card

    await unit.send("x" * 1001)

    assert "tối đa 1000" in unit.card

    await unit.tap("Gửi giải trình")

    assert stage.rows(Exchange)[0].said == "Đã gửi bổ sung quyết định"
    assert len(stage.rows(Evidence)) == 1


@pytest.mark.in_ci
async def test_an_item_that_is_recognised_as_declared_is_not_explained(stage):
    _, unit, way = await told(stage)
    await presses(unit, f"explaining.send:{way.sheet_of(UNIT)}:5")

    assert not stage.rows(Exchange)
    assert "⚠️" in unit.card


@pytest.mark.in_ci
async def test_several_explanations_in_a_row_make_one_letter(stage):
    head, unit, _ = await told(stage)
    await explains(unit)
    await explains(unit, "Hai việc được gia hạn", "I.1.3")

    assert len(stage.rows(Letter, kind="explained")) == 1

    await head.send("/start")
    await head.seeks("⚖️ Thẩm định")

    assert "2 giải trình chờ trả lời" in line(head, UNIT)

    await head.tap("Trả lời 2 giải trình")

    assert len([label for label in head.buttons if UNIT in label]) == 2


async def test_long_words_on_both_sides_still_fit_a_card(stage):
    head, unit, way = await told(stage)
    long = "Đơn vị đã rà soát & đối chiếu <số liệu> với các cơ quan có liên quan. " * 14
    for _ in range(3):
        await presses(head, f"appraisal.question:{way.sheet_of(UNIT)}:1")
        await head.enter(long)
    for exchange in stage.rows(Exchange):
        await presses(unit, f"explaining.question:{exchange.id}")
        await unit.enter(long)
    await explains(unit, long)
    await to_explanation(head)
    await head.tap("Giữ nguyên 90")
    await head.enter(long)
    await to_item(head)

    assert "&" in head.card

    await unit.send("/start")
    await unit.tap(RESULT)
    await unit.tap("I.1.1")

    assert "Giữ nguyên điểm thẩm định" in unit.card


async def test_the_result_without_differences_is_told_shortly(stage):
    unit = await stage.joins(UNIT)
    head, way = await closed(stage)
    await to_sheet(head)
    await head.tap(ACCEPT)

    assert any("được công nhận theo điểm đơn vị tự chấm" in text for text in unit.texts)

    await unit.seeks("Bảng tự chấm điểm")
    await unit.tap("0 mục khác")

    assert "Không giải trình" not in " ".join(unit.buttons)
    assert stage.rows(Sheet, id=way.sheet_of(UNIT))[0].explain_until is not None


@pytest.mark.in_ci
@pytest.mark.parametrize("is_still_named", [True, False])
async def test_an_explanation_goes_to_its_appraiser_or_else_to_the_offices(stage, is_still_named):
    named = await stage.joins("Thống kê")
    head, way = await closed(stage)
    sheet_id = way.sheet_of(UNIT)
    appraiser = stage.do(lambda s: find_actor(s, named.user_id, get_local_date(stage.clock())))
    key = (way.period_id, appraiser.seat.unit_id)
    as_head(way, appoint_appraiser, *key)
    now = stage.clock()
    stage.do(lambda s: change_item(s, appraiser, sheet_id, "I.1.1", "90", "thiếu hồ sơ", None, now))
    way.appraise_all()
    if not is_still_named:
        as_head(way, dismiss_appraiser, *key)

    await explains(await stage.joins(UNIT))

    told_ids = {letter.person_id for letter in stage.rows(Letter, kind="explained")}
    head_id = stage.do(lambda s: find_actor(s, head.user_id, get_local_date(now))).person_id
    assert told_ids == {appraiser.person_id if is_still_named else head_id}
