"""The head's checklists before the first self-scoring of a year."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import timedelta
from typing import Literal

from markupsafe import Markup

from handlers.home.reader_facts import Situation
from handlers.home.tasks.task import Task, make_task_from_button, strip_leading_emoji
from handlers.toolkit.formatting import period_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, ProgressBar, Status
from handlers.toolkit.screen import Button, button
from models.autopilot.queries.reviews import Review
from models.people.queries.logins import list_unrepresented_units
from models.people.queries.zalo_group import load_group
from models.people.tables import Cluster
from models.scoring.actions.period import DEFAULT_GRACE_DAYS
from models.scoring.tables import PeriodCode
from models.year.queries.calendar_state import STEP_OF, YearCalendar
from models.year.queries.progress import find_succession
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.queries.scored_periods import list_scored_periods, map_derived_periods
from models.year.queries.working_years import is_year_over
from models.year.rules.review_deadlines import Milestone, Schedule
from models.year.rules.steps import DateSource, YearStep

Check = tuple[bool | Literal["partly"], Markup, Button]
"""A line of a checklist: whether it is done (partly is enough), its label, and its button."""
REVIEW_NEAR = timedelta(days=28)
"""A review is the head's task so long before its sheets: earlier than she is reminded of it."""


def list_start_tasks(here: Situation) -> Iterator[Task]:
    """List the first thing that the year lacks: its set-up, or a review that is near."""
    calendar = here.calendar
    is_late = here.review.code is PeriodCode.YEAR_END
    is_fresh = not here.get_records(calendar.year).periods
    scores = calendar.is_scored(PeriodCode.YEAR_END)

    if is_fresh and not (is_late and scores) and not _awaits_comments(here, calendar.year):
        yield from list_year_setup_tasks(here)
    if _heads_next_year(here):
        return
    if code := find_near_review(here):
        yield make_setup_task(here, code, Schedule())
    elif is_fresh and is_late and scores and not _has_dates(calendar):
        yield make_setup_task(here, PeriodCode.YEAR_END, Schedule())


def list_undated_reviews(here: Situation) -> Iterator[Task]:
    """List the reviews whose scoring can wait no longer for the date of their meeting."""
    for code in REVIEW_OF:
        if Review(here.turn.session, here.calendar, code, here.now).is_held_up_by_date:
            yield make_setup_task(here, code, Schedule())


def _has_dates(calendar: YearCalendar) -> bool:
    """Say whether the cluster has chosen a date, for this year or an earlier one."""
    inherits = any(state.source is DateSource.LAST_YEAR for state in calendar.steps)
    return inherits or calendar.planned_at is not None


def _heads_next_year(situation: Situation) -> bool:
    """Say whether the year at hand is over, and the reader's unit heads the next."""
    records = situation.survey.records
    year = situation.calendar.year
    succession = find_succession(situation.get_records(year), year)
    is_mine = succession is not None and succession.incoming_id == situation.seat.unit_id
    return is_mine and is_year_over(records, situation.cluster_id, year, situation.now)


def _awaits_comments(situation: Situation, year: int) -> bool:
    """Say whether the year has a calendar, and its table may be waiting for a consultation."""
    return bool(situation.survey.has.consultation and situation.get_records(year).planned)


def find_near_review(situation: Situation) -> PeriodCode | None:
    """Return the review that is near or overdue without a period."""
    calendar = situation.calendar
    if (
        calendar.get_state(YearStep.YEAR_REPORT).link
        or situation.get_records(calendar.year).dossiers
    ):
        return None
    for code, review in REVIEW_OF.items():
        sheets = calendar.get_state(STEP_OF[code])
        conference = calendar.get_state(review.conference)
        is_missed = code is PeriodCode.MID_YEAR and conference.at < situation.now
        is_over = is_missed or calendar.is_behind(code, situation.now)
        if sheets.link or is_over or situation.now < sheets.at - REVIEW_NEAR:
            continue
        own = situation.survey.records_by_cluster[situation.cluster_id]
        scored = list_scored_periods(situation.turn.session, own, calendar.year)
        if code in scored and not awaits_parts(situation, code):
            return code
    return None


def awaits_parts(here: Situation, code: PeriodCode) -> bool:
    """Say whether a review is derived from shorter periods, of which one is not locked yet."""
    own = here.survey.records_by_cluster[here.cluster_id]
    derived = map_derived_periods(here.turn.session, own, here.calendar.year)
    return code in derived and derived[code] is None


