"""What is pasted into a worksheet ends at its own items, or is refused whole."""

from decimal import Decimal
from itertools import islice
from random import Random

import pytest

from models.criteria.tables import CriteriaSet
from models.scoring.tables import Appraisal, Entry, ProxySheet
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.meetings.meetings import HEAD
from tests.page.browsing import UNIT
from tests.page.scoring.worksheet import Worksheet
from tests.page.visitor import Visitor, served
from tests.scoring.sheets.carrying_helpers import DRAWINGS, copy_own_column, copy_table
from tests.scoring.sheets.filled_tables import open_own_table
from tests.scoring.sheets.pasting_helpers import (
    SHORT_CRITERIA,
    SHORT_POINTS,
    SHORT_TABLE,
    make_filled_table,
)
from tests.scoring.way import PeriodDriver

BONUSES = "III | Điểm thưởng | 40\n1 | Có sáng kiến cấp tỉnh | 20\n2 | Có mô hình mới | 20"
FLAT = "TT | Nội dung | Điểm\n1 | Kế hoạch | 25\n2 | Báo cáo | 25\n3 | Hồ sơ | 25\n4 | Họp | 25"
NESTED = """TT | Nội dung | Điểm
I | Chuyên môn | 50
1 | Kế hoạch | 15
2 | Giải ngân | 10
3 | Cải cách | 15
3.1 | Hồ sơ | 6
3.2 | Dịch vụ công | 5
3.3 | Công khai | 4
4 | Tiết kiệm | 5
5 | Tiếp dân | 5
II | Đoàn thể | 50
1 | Chi bộ | 20
2 | Công đoàn | 20
3 | Văn nghệ | 10"""
ASKS_FOR_COLUMN = "sao chép riêng cột “Tự chấm”"
COLUMN = "36\r\n27\r\n10\r\n8\r\n9\r\n"


@pytest.fixture
async def url(stage):
    async with served(stage) as url:
        yield url


async def open_worksheet(stage, url, way, kind="sheet", unit=UNIT):
    visitor = await Visitor(stage, url).joins(unit if kind == "sheet" else HEAD)
    return await Worksheet(visitor, f"grid.{kind}:{way.sheet_of(unit)}").load()


async def open_table(stage, url, kind="sheet", criteria=SHORT_CRITERIA):
    way = open_own_table(stage, Owner(criteria).data)
    if kind == "appraisal":
        way.submit_all()
        way.close()
    return await open_worksheet(stage, url, way, kind)


def load_points(stage, **where):
    entries = stage.rows(Entry, **where)
    return {x.code: Decimal(x.answer.get("actual") or x.answer["points"]) for x in entries}


# -- her own sheet --------------------------------------------------------------------------------


@pytest.mark.parametrize("drawing", DRAWINGS)
async def test_a_drawn_table_ends_with_her_points_or_a_request_for_her_column(stage, url, drawing):
    document, table, _, points = make_filled_table(12, 0)
    way = open_own_table(stage, document)
    drawings = (DRAWINGS[drawing](Random(seed)) for seed in range(200))  # noqa: S311 - test data
    tables = islice((drawn for drawn in drawings if drawn.table is table), 4)
    units = (UNIT, "Kho bạc", "Bảo hiểm", "Thống kê")

    for seed, (unit, drawn) in enumerate(zip(units, tables, strict=True)):
        grid = await open_worksheet(stage, url, way, unit=unit)
        program = ("Excel", "Word")[seed % 2]
        await grid.paste("I.1", copy_table(drawn, program, Random(seed)))  # noqa: S311
        assert load_points(stage, sheet_id=way.sheet_of(unit)) == {}

        if ASKS_FOR_COLUMN in grid.visitor.card:
            assert drawing in ("no headings", "other headings")
            assert not [label for label in grid.visitor.buttons if "Lưu" in label]
            if not drawn.points:
                continue
            await grid.visitor.say(copy_own_column(drawn))
        await grid.visitor.tap("Lưu 12 mục")
        assert load_points(stage, sheet_id=way.sheet_of(unit)) == drawn.points == points


async def test_a_column_that_fits_is_saved_from_the_cursor_down(stage, url):
    grid = await open_table(stage, url)

    assert await grid.paste("I.2", "27\r\n10\r\n8,5\r\n\r\n") == ""
    assert load_points(stage) == {"I.2": 27, "II.1": 10, "II.2": Decimal("8.5")}


@pytest.mark.parametrize(
    ("code", "text", "why"),
    [
        ("I.2", "27\n11\n8", "II.1: "),
        ("II.2", "8\n9\n7", "thuộc mục nào"),
        ("I.1", "Điểm trừ\n4\n3\n0\n2\n1", "không phải cột"),
        ("I.1", "Mã\tĐiểm năm trước\nI.1\t36\nI.2\t27", "không phải cột"),
        ("I.1", "36\n27\n10\n8\n9\n91", "91"),
        ("I.1", "36\t4\n27\t3", "thuộc mục nào"),
        ("I.1", "Đã xong\nChưa xong", "thuộc mục nào"),
    ],
    ids=["too high", "too long", "deductions", "last year", "wrong total", "two columns", "words"],
)
async def test_what_does_not_fit_saves_nothing_and_says_why(stage, url, code, text, why):
    grid = await open_table(stage, url)

    assert why in await grid.paste(code, text)
    assert load_points(stage) == {}


