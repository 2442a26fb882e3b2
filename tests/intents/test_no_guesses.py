"""Where a message leaves something open, the bot asks. The messages are model-written."""

from dataclasses import replace

import pytest

from handlers.intents.parsing.reminders import read_reminder_request
from models.announcements.tables import AnnouncementUnit
from models.criteria.actions import add_version, adopt_version
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.partial_answers import is_answer
from models.criteria.rules.sentence_answers.answers import read_worded_answer
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.meetings.tables import Invitee, Reply
from models.people.queries.members import MemberUnit
from models.scoring.tables import Entry, Period, PeriodCode
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from tests.criteria.rules.own_rows import make_rows, write_document
from tests.intents.commands_helpers import TREASURY, confirm, has_main_button, route_of, running
from tests.meetings.meetings import Gathering
from tests.reminders.reminding_helpers import until
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import join_without_page

POLICE = [
    MemberUnit(1, "Công an xã An Hòa", "Công an xã An Hòa", frozenset()),
    MemberUnit(2, "Công an xã Bắc An Hòa", "Công an xã Bắc An Hòa", frozenset()),
]
DISCIPLINE = """
TT | Nội dung | Điểm chuẩn | Cách chấm
I | Kỷ luật, kỷ cương | 60 |
1 | Không có đơn thư vượt cấp | 20 |
2 | Không để xảy ra cháy nổ | 20 | Đạt: 20 điểm; không đạt: 0 điểm
3 | An toàn giao thông | 20 | Mỗi vụ vi phạm trừ 1 điểm
"""


@pytest.fixture(scope="module")
def document():
    return write_document(*find_criteria_tables(make_rows(DISCIPLINE)))[0] | {"year": 2026}


@pytest.mark.parametrize(
    ("whom", "is_asked"),
    [
        ("cụm phó", True),
        ("thư ký", True),
        ("chị thư ký", True),
        ("anh Nam", True),
        ("anh nam", True),
        ("chị mai", True),
        ("anh lam", True),
        ("em văn thư", True),
        ("bác sĩ trực", True),
        ("An Hòa", True),
        ("lái xe", True),
        ("Bắc An Hòa", False),
        ("cả nhóm", False),
        ("tôi", False),
        ("chị", False),
    ],
)
def test_an_unknown_addressee_is_not_the_writer(whom, is_asked):
    request = read_reminder_request(f"8h mai nhắc {whom} mang con dấu", lambda: POLICE)

    assert request.lacks_addressee is is_asked


async def test_a_name_in_lower_case_is_asked_about_and_stays_in_the_words(stage):
    head = await stage.head()
    await head.send("8h mai nhắc anh nam nộp báo cáo")

    assert stage.rows(Letter, kind="own-reminder") == []

    await head.tap("Chỉ nhắc tôi")
    await head.send("9h mai nhắc anh nộp báo cáo")

    texts = [letter.params["text"] for letter in stage.rows(Letter, kind="own-reminder")]
    assert texts == ["anh nam nộp báo cáo", "nộp báo cáo"]


async def test_a_reminder_for_the_deputy_reaches_only_the_deputy(stage):
    head = await stage.head()
    deputy = await stage.joins("Quản lý thị trường")
    other = await stage.joins("Kho bạc")
    await head.send("8h mai nhắc cụm phó chuẩn bị hội trường")
    await head.tap("Quản lý thị trường")
    await head.tap("Hẹn nhắc")

    assert "Gửi đến: Cục Quản lý thị trường" in head.card
    assert stage.rows(Letter, kind="own-reminder") == []

    await until(stage, 10, 8, 1)
    await stage.later(minutes=1)

    assert sum("chuẩn bị hội trường" in text for text in deputy.texts) == 1
    assert sum("chuẩn bị hội trường" in text for text in other.texts) == 0


async def test_an_office_answers_whom_to_remind(stage):
    head = await stage.head()
    await stage.joins("Quản lý thị trường")
    await head.send("sáng mai nhắc anh Bình cụm phó mang con dấu")
    await head.send("cụm phó")
    await head.tap("Hẹn nhắc")

    assert "Gửi đến: Cục Quản lý thị trường" in head.card


async def test_in_zalo_a_typed_name_says_whom_to_remind(stage):
    head, _ = await join_without_page(stage, "Cục Thuế", "Kho bạc")
    for text in ("8h mai nhắc anh Nam gửi báo cáo", "Kho bạc", "nhắc"):
        await head.send(text)
    await until(stage, 10, 8, 1)

    assert [row.unit_id for row in stage.rows(AnnouncementUnit)] == [TREASURY]
    assert stage.rows(Letter, kind="own-reminder") == []


async def test_a_member_can_choose_only_herself(stage):
    member = await stage.joins("Kho bạc")
    await member.send("8h mai nhắc thư ký in tài liệu")
    await member.tap_data("ask.whom:1")

    assert "chỉ gửi được cho chính đồng chí" in member.card
    assert stage.rows(Letter, kind="own-reminder") == []

    await member.tap("Chỉ nhắc tôi")

    assert "Sẽ nhắc đồng chí lúc 08:00" in member.card

    await member.tap_data("ask.whom:0")

    assert len(stage.rows(Letter, kind="own-reminder")) == 1


