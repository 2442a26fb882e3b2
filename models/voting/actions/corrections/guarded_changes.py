"""The actions by which a screen touches what the units decide. Each asks its guard first.

All of them can raise ConsentNeeded. The plain actions that they wrap serve the operator's scripts,
and a request that a second office has confirmed.
"""

from datetime import date, datetime
from random import Random

from sqlmodel import Session

from models.criteria.actions import adopt_draft
from models.criteria.tables import CriteriaSet
from models.elections.actions.election import record_elected_term
from models.honours.actions.honours import record_award_refusal
from models.next_year.actions import carry_over
from models.next_year.queries import TableSource, plan_carry_over
from models.people.access import Actor
from models.scoring.actions.cancelling import cancel_period
from models.voting.actions.corrections import decision_guard as guards
from models.voting.actions.opening import open_motions
from models.voting.ballot_sealing import Keys


def open_under_rule(
    session: Session,
    keys: Keys,
    me: Actor,
    session_id: int,
    versions: dict[int, int],
    closes_at: datetime,
    now: datetime,
    rng: Random,
    *,
    by_hands: bool,
    has_page: bool,
) -> None:
    """Do `open_motions`; a vote below the cluster's own rule needs a second office."""
    consents = guards.guard_voting_rule(session, me, session_id, versions, now)
    args = (session_id, versions, closes_at, now, rng)
    open_motions(session, keys, me, *args, by_hands=by_hands, has_page=has_page)
    for motion_id, consent in consents.items():
        guards.log_second_office(session, consent, f"motion:{motion_id}", now)


def adopt_criteria(
    session: Session, me: Actor, criteria_set_id: int, now: datetime, stamp: str = ""
) -> CriteriaSet:
    """Do `adopt_draft`; altering voted criteria or lowering the rule needs a second office."""
    guards.guard_criteria(session, me, criteria_set_id, now)
    return adopt_draft(session, me, criteria_set_id, now, stamp)


def begin_next_year(
    session: Session, me: Actor, cluster_id: int, year: int, shown: str, now: datetime
) -> None:
    """Do `carry_over`; a draft that it would adopt is guarded as in `adopt_criteria`."""
    plan = plan_carry_over(session, cluster_id, year, now)
    if plan and plan.adopts_table and plan.source is TableSource.DRAFT:
        guards.guard_criteria(session, me, plan.table.version.set_id, now)
    carry_over(session, me, cluster_id, year, shown, now)


def record_refused_honour(
    session: Session, me: Actor, proposal_id: int, why: str, now: datetime
) -> None:
    """Do `record_award_refusal`; for a voted honour it needs a second office."""
    guards.guard_award_refusal(session, me, proposal_id, why)
    record_award_refusal(session, me, proposal_id, why, now)


def record_chosen_term(
    session: Session,
    me: Actor,
    motion_id: int,
    days: tuple[date, date],
    now: datetime,
    *,
    shorten: bool,
) -> bool:
    """Do `record_elected_term`; days that curtail an elected term need a second office."""
    guards.guard_term(session, me, motion_id, days, now)
    return record_elected_term(session, me, motion_id, days, now, shorten=shorten)


def cancel_scoring(session: Session, me: Actor, period_id: int, now: datetime) -> None:
    """Do `cancel_period`; setting other units' answers aside needs a second office."""
    guards.guard_answers(session, me, period_id)
    cancel_period(session, me, period_id, now)
