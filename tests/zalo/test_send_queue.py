"""Everything leaves for Zalo through one paced queue, which a 429 pauses for seconds."""

import asyncio
from datetime import timedelta
from functools import partial

import httpx
import pytest

from bot.sending.cards import HOLD
from bot.sending.channel import RateLimited
from bot.sending.paced_queue import PacedQueue, Urgency
from bot.zalo.quota import PAUSES, Quota, count_sent, find_pause, record_accepted
from bot.zalo.sender import ZaloSender
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import AddressKind
from tests.notifications.mail_helpers import opens_a_period
from tests.voting.room import SparseSitting
from tests.zalo.platforms import Chat, Group
from tests.zalo.simulated_time_helpers import run_in_simulated_time
from tests.zalo.vote_helpers import call_vote
from tests.zalo.zalo_chat_helpers import start

BOT, GAP = AddressKind.ZALO_BOT, 0.25


def send_together(urgencies):
    """Return when each of these simultaneous calls starts; None if it is told to come again."""

    async def call(queue, urgency):
        try:
            await queue.wait_for_turn(urgency, GAP)
        except RateLimited:
            return None
        return asyncio.get_running_loop().time()

    async def call_all():
        queue = PacedQueue()
        return await asyncio.gather(*(call(queue, urgency) for urgency in urgencies))

    return run_in_simulated_time(call_all())


def test_calls_are_spaced_and_receipts_overtake_replies_which_overtake_the_rest():
    unasked, reply, receipt = Urgency.UNASKED, Urgency.REPLY, Urgency.RECEIPT
    starts = send_together([unasked, unasked, reply, receipt, reply, receipt])

    assert [moment / GAP for moment in starts] == [0, 5, 3, 1, 4, 2]


def test_no_card_waits_until_it_could_be_claimed_again():
    starts = send_together([Urgency.REPLY] * 200 + [Urgency.RECEIPT])

    assert starts[-2:] == [None, GAP]
    assert max(filter(None, starts)) < HOLD.total_seconds() / 2


@pytest.mark.parametrize("refused_together", [1, 8])
def test_refusals_at_one_time_make_one_pause_which_only_time_ends(flat, refused_together):
    def refuse():
        back_off = partial(Quota().back_off, kind=BOT, now=flat.clock())
        return {flat.do(back_off).seconds for _ in range(refused_together)}

    assert refuse() == {5}

    flat.clock.advance(timedelta(seconds=5))

    assert refuse() == {20}

    flat.do(partial(record_accepted, kind=BOT, now=flat.clock()))  # it was under way

    assert flat.do(partial(find_pause, kind=BOT, now=flat.clock())).seconds == 20

    flat.clock.advance(timedelta(seconds=20))

    assert refuse() == {5}


async def test_a_strangers_reply_waits_out_the_pause(stage, monkeypatch):
    async def let_pass(seconds):
        stage.clock.advance(timedelta(seconds=seconds))

    monkeypatch.setattr("bot.turns.connection_trial.sleep", let_pass)
    chat, began = Chat(await start(stage), "lan"), stage.clock()
    chat.platform.busy = 1

    assert "nhắn riêng mã" in await chat.send("chào")
    assert chat.messages[-1].at - began == timedelta(seconds=5)
    assert stage.do(partial(count_sent, kind=BOT, now=stage.clock())) == 1


async def test_every_message_takes_its_turn_with_the_urgency_of_its_kind(stage, monkeypatch):
    turns, wait_for_turn = [], PacedQueue.wait_for_turn

    async def note_turn(queue, urgency, gap):
        assert queue is zalo.ours.queue
        turns.append(urgency)
        await wait_for_turn(queue, urgency, gap)

    monkeypatch.setattr(PacedQueue, "wait_for_turn", note_turn)
    zalo = await start(stage)
    await Chat(zalo, "stranger").send("chào")
    chat, group = await zalo.accept_invitation(stage.code_for("Kho bạc"), "lan"), Group(zalo)

    assert turns == [Urgency.REPLY] * 3

    await group.link(await stage.head())
    await opens_a_period(stage)
    await group.wait(minutes=11)
    await call_vote(SparseSitting(stage))

    assert len(group.posts) > 1
    assert set(turns[3:]) == {Urgency.UNASKED}

    await chat.send("P1")

    assert "đã ghi phiếu" in chat.last
    assert turns[-1] is Urgency.RECEIPT
    assert len(turns) == sum(not arrival.mine for arrival in zalo.platform.arrivals)


async def test_a_429_as_html_pauses_the_queue_but_never_spends_the_quota(stage):
    busy = httpx.MockTransport(lambda _: httpx.Response(429, html="Too many requests"))
    bot = ZaloBot("1:a", "http://zalo", busy)
    sender = ZaloSender(BOT, bot, stage.database, stage.clock, Quota())
    pauses = []
    for _ in range(len(PAUSES) + 1):
        with pytest.raises(RateLimited):
            await sender.write("lan", "Chào", ())
        pauses.append(stage.do(partial(find_pause, kind=BOT, now=stage.clock())))
        stage.clock.advance(max(PAUSES))
    await bot.stop()

    assert set(pauses) == {timedelta(seconds=5)}
