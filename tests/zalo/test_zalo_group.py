"""The cluster's Zalo group. `-s -k year` prints the transcript of a year."""

import re
from datetime import UTC, datetime, timedelta

from hypothesis import given, settings
from hypothesis import strategies as st
from markupsafe import escape

from bot.sending.styled_text import drop_middle_lines, measure_markup, split_bold
from bot.zalo.quota import Quota
from models.criteria.tables import CriteriaSet
from models.meetings.actions import meeting as meeting_act
from models.meetings.actions import rollcall
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting
from models.people.tables import Account, AddressKind, Cluster
from models.scoring.actions import period as period_act
from models.scoring.actions.cancelling import cancel_period
from models.scoring.actions.sheets.proxy import enter_sheet
from models.scoring.rules.totals_only import WHOLE
from models.scoring.tables import PeriodCode
from models.shared.messaging_tables import Alarm, GroupPost, Inbox, ZaloGroup
from models.voting.actions.show_of_hands import enter_remaining_hands
from models.voting.rules.motion import VotingForm
from tests.meetings.meetings import OTHER_HEAD, TITLE, Gathering
from tests.notifications.mail_helpers import PAGE
from tests.page.visitor import Visitor, served
from tests.reminders.reminding_helpers import until
from tests.scoring.sheets.proxy_helpers import Absent
from tests.scoring.way import PeriodDriver
from tests.voting.room import Room, SparseSitting
from tests.voting.sessions import SessionDriver
from tests.zalo.platforms import Group, Zalo, fetch_group_code
from tests.zalo.reading_helpers import list_bold_parts
from tests.zalo.zalo_chat_helpers import answered, start

SHEET = "Bảng tự chấm điểm Tổng kết năm 2026"
UNREACHED = "đơn vị không nhận được tin nhắc"
BY_HAND = "được nhắc trực tiếp"


async def link_group(stage):
    zalo = await start(stage)
    head, group = await stage.head(), Group(zalo)
    await group.link(head)
    return zalo, head, group


async def live_until(stage, year, month, day):
    """Let time pass until 8:00 of a day in Vietnam, stopping wherever the bot has work."""
    end = datetime(year, month, day, 1, tzinfo=UTC)
    await stage.settle()
    while (now := stage.clock()) < end:
        times = [row.at for row in stage.rows(Alarm, cluster_id=1)]
        times += [row.due_at for row in stage.rows(GroupPost) if row.due_at]
        await stage.later(
            seconds=(min([end, *(t for t in times if t > now)]) - now).total_seconds()
        )


# -- linking --------------------------------------------------------------------------------------


async def test_a_mention_with_the_code_links_the_group_once(either_stage):
    stage, zalo = either_stage, await start(either_stage)
    head, group, other = await stage.head(), Group(zalo), Group(zalo, "other")
    stage.open_period()
    code = await fetch_group_code(head)

    assert "https://bot.zaloplatforms.com/groups/invite/bot.thidua" in "".join(head.texts)
    assert "chưa nối với cụm nào" in await group.ask("hạn nộp khi nào")

    event = group.write(f"mã {code.lower()} nhé")
    greeting = await group.deliver(event, event)

    assert "nhắc việc của Cụm thi đua số 10" in greeting
    assert greeting.count(SHEET) == 1
    assert list_bold_parts(group.arrivals[-1])[1] == f"🔔 {SHEET}"
    assert await group.wait(minutes=5) == ""
    assert "chưa nối với cụm nào" in await other.ask(code)
    assert [row.address for row in stage.rows(ZaloGroup)] == [group.address]

    await head.tap_data("zalo.show:1")

    assert "Đã nối" in head.card


async def test_an_old_code_and_another_clusters_group_are_refused(stage):
    zalo, head, group = await link_group(stage)
    other_head = await stage.joins(OTHER_HEAD, cluster=stage.rows(Cluster, id=2)[0].code)
    late = await fetch_group_code(head)
    await stage.later(minutes=31)

    assert "mã đã hết hạn" in await Group(zalo, "other").ask(late)
    assert "cụm" in (await group.link(other_head, 2)).lower()
    assert [row.address for row in stage.rows(ZaloGroup)] == [group.address, None]


async def test_after_unlinking_nothing_more_is_posted(stage):
    _, head, group = await link_group(stage)
    stage.open_period()
    await head.tap_data("zalo.show:1")
    await head.tap("Thôi gửi")

    assert await group.wait(minutes=5) == ""


# -- posts ----------------------------------------------------------------------------------------


