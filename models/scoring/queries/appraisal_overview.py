"""Load the overview of a period's appraisal: progress, appraisers and unanswered explanations."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from sqlalchemy import Row
from sqlmodel import Session, col

from models.people.access import Actor, Right, has_right
from models.people.queries.members import (
    MemberUnit,
    list_member_units,
    list_representatives,
    list_review_speakers,
    map_unit_names,
)
from models.people.tables import Cluster, Office
from models.scoring.access import OpenSheet
from models.scoring.queries.appraisal import (
    list_exchanges,
    load_appraisal_view,
)
from models.scoring.queries.outside_bodies import list_outside_bodies, map_appraised_codes
from models.scoring.queries.period import PeriodState, build_period_state, is_of_periods
from models.scoring.queries.progress_board import list_sheets, load_period_criteria
from models.scoring.queries.sent_appraisals import IS_UNSENT, list_accepted_sheets
from models.scoring.rules.stages import Relation, Stage
from models.scoring.tables import (
    Appointment,
    Exchange,
    ExchangeKind,
    Period,
    Sheet,
    SheetState,
)
from models.scoring.visibility import Reader
from models.shared.points import ZERO
from models.shared.tables import select_columns


@dataclass(frozen=True, slots=True)
class UnitAppraisal:
    """The progress of one sheet's appraisal: `done` of `whole` items are appraised."""

    sheet_id: int
    unit_id: int
    name: str
    short_name: str
    submitted: bool
    returned: bool
    done: int
    whole: int
    told: bool
    accepted: bool
    explanations: int
    """How many explanations have no answer yet."""
    questions: int
    own: bool
    mine: bool
    nobody: bool
    """There is nobody who could appraise it."""
    awaited: tuple[str, ...]
    """The short names of the outside bodies that have not scored their part of it."""
    left: bool
    """The reader still has to appraise something, or to send the result to the unit."""
    unreachable: bool
    """Nobody of the unit receives messages."""
    progress: tuple[int, int]
    """`done` and `whole` as the sheet counts them: without bonuses and deductions."""


@dataclass(frozen=True, slots=True)
class WaitingExplanation:
    """An explanation that the reader has yet to answer."""

    exchange_id: int
    short_name: str
    code: str
    label: str


@dataclass(frozen=True, slots=True)
class BodyProgress:
    """An outside body, and the number of sheets in which it has scored its part."""

    short_name: str
    done: int
    joined: bool


@dataclass(frozen=True, slots=True)
class AppraisalOverview:
    """A period's appraisal, unit by unit, as one reader may see it."""

    period: PeriodState
    rows: tuple[UnitAppraisal, ...]
    waiting: tuple[WaitingExplanation, ...]
    appointed: tuple[str, ...]
    """The short names of the units appointed to appraise."""
    appointed_ids: frozenset[int]
    deputies: tuple[str, ...]
    may_run: bool
    bodies: tuple[BodyProgress, ...] = ()
    """The outside bodies that score a part; empty for a reader from such a body."""
    from_outside: bool = False
    """The reader scores a part for an outside body, and sees only that."""

    @property
    def told(self) -> int:
        """How many units have been sent their appraisal."""
        return sum(row.told for row in self.rows)

    @property
    def to_accept(self) -> tuple[UnitAppraisal, ...]:
        """The submitted sheets that the reader still has to appraise or send to their units."""
        return tuple(row for row in self.rows if row.mine and row.submitted and row.left)

    @property
    def submitted(self) -> int:
        """How many sheets there are to appraise."""
        return sum(row.submitted for row in self.rows)


