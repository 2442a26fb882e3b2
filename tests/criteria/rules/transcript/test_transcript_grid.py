"""A table is read right or gets no tick, and a few corrections on its grid put it right."""

from random import Random

import pytest

from bot.files.criteria_conversion import report_import
from handlers.criteria.transcript_grid import build_grid
from handlers.documents.readers.rows import read_rows
from handlers.toolkit.i18n import translator
from models.criteria.refusals import NoTableFound
from models.criteria.rules.transcript.corrections import (
    CHOSEN_KINDS,
    GROUP_KINDS,
    ColumnRole,
    check_correction,
)
from models.criteria.rules.transcript.document import build_document
from models.criteria.rules.transcript.draft import Say
from models.criteria.rules.transcript.model import SUMMING, Direction
from models.criteria.rules.transcript.review import review_file
from models.criteria.rules.transcript.structure.outline import IN, OUT
from models.criteria.rules.validation import check_table
from models.shared.refusals import NotANumber, OutOfRange, UnknownButton
from tests.criteria.drawn_tables import draw_table
from tests.criteria.rules.own_rows import (
    BLOCKS,
    HEADINGS,
    PARTS,
    SHAPE,
    TOTAL,
    UNSIGNED,
    make_rows,
    shape,
)
from tests.tiers import list_seeds

T = translator("vi")


def review(rows, *corrections):
    """Return the grid's status and the document; corrections are written `key=value`."""
    file_review = review_file(rows, [check_correction(*x.split("=")) for x in corrections], 2026)
    data = build_document(file_review.draft, "Bảng", 2026, {}) if file_review.draft.base else None
    return build_grid(file_review, T).status, data


MERGED = """
Nội dung | Điều kiện chấm điểm | | Điểm tối đa
I. CHUYÊN MÔN (60 điểm) | | | 60
1. Kế hoạch (35 điểm) | 1. Ban hành kế hoạch đầu năm | | 5
 | 2. Hoàn thành các chỉ tiêu | | 20
 | 3. Sơ kết giữa năm | | 10
2. Hồ sơ (25 điểm) | 1. Trả hồ sơ đúng hạn | | 15
 | 2. Số hóa (10 điểm) | 1. Hồ sơ mới | 6
 | | 2. Hồ sơ cũ | 4
II. PHONG TRÀO (40 điểm) | | | 40
1. Phát động (40 điểm) | 1. Ký giao ước thi đua | | 15
 | 2. Tổ chức đợt thi đua ngắn ngày | | 25
TỔNG ĐIỂM | | | 100
"""


def test_the_sums_choose_the_column_of_items_beside_merged_groups():
    status, data = review(make_rows(MERGED))

    assert (status.tone, shape(data)) == ("good", [[[5, 20, 10], [15, [6, 4]]], [[15, 25]]])


def test_numbers_between_groups_and_items_belong_to_the_items():
    text = """
    Nhóm tiêu chí | TT | Tiêu chí | Điểm tối đa
    I. Nhiệm vụ (30 điểm) | 1 | Kế hoạch | 10
     | 2 | Báo cáo | 20
    II. Điểm thưởng (tối đa 5 điểm) | 3 | Sáng kiến | 4
     | 4 | Mô hình | 3
     | | Tổng cộng | 30
    """
    status, data = review(make_rows(text))

    assert (status.tone, shape(data), data["bonus"]["max"]) == ("good", [[10, 20]], 5)


def test_items_behind_the_points_are_found_under_the_heading_of_an_explanation():
    text = """
    Nội dung | Điểm | Yêu cầu
    I. Nhiệm vụ (30 điểm) | 10 | Lập kế hoạch
     | 20 | Gửi báo cáo
    II. Phong trào (70 điểm) | 30 | Phát động
     | 40 | Sơ kết
    Tổng cộng | 100 |
    """
    status, data = review(make_rows(text))

    assert (status.tone, shape(data)) == ("good", [[10, 20], [30, 40]])


