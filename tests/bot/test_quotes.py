"""In Telegram a reply answers what it quotes; forwards, edits and finished cards do nothing."""

import pytest

from bot.playground.telegram.update_builder import queue_message_update
from bot.playground.telegram.user_actions import send_user_text
from bot.turns.events import strip_quoted_messages
from models.reminders.requested import OWN_REMINDER
from models.scoring.tables import Entry
from models.shared.messaging_tables import Card, Letter
from models.voting.tables import Motion, OpenVote
from tests.bot.group_helpers import linked
from tests.scoring.sheets.filled_tables import open_own_table

pytestmark = pytest.mark.telegram
FORWARDED = {"forward_origin": {"type": "hidden_user", "sender_user_name": "Lan", "date": 1}}


async def call_to_vote(stage, voter, question):
    """Open a vote; return its id and that of the message which calls the voter."""
    head = await stage.head()
    await head.send(f"/bieuquyet {question}")
    if "Việc khác" in head.card:  # a review is under way
        await head.tap("Việc khác")
    await head.tap("Mở")
    await head.tap("Vẫn mở")
    await stage.later(minutes=5)
    calls = stage.rows(Letter, kind="ballot-open", chat_id=voter.user_id)
    return stage.rows(Motion)[-1].id, calls[-1].message_id


async def reply(phone, message_id, text):
    send_user_text(phone.stage.world, phone.person, phone.chat, text, message_id)
    await phone.stage.settle()


async def send_as(phone, kind, text, **fields):
    """Send a text in an update of this kind, with further fields of Telegram's."""
    stage = phone.stage
    send_user_text(stage.world, phone.person, phone.chat, text)
    (raw,) = await stage.pull()
    await stage.app.accept([{"update_id": raw["update_id"], kind: raw["message"] | fields}])
    await stage.settle()


async def open_item(stage):
    sheet_id = open_own_table(stage).sheet_of("Hải quan")
    unit = await stage.joins("Hải quan")
    await unit.tap_data(f"sheet.item:{sheet_id}:4")
    return unit


def map_votes(stage):
    return {vote.motion_id: vote.marks for vote in stage.rows(OpenVote)}


async def test_a_reply_answers_the_ballot_that_it_quotes(either_stage):
    stage = either_stage
    voter = await stage.joins("Hải quan")
    first, first_call = await call_to_vote(stage, voter, "Họp ở Huế?")
    second, second_call = await call_to_vote(stage, voter, "Mua quà?")
    await reply(voter, first_call, "Đồng ý")

    assert map_votes(stage) == {first: ["yes"]}
    assert "Họp ở Huế?" in voter.card

    await reply(voter, second_call, "Không đồng ý")

    assert map_votes(stage) == {first: ["yes"], second: ["no"]}


async def test_only_a_reply_to_the_open_item_answers_it(stage):
    unit = await open_item(stage)
    item = unit.card_id
    motion, call = await call_to_vote(stage, unit, "Họp ở Huế?")
    await reply(unit, item, "8")
    await reply(unit, call, "không")
    assert "Họp ở Huế?" in unit.card
    assert map_votes(stage) == {}

    await unit.tap("Xác nhận: Không đồng ý")

    assert [entry.code for entry in stage.rows(Entry)] == ["II.1"]
    assert map_votes(stage) == {motion: ["no"]}


async def test_a_finished_ballot_takes_no_text_and_passes_none_to_the_next(stage):
    voter = await open_item(stage)
    first, call = await call_to_vote(stage, voter, "Họp ở Huế?")
    await reply(voter, call, "Không đồng ý")
    await stage.later(days=5)
    await stage.later(hours=1)
    await voter.tap_data(f"ballot.show:{first}")
    await voter.send("nộp")

    assert "đã kết thúc" not in voter.card
    assert stage.rows(Card, chat_id=voter.user_id)[0].route.startswith("sheet.")

    await call_to_vote(stage, voter, "Mua quà?")
    await reply(voter, call, "Đồng ý")

    assert "Chưa ghi nhận gì" in voter.card
    assert map_votes(stage) == {first: ["no"]}


async def test_a_forwarded_choice_is_only_proposed(stage):
    voter = await stage.joins("Hải quan")
    motion, _ = await call_to_vote(stage, voter, "Họp ở Huế?")
    for text in ("Không đồng ý", "Không đồng ý", "xác nhận"):
        await send_as(voter, "message", text, **FORWARDED)

    assert map_votes(stage) == {}

    await voter.tap("Xác nhận")

    assert map_votes(stage) == {motion: ["no"]}


@pytest.mark.parametrize("text", ["8", "II.1=8", "9h mai nhắc tôi họp", "/remind 9h mai họp"])
async def test_a_text_that_is_stored_at_once_is_not_when_forwarded(stage, text):
    unit = await open_item(stage)
    item = stage.rows(Card, chat_id=unit.user_id)[0].route
    await send_as(unit, "message", text, **FORWARDED)

    assert [*stage.rows(Entry), *stage.rows(Letter, kind=OWN_REMINDER)] == []

    await unit.tap_data(item)
    await unit.send(text)

    assert len([*stage.rows(Entry), *stage.rows(Letter, kind=OWN_REMINDER)]) == 1


async def test_an_edit_gets_one_sentence_and_its_words_are_not_kept(stage):
    unit = await open_item(stage)
    await send_as(unit, "edited_message", "8")

    assert "Bot không đọc tin đã sửa" in unit.card
    assert not stage.rows(Entry)
    assert strip_quoted_messages({"edited_message": {"message_id": 3, "text": "Đồng ý"}}) == {
        "edited_message": {"message_id": 3}
    }


async def test_a_file_in_reply_to_the_bot_in_the_group_is_said_to_be_unread(stage):
    head, group = await linked(stage)
    document = {"file_id": "1", "file_unique_id": "1", "file_name": "tu-cham.docx"}
    message = {"document": document, "reply_to_message": group.posts[-1].data}
    post = stage.world.post(group.chat, head.user_id, message)
    queue_message_update(stage.world, group.chat, post)
    await stage.settle()

    assert "không đọc tệp gửi trong nhóm" in group.last


async def test_a_late_press_is_refused_on_its_own_ballot(stage):
    voter = await stage.joins("Hải quan")
    _, call = await call_to_vote(stage, voter, "Họp ở Huế?")
    press = voter.data("Không đồng ý")
    await stage.later(days=5)
    await stage.later(hours=1)
    second, _ = await call_to_vote(stage, voter, "Mua quà?")
    await voter.send("Đồng ý")
    await voter.tap_data(press, call)

    assert "Họp ở Huế?" in voter.card
    assert map_votes(stage) == {second: ["yes"]}
