"""Sheets for the tests that go a part at a time."""

from decimal import Decimal

from bot.files.import_export import import_criteria
from models.people.tables import Role
from models.scoring.tables import Entry, PeriodCode
from tests.authorization.cast import make_criteria
from tests.databases import CLUSTER
from tests.documents.sample_files import pdf
from tests.remembered import remembered_conversation
from tests.scoring.sheets.sheet_helpers import by_parts, go_to, sheet_of

UNIT = "Cục Hải quan"
PLAIN_IN_FIRST_PART = {"I.2.1", "I.2.3", "I.2.4", "I.3.2", "I.3.4", "I.4.1", "I.4.2"}
"""The items of the sample table's first part that need no figure."""
FIRST_PART = "7 mục còn lại đạt tối đa"


@remembered_conversation
async def at_first_part(stage, role=Role.LEADER):
    """Return a person of the unit who has pressed home's main button."""
    by_parts(stage)
    phone = await stage.joins(UNIT, role)
    if stage.period() is None:
        await stage.head()
        stage.open_period()
    await phone.send("/start")
    await phone.tap("tự chấm điểm")
    return phone


def read_answers(stage):
    return {row.code: row.answer for row in stage.rows(Entry) if row.answer is not None}


def read_figures(entry):
    return Decimal(entry.answer["actual"]), Decimal(entry.answer["target"])


def adopt_free_table(stage, sizes, name="Nội dung thi đua"):
    """Adopt a table of freely scored rows of ten points, with a bonus and a penalty."""
    sections = [
        {
            "code": f"P{part}",
            "name_vi": f"Nhóm nhiệm vụ {part}",
            "kind": "group",
            "max": 10 * size,
            "children": [
                {"code": f"P{part}.{row}", "name_vi": f"{name} {row}", "kind": "points", "max": 10}
                for row in range(1, size + 1)
            ],
        }
        for part, size in enumerate(sizes, start=1)
    ]
    extras = {
        key: {
            "code": code,
            "name_vi": title,
            "max": 10,
            "items": [{"code": f"{code}.1", "name_vi": title, "kind": kind, "max": 10}],
        }
        for key, code, kind, title in (
            ("bonus", "B", "bonus", "Điểm thưởng"),
            ("deductions", "T", "deduction", "Điểm trừ"),
        )
    }
    scale = {"base_max": 10 * sum(sizes), "bonus_max": 10, "deduction_max": 10}
    table = make_criteria(sections=sections, scale=scale, **extras)
    stage.do(lambda s: import_criteria(s, CLUSTER, table, stage.clock(), adopted=True))


@remembered_conversation
async def after_midyear(stage, *, submits=True):
    """Return a leader whose year-end sheet is open, after a mid-year sheet with three answers."""
    phone = await stage.joins(UNIT)
    stage.open_period(code=PeriodCode.MID_YEAR)
    await go_to(phone, 6)
    midyear = sheet_of(phone)
    await phone.send("I.2.1=mức 2\nI.2.2=7/12\nI.2.3=2 0")
    await phone.tap_data(f"evidence.show:{midyear}:6")
    await phone.send_file(
        "ket-luan.pdf", pdf(), caption="Số 15/QĐ-UBND ngày 12/03/2026 của UBND tỉnh"
    )
    await phone.tap_data(f"sheet.note:{midyear}:6")
    await phone.enter("Theo kế hoạch số 3")
    if submits:
        await phone.tap_data(f"sheet.check:{midyear}")
        await phone.tap("Vẫn nộp")
    stage.open_period(days=20)
    await stage.settle()
    await phone.tap("tự chấm điểm")
    assert sheet_of(phone) != midyear
    return phone
