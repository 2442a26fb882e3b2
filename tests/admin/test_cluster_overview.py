"""The standing body follows its clusters, sends them things, and answers their dossiers."""

from datetime import timedelta
from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import load_workbook
from sqlalchemy import event

from models.admin.actions.clusters import NewCluster, create_cluster
from models.admin.rules.unit_list import ListedUnit
from models.admin.tables import AdminRole
from models.criteria.tables import CriteriaSet, SetState
from models.dossier.tables import Dossier
from models.people.rules.beginning import FirstStep
from models.people.tables import Cluster, Role
from models.scoring.actions.score_table import correcting
from models.scoring.tables import Reopening, Sheet, SheetState
from models.shared.issued_papers import Edition, add_edition
from models.shared.years import YearKind
from models.voting.tables import HandCheck
from models.year.tables import CalendarStep
from tests.admin.clerk import CODE
from tests.bot.backups.backup_helpers import touch_nightly_backup
from tests.criteria.own_tables import word_file
from tests.databases import CLUSTER
from tests.honours.honours_helpers import TWO, Honours
from tests.scoring.score_table.correcting_helpers import ask_own_correction
from tests.voting.corrections.table_votes_helpers import Review

DOSSIER = f"/cum/{CLUSTER}/ho-so/2026"
WHY = "Thiếu chữ ký <của> thư ký"


def add_clusters(stage, numbers):
    units = [ListedUnit("Xã An", "An", "Lan", "head"), ListedUnit("Xã Bình", "Bình", "Huệ")]

    def work(session):
        for number in numbers:
            new = NewCluster(
                f"Cụm xã số {number}",
                "Hội đồng",
                2026,
                units,
                locale="vi",
                year_kind=YearKind.CALENDAR,
                first_step=FirstStep.START,
            )
            create_cluster(session, new, stage.clock())

    stage.do(work)


def read_row(desk, name="Cụm thi đua số 10"):
    (row,) = desk.tree.xpath("//tbody/tr[.//a=$name]", name=name)
    return [" ".join(cell.text_content().split()) for cell in row.xpath("td")]


async def send_dossier(stage):
    honours = Honours(stage, TWO).all_voted()
    honours.proposes("Cục Thuế")
    head = await stage.head()
    await head.tap_data(f"dossier.show:{honours.cluster_id}:2026")
    await head.tap("Đã gửi hồ sơ")
    await head.tap("Hôm nay")
    return head


async def send_correction(head):
    await head.tap("Đính chính")
    await head.tap("Đã gửi bản đính chính")
    await head.tap("Ghi nhận bản")


async def test_among_twenty_clusters_a_dossier_is_returned_and_received(either_admin):
    stage, desk = either_admin.stage, await either_admin.sign_in(AdminRole.DESK)
    add_clusters(stage, range(1, 21 - len(stage.rows(Cluster))))
    head = await send_dossier(stage)
    await desk.open()
    assert len(desk.tree.xpath("//tbody/tr")) == 20
    assert "1/20" in desk.words
    assert read_row(desk, "Cụm xã số 1") == ["Cụm trưởng chưa tham gia", "", "", "", ""]

    await head.send("/start")  # the open dossier would show the reason too
    await desk.press("Chờ tiếp nhận ›")
    await desk.press("Trả lại hồ sơ", why="?")
    assert desk.answer.status_code == 422
    await desk.press("Trả lại hồ sơ", why=WHY)
    await desk.send_again()
    await stage.later(seconds=5)
    assert sum(WHY in text for text in head.texts) == 1

    await head.send("/start")
    await head.tap("bị trả lại")
    assert WHY in head.card
    await send_correction(head)
    assert WHY not in head.card
    await head.tap("ZIP")

    await desk.press("Ghi tiếp nhận", number="125/BN-SNV")  # on the page of the first edition
    assert "vừa thay đổi" in desk.words
    assert (await desk.press("Tải hồ sơ")).content == head.files[-1][1]
    await desk.press("Ghi tiếp nhận", number="125/BN-SNV")
    await desk.send_again()
    await stage.later(seconds=5)
    await desk.open()

    assert read_row(desk)[-1] == "Đã tiếp nhận ›"
    assert "số 125/BN-SNV" in head.text
    [row] = stage.rows(Dossier)
    await head.tap_data(f"dossier.receipt:{row.cluster_id}:2026")
    await head.send("1, 9/11")
    assert [(x.received_edition, x.receipt_no) for x in stage.rows(Dossier)] == [(2, "125/BN-SNV")]


