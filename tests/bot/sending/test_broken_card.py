"""A bug in the route of the card on screen."""

import asyncio

from markupsafe import Markup

from bot.turns.dispatch import Dispatcher
from handlers.routing_tables import on
from handlers.toolkit.screen import Screen
from models.shared.messaging_tables import Inbox


async def test_a_bug_while_a_refusal_redraws_the_card_is_logged_and_told(
    stage, monkeypatch, caplog
):
    screens = {"once": Screen(Markup("Thẻ"), (), "test.show")}
    monkeypatch.setitem(on.ROUTES, "test.show", lambda _turn: screens.pop("once"))
    head = await stage.head()
    await head.tap_data("test.show")

    async with asyncio.timeout(30):
        await head.send("123")

    assert "mã sự cố" in head.card.lower()
    assert "error=KeyError" in caplog.text


async def test_the_lane_goes_on_when_no_apology_can_be_shown(stage, monkeypatch):
    def fail(*_args, **_options):
        raise ZeroDivisionError

    head = await stage.head()
    with monkeypatch.context() as patch:
        patch.setattr(Dispatcher, "_render_card", fail)
        async with asyncio.timeout(30):
            await head.send("/start")

    assert [bool(row.done_at) for row in stage.rows(Inbox) if row.error] == [True]

    await head.send("tôi chuyển công tác")

    assert "Đơn vị và người đại diện" in head.card
