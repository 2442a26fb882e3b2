"""The totals of several missing units take one message and one read-back."""

from datetime import date
from decimal import Decimal

import pytest

from bot.files.import_export import import_cluster, read_cluster
from handlers.toolkit.i18n import translator
from models.scoring.tables import PeriodCode, ProxySheet, Sheet, SheetFile
from tests.bot.unsaved_input_helpers import join
from tests.databases import CLUSTER, SAMPLES
from tests.scoring.way import PeriodDriver
from tests.voting.deciding.deciding_helpers import RemoteReview, order_vote
from tests.zalo.zalo_chat_helpers import join_without_page

OPEN = "Mở biểu quyết"

MISSING = {"Thống kê": 1, "Kho bạc": 2, "Bảo hiểm": 7}
"""The places of the sheets that nobody has submitted."""


def miss_sheets(stage, **period):
    driver = PeriodDriver(stage, **period)
    driver.submit_all(but=tuple(MISSING.values()))
    return driver


async def open_list(stage):
    period = miss_sheets(stage)
    head = await stage.head()
    await head.tap_data(f"proxy.units:{period.period_id}")
    return period, head


def map_entered(period):
    stage = period.stage
    names = {period.sheet_of(name): name for name in MISSING}
    entered = {row.sheet_id for row in stage.rows(ProxySheet)}
    sheets = stage.rows(Sheet, period_id=period.period_id)
    return {names[sheet.id]: sheet.points for sheet in sheets if sheet.id in entered}


@pytest.mark.in_ci
async def test_three_late_sheets_take_five_messages_in_zalo(stage):
    [head] = await join_without_page(stage, "Cục Thuế")
    period = miss_sheets(stage)
    await stage.later(days=15)
    await stage.later(seconds=30)
    start = len(head.messages)

    await head.send("MENU")
    await head.choose("Nhập thay")
    await head.send("BHXH 925, Thống kê 920, nhận 23/11")
    await head.send("Kho bạc 915")

    assert "Nhận ngày 23/11/2026\n1. Bảo hiểm xã hội tỉnh Thanh Hóa: 925\n" in head.last
    assert "bị trừ 1,5 điểm.\n3. Kho bạc Nhà nước tỉnh: 915 → 913,5\n" in head.last
    assert map_entered(period) == {}

    await head.send("LƯU")

    assert sum(message.mine for message in head.messages[start:]) == 5
    assert map_entered(period) == {"Bảo hiểm": 925, "Thống kê": 920, "Kho bạc": Decimal("913.5")}

    await head.send("LƯU")

    assert [row.number for row in stage.rows(ProxySheet)] == [1, 1, 1]


async def test_the_list_keeps_its_numbers_in_zalo_and_totals_outlive_the_menu(stage):
    [head] = await join_without_page(stage, "Cục Thuế")
    period = miss_sheets(stage, code=PeriodCode.MID_YEAR)
    await stage.later(days=15)
    await stage.later(seconds=30)
    for choice in ("2", "Kho bạc"):
        await head.send("MENU")
        await head.choose("Nhập thay")

        assert head.last.count("Bảo hiểm xã hội") == 1
        assert "2. Kho bạc" in head.last
        assert "Nhập thay: Kho bạc" in await head.send(choice)

    await head.send("MENU")
    await head.choose("Nhập thay")
    await head.send("BHXH 925, Kho bạc 915, nhận 20/11")

    assert "điểm của 2 đơn vị" in await head.send("MENU")

    await head.choose("Xem lại phần chưa lưu")
    await head.send("1")
    await head.choose("Bỏ đơn vị này")
    await head.send("LƯU")

    assert map_entered(period) == {"Kho bạc": 915}


