"""Three years under four kinds of head, from the set-up pages, in Zalo and Telegram.

After a change of wording, run it with `APPROVE=1`, and review the difference like code.
"""

import os
import re
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path
from random import Random

import pytest

from models.elections.actions.succession import name_successor
from models.meetings.actions.meeting import call_meeting, create_draft
from models.meetings.actions.review_deadlines import adopt_schedule, propose_schedule
from models.people.tables import Cluster
from models.scoring.rules.stages import Stage
from models.scoring.tables import REVIEWS, Period, PeriodCode, Sheet, SheetState
from models.shared.dates import is_working, local_date, working_day_by, working_day_from
from models.year.queries.calendar import year_calendar
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import at_hour
from tests.autopilot.years_helpers import (
    Mornings,
    connect_and_invite,
    create_cluster,
    enter_conference,
    set_clock,
)
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import TelegramUser, ZaloUser
from tests.journeys.year_helpers import join
from tests.newcomer.mind import PEOPLE
from tests.scoring.way import PeriodDriver

APPROVED = Path(__file__).with_name("idle_year.txt")
FIRST_DAY = date(2027, 1, 18)
LAST_DAY = date(2030, 1, 18)
YEARS = (2027, 2028, 2029)
NAMES = {PeriodCode.MID_YEAR: "Hội nghị sơ kết", PeriodCode.YEAR_END: "Hội nghị tổng kết"}
ABOUT_SHEETS = re.compile("tự chấm|thẩm định|bảng điểm", re.IGNORECASE)


@dataclass(frozen=True)
class Habits:
    diligence: float
    """The chance that the head does a step."""
    conference: date
    channels: tuple = (ZaloUser, TelegramUser, ZaloUser, TelegramUser)
    has_table: bool = True


IN_TELEGRAM = (TelegramUser, ZaloUser, TelegramUser, ZaloUser)
HEADS = {
    "diligent": Habits(1, date(2028, 1, 12), IN_TELEGRAM),
    "idle": Habits(0, date(2027, 12, 10)),
    "without_table": Habits(0, date(2028, 1, 12), IN_TELEGRAM, has_table=False),
    "forgetful": Habits(0.5, date(2028, 1, 12)),
}


class Head(PeriodDriver):
    """Whoever holds the office. Each morning she does her steps of that day, or leaves them out."""

    def __init__(self, stage, habits):
        self.stage = stage
        self.cluster = stage.rows(Cluster)[0].code
        self.habits = habits
        self.rng = Random(3)  # noqa: S311 - the same omissions each time
        self.diary = {}
        for year in YEARS:
            self.plan(date(year, 4, 5), self.choose_day, year, PeriodCode.MID_YEAR)
            self.plan(date(year, 10, 5), self.choose_day, year, PeriodCode.YEAR_END)

    def plan(self, day, step, *args):
        self.diary.setdefault(working_day_from(day), []).append((step, args))

    def work(self, day):
        """Do the day's steps, and say whether there were any."""
        steps = self.diary.pop(day, [])
        for step, args in steps:
            step(*args)
        return bool(steps)

    def remembers(self):
        return self.rng.random() < self.habits.diligence

    def act(self, action, *args):
        return self.stage.do(
            lambda session: action(session, self.head(session), *args, self.stage.clock())
        )

    def choose_day(self, year, code):
        if self.remembers():
            day = date(year, 7, 21) if code is PeriodCode.MID_YEAR else date(year + 1, 1, 11)
            at = at_hour(working_day_by(day))
            self.act(
                adopt_schedule, 1, code, at, self.act(propose_schedule, 1, code, at).fingerprint
            )

        day = find_conference_day(self.stage, year, code)
        self.plan(day - timedelta(days=16), self.invite, year, code)
        self.plan(day - timedelta(days=10), self.settle_scores, year, code)
        if code is PeriodCode.YEAR_END:
            self.plan(date(year + 1, 2, 20), self.pass_office_on, year)

    def invite(self, year, code):
        if self.remembers():
            at = at_hour(find_conference_day(self.stage, year, code))
            meeting_id = self.act(
                create_draft, 1, REVIEW_OF[code].kind, f"{NAMES[code]} năm {year}", at
            )
            self.act(call_meeting, meeting_id)

    def settle_scores(self, year, code):
        for period in self.stage.rows(Period, year=year, code=code):
            self.period_id = period.id
            for step in (self.close, self.appraise_all, self.open):
                if not self.remembers():
                    return
                step()
            self.plan(local_date(self.stage.clock()) + timedelta(days=8), self.agree)

    def pass_office_on(self, year):
        if self.remembers():
            self.act(name_successor, 1, year, 3 + year % 2)


