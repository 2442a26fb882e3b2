"""What units register for the year: typed, confirmed by the leader, followed by the head."""

from datetime import UTC, date, datetime, timedelta

import pytest

from handlers.toolkit.i18n import translator
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import Membership, Role, Unit
from models.pledges.refusals import TooManyTargets
from models.pledges.rules.registration import TARGETS_AT_MOST, append_titles, read_targets
from models.pledges.tables import Registration
from models.shared.dates import compute_day_end
from models.shared.messaging_tables import Letter
from models.year.refusals import NotAMember
from models.year.tables import StepDone
from tests.databases import OTHER_CLUSTER
from tests.documents.sample_files import picture
from tests.pledges.registration_helpers import MOVEMENTS, types
from tests.remembered import remembered_conversation
from tests.scoring.sheets.submission_helpers import presses
from tests.year.calendar_helpers import Year

FEBRUARY = datetime(2027, 2, 22, 2, 0, tzinfo=UTC)


@remembered_conversation
async def february(stage):
    """The calendar of 2027 is in force, and the units are to register."""
    year = Year(stage)
    year.in_force()
    stage.clock.advance(FEBRUARY - stage.clock())
    await stage.settle()
    return year


def test_titles_and_targets_as_they_are_typed():
    assert append_titles(("Bằng khen",), "- cờ thi đua của tỉnh.\nbằng khen") == (
        "Bằng khen",
        "Cờ thi đua của tỉnh",
    )
    assert [target.plan for target in read_targets(MOVEMENTS)] == ["100", "1.200", ""]
    with pytest.raises(TooManyTargets):
        read_targets("Trồng cây", before=TARGETS_AT_MOST)


async def test_an_officer_types_the_leader_confirms_and_the_head_sees_who_is_missing(either_stage):
    stage = either_stage
    leader, officer = await stage.joins("Kho bạc"), await stage.joins("Kho bạc", Role.OFFICER)
    head, year = await stage.head(), await february(stage)
    await types(officer, year, ["Tập thể lao động xuất sắc", "Bằng khen của"])
    await officer.tap("📤 Gửi thủ trưởng xác nhận")

    assert "Chờ thủ trưởng xác nhận" in officer.card
    assert not stage.rows(StepDone), "nothing counts before the leader has confirmed it"

    await stage.later(minutes=1)
    assert "2 danh hiệu và 3 chỉ tiêu" in leader.text

    await leader.tap("📝 Đọc và xác nhận")
    assert "2. Nông dân sản xuất kinh doanh giỏi: 1.200 hộ" in leader.card

    await leader.tap("✅ Xác nhận đăng ký")
    assert "✅ Đăng ký đã được xác nhận." in leader.card
    assert len(year.owed()) == 7, "all others still owe it"

    await head.send("/start")
    await head.tap_data(f"registration.units:{year.at()}")
    assert "1/8 đơn vị đã đăng ký" in head.card
    assert "Cục Hải quan · ⏳ Chưa đăng ký" in head.card

    await head.tap("📨 Nhắc 7 đơn vị")
    assert stage.rows(Letter, kind="remind")

    await head.tap("Tải bản PDF")
    assert head.files[-1][0].startswith("tong-hop-dang-ky-thi-dua")


def officer_unit(stage):
    """The unit whose text was typed last."""
    return max(stage.rows(Registration), key=lambda row: row.id).unit_id


async def test_the_head_records_a_paper_registration(stage):
    head, year = await stage.head(), await february(stage)
    customs = await stage.joins("Hải quan", Role.OFFICER)
    await head.tap_data(f"registration.units:{year.at()}")
    await head.tap("Đăng ký trên giấy")
    await head.tap("Cục Hải quan")
    await head.send_photo(picture("PNG"))
    assert "Đã đăng ký trên giấy" in head.card
    assert len(year.owed()) == 7

    await head.tap("Nhập nội dung bản giấy")
    await head.tap("Tập thể lao động xuất sắc")
    await head.tap("▶️ Chỉ tiêu")
    await head.send("Trồng cây: 500 cây")
    await head.tap("▶️ Tiếp tục")
    await head.tap("✅ Xác nhận đăng ký")
    assert "1. Trồng cây: 500 cây" in head.card
    assert "Đã đăng ký trên giấy" in head.card
    assert "Nội dung đã thay đổi" not in "".join(head.buttons), "a copy changes nothing"

    await customs.tap_data(f"registration.year:{year.at()}")
    await customs.tap("Trang đã ký")
    assert customs.files

    officer = await stage.joins("Kho bạc", Role.OFFICER)
    await types(officer, year, targets="")
    await officer.tap("📤 Gửi thủ trưởng xác nhận")
    await head.tap_data(f"registration.on:{year.at(officer_unit(stage))}")
    await head.send_photo(picture("JPEG"))
    assert "Tập thể lao động xuất sắc" in head.card, "the leader has signed what was typed"
    assert len(year.owed()) == 6


