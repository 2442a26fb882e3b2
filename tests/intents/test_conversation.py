"""Typed requests in a chat and on the page: answers, offers, side questions, the head."""

from datetime import date
from decimal import Decimal

import pytest
from sqlalchemy import update

from handlers.intents.facts import Facts
from handlers.intents.request import match_text_to_intent
from models.people.tables import Inquiry, Mandate, Person, Role, WrongCode
from models.personal_data import erase_person
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.messaging_tables import Card, Letter
from tests.intents.turns import with_turn
from tests.meetings.meetings import TITLE, Gathering
from tests.remembered import remembered_conversation
from tests.scoring.sheets.sheet_helpers import at_item, entries
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import answered, at_first_item


def card_of(stage, phone):
    return stage.rows(Card, chat_id=phone.user_id)[0]


@remembered_conversation
async def at_home(stage):
    await stage.head()
    stage.open_period()
    phone = await stage.joins("Cục Hải quan")
    await phone.send("/start")
    return phone


@pytest.mark.by_page_too
async def test_questions_get_the_answer_itself(stage):
    phone = await at_home(stage)
    Gathering(stage)
    await stage.settle()
    for typed, expected in [
        ("han nop khi nao", "23:59 thứ Hai 23/11"),
        ("conf thieeus mucj naof", "I.1.1, I.1.2"),
        ("đv mình dc bn điểm ạ", "0/"),
        ("who hasn't submitted?", "8/8"),
        ("kho bạc nộp chưa", "Kho bạc Nhà nước chưa nộp"),
        ("bao giờ họp", f"{TITLE}: 08:00 thứ Ba 15/12"),
        ("ai là cụm trưởng", "Cụm trưởng: Cục Thuế"),
        ("ai chưa bỏ phiếu", "không có lượt bỏ phiếu nào"),
    ]:
        await phone.send(typed)

        assert expected in phone.card, typed


async def test_everyday_wordings_are_understood_at_once(stage):
    phone = await at_home(stage)
    expected = {
        "nop muon 2 ngay co bi tru diem khong": ("lateness",),
        "toi con phai nop giay to gi nua khong": ("tasks",),
        "ai còn nợ bảng điểm": ("late",),
        "tôi sẽ có mặt": ("will_attend",),
        "ai trúng cụm trưởng": ("vote_results",),
        "chả hiểu gì cả": ("help",),
        "xin nộp muộn": ("more_time",),
        "tôi có mặt rồi": ("roll_call",),
    }

    def read_all(turn):
        return {text: match_text_to_intent(Facts(turn), text).intents for text in expected}

    assert with_turn(stage, phone, read_all) == expected


@pytest.mark.parametrize(
    ("grace_days", "per_day", "said"),
    [(0, 2, "khi được gia hạn"), (3, 2, "bị trừ 2 điểm, tối đa 10"), (3, 0, "không bị trừ")],
)
async def test_lateness_is_answered_with_the_deadline_and_its_cost(
    stage, grace_days, per_day, said
):
    phone = await at_home(stage)
    terms = {"grace_days": grace_days, "late_per_day": Decimal(per_day), "late_cap": Decimal(10)}
    stage.do(lambda session: session.execute(update(Period).values(terms)).close())
    await phone.send("nop muon 2 ngay co bi tru diem khong")

    assert "23:59 thứ Hai 23/11" in phone.card
    assert said in phone.card


async def test_points_of_others_are_told_only_to_who_may_see_them(stage):
    head, phone, way = await stage.head(), await stage.joins("Cục Hải quan"), PeriodDriver(stage)
    way.submit_all()
    await stage.settle()
    for asker in (phone, head):
        await asker.send("kho bạc được bao nhiêu điểm")

    assert "đã nộp" in phone.card
    assert "điểm" not in phone.card
    assert "Tự chấm: " in head.card

    way.close()
    await phone.send("đơn vị tôi xếp thứ mấy")

    assert "Xếp thứ" not in phone.card

    way.appraise_all()
    way.open()
    await stage.settle()
    await phone.send("đơn vị tôi xếp thứ mấy")

    assert "Xếp thứ 1 trong 8" in phone.card
    assert "tạm tính" in phone.card


