"""After the preloading, a typed request builds no index while it holds the database."""

import asyncio
from datetime import date, timedelta
from types import SimpleNamespace

from bot.serving import serve
from bot.timing.clock import read_system_clock
from bot.timing.scheduler import Scheduler
from handlers.intents import definitions
from handlers.intents.answering import guides
from handlers.intents.parsing.reminders import read_pause
from handlers.intents.preloading import preload_indexes
from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.grammar.sentence import Sentence, compile_pattern

INDEXES = (definitions.load_intents, load_matcher, guides._index_passages)


def count_builds():
    return [index.cache_info().misses for index in INDEXES]


def forget_indexes():
    for index in INDEXES:
        index.cache_clear()


async def test_typed_requests_find_the_indexes_built(stage):
    head = await stage.head()
    forget_indexes()
    preload_indexes(date(2026, 11, 10))
    built = count_builds()

    await head.send("bao giờ hết hạn nộp và ai chưa nộp vậy")
    await head.send("làm sao để in cái này ra giấy khổ lớn?")

    assert built == count_builds() == [1, 1, 1]


def test_the_patterns_for_reminders_are_compiled_beforehand():
    compile_pattern.cache_clear()
    preload_indexes(date(2026, 11, 10))
    compiled = compile_pattern.cache_info().misses

    assert read_pause(Sentence.read("để chiều mai làm tiếp")).typed == "chiều mai"
    assert compile_pattern.cache_info().misses == compiled


async def test_a_started_server_builds_them_by_itself(monkeypatch):
    monkeypatch.setattr(serve, "PRELOAD_AFTER", timedelta())
    forget_indexes()
    jobs = Scheduler()
    jobs.start()

    serve.schedule_preloading(SimpleNamespace(jobs=jobs, clock=read_system_clock))
    async with asyncio.timeout(60):
        while not any(count_builds()):  # noqa: ASYNC110 - the job tells nobody
            await asyncio.sleep(0.01)
    await jobs.stop()  # waits for the running job

    assert count_builds() == [1, 1, 1]
