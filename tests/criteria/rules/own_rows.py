"""Write an official's table as text, and look into the document that it becomes."""

import re
from dataclasses import replace

from handlers.criteria.transcript_grid import build_grid
from handlers.toolkit.i18n import translator
from models.criteria.rules.transcript.document import build_document
from models.criteria.rules.transcript.draft import build_draft
from models.criteria.rules.transcript.structure.tables import FileRow, find_criteria_tables
from models.criteria.rules.validation import check_table

HEADINGS = "TT | Nội dung | Điểm tối đa"
PARTS = """
I | Chuyên môn | 60
1 | Hoàn thành kế hoạch | 40
2 | Trả hồ sơ đúng hạn | 20
II | Phong trào | 40
1 | Phát động thi đua | 25
2 | Nhân rộng điển hình | 15
"""
TOTAL = " | Tổng cộng | 100"
SHAPE = [[40, 20], [25, 15]]
CEILINGS = """
I | Chuyên môn (tối đa 60 điểm) |
1 | Hoàn thành kế hoạch năm | +40
2 | Trả hồ sơ đúng hạn | +20
3 | Có sáng kiến được công nhận | +10
II | Phong trào (tối đa 40 điểm) |
1 | Phát động thi đua | +25
2 | Ký giao ước thi đua | +15
3 | Tham gia hoạt động chung của Cụm | +3đ/lần
 | Tổng điểm | 100
"""


def make_rows(*texts):
    """Bars separate cells and ¶ their lines; ! marks a bold row, ~ a hidden one, > an indent."""
    return [
        FileRow(
            tuple(cell.strip().replace("¶", "\n") for cell in line.lstrip("!~>").split("|")),
            loose="|" not in line,
            bold=line.startswith("!"),
            hidden=line.startswith("~"),
            indent=len(line) - len(line.lstrip(">")),
        )
        for text in texts
        for line in map(str.strip, text.splitlines())
        if line
    ]


def write_document(table, answers=()):
    """Return a transcript's document, which must be valid, and its open questions."""
    draft = build_draft(replace(table, sent_for=2027), answers, (2026, 2027))
    data = build_document(draft, table.title, draft.year, {})
    assert check_table(data) == []
    return data, draft.doubts


def read(*texts):
    """Return the document of the only table in the texts; it must raise no question."""
    (table,) = find_criteria_tables(make_rows(*texts))
    data, doubts = write_document(table)
    assert doubts == ()
    return data


def shape(data):
    """The items' points, nested as the groups are."""
    entries = data.get("sections") or data["children"]
    return [shape(entry) if "children" in entry else entry["max"] for entry in entries]


def find(data, code):
    waiting = [*data["sections"], *(data[key] for key in ("bonus", "deductions") if key in data)]
    while waiting[0]["code"] != code:
        entry = waiting.pop(0)
        waiting += entry.get("children") or entry.get("items") or []
    return waiting[0]


def check_shown_limits(review):
    """Each limit that the grid shows at a bonus or deduction is the stored one, and no other."""
    t, lines = translator("vi"), review.table.transcript.lines
    shown = (row for section in build_grid(review, t).sections for row in section.rows)
    cells = {row.kind.key: row.cells for row in shown}
    for at, code in review.written.codes:
        line, entry = lines[at], find(review.written.data, code)
        if entry.get("kind") in (None, "bonus", "deduction") or entry["max"] == 0:
            loss = entry.get("violations", [{}])[0]
            limit = entry.get("max") or entry.get("taken_max") or loss.get("cap")
            *_, rule = row = cells[f"kind.{line.row}"]
            named = re.findall(r"tối đa ([0-9]+)", rule.text)
            if "một lần" in rule.text:
                named.append(str(entry.get("per_unit") or loss["points"]))
            assert named == ([str(limit)] if limit else []), entry
            if not line.written:
                typed = [cell.control.present for cell in row if cell.role == "points"]
                assert typed == [str(limit or "")], entry


def list_unused(data, kind):
    entries = data["source"]["unused"]
    return [(entry["text"], entry.get("points")) for entry in entries if entry["kind"] == kind]


UNSIGNED = """
TT | Nội dung | Điểm chuẩn | Cách chấm
1 | Thu thuế | 40 |
2 | Trật tự đô thị | 20 | Xây không phép: 4 điểm/vụ
3 | An toàn điện | 20 | Để chập cháy: 5 điểm/vụ
4 | Họp chi đoàn | 20 | Bỏ họp: 2 điểm/kỳ
 | Tổng cộng | 100 |
"""
CAPPED_GROUP = """
TT | Nội dung | Điểm chuẩn
I | Đoàn thể | 30
1 | Dự các cuộc thi (tối đa 20 điểm) | 20
1.1 | Thi hát | 10
1.2 | Thi kéo co | 10
1.3 | Thi tay nghề | 10
2 | Đăng ký thi đua | 10
II | Nghiệp vụ | 70
1 | Thu thuế | 40
2 | Quyết toán | 30
 | Tổng cộng | 100
"""
SILENT_GROUP = CAPPED_GROUP.replace(" (tối đa 20 điểm)", "")
BLOCKS = """
Nội dung | Thang điểm
1. Đoàn thể |
1.1 Điểm cộng | +40 điểm (tối đa)
1.1.1 Đăng ký thi đua | 10 điểm (tối đa)
1.1.2 Mở cuộc thi | 10 điểm/lần
1.1.3 Tin trên báo | 5 điểm/tin
1.2 Điểm trừ | - 40 điểm (tối đa)
1.2.1 Bỏ giao ban | -5 điểm/lần
Tổng điểm phần 1 | 40 điểm (tối đa)
2. Nghiệp vụ |
2.1 Điểm cộng | +60 điểm (tối đa)
2.1.1 Thu thuế | 35 điểm (tối đa)
2.1.2 Quyết toán | 25 điểm (tối đa)
2.2 Điểm trừ | - 10 điểm (tối đa)
2.2.1 Gửi số liệu trễ | -3 điểm/lần
2.2.2 Sai biểu mẫu | -1 điểm/lần
Tổng điểm phần 2 | 60 điểm (tối đa)
Tổng cộng | 100 điểm
"""
CAPPED_BONUS = """
III | Điểm thưởng | 10
1 | Sáng kiến | 4
1.1 | Sáng kiến cơ sở | 1 điểm/sáng kiến
1.2 | Sáng kiến của tỉnh | 3 điểm/sáng kiến
2 | Mô hình mới | 2 điểm/mô hình
"""
SHARED_LOSSES = """
TT | Nội dung | Điểm chuẩn | Cách chấm
I | Nghiệp vụ | 70 |
1 | Thu thuế | 40 |
2 | Quyết toán | 30 |
II | Kỷ cương | 30 | Tổng điểm trừ của mục không quá 5 điểm
1 | Báo cáo | 10 | Mỗi lần chậm trừ 2 điểm
2 | Giao ban | 10 | Mỗi lần vắng trừ 1 điểm
3 | Văn hóa công sở | 10 |
 | Tổng cộng | 100 |
"""
