"""Setting a cluster up in the browser, inviting its people, removing and archiving it."""

from datetime import UTC, datetime
from io import BytesIO

import pytest
from pypdf import PdfReader
from sqlalchemy import func, select

from bot.files.import_export import export_roster_data
from models.criteria.tables import CriteriaSet, SetState
from models.people.rules.consent import ESTABLISHED_AFTER
from models.people.rules.roster_check import check_roster
from models.people.tables import (
    Cluster,
    ConsentRequest,
    Invitation,
    Mandate,
    Unit,
    UnitName,
)
from models.schema import METADATA
from models.shared.messaging_tables import Letter, LetterState
from tests.admin.clerk import CODE, NAME, UNITS
from tests.admin.clusters_helpers import join, set_up
from tests.criteria.own_tables import ROWS, word_file
from tests.databases import CLUSTER
from tests.documents.office_files import make_xlsx
from tests.documents.text_files_helpers import encode_windows_1258
from tests.file_grid_helpers import name_control
from tests.voting.sessions import SessionDriver


def count_rows(stage):
    tables = METADATA.tables.items()
    return stage.do(lambda s: {n: s.scalar(select(func.count()).select_from(x)) for n, x in tables})


async def test_the_head_of_a_cluster_set_up_here_only_has_to_open_the_period(either_admin):
    admin, stage = either_admin, either_admin.stage
    codes = await set_up(admin)
    assert "chỉ mở được trên máy này" in admin.words
    slips = PdfReader(BytesIO((await admin.press("Phiếu có mã QR")).content))
    assert all(code in slips.pages[0].extract_text() for code in codes)
    assert (await admin.press("Excel")).content.startswith(b"PK")

    head, member = await join(stage, codes[0]), await join(stage, codes[2])
    await head.send("/start")
    await head.tap("Mở đợt")
    await head.tap("✅ Mở đợt")
    await member.send("/start")

    assert any("Bắt đầu tự chấm" in label for label in member.buttons)
    assert check_roster(stage.do(lambda session: export_roster_data(session, CODE, 2026))) == []
    assert not stage.rows(Letter, state=LetterState.DEAD)


@pytest.mark.parametrize(
    ("month", "year", "step", "day", "conference"),
    [
        (1, "2026", "review", "29/01/2027", ""),
        (2, "2027", "start", "15/04/2027", "Hội nghị sơ kết"),
        (5, "2027", "start", "18/06/2027", ""),
    ],
)
async def test_a_cluster_can_begin_at_any_time_of_the_year(
    admin, month, year, step, day, conference
):
    admin.stage.moment = datetime(2027, month, 4, 3, tzinfo=UTC)
    await admin.sign_in()
    codes = await set_up(admin, day, conference, next=f"calendar-{year}-{step}")
    head = await join(admin.stage, codes[0])
    await head.send("/start")
    await head.tap("Mở đợt")
    await head.tap("✅ Mở đợt")

    assert admin.stage.period(CODE).year == int(year)


async def test_a_conference_for_all_leaves_out_a_cluster_that_began_after_its_year(admin):
    admin.stage.moment = datetime(2027, 1, 4, 3, tzinfo=UTC)
    await admin.create(next="calendar-2027-start")
    await admin.open("/hoi-nghi?cum=*")
    await admin.press("Tiếp tục", day="29/01")
    await admin.press("Hội nghị tổng kết năm 2026")
    await admin.press("Chọn ngày này")

    assert admin.words.count("tổng kết năm 2026, khi cụm này chưa có") == 1


async def test_units_are_read_from_windows_1258_unless_letters_are_lost(admin):
    await admin.open("/tao-cum")
    await admin.press("Tiếp tục", ("ds.txt", UNITS.encode("cp1258", "replace")), name=NAME)
    assert "gửi bản gốc" in admin.words

    await admin.press("Tiếp tục", ("ds.txt", encode_windows_1258(UNITS)), name=NAME)
    await admin.press("Tạo cụm")

    names = [row.name for row in admin.stage.rows(UnitName)]
    assert names[-3:] == ["Sở Nội vụ", "Sở Tư pháp", "Sở Tài chính"]


