"""Load periods, sheets and cross-scoring tasks after checking the actor's right to them."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from sqlalchemy import bindparam, exists
from sqlalchemy.orm import aliased
from sqlmodel import Session, col

from models.criteria.queries import load_targets
from models.criteria.rules.answers import deserialize_answer
from models.criteria.rules.settings import Layer
from models.criteria.tables import CriteriaSet
from models.people.access import (
    Actor,
    Right,
    Seat,
    get_seat,
    holds_right,
    load_yearly_row,
    require_right,
    speaks_for,
)
from models.people.refusals import ChairNeedsVote, NotForYou, NotYourCluster
from models.people.tables import Cluster, Person, Role, UnitName
from models.scoring.refusals import (
    ChangedMeanwhile,
    NotYourTask,
    NotYourUnit,
    OwnUnit,
    PeriodCancelled,
    ProxyForOwnUnit,
    UnitLeft,
    UnitSubmittedItself,
    WrongStage,
)
from models.scoring.rules.proxy import Proxy, ProxyEntry
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    Appraisal,
    CrossRound,
    CrossScore,
    CrossTask,
    Entry,
    Period,
    PeriodCode,
    ProxySheet,
    Sheet,
    SheetState,
)
from models.scoring.visibility import build_reader, list_outside_body_items
from models.shared.tables import TODAY, inline_enum, select_columns


def _load_period(
    session: Session, me: Actor, period_id: int, right: Right | None, *, lock: bool = False
) -> Period:
    """Check a right on a period, which a deputy in the chair has only if her meeting reviews it."""
    if period := session.get(Period, period_id):
        me = me.grant_review_chair_rights(period.year, period.code)
    return _require_uncancelled(load_yearly_row(session, me, Period, period_id, right, lock=lock))


def load_period(session: Session, me: Actor, period_id: int, right: Right | None = None) -> Period:
    """Return the period if the actor has `right` in its cluster, or any seat if none is given."""
    me = me.add_period_seats(period_id)
    return _load_period(session, me, period_id, right)


def lock_period_with_right(
    session: Session, me: Actor, period_id: int, right: Right | None
) -> Period:
    """Lock and return the period if the actor has `right` in its cluster; for None, any seat."""
    return _load_period(session, me, period_id, right, lock=True)


def load_period_to_finish(
    session: Session, me: Actor, period_id: int, *, lock: bool = False
) -> Period:
    """Return the period to the head of its year, or to the deputy who chairs its review."""
    return _load_period(session, me, period_id, Right.RUN, lock=lock)


def require_head_or_vote(me: Actor, period: Period, *, is_approved: bool = False) -> None:
    """Raise ChairNeedsVote if a deputy in the chair would settle a table without the units."""
    if not (is_approved or holds_right(me, period.cluster_id, Right.MANAGE, period.year)):
        raise ChairNeedsVote


def _require_uncancelled(period: Period) -> Period:
    if period.stage is Stage.CANCELLED:
        raise PeriodCancelled
    return period


def lock_unagreed_period(session: Session, me: Actor, period_id: int) -> Period:
    """Lock and return the period for its head. Raises WrongStage once the table is agreed."""
    period = load_period_to_finish(session, me, period_id, lock=True)
    if period.stage.is_fixed:
        raise WrongStage(period.stage)
    return period


_PERIOD_OF_SHEET = (
    select_columns(Period)
    .join(Sheet, col(Sheet.period_id) == Period.id)
    .where(col(Sheet.id) == bindparam("sheet_id"))
    .execution_options(populate_existing=True)
)
_HELD = _PERIOD_OF_SHEET.with_for_update(read=True, of=Period)
_HELD_ALONE = _PERIOD_OF_SHEET.with_for_update(of=Period)


def hold_period(session: Session, sheet_id: int, *, alone: bool = False) -> None:
    """Lock a sheet's period, so that its stage cannot change until the transaction ends.

    Call it before locking the sheet: one lock order prevents deadlocks. The lock is shared; `alone`
    makes it exclusive, for changes that concern the whole table. The period is read again, as it
    may have changed during the wait.
    """
    session.scalars(_HELD_ALONE if alone else _HELD, {"sheet_id": sheet_id}).first()


@dataclass(frozen=True, slots=True)
class OpenSheet:
    """A sheet with its period and the other data that its screens and rules need."""

    sheet: Sheet
    period: Period
    cluster_name: str
    content_hash: str
    unit_name: str
    targets: Mapping[str, Decimal | None]
    """Item code -> the unit's assigned target (none: *không giao chỉ tiêu*)."""
    entry: ProxyEntry | None
    """The proxy entry made on the unit's behalf, which counts in place of its own answers."""
    item_by_item: bool
    """The cluster requires each item to be answered by itself."""
    midyear_id: int | None
    """For a year-end sheet: the sheet that its unit has itself submitted at mid-year."""

    @property
    def entry_number(self) -> int:
        """The number of the proxy entry, or 0 without one."""
        return self.entry.proxy.number if self.entry else 0

    @property
    def is_being_replaced(self) -> bool:
        """Whether the unit is filling in a sheet of its own to replace the proxy entry."""
        return bool(self.entry and self.entry.proxy.replacing) and not self.period.stage.is_open


