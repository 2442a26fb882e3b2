# Invented units whose names contain each other. The first is the head, the second the deputy,
# and the leader of the third writes the representatives' messages. The writers are found by their
# full names, so these must be part of no other.

cluster:
  code: schools
  kind: cum
  name: Cụm thi đua các trường trung học số 6
  short_name: CTĐ6
  council: Hội đồng Thi đua - Khen thưởng tỉnh
  year: 2026
  settings: {points_visible: published, language: vi}

units:
  - {code: unit-1, name: Trường Trung học phổ thông Cẩm Giang, short_name: Cẩm Giang, from: 2025-07-01}
  - {code: unit-2, name: Trường THPT Hậu Lộc, short_name: Hậu Lộc, from: 2025-07-01}
  - {code: unit-3, name: Trường THPT Nam Cẩm Giang, short_name: Nam Cẩm Giang, from: 2025-07-01}
  - {code: unit-4, name: Trường THPT Cẩm Giang 2, short_name: Cẩm Giang 2, from: 2025-07-01}
  - {code: unit-5, name: Trường THPT Tây Hậu Lộc, short_name: Tây Hậu Lộc, from: 2025-07-01}
  - {code: unit-6, name: Trường Phổ thông Dân tộc nội trú Hậu Lộc, short_name: Nội trú Hậu Lộc, from: 2025-07-01}
  - {code: unit-7, name: Trường THPT Lê Lợi, short_name: Lê Lợi, from: 2025-07-01}
  - {code: unit-8, name: Trung tâm Giáo dục thường xuyên Lê Lợi, short_name: GDTX Lê Lợi, from: 2025-07-01}

offices:
  - {unit: unit-1, office: head, from: 2026-01-01, to: 2026-12-31}
  - {unit: unit-2, office: deputy, from: 2026-01-01, to: 2026-12-31}

people:
  - {name: Trịnh Thị Xuyến, unit: unit-1, role: leader, title: Hiệu trưởng}
  - {name: Mai Văn Thuận, unit: unit-2, role: leader, title: Hiệu trưởng}
  - {name: Lương Xuân Bách, unit: unit-3, role: leader, title: Hiệu trưởng}
  - {name: Đặng Thị Huệ, unit: unit-4, role: leader, title: Hiệu trưởng}
  - {name: Kiều Văn Sáng, unit: unit-5, role: leader, title: Hiệu trưởng}
  - {name: Vi Thị Nguyệt, unit: unit-6, role: leader, title: Hiệu trưởng}
  - {name: Chu Đình Phúc, unit: unit-7, role: leader, title: Hiệu trưởng}
  - {name: Tống Thị Loan, unit: unit-8, role: leader, title: Hiệu trưởng}
