"""`thidua run` behind the documented proxies, over real HTTPS."""

import asyncio
import re
from collections import Counter
from contextlib import AsyncExitStack, closing, contextmanager, suppress

import aiohttp
import httpx
import pytest

from bot.commands.doctor import run_checks
from bot.page.endpoints import BALLOT_BLOCK
from bot.page.signing_in.visitor_cookies import COOKIE
from bot.playground.server import serve
from bot.playground.telegram.state import DEFAULT_TOKEN, World
from bot.playground.telegram.user_actions import send_user_text
from bot.timing.clock import read_system_clock
from models.scoring.tables import Evidence, Sheet
from models.shared.messaging_tables import Inbox
from models.voting.tables import MotionState
from tests.bench import programs
from tests.documents import sample_files
from tests.kills.nursery import Forked
from tests.operations.proxies_helpers import settings_of
from tests.operations.servers import caddy, nginx, office_caddy
from tests.page.server.kills_helpers import adopt_this_years_table, seated
from tests.page.visitor import Visitor
from tests.page.voting.ballots_helpers import CHOICES
from tests.scoring.attachments.evidence_helpers import B4
from tests.stage import Stage
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_bot_helpers import sees

LARGE_PDF = sample_files.pdf() + b"\n" * 3 * 2**20


@contextmanager
def open_installation(url):
    """Yield a stage that shares its database, folders and time with the real program."""
    stage = Stage(url)
    stage.moment, stage.wires = read_system_clock(), []
    with closing(stage.database):
        adopt_this_years_table(stage)
        yield stage


@contextmanager
def run_program(stage, folder, port, *options, **more):
    settings = settings_of(stage, port, **more)
    program = Forked(folder, f"bot-{port}", "-m", "bot", "run", *options, **settings)
    try:
        programs.wait_for(port, "/live", program)
        yield program
    finally:
        if program.process.poll() is None:
            program.kill()
        program.log.close()


class Persistent(httpx.AsyncHTTPTransport):
    """Sends the same request again if it was cut off, or is still in progress, as people do."""

    async def handle_async_request(self, request):
        for _ in range(20):
            with suppress(httpx.TransportError):
                answer = await super().handle_async_request(request)
                await answer.aread()
                if answer.status_code != 503:
                    return answer
        raise TimeoutError(request.url)


async def visit(stack, stage, proxy, transport=httpx.AsyncHTTPTransport):
    visitor = Visitor(stage, proxy.url)
    await visitor.wire.aclose()
    wire = httpx.AsyncClient(
        base_url=proxy.url,
        headers={"Origin": proxy.url},
        transport=transport(verify=proxy.trust),
        trust_env=False,
        follow_redirects=True,
        timeout=60,
    )
    visitor.wire = await stack.enter_async_context(wire)
    return visitor


async def upload_evidence(visitor, sheet):
    await visitor.look(f"/s/sheet.item:{sheet}:{B4}")
    await visitor.tap("Minh chứng")
    await visitor.say(file=("quyet-dinh.pdf", LARGE_PDF))


@pytest.mark.parametrize("start_proxy", [nginx, caddy, office_caddy])
async def test_signing_in_an_upload_and_a_ballot(start_proxy, sqlite_url, tmp_path, monkeypatch):
    port = programs.free_port()
    async with AsyncExitStack() as stack:
        stage = stack.enter_context(open_installation(sqlite_url))
        stage.open_period()
        proxy = stack.enter_context(start_proxy(tmp_path, port))
        stack.enter_context(run_program(stage, tmp_path, port, PUBLIC_URL=proxy.url))
        visitor = await (await visit(stack, stage, proxy)).joins("Hải quan")
        assert [(cookie.name, cookie.secure) for cookie in visitor.wire.cookies.jar] == [
            (COOKIE, True)
        ]

        sitting = SessionDriver(stage)
        (sheet,) = stage.rows(Sheet, unit_id=sitting.unit("Hải quan"))
        await upload_evidence(visitor, sheet.id)
        assert [stage.store.get(evidence.sha256) for evidence in stage.rows(Evidence)] == [
            LARGE_PDF
        ]

        motion = sitting.add()
        sitting.open()
        await visitor.look(f"/s/ballot.show:{motion}")
        for choice in CHOICES:
            paper = await visitor.tap(choice)  # no compression may undo its padding
            assert paper.num_bytes_downloaded == len(paper.content) > BALLOT_BLOCK
        assert not visitor.tree.xpath("//*[@id='unencrypted']")
        await visitor.tap("Xác nhận")
        assert len(sitting.envelopes(motion)) == 1
        assert (await ask_doctor(stage, port, proxy, monkeypatch)).good


async def ask_doctor(stage, port, proxy, monkeypatch, *, trusts=True):
    for name, value in settings_of(stage, port, PUBLIC_URL=proxy.url, LANGUAGE="en").items():
        monkeypatch.setenv(name, value)
    monkeypatch.setenv("THIDUA_HOME", str(stage.store.root.parent))
    monkeypatch.setenv("SSL_CERT_FILE", str(proxy.root_certificate))
    if not trusts:
        monkeypatch.delenv("SSL_CERT_FILE")
    finding = next(finding for finding in await run_checks() if finding.what == "page")
    assert "not tried" not in finding.said
    return finding