_NAME_TODAY = (
    select_columns(UnitName.name)
    .where(
        col(UnitName.unit_id) == Sheet.unit_id,
        col(UnitName.from_on) <= TODAY,
    )
    .order_by(col(UnitName.from_on).desc())
    .limit(1)
    .scalar_subquery()
)
_EARLIER_SHEET = aliased(Sheet)
_EARLIER_PERIOD = aliased(Period)
_MIDYEAR_ID = (
    select_columns(_EARLIER_SHEET.id)
    .join(_EARLIER_PERIOD, col(_EARLIER_PERIOD.id) == _EARLIER_SHEET.period_id)
    .where(
        col(Period.code) == PeriodCode.YEAR_END,
        col(_EARLIER_PERIOD.code) == PeriodCode.MID_YEAR,
        col(_EARLIER_PERIOD.cluster_id) == Period.cluster_id,
        col(_EARLIER_PERIOD.year) == Period.year,
        col(_EARLIER_PERIOD.stage) != inline_enum(Stage.CANCELLED),
        col(_EARLIER_SHEET.unit_id) == Sheet.unit_id,
        col(_EARLIER_SHEET.state) == SheetState.SUBMITTED,
        ~exists().where(col(ProxySheet.sheet_id) == _EARLIER_SHEET.id),
    )
    .scalar_subquery()
)
_SHEET = (
    select_columns(
        Sheet,
        Period,
        Cluster.name,
        CriteriaSet.content_hash,
        _NAME_TODAY,
        Cluster.item_by_item,
        _MIDYEAR_ID,
    )
    .join(Period, col(Period.id) == Sheet.period_id)
    .join(Cluster, col(Cluster.id) == Period.cluster_id)
    .join(CriteriaSet, col(CriteriaSet.id) == Period.criteria_set_id)
    .where(col(Sheet.id) == bindparam("sheet_id"))
)
# Refresh rows that the session already holds: they may have changed during the wait for the lock.
_SHEET_LOCKED = _SHEET.with_for_update(of=Sheet).execution_options(populate_existing=True)


_CONFIRMER = aliased(Person)
_ENTRIES = (
    select_columns(ProxySheet, Person.name, _CONFIRMER.name)
    .join(Person, col(Person.id) == ProxySheet.by)
    .outerjoin(_CONFIRMER, col(_CONFIRMER.id) == ProxySheet.confirmed_by)
    .execution_options(populate_existing=True)
)
_OF_SHEET = _ENTRIES.where(col(ProxySheet.sheet_id) == bindparam("sheet"))
_OF_PERIOD = _ENTRIES.join(Sheet, col(Sheet.id) == ProxySheet.sheet_id).where(
    col(Sheet.period_id) == bindparam("period")
)


def _find_entry(session: Session, sheet: Sheet) -> ProxyEntry | None:
    """Return the proxy entry that counts for the sheet, if there is one."""
    if sheet.state != SheetState.SUBMITTED:
        return None
    row = session.execute(_OF_SHEET, {"sheet": sheet.id}).first()
    return _read_entry(*row) if row else None


def list_entries(session: Session, period_id: int) -> dict[int, ProxyEntry]:
    """Map sheet ids to what was entered on their units' behalf in a period."""
    rows = session.execute(_OF_PERIOD, {"period": period_id})
    return {row[0].sheet_id: _read_entry(*row) for row in rows}


def _read_entry(row: ProxySheet, by: str, confirmer: str | None) -> ProxyEntry:
    proxy = Proxy(
        number=row.number,
        person_id=row.by,
        by=by,
        at=row.at,
        received_on=row.received_on,
        confirmed_by=confirmer or "",
        replacing=row.replacing,
    )
    answers = {code: deserialize_answer(answer) for code, answer in row.answers.items()}
    return ProxyEntry(proxy, answers, row.notes)


