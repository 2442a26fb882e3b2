"""A criteria table in CSV is read like a pasted one, and only where a table is expected."""

import csv
import io
import re
import unicodedata
from datetime import date
from random import Random

import pytest

from bot.files.criteria_conversion import convert_own_table
from bot.files.import_export import find_own_kind
from bot.files.inspection import inspect_with_text
from bot.system.refusals import UnsettledError
from handlers.documents.readers.rows import read_rows
from handlers.toolkit.i18n import translator
from models.criteria.refusals import TooManyCriteria
from models.shared.refusals import FileKindUnknown, LettersGarbled
from tests.criteria.reading_helpers import read_tables
from tests.documents.text_files_helpers import encode_windows_1258

TABLE = [
    ("TT", "Nội dung", "Điểm tối đa"),
    ("1", "Thu, chi; quyết toán", "62,5"),
    ("2", 'Phong trào "Dân vận"\nở cơ sở', "37,5"),
    ("", "Tổng", "100"),
]


def write_csv(separator, rows=TABLE):
    out = io.StringIO()
    csv.writer(out, delimiter=separator).writerows(rows)
    return out.getvalue()


@pytest.mark.parametrize("separator", ",;\t")
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_usual_separators_and_encodings_give_the_same_cells(separator, encoding):
    content = write_csv(separator).encode(encoding)
    kind = inspect_with_text("bang.csv", content).kind

    assert kind == find_own_kind(content, ".csv")
    assert [row.cells for row in read_rows(content, kind)] == TABLE


def test_ansi_is_read_only_if_it_has_kept_the_vietnamese_letters():
    text = "TT,Tên,Điê\u0309m\n1,Thu,60\n2,Chi,40\n"
    composed = unicodedata.normalize("NFC", text)

    assert read_rows(text.encode("cp1258"), "txt")[0].cells == ("TT", "Tên", "Điểm")
    with pytest.raises(LettersGarbled):
        read_rows(composed.encode("cp1252", "replace"), "txt")


def test_a_decimal_comma_divides_no_cells():
    rows = read_rows("1 Thu ngân sách 62,5\n2 Chi 20,5\n3 Quyết toán 17,5".encode(), "txt")

    assert [row.cells[-1] for row in rows] == ["62,5", "20,5", "17,5"]


@pytest.mark.parametrize(("name", "content"), [("a.csv", b"MZ\x90\0\3\0"), ("a.sh", b"a,1\nb,2")])
def test_only_text_under_the_name_of_a_text_is_taken(name, content):
    with pytest.raises(FileKindUnknown):
        inspect_with_text(name, content)


def test_english_ansi_is_read_unless_it_has_lost_letters():
    text = "Criterion,Points\nCafé – “clean”,60\nReports,40\n"

    assert read_rows(text.encode("cp1252"), "txt")[1].cells == ("Café – “clean”", "60")
    with pytest.raises(LettersGarbled):
        read_rows(f"{text}Hà Nội,5".encode("cp1252", "replace"), "txt")


@pytest.mark.parametrize(
    ("content", "cell"),
    [
        ("Criterion,Points\nLý Son,60\nReports,40".encode("cp1252"), "Lý Son"),
        (encode_windows_1258("Criterion,Points\nHà Nội,60\nReports,40"), "Hà Nội"),
        ("Néi dung,§iÓm\nThu ng©n s¸ch,60\nB¸o c¸o,40".encode("cp1252"), "Thu ngân sách"),
        ("Noäi dung,Ñieåm\nThu ngaân saùch,60\nBaùo caùo,40".encode("cp1252"), "Thu ngân sách"),
    ],
    ids=["Western", "Windows-1258", "TCVN3", "VNI"],
)
def test_each_kind_of_ansi_keeps_its_own_letters(content, cell):
    assert read_rows(content, "txt")[1].cells == (cell, "60")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16", "cp1258"])
def test_yaml_under_the_name_of_a_text_is_no_table(encoding):
    assert find_own_kind("title_vi: Thi đua".encode(encoding), ".txt") == ""


def test_spaces_after_the_commas_tell_them_from_a_decimal_comma():
    rows = read_rows('TT, Nội dung, Điểm\n1, "Thu, chi", 62,5\n2, Quý 4, 37,5'.encode(), "txt")

    assert [row.cells for row in rows[1:]] == [("1", "Thu, chi", "62,5"), ("2", "Quý 4", "37,5")]


@pytest.mark.parametrize("separator", [",", ", "])
@pytest.mark.parametrize("width", [3, 4])
def test_a_typed_comma_is_text(separator, width):
    rng = Random(1)  # noqa: S311 - the same tables each time
    phrases = ["Báo cáo quý I", "xã hội", "6 tháng đầu năm", "Nhà nước", "Nghị quyết 57", "plans"]

    def draw_text():
        return ", ".join(rng.sample(phrases, rng.randint(1, 3)))

    for _ in range(30):
        body = [(str(number), draw_text(), "25", draw_text()) for number in range(1, 5)]
        table = [row[:width] for row in [("TT", "Nội dung", "Điểm", "Ghi chú"), *body]]
        text = "\n".join(map(separator.join, table))

        assert [row.cells for row in read_rows(text.encode(), "txt")] == table


def test_a_row_that_fits_its_headings_keeps_its_cells():
    text = "TT, Nội dung, Điểm, Tự chấm\n1, Thu, 60, 55\n2, Chi, 40, 40\n3, Nợ, không giao, 0"

    assert read_rows(text.encode(), "txt")[-1].cells == ("3", "Nợ", "không giao", "0")


@pytest.mark.parametrize("label", ["TỔNG", "Total"])
def test_a_total_in_the_column_of_codes_is_compared_with_the_sum(label):
    text = "Mã,Nội dung,Điểm tối đa\nK1.1,Thu ngân sách,50\nK1.2,Giải ngân,30\nK2.1,Số hóa,21\n"
    content = f"{text}{label},KẾT QUẢ CẢ NĂM,100".encode()

    with pytest.raises(UnsettledError) as refusal:
        convert_own_table(
            content,
            "txt",
            translator("en"),
            date(2026, 11, 9),
            {},
            None,
            file_name="",
            default_year=None,
            closing=None,
        )

    (question,) = refusal.value.lines
    assert re.findall("[0-9]+", question) == ["100", "101"]


def test_too_many_rows_are_refused_by_naming_the_limit():
    lines = ["No,Criterion,Points", *(f"{number},Task done,1" for number in range(1, 1202))]

    with pytest.raises(TooManyCriteria) as refusal:
        read_tables("\n".join(lines).encode(), "txt")

    assert "at most 1200 rows" in refusal.value.describe(translator("en"))
    assert len(read_tables("\n".join(lines[:-1]).encode(), "txt")[0].lines) == 1200
