"""Web Push from the button to the decrypted message, against a push service on loopback."""

import json
import re
import time
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from hypothesis import given, settings
from hypothesis import strategies as st
from playwright.async_api import expect
from starlette.responses import Response

from bot.backups.database_copy import move_into
from bot.database import Database
from bot.notifications.push import BUSY_SECONDS, read_retry_after
from bot.timing.clock import read_system_clock
from models.installation_status import load_overview
from models.people.actions.signing_in import devices
from models.people.queries.push import find_application_server_key
from models.people.rules.push_endpoints import is_known_endpoint
from models.people.tables import Device, PushSubscription, Role
from tests.bot.service_clock_helpers import ahead_or_behind
from tests.browser import open_browser
from tests.notifications.push_helpers import join_with_push, pushing, report_shown, subscribe
from tests.notifications.push_service import decode, decrypt
from tests.page.browsing import PHONE, sign_in
from tests.page.visitor import Visitor
from tests.reminders.passing_on_helpers import passed_on
from tests.reminders.reminding_helpers import DUE_IN, until
from tests.stage import MONDAY

UNREACHED = "không nhận được tin nhắc"


@pytest.fixture
async def service(stage):
    async with pushing(stage) as push_service:
        yield push_service


async def open_period(stage):
    period = stage.open_period(DUE_IN)
    await stage.settle()
    await stage.later(seconds=20)
    return period


async def test_a_newcomer_is_offered_push_gets_a_trial_and_then_reminders(either_stage):
    stage = either_stage
    async with pushing(stage) as service:
        await stage.head()
        visitor = await Visitor(stage, service.url).joins("Kho bạc", role=Role.OFFICER)
        assert visitor.buttons == ["Thông báo trên máy này", "Để sau"]

        subscription = await subscribe(stage, service, visitor)
        await visitor.look("/s/bells.show")
        assert "đang gửi thông báo thử" in visitor.card
        assert "lời nhắc sẽ hiện" in subscription.messages[0]["body"]

        await report_shown(visitor, subscription)
        await visitor.look("/s/bells.show")
        assert "Máy này\nđã nhận được thông báo" in visitor.card

        await open_period(stage)
        [_, message] = subscription.messages
        assert message["title"] == "Cụm thi đua số 10"
        assert message["body"].startswith(
            "Đã mở đợt tự chấm điểm · Tổng kết năm 2026. Hạn nộp: 23:59"
        )
        await visitor.look(urlsplit(message["url"]).path)
        assert visitor.card.startswith("I.1.1 · tối đa 100 điểm")

        await report_shown(visitor, subscription)
        await until(stage, 25, 9)  # the 24th is a holiday
        await stage.later(seconds=20)
        assert "23:59 ngày 23/11/2026 (quá hạn 2 ngày)" in subscription.messages[-1]["body"]
        assert not passed_on(stage)


async def test_the_board_counts_a_browser_only_while_it_reports_what_it_shows(stage, service):
    head = await Visitor(stage, service.url).joins("Cục Thuế")
    visitor, subscription = await join_with_push(stage, service)
    await open_period(stage)
    board = f"/s/board.show:{stage.period().id}"

    async def list_unreached():
        await head.look(board)
        assert "Kho bạc" in head.card
        lines = (line.text_content() for line in head.tree.xpath("//*[@id='card']//li"))
        return " ".join(line for line in lines if UNREACHED in line)

    assert "Kho bạc" not in await list_unreached()
    await stage.later(hours=25)
    assert "Kho bạc" in await list_unreached()
    assert passed_on(stage)

    await visitor.wire.post("/bao/0123456789ab")
    assert "Kho bạc" in await list_unreached(), "the report of another sign-in"
    await report_shown(visitor, subscription)
    assert "Kho bạc" not in await list_unreached()


@pytest.mark.parametrize(
    ("answer", "reason"),
    [
        (Response(status_code=429, headers={"Retry-After": "120"}), "later"),
        (Response(status_code=406), "later"),
        (Response(status_code=503), "later"),
        (Response("Blocked", 404, media_type="text/html"), "gateway: HTTP 404"),
        (Response("Sign in", 200, media_type="text/html"), "gateway: HTTP 200"),
        (Response(status_code=403), "answers 403"),
        (Response(status_code=307, headers={"Location": "/fcm/send/other"}), "answers 307"),
    ],
)
async def test_a_fault_is_shown_to_the_operator_and_retried(stage, service, answer, reason):
    _, subscription = await join_with_push(stage, service)
    service.answers, service.requests = [answer], 0
    await open_period(stage)
    [fault] = stage.do(lambda session: load_overview(session, stage.clock())).delivery_faults
    assert (fault.channel, fault.addresses, service.requests) == ("push", 1, 1)
    assert reason in fault.reason

    await stage.restart()
    await stage.later(minutes=3)
    await stage.later(minutes=30)
    assert len(subscription.messages) == 1
    assert not stage.do(lambda session: load_overview(session, stage.clock())).delivery_faults