async def test_a_command_only_opens_its_screen(stage):
    phone, head = await at_home(stage), await stage.head()
    await stage.settle()
    letters = len(stage.rows(Letter))
    await phone.send("nộp bảng điểm")
    await head.send("nhắc các đơn vị")

    assert card_of(stage, phone).route.startswith("sheet.check:")
    assert card_of(stage, head).route.startswith("ask.command:remind")
    assert len(stage.rows(Letter)) == letters
    assert SheetState.SUBMITTED not in {row.state for row in stage.rows(Sheet)}


async def test_items_are_found_by_code_and_by_name(stage):
    phone = await at_home(stage)
    for typed, code in [("mở mục 4.1", "I.4.1"), ("i.1.2", "I.1.2"), ("mục 999", "chưa rõ đó là")]:
        await phone.send("/start")
        await phone.send(typed)

        assert code in phone.card


async def test_negations_and_what_is_for_the_head_open_nothing(stage):
    phone, head = await at_home(stage), await stage.head()
    await head.send("đừng nhắc các đơn vị")
    await phone.send("gửi thông báo")

    assert "chưa làm gì" in head.card
    assert "dành cho đơn vị chủ trì" in phone.card
    assert "announce.new" not in str(card_of(stage, phone).screen)


async def test_ten_letters_in_three_words_are_no_wrong_code(stage):
    phone, stranger = await at_home(stage), stage.stranger()
    await phone.send("xem ket qua")
    await stranger.send("xin chao ban")

    assert not stage.rows(WrongCode)


@pytest.mark.by_page_too
async def test_a_side_question_keeps_the_open_question(stage):
    phone = await at_item(stage, 1)
    await phone.send("hạn nộp khi nào")

    assert "23/11" in phone.card
    assert not entries(stage, phone)

    await phone.send("đạt 95%")

    assert entries(stage, phone)["I.1.1"].answer == {"actual": "95.0"}


async def test_control_words_work_in_a_question(stage):
    phone = await at_item(stage, 1)
    for typed, route in [
        ("trợ giúp", ":1"),
        ("bo qua", ":2"),
        ("ghi chú", ":2"),
        ("thôi", ":2"),
        ("quay lại ạ", ":0:0"),
    ]:
        await phone.send(typed)

        assert card_of(stage, phone).route.endswith(route), typed
    assert not entries(stage, phone)


@pytest.mark.by_page_too
async def test_a_request_in_a_text_field_is_stored_only_when_confirmed(stage):
    phone = await at_item(stage, 1)
    await phone.tap("Ghi chú")
    await phone.send("hạn nộp khi nào")

    assert "23/11" in phone.card
    assert not entries(stage, phone)

    press = phone.data("Dùng làm câu trả lời")
    await phone.tap_data(press)
    await phone.tap_data(press)

    assert entries(stage, phone)["I.1.1"].note == "hạn nộp khi nào"


async def test_a_name_is_taken_but_a_request_is_not(stage):
    phone = await at_home(stage)
    await phone.send("đổi tên")
    await phone.send("xem bảng xếp hạng")
    await phone.enter("Lê Thị Hân")

    names = {person.name for person in stage.rows(Person)}
    assert "Lê Thị Hân" in names
    assert "xem bảng xếp hạng" not in names


async def test_a_request_resumes_the_unsent_draft(stage):
    head = await stage.head()
    await head.send("gửi thông báo")
    await head.send("Họp lúc 8 giờ tại hội trường tầng 2")
    await head.send("/start")
    await head.send("gửi thông báo")

    assert "hội trường tầng 2" in head.card


@pytest.mark.telegram
async def test_text_on_a_secret_ballot_is_neither_read_nor_kept(stage):
    head, phone = await stage.head(), await stage.joins("Cục Hải quan")
    for unit in ("Thống kê", "Kho bạc", "Ngân hàng", "Dự trữ", "Bảo hiểm", "thị trường"):
        await stage.joins(unit)
    await head.send("biểu quyết nhanh")
    await head.send("Đồng ý họp tại Huế không?")
    await head.tap("kín")
    await phone.send("tôi bầu cho Kho bạc")
    assert "Kho bạc" not in str(vars(card_of(stage, phone)))

    await phone.send("bỏ phiếu")
    await phone.send("tôi chọn Kho bạc")

    card = card_of(stage, phone)
    assert "veiled" in card.screen
    assert "Kho bạc" not in str(vars(card))
    assert not any("tôi chọn" in post.data.get("text", "") for post in phone.posts)


