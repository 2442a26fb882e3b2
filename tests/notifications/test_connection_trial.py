"""The operator tries what a channel really carries, and downloads a report that names nobody."""

import asyncio
import json
import re
from contextlib import asynccontextmanager
from datetime import timedelta
from functools import partial
from unittest.mock import AsyncMock

import httpx
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.admin.connection_trial import write_report
from bot.config import Config
from bot.playground.telegram.user_actions import create_group, send_user_text
from bot.playground.zalo.bot_platform import BOT_ID, BOT_NAME, BotPlatform
from bot.serving.serve import make_callbacks
from bot.zalo.incoming import Doorway
from bot.zalo.service import receive_zalo_messages
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import AddressKind
from models.shared.channel_status import Receiving, record_receiving
from models.shared.connection_trial import (
    PAUSE_SECONDS,
    TrialMessage,
    TrialStep,
    advance_trial,
    load_trial,
    read_trial_code,
    start_trial,
)
from models.shared.messaging_tables import Inbox
from tests.admin.clerk import Clerk, served
from tests.documents import sample_files
from tests.voting.sessions import SessionDriver
from tests.zalo.platforms import TOKEN, Chat
from tests.zalo.zalo_bot_helpers import sees
from tests.zalo.zalo_chat_helpers import answered, at_first_item, start

CODE = "246810"
WORDS = f"kiểm tra kết nối {CODE}"


def begin(stage, channel="zalo-bot"):
    stage.do(partial(start_trial, channel=channel, code=CODE, now=stage.clock()))


def read_results(stage, channel="zalo-bot"):
    return stage.do(partial(load_trial, channel=channel)).results


def open_vote(stage):
    sitting = SessionDriver(stage)
    sitting.add()
    sitting.open()


@asynccontextmanager
async def polled(stage):
    platform = BotPlatform(stage.clock, TOKEN)
    bot = ZaloBot(TOKEN, "http://zalo", httpx.ASGITransport(platform.app))
    bot.pause = 0.0
    stage.notifiers = {AddressKind.ZALO_BOT: bot}
    await stage.restart()
    async with receive_zalo_messages(stage.notifiers, Doorway(stage.database, stage.clock, "")):
        await sees(lambda: platform.open_polls)
        yield platform


@pytest.mark.parametrize(
    ("keeps", "burst", "pause"), [(True, "ok", "ok"), (False, "received 1", "lost")]
)
async def test_the_trial_finds_out_whether_zalo_keeps_messages(
    stage, tmp_path, monkeypatch, keeps, burst, pause
):
    pause_ends = asyncio.Event()

    async def wait_out_pause(_stop, seconds):
        assert seconds == PAUSE_SECONDS
        await pause_ends.wait()

    async def write(text, awaited, photo=b""):
        await sees(lambda: zalo.open_polls > len(zalo._waiting))
        zalo.write("Lan-77", text, photo)
        await sees(lambda: awaited in zalo.arrivals[-1].text)

    monkeypatch.setattr("bot.zalo.polls.POLL_SECONDS", (30,))  # or the pause would wait for others
    monkeypatch.setattr("bot.zalo.zalo_bot.sleep_unless_stopped", wait_out_pause)
    async with polled(stage) as zalo, served(stage, tmp_path, zalo_bot_token=TOKEN) as url:
        zalo.keeps_messages, zalo.pictures.origin = keeps, "https://f9-lan.zalocdn.example"
        zalo.groups.add("group-10")
        admin = await Clerk(stage, url).sign_in()
        await admin.open("/cai-dat/zalo-bot")
        await admin.press("Thử kết nối và báo cáo")
        await admin.press("Bắt đầu thử")
        words, code = re.search(r"(kiểm tra kết nối (\d+))", admin.words).groups()
        await admin.send_again()
        await write(words, "A. Có")
        long_text = zalo.arrivals[-2]
        await write("a", "năm tin")
        for digit in "12345":
            zalo.write("Lan-77", digit)
        await write("xong", "ảnh")
        await write("", "ba ảnh", b"photo")
        await write("xong", "Sao chép")
        await write("xong", "liên kết")
        await write("https://zalo.me/pc", f"@{BOT_NAME} {code}")
        zalo.write_in_group("group-10", "Lan-77", f"@{BOT_NAME} {code}")
        await sees(lambda: "mười giây" in zalo.arrivals[-1].text)
        await write("1", "nhắn số 2 ngay")
        zalo.write("Lan-77", "2")
        pause_ends.set()
        if not keeps:
            await write("xong", "Đã thử xong")
        await sees(lambda: "Đã thử xong" in zalo.arrivals[-1].text)
        await stage.later(seconds=5)
        await admin.press("Xem kết quả thử")
        report = (await admin.press("Tải báo cáo")).text

    ((bold_from, bold_length),) = long_text.bold
    assert long_text.text.encode("utf-16-le")[2 * bold_from :].decode("utf-16-le") == "HẾT TIN"
    assert 1850 < bold_from + bold_length <= 2000
    assert "Nhận ảnh Không được" in admin.words
    assert re.findall(r"trial, (.*)", report) == [
        "long text: ok",
        f"burst: {burst}",
        "overlapping polls: no message has met several polls",
        "photo: refused (FileUnavailable)",
        "album: skipped",
        "paste: skipped",
        "link: came empty",
        "group: ok",
        f"pause: {pause}",
    ]
    assert "receiving: polling (there is no public HTTPS name)" in report
    assert "error download: unlisted host https://*.zalocdn.example (1x" in report
    private = (TOKEN, BOT_ID, BOT_NAME, "Lan", "f9-lan", "group-10", code, str(tmp_path))
    assert [word for word in private if word in report] == []


