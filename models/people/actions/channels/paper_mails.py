"""The queue of papers that people have asked to be mailed.

Such an address gets only the paper: neither notifications nor sign-in codes.
"""

from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.people.outbox import enqueue_letters
from models.people.queries.paper_mails import list_paper_mails
from models.people.refusals import TooManyMails
from models.people.rules.email_addresses import read_address
from models.people.tables import MailedPaper, PaperMail, Person

MOST_MAILS = 10
COUNTED_FOR = timedelta(days=1)
"""Nobody confirms the address, so only this limit keeps a stranger's mailbox from a flood."""
SAME_WITHIN = timedelta(minutes=2)
RETRY_AFTER = timedelta(minutes=5)
MOST_ATTEMPTS = 6


def request_paper_mail(
    session: Session, me: Actor, paper: MailedPaper, subject_id: int, address: str, now: datetime
) -> None:
    """Queue a paper for an address, unless it is on its way there or has just been asked for.

    Who: anybody with a seat; the paper is made with her rights when it is sent. Does: also forgets
    her requests of earlier days. Refuses: NotAnAddress, TooManyMails.
    """
    address = read_address(address)
    session.get_one(Person, me.person_id, with_for_update={"key_share": True})
    earlier = list_paper_mails(session, me.person_id)
    for mail in earlier:
        is_same = (mail.paper, mail.subject_id, mail.address) == (paper, subject_id, address)
        is_fresh = mail.due_at is not None or abs(now - mail.asked_at) < SAME_WITHIN
        if is_same and is_fresh and not mail.has_failed:
            return
    counted = [mail for mail in earlier if mail.asked_at > now - COUNTED_FOR]
    if len(counted) >= MOST_MAILS:
        raise TooManyMails(counted[-1].asked_at + COUNTED_FOR)

    for mail in earlier:
        if mail not in counted and mail.due_at is None:
            session.delete(mail)
    session.add(
        PaperMail(
            person_id=me.person_id,
            paper=paper,
            subject_id=subject_id,
            address=address,
            asked_at=now,
            due_at=now,
        )
    )


def claim_paper_mail(session: Session, now: datetime) -> PaperMail | None:
    """Take a mail that is due. It becomes due again by itself, in case its sender fails or dies."""
    due_at = col(PaperMail.due_at)
    # A time that is too far ahead was set before the clock stepped back.
    due = select(PaperMail).where((due_at <= now) | (due_at > now + 2 * RETRY_AFTER))
    mail = session.exec(due.order_by(due_at).limit(1).with_for_update(skip_locked=True)).first()
    if mail is not None:
        mail.attempts += 1
        mail.due_at = now + RETRY_AFTER
    return mail


def finish_paper_mail(session: Session, mail_id: int, now: datetime, *, has_failed: bool) -> None:
    """Take a mail out of the queue, and tell its asker if it could not be sent."""
    mail = session.get(PaperMail, mail_id, with_for_update=True)
    if mail is None:  # the person was erased meanwhile
        return

    mail.due_at = None
    mail.has_failed = has_failed

    if has_failed:
        key = f"{mail.id}:{mail.asked_at.isoformat()}"
        enqueue_letters(
            session,
            now,
            "paper-unsent",
            key,
            [mail.person_id],
            paper=mail.paper.value,
            subject=mail.subject_id,
        )
