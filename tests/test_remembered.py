"""A remembered conversation leaves what playing it leaves, and is played again when it must be."""

import asyncio
from datetime import timedelta

import pytest
from sqlalchemy import update

from models.people.tables import Cluster
from tests.bot.backups.backup_helpers import rows_of
from tests.remembered import remembered_conversation
from tests.scoring.sheets.sheet_helpers import at_item
from tests.stage import Stage
from tests.statements import record_statements


@pytest.fixture
async def stages(sqlite_template, tmp_path):
    both = [Stage(sqlite_template.copy(tmp_path)) for _ in range(2)]
    for stage in both:
        stage.remembers = True
        await stage.begin()
    yield both
    for stage in both:
        await stage.end()


def make_step():
    played_on = []

    @remembered_conversation
    async def step(stage, answer="95"):
        played_on.append(stage)
        phone = await at_item(stage, 1)
        await phone.send(answer)
        await stage.later(hours=1)
        return phone, stage.store.put(b"evidence")

    return step, played_on


async def test_the_second_stage_goes_on_as_the_first(stages):
    step, played_on = make_step()
    ends = []
    for stage in stages:
        head = await stage.head()
        phone, file = await step(stage)
        await phone.send("80")

        assert phone is await stage.joins("Cục Hải quan")
        assert stage.store.get_path(file).read_bytes() == b"evidence"
        ends.append((head.texts, phone.texts, stage.clock(), rows_of(stage.url)))

    assert played_on == stages[:1]
    assert ends[0] == ends[1]


async def list_statements_of_next_message(stage, step):
    phone, _ = await step(stage)
    with record_statements(stage.database.engine) as statements:
        await phone.send("/start")
    return statements


async def test_the_second_stage_does_not_read_again_what_the_first_has_cached(stages):
    step, played_on = make_step()
    first, second = [await list_statements_of_next_message(stage, step) for stage in stages]

    assert played_on == stages[:1]
    assert first
    assert second == first


@pytest.mark.parametrize(
    "change",
    [
        lambda stage: stage.clock.advance(timedelta(days=1)),
        lambda stage: stage.do(lambda s: s.execute(update(Cluster).values(province="")).rowcount),
        lambda stage: stage.store.put(b"earlier"),
        lambda stage: stage.stranger(),
        lambda stage: setattr(stage.app.dispatcher, "mail_signs_in", False),
        lambda stage: stage.restart(),
    ],
    ids=["clock", "database", "files", "chats", "memory", "restart"],
)
async def test_another_beginning_is_played(stages, change):
    step, played_on = make_step()
    if asyncio.iscoroutine(result := change(stages[1])):
        await result

    for stage in stages:
        await step(stage)

    assert played_on == stages


async def test_other_arguments_are_played(stages):
    step, played_on = make_step()

    await step(stages[0])
    await step(stages[1], "90")

    assert played_on == stages


async def test_an_ordinary_test_skips_steps(stage):
    assert stage.remembers


@pytest.mark.usefixtures("monkeypatch")
async def test_a_test_that_changes_the_program_plays_every_step(stage):
    assert not stage.remembers
