"""The head's checklists before the first self-scoring of a year."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import timedelta
from typing import Literal

from markupsafe import Markup

from handlers.formatting import period_name
from handlers.home.reader_facts import Situation
from handlers.home.tasks.task import Task, make_task_from_button, strip_leading_emoji
from handlers.i18n import Translator
from handlers.layout import Entry, Figure, ProgressBar, Status
from handlers.screen import Button, button
from models.people.queries.logins import list_unrepresented_units
from models.reminders.duties.forewarnings import list_scored_periods
from models.scoring.actions.period import DEFAULT_GRACE_DAYS
from models.scoring.tables import PeriodCode
from models.year.queries.calendar import STEP_OF, build_calendar, is_year_over, propose_dates
from models.year.queries.progress import find_succession
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.review_deadlines import Milestone, Schedule
from models.year.rules.steps import YearStep

HALF = 6
"""The last month in which a year is still planned."""
Check = tuple[bool | Literal["partly"], Markup, Button]
"""A line of a checklist: whether it is done (partly is enough), its label, and its button."""
REVIEW_NEAR = timedelta(days=28)
"""A review is the head's task so long before its sheets: earlier than she is reminded of it."""


def list_start_tasks(here: Situation) -> Iterator[Task]:
    """List the first thing that the year lacks: its beginning, or a review that is near."""
    year, today = here.calendar.year, here.turn.today
    is_late = (today.year, today.month) > (year, HALF)
    is_fresh = not here.get_records(year).periods
    coming = year + 1 if _heads_next_year(here) else year
    if _can_carry_over(here, coming, is_late=is_late and coming == year):
        label = here.t("Begin the year %(year)s", year=coming)
        body = here.t("One confirmation carries over the criteria table, honours and calendar.")
        yield make_task_from_button(button(label, "year.start", here.cluster_id, coming), body=body)
    elif is_fresh and not is_late and not _awaits_comments(here, year):
        yield from list_year_setup_tasks(here)
    if coming > year:
        return
    if code := _find_near_review(here):
        yield make_setup_task(here, code, Schedule())
    elif is_fresh and is_late and here.calendar.planned_at is None:
        yield make_setup_task(here, PeriodCode.YEAR_END, Schedule())


def _heads_next_year(situation: Situation) -> bool:
    """Say whether the year at hand is over, and the reader's unit heads the next."""
    records, year = situation.survey.records, situation.calendar.year
    succession = find_succession(situation.get_records(year), year)
    is_mine = succession is not None and succession.incoming_id == situation.seat.unit_id
    return is_mine and is_year_over(records, situation.cluster_id, year, situation.now)


def _has_earlier_table(situation: Situation, year: int) -> bool:
    tables = situation.survey.records.criteria
    return any(row.cluster_id == situation.cluster_id and row.year < year for row in tables)


def _awaits_comments(situation: Situation, year: int) -> bool:
    """Say whether the year has a calendar, and its table may be waiting for a consultation."""
    return bool(situation.survey.has.consultation and situation.get_records(year).planned)


def _can_carry_over(situation: Situation, year: int, *, is_late: bool) -> bool:
    """Say whether the year lacks what the last one can give; a late one needs only the table."""
    records = situation.get_records(year)
    lacks = not records.criteria or not (records.planned or is_late)
    is_open = not records.periods and not _awaits_comments(situation, year)
    return lacks and is_open and _has_earlier_table(situation, year)


def _find_near_review(situation: Situation) -> PeriodCode | None:
    """Return the review that is near or overdue without a period."""
    calendar, records = situation.calendar, situation.survey.records
    if calendar.state(YearStep.YEAR_REPORT).link or situation.get_records(calendar.year).dossiers:
        return None
    last = build_calendar(records, situation.cluster_id, calendar.year - 1, situation.now)
    dates = propose_dates(last, calendar)
    for code, review in REVIEW_OF.items():
        sheets, conference = calendar.state(STEP_OF[code]), calendar.state(review.conference)
        is_missed = code is PeriodCode.MID_YEAR and dates[conference.step] < situation.now
        if (
            sheets.link
            or conference.done
            or is_missed
            or situation.now < dates[sheets.step] - REVIEW_NEAR
        ):
            continue
        own = records.split_by_cluster()[situation.cluster_id]
        if code in list_scored_periods(situation.turn.session, own, calendar.year):
            return code
    return None


