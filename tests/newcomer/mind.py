"""What a newcomer knows and wants. It understands questions, and knows nothing of the screens."""

import re

from tests.criteria.own_tables import word_file
from tests.documents.sample_files import picture
from tests.newcomer.browser import read_text

PEOPLE = (
    "Nguyễn Văn An",
    "Trần Thị Bình",
    "Lê Quang Chính",
    "Phạm Thu Dung",
    "Hoàng Minh Đức",
    "Vũ Thị Giang",
    "Đỗ Xuân Hải",
    "Bùi Kim Khánh",
    "Ngô Thanh Lâm",
    "Đặng Hồng Minh",
)
TABLE = (
    ("I", "Thực hiện nhiệm vụ chuyên môn", "85"),
    ("1", "Hoàn thành kế hoạch được giao", "85"),
    ("II", "Công tác thi đua, khen thưởng", "15"),
    ("1", "Tổ chức phong trào thi đua", "15"),
    ("", "Tổng cộng", "100"),
)
CLAIMS_FIFTEEN = r"[^✓]*Tổ chức phong trào thi đua tối đa 15\b"
"""The row of that table's last item, while it has no answer."""
MID_YEAR_DAY = "23/07"
ACHIEVEMENTS = "Các đơn vị đã xây dựng 12 mô hình thi đua mới."
SLIPS = {
    "Cục Thuế": "Cục Thuể",
    "Cục Thống kê": "Cục Thồng kê",
    "Kho bạc": "Kho bặc",
    "Ngân hàng": "Ngân hãng",
    "Cục Hải quan": "Cục Hãi quan",
    "Nguyễn Văn": "Nguyển Văn",
    "Thị Bình": "Thị Bỉnh",
    "Quang Chính": "Quang Chĩnh",
}
"""How names are mistyped. No paper has the wrong word for another reason."""


def misspell(name):
    (right,) = (words for words in SLIPS if words in name)
    return name.replace(right, SLIPS[right])


def read_as_meant(text):
    """Read over misspelt names, as people do until they notice one."""
    for right, wrong in SLIPS.items():
        text = text.replace(wrong, right)
    return text


