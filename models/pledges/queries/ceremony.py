"""When, where and by whom an agreement is signed, and whose term as head it belongs to."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from operator import attrgetter

from sqlmodel import Session, col, select

from models.meetings.queries.meeting import find_start_time
from models.meetings.queries.rollcall import list_roll_units
from models.meetings.tables import Meeting, MeetingKind, is_after_last_day, is_written_up
from models.people.queries.year_kind import load_year_kind
from models.people.rules.year_head import list_years_headed
from models.people.tables import Office, OfficeTerm
from models.pledges.queries.agreement import AgreementState, UnitWord
from models.shared.dates import get_local_date


@dataclass(frozen=True, slots=True)
class Ceremony:
    """The signing of an agreement, as its paper states it."""

    day: date
    """The meeting's day; without a meeting, the day on which the text was sent to the units."""
    venue: str
    office_day: date | None
    """A day in office of the head of the agreement's year; None until she is chosen."""


def load_ceremony(session: Session, agreement: AgreementState, today: date) -> Ceremony:
    """Load the day, venue and head of an agreement's signing."""
    meeting = find_signing_meeting(session, agreement, today)
    day = get_local_date(find_start_time(meeting) if meeting else agreement.at)
    # Until a meeting is called, its details are the head's draft.
    venue = meeting.place if meeting and meeting.called_at else ""
    is_at_year_end = meeting is not None and meeting.kind is MeetingKind.YEAR_END
    office_day = _find_office_day(session, agreement, day, is_at_year_end=is_at_year_end)
    return Ceremony(day, venue, office_day)


def find_signing_meeting(
    session: Session, agreement: AgreementState, today: date
) -> Meeting | None:
    """Find the meeting at which the units sign, if they sign at one."""
    for meeting in _list_occasions(session, agreement):
        if _is_signed_at(agreement, meeting, today):
            return meeting
    return None


def list_joint_signers(session: Session, agreement: AgreementState, today: date) -> list[UnitWord]:
    """List the units for which one signed page counts: those that have not answered.

    A page from a meeting counts only for the units that were there.
    """
    silent = [unit for unit in agreement.units if unit.signed is None]
    occasions = _list_occasions(session, agreement)
    for meeting in sorted(occasions, key=attrgetter("starts_at"), reverse=True):
        units = list_roll_units(session, meeting, today)
        present = {unit.unit_id for unit in units if unit.here}
        is_in_time = not is_after_last_day(meeting, agreement.at)
        if present and (is_in_time or _is_in_write_up(agreement, meeting)):
            return [unit for unit in silent if unit.unit_id in present]
    return silent


def _list_occasions(session: Session, agreement: AgreementState) -> Iterator[Meeting]:
    """Yield the meetings that launch the agreement's year, then those that close the last one."""
    occasions = ((MeetingKind.SIGNING, agreement.year), (MeetingKind.YEAR_END, agreement.year - 1))
    for kind, year in occasions:
        query = select(Meeting).filter_by(
            cluster_id=agreement.cluster_id, kind=kind, year=year, cancelled_at=None
        )
        yield from session.exec(query.order_by(col(Meeting.starts_at))).all()


def _is_in_write_up(agreement: AgreementState, meeting: Meeting) -> bool:
    """Say whether a meeting was written up, and the text was entered before that was finished."""
    return is_written_up(meeting) and agreement.at <= (meeting.closed_at or agreement.at)


def _is_signed_at(agreement: AgreementState, meeting: Meeting, today: date) -> bool:
    """Say whether units have signed on a meeting's day, or are still to sign then."""
    day = get_local_date(find_start_time(meeting))
    if day < get_local_date(agreement.at) and not _is_in_write_up(agreement, meeting):
        return False

    answers = [(get_local_date(unit.at), bool(unit.sha256)) for unit in agreement.units if unit.at]
    # A page that was signed in the hall may be scanned days later.
    if any(on == day or (is_paper and on > day) for on, is_paper in answers):
        return True

    has_ended_before = agreement.signed > 0 and get_local_date(agreement.sign_by) < day
    return today <= day and len(answers) < len(agreement.units) and not has_ended_before


def _find_office_day(
    session: Session, agreement: AgreementState, day: date, *, is_at_year_end: bool
) -> date | None:
    """Return the first day, from `day` on, on which the head of the agreement's year has office."""
    year_kind = load_year_kind(session, agreement.cluster_id)
    terms = select(OfficeTerm).filter_by(cluster_id=agreement.cluster_id, office=Office.HEAD)
    for term in session.exec(terms.order_by(col(OfficeTerm.from_on))).all():
        if agreement.year in list_years_headed(term.from_on, term.to_on, year_kind):
            return max(day, term.from_on, year_kind.get_first_day(agreement.year))

    # Once the time for an election has passed, a head whom nobody follows acts on.
    is_election_ahead = is_at_year_end or day < year_kind.get_first_day(agreement.year)
    return None if is_election_ahead else day
