"""From 25 December to the dossier of 7 January, by buttons alone: 8 units, 3 never join."""

import json
import re
from decimal import Decimal
from io import BytesIO
from zipfile import ZipFile

import pytest

from models.people.tables import OfficeTerm
from models.scoring.tables import TableVersion
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, MotionState
from tests.documents.sample_files import picture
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
    read_word,
    wait_until,
)
from tests.meetings.meetings import living
from tests.year.schedule_talk_helpers import move_clock

HEAD = "Chữ thập đỏ"


async def count_open_ballots(stage, users):
    """The two tellers whom the bot has called count; the head may be one of them."""
    head = users[0]
    called = living(head.phone).partition("Đã mời:")[2]
    tellers = [user for unit, user in zip((HEAD, *JOINING), users, strict=True) if unit in called]
    for user in reversed(tellers):
        await (
            head.tap("Số liệu kiểm phiếu") if user is head else user.phone.tap("Kiểm phiếu giấy")
        )
        await count_paper(user, *stage.rows(Motion, state=MotionState.OPEN))
    await stage.later(minutes=5)
    await head.tap("Công bố kết quả")


async def hold_the_conference(stage, users):
    head = users[0]
    await head.tap(HOME, "Điều hành", "Có mặt đủ 8", "Trình bảng điểm")
    await approve_the_table(head)
    await stage.later(minutes=5)
    await head.tap("Cờ thi đua của UBND tỉnh")
    assert "Gợi ý theo thông lệ" in living(head.phone), "her table names no honours"
    await head.tap("Phiếu giấy", "Mở bình xét 3")
    await count_open_ballots(stage, users)
    for nominee in ("Đông y", "Người mù"):
        await head.tap(nominee, "Mở bầu")
        await count_open_ballots(stage, users)
    await head.tap("Soạn giao ước")
    await head.phone.send("Hoàn thành tốt nhiệm vụ được giao")
    await head.tap("Tiếp tục")
    await head.phone.send("Thanh Hóa")
    await head.tap("Gửi các đơn vị ký", "bản ký giấy")
    await head.phone.send_photo(picture())
    await head.phone.send("Nguyễn Văn An, Chủ tịch")
    await head.tap("Bế mạc ")


@pytest.mark.by_page_too
async def test_a_late_starter_gets_from_her_word_table_to_the_dossier(either_stage, tmp_path):
    stage = either_stage
    move_clock(stage, "25/12 09:00")
    stage.do(lambda session: import_late_cluster(session, tmp_path, stage.clock()))
    head = User(await stage.joins(HEAD, cluster=CODE))
    await open_with_the_wrong_table_then_swap(head)
    users = [head, *[User(await stage.joins(unit, cluster=CODE)) for unit in JOINING]]
    for last_item, user in enumerate(users, 5):
        await hand_in(user, last_item)
    await wait_until(stage, "31/12 09:00")
    await enter_for_absent_units_and_appraise(head)
    await wait_until(stage, "07/01 08:00")
    await hold_the_conference(stage, users)

    (version,) = stage.rows(TableVersion)
    totals = [Decimal(unit["final"]) for unit in json.loads(version.content)["units"]]
    assert totals == [95, 90, 86, 85, 84, 83, 82, 81]
    assert [read_count(motion.result).passed for motion in stage.rows(Motion)] == [True] * 6
    minutes, count = (read_word(file) for name, file in head.phone.files if name.endswith(".docx"))
    assert "Thông qua bảng điểm thi đua năm 2026" in count
    assert "Đồng ý 7 87,5%" in count
    assert "Bảng tiêu chí" not in count, "her table names no majority"
    assert "giơ tay" in minutes
    assert not re.search("xuất sắc nhiệm vụ|Xếp loại", minutes), "her table names no grades"
    assert "Cờ thi đua của UBND tỉnh" in minutes
    assert "8/8 đơn vị đã ký" in minutes
    steps = (
        "Điểm danh",
        "Xem xét bảng",
        "Bình xét",
        "Bầu",
        "giao ước",
    )
    assert re.search(".*".join(("NỘI DUNG", *steps)), minutes)

    await head.tap("Lập hồ sơ", "ZIP")
    assert "⚠️" not in living(head.phone)
    papers = ZipFile(BytesIO(head.phone.files[-1][1])).namelist()
    assert {int(name[:2]) for name in papers} == set(range(7))
    assert not stage.rows(OfficeTerm, office="secretary"), "she does the secretary's work too"
    assert head.taps <= 64
    await head.phone.tap_data("rollcall.minutes:1:1")
    assert "Lương Minh Huyền nhập thay" in read_word(head.phone.files[-2][1])
