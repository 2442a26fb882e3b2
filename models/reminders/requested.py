"""Reminders that a person has asked for. Each is a letter to that person, waiting in the outbox."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from enum import StrEnum

from sqlmodel import Session, col, select

from models.people.access import Actor, Right, holds_right, load_actor
from models.people.tables import Mandate
from models.reminders.duties.consents import list_awaited_consents
from models.reminders.duties.restored_votes import list_awaited_decisions
from models.reminders.queries import list_all_duties, load_own_duties, select_own_duties
from models.reminders.rules.plan import LATE
from models.reminders.rules.timing import Timing, restore_timing
from models.shared.dates import get_local_date
from models.shared.duties import Duty
from models.shared.messaging_tables import IS_WAITING, Letter, LetterState

PUT_OFF = "remind:put-off:"
"""The beginning of the key of a snoozed reminder."""
OWN_REMINDER = "own-reminder"
UNITS_REMINDER = "units-reminder"
"""When a letter of this kind is due, the units are reminded, and it becomes the receipt."""
REQUESTED_KINDS = (OWN_REMINDER, UNITS_REMINDER)
UNDATED = datetime(2999, 1, 1, tzinfo=UTC)
"""The time of a reminder that is counted from a conference, while that has no day."""
SHOWN_FOR = timedelta(days=7)
"""How long the words of a delivered reminder stay in the list."""
MOST_SHOWN = 5
_IS_REQUESTED = col(Letter.kind).in_(REQUESTED_KINDS) | col(Letter.key).startswith(PUT_OFF)


class Matter(StrEnum):
    """What the units that are to be reminded have not done."""

    BALLOT = "ballot"
    INVITATION = "invitation"
    CROSS = "cross"
    AGREEMENT = "agreement"
    REPORT = "report"
    SHEET = "sheet"
    ANY = "any"


@dataclass(frozen=True, slots=True)
class Addressees:
    """The units that a scheduled reminder is for."""

    cluster: int
    units: tuple[int, ...] = ()
    """Empty for all units."""
    things: tuple[str, ...] = ()
    """If given, only the units that still owe one of these `Duty.thing`s are reminded."""
    matter: Matter | None = None
    """If given, the `things` are whatever is owed in this matter when the reminder is due."""
    meeting: str = ""
    """If given, all units are reminded of the meeting with this `Duty.thing`."""


@dataclass(frozen=True, slots=True)
class PendingReminder:
    """A requested reminder. Without a text or addressees it is about the asker's own duties."""

    letter_id: int
    at: datetime
    text: str
    addressees: Addressees | None
    timing: Timing | None

    @property
    def is_snooze(self) -> bool:
        """Whether it is about the asker's own duties."""
        return not self.text and self.addressees is None


def read_addressees(letter: Letter) -> Addressees:
    """Return the addressees that a letter of the kind `UNITS_REMINDER` stores."""
    params = letter.params
    matter = Matter(params["matter"]) if "matter" in params else None
    return Addressees(
        cluster=params["cluster"],
        units=tuple(params["units"]),
        things=tuple(params["things"]),
        matter=matter,
        meeting=params.get("of_meeting", ""),
    )


def read_timing(letter: Letter) -> Timing | None:
    """Return the rule by which a standing reminder comes; None for one at a fixed time."""
    return restore_timing(letter.params.get("timing", {}))


def get_needed_right(text: str) -> Right:
    """Return the right that it takes to remind units, with or without a text."""
    return Right.RUN if text else Right.REMIND


def list_pending_reminders(
    session: Session, person_id: int, now: datetime
) -> list[PendingReminder]:
    """List the reminders that a person can still cancel, the nearest first.

    These are the ones she has asked for, but a standing one for units belongs to the office.
    """
    clusters = select(Mandate.cluster_id).where(Mandate.person_id == person_id)
    is_of_cluster = col(Letter.params)["cluster"].as_integer().in_(clusters)
    letters = session.exec(
        select(Letter)
        .where(IS_WAITING, col(Letter.not_before) > now, _IS_REQUESTED)
        .where((col(Letter.person_id) == person_id) | is_of_cluster)
        .order_by(col(Letter.not_before), col(Letter.id))
    ).all()
    return [
        _read_pending(letter)
        for letter in letters
        if "reminded" not in letter.params and _may_cancel(session, person_id, letter, now)
    ]


def list_units_reminders(session: Session, cluster_id: int, now: datetime) -> list[PendingReminder]:
    """List the reminders that anybody has scheduled for a cluster's units, the nearest first."""
    letters = session.exec(
        select(Letter)
        .where(IS_WAITING, col(Letter.not_before) > now, Letter.kind == UNITS_REMINDER)
        .where(col(Letter.params)["cluster"].as_integer() == cluster_id)
        .order_by(col(Letter.not_before), col(Letter.id))
    )
    return [_read_pending(letter) for letter in letters if "reminded" not in letter.params]


def _read_pending(letter: Letter) -> PendingReminder:
    return PendingReminder(
        letter.id,
        letter.not_before,
        letter.params.get("text", ""),
        read_addressees(letter) if letter.kind == UNITS_REMINDER else None,
        read_timing(letter),
    )


