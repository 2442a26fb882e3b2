"""Random tables with ceilings, blocks and unsigned prices are read right, or get no tick."""

from dataclasses import dataclass, field
from itertools import count
from random import Random

import pytest

from handlers.criteria.transcript_grid import describe_status
from handlers.toolkit.i18n import translator
from models.criteria.rules.items import parse_answer
from models.criteria.rules.points import sum_sheet
from models.criteria.rules.table import read_table
from models.criteria.rules.transcript.issues import find_issues
from models.criteria.rules.transcript.review import review_file
from tests.criteria.rules.own_rows import HEADINGS, PARTS, TOTAL, check_shown_limits, make_rows
from tests.criteria.rules.transcript.grid_helpers import Owner
from tests.tiers import list_seeds

T = translator("vi")
MOST_TAPS = 15
SENTENCES = {
    "minus": ("Mỗi lần trừ {} điểm", "-{} điểm/lần", "{} điểm/lần", "Mỗi vụ: {} điểm"),
    "plus": ("Mỗi lần được {} điểm", "+{} điểm/lần", "{} điểm/lần", "Mỗi vụ: {} điểm"),
}


@dataclass
class Row:
    """What a row means. `meant` is the remedy that its writer would press."""

    name: str
    points: int = 0
    meant: str = ""
    price: int = 0
    rows: list[Row] = field(default_factory=list)
    cell: str = ""
    rule: str = ""
    most_times: int = 0

    def score(self, answers):
        if self.rows:
            added = sum(row.score(answers) for row in self.rows)
            return max(added, -self.price) if self.price else min(added, self.points)
        given = answers[self.name]
        if self.meant == "minus":
            given = min(given, self.most_times or given)
            left = self.points - given * self.price
            return max(left, 0) if self.points else left
        return min(given * self.price, self.points) if self.price else given

    def means(self, remedy):
        return remedy == self.meant != "" or (remedy == "once" and self.most_times == 1)

    def walk(self):
        yield self
        for row in self.rows:
            yield from row.walk()


class Writer:
    def __init__(self, seed):
        self.rng = Random(seed)  # noqa: S311 - the same tables on every run
        self.names = (f"Việc {chr(97 + n // 26)}{chr(97 + n % 26)}x" for n in count())
        self.parts = [self.write_heading(3) for _ in range(self.rng.randint(2, 3))]

    def write_item(self):
        points, meant = self.rng.choice((10, 15, 20)), self.rng.choice(("", "", *SENTENCES))
        price = self.rng.randint(1, 4) if meant else 0
        rule = self.rng.choice(SENTENCES[meant]).format(price) if meant else ""
        return Row(next(self.names), points, meant, price, cell=str(points), rule=rule)

    def write_price(self, meant, limit, *, is_signed):
        price, sign = self.rng.randint(1, 4), {"minus": "-", "plus": "+"}[meant] * is_signed
        row = Row(next(self.names), limit, meant, price, cell=f"{sign}{price} điểm/lần")
        if sign == "-":
            row.most_times = self.rng.choice((0, 1, 2))
            row.cell = (row.cell, f"-{price}", f"-{price}/lần (tối đa {2 * price})")[row.most_times]
        return row

    def write_heading(self, depth):
        rng, name = self.rng, next(self.names)
        if depth > 1 and rng.random() < 0.3:
            return self.write_blocks(name)
        rows = [
            self.write_heading(depth - 1) if depth > 1 and rng.random() < 0.3 else self.write_item()
            for _ in range(rng.randint(2, 3))
        ]
        points, meant = sum(row.points for row in rows), ""
        cell = str(points)
        if rng.random() < 0.4:
            points, meant = points - 3, "ceiling"
            cell = rng.choice((f"{points}", f"{points} (tối đa)", f"Tối đa {points} điểm"))
            name += rng.choice(("", f" (tối đa {points} điểm)"))
            if rng.random() < 0.3:
                rows.append(self.write_price("plus", points, is_signed=False))
        if rng.random() < 0.2:
            rows.append(self.write_price("minus", 0, is_signed=rng.random() < 0.5))
        return Row(name, points, meant, rows=rows, cell=cell)

    def write_blocks(self, name):
        rng = self.rng
        points, cap = rng.choice((30, 40)), rng.choice((5, 30))
        gains = [Row(next(self.names), 10, cell="10")] * rng.randint(0, 1)
        gains += [self.write_price("plus", points, is_signed=rng.random() < 0.5) for _ in "ab"]
        losses = [self.write_price("minus", 0, is_signed=rng.random() < 0.5) for _ in "ab"]
        blocks = [
            Row("Điểm cộng", points, "ceiling", rows=gains, cell=f"+{points} điểm (tối đa)"),
            Row("Điểm trừ", 0, price=cap, rows=losses, cell=f"-{cap} điểm (tối đa)"),
        ]
        return Row(name, points, rows=blocks, cell=str(points))

    def lay_out(self):
        """Return the rows of the file, and what each of them means."""
        is_dotted = self.rng.random() < 0.5
        styles = (("I", "II", "III"), "12345", ("a)", "b)", "c)", "d)", "đ)"), "12345")

        def write(rows, above):
            for at, row in enumerate(rows):
                path = (*above, str(at + 1))
                number = ".".join(path) if is_dotted else styles[len(above)][at]
                number = (
                    f"{styles[2][int(path[2]) - 1][0]}.{number}"
                    if path[3:] and not is_dotted
                    else number
                )
                yield f"{number} | {row.name} | {row.cell} | {row.rule}"
                yield from write(row.rows, path)

        points = sum(part.points for part in self.parts)
        lines = [
            "TT | Nội dung | Điểm | Cách chấm",
            *write(self.parts, ()),
            f" | Tổng cộng | {points} |",
        ]
        meanings = [Row(""), *(row for part in self.parts for row in part.walk()), Row("")]
        return make_rows(*lines), meanings

    def compare_scores(self, data):
        table = read_table(data)
        leaves = [row for part in self.parts for row in part.walk() if not row.rows]
        items = {x.name: next(y for y in table.items if x.name in y.name_vi) for x in leaves}
        for _ in range(5):
            given = {row.name: self.rng.choice((0, 1, 3, 9)) for row in leaves}
            answers = {x.code: parse_answer(x, str(given[name])) for name, x in items.items()}
            totals = sum_sheet(table, answers)
            assert list(totals.by_part.values()) == [part.score(given) for part in self.parts]


