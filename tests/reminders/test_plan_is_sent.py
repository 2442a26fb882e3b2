"""What the plan and the card of `/reminders` show is exactly what is sent, in drawn clusters."""

import re
from datetime import date, datetime, time, timedelta
from random import Random

import pytest
from sqlmodel import select, update

from models.autopilot.actions.daily_run import run_calendar
from models.people.access import load_person_as_actor
from models.people.tables import Account, OpeningMode, Person, Role, Unit
from models.reminders.actions.requested import schedule_own_reminder, schedule_units_reminder
from models.reminders.duties.conferences import make_conference_subject
from models.reminders.queries import load_snapshot
from models.reminders.requested import Addressees, Matter
from models.reminders.rules.plan import plan_reminders
from models.reminders.rules.schedule import list_reminder_times
from models.reminders.rules.timing import Frequency, Rhythm
from models.scoring.tables import PeriodCode, Sheet, SheetState
from models.shared.dates import (
    ZONE,
    convert_to_local,
    enter_days,
    find_working_day_from,
    get_local_date,
    is_working,
)
from models.shared.messaging_tables import Alarm, Letter, LetterState
from models.year.rules.steps import YearStep, make_moment_at_hour
from tests.autopilot.calendar_helpers import change_cluster, set_conference
from tests.reminders.reminding_helpers import find_next_work
from tests.reminders.schedules_helpers import cluster_id
from tests.scoring.sheets.submission_helpers import presses
from tests.year.calendar_helpers import Year


@pytest.fixture
def set_days_off():
    def enter(days):
        enter_days(dict.fromkeys(days, ""), ())
        list_reminder_times.cache_clear()

    yield enter
    enter(())


async def change_schedule(head, schedule, rng):
    if rng.random() < 0.8:
        await presses(head, f"ladders.days:{schedule}")
        await head.send(", ".join(map(str, [0, *rng.sample(range(16), rng.randint(1, 7))])))
    await presses(head, f"ladders.hour:{schedule}:{rng.randint(7, 20)}")
    await presses(head, f"ladders.daily:{schedule}:{rng.randrange(2)}")
    await presses(head, f"ladders.after:{schedule}:{rng.choice([0, 1, 5, 10])}")


@pytest.mark.parametrize("seed", [pytest.param(0, marks=pytest.mark.in_ci), *range(1, 20)])
async def test_each_person_gets_the_planned_reminders_and_no_others(stage, set_days_off, seed):
    rng = Random(seed)  # noqa: S311 - must be repeatable
    head = await stage.head()
    await stage.joins("Kho bạc")
    await stage.joins("Kho bạc", Role.OFFICER)
    cluster = cluster_id(stage)
    today = get_local_date(stage.clock())
    set_days_off(today + timedelta(days=count) for count in rng.sample(range(40), rng.randrange(8)))
    await stage.later(hours=rng.randrange(7 * 24))
    stage.open_period(days=rng.randint(7, 16), grace=rng.choice([0, 3, 10]))
    await stage.later(hours=rng.choice([0, 2, 30]))
    await change_schedule(head, f"{cluster}:sheet", rng)
    await stage.later(seconds=5)

    now = stage.clock()
    plan = stage.do(lambda session: plan_reminders(load_snapshot(session, cluster, now), now))
    while stage.clock() < now + timedelta(days=30):
        [alarm] = stage.rows(Alarm, cluster_id=cluster)
        await stage.later(seconds=max(1, (alarm.at - stage.clock()).total_seconds()))

    planned = [(x.at, person_id) for x in plan for person_id in x.own | x.desk]
    letters = stage.rows(Letter, kind="remind", state=LetterState.SENT)
    sent = [(letter.sent_at, letter.person_id) for letter in letters if letter.sent_at > now]
    assert planned
    assert sorted(sent) == sorted(planned)


# -- the whole card --------------------------------------------------------------------------------

