"""Make the start and the end of a seat known: to the unit, to its holder, and in the record.

This module writes to the record against the order of the layers, so that no caller can change a
voter without recording it.
"""

from dataclasses import dataclass
from datetime import date, datetime, timedelta

from sqlmodel import Session, select

from models.people import access
from models.people.outbox import enqueue_letters
from models.people.queries.consent import find_admin_arrivals, is_administrator, list_past_holders
from models.people.queries.members import (
    list_joined_people,
    list_office_people,
    list_representatives,
)
from models.people.queries.year_kind import load_year_kind
from models.people.tables import ConsentRequest, Mandate, Role, Unit, has_account
from models.record.actions import append_entry
from models.shared.dates import get_local_date

JOININGS_GATHERED = 4 * 3600
"""The seconds for which mail and Zalo gather the news of who has joined."""


@dataclass(frozen=True, slots=True)
class Cause:
    """When a seat changes, who changes it (None for the operator), and with whose consent."""

    now: datetime
    by: int | None = None
    consent: ConsentRequest | None = None


def has_joined(session: Session, person_id: int) -> bool:
    """Return whether a person has an account."""
    return bool(session.exec(select(has_account(person_id))).one())


def announce_start(
    session: Session, mandate: Mandate, cause: Cause, former: int | None = None
) -> None:
    """Tell a unit that somebody now speaks for it, perhaps in place of a `former` person.

    Who: the action that seated them. Does: writes to the unit's other people, and to the head if
    the unit arranged it; records a new voter unless it is the unit's first.
    """
    if not has_joined(session, mandate.person_id):
        return
    day = max(mandate.from_on, get_local_date(cause.now))
    _tell_unit(session, mandate, cause, day, came=mandate.person_id, left=former)
    if _carries_vote(session, mandate, day) and (former or _had_other_leader(session, mandate)):
        how = "replaced" if former else "seated"
        record_voter(session, mandate.cluster_id, mandate.unit_id or 0, how, day, cause)


def announce_admin_codes(
    session: Session, mandate: Mandate, invitation_id: int, cause: Cause
) -> None:
    """Tell the head who has come in by a code of the desk or an administrator.

    Who: the action that seated the mandate's holder. Does: writes to the head's people; if the
    holder is the first of them, writes to her about all who came that way before.
    """
    cluster_id = mandate.cluster_id
    holder = mandate.person_id
    today = get_local_date(cause.now)
    heads = list_office_people(session, cluster_id, today)
    if heads == [holder]:
        earlier = find_admin_arrivals(session, cluster_id).keys() - {holder}
        people = list_representatives(session, cluster_id, today)
        mandates = [speaker.mandate_id for speaker in people if speaker.person_id in earlier]
        key = f"before:{cluster_id}"
    else:
        heads = [person_id for person_id in heads if person_id != holder]
        mandates = [mandate.id] if is_administrator(session, cause.by) else []
        key = str(invitation_id)
    if mandates:
        enqueue_letters(
            session,
            cause.now,
            "admin-code-used",
            key,
            heads,
            cluster=cluster_id,
            mandates=mandates,
            notify_within=JOININGS_GATHERED,
        )


def announce_end(session: Session, mandate: Mandate, cause: Cause, *, moved: bool = False) -> None:
    """Tell a unit, and the holder unless they only `moved`, that a seat has its last day.

    Who: the action that ended it. Does: writes to them; records the loss of a voter.
    """
    today = get_local_date(cause.now)
    day = max((mandate.to_on or today) + timedelta(days=1), today)
    _tell_unit(session, mandate, cause, day, came=None, left=mandate.person_id)
    if not has_joined(session, mandate.person_id):
        return
    if not moved:
        notify_holder_of_end(session, mandate, cause, day)
    if _carries_vote(session, mandate, day):
        record_voter(session, mandate.cluster_id, mandate.unit_id or 0, "ended", day, cause)


def notify_holder_of_end(session: Session, mandate: Mandate, cause: Cause, day: date) -> None:
    """Write to a mandate's holder that it is theirs no more from `day` on."""
    facts = _describe_seat(mandate, cause, day)
    key = f"{mandate.id}:{cause.now:%y%m%d%H%M%S}"
    enqueue_letters(session, cause.now, "seat-ended", key, [mandate.person_id], **facts)


def record_voter(
    session: Session, cluster_id: int, unit_id: int, how: str, day: date, cause: Cause
) -> None:
    """Add a change of a unit's voter to the record of today's year, naming nobody."""
    today = get_local_date(cause.now)
    unasked = "none" if cause.by else "operator"
    facts = {
        "unit": session.get_one(Unit, unit_id).code,
        "how": how,
        "from": day.isoformat(),
        "consent": cause.consent.given_as if cause.consent else unasked,
    }
    actor = access.load_person_as_actor(session, cause.by, today) if cause.by else None
    year = load_year_kind(session, cluster_id).get_year(today)
    append_entry(session, cluster_id, year, "voter-changed", facts, cause.now, actor)


def _carries_vote(session: Session, mandate: Mandate, day: date) -> bool:
    """Return whether this is a leader's seat, and no longer-serving leader has joined."""
    return mandate.role == Role.LEADER and not any(
        speaker.role == Role.LEADER and speaker.joined and speaker.mandate_id < (mandate.id)
        for speaker in list_representatives(
            session, mandate.cluster_id, day, unit_id=mandate.unit_id
        )
    )


def _had_other_leader(session: Session, mandate: Mandate) -> bool:
    return any(
        (unit_id, role) == (mandate.unit_id, Role.LEADER) and person_id != mandate.person_id
        for unit_id, role, person_id in list_past_holders(session, mandate.cluster_id)
    )


def _tell_unit(
    session: Session, mandate: Mandate, cause: Cause, day: date, came: int | None, left: int | None
) -> None:
    if mandate.unit_id is None:
        return
    now = cause.now
    people = list_joined_people(
        session, mandate.cluster_id, get_local_date(now), unit_id=mandate.unit_id
    )
    if _is_arranged_by_unit(session, mandate, cause) and has_joined(session, mandate.person_id):
        people += list_office_people(session, mandate.cluster_id, get_local_date(now))
    told = sorted(set(people).difference((came, left, cause.by)))
    facts = _describe_seat(mandate, cause, day) | {"came": came, "left": left}
    enqueue_letters(
        session, now, "seat-changed", f"{mandate.id}:{came}:{now:%y%m%d%H%M%S}", told, **facts
    )


def _is_arranged_by_unit(session: Session, mandate: Mandate, cause: Cause) -> bool:
    return any(
        unit_id == mandate.unit_id and person_id == cause.by
        for unit_id, _, person_id in list_past_holders(session, mandate.cluster_id)
    )


def _describe_seat(mandate: Mandate, cause: Cause, day: date) -> dict[str, object]:
    return {
        "mandate": mandate.id,
        "cluster": mandate.cluster_id,
        "day": day.isoformat(),
        "by": cause.by,
        "request": cause.consent.id if cause.consent else None,
    }
