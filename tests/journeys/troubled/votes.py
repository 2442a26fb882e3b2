"""From the vote on the table to the published result."""

import itertools
from datetime import timedelta

from models.meetings.tables import Meeting
from models.shared.dates import local_date
from tests.journeys.troubled import checks
from tests.journeys.troubled.model import Count, count_quorum
from tests.journeys.troubled.objections import answer_objections, send_objections
from tests.journeys.troubled.review import TABLE, in_november
from tests.journeys.troubled.story import Choice
from tests.journeys.vote_command_helpers import VOTE
from tests.journeys.year_helpers import take_task, wait_for_news

FLAG = "Khen thưởng"
ELECTION = "Bầu Cụm"
MEETING = in_november(27, hour=8)
PROGRAMME_STEPS = 6
STEPS_TO_LOCK = 5
WAYS_TO_LOCK = (
    "Kết thúc ngay",
    "Thống nhất và khóa",
    "Thống nhất bảng điểm",
    "Bảng tổng hợp điểm",
    "Thêm",
)


async def decide_review(review):
    await _agree_table(review)
    if review.is_agreed:
        await _vote_on_flag_and_head(review)

    if review.is_in_hall:
        await _close_meeting(review)
    elif review.is_agreed:
        await take_task(review.stage, review.head, "Công bố", "Công bố")
    await wait_for_news(review.stage)
    checks.check_lock(review)
    assert (review.period.published_at is not None) == review.is_agreed


async def _agree_table(review):
    """Put the table to the vote again if its first vote fails, and whenever it has changed."""
    if review.story.has_meeting:
        await review.wait_until(MEETING)
    await review.choose_decision(TABLE)
    if review.story.has_meeting:
        await _call_roll(review)
    await _open_vote(review, TABLE)

    for round_number in itertools.count(1):
        presented = review.table.rank_units()
        count = await _vote_on_table(review, round_number)
        is_changed = review.table.rank_units() != presented
        review.is_agreed = count.has_passed and not is_changed
        checks.check_lock(review)
        if review.is_agreed:
            return

        await _try_to_lock(review)
        if round_number > 1 and not is_changed:
            return
        if review.running_vote is None:  # a change during a vote may have opened the next
            await _choose_later_decision(review, TABLE)
            await _open_vote(review, TABLE)


async def _vote_on_table(review, round_number):
    story = review.story
    takes_objections = round_number == story.objections_in_round
    unpersuaded = [
        unit for unit in story.units if round_number == 1 or (takes_objections and unit.objects)
    ]
    count = _expect_count(review, unpersuaded)
    await _cast_votes(review, TABLE, count)

    objectors = await send_objections(review, count.voters) if takes_objections else []
    if story.answers_before_count:
        await answer_objections(review, objectors)
        if objectors and story.accepts_objection:
            return count
    await _try_to_lock(review)
    await _count_votes(review, TABLE, count)
    if not story.answers_before_count:
        await answer_objections(review, objectors)
    return count


async def _vote_on_flag_and_head(review):
    """Award the flag, and elect the deputy's unit as the next head."""
    head = review.head
    await _choose_later_decision(review, FLAG)
    await _hold_vote(review, FLAG)
    await _choose_later_decision(review, ELECTION)
    await head.choose(review.story.units[1].name)
    await _hold_vote(review, ELECTION)


async def _close_meeting(review):
    head = review.head
    await take_task(review.stage, head, "Điều hành")
    for _ in range(PROGRAMME_STEPS):
        if not head.is_offered("Bế mạc và"):
            await head.choose("Bỏ qua bước")
    await head.choose("Bế mạc và")
    [meeting] = review.stage.rows(Meeting)
    assert meeting.closed_at.date() == MEETING.date()


