"""The calendar shows the date that binds, and a published one is not shortened silently."""

from datetime import date

import pytest

from models.pledges.actions.agreement import publish_agreement
from models.pledges.rules.agreement import AgreementItem
from models.scoring.tables import Sheet
from models.shared.dates import compute_day_end
from models.year.rules.steps import YearStep
from tests.documents.minutes.minutes_helpers import words
from tests.meetings.meetings import Gathering
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year, opens
from tests.year.following import find_main
from tests.year.rules.schedule_helpers import at
from tests.year.schedule_talk_helpers import move_clock

UNIT = "Hải quan"
PUBLISHED = "Đơn vị giải trình · 17:00 thứ Tư 13/01/2027"


async def adopt(stage):
    head = await stage.head()
    await head.tap_data("schedule.day:1")
    await head.send("21/01/2027")
    await head.tap("Dùng các thời hạn này")
    return head


def cut_points(way, *, is_sent):
    """Appraise all sheets, and take points from `UNIT`; return its sheet's id."""
    way.submit_all()
    way.close()
    sheet_id = way.sheet_of(UNIT)
    place = [sheet.id for sheet in way.stage.do(way.sheets)].index(sheet_id)
    way.appraise_all(
        {place: {"I.1.1": ("85", "thiếu báo cáo")}}, tell_but=() if is_sent else (place,)
    )
    return sheet_id


async def test_an_early_appraisal_leaves_the_published_time_to_explain(either_stage):
    stage, year = either_stage, Year(either_stage, 2026)
    way, member = PeriodDriver(stage), await stage.joins(UNIT)
    head = await adopt(stage)
    sheet_id = cut_points(way, is_sent=False)
    await stage.later(seconds=2)
    await member.tap_data("ask.answer:objecting")
    assert "Đơn vị giải trình: 17:00 ngày 13/01/2027" in member.card

    await head.tap_data(f"appraisal.sheet:{sheet_id}")
    await head.tap_data(f"appraisal.tell:{sheet_id}")
    await opens(member, year)

    assert stage.rows(Sheet, id=sheet_id)[0].explain_until == at("13/01 17:00")
    assert PUBLISHED in member.card

    await head.send("/start")
    assert "Mở bảng điểm" not in "".join(head.buttons), "the unit may still explain"
    move_clock(stage, "14/01 08:00")
    await head.send("/start")
    assert find_main(stage, head) == f"agreeing.next:{way.period_id}"
    await member.send("tôi muốn giải trình mục I.1.1")
    assert "đã kết thúc lúc 17:00 ngày 13/01/2027" in member.card


async def test_a_unit_sees_its_own_limit_until_new_deadlines_lengthen_it(stage):
    way, member, year = PeriodDriver(stage), await stage.joins(UNIT), Year(stage, 2026)
    sheet_id = cut_points(way, is_sent=True)
    await opens(member, year)
    assert "Đơn vị giải trình · thứ Năm 12/11" in member.card

    await adopt(stage)
    await opens(member, year)

    assert PUBLISHED in member.card
    assert stage.rows(Sheet, id=sheet_id)[0].explain_until == at("13/01 17:00")


@pytest.mark.parametrize(("typed", "warns"), [("12/01 17:00", True), ("13/01 18:00", False)])
async def test_a_limit_before_the_published_one_is_warned_of(stage, typed, warns):
    way, head = PeriodDriver(stage), await adopt(stage)
    cut_points(way, is_sent=True)
    await head.tap_data(f"timer.show:{way.period_id}:explanations")
    await head.send(typed)

    assert ("Sớm hơn thời hạn ghi trong lịch" in head.card) is warns


async def test_the_calendar_lists_the_deadlines_among_its_steps(stage):
    member = await stage.joins(UNIT)
    await adopt(stage)
    await member.tap_data("calendar.show:1")

    assert member.card.startswith("Lịch thi đua năm 2026")
    assert (
        member.card.index("Thẩm định")
        < member.card.index(PUBLISHED)
        < member.card.index("Hội nghị tổng kết")
    )


