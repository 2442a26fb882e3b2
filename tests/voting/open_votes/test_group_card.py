"""A vote in a Telegram group: asking there, and pressing its card."""

from random import Random

import pytest
from sqlalchemy import update

from bot.playground.telegram.user_actions import migrate_to_supergroup, press_button
from bot.sending.group_letters import requeue_vote_cards
from models.people.tables import Cluster, Role
from models.shared.messaging_tables import Letter, LetterState
from models.shared.topic_names import make_turnout_topic
from models.voting.rules.motion import VotingForm
from models.voting.tables import Elector, Envelope, Motion, MotionState, OpenVote
from tests.bot.group_helpers import Group, linked, list_buttons
from tests.databases import OTHER_CLUSTER
from tests.secrecy import town
from tests.voting.sessions import SessionDriver

QUESTION = "Họp tổng kết ngày 18/12?"
MARKS = {"Đồng ý": ["yes"], "Không đồng ý": ["no"], "Không có ý kiến": ["abstain"]}
BOT = "@thidua_playground_bot"
OPEN = "Mở biểu quyết"
NOT_COUNTED = "Lần bấm này không được tính."

pytestmark = pytest.mark.telegram


async def gather_cluster(stage, size):
    """Return a new cluster's linked group and its leaders' phones, the head's first."""
    phones = [stage.stranger(f"Giám đốc {number}") for number in range(size)]
    stage.do(lambda session: town.settle(session, "k3", size, stage.clock(), phones[0].user_id))
    for phone in phones:
        await phone.send("/start")
    group = Group(stage, *phones)
    await stage.settle()
    await group.press(phones[0])
    return group, phones


async def open_named_vote(stage):
    sitting = SessionDriver(stage)
    motion = sitting.add(form=VotingForm.OPEN, title=QUESTION)
    sitting.open()
    await stage.settle()
    return sitting, motion


async def test_a_press_in_an_english_group_stores_the_units_vote(stage):
    voter = await stage.joins("Hải quan")
    _, group = await linked(stage, voter)
    stage.do(lambda session: session.execute(update(Cluster).values(locale="en")))
    await open_named_vote(stage)

    await group.press(voter, "Agree")
    assert [vote.marks for vote in stage.rows(OpenVote)] == [["yes"]]


async def test_ten_units_decide_in_thirteen_acts_and_two_posts(stage):
    group, phones = await gather_cluster(stage, 10)
    head, first_update = phones[0], stage.offset
    await group.says(head, f"/bieuquyet {QUESTION}")
    await head.tap(OPEN)
    for phone in phones[:9]:
        await group.press(phone, "Đồng ý")
    await stage.later(seconds=5)

    assert phones[1].toast == "Đã ghi cho k3-u01: Đồng ý. Muốn đổi, bấm lựa chọn khác."
    assert "9/10 đơn vị\nChưa bỏ phiếu (1): k3-u09" in group.last
    assert group.last.lower().count("đồng ý") == 1  # only in what it takes to pass

    await group.press(phones[9], "Không đồng ý")
    await stage.later(seconds=5)
    await head.tap("Kiểm phiếu")
    await stage.later(seconds=5)
    await stage.later(hours=5)
    _, call, result = group.posts

    assert stage.offset - first_update == 13
    assert f"{QUESTION}\nThông qua: 9/10 đồng ý, 1 không đồng ý." in result.data["text"]
    assert call.data["text"].endswith("Nhận phiếu đến 16:00 ngày 10/11/2026.\n\nĐã kết thúc")
    assert list_buttons(call) == []


async def test_thirty_units_count_once_with_their_last_choice_whatever_arrives(either_stage):
    stage, rng = either_stage, Random(65)  # noqa: S311 - the same order each time
    group, phones = await gather_cluster(stage, 30)
    await group.says(phones[0], f"/poll {QUESTION}")
    await phones[0].tap(OPEN)
    call, first_call = group.posts[-1], stage.world.calls.count
    presses = [rng.sample(list(MARKS), 2) for _ in phones]
    for phone, labels in zip(phones, presses, strict=True):
        for label in labels:
            press_button(stage.world, phone.person, group.chat, call.id, label)
    updates = await stage.pull() * 2
    rng.shuffle(updates)
    for second in range(12):
        arriving = updates[second::12]
        if second == 3:  # the process dies with these acknowledged, and not yet handled
            await stage.app.lanes.stop()
            await stage.app.accept(arriving)
            await stage.restart()
        else:
            await stage.app.accept(arriving)
        await stage.later(seconds=1)
    await stage.later(seconds=5)
    calls = stage.world.calls.list_after(first_call)
    to_group = [row for row in calls if int(row["params"].get("chat_id", 0)) == group.chat.id]

    assert [vote.marks for vote in stage.rows(OpenVote)] == [MARKS[last] for _, last in presses]
    assert [len(phone.person.toasts) for phone in phones[1:]] == [2] * 29
    assert any("đến chậm" in phone.toast for phone in phones)
    assert "30/30" in group.last
    assert {row["method"] for row in to_group} == {"editMessageText"}
    assert len(to_group) <= 17 * 20 // 60, "twenty a minute"


