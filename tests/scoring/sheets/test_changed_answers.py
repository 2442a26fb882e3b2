"""What changes an answer or its evidence, and what leaves them as they are."""

from datetime import timedelta

import pytest

from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from models.scoring.actions.sheets import evidence, sheet
from models.scoring.queries.sheets.sheet import load_own_sheet_details
from models.scoring.tables import Entry, Evidence
from tests.scoring.sheets.proxy_helpers import Absent

pytestmark = pytest.mark.in_ci

ITEM, TIERED_ITEM = "I.1.1", "I.2.1"
LINK = "https://example.org/quyet-dinh"


@pytest.fixture
def way(flat):
    return Absent(flat)


@pytest.mark.parametrize("enter", [sheet.enter_answer, sheet.enter_note])
def test_a_cell_that_is_entered_again_is_no_change(way, flat, enter):
    def enter_cell(session, me, sheet_id, now):
        locked = sheet.lock_sheet_for_editing(session, me, sheet_id, now)
        return enter(locked, locked.loaded.items[ITEM], "95")

    assert way.do(way.unit, enter_cell) is True
    assert way.do(way.unit, enter_cell) is False
    assert [entry.version for entry in flat.rows(Entry)] == [1]


def test_an_emptied_cell_of_a_workbook_takes_its_points_away(way):
    way.do(way.unit, sheet.record_answer, ITEM, "77", None)
    assert way.sheet.points == 77

    stamp = compute_sheet_stamp(way.do(way.unit, load_own_sheet_details))
    way.do(way.unit, sheet.apply_workbook, {ITEM: sheet.WantedEntry(None, "")}, stamp)

    assert (way.sheet.points, way.sheet.answered) == (0, 0)


def test_a_number_that_cannot_be_the_asked_result_is_not_taken_for_points(way, flat):
    assert way.do(way.unit, sheet.answer_if_clear, TIERED_ITEM, "17", 0) is None
    assert flat.rows(Entry) == []

    way.do(way.unit, sheet.answer_if_clear, TIERED_ITEM, "17 điểm", 0)

    assert way.sheet.points == 17


def test_evidence_that_is_moved_to_its_own_item_stays(way, flat):
    piece = way.do(way.unit, evidence.attach_link, ITEM, LINK)

    def move(session):
        evidence.move_evidence(
            session, way.unit(session), piece.evidence_id, ITEM, flat.clock(), album=""
        )

    flat.do(move)

    assert [(row.code, row.removed_at) for row in flat.rows(Evidence)] == [(ITEM, None)]


def test_late_evidence_outdates_an_appraisal_only_when_it_is_new(way, flat):
    way.submit_all()
    way.close()
    first_sent_at = flat.clock() + timedelta(hours=1)
    for _ in range(2):
        flat.clock.advance(timedelta(hours=1))
        way.do(way.unit, evidence.attach_link, TIERED_ITEM, LINK)

    (entry,) = flat.rows(Entry, sheet_id=way.sheet_id, code=TIERED_ITEM)
    assert entry.at == first_sent_at
