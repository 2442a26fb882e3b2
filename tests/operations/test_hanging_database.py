"""A line to PostgreSQL that goes dead."""

import asyncio
import socket
import sys
from contextlib import asynccontextmanager, closing, suppress

import pytest
from sqlalchemy import make_url
from sqlalchemy.exc import OperationalError

from bot.database import POSTGRES_LIMITS, Database, choose_time_limits
from tests.bench.programs import Program, free_port, wait_for

URL = "postgresql+psycopg://thidua@127.0.0.1/thidua"
RUN_IMPATIENTLY = """
import runpy
from bot.system import signals

signals.EXIT_SECONDS = 2
runpy.run_module("bot", run_name="__main__")
"""


class Relay:
    """Passes connections on to the database until it `hangs`, and then swallows their traffic."""

    def __init__(self, url):
        self.target = make_url(url)
        self.hangs = False
        self.writers = []

    @asynccontextmanager
    async def listen(self):
        async with await asyncio.start_server(self.connect, "127.0.0.1") as server:
            url = self.target.set(host="127.0.0.1", port=server.sockets[0].getsockname()[1])
            try:
                yield url.render_as_string(hide_password=False)
            finally:
                for writer in self.writers:
                    writer.close()

    async def connect(self, from_client, to_client):
        place = self.target.host, self.target.port or 5432
        from_server, to_server = await asyncio.open_connection(*place)
        self.writers += [to_client, to_server]
        await asyncio.gather(self.copy(from_client, to_server), self.copy(from_server, to_client))

    async def copy(self, reader, writer):
        with closing(writer), suppress(ConnectionError):
            while data := await reader.read(2**16):
                if not self.hangs:
                    writer.write(data)


def test_the_operators_own_limits_are_kept(monkeypatch):
    monkeypatch.delenv("PGCONNECT_TIMEOUT", raising=False)
    assert choose_time_limits(URL) == POSTGRES_LIMITS
    assert choose_time_limits("sqlite:///thidua.db") == {}

    monkeypatch.setenv("PGCONNECT_TIMEOUT", "60")
    limits = choose_time_limits(f"{URL}?tcp_user_timeout=0&keepalives_idle=600")

    assert limits == {"keepalives_interval": "5", "keepalives_count": "4"}


@pytest.mark.skipif(sys.platform != "linux", reason="reads Linux's socket options")
@pytest.mark.parametrize(("query", "idle"), [({}, 10), ({"keepalives_idle": "77"}, 77)])
def test_the_limits_reach_the_socket(postgresql_url, query, idle):
    url = make_url(postgresql_url).update_query_dict(query).render_as_string(hide_password=False)
    with closing(Database(url)) as database, closing(database.engine.raw_connection()) as pooled:
        descriptor = pooled.driver_connection.fileno()
        with socket.fromfd(descriptor, socket.AF_INET, socket.SOCK_STREAM) as line:
            assert line.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE)
            assert line.getsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE) == idle
            assert line.getsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT) == 30_000


async def test_a_connection_that_gets_no_answer_is_given_up(postgresql_url, monkeypatch):
    monkeypatch.setitem(POSTGRES_LIMITS, "connect_timeout", "2")
    relay = Relay(postgresql_url)
    relay.hangs = True
    async with relay.listen() as url, asyncio.timeout(60):
        with closing(Database(url)) as database, pytest.raises(OperationalError, match="timeout"):
            await asyncio.to_thread(database.read_revision)


async def test_sigterm_ends_the_program_while_the_database_hangs(postgresql_url, tmp_path):
    relay, port = Relay(postgresql_url), free_port()
    async with relay.listen() as url:
        settings = {
            "DATABASE_URL": url,
            "WEB_LISTEN": f"127.0.0.1:{free_port()}",
            "MONITOR_LISTEN": f"127.0.0.1:{port}",
        }
        program = Program(tmp_path, "bot", "-c", RUN_IMPATIENTLY, "run", **settings)
        try:
            await asyncio.to_thread(wait_for, port, "/ready", program)
            relay.hangs = True
            await asyncio.sleep(2)  # the jobs of each second are waiting now
        finally:
            await asyncio.to_thread(program.stop)

    assert program.process.returncode == 1
    assert "ending by force" in (tmp_path / "bot.log").read_text()
