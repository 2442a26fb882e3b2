"""The file's own sums decide what lies inside what; what they cannot decide is asked or shown."""

import json
import re
from dataclasses import replace
from random import Random

import pytest

from models.criteria.rules.import_report import list_stated_sums
from models.criteria.rules.transcript.draft import Open, Say
from models.criteria.rules.transcript.structure.tables import (
    FileRow,
    deserialize_transcript,
    find_criteria_tables,
    serialize_transcript,
)
from tests.criteria.rules.own_rows import (
    HEADINGS,
    PARTS,
    SHAPE,
    TOTAL,
    find,
    list_unused,
    make_rows,
    read,
    shape,
    write_document,
)
from tests.tiers import list_seeds

UNNUMBERED = re.sub(r"(?m)^\w+ ", " ", PARTS)
FIRST = "1 | Kế hoạch | 40\n2 | Hồ sơ | 20"
SECOND = "1 | Phát động | 25\n2 | Điển hình | 15"
SAME_TABLE = {
    "a word like a bonus": (HEADINGS, PARTS.replace("đúng hạn", "được phân công")),
    "a word like a bonus, with a total": (HEADINGS, PARTS.replace("kế hoạch", "phân công"), TOTAL),
    "an item called a bonus": (HEADINGS, PARTS.replace("Trả hồ sơ", "Điểm thưởng do")),
    "an item called a sum": (HEADINGS, PARTS.replace("Nhân rộng", "Tổng kết")),
    "an unknown heading of numbers": ("# | Nội dung | Điểm", PARTS),
    "an unknown heading of words": ("STT | Mặt công tác | Điểm", PARTS),
    "an unknown heading of points": ("STT | Nội dung | Trọng số", PARTS),
    "no headings": (PARTS,),
    "no numbers": (HEADINGS, UNNUMBERED),
    "no numbers, with a total": (HEADINGS, UNNUMBERED, TOTAL),
    "only parts are numbered": (HEADINGS, re.sub(r"(?m)^\d ", " ", PARTS)),
    "only items are numbered": (HEADINGS, re.sub(r"(?m)^I+ ", " ", PARTS)),
    "one list through all rows": (
        HEADINGS,
        *(f"{at} {row}" for at, row in enumerate(UNNUMBERED.strip().splitlines(), 1)),
        TOTAL,
    ),
    "the total on top": (HEADINGS, TOTAL, PARTS),
    "a total in other words": (HEADINGS, PARTS, " | Điểm cả năm | 100"),
    "the end of a form": (
        HEADINGS,
        PARTS,
        " | TỔNG ĐIỂM HAI PHẦN (I+II) | 100\nIII. Ý KIẾN | |\nIV. KẾT LUẬN | |",
    ),
    "subtotals below": (
        HEADINGS,
        f"I | Chuyên môn |\n{FIRST}\n | Cộng mục I | 60",
        f"II | Phong trào |\n{SECOND}\n | Cộng | 40",
    ),
    "headings on each page": (HEADINGS, PARTS.replace("II |", f"Trang 2\n{HEADINGS}\nII |")),
    "a page without headings": (HEADINGS, PARTS.replace("II |", "Trang 2\nII |"), TOTAL),
    "a table for each part": (
        f"I. Chuyên môn\n{HEADINGS}\n{FIRST}\n | Tổng cộng | 60",
        f"II. Phong trào\n{HEADINGS}\n{SECOND}\n | Tổng cộng | 40",
    ),
    "parts across the table": (
        HEADINGS,
        f"I. Chuyên môn (60 điểm) | |\n{FIRST}",
        f"II. Phong trào (từ 0 đến 40 điểm) | |\n{SECOND}",
        "Tổng điểm | | 100",
    ),
    "filled-in scores": (f"{HEADINGS} | Điểm tự chấm", re.sub(r"(?m)(\d)$", r"\1 | 9", PARTS)),
}


@pytest.mark.parametrize("layout", SAME_TABLE)
def test_one_table_is_read_alike_in_many_layouts(layout):
    data = read(*SAME_TABLE[layout])

    assert shape(data) == SHAPE
    assert [section["stated_max"] for section in data["sections"]] == [60, 40]
    assert data["source"]["total"] in (None, 100)
    assert not {"bonus", "deductions"} & set(data)


