"""Talks about the year's calendar: in force, moved, done; and what it asks for."""

from datetime import UTC, date, datetime, timedelta

import icalendar
import pytest
from sqlalchemy import event

from models.meetings.tables import Meeting, MeetingKind
from models.people import access
from models.people.queries.members import list_member_units
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import EmulationYear, Office, Role
from models.pledges.actions.agreement import publish_agreement
from models.pledges.rules.agreement import AgreementItem
from models.reminders.duties.calendar import list_duties
from models.scoring.rules.stages import Stage
from models.scoring.tables import CrossRound, Period
from models.shared.dates import compute_day_end, convert_to_local, get_local_date
from models.shared.messaging_tables import Alarm, Letter
from models.shared.refusals import DateInPast, TextTooLong
from models.year.actions import calendar as act
from models.year.queries.working_years import find_working_year
from models.year.refusals import (
    DateOutsideYear,
    StepHasMeeting,
    StepIsDone,
    StepMovedMeanwhile,
    StepsOutOfOrder,
)
from models.year.rules.steps import MoveMode, StepMove, YearStep
from models.year.tables import CalendarStep, StepDone
from tests.databases import OTHER_CLUSTER
from tests.scoring.sheets.submission_helpers import presses
from tests.year.calendar_helpers import Year, opens

SECOND_OF_TET = date(2027, 2, 7)


def line(phone, name):
    return next(row for row in phone.card.splitlines() if name in row)


async def test_everybody_sees_the_expected_dates_although_the_head_has_done_nothing(stage):
    member = await stage.joins("Cục Hải quan")
    await opens(member, Year(stage))

    assert "Tiếp theo" in line(member, "Kế hoạch")
    assert "dự kiến thứ Sáu 26/02" in line(member, "Kế hoạch"), "28/02 is a Sunday"
    assert "14/01/2028" in line(member, "11. Hội nghị tổng kết")
    assert "Đổi ngày" not in "".join(member.buttons)


async def test_every_step_opens_from_the_calendar(stage):
    year, head = Year(stage), await stage.head()
    await opens(head, year)
    payloads = map(head.data, head.buttons)

    linked = [to.rpartition(":")[2] for to in payloads if to.startswith("calendar.step")]
    assert sorted(linked) == sorted(YearStep)


async def test_the_calendar_as_a_file_has_every_step_as_a_whole_day(stage):
    year = Year(stage)
    year.in_force()
    member = await stage.joins("Cục Hải quan")
    await opens(member, year)
    await member.tap("Tải lịch (.ics)")
    ((name, content),) = member.files

    events = list(icalendar.Calendar.from_ical(content).walk("VEVENT"))
    by_name = {str(event["summary"]): event["dtstart"].dt for event in events}
    assert name == "lich-thi-dua_cum-thi-dua-so-10_2027.ics"
    assert len(events) == 13
    assert by_name["Hội nghị tổng kết"] == date(2028, 1, 14)
    assert len({str(event["uid"]) for event in events}) == 13


# -- moving -----------------------------------------------------------------------------------


async def test_a_deadline_on_the_second_day_of_tet_is_warned_of_by_its_name(stage):
    year, head = Year(stage), await stage.head()
    await opens(head, year, "move", "plan")
    await head.send("7/2/2027")

    assert "thứ Sáu 26/02/2027" in head.card, "old"
    assert "Ngày mới: Chủ nhật 07/02/2027" in head.card
    assert "không phải ngày làm việc (ngày nghỉ lễ: Mùng hai Tết Nguyên Đán)" in head.card

    await head.tap("Ngày làm việc: thứ Tư 03/02")

    assert "không phải ngày làm việc" not in head.card

    await head.tap("✅ Đổi ngày")

    assert year.state(YearStep.PLAN).at == compute_day_end(date(2027, 2, 3))


