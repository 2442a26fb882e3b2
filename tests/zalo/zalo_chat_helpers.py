"""Helpers and values that `test_zalo_chat.py` shares with other tests."""

from sqlmodel import select

from models.people.tables import AddressKind
from models.scoring.tables import Entry
from models.shared.messaging_tables import Card
from tests.notifications.mail_helpers import opens_a_period
from tests.zalo.platforms import Zalo

GONE = "Lựa chọn này không còn hiệu lực"


async def start(stage, kind=AddressKind.ZALO_BOT):
    zalo = Zalo(stage, kind)
    await zalo.restart()
    return zalo


async def reminded(stage, kind=AddressKind.ZALO_BOT):
    chat = await (await start(stage, kind)).join("Kho bạc")
    await opens_a_period(stage)
    return chat


async def at_first_item(stage, kind=AddressKind.ZALO_BOT):
    chat = await reminded(stage, kind)
    await chat.send("a")
    return chat


def answered(stage):
    return {entry.code: entry.answer for entry in stage.rows(Entry) if entry.answer}


async def join_without_page(stage, *units):
    """Return the chats of these units' leaders, none of whom can open the page."""
    zalo = Zalo(stage, AddressKind.ZALO_BOT)
    stage.address = ""
    await zalo.restart()
    return [await zalo.accept_invitation(stage.code_for(unit), unit) for unit in units]


async def notified(stage):
    """Let the waiting letters reach the page, and their notification reach Zalo."""
    await stage.settle()
    await stage.later(seconds=6)
    await stage.later(seconds=25)


def store_as_in_0_6_0(stage, keys):
    """Give the options of the only Zalo chat these keys, in a prompt that has no version."""

    def store(session):
        (card,) = (card for card in session.exec(select(Card)) if "zalo" in card.screen)
        options = dict(zip(keys, card.screen["zalo"]["options"].values(), strict=False))
        card.screen = {**card.screen, "zalo": {"options": options, "codes": 1, "chosen": ""}}

    stage.do(store)
