"""Working in Zalo, through both platforms' webhooks. `-s -k receipt` prints the transcripts."""

import json
import re

import httpx
import pytest

from bot.zalo.quota import count_sent
from models.meetings.tables import Invitee, Reply
from models.people.tables import Account, AddressKind, AddressProblem, NotificationAddress
from models.scoring.tables import Evidence, Submission
from models.shared.messaging_tables import Card, Inbox
from models.voting.rules.motion import VotingForm
from models.voting.tables import Motion, OpenVote
from tests.documents.sample_files import picture
from tests.meetings.meetings import Gathering
from tests.notifications.mail_helpers import PAGE, opens_a_period
from tests.page.visitor import served
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import answered, at_first_item, reminded, start

LATE = "câu hỏi trước"
NOT_ON_OFFER = "không có chữ cái hay mã đó"
QUESTION = "/bieuquyet Họp ở đâu?\nSầm Sơn\nBỉm Sơn"
both = pytest.mark.parametrize("kind", [AddressKind.ZALO_BOT, AddressKind.ZALO_OA])


def proven(stage):
    return [evidence.code for evidence in stage.rows(Evidence)]


# -- the sheet ------------------------------------------------------------------------------------

PARTS = (
    (
        "I.1.2=120/100\nI.1.3=95\nI.1.4=105/100\nI.2.1=60\nI.2.2=12/12\nI.2.3=không\nI.2.4=không\nI.3.1=98\nI.3.2=40\nI.3.3=85\nI.3.4=đạt\n"
        "I.4.1=không\nI.4.2=đạt"
    ),
    (
        "II.1.1=1; II.1.2=0; II.1.3=đạt, II.2.1=2; II.2.2=1; II.2.3=1; II.3.1=0; II.3.2=50/50\n"
        "III.1.1=0\nIII.1.2=4\nIII.1.3=2\nIII.1.4=1\nIII.2.1=0\nIII.2.2=1\nIII.2.3=10\nIII.3.1=0\nIII.3.2=0\nIII.3.3=100"
    ),
)


@both
async def test_from_the_reminder_to_the_receipt_without_leaving_zalo(stage, kind):
    chat = await reminded(stage, kind)
    reminder = len(chat.messages) - 1

    assert "Nhắn CHẤM để bắt đầu" in chat.last
    assert "dán vào đây" in await chat.send("chấm")

    await chat.send("95")
    await chat.send("mục I.1.1: Báo cáo số 12", picture())
    assert "Chưa lưu" not in await chat.send(PARTS[0])
    assert "điểm hay kết quả" in await chat.send(PARTS[1])
    await chat.choose("Là kết quả")
    await chat.send("nộp")

    assert "Nhắn NỘP" in await chat.send("ok")
    assert not stage.rows(Submission)

    receipt = await chat.send("nộp")
    print(chat.transcript(reminder))

    (submission,) = stage.rows(Submission)
    assert submission.receipt in receipt
    assert len(answered(stage)) == 32
    assert [(x.code, x.caption) for x in stage.rows(Evidence)] == [("I.1.1", "Báo cáo số 12")]
    assert [message.mine for message in chat.messages[reminder:]] == [False, *[True, False] * 9]
    assert stage.do(lambda session: count_sent(session, kind, stage.clock())) == len(chat.received)

    await stage.later(minutes=1)

    assert len(chat.messages) - reminder <= 22  # the receipt's copy on the page may ring once


async def test_a_letter_with_a_task_leaves_the_request_for_a_photo_open(stage):
    chat, head = await at_first_item(stage), await stage.head()
    await chat.send("minh chứng")
    await stage.later(minutes=20)
    await head.send("thông báo cho các đơn vị: mai mang theo con dấu")
    await head.tap("Gửi thông báo")
    await stage.later(minutes=1)

    assert "con dấu" in chat.last

    await chat.send("", picture())

    assert proven(stage) == ["I.1.1"]


async def test_a_clear_request_opens_its_screen_but_handing_in_needs_the_verb(stage):
    chat = await at_first_item(stage)
    await chat.send("95")

    assert "Hạn nộp là" in await chat.send("hạn nộp khi nào")

    for text in ("nộp bài", "nộp bài", "vẫn nộp", "đồng ý ạ"):
        await chat.send(text)

    assert not stage.rows(Submission)

    await chat.send("nộp")

    assert len(stage.rows(Submission)) == 1


