"""Talks about opening a period: preview, dates as they are typed, grace, moving the deadline."""

import json
from datetime import UTC, datetime, timedelta
from decimal import Decimal

import pytest
from sqlmodel import delete, select

from bot.files.import_export import import_criteria
from models.criteria.tables import CriteriaSet
from models.people import access
from models.scoring.actions.deadline_extension import grant_time
from models.scoring.actions.period import move_deadline, return_sheet
from models.scoring.refusals import ComesOfPeriods, PeriodExists, PeriodNotInTable, PeriodsNotAgreed
from models.scoring.rules.stages import Stage
from models.scoring.tables import Entry, Period, PeriodCode, Sheet, SheetState, TableVersion
from models.shared.messaging_tables import Letter
from models.shared.refusals import DateInPast
from tests.criteria.rules.criteria_tables import document_of
from tests.databases import CLUSTER, OTHER_CLUSTER, SEEDED_AT
from tests.remembered import remembered_conversation
from tests.scoring.period_changes.steps import WHY, as_head
from tests.scoring.sheets.sheet_helpers import open_overview
from tests.scoring.sheets.submission_helpers import presses
from tests.scoring.short_table_helpers import (
    derive_period,
    lock_quarter,
    start_quarter,
    start_scoring,
)
from tests.zalo.zalo_chat_helpers import join_without_page

DUE_15 = datetime(2026, 11, 15, 16, 59, 59, tzinfo=UTC)
"""23:59:59 in Vietnam."""


@remembered_conversation
async def choosing(stage, label="Tổng kết năm"):
    """The head, being asked until when."""
    head = await stage.head()
    await open_new(head, label)
    return head


async def open_new(head, label):
    await head.seeks("Mở đợt tự chấm điểm")
    await head.tap(label)


@remembered_conversation
async def opens(stage):
    """The head opens the year-end period until 15/11."""
    head = await choosing(stage)
    await head.send("15/11")
    await head.tap("✅ Mở đợt tự chấm điểm")
    return head


async def test_the_head_opens_a_period_by_buttons_after_a_preview(stage):
    member = await stage.joins("Cục Hải quan")
    head = await choosing(stage)
    await head.tap("thứ Hai 23/11")

    assert "Bot sẽ báo cho 2/8 đơn vị." in head.card
    assert "Chưa có người tham gia: Cục Thống kê, Kho bạc Nhà nước," in head.card
    assert "Cục Hải quan" not in head.card.partition("Chưa có người tham gia")[2]
    assert " điểm · Tiêu chí chấm điểm thi đua" in head.card
    assert "23:59 ngày 23/11/2026 (còn 14 ngày)" in head.card

    await head.tap("✅ Mở đợt tự chấm điểm")
    letters = [text for text in member.texts if "Đã mở đợt tự chấm điểm" in text]

    assert "".join(head.texts).count("Đã mở đợt tự chấm điểm\nTổng kết năm 2026") == 1
    assert "📋 Bắt đầu tự chấm điểm" in head.buttons, "her receipt stands for the letter"
    assert len(letters) == 1
    assert "Nhận bảng nộp muộn đến 23:59 ngày 03/12/2026" in letters[0]
    assert len(stage.rows(Sheet)) == 8


@pytest.mark.parametrize(
    "text", ["15/11", "15/11/2026", "ngày 15 tháng 11", "Chủ nhật 15/11", "15-11-2026", "+6"]
)
async def test_a_typed_day_ends_at_its_last_second(stage, text):
    head = await choosing(stage)
    await head.send(text)
    await head.tap("✅ Mở đợt tự chấm điểm")

    assert stage.period().due_at == DUE_15


async def test_a_typed_hour_is_kept(stage):
    head = await choosing(stage)
    await head.send("17h 15/11")
    await head.tap("✅ Mở đợt tự chấm điểm")

    assert stage.period().due_at == datetime(2026, 11, 15, 10, 0, tzinfo=UTC)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("8/11/2026", "đã qua"),
        ("31/02", "Không có ngày “31/02” trong lịch"),
        ("thứ Hai 15/11", "Không có ngày"),
        ("sớm nhất có thể", "Không đọc được ngày"),
        ("15/11/2036", "hơn hai năm"),
        ("<b>mai</b>", "Không đọc được ngày"),
        ("9" * 4000, "Không đọc được ngày"),
    ],
)
async def test_a_wrong_date_is_refused_with_a_sentence_and_the_question_stays(stage, text, said):
    head = await choosing(stage)
    await head.send(text)

    assert head.card.startswith("⚠️")
    assert said in head.card
    assert "Hạn nộp bảng tự chấm điểm là khi nào?" in head.card

    await head.send("15/11")

    assert "Mở tự chấm điểm Tổng kết năm 2026?" in head.card
    assert not stage.rows(Period)


