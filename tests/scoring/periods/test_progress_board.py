"""Talks about the head's board: following, reminding, reading, publishing, and who may what."""

from datetime import timedelta

import pytest
from sqlmodel import select

from handlers.scoring.periods.progress_board_view import tabulate_board
from handlers.toolkit.i18n import translator
from models.people import access
from models.people.tables import Membership, Unit, UnitName
from models.scoring.actions import period as period_act
from models.scoring.queries.progress_board import load_board
from models.scoring.refusals import NobodyOwes
from models.scoring.tables import Sheet, Submission
from models.shared.messaging_tables import Letter, LetterState
from tests.databases import OTHER_CLUSTER
from tests.page.phone import PagePhone
from tests.scoring.period_changes.steps import as_head
from tests.scoring.periods.board_helpers import POINTS, begun, everybody_submits, line, to_board
from tests.scoring.periods.returning_helpers import to_unit
from tests.scoring.sheets.sheet_helpers import sheet_of
from tests.scoring.sheets.submission_helpers import SUBMIT, presses, to_check
from tests.scoring.short_table_helpers import start_scoring
from tests.stage import MONDAY


async def test_the_board_says_how_far_each_unit_is_and_how_many_days_are_left(either_stage):
    head, _ = await begun(either_stage)

    assert "1/8 đơn vị đã nộp" in head.card
    assert "còn 14 ngày" in head.card
    assert "✅" in line(head, "Cục Hải quan")
    assert "đã nộp · 95 điểm" in line(head, "Cục Hải quan")
    assert "chưa nộp" in line(head, "Kho bạc")
    assert "1/32 mục" in line(head, "Kho bạc")
    assert "⏳" in line(head, "Cục Thống kê")
    assert "chưa bắt đầu" in line(head, "Cục Thống kê")
    assert "chưa nộp" in line(head, "Ngân hàng")
    assert "chưa có người tham gia" in line(head, "Ngân hàng")

    board = head.card_id
    await either_stage.later(days=10)
    await either_stage.later(days=6)

    assert "quá hạn 2 ngày" in head.chat.posts[board].data["text"]
    assert "chậm 2 ngày" in line(head, "Kho bạc", board)

    await either_stage.later(days=10)

    assert "Đã hết thời gian nộp" in head.chat.posts[board].data["text"]
    assert "chưa nộp · đã hết thời gian nộp" in line(head, "Kho bạc", board)


async def test_the_open_board_follows_by_itself(stage):
    head, half = await begun(stage)
    card = head.card_id
    await half.send("80/100")

    assert "2/32 mục" in line(head, "Kho bạc")

    await to_check(half)
    await half.tap(SUBMIT)

    assert "2/8 đơn vị đã nộp" in head.card
    assert head.card_id == card, "one living card"


@pytest.mark.in_ci
async def test_all_who_owe_are_reminded_once_a_day_and_nobody_else(stage):
    head, half = await begun(stage)
    done = stage.rows(Submission)[0].by
    data = head.data("🔔 Nhắc")
    await head.tap("🔔 Nhắc")

    assert "Đã nhắc 3 đơn vị" in "".join(head.texts)
    assert sum("Kính nhắc" in text for text in half.texts) == 1
    assert "Đã chấm 1/32 mục" in "".join(half.texts)

    await presses(head, data)

    assert "hôm nay đã được nhắc" in head.card

    reminded = stage.rows(Letter, kind="reminder")
    assert done not in {row.person_id for row in reminded}
    assert len(reminded) == 3

    await stage.later(days=1)
    await presses(head, data)

    assert len(stage.rows(Letter, kind="reminder")) == 6


@pytest.mark.by_page_too
@pytest.mark.parametrize(("hours", "is_delayed"), [(0, False), (14, True)])
@pytest.mark.parametrize("is_typed", [False, True])
async def test_a_reminders_receipt_says_if_quiet_hours_delay_it(
    stage, by_page, is_typed, hours, is_delayed
):
    head, half = await begun(stage)
    stage.clock.advance(timedelta(hours=hours))
    if is_typed:
        await head.send("nhắc các đơn vị chưa nộp")
    await head.tap("Gửi lời nhắc" if is_typed else "🔔 Nhắc")

    delay = "3 người đang trong giờ yên lặng, sẽ nhận chậm nhất lúc 07:00 ngày 10/11/2026."
    is_held_back = is_delayed and not by_page  # the page makes no sound, and does not wait
    assert (delay in "".join(head.texts)) == is_held_back
    assert ("giờ yên lặng" in "".join(head.texts)) == is_held_back
    assert ("Kính nhắc" in "".join(half.texts)) != is_held_back


async def test_the_units_that_have_not_joined_share_one_warning(stage):
    stage.open_period()
    head = await stage.head()
    await stage.joins("Cục Hải quan")
    await head.send("/nhacviec")

    [warning] = [line for line in head.card.splitlines() if "chưa có ai tham gia" in line]
    names = warning.partition(" chưa nộp")[0].split(", ")
    assert len(names) == 6
    assert "Kho bạc Nhà nước" in warning


@pytest.mark.telegram  # a page alone reaches nobody
async def test_one_unit_is_reminded_from_its_own_screen(stage):
    head, half = await begun(stage)
    await head.tap("Kho bạc")

    assert "Phạm Anh Toàn · ✅ đã tham gia" in head.card

    await head.tap("Nhắc đơn vị này")

    assert "Đã nhắc 1 đơn vị" in head.card
    assert sum("Kính nhắc" in text for text in half.texts) == 1

    await head.tap("Kho bạc")

    assert "Hôm nay đã nhắc đơn vị này" in head.card
    assert not any("Nhắc đơn vị này" in label for label in head.buttons)