async def test_presses_without_the_right_count_nothing_and_say_why(stage):
    voter, colleague = await stage.joins("Hải quan"), await stage.joins("Hải quan", Role.OFFICER)
    stranger, other_head = stage.stranger(), await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    _, group = await linked(stage, voter, colleague, stranger, other_head)
    elsewhere = Group(stage, other_head, voter)
    await stage.settle()
    await elsewhere.press(other_head)
    _, motion = await open_named_vote(stage)
    agree = list_buttons(group.posts[-1])[0]["callback_data"]
    for place, phone, payload, why in (
        (group, stranger, agree, "mã tham gia"),
        (group, colleague, agree, "Người bỏ phiếu của đơn vị là"),
        (group, other_head, agree, "danh sách"),
        (elsewhere, voter, agree, "Nhóm này không gắn"),
        (group, voter, f"group.vote:{motion}:00000000:0", "không còn hiệu lực"),
        (group, voter, f"{agree[:-1]}3", "không còn hiệu lực"),
    ):
        await place.forges(phone, payload)

        assert phone.toast.startswith(NOT_COUNTED)
        assert why in phone.toast
        assert phone.person.toasts[-1].show_alert
    assert stage.rows(OpenVote) == []
    assert (len(group.posts), len(elsewhere.posts)) == (2, 1)

    await voter.tap_data(f"ballot.show:{motion}")
    await group.press(voter, "Không đồng ý")

    assert "không đồng ý" in voter.card.lower(), "her private ballot has become the receipt"

    stage.clock.advance(stage.rows(Motion)[0].closes_at - stage.clock())
    await group.forges(voter, agree)

    assert voter.toast.startswith(NOT_COUNTED)
    assert [vote.marks for vote in stage.rows(OpenVote)] == [["no"]]


async def test_a_group_that_is_linked_during_a_vote_gets_its_card(stage):
    await stage.head()
    await open_named_vote(stage)
    head, group = await linked(stage)
    await group.press(head, "Đồng ý")

    assert [vote.marks for vote in stage.rows(OpenVote)] == [["yes"]]


async def test_an_open_votes_card_follows_the_group_into_a_supergroup(stage):
    head, group = await linked(stage)
    await open_named_vote(stage)
    group.chat = stage.world.chats[migrate_to_supergroup(stage.world, group.chat)]
    await stage.later(seconds=5)
    (call,) = (post for post in group.posts if len(list_buttons(post)) == len(MARKS))
    press_button(stage.world, head.person, group.chat, call.id, "Đồng ý")
    await stage.settle()

    assert [vote.marks for vote in stage.rows(OpenVote)] == [["yes"]]


async def test_a_members_bare_command_opens_her_ballot_and_words_in_the_group_cast_nothing(stage):
    member = await stage.joins("Hải quan")
    head, group = await linked(stage, member)
    SessionDriver(stage)
    await group.says(head, "/bieuquyet Họp ở đâu?\nSầm Sơn\nPù Luông")
    await group.says(head, f"{BOT} {OPEN}")

    assert stage.rows(Motion, state=MotionState.OPEN) == [], "her private button was not pressed"

    await group.says(head, "/bieuquyet Họp ở đâu?\nSầm Sơn\nPù Luông")
    await head.tap(OPEN)
    await group.says(member, f"{BOT} Sầm Sơn")

    assert "không tính là phiếu" in group.last
    assert stage.rows(OpenVote) == []

    await group.says(member, "/bieuquyet")

    assert "Họp ở đâu?" in member.card


async def test_whoever_votes_for_two_units_is_sent_to_the_private_chat(stage):
    head, group = await linked(stage)
    sitting, motion = await open_named_vote(stage)
    person = stage.do(lambda session: sitting.actor(session, "Cục Thuế").person_id)
    key = motion, sitting.unit("Kho bạc")
    stage.do(lambda session: session.get_one(Elector, key).sqlmodel_update({"person_id": person}))
    await group.press(head, "Đồng ý")

    assert "nhiều đơn vị" in head.toast
    assert stage.rows(OpenVote) == []


