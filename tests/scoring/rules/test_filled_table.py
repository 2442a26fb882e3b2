"""Reading the self-score column of a cluster's own table."""

from decimal import Decimal
from itertools import permutations
from random import Random
from unicodedata import normalize

import pytest

from handlers.documents.readers.rows import read_rows
from handlers.scoring.sheets.on_behalf.proxy_draft import split_typed_points
from handlers.toolkit.i18n import choose_translator
from models.criteria.rules.answers import Answer
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.structure.tables import FileRow
from models.scoring.refusals import NoSelfScores, NotTypedPoints
from models.scoring.rules.file_owner import read_heading
from models.scoring.rules.filled_table import fill_with_totals, read_self_scores
from models.scoring.rules.score_column import SKIP, list_columns, scan_rows
from models.scoring.rules.totals_only import WHOLE
from tests.criteria.drawn_tables import draw_table
from tests.criteria.own_tables import HEADINGS, ROWS
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.documents.office_files import make_xlsx
from tests.scoring.sheets.filled_tables import fill, own_document

TABLE = read_table(own_document())


def read(rows, table=TABLE):
    return read_self_scores([FileRow(tuple(cells)) for cells in (*HEADINGS, *rows)], table)


def test_points_are_read_and_no_result_is_made_up_for_them():
    filled_table = read(fill())

    assert filled_table.answers["I.1"] == Answer(points=Decimal(20))
    assert filled_table.answers["I.2.1"] == Answer(Decimal("11.5"))
    assert filled_table.totals == {WHOLE: 86, "I": 39, "II": 19, "III": 28}
    assert (len(filled_table.answers), filled_table.unmatched, filled_table.refused) == (8, [], [])


def test_the_column_may_have_the_heading_that_english_screens_name():
    rows = [("No", "Criterion", "Points", "Self-score"), *(row[:3] + row[-1:] for row in fill())]

    columns = list_columns([FileRow(cells) for cells in rows])

    assert [column.heading for column in columns if column.is_self_score] == ["Self-score"]


@pytest.mark.parametrize(
    "cell", ["9", "9,0", "9 điểm", "9đ", "9/10", " +9 ", "09", normalize("NFD", "9 điểm")]
)
def test_points_as_people_write_them(cell):
    assert read(fill({10: cell})).answers["II.2"] == Answer(Decimal(9))


@pytest.mark.parametrize("cell", ["11", "-1", "9/20", "tốt", "#N/A", "4\n5"])
def test_a_cell_that_cannot_be_taken_is_named(cell):
    filled_table = read(fill({10: cell}))

    assert "II.2" not in filled_table.answers
    assert [refusal[:2] for refusal in filled_table.refused] == [("II.2", cell)]


@pytest.mark.parametrize("cell", ["#DIV/0!", "đạt", "Chưa đạt", "8 lần"])
def test_a_refusal_quotes_the_cell_as_it_is_written(cell):
    [(_, _, refusal)] = read(fill({10: cell})).refused

    assert f"“{cell}”" in refusal.describe(choose_translator())


def read_workbook(rows, edit):
    return read_self_scores(read_rows(make_xlsx([*HEADINGS, *rows], edit), "xlsx"), TABLE)


def hide_row(at):
    return lambda _book, sheet: sheet.set_row(len(HEADINGS) + at, options={"hidden": True})


def test_a_row_that_a_filter_hides_is_read_like_any_other():
    assert read_workbook(fill(), hide_row(10)).answers == read(fill()).answers


def test_a_hidden_row_gives_way_to_its_visible_copy():
    rows = fill({10: "9"})
    rows.insert(10, (*rows[10][:-1], "1"))

    assert read_workbook(rows, hide_row(10)).answers["II.2"] == Answer(Decimal(9))