@pytest.mark.parametrize(
    ("above", "title"),
    [
        ("", "Bảng tiêu chí năm 2027"),
        ("UBND TỈNH\nPHIẾU XẾP LOẠI NĂM 2027\nĐơn vị: ...", "PHIẾU XẾP LOẠI NĂM 2027"),
        ("Phụ lục 2\nNhững việc cần làm\n(Kèm theo Quy chế)", "Những việc cần làm"),
        ("!UBND TỈNH CAO BẰNG\n!SỞ Y TẾ\nSố: 12/QĐ-SYT", "Bảng tiêu chí năm 2027"),
        ("!CỤM THI ĐUA SỐ 3\nHuế, ngày 5 tháng 1 năm 2027\nViệc cần làm", "Việc cần làm"),
        ("!ĐIỆN LỰC BA VÌ\n!CỘNG HÒA XHCN VIỆT NAM\nViệc cần làm", "Việc cần làm"),
        ("!ĐẢNG CỘNG SẢN VIỆT NAM\nBộ tiêu chí thi đua", "Bộ tiêu chí thi đua"),
        ("BẢNG ĐIỂM\nKHỐI CÁC TRƯỜNG", "BẢNG ĐIỂM KHỐI CÁC TRƯỜNG"),
        ("THANG ĐIỂM\nNĂM HỌC 2026 - 2027", "THANG ĐIỂM NĂM HỌC 2027 - 2028"),
    ],
)
def test_the_title_is_the_heading_above_whatever_its_words(above, title):
    assert read(above, HEADINGS, PARTS)["title_vi"] == title


def test_sums_overrule_numbers_that_put_a_group_inside_an_item():
    data = read(
        HEADINGS,
        "1 | Chuyên môn | 80",
        "a | Thủy lợi | 30\na1 | Kênh | 20\na2 | Đê | 10",
        "b. | Trồng trọt | 25\nb1 | Lúa | 15\nb2 | Màu | 10",
        "C | Chăn nuôi | 25\nC1 | Lợn | 15\nC2 | Gà | 10",
        "2 | Phong trào | 20\n2.1 | Phát động | 12\n2.2 | Điển hình | 8",
    )

    assert shape(data) == [[[20, 10], [15, 10], [15, 10]], [12, 8]]


@pytest.mark.parametrize(("stated", "inside"), [(30, [10, 20]), (35, [[10, 5], 20])])
def test_the_subtotal_says_whether_rows_are_levels_or_add_up(stated, inside):
    rows = "1 | Họp |\n- | Có mặt cả năm | 10\n- | Có mặt nửa năm | 5\n2 | Báo cáo | 20"

    assert shape(read(HEADINGS, f"I | Nền nếp | {stated}", rows)) == [inside]


def test_a_wrong_subtotal_is_not_explained_away_by_a_coincidence():
    rows = "I | Nền nếp | 30\n1 | Họp | 10\n2 | Trực | 5\n3 | Sổ sách | 5\n4 | Báo cáo | 20"
    data, (doubt,) = write_document(*find_criteria_tables(make_rows(HEADINGS, rows)))

    assert (doubt.kind, doubt.given, doubt.found) == (Open.SUM, 30, 40)
    assert [(stated_sum.stated, stated_sum.actual) for stated_sum in list_stated_sums(data)] == [
        (30, 40)
    ]


def test_a_group_whose_points_are_a_cap_can_be_scored_as_one_item():
    (table,) = find_criteria_tables(make_rows(HEADINGS, PARTS.replace("| 15", "| 35"), TOTAL))
    answer = write_document(table)[1][0].offers[-2]
    data, doubts = write_document(table, [answer])

    assert (answer.what, doubts, shape(data)) == (Say.ONE_ITEM, (), [[40, 20], [40]])
    assert "Nhân rộng điển hình: 35 điểm" in find(data, "II.1")["name_vi"]


