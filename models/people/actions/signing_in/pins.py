"""Choose, try and remove PINs. Callers do the hashing and comparing, which is slow on purpose.

Wrong PINs are counted for each person, since an inviter can make any number of invitations. Tries
with invitations are counted apart from tries in browsers, so that an inviter cannot lock the person
out.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from random import Random

from sqlalchemy import bindparam, delete, update
from sqlmodel import Session, col, select

from models.people.access import Actor
from models.people.actions.joining import accept_invitation, ask_to_return
from models.people.actions.signing_in.devices import draw_account_number, hash_token, sign_out
from models.people.actions.signing_in.invitation_codes import hash_code
from models.people.actions.signing_in.logins import ensure_page_account
from models.people.outbox import enqueue_letters
from models.people.queries.logins import LASTS, find_valid_invitation
from models.people.queries.seats import list_seat_holders
from models.people.refusals import InvitationOver, PinLocked
from models.people.rules.pin import MOST_TRIES, WARN_AFTER
from models.people.tables import Account, Device, Invitation, Mandate, Pin, is_usable_invitation
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.tables import fetch_prepared, insert_new, select_columns

Known = tuple[int, str]
"""A person's id and the hash of their PIN."""
SETTLED = timedelta(days=7)
FORMER = 3
"""How many of a seat's latest holders may return to it with their PIN."""


# -- by an invitation -----------------------------------------------------------------------------


def list_former_holders_with_pin(session: Session, code: str, now: datetime) -> list[Known]:
    """List the latest holders of a valid invitation's seat who can return to it with a PIN."""
    mandate = session.exec(
        select(Mandate)
        .join(Invitation, col(Invitation.mandate_id) == Mandate.id)
        .where(Invitation.code_hash == hash_code(code), is_usable_invitation(now))
    ).first()
    if mandate is None:
        return []
    people = list_seat_holders(session, mandate)[:FORMER]
    pins = session.exec(select(Pin).where(col(Pin.person_id).in_(people))).all()
    return [(pin.person_id, pin.hashed) for pin in pins]


def try_by_invitation(session: Session, code: str, now: datetime) -> list[Known]:
    """Count a PIN attempt with an invitation, and return the former holders to compare it with.

    The attempt counts against the invitation, which is revoked after too many, and against each of
    these people, who need consent to return after too many.
    """
    known = list_former_holders_with_pin(session, code, now)
    session.execute(
        update(Invitation)
        .where(col(Invitation.code_hash) == hash_code(code))
        .values(tries=col(Invitation.tries) + 1)
    )
    session.execute(
        update(Invitation)
        .where(col(Invitation.code_hash) == hash_code(code), col(Invitation.tries) > MOST_TRIES)
        .values(revoked_at=now)
    )
    spent = select(Invitation.tries).where(Invitation.code_hash == hash_code(code))
    if (session.exec(spent).first() or 0) > MOST_TRIES:
        return []
    for person_id, _ in sorted(known):
        session.execute(
            update(Pin)
            .where(col(Pin.person_id) == person_id)
            .values(invitation_tries=col(Pin.invitation_tries) + 1)
        )
    return known


def report_wrong_pin(session: Session, people: Iterable[int], now: datetime) -> None:
    """Warn those of these people whose PIN has been entered wrongly several times.

    Call it after a failed comparison. It writes to them once a day, and once more when the limit is
    reached.
    """
    for pin in session.exec(select(Pin).where(col(Pin.person_id).in_(list(people)))).all():
        tries = max(pin.invitation_tries, pin.browser_tries)
        if tries >= WARN_AFTER:
            key = f"{get_local_date(now)}:{tries >= MOST_TRIES}"
            enqueue_letters(session, now, "wrong-pins", key, [pin.person_id])


def restore_seat_by_pin(
    session: Session, code: str, person_id: int, now: datetime, rng: Random
) -> int:
    """Restore a person's seat and account by invitation and PIN; return their page's number.

    The caller has compared the PIN. This uses the invitation, unless somebody else holds the seat
    by now: a PIN does not say that she still speaks for the unit. After too many wrong tries the
    PIN may be a guess: unless the code is the operator's, the number is then that of an empty page,
    which waits for consent. Raises InvitationOver.
    """
    invitation = session.exec(
        select(Invitation).where(Invitation.code_hash == hash_code(code))
    ).one()
    pin = session.get(Pin, person_id, with_for_update=True, populate_existing=True)
    if pin and pin.invitation_tries <= MOST_TRIES:
        pin.invitation_tries = 0
    elif pin and invitation.made_by:
        number = draw_account_number(rng)
        ask_to_return(session, number, invitation.id, person_id, now)
        return number
    number = ensure_page_account(session, person_id, now, rng)
    if session.get_one(Mandate, invitation.mandate_id).person_id == person_id:
        accept_invitation(session, number, invitation.id, now)
    elif find_valid_invitation(session, invitation.id, now, get_local_date(now)) is None:
        raise InvitationOver
    return number


