"""Ask the head about a meeting whose day has lately passed without word, or was cancelled."""

from collections.abc import Iterator

from handlers.home.reader_facts import Situation
from handlers.home.tasks.task import Task
from handlers.meetings.outcome_view import (
    offer_new_date,
    offer_outcomes,
    write_date_question,
    write_outcome_question,
)
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import button
from models.autopilot.queries.ended_reviews import ASKED_WITHIN, is_outcome_unknown
from models.meetings.queries.past_meeting import Occasion, identify_occasion
from models.meetings.tables import Meeting, has_current_roll, is_after_last_day, is_written_up
from models.scoring.tables import PeriodCode
from models.shared.dates import count_days_between
from models.voting.queries.write_up import is_awaited, list_unapplied_write_ups
from models.voting.tables import WriteUpState
from models.year.queries.conferences import ConferenceStatus
from models.year.queries.half_years import HalfYear
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import DateSource


def list_write_up_tasks(here: Situation) -> Iterator[Task]:
    """Lead to the write-ups that wait, and offer one for each called meeting that has passed."""
    t = here.t
    if here.survey.has.write_up:
        yield from _list_write_ups_to_confirm(here)
    for sent in here.write_ups:
        body = t("It is written up, and waits to be confirmed.")
        action = button(t("See the write-up"), "writeup.sent", *sent.occasion)
        if sent.state is not WriteUpState.WAITING:
            body = t("Its write-up could not be confirmed. Please look at it again.")
        yield Task(Layout(sent.title, body=body), action)

    for row in here.survey.records.meetings:
        if row.cluster_id != here.cluster_id or row.closed_at or not here.leads(row.year):
            continue
        is_recent = 0 < count_days_between(row.starts_at, here.now) <= ASKED_WITHIN.days
        is_due = is_written_up(row) or (is_recent and not row.is_held_on_paper)
        if not is_due or here.has_write_up(row.kind, row.year):
            continue

        meeting = here.turn.session.get_one(Meeting, row.id)
        if is_written_up(meeting) or is_after_last_day(meeting, here.now):
            yield _offer_write_up(here, meeting)


def _list_write_ups_to_confirm(here: Situation) -> Iterator[Task]:
    turn = here.turn
    for sent in list_unapplied_write_ups(turn.session, here.cluster_id):
        if is_awaited(turn.session, turn.me, sent, here.now):
            body = here.t("The head has written this meeting up. Is it right?")
            action = button(here.t("See the write-up"), "writeup.sent", *sent.occasion)
            yield Task(Layout(sent.title, body=body), action)


def _offer_write_up(here: Situation, meeting: Meeting) -> Task:
    t = here.t
    held, other = offer_outcomes(identify_occasion(meeting), t)
    if has_current_roll(meeting):
        other = button(t("Chair the meeting"), "chair.show", meeting.id)
    body = t(
        "If it was held on %(day)s, tell me what it decided, and you will have the papers.",
        day=t.day(meeting.starts_at, here.now),
    )
    return Task(Layout(meeting.title, body=body), held, links=(other,))


def list_outcome_tasks(here: Situation) -> Iterator[Task]:
    """Ask whether a conference that only the calendar has was held, or when it will be."""
    years = {PeriodCode.YEAR_END: here.closing_year, PeriodCode.MID_YEAR: here.review.year}
    for code, year in years.items():
        if not here.leads(year) or here.has_write_up(REVIEW_OF[code].kind, year):
            continue

        calendar = here.get_calendar(year)
        conference = calendar.get_state(REVIEW_OF[code].conference)
        if calendar.awaits_date(code, here.now):
            title, body = write_date_question(conference, year, here.t)
            dating = offer_new_date(HalfYear(here.cluster_id, year, code), here.t)
            yield Task(Layout(title, body=body), dating)
            continue

        is_past = calendar.find_status(conference.step, here.now) is ConferenceStatus.PAST
        if not is_past or conference.link or conference.source is DateSource.USUAL:
            continue

        if is_outcome_unknown(here.turn.session, calendar, code, here.now):
            title, body = write_outcome_question(conference, year, here.now, here.t)
            occasion = Occasion(here.cluster_id, REVIEW_OF[code].kind, year, 0)
            held, move = offer_outcomes(occasion, here.t)
            yield Task(Layout(title, body=body), held, links=(move,))
