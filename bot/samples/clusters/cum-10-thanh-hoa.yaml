# Cụm thi đua số 10 tỉnh Thanh Hóa: 8 đơn vị, cụm trưởng và cụm phó như tin hội nghị tổng kết năm
# 2019 (dữ liệu mẫu cho năm 2026). Họ tên cá nhân là giả định.
#
# Cách lập tệp cho một cụm, khối thi đua: sao chép tệp này, thay nội dung, giữ nguyên các từ khóa
# bên trái dấu hai chấm. Ngày ghi theo thứ tự năm-tháng-ngày (2026-11-15), tính cả ngày đầu và ngày
# cuối. Dòng hoặc phần sau dấu # là ghi chú, không được đọc.
#
# Trong phần cluster có thể thêm year_kind: school nếu thi đua theo năm học (từ 01/8 đến 31/7, ghi
# năm khai giảng ở year), và next: review nếu việc sắp tới là tổng kết năm đó.
#
# Ví dụ một đơn vị đã đổi tên, rồi sáp nhập vào đơn vị khác trong năm:
#
#   - code: thanh-hoa-vi-du
#     name: Tên hiện nay
#     short_name: Tên ngắn
#     from: 2020-01-01
#     to: 2026-06-30
#     merged_into: thanh-hoa-cuc-thue
#     former_names:  # từ tên cũ nhất
#       - {name: Tên cũ, until: 2023-12-31}
#
# Chỉ tiêu giao cho từng đơn vị theo mã tiêu chí (không bắt buộc), đặt ở cuối tệp:
#
# targets:
#   - {unit: thanh-hoa-cuc-thue, criterion: I.1.3, value: 1250.5}
#   - {unit: thanh-hoa-cuc-thong-ke, criterion: I.1.3, not_assigned: true}
#
# Cơ quan ngoài cụm chấm các nội dung thuộc lĩnh vực của mình (không bắt buộc): scores là mã phần,
# mục hoặc tiêu chí. Người của cơ quan đó ghi ở people, với unit là mã này và role: appraiser.
#
# outside:
#   - {code: thanh-hoa-so-tai-chinh, name: Sở Tài chính, short_name: Sở Tài chính, scores: [II.3]}
#
# English: the commented example of the format; models/people/rules/roster.py reads it.

cluster:
  code: cum-10-thanh-hoa  # chữ thường không dấu, chữ số, dấu gạch nối; không trùng cụm, khối khác
  kind: cum  # cum (cụm) | khoi (khối)
  number: 10  # số của cụm, khối; null nếu không đánh số
  name: Cụm thi đua số 10
  short_name: CTĐ10  # tối đa 10 ký tự, dùng trong số, ký hiệu văn bản: 05/BB-CTĐ10
  council: Hội đồng Thi đua - Khen thưởng tỉnh Thanh Hóa
  standing_body: Ban Thi đua - Khen thưởng tỉnh Thanh Hóa
  province: Thanh Hóa  # null nếu cụm gồm nhiều tỉnh
  year: 2026
  theme: null  # chủ đề thi đua của năm, hoặc null
  settings:
    points_visible: published  # published | always: khi nào các đơn vị xem được điểm của nhau
    language: vi  # vi | en

units:
  # short_name: nhãn trên nút bấm, tối đa 24 ký tự. from, to: ngày vào, ngày rời cụm (để trống
  # hoặc bỏ qua nếu còn là thành viên). Thứ tự ở đây là thứ tự hiển thị.
  - code: thanh-hoa-cuc-thue
    name: Cục Thuế Thanh Hóa
    short_name: Cục Thuế
    from: 2020-01-01
  - code: thanh-hoa-cuc-thong-ke
    name: Cục Thống kê Thanh Hóa
    short_name: Cục Thống kê
    from: 2020-01-01
  - code: thanh-hoa-kho-bac
    name: Kho bạc Nhà nước tỉnh
    short_name: Kho bạc Nhà nước
    from: 2020-01-01
  - code: thanh-hoa-ngan-hang
    name: Ngân hàng Nhà nước Chi nhánh Thanh Hóa
    short_name: Ngân hàng Nhà nước
    from: 2020-01-01
  - code: thanh-hoa-hai-quan
    name: Cục Hải quan Thanh Hóa
    short_name: Cục Hải quan
    from: 2020-01-01
  - code: thanh-hoa-quan-ly-thi-truong
    name: Cục Quản lý thị trường Thanh Hóa
    short_name: Cục Quản lý thị trường
    from: 2020-01-01
  - code: thanh-hoa-du-tru
    name: Cục Dự trữ Nhà nước khu vực Thanh Hóa
    short_name: Cục Dự trữ Nhà nước
    from: 2020-01-01
  - code: thanh-hoa-bhxh
    name: Bảo hiểm xã hội tỉnh Thanh Hóa
    short_name: Bảo hiểm xã hội
    from: 2020-01-01

