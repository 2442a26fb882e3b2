"""A damaged backup is refused and changes nothing; one that is accepted restores whole."""

import io
import shutil
import sqlite3
import tarfile
from collections import Counter
from contextlib import closing
from random import Random
from types import SimpleNamespace

import pytest
from typer.testing import CliRunner

from bot.backups.create import back_up, verify_backup
from bot.backups.restore import restore_backup
from bot.commands.cli import app
from bot.files.store import Store
from bot.system.refusals import (
    DamagedBackup,
    DamagedDatabase,
    IncompleteBackup,
    NoRoomForBackup,
    NotABackup,
)
from models.scoring.tables import Evidence
from tests.bot.backups.backup_damage_helpers import attach_papers
from tests.bot.backups.backup_helpers import ANNOUNCING, config_of, rows_of, unheard
from tests.scoring.attachments.evidence_helpers import B4, at_evidence
from tests.stage import Stage

PAGE = 4096
REFUSALS = (NotABackup, DamagedBackup, IncompleteBackup)


@pytest.fixture
def made(flat, tmp_path):
    papers, path = attach_papers(flat, 4), tmp_path / "backup.tar"
    assert back_up(config_of(flat), flat.database, path, unheard) == (4, 0)
    there = config_of(flat, tmp_path / "there")
    return SimpleNamespace(path=path, papers=papers, there=there, now=flat.clock())


def rewrite(path, change):
    """Repack a backup; `change(name, content)` returns a member's content, or None to drop it."""
    with tarfile.open(path) as archive:
        members = [(member, archive.extractfile(member).read()) for member in archive]
    with tarfile.open(path, "w") as archive:
        for header, content in members:
            if (changed := change(header.name, content)) is not None:
                header.size = len(changed)
                archive.addfile(header, io.BytesIO(changed))


def drop_manifest(path):
    """Turn a backup into what earlier versions wrote."""
    rewrite(path, lambda name, content: None if name == "manifest.json" else content)


def drop_free_pages(path):
    """Take the unused pages out of a backup's database; damage to them does no harm."""
    copy = path.with_name("vacuumed.db")
    with tarfile.open(path) as archive:
        copy.write_bytes(archive.extractfile("thidua.db").read())
    with closing(sqlite3.connect(copy)) as connection:
        connection.execute("VACUUM")
    rewrite(path, lambda name, content: copy.read_bytes() if name == "thidua.db" else content)


def damage(content, borders, rng):
    """Do what disks and interrupted copies do; half of the time near the start of a member."""
    data, at = bytearray(content), rng.randrange(len(content))
    if rng.random() < 0.5:
        at = rng.choice(borders) + rng.choice([0, rng.randrange(2048)])
    match rng.choice(["flip", "zero", "noise", "cut", "drop", "repeat"]):
        case "flip":
            data[at] ^= 1 << rng.randrange(8)
        case "zero":
            data[at : at + PAGE] = bytes(PAGE)
        case "noise":
            data[at : at + 64] = rng.randbytes(64)
        case "cut":
            del data[at:]
        case "drop":
            del data[at : at + rng.choice([1, 512, PAGE])]
        case "repeat":
            data[at:at] = data[at : at + 512]
    return bytes(data)


def test_each_of_200_damaged_backups_is_refused_or_restored_whole(flat, made, tmp_path):
    content, rows, outcomes = made.path.read_bytes(), rows_of(flat.url, *ANNOUNCING), Counter()
    with tarfile.open(made.path) as archive:
        borders = [member.offset for member in archive] + [archive.offset - 2048]
    restore_backup(made.there, made.path, made.now, unheard)
    assert rows_of(made.there.database_url, *ANNOUNCING) == rows
    for seed in range(200):
        shutil.rmtree(tmp_path / "there")
        made.path.write_bytes(damage(content, borders, Random(seed)))  # noqa: S311
        try:
            restore_backup(made.there, made.path, made.now, unheard)
        except REFUSALS:
            outcomes["refused"] += 1
            assert [path.name for path in (tmp_path / "there").rglob("*")] == ["data"], seed
        else:
            outcomes["restored"] += 1
            assert rows_of(made.there.database_url, *ANNOUNCING) == rows, seed
            assert {
                file_hash: Store(made.there.files_dir).get(file_hash) for file_hash in made.papers
            } == made.papers

    print(outcomes)
    assert outcomes["refused"] > 150
    assert outcomes["restored"], "damage to padding does no harm"


