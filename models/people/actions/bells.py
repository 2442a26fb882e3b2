"""A person's bells: an address is confirmed by a code, tried, and taken away."""

import hmac
from collections.abc import Collection
from contextlib import suppress
from datetime import datetime, timedelta
from random import Random

from sqlalchemy import delete, func, update
from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor
from models.people.actions.codes import CODE_LETTERS, hash_of
from models.people.actions.zalo import end_chat
from models.people.outbox import invalidate_screens
from models.people.refusals import NoSuchBell, TooManyCodes
from models.people.rules.addresses import read_address
from models.people.tables import Account, Bell, BellKind, BellTrouble, Device
from models.shared.days import local_date
from models.shared.refusals import Refusal
from models.shared.tables import insert_new

MAIL_CODE_LASTS = timedelta(minutes=30)
ZALO_CODE_LASTS = timedelta(minutes=5)
ZALO_CODE_LENGTH = 8
MAIL_CODE_LENGTH = 6
MOST_WRONG = 5
FAULT_LENGTH = 200
MOST_CODES = 5
CODES_WITHIN = timedelta(days=1)
TRIED_EVERY = timedelta(minutes=1)


def topic(person_id: int) -> str:
    """What the cards about a person's bells are about."""
    return f"bells:{person_id}"


def _bell(session: Session, person_id: int, kind: BellKind) -> Bell:
    """The person's bell of this kind, locked; an empty one if there is none."""
    key = (person_id, kind)
    found = session.get(Bell, key, with_for_update=True)
    if found is None:
        insert_new(session, Bell, person_id=person_id, kind=kind, **_BLANK, codes=0, attempts=0)
        found = session.get_one(Bell, key, with_for_update=True)
    return found


_BLANK = {"address": "", "asked": "", "code_hash": "", "wrong": 0}


def _changed(session: Session, person_id: int, now: datetime, but: int | None = None) -> None:
    """The person's own cards show it, and those on which heads see who can be told.

    `but`: the chat whose turn draws its card itself.
    """
    invalidate_screens(session, topic(person_id), but=but)
    me = access.actor_of(session, person_id, local_date(now))
    clusters = {seat.cluster_id for seat in me.everywhere} if me else set()
    mark_people = [f"people:{each}" for each in sorted(clusters)]
    if mark_people:
        invalidate_screens(session, *mark_people)


def show_reach(session: Session, person_id: int, now: datetime) -> None:
    """Redraw the screens that say whether a person is reached.

    Who: whoever changes that. Does: marks the cards.
    """
    _changed(session, person_id, now)


# -- e-mail ---------------------------------------------------------------------------------------


def ask_mail(session: Session, me: Actor, typed: str, now: datetime) -> None:
    """Have a code sent to an address, to be typed here.

    Who: anybody with a seat. When: five times a day at most. Does: owes the code; an address
    confirmed before goes on ringing until then. Refuses: NotAnAddress, TooManyCodes.
    """
    address = read_address(typed)
    bell = _bell(session, me.person_id, BellKind.MAIL)
    _count_code(bell, now)
    bell.asked, bell.code_hash, bell.code_until, bell.wrong = address, "", None, 0
    bell.due_at, bell.attempts = now, 0


def _count_code(bell: Bell, now: datetime) -> None:
    """One more code is asked for. Raises TooManyCodes."""
    since = bell.codes_since
    if since is None or not since <= now < since + CODES_WITHIN:
        bell.codes_since, bell.codes = now, 0
    elif bell.codes >= MOST_CODES:
        raise TooManyCodes(since + CODES_WITHIN)
    bell.codes += 1


def ask_way_back(session: Session, typed: str, now: datetime) -> None:
    """Have a code sent to an address whose owner allows that: it opens their page again.

    Who: anybody; they learn nothing. When: five codes a day at most for an address. Does: owes the
    code, if there is such an address; one that was to confirm another address counts no longer.
    """
    try:
        address = read_address(typed)
    except Refusal:
        return
    same = func.lower(Bell.address) == address.lower()
    mine = select(Bell).where(Bell.kind == BellKind.MAIL, same, Bell.signs_in)
    for bell in session.exec(mine.with_for_update()).all():
        with suppress(TooManyCodes):
            _count_code(bell, now)
            _works(bell)
            bell.wants_in, bell.due_at = True, now


