"""The head writes a meeting up in Telegram, in Zalo and in the web app."""

from datetime import timedelta

import pytest
from sqlalchemy import update

from bot import verify
from models.honours.tables import HonourProposal
from models.meetings.actions.meeting import call_meeting, create_draft
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting, MeetingKind, Presence
from models.people.tables import Cluster, OfficeTerm
from models.pledges.actions.agreement import publish_agreement
from models.pledges.rules.agreement import read_contents
from models.pledges.tables import Agreement, AgreementWord
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.voting.tables import Motion, MotionState
from tests.meetings.meetings import STARTS, Gathering
from tests.one_person.decided_states import reject_table_without_a_meeting
from tests.page.visitor import Visitor, served
from tests.record.record_helpers import exported
from tests.scoring.way import PeriodDriver
from tests.voting.write_up.write_up_helpers import (
    CONTENTS,
    ENTERED,
    PHOTO,
    PastConference,
    ZaloConference,
)
from tests.zalo.zalo_chat_helpers import join_without_page

pytestmark = pytest.mark.telegram  # the page has one form in place of the questions

VENUE = "Hội trường tầng 2"
NOT_NAMES = [
    ("giám đốc Trần Văn Bình", "họ tên trước"),
    ("Trần Văn Bình Giám Đốc", "họ tên trước"),
    ("Sở Tư Pháp", "không ghi tên đơn vị"),
]


async def reach_ranking(stage):
    head = await stage.head()
    past = PastConference(stage)
    await past.wait()
    for text in ("đã họp rồi", VENUE, "vắng Bảo hiểm"):
        await head.send(text)
    await head.tap("UBND tỉnh")
    return head, past


async def reach_agreement(stage):
    head, past = await reach_ranking(stage)
    await head.tap("Đúng")
    await head.send("Kho bạc, Ngân hàng")
    await head.tap("Giơ tay, đồng ý hết")
    return head, past


async def test_the_suggestions_and_the_read_back_store_nothing(stage):
    head, _ = await reach_agreement(stage)
    await head.send(CONTENTS)
    await head.send_photo(PHOTO)

    assert "Cục Thống kê, Cờ thi đua của UBND tỉnh: Thông qua: 7/8" in head.card
    assert [stage.rows(table) for table in (Presence, Motion, HonourProposal, Agreement)] == [
        []
    ] * 4
    assert not stage.rows(Period)[0].stage.is_open
    assert not stage.rows(Cluster, id=1)[0].honour_level


async def test_a_second_press_records_nothing_more(stage):
    head, _ = await reach_agreement(stage)
    await head.send("chưa")
    press = head.prepare_press("Ghi cuộc họp")

    await head.send_press(press)
    await head.send_press(press)

    assert len(stage.rows(Motion)) == 6


async def test_dissent_rivals_and_changed_points_reach_the_witness(stage):
    witness = await stage.joins("Dự trữ")
    head, past = await reach_ranking(stage)
    await head.send("Dự trữ mục I.1.1 còn 9 vì thiếu minh chứng")
    await head.tap("Đúng")
    await head.send("trưởng Kho bạc, Hải quan; phó Ngân hàng")
    await head.tap("có ý kiến khác")
    await head.send("Dự trữ")
    await head.tap("Từ nội dung này")
    await head.send("Kho bạc: 1 2 3 4 5\nHải quan: còn lại")
    await head.send("chưa")
    await head.tap("Ghi cuộc họp")
    await past.wait()

    assert "6/8 đồng ý, 1 không đồng ý. Không đồng ý: Cục Dự trữ" in witness.text
    assert "Chọn Kho bạc Nhà nước: 5/8 phiếu" in witness.text
    assert "thiếu minh chứng" in witness.text

    await witness.tap("Đúng")
    assert past.row.closed_at is not None


async def test_a_line_of_the_read_back_is_asked_again_with_its_own_manner(stage):
    head, past = await reach_agreement(stage)
    await head.send("chưa")

    await head.tap("Cụm phó 2027")
    await head.send("Hải quan")
    await head.tap("Phiếu giấy")
    await head.send("6 đồng ý, 1 không")
    await head.tap("Ghi cuộc họp")
    past.confirm()

    assert [motion.form for motion in past.motions] == [*["open"] * 5, "paper"]
    assert stage.rows(OfficeTerm)[-1].unit_id == past.units[4]


