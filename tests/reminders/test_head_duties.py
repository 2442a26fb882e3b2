"""When the head has to agree a table, and which week she has to open."""

from datetime import date, timedelta

import pytest

from bot.files.import_export import import_criteria
from models.scoring.actions.explanations import answer_explanation, explain_item
from models.scoring.actions.score_table.review import answer_objection, object_to
from models.scoring.tables import Exchange, ExchangeKind, PeriodCode
from models.shared.dates import compute_day_end
from tests.criteria.rules.criteria_tables import small_document
from tests.databases import CLUSTER, SEEDED_AT
from tests.home.home_helpers import begins
from tests.scoring.period_changes.january_helpers import move_clock
from tests.scoring.short_table_helpers import PLAIN, start_appraisal
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year

pytestmark = pytest.mark.in_ci

OBJECTIONS_END = compute_day_end(date(2026, 11, 12))
AGREE_BY = compute_day_end(date(2026, 11, 16))


def open_table(stage):
    period = PeriodDriver(stage)
    for advance in (period.submit_all, period.close, period.appraise_all, period.open):
        advance()
    return period


def list_deadlines_to_agree(stage):
    return [duty.due_at for duty in Year(stage, 2026).rung_for("agree")]


def test_the_table_is_to_be_agreed_from_the_end_of_objections_until_it_is(flat):
    period = open_table(flat)
    flat.clock.advance(OBJECTIONS_END - flat.clock())
    assert list_deadlines_to_agree(flat) == []

    flat.clock.advance(timedelta(seconds=1))
    assert list_deadlines_to_agree(flat) == [AGREE_BY]

    period.agree()
    assert list_deadlines_to_agree(flat) == []


def test_the_table_is_not_to_be_agreed_while_an_objection_waits(flat):
    sheet_id = open_table(flat).sheet_of("Kho bạc")
    year = Year(flat, 2026)
    flat.do(lambda s: object_to(s, year.member(s), sheet_id, "I.1.1", "Xin xem lại", flat.clock()))
    flat.clock.advance(OBJECTIONS_END + timedelta(hours=9) - flat.clock())
    assert list_deadlines_to_agree(flat) == []

    [objection] = flat.rows(Exchange, kind=ExchangeKind.OBJECTION)
    year.does(
        lambda s, me: answer_objection(s, me, objection.id, "", "Đã đủ minh chứng", flat.clock())
    )

    assert list_deadlines_to_agree(flat) == [AGREE_BY]


@pytest.mark.parametrize(
    ("opened", "asked"), [("W1", ["W2"]), ("W1 W3", ["W4"]), ("W1 W4", ["W5"]), ("W1 W5", [])]
)
def test_a_skipped_week_is_not_asked_for_once_a_later_one_is_open(flat, opened, asked):
    weeks = [{"code": f"W{number}", "name_vi": f"Tuần {number}"} for number in range(1, 6)]
    table = small_document(periods=weeks)
    flat.do(lambda session: import_criteria(session, CLUSTER, table, SEEDED_AT, adopted=True))
    year = Year(flat, 2026)
    year.in_force()

    for code in opened.split():
        flat.open_period(days=6, code=PeriodCode(code))

    assert [code for code in begins(year) if code.startswith("W")] == asked


def test_opening_the_table_is_asked_only_once_the_last_explanation_is_answered(flat):
    way = start_appraisal(flat)
    way.appraise_all({way.place: {PLAIN: ("25", "Thiếu minh chứng")}})
    sheet = flat.do(way.sheets)[way.place]
    year = Year(flat, 2026)
    flat.do(
        lambda s: explain_item(
            s, way.actors(s)[sheet.unit_id], sheet.id, PLAIN, "Đã gửi đủ", flat.clock()
        )
    )
    move_clock(flat, date(2026, 11, 26))
    assert [duty.reminder_days for duty in year.rung_for("open")] == [()]

    [explanation] = flat.rows(Exchange)
    year.does(
        lambda s, me: answer_explanation(s, me, explanation.id, "", "Vẫn thiếu", flat.clock())
    )

    [duty] = year.rung_for("open")
    assert duty.reminder_days == (date(2026, 11, 27), date(2026, 11, 30))
