"""The first screen: one next step, few buttons, and the head led through the year."""

from datetime import UTC, date, datetime, timedelta

import pytest
from sqlmodel import select

from bot.files.import_export import import_criteria
from models.people.tables import Membership, Office, OfficeTerm, OpeningMode, Role
from models.reminders.duties import calendar
from models.scoring.tables import PeriodCode
from models.shared.dates import compute_day_end
from models.shared.messaging_tables import Letter
from models.year.rules.steps import YearStep
from tests.autopilot.calendar_helpers import change_cluster
from tests.criteria.rules.criteria_tables import small_document
from tests.databases import CLUSTER, OTHER_CLUSTER, SEEDED_AT
from tests.home.home_helpers import JANUARY, begins
from tests.home.walking import draw, list_buttons
from tests.people.consents import accept
from tests.scoring.score_table.agreeing_helpers import MINUS_10
from tests.scoring.way import PeriodDriver
from tests.voting.room import SparseSitting
from tests.year.calendar_helpers import Year

UNIT_ROWS, HEAD_ROWS = 4, 7


async def home(stage, phone):
    """The home card, below the letters that were on their way."""
    await stage.later(seconds=5)
    await phone.send("/start")


def rows(phone):
    return phone.chat.posts[phone.card_id].data["reply_markup"]["inline_keyboard"]


async def test_few_buttons_stand_below_the_state_whatever_the_year_has_come_to(stage):
    head, unit = await stage.head(), await stage.joins("Cục Hải quan")
    year, seen = Year(stage, 2026), []

    async def look():
        for phone, most in ((unit, UNIT_ROWS), (head, HEAD_ROWS)):
            await home(stage, phone)
            seen.append(len(rows(phone)))
            assert seen[-1] <= most, phone.buttons
            roles = [way.role for way in list_buttons(draw(stage, phone, "home.show"))]
            assert len(roles) - roles.count("entry") <= 8, phone.buttons
            assert len(phone.card.splitlines()) <= 14, phone.card

    await look()
    year.in_force()
    await look()
    way = PeriodDriver(stage)
    await look()
    way.submit_all({1: MINUS_10})
    await look()
    way.close()
    await look()
    way.appraise_all()
    await look()
    way.open()
    await look()
    await unit.send(f"/start {stage.code_for('Kho bạc', cluster=OTHER_CLUSTER)}")
    await accept(unit)
    stage.open_period(cluster=OTHER_CLUSTER)
    stage.clock.advance(timedelta(days=4))
    way.agree()
    for _ in range(12):
        await look()
        stage.clock.advance(timedelta(days=30))

    assert len(seen) == 38


async def test_the_state_stands_above_the_button_that_does_it(stage):
    phone = await stage.joins("Cục Hải quan")
    stage.open_period()
    await home(stage, phone)
    title, _, state, figure, _, until, *_ = phone.card.splitlines()

    assert title == "Tự chấm điểm Tổng kết năm 2026"
    assert (state, figure) == ("⏳ Chưa nộp · còn 14 ngày", "0/32 mục · 0 điểm")
    assert until.startswith("Hạn: 23:59 ngày 23/11/2026")

    await phone.tap("Bắt đầu tự chấm điểm")

    assert "I.1.1 · tối đa" in phone.card


async def test_late_units_are_reminded_by_one_press(stage):
    head, late = await stage.head(), await stage.joins("Kho bạc")
    stage.open_period(days=3)
    await home(stage, head)
    assert not any("Nhắc" in label for label in head.buttons), "they have only just been told"

    await stage.later(days=1)
    await home(stage, head)
    await head.tap("Nhắc 2 đơn vị")

    assert "Kính nhắc" in late.text
    assert stage.rows(Letter, kind="reminder")

    await home(stage, head)

    assert not any("Nhắc" in label for label in head.buttons), "once a day"


