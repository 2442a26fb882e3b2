"""The head's papers of a review: the report before its meeting, and the dossier after it."""

from collections.abc import Iterator

from handlers.dossier.dossier_view import name_dossier
from handlers.home.reader_facts import SOON, Situation
from handlers.home.tasks.setup_tasks import find_near_review
from handlers.home.tasks.task import Task, make_task_from_button
from handlers.toolkit.formatting import name_cluster_report
from handlers.toolkit.screen import button
from models.dossier.queries.dossier import has_own_minutes, read_details
from models.dossier.queries.paper_details import load_details
from models.dossier.rules.paper_details import PaperDetail
from models.meetings.tables import MeetingKind
from models.scoring.rules.stages import Stage
from models.scoring.tables import PeriodCode
from models.year.queries.half_years import HalfYear
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import DateSource, YearStep

_REPORT_OF = {review.kind: code for code, review in REVIEW_OF.items()}


def list_report_tasks(here: Situation) -> Iterator[Task]:
    """Lead the head to the report that a meeting will soon hear, once the sheets are in."""
    for row in here.survey.records.meetings if here.chairs else ():
        code = _REPORT_OF.get(row.kind)
        is_near = not row.closed_at and here.now < row.starts_at <= here.now + SOON
        if not (code and is_near and row.cluster_id == here.cluster_id):
            continue
        periods = here.get_records(row.year).periods
        half = HalfYear(row.cluster_id, row.year, code)
        if any(period.period is code and period.stage is Stage.SCORING for period in periods):
            continue
        if here.leads(row.year) and load_details(here.turn.session, half, None).lacks_report_texts:
            yield make_task_from_button(
                button(name_cluster_report(code, row.year, here.t), "report.review", *half),
                body=here.t("To be presented at %(when)s.", when=here.t.moment(row.starts_at)),
            )


def list_agreement_tasks(here: Situation) -> Iterator[Task]:
    """Between the preparatory meeting and the conference, lead to the text that is signed there."""
    year = here.review.year
    is_prepared = here.chairs and _is_prepared(here, year)
    is_due = is_prepared and is_conference_ahead(here, year, PeriodCode.YEAR_END)
    if is_due and not here.get_records(year + 1).agreements:
        label = here.t("Write the agreement")
        yield make_task_from_button(button(label, "agreement.new", here.cluster_id, year + 1))


def list_review_wrap_up_tasks(here: Situation) -> Iterator[Task]:
    """Lead the head, also an outgoing one, to the papers of a review that is over."""
    if here.is_head:
        yield from _list_mid_year_report(here)
    t = here.t
    year = here.closing_year if here.is_head else here.seat.finishes
    if year is None or is_left_to_predecessor(here, year):
        return
    records = here.get_records(year)
    if any(row.returned_why for row in records.dossiers):
        words = t("↩️ The dossier of %(year)s was returned", year=year)
        yield make_task_from_button(button(words, "dossier.show", here.cluster_id, year))
    # A dossier that went on paper must not lead home for ever.
    is_late = here.turn.today > here.seat.year_kind.get_closing_season(year)[1]
    if records.dossiers or (is_late and year < here.review.year):
        return
    if is_reviewed := _is_reviewed(here, year, PeriodCode.YEAR_END):
        yield from _list_conference_to_hold(here, year)
    # Once her duties have lapsed, nothing else leads an outgoing head to an unfinished table.
    is_left_over = not here.is_head and any(
        row.period is PeriodCode.YEAR_END and row.stage is not Stage.SCORING
        for row in records.periods
    )
    if is_reviewed or (is_left_over and not is_conference_ahead(here, year, PeriodCode.YEAR_END)):
        yield _make_dossier_task(here, year)


def list_unsent_dossier(here: Situation) -> Iterator[Task]:
    """Keep the last review's dossier in its head's menu, until it is sent or scoring opens anew."""
    period = here.period
    if period is None or period.code is not PeriodCode.YEAR_END:
        return

    year = period.year
    if not here.leads(year) or here.get_records(year).dossiers:
        return
    if _is_reviewed(here, year, period.code) and not is_left_to_predecessor(here, year):
        yield _make_dossier_task(here, year)


def _make_dossier_task(here: Situation, year: int) -> Task:
    label = name_dossier(year, here.t)
    return make_task_from_button(button(label, "dossier.show", here.cluster_id, year))


def _list_conference_to_hold(situation: Situation, year: int) -> Iterator[Task]:
    """Lead to the conference, unless the review is past it, or the dossier has other minutes."""
    cluster_id = situation.cluster_id
    calendar = situation.get_calendar(year)
    if calendar.is_behind(PeriodCode.YEAR_END, situation.now):
        return
    if _is_prepared(situation, year) or has_own_minutes(situation.turn.session, cluster_id, year):
        return

    label = situation.t("🤝 Hold the year-end meeting")
    action = button(label, "chair.new", cluster_id, MeetingKind.YEAR_END.value)
    if called := calendar.get_state(YearStep.YEAR_REVIEW).link:
        action = button(label, "chair.show", called.ref)
    yield make_task_from_button(action)


def _is_prepared(situation: Situation, year: int) -> bool:
    """Say whether the year's preparatory meeting has been closed."""
    meetings = situation.get_records(year).meetings
    return any(row.kind is MeetingKind.PREPARATORY and row.closed_at for row in meetings)


def _list_mid_year_report(situation: Situation) -> Iterator[Task]:
    """Offer the report and the minutes until the head has been asked for their numbers."""
    year = situation.this_year
    code = PeriodCode.MID_YEAR
    is_stale = situation.turn.today >= situation.seat.year_kind.get_closing_season(year)[0]
    if is_stale or not _is_reviewed(situation, year, code) or find_near_review(situation):
        return
    half = HalfYear(situation.cluster_id, year, code)
    unasked = read_details(situation.turn.session, half, situation.now).unasked
    if PaperDetail.MID_REPORT_NO in unasked or PaperDetail.MINUTES_NO in unasked:
        label = name_cluster_report(code, year, situation.t)
        yield make_task_from_button(
            button(label, "report.review", situation.cluster_id, year, code.value)
        )


def _is_reviewed(situation: Situation, year: int, code: PeriodCode) -> bool:
    """Say whether the review's conference is closed, or its table agreed with none ahead."""
    records = situation.get_records(year)
    if any(row.kind is REVIEW_OF[code].kind and row.closed_at for row in records.meetings):
        return True
    if is_conference_ahead(situation, year, code):
        return False
    return any(row.period is code and row.stage.is_fixed for row in records.periods)


def is_conference_ahead(here: Situation, year: int, code: PeriodCode) -> bool:
    """Say whether a review's conference is still to come, on a day that is the cluster's own."""
    calendar = here.get_calendar(year)
    step = REVIEW_OF[code].conference
    return (
        calendar.is_ahead(step, here.now)
        and calendar.get_state(step).source is not DateSource.USUAL
    )


def is_left_to_predecessor(situation: Situation, year: int) -> bool:
    """Say whether the reader is the new head, and the outgoing one still leads that year."""
    if not situation.is_head:
        return False
    outgoing = situation.survey.outgoing_heads.get((situation.cluster_id, year))
    return outgoing not in (None, situation.seat.unit_id)