async def test_an_item_is_corrected_by_naming_it_and_sending_the_value(stage):
    chat = await at_first_item(stage)
    await chat.send("95")
    await chat.send("sửa mục I.1.1")

    assert "I.1.1: 80% → 80/100" in await chat.send("80")
    assert list(answered(stage)) == ["I.1.1"]


async def test_yes_and_no_are_understood_with_their_particles(stage):
    chat = await at_first_item(stage)
    await chat.send("I.3.4=không")
    for text, met in (
        ("đạt rồi cháu", True),
        ("chưa đạt đâu", False),
        ("Dạ, đạt rồi ạ", True),
        ("dạ chưa em", False),
        ("đã đạt đâu", False),  # refused, so the earlier answer stands
    ):
        await chat.send("menu")
        await chat.send("sửa mục I.3.4")
        await chat.send(text)
        if text == "chưa đạt đâu":  # no bare answer, so it is proposed
            await chat.send("đồng ý")
        (answer,) = answered(stage).values()
        assert answer["met"] is met, text


async def test_no_reply_speaks_of_buttons(stage):
    chat = await reminded(stage)
    for text in ("menu", "50", "bỏ qua", "mục I.3.4", "95", "trợ giúp", "mục I.2.1", "99"):
        await chat.send(text)

    assert [x for x in chat.received if re.search("bấm|nút", x, re.IGNORECASE)] == []


@both
async def test_one_receipt_despite_repeated_late_and_lost_events_and_a_restart(either_stage, kind):
    stage, chat = either_stage, await at_first_item(either_stage, kind)
    begin = len(chat.messages) - 1
    chat.write("90")  # Zalo loses it, so the person tries again, twice
    first, impatient = chat.write("95"), chat.write("95")
    await chat.deliver(first, first)

    assert "I.1.2" in chat.last
    assert len(chat.received) == 4  # binding, reminder, two questions
    assert LATE in await chat.deliver(impatient)
    assert list(answered(stage)) == ["I.1.1"]

    slip, correction = chat.write("I.1.3=59%"), chat.write("I.1.3=95")
    await chat.deliver(correction)
    corrected = answered(stage)

    assert LATE in await chat.deliver(slip)
    assert answered(stage) == corrected

    await chat.send("menu")
    await chat.choose("Tiếp tục")
    await chat.send("nộp")
    await chat.send(chat.key("Vẫn nộp"))
    confirmation = chat.write("nộp")
    await stage.app.lanes.stop()  # the process dies after it has stored the message
    await chat.platform.post(confirmation)

    assert not stage.rows(Submission)

    await chat.zalo.restart()
    sent = len(chat.received)
    await chat.deliver(confirmation, first)
    print(chat.transcript(begin))

    (submission,) = stage.rows(Submission)
    assert submission.receipt in chat.last
    assert len(chat.received) == sent


async def test_a_reply_answers_only_a_question_that_its_sender_could_have_read(stage):
    chat = await at_first_item(stage)
    first, second = chat.write("100"), chat.write("100")

    assert LATE in await chat.deliver(first, second)
    assert list(answered(stage)) == ["I.1.1"]

    chat.platform.timeouts = 1  # the next question does not get through
    await chat.send("120/100")
    await chat.send("80")

    assert list(answered(stage)) == ["I.1.1", "I.1.2"]

    await stage.later(minutes=1)

    assert LATE in chat.last

    await chat.send("80")

    assert list(answered(stage)) == ["I.1.1", "I.1.2", "I.1.3"]


@both
async def test_questions_are_answered_and_keep_the_place(stage, kind):
    chat = await reminded(stage, kind)

    assert "⚠️" not in await chat.send("ok")

    assert "23/11" in await chat.send("han nop khi nao")
    assert "✓ I.1.1" in await chat.send("đạt 95%")
    assert "Vẫn nộp" in await chat.send("nộp bảng")

    for eager in ("nộp", "vẫn nộp", "ok"):
        await chat.send(eager)

    assert not stage.rows(Submission)
    assert list(answered(stage)) == ["I.1.1"]

    await chat.send("menu")

    assert f"{PAGE}/s/workbook.show" in await chat.send("cho xin file excel")


