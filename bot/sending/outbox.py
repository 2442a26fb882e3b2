"""The outbox in the database. A letter is a queued message, rendered only when it is sent."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from random import Random

from sqlalchemy import delete, update
from sqlmodel import Session, col, select
from sqlmodel.sql.expression import SelectOfScalar

from bot.database import TRANSIENT
from bot.sending.cards import SKEW, mark_cards_buried
from bot.sending.group_letters import hold_back_news, replace_pointer
from bot.sending.letter_locks import lock_letters
from bot.sending.letter_threads import (
    Thread,
    ThreadLockedError,
    get_replaced_message,
    lock_thread,
    take_over_message,
)
from bot.sending.page_letters import find_page_letter_id, store_page_letter
from bot.sending.retired_letters import (
    is_check_due,
    is_watched,
    pause_checks,
    render_retired_call,
    stop_watching,
    watch_call,
)
from bot.sending.screen_json import serialize_screen
from bot.system.logs import log_error
from handlers.intents.letter_replies import list_reply_routes
from handlers.reminders.letters import write_letter
from handlers.routing_tables import on
from handlers.toolkit.i18n import choose_translator, load_cluster_translator
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Installation, Turn
from models.people import access
from models.people.outbox import GROUP_NEWS, invalidate_screens
from models.people.rules.quiet_hours import skip_quiet_hours
from models.people.tables import PAGE_NUMBERS, Account, Cluster, Person, identify_channel
from models.reminders.actions.due_reminders import find_finished_duties, mark_reminders_stale
from models.reminders.actions.notifications import defer_notifications, enqueue_notifications
from models.reminders.actions.standing import carry_out_reminder
from models.reminders.queries import HELD_AT_MOST as HOLD
from models.reminders.queries import list_checked_since
from models.reminders.requested import REQUESTED_KINDS, is_promised_now
from models.shared.dates import get_local_date
from models.shared.messaging_tables import (
    IS_WAITING,
    REPLY_ROUTES,
    Card,
    GroupPost,
    Lease,
    Letter,
    LetterState,
    PageLetter,
)
from models.shared.refusals import Refusal
from models.shared.stored_screen import StoredScreen
from models.shared.tables import insert_new
from models.shared.topic_versions import add_changes, make_chat_topic
from models.voting.queries.running.asked_votes import CALLS

LEASE = timedelta(seconds=15)
EDITS_AT_ONCE = 20
KEEP = timedelta(days=800)
"""Two emulation years and the reviews after them."""
KINDS_KEPT_FOREVER = ("announcement",)
"""Screens use letters of these kinds to show who was reached, however long ago."""


@dataclass(frozen=True, slots=True)
class OutgoingLetter:
    """A claimed letter, rendered for one chat."""

    letter_id: int
    chat_id: int
    stored: StoredScreen = field(repr=False)
    attempts: int = 0
    silent: bool = False
    message_id: int = 0
    """The message to edit; 0 for a new letter."""
    tells: list[list[str]] = field(default_factory=list, repr=False)
    """The duties that the message mentions after the edit."""
    page_id: int = 0
    """The reader's page, if the letter is shown there as well."""
    on_page: int = 0
    """The letter's message id on that page, for an edit."""
    replaces: int = 0
    """The message to delete once the letter is sent."""
    only_edits: bool = False
    """If its message is gone, the letter is not sent anew."""


@dataclass(frozen=True, slots=True)
class LetterResult:
    """The outcome of an attempt to send a letter."""

    letter_id: int
    chat_id: int
    state: LetterState
    message_id: int | None = None
    later: datetime | None = None
    error: str | None = None
    tried: bool = True
    """False if the letter was only rescheduled."""
    silent: bool = False
    on_page: bool = False
    """The letter can be read on a page, which does not alert its reader."""
    is_edit: bool = False
    """The letter has rewritten an earlier message."""


