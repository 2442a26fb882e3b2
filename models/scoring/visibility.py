"""A person's relation to each sheet of a period, which decides what they may see."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import BindParameter, Row, Select, bindparam
from sqlmodel import Session, col

from models.criteria.queries import get_cached_table
from models.criteria.rules.assignments import get_charged_codes
from models.criteria.rules.parts import collect_item_codes
from models.criteria.rules.settings import Layer
from models.criteria.tables import CriteriaSet
from models.people.access import Actor, Right, Seat, has_right
from models.people.tables import (
    Charge,
    Cluster,
    Office,
    OfficeTerm,
    PointsVisible,
    Role,
    Unit,
    holds_office_on,
)
from models.scoring.rules import stages
from models.scoring.rules.stages import Moment, Relation
from models.scoring.tables import Appointment, CrossRound, CrossTask, Period, Sheet, SheetState
from models.shared.tables import TODAY, fetch_prepared, select_columns


@dataclass(frozen=True, slots=True)
class Reader:
    """One person's view of one period, valid for the current transaction."""

    seats: tuple[Seat, ...]
    period: Period
    always: bool
    cross_closed: bool
    peer_of: frozenset[int]
    """The ids of the sheets that the reader's units are assigned to cross-score."""
    owes_cross: bool
    appraises: bool
    """A unit of the reader's is appointed to appraise, or heads the cluster."""
    head_units: frozenset[int]
    charged: frozenset[str] = frozenset()
    """The codes of the items that the reader scores for an outside body."""

    def list_relations(self, sheet: Sheet) -> frozenset[Relation]:
        """Return the reader's relations to the sheet; a stranger to the cluster has none."""
        relations: set[Relation] = set()
        for seat in self.seats:
            relations |= self._list_seat_relations(seat, sheet)
        if self.charged:
            relations.add(Relation.OUTSIDE)
        if Relation.OWN in relations:
            relations.discard(Relation.APPRAISER)
            relations.discard(Relation.PEER)
        return frozenset(relations)

    def _list_seat_relations(self, seat: Seat, sheet: Sheet) -> set[Relation]:
        if seat.role == Role.OBSERVER:
            return {Relation.OBSERVER}
        relations = {Relation.OWN if seat.unit_id == sheet.unit_id else Relation.MEMBER}
        if seat.offices or self.period.year in seat.was_head:
            relations.add(Relation.OFFICE)
        if self.appraises or (sheet.unit_id in self.head_units and Office.DEPUTY in seat.offices):
            relations.add(Relation.APPRAISER)
        if sheet.id in self.peer_of:
            relations.add(Relation.PEER)
        return relations

    def may_appraise(self, sheet: Sheet) -> bool:
        """Return whether the reader may appraise the sheet, which is never their own unit's."""
        return Relation.APPRAISER in self.list_relations(sheet)

    def appraises_part(self, sheet: Sheet) -> bool:
        """Return whether the reader appraises a part of the sheet for an outside body."""
        return Relation.OUTSIDE in self.list_relations(sheet)

    def sees_only_part(self, sheet: Sheet) -> bool:
        """Return whether scoring for an outside body is the reader's only access to the sheet."""
        return self.list_relations(sheet) == {Relation.OUTSIDE}

    def find_part(self, sheet: Sheet) -> frozenset[str] | None:
        """Return the codes of the items that the reader appraises from outside; None for all."""
        return self.charged if self.appraises_part(sheet) else None

    def is_only_rater(self, sheet: Sheet) -> bool:
        """Return whether the reader sees only the items of the sheet that peers score."""
        relations = self.list_relations(sheet)
        return (
            Relation.PEER in relations
            and relations <= {Relation.PEER, Relation.MEMBER}
            and not (self.period.stage.is_open)
        )

    def sees(self, sheet: Sheet, layer: Layer) -> bool:
        """Return whether the reader may see this layer of the sheet."""
        return stages.may_see_layer(self.list_relations(sheet), layer, self._build_moment(sheet))

    def sees_evidence(self, sheet: Sheet) -> bool:
        """Return whether the reader may see the sheet's evidence."""
        return stages.sees_evidence(self.list_relations(sheet), self._build_moment(sheet))

    def _build_moment(self, sheet: Sheet) -> Moment:
        return Moment(
            self.period.stage,
            submitted=sheet.state == SheetState.SUBMITTED,
            told=sheet.appraised_at is not None,
            cross_closed=self.cross_closed,
            own_cross_done=not self.owes_cross,
            always=self.always,
        )


