"""A second thought reaches the item, the points or the draft that it is about."""

from datetime import date
from decimal import Decimal

import pytest

from handlers.intents.parsing.periods import mark_periods, read_period_key
from handlers.toolkit.grammar.sentence import Sentence
from models.criteria.actions import add_version, adopt_version
from models.criteria.rules.sentence_answers.answers import list_choices, read_worded_answer
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.scoring.refusals import PointsNeeded
from models.scoring.rules.appraiser_replies import Order, parse_appraisal_command
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_answer, amend_points
from models.shared.years import YearKind
from tests.criteria.rules.own_rows import make_rows, write_document
from tests.intents.commands_helpers import has_main_button, read_draft, route_of
from tests.meetings.meetings import Gathering
from tests.scoring.appraising.appraisal_helpers import closed, to_item
from tests.scoring.appraising.explaining_helpers import told
from tests.scoring.score_table.agreeing_helpers import under_review
from tests.scoring.sheets.sheet_helpers import at_item, go_to

COMMUNES = """
TT | Nội dung tiêu chí | Điểm chuẩn | Cách chấm
I | Kinh tế, xã hội | 40 |
1 | Số nhà tạm, nhà dột nát được xóa | 10 | Mỗi nhà được 1 điểm, tối đa 10 điểm
2 | Tỷ lệ hồ sơ giải quyết đúng hạn | 10 | Từ 98% trở lên: 10 điểm; dưới 98%: 5 điểm
3 | Công tác tuyên truyền phong trào thi đua | 15 |
4 | Tổ chức hội nghị phát động thi đua | 5 | Có: 5 điểm; không: 0 điểm
II | Điểm thưởng | 5 |
5 | Sáng kiến được cấp tỉnh công nhận | 5 | Mỗi sáng kiến cộng 1 điểm, tối đa 5 điểm
"""
LOWERED = "ấy chết, tối đa thì kỳ quá, bớt xuống 13,5 thôi"
DRAFT = Ruling("8", "còn 1 đơn tồn đọng")


@pytest.fixture(scope="module")
def document():
    return write_document(*find_criteria_tables(make_rows(COMMUNES)))[0] | {"year": 2026}


@pytest.fixture(scope="module")
def table(document):
    return read_table(document)


@pytest.fixture
def judged(table):
    return JudgedItem(table, table.get_item("I.3"), Decimal("9.5"))


@pytest.fixture
def communes(stage, document):
    now = stage.clock()
    stage.do(lambda session: adopt_version(session, add_version(session, 1, document, now), now))
    return stage


@pytest.mark.parametrize(
    ("text", "choices"),
    [
        ("Sáng kiến xã gửi lên 4 cái, tỉnh công nhận 2", ["4", "2"]),
        ("sao lại 6, có 2 thôi", ["6", "2"]),
        ("3 đề tài với 2 sáng kiến", ["3", "2", "5"]),
        ("9x2", []),
    ],
)
def test_a_sum_is_offered_last_and_only_for_a_list(table, text, choices):
    assert list_choices(table.get_item("II.5"), text) == choices


def test_a_figure_is_no_yes_and_lowering_to_it_is_no_difference(table):
    assert read_worded_answer(table.get_item("I.4"), LOWERED) is None
    assert read_worded_answer(table.get_item("I.3"), LOWERED).figures == "13,5"


@pytest.mark.parametrize(
    ("before", "text", "expected"),
    [
        (DRAFT, "thôi nới cho 8,5", Ruling("8,5", DRAFT.reason)),
        (DRAFT, "thiếu phiếu số 3", Ruling("8", "thiếu phiếu số 3")),
        (
            Ruling(),
            "9,5 thì hơi cao, còn 1 đơn tồn, để 8 thôi",
            Ruling("8", "9,5 thì hơi cao, còn 1 đơn tồn"),
        ),
    ],
)
def test_points_are_read_among_other_words(judged, before, text, expected):
    assert amend_points(before, text, judged) == expected


def test_a_figure_that_may_be_the_points_is_asked_about(judged):
    with pytest.raises(PointsNeeded):
        amend_points(DRAFT, "hay là cứ 8,5", judged)


