"""Every question for an hour, a deadline or a list of days takes its obvious answer.

It is Monday 9 November, 8:30.
"""

from datetime import UTC, datetime, time
from random import Random

import pytest

from handlers.toolkit.deadlines import read_time_of_day, rewrite_end
from models.reminders.refusals import ScheduleLimits
from models.reminders.rules.schedule import read_days
from tests.meetings.rollcall_helpers import EIGHT, CalledMeeting
from tests.scoring.way import PeriodDriver


def press(*payloads):
    async def ask(_stage, head):
        for payload in payloads:
            await head.tap_data(payload)

    return ask


def while_scoring(*payloads):
    async def ask(stage, head):
        stage.open_period(days=12)
        await press(*payloads)(stage, head)

    return ask


def at_meeting_draft(part):
    async def ask(stage, head):
        meeting = CalledMeeting(stage, called=False)
        await head.tap_data(f"meeting.part:{meeting.id}:{part}")

    return ask


def after_typing(text):
    async def ask(stage, head):
        stage.open_period(days=12)
        await head.send(text)

    return ask


async def at_roll_call(stage, head):
    meeting = CalledMeeting(stage)
    await stage.later(seconds=(EIGHT - stage.clock()).total_seconds())
    await head.tap_data(f"rollcall.open:{meeting.id}")


async def at_quick_vote(_stage, head):
    await head.tap_data("quick.new:1")
    await head.send("Góp quỹ cụm 2 triệu")
    await head.tap_data("quick.edit:1:0:0")


async def at_open_vote(stage, head):
    await at_quick_vote(stage, head)
    await head.send("5 phút")
    await head.tap("Mở biểu quyết")
    await head.tap_data("voting.extend:1")


async def at_returned_sheet(stage, head):
    PeriodDriver(stage).submit_all()
    await head.tap_data("board.return:2")
    await head.send("Thiếu minh chứng của mục I.1")


async def at_objection_time(stage, head):
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    period.appraise_all()
    await head.tap_data("agreeing.next:1")


async def at_cross_scoring(stage, head):
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    await head.tap_data("cross.setup:1")


async def at_vote_on_scores(stage, head):
    PeriodDriver(stage).submit_all()
    await head.tap_data("decide.when:1:2026:TK:table")


async def at_agreement(_stage, head):
    await head.tap_data("agreement.new:1:2026")
    await head.send("Hưởng ứng các phong trào thi đua")
    await head.tap_data("agreement.date:1:2026")


async def at_movement(_stage, head):
    await head.tap_data("movement.new:1")
    await head.send("Chuyển đổi số")
    await head.send("Số hóa toàn bộ hồ sơ")


QUESTIONS = {
    "reminder hour": (while_scoring("ladders.hours:1:sheet"), "8:00", "08:00 thứ Sáu 13/11"),
    "reminder days": (while_scoring("ladders.days:1:sheet"), "11, 10 and 2", "09:00 thứ Ba 10/11"),
    "own reminder": (after_typing("nhắc tôi gọi chị Lan"), "in 10 minutes", "08:40"),
    "new period": (press("period.due:1:2026:TK"), "in 10 minutes", "08:40"),
    "moved deadline": (while_scoring("period.move:1"), "in 10 minutes", "08:40"),
    "typed extension": (after_typing("gia hạn cho Kho bạc"), "in two weeks", "05/12"),
    "extension": (while_scoring("extension.date:2"), "in two weeks", "23/11"),
    "late sheets": (while_scoring("timer.show:1:sheets"), "in two weeks", "23/11"),
    "returned sheet": (at_returned_sheet, "in three weeks", "30/11"),
    "objections": (at_objection_time, "tomorrow at noon", "12:00"),
    "quick vote": (at_quick_vote, "in 10 minutes", "10 phút"),
    "open vote": (at_open_vote, "in 20 minutes", "08:50"),
    "new meeting": (press("meeting.new:1:thematic"), "chiều mai", "14:00 ngày 10/11"),
    "meeting's start": (at_meeting_draft("starts_at"), "in two weeks", "23/11/2026"),
    "meeting's end": (at_meeting_draft("ends_at"), "noon", "12:00"),
    "answers to a meeting": (at_meeting_draft("answer_by"), "in 10 minutes", "08:40"),
    "roll call": (at_roll_call, "in 10 minutes", "10 phút (đến 08:10"),
    "conference": (press("schedule.day:1:TK:2026"), "in six weeks", "21/12"),
    "calendar step": (press("calendar.move:1:2026:year_report"), "in two weeks", "23/11"),
    "cross-scoring": (at_cross_scoring, "in three weeks", "30/11"),
    "vote on the scores": (at_vote_on_scores, "in 20 minutes", "08:50"),
    "agreement": (at_agreement, "in four weeks", "07/12"),
    "movement": (at_movement, "in two weeks", "23/11"),
}
"""For each question: the way to it, an answer, and what the bot then shows."""


