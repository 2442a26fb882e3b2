"""Notifications in the database.

A notification is a short mail or Zalo text saying that letters wait on the page. A
`PendingNotification` row is a person's pending notification, and a `NotificationAddress` row is one
of their addresses.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from random import Random

from sqlalchemy import ColumnElement
from sqlmodel import Session, col, select

from bot.database import TRANSIENT
from bot.sending.channel import Notification
from bot.sending.outbox import waits_for_daytime
from bot.system.logs import log_error
from handlers.home.account import logins_view, notifications_view
from handlers.meetings.invitation_reply import make_public_calendar_file
from handlers.reminders import notification_text
from handlers.routing_tables import on
from handlers.toolkit.i18n import choose_translator
from handlers.toolkit.turn import Installation, Turn
from models.people import access
from models.people.actions.channels.notification_addresses import (
    MAIL_CODE_LASTS,
    cancel_undelivered_code,
    make_addresses_topic,
    make_mail_code,
    note_fault,
    record_address_delivery,
    suspend_address,
)
from models.people.actions.signing_in.devices import create_sign_in_code
from models.people.actions.signing_in.logins import ensure_page_account
from models.people.outbox import invalidate_screens
from models.people.queries.pending_letters import drop_repeated_letters
from models.people.queries.push import is_pushed
from models.people.rules.quiet_hours import skip_quiet_hours
from models.people.tables import AddressKind, AddressProblem, NotificationAddress, Person
from models.reminders.actions.notifications import (
    REFUSED_BY_CHANNEL,
    ask_to_tell_by_hand,
    finish_notification,
    mark_not_notified,
    mark_notified,
)
from models.shared.channel_status import record_traffic
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter, PendingNotification
from models.shared.tables import select_columns

HOLD = timedelta(minutes=2)
"""How long a sender holds a notification; if it dies, another sends it after this time."""
FURTHEST = timedelta(days=2)
"""Nothing is due later than this, unless the clock has stepped back."""
GIVE_UP_AFTER = timedelta(days=1)
"""How long a notification is retried before the head is asked to pass the word on."""
FIRST_PAUSE = timedelta(seconds=10)
LONGEST_PAUSE = timedelta(minutes=10)
TRIES = 4
"""Unanswered attempts before the person's next address is tried."""


@dataclass(frozen=True, slots=True)
class OutgoingNotification:
    """A claimed notification for one address. Without `letters` it is a code or a test."""

    person_id: int
    kind: AddressKind
    content: Notification = field(repr=False)
    letters: tuple[int, ...] = ()


def _is_due(
    table: type[NotificationAddress | PendingNotification], now: datetime
) -> ColumnElement[bool]:
    return (col(table.due_at) <= now) | (col(table.due_at) > now + FURTHEST)


def is_any_notification_due(session: Session, now: datetime) -> bool:
    """Check for due notifications, which is cheaper than taking the lease."""
    conditions = [
        select_columns(table.person_id).where(_is_due(table, now)).exists()
        for table in (NotificationAddress, PendingNotification)
    ]
    return any(session.execute(select_columns(*conditions)).one())


