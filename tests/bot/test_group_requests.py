"""Whatever is addressed to the bot in a group is answered there, or in its writer's own chat."""

from random import Random

import pytest

from bot.playground.server import serve
from bot.playground.telegram.state import DEFAULT_TOKEN, World
from bot.telegram.channel import make_bot
from bot.telegram.service import set_commands
from bot.turns.group_requests import read_question, read_request
from models.announcements.tables import AnnouncementUnit
from models.people.rules.zalo_posts import GroupQuestion
from tests.bot.group_helpers import Group, linked
from tests.reminders.reminding_helpers import until
from tests.voting.sessions import SessionDriver

BOT = "@thidua_playground_bot"
IN_TOPIC = {"message_thread_id": 7, "is_topic_message": True}


@pytest.mark.parametrize(
    ("text", "question"),
    [
        ("cho em hỏi hạn nộp là hôm nào", GroupQuestion.DUE),
        ("don vi nao chua nop", GroupQuestion.DUE),
        ("/hannop", GroupQuestion.DUE),
        ("/deadline", GroupQuestion.DUE),
        ("/language", GroupQuestion.PERSONAL),
        ("hội nghị họp ở đâu", GroupQuestion.MEETINGS),
        ("ai chưa bỏ phiếu", GroupQuestion.VOTES),
        ("kết quả", GroupQuestion.RESULTS),
        ("/ketqua", GroupQuestion.RESULTS),
        ("/help", GroupQuestion.HELP),
        ("/poll Họp ngày 11/12?", GroupQuestion.NEW_VOTE),
        ("/BieuQuyet", GroupQuestion.NEW_VOTE),
        ("mở biểu quyết: có đồng ý họp không", GroupQuestion.NEW_VOTE),
        ("cho anh em biểu quyết phương án 2", GroupQuestion.NEW_VOTE),
        ("Xây dựng nhất trí", GroupQuestion.CHOICE),
        ("tôi chọn Sầm Sơn", GroupQuestion.CHOICE),
        ("tôi không đồng ý với điểm mục I.2", GroupQuestion.PERSONAL),
        ("đơn vị tôi đã nộp chưa", GroupQuestion.PERSONAL),
        ("8h mai nhắc tôi hạn nộp", GroupQuestion.PERSONAL),
        ("hạn nộp khi nào và điểm của tôi bao nhiêu", GroupQuestion.PERSONAL),
        ("/remind 8h mai gửi báo cáo", GroupQuestion.PERSONAL),
        ("", GroupQuestion.UNKNOWN),
    ],
)
def test_a_mention_is_classified(text, question):
    assert read_question(text, is_mention=True) is question


@pytest.mark.parametrize(
    ("text", "question"),
    [
        ("Tôi muốn tạo một cuộc bình chọn", GroupQuestion.NEW_VOTE),
        ("bieu quyet: hop ngay mai?", GroupQuestion.NEW_VOTE),
        ("Đồng ý", GroupQuestion.CHOICE),
        ("Chưa mở biểu quyết", None),
        ("Khi nào họp?", None),
        ("9h mai nhắc tôi gửi báo cáo", None),
    ],
)
def test_overheard_talk_counts_only_if_it_opens_or_casts_a_vote(text, question):
    assert read_request(text) is question


def test_any_text_is_classified():
    rng = Random(7)  # noqa: S311 - the same words each time
    words = ["/", "mở biểu quyết", "/help", "đồng ý", "\n", "?", "<b>", "18/12", "👍", "nhắc", " "]
    texts = [" ".join(rng.choices(words, k=rng.choice([1, 2, 5, 200]))) for _ in range(60)]

    assert {read_question(text, is_mention=True) for text in texts} <= set(GroupQuestion)


