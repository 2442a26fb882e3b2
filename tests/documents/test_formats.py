"""Rows from Excel, PDF, .doc and pasted text; limits; what cannot be read."""

from contextlib import suppress
from datetime import date
from io import BytesIO
from random import Random

import pytest
import xlwt
from pypdf import PdfWriter

from bot.files.inspection import inspect_upload
from bot.files.worker_pool import Workers
from handlers.documents.readers.limits import MOST_CHARACTERS, MOST_PAGES, MOST_ROWS
from handlers.documents.readers.rows import read_rows, split_rows
from models.shared import refusals
from tests.criteria.own_tables import excel_file, word_file
from tests.documents import sample_files as sample
from tests.documents.formats_helpers import MAKERS
from tests.documents.office_files import (
    CRITERIA,
    HEADINGS,
    make_doc_shell,
    make_docx,
    make_pdf,
    make_xls,
    make_xlsx,
    rename_stream,
)
from tests.office import convert, need_soffice


def list_cells(rows):
    return [row.cells for row in rows]


@pytest.mark.parametrize("kind", MAKERS)
def test_every_format_gives_the_same_rows(kind):
    assert list_cells(read_rows(MAKERS[kind](CRITERIA), kind)) == CRITERIA


@pytest.mark.parametrize("kind", MAKERS)
def test_a_corrupted_file_is_read_or_refused_in_words(kind):
    rng, sound = Random(1), MAKERS[kind](CRITERIA)  # noqa: S311 - the same damage each time
    for _ in range(25):
        content = bytearray(sound)
        content[rng.randrange(len(content))] = rng.randrange(256)
        with suppress(refusals.Refusal):
            assert len(Workers().run(read_rows, bytes(content), kind)) < 70_000
    with pytest.raises(refusals.Refusal):
        read_rows(sound[:101], kind)


@pytest.mark.parametrize("kind", ["docx", "xlsx", "xls", "txt"])
def test_the_stated_number_of_rows_is_read_and_one_more_is_refused(kind):
    rows = [("1", "Tên")] * MOST_ROWS

    assert len(read_rows(MAKERS[kind](rows), kind)) == MOST_ROWS
    with pytest.raises(refusals.TooMuchToRead):
        read_rows(MAKERS[kind]([*rows, rows[0]]), kind)


@pytest.mark.parametrize(
    ("kind", "make", "refusal"),
    [
        ("pdf", lambda: sample.pdf(MOST_PAGES + 1), refusals.TooMuchToRead),
        ("docx", lambda: make_docx("<w:p/>" * 300_000), refusals.TooMuchToRead),
        ("docx", lambda: make_doc_shell(characters=MOST_CHARACTERS + 1), refusals.TooMuchToRead),
        ("pdf", lambda: sample.picture("PDF"), refusals.PdfWithoutText),
        ("pdf", lambda: sample.pdf(password="x"), refusals.FileLocked),
        ("image", sample.picture, refusals.PictureNotRead),
        ("docx", lambda: make_docx("<w:p><blip/></w:p>"), refusals.PictureNotRead),
    ],
)
def test_an_unreadable_file_is_refused_with_its_reason(kind, make, refusal):
    with pytest.raises(refusal):
        read_rows(make(), kind)


# -- Excel ------------------------------------------------------------------------------------


def hide_in_xlsx(book, sheet):
    sheet.merge_range(0, 0, 1, 0, "Nhóm")
    sheet.write(1, 0, "bị che")
    sheet.set_row(0, options={"hidden": True})
    sheet.set_column(2, 3, options={"hidden": True})
    old = book.add_worksheet("Cũ")
    old.write(0, 0, "Năm trước")
    old.hide()


def hide_in_xls(book, sheet):
    sheet.write_merge(0, 1, 0, 0, "Nhóm")
    sheet.write(1, 0, "bị che")
    sheet.row(0).hidden = sheet.col(2).hidden = sheet.col(3).hidden = True
    old = book.add_sheet("Cũ")
    old.write(0, 0, "Năm trước")
    old.visibility = 1


@pytest.mark.parametrize(("make", "hide"), [(make_xlsx, hide_in_xlsx), (make_xls, hide_in_xls)])
def test_hidden_rows_columns_and_sheets_are_marked(make, hide):
    rows = read_rows(make([("", "Hội thao", 1, 2, 15), ("", "Kế hoạch", 3, 4, 50)], hide), "xlsx")

    assert [x.cells for x in rows if not x.hidden] == [("Nhóm", "Kế hoạch", "", "", "50")]
    assert [(x.sheet, *x.cells) for x in rows if x.hidden] == [
        ("Bảng", "", "Hội thao", "", "", "15"),
        ("Bảng", "1; 3"),
        ("Bảng", "2; 4"),
        ("Cũ", "Năm trước"),
    ]


