"""Carry out a confirmed request that names its action, as 0.6.0 stored them and scripts make them.

A request of a screen names the screen's handler instead (`ConsentKind.DECISION`).
"""

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from sqlmodel import Session

from models.criteria.actions import adopt_draft
from models.elections.actions.election import record_elected_term
from models.honours.actions.honours import record_award_refusal
from models.people.access import Actor
from models.people.refusals import RequestOutdated
from models.people.rules.consent import ConsentKind
from models.people.rules.unit_change import UnitRequest
from models.people.tables import ConsentRequest
from models.scoring.access import lock_period_with_right
from models.scoring.actions.cancelling import cancel_period
from models.scoring.actions.score_table.review import lift_ineligibility, record_ineligibility
from models.scoring.actions.sheets import proxy
from models.scoring.rules.stages import Stage
from models.voting.actions.corrections.decision_guard import log_second_office
from models.voting.actions.units.membership import change_units, lock_unit_changes
from models.voting.rules.ranking_steps import RankingStep


def make_named_change(
    session: Session, asker: Actor, request: ConsentRequest, now: datetime
) -> None:
    """Run a request's action in its asker's name. Refuses: RequestOutdated, and as that action."""
    details = request.details
    match request.kind:
        case ConsentKind.CRITERIA:
            adopt_draft(session, asker, details["set"], now, details["stamp"])
            log_second_office(session, request, f"criteria:{details['set']}", now)
        case ConsentKind.PERIOD:
            cancel_period(session, asker, details["period"], now)
            log_second_office(session, request, f"period:{details['period']}", now)
        case ConsentKind.RANKING:
            _change_ranking(session, asker, request, now)
        case ConsentKind.NOT_AWARDED:
            record_award_refusal(session, asker, details["proposal"], details["why"], now)
        case ConsentKind.TERM:
            first, last = map(date.fromisoformat, details["days"])
            is_new = record_elected_term(
                session, asker, details["motion"], (first, last), now, shorten=True
            )
            if not is_new:
                raise RequestOutdated


def _change_ranking(session: Session, asker: Actor, request: ConsentRequest, now: datetime) -> None:
    details = request.details
    cluster_id = request.cluster_id
    is_leaving = details["step"] == RankingStep.UNRANK
    if is_leaving:
        lock_unit_changes(session, cluster_id)  # this lock comes before a period's
    period = lock_period_with_right(session, asker, details["period"], None)
    # The effect that was shown holds only for the table on which it was worked out.
    if (period.stage, period.version) != (Stage.REVIEW, details["version"]):
        raise RequestOutdated
    if is_leaving:
        change = UnitRequest.deserialize(details["request"])
        change_units(session, asker, cluster_id, change, now, request)
    else:
        take_ranking_step(session, asker, details, now)
    log_second_office(session, request, f"period:{period.id}", now)


def take_ranking_step(session: Session, me: Actor, asked: Mapping[str, Any], now: datetime) -> None:
    """Change a ground or a paper sheet as `asked` says."""
    step = RankingStep(asked["step"])
    if step in (RankingStep.RECORD_GROUND, RankingStep.LIFT_GROUND):
        act = lift_ineligibility if step is RankingStep.LIFT_GROUND else record_ineligibility
        act(session, me, asked["period"], asked["unit"], asked["ground"], asked["why"], now)
        return
    entries = list(zip(asked["sheets"], asked["seen"], strict=True))
    sheet_id, seen = entries[0]
    if step is RankingStep.ENTER_SHEET:
        received = proxy.Received.deserialize(asked["received"])
        proxy.enter_sheet(session, me, sheet_id, received, seen, now)
    elif step is RankingStep.REMOVE_SHEET:
        proxy.remove_entry(session, me, sheet_id, seen, now)
    else:
        proxy.move_entry(session, me, entries[0], entries[1], now)
