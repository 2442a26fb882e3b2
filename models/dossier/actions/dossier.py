"""Record the sending, receipt and correction of the dossier (*hồ sơ đề nghị khen thưởng*)."""

from collections.abc import Mapping
from datetime import date, datetime

from sqlmodel import Session

from models.dossier.refusals import DossierAnswered, DossierNotSent, DossierReceived
from models.dossier.rules.dossier import PaperKind
from models.dossier.tables import Dossier, DossierDraft, DossierPaper
from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_daytime_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import list_representatives
from models.people.tables import Cluster, Role
from models.shared import audit_verbs
from models.shared.dates import get_local_date
from models.shared.issued_papers import Edition, list_editions
from models.shared.refusals import DateInFuture
from models.shared.tables import insert_new
from models.shared.topic_names import make_cluster_topic
from models.year.actions.calendar import set_done
from models.year.queries.working_years import is_calendar_in_force
from models.year.rules.steps import YearStep


def record_sent(
    session: Session, me: Actor, cluster_id: int, year: int, on: date, now: datetime
) -> None:
    """Record the day on which the dossier was sent; do nothing if that is recorded already.

    Who: the cluster's head. Does: freezes the units' reports, and marks the calendar's step as
    done. Refuses: NotForYou, NotYourCluster.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    if session.get(Dossier, (cluster_id, year)) is not None:
        return
    row = Dossier(cluster_id=cluster_id, year=year, sent_on=on, by=me.person_id, at=now)
    session.add(row)
    if is_calendar_in_force(session, cluster_id, year):
        set_done(session, me, cluster_id, year, YearStep.DOSSIER, done=True, now=now)
    _log_dossier_change(session, me, row, "dossier sent", now, new=str(on))


def undo_sent(session: Session, me: Actor, cluster_id: int, year: int, now: datetime) -> bool:
    """Undo the record that the dossier was sent, and return whether there was one.

    Who: the cluster's head. When: nobody has received it. Does: the units may change their reports
    again; the step of the calendar is open. Refuses: NotForYou, NotYourCluster, DossierReceived.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    row = session.get(Dossier, (cluster_id, year), with_for_update=True, populate_existing=True)
    if row is None:
        return False
    if row.received_on is not None:
        raise DossierReceived
    session.delete(row)
    if draft := session.get(DossierDraft, (cluster_id, year)):
        draft.sent_numbers = {}  # nobody has received them, so they are free again
    if is_calendar_in_force(session, cluster_id, year):
        set_done(session, me, cluster_id, year, YearStep.DOSSIER, done=False, now=now)
    _log_dossier_change(session, me, row, "dossier not sent", now, old=str(row.sent_on))
    return True


def record_receipt(
    session: Session, me: Actor, cluster_id: int, year: int, number: str, on: date, now: datetime
) -> None:
    """Record the number under which the dossier was received, and the day.

    Who: the cluster's head. When: it has been sent. Does: replaces an earlier receipt. Repeating it
    changes nothing. Refuses: NotForYou, NotYourCluster, DossierNotSent, DossierAnswered,
    DateInFuture.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    row = session.get(Dossier, (cluster_id, year), with_for_update=True, populate_existing=True)
    if row is None:
        raise DossierNotSent
    if row.returned_why or row.received_edition is not None:
        raise DossierAnswered
    if on > get_local_date(now):
        raise DateInFuture(on)
    if (row.receipt_no, row.received_on) == (number, on):
        return
    row.receipt_no = number
    row.received_on = on
    session.add(row)
    _log_dossier_change(
        session, me, row, "dossier received", now, new={"number": number, "on": str(on)}
    )


def lock_dossier(session: Session, me: Actor, cluster_id: int, year: int) -> None:
    """Keep others from sending, correcting or proposing until this transaction ends.

    Who: the cluster's head, or who chairs a review. Refuses: NotForYou, NotYourCluster.
    """
    me = me.grant_chair_rights(lambda chaired: bool(chaired.period_code))
    access.require_right(me, cluster_id, Right.RUN, year)
    session.get_one(Cluster, cluster_id, with_for_update={"key_share": True})


def note_correction(
    session: Session, me: Actor, cluster_id: int, year: int, number: int, now: datetime
) -> bool:
    """Log that a corrected dossier was sent as edition `number`; return whether that is new.

    Who: the cluster's head. When: the dossier has been sent, and that edition is the next one.
    Does: notes it; the caller stores its files. Refuses: NotForYou, NotYourCluster, DossierNotSent.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    lock_dossier(session, me, cluster_id, year)
    row = session.get(Dossier, (cluster_id, year), with_for_update=True, populate_existing=True)
    if row is None:
        raise DossierNotSent
    if number != len(list_editions(session, f"dossier:{cluster_id}:{year}")) + 1:
        return False
    _log_dossier_change(session, me, row, "dossier corrected", now, new=number)
    return True


