"""Inviting people, joining by an invitation, choosing a seat."""

import hashlib
import re
from collections.abc import Callable
from datetime import date, datetime, timedelta
from random import Random

from sqlalchemy import delete, update
from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor, Right
from models.people.actions.bot_account import tell_who_is_missing
from models.people.actions.consent import drop_requests, require_consent
from models.people.actions.seats import (
    Cause,
    announce_end,
    announce_start,
    has_joined,
    tell_holder,
)
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import MemberUnit, office_people
from models.people.queries.ways import InvitationState, invitation_state, unrepresented
from models.people.refusals import (
    InvitationOver,
    NotYourCluster,
    OnBothSides,
    RequestOutdated,
    TooManyTries,
    WrongInvitation,
)
from models.people.rules.consent import ConsentKind, SeatChange
from models.people.rules.invitation import VALID_FOR
from models.people.rules.rest import QUIET_HOURS, read_zone
from models.people.tables import (
    Account,
    ConsentRequest,
    Invitation,
    Mandate,
    Office,
    Person,
    Role,
    WrongCode,
    channel_of,
    valid_on,
)
from models.shared.audit import note
from models.shared.days import local_date
from models.shared.post import Card
from models.shared.refusals import UnknownButton

# -- invitation -----------------------------------------------------------------------------------
# Inviting people, and joining by an invitation.


CODE_LETTERS = "23456789ABCDEFGHJKMNPQRSTVWXYZ"
"""No 0/O, 1/I/L, U: codes are read aloud and typed by hand."""


CODE_LENGTH = 10
_PRINTED = re.compile(rf"(?<!\w)[{CODE_LETTERS}]{{5}}\s?[-–—]?\s?[{CODE_LETTERS}]{{5}}(?!\w)")


MAX_TRIES = 5


TRY_WINDOW = timedelta(hours=1)


def _letters(code: str) -> str:
    return "".join(letter for letter in code.upper() if letter.isalnum())


def looks_like_code(text: str) -> bool:
    """Whether a text may be meant as a code; a greeting is not, and is no wrong try."""
    letters = _letters(text)
    if len(letters) != CODE_LENGTH or not letters.isascii():
        return False
    if re.fullmatch(r"[A-Za-z0-9]{5}[-–—][A-Za-z0-9]{5}", text.strip()):
        return True
    # “xin chao ban” and “han nop 2026” have ten letters, too.
    is_one_word = len(text.split()) == 1
    if text.isupper() or not letters.isalpha():
        return is_one_word or set(letters) <= set(CODE_LETTERS)
    return bool(_PRINTED.search(text.upper()))


def code_in(text: str) -> str:
    """The code that a text holds, with whatever words around it; empty if there is none.

    Who: anybody without a seat. When: a text came. Does: looks.
    """
    if looks_like_code(text):
        return text
    found = _PRINTED.search(text.upper())
    # Two words of five letters each are no code, and no wrong try.
    return found[0] if found and not found[0].replace(" ", "").isalpha() else ""


def hash_of(code: str) -> str:
    """What rests in the database of a code, however it was typed (case, dashes, spaces)."""
    return hashlib.sha256(_letters(code).encode()).hexdigest()


def invite(
    session: Session,
    me: Actor | None,
    mandate_id: int,
    now: datetime,
    chance: Random,
    valid_for: timedelta = VALID_FOR,
    *,
    made_by: int | None = None,
) -> str:
    """Make a one-time code for somebody who has a mandate; codes that are out stay good.

    Who: the cluster's head; the operator (`me` is none). When: the mandate exists. Does: stores the
    code's hash and returns the code, which is not kept anywhere. The first of a person's codes that
    is used ends the others. `made_by` names an inviter who has no seat; their codes need consent,
    as the head's do. Refuses: NotForYou, NotYourCluster.
    """
    mandate = session.get(Mandate, mandate_id)
    if mandate is None:
        raise NotYourCluster
    if me is not None:
        access.require(me, mandate.cluster_id, Right.INVITE)
    code = "".join(chance.choice(CODE_LETTERS) for _ in range(CODE_LENGTH))
    session.add(
        Invitation(
            code_hash=hash_of(code),
            mandate_id=mandate_id,
            made_by=me.person_id if me else made_by,
            made_at=now,
            expires_at=now + valid_for,
        )
    )
    note(
        session,
        now,
        "invited",
        f"mandate:{mandate_id}",
        cluster_id=mandate.cluster_id,
        unit_id=mandate.unit_id,
        person_id=me.person_id if me else made_by,
    )
    return f"{code[:5]}-{code[5:]}"


