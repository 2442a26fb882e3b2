"""No value is made up from a sentence, and one without a value gets an honest reply."""

from dataclasses import replace
from decimal import Decimal

import pytest

from models.criteria.actions import add_version, adopt_version
from models.criteria.rules.sentence_answers.answers import list_figures, read_worded_answer
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.scoring.rules.clauses import Clause
from models.scoring.rules.typed_points import (
    JudgedItem,
    Ruling,
    amend_answer,
    infer_ruling,
    read_points,
)
from models.shared.refusals import WordsLeftOver
from tests.criteria.rules.own_rows import make_rows, write_document
from tests.intents.commands_helpers import has_main_button
from tests.scoring.appraising.appraisal_helpers import closed, rows, to_item
from tests.scoring.sheets.sheet_helpers import at_item, entries, go_to, sheet_of
from tests.scoring.sheets.submission_helpers import presses

HOSPITALS = """
TT | Nội dung tiêu chí | Điểm chuẩn | Cách chấm
I | Công tác chuyên môn | 40 |
1 | Công suất sử dụng giường bệnh | 15 | Đạt từ 95% trở lên: 15 điểm; dưới 95%: 12 điểm
2 | Tỷ lệ hoàn thành kế hoạch khám bệnh | 15 |
3 | Số kỹ thuật mới được triển khai | 10 | Mỗi kỹ thuật được 2 điểm, tối đa 10 điểm
II | Phong trào thi đua | 32 |
4 | Số đề tài, sáng kiến được nghiệm thu | 12 | Mỗi đề tài được 2 điểm, tối đa 12 điểm
5 | Phong trào bệnh viện xanh, sạch, đẹp | 10 |
6 | Hoạt động văn nghệ, thể thao, từ thiện | 10 |
III | Điểm trừ | |
7 | Nộp báo cáo chậm | -5 | Mỗi lần chậm trừ 1 điểm, tối đa trừ 5 điểm
"""


@pytest.fixture(scope="module")
def document():
    return write_document(*find_criteria_tables(make_rows(HOSPITALS)))[0] | {"year": 2026}


@pytest.fixture(scope="module")
def table(document):
    return read_table(document)


@pytest.fixture
def hospitals(stage, document):
    now = stage.clock()
    stage.do(lambda session: adopt_version(session, add_version(session, 1, document, now), now))
    return stage


@pytest.mark.parametrize(
    ("code", "text", "figures"),
    [
        ("II.6", "cô có thấy nút ấy đâu", None),
        ("III.7", "2 thôi, không phải 3", "2"),
        ("II.5", "đạt 90%", None),
        ("I.3", "cô có thấy nút ấy đâu", None),
        ("II.6", "không được điểm nào", "0"),
        ("I.3", "1 giải nhì với 3 giải ba", "4"),
        ("I.2", "thiếu 2% thì trừ 1 điểm, vậy còn 14", "14"),
        ("I.2", "trừ 1 điểm rồi trừ 2 điểm nữa, còn 12", "12"),
    ],
)
def test_a_reading_has_only_what_the_sentence_states(table, code, text, figures):
    reading = read_worded_answer(table.get_item(code), text)

    assert (reading and reading.figures) == figures


def test_counted_things_are_not_offered_as_points(table):
    assert list_figures(table.get_item("II.6"), "2 giải bóng chuyền, 3 đợt nấu cháo") == []
    assert list_figures(table.get_item("II.6"), "8 hay 9 gì đó") == ["8", "9"]


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("text", "value", "reason"),
    [
        ("đúng là 4 giải, trả lại 12 điểm cho họ", "12", "đúng là 4 giải"),
        ("đúng là 4 giải, trả lại 3 điểm cho họ", "", "đúng là 4 giải"),
        ("quyết định 221 chỉ có 3 đề tài, vậy cho 6 điểm", "6", "quyết định 221 chỉ có 3 đề tài"),
    ],
)
def test_an_answer_takes_points_that_can_only_be_the_total(table, text, value, reason):
    judged = JudgedItem(table, table.get_item("I.2"), Decimal(9))

    ruling = amend_answer(Ruling(), text, judged, "")

    assert (ruling.value, ruling.reason) == (value, reason)


