"""Plan how a year's targets and outside bodies follow their items into another criteria table.

They belong to the year, so they move once, however many of its periods change their table.
"""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.criteria.queries import get_cached_table
from models.criteria.rules.parts import collect_item_codes, map_outside_bodies_to_codes
from models.criteria.rules.table import CriteriaTable, Item
from models.criteria.tables import CriteriaSet
from models.people.queries.members import map_unit_names
from models.people.tables import Charge, Target
from models.scoring.rules.item_matching import match_items, move_codes
from models.scoring.tables import Period
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.text import fold_text


@dataclass(frozen=True, slots=True)
class MovedAssignments:
    """A year's targets and outside bodies with the new table's codes, and what has no match."""

    targets: Mapping[int, Mapping[str, Decimal | None]]
    """Each unit's targets, by its id."""
    charges: Mapping[int, list[str]]
    """The codes that each outside body scores, by its unit's id."""
    lost_targets: tuple[Item, ...]
    lost_charges: tuple[Item, ...]

    @property
    def lost_codes(self) -> list[str]:
        """The old codes of the items whose targets or outside bodies have no match."""
        return [item.code for item in (*self.lost_targets, *self.lost_charges)]

    def get_targets(self, unit_id: int) -> Mapping[str, Decimal | None]:
        """Return a unit's targets in the new table."""
        return self.targets.get(unit_id, {})


def find_moved_table(session: Session, period: Period) -> CriteriaSet | None:
    """Return the table, later than the period's own, to which the year's assignments have moved."""
    later = _map_later_tables(session, session.get_one(CriteriaSet, period.criteria_set_id))
    moves = select(Audit.thing).where(
        col(Audit.thing).in_(later), Audit.verb == audit_verbs.ASSIGNMENTS_MOVED
    )
    thing = session.exec(moves.order_by(col(Audit.id).desc())).first()
    return session.get_one(CriteriaSet, later[thing]) if thing else None


def _map_later_tables(session: Session, criteria: CriteriaSet) -> dict[str, int]:
    """Map the audit log's names of a table's later versions to their ids."""
    later = select(CriteriaSet.id).where(
        CriteriaSet.cluster_id == criteria.cluster_id,
        CriteriaSet.year == criteria.year,
        CriteriaSet.version > criteria.version,
    )
    return {f"criteria:{set_id}": set_id for set_id in session.exec(later)}


def plan_assignments(
    session: Session, period: Period, criteria: CriteriaSet, matches: Mapping[str, str]
) -> MovedAssignments:
    """Plan the move to `criteria`; `matches` lead there from the period's own table."""
    own = session.get_one(CriteriaSet, period.criteria_set_id)
    assigned = find_moved_table(session, period) or own
    old = get_cached_table(session, assigned.id, assigned.content_hash).table
    new = get_cached_table(session, criteria.id, criteria.content_hash).table
    if assigned is not own:
        matches = match_items(old, new)

    of_year = {"cluster_id": period.cluster_id, "year": period.year}
    targets = session.exec(select(Target).filter_by(**of_year)).all()
    charges = session.exec(select(Charge).filter_by(**of_year)).all()
    reassigned = _list_reassigned_bodies(session, assigned) if charges else set()
    charges = [
        charge
        for charge in charges
        if charge.unit_id not in reassigned and not _is_named_by(session, charge, criteria)
    ]

    targeted = {target.code for target in targets}
    charged = collect_item_codes(old, {code for charge in charges for code in charge.codes})
    unmatched = [item for item in old.items if item.code not in matches]
    return MovedAssignments(
        targets=_move_targets(targets, old, matches),
        charges={x.unit_id: move_codes(x.codes, old, new, matches) for x in charges},
        lost_targets=tuple(item for item in unmatched if item.code in targeted),
        lost_charges=tuple(item for item in unmatched if item.code in charged),
    )


def _move_targets(
    targets: Sequence[Target], old: CriteriaTable, matches: Mapping[str, str]
) -> dict[int, dict[str, Decimal | None]]:
    """Give each target its item's new code. One for a code that the old table lacks stays."""
    moved: dict[int, dict[str, Decimal | None]] = {}
    for target in targets:
        own = moved.setdefault(target.unit_id, {})
        if target.code in matches:
            own[matches[target.code]] = target.value
        elif target.code not in old.by_code:
            own.setdefault(target.code, target.value)
    return moved


def _list_reassigned_bodies(session: Session, assigned: CriteriaSet) -> set[int | None]:
    """List the bodies that got their items after a later table's adoption, and so by its codes."""
    later = _map_later_tables(session, assigned)
    adoption = select(func.min(Audit.id)).where(
        col(Audit.thing).in_(later), Audit.verb == "adopted"
    )
    adoption_id = session.exec(adoption).one()
    if adoption_id is None:
        return set()
    charged = select(Audit.unit_id).filter_by(
        thing=f"cluster:{assigned.cluster_id}", verb="charged"
    )
    return set(session.exec(charged.where(Audit.id > adoption_id)))


def _is_named_by(session: Session, charge: Charge, criteria: CriteriaSet) -> bool:
    """Say whether a table names a body, whose items its adoption then sets."""
    names = map_outside_bodies_to_codes(json.loads(criteria.content))
    latest_name, _ = map_unit_names(session, [charge.unit_id], date.max)[charge.unit_id]
    return fold_text(latest_name) in map(fold_text, names)
