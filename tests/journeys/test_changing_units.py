"""Reviews score the units of their period, and remind nobody else, while the units change."""

import re
from dataclasses import replace
from datetime import date

from models.scoring.tables import PeriodCode
from tests.autopilot.years_helpers import UNITS
from tests.journeys.changing_units_helpers import (
    DEPUTY,
    HEAD,
    JOINER,
    LEAVER,
    MERGED,
    SUCCESSOR,
    ChangingYears,
    Review,
)
from tests.journeys.installation_helpers import install

JULY = date(2027, 7, 1)
NEW_YEAR = date(2028, 1, 1)
MID_YEAR = Review(
    2027, PeriodCode.MID_YEAR, "sơ kết 6 tháng đầu năm 2027", date(2027, 8, 6), frozenset(UNITS)
)
YEAR_END = Review(
    2027,
    PeriodCode.YEAR_END,
    "tổng kết năm 2027",
    date(2028, 2, 18),
    frozenset({HEAD, DEPUTY, MERGED, JOINER}),
)
NEXT_MID_YEAR = Review(
    2028,
    PeriodCode.MID_YEAR,
    "sơ kết 6 tháng đầu năm 2028",
    date(2028, 7, 28),
    frozenset({HEAD, DEPUTY, SUCCESSOR}),
)
REVIEWS = (MID_YEAR, YEAR_END, NEXT_MID_YEAR)
ASKS_FOR_WORK = re.compile("chưa nộp|Đã mở đợt|Hạn nộp")


def list_asked_reviews(years, unit):
    """Return the reviews for which a unit's person was asked for a sheet or a report."""
    texts = [x.text for x in years.mornings.unasked[years.people[unit]]]
    asking = [text.lower() for text in texts if ASKS_FOR_WORK.search(text)]
    return {review for review in REVIEWS if any(review.name in text for text in asking)}


def list_awaited_in_group(years, review):
    """Return the units that the group was told to be late with their sheet for a review."""
    tasks = (task for _, post in years.posts for task in post.split("\n\n"))
    about_sheets = [task for task in tasks if f"tự chấm điểm {review.name}" in task.lower()]
    return {unit for unit in years.people if any(unit in task for task in about_sheets)}


async def test_no_reminder_is_false_while_units_change(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        years = ChangingYears(installation)
        await years.set_up(date(2027, 6, 1), "calendar-2027-start", MID_YEAR)
        years.plan(date(2027, 6, 21), years.change, "end", JULY, [LEAVER])
        years.plan(date(2027, 6, 21), years.change, "add", JULY, [], JOINER)
        years.plan(date(2027, 7, 2), years.invite, JOINER, "Lê Thị Lan")
        years.plan(date(2027, 10, 20), years.choose_day, YEAR_END)
        years.plan(date(2027, 12, 20), years.change, "merge", NEW_YEAR, [MERGED, JOINER], SUCCESSOR)
        years.plan(date(2028, 1, 4), years.invite, SUCCESSOR, "Ngô Văn Sơn")
        years.plan(date(2028, 5, 10), years.choose_day, NEXT_MID_YEAR)
        for review in REVIEWS:
            years.plan_review(review)
        await years.live_until(NEXT_MID_YEAR.conference)

        for review in REVIEWS:
            assert years.list_submitted(review) == dict.fromkeys(review.units, True)
    asked = {unit: list_asked_reviews(years, unit) for unit in years.people}
    assert asked == {unit: {x for x in REVIEWS if unit in x.units} for unit in years.people}
    # Where all of today's members owe a sheet, the group is told that without their names.
    named = {review: list_awaited_in_group(years, review) for review in REVIEWS}
    assert named == {MID_YEAR: MID_YEAR.units, YEAR_END: YEAR_END.units, NEXT_MID_YEAR: set()}


async def test_a_cluster_that_starts_in_january_scores_all_its_units_for_last_year(
    empty_url, tmp_path, monkeypatch
):
    review = replace(YEAR_END, units=frozenset(UNITS))
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        years = ChangingYears(installation)
        await years.set_up(date(2028, 1, 4), "calendar-2027-review", review)
        years.plan_review(review)
        await years.live_until(review.conference)

        assert years.list_submitted(review) == dict.fromkeys(UNITS, True)
