"""A meeting by its head: prepared, called, changed, cancelled; and what is refused by name."""

from datetime import UTC, datetime, timedelta

import pytest

from models.meetings.actions import meeting as act
from models.meetings.actions.copy_last_meeting import COPIED_FIELDS, prepare_like
from models.meetings.actions.rollcall import open_roll
from models.meetings.queries.meeting import list_cluster_meetings, load_meeting
from models.meetings.refusals import (
    AnswerByTooLate,
    MeetingCancelled,
    MeetingChanged,
    MeetingEndsFirst,
    MeetingNotCalled,
    MeetingOfNobody,
    MeetingStarted,
    NotAMapLink,
    PapersFull,
)
from models.meetings.rules import PAPERS_AT_MOST, MeetingField
from models.meetings.tables import Invitee, Meeting, MeetingKind, MeetingPaper
from models.people.access import Right
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import Role
from models.schema import list_known_files
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.tables import EvidenceKind
from models.shared.audit import Audit
from models.shared.dates import compute_day_end, get_local_date
from models.shared.messaging_tables import Alarm, Letter
from models.shared.refusals import (
    DateInPast,
    NothingTyped,
    RemindedToday,
    TextTooLong,
    UnknownButton,
    WhyNeeded,
)
from models.year.refusals import NothingPending
from tests.databases import OTHER_CLUSTER
from tests.documents import sample_files as sample
from tests.meetings.meeting_helpers import CALL, to_meetings
from tests.meetings.meetings import HEAD, OTHER_HEAD, STARTS, TITLE, Gathering, living
from tests.scoring.one_moment_helpers import together

WHY = "trùng lịch họp Hội đồng nhân dân tỉnh"


def letters(stage, kind):
    return stage.rows(Letter, kind=kind)


async def drafted(head, when="15/12 8:00"):
    """The head's card of a new draft of the year-end conference."""
    await to_meetings(head)
    await head.tap("Chuẩn bị cuộc họp")
    await head.tap("Hội nghị tổng kết")
    await head.send(when)


# -- talks ------------------------------------------------------------------------------------


def test_each_field_of_a_meeting_is_copied_to_its_repetition_or_left_out_on_purpose():
    derived = "cluster_id year kind title programme starts_at ends_at answer_by"
    fresh = (
        "id made_by made_at called_at version time_version cancelled_at cancelled_why closed_at"
        " roll_opened_at roll_until discussion conclusion minutes_no step_order skipped_steps"
        " held_steps is_held_on_paper postponed_at acting_unit_id acting_until"
    )

    assert set(Meeting.model_fields) == {*COPIED_FIELDS, *derived.split(), *fresh.split()}


async def test_a_meeting_like_the_last_one_is_called_by_three_presses(stage):
    """Last year's conference: its hall, hours, programme and guests, on this calendar's day."""
    head, unit = await stage.head(), await stage.joins("Kho bạc")
    last = Gathering(stage)
    year_before = STARTS.replace(year=2025, hour=7)
    kept = {"year": 2025, "starts_at": year_before, "ends_at": year_before + timedelta(hours=3)}
    kept |= {"title": "Hội nghị tổng kết năm 2025", "place": "Hội trường A", "quorum": "3/4"}
    kept |= {"programme": "Tổng kết năm 2025, phương hướng năm 2026\nNghị định 152/2025/NĐ-CP"}
    kept |= {"is_held_on_paper": True, "postponed_at": year_before - timedelta(days=7)}
    left_out = last.unit("Bảo hiểm")

    def a_year_ago(session):
        session.get_one(Meeting, last.id).sqlmodel_update(kept)
        session.delete(session.get_one(Invitee, (last.id, left_out)))

    stage.do(a_year_ago)
    await head.send("/start")
    await to_meetings(head)
    await head.tap("như lần trước")

    assert "14:00" in head.card
    assert "đến 17:00" in head.card
    assert "Hội nghị tổng kết năm 2026" in head.card
    assert "Tổng kết năm 2026, phương hướng năm 2027" in head.card
    assert "152/2025/NĐ-CP" in head.card
    assert "Không mời: Bảo hiểm" in head.card

    await head.tap(CALL)
    made = stage.rows(Meeting)[-1]

    assert (made.place, made.quorum, made.year) == ("Hội trường A", "3/4", 2026)
    assert (made.is_held_on_paper, made.postponed_at) == (False, None)
    assert made.called_at is not None
    assert "Hội trường A" in unit.texts[-1]
    await to_meetings(head)
    assert not any("như lần trước" in label and "tổng kết" in label for label in head.buttons)


