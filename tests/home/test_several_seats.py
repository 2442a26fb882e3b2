"""Somebody with several seats reads on each screen for which of them she acts."""

from datetime import timedelta

from models.people.tables import Cluster, Mandate, Role
from models.scoring.tables import Appraisal, Submission
from models.voting.tables import Motion, MotionState
from tests.databases import CLUSTER, OTHER_CLUSTER
from tests.page.visitor import Visitor, served
from tests.people.consents import accept, invite, name_last_joiner, seat, use
from tests.people.seats_helpers import gather
from tests.scoring.sheets.filled_tables import open_own_table
from tests.scoring.way import PeriodDriver
from tests.voting.room import call_roll
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import join_without_page, notified

CLUSTER_NAME = "Cụm thi đua số 10"
OTHER_CLUSTER_NAME = "Khối thi đua các sở, ngành tổng hợp"


async def join_twice(stage, first, second, cluster=CLUSTER):
    """Return the Zalo chat of somebody who leads both units; the second seat is selected."""
    (chat,) = await join_without_page(stage, first)
    await chat.send(stage.code_for(second, cluster=cluster))
    await chat.send("đúng")
    await chat.choose(f"Tôi là {name_last_joiner(stage)}")
    return chat


async def test_from_home_to_the_receipt_the_unit_is_named_whose_sheet_is_handed_in(stage):
    chat = await join_twice(stage, "Hải quan", "Kho bạc")
    period = open_own_table(stage)
    await notified(stage)
    screens = []
    for text in ("menu", "B", "đạt hết", "ĐẠT HẾT", "ĐẠT HẾT 2", "ĐẠT HẾT 3", "NỘP"):
        await chat.send(text)
        screens.append(chat.last)

    (submission,) = stage.rows(Submission)
    assert submission.sheet_id == period.sheet_of("Hải quan")
    assert [screen for screen in screens if "Hải quan" not in screen] == []


async def test_an_item_names_its_own_cluster_whichever_is_selected(stage):
    phone = await stage.joins("Kho bạc")
    await phone.send(f"/start {stage.code_for('Kho bạc', cluster=OTHER_CLUSTER)}")
    await accept(phone)
    named = []
    for code in (CLUSTER, OTHER_CLUSTER):
        sheet_id = PeriodDriver(stage, code).sheet_of("Kho bạc")
        await phone.tap_data(f"sheet.item:{sheet_id}:1")
        named.append([row.code for row in stage.rows(Cluster) if row.name in phone.card])

    assert named == [[CLUSTER], [OTHER_CLUSTER]]


async def test_a_typed_order_means_the_sheet_on_screen(stage):
    period = open_own_table(stage)
    phone = await stage.joins("Hải quan")
    await phone.send(f"/start {stage.code_for('Kho bạc')}")
    await accept(phone)
    units = ("Hải quan", "Kho bạc")
    named = []
    for unit in units:
        await phone.tap_data(f"sheet.next:{period.sheet_of(unit)}")
        await phone.send("nộp")
        named += [name for name in units if name in phone.card]

    assert "Kiểm tra trước khi nộp" in phone.card
    assert named == [*units]


async def join_twice_on_page(stage, url, first, second):
    """Return the browser of somebody who leads both units; the second seat is selected."""
    visitor = await Visitor(stage, url).joins(first)
    await visitor.say(f"/start {stage.code_for(second)}")
    await visitor.tap("Đúng")
    await visitor.tap(f"Tôi là {name_last_joiner(stage)}")
    return visitor


async def test_a_screen_that_is_opened_by_its_address_names_its_unit(stage):
    period = open_own_table(stage)
    units = ("Hải quan", "Kho bạc")
    named = []
    async with served(stage) as url:
        visitor = await join_twice_on_page(stage, url, *units)
        for unit in units:
            await visitor.look(f"/s/sheet.check:{period.sheet_of(unit)}")
            named.append([name for name in units if name in visitor.card])

    assert "Kiểm tra trước khi nộp" in visitor.card
    assert named == [["Hải quan"], ["Kho bạc"]]


async def test_a_typed_order_means_the_sheet_in_its_tab(stage):
    period = open_own_table(stage)
    units = ("Hải quan", "Kho bạc")
    named = []
    async with served(stage) as url:
        visitor = await join_twice_on_page(stage, url, *units)
        for unit in units:
            await visitor.look(f"/s/sheet.show:{period.sheet_of(unit)}")
            await visitor.say("nộp")
            named.append([name for name in units if name in visitor.card])

    assert "Kiểm tra trước khi nộp" in visitor.card
    assert named == [["Hải quan"], ["Kho bạc"]]