@pytest.mark.parametrize(
    ("code", "text"),
    [
        ("I.1", SHORT_TABLE),
        ("I.1", f"Điểm tự chấm\n{COLUMN}"),
        ("I.1", "63\n36\n27\n27\n10\n8\n9"),
        ("I.1", "\n36\n27\n\n10\n8\n9"),
        ("II.1", COLUMN),
        ("II.3", "II.1\t10\nII.2\t8\nii.3.\t9\nI\t63\nI.1\t36\nI.2\t27\nTổng\t90"),
    ],
    ids=["table", "heading", "subtotals", "gaps", "wrong cursor", "codes"],
)
async def test_any_other_copy_is_previewed_at_its_own_items(stage, url, code, text):
    grid = await open_table(stage, url, criteria=f"{SHORT_CRITERIA}\n{BONUSES}")

    assert await grid.paste(code, text) == ""
    assert load_points(stage) == {}

    await grid.save_preview()
    assert load_points(stage) == SHORT_POINTS


async def test_a_subtotal_that_would_fit_an_item_shifts_no_figure(stage, url):
    grid = await open_table(stage, url)

    assert "thuộc mục nào" in await grid.paste("I.1", "9\n4\n5")
    assert load_points(stage) == {}


@pytest.mark.parametrize("group", ["15\n6\n5\n4", "5\n2\n2\n1"], ids=["too high", "would fit"])
async def test_a_groups_subtotal_is_named_as_the_cause(stage, url, group):
    grid = await open_table(stage, url, criteria=NESTED)

    assert "dòng cộng" in await grid.paste("I.1", f"15\n10\n{group}\n5\n4,5")
    assert load_points(stage) == {}

    assert await grid.paste("I.2", "10\n6\n5\n4\n3") == ""
    assert load_points(stage) == {"I.2": 10, "I.3.1": 6, "I.3.2": 5, "I.3.3": 4, "I.4": 3}


async def test_a_table_without_parts_is_matched_by_its_numbers(stage, url):
    grid = await open_table(stage, url, criteria=FLAT)

    await grid.paste("1", "2\t20\n4\t22")
    await grid.save_preview()

    assert load_points(stage) == {"I.2": 20, "I.4": 22}
    assert "thuộc mục nào" in await grid.paste("1", "4\t3\n2\t2")


async def test_coded_rows_that_give_no_answer_are_named(stage, url):
    grid = await open_table(stage, url)

    await grid.paste("I.1", "I.1\t36\nI.2\t31\nIX\t5\nII.1\t10")
    assert [line in grid.visitor.card for line in ("I.2: chưa lấy “31”", "“IX”")] == [True, True]

    await grid.save_preview()
    assert load_points(stage) == {"I.1": 36, "II.1": 10}


async def test_a_few_rows_of_names_and_points_are_previewed(stage, url):
    grid = await open_table(stage, url)

    await grid.paste("I.1", "Sinh hoạt chi bộ đều đặn\t9\nHoạt động công đoàn cơ sở\t8")
    await grid.save_preview()

    assert load_points(stage) == {"II.1": 9, "II.2": 8}


async def test_a_name_beside_another_items_code_goes_by_the_name(stage, url):
    grid = await open_table(stage, url)

    await grid.paste(
        "I.1", "II.1\tHoạt động công đoàn cơ sở\t8\nII.2\tSinh hoạt chi bộ đều đặn\t10"
    )
    await grid.save_preview()

    assert load_points(stage) == {"II.1": 10, "II.2": 8}


@pytest.mark.parametrize(
    "text", ["Kết quả\n\n\n98%\n\n90", "I.1.1\tKế hoạch\t98\nI.1.3\tViệc gấp\t90"]
)
async def test_results_are_read_as_if_typed(stage, url, text):
    grid = await open_worksheet(stage, url, PeriodDriver(stage))

    await grid.paste("I.1.1", text)
    await grid.save_preview()

    assert load_points(stage) == {"I.1.1": 98, "I.1.3": 90}
    assert (await grid.load()).total == "161"


async def test_only_those_who_may_type_may_paste(stage, url):
    grid = await open_table(stage, url)
    stranger = await Visitor(stage, url).joins("Bảo hiểm")
    form = {"field": f"v.{grid.key('I.1')}.result", "text": COLUMN}

    async def post(visitor, **changes):
        return (await visitor.wire.post(f"{grid.url}/chep", data=form | changes)).status_code

    assert await post(grid.visitor) == 200
    assert await post(stranger) == 403
    assert await post(grid.visitor, field="v.gone.result") == 403
    assert await post(grid.visitor, field=f"v.{grid.key('I')}.result") == 403
    assert await post(grid.visitor, text="1" * 200_001) == 403
    assert load_points(stage) == {}


