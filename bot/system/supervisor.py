"""Restarts a long-running task after an error. Left alone, asyncio lets it end unnoticed."""

import asyncio
from collections.abc import Awaitable, Callable

from bot.system.logs import log_error
from bot.system.signals import sleep_unless_stopped

RESTART_SECONDS = 1.0
"""Short and constant: Zalo may keep no message while nobody polls, and the log drops repeats."""


def supervise(
    name: str,
    work: Callable[[], Awaitable[object]],
    stop: asyncio.Event | None = None,
    fatal: tuple[type[Exception], ...] = (),
) -> asyncio.Task[None]:
    """Run `work` in a task that logs any error under `name`, pauses, and calls `work` again.

    The task ends when `work` returns or raises a `fatal` error, or when it is cancelled. Once
    `stop` is set, `work` is not called again.
    """
    restarting = _run_with_restarts(name, work, stop or asyncio.Event(), fatal)
    return asyncio.create_task(restarting, name=name)


async def _run_with_restarts(
    name: str,
    work: Callable[[], Awaitable[object]],
    stop: asyncio.Event,
    fatal: tuple[type[Exception], ...],
) -> None:
    while True:
        try:
            await work()
        except fatal:
            raise
        except asyncio.CancelledError as error:
            if _is_cancelled():
                raise
            log_error(name, error)  # only something that it awaited was cancelled
        except Exception as error:  # noqa: BLE001 - the task must outlive any error
            log_error(name, error)
        else:
            return

        if _is_cancelled():  # its clean-up has failed, and hidden the cancellation
            raise asyncio.CancelledError
        await sleep_unless_stopped(stop, RESTART_SECONDS)
        if stop.is_set():
            return


def _is_cancelled() -> bool:
    task = asyncio.current_task()
    return task is not None and task.cancelling() > 0
