"""The agreement's paper is fit for the ceremony at which it is signed."""

from dataclasses import replace
from io import BytesIO

import pytest
from docx import Document
from pypdf import PdfReader

from handlers.documents.paper.letterhead import Letterhead
from handlers.documents.paper_content import render_docx, render_pdf
from handlers.pledges.agreement_paper import build_agreement_paper
from models.meetings.actions.meeting import create_draft
from models.meetings.rules import MeetingField
from models.meetings.tables import MeetingKind
from models.people.tables import Cluster
from models.pledges.queries.agreement import AgreementState, UnitWord
from models.pledges.rules.agreement import read_contents
from models.shared.issued_papers import PaperEdition
from tests.documents.papers import VI
from tests.documents.sample_files import picture
from tests.documents.years import read_text
from tests.elections.handover_helpers import Handing
from tests.meetings.meetings import STARTS, Gathering
from tests.office import convert, need_soffice
from tests.pledges.agreement_helpers import NINE, cluster_in
from tests.zalo.zalo_chat_helpers import join_without_page

AT_THE_CONFERENCE = "Hôm nay, ngày 15 tháng 12 năm 2026, tại Hội trường A, các đơn vị"
CLOSING = "Các đơn vị cam kết"
LETTERHEAD = Letterhead(
    "Cụm thi đua các trường trung học phổ thông khu vực miền núi số 2",
    head="Nguyễn Thị Lan",
    secretary="Trần Văn Minh",
    head_post="Hiệu trưởng Trường Trung học phổ thông chuyên Lam Sơn",
    has_number=False,
)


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


def make_units(count):
    name = "Trường Trung học cơ sở và Trung học phổ thông Quan Sơn"
    return [UnitWord(number, f"{name} #{number}", "", STARTS) for number in range(1, count + 1)]


def build_paper(units, clauses=4):
    agreement = AgreementState(
        agreement_id=1,
        cluster_id=1,
        cluster_name=LETTERHEAD.issuer,
        year=2027,
        contents=read_contents("Hoàn thành tốt nhiệm vụ được giao") * clauses,
        text_hash="0" * 64,
        sign_by=STARTS,
        at=STARTS,
        replaced=False,
        renewed=False,
        units=tuple(units),
        left=(),
    )
    return build_agreement_paper(agreement, (), LETTERHEAD, VI, notes=(), codes=(), venue="")


def read_pages(paper, suffix, folder):
    """Return the text of each page; LibreOffice lays out a Word file."""
    printed = folder / "agreement.pdf"
    if suffix == "pdf":
        printed.write_bytes(render_pdf(paper, VI, STARTS))
    else:
        need_soffice()
        word_file = printed.with_suffix(".docx")
        word_file.write_bytes(render_docx(paper, VI))
        convert([word_file], folder, "pdf")
    return [" ".join(page.extract_text().split()) for page in PdfReader(printed).pages]


def store_place(stage, place):
    """Leave the cluster without anything else from which a place name could be taken."""
    values = {"place": place, "province": "", "council": ""}
    stage.do(lambda session: session.get_one(Cluster, 1).sqlmodel_update(values))


async def write_without_place(stage):
    store_place(stage, "")
    head = await stage.head()
    await head.tap_data("agreement.new:1:2026")
    await head.send(NINE)
    await head.tap("Tiếp tục")
    return head


async def test_it_has_the_meetings_day_and_venue_and_the_next_head(either_stage):
    head, _ = await prepare_ceremony(either_stage)
    Handing(either_stage)

    for suffix in ("docx", "pdf"):
        paper = await download(head, suffix)
        assert "Thanh Hóa, ngày 15 tháng 12 năm 2026" in read_text(paper)
        assert AT_THE_CONFERENCE in read_text(paper)
        assert "Kho bạc" in read_last_signer(paper)


