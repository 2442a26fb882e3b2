"""Talks in the cluster's group: linking, the pinned status card, what a group never learns."""

import pytest

from bot.playground.telegram.user_actions import migrate_to_supergroup, press_button, set_member
from bot.sending.group_letters import follow_group
from models.people.tables import Cluster
from models.shared.messaging_tables import Card
from tests.bot.group_helpers import LINK, Group, linked
from tests.databases import OTHER_CLUSTER
from tests.meetings.meetings import TITLE, Gathering
from tests.scoring.periods.board_helpers import POINTS, everybody_submits
from tests.scoring.sheets.sheet_helpers import at_item
from tests.scoring.sheets.submission_helpers import SUBMIT, submits, to_check
from tests.voting.sessions import SessionDriver

SECRETS = ("Hải quan", "Cụm thi đua số 10", "Thanh Hóa", "Tổng kết")


def chat_of_cluster(stage, code="cum-10-thanh-hoa"):
    return stage.rows(Cluster, code=code)[0].group_chat_id


async def test_the_bot_greets_a_group_without_naming_anything(stage):
    head = await stage.head()
    stage.open_period()
    group = Group(stage, head)
    await stage.settle()

    assert "mời Cụm trưởng" in group.card
    assert not any(word in group.card for word in SECRETS)
    assert len(group.posts) == 1


async def test_the_head_links_the_group_and_the_card_is_pinned(either_stage):
    head, group = await linked(either_stage)

    assert "Cụm thi đua số 10" in group.card
    assert "Hiện chưa mở đợt tự chấm điểm" in group.card
    assert len(group.posts) == 1
    assert group.chat.pins[-1] == group.posts[-1].id

    await group.says(head, "/start@thidua_playground_bot")

    assert chat_of_cluster(either_stage) == group.chat.id


async def test_a_person_who_is_not_head_is_refused_by_an_alert_and_the_group_learns_nothing(stage):
    member = await stage.joins("Cục Hải quan")
    stranger = stage.stranger()
    group = Group(stage, member, stranger)
    await stage.settle()
    for phone, message in ((member, "do Cụm trưởng"), (stranger, "mã tham gia")):
        await group.press(phone)

        assert message in phone.toast
        assert phone.person.toasts[-1].show_alert
        assert not any(word in group.card for word in SECRETS)
    assert chat_of_cluster(stage) is None


async def test_linking_twice_changes_nothing(stage):
    head = await stage.head()
    group = Group(stage, head)
    await stage.settle()
    press_button(stage.world, head.person, group.chat, group.posts[-1].id, LINK)
    press_button(stage.world, head.person, group.chat, group.posts[-1].id, LINK)
    await stage.settle()

    assert chat_of_cluster(stage) == group.chat.id
    assert len(group.posts) == 1


async def test_the_status_card_follows_by_itself_and_holds_no_points(stage):
    _, group = await linked(stage)
    phone = await at_item(stage, 1)
    await stage.later(seconds=5)

    assert "0/8 đơn vị đã nộp" in group.card
    assert "⬜ Cục Hải quan" in group.card

    await phone.tap("95%")
    await to_check(phone)
    await phone.tap(SUBMIT)
    await stage.later(seconds=5)

    assert "1/8 đơn vị đã nộp" in group.card
    assert "✅ Cục Hải quan" in group.card
    assert len(group.posts) == 1
    assert not POINTS.search(group.card)


async def test_not_even_published_points_stand_in_the_group(stage):
    head, phones = await everybody_submits(stage)
    group = Group(stage, head, phones[1])
    await stage.settle()
    await group.press(head)
    await head.send("/start")
    await head.tap("Chốt tự chấm điểm")
    await head.tap("✅ Chốt")
    await head.tap("➡️ Mở bảng điểm")
    await head.tap("📂")
    await stage.later(days=9)
    for label in ("➡️ Thống nhất", "🔒", "➡️ Công bố", "📣"):
        await head.tap(label)
    await stage.later(seconds=5)

    assert "Đã công bố" in group.card
    assert not POINTS.search(group.card)
    assert "95" not in group.card


