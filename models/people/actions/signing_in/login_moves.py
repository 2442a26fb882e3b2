"""Take a Telegram account, a Zalo chat or one browser from its owner, for somebody else to use."""

from datetime import datetime
from random import Random

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people.access import Actor
from models.people.actions.channels.notification_addresses import remove_address
from models.people.actions.seat_notices import has_joined
from models.people.actions.signing_in import devices, logins
from models.people.outbox import invalidate_screens, note_actor
from models.people.queries.logins import SHOWN, LinkOffer
from models.people.queries.zalo_consent import find_link
from models.people.refusals import RequestOutdated
from models.people.tables import Account, Device, identify_channel
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card, ZaloGuest
from models.shared.tables import insert_new
from models.shared.topic_names import make_person_topic


def vacate_login(session: Session, owner: Actor, browser: str, now: datetime) -> int:
    """Sign the owner out of the login in use, and return the number that it has as a stranger's.

    Who: the action that gives it to somebody else in the same transaction. Does: leaves nothing of
    hers there, and tells her. Of her page it takes only the `browser`. Refuses: RequestOutdated, if
    that browser is no longer hers.
    """
    chat = owner.chat
    rng = Random(f"{chat}/{browser}/{now}")  # noqa: S311 - a page's number opens nothing
    # A sign-in code opens the page of whoever has the account that made it.
    devices.end_sign_in_code(session, chat)

    number = chat
    match identify_channel(chat):
        case "page":
            number = devices.draw_account_number(rng)
            _vacate_browser(session, chat, browser, number, now)
        case "zalo":
            _vacate_zalo(session, owner, now)
        case _:
            _vacate_telegram(session, chat, now)
    session.flush()  # the account is gone before the next owner's is added

    # Without any account she would count as never having joined, and a code could make anybody her.
    if not has_joined(session, owner.person_id):
        logins.ensure_page_account(session, owner.person_id, now, rng)
    logins.notify_of_lost_login(session, owner.person_id, number, now)
    invalidate_screens(session, make_person_topic(owner.person_id))
    return number


def _vacate_browser(session: Session, page: int, browser: str, number: int, now: datetime) -> None:
    """Sign a browser in to an empty page instead. Its push subscription and PIN entry end.

    It gets a new token when it next opens a screen: see `renew_inherited_token`.
    """
    device = session.exec(
        select(Device.token_hash, Device.kind)
        .where(Device.user_id == page, col(Device.token_hash).startswith(browser))
        .with_for_update()
    ).first()
    if device is None or len(browser) != SHOWN:
        raise RequestOutdated

    token_hash, kind = device
    devices.sign_out_browser(session, page, browser)
    session.add(
        Device(
            token_hash=token_hash,
            inherited_hash=token_hash,
            user_id=number,
            made_at=now,
            seen_at=now,
            kind=kind,
        )
    )


def _vacate_zalo(session: Session, owner: Actor, now: datetime) -> None:
    """End the owner's account and reminders in a Zalo chat, which is then answered as a guest."""
    link = find_link(session, owner.chat)
    if link is None:
        raise RequestOutdated
    remove_address(session, owner, link.kind, now)
    place = {"kind": link.kind.value, "address": link.address}
    insert_new(session, ZaloGuest, chat_id=owner.chat, heard_at=now, **place)


def _vacate_telegram(session: Session, chat: int, now: datetime) -> None:
    """End a Telegram account's login, and drop its drafts and any screen that is still unsent."""
    account_id = session.exec(select(Account.id).where(Account.user_id == chat)).one()
    logins.end_chat(session, chat, account_id, now)
    session.execute(
        update(Card)
        .where(col(Card.chat_id) == chat)
        .values(screen={}, drafts=None, shown=Card.wanted)
    )


def move_login_by_code(
    session: Session, owner: Actor, browser: str, offer: LinkOffer, now: datetime, rng: Random
) -> int:
    """Give the owner's login to whoever has made a sign-in code; return its number from now on.

    Who: the code's holder, after confirming an `offer` from `load_offer`. Does: uses the code up.
    """
    note_actor(session, None)  # the letters to her are not about an act of her own
    number = vacate_login(session, owner, browser, now)
    if identify_channel(number) != "page":
        logins.link_account(session, number, offer.code_hash, now, get_local_date(now))
        return number

    session.execute(delete(Device).where(col(Device.token_hash) == offer.code_hash))
    logins.ensure_page_account(session, offer.person_id, now, rng)
    return logins.attach_browsers(session, number, offer.person_id, now)
