"""Talks from closing to publishing: the head's steps, objections, reopening, grounds, what if."""

import json
from decimal import Decimal

import pytest
from sqlalchemy import delete

from models.criteria.rules.answers import Answer
from models.people.tables import OfficeTerm, Role
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    Agreed,
    Exchange,
    Ineligible,
    Period,
    PeriodCode,
    Reopening,
    Sheet,
    TableVersion,
)
from models.shared.audit import Audit
from tests.scoring.periods.board_helpers import line
from tests.scoring.score_table.agreeing_helpers import MINUS_10, under_review
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.way import PeriodDriver

REASON = "theo biên bản kiểm tra của khối"


async def to_table(phone):
    await phone.send("/start")
    await phone.tap("Bảng tổng hợp điểm")


async def to_item(phone, way, unit="Cục Hải quan", number=1):
    await phone.send("/start")
    await phone.tap_data(f"ranking.item:{way.sheet_of(unit)}:{number}")


async def objects(phone, way, words="Đề nghị tính đủ điểm theo báo cáo", **item):
    await to_item(phone, way, **item)
    await phone.tap("💬 Nêu ý kiến")
    await phone.send(words)
    await phone.tap("📨")


def stage_of(stage):
    return stage.period().stage


async def test_the_head_leads_the_period_from_closing_to_publishing_in_nine_taps(stage):
    head = await stage.head()
    member = await stage.joins("Cục Hải quan")
    way = PeriodDriver(stage)
    way.submit_all({1: MINUS_10})
    await stage.later(seconds=5)
    await head.send("/start")
    await head.tap("Chốt tự chấm điểm")
    await head.tap("✅ Chốt")

    assert stage_of(stage) is Stage.APPRAISAL
    assert any("Đã chốt tự chấm điểm" in text for text in member.texts)

    way.appraise_all()
    await stage.later(seconds=5)
    await to_table(head)
    await head.tap("➡️ Mở bảng điểm")
    await head.tap("📂 Mở, nhận ý kiến đến thứ Năm")

    assert stage_of(stage) is Stage.REVIEW
    assert any("Đã mở bảng tổng hợp điểm" in text for text in member.texts)

    await to_table(head)
    await head.tap("➡️ Thống nhất")
    await head.tap_data(f"agreeing.agreed:{way.period_id}")

    assert "được nêu ý kiến đến 23:59 ngày 12/11/2026" in head.card
    assert "⏱ Kết thúc nhận ý kiến" in head.buttons
    assert stage_of(stage) is Stage.REVIEW

    await stage.later(days=4)
    await to_table(head)
    await head.tap("➡️ Thống nhất")
    await head.tap("🔒")
    await to_table(head)
    await head.tap("➡️ Công bố")
    await head.tap("📣")

    assert stage_of(stage) is Stage.PUBLISHED
    assert any("Đã có kết quả chính thức" in text for text in member.texts)


async def test_a_version_keeps_every_number_as_it_was_agreed(stage):
    way = await under_review(stage, {1: MINUS_10})
    await stage.later(days=5)
    way.agree()
    [version] = stage.rows(TableVersion)
    content = json.loads(version.content)
    by_rank = {unit["name"]: unit for unit in content["units"]}

    assert len(content["units"]) == 8
    assert by_rank["Cục Thống kê Thanh Hóa"]["rank"] == 8
    assert by_rank["Cục Thống kê Thanh Hóa"]["layers"]["self"]["I.1.1"] == "90.00"
    assert by_rank["Cục Thống kê Thanh Hóa"]["final"] == "990.00"


async def test_closing_waits_for_those_who_may_still_submit(stage):
    head = await stage.head()
    way = PeriodDriver(stage)
    way.submit_all(but=(4,))
    await stage.later(seconds=5)
    await head.seeks("Bảng theo dõi tiến độ")

    await head.tap("➡️ Chốt")

    assert head.buttons[:2] == ["✍️ Nhập thay đơn vị (1 chưa nộp)", "⏹ Kết thúc ngay"]

    await presses(head, f"agreeing.closed:{way.period_id}")

    assert "còn được tiếp nhận đến 23:59 ngày 03/12/2026" in head.card
    assert stage_of(stage) is Stage.SCORING

    await stage.later(days=25)
    await head.send("/start")
    await head.tap("Chốt tự chấm điểm")

    assert "không xếp hạng: Cục Hải quan" in head.card

    await head.tap("✅ Chốt")
    way.appraise_all()
    await stage.later(seconds=5)
    await to_table(head)

    assert "Cục Hải quan · chưa nộp bảng" in head.card