async def test_a_following_step_with_too_little_time_moves_along_or_stays(either_stage):
    year, head = Year(either_stage), await either_stage.head()
    member = await either_stage.joins("Cục Hải quan")
    year.in_force()
    await opens(head, year, "move", "plan")
    await head.send("10/03/2027 17:00")

    assert "phát động thi đua: thứ Bảy 27/03/2027 · Trước đây: thứ Hai 15/03" in head.card
    assert "• Đăng ký chỉ tiêu, danh hiệu thi đua: thứ Tư 31/03 → Thứ" not in head.card

    alone = head.data("Chỉ đổi bước này")
    await head.tap("✅ Đổi ngày và dời các bước trên")

    assert "Đã đổi ngày của 3 bước" in head.card
    assert year.state(YearStep.PLAN).at == datetime(2027, 3, 10, 10, 0, tzinfo=UTC)
    assert year.state(YearStep.SIGNING).at == compute_day_end(date(2027, 3, 27))

    await presses(head, alone)

    assert year.state(YearStep.SIGNING).at == compute_day_end(date(2027, 3, 27)), "twice is as once"

    await either_stage.later(seconds=2)
    told = [text for text in member.texts if "điều chỉnh lịch" in text]

    assert len(told) == 1
    assert "Đăng ký chỉ tiêu, danh hiệu thi đua: thứ Hai 12/04/2027" in told[0]
    assert "Kế hoạch" not in told[0], "the plan is the head's"


@pytest.mark.parametrize(
    ("typed", "at"),
    [
        ("thứ Năm tới", compute_day_end(date(2026, 11, 12))),
        ("12/11", compute_day_end(date(2026, 11, 12))),
        ("12/11/2026 17:00", datetime(2026, 11, 12, 10, 0, tzinfo=UTC)),
    ],
    ids=["weekday", "day", "hour"],
)
async def test_a_date_is_typed_as_people_say_it(stage, typed, at):
    year, head = Year(stage, 2026), await stage.head()
    await opens(head, year, "move", "year_report")
    await head.send(typed)
    await head.tap("✅ Đổi ngày")

    assert year.state(YearStep.YEAR_REPORT).at == at


async def test_only_this_one_is_moved_where_the_head_says_so(stage):
    year, head = Year(stage), await stage.head()
    await opens(head, year, "move", "plan")
    await head.send("10/03/2027")
    await head.tap("Chỉ đổi bước này")

    assert [row.code for row in stage.rows(CalendarStep) if row.by] == ["plan"]
    assert not stage.rows(Letter, kind="plan-moved"), "it is not in force"


async def test_a_date_is_chosen_by_a_button(stage):
    year, head = Year(stage), await stage.head()
    await opens(head, year, "move", "handover")

    assert len(head.buttons) <= 8

    await head.tap("thứ Hai 14/02/2028")
    await head.tap("✅ Đổi ngày")

    assert year.state(YearStep.HANDOVER).at == compute_day_end(date(2028, 2, 14))


@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ("31/02", "31/02"),
        ("1/11/2026", "đã qua"),
        ("chắc là tháng sau", "chắc là tháng sau"),
        ("10/11/2026", "Các bước của năm thi đua 2027 nằm trong khoảng từ 01/01/2027"),
        ("20/03/2027", ""),
    ],
    ids=["31/02", "a date in the past", "no date", "outside the year", "a good one"],
)
async def test_bad_dates_are_refused_in_words_and_change_nothing(stage, typed, said):
    year, head = Year(stage), await stage.head()
    await opens(head, year, "move", "plan")
    await head.send(typed)

    assert said in head.card
    assert ("Ngày mới:" in head.card) is (said == "")
    assert not stage.rows(CalendarStep)


async def test_a_step_out_of_order_is_warned_of_before_and_after_it_is_moved(stage):
    year, head = Year(stage), await stage.head()
    warning = "“Hội nghị sơ kết” (20/01/2028) cần diễn ra trước “Hội nghị tổng kết” (14/01/2028)"
    await opens(head, year, "move", "mid_review")
    await head.send("20/01/2028")

    assert warning in head.card
    assert not stage.rows(CalendarStep)

    await head.tap("✅ Chốt ngày họp")

    assert warning in head.card
    assert year.state(YearStep.MID_REVIEW).at == compute_day_end(date(2028, 1, 20))


@pytest.mark.parametrize(
    ("step", "day", "hour", "label"),
    [
        ("mid_review", "15/07/2027", "14:00", "✅ Chốt ngày họp"),
        ("plan", "20/01/2027", "17:00", "✅ Đổi ngày"),
    ],
)
async def test_an_afternoon_begins_a_meeting_and_ends_a_deadline(stage, step, day, hour, label):
    year, head = Year(stage), await stage.head()
    await opens(head, year, "move", step)

    await head.send(f"chiều {day}")
    await head.tap(label)

    assert f"{convert_to_local(year.state(YearStep(step)).at):%H:%M %d/%m/%Y}" == f"{hour} {day}"