def test_the_same_press_again_leaves_the_draft_as_it_was_changed(flat):
    last = Gathering(flat)
    later = STARTS + timedelta(days=365)
    draft = last.by(prepare_like, last.id, later)
    flat.clock.advance(timedelta(minutes=1))
    last.by(act.change_meeting, draft, {MeetingField.PLACE: "Hội trường B"}, 1)

    assert last.by(prepare_like, last.id, later) == draft
    assert flat.rows(Meeting, id=draft)[0].place == "Hội trường B"


async def test_a_head_prepares_a_meeting_part_by_part_and_calls_it(either_stage):
    head, unit = await either_stage.head(), await either_stage.joins("Kho bạc")
    await to_meetings(head)

    assert "Chưa có cuộc họp nào" in head.card

    await drafted(head)

    assert "công tác thi đua, khen thưởng năm 2026" in head.card
    assert "08:00 ngày 15/12/2026 (thứ Ba)" in head.card
    assert "Hạn trả lời: 23:59 ngày 11/12/2026" in head.card

    for part, typed in (("Giờ kết thúc", "11:30"), ("Bản đồ", "https://maps.app.goo.gl/abc")):
        await head.tap(part)
        await head.send(typed)
    for part, typed in (
        ("Địa điểm", "Hội trường A <tầng 2>"),
        ("Chương trình", "1. Khai mạc\n2. Báo cáo tổng kết"),
        ("Tên cuộc họp", "Hội nghị tổng kết năm 2026"),
    ):
        await head.tap(part)
        await head.enter(typed)
    await head.tap("Số dự tối thiểu")
    await head.tap("3/4")

    assert "Số dự tối thiểu: 3/4" in head.card

    await head.tap("Tài liệu")
    await head.send_file("bao-cao.pdf", sample.pdf())
    await head.tap("Quay lại")
    await head.tap("Kiểm tra và triệu tập")

    assert "8 đơn vị, 2 người" in head.card
    assert "trân trọng kính mời đại diện Quý đơn vị đến dự: Hội nghị tổng kết năm 2026" in head.card
    assert "Tài liệu kèm theo: 1" in head.card
    assert not unit.from_bot[-1].data["text"].startswith("GIẤY MỜI"), "nobody is told before"

    await head.tap(CALL)

    assert "Kính gửi: Kho bạc Nhà nước tỉnh" in unit.text
    assert "08:00 ngày 15/12/2026 (thứ Ba), đến 11:30" in unit.text
    assert "Hội trường A <tầng 2>" in unit.text
    assert "2. Báo cáo tổng kết" in unit.text

    await unit.tap("Tài liệu (1)")

    assert [name for name, _ in unit.files] == ["bao-cao.pdf"]


