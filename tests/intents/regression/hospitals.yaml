# Invented units whose names contain each other. The first is the head, the second the deputy,
# and the leader of the third writes the representatives' messages. The writers are found by their
# full names, so these must be part of no other.

cluster:
  code: hospitals
  kind: khoi
  name: Khối thi đua các đơn vị y tế
  short_name: KTĐYT
  council: Hội đồng Thi đua - Khen thưởng tỉnh
  year: 2026
  settings: {points_visible: published, language: vi}

units:
  - {code: unit-1, name: Trung tâm Y tế Nam Yên Sơn, short_name: TTYT Nam Yên Sơn, from: 2025-07-01}
  - {code: unit-2, name: Bệnh viện Sản Nhi, short_name: BV Sản Nhi, from: 2025-07-01}
  - {code: unit-3, name: Bệnh viện Nhi, short_name: BV Nhi, from: 2025-07-01}
  - {code: unit-4, name: Trung tâm Y tế Yên Sơn, short_name: TTYT Yên Sơn, from: 2025-07-01}
  - {code: unit-5, name: Bệnh viện Đa khoa Kim Bình, short_name: BV Đa khoa Kim Bình, from: 2025-07-01}
  - {code: unit-6, name: Trung tâm Y tế Kim Bình, short_name: TTYT Kim Bình, from: 2025-07-01}
  - {code: unit-7, name: Bệnh viện Phổi, short_name: BV Phổi, from: 2025-07-01}

offices:
  - {unit: unit-1, office: head, from: 2026-01-01, to: 2026-12-31}
  - {unit: unit-2, office: deputy, from: 2026-01-01, to: 2026-12-31}

people:
  - {name: Đinh Văn Quyết, unit: unit-1, role: leader, title: Giám đốc}
  - {name: Hà Thị Nhung, unit: unit-2, role: leader, title: Giám đốc}
  - {name: Lý Thu Trang, unit: unit-3, role: leader, title: Giám đốc}
  - {name: Tạ Quang Vinh, unit: unit-4, role: leader, title: Giám đốc}
  - {name: Cao Văn Đạt, unit: unit-5, role: leader, title: Giám đốc}
  - {name: Vũ Thị Oanh, unit: unit-6, role: leader, title: Giám đốc}
  - {name: Lưu Đình Khoa, unit: unit-7, role: leader, title: Giám đốc}
