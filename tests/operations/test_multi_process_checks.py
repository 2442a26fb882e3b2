"""A process joins the others on PostgreSQL only with their folders and a connection of its own."""

import shutil
import time
from contextlib import closing

import pytest
from sqlalchemy import text
from typer.testing import CliRunner

from bot.commands.cli import app
from bot.commands.multi_process_checks import join_installation
from bot.database import Database
from bot.storage.postgresql_checks import is_any_running
from bot.system.refusals import FolderIncomplete, FolderNotShared, PooledByTransaction
from tests.bench.programs import free_port
from tests.bot.backups.backup_damage_helpers import attach_papers
from tests.bot.backups.backup_helpers import config_of
from tests.operations.proxies_helpers import settings_of
from tests.operations.servers import pgbouncer
from tests.voting.sessions import SessionDriver

FOLDERS = ["files_dir", "keys_dir"]


def join(config, **options):
    with join_installation(config, **options):
        pass


def wait_until_alone(stage):
    """The server frees a process's lock a moment after its connection is closed."""
    while stage.do(is_any_running):
        time.sleep(0.02)


@pytest.mark.parametrize("folder", FOLDERS)
def test_a_folder_of_its_own_is_refused_while_another_process_runs(pg_flat, tmp_path, folder):
    config = config_of(pg_flat)
    stranger = config.model_copy(update={folder: tmp_path / "own"})
    env = settings_of(pg_flat, free_port(), LANGUAGE="en", THIDUA_HOME=str(tmp_path), COLUMNS="300")
    env[folder.upper()] = str(tmp_path / "own")
    with join_installation(config):
        join(config)
        with pytest.raises(FolderNotShared):
            join(stranger, adopt=True)
        results = [CliRunner().invoke(app, [command], env=env) for command in ("run", "doctor")]

    for result in results:
        assert result.exit_code == 1
        output = " ".join(result.output.split())  # it is wrapped to the terminal's width
        assert f"must share one: mount it here, or correct {folder.upper()}" in output
    assert not (tmp_path / "own").exists()


@pytest.mark.parametrize("folder", FOLDERS)
def test_a_new_folder_is_taken_if_nothing_is_lost_or_the_loss_is_accepted(pg_flat, folder):
    config = config_of(pg_flat)

    def lose_the_folder():
        wait_until_alone(pg_flat)
        shutil.rmtree(getattr(config, folder))

    join(config)
    lose_the_folder()
    join(config)
    attach_papers(pg_flat, 1)
    sitting = SessionDriver(pg_flat)
    sitting.open(sitting.add())
    lose_the_folder()

    with pytest.raises(FolderIncomplete) as refused:
        join(config)
    assert (refused.value.setting, refused.value.count) == (folder.upper(), 1)
    join(config, adopt=True)
    join(config)


@pytest.mark.parametrize("more", ["", "server_round_robin = 1", "default_pool_size = 1"])
def test_pgbouncer_in_transaction_mode_is_refused(pg_flat, tmp_path, more):
    with pgbouncer(tmp_path, pg_flat.url, f"pool_mode = transaction\n{more}") as url:
        for _ in range(3):  # with a cold pool, and with a warm one
            with pytest.raises(PooledByTransaction):
                join(config_of(pg_flat).model_copy(update={"database_url": url}))


def test_pgbouncer_in_session_mode_lets_processes_see_each_other(pg_flat, tmp_path):
    with pgbouncer(tmp_path, pg_flat.url, "pool_mode = session") as url:
        config = config_of(pg_flat).model_copy(update={"database_url": url})
        with join_installation(config):
            assert pg_flat.do(is_any_running)
        wait_until_alone(pg_flat)


def test_the_first_request_after_postgresql_has_dropped_its_connections_works(pg_flat):
    def ask(session):
        return session.execute(text("SELECT pg_backend_pid()")).scalar_one()

    with closing(Database(pg_flat.url)) as database:
        before = database.do(ask)
        end = text("SELECT pg_terminate_backend(:pid, 60000)")
        pg_flat.do(lambda session: session.execute(end, {"pid": before}))

        assert database.do(ask) != before
