"""A paste into the outline is checked and stored once, and undone in one step."""

import sys

import pytest

from bot.files.import_export import import_criteria
from handlers.criteria.outline_grid import OutlineGrid
from models.criteria.queries import read_table_document
from models.criteria.tables import CriteriaSet, DraftRevision
from tests.criteria.imported import group, imported, item
from tests.databases import CLUSTER, SEEDED_AT
from tests.meetings.meetings import HEAD
from tests.page.scoring.grid_helpers import Office
from tests.page.scoring.worksheet import Worksheet
from tests.page.visitor import served


@pytest.fixture
async def head(stage):
    async with served(stage) as url:
        yield await Office(stage, url).join(HEAD)


async def open_outline(stage, head, count):
    items = [item(f"I.{n}", f"Việc {n}", 2) for n in range(1, count + 1)]
    items[0] |= {"kind": "count", "per_unit": 2}
    data = imported(sections=[group("I", "Nhiệm vụ", *items)], unused=())
    set_id = stage.do(lambda s: import_criteria(s, CLUSTER, data, SEEDED_AT, adopted=False).id)
    return await Worksheet(head, f"grid.outline:{set_id}").load()


async def paste(grid, count, points):
    keys = grid.tree.xpath("//tbody/@data-key")[1 : count + 1]
    seen = {name: stamp for name, stamp in grid.fields.items() if name.startswith("s.")}
    fields = {f"s.{key}.points": seen[f"s.{key}.points"] for key in keys}
    answer = await grid.post(fields | {f"v.{key}.points": points for key in keys})
    return answer.json()["faults"]


def read_total(stage):
    return read_table_document(stage.rows(CriteriaSet)[-1])["scale"]["base_max"]


async def test_a_paste_is_one_step_of_undo(stage, head):
    grid = await open_outline(stage, head, 60)

    for _ in range(2):
        assert await paste(grid, 40, "3") == {}

    [revision] = stage.rows(DraftRevision)
    assert read_total(stage) == 160
    assert '"base_max": 120' in revision.content


async def test_a_refused_cell_is_named_and_the_others_are_saved_together(stage, head):
    grid = await open_outline(stage, head, 5)

    assert list(await paste(grid, 5, "1")) == [grid.key("1")], "its price would not fit"
    assert (read_total(stage), len(stage.rows(DraftRevision))) == (6, 1)

    assert len(await paste(await grid.load(), 5, "90000")) == 5, "their sum is too large"
    assert read_total(stage) == 6


async def test_ten_times_the_cells_cost_at_most_eleven_times_the_calls(stage, head, monkeypatch):
    calls, save_all = [], OutlineGrid.save_all

    def count_calls(grid, edits):
        events = []
        sys.setprofile(lambda *_: events.append(None))
        try:
            return save_all(grid, edits)
        finally:
            sys.setprofile(None)
            calls.append(len(events))

    monkeypatch.setattr(OutlineGrid, "save_all", count_calls)
    for count in (10, 100):
        assert await paste(await open_outline(stage, head, count), count, "3") == {}

    few, many = calls
    assert many <= 11 * few
