"""A person's several ways in: a code from one adds another; they stay one person."""

import re
from dataclasses import replace
from datetime import date, datetime
from random import Random

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor
from models.people.actions.codes import CODE_LETTERS, hash_of, not_guessing
from models.people.actions.devices import end, hash_of_token, new_number, take_code
from models.people.outbox import enqueue_letters, invalidate_screens
from models.people.queries.ways import SHOWN, Offer, offer_of
from models.people.refusals import SomebodyElse, WrongInvitation
from models.people.tables import Account, Device, channel_of
from models.shared.audit import note
from models.shared.post import Card

_CODE = re.compile(rf"(?<!\w)([{CODE_LETTERS}]{{4}})(\s?[-–—]?\s?)([{CODE_LETTERS}]{{4}})(?!\w)")


def code_in(text: str) -> str:
    """The code of another way that a text holds; empty if there is none.

    Who: anybody. When: a text came. Does: looks.
    """
    found = _CODE.search(text.upper())
    if found is None or (found[2].isspace() and (found[1] + found[3]).isalpha()):
        return ""  # two words of four letters are no code, and no wrong try
    return found[0]


def offered(session: Session, user_id: int, code: str, now: datetime, today: date) -> Offer:
    """What a code typed in this account offers, for its holder to confirm.

    Who: anybody. When: within the code's five minutes. Does: looks. Refuses: WrongInvitation,
    SomebodyElse, TooManyTries.
    """
    not_guessing(session, user_id, now)
    return _offer(session, user_id, hash_of(code), now, today)


def _offer(session: Session, user_id: int, code_hash: str, now: datetime, today: date) -> Offer:
    offer = offer_of(session, code_hash, now)
    if offer is None:
        raise WrongInvitation
    here = access.actor(session, user_id, today)
    if here is None or here.person_id == offer.person_id:
        return offer
    if here.everywhere:
        raise SomebodyElse(here.name, offer.name)
    return replace(offer, former=here.name)


def add(session: Session, user_id: int, code_hash: str, now: datetime, today: date) -> None:
    """This account belongs to the code's person from now on, beside those that they have.

    Who: the holder of the code, after confirming. When: within its five minutes. Does: uses the
    code up. An account whose person has no seat any more changes hands; of one who has, nothing is
    merged. Refuses: WrongInvitation, SomebodyElse.
    """
    offer = _offer(session, user_id, code_hash, now, today)
    session.execute(delete(Device).where(col(Device.token_hash) == code_hash))
    account = access.account_of(session, user_id)
    if account is None:
        account = Account(person_id=0, channel=channel_of(user_id), user_id=user_id)
    account.person_id, account.unreachable_at = offer.person_id, None
    account.made_at = now
    session.add(account)
    # However old its browsers are, they are new to this person and have not seen their PIN.
    session.execute(
        update(Device).where(col(Device.user_id) == user_id).values(made_at=now, proved_at=None)
    )
    _added(session, offer.person_id, user_id, now)
    session.flush()  # the letter names the account
    told = {"chat": account.id, "but": user_id}
    enqueue_letters(
        session, now, "new-way", f"{account.id}:{now:%y%m%d%H%M%S}", [offer.person_id], **told
    )


def _added(session: Session, person_id: int, user_id: int, now: datetime) -> None:
    note(
        session,
        now,
        "way-added",
        f"person:{person_id}",
        person_id=person_id,
        new={"channel": channel_of(user_id)},
    )
    invalidate_screens(session, f"person:{person_id}", but=user_id)


def page_of(session: Session, person_id: int, now: datetime, chance: Random) -> int:
    """The number of a person's page.

    Who: somebody who has shown to be that person. Does: gives one to who has none yet.
    """
    mine = select(Account.user_id).where(Account.person_id == person_id, Account.channel == "page")
    known = session.exec(mine.order_by(col(Account.id))).first()
    if known is not None:
        return known
    number = new_number(chance)
    account = Account(person_id=person_id, channel="page", user_id=number, made_at=now)
    session.add(account)
    _added(session, person_id, number, now)
    return number


def tell_of_browser(session: Session, number: int, token: str, now: datetime) -> None:
    """A person hears that their page was opened in a browser that is new.

    Who: who has come in by a code or a PIN. Does: owes the person a letter, once for each browser.
    """
    browser = hash_of_token(token)[:SHOWN]
    people = session.exec(select(Account.person_id).where(Account.user_id == number)).all()
    enqueue_letters(session, now, "new-way", browser, people, browser=browser, page=number)


def end_browser(session: Session, me: Actor, browser: str) -> None:
    """Close a person's page in one browser.

    Who: the person, by any of their ways. Does: forgets its token; twice changes nothing.
    """
    mine = select(Account.user_id).where(
        Account.person_id == me.person_id, Account.channel == "page"
    )
    for number in session.exec(mine).all():
        end(session, number, browser)


def end_chat(session: Session, user_id: int, account_id: int, now: datetime) -> None:
    """One of a person's other accounts opens nothing of theirs any more.

    Who: the person on their page. Does: forgets the account; its card shows what strangers see.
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
    topic = f"ended:{account.user_id}"
    session.execute(
        update(Card)
        .where(col(Card.chat_id) == account.user_id)
        .values(person_id=None, topic=topic, kept={}, asks="", takes="")
    )
    person_id = account.person_id
    session.delete(account)
    note(session, now, "way-ended", f"person:{person_id}", person_id=person_id)
    invalidate_screens(session, topic, f"person:{person_id}")


def opened_by(session: Session, code: str, now: datetime, chance: Random) -> int | None:
    """The number of the page that this code of another way opens; it is used up.

    Who: anybody who has the code. When: within its time. Does: gives its maker a page, if they
    have none yet.
    """
    maker = take_code(session, code, now)
    if maker is None or channel_of(maker) == "page":
        return maker
    person_id = session.exec(select(Account.person_id).where(Account.user_id == maker)).first()
    return None if person_id is None else page_of(session, person_id, now, chance)