_HALL_QUESTIONS = (*CALLS, "roll-open", "witness-asked", "tellers-called")
UNANSWERED = 5
"""After this many unanswered attempts, about a minute, a notification points to the page."""
SENDING, REDRAWING = "carrier", "steward"
"""Lease names. They are stored, and must match those of an older process during an upgrade."""


def take_lease(session: Session, name: str, holder: str, now: datetime) -> bool:
    """Acquire or renew a job's lease; return False while another process holds it."""
    lease = session.get(Lease, name, with_for_update=True)
    if lease is None:
        return insert_new(session, Lease, name=name, owner=holder, until=now + LEASE)
    # A lease that ends too far ahead was taken before the clock stepped back.
    if lease.owner != holder and now < lease.until <= now + LEASE + SKEW:
        return False
    lease.owner = holder
    lease.until = now + LEASE
    return True


def release_held_letters(session: Session) -> None:
    """Release the letters of a sender that died. Those that were in flight are sent again."""
    session.execute(update(Letter).where(IS_WAITING).values(held_until=None))


def _make_blank_turn(
    session: Session, now: datetime, rng: Random, bot_name: str, page: str
) -> Turn:
    """Make a turn without a reader, from which each letter's own is derived."""
    return Turn(
        session=session,
        now=now,
        t=choose_translator(),
        rng=rng,
        chat_id=0,
        installation=Installation(bot_name=bot_name, page=page),
    )


def claim_due_letters(
    session: Session,
    now: datetime,
    rng: Random,
    bot_name: str,
    most: int,
    page: str,
    but: Collection[int],
) -> list[OutgoingLetter]:
    """Hold and render the due letters except `but`, dropping those that are no longer true."""
    waiting = select(Letter).where(
        IS_WAITING,
        col(Letter.not_before) <= now,
        col(Letter.id).not_in(but),
    )
    rows = _lock_unheld_letters(session, waiting.order_by(col(Letter.not_before)), now, most)
    blank = _make_blank_turn(session, now, rng, bot_name, page)
    letters = []
    for row in rows:
        due = _carry_out(blank, row)
        if due is None:
            continue
        try:
            letters.append(_prepare_letter(blank, due))
        except ThreadLockedError:
            break  # the rest stays due as well, so that none overtakes this letter
    return [outgoing for outgoing in letters if outgoing]


def _lock_unheld_letters(
    session: Session, query: SelectOfScalar[Letter], now: datetime, most: int
) -> Sequence[Letter]:
    """Lock the first letters of the query that no process is sending.

    A hold that ends too far ahead was set before the clock stepped back, and is ignored.
    """
    held = col(Letter.held_until)
    free = query.where(held.is_(None) | (held <= now) | (held > now + HOLD + SKEW))
    return session.exec(
        free.order_by(col(Letter.id)).limit(most).with_for_update(skip_locked=True)
    ).all()


def _carry_out(blank: Turn, letter: Letter) -> Letter | None:
    """Carry out a requested reminder, and return the letter to send; None if there is none."""
    if letter.kind not in REQUESTED_KINDS:
        return letter
    try:
        with blank.session.begin_nested():
            return carry_out_reminder(blank.session, letter, blank.now)
    except TRANSIENT:
        raise
    except Exception as error:  # noqa: BLE001 - one bad letter must not hold up the others
        log_error("letter", error)
        letter.state = LetterState.DEAD
        letter.error = type(error).__name__
        return None


def waits_for_daytime(letter: Letter, now: datetime) -> bool:
    """Say whether a letter and its notification keep out of their reader's quiet hours."""
    is_personal = letter.person_id is not None
    return (
        is_personal
        and on.get_letter_traits(letter.kind).daytime
        and not is_promised_now(letter, now)
    )