def test_a_row_that_is_struck_out_is_reported_and_not_read():
    def strike(book, sheet):
        sheet.write_row(len(HEADINGS) + 10, 0, fill()[10], book.add_format({"font_strikeout": 1}))

    filled_table = read_workbook(fill(), strike)

    assert ("II.2" in filled_table.answers, len(filled_table.unmatched)) == (False, 1)


@pytest.mark.parametrize(
    "heading", ["2025", "Điểm năm trước", "Tự chấm năm ngoái", "Số điểm bị mất", "Điểm thống nhất"]
)
def test_a_column_of_other_points_is_neither_read_nor_offered(heading):
    beside = read_self_scores(lay_out([(*SCALE, heading, "Tự chấm")], LOWER, OWN), TABLE)

    assert (beside.heading, beside.rivals) == ("Tự chấm", ())
    with pytest.raises(NoSelfScores):
        read_self_scores(lay_out([(*SCALE, heading)], LOWER), TABLE)


@pytest.mark.parametrize(
    ("label", "cell", "is_reported"),
    [
        ("Signed: ........", "Date: .......", False),
        ("Jane Smith", "Date: 5 Jan 2027", False),
        ("NGƯỜI LẬP BIỂU", "GIÁM ĐỐC", False),
        ("Signature", "5", True),
        ("Signed agreements", "good", True),
    ],
)
def test_a_signature_is_not_reported_as_lost_points(label, cell, is_reported):
    filled_table = read([*fill(), ("", label, "", cell)])

    assert filled_table.unmatched == ([(label, cell)] if is_reported else [])


def test_totals_alone_give_no_item_any_points():
    filled_table = read(fill({at: "" for at in range(16) if at not in (0, 8, 11)}))

    assert list(fill_with_totals(TABLE, filled_table.answers, filled_table.totals)) == [
        "I",
        "II",
        "III",
    ]


def test_equal_names_are_told_apart_by_their_part():
    document, rows = own_document(), fill()
    document["sections"][2]["children"][2]["name_vi"] = ROWS[10][1]
    rows[15] = ("3", ROWS[10][1], "10", "7")
    del rows[10]

    filled_table = read(rows, read_table(document))

    assert filled_table.answers["III.3"] == Answer(Decimal(7))
    assert "II.2" not in filled_table.answers


@pytest.mark.parametrize("number", ["1.", "☐ 1.", "#1.", "[1.", "«a)", "☑ 1.1", "iii)", "2024."])
def test_a_row_is_found_behind_any_number_or_mark(number):
    rows = [FileRow(("Nội dung", "Tự chấm")), FileRow((f"{number} {ROWS[9][1]}", "9"))]

    assert read_self_scores(rows, TABLE).answers == {"II.1": Answer(Decimal(9))}


def test_a_table_that_is_not_filled_in_is_refused():
    with pytest.raises(NoSelfScores):
        read(ROWS)


def test_added_deleted_and_retyped_rows_never_move_points_to_another_item():
    rng, right = Random(5), read(fill()).answers  # noqa: S311 - seeded
    for _ in range(100):
        rows, gone = fill(), rng.choice([6, 7, 9, 10, 12, 13, 15])
        del rows[gone]
        rows = [
            ("", normalize("NFD", rng.choice([name.upper(), f"1. {name}."])), *rest)
            for _, name, *rest in rows
        ]
        rows.insert(rng.randrange(len(rows)), ("9", "Việc khác", "5", "4"))

        filled_table = read(rows)

        assert [right[code] for code in filled_table.answers] == list(filled_table.answers.values())
        assert (len(filled_table.answers), filled_table.unmatched) == (7, [("Việc khác", "4")])


@pytest.mark.parametrize(
    "text",
    [
        "48,5 19 28",
        "48,5; 19; 28",
        "I 48,5, II 19, III 28",
        "Phần I 48,5;II. 19,III 28",
        "I=48,5; II=19, III=28",
        "I = 48,5; II = 19; III = 28",
        "Phần I: 48,5\nII. 19\nIII = 28",
    ],
)
def test_typed_part_totals(text):
    assert split_typed_points(TABLE, text) == [("I", "48,5"), ("II", "19"), ("III", "28")]


