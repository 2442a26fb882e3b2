"""What a clerk checks before a paper goes out: numbering, titles, signers and enclosures."""

from dataclasses import replace
from datetime import date
from functools import partial
from io import BytesIO

import pytest
from docx import Document
from pypdf import PdfReader

from bot.files.import_export import SAMPLES
from handlers.documents.paper.letterhead import Letterhead, prevent_breaks_in_phrases
from handlers.documents.paper_content import Official, render_docx, render_pdf
from handlers.dossier import dossier_papers
from handlers.scoring.papers.criteria_paper import build_criteria_pdf
from models.people.tables import Role
from models.practices import actions as practice
from models.voting.queries.outcome.minutes import load_issuer
from models.year.rules.legal_basis import find_expired_laws
from tests.documents.dossier.cluster_report_helpers import TOLD
from tests.documents.papers import VI
from tests.documents.rendering_helpers import build_score_pdf
from tests.documents.sample_files import docx, picture
from tests.documents.years import read_text, unpack
from tests.office import convert, need_soffice
from tests.pledges.agreement_helpers import cluster_in, put_up
from tests.reports.report_helpers import opens
from tests.scoring.score_tables import score_table
from tests.stage import MONDAY
from tests.voting.sessions import SessionDriver


@pytest.mark.parametrize("case", [str, str.upper, str.lower])
def test_a_councils_name_never_breaks_inside_a_word(case):
    pieces = (
        prevent_breaks_in_phrases(case("Hội đồng Thi đua - Khen thưởng tỉnh")).upper().split(" ")
    )

    assert [" ".join(x.split()) for x in pieces] == ["HỘI ĐỒNG", "THI ĐUA -", "KHEN THƯỞNG", "TỈNH"]


def test_a_tables_own_title_is_not_said_twice():
    scores = score_table(2)
    table = replace(scores.table, title_vi="BẢNG TIÊU CHÍ CHẤM ĐIỂM THI ĐUA NĂM 2026")
    criteria = read_text(
        build_criteria_pdf(
            table, Letterhead("Cụm 11"), None, VI, MONDAY, lacks_vote=False, passed_at=None
        )
    )
    summary = read_text(build_score_pdf(replace(scores, table=table), VI, MONDAY))

    assert criteria.count("BẢNG TIÊU CHÍ") == 1
    assert "THI ĐUA NĂM 2026." in summary


def test_no_sample_names_a_decree_that_is_out_of_force():
    texts = [path.read_text("utf-8") for path in SAMPLES.glob("criteria/*.yaml")]

    assert texts
    assert find_expired_laws(texts, date(2027, 1, 1)) == ()


def test_all_signatures_share_a_page_with_the_last_sentence(tmp_path):
    need_soffice()
    for length in range(12, 30, 3):
        paper = Official("Biên bản", "Cụm 11")
        for _ in range(length):
            paper.say("Nội dung.")
        paper.say("Hết./.", before_signing=True)
        paper.add_signatures([{"for": "", "as": "KÝ", "name": f"Tên {n}"} for n in range(5)])
        (tmp_path / f"word{length}.docx").write_bytes(render_docx(paper, VI))
        (tmp_path / f"{length}.pdf").write_bytes(render_pdf(paper, VI, MONDAY))
    convert(tmp_path.glob("*.docx"), tmp_path, "pdf")
    pages = [x.extract_text() for path in tmp_path.glob("*.pdf") for x in PdfReader(path).pages]

    assert [page.count("KÝ") for page in pages if "./." in page] == [5] * 12


async def test_the_agreement_numbers_its_contents_without_gaps(stage):
    head = await put_up(stage, "Đoàn kết\nTrồng cây | cây | 500\nBáo cáo đúng hạn")
    await head.tap_data("agreement.paper:1:pdf")

    assert "1. Đoàn kết 2. Trồng cây: 500 cây. 3. Báo cáo" in read_text(head.files[-1][1])


async def test_nobody_is_named_as_secretary_before_joining(stage):
    read_issuer = partial(load_issuer, cluster_id=cluster_in(stage), today=MONDAY.date())
    assert stage.do(read_issuer).secretary == ""

    await stage.joins("Cục Thuế", Role.OFFICER)
    assert stage.do(read_issuer).secretary


async def test_an_uploaded_report_is_enclosed_as_an_annex(stage):
    officer, head, content = await stage.joins("Kho bạc"), await stage.head(), docx()
    await opens(officer, stage)
    await officer.send_file("bao-cao.docx", content)
    await head.tap_data(f"report.draft:{cluster_in(stage)}:2026:TK")
    await head.tap_data(f"dossier.zip:{cluster_in(stage)}:2026")
    annexes, report, dossier = (file for _, file in head.files)

    assert "tỉnh: Báo cáo của đơn vị kèm theo tại Phụ lục 1." in read_text(report)
    [(name, enclosed)] = unpack(annexes).items()
    assert name.startswith("phu-luc-01_kho-bac")
    assert enclosed == unpack(dossier)[f"02_{name}"] == content


async def test_a_practice_is_printed_with_its_picture(stage):
    head, cluster = await stage.head(), SessionDriver(stage)
    told = replace(TOLD, sha256=stage.store.put(picture()), file_name="a.jpg", file_kind="image")
    practice_id = cluster.by(practice.share_practice, cluster.cluster_id, told)
    cluster.by(partial(practice.commend_practice, wanted=True), practice_id)
    for suffix in ("docx", "pdf"):
        await head.tap_data(f"practice.paper:{cluster.cluster_id}:{suffix}")
    word, pdf = (BytesIO(file) for _, file in head.files)

    assert len(Document(word).inline_shapes) == len(PdfReader(pdf).pages[0].images) == 1


def test_a_short_submission_is_signed_on_its_first_page(tmp_path, monkeypatch):
    need_soffice()
    honours = [
        "- Cờ thi đua của Chính phủ: Kho bạc Nhà nước tỉnh Thái Bình (8/8 phiếu).",
        "- Bằng khen của Chủ tịch UBND tỉnh: " + "Bảo hiểm xã hội tỉnh Thái Bình (8/8 phiếu); " * 3,
    ]
    monkeypatch.setattr(dossier_papers, "format_proposal_lines", lambda *_: honours)
    law, year = "Luật Thi đua, khen thưởng ngày 15 tháng 6 năm 2022 ", 2026
    basis = [law, law * 2, law + "của Chính phủ và các bộ, ngành", law * 3]
    enclosed = ["bảng tổng hợp điểm thi đua"] * 5
    head = Letterhead(
        "Khối thi đua các cơ quan Tài chính - Ngân hàng tỉnh Thái Bình",
        parent="Hội đồng Thi đua - Khen thưởng tỉnh Thái Bình",
        sign="TTr-KTĐ",
        head="Nguyễn Thị Lan",
        head_post="Sở Tài chính",
    )
    paper = dossier_papers.build_submission_paper(
        [], basis, enclosed, year, head, VI, replaced_number="", corrections=()
    )
    (tmp_path / "submission.docx").write_bytes(render_docx(paper, VI))
    convert([tmp_path / "submission.docx"], tmp_path, "pdf")

    assert len(PdfReader(tmp_path / "submission.pdf").pages) == 1
