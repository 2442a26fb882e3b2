"""The cluster's state, and not the month, says which year something belongs to, and whose it is."""

from datetime import UTC, date, datetime

import pytest
from alembic import command
from sqlmodel import update

from bot.database import make_alembic_config
from models.admin.queries.cluster_overview import list_years
from models.meetings.actions.meeting import call_meeting, change_meeting, create_draft
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting, MeetingKind
from models.people.refusals import NotForYou
from models.people.tables import Cluster, EmulationYear, Office, OfficeTerm
from models.scoring.tables import PeriodCode
from models.shared.years import YearKind
from models.voting.actions.counting import number_count_minutes
from models.voting.queries.outcome.minutes import count_minutes
from models.voting.tables import Motion, ReviewSession
from models.year.queries.current_review import (
    find_closing_year,
    find_current_review,
    find_year_to_close,
    find_year_to_plan,
)
from models.year.tables import StepDone
from tests.autopilot.calendar_helpers import set_conference
from tests.elections.outgoing_head_helpers import hand_over
from tests.honours.honours_helpers import FLAG
from tests.voting.corrections.table_votes_helpers import Review
from tests.voting.sessions import SessionDriver
from tests.year.following import jump_to

MID, END = PeriodCode.MID_YEAR, PeriodCode.YEAR_END


def read_years(stage, *day):
    """Return the current review's year and kind, the year to close, and the year to plan."""

    def read(session):
        asked = (session, 1, date(*day))
        review = find_current_review(*asked)
        return review.year, review.code, find_closing_year(*asked), find_year_to_plan(*asked)

    return stage.do(read)


def set_all(stage, table, **values):
    stage.do(lambda session: session.execute(update(table).values(**values)).rowcount)


def load_minutes(sitting, session_id, who):
    paper_id = sitting.by(number_count_minutes, session_id, who=who)
    return sitting.stage.do(lambda s: count_minutes(s, sitting.actor(s, who), paper_id))


def test_a_cluster_has_no_review_of_a_year_before_its_first(either_stage):
    assert read_years(either_stage, 2025, 12, 1) == (2026, MID, 2026, 2026)
    assert read_years(either_stage, 2026, 1, 4) == (2026, MID, 2026, 2026)
    assert read_years(either_stage, 2026, 8, 1) == (2026, END, 2026, 2026)
    assert read_years(either_stage, 2027, 1, 4) == (2026, END, 2026, 2027)
    assert read_years(either_stage, 2027, 4, 1) == (2027, MID, 2027, 2027)
    assert either_stage.do(lambda s: list_years(s, date(2026, 1, 4))) == ([2026], 2026)


def test_a_closing_conference_never_closes_a_year_that_has_just_begun(flat):
    set_all(flat, EmulationYear, year=2027)
    jump_to(flat, 2027, 1, 4)
    sitting = SessionDriver(flat)
    starts_at = datetime(2027, 1, 22, 1, tzinfo=UTC)

    meeting_id = sitting.by(create_draft, 1, MeetingKind.YEAR_END, "Hội nghị", starts_at)
    sitting.by(call_meeting, meeting_id)
    set_conference(flat, starts_at.date())

    assert [meeting.year for meeting in flat.rows(Meeting)] == [2026]
    assert read_years(flat, 2027, 1, 4)[:2] == (2026, END)


def test_opening_the_year_end_scoring_names_the_year_to_close(flat):
    assert flat.do(lambda session: find_year_to_close(session, 1, date(2026, 1, 22))) == 2025

    flat.open_period()

    assert flat.do(lambda session: find_year_to_close(session, 1, date(2026, 1, 22))) == 2026


def test_a_school_year_goes_on_through_january(flat):
    set_all(flat, Cluster, year_kind=YearKind.SCHOOL)

    assert read_years(flat, 2027, 1, 4) == (2026, MID, 2026, 2026)
    assert read_years(flat, 2027, 5, 20) == (2026, END, 2026, 2027)
    assert read_years(flat, 2027, 11, 1) == (2027, MID, 2027, 2027)
    assert flat.do(lambda s: list_years(s, date(2027, 5, 20))) == ([2026, 2027], 2026)


def test_the_review_chosen_at_set_up_outlasts_its_usual_dates(flat):
    set_all(flat, EmulationYear, closing_chosen_on=date(2027, 3, 20))

    assert read_years(flat, 2027, 4, 15) == (2026, END, 2026, 2027)


def test_an_unfinished_review_gives_way_to_the_next_and_can_still_be_closed(flat):
    flat.open_period()

    assert read_years(flat, 2027, 3, 1) == (2026, END, 2026, 2027)
    assert read_years(flat, 2027, 5, 1) == (2027, MID, 2026, 2027)


