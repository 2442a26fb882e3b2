"""Correct people's names: by themselves, or by the head who invited them."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.people.access import Actor, Right, require_right
from models.people.outbox import invalidate_screens
from models.people.refusals import NotForYou
from models.people.tables import NAME_AT_MOST, Cluster, Mandate, Person
from models.shared import audit_verbs
from models.shared.audit import write_audit_entry
from models.shared.grammar.name_parsing import strip_name_courtesies
from models.shared.text import clean_line
from models.shared.topic_names import make_cluster_topic


def read_name(typed: str) -> str:
    """Clean a typed name into one line, without courtesies. Raises what `clean_line` raises."""
    return clean_line(strip_name_courtesies(" ".join(typed.split())), NAME_AT_MOST)


def change_own_name(session: Session, me: Actor, typed: str, now: datetime) -> None:
    """Change the actor's own name, wherever it is shown.

    Who: anybody with a seat. Does: stores the name. Refuses: TextTooLong, HiddenCharacters,
    NothingTyped.
    """
    rename_person(session, me, me.person_id, read_name(typed), now)


def correct_name(session: Session, me: Actor, person_id: int, typed: str, now: datetime) -> None:
    """Correct the name of somebody who speaks for a unit of the cluster.

    Who: the cluster's head. When: the person speaks nowhere else. Does: stores the name. Refuses:
    NotForYou, NotYourCluster, and what `change_own_name` refuses.
    """
    theirs = session.exec(
        select(Mandate.cluster_id)
        .join(Cluster, col(Cluster.id) == Mandate.cluster_id)
        .where(col(Mandate.person_id) == person_id, col(Cluster.archived_at).is_(None))
        .distinct()
    ).all()
    if not theirs:
        raise NotForYou
    for cluster_id in theirs:
        require_right(me, cluster_id, Right.RESPELL)
    rename_person(session, me, person_id, read_name(typed), now)


def rename_person(session: Session, me: Actor, person_id: int, name: str, now: datetime) -> None:
    """Store and log a person's cleaned name. The caller checks the right."""
    person = session.get_one(Person, person_id)
    if person.name == name:
        return
    old = person.name
    person.name = name
    clusters = session.exec(
        select(Mandate.cluster_id).where(col(Mandate.person_id) == person_id).distinct()
    ).all()
    write_audit_entry(
        session,
        now,
        audit_verbs.PERSON_RENAMED,
        f"person:{person_id}",
        person_id=me.person_id,
        old={"name": old},
        new={"name": name},
    )
    invalidate_screens(session, *map(make_cluster_topic, sorted(clusters)), but=me.chat)