async def test_a_changed_time_is_told_and_asked_again_and_a_cancelled_meeting_is_over(stage):
    head, unit = await stage.head(), await stage.joins("Kho bạc")
    meeting = Gathering(stage)
    await stage.settle()
    await unit.tap("Dự họp")
    await head.tap_data(f"meeting.show:{meeting.id}")
    await head.tap("Thay đổi")
    await head.tap("Giờ bắt đầu")
    await head.send("18/12 14:00")

    assert "14:00 ngày 18/12/2026 · Trước đây: 08:00 ngày 15/12/2026" in head.card
    assert meeting.row.starts_at == STARTS, "not before it is confirmed"

    await head.tap("Đổi thêm")
    await head.tap("Địa điểm")
    await head.send("Hội trường B")
    await head.tap("Thay đổi và thông báo")

    assert "thông báo thay đổi thời gian và địa điểm" in unit.text
    assert "Trước đây: 08:00 ngày 15/12/2026" in unit.text
    assert "14:00 ngày 18/12/2026" in unit.text

    await head.tap("Xem cuộc họp")
    await head.tap("Danh sách trả lời")

    assert "Kho bạc Nhà nước · ⏳ Chưa trả lời · dự họp (chưa xác nhận thời gian mới)" in living(
        head
    )

    await unit.tap("Dự họp")

    assert "Kho bạc Nhà nước · ✅ Dự họp" in living(head)

    await head.tap("Về cuộc họp")
    await head.tap("Hủy cuộc họp")
    await head.send(WHY)
    await head.tap("Hủy cuộc họp")

    assert "THÔNG BÁO HỦY" in unit.text
    assert WHY in unit.text
    assert not meeting.owed()

    await unit.tap(".ics")

    file = unit.files[-1][1].decode()

    assert "METHOD:CANCEL" in file
    assert "SUMMARY:ĐÃ HỦY: " in file
    assert "SEQUENCE:2" in file


async def test_units_are_chosen_and_a_meeting_of_no_units_is_refused(stage):
    head = await stage.head()
    await drafted(head)
    await head.tap("Đơn vị được mời")
    await head.tap("☑️ Bảo hiểm")

    assert "7/8 đơn vị" in head.card

    await head.tap("Bỏ chọn tất cả")
    await head.tap("Xong")
    await head.tap("Kiểm tra và triệu tập")

    assert "Chưa mời đơn vị nào" in head.card

    await head.tap_data("meeting.call:1")

    assert "chọn ít nhất một đơn vị" in head.card
    assert stage.rows(Meeting)[0].called_at is None


async def test_a_change_confirmed_twice_is_told_once(stage):
    head = await stage.head()
    await stage.joins("Kho bạc")
    meeting = Gathering(stage)
    await head.tap_data(f"meeting.more:{meeting.id}")
    await head.tap("Địa điểm")
    await head.send("Hội trường B")
    data = head.data("Thay đổi và thông báo")
    await head.tap("Thay đổi và thông báo")
    await head.tap_data(data)

    assert meeting.row.version == 2
    assert len(letters(stage, "meeting-changed")) == 2


async def test_another_quorum_leaves_the_changes_on_their_way_as_they_are(stage):
    head = await stage.head()
    meeting = Gathering(stage)
    await head.tap_data(f"meeting.more:{meeting.id}")
    await head.tap("Địa điểm")
    await head.send("Hội trường B")
    await head.tap("Đổi thêm")
    await head.tap("Số dự tối thiểu")
    await head.tap("3/4")

    assert "✅ Số dự tối thiểu: 3/4" in head.card
    assert "Hội trường B" in head.card

    await head.tap("Kiểm tra thay đổi")
    await head.tap("Thay đổi và thông báo")

    assert (meeting.row.quorum, meeting.row.place) == ("3/4", "Hội trường B")


async def test_a_secretary_or_deputy_reads_the_answers_and_a_member_does_not(stage):
    deputy, unit = await stage.joins("Cục Quản lý"), await stage.joins("Kho bạc")
    meeting = Gathering(stage)
    await stage.settle()
    await deputy.tap_data(f"meeting.answers:{meeting.id}")

    assert "0 dự họp" in deputy.card

    await unit.tap_data(f"meeting.answers:{meeting.id}")

    assert "do Cụm trưởng" in unit.card
    assert "0 dự họp" not in unit.card


