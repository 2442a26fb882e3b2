"""Notice that the Zalo bot is near the limits of its plan, in people or in messages."""

from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.people.actions.channels.silent_channels import enqueue_channel_warning
from models.people.queries.zalo_consent import get_chat_number
from models.people.tables import ZALO_NUMBERS, AddressKind, NotificationAddress
from models.shared.channel_status import (
    NEARLY_FULL,
    NEARLY_SPENT,
    PLAN_PEOPLE,
    REPLY_REFUSED,
    CallError,
    count_error,
    list_errors,
)
from models.shared.dates import compute_day_end, get_local_date
from models.shared.messaging_tables import Inbox
from models.shared.tables import insert_new

WARN_FROM = PLAN_PEOPLE - 5
_REPORTED_EVERY = {REPLY_REFUSED: timedelta(days=1), NEARLY_FULL: timedelta(days=30)}
_BOT = AddressKind.ZALO_BOT
_CALL = "plan"


def count_writer(session: Session, address: str, now: datetime) -> None:
    """Count somebody who has written to the bot, and warn if the free plan is nearly full.

    Of a stranger only the chat's number is kept, in the inbox, which forgets it after some days.
    """
    if not insert_new(
        session,
        Inbox,
        update_id=get_chat_number(_BOT, address),
        lane=0,
        body="",
        received_at=now,
        done_at=now,
    ):
        return
    writers = select(Inbox.update_id).where(
        col(Inbox.update_id).between(ZALO_NUMBERS, 2 * ZALO_NUMBERS)
    )
    linked = select(NotificationAddress.address).where(
        NotificationAddress.kind == _BOT, NotificationAddress.address != ""
    )
    chats = {
        *session.exec(writers),
        *(get_chat_number(_BOT, known) for known in session.exec(linked)),
    }
    if len(chats) >= WARN_FROM:
        _report_limit(session, NEARLY_FULL, now)


def report_refused_reply(session: Session, now: datetime) -> None:
    """Report that Zalo has refused the reply to somebody who had just written."""
    _report_limit(session, REPLY_REFUSED, now)


def report_nearly_spent(session: Session, now: datetime) -> None:
    """Report that most of the month's messages are sent: once to each head, even a new one."""
    first_day = get_local_date(now).replace(day=1)
    enqueue_channel_warning(session, _BOT.value, f"{NEARLY_SPENT}:{first_day}", now, NEARLY_SPENT)

    last_month_ended = compute_day_end(first_day - timedelta(days=1))
    if NEARLY_SPENT not in list_reported_limits(session, since=last_month_ended):
        count_error(session, _BOT.value, CallError(_CALL, NEARLY_SPENT), now)


def _report_limit(session: Session, limit: str, now: datetime) -> None:
    """Tell the heads of a limit and record it for the operator, unless that was done lately."""
    if limit not in list_reported_limits(session, now - _REPORTED_EVERY[limit]):
        enqueue_channel_warning(session, _BOT.value, f"{limit}:{now:%y%m%d}", now, limit)
        count_error(session, _BOT.value, CallError(_CALL, limit), now)


def list_reported_limits(session: Session, since: datetime) -> list[str]:
    """List the limits that have been reported after a moment."""
    errors = list_errors(session, _BOT.value)
    return [error.code for error, _, last_at in errors if error.call == _CALL and last_at > since]
