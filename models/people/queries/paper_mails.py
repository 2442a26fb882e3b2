"""Where a person has her papers mailed."""

from sqlmodel import Session, col, select

from models.people.tables import AddressKind, NotificationAddress, PaperMail


def list_paper_mails(session: Session, person_id: int) -> list[PaperMail]:
    """List the mails that a person has asked for, the latest first."""
    query = select(PaperMail).filter_by(person_id=person_id).order_by(col(PaperMail.id).desc())
    return list(session.exec(query))


def find_usual_address(session: Session, person_id: int) -> str:
    """Return the address of the last paper that did not fail, else that of her notifications."""
    for mail in list_paper_mails(session, person_id):
        if not mail.has_failed:
            return mail.address

    confirmed = session.get(NotificationAddress, (person_id, AddressKind.MAIL))
    return confirmed.address if confirmed and confirmed.trouble is None else ""