async def test_a_correction_after_the_receipt_waits_again_and_observers_hear_of_it(admin):
    observer = await admin.stage.joins("", Role.OBSERVER)
    await admin.open(DOSSIER)
    assert "chưa gửi hồ sơ" in admin.words

    head = await send_dossier(admin.stage)
    await admin.open(DOSSIER)
    await admin.press("Ghi tiếp nhận", number="7")
    await send_correction(head)
    await admin.open()

    assert read_row(admin)[-1] == "Chờ tiếp nhận ›"
    assert sum("đã gửi hồ sơ" in text for text in observer.texts) == 2


async def test_the_table_counts_sheets_and_no_points_show_before_they_are_agreed(admin):
    stage = admin.stage
    stage.open_period(days=1)

    def hand_in(session):
        for row, late_days in zip(stage_sheets, (0, 0, 1), strict=False):
            sheet = session.get_one(Sheet, row.id)
            sheet.state, sheet.late_days, sheet.points = SheetState.SUBMITTED, late_days, points

    stage_sheets, points = stage.rows(Sheet), Decimal(987)
    stage.do(hand_in)
    await admin.open()
    assert read_row(admin)[1:3] == ["3/8", "1"]
    stage.clock.advance(timedelta(days=3))
    await admin.open()
    assert read_row(admin)[1:3] == ["3/8", "6"]

    book = load_workbook(BytesIO((await admin.press("Tổng hợp")).content))
    assert {row[3] for row in book.worksheets[0].iter_rows(4, values_only=True)} == {None}


async def test_one_workbook_has_all_rankings_and_proposed_honours(admin):
    Honours(admin.stage, TWO).voted("Cục Thuế", TWO["Cục Thuế"][1])
    await admin.create("=1+1")

    book = load_workbook(BytesIO((await admin.open("/tong-hop")).content))
    ranked, proposed = (list(sheet.iter_rows(4, values_only=True)) for sheet in book)

    agreed = [row for row in ranked if row[0] == "Cụm thi đua số 10"]
    assert [row[2:4] for row in agreed] == [(1, 999), (2, 998), (3, 997), *[(4, 996)] * 5]
    assert agreed[0][4] == "Hoàn thành xuất sắc nhiệm vụ"
    assert [("Cục Thuế" in row[1], "Cờ" in row[3]) for row in proposed] == [(True, True)]
    assert (book.worksheets[0]["A4"].value, book.worksheets[0]["A4"].data_type) == ("=1+1", "s")


async def read_workbook(desk):
    """The cluster's rows among the rankings, and among the proposed honours."""
    book = load_workbook(BytesIO((await desk.open("/tong-hop?nam=2026")).content))
    sheets = (sheet.iter_rows(4, values_only=True) for sheet in book)
    return [[row for row in rows if row[0] == "Cụm thi đua số 10"] for rows in sheets]


async def read_agreement(desk):
    """The cluster's step in the table, and how many of its units the workbook lists."""
    ranked, _ = await read_workbook(desk)
    await desk.open("?nam=2026")
    return read_row(desk)[0], sum(bool(row[1]) for row in ranked)


def vote_on_table(review, mark, *, is_revote=False):
    motion = review.open_vote(is_revote=is_revote)
    review.cast_all(motion, *[mark] * 8)
    review.close_early(motion)
    return motion


@pytest.mark.in_ci
async def test_a_corrected_table_is_agreed_only_once_the_units_approve_it(either_admin):
    stage = either_admin.stage
    review = Review(stage)
    vote_on_table(review, "yes")
    desk = await either_admin.sign_in(AdminRole.DESK)
    assert await read_agreement(desk) == ("Đã thống nhất", 8)

    review.by(ask_own_correction, review.sheet_id, "I.1.1", "28", WHY)
    request_id = stage.rows(Reopening)[-1].id
    review.by(correcting.apply_correction, review.period_id, request_id, who="Quản lý thị trường")
    assert await read_agreement(desk) == ("Chưa thống nhất bảng điểm", 0)

    vote_on_table(review, "no")
    assert await read_agreement(desk) == ("Chưa thống nhất bảng điểm", 0)

    motion = vote_on_table(review, "yes", is_revote=True)
    assert await read_agreement(desk) == ("Đã thống nhất", 8)

    stage.do(lambda session: session.add(HandCheck(motion_id=motion, is_pending=True)))
    assert await read_agreement(desk) == ("Chưa thống nhất bảng điểm", 0)


