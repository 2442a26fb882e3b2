"""Confirming a conference's dates with a venue sends its invitation."""

import pytest

from models.meetings.tables import Meeting, MeetingKind
from models.shared.dates import convert_to_local
from models.shared.messaging_tables import Letter
from models.year.tables import CalendarStep
from tests.year.following import jump_to
from tests.year.schedule_talk_helpers import move_clock
from tests.year.test_two_dates import ADOPT, BOTH, plan, read_days, type_dates
from tests.zalo.zalo_chat_helpers import join_without_page

INVITE = "Chốt ngày họp và gửi giấy mời"
HALL = "hội trường tầng 3"
WHOLE = f"nộp 8/12, họp 14h 25/12 tại {HALL}"


def list_called(stage):
    return [
        (row.kind, f"{convert_to_local(row.starts_at):%H:%M %d/%m}", row.place)
        for row in stage.rows(Meeting)
        if row.called_at
    ]


async def invite(stage):
    await stage.joins("Kho bạc")
    head = await type_dates(stage, WHOLE)
    await head.tap(INVITE)
    return head


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    "texts",
    [[WHOLE], [BOTH, HALL, "14h"], [f"họp 14h 21/12 ở {HALL}", "nộp 8/12", "25/12"]],
)
async def test_what_she_does_not_type_again_stays_and_is_sent(stage, texts):
    head = await type_dates(stage, *texts)

    assert HALL in head.card
    assert "giấy mời “Hội nghị tổng kết”" in head.card
    assert not stage.rows(Meeting)

    await head.tap(INVITE)

    assert read_days(stage) == "08/12 10/12 23/12 25/12"
    assert list_called(stage) == [(MeetingKind.YEAR_END, "14:00 25/12", HALL)]


async def test_without_a_venue_nobody_is_invited_until_she_adds_one(stage):
    head = await plan(stage, BOTH)

    assert not stage.rows(Meeting)

    await head.tap("Sửa ngày hội nghị")
    await head.send(HALL)
    await head.tap(INVITE)

    assert list_called(stage) == [(MeetingKind.YEAR_END, "08:00 25/12", HALL)]


@pytest.mark.by_page_too
@pytest.mark.parametrize("text", ["địa điểm báo sau", "họp 25/12, chưa có địa điểm"])
async def test_a_withdrawn_venue_invites_nobody(stage, text):
    head = await type_dates(stage, WHOLE, text)

    assert HALL not in head.card

    await head.tap(ADOPT)

    assert read_days(stage) == "08/12 10/12 23/12 25/12"
    assert not stage.rows(Meeting)


@pytest.mark.in_ci
async def test_a_confirmation_that_comes_twice_invites_once(either_stage):
    stage = either_stage
    await stage.joins("Kho bạc")
    head = await type_dates(stage, WHOLE)
    press = head.data(INVITE)
    await head.tap_data(press)
    await head.tap_data(press)
    await head.send(WHOLE)
    await head.tap(ADOPT)

    assert len(stage.rows(Meeting)) == 1
    assert len(stage.rows(Letter, kind="invitation")) == 2  # her own unit's, and the member's
    assert not stage.rows(Letter, kind="meeting-changed")


@pytest.mark.parametrize(
    ("text", "start", "venue"),
    [
        ("họp 28/12", "14:00 28/12", HALL),
        ("họp 15h", "15:00 25/12", HALL),
        ("họp 28/12 tại Sở Nội vụ", "14:00 28/12", "Sở Nội vụ"),
        ("họp 28/12, địa điểm báo sau", "14:00 28/12", ""),
    ],
)
async def test_a_called_meeting_moves_without_a_second_invitation(stage, text, start, venue):
    head = await invite(stage)
    invitations = len(stage.rows(Letter, kind="invitation"))
    await head.tap_data("calendar.move:1:2026:year_review")
    await head.send(text)

    assert venue in head.card
    assert (HALL in head.card) == (venue == HALL)
    assert "giấy mời" not in head.card
    assert "Đổi sang" not in " ".join(head.buttons)

    await head.tap(ADOPT)

    assert list_called(stage) == [(MeetingKind.YEAR_END, start, venue)]
    assert len(stage.rows(Letter, kind="invitation")) == invitations
    assert len(stage.rows(Letter, kind="meeting-changed")) == invitations


@pytest.mark.parametrize(
    ("text", "days", "hour"),
    [
        ("họp 28/12", "08/12 28/12", "14:00"),
        ("nộp 15/12, họp 28/12", "15/12 28/12", "14:00"),
        ("nộp 11/12", "11/12 25/12", "14:00"),
        ("15h", "08/12 25/12", "15:00"),
        ("họp 15h", "08/12 25/12", "15:00"),
    ],
)
async def test_changing_the_date_takes_the_words_that_the_bot_teaches(stage, text, days, hour):
    head = await plan(stage, "nộp 8/12, họp 14h 25/12")
    await head.tap("Sửa ngày hội nghị")
    await head.send(text)

    assert f"Hội nghị tổng kết: {hour}" in head.card

    await head.tap(ADOPT)
    due, *_, meeting = read_days(stage).split()

    assert f"{due} {meeting}" == days


@pytest.mark.parametrize(
    ("text", "refusal"),
    [
        ("nộp 25/12, họp 8/12", "Hạn nộp phải trước hội nghị"),
        ("họp 24/12, nộp trước 10 ngày", "Chưa rõ ngày"),
        (HALL, "Chưa rõ ngày"),
    ],
)
async def test_doubtful_dates_are_refused(stage, text, refusal):
    head = await type_dates(stage, text)

    assert refusal in head.text
    assert not stage.rows(CalendarStep)


