# Khối giao ước thi đua Mặt trận - Đoàn thể tỉnh Hà Giang: sáu tổ chức được nêu qua các phong trào
# trong tin hội nghị tổng kết năm 2019; Hội Liên hiệp Phụ nữ nhận nhiệm vụ trưởng khối như trong tin
# (dữ liệu mẫu cho năm 2026, khi Hà Giang đã hợp nhất vào tỉnh Tuyên Quang).
# Phó trưởng khối và họ tên cá nhân chỉ để minh họa.

cluster:
  code: khoi-mat-tran-doan-the
  kind: khoi
  number: null
  name: Khối giao ước thi đua Mặt trận - Đoàn thể
  short_name: KTĐMTĐT
  council: Hội đồng Thi đua - Khen thưởng tỉnh Tuyên Quang
  standing_body: Ban Thi đua - Khen thưởng tỉnh Tuyên Quang
  province: Tuyên Quang
  year: 2026
  theme: null
  settings: {points_visible: published, language: vi}

units:
  - code: ha-giang-mat-tran
    name: Ủy ban Mặt trận Tổ quốc tỉnh
    short_name: Mặt trận Tổ quốc
    from: 2020-01-01
  - code: ha-giang-lien-doan-lao-dong
    name: Liên đoàn Lao động tỉnh
    short_name: Liên đoàn Lao động
    from: 2020-01-01
  - code: ha-giang-hoi-nong-dan
    name: Hội Nông dân tỉnh
    short_name: Hội Nông dân
    from: 2020-01-01
  - code: ha-giang-hoi-phu-nu
    name: Hội Liên hiệp Phụ nữ tỉnh
    short_name: Hội LHPN
    from: 2020-01-01
  - code: ha-giang-tinh-doan
    name: Tỉnh đoàn Thanh niên
    short_name: Tỉnh đoàn
    from: 2020-01-01
  - code: ha-giang-hoi-cuu-chien-binh
    name: Hội Cựu chiến binh tỉnh
    short_name: Hội Cựu chiến binh
    from: 2020-01-01

offices:
  - {unit: ha-giang-hoi-phu-nu, office: head, from: 2026-01-01, to: 2026-12-31}
  - {unit: ha-giang-mat-tran, office: deputy, from: 2026-01-01, to: 2026-12-31}

people:
  - name: Phạm Hữu Tuấn
    unit: ha-giang-mat-tran
    role: leader
    title: Chủ tịch
  - name: Ngô Thanh Dung
    unit: ha-giang-mat-tran
    role: officer
    title: Chuyên viên Văn phòng
  - name: Đỗ Đình Bình
    unit: ha-giang-lien-doan-lao-dong
    role: leader
    title: Chủ tịch
  - name: Bùi Đức Sơn
    unit: ha-giang-lien-doan-lao-dong
    role: officer
    title: Chuyên viên Văn phòng
  - name: Tạ Hồng Loan
    unit: ha-giang-hoi-nong-dan
    role: leader
    title: Chủ tịch Hội
  - name: Trịnh Thị Trang
    unit: ha-giang-hoi-nong-dan
    role: officer
    title: Chuyên viên Văn phòng
  - name: Dương Thùy Vân
    unit: ha-giang-hoi-phu-nu
    role: leader
    title: Chủ tịch Hội
  - name: Phạm Minh Trang
    unit: ha-giang-hoi-phu-nu
    role: officer
    title: Chuyên viên Văn phòng
  - name: Ngô Hồng Lan
    unit: ha-giang-tinh-doan
    role: leader
    title: Bí thư
  - name: Mai Minh Loan
    unit: ha-giang-tinh-doan
    role: officer
    title: Chuyên viên Văn phòng
  - name: Ngô Thu Hiền
    unit: ha-giang-tinh-doan
    role: substitute
    title: Phó Bí thư, được ủy quyền
    from: 2026-11-01
    to: 2026-12-31
  - name: Mai Văn Hiếu
    unit: ha-giang-hoi-cuu-chien-binh
    role: leader
    title: Chủ tịch Hội
  - name: Dương Văn Sơn
    unit: ha-giang-hoi-cuu-chien-binh
    role: officer
    title: Chuyên viên Văn phòng
  - name: Vũ Thu Lan
    role: observer
    title: Chuyên viên Ban Thi đua - Khen thưởng tỉnh