async def test_a_warning_outlives_a_reply_that_never_left(stage):
    chat = await at_first_item(stage)
    chat.platform.timeouts = 1
    await chat.send("I.1.1=95\nI.1.3=abc")
    await chat.send("I.2.2=100\nI.3.1=98")
    await stage.later(minutes=1)

    assert "I.1.3=abc" in chat.last
    assert "I.1.3=abc" not in await chat.send("menu")


async def test_a_reminder_closes_an_old_question_but_not_one_being_worked_on(stage):
    chat = await at_first_item(stage)
    meeting = Gathering(stage)
    await stage.settle()
    await stage.later(minutes=1)

    assert "invited.show" in chat.last
    assert "Dự họp" not in chat.last

    await chat.send("95")
    await stage.later(minutes=11)
    Gathering(stage, starts_at=stage.clock().replace(day=20))
    await stage.settle()
    await stage.later(minutes=1)
    await chat.send("120/100")

    assert list(answered(stage)) == ["I.1.1"]
    assert not stage.rows(Invitee, meeting_id=meeting.id, reply=Reply.COMES)


async def test_photos_go_to_the_item_that_they_were_meant_for(stage):
    chat = await at_first_item(stage)
    sent = len(chat.received)
    await chat.deliver(*(chat.write("", picture(size=(40, 40 + n))) for n in range(3)))

    assert proven(stage) == ["I.1.1"] * 3
    assert len(chat.received) == sent + 1
    assert "99" in await chat.send("mục 99", picture())

    late = chat.write("", picture())
    await chat.send("menu")
    await chat.send("I.1.1=95")

    assert "minh chứng cho nội dung nào" in await chat.deliver(late)

    await chat.choose("I.1.3")

    assert proven(stage) == [*["I.1.1"] * 3, "I.1.3"]


@both
async def test_only_photos_are_fetched_and_only_from_zalos_picture_hosts(stage, kind):
    chat = await at_first_item(stage, kind)
    host = chat.platform.pictures

    # Without content, the bot's imitation sends a document, and the account's a recording.
    advice = f"{PAGE}/s/sheet.item" if kind is AddressKind.ZALO_BOT else "tin nhắn thoại"
    assert advice in await chat.send()

    origin, host.origin = host.origin, "https://photos.example"

    assert (await chat.send("", picture())).startswith("⚠️")
    assert not host.requests

    host.origin, host.redirects = origin, True

    assert (await chat.send("", picture())).startswith("⚠️")
    assert len(host.requests) == 4  # it redirects for ever
    assert not proven(stage)


# -- meetings and votes ---------------------------------------------------------------------------


async def test_an_invitation_is_answered_from_its_reminder(stage):
    chat = await (await start(stage)).join("Kho bạc")
    meeting = Gathering(stage)
    await stage.settle()
    await stage.later(minutes=1)
    await chat.send("A")
    await chat.send("xin vắng")
    await chat.send("Đi công tác")
    await chat.choose("Gửi")

    (own,) = stage.rows(Invitee, meeting_id=meeting.id, unit_id=meeting.unit("Kho bạc"))
    assert own.reply not in (None, Reply.COMES)

    await chat.send("du hop")

    assert len(stage.rows(Invitee, reply=Reply.COMES)) == 1


async def open_vote(stage, form):
    zalo = await start(stage)
    head, voter = await zalo.join("Cục Thuế"), await zalo.join("Kho bạc")
    await head.send(QUESTION)

    assert not stage.rows(Motion)

    assert "không đủ phiếu" in await head.choose(form)  # only two units have joined

    await head.choose("Vẫn mở")
    await stage.later(minutes=1)
    return head, voter


async def test_the_head_opens_a_named_vote_which_no_letter_casts(stage):
    head, voter = await open_vote(stage, "công khai")

    assert "Họp ở đâu?" in head.last
    assert "Chưa tính là phiếu" in await voter.send("X47")
    assert NOT_ON_OFFER in await voter.send("A")

    await voter.send("menu")
    await voter.send("A")

    assert not stage.rows(OpenVote)
    assert "Bỉm Sơn" in await voter.send("bim son")
    assert len(stage.rows(OpenVote)) == 1


