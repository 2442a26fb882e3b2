"""Link further accounts and browsers to a person by a sign-in code, and unlink them."""

import re
from dataclasses import replace
from datetime import date, datetime
from random import Random

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor
from models.people.actions.channels.notification_addresses import remove_address, set_zalo_address
from models.people.actions.signing_in.devices import (
    draw_account_number,
    hash_token,
    sign_out_browser,
    take_code,
)
from models.people.actions.signing_in.invitation_codes import (
    CODE_LETTERS,
    check_wrong_code_limit,
    hash_code,
)
from models.people.outbox import enqueue_letters, invalidate_screens
from models.people.queries.login_owners import list_others_reminded
from models.people.queries.logins import SHOWN, LinkOffer, find_link_offer
from models.people.queries.zalo_consent import find_reply_address
from models.people.refusals import SomebodyElse, WrongInvitation
from models.people.tables import Account, Device, Person, identify_channel
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card, ZaloGuest
from models.shared.topic_names import make_ended_login_topic, make_person_topic

_CODE = re.compile(rf"(?<!\w)([{CODE_LETTERS}]{{4}})(\s?[-–—]?\s?)([{CODE_LETTERS}]{{4}})(?!\w)")


def extract_sign_in_code(text: str) -> str:
    """Return the eight-character sign-in code in a text; empty if there is none."""
    match = _CODE.search(text.upper())
    if match is None or (match[2].isspace() and (match[1] + match[3]).isalpha()):
        return ""  # two four-letter words must not count as a wrong code
    return match[0]


def load_link_offer(
    session: Session, user_id: int, code: str, now: datetime, today: date
) -> LinkOffer:
    """Return the offer of a sign-in code typed in this account, for its holder to confirm.

    Anybody may ask, within the code's five minutes. Raises WrongInvitation, SomebodyElse,
    TooManyTries.
    """
    check_wrong_code_limit(session, user_id, now)
    return load_offer(session, user_id, hash_code(code), now, today)


def recall_offer(
    session: Session, user_id: int, code_hash: str, now: datetime, today: date
) -> LinkOffer | None:
    """Return the offer of a code that this account has presented; None once it has run out."""
    try:
        return load_offer(session, user_id, code_hash, now, today)
    except WrongInvitation:
        return None


def load_offer(
    session: Session, user_id: int, code_hash: str, now: datetime, today: date
) -> LinkOffer:
    """Return what a sign-in code would do in this account.

    A chat is never taken from somebody who has a seat. A browser is, as she could sign out there.
    Raises WrongInvitation, SomebodyElse.
    """
    offer = find_link_offer(session, code_hash, now)
    if offer is None:
        raise WrongInvitation
    here = access.find_actor(session, user_id, today)
    if here is None or here.person_id == offer.person_id:
        return offer
    if here.everywhere and identify_channel(user_id) != "page":
        raise SomebodyElse(here.name, offer.name)
    return replace(offer, former=here.name)


def link_account(
    session: Session, user_id: int, code_hash: str, now: datetime, today: date
) -> None:
    """Link this account to the person who made the sign-in code, and use the code up.

    The code's holder does this after confirming, within its five minutes. Two people are never
    merged; `move_login_by_code` takes a login from its owner. Raises WrongInvitation, SomebodyElse.
    """
    offer = load_offer(session, user_id, code_hash, now, today)
    if offer.former:
        raise SomebodyElse(offer.former, offer.name)
    session.execute(delete(Device).where(col(Device.token_hash) == code_hash))
    direct_letters_to_zalo(session, user_id, offer.person_id, now)
    account = access.find_account(session, user_id)
    if account is None:
        account = Account(person_id=0, channel=identify_channel(user_id), user_id=user_id)
    account.person_id = offer.person_id
    account.unreachable_at = None
    account.made_at = now
    session.add(account)
    # However old its browsers are, they are new to this person and have not seen their PIN.
    session.execute(
        update(Device).where(col(Device.user_id) == user_id).values(made_at=now, proved_at=None)
    )
    _announce_login(session, offer.person_id, user_id, now)
    session.flush()  # the letter names the account
    enqueue_letters(
        session,
        now,
        "new-way",
        f"{account.id}:{now:%y%m%d%H%M%S}",
        [offer.person_id],
        chat=account.id,
        but=user_id,
    )


