"""Renders and sends a screen's files after its turn has been committed."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import groupby
from weakref import WeakValueDictionary

from markupsafe import Markup

from bot.files.store import Store
from bot.sending.channel import (
    LARGEST_SENT,
    Channel,
    ChannelError,
    ChatMoved,
    ChatUnreachable,
    RateLimited,
)
from bot.sending.paper_rendering import load_content
from bot.system.logs import generate_reference, log_error
from handlers.documents.archives import pack_zip
from handlers.toolkit import formatting
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import File
from models.shared.refusals import Refusal

Notice = Callable[[Translator], Markup]

AT_ONCE = 2
"""Chats whose files are being made or sent at one time; the contents are held in memory."""
ALBUM = 10
SEND_SECONDS = 120.0
MAX_RATE_LIMIT_SECONDS = 30.0
"""The longest rate limit that is waited out, since the person is watching."""


@dataclass(frozen=True, slots=True)
class RenderedFile:
    """A file with its content."""

    name: str
    content: bytes = field(repr=False)
    as_photo: bool
    caption: Markup


Keep = Callable[[RenderedFile], Awaitable[None]]


class FileSender:
    """Sends each file once, in order. A failure is reported, and the person can ask again."""

    def __init__(
        self,
        channel: Channel,
        store: Store,
        on_gone: Callable[[int], Awaitable[None]],
        on_migrated: Callable[[int, int], Awaitable[None]],
        store_paper: Callable[[int], Awaitable[str]],
        sleep: Callable[[float], Awaitable[None]] = asyncio.sleep,
    ) -> None:
        self._channel = channel
        self._store = store
        self.sleep = sleep
        self._on_gone = on_gone
        self._on_migrated = on_migrated
        self._store_paper = store_paper
        self._slots = asyncio.Semaphore(AT_ONCE)
        # One send at a time for each chat, so that repeated presses do not occupy every slot.
        self._chats: WeakValueDictionary[int, asyncio.Lock] = WeakValueDictionary()

    async def send_files(
        self, chat_id: int, files: Iterable[File], keep: Keep | None = None
    ) -> Notice | None:
        """Send the files, or give them to `keep`; on failure, return what to tell the person."""
        chat = self._chats.setdefault(chat_id, asyncio.Lock())
        try:
            async with chat, self._slots:
                for batch in _group_into_albums(files):
                    await self._send_batch(chat_id, batch, keep)
        except Refusal as refusal:
            return refusal.describe
        except ChatUnreachable:
            await self._on_gone(chat_id)
        except ChatMoved as error:
            await self._on_migrated(chat_id, error.chat)
        except (ChannelError, TimeoutError) as error:
            log_error("file", error)
        except Exception as error:  # noqa: BLE001 - a rendering bug is reported to the person
            reference = generate_reference()
            log_error("file", error, reference)
            return partial(formatting.describe_failure, reference)
        else:
            return None
        return formatting.describe_unsent_file

    async def _send_batch(self, chat_id: int, batch: list[File], keep: Keep | None) -> None:
        with suppress(ChannelError):  # cosmetic; a real fault shows when the file is sent
            await self._channel.show_upload_status(chat_id, batch[0].kind)
        batch = [await self._store_issued_papers(file) for file in batch]
        ready = [
            rendered_file
            for file in batch
            for rendered_file in await asyncio.to_thread(self._render_file, file)
        ]
        if keep:
            for rendered_file in ready:
                await keep(rendered_file)
            return
        photos: list[tuple[str, bytes, Markup]] = []
        documents: list[tuple[str, bytes, Markup]] = []
        for rendered_file in ready:
            alike = photos if rendered_file.as_photo else documents
            alike.append((rendered_file.name, rendered_file.content, rendered_file.caption))
        if photos:
            await self._send_with_retry(partial(self._channel.send_photos, chat_id, photos))
        for document in documents:
            await self._send_with_retry(partial(self._channel.send_document, chat_id, *document))

    async def _store_issued_papers(self, file: File) -> File:
        """Store an issued paper first, so that everybody receives the same bytes."""
        if file.paper_id and not file.stored:
            return replace(file, stored=await self._store_paper(file.paper_id), wording=None)
        return replace(file, parts=tuple([await self._store_issued_papers(x) for x in file.parts]))

    def _render_file(self, file: File) -> list[RenderedFile]:
        if file.parts:
            return self._pack_archives(file)
        content = load_content(file, self._store)
        return [RenderedFile(file.name, content, _is_photo(file, content), file.caption)]

    def _pack_archives(self, file: File) -> list[RenderedFile]:
        """Pack the parts into a ZIP, or into several if one would be too large to send."""
        packed = list[list[tuple[str, bytes]]]()
        left = 0
        for part in file.parts:
            content = load_content(part, self._store)
            if not packed or len(content) > left:
                packed.append([])
                left = LARGEST_SENT
            left -= len(content)
            packed[-1].append((part.name, content))
        stem, _, suffix = file.name.rpartition(".")
        names = [f"{stem}_{n}.{suffix}" for n in range(1, len(packed) + 1)]
        names = names if len(packed) > 1 else [file.name]
        return [
            RenderedFile(name, pack_zip(members), as_photo=False, caption=file.caption)
            for name, members in zip(names, packed, strict=True)
        ]

    async def _send_with_retry(self, send: Callable[[], Awaitable[None]]) -> None:
        """Send, and retry once after a short rate limit."""
        try:
            await self._send_with_timeout(send)
        except RateLimited as error:
            if error.seconds > MAX_RATE_LIMIT_SECONDS:
                raise
            await self.sleep(error.seconds)
            await self._send_with_timeout(send)

    @staticmethod
    async def _send_with_timeout(send: Callable[[], Awaitable[None]]) -> None:
        async with asyncio.timeout(SEND_SECONDS):
            await send()


def _is_photo(file: File, content: bytes) -> bool:
    from bot.files.pictures import fits_photo  # Pillow is slow to import

    return file.kind == "photo" and fits_photo(content)


def _group_into_albums(files: Iterable[File]) -> Iterator[list[File]]:
    """Yield consecutive photos in albums of up to ten, and documents one by one."""
    for kind, group in groupby(files, lambda file: file.kind):
        alike = list(group)
        size = ALBUM if kind == "photo" else 1
        for start in range(0, len(alike), size):
            yield alike[start : start + size]