async def test_a_secret_ballot_is_neither_shown_taken_kept_nor_echoed(stage):
    _, voter = await open_vote(stage, "kín")
    (motion,) = stage.rows(Motion, form=VotingForm.SECRET)

    assert "Phiếu kín chỉ bỏ trên trang" in voter.last
    assert "Nếu trang hỏi mã, nhắn đăng nhập vào đây." in voter.last

    await stage.app.lanes.stop()  # so that the inbox can be looked at before its turn
    await voter.platform.post(voter.write("tôi chọn Bỉm Sơn"))

    assert [row.body for row in stage.rows(Inbox) if row.body]
    assert "Bỉm" not in "".join(row.body for row in stage.rows(Inbox))

    await voter.zalo.restart()

    assert "không tính là phiếu" in voter.last
    assert "không tính là phiếu" in await voter.send("B")

    await voter.send("menu")
    await voter.send("tôi chọn Bỉm Sơn")  # on a screen that has nothing to do with the vote

    assert "Bỉm" not in str([(card.kept, card.drafts) for card in stage.rows(Card)])

    await voter.send("menu")

    assert f"{PAGE}/s/ballot.show:{motion.id}" in voter.last
    assert f"{PAGE}/s/ballot.show:{motion.id}" in await voter.send("bỏ phiếu")
    assert "không tính là phiếu" in await voter.send("Bỉm Sơn", picture())

    (account,) = (x for x in stage.rows(Account, channel="zalo") if x.person_id != 1)
    (card,) = stage.rows(Card, chat_id=account.user_id)

    assert not card.kept
    assert "veiled" not in card.screen
    assert "Sơn" not in "".join(voter.received)
    assert not voter.platform.pictures.requests


async def test_the_head_reminds_the_late(stage):
    zalo = await start(stage)
    head, late = await zalo.join("Cục Thuế"), await zalo.join("Kho bạc")
    await opens_a_period(stage)
    await head.send("menu")
    board = await head.choose("theo dõi")

    assert "Cục Thống kê" in board

    before = len(late.received)
    await head.choose("Nhắc")
    await stage.later(minutes=1)

    assert len(late.received) == before + 1


# -- consent, signing in, the quota ---------------------------------------------------------------


@both
async def test_the_chat_works_only_between_consent_and_its_end(stage, kind):
    chat = await (await start(stage, kind)).join("Kho bạc", agrees=False)
    await opens_a_period(stage)

    assert not re.search("Nhắn (A|CHẤM) ", chat.last)
    assert f"{PAGE}/may" in await chat.send("I.1.1=95")
    assert not answered(stage)

    async with served(stage) as url:
        visitor = chat.visit(url)
        await visitor.look("/may")
        assert "ai dùng được Zalo" in visitor.words
        await visitor.press("Tôi đồng ý")
        await chat.send("I.1.1=95")
        await visitor.press("Đăng xuất")
    await chat.send("I.1.3=95")

    assert list(answered(stage)) == ["I.1.1"]
    assert not stage.rows(Account, channel="zalo")
    assert not [card for card in stage.rows(Card) if "zalo" in card.screen]


async def test_the_first_text_after_consent_is_served_while_the_table_is_open(stage):
    chat = await (await start(stage)).join("Kho bạc", agrees=False)
    way = PeriodDriver(stage)
    way.submit_all()
    way.close()
    way.open()
    await stage.settle()
    async with served(stage) as url:
        visitor = chat.visit(url)
        await visitor.look("/may")
        await visitor.press("Tôi đồng ý")

    reply = await chat.send("xem bảng xếp hạng")

    assert "không còn hiệu lực" not in reply
    assert "Hải quan" in reply


async def test_the_consent_is_for_one_address_and_one_person(stage):
    zalo = await start(stage, AddressKind.ZALO_OA)
    first = await zalo.join("Kho bạc", "shared")
    second = await zalo.join("Cục Hải quan", "shared", agrees=False)
    async with served(stage) as url:
        visitor = second.visit(url)
        await visitor.look("/may")
        await visitor.press("Tôi đồng ý")

        assert "chỉ dùng cho một người" in visitor.words
        assert "Kho bạc" in await first.send("menu")

    await zalo.platform.withdraw("shared")

    assert not stage.rows(Account, channel="zalo")


