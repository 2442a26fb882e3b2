"""A year that is the average or the sum of its quarters."""

from copy import copy
from datetime import date, timedelta
from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import load_workbook
from sqlalchemy import delete, update

from bot.files.import_export import import_criteria
from models.criteria.rules import derived_periods
from models.criteria.rules.answers import Answer, serialize_answer
from models.criteria.rules.derived_periods import list_averaged_parts, map_period_parts, weigh_parts
from models.people.tables import Membership
from models.scoring.actions import stage_changes
from models.scoring.actions.appraisal import agree_rest
from models.scoring.actions.membership import align_sheets
from models.scoring.actions.score_table import correcting
from models.scoring.queries.score_table.ranking import compute_unfiltered_score_table
from models.scoring.refusals import PeriodsNotAgreed
from models.scoring.tables import Entry, Period, PeriodCode, Reopening, Sheet
from models.shared.years import YearKind
from tests.criteria.rules.criteria_tables import document_of
from tests.databases import CLUSTER
from tests.office import need_soffice, recalculated
from tests.scoring.own_table.own_table_helpers import (
    CUSTOMS,
    FLAG,
    TREASURY,
    amends_in_excel,
    imports_table,
    locks_table,
    read_agreed,
    reads_pdf,
    revenue,
)
from tests.scoring.period_changes.steps import as_deputy, as_head
from tests.scoring.score_table.correcting_helpers import ask_own_correction
from tests.scoring.short_table_helpers import adopt_short_table, derive_period, lock_table
from tests.scoring.way import PeriodDriver

WHY = "theo bảng giấy của đơn vị"


def lock_quarter(stage, code, answers=None, but=()):
    way = PeriodDriver(stage, code=code, days=1, grace=0)
    way.submit_all(answers, but=but)
    stage.clock.advance(timedelta(days=2))
    way.close()
    way.open()
    lock_table(way)
    return way


def follow_year(quarter):
    """Return a driver of the period that was opened last."""
    year = copy(quarter)
    year.period_id = quarter.stage.period().id
    return year


async def skips_a_quarter(stage):
    """The treasury has 100 points in the second quarter, and submits nothing in the third."""
    head = await imports_table(stage)
    periods = [
        ("Kỳ chấm", "SK6", {"Mã": "Q2", "Kỳ chấm": "Quý II"}),
        ("Kỳ chấm", "Q3", {"Kỳ chấm": "Quý III"}),
        ("Kỳ chấm", "TK", {"Lấy từ các kỳ": "Trung bình các kỳ"}),
    ]
    await amends_in_excel(head, rows=periods)
    lock_quarter(stage, PeriodCode.Q2, revenue(30, 31, 40, 38, 35, 20, 21, 22))
    quarter = lock_quarter(stage, PeriodCode.Q3, revenue(*[30] * 8), but=(TREASURY,))
    await head.seeks("Mở đợt tự chấm điểm")
    await head.tap("Tổng kết năm")
    return head, quarter


async def test_a_skipped_quarter_counts_nothing_and_the_papers_say_so(stage):
    head, quarter = await skips_a_quarter(stage)

    assert "Không nộp bảng nên tính 0 điểm: Kho bạc Nhà nước (Quý III/2026)." in head.card

    await head.tap("Lập bảng điểm")
    year = follow_year(quarter)
    await locks_table(head, year)

    assert f"1. Ngân hàng Nhà nước: 94 · → {FLAG}" in head.card  # (98 + 90) / 2
    assert "8. Kho bạc Nhà nước: 50 · không nộp bảng Quý III/2026" in head.card

    paper = await reads_pdf(head, year)
    await head.tap("Excel")
    notes = [cell.value for cell in load_workbook(BytesIO(head.files[-1][1])).active["A"]]
    remark = "Kho bạc Nhà nước tỉnh: không nộp bảng Quý III/2026, tính 0 điểm."

    assert "Điểm cuối cùng là trung bình điểm của 2 kỳ." in paper
    assert remark in paper
    assert remark in notes
    assert "chỉ tiêu" not in paper


