"""Prepared states are built once: a step that begins as an earlier one began is not played again.

A step's outcome depends on its arguments, the database, the clock and the random numbers, and a
conversation's also on the files, the chats and the bot's memory. Together these are the key under
which the outcome is kept. Only on SQLite, whose content can be copied at once.
"""

import asyncio
import functools
import hashlib
import pickle
import sqlite3
from collections import deque
from contextlib import closing
from dataclasses import is_dataclass
from datetime import date, timedelta
from io import BytesIO
from operator import attrgetter

from sqlalchemy.util import LRUCache

from models.shared.shared_reads import _VERSIONS

MOST = 120
"""States kept, of about a megabyte each: those that were wanted last."""
STATEFUL_PARTS = (
    "clock",
    "store",
    "world",
    "world.calls",
    "world.faults",
    "world.files",
    "world.updates",
    "app.card_sender",
    "app.counting",
    "app.dispatcher",
    "app.dispatcher._lost_times",
    "app.papers",
    "app.reminders",
    "app.traffic",
    "app.upkeep",
)
"""The parts of a stage that keep something between two messages."""
_STAGE_FIELDS = ("moment", "offset", "_joined")
_DATA = (type(None), int, float, str, date, timedelta, tuple, list, deque, dict, set, frozenset)
_OUTCOMES = LRUCache(MOST, threshold=0.1)


def remembered(step):
    """Decorate a driver's method that changes only the database of its `stage`."""

    @functools.wraps(step)
    def play(self, *args, **options):
        stage = self.stage
        if not stage.database.is_sqlite:
            step(self, *args, **options)
            return
        arguments = repr((getattr(self, "cluster", ""), args, sorted(options.items())))
        key = _make_key(step, stage, arguments.encode())
        if outcome := _OUTCOMES.get(key):
            _restore_database(stage, *outcome)
        else:
            step(self, *args, **options)
            _OUTCOMES[key] = _copy_database(stage)

    return play


def remembered_conversation(step):
    """Decorate an async function that takes the stage first, and leads to where tests begin.

    It may return phones and drivers, but may not change its other arguments.
    """

    @functools.wraps(step)
    async def play(stage, *args, **options):
        if not _may_skip_conversation(stage):
            return await step(stage, *args, **options)
        _forget_real_time(stage)
        parts = _list_parts(stage)
        try:
            inputs = args, options, _read_memory(parts), _read_files(stage)
            before = _dump(inputs, parts, is_key=True)
        except pickle.PicklingError, AttributeError:  # a lambda cannot be compared
            return await step(stage, *args, **options)
        key = _make_key(step, stage, before)
        if outcome := _OUTCOMES.get(key):
            database, files, objects = outcome
            _restore_database(stage, *database)
            _restore_files(stage, files)
            return _restore_memory(parts, objects)
        result = await step(stage, *args, **options)
        if _may_skip_conversation(stage):
            _forget_real_time(stage)
            objects = _dump((_read_memory(parts), result), parts)
            _OUTCOMES[key] = _copy_database(stage), _read_files(stage), objects
        return result

    return play


def take_snapshot(stage):
    """Return a function that puts a stage back as it is now, as often as it is called."""
    parts = _list_parts(stage)
    database = _copy_database(stage)
    files = _read_files(stage)
    objects = _dump((_read_memory(parts), None), parts)

    def restore():
        _restore_database(stage, *database)
        _restore_files(stage, files)
        _restore_memory(_list_parts(stage), objects)

    return restore


def _may_skip_conversation(stage):
    """Say whether everybody is in Telegram, and nothing watches the bot or runs beside it."""
    return (
        stage.remembers
        and stage.database.is_sqlite
        and not (stage.by_page or stage.page_phones or _is_watched(stage.database.engine))
        and len(asyncio.all_tasks()) == 1
    )


def _is_watched(engine):
    return "_has_events" in vars(engine) or bool(engine.dispatch.before_cursor_execute)


def _forget_real_time(stage):
    """Drop what was measured by the machine's clock, which differs from test to test."""
    stage.app.card_sender._recent.clear()
    for call in stage.world.calls.rows:
        call["ms"] = 0


def _make_key(step, stage, inputs):
    content, random_state = _copy_database(stage)
    digest = hashlib.sha256(memoryview(content)[100:])  # the header counts changes
    digest.update(inputs)
    return step, stage.clock(), random_state, digest.digest()


def _copy_database(stage):
    with closing(stage.database.engine.raw_connection()) as connection:
        content = bytearray(connection.driver_connection.serialize())
    content[18:20] = b"\x01\x01"  # a database in memory has no write-ahead log
    return content, stage.rng.getstate()


def _restore_database(stage, content, random_state):
    with (
        closing(sqlite3.connect(":memory:")) as source,
        closing(stage.database.engine.raw_connection()) as connection,
    ):
        source.deserialize(content)
        source.backup(connection.driver_connection)
    stage.rng.setstate(random_state)
    _VERSIONS.pop(stage.database.engine, None)  # their numbers will be given out again


def _read_files(stage):
    """Map each path in the stage's folder to its mode and content; a folder has no content."""
    return {
        path.relative_to(stage._folder): (
            path.stat().st_mode,
            None if path.is_dir() else path.read_bytes(),
        )
        for path in sorted(stage._folder.rglob("*"))
    }


def _restore_files(stage, files):
    for path in list(stage._folder.rglob("*")):
        if path.is_file():
            path.unlink()
    for name, (mode, content) in files.items():
        path = stage._folder / name
        if content is None:
            path.mkdir(exist_ok=True)
        else:
            path.write_bytes(content)
        path.chmod(mode)


def _list_parts(stage):
    """List the objects that are restored in place, because the bot or the test holds them."""
    held = (stage.world.people, stage.world.chats, stage._joined)
    return [stage, *attrgetter(*STATEFUL_PARTS)(stage), *(x for by in held for x in by.values())]


def _list_references(parts):
    """List what is pickled by its place: the parts, and the clocks that read the machine's time."""
    stage = parts[0]
    return [*parts, *(calls.clock for calls in stage.app.traffic.calls.values())]


def _read_memory(parts):
    stage, *others = parts
    return [{name: getattr(stage, name) for name in _STAGE_FIELDS}, *map(_select_data, others)]


def _select_data(part):
    fields = ((name, getattr(part, name)) for name in getattr(part, "__slots__", ()) or vars(part))
    return {name: x for name, x in fields if isinstance(x, _DATA) or is_dataclass(x)}


def _dump(value, parts, *, is_key=False):
    """Pickle a value, with each of the stage's parts as its place in the list."""
    places = {id(part): place for place, part in enumerate(_list_references(parts))}
    file = BytesIO()

    class Pickler(pickle.Pickler):
        def persistent_id(self, obj):
            return places.get(id(obj))

    pickler = Pickler(file)
    pickler.fast = is_key  # equal values give equal bytes, whether they are shared or not
    pickler.dump(value)
    return file.getvalue()


def _restore_memory(parts, objects):
    """Put the pickled fields into the parts, and return a copy of the step's result."""
    references = _list_references(parts)

    class Unpickler(pickle.Unpickler):
        def persistent_load(self, pid):
            return references[pid]

    memory, result = Unpickler(BytesIO(objects)).load()
    for part, fields in zip(parts, memory, strict=True):
        for name, value in fields.items():
            if isinstance(old := getattr(part, name), dict):  # another object may share it
                old.clear()
                old.update(value)
            else:
                setattr(part, name, value)
    return result