def _load_unchecked_sheet(
    session: Session, sheet_id: int, today: date, *, lock: bool = False
) -> OpenSheet | None:
    """Load a sheet without checking rights. It is cached for the transaction; `lock` rereads it."""
    opened: dict[int, OpenSheet] = session.info.setdefault("sheets", {})
    if sheet_id in opened and not lock:
        return opened[sheet_id]
    values = {"sheet_id": sheet_id, "today": today}
    row = session.execute(_SHEET_LOCKED if lock else _SHEET, values).first()
    if row is None:
        return None
    sheet, period, cluster_name, content_hash, unit_name, item_by_item, midyear_id = row
    _require_uncancelled(period)
    if sheet.excused_at:
        raise UnitLeft
    if period.targets is None:
        targets = load_targets(session, period.criteria_set_id, sheet.unit_id)
    else:
        targets = period.read_targets(sheet.unit_id)
    entry = _find_entry(session, sheet)
    opened[sheet_id] = OpenSheet(
        sheet=sheet,
        period=period,
        cluster_name=cluster_name,
        content_hash=content_hash,
        unit_name=unit_name,
        targets=targets,
        entry=entry,
        item_by_item=item_by_item,
        midyear_id=midyear_id,
    )
    return opened[sheet_id]


def forget_sheets(session: Session) -> None:
    """Clear the transaction's cache of sheets, after a proxy entry has changed."""
    session.info.pop("sheets", None)
    session.info.pop("midyear", None)


def is_own_sheet(me: Actor, open_sheet: OpenSheet) -> bool:
    """Return whether the actor speaks for the sheet's unit, even if that has left since."""
    period = open_sheet.period
    return speaks_for(me.add_period_seats(period.id), period.cluster_id, open_sheet.sheet.unit_id)


def load_own_sheet(
    session: Session, me: Actor, sheet_id: int, today: date, *, lock: bool = False
) -> OpenSheet:
    """Return a sheet of a unit that the actor represents. Raises NotYourUnit."""
    open_sheet = _load_unchecked_sheet(session, sheet_id, today, lock=lock)
    if open_sheet is None or not is_own_sheet(me, open_sheet):
        raise NotYourUnit
    return open_sheet


def load_readable_sheet(
    session: Session, me: Actor, sheet_id: int, today: date, layer: Layer = Layer.SELF
) -> OpenSheet:
    """Return a sheet if the actor may see its `layer`, as `rules/stages.py` decides."""
    open_sheet = load_any_sheet(session, me, sheet_id, today)
    if not build_reader(session, me, open_sheet.period, today).sees(open_sheet.sheet, layer):
        raise NotForYou
    return open_sheet


def load_any_sheet(session: Session, me: Actor, sheet_id: int, today: date) -> OpenSheet:
    """Return a sheet of a cluster where the actor has a seat, without checking visibility."""
    open_sheet = _load_unchecked_sheet(session, sheet_id, today)
    if open_sheet is None:
        raise NotYourCluster
    get_seat(me.add_period_seats(open_sheet.period.id), open_sheet.period.cluster_id)
    return open_sheet


def lock_sheet_for_vote(session: Session, sheet_id: int, today: date) -> OpenSheet | None:
    """Lock a sheet and its period for a vote's result, which needs nobody's right."""
    hold_period(session, sheet_id, alone=True)
    return _load_unchecked_sheet(session, sheet_id, today, lock=True)


def load_sheet_for_evidence(session: Session, me: Actor, sheet_id: int, today: date) -> OpenSheet:
    """Return a sheet whose evidence the actor may see; see also `find_permitted_items`."""
    open_sheet = _find_sheet_from_outside(session, me, sheet_id, today) or load_any_sheet(
        session, me, sheet_id, today
    )
    if not build_reader(session, me, open_sheet.period, today).sees_evidence(open_sheet.sheet):
        raise NotForYou
    return open_sheet


def find_permitted_items(
    session: Session, me: Actor, open_sheet: OpenSheet, today: date
) -> frozenset[str] | None:
    """Return the item codes that the actor is limited to in a sheet, or None without a limit."""
    reader = build_reader(session, me, open_sheet.period, today)
    return reader.charged if reader.sees_only_part(open_sheet.sheet) else None


def require_sheet_to_judge(
    session: Session, me: Actor, sheet_id: int, today: date, *, lock: bool = False
) -> OpenSheet:
    """Return a sheet that the actor appraises, wholly or in part for an outside body."""
    open_sheet = _find_sheet_from_outside(session, me, sheet_id, today, lock=lock)
    return open_sheet or load_appraised_sheet(session, me, sheet_id, today, lock=lock)


def _find_sheet_from_outside(
    session: Session, me: Actor, sheet_id: int, today: date, *, lock: bool = False
) -> OpenSheet | None:
    """Return the sheet if the actor appraises a part of it for an outside body, else None."""
    if not me.outside:
        return None
    open_sheet = _load_unchecked_sheet(session, sheet_id, today, lock=lock)
    if open_sheet is None:
        return None
    reader = build_reader(session, me, open_sheet.period, today)
    return open_sheet if reader.appraises_part(open_sheet.sheet) else None


