"""Contents on disk, by their hash."""

import errno
import hashlib
import os
from datetime import UTC, datetime, timedelta

import pytest
from sqlmodel import select

from bot.commands.disk_report import write_disk_report
from bot.config import Config
from bot.files import store as module
from bot.files.store import Store
from handlers.toolkit.i18n import translator
from models.people.tables import Person
from models.scoring.tables import Evidence, EvidenceKind, Sheet
from models.shared.refusals import FileLost, StoreFull

NOW = datetime(2026, 11, 9, tzinfo=UTC)


@pytest.fixture
def store(tmp_path):
    return Store(tmp_path / "data" / "files")


def every_file(store):
    return sorted(path for path in store.root.rglob("*") if path.is_file())


def aged(store, sha256, **age):
    moment = (NOW - timedelta(**age)).timestamp()
    os.utime(store.root / sha256[:2] / sha256, (moment, moment))


def test_a_stored_file_is_read_by_its_hash(store):
    sha256 = store.put(b"Minh chung")

    assert sha256 == hashlib.sha256(b"Minh chung").hexdigest()
    assert store.get(sha256) == b"Minh chung"
    assert Store(store.root).get(sha256) == b"Minh chung"


def test_the_same_content_lies_there_once(store):
    assert store.put(b"a") == store.put(b"a")
    assert len(every_file(store)) == 1


def test_only_we_may_look(store):
    store.put(b"a")
    (file,) = every_file(store)

    assert file.stat().st_mode & 0o777 == 0o600
    assert {path.stat().st_mode & 0o777 for path in (store.root, file.parent)} == {0o700}


@pytest.mark.parametrize("sha256", ["0" * 64, "", "../../../etc/passwd", "A" * 64, "0" * 63])
def test_an_unknown_hash_raises_file_lost(store, sha256):
    with pytest.raises(FileLost):
        store.get(sha256)


def test_a_file_that_rotted_is_lost_and_mended_by_putting_it_again(store):
    sha256 = store.put(b"right")
    (file,) = every_file(store)
    file.write_bytes(b"wrong")
    with pytest.raises(FileLost):
        store.get(sha256)

    store.put(b"right")

    assert store.get(sha256) == b"right"


def test_a_full_disk_leaves_nothing_behind(store, monkeypatch):
    def full(_number):
        raise OSError(errno.ENOSPC, "full")

    monkeypatch.setattr(module.os, "fsync", full)
    with pytest.raises(OSError, match="full"):
        store.put(b"a")

    assert not every_file(store)


def test_sweeping_spares_what_is_known_or_new(store):
    known, new, orphan = (store.put(name) for name in (b"known", b"new", b"orphan"))
    for sha256, age in ((known, 9), (orphan, 9), (new, 0)):
        aged(store, sha256, days=age)

    assert store.sweep({known}, NOW - timedelta(days=2)) == 1
    assert {path.name for path in every_file(store)} == {known, new}


def test_an_old_content_sent_again_is_new(store):
    sha256 = store.put(b"a")
    aged(store, sha256, days=9)
    store.put(b"a")

    assert store.sweep(frozenset(), NOW - timedelta(days=2)) == 0


def test_a_half_written_file_is_swept(store):
    sha256 = store.put(b"a")
    half = store.root / sha256[:2] / ".half"
    half.write_bytes(b"x")
    aged(store, sha256, days=9)
    os.utime(half, (0, 0))

    assert store.sweep({sha256}, NOW) == 1
    assert not half.exists()


def test_a_store_that_was_never_used_is_swept_in_peace(store):
    assert store.sweep(frozenset(), NOW) == 0


def test_a_full_store_refuses_what_is_new_until_there_is_room(tmp_path):
    store = Store(tmp_path, most=10)
    first = store.put(b"123456")
    with pytest.raises(StoreFull):
        store.put(b"1234567")
    assert store.put(b"123456") == first, "what is there takes no more room"
    store.get_path(first).unlink()  # swept by another process

    assert store.get(store.put(b"1234567")) == b"1234567"


def test_the_disk_report_lists_evidence_by_cluster_and_year(flat):
    flat.open_period()
    head = flat.do(lambda session: session.exec(select(Person.id).limit(1)).one())
    sheet = flat.rows(Sheet)[0].id
    kept = [flat.store.put(bytes(size)) for size in (3_000_000, 1_000_000)]
    proof = {"sheet_id": sheet, "code": "I.1.1", "kind": EvidenceKind.PDF, "by": head, "at": NOW}
    flat.do(lambda session: session.add(Evidence(**proof, sha256=kept[0])))
    config = Config(
        _env_file=None, database_url=flat.url, files_dir=flat.store.root, files_most_gb=5
    )
    lines = [line.split() for line in write_disk_report(flat.database, config, translator("en"))]

    assert [line[0] for line in lines] == ["3.0", "0.0", "1.0", "4.0"]
    assert lines[0][2:6] == ["cum-10-thanh-hoa,", "evidence", "of", "2026:"]
    assert "5 GB;" in " ".join(lines[-1])


def refuse_replacing(monkeypatch, found):
    """Act like Windows when another writer has just stored `found`, and it is being read."""

    def replace(_temporary, path):
        path.write_bytes(found)
        raise PermissionError

    monkeypatch.setattr("pathlib.Path.replace", replace)


def test_a_file_that_another_writer_has_just_stored_counts_as_stored(tmp_path, monkeypatch):
    store = Store(tmp_path)
    refuse_replacing(monkeypatch, b"minutes")

    name = store.put(b"minutes")

    assert store.get(name) == b"minutes"
    assert [path.name for path in store.get_path(name).parent.iterdir()] == [name]


def test_a_damaged_file_that_cannot_be_replaced_is_an_error(tmp_path, monkeypatch):
    refuse_replacing(monkeypatch, b"min")

    with pytest.raises(PermissionError):
        Store(tmp_path).put(b"minutes")
