"""Roll call: opened by the head, answered on phones, ticked by hand, fixed at the end."""

from datetime import timedelta

import pytest

from handlers.meetings import rollcall_view as view
from handlers.toolkit.i18n import translator
from handlers.voting.papers.attendance import _name_roll_attendees
from models.meetings.actions import meeting as meeting_act
from models.meetings.actions import rollcall
from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.actions.start_now import start_unplanned
from models.meetings.queries.rollcall import Roll, RollUnit, list_present_units, load_roll_call
from models.meetings.refusals import (
    MeetingCancelled,
    MeetingEnded,
    MeetingNotCalled,
    NotInvited,
    NotKeepingRoll,
    RollNotOpened,
    RollOver,
    RollTooEarly,
)
from models.meetings.rules import MeetingField
from models.meetings.tables import Invitee, Meeting, MeetingKind, Reply
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import Mandate, Office, OfficeTerm, Role
from models.shared.audit import Audit
from models.shared.messaging_tables import Alarm, Card, Letter
from models.shared.refusals import DateInPast
from tests.databases import CLUSTER, OTHER_CLUSTER
from tests.documents.papers import text_of
from tests.meetings.rollcall_helpers import EIGHT, TITLE, CalledMeeting, at
from tests.scoring.one_moment_helpers import together
from tests.statements import record_statements


def go(stage, minutes):
    """The clock stands at so many minutes after eight."""
    stage.clock.advance(at(minutes) - stage.clock())


def card(phone):
    """The living card, whatever letters stand below it."""
    living = phone.stage.rows(Card, chat_id=phone.user_id)[0]
    return phone.chat.posts[living.message_id].data["text"]


def buttons(phone):
    """Its buttons."""
    living = phone.stage.rows(Card, chat_id=phone.user_id)[0]
    rows = phone.chat.posts[living.message_id].data["reply_markup"]["inline_keyboard"]
    return [button["text"] for row in rows for button in row]


def line(phone, unit):
    return next(row for row in card(phone).splitlines() if unit in row)


# -- talks ----------------------------------------------------------------------------------------


@pytest.mark.telegram  # the page takes an old press for a repeat of its first request
async def test_units_report_themselves_and_everybody_sees_it_live(either_stage):
    stage = either_stage
    head, tax = await stage.head(), await stage.joins("Hải quan")
    officer, late = await stage.joins("Hải quan", Role.OFFICER), await stage.joins("Kho bạc")
    meeting = CalledMeeting(stage)
    go(stage, -20)
    await head.tap_data(f"rollcall.show:{meeting.id}")

    assert "Chưa mở điểm danh; có thể mở từ 07:00 ngày 11/11/2026" in card(head)

    await head.tap("▶️ Mở điểm danh")

    assert "Đại diện của 2 đơn vị chưa có mặt" in card(head)
    assert not any("15 phút" in label for label in head.buttons), "over before the meeting begins"

    await head.tap("60 phút (đến 08:40)")

    assert "đang mở đến 08:40" in card(head)
    assert "Chưa đủ số đơn vị dự họp · tối thiểu 2/3 = 6\n0/8 đơn vị có mặt" in card(head)
    assert any(f"Điểm danh · {TITLE}" in text and "đến 08:40" in text for text in tax.texts)

    old_press = tax.prepare_press("✅ Có mặt")
    second_press = officer.prepare_press("✅ Có mặt")
    await tax.tap("✅ Có mặt")

    assert "Đã ghi nhận Cục Hải quan Thanh Hóa có mặt lúc 07:40" in card(tax)
    assert "1/8 đơn vị có mặt" in card(tax)
    assert "Kho bạc" not in card(tax), "a member sees how many, not who"

    await officer.send_press(second_press)

    assert "đã được ghi nhận có mặt từ 07:40" in card(officer)
    assert len(meeting.stays()) == 1

    await stage.later(minutes=32)
    await late.tap("✅ Có mặt")
    await stage.later(seconds=2)

    assert "2/8 đơn vị có mặt" in card(head), "it follows by itself"
    assert "✅" in line(head, "Cục Hải quan")
    assert "✅" in line(head, "Kho bạc")
    assert "muộn 12 phút" in line(head, "Kho bạc")
    assert "chưa trả lời" in line(head, "Cục Thống kê")

    await tax.tap("🚪 Tôi ra về")

    assert "không được tính vào số có mặt" in card(tax)

    await tax.tap("🚪 Ghi nhận ra về")
    await stage.later(seconds=2)

    assert "Đã ra về · 07:40–08:12" in card(tax)
    assert "Đã ra về" in line(head, "Cục Hải quan")

    await tax.send_press(old_press)

    assert "Nếu đã quay lại" in card(tax)
    assert len(meeting.stays()) == 2, "an old button brings nobody back"

    await stage.later(minutes=10)
    await tax.tap("✅ Có mặt")

    assert len(meeting.stays()) == 3
    assert "Có mặt · từ 08:22" in card(tax)