@pytest.mark.parametrize(
    ("value", "pattern", "shown"),
    [
        (1.1, "0.00", "1.10"),
        (0.95, "0%", "95%"),
        (95, '0"%"', "95"),
        (0.25, "0.0", "0.25"),
        (1000, "#,##0", "1000"),
        (0.1 + 0.2, "General", "0.3"),
        (date(2026, 2, 1), "d-mmm", "1.2"),
        (date(2026, 1, 2), "m.d", "1.2"),
    ],
)
def test_number_formats(value, pattern, shown):
    new = make_xlsx([], lambda b, x: x.write(0, 0, value, b.add_format({"num_format": pattern})))
    old = make_xls([], lambda _, x: x.write(0, 0, value, xlwt.easyxf(num_format_str=pattern)))

    assert list_cells(read_rows(new, "xlsx") + read_rows(old, "xlsx")) == [(shown,)] * 2


def test_a_broken_defined_name_does_not_make_an_xls_unreadable():
    user_name, defined_name = b"\x5c\x00\x70\x00", b"\x18\x00\x70\x00"  # record type and size
    sound = make_xls(CRITERIA)
    assert user_name in sound

    assert list_cells(read_rows(sound.replace(user_name, defined_name), "xlsx")) == CRITERIA


def test_a_formula_gives_its_saved_result_and_none_is_invented():
    saved = make_xlsx([(60, 40)], lambda _, x: x.write_formula("C1", "=A1+B1", value=100))

    assert list_cells(read_rows(saved, "xlsx")) == [("60", "40", "100")]
    assert read_rows(excel_file(), "xlsx")[-1].cells[-1] == "#N/A"


# -- PDF --------------------------------------------------------------------------------------


@pytest.mark.parametrize("seed", range(5))
def test_rows_are_whole_wherever_the_pages_cut_them(seed):
    rng = Random(seed)  # noqa: S311 - the same tables each time
    words = ["thực hiện", "kế hoạch", "của UBND tỉnh", "năm 2027", "không", "đúng hạn"]
    rows = [HEADINGS] + [
        (f"1.{n}", " ".join(["Có", *rng.choices(words, k=rng.randint(1, 30))]), f"{n},5")
        for n in range(1, 13)
    ]
    page = f'height: {rng.randint(180, 260)}pt, margin: 40pt, header: "Sở Nội vụ"'

    pdf_rows = read_rows(make_pdf(rows, page, "fill: silver,", "Ghi chú cuối."), "pdf")

    assert list_cells(pdf_rows) == [("Sở Nội vụ",), *rows, ("Ghi chú cuối.",)]
    assert {row.table for row in pdf_rows} == {0}


def test_a_row_with_a_label_in_small_letters_is_no_rest_of_the_page_before():
    rows = [HEADINGS, *((f"b.1.{n}", "không báo cáo", "- 0,25") for n in range(20))]

    assert list_cells(read_rows(make_pdf(rows, "height: 200pt"), "pdf")) == rows


def test_a_table_without_borders_is_read_by_its_lines():
    assert list_cells(read_rows(make_pdf(CRITERIA, options="stroke: none,"), "pdf")) == CRITERIA


def test_rows_without_a_border_between_them_are_told_apart():
    stroke = "stroke: (x, y) => (x: 1pt, top: if y in (0, 1, 7) { 1pt }),"

    assert list_cells(read_rows(make_pdf(CRITERIA, options=stroke), "pdf")) == CRITERIA


def test_a_watermark_is_no_part_of_a_cell():
    page = 'height: 250pt, background: rotate(45deg, text(30pt, "DU THAO 2027"))'

    assert list_cells(read_rows(make_pdf(CRITERIA, page), "pdf")) == CRITERIA


@pytest.mark.parametrize("angle", [90, 180, 270])
@pytest.mark.parametrize("is_drawn_turned", [False, True])
def test_a_turned_page_is_read_upright(angle, is_drawn_turned):
    out, writer = BytesIO(), PdfWriter(clone_from=BytesIO(make_pdf(CRITERIA)))
    page = writer.pages[0].rotate(angle)
    if is_drawn_turned:
        page.transfer_rotation_to_content()
    writer.write(out)

    assert list_cells(read_rows(out.getvalue(), "pdf")) == CRITERIA


def test_a_protected_pdf_is_taken_and_its_scanned_page_is_reported():
    out, writer = BytesIO(), PdfWriter(clone_from=BytesIO(make_pdf(CRITERIA)))
    writer.append(BytesIO(sample.picture("PDF")))
    writer.encrypt("", "owner", algorithm="AES-256")
    writer.write(out)

    *rows, scan = read_rows(out.getvalue(), "pdf")

    assert inspect_upload("a.pdf", out.getvalue()).content == out.getvalue()
    assert list_cells(rows) == CRITERIA
    assert (scan.hidden, scan.cells[0][:7]) == (True, "Trang 2")


