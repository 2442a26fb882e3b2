"""Helpers and values that `test_push.py` shares with other tests."""

import contextlib

from bot.notifications.push import WebPusher
from bot.timing.clock import read_system_clock
from models.people.tables import Role
from tests.notifications.push_service import PushService
from tests.page.visitor import Visitor, served

PAGE = "https://thidua.tinh.gov.vn"


@contextlib.asynccontextmanager
async def pushing(stage):
    service = PushService()
    async with service.listening() as transport:
        stage.pusher, stage.address = WebPusher(PAGE, "", read_system_clock, transport), PAGE
        await stage.restart()
        async with served(stage) as service.url:
            yield service


async def subscribe(stage, service, visitor):
    """Do what the page's script does."""
    subscription = service.subscribe((await visitor.wire.get("/bao")).text)
    assert (await visitor.wire.post("/bao", data=subscription.form)).status_code == 204
    await stage.settle()
    return subscription


async def report_shown(visitor, subscription):
    """Do what the service worker does."""
    return await visitor.wire.post(f"/bao/{subscription.messages[-1]['device']}")


async def join_with_push(stage, service, unit="Kho bạc"):
    visitor = await Visitor(stage, service.url).joins(unit, role=Role.OFFICER)
    subscription = await subscribe(stage, service, visitor)
    await report_shown(visitor, subscription)
    subscription.messages.clear()
    return visitor, subscription
