"""A text answers the open question, and otherwise the newest message or the one that it quotes."""

import pytest

from models.meetings.actions.meeting import remind_units
from models.meetings.tables import Reply
from models.people.actions.questions_to_head import ask_head
from models.people.tables import Inquiry
from models.scoring.tables import Entry, Exchange
from models.shared.messaging_tables import Card, Letter
from models.voting.rules.motion import VotingForm
from models.voting.tables import OpenVote
from tests.autopilot.calendar_helpers import run_on
from tests.bot.test_quotes import call_to_vote, reply
from tests.meetings.meetings import Gathering
from tests.scoring.appraising.appraisal_helpers import UNIT, closed, to_item
from tests.scoring.score_table.agreeing_helpers import under_review
from tests.scoring.score_table.test_stage_changes import objects
from tests.scoring.sheets.filled_tables import open_own_table
from tests.voting.deciding.deciding_helpers import open_table_vote
from tests.voting.sessions import SessionDriver
from tests.zalo.vote_helpers import PLAN, call_vote, seat_voter
from tests.zalo.zalo_chat_helpers import join_without_page, notified

pytestmark = pytest.mark.telegram
ENDED = "không thêm hay đổi phiếu nào"
NO_DATE = "Hội nghị tổng kết năm 2026 chưa có ngày"
DATED = "Dùng các thời hạn này"
SEND_REPLY = "Gửi trả lời"


def get_route(stage, phone):
    return stage.rows(Card, chat_id=phone.user_id)[0].route


def map_answers(stage):
    return {
        entry.code: float(entry.answer["actual"]) for entry in stage.rows(Entry) if entry.answer
    }


async def leave_at_ended_ballot(stage):
    """Return a member whose last screen is the ballot of a vote that ended some days ago."""
    member = await stage.joins("Hải quan")
    await call_to_vote(stage, member, "Họp ở Huế?")
    await member.tap("Đồng ý")
    await stage.later(days=5)
    await stage.later(days=5)
    assert get_route(stage, member).startswith("ballot.show")
    return member


async def open_scoring(stage):
    period = open_own_table(stage)
    await stage.later(minutes=1)
    return period.sheet_of("Hải quan")


async def ask_the_head(stage):
    """Let a member ask the head a question; return the id of the message that brings it."""
    sitting = SessionDriver(stage)
    question = "Mượn hội trường có phải làm công văn không?"
    stage.do(lambda s: ask_head(s, sitting.actor(s, "Hải quan"), 1, question, stage.clock()))
    await notified(stage)
    return stage.rows(Letter, kind="inquiry")[0].message_id


@pytest.mark.parametrize("text", ["II.1=8 II.2=7", "II.1: 8, II.2: 7"])
async def test_points_below_a_letter_are_saved_as_at_the_sheet(either_stage, text):
    member = await leave_at_ended_ballot(either_stage)
    await open_scoring(either_stage)
    await member.send(text)

    assert map_answers(either_stage) == {"II.1": 8, "II.2": 7}


async def test_a_bare_list_below_a_letter_is_read_back_in_both_chats(stage):
    [in_zalo] = await join_without_page(stage, "Kho bạc")
    in_telegram = await stage.joins("Hải quan")
    await open_scoring(stage)
    await notified(stage)
    for person in (in_telegram, in_zalo):
        await person.send("20, 11, 7, 10, 9, 5, 13, 10")

    assert "11/" in in_telegram.card
    assert "11/" in in_zalo.last
    assert map_answers(stage) == {}


async def test_points_in_reply_to_an_older_letter_are_saved(stage):
    member = await stage.joins("Hải quan")
    await open_scoring(stage)
    letter = member.card_id
    await member.send("/help")
    await reply(member, letter, "II.1=8")

    assert map_answers(stage) == {"II.1": 8}


@pytest.mark.parametrize("text", ["ok", "8", "1=8", "hạn nộp khi nào?"])
async def test_no_text_answers_an_item_that_she_has_not_seen(stage, text):
    member = await leave_at_ended_ballot(stage)
    await open_scoring(stage)
    await member.send(text)

    assert map_answers(stage) == {}
    assert ENDED not in member.text
    assert "Huế" not in member.text


async def test_an_open_part_keeps_its_numbers_below_a_reminder(stage):
    member = await stage.joins("Hải quan")
    sheet_id = await open_scoring(stage)
    await member.tap_data(f"sheet.part:{sheet_id}:1")
    await stage.later(days=11, hours=2)
    assert "Kính nhắc" in member.text
    await member.send("1=8")

    assert map_answers(stage) == {"II.1": 8}


async def test_points_at_an_ended_ballot_are_read_back(stage):
    member = await leave_at_ended_ballot(stage)
    await open_scoring(stage)
    await member.tap_data("ballot.show:1")
    await member.enter("II.1=8")

    assert map_answers(stage) == {"II.1": 8}


