"""`/score` opens on the criteria, and one message of figures answers them."""

import re
from decimal import Decimal

import pytest

from bot.files.import_export import import_criteria
from handlers.criteria.kinds.points import _list_quick_points
from models.people.tables import Role
from models.scoring.tables import Submission
from tests.criteria.own_tables import word_file
from tests.criteria.rules.criteria_tables import document_of
from tests.databases import CLUSTER
from tests.scoring.sheets.list_helpers import (
    THREE_ITEMS,
    TWO_PARTS,
    at_list,
    open_scoring,
    read_points,
)
from tests.scoring.sheets.parts_helpers import UNIT, at_first_part
from tests.zalo.zalo_chat_helpers import join_without_page

SAVED = {"I.1": 46, "I.2": 30, "I.3": 18}


@pytest.mark.by_page_too
@pytest.mark.parametrize(
    "text", ["1=46 2=30 3=18", "1: 46, 2: 30, 3: 18", "/score 1: 46 2: 30 3: 18"]
)
async def test_three_items_take_one_message_and_one_press(stage, tmp_path, text):
    phone = await at_list(stage, tmp_path)
    assert "1. Kế hoạch: tối đa 50" in phone.card
    assert "Phần I" not in phone.card

    await phone.send(text)
    assert "1. Kế hoạch: 46/50\n3. Báo cáo: 18/20" in phone.card
    await phone.tap("Nộp, tổng 94 điểm")

    assert read_points(stage) == SAVED
    assert [row.points for row in stage.rows(Submission)] == [94]


@pytest.mark.by_page_too
@pytest.mark.parametrize("text", ["46, 30, 18", "46 30 18", "/score 46; 30; 18"])
async def test_a_bare_list_is_saved_only_after_its_read_back(stage, tmp_path, text):
    phone = await at_list(stage, tmp_path)
    await phone.send(text)

    assert "94/100 điểm" in phone.card
    assert "1. Kế hoạch: 46/50\n2. Dự toán: 30/30\n3. Báo cáo: 18/20" in phone.card
    assert read_points(stage) == {}

    await phone.tap("lưu")

    assert read_points(stage) == SAVED
    assert "📤 Nộp, tổng 94 điểm" in phone.buttons


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("46, 30", "gửi 2 số, mà ở đây có 3 mục"),
        ("46, 30, 8, 5", "gửi 4 số, mà ở đây có 3 mục"),
        ("18, 46, 20", "46 không hợp với mục 2"),
        ("46,30,18", "ghi rõ từng mục, ví dụ 1=49 2=29"),
        ("1:00, 2:00", "ghi rõ từng mục, ví dụ 1=49 2=29"),
    ],
)
async def test_a_list_that_does_not_fit_offers_nothing_to_save(stage, tmp_path, text, reason):
    phone = await at_list(stage, tmp_path)
    await phone.send(text)

    assert reason in phone.card
    assert not any(phone.data(label).startswith("sheet.sure") for label in phone.buttons)
    assert read_points(stage) == {}


async def test_one_pair_at_an_items_question_answers_no_other_item(stage, tmp_path):
    phone = await at_list(stage, tmp_path)
    await phone.tap("1. Kế hoạch")
    await phone.send("3:4")

    assert "Không đọc được số “3:4”" in phone.card
    assert read_points(stage) == {}


async def test_a_second_list_replaces_the_one_that_is_read_back(stage, tmp_path):
    phone = await at_list(stage, tmp_path)
    await phone.send("46, 30, 18")
    await phone.send("46, 30, 8,5")
    await phone.tap("lưu")

    assert read_points(stage) == {**SAVED, "I.3": Decimal("8.5")}


CORRECTIONS = ("3=19", "3: 19", "sorry item 3 is 19 not 18", "mục 3 là 19 không phải 18")


@pytest.mark.by_page_too
@pytest.mark.parametrize("text", CORRECTIONS)
async def test_a_correction_changes_the_list_that_is_read_back(stage, tmp_path, text):
    phone = await at_list(stage, tmp_path)
    await phone.send("46 30 18")
    await phone.send(text)
    assert "1. Kế hoạch: 46/50\n2. Dự toán: 30/30\n3. Báo cáo: 19/20" in phone.card
    assert read_points(stage) == {}

    await phone.tap("lưu")

    assert read_points(stage) == {**SAVED, "I.3": 19}