def invite_all(
    session: Session,
    me: Actor,
    cluster_id: int,
    unnamed: Callable[[MemberUnit], str],
    now: datetime,
    chance: Random,
) -> tuple[tuple[MemberUnit, int, str], ...]:
    """Make a code for one person of each unit of which nobody has joined or been invited.

    Who: the cluster's head. When: any time. Does: invites the first by rank; where a unit has
    nobody yet, names somebody by what `unnamed` calls them. Returns each unit, the mandate and its
    code. Codes that are still good stay so. Refuses: NotForYou, NotYourCluster.
    """
    access.require(me, cluster_id, Right.INVITE)
    today, made = local_date(now), []
    for each in unrepresented(session, cluster_id, now, today):
        if each.invited:
            continue
        if each.speaker is None:
            who = (unnamed(each.unit), Role.LEADER)
            mandate = add_speaker(session, me, cluster_id, each.unit.unit_id, *who, now, today)
        else:
            mandate = each.speaker.mandate_id
        made.append((each.unit, mandate, invite(session, me, mandate, now, chance)))
    return tuple(made)


def revoke(session: Session, me: Actor | None, mandate_id: int, now: datetime) -> None:
    """End every open invitation to a mandate.

    Who: the cluster's head; the operator. Does: marks them revoked. Refuses: NotForYou,
    NotYourCluster.
    """
    mandate = session.get(Mandate, mandate_id)
    if mandate is None:
        raise NotYourCluster
    if me is not None:
        access.require(me, mandate.cluster_id, Right.INVITE)
    _end_codes(session, mandate_id, now)


def _end_codes(session: Session, mandate_id: int, now: datetime) -> None:
    session.execute(
        update(Invitation)
        .where(
            col(Invitation.mandate_id) == mandate_id,
            col(Invitation.used_at).is_(None),
            col(Invitation.revoked_at).is_(None),
        )
        .values(revoked_at=now)
    )


def present_code(
    session: Session, user_id: int, code: str, now: datetime, today: date
) -> InvitationState:
    """What the code invites to, for its holder to confirm.

    Who: anybody. When: five wrong tries an hour at most. Does: counts a wrong try. Refuses:
    WrongInvitation, InvitationOver, TooManyTries.
    """
    not_guessing(session, user_id, now)
    found = invitation_state(session, hash_of(code), now, today)
    if found is None:
        raise WrongInvitation
    state, good = found
    if not good:
        raise InvitationOver
    return state


def not_guessing(session: Session, user_id: int, now: datetime) -> None:
    """Raises TooManyTries for an account that has offered too many wrong codes within an hour.

    Who: anybody. When: before a code is looked up. Does: looks.
    """
    tries = session.get(WrongCode, user_id)
    if tries and tries.tries >= MAX_TRIES and now < tries.since + TRY_WINDOW:
        raise TooManyTries(tries.since + TRY_WINDOW)


def count_wrong_code(session: Session, user_id: int, now: datetime) -> None:
    """Remember a wrong try (outside the refused change, which is rolled back).

    Who: anybody. When: a code was refused. Does: counts within an hour.
    """
    tries = session.get(WrongCode, user_id)
    if tries is None:
        session.add(WrongCode(user_id=user_id, since=now, tries=1))
    elif now >= tries.since + TRY_WINDOW:
        tries.since, tries.tries = now, 1
    else:
        tries.tries += 1


