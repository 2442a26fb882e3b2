"""Parsing in worker processes: limits, deaths, and the turn that waits for the result."""

import asyncio
import os
import subprocess
import sys
import time
from pathlib import Path

import pytest
from markupsafe import Markup

from bot.files import worker_pool
from bot.files.worker_pool import WorkerError, Workers
from bot.files.worker_process import MEMORY_LIMIT
from bot.playground.telegram.user_actions import send_user_text
from handlers.routing_tables import on
from handlers.toolkit.screen import Screen
from models.people.tables import Cluster
from models.shared.refusals import ReadingStopped, ReadingTooSlow, TextTooLong
from tests.bot import worker_jobs as jobs

run = Workers().run


@pytest.fixture
def pipe(tmp_path):
    os.mkfifo(tmp_path / "pipe")
    return tmp_path / "pipe"


def test_a_worker_is_reused_after_a_refusal_and_after_printing():
    first = run(os.getpid)
    with pytest.raises(TextTooLong) as refusal:
        run(jobs.refuse)
    run(os.write, 1, b"noise")

    assert refusal.value.limit == 7
    assert run(os.getpid) == first != os.getpid()


def test_a_job_that_reads_standard_input_does_not_meet_the_pipe_of_jobs():
    assert run(os.read, 0, 1) == b""


def test_a_worker_gets_no_secrets(monkeypatch):
    monkeypatch.setenv("TELEGRAM_TOKEN", "secret")
    worker_pool.close_idle_workers()

    assert run(os.getenv, "TELEGRAM_TOKEN") is None


def test_a_job_past_the_time_limit_is_ended(monkeypatch):
    pid = run(os.getpid)
    monkeypatch.setattr(worker_pool, "TIME_LIMIT", 0.1)

    with pytest.raises(ReadingTooSlow):
        run(time.sleep, 3)
    with pytest.raises(ProcessLookupError):
        os.kill(pid, 0)


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux enforces the limit")
def test_a_job_past_the_memory_limit_is_ended_and_the_next_one_runs():
    with pytest.raises(ReadingStopped):
        run(bytes, MEMORY_LIMIT)

    assert run(len, "abc") == 3


def test_a_bug_is_logged_without_the_text(caplog):
    with pytest.raises(WorkerError):
        run(int, "private")

    assert "ValueError" in caplog.text
    assert "at=bot/files/worker_process.py:" in caplog.text
    assert "private" not in caplog.text


def test_a_killed_bot_leaves_no_process_and_no_file(pipe):
    script = (
        "import sys; from bot.files.worker_pool import Workers; from tests.bot import worker_jobs; "
        "Workers().run(worker_jobs.hold_pipe_with_child, sys.argv[1])"
    )
    command, root = [sys.executable, "-c", script, pipe], Path(__file__).parents[2]
    with subprocess.Popen(command, cwd=root) as bot, pipe.open() as held:
        scratch = Path(held.readline().strip())
        assert scratch.exists()
        bot.kill()

        assert held.read() == ""  # returns when the last process that holds the pipe is gone
    assert not scratch.exists()


def add_parsing_act(monkeypatch, *job):
    """A command that writes to the database, and then parses twice."""

    def act(turn):
        turn.session.get(Cluster, turn.seat.cluster_id).code += "!"
        turn.session.flush()
        return Screen(Markup("Đọc được {}").format(turn.parse(str.upper, turn.parse(*job))))

    monkeypatch.setitem(on.COMMANDS, "parse", act)


def count_writes(stage):
    return sum(cluster.code.count("!") for cluster in stage.rows(Cluster))


async def test_others_are_served_during_parsing_and_the_turn_acts_once(
    either_stage, monkeypatch, pipe
):
    stage = either_stage
    head, other = await stage.head(), await stage.joins("Kho bạc")
    add_parsing_act(monkeypatch, jobs.read_pipe, pipe)
    send_user_text(stage.world, head.person, head.chat, "/parse")
    await stage.app.accept(await stage.pull())

    with await asyncio.to_thread(pipe.open, "w") as feed:  # opens when the job has begun
        before = other.card
        send_user_text(stage.world, other.person, other.chat, "/help")
        await stage.app.accept(await stage.pull())
        async with asyncio.timeout(30):
            while other.card == before:  # noqa: ASYNC110 - settling would wait for the job
                await asyncio.sleep(0.01)
        assert count_writes(stage) == 0
        feed.write("xong")
    await stage.settle()

    assert "Đọc được XONG" in head.card
    assert count_writes(stage) == 1


async def test_a_killed_worker_gives_a_sentence_and_changes_nothing(stage, monkeypatch):
    head = await stage.head()
    add_parsing_act(monkeypatch, jobs.die)

    await head.send("/parse")

    assert "Việc đọc tệp bị gián đoạn" in head.card
    assert count_writes(stage) == 0


async def test_a_turn_stopped_during_parsing_is_served_after_the_restart(stage, monkeypatch, pipe):
    head = await stage.head()
    add_parsing_act(monkeypatch, jobs.read_pipe, pipe)
    send_user_text(stage.world, head.person, head.chat, "/parse")
    await stage.app.accept(await stage.pull())

    with await asyncio.to_thread(pipe.open, "w"):
        add_parsing_act(monkeypatch, str, "lại")
        await stage.app.stop()
    stage.app = stage.new_app()
    await stage.begin()
    await stage.settle()

    assert "Đọc được LẠI" in head.card
    assert count_writes(stage) == 1