@pytest.mark.parametrize(
    "part",
    [
        "{0}. Học tập |\n- Đi học | 40\n- Dự thi | 30\nĐiểm cộng tối đa của mục {0} là 50 điểm |",
        "{0}. Học tập | 50\n{0}.1 Điểm cộng | +50\n- Đi học | 40\n- Dự thi | 30",
    ],
)
def test_parts_that_are_capped_by_design_keep_their_points_without_an_answer(part):
    rows = make_rows("Nội dung | Mức điểm", part.format(1), part.format(2), "Cộng | 100")
    data, _ = write_document(*find_criteria_tables(rows))

    assert (sum(part["max"] for part in data["sections"]), "bonus" in data) == (100, False)


def test_what_is_hidden_is_left_out_and_reported():
    rows = make_rows(HEADINGS, "1 | Thu | 50\n2 | Chi | 30\n~3 | Hội thao | 15\n3 | Tổng kết | 20")
    old = [replace(row, hidden=True, sheet="Cũ", table=1) for row in make_rows(HEADINGS, PARTS)]
    data, doubts = write_document(*find_criteria_tables([*rows, *old]))

    assert (shape(data), doubts) == ([[50, 30, 20]], ())
    assert list_unused(data, "hidden_row") == [("Hội thao", 15)]
    assert list_unused(data, "hidden_sheet") == [("Cũ", None)]


@pytest.mark.parametrize(
    "text",
    [
        "STT | Tên đơn vị | Điểm chuẩn\n1 | Sở Y tế | 100\n2 | Sở Nội vụ | 100",
        "STT | Họ và tên | Điểm\n1 | Lê An | 60\n2 | Vũ Bình | 40",
        "STT | Nội dung | Số lượng\n1 | Giấy in | 12\n2 | Bút bi | 30\n | Tổng cộng | 42",
        "STT | Chỉ tiêu | Điểm\n1 | Công khai | 15,38\n2 | Tiến độ | 18,88",
        HEADINGS + "".join(f"\n{at} | Soạn văn bản | 200" for at in range(1, 20)),
        "1. Kính gửi các đơn vị\n2. Năm qua cụm đạt 95 điểm\n3. Nơi nhận",
    ],
)
def test_other_papers_are_no_criteria_tables(text):
    assert find_criteria_tables(make_rows(text)) == ()


def test_a_transcript_stored_by_the_released_version_opens():
    rows = [(0, "I", "Chuyên môn", "60"), (1, "1", "Thu", "40"), (1, "2", "Chi", "20")]
    rows += [(0, "II", "Điểm thưởng", "5"), (1, "1", "Sáng kiến", "5")]
    lines = [dict(zip(("level", "number", "name", "points"), row, strict=True)) for row in rows]
    stored = {"title": "", "year": None, "total": "60", "lines": lines}
    data, doubts = write_document(deserialize_transcript(stored))

    assert (shape(data), data["bonus"]["max"], doubts) == ([[40, 20]], 5, ())


# -- properties -----------------------------------------------------------------------------------

STYLES = (
    ["I", "II", "III", "IV"],
    ["A", "B", "C", "D"],
    ["1", "2", "3", "4"],
    ["a)", "b)", "c)", "d)"],
)


def grow(rng, depth=3):
    """Nested points of a random table."""
    if depth == 0 or (depth == 1 and rng.random() < 0.4):
        return rng.choice((5, 5, 10, 10, 15, 20))  # round points invite coincidences
    return [grow(rng, depth - 1) for _ in range(rng.randint(2, 4))]


def add_up(tree):
    return tree if isinstance(tree, int) else sum(map(add_up, tree))


def write_rows(tree, styles, depth=0):
    for at, node in enumerate(tree):
        yield [styles[depth][at], "Việc được giao", str(add_up(node))], depth
        if isinstance(node, list):
            yield from write_rows(node, styles, depth + 1)


def read_cells(rows, total):
    ends = make_rows(HEADINGS, f" | Tổng cộng | {total}")
    return write_document(*find_criteria_tables([ends[0], *rows, ends[1]]))


@pytest.mark.parametrize("seed", list_seeds(40))
def test_the_structure_survives_lost_numbers(seed):
    rng = Random(seed)  # noqa: S311 - a table that can be made again
    tree = grow(rng)
    rows = list(write_rows(tree, [rng.choice(STYLES[:2]), *STYLES[2:]]))
    indented = [FileRow(("", *cells[1:]), indent=depth) for cells, depth in rows]
    for cells, _ in rng.sample(rows, 2):
        cells[0] = rng.choice(("", "-"))

    for variant in ([FileRow(tuple(cells)) for cells, _ in rows], indented):
        data, doubts = read_cells(variant, add_up(tree))
        assert (shape(data), doubts) == (tree, ())