async def test_a_unit_without_an_office_opens_no_period(stage):
    for unit in ("Cục Hải quan", "Kho bạc"):
        phone = await stage.joins(unit)

        assert not any("Mở đợt" in label for label in phone.buttons)

        for data in (
            "period.new:1",
            "period.due:1:2026:TK",
            "period.preview:1:2026:TK:20261115T1659Z",
            "period.open:1:2026:TK:20261115T1659Z:10",
        ):
            await presses(phone, data)

            assert "do Cụm trưởng" in phone.card
    assert not stage.rows(Period)


async def test_the_head_of_another_cluster_opens_nothing_here(stage):
    other = await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    for data in ("period.due:1:2026:TK", "period.open:1:2026:TK:20261115T1659Z:10"):
        await presses(other, data)

        assert "đồng chí không tham gia" in other.card
    assert not stage.rows(Period)


@pytest.mark.parametrize("grace", ["-1", "365", "999999999", "99999999999999999999", "5x"])
async def test_a_forged_grace_is_refused(stage, grace):
    head = await stage.head()
    for verb in ("preview", "open"):
        await presses(head, f"period.{verb}:1:2026:TK:20261115T1659Z:{grace}")

        assert "không còn hiệu lực" in head.card
    assert not stage.rows(Period)


@pytest.mark.in_ci
async def test_opening_twice_opens_once_and_writes_once(either_stage):
    member = await either_stage.joins("Cục Hải quan")
    head = await choosing(either_stage)
    await head.send("15/11")
    data = head.data("✅ Mở đợt")
    await head.tap("✅ Mở đợt", settle=False)
    await head.tap("✅ Mở đợt", settle=False)
    await either_stage.settle()
    await presses(head, data)

    assert "Đợt tự chấm điểm này đã mở" in head.card
    assert len(either_stage.rows(Period)) == 1
    assert sum("Đã mở đợt tự chấm điểm" in text for text in member.texts) == 1


async def test_without_a_criteria_table_the_head_is_told_what_to_do(stage):
    stage.do(lambda session: session.execute(delete(CriteriaSet)))
    head = await choosing(stage)

    assert "Năm 2026 chưa có bảng tiêu chí" in head.card
    assert "quản trị viên" not in head.card

    await head.tap("Bảng tiêu chí")

    assert "Word, Excel" in head.card


async def test_without_a_criteria_table_the_head_may_start_from_the_sample(stage):
    stage.do(lambda session: session.execute(delete(CriteriaSet)))
    member = await stage.joins("Cục Hải quan")
    head = await choosing(stage)
    data = head.data("Dùng bảng mẫu")
    await presses(member, data)

    assert stage.rows(CriteriaSet) == []

    await head.tap("Dùng bảng mẫu")

    assert "Đây là bảng mẫu" in head.card
    assert [(row.year, row.state) for row in stage.rows(CriteriaSet)] == [(2026, "draft")]


async def test_the_sample_is_no_draft_beside_a_table_in_force(stage):
    head = await stage.head()
    await presses(head, f"period.sample:1:2026:{PeriodCode.YEAR_END.value}")

    assert "Hạn nộp bảng tự chấm điểm là khi nào" in head.card
    assert stage.rows(CriteriaSet, state="draft") == []


async def test_the_grace_button_goes_round_and_what_it_says_holds(stage):
    head = await choosing(stage)
    await head.send("15/11")

    assert "Nhận bảng nộp muộn đến 23:59 ngày 25/11/2026" in head.card

    await head.tap("Cho nộp muộn: 10 ngày")
    await head.tap("Cho nộp muộn: 15 ngày")

    assert ", không tiếp nhận bảng tự chấm" in head.card
    assert "Nộp muộn:" not in head.card
    assert "Bảng tiêu chí" in head.buttons

    await head.tap("✅ Mở đợt tự chấm điểm")

    assert stage.period().grace_days == 0