def load_appraisal_overview(
    session: Session, period: Period, reader: Reader, now: datetime, today: date
) -> AppraisalOverview:
    """Load a period's appraisal overview; a reader who appraises nothing sees only progress."""
    sheets = list_sheets(session, period)
    names = map_unit_names(session, [sheet.unit_id for sheet in sheets], today)
    units = list_member_units(session, period.cluster_id, today)
    team = _load_team(session, period)
    progress = _Progress(session, period, sheets, reader, today)
    rows = tuple(
        _build_row(
            sheet,
            names[sheet.unit_id],
            reader,
            progress,
            nobody=not _can_appraise(sheet.unit_id, units, team),
        )
        for sheet in sheets
    )
    people = list_review_speakers(session, period.cluster_id, today)
    reached = {speaker.unit_id for speaker in people if speaker.reachable}
    rows = tuple(replace(row, unreachable=row.unit_id not in reached) for row in rows)
    cluster = session.get_one(Cluster, period.cluster_id)
    mine = {row.sheet_id: row.short_name for row in rows if row.mine}
    outside = progress.part is not None
    appointed = () if outside else tuple(unit.short_name for unit in units if unit.unit_id in team)
    deputies = (
        () if outside else tuple(unit.short_name for unit in units if Office.DEPUTY in unit.offices)
    )
    return AppraisalOverview(
        period=build_period_state(period, cluster.name, now),
        rows=rows,
        waiting=_list_waiting_explanations(session, period, mine, progress.part),
        appointed=appointed,
        appointed_ids=team,
        deputies=deputies,
        may_run=any(has_right(seat, Right.RUN) for seat in reader.seats),
        bodies=() if outside else _list_body_progress(session, period, sheets, progress, today),
        from_outside=outside,
    )


def _list_body_progress(
    session: Session, period: Period, sheets: list[Sheet], progress: _Progress, today: date
) -> tuple[BodyProgress, ...]:
    handed_in = [sheet.id for sheet in sheets if sheet.state == SheetState.SUBMITTED]
    return tuple(
        BodyProgress(
            body.short_name,
            sum(body.items <= progress.done[sheet_id] for sheet_id in handed_in),
            joined=any(
                speaker.joined
                for speaker in list_representatives(
                    session, period.cluster_id, today, unit_id=body.unit_id
                )
            ),
        )
        for body in progress.bodies
    )


def _load_team(session: Session, period: Period) -> frozenset[int]:
    query = select_columns(Appointment.unit_id).where(col(Appointment.period_id) == period.id)
    return frozenset(session.scalars(query).all())


def _can_appraise(unit_id: int, units: tuple[MemberUnit, ...], team: frozenset[int]) -> bool:
    """Return whether another unit can appraise this one: the head, its deputy or an appointee."""
    head = any(unit.unit_id == unit_id and Office.HEAD in unit.offices for unit in units)
    return any(
        unit.unit_id != unit_id
        and (
            unit.unit_id in team
            or Office.HEAD in unit.offices
            or (head and Office.DEPUTY in unit.offices)
        )
        for unit in units
    )


class _Progress:
    """The appraisal progress of a period's sheets for one reader, loaded in a few statements.

    `part` holds the item codes that the reader is limited to, or None without a limit.
    """

    def __init__(
        self, session: Session, period: Period, sheets: list[Sheet], reader: Reader, today: date
    ) -> None:
        loaded = load_period_criteria(session, period)
        self.part = next((part for sheet in sheets if (part := reader.find_part(sheet))), None)
        self.whole = frozenset(loaded.items) if self.part is None else self.part
        self.counted = self.whole & loaded.table.standard_codes or self.whole
        self.bodies = list_outside_bodies(session, period, loaded, today)
        codes_by_sheet = map_appraised_codes(session, [period.id])
        self.done = defaultdict(
            frozenset[str], {at: codes & self.whole for at, codes in codes_by_sheet.items()}
        )
        self.waiting = _count_waiting_exchanges(session, period, self.whole)
        self.accepted = list_accepted_sheets(session, [sheet.id for sheet in sheets])
        is_unsent = col(Sheet.appraised_at).is_(None) if period.stage.is_open else IS_UNSENT
        unsent = select_columns(Sheet.id).where(col(Sheet.period_id) == period.id, is_unsent)
        self.unsent = set(session.scalars(unsent))

    def list_awaited(self, sheet_id: int) -> tuple[str, ...]:
        """Return the names of the outside bodies that have not scored their part of a sheet."""
        if self.part is not None:
            return ()
        return tuple(body.short_name for body in self.bodies if body.items - self.done[sheet_id])

    def has_work_left(self, sheet: Sheet) -> bool:
        """Return whether the reader has work on a sheet, apart from waiting for others."""
        missing = self.whole - self.done[sheet.id]
        if self.part is not None:
            return bool(missing)
        others = frozenset[str]().union(*(body.items for body in self.bodies))
        return sheet.id in self.unsent and (not missing or bool(missing - others))


