"""Downloads, inspects, stores and parses the files that people send, outside any transaction."""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine
from functools import partial
from typing import Any

from bot.files.inspection import inspect_with_text
from bot.files.store import Store
from bot.files.worker_pool import Workers
from bot.files.worker_process import Job
from bot.sending.channel import Channel, ChannelError, ChannelUnavailable, RateLimited
from bot.system.logs import log_error
from bot.turns.events import FileRef
from handlers.toolkit.turn import Upload
from models.people.tables import identify_channel
from models.shared.refusals import FileUnavailable, Refusal

AT_ONCE = 4
"""Files in progress; inspecting one may take some hundred megabytes."""
PAUSES = (0.5, 2.0, 5.0)
"""Seconds between attempts; after the last one the person is asked to send the file again."""
TRY_SECONDS = 90.0

Download = Callable[[], Awaitable[bytes]]


class Uploads:
    """Prepares uploads for their turns. Repeating it is harmless: files are stored by hash."""

    def __init__(
        self,
        channel: Channel,
        store: Store,
        sleep: Callable[[float], Awaitable[None]] = asyncio.sleep,
    ) -> None:
        self._channel = channel
        self._store = store
        self.sleep = sleep
        self._slots = asyncio.Semaphore(AT_ONCE)
        self._tasks: set[asyncio.Task[Any]] = set()
        self._workers = Workers()

    async def fetch_file(self, chat_id: int, file: FileRef) -> Upload | Refusal | None:
        """Return the inspected file or why it was refused; None if `stop` cancelled it."""
        return await self._run_until_stopped(self._download_and_store(chat_id, file))

    async def run_parser(self, job: Job) -> tuple[Job, Any] | None:
        """Return the job with its result or exception; None if `stop` cancelled it."""
        return await self._run_until_stopped(self._run_in_worker(job))

    async def _run_until_stopped[Result](self, work: Coroutine[Any, Any, Result]) -> Result | None:
        task = asyncio.create_task(work)
        self._tasks.add(task)
        try:
            await asyncio.wait([task])
        finally:
            task.cancel()  # no effect unless this coroutine was cancelled
            self._tasks.discard(task)
        return None if task.cancelled() else task.result()

    def stop(self) -> None:
        """Cancel running work. Its updates stay in the inbox for the next start."""
        for task in self._tasks:
            task.cancel()
        self._workers.abort()

    async def _run_in_worker(self, job: Job) -> tuple[Job, Any]:
        try:
            async with self._slots:
                return job, await asyncio.to_thread(self._workers.run, job.function, *job.args)
        except Exception as error:  # noqa: BLE001 - raised in the handler when the turn is replayed
            return job, error

    async def _download_and_store(self, chat_id: int, file: FileRef) -> Upload | Refusal:
        download = partial(self._channel.download_file, chat_id, file.id)
        is_from_chat = identify_channel(chat_id) != "page"
        try:
            async with self._slots:
                content = await _download_with_retries(
                    download, self.sleep, is_from_chat=is_from_chat
                )
                return await asyncio.to_thread(self._inspect_and_store, file, content)
        except Refusal as refusal:
            return refusal
        except Exception as error:  # noqa: BLE001 - a full disk, a bug: the lane must go on
            log_error("upload", error)
            return FileUnavailable()

    def _inspect_and_store(self, file: FileRef, content: bytes) -> Upload:
        upload = self._workers.run(inspect_with_text, file.name, content, file.caption)
        self._store.put(upload.content)
        return upload


async def check_chat_photo(download: Download) -> None:
    """Download and inspect a photo as evidence would be, without storing it. Raises Refusal."""
    content = await _download_with_retries(download, asyncio.sleep, is_from_chat=True)
    await asyncio.to_thread(Workers().run, inspect_with_text, "", content, "")


async def _download_with_retries(
    download: Download, sleep: Callable[[float], Awaitable[None]], *, is_from_chat: bool
) -> bytes:
    for pause in (*PAUSES, None):
        try:
            async with asyncio.timeout(TRY_SECONDS):
                content = await download()
        except (ChannelError, TimeoutError) as error:
            await sleep(_choose_retry_delay(error, pause))
            continue
        # A chat's servers may announce a file before they have its content.
        if content or pause is None or not is_from_chat:
            return content
        await sleep(pause)
    raise FileUnavailable


def _choose_retry_delay(error: Exception, pause: float | None) -> float:
    """Return the seconds until the next attempt; raise FileUnavailable if none would help."""
    if pause is None or not isinstance(error, ChannelUnavailable | RateLimited | TimeoutError):
        log_error("download", error)
        raise FileUnavailable from None
    seconds = error.seconds if isinstance(error, RateLimited) else 0.0
    if seconds > TRY_SECONDS:
        raise FileUnavailable from None
    return max(pause, seconds)