async def test_no_step_moves_along_beyond_the_years_last_day(stage):
    year = Year(stage)
    year.moves(YearStep.HANDOVER, compute_day_end(date(2028, 6, 20)))
    year.moves(YearStep.YEAR_REVIEW, compute_day_end(date(2028, 3, 28)))
    year.moves(YearStep.DOSSIER, compute_day_end(date(2028, 2, 25)))

    def ways(step, day):
        now = stage.clock()
        return stage.do(
            lambda s: act.list_move_modes(year._calendar(s), step, compute_day_end(day), now)
        )

    changes_by_way = ways(YearStep.DOSSIER, date(2028, 3, 20))

    assert list(changes_by_way) == [MoveMode.ALONE], "the review would come in April"

    with pytest.raises(DateOutsideYear) as no:
        ways(YearStep.YEAR_REVIEW, date(2028, 4, 1))

    assert no.value.last == date(2028, 3, 31), "in April it would be the next year's review"


async def test_two_dates_moved_at_one_moment_are_both_told(stage):
    year, member = Year(stage), await stage.joins("Cục Hải quan")
    year.in_force()
    year.moves(YearStep.REGISTRATION, compute_day_end(date(2027, 4, 2)))
    year.moves(YearStep.MID_REPORT, compute_day_end(date(2027, 6, 18)))
    await stage.later(seconds=2)
    told = "".join(text for text in member.texts if "điều chỉnh lịch" in text)

    assert "02/04/2027" in told
    assert "18/06/2027" in told


async def test_a_step_moved_twice_by_two_people_is_shown_again_before_it_moves(stage):
    year, head = Year(stage), await stage.head()
    await opens(head, year, "move", "signing")
    await head.send("20/03/2027")
    year.moves(YearStep.SIGNING, compute_day_end(date(2027, 3, 18)))
    await head.tap("✅ Đổi ngày")

    assert "vừa được thay đổi" in head.card
    assert "18/03/2027" in head.card
    assert year.state(YearStep.SIGNING).at == compute_day_end(date(2027, 3, 18))

    await head.tap("✅ Đổi ngày")

    assert year.state(YearStep.SIGNING).at == compute_day_end(date(2027, 3, 20))


async def test_nobody_but_the_head_changes_anything_and_forged_buttons_gain_nothing(stage):
    year, member = Year(stage), await stage.joins("Cục Hải quan")
    await opens(member, year)
    for forged in (
        f"calendar.moved:{year.at('plan', '20270310T1659Z', 'alone')}",
        f"calendar.done:{year.at('guidance', 1)}",
        f"calendar.theme:{year.at()}",
        f"calendar.step:{year.at('plan')}",
        f"calendar.file:{year.at()}",
    ):
        await member.tap_data(forged)

    assert not stage.rows(CalendarStep)
    assert not stage.rows(StepDone)
    assert not stage.rows(EmulationYear, year=2027)

    head = await stage.head()
    await opens(head, year)
    for forged in (
        f"calendar.step:{year.at('christmas')}",
        f"calendar.move:{year.at('PLAN')}",
        f"calendar.sure:{year.at('plan', 'soon')}",
        f"calendar.show:{year.cluster_id}:9999",
        f"calendar.done:{year.at('year_report', 1)}",
        f"calendar.done:{year.at('guidance', 7)}",
        f"calendar.done:{year.at('guidance')}",
    ):
        await head.tap_data(forged)

        assert "không còn hiệu lực" in head.toast + head.card, forged


