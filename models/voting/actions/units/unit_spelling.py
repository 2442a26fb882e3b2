"""Correct the spelling of a unit's name, for all dates and wherever the name was copied to."""

from collections.abc import Collection
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_daytime_letters, invalidate_screens
from models.people.queries.members import list_other_people
from models.people.queries.unit_changes import list_changes
from models.people.queries.unit_spelling import RESPELLED, Respelling, check_respelling
from models.people.rules.unit_spelling import replace_name
from models.people.tables import NAME_AT_MOST, Mandate, Membership, Person, UnitName
from models.shared.dates import get_local_date
from models.shared.text import fold_text, is_placeholder_name
from models.shared.topic_names import (
    make_cluster_topic,
    make_group_topic,
)
from models.voting.actions.units.membership import lock_unit_changes, record_name_change
from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.rules.motion_edits import TITLE_LIMIT
from models.voting.tables import Motion
from models.year.queries.working_years import find_working_year


def respell_unit(
    session: Session, me: Actor, cluster_id: int, unit_id: int, typed: str, now: datetime
) -> None:
    """Correct how a unit's present name is written.

    Who: the cluster's head. When: the typed name is nearer to the unit's own than to any other
    unit's. Does: rewrites the name, also in the motions that mention it; adds both spellings to the
    record and tells everybody. Manifests, earlier entries and stored papers stay as they are. The
    same name again changes nothing. Refuses: NotForYou, NotYourCluster, UnitIsShared, NotASpelling.
    """
    access.require_right(me, cluster_id, Right.RESPELL)
    lock_unit_changes(session, cluster_id)
    today = get_local_date(now)
    respelling = check_respelling(session, me, cluster_id, unit_id, typed, today)
    wrong_names = _rewrite_names(session, respelling, today)
    if not wrong_names:
        return
    _rewrite_motions(session, cluster_id, respelling, wrong_names)
    _rewrite_changes(session, cluster_id, respelling, wrong_names)
    _rewrite_placeholders(session, respelling)
    _announce_spelling(session, me, cluster_id, respelling, wrong_names[0], now)


def _rewrite_names(session: Session, respelling: Respelling, today: date) -> list[str]:
    """Rewrite the present name's rows, and return the names that they had, the oldest first.

    An earlier name that differs only in accents or capitals is the same one: its misspelling was
    recorded as a renaming.
    """
    query = select(UnitName).where(
        UnitName.unit_id == respelling.unit_id, col(UnitName.from_on) <= today
    )
    right = (respelling.name, respelling.short_name)
    wrong_names = []
    for row in session.exec(query.order_by(col(UnitName.from_on))).all():
        is_same_name = fold_text(row.name) in (
            fold_text(respelling.old_name),
            fold_text(respelling.name),
        )
        if is_same_name and (row.name, row.short_name) != right:
            wrong_names.append(row.name)
            row.name, row.short_name = right
    return wrong_names


def _rewrite_motions(
    session: Session, cluster_id: int, respelling: Respelling, wrong_names: Collection[str]
) -> None:
    unit_id = respelling.unit_id
    name = respelling.name
    labels = {respelling.old_short_name: respelling.short_name} | dict.fromkeys(wrong_names, name)
    members = select(Membership.unit_id).where(Membership.cluster_id == cluster_id)
    other_names = session.exec(
        select(UnitName.name).where(col(UnitName.unit_id).in_(members), UnitName.unit_id != unit_id)
    ).all()
    for motion in session.exec(select(Motion).where(Motion.cluster_id == cluster_id)).all():
        # A vote on another unit names this one too if it takes its place.
        title = replace_name(motion.title, wrong_names, name, other_names)
        if title == motion.title and unit_id not in list_unit_ids_on_ballot(motion):
            continue
        if len(title) <= TITLE_LIMIT:
            motion.title = title
        motion.options = [
            option | {"label": labels.get(option["label"], option["label"])}
            if option["unit_id"] == unit_id
            else option
            for option in motion.options
        ]


def _rewrite_changes(
    session: Session, cluster_id: int, respelling: Respelling, wrong_names: Collection[str]
) -> None:
    """Correct the name in the listed change that gave it to the unit."""
    right = {"name": respelling.name, "short_name": respelling.short_name}
    for change in list_changes(session, cluster_id):
        if change.unit_id == respelling.unit_id and change.request["name"] in wrong_names:
            change.request = change.request | right


def _rewrite_placeholders(session: Session, respelling: Respelling) -> None:
    """Correct the people who are still called “Đại diện” and their unit's short name."""
    holders = select(Mandate.person_id).where(Mandate.unit_id == respelling.unit_id)
    for person in session.exec(select(Person).where(col(Person.id).in_(holders))).all():
        if is_placeholder_name(person.name):
            name = replace_name(person.name, [respelling.old_short_name], respelling.short_name)
            person.name = name[:NAME_AT_MOST]


def _announce_spelling(
    session: Session,
    me: Actor,
    cluster_id: int,
    respelling: Respelling,
    wrong_name: str,
    now: datetime,
) -> None:
    unit_id = respelling.unit_id
    today = get_local_date(now)
    old = {"name": wrong_name, "short_name": respelling.old_short_name}
    new = {"name": respelling.name, "short_name": respelling.short_name}
    names = {"old": old, "new": new}
    log_action(session, me, cluster_id, f"unit:{unit_id}", RESPELLED, now, unit_id=unit_id, **names)
    year = find_working_year(session, cluster_id, today)
    entry = record_name_change(session, me, cluster_id, unit_id, RESPELLED, names, now)
    people = list_other_people(session, me, cluster_id, today)
    key = f"{cluster_id}:{year}:{entry.seq}"
    enqueue_daytime_letters(
        session, now, "unit-respelled", key, people, cluster=cluster_id, **names
    )
    invalidate_screens(
        session, make_cluster_topic(cluster_id), make_group_topic(cluster_id), but=me.chat
    )