@pytest.mark.parametrize("text", CORRECTIONS)
async def test_zalo_takes_the_same_corrections(stage, tmp_path, text):
    _, chat = await join_without_page(stage, "Cục Thuế", UNIT)
    open_scoring(stage, tmp_path, THREE_ITEMS)
    for message in ("chấm", "46 30 18", text):
        await chat.send(message)
    assert read_points(stage) == {}

    await chat.send("A")

    assert read_points(stage) == {**SAVED, "I.3": 19}


async def test_a_correction_that_does_not_fit_leaves_the_list_as_it_was(stage, tmp_path):
    phone = await at_list(stage, tmp_path)
    await phone.send("46 30 18")
    await phone.send("1=40 3=21")
    assert "vượt mức tối đa" in phone.card

    await phone.tap("lưu")

    assert read_points(stage) == SAVED


@pytest.mark.in_ci
async def test_a_list_that_was_left_unsaved_spares_a_later_answer(stage, tmp_path):
    phone = await at_list(stage, tmp_path)
    for text in ("46 30 18", "/start", "/score", "3=19"):
        await phone.send(text)
    assert "Chưa lưu câu trả lời cho mục 1, 2." in phone.card

    await phone.tap("Xem lại phần chưa lưu")
    await phone.tap("Đúng, lưu lại")

    assert read_points(stage) == {**SAVED, "I.3": 19}


async def test_a_list_that_was_left_unsaved_spares_an_answer_from_another_chat(stage, tmp_path):
    phone = await at_list(stage, tmp_path)
    await phone.send("46 30 18")
    await phone.send("/start")
    colleague = await stage.joins(UNIT, Role.OFFICER)
    await colleague.send("/score")
    await colleague.send("3=19")

    await phone.tap("Xem lại phần chưa lưu")
    await phone.tap("Đúng, lưu lại")

    assert read_points(stage) == {**SAVED, "I.3": 19}


@pytest.mark.telegram  # the page has that button on the answer itself
@pytest.mark.parametrize(("points", "label"), [(18, "Sửa 3"), (20, "Sửa 3")])
async def test_the_check_has_one_button_to_change_the_last_answer(stage, tmp_path, points, label):
    phone = await at_list(stage, tmp_path)
    await phone.send("1=50 2=30")
    await phone.send(f"3={points}")

    assert [x for x in phone.buttons if phone.data(x).startswith("sheet.item")] == [label]


@pytest.mark.parametrize("separator", [", ", " ", "\n"])
async def test_a_list_answers_the_part_on_screen(stage, tmp_path, separator):
    phone = await at_list(stage, tmp_path, TWO_PARTS)
    await phone.send(separator.join(["15", "14", "13", "12", "11"]))
    assert "Phần I: 65/75" in phone.card

    await phone.tap("lưu")
    assert "ví dụ 1=19 2=4,5" in phone.card
    await phone.send("20, 4,5")
    await phone.tap("lưu")

    assert [*read_points(stage).values()] == [15, 14, 13, 12, 11, 20, Decimal("4.5")]
    assert "📤 Nộp, tổng 89,5 điểm" in phone.buttons


async def test_a_figure_for_a_percentage_is_asked_about(stage):
    share = {"unit": "%", "params": {"target": 100}}
    table = document_of(("I.1", "proportional", 60, share), ("I.2", "points", 40, {}))
    stage.do(lambda session: import_criteria(session, CLUSTER, table, stage.clock(), adopted=True))
    phone = await at_first_part(stage)
    assert "gửi kết quả, ví dụ 1=95% 2=39" in phone.card

    await phone.send("50, 38")
    assert read_points(stage) == {}
    await phone.tap("Các số là kết quả")

    assert "📤 Nộp, tổng 68 điểm" in phone.buttons


