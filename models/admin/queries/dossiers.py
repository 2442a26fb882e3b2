"""The dossiers that clusters have sent, as the standing body sees them."""

from dataclasses import dataclass
from datetime import date
from typing import Literal

from sqlmodel import Session, col, select

from models.dossier.tables import Dossier
from models.shared.issued_papers import Edition, PaperEdition
from models.shared.tables import copy_fields


@dataclass(frozen=True, slots=True)
class SentDossier:
    """A sent dossier and its newest edition; one that an old release sent may have none yet."""

    sent_on: date
    receipt_no: str
    received_on: date | None
    received_edition: int | None
    returned_why: str
    edition: Edition | None

    @property
    def number(self) -> int:
        """The number of the newest edition, or 0 without one."""
        return self.edition.number if self.edition else 0

    @property
    def state(self) -> Literal["waiting", "returned", "received"]:
        """Whether the dossier is waiting, returned or received.

        A correction of a received dossier is waiting again, unless the head typed the receipt.
        """
        if self.returned_why:
            return "returned"
        is_newest = self.received_edition in (None, self.number)
        return "received" if self.received_on and is_newest else "waiting"


def load_dossiers(session: Session, year: int) -> dict[int, SentDossier]:
    """Load a year's sent dossiers by cluster, in two statements."""
    rows = session.exec(select(Dossier).filter_by(year=year)).all()
    subjects = {row.cluster_id: f"dossier:{row.cluster_id}:{year}" for row in rows}
    query = select(PaperEdition).where(col(PaperEdition.subject).in_(subjects.values()))
    newest = {
        edition.subject: Edition(**copy_fields(Edition, edition))
        for edition in session.exec(query.order_by(col(PaperEdition.number)))
    }
    return {
        row.cluster_id: SentDossier(
            **copy_fields(SentDossier, row), edition=newest.get(subjects[row.cluster_id])
        )
        for row in rows
    }