async def test_the_actions_refuse_for_themselves(stage):
    year = Year(stage)
    now, key = stage.clock(), (year.cluster_id, 2027)
    at, guidance = compute_day_end(date(2027, 3, 1)), YearStep.GUIDANCE
    shown = (StepMove(YearStep.PLAN, compute_day_end(date(2027, 2, 26)), at),)

    def refuses(error, work):
        with pytest.raises(error):
            year.does(work)

    def moved(session, me, step=YearStep.PLAN, at=at, shown=shown):
        return act.move_step(session, me, *key, step, at, shown, now)

    refuses(
        NotForYou, lambda s, _: act.set_done(s, year.member(s), *key, guidance, done=True, now=now)
    )
    refuses(NotForYou, lambda s, _: moved(s, year.member(s)))
    refuses(NotForYou, lambda s, _: act.set_theme(s, year.member(s), *key, "x", now))
    refuses(DateInPast, lambda s, me: moved(s, me, at=now - timedelta(days=1)))
    refuses(DateOutsideYear, lambda s, me: moved(s, me, at=compute_day_end(date(2028, 7, 1))))
    refuses(StepMovedMeanwhile, lambda s, me: moved(s, me, shown=()))
    refuses(TextTooLong, lambda s, me: act.set_theme(s, me, *key, "x" * 501, now))
    late, step = compute_day_end(date(2027, 11, 20)), YearStep.MID_REPORT
    passing = year.does(
        lambda s, _: act.list_step_changes(year._calendar(s), step, late, now, along=True)
    )
    refuses(StepsOutOfOrder, lambda s, me: moved(s, me, step, late, passing))
    other = Year(stage, cluster=OTHER_CLUSTER)
    refuses(NotYourCluster, lambda s, _: moved(s, other.head(s)))


def _tick(session, me, year, step, *, done=True):
    """Store or remove the mark that the person's unit has done a step."""
    mark = (year.cluster_id, year.year, step, me.seats[0].unit_id)
    act.store_step_mark(session, me, mark, done=done, now=year.stage.clock())


# -- what a step hangs on ---------------------------------------------------------------------


async def test_the_calendars_deadline_is_offered_once(stage):
    year = Year(stage, 2026)
    head = await stage.head()
    year.moves(YearStep.YEAR_REPORT, compute_day_end(date(2026, 11, 16)))
    await opens(head, year, "step", "year_report")
    await head.tap("Mở đợt tự chấm")

    assert [label for label in head.buttons if "16/11" in label] == ["Theo lịch năm: thứ Hai 16/11"]


async def test_the_report_is_due_with_the_open_period_and_moves_it(stage):
    year, head = Year(stage, 2026), await stage.head()
    member = await stage.joins("Cục Hải quan")
    year.in_force_with_preparatory()
    await opens(head, year, "step", "year_report")
    await head.tap("Mở đợt tự chấm")

    assert head.buttons[0] == "Theo lịch năm: thứ Sáu 13/11"

    await head.tap("thứ Hai 16/11")
    await head.tap("✅ Mở đợt tự chấm điểm")

    assert year.state(YearStep.YEAR_REPORT).at == compute_day_end(date(2026, 11, 16))
    assert year.state(YearStep.GUIDANCE).done

    await opens(head, year, "step", "year_report")
    await head.tap("Đổi ngày")
    await head.send("20/11")

    assert "hạn nộp đổi theo ngày này" in head.card

    await head.tap("✅ Đổi ngày và dời các bước trên")
    await stage.later(seconds=2)

    assert stage.period().due_at == compute_day_end(date(2026, 11, 20))
    assert year.state(YearStep.PREPARATORY).at == compute_day_end(date(2026, 12, 14))
    assert "Hạn nộp mới" in "".join(member.texts)
    [planned] = stage.rows(CalendarStep, code="year_report")
    assert planned.at == compute_day_end(date(2026, 11, 13)), "only the period's own deadline moves"

    def closed(session):
        session.get(Period, stage.period().id).stage = Stage.APPRAISAL

    stage.do(closed)

    assert year.state(YearStep.YEAR_REPORT).done
    with pytest.raises(StepIsDone):
        year.moves(YearStep.YEAR_REPORT, compute_day_end(date(2026, 12, 1)))


async def test_cross_scoring_moves_with_its_step_and_is_done_when_it_is_closed(stage):
    year = Year(stage, 2026)
    period_id, now = stage.open_period(), stage.clock()

    def begun(session):
        session.get(Period, period_id).stage = Stage.APPRAISAL
        due = compute_day_end(date(2026, 11, 27))
        opened = {"opened_at": now, "opened_by": year.head(session).person_id}
        session.add(CrossRound(period_id=period_id, per_unit=2, due_at=due, **opened))

    stage.do(begun)
    at = compute_day_end(date(2026, 11, 30))

    assert year.state(YearStep.CROSS).at == compute_day_end(date(2026, 11, 27))

    year.moves(YearStep.CROSS, at, along=False)

    assert stage.rows(CrossRound)[0].due_at == at
    assert not stage.rows(CalendarStep, code="cross")


