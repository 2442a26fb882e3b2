"""Name the outside bodies that score a part of the items, assign that part, and release them."""

import re
from collections.abc import Sequence
from datetime import date, datetime, timedelta

from sqlmodel import Session, col, select

from models.people.access import Actor, Right, require_right
from models.people.actions.audit_log import log_action
from models.people.actions.mandates import revoke_invitations, set_last_day
from models.people.actions.seat_notices import (
    Cause,
    announce_end,
)
from models.people.outbox import invalidate_screens, recheck_reminders
from models.people.queries.members import list_member_units, list_seated_bodies, map_unit_names
from models.people.refusals import MemberAlready
from models.people.rules.unit_change import shorten_name
from models.people.tables import (
    Charge,
    Cluster,
    Mandate,
    Role,
    Unit,
    UnitName,
    is_valid_on,
)
from models.shared.dates import get_local_date
from models.shared.text import clean_line, fold_text
from models.shared.topic_names import make_cluster_topic

CALLED_AT_MOST = 200
_BEGINNING = date(1900, 1, 1)


def name_body(
    session: Session, me: Actor | None, cluster_id: int, year: int, typed: str, now: datetime
) -> int:
    """Name an outside body that is to score a part of a year's items; return its unit's id.

    The head or the operator (`me` is None) does this. The body starts without items. One that has
    scored here before is reused, whatever its case and accents. Raises NotForYou, NotYourCluster,
    MemberAlready if a member has that name, and what `clean_line` raises.
    """
    if me is not None:
        require_right(me, cluster_id, Right.RUN)
    name = clean_line(" ".join(typed.split()), CALLED_AT_MOST)
    today = get_local_date(now)
    for unit in list_member_units(session, cluster_id, today):
        if fold_text(name) in (fold_text(unit.name), fold_text(unit.short_name)):
            raise MemberAlready(unit.name)
    unit_id = _find_known_body(session, cluster_id, name, today) or create_unit(
        session, cluster_id, name
    )
    if session.get(Charge, (cluster_id, year, unit_id)) is None:
        set_outside_body_items(session, me, cluster_id, year, unit_id, (), now)
    return unit_id


def _find_known_body(session: Session, cluster_id: int, name: str, today: date) -> int | None:
    """Find the id of the outside body with that name that scores or has scored here."""
    charged = session.exec(select(Charge.unit_id).where(Charge.cluster_id == cluster_id)).all()
    ids = {*charged, *list_seated_bodies(session, cluster_id)}
    names = map_unit_names(session, sorted(ids), today)
    return next(
        (unit_id for unit_id in sorted(names) if fold_text(names[unit_id][0]) == fold_text(name)),
        None,
    )


def create_unit(session: Session, cluster_id: int, name: str, short_name: str = "") -> int:
    """Create a unit with a free code made of its name; return its id. It is no member yet."""
    cluster = session.get_one(Cluster, cluster_id)
    sign = re.sub(r"[^a-z0-9]+", "-", f"{cluster.code} {fold_text(name)}")[:50].strip("-")
    taken = set(session.exec(select(Unit.code).where(col(Unit.code).startswith(sign))).all())
    code = next(
        code
        for code in (sign, *(f"{sign}-{at}" for at in range(2, len(taken) + 3)))
        if code not in taken
    )
    return insert_unit(session, code, name, short_name or shorten_name(name))


def insert_unit(session: Session, code: str, name: str, short_name: str) -> int:
    """Create a unit with one name and no membership, and return its id."""
    unit = Unit(code=code)
    session.add(unit)
    session.flush()  # its name needs the unit's id
    session.add(UnitName(unit_id=unit.id, from_on=_BEGINNING, name=name, short_name=short_name))
    return unit.id


def set_outside_body_items(
    session: Session,
    me: Actor | None,
    cluster_id: int,
    year: int,
    unit_id: int,
    codes: Sequence[str],
    now: datetime,
) -> bool:
    """Set the items that an outside body scores, and return whether that changed anything.

    Who: an action that has checked the right, or the operator. Does: stores the codes; the same
    again changes nothing.
    """
    row = session.get(Charge, (cluster_id, year, unit_id))
    if row is not None and row.codes == list(codes):
        return False
    old = row.codes if row is not None else None
    if row is None:
        row = Charge(cluster_id=cluster_id, year=year, unit_id=unit_id)
        session.add(row)
    row.codes = list(codes)
    _log_body_change(session, me, "charged", cluster_id, unit_id, now, old=old, new=row.codes)
    return True


def release_body(
    session: Session, me: Actor, cluster_id: int, year: int, unit_id: int, now: datetime
) -> None:
    """Take a body's part away from it, with the seats of its people; what it has scored stays.

    Who: the cluster's head. When: any time. Does: its items are the head's again. A second time
    changes nothing. Refuses: NotForYou, NotYourCluster.
    """
    require_right(me, cluster_id, Right.RUN)
    today = get_local_date(now)
    row = session.get(Charge, (cluster_id, year, unit_id))
    if row is not None:
        session.delete(row)
    seats = session.exec(
        select(Mandate).where(
            Mandate.cluster_id == cluster_id,
            Mandate.unit_id == unit_id,
            Mandate.role == Role.APPRAISER,
            is_valid_on(Mandate, today),
        )
    ).all()
    for seat in seats:
        revoke_invitations(session, me, seat.id, now)
        set_last_day(session, seat, today - timedelta(days=1))
    for seat in seats:
        announce_end(session, seat, Cause(now, me.person_id))
    if row is not None or seats:
        _log_body_change(session, me, "released", cluster_id, unit_id, now)


def _log_body_change(
    session: Session,
    me: Actor | None,
    verb: str,
    cluster_id: int,
    unit_id: int,
    now: datetime,
    **facts: object,
) -> None:
    thing = f"cluster:{cluster_id}"
    log_action(session, me, cluster_id, thing, verb, now, unit_id=unit_id, **facts)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat if me else None)
    recheck_reminders(session, cluster_id, now)
