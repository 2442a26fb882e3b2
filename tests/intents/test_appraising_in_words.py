"""An appraisal and what follows it, in running conversation. The phrases are model-written."""

from decimal import Decimal

import pytest

from models.criteria.rules.answers import Answer
from models.criteria.rules.table import read_table
from models.scoring.rules.appraiser_replies import restores_points, split_off_denial
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_points
from models.shared.dates import get_local_date
from models.year.rules.steps import YearStep
from tests.intents.commands_helpers import route_of
from tests.intents.test_unexplained_words import clinic, document
from tests.remembered import remembered_conversation
from tests.scoring.appraising.appraisal_helpers import PLACE, UNIT, closed, rows, to_item, to_sheet
from tests.scoring.appraising.explaining_helpers import explains
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year

__all__ = ["clinic", "document"]

DECLARED = {PLACE: {"I.1": Answer(Decimal(95))}}
CUTS = {PLACE: {"I.1": ("8", "số liệu của Sở"), "II.2": ("3", "bị xuất toán")}}
PROPOSED = Ruling("4", "thiếu hồ sơ")


def list_saved(stage, way, unit=UNIT):
    return {code: (row.points, row.reason) for code, row in rows(stage, way, unit).items()}


@remembered_conversation
async def told(stage):
    unit = await stage.joins(UNIT)
    head, way = await closed(stage, DECLARED)
    way.appraise_all(CUTS)
    await stage.later(minutes=5)
    await unit.send("/start")
    return head, unit, way


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("before", "text", "after"),
    [
        (Ruling(), "cho 3 vì báo chậm, mà thôi 3,5", Ruling("3,5", "báo chậm")),
        (Ruling(), "trừ 2 vì báo chậm, à không trừ 1 thôi", Ruling("4", "báo chậm")),
        (
            Ruling(),
            "cho 3 vì báo chậm, thôi việc 2 người",
            Ruling("3", "báo chậm, thôi việc 2 người"),
        ),
        (Ruling(), "cho 4 vì chậm", Ruling("4")),
        (Ruling(), "cho lại 5 như cũ", Ruling("5")),
        (PROPOSED, "thôi 1 điểm nặng quá, trừ 0,5 thôi", Ruling("4,5", "thiếu hồ sơ")),
        (PROPOSED, "thôi cho 3 vì sai số liệu", Ruling("3", "sai số liệu")),
        (PROPOSED, "cho 3, lý do như cũ", Ruling("3", "thiếu hồ sơ")),
        (PROPOSED, "giữ lý do cũ", PROPOSED),
    ],
)
def test_a_correction_is_no_reason(document, before, text, after):
    table = read_table(document)

    assert amend_points(before, text, JudgedItem(table, table.items[-1], Decimal(5))) == after


@pytest.mark.in_ci
def test_a_denial_belongs_to_its_own_clause():
    assert restores_points("lỗi phần mềm thì không tính, trả lại điểm như tự chấm")
    assert not restores_points("thiếu hồ sơ, không trả lại điểm")
    assert split_off_denial("chưa có quyết định nên không cộng") == "chưa có quyết định"
    assert split_off_denial("lỗi phần mềm nên không tính") is None


@pytest.mark.parametrize(
    "texts",
    [
        ["II.4=3 vì thiếu hồ sơ, II.3 cho 4", "báo cáo chậm 4 lần"],
        ["II.4 = 3 vì thiếu hồ sơ; II.3 = 4 vì báo cáo chậm 4 lần"],
        ["dân số trừ 2 điểm do thiếu hồ sơ; báo cáo chậm 4 lần"],
        [
            "dân số cho 3 vì sai số liệu",
            "sửa lý do thành: thiếu hồ sơ",
            "II.3 cho 4",
            "lý do là báo cáo chậm 4 lần",
        ],
    ],
)
async def test_a_second_cut_is_not_the_reason_of_the_first(clinic, texts):
    head, way = await closed(clinic, {})
    await to_sheet(head)
    for text in (*texts, "lưu đi"):
        await head.send(text)

    assert list_saved(clinic, way) == {
        "II.4": (3, "thiếu hồ sơ"),
        "II.3": (4, "báo cáo chậm 4 lần"),
    }


async def test_a_cut_is_taken_back_before_it_is_saved(clinic):
    head, way = await closed(clinic, {})
    await to_sheet(head)
    await head.send("dân số cho 3 vì thiếu hồ sơ, tài chính cho 4 vì bị xuất toán")
    await head.send("gửi kết quả đi")

    assert "Thêm vào" not in head.buttons

    for text in ("tài chính thì thôi không trừ", "được, lưu lại"):
        await head.send(text)

    assert list_saved(clinic, way) == {"II.4": (3, "thiếu hồ sơ")}


