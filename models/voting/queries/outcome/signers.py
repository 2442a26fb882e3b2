"""Who signs official papers: the offices of a day, and the chair of a meeting."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from sqlmodel import Session, col, select

from models.dossier.queries.paper_details import find_typed_secretary, find_typed_signer
from models.meetings.queries.chair import (
    Attendee,
    can_add_unit_of_chair,
    find_chair,
    list_leaders,
    list_named_attendees,
    read_attendee,
)
from models.meetings.queries.rollcall import RollUnit, list_roll_units
from models.meetings.rules import is_among_guests
from models.meetings.tables import Meeting, MeetingKind, Reply
from models.people import access
from models.people.queries.members import (
    MemberUnit,
    Speaker,
    list_member_units,
    list_representatives,
)
from models.people.queries.year_kind import load_year_kind
from models.people.rules.year_head import find_year_head
from models.people.tables import Office, OfficeTerm, Role
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.voting.queries.motion import (
    has_roll,
)

REVIEWS = (MeetingKind.YEAR_END, MeetingKind.PREPARATORY)


@dataclass(frozen=True, slots=True)
class Signatory:
    """Somebody who signs a paper or is named in it. What is not known is empty."""

    name: str
    title: str
    unit: str


NOBODY = Signatory("", "", "")
_CHAIRING = (audit_verbs.MEETING_ENDED, audit_verbs.ROLL_OPENED, audit_verbs.MOTION_OPENED)


def find_office_day(session: Session, cluster_id: int, year: int, today: date) -> date:
    """Return the last day, up to today, in the term of the head of that emulation year."""
    year_kind = load_year_kind(session, cluster_id)
    heads = select(OfficeTerm).filter_by(cluster_id=cluster_id, office=Office.HEAD)
    term = find_year_head(session.exec(heads.where(OfficeTerm.from_on <= today)), year, year_kind)
    return min(today, term.to_on, year_kind.get_last_day(year)) if term else today


def find_chairs_day(session: Session, cluster_id: int, thing: str, day: date) -> date | None:
    """Return a day in office of the head who ran a meeting or vote on `day`, if the log names her.

    While a year is handed over, either head can run it.
    """
    acts = select(Audit.person_id).where(Audit.thing == thing, col(Audit.verb).in_(_CHAIRING))
    # Who closed the meeting counts before who opened it, and before a later reopening.
    person_id = session.exec(
        acts.order_by(col(Audit.verb) == audit_verbs.ROLL_OPENED, col(Audit.id))
    ).first()
    if person_id is None:
        return None
    chair = access.load_actor(session, person_id, day)
    if access.holds_right(chair, cluster_id, access.Right.RUN):
        return day
    years = [
        year for seat in chair.seats if seat.cluster_id == cluster_id for year in seat.was_head
    ]
    return find_office_day(session, cluster_id, max(years), day) if years else None


def map_signers(
    session: Session,
    cluster_id: int,
    day: date,
    year: int | None,
    units: Sequence[RollUnit] = (),
    in_office: date | None = None,
) -> dict[Office, Signatory]:
    """Map each office to its signer.

    That is its unit's delegate in `units`, else whom the head has named, else the unit's leader.
    """
    if in_office is None:
        in_office = day if year is None else find_office_day(session, cluster_id, year, day)
    present = {unit.unit_id: unit for unit in list_member_units(session, cluster_id, day)}
    held = {
        office: present.get(unit.unit_id, unit)
        for unit in list_member_units(session, cluster_id, in_office)
        for office in unit.offices
    }
    people = list_representatives(session, cluster_id, day)
    # A name in the roster alone does not show that this person has kept any minutes.
    joined = [speaker for speaker in people if speaker.joined]
    signers = dict.fromkeys(Office, NOBODY)
    head = held.get(Office.HEAD)
    signing_year = year or load_year_kind(session, cluster_id).get_year(in_office)
    named = _find_named_signer(session, cluster_id, signing_year, head) if head else None
    for office, unit in held.items():
        row = next((invited for invited in units if invited.unit_id == unit.unit_id), None)
        leader = _pick_first_signatory(
            joined if office is Office.SECRETARY else people, unit, Role.LEADER
        )
        signers[office] = _pick_delegate(row, named if named and office is Office.HEAD else leader)
    if head is not None and held.get(Office.SECRETARY, head) == head:
        signers[Office.SECRETARY] = _find_own_secretary(joined, head, named)
    if typed := find_typed_secretary(session, cluster_id, year):
        signers[Office.SECRETARY] = Signatory(typed, "", "")
    return signers


def find_signer(session: Session, cluster_id: int, year: int, day: date) -> Signatory | None:
    """Return who chairs and signs in a year; None while its head has not said so."""
    members = list_member_units(
        session, cluster_id, find_office_day(session, cluster_id, year, day)
    )
    head = next((unit for unit in members if Office.HEAD in unit.offices), None)
    if head is None or find_typed_signer(session, cluster_id, year, head.unit_id) is None:
        return None
    return map_signers(session, cluster_id, day, year)[Office.HEAD]


def _find_named_signer(
    session: Session, cluster_id: int, year: int, head: MemberUnit
) -> Signatory | None:
    """Return who signs for the head's unit, if that is not the holder of its leader's code."""
    typed = find_typed_signer(session, cluster_id, year, head.unit_id)
    if not typed:
        return None
    name, _, title = map(str.strip, typed.partition(","))
    return Signatory(name, title, head.name)


def _pick_first_signatory(people: Sequence[Speaker], unit: MemberUnit, role: Role) -> Signatory:
    mine = (
        speaker for speaker in people if speaker.unit_id == unit.unit_id and speaker.role == role
    )
    first = next(mine, None)
    return Signatory(first.name, first.title, unit.name) if first else Signatory("", "", unit.name)


def _pick_delegate(row: RollUnit | None, named: Signatory) -> Signatory:
    """Return the unit's delegate if it sends one, else the named person."""
    if row is not None and row.reply is Reply.SUBSTITUTE and row.delegate:
        return replace(named, name=row.delegate, title=row.delegate_title)
    return named