# -- preparing --------------------------------------------------------------------------------


def test_a_draft_has_the_usual_values_and_is_known_to_its_head_only(flat):
    meeting = Gathering(flat, called=False)
    row = meeting.row

    assert (row.year, row.quorum, row.title) == (2026, "2/3", TITLE)
    assert len(flat.rows(Invitee, meeting_id=meeting.id)) == 8
    assert not meeting.owed()
    assert not letters(flat, "invitation")
    with pytest.raises(NotForYou):
        flat.do(lambda s: load_meeting(s, meeting.actor(s, "Kho bạc"), meeting.id))

    def seen(session, *, runs):
        return list_cluster_meetings(session, meeting.cluster_id, flat.clock(), runs=runs)

    assert [
        listed_meeting.meeting_id for listed_meeting in flat.do(lambda s: seen(s, runs=True))
    ] == [meeting.id]
    assert not flat.do(lambda s: seen(s, runs=False))


def test_the_same_draft_made_twice_is_one_draft(flat):
    meeting = Gathering(flat, called=False)
    again = Gathering(flat, called=False)

    assert again.id == meeting.id


def test_two_who_prepare_the_same_at_one_moment_make_one_draft(pg_flat):
    meeting = Gathering(pg_flat, called=False)
    cluster_id, now, later = meeting.cluster_id, pg_flat.clock(), STARTS + timedelta(days=2)

    def press(role):
        def work(session):
            me = meeting.actor(session, HEAD, role)
            return act.create_draft(
                session, me, cluster_id, MeetingKind.THEMATIC, TITLE, later, now
            )

        return work

    together(pg_flat, press(Role.LEADER), press(Role.OFFICER))

    assert len(pg_flat.rows(Meeting, starts_at=later)) == 1


def test_only_the_head_of_that_cluster_prepares_and_calls(flat):
    meeting = Gathering(flat, called=False)
    with pytest.raises(NotForYou):
        meeting.by(act.call_meeting, meeting.id, who="Kho bạc")
    with pytest.raises(NotForYou):
        meeting.by(
            act.create_draft, meeting.cluster_id, MeetingKind.THEMATIC, TITLE, STARTS, who="Kho bạc"
        )
    other = Gathering(flat, called=False, cluster=OTHER_CLUSTER, head=OTHER_HEAD)
    with pytest.raises(NotYourCluster):
        other.by(act.call_meeting, meeting.id)


def test_a_dropped_draft_is_gone_and_told_to_nobody(flat):
    meeting = Gathering(flat, called=False)
    meeting.by(act.discard_draft, meeting.id)
    meeting.by(act.discard_draft, meeting.id)

    assert not flat.do(
        lambda s: list_cluster_meetings(s, meeting.cluster_id, flat.clock(), runs=True)
    )
    assert not letters(flat, "meeting-cancelled")
    with pytest.raises(MeetingCancelled):
        meeting.by(act.call_meeting, meeting.id)


def test_a_meeting_that_was_called_is_not_dropped(flat):
    meeting = Gathering(flat)
    with pytest.raises(MeetingChanged):
        meeting.by(act.discard_draft, meeting.id)