async def test_mid_year_and_year_end_are_two_periods_of_a_year(stage):
    head = await opens(stage)
    await open_new(head, "Sơ kết 6 tháng đầu năm 2026")

    assert not any("Tổng kết năm" in label for label in head.buttons)

    await head.send("+20")
    await head.tap("✅ Mở đợt tự chấm điểm")
    await head.seeks("Mở đợt tự chấm điểm")

    assert {row.code.value for row in stage.rows(Period)} == {"TK", "SK6"}
    assert "Đã mở hết các đợt tự chấm điểm của năm 2026" in head.card


async def move(head, text):
    await head.seeks("Bảng theo dõi tiến độ")
    await head.tap("Thay đổi hạn nộp")
    await head.send(text)


async def test_moving_the_deadline_tells_everybody_and_changes_their_cards(either_stage):
    member = await either_stage.joins("Cục Hải quan")
    head = await opens(either_stage)
    await member.send("/start")
    await open_overview(member)
    card = member.card_id
    await move(head, "20/11")

    assert "Hạn nộp hiện tại: 23:59 ngày 15/11/2026" in head.card

    await head.tap("Đổi hạn nộp")

    assert "Đã đổi hạn nộp" in "".join(head.texts)
    assert any("Hạn nộp mới: 23:59 ngày 20/11/2026" in text for text in member.texts)
    assert "23:59 ngày 20/11/2026 (còn 11 ngày)" in member.chat.posts[card].data["text"]


async def test_moving_there_and_back_and_there_again_tells_of_each(stage):
    member = await stage.joins("Cục Hải quan")
    head = await opens(stage)
    for day in ("20/11", "15/11", "20/11"):
        await stage.later(minutes=5)
        await move(head, day)
        await head.tap("Đổi hạn nộp")

    assert sum("Đã thay đổi hạn nộp" in text for text in member.texts) == 3


@pytest.mark.in_ci
async def test_moving_twice_to_the_same_day_tells_once(stage):
    head = await opens(stage)
    await move(head, "20/11")
    data = head.data("Đổi hạn nộp")
    await head.tap("Đổi hạn nộp")
    await presses(head, data)

    assert len(stage.rows(Letter, kind="moved")) == 1


async def test_a_deadline_is_not_moved_into_the_past_nor_by_others(stage):
    member = await stage.joins("Cục Hải quan")
    head = await opens(stage)
    await move(head, "8/11/2026")

    assert "đã qua" in head.card
    assert "Đồng chí nhập hạn nộp mới" in head.card

    for data in ("period.move:1", "period.sure:1:20261120T1659Z", "period.moved:1:20261120T1659Z"):
        await presses(member, data)

        assert "do Cụm trưởng" in member.card
    assert stage.period().due_at == DUE_15


async def test_a_period_is_nothing_to_another_cluster(stage):
    other = await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    await opens(stage)
    await other.send("/start")

    assert "Tự chấm điểm" in other.card.splitlines()

    for data in ("board.show:1", "period.move:1", "board.unit:1", "board.sheet:1:0"):
        await presses(other, data)

        assert "đồng chí không tham gia" in other.card
    assert len(other.texts) == len([text for text in other.texts if "Đã mở đợt" not in text])


@pytest.mark.in_ci
async def test_the_year_can_come_of_its_quarters(stage):
    codes = (PeriodCode.Q3, PeriodCode.Q4)
    named = [{"code": code.value, "name_vi": code.value} for code in codes]
    year_end = {"code": "TK", "name_vi": "Tổng kết", "from_periods": "average"}
    table = {**document_of(("a", "points", 100, {})), "periods": [*named, year_end]}
    stage.do(lambda s: import_criteria(s, CLUSTER, table, SEEDED_AT, adopted=True))
    head = await stage.head()
    periods = [stage.open_period(code=code) for code in codes]
    stage.do(lambda s: agreed(s, periods[0], {2: "90", 3: "95.5"}))
    await stage.settle()
    await open_new(head, "Tổng kết năm")

    assert "Quý III/2026 · ✅ đã khóa\nQuý IV/2026 · ⏳ cần khóa trước" in head.card
    assert not any("Lập bảng" in label for label in head.buttons)

    stage.do(lambda s: agreed(s, periods[1], {2: "91.01", 4: "118.4"}))
    await open_new(head, "Tổng kết năm")
    await head.tap("Lập bảng điểm")
    await head.tap("Xem bảng tổng hợp điểm")

    assert (
        "\nCục Thống kê: 90,51\nKho bạc Nhà nước: 47,75 · không nộp bảng Quý IV/2026\n" in head.card
    )
    assert "\n👉 Cục Thuế · chưa nộp bảng" in head.card

    member = await stage.joins("Kho bạc")

    assert "47,75 điểm, lấy từ các kỳ" in member.card

    with pytest.raises(ComesOfPeriods):  # the unit would score its quarters itself
        stage.do(lambda s: returns(s, head, stage.period().id, stage.clock()))

    await head.tap("Mở bảng điểm cho các đơn vị")
    await head.tap("16/11")
    await member.seeks("Điểm của đơn vị")
    await member.tap("Bảng tổng hợp điểm")

    assert "2. Ngân hàng Nhà nước: 59,2" in member.card


