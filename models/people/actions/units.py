"""Write a change of the units into the roster's tables, and revert it.

The callers check rights, votes and meetings: see `models.voting.actions.units.membership`.
"""

from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.people.actions.mandates import set_last_day
from models.people.actions.outside_bodies import create_unit
from models.people.queries.unit_changes import list_other_clusters, list_terms, load_memberships
from models.people.refusals import ChangeBuiltOn
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import (
    Mandate,
    Membership,
    Office,
    OfficeTerm,
    Role,
    Unit,
    UnitName,
)
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.tables import Table

_DAY = timedelta(days=1)
Edit = dict[str, Any]
"""A `row`'s key with its changed columns `before` and `after`; None where the row is absent."""


def write_change(
    session: Session, me: Actor, cluster_id: int, request: UnitRequest, today: date | None
) -> tuple[int, list[Edit]]:
    """Apply a checked request; return the unit that results from it, and the edits made.

    `today` tells whose seats have ended since the day of a backdated request.
    """
    unit_id = request.other_id or request.unit_id
    if request.founds_unit:
        unit_id = create_unit(session, cluster_id, request.name, request.short_name)
    units = [unit_id, *request.unit_ids]
    before = _dump_rows(session, cluster_id, units)
    if request.founds_unit:
        session.add(Membership(cluster_id=cluster_id, unit_id=unit_id, from_on=request.day))
    if request.kind is ChangeKind.RENAME:
        session.merge(
            UnitName(
                unit_id=unit_id,
                from_on=request.day,
                name=request.name,
                short_name=request.short_name,
            )
        )
    successor = unit_id if request.kind is ChangeKind.MERGE else None
    if successor:
        _pass_offices(session, me, cluster_id, request, successor)
    for leaving_id in request.leaving:
        _end_unit(session, cluster_id, leaving_id, request.day, successor, today)
    after = _dump_rows(session, cluster_id, units)
    changed = [key for key in before | after if before.get(key) != after.get(key)]
    return unit_id, [_make_edit(key, before.get(key), after.get(key)) for key in changed]


def build_term(
    cluster_id: int, unit_id: int, office: Office, days: tuple[date, date]
) -> OfficeTerm:
    """Build the unsaved row of a unit's term of office, from its first and last day."""
    return OfficeTerm(
        cluster_id=cluster_id, unit_id=unit_id, office=office, from_on=days[0], to_on=days[1]
    )


def end_term(session: Session, term: OfficeTerm, last: date) -> bool:
    """Let a term of office end by `last`; delete it and return False if it begins later."""
    if last < term.from_on:
        session.delete(term)
        return False
    term.to_on = min(term.to_on, last)
    return True


def _end_unit(
    session: Session,
    cluster_id: int,
    unit_id: int,
    day: date,
    successor: int | None,
    today: date | None,
) -> None:
    membership = load_memberships(session, cluster_id)[unit_id]
    membership.to_on = day - _DAY
    for term in list_terms(session, cluster_id, day):
        if term.unit_id == unit_id:
            end_term(session, term, day - _DAY)
    if today:
        _end_past_mandates(session, membership, day, today)
    _end_mandates(session, cluster_id, unit_id, day)
    # The column is shared by all clusters, and another's roster would not know the successor.
    if not list_other_clusters(session, cluster_id, unit_id, date.min):
        session.get_one(Unit, unit_id).merged_into_id = successor


def _end_past_mandates(session: Session, membership: Membership, day: date, today: date) -> None:
    """End before their unit's last day the mandates that were removed on `day`, or ran out later.

    One that lasts until that day keeps its seat in the unit's last review.
    """
    query = select(Mandate).where(
        Mandate.cluster_id == membership.cluster_id,
        Mandate.unit_id == membership.unit_id,
        col(Mandate.to_on).between(day - _DAY, today - _DAY),
    )
    for mandate in session.exec(query).all():
        if mandate.to_on != day - _DAY or _was_removed(session, mandate):
            set_last_day(session, mandate, max(day - 2 * _DAY, membership.from_on))


def _was_removed(session: Session, mandate: Mandate) -> bool:
    """Say whether somebody has ended a mandate, as opposed to a roster or a move."""
    query = select(Audit.id).filter_by(thing=f"mandate:{mandate.id}", verb=audit_verbs.SEAT_ENDED)
    return session.exec(query).first() is not None


