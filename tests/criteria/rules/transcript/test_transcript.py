"""Criteria tables of many shapes, as officials write them, are read as they are meant."""

from decimal import Decimal
from random import Random

import pytest

from models.criteria.rules.transcript.document import build_document
from models.criteria.rules.transcript.draft import DoubtAnswer, Open, Say, build_draft
from models.criteria.rules.transcript.structure.tables import FileRow, find_criteria_tables
from models.criteria.rules.transcript.wording import parse_cell_points
from models.criteria.rules.validation import check_table
from tests.tiers import list_seeds

YEARS = (2026, 2027)
USUAL = """
CỤM THI ĐUA SỐ 3
BẢNG TIÊU CHÍ CHẤM ĐIỂM THI ĐUA NĂM 2026
STT | Nội dung tiêu chí | Điểm chuẩn | Điểm tự chấm | Ghi chú
I | Thực hiện nhiệm vụ chính trị | 60
1 | Hoàn thành các chỉ tiêu được giao | 40
a | Thu ngân sách | 25
b | Cải cách hành chính | 15
2 | Chế độ báo cáo; mỗi báo cáo chậm trừ 2 điểm | 20
II | Công tác thi đua | 40
1 | Phát động phong trào | 25
- | Có kế hoạch cụ thể
- | Có sơ kết, tổng kết
2 | Nhân rộng điển hình | 15
 | Tổng cộng | 100
III | Điểm thưởng | 10
1 | Được tặng Cờ thi đua của Chính phủ | 10
2 | Được tặng Bằng khen | 5
3 | Có sáng kiến | 0 - 3
IV | Điểm trừ
1 | Có cán bộ bị kỷ luật: trừ 5 điểm/người
"""
MERGED = """
Nội dung thi đua | Tiêu chí chấm điểm | Điểm tối đa | Tài liệu kiểm chứng
I. Xây dựng Đảng (50 điểm) | - Triển khai nghị quyết kịp thời | 20 | Nghị quyết
 | - Sinh hoạt chi bộ đúng quy định | 30 | Sổ họp
II. Đoàn thể (50 điểm) | Công đoàn vững mạnh | 25
 | Đoàn thanh niên hoạt động tốt | 25 | Sổ họp
Tổng cộng | | 100
"""
EXPLAINED = """
TT | Nội dung | Điểm | Cách chấm
1 | Công tác chuyên môn | 30 | Xuất sắc: 30 điểm; tốt: 25 điểm; hoàn thành: 15 điểm
2 | Kỷ luật lao động | 20 | Mỗi lần muộn trừ 1 điểm; vắng mặt trừ 5 điểm, không quá 10 điểm
3 | Sáng kiến | 20 | Mỗi sáng kiến được 5 điểm, tối đa 20 điểm
4 | Văn hóa công sở | 30 | Hội đồng chấm
"""
SCORED = """
TT | Nội dung | Điểm chuẩn | Đơn vị tự chấm | Cơ quan thẩm định
I | Thu, chi ngân sách | 50 |  | Sở Tài chính
1 | Thu ngân sách | 30 |  |
2 | Quyết toán đúng hạn | 20 |  |
II | An ninh trật tự | 50 |  | 45
1 | Giảm tội phạm | 30 |  | Công an tỉnh
2 | Tiếp công dân | 20 |  | Hội đồng
"""
TEXT = """
THANG ĐIỂM THI ĐUA NĂM 2027
Phần I. Nhiệm vụ trọng tâm (70 điểm)
1. Hoàn thành kế hoạch: 40 điểm
2. Phối hợp với địa phương: 30 điểm.
Phần II. Công tác khác (30 điểm)
1. Chế độ thông tin, báo cáo (10 điểm)
2. Hoạt động xã hội (tối đa 20 điểm)
"""
PAGES = """
TT | Nội dung | Thang điểm | Đơn vị tự đánh giá
A | ĐIỂM CHUẨN | 1.000
I | Nhiệm vụ chuyên môn | 700
1 | Kinh tế | 400
1.1 | Thu ngân sách | 250
1.2 | Giải ngân | 150
2 | Xã hội | 300 điểm
TT | Nội dung | Thang điểm | Đơn vị tự đánh giá
II | Xây dựng Đảng | 300
1 | Chi bộ | từ 0 đến 200
2 | Đoàn thể | 100 (tối đa)
B | ĐIỂM CỘNG
1 | Mỗi mô hình hay được cộng 2 điểm, tối đa 10 điểm
"""
RUNNING = """
TT | Tiêu chí | Điểm
I | Chuyên môn | 60
1. | An ninh | 25
1 | Tiêu chí số 1 | 10
2 | Tiêu chí số 2 | 15
2. | Trật tự | 35
2.a) | Điều tra | 20
3 | Tiêu chí số 3 | 20
2. b) | Phòng ngừa | 15
4 | Tiêu chí số 4 | 15
II | Phong trào | 40
II.1 | Phát động | 40
T | Điểm trừ
T.1 | Để xảy ra sai phạm | -5
"""
JOINED = """
STT | Tiêu chí | Điểm
1 | Việc một\\nViệc hai\\nViệc ba | 10\\n20\\n30
2 | Việc bốn | 40
"""


