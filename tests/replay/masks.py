"""Hide the values that chance decides, so that two recordings of one commit are equal."""

import json
import re

from models.people.tables import identify_channel

MASKS = [
    (re.compile(r"\b[0-9A-Z]{5}-[0-9A-Z]{5}\b"), "<code>"),
    (re.compile(r'"veiled": "[^"]+"'), '"veiled": "<encrypted>"'),
    (re.compile(r"\b(ballot\.\w+:\d+:\d+):[\w-]{16}(?![\w-])"), r"\1:<token>"),
    (re.compile(r'"cast": "[\w-]{16}"'), '"cast": "<token>"'),
    (re.compile(r"\bways\.end:[0-9a-f]{16}\b"), "ways.end:<browser>"),
    # The receipts of secret ballots, and the checkpoints of a record that holds them.
    (re.compile(r"\b[0-9a-f]{10}(?=</(?:code|b)>)|(?<=[0-9]:)[0-9a-f]{16,}\b"), "<hash>"),
    # Office files hold the time at which they were made, so their hashes differ too.
    (re.compile(r"\b[0-9a-f]{64}\b"), "<file>"),
    (re.compile(r"\b((?:batch|proxy)\.\w+:\d+):[0-9a-f]{12}\b"), r"\1:<file>"),
    (re.compile(r'"size": \d+'), '"size": 0'),
    (re.compile(r'"device": "[0-9a-f]{16}"'), '"device": "<browser>"'),
    (re.compile(r"(?<=sự cố )[0-9A-F]{8}\b"), "<reference>"),
]
ON_REAL_CLOCK = ("tests/journeys/test_readme_chats.py",)
"""These tests start the bot as a user does, so that every time in them differs."""
_TIME = re.compile(r"\b\d{10}(?:\d{3}|\.\d+)?\b|\b\d\d:\d\d(?::\d\d(?:\.\d+)?)?")


def name_chats(records):
    """Map each chat's id to a name. A page's id is drawn at random, so its name is its place."""
    chats = list(dict.fromkeys(record["chat"] for record in records))
    pages = [chat for chat in chats if identify_channel(chat) == "page"]
    names = {chat: f"{identify_channel(chat)} {chat}" for chat in chats}
    return names | {chat: f"page {place}" for place, chat in enumerate(pages, start=1)}


def mask_record(record, chats, test):
    """Return a copy of a record without its chance values. `chats` is what `name_chats` returns."""
    text = json.dumps(record, ensure_ascii=False)
    for chat, name in chats.items():
        if name.startswith("page"):
            text = text.replace(str(chat), name.removeprefix("page "))
    for pattern, mask in MASKS:
        text = pattern.sub(mask, text)
    if test.startswith(ON_REAL_CLOCK):
        text = _TIME.sub("0", text)
    return json.loads(text)