def _end_mandates(session: Session, cluster_id: int, unit_id: int, day: date) -> None:
    query = select(Mandate).where(Mandate.cluster_id == cluster_id, Mandate.unit_id == unit_id)
    for mandate in session.exec(query).all():
        if mandate.to_on is None or mandate.to_on >= day:
            set_last_day(session, mandate, day - _DAY)


def _pass_offices(
    session: Session, me: Actor, cluster_id: int, request: UnitRequest, successor: int
) -> None:
    """Give the successor the offices of the merged units, and keep the acting head in her seat."""
    day = request.day
    terms = list_terms(session, cluster_id, request.day)
    spans = {term.id: (max(term.from_on, day), max(term.to_on, day)) for term in terms}
    heads = [t for t in terms if t.office is Office.HEAD and t.unit_id in request.unit_ids]
    head_leaves = any(term.unit_id in request.leaving for term in heads)
    for term in terms:
        first, last = spans[term.id]
        clashes = any(spans[head.id][0] <= last and first <= spans[head.id][1] for head in heads)
        leaves = term.unit_id in request.leaving
        if term.office is Office.DEPUTY and term.unit_id in request.unit_ids and clashes:
            end_term(session, term, day - _DAY)  # no unit is head and deputy at once
        elif leaves or (head_leaves and term.to_on < day):
            # A new head's term would end the offices that others carry on, so they are renewed.
            holder = successor if leaves else term.unit_id
            session.add(build_term(cluster_id, holder, term.office, (first, last)))
    mine = {seat.unit_id for seat in me.seats if seat.cluster_id == cluster_id}
    if mine & {*request.leaving} and head_leaves and successor not in mine:
        session.add(
            Mandate(
                person_id=me.person_id,
                cluster_id=cluster_id,
                unit_id=successor,
                role=Role.OFFICER,
                from_on=day,
            )
        )


def _load_rows(session: Session, cluster_id: int, units: Sequence[int]) -> dict[str, Table]:
    """Load every row that a change can touch, by a key that survives a roster import."""
    rows: dict[str, Table] = {}
    for term in session.exec(select(OfficeTerm).where(OfficeTerm.cluster_id == cluster_id)):
        rows[f"OfficeTerm:{term.unit_id}:{term.office}:{term.from_on}"] = term
    for name in session.exec(select(UnitName).where(col(UnitName.unit_id).in_(units))):
        rows[f"UnitName:{name.unit_id}:{name.from_on}"] = name
    for unit in session.exec(select(Unit).where(col(Unit.id).in_(units))):
        rows[f"Unit:{unit.id}"] = unit
    for member in session.exec(select(Membership).where(Membership.cluster_id == cluster_id)):
        rows[f"Membership:{member.id}"] = member
    for mandate in session.exec(select(Mandate).where(Mandate.cluster_id == cluster_id)):
        rows[f"Mandate:{mandate.id}"] = mandate
    return rows


def _serialize_row(row: Table) -> dict[str, Any]:
    return row.model_dump(mode="json", exclude={"id", "named", "title"})


def _dump_rows(
    session: Session, cluster_id: int, units: Sequence[int]
) -> dict[str, dict[str, Any]]:
    return {key: _serialize_row(row) for key, row in _load_rows(session, cluster_id, units).items()}


def _make_edit(key: str, before: dict[str, Any] | None, after: dict[str, Any] | None) -> Edit:
    if before and after:
        changed = [column for column in before if before[column] != after[column]]
        before, after = ({column: state[column] for column in changed} for state in (before, after))
    return {"row": key, "before": before, "after": after}


def revert_edits(
    session: Session, cluster_id: int, units: Sequence[int], edits: Sequence[Edit], today: date
) -> None:
    """Put rows back as they were; ChangeBuiltOn if one has been edited again since."""
    rows = _load_rows(session, cluster_id, units)
    for edit in edits:
        row = rows.get(edit["row"])
        present = row and {column: _serialize_row(row)[column] for column in edit["after"] or ()}
        if present != edit["after"]:
            raise ChangeBuiltOn
    for edit in edits:
        row = rows.get(edit["row"])
        before = edit["before"]
        if row is None:
            session.add(OfficeTerm.model_validate(before))  # a change deletes nothing else
        elif before:
            restored = type(row).model_validate(_serialize_row(row) | before)
            row.sqlmodel_update({column: getattr(restored, column) for column in before})
        elif isinstance(row, Mandate):
            set_last_day(session, row, today - _DAY)  # invitations and the log may refer to it
        else:
            if isinstance(row, Membership):
                _end_mandates(session, cluster_id, row.unit_id, today)
            session.delete(row)
