"""Maintenance jobs: redraw stale cards, recover after crashes, and notice new days."""

import asyncio
from collections.abc import Callable, Coroutine
from dataclasses import replace
from datetime import date, datetime, timedelta
from functools import partial

from sqlalchemy import or_
from sqlmodel import Session, col, select
from sqlmodel.sql.expression import SelectOfScalar

from bot.database import TRANSIENT, Database
from bot.jobs.dead_processes import ProcessLiveness
from bot.jobs.presence import Presence
from bot.sending import cards, outbox
from bot.sending.card_sender import CardSender
from bot.sending.cards import CardDelivery
from bot.sending.group_letters import requeue_vote_cards
from bot.sending.outbox import REDRAWING, take_lease
from bot.sending.redrawing import is_reply
from bot.sending.retired_letters import recheck_calls, recheck_cluster_calls
from bot.system.logs import log_error
from bot.timing.clock import Clock
from bot.turns import browser_replies, inbox
from bot.turns.dispatch import Dispatcher
from bot.turns.inbox import Lanes
from models.people.actions.channels.bot_account import record_bot_account
from models.people.actions.channels.zalo_guests import delete_old_guests
from models.people.outbox import recheck_reminders
from models.scoring.actions.membership import align_sheets, list_scoring_clusters
from models.shared.dates import get_local_date
from models.shared.duties import list_clusters_to_recheck
from models.shared.messaging_tables import Card
from models.shared.topic_names import list_topic_ids, make_cluster_topic

EACH_DAY = timedelta(days=400)
"""Cards drawn within this time are redrawn daily; deadlines recur once a year."""
MEANWHILE, AHEAD = timedelta(days=3), timedelta(days=7)
"""A card that would look the same on both of these days is skipped until the later one."""
ROUND_PAUSE = 0.05
"""Seconds between two background edits, to stay within the rate limit."""
AT_ONCE = 50
"""Cards that are redrawn without a pause; beyond them, people's requests get room."""