def test_year_end_sheets_end_the_mid_year_review_before_its_day(flat):
    set_all(flat, Cluster, year_kind=YearKind.SCHOOL)
    assert read_years(flat, 2026, 12, 1) == (2026, MID, 2026, 2026)

    flat.open_period()

    assert read_years(flat, 2026, 12, 1) == (2026, END, 2026, 2026)


def test_a_review_on_paper_ends_when_the_head_says_so(flat):
    flat.open_period()
    held = StepDone(cluster_id=1, year=2026, code="year_review", unit_id=1, by=1, at=flat.clock())
    flat.do(lambda session: session.add(held))

    assert read_years(flat, 2027, 3, 1) == (2027, MID, 2026, 2027)
    assert read_years(flat, 2027, 5, 1) == (2027, MID, 2027, 2027)


@pytest.mark.parametrize(
    ("kind", "year"), [(MeetingKind.YEAR_END, 2026), (MeetingKind.THEMATIC, 2027)]
)
def test_only_a_reviews_meeting_keeps_its_year_when_it_moves(flat, kind, year):
    sitting = SessionDriver(flat)
    meeting_id = sitting.by(create_draft, 1, kind, "Hội nghị", datetime(2026, 12, 20, tzinfo=UTC))

    sitting.by(
        change_meeting, meeting_id, {MeetingField.STARTS: datetime(2027, 4, 20, tzinfo=UTC)}, 1
    )

    assert [meeting.year for meeting in flat.rows(Meeting)] == [year]


def test_the_outgoing_head_calls_her_late_conference_and_no_other_meeting(flat):
    sitting = SessionDriver(flat)
    flat.open_period()
    hand_over(sitting)
    starts_at = datetime(2027, 4, 20, tzinfo=UTC)

    with pytest.raises(NotForYou):
        sitting.by(create_draft, 1, MeetingKind.THEMATIC, "Hội nghị", starts_at)
    sitting.by(create_draft, 1, MeetingKind.YEAR_END, "Hội nghị", starts_at)

    assert [meeting.year for meeting in flat.rows(Meeting)] == [2026]


def test_a_head_who_only_acted_finishes_the_year_that_she_led(either_stage):
    sitting = SessionDriver(either_stage)
    term = OfficeTerm(
        cluster_id=1,
        unit_id=sitting.unit("Thống kê"),
        office=Office.HEAD,
        from_on=date(2028, 1, 1),
        to_on=date(2028, 12, 31),
    )
    either_stage.do(lambda session: session.add(term))
    jump_to(either_stage, 2028, 1, 10)

    assert either_stage.do(lambda s: sitting.actor(s, "Cục Thuế")).seat.finishes == 2027


def test_a_review_under_way_at_the_upgrade_ends_under_the_same_head_however_late(stage):
    review = Review(stage)
    hand_over(review)
    command.downgrade(make_alembic_config(stage.url), "0090")

    stage.database.upgrade()

    assert {cluster.year_kind for cluster in stage.rows(Cluster)} == {YearKind.CALENDAR}
    assert read_years(stage, 2027, 1, 8) == (2026, END, 2026, 2027)

    jump_to(stage, 2027, 8, 16)
    review.lock()
    review.voted("Hải quan", FLAG)

    assert "Cục Thuế" in load_minutes(review, review.id, "Cục Thuế").head.unit
    assert {agenda.year for agenda in stage.rows(ReviewSession)} == {2026}


async def hold_quick_vote(stage, head):
    """Open a quick vote and let its time run out; return its session's id."""
    await head.send("/vote Thông qua mức đóng quỹ?")
    await head.tap("Mở")
    await stage.later(days=4)
    return stage.rows(Motion)[-1].session_id


@pytest.mark.parametrize("first_day", [date(2026, 12, 10), date(2027, 3, 1)])
async def test_a_quick_vote_belongs_to_the_year_and_head_of_its_day(stage, first_day):
    outgoing, successor = await stage.head(), await stage.joins("Thống kê")
    sitting = SessionDriver(stage)
    earlier_id = await hold_quick_vote(stage, outgoing)
    hand_over(sitting, first_day)

    later_id = await hold_quick_vote(stage, successor)

    with pytest.raises(NotForYou):
        load_minutes(sitting, later_id, "Cục Thuế")
    minutes = load_minutes(sitting, later_id, "Thống kê")
    assert "Thống kê" in minutes.head.unit
    assert str(first_day.year) in minutes.session_title
    assert "Cục Thuế" in load_minutes(sitting, earlier_id, "Cục Thuế").head.unit
