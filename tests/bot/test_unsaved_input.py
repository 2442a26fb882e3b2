"""Input that awaits confirmation outlives every interruption, and ends only with her knowledge."""

import re

import pytest

from bot.turns import waiting_inputs
from bot.turns.drafts import KEPT_FOR
from handlers.routing_tables import on
from models.people.tables import Account
from models.scoring.tables import Appraisal, Evidence, Submission
from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion
from tests.bot.unsaved_input_helpers import (
    HEAD,
    NEED_FILES,
    ORDER,
    PASSING,
    WAYS,
    InTelegram,
    at_first_part,
    join,
    name_screen,
    read_points,
)
from tests.criteria.own_tables import word_file
from tests.documents.sample_files import picture
from tests.meetings.meetings import Gathering
from tests.scoring.appraising.appraisal_helpers import UNIT
from tests.scoring.sheets.filled_tables import fill, open_own_table
from tests.scoring.sheets.parts_helpers import read_answers
from tests.scoring.sheets.sheet_helpers import at_item
from tests.statements import record_statements
from tests.voting.room import SparseSitting
from tests.zalo.vote_helpers import call_vote, list_votes
from tests.zalo.zalo_chat_helpers import notified

UNSAVED = "Chưa lưu"
RESUME = "Xem lại phần chưa lưu"
SETTLE = "xác nhận hoặc sửa mục này trước"
DROPPED = "Bot không lưu"
CHANNELS = pytest.mark.parametrize("channel", ["zalo", "telegram"])
CASES = [
    (route, channel)
    for route in WAYS
    for channel in ("zalo", "telegram")
    if channel == "telegram" or route not in NEED_FILES
]


async def ask_question(person):
    await person.send("khi nào họp?")
    assert re.search("họp|Hội nghị tổng kết năm 2026: ", person.text)


async def cast_vote(person):
    before = [*list_votes(person.stage)]
    motion = await call_vote(SparseSitting(person.stage))
    await person.agree_in_vote()
    assert [*list_votes(person.stage)] == [*before, motion]


async def go_home(person):
    await person.send("menu")
    assert name_screen(person) == "home.show"


async def send_command(person):
    await person.send("/hannop")


async def order_submitting(person):
    before = len(person.stage.rows(Submission))
    await person.send("nộp bảng")
    assert len(person.stage.rows(Submission)) == before


async def send_photo(person):
    await person.send_photo(picture(size=(31, 17)))


INTERRUPTIONS = (ask_question, cast_vote, go_home, send_command, order_submitting, send_photo)


def test_every_route_that_holds_input_is_tried():
    holding = {name for name, traits in on.TRAITS.items() if traits.holds}

    assert holding == WAYS.keys() | PASSING.keys()


@pytest.mark.parametrize(("route", "channel"), CASES)
async def test_input_is_still_offered_after_every_interruption(stage, route, channel):
    person = await WAYS[route](stage, channel)
    assert name_screen(person) == route, person.text
    held = person.card

    for interrupt in INTERRUPTIONS:
        if interrupt is order_submitting and route == "consult.wording":
            continue  # any statement is read back as the row's new wording
        await interrupt(person)
        if RESUME in str(person.card.screen["rows"]):
            assert UNSAVED in person.text, interrupt.__name__
            await person.choose(RESUME)

        if interrupt is send_photo and route.startswith(("filing.", "batch.")):
            assert ".jpg" in person.text  # it has joined the files that wait
        elif interrupt is send_photo and route == "tellers.fill":
            assert person.card.kept["said"] == held.kept["said"]  # the photo is its paper
        else:
            assert person.card.route == held.route, interrupt.__name__
            assert person.card.kept.items() >= held.kept.items(), interrupt.__name__


@CHANNELS
@pytest.mark.parametrize("route", PASSING)
async def test_input_that_is_not_kept_stays_on_screen_or_is_said_to_be_lost(stage, route, channel):
    person = await join(stage, channel, HEAD)
    prepare, text = PASSING[route]
    _, start = await prepare(stage)
    await stage.later(minutes=5)
    await stage.later(seconds=30)

    for interrupt in INTERRUPTIONS:
        if interrupt is cast_vote and route.startswith("hands."):
            continue  # her hall is voting already
        await person.open(start)
        await person.send(text)
        if route == "ask.edit":
            await person.press(route)
        assert name_screen(person) == route, person.text

        await interrupt(person)
        is_on_screen = name_screen(person) in (route, "ask.command")
        assert person.text.count(DROPPED) == (0 if is_on_screen else 1), interrupt.__name__