class Upkeep:
    """Maintenance jobs. Only the lease holder redraws stale cards; all processes do the rest."""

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
        self._database = database
        self._clock = clock
        self._holder = holder
        self._dispatcher = dispatcher
        self._card_sender = card_sender
        self._lanes = lanes
        self._liveness = ProcessLiveness(database.engine, holder)
        self.presence = Presence(database, clock, machine, holder)
        self._day: date | None = None
        self._is_forced = False
        self._aligned_on: date | None = None
        self._redraws: set[asyncio.Task[None]] = set()
        self._round = asyncio.Lock()

    async def recover_at_start(self) -> None:
        """Resume unfinished work, make up for the absence, and redraw cards for today."""
        await self._record_bot_account()
        # Without its lock, other processes would take this one's first heartbeat for a crash.
        await self._database.run_in_thread(self._liveness.hold_lock)
        await self.presence.record_start()
        await self.recover_abandoned_work()
        await self.start_new_day()

    # -- invalidation -------------------------------------------------------------------------

    async def redraw_stale_cards(self) -> int:
        """Redraw the cards of invalidated topics; return how many invalidations were handled."""
        now = self._clock()
        stale_cards = await self._database.run(
            partial(_find_stale_with_lease, holder=self._holder, now=now)
        )
        if stale_cards is None:
            return 0
        for chat_id in stale_cards.chats:
            refresh = partial(self._dispatcher.redrawer.refresh_card, chat_id=chat_id, now=now)
            has_own_change = chat_id not in stale_cards.bystanders
            await self._draw_and_deliver(partial(refresh, has_own_change=has_own_change))
        return await self._database.run(
            partial(_finish_invalidations, stale=stale_cards, now=self._clock())
        )

    async def _draw_and_deliver(self, work: Callable[[Session], CardDelivery | None]) -> bool:
        """Deliver the card that `work` draws, and say whether there was one."""
        try:
            delivery = await self._database.run(work)
        except TRANSIENT:
            raise
        except Exception as error:  # noqa: BLE001 - one bad card must not hold up the others
            log_error("redraw", error)
            return False
        if delivery is not None:
            self._card_sender.deliver(delivery)
        return delivery is not None

    # -- recovery -----------------------------------------------------------------------------

    async def delete_old_rows(self) -> None:
        """Delete the updates, letters, replies and guests that are past their retention."""
        for delete in (
            inbox.delete_old_updates,
            outbox.delete_old_letters,
            browser_replies.delete_old_replies,
            delete_old_guests,
        ):
            await self._database.run(partial(delete, now=self._clock()))

    async def recover_abandoned_work(self) -> None:
        """Resume the cards, leases and updates that a crash or another process left."""
        await self._database.run_in_thread(self._liveness.hold_lock)
        await self._database.run(self._recover_from_crashes)
        for delivery in await self._database.run(self._claim_undelivered_cards):
            self._card_sender.deliver(delivery)
        for lane in await self._database.run(inbox.list_pending_lanes):
            if not self._lanes.is_running(lane):
                self._lanes.schedule_backlog(lane)

    def _recover_from_crashes(self, session: Session) -> None:
        if last_heartbeat := self._liveness.release_dead_holders(session):
            self.presence.make_up_for_crash(session, last_heartbeat)

    def _claim_undelivered_cards(self, session: Session) -> list[CardDelivery]:
        # Read the clock only now. To an earlier time, the claims of turns that ran meanwhile would
        # look like those from before a clock step, and their cards would be delivered twice.
        now = self._clock()
        claimed = cards.claim_undelivered_cards(session, now, self._holder)
        return [renewed for claim in claimed if (renewed := self._renew(session, claim, now))]

    def _renew(self, session: Session, claim: CardDelivery, now: datetime) -> CardDelivery | None:
        if cards.is_drawn_today(session.get_one(Card, claim.chat_id), now):
            return claim
        try:
            with session.begin_nested():
                return self._dispatcher.redrawer.renew_delivery(session, claim, now)
        except TRANSIENT:
            raise
        except Exception as error:  # noqa: BLE001 - one bad card must not hold up the others
            log_error("redraw", error)
            return None

    # -- redrawing all active cards -----------------------------------------------------------

    async def start_new_day(self) -> None:
        """Once each local day, redraw the cards, since they say how many days are left."""
        now = self._clock()
        await self._align_sheets(now)
        if self._day == get_local_date(now):
            return
        self._day = get_local_date(now)
        await self._record_bot_account()
        await self._database.run(recheck_calls)
        is_forced = self._is_forced
        self._is_forced = False
        self._start_redrawing(self._redraw_for_new_day(skips_todays=not is_forced))

    async def _align_sheets(self, now: datetime) -> None:
        """Once a day, match sheets to memberships, which begin and end on dates set earlier."""
        if self._aligned_on == get_local_date(now):
            return
        for cluster_id in await self._database.look(list_scoring_clusters):
            try:
                await self._database.run(partial(align_sheets, cluster_id=cluster_id, now=now))
            except TRANSIENT:
                raise
            except Exception as error:  # noqa: BLE001 - one cluster must not hold up the others
                log_error("membership", error)
        self._aligned_on = get_local_date(now)

    async def _record_bot_account(self) -> None:
        """Record the Telegram bot's id: people who knew another bot cannot be reached by it."""
        if account := self._dispatcher.channel.account:
            await self._database.run(
                partial(record_bot_account, account=account, now=self._clock())
            )

    def force_daily_redraw(self) -> None:
        """Have the cards redrawn as on a new day, as after the demo's clock was moved."""
        self._day = None
        self._is_forced = True

    def _start_redrawing(self, work: Coroutine[None, None, None]) -> None:
        task = asyncio.create_task(work)
        self._redraws.add(task)
        task.add_done_callback(self._redraws.discard)

    async def _redraw_for_new_day(self, *, skips_todays: bool) -> None:
        """Redraw the cards that may differ today; after a restart, those still left."""
        await self._redraw_all(
            partial(_list_aging_chats, now=self._clock()),
            partial(self._redraw_for_today, skips_todays=skips_todays),
        )

    async def _redraw_all(
        self, list_chats: Callable[[Session], list[int]], redraw: Callable[..., CardDelivery | None]
    ) -> None:
        """Redraw cards, slowly enough to leave room for people's requests."""
        try:
            async with self._round:
                for number, chat_id in enumerate(await self._database.run(list_chats)):
                    changed = await self._draw_and_deliver(partial(redraw, chat_id=chat_id))
                    if changed or number >= AT_ONCE:
                        await asyncio.sleep(ROUND_PAUSE)
        except TRANSIENT as error:
            self._day = None  # the day's round is begun again
            log_error("round", error)

    def _redraw_for_today(
        self, session: Session, chat_id: int, *, skips_todays: bool
    ) -> CardDelivery | None:
        """Redraw a card; if it is unchanged, work out whether the next days can be skipped."""
        now = self._clock()
        card = session.get(Card, chat_id, with_for_update=True)
        if card is None or is_reply(card.screen):
            return None
        if cards.is_drawn_today(card, now):
            if skips_todays:
                return None
            # Unlike a new day's redraw, this one keeps the notice.
            return self._dispatcher.redrawer.refresh_card(
                session, chat_id, now, has_own_change=True
            )

        delivery = self._dispatcher.redrawer.redraw_card(session, chat_id, now)
        if delivery is None:
            trial = session.begin_nested()
            days = (now + MEANWHILE, now + AHEAD)
            changes = any(
                self._dispatcher.redrawer.redraw_card(session, chat_id, day) for day in days
            )
            trial.rollback()
            if not changes:
                card.holds_until = get_local_date(now + AHEAD)
        return delivery

    async def wait_until_idle(self) -> None:
        """Wait until background redrawing has finished."""
        while self._redraws:
            redraws = set(self._redraws)
            await asyncio.gather(*redraws, return_exceptions=True)
            # Gathering finished tasks lets no callback run that would do this.
            self._redraws -= redraws

    async def stop(self) -> None:
        """Cancel background redrawing."""
        for task in self._redraws:
            task.cancel()
        await self.wait_until_idle()


