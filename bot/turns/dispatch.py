"""One update, one transaction: the inbox row, the change, the card and the letters together.

The only place that knows how a Refusal becomes a screen.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from random import Random

from markupsafe import Markup
from sqlmodel import Session

from bot.channel import Channel
from bot.database import TRANSIENT
from bot.sending.cards import Showing, card_for, draw, hand_to_browser
from bot.sending.file_sender import Notice
from bot.sending.stored import fingerprint
from bot.turns import inbox, zalo
from bot.turns.attachments import check_file_count, find_unused_text
from bot.turns.events import Event, parse, read
from bot.turns.outcome import Effects, Fetched, TurnFailed, TurnRefused, Wanted
from bot.turns.replies import Echo, describe_answer, record_reply
from bot.turns.routing import drawn_again, handle
from bot.turns.tabs import drop_overtaken, enter_tab
from handlers import words
from handlers.home import group, home
from handlers.i18n import Translator, translator
from handlers.screen import Screen, plain
from handlers.tables import COMMANDS
from handlers.turn import Turn
from models.people import access
from models.people.actions.group import migrate, revive, unlink
from models.people.actions.joining import count_wrong_code, set_reachable
from models.people.refusals import WrongInvitation
from models.people.tables import PAGE_NUMBERS, channel_of
from models.shared.days import local_date
from models.shared.post import Card
from models.shared.refusals import Refusal, StaleCard, Unread
from models.shared.topics import add_changes, chat_topic
from models.voting.keys import Keys, NoKeys

READING = timedelta(seconds=1)
"""Nobody has read a question sooner than this after it came up: a press on it is a second tap."""


class Dispatcher:
    """Takes turns. Holds what every turn is given: chance, the bot's name, who we are."""

    def __init__(
        self,
        channel: Channel,
        chance: Random,
        holder: str,
        keys: Keys | None = None,
        reading: timedelta = READING,
        page: str = "",
        bells: Mapping[str, str] | None = None,
    ) -> None:
        self.channel, self.page, self.bells = channel, page, bells or {}
        self.mail_signs_in = True
        self.keys = keys or NoKeys()
        self.chance = chance
        self.holder = holder
        self.reading = reading

    def take(
        self, session: Session, lane: int, now: datetime, fetched: Fetched | None = None
    ) -> Effects | None:
        """Serve the lane's next update; none when there is none.

        Raises `inbox.Busy`, TurnRefused, and TurnFailed for a bug: the transaction is rolled back,
        and `refuse` or `apologise` follows in one of its own. Raises Wanted if a file has to be
        fetched or parsed: the turn is taken again with what has been `fetched`.
        """
        row = inbox.next_of(session, lane)
        if row is None:
            return None
        if fetched is None or fetched.update_id != row.update_id:
            fetched = Fetched(row.update_id)
        try:
            event = _with_file(read(parse(row.body)), fetched)
            # What came in time is in time, however long it waited here.
            moment = min(now, row.received_at)
            effects = self._serve(session, event, moment, now, fetched) if event else Effects()
            session.flush()  # what the database refuses is refused here, with the update's id
        except Refusal as refusal:
            raise TurnRefused(row.update_id, refusal) from None
        except Wanted as wanted:
            wanted.update_id = row.update_id
            raise
        except TRANSIENT:
            raise
        except Exception as error:
            raise TurnFailed(row.update_id) from error
        inbox.done(session, row.update_id, now)
        return replace(effects, update_id=row.update_id)

    def refuse(
        self, session: Session, update_id: int, refusal: Refusal, now: datetime
    ) -> Effects | None:
        """The card again, with the sentence on top: what was typed stays in the chat above it."""
        row = inbox.waiting(session, update_id)
        event = read(parse(row.body)) if row else None
        if row is None or event is None:
            return None
        inbox.done(session, update_id, now)
        if isinstance(refusal, WrongInvitation):
            count_wrong_code(session, event.user_id, now)
        moment = min(now, row.received_at)
        turn, card = self._turn_and_card(session, event, moment)
        enter_tab(turn, event, card)
        sentence = refusal.said(turn.t)
        living = card.message_id in (None, event.message_id)
        screen = group.greet(turn)
        if event.private:
            screen = drawn_again(turn, card).noticing(Markup("⚠️ ") + sentence)
        if turn.by_zalo:
            return zalo.reply(turn, event, card, screen, now, self.holder)
        below = event.kind != "tap" or (event.private and not living)
        showing = self._draw(card, screen, moment, now, below=below)
        alert = not refusal.aside or bool(turn.person and turn.person.loud)
        if event.update_id:
            return _reply(turn, event, card, screen, Echo(loud=alert))
        return Effects(
            update_id,
            event.kind,
            "",
            showing,
            event.callback_id,
            plain(sentence, 200),
            alert=alert,
            chat_id=event.chat_id,
        )

    def apologise(
        self, session: Session, update_id: int, reference: str, now: datetime, *, plainly: bool
    ) -> Effects | None:
        """A bug met this update: put it aside and tell the person, with the reference."""
        row = inbox.waiting(session, update_id)
        if row is None:
            return None
        inbox.done(session, update_id, now, error=reference)
        try:
            event = read(parse(row.body))
        except (KeyError, TypeError, ValueError):
            return Effects(update_id)
        if event is None or not event.private or not event.user_id:
            return Effects(update_id)
        turn, card = self._turn_and_card(session, event, now)
        sorry = words.bug(reference, turn.t)
        screen = Screen(sorry) if plainly else home.home(turn).noticing(sorry)
        if turn.by_zalo:
            return zalo.reply(turn, event, card, replace(screen, notice=sorry), now, self.holder)
        showing = self._draw(card, screen, now, now, below=True)
        if event.update_id:
            return _reply(turn, event, card, screen, Echo(loud=True))
        return Effects(update_id, event.kind, "", showing, event.callback_id, chat_id=event.chat_id)

    def redraw(
        self,
        session: Session,
        chat_id: int,
        now: datetime,
        notice: Notice | None = None,
        *,
        below: bool = False,
    ) -> Showing | None:
        """Draw a card again from what is true now; none if nothing has changed.

        `below`: as a new message at the bottom of the chat, changed or not.
        """
        if channel_of(chat_id) == "zalo":  # it has no edits, and every new message is counted
            return None
        card = session.get(Card, chat_id, with_for_update=True)
        if card is None or card.dead or not card.route or _confirms_code(card):
            return None
        turn = self._turn_of_card(session, card, now)
        screen = drawn_again(turn, card)
        if notice:
            screen = screen.noticing(notice(turn.t))
        before = card.screen
        showing = draw(
            card, screen, now, self.holder, self.keys, below=below, only_if_changed=not below
        )
        if turn.by_page and fingerprint(before) != fingerprint(card.screen):
            add_changes(session, [chat_topic(chat_id)])
        return showing

    def reading_turn(self, session: Session, event: Event, now: datetime) -> Turn:
        """Return a turn that only draws for the event's person; like a redrawing it has no user."""
        return replace(self._turn(session, event, now), user_id=0)

    # -- one event ----------------------------------------------------------------------------

    def _serve(
        self, session: Session, event: Event, now: datetime, drawn: datetime, fetched: Fetched
    ) -> Effects:
        if event.kind in ("blocked", "unblocked"):
            set_reachable(session, event.user_id, now, reachable=event.kind == "unblocked")
            return Effects(kind=event.kind)
        if event.kind == "migrated":
            migrate(session, event.chat_id, event.new_chat_id, now)
            return Effects(kind=event.kind)
        if event.kind == "removed":
            unlink(session, event.chat_id, now)
            return Effects(kind=event.kind)
        if event.kind == "rights":
            return self._try_again(session, event, now)
        if not event.private and not self._concerns_us(event):
            return Effects(kind=event.kind)
        return self._answer(session, event, now, drawn, fetched)

    def _try_again(self, session: Session, event: Event, now: datetime) -> Effects:
        """What was refused to us in a group may be allowed now: its card comes anew."""
        if not revive(session, event.chat_id, now):
            return Effects(kind=event.kind)
        showing = self.redraw(session, event.chat_id, now, below=True)
        return Effects(kind=event.kind, showing=showing, chat_id=event.chat_id)

    def _concerns_us(self, event: Event) -> bool:
        """In a group: presses, our being added, and commands to us; all else is theirs."""
        if event.kind == "command":
            return event.mention.lower() in ("", self.channel.username.lower()) and (
                event.command in COMMANDS or bool(event.mention)
            )
        return event.kind in ("tap", "added")

    def _answer(
        self, session: Session, event: Event, now: datetime, drawn: datetime, fetched: Fetched
    ) -> Effects:
        turn, card = self._turn_and_card(session, event, now)
        if turn.by_zalo:
            screen = zalo.answer(replace(turn, parser=fetched.look_up), event, card)
            return zalo.reply(turn, event, card, screen, drawn, self.holder)
        if not enter_tab(turn, event, card):
            event = _as_outdated(event)
        check_file_count(event, card)
        said, unused = describe_answer(event, card), find_unused_text(event, card)
        if event.kind == "tap" and self._is_unread(event, card, now):
            raise Unread
        result = handle(replace(turn, kept=card.kept, parser=fetched.look_up), event, card)
        if event.private and not (turn.person and turn.person.everywhere):
            self._know(turn, card)
        below = result.below or result.screen.below or (card.buried and event.kind != "tap")
        showing = self._draw(card, result.screen, now, drawn, below=below)
        alert = bool(turn.person and turn.person.loud)
        if event.update_id:
            return _reply(turn, event, card, result.screen, Echo(said, unused, alert))
        return Effects(
            kind=event.kind,
            route=_name(event) if event.kind == "tap" else "",
            showing=showing,
            callback_id=event.callback_id,
            chat_id=event.chat_id,
            toast=result.screen.toast,
            alert=alert,
            remove=event.message_id if result.taken else 0,
            secrets=result.screen.secrets,
            files=result.screen.files,
        )

    def _is_unread(self, event: Event, card: Card, now: datetime) -> bool:
        """Whether this does what came up too lately to have been read.

        A press that was made on the screen before it names what was there, and is none of these.
        """
        came, share = card.unasked_at, card.screen.get("unread", {}).get(_name(event), 0.0)
        if came is None or not came <= now < came + self.reading * share:
            return False
        there = {each.get("to") for row in card.screen["rows"] for each in row}
        return event.text in there or "veiled" in card.screen  # whose buttons nobody reads here

    @staticmethod
    def _know(turn: Turn, card: Card) -> None:
        """Who had no seat may have joined in this turn: the card is theirs from now on."""
        person = access.actor(turn.session, turn.user_id, turn.today)
        card.person_id = person.person_id if person else None

    def _turn_and_card(self, session: Session, event: Event, now: datetime) -> tuple[Turn, Card]:
        # The card first: who waits here behind another turn acts on what that one has left.
        card = card_for(session, event.chat_id)
        turn = self._turn(session, event, now)
        if turn.person is not None and event.private:
            card.person_id = turn.person.person_id
            if not turn.person.reachable:
                set_reachable(session, event.user_id, now, reachable=True)
        if event.kind != "tap" and _is_forgotten(card, now):
            card.buried = True
        return replace(turn, kept=card.kept), card

    def _draw(
        self, card: Card, screen: Screen, used: datetime, drawn: datetime, *, below: bool
    ) -> Showing | None:
        """What a person's act leads to. At the turn's end, so that the card is written once."""
        card.dead, card.used_at = False, used  # whoever writes can be written to
        return draw(card, screen, drawn, self.holder, self.keys, below=below)

    # -- the turn -----------------------------------------------------------------------------

    def _turn(self, session: Session, event: Event, now: datetime) -> Turn:
        today = local_date(now)
        person = access.actor(session, event.user_id, today) if event.user_id else None
        return Turn(
            session,
            now,
            self._words(person, event),
            self.chance,
            self.channel.username,
            event.chat_id,
            event.user_id,
            event.first_name,
            event.private,
            person,
            keys=self.keys,
            page=self.page,
            bells=self.bells,
            mail_signs_in=self.mail_signs_in,
            device=event.device,
        )

    def _turn_of_card(self, session: Session, card: Card, now: datetime) -> Turn:
        today = local_date(now)
        person = access.actor_of(session, card.person_id, today) if card.person_id else None
        return Turn(
            session,
            now,
            translator(person.locale if person else "vi"),
            self.chance,
            self.channel.username,
            card.chat_id,
            private=card.person_id is not None,
            person=person,
            kept=card.kept,
            keys=self.keys,
            page=self.page,
            bells=self.bells,
            mail_signs_in=self.mail_signs_in,
        )

    @staticmethod
    def _words(person: access.Actor | None, event: Event) -> Translator:
        """A person's own choice; a stranger reads Vietnamese unless Telegram says English."""
        if person is not None:
            return translator(person.locale)
        return translator("en" if event.language.startswith("en") else "vi")


