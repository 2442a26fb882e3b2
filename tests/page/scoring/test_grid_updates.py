"""An open worksheet waits without asking, and hears at once of whatever concerns it."""

import asyncio
from datetime import timedelta

import pytest
from sqlalchemy import update

from bot.files.import_export import SAMPLES, import_cluster, read_cluster
from bot.page import long_polling
from bot.page.worksheets import grid_updates
from handlers.toolkit.i18n import translator
from models.criteria.rules.points import compute_end_of_grace
from models.people.actions.mandates import end_mandate
from models.people.outbox import invalidate_screens
from models.people.tables import Mandate, Role
from models.scoring.actions.appraisal import appoint_appraiser, dismiss_appraiser
from models.scoring.actions.cancelling import cancel_period
from models.scoring.actions.period import move_deadline, return_sheet
from models.scoring.tables import Sheet
from models.shared.dates import compute_day_end, get_local_date
from tests.databases import CLUSTER
from tests.documents.sample_files import picture
from tests.meetings.meetings import HEAD
from tests.page.browsing import UNIT
from tests.page.scoring.grid_helpers import FIRST, Office
from tests.page.scoring.worksheet import Worksheet
from tests.page.updates.live_helpers import call_meeting
from tests.page.visitor import served
from tests.statements import record_statements

SOON = timedelta(seconds=0.2)


@pytest.fixture
async def office(stage, monkeypatch):
    monkeypatch.setattr(long_polling, "SWEEP_SECONDS", 3600)
    monkeypatch.setattr(long_polling, "LOOK_SECONDS", 0.005)
    async with served(stage) as url:
        yield Office(stage, url)


async def wait_until_held(stage, asking):
    while not stage.page.changes._waiters:
        assert not asking.done(), asking.result()
        await asyncio.sleep(0.005)
    return asking


async def hold(office, grid, ballot=""):
    """Return the worksheet's request for news, once the server holds it."""
    await grid.load()
    return await wait_until_held(office.stage, asyncio.create_task(grid.ask_for_news(ballot)))


async def hear(grid, held):
    """Return the status that ends the wait; after an empty answer the script asks again."""
    status = (await held).status_code
    return (await grid.ask_for_news()).status_code if status == 204 else status


def as_head(office, action, *arguments):
    stage = office.stage
    stage.do(lambda session: action(session, office.way.head(session), *arguments, stage.clock()))


async def test_an_untouched_worksheet_is_held_through_what_does_not_change_it(office):
    grid, neighbour = await office.open(), await office.join("Kho bạc")
    theirs = await Worksheet(neighbour, f"grid.sheet:{office.way.sheet_of('Kho bạc')}").load()
    held = await hold(office, grid)

    await theirs.save(FIRST, result="80")
    with record_statements(office.stage.database.engine) as statements:
        office.stage.do(lambda session: invalidate_screens(session, "cluster:1"))
        while not any("FROM audit" in sql for sql in statements):
            assert not held.done()
            await asyncio.sleep(0.005)
    await wait_until_held(office.stage, held)
    office.stage.page.changes.stop()

    assert ((await held).status_code, (await held).headers["Retry-After"]) == (204, "3")


async def test_a_wait_reads_no_answers_and_ends_before_a_proxy_gives_up(office, monkeypatch):
    assert 30 <= grid_updates.WAIT_SECONDS < 60  # at most two requests a minute
    monkeypatch.setattr(grid_updates, "WAIT_SECONDS", 0.05)
    grid = await office.open()
    with record_statements(office.stage.database.engine) as statements:
        answer = await grid.ask_for_news()

    assert (answer.status_code, answer.headers.get("Retry-After")) == (204, None)
    assert not [sql for sql in statements if "FROM entry" in sql]
    assert len(statements) <= 12


async def test_a_units_sheet_hears_of_every_change_to_it(office):
    stage, way, grid = office.stage, office.way, await office.open()
    theirs = await office.open(role=Role.OFFICER)
    later = stage.period().due_at + timedelta(days=1)

    async def answer_in_the_chat():
        chat = await office.join(role=Role.OFFICER)
        await chat.look(f"/s/sheet.show:{office.sheet_id}")
        await chat.say("I.1.1=90")

    for change in (
        lambda: theirs.save(FIRST, result="80"),
        lambda: theirs.attach(FIRST, "ảnh.jpg", picture()),
        answer_in_the_chat,
        lambda: as_head(office, move_deadline, way.period_id, later),
        way.submit_all,
        way.close,
        lambda: as_head(office, return_sheet, office.sheet_id, "Thiếu số liệu quý IV", later),
    ):
        held = await hold(office, grid)
        if asyncio.iscoroutine(changing := change()):
            await changing
        assert await hear(grid, held) == 200