def test_a_column_of_rules_is_known_by_its_words_and_a_missing_first_part_is_made():
    text = PARTS.replace("I | Chuyên môn | 60", "").replace("| 20", "| 20 | Mỗi lần trễ trừ 1 điểm")
    status, data = review(make_rows(f"{HEADINGS} | Cộng, trừ thế nào", text, TOTAL))

    assert (status.tone, shape(data)) == ("good", SHAPE)
    assert data["sections"][0]["children"][1]["kind"] == "subtract"


def test_an_unused_row_takes_the_tick_away_and_no_answer_fills_its_gap():
    rows = make_rows(HEADINGS, PARTS.replace("2 | Trả hồ sơ đúng hạn", " | "), TOTAL)
    [doubt, *_] = review_file(rows, (), 2026).draft.doubts

    assert review(rows)[0].label == "Còn 1 dòng có điểm chưa dùng"
    assert Say.POINTS not in [offer.what for offer in doubt.offers]

    status, data = review(rows, "kind.3=item")
    assert (status.tone, shape(data)) == ("good", SHAPE)


def test_a_total_that_agrees_gives_no_tick_until_the_unused_row_is_left_out():
    rows = make_rows(HEADINGS, PARTS, " | | 7", TOTAL)

    assert review(rows)[0].tone == "bad"
    status, data = review(rows, "kind.7=skip")
    assert (status.tone, shape(data)) == ("good", SHAPE)
    assert "row" not in [entry["kind"] for entry in data["source"]["unused"]]


@pytest.mark.parametrize(
    ("heading", "cell", "tone"),
    [
        ("Khác", "2", "waiting"),
        ("Hội đồng chấm", "Mỗi lần trễ trừ 1 điểm", "waiting"),
        ("Kết quả", "Trễ hạn thì không được điểm", "waiting"),
        ("Tài liệu", "Thiếu mỗi báo cáo trừ 2", "waiting"),
        ("Khác", "Trễ: -1/lần", "waiting"),
        ("Tự chấm", "18 điểm", "good"),
        ("Thời hạn", "Trước 15/11", "good"),
        ("Tài liệu", "Báo cáo số 12-BC/UBND", "good"),
    ],
)
def test_an_unread_column_with_numbers_or_rules_withholds_the_tick(heading, cell, tone):
    rows = make_rows(f"{HEADINGS} | {heading}", PARTS.replace("| 20", f"| 20 | {cell}"), TOTAL)
    grid = build_grid(review_file(rows, (), 2026), T)
    [section] = grid.sections

    assert grid.status.tone == tone
    assert (section.rows[2].cells[3].remark == "chưa dùng") == (tone == "waiting")
    assert len(section.folded) == (tone == "good")
    if tone != "good":
        assert "ignore" in dict(section.columns[3].options)
    assert review(rows, "role.0.3=ignore")[0].tone == "good"


def test_an_unread_column_gives_its_rules_once_it_is_named():
    text = PARTS.replace("| 20", "| 20 | Mỗi lần trễ trừ 1 điểm")
    rows = make_rows(f"{HEADINGS} | Kết quả", text, TOTAL)
    status, data = review(rows, "role.0.3=rule")

    assert report_import(review(rows)[1], T)[0] == "⚠️ Còn 1 cột chưa dùng."
    assert report_import(review(rows, "role.0.3=ignore")[1], T)[0].startswith("✅")
    assert (status.tone, data["sections"][0]["children"][1]["kind"]) == ("good", "subtract")


def test_rows_whose_heading_is_missing_stand_beside_the_row_before():
    numbers = {"1": 10, "2": 10, "3.1": 30, "3.2": 20, "4.1": 15, "4.2": 10, "5": 5}
    rows = make_rows(
        HEADINGS, *(f"{number} | Việc phải làm | {x}" for number, x in numbers.items())
    )

    assert shape(review(rows)[1]) == [list(numbers.values())]