def accept(session: Session, user_id: int, invitation_id: int, now: datetime) -> int:
    """Take the mandate that an invitation offers; the account belongs to its person from now on.

    Who: the holder of the code, after confirming. When: the invitation is good. Does: uses the
    invitation; a known account keeps its person and receives the mandate. Returns the person.
    Refuses: InvitationOver, OnBothSides, ConsentNeeded (a caller who goes on to ask for consent
    keeps the invitation used up, so that nobody else can present it meanwhile).
    """
    mandate, made_by = use_invitation(session, invitation_id, now)
    if mandate.to_on is not None and mandate.to_on < local_date(now):
        raise InvitationOver
    known = _person_behind(session, user_id)
    if made_by and mandate.unit_id and known != mandate.person_id:
        details = {
            "invitation": invitation_id,
            "holder": mandate.person_id,
            "replaces": _find_displaced(session, mandate, now),
        }
        asked = ConsentKind.TAKE, mandate.cluster_id, made_by, [mandate.unit_id]
        require_consent(session, SeatChange(*asked, mandate.id, known, user_id, details), now)
    _take_mandate(session, user_id, invitation_id, mandate, Cause(now, made_by))
    return mandate.person_id


def admit(session: Session, consent: ConsentRequest, now: datetime) -> None:
    """Seat the account that has waited for this consent.

    Who: `give_consent`. When: who gains and who loses the seat are still as the request said.
    Does: as `accept`, and tells the account. Refuses: RequestOutdated, OnBothSides.
    """
    mandate = session.get_one(
        Mandate, consent.mandate_id, with_for_update=True, populate_existing=True
    )
    user_id, details = consent.user_id or 0, consent.details
    if _person_behind(session, user_id) != consent.person_id:
        raise RequestOutdated
    if _find_displaced(session, mandate, now) not in (None, details["replaces"]):
        raise RequestOutdated
    cause = Cause(now, consent.asked_by, consent)
    _take_mandate(session, user_id, details["invitation"], mandate, cause)
    session.execute(
        update(Card).where(col(Card.chat_id) == user_id).values(person_id=mandate.person_id)
    )
    enqueue_letters(
        session, now, "seat-given", str(consent.id), [mandate.person_id], mandate=mandate.id
    )


def _person_behind(session: Session, user_id: int) -> int | None:
    account = access.account_of(session, user_id)
    return account.person_id if account else None


def _find_predecessor(session: Session, mandate: Mandate, now: datetime) -> Mandate | None:
    if mandate.replaces_id is None:
        return None
    held = valid_on(Mandate, local_date(now))
    return session.exec(select(Mandate).where(Mandate.id == mandate.replaces_id, held)).first()


def _find_displaced(session: Session, mandate: Mandate, now: datetime) -> int | None:
    """Find the person who has joined and loses their seat when this mandate is taken."""
    person_id = (_find_predecessor(session, mandate, now) or mandate).person_id
    return person_id if has_joined(session, person_id) else None


def _take_mandate(
    session: Session, user_id: int, invitation_id: int, mandate: Mandate, cause: Cause
) -> None:
    now, before = cause.now, mandate.person_id
    returns = _person_behind(session, user_id) == before
    former = _find_displaced(session, mandate, now)
    _seat_account(session, user_id, mandate, now)
    if predecessor := _find_predecessor(session, mandate, now):
        _end(session, predecessor, cause, local_date(now))
        tell_holder(session, predecessor, cause, local_date(now))
    mandate.replaces_id = None
    tell_former(session, before, mandate, cause.by, now)
    seated(session, invitation_id, mandate, cause.by, user_id, now)
    if not returns:
        drop_requests(session, mandate, user_id, now)
        announce_start(session, mandate, cause, former)


