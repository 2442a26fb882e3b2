"""The actions by which a screen touches what the units decide. Each asks its guard first.

All of them can raise ConsentNeeded. The plain actions that they wrap serve the operator's scripts,
and a request that a second office has confirmed.
"""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from functools import partial
from random import Random
from typing import Any

from sqlmodel import Session

from models.criteria.actions import adopt_draft
from models.criteria.tables import CriteriaSet
from models.elections.actions.election import record_elected_term
from models.honours.actions.honours import record_award_refusal
from models.next_year.actions import carry_over
from models.next_year.queries import TableSource, plan_carry_over
from models.people.access import Actor
from models.scoring import access
from models.scoring.actions.cancelling import cancel_period
from models.scoring.actions.score_table.review import lift_ineligibility, record_ineligibility
from models.scoring.actions.sheets import proxy
from models.scoring.tables import Period
from models.shared.dates import local_date
from models.shared.text import checked_reason
from models.voting.actions.corrections import decision_guard as guards
from models.voting.actions.corrections.ranking_guard import guard_ranking
from models.voting.actions.opening import open_motions
from models.voting.ballot_sealing import Keys
from models.voting.queries.voted_criteria import find_rejected_copy
from models.voting.rules.ranking_steps import RankingStep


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
    """Do `adopt_draft`; going against a vote or lowering the rule needs a second office."""
    guards.guard_criteria(session, me, criteria_set_id, now)
    return adopt_draft(session, me, criteria_set_id, now, stamp)


def begin_next_year(
    session: Session, me: Actor, cluster_id: int, year: int, shown: str, now: datetime
) -> None:
    """Do `carry_over`; a table that it would adopt is guarded as in `adopt_criteria`."""
    plan = plan_carry_over(session, cluster_id, year, now)
    if plan and plan.adopts_table:
        if plan.source is TableSource.DRAFT:
            guards.guard_criteria(session, me, plan.table.version.set_id, now)
        elif rejected := find_rejected_copy(session, cluster_id, year):
            guards.guard_criteria(session, me, rejected.id, now)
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


def change_ground(
    session: Session,
    me: Actor,
    period_id: int,
    unit_id: int,
    ground: str,
    why: str,
    now: datetime,
    *,
    is_lifted: bool,
) -> None:
    """Do `record_ineligibility` or `lift_ineligibility`, behind `guard_ranking`."""
    period = access.lock_unagreed_period(session, me, period_id)
    asked = {
        "step": RankingStep.LIFT_GROUND if is_lifted else RankingStep.RECORD_GROUND,
        "period": period_id,
        "unit": unit_id,
        "ground": ground,
        "why": checked_reason(why),
    }
    _take_guarded_step(session, me, period, asked, now)


def enter_paper_sheet(
    session: Session, me: Actor, sheet_id: int, received: proxy.Received, seen: int, now: datetime
) -> None:
    """Do `enter_sheet`, behind `guard_ranking`."""
    asked = {"step": RankingStep.ENTER_SHEET, "received": received.to_json()}
    _change_sheets(session, me, [(sheet_id, seen)], asked, now)


def remove_paper_sheet(
    session: Session, me: Actor, sheet_id: int, seen: int, now: datetime
) -> None:
    """Do `remove_entry`, behind `guard_ranking`."""
    _change_sheets(session, me, [(sheet_id, seen)], {"step": RankingStep.REMOVE_SHEET}, now)


def move_paper_sheet(
    session: Session, me: Actor, source: tuple[int, int], target: tuple[int, int], now: datetime
) -> None:
    """Do `move_entry`, behind `guard_ranking`."""
    _change_sheets(session, me, [source, target], {"step": RankingStep.MOVE_SHEET}, now)


def _change_sheets(
    session: Session,
    me: Actor,
    entries: Sequence[tuple[int, int]],
    asked: Mapping[str, Any],
    now: datetime,
) -> None:
    """Take a step on sheets, each given with the number of the entry that was seen."""
    sheet_ids, seen = [entry[0] for entry in entries], [entry[1] for entry in entries]
    access.hold_period(session, sheet_ids[0], alone=True)
    period = access.proxy_sheet(session, me, sheet_ids[0], local_date(now), lock=True).period
    _take_guarded_step(session, me, period, {**asked, "sheets": sheet_ids, "seen": seen}, now)


def _take_guarded_step(
    session: Session, me: Actor, period: Period, asked: Mapping[str, Any], now: datetime
) -> None:
    take_step = partial(take_ranking_step, session, me, asked, now)
    guard_ranking(session, me, period, take_step, asked, now)
    take_step()


def take_ranking_step(session: Session, me: Actor, asked: Mapping[str, Any], now: datetime) -> None:
    """Change a ground or a paper sheet as `asked` says, without the guard."""
    step = RankingStep(asked["step"])
    if step in (RankingStep.RECORD_GROUND, RankingStep.LIFT_GROUND):
        act = lift_ineligibility if step is RankingStep.LIFT_GROUND else record_ineligibility
        act(session, me, asked["period"], asked["unit"], asked["ground"], asked["why"], now)
        return
    entries = list(zip(asked["sheets"], asked["seen"], strict=True))
    sheet_id, seen = entries[0]
    if step is RankingStep.ENTER_SHEET:
        received = proxy.Received.from_json(asked["received"])
        proxy.enter_sheet(session, me, sheet_id, received, seen, now)
    elif step is RankingStep.REMOVE_SHEET:
        proxy.remove_entry(session, me, sheet_id, seen, now)
    else:
        proxy.move_entry(session, me, entries[0], entries[1], now)