@pytest.mark.parametrize(
    ("changes", "refusal"),
    [
        ({MeetingField.STARTS: STARTS - timedelta(days=60)}, DateInPast),
        ({MeetingField.ENDS: STARTS}, MeetingEndsFirst),
        ({MeetingField.ENDS: STARTS - timedelta(hours=1)}, MeetingEndsFirst),
        ({MeetingField.ANSWER_BY: STARTS + timedelta(minutes=1)}, AnswerByTooLate),
        ({MeetingField.ANSWER_BY: STARTS - timedelta(days=60)}, DateInPast),
        ({MeetingField.MAP: "javascript:alert(1)"}, NotAMapLink),
        ({MeetingField.MAP: "http://"}, NotAMapLink),
        ({MeetingField.PROGRAMME: "a" * 5001}, TextTooLong),
        ({MeetingField.TITLE: "a" * 201}, TextTooLong),
        ({MeetingField.TITLE: ""}, NothingTyped),
        ({MeetingField.QUORUM: ""}, UnknownButton),
        ({MeetingField.QUORUM: "4/3"}, UnknownButton),
    ],
    ids=["time in the past", "ends as it begins", "ends before", "answers after it begins",
         "answers in the past", "javascript", "no host", "programme of 5001", "long title",
         "no title", "no quorum", "quorum of more than all"],
)  # fmt: skip
@pytest.mark.parametrize("called", [False, True], ids=["draft", "called"])
def test_an_invalid_change_to_a_meeting_is_refused(flat, changes, refusal, called):
    meeting = Gathering(flat, called=called)
    with pytest.raises(refusal):
        meeting.change(changes)

    assert meeting.row.version == 1


def test_a_draft_is_changed_without_telling_anybody(flat):
    meeting = Gathering(flat, called=False)
    meeting.change(
        {MeetingField.PROGRAMME: "a" * 5000, MeetingField.PLACE: "A", MeetingField.ENDS: None}
    )
    meeting.change({MeetingField.PLACE: ""})

    assert (meeting.row.place, meeting.row.version) == ("", 1)
    assert not letters(flat, "meeting-changed")


def test_the_closing_hour_is_changed_when_the_day_for_answers_is_over(flat):
    meeting = Gathering(flat)
    flat.clock.advance(meeting.row.answer_by + timedelta(hours=9) - flat.clock())

    assert meeting.change({MeetingField.ENDS: STARTS + timedelta(hours=3)})

    with pytest.raises(DateInPast):
        meeting.change({MeetingField.ANSWER_BY: flat.clock() - timedelta(hours=1)})


def test_the_present_time_typed_once_more_changes_nothing(flat):
    meeting = Gathering(flat)
    meeting.change({MeetingField.ANSWER_BY: STARTS - timedelta(days=5)})

    assert not meeting.change({MeetingField.STARTS: STARTS})
    assert meeting.row.answer_by == STARTS - timedelta(days=5)


def test_the_list_counts_answers_to_the_present_time_only(flat):
    meeting = Gathering(flat)
    meeting.answer("Kho bạc")
    cluster_id = meeting.cluster_id

    def counted():
        meetings = flat.do(lambda s: list_cluster_meetings(s, cluster_id, flat.clock(), runs=True))
        return [(listed_meeting.answered, listed_meeting.invited) for listed_meeting in meetings]

    assert counted() == [(1, 8)]

    meeting.change({MeetingField.STARTS: STARTS + timedelta(days=1)})

    assert counted() == [(0, 8)]


def test_a_meeting_moved_into_spring_belongs_to_the_same_year(flat):
    meeting = Gathering(flat, called=False)
    meeting.change({MeetingField.STARTS: STARTS + timedelta(days=31)})

    assert meeting.row.year == 2026


# -- papers -----------------------------------------------------------------------------------


def paper(number):
    return NewEvidence(EvidenceKind.PDF, f"{number:064}", f"{number}.pdf", 10)


def test_a_meeting_has_ten_papers_at_most_and_each_once(flat):
    meeting = Gathering(flat, called=False)
    for number in range(PAPERS_AT_MOST):
        assert meeting.by(act.add_paper, meeting.id, paper(number))

    assert not meeting.by(act.add_paper, meeting.id, paper(3))
    with pytest.raises(PapersFull):
        meeting.by(act.add_paper, meeting.id, paper(99))

    first = flat.rows(MeetingPaper)[0].id
    meeting.by(act.remove_paper, first)
    meeting.by(act.remove_paper, first)

    assert len(flat.rows(MeetingPaper)) == PAPERS_AT_MOST - 1
    assert len(flat.do(list_known_files)) == PAPERS_AT_MOST - 1, "a sweep leaves them their files"