async def test_computed_items_are_compared_when_self_scoring_closes_and_not_typed(stage):
    way = PeriodDriver(stage)
    far = {"I.1.2": Answer(actual=Decimal(130), target=Decimal(100))}
    way.submit_all({0: far})
    before = stage.rows(Sheet)[0].points
    way.close()
    first, second = stage.rows(Sheet)[:2]

    assert first.computed["I.1.2"] == "60.00"
    assert second.computed["I.1.2"] == "40.00", "a third of the leader's exceed rate"
    assert first.points == before + Decimal(60) + Decimal(first.computed["I.1.4"])


@pytest.mark.in_ci
async def test_a_sheet_cannot_be_withdrawn_nor_the_deadline_moved_once_closed(stage):
    phone, head = await stage.joins("Cục Hải quan"), await stage.head()
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    await stage.later(seconds=5)
    await presses(phone, f"sheet.withdraw:{way.sheet_of('Cục Hải quan')}")

    assert "đang ở bước “Thẩm định”" in phone.card

    await presses(head, f"period.moved:{way.period_id}:20261130T1659Z")

    assert "đang ở bước “Thẩm định”" in head.card


async def test_a_returned_sheet_comes_back_and_all_are_compared_again(stage):
    head = await stage.head()
    way = PeriodDriver(stage)
    way.submit_all({0: {"I.1.2": Answer(actual=Decimal(130), target=Decimal(100))}})
    way.close()
    sheet = way.sheet_of("Cục Hải quan")
    await head.send("/start")
    await head.tap_data(f"board.return:{sheet}")
    await head.send("Đề nghị rà soát lại kết quả mục I.1.2")
    await head.tap("↩️ Trả lại")
    phone = await stage.joins("Cục Hải quan")
    await stage.later(seconds=5)
    await phone.send("/start")
    await phone.tap_data(f"sheet.item:{sheet}:2")
    await phone.send("160/100")
    await phone.tap("Đúng, lưu")
    await phone.tap_data(f"sheet.check:{sheet}")
    await phone.tap("📤")
    rows = {row.id: row for row in stage.rows(Sheet)}

    assert rows[sheet].computed["I.1.2"] == "60.00"
    assert rows[1].computed["I.1.2"] == "45.00", "30 % of 60 %: half of the other half"


async def test_a_review_without_places_proposes_nobody(stage):
    head = await stage.head()
    await under_review(stage)
    await head.tap_data(f"ranking.show:{stage.period().id}:0")

    assert "Cờ thi đua của Chính phủ" in head.card

    def make_it_mid_year(session):
        session.get_one(Period, stage.period().id).code = PeriodCode.MID_YEAR

    stage.do(make_it_mid_year)
    await head.tap_data(f"ranking.show:{stage.period().id}:0")

    assert "Sơ kết 6 tháng" in head.card
    assert "Cờ thi đua" not in head.card
    assert "Đề nghị tặng" not in head.card
    assert "bỏ phiếu" not in head.card


async def test_an_objection_is_answered_with_a_reason_and_changes_the_table(either_stage):
    stage = either_stage
    head = await stage.head()
    member = await stage.joins("Cục Hải quan")
    way = await under_review(stage, changes={4: {"I.1.1": ("80", REASON)}})
    await objects(member, way)

    assert "1 ý kiến chờ trả lời" in member.card
    assert any("Cục Hải quan có ý kiến về điểm của mình" in text for text in head.texts)

    await head.tap("💬 Trả lời")
    await head.send("95 vì đã bổ sung báo cáo có xác nhận")
    await head.tap("📨 Gửi trả lời")
    await stage.later(seconds=5)

    assert any("đã được tiếp thu" in text for text in member.texts)
    assert stage.rows(Agreed)[0].points == Decimal(95)
    assert stage.period().version == 2

    await to_item(member, way)

    assert "Tự chấm: 100" in member.card
    assert "Thẩm định: 80" in member.card
    assert "Thống nhất: 95" in member.card
    assert "95/100 điểm" in member.card

    await member.tap("🕘 Lịch sử")

    assert "Thống nhất 80 → 95. đã bổ sung báo cáo có xác nhận" in member.card
    assert "Thẩm định" in member.card
    assert REASON in member.card


