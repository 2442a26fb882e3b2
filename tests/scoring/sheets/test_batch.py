"""A filled table goes to the unit that it names, and its preview shows what will be saved."""

from random import Random

import pytest

from models.scoring.rules.file_owner import list_file_owners
from models.scoring.tables import Entry, ProxySheet, Sheet, SheetFile, SheetState
from models.shared.text import fold_text
from tests.criteria.own_tables import HEADINGS, word_file
from tests.documents import sample_files
from tests.documents import sample_files as sample
from tests.page.phone import hidden_fields
from tests.scoring.sheets.filled_tables import excel_file, fill, open_own_table
from tests.stage import EVERYBODY

NAMES = {
    1: ("UBND xã An Hòa", "An Hòa"),
    2: ("UBND xã Bắc An Hòa", "Bắc An Hòa"),
    3: ("UBND xã An Hòa Tây", "An Hòa Tây"),
    4: ("Phòng Tài chính", "Tài chính"),
}
CLUSTER_NAME = "Khối Kinh tế - Tài chính"


def make_table(heading, points=9):
    """A table under this heading, which adds up to 77 and the `points` of II.2."""
    rows = fill({8: "", 10: str(points), 16: ""})
    return excel_file(rows, [(heading,), *HEADINGS])


def map_points(stage):
    return {sheet.id: sheet.points for sheet in stage.rows(Sheet) if sheet.points}


def test_a_name_is_found_in_any_spelling_but_not_inside_another():
    choose = Random(1).choice  # noqa: S311 - seeded
    for _ in range(200):
        unit = choose([*NAMES])
        name = choose([str, str.upper, fold_text])(choose(NAMES[unit]))
        file_name = f"tu cham_{name.replace(' ', choose(['', '-', '_']))}2026.docx"

        assert list_file_owners(
            [CLUSTER_NAME, name], ["a.docx"], NAMES, CLUSTER_NAME, heads=()
        ) == {unit}
        assert list_file_owners([CLUSTER_NAME], [file_name], NAMES, CLUSTER_NAME, heads=()) == {
            unit
        }


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("heading", "owners"), [(["Phòng Tài chính"], {1, 4}), (["Gửi Phòng Tài chính", "An Hòa"], {1})]
)
def test_a_files_name_settles_an_unclear_heading_but_does_not_overrule_one(heading, owners):
    assert list_file_owners(heading, ["an-hoa.docx"], NAMES, CLUSTER_NAME, heads=()) == owners


@pytest.mark.parametrize(
    ("heading", "file_name", "owners"),
    [
        (["Kính gửi: UBND xã Bắc An Hòa"], "a.docx", set()),
        (["Kính gửi: UBND xã Bắc An Hòa", "Phòng Tài chính"], "a.docx", {4}),
        (["Kính gửi: UBND xã Bắc An Hòa"], "hoa tay.docx", {3}),
        ([], "gui bac an hoa.docx", set()),
    ],
)
def test_the_heads_name_says_nothing_about_the_owner(heading, file_name, owners):
    assert list_file_owners(heading, [file_name], NAMES, CLUSTER_NAME, heads={2}) == owners


async def test_a_sheet_that_is_addressed_to_the_head_stays_its_senders(stage):
    period = open_own_table(stage)
    addressed = make_table("Kính gửi: Cục Thuế")
    unit = await stage.joins("Hải quan")
    await unit.send_file("a.xlsx", addressed)

    assert unit.points == "86"
    assert "Bảng ghi tên" not in unit.card

    head = await stage.head()
    await head.send_file("a.xlsx", addressed)

    assert "của đơn vị nào?" in head.card

    await head.send_file("kho bac.xlsx", make_table("Kính gửi: Cục Thuế", 3))
    await head.tap("Lưu 1 bảng")

    assert map_points(stage) == {period.sheet_of("Kho bạc"): 80}


@pytest.mark.by_page_too
async def test_the_head_sends_all_files_on_home_and_confirms_one_list(stage):
    period = open_own_table(stage)
    own, customs, treasury = map(period.sheet_of, ("Thuế", "Hải quan", "Kho bạc"))
    unit = await stage.joins("Hải quan")
    head = await stage.head()
    await head.send_file("1.xlsx", make_table("CỤC THUẾ", 1))
    await head.tap("Thuế")
    await head.send_file("2.xlsx", make_table("CỤC HẢI QUAN", 2))
    await head.send_file("kho-bac.docx", word_file(fill()))

    assert all(total in head.card for total in ("78", "79", "86"))
    assert map_points(stage) == {}

    save = head.data("Lưu 3 bảng")
    await head.tap("Lưu 3 bảng")
    await head.tap_data(save)

    assert map_points(stage) == {own: 78, customs: 79, treasury: 86}
    assert stage.rows(Sheet, id=own)[0].state == SheetState.DRAFT
    assert {row.sheet_id: row.number for row in stage.rows(ProxySheet)} == {customs: 1, treasury: 1}
    assert {file.name: file.sheet_id for file in stage.rows(SheetFile)} == {
        "1.xlsx": own,
        "2.xlsx": customs,
        "kho-bac.docx": treasury,
    }
    assert "79" in unit.text
    assert "Kho bạc" not in unit.text


