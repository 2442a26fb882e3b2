"""A table with further columns gives her points or none, however programs and chats carry it."""

from decimal import Decimal
from random import Random

import pytest

from handlers.documents.readers.rows import read_rows
from handlers.scoring.sheets.importing.pasting.column import read_pasted_column
from handlers.scoring.sheets.importing.pasting.recognition import is_column, is_table
from models.criteria.rules.table import read_table
from models.scoring.refusals import (
    ColumnDoesNotFit,
    ColumnOutOfPlace,
    ColumnTotalDiffers,
    NotOwnColumn,
)
from tests.criteria.reading_helpers import read_tables
from tests.criteria.rules.own_rows import write_document
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.scoring.sheets.carrying_helpers import (
    DRAWINGS,
    PROGRAMS,
    TABS,
    copy_own_column,
    copy_table,
    draw_table,
    send_through,
)
from tests.scoring.sheets.pasting_helpers import (
    SHORT_CRITERIA,
    SHORT_POINTS,
    SHORT_TABLE,
    cut_at,
    list_points,
    read_pieces,
)

TABLE = read_table(Owner(SHORT_CRITERIA).data)
BONUSES = "III | Điểm thưởng | 9\n1 | Có sáng kiến cấp tỉnh | 5\n2 | Có mô hình mới | 4"
WITH_BONUSES = read_table(Owner(f"{SHORT_CRITERIA}\n{BONUSES}").data)
with_each_tab = pytest.mark.parametrize("tab", ["\t", "  "])


@pytest.mark.in_ci
@pytest.mark.parametrize("program", PROGRAMS)
@pytest.mark.parametrize("chat", TABS)
@pytest.mark.parametrize("seed", range(12))
def test_a_drawn_table_gives_her_points_or_asks_for_her_column(program, chat, seed):
    rng = Random(seed)  # noqa: S311 - test data
    drawn = draw_table(rng)
    text = send_through(copy_table(drawn, program, rng), chat)

    pasted = read_pieces([text], drawn.table)
    read = list_points(pasted.filled)
    lost = set(drawn.points).difference(read, pasted.rest_codes, pasted.blank_codes)
    is_whole = read == drawn.points
    asks_for_column = bool(lost) or not read
    keeps_cells = program != "LibreOffice" and TABS[chat] != " "
    column = send_through(copy_own_column(drawn), chat)

    assert is_table(text, drawn.table)
    assert read.items() <= drawn.points.items()
    assert asks_for_column == (not is_whole)
    assert not (keeps_cells and asks_for_column)
    assert is_column(column, drawn.table)
    assert list_points(read_pasted_column(column, drawn.table)) == drawn.points


@pytest.mark.in_ci
@pytest.mark.parametrize("drawing", ["stray spaces", "no headings", "other headings"])
@pytest.mark.parametrize("program", PROGRAMS)
@pytest.mark.parametrize("chat", TABS)
@pytest.mark.parametrize("seed", range(8))
def test_an_untidy_table_gives_her_points_or_asks_for_her_column(drawing, program, chat, seed):
    rng = Random(f"{seed}{program}{chat}")  # noqa: S311 - test data
    drawn = DRAWINGS[drawing](rng)
    text = send_through(copy_table(drawn, program, rng), chat)

    pasted = read_pieces([text], drawn.table)
    read = list_points(pasted.filled)
    lost = set(drawn.points).difference(read, pasted.rest_codes, pasted.blank_codes)
    is_whole = bool(read) and read == drawn.points
    asks_for_column = bool(lost) or not read

    assert read.items() <= drawn.points.items()
    assert asks_for_column == (not is_whole)
    assert not pasted.filled.rivals