@pytest.mark.parametrize(
    ("text", "reply"),
    [
        ("có", "dán nội dung"),
        ("ký rồi ạ", "dán nội dung"),
        ("7", "toàn văn giao ước"),
        ("không", "Giao ước thi đua · Chưa ký"),
    ],
)
async def test_a_short_reply_does_not_become_the_agreement(stage, text, reply):
    head, _ = await reach_agreement(stage)

    await head.send(text)

    assert reply in head.text


async def test_a_missing_sheet_is_awaited_while_it_has_time_and_named_afterwards(stage):
    head = await stage.head()
    PeriodDriver(stage).submit_all(but=(3,))
    Gathering(stage, starts_at=stage.clock() + timedelta(days=1))
    await stage.later(days=2)

    await head.send("đã họp rồi")
    assert "Chưa ghi được vì" in head.text

    await stage.later(days=30)
    await head.tap_data("writeup.show:1:year_end:2026:1")
    for text in (VENUE, "không ai"):
        await head.send(text)
    assert "Chưa có điểm nên không xếp hạng: Ngân hàng" in head.card


async def test_a_meeting_that_was_abandoned_keeps_its_roll(stage):
    head = await stage.head()
    past = PastConference(stage, at=STARTS)
    await head.tap_data("chair.show:1")
    await head.tap("Có mặt đủ")
    stage.clock.set(ENTERED)
    await past.wait()

    await head.send("/start")
    await head.tap("Đã họp rồi")
    await head.send(VENUE)
    await head.tap("Chưa xét khen thưởng")
    await head.tap("Đúng")
    await head.send("chưa")
    await head.tap("Giơ tay, đồng ý hết")
    await head.send("chưa")
    await head.tap("Ghi cuộc họp")

    assert [len(past.votes.open_votes(motion.id)) for motion in past.motions] == [8]


async def enter_rejected_table(stage, way, *, is_vote_later=False):
    """Write up a meeting that took up a table which a remote vote has rejected."""
    head = await stage.head()
    await reject_table_without_a_meeting(stage)
    meeting = Gathering(stage)
    if is_vote_later:
        counted = update(Motion).values(closed_at=STARTS + timedelta(days=1))
        stage.do(lambda session: session.execute(counted))
    stage.clock.set(ENTERED)
    await stage.later(seconds=40)
    for text in ("đã họp rồi", VENUE, "không ai"):
        await head.send(text)
    for matter in ("honours", "head", "deputy"):
        await head.tap_data(f"writeup.pick:1:year_end:2026:1:way:{matter}:later")
    await head.tap(way)
    await head.send("chưa")

    if "Ghi cuộc họp như trên" in head.buttons:
        await head.tap("Ghi cuộc họp")
    return head, meeting


@pytest.mark.parametrize(
    ("way", "is_vote_later"),
    [("Giơ tay, đồng ý hết", True), ("Thống nhất", False), ("Chưa quyết định", False)],
)
async def test_a_rejected_table_is_approved_only_by_a_later_vote(stage, way, is_vote_later):
    _, meeting = await enter_rejected_table(stage, way, is_vote_later=is_vote_later)

    assert (stage.rows(Period)[0].stage, len(stage.rows(Motion))) == (Stage.REVIEW, 1)
    assert (meeting.row.closed_at is not None) is (way == "Chưa quyết định")


async def test_a_vote_since_the_meeting_stands_and_the_head_is_told_how_to_go_on(stage):
    head, meeting = await enter_rejected_table(stage, "Giơ tay, đồng ý hết", is_vote_later=True)
    assert "Sau giờ họp, các đơn vị đã biểu quyết" in head.card

    await head.tap("Bảng điểm")
    await head.tap("Chưa quyết định")
    await head.tap("Ghi cuộc họp")

    assert meeting.row.closed_at == stage.clock()


async def test_the_halls_vote_replaces_a_rejection_once_another_unit_confirms(stage):
    witness = await stage.joins("Dự trữ")
    head, meeting = await enter_rejected_table(stage, "Giơ tay, đồng ý hết")
    rejection, vote = stage.rows(Motion)

    assert (vote.replaces_id, vote.state) == (rejection.id, MotionState.OPEN)
    assert stage.rows(Period)[0].stage is Stage.REVIEW

    await stage.later(seconds=40)
    await witness.tap("Đúng")
    assert stage.rows(Period)[0].stage is Stage.LOCKED

    await stage.later(seconds=40)
    await head.tap("Ghi tiếp cuộc họp")
    for _ in ("honours", "offices"):
        await head.send("chưa")
    await head.tap("Ghi cuộc họp")

    verify.verify(exported(stage))
    assert stage.rows(Period)[0].stage is Stage.PUBLISHED
    assert meeting.row.closed_at is not None


