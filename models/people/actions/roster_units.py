"""Units of a roster that are known already: renamed, or those of another cluster, too."""

from dataclasses import dataclass
from datetime import date

from sqlmodel import Session, col, select

from models.people.queries.members import codes_of, member_units
from models.people.rules.roster import Roster, UnitEntry
from models.people.tables import Cluster, Membership, Unit, UnitName


@dataclass(frozen=True, slots=True)
class KnownUnit:
    """A unit that taking a roster would rename, or bring into a further cluster."""

    code: str
    name: str
    """What the file calls it."""
    before: str
    elsewhere: tuple[str, ...]
    """The codes of the other clusters that it belongs to: there it would be called so, too."""

    @property
    def is_renamed(self) -> bool:
        """Whether the file calls it otherwise than it is called now."""
        return self.name != self.before


def known_units(session: Session, roster: Roster) -> tuple[KnownUnit, ...]:
    """What taking the roster would mean for units that are there.

    Who: the operator. When: before `take_roster`. Does: looks.
    """
    entries = {each.code: each for each in roster.units}
    found = session.exec(select(Unit).where(col(Unit.code).in_(list(entries)))).all()
    told = []
    for unit in found:
        entry = entries[unit.code]
        here, elsewhere = _clusters(session, unit, entry, roster.cluster.code)
        before = session.exec(
            select(UnitName.name)
            .where(UnitName.unit_id == unit.id)
            .order_by(col(UnitName.from_on).desc())
        ).first()
        known = KnownUnit(unit.code, entry.name, before or "", elsewhere)
        if known.is_renamed or (elsewhere and not here):
            told.append(known)
    return tuple(told)


def units_left_out(session: Session, roster: Roster, today: date) -> tuple[tuple[str, str], ...]:
    """Code and name of the members that the roster does not name: they stay members.

    Who: the operator. When: before `take_roster`. Does: looks.
    """
    cluster = session.exec(select(Cluster).where(Cluster.code == roster.cluster.code)).first()
    if cluster is None:
        return ()
    members = member_units(session, cluster.id or 0, today)
    codes = codes_of(session, [each.unit_id for each in members])
    named = {each.code for each in roster.units}
    return tuple(
        (codes[each.unit_id], each.name) for each in members if codes[each.unit_id] not in named
    )


def _clusters(
    session: Session, unit: Unit, entry: UnitEntry, own: str
) -> tuple[bool, tuple[str, ...]]:
    """Whether the unit is or was in this cluster; and the others that it is in."""
    rows = session.exec(
        select(Cluster.code, Membership)
        .join(Membership, col(Membership.cluster_id) == Cluster.id)
        .where(Membership.unit_id == unit.id)
        .order_by(col(Cluster.code))
    ).all()
    others = [
        code
        for code, each in rows
        if code != own and (each.to_on is None or each.to_on >= entry.start)
    ]
    return any(code == own for code, _ in rows), tuple(dict.fromkeys(others))