@CHANNELS
async def test_an_order_that_she_ends_or_replaces_gets_no_remark(stage, channel):
    person = await join(stage, channel, HEAD)
    for text in ("hủy", "thôi không gửi nữa", "gia hạn cho Kho bạc 3 ngày"):
        await person.send(ORDER)
        assert name_screen(person) == "ask.command"

        await person.send(text)
        assert DROPPED not in person.text, text
        await person.open("home.show")


async def test_an_order_that_was_left_is_named_once_and_no_button_brings_it_back(stage):
    person = await join(stage, "telegram", HEAD)
    await person.send(ORDER)
    route = person.card.route
    await person.send("/start")
    assert "Bot không lưu yêu cầu “Gửi thông báo”." in person.text

    await person.open(route)
    assert DROPPED not in person.text
    assert "thứ Sáu" not in person.text


async def test_a_waiting_question_does_not_take_the_place_of_a_new_one(stage):
    person = await WAYS["ask.head"](stage, "telegram")
    await person.send("/start")
    await person.open("ask.head:1")

    assert "ask.send" not in str(person.card.screen["rows"])
    assert RESUME in person.phone.buttons


async def test_input_that_has_grown_too_old_is_said_to_be_lost_once(stage):
    person = await WAYS["ask.head"](stage, "telegram")
    await person.send("/start")
    await stage.later(days=KEPT_FOR.days + 1)
    await person.send("/start")

    assert "Bot không lưu nội dung “Bảng có cần đóng dấu không?”." in person.text
    assert not person.card.drafts


@CHANNELS
async def test_input_of_an_earlier_day_comes_back_with_its_date(stage, channel):
    person = await WAYS["meeting.more"](stage, channel)
    await person.send("menu")
    await person.choose(RESUME)
    assert "📝" not in person.text

    await person.send("menu")
    await stage.later(days=10)
    await notified(stage)
    await person.open("meeting.more:1")

    assert "Đồng chí nhập nội dung này ngày 09/11/2026 nhưng chưa lưu." in person.text
    assert "Hội trường B" in person.text


async def test_input_beyond_the_newest_is_said_to_be_lost(stage, monkeypatch):
    monkeypatch.setattr(waiting_inputs, "MOST_WAITING", 1)
    person = await WAYS["sheet.propose"](stage, "telegram")
    await person.open("ask.head:1")
    for text in ("Bảng có cần đóng dấu không?", "/start"):
        await person.send(text)

    assert "Bot không lưu câu trả lời cho mục I.1.1." in person.text
    assert "Chưa lưu nội dung “Bảng có cần đóng dấu không?”." in person.text


async def test_unsaved_points_do_not_hold_up_the_sheet_of_another_unit(stage):
    person = await WAYS["appraisal.why"](stage, "telegram")
    other_id = int(person.card.route.split(":")[1]) + 1
    await person.open(f"appraisal.whole:{other_id}")
    await person.choose("ông nhận")

    assert {row.sheet_id for row in stage.rows(Appraisal)} == {other_id}
    assert RESUME in person.phone.buttons


@pytest.mark.parametrize(("unit", "route"), [("Kho bạc", "sheet.check"), (HEAD, "batch.show")])
async def test_waiting_files_hold_up_only_the_sheets_that_they_are_for(stage, unit, route):
    person = await WAYS["batch.whose"](stage, "telegram")
    await person.choose(unit)
    assert name_screen(person) == "batch.show"
    for text in ("/start", "/nop"):
        await person.send(text)

    assert name_screen(person) == route
    assert "Chưa lưu 2 tệp" in person.text


@pytest.mark.in_ci
@CHANNELS
async def test_a_correction_outlives_the_photo_that_proves_it(stage, channel):
    person = await at_first_part(stage, channel)
    for text in ("P1.2=3", "sửa mục P1.2 thành 2"):
        await person.send(text)
    await person.send_photo(picture())

    assert "Đã nhận minh chứng" in person.text
    assert [row.code for row in stage.rows(Evidence)] == ["P1.2"]

    await person.send("nộp")
    assert SETTLE in person.text

    await person.choose("Đúng, lưu")
    assert read_points(stage) == {"P1.2": 2}
    assert not person.card.drafts