@pytest.mark.parametrize("text", ["48 19", "nhập thế nào"])
def test_other_text_is_refused(text):
    with pytest.raises(NotTypedPoints):
        split_typed_points(TABLE, text)


def test_below_a_divided_heading_points_are_taken_and_extras_are_named():
    rows = [
        ("TT", "Nội dung", "Đơn vị tự chấm", "", ""),
        ("", "", "Kết quả", "Điểm", "Điểm thưởng"),
        ("1", ROWS[9][1], "3", "9", "1"),
    ]

    filled_table = read_self_scores([FileRow(cells) for cells in rows], TABLE)

    assert (filled_table.answers, filled_table.unmatched) == (
        {"II.1": Answer(Decimal(9))},
        [(ROWS[9][1], "1")],
    )


@pytest.mark.parametrize("step", [-300, -28, 28, 300])
@pytest.mark.parametrize("border", [2, 3, 4])
def test_a_cell_belongs_to_the_heading_above_it_when_a_border_is_moved(border, step):
    rows = [("TT", "Nội dung", "Điểm tối đa", "Điểm tự chấm", "Minh chứng")]
    rows += [(*row, "") for row in fill()]
    content = draw_table(rows, lambda row, at: step * (at == border and row > 2))

    assert read_self_scores(read_rows(content, "docx"), TABLE).answers == read(fill()).answers


def test_a_number_beside_an_empty_cell_under_the_same_heading_is_named():
    rows = [("TT", "Nội dung", "Tự chấm", "", "Ghi chú"), ("1", ROWS[9][1], "9", "", "")]
    rows.append(("2", ROWS[10][1], "", "8", ""))

    filled_table = read_self_scores([FileRow(row) for row in rows], TABLE)

    assert (filled_table.unmatched, filled_table.rows[2].is_lost) == ([(ROWS[10][1], "8")], True)


def test_without_headings_the_scores_are_told_from_the_maxima_and_the_column_can_be_changed():
    rows = [FileRow(tuple(row)) for row in fill()]

    assert read_self_scores(rows, TABLE).answers == read(fill()).answers
    assert read_self_scores(rows, TABLE, [("role.0.2", "self")]).totals[WHOLE] == 100
    with pytest.raises(NoSelfScores):
        read_self_scores(list(map(FileRow, ROWS)), TABLE)


def test_a_bonus_row_is_found_below_its_criterion():
    item = {"code": "B.1", "kind": "bonus", "name_vi": f"{ROWS[9][1]} – Được khen"}
    table = read_table(
        own_document() | {"bonus": {"code": "B", "name_vi": "Thưởng", "items": [item]}}
    )
    rows = fill()
    rows.insert(10, ("", "Được khen", "", "+2"))

    assert read(rows, table).answers == read(fill()).answers | {"B.1": Answer(Decimal(2))}


def test_a_name_that_the_import_has_extended_is_found_by_the_rows_first_line():
    document, rows = own_document(), fill()
    document["sections"][1]["children"][0]["name_vi"] += " (theo xếp loại cuối năm)"
    document["bonus"] = {
        "code": "B",
        "name_vi": "Thưởng",
        "items": [{"code": "B.1", "kind": "bonus", "name_vi": ROWS[9][1]}],
    }
    rows[9] = ("1", f"{ROWS[9][1]}\n- Không đạt: 0 điểm", "10", "10")

    assert read(rows, read_table(document)).answers == read(fill()).answers


