"""Rings in the database: claimed, worded for their reader, marked with what came of them."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from random import Random

from sqlalchemy import ColumnElement
from sqlmodel import Session, col, select

from bot.channel import Sound
from bot.database import TRANSIENT
from bot.logs import log_trouble
from handlers.home import bells_view, ways_view
from handlers.i18n import translator
from handlers.reminders import ringing
from handlers.tables import PARTING, PATIENT
from handlers.turn import Turn
from models.people import access
from models.people.actions.bells import (
    MAIL_CODE_LASTS,
    new_mail_code,
    note_fault,
    rang,
    silence,
    topic,
    undelivered,
)
from models.people.actions.devices import code_for_another
from models.people.actions.ways import page_of
from models.people.outbox import mark
from models.people.queries.push import is_pushed
from models.people.rules.rest import allowed
from models.people.tables import Bell, BellKind, BellTrouble, Person
from models.reminders.actions.ringing import rung, unheard
from models.shared.days import local_date
from models.shared.post import Letter, Ring
from models.shared.tables import columns

HOLD = timedelta(minutes=2)
"""So long a text is its sender's; one whose sender has died leaves again after it."""
FURTHEST = timedelta(days=2)
"""Nothing is due later than this, unless the clock has been put back."""
OLD = timedelta(days=1)
"""So long a ring is tried; then somebody is told to call."""
FIRST_PAUSE = timedelta(seconds=10)
LONGEST_PAUSE = timedelta(minutes=10)
TRIES = 4
"""Without an answer, until the next bell is tried."""


@dataclass(frozen=True, slots=True)
class Leaving:
    """A worded text on its way to a bell. Without `letters` it is a code, or a trial."""

    person_id: int
    kind: BellKind
    sound: Sound = field(repr=False)
    letters: tuple[int, ...] = ()


def _is_due(table: type[Bell | Ring], now: datetime) -> ColumnElement[bool]:
    return (col(table.due_at) <= now) | (col(table.due_at) > now + FURTHEST)


def anything_due(session: Session, now: datetime) -> bool:
    """Whether a text's time has come: looking costs less than taking the job."""
    found = [columns(table.person_id).where(_is_due(table, now)).exists() for table in (Bell, Ring)]
    return any(session.execute(columns(*found)).one())


@dataclass(frozen=True, slots=True)
class Desk:
    """What every text needs: the chances of its codes, the page's address, the bells there are."""

    chance: Random
    page: str
    kinds: Collection[BellKind]

    def claim(self, session: Session, now: datetime, most: int) -> list[Leaving]:
        """Texts whose time has come, worded, theirs who asks; what is true no longer is ended."""
        bells = session.exec(
            select(Bell)
            .where(_is_due(Bell, now), col(Bell.kind).in_(self.kinds))
            .order_by(col(Bell.due_at))
            .limit(most)
            .with_for_update(skip_locked=True)
        ).all()
        rings = session.exec(
            select(Ring)
            .where(_is_due(Ring, now))
            .order_by(col(Ring.due_at))
            .limit(most)
            .with_for_update(skip_locked=True)
        ).all()
        blank = Turn(session, now, translator("vi"), self.chance, "", 0, page=self.page)
        own = [self._own(blank, bell) for bell in bells]
        owed = [found for ring in rings for found in self._owed(blank, ring)]
        return [*own, *owed]

    def _own(self, blank: Turn, bell: Bell) -> Leaving:
        """The code that confirms an address, or opens the page again; else a trial."""
        turn = make_turn(blank, bell.person_id)
        if bell.wants_in:
            address = bell.address
            number = page_of(blank.session, bell.person_id, blank.now, self.chance)
            code = code_for_another(blank.session, number, blank.now, self.chance, MAIL_CODE_LASTS)
            words = ways_view.back_in(code, self.page, turn.t)
        elif bell.asked:
            address, code = bell.asked, new_mail_code(bell, blank.now, self.chance)
            words = bells_view.code_mail(code, turn.t)
        else:
            address, words = bell.address, bells_view.trial(self.page, turn.t)
        bell.due_at = blank.now + HOLD
        key = f"bell-{bell.person_id}-{blank.now:%Y%m%d%H%M%S%f}"
        return Leaving(bell.person_id, bell.kind, Sound(address, *words, key, blank.now))

    def _owed(self, blank: Turn, ring: Ring) -> Iterator[Leaving]:
        now, session = blank.now, blank.session
        letters = _letters(session, ring)
        turn = make_turn(blank, ring.person_id)
        alert = word_alert(turn, letters)
        if alert is None:
            rung(ring, ring.letters, now)
            return
        later = find_wake_time(session, ring.person_id, now)
        if later > now and all(each.kind in PATIENT for each in letters):
            ring.due_at = later
            return
        bell = self._next_bell(session, ring, now)
        if bell is None:
            rung(ring, ring.letters, now)
            if not is_pushed(session, ring.person_id):
                unheard(session, ring.person_id, now)
            return
        ring.due_at = now + HOLD
        key = f"ring-{ring.person_id}-{ring.number}-{ring.since:%Y%m%d%H%M%S}"
        sound = Sound(bell.address, *alert.to_text(turn.t), key, now)
        yield Leaving(ring.person_id, bell.kind, sound, tuple(ring.letters))

    def _next_bell(self, session: Session, ring: Ring, now: datetime) -> Bell | None:
        """The one that rang last, else the next; where all were passed over, the first again."""
        if ring.since <= now - OLD:
            return None
        found = session.exec(
            select(Bell)
            .where(
                Bell.person_id == ring.person_id,
                Bell.address != "",
                col(Bell.trouble).is_(None),
                col(Bell.kind).in_(self.kinds),
            )
            .order_by(col(Bell.rang_at).desc().nulls_last(), col(Bell.kind))
        ).all()
        fresh = [bell for bell in found if bell.kind not in ring.passed]
        if not fresh:
            ring.passed = []
        return next(iter(fresh or found), None)


