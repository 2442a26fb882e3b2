"""Carry out a change of seats or the correction of a vote once it has the consent that it needs."""

from datetime import datetime

from sqlmodel import Session

from models.people import access
from models.people.access import Actor
from models.people.actions.consent import record_consent
from models.people.actions.joining import admit_waiting_account
from models.people.actions.mandates import end_mandate
from models.people.actions.person_moves import move_person
from models.people.refusals import ConsentNeeded, NotForYou, NotYourCluster, RequestOutdated
from models.people.rules.consent import ANSWER_DAYS, ConsentKind
from models.people.rules.unit_change import UnitRequest
from models.people.tables import ConsentRequest, Mandate
from models.scoring.actions.stage_changes import confirm_reopening
from models.shared.dates import compute_working_day_end, get_local_date
from models.voting.actions.agenda import appoint_proxy
from models.voting.actions.corrections.cancelling import cancel_votes, withdraw_honour
from models.voting.actions.corrections.table_corrections import confirm_correction
from models.voting.actions.units.membership import change_units
from models.voting.actions.units.trial_reset import restart_cluster
from models.voting.actions.voters.late_voters import admit_late_voter
from models.voting.actions.voters.past_votes import notify_of_past_votes
from models.voting.queries.rolls.leaving_voters import require_predecessor_voted


def grant_request(
    session: Session, me: Actor | None, request_id: int, now: datetime
) -> ConsentRequest | None:
    """Agree to a request, and make its change if nobody else has to.

    Who: somebody of the unit or of a second office; the operator (`me` is none). When: the request
    waits. Does: runs the action in the asker's name, with all its checks. A screen's request is
    returned instead, for the caller to repeat. Refuses: NotYourCluster, NotYoursToConfirm,
    RequestOver, RequestOutdated, and what that action refuses.
    """
    request = record_consent(session, me, request_id, now)
    if request is None or request.kind is ConsentKind.DECISION:
        return request
    try:
        _carry_out(session, me, request, now)
    except ConsentNeeded, NotForYou, NotYourCluster:
        raise RequestOutdated from None  # another unit has a say by now, or the asker has none
    return None


def _carry_out(session: Session, me: Actor | None, request: ConsentRequest, now: datetime) -> None:
    today = get_local_date(now)
    details = request.details
    mandate_id = request.mandate_id or 0
    asker = access.load_actor(session, request.asked_by, today)
    match request.kind:
        case ConsentKind.TAKE:
            require_predecessor_voted(session, details["invitation"], now)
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
            change = UnitRequest.deserialize(details)
            change_units(session, asker, request.cluster_id, change, now, request)
        case ConsentKind.RESTART:
            restart_cluster(session, asker, request.cluster_id, now, request)
        case _:
            _change_decision(session, asker, me or asker, request, now)


def _change_decision(
    session: Session, asker: Actor, confirmer: Actor, request: ConsentRequest, now: datetime
) -> None:
    details = request.details
    match request.kind:
        case ConsentKind.CANCEL:
            cancel_votes(session, asker, details["motions"], details["why"], now, request)
        case ConsentKind.WITHDRAW:
            withdraw_honour(session, asker, details["proposal"], details["why"], now, request)
        case ConsentKind.CORRECTION if details["points_of"]:
            confirm_correction(session, confirmer, details["period"], details["reopening"], now)
        case ConsentKind.CORRECTION:
            until = compute_working_day_end(now, ANSWER_DAYS)
            confirm_reopening(session, confirmer, details["period"], until, now)
