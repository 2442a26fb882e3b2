"""What changed the ranking during a meeting, other than a change of one item."""

from dataclasses import dataclass
from decimal import Decimal

from sqlmodel import Session, col, select

from models.criteria.rules.settings import Ground
from models.meetings.tables import Meeting
from models.people.queries.members import map_unit_names
from models.people.tables import Person
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.tables import Period, Sheet
from models.shared import audit_verbs as verbs
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.voting.queries.conferences.programme import find_reviewed_period
from models.voting.queries.conferences.scoring_session import compute_meeting_end

_OF_GROUNDS = (verbs.GROUND_RECORDED, verbs.GROUND_LIFTED)
"""Any other event is a change only once the table is open; until then it is preparation."""


@dataclass(frozen=True, slots=True)
class TableEvent:
    """A ground, a paper sheet or a departure; `verb` is the audit log's."""

    verb: str
    unit_name: str
    ground: Ground | None
    why: str
    points: Decimal | None
    """The total of a sheet that was entered."""
    confirmer: str


def list_table_events(session: Session, meeting: Meeting) -> tuple[TableEvent, ...]:
    """List the events between a meeting's roll call and its end, oldest first."""
    period = find_reviewed_period(session, meeting)
    since = meeting.roll_opened_at
    if period is None or since is None:
        return ()
    log = _read_log(session, period)
    end = compute_meeting_end(meeting)
    opening = next((entry.id for entry in log if entry.verb == verbs.TABLE_OPENED), None)
    entries = [
        entry
        for entry in log
        if since <= entry.at <= end
        and (
            entry.verb in _OF_GROUNDS
            or (entry.verb in verbs.TABLE_EVENTS and opening and entry.id > opening)
        )
        and not _is_entered_anew(entry, log)
    ]
    if not entries:
        return ()
    names = map_unit_names(
        session, [entry.unit_id or 0 for entry in entries], get_local_date(since)
    )
    grounds = {
        ground.code: ground for ground in load_period_criteria(session, period).table.ineligibility
    }
    return tuple(
        TableEvent(
            verb=entry.verb,
            unit_name=names[entry.unit_id or 0][0],
            ground=grounds.get(entry.part),
            why=entry.why,
            points=Decimal(entry.new["points"]) if entry.verb == verbs.PROXY_ENTERED else None,
            confirmer=_name_confirmer(session, entry, log),
        )
        for entry in entries
    )


def _read_log(session: Session, period: Period) -> list[Audit]:
    sheet_ids = session.exec(select(Sheet.id).filter_by(period_id=period.id))
    things = [f"period:{period.id}", *(f"sheet:{sheet_id}" for sheet_id in sheet_ids)]
    query = select(Audit).where(
        col(Audit.thing).in_(things),
        col(Audit.verb).in_((*verbs.TABLE_EVENTS, verbs.TABLE_OPENED, verbs.SECONDED)),
    )
    return list(session.exec(query.order_by(col(Audit.id))))


def _list_same_press(entry: Audit, log: list[Audit]) -> list[Audit]:
    """List what was logged after an entry, at the very same moment."""
    return [later for later in log if later.at == entry.at and later.id > entry.id]


def _is_entered_anew(entry: Audit, log: list[Audit]) -> bool:
    return entry.verb == verbs.PROXY_RETIRED and any(
        (later.verb, later.thing) == (verbs.PROXY_ENTERED, entry.thing)
        for later in _list_same_press(entry, log)
    )


def _name_confirmer(session: Session, entry: Audit, log: list[Audit]) -> str:
    for later in _list_same_press(entry, log):
        if later.verb == verbs.SECONDED and later.person_id:
            return session.get_one(Person, later.person_id).name
    return ""