def _prepare_letter(blank: Turn, letter: Letter) -> OutgoingLetter | None:
    chats = _list_reader_chats(blank.session, letter)
    turn = _make_reader_turn(blank, letter, chats)
    if turn is None and letter.person_id is None:
        letter.state = LetterState.DROPPED  # the cluster has no group
        return None
    if turn is None:
        letter.state = LetterState.DEAD
        letter.error = "unreachable"
        return None
    if letter.kind == GROUP_NEWS and hold_back_news(turn.session, letter, turn.now):
        return None
    if (
        waits_for_daytime(letter, turn.now)
        and (later := _find_quiet_hours_end(turn, letter)) > turn.now
    ):
        letter.not_before = later
        letter.stale = True  # the page makes no sound, and does not wait
        return None
    thread = lock_thread(turn.session, letter)
    held_until = thread and thread.earlier and thread.earlier.held_until
    if held_until and turn.now < held_until <= turn.now + HOLD + SKEW:
        return None  # it stays due until that message is sent or edited
    return _hold_letter(turn, letter, chats, thread)


def _hold_letter(
    turn: Turn, letter: Letter, chats: Sequence[int], thread: Thread | None
) -> OutgoingLetter | None:
    """Render a letter and hold it for sending, as an edit if it takes over a message."""
    try:
        screen = _render_letter(turn, letter)
    except TRANSIENT:
        raise
    except Exception as error:  # noqa: BLE001 - one bad letter must not hold up the others
        log_error("letter", error)
        letter.state = LetterState.DEAD
        letter.error = type(error).__name__
        return None
    if screen is None:
        letter.state = LetterState.DROPPED
        return None
    letter.held_until = turn.now + HOLD
    if routes := list_reply_routes([button.to for button in screen.buttons]):
        letter.params = {**letter.params, REPLY_ROUTES: routes}
    letter.tells = [list(duty) for duty in screen.letter.tells]
    watch_call(letter, screen)
    # Marked open before sending, so that a duty done meanwhile is noticed.
    letter.open = _is_open(letter)
    letter.stale = False
    stored = serialize_screen(screen)
    page = _find_page_chat(chats)
    if thread:
        take_over_message(turn.session, letter, thread, turn.now)
    if not turn.private:
        replace_pointer(turn.session, letter)
    messages = _find_sent_messages(turn.session, letter) if letter.message_id else {}
    return OutgoingLetter(
        letter.id,
        turn.chat_id,
        stored,
        letter.attempts,
        screen.letter.silent,
        message_id=messages.get(turn.chat_id, 0),
        page_id=page,
        on_page=messages.get(page, 0),
        replaces=get_replaced_message(letter, turn.chat_id),
        only_edits=bool(letter.params.get("is_edit")),
    )


def _is_open(letter: Letter) -> bool:
    """Say whether a letter mentions a duty that is not done, or is a call that is not retired."""
    return bool(letter.tells) or is_watched(letter)


def _find_quiet_hours_end(turn: Turn, letter: Letter) -> datetime:
    """Return when the person may be disturbed; a delayed letter may have run into their night."""
    person = turn.session.get_one(Person, letter.person_id)
    return skip_quiet_hours(turn.now, person.zone, person.quiet_from, person.quiet_to)


def claim_outdated_letters(
    session: Session, now: datetime, rng: Random, bot_name: str, page: str
) -> list[OutgoingLetter]:
    """Hold and render again the sent letters whose duty is done, or whose matter has ended.

    Those that quiet hours hold back are written on their readers' pages here, and need no sending.
    """
    # Calls come last, because most of them turn out to need no edit.
    is_call = col(Letter.kind).in_(on.list_calling_letters())
    stale = select(Letter).where(Letter.stale, ~is_call | is_check_due(now)).order_by(is_call)
    rows = _lock_unheld_letters(session, stale, now, EDITS_AT_ONCE)
    blank = _make_blank_turn(session, now, rng, bot_name, page)
    unsent = [letter for letter in rows if _is_held_for_quiet_hours(blank, letter)]
    pages = [_show_on_page(blank, letter) for letter in unsent]
    add_changes(session, [make_chat_topic(chat) for chat in pages if chat])

    sent = [letter for letter in rows if letter not in unsent]
    edits = [edit for edit in (_prepare_edit(blank, letter) for letter in sent) if edit]
    keys = {key for edit in edits for key, _ in edit.tells}
    if not keys:
        return edits
    # If the new text still mentions a finished duty, the same edit would repeat for ever.
    done = find_finished_duties(session, keys, now)
    return [
        replace(edit, tells=[tell for tell in edit.tells if tell[0] not in done]) for edit in edits
    ]


