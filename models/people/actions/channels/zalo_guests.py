"""Guests: Zalo chats that have presented a valid code, and have no account yet."""

from datetime import datetime, timedelta

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people.actions.joining import load_invitation_for_code
from models.people.actions.signing_in.invitation_codes import extract_invitation_code
from models.people.actions.signing_in.logins import extract_sign_in_code, load_link_offer
from models.people.actions.signing_in.start_codes import use_start_code
from models.people.queries.consent import is_waiting
from models.people.queries.members import has_any_cluster
from models.people.queries.zalo_consent import get_chat_number
from models.people.rules.consent import WAITS_FOR
from models.people.tables import AddressKind, ConsentRequest, StartCode
from models.shared.dates import get_local_date
from models.shared.messaging_tables import ZaloGuest
from models.shared.tables import insert_new

GUEST_LASTS = WAITS_FOR + timedelta(days=1)
"""Counted from a guest's last message."""


def admit_guest(session: Session, kind: AddressKind, address: str, text: str, now: datetime) -> str:
    """Keep the address from which a valid code has come, and return the code; empty for none.

    Anybody may try a start, invitation or sign-in code; the caller counts wrong ones with
    `count_wrong_code`. Raises WrongInvitation, InvitationOver, TooManyTries.
    """
    chat = get_chat_number(kind, address)
    code = extract_invitation_code(text)
    if code and not has_any_cluster(session):
        use_start_code(session, chat, code, now)
    elif code:
        load_invitation_for_code(session, chat, code, now, get_local_date(now))
    elif code := extract_sign_in_code(text):
        load_link_offer(session, chat, code, now, get_local_date(now))
    else:
        return ""
    insert_new(session, ZaloGuest, chat_id=chat, kind=kind.value, address=address, heard_at=now)
    return code


def renew_guest(session: Session, chat: int, now: datetime) -> bool:
    """Note that a chat has written if it is a guest, and say whether it is one."""
    heard = update(ZaloGuest).where(col(ZaloGuest.chat_id) == chat).values(heard_at=now)
    return session.execute(heard.returning(col(ZaloGuest.chat_id))).first() is not None


def delete_old_guests(session: Session, now: datetime) -> None:
    """Delete the addresses of silent guests who neither wait for consent nor have a draft."""
    requests = select(ConsentRequest).join(
        ZaloGuest, col(ZaloGuest.chat_id) == ConsentRequest.user_id
    )
    yesterday = now - timedelta(days=1)  # a guest may yet be told that her request has lapsed
    waiting = [
        request.user_id
        for request in session.exec(requests).all()
        if is_waiting(session, request, yesterday)
    ]

    founders = select(StartCode.user_id).where(col(StartCode.user_id).is_not(None))
    is_silent = col(ZaloGuest.heard_at) < now - GUEST_LASTS
    chat = col(ZaloGuest.chat_id)
    session.execute(delete(ZaloGuest).where(is_silent, chat.not_in(waiting), chat.not_in(founders)))
