"""What the screens say in a cluster that starts late and in which three units never join."""

import pytest
from sqlmodel import select

from models.meetings.tables import Meeting, Presence
from models.people.rules.unit_change import read_unit_names
from models.people.tables import UnitName
from models.scoring.tables import Sheet
from models.voting.tables import Motion
from tests.late_starter.late_cluster import CODE, import_late_cluster
from tests.late_starter.late_starter_helpers import (
    HOME,
    JOINING,
    User,
    approve_the_table,
    count_paper,
    enter_for_absent_units_and_appraise,
    hand_in,
    open_with_the_wrong_table_then_swap,
    wait_until,
)
from tests.year.schedule_talk_helpers import move_clock

TELL_IT = "cần tự báo kết quả"
LONG_NAME = "Hội Khuyến học và Cựu giáo chức tỉnh"


@pytest.fixture
async def users(stage, tmp_path):
    """The head, the first member, the deputy and two more, with self-scoring open."""
    move_clock(stage, "25/12 09:00")
    stage.do(lambda session: import_late_cluster(session, tmp_path, stage.clock(), has_grades=True))
    head = User(await stage.joins("Chữ thập đỏ", cluster=CODE))
    await open_with_the_wrong_table_then_swap(head)
    return [head, *[User(await stage.joins(unit, cluster=CODE)) for unit in JOINING]]


@pytest.fixture
async def head(stage, users):
    """The head, who has just accepted the last of the other units' sheets."""
    for last_item, user in enumerate(users, 5):
        await hand_in(user, last_item)
    await wait_until(stage, "31/12 09:00")
    await enter_for_absent_units_and_appraise(users[0])
    return users[0]


async def open_table(stage, head):
    await wait_until(stage, "06/01 09:00")
    await head.tap(HOME, "Mở bảng điểm")
    await head.phone.send("07/01 14:30")
    await head.tap("Mở, nhận ý kiến")


async def test_a_count_among_several_answers_is_read_back_as_points(users):
    member = users[1]
    await member.tap(HOME, "Bắt đầu tự chấm")
    codes = ("I.1", "I.2.a", "I.2.b", "II.1", "II.2", "III.1", "III.2", "III.3")
    await member.phone.send("\n".join(f"{code}=2" for code in codes))
    await member.phone.tap("Là kết quả")
    assert "× 2 → 11/12 điểm" in member.phone.card


async def test_only_a_unit_that_has_joined_is_said_to_be_told(head):
    assert TELL_IT in head.phone.card
    assert head.phone.card.count("đã gửi kết quả") == len(JOINING)
    await head.tap("Luật gia")
    assert "Đã gửi đơn vị" in head.phone.card
    assert TELL_IT not in head.phone.card

    await head.tap("◀️", "Đông y")
    await head.phone.enter("94 vì thiếu minh chứng")
    assert "95 → 94" in head.phone.card
    assert TELL_IT in head.phone.card
    assert "Đã gửi" not in head.phone.card

    sheet_id = head.phone.stage.rows(Sheet)[5].id
    await head.phone.tap_data(f"appraisal.question:{sheet_id}:1")
    await head.phone.enter("Số liệu lấy từ báo cáo nào?")
    assert "hỏi trực tiếp" in head.phone.card


async def test_an_overdue_report_gives_way_to_the_deputys_appraisal(head, users):
    member, deputy = users[1:3]
    (meeting,) = head.phone.stage.rows(Meeting)
    await head.phone.tap_data(f"features.switch:{meeting.cluster_id}:reports:1")
    await member.tap(HOME)
    await deputy.tap(HOME)
    assert "Báo cáo" in member.phone.buttons[0]
    assert "thẩm định" in deputy.phone.buttons[0].lower()


async def test_the_score_table_says_what_is_withheld_and_what_is_unchecked(stage, head):
    def rename(session):
        (row,) = [
            unit_name
            for unit_name in session.exec(select(UnitName))
            if "Khuyến học" in unit_name.name
        ]
        row.name, row.short_name = read_unit_names(LONG_NAME)

    stage.do(rename)
    await head.tap(HOME, "Kết quả")
    assert "Chữ thập đỏ · đã nộp, chờ công bố kết quả" in head.phone.card
    await open_table(stage, head)
    assert head.phone.card.count("chưa xét mức tối thiểu") == 1
    assert LONG_NAME in head.phone.card


async def test_the_hall_goes_from_roll_call_to_the_paper_count(stage, head, users):
    await open_table(stage, head)
    await wait_until(stage, "07/01 08:00")
    await head.phone.tap_data("rollcall.open:1")
    assert "Đại diện của 4 đơn vị" in head.phone.card
    assert "4 đơn vị không nhận được tin" in head.phone.card
    await head.tap("60 phút", "Điểm danh hộ", *["⬜"] * 8)
    assert [presence.name for presence in stage.rows(Presence) if presence.name] == [
        "Lương Minh Huyền"
    ]

    await head.tap(HOME, "Điều hành")
    await approve_the_table(head)
    await head.tap("UBND tỉnh", "Điện thoại", "Mở bình xét", "Chuyển sang phiếu giấy")
    _, *honours = stage.rows(Motion)
    for user in users[3:]:
        await user.tap(HOME)
        assert "Kiểm phiếu giấy" in user.phone.buttons[0]
        await user.tap("Kiểm phiếu giấy")
        await count_paper(user, *honours)
    await users[2].tap(HOME)
    assert "Kiểm phiếu giấy" not in "".join(users[2].phone.buttons), "one pair counts them all"
