"""The guards and guarded actions of 0.6.0, for scripts. Each now runs the one comparison."""

from collections.abc import Callable, Mapping
from datetime import date, datetime
from functools import partial
from typing import Any, TypeVar

from sqlmodel import Session, col, select

from models.criteria.actions import adopt_draft
from models.criteria.queries import newest_version
from models.criteria.tables import CriteriaSet, SetState
from models.elections.actions.election import record_elected_term
from models.honours.actions.honours import record_award_refusal
from models.honours.queries.honours import proposal_for
from models.people.access import Actor
from models.people.actions.consent import call_for_second_office
from models.people.refusals import ConsentNeeded, NotForYou, NotYourCluster
from models.people.rules.consent import ConsentKind
from models.people.rules.unit_change import UnitRequest
from models.released.year_start import carry_over
from models.scoring.access import period_for
from models.scoring.actions.cancelling import cancel_period
from models.scoring.actions.score_table.departures import set_unranked
from models.scoring.actions.sheets.proxy import Received
from models.scoring.tables import Period
from models.shared.refusals import Refusal
from models.shared.savepoint import open_savepoint
from models.voting.actions.corrections.comparison import keep_decisions, list_office_clusters
from models.voting.actions.corrections.named_requests import take_ranking_step
from models.voting.queries.decisions import replaces_result
from models.voting.queries.voted_criteria import _keeps_previous_table, is_rejected
from models.voting.refusals import DecisionDiffers
from models.voting.rules.ranking_steps import RankingStep
from models.voting.rules.score_motion import CHANGE
from models.voting.tables import Motion, MotionState

T = TypeVar("T")
Days = tuple[date, date]
Entry = tuple[int, int]


def _make(
    session: Session,
    me: Actor,
    now: datetime,
    work: Callable[[], T],
    kind: ConsentKind,
    asked: Mapping[str, Any],
) -> T:
    """Do the work, or raise ConsentNeeded with what `grant_request` needs to do it later."""
    try:
        return keep_decisions(session, me, list_office_clusters(me), now, work)
    except DecisionDiffers as refusal:
        details = {**refusal.differences[0], **asked, "differences": refusal.differences}
        raise call_for_second_office(me, refusal.cluster_id, kind, details) from None


def _try(session: Session, guarded: Callable[[], object]) -> None:
    """Refuse as a guard did, and change nothing. Other refusals are left to the action."""
    try:
        with open_savepoint(session) as savepoint:
            guarded()
            savepoint.undo()
    except Refusal as refusal:
        if isinstance(refusal, ConsentNeeded | NotForYou | NotYourCluster):
            raise


def adopt_criteria(
    session: Session, me: Actor, criteria_set_id: int, now: datetime, stamp: str = ""
) -> CriteriaSet:
    """Do `adopt_draft`; going against a vote or lowering the rule needs a second office."""
    work = partial(adopt_draft, session, me, criteria_set_id, now, stamp)
    return _make(session, me, now, work, ConsentKind.CRITERIA, {"set": criteria_set_id})


def begin_next_year(
    session: Session, me: Actor, cluster_id: int, year: int, shown: str, now: datetime
) -> None:
    """Do `carry_over`; a table that it would adopt is guarded as in `adopt_criteria`."""
    key = session, cluster_id, year
    draft = find_rejected_copy(*key) or newest_version(*key)
    work = partial(carry_over, session, me, cluster_id, year, shown, now)
    _make(session, me, now, work, ConsentKind.CRITERIA, {"set": draft.id if draft else 0})


def record_refused_honour(
    session: Session, me: Actor, proposal_id: int, why: str, now: datetime
) -> None:
    """Do `record_award_refusal`; for a voted honour it needs a second office."""
    work = partial(record_award_refusal, session, me, proposal_id, why, now)
    _make(session, me, now, work, ConsentKind.NOT_AWARDED, {"proposal": proposal_id, "why": why})


def record_chosen_term(
    session: Session, me: Actor, motion_id: int, days: Days, now: datetime, *, shorten: bool
) -> bool:
    """Do `record_elected_term`; days that curtail an elected term need a second office."""
    work = partial(record_elected_term, session, me, motion_id, days, now, shorten=shorten)
    asked = {"motion": motion_id, "days": [day.isoformat() for day in days]}
    return _make(session, me, now, work, ConsentKind.TERM, asked)


