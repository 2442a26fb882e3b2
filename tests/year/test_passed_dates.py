"""Two days after a conference that the bot never heard of, its date is not next year's."""

from datetime import UTC, datetime

import pytest

from models.meetings.tables import Meeting

pytestmark = pytest.mark.by_page_too


@pytest.fixture
async def head(stage):
    stage.clock.set(datetime(2027, 1, 6, 3, tzinfo=UTC))
    return await stage.head()


async def test_choosing_the_kind_of_a_held_meeting_begins_its_write_up(head):
    await head.send("đã họp rồi")
    assert "Đây là cuộc họp nào?" in head.card

    await head.tap("Hội nghị tổng kết")

    assert "Ghi lại: Hội nghị tổng kết công tác thi đua, khen thưởng năm 2026" in head.text


async def test_a_new_meeting_is_not_drafted_a_year_after_a_passed_date(stage, head):
    await head.tap_data("meeting.new:1:year_end")

    await head.send("4/1 14:00")
    assert "14:00 ngày 04/01/2027 đã qua" in head.text
    assert stage.rows(Meeting) == []

    await head.send("14/1 14:00")
    assert [meeting.year for meeting in stage.rows(Meeting)] == [2026]


async def test_a_passed_conference_day_is_refused_and_can_be_written_up(head):
    await head.tap_data("schedule.day:1")

    await head.send("họp 4/1")
    assert "04/01/2027 đã qua" in head.text

    await head.send("đã họp rồi")
    assert "Đây là cuộc họp nào?" in head.card
