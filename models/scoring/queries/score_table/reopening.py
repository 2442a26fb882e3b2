"""Requests to reopen or correct an agreed score table: who may confirm one, and those confirmed."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date, datetime
from decimal import Decimal

from sqlalchemy import and_, or_
from sqlmodel import Session, col, select

from models.people.access import (
    Actor,
    Right,
    find_own_unit,
    holds_right,
    list_own_unit_ids,
    load_actor,
)
from models.people.queries.consent import (
    awaits_seconding,
    find_approvers,
    list_second_offices,
    load_candidates,
    needs_second_office,
)
from models.people.queries.members import (
    MemberUnit,
    list_joined_people,
    list_member_units,
    list_representatives,
)
from models.people.refusals import NotForYou
from models.people.rules.consent import ConsentKind, ConsentState, SeatChange
from models.people.rules.second_offices import choose_confirmers
from models.people.tables import ConsentRequest, Person
from models.scoring.queries.period import parse_agreed_table
from models.scoring.queries.progress_board import find_item_label
from models.scoring.queries.score_table.scores import ScoreTable, TableCorrection
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Reopening, Sheet, TableVersion
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import get_local_date

_REQUESTED = select(Reopening.id).where(
    Reopening.period_id == Period.id,
    col(Reopening.dropped_at).is_(None),
    ~col(Reopening.is_before_lock),
)
IS_IN_CORRECTION = or_(
    _REQUESTED.where(col(Reopening.confirmed_at).is_(None)).exists(),
    and_(col(Period.stage).in_((Stage.REVIEW, Stage.LOCKED)), _REQUESTED.exists()),
    and_(col(Period.stage) == Stage.LOCKED, col(Period.voted_version) < Period.version),
)
"""The condition for periods in which a correction may have left something to do."""


def list_periods_in_correction(
    session: Session, cluster_id: int, years: Sequence[int]
) -> Sequence[Period]:
    """List the periods of these years that meet `IS_IN_CORRECTION`, the latest first."""
    query = select(Period).filter_by(cluster_id=cluster_id).order_by(col(Period.id).desc())
    return session.exec(query.where(col(Period.year).in_(years), IS_IN_CORRECTION)).all()


def find_waiting_reopening(session: Session, period_id: int) -> Reopening | None:
    """Return the request that awaits a second office's confirmation, if any."""
    return session.exec(
        select(Reopening).where(
            Reopening.period_id == period_id,
            col(Reopening.confirmed_at).is_(None),
            col(Reopening.dropped_at).is_(None),
        )
    ).first()


def list_confirming_units(
    session: Session,
    period: Period,
    asker: Actor,
    unit_id: int | None,
    today: date,
    gaining: Collection[int],
) -> list[MemberUnit]:
    """List the second offices of a new request; `unit_id` is the unit whose points it changes."""
    own = list_own_unit_ids(asker.add_period_seats(period.id), period.cluster_id)
    return list_second_offices(
        session, period.cluster_id, own, today, is_about_own_points=unit_id in own, gaining=gaining
    )


def list_joined_confirmers(
    session: Session,
    period: Period,
    asker: Actor,
    unit_id: int | None,
    today: date,
    gaining: Collection[int],
) -> list[str]:
    """Name those of `list_confirming_units` that have somebody to confirm."""
    return [
        unit.short_name
        for unit in list_confirming_units(session, period, asker, unit_id, today, gaining)
        if list_joined_people(session, period.cluster_id, today, unit_id=unit.unit_id)
    ]


def needs_two_confirmations(
    session: Session,
    period: Period,
    asker: Actor,
    unit_id: int,
    today: date,
    gaining: Collection[int],
) -> bool:
    """Say whether another unit would have to confirm a new request after its second office."""
    own = list_own_unit_ids(asker.add_period_seats(period.id), period.cluster_id)
    candidates = load_candidates(
        session, period.cluster_id, own, today, without_secretary=unit_id in own
    )
    return choose_confirmers(candidates, set(gaining)).needs_seconding


def list_awaited_confirmers(
    session: Session, period: Period, request: Reopening, today: date
) -> list[str]:
    """Name the units for whose confirmation a request waits."""
    approvers = find_approvers(session, find_consent_request(session, period, request), today)
    people = list_representatives(session, period.cluster_id, today)
    unit_ids = {person.unit_id for person in people if person.person_id in approvers}
    members = list_member_units(session, period.cluster_id, today)
    return [unit.short_name for unit in members if unit.unit_id in unit_ids]


def may_correct_alone(session: Session, me: Actor, cluster_id: int, year: int) -> bool:
    """Say whether the actor is a head with nobody to ask: no other unit has ever joined."""
    return holds_right(me, cluster_id, Right.RUN, year) and not needs_second_office(
        session, me, cluster_id
    )


def may_confirm(
    session: Session, me: Actor, period: Period, request: Reopening, today: date
) -> bool:
    """Say whether the actor can be the second office for a request, or needs none for her own."""
    consent = find_consent_request(session, period, request)
    if consent.state is ConsentState.GIVEN:  # just now, and it is being carried out
        return True
    if request.sheet_id and request.by == me.person_id:
        return may_correct_alone(session, me, period.cluster_id, period.year)
    return me.person_id in find_approvers(session, consent, today, me)


