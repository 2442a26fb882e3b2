"""The head fetches the criteria table in chat, edits it, sends it back, adopts it."""

import io
import json
import re

import pytest
from openpyxl import load_workbook

from handlers.criteria.criteria_workbook import read_criteria_workbook
from handlers.people.roster_workbook import build_roster_workbook
from models.criteria.actions import add_version, adopt_version
from models.criteria.rules.table import read_table
from models.criteria.tables import CriteriaSet, SetState
from models.people.tables import Role
from models.shared.messaging_tables import Card
from tests.criteria.criteria_talk_helpers import adopts, sends, states
from tests.criteria.xlsx_file_helpers import ROSTER, TABLE, WRITTEN, at, edited
from tests.documents.papers import text_of

LOWERED = edited(WRITTEN, at("I.1.1", "Điểm tối đa", 95), at("I.1.2", "Điểm tối đa", 65))


@pytest.fixture
async def head(stage):
    """The head, with the criteria table on screen."""
    phone = await stage.head()
    await phone.seeks("Bảng tiêu chí")
    return phone


async def test_the_head_sees_what_the_table_holds(head):
    assert "Bảng tiêu chí năm 2026" in head.card
    assert "I. Nhiệm vụ chính trị, chuyên môn của ngành: 600 điểm" in head.card
    assert "1.000 điểm chuẩn, 32 mục" in head.card
    assert "Bản 1: thông qua ngày" in head.card


async def test_the_download_holds_the_table_in_force(head):
    await head.tap("Tải bản Excel")
    name, content = head.files[-1]

    assert name == "bang-tieu-chi_cum-thi-dua-so-10_2026.xlsx"
    assert read_table(read_criteria_workbook(content).data) == read_table(TABLE)
    assert "Bảng tiêu chí năm 2026" in head.card


async def test_a_changed_table_is_previewed_and_adopted(stage, head):
    await sends(head, LOWERED)

    assert "bản 2 (dự thảo)" in head.card
    assert re.search(r"I.1.1. .*: từ 100 thành 95 điểm.\n.*I.1.2. .*: từ 60 thành 65", head.card)
    assert states(stage) == [(1, SetState.ADOPTED), (2, SetState.DRAFT)]

    await adopts(head)

    assert "Đã thông qua bản 2" in head.card
    assert states(stage) == [(1, SetState.RETIRED), (2, SetState.ADOPTED)]


async def test_adopting_twice_changes_nothing_twice(stage, head):
    await sends(head, LOWERED)
    await head.tap("Thông qua bản này")
    assert "Cách chấm sẽ áp dụng" in head.card
    adopt = head.data("Đồng ý, thông qua")
    await head.tap_data(adopt)
    await head.tap_data(adopt)

    assert states(stage) == [(1, SetState.RETIRED), (2, SetState.ADOPTED)]


async def test_added_and_removed_items_are_told(stage, head):
    book = load_workbook(io.BytesIO(WRITTEN))
    book["Tiêu chí"][at("I.4.2", "Mã", "")[1]] = "I.4.9"
    out = io.BytesIO()
    book.save(out)
    await sends(head, out.getvalue())

    assert "Thêm mục I.4.9. Kê khai tài sản" in head.card
    assert "Bỏ mục I.4.2. Kê khai tài sản" in head.card


async def test_faults_are_told_with_their_cells_and_the_table_stays(stage, head):
    row, place = at("II.1.1", "Điểm tối đa", 31)[:2]
    await sends(head, edited(WRITTEN, (row, place, "=15+15")), name="<b>.xlsx")

    assert "“<b>.xlsx” có 1 chỗ chưa đúng" in head.card
    assert f"\nTiêu chí!{place}: Ô chứa công thức" in head.card
    assert states(stage) == [(1, SetState.ADOPTED)]

    await sends(head, LOWERED)

    assert "bản 2 (dự thảo)" in head.card


async def test_many_faults_are_told_a_page_at_a_time(head):
    changes = [("Mức điểm", f"A{row}", "lạ") for row in range(4, 24)]
    await sends(head, edited(WRITTEN, *changes))
    first = head.card

    assert first.count("\nMức điểm!") == 15

    await head.tap("▶️")
    told = first + head.card

    assert "Trang 2" in head.card
    assert all(f"Mức điểm!A{row}:" in told for row in range(4, 24))


@pytest.mark.telegram  # looks at the message itself
async def test_a_cell_full_of_text_hides_no_fault(stage, head):
    changes = [("Mức điểm", f"A{row}", "w" * 30_000) for row in range(4, 24)]
    await sends(head, edited(WRITTEN, *changes))
    (card,) = stage.rows(Card, chat_id=head.chat.id)

    assert head.card.count("\nMức điểm!") == 15
    assert "sửa tệp rồi gửi lại vào đây" in head.card
    assert len(json.dumps(card.kept)) < 10_000


async def test_faults_are_shown_again_after_a_restart(stage, head):
    await sends(head, edited(WRITTEN, at("I.1.1", "Điểm tối đa", "=1")))
    before = head.card
    await stage.restart()
    await head.send("gì đó")

    assert before in head.card


async def test_a_draft_waits_through_a_restart(stage, head):
    await sends(head, LOWERED)
    await stage.restart()
    await head.seeks("Bảng tiêu chí")
    await head.tap("Xem bản dự thảo 2")
    await adopts(head)

    assert states(stage)[-1] == (2, SetState.ADOPTED)


async def test_a_table_that_says_the_same_makes_no_version(stage, head):
    await sends(head, WRITTEN)

    assert "không khác bản 1" in head.card
    assert states(stage) == [(1, SetState.ADOPTED)]


