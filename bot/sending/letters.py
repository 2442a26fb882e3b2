"""Letters in the database: claimed, worded for their reader, marked with what came of them."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from random import Random
from typing import Any

from sqlalchemy import delete, update
from sqlmodel import Session, col, select
from sqlmodel.sql.expression import SelectOfScalar

from bot.database import TRANSIENT
from bot.logs import log_trouble
from bot.sending.cards import bury
from bot.sending.stored import to_stored
from handlers.i18n import translator
from handlers.screen import Screen
from handlers.tables import FOLLOW_UPS, GROUP_LETTERS, LETTERS, PARTING, PATIENT
from handlers.turn import Turn
from models.people import access
from models.people.outbox import mark
from models.people.rules.rest import allowed
from models.people.tables import PAGE_NUMBERS, Account, Cluster, Person, channel_of
from models.reminders.actions.reminding import over, tell_no_longer
from models.reminders.actions.ringing import owe_rings
from models.reminders.queries import HELD_AT_MOST as HOLD
from models.reminders.queries import rung_since
from models.shared.days import local_date
from models.shared.post import Card, Lease, Letter, LetterState, PageLetter
from models.shared.refusals import Refusal
from models.shared.tables import insert_new

LEASE = timedelta(seconds=15)
KEEP = timedelta(days=800)
"""Two emulation years and the reviews after them."""
LOOKED_UP = ("announcement",)
"""Kinds by which a screen says whom something has reached, however old it is."""


@dataclass(frozen=True, slots=True)
class Outgoing:
    """A worded letter on its way to a chat."""

    letter_id: int
    chat_id: int
    stored: dict[str, Any] = field(repr=False)
    attempts: int = 0
    silent: bool = False
    message_id: int = 0
    """The message that is to be edited; of a new letter, none."""
    tells: list[list[str]] = field(default_factory=list, repr=False)
    """What an edited message tells of from then on."""
    page_id: int = 0
    """The reader's page, if it stands there, too."""
    on_page: int = 0
    """Its number there, if it is to be edited."""


@dataclass(frozen=True, slots=True)
class Posted:
    """What came of a letter."""

    letter_id: int
    chat_id: int
    state: LetterState
    message_id: int | None = None
    later: datetime | None = None
    error: str | None = None
    tried: bool = True
    """Whether it was really tried; putting off is no try."""
    silent: bool = False
    on_page: bool = False
    """It can be read on a page, which makes no sound."""


UNANSWERED = 5
"""Tries without an answer, about a minute, after which bells ring for what stands on a page."""
SENDING, REDRAWING = "carrier", "steward"
"""Jobs that one process at a time has, as leases call them: an older process must know them."""


def take_lease(session: Session, name: str, holder: str, now: datetime) -> bool:
    """Have or keep a job; False while another process has it."""
    lease = session.get(Lease, name, with_for_update=True)
    if lease is None:
        return insert_new(session, Lease, name=name, owner=holder, until=now + LEASE)
    # A lease longer than any that we give was taken before the clock stepped back.
    if lease.owner != holder and now < lease.until <= now + LEASE:
        return False
    lease.owner, lease.until = holder, now + LEASE
    return True


def let_go(session: Session) -> None:
    """Free the letters of a sender that is no more; one on its way is sent again."""
    session.execute(
        update(Letter).where(col(Letter.state) == LetterState.WAITING).values(held_until=None)
    )


def claim(
    session: Session,
    now: datetime,
    chance: Random,
    bot_name: str,
    most: int = 100,
    page: str = "",
) -> list[Outgoing]:
    """Letters whose time has come, worded; those no longer true are dropped on the way."""
    waiting = select(Letter).where(
        Letter.state == LetterState.WAITING, col(Letter.not_before) <= now
    )
    rows = _unheld(session, waiting.order_by(col(Letter.not_before)), now, most)
    blank = Turn(session, now, translator("vi"), chance, bot_name, 0, page=page)
    found = [_word(blank, letter) for letter in rows]
    return [outgoing for outgoing in found if outgoing]


def _unheld(
    session: Session, query: SelectOfScalar[Letter], now: datetime, most: int
) -> Sequence[Letter]:
    """Of these letters the first that nobody is sending just now, locked.

    Held for longer than anybody holds one, it was held by a clock that has been put back.
    """
    held = col(Letter.held_until)
    free = query.where(held.is_(None) | (held <= now) | (held > now + HOLD))
    return session.exec(
        free.order_by(col(Letter.id)).limit(most).with_for_update(skip_locked=True)
    ).all()


