"""The figures and texts of the demo's cluster of nine provinces and cities.

Their preparatory meeting follows news reports of such meetings: it agrees on points, reviews
honours, elects head and deputy, and discusses rules and criteria. The provinces are today's; their
grouping, the figures, places and dates are made up.
"""

from datetime import UTC, datetime

from models.meetings.actions.invitation_reply import InvitationAnswer
from models.meetings.rules import Changes, MeetingField
from models.meetings.tables import MeetingKind, Reply
from models.shared.dates import ZONE

HEAD = "Quảng Ninh"
DEPUTY = "Hải Phòng"
DECLARED = {
    "Quảng Ninh": {"I.2": "58200/50000", "B.1": "1"},
    "Hải Phòng": {"I.2": "137500/120000", "I.3": "98.5", "II.2": "0"},
    "Bắc Ninh": {"I.1": "96", "I.2": "47100/44250", "I.3": "94", "III.1": "3"},
    "Phú Thọ": {"I.1": "95.5", "I.2": "44700/43500", "I.4": "2", "I.5": "95"},
    "Hưng Yên": {"I.1": "98", "I.2": "49500/45750", "I.3": "96", "I.4": "2", "III.2": "55"},
    "Thái Nguyên": {"I.1": "94", "I.2": "19800/19000", "I.4": "2", "II.1": "2"},
    "Lạng Sơn": {"I.1": "99", "I.2": "10600/10000", "I.3": "97", "I.4": "2", "III.2": "58"},
    "Lào Cai": {"I.1": "97", "I.2": "14200/13500", "I.4": "2", "II.1": "2", "III.3": "0 1"},
    "Ninh Bình": {"I.1": "99.5", "I.2": "43200/38800", "I.4": "2", "B.1": "1"},
}
"""Unit -> item -> the typed answer. Items left out get the best answer."""
CHANGED = {
    "Bắc Ninh": {"I.3": ("90", "Theo báo cáo của Kho bạc Nhà nước, tỷ lệ giải ngân là 90%")},
    "Thái Nguyên": {"III.1": ("60", "Một phong trào chưa có báo cáo kết quả")},
}
"""Unit -> item -> the appraiser's points and reason."""


def _make_moment(day: int, hour: int, minute: int = 0, month: int = 11) -> datetime:
    return datetime(2026, month, day, hour, minute, tzinfo=ZONE).astimezone(UTC)


KIND = MeetingKind.PREPARATORY
CALLED, BEGINS = _make_moment(29, 9, month=10), _make_moment(9, 8)
"""When the preparatory meeting was called, and when it began: half an hour ago."""
MEETING: Changes = {
    MeetingField.ENDS: _make_moment(9, 11, 30),
    MeetingField.PLACE: "Hội trường Ủy ban nhân dân tỉnh Quảng Ninh",
    MeetingField.PROGRAMME: (
        "8:00 Thông qua kết quả chấm điểm của các tỉnh\n"
        "8:20 Bỏ phiếu đề nghị khen thưởng\n"
        "9:30 Bầu Cụm trưởng, Cụm phó năm 2027\n"
        "10:30 Góp ý quy chế, tiêu chí bình xét năm 2027"
    ),
}
COMES = InvitationAnswer(Reply.COMES)
ROLL_FROM = _make_moment(9, 7, 20)
LATE, LATE_AT = "Ninh Bình", _make_moment(9, 8, 21)
"""The unit that arrived after the first votes, and has not read the notice on secret ballots."""

SOURCE = "Quy chế hoạt động của Cụm thi đua"
ASKED_FROM = _make_moment(5, 9)
ASKED_UNTIL = _make_moment(6, 16)
ASKED_TITLE = "Lấy ý kiến về quy chế hoạt động của Cụm năm 2027"
ASKED = "Thông qua dự thảo quy chế hoạt động và tiêu chí bình xét của Cụm năm 2027"
AGAINST = "Bắc Ninh"
"""The unit that voted against the draft rules."""

PREPARED = _make_moment(6, 16, 30)
FIRST_FROM, FIRST_UNTIL = _make_moment(9, 8, 5), _make_moment(9, 8, 20)
"""The times of the votes already counted: on the table, the flag and the first certificate."""
FIRST = 3
DOUBTED = (3, "Thái Nguyên")
"""A motion's place on the agenda, and the one unit that votes against it."""
NOW_FROM, NOW_UNTIL = _make_moment(9, 8, 24), _make_moment(9, 10, 30)
"""The times of the votes open when the demo begins: second certificate, next year's head."""
NOW = 2
WAITED_FOR = (HEAD, DEPUTY, LATE)
"""The units that have not voted yet, so that the user can vote for them."""
ELECTED = DEPUTY
"""The candidate for whom the other units voted."""
