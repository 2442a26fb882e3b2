"""No value is made up from a sentence, and one without a value gets an honest reply."""

from decimal import Decimal

import pytest

from models.criteria.actions import add_version, adopt_version
from models.criteria.rules.sentence_answers.answers import list_figures, read_worded_answer
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.released.item_mentions import find_other_item
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_answer
from tests.criteria.rules.own_rows import make_rows, write_document
from tests.intents.commands_helpers import has_main_button
from tests.scoring.appraising.appraisal_helpers import closed, rows, to_item
from tests.scoring.sheets.sheet_helpers import at_item, entries, go_to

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
        ("I.3", "cô có thấy nút ấy đâu", None),
        ("II.6", "không được điểm nào", "0"),
        ("I.3", "1 giải nhì với 3 giải ba", "4"),
        ("I.2", "thiếu 2% thì trừ 1 điểm, vậy còn 14", "14"),
        ("I.2", "trừ 1 điểm rồi trừ 2 điểm nữa, còn 12", "12"),
    ],
)
def test_a_reading_has_only_what_the_sentence_states(table, code, text, figures):
    reading = read_worded_answer(table.item(code), text)

    assert (reading and reading.figures) == figures


def test_counted_things_are_not_offered_as_points(table):
    assert list_figures(table.item("II.6"), "2 giải bóng chuyền, 3 đợt nấu cháo") == []
    assert list_figures(table.item("II.6"), "8 hay 9 gì đó") == ["8", "9"]


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("Phòng kế hoạch vừa báo lại là 4 kỹ thuật, năm ngoái có 2", "I.3"),
        ("không phải, 4 là của mục kỹ thuật mới cơ mà", "I.3"),
        ("xanh sach dep thi cho 8, hom kiem tra nha ve sinh con ban", "II.5"),
        ("Mục đề tài họ khai 4 mà chỉ có biên bản của 2 cái", "II.4"),
        ("8 điểm, theo phòng kỹ thuật", None),
        ("8 vì mới có 2 đề tài", None),
        ("kế hoạch là 8", None),
        ("2 sáng kiến về văn nghệ", None),
    ],
)
def test_another_item_is_named_as_the_topic_or_as_what_is_counted(table, text, code):
    mention = find_other_item(table.items, text, table.item("II.6"))

    assert (mention and mention.item.code) == code


@pytest.mark.parametrize(
    ("text", "value", "reason"),
    [
        ("đúng là 4 giải, trả lại 12 điểm cho họ", "12", "đúng là 4 giải"),
        ("đúng là 4 giải, trả lại 3 điểm cho họ", "", ""),
        ("quyết định 221 chỉ có 3 đề tài, vậy cho 6 điểm", "6", "quyết định 221 chỉ có 3 đề tài"),
    ],
)
def test_an_answer_takes_points_that_can_only_be_the_total(table, text, value, reason):
    judged = JudgedItem(table, table.item("I.2"), Decimal(9))

    ruling = amend_answer(Ruling(), text, judged, "")

    assert (ruling.value, ruling.reason) == (value, reason)


async def test_several_figures_are_choices_without_a_main_button(hospitals):
    phone = await at_item(hospitals, 1)
    await phone.send("Kế hoạch giao 95% nhưng thực tế năm nay chỉ đạt 93,4%")
    await phone.send("hạn nộp khi nào")

    assert phone.buttons[:2] == ["95%", "93,4%"]
    assert not has_main_button(phone)

    await phone.tap("93,4%")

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
