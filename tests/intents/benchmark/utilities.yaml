# Invented units whose names contain each other. The first is the head, the second the deputy,
# and the leader of the third writes the representatives' messages. The writers are found by their
# full names, so these must be part of no other.

cluster:
  code: utilities
  kind: khoi
  name: Khối thi đua các doanh nghiệp công ích
  short_name: KTĐCI
  council: Hội đồng Thi đua - Khen thưởng tỉnh
  year: 2026
  settings: {points_visible: published, language: vi}

units:
  - {code: unit-1, name: Công ty TNHH MTV Khai thác thủy lợi Sông Cầu, short_name: Thủy lợi Sông Cầu, from: 2025-07-01}
  - {code: unit-2, name: Công ty Cổ phần Cấp nước, short_name: Cấp nước, from: 2025-07-01}
  - {code: unit-3, name: Công ty Thủy lợi Bắc Sông Cầu, short_name: Thủy lợi Bắc Sông Cầu, from: 2025-07-01}
  - {code: unit-4, name: Công ty Cấp nước Nông thôn, short_name: Cấp nước Nông thôn, from: 2025-07-01}
  - {code: unit-5, name: Công ty Cổ phần Môi trường, short_name: Môi trường, from: 2025-07-01}
  - {code: unit-6, name: Công ty Môi trường Đô thị, short_name: Môi trường Đô thị, from: 2025-07-01}
  - {code: unit-7, name: Công ty Cảng Sông Cầu, short_name: Cảng Sông Cầu, from: 2025-07-01}

offices:
  - {unit: unit-1, office: head, from: 2026-01-01, to: 2026-12-31}
  - {unit: unit-2, office: deputy, from: 2026-01-01, to: 2026-12-31}

people:
  - {name: Dương Văn Chiến, unit: unit-1, role: leader, title: Giám đốc}
  - {name: Phạm Thị Lụa, unit: unit-2, role: leader, title: Giám đốc}
  - {name: Nghiêm Xuân Hiển, unit: unit-3, role: leader, title: Giám đốc}
  - {name: Triệu Văn Khang, unit: unit-4, role: leader, title: Giám đốc}
  - {name: Lại Thị Mến, unit: unit-5, role: leader, title: Giám đốc}
  - {name: Ông Thế Duyệt, unit: unit-6, role: leader, title: Giám đốc}
  - {name: Quách Văn Tùng, unit: unit-7, role: leader, title: Giám đốc}
