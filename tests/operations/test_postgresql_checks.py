"""A PostgreSQL database that cannot be used, or not be migrated now, gets one clear sentence."""

import time
import uuid
from contextlib import closing

import psycopg
import pytest
from alembic import command

from bot.database import NEWEST, Database, make_alembic_config
from bot.storage.postgresql_checks import is_any_running
from tests.bench.programs import free_port
from tests.bot.cli_helpers import place, run  # noqa: F401 - a fixture for every test
from tests.databases import POSTGRES, need_postgres
from tests.operations.read_only_helpers import served

SCHEMA_OF_0_9_1 = "0097"


@pytest.fixture(autouse=True)
def stop_before_serving(place, monkeypatch):  # noqa: F811
    """Let `thidua run` end where it would begin to serve."""

    async def return_at_once(*_):
        pass

    monkeypatch.setattr("bot.serving.serve.serve_until_stopped", return_at_once)
    monkeypatch.setenv("WEB_LISTEN", f"127.0.0.1:{free_port()}")
    (place / ".env").write_text("LANGUAGE=en\n")


def administer(statement, database="postgres"):
    with psycopg.connect(POSTGRES, dbname=database, autocommit=True) as connection:
        connection.execute(statement)


@pytest.fixture
def name():
    """The name of a database and a role, which are dropped afterwards."""
    need_postgres()
    name = f"thidua_{uuid.uuid4().hex[:8]}"
    yield name
    administer(f"DROP DATABASE IF EXISTS {name} WITH (FORCE)")
    administer(f"DROP ROLE IF EXISTS {name}")


def read_refusals():
    """Return what `run`, `migrate` and `doctor` print, each of which must fail."""
    results = [run(word) for word in ("run", "migrate", "doctor")]
    assert [result.exit_code for result in results] == [1, 1, 1]
    return [" ".join(result.output.split()) for result in results]


@pytest.mark.parametrize("encoding", ["SQL_ASCII", "WIN1252"])
def test_a_database_that_is_not_utf8_is_refused_with_the_remedy(name, monkeypatch, encoding):
    administer(f"CREATE DATABASE {name} ENCODING {encoding} LOCALE 'C' TEMPLATE template0")
    monkeypatch.setenv("DATABASE_URL", f"{POSTGRES.rpartition('/')[0]}/{name}")

    for output in read_refusals():
        assert f"has the encoding {encoding}" in output
        assert "createdb --encoding=UTF8 --template=template0 NAME" in output


def test_sql_ascii_still_opens_if_the_operator_has_set_the_clients_encoding(name):
    administer(f"CREATE DATABASE {name} ENCODING SQL_ASCII LOCALE 'C' TEMPLATE template0")
    server = POSTGRES.rpartition("/")[0].replace("postgresql", "postgresql+psycopg", 1)

    with closing(Database(f"{server}/{name}?client_encoding=utf8")) as database:
        assert database.read_revision() == ""


def test_a_user_who_may_not_create_tables_is_told_the_grant_that_helps(name, monkeypatch):
    administer(f"CREATE DATABASE {name}")
    administer(f"CREATE ROLE {name} LOGIN PASSWORD 'secret'")
    administer("REVOKE CREATE ON SCHEMA public FROM PUBLIC", name)
    server = POSTGRES.rpartition("@")[2].rpartition("/")[0]
    monkeypatch.setenv("DATABASE_URL", f"postgresql://{name}:secret@{server}/{name}")
    grant = f'GRANT USAGE, CREATE ON SCHEMA "public" TO "{name}"'

    assert all(grant in output for output in read_refusals())

    administer(grant, name)

    assert run("migrate").exit_code == 0


@pytest.mark.in_ci
def test_run_migrates_only_once_the_older_process_has_ended(postgresql_url, monkeypatch):
    command.downgrade(make_alembic_config(postgresql_url), SCHEMA_OF_0_9_1)
    monkeypatch.setenv("DATABASE_URL", postgresql_url)

    with closing(Database(postgresql_url)) as database:
        with served(postgresql_url):
            assert all("Stop that one first" in output for output in read_refusals())
        assert database.read_revision() == SCHEMA_OF_0_9_1

        while database.do(is_any_running):  # the server frees the lock a moment later
            time.sleep(0.02)
        assert run("run").exit_code == 0
        assert database.read_revision() == NEWEST

    with served(postgresql_url):  # a process of the same version, or what a crash left of one
        assert run("run").exit_code == 0