async def test_the_head_ticks_names_corrects_and_ends(stage):
    head = await stage.head()
    member = await stage.joins("Kho bạc")
    meeting = CalledMeeting(stage).opened()
    go(stage, 5)
    await head.tap_data(f"rollcall.show:{meeting.id}")
    await head.tap("☑️ Điểm danh hộ (8)")
    await head.tap("⬜ Ngân hàng")
    await head.tap("⬜ Cục Thống kê")

    assert "2/8 đơn vị có mặt" in card(head)
    assert not any("Ngân hàng" in label for label in buttons(head))

    await head.tap("◀️ Về danh sách")
    await head.tap("👥 Đang có mặt (2)")
    await head.tap("Ngân hàng")

    assert "chưa ghi họ tên (được điểm danh hộ)" in card(head)

    await head.enter("  Lê  Văn <Khách> ")

    assert "Lê  Văn <Khách>" in card(head)

    await head.tap("◀️ Về danh sách có mặt")
    await head.tap("Cục Thống kê")
    name = next(label for label in buttons(head) if not label.startswith(("🚪", "✖️", "◀️")))
    await head.tap(name)

    assert f"từ 08:05: {name}" in card(head)

    await head.tap("✖️ Ghi nhầm")
    await head.tap("✖️ Bỏ khỏi danh sách")

    assert [row.name for row in meeting.stays()] == ["Lê  Văn <Khách>"]
    assert {"came", "named", "struck"} <= {
        row.verb for row in stage.rows(Audit, thing=f"meeting:{meeting.id}")
    }

    await head.tap("Ngân hàng")
    await head.tap("🚪 Ra về lúc này")
    await head.tap("🚪 Ghi nhận ra về")

    assert "ra về lúc 08:05" in card(head)

    late_press = member.prepare_press("✅ Có mặt")
    await head.tap("🏁 Kết thúc họp")

    assert "chốt danh sách" in card(head)

    await head.tap("Bế mạc")  # she is not on the list, so she is asked who has chaired
    chair, *_ = buttons(head)
    await head.tap(chair)
    await head.tap("Bế mạc")
    await head.tap_data(f"rollcall.show:{meeting.id}")

    assert not any("Điểm danh hộ" in label for label in buttons(head))
    assert [label for label in buttons(head) if "Mở" in label] == ["Mở lại cuộc họp"]

    await member.send_press(late_press)

    assert "danh sách có mặt đã chốt lúc 08:05" in card(member)
    assert [row.is_chair for row in meeting.stays()] == [False, True]

    await head.tap("✍️ Ghi ý kiến")
    await head.send("Cục Thống kê: đề nghị giảm số nội dung chấm điểm")
    await head.tap_data(f"rollcall.notes:{meeting.id}")
    await head.send("Kho bạc: nhất trí với dự thảo")
    await head.tap_data(f"rollcall.notes:{meeting.id}")
    await head.tap("🗑 Bỏ ý kiến cuối")
    await head.tap("◀️ Về danh sách")
    await head.tap("Tải biên bản")

    assert "- Cục Thống kê: đề nghị giảm số nội dung chấm điểm" in text_of(head.files[-1][1])
    name = "bien-ban_cum-thi-dua-so-10_2026-11-11"
    assert [name for name, _ in head.files[-2:]] == [f"{name}.docx", f"{name}.pdf"]