def list_year_setup_tasks(here: Situation) -> Iterator[Task]:
    """List what comes first in a year that is begun in good time."""
    t = here.t
    calendar = here.calendar
    year = calendar.year
    dating = button(t("📅 Set the meeting date"), "schedule.day", here.cluster_id)
    steps = [_check_invitations(here), (_has_dates(calendar), t("Meeting date"), dating)]
    if calendar.is_scored(PeriodCode.YEAR_END):
        steps.insert(0, _check_table(here))
    if action := next((link for done, _, link in steps if not done), None):
        checklist = _make_checklist(t("Preparing %(year)s", year=year), steps, action, t=t)
        yield _offer_group(here, checklist)


def _check_table(situation: Situation) -> Check:
    year = situation.calendar.year
    tables = situation.survey.records_by_cluster[situation.cluster_id].criteria
    has_table = any(row.year <= year for row in tables)
    action = button(situation.t("📑 Criteria table"), "criteria.show", situation.cluster_id, year)
    return has_table, situation.t("Criteria table"), action


def _check_invitations(situation: Situation) -> Check:
    """Inviting is enough: no unit has to join."""
    turn = situation.turn
    t = situation.t
    units = len(situation.calendar.units)
    absent = list_unrepresented_units(turn.session, situation.cluster_id, turn.now, turn.today)
    joined = units - len(absent)
    are_invited = all(unit.invited for unit in absent)
    return (
        "partly" if 2 * joined >= units and not are_invited else are_invited,
        t("Codes created for all units (%(done)s of %(all)s have joined)", done=joined, all=units)
        if absent and are_invited
        else t("Representatives: %(done)s of %(all)s units have joined", done=joined, all=units),
        button(t("👥 Invite representatives"), "people.inviting", situation.cluster_id),
    )


def _offer_group(here: Situation, checklist: Task) -> Task:
    """Offer to link a group between the invitations and the first date. A cluster may have none."""
    turn = here.turn
    if turn.by_page or _has_dates(here.calendar):
        return checklist
    cluster = turn.session.get_one(Cluster, here.cluster_id)
    is_linked = cluster.group_chat_id or load_group(turn.session, cluster.id).is_linked
    are_invited, _, _ = _check_invitations(here)
    if is_linked or not are_invited:
        return checklist
    route = "zalo.show" if turn.by_zalo else "group.explain"
    return replace(checklist, links=(button(here.t("Link your group"), route, cluster.id),))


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
    turn = here.turn
    calendar = here.calendar
    t = turn.t
    cluster_id = calendar.cluster_id
    year = calendar.year
    opening = button(t("🗓 Open a self-scoring period"), "period.due", cluster_id, year, code.value)
    sheets = calendar.get_state(STEP_OF[code])
    conference = calendar.get_state(REVIEW_OF[code].conference)
    dating = button(t("📅 Set the meeting date"), "schedule.day", cluster_id)
    has_day = conference.source is not DateSource.USUAL and not conference.is_called_off
    if has_day and conference.starts_at > turn.now:
        if sheets.source is not DateSource.USUAL:
            schedule = replace(schedule, conference_at=conference.starts_at)
        else:
            dating = button(
                t("View the deadlines"),
                "schedule.propose",
                cluster_id,
                code.value,
                conference.starts_at,
                year,
            )
    typed_due = (
        sheets.at if sheets.source is not DateSource.USUAL and sheets.at > turn.now else None
    )
    if due_at := schedule.get_planned(Milestone.SCORING, turn.now) or typed_due:
        grace = schedule.fit_grace_days(due_at, DEFAULT_GRACE_DAYS)
        opening = button(
            opening.label, "period.preview", cluster_id, year, code.value, due_at, grace
        )
    table = _check_table(here)
    steps = (
        (schedule.conference_at is not None, t("Meeting date"), dating),
        table,
        _check_invitations(here),
        (False, t("Self-scoring"), opening),
    )
    actions = [action for done, _, action in steps if not done]
    meanwhile = [] if schedule.conference_at else actions[1:2]
    links = dict.fromkeys(link for link in (*meanwhile, table[2]) if link != actions[0])
    checklist = _make_checklist(period_name(code, year, t), steps, actions[0], *links, t=t)
    return _offer_group(here, checklist)
