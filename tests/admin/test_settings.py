"""Settings are tried before they are saved; the environment wins; secrets are not shown."""

import asyncio
import re
from types import SimpleNamespace

import httpx
import pytest

from bot.config import Config
from bot.playground.mail_server import LocalMailServer
from bot.playground.zalo.bot_platform import BotPlatform
from bot.settings.stored_settings import GROUPS, locate_group, read_groups
from bot.timing.clock import read_system_clock
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import Account, AddressKind, NotificationAddress
from tests.admin.clerk import Clerk, served
from tests.bench import programs
from tests.kills.nursery import Forked
from tests.page.server.serving_helpers import said

PASSWORD = "very-secret-7"
MAIL = {"smtp_host": "127.0.0.1", "smtp_security": "none", "smtp_sender": "thidua@tinh.example"}


async def save(admin, group, **values):
    await admin.open(f"/cai-dat/{group}")
    await admin.press("Thử và lưu", **values)


async def test_mail_is_saved_only_once_it_works_and_its_password_is_never_shown(admin):
    config = admin.stage.config
    async with LocalMailServer(read_system_clock, "thidua", PASSWORD).listen() as port:
        mail = MAIL | {"smtp_port": str(port), "smtp_user": "thidua"}
        await save(admin, "mail", **mail, smtp_password=f"{PASSWORD}x")
        assert "Chưa lưu" in admin.words
        assert PASSWORD not in admin.answer.text
        assert read_groups(config.keys_dir) == {}

        await admin.press("Thử và lưu", smtp_password=PASSWORD)
        assert "Đã lưu" in admin.words
        assert PASSWORD not in admin.answer.text + (await admin.open("/cai-dat/mail")).text
        await admin.press("Thử thông số đã lưu")
        assert "Thông số đúng" in admin.words

        await admin.press("Thử và lưu")  # the stored password is not used for typed settings
        assert "Chưa lưu" in admin.words

    assert config.with_stored().smtp_password.get_secret_value() == PASSWORD
    assert locate_group(config.keys_dir, "mail").stat().st_mode & 0o077 == 0
    await admin.press("Xóa thông số")
    assert config.with_stored().smtp_host == ""


@pytest.mark.parametrize(
    ("group", "values", "field"),
    [
        ("address", {"public_url": "thidua.example"}, "Địa chỉ truy cập"),
        ("address", {"public_url": "https://thidua.example/path"}, "Địa chỉ truy cập"),
        ("mail", MAIL | {"smtp_port": "70000"}, "Cổng"),
        ("mail", MAIL | {"smtp_sender": "a@b.example\nBcc: c@d.example"}, "Địa chỉ người gửi"),
        ("telegram", {"telegram_token": ""}, "Mã bot"),
    ],
)
async def test_an_ill_formed_setting_is_named(admin, group, values, field):
    await save(admin, group, **values)

    assert f"kiểm tra lại ô “{field}" in admin.words
    assert read_groups(admin.stage.config.keys_dir) == {}


async def test_the_address_is_tried_and_invitations_link_to_it(admin):
    await save(admin, "address", public_url=admin.url)
    assert "Đã kết nối được" in admin.words

    silent = f"https://127.0.0.1:{programs.free_port()}"
    await save(admin, "address", public_url=silent)
    assert "Chưa lưu. Địa chỉ chưa dùng được" in admin.words
    await admin.press("vẫn lưu")
    await admin.create()
    codes = await admin.invite()

    assert f"{silent}/vao#{codes[0]}" in admin.words
    assert "chỉ mở được trên máy này" in admin.words


async def test_a_zalo_bot_is_asked_who_it_is(admin, monkeypatch):
    transport = httpx.ASGITransport(BotPlatform(admin.stage.clock, "17:good").app)

    def imitated(config, *_):
        token = config.zalo_bot_token.get_secret_value()
        return {AddressKind.ZALO_BOT: ZaloBot(token, "http://zalo", transport)}

    monkeypatch.setattr("bot.admin.connection_checks.create_notifiers", imitated)
    for token, words in (("17:bad", "Chưa lưu"), ("17:good", "Đã lưu")):
        await save(admin, "zalo-bot", zalo_bot_token=token)
        assert words in admin.words


async def test_the_secrets_of_an_official_account_are_not_taken_from_the_browser(admin):
    await admin.post("/cai-dat/zalo-oa", do="save", **dict.fromkeys(GROUPS["zalo-oa"], "1"))

    assert "chỉ sửa được trên máy chủ" in admin.words
    assert read_groups(admin.stage.config.keys_dir) == {}


