"""Record the units' progress on the year's targets, and remind them to report it."""

from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from models.people import access
from models.people.access import Actor, Right, list_own_unit_ids
from models.people.outbox import enqueue_daytime_letters
from models.people.queries.members import list_reachable_people
from models.pledges.queries.goal import Goal, load_goals
from models.pledges.refusals import TellFirst
from models.pledges.rules.goal import GoalStanding, read_standing, read_verdict
from models.pledges.tables import GoalReport
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.rules.evidence import clean_file_name
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.refusals import RemindedToday
from models.year.actions.change_log import log_change
from models.year.refusals import NotAMember, NothingPending

Place = tuple[int, int, int]
"""A cluster's id, a year and a unit's id."""


def report_progress(
    session: Session, me: Actor, place: Place, key: str, typed: str, now: datetime
) -> None:
    """Record a unit's typed progress on a target; the latest report counts.

    Who: anybody who speaks for the unit. Does: stores the number and the remark, or a bare yes or
    no for a target without a figure. Repeating it changes nothing until the next reporting step.
    Refuses: NotYourCluster, NotAMember, UnknownButton, and what `read_standing` raises.
    """
    goal = _load_own_goal(session, me, place, key, now)
    verdict = read_verdict(typed) if goal.planned is None else None
    if verdict is not None:
        # Like any typed report, it replaces what was typed without an answer.
        standing = _apply_verdict(goal, done=verdict, explains=False)
        _store_progress(session, me, place, goal, standing, now)
        return

    standing = read_standing(goal.content, typed)
    if goal.planned is None and goal.told is not None and not goal.is_awaited:
        # A remark does not undo the chosen answer.
        standing = replace(standing, done=goal.told.done, is_under_way=goal.told.says_under_way)
    _store_progress(session, me, place, goal, standing, now)


def set_target_reached(
    session: Session, me: Actor, place: Place, key: str, now: datetime, *, done: bool
) -> None:
    """Record whether a target without a figure is reached.

    What the unit has typed today without an answer stays, as its explanation. Otherwise like
    `report_progress`. Refuses: NotYourCluster, NotAMember, UnknownButton.
    """
    goal = _load_own_goal(session, me, place, key, now)
    is_of_today = goal.told is not None and get_local_date(goal.told.at) == get_local_date(now)
    standing = _apply_verdict(goal, done=done, explains=is_of_today)
    _store_progress(session, me, place, goal, standing, now)


def _apply_verdict(goal: Goal, *, done: bool, explains: bool) -> GoalStanding:
    """Return a target's standing with an answer, and without words that may contradict it.

    The last report's figure and remark stay if they were given for this review with the same
    answer. Without an answer they tell of work under way, unless the report `explains` this one.
    """
    fits = goal.done == done or (explains and not goal.has_verdict)
    kept = _get_standing(goal) if fits and not goal.is_awaited else GoalStanding()
    return replace(kept, done=done, is_under_way=not done)


def attach_progress_file(
    session: Session, me: Actor, place: Place, key: str, file: NewEvidence, now: datetime
) -> None:
    """Attach a file to the unit's latest progress report on a target.

    Who: anybody who speaks for the unit. When: it has reported progress. Does: stores a copy of
    that report with the file; earlier reports keep their files. Refuses: NotYourCluster,
    NotAMember, UnknownButton, TellFirst.
    """
    goal = _load_own_goal(session, me, place, key, now)
    if goal.told is None:
        raise TellFirst
    _store_progress(session, me, place, goal, _get_standing(goal), now, file)


def remind_units(session: Session, me: Actor, cluster_id: int, year: int, now: datetime) -> int:
    """Remind the units that have unreported targets, and return how many people are asked.

    Who: the cluster's head. When: a target is unreported; once a day. Does: queues a letter to
    everybody who speaks for such a unit, outside their quiet hours. Refuses: NotForYou,
    NotYourCluster, NothingPending, RemindedToday.
    """
    access.require_right(me, cluster_id, Right.RUN)
    goals = load_goals(session, me, cluster_id, year, now)
    today = get_local_date(now)
    silent = frozenset(unit.unit_id for unit in goals.units if unit.untold)
    if not silent:
        raise NothingPending
    people = list_reachable_people(session, cluster_id, silent, today, me.person_id)
    key = f"{cluster_id}:{year}:{today}"
    told = enqueue_daytime_letters(
        session, now, "goals", key, people, cluster=cluster_id, year=year
    )
    if not told:
        raise RemindedToday
    write_audit_entry(
        session,
        now,
        "reminded now",
        f"goals:{cluster_id}:{year}",
        person_id=me.person_id,
        cluster_id=cluster_id,
        new={"people": told},
    )
    return told


def _load_own_goal(session: Session, me: Actor, place: Place, key: str, now: datetime) -> Goal:
    cluster_id, year, unit_id = place
    goals = load_goals(session, me, cluster_id, year, now)
    if unit_id not in list_own_unit_ids(me, cluster_id):
        raise NotAMember
    return goals.get_unit(unit_id).get_goal(key)


def _get_standing(goal: Goal) -> GoalStanding:
    told = goal.told
    if told is None:
        return GoalStanding()
    return GoalStanding(told.amount, told.actual, told.done, told.said, told.says_under_way)


def _store_progress(
    session: Session,
    me: Actor,
    place: Place,
    goal: Goal,
    standing: GoalStanding,
    now: datetime,
    file: NewEvidence | None = None,
) -> None:
    told = goal.told
    is_same = (goal.fresh or file is not None) and standing == _get_standing(goal)
    if told and is_same and (file is None or file.sha256 == told.sha256):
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
            is_under_way=standing.is_under_way,
            said=standing.said,
            sha256=file.sha256 if file else "",
            file_name=clean_file_name(file.name) if file else "",
            file_kind=file.kind.value if file else "",
            file_size=file.size if file else 0,
            by=me.person_id,
            # A proof that comes later does not make June's figure one for the year's end.
            at=told.at if told and file else now,
        )
    )
    thing = f"goals:{cluster_id}:{year}"
    new = {"amount": standing.amount, "done": standing.done, "file": file.sha256 if file else ""}
    log_change(session, me, cluster_id, thing, "told", now, unit_id=unit_id, part=goal.key, new=new)