async def test_whose_points_another_unit_objects_to_is_heard_and_told(stage):
    head, theirs = await stage.head(), await stage.joins("Cục Hải quan")
    other = await stage.joins("Kho bạc")
    way = await under_review(stage)
    await objects(other, way)

    assert "có ý kiến về điểm của Cục Hải quan" in theirs.texts[-1]
    assert "chưa được quyết định" in theirs.texts[-1]

    await head.tap("💬 Trả lời")
    await head.send("70 vì 2 văn bản ban hành muộn")
    await head.tap("📨 Gửi trả lời")
    await stage.later(seconds=5)

    told = next(text for text in theirs.texts if "đã thay đổi khi thống nhất" in text)
    assert "70 điểm · trước đó 100" in told
    assert "2 văn bản ban hành muộn" in told
    assert not any("đã thay đổi khi thống nhất" in text for text in other.texts)


async def test_an_objection_may_be_answered_by_keeping_the_points(stage):
    head, member = await stage.head(), await stage.joins("Cục Hải quan")
    way = await under_review(stage)
    await objects(member, way)
    await head.tap("💬 Trả lời")
    await head.send("Số liệu đã đối chiếu với báo cáo của ngành")
    await head.tap("Giữ nguyên điểm")
    await head.tap("📨")
    await stage.later(seconds=5)

    assert any("điểm giữ nguyên" in text for text in member.texts)
    assert stage.rows(Agreed) == []

    data = f"objections.answer:{stage.rows(Exchange)[0].id}"
    await presses(head, data.replace("answer", "send"))

    assert "đã được trả lời" in head.card


async def test_an_objection_after_time_twice_or_by_nobody_is_refused(stage):
    member = await stage.joins("Cục Hải quan")
    observer = await stage.joins("", Role.OBSERVER)
    way = await under_review(stage)
    await objects(member, way)
    await objects(member, way)

    assert "đã được tiếp nhận và đang chờ trả lời" in member.card

    await to_item(observer, way)

    assert not any("💬" in label for label in observer.buttons)

    await stage.later(days=5)
    await to_item(member, way, number=3)

    assert not any("💬" in label for label in member.buttons)

    await member.tap_data(f"objections.object:{way.sheet_of('Cục Hải quan')}:3")
    await member.send("Đề nghị xem lại điểm nội dung này")
    await member.tap("📨")

    assert "Thời hạn nêu ý kiến đã kết thúc lúc 23:59 ngày 12/11/2026" in member.card
    assert len(stage.rows(Exchange)) == 1


async def test_no_unit_answers_what_is_said_about_its_own_points(stage):
    head = await stage.head()
    deputy = await stage.joins("Cục Quản lý")
    member = await stage.joins("Cục Hải quan")
    way = await under_review(stage)
    await objects(member, way, unit="Cục Thuế")
    objection = stage.rows(Exchange)[0].id
    await head.send("/start")
    await head.tap_data(f"objections.objection:{objection}")
    await head.send("Đề nghị giữ nguyên điểm của đơn vị")

    assert "Đồng chí cần việc nào" in head.card, "its own unit's points: no reply is asked for"

    await presses(head, f"objections.send:{objection}")

    assert "thẩm định đơn vị mình" in head.card
    assert stage.rows(Exchange)[0].answered_at is None

    await deputy.send("/start")
    await deputy.tap_data(f"objections.objection:{objection}")
    await deputy.send("60 vì không có báo cáo")
    await deputy.tap("📨")

    assert stage.rows(Agreed)[0].points == Decimal(60)


async def test_agreed_points_are_exact_within_the_cap_and_need_a_reason(stage):
    head = await stage.head()
    way = await under_review(stage)
    for typed, sentence in (
        ("90", "Vì sao sửa thành 90?"),
        ("101 vì vượt kế hoạch", "⚠️"),
        ("90,123 vì làm tròn", "hai số khác nhau"),
        ("rất tốt", "lý do"),
    ):
        await to_item(head, way)
        await head.tap("✏️")
        await head.send(typed)

        assert "Sửa điểm" not in head.buttons, typed
        assert sentence in head.card, typed
        assert stage.rows(Agreed) == []

    await to_item(head, way)
    await head.tap("✏️")
    await head.send("90,5 vì hội nghị thống nhất")
    data = head.data("Sửa điểm")
    await head.tap("Sửa điểm")

    assert stage.rows(Agreed)[0].points == Decimal("90.5")

    await presses(head, data)

    assert len(stage.rows(Agreed)) == 1