@pytest.mark.by_page_too
async def test_a_called_meeting_moves_only_with_its_invitation(stage):
    year, head = Year(stage), await stage.head()
    starts_at = datetime(2027, 7, 15, 1, 0, tzinfo=UTC)

    def called(session):
        now = stage.clock()
        for cancelled in (now, None):
            session.add(
                Meeting(
                    cluster_id=year.cluster_id,
                    year=2027,
                    kind=MeetingKind.MID_YEAR,
                    title="Hội nghị sơ kết",
                    starts_at=starts_at + timedelta(days=3 if cancelled else 0),
                    answer_by=starts_at,
                    made_by=year.head(session).person_id,
                    made_at=now,
                    called_at=now,
                    cancelled_at=cancelled,
                )
            )

    stage.do(called)
    await opens(head, year, "step", "mid_review")

    assert "08:00 thứ Năm 15/07/2027" in head.card
    assert head.data("Xem cuộc họp").startswith("meeting.show:")

    await head.tap_data(f"calendar.move:{year.at('mid_review')}")

    assert "Họp khi nào, ở đâu?" in head.card
    with pytest.raises(StepHasMeeting):
        year.moves(YearStep.MID_REVIEW, starts_at + timedelta(days=1))

    (move,) = year.moves(YearStep.MID_REPORT, compute_day_end(date(2027, 7, 16)))
    assert move.step is YearStep.MID_REPORT, "a called meeting never moves along"


async def test_the_head_is_led_to_what_a_step_is_about(stage):
    year, head = Year(stage), await stage.head()
    await opens(head, year, "step", "preparatory")

    assert head.data("Chuẩn bị").endswith(f"meeting.new:{year.cluster_id}:preparatory")

    await opens(head, year, "step", "mid_report")

    assert head.data("Mở đợt tự chấm") == f"period.due:{year.at('SK6')}"


# -- the year before, the theme -----------------------------------------------------------------


async def test_last_years_dates_are_taken_over_on_working_days(stage):
    last, year = Year(stage, 2026), Year(stage)
    last.moves(YearStep.YEAR_REVIEW, datetime(2027, 1, 22, 1, 0, tzinfo=UTC))
    head = await stage.head()
    await opens(head, year)

    assert "dự kiến 08:00 thứ Sáu 21/01/2028" in line(head, "Hội nghị tổng kết")


async def test_the_theme_of_the_year_is_typed_by_the_head_and_seen_by_all(stage):
    year, head = Year(stage, 2026), await stage.head()
    member = await stage.joins("Cục Hải quan")
    await opens(head, year, "theme")
    await head.enter("  Đoàn kết,\nsáng tạo <b>  ")

    assert "Chủ đề thi đua: “Đoàn kết, sáng tạo <b>”" in head.card

    await opens(member, year)

    assert "Đoàn kết, sáng tạo <b>" in member.card


# -- done, and what is owed -----------------------------------------------------------------------


async def test_the_home_card_names_the_next_step_that_the_unit_has_not_done(stage):
    year, phone = Year(stage), await stage.joins("Cục Hải quan")
    year.in_force()
    stage.do(
        lambda s: _tick(
            s,
            access.find_actor(s, phone.user_id, get_local_date(stage.clock())),
            year,
            YearStep.REGISTRATION,
        )
    )
    stage.clock.advance(datetime(2027, 3, 20, 3, 0, tzinfo=UTC) - stage.clock())
    await stage.settle()
    await phone.send("/start")

    assert "Đăng ký chỉ tiêu" not in phone.card
    assert "Tự chấm điểm 6 tháng" in phone.card


async def test_in_january_the_home_card_looks_at_both_years(stage):
    old, year, phone = Year(stage, 2026), Year(stage), await stage.joins("Cục Hải quan")
    old.in_force_with_preparatory()
    old.moves(YearStep.HANDOVER, compute_day_end(date(2027, 4, 29)))
    old.moves(YearStep.YEAR_REVIEW, compute_day_end(date(2027, 1, 12)))
    year.in_force()
    stage.clock.advance(datetime(2027, 1, 20, 3, 0, tzinfo=UTC) - stage.clock())
    stage.do(
        lambda s: _tick(
            s,
            access.find_actor(s, phone.user_id, get_local_date(stage.clock())),
            year,
            YearStep.REGISTRATION,
        )
    )
    await stage.settle()
    await phone.send("/start")

    assert "Kế hoạch" in phone.card
    assert "Bàn giao" not in phone.card


