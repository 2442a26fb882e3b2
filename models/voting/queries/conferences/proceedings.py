"""What a meeting has done, in the order in which it did it, for its minutes."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime

from sqlmodel import Session, select

from models.elections.queries.election import OFFICE_OF
from models.elections.queries.succession import (
    find_named_deputy,
    find_named_term,
    find_naming_time,
)
from models.honours.queries.honours import list_proposals
from models.meetings.queries.rollcall import list_reopenings
from models.meetings.tables import Meeting, find_day_outside_meeting
from models.people.queries.members import map_unit_names
from models.people.tables import Office
from models.pledges.queries.agreement import UnitWord
from models.pledges.queries.ceremony import find_signing_meeting
from models.pledges.rules.agreement import AgreementItem
from models.scoring.tables import TableVersion
from models.shared.dates import get_local_date
from models.voting.queries.conferences.conference import (
    Conference,
    find_won_elections,
    load_conference,
)
from models.voting.queries.conferences.later_decisions import find_later_lock, list_later_votes
from models.voting.queries.motion import find_repetition
from models.voting.queries.outcome.shortened_votes import list_shortened_votes
from models.voting.queries.write_up import list_entry_times
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import MotionKind
from models.voting.tables import MotionState


@dataclass(frozen=True, slots=True)
class HeldStep:
    """A step that took place. Outside the usual steps each question is one, with its `title`."""

    kind: StepKind
    at: datetime
    title: str = ""
    number: str = ""
    """Its number in the programme."""


@dataclass(frozen=True, slots=True)
class Proceedings:
    """The steps that took place, and how the table and the agreement stood at their end."""

    steps: tuple[HeldStep, ...] = ()
    locked_at: datetime | None = None
    agreement_year: int = 0
    signed: int = 0
    signers: int = 0
    voted_offices: tuple[Office, ...] = ()
    """The offices on which the meeting voted, whatever the result."""
    skipped_offices: tuple[Office, ...] = ()
    """The others, unless an earlier meeting of the year had filled them."""
    reopenings: tuple[tuple[datetime, datetime], ...] = ()
    """Each earlier closing, with the time at which the meeting went on."""
    sign_by: datetime | None = None
    """The agreement's deadline, if units still had time to sign it."""
    signed_names: tuple[str, ...] = ()
    """The units that had signed the agreement."""
    absent_signers: tuple[str, ...] = ()
    """Those of them that did not attend, and signed in the bot."""
    page_entered_at: datetime | None = None
    """When the page that was signed in the hall was entered, if that was after the closing."""
    contents: tuple[AgreementItem, ...] = ()
    """The agreement's text."""
    named: tuple[tuple[Office, str], ...] = ()
    """The offices that were filled without an election, each with its unit's name."""
    named_on: date | None = None
    """The day on which that was recorded, unless it was a day of the meeting."""


def read_proceedings(session: Session, meeting_id: int, as_of: datetime) -> Proceedings:
    """Read what happened from the roll call to the closing, or to `as_of` if that is earlier."""
    meeting = session.get_one(Meeting, meeting_id)
    since, until = meeting.roll_opened_at, min(as_of, meeting.closed_at or as_of)
    if since is None:
        return Proceedings()
    conference = load_conference(session, meeting, until)
    locks = [at for at in _list_locks(session, conference) if since <= at <= until]
    events = [HeldStep(StepKind.ROLL, since), *_list_events(session, conference, locks, until)]
    held = _sort_as_held(session, conference, [x for x in events if since <= x.at <= until])
    agreement = conference.agreement
    units = agreement.units if agreement else ()
    on_page = _list_signers_of_late_page(session, conference, until, as_of)
    signed = [x for x in units if x in on_page or (x.signed and x.at and x.at <= until)]
    is_awaited = len(signed) < len(units)
    absent = {unit.unit_id for unit in conference.units if not unit.stays}
    voted_offices, skipped_offices = _divide_offices(session, conference, until)
    named = _list_named(session, conference, until)
    named_at = find_naming_time(session, meeting.cluster_id, meeting.year) if named else None
    return Proceedings(
        steps=tuple(_number_step(conference, step) for step in _drop_repetitions(held)),
        locked_at=max(locks, default=None),
        agreement_year=conference.agreement_year,
        signed=len(signed),
        signers=len(units),
        voted_offices=voted_offices,
        skipped_offices=tuple(office for office in skipped_offices if office not in dict(named)),
        reopenings=list_reopenings(session, meeting_id, until),
        sign_by=agreement.find_open_deadline(until) if agreement and is_awaited else None,
        signed_names=tuple(unit.name for unit in signed),
        absent_signers=tuple(x.name for x in signed if x.unit_id in absent and not x.sha256),
        page_entered_at=max((unit.at for unit in on_page if unit.at), default=None),
        contents=agreement.contents if agreement and agreement.at <= until else (),
        named=named,
        named_on=find_day_outside_meeting(meeting, named_at) if named_at else None,
    )