async def test_a_secret_votes_card_leads_to_the_private_ballot_and_takes_no_press(stage):
    stranger = stage.stranger()
    head, group = await linked(stage, stranger)
    sitting = SessionDriver(stage)
    motion = sitting.add(title=QUESTION)
    sitting.open()
    await stage.settle()
    (link,) = list_buttons(group.posts[-1])
    for phone in (head, stranger):
        await phone.send(f"/start {link['url'].partition('start=')[2]}")
    await group.forges(head, f"group.vote:{motion}:{sitting.motion(motion).manifest_hash[:8]}:0")

    assert QUESTION in head.card
    assert "Không đồng ý" in head.buttons
    assert QUESTION not in stranger.card
    assert "tin nhắn riêng" in head.toast
    assert stage.rows(Envelope) == []


async def test_a_sentence_with_options_is_previewed_whatever_the_private_chat_asked(stage):
    member = await stage.joins("Hải quan")
    head, group = await linked(stage, member)
    SessionDriver(stage)
    await group.says(member, f"/vote {QUESTION}")

    assert "nhắn riêng" in group.last
    assert "Cục Thuế" in member.card

    await head.tap_data("settings.name")
    await group.says(head, "@thidua_playground_bot mở biểu quyết: Họp ở đâu?\nSầm Sơn\nPù Luông")
    await head.tap(OPEN)
    await group.press(member, "2. Pù Luông")

    assert "2. Pù Luông" in member.toast
    assert stage.rows(OpenVote)[0].marks == [stage.rows(Motion)[0].options[1]["key"]]


async def test_the_bot_answers_commands_and_typed_choices_and_keeps_out_of_other_talk(stage):
    head, group = await linked(stage)
    for text in ("Đồng ý", "Khi nào họp?", "/poll@other_bot Ăn trưa?"):
        await group.says(head, text)

    assert len(group.posts) == 1

    await stage.later(minutes=1)
    sitting, motion = await open_named_vote(stage)
    await group.says(head, "Đồng ý")

    assert "không tính là phiếu" in group.last

    sitting.cast_all(motion, *["yes"] * 8)
    sitting.close_early(motion)
    await stage.settle()
    await group.says(head, "/help")

    assert "/bieuquyet" in group.last

    await group.says(head, "/ketqua")

    assert group.last == f"📊 {QUESTION}\nThông qua: 8/8 đồng ý."


async def test_a_card_under_way_is_edited_later(stage):
    await linked(stage)
    _, motion = await open_named_vote(stage)
    topic, (call,) = make_turnout_topic(motion), stage.rows(Letter, kind="ballot-opened")

    def requeue(**values):
        stage.do(lambda session: session.get_one(Letter, call.id).sqlmodel_update(values))
        return stage.do(lambda session: requeue_vote_cards(session, [topic], stage.clock()))

    assert requeue(state=LetterState.WAITING, held_until=stage.clock()) == {topic}
    assert requeue(state=LetterState.SENT, held_until=None) == set()
    assert stage.rows(Letter, id=call.id)[0].state is LetterState.WAITING


@pytest.mark.in_ci
async def test_the_pointer_to_the_preview_gives_way_to_the_call(either_stage):
    head, group = await linked(either_stage)
    SessionDriver(either_stage)
    await group.says(head, f"{BOT} cho anh em biểu quyết họp ở đâu: Hạ Long, Sầm Sơn hay Cửa Lò")

    assert "nhắn riêng" in group.last

    await head.tap(OPEN)

    assert len(group.posts) == 2
    assert "3. Cửa Lò" in group.last
    assert "nhiều phiếu nhất được chọn. Phải có ít nhất 6/8 đơn vị bỏ phiếu." in group.last

    await group.says(head, f"{BOT} Sầm Sơn")

    assert "không tính là phiếu" in group.last


async def test_guessed_commands_are_served_privately_but_not_to_a_stranger(stage):
    stranger = stage.stranger()
    head, group = await linked(stage, stranger)
    await open_named_vote(stage)
    for command in ("/huy", "/bophieukin Góp quỹ?", "/chot", "/binhchon Góp quỹ?", "/kiemphieu"):
        await group.says(head, command)
        assert (command.partition(" ")[2] or QUESTION) in head.card, command
    await group.says(stranger, "/huy")

    assert stranger.texts == []
    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.OPEN]


async def test_each_open_vote_names_its_own_missing_units(stage):
    head, group = await linked(stage)
    sitting, motion = await open_named_vote(stage)
    sitting.open(sitting.add())
    sitting.cast(motion, "Kho bạc", "yes")
    await stage.settle()
    await group.says(head, "/ketqua")

    assert "1/8 đơn vị\nChưa bỏ phiếu (7)" in group.last
    assert "0/8 đơn vị\nChưa bỏ phiếu (8)" in group.last