class Mind:
    """The facts and opinions of one unit's representative, or of the administrator."""

    def __init__(self, plan, unit):
        self.plan, self.unit = plan, unit
        self.name = PEOPLE[plan.units.index(unit)] if unit else ""

    def prefer(self, browser):
        """Return an offered choice that is wanted more than what the screen suggests."""
        wanted = [self.plan.manner, r"Cả \d+ phiếu (đều )?đồng ý.*", r"\d+ đơn vị còn lại: .*"]
        wanted += [] if self.plan.has_own_table else ["Dùng bảng mẫu"]
        if "Đây là hội nghị nào?" in browser.title:
            wanted.append(".*sơ kết.*" if MID_YEAR_DAY in browser.text else ".*tổng kết.*")
        for choice in browser.buttons:
            if (
                re.fullmatch("|".join(wanted), read_text(choice))
                and choice.get("aria-pressed") != "true"
            ):
                return choice
        for row in browser.rows_to_confirm:
            if self._falls_short(read_text(row)):
                return row
        for unit, honour in self.plan.honours if "Bình xét khen thưởng" in browser.title else ():
            for row in browser.choices:
                if re.match(rf"\d+\. {unit} ", read_text(row)) and honour not in read_text(row):
                    return row
        return None

    def _falls_short(self, row):
        """Say whether a row claims the fifteen points of the item in which the unit loses some."""
        return bool(self._count_lost(self.unit) and re.match(CLAIMS_FIFTEEN, row))

    def choose(self, browser):
        """Return one of the choices that a question offers."""
        choices = browser.options or browser.choices
        if re.search("bầu", browser.title, re.IGNORECASE):
            is_for_deputy = "đơn vị nào làm Cụm phó" in browser.text
            for unit in self.list_candidates()[is_for_deputy:]:
                for choice in choices:
                    label = read_as_meant(read_text(choice))
                    if label in unit or unit in label:
                        return choice
        return choices[0]

    def list_candidates(self):
        """List the wanted head, deputy and the rest. Somebody who has joined must run next year."""
        units, joined = self.plan.units, self.plan.joined
        return (*self.plan.successors, *units[1:joined], units[0], *units[joined:])

    def answer(self, question):
        """Return a text, a file as (name, content), or None if nothing comes to mind."""
        plan, question = self.plan, read_as_meant(question)
        known = (
            ("^Tên cụm", lambda _: plan.name),
            ("^Sắp tới cụm", lambda _: self._choose_beginning()),
            ("mỗi dòng một đơn vị", lambda _: "\n".join(plan.units)),
            ("^Cụm trưởng, Trưởng khối$", lambda _: plan.units[0]),
            (r"^Cụm phó \(nếu có\)", lambda _: plan.units[1]),
            ("^Tệp bảng tiêu chí", lambda _: ("bang-diem.docx", word_file(TABLE))),
            ("^Ngày, kèm giờ", lambda _: plan.conference),
            ("Họp khi nào, ở đâu", lambda _: MID_YEAR_DAY),  # the set-up has dated the year-end
            ("họ và tên của đồng chí", lambda _: self.name),
            ("nhập địa điểm|^Địa điểm", lambda _: "Hội trường tầng 3"),
            ("gửi ảnh hoặc bản chụp", lambda _: ("ban-ky.png", picture())),
            *((f"{unit} hạng .*hình thức", lambda _, x=x: x) for unit, x in plan.honours),
            ("nhập chỉ tiêu riêng", lambda _: "Trồng cây xanh: 500 cây"),
            ("nhập kết quả thực hiện|^Kết quả$", lambda _: "Đơn vị hoàn thành 12/12 nhiệm vụ."),
            ("Chỉ tiêu được giao là bao nhiêu|^Chỉ tiêu$", lambda _: "100"),
            ("Kết quả là bao nhiêu|Đơn vị có bao nhiêu", lambda _: self.achieved),
            ("Gõ các số, cách nhau bằng dấu cách: (.*, Phiếu không hợp lệ)$", self._count_slips),
            ("– Đồng ý: bao nhiêu", lambda _: f"{len(plan.units)} 0 0"),
            ("nhập địa danh|^Địa danh", lambda _: "Thanh Hóa"),
            ("Vì sao phải biểu quyết lại", lambda _: "Bảng điểm vừa được sửa"),
            ("^Số (tờ trình|biên bản|báo cáo)", lambda _: "05"),
            ("^Kết quả nổi bật", lambda _: ACHIEVEMENTS),
            ("^Tồn tại, hạn chế", lambda _: "Một số đơn vị gửi báo cáo còn chậm."),
            ("^Nguyên nhân", lambda _: "Cán bộ làm công tác thi đua đều kiêm nhiệm."),
            ("^Phương hướng, nhiệm vụ", lambda _: "Phát động thi đua ngay từ đầu năm."),
            ("nhập các nội dung giao ước", lambda _: "\n".join(plan.agreement)),
            (r"Nhập thay: (.+?) (?:Sơ kết|Tổng kết).*Tổng điểm của đơn vị", self._read_paper_sheet),
            (r"tối đa ([\d,]+) điểm(?!.*mức nào).*(?:bao nhiêu|mấy) điểm", self._score_item),
        )
        for pattern, recall in known:
            if match := re.search(pattern, question, re.IGNORECASE):
                return recall(match)
        return None

    @property
    def achieved(self):
        """The unit's result wherever its target is 100."""
        return str(100 - 5 * self._count_lost(self.unit))

    def _choose_beginning(self):
        """The year of the start is the one to be scored, with its mid-year review if in time."""
        start = self.plan.start
        return f"calendar-{start.year}-{'start' if start.month <= 7 else 'review'}"

    def _count_lost(self, unit):
        return self.plan.lost_points[self.plan.units.index(unit)]

    def _count_slips(self, match):
        """Everybody has chosen the first of the tied units."""
        return str(len(self.plan.units)) + " 0" * match[1].count(", ")

    def _read_paper_sheet(self, match):
        unit = next(unit_name for unit_name in self.plan.units if unit_name in match[1])
        return str((100 if self.plan.has_own_table else 1000) - self._count_lost(unit))

    def _score_item(self, match):
        """Lose all that the unit lacks in the one item of fifteen points."""
        most = int(match[1].partition(",")[0])
        return str(most - (most == 15) * self._count_lost(self.unit))
