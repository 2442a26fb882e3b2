"""Made-up tables in the shapes that clusters, unions, party cells and schools use."""

import pytest

from tests.criteria.rules.own_rows import read, shape

# name: (table, points of the items, prices of the bonuses, prices of the deductions)
TABLES = {
    "a thousand points with targets": (
        """
        Số TT | Chỉ tiêu thi đua | Đơn vị tính | Chỉ tiêu giao | Thực hiện | Điểm chuẩn | Điểm chấm
        A | B | C | 1 | 2 | 3 | 4
        I | KINH TẾ | | | | 600
        1 | Tổng thu ngân sách | Tỷ đồng | 1.200 | | 400
        2 | Tổng số hộ thoát nghèo | Hộ | 350 | | 200
        II | XÂY DỰNG ĐẢNG | | | | 350
        - | Kết nạp đảng viên | Người | 40 | | 150
        - | Kiểm tra, giám sát | Cuộc | 12 | | 200
        III | ĐIỂM THƯỞNG | | | | 50
        1 | Mỗi Huân chương được thưởng 10 điểm |
        2 | Mỗi Bằng khen được thưởng 5 điểm |
        | TỔNG SỐ (I+II+III) | | | | 1.000
        """,
        [[400, 200], [150, 200]],
        [10, 5],
        [],
    ),
    "a regulation in prose": (
        """
        Điều 1. Phạm vi
        1. Quy chế áp dụng cho các đơn vị trong Khối.
        Điều 2. Thang điểm
        Tổng số điểm là 100 điểm, gồm:
        1. Nhiệm vụ chính trị: 70 điểm, trong đó:
        a) Hoàn thành kế hoạch: 50 điểm;
        b) Cải cách hành chính: 20 điểm.
        2. Công tác thi đua (30 điểm), cụ thể:
        - Phát động phong trào (20 điểm). Phát động muộn trừ 2 điểm.
        - Báo cáo đúng hạn 10 điểm.
        Điều 3. Điểm thưởng
        Mỗi sáng kiến cấp tỉnh được cộng 2 điểm.
        Điều 4. Thi hành
        1. Quy chế có hiệu lực từ ngày ký.
        """,
        [[50, 20], [20, 10]],
        [2],
        [],
    ),
    "a union's standards": (
        """
        TT | NỘI DUNG TIÊU CHUẨN | Điểm chuẩn | CĐCS tự chấm | Cấp trên chấm
        Tiêu chuẩn 1 | Chăm lo cho đoàn viên | 55đ
        1.1 | Thăm hỏi | 30đ
        1.2 | Đối thoại | 25đ
        Tiêu chuẩn 2 | Xây dựng tổ chức | 40đ
        2.1 | Sinh hoạt | 20đ
        2.2 | Thu đoàn phí | 20đ
        * | Điểm thưởng | 05đ
        - | Có công trình mới | 03đ
        - | Có bài dự thi | 02đ
        | Cộng | 100đ
        """,
        [[30, 25], [20, 20]],
        [None, None],
        [],
    ),
    "a youth union's merged cells": (
        """
        TT | Tiêu chí | Nội dung đánh giá | Điểm tối đa | Thang điểm | Minh chứng
        Tiêu chí 1: Giáo dục (12 điểm) |
        1 | Học tập (8 điểm) | Mở lớp | 5 | - Có: 5đ¶- Không: 0đ | Ảnh
        | | Viết bài | 3 | Mỗi bài 1đ | Bài viết
        2 | Về nguồn | Tổ chức chuyến đi | 4 | | Ảnh
        Tiêu chí 2: Phong trào (8 điểm) |
        3 | Tình nguyện | Ra quân | 6
        | | Hiến máu | 2
        """,
        [[[5, 3], 4], [[6, 2]]],
        [],
        [],
    ),
    "a party cell's stacked cells": (
        """
        TT | Nội dung | Điểm tối đa
        I | Lãnh đạo nhiệm vụ¶- Ra nghị quyết¶- Kiểm tra việc làm | 60¶40¶20
        II | Sinh hoạt | 40
        | - Họp hằng tháng¶- Ghi biên bản | 30¶10
        | Tổng điểm: 100 |
        """,
        [[40, 20], [30, 10]],
        [],
        [],
    ),
    "points of parts and items in two columns": (
        """
        STT | Lĩnh vực | Điểm tối đa | Tiêu chí | Điểm thành phần
        1 | Dạy học | 60 | Soạn bài | 40
        | | | Dự giờ | 20
        2 | Nền nếp | 40 | Đúng giờ | 25
        | | | Sổ sách | 15
        """,
        [[40, 20], [25, 15]],
        [],
        [],
    ),
    "a school's deductions in words": (
        """
        TT | Nội dung | Điểm | Điểm cộng | Điểm trừ
        1 | Ngày công | 40 | Dạy thay: +1đ/tiết | Đi muộn: -1đ/lần¶Bỏ tiết: -5đ/lần
        2 | Hồ sơ | 30 | | Nộp chậm trừ 2đ
        3 | Chủ nhiệm | 30 | |
        """,
        [[40, 30, 30]],
        [1],
        [],
    ),
    "subtotals below in any words": (
        """
        TT | Nội dung | Điểm quy định
        Tiêu chí 1. Học tập |
        1.1 | Chuyên cần | 12 điểm
        1.2 | Kết quả |
        | + Giỏi | 8 điểm
        | + Yếu | 0 điểm
        | - Học lại | - 1 điểm
        | Mức cao nhất | 20 điểm
        Tiêu chí 2. Nội quy |
        2.1 | Đồng phục | 15 điểm
        2.2 | Họp lớp | 10 điểm
        | Mức cao nhất | 25 điểm
        """,
        [[12, 8], [15, 10]],
        [],
        [1],
    ),
    "a table of its own for deductions": (
        """
        A. ĐIỂM CHUẨN
        TT | Nội dung | Điểm
        I | Chuyên môn | 70
        II | Đoàn thể | 30
        | Tổng | 100
        B. ĐIỂM TRỪ
        TT | Lỗi vi phạm | Mức trừ
        1 | Nộp báo cáo muộn | 2
        2 | Vắng họp | 3 điểm/lần
        """,
        [[70, 30]],
        [],
        [2, 3],
    ),
    "points inside the words only": (
        """
        STT | Nội dung | Tự chấm | Ghi chú
        I | Chuyên môn (60 điểm) | 58
        1 | Kế hoạch (40đ) | 38
        2 | Hồ sơ: tối đa 20 điểm | 20
        II | Phong trào - 40 điểm | 40
        1 | Phát động¶(25 điểm) | 25
        2 | (15 điểm) Điển hình | 15
        """,
        [[40, 20], [25, 15]],
        [],
        [],
    ),
    "a column for each unit": (
        """
        TT | Nội dung | Thang điểm | Sở Y tế | Sở Nội vụ
        I | Chuyên môn | | 55 | 57
        1 | Kế hoạch | 40 | 37 | 38
        2 | Hồ sơ | 20 | 18 | 19
        II | Phong trào | 40 | 40 | 39
        III | Tổng điểm | 100 | 95 | 96
        IV | Xếp hạng | | 2 | 1
        """,
        [[40, 20], [40]],
        [],
        [],
    ),
    "the same numbers on two levels": (
        """
        TT | Nội dung | Điểm
        1 | Chuyên môn | 50
        1 | Kế hoạch | 30
        2 | Hồ sơ | 20
        2 | Phong trào | 30
        1 | Phát động | 20
        2 | Điển hình | 10
        3 | Đoàn thể | 20
        1 | Công đoàn | 12
        2 | Chi đoàn | 8
        | Tổng cộng | 100
        Điểm thưởng |
        | Có mô hình mới | 3
        """,
        [[30, 20], [20, 10], [12, 8]],
        [None],
        [],
    ),
    "a bonus in each part": (
        """
        TT | Nội dung | Điểm
        I | Chuyên môn | 60
        1 | Kế hoạch | 60
        | Vượt kế hoạch | +2
        | Chậm kế hoạch | -3
        II | Phong trào | 40
        1 | Phát động | 25
        2 | Điển hình | 15
        3 | Điểm thưởng: có mô hình mới | 5
        | Tổng cộng | 100
        | Điểm trừ |
        | Có người bị kỷ luật | 10
        """,
        [[60], [25, 15]],
        [None, None],
        [10],
    ),
}


@pytest.mark.parametrize("name", TABLES)
def test_a_usual_shape_is_read_without_a_question(name):
    table, *expected = TABLES[name]
    data = read(table)
    added = (data.get(key, {}).get("items", ()) for key in ("bonus", "deductions"))

    assert [shape(data), *([item.get("per_unit") for item in items] for items in added)] == expected
