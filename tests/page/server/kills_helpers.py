"""Helpers and values that `test_kills.py` shares with other tests."""

import asyncio

import httpx
from sqlmodel import select

from bot.files.import_export import import_criteria, read_sample_criteria
from bot.page.signing_in.visitor_cookies import name_plain_http_cookie
from models.people.actions.signing_in import devices
from models.people.queries.members import list_member_units
from models.people.tables import Cluster, Role
from models.scoring.tables import Sheet
from models.shared.dates import get_local_date
from tests.databases import CLUSTER
from tests.page.visitor import plain_client

ANSWERS = 8


def adopt_this_years_table(stage):
    """The real program lives in today's year, which need not be the sample's."""
    now = stage.clock()
    table = read_sample_criteria() | {"year": get_local_date(now).year}
    stage.do(lambda session: import_criteria(session, CLUSTER, table, now, adopted=True))


def seated(stage):
    """Every unit's leader with the page open: token by sheet."""
    adopt_this_years_table(stage)
    stage.open_period()

    def work(session):
        now = stage.clock()
        cluster = session.exec(select(Cluster).where(Cluster.code == CLUSTER)).one()
        sheets = {sheet.unit_id: sheet.id for sheet in session.exec(select(Sheet)).all()}
        tokens = {}
        for unit in list_member_units(session, cluster.id, get_local_date(now)):
            number = devices.draw_account_number(stage.rng)
            stage._seat(session, number, unit.name, Role.LEADER, CLUSTER)
            tokens[sheets[unit.unit_id]] = f"token-{unit.unit_id}"
            devices.sign_in(session, number, tokens[sheets[unit.unit_id]], now)
        return tokens

    return stage.do(work)


async def persistent(wire, path, **content):
    """A browser that sends its form again where no answer came."""
    while True:
        try:
            return await wire.post(path, **content)
        except httpx.TransportError:
            await asyncio.sleep(0.2)


async def at_work(url, sheet, token):
    """One answer after the other, each by a form of its own."""
    async with plain_client(
        base_url=url,
        headers={"Origin": url},
        cookies={name_plain_http_cookie(httpx.URL(url).port): token},
        timeout=30,
    ) as wire:
        await persistent(wire, "/bam", data={"to": f"sheet.show:{sheet}", "form": form_of(0)})
        for number in range(1, ANSWERS + 1):
            fields = {"text": f"I.1.1={70 + number}", "form": form_of(number)}
            await persistent(wire, "/gui", data=fields, files={"file": ("", b"")})


def form_of(number):
    return f"{1_762_650_000_000 + number:013d}-{number:016x}"