@pytest.mark.by_page_too
async def test_an_unknown_question_goes_to_the_head_and_is_answered(either_stage):
    stage, question = either_stage, "Xe <b>ô tô</b> đỗ cổng phía nam?"
    phone, head = await at_home(stage), await stage.head()
    colleague = await stage.joins("Cục Hải quan", Role.OFFICER)
    await phone.send(question)
    await phone.tap("Hỏi Cụm trưởng")
    assert not stage.rows(Inquiry)

    press = phone.data("Gửi câu hỏi")
    await phone.tap_data(press)
    await phone.tap_data(press)
    await head.tap("Viết trả lời")
    await head.send("Cổng sau, hạn nộp khi nào cũng được")
    await head.tap("Gửi trả lời")
    await colleague.tap_data("ask.inquiry:1")

    assert [inquiry.text for inquiry in stage.rows(Inquiry)] == [question]
    assert any("Cổng sau" in text and question in text for text in phone.texts)
    assert not any("ô tô" in text for text in colleague.texts)


async def test_only_five_questions_wait_at_a_time(stage):
    phone = await at_home(stage)
    for number in range(6):
        await phone.tap_data("ask.head:1")
        await phone.send(f"Câu hỏi số {number}")
        await phone.tap("Gửi câu hỏi")

    assert len(stage.rows(Inquiry)) == 5
    assert "đang chờ trả lời" in phone.card


async def test_a_question_and_a_side_question_in_zalo(stage):
    chat = await at_first_item(stage)
    await chat.send("han nop khi nao")

    assert "Hạn nộp là" in chat.last
    assert chat.last.splitlines()[-1].startswith("I.1.1 ")

    await chat.send("đạt 95%")
    await chat.send("menu")
    await chat.send("con thieu gi")
    await chat.choose("Chấm tiếp")

    assert set(answered(stage)) == {"I.1.1"}
    assert "I.1.2" in chat.last


async def test_units_are_asked_for_by_initials_and_items_by_title(stage):
    phone = await at_home(stage)
    await phone.send("BHXH nộp chưa")

    assert "Bảo hiểm xã hội chưa nộp" in phone.card

    await phone.send("mức hoàn thành kế hoạch dự toán được giao")

    assert "sheet.item:" in card_of(stage, phone).route + str(card_of(stage, phone).screen)


async def test_personal_questions_are_deleted_with_the_person(stage):
    phone = await at_home(stage)
    await phone.tap_data("ask.head:1")
    await phone.send("Tôi sắp nghỉ hưu")
    await phone.tap("Gửi câu hỏi")
    person_id = stage.rows(Inquiry)[0].person_id

    def leave(session):
        ended = update(Mandate).where(Mandate.person_id == person_id)
        session.execute(ended.values(to_on=date(2026, 11, 1)))
        erase_person(session, person_id, "?", stage.clock())

    stage.do(leave)

    assert not stage.rows(Inquiry)


async def test_a_choice_typed_during_a_vote_is_kept_nowhere(stage):
    await stage.head()
    phone, sitting = await stage.joins("Cục Hải quan"), SessionDriver(stage)
    sitting.open(sitting.add())
    await stage.settle()
    for typed in (
        "bên tôi ủng hộ Kho bạc nhé",
        "tôi không đồng ý vì Kho bạc làm chưa tốt",
        "ghi cho chị là chị chọn Kho bạc",
        "tôi phản đối, Kho bạc không xứng đáng",
    ):
        await phone.send("/start")
        await phone.send(typed)
        card = card_of(stage, phone)

        assert not card.kept.keys() & {"typed-request", "typed-command"}, typed
        assert not card.route.startswith(("ask.answer:unit", "ask.answer:points")), typed


async def test_only_the_head_is_led_to_open_the_missing_period(stage):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    for phone in (head, member):
        await phone.send("mở tự chấm điểm")

    assert head.card.startswith("Mở đợt tự chấm điểm")
    assert "không có đợt tự chấm nào" in member.card