async def hold_in_zalo(stage, kind):
    """Return the head's chat at her home screen, three days after a called meeting."""
    (head,) = await join_without_page(stage, "Cục Thuế")
    cluster = Gathering(stage, called=False, starts_at=STARTS + timedelta(days=20))
    cluster.id = cluster.by(create_draft, 1, kind, "Hội nghị", STARTS)
    cluster.change({MeetingField.PLACE: VENUE})
    cluster.by(call_meeting, cluster.id)
    stage.clock.set(ENTERED)
    for seconds in (10, 35):
        await stage.later(seconds=seconds)
    await head.send("menu")
    return head, cluster


def count_own_messages(chat, since):
    return sum(message.mine for message in chat.messages[since:])


async def test_a_signing_takes_five_messages_with_the_question_for_the_years_chair(stage):
    head, meeting = await hold_in_zalo(stage, MeetingKind.SIGNING)
    sign_by = ENTERED + timedelta(days=7)
    meeting.by(publish_agreement, 1, meeting.row.year, "text", read_contents(CONTENTS), sign_by)
    begun = len(head.messages)

    await head.choose("Đã họp rồi")
    await head.send("Nguyễn Văn An, Giám đốc")
    await head.send("Bảo hiểm")
    await head.send(photo=PHOTO)
    await head.send("GHI")

    assert (count_own_messages(head, begun), len(stage.rows(AgreementWord))) == (5, 7)
    assert meeting.row.closed_at is not None


async def test_a_mid_year_meeting_takes_four_messages(stage):
    period = PeriodDriver(stage, code=PeriodCode.MID_YEAR)
    for advance in (period.submit_all, period.close, period.appraise_all):
        advance()
    head, _ = await hold_in_zalo(stage, MeetingKind.MID_YEAR)
    begun = len(head.messages)

    await head.choose("Đã họp rồi")
    await head.send("Bảo hiểm")
    await head.choose("Giơ tay, đồng ý hết")
    await head.send("GHI")

    assert count_own_messages(head, begun) == 4
    assert [motion.state for motion in stage.rows(Motion)] == [MotionState.CLOSED]


@pytest.mark.parametrize("kind", [MeetingKind.PREPARATORY, MeetingKind.THEMATIC])
async def test_a_meeting_that_was_never_prepared_is_created(stage, kind):
    head = await stage.head()
    past = PastConference(stage, called=False)
    await past.wait()

    await head.tap_data(f"writeup.show:1:{kind.value}:2026:0")
    for text in ("8:00 15/12", VENUE, "không ai"):
        await head.send(text)
    if kind is MeetingKind.PREPARATORY:
        for label in ("UBND tỉnh", "Đúng", "Chưa quyết định", "Thống nhất"):
            await head.tap(label)
    await head.tap("Ghi cuộc họp")

    (meeting,) = stage.rows(Meeting, kind=kind)
    assert (meeting.starts_at, meeting.place, bool(meeting.closed_at)) == (STARTS, VENUE, True)
    assert len(stage.rows(HonourProposal)) == (3 if kind is MeetingKind.PREPARATORY else 0)


async def test_the_web_app_has_one_form_that_preselects_no_decision(stage):
    async with served(stage) as url:
        head = await Visitor(stage, url).joins("Cục Thuế")
        past = PastConference(stage)
        await past.wait()
        await head.look("/")
        await head.tap("Đã họp rồi")
        fields = {field.name.removeprefix("line."): field.value for field in head.asked()}
        never = [key for key in fields if key.startswith(("absent", "way", "offices"))]
        assert [fields[key] for key in never] == [""] * 14

        answers = {"place": VENUE, "level": "province", "contents": CONTENTS}
        answers |= {f"way-{matter}": "all" for matter in ("table", "honours", "head", "deputy")}
        answers |= {"offices-head": "3", "offices-deputy": "4", "ranking-5": fields["ranking-4"]}
        await head.fill_in(**answers)
        assert len(head.asked()) == len(fields), "the attendance is missing"

        attendance = {f"absent-{unit_id}": "present" for unit_id in past.units[:7]}
        await head.fill_in(**attendance, **{"absent-8": "absent"})
        await head.say(file=("giao-uoc.jpg", PHOTO))
        await head.tap("Ghi cuộc họp")

    past.confirm()
    assert stage.rows(Period)[0].stage is Stage.PUBLISHED
    assert [len(stage.rows(x)) for x in (Motion, HonourProposal, AgreementWord)] == [7, 4, 7]