async def test_a_person_who_is_at_the_roll_call_is_not_asked_whether_they_come(stage):
    here = await stage.joins("Kho bạc")
    meeting = CalledMeeting(stage)
    go(stage, -20)

    await here.tap_data(f"invited.show:{meeting.id}")
    assert "✅ Dự họp" in "".join(buttons(here))
    meeting.opened().comes("Kho bạc", -15)
    go(stage, -10)
    await here.tap_data(f"invited.show:{meeting.id}")
    assert "✅ Đơn vị đang có mặt" in card(here)
    assert "✅ Dự họp" not in "".join(buttons(here))


async def test_a_letter_comes_only_to_those_who_are_not_there_and_only_while_it_is_open(stage):
    await stage.head()
    there, late = await stage.joins("Hải quan"), await stage.joins("Kho bạc")
    meeting = CalledMeeting(stage)
    await stage.settle()
    go(stage, -20)
    meeting.opened(until=10)
    await stage.settle()
    meeting.comes("Hải quan", -10)
    meeting.doing(rollcall.close_roll, "Cục Thuế", now=at(-5))
    meeting.doing(rollcall.open_roll, "Cục Thuế", at(30), now=at(0))
    go(stage, 0)
    await stage.settle()

    def calls(phone):
        return sum("Điểm danh đang mở" in text for text in phone.texts)

    assert (calls(there), calls(late)) == (1, 2)

    meeting.doing(rollcall.open_roll, "Cục Thuế", at(30), now=at(1))

    assert len(stage.rows(Letter, kind="roll-open")) == 3, "the same window is told of once"


async def test_a_member_of_another_cluster_reads_nothing_of_it(stage):
    await stage.head()
    other = await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    meeting = CalledMeeting(stage).opened()
    for data in (f"rollcall.show:{meeting.id}", f"rollcall.here:{meeting.id}:1:0",
                 f"rollcall.tick:{meeting.id}:0", f"rollcall.minutes:{meeting.id}"):  # fmt: skip
        await other.tap_data(data)

        assert "đồng chí không tham gia" in card(other)
        assert TITLE not in card(other)


async def test_a_member_may_not_keep_the_roll(stage):
    await stage.head()
    member = await stage.joins("Kho bạc")
    meeting = CalledMeeting(stage).opened()
    go(stage, 0)
    await stage.later(seconds=2)
    for data in (f"rollcall.tick:{meeting.id}:0", f"rollcall.unit:{meeting.id}:2",
                 f"rollcall.leaving:{meeting.id}:2", f"rollcall.minutes:{meeting.id}"):  # fmt: skip
        await member.tap_data(data)

        assert "Chỉ Cụm trưởng" in card(member)
    for data in (f"rollcall.open:{meeting.id}", f"rollcall.ending:{meeting.id}"):
        await member.tap_data(data)

        assert "Việc này do Cụm trưởng" in card(member)


# -- bad input, by name ---------------------------------------------------------------------------


def unit_comes(meeting, unit="Kho bạc", minutes=0):
    return meeting.comes(unit, minutes)


def test_roll_call_before_the_window_is_opened(flat):
    with pytest.raises(RollNotOpened):
        unit_comes(CalledMeeting(flat))


def test_roll_call_after_the_window_is_closed(flat):
    meeting = CalledMeeting(flat).opened(until=10)
    with pytest.raises(RollOver) as refused:
        unit_comes(meeting, minutes=10)

    assert refused.value.at == at(10)
    assert meeting.doing(rollcall.mark_unit_present, "Cục Thuế", "Kho bạc", 0, now=at(12)).new


def test_roll_call_earlier_than_an_hour_before_the_meeting(flat):
    meeting = CalledMeeting(flat)
    with pytest.raises(RollTooEarly) as refused:
        meeting.doing(rollcall.open_roll, "Cục Thuế", None, now=at(-61))

    assert refused.value.at == at(-60)
    with pytest.raises(RollTooEarly):
        meeting.doing(rollcall.end_meeting, "Cục Thuế", now=at(-61))