async def test_a_person_who_has_just_seen_the_calendar_is_not_reminded_of_it_at_once(stage):
    year, phone = Year(stage, 2026), await stage.joins("Cục Thuế", Role.OFFICER)
    stage.clock.advance(datetime(2026, 12, 11, 1, 30, tzinfo=UTC) - stage.clock())
    year.in_force_with_preparatory()  # half an hour before the dossier's first reminder
    await stage.later(hours=1)

    assert not stage.rows(Letter, kind="remind")

    await stage.later(days=7)

    assert "Kính nhắc" in phone.text


async def test_only_those_who_owe_a_step_are_asked_for_it(either_stage):
    stage, year = either_stage, Year(either_stage)

    assert year.owed() == {}, "nobody, before the calendar is in force"

    year.in_force()
    units = stage.do(lambda s: list_member_units(s, year.cluster_id, get_local_date(stage.clock())))
    heads = {unit.unit_id for unit in units if Office.HEAD in unit.offices}
    steps_by_unit = year.owed()

    assert len(steps_by_unit) == 8
    assert all("registration" in steps for steps in steps_by_unit.values())
    assert {unit for unit, steps in steps_by_unit.items() if "plan" in steps} == heads
    assert steps_by_unit[next(iter(heads))] == {
        "plan",
        "signing",
        "registration",
        "dossier",
        "handover",
    }
    assert "mid_report" not in steps_by_unit[next(iter(heads))], "a sheet has a duty of its own"

    year.moves(YearStep.GUIDANCE, compute_day_end(date(year.year, 10, 22)))
    year.does(lambda s, head: _tick(s, head, year, YearStep.GUIDANCE))
    year.does(lambda s, head: _tick(s, head, year, YearStep.PLAN))
    stage.do(lambda s: _tick(s, year.member(s), year, YearStep.REGISTRATION))
    steps_by_unit = year.owed()

    assert "guidance" not in steps_by_unit[next(iter(heads))]
    assert "plan" in steps_by_unit[next(iter(heads))], (
        "a tick does not make up for the missing table"
    )
    assert len(steps_by_unit) == 7
    assert stage.rows(Alarm, cluster_id=year.cluster_id), "the bell is told"

    year.does(lambda s, head: _tick(s, head, year, YearStep.GUIDANCE, done=False))

    assert "guidance" in year.owed()[next(iter(heads))]


async def test_steps_before_the_calendar_was_in_force_are_not_asked_for_and_others_stay(stage):
    year = Year(stage, 2026)
    year.in_force()
    ((_, steps),) = year.owed().items()

    assert steps == {"dossier", "handover"}

    after = Year(stage)
    after.in_force()
    stage.clock.advance(datetime(2027, 4, 30, 3, 0, tzinfo=UTC) - stage.clock())

    # The head of the year before carries the office on.
    heads = frozenset({"plan", "signing", "dossier", "handover"})
    both = {frozenset({"registration"}), heads | {"registration"}}
    assert set(map(frozenset, after.owed().values())) == both

    stage.clock.advance(timedelta(days=1))

    assert set(map(frozenset, after.owed().values())) == both, "over, and still not done"
    assert not after.rung_for("registration"), "nobody is reminded after 30 days"


async def test_two_clusters_are_looked_at_at_once(stage):
    first, second = Year(stage), Year(stage, cluster=OTHER_CLUSTER)
    first.in_force()
    second.in_force()
    both = [first.cluster_id, second.cluster_id]
    asked = []
    event.listen(stage.database.engine, "before_cursor_execute", lambda *about: asked.append(about))
    stage.do(lambda s: list_duties(s, both[:1], stage.clock()))
    for_one = len(asked)
    duties = stage.do(lambda s: list_duties(s, both, stage.clock()))

    assert len(asked) == 2 * for_one, "as many statements for one as for many"

    assert {duty.cluster_id for duty in duties} == set(both)
    assert len({duty.key for duty in duties}) == len(duties)
    assert all(len(duty.thing) <= 60 for duty in duties)


async def test_last_years_calendar_stays_at_hand_until_its_last_step_is_over(stage):
    year = Year(stage, 2026)

    def at_hand(day):
        return stage.do(lambda s: find_working_year(s, year.cluster_id, day))

    assert at_hand(date(2027, 1, 10)) == 2026, "it can still be reviewed"
    assert at_hand(date(2027, 2, 1)) == 2027, "it was never in force"

    year.in_force()

    assert [at_hand(date(2027, 1, 29)), at_hand(date(2027, 1, 30))] == [2026, 2027]


