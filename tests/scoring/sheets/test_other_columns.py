"""An appraisal, or the points that were missed, are never offered as the unit's own scores."""

import pytest

from handlers.scoring.sheets.importing.pasting.column import read_pasted_column
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.structure.tables import FileRow
from models.scoring.refusals import NoSelfScores, NotOwnColumn
from models.scoring.rules.filled_table import read_self_scores
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.scoring.sheets.pasting_helpers import (
    SEPARATORS,
    SHORT_CRITERIA,
    SHORT_POINTS,
    SHORT_TABLE,
    list_points,
    read_pieces,
    write_text,
)

pytestmark = pytest.mark.in_ci

TABLE = read_table(Owner(SHORT_CRITERIA).data)
ROWS = [line.split("\t") for line in SHORT_TABLE.splitlines()[1:]]
CRITERIA_HEADINGS = ("STT", "Tiêu chí", "Điểm tối đa")
OWN = "Đơn vị tự chấm"
APPRAISALS = (
    *("Điểm thẩm định", "Điểm TĐ", "Cụm chấm", "Điểm của Cụm", "Điểm Hội đồng đánh giá"),
    *("Ban TĐKT chấm", "Điểm chấm của Khối trưởng", "Thường trực chấm", "Điểm được duyệt"),
)
OTHERS_POINTS = ("Điểm cụm", "Điểm bình xét", "Phòng Nội vụ chấm", "Huyện chấm", "Điểm công nhận")
ANYBODYS_POINTS = ("Điểm chấm", "Điểm đạt được", "Điểm đạt", "Điểm thực hiện")
MISSED = ("Điểm chưa đạt", "Số điểm không đạt", "Điểm còn thiếu")
COLUMN = "36\n27\n10\n8\n9"


def paste_two_columns(headings, filled, way):
    """Paste the table with points in only one of its two last columns."""
    rows = [(*row[:3], *(row[3] if x == filled else "" for x in headings)) for row in ROWS]
    return read_pieces([write_text([(*CRITERIA_HEADINGS, *headings), *rows], way)], TABLE)


@pytest.mark.parametrize("appraisal", [*APPRAISALS, *OTHERS_POINTS])
@pytest.mark.parametrize("way", SEPARATORS)
def test_an_appraisal_beside_her_empty_column_gives_no_points(appraisal, way):
    assert paste_two_columns((appraisal, OWN), appraisal, way).filled.answers == {}
    assert paste_two_columns((OWN, appraisal), appraisal, way).filled.answers == {}


@pytest.mark.parametrize("other", ANYBODYS_POINTS)
@pytest.mark.parametrize("own", [OWN, "Tự chấm"])
@pytest.mark.parametrize("way", SEPARATORS)
def test_beside_her_own_column_no_other_is_hers(other, own, way):
    assert paste_two_columns((other, own), other, way).filled.answers == {}
    assert paste_two_columns((own, other), other, way).filled.answers == {}


@pytest.mark.parametrize("other", ["Điểm", "Kết quả", "Kết quả thực hiện"])
@pytest.mark.parametrize("own", [OWN, "Tự chấm", "Điểm tự chấm"])
@pytest.mark.parametrize("way", ["spaces", "lines"])
def test_a_bare_heading_beside_hers_is_asked_about_if_the_columns_are_lost(other, own, way):
    for headings in ((other, own), (own, other)):
        pasted = paste_two_columns(headings, other, way)

        assert (pasted.filled.answers, pasted.is_doubtful) == ({}, True)


@pytest.mark.parametrize(
    "own", ["Điểm đơn vị tự chấm", "Kết quả tự chấm", "ĐIỂM TỰ CHẤM", "Điểm Tự Chấm"]
)
@pytest.mark.parametrize("way", ["spaces", "lines"])
def test_these_words_may_begin_her_own_heading(own, way):
    assert list_points(paste_two_columns((own,), own, way).filled) == SHORT_POINTS


def read_file(headings, fill):
    """Read a file whose last cells `fill` makes of each row's maximum and points."""
    rows = [(*CRITERIA_HEADINGS, *headings), *((*row[:3], *fill(*row[2:])) for row in ROWS)]
    return read_self_scores([FileRow(cells) for cells in rows], TABLE)


@pytest.mark.parametrize("other", ANYBODYS_POINTS)
def test_a_file_gives_another_column_only_if_it_has_none_for_her_scores(other):
    with pytest.raises(NoSelfScores):
        read_file((other, OWN), lambda _, points: (points, ""))

    both = read_file((other, OWN), lambda most, points: (most, points))
    alone = read_file((other,), lambda _, points: (points,))
    beside_words = read_file((other, "Tự đánh giá"), lambda _, points: (points, "Hoàn thành"))

    assert list_points(both) == list_points(alone) == list_points(beside_words) == SHORT_POINTS


@pytest.mark.parametrize(
    ("way", "points"),
    [("tabs", SHORT_POINTS), ("pairs", SHORT_POINTS), ("spaces", {}), ("lines", {})],
)
def test_her_points_beside_an_empty_appraisal_are_asked_for_if_the_columns_are_lost(way, points):
    pasted = paste_two_columns(("Điểm thẩm định", OWN), OWN, way)

    assert (list_points(pasted.filled), pasted.is_doubtful) == (points, not points)


@pytest.mark.parametrize("own", [OWN, "Điểm do xã tự chấm", "Tự chấm điểm"])
@pytest.mark.parametrize("other", ["Ghi chú", "Cách chấm điểm", "Hồ sơ chấm điểm", "Điểm trừ"])
@pytest.mark.parametrize("way", ["spaces", "lines"])
def test_her_points_are_read_beside_a_column_without_scores(own, other, way):
    assert list_points(paste_two_columns((other, own), own, way).filled) == SHORT_POINTS


@pytest.mark.parametrize("own", [OWN, "Cụm tự chấm", "Đoàn tự đánh giá", "Sở tự chấm"])
@pytest.mark.parametrize("way", ["spaces", "lines"])
def test_a_request_to_appraise_heads_no_column(own, way):
    text = write_text([(*CRITERIA_HEADINGS, own), *ROWS], way)
    pasted = read_pieces([f"Em gửi để cụm thẩm định ạ\n{text}"], TABLE)

    assert list_points(pasted.filled) == SHORT_POINTS


@pytest.mark.parametrize(
    "above", [*MISSED, *APPRAISALS, f"Điểm thẩm định\t{OWN}", f"Điểm chấm\t{OWN}"]
)
def test_a_lone_column_of_other_points_is_refused(above):
    with pytest.raises(NotOwnColumn):
        read_pasted_column(f"{above}\n4\n3\n0\n2\n1", TABLE)


@pytest.mark.parametrize(
    "above",
    [
        *("Điểm đạt", "Em gửi điểm tự chấm để cụm thẩm định", "Bảng tự chấm điểm (để thẩm định)"),
        *("Em gửi bản đã chấm", "Xin lỗi em gửi hồ sơ chậm", "Trường Đoàn Kết đánh giá thi đua"),
    ],
)
def test_her_lone_column_is_read(above):
    assert list_points(read_pasted_column(f"{above}\n{COLUMN}", TABLE)) == SHORT_POINTS


@pytest.mark.parametrize("heading", MISSED)
@pytest.mark.parametrize("way", SEPARATORS)
def test_a_table_of_missed_points_gives_none(heading, way):
    rows = [(*row[:3], str(int(row[2]) - int(row[3]))) for row in ROWS]
    pasted = read_pieces([write_text([(*CRITERIA_HEADINGS, heading), *rows], way)], TABLE)

    assert pasted.filled.answers == {}