@pytest.mark.in_ci
@CHANNELS
@pytest.mark.parametrize("words", ["ĐẠT HẾT", "còn lại đạt hết"])
async def test_confirming_a_part_gives_no_full_marks_to_an_unsaved_item(stage, channel, words):
    person = await at_first_part(stage, channel)
    await person.send("mục P1.2 chúng tôi chỉ được 2 điểm thôi")
    assert name_screen(person) == "sheet.propose"

    await person.send(words)
    await person.choose("Đúng, lưu")

    assert read_points(stage)["P1.2"] == 2


async def test_an_older_button_opens_another_part_while_an_answer_is_unsaved(stage):
    person = await at_first_part(stage, "telegram")
    await person.send("mục P1.2 chúng tôi chỉ được 2 điểm thôi")

    sheet_id = person.first_part.split(":")[1]
    await person.press(f"sheet.part:{sheet_id}:1")
    assert name_screen(person) == "sheet.part"
    assert UNSAVED in person.text

    await person.send("đạt hết")
    assert SETTLE in person.text
    assert read_points(stage) == {}


@CHANNELS
async def test_a_part_is_confirmed_once_the_answer_that_was_left_is_declined(stage, channel):
    person = await at_first_part(stage, channel)
    for text in ("mục P1.2 chúng tôi chỉ được 2 điểm thôi", "menu"):
        await person.send(text)
    await person.open(person.first_part)
    await person.send("đạt hết")

    assert SETTLE in person.text
    assert read_points(stage) == {}

    await person.send("không")
    await person.open(person.first_part)
    assert UNSAVED not in person.text
    await person.send("đạt hết")

    assert read_points(stage) == {f"P1.{row}": 10 for row in range(1, 5)}


@pytest.mark.in_ci
@pytest.mark.by_page_too
async def test_an_imported_table_is_settled_before_submitting(stage):
    open_own_table(stage)
    phone = await stage.joins(UNIT)
    await phone.send_file("bang.docx", word_file(fill()))
    await phone.send("nộp bảng")

    assert "Chưa lưu điểm trong tệp đồng chí đã gửi" in phone.card
    assert read_answers(stage) == {}

    await phone.tap(phone.buttons[0])
    assert phone.points == "86"
    assert UNSAVED not in phone.card


@CHANNELS
async def test_photos_below_a_list_go_to_the_item_just_answered(stage, channel):
    person = await at_first_part(stage, channel)
    for text in ("P1.2", "7"):
        await person.send(text)
    await person.send_photo(picture())
    await person.send_photo(picture(size=(31, 17)))

    assert [row.code for row in stage.rows(Evidence)] == ["P1.2", "P1.2"]


@CHANNELS
async def test_photos_without_an_item_are_settled_before_a_part_is_confirmed(stage, channel):
    person = await at_first_part(stage, channel)
    await person.send_photo(picture())
    await person.send("ĐẠT HẾT")

    assert name_screen(person) == "filing.where"
    assert read_points(stage) == {}

    await person.send("P1.3")
    assert [row.code for row in stage.rows(Evidence)] == ["P1.3"]
    assert not person.card.drafts


@CHANNELS
@pytest.mark.parametrize(
    ("text", "points"),
    [("vâng", {"P1.2": 2}), ("không", {}), ("quay lại", {}), ("hủy", {}), ("3", {"P1.2": 3})],
)
async def test_her_own_reply_ends_the_input_without_a_remark(stage, channel, text, points):
    person = await at_first_part(stage, channel)
    await person.send("mục P1.2 chúng tôi chỉ được 2 điểm thôi")
    await person.send(text)

    assert read_points(stage) == points
    assert not person.card.drafts
    assert RESUME not in str(person.card.screen)
    assert DROPPED not in person.text


@CHANNELS
async def test_an_answer_to_another_item_leaves_the_input_waiting(stage, channel):
    person = await at_first_part(stage, channel)
    for text in ("mục P1.2 chúng tôi chỉ được 2 điểm thôi", "P1.3=5"):
        await person.send(text)

    assert "Chưa lưu câu trả lời cho mục P1.2." in person.text

    await person.choose(RESUME)
    await person.choose("Đúng, lưu")
    assert read_points(stage) == {"P1.2": 2, "P1.3": 5}


