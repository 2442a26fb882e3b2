"""Derive who still has to answer a request for consent, so that they are reminded of it.

Home and the list of duties show the requests themselves, so these duties are on no list.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime

from sqlmodel import Session, col, select

from models.people.queries.consent import (
    compute_answer_deadline,
    compute_lapse_time,
    is_waiting,
    list_people_to_ask,
)
from models.people.queries.members import list_representatives
from models.people.rules.consent import ConsentState
from models.people.tables import ConsentRequest
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind


def list_awaited_consents(
    session: Session, cluster_ids: Sequence[int], now: datetime
) -> list[Duty]:
    """List one duty for each waiting request and each person who is asked to answer it."""
    return make_consent_duties(session, list_waiting_requests(session, cluster_ids, now), now)


def list_waiting_requests(
    session: Session, cluster_ids: Sequence[int], now: datetime
) -> list[ConsentRequest]:
    """List these clusters' requests that can still be answered, the oldest first."""
    query = select(ConsentRequest).where(
        col(ConsentRequest.cluster_id).in_(cluster_ids),
        ConsentRequest.state == ConsentState.WAITING,
    )
    requests = session.exec(query.order_by(col(ConsentRequest.id))).all()
    return [request for request in requests if is_waiting(session, request, now)]


def make_consent_duties(
    session: Session, requests: Sequence[ConsentRequest], now: datetime
) -> list[Duty]:
    """Make one duty for each of these requests and each person who is asked to answer it."""
    return [duty for request in requests for duty in _make_duties(session, request, now)]


def _make_duties(session: Session, request: ConsentRequest, now: datetime) -> Iterator[Duty]:
    today = get_local_date(now)
    lapses_at = compute_lapse_time(request)
    due_at = compute_answer_deadline(request)
    if lapses_at and now > due_at:  # other units have only just been asked, and are not late
        due_at = lapses_at

    units = {
        speaker.person_id: speaker.unit_id
        for speaker in list_representatives(session, request.cluster_id, today)
        if speaker.unit_id
    }
    for person_id in sorted(list_people_to_ask(session, request, today)):
        yield Duty(
            kind=DutyKind.ANSWER,
            thing=f"consent:{request.id}",
            ref=f"{request.id}:{person_id}",
            cluster_id=request.cluster_id,
            unit_id=units[person_id],
            due_at=due_at,
            until=lapses_at,
            about={"what": "consent", "request": request.id, "change": request.kind.value},
            since=request.at,
            person_id=person_id,
        )