async def test_units_are_read_from_a_workbook_and_can_be_corrected(admin):
    rows = [["DANH SÁCH"], ["TT", "Đơn vị", "Người đại diện"], [1, "Sở Y tế", "Lê Thị Lan"]]
    rows += [[2, "<b>Sở</b> Du lịch", None], [3, "Dòng thừa", None]]
    await admin.open("/tao-cum")
    await admin.press("Tiếp tục", ("ds.xlsx", make_xlsx(rows)), name=NAME)
    assert admin.tree.xpath("//select[@required]") == [], "a browser would hold the form back"

    await admin.press("Tạo cụm", **{"name.2": ""})
    assert "chọn đơn vị Cụm trưởng" in admin.words

    await admin.press("Tạo cụm", head="1")
    await admin.send_again()

    assert admin.path == f"/cum/{CODE}"
    assert "Sở Y tế Lê Thị Lan" in admin.words
    assert "<b>Sở</b> Du lịch Cụm trưởng · Đại diện" in admin.words
    assert "0/2 đơn vị" in admin.words
    assert len(admin.stage.rows(Cluster, name=NAME)) == 1


async def test_repeated_headings_do_not_become_a_unit(admin):
    units = "TT\tĐơn vị\n1\tSở Y tế\n2\tSở Nội vụ\nTT\tĐơn vị\n1\tThanh tra tỉnh"
    before = len(admin.stage.rows(UnitName))
    await admin.open("/tao-cum")
    await admin.press("Tiếp tục", name=NAME, units=units)
    await admin.press("Tạo cụm", head="0")
    created = admin.stage.rows(UnitName)[before:]

    assert [unit.name for unit in created] == ["Sở Y tế", "Sở Nội vụ", "Thanh tra tỉnh"]


async def test_two_units_that_were_read_as_one_are_created_apart(admin):
    units = "VKSND, Tòa án, Sở Tư pháp và Trại giam An Bình, Trại giam Hòa Sơn"
    before = len(admin.stage.rows(UnitName))
    await admin.open("/tao-cum")
    await admin.press("Tiếp tục", name=NAME, units=units)
    (option,) = admin.tree.xpath("//option[contains(., 'Tách riêng “Trại giam An Bình”')]")
    control = option.getparent().get("name").removeprefix("line.")
    await admin.press("Cập nhật", **{control: option.get("value")})
    await admin.press("Tạo cụm", head="0")
    created = admin.stage.rows(UnitName)[before:]

    assert [unit.short_name for unit in created] == [
        "VKSND",
        "Tòa án",
        "Sở Tư pháp",
        "Trại giam An Bình",
        "Trại giam Hòa Sơn",
    ]


async def test_a_list_is_put_right_on_its_grid(admin):
    lines = ("Khối\tXã An Hòa", "Khối\tXã An Hóa", "Khối\tXã An Bình")
    await admin.open("/tao-cum")
    await admin.press("Tiếp tục", name=NAME, units="\n".join(lines))
    await admin.press("Cập nhật", **{name_control(admin.tree, "Xã An Hòa", "role"): "name"})
    await admin.press("Cập nhật", **{name_control(admin.tree, "An Bình", "kind"): "skip"})
    await admin.press("Tạo cụm", add="Xã An Hoà", head="0")
    assert "3 đơn vị" in admin.words, "an added unit is shown first"

    await admin.press("Tạo cụm")
    assert "hai đơn vị cùng tên" in admin.words

    await admin.press("Tạo cụm", **{"name.3": "Xã An Lạc", "short.3": ""})
    assert [unit.name for unit in admin.stage.rows(UnitName)[-3:]] == [
        "Xã An Hòa",
        "Xã An Hóa",
        "Xã An Lạc",
    ]


@pytest.mark.parametrize(
    ("name", "units", "said"),
    [
        (NAME, "Sở Nội vụ", "Đọc được 1 đơn vị"),
        (NAME, "\n".join(f"Xã số {n}" for n in range(61)), "tối đa 60 đơn vị"),
        (NAME, f"{UNITS}\n4. SỞ NỘI VỤ", "hai đơn vị cùng tên"),
        ("cụm thi đua SỐ 10", UNITS, "Đã có cụm tên"),
        ("x" * 201, UNITS, "200"),
    ],
    ids=["few", "many", "twice", "taken", "long"],
)
async def test_a_bad_list_gets_a_sentence_and_keeps_what_was_typed(admin, name, units, said):
    before = admin.stage.rows(Unit)
    await admin.open("/tao-cum")
    if (await admin.press("Tiếp tục", name=name, units=units)).status_code == 200:
        await admin.press("Tạo cụm")

    assert said in admin.tree.xpath("string(//*[@role='alert'])")
    assert admin.tree.xpath("//input[@name='line.name']/@value") == [name]
    assert admin.stage.rows(Unit) == before


