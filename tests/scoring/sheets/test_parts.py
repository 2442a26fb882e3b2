"""A part at a time: a unit opens what falls short, and confirms the rest with one press."""

from datetime import timedelta

import pytest

from models.people.tables import Role
from models.scoring.tables import Entry, Sheet
from tests.scoring.sheets.parts_helpers import (
    FIRST_PART,
    PLAIN_IN_FIRST_PART,
    UNIT,
    adopt_free_table,
    at_first_part,
    read_answers,
)
from tests.scoring.sheets.sheet_helpers import at_item, by_parts, sheet_of
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import reminded


@pytest.mark.by_page_too
async def test_the_list_shows_each_claim_and_saves_nothing_before_the_press(stage):
    phone = await at_first_part(stage)

    assert "Hoàn thành xuất sắc nhiệm vụ" in phone.card
    assert phone.card.count("sẽ hỏi sau") == 7
    assert read_answers(stage) == {}

    await phone.tap(FIRST_PART)

    assert set(read_answers(stage)) == PLAIN_IN_FIRST_PART
    assert "Phần I: đã ghi 7 mục" in phone.card
    assert "I.1.1 · tối đa" in phone.card

    await phone.tap("Hoàn tác")

    assert read_answers(stage) == {}
    assert stage.rows(Sheet, id=sheet_of(phone))[0].points == 0
    assert FIRST_PART in phone.buttons


async def test_an_item_that_falls_short_leads_back_to_its_list(either_stage):
    phone = await at_first_part(either_stage)
    await phone.tap("I.2.1")
    await phone.tap("Hoàn thành tốt")

    assert "2.1. ✓ Cơ quan cấp trên trong ngành xếp loại: 50/60" in phone.card
    assert phone.card.count(": tối đa ") == len(PLAIN_IN_FIRST_PART) - 1

    await phone.send("Dạ, các mục còn lại đều đạt tối đa ạ")

    assert read_answers(either_stage)["I.2.1"] == {"tier": 2}
    together = {row.code for row in either_stage.rows(Entry) if row.batch}
    assert together == PLAIN_IN_FIRST_PART - {"I.2.1"}

    await phone.send("hoàn tác")

    assert read_answers(either_stage) == {"I.2.1": {"tier": 2}}


async def test_the_rest_is_never_read_as_one_items_figure(stage):
    phone = await at_first_part(stage)
    await phone.send("1.1")
    await phone.send("các mục còn lại đều đạt tối đa")

    assert read_answers(stage) == {}
    assert FIRST_PART in phone.buttons

    await phone.send("đạt hết")
    await phone.send("đạt hết")

    assert "mục này cần đồng chí trả lời riêng" in phone.card
    assert set(read_answers(stage)) == PLAIN_IN_FIRST_PART


@pytest.mark.parametrize(
    ("opened", "text"),
    [
        ("", "II.2.2 chỉ đạt loại tốt, các mục còn lại đều đạt tối đa"),
        ("", "Đạt hết, riêng II.2.2 loại tốt"),
        ("II.2.2", "chỉ đạt loại tốt, các mục còn lại đều đạt tối đa"),
    ],
)
async def test_an_item_is_read_without_the_clause_about_the_rest(stage, opened, text):
    phone = await at_first_part(stage)
    await phone.tap("Phần II")
    if opened:
        await phone.tap(opened)
    await phone.send(text)

    assert read_answers(stage) == {}

    await phone.tap("Đúng, lưu")

    assert read_answers(stage)["II.2.2"] == {"tier": 2}
    assert len(read_answers(stage)) == 7


@pytest.mark.by_page_too
@pytest.mark.parametrize("rest", ["", ", còn lại tối đa"])
async def test_several_named_items_are_proposed_together(stage, rest):
    phone = await at_first_part(stage)
    await phone.send(f"II.2.1 và II.2.2 loại tốt, II.1.3 không đạt, II.9.9 tốt{rest}")

    assert "“II.9.9 tốt”" in phone.card
    await phone.send("đúng")
    assert read_answers(stage) == {}

    await phone.send("II.2.1 và II.2.2 loại tốt, II.1.3 không đạt")
    await phone.send("đúng")

    assert read_answers(stage) == {
        "II.1.3": {"met": False},
        "II.2.1": {"tier": 2},
        "II.2.2": {"tier": 2},
    }
    assert "4 mục còn lại đạt tối đa" in phone.buttons


@pytest.mark.parametrize("text", ["ok", "đạt hết chưa?", "chưa đạt hết", "đạt hết trừ mục I.2.1"])
async def test_other_words_confirm_nothing(stage, text):
    phone = await at_first_part(stage)
    await phone.send(text)

    assert read_answers(stage) == {}