@pytest.mark.parametrize(("typed", "warns"), [("17/01/2028", True), ("12/01/2028", False)])
async def test_a_preparatory_meeting_after_its_conference_is_warned_of(stage, typed, warns):
    year, head = Year(stage), await stage.head()
    warning = "“Họp trù bị” (17/01/2028) cần diễn ra trước “Hội nghị tổng kết” (14/01/2028)"
    await opens(head, year, "step", "preparatory")
    await head.send(typed)
    assert (warning in head.card, "cần diễn ra trước" in head.card) == (warns, warns)

    await head.tap(head.buttons[0])

    assert year.state(YearStep.PREPARATORY).is_chosen
    assert (warning in head.card, "cần diễn ra trước" in head.card) == (warns, warns)


async def test_a_preparatory_meeting_among_the_deadlines_has_them_counted_again(stage):
    member, year = await stage.joins(UNIT), Year(stage, 2026)
    head = await adopt(stage)
    await opens(head, year, "move", "preparatory")
    await head.send("18/01/2027")
    assert "chưa hết hạn" not in head.card

    await head.tap(head.buttons[0])
    await stage.later(seconds=2)
    await opens(member, year)

    assert "Ý kiến về bảng điểm · 17:00 thứ Năm 14/01" in member.card

    await head.tap_data("schedule.day:1")
    await head.send("22/01/2027")
    await head.tap("Dùng các thời hạn này")
    await stage.later(seconds=2)

    assert "Họp trù bị: thứ Hai 18/01/2027" in member.text, "no hour was given"


async def test_a_conference_that_is_brought_forward_overtakes_nothing_silently(stage):
    way, member, year = PeriodDriver(stage), await stage.joins(UNIT), Year(stage, 2026)
    head = await adopt(stage)
    cut_points(way, is_sent=True)
    Gathering(stage, starts_at=at("10/11 09:00"))
    await stage.later(seconds=2)
    warning = "cần diễn ra trước “Hội nghị tổng kết” (10/11/2026)"

    await opens(member, year)
    assert warning in member.card
    assert member.card.index(". Tự chấm điểm cuối năm") < member.card.index(". Hội nghị tổng kết")
    assert "Đổi ngày" not in "".join(member.buttons)

    await member.tap_data(f"basis.plan:{year.at()}")
    plan = words(member.files[-1][1])
    assert warning in plan
    assert plan.index("Đã xong (hạn ") < plan.index("09:00 thứ Ba 10/11/2026")

    await head.tap_data(f"agreeing.next:{way.period_id}")
    assert [label for label in head.buttons if "nhận ý kiến" in label] == [
        "📂 Mở, nhận ý kiến đến 09:00 ngày 10/11/2026"
    ]
    assert "Sớm hơn thời hạn ghi trong lịch" in head.card


@pytest.mark.parametrize(
    ("step", "now", "days"),
    [
        ("appraisal", "31/12 09:00", []),  # it follows from the deadline and the meeting
        ("year_review", "19/01 16:00", ["20270122", "20270128", "20270203"]),
    ],
)
async def test_only_dates_that_fit_are_offered(stage, step, now, days):
    head = await adopt(stage)
    move_clock(stage, now)
    await stage.later(seconds=2)
    await opens(head, Year(stage, 2026), "move", step)

    offers = [data for data in map(head.data, head.buttons) if data.startswith("calendar.sure")]
    assert [offer.rpartition(":")[2][:8] for offer in offers] == days


def test_the_signing_is_due_when_the_agreement_says(flat):
    year, now = Year(flat), flat.clock()
    sign_by, text = compute_day_end(date(2027, 1, 29)), [AgreementItem("Hoàn thành nhiệm vụ")]
    assert year.state(YearStep.SIGNING).movable

    year.does(
        lambda s, me: publish_agreement(s, me, year.cluster_id, 2027, "a", text, sign_by, now)
    )

    state = year.state(YearStep.SIGNING)
    assert (state.at, state.movable) == (sign_by, False)
