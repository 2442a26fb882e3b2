"""Assign items to bodies from outside the cluster, and notify their people.

When the head accepts a sheet, the items of outside bodies are skipped, so that one press does not
override a department. She can accept those items separately, so that a body that does not answer
blocks nobody.
"""

from collections.abc import Iterable
from datetime import datetime

from sqlmodel import Session, select

from models.criteria.queries import (
    get_table,
    load_assignments,
    load_current_criteria,
)
from models.criteria.rules.assignments import serialize_assignments
from models.criteria.rules.item_matching import match_items, move_codes
from models.criteria.rules.parts import collect_item_codes
from models.criteria.rules.table import CriteriaTable
from models.criteria.tables import CriteriaSet
from models.people.access import Actor, Right, require_right
from models.people.actions.outside_bodies import set_outside_body_items
from models.people.outbox import enqueue_letters, invalidate_screens
from models.people.queries.members import list_joined_people
from models.people.refusals import NotYourCluster
from models.people.tables import Charge
from models.scoring.queries.outside_bodies import list_outside_bodies
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.refusals import UnknownItem
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic


def assign_items(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    unit_id: int,
    codes: Iterable[str],
    now: datetime,
) -> None:
    """Set the parts, groups or items of a year's table that an outside body scores.

    Who: the cluster's head. When: the year has a table in force, and the body has been added. Does:
    its people see only these items, of all units, and are notified if appraisal is under way.
    Existing scores stay. Refuses: NotForYou, NotYourCluster, NoCriteria, UnknownItem.
    """
    require_right(me, cluster_id, Right.RUN)
    if session.get(Charge, (cluster_id, year, unit_id)) is None:
        raise NotYourCluster
    row = load_current_criteria(session, cluster_id, year)
    table = get_table(session, row)
    wanted = list(dict.fromkeys(map(table.find_code, codes)))
    for code in wanted:
        if not collect_item_codes(table, {code}):
            raise UnknownItem(code)
    if not set_outside_body_items(session, me, cluster_id, year, unit_id, wanted, now):
        return
    periods = session.exec(select(Period).filter_by(cluster_id=cluster_id, year=year)).all()
    for period in periods:
        if period.stage.is_running and period.criteria_set_id != row.id:
            _assign_in_replaced_table(session, period, unit_id, wanted, table)
        if period.stage is Stage.APPRAISAL:
            invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)
            if wanted:
                _tell_body(session, period, unit_id, now)


def _assign_in_replaced_table(
    session: Session, period: Period, unit_id: int, codes: list[str], current: CriteriaTable
) -> None:
    """Give a body the same items in a period's earlier table; it keeps those that only that has."""
    criteria = session.get_one(CriteriaSet, period.criteria_set_id)
    if criteria.kept is None:
        return
    table = get_table(session, criteria)
    matches = match_items(current, table)
    given = load_assignments(session, criteria)
    unmatched = collect_item_codes(table, given.charges[unit_id]).difference(matches.values())
    given.charges[unit_id] = [*move_codes(codes, current, table, matches), *sorted(unmatched)]
    criteria.kept = serialize_assignments(given)


def notify_outside_bodies(session: Session, period: Period, now: datetime) -> None:
    """Notify the people of each outside body, once, that they can begin to score."""
    loaded = load_period_criteria(session, period)
    for body in list_outside_bodies(session, period, loaded, get_local_date(now)):
        _tell_body(session, period, body.unit_id, now)


def _tell_body(session: Session, period: Period, unit_id: int, now: datetime) -> None:
    people = list_joined_people(session, period.cluster_id, get_local_date(now), unit_id=unit_id)
    enqueue_letters(session, now, "charged", f"{period.id}:{unit_id}", people, period=period.id)