def test_a_change_of_mind_turns_a_refusal_into_points(judged):
    text = "mà thôi, nghĩ lại cho xã 9 điểm, vì đơn đúng là của tòa"

    ruling = amend_answer(Ruling(reason="chuyển đơn trễ"), text, judged, "")

    assert ruling == Ruling("9", "đơn đúng là của tòa")


def test_agreeing_with_the_rest_may_name_who_scored_it():
    assert (
        parse_appraisal_command("các mục còn lại tôi nhất trí như xã tự chấm")
        is Order.AGREE_WITH_REST
    )


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("Rốt cuộc xã chú được bao nhiêu, năm ngoái 91 đấy", ""),
        ("cho hỏi, năm ngoái được bao nhiêu", "2025-"),
    ],
)
def test_a_year_whose_figure_is_told_is_not_asked_about(text, key):
    assert (
        read_period_key(
            mark_periods(Sentence.read(text), date(2026, 12, 1), year_kind=YearKind.CALENDAR)
        )
        == key
    )


async def test_a_figure_after_a_save_is_offered_for_both_items(communes):
    phone = await at_item(communes, 1)
    await phone.send("6")
    await phone.send("à quên, 7 căn chứ, nhà bà Tư mới bàn giao tuần rồi")

    assert not has_main_button(phone)

    await phone.tap("Sửa I.1: 7")
    await phone.tap("Đúng, lưu")

    assert "7/10 điểm" in phone.card

    await go_to(phone, 2)
    await phone.send("98,6")

    assert "✓ I.2: Từ 98% trở lên → 10/10 điểm" in phone.card

    await phone.send("87%")

    assert "ví dụ 15" in phone.card

    await phone.send("15")
    await phone.send(LOWERED)

    assert "Sửa I.3: 13,5" in phone.buttons
    assert "Đúng, lưu: Có" not in phone.buttons

    await phone.send("1")
    await phone.send("hết rồi cháu ạ")

    assert "Hết rồi, tiếp tục" not in phone.buttons

    await go_to(phone, 5)
    await phone.send("Sáng kiến xã gửi lên 4 cái, tỉnh công nhận 2")

    assert [label[0] for label in phone.buttons[:2]] == ["4", "2"]


async def test_a_level_in_a_hedged_sentence_is_proposed(stage):
    phone = await at_item(stage, 5)
    await phone.send("chắc là loại tốt")

    assert phone.buttons[0].startswith("Đúng, lưu: Hoàn thành tốt")


async def test_an_item_named_inside_the_appraisal_is_that_of_the_appraised_sheet(communes):
    head, _ = await closed(communes, {})
    await to_item(head, "I.3")
    await head.send("ơ sao lại sang sáng kiến, tôi đang ở mục nhà tạm mà")
    routes = [head.data(label).partition(":")[0] for label in head.buttons]

    assert "sheet.item" not in routes


async def test_a_pause_is_no_explanation_and_a_waiting_text_is_not_lost(stage):
    _, unit, _ = await told(stage)
    await unit.send("giải trình mục I.1.1")
    await unit.send("để chú tìm cái biên bản đã")

    assert "Gửi giải trình" not in " ".join(unit.buttons)

    full = "Hai căn đó khởi công cuối 2025 nhưng tháng 3/2026 mới nghiệm thu bàn giao"
    for text in ("Xã đã có biên bản nghiệm thu", full, "à tháng 4 chứ không phải tháng 3"):
        await unit.send(text)

    assert f"{full}\nà tháng 4" in unit.card


async def test_an_objection_is_not_cut_to_the_end_of_a_clause(stage):
    member = await stage.joins("Kho bạc")
    await under_review(stage)
    text = "Chú không đồng ý mục tiếp dân bị hạ xuống 8,5, chú muốn có ý kiến"
    await member.send(text)

    assert read_draft(stage, member)["text"] == text


async def test_a_new_place_is_taken_without_the_courtesy_after_it(stage):
    head = await stage.head()
    Gathering(stage)
    await stage.settle()
    await head.send("dời cuộc họp sang 8h30 ngày 16/12")
    await head.send("họp ở hội trường A nhé, tầng 3 đang sửa")

    assert read_draft(stage, head)["place"] == "Hội trường A"


async def test_the_label_of_a_screen_opens_it_from_a_field(stage):
    phone = await at_item(stage, 1)
    await phone.send("kiểm tra và nộp")

    assert route_of(stage, phone).startswith("sheet.check")