async def test_the_example_of_a_list_with_results_can_be_sent_as_it_is(stage):
    phone = await at_first_part(stage)
    example = re.search(r"ví dụ (.+), hoặc", phone.card)[1]
    await phone.send(example)

    assert len(read_points(stage)) == len(example.split()) > 0


@pytest.mark.parametrize(("text", "confirmation"), [("46, 30, 18", "A"), ("1: 46 2: 30 3: 18", "")])
async def test_zalo_takes_the_same_messages(stage, tmp_path, text, confirmation):
    _, chat = await join_without_page(stage, "Cục Thuế", UNIT)
    open_scoring(stage, tmp_path, THREE_ITEMS)
    await chat.send("chấm")
    await chat.send(text)
    if confirmation:
        assert read_points(stage) == {}
        await chat.send(confirmation)
    await chat.send("nộp")

    assert [row.points for row in stage.rows(Submission)] == [94]


async def test_an_item_of_the_check_opens_by_its_number_in_zalo(stage, tmp_path):
    _, chat = await join_without_page(stage, "Cục Thuế", UNIT)
    open_scoring(stage, tmp_path, THREE_ITEMS)
    for text in ("chấm", "1=46 2=30 3=18", "3", "19"):
        await chat.send(text)

    assert read_points(stage) == {**SAVED, "I.3": 19}


async def test_the_list_takes_her_word_table_as_it_says(stage, tmp_path):
    phone = await at_list(stage, tmp_path)
    rows = [
        ("TT", "Nội dung", "Điểm chuẩn", "Điểm tự chấm"),
        ("1", "Kế hoạch", "50", "46"),
        ("2", "Dự toán", "30", "30"),
        ("3", "Báo cáo", "20", "18"),
    ]
    await phone.send_file("tu-cham.docx", word_file(rows))
    await phone.tap(phone.buttons[0])

    assert read_points(stage) == SAVED


async def test_score_opens_the_check_once_nothing_is_left(stage, tmp_path):
    phone = await at_list(stage, tmp_path)
    await phone.tap("Cả 3 mục")
    await phone.send("/score")

    assert phone.buttons[0] == "📤 Nộp, tổng 100 điểm"


@pytest.mark.parametrize(
    ("most", "offers"),
    [
        ("30", "30 29 28 27 0"),
        ("7.5", "7.5 7 6 5 0"),
        ("5", "5 4.5 4 3.5 0"),
        ("1", "1 0.5 0"),
        ("0.25", "0.25 0"),
    ],
)
def test_an_item_offers_the_points_just_below_its_maximum(most, offers):
    assert _list_quick_points(Decimal(most)) == [*map(Decimal, offers.split())]


@pytest.mark.parametrize("route", ["home.show", "board.show:1"])
async def test_a_list_for_the_whole_sheet_is_read_back_away_from_it(stage, tmp_path, route):
    phone = await at_list(stage, tmp_path)
    await phone.tap_data(route)
    await phone.send("46 30")
    assert "không cần nhập chữ" in phone.card

    await phone.send("46 30 18")
    assert read_points(stage) == {}
    await phone.tap("lưu")
    assert read_points(stage) == SAVED


async def test_a_lone_figure_after_a_refused_line_is_shown_how_to_name_its_item(stage, tmp_path):
    phone = await at_list(stage, tmp_path)
    await phone.send("1=44 2=32 3=18")
    await phone.send("28")

    assert "ví dụ 2=29" in phone.card
    assert read_points(stage) == {"I.1": 44, "I.3": 18}


@pytest.mark.parametrize(
    ("text", "is_declined"), [("chết, mục 1 là 47 chứ không phải 46", True), ("xem mục 1", False)]
)
async def test_a_figure_for_a_submitted_sheet_is_declined(stage, tmp_path, text, is_declined):
    phone = await at_list(stage, tmp_path)
    await phone.send("1=46 2=30 3=18")
    await phone.tap("Nộp, tổng 94 điểm")
    await phone.send(text)

    assert ("Bot chưa lưu gì" in phone.card) == is_declined
    assert "↩️ Rút lại để chỉnh sửa" in phone.buttons
    assert read_points(stage) == SAVED
