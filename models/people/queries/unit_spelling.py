"""Check a corrected spelling of a unit's name against the names of the cluster's other units."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor, Right
from models.people.queries.members import map_unit_names
from models.people.queries.unit_changes import list_other_clusters, load_memberships
from models.people.refusals import NotASpelling, NotYourCluster, UnitIsShared
from models.people.rules.unit_change import read_unit_names
from models.people.rules.unit_spelling import find_lookalike, respell_short_name
from models.people.tables import Mandate, UnitName
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.text import is_placeholder_name

RESPELLED = "unit-respelled"
"""The verb in the audit log, and the kind of the record's entry."""


@dataclass(frozen=True, slots=True)
class Respelling:
    """A unit's name and short name, as they are written now and as they should be."""

    unit_id: int
    old_name: str
    old_short_name: str
    name: str
    short_name: str


def check_respelling(
    session: Session, me: Actor, cluster_id: int, unit_id: int, typed: str, today: date
) -> Respelling:
    """Read a typed name as the right spelling of a unit's present one.

    Raises NotForYou, NotYourCluster, UnitIsShared, NotASpelling, and what `clean_line` raises.
    """
    access.require_right(me, cluster_id, Right.RESPELL)
    members = list(load_memberships(session, cluster_id))
    if unit_id not in members:
        raise NotYourCluster
    elsewhere = list_other_clusters(session, cluster_id, unit_id, today)
    if not all(access.holds_right(me, other, Right.RESPELL) for other in elsewhere):
        raise UnitIsShared
    old_name, old_short_name = map_unit_names(session, [unit_id], today)[unit_id]
    name, short_name = read_unit_names(typed)
    if not typed.partition(";")[2].strip():
        short_name = respell_short_name(old_short_name, old_name, name)
    spellings = _load_spellings(session, members)
    own = spellings.pop(unit_id)
    others = sorted({spelling for names in spellings.values() for spelling in names})
    for changed in sorted({name, short_name} - {old_name, old_short_name}):
        if lookalike := find_lookalike(changed, own, others):
            raise NotASpelling(lookalike)
    return Respelling(unit_id, old_name, old_short_name, name, short_name)


def find_corrected_names(session: Session, cluster_id: int, since: datetime) -> dict[int, str]:
    """Map the audit entries that corrected a unit's or a person's name since then to that name."""
    holders = select(Mandate.person_id, Mandate.unit_id).where(Mandate.cluster_id == cluster_id)
    things = {
        thing
        for person_id, unit_id in session.exec(holders)
        for thing in (f"person:{person_id}", f"unit:{unit_id}")
    }
    query = select(Audit).where(
        col(Audit.thing).in_(things),
        col(Audit.verb).in_((RESPELLED, audit_verbs.PERSON_RENAMED)),
        Audit.at >= since,
    )
    return {
        entry.id: entry.new["name"]
        for entry in session.exec(query)
        # An erased person's entries have no names left, and a first name corrects nothing.
        if entry.old and not is_placeholder_name(entry.old["name"])
    }


def _load_spellings(session: Session, unit_ids: Sequence[int]) -> dict[int, set[str]]:
    """Map each unit to all names that it has had, including spellings that were corrected.

    Without those, two units could trade names by way of a third one.
    """
    spellings = defaultdict[int, set[str]](set)
    for row in session.exec(select(UnitName).where(col(UnitName.unit_id).in_(unit_ids))):
        spellings[row.unit_id] |= {row.name, row.short_name}
    things = {f"unit:{unit_id}": unit_id for unit_id in unit_ids}
    corrections = select(Audit).where(col(Audit.thing).in_(things), Audit.verb == RESPELLED)
    for entry in session.exec(corrections):
        spellings[things[entry.thing]].update(entry.old.values())
    return spellings