@pytest.mark.parametrize("text", ["13/1/2027", "13 January", "ngày 13/1 nhé"])
async def test_a_date_below_the_request_for_one_is_read_back(stage, text):
    head = await stage.head()
    await run_on(stage, 2026, 11, 10)
    assert NO_DATE in head.text
    await head.send(text)

    assert "13/01/2027" in head.card
    assert head.find_caption(DATED)


async def test_a_refused_date_leaves_its_question_open(stage):
    head = await stage.head()
    await run_on(stage, 2026, 11, 10)
    await head.send("31/11/2026")
    assert head.card.startswith("⚠️")
    assert get_route(stage, head).startswith("schedule.day")

    await head.send("13/1/2027")
    assert head.find_caption(DATED)


@pytest.mark.parametrize("texts", [["13/1/2027"], ["31/11/2026", "13/1/2027"]])
async def test_a_date_below_the_request_is_read_back_in_zalo(stage, texts):
    [head] = await join_without_page(stage, "Cục Thuế")
    await run_on(stage, 2026, 11, 10)
    await notified(stage)
    assert NO_DATE in head.last
    for text in texts:
        await head.send(text)

    assert "13/01/2027" in head.last
    assert DATED.lower() in head.last.lower()


@pytest.mark.parametrize(
    ("pressed", "text"),
    [
        ("help.show", "Ok em"),
        ("help.show", "Được em nhé"),
        ("ask.inquiry:1", "Có, em làm công văn nhé"),
    ],
)
async def test_a_reply_to_a_question_is_the_answers_draft(stage, pressed, text):
    head = await stage.head()
    letter = await ask_the_head(stage)
    await head.tap_data(pressed, letter)
    await reply(head, letter, text)
    assert stage.rows(Inquiry)[0].reply == ""

    await head.tap(SEND_REPLY)
    assert stage.rows(Inquiry)[0].reply == text

    await reply(head, letter, "Ok em")
    assert "Đã trả lời" in head.card
    assert SEND_REPLY not in head.buttons


async def test_a_reply_to_an_appraisers_question_is_sent_once_confirmed(stage):
    head, unit = await stage.head(), await stage.joins(UNIT)
    await closed(stage)
    await to_item(head)
    await head.tap("Hỏi đơn vị")
    await head.enter("Số liệu này theo báo cáo nào?")
    await reply(unit, stage.rows(Letter, kind="asked")[0].message_id, "Theo báo cáo số 15")
    assert not stage.rows(Exchange)[0].answer

    await unit.tap(unit.buttons[0])
    assert stage.rows(Exchange)[0].answer == "Theo báo cáo số 15"


async def test_a_reply_to_an_objection_is_read_back(stage):
    head, unit = await stage.head(), await stage.joins(UNIT)
    await objects(unit, await under_review(stage))
    await stage.later(minutes=5)
    [letter] = stage.rows(Letter, kind="objected", chat_id=head.user_id)
    await reply(head, letter.message_id, "Giữ nguyên vì chưa đủ minh chứng")
    assert not stage.rows(Exchange)[0].answer

    await head.tap("📨")
    assert "chưa đủ minh chứng" in stage.rows(Exchange)[0].answer


@pytest.mark.parametrize(
    ("text", "is_drafted"), [("để tôi xem lại đã", False), ("Minh chứng nộp sau hạn", True)]
)
async def test_putting_an_objection_off_drafts_no_answer(stage, text, is_drafted):
    head, unit = await stage.head(), await stage.joins(UNIT)
    await objects(unit, await under_review(stage))
    await stage.later(minutes=5)

    await head.send(text)

    assert (f"Lý do · {text}" in head.card) is is_drafted


async def test_a_date_below_a_request_for_more_time_is_read_back(stage):
    head, unit = await stage.head(), await stage.joins(UNIT)
    sheet_id = await open_scoring(stage)
    await stage.later(days=16)
    await unit.tap_data(f"extension.ask:{sheet_id}")
    await unit.send("Chờ số liệu")
    await unit.tap("Gửi đề nghị")
    await head.send("27/11 14:30")

    assert "14:30 ngày 27/11/2026" in head.card
    assert head.find_caption("✅ Gia hạn")


async def test_a_text_below_a_question_is_its_draft_in_zalo(stage):
    [head] = await join_without_page(stage, "Cục Thuế")
    await ask_the_head(stage)
    await head.send("Có, em làm công văn nhé")
    await head.send("GỬI")

    assert stage.rows(Inquiry)[0].reply == "Có, em làm công văn nhé"


@pytest.mark.parametrize(
    ("text", "route"), [("Có, em làm công văn nhé", "ask.inquiry"), ("xem lịch năm", "calendar.")]
)
async def test_a_text_below_a_question_is_its_draft_unless_it_is_a_request(stage, text, route):
    head = await stage.head()
    await ask_the_head(stage)
    await head.send(text)

    assert get_route(stage, head).startswith(route)