def direct_letters_to_zalo(session: Session, chat: int, person_id: int, now: datetime) -> None:
    """Have a person notified in the chat that is about to become theirs, if it is in Zalo.

    Zalo is told of the letters on a person's page, so they get a page too, without a browser.
    Other people's reminders no longer come to this chat.
    """
    link = find_reply_address(session, chat) if identify_channel(chat) == "zalo" else None
    if link is None:
        return
    for other in list_others_reminded(session, chat, session.get_one(Person, person_id).name):
        if other.id != person_id:
            reader = access.load_actor(session, other.id, get_local_date(now))
            remove_address(session, reader, link.kind, now)
            notify_of_lost_login(session, other.id, chat, now)
    set_zalo_address(session, person_id, link.kind, link.address, now)
    session.execute(delete(ZaloGuest).where(col(ZaloGuest.chat_id) == chat))
    rng = Random(f"{chat}/{person_id}/{now}")  # noqa: S311 - a page's number opens nothing
    ensure_page_account(session, person_id, now, rng)


def _announce_login(session: Session, person_id: int, user_id: int, now: datetime) -> None:
    write_audit_entry(
        session,
        now,
        "way-added",
        f"person:{person_id}",
        person_id=person_id,
        new={"channel": identify_channel(user_id)},
    )
    invalidate_screens(session, make_person_topic(person_id), but=user_id)


def ensure_page_account(session: Session, person_id: int, now: datetime, rng: Random) -> int:
    """Return the number of a person's page account, creating the account if there is none.

    The caller must have authenticated the person.
    """
    mine = select(Account.user_id).where(Account.person_id == person_id, Account.channel == "page")
    known = session.exec(mine.order_by(col(Account.id))).first()
    if known is not None:
        return known
    number = draw_account_number(rng)
    account = Account(person_id=person_id, channel="page", user_id=number, made_at=now)
    session.add(account)
    _announce_login(session, person_id, number, now)
    return number


def attach_browsers(session: Session, waiting: int, person_id: int, now: datetime) -> int:
    """Move an empty page's browsers to a person's page, and return that page's number."""
    pages = select(Account.user_id).where(Account.person_id == person_id, Account.channel == "page")
    page = session.exec(pages.order_by(col(Account.id))).first()
    if page is None:
        session.add(Account(person_id=person_id, channel="page", user_id=waiting, made_at=now))
        return waiting
    browsers = select(Device).where(Device.user_id == waiting, col(Device.until).is_(None))
    for browser in session.exec(browsers).all():
        browser.user_id = page
        name = browser.token_hash[:SHOWN]
        enqueue_letters(session, now, "new-way", name, [person_id], browser=name, page=page)
    return page


def notify_of_lost_login(session: Session, person_id: int, number: int, now: datetime) -> None:
    """Tell a person that the chat or browser which now has this number is somebody else's."""
    key = f"{number}:{now:%y%m%d%H%M%S}"
    enqueue_letters(session, now, "way-moved", key, [person_id], channel=identify_channel(number))


def notify_of_new_browser(session: Session, number: int, token: str, now: datetime) -> None:
    """Tell a person, once for each browser, that a code or PIN opened their page there."""
    browser = hash_token(token)[:SHOWN]
    people = session.exec(select(Account.person_id).where(Account.user_id == number)).all()
    enqueue_letters(session, now, "new-way", browser, people, browser=browser, page=number)


def end_browser(session: Session, me: Actor, browser: str) -> None:
    """Sign one of the actor's browsers out, from any account. Repeating it changes nothing."""
    mine = select(Account.user_id).where(
        Account.person_id == me.person_id, Account.channel == "page"
    )
    for number in session.exec(mine).all():
        sign_out_browser(session, number, browser)


def end_chat(session: Session, user_id: int, account_id: int, now: datetime) -> None:
    """Unlink one of a person's Telegram accounts; its card then shows what strangers see.

    The person does this on their page.
    """
    mine = select(Account.person_id).where(Account.user_id == user_id)
    account = session.exec(
        select(Account).where(
            Account.id == account_id,
            Account.channel == "telegram",
            col(Account.person_id) == mine.scalar_subquery(),
        )
    ).first()
    if account is None:
        return
    topic = make_ended_login_topic(account.user_id)
    session.execute(
        update(Card)
        .where(col(Card.chat_id) == account.user_id)
        .values(person_id=None, topic=topic, kept={}, asks="", takes="")
    )
    person_id = account.person_id
    session.delete(account)
    write_audit_entry(session, now, "way-ended", f"person:{person_id}", person_id=person_id)
    invalidate_screens(session, topic, make_person_topic(person_id))


def redeem_sign_in_code(session: Session, code: str, now: datetime, rng: Random) -> int | None:
    """Use up a sign-in code, and return the number of the page that it opens.

    Anybody who has a valid code may do this; for any other the result is None. If the code's maker
    has no page yet, one is created.
    """
    maker = take_code(session, code, now)
    if maker is None or identify_channel(maker) == "page":
        return maker
    person_id = session.exec(select(Account.person_id).where(Account.user_id == maker)).first()
    return None if person_id is None else ensure_page_account(session, person_id, now, rng)
