"""Web Push subscriptions as their owners see them, and delivery faults as the operator does."""

from dataclasses import dataclass
from datetime import datetime
from enum import Enum, auto

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.people.queries.logins import SHOWN
from models.people.tables import Account, Device, NotificationAddress, PushKey, PushSubscription
from models.shared.tables import select_columns

PUSH = "push"
"""The name of the Web Push channel, beside the values of `AddressKind`."""


class PushState(Enum):
    """What is known of a browser's notifications."""

    OFF = auto()
    TRIED = auto()
    """A message is on its way, and none has been reported as shown."""
    WORKING = auto()
    SILENT = auto()
    """The last message failed, or was not reported as shown."""


@dataclass(frozen=True, slots=True)
class PushDevice:
    """One of a person's signed-in browsers."""

    id: str
    kind: str
    state: PushState


@dataclass(frozen=True, slots=True)
class DeliveryFault:
    """One reason why messages do not leave, and for how many addresses."""

    channel: str
    reason: str
    addresses: int
    last_at: datetime


def find_application_server_key(session: Session) -> str:
    """Return the public key with which browsers subscribe; empty before one has been made."""
    return session.exec(select(PushKey.application_server_key)).first() or ""


def list_signed_in_browsers(session: Session, person_id: int) -> tuple[PushDevice, ...]:
    """Return a person's signed-in browsers, the oldest first."""
    rows = session.exec(
        select(Device, PushSubscription)
        .join(Account, col(Account.user_id) == Device.user_id)
        .outerjoin(PushSubscription)
        .where(Account.person_id == person_id, col(Device.until).is_(None))
        .order_by(col(Device.made_at))
    ).all()
    return tuple(
        PushDevice(device.token_hash[:SHOWN], device.kind, _judge_subscription(subscription))
        for device, subscription in rows
    )


def _judge_subscription(subscription: PushSubscription | None) -> PushState:
    if subscription is None:
        return PushState.OFF
    if subscription.confirmed:
        return PushState.WORKING
    is_expected = subscription.due_at is not None or subscription.confirm_by is not None
    return PushState.TRIED if is_expected and not subscription.fault else PushState.SILENT


def is_pushed(session: Session, person_id: int) -> bool:
    """Tell whether one of a person's browsers is known to show notifications."""
    return any(
        device.state is PushState.WORKING for device in list_signed_in_browsers(session, person_id)
    )


def list_delivery_faults(session: Session, since: datetime) -> tuple[DeliveryFault, ...]:
    """Return the faults that were met since then and that no delivery has ended."""
    address_rows = session.execute(
        select_columns(
            NotificationAddress.kind,
            NotificationAddress.fault,
            func.count(),
            func.max(NotificationAddress.fault_at),
        )
        .where(col(NotificationAddress.fault_at) > since)
        .group_by(col(NotificationAddress.kind), col(NotificationAddress.fault))
    )
    faults = [DeliveryFault(kind.value, *rest) for kind, *rest in address_rows]
    pushes = session.execute(
        select_columns(PushSubscription.fault, func.count(), func.max(PushSubscription.fault_at))
        .where(col(PushSubscription.fault_at) > since)
        .group_by(col(PushSubscription.fault))
    )
    faults += [DeliveryFault(PUSH, *row) for row in pushes]
    return tuple(sorted(faults, key=lambda fault: (fault.channel, fault.reason)))