async def test_a_new_browser_needs_the_pin_to_agree(stage):
    chat = await (await start(stage)).join("Kho bạc")
    async with served(stage) as url:
        old = chat.visit(url)
        await old.wire.post("/pin", data={"pin": "481596"})
        await stage.later(minutes=1)
        code = re.search(r"/vao#(\w+)", await chat.send("Đăng nhập"))[1]

        assert code not in str([card.screen for card in stage.rows(Card)])

        new = chat.visit(url)
        new.wire.cookies.clear()
        await new.enter(code)

        assert "Kho bạc" in new.answer.text

        await new.wire.post("/may", data={"do": "quiet:zalo-bot"})
        await new.look("/may")
        await new.press("Tôi đồng ý")

        assert "PIN" in new.words
        assert not stage.rows(Account, channel="zalo")


async def test_changes_elsewhere_and_new_days_cost_no_messages(stage):
    chat = await at_first_item(stage)
    sent = len(chat.received)
    async with served(stage) as url:
        visitor = chat.visit(url)
        await visitor.look()
        await visitor.tap("Bắt đầu")
        await visitor.say("I.1.1=90")
    await stage.later(days=1)

    assert list(answered(stage)) == ["I.1.1"]
    assert len(chat.received) == sent


async def test_one_429_delays_a_reply_and_ends_nothing(stage):
    chat = await at_first_item(stage)
    sent, chat.platform.busy = len(chat.received), 1
    await chat.send("I.1.1=95")
    await chat.send("I.1.3=95")

    assert list(answered(stage)) == ["I.1.1", "I.1.3"]
    assert len(chat.received) == sent

    await stage.later(minutes=2)

    assert len(chat.received) == sent + 1
    assert "I.1.3" in chat.last
    assert stage.do(lambda session: count_sent(session, chat.zalo.kind, stage.clock())) == sent + 1


async def test_lasting_429s_count_as_a_spent_month_until_a_message_gets_through(stage):
    chat = await (await start(stage)).join("Kho bạc")
    chat.platform.busy = 100
    await opens_a_period(stage)

    assert stage.rows(NotificationAddress)[0].trouble is None

    for _ in range(8):
        await stage.later(minutes=16)

    assert stage.rows(NotificationAddress)[0].trouble is AddressProblem.SPENT
    assert chat.platform.busy > 90

    chat.platform.busy = 0

    assert "I.1.3" in await chat.send("I.1.3=95")
    assert stage.rows(NotificationAddress)[0].trouble is None


async def test_a_quoted_reply_that_comes_without_its_text_is_asked_for_again(stage):
    chat = await at_first_item(stage)

    assert "Trả lời" in await chat.send()


async def test_inside_zalo_the_entry_page_says_first_how_to_get_in_from_there(stage):
    async with served(stage) as url, httpx.AsyncClient(base_url=url, trust_env=False) as wire:
        outside = (await wire.get("/vao")).text
        inside = (await wire.get("/vao", headers={"User-Agent": "Zalo android/1"})).text

    assert inside.index("<b>đăng nhập</b>") < inside.index("<form")
    assert "<b>đăng nhập</b>" not in outside, "no Zalo is connected here"


async def test_a_command_below_a_secret_ballot_is_served_without_its_further_words(stage):
    _, voter = await open_vote(stage, "kín")
    assert "không tính là phiếu" in await voter.send("/BỉmSơn")

    reply = await voter.send("/help")
    assert "/tucham" in reply
    assert "không tính là phiếu" not in reply

    assert "Phiếu kín chỉ bỏ trên trang" in await voter.send("/bieuquyet")
    await stage.app.lanes.stop()  # so that the inbox can be looked at before its turn
    await voter.platform.post(voter.write("/help tôi chọn Bỉm Sơn"))
    [body] = [row.body for row in stage.rows(Inbox) if row.body]
    assert json.loads(body)["message"]["text"] == "/help"

    await voter.zalo.restart()

    assert "/tucham" in voter.last
    assert "không tính là phiếu" in voter.last
