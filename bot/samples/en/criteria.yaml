# A criteria table. Replace the names and points, then run `thidua criteria check FILE`.
# The title and names under `title_vi` and `name_vi` may be in any language; papers print them.
# Text after a # is not read.

schema_version: 1
id: criteria
title_vi: Criteria for YEAR
status: draft
year: YEAR

# The parts must add up to base_max, and each part's items to its max.
scale: {base_max: 100, bonus_max: 0, deduction_max: 0, final_min: 0, decimals: 2, rounding: half_up}

periods:
  - {code: SK6, name_vi: Sơ kết 6 tháng đầu năm, name_en: Mid-year review, scored: true, ranked: false}
  - {code: TK, name_vi: Tổng kết năm, name_en: Year-end review, scored: true, ranked: true}

sections:
  - code: I
    name_vi: The year's work
    kind: group
    max: 70
    children:
      # binary: all the points, or none
      - {code: I.1, name_vi: Annual plan completed, kind: binary, max: 30}
      - {code: I.2, name_vi: Services offered online, kind: binary, max: 20}
      # subtract: the maximum, less some points for each fault
      - code: I.3
        name_vi: Requests answered on time
        kind: subtract
        max: 20
        violations:
          - {code: late, vi: Each late answer, points: 2}
  - code: II
    name_vi: Work in the cluster
    kind: group
    max: 30
    children:
      - {code: II.1, name_vi: An initiative put to use, kind: binary, max: 20}
      - {code: II.2, name_vi: Every meeting attended, kind: binary, max: 10}

# Best first. min_total is a percentage of base_max.
grades:
  basis: percent_of_base
  bands:
    - {code: A, vi: Excellent, min_total: 90}
    - {code: B, vi: Completed, min_total: 65}
    - {code: C, vi: Not completed, min_total: 0}