def load_appraised_period(session: Session, me: Actor, period_id: int) -> Period:
    """Return the period if the actor has a seat in its cluster or scores for an outside body."""
    period = session.get(Period, period_id) if me.outside else None
    if period is not None and list_outside_body_items(session, me, period):
        return _require_uncancelled(period)
    return load_period(session, me, period_id)


def load_appraised_sheet(
    session: Session, me: Actor, sheet_id: int, today: date, *, lock: bool = False
) -> OpenSheet:
    """Return a sheet that the actor may appraise: never their own unit's, whatever its office."""
    open_sheet = _load_unchecked_sheet(session, sheet_id, today, lock=lock)
    if open_sheet is None:
        raise NotYourCluster
    get_seat(me, open_sheet.period.cluster_id)
    if is_own_sheet(me, open_sheet):
        raise OwnUnit
    if not build_reader(session, me, open_sheet.period, today).may_appraise(open_sheet.sheet):
        raise NotForYou
    return open_sheet


def load_sheet_for_head(
    session: Session, me: Actor, sheet_id: int, today: date, *, lock: bool = False
) -> OpenSheet:
    """Return a sheet if the actor is the head of its cluster."""
    open_sheet = _load_unchecked_sheet(session, sheet_id, today, lock=lock)
    if open_sheet is None:
        raise NotYourCluster
    me = me.grant_review_chair_rights(open_sheet.period.year, open_sheet.period.code)
    require_right(me, open_sheet.period.cluster_id, Right.RUN, open_sheet.period.year)
    return open_sheet


def load_proxy_sheet(
    session: Session, me: Actor, sheet_id: int, today: date, *, lock: bool = False
) -> OpenSheet:
    """Return a sheet that the actor, as head or secretary, may now enter on its unit's behalf."""
    open_sheet = _load_unchecked_sheet(session, sheet_id, today, lock=lock)
    if open_sheet is None:
        raise NotYourCluster
    me = me.grant_review_chair_rights(open_sheet.period.year, open_sheet.period.code)
    require_right(me, open_sheet.period.cluster_id, Right.PREPARE, open_sheet.period.year)
    if is_own_sheet(me, open_sheet):  # an office could otherwise backdate its own sheet
        raise ProxyForOwnUnit
    if open_sheet.period.stage.is_fixed:
        raise WrongStage(open_sheet.period.stage)
    if open_sheet.entry is None and open_sheet.sheet.state != SheetState.DRAFT:
        raise UnitSubmittedItself
    return open_sheet


# -- cross-scoring tasks ---------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class OpenTask:
    """A cross-scoring task with its sheet and its round."""

    task: CrossTask
    found: OpenSheet
    crossing: CrossRound


def require_own_cross_task(
    session: Session, me: Actor, task_id: int, today: date, *, lock: bool = False
) -> OpenTask:
    """Return a cross-scoring task of a unit that the actor represents.

    Anybody else gets NotYourTask whatever the task is, or the scored unit could learn from the
    refusals who scores its sheet. Raises OwnUnit if the actor also represents the scored unit.
    """
    # Reread when locking: the task may have been deleted during the wait for the lock.
    task = session.get(CrossTask, task_id, with_for_update=lock, populate_existing=lock)
    if task is None:
        raise NotYourTask
    me = me.add_period_seats(task.period_id)
    seats = [seat for seat in me.seats if _speaks_for(seat, task.rater_unit_id)]
    if not seats:
        raise NotYourTask
    open_sheet = load_any_sheet(session, me, task.sheet_id, today)
    if all(seat.cluster_id != open_sheet.period.cluster_id for seat in seats):
        raise NotYourTask
    if any(_speaks_for(seat, open_sheet.sheet.unit_id) for seat in me.seats):
        raise OwnUnit
    crossing = session.get(CrossRound, task.period_id, populate_existing=lock)
    if crossing is None:
        raise NotYourTask
    return OpenTask(task, open_sheet, crossing)


def _speaks_for(seat: Seat, unit_id: int) -> bool:
    return seat.unit_id == unit_id and seat.role != Role.OBSERVER


# -- concurrent changes ----------------------------------------------------------------------------


def check_expected_version(
    session: Session,
    me: Actor,
    row: Entry | Appraisal | CrossScore | None,
    expected_version: int | None,
    label: str,
) -> None:
    """Raise ChangedMeanwhile if somebody else has changed the item's row since the actor saw it.

    `expected_version` is the version that was on screen, or None to skip the check. The actor's own
    changes never conflict.
    """
    if row is None or expected_version in (None, row.version) or row.by == me.person_id:
        return
    raise ChangedMeanwhile(session.get_one(Person, row.by).name, label)