async def test_several_figures_are_choices_without_a_main_button(hospitals):
    phone = await at_item(hospitals, 1)
    await phone.send("Kế hoạch giao 95% nhưng thực tế năm nay chỉ đạt 93,4%")
    await phone.send("hạn nộp khi nào")

    assert [label.partition(" → ")[2] for label in phone.buttons[1:3]] == ["15 điểm", "12 điểm"]
    assert not has_main_button(phone)

    await phone.tap("12 điểm")

    assert "12/15 điểm" in phone.card

    await phone.send("thiếu 2% thì trừ 1 điểm, vậy còn 14")

    assert phone.buttons[0] == "Đúng, lưu: 14 điểm"
    assert has_main_button(phone)

    await phone.tap("Đúng, lưu")
    await phone.send("chắc là 3 hay 4 gì đó")

    assert [label[0] for label in phone.buttons[:2]] == ["3", "4"]


async def test_a_saved_answer_is_safe_from_remarks_and_other_items_figures(hospitals):
    phone = await at_item(hospitals, 6)
    await phone.send("8,5")
    await go_to(phone, 6)
    await phone.send("cô có thấy nút ấy đâu")

    assert "Đúng, lưu" not in " ".join(phone.buttons)

    await phone.send("chắc khoảng 9")

    assert phone.buttons[0] == "Đúng, lưu: 9 điểm"
    assert not has_main_button(phone)

    await phone.send("Phòng kế hoạch vừa báo lại là 4 kỹ thuật, năm ngoái có 2")
    await phone.tap("Đúng, lưu: 4")

    assert "✓ I.3: 4" in phone.card


async def test_a_sentence_without_a_value_can_become_a_note_or_a_question(hospitals):
    phone = await at_item(hospitals, 6)
    remark = "Năm nay tổ chức 2 giải bóng chuyền, 3 đợt nấu cháo từ thiện"
    await phone.send(remark)

    assert "chưa có gì được lưu" in phone.card
    assert not entries(hospitals, phone)

    await phone.tap("Dùng làm ghi chú")
    await phone.send("9 điểm, đã có 2 bệnh viện bạn đến học tập")
    await phone.tap("Lưu kèm ghi chú")

    assert entries(hospitals, phone)["II.6"].note == f"{remark} đã có 2 bệnh viện bạn đến học tập"

    await go_to(phone, 7)
    await phone.send("chắc 1 điểm")

    assert phone.buttons[0] == "Đúng, lưu: trừ 1 điểm"

    await go_to(phone, 3)
    question = (
        "Mổ nội soi thai ngoài tử cung làm từ 2025 rồi thì có được tính là kỹ thuật mới không?"
    )
    await phone.send(question)
    await phone.tap("Hỏi Cụm trưởng")

    assert question in phone.card


async def test_the_appraisal_follows_an_items_wording_and_keeps_a_remark_on_request(hospitals):
    head, way = await closed(hospitals, {})
    await to_item(head, "I.2")

    assert "lý do: 14 vì" in head.card

    await head.send("thai sản thì được, giữ nguyên điểm cho họ")

    assert "bấm “✅ Đồng ý" in head.card

    await head.send("Báo cáo 9 tháng của họ mới có 92%")
    await head.tap("Dùng làm lý do")
    await head.enter("12")
    await head.enter("xanh sach dep thi cho 8, hom kiem tra nha ve sinh con ban")

    assert {code: (row.points, row.reason) for code, row in rows(hospitals, way).items()} == {
        "I.2": (12, "Báo cáo 9 tháng của họ mới có 92%"),
        "II.5": (8, "hom kiem tra nha ve sinh con ban"),
    }


async def test_named_items_and_the_rest_are_one_list_and_one_press(hospitals):
    phone = await at_item(hospitals, 1)
    await phone.send("sang phần 2")
    await phone.send("xanh sạch đẹp 7, có 3 đề tài, còn lại đạt hết")
    await phone.send("xanh sạch đẹp 8 chứ")

    assert "Phần II: 24/32" in phone.card
    assert not entries(hospitals, phone)

    await phone.tap("Đúng, lưu")
    await phone.send("phần 2 được bao nhiêu rồi")

    assert "Phần II hiện được 24/32" in phone.card


async def test_a_list_asks_once_what_its_numbers_are(hospitals):
    phone = await at_item(hospitals, 1)
    await phone.send("kỹ thuật mới 4, đề tài 4")
    await phone.tap("Các số là điểm")

    assert "Tổng điểm: 8" in phone.card


