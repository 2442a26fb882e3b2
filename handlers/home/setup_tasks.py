"""The head's checklists before the first self-scoring of a year."""

from collections.abc import Iterator, Sequence

from markupsafe import Markup

from handlers.home.situation import Situation
from handlers.home.task import Task, make_step
from handlers.layout import Figure, Progress
from handlers.screen import Button, button, lines
from handlers.words import period_name
from models.people.queries.ways import unrepresented
from models.scoring.actions.period import DEFAULT_GRACE_DAYS
from models.scoring.tables import PeriodCode
from models.year.rules.schedule import Milestone, Schedule
from models.year.rules.steps import YearStep

HALF = 6
"""The last month in which a year is still planned."""


def list_start_tasks(here: Situation) -> Iterator[Task]:
    """List the first thing that the year lacks, until units score themselves in it."""
    turn, t, cluster_id, calendar = here.turn, here.t, here.cluster_id, here.calendar
    year, planned = calendar.year, calendar.planned_at is not None
    records = here.get_records(year)
    if records.periods:
        return
    late = (turn.today.year, turn.today.month) > (year, HALF)
    if late and not planned:
        yield make_setup_task(here, PeriodCode.YEAR_END, Schedule())
        return
    units = len(calendar.units)
    joined = units - len(unrepresented(turn.session, cluster_id, here.now, turn.today))
    inviting = button(t("👥 Invite representatives"), "people.show", cluster_id)
    needs = (
        (not records.criteria, button(t("📑 Criteria table"), "criteria.show", cluster_id, year)),
        (2 * joined < units, inviting),
        (not planned, button(t("🗓 Calendar of the year"), "calendar.show", cluster_id, year)),
        (joined < units and not late, inviting),
        (late, button(t("🗓 Open a self-scoring period"), "period.new", cluster_id)),
    )
    checklist = (
        (
            joined >= units,
            t("Representatives: %(done)s/%(all)s units have joined", done=joined, all=units),
        ),
        (planned, t("Calendar of the year")),
        (bool(records.criteria), t("Criteria table")),
        (calendar.state(YearStep.SIGNING).done, t("Signing of the emulation agreement")),
    )
    if action := next((way for needed, way in needs if needed), None):
        yield _make_checklist(t("Preparing %(year)s", year=year), checklist, action)


def _make_checklist(
    name: Markup, steps: Sequence[tuple[bool, Markup]], action: Button, *links: Button
) -> Task:
    done = sum(each for each, _ in steps)
    return make_step(
        action,
        *links,
        figure=Figure(str(done), Markup("/{} · {}").format(len(steps), name)),
        progress=Progress(done, len(steps)),
        body=lines(*(Markup("{} {}").format("✅" if ok else "⬜", words) for ok, words in steps)),
    )


def make_setup_task(here: Situation, code: PeriodCode, schedule: Schedule) -> Task:
    """List what comes before self-scoring. Inviting is enough: no unit has to join."""
    turn, calendar = here.turn, here.calendar
    t, cluster_id, year = turn.t, calendar.cluster_id, calendar.year
    absent = unrepresented(turn.session, cluster_id, turn.now, turn.today)
    units = len(calendar.units)
    joined = units - len(absent)
    opening = button(t("🗓 Open a self-scoring period"), "period.due", cluster_id, year, code.value)
    if due_at := schedule.get_planned(Milestone.SCORING, turn.now):
        grace = schedule.fit_grace_days(due_at, DEFAULT_GRACE_DAYS)
        opening = button(
            opening.label, "period.preview", cluster_id, year, code.value, due_at, grace
        )
    criteria = button(t("📑 Criteria table"), "criteria.show", cluster_id, year)
    inviting = "people.inviting" if schedule.conference_at else "people.show"
    steps = (
        (
            schedule.conference_at is not None,
            t("Day of the conference"),
            button(t("📅 Set the day of the conference"), "schedule.show", cluster_id),
        ),
        (
            bool(here.get_records(year).criteria),
            t("Criteria table"),
            criteria,
        ),
        (
            2 * joined >= units or all(each.invited for each in absent),
            t("Representatives: %(done)s/%(all)s units have joined", done=joined, all=units),
            button(t("👥 Invite representatives"), inviting, cluster_id),
        ),
        (False, t("Self-scoring"), opening),
    )
    ways = [way for done, _, way in steps if not done]
    meanwhile = [] if schedule.conference_at else ways[1:2]
    links = dict.fromkeys(each for each in (*meanwhile, criteria) if each != ways[0])
    checklist = tuple((done, words) for done, words, _ in steps)
    return _make_checklist(period_name(code, year, t), checklist, ways[0], *links)