def find_next_requested_time(session: Session, now: datetime) -> datetime | None:
    """Return when the next reminder that anybody has asked for is due."""
    due_at = col(Letter.not_before)
    waiting = select(due_at).where(IS_WAITING, _IS_REQUESTED, due_at > now, due_at < UNDATED)
    return session.exec(waiting.order_by(due_at).limit(1)).first()


def _may_cancel(session: Session, person_id: int, letter: Letter, now: datetime) -> bool:
    is_own = letter.person_id == person_id
    if letter.kind != UNITS_REMINDER or read_timing(letter) is None:
        return is_own
    right = get_needed_right(letter.params["text"]) if is_own else Right.RUN
    return holds_right(
        load_actor(session, person_id, get_local_date(now)), letter.params["cluster"], right
    )


def list_owed_things(session: Session, cluster_id: int, matter: Matter, now: datetime) -> list[str]:
    """List the `Duty.thing`s that members owe in a matter, and can still be reminded of."""
    return select_owed_things(list_all_duties(session, [cluster_id], now), matter, now)


def select_owed_things(open_duties: Iterable[Duty], matter: Matter, now: datetime) -> list[str]:
    """Return what `list_owed_things` lists if these are the duties that are open at `now`."""
    duties = [duty for duty in open_duties if duty.is_members and now <= (duty.quiet_after or now)]
    # People also call the sheet a report.
    fallbacks = {Matter.ANY: [Matter.SHEET, *Matter], Matter.REPORT: [matter, Matter.SHEET]}
    for wanted in fallbacks.get(matter, [matter]):
        if things := _select_things(duties, wanted):
            return sorted(things)
    return []


def _select_things(duties: Iterable[Duty], matter: Matter) -> set[str]:
    if matter == Matter.INVITATION:
        return {duty.missing_reply for duty in duties if duty.missing_reply}
    return {duty.thing for duty in duties if _is_about(duty, matter)}


def _is_about(duty: Duty, matter: Matter) -> bool:
    if matter == Matter.AGREEMENT:
        return duty.is_agreement
    if matter == Matter.REPORT:
        return duty.is_report
    return duty.kind.value == matter


def list_duties_to_snooze(
    session: Session, me: Actor, until: datetime, now: datetime
) -> list[Duty]:
    """List the actor's duties that can still be reminded of at `until`, the nearest first."""
    cluster_ids = [seat.cluster_id for seat in me.seats]
    unlisted = (
        *list_awaited_consents(session, cluster_ids, now),
        *list_awaited_decisions(session, cluster_ids, now),
    )
    duties = (*load_own_duties(session, me, now), *select_own_duties(unlisted, me, now))
    return [
        duty
        for duty in sorted(duties, key=lambda duty: duty.due_at)
        if all(end is None or until <= end for end in (duty.until, duty.quiet_after))
    ]


def are_postponed(session: Session, person_id: int, duties: Iterable[Duty], now: datetime) -> bool:
    """Say whether a person has snoozed all these duties, and no deadline passes meanwhile."""
    snooze = find_waiting_snooze(session, person_id, now)
    return snooze is not None and all(
        [duty.cluster_id, duty.thing] in snooze.params.get("asked", ())
        and not any(end and now < end <= snooze.not_before for end in (duty.due_at, duty.until))
        for duty in duties
    )


def find_waiting_snooze(session: Session, person_id: int, now: datetime) -> Letter | None:
    """Return the letter that ends a person's snooze, unless it is on its way."""
    return session.exec(
        select(Letter)
        .where(Letter.person_id == person_id, IS_WAITING, col(Letter.not_before) > now)
        .where(col(Letter.held_until).is_(None) | (col(Letter.held_until) <= now))
        .where(col(Letter.key).startswith(PUT_OFF))
    ).first()


def list_delivered_words(
    session: Session, person_id: int, now: datetime
) -> list[tuple[datetime, str]]:
    """List time and words of a person's latest own reminders, the newest first."""
    letters = session.exec(
        select(Letter)
        .where(Letter.person_id == person_id, Letter.kind == OWN_REMINDER)
        .where(Letter.state == LetterState.SENT, col(Letter.sent_at) > now - SHOWN_FOR)
        .order_by(col(Letter.sent_at).desc())
        .limit(MOST_SHOWN)
    )
    return [(row.sent_at or now, row.params["text"]) for row in letters]


def find_text_just_reminded(session: Session, person_id: int, now: datetime) -> str:
    """Return the words of a person's own reminder if it is their last letter, and a recent one."""
    letter = session.exec(
        select(Letter)
        .where(Letter.person_id == person_id, Letter.state == LetterState.SENT)
        .where(col(Letter.sent_at) > now - LATE)
        .order_by(col(Letter.sent_at).desc(), col(Letter.id).desc())
    ).first()
    return str(letter.params["text"]) if letter and letter.kind == OWN_REMINDER else ""


def is_promised_now(letter: Letter, now: datetime) -> bool:
    """Say whether its reader asked for a letter at this hour, so that quiet hours do not apply."""
    promised = letter.params.get("promised")
    return promised is not None and now <= datetime.fromisoformat(promised) + LATE