def build_reader(session: Session, me: Actor | None, period: Period, today: date) -> Reader:
    """Build the actor's Reader for a period. Without an actor (a group chat) it sees nothing."""
    seats = tuple(
        replace(seat, offices=seat.list_offices(period.year))
        for seat in (me.add_period_seats(period.id).seats if me else ())
        if seat.cluster_id == period.cluster_id
    )
    units = [seat.unit_id for seat in seats if seat.unit_id is not None]
    members = [seat.unit_id for seat in seats if seat.unit_id is not None and not seat.places]
    cluster = session.get_one(Cluster, period.cluster_id)
    tasks = _fetch_for_units(session, _TASKS, period, units)
    crossing = session.get(CrossRound, period.id)
    charged = frozenset() if me is None or units else list_outside_body_items(session, me, period)
    return Reader(
        seats,
        period,
        always=cluster.points_visible == PointsVisible.ALWAYS,
        cross_closed=crossing is None or crossing.closed_at is not None,
        peer_of=frozenset(task.sheet_id for task in tasks),
        owes_cross=any(task.submitted_at is None for task in tasks),
        appraises=any(has_right(s, Right.RUN) or _chairs_review(s, period) for s in seats)
        or bool(_fetch_for_units(session, _NAMED, period, members)),
        head_units=_list_head_units(session, period, today)
        if any(s.offices for s in seats)
        else frozenset(),
        # A member's representative is a competitor, so cannot also score for an outside body.
        charged=charged,
    )


def _chairs_review(seat: Seat, period: Period) -> bool:
    """Say whether a seat chairs the meeting that reviews this period, in the head's place."""
    return seat.chairs is not None and seat.chairs.reviews_period(period.year, period.code)


_UNITS: BindParameter[Sequence[int]] = bindparam("units", expanding=True)
_TASKS = select_columns(CrossTask.sheet_id, CrossTask.submitted_at).where(
    col(CrossTask.period_id) == bindparam("period_id"), col(CrossTask.rater_unit_id).in_(_UNITS)
)
_NAMED = select_columns(Appointment.unit_id).where(
    col(Appointment.period_id) == bindparam("period_id"), col(Appointment.unit_id).in_(_UNITS)
)
_CHARGED = (
    select_columns(Charge.unit_id, Charge.codes, CriteriaSet.content_hash, CriteriaSet.kept)
    .join(CriteriaSet, col(CriteriaSet.cluster_id) == Charge.cluster_id)
    .where(
        col(CriteriaSet.id) == bindparam("set_id"),
        col(Charge.year) == bindparam("year"),
        col(Charge.unit_id).in_(_UNITS),
    )
)
_HEADS = select_columns(OfficeTerm.unit_id).where(
    col(OfficeTerm.cluster_id) == bindparam("cluster_id"),
    col(OfficeTerm.office) == Office.HEAD,
    holds_office_on(TODAY),
)
_HEADS_AND_PARTS = select_columns(Unit.id).where(
    col(Unit.id).in_(_HEADS) | col(Unit.merged_into_id).in_(_HEADS)
)


def list_outside_body_items(session: Session, me: Actor, period: Period) -> frozenset[str]:
    """Return the codes of the period's items that the actor scores for outside bodies."""
    bodies = [seat.unit_id for seat in me.outside if seat.cluster_id == period.cluster_id]
    if not bodies:
        return frozenset()
    rows = fetch_prepared(
        session, _CHARGED, set_id=period.criteria_set_id, year=period.year, units=bodies
    )
    if not rows:
        return frozenset()
    table = get_cached_table(session, period.criteria_set_id, rows[0].content_hash).table
    codes = {code for row in rows for code in get_charged_codes(row.kept, row.unit_id, row.codes)}
    return collect_item_codes(table, codes)


def _fetch_for_units(
    session: Session, query: Select[Any], period: Period, units: list[int]
) -> Sequence[Row[Any]]:
    return fetch_prepared(session, query, period_id=period.id, units=units) if units else ()


def _list_head_units(session: Session, period: Period, today: date) -> frozenset[int]:
    """Return the ids of the units whose sheets the deputy appraises: the head's, and its parts."""
    rows = fetch_prepared(session, _HEADS_AND_PARTS, cluster_id=period.cluster_id, today=today)
    return frozenset(row.id for row in rows)