@pytest.mark.parametrize(
    ("text", "route"),
    [
        ("đề nghị cụm chấp nhận số liệu giường bệnh 95%", "explaining.sure"),
        ("giường bệnh có báo cáo số 12 rồi, còn tài chính thì tôi đồng ý", "explaining.sure"),
        ("tôi muốn giải trình mục giường bệnh", "explaining.item"),
        ("giường bệnh thì tôi đồng ý 8 điểm", "explaining.show"),
        ("giường bệnh thì chị chấp nhận, đúng là chỉ 80%", "explaining.show"),
        ("giuong benh thi thoi, the cung duoc", "explaining.show"),
        ("sao giường bệnh lại xuống thế", "ask.rule"),
        ("giải trình của tôi được chấp nhận không", "ask.answer"),
    ],
)
async def test_only_a_contested_cut_is_explained(clinic, text, route):
    _, unit, _ = await told(clinic)
    await unit.send(text)

    assert route_of(clinic, unit).partition(":")[0] == route


async def test_points_of_an_unknown_item_are_no_reason(clinic):
    head, _ = await closed(clinic, {})
    await to_sheet(head)
    await head.send("tài chính 4 điểm, xe cộ 3 điểm")

    assert "⚠️" in head.card
    assert "xe cộ 3 điểm" in head.card
    assert "Chưa lưu" not in head.card


@pytest.mark.parametrize(
    "texts",
    [
        ["Kho bạc tự chấm 100 cao quá. II.4 = 3 vì thiếu hồ sơ"],
        ["II.4 cho 3 vì thiếu hồ sơ", "không, của Kho bạc cơ mà"],
        ["/start", "II.4 cho 3 vì thiếu hồ sơ", "Kho bạc II.4 cho 3 vì thiếu hồ sơ"],
    ],
)
async def test_the_named_unit_gets_the_cut(clinic, texts):
    head, way = await closed(clinic, {})
    await to_sheet(head)
    for text in texts:
        assert ("đơn vị nào?" in head.card) == text.startswith("Kho bạc II.4")
        await head.send(text)
    await head.send("lưu đi")

    assert list_saved(clinic, way, "Kho bạc") == {"II.4": (3, "thiếu hồ sơ")}
    assert not rows(clinic, way)


async def test_an_appraisers_questions_are_about_the_unit_on_screen(clinic):
    head, way = await closed(clinic, DECLARED)
    await to_item(head, "II.1")
    for text in ("đồng ý", "mục này nhất trí", "3 vì bị xuất toán", "lưu đi"):
        await head.send(text)

    assert list_saved(clinic, way) == {"II.1": (5, ""), "II.2": (3, "bị xuất toán")}

    for text, answer in {
        "giường bệnh họ khai bao nhiêu phần trăm?": "Đơn vị tự chấm: 95%",
        "họ bị trừ những mục nào?": "5 → 3. bị xuất toán",
        "còn ai chưa thẩm định không": "Chưa thẩm định xong: ",
    }.items():
        await head.send(text)

        assert answer in head.card, text

    await head.send("nãy giờ tôi đã trừ những mục nào?")
    await head.tap("Vì sao điểm thay đổi")

    assert "5 → 3. bị xuất toán" in head.card

    await head.send("Kho bạc thì nhất trí toàn bộ, không trừ gì")

    assert route_of(clinic, head) == f"appraisal.whole:{way.sheet_of('Kho bạc')}"


async def test_a_unit_accepts_one_cut_and_contests_another(clinic):
    head, unit, way = await told(clinic)
    await unit.send("mục tài chính thì tôi chấp nhận, không ý kiến gì")

    assert "không cần giải trình" in unit.card

    for text in ("/start", "giường bệnh bên tôi 95% thật mà", "bổ sung thêm: có báo cáo số 45"):
        await unit.send(text)

    assert "95% thật mà\ncó báo cáo số 45" in unit.card

    await unit.tap("Gửi giải trình")

    assert "có giải trình không?" not in unit.card

    await head.send("/start")
    await head.send("Hải quan giải trình gì thế?")

    assert route_of(clinic, head).startswith("appraisal.exchange")

    await head.send("/start")
    await head.send("Hải quan không chấp nhận, báo cáo chưa có dấu")
    await head.tap("Gửi trả lời")
    for text in (
        "sao mục giường bệnh vẫn bị trừ vậy",
        "cụm trưởng trả lời giải trình của tôi chưa?",
    ):
        await unit.send("/start")
        await unit.send(text)

        assert "báo cáo chưa có dấu" in unit.card, text
        assert "II.2" not in unit.card, text

    await head.send("mục tài chính của Hải quan tôi trừ nhầm, trả lại như họ tự chấm")
    await head.tap("Lưu mục II.2: 5")

    assert list_saved(clinic, way)["II.2"] == (5, "")


