"""Set-up asks how members will come, and the invitations lead there."""

from io import BytesIO

import httpx
import pytest
import segno
from pypdf import PdfReader
from telegram import Bot

from bot.commands.invitation_files import load_page_url_and_bot_name
from bot.config import Config
from bot.playground.telegram.state import World
from bot.playground.zalo.bot_platform import BotPlatform
from bot.telegram.bot_name import note_bot_name
from bot.zalo.zalo_bot import ZaloBot
from handlers.people.invitation_files import WaysIn
from models.people.tables import AddressKind
from tests.admin.clerk import CODE, Clerk, served
from tests.admin.clusters_helpers import set_up
from tests.inprocess import InProcess
from tests.stage import MONDAY
from tests.zalo.zalo_chat_helpers import start

TOKEN = "1783405:a-token-of-the-usual-length"
PUBLIC = "https://thidua.example.vn"


def create_imitated_bot(config, *_):
    transport = httpx.ASGITransport(BotPlatform(lambda: MONDAY, TOKEN).app)
    token = config.zalo_bot_token.get_secret_value()
    return {AddressKind.ZALO_BOT: ZaloBot(token, "http://zalo", transport)}


async def test_a_token_is_enough_and_invitations_lead_to_its_bot(stage, tmp_path, monkeypatch):
    monkeypatch.setattr("bot.admin.connection_checks.create_notifiers", create_imitated_bot)
    zalo = await start(stage)
    async with served(stage, tmp_path) as url:
        admin = await Clerk(stage, url).sign_in()
        await set_up(admin)
        await admin.open(f"/cum/{CODE}")
        await admin.press("Tiếp theo: Cách tham gia")
        assert "Telegram đang bị chặn" in admin.words

        await admin.press("Bot Zalo")
        await admin.press("Thử và lưu", zalo_bot_token=f"Token của bạn: {TOKEN}. Hãy giữ kín.")
        await admin.press("Tiếp tục")
        await admin.press("Mời các đại diện")
        texts = admin.words
        slips = PdfReader(BytesIO((await admin.press("Phiếu có mã QR")).content))

    printed = slips.pages[0].extract_text()
    assert texts.count(zalo.ours.contact) == 3
    assert printed.count("Quét bằng Zalo") == 3
    assert "127.0.0.1" not in texts + printed
    assert "thiếu liên kết" not in texts


async def test_invitations_say_when_the_bot_has_not_answered(stage, tmp_path):
    async with served(stage, tmp_path, zalo_bot_token=TOKEN) as url:
        admin = await Clerk(stage, url).sign_in()
        await admin.create()
        await admin.invite()

    assert "thiếu liên kết" in admin.words
    assert "http" not in admin.words


def test_the_command_line_asks_zalo_for_its_link(monkeypatch):
    monkeypatch.setattr("bot.commands.invitation_files.create_notifiers", create_imitated_bot)
    known, refused = (
        load_page_url_and_bot_name(Config(_env_file=None, zalo_bot_token=token), object())
        for token in (TOKEN, "17:revoked")
    )

    assert (known.page, known.zalo.rpartition("/")[0]) == ("", "https://zalo.me")
    assert refused == WaysIn(page="", bot_name="", zalo="")


@pytest.fixture
def telegram(monkeypatch):
    """An imitated Telegram, which every bot that the program creates will call."""
    world = World(tokens=[TOKEN], bot_username="river_bot")

    def make_bot(token, _api_url):
        return Bot(token, request=InProcess(world), get_updates_request=InProcess(world))

    monkeypatch.setattr("bot.telegram.channel.make_bot", make_bot)
    return world


@pytest.fixture
def telegram_config(tmp_path):
    return Config(_env_file=None, telegram_token=TOKEN, files_dir=tmp_path)


@pytest.mark.usefixtures("telegram")
def test_the_command_line_asks_telegram_for_the_bots_name(telegram_config, capsys):
    assert load_page_url_and_bot_name(telegram_config, database=None) == WaysIn(
        "", "river_bot", zalo=""
    )
    assert "Telegram does not answer" not in capsys.readouterr().err


def test_the_command_line_warns_if_telegram_does_not_answer(telegram, telegram_config, capsys):
    telegram.faults.order({"method": "getMe", "error_code": 502})

    assert load_page_url_and_bot_name(telegram_config, database=None) == WaysIn(
        page="", bot_name="", zalo=""
    )
    assert "Telegram does not answer" in capsys.readouterr().err


@pytest.mark.usefixtures("telegram")
def test_a_noted_name_spares_the_question_to_telegram(telegram_config):
    note_bot_name(telegram_config, "noted_bot")

    assert load_page_url_and_bot_name(telegram_config, database=None) == WaysIn(
        "", "noted_bot", zalo=""
    )


async def test_a_saved_address_has_a_qr_code_and_a_warning(admin):
    qr = segno.make_qr(PUBLIC, error="m").svg_inline(light="white", omitsize=True)
    await admin.open("/cai-dat/address")
    assert "tailscale funnel --bg 8080" in admin.words
    assert "phải đăng nhập lại" not in admin.words
    assert admin.tree.xpath("//figure") == []

    await admin.post("/cai-dat/address", do="force", public_url=PUBLIC)
    assert qr in admin.answer.text
    assert "phải đăng nhập lại" in admin.words

    await admin.create()
    codes = await admin.invite()
    assert f"{PUBLIC}/vao#{codes[0]}" in admin.words
    assert "trên máy này" not in admin.words
