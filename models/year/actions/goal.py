"""A unit tells how far it is with a target of the year."""

from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from models.people import access
from models.people.access import Actor, Right, units_of
from models.people.outbox import enqueue_daytime_letters, invalidate_screens
from models.scoring.actions.evidence import Given
from models.scoring.rules.evidence import shown_name
from models.shared.audit import note
from models.shared.days import local_date
from models.shared.refusals import RemindedToday
from models.year.queries.announcement import people_of
from models.year.queries.goal import Goal, goals_of
from models.year.refusals import NotAMember, NothingOwed, TellFirst
from models.year.rules.goal import Standing, read_standing
from models.year.tables import GoalReport

Place = tuple[int, int, int]
"""Cluster, year and unit."""


def tell(session: Session, me: Actor, place: Place, key: str, typed: str, now: datetime) -> None:
    """Tell how far my unit is, as it was typed.

    Who: anybody who speaks for the unit. When: always; the last word counts. Does: keeps the
    number, and what is said of it. The same again changes nothing until the next step for which
    targets are told. Refuses: NotYourCluster, NotAMember, UnknownButton, what `read_standing`
    refuses.
    """
    goal = _mine(session, me, place, key, now)
    standing = read_standing(goal.content, typed)
    if goal.planned is None and goal.told is not None and goal.fresh:
        standing = replace(standing, done=goal.told.done)  # words say more of it, not less
    _keep(session, me, place, goal, standing, now)


def say_done(
    session: Session, me: Actor, place: Place, key: str, now: datetime, *, done: bool
) -> None:
    """Tell whether a target without a number is reached.

    Who, when, does: as `tell`; what was said of it stays. Refuses: NotYourCluster, NotAMember,
    UnknownButton.
    """
    goal = _mine(session, me, place, key, now)
    told = goal.told
    standing = Standing(told.amount, told.actual, done, told.said) if told else Standing(done=done)
    _keep(session, me, place, goal, standing, now)


def prove(session: Session, me: Actor, place: Place, key: str, file: Given, now: datetime) -> None:
    """Put a file to what was told last.

    Who: anybody who speaks for the unit. When: it has told how far it is. Does: the file goes with
    that word; the one before stays with the one before. Refuses: NotYourCluster, NotAMember,
    UnknownButton, TellFirst.
    """
    goal = _mine(session, me, place, key, now)
    if goal.told is None:
        raise TellFirst
    told = goal.told
    standing = Standing(told.amount, told.actual, told.done, told.said)
    _keep(session, me, place, goal, standing, now, file)


def remind(session: Session, me: Actor, cluster_id: int, year: int, now: datetime) -> int:
    """Ask the units that have not told all their targets to do so; returns how many people.

    Who: the cluster's head. When: a target is untold; once a day. Does: a letter to everybody who
    speaks for such a unit, outside their quiet hours. Refuses: NotForYou, NotYourCluster,
    NothingOwed, RemindedToday.
    """
    access.require(me, cluster_id, Right.RUN)
    found, today = goals_of(session, me, cluster_id, year, now), local_date(now)
    silent = frozenset(each.unit_id for each in found.units if each.untold)
    if not silent:
        raise NothingOwed
    people = people_of(session, cluster_id, silent, today, me.person_id)
    place = {"cluster": cluster_id, "year": year}
    key = f"{cluster_id}:{year}:{today}"
    told = enqueue_daytime_letters(session, now, "goals", key, people, **place)
    if not told:
        raise RemindedToday
    facts = {"person_id": me.person_id, "cluster_id": cluster_id, "new": {"people": told}}
    note(session, now, "reminded now", f"goals:{cluster_id}:{year}", **facts)
    return told


def _mine(session: Session, me: Actor, place: Place, key: str, now: datetime) -> Goal:
    cluster_id, year, unit_id = place
    found = goals_of(session, me, cluster_id, year, now)
    if unit_id not in units_of(me, cluster_id):
        raise NotAMember
    return found.unit(unit_id).goal(key)


def _keep(
    session: Session,
    me: Actor,
    place: Place,
    goal: Goal,
    standing: Standing,
    now: datetime,
    file: Given | None = None,
) -> None:
    told = goal.told
    if told is not None and goal.fresh:
        before = (told.amount, told.actual, told.done, told.said)
        same = before == (standing.amount, standing.actual, standing.done, standing.said)
        if same and (file is None or file.sha256 == told.sha256):
            return
    cluster_id, year, unit_id = place
    session.add(
        GoalReport(
            cluster_id=cluster_id,
            year=year,
            unit_id=unit_id,
            goal=goal.key,
            amount=standing.amount,
            actual="" if standing.actual is None else f"{standing.actual.normalize():f}",
            done=standing.done,
            said=standing.said,
            sha256=file.sha256 if file else "",
            file_name=shown_name(file.name) if file else "",
            file_kind=file.kind.value if file else "",
            file_size=file.size if file else 0,
            by=me.person_id,
            at=now,
        )
    )
    thing = f"goals:{cluster_id}:{year}"
    facts = {"person_id": me.person_id, "unit_id": unit_id, "cluster_id": cluster_id}
    new = {"amount": standing.amount, "done": standing.done, "file": file.sha256 if file else ""}
    note(session, now, "told", thing, part=goal.key, new=new, **facts)
    invalidate_screens(session, thing, f"cluster:{cluster_id}", but=me.chat)