def _name(event: Event) -> str:
    """What a button does, without its arguments."""
    return event.text.partition(":")[0]


def _confirms_code(card: Card) -> bool:
    """Say whether the card asks to confirm a code, which no route could draw again."""
    return card.route == "home.show" and not card.kept.keys().isdisjoint({"invitation", "way"})


FORGOTTEN = timedelta(minutes=10)


def _is_forgotten(card: Card, now: datetime) -> bool:
    """Whether its person may not see the card any more: what comes is then shown at the bottom.

    Telegram tells nobody who has deleted a message for themselves, and goes on editing it.
    """
    in_telegram = card.chat_id < PAGE_NUMBERS
    return in_telegram and card.used_at is not None and now - card.used_at > FORGOTTEN


def _as_outdated(event: Event) -> Event:
    """Treat what was done on an outdated screen as done on an old message."""
    if event.kind not in ("tap", "command"):
        raise StaleCard  # an answer to another question
    return replace(event, message_id=-1)


def _reply(turn: Turn, event: Event, card: Card, screen: Screen, echo: Echo) -> Effects:
    """End a browser's turn: all but its files is stored, and nothing has to be sent."""
    hand_to_browser(card)
    drop_overtaken(card)
    record_reply(turn.session, event, screen, turn.now, echo)
    route = _name(event) if event.kind == "tap" else ""
    return Effects(
        event.update_id, event.kind, route, chat_id=card.chat_id, files=screen.files, awaited=True
    )


def _with_file(event: Event | None, fetched: Fetched) -> Event | None:
    """The event with its file, if that has been fetched; why it could not be is a refusal."""
    if event is None or fetched.result is None:
        return event
    if isinstance(fetched.result, Refusal):
        raise fetched.result
    return replace(event, upload=fetched.result)
