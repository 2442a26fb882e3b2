"""Who has joined, and can no longer be reached in any way."""

from datetime import date, datetime, timedelta
from typing import Any

from sqlalchemy import ColumnElement, bindparam, case, func, or_
from sqlmodel import Session, col
from sqlmodel.sql.sqltypes import UTCDateTime

from models.people.queries.members import list_office_people, list_representatives
from models.people.tables import (
    Account,
    AddressProblem,
    Device,
    Mandate,
    NotificationAddress,
    Office,
    OfficeTerm,
    can_be_notified,
    has_account,
    holds_office_on,
    is_valid_on,
)
from models.shared.dates import compute_day_end
from models.shared.tables import CLUSTERS, TODAY, fetch_prepared, select_columns

BROWSER_COUNTS_FOR = timedelta(days=14)
"""Somebody whose chat refuses messages is still there if she has lately opened her page."""
_REFUSALS = (AddressProblem.GONE, AddressProblem.CLOSED)


def compute_activity_cutoff(today: date) -> datetime:
    """Return the value of `active_since` for the statements that use `LOST_HEADS`."""
    return compute_day_end(today - BROWSER_COUNTS_FOR)


def _is_lost(person_id: Any) -> ColumnElement[bool]:
    """Build the SQL condition that no chat, address or browser leads to a person who has joined.

    A browser that is idle counts as long as nothing has refused a message: some come once a year.
    """
    trouble = col(NotificationAddress.trouble)
    addresses = (
        select_columns(NotificationAddress.person_id)
        .where(col(NotificationAddress.person_id) == person_id)
        .where(col(NotificationAddress.address) != "")
        .correlate_except(NotificationAddress)
    )
    browsers = (
        select_columns(Device.token_hash)
        .where(col(Device.user_id) == Account.user_id, col(Device.until).is_(None))
        .correlate_except(Device)
    )
    is_refused = or_(
        has_account(person_id, col(Account.unreachable_at).is_not(None)),
        addresses.where(trouble.in_(_REFUSALS)).exists(),
    )
    is_recent = col(Device.seen_at) > bindparam("active_since", type_=UTCDateTime())
    return ~or_(
        can_be_notified(person_id),
        addresses.where(trouble.is_(None) | trouble.not_in(_REFUSALS)).exists(),
        has_account(person_id, browsers.where(is_recent).exists()),
        has_account(person_id, browsers.exists()) & ~is_refused,
    )


_HAS_JOINED = (
    col(Mandate.cluster_id).in_(CLUSTERS),
    is_valid_on(Mandate, TODAY),
    has_account(Mandate.person_id),
)
_LOST_PEOPLE = select_columns(Mandate.person_id).where(*_HAS_JOINED, _is_lost(Mandate.person_id))
LOST_HEADS = (
    select_columns(Mandate.cluster_id)
    .join(
        OfficeTerm,
        (col(OfficeTerm.cluster_id) == Mandate.cluster_id)
        & (col(OfficeTerm.unit_id) == Mandate.unit_id),
    )
    .where(*_HAS_JOINED, col(OfficeTerm.office) == Office.HEAD, holds_office_on(TODAY))
    .group_by(col(Mandate.cluster_id))
    .having(func.min(case((_is_lost(Mandate.person_id), 1), else_=0)) == 1)
    .correlate(None)
)
"""The clusters in whose head unit people have joined, and all of them are lost."""


def _make_arguments(cluster_id: int, today: date) -> dict[str, Any]:
    cutoff = compute_activity_cutoff(today)
    return {"clusters": [cluster_id], "today": today, "active_since": cutoff}


def list_lost_people(session: Session, cluster_id: int, today: date) -> set[int]:
    """List the ids of a cluster's people who have joined, and whom nothing reaches any more."""
    rows = fetch_prepared(session, _LOST_PEOPLE, **_make_arguments(cluster_id, today))
    return {row.person_id for row in rows}


def is_head_lost(session: Session, cluster_id: int, today: date) -> bool:
    """Say whether nothing reaches any of the people who have joined for the head's unit."""
    return bool(fetch_prepared(session, LOST_HEADS, **_make_arguments(cluster_id, today)))


def list_deputies_for_lost_head(
    session: Session, cluster_id: int, today: date, but: int | None = None
) -> list[int]:
    """List the deputy's people, `but` one, if the head's are lost; else nobody."""
    if not is_head_lost(session, cluster_id, today):
        return []
    deputies = list_office_people(session, cluster_id, today, Office.DEPUTY)
    return [person_id for person_id in deputies if person_id != but]


def list_head_or_deputy_people(
    session: Session, cluster_id: int, today: date, but: int | None = None
) -> list[int]:
    """List who, `but` one person, is told what the head should know.

    If her people are lost, the deputy's take their place. Without any, it waits for her return.
    """
    if deputies := list_deputies_for_lost_head(session, cluster_id, today, but):
        return deputies
    heads = list_office_people(session, cluster_id, today, Office.HEAD)
    return [person_id for person_id in heads if person_id != but]


def list_stand_ins(session: Session, cluster_id: int, today: date) -> list[int]:
    """List who can call for help for a lost head: the deputy's people, or else all units'."""
    lost = list_lost_people(session, cluster_id, today)
    deputies = set(list_office_people(session, cluster_id, today, Office.DEPUTY)) - lost
    people = list_representatives(session, cluster_id, today)
    members = {person.person_id for person in people if person.reachable and person.unit_id}
    return sorted(deputies or members - lost)
