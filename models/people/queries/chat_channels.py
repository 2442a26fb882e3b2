"""The chat channel behind each account."""

from collections.abc import Collection

from sqlmodel import Session, col, select

from models.people.queries.zalo_consent import get_chat_number
from models.people.tables import Account, NotificationAddress


def list_chat_accounts(
    session: Session, people: Collection[int], channels: Collection[str]
) -> list[Account]:
    """List these people's accounts in the `channels`: "telegram", "zalo-bot" or "zalo-oa"."""
    if not (people and channels):
        return []

    addresses = select(NotificationAddress).where(col(NotificationAddress.person_id).in_(people))
    zalo_chats = {
        get_chat_number(address.kind, address.address)
        for address in session.exec(addresses)
        if address.kind.value in channels
    }
    accounts = select(Account).where(
        col(Account.person_id).in_(people), col(Account.unreachable_at).is_(None)
    )
    return [
        account
        for account in session.exec(accounts.order_by(col(Account.id)))
        if account.channel in channels or account.user_id in zalo_chats
    ]