def _find_stale_with_lease(session: Session, holder: str, now: datetime) -> cards.StaleCards | None:
    stale_cards = cards.find_stale_cards(session, now)
    if stale_cards is None or not take_lease(session, REDRAWING, holder, now):
        return None
    return cards.mark_home_cards_stale_for_votes(session, stale_cards)


def _finish_invalidations(session: Session, stale: cards.StaleCards, now: datetime) -> int:
    """Pass invalidations on to alarms, calls and groups' vote cards, and delete them."""
    for cluster_id in list_clusters_to_recheck(stale.marks):
        recheck_reminders(session, cluster_id, now)
    recheck_cluster_calls(session, list_topic_ids(stale.marks, make_cluster_topic))
    postponed = stale.postponed | requeue_vote_cards(session, stale.marks, now)
    return cards.delete_invalidations(session, replace(stale, postponed=postponed))


def _select_active_chats(since: datetime) -> SelectOfScalar[int]:
    return select(Card.chat_id).where(
        col(Card.dead).is_(False),
        col(Card.drawn_at) > since,
        col(Card.message_id).is_not(None),
    )


def _list_aging_chats(session: Session, now: datetime) -> list[int]:
    """List the chats whose card may look different today."""
    day = get_local_date(now)
    holds = col(Card.holds_until)
    # A date beyond what is ever looked ahead was set before the clock stepped back.
    due = or_(holds.is_(None), holds <= day, holds > day + AHEAD)
    return list(session.exec(_select_active_chats(now - EACH_DAY).where(due)).all())
