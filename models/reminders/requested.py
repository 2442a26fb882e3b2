"""Reminders that a person has asked for. Each is a letter to that person, waiting in the outbox."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.reminders.queries import own_duties
from models.reminders.rules.plan import LATE
from models.shared.duties import Duty
from models.shared.messaging_tables import IS_WAITING, Letter, LetterState

PUT_OFF = "remind:put-off:"
"""The beginning of the key of a snoozed reminder."""
OWN_REMINDER = "own-reminder"
UNITS_REMINDER = "units-reminder"
"""When a letter of this kind is due, the units are reminded, and it becomes the receipt."""
SHOWN_FOR = timedelta(days=7)
"""How long the words of a delivered reminder stay in the list."""
MOST_SHOWN = 5


@dataclass(frozen=True, slots=True)
class Addressees:
    """The units that a scheduled reminder is for."""

    cluster: int
    units: tuple[int, ...] = ()
    """Empty for all units."""
    things: tuple[str, ...] = ()
    """If given, only the units that still owe one of these `Duty.thing`s are reminded."""


@dataclass(frozen=True, slots=True)
class PendingReminder:
    """A requested reminder. Without a text or addressees it is about the asker's own duties."""

    letter_id: int
    at: datetime
    text: str
    addressees: Addressees | None

    @property
    def is_snooze(self) -> bool:
        """Whether it is about the asker's own duties."""
        return not self.text and self.addressees is None


def read_addressees(letter: Letter) -> Addressees:
    """Return the addressees that a letter of the kind `UNITS_REMINDER` stores."""
    params = letter.params
    return Addressees(params["cluster"], tuple(params["units"]), tuple(params["things"]))


def list_pending_reminders(
    session: Session, person_id: int, now: datetime
) -> list[PendingReminder]:
    """List the reminders that a person has asked for and can still cancel, the nearest first."""
    is_requested = col(Letter.kind).in_((OWN_REMINDER, UNITS_REMINDER))
    letters = session.exec(
        select(Letter)
        .where(Letter.person_id == person_id, IS_WAITING, col(Letter.not_before) > now)
        .where(is_requested | col(Letter.key).startswith(PUT_OFF))
        .order_by(col(Letter.not_before), col(Letter.id))
    )
    return [
        PendingReminder(
            letter.id,
            letter.not_before,
            letter.params.get("text", ""),
            read_addressees(letter) if letter.kind == UNITS_REMINDER else None,
        )
        for letter in letters
        if "reminded" not in letter.params
    ]


def list_duties_to_snooze(
    session: Session, me: Actor, until: datetime, now: datetime
) -> list[Duty]:
    """List the actor's duties that can still be reminded of at `until`, the nearest first."""
    return [
        duty
        for duty in own_duties(session, me, now)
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