def list_year_setup_tasks(here: Situation) -> Iterator[Task]:
    """List what comes first in a year that is begun in good time."""
    t, calendar = here.t, here.calendar
    year, is_planned = calendar.year, calendar.planned_at is not None
    planning = button(t("🗓 Calendar of the year"), "calendar.show", here.cluster_id, year)
    steps = (
        _check_table(here),
        _check_invitations(here),
        (is_planned, t("Calendar"), planning),
    )
    if action := next((link for done, _, link in steps if not done), None):
        yield _make_checklist(t("Preparing %(year)s", year=year), steps, action, t=t)


def _check_table(situation: Situation) -> Check:
    year = situation.calendar.year
    has_table = bool(situation.get_records(year).criteria)
    route = (
        "year.start" if not has_table and _has_earlier_table(situation, year) else "criteria.show"
    )
    action = button(situation.t("📑 Criteria table"), route, situation.cluster_id, year)
    return has_table, situation.t("Criteria table"), action


def _check_invitations(situation: Situation) -> Check:
    """Inviting is enough: no unit has to join."""
    turn, t, units = situation.turn, situation.t, len(situation.calendar.units)
    absent = list_unrepresented_units(turn.session, situation.cluster_id, turn.now, turn.today)
    joined = units - len(absent)
    are_invited = all(unit.invited for unit in absent)
    return (
        "partly" if 2 * joined >= units and not are_invited else are_invited,
        t("Codes made for all units (%(done)s/%(all)s have joined)", done=joined, all=units)
        if absent and are_invited
        else t("Representatives: %(done)s/%(all)s units have joined", done=joined, all=units),
        button(t("👥 Invite representatives"), "people.inviting", situation.cluster_id),
    )


def _make_checklist(
    name: Markup, steps: Sequence[Check], action: Button, *links: Button, t: Translator
) -> Task:
    """Make the task of the next step. The rows of `links` can be opened out of turn."""
    done = sum(bool(is_done) for is_done, _, _ in steps)
    statuses = {True: Status(t("Done"), "good"), "partly": Status(t("Partly done"))}
    return make_task_from_button(
        action,
        figure=Figure(str(done), Markup("/{} · {}").format(len(steps), name)),
        progress=ProgressBar(done, len(steps)),
        entries=tuple(
            Entry(
                label,
                status=statuses.get(is_done),
                to=link.to if link in links else "",
                short=strip_leading_emoji(link.label),
            )
            for is_done, label, link in steps
            if label != strip_leading_emoji(action.label)  # the title and the button say that
        ),
    )


def make_setup_task(here: Situation, code: PeriodCode, schedule: Schedule) -> Task:
    """List what comes before self-scoring."""
    turn, calendar = here.turn, here.calendar
    t, cluster_id, year = turn.t, calendar.cluster_id, calendar.year
    opening = button(t("🗓 Open a self-scoring period"), "period.due", cluster_id, year, code.value)
    sheets, conference = calendar.state(STEP_OF[code]), calendar.state(REVIEW_OF[code].conference)
    dating = button(t("📅 Set the day of the conference"), "schedule.day", cluster_id)
    if (conference.is_chosen or conference.link) and conference.starts_at > turn.now:
        if calendar.planned_at:
            schedule = replace(schedule, conference_at=conference.starts_at)
        else:  # adopting the deadlines puts the calendar in force
            args = (cluster_id, code.value, conference.starts_at)
            dating = button(t("Look at the deadlines"), "schedule.propose", *args)
    typed_due = sheets.at if sheets.is_chosen and sheets.at > turn.now else None
    if due_at := schedule.get_planned(Milestone.SCORING, turn.now) or typed_due:
        grace = schedule.fit_grace_days(due_at, DEFAULT_GRACE_DAYS)
        opening = button(
            opening.label, "period.preview", cluster_id, year, code.value, due_at, grace
        )
    table = _check_table(here)
    steps = (
        (schedule.conference_at is not None, t("Day of the conference"), dating),
        table,
        _check_invitations(here),
        (False, t("Self-scoring"), opening),
    )
    actions = [action for done, _, action in steps if not done]
    meanwhile = [] if schedule.conference_at else actions[1:2]
    links = dict.fromkeys(link for link in (*meanwhile, table[2]) if link != actions[0])
    return _make_checklist(period_name(code, year, t), steps, actions[0], *links, t=t)