async def test_reminders_are_set_in_the_writers_own_chat(stage):
    member = await stage.joins("Hải quan")
    head, group = await linked(stage, member)
    stage.open_period()
    await stage.settle()
    await group.says(member, f"{BOT} 9h mai nhắc tôi gửi báo cáo")

    assert "Sẽ nhắc đồng chí lúc 09:00 thứ Ba 10/11" in member.card
    assert "tin nhắn riêng" in group.last

    await group.says(member, "/remind 8h mai gửi báo cáo")
    await group.says(head, f"{BOT} 9h mai nhắc cả nhóm mang dấu")

    assert "Sẽ nhắc đồng chí lúc 08:00 thứ Ba 10/11" in member.card
    assert "Gửi đến: các đơn vị" in head.card
    assert [post for post in group.posts if "mang dấu" in post.data["text"]] == []

    await head.tap("Hẹn nhắc")
    await until(stage, 10, 9, 1)
    await stage.later(minutes=1)

    assert len(stage.rows(AnnouncementUnit)) == 8
    assert sum("Kính nhắc: mang dấu" in text for text in member.texts) == 1


async def test_a_bot_that_is_no_admin_hears_replies_but_no_mention_and_says_so(stage):
    head, group = await linked(stage, bot_admin=False)
    count = len(group.posts)
    await group.says(head, f"{BOT} khi nào họp")
    await group.says(head, "ok", reply_to=group.posts[-1].id)

    assert len(group.posts) == count

    await group.says(head, "khi nào họp", reply_to=group.posts[-1].id)

    assert "Chưa có giấy mời họp" in group.last

    await group.says(head, "/help")

    assert "trả lời một tin của bot" in group.last
    assert "gõ @" not in group.last


async def test_each_topic_of_a_forum_gets_its_own_answer(stage):
    head, group = await linked(stage)
    await group.gets(head, "/ketqua", **IN_TOPIC)
    await stage.later(seconds=2)
    await group.says(head, "/ketqua")
    await stage.later(seconds=2)

    assert [post.data.get("message_thread_id") for post in group.posts[1:]] == [7, None]


async def test_only_the_vote_that_was_requested_in_a_topic_is_posted_there(stage):
    head, group = await linked(stage)
    SessionDriver(stage)  # all units join
    await group.gets(head, "/bieuquyet Góp quỹ cụm?", **IN_TOPIC)
    await head.tap("Mở biểu quyết")
    await stage.later(minutes=1)
    await head.send("/bieuquyet Đi tham quan?")
    await head.tap("Mở biểu quyết")
    await stage.later(minutes=1)

    requested, unrelated = (post.data for post in group.posts if "group.vote" in str(post.data))
    assert "Góp quỹ cụm" in requested["text"]
    assert requested["message_thread_id"] == 7
    assert "message_thread_id" not in unrelated


@pytest.mark.parametrize("refusal", ["message thread not found", "TOPIC_CLOSED"])
async def test_a_post_for_a_topic_that_is_gone_still_reaches_the_group(stage, refusal):
    head, group = await linked(stage)
    stage.world.faults.order(
        {"method": "sendMessage", "times": 1, "error_code": 400, "description": refusal}
    )
    await group.gets(head, "/ketqua", **IN_TOPIC)

    assert "Chưa có kết quả" in group.last
    assert "message_thread_id" not in group.posts[-1].data


async def test_an_anonymous_admin_gets_public_answers_and_is_taken_for_nobody(stage):
    head, group = await linked(stage)
    private = list(head.texts)
    await group.gets(head, "/ketqua", sender_chat=group.chat.to_json())

    assert "Chưa có kết quả" in group.last

    await group.gets(head, "/bieuquyet Họp ngày 9/12?", sender_chat=group.chat.to_json())

    assert "việc này trong tin nhắn riêng" in group.last
    assert head.texts == private


async def test_a_group_that_is_not_linked_is_only_offered_the_link(stage):
    head = await stage.head()
    stage.open_period()
    group = Group(stage, head)
    await stage.settle()
    offer = group.last
    await group.gets(head, f"{BOT} điểm của tôi", **IN_TOPIC)

    assert (group.last, group.posts[-1].data["message_thread_id"]) == (offer, 7)


async def test_groups_have_the_command_menu():
    world = World()
    async with serve(world) as url, make_bot(DEFAULT_TOKEN, url) as bot:
        await set_commands(bot)
    menu = world.profile.list_commands(-1, private=False, language="vi")

    assert {"bieuquyet", "ketqua"} <= {command["command"] for command in menu}
