"""A database in which every role has its seat."""

import shutil

import pytest

from bot.database import Database
from bot.key_places.ballot_key_store import KeyStore
from tests.authorization.cast import seat_everybody
from tests.authorization.play import Play
from tests.databases import share_statements


@pytest.fixture(scope="package")
def template(tmp_path_factory):
    path = tmp_path_factory.mktemp("cast") / "cast.db"
    database = Database(f"sqlite:///{path}", durable=False)
    database.upgrade()
    database.do(seat_everybody)
    database.close()
    return path


@pytest.fixture
def play(template, tmp_path):
    database = Database(f"sqlite:///{shutil.copy(template, tmp_path)}", durable=False)
    share_statements(database.engine)
    yield Play(database, KeyStore(tmp_path / "keys"))
    database.close()
