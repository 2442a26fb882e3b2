# Invented units with English names. The first is the head, the second the deputy, and the leader
# of the third writes the representatives' messages.

cluster:
  code: towns
  kind: cum
  name: Emulation Cluster of Towns
  short_name: ECT
  council: Provincial Emulation and Commendation Council
  year: 2026
  settings: {points_visible: published, language: en}

units:
  - {code: unit-1, name: Lakeview Town, short_name: Lakeview, from: 2025-07-01}
  - {code: unit-2, name: Riverside Town, short_name: Riverside, from: 2025-07-01}
  - {code: unit-3, name: Pine Valley Town, short_name: Pine Valley, from: 2025-07-01}
  - {code: unit-4, name: Hilltop Town, short_name: Hilltop, from: 2025-07-01}
  - {code: unit-5, name: East Hilltop Town, short_name: East Hilltop, from: 2025-07-01}
  - {code: unit-6, name: Ashford Town, short_name: Ashford, from: 2025-07-01}
  - {code: unit-7, name: Milton Town, short_name: Milton, from: 2025-07-01}

offices:
  - {unit: unit-1, office: head, from: 2026-01-01, to: 2026-12-31}
  - {unit: unit-2, office: deputy, from: 2026-01-01, to: 2026-12-31}

people:
  - {name: Helen Carter, unit: unit-1, role: leader, title: Chair}
  - {name: David Okoro, unit: unit-2, role: leader, title: Chair}
  - {name: Susan Pham, unit: unit-3, role: leader, title: Chair}
  - {name: Peter Walsh, unit: unit-4, role: leader, title: Chair}
  - {name: Irene Novak, unit: unit-5, role: leader, title: Chair}
  - {name: Laura Bennett, unit: unit-6, role: leader, title: Chair}
  - {name: Thomas Reid, unit: unit-7, role: leader, title: Chair}