def read_with_notes(own_cell, *cells):
    """Read an item whose name holds the rows below it, as the import leaves them."""
    notes = ("Có kế hoạch của năm", "Kế hoạch ban hành muộn")
    document = own_document()
    item = document["sections"][1]["children"][0]
    rows = [("1", item["name_vi"], "10", own_cell)]
    rows += [("", f"- {note}", "", cell) for note, cell in zip(notes, cells, strict=True)]
    item["name_vi"] += f" ({'; '.join(notes)})"
    return read(rows, read_table(document))


@pytest.mark.parametrize(
    "cells", [("10", "10", "0"), ("10", "10", "5"), ("9", "6", "3"), ("9,5", "", "- 0,5")]
)
def test_rows_that_only_explain_an_items_points_raise_no_alarm(cells):
    filled_table = read_with_notes(*cells)

    assert (list(filled_table.answers), filled_table.unmatched) == (["II.1"], [])


def test_a_row_that_contradicts_its_item_is_reported():
    assert read_with_notes("10", "", "5").unmatched == [("- Kế hoạch ban hành muộn", "5")]


def test_a_row_without_points_is_no_loss():
    assert read([*fill(), ("9", "Việc khác", "5", "0")]).unmatched == []


def test_the_columns_may_stand_in_any_order():
    expected = read(fill()).answers
    headings = ("TT", "Nội dung", "Điểm chuẩn", "Tự chấm", "Ghi chú")
    body = ((*(*row, "")[:4], "Có báo cáo" * (at % 2)) for at, row in enumerate(fill()))
    rows = [headings, *body]

    for order in list(permutations(range(len(headings))))[::3]:
        filled_table = read_self_scores(
            [FileRow(tuple(row[at] for at in order)) for row in rows], TABLE
        )

        assert (filled_table.answers, filled_table.unmatched, filled_table.totals[WHOLE]) == (
            expected,
            [],
            86,
        ), order


SCALE = ("TT", "Nội dung", "Điểm tối đa")
FULL = [row[2] if fill()[at][3] else "" for at, row in enumerate(ROWS)]
OWN, LOWER, BLANK = [row[3] for row in fill()], [row[3] for row in fill({10: "2"})], [""] * 17


def lay_out(headings, *columns, **place):
    """A file's rows: rows of headings, and the criteria with these columns beside them."""
    body = [(*row, *cells) for row, *cells in zip(ROWS, *columns, strict=True)]
    return [FileRow(tuple(cells), **place) for cells in (*headings, *body)]


@pytest.mark.parametrize(
    ("rows", "headings"),
    [
        (
            lay_out([(*SCALE, "Tự chấm 6 tháng", "Tự chấm cả năm")], LOWER, OWN),
            ["Tự chấm 6 tháng", "Tự chấm cả năm"],
        ),
        (
            lay_out([(*SCALE, "Tự chấm", ""), ("", "", "", "6 tháng", "Cả năm")], LOWER, OWN),
            ["Tự chấm 6 tháng", "Tự chấm Cả năm"],
        ),
        (
            lay_out([(*SCALE, "Cục Thuế", "Đơn vị B", "Hải quan")], FULL, LOWER, OWN),
            ["Cục Thuế", "Đơn vị B", "Hải quan"],
        ),
        (lay_out([(*SCALE, "Điểm đạt", "Chính thức")], LOWER, OWN), ["Điểm đạt", "Chính thức"]),
        (lay_out([(*SCALE, "2026", "2027")], LOWER, OWN), ["Năm 2026", "Năm 2027"]),
        (lay_out([], LOWER, OWN), ["D", "E"]),
        (
            lay_out([(*SCALE, "Tự chấm")], LOWER, sheet="2025")
            + lay_out([(*SCALE, "Tự chấm")], OWN, sheet="2026"),
            ["Tự chấm (2025)", "Tự chấm (2026)"],
        ),
    ],
)
def test_of_several_columns_that_fit_none_is_read_until_one_is_chosen(rows, headings):
    asked = read_self_scores(rows, TABLE)
    chosen = read_self_scores(rows, TABLE, asked.rivals[-1].guessed)

    assert (asked.answers, [rival.heading for rival in asked.rivals]) == ({}, headings)
    assert (chosen.answers, chosen.unmatched) == (read(fill()).answers, [])
    assert chosen.heading == headings[-1]