async def test_the_workbook_shows_a_dossier_as_returned_until_it_is_corrected(admin):
    head = await send_dossier(admin.stage)
    await admin.open(DOSSIER)
    await admin.press("Trả lại hồ sơ", why=WHY)
    ranked, proposed = await read_workbook(admin)

    assert ranked[0][-1] == proposed[0][-1] == f"Hồ sơ bị trả lại: {WHY}"

    await admin.stage.later(seconds=5)
    await head.tap_data("dossier.show:1:2026")
    await send_correction(head)
    ranked, proposed = await read_workbook(admin)

    assert (ranked[0][-1], proposed[0][-1]) == (None, None)


async def test_the_table_takes_as_many_statements_for_200_clusters_as_for_a_few(admin):
    stage, statements = admin.stage, []
    await send_dossier(stage)
    [sent], [sheet, *_], period = stage.rows(Dossier), stage.rows(Sheet), stage.period()

    def give_everybody_a_period_and_a_dossier(session):
        for number, cluster in enumerate(clusters, 1000):
            own = {"cluster_id": cluster.id}
            session.add(type(period)(**period.model_dump() | own | {"id": number}))
            session.flush()
            session.add(Sheet(**sheet.model_dump() | {"id": None, "period_id": number}))
            session.add(Dossier(**sent.model_dump() | own))
            edition = Edition(f"dossier:{cluster.id}:2026", 1, sent.sent_on)
            add_edition(session, edition, [], stage.clock())

    async def count_statements():
        statements.clear()
        await admin.open()
        return sum(statement.lstrip().startswith("SELECT") for statement in statements)

    event.listen(stage.database.engine, "before_cursor_execute", lambda *x: statements.append(x[2]))
    few, known = await count_statements(), len(stage.rows(Cluster))
    add_clusters(stage, range(known, 200))
    clusters = stage.rows(Cluster)[known:]
    stage.do(give_everybody_a_period_and_a_dossier)

    assert 0 < await count_statements() == few <= 16
    assert len(admin.tree.xpath("//tbody/tr")) == 200


async def test_a_table_binds_a_new_cluster_and_is_only_offered_to_a_running_one(admin):
    stage, head = admin.stage, await admin.stage.head()
    await admin.create()
    await admin.open(f"/tieu-chi?cum={CLUSTER}&cum={CODE}")
    await admin.press("Đọc tệp", ("bang.docx", word_file()))
    await admin.press("Đúng, tiếp tục")
    await admin.press("Dùng bảng này")
    await stage.later(seconds=5)

    assert "số 7 Đã áp dụng Cụm thi đua số 10 Số người nhận: 1. Đã gửi" in admin.words
    assert [criteria_set.state for criteria_set in stage.rows(CriteriaSet)[-2:]] == [
        "adopted",
        "draft",
    ]
    await head.tap("Xem bảng")
    await head.tap("Thông qua bản này")
    await head.tap("Đồng ý, thông qua")
    assert stage.rows(CriteriaSet)[-1].state is SetState.ADOPTED


async def test_a_date_is_only_offered_to_a_running_cluster(admin):
    stage, head = admin.stage, await admin.stage.head()
    await admin.open(f"/hoi-nghi?cum={CLUSTER}")
    await admin.press("Tiếp tục", day="07/01")
    await admin.press("Chọn ngày này", day="08/01")  # changed since it was read back
    await admin.press("Chọn ngày này")
    await stage.later(seconds=5)
    assert not stage.rows(CalendarStep)

    await head.tap("Xem các thời hạn")
    await head.tap("Dùng các thời hạn")
    await admin.open()

    assert read_row(admin)[3] == "Hội nghị tổng kết: 08/01/2027 Sửa"


async def test_a_notice_reaches_everybody_once_and_names_who_was_not_reached(admin):
    member = await admin.stage.joins("Kho bạc")
    await admin.open("/thong-bao?cum=*")
    await admin.press("Gửi thông báo", text="Nộp hồ sơ <b>trước</b> 20/01")
    await admin.send_again()
    await admin.stage.later(seconds=5)

    assert sum("<b>trước</b> 20/01" in text for text in member.texts) == 1
    assert "Chưa có người nhận" in admin.words


async def test_the_administrator_sees_the_age_of_the_nightly_backup(admin):
    assert "Chưa có bản sao lưu" in admin.words

    config = admin.stage.config.model_copy(update={"database_url": admin.stage.url})
    touch_nightly_backup(config, admin.stage.clock() - timedelta(hours=6.5))
    await admin.open()

    assert "cách đây 6 giờ" in admin.words


@pytest.mark.parametrize(
    "path", ["/cum/none", "/cum/%00", f"{DOSSIER}{'9' * 30}", f"{DOSSIER}x/zip"]
)
async def test_an_unknown_address_shows_an_error_and_a_way_back(admin, path):
    assert (await admin.open(path)).status_code == 422

    await admin.press("Các cụm")
    assert admin.path == ""