def _word(blank: Turn, letter: Letter) -> Outgoing | None:
    chats = _chats(blank.session, letter)
    turn = _turn_for(blank, letter, chats)
    if turn is None and letter.person_id is None:
        letter.state = LetterState.DROPPED  # the cluster has no group
        return None
    if turn is None:
        letter.state, letter.error = LetterState.DEAD, "unreachable"
        return None
    if letter.kind in PATIENT and (later := _undisturbed(turn, letter)) > turn.now:
        letter.not_before = later
        return None
    try:
        screen = _written(turn, letter)
    except TRANSIENT:
        raise
    except Exception as error:  # noqa: BLE001 - one bad letter must not hold up the others
        log_trouble("letter", error)
        letter.state, letter.error = LetterState.DEAD, type(error).__name__
        return None
    if screen is None:
        letter.state = LetterState.DROPPED
        return None
    letter.held_until = turn.now + HOLD
    letter.tells = [list(each) for each in screen.tells]
    # Open already: what is done while it is on its way must be noticed, too.
    letter.open, letter.stale = bool(letter.tells), False
    stored, page = to_stored(screen), _beside(chats)
    return Outgoing(
        letter.id or 0, turn.chat_id, stored, letter.attempts, screen.silent, page_id=page
    )


def _undisturbed(turn: Turn, letter: Letter) -> datetime:
    """When the person may be written to: what waited for us may have come into their night."""
    person = turn.session.get_one(Person, letter.person_id)
    return allowed(turn.now, person.zone, person.quiet_from, person.quiet_to)


def stale(
    session: Session, now: datetime, chance: Random, bot_name: str, most: int = 20
) -> list[Outgoing]:
    """Letters that tell of what is done by now, worded anew; the rest is let be."""
    rows = _unheld(session, select(Letter).where(Letter.stale), now, most)
    blank = Turn(session, now, translator("vi"), chance, bot_name, 0)
    found = [each for each in (_word_anew(blank, letter) for letter in rows) if each]
    keys = {key for each in found for key, _ in each.tells}
    if not keys:
        return found
    # Where the new words still tell of what is done, another edit would say the same for ever.
    done = over(session, keys, now)
    return [
        replace(each, tells=[tell for tell in each.tells if tell[0] not in done]) for each in found
    ]


def _word_anew(blank: Turn, letter: Letter) -> Outgoing | None:
    """The message as it should read now; one that has no such wording stays as it is."""
    stands = _stands(blank.session, letter)
    chats = [each for each in _chats(blank.session, letter) if not stands or each in stands]
    turn = _turn_for(blank, letter, chats)
    follow = FOLLOW_UPS.get(letter.kind)
    screen = None
    if turn and turn.person and turn.person.everywhere and follow and letter.message_id:
        try:
            screen = follow(turn, letter.params, [(key, words) for key, words in letter.tells])
        except TRANSIENT:
            raise
        except Refusal:
            screen = None
        except Exception as error:  # noqa: BLE001 - one bad letter must not hold up the others
            log_trouble("follow-up", error)
    if turn is None or screen is None:
        letter.stale = letter.open = False
        return None
    letter.held_until = turn.now + HOLD
    tells = [list(each) for each in screen.tells]
    stored, page = to_stored(screen), _beside(chats)
    return Outgoing(
        letter.id or 0,
        turn.chat_id,
        stored,
        message_id=stands.get(turn.chat_id) or letter.message_id or 0,
        tells=tells,
        page_id=page,
        on_page=stands.get(page, 0),
    )


def mended(session: Session, letters: Iterable[Outgoing], now: datetime) -> None:
    """These messages read as they should; what they still tell of keeps them open.

    Only now is it forgotten what they told of before: an edit that failed says it again.
    """
    clusters = set()
    for each in sorted(letters, key=lambda each: each.letter_id):
        letter = session.get_one(Letter, each.letter_id)
        letter.stale, letter.held_until, letter.open = False, None, bool(each.tells)
        letter.tells = each.tells
        clusters |= _clusters(each.tells)
    tell_no_longer(session, sorted(clusters), now)  # what was done while they were being edited


def _written(turn: Turn, letter: Letter) -> Screen | None:
    """None: no longer true, or no longer this reader's business."""
    seated = turn.person is not None and bool(turn.person.everywhere)
    if turn.private and not seated and letter.kind not in PARTING:
        return None
    try:
        return (LETTERS if turn.private else GROUP_LETTERS)[letter.kind](turn, letter.params)
    except Refusal:
        return None