async def test_the_doctor_names_what_a_proxy_does_wrong(sqlite_url, tmp_path, monkeypatch):
    port = programs.free_port()
    from_elsewhere = {"proxy_pass": "proxy_bind 127.0.0.2; proxy_pass"}
    faults = [
        ({"client_max_body_size 61m;": ""}, "client_max_body_size"),
        ({"proxy_pass http://thidua;": "return 404;"}, "WEB_LISTEN"),
        ({"proxy_pass": "proxy_bind 127.0.0.3; proxy_pass"}, "TRUSTED_PROXIES"),
    ]
    with (
        open_installation(sqlite_url) as stage,
        run_program(stage, tmp_path, port, TRUSTED_PROXIES="127.0.0.0/31, 127.0.0.2"),
    ):
        for changes, cure in faults:
            with nginx(tmp_path, port, changes=changes) as proxy:
                finding = await ask_doctor(stage, port, proxy, monkeypatch)
            assert (finding.good, cure in finding.mend) == (False, True), finding
        with nginx(tmp_path, port, changes=from_elsewhere) as proxy:
            assert (await ask_doctor(stage, port, proxy, monkeypatch)).good
            finding = await ask_doctor(stage, port, proxy, monkeypatch, trusts=False)
            assert "certificate" in finding.said
        assert "no answer" in (await ask_doctor(stage, port, proxy, monkeypatch)).said


async def test_two_processes_on_postgresql_hold_a_vote_while_one_is_killed(
    postgresql_url, tmp_path
):
    ports = [programs.free_port(), programs.free_port()]
    async with AsyncExitStack() as stack:
        stage = stack.enter_context(open_installation(postgresql_url))
        tokens = seated(stage)
        proxy = stack.enter_context(nginx(tmp_path, *ports))
        doomed, _ = (stack.enter_context(run_program(stage, tmp_path, port)) for port in ports)
        visitors = [await visit(stack, stage, proxy, Persistent) for _ in tokens]
        for visitor, token in zip(visitors, tokens.values(), strict=True):
            visitor.wire.cookies.set(COOKIE, token, "127.0.0.1")
        for browser in visitors[:2]:  # one press for each process
            await browser.wire.post("/bam", data={"to": "home.show"}, follow_redirects=False)
        await upload_evidence(visitors[0], next(iter(tokens)))
        sitting = SessionDriver(stage)
        motion, confirmed = sitting.add(), []
        sitting.open()

        async def vote(visitor, choice):
            await visitor.look(f"/s/ballot.show:{motion}")
            await visitor.tap(choice)
            await visitor.tap("Xác nhận")
            confirmed.append(visitor.answer.status_code)
            if len(confirmed) == 1:  # the others' requests are under way
                doomed.kill()

        await asyncio.gather(
            *map(vote, visitors, ["Đồng ý"] * 6 + ["Không đồng ý"] * 2, strict=True)
        )
        assert len(sitting.envelopes(motion)) == 8
        await visitors[0].wire.post("/bam", data={"to": f"voting.end:{motion}"})
        logs = [(tmp_path / f"bot-{port}.log").read_text("utf-8") for port in ports]

        assert sitting.motion(motion).state is MotionState.CLOSED
        assert Counter(ballot.marks[0] for ballot in sitting.ballots(motion)) == {"yes": 6, "no": 2}
        assert confirmed == [200] * 8
        assert [stage.store.get(evidence.sha256) for evidence in stage.rows(Evidence)] == [
            LARGE_PDF
        ]
        assert all("turn kind=" in log for log in logs), logs
        # PostgreSQL may end a transaction to break a deadlock; its work is then done again.
        assert set(re.findall(r"error=(\w+)", "".join(logs))) <= {"OperationalError"}, logs


async def test_telegrams_updates_pass_nginx_while_one_process_is_killed(postgresql_url, tmp_path):
    world, hooks = World(read_system_clock), [programs.free_port(), programs.free_port()]
    person, delivery = world.get_person(world.add_person("An")), world.updates.delivery
    async with AsyncExitStack() as stack:
        stage = stack.enter_context(open_installation(postgresql_url))
        proxy = stack.enter_context(nginx(tmp_path, programs.free_port(), webhook_ports=hooks))
        trusting = aiohttp.ClientSession(connector=aiohttp.TCPConnector(ssl=proxy.trust))
        await stack.enter_async_context(trusting)
        delivery._get_client = lambda: trusting
        api, running = await stack.enter_async_context(serve(world)), []
        for hook in hooks:
            program = run_program(
                *(stage, tmp_path, programs.free_port(), "--webhook", proxy.url),
                TELEGRAM_TOKEN=DEFAULT_TOKEN,
                TELEGRAM_API_URL=api,
                WEBHOOK_LISTEN=f"127.0.0.1:{hook}",
            )
            running.append(await asyncio.to_thread(stack.enter_context, program))
            await asyncio.to_thread(programs.wait_for, hook, "/live", running[-1])
        await sees(lambda: delivery.webhook)

        for number in range(4):
            if number == 2:
                running[0].kill()
            send_user_text(world, person, world.get_chat(person), f"text {number}")
            await sees(lambda: not world.updates.pending)

        assert len(stage.rows(Inbox)) == 4
        assert (delivery.webhook.url, delivery.webhook.last_error_date) == (
            f"{proxy.url}/telegram",
            None,
        )
