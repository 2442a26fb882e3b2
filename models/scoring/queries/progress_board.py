"""Load the progress board, find a cluster's periods, and load all sheets of a period at once."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from decimal import Decimal
from enum import Enum, auto
from functools import partial
from typing import Any

from sqlalchemy import bindparam
from sqlmodel import Session, col, select

from models.criteria.queries import LoadedCriteria, get_cached_table, map_targets
from models.criteria.rules.answers import Answer, parse_stored_answer
from models.criteria.rules.points import Totals, compute_late_points
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.criteria.tables import CriteriaSet
from models.people.access import Actor, Right, Seat, has_right
from models.people.queries.logins import list_unrepresented_units
from models.people.queries.members import map_unit_names
from models.people.tables import (
    Account,
    Cluster,
    EmulationYear,
    Mandate,
    can_be_notified,
    has_account,
    speaks_in_review,
)
from models.scoring.access import list_entries
from models.scoring.queries.period import PeriodState, build_period_state, list_opened_codes
from models.scoring.queries.sheet_deadlines import (
    count_days_late,
    get_sheet_deadline,
    is_sheet_closed,
)
from models.scoring.queries.sheets.evidence import map_proven_items
from models.scoring.queries.sheets.proxy import adapt_table
from models.scoring.queries.sheets.sheet import ANSWER, add_up_answers, has_lateness_deduction
from models.scoring.rules.proxy import Proxy, ProxyEntry
from models.scoring.rules.stages import Stage
from models.scoring.tables import NOT_CANCELLED, NOT_EXCUSED, Entry, Period, Sheet, SheetState
from models.scoring.visibility import Reader, build_reader
from models.shared.kept_reads import read_until_written, watch_statements
from models.shared.memo import Memo
from models.shared.points import ZERO
from models.shared.tables import TODAY, fetch_prepared, select_columns


class BoardStatus(Enum):
    """A unit's status on the progress board."""

    SUBMITTED = auto()
    RETURNED = auto()
    UNDER_WAY = auto()
    NOT_STARTED = auto()
    NEVER_JOINED = auto()


@dataclass(frozen=True, slots=True)
class UnitRow:
    """A unit on the progress board. `points` is None if the reader may not see them."""

    sheet_id: int
    unit_id: int
    name: str
    short_name: str
    standing: BoardStatus
    answered: int
    countable: int
    points: Decimal | None
    late_days: int
    over: bool
    reminded_today: bool
    proxy: Proxy | None = None
    """Who entered the sheet on the unit's behalf."""
    may_enter: bool = False
    """The reader may enter the sheet for the unit, or correct that entry."""
    asks_time: bool = False
    """Its request for more time waits for the head."""
    own_due_at: datetime | None = None
    """Its own deadline, if that is later than the period's and its sheet is still due."""
    is_unreached: bool = False
    """It has joined and its sheet is due, but none of its people gets notifications."""


@dataclass(frozen=True, slots=True)
class Board:
    """A period's progress, unit by unit."""

    period: PeriodState
    rows: tuple[UnitRow, ...]
    may_run: bool
    may_remind: bool
    may_read: bool
    """The reader holds an office or observes, and may read the score table from appraisal on."""
    may_appraise: bool
    """The period is being appraised, and the reader may appraise at least one sheet."""
    may_invite: bool
    has_uninvited: bool
    """The reader may invite, and some unit has not joined and has no valid code."""
    is_chair_only: bool
    """The reader runs the period only as the deputy who chairs its meeting."""
    awaits_new_vote: bool = False
    """The table is locked, but the units have yet to approve it."""

    @property
    def submitted(self) -> int:
        """How many units have handed in."""
        return sum(row.standing == BoardStatus.SUBMITTED for row in self.rows)

    @property
    def owing(self) -> tuple[UnitRow, ...]:
        """The units that have not handed in."""
        return tuple(row for row in self.rows if row.standing != BoardStatus.SUBMITTED)

    @property
    def awaited(self) -> tuple[UnitRow, ...]:
        """Units that have not handed in and still may."""
        return tuple(row for row in self.owing if not row.over)

    @property
    def unheard(self) -> tuple[UnitRow, ...]:
        """The units of which nobody has joined, so that there is nobody to remind."""
        return tuple(row for row in self.rows if row.standing == BoardStatus.NEVER_JOINED)

    @property
    def to_remind(self) -> tuple[UnitRow, ...]:
        """The units that may still hand in, have joined, and were not reminded today."""
        return tuple(
            row
            for row in self.owing
            if row not in self.unheard and not row.over and not row.reminded_today
        )