async def test_commands_in_a_group_show_its_card_and_never_somebodys_own(stage):
    phone = await submits(stage)
    _, group = await linked(stage, phone)
    await stage.later(seconds=5)
    for text in ("/start@thidua_playground_bot", "/settings@thidua_playground_bot", "92,5",
                 "/help@thidua_playground_bot"):  # fmt: skip
        await group.says(phone, text)

        assert "1/8 đơn vị đã nộp" in group.card
        assert not POINTS.search(group.card)
        assert "đ/c" not in group.card
    buttons = group.posts[-1].data["reply_markup"]["inline_keyboard"]

    assert [button.get("url") for row in buttons for button in row] == [
        "https://t.me/thidua_playground_bot?start"
    ]


async def test_a_private_button_pressed_in_a_group_is_refused(stage):
    head = await stage.head()
    stage.open_period()
    group = Group(stage, head)
    await stage.settle()
    await group.forges(head, "board.show:1")

    assert "tin nhắn riêng với bot" in head.toast
    assert not any(word in group.card for word in SECRETS)


@pytest.mark.parametrize("joins_first", [True, False])
async def test_the_card_goes_on_in_the_supergroup_that_the_group_has_become(stage, joins_first):
    _, group = await linked(stage)
    new = migrate_to_supergroup(stage.world, group.chat, joins_first=joins_first)
    await stage.settle()
    group.chat = stage.world.chats[new]
    await submits(stage)
    for _ in range(3):
        await stage.later(seconds=5)

    assert chat_of_cluster(stage) == new
    assert "1/8 đơn vị đã nộp" in group.card
    assert len(group.posts) == 1
    assert group.chat.pins == [group.posts[-1].id]
    assert [row.chat_id for row in stage.rows(Card) if row.chat_id < 0] == [new]


async def test_a_migration_that_is_reported_after_the_greeting_and_twice_pins_one_card(stage):
    _, group = await linked(stage)
    new = migrate_to_supergroup(stage.world, group.chat)
    joining, *migration = await stage.pull()
    await stage.app.accept([joining])
    await stage.app.settle()
    old_id = group.chat.id
    group.chat = stage.world.chats[new]
    assert "mời Cụm trưởng" in group.card

    await stage.app.accept(migration)
    await stage.settle()
    await stage.later(seconds=5)
    [card] = group.posts
    stage.do(lambda session: follow_group(session, old_id, new, stage.clock()))
    await submits(stage)
    await stage.later(seconds=5)

    assert group.chat.pins == [card.id]
    assert "1/8 đơn vị đã nộp" in group.card


async def test_a_group_that_removes_the_bot_is_the_clusters_no_more(stage):
    head, group = await linked(stage)
    set_member(stage.world, group.chat, stage.world.bot_id, "kicked", by=head.user_id)
    await stage.settle()

    assert chat_of_cluster(stage) is None

    await submits(stage)
    await stage.later(seconds=5)

    assert not [row for row in stage.rows(Card) if row.chat_id < 0 and not row.dead]


async def test_a_bot_that_may_not_pin_says_so_once_and_pins_when_it_is_appointed(either_stage):
    head, group = await linked(either_stage, bot_admin=False)
    await group.says(head, "/start@thidua_playground_bot")

    assert not group.chat.pins
    assert "mời người quản lý nhóm chỉ định bot" in group.card
    assert len(group.posts) == 1
    assert sum("không được phép ghim" in text for text in head.texts) == 1
    assert "admin=pin_messages" in str(head.posts[-1].data["reply_markup"])

    bot = either_stage.world.bot_id
    set_member(either_stage.world, group.chat, bot, "administrator", by=head.user_id)
    await either_stage.settle()

    assert group.chat.pins == [group.posts[-1].id]
    assert len(group.posts) == 1
    assert "chỉ định" not in group.card


