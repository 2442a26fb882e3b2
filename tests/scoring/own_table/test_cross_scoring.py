"""Cross-scoring and weights with an imported table, which marks no item for peers."""

import pytest

from models.people.actions.features import set_features
from models.people.rules.features import Feature
from models.scoring.tables import CrossTask, PeriodCode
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
    assert "100,00 80,00 90,00" in paper
    assert "Điểm chấm chéo không tính vào tổng." in paper
