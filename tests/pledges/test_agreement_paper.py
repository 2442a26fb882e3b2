"""The agreement's paper is fit for the ceremony at which it is signed."""

from io import BytesIO

from docx import Document
from pypdf import PdfReader

from models.meetings.actions.meeting import create_draft
from models.meetings.rules import MeetingField
from models.meetings.tables import MeetingKind
from models.shared.issued_papers import PaperEdition
from tests.documents.sample_files import picture
from tests.documents.years import read_text
from tests.elections.handover_helpers import Handing
from tests.meetings.meetings import STARTS, Gathering
from tests.pledges.agreement_helpers import NINE, cluster_in, put_up

AT_THE_CONFERENCE = "Hôm nay, ngày 15 tháng 12 năm 2026, tại Hội trường A, các đơn vị"


async def prepare_ceremony(stage):
    """Call the conference that closes 2026, and send the agreement for 2027 five weeks before."""
    head = await stage.head()
    conference = Gathering(stage)
    conference.change({MeetingField.PLACE: "Hội trường A"})
    await head.tap_data(f"agreement.new:{cluster_in(stage)}:2027")
    await head.send(NINE)
    await head.tap("Tiếp tục")
    await head.tap("Gửi các đơn vị ký")
    return head, conference


async def download(head, suffix="docx"):
    await head.tap_data(f"agreement.paper:1:{suffix}")
    return head.files[-1][1]


async def sign_on_paper(head):
    await head.tap_data("agreement.unit:1:0")
    await head.send_photo(picture())


def read_last_signer(paper):
    return read_text(paper).split("CỤM TRƯỞNG NĂM 2027")[1].partition("Phụ lục")[0]


async def test_it_has_the_meetings_day_and_venue_and_the_next_head(either_stage):
    head, _ = await prepare_ceremony(either_stage)
    Handing(either_stage)

    for suffix in ("docx", "pdf"):
        paper = await download(head, suffix)
        assert "Thanh Hóa, ngày 15 tháng 12 năm 2026" in read_text(paper)
        assert AT_THE_CONFERENCE in read_text(paper)
        assert "Kho bạc" in read_last_signer(paper)


async def test_each_unit_has_room_for_a_seal_and_no_page_holds_only_a_code(stage):
    head = await put_up(stage)
    signatures = Document(BytesIO(await download(head))).tables[1]
    pages = [page.extract_text() for page in PdfReader(BytesIO(await download(head, "pdf"))).pages]

    assert [round(row.height.cm, 1) for row in signatures.rows[1:]] == [4.2] * 8
    assert ["Mã văn bản" in page for page in pages] == [True] * 3
    assert "CỤM TRƯỞNG" in pages[-1]


async def test_the_head_is_filled_in_once_she_is_elected(stage):
    head, _ = await prepare_ceremony(stage)
    stage.clock.advance(STARTS - stage.clock())
    await stage.later(days=2)
    await sign_on_paper(head)
    assert "Cục Thuế" not in read_last_signer(await download(head))

    Handing(stage)
    paper = await download(head)

    assert "Kho bạc" in read_last_signer(paper)
    assert AT_THE_CONFERENCE in read_text(paper)
    assert "thay thế" not in read_text(paper)
    assert await download(head) == paper
    assert len(stage.rows(PaperEdition)) == 2


async def test_a_launch_takes_the_place_of_the_year_end_conference(stage):
    head, conference = await prepare_ceremony(stage)
    starts_at = STARTS.replace(year=2027, month=2)
    conference.by(create_draft, conference.cluster_id, MeetingKind.SIGNING, "Phát động", starts_at)

    assert "Thanh Hóa, ngày 15 tháng 02 năm 2027" in read_text(await download(head))


async def test_what_all_have_signed_earlier_names_no_meeting(stage):
    head, _ = await prepare_ceremony(stage)
    await sign_on_paper(head)
    text = read_text(await download(head))

    assert "Thanh Hóa, ngày 09 tháng 11 năm 2026" in text
    assert "Hội trường A" not in text