async def test_a_representatives_question_gets_its_own_answer(clinic):
    unit = await clinic.joins(UNIT)
    way = PeriodDriver(clinic)
    await unit.tap_data(f"sheet.item:{way.sheet_of(UNIT)}:1")
    await unit.send("95%")
    for text, answer in {
        "sao mục giường bệnh chỉ được 9 điểm?": "Đã lưu: 95%\n→ 9 điểm",
        "hồi tháng 6 có 1 vụ ngộ độc thì bị trừ bao nhiêu?": "→ 4 điểm",
        "cho tôi xem lại toàn bộ bảng": "Tổng điểm: 9",
        "tài chính lúc nãy đã ghi chưa em?": "Chưa chấm",
        "bao giờ có kết quả thẩm định?": "sau khi chốt tự chấm",
        "nộp lại": "Kiểm tra trước khi nộp",
    }.items():
        await unit.send(text)

        assert answer in unit.card, text


async def test_a_meeting_that_is_not_called_yet_is_told_by_its_planned_day(stage):
    unit = await stage.joins(UNIT)
    await stage.head()
    await unit.send("khi nào họp")

    assert "Dự kiến: " not in unit.card

    year = Year(stage, 2026)
    year.in_force()
    await stage.later(minutes=5)
    await unit.send("khi nào họp")
    day = get_local_date(year.state(YearStep.YEAR_REVIEW).at)

    assert f"{day:%d/%m}" in unit.card.partition("Dự kiến: ")[2]


UPHELD = "đề tài 215 chưa có số liệu kèm theo nên khối vẫn giữ mức trừ 2 điểm"


@pytest.mark.parametrize(
    ("text", "route", "shown"),
    [
        (f"Trả lời Hải quan: {UPHELD}", "appraisal.granting", ("I.1.", f"· {UPHELD}")),
        (f"Hải quan {UPHELD}", "appraisal.granting", ("I.1.", f"· {UPHELD}")),
        ("Trả lời Hải quan: đề tài chưa đủ, giữ nguyên", "appraisal.granting", ("I.1.", "Giữ")),
        ("Hải quan trừ 2 điểm vì thiếu dấu", "appraisal.granting", ("I.1.", "bao nhiêu điểm")),
        ("Hải quan tài chính vẫn giữ mức trừ 2 điểm", "appraisal.why", ("II.2.", "bao nhiêu điểm")),
        ("Hải quan bệnh án điện tử chỉ trừ 1 vì thiếu dấu", "appraisal.why", ("II.1.", "nhận: 4")),
    ],
)
async def test_a_waiting_explanation_takes_what_means_no_other_item(clinic, text, route, shown):
    head, unit, _ = await told(clinic)
    await explains(unit, code="I.1")
    await head.send("/start")
    await head.send(text)

    assert route_of(clinic, head).partition(":")[0] == route
    assert head.card.startswith(shown[0])
    assert shown[1] in head.card


async def test_an_answer_that_fits_several_explanations_asks_for_its_item(clinic):
    head, unit, _ = await told(clinic)
    for code in ("I.1", "II.2"):
        await explains(unit, code=code)
    await head.send("/start")
    await head.send(f"Trả lời Hải quan: {UPHELD}")

    assert "chưa rõ mục nào" in head.card

    await head.send("Trả lời Hải quan: II.2 giữ nguyên vì thiếu dấu")

    assert head.card.startswith("II.2.")
    assert route_of(clinic, head).startswith("appraisal.granting")


async def test_points_for_no_item_ask_for_it(clinic):
    head, way = await closed(clinic, {})
    await head.tap_data(f"appraisal.show:{way.period_id}")
    for text in ("Trừ Hải quan 2 điểm vì thiếu minh chứng", "cho Hải quan 50 điểm"):
        await head.send(text)

        assert head.card.startswith("⚠️ Chưa sửa điểm, vì chưa rõ mục nào.")

    await head.send("gửi thông báo cho Hải quan: đơn vị bị trừ 2 điểm")

    assert route_of(clinic, head).startswith("ask.")

    await head.send("/start")
    await head.send("Trừ Hải quan 2 điểm mục tài chính vì thiếu minh chứng")
    await head.tap("Lưu mục II.2: 3")

    assert list_saved(clinic, way) == {"II.2": (3, "thiếu minh chứng")}
