"""The head reads what an import left out, corrects rows and rules, and adopts the result."""

import json
import re
from datetime import UTC, datetime
from decimal import Decimal

import pytest

from handlers.criteria.criteria_workbook import write_criteria_workbook
from models.criteria import actions
from models.criteria.queries import parse_stored_table
from models.criteria.rules.editing.lines import read_lines
from models.criteria.rules.import_report import Unused, UnusedKind
from models.criteria.rules.setting_origins import DEFAULT_GRADES
from models.criteria.tables import CriteriaSet, DraftRevision, SetState
from models.scoring.tables import Entry
from tests.criteria.criteria_talk_helpers import adopts, sends, states
from tests.criteria.imported import OPEN_BONUS, group, imported, item
from tests.criteria.xlsx_file_helpers import TABLE, WRITTEN
from tests.documents.papers import text_of
from tests.pledges.agreement_helpers import put_up
from tests.pledges.goal_items_helpers import BUDGET
from tests.scoring.sheets.sheet_helpers import go_to


async def previewing(stage, data):
    """The head, with that draft on screen."""
    stage.do(lambda session: actions.add_version(session, 1, data, stage.clock()))
    head = await stage.head()
    await head.seeks("Bảng tiêu chí")
    await head.tap("Xem bản dự thảo")
    return head


async def taps(phone, *labels):
    for label in labels:
        await phone.tap(label)


def newest(stage):
    return max(stage.rows(CriteriaSet, cluster_id=1), key=lambda row: row.id)


@pytest.mark.by_page_too
async def test_a_row_that_was_left_out_is_found_scored_and_adopted(either_stage):
    stage = either_stage
    head = await previewing(stage, imported())
    assert "Tệp ghi tổng 100 điểm, nhưng bảng cộng lại là 90" in head.card
    assert "Mục II ghi 40 điểm, nhưng các dòng bên trong cộng lại là 30" in head.card
    assert "✅" not in head.card

    await head.tap("Nội dung chưa dùng (5)")
    for phrase in ("“Thưởng” · 0,5", "<b>theo dõi</b>", "Dòng ẩn: “Văn nghệ”", "Quy chế số 12"):
        assert phrase in head.card

    await taps(head, "2. ", "Đổi loại dòng", "Tiêu chí chấm điểm")
    assert "90 → 100" in head.card

    await head.tap("Sửa nội dung")
    await head.enter("Điển hình tiên tiến")
    await head.tap("dự thảo")
    assert "✅ Tổng điểm khớp với tệp: 100 điểm" in head.card

    await adopts(head)
    loaded = parse_stored_table(newest(stage).content)
    assert loaded.items["II.3"].name_vi == "Điển hình tiên tiến"
    assert loaded.content_hash == newest(stage).content_hash
    assert states(stage) == [(1, SetState.RETIRED), (2, SetState.ADOPTED)]
    assert not stage.rows(DraftRevision)


async def test_a_file_without_sums_gets_no_tick(stage):
    sections = [group("I", "Phần", item("I.1", "Mục", 10))]
    head = await previewing(stage, imported(sections=sections, total=None))

    assert "Không thấy tổng điểm trong tệp" in head.card
    assert "✅" not in head.card


async def test_an_edit_or_undo_that_comes_twice_is_made_once_and_survives_a_restart(stage):
    head = await previewing(stage, imported())
    contents = [newest(stage).content]
    for name in ("Cải cách", "Tiếp dân"):
        await head.tap_data(f"outline.show:{newest(stage).id}")
        await taps(head, name, "Đổi loại dòng")
        press = head.data("Điểm trừ")
        await head.tap_data(press)
        contents.append(newest(stage).content)
        await head.tap_data(press)
        assert newest(stage).content == contents[-1]

    await stage.restart()
    for content in reversed(contents[:-1]):
        press = head.data("Hoàn tác")
        await head.tap_data(press)
        await head.tap_data(press)
        assert newest(stage).content == content


async def test_a_draft_that_changed_since_it_was_shown_is_not_adopted(stage):
    head = await previewing(stage, imported())
    await head.tap("Thông qua bản này")
    assert "Tệp ghi tổng 100 điểm" in head.card
    assert "Xếp loại: không có" in head.card
    assert "sẽ được áp dụng" not in head.card

    press = head.data("Đồng ý, thông qua")
    await taps(head, "◀️", "Sửa từng dòng", "Cải cách", "Đổi loại dòng", "Bỏ qua")
    await head.tap_data(press)

    assert newest(stage).state == SetState.DRAFT