def has_confirmed(
    session: Session, me: Actor, period: Period, request_id: int, today: date
) -> bool:
    """Say whether the actor has confirmed a period's request, which is carried out or waits on."""
    request = session.get(Reopening, request_id)
    if request is None or request.period_id != period.id or request.dropped_at:
        return False
    consent = find_consent_request(session, period, request)
    if request.confirmed_at:
        return me.person_id in (request.confirmed_by, consent.endorsed_by)
    return awaits_seconding(session, consent, me, today)


def find_consent_request(session: Session, period: Period, request: Reopening) -> ConsentRequest:
    """Return the request for a second office that was filed with a waiting change.

    Up to 0.6.0 none was filed; such a change gets one that is stored only when it is answered.
    """
    query = select(ConsentRequest).filter_by(
        cluster_id=period.cluster_id, kind=ConsentKind.CORRECTION
    )
    for consent in session.exec(query).all():
        if consent.details["reopening"] == request.id:
            return consent
    asker = load_actor(session, request.by, get_local_date(request.at))
    change = describe_request(session, asker, period, request)
    return ConsentRequest.make_for_change(change, request.at)


def describe_request(
    session: Session,
    asker: Actor,
    period: Period,
    request: Reopening,
    gaining: Collection[int] = (),
) -> SeatChange:
    """Describe a request about a table as the change that a second office is asked to confirm."""
    unit_id = session.get_one(Sheet, request.sheet_id).unit_id if request.sheet_id else None
    details = {
        "reopening": request.id,
        "period": period.id,
        "points_of": unit_id,
        "gaining": sorted(gaining),
    }
    own = [find_own_unit(asker, period.cluster_id) or 0]
    return SeatChange(ConsentKind.CORRECTION, period.cluster_id, request.by, own, details=details)


def require_say_in_request(session: Session, me: Actor, period: Period, today: date) -> None:
    """Raise NotForYou unless the actor holds an office, or stands in for the second one."""
    if any(
        seat.list_offices(period.year) for seat in me.seats if seat.cluster_id == period.cluster_id
    ):
        return
    request = find_waiting_reopening(session, period.id)
    if request is None or not may_confirm(session, me, period, request, today):
        raise NotForYou


def list_corrections(session: Session, period_id: int) -> tuple[TableCorrection, ...]:
    """List every time that the agreed table was reopened or corrected, oldest first."""
    query = select(Reopening).filter_by(period_id=period_id).order_by(col(Reopening.id))
    return tuple(
        TableCorrection(
            day=get_local_date(row.confirmed_at),
            reason=row.why,
            sheet_id=row.sheet_id,
            code=row.code,
            label=find_item_label(session, period_id, row.code),
            old_points=row.old_points,
            new_points=row.new_points,
            at=row.confirmed_at,
            confirmer=_name_confirmer(session, row),
        )
        for row in session.exec(query)
        if row.confirmed_at and not row.is_before_lock
    )


def _name_confirmer(session: Session, row: Reopening) -> str:
    """Name who confirmed a reopening; empty if nobody did, or the person who asked for it."""
    if row.confirmed_by in (None, row.by):
        return ""
    return session.get_one(Person, row.confirmed_by).name


def rewind_totals(session: Session, table: ScoreTable, moment: datetime) -> ScoreTable | None:
    """Return a table with the version, totals, grades and ranks that were locked at `moment`.

    None if it has not been corrected since, or was not locked then.
    """
    if not any(correction.is_after(moment) for correction in table.corrections):
        return None
    versions = select(TableVersion).filter_by(period_id=table.period.period_id)
    locked = session.exec(
        versions.where(TableVersion.at <= moment).order_by(col(TableVersion.version).desc())
    ).first()
    if locked is None or any(
        correction.is_after(locked.at) and not correction.is_after(moment)
        for correction in table.corrections
    ):
        return None
    rows = {row.unit_id: row for row in table.rows}
    units = [unit for unit in parse_agreed_table(locked.content)["units"] if unit["unit"] in rows]
    ranks = [unit["rank"] for unit in units]
    earlier = tuple(
        replace(
            rows[unit["unit"]],
            final=None if unit["final"] is None else Decimal(unit["final"]),
            grade=unit["grade"],
            rank=unit["rank"],
            tied=unit["rank"] is not None and ranks.count(unit["rank"]) > 1,
            decided_by=unit["decided_by"] if unit["honour"] == rows[unit["unit"]].honour else "",
            grounds=tuple(unit["grounds"]),
            held_back=None,
        )
        for unit in units
    )
    return replace(table, rows=earlier, version=locked.version)


def was_published(session: Session, period_id: int) -> bool:
    """Say whether any version of a period's table has been published."""
    return _count_publications(session, period_id) > 0


def was_published_again(session: Session, period_id: int) -> bool:
    """Say whether a later version of a period's table has replaced a published one."""
    return _count_publications(session, period_id) > 1


def _count_publications(session: Session, period_id: int) -> int:
    query = select(Audit.id).filter_by(
        thing=f"period:{period_id}", verb=audit_verbs.TABLE_PUBLISHED
    )
    return len(session.exec(query).all())