def _is_held_for_quiet_hours(blank: Turn, letter: Letter) -> bool:
    """Say whether a letter waits for nothing but the end of its reader's quiet hours."""
    if letter.state != LetterState.WAITING or letter.person_id is None or letter.message_id:
        return False
    return letter.made_at <= blank.now < letter.not_before == _find_quiet_hours_end(blank, letter)


def _show_on_page(blank: Turn, letter: Letter) -> int:
    """Write or update a waiting letter on its reader's page; return that chat, or 0 if none."""
    letter.stale = False
    letter.open = is_watched(letter)
    chats = _list_reader_chats(blank.session, letter)
    pages = [chat for chat in chats if identify_channel(chat) == "page"]
    turn = _make_reader_turn(blank, letter, pages)
    if turn is None:
        return 0

    is_shown = find_page_letter_id(turn.session, letter.id)
    screen = _try_rendering(_render_follow_up if is_shown else _render_letter, turn, letter)
    if screen is None:
        return 0

    store_page_letter(turn.session, turn.chat_id, letter.id, serialize_screen(screen), turn.now)
    if is_shown:
        stop_watching(letter)
    else:
        watch_call(letter, screen)
    letter.tells = [list(duty) for duty in screen.letter.tells]
    letter.open = _is_open(letter)
    return turn.chat_id


def _render_follow_up(turn: Turn, letter: Letter) -> Screen | None:
    """Render the new text of a letter that its reader has; None if its kind has none."""
    if not turn.is_seated:
        return None
    if is_watched(letter):
        return render_retired_call(turn, letter)
    follow = on.FOLLOW_UPS.get(letter.kind)
    if follow is None:
        return None
    return follow(turn, letter.params, [(key, words) for key, words in letter.tells])


def _try_rendering(
    render: Callable[[Turn, Letter], Screen | None], turn: Turn, letter: Letter
) -> Screen | None:
    """Render a text that can be done without; None if that is refused or fails."""
    try:
        return render(turn, letter)
    except TRANSIENT:
        raise
    except Refusal:
        return None
    except Exception as error:  # noqa: BLE001 - one bad letter must not hold up the others
        log_error("follow-up", error)
        return None


def _prepare_edit(blank: Turn, letter: Letter) -> OutgoingLetter | None:
    """Render a sent letter's new text; None if its kind has none."""
    stands = _find_sent_messages(blank.session, letter)
    chats = [
        chat_id
        for chat_id in _list_reader_chats(blank.session, letter)
        if not stands or chat_id in stands
    ]
    turn = _make_reader_turn(blank, letter, chats)
    screen = _try_rendering(_render_follow_up, turn, letter) if turn and letter.message_id else None
    if turn is None or screen is None:
        letter.stale = False
        letter.open = is_watched(letter) and bool(turn and turn.is_seated and letter.message_id)
        if letter.open and letter.state is LetterState.SENT:
            pause_checks(letter, blank.now)
        return None
    letter.held_until = turn.now + HOLD
    letter.attempts += 1
    tells = [list(duty) for duty in screen.letter.tells]
    stored = serialize_screen(screen)
    page = _find_page_chat(chats)
    return OutgoingLetter(
        letter.id,
        turn.chat_id,
        stored,
        message_id=stands.get(turn.chat_id) or letter.message_id or 0,
        tells=tells,
        page_id=page,
        on_page=stands.get(page, 0),
    )


