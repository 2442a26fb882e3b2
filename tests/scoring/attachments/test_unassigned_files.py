"""Talks about files that come where no item is open: the sheet asks what they prove."""

from datetime import timedelta

import pytest

from models.scoring.tables import Evidence, Exchange
from tests.documents.sample_files import pdf, picture
from tests.scoring.appraising.appraisal_helpers import UNIT, closed, to_item
from tests.scoring.appraising.explaining_helpers import RESULT, explains, told
from tests.scoring.attachments.evidence_helpers import B1
from tests.scoring.sheets.sheet_helpers import at_item, open_overview
from tests.scoring.way import PeriodDriver

WHICH = "minh chứng cho nội dung nào"


def kept(stage):
    return [(row.code, row.name, row.later) for row in stage.rows(Evidence)]


async def with_an_unproven_bonus(stage):
    """A person of a unit that has claimed a bonus without proof."""
    phone = await at_item(stage, B1)
    await phone.send("1")
    await phone.send("/start")
    return phone


async def test_a_file_sent_at_home_is_asked_what_it_proves(stage):
    phone = await with_an_unproven_bonus(stage)
    await phone.send_file("quyet-dinh.pdf", pdf())

    assert WHICH in phone.card
    assert "quyet-dinh.pdf" in phone.card
    assert phone.buttons[0].startswith("B.1. "), "what lacks its evidence comes first"
    assert kept(stage) == []

    await phone.tap("B.1. ")

    assert kept(stage) == [("B.1", "quyet-dinh.pdf", False)]
    assert "Đã nhận minh chứng" in phone.card


async def test_photos_that_come_together_are_kept_together(stage):
    phone = await with_an_unproven_bonus(stage)
    await open_overview(phone)
    album = stage.world.take_next_album()
    await phone.send_photo(picture(), album=album, settle=False)
    await phone.send_photo(picture(size=(31, 17)), album=album)

    assert "Đã nhận 2 tệp" in phone.card

    await phone.send("B.1")

    assert [code for code, _, _ in kept(stage)] == ["B.1", "B.1"]


async def test_a_file_that_proves_nothing_is_left(stage):
    phone = await with_an_unproven_bonus(stage)
    await phone.send_photo(picture())
    await phone.tap("Không phải minh chứng")
    await phone.send("I.1.1=95")

    assert kept(stage) == []


@pytest.mark.telegram
@pytest.mark.parametrize(
    ("answer", "is_redrawn"),
    [
        ("Không phải minh chứng", False),
        ("Không phải minh chứng", True),
        ("Bản đã ký", False),
        ("B.1", False),
    ],
)
async def test_a_double_press_answers_for_one_photo_only(stage, answer, is_redrawn):
    phone = await with_an_unproven_bonus(stage)
    for width, caption in ((30, "đường hoa"), (31, "bò giống"), (32, "xăng xe")):
        await phone.send_photo(picture(size=(width, 17)), caption)
    stage.mind_reading()
    stage.clock.advance(timedelta(seconds=5))
    payload = phone.data(answer)

    await phone.tap_data(payload)
    await phone.tap_data(phone.data(answer) if is_redrawn else payload)

    assert "“bò giống”" in phone.card
    assert "Đã nhận 2 tệp" in phone.card


async def test_a_photo_sent_instead_of_a_note_proves_that_item(stage):
    phone = await at_item(stage, B1)
    await phone.tap("Ghi chú")
    await phone.send_photo(picture())

    assert [code for code, _, _ in kept(stage)] == ["B.1"]


async def test_the_answer_to_a_question_may_bring_a_file(stage):
    unit = await stage.joins(UNIT)
    head, _ = await closed(stage)
    await to_item(head)
    await head.tap("Hỏi đơn vị")
    await head.enter("Số liệu này theo báo cáo nào?")
    await unit.send("/start")
    await unit.tap("Trả lời 1 câu hỏi thẩm định")
    await unit.tap("Trả lời câu hỏi về I.1.1")
    await unit.send_file("bao-cao.pdf", pdf())

    assert "Đã bổ sung: bao-cao.pdf" in unit.card
    assert kept(stage) == [("I.1.1", "bao-cao.pdf", True)]

    await unit.enter("Theo báo cáo số 15 kèm theo")

    assert stage.rows(Exchange)[0].answer == "Theo báo cáo số 15 kèm theo"


async def test_an_explanation_that_was_sent_still_takes_its_file(stage):
    _, unit, _ = await told(stage)
    await explains(unit)
    await unit.send_file("quyet-dinh.pdf", pdf())

    assert WHICH in unit.card

    await unit.tap("I.1.1. ")

    assert kept(stage) == [("I.1.1", "quyet-dinh.pdf", True)]
    assert "Đã bổ sung: quyet-dinh.pdf" in unit.card

    await unit.send("/start")
    await unit.tap(RESULT)
    await unit.tap("I.1.1")
    await unit.send_file("phu-luc.pdf", pdf(2))

    assert len(kept(stage)) == 2


async def test_a_returned_sheet_offers_what_the_head_asked_for_and_the_rest_by_parts(stage):
    phone, head, way = await stage.joins(UNIT), await stage.head(), PeriodDriver(stage)
    way.submit_all()
    await head.tap_data(f"board.return:{way.sheet_of(UNIT)}")
    await head.send("Bổ sung minh chứng mục III.1.1 và kê khai tài sản")
    await head.tap(head.buttons[0])
    await phone.tap_data(f"sheet.show:{way.sheet_of(UNIT)}")
    await phone.send_photo(picture())

    assert [label.split()[0] for label in phone.buttons[:2]] == ["I.4.2.", "III.1.1."]

    for label in ("Mục khác", "II. ", "II.2.2"):
        await phone.tap(label)

    assert [code for code, _, _ in kept(stage)] == ["II.2.2"]
