"""Say who chairs a year's meetings and signs its papers for the head's unit."""

from datetime import datetime

from sqlmodel import Session

from models.dossier.actions.paper_details import store_signer
from models.dossier.queries.paper_details import find_typed_signer
from models.meetings.actions.chair import name_chair
from models.meetings.actions.rollcall import lock_called_meeting
from models.meetings.queries.chair import Attendee
from models.meetings.rules import NAME_LIMIT, is_among_guests
from models.meetings.tables import Meeting
from models.people.access import Actor, Right
from models.people.queries.members import list_representatives
from models.people.refusals import NotForYou
from models.people.tables import Role
from models.shared.dates import get_local_date
from models.shared.text import clean_line
from models.voting.queries.outcome.signers import find_signing_unit, find_usual_chair


def name_signer(
    session: Session, me: Actor, meeting_id: int, name: str, title: str, now: datetime
) -> None:
    """Name the person of the head's unit who chairs a meeting, and signs the papers of its year.

    Who: the head. When: as `name_chair`. Does: papers that are drafted from now on name this
    person, and so do the year's later meetings. The title may be empty. Repeating it changes
    nothing. Refuses: NotForYou, also while the deputy chairs; what `name_chair` refuses.
    """
    meeting = lock_called_meeting(session, me, meeting_id, Right.RUN)
    unit_id = find_signing_unit(session, meeting)
    if unit_id is None:
        raise NotForYou

    name = clean_line(name, NAME_LIMIT)
    signer = clean_line(f"{name}, {title}" if title else name, NAME_LIMIT)
    signer = signer.replace(";", ",")  # the attendance list would read two people
    people = list_representatives(session, meeting.cluster_id, get_local_date(meeting.starts_at))
    for person in people:
        is_leader = person.unit_id == unit_id and person.role == Role.LEADER
        if is_leader and is_among_guests(person.name, signer) and title in ("", person.title):
            # Without a copy of her name, papers follow its corrections.
            name_chair(session, me, meeting_id, unit_id, person.name, now)
            store_signer(session, me, meeting, unit_id, "", now)
            return

    name_chair(session, me, meeting_id, unit_id, signer, now)
    store_signer(session, me, meeting, unit_id, signer, now)


def name_usual_chair(session: Session, me: Actor, meeting: Meeting, now: datetime) -> None:
    """List the year's signer as chair of a meeting that is about to close, if nobody else chairs.

    Its minutes then keep her, whoever signs later in the year.
    """
    if chair := find_usual_chair(session, meeting):
        name_listed_chair(session, me, meeting, chair, now)


def name_listed_chair(
    session: Session, me: Actor, meeting: Meeting, chair: Attendee, now: datetime
) -> None:
    """Name one of `list_possible_chairs` for this meeting alone. Who: as `name_chair`."""
    unit_id = chair.unit.unit_id
    # The list knows the titles of the unit's own people, but not that of a typed signer.
    signer = find_typed_signer(session, meeting.cluster_id, meeting.year, unit_id)
    name = signer if signer and is_among_guests(chair.name, signer) else chair.name
    name_chair(session, me, meeting.id, unit_id, name, now)