async def test_an_adopted_table_is_edited_as_a_new_version_and_offered_to_the_open_period(stage):
    stage.open_period()
    head = await stage.head()
    in_use = newest(stage)
    await head.seeks("Bảng tiêu chí")
    await head.tap("Sửa từng dòng")
    await head.send("i.1.1")
    await head.tap("Sửa điểm")
    await head.send("không biết")
    assert newest(stage).id == in_use.id

    await head.send("95")
    assert stage.rows(CriteriaSet, id=in_use.id)[0].content == in_use.content

    await head.tap("dự thảo")
    assert re.search("I.1.1. .*: từ 100 thành 95 điểm", head.card)

    await adopts(head)
    assert "vẫn đang chấm theo bản cũ" in head.card
    assert head.data("Đổi bảng cho") == f"swap.show:{stage.period().id}"


@pytest.mark.parametrize(
    "press",
    [
        "outline.edit:{key}:3:ignore",
        "outline.undo:{key}:0",
        "rules.set:{key}:quorum:3/4",
        "rules.remove:{key}:grades",
        "rules.undo:{key}",
        "criteria.reuse:1:2027",
    ],
)
async def test_only_the_head_edits(stage, press):
    head = await previewing(stage, imported(grades=DEFAULT_GRADES))
    await taps(head, "Sửa từng dòng", "Cải cách", "Đổi loại dòng", "Bỏ qua")
    before, member = newest(stage), await stage.joins("Kho bạc")
    press = press.format(key=f"{before.id}:{before.stamp}")

    await member.tap_data(f"outline.unused:{before.id}")
    assert "Văn nghệ" not in member.card

    await member.tap_data(press)
    assert newest(stage).content == before.content

    await head.tap_data(press)
    assert newest(stage).content != before.content


async def test_any_of_two_hundred_long_rows_and_all_unused_text_can_be_reached(stage):
    long = "nội dung rất dài " * 50
    sections = [
        group(
            f"P{p}",
            long,
            *(item(f"P{p}.{n}", f"Việc {p}-{n} {long}", 1) for n in range(20)),
            stated_max=9,
        )
        for p in range(10)
    ]
    sections[0]["children"][0]["code"] = "I.1.1"  # so that it is compared item by item
    unused = [Unused(UnusedKind.PARAGRAPH, f"Đoạn {n}: {long}") for n in range(20)]
    head = await previewing(stage, imported(TABLE, sections, unused))
    assert "Chỉ thông qua" in head.card, "the card is whole"

    await head.tap("Nội dung chưa dùng (20)")
    told = head.card
    while "▶️" in head.buttons:
        await head.tap("▶️")
        told += head.card
    assert all(f"Đoạn {n}:" in told for n in range(20))

    await taps(head, "dự thảo", "Sửa từng dòng", "P9", "P9.1")
    assert "Việc 9-1" in head.card

    await head.tap("Các dòng")
    await head.send("viec 7-13")
    assert "P7.13" in head.card


@pytest.mark.by_page_too
async def test_rules_show_their_origin_and_are_corrected_or_removed(stage):
    head = await previewing(stage, imported(TABLE))
    for name in ("Xếp loại", "Khen thưởng", "Tỷ lệ biểu quyết", "Trường hợp không xét"):
        assert f"{name} (lấy từ bảng trước" in head.card
    assert "≥ 70%" in head.card

    await taps(head, "Xếp loại, khen thưởng", "Xếp loại")
    await head.send("Tốt = 70\nĐạt = 0")
    if "Đúng, lưu lại" in head.buttons:  # the page has a form, whose button has confirmed it
        await head.tap("Đúng, lưu lại")
    assert "Xếp loại (do trưởng cụm, khối nhập) · Từ 70 điểm: Tốt" in head.card

    await taps(head, "Khen thưởng", "Bỏ quy định", "Tỷ lệ", "Bỏ, dùng mặc định")
    assert "Khen thưởng: không có" in head.card
    assert "Tỷ lệ biểu quyết (mặc định của phần mềm)" in head.card
    await head.tap_data(f"criteria.preview:{newest(stage).id}")
    assert "Tỷ lệ biểu quyết · quá nửa số đơn vị (mặc định)" in head.card
    await head.tap("Xếp loại, khen thưởng")

    await taps(head, "Tỷ lệ", "≥ 2/3", "có mặt", "Tham gia 3/4")
    table = parse_stored_table(newest(stage).content).table
    assert (table.honours, table.ballot.pass_basis, table.ballot.quorum) == ((), "present", "3/4")
    assert table.ballot.min_share == Decimal("0.6667")