@pytest.mark.parametrize(("heading", "shown"), [("BẢNG TỰ CHẤM", ""), ("CỤC HẢI QUAN", "Kho bạc")])
async def test_a_file_that_names_nobody_or_another_unit_is_asked_about(stage, heading, shown):
    period = open_own_table(stage)
    head = await stage.head()
    if shown:
        await head.tap_data(f"proxy.show:{period.sheet_of(shown)}")
    await head.send_file("a.xlsx", make_table(heading))

    assert "của đơn vị nào?" in head.card

    await head.tap("Hải quan")
    await head.tap("Lưu 1 bảng")

    assert map_points(stage) == {period.sheet_of("Hải quan"): 86}


@pytest.mark.parametrize("by_page", [EVERYBODY])
async def test_one_form_brings_several_files(stage):
    period = open_own_table(stage)
    head = await stage.head()
    await head.tap_data(f"proxy.units:{period.period_id}")
    files = [("file", (name, word_file(fill()))) for name in ("hai-quan.docx", "kho-bac.docx")]
    await head._do(lambda: head.wire.post("/gui", data=hidden_fields(head.tree), files=files))
    await head.tap("Lưu 2 bảng")

    assert map_points(stage) == {period.sheet_of("Hải quan"): 86, period.sheet_of("Kho bạc"): 86}


async def test_a_units_workbook_is_entered_for_that_unit(stage):
    sheet_id = open_own_table(stage).sheet_of("Hải quan")
    unit = await stage.joins("Hải quan")
    await unit.tap_data(f"sheet.item:{sheet_id}:4")
    await unit.send("8")
    await unit.tap_data(f"workbook.get:{sheet_id}")
    head = await stage.head()
    await head.send_file("a.xlsx", unit.files[-1][1])
    await head.tap("Lưu 1 bảng")

    assert [(row.sheet_id, [*row.answers]) for row in stage.rows(ProxySheet)] == [
        (sheet_id, ["II.1"])
    ]


async def test_files_that_cannot_be_saved_stay_on_the_list(stage):
    period = open_own_table(stage)
    head = await stage.head()
    await head.send_file("1.xlsx", make_table("Cục Hải quan", 1))
    await head.send_file("2.xlsx", make_table("Cục Hải quan", 2))
    await head.send_file("3.xlsx", make_table("Kho bạc Nhà nước", 3))
    await head.send_file("4.jpg", sample_files.picture())
    await head.tap("Lưu 1 bảng")

    assert map_points(stage) == {period.sheet_of("Kho bạc"): 80}
    assert all(name in head.card for name in ("1.xlsx", "2.xlsx", "4.jpg"))

    await head.tap("1.xlsx")
    drop = head.data("Bỏ tệp này")
    await head.tap_data(drop)
    await head.tap_data(drop)
    await head.tap("Lưu 1 bảng")

    assert map_points(stage)[period.sheet_of("Hải quan")] == 79


async def test_a_sheet_that_its_unit_has_handed_in_is_not_replaced(stage):
    period = open_own_table(stage)
    period.submit_all()
    head = await stage.head()
    await head.send_file("kho-bac.docx", word_file(fill()))

    assert "kho-bac.docx" in head.card
    assert not [label for label in head.buttons if "Lưu" in label]


@pytest.mark.in_ci
async def test_a_unit_is_asked_before_it_takes_another_units_file(stage):
    open_own_table(stage)
    unit = await stage.joins("Hải quan")
    await unit.send_file("a.xlsx", make_table("KHO BẠC NHÀ NƯỚC"))

    assert "Bảng ghi tên Kho bạc" in unit.card
    assert not stage.rows(Entry)

    await unit.send_file("a.xlsx", make_table("CỤC HẢI QUAN"))

    assert "Bảng ghi tên" not in unit.card


@pytest.mark.parametrize("cell", ["", "99"])
async def test_a_preview_counts_the_points_that_an_empty_or_refused_cell_keeps(stage, cell):
    sheet_id = open_own_table(stage).sheet_of("Hải quan")
    unit = await stage.joins("Hải quan")
    await unit.send_file("1.xlsx", excel_file(fill()))
    await unit.tap("8 thay đổi")
    await unit.send_file("2.xlsx", excel_file(fill({9: "7", 10: cell})))

    assert unit.points == "83"
    assert "II.2 giữ nguyên 9 điểm" in unit.card

    await unit.tap("1 thay đổi")

    assert map_points(stage) == {sheet_id: 83}


async def test_an_item_of_her_submitted_sheet_takes_other_units_sheets_but_no_evidence(stage):
    period = open_own_table(stage)
    head = await stage.head()
    period.submit_all(but=range(1, 8))
    await head.tap_data(f"sheet.item:{period.sheet_of('Thuế')}:1")

    await head.send_file("minh-chung.pdf", sample.pdf(1))
    assert "Nếu là minh chứng, đồng chí nhắn “rút lại bảng đã nộp”" in head.card

    await head.send_file("kho-bac.docx", word_file(fill()))
    await head.tap("Lưu 1 bảng")
    assert map_points(stage)[period.sheet_of("Kho bạc")] == 86