@pytest.mark.parametrize(
    ("heading", "cells"),
    [
        ("Tự chấm 6 tháng", BLANK),
        ("Điểm thẩm định", LOWER),
        ("Điểm cộng", ["1"] * 17),
        ("Tự đánh giá", ["Tốt"] * 17),
    ],
)
def test_a_column_that_is_empty_or_headed_as_something_else_is_no_rival(heading, cells):
    filled = read_self_scores(lay_out([(*SCALE, heading, "Điểm tự chấm")], cells, OWN), TABLE)

    assert (filled.answers, filled.heading) == (read(fill()).answers, "Điểm tự chấm")


def test_tables_that_continue_each_other_are_one_column():
    first, second = (*SCALE, "Tự chấm"), (*SCALE, "Ghi chú", "Điểm tự chấm")
    rows = [FileRow(tuple(row), table=1) for row in (first, *fill()[:8])]
    rows += [FileRow(row, table=2) for row in (second, *((*x[:3], "", x[3]) for x in fill()[8:]))]

    assert read_self_scores(rows, TABLE).answers == read(fill()).answers


@pytest.mark.slow
@pytest.mark.parametrize(
    ("correction", "answer"), [(("points.2", "8"), Answer(Decimal(8))), (("kind.2", SKIP), None)]
)
def test_a_stray_number_is_no_loss_once_its_row_is_corrected(correction, answer):
    rows = [
        FileRow(("TT", "Nội dung", "Tự chấm", "", "Ghi chú")),
        FileRow(("1", ROWS[9][1], "9", "", "")),
        FileRow(("2", ROWS[10][1], "", "8", "")),
    ]

    filled = read_self_scores(rows, TABLE, [correction])

    assert (filled.answers.get("II.2"), filled.unmatched) == (answer, [])


@pytest.mark.slow
def test_a_skipped_row_gives_no_points():
    expected = read(fill()).answers
    del expected["II.2"]

    filled = read_self_scores(lay_out([(*SCALE, "Tự chấm")], OWN), TABLE, [("kind.11", SKIP)])

    assert filled.answers == expected


@pytest.mark.slow
def test_a_row_gives_its_points_to_the_item_that_the_sender_chose():
    rows = [FileRow((*SCALE, "Tự chấm")), FileRow(("9", "Việc khác", "10", "7"))]

    filled = read_self_scores(rows, TABLE, [("kind.1", "II.2")])

    assert (filled.answers, filled.unmatched) == ({"II.2": Answer(Decimal(7))}, [])


@pytest.mark.slow
def test_the_explanation_of_an_unknown_row_goes_to_no_item():
    rows = [
        FileRow((*SCALE, "Tự chấm", "Giải trình")),
        FileRow((*ROWS[9], "9", "Có báo cáo")),
        FileRow(("9", "Việc khác", "5", "4", "Có kế hoạch")),
    ]

    filled = read_self_scores(rows, TABLE)

    assert (filled.notes, filled.lost_notes) == ({"II.1": "Có báo cáo"}, ["“Việc khác”"])


@pytest.mark.slow
def test_a_headings_points_go_to_its_only_item():
    document = own_document()
    part = document["sections"][1]
    part["children"] = [part["children"][0] | {"max": part["max"]}]

    filled = read([(*ROWS[8], "17")], read_table(document))

    assert filled.answers == {"II.1": Answer(Decimal(17))}


@pytest.mark.slow
def test_the_points_of_a_heading_over_several_blank_items_are_reported():
    filled = read([(*ROWS[5], "17"), (*ROWS[9], "9")])

    assert filled.answers == {"II.1": Answer(Decimal(9))}
    assert filled.unmatched == [(ROWS[5][1], "17")]


