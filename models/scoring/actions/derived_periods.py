"""Derive a period from shorter ones, such as a year from its quarters."""

import hashlib
from datetime import datetime
from decimal import Decimal

from sqlalchemy import func
from sqlmodel import Session, select

from models.criteria.queries import load_current_criteria, read_table_document, serialize_table
from models.criteria.rules.answers import Answer, serialize_answer
from models.criteria.rules.derived_periods import Data, build_derived_table, raise_highest
from models.criteria.rules.settings import AVERAGE
from models.criteria.rules.table import CriteriaTable, Item
from models.criteria.tables import CriteriaSet, SetState
from models.people import access
from models.people.access import Actor, Right
from models.people.outbox import invalidate_screens, recheck_reminders
from models.scoring.actions.period_helpers import log_change, refresh_period
from models.scoring.actions.score_table.versions import begin_version
from models.scoring.queries.derived_periods import (
    PeriodParts,
    find_derived_periods,
    load_source_periods,
    reload_source_periods,
)
from models.scoring.queries.period import find_period
from models.scoring.queries.period_units import list_period_units
from models.scoring.queries.progress_board import load_period_criteria, load_period_sheets
from models.scoring.refusals import PeriodExists, PeriodNotInTable, PeriodsNotAgreed
from models.scoring.rules.stages import Stage
from models.scoring.tables import Appraisal, Entry, Period, PeriodCode, Sheet, SheetState
from models.shared.dates import get_local_date
from models.shared.points import ZERO
from models.shared.topic_names import make_cluster_topic, make_group_topic


def add_up(
    session: Session, me: Actor, cluster_id: int, year: int, code: PeriodCode, now: datetime
) -> int:
    """Open a period whose points come from the agreed shorter periods, and return its id.

    Who: the cluster's head. When: all their score tables are agreed. Does: makes a criteria table
    whose items are those periods, and a submitted, appraised sheet for each unit. The score table
    is then opened, agreed and published as usual. Refuses: NotForYou, NotYourCluster, NoCriteria,
    PeriodExists, PeriodNotInTable, PeriodsNotAgreed.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    if find_period(session, cluster_id, year, code) is not None:
        raise PeriodExists
    parts = load_source_periods(session, cluster_id, year, code)
    if parts is None:
        raise PeriodNotInTable
    if not parts.is_complete:
        raise PeriodsNotAgreed
    document = _build_table(session, cluster_id, year, code, parts)
    period = Period(
        cluster_id=cluster_id,
        year=year,
        code=code,
        criteria_set_id=_store_table(session, cluster_id, year, document, now),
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
    for unit_id in list_period_units(session, period, get_local_date(now)):
        sheet = Sheet(
            period_id=period.id,
            unit_id=unit_id,
            state=SheetState.DRAFT,
            countable=len(parts.agreed),
        )
        session.add(sheet)
    _store_results(session, period, parts, me.person_id, now)
    log_change(
        session,
        me,
        period,
        "opened",
        now,
        new={"code": period.code.value, "from_periods": [part.value for part in parts.agreed]},
    )
    invalidate_screens(
        session, make_cluster_topic(cluster_id), make_group_topic(cluster_id), but=me.chat
    )
    recheck_reminders(session, cluster_id, now)
    return period.id


def refresh_derived_periods(session: Session, part: Period, person_id: int, now: datetime) -> None:
    """Carry a period's new agreed totals into the unlocked periods that are derived from it.

    A table that is open to the units gets a new version if any of its results changes.
    """
    for period in find_derived_periods(session, part):
        session.refresh(period, with_for_update=True)
        if period.stage.is_fixed or not reload_results(session, period, person_id, now):
            continue
        if period.stage is Stage.REVIEW:
            begin_version(session, period, now)
        log_change(session, None, period, "refreshed", now, new={"from_period": part.code.value})
        refresh_period(session, None, period, now)


def reload_results(session: Session, period: Period, person_id: int, now: datetime) -> bool:
    """Give a derived period's sheets their parts' newest totals; return whether any changed.

    The caller holds the period's lock, and its table is not locked.
    """
    parts = reload_source_periods(session, period)
    items = load_period_criteria(session, period).table.items
    if any(item.highest < _fit_to_item(parts, item, parts.highest) for item in items):
        document = read_table_document(session.get_one(CriteriaSet, period.criteria_set_id))
        raised = raise_highest(document, parts.highest, parts.weights)
        period.criteria_set_id = _store_table(session, period.cluster_id, period.year, raised, now)
    return _store_results(session, period, parts, person_id, now)


def _build_table(
    session: Session, cluster_id: int, year: int, code: PeriodCode, parts: PeriodParts
) -> Data:
    source = read_table_document(load_current_criteria(session, cluster_id, year))
    worth = {part.value: points for part, points in parts.worth.items()}
    return build_derived_table(source, code, parts.how, worth, parts.highest, parts.weights)


def _store_table(
    session: Session, cluster_id: int, year: int, document: Data, now: datetime
) -> int:
    """Store a derived period's criteria table, with a version below 1 so it is never in force."""
    lowest = session.exec(
        select(func.min(CriteriaSet.version)).where(
            CriteriaSet.cluster_id == cluster_id, CriteriaSet.year == year
        )
    ).one()
    content = serialize_table(document)
    row = CriteriaSet(
        cluster_id=cluster_id,
        year=year,
        version=min(lowest, 1) - 1,
        state=SetState.FROZEN,
        title=str(document["title_vi"]),
        content=content,
        content_hash=hashlib.sha256(content.encode()).hexdigest(),
        adopted_at=now,
        frozen_at=now,
    )
    session.add(row)
    session.flush()  # the period needs its id
    return row.id


