"""What is typed into a field is saved, drafted or proposed, as the field's kind says."""

from decimal import Decimal

import pytest

from bot.files.import_export import SAMPLES, read_criteria
from handlers.intents.fields.unconfirmed_text import get_kind
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.i18n import translator
from models.announcements.tables import Announcement
from models.criteria.rules.sentence_answers.answers import is_bare_answer, read_worded_answer
from models.criteria.rules.table import read_table
from models.people.tables import EmulationYear
from models.scoring.tables import Entry, PeriodCode
from tests.meetings.meetings import Gathering
from tests.scoring.sheets.sheet_helpers import at_item, entries, sheet_of
from tests.zalo.zalo_chat_helpers import answered, at_first_item

THEME, OTHER_THEME = "Đoàn kết, kỷ cương", "Sáng tạo, hiệu quả"


@pytest.fixture(scope="module")
def table():
    return read_table(read_criteria(SAMPLES / "criteria" / "cum-cac-tinh.yaml", translator("vi")))


def list_saved(stage):
    return {row.code: Decimal(row.answer["actual"]) for row in stage.rows(Entry)}


def list_themes(stage):
    return [row.theme for row in stage.rows(EmulationYear) if row.theme in (THEME, OTHER_THEME)]


async def propose_theme(stage):
    head = await stage.head()
    await head.tap_data("calendar.theme:1:2026")
    await head.send(THEME)
    return head


async def propose_second_note(phone):
    await phone.tap("Ghi chú")
    await phone.enter("Theo báo cáo số 15")
    await phone.tap("Ghi chú")
    await phone.send("Bản scan gửi sau")


def test_a_field_without_a_kind_gets_the_safest(monkeypatch):
    monkeypatch.setattr(on, "ANSWERS", {})
    monkeypatch.setattr(on, "TRAITS", {})

    on.text("script.typed")(lambda turn: turn)

    assert get_kind("script.typed:1") == ForOthers()


@pytest.mark.parametrize(
    ("code", "text", "is_bare"),
    [
        ("I.1", "dạ đạt 95% ạ", True),
        ("I.1", "chín mươi lăm phần trăm", True),
        ("I.2", "120 tỷ đồng", True),
        ("I.2", "12 trên 15", True),
        ("II.1", "hoàn thành tốt", False),
        ("III.3", "không vi phạm", True),
        ("I.5", "không giao", True),
        ("I.1", "năm 2025 đạt 85%", False),
        ("I.1", "kế hoạch 90%", False),
        ("I.1", "70 à", False),
        ("III.1", "tỉnh giao 2 phong trào", False),
        ("II.1", "năm 2025 hoàn thành tốt", False),
    ],
)
def test_an_answer_is_bare_with_its_unit_and_courtesies_at_most(table, code, text, is_bare):
    assert is_bare_answer(table.get_item(code), text) is is_bare


def test_a_denial_of_something_else_does_not_fail_an_item():
    path = SAMPLES / "criteria" / "co-quan-trung-uong.yaml"
    item = read_table(read_criteria(path, translator("vi"))).get_item("I.4.2")

    assert read_worded_answer(item, "không mở được file") is None
    assert read_worded_answer(item, "chưa đạt ạ") == ("0", True)


@pytest.mark.by_page_too
async def test_another_years_figure_is_proposed_and_the_receipt_shows_what_was_read(stage):
    phone = await at_item(stage, 1)
    await phone.send("năm 2025 đạt 85%")

    assert "Ghi 85% là kết quả năm 2026?" in phone.card
    assert phone.buttons[:2] == ["Đúng, lưu: 85%", "Không"]

    for typed in ("hạn nộp khi nào", "không"):
        await phone.send(typed)

    assert not list_saved(stage)

    await phone.send("đạt 92% ạ")

    assert "✓ I.1.1: 92% → 92/100 điểm" in phone.card


@pytest.mark.parametrize("is_on_list", [False, True])
async def test_a_slip_corrects_the_item_just_saved(stage, is_on_list):
    phone = await at_item(stage, 1)
    await phone.send("35")
    if is_on_list:
        await phone.tap_data(f"sheet.part:{sheet_of(phone)}:0")
    for typed in ("à nhầm, 36", "vâng"):
        await phone.send(typed)

    assert list_saved(stage) == {"I.1.1": 36}
    assert "✓ I.1.1: 36%" in phone.card
    assert "I.1.2 · tối đa" in phone.card


async def test_having_no_figure_leaves_the_item_for_later(stage):
    phone = await at_item(stage, 1)
    await phone.send("cái này chị chưa có số liệu")

    assert "I.1.2" in phone.card
    assert not entries(stage, phone)


