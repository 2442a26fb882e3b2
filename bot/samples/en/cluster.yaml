# A roster needs only the cluster's name, its units and its head. Replace the names, then run
# `thidua cluster import FILE`. Text after a # is not read.

cluster: River Cluster

units:
  - Water Board
  - Port Authority
  - Fisheries Office

head: Water Board

# Optional: a deputy, and the people who speak for the units. A unit without any is invited as
# "Representative of ...".
#
# deputy: Port Authority
# people:
#   - {name: Ann Lee, unit: Water Board}
#   - {name: Bob Ray, unit: Water Board, role: officer}
#
# Schools add `year_kind: school`. Add `next: review` if a year-end review comes next, or
# `next: start` for the start of a year.
#
# After the import, `thidua cluster export CODE` prints the roster with every field.