def _sort_as_held(
    session: Session, conference: Conference, steps: list[HeldStep]
) -> list[HeldStep]:
    """Sort steps by their times; those that were written up, as the programme has them."""
    entered_at = next(iter(list_entry_times(session, conference.meeting)), None)
    if entered_at is None:
        return sorted(steps, key=lambda step: step.at)
    places = {step.kind: place for place, step in enumerate(conference.steps)}
    live = sorted((step for step in steps if step.at < entered_at), key=lambda step: step.at)
    told = (step for step in steps if step.at >= entered_at)
    return [*live, *sorted(told, key=lambda step: places.get(step.kind, len(places)))]


def _list_signers_of_late_page(
    session: Session, conference: Conference, until: datetime, as_of: datetime
) -> list[UnitWord]:
    """List the attending units whose signatures on paper were entered only after `until`.

    If the meeting had its signed page by then, any further page is of a later day.
    """
    agreement = conference.agreement
    if agreement is None or agreement.at > until:
        return []
    entered = {unit: unit.at for unit in agreement.units if unit.sha256 and unit.at}
    if not entered or min(entered.values()) <= until:
        return []
    if find_signing_meeting(session, agreement, get_local_date(as_of)) != conference.meeting:
        return []
    present = {unit.unit_id for unit in conference.units if unit.stays}
    return [unit for unit, at in entered.items() if unit.unit_id in present and at <= as_of]


def _list_named(
    session: Session, conference: Conference, until: datetime
) -> tuple[tuple[Office, str], ...]:
    key = (conference.cluster.id, conference.meeting.year)
    head = find_named_term(session, *key, until)
    if head is None or not conference.find_step(StepKind.ELECTION):
        return ()
    terms = [term for term in (head, find_named_deputy(session, *key)) if term]
    names = map_unit_names(session, [term.unit_id for term in terms], get_local_date(until))
    return tuple((term.office, names[term.unit_id][0]) for term in terms)


def _divide_offices(
    session: Session, conference: Conference, until: datetime
) -> tuple[tuple[Office, ...], tuple[Office, ...]]:
    """Return the offices that were voted on, and those whose election was still to be held."""
    won = find_won_elections(session, conference.meeting).values()
    filled = {motion.kind for motion in won if motion.closed_at and motion.closed_at <= until}
    if find_named_term(session, conference.cluster.id, conference.meeting.year, until):
        filled.add(MotionKind.HEAD)
    # The minutes give the result of a vote that the meeting held, however late it was counted.
    held = (*conference.motions, *list_shortened_votes(session, conference.meeting_id))
    voted = {motion.kind for motion in held if motion.opened_at and motion.opened_at <= until}
    return (
        tuple(office for kind, office in OFFICE_OF.items() if kind in voted),
        tuple(office for kind, office in OFFICE_OF.items() if kind not in voted | filled),
    )


def _list_locks(session: Session, conference: Conference) -> list[datetime]:
    if conference.period is None or conference.period.is_unreviewed:
        return []
    return [*session.exec(select(TableVersion.at).filter_by(period_id=conference.period.id))]


def _list_events(
    session: Session, conference: Conference, locks: list[datetime], until: datetime
) -> Iterator[HeldStep]:
    meeting = conference.meeting
    agreement = conference.agreement
    for kind, ended_at in meeting.held_steps.items():
        yield HeldStep(StepKind(kind), datetime.fromisoformat(ended_at))
    later_ids = {vote.id for vote in list_later_votes(session, meeting)}
    yield from _list_votes(conference, until, later_ids)
    if find_later_lock(session, meeting) is None:
        yield from (HeldStep(StepKind.TABLE, at) for at in locks)
    if conference.find_step(StepKind.HONOURS):
        for proposal in list_proposals(session, meeting.cluster_id, meeting.year):
            if proposal.motion_id not in later_ids:
                yield HeldStep(StepKind.HONOURS, proposal.at)
    if agreement and conference.find_step(StepKind.AGREEMENT):
        for at in filter(None, [agreement.at, *(unit.at for unit in agreement.units)]):
            yield HeldStep(StepKind.AGREEMENT, at)
    if meeting.closed_at:
        yield HeldStep(StepKind.CLOSE, meeting.closed_at)


def _list_votes(conference: Conference, until: datetime, later_ids: set[int]) -> Iterator[HeldStep]:
    """Yield the ended votes of the meeting's own time; a void one gives way to its repetition."""
    for step in conference.steps:
        for motion in step.motions:
            if motion.opened_at is None or motion.closed_at is None or motion.id in later_ids:
                continue
            again = (
                find_repetition(step.motions, motion) if motion.state is MotionState.VOID else None
            )
            if again and again.opened_at and again.closed_at and again.opened_at <= until:
                continue
            title = motion.title if step.kind is StepKind.OTHER else ""
            number = motion.programme_no if title else ""
            yield HeldStep(step.kind, motion.opened_at, title, number=number)


def _number_step(conference: Conference, held: HeldStep) -> HeldStep:
    step = conference.find_step(held.kind)
    return replace(held, number=held.number or str(step.number)) if step else held


def _drop_repetitions(held: list[HeldStep]) -> tuple[HeldStep, ...]:
    first: dict[tuple[StepKind, str], HeldStep] = {}
    for step in held:
        first.setdefault((step.kind, step.title), step)
    return tuple(first.values())
