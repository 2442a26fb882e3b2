"""A head who speaks of a mistake gets her recent decisions, each with its repair."""

from datetime import date

import pytest

from handlers.intents.repair_requests import admits_mistake
from handlers.toolkit.grammar.sentence import Sentence
from models.meetings.tables import Meeting
from models.scoring.tables import PeriodCode, ProxySheet
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.voting.tables import Motion, MotionState
from models.year.queries.review_deadlines import load_schedule
from tests.elections.outgoing_head_helpers import hand_over
from tests.people.repairs_helpers import Typed, count_taps
from tests.scoring.score_table.correcting_helpers import go_home, send_dossier
from tests.scoring.sheets.proxy_helpers import Absent
from tests.scoring.way import PeriodDriver
from tests.voting.conference.chairing import Hall
from tests.voting.corrections.repair_helpers import begin_election, close, elect
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import start

TITLE = "Đồng chí cần sửa việc nào?"


def read_route(phone):
    return phone.stage.rows(Card, chat_id=phone.user_id)[0].route


async def say(phone, text):
    """Type a text at home, and return the name of the screen that it leads to."""
    await go_home(phone)
    await phone.send(text)
    return read_route(phone).partition(":")[0]


@pytest.mark.parametrize(
    "text",
    ["nhầm", "Sai rồi", "lỡ bế mạc", "nham roi", "bau nham don vi", "toi lo khoa bang diem roi"],
)
def test_a_mistake_is_heard_with_and_without_diacritics(text):
    assert admits_mistake(Sentence.read(text))


@pytest.mark.parametrize(
    "text",
    [
        "họp nhằm đánh giá phong trào",
        "hop nham danh gia phong trao",
        "gui nham muc dich nhac viec",
        "tôi lo gửi muộn mất",
        "toi lo khong kip nop",
        "hop o Sai Gon",
        "không có gì sai",
        "đơn vị có sai phạm",
        "Hải quan lỡ hạn nộp",
        "there is no mistake",
        "nothing is wrong",
    ],
)
def test_words_that_only_look_alike_are_no_mistake(text):
    assert not admits_mistake(Sentence.read(text))


@pytest.mark.by_page_too
async def test_a_vote_opened_by_mistake_is_cancelled_from_a_sentence(stage):
    hall = await begin_election(stage)
    await hall.tap("Kho bạc")
    await hall.follow("Mở bầu")

    await hall.phone.send("mở nhầm biểu quyết, hủy đi")
    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.OPEN]
    await hall.tap("Hủy biểu quyết")

    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.VOID]


async def test_a_named_units_points_come_first_and_every_row_opens(either_stage):
    head = await either_stage.head()
    await send_dossier(either_stage)

    assert await say(head, "điểm của Kho bạc bị sai, cần sửa lại") == "repairs.list"
    routes = [head.data(label) for label in head.buttons]
    await count_taps(head, head.buttons[0], "Sửa I.1.1", Typed("90 vì cộng nhầm"))
    assert "I.1.1: 99 → 90" in head.card

    names = [route.partition(":")[0] for route in routes]
    assert {"ranking.unit", "ranking.show", "revote.ask", "dossier.correct"} <= set(names)
    for route, name in zip(routes, names, strict=True):
        await head.tap_data(route)
        assert read_route(head).partition(".")[0] == name.partition(".")[0]


@pytest.mark.by_page_too
async def test_points_come_before_a_later_vote_only_if_the_sentence_speaks_of_them(stage):
    head = await stage.head()
    review = await send_dossier(stage)
    review.voted("Kho bạc", "BK_CTUBND")

    await say(head, "điểm của Kho bạc bị sai, cần sửa lại")
    assert head.data(head.buttons[0]).startswith("ranking.unit:")
    await head.tap_data(f"repairs.list:1:{review.unit('Kho bạc')}")
    assert head.data(head.buttons[0]).startswith("revote.ask:")


async def test_home_keeps_the_repairs_after_the_conference(stage):
    head = await stage.head()
    await send_dossier(stage)

    await go_home(head)

    assert "Sửa khi lỡ nhầm" in head.buttons


@pytest.mark.parametrize("unit", ["Kho bạc", "Cục Thuế"])
async def test_a_named_units_row_opens_at_every_stage(stage, unit):
    head, way = await stage.head(), PeriodDriver(stage)
    reached = []
    for step in (way.submit_all, way.close, lambda: (way.appraise_all(), way.open())):
        step()
        await say(head, f"điểm của {unit} bị nhầm")
        await count_taps(head, head.buttons[0])
        reached.append(read_route(head).partition(":")[0])

    of_other, of_own = ["board.unit", "appraisal.sheet"], ["sheet.show", "board.unit"]
    assert reached == [*(of_other if unit == "Kho bạc" else of_own), "ranking.unit"]