@pytest.mark.parametrize("seed", range(8))
def test_a_drawn_table_that_telegram_cuts_at_a_line_gives_her_points(seed):
    rng = Random(seed)  # noqa: S311 - test data
    drawn = draw_table(rng)
    text = send_through(copy_table(drawn, "Word", rng), "Telegram's client")
    pieces = cut_at(text, [text.index("\n", len(text) // 2)])

    assert list_points(read_pieces(pieces, drawn.table).filled) == drawn.points


WORD_FORMATS = {
    "empty paragraph": ("đúng hạn\t", "đúng hạn\n\t"),
    "empty paragraph above a figure": ("\t30\t27\nII", "\t\n30\t\n27\nII"),
    "bullets": ("năm\t", "năm\n-\tCó kế hoạch quý\n-\tCó báo cáo năm\t"),
    "one bullet": ("năm\t", "năm\n•\tCó kế hoạch quý\t"),
    "letters": ("năm\t", "năm\na)\tCó kế hoạch quý\nb)\tCó báo cáo năm\t"),
    "bullet before a name": ("\tHoạt động", "\t-\tHoạt động"),
    "automatic numbers": ("\n1\t", "\n1.\t\t"),
}


@with_each_tab
@pytest.mark.parametrize(("plain", "formatted"), WORD_FORMATS.values(), ids=WORD_FORMATS)
def test_words_formatting_loses_no_row(tab, plain, formatted):
    text = SHORT_TABLE.replace(plain, formatted).replace("\t", tab)
    rows = read_rows(text.encode(), "message")

    assert plain in SHORT_TABLE
    assert list_points(read_pieces([text], TABLE).filled) == SHORT_POINTS
    assert [row.cells[2:] for row in rows] == [
        tuple(line.split("\t")[2:]) for line in SHORT_TABLE.splitlines()
    ]


@with_each_tab
def test_a_cell_with_a_dash_and_a_row_with_a_bullet_stay_as_they_are(tab):
    cells = [
        ("TT", "Nội dung", "Điểm", "Điểm trừ", "Ghi chú"),
        ("1", "Kế hoạch năm", "40", "-", "Đã xong"),
        ("2", "Hồ sơ"),
        ("-", "Đúng hạn", "20", "-", "Đã xong"),
        ("-", "Đầy đủ", "10", "2", ""),
    ]
    text = "\n".join(map(tab.join, cells))

    assert [row.cells for row in read_rows(text.encode(), "message")] == cells


def test_rows_whose_empty_ends_are_trimmed_are_not_joined():
    cells = [
        ("TT", "Nội dung", "Điểm chuẩn", "Điểm tự chấm", "Ghi chú"),
        ("1", "Phong trào", "60"),
        ("-", "Có kế hoạch", "35"),
        ("-", "Có tổng kết", "25"),
        ("2", "Báo cáo", "40"),
        ("", "Tổng cộng", "100"),
    ]
    text = "\n".join(map("\t".join, cells))

    assert [row.cells for row in read_rows(text.encode(), "txt")] == cells


@pytest.mark.parametrize(
    "text",
    [
        SHORT_CRITERIA.replace(" | ", "  "),
        SHORT_CRITERIA.replace(" | ", "  ").replace("kế hoạch", "kế  hoạch"),
        SHORT_CRITERIA.replace(" | ", "  ").replace("năm  40", "năm 40"),
        SHORT_CRITERIA.replace(" | ", " ").replace("kế hoạch", "kế  hoạch"),
    ],
    ids=["pairs", "pair in a name", "typed", "single spaces"],
)
def test_the_heads_criteria_read_the_same_with_pairs_of_spaces(text):
    (with_tabs,) = read_tables(SHORT_CRITERIA.replace(" | ", "\t").encode(), "message")
    (read,) = read_tables(text.encode(), "message")

    assert write_document(read) == write_document(with_tabs)


@pytest.mark.in_ci
@pytest.mark.parametrize("separator", ["\t", "  ", " ", "\n"])
@pytest.mark.parametrize("table", [TABLE, WITH_BONUSES], ids=["plain", "with bonuses"])
def test_deductions_alone_are_no_self_scores_but_her_points_alone_are(separator, table):
    _, *rows = (line.split("\t") for line in SHORT_TABLE.splitlines())
    headings = ("TT", "Nội dung", "Điểm chuẩn", "Điểm thưởng", "Điểm trừ", "Điểm tự chấm")
    deducted = [(*row[:3], "", str(int(row[2]) - int(row[3])), "") for row in rows]
    scored = [(*row[:3], "", "", row[3]) for row in rows]

    def read(rows):
        text = "\n".join(map(separator.join, (headings, *rows)))
        return list_points(read_pieces([text], table).filled)

    assert read(deducted) == {}
    assert read(scored) == SHORT_POINTS


def test_a_row_whose_figures_could_stand_in_two_ways_gives_none():
    rows = [
        ("TT", "Nội dung", "Điểm chuẩn", "Cách chấm", "Tự chấm", "Ghi chú"),
        ("1", "Hoàn thành kế hoạch năm", "40", "Theo báo cáo", "36", "Đã xong"),
        ("2", "Giải quyết hồ sơ đúng hạn", "30", "Theo Điều  5  của quy chế", "27", "Đã xong"),
        ("1", "Sinh hoạt chi bộ đều đặn", "10", "Theo báo cáo", "9", "Họp 2  buổi"),
        ("2", "Hoạt động công đoàn cơ sở", "10", "Theo báo cáo", "8", ""),
    ]

    pasted = read_pieces(["\n".join(map("  ".join, rows))], TABLE)

    assert list_points(pasted.filled) == {"I.1": 36, "II.1": 9, "II.2": 8}


def write_with_deductions(change, *, count=7):
    """Write the table as Telegram carries it, with a cell changed: (row, column, text)."""
    _, *lines = (line.split("\t") for line in SHORT_TABLE.splitlines())
    rows = [["TT", "Nội dung", "Điểm chuẩn", "Điểm trừ", "Điểm tự chấm", "Ghi chú"]]
    rows += ([*x[:3], str(int(x[2]) - int(x[3]) or ""), x[3], ""] for x in lines[:count])
    at, column, text = change
    rows[at][column] = text.format(rows[at][column])
    return "\n".join(map("  ".join, rows)).strip()


@pytest.mark.in_ci
@pytest.mark.parametrize("change", [(7, 1, "{}  "), (3, 1, "{}  "), (3, 2, "{}  "), (7, 0, "  {}")])
def test_two_stray_spaces_shift_no_figure(change):
    assert list_points(read_pieces([write_with_deductions(change)], TABLE).filled) == SHORT_POINTS


@pytest.mark.in_ci
@pytest.mark.parametrize("change", [(7, 2, "{}  "), (7, 2, "12")], ids=["shifted", "other maximum"])
def test_a_last_row_whose_columns_are_in_doubt_is_asked_for(change):
    pasted = read_pieces([write_with_deductions(change)], TABLE)

    assert list(pasted.filled.answers) == ["I.1", "I.2", "II.1", "II.2"]
    assert "II.3" not in (*pasted.rest_codes, *pasted.blank_codes)


@with_each_tab
@pytest.mark.parametrize("note", ["", "Đã xong"])
def test_an_empty_paragraph_below_each_figure_loses_no_row(tab, note):
    rows = [[*line.split("\t"), note] for line in SHORT_TABLE.splitlines()]
    rows[0][-1] = "Ghi chú"
    rows[2][2:4] = ["40\n", "36\n"]

    assert list_points(read_pieces(["\n".join(map(tab.join, rows))], TABLE).filled) == SHORT_POINTS


@pytest.mark.in_ci
@pytest.mark.parametrize("separator", ["\t", "  ", " ", "\n"])
@pytest.mark.parametrize(("heading", "is_read"), [("Điểm tự chấm", True), ("Điểm", False)])
def test_low_figures_count_only_below_a_heading_that_calls_them_hers(separator, heading, is_read):
    _, *lines = (line.split("\t") for line in SHORT_TABLE.splitlines())
    rows = [(*line[:3], "4") for line in lines if line[0].isdecimal()]
    text = "\n".join(map(separator.join, [("TT", "Nội dung", "Điểm chuẩn", heading), *rows]))

    pasted = read_pieces([text], TABLE)

    assert list_points(pasted.filled) == (dict.fromkeys(SHORT_POINTS, 4) if is_read else {})
    assert pasted.is_doubtful is not is_read


def test_one_long_cell_is_read():
    text = SHORT_TABLE.replace("\nII\t", f"\n\t{'rất dài ' * 13_500}\t\t\nII\t")

    assert list_points(read_pieces([text], TABLE).filled) == SHORT_POINTS


@pytest.mark.parametrize("separator", ["\t", "  ", " "])
def test_a_long_run_of_figures_gives_its_item_no_points(separator):
    text = SHORT_TABLE.replace("\t36", "\t" + "1 " * 54_000, 1).replace("\t", separator)

    points = list_points(read_pieces([text], TABLE).filled)

    assert points == {code: value for code, value in SHORT_POINTS.items() if code != "I.1"}


# -- her column alone -----------------------------------------------------------------------------


def read_lines(*lines, table=TABLE):
    text = "\n".join(map(str, lines))
    assert is_column(text, table)
    return list(list_points(read_pasted_column(text, table)).values())


@pytest.mark.parametrize("dash", ["-", " –   "])
def test_a_dash_is_zero(dash):
    assert read_lines(36, 27, 10, dash, 9) == [36, 27, 10, 0, 9]


@pytest.mark.parametrize(
    "above", ["Em gửi điểm ạ", "Chào anh,\nem gửi điểm năm 2026\n\nĐiểm tự chấm", "Our points:"]
)
def test_a_greeting_may_stand_above(above):
    assert read_lines(above, 36, 27, 10, 8, 9) == [36, 27, 10, 8, 9]


@pytest.mark.in_ci
@pytest.mark.parametrize(
    "above",
    [
        *("Điểm trừ", "Em gửi ạ\nĐiểm\nchuẩn", "Cụm chấm", "STT", "Em gửi ạ\nKết quả"),
        *("Deductions", "Số điểm bị mất", "Tự chấm năm trước", "Điểm năm 2019"),
    ],
)
def test_the_heading_of_another_column_is_no_greeting(above):
    with pytest.raises(NotOwnColumn):
        read_lines(above, 4, 3, 0, 2, 1)


def test_a_lone_column_is_read_however_low():
    assert read_lines(4, 3, 0, 2, 1) == [4, 3, 0, 2, 1]


def test_thanks_may_stand_below_unless_they_name_another_column():
    assert read_lines(36, 27, 10, 8, 9, "", "Em cảm ơn anh!") == [36, 27, 10, 8, 9]
    with pytest.raises(NotOwnColumn):
        read_lines(4, 3, 0, 2, 1, "Đây là điểm trừ ạ")


def test_a_row_with_a_line_for_each_cell_is_no_column():
    table = read_table(
        Owner("TT | Nội dung | Điểm\n1 | Kế hoạch năm | 60\n2 | Báo cáo đúng hạn | 60").data
    )

    assert is_column("Em gửi ạ\n60\n55", table)
    assert not is_column("Kế hoạch năm\n60\n55", table)


def test_empty_lines_keep_their_places_if_one_reading_fits():
    filled = read_pasted_column("36\n27\n10\n8\n9\n\n2\n92", WITH_BONUSES)

    assert list_points(filled) == SHORT_POINTS | {"III.2": 2}
    assert read_lines(63, 36, 27, 19, 10, "", 9, 82) == [36, 27, 10, 9]


@pytest.mark.in_ci
def test_empty_lines_place_nothing_if_an_outer_one_may_have_been_stripped():
    with pytest.raises((ColumnDoesNotFit, ColumnOutOfPlace)):
        read_pasted_column("4\n4\n4\n\n4\n4", WITH_BONUSES)


def test_a_wrong_total_is_named():
    with pytest.raises(ColumnTotalDiffers) as refusal:
        read_lines(36, 27, 10, 8, 9, 91)

    assert (refusal.value.written, refusal.value.added) == (91, Decimal(90))
