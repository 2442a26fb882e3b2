"""Where the file is silent its row asks, and one of the row's remedies puts it right."""

from dataclasses import replace
from random import Random

import pytest

from handlers.criteria.transcript_grid import build_grid
from handlers.toolkit.file_grid import list_changes
from models.criteria.rules.editing.lines import read_lines
from models.criteria.rules.editing.rows import RowEdit, edit_row
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.corrections import check_correction
from models.criteria.rules.transcript.issues import IssueCause, find_issues
from models.criteria.rules.transcript.model import UNREAD_PAGE
from models.criteria.rules.transcript.proposals import find_contradictions
from models.criteria.rules.transcript.review import review_file
from tests.criteria.rules.own_rows import (
    HEADINGS,
    PARTS,
    SILENT_GROUP,
    TOTAL,
    UNSIGNED,
    find,
    make_rows,
    shape,
)
from tests.criteria.rules.transcript.grid_helpers import Owner, T
from tests.tiers import list_seeds


def test_a_price_without_a_sign_is_asked_about_and_stays_free_until_then():
    owner = Owner(UNSIGNED)

    assert (owner.causes, owner.is_ticked) == ([IssueCause.PRICE] * 3, False)
    assert [fix.label for fix in owner.fixes[:3]] == ["Trừ", "Cộng", "Tự nhập điểm"]
    assert owner.list_kinds() == ["points"] * 4

    owner.press("Trừ").press("Cộng").press("Tự nhập điểm")

    assert (owner.list_kinds(), owner.is_ticked) == (
        ["points", "subtract", "count", "points"],
        True,
    )
    assert [row.cells[-1].text for row in owner.grid.sections[0].rows[1:4]] == [
        "0 lần → 20; 2 lần → 12",
        "0 lần → 0; 2 lần → 10 (tối đa 20)",
        "Tự nhập điểm",
    ]
    assert find_contradictions(read_table(owner.data)) == []
    assert find(owner.data, "I.3")["name_vi"] == "An toàn điện (Để chập cháy: 5 điểm/vụ)"


def test_like_rows_are_answered_by_one_correction():
    owner = Owner(UNSIGNED).press("Trừ: cả 3 dòng")

    assert (owner.list_kinds()[1:], owner.is_ticked) == (["subtract"] * 3, True)
    assert len(owner.corrections) == 1


@pytest.mark.parametrize(
    ("words", "kind"),
    [
        ("Mỗi mô hình giảm nghèo: 2 điểm", "points"),
        ("Mỗi vụ gây rối nơi công cộng 2 điểm", "points"),
        ("Mỗi lần dạy thêm 2 điểm", "points"),
        ("Mỗi vụ xử phạt 2 điểm", "points"),
        ("Mỗi chỉ tiêu không đạt được: 2 điểm", "points"),
        ("Mỗi lần vi phạm tính 2 điểm", "points"),
        ("Mất trật tự: 2 điểm/lần", "points"),
        ("Mỗi sáng kiến cộng 2 điểm", "points"),
        ("-2 điểm/lần", "subtract"),
        ("Trừ điểm với mỗi hồ sơ trễ: 2 điểm", "subtract"),
        ("+2 điểm/bài", "count"),
        ("Mỗi lần phát hiện sai phạm được 2 điểm", "count"),
    ],
)
def test_only_a_sign_or_a_verb_of_the_price_itself_gives_it_a_direction(words, kind):
    owner = Owner(f"{HEADINGS} | Cách chấm", f"1 | Việc một | 10 | {words}\n2 | Khác | 90 |", TOTAL)

    assert (owner.list_kinds()[0], owner.is_ticked) == (kind, kind != "points")


@pytest.mark.parametrize(
    "text",
    [
        f"{HEADINGS} | Điểm trừ\n1 | Họp | 10 | Vắng: 2 điểm/lần\n2 | Khác | 90 |",
        f"{HEADINGS}\n1 | Họp | 10\n1.1 | Điểm trừ |\n- | Vắng: 2 điểm/lần |\n2 | Khác | 90",
    ],
)
def test_a_column_or_a_heading_gives_the_direction(text):
    owner = Owner(text, TOTAL)

    assert (owner.list_kinds(), owner.is_ticked) == (["subtract", "points"], True)