async def test_in_a_group_where_only_admins_write_the_bot_waits_to_be_appointed(stage):
    head = await stage.head()
    group = Group(stage, head, bot_admin=False)
    group.chat.muted = True
    await stage.settle()

    assert not group.posts
    assert "không được viết trong nhóm" in head.text

    set_member(stage.world, group.chat, stage.world.bot_id, "administrator", by=head.user_id)
    await stage.settle()
    await group.press(head)

    assert group.chat.pins == [group.posts[-1].id]


async def test_a_restricted_bot_is_still_in_its_group(stage):
    head, group = await linked(stage)
    set_member(stage.world, group.chat, stage.world.bot_id, "restricted", by=head.user_id)
    await stage.settle()

    assert chat_of_cluster(stage) == group.chat.id

    await group.says(head, "/start@thidua_playground_bot")

    assert "không được viết trong nhóm" in head.text

    set_member(stage.world, group.chat, stage.world.bot_id, "member", by=head.user_id)
    await stage.settle()

    assert "Cụm thi đua số 10" in group.posts[-1].data["text"]


async def test_a_second_clusters_head_cannot_take_the_group(stage):
    _, group = await linked(stage)
    other = await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    group.chat.members[other.user_id] = "member"
    await group.forges(other, "group.link")

    assert "đã gắn với cụm, khối khác" in other.toast
    assert chat_of_cluster(stage, OTHER_CLUSTER) is None
    assert "Cụm thi đua số 10" in group.card


async def test_another_group_takes_over_and_the_former_one_says_nothing_more(stage):
    head, former = await linked(stage)
    stage.open_period()
    await stage.later(seconds=5)
    group = Group(stage, head)
    await stage.settle()
    await group.press(head)
    await stage.later(seconds=5)

    assert chat_of_cluster(stage) == group.chat.id
    assert "0/8 đơn vị đã nộp" in group.card
    assert not any(word in former.card for word in SECRETS)


async def test_the_group_is_told_of_a_deadline_by_day_and_reminded_of_it(either_stage):
    stage = either_stage
    _, group = await linked(stage)
    await stage.later(hours=14)
    stage.open_period(days=5)
    await stage.settle()
    await stage.later(minutes=1)

    assert len(group.posts) == 1

    await stage.later(hours=9)

    assert len(group.posts) == 2
    assert group.last.startswith("🔔 Bảng tự chấm điểm Tổng kết năm 2026")

    await stage.later(days=4, hours=8)
    await stage.later(minutes=1)

    assert sum("🔔 Bảng tự chấm điểm" in post.data["text"] for post in group.posts) == 2


async def test_news_that_the_cluster_has_switched_off_stays_off_in_telegram(stage):
    head, group = await linked(stage)
    await head.tap_data("zalo.show:1")

    assert "nhóm Telegram" in head.card

    await head.tap_data("zalo.switch:1:reminders:0")
    stage.open_period()
    Gathering(stage)
    await stage.settle()
    await stage.later(minutes=1)

    assert f"Mời họp: {TITLE}" in group.posts[1].data["text"]
    assert not any("🔔 Bảng tự chấm" in post.data["text"] for post in group.posts)


async def test_the_reminder_of_a_vote_names_its_question_and_who_is_missing(stage):
    _, group = await linked(stage)
    sitting = SessionDriver(stage)
    motion = sitting.add(title="Thông qua kế hoạch")
    sitting.open(minutes=80 * 60)
    sitting.cast_all(motion, *["yes"] * 6)
    await stage.settle()
    await stage.later(hours=79, minutes=50)
    await stage.later(minutes=1)

    assert len(group.posts) == 3
    assert group.last.startswith("🗳 Thông qua kế hoạch")
    assert "Chưa bỏ phiếu (2)" in group.last