async def test_only_the_head_picks_a_paper_to_remove(stage):
    head, unit = await stage.head(), await stage.joins("Kho bạc")
    meeting = Gathering(stage)
    for number in range(2):
        meeting.by(act.add_paper, meeting.id, paper(number))
    await unit.send("/start")
    await unit.tap_data(f"meeting.removing:{meeting.id}")
    assert "0.pdf" not in " ".join(unit.buttons)

    await head.send("/start")
    await head.tap_data(f"meeting.papers:{meeting.id}")
    await head.tap("Bỏ bớt tài liệu")
    await head.tap("1. 0.pdf")

    assert "1. 1.pdf" in head.card
    assert "0.pdf" not in head.card


async def test_the_last_of_ten_papers_is_removed_from_the_second_page(stage):
    head, meeting = await stage.head(), Gathering(stage, called=False)
    for number in range(PAPERS_AT_MOST):
        meeting.by(act.add_paper, meeting.id, paper(number))
    await head.tap_data(f"meeting.removing:{meeting.id}")
    assert len(head.buttons) <= 8

    await head.tap("▶️")
    await head.tap("10. 9.pdf")

    assert "9. 8.pdf" in head.card
    assert "9.pdf" not in head.card


async def test_the_warning_of_a_day_off_asks_for_another_time(stage):
    head, meeting = await stage.head(), Gathering(stage, called=False)
    meeting.change({MeetingField.STARTS: datetime(2026, 12, 13, 1, tzinfo=UTC)})
    await head.tap_data(f"meeting.show:{meeting.id}")
    assert "cuối tuần" in head.card

    await head.tap("⚠️ Đổi ngày")
    await head.send("14/12/2026 08:00")

    assert "14/12" in head.card
    assert "cuối tuần" not in head.card


async def test_papers_that_come_after_the_call_are_told_once_a_day(stage):
    unit = await stage.joins("Kho bạc")
    meeting = Gathering(stage)
    for number in range(3):
        meeting.by(act.add_paper, meeting.id, paper(number))
    await stage.settle()

    assert len(letters(stage, "meeting-papers")) == 1
    assert "2.pdf" in unit.text

    for number in (7, 8):
        meeting.by(act.add_paper, meeting.id, paper(number))
    await stage.later(hours=12)

    assert "7.pdf" not in unit.text, "of what comes later they are told in the morning"

    await stage.later(hours=12)

    assert len(letters(stage, "meeting-papers")) == 2
    assert "7.pdf" in unit.text
    assert "8.pdf" in unit.text


def test_a_paper_removed_by_two_at_one_moment_is_removed_once(pg_flat):
    meeting = Gathering(pg_flat)
    meeting.by(act.add_paper, meeting.id, paper(1))
    paper_id = pg_flat.rows(MeetingPaper)[0].id

    def press(session):
        return act.remove_paper(session, meeting.actor(session, HEAD), paper_id, pg_flat.clock())

    assert together(pg_flat, press, press) is None
    assert len([row for row in pg_flat.rows(Audit) if row.verb == "removed"]) == 1


# -- calling ----------------------------------------------------------------------------------


async def test_called_twice_it_is_called_once(stage):
    await stage.joins("Kho bạc")
    meeting = Gathering(stage)

    assert not meeting.by(act.call_meeting, meeting.id)
    assert len(letters(stage, "invitation")) == 1
    assert len([row for row in stage.rows(Audit) if row.verb == "called"]) == 1
    assert stage.rows(Alarm)[0].cluster_id == meeting.cluster_id, "reminders look at it"


def test_two_presses_at_one_moment_call_it_once(pg_flat):
    meeting = Gathering(pg_flat, called=False)

    def press(session):
        return act.call_meeting(session, meeting.actor(session, HEAD), meeting.id, pg_flat.clock())

    assert together(pg_flat, press, press) is False
    assert len([row for row in pg_flat.rows(Audit) if row.verb == "called"]) == 1