def load_board(
    session: Session, period: Period, me: Actor | None, now: datetime, today: date
) -> Board:
    """Load the progress board as the actor may see it; without one (a group), without points."""
    cluster = session.get_one(Cluster, period.cluster_id)
    state = build_period_state(period, cluster.name, now)
    me = me and me.grant_review_chair_rights(period.year, period.code)
    held = me.add_period_seats(period.id).seats if me else ()
    seats = [seat for seat in held if seat.cluster_id == period.cluster_id]
    reader = build_reader(session, me, period, today)
    sheets = list_sheets(session, period)
    names = map_unit_names(session, [sheet.unit_id for sheet in sheets], today)
    members = fetch_prepared(session, _JOINED, cluster=period.cluster_id, today=today)
    joined = {row.unit_id for row in members}
    rows = tuple(
        _build_row(sheet, reader, names[sheet.unit_id], joined, now, today) for sheet in sheets
    )
    if state.stage.is_running and any(has_right(seat, Right.REMIND, period.year) for seat in seats):
        rows = _mark_unreached(session, rows, period.cluster_id, today)
    may_invite = any(has_right(seat, Right.INVITE) for seat in seats)
    has_uninvited = (
        may_invite
        and any(row.standing is BoardStatus.NEVER_JOINED for row in rows)
        and not all(
            unit.invited
            for unit in list_unrepresented_units(session, period.cluster_id, now, today)
        )
    )
    may_run = any(has_right(seat, Right.RUN, period.year) for seat in seats)
    return Board(
        state,
        _add_proxies(session, state, rows, seats),
        may_run=may_run,
        may_remind=any(has_right(seat, Right.REMIND, period.year) for seat in seats),
        may_invite=may_invite,
        has_uninvited=has_uninvited,
        may_read=any(has_right(seat, Right.SEE_POINTS, period.year) for seat in seats),
        may_appraise=period.stage is Stage.APPRAISAL
        and any(reader.may_appraise(sheet) for sheet in sheets),
        is_chair_only=may_run and not any(has_right(x, Right.MANAGE, period.year) for x in seats),
    )


def _mark_unreached(
    session: Session, rows: Sequence[UnitRow], cluster_id: int, today: date
) -> tuple[UnitRow, ...]:
    reached = {
        unit_id for (unit_id,) in fetch_prepared(session, _REACHED, cluster=cluster_id, today=today)
    }
    settled = (BoardStatus.SUBMITTED, BoardStatus.NEVER_JOINED)
    return tuple(
        row
        if row.unit_id in reached or row.standing in settled or row.over
        else replace(row, is_unreached=True)
        for row in rows
    )


def _add_proxies(
    session: Session, period: PeriodState, rows: Sequence[UnitRow], seats: Sequence[Seat]
) -> tuple[UnitRow, ...]:
    entries = list_entries(session, period.period_id)
    enters = any(has_right(seat, Right.PREPARE, period.year) for seat in seats) and not (
        period.stage.is_fixed or period.of_periods
    )
    own = {seat.unit_id for seat in seats}

    def add(row: UnitRow) -> UnitRow:
        proxy = entries[row.sheet_id].proxy if row.sheet_id in entries else None
        by_unit = proxy is None and row.standing in (BoardStatus.SUBMITTED, BoardStatus.RETURNED)
        return replace(
            row, proxy=proxy, may_enter=enters and not by_unit and row.unit_id not in own
        )

    return tuple(map(add, rows))


_SHEETS = (
    select_columns(Sheet)
    .where(col(Sheet.period_id) == bindparam("period"), NOT_EXCUSED)
    .order_by(col(Sheet.id))
)
_JOINED = select_columns(Mandate.unit_id).where(
    has_account(Mandate.person_id),
    col(Mandate.cluster_id) == bindparam("cluster"),
    col(Mandate.unit_id).is_not(None),
    speaks_in_review(TODAY),
)
_REACHED = _JOINED.where(can_be_notified(Mandate.person_id))


def _build_row(
    sheet: Sheet,
    reader: Reader,
    names: tuple[str, str],
    joined: Collection[int],
    now: datetime,
    today: date,
) -> UnitRow:
    period = reader.period
    handed_in = sheet.state == SheetState.SUBMITTED
    awaited = period.stage.is_running and not handed_in
    due_at = get_sheet_deadline(sheet, period)
    return UnitRow(
        sheet_id=sheet.id,
        unit_id=sheet.unit_id,
        name=names[0],
        short_name=names[1],
        standing=_get_board_status(sheet, joined=sheet.unit_id in joined),
        answered=sheet.answered,
        countable=sheet.countable,
        points=sheet.points if reader.sees(sheet, Layer.SELF) else None,
        late_days=sheet.late_days if handed_in else count_days_late(sheet, period, now),
        over=not handed_in and is_sheet_closed(sheet, period, now),
        reminded_today=sheet.was_reminded_on(today),
        asks_time=awaited and bool(sheet.time_asked_why),
        own_due_at=due_at if awaited and due_at > period.due_at else None,
    )