# -- in a browser ---------------------------------------------------------------------------------


def _find_signed_in_person(session: Session, token: str) -> tuple[Device, int] | None:
    """Return the browser with this token, and the id of the person signed in there."""
    return session.exec(
        select(Device, Account.person_id)
        .join(Account, col(Account.user_id) == Device.user_id)
        .where(
            Device.token_hash == hash_token(token),
            col(Device.until).is_(None),
            Account.channel == "page",  # an index begins with it
        )
    ).first()


def load_stored_pin(session: Session, token: str) -> Pin | None:
    """Return the stored PIN of the person who is signed in with this token."""
    device_and_person = _find_signed_in_person(session, token)
    return session.get(Pin, device_and_person[1]) if device_and_person else None


def needs_pin(session: Session, token: str, now: datetime, since: datetime | None = None) -> bool:
    """Return whether a browser is newer than `since` and has not been given its person's PIN.

    `since` defaults to when the PIN was chosen, but to at most a week ago: by then the person has
    been told of the browser.
    """
    return any(
        browser.made_at >= (since or max(browser.pin_made_at, now - SETTLED))
        for browser in fetch_prepared(session, _UNPROVED, token=hash_token(token))
    )


_UNPROVED = (
    select_columns(Device.made_at, col(Pin.made_at).label("pin_made_at"))
    .join(Account, (col(Account.user_id) == Device.user_id) & (col(Account.channel) == "page"))
    .join(Pin, col(Pin.person_id) == Account.person_id)
    .where(col(Device.token_hash) == bindparam("token"))
    .where(col(Device.until).is_(None), col(Device.proved_at).is_(None))
)


def try_in_browser(session: Session, token: str, now: datetime) -> str | None:
    """Count a PIN attempt in a signed-in browser, and return the hash to compare it with.

    After too many attempts the browser is signed out, and the result is None. Raises PinLocked
    after too many in all of the person's browsers.
    """
    device_and_person = _find_signed_in_person(session, token)
    pin = session.get(Pin, device_and_person[1]) if device_and_person else None
    if device_and_person is None or pin is None or device_and_person[0].seen_at < now - LASTS:
        return None
    device, _ = device_and_person
    device.tries += 1
    if device.tries > MOST_TRIES:
        sign_out(session, device.user_id, token, others=False)
        return None
    counted = session.execute(
        update(Pin)
        .where(col(Pin.person_id) == pin.person_id, col(Pin.browser_tries) < MOST_TRIES)
        .values(browser_tries=col(Pin.browser_tries) + 1)
        .returning(col(Pin.person_id))
    )
    if counted.first() is None:
        raise PinLocked
    return pin.hashed


def record_pin_entry(session: Session, token: str, now: datetime) -> None:
    """Record that the right PIN was entered in this browser, which is then not asked again."""
    session.execute(
        update(Device)
        .where(col(Device.token_hash) == hash_token(token))
        .values(proved_at=now, tries=0)
    )
    if pin := load_stored_pin(session, token):
        pin.browser_tries = 0


def store_pin(session: Session, token: str, hashed: str, now: datetime) -> None:
    """Store a new PIN hash for the person who is signed in with this token.

    If the browser is newer than the previous PIN, the caller must have asked for that one.
    """
    device_and_person = _find_signed_in_person(session, token)
    if device_and_person is None:
        return
    _, person_id = device_and_person
    session.execute(delete(Pin).where(col(Pin.person_id) == person_id))
    insert_new(session, Pin, person_id=person_id, hashed=hashed, made_at=now)
    record_pin_entry(session, token, now)
    write_audit_entry(session, now, "pin-chosen", f"person:{person_id}", person_id=person_id)


def may_forget(session: Session, me: Actor) -> bool:
    """Return whether the actor has a PIN, and uses a chat account that is older than it."""
    pin = session.get(Pin, me.person_id)
    account = session.exec(select(Account).where(Account.user_id == me.chat)).first()
    if pin is None or account is None or account.channel == "page":
        return False
    return account.made_at is None or account.made_at < pin.made_at


def delete_forgotten_pin(session: Session, me: Actor, now: datetime) -> None:
    """Delete the actor's forgotten PIN if `may_forget` allows it; otherwise do nothing."""
    if may_forget(session, me):
        _forget_pin_of_person(session, me.person_id, now)


def delete_pin(session: Session, token: str, now: datetime) -> None:
    """Delete the PIN of the person who is signed in with this token.

    If the browser is newer than the PIN, the caller must have asked for it.
    """
    device_and_person = _find_signed_in_person(session, token)
    if device_and_person is not None:
        _forget_pin_of_person(session, device_and_person[1], now)


def _forget_pin_of_person(session: Session, person_id: int, now: datetime) -> None:
    session.execute(delete(Pin).where(col(Pin.person_id) == person_id))
    write_audit_entry(session, now, "pin-forgotten", f"person:{person_id}", person_id=person_id)