@pytest.mark.parametrize("kind", [AddressKind.ZALO_BOT, AddressKind.ZALO_OA])
async def test_a_trials_digits_are_no_scores_after_a_restart_or_when_repeated(stage, kind):
    chat = await at_first_item(stage, kind)
    begin(stage, kind)
    await chat.send(WORDS)

    assert "chưa được xử lý" in await chat.send("nộp")

    await chat.send("B")
    await chat.zalo.restart()
    one, two = chat.write("1"), chat.write("2")
    await chat.deliver(two, one, one)
    await chat.send("Xong")
    await chat.send(photo=sample_files.photo_from_a_phone())
    await chat.send("xong")
    await chat.send("xong")
    chat.platform.previews_links = False
    await chat.send("https://zalo.me/pc")
    if kind is AddressKind.ZALO_BOT:
        await chat.send("dung")

    assert "Đã thử xong" in await chat.deliver(two)
    assert answered(stage) == {}
    assert read_results(stage, kind) == {
        "long text": "whole, but not bold",
        "burst": "received 2 1",
        "photo": "ok",
        "album": "skipped",
        "paste": "skipped",
        "link": "ok",
    }
    assert "Đã thử xong" not in await chat.send("menu")


@pytest.mark.parametrize(
    ("kind", "text_event", "photo_event"),
    [
        (AddressKind.ZALO_BOT, "message.text.received", "message.image.received"),
        (AddressKind.ZALO_OA, "user_send_text", "user_send_image"),
    ],
)
async def test_an_album_and_a_paste_are_measured_without_their_content(
    stage, kind, text_event, photo_event
):
    chat = await at_first_item(stage, kind)
    begin(stage, kind)
    for text in (WORDS, "A", "xong", "xong"):
        await chat.send(text)
    photos = [chat.write("bí mật", sample_files.picture()) for _ in range(2)]
    await chat.deliver(*photos, photos[0])
    assert "Sao chép một bảng" in await chat.send("xong")

    await chat.deliver(chat.write("1\tBí mật\t10\n2\tBí mật\t5"), chat.write("3\tBí mật\t7"))
    await chat.send("3")

    results = read_results(stage, kind)
    assert (results["album"], results["paste"]) == ("received 2 of 3", "received 2 of 3")
    assert json.loads(results["album piece 2"])["event"] == photo_event
    assert results["paste piece 1"] == (
        f'{{"event": "{text_event}", "file": false, "characters": 22, "tabs": 4, '
        '"double_spaces": 0, "line_breaks": 1}'
    )
    assert "mật" not in str(results)
    assert answered(stage) == {}


@pytest.mark.parametrize(
    ("pieces", "result"),
    [
        ([("a" * 3000, ""), ("b" * 2500, "")], "ok"),
        ([("a" * 6000, "")], "ok"),
        ([("a" * 300, "")], "too short to be split"),
        ([("a" * 3000, ""), ("", "")], "a piece came empty"),
        ([("", "picture")], "came as a picture or a file"),
    ],
)
async def test_the_report_says_how_a_paste_has_come(stage, pieces, result):
    begin(stage)
    for text, photo in ((WORDS, ""), *pieces, ("xong", "")):
        message = TrialMessage(
            writer="lan", number="", text=text, photo=photo, event_name="user 12345"
        )
        move = partial(advance_trial, channel="zalo-bot", message=message, now=stage.clock())
        stage.do(partial(move, steps=[TrialStep.PASTE]))

    config = Config(_env_file=None, zalo_bot_token=TOKEN)
    report = stage.do(partial(write_report, config=config, now=stage.clock()))

    assert f"trial, paste: {result}\n" in report
    assert report.count('"event": "unknown"') == len(pieces)


