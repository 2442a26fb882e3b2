"""Telegram as it is: its errors as kinds of trouble, what it asks of a webhook, its bad days."""

import asyncio

import pytest
from telegram import Bot
from telegram import error as of_telegram

from bot.commands.startup_checks import require_usable_webhook_url
from bot.config import TELEGRAM
from bot.jobs.receiver_lease import UNRIVALLED
from bot.network.outbound_proxy import find_proxy
from bot.network.web_server import bind_socket
from bot.playground.server import serve
from bot.playground.telegram.state import DEFAULT_TOKEN, World
from bot.playground.telegram.update_queue import WebhookSettings
from bot.playground.telegram.user_actions import send_user_text
from bot.sending import channel
from bot.system.refusals import WebhookUnusable
from bot.telegram import service
from bot.telegram.channel import make_bot, translate_errors
from bot.telegram.interface import Callbacks, TokenUnknownError, WebhookEndpoint
from bot.telegram.receiver import Poller
from bot.telegram.service import Connection
from bot.timing.clock import read_system_clock
from bot.turns.events import parse_event
from tests.inprocess import InProcess


async def report_nowhere(*_args):
    pass


@pytest.mark.parametrize(
    ("error", "kind"),
    [
        (of_telegram.RetryAfter(7), channel.RateLimited),
        (of_telegram.ChatMigrated(-100), channel.ChatMoved),
        (of_telegram.Forbidden("bot was blocked by the user"), channel.ChatUnreachable),
        (of_telegram.BadRequest("Chat not found"), channel.ChatUnreachable),
        (of_telegram.BadRequest("Message to edit not found"), channel.MessageNotFound),
        (
            of_telegram.BadRequest(
                'Failed to send message #1 with the error message "USER_IS_BLOCKED"'
            ),
            channel.ChatUnreachable,
        ),
        (of_telegram.BadRequest("Message can't be edited"), channel.MessageNotFound),
        (of_telegram.BadRequest("Message_id_invalid"), channel.MessageNotFound),
        (
            of_telegram.BadRequest("Not enough rights to manage pinned messages in the chat"),
            channel.PermissionDenied,
        ),
        (of_telegram.BadRequest("Chat_write_forbidden"), channel.PermissionDenied),
        (of_telegram.BadRequest("Topic_closed"), channel.PermissionDenied),
        (of_telegram.BadRequest("Have no rights to send a message"), channel.PermissionDenied),
        (of_telegram.BadRequest("Can't parse entities"), channel.MessageRejected),
        (of_telegram.TimedOut(), channel.ChannelUnavailable),
        (of_telegram.InvalidToken(), channel.ChannelError),
    ],
)
def test_each_telegram_error_maps_to_one_channel_error(error, kind):
    with pytest.raises(channel.ChannelError) as trouble, translate_errors():
        raise error

    assert type(trouble.value) is kind


def test_an_edit_that_changes_nothing_is_no_error():
    with translate_errors():
        raise of_telegram.BadRequest("Message is not modified: same content")


def test_a_channel_error_carries_its_details():
    with pytest.raises(channel.RateLimited) as waiting, translate_errors():
        raise of_telegram.RetryAfter(7)
    with pytest.raises(channel.ChatMoved) as moved, translate_errors():
        raise of_telegram.ChatMigrated(-100)

    assert (waiting.value.seconds, moved.value.chat) == (7.0, -100)


@pytest.mark.parametrize(
    ("before", "after", "kind"),
    [
        ({"status": "member"}, {"status": "restricted", "is_member": True}, "rights"),
        ({"status": "restricted", "is_member": True}, {"status": "administrator"}, "rights"),
        ({"status": "restricted", "is_member": True}, {"status": "kicked"}, "removed"),
        ({"status": "member"}, {"status": "restricted", "is_member": False}, "removed"),
        ({"status": "restricted", "is_member": False}, {"status": "member"}, "added"),
    ],
)
def test_a_restricted_member_is_in_the_group_if_telegram_says_so(before, after, kind):
    change = {
        "chat": {"id": -7, "type": "supergroup"},
        "from": {"id": 1, "first_name": "An"},
        "old_chat_member": before,
        "new_chat_member": after,
    }

    assert parse_event({"my_chat_member": change}).kind == kind


@pytest.mark.parametrize(
    "url",
    ["http://bot.example.vn", "https://bot.example.vn:9000", "bot.example.vn", "https://x:port"],
)
def test_a_webhook_that_telegram_would_refuse_is_refused_before_any_work(url):
    with pytest.raises(WebhookUnusable):
        require_usable_webhook_url(url, TELEGRAM)

    require_usable_webhook_url("https://bot.example.vn", TELEGRAM)