@pytest.mark.parametrize("seed", list_seeds(40))
def test_a_table_is_right_once_it_is_ticked_and_its_remedies_lead_there(seed):
    writer, corrections = Writer(seed), []
    rows, meanings = writer.lay_out()
    review = review_file(rows, corrections, 2026)
    while issues := find_issues(review):
        assert describe_status(review, issues, T).tone != "good"
        right = (
            x
            for issue in issues
            for x in issue.remedies
            if x.rows == 1 and meanings[issue.row].means(x.value)
        )
        remedy = next(right, None)
        assert remedy, issues
        corrections.append(remedy[:2])
        assert len(corrections) <= MOST_TAPS
        review = review_file(rows, corrections, 2026)

    assert describe_status(review, [], T).tone == "good"
    writer.compare_scores(review.written.data)
    check_shown_limits(review)


@pytest.mark.parametrize("seed", list_seeds(60))
def test_a_limit_inside_the_bonuses_or_deductions_holds_for_its_rows(seed):
    rng = Random(seed)  # noqa: S311
    name, sign, factor = rng.choice((("Điểm trừ", "-", -1), ("Điểm thưởng", "+", 1)))
    cell = rng.choice(("{}", f"{sign}{{}}", " | {}"))
    numbers = rng.choice((("{}.1", "{}.2"), "ab", "--"))
    lines, expected = [f"III | {name} | {cell.format(30)}"], {}
    for group, limit in enumerate(rng.sample(range(5, 12), 2), 1):
        words = rng.choice(("", f" (tối đa {limit} điểm)"))
        lines.append(f"{group} | Nhóm việc{words} | {cell.format(limit)}")
        for number, letter in zip(numbers, "xy", strict=True):
            price, item = rng.randint(1, 3), f"Việc {'ab'[group - 1]}{letter}"
            row = rng.choice((f", mỗi lần | {cell}", f" | {cell}/lần", ": {} điểm/lần |"))
            lines.append(f"{number.format(group)} | {item}{row.format(price)}")
            expected[item] = [factor * price, factor * limit]
    owner = Owner(f"{HEADINGS} | {name}" if "|" in cell else HEADINGS, PARTS, TOTAL, *lines)

    assert owner.is_ticked
    assert {
        x: [score_alone(owner, x, count) for count in ("1", "20")] for x in expected
    } == expected


def score_alone(owner, words, answer):
    """What an answer adds to a sheet without any other answer but full standard points."""
    table = read_table(owner.data)
    answers = {
        item.code: parse_answer(item, answer if words in item.name_vi else "0")
        for item in table.items
    }
    answers |= {x.code: parse_answer(x, str(x.max)) for part in table.sections for x in part.items}
    return sum_sheet(table, answers).final - 100