@pytest.mark.parametrize(
    ("header", "seconds"),
    [
        ("120", 120),
        ("Mon, 09 Nov 2026 01:50:00 GMT", 1200),
        ("Monday, 09-Nov-26 01:50:00 GMT", 1200),
        ("Mon Nov  9 01:50:00 2026", 1200),
        ("Mon, 09 Nov 2026 01:00:00 GMT", BUSY_SECONDS),
        ("Mon, 39 Nov 2026 01:50:00 GMT", BUSY_SECONDS),
        ("soon", BUSY_SECONDS),
        ("", BUSY_SECONDS),
    ],
)
def test_a_service_may_name_its_pause_in_seconds_or_by_a_date(header, seconds):
    assert read_retry_after(header, MONDAY) == seconds


@pytest.mark.parametrize("how", ["expired", "signed out", "switched off", "another person"])
async def test_a_subscription_ends(stage, service, how):
    visitor, subscription = await join_with_push(stage, service)
    [device] = stage.rows(Device)
    if how == "expired":
        service.subscriptions.clear()
    elif how == "signed out":
        stage.do(
            lambda s: devices.sign_out_browser(
                s, device.user_id, device.token_hash[: devices.SHOWN]
            )
        )
    elif how == "switched off":
        await visitor.look("/s/bells.show")
        await visitor.tap("Tắt thông báo")
    else:
        other = await Visitor(stage, service.url).joins("Hải quan")
        await other.wire.post("/bao", data=subscription.form)
    await open_period(stage)

    assert not stage.rows(PushSubscription, device=device.token_hash)
    assert device.token_hash[: devices.SHOWN] not in str(subscription.messages)


@ahead_or_behind
async def test_a_token_is_valid_by_the_corrected_clock(stage, service, monkeypatch, error):
    pc = SimpleNamespace(time=lambda: time.time() + error.total_seconds())
    monkeypatch.setattr("webpush.vapid.time", pc)
    monkeypatch.setattr(
        "bot.notifications.push.read_system_clock", lambda: read_system_clock() + error
    )
    visitor = await Visitor(stage, service.url).joins("Kho bạc", role=Role.OFFICER)

    subscription = await subscribe(stage, service, visitor)

    assert len(subscription.messages) == 1  # the service takes only a valid token


async def test_bad_subscriptions_are_refused_and_trials_are_paced(stage, service):
    visitor, subscription = await join_with_push(stage, service)
    for wrong in (
        {"endpoint": f"{service.url}/live"},
        {"p256dh": "B" + "A" * 86},
        {"auth": "short"},
    ):
        assert (await visitor.wire.post("/bao", data=subscription.form | wrong)).status_code == 403
    assert (await visitor.wire.post("/bao", data={"endpoint": "x" * 9000})).status_code == 413
    stranger = Visitor(stage, service.url)
    answer = await stranger.wire.post("/bao", data=subscription.form, headers={"X-Fragment": "1"})
    assert answer.status_code == 401

    for seconds, trials in ((1, 0), (60, 1)):
        await stage.later(seconds=seconds)
        await visitor.wire.post("/bao", data=subscription.form)
        await stage.settle()
        assert len(subscription.messages) == trials


async def test_with_push_switched_off_nobody_counts_as_reached_by_it(stage, service):
    await join_with_push(stage, service)
    stage.pusher = None
    await stage.restart()
    await open_period(stage)

    [row] = stage.rows(PushSubscription)
    assert (row.confirmed, row.due_at) == (False, None)


async def test_the_key_outlasts_a_restart_and_is_in_a_copy(stage, service, tmp_path):
    await join_with_push(stage, service)
    key = stage.do(find_application_server_key)
    await stage.restart()
    move_into(stage.database, f"sqlite:///{tmp_path}/copy.db", lambda *_: None)
    copy = Database(f"sqlite:///{tmp_path}/copy.db")

    assert copy.do(find_application_server_key) == key != ""
    copy.close()