@pytest.mark.parametrize(("is_voting", "last"), [(False, "mười giây"), (True, "Đã thử xong")])
async def test_polling_is_not_paused_during_a_vote(stage, is_voting, last):
    chat = Chat(await start(stage), "operator")
    stage.do(
        lambda session: record_receiving(session, "zalo-bot", Receiving.POLLING, "", stage.clock())
    )
    if is_voting:
        open_vote(stage)
    begin(stage)
    for text in (WORDS, *["xong"] * 7):
        await chat.send(text)

    assert last in chat.last

    if not is_voting:
        open_vote(stage)

        assert "Đã thử xong" in await chat.send("1")
        assert read_results(stage)["pause"] == "skipped"


async def test_a_trial_takes_only_its_code_and_its_chat_for_half_an_hour(either_stage):
    stage = either_stage

    def is_taken(writer, text, **more):
        message, steps = (
            TrialMessage(writer=writer, number="", text=text, event_name="", **more),
            [TrialStep.BURST],
        )
        return bool(
            stage.do(
                lambda session: advance_trial(session, "zalo-bot", message, steps, stage.clock())
            )
        )

    assert not is_taken("lan", WORDS)
    begin(stage)
    assert not is_taken("lan", "kiểm tra kết nối 111111")
    assert not is_taken("lan", WORDS, group="10")
    assert is_taken("lan", WORDS)
    assert not is_taken("minh", WORDS)
    assert not is_taken("minh", "1")
    assert is_taken("lan", "1")
    stage.clock.advance(timedelta(minutes=30))
    assert not is_taken("lan", "2")


async def test_a_message_after_the_pause_proves_nothing(stage):
    begin(stage)
    for message in (
        TrialMessage(writer="lan", number="", text=WORDS, event_name=""),
        TrialMessage(
            writer="lan", number="", text="1", sent_at=1000, has_paused_polling=True, event_name=""
        ),
        TrialMessage(writer="lan", number="", text="2", sent_at=11_000, event_name=""),
    ):
        stage.do(
            partial(
                advance_trial,
                channel="zalo-bot",
                message=message,
                steps=[TrialStep.BEFORE_PAUSE],
                now=stage.clock(),
            )
        )

    assert read_results(stage) == {"pause": "not written during the pause"}


@settings(max_examples=40, derandomize=True)
@given(st.text(), st.from_regex(r"[0-9]{6}", fullmatch=True))
def test_only_the_trials_words_hold_a_code(text, code):
    assert read_trial_code(f" KIEM tra  kết nối {code}") == code
    assert read_trial_code(text + code) == ""


async def test_telegram_is_tried_with_a_button_and_a_group(stage, monkeypatch):
    phone, world = stage.stranger(), stage.world
    person, group = world.get_person(phone.user_id), create_group(world, "Cụm 10", [phone.user_id])
    await stage.settle()
    stored, accept = len(stage.rows(Inbox)), make_callbacks(stage.app).accept

    async def receive():
        await accept(await stage.pull())

    monkeypatch.setattr(stage, "settle", receive)
    begin(stage, "telegram")
    for text in (WORDS, "A", *"12345", "xong"):
        await phone.send(text)
    await phone.send_photo(sample_files.photo_from_a_phone())
    for _ in range(3):
        await phone.send_photo(sample_files.picture(), "", "album")
    for text in ("xong", "1  Thu ngân sách  10\n2  Giải ngân  5", "3  Giảm nghèo  20", "2"):
        await phone.send(text)
    await phone.tap("Bấm thử")
    send_user_text(
        world, person, world.get_chat(person, group), re.search(r"/thu.*", phone.text)[0]
    )
    await receive()

    results = read_results(stage, "telegram")
    steps = ("long text", "burst", "photo", "album", "paste", "button", "group")
    assert [results[step] for step in steps] == ["ok"] * len(steps)
    assert json.loads(results["album piece 3"])["event"] == "media_group_id photo"
    assert json.loads(results["paste piece 1"]) == {
        "event": "text",
        "file": False,
        "characters": 36,
        "tabs": 0,
        "double_spaces": 4,
        "line_breaks": 1,
    }
    assert len(stage.rows(Inbox)) == stored

    await phone.send("/start")
    await stage.app.settle()

    assert len(stage.rows(Inbox)) == stored + 1


@pytest.mark.parametrize(
    ("is_jpeg_xl", "result"), [(False, "ok"), (True, "refused (FileKindUnknown)")]
)
async def test_a_photo_is_awaited_and_inspected_like_evidence(
    stage, monkeypatch, is_jpeg_xl, result
):
    photo = b"\xff\x0a" + bytes(200) if is_jpeg_xl else sample_files.photo_from_a_phone()
    monkeypatch.setattr("bot.turns.uploads.PAUSES", (0, 0))
    monkeypatch.setattr(ZaloBot, "fetch", AsyncMock(side_effect=[b"", photo]))
    chat = Chat(await start(stage), "lan")
    begin(stage)
    for text in (WORDS, "A", "xong"):
        await chat.send(text)

    await chat.send(photo=photo)

    assert read_results(stage)["photo"] == result
