"""Answers in words are read with the item in hand: saved if sure, and otherwise proposed."""

from dataclasses import replace
from decimal import Decimal
from random import Random

import pytest

from bot.files.import_export import SAMPLES, read_criteria
from handlers.toolkit.i18n import translator
from models.criteria.rules.items import parse_answer
from models.criteria.rules.partial_answers import is_answer, write_answer
from models.criteria.rules.sentence_answers.answers import read_worded_answer
from models.criteria.rules.table import read_table
from models.scoring.tables import Entry
from models.shared.grammar.number_words import find_numbers, split_sentence
from tests.scoring.sheets.sheet_helpers import at_item, entries, go_to
from tests.zalo.zalo_chat_helpers import at_first_item

ONES = ("không", "một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín")


@pytest.fixture(scope="module")
def table():
    return read_table(read_criteria(SAMPLES / "criteria" / "cum-cac-tinh.yaml", translator("vi")))


@pytest.fixture(scope="module")
def bloc_table():
    path = SAMPLES / "criteria" / "co-quan-trung-uong.yaml"
    return read_table(read_criteria(path, translator("vi")))


def spell(number):
    hundreds, tens, ones = number // 100, number // 10 % 10, number % 10
    words = [ONES[hundreds], "trăm"] if hundreds else []
    words += (
        [ONES[tens], "mươi"]
        if tens > 1
        else ["mười"]
        if tens
        else ["linh"] * bool(hundreds and ones)
    )
    last = {1: "mốt" if tens > 1 else "một", 5: "lăm" if tens else "năm"}.get(ones, ONES[ones])
    return " ".join(words + [last] * bool(ones))


def read_values(text):
    return [number.value for number in find_numbers(split_sentence(text))]


def test_every_number_below_a_thousand_is_read_from_its_words():
    assert [read_values(f"được {spell(number)} bài") for number in range(1, 1000)] == [
        [number] for number in range(1, 1000)
    ]


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("băm lăm", "35"),
        ("hai trăm rưỡi", "250"),
        ("hai trăm tư", "240"),
        ("ba tỷ hai", "3200000000"),
        ("2 tỷ 350 triệu", "2350000000"),
        ("tám rưỡi", "8.5"),
        ("chín hai phẩy không năm", "92.05"),
        ("năm nay tỷ lệ là năm mươi", "50"),
        ("tam muoi lam", "85"),
    ],
)
def test_spoken_forms_of_numbers(text, value):
    assert read_values(text) == [Decimal(value)]


@pytest.mark.parametrize(
    ("code", "text", "expected"),
    [
        ("I.1", "bên em đạt chín mươi lăm phần trăm ạ", ("95%", True)),
        ("I.1", "khoảng 95", ("95", False)),
        ("I.1", "70 à", ("70", False)),
        ("I.1", "chưa đạt 95%", None),
        ("I.1", "9x2", None),
        ("I.1", "vượt 5%", ("105%", False)),
        ("I.2", "kế hoạch 100 tỷ, thực hiện 120 tỷ", ("120/100", True)),
        ("I.2", "500 triệu", ("0,5", True)),
        ("I.4", "đứng thứ 31", ("3", True)),
        ("I.4", "ngoài hạng 30", ("3", False)),
        ("I.4", "mức ba", ("3", True)),
        ("II.1", "năm nay xếp loại tốt", ("2", True)),
        ("II.1", "dc HTXSNV e ạ", ("1", True)),
        ("II.1", "chưa được xuất sắc", None),
        ("III.1", "mua hai cân cam", ("2", False)),
        ("III.3", "vắng một cuộc họp", ("1 0", False)),
        ("III.3", "không vắng, 3 báo cáo chậm", ("0 3", True)),
    ],
)
def test_a_reading_is_sure_only_if_nothing_else_is_said(table, code, text, expected):
    assert read_worded_answer(table.get_item(code), text) == expected