def _find_own_secretary(
    people: Sequence[Speaker], head: MemberUnit, signer: Signatory | None
) -> Signatory:
    """Return the head unit's only clerk as secretary; NOBODY if it has none or several.

    In a unit without officers, that is whoever holds the leader's code for another `signer`.
    """
    staff = [speaker for speaker in people if speaker.unit_id == head.unit_id]
    clerks = [speaker for speaker in staff if speaker.role == Role.OFFICER]
    if signer is not None:
        clerks = clerks or [speaker for speaker in staff if speaker.role == Role.LEADER]
        clerks = [clerk for clerk in clerks if not is_among_guests(signer.name, clerk.name)]
    return Signatory(clerks[0].name, clerks[0].title, head.name) if len(clerks) == 1 else NOBODY


# -- who signs for a meeting -----------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class MeetingSigners:
    """The chair and the secretary whom all papers of a meeting name."""

    chair: Signatory
    """NOBODY while it is not known who chaired."""
    secretary: Signatory
    chair_office: Office | None
    """The office of the chair's unit."""
    is_chair_outgoing: bool
    is_chair_listed: bool
    """The attendance list tells who chaired."""


def load_meeting_signers(session: Session, meeting: Meeting) -> MeetingSigners:
    """Load who signs a meeting's papers, with the offices and people of its day."""
    cluster_id = meeting.cluster_id
    day = get_local_date(meeting.starts_at)
    units = list_roll_units(session, meeting, day)
    chairs_day = _find_meetings_office_day(session, meeting)
    year = meeting.year if meeting.kind in REVIEWS else None
    signing = map_signers(session, cluster_id, day, year, units, chairs_day)

    secretary = signing[Office.SECRETARY]
    if meeting.kind is MeetingKind.MID_YEAR and (
        typed := find_typed_secretary(session, cluster_id, meeting.year)
    ):
        secretary = Signatory(typed, "", "")

    holders = _map_holders(session, meeting)
    people = list_representatives(session, cluster_id, day)
    chairing_id = meeting.acting_unit_id or holders.get(Office.HEAD)
    listed = find_usual_chair(session, meeting) or find_chair(units, people, chairing_id)
    chair = signing[Office.HEAD]
    office: Office | None = Office.HEAD
    if listed is not None:
        chair = Signatory(listed.name, listed.title, listed.unit.name)
        office = next((key for key in holders if holders[key] == listed.unit.unit_id), None)
    elif has_roll(meeting) and not _has_run_meeting(session, meeting, chair.name, people):
        chair = NOBODY

    is_outgoing = chairs_day is not None and chairs_day < day
    return MeetingSigners(
        chair=chair,
        secretary=NOBODY if chair.name and secretary.name == chair.name else secretary,
        chair_office=office,
        is_chair_outgoing=is_outgoing and office is Office.HEAD,
        is_chair_listed=listed is not None,
    )


def find_signing_unit(session: Session, meeting: Meeting) -> int | None:
    """Return the id of the head's unit at a meeting, unless the deputy chairs in its place."""
    return None if meeting.acting_unit_id else _map_holders(session, meeting).get(Office.HEAD)