def test_units_sign_two_abreast_with_room_for_a_seal():
    document = Document(BytesIO(render_docx(build_paper(make_units(8)), VI)))
    *pairs, _signers = document.tables[1].cell(0, 0).tables

    assert [len(pair.columns) for pair in pairs] == [2] * 4
    assert [round(pair.rows[0].height.cm, 1) for pair in pairs] == [4.3] * 4


@pytest.mark.parametrize("suffix", ["docx", "pdf"])
@pytest.mark.parametrize(
    ("units", "clauses", "signatures_by_page"),
    [(2, 4, [2]), (8, 4, [0, 8]), (8, 40, [0, 0, 8]), (19, 4, [0, 8, 8, 3])],
)
def test_signatures_follow_the_closing_sentence_eight_to_a_page(
    units, clauses, signatures_by_page, suffix, tmp_path
):
    pages = read_pages(build_paper(make_units(units), clauses), suffix, tmp_path)
    first_signed = next(page for page in pages if "#" in page)

    assert [page.count("#") for page in pages] == signatures_by_page
    assert CLOSING in first_signed.partition("#")[0]
    assert LETTERHEAD.head in pages[-1]
    assert all("Mã văn bản" in page for page in pages)


def test_reservations_and_refusals_are_printed_whole_before_the_closing_sentence():
    first, second = make_units(2)
    reason = " ".join(["Chỉ tiêu <thu> & chi quá cao."] * 30)
    units = [
        replace(first, signed=True, by="Lê Hoa", said="Trừ mục 2"),
        replace(second, signed=False, said=reason),
    ]
    text, signatures = read_text(render_docx(build_paper(units), VI)).split(CLOSING)

    assert "#1. Ý kiến kèm theo: Trừ mục 2" in text
    assert f"#2. Không ký: {reason}" in text
    assert "#1 Lê Hoa đã xác nhận, có ý kiến kèm theo" in signatures
    assert "#2 Không ký" in signatures


@pytest.mark.by_page_too
async def test_a_missing_place_is_asked_for_once_and_read_back(stage):
    head = await write_without_place(stage)
    await head.send("Hà Tĩnh")
    await head.tap("Sửa địa danh")
    await head.send("Huế")
    assert "Đây có phải địa danh" in head.card

    await head.tap(head.buttons[0])
    assert "Địa danh: Huế" in head.card
    assert stage.rows(Cluster, id=1)[0].place == ""

    await head.tap("Gửi các đơn vị ký")
    assert "Huế, ngày 09 tháng 11 năm 2026" in read_text(await download(head))

    await head.tap("Soạn văn bản khác")
    await head.tap("Tiếp tục")
    assert "địa danh" not in head.card.lower()


async def test_the_place_is_asked_for_in_zalo_too(stage):
    store_place(stage, "")
    [head] = await join_without_page(stage, "Cục Thuế")
    await head.send("giao ước")
    await head.choose("Soạn giao ước")
    await head.send("1. Hoàn thành nhiệm vụ được giao")
    await head.choose("Tiếp tục")
    await head.send("ok")
    assert "Đây có phải địa danh" in head.last

    await head.send("Sầm Sơn")
    assert "Địa danh: Sầm Sơn" in head.last

    await head.choose("Gửi các đơn vị ký")
    assert stage.rows(Cluster, id=1)[0].place == "Sầm Sơn"


async def test_the_place_may_be_left_to_be_written_by_hand(stage):
    head = await write_without_place(stage)
    await head.send("bỏ qua")
    await head.tap("Gửi các đơn vị ký")

    assert "……, ngày 09 tháng 11 năm 2026" in read_text(await download(head))


async def test_a_draft_does_not_replace_a_place_that_was_recorded_meanwhile(stage):
    head = await write_without_place(stage)
    await head.send("Hà Tĩnh")
    store_place(stage, "Sầm Sơn")
    await head.tap("Gửi các đơn vị ký")

    assert "Sầm Sơn, ngày" in read_text(await download(head))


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