@pytest.mark.parametrize(
    ("code", "text", "figures"),
    [
        pytest.param("I.1", "vừa đúng bằng kế hoạch giao", "100%", id="at the plan"),
        pytest.param("III.2", "vừa đúng chỉ tiêu", "60%", id="at a plan below 100"),
        pytest.param("I.3", "giải ngân hết sạch vốn", "100%", id="all of it"),
        pytest.param("I.1", "vượt kế hoạch năm phần trăm", "105%", id="above the plan"),
        pytest.param("I.1", "thấp hơn mục tiêu 6 %", "94%", id="below the plan"),
        pytest.param("I.1", "gấp rưỡi", "150%", id="multiple"),
        pytest.param("I.1", "ba phần tư kế hoạch", "75%", id="fraction"),
        pytest.param("I.5", "kế hoạch 10 xã, đã công nhận 8 xã", "80%", id="plan and part"),
        pytest.param(
            "III.2", "khen 40 người thì 26 người là lao động trực tiếp", "65%", id="whole and part"
        ),
        pytest.param("I.5", "8/10 xã", "80%", id="part over whole"),
        pytest.param("I.5", "6 xã đạt, 2 xã chưa đạt", "75%", id="part and rest"),
        pytest.param("I.2", "giao 100 tỷ, thu vượt 20 tỷ", "120/100", id="plan and excess"),
        pytest.param("I.2", "kế hoạch 200 tỷ, đạt 110%", "220/200", id="plan and share"),
        pytest.param("III.1", "hai của Trung ương, một của tỉnh", "3", id="sum"),
        pytest.param("III.1", "5 phong trào, trong đó 2 của tỉnh", "5", id="total and parts"),
        pytest.param("I.4", "thấp nhất", "3", id="position"),
        pytest.param("II.1", "chỉ ở mức hoàn thành, chưa được tốt", "3", id="denied level"),
        pytest.param(
            "I.1", "theo báo cáo số 215/BC-UBND ngày 12/11 đạt 98%", "98%", id="document and date"
        ),
        pytest.param("I.1", "năm 2025 đạt 91, năm 2026 đạt 96", "96", id="past result"),
        pytest.param("I.1", "90, à nhầm 92", "92", id="correction"),
        pytest.param("III.3", "vang 2 bc tre 3", "2 3", id="violations in a row"),
        pytest.param("III.3", "họp 4 buổi vắng 1", "1 0", id="occasions"),
        pytest.param("I.1", "nhầm, 93 mới đúng", "93", id="the right number"),
        pytest.param("I.1", "98 chứ không phải 95", "98", id="this and not that"),
        pytest.param("I.1", "sửa thành 93 nhé", "93", id="change to"),
        pytest.param("III.1", "tỉnh phát động năm cái, bên tôi theo được ba", "3", id="taken up"),
        pytest.param("III.1", "tự phát động 3, hưởng ứng 2 của tỉnh", "5", id="own and joined"),
        pytest.param("III.1", "3 phong trào, 2 giờ chiều gửi minh chứng", "3", id="beside a time"),
        pytest.param("I.5", "mới xong nửa số xã được giao", "50%", id="half"),
        pytest.param("I.4", "nhì toàn quốc", "1", id="second place"),
        pytest.param("III.3", "mỗi lỗi dính một lần", "1 1", id="each violation"),
        pytest.param("III.3", "có vắng buổi nào đâu", "0", id="retort"),
    ],
)
def test_an_inferred_answer_is_only_proposed(table, code, text, figures):
    assert read_worded_answer(table.get_item(code), text) == (figures, False)


@pytest.mark.parametrize(
    ("code", "text", "figures"),
    [
        pytest.param(
            "I.3.2", "khảo sát 200 người thì 170 người hài lòng", "3", id="share in a band"
        ),
        pytest.param("I.1.3", "có 3 việc trễ hạn, tỷ lệ 94%", "94%; 3", id="deduction first"),
        pytest.param("II.1.2", "bên chị có ai bị nhắc nhở đâu", "0", id="nobody"),
        pytest.param("T.4", "ai bị kỷ luật đâu mà", "0", id="nobody at all"),
        pytest.param("I.4.2", "mới xong nửa số người", "0", id="half done"),
        pytest.param("T.2", "dự đủ 2 cuộc", "0", id="duty done"),
        pytest.param("B.1", "được Huân chương Lao động hạng ba", "1", id="grade of an award"),
        pytest.param("I.4.2", "kê khai rồi nhưng chưa luân chuyển", "0", id="half of a condition"),
    ],
)
def test_other_kinds_of_item_are_proposed_too(bloc_table, code, text, figures):
    assert read_worded_answer(bloc_table.get_item(code), text) == (figures, False)


