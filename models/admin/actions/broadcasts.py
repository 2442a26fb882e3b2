"""Give clusters a criteria table, a conference date or a notice.

Until somebody of the head's unit has joined, a table or a date takes effect at once. From then on
the cluster decides for itself, and its head gets an offer.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from enum import Enum, auto
from typing import Any

from sqlmodel import Session

from models.admin.actions.clusters import ADMINISTRATOR, lock_administration
from models.admin.queries.clusters import has_head_joined
from models.admin.refusals import ConferenceOfOtherYear
from models.criteria.actions import add_version, adopt_version
from models.criteria.tables import SetState
from models.meetings.actions.review_deadlines import adopt_schedule, propose_schedule
from models.people.access import Actor, Seat
from models.people.outbox import enqueue_daytime_letters, invalidate_screens
from models.people.queries.delivery_settings import find_quiet_hours_ends
from models.people.queries.members import joined_people, member_units, office_people
from models.people.tables import Office, Role
from models.scoring.tables import PeriodCode
from models.shared.audit import write_audit_entry
from models.shared.dates import local_date
from models.shared.topic_names import cluster_topic
from models.year.actions.first_year import find_movable_year, move_first_year


class OfferOutcome(Enum):
    """The result of an offer in one cluster, when no message was sent."""

    APPLIED = auto()
    NOBODY = auto()
    """There is nobody to write to."""
    KNOWN = auto()
    """The cluster has adopted this very table before."""


@dataclass(frozen=True, slots=True)
class Delivery:
    """How many `people` get a message, and when it reaches those `delayed` by quiet hours."""

    people: int
    delayed: tuple[datetime, ...]


Result = OfferOutcome | Delivery


def _describe_delivery(session: Session, people: Sequence[int], now: datetime) -> Result:
    moments = find_quiet_hours_ends(session, people, now).values()
    if not moments:
        return OfferOutcome.NOBODY
    return Delivery(len(moments), tuple(at for at in moments if at > now))


def offer_criteria(
    session: Session, cluster_id: int, data: Mapping[str, Any], now: datetime
) -> Result:
    """Add a valid criteria table as a draft, then adopt it or offer it to the head."""
    by = lock_administration(session)
    row = add_version(session, cluster_id, data, now)
    if row.state is not SetState.DRAFT:
        return OfferOutcome.KNOWN
    invalidate_screens(session, cluster_topic(cluster_id))
    if not has_head_joined(session, cluster_id, local_date(now)):
        adopt_version(session, row, now, by)
        return OfferOutcome.APPLIED
    heads = office_people(session, cluster_id, local_date(now))
    enqueue_daytime_letters(session, now, "criteria-offered", str(row.id), heads, set=row.id)
    return _describe_delivery(session, heads, now)


def offer_conference(
    session: Session, cluster_id: int, code: PeriodCode, at: datetime, now: datetime
) -> Result:
    """Adopt the usual deadlines for a conference held `at`, or suggest the date to the head.

    Raises ConferenceOfOtherYear, and what `adopt_schedule` raises.
    """
    by = lock_administration(session)
    if not has_head_joined(session, cluster_id, local_date(now)):
        # The schedule's actions ask for the head's right. This seat exists for these calls only.
        seat = Seat(0, cluster_id, "", None, Role.OFFICER, frozenset({Office.HEAD}))
        me = Actor(by, ADMINISTRATOR, "vi", loud=False, seat=seat, seats=(seat,))
        proposal = propose_schedule(session, me, cluster_id, code, at, now)
        first_year = find_movable_year(session, cluster_id)
        if code is PeriodCode.YEAR_END and first_year and first_year != proposal.year:
            move_first_year(session, cluster_id, first_year, proposal.year, now)
        if not member_units(session, cluster_id, date(proposal.year, 12, 31)):
            raise ConferenceOfOtherYear(proposal.year)
        adopt_schedule(session, me, cluster_id, code, at, proposal.fingerprint, now)
        return OfferOutcome.APPLIED
    heads = office_people(session, cluster_id, local_date(now))
    key = f"{cluster_id}:{at:%y%m%d%H%M}"
    enqueue_daytime_letters(
        session,
        now,
        "conference-offered",
        key,
        heads,
        cluster=cluster_id,
        code=code.value,
        at=at.isoformat(),
    )
    return _describe_delivery(session, heads, now)


def send_notice(session: Session, cluster_id: int, text: str, key: str, now: datetime) -> Result:
    """Send a notice to all who have joined. One `key` reaches a person once across clusters."""
    by = lock_administration(session)
    people = joined_people(session, cluster_id, local_date(now))
    if enqueue_daytime_letters(session, now, "standing-notice", key, people, text=text):
        thing = f"cluster:{cluster_id}"
        write_audit_entry(
            session, now, "notice sent", thing, cluster_id=cluster_id, person_id=by, new=text
        )
    return _describe_delivery(session, people, now)
