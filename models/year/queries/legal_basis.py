"""Load the legal texts that the papers of a cluster's year cite."""

from dataclasses import dataclass
from datetime import date

from sqlmodel import Session, col

from models.people.tables import EmulationYear
from models.shared.tables import select_columns
from models.year.rules.legal_basis import Expired, find_expired_laws, list_usual_basis


@dataclass(frozen=True, slots=True)
class Basis:
    """The legal texts that a paper cites, and those of them that have expired."""

    lines: tuple[str, ...]
    own: bool
    """Whether the cluster typed its own list; otherwise these are the laws in force."""
    expired: tuple[Expired, ...]


def load_basis(session: Session, cluster_id: int, year: int, day: date) -> Basis:
    """Load the legal texts cited by a paper about `year` that is dated `day`."""
    query = select_columns(EmulationYear.basis).where(
        col(EmulationYear.cluster_id) == cluster_id, col(EmulationYear.year) == year
    )
    typed = session.scalars(query).first()
    lines = tuple(typed.splitlines()) if typed else list_usual_basis(day)
    return Basis(lines, bool(typed), find_expired_laws(lines, day))