async def test_each_line_of_a_reminder_names_its_unit(stage):
    chat = await join_twice(stage, "Hải quan", "Kho bạc")
    stage.open_period()
    await notified(stage)
    await stage.later(days=11, hours=1)
    await notified(stage)
    first, second, _ = chat.last.splitlines()

    assert first.startswith("Kính nhắc: Kho bạc")
    assert "Hải quan" in second


async def test_each_deadline_stands_with_its_own_cluster(stage):
    chat = await join_twice(stage, "Kho bạc", "Kho bạc", OTHER_CLUSTER)
    stage.open_period()
    stage.open_period(cluster=OTHER_CLUSTER)
    await notified(stage)

    assert CLUSTER_NAME in chat.last
    assert OTHER_CLUSTER_NAME in chat.last

    await stage.later(days=11, hours=1)
    await notified(stage)
    heading, _, further, _ = chat.last.splitlines()

    assert heading == CLUSTER_NAME
    assert OTHER_CLUSTER_NAME in further


async def lead_two_clusters(stage):
    """Return the chat of a head who is also a member elsewhere, with her own cluster selected."""
    chat = await join_twice(stage, "Cục Thuế", "Kho bạc", OTHER_CLUSTER)
    await chat.send("menu")
    await chat.choose(f"Sang {CLUSTER_NAME}")
    return chat


async def list_unnamed(chat, *texts):
    """Send the texts, and return the replies that do not name the head's cluster."""
    replies = [await chat.send(text) for text in texts]
    return [reply for reply in replies if CLUSTER_NAME not in reply]


async def test_a_head_of_two_clusters_reads_where_she_moves_reminds_and_appraises(stage):
    head = await lead_two_clusters(stage)
    await stage.joins("Hải quan")
    period = open_own_table(stage)
    due_at = stage.period().due_at
    await notified(stage)

    assert await list_unnamed(head, "lùi hạn nộp của cả cụm thêm 3 ngày", "chốt") == []
    assert stage.period().due_at == due_at + timedelta(days=3)
    assert await list_unnamed(head, "nhắc Hải quan nộp", "gửi") == []
    assert await list_unnamed(head, "8h mai nhắc các đơn vị gửi báo cáo", "nhắc") == []

    period.submit_all()
    period.close()
    await notified(stage)
    cut = "II.1 cho 5 điểm vì thiếu minh chứng"

    assert await list_unnamed(head, "thẩm định", "1", cut, "lưu") == []
    assert [row.points for row in stage.rows(Appraisal, code="II.1")] == [5]


async def test_a_head_of_two_clusters_reads_where_she_calls_the_roll_or_opens_a_vote(stage):
    head = await lead_two_clusters(stage)
    await stage.joins("Hải quan")
    call_roll(stage)
    await notified(stage)

    assert await list_unnamed(head, "điểm danh", "Kho bạc vắng", "điểm danh") == []
    assert "7/8" in head.last

    SessionDriver(stage)
    question = "/bieuquyet Chọn 2 nơi?\nHuế\nVinh\nHà Tĩnh"

    assert await list_unnamed(head, question, "việc khác", "b", "mở") == []
    assert [motion.cluster_id for motion in stage.rows(Motion, state=MotionState.OPEN)] == [1]


async def test_a_request_about_her_second_cluster_is_reminded_and_its_lapse_told(stage):
    people = await gather(stage)
    await people.leader.send(f"/start {stage.code_for('Kho bạc', cluster=OTHER_CLUSTER)}")
    await accept(people.leader)
    await people.head.send(f"/start {stage.code_for('Sở Tài chính', cluster=OTHER_CLUSTER)}")
    await accept(people.head)
    held = seat(people.officer)
    [leaders_seat] = stage.rows(Mandate, unit_id=held.unit_id, cluster_id=1, role=Role.LEADER)
    await use(stage.stranger(), invite(people.head, leaders_seat.id))
    await stage.later(seconds=5)
    await stage.later(days=2, hours=1)
    reminder = people.leader.texts[-1]
    await stage.later(days=9)
    (lapse,) = [text for text in people.head.texts if "hết hạn xác nhận" in text]

    assert "Trả lời yêu cầu xác nhận" in reminder
    assert CLUSTER_NAME in reminder
    assert CLUSTER_NAME in lapse
