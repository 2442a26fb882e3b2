"""A mid-year review hears a report and needs no vote; each meeting minutes its own decisions."""

import pytest

from models.meetings.tables import Meeting, MeetingKind
from models.scoring.actions.score_table.self_scores import publish_self_scores
from models.scoring.refusals import AppraisalNeeded
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode, TableVersion
from models.shared.dates import get_local_date
from models.shared.refusals import UnknownButton
from models.voting.actions.conferences.conference import finish_spoken_step
from models.voting.rules.conference import StepKind
from models.voting.tables import Motion
from tests.late_starter.late_starter_helpers import read_word
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import Hall
from tests.year.calendar_helpers import Year

OPINION = "Kho bạc đề nghị tổ chức học tập kinh nghiệm trong quý III"
TASK = "Các đơn vị hoàn thành giải ngân vốn đầu tư công trong năm"


def make_period_mid_year(session):
    session.get_one(Period, 1).code = PeriodCode.MID_YEAR


@pytest.mark.in_ci
def test_only_a_mid_year_period_ends_with_its_self_scores_and_only_once(flat):
    PeriodDriver(flat).submit_all()

    def publish():
        Year(flat).does(lambda session, head: publish_self_scores(session, head, 1, flat.clock()))

    with pytest.raises(AppraisalNeeded):
        publish()
    flat.do(make_period_mid_year)
    publish()
    publish()

    assert flat.rows(Period)[0].stage is Stage.PUBLISHED
    assert len(flat.rows(TableVersion)) == 1


@pytest.mark.telegram
async def test_a_mid_year_review_is_report_discussion_and_tasks(either_stage):
    stage, head = either_stage, await either_stage.head()
    PeriodDriver(stage).submit_all(but=(7,))
    hall = Hall(stage, head)
    stage.do(make_period_mid_year)
    stage.do(
        lambda session: session.get_one(Meeting, 1).sqlmodel_update(
            {"kind": MeetingKind.MID_YEAR, "programme": ""}
        )
    )
    await head.send("/start")
    await head.tap_data("timer.end:1:sheets", hall.card.message_id)
    await hall.tap("Chốt và công bố điểm tự chấm")
    await hall.arrive()
    await hall.follow("Có mặt đủ 8")
    assert hall.action == "Soạn báo cáo chung"
    with pytest.raises(UnknownButton):
        Year(stage).does(
            lambda session, me: finish_spoken_step(session, me, 1, StepKind.TABLE, stage.clock())
        )

    await hall.tap("Đã trình bày")
    await head.enter(OPINION)
    await hall.follow("Kết thúc thảo luận", "Ghi nhiệm vụ")
    await head.send(TASK)
    await hall.follow("Đã thống nhất nhiệm vụ", "Bế mạc")

    minutes = read_word(head.files[-2][1])
    for line in ("2. Trình bày báo cáo.", "4. Nhiệm vụ 6 tháng", OPINION, "ĐIỂM TỰ CHẤM", TASK):
        assert line in minutes
    assert "08:10" in minutes.partition("Địa điểm")[0], "the roll was called ten minutes late"
    assert not stage.rows(Motion)

    day = get_local_date(stage.clock())
    await stage.later(days=3)
    await head.send("/start")
    await head.tap_data("report.draft:1:2026:SK6")
    assert f"ngày {day.day:02} tháng {day.month} năm 2026" in read_word(head.files[-1][1])


@pytest.mark.telegram
async def test_a_preparatory_meeting_does_not_minute_the_table_that_it_left_open(stage):
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    hall = Hall(stage, await stage.head())
    await hall.phone.send("/start")
    await hall.phone.tap_data("chair.begin:1:preparatory", hall.card.message_id)
    await hall.tap("Có mặt đủ 8", "Cả chương trình", "Bế mạc", "Bế mạc dù còn")
    await hall.arrive()
    await hall.tap("Có mặt đủ 8", "Đã trình bày", "Kết thúc thảo luận", "Trình bảng điểm")
    await hall.tap("không biểu quyết")

    has_table = {}
    for meeting in stage.rows(Meeting):
        await hall.phone.tap_data(f"rollcall.minutes:{meeting.id}")
        has_table[meeting.kind] = "ĐIỂM THỐNG NHẤT" in read_word(hall.phone.files[-2][1])
    assert has_table == {MeetingKind.PREPARATORY: False, MeetingKind.YEAR_END: True}