async def test_the_head_enters_the_points_of_a_skipped_quarter(stage):
    head, quarter = await skips_a_quarter(stage)
    for label in ("Lập bảng điểm", "Xem bảng tổng hợp điểm", "Kho bạc", "Q3", "Thẩm định"):
        await head.tap(label)
    await head.enter(f"92 vì {WHY}")
    year = follow_year(quarter)
    await locks_table(head, year)
    paper = await reads_pdf(head, year)

    assert read_agreed(stage, year)[TREASURY] == "96.00"
    assert "không nộp bảng Quý III/2026; điểm được nhập bổ sung." in paper
    assert WHY in paper
    assert "Từ các kỳ" in paper
    assert "tự chấm" not in paper.casefold()

    await head.tap_data(f"ranking.unit:{year.sheet_of('Kho bạc')}:0")

    assert "từ các kỳ 50" in head.card
    assert "tự chấm" not in head.card.casefold()


# -- by the actions themselves ---------------------------------------------------------------------


def adopt_quarters(stage, how):
    quarters = [{"code": code, "name_vi": code} for code in ("Q2", "Q3")]
    year_end = {"code": "TK", "name_vi": "Tổng kết", "from_periods": how}
    adopt_short_table(stage, periods=[*quarters, year_end])


def start_year(stage, how="average"):
    """Derive the year. The customs have 90 points in both quarters, and the others 100."""
    adopt_quarters(stage, how)
    fewer = {CUSTOMS: {"I.1": Answer(Decimal(30))}}
    second = lock_quarter(stage, PeriodCode.Q2, fewer)
    derive_period(lock_quarter(stage, PeriodCode.Q3, fewer))
    return second, follow_year(second)


def correct_customs(quarter, points, code="I.1"):
    sheet_id = quarter.sheet_of("Hải quan")
    as_head(quarter, ask_own_correction, sheet_id, code, points, WHY)
    request_id = max(request.id for request in quarter.stage.rows(Reopening))
    as_deputy(quarter, correcting.apply_correction, quarter.period_id, request_id)


def read_total(year, place=CUSTOMS):
    def read(session):
        period = session.get(Period, year.period_id)
        standings = compute_unfiltered_score_table(session, period)[2].standings
        unit_id = year.sheets(session)[place].unit_id
        return next(standing.final for standing in standings if standing.unit_id == unit_id)

    return year.stage.do(read)


@pytest.mark.parametrize(
    ("how", "joined_on", "total"),
    [
        ("average", date(2026, 6, 30), 50),
        ("average", date(2026, 7, 1), 100),
        ("sum", date(2026, 7, 1), 100),
    ],
)
def test_only_a_quarter_from_before_a_unit_joined_is_left_out(flat, how, joined_on, total):
    adopt_quarters(flat, how)
    second = lock_quarter(flat, PeriodCode.Q2, but=(CUSTOMS,))
    third = lock_quarter(flat, PeriodCode.Q3)
    unit_id = flat.do(second.sheets)[CUSTOMS].unit_id
    flat.do(
        lambda s: s.execute(update(Membership).filter_by(unit_id=unit_id).values(from_on=joined_on))
    )
    derive_period(third)
    year = follow_year(third)

    assert read_total(year, place=[x.unit_id for x in flat.do(year.sheets)].index(unit_id)) == total


def test_a_quarter_in_which_a_member_had_no_sheet_is_left_out(flat):
    adopt_quarters(flat, "average")
    second = lock_quarter(flat, PeriodCode.Q2, but=(CUSTOMS,))
    sheet_id = second.sheet_of("Hải quan")
    flat.do(lambda session: session.execute(delete(Sheet).filter_by(id=sheet_id)))
    third = lock_quarter(flat, PeriodCode.Q3)
    derive_period(third)

    assert read_total(follow_year(third)) == 100


@pytest.mark.parametrize(("how", "total"), [("average", 93), ("sum", 186)])
def test_a_corrected_quarter_reaches_a_year_whose_sheet_was_accepted(flat, how, total):
    quarter, year = start_year(flat, how)
    as_head(year, agree_rest, year.sheet_of("Hải quan"), "")
    correct_customs(quarter, "36")

    assert read_total(year) == total
    assert flat.do(year.sheets)[CUSTOMS].points == total


async def test_a_corrected_quarter_begins_a_new_version_of_an_open_year(either_stage):
    quarter, year = start_year(either_stage)
    year.open()
    correct_customs(quarter, "36")

    assert (read_total(year), either_stage.period().version) == (93, 2)