def tell_former(
    session: Session, before: int, mandate: Mandate, made_by: int | None, now: datetime
) -> None:
    """Who had this seat hears that somebody else has taken it, and by whose invitation.

    Who: as `accept`. Does: owes a letter, if that was somebody else.
    """
    joined = session.exec(select(Account.id).where(Account.person_id == before)).first()
    if before != mandate.person_id and joined is not None:
        told = {"mandate": mandate.id, "by": made_by, "at": now.isoformat()}
        enqueue_letters(
            session, now, "seat-taken", f"{mandate.id}:{now:%y%m%d%H%M%S}", [before], **told
        )


def use_invitation(
    session: Session, invitation_id: int, now: datetime
) -> tuple[Mandate, int | None]:
    """The mandate that an invitation offers, and who has invited; it is used up.

    Who: the holder of the code. When: the invitation is good. Does: ends the seat's other codes,
    too: a slip that was left lying takes it from nobody. Refuses: InvitationOver.
    """
    used = session.execute(
        update(Invitation)
        .where(
            col(Invitation.id) == invitation_id,
            col(Invitation.used_at).is_(None),
            col(Invitation.revoked_at).is_(None),
            col(Invitation.expires_at) > now,
        )
        .values(used_at=now)
        .returning(col(Invitation.mandate_id), col(Invitation.made_by))
    ).first()
    if used is None:
        raise InvitationOver
    _end_codes(session, used.mandate_id, now)
    return session.get_one(Mandate, used.mandate_id), used.made_by


def seated(
    session: Session,
    invitation_id: int,
    mandate: Mandate,
    made_by: int | None,
    user_id: int,
    now: datetime,
) -> None:
    """The mandate's person has come in by this account.

    Who: as `accept`. Does: the seat is at hand, who has invited is told, the cards follow. Refuses:
    OnBothSides.
    """
    person_id = mandate.person_id
    _check_sides(session, mandate, local_date(now))
    session.get_one(Person, person_id).seat_id = mandate.id
    session.execute(delete(WrongCode).where(col(WrongCode.user_id) == user_id))
    note(
        session,
        now,
        "joined",
        f"mandate:{mandate.id}",
        cluster_id=mandate.cluster_id,
        unit_id=mandate.unit_id,
        person_id=person_id,
        new={"invitation": invitation_id},
    )
    if made_by and has_joined(session, made_by):
        enqueue_letters(session, now, "joined", str(invitation_id), [made_by], mandate=mandate.id)
    topics = f"people:{mandate.cluster_id}", f"cluster:{mandate.cluster_id}"
    invalidate_screens(session, *topics, but=user_id)


def _check_sides(session: Session, mandate: Mandate, today: date) -> None:
    """Nobody represents a member and scores a part for a body from outside the same cluster."""
    roles = session.exec(
        select(Mandate.role).where(
            Mandate.person_id == mandate.person_id,
            Mandate.cluster_id == mandate.cluster_id,
            col(Mandate.unit_id).is_not(None),
            valid_on(Mandate, today),
        )
    ).all()
    if len({role == Role.APPRAISER for role in roles}) > 1:
        raise OnBothSides


def _seat_account(session: Session, user_id: int, mandate: Mandate, now: datetime) -> int:
    """The account's person, who now holds the mandate.

    A code gives this mandate and nothing else: whoever takes it is somebody of their own, unless
    the person was only ever named for this mandate and has not joined.
    """
    account = access.account_of(session, user_id)
    if account is not None:
        account.unreachable_at = None
        mandate.person_id = account.person_id
        return account.person_id
    if not _only_named(session, mandate):
        named = session.get_one(Person, mandate.person_id)
        person = Person(name=named.name, locale=named.locale)
        session.add(person)
        session.flush()  # the mandate and the account need the person's id
        mandate.person_id = person.id or 0
    channel = channel_of(user_id)
    session.add(Account(person_id=mandate.person_id, channel=channel, user_id=user_id, made_at=now))
    return mandate.person_id