async def test_an_open_question_comes_before_a_newer_letter(stage):
    head = await stage.head()
    await head.tap_data("schedule.day:1")
    await ask_the_head(stage)
    await head.send("13/1/2027")

    assert head.find_caption(DATED)


async def test_a_text_on_a_secret_ballot_is_not_read_below_a_newer_letter(stage):
    member = await stage.joins("Hải quan")
    sitting = SessionDriver(stage)
    motion = sitting.add(form=VotingForm.SECRET)
    sitting.open(minutes=24 * 60)
    await stage.settle()
    await member.tap_data(f"ballot.show:{motion}")
    await stage.later(hours=4)
    await open_scoring(stage)
    await member.send("II.1=8")

    assert "Phiếu kín chỉ chọn bằng nút bấm" in member.text
    assert map_answers(stage) == {}
    assert "II.1=8" not in [post.data.get("text") for post in member.posts]


async def test_a_choice_below_a_call_is_no_answer_to_an_open_field(stage):
    member = await stage.joins("Hải quan")
    await member.tap_data("ask.head:1")
    await call_to_vote(stage, member, "Họp ở Huế?")
    await member.send("Đồng ý")
    await member.tap("Xác nhận: Đồng ý")

    assert [vote.marks for vote in stage.rows(OpenVote)] == [["yes"]]


@pytest.mark.parametrize("text", ["Không đồng ý", "I disagree", "không"])
async def test_a_late_choice_is_told_that_it_has_cast_nothing(stage, text):
    member = await stage.joins("Hải quan")
    await call_to_vote(stage, member, "Họp ở Huế?")
    await member.tap("Đồng ý")
    await stage.later(days=5)
    await stage.later(hours=5)
    await member.send(text)

    assert ENDED in member.text
    assert [vote.marks for vote in stage.rows(OpenVote)] == [["yes"]]


async def test_a_yes_below_a_much_later_letter_is_no_late_choice(stage):
    member = await leave_at_ended_ballot(stage)
    await open_scoring(stage)
    await member.send("đồng ý")

    assert ENDED not in member.text


async def test_a_stray_yes_or_no_brings_the_awaited_ballot(stage):
    member = await stage.joins("Hải quan")
    await open_table_vote(stage)
    in_english = ("I disagree", "I agree", "no", "yes")
    for text in (*in_english, "không", "đúng rồi", "không phải", "tôi không nhất trí", "đồng ý"):
        await member.send("/help")
        await member.send(text)
        assert get_route(stage, member).startswith("ballot."), text
    assert stage.rows(OpenVote) == []

    await member.tap("Xác nhận")
    await member.send("/help")
    await member.send("no")
    assert get_route(stage, member) == "help.show"


@pytest.mark.parametrize("text", ["I disagree", "không", "có", "đúng rồi"])
async def test_a_stray_yes_or_no_brings_the_awaited_ballot_in_zalo(stage, text):
    voter, sitting = await seat_voter(stage)
    await call_vote(sitting)
    await voter.send("/help")
    await voter.send(text)

    assert PLAN in voter.last
    assert "P2" in voter.last
    assert stage.rows(OpenVote) == []


async def test_a_date_among_other_words_below_the_request_is_read_back(stage):
    head = await stage.head()
    await run_on(stage, 2026, 11, 10)
    await head.send("ngày 12/1 nhé, 8h sáng ở Sở Nội vụ")

    assert "08:00 thứ Ba 12/01/2027" in head.card
    assert "Địa điểm: Sở Nội vụ" in head.card


async def test_an_order_to_invite_below_the_request_for_a_date_stays_one(stage):
    head = await stage.head()
    await run_on(stage, 2026, 11, 10)
    await head.send("mời họp 8h 20/11 ở Sở Nội vụ")

    assert head.card.startswith("Mời họp?")


async def remind_of_invitation(stage):
    meeting = Gathering(stage)
    await notified(stage)
    await stage.later(days=1)
    meeting.by(remind_units, meeting.id)
    await notified(stage)
    return meeting


@pytest.mark.parametrize("text", ["có", "đồng ý"])
async def test_a_yes_below_the_reminder_of_an_invitation_leads_to_accepting_it(stage, text):
    member = await stage.joins("Hải quan")
    meeting = await remind_of_invitation(stage)
    await member.send(text)
    assert "Bot chưa làm gì" in member.card
    assert meeting.invitee("Hải quan").reply is None

    await member.tap("Dự họp")
    assert meeting.invitee("Hải quan").reply is Reply.COMES


@pytest.mark.parametrize("text", ["có", "đồng ý"])
async def test_a_yes_below_the_reminder_of_an_invitation_in_zalo(stage, text):
    [member] = await join_without_page(stage, "Hải quan")
    meeting = await remind_of_invitation(stage)
    await member.send(text)
    assert "A. ✅ Dự họp" in member.last
    assert meeting.invitee("Hải quan").reply is None

    await member.send("a")
    assert meeting.invitee("Hải quan").reply is Reply.COMES
