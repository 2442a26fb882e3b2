"""Talks about filling in a sheet: questions, answers, points, undo, two at once."""

from datetime import timedelta

import pytest

from models.people.tables import Role
from models.scoring.tables import Sheet
from tests.scoring.sheets.sheet_helpers import at_item, entries, go_to, sheet_of


async def test_a_typed_result_is_computed_and_the_next_item_is_asked(stage):
    phone = await at_item(stage, 1)
    await phone.send("92,5")

    assert "✓ I.1.1" in phone.card
    assert "92,5/100 điểm" in phone.card
    assert "I.1.2 · tối đa" in phone.card


async def test_a_button_gives_the_same_answer_as_typing(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")

    assert "✓ I.1.1: 95% → 95/100 điểm" in phone.card


async def test_the_typed_reply_is_taken_away_and_the_card_stays_one_message(stage):
    phone = await at_item(stage, 1)
    before = len(phone.posts)
    await phone.send("92,5")

    assert len(phone.posts) == before
    assert all(post.data.get("text") != "92,5" for post in phone.posts)


@pytest.mark.by_page_too
async def test_an_answer_can_be_given_from_the_section_by_number_or_code(stage):
    phone = await at_item(stage, 1)
    await phone.tap("Phần I")
    await phone.send("I.1.1=92,5")

    assert "✓ I.1.1" in phone.card

    await phone.tap("Phần I")
    await phone.send("i.1.2 = 80/100")

    assert "✓ I.1.2" in phone.card


async def test_of_several_answers_the_good_are_taken_and_the_bad_are_named(stage):
    phone = await at_item(stage, 1)
    await phone.send("I.1.1=90\nI.1.2=nhiều\n99=8")

    assert "Đã lưu 1 mục" in phone.card
    assert "“I.1.2=nhiều”" in phone.card
    assert "“99=8”" in phone.card
    assert list(entries(stage, phone)) == ["I.1.1"]

    await phone.send("I.1.1=90\nI.1.2=95/100")

    assert "Đã lưu 2 mục" in phone.card
    assert len(entries(stage, phone)) == 2


async def test_a_new_result_keeps_the_deductions_that_were_stated(stage):
    phone = await at_item(stage, 3)
    await phone.send("95; 2")
    await go_to(phone, 3)
    await phone.tap("90%")
    answer = entries(stage, phone)["I.1.3"].answer

    assert answer["actual"].startswith("90")
    assert list(answer["counts"].values()) == [2]

    await go_to(phone, 3)
    await phone.send("90; 0")
    await phone.tap("Đúng, lưu")

    assert list(entries(stage, phone)["I.1.3"].answer["counts"].values()) == [0]


async def test_a_typed_line_that_takes_points_is_read_back_first(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await phone.send("I.1.1=8%")

    assert "95 → 0 điểm" in phone.card
    assert entries(stage, phone)["I.1.1"].answer["actual"].startswith("95")

    await phone.tap("giữ nguyên")
    await phone.send("I.1.1=97")

    assert entries(stage, phone)["I.1.1"].answer["actual"].startswith("97")

    await phone.send("I.1.1=80")
    await phone.tap("Đúng, lưu lại")

    assert entries(stage, phone)["I.1.1"].answer["actual"].startswith("80")


async def test_the_last_answer_can_be_undone_once(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await phone.tap("Sửa")
    await phone.tap("Hoàn tác")

    assert "Đã hoàn tác" in phone.card
    assert entries(stage, phone)["I.1.1"].answer is None
    assert not any("Hoàn tác" in label for label in phone.buttons)


async def test_undo_refuses_when_a_colleague_has_changed_the_item_since(stage):
    phone = await at_item(stage, 1)
    colleague = await stage.joins("Cục Hải quan", Role.OFFICER)
    await phone.tap("95%")
    await phone.tap("Sửa")
    undo = phone.data("Hoàn tác")
    await go_to(colleague, 1)
    await colleague.tap("80%")
    await phone.tap_data(undo)

    assert "Không hoàn tác được" in phone.card
    assert entries(stage, phone)["I.1.1"].answer["actual"] in {"80", "80.0"}


async def test_a_colleagues_change_is_seen_at_once_and_not_overwritten_unseen(either_stage):
    phone = await at_item(either_stage, 1)
    colleague = await either_stage.joins("Cục Hải quan", Role.OFFICER)
    await go_to(colleague, 1)
    stale = colleague.data("90%")
    await phone.tap("95%")

    assert "95 điểm" in colleague.card

    await colleague.tap_data(stale)

    assert "vừa sửa nội dung I.1.1" in colleague.card
    assert entries(either_stage, phone)["I.1.1"].answer["actual"] in {"95", "95.0"}


async def test_a_colleagues_home_card_tells_how_far_the_sheet_is(stage):
    phone = await at_item(stage, 1)
    colleague = await stage.joins("Cục Hải quan", Role.OFFICER)

    assert "0/32" in colleague.card

    await phone.tap("95%")

    assert "1/32" in colleague.card


async def test_the_same_press_twice_changes_nothing_twice(either_stage):
    phone = await at_item(either_stage, 1)
    data, card = phone.data("95%"), phone.card_id
    await phone.tap("95%")
    await phone.tap_data(data, card)

    assert entries(either_stage, phone)["I.1.1"].version == 1
    assert "vừa sửa" not in phone.card


async def test_counting_up_and_down_keeps_the_item_on_screen(stage):
    phone = await at_item(stage, 7)
    assert "➕" in " ".join(phone.buttons)

    plus = next(label for label in phone.buttons if label.startswith("➕"))
    await phone.tap(plus)

    assert "I.2.3 · tối đa" in phone.card
    assert any("(1)" in label for label in phone.buttons)

    await phone.tap("➖")

    assert "không phát sinh" in phone.card


async def test_no_violations_is_answered_with_one_press(stage):
    phone = await at_item(stage, 7)
    await phone.tap("✅")

    assert "✓ I.2." in phone.card


async def test_a_level_is_chosen_by_its_button_or_its_points(stage):
    phone = await at_item(stage, 1)
    sheet = sheet_of(phone)
    await phone.tap_data(f"sheet.item:{sheet}:5")
    await phone.tap("xuất sắc")

    assert "✓ I.2." in phone.card

    await phone.tap_data(f"sheet.item:{sheet}:5")
    await phone.send("50")
    await phone.tap("Đúng, lưu")

    assert entries(stage, phone)["I.2.1"].answer == {"tier": 2}


async def test_a_note_is_kept_with_the_item_and_can_be_removed(stage):
    phone = await at_item(stage, 1)
    await phone.tap("Ghi chú")
    await phone.enter("Theo Quyết định số 15/QĐ-UBND")

    assert "Theo Quyết định số 15/QĐ-UBND" in phone.card

    await phone.tap("Ghi chú")
    await phone.tap("Xóa ghi chú")

    assert "Theo Quyết định" not in phone.card


async def test_the_history_names_who_changed_what(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    colleague = await stage.joins("Cục Hải quan", Role.OFFICER)
    await go_to(colleague, 1)
    await colleague.send("97")
    await colleague.tap("Đúng, lưu")
    await go_to(phone, 1)
    await phone.tap("Lịch sử")

    assert "95% → 97%" in phone.card


async def test_an_item_that_may_be_left_out_is_left_out_of_the_total(stage):
    phone = await at_item(stage, 1)
    sheet = sheet_of(phone)
    await phone.tap_data(f"sheet.item:{sheet}:6")
    await phone.tap("Không giao")

    assert "không tính vào tổng điểm" in phone.card


async def test_everything_is_still_there_after_a_restart_in_the_middle(stage):
    phone = await at_item(stage, 1)
    await phone.send("92,5")
    await stage.restart()
    await phone.send("88/80")

    sheet_entries = entries(stage, phone)

    assert sheet_entries["I.1.1"].answer["actual"] == "92.5"
    assert sheet_entries["I.1.2"].answer["target"] in {"80", "80.0"}


async def test_the_total_grows_with_each_answer(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await phone.tap("Phần I")
    await phone.tap("Toàn bảng")

    assert phone.points == "95"
    assert stage.rows(Sheet, id=sheet_of(phone))[0].answered == 1


BAD = {
    "negative": "-5",
    "nan": "NaN",
    "huge": "1e9",
    "three decimals": "92,555",
    "inner spaces": "9 2",
    "above the cap": "100000",
    "too long": "9" * 5000,
    "right-to-left marks": "\u202e92",
    "zero width": "9\u200b2",
    "two numbers": "1.000",
}


@pytest.mark.parametrize("text", ["nhiều lắm", "đạt khá cao"])
async def test_words_without_a_result_change_nothing_and_say_so(stage, text):
    phone = await at_item(stage, 1)
    await phone.send(text)

    assert "chưa có gì được lưu" in phone.card
    assert "I.1.1 · tối đa" in phone.card
    assert not entries(stage, phone)


@pytest.mark.parametrize("text", BAD.values(), ids=BAD)
async def test_a_wrong_answer_is_answered_with_what_to_do_and_changes_nothing(stage, text):
    phone = await at_item(stage, 1)
    before = phone.card_id
    await phone.send(text)

    assert phone.card.startswith("⚠️")
    assert "đồng chí" in phone.card.partition("\n")[0].lower()
    assert "I.1.1 · tối đa" in phone.card
    assert not entries(stage, phone)
    assert phone.card_id > before, "the card stands below what was typed"
    assert any(post.data.get("text", "")[:5] == text[:5] for post in phone.posts), "nothing is lost"

    await phone.send("92,5")

    assert "✓ I.1.1" in phone.card


@pytest.mark.parametrize("text", ["92.5", "92,5", "92,50", "９２,５", "92,5%", " 92,5 "])
async def test_a_number_is_taken_however_it_is_written(stage, text):
    phone = await at_item(stage, 1)
    await phone.send(text)

    assert "92,5/100 điểm" in phone.card


@pytest.mark.parametrize("text", ["không giao", "KHÔNG GIAO", "khong giao", "kho\u0302ng giao"])
async def test_words_are_understood_with_and_without_diacritics(stage, text):
    phone = await at_item(stage, 1)
    sheet = sheet_of(phone)
    await phone.tap_data(f"sheet.item:{sheet}:6")
    await phone.send(text)

    assert "✓ I.2." in phone.card


async def test_a_file_where_none_is_expected_is_answered(stage):
    phone = await at_item(stage, 1)
    await phone.tap_data("settings.zone")
    card = phone.card
    await phone.send_file()

    assert "không cần gửi tệp" in phone.card
    assert phone.card.endswith(card)


async def test_another_units_sheet_cannot_be_touched(stage):
    phone = await at_item(stage, 1)
    sheet = sheet_of(phone)
    other = await stage.joins("Kho bạc")
    for data in (
        f"sheet.show:{sheet}",
        f"sheet.item:{sheet}:1",
        f"sheet.set:{sheet}:1:95:0",
        f"sheet.submit:{sheet}",
        f"sheet.withdraw:{sheet}",
    ):
        await other.tap_data(data)

        assert "của đơn vị khác" in other.card
    assert not entries(stage, phone)


@pytest.mark.parametrize(
    "data",
    [
        "sheet.set:1:1:95",
        "sheet.set:x:1:95:0",
        "sheet.item:1:9999",
        "sheet.item:1:-1",
        "sheet.part:1:99",
        "nothing.here:1",
        "rubbish",
        "sheet.undo:1:99999",
        "sheet.set:1:1:<b>:0",
        "board.show:99999",
        "period.open:1:2026:XX:20261115T1659Z:5",
        "people.add:1:1:boss",
        "home.seat:999",
    ],
)
async def test_a_forged_button_is_refused_with_a_sentence(stage, data):
    phone = await at_item(stage, 1)
    await phone.tap_data(data)

    assert phone.card.startswith("⚠️")
    assert not entries(stage, phone)


@pytest.mark.telegram  # an older browser tab stays usable: see tests/page/updates/test_tabs.py
async def test_an_old_card_opens_the_present_one(stage):
    phone = await at_item(stage, 1)
    old = phone.card_id
    data = phone.data("95%")
    await phone.send("/start")
    await phone.tap_data(data, old)

    assert "đã cũ" in phone.card
    assert phone.card_id > old
    assert not entries(stage, phone)


# -- a second tap ---------------------------------------------------------------------------------


def answers(phone):
    """What the buttons of the item on screen answer."""
    rows = phone.chat.posts[phone.card_id].data["reply_markup"]["inline_keyboard"]
    payloads = (button["callback_data"] for row in rows for button in row)
    return [data for data in payloads if data.startswith("sheet.set:")]


async def read_slowly(stage):
    """A person whose clock matters, before the fifth item."""
    phone = await at_item(stage, 5)
    stage.mind_reading()
    return phone


async def test_a_second_tap_within_a_second_does_not_answer_the_next_question(stage):
    phone = await read_slowly(stage)
    await phone.tap_data(answers(phone)[0])
    assert "I.2.2 · " in phone.card
    following = answers(phone)[0]

    stage.clock.advance(timedelta(milliseconds=600))
    await phone.tap_data(following)

    assert "I.2.2 · " in phone.card
    assert "vừa hiện ra" in phone.toast
    if not stage.by_page:
        assert not phone.person.toasts[-1].show_alert
    assert set(entries(stage, phone)) == {"I.2.1"}

    stage.clock.advance(timedelta(milliseconds=500))
    await phone.tap_data(following)

    assert set(entries(stage, phone)) == {"I.2.1", "I.2.2"}


async def test_a_second_tap_on_the_old_question_leads_on_like_the_first(stage):
    phone = await read_slowly(stage)
    answer = answers(phone)[0]
    await phone.tap_data(answer)
    await phone.tap_data(answer)

    assert "✓ I.2.1" in phone.card
    assert "I.2.2 · " in phone.card


async def test_another_answer_made_on_the_old_question_corrects_that_one(stage):
    phone = await read_slowly(stage)
    first, second = answers(phone)[:2]
    await phone.tap_data(first)
    await phone.tap_data(second)

    assert {code: row.answer["tier"] for code, row in entries(stage, phone).items()} == {"I.2.1": 2}


async def test_a_question_that_was_turned_to_may_be_answered_at_once(stage):
    phone = await read_slowly(stage)
    await phone.tap_data(answers(phone)[0])
    stage.clock.advance(timedelta(seconds=2))
    await phone.tap_data(f"sheet.item:{sheet_of(phone)}:9")
    await phone.tap_data(answers(phone)[0])

    assert set(entries(stage, phone)) == {"I.2.1", "I.3.1"}