def returns(session, head, period_id, now):
    """The head returns a sheet that was handed in."""
    me = access.find_actor(session, head.user_id, now.date())
    handed_in = Sheet.state == SheetState.SUBMITTED
    sheet = session.exec(select(Sheet).where(Sheet.period_id == period_id, handed_in)).first()
    return_sheet(session, me, sheet.id, "Thiếu số liệu", now + timedelta(days=3), now)


def agreed(session, period_id, finals):
    """The period's table, agreed with these points."""
    period = session.get(Period, period_id)
    period.stage, period.version = Stage.LOCKED, 1
    period.locked_at = period.opened_at
    units = [{"unit": unit, "final": points} for unit, points in finals.items()]
    content = json.dumps({"units": units})
    kept = {"period_id": period_id, "version": 1, "at": period.opened_at, "by": period.opened_by}
    session.add(TableVersion(**kept, content=content))


async def test_an_item_may_have_a_deadline_of_its_own(stage):
    rows = (("a", "points", 60, {"due": "2026-11-12"}), ("b", "points", 40, {"due": "2026-06-30"}))
    stage.do(lambda s: import_criteria(s, CLUSTER, document_of(*rows), SEEDED_AT, adopted=True))
    member = await stage.joins("Cục Hải quan")
    stage.open_period()
    await stage.later(days=2, hours=1)

    assert "Tiêu chí có hạn riêng, Tổng kết năm 2026: a\n" in member.card
    assert "còn 1 ngày" in member.card

    await member.tap("Tự chấm a")

    assert "Hạn riêng của tiêu chí này: 23:59 ngày 12/11/2026" in member.card

    await member.send("50")
    reminded = len(member.texts)
    await stage.later(days=1)

    assert len(member.texts) == reminded, "it is scored"

    await stage.later(days=1)
    await member.seeks("Bảng tự chấm")
    await member.send("a=60")

    assert "Tiêu chí a có hạn riêng" in member.card

    await member.send("b=40")  # its day was over before the period was opened

    given = {row.code: Decimal(row.answer["actual"]) for row in stage.rows(Entry)}
    assert given == {"a": 50, "b": 40}


async def test_a_school_scores_by_weeks_and_months_come_of_them(stage):
    weeks = [{"code": f"W{n}", "name_vi": f"Tuần {n}"} for n in range(1, 36)]
    made = {code: {"code": code, "name_vi": code, "from_periods": "sum"} for code in ("T9", "TK")}
    periods = [*weeks[:3], made["T9"], *weeks[3:], made["TK"]]
    table = {**document_of(("a", "points", 100, {})), "periods": periods}
    stage.do(lambda s: import_criteria(s, CLUSTER, table, SEEDED_AT, adopted=True))
    head = await stage.head()
    await open_new(head, "Tuần 1/2026")
    await head.tap("Thường lệ: Chủ nhật 15/11")

    assert "Nhận bảng nộp muộn đến 23:59 ngày 20/11/2026" in head.card

    await head.tap("✅ Mở đợt tự chấm điểm")
    third = stage.open_period(code=PeriodCode.W3)
    await stage.settle()
    await head.seeks("Mở đợt tự chấm điểm")

    assert [label for label in head.buttons if "/2026" in label][:2] == [
        "Tuần 4/2026",
        "Tháng 9/2026",
    ]

    first = next(period.id for period in stage.rows(Period) if period.code == "W1")
    for period_id, points in ((first, "90"), (third, "75.5")):
        stage.do(lambda s, p=period_id, n=points: agreed(s, p, {2: n, 3: "60"}))
    await head.tap("Tháng 9/2026")

    assert "Tuần 1/2026 · ✅ đã khóa\nTuần 3/2026 · ✅ đã khóa\nTuần 2/2026 · không mở" in head.card

    await head.tap("Lập bảng điểm")
    await head.tap("Xem bảng tổng hợp điểm")

    assert "\nCục Thống kê: 165,5\nKho bạc Nhà nước: 120" in head.card

    stage.do(lambda s: agreed(s, stage.period().id, {2: "165.5", 3: "120"}))
    await open_new(head, "Tổng kết năm")
    await head.tap("Lập bảng điểm")
    await head.tap("Xem bảng tổng hợp điểm")

    assert "Tổng kết năm 2026" in head.card
    assert "\nCục Thống kê: 165,5" in head.card