def _find_unit_without_chair(session: Session, meeting: Meeting) -> RollUnit | None:
    """Return the head's unit at a running meeting, if neither a chair nor a substitute is named."""
    if meeting.closed_at or not has_roll(meeting):
        return None
    units = list_roll_units(session, meeting, get_local_date(meeting.starts_at))
    if any(stay.is_chair for unit in units for stay in unit.stays):
        return None
    head_id = find_signing_unit(session, meeting)
    heads = (unit for unit in units if unit.unit_id == head_id)
    return next((unit for unit in heads if unit.reply is not Reply.SUBSTITUTE), None)


def _find_signing_attendee(session: Session, meeting: Meeting, unit: RollUnit) -> Attendee | None:
    typed = find_typed_signer(session, meeting.cluster_id, meeting.year, unit.unit_id)
    return read_attendee(unit, typed) if typed else None


def find_usual_chair(session: Session, meeting: Meeting) -> Attendee | None:
    """Return the signer whom the head has named, if she chairs a running meeting as usual."""
    unit = _find_unit_without_chair(session, meeting)
    return _find_signing_attendee(session, meeting, unit) if unit and unit.stays else None


def needs_signer_named(session: Session, meeting: Meeting) -> bool:
    """Say whether the head's unit chairs a running meeting, and has yet to say who signs for it."""
    unit = _find_unit_without_chair(session, meeting)
    if unit is None:
        return False
    return find_typed_signer(session, meeting.cluster_id, meeting.year, unit.unit_id) is None


def list_possible_chairs(session: Session, meeting: Meeting) -> list[Attendee]:
    """List the leaders and attendees of the head's and the deputy's units.

    Of absent units only the head's is listed, since she may have forgotten to tick herself in.
    """
    day = get_local_date(meeting.starts_at)
    units = {unit.unit_id: unit for unit in list_roll_units(session, meeting, day)}
    people = list_representatives(session, meeting.cluster_id, day)
    candidates: dict[str, Attendee] = {}
    for office, unit_id in _map_holders(session, meeting).items():
        unit = units.get(unit_id)
        may_be_added = office is Office.HEAD and can_add_unit_of_chair(session, meeting, unit_id)
        if unit is None or not (unit.stays or may_be_added):
            continue
        signer = _find_signing_attendee(session, meeting, unit)
        attendees = (signer, *list_leaders(unit, people), *list_named_attendees(unit))
        for attendee in filter(None, attendees):
            candidates.setdefault(f"{unit_id}:{attendee.name}", attendee)
    return [*candidates.values()]


def needs_chair_named(session: Session, meeting: Meeting) -> bool:
    """Say whether a meeting must not close yet, since nobody has said who chairs or signs."""
    if needs_signer_named(session, meeting):
        return True
    if not has_roll(meeting) or load_meeting_signers(session, meeting).is_chair_listed:
        return False
    return bool(list_possible_chairs(session, meeting))


def _find_meetings_office_day(session: Session, meeting: Meeting) -> date | None:
    """Return a day in office of the head who ran a meeting; None if the log names no head."""
    if meeting.acting_unit_id:
        return None
    day = get_local_date(meeting.starts_at)
    return find_chairs_day(session, meeting.cluster_id, f"meeting:{meeting.id}", day)


def _map_holders(session: Session, meeting: Meeting) -> dict[Office, int]:
    """Map the offices of head and deputy, in this order, to their units at a meeting."""
    day = get_local_date(meeting.starts_at)
    if meeting.kind in REVIEWS:
        day = find_office_day(session, meeting.cluster_id, meeting.year, day)
    day = _find_meetings_office_day(session, meeting) or day
    members = list_member_units(session, meeting.cluster_id, day)
    holders: dict[Office, int] = {
        office: unit.unit_id
        for office in (Office.HEAD, Office.DEPUTY)
        for unit in members
        if office in unit.offices
    }
    return holders | {Office.DEPUTY: meeting.acting_unit_id} if meeting.acting_unit_id else holders


def _has_run_meeting(
    session: Session, meeting: Meeting, name: str, people: Sequence[Speaker]
) -> bool:
    """Say whether the person of this name has opened the roll call or closed the meeting."""
    acts = select(Audit.person_id).where(
        Audit.thing == f"meeting:{meeting.id}", col(Audit.verb).in_(_CHAIRING)
    )
    person_ids = set(session.exec(acts))
    return any(person.name == name and person.person_id in person_ids for person in people)
