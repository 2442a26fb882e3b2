"""Keeps house: redraws what has changed, takes up what was left, notices days and outages."""

import asyncio
from collections.abc import Callable
from datetime import date, datetime, timedelta
from functools import partial

from sqlalchemy import or_
from sqlmodel import Session, col, select

from bot.clock import Clock
from bot.database import TRANSIENT, Database
from bot.logs import log_trouble
from bot.sending import cards, letters
from bot.sending.card_sender import CardSender
from bot.sending.cards import Showing
from bot.sending.file_sender import Notice
from bot.sending.letters import REDRAWING, take_lease
from bot.timing.processes import Process
from bot.turns import inbox, replies
from bot.turns.dispatch import Dispatcher
from bot.turns.inbox import Lanes
from handlers import words
from models.people.actions.bot_account import known_as
from models.people.tables import PAGE_NUMBERS
from models.scoring.actions.membership import align_sheets, list_scoring_clusters
from models.shared.days import local_date
from models.shared.post import Card, Lease
from models.shared.tables import insert_new

OUTAGE = timedelta(seconds=150)
"""After this long Telegram has thrown away the presses that waited."""
BEAT = timedelta(seconds=20)
QUIET = timedelta(seconds=75)
"""A long poll is answered within 50 s; after this long without one, Telegram is away."""
AFTER_OUTAGE = timedelta(days=3)
"""Cards drawn this long before an outage are still being looked at."""
EACH_DAY = timedelta(days=400)
"""Cards that changed this long ago follow the day: what is due comes round once a year."""
MEANWHILE, AHEAD = timedelta(days=3), timedelta(days=7)
"""A card that would say the same on both days, too, is left alone until the later one."""
SWEEP_EVERY = 5
FORGET_EVERY = 3600
ROUND_PAUSE = 0.05
"""Seconds between two edits that nobody asked for."""
AT_ONCE = 50
"""Cards of a round that are drawn without a pause; those of a whole country leave room for people.
"""


