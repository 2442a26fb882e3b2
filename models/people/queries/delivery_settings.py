"""When and how messages reach people: quiet hours, addresses, group rights, the bot's account."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from sqlalchemy import BindParameter, bindparam
from sqlmodel import Session, col, select

from models.people.rules.quiet_hours import skip_quiet_hours
from models.people.tables import (
    Account,
    AddressKind,
    AddressProblem,
    NotificationAddress,
    Person,
    can_be_notified,
)
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.messaging_tables import IS_WAITING, Letter
from models.shared.tables import copy_fields, fetch_prepared, select_columns

_PEOPLE: BindParameter[Sequence[int]] = bindparam("people", expanding=True)
_MANNERS = select_columns(Person.id, Person.zone, Person.quiet_from, Person.quiet_to).where(
    col(Person.id).in_(_PEOPLE)
)


@dataclass(frozen=True, slots=True)
class Rest:
    """Quiet hours in a time zone; equal hours mean none."""

    zone: str
    quiet_from: int
    quiet_to: int

    @property
    def hours(self) -> tuple[int, int]:
        """The hours at which the quiet time begins and ends."""
        return self.quiet_from, self.quiet_to


def load_quiet_hours(session: Session, person_id: int) -> Rest:
    """Load a person's quiet hours and time zone."""
    row = fetch_prepared(session, _MANNERS, people=[person_id])[0]
    return Rest(row.zone, row.quiet_from, row.quiet_to)


def find_quiet_hours_ends(
    session: Session, people: Sequence[int], now: datetime
) -> dict[int, datetime]:
    """Map each person to the first moment from `now` on that is outside their quiet hours."""
    rows = fetch_prepared(session, _MANNERS, people=list(people))
    return {row.id: skip_quiet_hours(now, row.zone, row.quiet_from, row.quiet_to) for row in rows}


def list_quiet_hours_delays(session: Session, kind: str, now: datetime) -> list[datetime]:
    """List when quiet hours end for the readers of the letters of a kind that were queued `now`."""
    readers = select_columns(Letter.person_id).where(
        IS_WAITING, col(Letter.kind) == kind, col(Letter.made_at) == now
    )
    return list_notification_delays(session, session.scalars(readers).all(), now)


def list_notification_delays(
    session: Session, people: Sequence[int], now: datetime
) -> list[datetime]:
    """List when quiet hours end for those of these people whose notifications they hold back.

    Nothing is held back from somebody who has only the web app.
    """
    notified = select_columns(Person.id).where(
        col(Person.id).in_(people), can_be_notified(Person.id)
    )
    ends = find_quiet_hours_ends(session, session.scalars(notified).all(), now)
    return [end for end in ends.values() if end > now]


@dataclass(frozen=True, slots=True)
class AddressState:
    """A notification address as its owner sees it; `asked` still awaits confirmation."""

    kind: AddressKind
    address: str
    problem: AddressProblem | None
    rang_at: datetime | None
    asked: str
    undelivered: bool
    """The code could not be sent there."""
    on_its_way: bool
    signs_in: bool = False
    fault: str = ""


def list_notification_addresses(session: Session, person_id: int) -> tuple[AddressState, ...]:
    """List a person's notification addresses, including those that await confirmation."""
    order = list(AddressKind)
    rows = session.exec(
        select(NotificationAddress).where(NotificationAddress.person_id == person_id)
    ).all()
    return tuple(
        AddressState(
            **copy_fields(AddressState, row),
            problem=row.trouble,
            undelivered=bool(row.asked) and row.due_at is None and row.code_until is None,
            on_its_way=row.due_at is not None and not row.asked,
        )
        for row in sorted(rows, key=lambda row: order.index(row.kind))
        if row.address or row.asked
    )


def is_reached(session: Session, person_id: int) -> bool:
    """Tell whether anything makes the person notice a new message."""
    return bool(session.execute(select_columns(can_be_notified(person_id))).scalar())


def is_anybody_only_notified(session: Session, people: Collection[int]) -> bool:
    """Tell whether one of these people has no chat, and so is sent mere links to her page."""
    in_chat = select(Account.person_id).where(
        Account.channel != "page", col(Account.unreachable_at).is_(None)
    )
    notified = select(Person.id).where(
        col(Person.id).in_(people), col(Person.id).not_in(in_chat), can_be_notified(Person.id)
    )
    return session.exec(notified.limit(1)).first() is not None


Bar = Literal["", "pin", "write"]


def find_group_restriction(session: Session, chat_id: int) -> Bar:
    """Return what the bot was last forbidden to do in this group; empty if nothing is known."""
    bar: Bar | None = session.scalars(
        select_columns(Audit.new)
        .where(col(Audit.thing) == f"chat:{chat_id}", col(Audit.verb) == audit_verbs.GROUP_BARRED)
        .order_by(col(Audit.id).desc())
        .limit(1)
    ).first()
    return bar or ""


@dataclass(frozen=True, slots=True)
class BotAccount:
    """The bot's Telegram id, and the previous bot's id if there was one."""

    number: int
    before: int | None


def find_bot_account(session: Session) -> BotAccount | None:
    """Return the bot's Telegram account as last recorded in the audit log."""
    row = session.execute(
        select_columns(Audit.new, Audit.old)
        .where(col(Audit.thing) == "bot")
        .order_by(col(Audit.id).desc())
        .limit(1)
    ).first()
    return BotAccount(row.new, row.old) if row else None