# -- pasted text ------------------------------------------------------------------------------


@pytest.mark.parametrize("separator", ["\t", " | ", " ", "    "])
def test_pasted_rows_with_any_separator(separator):
    rows = split_rows("BẢNG ĐIỂM NĂM 2027\n\n" + "\n".join(map(separator.join, CRITERIA)))

    assert list_cells(rows) == [("BẢNG ĐIỂM NĂM 2027",), *CRITERIA]
    assert [row.loose for row in rows[:2]] == [True, False]


@pytest.mark.parametrize("pasted", ['"Loại ""A""\n- Tốt\n- Khá"', 'Loại "A"\n- Tốt\n- Khá'])
def test_a_cell_of_several_lines_pasted_from_excel_or_word(pasted):
    rows = split_rows(f"TT\tTên\tĐiểm\nI\tPhần một\n1\t{pasted}\t5")

    assert list_cells(rows)[1:] == [("I", "Phần một"), ("1", 'Loại "A"\n- Tốt\n- Khá', "5")]


def test_pasted_text_in_a_legacy_font_is_recognised_by_its_letters():
    rows = split_rows("Néi dung\t§iÓm\nC«ng t¸c thi ®ua\t5")

    assert list_cells(rows) == [("Nội dung", "Điểm"), ("Công tác thi đua", "5")]


def test_numbers_that_happen_to_end_lines_of_prose_are_no_points():
    text = "1. Báo cáo (60 điểm)\nGửi trước ngày 15\n2. Họp (40 điểm)\nTheo Điều 7"

    assert list_cells(split_rows(text)) == [(line,) for line in text.splitlines()]


def test_a_tab_in_a_quoted_cell_and_ditto_marks_shift_no_column():
    assert split_rows('1\t"a\tb"\t5\n2\tc\t6')[0].cells == ("1", "a b", "5")
    assert [row.cells[2] for row in split_rows('1\t"\t5\n2\t"\t6')] == ["5", "6"]


def test_pasting_loses_no_word():
    rng = Random(2)  # noqa: S311 - the same texts each time
    for _ in range(500):
        gaps = rng.choice([" \n", "  \t\n"])
        words = rng.choices(["1", "2,5", "II.", "a)", "Tên", "việc", "TT", "điểm"], k=20)
        rows = split_rows("".join(word + rng.choice(gaps) for word in words))

        assert sorted(" ".join(cell for x in rows for cell in x.cells).split()) == sorted(words)


# -- Office 97-2003 ---------------------------------------------------------------------------


def test_a_doc_gives_the_rows_of_its_docx(tmp_path):
    need_soffice()
    (tmp_path / "a.docx").write_bytes(word_file())
    convert([tmp_path / "a.docx"], tmp_path, "doc")
    upload = inspect_upload("a.doc", (tmp_path / "a.doc").read_bytes())

    rows = Workers().run(read_rows, upload.content, upload.kind)

    assert list_cells(rows) == list_cells(read_rows(word_file(), "docx"))


def test_without_libreoffice_a_doc_is_to_be_saved_anew(monkeypatch):
    monkeypatch.setattr("shutil.which", lambda _: None)

    with pytest.raises(refusals.OldWordUnreadable):
        read_rows(make_doc_shell(), "docx")


def test_doc_and_xls_are_known_by_their_content():
    files = [inspect_upload("a.pdf", content) for content in (make_doc_shell(), make_xls(CRITERIA))]

    assert [(file.name, file.kind) for file in files] == [
        ("a.doc", "docx"),
        ("a.xls", "xlsx"),
    ]


def make_macro_sheet():
    name = b"\x04\x01" + "Bảng".encode("utf-16-le")
    return make_xls([]).replace(b"\x00" + name, b"\x01" + name)


@pytest.mark.parametrize(
    ("make", "refusal"),
    [
        (lambda: rename_stream(make_xls([]), "Macros"), refusals.HasMacros),
        (lambda: rename_stream(make_xls([]), "_VBA_PROJECT_CUR"), refusals.HasMacros),
        (make_macro_sheet, refusals.HasMacros),
        (lambda: make_doc_shell(flags=0x100), refusals.FileLocked),
        (lambda: make_xls([], lambda book, _: book.add_sheet("_thidua")), refusals.FileToSaveAs),
    ],
)
def test_macros_passwords_and_our_own_workbook_are_refused_in_old_files(make, refusal):
    with pytest.raises(refusal):
        inspect_upload("a.xls", make())