async def test_a_unit_of_which_nobody_has_joined_is_invited_not_reminded(stage):
    head, _ = await begun(stage)

    assert any("Nhắc 3 đơn vị" in label for label in head.buttons), "as many as can be reached"

    await head.tap("Ngân hàng")

    assert not any("Nhắc" in label for label in head.buttons)

    await head.tap("Mời đại diện")

    assert "chưa tham gia" in head.card


async def test_a_reminder_is_dropped_when_the_unit_has_submitted_meanwhile(stage):
    _, half = await begun(stage)
    await to_check(half)

    def work(session):
        sheet = session.get(Sheet, sheet_of(half))
        person = session.exec(select(Letter).where(Letter.kind == "opened")).first().person_id
        actor = access.load_person_as_actor(session, person, stage.clock().date())
        period_act.remind_missing_units(session, actor, sheet.period_id, sheet.id, stage.clock())
        letter = session.exec(select(Letter).where(Letter.kind == "reminder")).one()
        letter.not_before += timedelta(hours=1)

    stage.do(work)
    await half.tap(SUBMIT)
    await stage.later(hours=2)

    assert [row.state for row in stage.rows(Letter, kind="reminder")] == [LetterState.DROPPED]
    assert not any("Kính nhắc" in text for text in half.texts)


async def test_when_all_have_submitted_nobody_is_reminded(stage):
    head, _ = await everybody_submits(stage)
    await to_board(head)

    assert not any("🔔" in label for label in head.buttons)

    await presses(head, f"board.remind:{stage.period().id}:0")

    assert "Không còn đơn vị cần nhắc" in head.card


async def test_the_head_reads_a_units_sheet_page_by_page(stage):
    head, _ = await begun(stage)
    await head.tap("Cục Hải quan")
    await head.tap("Xem bảng tự chấm điểm")

    assert "Mã tiếp nhận" in head.card
    assert "95/100 · 95%" in line(head, "I.1.1")
    assert "chưa chấm" in line(head, "I.1.2")

    await head.tap("▶️")

    assert not any(row.startswith("I.1.1 ") for row in head.card.splitlines())

    await head.tap_data(f"board.sheet:{stage.rows(Sheet)[0].id}:999")

    assert "T." in head.card


async def test_thirty_units_are_paged_through(stage):
    def grow(session):
        for number in range(22):
            unit = Unit(code=f"unit-{number}")
            session.add(unit)
            session.flush()
            day = MONDAY.date() - timedelta(days=30)
            session.add(UnitName(unit_id=unit.id, from_on=day, name=f"Đơn vị <A & B> {number}",
                                 short_name=f"ĐV <{number}>"))  # fmt: skip
            session.add(Membership(cluster_id=1, unit_id=unit.id, from_on=day))

    stage.do(grow)
    head = await stage.head()
    stage.open_period()
    await stage.settle()
    await to_board(head)

    assert "ĐV <3>" in head.card
    assert "ĐV <4>" not in head.card

    await head.tap("▶️")
    await head.tap("▶️")

    assert "ĐV <21>" in head.card
    assert "▶️" not in head.buttons

    await head.tap_data(f"board.show:{stage.period().id}:99")

    assert "ĐV <21>" in head.card

    await head.tap("ĐV <21>")

    assert "Đơn vị <A & B> 21" in head.card


async def test_the_board_of_another_cluster_is_closed(stage):
    await begun(stage)
    other = await stage.joins("Liên minh", cluster=OTHER_CLUSTER)
    for data in ("board.show:1", "board.unit:5", "board.sheet:5:0", "board.remind:1:0",
                 "agreeing.close:1", "agreeing.closed:1", "ranking.show:1:0"):  # fmt: skip
        await presses(other, data)

        assert "đồng chí không tham gia" in other.card
        assert not POINTS.search(other.card)


@pytest.mark.telegram  # a page alone reaches nobody
async def test_the_unit_screen_tells_whom_the_bot_reaches(stage):
    head, _ = await begun(stage)
    await to_unit(head, "Kho bạc")

    assert "Phạm Anh Toàn · ✅ đã tham gia" in head.card
    assert "Đặng Xuân Phong · ⏳ chưa tham gia" in head.card


@pytest.mark.by_page_too
async def test_a_reminder_that_only_a_page_shows_is_not_called_delivered(stage):
    head, unit = await stage.head(), await stage.joins("Cục Hải quan")
    period_id = stage.open_period()
    await head.send("/start")
    await head.tap_data(f"board.show:{period_id}")
    await head.tap("Nhắc")

    is_unreached = isinstance(unit, PagePhone)
    board = next(post for post in head.from_bot if "Đã nhắc 2 đơn vị" in post.data["text"])
    assert ("chỉ thấy khi mở trang" in board.data["text"]) == is_unreached
    assert ("zalo.text" in str(board.data["reply_markup"])) == is_unreached


@pytest.mark.in_ci
def test_a_reminder_is_refused_once_no_sheet_is_missing(flat):
    way = start_scoring(flat)
    way.submit_all()

    with pytest.raises(NobodyOwes):
        as_head(way, period_act.remind_missing_units, way.period_id, None)


def test_the_wide_table_calls_its_points_self_scored(stage):
    stage.open_period()
    period = stage.period()
    now = stage.clock()
    board = stage.do(lambda session: load_board(session, period, None, now, now.date()))

    assert tabulate_board(board, translator("en")).columns[-1] == "Self-scored points"
    assert tabulate_board(board, translator("vi")).columns[-1] == "Điểm tự chấm"
