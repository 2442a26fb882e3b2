"""A conference of up to thirty bodies with long names, whose leaders all have the page open."""

from datetime import timedelta
from decimal import Decimal
from functools import partial

from bot.files.import_export import SAMPLES, import_cluster, import_criteria, read_criteria
from handlers.toolkit.i18n import translator
from models.criteria.rules.answers import Answer
from models.meetings.actions.start_now import mark_all_units_present, start_unplanned
from models.meetings.tables import MeetingKind
from models.people.actions.signing_in import devices
from models.people.tables import Role
from models.shared.dates import get_local_date
from models.voting.actions.conferences import hall_codes
from tests.bench.clusters import roster
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver

NAMES = (
    "Sở Nông nghiệp và Môi trường",
    "Văn phòng Đoàn ĐBQH và HĐND tỉnh",
    "Sở Văn hóa, Thể thao và Du lịch",
    "Ban Quản lý Khu kinh tế Nghi Sơn",
    "Sở Tư pháp",
    "Liên hiệp các Hội Khoa học và Kỹ thuật",
    "Sở Khoa học và Công nghệ",
    "Sở Giáo dục và Đào tạo",
    "Sở Dân tộc và Tôn giáo",
    "Thanh tra tỉnh",
    "Sở Tài chính",
    "Sở Công Thương",
    "Sở Xây dựng",
    "Sở Nội vụ",
    "Sở Y tế",
    "Sở Ngoại vụ",
    "Văn phòng UBND tỉnh",
    "Ngân hàng Nhà nước khu vực 7",
    "Kho bạc Nhà nước khu vực XI",
    "Chi cục Hải quan khu vực X",
    "Bảo hiểm xã hội tỉnh",
    "Chi cục Dự trữ Nhà nước khu vực VII",
    "Liên minh Hợp tác xã",
    "Hội Liên hiệp Phụ nữ",
    "Hội Cựu chiến binh",
    "Liên đoàn Lao động",
    "Trường Đại học Hồng Đức",
    "Báo và Phát thanh, truyền hình",
    "Viện Kiểm sát nhân dân",
    "Trung tâm Phục vụ hành chính công",
)
CODE = "cum-77"


class Assembly(SessionDriver):
    """The running year-end conference of the first `size` bodies; all of them are present."""

    def __init__(self, stage, size=30, *, scored=False):
        self.stage, self.cluster, self.head, self.names = stage, CODE, NAMES[0], NAMES[:size]
        stage.do(self._found)
        self.tokens = {name: f"token-{number}" for number, name in enumerate(self.names)}
        stage.do(self._sign_in)
        if scored:
            self.way = PeriodDriver(stage, CODE)
            self.way.submit_all({n: {"I.1": Answer(Decimal(100 - n))} for n in range(size)})
            self.way.close()
        kind, title = MeetingKind.YEAR_END, "Hội nghị tổng kết công tác thi đua, khen thưởng"
        self.meeting_id = self.by(start_unplanned, self.cluster_id, kind, title)
        self.by(mark_all_units_present, self.meeting_id)
        super().__init__(stage, cluster=CODE, head=NAMES[0], meeting_id=self.meeting_id)

    def _found(self, session):
        founded = self.stage.clock() - timedelta(seconds=1)
        year = get_local_date(founded).year
        document = roster(77, year)
        unit, person = document["units"][0], document["people"][0]
        codes = [f"c77-u{number}" for number in range(len(self.names))]
        document["units"] = [
            unit | {"code": code, "name": name, "short_name": name}
            for code, name in zip(codes, self.names, strict=True)
        ]
        document["people"] = [person | {"name": f"Lê Văn {x}", "unit": x} for x in codes]
        document["offices"].append(document["offices"][0] | {"unit": codes[1], "office": "deputy"})
        import_cluster(session, document, founded)
        table = read_criteria(SAMPLES / "criteria" / "cum-cac-tinh.yaml", translator("vi"))
        import_criteria(session, CODE, table | {"year": year}, founded, adopted=True)

    def _sign_in(self, session):
        for name, token in self.tokens.items():
            number = devices.draw_account_number(self.stage.rng)
            self.stage._seat(session, number, name, Role.LEADER, CODE)
            devices.sign_in(session, number, token, self.stage.clock() - timedelta(seconds=1))

    def make_hall_code(self):
        return self.by(partial(hall_codes.make_code, rng=self.stage.rng), self.meeting_id)