async def test_a_change_after_the_day_needs_a_reason_and_is_shown(stage):
    leader, head = await stage.joins("Kho bạc"), await stage.head()
    year = await february(stage)
    await types(leader, year)
    await leader.tap("✅ Xác nhận đăng ký")
    stage.clock.advance(timedelta(days=50))
    await stage.settle()
    await types(leader, year, ["Tập thể lao động tiên tiến"], "")

    assert "cho biết lý do thay đổi" in leader.card

    await leader.send("Cơ quan được giao thêm nhiệm vụ")
    await leader.tap("✅ Xác nhận đăng ký")
    unit = stage.rows(Registration)[0].unit_id
    await head.send("/start")
    await head.tap_data(f"registration.show:{year.at(unit)}")

    assert "Thay đổi sau hạn đăng ký. Lý do: Cơ quan được giao thêm nhiệm vụ" in head.card

    await head.tap("Nội dung đã thay đổi")

    assert "Tập thể lao động tiên tiến · ✅ Mới thêm" in head.card


async def test_a_leader_confirms_only_what_is_still_on_screen(stage):
    leader, officer = await stage.joins("Kho bạc"), await stage.joins("Kho bạc", Role.OFFICER)
    year = await february(stage)
    await types(officer, year)
    await officer.tap("📤 Gửi")
    await leader.send("/start")
    await leader.tap_data(f"registration.year:{year.at()}")
    press = leader.data("✅ Xác nhận đăng ký")
    await stage.later(minutes=1)
    await types(officer, year, [], "Trồng cây | cây | 500")
    await officer.tap("📤 Gửi")
    await presses(leader, press)

    assert "vừa được thay đổi" in leader.toast
    assert not stage.rows(StepDone)

    await leader.tap_data(f"registration.year:{year.at()}")
    await leader.tap("✅ Xác nhận đăng ký")
    await presses(leader, press)

    assert [bool(row.confirmed_at) for row in stage.rows(Registration)] == [False, True]


@pytest.mark.telegram
async def test_two_of_a_unit_do_not_overwrite_each_other_unseen(stage):
    leader, officer = await stage.joins("Kho bạc"), await stage.joins("Kho bạc", Role.OFFICER)
    year = await february(stage)
    await types(officer, year, targets="Trồng cây | cây | 500")
    await stage.later(minutes=1)
    await types(leader, year, targets="Hiến máu | người | 40")
    await leader.tap("✅ Xác nhận đăng ký")
    await officer.tap("📤 Gửi")

    assert len(stage.rows(Registration)) == 1
    assert "vừa nhập nội dung khác" in officer.card
    assert "Hiến máu" in officer.card

    await officer.tap("📤 Gửi")

    assert [bool(row.confirmed_at) for row in stage.rows(Registration)] == [True, False]


async def test_an_officer_without_a_leader_is_told_who_is_missing(stage):
    officer, year = await stage.joins("Kho bạc", Role.OFFICER), await february(stage)
    await types(officer, year)
    await officer.tap("📤 Gửi")

    assert "Thủ trưởng đơn vị chưa tham gia" in officer.card


async def test_the_next_year_can_begin_with_this_years_registration(stage):
    leader, year = await stage.joins("Kho bạc"), Year(stage, 2026)
    await types(leader, year)
    await leader.tap("✅ Xác nhận đăng ký")
    await leader.tap_data(f"registration.year:{Year(stage).at()}")
    await leader.tap("✍️ Đăng ký")
    await leader.tap("Lấy theo năm 2026")

    assert "2. Nông dân sản xuất kinh doanh giỏi: 1.200 hộ" in leader.card

    await leader.tap("▶️ Tiếp tục")

    assert "Tập thể lao động xuất sắc" in leader.card
    assert "1.200 hộ" in leader.card, "all of it is read back"


async def test_a_unit_that_joins_in_march_registers_then(stage):
    year = await february(stage)
    stage.clock.advance(timedelta(days=30))

    def joins(session):
        newcomer = Unit(code="moi")
        session.add(newcomer)
        session.flush()
        joined = {"unit_id": newcomer.id, "from_on": date(2027, 3, 24)}
        session.add(Membership(cluster_id=year.cluster_id, **joined))
        return newcomer.id

    unit = stage.do(joins)
    due = {duty.unit_id: duty.due_at for duty in year.rung_for("registration")}

    assert due.pop(unit) == compute_day_end(date(2027, 4, 7))
    assert set(due.values()) == {compute_day_end(date(2027, 3, 31))}


async def test_others_neither_read_nor_type_it(stage):
    year = await february(stage)
    leader, neighbour = await stage.joins("Kho bạc"), await stage.joins("Cục Hải quan")
    stranger = await stage.joins("Kho bạc", cluster=OTHER_CLUSTER)
    await types(leader, year)
    await leader.tap("✅ Xác nhận đăng ký")
    row = stage.rows(Registration)[0]
    for phone, name, refusal in (
        (neighbour, "show", NotForYou),
        (neighbour, "titles", NotAMember),
        (stranger, "show", NotYourCluster),
        (stranger, "titles", NotYourCluster),
    ):
        await phone.tap_data(f"registration.{name}:{year.at(row.unit_id)}")

        assert "Nông dân" not in phone.card
        assert refusal().describe(translator("vi")) in phone.toast
