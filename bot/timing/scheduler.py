"""What is done again and again: rung by the scheduler each second, each job in its own task."""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping

from apscheduler.schedulers.asyncio import AsyncIOScheduler

from bot.logs import log_trouble

Job = Callable[[], Awaitable[object]]


class Scheduler:
    """A job that takes long holds up no other, and one that fails is tried at the next ring.

    Jobs `when_asked` are rung only if `look` names them: it says for which of them something waits.

    The scheduler only rings: were it to run the jobs itself, its shutdown would cancel them in
    the middle, and its log would print what their exceptions say.
    """

    def __init__(
        self,
        always: Mapping[str, Job],
        when_asked: Mapping[str, Job],
        look: Callable[[], Awaitable[Collection[str]]],
    ) -> None:
        self._jobs, self._always, self._look = {**always, **when_asked}, set(always), look
        self._bells = {name: asyncio.Event() for name in self._jobs}
        self._tasks: list[asyncio.Task[None]] = []
        self._scheduler = AsyncIOScheduler(timezone="UTC")
        self._stopping = False

    def start(self) -> None:
        """Ring from now on."""
        self._tasks = [asyncio.create_task(self._keep(name)) for name in self._jobs]
        self._scheduler.add_job(
            self._ring,
            "interval",
            seconds=1,
            coalesce=True,
            max_instances=1,
            misfire_grace_time=None,
        )
        self._scheduler.start()

    async def _ring(self) -> None:
        """First those that need no look: it may take long, or fail."""
        self._wake(self._always)
        try:
            self._wake(await self._look())
        except asyncio.CancelledError:
            if not self._stopping:  # APScheduler would log its own shutdown as a failed job
                raise
        except Exception as error:  # noqa: BLE001 - whatever it is, the next ring comes
            log_trouble("look", error)

    def _wake(self, names: Collection[str]) -> None:
        for name in names:
            self._bells[name].set()

    async def _keep(self, name: str) -> None:
        bell = self._bells[name]
        while True:
            await bell.wait()
            bell.clear()
            if self._stopping:
                return
            try:
                await self._jobs[name]()
            except Exception as error:  # noqa: BLE001 - whatever it is, the next ring comes
                log_trouble(name, error)

    async def stop(self) -> None:
        """Ring no more, and let what is under way end."""
        self._stopping = True
        if self._scheduler.running:
            self._scheduler.shutdown(wait=False)
        self._wake(self._bells)
        await asyncio.gather(*self._tasks)