async def test_telegram_is_reached_through_the_proxy_that_the_environment_names(monkeypatch):
    asked = []

    async def refuse(reader, writer):
        asked.append(await reader.readline())
        writer.write(b"HTTP/1.1 403 No\r\nContent-Length: 0\r\n\r\n")
        writer.close()

    server = await asyncio.start_server(refuse, "127.0.0.1", 0)
    for name in ("HTTPS_PROXY", "https_proxy", "NO_PROXY", "no_proxy"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("ALL_PROXY", f"127.0.0.1:{server.sockets[0].getsockname()[1]}")
    bot = make_bot(DEFAULT_TOKEN, "https://telegram.invalid")
    async with server:
        with pytest.raises(channel.ChannelUnavailable), translate_errors():
            await bot.initialize()
        await bot.shutdown()

    assert asked == [b"CONNECT telegram.invalid:443 HTTP/1.1\r\n"]
    assert find_proxy("http://127.0.0.1:8081") is None
    monkeypatch.setenv("NO_PROXY", "telegram.invalid")
    assert find_proxy("https://telegram.invalid") is None


async def test_at_the_start_telegram_is_not_asked_sooner_than_it_allows(monkeypatch):
    pauses = []

    async def pause(_stop, seconds):
        pauses.append(seconds)

    monkeypatch.setattr(service, "sleep_unless_stopped", pause)
    world = World()
    world.faults.order({"method": "getMe", "retry_after": 8, "times": 1})
    async with serve(world) as url:
        bot = make_bot(DEFAULT_TOKEN, url)
        assert await service.initialise_with_retries(bot, asyncio.Event())
        await bot.shutdown()

    assert pauses == [8]


async def test_a_webhook_that_another_program_sets_is_deleted_again(monkeypatch):
    monkeypatch.setattr("bot.telegram.receiver.LONGEST_PAUSE", 0)
    world, taken = World(), asyncio.Queue()
    person = world.get_person(world.add_person("An"))
    world.updates.delivery.outage = "no such host"
    world.updates.set_webhook(WebhookSettings("https://other.example/hook"))
    send_user_text(world, person, world.get_chat(person), "/start")
    bot = Bot(DEFAULT_TOKEN, request=InProcess(world), get_updates_request=InProcess(world))
    polling = asyncio.create_task(Poller(bot, taken.put, lambda: None).run())
    [update] = await asyncio.wait_for(taken.get(), 60)
    polling.cancel()
    await asyncio.wait([polling])

    assert update["message"]["text"] == "/start"


async def check_webhook(bot, callbacks, stop):
    await service.TelegramSource(bot, "", callbacks, stop).check()


@pytest.mark.parametrize("receive", [service.poll_updates, check_webhook])
async def test_with_a_revoked_token_the_bot_is_not_ready(stage, receive):
    stop, app = asyncio.Event(), stage.app

    def on_token(valid):
        app.note_token_validity(valid)
        stop.set()

    assert await app.is_ready()
    async with serve(World(tokens=["777:new"])) as url, asyncio.timeout(60):
        bot = make_bot(DEFAULT_TOKEN, url)
        with pytest.raises(TokenUnknownError):
            await service.initialise_bot(bot)
        await receive(
            bot,
            Callbacks(
                app.accept,
                app.note_telegram_answer,
                app.is_ready,
                app.use_telegram,
                on_token,
                on_receiving=report_nowhere,
                clock=read_system_clock,
                lease=UNRIVALLED,
            ),
            stop,
        )
        await bot.shutdown()

    assert not await app.is_ready()
    app.note_token_validity(valid=True)
    assert await app.is_ready()


async def test_a_bad_moment_at_the_start_is_outlasted_and_the_first_update_finds_us(monkeypatch):
    monkeypatch.setattr(service, "RETRY_SECONDS", 0.05)
    world, stop, taken = World(), asyncio.Event(), []
    person = world.get_person(world.add_person("An"))

    async def accept(raws):
        taken.extend(raws)
        stop.set()

    async def is_ready():
        return True

    callbacks = Callbacks(
        accept,
        lambda: None,
        is_ready,
        lambda _: None,
        on_token=lambda _valid: None,
        on_receiving=report_nowhere,
        clock=read_system_clock,
        lease=UNRIVALLED,
    )
    async with serve(world) as url:
        for fault in (
            {"method": "getMe", "drop": "before"},
            {"method": "getMe", "error_code": 502},
            {"method": "setWebhook", "retry_after": 1},
            {"method": "setWebhook", "error_code": 502},
        ):
            world.faults.order({**fault, "times": 1})
        send_user_text(world, person, world.get_chat(person), "/start")
        connection = Connection(make_bot(DEFAULT_TOKEN, url))
        await connection.greet_first(callbacks)
        listener = bind_socket("127.0.0.1:0")
        hook = WebhookEndpoint(f"http://127.0.0.1:{listener.getsockname()[1]}", listener)
        async with asyncio.timeout(60):
            await connection.listen(callbacks, stop, hook)
        await connection.close()
    told = [row for row in world.calls.rows if row["method"] == "getMe"]
    codes = [row["error_code"] for row in world.calls.rows if row["method"] == "setWebhook"]

    assert [update["message"]["text"] for update in taken] == ["/start"]
    assert codes == [429, 502, None]
    assert [answer["error_code"] for answer in told] == [0, 502, None]
