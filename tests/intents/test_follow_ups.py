"""Follow-ups, two requests in one message, periods, and what must not be stored."""

from random import Random

import pytest

from handlers.intents.definitions import load_intents
from handlers.intents.follow_ups import LastQuestion
from handlers.intents.parsing.splitting import read_message
from handlers.intents.replies import serve_without_opening
from models.reports.tables import UnitReport
from models.scoring.tables import Entry
from models.shared.messaging_tables import Card
from models.shared.refusals import Refusal
from tests.intents.commands_helpers import route_of
from tests.intents.turns import with_turn
from tests.meetings.meetings import Gathering
from tests.remembered import remembered_conversation
from tests.scoring.way import PeriodDriver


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
async def test_a_question_arms_no_field_and_small_talk_is_not_a_report(stage):
    phone = await at_home(stage)
    await phone.send("gửi báo cáo tổng kết ở chỗ nào")

    assert not card_of(stage, phone).asks

    await phone.send("thôi để mai chị làm")
    await phone.send("viết báo cáo tổng kết")
    await phone.send("Thu ngân sách vượt dự toán.")

    assert not stage.rows(UnitReport)

    await phone.tap("Đúng, lưu")
    await phone.send("ừ chị biết rồi")

    assert [row.results for row in stage.rows(UnitReport)] == ["Thu ngân sách vượt dự toán."]


@pytest.mark.by_page_too
async def test_the_first_text_on_a_guessed_item_is_read_back_even_after_a_side_question(stage):
    phone = await at_home(stage)
    for typed in ("xem mục I.1.1", "hạn nộp khi nào", "95"):
        await phone.send(typed)

    assert not stage.rows(Entry)

    await phone.tap("Đúng, lưu")

    assert [entry.code for entry in stage.rows(Entry)] == ["I.1.1"]


@pytest.mark.by_page_too
async def test_a_follow_up_keeps_the_question_and_the_answer_names_its_period(stage):
    head, way = await stage.head(), PeriodDriver(stage)
    for step in (way.submit_all, way.close, way.appraise_all, way.open):
        step()
    await stage.settle()
    for typed, expected, absent in [
        (
            "hải quan và kho bạc được mấy điểm",
            ("Hải quan, Tổng kết", "Kho bạc Nhà nước, Tổng"),
            "Thuế",
        ),
        ("còn BHXH?", ("Bảo hiểm xã hội, Tổng kết năm 2026",), "Hải quan"),
        ("thế năm ngoái?", ("không có đợt chấm nào của 2025",), "Xếp thứ"),
        ("điểm 6 tháng đầu năm của đơn vị tôi", ("không có đợt chấm nào của Sơ kết",), "Xếp thứ"),
        ("hạn khiếu nại đến hôm nào", ("Nhận ý kiến về điểm đến 23:59 thứ Năm 12/11",), "Hạn nộp"),
    ]:
        await head.send(typed)

        assert all(part in head.card for part in expected), (typed, head.card)
        assert absent not in head.card, typed


async def test_two_questions_get_two_answers(stage):
    phone = await at_home(stage)
    Gathering(stage)
    await stage.settle()
    await phone.send("bao giờ hết hạn nộp và khi nào họp")

    assert "23/11" in phone.card
    assert "15/12" in phone.card


async def test_the_criteria_of_the_named_year_are_opened(stage):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    await member.send("bảng tiêu chí năm 2026")

    assert "I.1.1" in member.card

    await member.send("bảng tiêu chí năm 2027")

    assert "Năm 2027 chưa có bảng tiêu chí" in member.card

    await head.send("bảng tiêu chí năm 2027")

    assert route_of(stage, head) == "criteria.show:1:2027"


async def test_a_slot_that_a_screen_does_not_take_is_named(stage):
    phone = await at_home(stage)
    await phone.send("xem nhật ký của cụm ngày 20/11")

    assert "chưa áp dụng được “ngày 20/11”" in phone.card


async def test_any_jumble_of_words_gets_a_reply_or_a_refusal(stage):
    head, _ = await stage.head(), PeriodDriver(stage)
    Gathering(stage)
    rng = Random(5)  # noqa: S311 - the same jumbles each time
    phrases = [phrase for intent in load_intents().values() for phrase in intent.phrases]
    listed = (
        "gia hạn cho|nhắc|trả lại|thông báo|mời họp|cử|đi thay|biểu quyết|đừng nhắn|khiếu nại"
        "|dời họp"
        "|Hải quan|KBNN|họ|trừ|vì|:|,|?|và|rồi|tại|31/2|0/0|25h|18/11|thứ sáu|ngày 99"
        "|hai mươi tư giờ"
        "|999 ngày|tháng 13|quý iv|năm 2025|mục 0|I.1.2|<b>|hay|\n|“|😀|ba mươi|tuần sau|từ 9-5"
    )
    pieces = listed.split("|")

    def serve_all(turn):
        served = 0
        for _ in range(300):
            parts = [
                *rng.choices(pieces, k=rng.randint(1, 6)),
                *rng.choices(phrases, k=rng.randint(0, 1)),
            ]
            text = " ".join(parts)
            try:
                requests = read_message(
                    turn, text, LastQuestion(rng.choice(["", "late", "meeting"]))
                )
                served += bool(serve_without_opening(turn, requests).text)
            except Refusal:
                continue
            except Exception as error:
                raise AssertionError(text) from error
        return served

    assert with_turn(stage, head, serve_all) > 270
