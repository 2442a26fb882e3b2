"""A pasted table gives each item its own points, however a chat has carried or cut it."""

from random import Random

import pytest

from handlers.scoring.sheets.importing.filled_table import sum_points
from handlers.scoring.sheets.importing.pasting.column import read_column, split_column
from handlers.scoring.sheets.importing.pasting.recognition import is_column, is_table
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.structure.tables import FileRow
from models.scoring.refusals import ColumnDoesNotFit, ColumnOutOfPlace
from models.scoring.rules.filled_table import read_self_scores
from models.scoring.rules.totals_only import WHOLE
from tests.criteria.own_tables import HEADINGS
from tests.scoring.sheets.filled_tables import fill, own_document
from tests.scoring.sheets.pasting_helpers import (
    SEPARATORS,
    cut_at,
    cut_every,
    list_points,
    make_filled_table,
    read_pieces,
    write_text,
)

_, TABLE, ROWS, POINTS = make_filled_table(16)
SCORES = [row[3] for row in ROWS if row[0].isdecimal()]
in_each_way = pytest.mark.parametrize("way", SEPARATORS)


def read_points(*pieces, table=TABLE):
    return list_points(read_pieces(pieces, table).filled)


def change_cell(at, column, cell):
    return [*ROWS[:at], (*ROWS[at][:column], cell, *ROWS[at][column + 1 :]), *ROWS[at + 1 :]]


def omit(*codes):
    return {code: points for code, points in POINTS.items() if code not in codes}


@in_each_way
@pytest.mark.parametrize("first_row", [0, 1, 2])
@pytest.mark.parametrize("columns", [(0, 1, 2, 3, 4), (1, 2, 3), (0, 1, 3), (1, 3), (0, 1, 3, 2)])
def test_any_copy_with_names_and_scores_is_read(way, first_row, columns):
    text = write_text([[row[at] for at in columns] for row in ROWS[first_row:]], way)

    assert is_table(text, TABLE)
    assert read_points(text) == POINTS


@in_each_way
def test_a_table_with_levels_and_merged_headings_reads_as_its_file(way):
    table = read_table(own_document())
    rows = [*HEADINGS, *((*row, "") for row in fill())]
    if way in ("spaces", "lines"):  # without columns, her points could be the appraisal's
        assert read_pieces([write_text(rows, way)], table).is_doubtful
        rows = [row[:-1] for row in rows]
    file = read_self_scores([FileRow(row) for row in rows], table)

    assert read_pieces([write_text(rows, way)], table).filled.answers == file.answers


@in_each_way
def test_an_empty_cell_takes_neither_the_maximum_nor_the_next_number(way):
    assert read_points(write_text(change_cell(2, 3, ""), way)) == omit("I.1")


@in_each_way
@pytest.mark.parametrize("first_row", [0, 1])
def test_a_blank_table_gives_no_points(way, first_row):
    rows = [ROWS[0], *((*row[:3], "", "") for row in ROWS[1:])]

    assert read_points(write_text(rows[first_row:], way)) == {}


@in_each_way
def test_further_paragraphs_and_remarks_change_no_points(way):
    longer_name = change_cell(3, 1, f"{ROWS[3][1]}\n(Có văn bản kèm theo)")

    assert read_points(write_text(longer_name, way)) == POINTS
    assert read_points(write_text(change_cell(3, 4, "Kế hoạch số 12"), way)) == POINTS


@in_each_way
def test_a_count_beside_an_empty_cell_is_no_score(way):
    rows = [*ROWS[:2], (*ROWS[2][:3], "", "2 báo cáo trễ"), *ROWS[3:]]

    assert read_points(write_text(rows, way)) == omit("I.1")


@in_each_way
def test_two_unnamed_columns_of_points_give_none(way):
    pasted = read_pieces([write_text([(*row[:4], "1") for row in ROWS[1:]], way)], TABLE)

    assert (pasted.is_doubtful, pasted.filled.answers, pasted.filled.rivals) == (True, {}, ())