def _only_named(session: Session, mandate: Mandate) -> bool:
    joined = session.exec(select(Account.id).where(Account.person_id == mandate.person_id)).first()
    others = session.exec(
        select(Mandate.id).where(Mandate.person_id == mandate.person_id, Mandate.id != mandate.id)
    ).first()
    return joined is None and others is None


# -- people ---------------------------------------------------------------------------------------
# Inviting people, joining, choosing a seat.


def add_speaker(
    session: Session,
    me: Actor,
    cluster_id: int,
    unit_id: int,
    name: str,
    role: Role,
    now: datetime,
    today: date,
) -> int:
    """Name a new person who speaks for a unit; they still have to be invited.

    Who: the cluster's head. When: the unit is a member. Does: adds person and mandate, returns the
    mandate's id. Refuses: NotForYou, NotYourCluster.
    """
    cluster = access.cluster_for(session, me, cluster_id, Right.INVITE)
    person = Person(name=name, locale=cluster.locale)
    session.add(person)
    session.flush()  # the mandate needs the person's id
    mandate = Mandate(
        person_id=person.id or 0, cluster_id=cluster_id, unit_id=unit_id, role=role, from_on=today
    )
    session.add(mandate)
    session.flush()  # the screen's button needs the mandate's id
    note(
        session,
        now,
        "named",
        f"mandate:{mandate.id}",
        cluster_id=cluster_id,
        unit_id=unit_id,
        person_id=me.person_id,
        new={"name": name, "role": role.value},
    )
    invalidate_screens(session, f"people:{cluster_id}", but=me.chat)
    return mandate.id or 0


def end_mandate(
    session: Session,
    me: Actor,
    mandate_id: int,
    now: datetime,
    today: date,
    consent: ConsentRequest | None = None,
) -> None:
    """A person stops speaking for a unit; what they did stays.

    Who: the cluster's head; with `consent` for somebody of another unit who has joined. Does: ends
    the mandate yesterday (a mandate of today never began) and its invitations; the person and the
    unit are told. Twice changes nothing. Refuses: NotForYou, NotYourCluster, ConsentNeeded.
    """
    mandate = access.row_for(session, me, Mandate, mandate_id, Right.INVITE, lock=True)
    if mandate.to_on is not None and mandate.to_on < today:
        return
    holder = mandate.person_id
    if mandate.unit_id and holder != me.person_id and has_joined(session, holder):
        asked = ConsentKind.END, mandate.cluster_id, me.person_id, [mandate.unit_id]
        change = SeatChange(*asked, mandate_id, details={"holder": holder})
        require_consent(session, change, now, consent)
    cause = Cause(now, me.person_id, consent)
    _end(session, mandate, cause, today)
    announce_end(session, mandate, cause)
    topics = f"people:{mandate.cluster_id}", f"cluster:{mandate.cluster_id}"
    invalidate_screens(session, *topics, but=me.chat)


def _end(session: Session, mandate: Mandate, cause: Cause, today: date) -> None:
    _end_codes(session, mandate.id or 0, cause.now)
    cease(session, mandate, today - timedelta(days=1))
    place = {"cluster_id": mandate.cluster_id, "unit_id": mandate.unit_id}
    note(session, cause.now, "ended", f"mandate:{mandate.id}", person_id=cause.by, **place)


def cease(session: Session, mandate: Mandate, last: date) -> None:
    """Let `last` be a mandate's last day; one that has not begun by then never did.

    Who: as `end_mandate` and `take_roster`, which also mark the cluster's cards. Does: whatever the
    person's card shows, it is drawn again without what is no longer theirs.
    """
    mandate.from_on = min(mandate.from_on, last)
    mandate.to_on = last
    session.execute(
        update(Card)
        .where(col(Card.person_id) == mandate.person_id)
        .values(topic=f"cluster:{mandate.cluster_id}")
    )