def rows(text):
    """A table as it is written above; a line without columns is a paragraph."""
    lines = [line for line in text.replace("\\n", "\t").splitlines() if line.strip()]
    return [
        FileRow(
            tuple(cell.strip().replace("\t", "\n") for cell in line.split(" | ")), "|" not in line
        )
        for line in lines
    ]


def drafted(text, *answers):
    """(document, open doubts) of the only table of a text, a year being said."""
    (transcript,) = find_criteria_tables(rows(text))
    draft = build_draft(transcript, (DoubtAnswer(Say.YEAR, value=Decimal(2026)), *answers), YEARS)
    return build_document(draft, transcript.title or "Bảng", draft.year, {}), draft.doubts


def tree(data):
    """(code, maximum, kind) of everything in the sections."""

    def below(nodes):
        for node in nodes:
            yield node["code"], node["max"], node["kind"]
            yield from below(node.get("children", ()))

    return list(below(data["sections"]))


def test_the_usual_table_is_read_with_what_stands_beside_its_base():
    data, doubts = drafted(USUAL)

    assert (doubts, check_table(data)) == ((), [])
    assert data["title_vi"] == "BẢNG TIÊU CHÍ CHẤM ĐIỂM THI ĐUA NĂM 2026"
    assert tree(data) == [
        ("I", 60, "group"),
        ("I.1", 40, "group"),
        ("I.1.a", 25, "points"),
        ("I.1.b", 15, "points"),
        ("I.2", 20, "subtract"),
        ("II", 40, "group"),
        ("II.1", 25, "points"),
        ("II.2", 15, "points"),
    ]
    explained = data["sections"][1]["children"][0]["name_vi"]
    assert explained == "Phát động phong trào (Có kế hoạch cụ thể; Có sơ kết, tổng kết)"
    assert [(item.get("per_unit"), item["max"]) for item in data["bonus"]["items"]] == [
        (None, 10),
        (None, 5),
        (None, 3),
    ]
    assert data["bonus"]["max"] == 10
    assert data["deductions"]["items"][0]["per_unit"] == 5


def test_a_part_that_has_lost_its_number_is_a_part_and_wide_digits_are_digits():
    text = USUAL.replace("I | ", " | ", 1).replace("| 60", "| ６０", 1)
    data, doubts = drafted(text.replace("NĂM 2026", "NĂM HỌC 2026 - 2027"))

    assert doubts == ()
    assert [(section["max"], len(section["children"])) for section in data["sections"]] == [
        (60, 2),
        (40, 2),
    ]


def test_groups_in_joined_cells_hold_the_items_beside_them():
    data, doubts = drafted(MERGED)

    assert (doubts, check_table(data)) == ((), [])
    assert [code for code, _, _ in tree(data)] == ["I", "I.1", "I.2", "II", "II.1", "II.2"]
    assert data["evidence_types"] == {"M01": {"vi": "Nghị quyết"}, "M02": {"vi": "Sổ họp"}}
    assert data["sections"][1]["children"][1]["evidence"] == ["M02"]


def test_how_points_are_given_is_read_where_the_words_say_it():
    data, doubts = drafted(EXPLAINED)
    levels, violations, count, free = data["sections"][0]["children"]

    assert (doubts, check_table(data)) == ((), [])
    assert [tier["points"] for tier in levels["tiers"]] == [30, 25, 15, 0]
    assert [
        (violation["points"], violation.get("cap")) for violation in violations["violations"]
    ] == [
        (1, None),
        (5, 10),
    ]
    assert (count["kind"], count["params"]) == ("count", {"per_unit": 5})
    assert (free["kind"], free["name_vi"]) == ("points", "Văn hóa công sở (Hội đồng chấm)")


def test_a_column_may_name_who_scores_and_points_to_be_filled_in_name_nobody():
    tops = drafted(SCORED)[0]["sections"]

    assert [section.get("scored_by") for section in tops] == ["Sở Tài chính", None]
    assert [child.get("scored_by") for child in tops[1]["children"]] == ["Công an tỉnh", None]


def test_a_text_without_a_table_is_read_by_its_numbers():
    data, doubts = drafted(TEXT)
    (transcript,) = find_criteria_tables(rows(TEXT))

    assert (doubts, check_table(data)) == ((), [])
    assert (transcript.title, transcript.year) == ("THANG ĐIỂM THI ĐUA NĂM 2027", 2027)
    assert [most for _, most, _ in tree(data)] == [70, 40, 30, 30, 10, 20]


