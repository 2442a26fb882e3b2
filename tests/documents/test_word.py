"""Word files: properties in the order of the format, and signatures beside what is signed.

Word for the web opens a file read-only, and some programs refuse it, where one stands elsewhere.
"""

import zipfile
from io import BytesIO

import pytest
from docx import Document
from docx.oxml import parse_xml
from docx.oxml.ns import qn

from handlers.documents.docx_writer import Paper
from handlers.documents.paper_content import Column, Official, render_docx
from handlers.toolkit.i18n import translator

ORDER = {
    "pPr": """pStyle keepNext keepLines pageBreakBefore framePr widowControl numPr
        suppressLineNumbers pBdr shd tabs suppressAutoHyphens kinsoku wordWrap overflowPunct
        topLinePunct autoSpaceDE autoSpaceDN bidi adjustRightInd snapToGrid spacing ind
        contextualSpacing mirrorIndents suppressOverlap jc textDirection textAlignment
        textboxTightWrap outlineLvl divId cnfStyle rPr sectPr pPrChange""",
    "rPr": """rStyle rFonts b bCs i iCs caps smallCaps strike dstrike outline shadow emboss imprint
        noProof snapToGrid vanish webHidden color spacing w kern position sz szCs highlight u effect
        bdr shd fitText vertAlign rtl cs em lang eastAsianLayout specVanish oMath rPrChange""",
    "tblPr": """tblStyle tblpPr tblOverlap bidiVisual tblStyleRowBandSize tblStyleColBandSize tblW
        jc tblCellSpacing tblInd tblBorders shd tblLayout tblCellMar tblLook tblCaption
        tblDescription tblPrChange""",
    "tcPr": """cnfStyle tcW gridSpan hMerge vMerge tcBorders shd noWrap tcMar textDirection
        tcFitText vAlign hideMark headers cellIns cellDel cellMerge tcPrChange""",
    "sectPr": """headerReference footerReference footnotePr endnotePr type pgSz pgMar paperSrc
        pgBorders lnNumType pgNumType cols formProt vAlign noEndnote titlePg textDirection bidi
        rtlGutter docGrid printerSettings sectPrChange""",
}
"""Source: ECMA-376, part 1, wml.xsd: CT_PPr, CT_RPr, CT_TblPr, CT_TcPr, CT_SectPr."""
HEAD = {"parent": "HỘI ĐỒNG", "issuer": "CỤM THI ĐUA SỐ 10", "number": "Số: 01/BB-CTĐ10",
        "state": "CỘNG HÒA", "motto": "Độc lập", "dated": "Thanh Hóa, ngày 9"}  # fmt: skip
SIGNER = {"for": "TM. TỔ KIỂM PHIẾU", "as": "TỔ TRƯỞNG", "name": "Phạm Thanh Sơn"}


def every_block():
    """A paper in which each kind of block stands, in each of its ways."""
    paper = Official("Biên bản", "Cụm thi đua số 10")
    paper.set_compact()
    paper.add_letterhead(HEAD)
    paper.add_title("BIÊN BẢN", "Kiểm phiếu")
    paper.add_centred_line("Kính gửi: Hội đồng Thi đua - Khen thưởng tỉnh")
    paper.add_closing("Nơi nhận:", ["- Hội đồng;", "- Lưu: VT."], SIGNER)
    parties = [("Cục Thuế", ""), ("Cục Hải quan", "Đã ký"), ("Kho bạc", "")]
    paper.add_joint_signatures(parties, [SIGNER])
    paper.begin_annex("Phụ lục", "THÔNG TIN ĐỂ ĐỐI CHIẾU")
    paper.add_heading("I. KẾT QUẢ")
    paper.add_facts([("Thời gian:", "09:00"), ("Ghi chú:", "")])
    paper.add_point("1. Địa điểm:", "Hội trường A.", sticky=True)
    paper.add_point("2. Thảo luận")
    paper.add_blank_lines(2)
    paper.add_table([Column("STT", 2, centred=True), Column("Đơn vị", 14)], [["1", "Cục Thuế"]])
    paper.say("Biên bản được lập lúc 09:00.", before_signing=True)
    paper.add_signatures([SIGNER, {**SIGNER, "for": ""}])
    paper.add_recipients("Nơi nhận:", ["- Hội đồng;", "- Lưu: VT."])
    paper.add_footer("Nhật ký năm 2026 đến mục số 7.")
    return paper


def out_of_order(content):
    """(file inside, properties, what stands there) of each list that breaks the schema's order."""
    faults = []
    with zipfile.ZipFile(BytesIO(content)) as archive:
        for name in (name for name in archive.namelist() if name.endswith(".xml")):
            root = parse_xml(archive.read(name))
            for kind, order in ORDER.items():
                places = {qn(f"w:{tag}"): at for at, tag in enumerate(order.split())}
                for properties in root.iter(qn(f"w:{kind}")):
                    there = [places.get(child.tag, -1) for child in properties]
                    if -1 in there or there != sorted(there):
                        faults.append(
                            (name, kind, [child.tag.split("}")[1] for child in properties])
                        )
    return faults


def test_every_kind_of_block_is_tried():
    """A new kind joins `every_block`, and with it the tests below."""
    kinds = {name for name in vars(Paper) if not name.startswith("_")}

    # A picture needs the file store, and is tried in test_paper_layout.
    assert {kind for kind, _ in every_block().blocks} == kinds - {"picture", "to_bytes"}


@pytest.mark.parametrize("locale", ["vi", "en"])
def test_properties_stand_in_the_order_of_the_schema(locale):
    assert out_of_order(render_docx(every_block(), translator(locale))) == []


def test_from_the_last_sentence_to_the_last_recipient_all_stays_on_one_page():
    document = Document(BytesIO(render_docx(every_block(), translator("vi"))))
    lines = [
        line
        for block in document.iter_inner_content()
        for line in ([block] if hasattr(block, "runs") else block._cells[0].paragraphs)
    ]
    texts = [line.text for line in lines]
    closing = lines[texts.index("Biên bản được lập lúc 09:00.") :]

    assert [line.paragraph_format.keep_with_next for line in closing[:-1]] == [True] * (
        len(closing) - 1
    )
    assert closing[-1].text == "- Lưu: VT."


def test_a_place_with_an_apostrophe_stays_text_in_the_letterhead():
    paper, t = Official("Giấy mời", "Cụm thi đua số 10"), translator("vi")
    paper.add_letterhead(
        {**HEAD, "dated": t("%(place)s, %(date)s", place="Ea H'leo", date="ngày 9")}
    )
    (letterhead,) = Document(BytesIO(render_docx(paper, t))).tables

    assert letterhead.cell(0, 1).paragraphs[-1].text == "Ea H'leo, ngày 9"