class Upkeep:
    """Only the holder of the lease redraws what is marked; every process sweeps."""

    def __init__(
        self,
        database: Database,
        clock: Clock,
        machine: Clock,
        holder: str,
        dispatcher: Dispatcher,
        card_sender: CardSender,
        lanes: Lanes,
    ) -> None:
        self._database, self._clock, self._machine = database, clock, machine
        self._holder, self._dispatcher = holder, dispatcher
        self._card_sender, self._lanes = card_sender, lanes
        self._life = Process(database.engine, holder)
        self._rings = 0
        self._last_beat: datetime | None = None
        self._heard_at: datetime | None = None
        self._day: date | None = None
        self._aligned_on: date | None = None
        self._rounds: set[asyncio.Task[None]] = set()

    async def take_up(self) -> None:
        """At start: tell of an outage, wake the lanes that wait, show what is behind."""
        await self._note_account()
        await self._sweep()
        await self.beat()
        await self.new_day()

    # -- what has changed ---------------------------------------------------------------------

    async def refresh(self) -> int:
        """Draw again the cards whose topic was marked; how many marks were worked off."""
        now = self._clock()
        found = await self._database.run(partial(_stale, holder=self._holder, now=now))
        if found is None:
            return 0
        for chat_id in found.chats:
            await self._redraw(chat_id, now)
        return await self._database.run(partial(cards.worked_off, found=found))

    async def _redraw(self, chat_id: int, now: datetime, notice: Notice | None = None) -> bool:
        """Draw a card again; whether there was something new to show."""
        return await self._drawn(
            partial(self._dispatcher.redraw, chat_id=chat_id, now=now, notice=notice)
        )

    async def _drawn(self, work: Callable[[Session], Showing | None]) -> bool:
        try:
            showing = await self._database.run(work)
        except TRANSIENT:
            raise
        except Exception as error:  # noqa: BLE001 - one bad card must not hold up the others
            log_trouble("redraw", error)
            return False
        if showing is not None:
            self._card_sender.bring(showing)
        return showing is not None

    # -- what was left ------------------------------------------------------------------------

    async def sweep(self) -> None:
        """Every few rings: what a crash or another process left; now and then, forget."""
        self._rings += 1
        if self._rings % SWEEP_EVERY == 0:
            await self._sweep()
        if self._rings % FORGET_EVERY == 0:
            for forget in (inbox.forget, letters.forget, replies.forget):
                await self._database.run(partial(forget, now=self._clock()))

    async def _sweep(self) -> None:
        now = self._clock()
        await self._database.in_thread(self._life.hold)
        await self._database.run(self._life.free_the_dead)
        work = partial(cards.behind, now=now, holder=self._holder)
        for showing in await self._database.run(work):
            self._card_sender.bring(showing)
        for lane in await self._database.run(inbox.waiting_lanes):
            if not self._lanes.is_served(lane):
                self._lanes.wake_all(lane)

    # -- rounds through all living cards --------------------------------------------------------

    async def new_day(self) -> None:
        """Cards say how many days are left: each local day they are drawn again."""
        now = self._clock()
        await self._align_sheets(now)
        if self._day == local_date(now):
            return
        self._day = local_date(now)
        await self._note_account()
        self._begin_round(None, EACH_DAY)

    async def _align_sheets(self, now: datetime) -> None:
        """At each start and each day: memberships begin and end long after they were entered."""
        if self._aligned_on == local_date(now):
            return
        for cluster_id in await self._database.run(list_scoring_clusters):
            try:
                await self._database.run(partial(align_sheets, cluster_id=cluster_id, now=now))
            except TRANSIENT:
                raise
            except Exception as error:  # noqa: BLE001 - one cluster must not hold up the others
                log_trouble("membership", error)
        self._aligned_on = local_date(now)

    async def _note_account(self) -> None:
        """At each start, or once Telegram answers: whether its people know this bot."""
        if account := self._dispatcher.channel.account:
            await self._database.run(partial(known_as, account=account, now=self._clock()))

    def clock_moved(self) -> None:
        """A person has moved the clock (in the demo): what cards say of days is no longer true."""
        self._day = None

    def _begin_round(self, notice: Notice | None, drawn_within: timedelta) -> None:
        task = asyncio.create_task(self._round(notice, drawn_within))
        self._rounds.add(task)
        task.add_done_callback(self._rounds.discard)

    async def _round(self, notice: Notice | None, drawn_within: timedelta) -> None:
        """Draw living cards again, at a pace that leaves room for people, here and at Telegram.

        With a notice: all of them; else those that may say something else today.
        """
        now = self._clock()
        work = partial(_living, since=now - drawn_within, day=None if notice else local_date(now))
        try:
            for number, chat_id in enumerate(await self._database.run(work)):
                if notice:
                    changed = await self._redraw(chat_id, self._clock(), notice)
                else:
                    changed = await self._drawn(partial(self._of_the_day, chat_id=chat_id))
                if changed or number >= AT_ONCE:
                    await asyncio.sleep(ROUND_PAUSE)
        except TRANSIENT as error:
            log_trouble("round", error)

    def _of_the_day(self, session: Session, chat_id: int) -> Showing | None:
        """Draw a card for today; one that says what it said is looked at for the days to come."""
        now = self._clock()
        showing = self._dispatcher.redraw(session, chat_id, now)
        if showing is None:
            trial = session.begin_nested()
            days = (now + MEANWHILE, now + AHEAD)
            changes = any(self._dispatcher.redraw(session, chat_id, day) for day in days)
            trial.rollback()
            if not changes and (card := session.get(Card, chat_id)):
                card.holds_until = local_date(now + AHEAD)
        return showing

    async def settle(self) -> None:
        """Wait until the rounds under way are done."""
        while self._rounds:
            await asyncio.gather(*self._rounds, return_exceptions=True)

    async def stop(self) -> None:
        """Give up the rounds under way."""
        for task in self._rounds:
            task.cancel()
        await self.settle()

    # -- outages ------------------------------------------------------------------------------

    def heard(self) -> None:
        """Telegram has answered a poll. A poll that stays unanswered stops the beat."""
        self._heard_at = self._machine()

    def unheard(self) -> None:
        """Telegram does not answer at the start: nobody has been there for its people yet."""
        self._heard_at = self._machine() - QUIET

    async def beat(self) -> None:
        """Say that we live; if nobody has said so for long, redraw the cards and say that."""
        now = self._machine()
        if self._last_beat is not None and now - self._last_beat < BEAT:
            return
        if self._heard_at is not None and now - self._heard_at >= QUIET:
            return
        since = await self._database.run(partial(_beat, holder=self._holder, now=now))
        first, self._last_beat = self._last_beat is None, now
        if since is not None and now - since > OUTAGE:
            self._day = local_date(self._clock())  # this round brings the day as well
            self._begin_round(partial(words.outage, since=since, until=now), AFTER_OUTAGE)
        elif first and since is not None and local_date(since) == local_date(now):
            self._day = local_date(self._clock())  # an earlier life has drawn this day


def _stale(session: Session, holder: str, now: datetime) -> cards.Stale | None:
    found = cards.stale(session, now)
    return found if found and take_lease(session, REDRAWING, holder, now) else None


def _beat(session: Session, holder: str, now: datetime) -> datetime | None:
    """Write down that we live; returns when somebody last did."""
    lease = session.get(Lease, "alive", with_for_update=True)
    if lease is None:
        insert_new(session, Lease, name="alive", owner=holder, until=now)
        return None
    before, lease.owner, lease.until = lease.until, holder, now
    return before


def _living(session: Session, since: datetime, day: date | None) -> list[int]:
    """Chats whose card has changed since then, and, if a day is given, may change with that day.

    Without one it is about Telegram: presses that waited there were thrown away.
    """
    living = select(Card.chat_id).where(
        col(Card.dead).is_(False),
        col(Card.drawn_at) > since,
        col(Card.message_id).is_not(None),
    )
    if day is None:
        return list(session.exec(living.where(col(Card.chat_id) < PAGE_NUMBERS)).all())
    holds = col(Card.holds_until)
    # One that holds for longer than we ever look ahead was drawn before the clock stepped back.
    due = or_(holds.is_(None), holds <= day, holds > day + AHEAD)
    return list(session.exec(living.where(due)).all())