@dataclass(frozen=True, slots=True)
class NotificationQueue:
    """Claims and renders notifications for the configured `kinds` of address."""

    rng: Random
    page: str
    kinds: Collection[AddressKind]
    wording_kinds: Collection[AddressKind]
    """The kinds whose notifier words the letters itself, and so gets no text for them."""
    get_bot_name: Callable[[], str]

    def claim_due(self, session: Session, now: datetime, most: int) -> list[OutgoingNotification]:
        """Hold and render the notifications that are due, dropping those no longer true."""
        rows = session.exec(
            select(NotificationAddress)
            .where(_is_due(NotificationAddress, now), col(NotificationAddress.kind).in_(self.kinds))
            .order_by(col(NotificationAddress.due_at))
            .limit(most)
            .with_for_update(skip_locked=True)
        ).all()
        due_rows = session.exec(
            select(PendingNotification)
            .where(_is_due(PendingNotification, now))
            .order_by(col(PendingNotification.due_at))
            .limit(most)
            .with_for_update(skip_locked=True)
        ).all()
        blank = Turn(
            session=session,
            now=now,
            t=choose_translator(),
            rng=self.rng,
            chat_id=0,
            installation=Installation(bot_name=self.get_bot_name(), page=self.page),
        )
        own = [self._prepare_code_or_test(blank, address_row) for address_row in rows]
        alerts = [
            notification
            for pending in due_rows
            for notification in self._prepare_alert(blank, pending)
        ]
        return [*own, *alerts]

    def _prepare_code_or_test(
        self, blank: Turn, address_row: NotificationAddress
    ) -> OutgoingNotification:
        """Render a sign-in code, the code that confirms an address, or a test message."""
        turn = make_reader_turn(blank, address_row.person_id)
        if address_row.wants_in:
            address = address_row.address
            number = ensure_page_account(blank.session, address_row.person_id, blank.now, self.rng)
            code = create_sign_in_code(blank.session, number, blank.now, self.rng, MAIL_CODE_LASTS)
            words = logins_view.write_recovery_mail(code, self.page, turn.t)
        elif address_row.asked:
            address = address_row.asked
            code = make_mail_code(address_row, blank.now, self.rng)
            words = notifications_view.write_code_mail(code, turn.t)
        else:
            address = address_row.address
            words = notifications_view.write_trial_message(self.page, turn.t)
        address_row.due_at = blank.now + HOLD
        key = f"bell-{address_row.person_id}-{blank.now:%Y%m%d%H%M%S%f}"
        return OutgoingNotification(
            address_row.person_id, address_row.kind, Notification(address, *words, key, blank.now)
        )

    def _prepare_alert(
        self, blank: Turn, pending: PendingNotification
    ) -> Iterator[OutgoingNotification]:
        now = blank.now
        session = blank.session
        letters = load_letters(session, pending.letters)
        later = find_quiet_hours_end(session, pending.person_id, now)
        is_held = later > now and all(waits_for_daytime(letter, now) for letter in letters)
        doubted = {letter.params.get("doubts") for letter in letters}
        address_row = None if is_held else self._choose_address(session, pending, now, doubted)
        if address_row and address_row.kind in self.wording_kinds:
            yield _hold_notification(pending, address_row, ("", ""), now)
            return

        turn = make_reader_turn(blank, pending.person_id)
        alert = render_alert(turn, letters)
        if alert is None:
            finish_notification(pending, pending.letters, now)
            return
        if is_held:
            pending.due_at = later
            return
        if address_row is None:
            if not is_pushed(session, pending.person_id):
                ask_to_tell_by_hand(session, pending.person_id, now, pending.since)
            finish_notification(pending, pending.letters, now)
            return
        outgoing = _hold_notification(pending, address_row, alert.to_text(turn.t), now)
        if address_row.kind is AddressKind.MAIL:
            files = (make_public_calendar_file(turn, meeting_id) for meeting_id in alert.meetings)
            calendars = tuple(file.make for file in files if file and file.make)
            outgoing = replace(outgoing, content=replace(outgoing.content, calendars=calendars))
        yield outgoing

    def _choose_address(
        self,
        session: Session,
        pending: PendingNotification,
        now: datetime,
        doubted: Collection[object],
    ) -> NotificationAddress | None:
        """Choose the address that worked last, then the others, then start again.

        A `doubted` kind, whose silence the letters tell of, comes last.
        """
        # By its due time, so that one which a sleeping machine has missed is still tried.
        if pending.since <= min(pending.due_at or now, now) - GIVE_UP_AFTER:
            return None
        rows = session.exec(
            select(NotificationAddress)
            .where(
                NotificationAddress.person_id == pending.person_id,
                NotificationAddress.address != "",
                col(NotificationAddress.trouble).is_(None),
                col(NotificationAddress.kind).in_(self.kinds),
            )
            .order_by(
                col(NotificationAddress.rang_at).desc().nulls_last(), col(NotificationAddress.kind)
            )
        ).all()
        fresh = [address_row for address_row in rows if address_row.kind not in pending.passed]
        if not fresh:
            pending.passed = []
        return min(fresh or rows, key=lambda address_row: address_row.kind in doubted, default=None)


def _hold_notification(
    pending: PendingNotification,
    address_row: NotificationAddress,
    subject_and_text: tuple[str, str],
    now: datetime,
) -> OutgoingNotification:
    pending.due_at = now + HOLD
    key = f"ring-{pending.person_id}-{pending.number}-{pending.since:%Y%m%d%H%M%S}"
    ids = tuple(pending.letters)
    content = Notification(address_row.address, *subject_and_text, key, now, letters=ids)
    return OutgoingNotification(pending.person_id, address_row.kind, content, ids)


def make_reader_turn(blank: Turn, person_id: int) -> Turn:
    """Return the turn in which a text is rendered for this person, in their language."""
    person = access.load_person_as_actor(blank.session, person_id, get_local_date(blank.now))
    return replace(blank, t=choose_translator(person=person), person=person)


def load_letters(session: Session, ids: Collection[int]) -> Sequence[Letter]:
    """Load letters, the oldest first."""
    return session.exec(
        select(Letter).where(col(Letter.id).in_(ids)).order_by(col(Letter.id))
    ).all()


