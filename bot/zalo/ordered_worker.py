"""Does work in the background and in order, so that the next poll need not wait for it."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from functools import partial

from bot.system.logs import LOG, log_error
from bot.system.supervisor import supervise

Job = Callable[[], Awaitable[None]]
Submit = Callable[[Job], None]
FINISH_WITHIN = 5.0


@asynccontextmanager
async def work_in_order() -> AsyncIterator[Submit]:
    """Run submitted jobs one by one. If the block is cancelled, the rest gets a few seconds."""
    jobs = asyncio.Queue[Job]()
    worker = supervise("zalo-bot", partial(_run_jobs, jobs))
    try:
        yield jobs.put_nowait
        await jobs.join()
    finally:
        try:
            async with asyncio.timeout(FINISH_WITHIN):
                await jobs.join()
        except TimeoutError:
            LOG.error("stopped with %d of Zalo's messages unhandled", jobs.qsize() + 1)
        finally:
            worker.cancel()
            await asyncio.wait([worker])


async def _run_jobs(jobs: asyncio.Queue[Job]) -> None:
    while True:
        job = await jobs.get()
        try:
            await job()
        except Exception as error:  # noqa: BLE001 - one odd event must not hold up the others
            log_error("zalo-bot", error)
        finally:
            jobs.task_done()
