"""On a sheet, a sentence changes only the items that it names, and no clause gets lost."""

import re

import pytest

from models.criteria.actions import add_version, adopt_version
from models.criteria.rules.transcript.structure.tables import find_criteria_tables
from models.scoring.tables import Entry
from tests.criteria.rules.own_rows import make_rows, write_document
from tests.scoring.way import PeriodDriver

SCHOOLS = """
TT | Nội dung tiêu chí | Điểm chuẩn | Cách chấm
I | Dạy và học | 25 |
1.1 | Thực hiện chương trình, kế hoạch giáo dục | 8 |
1.2 | Tuyển sinh lớp 10 | 6 | Tính theo tỷ lệ % hoàn thành kế hoạch, tối đa 6 điểm
1.3 | Duy trì sĩ số học sinh | 6 | Mỗi học sinh bỏ học trừ 0,5 điểm
1.4 | Thu ngân sách, phí và lệ phí | 5 | Đạt 100% kế hoạch trở lên: 5 điểm; dưới 100%: 2 điểm
II | Đội ngũ | 17 |
2.1 | Bồi dưỡng thường xuyên giáo viên | 6 |
2.2 | Chấp hành kỷ luật, kỷ cương | 6 | Mỗi trường hợp bị kỷ luật trừ 2 điểm
2.3 | Tổ chức hội thi giáo viên dạy giỏi | 5 | Có tổ chức: 5 điểm; không tổ chức: 0 điểm
III | Quản lý | 20 |
3.1 | An toàn giao thông | 5 | Mỗi vụ vi phạm trừ 1 điểm
3.2 | Công khai tài chính | 5 | Có: 5 điểm; Không: 0 điểm
3.3 | Thư viện trường học | 5 | Đạt chuẩn mức độ 2: 5 điểm; mức độ 1: 3 điểm; chưa đạt: 0 điểm
3.4 | Hoạt động văn nghệ, thể thao | 5 |
"""


@pytest.fixture
async def phone(stage):
    document = write_document(*find_criteria_tables(make_rows(SCHOOLS)))[0] | {"year": 2026}
    now = stage.clock()
    stage.do(lambda session: adopt_version(session, add_version(session, 1, document, now), now))
    sheet_id = PeriodDriver(stage).sheet_of("Hải quan")
    phone = await stage.joins("Hải quan")
    await phone.tap_data(f"sheet.part:{sheet_id}:0:0")
    return phone


@pytest.mark.parametrize(
    ("text", "changes"),
    [
        (
            "Tuyển sinh lớp 10 đạt 95% kế hoạch, có 3 học sinh bỏ học",
            {"I.1.2": "5,7", "I.1.3": "4,5"},
        ),
        ("thu vien dat chuan muc do 2, tai chinh co cong khai", {"III.3.2": "5", "III.3.3": "5"}),
        ("co to chuc hoi thi gv day gioi", {"II.2.3": "5"}),
        ("thư viện mức 1", {"III.3.3": "3"}),
        ("ko có ai bị kỷ luật", {"II.2.2": "6"}),
        ("Sửa lại 3.4 là 3,5", {"III.3.4": "3,5"}),
        ("nham, 2 vu chu khong phai 1", {"III.3.1": "3"}),
    ],
)
async def test_a_list_takes_what_was_said_and_nothing_else(phone, text, changes):
    await phone.send("giao thông 1 vụ, văn nghệ 4,5")
    await phone.send(text)

    rows = dict(re.findall(r"(?m)^([IV]+[0-9.]+) .*: ([0-9,]+)/", phone.card))
    assert rows == {"III.3.1": "4", "III.3.4": "4,5"} | changes


async def test_usual_words_in_mid_clause_name_no_item_and_a_polite_order_saves(phone, stage):
    await phone.send("thu phí vượt kế hoạch, được 105%")

    assert not stage.rows(Entry)

    await phone.send("Lưu giúp tôi")

    assert "✓ I.1.4: Đạt 100% kế hoạch trở lên" in phone.card


async def test_an_items_own_screen_reads_a_level_by_its_label(phone):
    await phone.send("mục III.3.3")
    await phone.send("mức 1")

    assert "Đúng, lưu: mức độ 1" in phone.buttons
