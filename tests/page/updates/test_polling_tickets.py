"""A ticket spares any process the reading of a waiting tab, and opens nothing else."""

import re
from datetime import timedelta
from functools import partial

import pytest
from sqlalchemy import delete

from bot.page import long_polling
from bot.page.polling_tickets import Tickets, Watch
from bot.page.worksheets import grid_updates
from models.people.actions.signing_in import devices
from models.people.tables import PAGE_NUMBERS, Device, Role
from tests.page.scoring.grid_helpers import FIRST, Office
from tests.page.tab import Tab
from tests.page.visitor import served
from tests.statements import record_statements

WATCH = Watch(["cluster:1", "sheet:2"], 7, 60.0, {"sheet:2": 3})
SUBJECT = ("token", "grid.sheet:2")


@pytest.fixture
def tickets(tmp_path, stage):
    return Tickets(tmp_path / "page" / "key", stage.clock)


@pytest.fixture
async def office(stage, monkeypatch):
    monkeypatch.setattr(long_polling, "LOOK_SECONDS", 0.005)
    async with served(stage) as url:
        yield Office(stage, url)


def list_reads_of_screens(statements):
    return [sql for sql in statements if not re.search("FROM (topic|device)", sql)]


async def test_a_ticket_holds_in_every_process_that_shares_the_key(tickets, tmp_path, stage):
    ticket = tickets.issue(WATCH, SUBJECT)

    assert Tickets(tmp_path / "page" / "key", stage.clock).redeem(ticket, SUBJECT) == WATCH
    assert Tickets(tmp_path / "other" / "key", stage.clock).redeem(ticket, SUBJECT) is None


async def test_a_ticket_holds_only_unchanged_and_for_its_browser_and_screen(tickets):
    ticket = tickets.issue(WATCH, SUBJECT)

    assert tickets.redeem(ticket, ("another token", "grid.sheet:2")) is None
    assert tickets.redeem(ticket, ("token", "grid.sheet:3")) is None
    for damaged in ("", "a", "vé", ticket[:40], ticket[1:], ticket.swapcase()):
        assert tickets.redeem(damaged, SUBJECT) is None


@pytest.mark.parametrize(("passed", "left"), [(59, 1), (60, None), (-1, 60), (-60, None)])
async def test_a_ticket_runs_out_whichever_way_the_clock_goes(tickets, stage, passed, left):
    ticket = tickets.issue(WATCH, SUBJECT)

    stage.clock.set(stage.clock() + timedelta(seconds=passed))

    assert tickets.redeem(ticket, SUBJECT) == (left and WATCH._replace(seconds=left))


async def test_a_tickets_length_tells_neither_time_nor_count(tickets, stage):
    first = tickets.issue(WATCH, SUBJECT)
    stage.clock.advance(timedelta(microseconds=123_457))

    assert len(tickets.issue(WATCH._replace(changes=12_345), SUBJECT)) == len(first)


async def test_tickets_work_where_the_key_cannot_be_stored(tmp_path, stage):
    (tmp_path / "file").touch()
    tickets = Tickets(tmp_path / "file" / "key", stage.clock)

    assert tickets.redeem(tickets.issue(WATCH, SUBJECT), SUBJECT) == WATCH


async def test_a_worksheet_waits_unread_also_after_its_own_cell(office, monkeypatch):
    grid = await office.open()
    await grid.save(FIRST, result="80")
    patch = grid.answer.json()
    grid.tree.get_element_by_id("grid").set("data-revision", patch["revisions"][0][1])
    grid.tree.get_element_by_id("worksheet").set("data-ticket", patch["ticket"])
    monkeypatch.setattr(grid_updates, "WAIT_SECONDS", 0.1)

    with record_statements(office.stage.database.engine) as statements:
        assert (await grid.ask_for_news()).status_code == 204

    assert list_reads_of_screens(statements) == []


async def test_a_change_before_the_wait_voids_the_ticket(office):
    grid, colleagues = await office.open(), await office.open(role=Role.OFFICER)

    await colleagues.save(FIRST, result="80")

    assert (await grid.ask_for_news()).headers["X-Ticket"] == ""
    assert grid.key(FIRST) in (await grid.ask_for_news()).json()["stamps"]


async def test_no_ticket_outlasts_the_sign_in(office):
    visitor = await office.join()
    tab = await Tab(visitor).open("home.show")
    grid = await office.open(role=Role.OFFICER)

    office.stage.do(lambda session: session.execute(delete(Device)))  # invalidates no topic

    assert (await grid.ask_for_news()).status_code == 401
    assert (await visitor.wire.get("/moi", params={"seen": tab.data("seen")})).status_code == 401


async def test_a_tab_without_a_ticket_gets_the_present_screen_at_once(office):
    tab = await Tab(await office.join()).open("home.show")
    card = tab.card
    version = tab.data("seen").partition("~")[2]

    await tab.wait_for_news(seen=version)

    assert (tab.answer.status_code, tab.card) == (200, card)


async def test_waiting_keeps_a_browser_signed_in_and_an_unused_one_is_out(either_stage):
    stage, began = either_stage, either_stage.clock()
    for token in ("waiting", "unused"):
        stage.do(partial(devices.sign_in, user_id=PAGE_NUMBERS, token=token, now=began))

    def select(after, *tokens):
        return stage.do(partial(devices.select_signed_in, tokens=tokens, now=began + after))

    assert select(devices.LASTS, "waiting", "unknown") == {"waiting"}
    assert select(devices.LASTS + timedelta(days=1), "waiting", "unused") == {"waiting"}