@pytest.mark.by_page_too
async def test_a_figure_is_corrected_and_each_unit_gets_its_own_receipt(stage):
    unit = await stage.joins("Kho bạc")
    period, head = await open_list(stage)
    await head.send("BHXH 925\nThống kê: 920,5\nKho bạc 951\nnhận hôm qua")
    await head.send("Kho bạc 915")
    save = head.data("Lưu 3 bảng")
    await head.tap("Lưu 3 bảng")
    await head.tap_data(save)

    assert map_entered(period) == {"Bảo hiểm": 925, "Thống kê": Decimal("920.5"), "Kho bạc": 915}
    assert {(x.number, x.received_on) for x in stage.rows(ProxySheet)} == {(1, date(2026, 11, 8))}
    assert not stage.rows(SheetFile)
    assert "915" in unit.text
    assert "925" not in unit.text

    await unit.tap_data(f"sheet.show:{period.sheet_of('Kho bạc')}")

    assert {"✅ Xác nhận đúng điểm", "✏️ Tự chấm và nộp lại"} <= set(unit.buttons)


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        ("BHXH 9250", "Bảo hiểm xã hội: Số đã nhập vượt mức tối đa cho phép (1.050)"),
        ("BHXH 95%", "Không nhập được cho Bảo hiểm xã hội"),
        ("Cục Thuế 990", "Đây là đơn vị của đồng chí"),
        ("Hải quan 900", "Đơn vị đã tự nộp"),
    ],
)
async def test_a_total_that_cannot_be_entered_does_not_hold_up_the_others(stage, text, cause):
    period, head = await open_list(stage)
    await head.send(f"{text}, Kho bạc 915")

    assert cause in head.card
    assert "tệp" not in head.card

    await head.tap("Lưu 1 bảng")

    assert map_entered(period) == {"Kho bạc": 915}


async def test_a_refused_message_changes_nothing_that_waits(stage):
    period, head = await open_list(stage)
    await head.send("Kho bạc 915")
    for text, cause in (
        ("Kho bạc 900, Sở Y tế 800", "Chưa rõ “Sở Y tế”"),
        ("Kho bạc 900, BHXH", "“BHXH”: sau tên đơn vị"),
        ("Kho bạc 900, nhận 12/11", "12/11/2026 chưa đến"),
        ("BHXH 900, Bảo hiểm 901", "hai lần"),
    ):
        await head.send(text)

        assert cause in head.card

    await head.tap("Lưu 1 bảng")

    assert map_entered(period) == {"Kho bạc": 915}


async def test_a_day_alone_is_given_to_the_totals_and_needs_a_new_confirmation(stage):
    _, head = await open_list(stage)
    await head.send("Kho bạc 915, BHXH 925")
    earlier = head.data("Lưu 2 bảng")
    await head.send("nhận 6/11")

    assert head.data("Lưu 2 bảng") != earlier

    await head.tap("Lưu 2 bảng")

    assert [row.received_on for row in stage.rows(ProxySheet)] == [date(2026, 11, 6)] * 2


async def test_an_earlier_entry_is_said_to_be_replaced_and_keeps_its_day(stage):
    period, head = await open_list(stage)
    await head.send("Kho bạc 915, nhận 6/11")
    await head.tap("Lưu 1 bảng")
    await head.send("Kho bạc 951")

    assert "915" in head.card

    await head.tap("Lưu 1 bảng")

    assert map_entered(period) == {"Kho bạc": 951}
    assert stage.rows(ProxySheet)[0].received_on == date(2026, 11, 6)


async def test_a_sheet_that_is_submitted_after_the_read_back_stays_the_units_own(either_stage):
    period, head = await open_list(either_stage)
    await head.send("Kho bạc 915, BHXH 925")
    period.submit_all(but=(0, 1, 3, 4, 5, 6, 7))
    await head.tap("Lưu 2 bảng")

    assert map_entered(period) == {}
    assert "Đơn vị đã tự nộp" in head.card

    await head.tap("Lưu 1 bảng")

    assert map_entered(period) == {"Bảo hiểm": 925}
    assert "Chưa lưu" not in head.card