async def test_an_own_table_is_corrected_on_its_grid_before_it_is_used(admin):
    await admin.create()
    await admin.press("Tiếp theo")
    await admin.press("Đọc tệp", ("bảng.docx", b"no table"))
    assert admin.answer.status_code == 422

    rows = [(*row[:2], "55") if row[0] == "I" else row for row in ROWS]
    await admin.press("Đọc tệp", ("../bảng.docx", word_file(rows, year="2025")))
    assert "Ghi 55, các dòng dưới cộng lại 50" in admin.words
    [field] = admin.tree.xpath("//input[@placeholder='55']/@name")

    await admin.press("Cập nhật", **{field.removeprefix("line."): "năm mươi"})
    assert admin.answer.status_code == 422
    assert "Ghi 55" in admin.words

    await admin.press("Dùng tạm như vậy", **{field.removeprefix("line."): "50"})
    assert "Tổng 100 khớp với tệp" in admin.words, "a change is shown before it is confirmed"
    await admin.press("Đúng, tiếp tục")
    await admin.press("Dùng bảng này cho năm 2026")

    row = admin.stage.rows(CriteriaSet)[-1]
    assert (row.year, row.state) == (2026, SetState.ADOPTED)
    assert "THANG ĐIỂM THI ĐUA" in admin.words


async def test_no_other_stored_file_is_read_as_a_table(admin):
    evidence = admin.stage.store.put(word_file())

    for file in (evidence, "../thidua.db"):
        await admin.post(f"/tieu-chi?cum={CLUSTER}", file=file, name="a.docx")
        assert admin.answer.status_code == 422
        assert "THANG ĐIỂM" not in admin.words


async def test_a_held_seat_changes_hands_only_with_consent(admin):
    stage = admin.stage
    codes = await set_up(admin)
    await join(stage, codes[0])
    deputy = await join(stage, codes[1])
    member = await join(stage, codes[2])
    stage.clock.advance(ESTABLISHED_AFTER)
    holders = [mandate.person_id for mandate in stage.rows(Mandate)]

    [code] = await admin.invite(label="Mời lại Cụm trưởng")
    await join(stage, code)
    await stage.later(seconds=5)

    assert len(stage.rows(ConsentRequest)) == 1
    assert [mandate.person_id for mandate in stage.rows(Mandate)] == holders
    await deputy.tap("Tôi xác nhận")
    await member.tap("Tôi xác nhận")
    assert [mandate.person_id for mandate in stage.rows(Mandate)] != holders
    assert not stage.rows(Letter, state=LetterState.DEAD)


async def test_a_code_kept_back_adds_nobody_to_a_unit_that_has_joined(admin):
    head_code, colleague_code = (await admin.invite(CLUSTER, "Chỉ mời Cụm trưởng"))[:2]
    await join(admin.stage, head_code)
    await join(admin.stage, colleague_code)

    assert len(admin.stage.rows(ConsentRequest)) == 1


async def test_a_cluster_made_by_mistake_is_removed_without_a_trace(either_admin):
    admin, before = either_admin, count_rows(either_admin.stage)
    codes = await set_up(admin)
    await admin.stage.later(minutes=1)
    await admin.open(f"/cum/{CODE}")
    await admin.press("Xóa cụm này")
    await admin.press("Xóa cụm này")
    await admin.send_again()

    after = count_rows(admin.stage)
    grown = {name: after[name] - before[name] for name in after if after[name] != before[name]}
    assert grown.keys() <= {"administration", "person", "audit", "alarm", "lease", "topic", "mark"}
    assert grown["person"] == 1
    assert NAME not in admin.words
    assert (await admin.post(f"/cum/{CODE}/in", codes=codes[0])).status_code == 422


async def test_a_cluster_with_history_is_archived_and_brought_back(either_admin):
    admin, stage = either_admin, either_admin.stage
    member = await stage.joins("Kho bạc")
    stage.open_period()
    await admin.invite(CLUSTER)
    await admin.post(f"/cum/{CLUSTER}/xoa", do="remove")
    assert "không xóa được" in admin.words

    await admin.press("Lưu trữ cụm này")
    await stage.later(days=13)
    await member.send("/start")
    assert not any("tự chấm" in label for label in member.buttons)
    assert not stage.rows(Letter, state=LetterState.SENT)
    assert not stage.rows(Invitation, used_at=None, revoked_at=None)

    await admin.open(f"/cum/{CLUSTER}")
    await admin.press("Mở lại cụm")
    await member.send("/start")
    assert any("tự chấm" in label for label in member.buttons)


async def test_a_cluster_is_not_archived_during_a_vote(admin):
    sitting = SessionDriver(admin.stage)
    sitting.open(sitting.add())

    await admin.post(f"/cum/{CLUSTER}/xoa", do="archive")

    assert "Cụm đang biểu quyết" in admin.words