async def test_a_target_that_the_operator_assigns_shows(office):
    grid = await office.open()
    roster = read_cluster(SAMPLES / "clusters" / f"{CLUSTER}.yaml", translator("vi"))
    unit = next(unit["code"] for unit in roster["units"] if UNIT in str(unit))
    roster["targets"] = [{"unit": unit, "criterion": FIRST, "value": 120}]
    held = await hold(office, grid)

    office.stage.do(lambda session: import_cluster(session, roster, office.stage.clock()))

    assert await hear(grid, held) == 200


async def test_the_deadline_and_the_end_of_the_grace_show_as_they_pass(office):
    stage, grid = office.stage, await office.open()
    due = stage.clock() + timedelta(hours=2)
    as_head(office, move_deadline, office.way.period_id, due)
    closing = compute_end_of_grace(due, stage.period().grace_days)

    for moment, shown in ((due, "Chậm 1 ngày"), (closing, "Đã hết thời gian nộp")):
        stage.clock.set(moment - SOON)
        held = await hold(office, grid)
        stage.clock.advance(2 * SOON)

        assert await hear(grid, held) == 200
        assert shown in (await grid.load()).answer.text


async def test_a_sign_out_a_cancelled_period_and_a_lost_seat_end_the_wait(office):
    grid = await office.open()
    held = await hold(office, grid)
    await grid.wire.post("/may", data={"do": "last"})
    assert await hear(grid, held) == 401

    head = await office.join(HEAD)
    grid = Worksheet(head, f"grid.sheet:{office.way.sheet_of(HEAD)}")
    held = await hold(office, grid)
    as_head(office, cancel_period, office.way.period_id)
    assert await hear(grid, held) == 403

    def resign(session, me, now):
        end_mandate(session, me, me.seats[0].mandate_id, now, get_local_date(now))

    grid = Worksheet(head, "grid.outline:1")
    held = await hold(office, grid)
    as_head(office, resign)
    assert await hear(grid, held) == 403


async def test_a_seat_that_ends_at_midnight_ends_the_wait(office):
    stage, grid = office.stage, await office.open(role=Role.OFFICER)
    today = get_local_date(stage.clock())
    stage.do(lambda s: s.execute(update(Mandate).filter_by(role=Role.OFFICER).values(to_on=today)))
    stage.clock.set(compute_day_end(today) + timedelta(seconds=1) - SOON)
    held = await hold(office, grid)

    stage.clock.advance(2 * SOON)

    assert await hear(grid, held) == 403


async def test_an_entry_for_a_unit_follows_its_draft_and_ends_when_the_unit_hands_in(office):
    head, route = await office.join(HEAD), f"grid.proxy:{office.sheet_id}"
    grid, other_tab = Worksheet(head, route), await Worksheet(head, route).load()

    held = await hold(office, grid)
    await other_tab.save("I", points="580")
    assert await hear(grid, held) == 200

    await head.look(f"/s/proxy.show:{office.sheet_id}")
    held = await hold(office, grid)
    await head.say("II=190")
    assert await hear(grid, held) == 200

    held = await hold(office, grid)
    office.way.submit_all()
    assert await hear(grid, held) == 403


async def test_an_outline_follows_the_edits_of_its_draft(office):
    head = await office.join(HEAD)
    other_tab = await Worksheet(head, "grid.outline:1").load()
    await other_tab.save(FIRST, points="90")
    other_tab.url = other_tab.answer.json()["url"]
    grid = Worksheet(head, other_tab.url.removeprefix("/bang/"))
    held = await hold(office, grid)

    await (await other_tab.load()).save(FIRST, name="Thu ngân sách")

    assert await hear(grid, held) == 200


async def test_an_appraisal_follows_a_colleague_and_ends_with_the_appointment(office):
    stage, way = office.stage, office.way
    way.submit_all()
    way.close()
    unit_id = stage.rows(Sheet, id=way.sheet_of("Kho bạc"))[0].unit_id
    as_head(office, appoint_appraiser, way.period_id, unit_id)
    grid, heads = await office.open("appraisal", "Kho bạc"), await office.open("appraisal", HEAD)

    held = await hold(office, grid)
    await heads.save(FIRST, points="90", note="Thiếu số liệu quý IV")
    assert await hear(grid, held) == 200

    held = await hold(office, grid)
    as_head(office, dismiss_appraiser, way.period_id, unit_id)
    assert await hear(grid, held) == 403


async def test_a_ballot_is_named_from_its_meetings_start_until_its_time_is_over(
    office, monkeypatch
):
    monkeypatch.setattr(grid_updates, "BALLOT_SECONDS", 0.05)
    stage, grid = office.stage, await office.open()
    sitting = call_meeting(stage, starts_in=SOON)
    motion = sitting.add()
    sitting.open(minutes=30)

    held = await hold(office, grid)
    stage.clock.advance(2 * SOON)
    ballot = (await held).headers["X-Follow"]
    assert ballot == f"/s/ballot.show:{motion}"

    held = await hold(office, grid, ballot)
    stage.clock.advance(timedelta(minutes=31))
    assert (await held).headers["X-Follow"] == ""