async def test_an_answer_that_was_left_gives_way_to_a_later_one_for_its_item(stage):
    person = await at_first_part(stage, "telegram")
    for text in ("mục P1.2 chúng tôi chỉ được 2 điểm thôi", "/tucham", "menu", "/tucham", "P1.2=4"):
        await person.send(text)

    assert read_points(stage) == {"P1.2": 4}
    assert not person.card.drafts


async def test_input_that_cannot_be_saved_any_more_is_said_to_be_lost(stage):
    open_own_table(stage)
    phone = await stage.joins(UNIT)
    await phone.send_file("bang.docx", word_file(fill()))
    for text in ("menu", "/tucham", "II.2=8"):
        await phone.send(text)

    assert "⚠️ Bot không lưu điểm trong tệp đồng chí đã gửi (bang.docx)." in phone.card
    assert "Chưa lưu 1 tệp đồng chí đã gửi." in phone.card


async def test_a_proposed_text_that_is_left_is_said_to_be_lost(stage):
    phone = await at_item(stage, 1)
    await phone.tap("Ghi chú")
    await phone.send("Theo báo cáo số 15")
    await phone.send("/start")

    assert "⚠️ Bot không lưu nội dung “Theo báo cáo số 15”." in phone.card


async def test_a_text_that_would_replace_a_draft_comes_back_with_it(stage):
    person = await WAYS["extension.ask"](stage, "telegram")
    await person.send("Kế toán đang nghỉ ốm")
    proposal = person.card.kept
    await person.send("/start")
    await person.choose(RESUME)

    assert "Kế toán đang nghỉ ốm" in person.text
    assert person.card.kept == proposal


@CHANNELS
async def test_a_draft_vote_that_was_left_is_opened_once_and_then_forgotten(stage, channel):
    person = await WAYS["quick.new"](stage, channel)
    await person.send("menu")
    await person.choose(RESUME)
    await person.choose("Mở")

    assert len(stage.rows(Motion)) == 1
    assert not person.card.drafts


async def test_news_take_the_place_of_an_old_question_that_holds_no_input(stage):
    person = await join(stage, "zalo", HEAD)
    await person.open("quick.new:1")
    await stage.later(hours=3)
    await call_vote(SparseSitting(stage))

    assert name_screen(person) != "quick.new"


@pytest.mark.parametrize(("hours", "is_postponed"), [(0, True), (24, False)])
async def test_waiting_input_postpones_a_letter_only_while_she_is_at_it(stage, hours, is_postponed):
    route = "filing.where"
    person = await WAYS[route](stage, "zalo")
    await stage.later(hours=hours)
    await notified(stage)
    Gathering(stage)
    await notified(stage)

    assert "GIẤY MỜI" in person.text
    assert person.text.endswith("để mở ngay tại đây.") == is_postponed
    assert ("Dự họp" in person.text) != is_postponed

    await person.send("menu")
    await person.choose(RESUME)
    assert name_screen(person) == route


async def add_telegram(stage, person):
    phone = stage.stranger()
    person_id = person.card.person_id
    account = Account(channel="telegram", user_id=phone.user_id, person_id=person_id)
    stage.do(lambda session: session.add(account))
    await phone.send("/start")
    return InTelegram(phone)


@pytest.mark.parametrize(("reply", "points"), [("vâng", 2), ("không", 10)])
async def test_input_in_another_of_her_chats_is_settled_first(either_stage, reply, points):
    in_zalo = await at_first_part(either_stage, "zalo")
    await in_zalo.send("mục P1.2 chúng tôi chỉ được 2 điểm thôi")
    elsewhere = await add_telegram(either_stage, in_zalo)
    await elsewhere.open(in_zalo.first_part)
    await elsewhere.send("đạt hết")

    assert SETTLE in elsewhere.text
    assert read_points(either_stage) == {}

    await elsewhere.send(reply)
    await elsewhere.open(in_zalo.first_part)
    await elsewhere.send("đạt hết")
    assert read_points(either_stage)["P1.2"] == points

    await in_zalo.send("menu")
    assert UNSAVED not in in_zalo.text
    assert DROPPED not in in_zalo.text


