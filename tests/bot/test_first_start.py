"""What the bot says before any cluster exists."""

from handlers.toolkit.advertised import ADVERTISED
from tests.stage import Stage
from tests.zalo.platforms import Chat
from tests.zalo.zalo_chat_helpers import start


async def test_the_owner_is_told_where_the_set_up_link_is(empty_url):
    stage = Stage(empty_url, "")
    await stage.begin()
    owner, chat = stage.stranger(), Chat(await start(stage), "owner")
    replies = set()
    for text in (*(f"/{command.en}" for command in ADVERTISED), "/vote Họp?", "/xyz", "xin chào"):
        await owner.send(text)
        replies.add(owner.card)
    await chat.send("/vote")
    await stage.end()

    assert replies == {chat.last}
    assert "Bot chưa có cụm nào" in chat.last


async def test_once_a_cluster_exists_a_stranger_is_asked_for_her_code(stage):
    stranger = stage.stranger()
    await stranger.send("/start")

    assert "mã tham gia" in stranger.card
    assert "Bot chưa có cụm nào" not in stranger.card
