"""Makes and sends the files that a screen promises, after its turn has been committed."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import partial
from weakref import WeakValueDictionary

from markupsafe import Markup

from bot.channel import LARGEST_SENT, Channel, Gone, Moved, Trouble, Wait
from bot.files.store import Store
from bot.logs import log_trouble, new_reference
from handlers import words
from handlers.documents.archives import pack_zip
from handlers.documents.word import render
from handlers.i18n import Translator
from handlers.screen import File
from models.shared.refusals import Refusal

Notice = Callable[[Translator], Markup]

AT_ONCE = 2
"""Sendings whose files are being made or sent: what they hold, they hold in memory."""
ALBUM = 10
SEND_SECONDS = 120.0
PATIENCE = 30.0
"""Seconds that a sending waits where the channel asks it to; the person is looking."""


@dataclass(frozen=True, slots=True)
class Ready:
    """A file with its content."""

    name: str
    content: bytes = field(repr=False)
    as_photo: bool
    caption: Markup


Keep = Callable[[Ready], Awaitable[None]]


class FileSender:
    """Sends each file once, in order. What fails is said: the person presses again."""

    def __init__(
        self,
        channel: Channel,
        store: Store,
        on_gone: Callable[[int], Awaitable[None]],
        on_migrated: Callable[[int, int], Awaitable[None]],
        store_paper: Callable[[int], Awaitable[str]],
        sleep: Callable[[float], Awaitable[None]] = asyncio.sleep,
    ) -> None:
        self._channel, self._store, self.sleep = channel, store, sleep
        self._on_gone, self._on_migrated = on_gone, on_migrated
        self._store_paper = store_paper
        self._slots = asyncio.Semaphore(AT_ONCE)
        # One sending at a time for a chat: who presses again and again takes nobody's slot.
        self._chats: WeakValueDictionary[int, asyncio.Lock] = WeakValueDictionary()

    async def send(
        self, chat_id: int, files: Iterable[File], keep: Keep | None = None
    ) -> Notice | None:
        """Send the files, or give them to `keep`; on failure, return what to tell the person."""
        chat = self._chats.setdefault(chat_id, asyncio.Lock())
        try:
            async with chat, self._slots:
                for batch in _batches(files):
                    await self._send_batch(chat_id, batch, keep)
        except Refusal as refusal:
            return refusal.said
        except Gone:
            await self._on_gone(chat_id)
        except Moved as error:
            await self._on_migrated(chat_id, error.chat)
        except (Trouble, TimeoutError) as error:
            log_trouble("file", error)
        except Exception as error:  # noqa: BLE001 - a bug in the making: say so, with its reference
            reference = new_reference()
            log_trouble("file", error, reference)
            return partial(words.bug, reference)
        else:
            return None
        return words.file_not_sent

    async def _send_batch(self, chat_id: int, batch: list[File], keep: Keep | None) -> None:
        await self._announce(chat_id, batch[0])
        batch = [await self._with_papers_stored(file) for file in batch]
        ready = [each for file in batch for each in await asyncio.to_thread(self._make, file)]
        if keep:
            for each in ready:
                await keep(each)
            return
        photos = [(each.name, each.content, each.caption) for each in ready if each.as_photo]
        if photos:
            await self._patiently(partial(self._channel.photos, chat_id, photos))
        for each in ready:
            if not each.as_photo:
                await self._patiently(
                    partial(self._channel.document, chat_id, each.name, each.content, each.caption)
                )

    async def _with_papers_stored(self, file: File) -> File:
        """Nobody gets a rendering of an issued paper other than the one that is kept."""
        if file.paper_id and not file.stored:
            return replace(file, stored=await self._store_paper(file.paper_id), wording=None)
        return replace(file, parts=tuple([await self._with_papers_stored(x) for x in file.parts]))

    def _make(self, file: File) -> list[Ready]:
        if file.parts:
            return self._packed(file)
        content = self._content(file)
        return [Ready(file.name, content, _is_photo(file, content), file.caption)]

    def _content(self, file: File) -> bytes:
        if file.wording:
            return render(file.wording, self._store.get)
        return file.make() if file.make else self._store.get(file.stored)

    def _packed(self, file: File) -> list[Ready]:
        """The ZIP; where one would be too large to be sent, several, each with whole files."""
        packed, left = list[list[tuple[str, bytes]]](), 0
        for part in file.parts:
            content = self._content(part)
            if not packed or len(content) > left:
                packed.append([])
                left = LARGEST_SENT
            left -= len(content)
            packed[-1].append((part.name, content))
        stem, _, suffix = file.name.rpartition(".")
        names = [f"{stem}_{n}.{suffix}" for n in range(1, len(packed) + 1)]
        names = names if packed[1:] else [file.name]
        return [
            Ready(name, pack_zip(each), as_photo=False, caption=file.caption)
            for name, each in zip(names, packed, strict=True)
        ]

    async def _announce(self, chat_id: int, file: File) -> None:
        """“Sending a file …” on top of the chat, while it is being made."""
        try:
            await self._channel.announce(chat_id, file.kind)
        except Trouble:
            return  # a courtesy; what is really the matter shows with the file

    async def _patiently(self, send: Callable[[], Awaitable[None]]) -> None:
        """Once; once more where we are asked to wait for a moment."""
        try:
            await self._within(send)
        except Wait as error:
            if error.seconds > PATIENCE:
                raise
            await self.sleep(error.seconds)
            await self._within(send)

    @staticmethod
    async def _within(send: Callable[[], Awaitable[None]]) -> None:
        async with asyncio.timeout(SEND_SECONDS):
            await send()


def _is_photo(file: File, content: bytes) -> bool:
    from bot.files.pictures import fits_photo  # see there

    return file.kind == "photo" and fits_photo(content)


def _batches(files: Iterable[File]) -> Iterator[list[File]]:
    """Photos that follow each other together, ten at most; documents one by one."""
    album: list[File] = []
    for file in files:
        if file.kind != "photo" or len(album) == ALBUM:
            if album:
                yield album
            album = []
        if file.kind == "photo":
            album.append(file)
        else:
            yield [file]
    if album:
        yield album
