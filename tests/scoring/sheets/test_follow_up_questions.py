"""The sheet asks for each number by itself, and for bonuses and penalties before the check."""

from decimal import Decimal
from random import Random

import pytest

from bot.files.import_export import SAMPLES, read_criteria
from handlers.toolkit.i18n import translator
from models.criteria.rules.answers import Answer
from models.criteria.rules.items import parse_answer
from models.criteria.rules.partial_answers import read_lone_amount, write_with_counts
from models.criteria.rules.table import read_table
from models.scoring.tables import Evidence
from tests.documents.sample_files import pdf
from tests.scoring.sheets.sheet_helpers import at_item, entries, go_to, sheet_of

TARGET = "Chỉ tiêu được giao là bao nhiêu"
COUNT = "Xảy ra mấy lần?"
REST = (
    "I.1.2=120/100\nI.1.3=95; 0\nI.1.4=1/1\nI.2.1=1\nI.2.2=1/1\nI.2.3=0\nI.2.4=0\nI.3.1=98\n"
    "I.3.2=1\nI.3.3=85\nI.3.4=1\nI.4.1=0\nI.4.2=1\nII.1.1=1\nII.1.2=0\nII.1.3=1\nII.2.1=1\n"
    "II.2.2=1\nII.2.3=1\nII.3.1=0\nII.3.2=1/1\nIII.1.1=0\nIII.1.2=1\nIII.1.3=1\nIII.1.4=1\n"
    "III.2.1=0\nIII.2.2=1\nIII.2.3=1\nIII.3.1=0\nIII.3.2=0\nIII.3.3=100"
)


def read_amounts(stage, phone, code):
    answer = entries(stage, phone)[code].answer
    return [Decimal(answer[name]) for name in ("actual", "target")]


@pytest.mark.by_page_too
async def test_a_result_is_followed_by_the_question_for_its_target(stage):
    phone = await at_item(stage, 4)
    assert "/" not in phone.card.rpartition("Kết quả là bao nhiêu")[2]
    await phone.send("56,5 tỷ đồng")

    assert "Kết quả: 56,5 tỷ đồng" in phone.card
    assert TARGET in phone.card
    assert not entries(stage, phone)

    await stage.restart()
    await phone.send("-5")

    assert phone.card.startswith("⚠️")
    assert TARGET in phone.card

    await phone.send("50")

    assert read_amounts(stage, phone, "I.1.4") == [Decimal("56.5"), 50]
    assert "I.2.1 · tối đa" in phone.card


async def test_a_target_is_offered_and_may_be_missing_only_where_units_are_compared(stage):
    phone = await at_item(stage, 2)
    await phone.send("120")
    await phone.tap("Không có chỉ tiêu")

    assert read_amounts(stage, phone, "I.1.2") == [120, 0]

    await go_to(phone, 6)
    await phone.send("12")
    await phone.send("0")

    assert phone.card.startswith("⚠️")
    assert "Không có chỉ tiêu" not in phone.buttons

    await phone.tap("12 cuộc")

    assert read_amounts(stage, phone, "I.2.2") == [12, 12]


async def test_a_file_does_not_lose_the_result_that_waits_for_its_target(stage):
    phone = await at_item(stage, 2)
    await phone.send_file("a.pdf", pdf(), caption="120")
    await phone.send_file("b.pdf", pdf(2))
    await phone.tap("100%")

    assert read_amounts(stage, phone, "I.1.2") == [120, 100]
    assert [row.code for row in stage.rows(Evidence)] == ["I.1.2"] * 2


@pytest.mark.by_page_too
async def test_a_percentage_is_followed_by_the_question_for_its_deduction(stage):
    phone = await at_item(stage, 3)
    assert "95; 2" not in phone.card
    await phone.tap("95%")

    assert "→ 66,5/70" in phone.card
    assert COUNT in phone.card

    await phone.send("1,5")

    assert phone.card.startswith("⚠️")
    assert COUNT in phone.card

    await phone.send("2")

    assert list(entries(stage, phone)["I.1.3"].answer["counts"].values()) == [2]
    assert "I.1.4 · tối đa" in phone.card

    await go_to(phone, 3)
    await phone.tap("Sửa số lần bị trừ")
    await phone.tap("Không phát sinh")

    assert "→ 66,5/70" in phone.card


async def test_evidence_leads_back_to_the_deduction_that_is_still_unasked(stage):
    phone = await at_item(stage, 3)
    await phone.send_file("a.pdf", pdf(), caption="95")
    if stage.by_page:  # which shows the list of evidence first
        await phone.tap("Xong")

    assert COUNT in phone.card


async def test_a_count_for_one_of_two_faults_is_asked_which_and_then_leads_on(stage):
    phone = await at_item(stage, 7)
    await phone.send("3")

    assert "Lỗi nào xảy ra 3 lần?" in phone.card

    await phone.tap(phone.buttons[1])

    assert list(entries(stage, phone)["I.2.3"].answer["counts"].values()) == [0, 3]
    rows = phone.chat.posts[phone.card_id].data["reply_markup"]["inline_keyboard"]
    assert [one["text"] for row in rows for one in row if one.get("style")] == ["Mục sau"]


@pytest.mark.parametrize("route", ["target:{}:1:5", "target:{}:2:x", "faults:{}:3", "which:{}:1:2"])
async def test_a_second_question_that_does_not_apply_shows_its_item(stage, route):
    phone = await at_item(stage, 1)
    await phone.tap_data("sheet." + route.format(sheet_of(phone)))

    assert "Để sau" in phone.buttons


@pytest.mark.by_page_too
async def test_bonuses_and_penalties_are_asked_for_after_the_last_item(stage):
    phone = await at_item(stage, 1)
    await phone.send(REST)
    await phone.tap("Là kết quả")
    await go_to(phone, 1)
    await phone.tap("95%")

    assert "Đơn vị có khoản nào dưới đây không?" in phone.card
    assert "T.5" in phone.card

    await phone.tap("B.5")
    await phone.send("1")
    await phone.tap("Hết rồi, tiếp tục")

    assert "32/32 mục" in phone.card
    assert "chưa khai" not in phone.card


def test_an_answer_that_is_put_together_reads_back_as_its_parts():
    path = SAMPLES / "criteria" / "co-quan-trung-uong.yaml"
    table, rng = read_table(read_criteria(path, translator("vi"))), Random(1)  # noqa: S311
    counted, measured = table.get_item("I.1.3"), table.get_item("I.1.4")
    for _ in range(200):
        amount, times = Decimal(rng.randrange(100_000)) / 100, rng.randrange(50)
        counts = {counted.counted[0].code: times}
        text = write_with_counts(counted, Answer(amount), counts)

        assert parse_answer(counted, text) == Answer(amount, counts=counts)
        assert Decimal(read_lone_amount(measured, f"{amount:.2f}", None)) == amount
        assert read_lone_amount(measured, f"{amount:.2f}/7", None) is None


async def test_a_line_that_lacks_its_target_is_sent_to_the_questions(stage):
    phone = await at_item(stage, 1)
    await phone.tap_data(f"sheet.show:{sheet_of(phone)}")
    await phone.send("I.1.1=95\nI.1.4=56")

    assert "Mục I.1.4 cần thêm số liệu" in phone.card
    assert "120/100" not in phone.card
    assert list(entries(stage, phone)) == ["I.1.1"]