@pytest.mark.parametrize("may", [True, False])
async def test_signing_in_by_mail_is_offered_only_where_it_works(stage, may):
    member = await stage.joins("Kho bạc")
    [account] = stage.rows(Account)
    bell = NotificationAddress(
        person_id=account.person_id, kind=AddressKind.MAIL, address="lan@tinh.example"
    )
    stage.do(lambda session: session.add(bell))
    stage.app.dispatcher.mail_signs_in = may

    await member.tap_data("bells.show")

    assert any("Đăng nhập bằng thư" in label for label in member.buttons) == may


async def test_the_environment_decides_a_whole_group(stage, tmp_path):
    path = locate_group(tmp_path / "keys", "mail")
    path.parent.mkdir(parents=True)
    stored = str(dict.fromkeys(GROUPS["mail"], "") | MAIL | {"smtp_user": "x"}).replace("'", '"')
    path.write_text(stored)
    locate_group(tmp_path / "keys", "address").write_text("damaged")

    async with served(stage, tmp_path, **MAIL) as url:
        admin = await Clerk(stage, url).sign_in()
        await admin.post("/cai-dat/mail", do="off")

    assert "chỉ sửa được trên máy chủ" in admin.words
    assert stage.config.with_stored().smtp_user == ""
    assert Config(_env_file=None).resolve_paths(tmp_path).with_stored().smtp_user == "x"


async def test_the_running_program_takes_settings_up_and_outlives_a_revoked_token(tmp_path):
    ground, telegram = programs.playground(tmp_path, Forked)
    port, stage = programs.free_port(), SimpleNamespace(wires=[])
    program = Forked(
        tmp_path, "bot", "-m", "bot", "--home", str(tmp_path), "run",
        WEB_LISTEN=f"127.0.0.1:{port}", TELEGRAM_API_URL=telegram,
    )  # fmt: skip
    admin = Clerk(stage, f"http://127.0.0.1:{port}")
    admin.wire.headers["Connection"] = "close"  # unlike a browser, it would not try again
    try:
        await asyncio.to_thread(programs.wait_for, port, "/live", program, 90)
        await admin.enter(re.search(r"http\S+#\w+", (tmp_path / "bot.log").read_text())[0])
        await save(admin, "telegram", telegram_token="wrong")
        assert "Chưa lưu" in admin.words
        await save(admin, "telegram", telegram_token=programs.TOKEN)
        await said(program, "polling as @")

        async with LocalMailServer(read_system_clock).listen() as mail:
            await save(admin, "mail", **MAIL, smtp_port=str(mail))
        locate_group(tmp_path / "keys", "telegram").write_text('{"telegram_token": "revoked"}')
        await said(program, "does not know the token")

        assert "Thư điện tử Chưa kiểm chứng" in (await admin.open("/cai-dat") and admin.words)
        # Whoever chose the mail server could read sign-in codes, so none are sent through it.
        assert (await admin.wire.post("/mat", data={"address": "a@b.example"})).status_code == 404
    finally:
        await admin.wire.aclose()
        program.stop()
        ground.kill()

    assert program.process.returncode == 0
    assert programs.TOKEN not in (tmp_path / "bot.log").read_text()


async def test_mail_counts_as_connected_once_the_code_of_a_trial_mail_is_typed(admin):
    server = LocalMailServer(read_system_clock)
    async with server.listen() as port:
        await save(admin, "mail", **MAIL, smtp_port=str(port))
        assert "Chưa kiểm chứng" in admin.words

        await admin.press("Gửi thư thử", address="no address")
        assert server.arrivals == []

        await admin.press("Gửi thư thử", address="an@tinh.example")
        await admin.press("Xác nhận mã", code="x")
        assert "Chưa kiểm chứng" in admin.words

        await admin.press("Xác nhận mã", code=server.arrivals[0].subject[-6:])
        assert "Đã thông hai chiều" in admin.words
        await admin.open("/cai-dat")
        assert "Đã thông hai chiều" in admin.words

        await save(admin, "mail", **MAIL, smtp_port=str(port))
        assert "Chưa kiểm chứng" in admin.words


async def test_a_local_address_asks_for_a_contact_that_apple_accepts(stage, tmp_path):
    async with served(stage, tmp_path, public_url="https://thidua.tinh.internal") as url:
        admin = await Clerk(stage, url).sign_in()
        for contact, is_saved in (("it", False), ("it@tinh.local", False), ("it@tinh.vn", True)):
            await save(admin, "contact", push_contact=contact)
            assert ("Đã lưu" in admin.words) is is_saved
            await admin.open("/cai-dat")
            assert ("iPhone" in admin.words) is not is_saved

    assert stage.config.with_stored().choose_push_contact() == "it@tinh.vn"
