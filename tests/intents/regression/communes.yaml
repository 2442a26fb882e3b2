# Invented units whose names contain each other. The first is the head, the second the deputy,
# and the leader of the third writes the representatives' messages. The writers are found by their
# full names, so these must be part of no other.

cluster:
  code: communes
  kind: cum
  name: Cụm thi đua số 4
  short_name: CTĐ4
  council: Hội đồng Thi đua - Khen thưởng tỉnh
  year: 2026
  settings: {points_visible: published, language: vi}

units:
  - {code: unit-1, name: Ủy ban nhân dân xã Tân Phú, short_name: Tân Phú, from: 2025-07-01}
  - {code: unit-2, name: UBND xã An Hòa, short_name: An Hòa, from: 2025-07-01}
  - {code: unit-3, name: UBND xã Tân Phú Đông, short_name: Tân Phú Đông, from: 2025-07-01}
  - {code: unit-4, name: UBND xã Tân Phú Tây, short_name: Tân Phú Tây, from: 2025-07-01}
  - {code: unit-5, name: UBND xã Phú Đông, short_name: Phú Đông, from: 2025-07-01}
  - {code: unit-6, name: UBND xã An Hòa Thượng, short_name: An Hòa Thượng, from: 2025-07-01}
  - {code: unit-7, name: UBND xã Mỹ An, short_name: Mỹ An, from: 2025-07-01}
  - {code: unit-8, name: UBND xã Mỹ An Hưng, short_name: Mỹ An Hưng, from: 2025-07-01}

offices:
  - {unit: unit-1, office: head, from: 2026-01-01, to: 2026-12-31}
  - {unit: unit-2, office: deputy, from: 2026-01-01, to: 2026-12-31}

people:
  - {name: Lê Thị Hạnh, unit: unit-1, role: leader, title: Chủ tịch}
  - {name: Trần Văn Khải, unit: unit-2, role: leader, title: Chủ tịch}
  - {name: Võ Minh Luân, unit: unit-3, role: leader, title: Chủ tịch}
  - {name: Đỗ Thị Thắm, unit: unit-4, role: leader, title: Chủ tịch}
  - {name: Bùi Quốc Toản, unit: unit-5, role: leader, title: Chủ tịch}
  - {name: Hồ Văn Lực, unit: unit-6, role: leader, title: Chủ tịch}
  - {name: Ngô Thị Diệp, unit: unit-7, role: leader, title: Chủ tịch}
  - {name: Phan Đức Thịnh, unit: unit-8, role: leader, title: Chủ tịch}
