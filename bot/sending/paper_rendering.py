"""Render papers outside any transaction; an issued one only once, keeping its bytes."""

import asyncio
from functools import partial

from bot.database import Database
from bot.files.store import Store
from handlers.documents.paper_content import render_file_from_wording
from handlers.toolkit.screen import File
from models.shared.issued_papers import read_file, record_rendering


def load_content(file: File, store: Store) -> bytes:
    """Render a file, or read it from the store. This is slow, so call it in a worker thread."""
    if file.wording:
        return render_file_from_wording(file.wording, store.get)
    return file.make() if file.make else store.get(file.stored)


async def store_paper(database: Database, store: Store, file_id: int) -> str:
    """Return the hash of a paper's file, rendering and storing it first if nobody has.

    The bytes are on disk before their hash is committed, so a crash leaves at most a file that
    the sweep removes, and the wording from which to try again.
    """
    sha256, wording = await database.run(partial(read_file, file_id=file_id))
    if sha256:
        return sha256
    sha256 = await asyncio.to_thread(
        lambda: store.put(render_file_from_wording(wording, store.get))
    )
    return await database.run(partial(record_rendering, file_id=file_id, sha256=sha256))