def _get_board_status(sheet: Sheet, *, joined: bool) -> BoardStatus:
    if sheet.state == SheetState.SUBMITTED:
        return BoardStatus.SUBMITTED
    if sheet.state == SheetState.RETURNED:
        return BoardStatus.RETURNED
    if sheet.answered:
        return BoardStatus.UNDER_WAY
    return BoardStatus.NOT_STARTED if joined else BoardStatus.NEVER_JOINED


def map_chats_to_sheets(session: Session, sheet_ids: Sequence[int]) -> dict[int, int]:
    """Map the private chats of all who have, or had, a seat for a sheet's unit to the sheet id."""
    rows = session.exec(
        select(Account.user_id, Sheet.id)
        .join(Mandate, col(Mandate.person_id) == Account.person_id)
        .join(Sheet, col(Sheet.unit_id) == Mandate.unit_id)
        .where(col(Sheet.id).in_(sheet_ids))
    ).all()
    return {user_id: sheet_id or 0 for user_id, sheet_id in rows}


def find_latest_period(session: Session, cluster_id: int) -> Period | None:
    """Return the cluster's most recently opened period, if it has one."""
    period: Period | None = session.scalars(_LATEST, {"cluster": cluster_id}).first()
    return period


CLUSTER_PERIODS = (
    select_columns(Period)
    .where(col(Period.cluster_id) == bindparam("cluster"), NOT_CANCELLED)
    .order_by(col(Period.opened_at).desc(), col(Period.id).desc())
)
_LATEST = CLUSTER_PERIODS.limit(1)


def list_cluster_periods(session: Session, cluster_id: int) -> list[Period]:
    """List the cluster's periods that are not cancelled, newest first."""
    return list(session.scalars(CLUSTER_PERIODS, {"cluster": cluster_id}))


def find_sheet_id(session: Session, period_id: int, unit_id: int) -> int | None:
    """Return the id of a unit's sheet in a period, or None if it has none or is excused."""
    rows = fetch_prepared(session, _ITS_SHEET, period=period_id, unit=unit_id)
    return rows[0].id if rows else None


_ITS_SHEET = select_columns(Sheet.id).where(
    col(Sheet.period_id) == bindparam("period"),
    col(Sheet.unit_id) == bindparam("unit"),
    NOT_EXCUSED,
)


def owes_sheet(session: Session, period_id: int, unit_ids: Collection[int]) -> bool:
    """Say whether one of these units has a sheet in the period that it has not submitted."""
    query = select_columns(Sheet.id).where(
        col(Sheet.period_id) == period_id,
        col(Sheet.unit_id).in_(unit_ids),
        col(Sheet.state) != SheetState.SUBMITTED,
        NOT_EXCUSED,
    )
    return session.scalar(query.limit(1)) is not None


def load_opened_codes(session: Session, cluster_id: int, year: int) -> frozenset[str]:
    """Return the codes of the periods that the cluster has opened in the year."""
    return frozenset(code.value for code in list_opened_codes(session, cluster_id, year))


def load_theme(session: Session, cluster_id: int, year: int) -> str:
    """Return the theme of the cluster's year, or an empty string."""
    row = session.get(EmulationYear, (cluster_id, year))
    return (row.theme or "") if row else ""


def find_cluster_of_group(session: Session, chat_id: int) -> Cluster | None:
    """Return the cluster that a group chat belongs to, if any."""
    cluster: Cluster | None = session.scalars(
        select_columns(Cluster).where(col(Cluster.group_chat_id) == chat_id)
    ).first()
    return cluster


# -- all sheets of a period ------------------------------------------------------------------------


Targets = Mapping[str, Decimal | None]