@pytest.mark.in_ci
def test_a_period_opens_only_with_a_deadline_that_lies_ahead(flat):
    with pytest.raises(DateInPast):
        flat.open_period(days=-1)

    flat.open_period(days=6)
    assert flat.period().due_at == DUE_15


@pytest.mark.in_ci
def test_a_deadline_moves_only_to_a_time_that_lies_ahead(flat):
    way = start_scoring(flat)
    with pytest.raises(DateInPast):
        as_head(way, move_deadline, way.period_id, flat.clock())

    as_head(way, move_deadline, way.period_id, DUE_15)
    assert flat.period().due_at == DUE_15


@pytest.mark.in_ci
def test_the_table_says_which_periods_are_scored_and_which_are_added_up(flat):
    way = start_quarter(flat)
    with pytest.raises(PeriodNotInTable):
        flat.open_period(code=PeriodCode.YEAR_END)
    with pytest.raises(PeriodNotInTable):
        derive_period(way, PeriodCode.Q3)

    assert [row.code for row in flat.rows(Period)] == [PeriodCode.Q4]


@pytest.mark.in_ci
def test_the_year_is_added_up_once_and_only_from_locked_quarters(flat):
    way = start_quarter(flat)
    with pytest.raises(PeriodsNotAgreed):
        derive_period(way)

    lock_quarter(way)
    year_id = derive_period(way)
    assert [row.points for row in flat.rows(Sheet, period_id=year_id)] == [100] * 8
    with pytest.raises(PeriodExists):
        derive_period(way)


@pytest.mark.in_ci
def test_no_unit_gets_time_to_score_a_year_that_is_added_up(flat):
    way = start_quarter(flat)
    flat.do(lambda s: agreed(s, way.period_id, {2: "90"}))
    [sheet] = flat.rows(Sheet, period_id=derive_period(way), unit_id=3)

    with pytest.raises(ComesOfPeriods):
        as_head(way, grant_time, sheet.id, DUE_15, WHY)


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    "typed", ["25/11", "hạn 25/11/2026", "đổi hạn sang ngày 25/11 nhé", "due 25 Nov."]
)
async def test_a_date_typed_at_the_preview_is_the_deadline(stage, typed):
    head = await choosing(stage)
    await head.send("15/11")
    await head.tap("Cho nộp muộn: 10 ngày")
    await head.send(typed)
    assert not stage.rows(Period)

    await head.tap("✅ Mở đợt tự chấm điểm")

    assert (stage.period().due_at, stage.period().grace_days) == (DUE_15 + timedelta(days=10), 15)


@pytest.mark.parametrize("typed", ["nhận nộp muộn đến 25/11", "nhắc tôi 25/11", "31/11", "hạn"])
async def test_other_texts_at_the_preview_move_no_deadline(stage, typed):
    head = await choosing(stage)
    await head.send("15/11")
    await head.send(typed)

    assert not any("Hạn: 23:59 ngày 25/11/2026" in text for text in head.texts)


async def test_a_date_typed_at_the_preview_in_zalo(stage):
    (chat,) = await join_without_page(stage, "Cục Thuế")
    await chat.send("mở tự chấm tổng kết, hạn 15/11")
    await chat.send("25/11 17:00")
    await chat.send("MỞ")

    assert stage.period().due_at == datetime(2026, 11, 25, 10, tzinfo=UTC)
