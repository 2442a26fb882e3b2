"""An installation with an open secret vote, whose keys lie where version 0.9.5 has put them."""

import shutil
from contextlib import closing

import pytest

from bot.key_places.ballot_key_store import KeyStore
from bot.settings.installation_folder import DATABASE, HOME
from bot.timing.clock import read_system_clock
from tests.secrecy.town import VotingInstallation, letters

CHOICES = ("o0", "o0", "o0", "o1", "o1")
COUNT = {"o0": 3, "o1": 2}


@pytest.fixture
def home(empty_template, tmp_path, monkeypatch):
    """The installation's folder. The user's state folder is `state`, beside it."""
    folder = tmp_path / "thi đua"
    (folder / "data").mkdir(parents=True)
    shutil.copy(empty_template.path, folder / DATABASE)
    for name in ("DATABASE_URL", "FILES_DIR", "KEYS_DIR", "BACKUP_DIR", "TELEGRAM_TOKEN"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv(HOME, str(folder))
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "state"))
    monkeypatch.setenv("LANGUAGE", "en")
    with closing(VotingInstallation(f"sqlite:///{folder / DATABASE}", folder, units=5)):
        pass
    open_vote(folder, KeyStore(folder / "keys"))
    return folder


def visit(folder, keys):
    town = VotingInstallation(f"sqlite:///{folder / DATABASE}", keys, keys=lambda same: same)
    town.rng.seed()
    town.now = read_system_clock()
    return closing(town)


def open_vote(folder, keys):
    """Open a secret vote in which all units vote; return its id."""
    with visit(folder, keys) as town:
        motion_id = town.poll(letters(2))
        for number, choice in enumerate(CHOICES):
            town.cast(motion_id, number, choice)
    return motion_id


def read_keys(folder):
    """Return the content of all key files in and below a folder, by name."""
    paths = (*folder.rglob("*.key"), *folder.rglob("*.veil"))
    return {path.name: path.read_bytes() for path in paths}