@pytest.mark.slow
def test_without_a_choice_only_a_single_column_of_self_scores_is_scanned():
    one = lay_out([(*SCALE, "Tự chấm")], OWN)
    two = lay_out([(*SCALE, "Tự chấm 6 tháng", "Tự chấm cả năm")], LOWER, OWN)

    assert [row.cell for row in scan_rows(one, [])] == OWN
    assert scan_rows(two, []) == []


@pytest.mark.slow
def test_an_indented_name_is_found_after_its_score():
    rows = [
        FileRow(("Tự chấm", "Nội dung", "")),
        FileRow(("9", ROWS[9][1], "")),
        FileRow(("8", "", ROWS[10][1])),
    ]

    filled = read_self_scores(rows, TABLE)

    assert filled.answers == {"II.1": Answer(Decimal(9)), "II.2": Answer(Decimal(8))}


@pytest.mark.slow
def test_a_row_that_numbers_the_columns_holds_no_points():
    rows = fill()
    rows.insert(8, ("(1)", "(2)", "(3)", "(4)"))

    filled = read(rows)

    assert (filled.answers, filled.unmatched) == (read(fill()).answers, [])


@pytest.mark.slow
def test_the_heading_that_names_a_sheets_owner_ends_at_the_first_criterion():
    rows = [FileRow(("Kho bạc", "")), FileRow((ROWS[9][1], "9"))]

    assert read_heading(read_self_scores(rows, TABLE, [("role.0.1", "self")])) == ["Kho bạc"]


BANDS = ("- Đạt điểm trung bình từ 3.60 đến 4.00", "- Đạt điểm trung bình từ 3.20 đến 3.59")


@pytest.mark.parametrize(
    ("below", "points", "unmatched"),
    [
        ([("- Báo cáo đúng hạn (trễ hạn trừ 2 điểm/lần)", "20", "18")], 18, 0),
        ([("- Báo cáo đúng hạn; trễ hạn trừ 2 điểm/lần", "20", "18")], 18, 0),
        ([(BANDS[0], "20", ""), (BANDS[1], "15", "15")], 15, 0),
        ([(BANDS[0], "20", "20"), (BANDS[1], "15", "15")], None, 2),
        ([("- Báo cáo trễ hạn trừ 2 điểm/lần", "", "2")], None, 1),
        ([("- Báo cáo trễ hạn trừ từ 1 đến 3 điểm", "", "2")], None, 1),
        ([("- Báo cáo trễ hạn (trừ tối đa 3 điểm)", "", "2")], None, 1),
        ([("- Báo cáo trễ hạn trừ 1-3 điểm", "", "2")], None, 1),
        ([("- Báo cáo trễ hạn: trừ 2 điểm", "", "2")], None, 1),
        ([("- Trong đó số báo cáo trễ hạn", "", "1")], None, 1),
        ([("- Nộp báo cáo trước hạn được cộng 1 điểm", "", "1")], None, 1),
        ([("- Nộp báo cáo trước hạn: cộng 1 điểm", "", "1")], None, 1),
    ],
)
def test_a_lone_row_below_an_empty_item_gives_points_only_if_it_has_standard_points(
    below, points, unmatched
):
    rows = [
        ("TT", "Nội dung", "Điểm chuẩn", "Điểm tự chấm"),
        ("I", "Nhiệm vụ chuyên môn", "100", ""),
        ("1", "Thực hiện kế hoạch năm", "80", "78"),
        ("2", "Chế độ thông tin", "20", ""),
        *(("", *row) for row in below),
    ]
    table = read_table(Owner(*(" | ".join(row[:3]) for row in rows)).data)

    filled = read_self_scores([FileRow(row) for row in rows], table)

    assert filled.answers.get("I.2") == (points and Answer(Decimal(points)))
    assert len(filled.unmatched) == unmatched
