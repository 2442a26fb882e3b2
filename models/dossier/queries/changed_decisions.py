"""The honours and offices in which a corrected dossier differs from the one that was sent."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime

from sqlmodel import Session

from models.dossier.queries.dossier_facts import FactDifference
from models.dossier.rules.dossier import FactKind
from models.honours.tables import HonourProposal
from models.people.queries.members import map_unit_names
from models.people.tables import Office, OfficeTerm
from models.voting.tables import Motion


@dataclass(frozen=True, slots=True)
class ChangedHonour:
    """A proposal that was withdrawn, or added."""

    unit_name: str
    vi: str
    en: str
    is_withdrawn: bool
    why: str
    """Empty for an addition that replaces nothing, and for a withdrawal by a failed vote."""
    voted_at: datetime | None
    """When the vote that made the proposal ended; None without a vote."""


@dataclass(frozen=True, slots=True)
class ChangedOffice:
    """An office that an election has given to a unit."""

    unit_name: str
    office: Office
    why: str
    """Why the election was held again; empty for a first one."""


def list_changed_honours(
    session: Session, differences: Iterable[FactDifference], named_on: date
) -> list[ChangedHonour]:
    """List the withdrawn proposals, then the added ones. Checks no right."""
    changes = []
    for difference in differences:
        if difference.kind is not FactKind.HONOUR:
            continue
        row = session.get_one(HonourProposal, difference.ref)
        is_withdrawn = difference.now is None
        name = map_unit_names(session, [row.unit_id], named_on)[row.unit_id][0]
        why, voted_at = _read_vote(session, row.motion_id)
        why = row.why if is_withdrawn else why
        changes.append(
            ChangedHonour(
                unit_name=name,
                vi=row.vi,
                en=row.en,
                is_withdrawn=is_withdrawn,
                why=why,
                voted_at=voted_at,
            )
        )
    return sorted(changes, key=lambda change: not change.is_withdrawn)


def list_changed_offices(
    session: Session, differences: Iterable[FactDifference], named_on: date
) -> list[ChangedOffice]:
    """List the offices that have a new holder. Checks no right."""
    changes = []
    for difference in differences:
        if difference.kind is FactKind.OFFICE and difference.now:
            term = session.get_one(OfficeTerm, difference.ref)
            name = map_unit_names(session, [term.unit_id], named_on)[term.unit_id][0]
            why, _ = _read_vote(session, term.motion_id)
            changes.append(ChangedOffice(name, term.office, why))
    return changes


def _read_vote(session: Session, motion_id: int | None) -> tuple[str, datetime | None]:
    """Return why a vote was held again, if it was, and when it ended."""
    motion = session.get(Motion, motion_id) if motion_id else None
    return (motion.replaces_why, motion.closed_at) if motion else ("", None)