def test_a_draft_whose_time_has_passed_is_not_called(flat):
    meeting = Gathering(flat, called=False)
    flat.clock.advance(timedelta(days=40))
    with pytest.raises(DateInPast):
        meeting.by(act.call_meeting, meeting.id)


def test_a_draft_called_late_gives_the_units_time_to_answer(flat):
    meeting = Gathering(flat, called=False)
    flat.clock.advance(timedelta(days=35))
    meeting.by(act.call_meeting, meeting.id)

    assert meeting.row.answer_by == compute_day_end(get_local_date(flat.clock()))


async def test_a_draft_that_is_late_says_before_the_call_until_when_answers_are_wanted(stage):
    head = await stage.head()
    meeting = Gathering(stage, called=False)
    stage.clock.advance(timedelta(days=35))
    await head.tap_data(f"meeting.preview:{meeting.id}")

    assert "Hạn trả lời: 23:59 ngày 14/12/2026" in head.card


async def test_a_meeting_called_at_night_for_the_next_morning_is_told_at_once(stage):
    unit = await stage.joins("Kho bạc")
    stage.clock.advance(timedelta(hours=13))
    Gathering(stage, starts_at=stage.clock() + timedelta(hours=9, minutes=30))
    await stage.settle()

    assert "GIẤY MỜI" in unit.text, "at seven it begins"


async def test_a_unit_added_after_the_call_is_invited_and_the_others_stay(stage):
    await stage.joins("Kho bạc")
    await stage.joins("Cục Hải quan")
    meeting = Gathering(stage, called=False)
    meeting.by(act.set_invited_units, meeting.id, [meeting.unit("Kho bạc")])
    meeting.by(act.call_meeting, meeting.id)
    meeting.by(act.set_invited_units, meeting.id, [meeting.unit("Cục Hải quan")])
    meeting.by(act.set_invited_units, meeting.id, [meeting.unit("Cục Hải quan")])

    assert len(stage.rows(Invitee, meeting_id=meeting.id)) == 2
    assert len(letters(stage, "invitation")) == 2


def test_a_meeting_of_no_units_is_not_called(flat):
    meeting = Gathering(flat, called=False)
    meeting.by(act.set_invited_units, meeting.id, [])
    with pytest.raises(MeetingOfNobody):
        meeting.by(act.call_meeting, meeting.id)

    meeting.by(act.set_invited_units, meeting.id, [987654])
    with pytest.raises(MeetingOfNobody):
        meeting.by(act.call_meeting, meeting.id)


# -- asking again -----------------------------------------------------------------------------


async def test_a_person_who_has_not_answered_is_reminded_once_a_day(stage):
    silent, done = await stage.joins("Kho bạc"), await stage.joins("Cục Hải quan")
    meeting = Gathering(stage)
    await stage.settle()
    await done.tap("Dự họp")

    assert meeting.by(act.remind_units, meeting.id) == 1
    with pytest.raises(RemindedToday):
        meeting.by(act.remind_units, meeting.id)
    await stage.settle()

    assert "Kính nhắc" in silent.text
    assert not any("Kính nhắc" in text for text in done.texts)

    stage.clock.advance(timedelta(days=1))

    assert meeting.by(act.remind_units, meeting.id) == 1


async def test_a_reminder_is_dropped_when_the_unit_has_answered_meanwhile(stage):
    unit = await stage.joins("Kho bạc")
    meeting = Gathering(stage)
    meeting.by(act.remind_units, meeting.id)
    meeting.answer("Kho bạc")
    await stage.settle()

    assert not any("Kính nhắc" in text for text in unit.texts)