PLAIN = (
    "Nội dung | Điểm\nViệc chung | 50\nKế hoạch | 20\nBáo cáo | 25\nViệc riêng | 40\nHội họp | 30"
)


@pytest.mark.parametrize(
    ("text", "corrections", "expected"),
    [
        (PLAIN, "kind.1=part kind.4=part", [[20, 25], [30]]),
        (PLAIN, "kind.4=part kind.1=part points.3=30", [[20, 30], [30]]),
        (PLAIN, "kind.1=skip kind.4=note", [[20, 25, 30]]),
        (PLAIN, "kind.2=in kind.3=in kind.3=out", [[20], [25], [40], [30]]),
        (MERGED, "kind.2.0=bonus", [[[15, [6, 4]]], [[15, 25]]]),
        (MERGED, "kind.6.1=whole", [[[5, 20, 10], [15, 10]], [[15, 25]]]),
        (HEADINGS + PARTS, "kind.1=whole", [[60], [25, 15]]),
        (HEADINGS + PARTS, "kind.4=group", [[40, 20, [25, 15]]]),
        (HEADINGS + PARTS, "kind.4=item", [[40, 20], [40], [25], [15]]),
        (HEADINGS + PARTS, "kind.3=skip kind.3=item", SHAPE),
        (HEADINGS + PARTS, "kind.3=deduction", [[40], [25, 15]]),
        (HEADINGS + PARTS.replace("Phong trào", "Điểm thưởng"), "kind.4=part", SHAPE),
        (HEADINGS + PARTS.replace("Nhân rộng điển hình", "Tổng cộng"), "kind.6=item", SHAPE),
        ("Nội dung | Điểm | Khác\nHọp | 1 | 30\nHọc | 2 | 70", "role.0.2=points", [[30, 70]]),
    ],
)
def test_a_correction_does_what_it_says(text, corrections, expected):
    rows = make_rows(text)
    _, data = review(rows, *corrections.split())

    assert (shape(data), check_table(data)) == (expected, [])


def test_a_grid_of_numbers_is_shown_even_if_it_is_not_recognised():
    rows = make_rows("Họp | 7 | x\nHọc | 9 | x\nThi | 11 | x")

    assert shape(review(rows)[1]) == [[7, 9, 11]]
    with pytest.raises(NoTableFound):
        review(rows[:1])


def test_another_table_of_the_file_is_chosen_or_joined():
    second = "I | Đoàn thể | 30\n1 | Công đoàn | 10\n2 | Chi đoàn | 20"
    rows = make_rows(HEADINGS, PARTS, "Bảng thứ hai", HEADINGS, second)

    assert shape(review(rows, "table=0")[1]) == SHAPE
    assert shape(review(rows, "kind.2=skip", "table=1")[1]) == [[10, 20]]
    assert shape(review(rows, "table=all")[1]) == [*SHAPE, [10, 20]]


@pytest.mark.parametrize(
    ("correction", "refusal"),
    [
        ("kind.1=unused", UnknownButton),
        ("role.1=name", UnknownButton),
        ("points.1=mười", NotANumber),
        ("points.1=99999", OutOfRange),
        ("start=0", OutOfRange),
    ],
)
def test_a_correction_that_the_grid_does_not_offer_is_refused(correction, refusal):
    with pytest.raises(refusal):
        check_correction(*correction.split("="))


@pytest.mark.parametrize("seed", list_seeds(60))
def test_any_corrections_leave_a_grid_and_a_valid_table(seed):
    rng = Random(seed)  # noqa: S311 - the same corrections on every run
    rows = make_rows(
        "Bảng điểm", rng.choice([MERGED, HEADINGS + PARTS + TOTAL, PLAIN, BLOCKS, UNSIGNED])
    )
    choices = (
        lambda: f"kind.{rng.randrange(14)}={rng.choice([*CHOSEN_KINDS, *SUMMING, IN, OUT])}",
        lambda: f"price.{rng.randrange(14)}={rng.choice(list(Direction))}",
        lambda: f"kind.{rng.randrange(14)}={rng.choice(CHOSEN_KINDS[:5])}",
        lambda: f"kind.{rng.randrange(14)}.{rng.randrange(2)}={rng.choice(GROUP_KINDS)}",
        lambda: f"points.{rng.randrange(14)}={rng.randrange(30)}",
        lambda: f"role.1.{rng.randrange(5)}={rng.choice(list(ColumnRole))}",
    )
    _, data = review(rows, *(rng.choice(choices)() for _ in range(rng.randint(1, 8))))

    if data is not None:
        assert check_table(data) == []