async def test_the_newest_decision_comes_first_and_one_without_a_repair_is_left_out(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")
    await close(hall)

    await say(hall.phone, "lỡ bế mạc rồi")
    assert [label.partition(":")[0] for label in hall.phone.buttons[:2]] == ["Mở lại", "Bầu lại"]

    await stage.later(days=1)
    await say(hall.phone, "bầu nhầm đơn vị")
    assert "Đã bế mạc" not in hall.phone.card
    await hall.tap("Bầu lại", "Nhầm đơn vị", "Hải quan", "Mở bầu lại")
    await say(hall.phone, "nhầm")
    assert [x for x in hall.phone.buttons if x.startswith("Bầu lại")] == []


async def test_a_paper_sheet_is_moved_from_the_list_without_typing(stage):
    head, way = await stage.head(), Absent(stage)
    way.enter()

    await head.seeks("Sửa khi lỡ nhầm")
    await count_taps(head, "Bảng nhập thay", "Nhầm đơn vị", "Kho bạc", "Chuyển bảng điểm")

    assert [row.sheet_id for row in stage.rows(ProxySheet)] == [way.sheet_of("Kho bạc")]


async def test_a_text_that_says_what_to_do_keeps_its_own_reply(stage):
    head, member = await stage.head(), await stage.joins("Hải quan")
    PeriodDriver(stage).submit_all()
    expected = {
        "nhầm": "repairs.list",
        "sai bảng tiêu chí rồi": "repairs.list",
        "gửi nhầm thông báo": "repairs.list",
        "tên Kho bạc viết sai": "repairs.list",
        "tên đồng chí Lan bị viết sai": "repairs.list",
        "trả lại nhầm bảng của Kho bạc": "repairs.list",
        "họ tên tôi ghi sai rồi": "settings.name",
        "bảng của hải quan sai, trả về cho họ": "ask.command",
        "thông báo các đơn vị: biểu mẫu hôm qua bị sai, xin dùng bản mới": "ask.command",
        "mở nhầm đợt": "period.manage",
        "à nhầm, 36": "ask.offer",
    }

    assert {text: await say(head, text) for text in expected} == expected
    await say(member, "nhầm rồi")
    assert TITLE not in member.card


async def test_an_open_field_and_an_unconfirmed_command_keep_their_text(stage):
    head = await stage.head()
    stage.open_period()
    await head.tap_data("announce.new:1")
    await head.send("Biểu mẫu hôm qua bị sai")
    assert "Biểu mẫu hôm qua bị sai" in head.card

    await say(head, "gia hạn cho Hải quan đến 25/11")
    await head.send("nhầm rồi")
    assert read_route(head) == "ask.command:extend"


async def test_zalo_lists_the_decisions_and_offers_their_repairs(stage):
    chat = await (await start(stage)).join("Cục Thuế")
    Absent(stage).enter()

    await chat.send("nhap nham roi")

    assert "Bảng nhập thay cho Bảo hiểm xã hội · 950 điểm" in chat.last
    assert "Bảo hiểm xã hội" in await chat.choose("Bảng nhập thay")
    assert "làm trên trang" not in chat.last


async def test_a_conference_is_postponed_before_its_invitations(stage):
    head = await stage.head()

    assert await say(head, "hoãn hội nghị sang ngày 28/12") == "schedule.propose"
    await head.tap("Dùng các thời hạn này")

    schedule = stage.do(lambda session: load_schedule(session, 1, 2026, PeriodCode.YEAR_END))
    assert get_local_date(schedule.conference_at) == date(2026, 12, 28)

    member = await stage.joins("Cục Hải quan")
    await member.send("khi nào họp")

    assert "28/12" in member.card


async def test_a_called_conference_is_listed_with_its_time(stage):
    hall = Hall(stage, await stage.head())

    await say(hall.phone, "ghi sai ngày họp")
    await hall.tap(hall.phone.buttons[0])

    assert read_route(hall.phone) == f"meeting.show:{stage.rows(Meeting)[0].id}"


async def test_today_is_taken_for_the_conference_after_its_usual_hour(stage):
    head = await stage.head()

    for route, text in (
        ("home.show", "hoãn hội nghị sang hôm nay"),
        ("schedule.day:1", "hôm nay"),
    ):
        await go_home(head)
        await head.tap_data(route)
        await head.send(text)

        assert "09:00" in head.card
        assert head.buttons[0] == "Điều hành cuộc họp"


async def test_a_former_head_is_offered_only_the_repairs_of_her_year(stage):
    head = await stage.head()
    hand_over(await send_dossier(stage))

    assert await say(head, "nhầm rồi") == "repairs.list"

    rows = stage.rows(Card, chat_id=head.user_id)[0].screen["rows"]
    routes = [x["to"] for row in rows for x in row]
    assert {"ranking.show:1", "dossier.correct:1:2026", "people.show:1"} <= {*routes}
    assert "trial.ask:1" not in routes
    for route in routes[:-1]:
        await head.tap_data(route)
        assert read_route(head).startswith(route)


async def test_a_head_who_left_during_the_year_is_told_whom_to_ask(stage):
    head = await stage.head()
    hand_over(SessionDriver(stage), first=date(2026, 9, 1))

    assert await say(head, "nhầm rồi") == "repairs.list"

    assert "đã hết nhiệm kỳ" in head.card
    assert "Cụm trưởng hiện nay: Cục Thống kê" in head.card
    assert head.buttons == ["🏠 Trang chính"]


async def test_the_name_of_the_list_is_no_reason_for_a_new_election(stage):
    hall = await begin_election(stage)
    await elect(hall, "Kho bạc")

    for text, route in (("sửa khi lỡ nhầm", "repairs.list"), ("ghi nhầm phiếu", "revote.preview")):
        await hall.phone.tap_data("revote.ask:1")
        await hall.phone.send(text)

        assert read_route(hall.phone).startswith(route)


async def test_a_mistake_in_english_leads_to_the_repairs_unless_it_is_in_her_sheet(stage):
    head = await stage.head()
    PeriodDriver(stage)
    texts = ("I need to fix a mistake", "oops, undo that", "I made a typo", "hoàn tác")

    assert [await say(head, text) for text in texts] == ["repairs.list"] * 4
    assert await say(head, "I pressed the wrong button") == "repairs.list"
    assert await say(head, "I made a mistake in my answers") == "sheet.show"
