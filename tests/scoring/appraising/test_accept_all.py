"""Several sheets are accepted with one press."""

import re

import pytest

from handlers.i18n import translator
from models.scoring.actions.appraisal import agree_rest, change_item
from models.scoring.queries.appraisal import load_appraisal
from models.scoring.queries.appraised_total import sum_appraised
from models.scoring.tables import Appraisal, Sheet
from tests.scoring.way import PeriodDriver


@pytest.fixture
def way(stage):
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    return way


@pytest.fixture
async def head(stage, way):
    head = await stage.head()
    await head.send("/start")
    await head.tap_data(f"appraisal.show:{way.period_id}")
    return head


def list_untold(stage):
    return [sheet.id for sheet in stage.rows(Sheet) if sheet.appraised_at is None]


async def test_all_but_her_own_are_accepted_and_changed_points_stay(stage, way, head):
    verdict = (way.sheet_of("Kho bạc"), "I.1.1", "90", "thiếu minh chứng", None, stage.clock())
    stage.do(lambda session: change_item(session, way.head(session), *verdict))
    await head.tap("Duyệt cùng lúc 7")
    assert "giữ nguyên 1 mục" in head.card
    listed = dict(re.findall(r"(Kho bạc)\D+(\d[\d.,]*)", head.card))
    sheet_id = way.sheet_of("Kho bạc")
    total = stage.do(
        lambda s: sum_appraised(s, load_appraisal(s, way.head(s), sheet_id, stage.clock())).total
    )
    assert listed["Kho bạc"] == translator("vi").points(total)
    await head.tap("Công nhận 7")
    assert list_untold(stage) == [way.sheet_of("Cục Thuế")]
    assert [appraisal.points for appraisal in stage.rows(Appraisal) if appraisal.reason] == [90]


async def test_a_list_that_has_changed_is_shown_again(stage, way, head):
    await head.tap("Duyệt cùng lúc 7")
    sheet_id = stage.rows(Sheet)[2].id
    stage.do(lambda session: agree_rest(session, way.head(session), sheet_id, "", stage.clock()))
    way.tell(2)
    await head.tap("Công nhận 7")
    assert len(list_untold(stage)) == 7
    assert "Công nhận 6 bảng này" in head.buttons
