"""Derive a period from shorter ones, such as a year from its quarters."""

import hashlib
from datetime import datetime
from decimal import Decimal

from sqlalchemy import func
from sqlmodel import Session, select

from models.criteria.queries import current_set, read_table_document, serialize_table
from models.criteria.rules.answers import Answer, to_json
from models.criteria.rules.derived_periods import table_of_periods
from models.criteria.rules.settings import AVERAGE
from models.criteria.tables import CriteriaSet, SetState
from models.people import access
from models.people.access import Actor, Right
from models.people.outbox import invalidate_screens, recheck_reminders
from models.scoring.actions.period_helpers import log_change
from models.scoring.queries.derived_periods import PeriodParts, load_source_periods
from models.scoring.queries.period import find_period
from models.scoring.queries.period_units import list_period_units
from models.scoring.queries.progress_board import period_sheets
from models.scoring.refusals import PeriodExists, PeriodNotInTable, PeriodsNotAgreed
from models.scoring.rules.stages import Stage
from models.scoring.tables import Entry, Period, PeriodCode, Sheet, SheetState
from models.shared.dates import local_date
from models.shared.points import ZERO
from models.shared.topic_names import cluster_topic, group_topic


def add_up(
    session: Session, me: Actor, cluster_id: int, year: int, code: PeriodCode, now: datetime
) -> int:
    """Open a period whose points come from the agreed shorter periods, and return its id.

    Who: the cluster's head. When: all their score tables are agreed. Does: makes a criteria table
    whose items are those periods, and a submitted, appraised sheet for each unit. The score table
    is then opened, agreed and published as usual. Refuses: NotForYou, NotYourCluster, NoCriteria,
    PeriodExists, PeriodNotInTable, PeriodsNotAgreed.
    """
    access.require(me, cluster_id, Right.MANAGE, year)
    if find_period(session, cluster_id, year, code) is not None:
        raise PeriodExists
    parts = load_source_periods(session, cluster_id, year, code)
    if parts is None:
        raise PeriodNotInTable
    if not parts.is_complete:
        raise PeriodsNotAgreed
    period = Period(
        cluster_id=cluster_id,
        year=year,
        code=code,
        criteria_set_id=_table(session, cluster_id, year, code, parts, now),
        opened_at=now,
        opened_by=me.person_id,
        due_at=now,
        late_per_day=ZERO,
        late_cap=ZERO,
        stage=Stage.APPRAISAL,
        closed_at=now,
    )
    session.add(period)
    session.flush()  # the sheets need the period's id
    for unit_id in list_period_units(session, period, local_date(now)):
        _sheet(session, me, period, unit_id, parts, now)
    session.flush()  # their points are added up from what is stored
    sheets = period_sheets(session, period)
    for sheet in sheets.handed_in:
        sheet.points = max(sheets.totals(sheet).final, ZERO)
    log_change(
        session,
        me,
        period,
        "opened",
        now,
        new={"code": period.code.value, "from_periods": [part.value for part in parts.agreed]},
    )
    invalidate_screens(session, cluster_topic(cluster_id), group_topic(cluster_id), but=me.chat)
    recheck_reminders(session, cluster_id, now)
    return period.id


def _table(
    session: Session,
    cluster_id: int,
    year: int,
    code: PeriodCode,
    parts: PeriodParts,
    now: datetime,
) -> int:
    """Store the derived period's criteria table, with a version below 1 so it is never in force."""
    source = read_table_document(current_set(session, cluster_id, year))
    lowest = session.exec(
        select(func.min(CriteriaSet.version)).where(
            CriteriaSet.cluster_id == cluster_id, CriteriaSet.year == year
        )
    ).one()
    highest = max(
        (points for given in parts.agreed.values() for points in given.values()), default=ZERO
    )
    worth = {part.value: points for part, points in parts.worth.items()}
    content = serialize_table(table_of_periods(source, code, parts.how, worth, highest))
    row = CriteriaSet(
        cluster_id=cluster_id,
        year=year,
        version=min(lowest, 1) - 1,
        state=SetState.FROZEN,
        title=str(source["title_vi"]),
        content=content,
        content_hash=hashlib.sha256(content.encode()).hexdigest(),
        adopted_at=now,
        frozen_at=now,
    )
    session.add(row)
    session.flush()  # the period needs its id
    return row.id


def _sheet(
    session: Session, me: Actor, period: Period, unit_id: int, parts: PeriodParts, now: datetime
) -> None:
    """Add a unit's sheet with its results; it stays a draft if the unit has no score at all."""
    given = {part.value: finals.get(unit_id) for part, finals in parts.agreed.items()}
    scored = any(points is not None for points in given.values())
    sheet = Sheet(
        period_id=period.id,
        unit_id=unit_id,
        state=SheetState.SUBMITTED if scored else SheetState.DRAFT,
        answered=len(given) if scored else 0,
        countable=len(given),
        appraised_at=now if scored else None,
    )
    session.add(sheet)
    session.flush()  # the entries need the sheet's id
    for part, points in given.items() if scored else ():
        answer = _answer(points, parts.how)
        session.add(
            Entry(
                sheet_id=sheet.id,
                code=part,
                answer=to_json(answer),
                version=1,
                by=me.person_id,
                at=now,
            )
        )


def _answer(points: Decimal | None, how: str) -> Answer:
    """Turn a period's result into an answer. A missing one is skipped in an average, else zero."""
    if points is None and how == AVERAGE:
        return Answer(not_assigned=True)
    return Answer(actual=points or ZERO)