@pytest.mark.parametrize("seed", list_seeds(40))
def test_mistyped_numbers_raise_a_question_and_move_no_row(seed):
    rng = Random(seed)  # noqa: S311 - a table that can be made again
    tree = grow(rng)
    rows = list(write_rows(tree, STYLES[1:]))
    for cells, _ in rng.sample(rows, 2):
        cells[2] = str(int(cells[2]) + rng.choice((5, 10)))
    texts = [" | ".join(cells) for cells, _ in rows]
    (table,) = find_criteria_tables(make_rows(HEADINGS, *texts, f" | Tổng cộng | {add_up(tree)}"))

    assert [line.level for line in table.lines] == [depth for _, depth in rows]
    assert write_document(table)[1]


NAMES = (
    *["Việc @"] * 6,
    *("Điểm thưởng @", "Điểm trừ @", "Điểm cộng, điểm trừ @", "Tốt @: # điểm", "Từ 5 lần @: #"),
    *("Mỗi lần @ trừ # điểm", "Mỗi @ cộng # điểm, tối đa # điểm", "Việc @ (# điểm)", "Xếp loại @"),
    *("Ghi chú @: điểm trừ không quá # điểm", "Việc @¶Việc @", "Tổng cộng", ""),
)
COLUMNS = (
    ("I", "II", "1", "2", "3", "1.1", "a", "b", "-", "", "", "A"),
    NAMES,
    ("", "", "#", "#", "#", "-#", "0", "0-#", "# điểm/lần", "xem @", "#¶#"),
    (*[""] * 8, "#", "-#", "xem @"),
    (*[""] * 8, "#", "xem @"),
    (*[""] * 6, "Tốt @: # điểm; khá @: # điểm", "Mỗi lỗi @ trừ # điểm"),
    (*[""] * 6, "Sổ @"),
)


@pytest.mark.parametrize("seed", list_seeds(100))
def test_every_word_and_number_is_in_the_document_or_its_report(seed):
    rng = Random(seed)  # noqa: S311 - a table that can be made again
    for _ in range(20):  # not all random rows are taken for a table
        rows = ["TT | Nội dung | Điểm chuẩn | Thưởng | Trừ | Cách chấm | Minh chứng | Cột @"]
        for _ in range(rng.randint(4, 20)):
            row = " | ".join(map(rng.choice, COLUMNS))
            rows.append(rng.choice((*[row] * 12, f"!{row}", f"~{row}")))
        marks = iter(rng.sample(range(100, 1000), 900))
        text = "\n".join(["Lời dẫn @", "Tên bảng @", *rows, "Lời kết @"])
        text = re.sub(
            "[@#]", lambda sign, marks=marks: f"{'mã' * (sign[0] == '@')}{next(marks)}", text
        )
        if tables := find_criteria_tables(make_rows(text)):
            break
    assert tables
    for table in tables:
        assert (
            deserialize_transcript(json.loads(json.dumps(serialize_transcript(table), default=str)))
            == table
        )
        answers = []
        while True:
            data, doubts = write_document(table, answers)
            written = set(re.findall(r"[0-9]+", json.dumps(data, ensure_ascii=False)))
            overruled = (table.lines[x.line] for x in answers if x.what is Say.ADD_UP)
            written |= {str(line.points) for line in overruled}
            assert set(re.findall(r"[0-9]{3}", text)) - written == set()
            if not doubts:
                break
            keeping = [offer for offer in doubts[0].offers if offer.what is not Say.POINTS]
            answers.append(rng.choice(keeping or doubts[0].offers))
        assert len(answers) <= 5


def test_the_part_around_a_plain_list_is_not_named_after_a_year():
    data = read(HEADINGS, "1 | Chuyên môn | 60", "2 | Đoàn thể | 40")

    assert [section["name_vi"] for section in data["sections"]] == ["Các tiêu chí"]