async def test_dictated_cuts_join_and_the_unit_asks_about_them(hospitals):
    head, way = await closed(hospitals, {})
    await head.send("Hải quan khám bệnh cho 12, II.5 cho 4 vì thiếu hồ sơ")
    await head.send("mà thôi 6,5 vì còn rác")
    await head.send("văn nghệ trừ 1, còn lại đồng ý hết")
    await head.send("ít hoạt động")

    assert not rows(hospitals, way)

    await head.send("ừ đúng rồi")

    saved = rows(hospitals, way)
    assert len(saved) == 7
    assert {code: (row.points, row.reason) for code, row in saved.items() if row.reason} == {
        "I.2": (12, "thiếu hồ sơ"),
        "II.5": (Decimal("6.5"), "còn rác"),
        "II.6": (9, "ít hoạt động"),
    }

    await head.tap("Gửi kết quả")
    unit = await hospitals.joins("Cục Hải quan")
    await unit.send("sao bị trừ điểm")

    assert "10 → 6,5. còn rác" in unit.card

    await unit.tap("giải trình")
    await unit.send("văn nghệ đã tổ chức đủ bốn đợt")
    await unit.tap("Gửi giải trình")
    await unit.send("khối trưởng trả lời chưa cháu")

    assert "Giải trình mục II.6 chưa được trả lời" in unit.card


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("code", "text", "expected"),
    [
        ("I.1", "chỉ đạt 90% vì tính lại", Ruling("12", "tính lại")),
        ("I.3", "không tính, chưa có quyết định", Ruling("0", "chưa có quyết định")),
        ("I.3", "giữ như đơn vị tự chấm", Ruling("10")),
        ("I.3", "không giữ như tự chấm được", None),
        ("II.5", "còn 2 khoa chưa sạch", None),
    ],
)
def test_points_follow_from_what_an_appraiser_finds(table, code, text, expected):
    judged = JudgedItem(table, table.get_item(code), Decimal(9), Decimal(10))

    assert infer_ruling(Clause((judged.item,), text, text), judged) == expected


@pytest.mark.in_ci
@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("chỉ tính được 90% vì tính lại", "12"),
        ("không chấp nhận vì số liệu 90% chưa được xác nhận", ""),
        ("thôi được, cho họ như tự chấm, đã có kế hoạch số 12", "10"),
    ],
)
def test_an_answer_to_an_explanation_takes_a_result_or_the_own_points(table, text, value):
    judged = JudgedItem(table, table.get_item("I.1"), Decimal(9), Decimal(10))

    assert amend_answer(Ruling(), text, judged, "").value == value


@pytest.mark.parametrize(
    ("rule", "text", "figures"),
    [
        ("Xếp loại tốt: 8 điểm; khá: 6 điểm; trung bình: 4 điểm", "loại khá", "2"),
        ("Hoàn thành: 8 điểm; không hoàn thành: 0 điểm", "giao đủ rồi", "1"),
        ("Mỗi đơn quá hạn trừ 1 điểm", "nhận 12 đơn, quá hạn 1", "1"),
        ("Mỗi vụ việc trừ 1 điểm", "có 1 vụ 2 người xô xát", "1"),
    ],
)
def test_an_answer_need_not_repeat_the_words_of_its_rule(rule, text, figures):
    lines = HOSPITALS.replace("đẹp | 10 |", f"đẹp | 8 | {rule}").replace("| 32", "| 30")
    item = read_table(write_document(*find_criteria_tables(make_rows(lines)))[0]).get_item("II.5")

    assert read_worded_answer(item, text).figures == figures


@pytest.mark.parametrize(
    ("text", "points"), [("đạt 96%", "9,6"), ("được 18/20", "9"), ("120%", "10")]
)
def test_points_that_go_by_the_rate_are_proposed_for_a_share(table, text, points):
    item = replace(table.get_item("II.5"), name_vi="Trồng cây (tính theo tỷ lệ % kế hoạch)")

    assert read_worded_answer(item, text) == (points, False)


@pytest.mark.in_ci
def test_a_recognised_count_is_priced_by_its_rule_and_never_taken_for_points(table):
    judged = JudgedItem(table, table.get_item("II.4"), Decimal(8))
    clear = Clause((judged.item,), "công nhận 3", "công nhận 3 đề tài", name="đề tài")
    unclear = replace(clear, words="công nhận 2,5", text="công nhận 2,5 đề tài")

    assert read_points(clear, judged).points == 6
    with pytest.raises(WordsLeftOver):
        read_points(unclear, judged)


@pytest.mark.parametrize(
    ("language", "text", "stays"),
    [("en", "ten", True), ("en", "Ten.", True), ("vi", "ten", False), ("vi", "tên", False)],
)
async def test_a_number_word_is_no_request_in_english(hospitals, language, text, stays):
    phone = await at_item(hospitals, 6)
    await presses(phone, f"settings.language:{language}")
    await presses(phone, f"sheet.item:{sheet_of(phone)}:6")
    await phone.send("8 points")
    read_back = phone.buttons
    await phone.send(text)

    assert (phone.buttons == read_back) is stays
    assert ("họ và tên" in phone.card.lower()) is not stays
    assert not entries(hospitals, phone)