async def test_the_same_draft_sent_twice_is_one_and_an_older_table_can_come_back(stage, head):
    await sends(head, LOWERED)
    await sends(head, LOWERED)
    await adopts(head)
    await sends(head, WRITTEN)
    await adopts(head)

    assert states(stage) == [(1, SetState.RETIRED), (2, SetState.RETIRED), (3, SetState.ADOPTED)]


async def test_an_older_draft_is_not_adopted_over_a_newer_version(stage, head):
    await sends(head, edited(LOWERED, at("I.1.1", "Tên", "Tên khác")))
    older = head.data("Thông qua bản này")
    await sends(head, LOWERED)
    await adopts(head)
    await head.tap_data(older)

    assert states(stage) == [(1, SetState.RETIRED), (2, SetState.DRAFT), (3, SetState.ADOPTED)]


async def test_an_open_period_keeps_its_version(stage, head):
    stage.open_period()
    await sends(head, LOWERED)

    assert head.data("Dùng cho Tổng kết năm 2026") == f"swap.draft:{stage.rows(CriteriaSet)[-1].id}"

    await adopts(head)

    assert stage.period().criteria_set_id == 1


async def test_next_years_table_starts_from_this_years(stage, head):
    await head.tap("Năm 2027")

    assert "Có thể dùng lại bảng năm 2026" in head.card

    await head.tap("Tải bản Excel")
    name, content = head.files[-1]
    await sends(head, content)
    await adopts(head)

    assert name == "bang-tieu-chi_cum-thi-dua-so-10_2027.xlsx"
    assert "Bảng tiêu chí năm 2027" in head.card
    assert [row.state for row in stage.rows(CriteriaSet, year=2027)] == [SetState.ADOPTED]


async def test_a_table_stored_with_explanations_off_is_fetched_and_taken_back(stage, head):
    stored = {**TABLE, "final_score": {**TABLE["final_score"], "explanation_round": False}}
    now = stage.clock()
    stage.do(lambda session: adopt_version(session, add_version(session, 1, stored, now), now))
    await head.tap("Tải bản Excel")
    await sends(head, head.files[-1][1])

    assert "không khác bản 2" in head.card


async def test_a_table_of_a_far_year_and_a_roster_are_not_taken(stage, head):
    await sends(head, edited(WRITTEN, ("Thông tin", "B7", 2040)))

    assert "từ 2026 đến 2027" in head.card

    await sends(head, build_roster_workbook(ROSTER))

    assert "tài liệu khác" in head.card
    assert states(stage) == [(1, SetState.ADOPTED)]


async def test_only_the_head_may_see_send_or_adopt(stage, head):
    await sends(head, LOWERED)
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    for data in (
        "criteria.show:1",
        "criteria.file:1:2026",
        "criteria.preview:3",
        f"criteria.adopt:3:{stage.rows(CriteriaSet, id=3)[0].stamp}",
    ):
        await officer.tap_data(data)

        assert "Bảng tiêu chí" not in officer.card

    assert not [label for label in officer.buttons if "tiêu chí" in label]
    assert states(stage) == [(1, SetState.ADOPTED), (2, SetState.DRAFT)]


# -- read by everybody ----------------------------------------------------------------------------


async def test_a_draft_is_read_by_part_before_it_is_adopted_and_by_nobody_else(stage, head):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    await sends(head, LOWERED)
    draft = head.data("Đọc từng phần")
    await head.tap("Đọc từng phần")

    assert "dự thảo, chưa áp dụng" in head.card
    assert "I.1.1" in head.card
    assert "tối đa 95 điểm" in head.card
    assert "Điểm tính theo tỷ lệ hoàn thành chỉ tiêu" in head.card, "and how it is scored"

    assert "Hoàn thành xuất sắc nhiệm vụ: 60 điểm" in head.card, "the levels, too"

    await head.tap("▶️")
    await head.tap("Phần III")

    assert "III.1" in head.card

    await officer.tap_data(draft)

    assert "I.1.1" not in officer.card


async def test_the_adoption_is_confirmed_first_and_told_to_the_members(stage):
    head = await stage.head()
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    await head.tap_data("criteria.show:1")
    await sends(head, LOWERED)
    await head.tap("Thông qua bản này")

    assert "1 người đại diện" in head.card
    assert states(stage)[-1] == (2, SetState.DRAFT)

    await head.tap("Đồng ý, thông qua")
    await stage.later(minutes=1)

    assert sum("Đã ban hành bảng tiêu chí năm 2026 (bản 2)" in text for text in officer.texts) == 1

    await officer.tap("Đọc bảng tiêu chí")

    assert "tối đa 95 điểm" in officer.card


async def test_members_can_always_open_the_table(stage):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    await officer.tap_data("calendar.show:1:2026")
    await officer.tap("Bảng tiêu chí")

    assert "I. Nhiệm vụ chính trị" in officer.card


async def test_the_paper_to_sign_says_what_changes_since_last_year(stage, head):
    await sends(head, edited(LOWERED, ("Thông tin", "B7", 2027)))

    assert "So với bảng năm 2026" in head.card
    assert "Thông tin chung" not in head.card
    assert re.search("I.1.1. .*: từ 100 thành 95 điểm", head.card)

    await head.tap("Bản in để ký")
    name, content = head.files[-1]
    words = text_of(content)

    assert name == "bang-tieu-chi_cum-thi-dua-so-10_2027.pdf"
    for phrase in ("THAY ĐỔI SO VỚI NĂM 2026", "100 THÀNH 95", "III.1", "CỤM TRƯỞNG"):
        assert phrase in words.upper()