def _count_waiting_exchanges(
    session: Session, period: Period, codes: frozenset[str]
) -> Counter[tuple[int, ExchangeKind]]:
    """Count the unanswered exchanges about these items by (sheet id, kind)."""
    query = select_columns(Exchange.sheet_id, Exchange.kind, Exchange.code).where(
        col(Exchange.period_id) == period.id, col(Exchange.answered_at).is_(None)
    )
    return Counter((row.sheet_id, row.kind) for row in session.execute(query) if row.code in codes)


def _list_open_explanations(session: Session, period_id: int) -> Sequence[Row[Any]]:
    query = select_columns(Exchange.id, Exchange.sheet_id, Exchange.code).filter_by(
        period_id=period_id, kind=ExchangeKind.EXPLANATION, answered_at=None
    )
    return session.execute(query.order_by(col(Exchange.id))).all()


def _build_row(
    sheet: Sheet, names: tuple[str, str], reader: Reader, progress: _Progress, *, nobody: bool
) -> UnitAppraisal:
    sheet_id = sheet.id
    told = progress.part is None and sheet_id not in progress.unsent
    return UnitAppraisal(
        sheet_id,
        sheet.unit_id,
        *names,
        submitted=sheet.state == SheetState.SUBMITTED,
        returned=sheet.state == SheetState.RETURNED,
        done=len(progress.done[sheet_id]),
        whole=len(progress.whole),
        told=told,
        accepted=told and sheet_id in progress.accepted,
        explanations=progress.waiting[sheet_id, ExchangeKind.EXPLANATION],
        questions=progress.waiting[sheet_id, ExchangeKind.QUESTION],
        own=Relation.OWN in reader.list_relations(sheet),
        mine=reader.may_appraise(sheet) or progress.part is not None,
        nobody=nobody and progress.part is None,
        awaited=progress.list_awaited(sheet_id),
        left=progress.has_work_left(sheet),
        unreachable=False,
        progress=(len(progress.done[sheet_id] & progress.counted), len(progress.counted)),
    )


def _list_waiting_explanations(
    session: Session, period: Period, mine: dict[int, str], part: frozenset[str] | None
) -> tuple[WaitingExplanation, ...]:
    table = load_period_criteria(session, period).table
    return tuple(
        WaitingExplanation(row.id, mine[row.sheet_id], row.code, table.get_label(row.code))
        for row in _list_open_explanations(session, period.id)
        if row.sheet_id in mine and (part is None or row.code in part)
    )


@dataclass(frozen=True, slots=True)
class AppraisalSummary:
    """The summary of its appraisal that a unit sees on its own screens."""

    sheet_id: int
    told: bool
    differing: int
    questions: int
    """How many of the appraiser's questions have no answer yet."""
    changes: tuple[tuple[str, Decimal, Decimal], ...] = ()
    """Item label, declared points, recognised points; not of items whose points are computed."""
    explain_until: datetime | None = None
    """None if the unit has nothing left to explain."""


def summarize_appraisal(
    session: Session, me: Actor, open_sheet: OpenSheet, now: datetime
) -> AppraisalSummary | None:
    """Summarise a unit's appraisal for that unit; return None while there is nothing to show."""
    if open_sheet.period.stage is not Stage.APPRAISAL or is_of_periods(open_sheet.period):
        return None
    told = open_sheet.sheet.appraised_at is not None
    if not told and not list_exchanges(session, open_sheet.sheet.id):
        return None
    view = load_appraisal_view(session, me, open_sheet, now)
    questions = len(view.list_waiting(ExchangeKind.QUESTION))
    if not told and not questions:
        return None
    changes = tuple(
        (item.label, item.declared or ZERO, item.judgement.points)
        for item in view.differing
        if item.judgement is not None and item.judgement.points is not None
    )
    until = view.explain_until if view.has_unexplained_item else None
    return AppraisalSummary(
        sheet_id=view.sheet.status.sheet_id,
        told=told,
        differing=len(view.differing),
        questions=questions,
        changes=changes,
        explain_until=until,
    )