@dataclass(frozen=True, slots=True)
class PeriodSheets:
    """A period's sheets in the order of its units; answers by sheet, targets by unit."""

    period: Period
    loaded: LoadedCriteria
    sheets: tuple[Sheet, ...]
    answers: Mapping[int, Mapping[str, Answer]]
    targets: Mapping[int, Targets]
    proven: Mapping[int, frozenset[str]]
    """Sheet id -> the items that have evidence."""
    entries: Mapping[int, ProxyEntry]
    """Sheet id -> what was entered on its unit's behalf."""
    memo: Memo = field(compare=False)
    """The transaction's, so that a change of one sheet does not add up all others again."""

    def get_criteria(self, sheet: Sheet) -> LoadedCriteria:
        """Return the table that a sheet is scored by."""
        entry = self.entries.get(sheet.id)
        if entry is None:
            return self.loaded
        return self.memo.compute(sheet.id, adapt_table, self.loaded, entry.answers)

    @property
    def handed_in(self) -> tuple[Sheet, ...]:
        """The submitted sheets."""
        return tuple(sheet for sheet in self.sheets if sheet.state == SheetState.SUBMITTED)

    def get_answers(self, sheet: Sheet) -> Mapping[str, Answer]:
        """Return a sheet's answers by item code, from its proxy entry if it has one."""
        entry = self.entries.get(sheet.id)
        return entry.answers if entry else self.answers.get(sheet.id, {})

    def get_targets(self, sheet: Sheet) -> Targets:
        """Return the targets of a sheet's unit by item code."""
        return self.targets.get(sheet.unit_id, {})

    def map_targets(self, code: str) -> dict[int, Decimal]:
        """Map the units that have handed in to their assigned target for an item, if any."""
        targets = {sheet.unit_id: self.get_targets(sheet).get(code) for sheet in self.handed_in}
        return {unit_id: target for unit_id, target in targets.items() if target is not None}

    def get_unproven(self, sheet: Sheet) -> frozenset[str]:
        """Return the items that lack required evidence; they score zero and cannot lead."""
        if sheet.id in self.entries:
            return frozenset()
        return self.loaded.evidence_required - self.proven.get(sheet.id, frozenset())

    def compute_totals(self, sheet: Sheet) -> Totals:
        """Add up a sheet's self-scores, including the points from comparing all units."""
        return self.memo.compute(
            sheet.id,
            add_up_answers,
            self.get_criteria(sheet),
            self.get_answers(sheet),
            self.get_targets(sheet),
            sheet.late_days,
            self.period,
            dict(sheet.computed),
            self.get_unproven(sheet),
        )

    def list_blank_parts(self, sheet: Sheet) -> frozenset[str]:
        """Return the codes of the period's optional parts that the unit left wholly blank."""
        optional = self.loaded.table.get_optional_parts(self.period.code)
        if not optional:
            return optional
        part_of = self.get_criteria(sheet).part_of
        begun = {part_of[code] for code in self.get_answers(sheet) if code in part_of}
        return optional - begun

    def compute_fine(self, sheet: Sheet) -> Decimal:
        """Return the deduction for lateness; zero if the criteria table deducts it itself."""
        if has_lateness_deduction(self.get_criteria(sheet)):
            return ZERO
        return compute_late_points(sheet.late_days, self.period.late_per_day, self.period.late_cap)


def load_period_sheets(session: Session, period: Period) -> PeriodSheets:
    """Load all sheets of a period with their answers, targets and proxy entries."""
    load_answers = partial(_map_answers, session, period)
    return PeriodSheets(
        period=period,
        loaded=load_period_criteria(session, period),
        sheets=tuple(list_sheets(session, period)),
        answers=read_until_written(session, ("answers", period.id), load_answers, Entry),
        targets=_map_targets(session, period),
        proven=map_proven_items(session, period.id),
        entries=list_entries(session, period.id),
        memo=watch_statements(session).memo,
    )


def list_sheets(session: Session, period: Period) -> list[Sheet]:
    """List a period's sheets in the order of their creation, without excused ones."""
    return list(session.scalars(_SHEETS, {"period": period.id}).all())


def load_period_criteria(session: Session, period: Period) -> LoadedCriteria:
    """Return the criteria table by which the period is scored."""
    content_hash = session.execute(
        select_columns(CriteriaSet.content_hash).where(
            col(CriteriaSet.id) == period.criteria_set_id
        )
    ).scalar_one()
    return get_cached_table(session, period.criteria_set_id, content_hash)


def find_item_label(session: Session, period_id: int, code: str) -> str:
    """Return what people read for an item's code that is stored with a period."""
    return load_period_criteria(session, session.get_one(Period, period_id)).table.get_label(code)


def find_period_item(session: Session, period_id: int, code: str) -> Item | None:
    """Return the item whose code is stored with a period; None for the code of a total."""
    return load_period_criteria(session, session.get_one(Period, period_id)).items.get(code)


_ANSWERS = (
    select_columns(Entry.sheet_id, Entry.code, ANSWER)
    .join(Sheet, col(Sheet.id) == Entry.sheet_id)
    .where(col(Sheet.period_id) == bindparam("period"))
)


def _map_answers(session: Session, period: Period) -> dict[int, dict[str, Answer]]:
    answers: dict[int, dict[str, Answer]] = {}
    rows: Sequence[Any] = fetch_prepared(session, _ANSWERS, period=period.id)
    for sheet_id, code, stored in rows:
        if stored is not None and (answer := parse_stored_answer(stored)) is not None:
            answers.setdefault(sheet_id, {})[code] = answer
    return answers


def _map_targets(session: Session, period: Period) -> dict[int, dict[str, Decimal | None]]:
    if period.targets is not None:
        return {unit_id: period.read_targets(unit_id) for unit_id in map(int, period.targets)}
    return map_targets(session, period.criteria_set_id)
