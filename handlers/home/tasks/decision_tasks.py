"""Lead the head to what her review has to decide next, while no meeting is deciding it."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from handlers.home.reader_facts import Situation
from handlers.home.tasks.setup_tasks import find_near_review
from handlers.home.tasks.task import Task, make_task_from_button
from handlers.scoring.score_table.pending_vote import (
    PendingVote,
    find_pending_vote,
)
from handlers.toolkit.formatting import period_name
from handlers.voting.due_decisions.next_step import (
    offer_next_round,
    offer_next_step,
    offer_publishing_instead,
)
from models.meetings.tables import REVIEWED
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.dates import compute_working_day_end
from models.voting.queries.deciding.due_decisions import (
    list_review_meetings,
    load_period_review,
    pick_review_to_decide,
)
from models.voting.queries.motion import has_roll
from models.voting.queries.outcome.further_round import list_recent_quick_votes
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import DAYS_FOR_DOSSIER


class DecisionTasks(NamedTuple):
    """The review's next vote, or its publishing."""

    begun: Sequence[Task] = ()
    """The units have voted on the table, and the review goes on from that result."""
    possible: Sequence[Task] = ()
    """Never the main button: a conference may decide it instead, or the cluster has moved on."""
    pressing: Sequence[Task] = ()
    """The vote on a table that is not locked yet, which comes right after the main button."""


def list_decision_tasks(here: Situation) -> DecisionTasks:
    """Find the head's next step in a review whose sheets are in."""
    glance = here.glance
    if glance is None or not here.leads(glance.period.year):
        return DecisionTasks()
    period = glance.period
    reviewed = [(x.occasion.year, REVIEWED.get(x.occasion.kind)) for x in here.write_ups]
    if (period.year, period.code) in reviewed:
        return DecisionTasks()  # the meeting has decided, and its write-up waits
    if period.stage.is_fixed and here.survey.has.open_vote:
        return DecisionTasks()  # a locked table can wait for the count, and home stays cheap

    pending = find_pending_vote(here.turn, period)
    if pending and not pending.is_running:
        return _follow_table_vote(here, period, pending)

    awaits_sheets = period.stage is Stage.SCORING and glance.submitted < glance.units
    has_other_task = here.survey.has.open_vote or here.survey.has.correction
    if awaits_sheets or has_other_task or period.stage is Stage.PUBLISHED:
        return DecisionTasks()
    return _offer_next_decision(here, period)


def list_next_rounds(here: Situation) -> list[Task]:
    """List the further rounds that the head's recent quick votes call for."""
    if not (here.is_head and here.survey.has.closed_quick_vote):
        return []
    votes = list_recent_quick_votes(here.turn.session, here.cluster_id, here.now)
    steps = ((vote, offer_next_round(here.turn, vote)) for vote in votes)
    return [make_task_from_button(step, context=vote.title) for vote, step in steps if step]


def _offer_next_decision(here: Situation, period: Period) -> DecisionTasks:
    session = here.turn.session
    review = pick_review_to_decide(session, here.survey.records, here.cluster_id, here.now)
    if review is None or review.period is not period:
        return DecisionTasks()
    step = offer_next_step(here.turn, replace(review, known_approval=here.table_approval))
    if step is None:
        return DecisionTasks()

    task = make_task_from_button(step, context=period_name(period.code, period.year, here.t))
    if not period.stage.is_fixed:
        return DecisionTasks(pressing=[task])

    is_remote = period.is_locked_as_voted and not any(
        map(has_roll, list_review_meetings(session, review))
    )
    if not is_remote or _has_moved_on(here, period):
        return DecisionTasks(possible=[task])

    ending = offer_publishing_instead(here.turn, review)
    return DecisionTasks(begun=[task, make_task_from_button(ending)] if ending else [task])


def _follow_table_vote(here: Situation, period: Period, pending: PendingVote) -> DecisionTasks:
    """Lead to a new vote on the table, or to the objections that a passed one waits for."""
    if load_period_review(here.turn.session, period, here.now).meeting:
        return DecisionTasks()  # the chair's screen leads on

    context = period_name(period.code, period.year, here.t)
    task = make_task_from_button(pending.step, context=context, body=pending.reason)
    if _has_moved_on(here, period):
        return DecisionTasks(possible=[task])
    return DecisionTasks(begun=[task])


def _has_moved_on(here: Situation, period: Period) -> bool:
    """Say whether the next review is near, or this one has ended and had its time to finish."""
    if here.is_head and find_near_review(here):
        return True
    if not (period.stage.is_fixed and period.locked_at and period.code in REVIEW_OF):
        return here.is_period_left_over

    conference = here.get_calendar(period.year).get_state(REVIEW_OF[period.code].conference)
    ended_at = max(conference.at, period.locked_at)
    return here.now > compute_working_day_end(ended_at, DAYS_FOR_DOSSIER)