@pytest.mark.parametrize(
    ("code", "text"),
    [
        pytest.param("I.5", "đạt 8 xã", id="part alone"),
        pytest.param("I.3", "từ 80 đến 85%", id="range"),
        pytest.param("III.1", "hai ba phong trào", id="spoken range"),
        pytest.param("I.1", "tăng 5% so với cùng kỳ", id="change"),
        pytest.param("I.3", "80% đâu mà", id="denied figure"),
        pytest.param("II.2", "có xảy ra 2 vụ đâu", id="denied count"),
        pytest.param("II.2", "không nhớ rõ", id="not known"),
        pytest.param("III.3", "họp 3 cuộc, báo cáo 2 lần", id="duties"),
        pytest.param("II.1", "trên mức hoàn thành", id="beside a level"),
    ],
)
def test_a_number_or_level_that_is_not_the_result_is_left_alone(table, code, text):
    assert read_worded_answer(table.get_item(code), text) is None


@pytest.mark.parametrize(
    ("code", "text", "figures"),
    [
        pytest.param("I.3", "giả sử giải ngân 85 % thì được mấy điểm", "85%", id="result"),
        pytest.param(
            "III.3",
            "vắng họp hai buổi, báo cáo chậm một lần thì trừ bao nhiêu",
            "2 1",
            id="violations",
        ),
        pytest.param(
            "III.3",
            "tham gia đủ 4 buổi, báo cáo chậm một lần thì trừ bao nhiêu",
            "0 1",
            id="attended all",
        ),
        pytest.param("I.4", "đứng thứ 20 thì sao", "2", id="rank"),
    ],
)
def test_a_question_gives_the_figures_that_it_supposes(table, code, text, figures):
    assert read_worded_answer(table.get_item(code), text, is_supposed=True).figures == figures


@pytest.mark.parametrize(
    "text",
    [
        "2 giờ chiều chị họp rồi",
        "14h30 chị họp",
        "14:30 chị họp rồi",
        "hai giờ rưỡi nhé",
        "chờ chị 5 phút",
        "đợi một lát",
        "họp mất ba tiếng",
        "2 ngày nữa nhé",
        "2 năm",
        "sáng thứ hai nhé",
    ],
)
def test_a_time_or_duration_answers_no_item(table, bloc_table, text):
    items = (*table.items, *bloc_table.items)

    assert [item.code for item in items if read_worded_answer(item, text)] == []


@pytest.mark.parametrize("text", ["đúng rồi", "đúng", "vâng đúng rồi ạ", "phải rồi"])
@pytest.mark.parametrize("best", ["Đúng hạn", "Đủ nội dung", "Đứng đầu"])
def test_mere_agreement_names_no_level(table, best, text):
    first, *others = table.get_item("II.1").tiers
    item = replace(table.get_item("II.1"), tiers=(replace(first, vi=best), *others))

    assert read_worded_answer(item, text) is None
    assert not is_answer(item, text)


@pytest.mark.parametrize("text", ["mục này bên tôi không được giao", "năm nay tỉnh không giao"])
def test_not_assigned_is_proposed_only_where_it_is_a_choice(table, text):
    item = table.get_item("I.5")

    assert read_worded_answer(replace(item, na_allowed=True), text) == ("na", False)
    assert read_worded_answer(replace(item, na_allowed=False), text) is None


@pytest.mark.parametrize(
    ("text", "proposed"),
    [
        ("nhầm, 93 mới đúng", "93%"),
        ("98 chứ không phải 95", "98%"),
        ("sửa thành 93 nhé", "93%"),
    ],
)
async def test_a_correction_of_a_saved_answer_is_proposed(stage, text, proposed):
    phone = await at_item(stage, 1)
    await phone.send("95")
    await go_to(phone, 1)
    await phone.send(text)

    assert f"Đổi 95% đã lưu thành {proposed}?" in phone.card