@pytest.mark.parametrize("heading", ["III | Điểm cộng, điểm trừ |\n1", "III"])
@pytest.mark.parametrize(("label", "part"), [("Trừ", "deductions"), ("Cộng", "bonus")])
def test_a_price_beside_the_parts_asks_too(heading, label, part):
    owner = Owner(HEADINGS, PARTS, f"{heading} | Đơn thư | 2 điểm/lần", TOTAL)

    assert owner.causes == [IssueCause.PRICE]
    assert "per_unit" not in owner.data["bonus"]["items"][0]

    owner.press(label)

    assert (owner.data[part]["items"][0]["per_unit"], owner.is_ticked) == (2, True)


def test_the_head_is_told_of_a_stored_guess_until_she_has_chosen_the_rule():
    data = Owner(UNSIGNED).data | {"id": "bang-tieu-chi-2026"}
    find(data, "I.2").update(kind="count", params={"per_unit": 4})
    index = next(at for at, line in enumerate(read_lines(data)) if line.code == "I.2")

    assert [rule.item.code for rule in find_contradictions(read_table(data))] == ["I.2"]
    assert find_contradictions(read_table(data | {"id": "typed-by-hand"})) == []
    for edit, typed in (
        (RowEdit.EACH, "4"),
        (RowEdit.LESS, "Xây không phép = 4"),
        (RowEdit.FREE, ""),
    ):
        assert find_contradictions(read_table(edit_row(data, index, edit, typed)[0])) == []


@pytest.mark.parametrize(
    ("labels", "points"),
    [(["Tính tối đa 20"], 100), (["Lấy tổng 30", "Lấy tổng 40", "Lấy tổng 110"], 110)],
)
def test_a_sum_that_differs_is_mended_at_its_row_and_no_row_moves(labels, points):
    owner = Owner(SILENT_GROUP)
    before = shape(owner.data)

    assert (owner.causes, owner.grid.status.label) == (
        [IssueCause.SUM],
        "Cộng được 110, tệp ghi 100",
    )

    for label in labels:
        assert not owner.is_ticked
        owner.press(label)

    assert (owner.is_ticked, owner.data["scale"]["base_max"]) == (True, points)
    assert shape(owner.data) == before


def test_an_unnumbered_list_that_differs_is_asked_about_at_its_item():
    text = SILENT_GROUP.replace("1.1 |", "- |").replace("1.2 |", "- |").replace("1.3 |", "- |")

    assert shape(Owner(text).press("Tính tối đa 20").data) == [[[10, 10, 10], 10], [40, 30]]
    assert Owner(text).press("Chỉ là diễn giải").is_ticked


def test_a_row_without_points_is_offered_what_is_missing():
    owner = Owner(HEADINGS, PARTS.replace("| 15", "|"), TOTAL)

    assert owner.causes == [IssueCause.NO_POINTS]
    assert owner.press("15 điểm").is_ticked


@pytest.mark.parametrize(
    ("text", "label", "kind"),
    [
        (PARTS + TOTAL + "\nLưu ý: mỗi ngày nộp muộn trừ 1 điểm", "Điểm trừ", "deduction"),
        (
            PARTS.replace("Phong trào", "Phong trào (mỗi lần vắng trừ 1 điểm)") + TOTAL,
            "Trừ",
            "subtract",
        ),
        (
            PARTS + " | Chậm từ 3 đến 5 ngày, mỗi lần trừ 2 điểm |\n" + TOTAL,
            "Tự nhập điểm",
            "points",
        ),
    ],
)
def test_a_deduction_that_counts_nowhere_is_open(text, label, kind):
    owner = Owner(HEADINGS, text)

    assert (owner.causes, owner.is_ticked) == ([IssueCause.DEDUCTION], False)
    assert owner.press(label).is_ticked
    assert owner.list_kinds()[-1] == kind


