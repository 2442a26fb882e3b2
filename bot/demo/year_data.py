"""The made-up dates, figures and texts of the year of the demo's Cụm thi đua số 10."""

from datetime import UTC, date, datetime

from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.rules import Changes, MeetingField
from models.meetings.tables import Reply
from models.movements.rules import MovementPlan
from models.shared.dates import ZONE
from models.year.rules.steps import YearStep

YEAR = 2026
HEAD = "Cục Thuế"
THEME = "Kỷ cương, sáng tạo, hoàn thành toàn diện nhiệm vụ năm 2026"
STEPS_DONE = ((YearStep.SIGNING, date(YEAR, 3, 12)),)
REGISTERED_ON = date(YEAR, 3, 27)
TITLES = ("Tập thể lao động xuất sắc", "Bằng khen của Chủ tịch UBND tỉnh")
TARGETS = {
    "Cục Thuế": "Thu ngân sách nhà nước | % dự toán | 105\nNợ thuế trên tổng thu | % | ≤ 5",
    "Cục Thống kê": "Báo cáo thống kê đúng hạn | % | 100",
    "Kho bạc Nhà nước": "Hồ sơ chi ngân sách qua dịch vụ công trực tuyến | % | 98",
    "Ngân hàng Nhà nước": "Tăng trưởng tín dụng | % | 12",
    "Cục Hải quan": "Thu thuế xuất nhập khẩu | tỷ đồng | 14.500",
    "Cục Quản lý thị trường": "Vụ việc kiểm tra, xử lý | vụ | 1.200",
    "Cục Dự trữ Nhà nước": "Nhập kho lương thực dự trữ | tấn | 9.000",
    "Bảo hiểm xã hội": "Tỷ lệ bao phủ bảo hiểm y tế | % dân số | 94",
}
"""Each unit's targets, as it typed them."""
TOLD_ON = date(YEAR, 11, 5)
TOLD = {
    "Cục Thuế": "98,5",
    "Cục Thống kê": "100%, không có báo cáo chậm",
    "Bảo hiểm xã hội": "92,4",
    "Cục Quản lý thị trường": "1.085 vụ",
}
"""The progress that some units report on their first target."""
REVIEW_MOVED = datetime(YEAR + 1, 1, 13, 8, tzinfo=ZONE).astimezone(UTC)
"""The new date of the year's review, which is usually on the 15th."""
CALLED_ON = date(YEAR, 11, 6)
LINK = "https://maps.app.goo.gl/ThanhHoaCucThue"
MID_YEAR_BEGINS = datetime(YEAR, 7, 9, 8, tzinfo=ZONE).astimezone(UTC)
MID_YEAR: Changes = {
    MeetingField.ENDS: datetime(YEAR, 7, 9, 11, tzinfo=ZONE).astimezone(UTC),
    MeetingField.PLACE: "Hội trường Cục Thuế Thanh Hóa",
    MeetingField.PROGRAMME: (
        "8:00 Đón tiếp đại biểu\n"
        "8:15 Báo cáo sơ kết 6 tháng đầu năm\n"
        "9:30 Các đơn vị thảo luận\n"
        "10:45 Kết luận"
    ),
}
MID_YEAR_ABSENT = "Ngân hàng Nhà nước"
EXCUSED = InvitationAnswer(Reply.EXCUSED, why="Dự hội nghị trực tuyến của ngành cùng thời gian")
PREPARATORY: Changes = {
    MeetingField.ENDS: datetime(YEAR, 12, 10, 11, tzinfo=ZONE).astimezone(UTC),
    MeetingField.PLACE: "Phòng họp tầng 3, Cục Thuế Thanh Hóa",
    MeetingField.MAP: LINK,
    MeetingField.PROGRAMME: (
        "8:30 Thông qua kết quả chấm điểm của các đơn vị\n"
        "9:30 Thảo luận, bỏ phiếu xếp hạng\n"
        "10:30 Thống nhất hồ sơ đề nghị khen thưởng"
    ),
}
ANSWERS = {
    "Cục Quản lý thị trường": InvitationAnswer(Reply.COMES),
    "Cục Dự trữ Nhà nước": InvitationAnswer(
        Reply.EXCUSED, why="Cục trưởng dự hội nghị của ngành tại Hà Nội cùng ngày"
    ),
    "Ngân hàng Nhà nước": InvitationAnswer(
        Reply.SUBSTITUTE, delegate="Hoàng Văn Lâm", delegate_title="Phó Giám đốc"
    ),
}
MOVEMENT = MovementPlan(
    "demo",
    "Thi đua cao điểm quý IV",
    "Hoàn thành 100% chỉ tiêu năm 2026 trước ngày 20/12",
    THEME,
    starts_on=date(YEAR, 10, 12),
    ends_on=date(YEAR, 12, 31),
    register_by=date(YEAR, 11, 20),
    report_on=(date(YEAR, 11, 20), date(YEAR, 12, 20)),
)
PLEDGED = "Hoàn thành các chỉ tiêu được giao trước ngày 20/12"
PROGRESS = {
    "Cục Thuế": (82, "Thu ngân sách đạt 91% dự toán"),
    "Cục Thống kê": (75, ""),
    "Ngân hàng Nhà nước": (60, "Còn hai chỉ tiêu chờ số liệu quý IV"),
    "Cục Hải quan": (70, ""),
    "Cục Quản lý thị trường": (88, ""),
    "Cục Dự trữ Nhà nước": (65, ""),
}
"""Unit -> what it has reported; Kho bạc Nhà nước takes part and has yet to report."""
SAID = (
    "Đề nghị các đơn vị nộp bảng tự chấm điểm đúng hạn 15/11/2026 và kiểm tra kỹ minh chứng "
    "của các điểm thưởng trước khi nộp."
)
READ_BY = ("Cục Thống kê", "Cục Quản lý thị trường", "Ngân hàng Nhà nước")