@pytest.mark.parametrize(("ask", "answer", "shown"), QUESTIONS.values(), ids=QUESTIONS)
async def test_a_question_takes_its_obvious_answer(stage, ask, answer, shown):
    head = await stage.head()
    await stage.joins("Kho bạc")
    await ask(stage, head)
    question = "\n".join([head.card, *head.buttons])

    await head.send(answer)

    assert shown not in question
    assert shown in "\n".join([head.card, *head.buttons])


@pytest.mark.parametrize("answer", ["8:30", "22:00", "6h sáng", "8h 20/11"])
async def test_an_hour_that_the_schedule_cannot_have_is_refused(stage, answer):
    head = await stage.head()
    await head.tap_data("ladders.hours:1:sheet")

    await head.send(answer)

    assert "giờ tròn, từ 7:00 đến 20:00" in head.card


def test_each_hour_is_read_in_each_wording():
    for hour in range(7, 21):
        half, part = ("am", "sáng") if hour < 12 else ("pm", "chiều")
        short = hour % 12 or 12
        texts = [f"{hour}", f"{hour}:00", f"{hour}h", f"lúc {hour} giờ nhé", f"at {short}{half}"]
        texts.append(f"{short} giờ {part}")

        assert [read_time_of_day(text) for text in texts] == [time(hour)] * 6


@pytest.mark.parametrize("text", ["", "25", "8h và 9h", "8h mai", "in 8 hours", "sáng", "9" * 5000])
def test_a_text_that_is_not_one_hour_has_no_time_of_day(text):
    assert read_time_of_day(text) is None


DAY_WORDINGS = (
    "{} and {}",
    "{}, and {} days before",
    "trước hạn {} và {} ngày",
    "nhắc trước {} ngày và {} ngày thôi",
)


def test_a_list_of_days_is_read_in_each_wording():
    rng = Random(1)  # noqa: S311 - must be repeatable
    for _ in range(200):
        *days, last = rng.sample(range(61), rng.randint(2, 8))
        wording = rng.choice(DAY_WORDINGS)
        text = wording.format(rng.choice([", ", " ", " ngày, "]).join(map(str, days)), last)

        assert read_days(text) == tuple(sorted([*days, last], reverse=True))


@pytest.mark.parametrize("text", ["and", "2 weeks and 3 days", "3 days after", "7 or 3", "-3"])
def test_a_list_with_other_words_is_refused(text):
    with pytest.raises(ScheduleLimits):
        read_days(text)


@pytest.mark.telegram
@pytest.mark.parametrize("answer", ["yes", "Yes, that is right", "đúng rồi ạ", "vâng", "ok"])
async def test_a_yes_confirms_an_invitation(stage, answer):
    guest = stage.stranger()
    await guest.send(f"/start {stage.code_for('Kho bạc')}")

    await guest.send(answer)
    await guest.send("/tasks")

    assert "Việc cần làm" in guest.card


@pytest.mark.telegram
@pytest.mark.parametrize("answer", ["no", "không đúng", "yes?", "not right", "xin chào"])
async def test_any_other_text_leaves_an_invitation_unused(stage, answer):
    guest = stage.stranger()
    await guest.send(f"/start {stage.code_for('Kho bạc')}")

    await guest.send(answer)
    if answer in ("no", "không đúng"):
        await guest.tap_data("join.again")

    assert guest.data(guest.buttons[0]).startswith("join.accept")


@pytest.mark.parametrize(
    ("text", "today", "written"),
    [
        ("in 4 hours", 26, "12:00 27/11/2026"),
        ("trưa mai", 26, "12:00 27/11/2026"),
        ("11h30 ngày mai", 26, "11:30 27/11/2026"),
        ("tomorrow 11:30", 26, "11:30 27/11/2026"),
        ("trưa mai", 20, "trưa mai"),
        ("17h 28/11", 26, "17h 28/11"),
    ],
)
def test_a_meetings_end_counts_hours_from_its_start_and_days_from_today(text, today, written):
    start = datetime(2026, 11, 27, 1, tzinfo=UTC)

    assert rewrite_end(text, start, start.replace(day=today)) == written