@pytest.mark.parametrize(
    "text",
    [
        f"{PARTS} | Ghi chú: mỗi lỗi trong phần II trừ 2 điểm |\n{TOTAL}",
        f"{PARTS}{TOTAL}\nGửi báo cáo muộn: 2 điểm/ngày.",
    ],
)
def test_a_price_in_a_remark_is_no_rule_of_the_item_above(text):
    owner = Owner(HEADINGS, text)

    assert (owner.list_kinds(), owner.is_ticked) == (["points"] * 4, False)
    assert owner.press("Điểm trừ").is_ticked
    assert owner.data["deductions"]["items"][0]["per_unit"] == 2


@pytest.mark.parametrize(("label", "kinds"), [("Trừ", ["subtract"]), ("Cộng", ["count"] * 2)])
def test_unsigned_prices_below_an_item_are_asked_about_once(label, kinds):
    prices = "- | Đơn thư | 2 điểm/đơn\n- | Phản ánh | 1 điểm/lần"
    owner = Owner(HEADINGS, PARTS, prices, TOTAL)

    assert owner.causes == [IssueCause.PRICE]
    assert owner.press(label).is_ticked
    assert owner.list_kinds()[3:] == kinds


def test_an_unread_page_is_open_until_it_is_left_out():
    *rows, page = make_rows(HEADINGS, PARTS, TOTAL, UNREAD_PAGE.format(number=2))
    owner = Owner(rows=[*rows, replace(page, hidden=True)])

    assert "Trang 2" in owner.grid.questions[0].text
    assert not owner.is_ticked
    assert owner.press("Bỏ qua trang này").is_ticked


def test_a_table_beyond_the_limit_says_so_on_its_grid(monkeypatch):
    monkeypatch.setattr("models.criteria.rules.validation.MOST_ROWS", 5)
    owner = Owner(HEADINGS, PARTS, TOTAL)

    assert (owner.causes, owner.grid.status.tone) == ([IssueCause.LIMIT], "bad")
    assert "5" in owner.grid.questions[0].text


def test_a_heading_around_all_parts_is_held_against_them():
    owner = Owner(HEADINGS, "A | ĐIỂM CHUẨN | 90", PARTS)

    assert owner.causes == [IssueCause.SUM]
    assert owner.press("Lấy tổng 100").causes == []


CELLS = (
    ("I", "II", "1", "2", "3", "1.1", "a", "b", "-", "", "A"),
    (
        *["Việc tốt"] * 4,
        "Điểm cộng",
        "Điểm trừ",
        "Điểm cộng, điểm trừ",
        "Việc (tối đa 20 điểm)",
        "Tổng cộng",
        "Mỗi lần chậm trừ 2 điểm",
    ),
    ("", "", "10", "20", "5", "-2", "0", "0-5", "2 điểm/lần", "+3", "+1đ/bài", "-1/lần", "10¶5"),
    (*[""] * 5, "Tốt: 10 điểm; khá: 5 điểm", "Mỗi lỗi trừ 1 điểm", "Vắng: 1 điểm/lần"),
)


@pytest.mark.parametrize("seed", list_seeds(100))
def test_any_rows_and_any_remedies_leave_a_grid_and_a_valid_table(seed):
    rng = Random(seed)  # noqa: S311 - a table that can be made again
    lines = (" | ".join(map(rng.choice, CELLS)) for _ in range(rng.randint(3, 16)))
    rows = make_rows(f"{HEADINGS} | Cách chấm", PARTS, *lines)
    corrections = []
    for _ in range(4):
        review = review_file(rows, corrections, 2026)
        grid, issues = build_grid(review, T), find_issues(review)
        cells = (x for section in grid.sections for row in section.rows for x in row.cells)

        assert list(review.faults) == []
        assert len(grid.questions) + sum(bool(cell.question) for cell in cells) == len(issues)

        remedies = [x for issue in issues for x in issue.remedies if x.value]
        assert all(list_changes({"fix": f"{x.key}={x.value}"}) == [x[:2]] for x in remedies)
        corrections += [check_correction(*x[:2]) for x in rng.sample(remedies, bool(remedies))]