def test_roll_call_on_the_day_after_the_meeting(flat):
    with pytest.raises(RollOver):
        CalledMeeting(flat).doing(rollcall.open_roll, "Cục Thuế", None, now=at(24 * 60))


def test_a_window_that_ends_in_the_past(flat):
    with pytest.raises(DateInPast):
        CalledMeeting(flat).doing(rollcall.open_roll, "Cục Thuế", at(-30), now=at(-20))


def test_roll_call_of_a_meeting_that_was_not_called(flat):
    meeting = CalledMeeting(flat, called=False)
    with pytest.raises(MeetingNotCalled):
        meeting.doing(rollcall.open_roll, "Cục Thuế", None, now=at(0))
    with pytest.raises(MeetingNotCalled):
        unit_comes(meeting)
    with pytest.raises(MeetingNotCalled):
        flat.do(lambda s: load_roll_call(s, meeting.actor(s, "Kho bạc"), meeting.id, EIGHT.date()))


def test_roll_call_of_a_cancelled_meeting(flat):
    meeting = CalledMeeting(flat)
    why = "Bão số 12 đổ bộ vào đất liền"
    meeting.doing(
        lambda s, me, meeting_id, now: meeting_act.cancel_meeting(s, me, meeting_id, why, now),
        "Cục Thuế",
    )
    for act, args in ((rollcall.open_roll, (None,)), (rollcall.end_meeting, ())):
        with pytest.raises(MeetingCancelled):
            meeting.doing(act, "Cục Thuế", *args, now=at(0))
    with pytest.raises(MeetingCancelled):
        unit_comes(meeting)


def test_roll_call_of_a_meeting_that_has_ended(flat):
    meeting = CalledMeeting(flat).opened()
    stay = unit_comes(meeting)
    meeting.doing(rollcall.end_meeting, "Cục Thuế", now=at(90))
    meeting.doing(rollcall.end_meeting, "Cục Thuế", now=at(95))

    assert meeting.row().closed_at == at(90), "ended once"

    acts = (
        lambda: unit_comes(meeting, "Hải quan", 91),
        lambda: meeting.leaves("Kho bạc", stay.presence_id, 91),
        lambda: meeting.doing(rollcall.open_roll, "Cục Thuế", None, now=at(91)),
        lambda: meeting.doing(rollcall.mark_unit_present, "Cục Thuế", "Hải quan", 0, now=at(91)),
        lambda: meeting.doing(
            rollcall.mark_unit_departed, "Cục Thuế", stay.presence_id, now=at(91)
        ),
        lambda: meeting.doing(rollcall.delete_stay, "Cục Thuế", stay.presence_id, now=at(91)),
    )
    for act in acts:
        with pytest.raises(MeetingEnded):
            act()


def test_roll_call_by_somebody_who_is_no_member(flat):
    meeting = CalledMeeting(flat).opened()
    with pytest.raises(NotYourCluster):
        meeting.doing(rollcall.check_in, "Liên minh", "Kho bạc", 0, code=OTHER_CLUSTER, now=at(0))
    with pytest.raises(NotYourCluster):
        meeting.doing(
            rollcall.mark_unit_present, "Liên minh", "Kho bạc", 0, code=OTHER_CLUSTER, now=at(0)
        )


def test_roll_call_for_another_unit_than_ones_own(flat):
    with pytest.raises(NotInvited):
        CalledMeeting(flat).opened().doing(rollcall.check_in, "Kho bạc", "Hải quan", 0, now=at(0))


def test_roll_call_by_a_unit_that_is_not_invited(flat):
    meeting = CalledMeeting(flat).opened()

    def uninvite(session):
        session.delete(session.get(Invitee, (meeting.id, meeting.unit(session, "Kho bạc"))))

    flat.do(uninvite)
    with pytest.raises(NotInvited):
        unit_comes(meeting)
    with pytest.raises(NotInvited):
        meeting.doing(rollcall.mark_unit_present, "Cục Thuế", "Kho bạc", 0, now=at(0))