def test_a_locked_year_takes_a_corrected_quarter_only_once_it_is_reopened(flat):
    quarter, year = start_year(flat)
    year.open()
    lock_table(year)
    correct_customs(quarter, "36")

    assert (read_total(year), flat.period().version) == (90, 1)

    as_head(year, stage_changes.ask_reopening, year.period_id, WHY)
    until = flat.clock() + timedelta(days=1)
    as_deputy(year, stage_changes.confirm_reopening, year.period_id, until)

    assert (read_total(year), flat.period().version) == (93, 2)


def test_a_corrected_quarter_may_be_higher_than_any_before(flat):
    table = document_of(("I.1", "points", 100, {"highest": 120}))
    year_end = {"code": "TK", "name_vi": "Tổng kết", "from_periods": "sum"}
    table["periods"] = [{"code": "Q2", "name_vi": "Quý II"}, year_end]
    table["scale"] |= {"may_exceed_base": True}
    flat.do(lambda s: import_criteria(s, CLUSTER, table, flat.clock(), adopted=True))
    quarter = lock_quarter(flat, PeriodCode.Q2, revenue(*[100] * 8))
    derive_period(quarter)
    correct_customs(quarter, "115")

    assert read_total(follow_year(quarter)) == 115


def start_year_of_earlier_release(stage, how, gap):
    """Derive a year in which the customs' skipped second quarter is stored as `gap`."""
    adopt_quarters(stage, how)
    lock_quarter(stage, PeriodCode.Q2, but=(CUSTOMS,))
    third = lock_quarter(stage, PeriodCode.Q3)
    derive_period(third)
    year = follow_year(third)
    sheet_id = year.sheet_of("Hải quan")
    author = stage.period().opened_by
    entry = Entry(
        sheet_id=sheet_id, code="Q2", answer=serialize_answer(gap), by=author, at=stage.clock()
    )
    stage.do(lambda session: session.add(entry))
    return year


def align(stage):
    cluster_id = stage.period().cluster_id
    stage.do(lambda session: align_sheets(session, cluster_id, stage.clock()))


@pytest.mark.parametrize(("is_open", "total"), [(False, 50), (True, 100)])
def test_an_earlier_releases_year_counts_a_skipped_quarter_until_it_is_open(flat, is_open, total):
    year = start_year_of_earlier_release(flat, "average", Answer(not_assigned=True))
    if is_open:
        year.open()

    align(flat)

    assert read_total(year) == total


def test_points_entered_for_a_skipped_quarter_outlast_a_reload(flat):
    year = start_year_of_earlier_release(flat, "sum", Answer(Decimal(0)))
    year.appraise_all({CUSTOMS: {"Q2": ("92", WHY)}})

    align(flat)

    assert read_total(year) == 192


# -- parts of different lengths --------------------------------------------------------------------


def list_periods(rows):
    """Read period codes, of which those with a star are averages, as (code, from_periods)."""
    return [(row.rstrip("*"), "average" if "*" in row else None) for row in rows.split()]


def adopt_periods(stage, rows):
    periods = [
        {"code": code, "name_vi": code, "from_periods": how} for code, how in list_periods(rows)
    ]
    adopt_short_table(stage, periods=periods)


def lock_with_total(stage, code, total):
    """Lock a period in which the customs have this total."""
    return lock_quarter(stage, PeriodCode(code), {CUSTOMS: {"I.1": Answer(Decimal(total - 60))}})


@pytest.mark.parametrize(
    ("rows", "weights"),
    [
        ("Q1 Q2 SK6* Q3 Q4", {"Q1": 1, "Q2": 1, "Q3": 1, "Q4": 1}),
        ("T11 T12 SK6* T2", {"T11": 1, "T12": 1, "T2": 1}),
        ("T1 T2 Q1* T4 Q2*", {"Q1": 1, "Q2": 1}),
        ("T1 T2 SK6* Q3 Q4", {"SK6": 2, "Q3": 1, "Q4": 1}),
        ("SK6 Q3 Q4", {"SK6": 2, "Q3": 1, "Q4": 1}),
        ("Q1 Q2 SK6 Q3 Q4", {"Q1": 1, "Q2": 1, "SK6": 2, "Q3": 2, "Q4": 2}),
        ("W1 W2 SK6* W20", {"W1": 1, "W2": 1, "W20": 1}),
    ],
)
def test_equal_stretches_of_time_weigh_the_same(rows, weights):
    codes = list_averaged_parts(map_period_parts(list_periods(f"{rows} TK*")), "TK")

    assert dict.fromkeys(codes, 1) | weigh_parts(codes, 2026, YearKind.CALENDAR) == weights


