"""What the head does next to move the cluster's year on."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from handlers.home.reader_facts import Situation
from handlers.home.tasks.setup_tasks import (
    awaits_parts,
    find_near_review,
    list_year_setup_tasks,
    make_setup_task,
)
from handlers.home.tasks.task import Task, make_duty_task, make_task_from_button
from handlers.home.tasks.unit_tasks import make_board_task
from handlers.scoring.score_table.pending_vote import (
    find_pending_vote,
)
from handlers.toolkit.layout import Entry, warn
from handlers.toolkit.route import pack
from handlers.toolkit.screen import button, join_lines
from handlers.year.review_deadlines_view import (
    describe_conference_start,
    make_replan_button,
    warn_of_overrun,
)
from models.criteria.queries import list_contradicted
from models.reminders.duties.head_duties import StageToBegin
from models.reminders.duties.rights import list_running_rights
from models.scoring.rules.periods import is_time_to_remind
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.duties import Duty, DutyKind
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.review_deadlines import Milestone, Schedule, propose_deadlines

_OPENED_WITHIN = timedelta(weeks=8)
"""Units cannot score a period long before its deadline, and an earlier review may come first."""
_STAGES = (StageToBegin.CLOSE, StageToBegin.OPEN, StageToBegin.AGREE)


def find_upcoming_review(here: Situation) -> tuple[PeriodCode, datetime, Schedule] | None:
    """Return the review whose conference the head works towards, with its day and deadlines."""
    calendar = here.calendar
    for code, review in REVIEW_OF.items():
        state = calendar.get_state(review.conference)
        coming = not calendar.has_ended(code, here.now) and (state.link or state.at > here.now)
        is_scored = calendar.is_scored(code) or calendar.reviews[code].deadlines
        if coming and is_scored and state.step in calendar.scheduled and not state.is_called_off:
            return code, state.at, calendar.reviews[code]
    return None


def list_head_tasks(here: Situation) -> Iterator[Task]:
    """List what the cluster is waiting for, the most pressing first."""
    ready = [
        duty
        for duty in here.duties
        if here.is_for_cluster(duty) and (here.is_soon(duty) or duty.to_begin in _STAGES)
        if not (duty.is_inquiry or _awaits_explanations(here, duty) or _awaits_vote(here, duty))
    ]
    calls = [duty for duty in ready if _follows_scoring(here, duty)]
    ready = [duty for duty in ready if duty not in calls]
    if review := find_upcoming_review(here):
        yield from _list_review_tasks(here, *review, ready)
    else:
        if not any(_closes_latest_period(here, duty) for duty in ready):
            yield from _list_reminding(here)
        yield from (_make_head_task(here, duty) for duty in ready)
    yield from (make_duty_task(here, duty) for duty in calls)


def _follows_scoring(here: Situation, duty: Duty) -> bool:
    """Say whether the duty is to call a meeting before which sheets are due or to be appraised.

    The day for the invitation is only advice, since it may have gone on paper.
    """
    if duty.to_begin != StageToBegin.MEETING or duty.until is None:
        return False
    return any(
        other.kind in (DutyKind.SHEET, DutyKind.APPRAISAL) and other.due_at < duty.until
        for other in here.all_duties
        if other.cluster_id == duty.cluster_id and not other.is_left_over
    )


def is_after_own_work(here: Situation, task: Task) -> bool:
    """Say whether the head's own unit has work that is due before this task of hers."""
    if task.duty is None:
        return False
    own = [duty for duty in here.duties if here.is_soon(duty) and not here.is_for_cluster(duty)]
    return any(_comes_before(duty, task.duty, here.now) for duty in own)


def _comes_before(own: Duty, as_head: Duty, now: datetime) -> bool:
    if own.kind is DutyKind.SHEET:
        meeting_at = as_head.until if as_head.to_begin == StageToBegin.MEETING else None
        return own.due_at < (meeting_at or as_head.due_at)
    # A report gives way to the review's work, and so does whatever has missed its day already.
    if own.kind is DutyKind.MEETING or (own.is_report and as_head.kind is not DutyKind.DOCUMENT):
        return False
    return now <= own.due_at < as_head.due_at


def list_inquiry_tasks(here: Situation) -> Iterator[Task]:
    """List the questions that await the head's reply. They give way to the review's work."""
    return (make_duty_task(here, duty) for duty in here.duties if duty.is_inquiry)


def _awaits_explanations(here: Situation, duty: Duty) -> bool:
    """Say whether opening the table now would end a time to explain that a unit still needs."""
    if duty.to_begin != StageToBegin.OPEN or here.now > duty.due_at:
        return False
    rights = list_running_rights(here.turn.session, [duty.cluster_id], here.now)
    return any(
        right.thing == f"explain:{duty.ref}" and right.due_at < duty.due_at for right in rights
    )


