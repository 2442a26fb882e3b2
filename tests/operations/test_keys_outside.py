"""Real processes carry an open secret vote through an upgrade, kills and moves, and count it."""

# ruff: noqa: F811 - tests name the imported fixtures as parameters

import shutil
from contextlib import contextmanager

from sqlalchemy import update

from bot.key_places.ballot_key_store import KeyStore
from bot.settings.installation_folder import HOME
from bot.timing.clock import read_system_clock
from models.shared.hearing import find_last_heartbeat
from models.voting.tables import Motion, MotionState
from tests.bench.programs import Program, free_port, wait_for
from tests.bot.cli_helpers import run
from tests.bot.key_places_helpers import COUNT, home, read_keys, visit  # noqa: F401 - a fixture
from tests.windows.installation import wait_until


@contextmanager
def serve(folder, state="state"):
    """Run the bot for a block, and kill it."""
    port, began = free_port(), read_system_clock()
    settings = {
        HOME: str(folder),
        "WEB_LISTEN": f"127.0.0.1:{port}",
        "XDG_STATE_HOME": str(folder.with_name(state)),
    }
    program = Program(folder.parent, folder.name, "-m", "bot", "run", **settings)
    try:
        wait_for(port, "/live", program)
        wait_until(lambda: has_run_since(folder, began), "it has made up for its absence")
        yield
    finally:
        program.kill()


def has_run_since(folder, moment):
    with visit(folder, KeyStore(folder / "keys")) as town:
        heartbeat = town.do(find_last_heartbeat)
    return heartbeat is not None and heartbeat > moment


def reach_deadline(folder):
    with visit(folder, KeyStore(folder / "keys")) as town:
        town.do(lambda session: session.execute(update(Motion).values(closes_at=town.now)))


def load_vote(folder):
    with visit(folder, KeyStore(folder / "keys")) as town:
        return town.motion(1)


def test_an_open_vote_is_counted_after_all_moves_and_its_copy_never(home, tmp_path):
    before = read_keys(home)
    with serve(home):
        pass
    copy = shutil.copytree(home, tmp_path / "copy")
    assert read_keys(copy) == {}

    with serve(copy):
        reach_deadline(copy)
        wait_until(lambda: load_vote(copy).key_away_since, "it has missed the key")
    assert (load_vote(copy).state, read_keys(tmp_path / "state")) == (MotionState.OPEN, before)

    assert run("relocate", tmp_path / "relocated").exit_code == 0
    renamed = (tmp_path / "relocated").rename(tmp_path / "renamed")
    with serve(renamed, state="another user's state"):
        reach_deadline(renamed)
        wait_until(lambda: not read_keys(tmp_path / "state"), "the key is destroyed")
    assert load_vote(renamed).result["votes"] == COUNT
