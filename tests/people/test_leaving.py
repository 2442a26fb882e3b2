"""A unit that leaves is ranked or not, as the head answers, and is marked wherever it is ranked."""

from datetime import timedelta

import pytest

from models.honours.queries.honour_plan import load_plan
from models.people.refusals import ChangeBuiltOn
from models.people.rules.unit_change import UnitRequest
from models.scoring.tables import Sheet
from tests.people.repairs_helpers import count_taps, read_papers
from tests.people.units_helpers import END, Units
from tests.scoring.way import PeriodDriver
from tests.voting.preparing.agenda_helpers import in_order, locked

MARK = "rời cụm từ"


def open_table(stage):
    """Open a table in which the second unit of the roster comes first; return that unit too."""
    way = PeriodDriver(stage)
    way.submit_all(in_order(8) | {0: in_order(8)[7], 1: {}})
    way.close()
    way.appraise_all()
    way.open()
    return way, Units(stage).list_members()[1]


def lock(way):
    way.stage.clock.advance(timedelta(days=4))
    way.agree()


def read_plan(units):
    return units.stage.do(lambda session: load_plan(session, units.cluster_id, 2026))


async def test_a_unit_that_is_still_ranked_is_suggested_only_with_its_mark(stage):
    (way, best), units = open_table(stage), Units(stage)
    units.change(END, best.name)
    lock(way)
    head = await stage.head()
    await head.tap_data(f"honours.show:{units.cluster_id}:2026")
    line = next(line for line in head.card.splitlines() if f"1. {best.short_name}" in line)

    assert "Cờ thi đua" in line
    assert MARK in line

    await head.tap_data(f"dossier.download:{units.cluster_id}:2026")
    papers = read_papers(head.files[-1][1])

    for name in ("bao-cao-tong-ket", "bang-tong-hop-diem"):
        assert f"{best.name} không còn là thành viên." in papers[name]


def test_an_unranked_unit_leaves_its_rank_and_honour_to_the_next(either_stage):
    (way, best), units = open_table(either_stage), Units(either_stage)
    version = either_stage.period().version
    change = units.change(END, best.name, unranked=True)
    assert either_stage.period().version == version + 1
    lock(way)
    rows = read_plan(units).rows

    assert (rows[-1].unit_id, rows[-1].rank, rows[-1].honours) == (best.unit_id, None, ())
    assert (rows[0].rank, rows[0].left_on, rows[-1].left_on) == (
        1,
        None,
        units.today - timedelta(days=4),
    )
    with pytest.raises(ChangeBuiltOn):
        units.undo(change)


@pytest.mark.in_ci
def test_undoing_gives_the_rank_back(flat):
    (_, best), units = open_table(flat), Units(flat)
    units.undo(units.change(END, best.name, unranked=True))

    assert flat.rows(Sheet, unranked=True) == []


async def test_a_locked_table_keeps_its_ranks_and_asks_nothing(stage):
    way, units, head = locked(stage, answers=in_order(8)), Units(stage), await stage.head()
    await head.tap_data(f"ranking.show:{way.period_id}")
    await count_taps(head, "Hải quan", "Sửa đơn vị", "Giải thể")

    assert "Bảng điểm đã khóa giữ nguyên thứ hạng" in head.card
    assert not [label for label in head.buttons if "xếp hạng" in label]

    await head.tap_data(head.data("Ghi thay đổi") + ":1")
    await head.tap_data(f"ranking.show:{way.period_id}")

    assert stage.rows(Sheet, unranked=True) == []
    assert MARK in head.card
    assert read_plan(units).find_row(units.find("Hải quan")).left_on == units.today


def test_leaving_after_the_year_is_over_marks_nothing_in_it(flat):
    locked(flat, answers=in_order(8))
    units = Units(flat)
    units.change(END, "Hải quan", days=200)

    assert [row for row in read_plan(units).rows if row.left_on] == []


def test_a_button_from_before_the_question_still_confirms_its_request():
    stored = {"kind": "end", "day": "2026-11-09", "unit_id": 2, "other_id": 0}
    stored |= {"name": "", "short_name": ""}

    assert list(UnitRequest.deserialize(stored).serialize().items()) == list(stored.items())
