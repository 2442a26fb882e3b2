# Invented units with English names. The first is the head, the second the deputy, and the leader
# of the third writes the representatives' messages.

cluster:
  code: colleges
  kind: cum
  name: Emulation Cluster of Schools and Colleges
  short_name: ECSC
  council: Provincial Emulation and Commendation Council
  year: 2026
  settings: {points_visible: published, language: en}

units:
  - {code: unit-1, name: Oakfield High School, short_name: Oakfield, from: 2025-07-01}
  - {code: unit-2, name: Harbour Technical College, short_name: Harbour, from: 2025-07-01}
  - {code: unit-3, name: Maple Grove Primary School, short_name: Maple Grove, from: 2025-07-01}
  - {code: unit-4, name: Stonebridge Secondary School, short_name: Stonebridge, from: 2025-07-01}
  - {code: unit-5, name: North Stonebridge Academy, short_name: North Stonebridge, from: 2025-07-01}
  - {code: unit-6, name: Willow Kindergarten, short_name: Willow, from: 2025-07-01}
  - {code: unit-7, name: Kingsley Boarding School, short_name: Kingsley, from: 2025-07-01}

offices:
  - {unit: unit-1, office: head, from: 2026-01-01, to: 2026-12-31}
  - {unit: unit-2, office: deputy, from: 2026-01-01, to: 2026-12-31}

people:
  - {name: Helen Carter, unit: unit-1, role: leader, title: Principal}
  - {name: David Okoro, unit: unit-2, role: leader, title: Principal}
  - {name: Susan Pham, unit: unit-3, role: leader, title: Principal}
  - {name: Peter Walsh, unit: unit-4, role: leader, title: Principal}
  - {name: Irene Novak, unit: unit-5, role: leader, title: Principal}
  - {name: Laura Bennett, unit: unit-6, role: leader, title: Principal}
  - {name: Thomas Reid, unit: unit-7, role: leader, title: Principal}