async def test_a_repeated_press_or_word_does_not_confirm_the_next_part(stage):
    adopt_free_table(stage, [2, 3])
    phone = await at_first_part(stage)
    press = phone.data("Cả 2 mục đạt tối đa")
    stage.mind_reading()
    stage.clock.advance(timedelta(seconds=5))
    await phone.send("đạt hết")
    await phone.send("đạt hết")
    await phone.tap_data(press)

    assert {row.code: row.version for row in stage.rows(Entry)} == {"P1.1": 1, "P1.2": 1}
    assert "Cả 3 mục đạt tối đa" in phone.buttons


async def test_a_press_on_an_outdated_list_saves_nothing(stage):
    colleague = await at_first_part(stage, Role.OFFICER)
    await colleague.send("I.2.1=mức 2")
    phone = await at_first_part(stage)
    press = phone.data("6 mục còn lại")
    await colleague.send("hoàn tác")
    await phone.tap_data(press)

    assert "vừa có thay đổi nên chưa ghi gì" in phone.card
    assert read_answers(stage) == {}


@pytest.mark.in_ci
async def test_undoing_keeps_what_a_colleague_has_answered_since(stage):
    phone = await at_first_part(stage)
    await phone.tap(FIRST_PART)
    undo = phone.data("Hoàn tác")
    colleague = await at_first_part(stage, Role.OFFICER)
    await colleague.tap_data(f"sheet.item:{sheet_of(phone)}:5")
    await colleague.tap("Hoàn thành tốt")
    await phone.tap_data(undo)

    assert read_answers(stage) == {"I.2.1": {"tier": 2}}

    await phone.tap_data(undo)

    assert "Không hoàn tác được" in phone.card


async def test_undo_takes_back_the_correction_and_not_the_earlier_confirmation(stage):
    adopt_free_table(stage, [3, 2])
    phone = await at_first_part(stage)
    await phone.send("đạt hết")
    confirmed, listed = read_answers(stage), f"sheet.part:{sheet_of(phone)}:0"
    await phone.tap_data(listed)
    await phone.tap("Nội dung thi đua 2")
    await phone.tap("8 điểm")

    assert [label for label in phone.buttons if "Hoàn tác" in label] == [
        "Hoàn tác",
        "Hoàn tác 2 mục đã xác nhận",
    ]

    await phone.tap("Hoàn tác")
    await phone.tap_data(listed)
    await phone.send("hoàn tác")

    assert "“Hoàn tác 3 mục đã xác nhận”" in phone.card
    assert read_answers(stage) == confirmed


@pytest.mark.by_page_too
async def test_the_check_names_the_greatest_losses_and_leads_to_all(stage):
    phone = await at_first_part(stage)
    await phone.send("I.1.1=9,5\nI.2.1=2\nII.2.1=3\nII.2.2=2\nII.2.3=1")
    await phone.tap("Là kết quả")
    await phone.tap_data(f"sheet.check:{sheet_of(phone)}")

    assert "I.1.1 (0/100), II.2.1 (25/50), I.2.1 (50/60), …" in phone.card

    await phone.tap("Chưa đủ điểm")

    assert phone.buttons[:4] == ["I.1.1", "II.2.1", "I.2.1", "II.2.2"]

    await phone.tap("I.1.1")
    await phone.send("95")

    assert "✓ I.1.1: 95%" in phone.card


async def test_a_long_part_is_confirmed_page_by_page(stage):
    adopt_free_table(stage, [17])
    phone = await at_first_part(stage)
    await phone.tap("Cả 15 mục")

    assert len(read_answers(stage)) == 15
    assert "trang 2/2" in phone.card


async def test_zalo_shows_every_row_of_the_longest_page(stage):
    adopt_free_table(stage, [15], "Thực hiện nhiệm vụ được giao " * 6)
    by_parts(stage)
    chat = await reminded(stage)
    listed = await chat.send("a")

    assert all(f"\n{number}. Thực hiện" in listed for number in range(1, 16))
    assert "Đủ điểm cả thì nhắn ĐẠT HẾT." in listed


async def test_none_is_remembered_and_a_correction_returns_to_where_it_began(stage):
    adopt_free_table(stage, [2, 2])
    phone = await at_first_part(stage)
    await phone.send("đạt hết")
    await phone.send("đạt hết")

    assert phone.buttons[:3] == ["B.1", "T.1", "Không có, tiếp tục"]

    await phone.send("không có")

    assert "4/4 mục" in phone.card
    assert "chưa khai" not in phone.card

    await phone.tap_data(f"sheet.part:{sheet_of(phone)}:0")
    await phone.tap("Nội dung thi đua 2")
    await phone.tap("8 điểm")

    assert "✓ P1.2: 8/10" in phone.card
    assert "Phần 1/2" in phone.card

    await phone.tap("Kiểm tra và nộp")

    assert phone.points == "38"


@pytest.mark.parametrize(("says_none", "shown"), [(True, "không có"), (False, "chưa chấm")])
async def test_the_head_sees_that_the_unit_has_said_none(stage, says_none, shown):
    adopt_free_table(stage, [2])
    phone, head = await at_first_part(stage), await stage.head()
    sheet_id = sheet_of(phone)
    await phone.send("đạt hết")
    await (phone.send("không có") if says_none else phone.tap_data(f"sheet.check:{sheet_id}"))
    await phone.tap("Nộp, tổng")
    await head.tap_data(f"board.sheet:{sheet_id}:0")

    assert f"B.1 Điểm thưởng · {shown}\nT.1 Điểm trừ · {shown}" in head.card