async def test_a_reminder_is_not_set_for_a_stranger_or_against_second_thoughts(stage):
    head = await stage.head()
    await head.send("8h mai nhắc anh Nam gửi báo cáo")
    await head.tap_data("ask.whom:1:999")

    assert "Nhắc ai lúc" in head.card

    await head.send("9h mai nhắc tôi gọi điện, à thôi khỏi")
    await head.send("9h mai nhắc tôi " + "gọi điện " * 200)

    assert "300" in head.card
    assert stage.rows(Letter, kind="own-reminder") == []

    await head.send("9h mai nhắc tôi gọi điện")
    await head.send("thôi, 10h mai hãy nhắc tôi")
    await head.send("lời nhắc của tôi")

    assert head.card.count("“gọi điện”") == 1
    assert "10:00 thứ Ba 10/11 · “gọi điện”" in head.card


async def test_a_denial_is_asked_for_its_points(stage, document):
    now = stage.clock()
    stage.do(lambda session: adopt_version(session, add_version(session, 1, document, now), now))
    sheet_id = PeriodDriver(stage).sheet_of("Hải quan")
    phone = await stage.joins("Hải quan")
    await phone.tap_data(f"sheet.part:{sheet_id}:0:0")
    await phone.send("I.1 không áp dụng")
    await phone.tap("Mở mục 1")
    for text in (
        "I.1 không áp dụng",
        "không có",
        "không có đơn thư vượt cấp",
        "không phát sinh",
        "không được giao",
    ):
        await phone.send(text)

        assert "Được bao nhiêu điểm?" in phone.card

    await phone.send("20")
    await phone.tap_data(f"sheet.item:{sheet_id}:2")
    await phone.send("không có")

    assert route_of(stage, phone).startswith("sheet.item")

    await phone.send("đơn thư 18, giao thông số liệu chưa về")

    assert route_of(stage, phone).startswith("sheet.item")
    assert [float(entry.answer["actual"]) for entry in stage.rows(Entry)] == [20]


def test_none_does_not_fail_an_item_that_asks_for_none(document):
    item = replace(read_table(document).get_item("I.1"), kind=RuleKind.BINARY)

    assert not is_answer(item, "không có", None)
    assert is_answer(item, "không đạt", None)
    assert is_answer(replace(item, name_vi="Có sáng kiến"), "không có", None)


@pytest.mark.parametrize("text", ["chưa đủ số liệu", "số liệu chưa về", "thiếu số liệu của 2 xã"])
def test_missing_figures_answer_no_item(document, text):
    assert [read_worded_answer(item, text) for item in read_table(document).items] == [None] * 3


@pytest.mark.parametrize(
    "correction", ["à không, riêng Kho bạc đến 29/11 thôi", "à không, để qua đợt kiểm toán"]
)
async def test_an_unread_correction_changes_nothing_and_takes_the_main_button(stage, correction):
    head, _ = await running(stage)
    await head.send("lùi hạn nộp đến 28/11")
    await head.send("ai chưa nộp?")

    assert has_main_button(head)

    await head.send(correction)

    assert not has_main_button(head)

    await confirm(stage, head)

    assert [get_local_date(period.due_at).day for period in stage.rows(Period)] == [28]


async def test_another_units_absence_does_not_excuse_the_writers(stage):
    head = await stage.head()
    Gathering(stage)
    await stage.settle()
    await head.send("Kho bạc gọi báo vắng họp")

    assert "chưa rõ ý “Kho bạc”" in head.card
    assert not route_of(stage, head).startswith("ask.command")

    await head.send("tôi xin vắng họp vì bận làm việc với Kho bạc")
    await confirm(stage, head)

    assert [row.unit_id for row in stage.rows(Invitee, reply=Reply.EXCUSED)] == [1]


async def test_a_period_is_opened_with_the_review_and_the_deadline_that_were_named(stage):
    head = await stage.head()
    await head.send("bắt đầu tự chấm sơ kết 6 tháng, hạn 15/11")
    await head.tap("Mở đợt tự chấm điểm")
    [period] = stage.rows(Period)

    assert period.code == PeriodCode.MID_YEAR
    assert get_local_date(period.due_at).isoformat() == "2026-11-15"


@pytest.mark.parametrize(
    ("denial", "order"),
    [
        ("Đừng", "trả lại bài của Kho bạc, họ bổ sung bản giấy rồi"),
        ("Không", "trả lại bài của Kho bạc, họ bổ sung bản giấy rồi"),
        ("Chưa", "trả lại bài của Kho bạc vì thiếu minh chứng"),
        ("dung", "tra lai bai cua Kho bac vi thieu minh chung"),
        ("đừng", "dời cuộc họp sang thứ sáu"),
    ],
)
async def test_a_denied_order_is_not_proposed(stage, denial, order):
    head = await stage.head()
    PeriodDriver(stage).submit_all()
    Gathering(stage)

    await head.send(f"{denial} {order}")
    assert not route_of(stage, head).startswith("ask.command")

    await head.send(order)
    assert route_of(stage, head).startswith("ask.command")


async def test_a_conference_that_is_only_planned_is_not_moved_against_a_denial(stage):
    head = await stage.head()

    await head.send("đừng dời hội nghị sang 28/12")
    assert not route_of(stage, head).startswith(("schedule.", "calendar."))

    await head.send("dời hội nghị sang 28/12")
    assert route_of(stage, head).startswith(("schedule.", "calendar."))


@pytest.mark.parametrize(
    "objection", ["là cao quá so với các mục khác", "thì hơi thấp", "thấp quá"]
)
async def test_a_figure_that_is_objected_to_is_not_proposed(stage, objection):
    phone = await stage.joins("Kho bạc")
    stage.open_period()

    await phone.send(f"I.1.1 95 điểm {objection}")
    assert not route_of(stage, phone).startswith("sheet.propose")

    await phone.send("I.1.1 95 điểm")
    assert route_of(stage, phone).startswith("sheet.propose")
