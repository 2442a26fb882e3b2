"""Cross-scoring and weights with an imported table, which marks no item for peers."""

import json

import pytest
from sqlalchemy import delete, update

from bot.files.import_export import import_criteria
from models.people.actions.features import set_features
from models.people.rules.features import Feature
from models.scoring.queries.score_table.ranking import compute_unfiltered_score_table
from models.scoring.tables import CrossTask, Entry, Period, PeriodCode, TableVersion
from tests.criteria.rules.criteria_tables import document_of
from tests.databases import CLUSTER
from tests.documents.papers import text_of
from tests.remembered import remembered_conversation
from tests.scoring.own_table.own_table_helpers import (
    TREASURY,
    amends_in_excel,
    imports_table,
    locks_table,
    read_agreed,
    reads_pdf,
)
from tests.scoring.short_table_helpers import lock_table
from tests.scoring.way import PeriodDriver

WEIGHTS = {
    "Điểm cuối cùng lấy theo": "Theo trọng số",
    "Trọng số: Tự chấm": 0.2,
    "Trọng số: Chấm chéo": 0.3,
    "Trọng số: Thẩm định": 0.5,
}
ADOPTED = "theo trọng số: tự chấm 20%, chấm chéo 30%, thẩm định 50%"
WITHOUT_PEERS = "theo trọng số: tự chấm 28,57%, thẩm định 71,43%"
WARNING = f"Chưa tổ chức chấm chéo, trong khi bảng tiêu chí quy định tính {ADOPTED}."
APPRAISED = {place: {"I.1": ("30", "thu chưa đạt dự toán")} for place in range(8)}


@remembered_conversation
async def adopts_weights(stage):
    head = await imports_table(stage)
    await amends_in_excel(head, information=WEIGHTS)
    return head


def appraise_full_sheets(stage):
    """Every unit claims all 100 points, and is appraised with 30 of the 40 for item I.1."""
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    way.appraise_all(APPRAISED)
    return way


async def cross_scores_one_unit(stage, head, way):
    """Open the round on screen; one unit gives 20 for I.1 of one other. Return that one's place."""
    await head.tap("Mở chấm chéo")
    sheets = stage.do(way.sheets)
    task = stage.rows(CrossTask, rater_unit_id=sheets[TREASURY].unit_id)[0]
    rater = await stage.joins("Kho bạc")
    await rater.tap_data(f"cross.task:{task.id}")
    await rater.enter("I.1=20 vì số thu chưa được xác nhận")

    assert "nhận xét: 16 vì" in rater.card  # the example fits the next item's 20 points

    for label in ("Cả phiếu", "mục còn lại", "✅ Như đơn vị tự chấm", "📤 Nộp"):
        await rater.tap(label)

    await head.tap_data(f"cross.closing:{way.period_id}")
    return [sheet.id for sheet in sheets].index(task.sheet_id)


@pytest.mark.in_ci
async def test_silent_peers_leave_no_unit_without_a_total(stage):
    head = await adopts_weights(stage)
    stage.do(lambda session: set_features(session, 1, Feature.CROSS, on=False))
    way = appraise_full_sheets(stage)
    await head.seeks("Chấm điểm")
    await head.tap("Tổ chức chấm chéo")
    scored = await cross_scores_one_unit(stage, head, way)

    assert "Các đơn vị sau chưa được ai chấm" in head.card

    await head.tap("Kết thúc ngay")
    await locks_table(head, way)
    # I.1 is 8 + 6 + 15 with the peer's 20 points, and (8 + 15) / 0.7 without.
    totals = ["89.00" if place == scored else "92.86" for place in range(8)]

    assert read_agreed(stage, way) == totals
    assert head.card.count("không có điểm chấm chéo\n") == 7

    paper = await reads_pdf(head, way)

    assert f"tính {ADOPTED}. Mục không có điểm chấm chéo tính {WITHOUT_PEERS}." in paper
    assert "Không tính điểm chấm chéo vì thiếu phiếu chấm: " in paper