async def test_a_second_difference_is_not_added_to_the_first(stage):
    head, _ = await reach_ranking(stage)
    await head.send("Dự trữ mục I.1.3 còn 5 vì báo cáo chậm")

    await head.send("nhầm, Dự trữ mục I.1.3 chỉ trừ 1 điểm vì báo cáo chậm")
    assert "số điểm cuối cùng" in head.text
    assert "thành 4 (" not in head.text

    await head.send("Dự trữ mục I.1.3 còn 7 vì báo cáo chậm")
    assert "thành 7 (" in head.text

    await head.send("Kho bạc mục I.1.3 trừ 1 điểm vì báo cáo chậm")
    assert head.text.count("Sửa điểm: ") == 2


@pytest.mark.parametrize(("text", "advice"), NOT_NAMES)
async def test_neither_a_title_nor_a_unit_becomes_the_chairs_name(stage, text, advice):
    head = await stage.head()
    past = PastConference(stage)
    past.forget_signer()
    await past.wait()
    for answer in ("đã họp rồi", VENUE, text):
        await head.send(answer)
    assert advice in head.text

    await head.send("Trần Văn Bình, Giám đốc")
    assert "Đơn vị nào vắng?" in head.card


async def test_the_form_takes_neither_a_title_nor_a_unit_as_the_chairs_name(stage):
    async with served(stage) as url:
        head = await Visitor(stage, url).joins("Cục Thuế")
        past = PastConference(stage)
        past.forget_signer()
        await past.wait()
        await head.look("/")
        await head.tap("Đã họp rồi")
        answers = {f"absent-{unit_id}": "present" for unit_id in past.units}
        answers |= {f"way-{matter}": "later" for matter in ("honours", "head", "deputy")}
        answers |= {"way-table": "all", "place": VENUE, "level": "province", "ranking-5": "none"}

        for text, advice in NOT_NAMES:
            await head.fill_in(**answers, chair=text)
            assert advice in head.tree.text_content()

        await head.fill_in(**answers, chair="Trần Văn Bình, Giám đốc")

    assert head.asked() == []
    assert "Trần Văn Bình" in head.card


async def test_the_signed_page_can_be_sent_after_the_write_up(stage):
    head, _ = await reach_agreement(stage)
    await head.send(CONTENTS)
    for text in ("có", "đã ký cả rồi, ảnh gửi sau"):
        await head.send(text)
        assert "Có thể gửi ảnh sau" in head.text

    await head.tap("Để ảnh gửi sau")
    assert "Chưa ghi nhận chữ ký nào" in head.card

    await head.tap("Ghi cuộc họp")
    await head.tap("Gửi ảnh ký giao ước")
    await head.send_photo(PHOTO)

    assert len(stage.rows(AgreementWord)) == 7
    assert "ký bản giấy, ghi nhận lúc" in head.card


@pytest.mark.by_page_too
async def test_the_attendance_list_gives_no_time_of_entry(stage):
    head = await stage.head()
    past = PastConference(stage)
    past.record()

    await head.tap_data(f"rollcall.show:{past.id}")

    assert "Bảo hiểm xã hội" in head.card
    assert "từ 09:00" not in head.card
    assert "Chưa có mặt" not in head.card


async def test_an_outgoing_head_is_not_sent_to_her_successor_for_the_minutes(stage):
    past = await ZaloConference.prepare(stage)
    head, member, *_ = past.chats
    past.record()
    past.confirm()
    await stage.later(days=20)
    stage.app.dispatcher.local_page = "http://127.0.0.1:8080"

    assert "máy tính chạy chương trình" in await head.send("biên bản")
    assert "nhắn đăng nhập" in head.last
    assert "http://127.0.0.1:8080" in head.last
    assert "gửi giúp" in await member.send("biên bản")
    assert "http" not in member.last


@pytest.mark.by_page_too
async def test_the_list_of_meetings_offers_a_conference_that_only_the_calendar_has(stage):
    head = await stage.head()
    await head.send("hạn nộp bảng điểm tổng kết là 1/12, hội nghị ngày 15/12")
    await head.tap("Dùng các thời hạn này")
    await head.tap_data("meeting.list:1")
    assert "Đã họp rồi" not in head.buttons
    stage.clock.set(ENTERED)

    await head.tap_data("meeting.list:1")
    assert "Theo lịch năm: Hội nghị tổng kết, 15/12/2026" in head.card

    await head.tap("Đã họp rồi")
    assert "Ghi lại: " in head.text
