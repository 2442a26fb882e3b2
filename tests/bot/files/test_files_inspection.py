"""What a file is, is told by its bytes."""

import hashlib
import io
import zipfile
from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st
from PIL import Image

from bot.files import inspection
from bot.files.inspection import NAME_LIMIT, inspect_upload, make_safe_name
from bot.files.pictures import fits_photo
from models.shared.refusals import (
    FileDamaged,
    FileEmpty,
    FileKindUnknown,
    FileLocked,
    FileToSaveAs,
    HasMacros,
    ImageTooLarge,
    PdfEmpty,
    Refusal,
    ZipBomb,
)
from tests.documents import sample_files as sample


@pytest.mark.parametrize(
    ("content", "kind", "name"),
    [
        (sample.pdf(), "pdf", "a.pdf"),
        (b"\r\n\n" + sample.pdf(), "pdf", "a.pdf"),
        (sample.pdf(password="mật khẩu"), "pdf", "a.pdf"),
        (sample.docx(), "docx", "a.docx"),
        (sample.xlsx(), "xlsx", "a.xlsx"),
        (sample.picture("JPEG"), "image", "a.jpg"),
        (sample.picture("PNG"), "image", "a.png"),
        (sample.picture("WEBP"), "image", "a.jpg"),
        (sample.picture("GIF"), "image", "a.png"),
    ],
)
def test_the_content_says_what_it_is_and_the_name_follows(content, kind, name):
    upload = inspect_upload("a.exe", content, "kèm theo")

    assert (upload.kind, upload.name, upload.caption) == (kind, name, "kèm theo")
    assert upload.size == len(upload.content)
    assert upload.sha256 == hashlib.sha256(upload.content).hexdigest()


@pytest.mark.parametrize("content", [sample.pdf(), sample.docx(), sample.xlsx()])
def test_documents_are_kept_byte_by_byte(content):
    assert inspect_upload("a", content).content == content


OLD = bytes.fromhex("d0cf11e0a1b11ae1") + bytes(500)


@pytest.mark.parametrize(
    ("content", "found"),
    [
        (sample.EXE, ".exe"),
        (b"Rar!\x1a\x07\x01\x00" + bytes(99), ".rar"),
        (bytes.fromhex("d0cf11e0a1b11ae1") + bytes(999), ".doc"),
        (b"<!doctype html><html></html>", ".html"),
        (sample.package(sample.SLIDES), ".pptx"),
        (sample.package("text/plain"), ".zip"),
        ("Kính gửi các đồng chí".encode(), ""),
        (b"\0", ""),
    ],
)
def test_a_false_pdf_is_refused_with_its_real_type(content, found):
    with pytest.raises(FileKindUnknown) as refusal:
        inspect_upload("báo cáo.pdf", content)

    assert refusal.value.found == found


OPEN = b"PK\x03\x04" + bytes(26) + b"mimetypeapplication/vnd.oasis.opendocument."


@pytest.mark.parametrize(
    ("content", "found", "wanted"),
    [
        (OLD + "Workbook".encode("utf-16-le") + bytes(99), ".xls", ".xlsx"),
        (OLD + "WordDocument".encode("utf-16-le") + bytes(99), ".doc", ".docx"),
        (OPEN + b"spreadsheet", ".ods", ".xlsx"),
        (OPEN + b"text", ".odt", ".docx"),
    ],
)
def test_an_old_format_is_refused_with_the_format_to_save_as(content, found, wanted):
    with pytest.raises(FileToSaveAs) as refusal:
        inspect_upload("bang.xlsx", content)

    assert (refusal.value.found, refusal.value.wanted) == (found, wanted)


def test_a_workbook_with_a_password_is_named():
    with pytest.raises(FileLocked):
        inspect_upload("bang.xlsx", OLD + "EncryptedPackage".encode("utf-16-le") + bytes(99))


def test_an_empty_file_is_refused():
    with pytest.raises(FileEmpty):
        inspect_upload("a.pdf", b"")


def test_a_pdf_without_a_page_is_refused_even_after_one_with_a_password():
    assert inspect_upload("a.pdf", sample.pdf(password="x")).kind == "pdf"
    with pytest.raises(PdfEmpty):
        inspect_upload("a.pdf", sample.pdf(pages=0))


@pytest.mark.parametrize(
    "content",
    [
        b"%PDF-1.4\n",
        sample.pdf()[:200],
        sample.docx()[:100],
        sample.picture("JPEG")[:300],
        sample.picture("PNG")[:60],
        sample.photo_from_a_phone()[:20],
    ],
)
def test_a_truncated_file_is_refused_as_damaged(content):
    with pytest.raises(FileDamaged):
        inspect_upload("a.pdf", content)