def test_ticking_by_somebody_who_is_neither_head_nor_secretary(flat):
    meeting = CalledMeeting(flat).opened()
    for unit in ("Kho bạc", "Quản lý thị trường"):
        with pytest.raises(NotKeepingRoll):
            meeting.doing(rollcall.mark_unit_present, unit, "Hải quan", 0, now=at(0))
    with pytest.raises(NotForYou):
        meeting.doing(rollcall.end_meeting, "Quản lý thị trường", now=at(0))


def test_only_the_head_starts_an_unplanned_meeting_or_locks_the_cluster_for_it(flat):
    meeting = CalledMeeting(flat)

    def start(session, who, code=CLUSTER):
        me, cluster_id = meeting.actor(session, who, code=code), meeting.cluster(session)
        with record_statements(flat.database.engine) as statements:
            try:
                return start_unplanned(session, me, cluster_id, MeetingKind.YEAR_END, TITLE, at(0))
            except (NotForYou, NotYourCluster) as refusal:
                # The later steps refuse the same people, but only after the lock was taken.
                return type(refusal), statements

    assert flat.do(lambda s: start(s, "Kho bạc")) == (NotForYou, [])
    assert flat.do(lambda s: start(s, "Liên minh", OTHER_CLUSTER)) == (NotYourCluster, [])
    assert flat.do(lambda s: start(s, "Cục Thuế")) == meeting.id
    assert meeting.row().roll_opened_at == at(0)


def test_the_secretarys_unit_ticks_and_does_not_open_or_end(flat):
    meeting = CalledMeeting(flat).opened()

    def appoint(session):
        unit_id, year = meeting.unit(session, "Kho bạc"), EIGHT.date().replace
        session.add(OfficeTerm(cluster_id=meeting.cluster(session), unit_id=unit_id,
                               office=Office.SECRETARY, from_on=year(month=1, day=1),
                               to_on=year(month=12, day=31)))  # fmt: skip

    flat.do(appoint)

    assert meeting.doing(rollcall.mark_unit_present, "Kho bạc", "Hải quan", 0, now=at(0)).new
    for act, args in ((rollcall.open_roll, (None,)), (rollcall.end_meeting, ())):
        with pytest.raises(NotForYou):
            meeting.doing(act, "Kho bạc", *args, now=at(0))


def test_ticking_before_the_roll_call_was_ever_opened(flat):
    with pytest.raises(RollNotOpened):
        CalledMeeting(flat).doing(rollcall.mark_unit_present, "Cục Thuế", "Kho bạc", 0, now=at(0))


def test_a_clock_that_steps_back_brings_nobody_in_before_the_roll_call(flat):
    meeting = CalledMeeting(flat).opened(minutes=0)
    stay = unit_comes(meeting, minutes=-59)

    assert stay.came_at == at(0)

    left = meeting.leaves("Kho bạc", stay.presence_id, -58)

    assert (left.came_at, left.left_at) == (at(0), at(0))

    again = meeting.comes("Kho bạc", -57, before=1)
    meeting.leaves("Kho bạc", again.presence_id, 30)
    meeting.doing(rollcall.end_meeting, "Cục Thuế", now=at(-30))

    assert meeting.row().closed_at == at(30)
    assert all(row.came_at <= row.left_at for row in meeting.stays())


# -- stays ----------------------------------------------------------------------------------------


def test_a_unit_is_there_once_and_who_reported_first_stands(flat):
    meeting = CalledMeeting(flat).opened()
    first = meeting.comes("Kho bạc", -10)
    second = meeting.comes("Kho bạc", -5, role=Role.OFFICER)
    ticked = meeting.doing(rollcall.mark_unit_present, "Cục Thuế", "Kho bạc", 0, now=at(0))

    assert first.new
    assert not second.new
    assert not ticked.new
    assert first.name == second.name == ticked.name
    assert [row.came_at for row in meeting.stays()] == [at(-10)]