def render_alert(turn: Turn, letters: Sequence[Letter]) -> notification_text.Alert | None:
    """Summarise the letters; None if none of them concerns the person any more.

    After a bug the alert has no details, so that the person still hears of the letters.
    """
    if not turn.is_seated:
        letters = [letter for letter in letters if on.get_letter_traits(letter.kind).farewell]
        if not letters:
            return None
    try:
        told = {key for letter in letters for key, _ in letter.tells or ()}
        distinct = drop_repeated_letters(turn.session, letters)
        return notification_text.sum_up_letters(
            turn, [(letter.kind, letter.params) for letter in distinct], told
        )
    except TRANSIENT:
        raise
    except Exception as error:  # noqa: BLE001 - the person must still be notified
        log_error("ring", error)
        return notification_text.make_blank_alert(turn)


def find_quiet_hours_end(session: Session, person_id: int, now: datetime) -> datetime:
    """Return when the person may be disturbed; a delayed text may have run into their night."""
    person = session.get_one(Person, person_id)
    return skip_quiet_hours(now, person.zone, person.quiet_from, person.quiet_to)


# -- outcomes -------------------------------------------------------------------------------------


def _lock_source_row(
    session: Session, outgoing: OutgoingNotification
) -> PendingNotification | NotificationAddress:
    """Lock the row that asked for this notification."""
    if outgoing.letters:
        return session.get_one(PendingNotification, outgoing.person_id, with_for_update=True)
    return _lock_address(session, outgoing)


def _lock_address(session: Session, outgoing: OutgoingNotification) -> NotificationAddress:
    key = outgoing.person_id, outgoing.kind
    return session.get_one(NotificationAddress, key, with_for_update=True)


def record_delivery(session: Session, outgoing: OutgoingNotification, now: datetime) -> None:
    """Record that a notification was sent."""
    mark_notified(session, outgoing.letters)
    row = _lock_source_row(session, outgoing)
    address_row = _lock_address(session, outgoing)
    if isinstance(row, PendingNotification):
        finish_notification(row, outgoing.letters, now)
    elif outgoing.content.address == (address_row.asked or address_row.address):
        address_row.due_at = None
        address_row.attempts = 0
        address_row.wants_in = False
        invalidate_screens(session, make_addresses_topic(address_row.person_id))
    if outgoing.content.address == address_row.address:
        record_address_delivery(session, address_row, now)
    elif not address_row.address:
        address_row.fault = ""
        address_row.fault_at = None
    session.flush()  # the channel's shared row is locked last
    record_traffic(session, outgoing.kind.value, "sent_at", now)


def record_outdated(session: Session, outgoing: OutgoingNotification, now: datetime) -> None:
    """Finish a notification that was not sent, because its letters are no longer true."""
    finish_notification(
        session.get_one(PendingNotification, outgoing.person_id, with_for_update=True),
        outgoing.letters,
        now,
    )


def record_fault(
    session: Session, outgoing: OutgoingNotification, fault: str, now: datetime
) -> None:
    """Store why an attempt failed. A code for a new address says nothing about the old one."""
    address_row = _lock_address(session, outgoing)
    if (address_row.address or address_row.asked) == outgoing.content.address:
        note_fault(session, address_row, fault, now)


def reschedule_notification(
    session: Session, outgoing: OutgoingNotification, until: datetime
) -> None:
    """Set a new due time without counting an attempt."""
    _lock_source_row(session, outgoing).due_at = until


def record_no_answer(session: Session, outgoing: OutgoingNotification, now: datetime) -> None:
    """Schedule a retry with backoff, or move on to the person's next address."""
    row = _lock_source_row(session, outgoing)
    row.attempts += 1
    row.due_at = now + min(FIRST_PAUSE * (1 << min(row.attempts, 8)), LONGEST_PAUSE)
    if isinstance(row, NotificationAddress):
        if row.attempts > TRIES:  # the person sees that no code came, and asks again
            cancel_undelivered_code(session, row)
    elif row.attempts % TRIES == 0:
        row.passed = [*row.passed, outgoing.kind.value]
        row.due_at = now


def record_unreachable(
    session: Session,
    outgoing: OutgoingNotification,
    problem: AddressProblem,
    now: datetime,
    again_at: datetime | None,
) -> None:
    """Suspend an address that cannot be reached; the next one is tried at once."""
    if problem in REFUSED_BY_CHANNEL:
        mark_not_notified(session, outgoing.letters)

    row = _lock_source_row(session, outgoing)
    row.due_at = now if isinstance(row, PendingNotification) else None
    address_row = _lock_address(session, outgoing)
    if outgoing.content.address == address_row.address:
        suspend_address(session, address_row, problem, now, again_at)
    elif outgoing.content.address == address_row.asked:
        cancel_undelivered_code(session, address_row)