def make_turn(blank: Turn, person_id: int) -> Turn:
    """Return the turn in which a text is worded for this person, in their language."""
    person = access.actor_of(blank.session, person_id, local_date(blank.now))
    return replace(blank, t=translator(person.locale if person else "vi"), person=person)


def _letters(session: Session, ring: Ring) -> Sequence[Letter]:
    return session.exec(
        select(Letter).where(col(Letter.id).in_(ring.letters)).order_by(col(Letter.id))
    ).all()


def word_alert(turn: Turn, letters: Sequence[Letter]) -> ringing.Alert | None:
    """What to say; without a seat, only of its loss. A bug rings without details."""
    if turn.person is None or not turn.person.everywhere:
        letters = [each for each in letters if each.kind in PARTING]
        if not letters:
            return None
    try:
        told = {key for each in letters for key, _ in each.tells or ()}
        return ringing.make_alert(turn, [(each.kind, each.params) for each in letters], told)
    except TRANSIENT:
        raise
    except Exception as error:  # noqa: BLE001 - whoever is to hear something must hear it
        log_trouble("ring", error)
        return ringing.make_alert(turn, [])


def find_wake_time(session: Session, person_id: int, now: datetime) -> datetime:
    """When the person may be disturbed: what waited for a server may have come into their night."""
    person = session.get_one(Person, person_id)
    return allowed(now, person.zone, person.quiet_from, person.quiet_to)


# -- what came of it ------------------------------------------------------------------------------


def _row(session: Session, leaving: Leaving) -> Ring | Bell:
    """What owed the text, locked."""
    if leaving.letters:
        return session.get_one(Ring, leaving.person_id, with_for_update=True)
    return session.get_one(Bell, (leaving.person_id, leaving.kind), with_for_update=True)


def sounded(session: Session, leaving: Leaving, now: datetime) -> None:
    """It has arrived."""
    row = _row(session, leaving)
    bell = session.get_one(Bell, (leaving.person_id, leaving.kind), with_for_update=True)
    if isinstance(row, Ring):
        rung(row, leaving.letters, now)
    elif leaving.sound.address == (bell.asked or bell.address):
        bell.due_at, bell.attempts, bell.wants_in = None, 0, False
        mark(session, topic(bell.person_id))
    if leaving.sound.address == bell.address:
        rang(session, bell, now)
    elif not bell.address:
        bell.fault, bell.fault_at = "", None


def record_fault(session: Session, leaving: Leaving, fault: str, now: datetime) -> None:
    """Keep why an attempt failed. A code for a new address says nothing about the old one."""
    bell = session.get_one(Bell, (leaving.person_id, leaving.kind), with_for_update=True)
    if (bell.address or bell.asked) == leaving.sound.address:
        note_fault(session, bell, fault, now)


def put_off(session: Session, leaving: Leaving, until: datetime) -> None:
    """Nothing was tried, or the server wants to be asked later."""
    _row(session, leaving).due_at = until


def unanswered(session: Session, leaving: Leaving, now: datetime) -> None:
    """No answer, or none that says anything of this address: later again, or by the next bell."""
    row = _row(session, leaving)
    row.attempts += 1
    row.due_at = now + min(FIRST_PAUSE * (1 << min(row.attempts, 8)), LONGEST_PAUSE)
    if isinstance(row, Bell):
        if row.attempts > TRIES:  # its person sees that nothing has come, and asks again
            undelivered(session, row)
    elif row.attempts % TRIES == 0:
        row.passed, row.due_at = [*row.passed, leaving.kind.value], now


def refused(
    session: Session,
    leaving: Leaving,
    trouble: BellTrouble,
    now: datetime,
    again_at: datetime | None,
) -> None:
    """This address cannot be rung: the next bell is tried at once."""
    row = _row(session, leaving)
    row.due_at = now if isinstance(row, Ring) else None
    bell = session.get_one(Bell, (leaving.person_id, leaving.kind), with_for_update=True)
    if leaving.sound.address == bell.address:
        silence(session, bell, trouble, now, again_at)
    elif leaving.sound.address == bell.asked:
        undelivered(session, bell)