def test_leaving_comes_twice_and_keeps_its_time(flat):
    meeting = CalledMeeting(flat).opened()
    stay = meeting.comes("Kho bạc", -10)
    meeting.leaves("Kho bạc", stay.presence_id, 20)

    assert not meeting.leaves("Kho bạc", stay.presence_id, 40).new
    assert meeting.stays()[0].left_at == at(20)
    assert meeting.leaves("Hải quan", stay.presence_id, 40) is None, "of another unit"

    meeting.comes("Kho bạc", 30, before=1)

    assert meeting.leaves("Kho bạc", stay.presence_id, 40).left_at == at(20)
    assert meeting.stays()[1].left_at is None, "an old button does not end the new stay"


def test_a_person_who_is_ticked_in_for_a_unit_that_sends_somebody_is_that_person(flat):
    meeting = CalledMeeting(flat)
    meeting.answers("Kho bạc", InvitationAnswer(Reply.SUBSTITUTE, "Trần Thị Thay", "Phó Giám đốc"))
    meeting.opened()

    assert meeting.doing(rollcall.mark_unit_present, "Cục Thuế", "Kho bạc", 0, now=at(0)).name == (
        "Trần Thị Thay"
    )


def test_presence_is_known_for_every_moment(flat):
    meeting = CalledMeeting(flat).opened()
    one = meeting.comes("Kho bạc", -10)
    meeting.comes("Hải quan", 15)
    meeting.leaves("Kho bạc", one.presence_id, 20)
    meeting.comes("Kho bạc", 50, before=1)
    meeting.doing(rollcall.end_meeting, "Cục Thuế", now=at(90))

    def there(session):
        treasury, customs = (meeting.unit(session, name) for name in ("Kho bạc", "Hải quan"))
        names = {treasury: "K", customs: "H"}
        minutes = (-11, -10, 15, 20, 50, 90, 91)
        attendances = (list_present_units(session, meeting.id, at(minute)) for minute in minutes)
        return ["".join(sorted(names[unit] for unit in units)) for units in attendances]

    assert flat.do(there) == ["", "K", "HK", "H", "HK", "HK", ""]


def test_ending_wakes_the_reminders(flat):
    meeting = CalledMeeting(flat).opened()

    def asleep(session):
        session.get(Alarm, meeting.cluster(session)).at = at(10_000)

    flat.do(asleep)
    meeting.doing(rollcall.end_meeting, "Cục Thuế", now=at(90))

    assert at(90) in {row.at for row in flat.rows(Alarm)}


def test_two_officers_of_a_unit_at_one_moment_are_one_stay(pg_flat):
    meeting = CalledMeeting(pg_flat).opened()

    def press(role):
        def work(session):
            me, unit_id = meeting.actor(session, "Kho bạc", role), meeting.unit(session, "Kho bạc")
            return rollcall.check_in(session, me, meeting.id, unit_id, 0, at(0))

        return work

    second = together(pg_flat, press(Role.LEADER), press(Role.OFFICER))

    assert not second.new
    assert len(meeting.stays()) == 1


def test_nobody_slips_in_past_the_end(pg_flat):
    meeting = CalledMeeting(pg_flat).opened()
    came = together(
        pg_flat,
        lambda s: rollcall.end_meeting(s, meeting.actor(s, "Cục Thuế"), meeting.id, at(30)),
        lambda s: rollcall.check_in(
            s, meeting.actor(s, "Kho bạc"), meeting.id, meeting.unit(s, "Kho bạc"), 0, at(30)
        ),
    )

    assert isinstance(came, MeetingEnded)


# -- edges ----------------------------------------------------------------------------------------