@pytest.mark.parametrize("end", range(1, 400, 13))
@pytest.mark.parametrize(
    "content", [sample.pdf(), sample.docx(), sample.picture(), sample.picture("WEBP")]
)
def test_however_a_file_is_cut_it_is_taken_or_refused(content, end):
    with suppress(FileDamaged, FileKindUnknown, PdfEmpty):
        assert inspect_upload("a", content[:-end] or b"%PDF-").content


@given(st.sampled_from([b"%PDF-1.7", b"PK\x03\x04", b"\xff\xd8\xff\xe0", b"GIF89a"]), st.binary())
def test_noise_behind_a_known_beginning_is_refused(start, noise):
    with pytest.raises(Refusal):
        inspect_upload("a", start + noise)


# -- archives ---------------------------------------------------------------------------------


def test_a_document_out_of_proportion_is_refused_before_it_is_unpacked(monkeypatch):
    content = sample.bomb()
    monkeypatch.setattr(inspection, "_check_parts", None)

    assert len(content) < 100_000

    with pytest.raises(ZipBomb):
        inspect_upload("a.docx", content)


def test_a_small_workbook_of_many_equal_rows_is_taken():
    content = sample.package(sample.EXCEL, [("xl/sheet.xml", b"<row/>" * 1_000_000)])

    assert inspect_upload("a.xlsx", content).kind == "xlsx"


def test_a_document_of_too_many_parts_is_refused():
    parts = [(f"{number}.xml", "") for number in range(5001)]
    with pytest.raises(ZipBomb):
        inspect_upload("a.docx", sample.package(sample.WORD, parts))


def test_a_document_larger_than_its_directory_says_is_not_believed(monkeypatch):
    with pytest.raises(FileDamaged):
        inspect_upload("a.docx", sample.lying_bomb())


def test_unpacking_stops_at_the_limit_whatever_the_directory_says(monkeypatch):
    monkeypatch.setattr(inspection, "UNPACKED_LIMIT", 2 * 2**20)
    monkeypatch.setattr(inspection, "_check_directory", lambda _content: None)

    with pytest.raises(ZipBomb):
        inspect_upload("a.docx", sample.bomb())


def test_xml_that_grows_while_being_read_is_refused():
    laughs = '<!DOCTYPE x [<!ENTITY a "ha"><!ENTITY b "&a;&a;">]><x>&b;</x>'
    for encoding in ("utf-8", "utf-16"):
        with pytest.raises(ZipBomb):
            inspect_upload(
                "a.xlsx", sample.package(sample.EXCEL, [("xl/s.xml", laughs.encode(encoding))])
            )


@pytest.mark.parametrize(
    "content",
    [
        sample.package(sample.WORD, [("word/vbaProject.bin", "x")]),
        sample.package(sample.EXCEL, [("xl/VBAPROJECT.BIN", "x")]),
        sample.package(sample.EXCEL, [("xl/macrosheets/sheet1.xml", "<x/>")]),
        sample.package(sample.MACROS),
    ],
)
def test_documents_with_code_in_them_are_refused(content):
    with pytest.raises(HasMacros):
        inspect_upload("a.docx", content)


def test_a_locked_archive_is_refused():
    content = bytearray(sample.docx())
    for mark in (b"PK\x03\x04", b"PK\x01\x02"):
        place = content.index(mark) + (6 if mark == b"PK\x03\x04" else 8)
        content[place] |= 1  # encrypted

    with pytest.raises(FileDamaged):
        inspect_upload("a.docx", bytes(content))


def test_an_archive_in_an_unknown_compression_is_refused():
    content = sample.package(sample.WORD, compression=zipfile.ZIP_STORED)
    content = bytearray(content)
    for mark, offset in ((b"PK\x03\x04", 8), (b"PK\x01\x02", 10)):
        content[content.index(mark) + offset] = 99

    with pytest.raises(FileDamaged):
        inspect_upload("a.docx", bytes(content))


# -- pictures ---------------------------------------------------------------------------------


def seen(upload):
    return Image.open(io.BytesIO(upload.content))


def test_a_photo_loses_where_and_by_what_it_was_taken():
    content = sample.photo_from_a_phone()
    image = seen(inspect_upload("a.jpg", content))

    assert b"TelephoneMaker" in content
    assert dict(Image.open(io.BytesIO(content)).getexif().get_ifd(sample.GPS))
    assert not dict(image.getexif())
    assert not {"comment", "exif", "xmp", "icc_profile"} & image.info.keys()
    assert b"secret comment" not in inspect_upload("a.jpg", content).content