def test_nobody_is_reminded_when_all_have_answered(flat):
    meeting = Gathering(flat, called=False)
    with pytest.raises(MeetingNotCalled):
        meeting.by(act.remind_units, meeting.id)
    meeting.by(act.set_invited_units, meeting.id, [meeting.unit("Kho bạc")])
    meeting.by(act.call_meeting, meeting.id)
    meeting.answer("Kho bạc")
    with pytest.raises(NothingPending):
        meeting.by(act.remind_units, meeting.id)


# -- changing and cancelling ------------------------------------------------------------------


def test_a_change_of_the_quorum_is_no_news_for_the_units(flat):
    meeting = Gathering(flat)

    assert meeting.change({MeetingField.QUORUM: "3/4"})
    assert not meeting.change({MeetingField.QUORUM: "3/4"}), "the same again changes nothing"
    assert meeting.row.version == 1


def test_a_person_who_has_not_seen_a_colleagues_change_cannot_overwrite_it(flat):
    meeting = Gathering(flat)
    meeting.change({MeetingField.PLACE: "B"}, version=1)
    with pytest.raises(MeetingChanged):
        meeting.change({MeetingField.PLACE: "C"}, version=1)

    assert meeting.row.place == "B"
    assert not meeting.change({MeetingField.PLACE: "B"}, version=1), "pressed twice it is made once"


def test_cancelled_twice_it_is_cancelled_once_and_not_changed_any_more(flat):
    meeting = Gathering(flat)
    with pytest.raises(WhyNeeded):
        meeting.by(act.cancel_meeting, meeting.id, " ")

    assert meeting.by(act.cancel_meeting, meeting.id, WHY)
    assert not meeting.by(act.cancel_meeting, meeting.id, "một lý do khác")
    assert meeting.row.cancelled_why == WHY
    with pytest.raises(MeetingCancelled):
        meeting.change({MeetingField.PLACE: "B"})
    with pytest.raises(MeetingCancelled):
        meeting.by(act.remind_units, meeting.id)
    with pytest.raises(MeetingCancelled):
        meeting.by(act.add_paper, meeting.id, paper(1))


def test_a_started_meeting_is_neither_changed_nor_cancelled(flat):
    meeting = Gathering(flat)
    flat.clock.advance(STARTS - flat.clock())
    meeting.by(open_roll, meeting.id, None)
    with pytest.raises(MeetingStarted):
        meeting.change({MeetingField.PLACE: "B"})
    with pytest.raises(MeetingStarted):
        meeting.by(act.cancel_meeting, meeting.id, WHY)
    with pytest.raises(MeetingStarted):
        meeting.by(act.remind_units, meeting.id)


@pytest.mark.telegram
async def test_news_at_night_waits_for_the_morning_unless_the_meeting_is_near(stage):
    unit = await stage.joins("Kho bạc")
    meeting = Gathering(stage)
    await stage.settle()
    stage.clock.advance(timedelta(hours=14))
    meeting.change({MeetingField.PLACE: "B"})
    await stage.settle()

    assert "THÔNG BÁO" not in unit.text, "it is half past ten in the evening"

    await stage.later(hours=9)

    assert "thay đổi địa điểm" in unit.text

    stage.clock.advance(STARTS - timedelta(hours=10) - stage.clock())
    meeting.by(act.cancel_meeting, meeting.id, WHY)
    await stage.settle()

    assert "THÔNG BÁO HỦY" in unit.text, "at ten in the evening before"


def test_a_draft_is_not_cancelled_but_dropped(flat):
    meeting = Gathering(flat, called=False)
    with pytest.raises(MeetingNotCalled):
        meeting.by(act.cancel_meeting, meeting.id, WHY)


def test_two_clusters_do_not_see_each_others_meetings(flat):
    here = Gathering(flat)
    there = Gathering(flat, cluster=OTHER_CLUSTER, head=OTHER_HEAD)

    assert here.cluster_id != there.cluster_id
    with pytest.raises(NotYourCluster):
        flat.do(lambda s: load_meeting(s, here.actor(s, "Kho bạc"), there.id, Right.RUN))