def record_letter_edits(session: Session, letters: Iterable[OutgoingLetter], now: datetime) -> None:
    """Record that these messages were edited, and which duties they still mention.

    The old list is replaced only now, so that a failed edit is repeated in full.
    """
    edits = list(letters)
    lock_letters(session, [edit.letter_id for edit in edits])
    clusters = set()
    for edit in edits:
        letter = session.get_one(Letter, edit.letter_id)
        letter.stale = letter.attempts == 0  # `mark_letters_outdated` has come in between
        letter.held_until = None
        letter.open = bool(edit.tells)
        letter.tells = edit.tells
        stop_watching(letter)
        clusters |= _get_cluster_ids(edit.tells)
    mark_reminders_stale(session, sorted(clusters), now)  # duties finished during the edit


def _render_letter(turn: Turn, letter: Letter) -> Screen | None:
    """Call the letter's writer; None if it is no longer true or no longer concerns the reader."""
    if turn.private and not turn.is_seated and not on.get_letter_traits(letter.kind).farewell:
        return None
    if turn.private:
        return write_letter(turn, letter.kind, letter.params)
    try:
        return on.GROUP_LETTERS[letter.kind](turn, letter.params)
    except Refusal:
        return None


def _list_reader_chats(session: Session, letter: Letter) -> list[int]:
    """List the reader's chats: those that alert them first, then by most recent use."""
    used_last = col(Card.used_at).desc().nulls_last()
    mine = (
        select(Account.user_id)
        .outerjoin(Card, col(Card.chat_id) == Account.user_id)
        .where(Account.person_id == letter.person_id, col(Account.unreachable_at).is_(None))
        .where(Account.channel != "zalo")  # Zalo gets notifications instead, to save quota
        .order_by(col(Account.user_id) >= PAGE_NUMBERS, used_last, col(Account.id))
    )
    if "but" in letter.params:  # the letter is about that account
        mine = mine.where(Account.user_id != letter.params["but"])
    return list(session.exec(mine).all()) if letter.person_id else []


def _find_page_chat(chats: Sequence[int]) -> int:
    """Return the page that also shows a letter sent to the first of these chats; 0 if none."""
    return next((chat for chat in chats[1:] if identify_channel(chat) == "page"), 0)


def _find_sent_messages(session: Session, letter: Letter) -> dict[int, int]:
    """Map each chat that shows the letter to its message id; empty if 0.1.0 sent it."""
    messages = {letter.chat_id: letter.message_id} if letter.chat_id and letter.message_id else {}
    page = session.exec(select(PageLetter).where(PageLetter.letter_id == letter.id)).first()
    return messages | ({page.chat_id: page.id} if page else {})


def _make_reader_turn(blank: Turn, letter: Letter, chats: Sequence[int]) -> Turn | None:
    if letter.person_id is None:
        return _make_group_turn(blank, letter)
    if not chats:
        return None
    person = access.load_person_as_actor(blank.session, letter.person_id, get_local_date(blank.now))
    words = choose_translator(person=person)
    return replace(blank, t=words, chat_id=chats[0], user_id=chats[0], person=person)


def _make_group_turn(blank: Turn, letter: Letter) -> Turn | None:
    """Return a turn without a person or rights, since all of the group's members read it."""
    cluster = blank.session.get_one(Cluster, letter.cluster_id, populate_existing=True)
    if cluster.group_chat_id is None:
        return None
    words = load_cluster_translator(cluster)
    return replace(blank, t=words, chat_id=cluster.group_chat_id, private=False)