def find_conference_day(stage, year, code):
    calendar = stage.do(lambda session: year_calendar(session, 1, year, stage.clock()))
    return local_date(calendar.state(REVIEW_OF[code].conference).at)


async def hand_in(person):
    await person.follow_reminder()
    await person.send("đạt hết")
    await person.choose("Nộp")
    assert "Mã tiếp nhận" in person.screen


async def live_three_years(installation, habits):
    """Return each person's unasked messages. People hand in when they are reminded of it."""
    stage = installation.stage
    set_clock(stage, FIRST_DAY, 14)
    pc = await create_cluster(stage, has_table=habits.has_table)
    await enter_conference(pc, habits.conference)
    invitations = await connect_and_invite(installation, pc)
    people = [user(installation, name) for user, name in zip(habits.channels, PEOPLE, strict=False)]
    await join(people, invitations)

    mornings = Mornings(stage, people)
    head = Head(stage, habits)
    days = (FIRST_DAY + timedelta(days=n) for n in range(1, (LAST_DAY - FIRST_DAY).days))
    for day in filter(is_working, days):
        await mornings.live_through(day)
        for person in people if habits.diligence else people[1:]:
            if any(x.day == day and "chưa nộp bảng" in x.text for x in mornings.unasked[person]):
                await hand_in(person)
                await stage.settle()
        if head.work(day):
            await mornings.deliver()
    return list(mornings.unasked.values())


def list_missing_reminders(stage, unasked):
    """List the weeks before and the eves on which somebody heard nothing of a conference."""
    missing = []
    for year in YEARS:
        for code in REVIEWS:
            held_on = find_conference_day(stage, year, code)
            for days in (7, 1):
                day = working_day_by(held_on - timedelta(days=days))
                missing += [
                    (place, day)
                    for place, messages in enumerate(unasked)
                    if not any(x.day == day and NAMES[code] in x.text for x in messages)
                ]
    return missing


def write_transcript(unasked, year):
    parts = []
    for reader, messages in (("The head", unasked[0]), ("A member", unasked[2])):
        parts.append(f"==== {reader}")
        parts += [f"---- {x.day}\n{x.text}" for x in messages if x.day.year == year]
    return "\n".join(parts) + "\n"


@pytest.mark.parametrize("kind", HEADS)
async def test_the_calendar_runs_three_years(kind, empty_url, tmp_path, monkeypatch):
    habits = HEADS[kind]
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage = installation.stage
        unasked = await live_three_years(installation, habits)
        missing = list_missing_reminders(stage, unasked)
        periods = stage.rows(Period)
        sheets = stage.rows(Sheet)
    texts = [message.text for messages in unasked for message in messages]
    if os.environ.get("APPROVE"):
        print(*(write_transcript(unasked, year) for year in YEARS))

    assert missing == []
    assert [text for text in texts if "trù bị" in text] == []
    assert [x.year for x in periods if x.code is PeriodCode.YEAR_END] == [*YEARS] * habits.has_table
    assert [x.id for x in sheets if x.unit_id != 1 and x.state is not SheetState.SUBMITTED] == []
    if kind == "diligent":
        assert [period.stage.is_fixed for period in periods] == [True] * 6
    if kind == "without_table":
        assert [text.splitlines()[0] for text in texts if ABOUT_SHEETS.search(text)] == [
            "Năm nay có chấm điểm các đơn vị không?"
        ]
    if kind == "idle":
        assert [period.stage for period in periods] == [Stage.SCORING] * 3
        assert [text for text in texts if re.search("bàn giao|hồ sơ", text.lower())] == []
        if os.environ.get("APPROVE"):
            APPROVED.write_text(write_transcript(unasked, 2028), "utf-8")
        assert write_transcript(unasked, 2028) == APPROVED.read_text("utf-8")
