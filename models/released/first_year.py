"""Move a new cluster's first year, as scripts can. The program uses `correct_beginning`."""

from datetime import date, datetime

from sqlmodel import Session, delete, select, update

from models.criteria.actions import add_version, adopt_version
from models.criteria.queries import find_current, read_table_document
from models.criteria.rules.editing.settings import move_to_year
from models.criteria.tables import SetState
from models.people.tables import EmulationYear, Mandate, Membership, OfficeTerm
from models.record.tables import RecordEntry
from models.scoring.tables import Period
from models.year.actions.calendar import lock_year
from models.year.tables import CalendarStep


def find_movable_year(session: Session, cluster_id: int) -> int | None:
    """Return the first year of a cluster that began with it, and has not scored or voted yet."""
    years = session.exec(
        select(EmulationYear.year).where(EmulationYear.cluster_id == cluster_id)
    ).all()
    periods = select(Period.id).filter_by(cluster_id=cluster_id).limit(1)
    entries = select(RecordEntry.year).filter_by(cluster_id=cluster_id).limit(1)
    if not years or session.scalar(periods) or session.scalar(entries):
        return None

    year = min(years)
    memberships = session.exec(select(Membership).filter_by(cluster_id=cluster_id))
    began_on = min(membership.from_on for membership in memberships)
    terms = session.exec(select(OfficeTerm).filter_by(cluster_id=cluster_id)).all()
    days = {(term.from_on, term.to_on) for term in terms}
    is_as_set_up = began_on == date(year, 1, 1) and days == {(began_on, date(year, 12, 31))}
    return year if is_as_set_up else None


def move_first_year(session: Session, cluster_id: int, old: int, new: int, now: datetime) -> None:
    """Let a cluster's members, offices and criteria begin in another year.

    The caller has checked the right, and has taken `old` from `find_movable_year`.
    """
    for table in (Membership, Mandate):
        from_start = update(table).filter_by(cluster_id=cluster_id, from_on=date(old, 1, 1))
        session.execute(from_start.values(from_on=date(new, 1, 1)))
    terms = update(OfficeTerm).filter_by(cluster_id=cluster_id)
    session.execute(terms.values(from_on=date(new, 1, 1), to_on=date(new, 12, 31)))

    # Whatever was entered for a later year still holds; an earlier year never took place.
    stored = session.get_one(EmulationYear, (cluster_id, old))
    if new > old:
        session.execute(delete(CalendarStep).filter_by(cluster_id=cluster_id, year=old))
    if new > old or not (stored.planned_at or stored.theme or stored.basis):
        session.delete(stored)
    lock_year(session, cluster_id, new)

    criteria = find_current(session, cluster_id, old)
    if criteria is not None:
        moved = add_version(
            session, cluster_id, move_to_year(read_table_document(criteria), new), now
        )
        moved.state = SetState.DRAFT  # it has retired if the year was moved before
        adopt_version(session, moved, now)
        criteria.state = SetState.RETIRED
    session.flush()  # the caller reads the calendar next
