"""Screens show a deduction with its minus; input cells keep the plain figure."""

from decimal import Decimal

import pytest

from handlers.scoring.wording.item_points import format_out_of, sign_figure
from handlers.toolkit.i18n import translator
from models.criteria.rules.answers import Answer
from models.criteria.rules.table import read_table
from models.scoring.actions.explanations import explain_item
from models.scoring.tables import Appraisal
from tests.criteria.rules.criteria_tables import document_of
from tests.scoring.period_changes.steps import WHY, as_unit, find_place, read_sheet
from tests.scoring.sheets.filled_tables import open_own_table

UNIT = "Kho bạc"
DEDUCTION = {"code": "T.1", "name_vi": "Vắng họp", "kind": "deduction", "max": 5}
DOCUMENT = document_of(("I.1", "points", 60, {}), ("I.2", "points", 40, {})) | {
    "deductions": {"code": "T", "name_vi": "Điểm trừ", "items": [DEDUCTION]}
}


@pytest.mark.parametrize(
    ("code", "points", "shown"),
    [("T.1", "2", "−2"), ("T.1", "0.5", "−0,5"), ("T.1", "0", "0"), ("I.1", "2", "2/60")],
)
def test_only_a_deduction_that_takes_points_has_a_minus(code, points, shown):
    item = read_table(DOCUMENT).get_item(code)

    assert format_out_of(item, Decimal(points), translator("vi")) == shown


@pytest.mark.parametrize("text", ["", "0,0", "2 lần", "−2"])
def test_what_is_no_plain_amount_gets_no_sign(text):
    assert sign_figure(read_table(DOCUMENT).get_item("T.1"), text) == text


async def test_a_pasted_column_shows_what_is_taken_off(stage):
    period = open_own_table(stage, DOCUMENT)
    unit = await stage.joins(UNIT)
    await unit.tap_data(f"sheet.show:{period.sheet_of(UNIT)}")
    await unit.send("Tự chấm\n55\n38\n2")

    assert "T.1: chưa chấm → trừ 2 điểm" in unit.card


async def test_the_appraiser_names_a_deduction_by_its_printed_number(stage):
    deductions = DOCUMENT["deductions"] | {"items": [DEDUCTION | {"code": "T.3"}]}
    period = open_own_table(stage, DOCUMENT | {"deductions": deductions})
    head = await stage.head()
    period.submit_all({})
    period.close()
    await head.tap_data(f"appraisal.sheet:{period.sheet_of(UNIT)}")
    await head.send("mục 3 trừ 2 vì vắng một buổi")

    assert "−2 · vắng một buổi" in head.card

    await head.send("trừ 1 điểm")

    assert "“T.3 2 vì …”" in head.card

    await head.send("T.3 3 vì vắng hai buổi")

    assert "−3 · vắng hai buổi" in head.card


async def test_the_appraiser_sees_what_is_taken_off(stage):
    period = open_own_table(stage, DOCUMENT)
    head = await stage.head()
    period.submit_all({at: {"T.1": Answer(Decimal(2))} for at in range(8)})
    period.close()
    await head.tap_data(f"appraisal.item:{period.sheet_of(UNIT)}:3")

    assert "trừ 2 điểm" in head.card

    await head.send("3 vì vắng thêm một buổi")

    assert "−2" in head.card
    assert "−3" in head.card
    assert head.buttons[0] == "✅ Lưu mục T.1: −3"


async def test_an_answer_offers_the_units_own_deduction_with_its_minus(stage):
    period = open_own_table(stage, DOCUMENT)
    head = await stage.head()
    period.submit_all({at: {"T.1": Answer(Decimal(2))} for at in range(8)})
    period.close()
    period.appraise_all({find_place(period): {"T.1": ("3", WHY)}})
    sheet_id = read_sheet(period).id
    as_unit(period, explain_item, sheet_id, "T.1", WHY)
    await head.tap_data("appraisal.exchange:1")
    await head.send("Giải trình hợp lý")
    await head.tap("−2 điểm")
    await head.tap("Gửi trả lời")

    assert stage.rows(Appraisal, sheet_id=sheet_id, code="T.1")[0].points == 2
