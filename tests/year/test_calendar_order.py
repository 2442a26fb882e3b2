"""The dossier follows the meeting whose minutes it holds."""

from datetime import date, time

from alembic import command

from bot.database import make_alembic_config
from models.meetings.actions.review_deadlines import adopt_schedule, propose_schedule
from models.people.tables import EmulationYear
from models.scoring.tables import PeriodCode
from models.shared.dates import compute_day_end, get_local_date
from models.year.rules.steps import YearStep, make_moment_at_hour
from models.year.tables import CalendarStep
from tests.home.home_helpers import begins
from tests.year.calendar_helpers import Year, opens

WARNING = "cần diễn ra trước “Hồ sơ gửi cơ quan thường trực”"


def read_days(year):
    steps = (YearStep.YEAR_REVIEW, YearStep.DOSSIER, YearStep.HANDOVER)
    return [get_local_date(year.state(step).at) for step in steps]


def test_the_usual_dossier_follows_the_conference_also_when_that_is_put_off(flat):
    year = Year(flat, 2026)
    review, dossier, handover = draft = read_days(year)
    assert review < dossier <= handover

    year.in_force()
    assert read_days(year) == draft
    assert "preparatory" not in begins(year), "nobody has planned one"

    year.moves(YearStep.YEAR_REVIEW, compute_day_end(date(2027, 2, 16)))
    review, dossier, handover = read_days(year)
    assert review < dossier <= handover


def test_a_planned_preparatory_meeting_lets_the_dossier_go_in_december(flat):
    year = Year(flat)
    year.moves(YearStep.PREPARATORY, compute_day_end(date(2027, 12, 8)))
    year.in_force()

    assert read_days(year)[1] == date(2027, 12, 20)
    assert not flat.do(year._calendar).is_dossier_early


def test_a_calendar_in_force_keeps_its_dossier_and_does_not_pass_it_on(flat):
    last, year = Year(flat, 2026), Year(flat)

    def adopt(session):
        session.get(EmulationYear, (last.cluster_id, 2026)).planned_at = flat.clock()

    flat.do(adopt)

    assert read_days(last)[1] == date(2026, 12, 20)
    assert read_days(year)[1] > date(2028, 1, 14)


async def test_a_dossier_before_the_only_review_is_warned_of(stage):
    year, head = Year(stage), await stage.head()
    await opens(head, year)
    assert WARNING not in head.card

    year.moves(YearStep.DOSSIER, compute_day_end(date(2027, 12, 21)))
    await opens(head, year)

    assert WARNING in head.card
    assert head.data("⚠️ Đổi ngày") == f"calendar.move:{year.at('dossier')}"


async def test_a_new_year_has_last_years_dates_in_order(stage):
    last, year, head = Year(stage, 2026), Year(stage), await stage.head()
    last.moves(YearStep.YEAR_REVIEW, compute_day_end(date(2026, 12, 22)))
    await opens(head, year)

    assert "dự kiến thứ Tư 22/12" in head.card
    review, dossier, _ = read_days(year)
    assert review == date(2027, 12, 22) < dossier < date(2028, 1, 10)


JANUARY_MEETING = make_moment_at_hour(date(2027, 1, 17), time(14))


def date_january_meetings(stage):
    year = Year(stage, 2026)
    year.moves(YearStep.YEAR_REVIEW, compute_day_end(date(2027, 1, 21)))
    year.moves(YearStep.PREPARATORY, JANUARY_MEETING)
    year.in_force()
    return year


def test_a_typed_preparatory_meeting_is_reminded_and_deadlines_end_before_it(flat):
    year = date_january_meetings(flat)
    assert "preparatory" in begins(year)

    def adopt(session, head):
        args = (
            session,
            head,
            year.cluster_id,
            PeriodCode.YEAR_END,
            make_moment_at_hour(date(2027, 1, 22)),
        )
        proposal = propose_schedule(*args, flat.clock())
        adopt_schedule(*args, proposal.fingerprint, flat.clock(), year=None)
        assert get_local_date(max(proposal.deadlines.values())) == date(2027, 1, 14)

    year.does(adopt)

    assert year.state(YearStep.PREPARATORY).at == JANUARY_MEETING
    assert "preparatory" in begins(year)


async def test_typed_dates_are_not_asked_for_again(either_stage):
    year, head = date_january_meetings(either_stage), await either_stage.head()

    await head.send("/start")
    assert "Chọn ngày hội nghị" not in head.card + "".join(head.buttons)
    await head.tap_data(f"calendar.show:{year.cluster_id}")
    assert ("17/01/2027" in head.card, "21/01/2027" in head.card) == (True, True)
    await head.tap_data(f"meeting.list:{year.cluster_id}")
    assert head.data("Mời dự").endswith("preparatory:20270117T0700Z")


async def test_the_preparatory_date_can_be_removed(stage):
    year, head = date_january_meetings(stage), await stage.head()
    await head.tap_data(f"calendar.step:{year.at('preparatory')}")
    press = head.data("Bỏ ngày đã chọn")

    await head.tap("Bỏ ngày đã chọn")
    assert "Đã bỏ ngày" in head.card
    await head.tap_data(press)

    assert not year.state(YearStep.PREPARATORY).is_chosen
    assert "17/01" not in head.card
    assert "21/01" in head.card


async def test_a_preparatory_meeting_that_nobody_dated_shows_no_date(stage):
    year, head = Year(stage, 2026), await stage.head()

    def adopt(session, me):
        args = (
            session,
            me,
            year.cluster_id,
            PeriodCode.YEAR_END,
            make_moment_at_hour(date(2027, 1, 21)),
        )
        adopt_schedule(
            *args, propose_schedule(*args, stage.clock()).fingerprint, stage.clock(), year=None
        )

    year.does(adopt)

    await head.tap_data(f"calendar.step:{year.at('preparatory')}")

    assert "Chưa chọn ngày" in head.card
    assert "Bỏ ngày đã chọn" not in head.buttons


def test_an_upgrade_finds_the_dates_that_were_typed(flat):
    date_january_meetings(flat)
    command.downgrade(make_alembic_config(flat.database.url), "0078")
    flat.database.upgrade()

    chosen = {row.code: row.is_chosen for row in flat.rows(CalendarStep)}
    assert (chosen["preparatory"], chosen["year_review"], chosen["plan"]) == (True, True, False)