def test_an_earlier_versions_backup_restores_and_is_known_to_have_no_checksum(flat, made):
    assert verify_backup(made.path, unheard).has_checksums
    drop_manifest(made.path)

    assert not verify_backup(made.path, unheard).has_checksums
    restore_backup(made.there, made.path, made.now, unheard)
    assert rows_of(made.there.database_url, *ANNOUNCING) == rows_of(flat.url, *ANNOUNCING)


def test_an_earlier_versions_backup_is_refused_with_a_page_of_its_structure_destroyed(made):
    drop_manifest(made.path)
    drop_free_pages(made.path)
    assert not verify_backup(made.path, unheard).has_checksums
    content = made.path.read_bytes()
    with tarfile.open(made.path) as archive:
        database = archive.getmember("thidua.db")
    starts = range(database.offset_data, database.offset_data + database.size, PAGE)
    # The last page of a long value points to no other, so only a checksum would notice its loss.
    linked = [at for at in starts if any(content[at : at + 4])]
    for at in [linked[0], *Random(1).sample(linked, 15)]:  # noqa: S311
        made.path.write_bytes(content[:at] + bytes(PAGE) + content[at + PAGE :])
        with pytest.raises(DamagedBackup):
            verify_backup(made.path, unheard)


def test_an_earlier_versions_backup_cut_after_the_database_needs_consent(flat, made):
    rewrite(made.path, lambda name, content: content if name == "thidua.db" else None)

    with pytest.raises(IncompleteBackup) as refused:
        restore_backup(made.there, made.path, made.now, unheard)
    assert refused.value.count == 4
    restore_backup(made.there, made.path, made.now, unheard, allow_missing_files=True)
    assert rows_of(made.there.database_url, *ANNOUNCING) == rows_of(flat.url, *ANNOUNCING)


async def test_a_link_given_as_evidence_is_no_missing_file(stage, tmp_path):
    phone = await at_evidence(stage, B4)
    await phone.send("https://example.vn/bao-cao")

    assert [evidence.url for evidence in stage.rows(Evidence)] == ["https://example.vn/bao-cao"]
    assert back_up(config_of(stage), stage.database, tmp_path / "a.tar", unheard) == (0, 0)


def test_no_backup_is_made_of_a_damaged_database(sqlite_url, tmp_path):
    stage = Stage(sqlite_url)
    stage.database.close()
    with config_of(stage).sqlite_path.open("r+b") as file:
        file.seek(PAGE * 5)
        file.write(bytes(PAGE * 60))

    with pytest.raises(DamagedDatabase):
        back_up(config_of(stage), stage.database, tmp_path / "out" / "a.tar", unheard)
    assert list((tmp_path / "out").iterdir()) == []


def test_a_backup_never_fills_the_disk(flat, tmp_path):
    with pytest.raises(NoRoomForBackup):
        back_up(config_of(flat), flat.database, tmp_path / "out" / "a.tar", unheard, reserve=2**60)

    assert list((tmp_path / "out").iterdir()) == []


def test_the_commands_end_with_an_error_unless_all_is_there(flat, made, tmp_path):
    def run(*words, config=None):
        config = config or config_of(flat)
        env = {"DATABASE_URL": config.database_url, "FILES_DIR": str(config.files_dir)}
        env |= {"LANGUAGE": "en", "THIDUA_HOME": str(tmp_path), "COLUMNS": "300"}
        result = CliRunner().invoke(app, list(map(str, words)), env=env)
        return result.exit_code, result.output

    def expect(result, code, words):
        assert (result[0], words in result[1]) == (code, True), result

    expect(run("backup", made.path, "--verify"), 0, "is sound: the database and 4 files")
    expect(run("backup", made.path), 1, "is not written over")
    expect(run("backup", "--verify"), 1, "no nightly backup")
    lost, rotten, *_ = made.papers
    flat.store.get_path(lost).unlink()
    flat.store.get_path(rotten).write_bytes(b"something else")
    short = tmp_path / "short.tar"
    expect(run("backup", short), 1, "and so in the backup: 2 files")
    expect(run("backup", short, "--verify"), 1, "lacks files")
    expect(run("restore", short, config=made.there), 1, "--allow-missing-files")
    expect(run("restore", short, "--allow-missing-files", config=made.there), 0, "Restored")
    rewrite(made.path, lambda _, content: content.replace("Kho bạc".encode(), "Kho bạn".encode()))
    expect(run("backup", made.path, "--verify"), 1, "is damaged (thidua.db)")
    expect(run("move", f"sqlite:///{tmp_path}/nowhere/new.db"), 1, "Create that database first")
