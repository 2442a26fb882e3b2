"""A review that an order names is the one that is meant, whichever meeting comes first."""

import pytest

from handlers.intents.commands.command import Command
from models.meetings.tables import Meeting, MeetingKind
from models.shared.dates import convert_to_local
from models.shared.messaging_tables import Card
from models.year.queries.named_reviews import load_review_date
from models.year.rules.steps import YearStep
from tests.intents.commands_helpers import read_draft, route_of, running

MID_YEAR = "mời họp sơ kết 8h ngày 20/11 tại hội trường A"
YEAR_END = "mời họp tổng kết 14h ngày 18/12 tại hội trường A"


async def call_meetings(stage, *orders):
    head = await stage.head()
    for order in orders:
        await head.send(order)
        await head.tap("Gửi giấy mời")
    return head


def list_starts(stage):
    return [f"{convert_to_local(row.starts_at):%d/%m %H}" for row in stage.rows(Meeting)]


@pytest.mark.parametrize(
    ("orders", "starts"),
    [
        (["lùi hội nghị tổng kết sang 28/12"], ["20/11 08", "28/12 14"]),
        (["lùi hội nghị tổng kết sang 15h"], ["20/11 08", "18/12 15"]),
        (["lùi hội nghị sang 23/11"], ["23/11 08", "18/12 14"]),
        (["lùi họp sang 28/12", "à nhầm, lùi họp tổng kết sang 28/12"], ["20/11 08", "28/12 14"]),
    ],
)
async def test_the_named_one_of_two_called_conferences_is_moved(stage, orders, starts):
    head = await call_meetings(stage, MID_YEAR, YEAR_END)

    for order in orders:
        await head.send(order)
    await head.tap(head.buttons[0])

    assert list_starts(stage) == starts


@pytest.mark.parametrize(
    ("orders", "day"),
    [
        (["lùi hội nghị tổng kết sang 28/12"], "28/12"),
        (["lùi hội nghị tổng kết 1 tuần"], "22/01"),
        (["lùi họp sang 23/11", "lùi hội nghị tổng kết sang 28/12"], "28/12"),
    ],
)
async def test_a_conference_without_invitations_is_moved_in_the_calendar(stage, orders, day):
    head = await call_meetings(stage, MID_YEAR)

    for order in orders:
        await head.send(order)
    await head.tap("Dùng các thời hạn này")

    now = stage.clock()
    review = stage.do(lambda session: load_review_date(session, 1, 2026, YearStep.YEAR_REVIEW, now))
    assert f"{convert_to_local(review.at):%d/%m}" == day
    assert list_starts(stage) == ["20/11 08"]


async def test_the_place_of_a_conference_without_invitations_is_given_to_no_other(stage):
    head = await call_meetings(stage, MID_YEAR)

    await head.send("đổi địa điểm hội nghị tổng kết sang hội trường B")

    assert "Cuộc họp đó chưa gửi giấy mời." in head.card


async def test_a_unit_answers_the_invitation_that_it_names(stage):
    member = await stage.joins("Kho bạc")
    await call_meetings(stage, MID_YEAR, YEAR_END)

    await member.send("tôi sẽ dự hội nghị tổng kết")

    assert "14:00 thứ Sáu 18/12" in member.card


@pytest.mark.parametrize(
    ("called", "order", "route"),
    [
        ([MID_YEAR], "lùi hội nghị tổng kết", "calendar.move:1:2026:year_review"),
        ([MID_YEAR, YEAR_END], "hủy hội nghị tổng kết", "meeting.show:2"),
    ],
)
async def test_an_order_without_a_date_opens_the_named_conference(stage, called, order, route):
    head = await call_meetings(stage, *called)

    await head.send(order)

    assert stage.rows(Card, chat_id=head.user_id)[0].route == route


async def date_conference(stage):
    """The head, whose year-end conference is at 14:00 on 8 January and has no invitations."""
    head, _ = await running(stage)
    await head.send("lùi hội nghị tổng kết sang 14h ngày 8/1")
    await head.tap("Dùng các thời hạn này")
    return head