async def test_a_year_in_which_only_the_head_has_joined(stage):
    _, head, group = await link_group(stage)
    period = Absent(stage)
    sheets = [sheet.id for sheet in stage.do(period.sheets)]

    def receive_on_paper(*places):
        for place in places:
            period.sheet_id = sheets[place]
            period.do(period.head, enter_sheet, period.paper(**{WHOLE: 990 - 7 * place}), 0)

    await live_until(stage, 2026, 11, 18)
    period.submit_all(but=range(1, 8))
    receive_on_paper(1, 2)
    await live_until(stage, 2026, 11, 21)
    receive_on_paper(3, 4, 5)
    await live_until(stage, 2026, 11, 25)
    receive_on_paper(6, 7)
    period.close()
    period.appraise_all()
    period.open()
    await live_until(stage, 2026, 12, 1)
    meeting = Gathering(stage)
    meeting.change({MeetingField.PLACE: "Hội trường Cục Thuế"})
    await live_until(stage, 2026, 12, 15)

    assert not re.search(r"\b9\d\d\b", "".join(group.posts))

    meeting.by(rollcall.open_roll, meeting.id, None)
    hall = SparseSitting(stage, meeting_id=meeting.id)
    for unit_id, _ in hall.units():
        meeting.by(rollcall.check_in, meeting.id, unit_id, 0, who=dict(hall.units())[unit_id])
    for title in ("Thông qua báo cáo tổng kết", "Thông qua phương hướng năm 2027"):
        motion = hall.add(form=VotingForm.OPEN, title=title)
        hall.open()
        hall.by(enter_remaining_hands, motion, ["yes"])
        hall.count_or_ask(motion)
        await stage.later(minutes=4)
    period.agree()
    period.publish()
    await live_until(stage, 2027, 6, 14)
    table = stage.rows(CriteriaSet, cluster_id=1)[-1].model_dump(exclude={"id"})
    stage.do(lambda session: session.add(CriteriaSet(**table | {"year": 2027})))
    stage.open_period(days=11, code=PeriodCode.MID_YEAR)
    await live_until(stage, 2027, 6, 30)
    print(group.transcript(), f"\n\n{len(group.posts)} posts")

    reminders = [post for post in group.posts if SHEET in post]
    assert [re.search(r"Còn (\d) đơn vị|tất cả", post)[1] for post in reminders] == [
        None,
        "5",
        "2",
    ]
    assert all(PAGE in post for post in reminders)
    assert sum(TITLE in post for post in group.posts) == 2, "the invitation, and the eve"
    assert any(re.search(r"🏆 .*\n1\. Cục Thuế.*\n2\. .*: 983", post) for post in group.posts)
    (ranking,) = [post for post in group.posts if "🏆" in post]
    assert "Mã đối chiếu" not in ranking.partition("🏆")[2], "the vote's code covers it"
    assert sum("đầu năm 2027" in post for post in group.posts) == 4
    assert sum("Thông qua: 8/8" in post for post in group.posts) == 2
    assert len(group.posts) <= 17
    assert all(7 <= (arrival.at.hour + 7) % 24 < 21 for arrival in group.arrivals)
    assert len(stage.rows(Account)) == 1
    assert not [text for text in head.texts if BY_HAND in text]


async def test_a_vote_is_posted_with_its_link_then_its_outcome_with_a_checkpoint(stage):
    _, _, group = await link_group(stage)
    sitting = SessionDriver(stage)
    motion = sitting.add(title="Thông qua kế hoạch")
    sitting.open()
    opened = await group.wait(seconds=1)

    assert opened.startswith("🗳 Thông qua kế hoạch\n")
    assert "Nhận phiếu đến 09:30 ngày 09/11/2026." in opened
    assert opened.endswith(f"Mở: {PAGE}/s/ballot.show:{motion}")

    sitting.cast(motion, "Kho bạc", "no")
    status = await group.ask("ai chưa bỏ phiếu")

    assert "Hải quan" in status
    assert "Kho bạc" not in status
    assert "đồng ý" not in status.lower()

    for _, unit in sitting.units():
        if "Kho bạc" not in unit:
            sitting.cast(motion, unit, "yes")
    await stage.later(minutes=61)
    before = len(group.posts)
    result = await group.wait(seconds=1)

    assert result.startswith("📊 Thông qua kế hoạch\nThông qua: 7/8 đồng ý, 1 không đồng ý.")
    assert "không bị sửa: 2:" in result
    assert await group.wait(hours=5) == ""
    assert len(group.posts) == before + 1


async def test_the_head_asks_for_a_vote_in_the_group_and_others_learn_who_can(stage):
    zalo, head, group = await link_group(stage)
    await head.tap_data("zalo.switch:1:checkpoints:0")
    chat = await zalo.join("Cục Thuế")
    SessionDriver(stage)
    stage.address = ""
    await zalo.restart()

    assert "tin nhắn riêng" in await group.ask("/bieuquyet Họp ngày 9/12?")

    for day, request in enumerate(("/bieuquyet", "/poll", "biểu quyết:", "mở biểu quyết:"), 10):
        assert await group.ask(f"{request} Họp ngày {day}/12?", chat.address) == ""
        assert f"Họp ngày {day}/12?" in chat.last
    await chat.send("MỞ")
    call = await group.wait(seconds=1)

    assert call.startswith("🗳 Họp ngày 13/12?")
    assert "trả lời tin nhắn riêng của bot." in call
    assert not re.search("http|đối chiếu", call)


