"""Several years from the set-up pages, begun in any month, in Zalo and Telegram.

After a change of wording, run it with `APPROVE=1`, and review the difference like code.
"""

import os
import re
from datetime import date, timedelta
from functools import partial
from itertools import product
from pathlib import Path

import pytest

from models.meetings.tables import Meeting
from models.people.tables import Office, OfficeTerm
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.dates import find_working_day_by
from models.shared.years import YearKind
from tests.autopilot.detour_helpers import LaunchOnPaper, NeverMeeting, Postponing, VotingAfterwards
from tests.autopilot.story_helpers import MID_YEAR, NAMES, YEAR_END, Life, Story
from tests.autopilot.years_helpers import UNITS
from tests.journeys.installation_helpers import install

ABOUT_SHEETS = re.compile("tự chấm|thẩm định|bảng điểm", re.IGNORECASE)
STORIES = [
    Story(year_kind, ways[month % 2], month)
    for year_kind, ways in zip(YearKind, (("paper", "bot"), ("bot", "paper")), strict=True)
    for month in range(1, 13)
]
"""Each month begins both kinds of year, one with conferences in the bot and one on paper."""
SCHOOL = Story(YearKind.SCHOOL, "paper", month=3)
IN_CI = (Story(YearKind.CALENDAR, "bot", month=1), SCHOOL)


@pytest.fixture
async def live(empty_url, tmp_path, monkeypatch):
    """Play a story, and check what holds under every head."""
    async with install(empty_url, tmp_path, monkeypatch) as installation:

        async def play(story, kind=Life):
            life = kind(installation, story)
            try:
                await life.play()
            finally:
                print(write_transcript(life, range(len(UNITS))))  # shown if the test fails

            assert len(life.homes) >= 12
            stale = {day: tasks for day, tasks in life.homes.items() if tasks}
            assert stale == {}, str(stale)
            assert list_missing_reminders(life) == []
            advice = list_texts(life, "(?s)Kính nhắc.*Chốt tự chấm")
            assert len(advice) <= 2 * len(life.stage.rows(Period)), "it is repeated only once"
            assert list_texts(life, "trù bị") == []
            sheets = life.stage.rows(Sheet)
            assert [x for x in sheets if x.unit_id != 1 and x.state != SheetState.SUBMITTED] == []
            return life

        yield play


def list_texts(life, pattern):
    messages = (message for messages in life.unasked for message in messages)
    return [message.text for message in messages if re.search(pattern, message.text)]


def list_missing_reminders(life):
    """List the weeks before and the eves on which somebody heard nothing of a conference."""
    missing = []
    for conference, days in product(life.list_announced(), (7, 1)):
        day = find_working_day_by(conference.day - timedelta(days=days))
        missing += [
            (unit, day)
            for unit, messages in zip(UNITS, life.unasked, strict=True)
            if not any(x.day == day and NAMES[conference.code] in x.text for x in messages)
        ]
    return missing


def list_stray_reminders(life):
    """List a member's reminders of a review that is not the next one, or has the wrong name."""
    stray = []
    for message in life.unasked[1]:
        coming = next((x for x in life.conferences if x.day >= message.day), None)
        reviews = re.findall(
            r"(sơ kết|tổng kết)[^.\n]*? (năm (?:học )?[\d–]+)", message.text.lower()
        )
        if coming and "Kính nhắc" in message.text:
            name = NAMES[coming.code].removeprefix("Hội nghị ")
            stray += [message for x in reviews if x != (name, life.story.name_year(coming.year))]
    return stray


def write_transcript(life, places, year=None):
    parts = []
    for place, messages in enumerate(life.unasked):
        if place in places:
            parts.append(f"==== {UNITS[place]}")
            shown = (x for x in messages if year in (None, life.story.find_year(x.day)))
            parts += [f"---- {x.day}\n{x.text}" for x in shown]
    return "\n".join(parts) + "\n"


def check_approved(name, transcript):
    path = Path(__file__).with_name(name)
    if os.environ.get("APPROVE"):
        path.write_text(transcript, "utf-8")
    assert transcript == path.read_text("utf-8")


def read_year(title):
    return int(re.search(r"20\d\d", title)[0])


