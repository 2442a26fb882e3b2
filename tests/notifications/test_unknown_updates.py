"""An update of unknown shape is logged by its outline, and the doctor warns of it."""

import json
from functools import partial

import pytest

from bot.commands.doctor import _examine_channel
from bot.serving.serve import make_callbacks
from models.people.tables import AddressKind
from tests.zalo.platforms import Chat
from tests.zalo.zalo_chat_helpers import start

WORDS = "private words"


async def list_warnings(stage, channel):
    await stage.app.traffic.store()
    findings = stage.do(partial(_examine_channel, channel, channel))
    return [finding.is_open for finding in findings if "unknown shape" in finding.what]


@pytest.mark.parametrize(
    ("kind", "field"),
    [
        (AddressKind.ZALO_BOT, "chat"),
        (AddressKind.ZALO_BOT, "text"),
        (AddressKind.ZALO_OA, "sender"),
    ],
)
async def test_a_renamed_field_of_zalo_is_reported(stage, caplog, kind, field):
    chat = Chat(await start(stage, kind), "lan")
    await chat.send(WORDS)
    assert await list_warnings(stage, kind.value) == []

    await chat.deliver(json.loads(json.dumps(chat.write(WORDS)).replace(f'"{field}"', '"renamed"')))

    assert await list_warnings(stage, kind.value) == [True]
    assert '"renamed"' in caplog.text
    assert WORDS not in caplog.text


async def test_an_unknown_kind_of_telegram_is_reported(stage, caplog):
    await make_callbacks(stage.app).accept([{"update_id": 7, "new_kind": {"text": WORDS}}])

    assert await list_warnings(stage, "telegram") == [True]
    assert '"new_kind": ["text"]' in caplog.text
    assert WORDS not in caplog.text