WORK = ("Ban hành", "Thực hiện", "Kiểm tra", "Báo cáo", "Sơ kết", "Tuyên truyền", "Rà soát")
TOPICS = ("kế hoạch", "quy chế", "hồ sơ", "ngân sách", "phong trào", "công vụ", "dân vận")


def invent_table(rng):
    """Return parts, as (name, items); an item is (name, points)."""
    names = iter(rng.sample([f"{work} {topic}" for work in WORK for topic in TOPICS], 30))
    return [
        (next(names), [(next(names), rng.randint(2, 30)) for _ in range(rng.randint(2, 5))])
        for _ in range(rng.randint(2, 4))
    ]


def lay_out(parts, rng):
    """Draw the parts with a random choice and order of columns, headings and moved borders."""
    is_merged = rng.random() < 0.4
    names = rng.choice(["Tiêu chí", "Điều kiện chấm điểm", "Việc cần làm"])
    maximum = rng.choice(["Điểm tối đa", "Điểm", "Mức"])
    cells = []
    for numeral, (part, items) in zip(("I", "II", "III", "IV"), parts, strict=False):
        worth = sum(points for _, points in items)
        cells += [] if is_merged else [{"TT": numeral, names: part, maximum: worth}]
        for number, (name, points) in enumerate(items, 1):
            group = f"{part} ({worth} điểm)" if number == 1 else ""
            own = {"Tự chấm": points - rng.randint(0, 1), "Phụ trách": "Văn phòng"}
            cells.append({"TT": number, "Nhóm": group, names: name, maximum: points, **own})
    total = sum(points for _, items in parts for _, points in items)
    cells.append({names: "Tổng cộng", maximum: total})
    last = [maximum, *rng.sample(["Tự chấm", "Phụ trách"], rng.randint(0, 2))]
    rng.shuffle(last)
    columns = [*["TT"] * (rng.random() < 0.7), *["Nhóm"] * is_merged, names, *last]
    if rng.random() < 0.2:
        rng.shuffle(columns)
    rows = [columns] * (rng.random() < 0.7) + [[x.get(c, "") for c in columns] for x in cells]
    moved, below = rng.randrange(len(columns)), rng.randrange(len(rows))
    step = rng.choice([-200, -28, 28, 200])
    return draw_table(rows, lambda row, border: step * (border == moved and row >= below))


def list_items(entries):
    for entry in entries:
        yield from list_items(entry["children"]) if "children" in entry else [entry]


@pytest.mark.slow
def test_a_random_table_in_a_random_layout_is_read_right_or_not_ticked():
    ticked = 0
    for seed in (*range(200), 700):  # in the last, the rows' numbers are taken for names
        rng = Random(seed)  # noqa: S311 - the same tables on every run
        parts = invent_table(rng)
        try:
            rows = read_rows(lay_out(parts, rng), "docx")
            unnamed = review_file(rows, (), 2026).open_columns
        except NoTableFound:
            continue
        # Self-scores without a heading are asked about; waving them through must be safe too.
        status, data = review(rows, *(f"{key}=self" for key in unnamed))
        if status.tone == "good":
            ticked += 1
            items = [(item["name_vi"], item["max"]) for item in list_items(data["sections"])]
            assert items == [item for _, own in parts for item in own], seed
            assert shape(data) == [[points for _, points in own] for _, own in parts], seed

    assert ticked > 170