def test_a_meeting_that_moves_to_another_day_begins_its_roll_call_anew(flat):
    meeting = CalledMeeting(flat).opened()
    meeting.comes("Kho bạc", -15)
    flat.clock.advance(at(-10) - flat.clock())
    later = EIGHT + timedelta(days=7)

    def move(session):
        head, row = meeting.actor(session, "Cục Thuế"), session.get(Meeting, meeting.id)
        meeting_act.change_meeting(
            session, head, meeting.id, {MeetingField.STARTS: later}, row.version, flat.clock()
        )

    flat.do(move)
    with pytest.raises(RollNotOpened):
        meeting.comes("Hải quan", -5)
    state = flat.do(
        lambda s: load_roll_call(s, meeting.actor(s, "Cục Thuế"), meeting.id, EIGHT.date())
    )

    assert (state.opened_at, state.quorum.present, state.is_open_at(at(-5))) == (None, 0, False)

    meeting.doing(rollcall.open_roll, "Cục Thuế", None, now=later)

    assert not meeting.stays()
    assert meeting.row().roll_opened_at == later


@pytest.mark.parametrize(("hours", "stays"), [(1, 1), (6, 0)], ids=["an hour", "to the afternoon"])
def test_a_person_who_came_in_the_morning_waits_an_hour_and_not_until_the_afternoon(
    flat, hours, stays
):
    meeting = CalledMeeting(flat).opened()
    meeting.comes("Kho bạc", -15)
    flat.clock.advance(at(-10) - flat.clock())
    later = {MeetingField.STARTS: EIGHT + timedelta(hours=hours)}
    meeting.doing(
        lambda session, me, meeting_id, now: meeting_act.change_meeting(
            session, me, meeting_id, later, 1, now
        ),
        "Cục Thuế",
    )
    state = flat.do(
        lambda s: load_roll_call(s, meeting.actor(s, "Cục Thuế"), meeting.id, EIGHT.date())
    )

    assert state.quorum.present == stays


def test_a_roll_call_until_the_end_of_the_day_is_opened_again_in_the_afternoon(flat):
    meeting = CalledMeeting(flat)
    meeting.doing(rollcall.open_roll, "Cục Thuế", None, now=at(-20))
    flat.clock.advance(at(-10) - flat.clock())
    later = {MeetingField.STARTS: EIGHT + timedelta(hours=6)}
    meeting.doing(
        lambda session, me, meeting_id, now: meeting_act.change_meeting(
            session, me, meeting_id, later, 1, now
        ),
        "Cục Thuế",
    )
    meeting.doing(rollcall.open_roll, "Cục Thuế", None, now=at(350))

    assert meeting.comes("Kho bạc", 355).new


async def test_a_units_substitute_is_offered_as_its_attendee(stage):
    head = await stage.head()
    meeting = CalledMeeting(stage)
    meeting.answers("Kho bạc", InvitationAnswer(Reply.SUBSTITUTE, "Trần Thị Thay", "Phó Giám đốc"))
    meeting.opened().comes("Kho bạc", -5)
    go(stage, 0)
    unit_id = stage.do(lambda session: meeting.unit(session, "Kho bạc"))
    await head.tap_data(f"rollcall.unit:{meeting.id}:{unit_id}")
    await head.tap("Trần Thị Thay")

    assert "từ 07:55: Trần Thị Thay, Phó Giám đốc (tự báo trên điện thoại)" in card(head)
    assert meeting.stays()[0].name == "Trần Thị Thay"

    await head.tap("➕ Thêm người dự")
    await head.send("Lê Văn Cùng")
    assert "Trần Thị Thay, Phó Giám đốc; Lê Văn Cùng (tự báo" in card(head)
    state = stage.do(
        lambda s: load_roll_call(s, meeting.actor(s, "Cục Thuế"), meeting.id, EIGHT.date())
    )
    assert (
        _name_roll_attendees(state.find_unit(unit_id)) == "Trần Thị Thay, Phó Giám đốc\nLê Văn Cùng"
    )