async def test_the_venue_goes_along_to_the_other_review_before_anybody_is_invited(stage):
    move_clock(stage, "01/06 09:00")
    head = await stage.head()
    await head.send(f"nộp 20/6, họp sơ kết 9/7 tại {HALL}")
    assert "giấy mời “Hội nghị sơ kết”" in head.card

    await head.tap("Đổi sang")
    assert "giấy mời “Hội nghị tổng kết”" in head.card

    await head.tap(INVITE)

    assert list_called(stage) == [(MeetingKind.YEAR_END, "08:00 09/07", HALL)]


@pytest.mark.by_page_too
async def test_the_signing_meeting_is_called_and_moved_by_its_name(stage):
    jump_to(stage, 2026, 2, 2)
    head = await stage.head()
    await head.tap_data("schedule.day:1")
    await head.send("họp ký giao ước 22/2")
    await head.send(HALL)
    await head.tap(INVITE)

    assert list_called(stage) == [(MeetingKind.SIGNING, "08:00 22/02", HALL)]

    await head.tap_data("calendar.move:1:2026:signing")
    await head.send("14h 23/2")

    assert HALL in head.card
    assert "giấy mời" not in head.card

    await head.tap(head.buttons[0])

    assert list_called(stage) == [(MeetingKind.SIGNING, "14:00 23/02", HALL)]


async def test_three_meetings_take_twelve_messages_in_zalo(stage):
    jump_to(stage, 2026, 2, 2)
    (head,) = await join_without_page(stage, "Cục Thuế")
    for text in ("MENU", "A", "CHỐT"):  # the units get their codes first
        await head.send(text)
    for today, name, text in (
        ((2, 2), "giao ước", f"8h 22/2 tại {HALL}"),
        ((6, 1), "sơ kết", f"nộp 25/6, họp 14h 9/7 tại {HALL}"),
        ((11, 2), "tổng kết", f"nộp 10/12, họp 8h 28/12 tại {HALL}"),
    ):
        jump_to(stage, 2026, *today)
        await head.send("MENU")
        await head.choose("ngày hội nghị")
        assert name in head.last

        await head.send(text)
        await head.send("CHỐT")

    assert list_called(stage) == [
        (MeetingKind.SIGNING, "08:00 22/02", HALL),
        (MeetingKind.MID_YEAR, "14:00 09/07", HALL),
        (MeetingKind.YEAR_END, "08:00 28/12", HALL),
    ]


async def test_a_unit_gets_one_message_whose_deadlines_outlast_its_answer(either_stage):
    stage = either_stage
    unit = await stage.joins("Kho bạc")
    head = await type_dates(stage, WHOLE)
    told = len(unit.texts)
    await head.tap(INVITE)
    await stage.later(minutes=1)

    [letter] = unit.texts[told:]
    assert all(words in letter for words in ("GIẤY MỜI", HALL, "08/12", "10/12", "25/12"))

    await unit.tap(unit.buttons[0])
    await stage.later(minutes=1)

    assert any("GIẤY MỜI" in text and "10/12" in text for text in unit.texts)


@pytest.mark.parametrize(
    ("text", "title"),
    [
        ("nộp 11/12, họp 28/12", "THÔNG BÁO THAY ĐỔI"),
        ("nộp 11/12, họp tại Sở Nội vụ", "THÔNG BÁO THAY ĐỔI"),
        ("nộp 11/12", "Các thời hạn"),
    ],
)
async def test_a_change_of_a_called_review_is_one_message_with_its_deadlines(stage, text, title):
    head = await invite(stage)
    unit = await stage.joins("Kho bạc")
    await stage.later(minutes=1)
    await head.tap_data("calendar.move:1:2026:year_review")
    await head.send(text)
    told = len(unit.texts)
    await head.tap(ADOPT)
    await stage.later(minutes=1)

    [letter] = unit.texts[told:]
    assert letter.startswith(title)
    assert "11/12" in letter

    message_id = unit.from_bot[-1].id
    await unit.tap("Dự họp")
    await stage.later(minutes=1)

    assert "11/12" in unit.at(message_id).data["text"]


async def test_a_first_date_of_the_signing_is_no_change_and_is_told_once(stage):
    jump_to(stage, 2026, 2, 2)
    unit = await stage.joins("Kho bạc")
    head = await stage.head()
    await stage.later(minutes=1)
    await head.tap_data("schedule.day:1")
    await head.send("họp ký giao ước 23/2")

    assert "Đổi ngày" not in " ".join((head.card, *head.buttons))

    told = len(unit.texts)
    await head.send(HALL)
    await head.tap(INVITE)
    await stage.later(minutes=1)

    [letter] = unit.texts[told:]
    assert "GIẤY MỜI" in letter


@pytest.mark.parametrize(
    ("name", "kind"),
    [("ký giao ước", MeetingKind.SIGNING), ("bàn dự thảo giao ước", MeetingKind.THEMATIC)],
)
async def test_an_order_calls_the_signing_by_its_name(stage, name, kind):
    jump_to(stage, 2026, 2, 2)
    (head,) = await join_without_page(stage, "Cục Thuế")
    await head.send(f"mời họp {name} 8h 23/2 tại Hội trường A")
    await head.send("GỬI")

    assert list_called(stage) == [(kind, "08:00 23/02", "Hội trường A")]