@pytest.mark.parametrize(
    "story",
    [x if x in IN_CI else pytest.param(x, marks=pytest.mark.before_release) for x in STORIES],
    ids=lambda story: f"{story.year_kind}-{story.way}-{story.month:02}",
)
async def test_each_year_has_its_own_reviews_titles_and_signers(live, story):
    life = await live(story)
    periods = life.stage.rows(Period)
    called = life.conferences if story.way == "bot" else []

    assert [(x.year, x.code) for x in periods] == [(x.year, x.code) for x in life.conferences]
    assert {period.stage.is_fixed for period in periods} == {story.way == "bot"}
    assert list_stray_reminders(life) == []
    assert list_texts(life, "Chưa có Cụm trưởng") == []
    assert len(life.terms) == 1 + story.years

    assert [meeting.year for meeting in life.stage.rows(Meeting)] == [x.year for x in called]
    for paper, conference in zip(life.minutes, called, strict=True):
        assert paper.title.startswith(NAMES[conference.code])
        assert paper.title.endswith(story.name_year(conference.year))
        assert paper.signer == UNITS[life.find_year_head(conference.year)]

    assert len(life.count_minutes) >= 12
    assert [(x.day, read_year(x.title), x.signer) for x in life.count_minutes] == [
        (x.day, story.find_year(x.day), UNITS[life.find_head_on(x.day)]) for x in life.count_minutes
    ]
    if story == SCHOOL:
        check_approved("school_year.txt", write_transcript(life, (0, 2), 2027))


async def test_an_idle_heads_cluster_is_reminded_and_scores_for_three_years(live):
    life = await live(Story(YearKind.CALENDAR, "idle", month=1, years=3))

    assert [(x.year, x.code, x.stage) for x in life.stage.rows(Period)] == [
        (year, YEAR_END, Stage.SCORING) for year in (2027, 2028, 2029)
    ]
    assert list_texts(life, "(?i)bàn giao|hồ sơ") == []
    check_approved("idle_year.txt", write_transcript(life, (0, 2), 2028))


@pytest.mark.before_release
async def test_a_cluster_without_a_table_is_asked_once_and_hears_of_no_sheet(live):
    life = await live(Story(YearKind.CALENDAR, "idle", month=1, years=3, has_table=False))

    assert life.stage.rows(Period) == []
    assert [text.splitlines()[0] for text in list_texts(life, ABOUT_SHEETS)] == [
        "Năm nay có chấm điểm các đơn vị không?"
    ]


@pytest.mark.before_release
async def test_what_a_head_forgets_does_not_hold_up_the_next_review(live):
    life = await live(Story(YearKind.CALENDAR, "bot", month=2, years=3, diligence=0.5))

    assert [(x.year, x.code) for x in life.stage.rows(Period)] == [
        *product((2027, 2028, 2029), (MID_YEAR, YEAR_END))
    ]


def list_days(life, place, pattern):
    return [message.day for message in life.unasked[place] if re.search(pattern, message.text)]


@pytest.mark.before_release
@pytest.mark.parametrize("is_invited", [True, False])
async def test_a_conference_that_is_postponed_after_its_day_keeps_its_year(live, is_invited):
    story = Story(YearKind.CALENDAR, "bot", month=10)
    life = await live(story, partial(Postponing, is_invited=is_invited))
    reviews = [(2027, YEAR_END), (2028, MID_YEAR), (2028, YEAR_END)]

    assert [(x.year, x.code) for x in life.stage.rows(Period)] == reviews
    assert [x.year for x in life.stage.rows(Meeting)] == [2027] * is_invited + [2028, 2028]
    assert list_stray_reminders(life) == []
    for place in (1, 2, 3):
        assert list_days(life, place, "(?si)(điều chỉnh lịch|thay đổi).*03/03") == [life.moved_on]


@pytest.mark.before_release
async def test_the_table_of_a_conference_on_paper_is_locked_by_a_later_vote(live):
    life = await live(Story(YearKind.CALENDAR, "paper", month=9), VotingAfterwards)

    assert [period.stage for period in life.stage.rows(Period)] == [Stage.LOCKED] * 3
    assert list_texts(life, "Xem bảng điểm và nêu ý kiến") == []


@pytest.mark.before_release
async def test_a_launch_on_paper_is_reminded_each_year_and_lapses(live):
    life = await live(Story(YearKind.CALENDAR, "paper", month=2), LaunchOnPaper)
    days = [date(2027, 2, 19), date(2027, 2, 25), date(2028, 2, 18), date(2028, 2, 24)]

    for place in range(len(UNITS)):
        assert list_days(life, place, "phát động thi đua năm") == days
    assert list_texts(life, "phát động.*quá hạn") == []


@pytest.mark.before_release
async def test_a_cluster_that_never_meets_elects_its_heads_and_is_reminded_to_finish(live):
    life = await live(Story(YearKind.CALENDAR, "vote", month=10), NeverMeeting)
    heads = life.stage.rows(OfficeTerm, office=Office.HEAD)

    assert life.stage.rows(Meeting) == []
    assert [(x.from_on.year, x.unit_id) for x in heads] == [(2027, 1), (2028, 3), (2029, 4)]
    assert list_texts(life, "đã họp chưa|Kính nhắc.*Hội nghị") == []
    for place, year in ((0, 2028), (2, 2029)):
        for step in ("hồ sơ", "bàn giao"):
            days = list_days(life, place, f"(?si)Kính nhắc.*{step}")
            assert year in {day.year for day in days}
