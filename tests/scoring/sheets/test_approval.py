"""Talks about sheets that the unit's leader approves before they are handed in."""

import pytest

from models.people import access
from models.people.tables import Cluster, Role
from models.scoring.actions.sheets.approval import return_sheet_to_officers
from models.scoring.refusals import NotAwaitingApproval
from models.scoring.tables import Sheet, SheetState
from models.shared.dates import get_local_date
from tests.remembered import remembered_conversation
from tests.scoring.sheets.sheet_helpers import at_item, sheet_of

UNIT = "Cục Hải quan"


@remembered_conversation
async def wanted(stage):
    """The head has chosen it: an officer with one answer, and the leader of the same unit."""
    head = await stage.head()
    await head.tap_data("people.show:1")
    await head.tap("⬜ Lãnh đạo duyệt")

    assert any(label.startswith("✅ Lãnh đạo duyệt") for label in head.buttons)

    leader = await stage.joins(UNIT)
    officer = await at_item(stage, 1, UNIT, Role.OFFICER)
    await officer.send("95")
    return leader, officer


async def to_check(phone):
    await phone.tap_data(f"sheet.check:{sheet_of(phone)}")


def state(stage, phone):
    return stage.rows(Sheet, id=sheet_of(phone))[0]


async def test_it_is_off_until_the_head_wants_it(stage):
    await stage.joins(UNIT)
    officer = await at_item(stage, 1, UNIT, Role.OFFICER)
    await officer.send("95")
    await to_check(officer)

    assert not any(row.leaders_approve for row in stage.rows(Cluster))
    assert not any("duyệt" in label for label in officer.buttons)

    await officer.tap("📤")

    assert state(stage, officer).state == SheetState.SUBMITTED


async def test_the_leader_approves_and_hands_in_with_one_press(either_stage):
    leader, officer = await wanted(either_stage)
    await to_check(officer)

    assert not any("📤" in label for label in officer.buttons)

    await officer.tap("📨 Trình")

    assert "Đang chờ lãnh đạo đơn vị duyệt" in officer.card
    assert "95 điểm tự chấm" in leader.text
    assert "31 mục chưa chấm" in leader.text

    await leader.tap("Duyệt và nộp")

    assert state(either_stage, officer).state == SheetState.SUBMITTED
    assert state(either_stage, officer).handed_up_at is None
    assert any("Mã tiếp nhận" in text for text in officer.texts)


async def test_the_leader_gives_it_back_with_a_reason(stage):
    leader, officer = await wanted(stage)
    await to_check(officer)
    await officer.tap("📨 Trình")
    await leader.tap("Trả lại cán bộ")
    await leader.enter("Số liệu tháng 10 chưa đúng")

    assert any("Số liệu tháng 10 chưa đúng" in text for text in officer.texts)

    await officer.tap("Mở bảng")

    assert "Số liệu tháng 10 chưa đúng" in officer.card
    assert state(stage, officer).state != SheetState.SUBMITTED


async def test_only_the_leader_gives_a_sheet_back_and_only_while_it_waits(stage):
    leader, officer = await wanted(stage)
    back = f"approval.back:{sheet_of(officer)}"
    await leader.tap_data(back)

    assert "không chờ duyệt" in leader.card

    await to_check(officer)
    await officer.tap("📨 Trình")
    await officer.tap_data(back)
    await officer.send("Số liệu chưa đúng")

    assert officer.card.startswith("⚠️")
    assert state(stage, officer).handed_up_at is not None

    await leader.tap_data(back)
    await officer.tap_data(f"sheet.show:{sheet_of(officer)}")
    await officer.send("I.1.1=97")
    await leader.send("Số liệu chưa đúng")

    assert state(stage, officer).handed_back_why == ""


@pytest.mark.in_ci
async def test_a_reason_for_a_sheet_that_does_not_wait_is_refused(stage):
    leader, officer = await wanted(stage)
    sheet_id, now = sheet_of(officer), stage.clock()

    def give_back(session):
        me = access.find_actor(session, leader.user_id, get_local_date(now))
        return_sheet_to_officers(session, me, sheet_id, "Số liệu chưa đúng", now)

    with pytest.raises(NotAwaitingApproval):
        stage.do(give_back)

    await to_check(officer)
    await officer.tap("📨 Trình")
    stage.do(give_back)

    assert state(stage, officer).handed_back_why == "Số liệu chưa đúng"


async def test_a_sheet_changed_since_the_request_is_not_approved_unseen(stage):
    leader, officer = await wanted(stage)
    await to_check(officer)
    await officer.tap("📨 Trình")
    await officer.tap_data(f"sheet.show:{sheet_of(officer)}")
    await officer.send("I.1.3=70%")
    await officer.tap_data(f"sheet.show:{sheet_of(officer)}")

    assert "chờ lãnh đạo" not in officer.card, "it is to be handed up again"

    await leader.tap("Duyệt và nộp")

    assert "Bảng đã thay đổi sau khi trình" in leader.card
    assert state(stage, leader).state != SheetState.SUBMITTED


async def test_an_officer_hands_in_alone_where_no_leader_can_be_reached(stage):
    head = await stage.head()
    await head.tap_data("approval.choose:1:1")
    officer = await at_item(stage, 1, UNIT, Role.OFFICER)
    await officer.send("95")
    await to_check(officer)
    await officer.tap("📤")

    assert state(stage, officer).state == SheetState.SUBMITTED


async def test_an_old_button_hands_nothing_in_past_the_leader(stage):
    _, officer = await wanted(stage)
    await officer.tap_data(f"sheet.submit:{sheet_of(officer)}:9500")

    assert "duyệt bảng" in officer.card
    assert state(stage, officer).state != SheetState.SUBMITTED
