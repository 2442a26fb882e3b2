"""Ask the head about a conference whose day has lately passed without word, or was cancelled."""

from collections.abc import Iterator

from handlers.home.reader_facts import Situation
from handlers.home.tasks.task import Task
from handlers.layout import Layout
from handlers.meetings.outcome_view import (
    offer_new_date,
    offer_outcomes,
    write_date_question,
    write_outcome_question,
)
from models.autopilot.queries.ended_reviews import is_outcome_unknown
from models.scoring.tables import PeriodCode
from models.year.queries.conferences import ConferenceStatus
from models.year.queries.half_years import Half
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import DateSource


def list_outcome_tasks(here: Situation) -> Iterator[Task]:
    """Ask whether a conference with a day of its own was held, or when it will be."""
    years = {PeriodCode.YEAR_END: here.closing_year, PeriodCode.MID_YEAR: here.review.year}
    for code, year in years.items():
        if not here.leads(year):
            continue

        calendar = here.get_calendar(year)
        conference = calendar.state(REVIEW_OF[code].conference)
        if calendar.awaits_date(code, here.now):
            title, body = write_date_question(conference, year, here.t)
            dating = offer_new_date(Half(here.cluster_id, year, code), here.t)
            yield Task(Layout(title, body=body), dating)
            continue

        is_past = calendar.find_status(conference.step, here.now) is ConferenceStatus.PAST
        if not is_past or conference.source is DateSource.USUAL:
            continue

        if is_outcome_unknown(here.turn.session, calendar, code, here.now):
            title, body = write_outcome_question(conference, year, here.now, here.t)
            meeting_id = conference.link.ref if conference.link else None
            held, move = offer_outcomes(Half(here.cluster_id, year, code), meeting_id, here.t)
            yield Task(Layout(title, body=body), held, links=(move,))