@pytest.mark.parametrize(
    ("question", "text", "start"),
    [
        ("home.show", "hoãn hội nghị sang 14/1", "14/01 14"),
        ("home.show", "hoãn hội nghị sang 9h ngày 14/1", "14/01 09"),
        ("home.show", "hoãn hội nghị 1 tuần", "15/01 14"),
        ("schedule.day:1", "14/1", "14/01 14"),
        ("schedule.day:1:TK:2026", "14/1", "14/01 14"),
        ("schedule.day:1", "hoãn hội nghị sang 14/1", "14/01 14"),
        ("calendar.move:1:2026:year_review", "hoãn hội nghị sang 14/1", "14/01 14"),
    ],
)
async def test_a_conference_keeps_its_hour_unless_another_is_named(stage, question, text, start):
    head = await date_conference(stage)
    await head.tap_data(question)

    await head.send(text)
    await head.tap("Dùng các thời hạn này")

    now = stage.clock()
    review = stage.do(lambda session: load_review_date(session, 1, 2026, YearStep.YEAR_REVIEW, now))
    assert f"{convert_to_local(review.at):%d/%m %H}" == start


async def test_a_review_that_may_mean_its_sheets_or_its_conference_gets_both_choices(stage):
    head = await date_conference(stage)

    await head.send("sếp bận nên tổng kết lùi lại 1 tuần")
    assert head.buttons[:2] == ["Đổi hạn nộp", "Sửa ngày hội nghị"]

    await head.tap("Sửa ngày hội nghị")
    assert route_of(stage, head).startswith("schedule.propose:1:TK:20270115T0700Z")


async def test_the_words_that_name_a_conference_are_not_its_subject(stage):
    head = await stage.head()

    await head.send("the mid-year conference is on 9 July")

    assert "Hội nghị sơ kết" in head.card
    assert "Nội dung" not in head.card


@pytest.mark.parametrize(
    ("text", "kind", "subject"),
    [
        ("the mid-year meeting is on June 25 at 9am", "mid_year", ""),
        ("the half-year meeting is on June 25 at 9am", "mid_year", ""),
        ("the end of year meeting is on December 25 at 9am", "year_end", ""),
        ("the review meeting is on December 25 at 9am", "year_end", ""),
        ("the six-month review meeting is on June 25 at 9am", "mid_year", ""),
        ("the meeting for the first half of the year is on June 25 at 9am", "mid_year", ""),
        (
            "call a meeting on Nov 25 at 9am to prepare the review meeting",
            "thematic",
            "Prepare the review meeting",
        ),
        (
            "mời họp 9h ngày 25/11 chuẩn bị hội nghị xét thi đua",
            "thematic",
            "Chuẩn bị hội nghị xét thi đua",
        ),
        ("họp giữa năm ngày 25/6 lúc 9h", "mid_year", ""),
        ("họp 6 tháng đầu năm vào 25/6 lúc 9h", "mid_year", ""),
        ("họp cuối năm vào 25/12 lúc 9h", "year_end", ""),
        ("họp bình xét thi đua ngày 25/12 lúc 9h", "year_end", "Bình xét thi đua"),
        ("mời họp ngày 25/12 lúc 9h để tổng kết năm", "year_end", ""),
        ("mời họp 9h ngày 25/12 về việc chuẩn bị tổng kết", "thematic", "Chuẩn bị tổng kết"),
    ],
)
async def test_a_meeting_is_a_reviews_by_its_name_and_not_by_its_subject(
    stage, text, kind, subject
):
    head = await stage.head()
    await head.send(text)
    draft = Command.from_stored(read_draft(stage, head))

    assert (draft.title, draft.text) == (MeetingKind[kind.upper()], subject)


async def test_a_reviews_day_is_no_small_talk(stage):
    head = await stage.head()
    await head.send("our midyear review will be on June 25")

    assert head.data("Sửa ngày hội nghị").startswith(("schedule.", "calendar."))