def cancel_scoring(session: Session, me: Actor, period_id: int, now: datetime) -> None:
    """Do `cancel_period`; setting other units' answers aside needs a second office."""
    work = partial(cancel_period, session, me, period_id, now)
    _make(session, me, now, work, ConsentKind.PERIOD, {})


def _take_step(session: Session, me: Actor, now: datetime, **asked: object) -> None:
    work = partial(take_ranking_step, session, me, asked, now)
    _make(session, me, now, work, ConsentKind.RANKING, asked)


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
    """Do `record_ineligibility` or `lift_ineligibility`, behind the comparison."""
    step = RankingStep.LIFT_GROUND if is_lifted else RankingStep.RECORD_GROUND
    _take_step(session, me, now, step=step, period=period_id, unit=unit_id, ground=ground, why=why)


def enter_paper_sheet(
    session: Session, me: Actor, sheet_id: int, received: Received, seen: int, now: datetime
) -> None:
    """Do `enter_sheet`, behind the comparison."""
    step = RankingStep.ENTER_SHEET
    sheet = received.to_json()
    _take_step(session, me, now, step=step, received=sheet, sheets=[sheet_id], seen=[seen])


def remove_paper_sheet(
    session: Session, me: Actor, sheet_id: int, seen: int, now: datetime
) -> None:
    """Do `remove_entry`, behind the comparison."""
    _take_step(session, me, now, step=RankingStep.REMOVE_SHEET, sheets=[sheet_id], seen=[seen])


def move_paper_sheet(
    session: Session, me: Actor, source: Entry, target: Entry, now: datetime
) -> None:
    """Do `move_entry`, behind the comparison."""
    sheets, seen = map(list, zip(source, target, strict=True))
    _take_step(session, me, now, step=RankingStep.MOVE_SHEET, sheets=sheets, seen=seen)


def guard_criteria(session: Session, me: Actor, criteria_set_id: int, now: datetime) -> None:
    """Refuse as `adopt_criteria` would."""
    _try(session, partial(adopt_criteria, session, me, criteria_set_id, now))


def guard_award_refusal(session: Session, me: Actor, proposal_id: int, why: str) -> None:
    """Refuse as `record_refused_honour` would."""
    at = proposal_for(session, me, proposal_id).at  # nothing is kept, so any time will do
    _try(session, partial(record_refused_honour, session, me, proposal_id, why, at))


def guard_term(session: Session, me: Actor, motion_id: int, days: Days, now: datetime) -> None:
    """Refuse as `record_chosen_term` would."""
    _try(session, partial(record_chosen_term, session, me, motion_id, days, now, shorten=True))


def guard_answers(session: Session, me: Actor, period_id: int) -> None:
    """Refuse as `cancel_scoring` would."""
    at = period_for(session, me, period_id).opened_at
    _try(session, partial(cancel_scoring, session, me, period_id, at))


def guard_ranking(
    session: Session,
    me: Actor,
    period: Period,  # noqa: ARG001 - a released parameter
    attempt: Callable[[], None],
    asked: Mapping[str, Any],
    now: datetime,
) -> None:
    """Demand a second office for a step that favours the actor's unit, or alters a voted item."""
    _try(session, partial(_make, session, me, now, attempt, ConsentKind.RANKING, asked))


def guard_unranking(
    session: Session, me: Actor, cluster_id: int, request: UnitRequest, now: datetime
) -> None:
    """Demand a second office if units that leave without a rank lift the actor's."""
    attempt = partial(set_unranked, session, me, cluster_id, request.leaving, now, unranked=True)
    asked = {"step": RankingStep.UNRANK, "request": request.to_json()}
    _try(session, partial(_make, session, me, now, attempt, ConsentKind.RANKING, asked))


def find_rejected_copy(session: Session, cluster_id: int, year: int) -> CriteriaSet | None:
    """Find the draft that keeps the earlier year's table, if the units have rejected it."""
    drafts = select(CriteriaSet).filter_by(cluster_id=cluster_id, year=year, state=SetState.DRAFT)
    for draft in session.exec(drafts.order_by(col(CriteriaSet.version).desc())).all():
        if is_rejected(session, draft) and _keeps_previous_table(session, draft):
            return draft
    return None


def overrules_points(session: Session, motion: Motion) -> bool:
    """Tell whether an open vote would change points that are locked, or were voted on before."""
    is_open_change = CHANGE in motion.subject and motion.state is MotionState.OPEN
    return is_open_change and replaces_result(session, motion, date.min)