@pytest.mark.in_ci
async def test_input_that_a_saved_answer_has_overtaken_holds_nothing_up(stage):
    in_zalo = await at_first_part(stage, "zalo")
    await in_zalo.send("mục P1.2 chúng tôi chỉ được 2 điểm thôi")
    elsewhere = await add_telegram(stage, in_zalo)
    await elsewhere.open(in_zalo.first_part)
    for text in ("P1.2=5", "đạt hết"):
        await elsewhere.send(text)

    assert read_points(stage) == {"P1.1": 10, "P1.2": 5, "P1.3": 10, "P1.4": 10}
    assert "Bot không lưu câu trả lời cho mục P1.2." in elsewhere.text


async def test_a_sheet_is_accepted_over_points_that_saved_ones_have_overtaken(stage):
    in_zalo = await WAYS["appraisal.why"](stage, "zalo")
    sheet_id = in_zalo.card.route.split(":")[1]
    elsewhere = await add_telegram(stage, in_zalo)
    await elsewhere.open(f"appraisal.item:{sheet_id}:1")
    await elsewhere.send("93 vì theo số liệu mới")
    await elsewhere.choose("ưu mục I.1.1")
    await elsewhere.open(f"appraisal.whole:{sheet_id}")
    await elsewhere.choose("ông nhận")

    assert "Đã công nhận" in elsewhere.text
    assert "Bot không lưu điểm mục I.1.1 của" in elsewhere.text
    assert [row.reason for row in stage.rows(Appraisal, code="I.1.1")] == ["theo số liệu mới"]


async def test_the_offer_stops_after_three_replies_and_returns_before_submitting(stage):
    person = await WAYS["sheet.propose"](stage, "telegram")
    offers = []
    for _ in range(4):
        await person.send("/start")
        offers.append(RESUME in person.phone.buttons)
    await person.send("/nop")

    assert offers == [True, True, True, False]
    assert SETTLE in person.text


async def test_a_secret_ballot_is_left_alone_and_its_receipt_offers_the_input(stage):
    person = await WAYS["sheet.propose"](stage, "telegram")
    await call_vote(SparseSitting(stage), form=VotingForm.SECRET)
    await person.send("/bieuquyet")
    await person.choose("Đồng ý")
    assert UNSAVED not in person.text

    await person.choose("Xác nhận")
    assert RESUME in person.phone.buttons


@CHANNELS
async def test_a_sheet_is_not_accepted_over_unsaved_points(stage, channel):
    person = await WAYS["appraisal.why"](stage, channel)
    sheet_id = person.card.route.split(":")[1]
    await person.send("menu")
    await person.open(f"appraisal.whole:{sheet_id}")
    await person.choose("ông nhận")

    assert "Chưa lưu điểm mục I.1.1 của" in person.text
    assert name_screen(person) == "appraisal.why"
    assert stage.rows(Appraisal) == []

    await person.choose("ưu mục I.1.1")
    assert [row.code for row in stage.rows(Appraisal)] == ["I.1.1"]


@CHANNELS
async def test_a_sheet_of_36_items_takes_one_message_for_each_step(stage, channel):
    person = await at_first_part(stage, channel, sizes=(12, 12, 12))
    before = person.card.wanted
    steps = []
    for part in (1, 2, 3):
        steps += [f"P{part}.2", "7", f"mục P{part}.5 chúng tôi chỉ được 6 điểm thôi", "vâng"]
        steps.append("đạt hết")
    steps += ["không có", "nộp"]
    for text in steps:
        await person.send(text)
    if channel == "telegram":
        await person.choose("Nộp")

    assert [row.points for row in stage.rows(Submission)] == [360 - 3 * (3 + 4)]
    assert person.card.wanted - before == len(steps) + (channel == "telegram")


@CHANNELS
async def test_waiting_input_adds_no_statement_to_a_vote(stage, channel):
    person = await at_first_part(stage, channel)
    counts = []
    for text in ("menu", "menu", "mục P1.2 chúng tôi chỉ được 2 điểm thôi"):
        await person.open(person.first_part)
        await person.send(text)
        await call_vote(SparseSitting(stage))
        with record_statements(stage.database.engine) as statements:
            await person.agree_in_vote()
        counts.append(statements)

    assert RESUME in str(person.card.screen["rows"])
    assert [x for x in counts[2] if "sheet" in x] == [x for x in counts[1] if "sheet" in x]