FIRST_DAY = date(2027, 4, 26)
LAST_DAY = date(2028, 1, 20)
UNASKED = ("remind", "own-reminder", "announcement", "meeting-reminder")
"""The kinds of letter in which a member is reminded."""
DAY = re.compile(r"(\d\d)(?:/(\d\d))?(?:/\d{4})?(?: \((\d\d:\d\d)\))?")
REQUESTED = re.compile(r"(\d\d:\d\d) (?:thứ \w+|Chủ nhật) (\d\d)/(\d\d)")


def read_card(text):
    """Read the reminders that a card promises, each as (month, day, time)."""
    shared = re.search(r"Bot nhắc lúc (\d\d:\d\d)", text)
    shown = {(int(month), int(day), at) for at, day, month in REQUESTED.findall(text)}
    for line_time, days in re.findall(r"· (?:Nhắc|Nếu trễ hạn: nhắc) (?:lúc (\S+) )?(.*)", text):
        month = 0
        for day, own_month, own_time in reversed(DAY.findall(days.partition("sẽ bỏ qua")[0])):
            month = int(own_month or month)
            shown.add((month, int(day), own_time or line_time or shared[1]))
    return shown


def list_sent(stage, person_id, since):
    """List the reminders that a person has got in the same form, and of a series the first."""
    letters = [
        letter
        for letter in stage.rows(Letter, person_id=person_id, state=LetterState.SENT)
        if letter.kind in UNASKED and letter.sent_at > since
    ]
    repeated = [letter for letter in letters if "next" in letter.params][1:]
    moments = (convert_to_local(letter.sent_at) for letter in letters if letter not in repeated)
    return {(at.month, at.day, f"{at:%H:%M}") for at in moments}


def get_person_id(stage, phone):
    return stage.rows(Account, user_id=phone.user_id)[0].person_id


def draw_calendar(stage, rng):
    change_cluster(
        stage,
        features=rng.choice(["", "", "reports"]),
        opening_mode=rng.choice([OpeningMode.AUTOMATIC] * 4 + [OpeningMode.UNDECIDED]),
    )
    earliest = {PeriodCode.MID_YEAR: date(2027, 6, 14), PeriodCode.YEAR_END: date(2027, 12, 6)}
    for code, day in earliest.items():
        if rng.random() < 0.75:
            set_conference(
                stage, find_working_day_from(day + timedelta(days=rng.randrange(35))), code
            )


async def draw_schedules(head, rng):
    for counted_from in ("hạn", "họp"):
        if rng.random() < 0.6:
            days = ", ".join(map(str, rng.sample(range(21), rng.randint(1, 4))))
            await head.send("/lichnhac")
            await head.send(f"trước {counted_from} {days} ngày, lúc {rng.randint(7, 20)}:00")
            await head.tap("Lưu")


def draw_requests(stage, rng, member_id):
    """Let the head order one reminder of each kind for units, and a member two of her own."""
    now = stage.clock()

    def draw_moment():
        day = get_local_date(now) + timedelta(days=rng.randint(1, 70))
        return datetime.combine(day, time(rng.randint(9, 16), 30), ZONE)

    def schedule(session, head):
        member = load_person_as_actor(session, member_id, get_local_date(now))
        units = rng.choice([(), (member.seat.unit_id,), (head.seat.unit_id,)])
        schedule_units_reminder(
            session, head, Addressees(1, units), "mang dấu", draw_moment(), now, timing=None
        )
        meeting = make_conference_subject(2027, YearStep.MID_REVIEW)
        for whom in (Addressees(1, matter=Matter.SHEET), Addressees(1, meeting=meeting)):
            schedule_units_reminder(session, head, whom, "", draw_moment(), now, timing=None)

        schedule_own_reminder(session, member, "xin chữ ký", draw_moment(), now, timing=None)
        rhythm = Rhythm(Frequency.QUARTERLY, rng.randint(1, 31), time(15, 45))
        schedule_own_reminder(session, member, "gửi số liệu", rhythm.find_next(now), now, rhythm)

    Year(stage).does(schedule)


async def skip_one(head, rng):
    await presses(head, "reminders.list:1")
    await head.tap(rng.choice([x for x in head.buttons if "reminders.slot" in head.data(x)]))
    await head.tap("Bỏ lần nhắc")