async def test_a_meeting_posts_only_its_results_and_one_code_at_its_closing(either_stage):
    stage, (_, _, group) = either_stage, await link_group(either_stage)
    room = Room(stage)
    await group.wait(minutes=1)
    before = len(group.posts)
    for count in (1, 2, 5):
        title = "Đề nghị tặng Bằng khen của Chủ tịch Ủy ban nhân dân tỉnh " * 4
        motions = [room.add(form=VotingForm.OPEN, title=title) for _ in range(count)]
        room.open()
        await group.wait(seconds=1)

        for motion in motions:
            room.by(enter_remaining_hands, motion, ["yes"])
            room.count_or_ask(motion)
    await group.wait(hours=5)
    posts = group.posts[before:]
    print(group.transcript())

    assert [post[0] for post in posts] == ["📊"] * 3
    assert max(map(measure_markup, posts)) <= 600

    room.by(rollcall.end_meeting, stage.rows(Meeting)[0].id)

    assert not any("đối chiếu" in post for post in posts)
    assert re.fullmatch(r"Cuộc họp đã kết thúc\n\nMã .*: \d+:\w{16}", await group.wait(minutes=1))
    assert await group.wait(hours=5) == ""


async def test_an_answer_is_not_joined_to_waiting_news(stage):
    _, _, group = await link_group(stage)
    Gathering(stage)

    assert (await group.ask("khi nào họp")).count(TITLE) == 1


async def test_a_show_of_hands_that_is_over_is_not_announced_as_open(stage):
    _, _, group = await link_group(stage)
    room = Room(stage)
    motion = room.add(form=VotingForm.OPEN)
    room.open()
    room.by(enter_remaining_hands, motion, ["yes"])
    room.count_or_ask(motion)
    posts = await group.wait(minutes=16)

    assert "ballot.list" not in posts
    assert "📊" in posts


async def test_changes_and_cancellations_are_told_and_end_their_reminders(stage):
    _, _, group = await link_group(stage)
    period, meeting = PeriodDriver(stage), Gathering(stage)
    await group.wait(minutes=1)
    meeting.change({MeetingField.PLACE: "Phòng <b>2</b>"})
    meeting.by(period_act.move_deadline, period.period_id, stage.clock() + timedelta(days=21))
    news = await group.wait(minutes=1)

    assert "Địa điểm: Phòng <b>2</b>" in news
    assert "30/11" in news

    meeting.by(meeting_act.cancel_meeting, meeting.id, "Trùng lịch")
    meeting.by(cancel_period, period.period_id)
    news = await group.wait(minutes=1)
    count = len(group.posts)
    await live_until(stage, 2026, 12, 16)

    assert f"Hủy cuộc họp: {TITLE}" in news
    assert "đã hủy" in news
    assert not [post for post in group.posts[count:] if TITLE in post or SHEET in post]


async def test_news_waits_for_the_morning_but_a_question_is_answered_at_night(stage):
    _, _, group = await link_group(stage)
    await until(stage, 9, 22)
    Gathering(stage)

    assert await group.wait(minutes=5) == ""
    assert "Hiện không có" in await group.ask("ai chưa bỏ phiếu")

    await until(stage, 10, 7)

    assert f"Mời họp: {TITLE}" in group.posts[-1]


async def test_the_head_previews_a_kind_of_post_and_switches_it_off(stage):
    _, head, group = await link_group(stage)
    stage.open_period()
    posted = await group.wait(minutes=1)
    await head.tap_data("zalo.show:1")
    await head.tap("Hạn nộp")

    assert posted in head.card

    await head.tap("Tắt loại tin này")
    Gathering(stage)
    await live_until(stage, 2026, 11, 21)

    assert [SHEET in post for post in group.posts[2:]] == [False]
    assert [text for text in head.texts if BY_HAND in text]


async def test_a_429_a_timeout_and_a_restart_lose_and_double_no_post(either_stage):
    stage, (zalo, _, group) = either_stage, await link_group(either_stage)
    zalo.platform.busy = zalo.platform.timeouts = 1
    stage.open_period()

    assert await group.wait(seconds=1) == ""

    stage.do(stage.app.group_sender._claim_next)
    await zalo.restart()
    for _ in range(4):
        await group.wait(minutes=3)

    assert zalo.platform.busy == zalo.platform.timeouts == 0
    assert [SHEET in post for post in group.posts] == [False, True]


