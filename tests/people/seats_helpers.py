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
