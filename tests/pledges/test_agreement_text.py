"""An agreement comes as Word, is read to its end, and is done once all have signed."""

from random import Random

import pytest

from handlers.pledges.agreement_text import parse_agreement_file
from models.pledges.actions.agreement import record_paper_signature
from models.pledges.refusals import SignedAlready
from models.pledges.rules.agreement import deserialize_contents, read_contents
from models.pledges.tables import Agreement, AgreementWord
from models.shared.messaging_tables import Card
from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import YearStep
from tests.documents.office_files import make_docx, paragraph
from tests.documents.sample_files import picture
from tests.pledges.agreement_helpers import put_up
from tests.voting.sessions import SessionDriver
from tests.year.calendar_helpers import store_issued_calendar
from tests.year.unsent_drafts_helpers import NINE, WORDS, leave_draft

LINES = (
    "GIAO ƯỚC THI ĐUA",
    "- Căn cứ Luật Thi đua, khen thưởng;",
    "Các đơn vị thống nhất:",
    "1. Chấp hành pháp luật",
    "2. Trồng cây: 500 cây",
    "Giao ước có hiệu lực từ ngày ký.",
)


@pytest.mark.by_page_too
async def test_a_word_file_adds_its_contents_once_and_names_the_rest(stage):
    head, route = await leave_draft(stage)
    await head.tap_data(route)
    await head.send_photo(picture("PNG"))
    for _ in range(2):
        await head.send_file("giao-uoc.docx", make_docx(*map(paragraph, LINES)))
    assert "Không đưa vào dự thảo: “GIAO ƯỚC THI ĐUA · - Căn cứ" in head.card
    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị ký")

    assert stage.rows(Agreement)[0].contents == [
        [WORDS, "", ""],
        ["Chấp hành pháp luật", "", ""],
        ["Trồng cây", "cây", "500"],
    ]


@pytest.mark.parametrize("heading", ["PHỤ LỤC: BẢNG TIÊU CHÍ", "Phụ lục 1", "Appendix"])
def test_an_appendix_is_named_but_not_taken_unless_it_is_the_whole_file(heading):
    appendix = (heading, "1. Cải cách hành chính: 20")

    text = parse_agreement_file(make_docx(*map(paragraph, (*LINES, *appendix))))
    assert text.lines == ["1. Chấp hành pháp luật", "2. Trồng cây: 500 cây"]
    assert tuple(text.left_out[-2:]) == appendix

    assert parse_agreement_file(make_docx(*map(paragraph, appendix))).lines == [appendix[1]]


async def test_our_own_word_file_reads_back(stage):
    head = await put_up(stage)
    await head.tap("Word")
    read = read_contents("\n".join(parse_agreement_file(head.files[-1][1]).lines))
    assert read == deserialize_contents(stage.rows(Agreement)[0].contents)


@pytest.mark.parametrize("seed", range(10))
def test_every_word_is_taken_or_named(seed):
    rng = Random(seed)  # noqa: S311 - seeded
    lines = rng.choices([*LINES, "3. " + "Thi đua thiết thực. " * 30], k=rng.randint(1, 8))
    text = parse_agreement_file(make_docx(*map(paragraph, lines)))
    assert sorted(" ".join(text.lines + text.left_out).split()) == sorted(" ".join(lines).split())


@pytest.mark.by_page_too
async def test_nine_contents_are_edited_and_signed_on_one_page(stage):
    head = await stage.head()
    await head.tap_data("agreement.new:1:2026")
    await head.send(NINE)
    shown = "\n".join([head.card, *head.buttons])
    assert all(line in shown for line in NINE.splitlines())

    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị ký")
    shown = "\n".join([head.card, *head.buttons])
    assert all(line in shown for line in NINE.splitlines())
    assert "Ký giao ước" in " ".join(head.buttons)


@pytest.mark.by_page_too
async def test_a_content_of_a_long_draft_is_picked_from_a_short_menu(stage):
    head = await stage.head()
    await head.tap_data("agreement.new:1:2026")
    await head.send(NINE)
    assert not any("thứ 9" in label for label in head.buttons)

    await head.tap("Sửa một nội dung")
    await head.tap("▶️")
    await head.tap("thứ 9")
    await head.send("Nhân rộng điển hình")

    assert "9. Nhân rộng điển hình" in head.card
    assert all(line in head.card for line in NINE.splitlines()[:8])


@pytest.mark.parametrize(("lines", "stored"), [(52, 60), (53, 9)])
async def test_rewording_one_content_keeps_the_draft_within_its_limit(stage, lines, stored):
    head = await stage.head()
    await head.tap_data("agreement.new:1:2026")
    await head.send(NINE)
    await head.tap_data("agreement.content:1:2026:1")
    await head.send("\n".join(f"Hoàn thành việc số {number}" for number in range(lines)))

    assert len(stage.rows(Card, chat_id=head.user_id)[0].kept["agreement"]["contents"]) == stored


@pytest.mark.telegram  # the page shows the whole text
async def test_signing_is_offered_on_the_last_page_only(stage):
    head = await put_up(stage, "\n".join(line + " và việc khác" * 25 for line in NINE.splitlines()))
    assert "✍️ Ký" not in " ".join(head.buttons)
    await head.tap("Đọc tiếp trang 2/2")
    assert "thứ 9" in head.card
    assert "✍️ Ký" in " ".join(head.buttons)


async def test_signing_before_the_calendar_is_issued_completes_its_step(stage):
    await put_up(stage)
    sitting = SessionDriver(stage)
    year = (sitting.cluster_id, 2026)
    sitting.by(record_paper_signature, stage.rows(Agreement)[0].id, 0, "a" * 64, "trang-ky.pdf")
    sitting.by(store_issued_calendar, *year)
    assert (
        stage.do(lambda s: load_year_calendar(s, *year, stage.clock()))
        .get_state(YearStep.SIGNING)
        .done
    )


async def test_a_signed_page_may_come_twice_but_no_other_replaces_it(stage):
    await put_up(stage)
    sitting = SessionDriver(stage)
    signer = (stage.rows(Agreement)[0].id, sitting.units()[1][0])
    for _ in range(2):
        sitting.by(record_paper_signature, *signer, "a" * 64, "trang-ky.pdf")

    with pytest.raises(SignedAlready):
        sitting.by(record_paper_signature, *signer, "b" * 64, "trang-khac.pdf")

    assert [word.file_name for word in stage.rows(AgreementWord)] == ["trang-ky.pdf"]