def record_letter_results(session: Session, results: Sequence[LetterResult], now: datetime) -> None:
    """Record which letters were sent, rescheduled or given up, and queue their notifications.

    A letter with a `topic` parameter invalidates that topic, whose screens show its delivery.
    """
    followed = set()
    told = dict[int, datetime]()
    ordered = sorted(results, key=lambda letter_result: letter_result.letter_id)
    posted = [
        (letter_result, session.get_one(Letter, letter_result.letter_id))
        for letter_result in ordered
    ]
    # Lock order is card, alarm, letter: a turn holds its card while it waits for the reminder job,
    # which updates letters. A group's pinned card needs no place at the bottom.
    added = [(result, letter) for result, letter in posted if not result.is_edit]
    mark_cards_buried(
        session, {x.chat_id for x, row in added if x.state == LetterState.SENT and row.person_id}
    )
    lock_letters(session, [result.letter_id for result in results])
    for result, letter in posted:
        worded_at = letter.held_until - HOLD if letter.held_until else letter.made_at
        letter.state = result.state
        letter.held_until = None
        letter.error = result.error
        if "topic" in letter.params:
            followed.add(str(letter.params["topic"]))
        if result.state == LetterState.SENT:
            letter.sent_at = now
            letter.message_id = result.message_id
            letter.chat_id = result.chat_id
            letter.open = _is_open(letter)
            for cluster in _get_cluster_ids(letter.tells):
                told[cluster] = min(worded_at, told.get(cluster, worded_at))
        elif result.later is not None:
            letter.not_before = result.later
            letter.attempts += result.tried
    urgent = {row.person_id for x, row in added if row.kind in _HALL_QUESTIONS and not x.silent}
    enqueue_notifications(session, _find_letters_to_notify(session, results), now, urgent)
    defer_notifications(session, _list_letters_to_notify_later(posted), now)
    if followed:
        invalidate_screens(session, *sorted(followed))
    if told:  # a reminder check that ran while a letter was being rendered did not see it
        mark_reminders_stale(session, list_checked_since(session, told), now)


def _find_letters_to_notify(
    session: Session, results: Sequence[LetterResult]
) -> dict[int, set[int]]:
    """Map each person to the letters that reached only their page and should alert them.

    A letter that `doubts` the very channel which has carried it counts as one of these.
    """
    letter_ids = defaultdict[int, set[int]](set)
    for result in results:
        letter = session.get_one(Letter, result.letter_id)
        sent = result.state == LetterState.SENT
        in_vain = not sent and result.tried and letter.attempts == UNANSWERED
        is_unseen = result.on_page or letter.params.get("doubts") == identify_channel(
            result.chat_id
        )
        # An early reminder makes no sound in a chat, but on a page nobody would see it.
        is_silent = result.silent and letter.kind != "remind"
        if is_unseen and not (is_silent or result.is_edit) and (sent or in_vain):
            letter_ids[letter.person_id or 0].add(result.letter_id)
    return letter_ids


def _list_letters_to_notify_later(posted: Sequence[tuple[LetterResult, Letter]]) -> list[Letter]:
    """List the letters that reached only a page, without an alert, and must yet be told."""
    return [
        letter
        for result, letter in posted
        if result.state == LetterState.SENT
        and result.on_page
        and (result.silent or result.is_edit)
        and "notify_within" in letter.params
        and letter.params.get("author") != letter.person_id
    ]


def _get_cluster_ids(tells: Iterable[Sequence[str]]) -> set[int]:
    """Return the clusters of the duties that a letter mentions."""
    return {int(key.partition("/")[0]) for key, _ in tells}


def delete_old_letters(session: Session, now: datetime) -> None:
    """Delete old letters, also from their readers' pages.

    The facts that they reported stay in the record, the audit log and their own tables.
    """
    old = now - KEEP
    over = col(Letter.state) != LetterState.WAITING
    kind = col(Letter.kind).not_in(KINDS_KEPT_FOREVER)
    session.execute(delete(Letter).where(over, kind, col(Letter.made_at) < old))
    session.execute(delete(PageLetter).where(col(PageLetter.made_at) < old))
    session.execute(delete(GroupPost).where(col(GroupPost.made_at) < old))
