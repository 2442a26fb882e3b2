"""Helpers and values that `test_seats.py` shares with other tests."""

import json
from dataclasses import dataclass

from models.people.tables import Role
from models.record.tables import RecordEntry
from tests.phone import Phone
from tests.remembered import remembered_conversation

DEPUTY = "Quản lý thị trường"


@dataclass
class People:
    """`leader` and `officer` speak for Kho bạc; `other` for a unit without an office."""

    head: Phone
    deputy: Phone
    leader: Phone
    officer: Phone
    other: Phone


@remembered_conversation
async def gather(stage):
    return People(
        await stage.head(),
        await stage.joins(DEPUTY),
        await stage.joins("Kho bạc"),
        await stage.joins("Kho bạc", Role.OFFICER),
        await stage.joins("Hải quan"),
    )


async def press(phone, data):
    await phone.send("/start")
    await phone.tap_data(data)


def voter_changes(stage):
    facts = [json.loads(row.body)["facts"] for row in stage.rows(RecordEntry, kind="voter-changed")]
    return [
        (change["unit"].removeprefix("thanh-hoa-"), change["how"], change["consent"])
        for change in facts
    ]


def list_readers(people, words):
    """Name those of the `People` who were sent these words."""
    return [name for name, phone in vars(people).items() if any(words in x for x in phone.texts)]
