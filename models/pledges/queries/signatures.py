"""The signatures of an agreement, whoever is a member today."""

from collections.abc import Sequence

from sqlmodel import Session, col, select

from models.pledges.queries.agreement import AgreementState
from models.pledges.tables import Agreement, AgreementWord


def list_signatures_and_refusals(session: Session, agreement_id: int) -> Sequence[AgreementWord]:
    """Return every signature and refusal; none is added until this transaction ends."""
    session.get(Agreement, agreement_id, with_for_update=True)
    return session.exec(select(AgreementWord).filter_by(agreement_id=agreement_id)).all()


def find_replaced(session: Session, agreement: AgreementState) -> Agreement | None:
    """Return the last earlier text of the same year that a unit had signed."""
    query = (
        select(Agreement)
        .filter_by(cluster_id=agreement.cluster_id, year=agreement.year)
        .join(AgreementWord)
        .where(col(Agreement.id) < agreement.agreement_id, col(AgreementWord.signed))
        .order_by(col(Agreement.id).desc())
    )
    return session.exec(query).first()