async def test_an_order_is_still_served_beside_the_field(stage):
    _, head = await open_list(stage)
    await head.send("gia hạn cho Kho bạc 3 ngày")

    assert head.card.startswith("Gia hạn cho 1 đơn vị?")


def add_wards(stage, count):
    roster = read_cluster(SAMPLES / "clusters" / f"{CLUSTER}.yaml", translator("vi"))
    roster["units"] += [
        {
            "code": f"phuong-{number}",
            "name": f"Ủy ban nhân dân phường {number}",
            "short_name": f"Phường {number}",
            "from": date(2020, 1, 1),
        }
        for number in range(1, count + 1)
    ]
    stage.do(lambda session: import_cluster(session, roster, stage.clock()))


@pytest.mark.parametrize("channel", ["zalo", "telegram"])
async def test_thirty_totals_are_read_back_together(stage, channel):
    add_wards(stage, 30)
    head = await join(stage, channel, "Cục Thuế")
    period = PeriodDriver(stage)
    await stage.later(days=15)
    await stage.later(seconds=30)
    await head.open(f"proxy.units:{period.period_id}")
    numbers = range(1, 31)
    await head.send("\n".join(f"Phường {number} {900 + number}" for number in numbers))

    assert all(f"phường {number}: {900 + number} →" in head.text for number in numbers)

    await head.send("nhận 20/11")
    await head.choose("Lưu 30 bảng")

    assert [sheet.points for sheet in stage.rows(Sheet) if sheet.points] == [*range(901, 931)]


async def test_an_excused_unit_gets_no_total(stage):
    period, head = await open_list(stage)
    sheet_id = period.sheet_of("Thống kê")

    def excuse(session):
        session.get_one(Sheet, sheet_id).excused_at = stage.clock()

    stage.do(excuse)
    await head.send("Thống kê 920, Kho bạc 915")

    assert "Cục Thống kê: Đợt này đơn vị không phải nộp bảng" in head.card

    await head.tap("Lưu 1 bảng")

    assert [row.sheet_id for row in stage.rows(ProxySheet)] == [period.sheet_of("Kho bạc")]


async def test_typed_totals_lead_back_to_the_vote_that_waits_for_them(stage):
    head = await stage.head()
    await stage.joins("Thống kê")
    await stage.joins("Kho bạc")
    RemoteReview(stage, but=(1, 2))
    await order_vote(head, "Thông qua", "Nhập thay")
    await head.send("Thống kê 900")
    await head.send("Kho bạc 915")
    await head.tap("Lưu 2 bảng")

    assert OPEN in head.buttons


@pytest.mark.parametrize("entered", ["Kho bạc 915", "Kho bạc 915, BHXH 900, Thống kê 900"])
async def test_an_entered_total_is_corrected_in_words(stage, entered):
    [head] = await join_without_page(stage, "Cục Thuế")
    period = miss_sheets(stage)
    await stage.later(seconds=30)
    for texts, total in (
        ([f"nhập thay {entered}"], 915),
        (["Chị gõ nhầm, Kho bạc là 888 chứ không phải 915"], 888),
        (["MENU", "Sửa điểm Kho bạc thành 890"], 890),
    ):
        for text in (*texts, "LƯU"):
            await head.send(text)

        assert map_entered(period)["Kho bạc"] == total

    await head.send("MENU")
    reply = await head.send("trừ Kho bạc 2 điểm")

    assert "Chưa lưu" not in reply, "a cut is no total"
    assert "tên và tổng điểm" in reply


async def test_a_cut_of_a_lone_total_needs_no_item(stage):
    _, head = await open_list(stage)
    await head.send("Kho bạc 915, BHXH 900, Thống kê 900")
    await head.tap("Lưu 3 bảng")
    await head.tap("Chốt tự chấm")
    await head.send("Trừ Kho bạc 2 điểm vì thiếu minh chứng")

    assert "Sẽ công nhận: 913 · thiếu minh chứng" in head.card