def test_a_year_averages_its_quarters_and_follows_a_correction_of_the_half_year(flat):
    adopt_periods(flat, "Q1 Q2 SK6* Q3 Q4 TK*")
    for code, total in {"Q1": 100, "Q2": 100, "Q3": 90, "Q4": 90}.items():
        quarter = lock_with_total(flat, code, total)
    derive_period(quarter, PeriodCode.MID_YEAR)
    half = follow_year(quarter)
    half.open()
    with pytest.raises(PeriodsNotAgreed):
        derive_period(quarter)
    lock_table(half)
    derive_period(quarter)
    year = follow_year(quarter)

    assert read_total(year) == 95

    correct_customs(half, "80", code="Q2")

    assert read_total(year) == 90


async def test_points_entered_in_the_half_years_table_count_for_the_year(either_stage):
    stage = either_stage
    adopt_periods(stage, "Q1 Q2 SK6* Q3 TK*")
    lock_with_total(stage, "Q1", 100)
    quarter = lock_quarter(stage, PeriodCode.Q2, but=(CUSTOMS, TREASURY))
    derive_period(quarter, PeriodCode.MID_YEAR)
    half = follow_year(quarter)
    half.appraise_all({CUSTOMS: {"Q2": ("92", WHY)}})
    half.open()
    lock_table(half)
    lock_with_total(stage, "Q3", 90)
    head = await stage.head()
    await head.tap_data("period.due:1:2026:TK")

    assert "bảng tổng hợp sau đó: Cục Hải quan (Quý II/2026: 92)." in head.card
    assert "tính 0 điểm: Kho bạc Nhà nước (Quý II/2026)." in head.card

    await head.tap("Lập bảng điểm")

    assert read_total(follow_year(quarter)) == 94


async def test_a_half_year_that_is_scored_by_itself_counts_like_two_quarters(stage):
    adopt_periods(stage, "SK6 Q3 Q4 TK*")
    half = lock_with_total(stage, "SK6", 100)
    lock_with_total(stage, "Q3", 90)
    lock_with_total(stage, "Q4", 90)
    head = await stage.head()
    await head.tap_data("period.due:1:2026:TK")

    assert "2026 × 2." in head.card

    await head.tap("Lập bảng điểm")
    year = follow_year(half)

    assert read_total(year) == 95

    correct_customs(half, "36")
    await locks_table(head, year)

    assert read_total(year) == 93
    assert "trung bình điểm của 3 kỳ, có nhân hệ số" in await reads_pdf(head, year)


def start_year_without_half(stage):
    """The customs submit no half-year, and have 96 and 98 points in the quarters after it."""
    adopt_periods(stage, "SK6 Q3 Q4 TK*")
    lock_quarter(stage, PeriodCode.MID_YEAR, but=(CUSTOMS,))
    lock_with_total(stage, "Q3", 96)
    quarter = lock_with_total(stage, "Q4", 98)
    derive_period(quarter)
    return quarter, follow_year(quarter)


def test_a_missing_half_year_is_entered_in_its_own_points(flat):
    _, year = start_year_without_half(flat)
    year.appraise_all({CUSTOMS: {"SK6": ("90", WHY)}})

    assert read_total(year) == Decimal("93.5")


def test_a_stored_table_of_weighted_points_keeps_their_value(flat, monkeypatch):
    write_item = derived_periods._write_item

    def write_weighted_item(period, worth, highest, weight):
        return write_item(period, worth * weight, highest * weight, 1)

    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(derived_periods, "_write_item", write_weighted_item)
        quarter, year = start_year_without_half(flat)
    year.appraise_all({CUSTOMS: {"SK6": ("180", WHY)}})
    correct_customs(quarter, "40")

    assert (read_total(year), read_total(year, TREASURY)) == (94, 100)


async def test_the_workbooks_formulas_weigh_a_half_year(stage, tmp_path):
    need_soffice()
    _, year = start_year_without_half(stage)
    year.appraise_all({CUSTOMS: {"SK6": ("90", WHY)}})
    head = await stage.head()
    await locks_table(head, year)
    assert "93,5" in await reads_pdf(head, year)

    await head.tap("Excel")
    content = head.files[-1][1]
    written = load_workbook(BytesIO(content), data_only=True)

    assert [list(sheet.values) for sheet in recalculated(content, tmp_path)] == [
        list(sheet.values) for sheet in written
    ]