async def test_a_rule_that_is_changed_in_the_workbook_is_the_heads(stage):
    data = imported(TABLE)
    head = await previewing(stage, data)
    await sends(head, write_criteria_workbook({**data, "honours": data["honours"][:1]}))

    assert json.loads(newest(stage).content)["origins"] == {**data["origins"], "honours": "head"}


async def test_last_years_table_is_used_again(stage):
    head = await stage.head()
    await head.seeks("Bảng tiêu chí")
    await taps(head, "Năm 2027", "Dùng lại bảng năm 2026")
    await adopts(head)
    row = newest(stage)

    assert (row.year, row.version, row.state) == (2027, 1, SetState.ADOPTED)
    assert (
        parse_stored_table(row.content).items
        == parse_stored_table(actions.serialize_table(TABLE)).items
    )


async def test_last_years_workbook_is_taken_for_the_year_on_screen(stage):
    head = await stage.head()
    await head.tap_data("criteria.show:1:2027")
    await sends(head, WRITTEN)

    assert (newest(stage).year, newest(stage).version) == (2027, 1)


@pytest.mark.parametrize(
    ("day", "year"), [("2026-12-25", 2026), ("2027-01-04", 2026), ("2027-04-01", 2027)]
)
async def test_the_screen_opens_on_the_year_under_review(stage, day, year):
    head = await stage.head()
    stage.moment = datetime.fromisoformat(day).replace(tzinfo=UTC)
    await head.send("/start")
    await head.tap_data("criteria.show:1")

    assert f"Bảng tiêu chí năm {year}" in head.card


async def test_an_imported_item_is_bound_to_a_target(stage):
    await adopts(await previewing(stage, imported()))
    head, unit = await put_up(stage, BUDGET), await stage.joins("Kho bạc")
    stage.open_period()
    await head.tap_data("goal.items:1:2026")
    await head.tap("Gắn I.1 với: Thu ngân sách")
    await go_to(unit, 1)
    await unit.tap("Báo kết quả chỉ tiêu trước")
    await unit.send("11.600")
    await go_to(unit, 1)
    await unit.tap("Lấy từ chỉ tiêu: 24 điểm")

    assert Decimal(stage.rows(Entry)[0].answer["actual"]) == 24


async def test_a_bonus_without_a_cap_or_with_levels_is_printed_and_scored(stage):
    head = await previewing(stage, imported(bonus=OPEN_BONUS))
    assert "DT. Điểm thưởng: không giới hạn" in head.card

    await head.tap("Bản in để ký")
    paper = text_of(head.files[-1][1]).lower()
    assert "điểm thưởng (không giới hạn)" in paper
    assert "nhì: 2 điểm" in paper

    await head.tap("◀️")
    await adopts(head)
    stage.open_period()
    for place, typed, points in ((6, "300", "150"), (7, "Nhì", "2/3"), (8, "12,5", "12,5")):
        await go_to(head, place)
        assert "100.000" not in head.card + "".join(head.buttons)

        await head.send(typed)
        assert f" {points} điểm" in head.card


@pytest.mark.parametrize("messages", [["I.1.1", "95"], ["mục I.1.1 là 95"], ["I.2", "I.1.1 = 95"]])
async def test_new_points_are_typed_without_a_button(stage, messages):
    head = await stage.head()
    await head.tap_data(f"outline.show:{newest(stage).id}")
    for message in (*messages, "xong"):
        await head.send(message)

    assert re.search("I.1.1. .*: từ 100 thành 95 điểm", head.card)


@pytest.mark.telegram
async def test_pasted_points_do_not_stay_in_the_names(stage):
    head = await stage.head()
    await head.tap_data("criteria.show:1:2027")
    await head.send("1. Chính trị: 60 điểm\n2. Chuyển đổi số: 30 điểm\n3. Phong trào: 10 điểm")

    assert head.card.endswith("Chuyển đổi số: 30\n3 Phong trào: 10")


@pytest.mark.parametrize("has_file", [True, False])
async def test_a_subtotal_is_checked_only_against_the_tables_own_file(stage, has_file):
    head = await previewing(stage, imported() if has_file else imported(source=None))
    await taps(head, "Sửa từng dòng")
    assert ("⚠️" in head.card) is has_file

    await head.tap_data(f"outline.row:{newest(stage).id}:{newest(stage).stamp}:{find_part(stage)}")
    assert "Thi đua" in head.card
    assert ("Mục II ghi 40 điểm" in head.card) is has_file


def find_part(stage):
    lines = read_lines(json.loads(newest(stage).content))
    return next(index for index, line in enumerate(lines) if line.code == "II")
