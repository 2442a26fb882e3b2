"""From opening self-scoring to the last sheet that counts."""

from tests.journeys.troubled import checks
from tests.journeys.troubled.review import TABLE, choose_from_pages
from tests.journeys.troubled.story import RETURNED, Pace, Sheet
from tests.journeys.year_helpers import open_review_and_call_conference, take_task, wait_for_news

BOARD = "Bảng theo dõi"
WITHOUT_EVIDENCE = 3
"""The points that a unit gives up when its sheet is returned."""


async def open_scoring(review):
    """Sheets are then due on the 16th, and late ones are taken for another day."""
    head = review.head
    await take_task(review.stage, head, "Chọn ngày hội nghị")
    await head.send(f"{review.meeting_time:%d/%m/%Y}")
    await head.choose("các thời hạn này")
    if review.story.has_meeting:
        await open_review_and_call_conference(review.stage, head, [])
    else:
        await take_task(review.stage, head, "Mở đợt", "Mở đợt")
    await wait_for_news(review.stage)


async def collect_sheets(review):
    for unit in review.list_units(Sheet.EARLY, *RETURNED):
        await _submit_sheet(review, unit, unit.points)
    for unit in review.list_units(*RETURNED):
        await _return_sheet(review, unit)

    awaited = [unit for unit in review.story.units if unit.sheet is not Sheet.EARLY]
    if not awaited:
        return
    await _try_to_vote(review, awaited)
    if review.story.pace is Pace.ENDS_TIME:
        await _end_time(review)
    else:
        await _wait_for_sheets(review)


async def _wait_for_sheets(review):
    if review.list_units(Sheet.ON_PAPER, Sheet.ON_LAST_DAY):
        await review.wait_for_day(16)
        await _enter_paper_sheets(review)
        for unit in review.list_units(Sheet.ON_LAST_DAY):
            await _submit_sheet(review, unit, unit.points)

    if late := review.list_units(Sheet.LATE):
        await review.wait_for_day(17)
        await _try_to_vote(review, review.list_units(Sheet.LATE, Sheet.NEVER, *RETURNED))
        for unit in late:
            await _submit_sheet(review, unit, unit.points, days_late=1)

    if corrected := review.list_units(Sheet.RESUBMITTED):
        await review.wait_for_day(19)
        await _try_to_vote(review, review.list_units(*RETURNED))
        for unit in corrected:
            await _submit_sheet(review, unit, unit.points - WITHOUT_EVIDENCE)

    if review.list_units(Sheet.NEVER, Sheet.LEFT_RETURNED):
        await review.wait_for_day(23)


async def _try_to_vote(review, awaited):
    if review.story.pace is not Pace.PATIENT:
        await review.choose_decision(TABLE)
        checks.check_waiting(review.head, awaited)


async def _end_time(review):
    """End the time on the first day. Sheets on paper arrive before the announced deadline."""
    await review.head.choose("Kết thúc", "Kết thúc ngay")
    assert review.head.is_offered("Mở biểu quyết"), "ending the time does not lead back"

    await review.wait_for_day(12)
    checks.check_told_of_ended_time(review)
    await _enter_paper_sheets(review)


async def _fill_sheet(review, unit, points):
    person = review.people[unit]
    result = f"; I.3={unit.result}/100" if review.story.compares_units else ""
    await person.send("/tucham")
    await person.send(f"I.1={points}{result}")
    if points < unit.points:
        await person.choose("Đúng, lưu lại")


async def _submit_sheet(review, unit, points, days_late=0):
    await _fill_sheet(review, unit, points)
    person = review.people[unit]
    if not person.is_offered("Nộp, tổng"):
        await person.send("/nop")
    await person.choose("Nộp")
    review.table.submit(unit, points, days_late)


async def _return_sheet(review, unit):
    head = review.head
    await _open_board(review)
    await choose_from_pages(head, unit.name)
    await head.choose("Trả lại")
    await head.send("Mục I.1 thiếu minh chứng")
    days = (f"{review.date_day(day):%d/%m}" for day in (19, 20))  # a holiday may shorten the time
    await head.choose(next(filter(head.is_offered, days)))
    await wait_for_news(review.stage)
    if unit.sheet is Sheet.LEFT_RETURNED:
        await _fill_sheet(review, unit, unit.points - WITHOUT_EVIDENCE)


async def _enter_paper_sheets(review):
    head = review.head
    for unit in review.list_units(Sheet.ON_PAPER):
        review.table.submit(unit, unit.points)
        await _open_board(review)
        await head.choose("Nhập thay")
        await choose_from_pages(head, unit.name)
        await head.send(f"{review.table.points[unit]:.0f}")
        await head.choose("Lưu")


async def _open_board(review):
    await take_task(review.stage, review.head)
    if not review.head.is_offered(BOARD):
        await review.head.choose("Chấm điểm")
    await review.head.choose(BOARD)