async def test_a_text_for_others_takes_effect_by_a_press_and_by_no_word(either_stage):
    head = await propose_theme(either_stage)
    for typed in ("hạn nộp khi nào", "đồng ý", "xác nhận"):
        await head.send(typed)

        assert THEME in head.card, typed
    assert not list_themes(either_stage)

    press = head.data("Xác nhận")
    await head.tap_data(press)
    await head.tap_data(press)

    assert list_themes(either_stage) == [THEME]


async def test_a_dropped_or_outdated_proposal_cannot_be_confirmed(stage):
    head = await propose_theme(stage)
    first = head.data("Xác nhận")
    await head.send(OTHER_THEME)
    second = head.data("Xác nhận")
    await head.tap_data(first)
    await head.send("thôi")
    await head.tap_data(second)

    assert not list_themes(stage)


@pytest.mark.by_page_too
async def test_a_further_text_is_added_to_a_draft_or_replaces_it_only_on_request(stage):
    head = await stage.head()
    await head.tap_data("announce.new:1")
    for typed in ("Họp lúc 8 giờ thứ Năm", "ai chưa nộp", "à sửa lại là thứ Sáu"):
        await head.send(typed)

        assert "Họp lúc 8 giờ thứ Năm" in head.card, typed

    for typed in ("không", "Nhớ mang theo báo cáo", "thêm vào"):
        await head.send(typed)

    assert "Họp lúc 8 giờ thứ Năm\nNhớ mang theo báo cáo" in head.card

    await head.send("Họp lúc 9 giờ thứ Sáu")
    await head.tap("Thay")

    assert "9 giờ thứ Sáu" in head.card
    assert "thứ Năm" not in head.card
    assert not stage.rows(Announcement)


async def test_a_stored_note_is_not_replaced_unasked(stage):
    phone = await at_item(stage, 1)
    await propose_second_note(phone)

    assert [row.note for row in stage.rows(Entry)] == ["Theo báo cáo số 15"]

    await phone.tap("Thêm vào")

    assert [row.note for row in stage.rows(Entry)] == ["Theo báo cáo số 15 Bản scan gửi sau"]


@pytest.mark.in_ci
@pytest.mark.parametrize("word", ["đồng ý", "ok"])
async def test_a_reminder_in_zalo_leaves_a_proposal_waiting(stage, word):
    chat = await at_first_item(stage)
    await chat.send("năm 2025 đạt 85%")
    await stage.later(minutes=11)
    Gathering(stage)
    await stage.settle()
    await stage.later(minutes=1)

    assert "invited.show" in chat.last
    assert not answered(stage)

    await chat.send(word)

    assert list_saved(stage) == {}, "it may be meant for the reminder"
    await chat.send(word)

    assert list_saved(stage) == {"I.1.1": 85}


async def test_a_note_is_proposed_and_a_question_about_it_is_not(stage):
    phone = await at_item(stage, 1)
    await phone.tap("Ghi chú")
    await phone.send("ghi chú này thì các đơn vị khác có đọc được không cháu")

    assert "Đúng, lưu" not in " ".join(phone.buttons)

    await phone.send("trưa nay cơ quan mất điện")

    assert not entries(stage, phone)

    await phone.send("đúng rồi")

    assert entries(stage, phone)["I.1.1"].note == "trưa nay cơ quan mất điện"


async def test_a_request_leaves_the_proposed_text_in_place(stage):
    phone = await at_item(stage, 1)
    await propose_second_note(phone)
    await phone.send("cho cô xin bản in để đưa giám đốc ký")
    await phone.tap("Thêm vào")

    assert entries(stage, phone)["I.1.1"].note == "Theo báo cáo số 15 Bản scan gửi sau"


async def test_a_retyped_draft_has_replacing_as_its_main_button(stage):
    head = await stage.head()
    await head.tap_data("announce.new:1")
    retyped = "Đề nghị các đơn vị gửi báo cáo trước ngày 4/12"
    for typed in ("Đề nghị các đơn vị gửi báo cáo trước ngày 5/12", retyped, "ok"):
        await head.send(typed)

    assert retyped in head.card
    assert "5/12" not in head.card


async def test_leaving_it_as_it_was_drops_a_proposal(stage):
    phone = await at_item(stage, 1)
    for typed in ("85", "nhầm, 90 chứ", "mà thôi, cứ để như cũ"):
        await phone.send(typed)

    assert "Đã lưu: 85%" in phone.card
    assert list_saved(stage) == {"I.1.1": 85}


async def test_a_mid_year_figure_is_not_called_the_years_result(stage):
    await stage.head()
    stage.open_period(code=PeriodCode.MID_YEAR)
    phone = await at_item(stage, 1)
    await phone.send("năm 2025 đạt 85%")

    assert "Ghi 85% là kết quả sơ kết 6 tháng" in phone.card