def test_headings_of_the_next_page_and_one_frame_around_all_parts_are_no_parts():
    data, doubts = drafted(PAGES)

    assert (doubts, check_table(data)) == ((), [])
    assert [(code, most) for code, most, _ in tree(data)] == [
        ("I", 700),
        ("I.1", 400),
        ("I.1.1", 250),
        ("I.1.2", 150),
        ("I.2", 300),
        ("II", 300),
        ("II.1", 200),
        ("II.2", 100),
    ]
    assert (data["bonus"]["items"][0]["per_unit"], data["bonus"]["max"]) == (2, 10)


def test_numbers_may_go_on_through_all_groups_or_name_their_group():
    data, doubts = drafted(RUNNING)

    assert (doubts, check_table(data)) == ((), [])
    assert [(code, most) for code, most, _ in tree(data)] == [
        ("I", 60),
        ("I.1", 25),
        ("I.1.1", 10),
        ("I.1.2", 15),
        ("I.2", 35),
        ("I.2.a", 20),
        ("I.2.a.3", 20),
        ("I.2.b", 15),
        ("I.2.b.4", 15),
        ("II", 40),
        ("II.1", 40),
    ]
    assert [item["per_unit"] for item in data["deductions"]["items"]] == [5]


def test_two_tables_of_one_file_stay_two_and_keep_their_titles():
    tables = find_criteria_tables(
        rows(f"{USUAL}\n{USUAL.replace('SỐ 3', 'SỐ 4').replace('2026', '2027')}")
    )

    assert [transcript.year for transcript in tables] == [2026, 2027]


def test_lines_of_one_cell_are_items_where_each_has_its_points():
    data, doubts = drafted(JOINED)

    assert (doubts, check_table(data)) == ((), [])
    assert [most for _, most, _ in tree(data)][-3:] == [20, 30, 40]


def test_what_does_not_add_up_is_asked_and_one_answer_settles_it():
    text = USUAL.replace("Cải cách hành chính | 15", "Cải cách hành chính | 10")
    _, (doubt,) = drafted(text)

    assert (doubt.kind, doubt.given, doubt.found) == (Open.SUM, 40, 35)
    for answer in doubt.offers[:2]:
        data, doubts = drafted(text, answer)
        assert (doubts, check_table(data)) == ((), [])

    _, (total,) = drafted(text, doubt.offers[2], DoubtAnswer(Say.ADD_UP, 0))
    assert (total.kind, total.given, total.found) == (Open.TOTAL, 100, 95)


def test_a_missing_number_is_asked_with_what_is_left_offered_first():
    text = USUAL.replace("Nhân rộng điển hình | 15", "Nhân rộng điển hình")
    _, (doubt,) = drafted(text)

    assert doubt.kind is Open.NO_POINTS
    assert [offer.what for offer in doubt.offers] == [Say.POINTS, Say.PART_OF, Say.LEAVE_OUT]
    assert doubt.offers[0].value == 15


@pytest.mark.parametrize(
    ("cell", "points"),
    [
        ("20", 20),
        ("2,5 điểm", Decimal("2.5")),
        ("1.000", 1000),
        ("0 - 5", 5),
        ("-2", -2),
        ("+20 điểm (tối đa)", 20),
        ("x", None),
    ],
)
def test_points_are_read_as_cells_have_them(cell, points):
    amount = parse_cell_points(cell)

    assert (amount and amount.points) == points


NAMES = (
    "Việc tốt",
    "Mỗi lần chậm trừ 2 điểm",
    "Điểm thưởng",
    "Điểm trừ",
    "Mỗi mô hình được cộng 1 điểm, tối đa 5 điểm",
    "Tốt: 5 điểm",
    "PHẦN KHÁC",
    "Sáng kiến (10 điểm)",
)
NUMBERS = ("I", "II", "1", "2", "1.1", "a", "b", "-", "", "A")
POINTS = ("", "", "10", "20", "5", "2,5", "-2", "0", "0-5", "2 điểm/lần", "x", "10\n5")
HOW = ("", "", "Tốt: 10 điểm; khá: 5 điểm", "Mỗi lỗi trừ 1 điểm", "Không làm trừ 30 điểm")


@pytest.mark.parametrize("seed", list_seeds(150))
def test_whatever_a_table_says_its_answers_end_in_a_document_without_faults(seed):
    rng = Random(seed)  # noqa: S311 - a table that can be made again
    for _ in range(20):  # not all random rows are taken for a table
        made = [FileRow(("TT", "Nội dung", "Điểm chuẩn", "Cách chấm"))]
        made += [
            FileRow(tuple(map(rng.choice, (NUMBERS, NAMES, POINTS, HOW))))
            for _ in range(rng.randint(2, 25))
        ]
        if tables := find_criteria_tables(made):
            break
    assert tables
    for transcript in tables:
        answers = []
        while (draft := build_draft(transcript, answers, YEARS)).doubts:
            answers.append(rng.choice(draft.doubts[0].offers))
            assert len(answers) < 200

        if draft.base:
            assert check_table(build_document(draft, "Bảng", draft.year, {})) == []