async def test_the_head_is_warned_before_a_table_opens_without_its_cross_scores(stage):
    head = await adopts_weights(stage)
    await head.tap("Đọc từng phần")
    await head.tap("Bản in để ký")

    assert ADOPTED in " ".join(text_of(head.files[-1][1]).split())

    way = appraise_full_sheets(stage)
    await stage.settle()
    await head.tap_data(f"agreeing.next:{way.period_id}")

    assert WARNING in head.card
    assert head.buttons[0] == "Chấm chéo trước"

    await head.send("/bieuquyet")
    await head.tap("bảng điểm")

    assert WARNING in head.card
    assert head.data("Chấm chéo trước") == f"cross.setup:{way.period_id}"

    await locks_table(head, way)
    paper = await reads_pdf(head, way)

    assert read_agreed(stage, way) == ["92.86"] * 8
    assert f"Điểm cuối cùng tính {WITHOUT_PEERS}." in head.card
    assert f"Điểm cuối cùng tính {WITHOUT_PEERS}." in paper
    assert WARNING in paper


async def test_a_mid_year_that_weighs_the_appraisal_is_not_offered_to_skip_it(stage):
    head = await adopts_weights(stage)
    way = PeriodDriver(stage, code=PeriodCode.MID_YEAR)
    way.submit_all()
    await stage.settle()
    await head.tap_data(f"agreeing.close:{way.period_id}")

    assert head.buttons == ["✅ Chốt tự chấm điểm", "◀️ Để sau"]


async def test_without_a_method_of_its_own_a_table_only_shows_the_cross_scores(stage):
    head = await imports_table(stage)
    stage.do(lambda session: set_features(session, 1, Feature.CROSS, on=False))
    way = appraise_full_sheets(stage)
    await head.seeks("Chấm điểm")

    assert "Tổ chức chấm chéo" not in head.buttons

    for label in ("Bật, tắt tính năng", "Chấm chéo", "Bật"):
        await head.tap(label)
    await head.seeks("Chấm điểm")
    await head.tap("Tổ chức chấm chéo")
    await cross_scores_one_unit(stage, head, way)
    await head.tap("Kết thúc ngay")
    await locks_table(head, way)
    paper = await reads_pdf(head, way)

    assert read_agreed(stage, way) == ["90.00"] * 8
    assert "100 80 90" in paper
    assert "Điểm chấm chéo không tính vào tổng." in paper


@pytest.mark.in_ci
@pytest.mark.parametrize(("was_counted", "total"), [(True, 103), (False, 100)])
def test_a_locked_table_counts_an_appraised_bonus_only_if_it_was_agreed_so(
    flat, was_counted, total
):
    table = document_of(("I.1", "points", 100, {}))
    bonus = {"code": "B.1", "name_vi": "Sáng kiến", "kind": "points", "max": 5}
    table["bonus"] = {"code": "B", "name_vi": "Điểm thưởng", "max": 5, "items": [bonus]}
    table["scale"] |= {"bonus_max": 5, "may_exceed_base": True}
    table["periods"] = [{"code": "TK", "name_vi": "Tổng kết", "optional_sections": ["B"]}]
    table["final_score"] = {"method": "mean_cross"}
    flat.do(lambda s: import_criteria(s, CLUSTER, table, flat.clock(), adopted=True))
    way = PeriodDriver(flat)
    way.submit_all()
    flat.do(lambda session: session.execute(delete(Entry).filter_by(code="B.1")))
    way.close()
    way.cross_score()
    way.appraise_all({TREASURY: {"B.1": ("3", "có sáng kiến được công nhận")}})
    way.open()
    lock_table(way)
    unit_id = flat.do(way.sheets)[TREASURY].unit_id
    if not was_counted:  # as an earlier release has stored it
        content = json.loads(flat.rows(TableVersion)[0].content)
        del next(x for x in content["units"] if x["unit"] == unit_id)["points"]["B.1"]
        flat.do(lambda s: s.execute(update(TableVersion).values(content=json.dumps(content))))

    ranking = flat.do(lambda s: compute_unfiltered_score_table(s, s.get(Period, way.period_id))[2])

    assert next(x.final for x in ranking.standings if x.unit_id == unit_id) == total