async def test_correcting_the_last_answer_returns_to_the_next_question(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await phone.tap("Sửa")
    await phone.tap("90%")

    assert "✓ I.1.1: 90%" in phone.card
    assert "I.1.2 · tối đa" in phone.card


async def test_item_by_item_is_remembered_until_a_part_is_confirmed(stage):
    adopt_free_table(stage, [3, 2])
    phone = await at_first_part(stage)
    await phone.tap("Chấm từng mục")
    await phone.send("8")
    await phone.send("/start")
    await phone.tap("Tiếp tục tự chấm điểm")

    assert "P1.2 · tối đa" in phone.card

    await phone.tap("Phần P1")
    await phone.tap("2 mục còn lại")

    assert "Cả 2 mục đạt tối đa" in phone.buttons


@pytest.mark.in_ci
async def test_a_cluster_can_require_item_by_item(stage):
    phone, head = await at_first_part(stage), await stage.head()
    press = phone.data(FIRST_PART)
    await head.tap_data("features.list:1")
    await head.tap("Bắt buộc chấm từng mục")
    await phone.tap_data(press)

    assert "Cụm yêu cầu trả lời từng mục" in phone.card
    assert FIRST_PART not in phone.buttons

    await phone.send("đạt hết")

    assert "Cụm yêu cầu trả lời từng mục" in phone.card
    assert read_answers(stage) == {}

    await head.tap("Bắt buộc chấm từng mục")
    await phone.tap_data(press)

    assert set(read_answers(stage)) == PLAIN_IN_FIRST_PART


async def test_the_appraiser_sees_what_was_confirmed_together(stage):
    way = PeriodDriver(stage)
    phone, head, sheet = await at_first_part(stage), await stage.head(), way.sheet_of(UNIT)
    await phone.send("I.2.1=mức 2")
    await phone.send("đạt hết")
    await phone.tap_data(f"sheet.check:{sheet}")
    await phone.tap("Vẫn nộp")
    stage.clock.advance(timedelta(days=30))
    way.close()
    await head.tap_data(f"appraisal.whole:{sheet}")

    assert "Xác nhận chung cả phần: 6 mục" in head.card

    for number, is_marked in ((5, False), (7, True)):
        await head.tap_data(f"appraisal.item:{sheet}:{number}")

        assert ("Xác nhận chung cả phần" in head.card) is is_marked


@pytest.mark.parametrize(
    ("number", "words"),
    [(26, "Đơn vị có bao nhiêu mô hình?"), (36, "Có mấy sáng kiến?"), (23, "➕ Thiếu văn bản")],
)
async def test_a_count_is_asked_in_the_items_own_words(stage, number, words):
    phone = await at_item(stage, number)

    assert words in "\n".join([phone.card, *phone.buttons])


async def test_an_item_that_is_put_off_is_marked_and_not_claimed_with_the_rest(either_stage):
    phone = await at_first_part(either_stage)
    await phone.tap("I.2.1")
    await phone.tap("Để sau")
    await phone.tap("I.2.3")
    await phone.send("để sau")

    assert phone.card.count("để sau, tối đa") == 2

    await phone.tap("5 mục còn lại đạt tối đa")

    assert read_answers(either_stage).keys() == PLAIN_IN_FIRST_PART - {"I.2.1", "I.2.3"}


async def test_a_habitual_letter_after_a_saved_answer_gives_no_full_marks(stage):
    adopt_free_table(stage, [3])
    by_parts(stage)
    chat = await reminded(stage)
    for text in ("a", "1", "6 điểm vì còn thiếu một báo cáo", "7", "A", "A"):
        await chat.send(text)

    assert len(read_answers(stage)) == 1

    await chat.send("đạt hết")

    assert len(read_answers(stage)) == 3


@pytest.mark.by_page_too
async def test_the_check_offers_full_marks_for_the_items_that_were_left_blank(stage):
    adopt_free_table(stage, (8, 9, 8))
    phone = await at_first_part(stage)
    check = f"sheet.check:{sheet_of(phone)}"
    await phone.tap_data(check)
    outdated = phone.data("Cả 25 mục đạt tối đa")
    await phone.tap_data(f"sheet.item:{sheet_of(phone)}:1")
    await phone.send("7")
    await phone.tap_data(check)
    await phone.tap_data(outdated)
    assert set(read_answers(stage)) == {"P1.1"}

    await phone.tap("24 mục còn lại đạt tối đa")

    assert len(read_answers(stage)) == 25
    assert "Nộp, tổng 247 điểm" in phone.buttons[0]

    await phone.send("hoàn tác")

    assert set(read_answers(stage)) == {"P1.1"}
