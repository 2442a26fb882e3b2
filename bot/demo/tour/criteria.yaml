# The tour's table: short enough to be filled in from a chat in a minute.

schema_version: 1
id: tour
title_vi: "Tiêu chí chấm điểm thi đua"
title_en: "Emulation criteria"
status: sample
year: 2026

scale: {base_max: 100, bonus_max: 0, deduction_max: 0, final_min: 0, decimals: 2, rounding: half_up}

periods:
  - {code: TK, name_vi: "Tổng kết năm", name_en: "Year-end review", scored: true, ranked: true}

sections:
  - code: "I"
    name_vi: "Các tiêu chí"
    name_en: "Criteria"
    kind: group
    max: 100
    children:
      - {code: "I.1", name_vi: "Hoàn thành kế hoạch năm", name_en: "Annual plan completed", kind: binary, max: 30}
      - {code: "I.2", name_vi: "Nhận hồ sơ trực tuyến", name_en: "Services offered online", kind: binary, max: 15}
      - code: "I.3"
        name_vi: "Trả lời văn bản đúng hạn"
        name_en: "Requests answered on time"
        kind: subtract
        max: 15
        violations:
          - {code: late, vi: "Mỗi lần trả lời chậm", en: "Each late answer", points: 3}
      - {code: "I.4", name_vi: "Phát động phong trào thi đua", name_en: "Campaign launched", kind: binary, max: 15}
      - {code: "I.5", name_vi: "Có sáng kiến được áp dụng", name_en: "An initiative put to use", kind: binary, max: 15}
      - {code: "I.6", name_vi: "Dự đủ các cuộc họp cụm", name_en: "Every meeting attended", kind: binary, max: 10}

grades:
  basis: percent_of_base
  bands:
    - {code: A, vi: "Hoàn thành xuất sắc nhiệm vụ", en: "Excellent", min_total: 90}
    - {code: B, vi: "Hoàn thành nhiệm vụ", en: "Completed", min_total: 65}
    - {code: C, vi: "Không hoàn thành nhiệm vụ", en: "Not completed", min_total: 0}