@pytest.mark.in_ci
async def test_a_computed_item_is_agreed_by_its_result_and_all_are_compared_again(stage):
    head = await stage.head()
    far = {"I.1.2": Answer(actual=Decimal(130), target=Decimal(100))}
    way = await under_review(stage, {4: far})
    await to_item(head, way, number=2)

    assert "60/60 điểm" in head.card

    await head.tap("✏️")
    await head.send("115/100 vì số liệu được kiểm tra lại")
    await head.tap("Sửa điểm")
    await to_item(head, way, unit="Bảo hiểm", number=2)

    assert "50/60 điểm" in head.card, "10 % of 15 %: two thirds of the other half"


async def test_a_locked_table_is_reopened_only_by_the_head_and_another_office(either_stage):
    stage = either_stage
    head, member = await stage.head(), await stage.joins("Cục Hải quan")
    deputy = await stage.joins("Cục Quản lý")
    way = await under_review(stage)
    await stage.later(days=5)
    way.agree()
    way.publish()
    await stage.later(seconds=5)
    await to_table(head)
    await head.tap("🔓")
    await head.send("Phát hiện nhầm số liệu mục I.1.1")
    await head.tap("🔓")

    assert stage_of(stage) is Stage.PUBLISHED
    assert any("đề nghị mở lại" in text for text in member.texts)

    for phone in (head, member):
        await presses(phone, f"agreeing.reopened:{way.period_id}:20261130T1659Z")

        assert stage_of(stage) is Stage.PUBLISHED

    await deputy.send("/start")
    await deputy.tap("Xem xét việc mở lại")

    assert "Phát hiện nhầm số liệu" in deputy.card

    await deputy.tap("🔓 Xác nhận")

    assert stage_of(stage) is Stage.REVIEW
    assert stage.period().version == 2
    assert any("được mở lại" in text for text in member.texts)
    assert [row.version for row in stage.rows(TableVersion)] == [1]

    await presses(deputy, f"agreeing.reopened:{way.period_id}:20261130T1659Z")

    assert len(stage.rows(Reopening)) == 1


async def test_the_second_office_may_leave_the_table_as_it_is(stage):
    head, deputy = await stage.head(), await stage.joins("Cục Quản lý")
    way = await under_review(stage)
    await stage.later(days=5)
    way.agree()
    await stage.later(seconds=5)
    await to_table(head)
    await head.tap("🔓")
    await head.send("Đề nghị xem lại điểm")
    await head.tap("🔓")
    await deputy.send("/start")
    await deputy.tap("🔓")
    await deputy.tap("✖️")
    await deputy.tap("Từ chối đề nghị")
    await stage.settle()

    assert stage_of(stage) is Stage.LOCKED
    assert "không được mở lại" in head.texts[-1]
    assert "Người không đồng ý: đ/c " in head.texts[-1]
    assert "Đề nghị xem lại điểm" in head.texts[-1]

    await presses(deputy, f"agreeing.reopened:{way.period_id}:20261130T1659Z")

    assert "Không có đề nghị mở lại" in deputy.card


async def test_a_ground_keeps_the_points_and_bars_the_honour_with_its_reason(stage):
    head = await stage.head()
    way = await under_review(stage, dict.fromkeys(range(1, 8), MINUS_10))
    await to_table(head)

    assert "1. Cục Thuế" in head.card
    assert "→ Cờ thi đua của Chính phủ" in head.card

    await head.tap_data(f"agreeing.grounds:{way.sheet_of('Cục Thuế')}")
    await head.tap("Ghi nhận K.2")
    await head.enter("Văn bản số 12/QĐ của cấp trên")

    assert "đang áp dụng" in line(head, "K.2")
    assert stage.rows(Ineligible)[0].why == "Văn bản số 12/QĐ của cấp trên"

    await to_table(head)
    row = head.card.split("2.")[0]

    assert "1.000" in row, "the points stay"
    assert "Đề nghị" not in row.split("Cục Thuế")[1]
    assert "⛔ K.2" in row

    await head.tap_data(f"agreeing.grounds:{way.sheet_of('Cục Thuế')}")
    await head.tap("Gỡ K.2")
    await head.send("Đã có kết luận khác")

    assert "Không đơn vị nào" in head.card, "the head lifts nothing from its own unit"