offices:
  # Mỗi ngày trong năm có đúng một đơn vị làm cụm trưởng (head); các nhiệm kỳ cùng chức danh
  # không trùng ngày nhau.
  - {unit: thanh-hoa-cuc-thue, office: head, from: 2026-01-01, to: 2026-12-31}
  - {unit: thanh-hoa-quan-ly-thi-truong, office: deputy, from: 2026-01-01, to: 2026-12-31}

people:
  # role: leader (lãnh đạo), officer (cán bộ làm công tác thi đua, khen thưởng),
  # substitute (người được ủy quyền), observer (quan sát viên, không thuộc đơn vị nào).
  - name: Phạm Thanh Sơn
    unit: thanh-hoa-cuc-thue
    role: leader
    title: Cục trưởng
  - name: Bùi Phương Huyền
    unit: thanh-hoa-cuc-thue
    role: officer
    title: Chuyên viên Phòng Tổ chức cán bộ
  - name: Cao Thùy Hạnh
    unit: thanh-hoa-cuc-thong-ke
    role: leader
    title: Cục trưởng
  - name: Nguyễn Thu Hiền
    unit: thanh-hoa-cuc-thong-ke
    role: officer
    title: Chuyên viên Phòng Tổ chức cán bộ
  - name: Phạm Anh Toàn
    unit: thanh-hoa-kho-bac
    role: leader
    title: Giám đốc
  - name: Đặng Xuân Phong
    unit: thanh-hoa-kho-bac
    role: officer
    title: Chuyên viên Phòng Tổ chức cán bộ
  - name: Lương Thu Loan
    unit: thanh-hoa-ngan-hang
    role: leader
    title: Giám đốc
  - name: Lê Minh Hiền
    unit: thanh-hoa-ngan-hang
    role: officer
    title: Chuyên viên Phòng Tổ chức cán bộ
  - name: Trịnh Tiến Khánh
    unit: thanh-hoa-hai-quan
    role: leader
    title: Cục trưởng
  - name: Nguyễn Hồng Oanh
    unit: thanh-hoa-hai-quan
    role: officer
    title: Chuyên viên Phòng Tổ chức cán bộ
  - name: Trịnh Đình Hiếu
    unit: thanh-hoa-hai-quan
    role: substitute
    title: Phó Cục trưởng, được ủy quyền
    from: 2026-11-01
    to: 2026-12-31
  - name: Cao Phương Liên
    unit: thanh-hoa-quan-ly-thi-truong
    role: leader
    title: Cục trưởng
  - name: Cao Thanh Bình
    unit: thanh-hoa-quan-ly-thi-truong
    role: officer
    title: Chuyên viên Phòng Tổ chức cán bộ
  - name: Mai Thùy Liên
    unit: thanh-hoa-du-tru
    role: leader
    title: Cục trưởng
  - name: Hà Ngọc Nga
    unit: thanh-hoa-du-tru
    role: officer
    title: Chuyên viên Phòng Tổ chức cán bộ
  - name: Trần Thu Vân
    unit: thanh-hoa-bhxh
    role: leader
    title: Giám đốc
  - name: Cao Minh Sơn
    unit: thanh-hoa-bhxh
    role: officer
    title: Chuyên viên Phòng Tổ chức cán bộ
  - name: Trịnh Minh Huyền
    role: observer
    title: Chuyên viên Ban Thi đua - Khen thưởng tỉnh