def test_a_person_who_speaks_for_two_units_reports_each_by_its_own_button(flat):
    meeting = CalledMeeting(flat).opened()

    def also(session):
        person = meeting.actor(session, "Kho bạc").person_id
        unit_id = meeting.unit(session, "Hải quan")
        session.add(Mandate(person_id=person, cluster_id=meeting.cluster(session), unit_id=unit_id,
                            role=Role.OFFICER, from_on=EIGHT.date()))  # fmt: skip

    flat.do(also)
    flat.clock.advance(at(0) - flat.clock())
    letter = flat.do(lambda s: _letter(s, meeting))

    assert [row[0].label for row in letter.rows] == [
        "✅ Có mặt: Kho bạc Nhà nước",
        "✅ Có mặt: Cục Hải quan",
        "📝 Điểm danh",
    ]

    meeting.doing(rollcall.check_in, "Kho bạc", "Hải quan", 0, now=at(0))
    letter = flat.do(lambda s: _letter(s, meeting))

    assert [row[0].label for row in letter.rows] == [
        "✅ Có mặt: Kho bạc Nhà nước",
        "📝 Điểm danh",
    ]


def _letter(session, meeting):
    state = load_roll_call(session, meeting.actor(session, "Kho bạc"), meeting.id, EIGHT.date())
    return view.render_roll_letter(state, at(0), translator("vi"))


async def test_a_roll_follows_when_its_meeting_is_cancelled_and_a_reason_keeps_to_its_line(stage):
    head = await stage.head()
    officer = await stage.joins("Cục Thuế", Role.OFFICER)
    meeting = CalledMeeting(stage)
    meeting.answers("Kho bạc", InvitationAnswer(Reply.EXCUSED, why="bận việc\nkhông dự được"))
    await head.tap_data(f"meeting.answers:{meeting.id}")

    assert "Lý do: bận việc không dự được" in line(head, "Kho bạc")

    await head.tap_data(f"rollcall.show:{meeting.id}")

    assert "xin vắng: bận việc không dự được" in line(head, "Kho bạc")

    await officer.tap_data(f"meeting.cancel:{meeting.id}")
    await officer.send("bão số 12 đổ bộ vào đất liền")
    await officer.tap("Hủy cuộc họp")
    await stage.later(seconds=2)

    assert "đã bị hủy" in card(head)


async def test_a_name_for_a_stay_that_was_just_taken_out_is_not_said_to_be_noted(stage):
    head = await stage.head()
    meeting = CalledMeeting(stage).opened()
    stay = meeting.comes("Kho bạc", -10)
    go(stage, 0)
    unit_id = stage.do(lambda session: meeting.unit(session, "Kho bạc"))
    await head.tap_data(f"rollcall.unit:{meeting.id}:{unit_id}")
    meeting.doing(rollcall.delete_stay, "Cục Thuế", stay.presence_id, now=at(0))
    await head.send("Lê Văn Khách")

    assert "Đã ghi nhận" not in card(head)
    assert "Chưa có mặt" in card(head)


def test_thirty_units_with_long_reasons_fit_on_a_phone():
    why = "vì " + "rất bận " * 100
    units = tuple(
        RollUnit(10**8 + n, f"Ủy ban nhân dân xã {n}", "Trung tâm Phục vụ hành chính",
                 Reply.EXCUSED, "", "", why, (), 0)
        for n in range(30)
    )  # fmt: skip
    state = Roll(
        meeting_id=10**8,
        cluster_id=1,
        cluster_name="Cụm",
        kind=MeetingKind.THEMATIC,
        title="T" * 200,
        place="P" * 300,
        programme="",
        share="2/3",
        starts_at=EIGHT,
        ends_at=None,
        called_at=EIGHT,
        cancelled_at=None,
        opened_at=at(-30),
        until=at(60),
        closed_at=None,
        units=units,
        mine=(units[0].unit_id, units[1].unit_id),
        may_run=True,
        may_tick=True,
        may_look=True,
        reader_name="",
        is_closed_late=False,
        is_written_up=False,
        reopens_on=None,
    )
    t = translator("vi")
    first, last = (view.render_attendance(state, page, at(0), t) for page in (0, 99))

    assert [len(screen.layout.entries) for screen in (first, last)] == [12, 6]
    for screen in (
        first,
        last,
        view.render_absent_units(state, 1, t),
        view.render_absent_units(state, 99, t),
    ):
        assert len(screen.text) < 4000
        assert len(screen.rows) <= 10
        assert all(len(button.label) <= 40 for row in screen.rows for button in row)