async def test_a_new_head_sees_what_the_year_needs_and_opens_the_next_of_it(stage):
    stage.clock.advance(JANUARY - stage.clock())
    head = await stage.head()

    assert "1/3 · Chuẩn bị năm 2026" in head.card
    assert "\nMời đại diện: 1/8 đơn vị đã tham gia" in head.card
    assert "Mời đại diện" in head.buttons[0]

    for name in ("Cục Hải quan", "Kho bạc", "Cục Thống kê"):
        await stage.joins(name)
    await home(stage, head)

    assert "4/8 đơn vị đã tham gia · Xong một phần" in head.card

    await head.tap("Chọn ngày hội nghị")

    assert head.card.startswith("Ngày hội nghị\nKý kết giao ước")


async def test_the_head_reads_which_step_the_year_has_come_to(stage):
    year, head = Year(stage, 2026), await stage.head()
    year.in_force()
    stage.open_period(days=6)
    await home(stage, head)

    assert "Bước 7/13: Tự chấm điểm cuối năm" in head.card
    assert "0/8 đơn vị đã nộp" in head.card


@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
def test_a_step_is_due_before_its_day_until_it_is_begun(kind, request):
    stage = request.getfixturevalue("flat" if kind == "sqlite" else "pg_flat")
    stage.clock.advance(JANUARY - stage.clock())
    year = Year(stage, 2026)

    assert begins(year) == {}, "no calendar, no duty"

    year.in_force_with_preparatory()

    assert begins(year).keys() == {"mid_review", "year_review"}, "scoring opens by itself"

    change_cluster(stage, opening_mode=OpeningMode.MANUAL)
    year.moves(YearStep.PREPARATORY, compute_day_end(date(2026, 12, 9)))

    assert begins(year) == {
        "mid_report": date(2026, 6, 1),
        "mid_review": date(2026, 7, 3),
        "year_report": date(2026, 10, 30),
        "preparatory": date(2026, 12, 2),
        "year_review": date(2027, 1, 8),
    }

    stage.open_period(days=30, code=PeriodCode.MID_YEAR)

    assert "mid_report" not in begins(year)


def test_of_weeks_only_the_one_after_the_last_is_asked_for(flat):
    weeks = [{"code": f"W{n}", "name_vi": f"Tuần {n}"} for n in range(1, 36)]
    table = small_document(periods=weeks)
    flat.do(lambda s: import_criteria(s, CLUSTER, table, SEEDED_AT, adopted=True))
    year = Year(flat, 2026)
    year.in_force()

    assert not any(code.startswith("W") for code in begins(year))

    flat.open_period(days=6, code=PeriodCode.W2)

    assert begins(year)["W3"] == date(2026, 11, 22)
    assert not {"W1", "W4"} & {*begins(year)}


async def test_the_next_stage_is_the_heads_once_nothing_is_in_its_way(stage):
    way = PeriodDriver(stage)
    year = Year(stage, 2026)

    assert begins(year) == {}

    way.submit_all()

    assert list(begins(year)) == ["TK"], "to be closed"

    way.close()

    assert begins(year) == {}, "the sheets are to be appraised first"

    way.appraise_all()
    head = await stage.head()
    await home(stage, head)
    await head.tap("Mở bảng điểm cho các đơn vị")

    assert "Mở bảng điểm" in head.card


def test_the_duty_of_a_past_office_never_falls_to_its_successor(flat):
    year = Year(flat, 2026)
    year.in_force_with_preparatory()

    def follow(session):
        here = OfficeTerm.cluster_id == year.cluster_id
        head = select(OfficeTerm).where(here, OfficeTerm.office == Office.HEAD)
        term = session.exec(head).one()
        term.to_on, old = date(2026, 12, 31), term.unit_id
        others = select(Membership.unit_id).where(
            Membership.cluster_id == year.cluster_id, Membership.unit_id != old
        )
        new = session.exec(others).first()
        row = {"cluster_id": year.cluster_id, "unit_id": new, "office": Office.HEAD}
        session.add(OfficeTerm(**row, from_on=date(2027, 1, 1), to_on=date(2027, 12, 31)))
        return old, new

    old, new = flat.do(follow)

    def owing(code):
        duties = flat.do(lambda s: calendar.list_duties(s, [year.cluster_id], flat.clock()))
        return [duty.unit_id for duty in duties if duty.about["code"] == code]

    assert owing("dossier") == [old]

    flat.clock.advance(datetime(2027, 1, 4, 2, tzinfo=UTC) - flat.clock())

    assert owing("dossier") == [], "due on 20/12, before the new head's term"
    assert new not in owing("handover")


