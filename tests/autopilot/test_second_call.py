"""A step on which the units wait is asked once more, and nothing that is done or impossible."""

from datetime import date, timedelta

import pytest

from models.people.tables import OpeningMode
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet
from models.shared.dates import get_local_date, is_working
from models.shared.years import YearKind
from models.year.rules.steps import YearStep
from tests.autopilot.calendar_helpers import change_cluster, run_on, set_conference
from tests.autopilot.story_helpers import Life, Story
from tests.journeys.installation_helpers import install
from tests.scoring.short_table_helpers import lock_table, start_quarter
from tests.year.calendar_helpers import Year

pytestmark = pytest.mark.in_ci

STEPS = {
    "tổng kết năm 2027 chưa có ngày": "date",
    "Mở đợt tự chấm điểm Tổng kết": "scoring",
    "Chốt tự chấm điểm": "appraisal",
    "Mở bảng điểm": "table",
}


class Overlooking(Life):
    """The head keeps no diary, and does each step only when she is asked for the second time."""

    aftermath = timedelta()

    def __init__(self, *args):
        super().__init__(*args)
        self.asked = {}

    async def enter_first_date(self, _pc):
        change_cluster(self.stage, opening_mode=OpeningMode.MANUAL)

    def fill_diary(self, _days):
        pass

    def is_eventful(self, day):
        return is_working(day)

    async def answer_messages(self, person):
        news = "\n".join(x.text for x in self.mornings.unasked[person] if x.day == self.today)
        steps = [step for words, step in STEPS.items() if words in news]
        for step in steps if person is self.people[0] else ():
            self.asked.setdefault(step, []).append(f"{self.today:%d/%m}")
            if len(self.asked[step]) == 2:
                await self.do_step(person, step)
        await super().answer_messages(person)

    async def do_step(self, head, step):
        [conference] = self.conferences
        if step == "date":
            await self.choose_day(conference)
            return
        await head.send("A")
        if step == "scoring":
            assert "Hạn nộp bảng" in head.screen
            self.stage.open_period(days=12, grace=0, cluster=self.cluster)
            self.turn_to(conference)
        elif step == "appraisal":
            await head.send("CHỐT")
            self.appraise_all()
        else:
            await head.send("MỞ")


async def test_a_head_who_overlooks_each_first_message_is_in_time(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        life = Overlooking(installation, Story(YearKind.CALENDAR, "bot", month=10, years=1))
        await life.play()
        [period] = life.stage.rows(Period)
        sheets = life.stage.rows(Sheet)

    assert life.asked == {
        "date": ["18/10", "10/12"],
        "scoring": ["15/12", "22/12"],
        "appraisal": ["04/01", "07/01"],
        "table": ["14/01", "17/01"],
    }
    assert life.today < life.conferences[0].day
    assert period.stage is Stage.REVIEW
    assert [bool(sheet.appraised_at) for sheet in sheets] == [True] * 4


async def test_an_averaged_year_is_due_only_once_its_quarters_are_locked(either_stage):
    stage = either_stage
    head = await stage.head()
    member = await stage.joins("Kho bạc")
    quarter = start_quarter(stage)
    quarter.submit_all()
    set_conference(stage)
    year = Year(stage, 2026)
    await run_on(stage, 2026, 12, 14)
    await head.send("/start")

    assert year.rung_for(YearStep.YEAR_REPORT) == []
    assert "/4 · Tổng kết năm 2026" not in head.card
    [schedule] = [text for text in member.texts if text.startswith("Các thời hạn")]
    assert "21/12" not in schedule

    quarter.close()
    quarter.open()
    lock_table(quarter)
    await stage.later(seconds=5)
    await head.send("/start")

    [duty] = year.rung_for(YearStep.YEAR_REPORT)
    assert get_local_date(duty.due_at) == date(2026, 12, 23)
    assert "/4 · Tổng kết năm 2026" in head.card


class NotAppraising(Overlooking):
    """She leaves self-scoring open until she is asked for the table."""

    async def do_step(self, head, step):
        if step == "table":
            await self.open_table(head)
        elif step != "appraisal":
            await super().do_step(head, step)

    async def open_table(self, head):
        for reply in ("A", "CHỐT", "MỞ"):
            await head.send(reply)


class OnlyClosing(NotAppraising):
    """She closes self-scoring, and appraises no sheet."""

    async def do_step(self, head, step):
        if step == "appraisal":
            self.close()
        await super().do_step(head, step)

    async def open_table(self, head):
        for reply in ("1", "MỞ"):
            await head.send(reply)


@pytest.mark.before_release
@pytest.mark.parametrize("kind", [NotAppraising, OnlyClosing])
async def test_a_head_who_skips_appraising_is_asked_for_the_table(
    empty_url, tmp_path, monkeypatch, kind
):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        life = kind(installation, Story(YearKind.CALENDAR, "bot", month=10, years=1))
        await life.play()
        [period] = life.stage.rows(Period)

    told_to_ask = [any("hỏi đơn vị chủ trì" in x.text for x in news) for news in life.unasked]
    assert life.asked["table"] == ["14/01", "17/01"]
    assert period.stage is Stage.REVIEW
    assert told_to_ask == [False, True, True, True]