# -- on a unit's behalf ---------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("code", "text"),
    [
        ("I.1", SHORT_TABLE),
        ("I.1", "\n36\n27\n\n10\n8\n9"),
        ("I", "63\n36\n27\n27\n10\n8\n9\n90"),
        ("I.1", "\n".join(f"{code}\t{points}" for code, points in SHORT_POINTS.items())),
    ],
    ids=["table", "gaps", "subtotals", "codes"],
)
async def test_the_head_pastes_a_units_table(stage, url, code, text):
    grid = await open_table(stage, url, "proxy")

    await grid.paste(code, text, "points")
    await grid.visitor.tap("Lưu 90 điểm")

    answers = stage.rows(ProxySheet)[0].answers
    assert {code: Decimal(answer["actual"]) for code, answer in answers.items()} == SHORT_POINTS


async def test_the_heads_column_skips_the_parts_and_joins_the_draft(stage, url):
    grid = await open_table(stage, url, "proxy")

    await grid.paste("I.2", "27\n10\n8", "points")
    assert [grid.value(code, "points") for code in ("I.2", "II", "II.1")] == ["27", "", "10"]

    await grid.paste("I.1", "I.1\t36\nII.3\t9", "points")
    assert "Lưu 90 điểm" in " ".join(grid.visitor.buttons)


async def test_the_head_is_asked_for_the_column_of_a_table_of_deductions(stage, url):
    grid = await open_table(stage, url, "proxy")
    rows = (line.split("\t") for line in SHORT_TABLE.splitlines()[1:])
    text = "\n".join("\t".join((*x[:3], str(int(x[2]) - int(x[3])))) for x in rows)

    assert ASKS_FOR_COLUMN in await grid.paste("I.1", text, "points")
    assert (await grid.load()).total == "0"


# -- the appraisal --------------------------------------------------------------------------------


def load_appraisals(stage):
    return {row.code: (row.points, row.reason) for row in stage.rows(Appraisal)}


@pytest.mark.parametrize(
    "text",
    [
        "30\t\n7\tThiếu biên bản",
        "II.1\t7\tThiếu biên bản\nI.2\t30\t",
        "Mã\tNội dung\tThẩm định\tLý do\nI.2\tHồ sơ\t30\t\nII.1\tChi bộ\t7\tThiếu biên bản",
    ],
)
async def test_the_appraiser_pastes_points_with_their_reasons(stage, url, text):
    grid = await open_table(stage, url, "appraisal")

    assert await grid.paste("I.2", text, "points") == ""
    assert load_appraisals(stage) == {"I.2": (30, ""), "II.1": (7, "Thiếu biên bản")}


async def test_a_pasted_cut_waits_in_its_cell_for_the_reason(stage, url):
    grid = await open_table(stage, url, "appraisal")

    await grid.paste("I.2", "30\n7", "points")

    assert list(grid.faults) == [grid.key("II.1")]
    assert load_appraisals(stage) == {"I.2": (30, "")}


@pytest.mark.parametrize(
    ("text", "why"),
    [
        (SHORT_TABLE, "chỉ chép cột điểm"),
        ("40\t38\n30\t27", "chỉ chép cột điểm"),
        ("40\n30\n\n10", "chỉ chép cột điểm"),
        ("Mã\tTự chấm\nI.1\t40", "chỉ chép cột điểm"),
        ("I.1\t40\nI.2\t30\nIX\t5", "chỉ chép cột điểm"),
        ("40\n31", "I.2: "),
    ],
    ids=["table", "two columns", "gap", "self-scores", "unknown code", "too high"],
)
async def test_the_appraisal_refuses_anything_else_whole(stage, url, text, why):
    grid = await open_table(stage, url, "appraisal")

    assert why in await grid.paste("I.1", text, "points")
    assert load_appraisals(stage) == {}


# -- the criteria ---------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("text", "total"),
    [("50\n30\n5", "105"), ("80\n50\n30", ""), ("50\n30\n80\n5", ""), (SHORT_TABLE, "")],
    ids=["maxima", "subtotal above", "subtotal below", "table"],
)
async def test_the_criteria_take_only_a_column_of_their_items_points(stage, url, text, total):
    open_own_table(stage, Owner(SHORT_CRITERIA).data)
    head = await Visitor(stage, url).joins(HEAD)
    grid = await Worksheet(head, f"grid.outline:{stage.rows(CriteriaSet)[-1].id}").load()

    why = await grid.paste("I.1", text, "points")

    assert ("Bảng tiêu chí" in why, grid.total) == (not total, total or "100")