def submit_one_sheet(session):
    """Let a unit without a reader submit, since the calendar pauses after a period without any."""
    unit = select(Unit.id).where(Unit.code == "thanh-hoa-hai-quan").scalar_subquery()
    session.exec(update(Sheet).where(Sheet.unit_id == unit).values(state=SheetState.SUBMITTED))


async def live_until(stage, last_day):
    """Let the calendar and the reminders work, up to the morning of a day."""
    day = get_local_date(stage.clock())
    while day < last_day:
        day += timedelta(days=1)
        morning = make_moment_at_hour(day)
        while (at := stage.do(find_next_work)) < morning:
            stage.clock.advance(max(at - stage.clock(), timedelta()))
            await stage.app.settle()
            assert stage.do(find_next_work) > at

        stage.clock.advance(morning - stage.clock())
        if is_working(day):
            stage.do(lambda session: run_calendar(session, 1, stage.clock()))
            stage.do(submit_one_sheet)


@pytest.mark.telegram
@pytest.mark.parametrize("seed", [pytest.param(0, marks=pytest.mark.in_ci), *range(1, 8)])
async def test_the_card_shows_exactly_what_is_sent_if_nobody_acts(set_days_off, stage, seed):
    rng = Random(seed)  # noqa: S311 - must be repeatable
    set_days_off(FIRST_DAY + timedelta(days=count) for count in rng.sample(range(1, 270), 25))
    stage.clock.advance(make_moment_at_hour(FIRST_DAY, time(10)) - stage.clock())
    head = await stage.head()
    seats = (("Kho bạc", Role.LEADER), ("Kho bạc", Role.OFFICER), ("Bảo hiểm", Role.LEADER))
    phones = [await stage.joins(*seat) for seat in seats]
    members = {phone: get_person_id(stage, phone) for phone in phones}
    late_riser = rng.choice(list(members.values()))
    stage.do(lambda session: session.get_one(Person, late_riser).sqlmodel_update({"quiet_to": 8}))

    draw_calendar(stage, rng)
    await draw_schedules(head, rng)
    await live_until(stage, FIRST_DAY + timedelta(days=rng.choice([1, 20, 35])))
    await stage.later(minutes=20)
    draw_requests(stage, rng, rng.choice(list(members.values())))
    await skip_one(head, rng)

    shown = {}
    for phone in (head, *members):
        await phone.send("/lichnhac")
        shown[phone] = read_card(phone.card)
        await phone.send("/start")
    shown_at = stage.clock()
    await live_until(stage, LAST_DAY)

    for phone, person_id in members.items():
        assert shown[phone]
        assert list_sent(stage, person_id, shown_at) == shown[phone]

    # The head's card has the days of all units. She also gets advice once a stage has ended.
    head_days = {(month, day) for month, day, at in shown[head] if at.endswith(":00")}
    member_days = {x[:2] for phone in members for x in shown[phone] if x[2].endswith(":00")}
    own_days = {x[:2] for x in list_sent(stage, get_person_id(stage, head), shown_at)}
    assert member_days <= head_days <= member_days | own_days


@pytest.mark.in_ci
async def test_the_head_reads_the_reminders_of_a_period_that_has_not_opened(stage):
    stage.clock.advance(make_moment_at_hour(date(2027, 6, 1), time(10)) - stage.clock())
    head = await stage.head()
    await stage.joins("Kho bạc")
    change_cluster(stage, opening_mode=OpeningMode.AUTOMATIC)
    set_conference(stage, date(2027, 7, 5), PeriodCode.MID_YEAR)
    await presses(head, "reminders.list:1")

    samples = []
    for slot in [x for x in map(head.data, head.buttons) if "reminders.slot" in x]:
        await head.tap_data(slot)
        samples.append(head.card)
        assert any("Bỏ lần nhắc" in label for label in head.buttons), head.text

    assert any("chưa hoàn thành" in sample for sample in samples), samples