def allow_sign_in(session: Session, me: Actor, now: datetime, *, allowed: bool) -> None:
    """Choose whether codes that open my page may be sent to my e-mail address.

    Who: its owner. When: the address is confirmed. Does: stores the choice for this address only;
    a no also ends a code that is on its way. Refuses: NoSuchBell.
    """
    bell = session.get(Bell, (me.person_id, BellKind.MAIL), with_for_update=True)
    if bell is None or not bell.address:
        raise NoSuchBell
    bell.signs_in = allowed
    if not allowed:
        if bell.wants_in:
            bell.wants_in, bell.due_at = False, None
        mine = select(Account.user_id).where(Account.person_id == me.person_id)
        session.execute(
            delete(Device).where(col(Device.user_id).in_(mine), col(Device.until).is_not(None))
        )
    _changed(session, me.person_id, now, me.chat)


def new_mail_code(bell: Bell, now: datetime, chance: Random) -> str:
    """The code that leaves for the address just now.

    Who: the clock, when it sends it. Does: keeps its hash; one sent before counts no longer.
    """
    code = "".join(chance.choice("0123456789") for _ in range(MAIL_CODE_LENGTH))
    bell.code_hash, bell.code_until, bell.wrong = hash_of(code), now + MAIL_CODE_LASTS, 0
    return code


def confirm_mail(session: Session, me: Actor, typed: str, now: datetime) -> bool:
    """Take the code that has come; whether it was the right one.

    Who: who asked for it. When: within half an hour, five tries. Does: the address rings from now
    on; a wrong try is counted. Refuses: NoSuchBell.
    """
    bell = session.get(Bell, (me.person_id, BellKind.MAIL), with_for_update=True)
    if bell is None or not bell.asked:
        raise NoSuchBell
    good = bell.code_until is not None and now < bell.code_until and bell.wrong < MOST_WRONG
    digits = "".join(letter for letter in typed if letter.isascii() and letter.isdigit())
    if not good or not hmac.compare_digest(hash_of(digits), bell.code_hash):
        bell.wrong += 1
        return False
    bell.signs_in = bell.signs_in and bell.address == bell.asked
    bell.address = bell.asked
    _works(bell)
    _changed(session, me.person_id, now, me.chat)
    return True


def _works(bell: Bell) -> None:
    bell.asked, bell.code_hash, bell.code_until, bell.wrong = "", "", None, 0
    bell.trouble, bell.again_at, bell.due_at, bell.attempts = None, None, None, 0
    bell.wants_in = False
    bell.fault, bell.fault_at = "", None


# -- Zalo -----------------------------------------------------------------------------------------


def code_for_zalo(
    session: Session, me: Actor, kind: BellKind, now: datetime, chance: Random
) -> str:
    """A code that its holder sends from Zalo, once, within five minutes.

    Who: anybody with a seat. Does: keeps its hash; an earlier one ends.
    """
    code = "".join(chance.choice(CODE_LETTERS) for _ in range(ZALO_CODE_LENGTH))
    bell = _bell(session, me.person_id, kind)
    bell.code_hash, bell.code_until = hash_of(code), now + ZALO_CODE_LASTS
    return f"{code[:4]}-{code[4:]}"


def bind(session: Session, kind: BellKind, address: str, text: str, now: datetime) -> bool:
    """Somebody has written from Zalo: whether it was a code, which binds them from now on.

    Who: anybody there. When: the code is good. Does: their address rings; whoever is bound already
    can be rung again, as they have written.
    """
    if not address:
        return False
    session.execute(
        update(Bell)
        .where(col(Bell.kind) == kind, col(Bell.address) == address)
        .where(col(Bell.trouble).in_((BellTrouble.CLOSED, BellTrouble.GONE)))
        .values(trouble=None, again_at=None)
    )
    digits = "".join(text.split())
    if not ZALO_CODE_LENGTH <= len(digits) <= ZALO_CODE_LENGTH + 4:
        return False
    bell = session.exec(
        select(Bell)
        .where(Bell.kind == kind, Bell.code_hash == hash_of(text), col(Bell.code_until) > now)
        .with_for_update()
    ).first()
    if bell is None:
        return False
    if bell.address != address:
        end_chat(session, bell.person_id, kind, now)
    bell.address = address
    _works(bell)
    _changed(session, bell.person_id, now)
    return True