async def test_not_assigned_in_a_sentence_is_saved_once_confirmed(stage, bloc_table):
    number, item = next(
        numbered_item
        for numbered_item in enumerate(bloc_table.items, 1)
        if numbered_item[1].na_allowed
    )
    phone = await at_item(stage, number)
    await phone.send("mục này bên tôi không được giao")
    await phone.tap("Đúng, lưu")

    assert entries(stage, phone)[item.code].answer == {"not_assigned": True}


def test_a_number_of_the_items_name_is_no_answer(bloc_table):
    question = "bảng tự chấm lệch quá 5% 1 lần thì trừ bao nhiêu"

    assert read_worded_answer(bloc_table.get_item("T.5"), question, is_supposed=True).figures == "1"


def test_any_sentence_is_read_or_left_alone(table):
    rng = Random(3)  # noqa: S311 - the same sentences each time
    pieces = [
        *ONES,
        "mươi",
        "trăm",
        "tỷ",
        "rưỡi",
        "phẩy",
        "%",
        "1.000",
        "9,5",
        ",",
        "trên",
        "chậm",
        "²",
        "٣",
    ]
    for _ in range(1500):
        text = " ".join(rng.choices(pieces, k=rng.randrange(9)))
        reading = read_worded_answer(rng.choice(table.items), text)

        if reading is not None:
            assert reading.figures[0].isdigit(), text


@pytest.mark.by_page_too
async def test_a_question_about_a_number_is_only_proposed(stage):
    phone = await at_item(stage, 1)
    await phone.send("70 à")

    assert not entries(stage, phone)

    await phone.tap("Đúng, lưu")

    assert Decimal(entries(stage, phone)["I.1.1"].answer["actual"]) == 70


@pytest.mark.by_page_too
async def test_a_saved_answer_is_replaced_unasked_only_after_a_press_on_change(stage):
    phone = await at_item(stage, 1)

    def read_saved():
        return Decimal(entries(stage, phone)["I.1.1"].answer["actual"])

    await phone.send("đạt tám mươi lăm phần trăm")
    await phone.tap("Sửa")
    await phone.send("90")

    assert read_saved() == 90

    await go_to(phone, 1)
    await phone.send("70")

    assert read_saved() == 90
    assert "Đổi 90% đã lưu thành 70%?" in phone.card

    await phone.tap("Đúng, lưu")

    assert read_saved() == 70


async def test_a_replacement_is_confirmed_by_a_word_in_zalo(stage):
    chat = await at_first_item(stage)
    for typed in ("95", "mở mục 1.1", "70"):
        await chat.send(typed)

    assert [Decimal(row.answer["actual"]) for row in stage.rows(Entry)] == [95]

    await chat.send("đồng ý")

    assert [Decimal(row.answer["actual"]) for row in stage.rows(Entry)] == [70]


def test_a_written_answer_is_read_as_the_same_answer(table):
    pairs = [
        (item, parse_answer(item, text))
        for item in table.items
        for text in ("0", "1", "2", "92,5", "12/15", "2 0", "95; 3", "không giao", "không đạt")
        if is_answer(item, text)
    ]

    assert len({item.kind for item, _ in pairs}) > 4
    assert [parse_answer(item, write_answer(item, answer)) for item, answer in pairs] == [
        answer for _, answer in pairs
    ]


def test_a_level_is_chosen_by_the_exact_share(bloc_table):
    rng, item = Random(44), bloc_table.get_item("I.3.2")  # noqa: S311 - seeded
    for whole in (20000, *(20 * rng.randrange(1000, 50000) for _ in range(50))):
        for joint in ("trên", "phần"):
            least = whole * 95 // 100
            below, reached = (f"{part} {joint} {whole}" for part in (least - 1, least))

            assert read_worded_answer(item, below).figures == "2", below
            assert read_worded_answer(item, reached).figures == "1", reached
