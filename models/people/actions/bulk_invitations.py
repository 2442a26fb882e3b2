"""Codes for many people at once: the operator hands them out for whole clusters."""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from random import Random

from sqlmodel import Session

from models.people.actions.mandates import add_missing_seats, create_invitation, revoke_invitations
from models.people.queries.logins import map_unused_code_expiries
from models.people.queries.members import (
    MemberUnit,
    Speaker,
    list_member_units,
    list_representatives,
    map_unit_names,
)
from models.people.rules.invitation_expiry import VALID_FOR
from models.people.tables import Cluster, Office, Role
from models.shared.dates import get_local_date


@dataclass(frozen=True, slots=True)
class InvitedPerson:
    """A person and their new invitation code. `unit` is None for an observer."""

    cluster_code: str
    cluster_name: str
    locale: str
    """The cluster's language, in which the invitation is written."""
    speaker: Speaker
    unit: MemberUnit | None
    code: str = field(repr=False)
    until: datetime

    @property
    def place(self) -> str:
        """The unit's name; empty for an observer."""
        return self.unit.name if self.unit else ""


@dataclass(frozen=True, slots=True)
class Whom:
    """A filter for whom to invite; by default, everybody in the cluster who has not joined."""

    heads: bool = False
    """Only the people of the unit that heads the cluster."""
    joined: bool = False
    """Also those who have joined."""
    without_code: bool = False
    """Only people who have no valid code."""
    unit: str = ""
    """Only units whose name contains this text."""


def add_seats_to_invite(
    session: Session,
    cluster: Cluster,
    whom: Whom,
    unnamed: Callable[[MemberUnit], str],
    now: datetime,
) -> None:
    """Give a seat to each unit that `whom` selects and that has none. The operator does this."""
    units = list_member_units(session, cluster.id, get_local_date(now))
    meant = [unit for unit in units if _is_unit_meant(whom, unit)]
    add_missing_seats(session, None, cluster.id, meant, unnamed, now)


def invite_people(
    session: Session,
    cluster: Cluster,
    whom: Whom,
    now: datetime,
    rng: Random,
    valid_for: timedelta = VALID_FOR,
    *,
    end_others: bool = False,
) -> tuple[InvitedPerson, ...]:
    """Make an invitation code for each person whom `whom` selects, unit by unit.

    The operator does this. Earlier codes stay valid unless `end_others` is set.
    """
    today = get_local_date(now)
    cluster_id = cluster.id
    units = {unit.unit_id: unit for unit in list_member_units(session, cluster_id, today)}
    order = {unit_id: place for place, unit_id in enumerate(units)}
    out = map_unused_code_expiries(session, cluster_id, now)
    all_speakers = list_representatives(session, cluster_id, today, outside=True)
    bodies = sorted(
        {
            speaker.unit_id
            for speaker in all_speakers
            if speaker.role == Role.APPRAISER and speaker.unit_id
        }
    )
    for unit_id, names in map_unit_names(session, bodies, today).items():
        units[unit_id] = MemberUnit(unit_id, *names, frozenset())
    people = sorted(all_speakers, key=lambda speaker: order.get(speaker.unit_id or 0, len(order)))
    made = []
    for speaker in people:
        unit = units.get(speaker.unit_id or 0)
        if not _is_meant(whom, speaker, unit, has_code=speaker.mandate_id in out):
            continue
        if end_others:
            revoke_invitations(session, None, speaker.mandate_id, now)
        code = create_invitation(session, None, speaker.mandate_id, now, rng, valid_for)
        made.append(
            InvitedPerson(
                cluster_code=cluster.code,
                cluster_name=cluster.name,
                locale=cluster.locale,
                speaker=speaker,
                unit=unit,
                code=code,
                until=now + valid_for,
            )
        )
    return tuple(made)


def _is_meant(whom: Whom, speaker: Speaker, unit: MemberUnit | None, *, has_code: bool) -> bool:
    if (speaker.joined and not whom.joined) or (has_code and whom.without_code):
        return False
    return _is_unit_meant(whom, unit)


def _is_unit_meant(whom: Whom, unit: MemberUnit | None) -> bool:
    if whom.heads and (unit is None or Office.HEAD not in unit.offices):
        return False
    return whom.unit.casefold() in (unit.name if unit else "").casefold()
