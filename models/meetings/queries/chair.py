"""Who chairs a meeting. The chair is always somebody on its attendance list."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.queries.begun_meeting import is_of_present_sitting
from models.meetings.queries.rollcall import RollUnit
from models.meetings.rules import compute_roll_call_end, is_among_guests, list_guest_names
from models.meetings.tables import Meeting, Reply, is_meeting_held
from models.people.queries.members import Speaker
from models.people.tables import Role
from models.shared.audit import Audit

CHAIR_NAMED = "chair-named"
CHAIR_TAKEN = "chair-taken"
CHAIR_TAKEN_BACK = "chair-taken-back"
"""The audit log's verbs for each change of the chair."""


@dataclass(frozen=True, slots=True)
class Attendee:
    """Somebody who attends for a unit. The name is empty if only the unit is known."""

    unit: RollUnit
    name: str
    title: str = ""


@dataclass(frozen=True, slots=True)
class ChairNaming:
    """Who was named as chair, and whether the attendance list had her and her unit before."""

    name: str
    was_person_listed: bool
    was_unit_listed: bool


def find_chair(
    units: Sequence[RollUnit], people: Sequence[Speaker], unit_id: int | None
) -> Attendee | None:
    """Return who was named as chair, else the leader or substitute who came for the unit `unit_id`.

    None if that unit is absent, or only its other people have come.
    """
    for unit in units:
        for stay in unit.stays:
            if stay.is_chair and stay.people:
                return read_attendee(unit, stay.people[0])

    chairing = next((unit for unit in units if unit.unit_id == unit_id and unit.stays), None)
    if chairing is None:
        return None

    names = "; ".join(stay.name for stay in chairing.stays if stay.name)
    leaders = list_leaders(chairing, people)
    for leader in leaders:
        if is_among_guests(leader.name, names):
            return leader
    if chairing.reply is Reply.SUBSTITUTE and chairing.delegate:
        has_come = not names or is_among_guests(chairing.delegate, names)
        substitute = Attendee(chairing, chairing.delegate, chairing.delegate_title)
        return _prefer_own_unit(substitute, units, people) if has_come else None
    # A unit that was ticked in without a name counts as represented by its leader.
    return None if names else next(iter(leaders), Attendee(chairing, ""))


def _prefer_own_unit(
    substitute: Attendee, units: Sequence[RollUnit], people: Sequence[Speaker]
) -> Attendee:
    """Name a substitute who leads another attending unit as that unit's leader."""
    leaders = (leader for unit in units if unit.stays for leader in list_leaders(unit, people))
    return next((leader for leader in leaders if leader.name == substitute.name), substitute)


def list_leaders(unit: RollUnit, people: Sequence[Speaker]) -> list[Attendee]:
    """List a unit's leaders, whether or not they have come."""
    return [
        Attendee(unit, person.name, person.title)
        for person in people
        if person.unit_id == unit.unit_id and person.role == Role.LEADER
    ]


def list_named_attendees(unit: RollUnit) -> list[Attendee]:
    """List those whom the attendance list names for a unit."""
    people = dict.fromkeys(person for stay in unit.stays for person in stay.people)
    return [read_attendee(unit, person) for person in people]


def read_attendee(unit: RollUnit, name_and_title: str) -> Attendee:
    """Read “name, title” as somebody who attends for a unit."""
    name, _, title = name_and_title.partition(",")
    return Attendee(unit, name.strip(), title.strip())


def is_chair_vacant(meeting: Meeting, now: datetime) -> bool:
    """Say whether a called meeting's time has come today, and nobody has begun it."""
    stands = meeting.called_at is not None and meeting.cancelled_at is None
    is_due = meeting.starts_at <= now < compute_roll_call_end(meeting.starts_at, meeting.ends_at)
    return stands and is_due and not is_meeting_held(meeting)


def find_last_change_of_chair(session: Session, meeting_id: int) -> int:
    """Return the id of the audit entry that last changed a meeting's chair; 0 if none has."""
    verbs = (CHAIR_NAMED, CHAIR_TAKEN, CHAIR_TAKEN_BACK)
    query = select(Audit.id).where(Audit.thing == f"meeting:{meeting_id}")
    query = query.where(col(Audit.verb).in_(verbs)).order_by(col(Audit.id).desc())
    return session.exec(query).first() or 0


def find_last_naming(session: Session, meeting_id: int) -> ChairNaming | None:
    """Return the last answer to the question for a meeting's chair, from the audit log."""
    query = select(Audit).where(is_of_present_sitting(meeting_id), Audit.verb == CHAIR_NAMED)
    entry = session.exec(query.order_by(col(Audit.id).desc())).first()
    if entry is None:
        return None

    name = list_guest_names(entry.new)[0]
    return ChairNaming(
        name=name,
        was_person_listed=is_among_guests(name, entry.old or ""),
        was_unit_listed=entry.old is not None,
    )


def can_add_unit_of_chair(session: Session, meeting: Meeting, unit_id: int) -> bool:
    """Say whether naming the chair may put her unit on the attendance list.

    After the closing it may only undo a correction that has taken the unit off.
    """
    if meeting.closed_at is None:
        return True
    namings = select(Audit.id).where(is_of_present_sitting(meeting.id), Audit.verb == CHAIR_NAMED)
    return session.exec(namings.filter_by(unit_id=unit_id)).first() is not None


def find_takeover_time(session: Session, meeting_id: int) -> datetime | None:
    """Return when the head took the chair over from the deputy, if she did."""
    query = select(Audit.at).where(
        is_of_present_sitting(meeting_id), Audit.verb == CHAIR_TAKEN_BACK
    )
    return session.exec(query).first()
