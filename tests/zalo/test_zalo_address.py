"""The Zalo bot gets a webhook only where Zalo may reach it and nobody can forge its calls."""

import httpx
import pytest

from bot.config import Config
from bot.playground.zalo.bot_platform import BotPlatform
from bot.timing.clock import read_system_clock
from bot.wiring.notifiers import create_notifiers
from bot.zalo.service import choose_zalo_webhook, select_webhook_channels
from bot.zalo.webhook_key import load_webhook_key
from bot.zalo.zalo_bot import HOOK, ZaloBot
from models.people.tables import AddressKind

URL, TOKEN = "https://thidua.example.vn:8443", "123456:secret"


@pytest.mark.parametrize(
    ("environment", "entered", "allowed"),
    [
        ({"public_url": URL, "zalo_bot_token": TOKEN}, {}, True),
        ({"public_url": URL}, {}, True),
        ({"zalo_bot_token": TOKEN}, {"public_url": URL}, False),
        ({"public_url": URL, "zalo_bot_polling": True}, {}, False),
        ({"public_url": URL + "/thidua"}, {}, False),
        ({"public_url": "http://thidua.example.vn"}, {}, False),
        ({"public_url": "https://10.1.2.3"}, {}, False),
        ({"public_url": "https://thidua.lan"}, {}, False),
        ({}, {}, False),
    ],
)
async def test_only_the_servers_own_https_name_gets_a_webhook(environment, entered, allowed):
    config = Config(_env_file=None, **environment).with_values({"zalo_bot_token": TOKEN, **entered})

    selected = select_webhook_channels(config, dict.fromkeys(AddressKind))

    assert await choose_zalo_webhook(config) == (URL + HOOK if allowed else "")
    assert (AddressKind.ZALO_BOT in selected) is allowed
    assert AddressKind.ZALO_OA in selected


async def test_the_secret_depends_on_the_servers_key_and_the_address(tmp_path):
    async def read_secret(folder, url):
        config = Config(_env_file=None, public_url=url, zalo_bot_token=TOKEN).resolve_paths(folder)
        bot = create_notifiers(config, None, read_system_clock)[AddressKind.ZALO_BOT]
        await bot.stop()
        return bot._secret

    secret = await read_secret(tmp_path, URL)

    assert await read_secret(tmp_path, URL) == secret
    assert await read_secret(tmp_path / "another server", URL) != secret
    assert await read_secret(tmp_path, "https://other.example.vn") != secret


async def test_without_its_key_no_webhook_is_registered(tmp_path):
    platform, keys_dir = BotPlatform(read_system_clock, TOKEN), tmp_path / "a file"
    keys_dir.touch()
    transport = httpx.ASGITransport(platform.app)
    bot = ZaloBot(TOKEN, "http://zalo", transport, lambda: load_webhook_key(keys_dir, URL))

    assert await bot.register_webhook(URL + HOOK) == "its key cannot be kept in KEYS_DIR"
    assert platform.webhook == ""
    await bot.stop()