@pytest.mark.parametrize(
    ("agent", "is_offered", "advice"),
    [
        ("Mozilla/5.0 (Linux; Android 13) Chrome/120 Zalo android/1", False, "Chrome hoặc Safari"),
        ("Mozilla/5.0 (iPhone) Version/17.0 Safari/604.1", True, "Thêm vào MH chính"),
        ("Mozilla/5.0 (Windows NT 10.0) Chrome/120 Safari/537", True, "cho phép Thông báo"),
    ],
)
async def test_each_kind_of_device_is_told_what_it_needs(stage, service, agent, is_offered, advice):
    visitor = Visitor(stage, service.url)
    visitor.wire.headers["User-Agent"] = agent
    await visitor.joins("Kho bạc")
    assert ("Thông báo trên máy này" in visitor.buttons) == is_offered
    if is_offered:
        await visitor.tap("Thông báo trên máy này")
    assert advice in visitor.card


async def test_a_browser_subscribes_shows_the_trial_and_reports_it(stage, service):
    """Headless Chromium has no push service and shows no notifications: both calls are replaced."""
    subscription = service.subscribe(stage.do(find_application_server_key))
    keys = dict(subscription.form)
    made = json.dumps({"endpoint": keys.pop("endpoint"), "keys": keys})
    async with open_browser() as browser:
        context = await browser.new_context(viewport=PHONE, base_url=service.url)
        await context.add_init_script(f"""
            Notification.requestPermission = async () => "granted";
            PushManager.prototype.getSubscription = async () => null;
            PushManager.prototype.subscribe = async (options) => {{
              window.serverKey = [...options.applicationServerKey];
              return {{ toJSON: () => ({made}) }};
            }};""")
        await sign_in(stage, service.url, context, "Kho bạc")
        page = await context.new_page()
        async with context.expect_event("serviceworker", timeout=60_000) as started:
            await page.goto("/s/bells.show")
        worker = await started.value
        await page.get_by_role("button", name="Thông báo trên máy này").click()
        await expect(page.locator("#card")).to_contain_text("đang gửi thông báo thử")
        assert bytes(await page.evaluate("serverKey")) == decode(subscription.server_key)

        await stage.settle()
        shown = await worker.evaluate(
            """(data) => new Promise((resolve) => {
              let shown;
              registration.showNotification = async (...given) => (shown = given);
              const event = new PushEvent("push", { data });
              event.waitUntil = (work) => work.then(() => resolve(shown));
              dispatchEvent(event);
            })""",
            json.dumps(subscription.messages[0]),
        )
        assert "lời nhắc sẽ hiện" in shown[1]["body"]
        await stage.settle()
        await expect(page.locator("#card")).to_contain_text("đã nhận được thông báo")


def test_the_services_reader_opens_the_example_of_rfc_8291():
    body = decode(
        "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAm"
        "S6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_"
        "Qulcy4a-fN"
    )
    secret = int.from_bytes(decode("q1dXpw3UpT5VOmu_cf_v6ih07Aems3njxI-JWgLcM94"))
    key = ec.derive_private_key(secret, ec.SECP256R1())

    plain = decrypt(body, key, decode("BTBZMqHH6r4Tts7J_aSIgg"))
    assert plain == b"When I grow up, I want to be a watermelon"


@pytest.mark.parametrize(
    ("endpoint", "is_known"),
    [
        ("https://fcm.googleapis.com/fcm/send/a:B-c_d", True),
        ("https://updates.push.services.mozilla.com/wpush/v2/gAAA=", True),
        ("https://wns2-sg2p.notify.windows.com/w/?token=BQ%2b%2f", True),
        ("https://web.push.apple.com/QGx", True),
        ("http://fcm.googleapis.com/a", False),
        ("https://fcm.googleapis.com:8443/a", False),
        ("https://fcm.googleapis.com.example.com/a", False),
        ("https://fcm.googleapis.com@example.com/a", False),
        ("https://example.com\\.push.apple.com/a", False),
        ("https://web.push.apple.com/a\n", False),
    ],
)
def test_only_known_push_services_are_endpoints(endpoint, is_known):
    assert is_known_endpoint(endpoint) == is_known


@settings(max_examples=200, derandomize=True, deadline=None)
@given(*[st.text("a.@/:#?\\%", max_size=4)] * 2)
def test_an_accepted_endpoint_has_no_other_host(before, after):
    endpoint = f"https://{before}.push.apple.com{after}/x"
    if is_known_endpoint(endpoint):
        assert re.fullmatch(r"[a.]+\.push\.apple\.com", urlsplit(endpoint).netloc)
