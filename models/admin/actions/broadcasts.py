"""Give clusters a criteria table, a conference date or a notice.

Until somebody of the head's unit has joined, a table or a date takes effect at once. From then on
the cluster decides for itself, and its head gets an offer.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import Enum, auto
from typing import Any

from sqlmodel import Session, col, select

from models.admin.actions.clusters import lock_administration, make_stand_in_head
from models.admin.queries.clusters import has_head_joined
from models.admin.refusals import ConferenceOfOtherYear
from models.criteria.actions import add_offered_version, adopt_version
from models.criteria.tables import SetState
from models.meetings.actions.review_deadlines import (
    adopt_schedule,
    propose_schedule,
)
from models.people.outbox import enqueue_daytime_letters, invalidate_screens
from models.people.queries.delivery_settings import list_notification_delays
from models.people.queries.members import list_joined_people, list_office_people
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.shared.topic_names import make_cluster_topic
from models.year.actions.calendar import list_step_changes, move_step
from models.year.queries.beginning import load_beginning
from models.year.queries.calendar import load_year_calendar
from models.year.queries.open_conferences import YearConference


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
    if not people:
        return OfferOutcome.NOBODY
    return Delivery(len(set(people)), tuple(list_notification_delays(session, people, now)))


def offer_criteria(
    session: Session, cluster_id: int, data: Mapping[str, Any], now: datetime
) -> Result:
    """Add a valid criteria table as a draft, then adopt it or offer it to the head."""
    by = lock_administration(session)
    row = add_offered_version(session, cluster_id, data, now)
    if row.state is not SetState.DRAFT:
        return OfferOutcome.KNOWN
    invalidate_screens(session, make_cluster_topic(cluster_id))
    if not has_head_joined(session, cluster_id, get_local_date(now)):
        adopt_version(session, row, now, by)
        return OfferOutcome.APPLIED
    heads = list_office_people(session, cluster_id, get_local_date(now))
    enqueue_daytime_letters(session, now, "criteria-offered", str(row.id), heads, set=row.id)
    return _describe_delivery(session, heads, now)


def offer_date(
    session: Session, cluster_id: int, conference: YearConference, at: datetime, now: datetime
) -> Result:
    """Date a conference, a review's with the usual deadlines, or suggest the date to the head.

    Raises ConferenceOfOtherYear, and what `adopt_schedule` and `move_step` raise.
    """
    me = make_stand_in_head(session, cluster_id)
    if has_head_joined(session, cluster_id, get_local_date(now)):
        return _suggest_date(session, cluster_id, conference, at, now)
    year = conference.year
    if year < load_beginning(session, cluster_id).year:
        raise ConferenceOfOtherYear(year)

    if code := conference.code:
        proposal = propose_schedule(session, me, cluster_id, code, at, now, year=year)
        adopt_schedule(session, me, cluster_id, code, at, proposal.fingerprint, now, year=year)
    else:
        calendar = load_year_calendar(session, cluster_id, year, now)
        changes = list_step_changes(calendar, conference.step, at, now, along=False)
        move_step(session, me, cluster_id, year, conference.step, at, changes, now)
    return OfferOutcome.APPLIED


def _suggest_date(
    session: Session, cluster_id: int, conference: YearConference, at: datetime, now: datetime
) -> Result:
    heads = list_office_people(session, cluster_id, get_local_date(now))
    subject = {"cluster": cluster_id, "year": conference.year, "step": conference.step.value}
    for head in heads:
        newest = _find_newest_suggestion(session, head, subject)
        if newest and newest.params["at"] == at.isoformat():
            continue
        replaced_id = newest.id if newest else 0
        key = f"{cluster_id}:{conference.year}:{conference.step}:{at:%y%m%d%H%M}:{replaced_id}"
        enqueue_daytime_letters(
            session, now, "conference-offered", key, [head], **subject, at=at.isoformat()
        )
    return _describe_delivery(session, heads, now)


def _find_newest_suggestion(
    session: Session, person_id: int, subject: Mapping[str, object]
) -> Letter | None:
    """Find the last letter that has suggested a date for this conference to a person."""
    query = select(Letter).filter_by(person_id=person_id, kind="conference-offered")
    letters = session.exec(query.order_by(col(Letter.id).desc())).all()
    return next((letter for letter in letters if subject.items() <= letter.params.items()), None)


def send_notice(session: Session, cluster_id: int, text: str, key: str, now: datetime) -> Result:
    """Send a notice to all who have joined. One `key` reaches a person once across clusters."""
    by = lock_administration(session)
    people = list_joined_people(session, cluster_id, get_local_date(now))
    if enqueue_daytime_letters(session, now, "standing-notice", key, people, text=text):
        thing = f"cluster:{cluster_id}"
        write_audit_entry(
            session, now, "notice sent", thing, cluster_id=cluster_id, person_id=by, new=text
        )
    return _describe_delivery(session, people, now)