def unbind(session: Session, kind: BellKind, address: str, now: datetime) -> None:
    """Somebody wants no more of us there: they have unfollowed, or withdrawn their data.

    Who: Zalo, when it says so. Does: forgets the address.
    """
    found = select(Bell).where(Bell.kind == kind, Bell.address == (address or None))
    for bell in session.exec(found.with_for_update()).all():
        end_chat(session, bell.person_id, kind, now)
        bell.address = ""
        _works(bell)
        _changed(session, bell.person_id, now)


# -- both -----------------------------------------------------------------------------------------


def ring_once(session: Session, me: Actor, kind: BellKind, now: datetime) -> bool:
    """Have a bell rung, to see whether it does; False if that was done a moment ago.

    Who: its person. When: once a minute. Does: owes a text. Refuses: NoSuchBell.
    """
    bell = session.get(Bell, (me.person_id, kind), with_for_update=True)
    if bell is None or not bell.address:
        raise NoSuchBell
    lately = bell.rang_at is not None and bell.rang_at <= now < bell.rang_at + TRIED_EVERY
    if lately or bell.due_at is not None:
        return False
    bell.due_at, bell.attempts = now, 0
    return True


def remove(session: Session, me: Actor, kind: BellKind, now: datetime) -> None:
    """Have nothing more sent there.

    Who: its person. Does: forgets the address, and a code that was asked for.
    """
    bell = session.get(Bell, (me.person_id, kind), with_for_update=True)
    if bell is not None:
        end_chat(session, me.person_id, kind, now)
        bell.address, bell.rang_at, bell.signs_in = "", None, False
        _works(bell)
        _changed(session, me.person_id, now, me.chat)


def rang(session: Session, bell: Bell, now: datetime) -> None:
    """A text has arrived there: whatever was wrong with the bell is over.

    Who: the clock. Does: notes when.
    """
    bell.rang_at = now
    if bell.trouble is not None or bell.fault:
        bell.trouble = bell.again_at = bell.fault_at = None
        bell.fault = ""
        _changed(session, bell.person_id, now)


def note_fault(session: Session, bell: Bell, fault: str, now: datetime) -> None:
    """Record a failure that says nothing against the address.

    Who: the clock. Does: keeps the reason for the operator; until a text arrives, the person does
    not count as reached there.
    """
    if not bell.fault:
        _changed(session, bell.person_id, now)
    bell.fault, bell.fault_at = fault[:FAULT_LENGTH], now


def silence(
    session: Session,
    bell: Bell,
    trouble: BellTrouble,
    now: datetime,
    again_at: datetime | None = None,
) -> None:
    """A bell does not ring any more, or not until then.

    Who: the clock, when an address refuses. Does: keeps why, for its person and the heads to see.
    """
    bell.trouble, bell.again_at, bell.due_at, bell.wants_in = trouble, again_at, None, False
    _changed(session, bell.person_id, now)


def undelivered(session: Session, bell: Bell) -> None:
    """The code could not be sent: its person sees that, and what they typed.

    Who: the clock. Does: ends the code.
    """
    bell.code_hash, bell.code_until, bell.due_at, bell.attempts = "", None, None, 0
    bell.wants_in = False
    invalidate_screens(session, topic(bell.person_id))


def keep_up(session: Session, offered: Collection[BellKind], now: datetime) -> None:
    """Bells whose trouble is over work again; those of kinds that are not set up do not.

    Who: the clock. Does: marks them.
    """
    over = (col(Bell.again_at) <= now) | (
        (col(Bell.trouble) == BellTrouble.OFF) & col(Bell.kind).in_(offered)
    )
    session.execute(
        update(Bell).where(col(Bell.trouble).is_not(None), over).values(trouble=None, again_at=None)
    )
    session.execute(
        update(Bell)
        .where(col(Bell.address) != "", col(Bell.kind).not_in(offered))
        .where(col(Bell.trouble).is_distinct_from(BellTrouble.OFF))
        .values(trouble=BellTrouble.OFF, again_at=None, due_at=None)
    )