def test_a_photo_stands_upright():
    image = seen(inspect_upload("a.jpg", sample.photo_from_a_phone(turned=6)))

    assert image.size == (40, 60)
    assert image.getpixel((20, 5))[0] > 200  # the red half is on top now
    assert image.getpixel((20, 55))[0] < 50


@pytest.mark.parametrize("sides", [(40_000, 40_000), (6001, 6000), (65_535, 1001)])
def test_too_many_pixels_are_refused_by_the_header_alone(sides):
    with pytest.raises(ImageTooLarge) as refusal:
        inspect_upload("a.png", sample.png_header(*sides))

    assert refusal.value.limit == 36


def test_large_pictures_are_kept_smaller():
    image = seen(inspect_upload("a.png", sample.picture("PNG", (5000, 1250), "L")))

    assert image.size == (4096, 1024)


def test_a_photo_of_64_megapixels_is_taken_and_never_decoded_at_full_size(monkeypatch):
    decoded, thumbnail = [], Image.Image.thumbnail

    def watched(self, *size):
        decoded.append(self.size)
        thumbnail(self, *size)

    monkeypatch.setattr(Image.Image, "thumbnail", watched)
    image = seen(inspect_upload("a.jpg", sample.picture("JPEG", (9248, 6936), "L")))

    assert image.size == (4096, 3072)
    assert decoded == [(4624, 3468)]


def test_transparent_pixels_become_white():
    out = io.BytesIO()
    Image.new("RGBA", (4, 4), (0, 0, 0, 0)).save(out, "PNG")

    assert seen(inspect_upload("a.png", out.getvalue())).getpixel((1, 1)) == (255, 255, 255)


def test_of_a_moving_picture_the_first_one_is_kept():
    out = io.BytesIO()
    frames = [Image.new("RGB", (8, 8), color) for color in ("red", "blue")]
    frames[0].save(out, "GIF", save_all=True, append_images=frames[1:])
    image = seen(inspect_upload("a.gif", out.getvalue()))

    assert getattr(image, "n_frames", 1) == 1
    assert image.getpixel((1, 1))[0] > 200


@pytest.mark.parametrize("mode", ["1", "L", "CMYK"])
def test_pictures_in_other_colours_are_taken(mode):
    kind = "PNG" if mode == "1" else "JPEG"
    out = io.BytesIO()
    Image.new(mode, (20, 20)).save(out, kind)

    assert seen(inspect_upload("a", out.getvalue())).mode in {"L", "RGB"}


def test_the_same_picture_is_the_same_file_again():
    content = sample.photo_from_a_phone()

    assert inspect_upload("a.jpg", content).sha256 == inspect_upload("b.jpg", content).sha256


def test_fits_photo_applies_telegrams_limits():
    assert fits_photo(sample.picture("PNG"))
    assert not fits_photo(sample.picture("PNG", (9000, 1100), "1"))
    assert not fits_photo(sample.picture("PNG", (2100, 100)))
    assert not fits_photo(sample.pdf())
    assert not fits_photo(sample.picture("PNG") + bytes(10 * 2**20))


# -- names ------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("name", "safe"),
    [
        ("../../etc/passwd", "passwd.pdf"),
        ("C:\\Users\\an\\Báo cáo.PDF", "Báo cáo.pdf"),
        ("..", "tep.pdf"),
        ("", "tep.pdf"),
        ("a\u202efdp.exe", "afdp.pdf"),
        ("a\x00\n\tb.pdf", "ab.pdf"),
        ("Bie\u0302n ba\u0309n.docx", "Biên bản.pdf"),
        ("a" * 300 + ".pdf", "a" * 96 + ".pdf"),
        ("QĐ 123.2026.UBND.pdf", "QĐ 123.2026.UBND.pdf"),
        (".htaccess", "htaccess.pdf"),
        ("\u200b.pdf", "pdf.pdf"),
    ],
)
def test_names_are_made_harmless(name, safe):
    assert make_safe_name(name, ".pdf") == safe


@given(st.text())
def test_no_name_leads_out_of_its_folder_or_hides_anything(name):
    safe = make_safe_name(name, ".docx")

    assert len(safe) <= NAME_LIMIT
    assert safe.endswith(".docx")
    assert safe.isprintable()
    assert not set("/\\") & set(safe)
    assert safe == make_safe_name(safe, ".docx")