async def _call_roll(review):
    """Name the absent units; if too few have come, vote from afar."""
    head = review.head
    units = review.story.units
    assert "điểm danh trước" in head.screen, "the roll is not asked for"
    absent = [unit.name for unit in units if not unit.attends]
    review.is_in_hall = len(units) - len(absent) >= count_quorum(len(units))
    if not review.is_in_hall:
        await head.choose("từ xa")
    elif absent:
        await head.send(f"vắng {', '.join(absent)}")
        await head.choose("Ghi ")
    else:
        await head.choose("ó mặt đủ")


async def _choose_later_decision(review, matter):
    """Choose a decision. On the day of a meeting that is not held, each one asks for the roll."""
    await review.choose_decision(matter)
    is_meetings_day = (
        review.story.has_meeting and local_date(review.stage.clock()) == MEETING.date()
    )
    if is_meetings_day and not review.is_in_hall:
        await review.head.choose("từ xa")


def _expect_count(review, unpersuaded=()):
    choices = {}
    for unit in review.story.units:
        if review.is_in_hall and not unit.attends:
            choices[unit] = Choice.SILENT
        else:
            choices[unit] = unit.first_choice if unit in unpersuaded else unit.later_choice
    return Count(choices)


async def _hold_vote(review, matter):
    count = _expect_count(review)
    await _open_vote(review, matter)
    await _cast_votes(review, matter, count)
    await _count_votes(review, matter, count)


async def _open_vote(review, matter):
    """Open the vote that is read back, as a named one."""
    head = review.head
    if "ghi tên" not in head.screen:
        await head.choose("Đổi hình thức", "ghi tên")
    read_back = head.screen
    if matter == TABLE:
        checks.check_totals(read_back, review.table)
    checks.check_needed_votes(read_back, len(review.story.units))

    await head.choose("Mở biểu quyết")
    if "sẽ không đủ phiếu" in head.screen:
        await head.choose("Vẫn mở")
    if "Vì sao phải biểu quyết lại" in head.screen:
        await head.send("Các đơn vị đã trao đổi thêm")
        await head.choose("ác nhận", "Mở b")
    checks.check_deadline(read_back, review.running_vote)


def _is_run_off(review, matter):
    return matter == FLAG and len(review.table.list_leaders()) > 1


async def _cast_votes(review, matter, count):
    labels = {choice: choice.value for choice in Choice}
    if _is_run_off(review, matter):
        labels[Choice.YES], labels[Choice.NO] = review.table.list_leaders()[:2]

    await wait_for_news(review.stage)
    for unit in count.voters:
        person = review.people[unit]
        if not person.is_offered(Choice.ABSTAIN.value):
            await person.send(VOTE)
        if matter == TABLE:
            checks.check_ballot(person.screen, review.table)
        await person.choose(labels[count.choices[unit]])


async def _count_votes(review, matter, count):
    """Let the head count if everybody who is there has voted, and otherwise the clock."""
    head = review.head
    expected = [unit for unit in review.story.units if unit.attends or not review.is_in_hall]
    if count.voters == expected:
        await wait_for_news(review.stage)
        if not head.is_offered("Kiểm phiếu"):
            await review.choose_decision(matter)
        await head.choose("Kiểm phiếu")
        if head.is_offered("Kết thúc và"):
            await head.choose("Kết thúc và")
    else:
        await review.wait_until(review.running_vote.closes_at + timedelta(minutes=1))
    await wait_for_news(review.stage)
    review.counts.append(count)
    *_, reader = review.people.values()
    await reader.send("/ketqua")
    checks.check_result(reader.screen, count)


async def _try_to_lock(review):
    """Let the head take whatever leads from home towards locking. Nobody confirms anything.

    She does not try if no other unit has joined, since she then may act alone.
    """
    head = review.head
    if review.story.tries_to_lock and len(review.people) > 1:
        await wait_for_news(review.stage)
        await head.go_home()
        for _ in range(STEPS_TO_LOCK):
            if label := next(filter(head.is_offered, WAYS_TO_LOCK), None):
                await head.choose(label)
    checks.check_lock(review)