def take_seat(session: Session, me: Actor, mandate_id: int) -> None:
    """Speak from another of one's seats.

    Who: a person with several seats. When: the seat is valid today. Does: remembers the choice.
    Refuses: NotYourCluster.
    """
    if all(seat.mandate_id != mandate_id for seat in me.everywhere):
        raise NotYourCluster
    session.get_one(Person, me.person_id).seat_id = mandate_id
    _shown_elsewhere(session, me)


def choose_language(session: Session, me: Actor, locale: str) -> None:
    """Read the bot in another language.

    Who: anybody with a seat. Does: stores `vi` or `en`.
    """
    session.get_one(Person, me.person_id).locale = "en" if locale == "en" else "vi"
    _shown_elsewhere(session, me)


def choose_loudness(session: Session, me: Actor, *, loud: bool) -> None:
    """Have answers to presses as alerts that stay, or as short toasts.

    Who: anybody with a seat. Does: stores the choice.
    """
    session.get_one(Person, me.person_id).loud = loud
    _shown_elsewhere(session, me)


def choose_quiet_hours(session: Session, me: Actor, quiet_from: int, quiet_to: int) -> None:
    """Have what can wait not sent in these hours of one's own clocks.

    Who: anybody with a seat. Does: stores the hours; equal ones mean none. Refuses: UnknownButton
    for hours that are not offered.
    """
    if (quiet_from, quiet_to) not in QUIET_HOURS:
        raise UnknownButton
    person = session.get_one(Person, me.person_id)
    person.quiet_from, person.quiet_to = quiet_from, quiet_to
    _shown_elsewhere(session, me)


def choose_zone(session: Session, me: Actor, typed: str, now: datetime) -> None:
    """Have reminders and quiet hours by the clocks of another zone.

    Who: anybody with a seat. Does: stores the zone (an IANA name, in any case of letters);
    reminders still to come follow it. Refuses: UnknownZone.
    """
    session.get_one(Person, me.person_id).zone = read_zone(typed)
    _shown_elsewhere(session, me)
    for cluster_id in sorted({seat.cluster_id for seat in me.everywhere}):
        recheck_reminders(session, cluster_id, now)


def _shown_elsewhere(session: Session, me: Actor) -> None:
    """The person's cards on their other ways follow."""
    invalidate_screens(session, f"person:{me.person_id}", but=me.chat)


def set_reachable(session: Session, user_id: int, now: datetime, *, reachable: bool) -> int | None:
    """An account has blocked the bot or come back; returns its person.

    Who: Telegram. When: it says so. Does: marks the account; when it is lost, owes each head of its
    clusters a letter, once a day at most. The same again changes nothing.
    """
    account = access.account_of(session, user_id)
    if account is None:
        return None
    if reachable != (account.unreachable_at is None):
        account.unreachable_at = None if reachable else now
        _tell_heads(session, account.person_id, now, lost=not reachable)
    return account.person_id


def _tell_heads(session: Session, person_id: int, now: datetime, *, lost: bool) -> None:
    """Heads see on their cards who can be written to, and are told of who is lost."""
    today = local_date(now)
    person = access.actor_of(session, person_id, today)
    for seat in person.everywhere if person else ():
        invalidate_screens(session, f"people:{seat.cluster_id}")
        if not lost and Office.HEAD in seat.offices:
            tell_who_is_missing(session, seat.cluster_id, [person_id], now)
        if lost:
            heads = office_people(session, seat.cluster_id, today)
            enqueue_letters(
                session,
                now,
                "unreachable",
                f"{person_id}:{today.isoformat()}",
                [each for each in heads if each != person_id],
                mandate=seat.mandate_id,
            )


def lost(session: Session, chat_id: int, now: datetime) -> None:
    """A chat cannot be written to: the person is unreachable and their clusters' heads are told.

    Who: Telegram, by refusing a message. When: a message was refused. Does: puts the chat's card
    aside; a person is unreachable from now on.
    """
    session.execute(update(Card).where(col(Card.chat_id) == chat_id).values(dead=True))
    set_reachable(session, chat_id, now, reachable=False)