async def test_the_unit_reads_what_the_appraisal_changed_and_may_explain(stage):
    unit = await stage.joins("Cục Hải quan")
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    place = stage.do(lambda s: [sheet.id for sheet in way.sheets(s)]).index(
        way.sheet_of("Hải quan")
    )
    way.appraise_all({place: {"I.1.1": ("85", "thiếu một báo cáo")}})
    await home(stage, unit)

    assert "⚖️ Thẩm định: giảm" in unit.card
    assert "→ 85)" in unit.card
    assert "Hạn giải trình là" in unit.card
    assert "Kết quả thẩm định" in unit.buttons[0]


@pytest.mark.parametrize(
    ("unit", "role"), [("Cục Thuế", Role.LEADER), ("Cục Hải quan", Role.OFFICER)]
)
async def test_every_way_of_every_menu_leads_somewhere(stage, unit, role):
    phone = await stage.joins(unit, role)
    Year(stage, 2026).in_force()
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    way.appraise_all()
    way.open()
    await home(stage, phone)
    menus = [
        button for row in rows(phone) for button in row if button["callback_data"][:5] == "menu."
    ]
    ways = set()
    for menu in menus:
        await phone.tap_data(menu["callback_data"])
        ways |= {(button["text"], button["callback_data"]) for row in rows(phone) for button in row}
        await home(stage, phone)

    assert len(ways) >= (11 if stage.by_page else 12)  # the page has the help in its own menu

    for label, data in sorted(ways):
        toasts = len(phone.person.toasts)
        await phone.tap_data(data)
        loud = [toast.text for toast in list(phone.person.toasts)[toasts:] if toast.show_alert]
        assert not loud, (label, loud)


async def test_a_unit_whose_sheet_is_no_longer_accepted_can_ask_for_time(stage):
    unit = await stage.joins("Cục Hải quan")
    stage.open_period(days=1, grace=0)
    await stage.later(days=3)
    await home(stage, unit)

    assert unit.data(unit.buttons[0]).startswith("extension.ask")


async def test_a_member_is_asked_to_check_in_while_the_roll_call_is_open(stage):
    head, unit, late = (
        await stage.head(),
        await stage.joins("Hải quan"),
        await stage.joins("Kho bạc"),
    )
    await head.tap_data("meeting.make:1:year_end:20261215T0100Z")
    await head.send("Hội trường Cục Thuế")
    await head.tap_data("meeting.call:1")
    stage.clock.advance(datetime(2026, 12, 15, 1, tzinfo=UTC) - stage.clock())
    await home(stage, unit)
    assert "Đang điểm danh" not in unit.card

    await head.send("/start")
    await head.tap_data("rollcall.opened:1:20261215T0130Z")
    await home(stage, unit)
    assert "Đang điểm danh" in unit.card
    assert unit.buttons[0] == "Có mặt"

    await unit.tap("Có mặt")
    await home(stage, unit)
    assert "Đang điểm danh" not in unit.card

    stage.clock.advance(timedelta(minutes=30))
    await home(stage, late)
    assert "Đang điểm danh" not in late.card


async def test_the_ticked_step_says_that_codes_are_made_while_few_have_joined(stage):
    stage.clock.advance(JANUARY - stage.clock())
    for _, name in SparseSitting(stage).units():
        stage.code_for(name)
    head = await stage.head()

    assert "Tạo mã mời (1/8 đơn vị đã vào)" in head.card


async def test_the_head_is_not_led_to_remind_only_herself(stage):
    head = await stage.head()
    stage.open_period(days=3)
    await stage.later(days=1)
    await home(stage, head)

    assert not [label for label in head.buttons if "Nhắc" in label]
    assert head.data("Nhập thay").startswith("proxy.units:")