def announce_edition(session: Session, cluster_id: int, year: int, now: datetime) -> None:
    """Tell the cluster's observers of a new edition, and clear the dossier's returned status.

    Called by whoever has just stored the edition.
    """
    session.get_one(Dossier, (cluster_id, year)).returned_why = ""
    people = list_representatives(session, cluster_id, get_local_date(now))
    observers = [x.person_id for x in people if x.role is Role.OBSERVER and x.reachable]
    subject = f"dossier:{cluster_id}:{year}"
    key = f"{subject}:{len(list_editions(session, subject))}"
    enqueue_daytime_letters(
        session, now, "dossier-sent", key, observers, cluster=cluster_id, year=year
    )


def note_unfinished(
    session: Session, cluster_id: int, edition: Edition, missing: Mapping[str, int], now: datetime
) -> None:
    """Log how much each kind of paper lacks in an edition, if anything is missing.

    Called by whoever stores the edition, which later work does not complete.
    """
    if missing:
        log_action(
            session,
            None,
            cluster_id,
            edition.subject,
            audit_verbs.PAPERS_UNFINISHED,
            now,
            part=str(edition.number),
            new=dict(missing),
        )


def finish_paper(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    kind: PaperKind,
    sha256: str,
    file_name: str,
    now: datetime,
) -> None:
    """Replace a drafted paper with a finished file, which the next edition will hold.

    Who: the cluster's head. A later file replaces this one. Refuses: NotForYou, NotYourCluster.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    facts = {"sha256": sha256, "file_name": file_name, "by": me.person_id, "at": now}
    key = {"cluster_id": cluster_id, "year": year, "kind": kind}
    if not insert_new(session, DossierPaper, **key, **facts):
        row = session.get_one(DossierPaper, tuple(key.values()), populate_existing=True)
        if row.sha256 == sha256:
            return
        row.sqlmodel_update(facts)
        session.add(row)
    note_change(
        session, me, (cluster_id, year), "paper finished", now, part=kind.value, new=file_name
    )


def restore_drafted_paper(
    session: Session, me: Actor, cluster_id: int, year: int, kind: PaperKind, now: datetime
) -> None:
    """Remove a finished file, so that the drafted paper is used again.

    Who: the cluster's head. Refuses: NotForYou, NotYourCluster.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    row = session.get(DossierPaper, (cluster_id, year, kind))
    if row is not None:
        session.delete(row)
        note_change(session, me, (cluster_id, year), "paper drafted again", now, part=kind.value)


def _log_dossier_change(
    session: Session, me: Actor, row: Dossier, verb: str, now: datetime, **facts: object
) -> None:
    note_change(session, me, (row.cluster_id, row.year), verb, now, **facts)
    recheck_reminders(session, row.cluster_id, now)


def note_change(
    session: Session, me: Actor, key: tuple[int, int], verb: str, now: datetime, **facts: object
) -> None:
    """Log a change to the dossier of that cluster and year, and redraw the screens of others."""
    thing = f"dossier:{key[0]}:{key[1]}"
    log_action(session, me, key[0], thing, verb, now, **facts)
    invalidate_screens(session, make_cluster_topic(key[0]), but=me.chat)