def _awaits_vote(here: Situation, duty: Duty) -> bool:
    """Say whether the table that is to be agreed has been left to the units' vote."""
    if duty.to_begin != StageToBegin.AGREE:
        return False
    period = here.turn.session.get_one(Period, int(duty.ref))
    return find_pending_vote(here.turn, period) is not None


def warn_of_contradicted_rules(here: Situation) -> tuple[Entry, ...]:
    """Warn of the first table still in use that scores an item against its own words."""
    year = here.calendar.year
    rows = (row for row in here.survey.records.criteria if row.cluster_id == here.cluster_id)
    newest = {row.year: row for row in sorted(rows, key=lambda row: (row.year, row.version))}
    for row in (row for row in newest.values() if row.year >= year):
        if codes := list_contradicted(here.turn.session, row.id, row.content_hash):
            label = here.t.n(
                "%(count)s item may be scored wrongly",
                "%(count)s items may be scored wrongly",
                len(codes),
            )
            route = pack("criteria.show", row.cluster_id, row.year)
            return (warn(label, here.t("View"), route),)
    return ()


def _list_review_tasks(
    situation: Situation, code: PeriodCode, at: datetime, schedule: Schedule, ready: Sequence[Duty]
) -> Iterator[Task]:
    """Offer new deadlines first if the adopted ones cannot hold, and others still can."""
    t = situation.t
    now = situation.now
    year = situation.calendar.year
    period = situation.find_period(year, code)
    meeting_at = schedule.find_next_meeting(now) or at
    # Objections that have begun may run into the meeting: the head can end them in the hall.
    overrun = schedule.list_overruns(meeting_at) and not (period and period.stage is Stage.REVIEW)
    due_at = schedule.get_planned(Milestone.SCORING, now)
    can_open = period is None and not awaits_parts(situation, code)
    missed = can_open and due_at is None
    if (overrun or missed) and propose_deadlines(meeting_at if overrun else at, now):
        conference = describe_conference_start(at, t, code)
        yield make_task_from_button(
            make_replan_button(situation.cluster_id, code, at, t, year),
            body=join_lines(conference, warn_of_overrun(schedule, meeting_at, t)),
        )
    elif period is None and due_at and due_at - now > _OPENED_WITHIN:
        if earlier := find_near_review(situation):
            yield make_setup_task(situation, earlier, Schedule())
        else:
            yield from list_year_setup_tasks(situation)
    elif can_open:
        yield make_setup_task(situation, code, schedule)
        ready = [duty for duty in ready if duty.to_begin != StageToBegin.PERIOD]
    yield from (_make_head_task(situation, duty) for duty in ready)
    yield from _list_reminding(situation)
    # A sheet that nobody appraises must not hold up the table.
    if (
        period
        and period.stage is Stage.APPRAISAL
        and not schedule.get_planned(Milestone.EXPLANATIONS, now)
    ):
        yield make_task_from_button(
            button(t("➡️ Open the table to all units"), "agreeing.next", period.id)
        )


def _closes_latest_period(situation: Situation, duty: Duty) -> bool:
    """Say whether the duty is to close the latest period, which then awaits no more sheets."""
    glance = situation.glance
    is_latest = glance is not None and duty.ref == str(glance.period.id)
    return is_latest and duty.to_begin == StageToBegin.CLOSE


def _make_head_task(situation: Situation, duty: Duty) -> Task:
    task = make_duty_task(situation, duty)
    glance = situation.glance
    if glance and _closes_latest_period(situation, duty) and glance.submitted < glance.units:
        return replace(
            task, links=(button(situation.t("✍️ Enter for a unit"), "proxy.units", duty.ref),)
        )
    return task


def _list_reminding(situation: Situation) -> Iterator[Task]:
    """Near the deadline, lead to reminding who has joined, then to entering the others' sheets."""
    glance = situation.glance
    if glance is None or glance.period.stage is not Stage.SCORING or situation.is_period_left_over:
        return
    if not is_time_to_remind(glance.period.opened_at, glance.period.due_at, situation.now):
        return
    board = make_board_task(situation, glance)
    if glance.unjoined and not glance.awaits_others:
        enter = button(situation.t("✍️ Enter for a unit"), "proxy.units", glance.period.id)
        yield replace(board, action=enter, links=(board.action,))
    elif glance.to_remind and glance.awaits_others:
        words = situation.t.n(
            "🔔 Remind %(count)s unit", "🔔 Remind %(count)s units", glance.to_remind
        )
        yield replace(board, action=button(words, "board.remind", glance.period.id, 0))
