"""A conference while it is held and after: who has come counts, and nothing of it is overdue."""

from datetime import timedelta

import pytest

from models.dossier.queries.cluster_report import load_cluster_report
from models.meetings.actions import rollcall
from models.scoring.tables import PeriodCode
from models.voting.rules.motion import YES
from models.year.queries.half_years import HalfYear
from tests.meetings.meetings import STARTS, Gathering
from tests.voting.conference.chairing import Hall
from tests.year.calendar_helpers import Year


async def test_a_meeting_under_way_shows_no_overdue_steps(stage):
    head, unit = await stage.head(), await stage.joins("Kho bạc")
    Year(stage, 2026).in_force()
    meeting = Gathering(stage)
    stage.clock.set(STARTS - timedelta(minutes=20))
    meeting.by(rollcall.open_roll, meeting.id, None)
    await unit.tap_data(f"rollcall.show:{meeting.id}")
    await unit.tap("Có mặt")

    await stage.later(minutes=40)
    await head.send("/start")
    assert "Cuộc họp bắt đầu lúc 08:00 ngày 15/12/2026." in head.card
    assert "Họp trù bị" not in head.card, "there is nothing left to prepare"

    await head.tap_data(f"calendar.show:{meeting.cluster_id}:2026")
    assert "Hội nghị tổng kết · ⏳ Đang diễn ra · 08:00 thứ Ba 15/12" in head.card

    await head.tap_data(f"meeting.show:{meeting.id}")
    assert "1/8 đơn vị đã đến dự" in head.card
    assert "Chưa trả lời" not in head.card

    meeting.by(rollcall.end_meeting, meeting.id)
    await head.send("/start")
    assert "Họp trù bị" not in head.card


@pytest.mark.parametrize("is_closed", [False, True])
async def test_the_report_leaves_out_an_unclosed_conference_that_was_replaced(stage, is_closed):
    await stage.head()
    first = Gathering(stage)
    stage.clock.set(STARTS)
    first.by(rollcall.open_roll, first.id, None)
    if is_closed:
        first.by(rollcall.end_meeting, first.id)
    later = STARTS + timedelta(days=3)
    second = Gathering(stage, starts_at=later)
    stage.clock.set(later)

    def list_starts():
        report = first.by(
            load_cluster_report, HalfYear(first.cluster_id, 2026, PeriodCode.YEAR_END)
        )
        return [meeting.starts_at for meeting in report.meetings]

    assert list_starts() == [STARTS]
    second.by(rollcall.open_roll, second.id, None)
    assert list_starts() == ([STARTS, later] if is_closed else [later])


async def test_the_report_keeps_an_unclosed_conference_that_counted_a_vote(either_stage):
    stage = either_stage
    hall = Hall(stage, await stage.head())
    await hall.arrive()
    await hall.follow("")
    await hall.tap("Biểu quyết nhanh")
    await hall.phone.send("Đi thăm mô hình ở Sầm Sơn?")
    await hall.tap(hall.action)
    (motion,) = hall.open_motions
    hall.votes.cast_all(motion.id, *[YES] * 8)
    await hall.show()
    await hall.tap("Kiểm phiếu")
    later = STARTS + timedelta(days=7)
    second = Gathering(stage, starts_at=later)
    stage.clock.set(later)
    second.by(rollcall.open_roll, second.id, None)

    report = second.by(load_cluster_report, HalfYear(second.cluster_id, 2026, PeriodCode.YEAR_END))

    assert [meeting.starts_at for meeting in report.meetings] == [STARTS, later]