def _store_results(
    session: Session, period: Period, parts: PeriodParts, person_id: int, now: datetime
) -> bool:
    """Make the parts' totals the answers of the period's sheets; return whether any changed.

    The sheet of a unit that has no total at all stays a draft.
    """
    stored = load_period_sheets(session, period)
    table = load_period_criteria(session, period).table
    has_changed = False
    for sheet in stored.sheets:
        answers = _map_answers(parts, table, sheet.unit_id)
        earlier = stored.get_answers(sheet)
        changed = [part for part in parts.agreed if answers.get(part) != earlier.get(part)]
        if not changed:
            continue

        has_changed = True
        for part in changed:
            _store_answer(session, sheet, part.value, answers.get(part), person_id, now)
            # Points that were entered for a missing part stay until it has a total of its own.
            if sheet.unit_id in parts.agreed[part]:
                _drop_appraisal(session, sheet, part.value)
        sheet.state = SheetState.SUBMITTED if answers else SheetState.DRAFT
        sheet.answered = len(answers)
        sheet.appraised_at = (sheet.appraised_at or now) if answers else None

    session.flush()  # their points are added up from what is stored
    sheets = load_period_sheets(session, period)
    for sheet in sheets.sheets:
        sheet.points = max(sheets.compute_totals(sheet).final, ZERO)
    return has_changed


def _fit_to_item(parts: PeriodParts, item: Item, total: Decimal) -> Decimal:
    """Return a part's total as its item holds it: weighted only if the item has no weight."""
    return parts.weigh(item.code, total) / item.weight


def _map_answers(parts: PeriodParts, table: CriteriaTable, unit_id: int) -> dict[str, Answer]:
    """Map the parts to a unit's answers. One that it did not submit has none, and so counts 0.

    A part from before the unit joined is left out of an average, and adds nothing to a sum.
    """
    if not parts.has_result(unit_id):
        return {}
    unsubmitted = parts.list_unsubmitted(unit_id)
    excused = Answer(not_assigned=True) if parts.how == AVERAGE else Answer(actual=ZERO)
    answers = {}
    for part, totals in parts.agreed.items():
        if unit_id in totals:
            answers[part.value] = Answer(
                actual=_fit_to_item(parts, table.get_item(part), totals[unit_id])
            )
        elif part not in unsubmitted:
            answers[part.value] = excused
    return answers


def _store_answer(
    session: Session, sheet: Sheet, code: str, answer: Answer | None, person_id: int, now: datetime
) -> None:
    key = (sheet.id, code)
    entry = session.get(Entry, key) or Entry(sheet_id=sheet.id, code=code, by=person_id, at=now)
    entry.answer = None if answer is None else serialize_answer(answer)
    entry.version += 1
    entry.by = person_id
    entry.at = now
    session.add(entry)


def _drop_appraisal(session: Session, sheet: Sheet, code: str) -> None:
    if appraisal := session.get(Appraisal, (sheet.id, code)):
        session.delete(appraisal)
