"""Text that is sent with a file stays under the same item, and evidence can be moved."""

import pytest

from models.scoring.tables import Evidence, Sheet
from tests.documents import sample_files as sample
from tests.scoring.attachments.evidence_helpers import B4, DECISION
from tests.scoring.sheets.sheet_helpers import at_item, entries, go_to, sheet_of
from tests.scoring.sheets.submission_helpers import SUBMIT, to_check


def list_evidence(stage):
    return [(row.code, row.caption) for row in stage.rows(Evidence, removed_at=None)]


@pytest.mark.by_page_too
async def test_an_answer_and_its_files_go_to_the_item_on_screen(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    if not stage.by_page:  # in a chat, a file would prove the item just answered
        await phone.tap_data(f"sheet.item:{sheet_of(phone)}:2")
    await phone.send_file("a.pdf", sample.pdf(), caption="120/100", album="7")

    assert "✓ I.1.2" in phone.card

    await phone.send_file("b.pdf", sample.pdf(2), caption="1/2", album="7")
    answers = {code: row.answer["actual"] for code, row in entries(stage, phone).items()}

    assert answers == {"I.1.1": "95.0", "I.1.2": "120.0"}
    assert list_evidence(stage) == [("I.1.2", None), ("I.1.2", "1/2")]

    if stage.by_page:
        await phone.tap("Xong, sang mục sau")

    assert "I.1.3 · " in phone.card


@pytest.mark.by_page_too
async def test_other_text_describes_the_file(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await phone.send_file("a.pdf", sample.pdf(), caption="Số liệu <b>quý III")

    assert list_evidence(stage) == [("I.1.1", "Số liệu <b>quý III")]
    await phone.tap_data(f"evidence.show:{sheet_of(phone)}:1")
    assert "Số liệu <b>quý III" in "\n".join([phone.card, *phone.buttons])


async def test_an_implausible_answer_is_still_read_back_after_further_files(stage):
    phone = await at_item(stage, 1)
    await phone.send_file("a.pdf", sample.pdf(), caption="950")
    await phone.send_file("b.pdf", sample.pdf(2))

    assert not entries(stage, phone)

    await phone.tap("95%")

    assert entries(stage, phone)["I.1.1"].answer == {"actual": "95.0"}
    assert list_evidence(stage) == [("I.1.1", None)] * 2


async def test_moved_evidence_keeps_its_words_and_takes_the_points_along(stage):
    phone = await at_item(stage, B4)
    sheet_id = sheet_of(phone)
    await phone.send("1")
    await go_to(phone, 1)
    await phone.tap("Minh chứng")
    await phone.send_file("qd.pdf", sample.pdf(), caption="bản chụp")
    await phone.enter(DECISION)
    await phone.tap("qd.pdf")
    await phone.tap("Chuyển tệp sang mục khác")
    await phone.send("Z.9")

    assert phone.card.startswith("⚠️")
    assert list_evidence(stage) == [("I.1.1", "bản chụp")]

    await phone.send("b.4")

    assert list_evidence(stage) == [("B.4", "bản chụp")]
    assert "123/QĐ-UBND" in phone.card
    assert stage.rows(Sheet, id=sheet_id)[0].points > 0

    await phone.tap("qd.pdf")
    await phone.tap("Chuyển tệp sang mục khác")
    await phone.tap("B.3")

    assert stage.rows(Sheet, id=sheet_id)[0].points == 0


async def test_evidence_that_is_handed_in_cannot_be_moved(stage):
    phone = await at_item(stage, 1)
    await phone.send_file("a.pdf", sample.pdf(), caption="95")
    await to_check(phone)
    await phone.tap(SUBMIT)
    await phone.tap_data(f"evidence.move:{stage.rows(Evidence)[0].id}:2:0")

    assert any(text.startswith("⚠️") for text in phone.texts)
    assert list_evidence(stage) == [("I.1.1", None)]