async def test_once_the_bot_is_removed_the_head_is_told_to_remind_by_hand(stage):
    zalo, head, group = await link_group(stage)
    stage.open_period()
    await group.wait(minutes=1)
    zalo.platform.groups.clear()
    await live_until(stage, 2026, 11, 21)

    assert SHEET in next(text for text in head.texts if BY_HAND in text)

    await head.tap_data("zalo.show:1")

    assert "bot còn trong nhóm không" in head.card

    await Group(zalo).ask("hạn nộp")
    await head.tap_data("zalo.show:1")

    assert "Đã nối" in head.card


async def test_where_the_bot_cannot_join_the_same_text_is_copied_or_shared(stage):
    zalo = Zalo(stage, AddressKind.ZALO_BOT)
    zalo.platform.can_join_groups = False
    await zalo.restart()
    stage.open_period()
    async with served(stage) as url:
        head = await Visitor(stage, url).joins("Cục Thuế")
        await head.look("/s/zalo.show:1")

        assert "chưa vào được nhóm Zalo" in head.card

        await head.tap("Tự gửi lời nhắc")

    shared = head.answer.text.partition('class="to-share"')[2]
    assert shared.index(SHEET) < shared.index("Sao chép") < shared.index("Chia sẻ")


async def test_the_heads_home_names_the_unreached_units_until_the_group_is_linked(stage):
    zalo, head = await start(stage), await stage.head()
    await stage.joins("Kho bạc")
    stage.open_period()
    await head.send("/start")

    assert UNREACHED not in head.card

    await until(stage, 17, 8)
    await head.send("/start")
    (warning,) = (line for line in head.card.splitlines() if UNREACHED in line)

    assert f"6 {UNREACHED}" in warning
    assert "Hải quan" in warning
    assert "Kho bạc" not in warning

    await head.tap(UNREACHED)

    assert "Nối nhóm Zalo" in head.buttons

    await Group(zalo).link(head)
    await head.send("/start")

    assert UNREACHED not in head.card


# -- questions ------------------------------------------------------------------------------------


async def test_a_question_gets_what_every_member_may_know(stage):
    _, _, group = await link_group(stage)
    period = PeriodDriver(stage)
    period.submit_all(but=(6, 7))
    Gathering(stage)
    await group.wait(minutes=1)

    assert "Còn 2 đơn vị" in await group.ask("ai chưa nộp")
    assert await group.ask("hạn nộp khi nào") == "", "the answer stands just above"
    assert "15/12" in await group.ask("khi nào họp ạ?")
    assert "Chưa có kết quả" in await group.ask("cho xem kết quả xếp hạng")
    assert "việc này trong tin nhắn riêng" in await group.ask("Kho bạc được bao nhiêu điểm")
    assert "có thể hỏi" in await group.ask("xin chào")
    assert await group.deliver(group.write("Đã nhận, sẽ nộp đúng hạn", mention=False)) == ""
    assert not [row for row in stage.rows(Inbox) if row.body]


async def test_a_personal_question_is_answered_in_private_and_answers_no_item(stage):
    zalo, _, group = await link_group(stage)
    chat = await zalo.join("Kho bạc")
    stage.open_period()
    await group.wait(minutes=1)
    await chat.send("A")

    assert "tin nhắn riêng" in await group.ask("95", chat.address)

    await group.ask("đăng nhập", chat.address)

    assert "/vao#" in chat.last
    assert "/vao#" not in "".join(group.posts)
    assert not answered(stage)


async def test_the_clusters_group_is_answered_however_many_messages_were_sent(stage):
    stage.quota = Quota(monthly=1)
    _, _, group = await link_group(stage)
    stage.open_period()

    assert SHEET in await group.wait(minutes=1)
    assert "23/11" in await group.ask("hạn nộp khi nào")


async def test_a_reminder_asked_for_in_the_group_is_set_in_the_writers_own_chat(stage):
    zalo, _, group = await link_group(stage)
    chat = await zalo.join("Kho bạc")
    stage.open_period()
    await group.wait(minutes=1)
    answer = await group.ask("9h mai nhắc tôi gửi báo cáo", chat.address)

    assert "tin nhắn riêng" in answer
    assert "báo cáo" not in answer
    assert "Sẽ nhắc đồng chí lúc 09:00 thứ Ba 10/11" in chat.last


@settings(max_examples=60, derandomize=True)
@given(st.lists(st.text(), min_size=1, max_size=20), st.integers(10, 200))
def test_any_text_stays_text_and_is_cut_to_fit(lines, room):
    markup = "\n".join(f"<b>{escape(line)}</b>" for line in lines)
    text, bold = split_bold(markup)

    assert text == "\n".join(lines)
    assert len(bold) == len([line for line in lines if line])
    assert measure_markup(drop_middle_lines(markup, room)) <= room
