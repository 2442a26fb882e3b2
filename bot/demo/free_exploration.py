"""The demo's free exploration: seeds three clusters and runs the bot against the playground."""

import asyncio
import gc
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from random import Random

from rich.console import Console
from sqlalchemy import update
from sqlmodel import Session, col, select

from bot.database import Database
from bot.demo.bloc import play_month
from bot.demo.bot_runner import BEGINS, DemoBot
from bot.demo.channels import begin_zalo_chats, open_pages, run_pages_mail_and_zalo
from bot.demo.clock_controls import connect_clock_controls
from bot.demo.cluster import (
    has_answered_all,
    link_groups,
    mark_personas_reachable,
    open_chats,
    play_first_week,
)
from bot.demo.conference import play_conference
from bot.demo.language import adopt_language
from bot.demo.personas import PROVINCES, Cast, invite_and_join_everybody
from bot.demo.year import play_year
from bot.files.import_export import (
    CRITERIA_SAMPLE,
    SAMPLES,
    import_cluster,
    import_criteria,
    read_cluster,
    read_criteria,
)
from bot.files.store import Store
from bot.key_places.ballot_key_store import KeyStore
from bot.playground.telegram.state import World
from bot.system.signals import run_unless_stopped
from bot.timing.clock import MovableClock
from bot.turns.dispatch import MIN_READING_TIME
from bot.wiring.app import App
from handlers.toolkit.i18n import translator
from models.people.actions.features import set_features
from models.people.rules.features import Feature
from models.people.tables import Cluster
from models.reminders.actions.due_reminders import queue_due_reminders
from models.shared.messaging_tables import Letter, LetterState

JOINED_DAYS_AGO = 35
CRITERIA_OF_PROVINCES = CRITERIA_SAMPLE.with_name("cum-cac-tinh.yaml")


async def play_demo(
    url: str,
    world: World,
    clock: MovableClock,
    keep: Path | None,
    stop: asyncio.Event,
    out: Console,
) -> None:
    """Seed the database and run the bot against a running playground until `stop` is set."""
    with tempfile.TemporaryDirectory(prefix="thidua-demo-", ignore_cleanup_errors=True) as folder:
        path = keep or Path(folder) / "demo.db"
        database = Database(f"sqlite:///{path}", durable=keep is not None)
        store = Store(path.with_name(f"{path.stem}-files"))
        clock.set(BEGINS)
        keys = KeyStore(path.with_name(f"{path.stem}-keys"))

        def begin() -> Cast:
            database.upgrade()
            return prepare_demo(database, store, keys, world, clock())

        with _switch_threads_sooner():
            cast = await run_unless_stopped(stop, begin)
        gc.freeze()
        if cast:
            await _play(url, world, DemoBot(database, store, keys, clock), cast, stop, out)


@contextmanager
def _switch_threads_sooner() -> Iterator[None]:
    """Have a busy thread hand over the interpreter sooner, so that the tour stays quick."""
    interval = sys.getswitchinterval()
    sys.setswitchinterval(interval / 25)
    try:
        yield
    finally:
        sys.setswitchinterval(interval)


def prepare_demo(
    database: Database, store: Store, keys: KeyStore, world: World, now: datetime
) -> Cast:
    """Import the sample clusters, and play the stories of three of them up to `now`."""
    rng = Random(2026)  # noqa: S311 - the same story each time
    cast = database.do(lambda session: _gather(session, world, now, rng))
    play_month(database, store, cast, now, rng)
    play_conference(database, store, keys, cast, now, rng)
    database.do(lambda session: play_first_week(session, store, cast, now, rng))
    database.do(lambda session: play_year(session, store, cast))
    database.do(lambda session: queue_due_reminders(session, now))
    # Mark the story's past messages as sent.
    read = update(Letter).values(state=LetterState.SENT, sent_at=col(Letter.made_at))
    database.do(lambda session: session.execute(read))
    return cast


def _gather(session: Session, world: World, now: datetime, rng: Random) -> Cast:
    t = translator("vi")
    begun = now - timedelta(days=JOINED_DAYS_AGO)
    table = read_criteria(CRITERIA_SAMPLE, t)
    shorter = read_criteria(CRITERIA_OF_PROVINCES, t)
    for path in sorted((SAMPLES / "clusters").glob("*.yaml")):
        code = import_cluster(session, read_cluster(path, t), begun).code
        fitting = shorter if code == PROVINCES else table
        import_criteria(session, code, fitting, begun, adopted=True)
    for cluster in session.exec(select(Cluster)).all():
        set_features(session, cluster.id, *Feature)
    return invite_and_join_everybody(session, world, begun, now, rng)


async def _play(
    url: str, world: World, bot: DemoBot, cast: Cast, stop: asyncio.Event, out: Console
) -> None:
    database = bot.database
    clock = bot.clock
    world.language_changed.append(partial(adopt_language, world, database))
    await adopt_language(world, database)  # it may have been chosen during the preparation
    async with (
        run_pages_mail_and_zalo(world, cast, database, bot.store, bot.keys, bot.accept) as ways,
        bot.run_during_block(url, ways) as app,
    ):
        begin_zalo_chats(world)
        world.language_changed.append(partial(_write_in_zalo_again, world))
        connect_clock_controls(world, app)
        mark_personas_reachable(world, cast)
        await app.settle()  # this Monday's digest lies above the cards
        open_chats(world, cast)
        await open_pages(cast, app.accept, clock)
        await _wait_until_answered(app, world, cast)
        await asyncio.sleep(
            MIN_READING_TIME.total_seconds()
        )  # pressed sooner, it would be a second tap
        link_groups(world, cast)
        world.open_with(cast.list_first_pages())
        people = ",".join(str(person) for person in cast.list_first_pages())
        out.print(
            f"Ready to be explored freely, after the tour: {url}/#people={people}",
            highlight=False,
            soft_wrap=True,  # a broken address cannot be clicked
        )
        await stop.wait()


async def _write_in_zalo_again(world: World) -> None:
    """Get each Zalo chat an answer in the new language, since Zalo cannot redraw a message."""
    begin_zalo_chats(world)


async def _wait_until_answered(app: App, world: World, cast: Cast) -> None:
    """Wait, for about 20 seconds at most, until the bot has answered everybody."""
    for _ in range(400):
        if has_answered_all(world, cast):
            break
        await asyncio.sleep(0.05)
    await app.settle()
