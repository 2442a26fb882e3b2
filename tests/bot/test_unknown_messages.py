"""Whatever a person sends in private gets an answer, even of a kind that the bot does not know."""

from functools import partial

import pytest

from bot.serving.serve import make_callbacks
from bot.turns.events import parse_event
from models.shared.channel_status import list_errors

SECRET = "Thu ngân sách 9,5"


def make_update(user_id, content, chat_type="private"):
    return {
        "update_id": 900_000,
        "message": {
            "message_id": 900_000,
            "date": 1_790_000_000,
            "chat": {"id": user_id, "type": chat_type},
            "from": {"id": user_id, "is_bot": False, "first_name": "An"},
            **content,
        },
    }


async def receive(stage, phone, content):
    """Return the errors of the operator's report, once a message has been served."""
    await make_callbacks(stage.app).accept([make_update(phone.user_id, content)])
    await stage.settle()
    await stage.app.traffic.store()
    return [error for error, *_ in stage.do(partial(list_errors, channel="telegram"))]


@pytest.mark.parametrize("field", ["rich_message", "some_later_kind"])
async def test_an_unknown_kind_is_answered_and_outlined_without_its_content(stage, caplog, field):
    phone = await stage.joins("Kho bạc")

    [error] = await receive(stage, phone, {field: {"blocks": [{"text": SECRET}]}})

    assert "Bot không đọc được loại tin này" in phone.text
    assert field in error.outline
    assert "9,5" not in error.outline + caplog.text


@pytest.mark.parametrize(
    "notice",
    [
        {"pinned_message": {"message_id": 3, "text": SECRET}},
        {"message_auto_delete_timer_changed": {"message_auto_delete_time": 86400}},
        {"write_access_allowed": {}},
    ],
)
async def test_a_service_notice_is_neither_answered_nor_reported(stage, notice):
    phone = await stage.joins("Kho bạc")
    texts = phone.texts

    assert await receive(stage, phone, notice) == []
    assert phone.texts == texts


def test_a_group_gets_no_answer_to_an_unknown_kind():
    assert parse_event(make_update(7, {"rich_message": {}}, "supergroup")) is None