def _chats(session: Session, letter: Letter) -> list[int]:
    """Where its reader can be written to: first what sounds, and of that what was used last."""
    used_last = col(Card.used_at).desc().nulls_last()
    mine = (
        select(Account.user_id)
        .outerjoin(Card, col(Card.chat_id) == Account.user_id)
        .where(Account.person_id == letter.person_id, col(Account.unreachable_at).is_(None))
        .where(Account.channel != "zalo")  # there a letter only rings, in fewer messages
        .order_by(col(Account.user_id) >= PAGE_NUMBERS, used_last, col(Account.id))
    )
    if "but" in letter.params:  # it tells of this very account
        mine = mine.where(Account.user_id != letter.params["but"])
    return list(session.exec(mine).all()) if letter.person_id else []


def _beside(chats: Sequence[int]) -> int:
    """The page on which a letter stands, too, if it is sent to the first of these chats."""
    return next((chat for chat in chats[1:] if channel_of(chat) == "page"), 0)


def _stands(session: Session, letter: Letter) -> dict[int, int]:
    """Chat -> message: where it is to be read. Nothing of a letter that an old version sent."""
    found = {letter.chat_id: letter.message_id} if letter.chat_id and letter.message_id else {}
    page = session.exec(select(PageLetter).where(PageLetter.letter_id == letter.id)).first()
    return found | ({page.chat_id: page.id or 0} if page else {})


def _turn_for(blank: Turn, letter: Letter, chats: Sequence[int]) -> Turn | None:
    if letter.person_id is None:
        return _turn_in_group(blank, letter)
    if not chats:
        return None
    person = access.actor_of(blank.session, letter.person_id, local_date(blank.now))
    words = translator(person.locale if person else "vi")
    return replace(blank, t=words, chat_id=chats[0], user_id=chats[0], person=person)


def _turn_in_group(blank: Turn, letter: Letter) -> Turn | None:
    """A letter to a cluster's group is read by all its members: nobody's turn, nobody's rights."""
    cluster = blank.session.get_one(Cluster, letter.cluster_id, populate_existing=True)
    if cluster.group_chat_id is None:
        return None
    words = translator(cluster.locale)
    return replace(blank, t=words, chat_id=cluster.group_chat_id, private=False)


def record(session: Session, results: Sequence[Posted], now: datetime) -> None:
    """Mark what was sent, put off, or given up; sent ones stand below their chats' cards.

    A letter whose way somebody follows names the topic of their cards in its parameters.
    """
    followed, told = set(), dict[int, datetime]()
    ordered = sorted(results, key=lambda each: each.letter_id)
    posted = [(each, session.get_one(Letter, each.letter_id)) for each in ordered]
    # Lock order is card, alarm, letter: a turn holds its card while it waits for the reminder job,
    # which updates letters. A group's pinned card needs no place at the bottom.
    bury(session, {x.chat_id for x, row in posted if x.state == LetterState.SENT and row.person_id})
    for result, letter in posted:
        worded_at = letter.held_until - HOLD if letter.held_until else letter.made_at
        letter.state, letter.held_until, letter.error = result.state, None, result.error
        if "topic" in letter.params:
            followed.add(str(letter.params["topic"]))
        if result.state == LetterState.SENT:
            letter.sent_at, letter.message_id = now, result.message_id
            letter.chat_id = result.chat_id
            letter.open = bool(letter.tells)
            for cluster in _clusters(letter.tells):
                told[cluster] = min(worded_at, told.get(cluster, worded_at))
        elif result.later is not None:
            letter.not_before = result.later
            letter.attempts += result.tried
    owe_rings(session, _unheard(session, results), now)
    if followed:
        mark(session, *sorted(followed))
    if told:  # a bell that rang while a letter was being worded did not know of it
        tell_no_longer(session, rung_since(session, told), now)


def _unheard(session: Session, results: Sequence[Posted]) -> dict[int, set[int]]:
    """Person -> letters that stand on their page, should have sounded, and have not."""
    found = defaultdict[int, set[int]](set)
    for result in results:
        letter = session.get_one(Letter, result.letter_id)
        sent = result.state == LetterState.SENT
        in_vain = not sent and result.tried and letter.attempts == UNANSWERED
        if result.on_page and not result.silent and (sent or in_vain):
            found[letter.person_id or 0].add(result.letter_id)
    return found


def _clusters(tells: Iterable[Sequence[str]]) -> set[int]:
    """The clusters of which a letter tells."""
    return {int(key.partition("/")[0]) for key, _ in tells}


def forget(session: Session, now: datetime) -> None:
    """Delete letters that are long over, also from their readers' pages.

    What was done stays where it was done: in the record, the audit log and the thing itself.
    """
    old = now - KEEP
    over = col(Letter.state) != LetterState.WAITING
    kind = col(Letter.kind).not_in(LOOKED_UP)
    session.execute(delete(Letter).where(over, kind, col(Letter.made_at) < old))
    session.execute(delete(PageLetter).where(col(PageLetter.made_at) < old))
