"""Find the papers that may be final and have no stored edition."""

from datetime import datetime
from typing import NamedTuple

from sqlmodel import Session, col

from models.dossier.tables import Dossier
from models.pledges.tables import Agreement, AgreementWord
from models.record.tables import IssuedPaper
from models.shared.issued_papers import PaperEdition
from models.shared.tables import select_columns


class Unstored(NamedTuple):
    """A paper's kind and key, which form its subject, and who issued it when."""

    kind: str
    key: tuple[int, ...]
    by: int
    at: datetime


def list_unstored(session: Session) -> list[Unstored]:
    """Return numbered minutes, agreements with a signature and sent dossiers without an edition."""
    signed = select_columns(AgreementWord.agreement_id).where(col(AgreementWord.signed))
    queries = {
        "count": select_columns(IssuedPaper.id, IssuedPaper.by, IssuedPaper.at),
        "agreement": select_columns(Agreement.id, Agreement.by, Agreement.at).where(
            col(Agreement.id).in_(signed)
        ),
        "dossier": select_columns(Dossier.cluster_id, Dossier.year, Dossier.by, Dossier.at),
    }
    stored = set(session.scalars(select_columns(PaperEdition.subject)))
    return [
        Unstored(kind, tuple(key), by, at)
        for kind, query in queries.items()
        for *key, by, at in session.execute(query)
        if ":".join(map(str, (kind, *key))) not in stored
    ]


def list_expired(session: Session, since: datetime, until: datetime) -> list[Unstored]:
    """Return the agreements whose deadline for signing lies between the two moments."""
    query = select_columns(Agreement.id, Agreement.by, Agreement.at).where(
        col(Agreement.sign_by).between(since, until)
    )
    return [Unstored("agreement", (key,), by, at) for key, by, at in session.execute(query)]