async def test_an_officer_of_the_head_may_change_the_calendar_and_turn_to_the_years_beside(stage):
    year = Year(stage)
    officer = await stage.joins("Cục Thuế", Role.OFFICER)
    await opens(officer, year)

    assert "Việc bot tự làm" in officer.buttons
    assert "◀️ 2026" in officer.buttons

    await officer.tap("◀️ 2026")

    assert "Đã qua" in line(officer, "Ký kết"), "what is over before the calendar is no fault"
    assert "◀️ 2025" not in officer.buttons


async def test_cross_scoring_that_nobody_has_opened_is_not_called_overdue(stage):
    year = Year(stage, 2026)
    year.in_force_with_preparatory()
    stage.clock.advance(compute_day_end(date(2026, 12, 15)) - stage.clock())
    calendar = stage.do(year._calendar)
    late = {state.step for state in calendar.list_overdue(stage.clock())}

    assert YearStep.CROSS not in late
    assert YearStep.PREPARATORY in late


async def test_a_late_calendar_claims_nothing_that_did_not_happen(stage):
    year, head = Year(stage, 2026), await stage.head()
    year.in_force()
    period_id, now = stage.open_period(), stage.clock()
    await opens(head, year)

    assert "Xong" in line(head, "Kế hoạch")
    assert "/02" not in line(head, "Kế hoạch"), "it was done today"
    assert "Không cần nữa" in line(head, "Hướng dẫn tổng kết")
    assert "20/10" not in head.card
    assert "Họp trù bị" in head.card

    def hold_conference(session):
        session.get(Period, period_id).stage = Stage.REVIEW
        times = dict.fromkeys(("starts_at", "answer_by", "made_at", "called_at", "closed_at"), now)
        meeting = {"kind": MeetingKind.YEAR_END, "title": "Tổng kết", "year": 2026, **times}
        session.add(Meeting(cluster_id=1, made_by=year.head(session).person_id, **meeting))

    stage.do(hold_conference)
    await opens(head, year)

    assert "Họp trù bị" not in head.card
    assert "Không cần nữa" in line(head, "Chấm chéo")
    assert "Xong · hạn " in line(head, "Tự chấm điểm cuối năm")
    assert "09/11" in line(head, "Hội nghị tổng kết")


async def test_a_step_leads_to_its_task_and_only_the_guidance_can_be_ticked(stage):
    year, head = Year(stage), await stage.head()
    year.in_force()
    for step, route in (
        ("plan", "criteria.show"),
        ("signing", "agreement.year"),
        ("dossier", "dossier.show"),
        ("handover", "handover.show"),
    ):
        await opens(head, year, "step", step)
        await head.tap_data(f"calendar.done:{year.at(step, 1)}")

        assert "không còn hiệu lực" in head.card
        assert head.data(head.buttons[0]) == f"{route}:{year.at()}"
        assert "Đã hoàn thành" not in "".join(head.buttons)
    assert not stage.rows(StepDone)

    await opens(head, year, "step", "guidance")
    assert head.data(head.buttons[0]) == f"period.due:{year.at('TK')}"
    await head.tap("Đã hoàn thành")
    assert year.state(YearStep.GUIDANCE).done


def test_a_stored_tick_counts_only_while_the_product_holds_no_such_task(flat):
    year, steps = Year(flat, 2026), (YearStep.SIGNING, YearStep.DOSSIER)
    year.in_force()
    for step in steps:
        year.does(lambda s, head, step=step: _tick(s, head, year, step))
    assert [year.state(step).done for step in steps] == [True, True]

    flat.open_period()
    now, text = flat.clock(), [AgreementItem("Hoàn thành nhiệm vụ")]
    year.does(
        lambda s, me: publish_agreement(
            s, me, year.cluster_id, 2026, "a", text, now + timedelta(9), now
        )
    )

    assert [year.state(step).done for step in steps] == [False, False]
    assert year.rung_for("dossier")


def test_a_calendar_of_an_earlier_version_keeps_its_days_off(flat):
    year = Year(flat, 2026)

    def adopt(session):
        session.get(EmulationYear, (year.cluster_id, 2026)).planned_at = flat.clock()

    flat.do(adopt)

    assert year.state(YearStep.YEAR_REPORT).at == compute_day_end(date(2026, 11, 15))