async def test_a_simulated_change_shows_new_ranks_and_saves_nothing(stage):
    head = await stage.head()
    way = await under_review(stage, dict.fromkeys(range(1, 8), MINUS_10))
    before = len(stage.rows(Audit))
    await to_item(head, way, unit="Cục Thuế")
    await head.tap("🔮")
    await head.send("85")

    assert "Cục Thuế · điểm 1.000 → 985; hạng 1 → 8" in head.card
    assert "Cục Thống kê · hạng 2 → 1" in head.card
    assert len(stage.rows(Audit)) == before
    assert stage.rows(Agreed) == []

    await head.send("120")

    assert "⚠️" in head.card


@pytest.mark.parametrize("unit", ["Cục Hải quan", "Cục Quản lý"])
async def test_only_the_head_moves_the_period_on(stage, unit):
    phone = await stage.joins(unit)
    way = await under_review(stage)
    sheet = way.sheet_of("Cục Thuế")
    for data in (f"agreeing.agreed:{way.period_id}", f"agreeing.published:{way.period_id}",
                 f"agreeing.closed:{way.period_id}", f"agreeing.next:{way.period_id}",
                 f"agreeing.opened:{way.period_id}:20261130T1659Z",
                 f"agreeing.ask:{way.period_id}", f"agreeing.grounds:{sheet}",
                 f"ranking.imagine:{sheet}:1"):  # fmt: skip
        await presses(phone, data)

        assert "do Cụm trưởng" in phone.card, data

    assert stage_of(stage) is Stage.REVIEW


@pytest.mark.in_ci
async def test_a_step_pressed_twice_happens_once(stage):
    head = await stage.head()
    way = PeriodDriver(stage)
    way.submit_all()
    await stage.later(seconds=5)
    await presses(head, f"agreeing.closed:{way.period_id}")
    await presses(head, f"agreeing.closed:{way.period_id}")

    assert "đang ở bước “Thẩm định”" in head.card
    assert sum(row.verb == "closed" for row in stage.rows(Audit)) == 1


@pytest.mark.in_ci
async def test_without_a_deputy_the_appointed_unit_answers_about_the_heads_points(either_stage):
    stage = either_stage
    treasury, customs = await stage.joins("Kho bạc"), await stage.joins("Cục Hải quan")
    head, way = await stage.head(), await under_review(stage)
    stage.do(
        lambda session: session.execute(delete(OfficeTerm).where(OfficeTerm.office == "deputy"))
    )
    await head.send("/start")
    await head.tap_data(f"appraisal.appoint:{way.period_id}:3")
    await customs.send("khiếu nại mục I.1.1 của Cục Thuế vì khảo sát chỉ đạt 87%")
    await customs.tap("Gửi ý kiến")
    await stage.later(seconds=5)

    assert any("khảo sát chỉ đạt 87%" in text for text in treasury.texts)

    await treasury.send("/start")

    assert "Trả lời ý kiến về điểm của Cục Thuế" in treasury.card


@pytest.mark.parametrize("deputy", ["none", "not joined"])
async def test_with_nobody_to_answer_about_her_points_the_head_is_led_to_appoint_a_unit(
    stage, deputy
):
    customs, head = await stage.joins("Cục Hải quan"), await stage.head()
    await under_review(stage)
    if deputy == "none":
        stage.do(lambda session: session.execute(delete(OfficeTerm).filter_by(office="deputy")))
    await customs.send("khiếu nại mục I.1.1 của Cục Thuế vì khảo sát chỉ đạt 87%")
    await customs.tap("Gửi ý kiến")
    await stage.later(seconds=5)

    await head.send("/start")
    assert "Cử đơn vị trả lời ý kiến về điểm của Cục Thuế" in head.card
    await head.tap(head.buttons[0])
    await head.tap("Kho bạc")
    await head.send("/start")

    assert "Cử đơn vị" not in head.card


@pytest.mark.parametrize(("for_table", "is_promised"), [(0, True), (1, False)])
async def test_closing_promises_an_appraisal_only_if_one_follows(stage, for_table, is_promised):
    head = await stage.head()
    member = await stage.joins("Cục Hải quan")
    way = PeriodDriver(stage)
    way.submit_all()
    await stage.later(seconds=5)

    await presses(head, f"agreeing.close:{way.period_id}:{for_table}")
    await head.tap("✅ Chốt")

    [letter] = [text for text in member.texts if "Đã chốt tự chấm điểm" in text]
    assert ("đang được thẩm định" in letter) is is_promised