@in_each_way
@pytest.mark.parametrize("order", [(0, 1, 2), (0, 2, 1), (2, 1, 0), (0, 1, 1, 2, 0)])
def test_pieces_join_in_any_order(way, order):
    pieces = cut_every(write_text(ROWS, way), 330)

    assert read_points(*(pieces[at] for at in order)) == POINTS


@in_each_way
def test_a_row_that_is_pasted_again_replaces_the_earlier_one(way):
    again = write_text(change_cell(3, 3, "1")[3:4], way)

    assert read_points(write_text(ROWS, way), again) == POINTS | {"I.2": 1}


@in_each_way
@pytest.mark.parametrize("seed", range(12))
def test_no_cut_loss_or_repeat_gives_an_item_another_figure_without_a_warning(way, seed):
    rng = Random(seed)  # noqa: S311 - test data
    _, table, rows, points = make_filled_table(16, seed % 3)
    text = write_text(rows[rng.choice((0, 1)) : rng.choice((-1, None))], way)
    digits = [at for at, character in enumerate(text) if character in "0123456789,"]
    pieces = cut_at(text, [*rng.sample(range(len(text)), 2), *rng.sample(digits, 2)])
    at = rng.randrange(len(pieces))
    dropped = pieces[:at] + pieces[at + 1 :]
    repeated = [*pieces[:at], rng.choice(pieces), *pieces[at:]]

    assert list_unwarned_errors(pieces, table, points) == []
    assert list_unwarned_errors(dropped, table, points) == []
    assert list_unwarned_errors(repeated, table, points) == []


@pytest.mark.in_ci
@in_each_way
def test_a_shared_name_after_a_gap_stays_open(way):
    alone = write_text([("15", "15"), ROWS[14], ("4", "Kiểm tra")], way)

    assert read_points(write_text(ROWS[:3], way), alone) == {"I.1": POINTS["I.1"]}


def list_unwarned_errors(pieces, table, points):
    pasted = read_pieces(pieces, table)
    adds_up = pasted.filled.totals.get(WHOLE) == sum_points(table, pasted.filled)
    warned = () if adds_up else pasted.cut_codes
    read = list_points(pasted.filled)
    return [code for code in read if read[code] != points[code] and code not in warned]


@pytest.mark.parametrize(
    "text",
    [
        "\n".join(SCORES),
        " ".join(SCORES),
        "\r\n\r\n".join(SCORES),
        "\n".join([*SCORES, ROWS[-1][3]]),
        "\n".join(row[3] for row in ROWS),
        "\n".join(row[3] if row[0].isdecimal() else "" for row in ROWS),
    ],
    ids=["lines", "spaces", "doubled breaks", "total", "subtotals", "empty subtotals"],
)
def test_a_column_with_a_figure_for_each_item_is_enough(text):
    assert is_column(text, TABLE)
    assert list_points(read_column(split_column(text), TABLE)) == POINTS


@pytest.mark.parametrize(
    "cells", [SCORES[1:], [*SCORES, "2"], [row[3] for row in change_cell(1, 3, "1")[1:]]]
)
def test_a_column_with_other_figures_is_told_both_counts(cells):
    with pytest.raises(ColumnDoesNotFit) as refusal:
        read_column(cells, TABLE)

    assert (refusal.value.given, refusal.value.needed) == (len(cells), 16)


@pytest.mark.parametrize("cells", [[*SCORES[1:], ROWS[-1][3]], ["1", "", *["1"] * 15]])
@pytest.mark.in_ci
def test_a_column_whose_count_fits_by_chance_is_not_shifted(cells):
    with pytest.raises(ColumnOutOfPlace):
        read_column(cells, TABLE)


@pytest.mark.parametrize(
    "text",
    [
        "95\t100",
        "1\n0\n2",
        "I.1 8\nI.2 9",
        "I.3\t4\t\nIII.6\t4\t",
        f"{ROWS[2][1]} 8 điểm\n{ROWS[3][1]} 9 điểm",
        "Hạn tự chấm là khi nào?\nMục 3 cần 2 ảnh à?",
    ],
)
def test_what_people_type_is_no_table(text):
    assert not is_table(text, TABLE)
    assert not is_column(text, TABLE)
