"""Remember what a sent dossier states, so that a later difference can be pointed out."""

from datetime import datetime

from sqlalchemy import delete
from sqlmodel import Session, select

from models.dossier.actions.dossier import lock_dossier, note_change
from models.dossier.queries.dossier_facts import list_facts
from models.dossier.rules.dossier import FactKind
from models.dossier.tables import DossierFact
from models.people.access import Actor


def remember_facts(session: Session, cluster_id: int, year: int, wording: str) -> None:
    """Store today's facts for the edition that was just issued with this wording.

    Only people whom the papers name are remembered.
    """
    session.execute(delete(DossierFact).filter_by(cluster_id=cluster_id, year=year))
    text = wording.casefold()
    session.add_all(
        DossierFact(
            cluster_id=cluster_id, year=year, kind=FactKind(row.kind), ref=row.ref, value=row.value
        )
        for row in list_facts(session, cluster_id, year)
        if row.value and (row.kind != FactKind.PERSON or row.value.casefold() in text)
    )


def accept_spellings(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> None:
    """Record that names which are spelt otherwise today need no corrected dossier.

    Who: the head of that year. Does: ends the warning about these names; any other difference
    stays. Refuses: NotForYou, NotYourCluster.
    """
    lock_dossier(session, me, cluster_id, year)
    today = {(row.kind, row.ref): row.value for row in list_facts(session, cluster_id, year)}
    for fact in session.exec(select(DossierFact).filter_by(cluster_id=cluster_id, year=year)).all():
        if fact.kind.is_name:
            fact.value = today.get((fact.kind.value, fact.ref)) or fact.value
    note_change(session, me, (cluster_id, year), "spellings accepted", now)
