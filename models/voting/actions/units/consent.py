"""Carry out a change of seats or the correction of a vote once it has the consent that it needs."""

from datetime import date, datetime

from sqlmodel import Session

from models.criteria.actions import adopt_draft
from models.elections.actions.election import record_elected_term
from models.honours.actions.honours import record_award_refusal
from models.people import access
from models.people.access import Actor
from models.people.actions.consent import record_consent
from models.people.actions.joining import admit_waiting_account
from models.people.actions.mandates import end_mandate
from models.people.actions.person_moves import move_person
from models.people.refusals import ConsentNeeded, NotForYou, NotYourCluster, RequestOutdated
from models.people.rules.consent import ConsentKind
from models.people.rules.unit_change import UnitRequest
from models.people.tables import ConsentRequest, Mandate
from models.scoring.access import lock_period_with_right
from models.scoring.actions.cancelling import cancel_period
from models.scoring.rules.stages import Stage
from models.shared.dates import local_date
from models.voting.actions.agenda import appoint_proxy
from models.voting.actions.corrections.cancelling import cancel_votes, withdraw_honour
from models.voting.actions.corrections.decision_guard import log_second_office
from models.voting.actions.corrections.guarded_changes import take_ranking_step
from models.voting.actions.units.membership import change_units, lock_unit_changes
from models.voting.actions.units.trial_reset import restart_cluster
from models.voting.actions.voters.late_voters import admit_late_voter
from models.voting.actions.voters.past_votes import notify_of_past_votes
from models.voting.rules.ranking_steps import RankingStep


def give_consent(session: Session, me: Actor | None, request_id: int, now: datetime) -> None:
    """Agree to a request, and make its change if nobody else has to.

    Who: somebody of the unit or of a second office; the operator (`me` is none). When: the request
    waits. Does: runs the action in the asker's name, with all its checks. Refuses: NotYourCluster,
    NotYoursToConfirm, RequestOver, RequestOutdated, and what that action refuses.
    """
    request = record_consent(session, me, request_id, now)
    if request is None:
        return
    try:
        _carry_out(session, request, now)
    except (ConsentNeeded, NotForYou, NotYourCluster):
        raise RequestOutdated from None  # another unit has a say by now, or the asker has none


def _carry_out(session: Session, request: ConsentRequest, now: datetime) -> None:
    today, details, mandate_id = local_date(now), request.details, request.mandate_id or 0
    asker = access.load_actor(session, request.asked_by, today)
    match request.kind:
        case ConsentKind.TAKE:
            admit_waiting_account(session, request, now)
            holder = session.get_one(Mandate, mandate_id).person_id
            admit_late_voter(session, request.cluster_id, holder, now)
            notify_of_past_votes(session, mandate_id, now)
        case ConsentKind.END:
            end_mandate(session, asker, mandate_id, now, today, request)
        case ConsentKind.MOVE:
            move_person(session, asker, mandate_id, details["unit"], now, today, request)
        case ConsentKind.PROXY:
            unit_id = request.units[0]
            appoint_proxy(
                session, asker, details["session"], unit_id, request.person_id, now, request
            )
        case ConsentKind.UNITS:
            change = UnitRequest.from_json(details)
            change_units(session, asker, request.cluster_id, change, now, request)
        case ConsentKind.RESTART:
            restart_cluster(session, asker, request.cluster_id, now, request)
        case _:
            _change_decision(session, asker, request, now)


def _change_decision(
    session: Session, asker: Actor, request: ConsentRequest, now: datetime
) -> None:
    details = request.details
    match request.kind:
        case ConsentKind.CANCEL:
            cancel_votes(session, asker, details["motions"], details["why"], now, request)
        case ConsentKind.WITHDRAW:
            withdraw_honour(session, asker, details["proposal"], details["why"], now, request)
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
    details, cluster_id = request.details, request.cluster_id
    is_leaving = details["step"] == RankingStep.UNRANK
    if is_leaving:
        lock_unit_changes(session, cluster_id)  # this lock comes before a period's
    period = lock_period_with_right(session, asker, details["period"], None)
    # The effect that was shown holds only for the table on which it was worked out.
    if (period.stage, period.version) != (Stage.REVIEW, details["version"]):
        raise RequestOutdated
    if is_leaving:
        change = UnitRequest.from_json(details["request"])
        change_units(session, asker, cluster_id, change, now, request)
    else:
        take_ranking_step(session, asker, details, now)
    log_second_office(session, request, f"period:{period.id}", now)
