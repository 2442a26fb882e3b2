"""The standing body receives a dossier, or returns it to be corrected."""

from datetime import datetime

from sqlmodel import Session

from models.admin.actions.clusters import lock_administration
from models.admin.refusals import DossierChanged
from models.dossier.tables import Dossier
from models.people.outbox import enqueue_daytime_letters, invalidate_screens
from models.people.queries.members import list_office_people
from models.people.tables import Cluster
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.issued_papers import list_editions
from models.shared.topic_names import make_cluster_topic


def receive_dossier(
    session: Session, cluster_id: int, year: int, edition: int, number: str, now: datetime
) -> None:
    """Record the receipt of the dossier's edition that was shown, and notify the head.

    Another number for the same edition corrects the number and keeps the day; the same number
    changes nothing. Raises DossierChanged.
    """
    by = lock_administration(session)
    row = _lock_shown(session, cluster_id, year, edition)
    if (row.received_edition, row.receipt_no) == (edition, number):
        return
    if row.received_edition != edition:
        row.received_on = get_local_date(now)
    row.receipt_no = number
    row.received_edition = edition
    row.returned_why = ""
    facts = {"number": number, "on": str(row.received_on)}
    _announce_dossier(session, row, "dossier received", now, person_id=by, new=facts)


def return_dossier(
    session: Session, cluster_id: int, year: int, edition: int, why: str, now: datetime
) -> None:
    """Send the dossier's edition that was shown back to the head, with the reason.

    Cancels any receipt. The dossier stays stored, and is waiting again once a correction is sent.
    Repeating it changes nothing. Raises DossierChanged.
    """
    by = lock_administration(session)
    row = _lock_shown(session, cluster_id, year, edition)
    if row.returned_why == why:
        return
    row.receipt_no = ""
    row.received_on = None
    row.received_edition = None
    row.returned_why = why
    _announce_dossier(
        session, row, "dossier returned", now, person_id=by, why=why, part=str(edition)
    )


def _lock_shown(session: Session, cluster_id: int, year: int, edition: int) -> Dossier:
    """Lock and return the dossier; raise DossierChanged unless `edition` is its newest.

    The locks and their order are those that the head takes to send a correction.
    """
    session.get_one(Cluster, cluster_id, with_for_update={"key_share": True})
    row = session.get(Dossier, (cluster_id, year), with_for_update=True, populate_existing=True)
    if row is None or edition != len(list_editions(session, f"dossier:{cluster_id}:{year}")):
        raise DossierChanged
    return row


def _announce_dossier(
    session: Session, row: Dossier, verb: str, now: datetime, **facts: object
) -> None:
    thing = f"dossier:{row.cluster_id}:{row.year}"
    write_audit_entry(session, now, verb, thing, cluster_id=row.cluster_id, **facts)
    # In January its sender may be the outgoing head, who still finishes that year.
    people = sorted({row.by, *list_office_people(session, row.cluster_id, get_local_date(now))})
    key = f"{row.cluster_id}:{row.year}:{now.timestamp()}:{bool(row.returned_why):d}"
    enqueue_daytime_letters(
        session,
        now,
        "dossier-answered",
        key,
        people,
        cluster=row.cluster_id,
        year=row.year,
        why=row.returned_why,
        number=row.receipt_no,
    )
    invalidate_screens(session, make_cluster_topic(row.cluster_id))
