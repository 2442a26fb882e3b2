"""Zalo's monthly quota loses nothing that a member sends, and strangers cannot use it up."""

from datetime import timedelta
from functools import partial

import pytest

from bot.commands.doctor import examine_quota
from bot.zalo.quota import Quota
from models.people.actions.channels.zalo_plan import list_reported_limits
from models.shared.channel_status import NEARLY_SPENT
from tests.admin.clerk import Clerk, served
from tests.stage import MONDAY
from tests.zalo.platforms import TOKEN, Chat, Group
from tests.zalo.quota_helpers import WARNING, read_count, set_count
from tests.zalo.vote_helpers import call_vote, list_votes, seat_voter
from tests.zalo.zalo_chat_helpers import answered, at_first_item, join_without_page, notified, start


@pytest.mark.parametrize(("sent", "receipts"), [(2400, 1), (3000, 0)])
async def test_a_vote_is_stored_even_if_its_receipt_cannot_leave(stage, sent, receipts):
    voter, sitting = await seat_voter(stage)
    motion = await call_vote(sitting)
    set_count(stage, voter.platform, sent)
    await voter.send("P2")

    assert list_votes(stage) == {motion: ["no"]}
    assert read_count(stage) == sent + receipts


@pytest.mark.parametrize("sent", [2400, 3000])
async def test_answers_are_stored_however_many_messages_were_sent(stage, sent):
    chat = await at_first_item(stage)
    set_count(stage, chat.platform, sent)
    await chat.send("I.1.1=95")
    await chat.send("I.1.3=95")

    assert list(answered(stage)) == ["I.1.1", "I.1.3"]


async def test_the_head_is_warned_at_four_fifths_once_in_each_month(either_stage):
    stage = either_stage
    head, member = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    warnings = []
    for days, sent in ((0, 2390), (0, 2399), (1, 2500), (21, 2399)):
        await stage.later(days=days)
        set_count(stage, head.platform, sent)
        await member.send("menu")
        await notified(stage)
        warnings.append(head.transcript().count(WARNING))

    assert warnings == [0, 1, 1, 2]
    assert WARNING not in member.transcript()


async def test_a_head_who_joins_after_the_warning_gets_it_too(stage):
    (member,) = await join_without_page(stage, "Kho bạc")
    set_count(stage, member.platform, 2500)
    await member.send("menu")
    head = await member.zalo.accept_invitation(stage.code_for("Cục Thuế"), "head")
    await notified(stage)

    assert head.transcript().count(WARNING) == 1
    assert stage.do(partial(list_reported_limits, since=MONDAY - timedelta(days=1))) == [
        NEARLY_SPENT
    ]


@pytest.mark.parametrize(
    ("sent", "is_warned", "is_left"), [(2399, False, True), (2400, True, True), (3000, True, False)]
)
async def test_the_administrator_sees_the_count(stage, tmp_path, sent, is_warned, is_left):
    set_count(stage, (await start(stage)).platform, sent)
    finding = stage.do(partial(examine_quota, Quota(), stage.clock()))
    async with served(stage, tmp_path, zalo_bot_token=TOKEN) as url:
        admin = await Clerk(stage, url).sign_in()

    assert f"{sent}/3000" in admin.words
    assert (WARNING in admin.words) is is_warned
    assert str(sent) in finding.said
    assert (finding.good, finding.is_open) == (is_left, is_warned and is_left)


@pytest.mark.parametrize(("sent", "replies"), [(0, 4), (30, 2), (32, 0)])
async def test_strangers_get_a_tenth_and_none_of_the_last_fifth(stage, sent, replies):
    stage.quota = Quota(monthly=40)
    zalo = await start(stage)
    set_count(stage, zalo.platform, sent)
    for number, text in enumerate(["chào", "K7M2-9QXA", "kiểm tra kết nối"] * 2):
        await Chat(zalo, f"stranger {number}").send(text)
        await Group(zalo, f"group {number}").ask("chào")

    assert read_count(stage) == sent + replies

    newcomer = await zalo.accept_invitation(stage.code_for("Kho bạc"), "lan")

    assert "MENU" in await newcomer.send("menu")
