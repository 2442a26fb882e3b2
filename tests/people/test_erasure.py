"""An erased name is left neither on other people's screens nor in the database's file."""

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from sqlalchemy import update

from bot.commands.person_data import PersonRequest
from models.people.tables import Person
from models.schema import METADATA
from models.shared.messaging_tables import Card, PageLetter
from tests.people.consents import confirm_latest
from tests.people.people_helpers import to_unit

NAME = "Phạm Anh Toàn"


async def ends_seat(stage):
    head = await stage.head()
    await stage.joins("Kho bạc")
    await stage.joins("Quản lý thị trường")
    await to_unit(head)
    for label in (NAME, "Kết thúc đại diện", "Kết thúc"):
        await head.tap(label)
    await confirm_latest(stage)
    await stage.later(minutes=1)
    return head


def forget(stage, name=NAME):
    person_id = stage.rows(Person, name=name)[0].id
    PersonRequest(stage.database, stage.clock()).forget(f"#{person_id}", yes=True)


def list_rows_with(stage, text):
    def search(session):
        tables = METADATA.tables.items()
        rows = (
            f"{name}: {list(row)}"
            for name, table in tables
            for row in session.execute(table.select())
        )
        return [row for row in rows if text in row]

    return stage.do(search)


@pytest.mark.by_page_too
async def test_no_table_keeps_the_name(either_stage):
    await ends_seat(either_stage)
    assert list_rows_with(either_stage, NAME)

    forget(either_stage)

    assert "\n".join(list_rows_with(either_stage, NAME)) == ""


async def test_the_file_keeps_nothing_of_what_was_deleted_earlier(stage):
    await ends_seat(stage)
    path = Path(stage.database.engine.url.database)
    with closing(sqlite3.connect(path, isolation_level=None)) as connection:
        connection.execute("PRAGMA secure_delete=OFF")
        connection.execute("CREATE TABLE earlier AS SELECT ? AS name", [NAME * 2000])
        connection.execute("DROP TABLE earlier")

    forget(stage)

    assert [file.read_bytes().count(NAME.encode()) for file in (path, Path(f"{path}-wal"))] == [
        0,
        0,
    ]


@pytest.mark.telegram
async def test_a_colleagues_longer_name_stays_whole(stage):
    head = await ends_seat(stage)
    [card] = stage.rows(Card, chat_id=head.user_id)

    def store(session):
        session.execute(update(Person).filter_by(name=NAME).values(name="H'Lan"))
        session.get(Person, card.person_id).name = "H'Lan Niê"
        screen = {"text": "H&#39;Lan Niê; H&#39;Lan", "notice": "H'Lanh; H'Lan"}
        session.add(
            PageLetter(chat_id=card.chat_id, letter_id=0, screen=screen, made_at=stage.clock())
        )

    stage.do(store)
    forget(stage, "H'Lan")
    screen = stage.rows(PageLetter, letter_id=0)[0].screen

    assert screen == {
        "text": "H&#39;Lan Niê; Former representative",
        "notice": "H'Lanh; Former representative",
    }


@pytest.mark.telegram
async def test_a_name_of_one_word_leaves_the_phrases_that_begin_with_it(stage):
    head = await ends_seat(stage)
    screen = {"text": "P1. Đồng ý\nNgười gửi: Đồng\nđ/c Đồng đã nộp"}
    letter = PageLetter(chat_id=head.user_id, letter_id=0, screen=screen, made_at=stage.clock())
    stage.do(lambda s: s.execute(update(Person).filter_by(name=NAME).values(name="Đồng")))
    stage.do(lambda session: session.add(letter))

    forget(stage, "Đồng")

    [stored] = stage.rows(PageLetter, letter_id=0)
    assert stored.screen["text"].splitlines() == [
        "P1. Đồng ý",
        "Người gửi: Former representative",
        "đ/c Former representative đã nộp",
    ]
