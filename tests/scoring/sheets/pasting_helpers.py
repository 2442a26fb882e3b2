"""Filled tables of any size, and the ways in which a chat may carry them."""

from decimal import Decimal
from functools import cache
from itertools import pairwise, product
from random import Random
from typing import NamedTuple

from handlers.scoring.sheets.importing.pasting.reading import read_piece
from models.criteria.rules.table import CriteriaTable, read_table
from tests.criteria.rules.transcript.grid_helpers import Owner

HEADINGS = ("TT", "Nội dung", "Điểm chuẩn", "Điểm tự chấm", "Ghi chú")
PARTS = {
    "I": "Phát triển kinh tế",
    "II": "Văn hóa và xã hội",
    "III": "Xây dựng chính quyền",
    "IV": "Công tác thi đua",
}
TASKS = (
    *("Ban hành kế hoạch", "Tổ chức tuyên truyền", "Kiểm tra việc thực hiện", "Bố trí kinh phí"),
    *("Tập huấn cán bộ về", "Sơ kết công tác", "Nhân rộng mô hình", "Công khai kết quả"),
    *("Phân công phụ trách", "Vận động nhân dân tham gia"),
)
FIELDS = (
    *("thu ngân sách", "giảm nghèo bền vững", "chuyển đổi số", "Đề án 06", "bảo vệ môi trường"),
    *("nông thôn mới năm 2026", "cải cách hành chính", "phòng cháy, chữa cháy", "Chỉ thị 5"),
    *("an toàn giao thông", "bảo hiểm y tế", "khuyến học"),
)
SHARED_NAME = "Chế độ thông tin, báo cáo"
"""Each part has an item of this name."""
SEPARATORS = {"tabs": "\t", "pairs": "  ", "spaces": " ", "lines": "\n"}
SHORT_TABLE = """TT\tNội dung\tĐiểm chuẩn\tĐiểm tự chấm
I\tChuyên môn\t70\t63
1\tHoàn thành kế hoạch năm\t40\t36
2\tGiải quyết hồ sơ đúng hạn\t30\t27
II\tĐoàn thể\t30\t27
1\tSinh hoạt chi bộ đều đặn\t10\t10
2\tHoạt động công đoàn cơ sở\t10\t8
3\tPhong trào văn nghệ, thể thao\t10\t9
\tTổng cộng\t100\t90"""
SHORT_CRITERIA = "\n".join(" | ".join(x.split("\t")[:3]) for x in SHORT_TABLE.splitlines()[:-1])
SHORT_POINTS = {"I.1": 36, "I.2": 27, "II.1": 10, "II.2": 8, "II.3": 9}


class Filled(NamedTuple):
    document: dict
    table: CriteriaTable
    rows: list[tuple[str, ...]]
    points: dict[str, Decimal]


def write_figure(points):
    return f"{points.normalize():f}".replace(".", ",")


@cache
def make_filled_table(count, seed=0):
    """Import a table of `count` items in four parts, and fill it in."""
    rng = Random(seed)  # noqa: S311 - test data
    names = rng.sample([" ".join(words) for words in product(TASKS, FIELDS)], count)
    rows = []
    points = {}
    for part, title in PARTS.items():
        items = []
        for number in range(1, count // len(PARTS) + 1):
            most = Decimal(rng.choice((2, 3, 5, 10, 15)))
            own = points[f"{part}.{number}"] = most - Decimal(rng.choice((0, 0, 0, 0.5, 1, 2)))
            items.append((str(number), SHARED_NAME if number == 3 else names.pop(), most, own))
        rows += [(part, title, sum(x[2] for x in items), sum(x[3] for x in items)), *items]
    rows.append(("", "Tổng cộng", sum(x[2] for x in rows) / 2, sum(points.values())))

    written = [HEADINGS, *((*row[:2], *map(write_figure, row[2:]), "") for row in rows)]
    document = Owner(*(" | ".join(row[:3]) for row in written)).data
    return Filled(document, read_table(document), written, points)


def write_text(rows, way="tabs"):
    return "\n".join(SEPARATORS[way].join(row) for row in rows).strip()


def cut_at(text, places):
    """Cut a text into messages, which a chat trims."""
    pieces = (text[start:end].strip() for start, end in pairwise([0, *sorted(places), len(text)]))
    return list(filter(None, pieces))


def cut_every(text, length):
    return cut_at(text, range(length, len(text), length))


def read_pieces(pieces, table):
    stretches = ()
    for piece in pieces:
        pasted = read_piece(stretches, piece, table, "Tự chấm")
        stretches = pasted.stretches
    return pasted


def list_points(filled):
    return {code: x.actual if x.points is None else x.points for code, x in filled.answers.items()}
