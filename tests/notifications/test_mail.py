"""Who has only the page is told by e-mail: a short text, once for what comes together."""

import re
from datetime import UTC, datetime
from email import message_from_bytes, message_from_string
from email.header import decode_header, make_header

import pytest

from bot.notifications.mail import Mail, MailServer, build_mail
from bot.playground import mail_server
from bot.sending.channel import Notification
from handlers.toolkit.route import url_of
from models.people.tables import AddressKind, NotificationAddress, Role
from models.reminders.actions.notifications import GATHERED
from models.scoring.tables import PeriodCode
from models.shared.messaging_tables import PendingNotification
from tests.notifications.mail_helpers import PAGE, opens_a_period, to_bells
from tests.page.visitor import Visitor, served
from tests.reminders.passing_on_helpers import passed_on
from tests.reminders.reminding_helpers import DUE_IN, until
from tests.scoring.sheets.submission_helpers import submits

ADDRESS = "van.an@tinh.gov.vn"


@pytest.fixture
async def post(stage):
    """A mail server, and the bot that hands in its mail there."""
    server = mail_server.LocalMailServer(stage.clock, "thidua", "mat khau")
    async with server.listen() as port:
        sender = "Thi đua tỉnh <thidua@tinh.gov.vn>"
        mail = Mail(MailServer("127.0.0.1", port, sender, "thidua", "mat khau", "none"))
        mail.pause = 0.0
        stage.notifiers, stage.address = {AddressKind.MAIL: mail}, PAGE
        await stage.restart()
        yield server


@pytest.fixture
async def url(stage, post):
    async with served(stage) as server_url:
        yield server_url


async def with_mail(stage, url, server, unit="Kho bạc", address=ADDRESS, **more):
    """Somebody with the page alone, who has set up their e-mail."""
    visitor = await Visitor(stage, url).joins(unit, **more)
    await to_bells(visitor)
    await visitor.tap("Qua thư điện tử")
    await visitor.say(address)
    await stage.settle()
    await visitor.look()
    await visitor.say(code_in(server, address))
    return visitor


async def allow_signing_in(visitor):
    await visitor.tap("Đăng nhập bằng thư")
    assert "hộp thư dùng chung" in visitor.card
    await visitor.tap("Chỉ mình tôi đọc")


def code_in(server, address=ADDRESS):
    return server.arrivals.list_messages(address)[-1].subject.partition(": ")[2]


async def test_a_requested_reminder_is_mailed_even_at_night_without_its_words(stage, url, post):
    visitor = await with_mail(stage, url, post)
    await visitor.say("10h tối nhắc tôi xin chữ ký")
    await until(stage, 9, 22)
    await stage.later(seconds=GATHERED.seconds)

    _code, mail = post.arrivals.list_messages(ADDRESS)
    assert "Lời nhắc đã hẹn lúc 22:00 thứ Hai 09/11" in mail.subject
    assert "chữ ký" not in mail.subject + mail.text
    assert "mở trang" in mail.text
    assert url_of("reminders.pending") in mail.text

    await visitor.say("xem lời nhắc")

    assert "xin chữ ký" in visitor.card


async def test_an_address_is_confirmed_by_the_code_that_was_sent_there(stage, url, post):
    visitor = await Visitor(stage, url).joins("Kho bạc")

    assert visitor.buttons == ["Qua thư điện tử", "Để sau"]

    await visitor.tap("Qua thư điện tử")
    await visitor.say("khobac.gov.vn")

    assert "không phải là địa chỉ" in visitor.card

    await visitor.say(f" <{ADDRESS.upper()}> ")
    await stage.settle()
    [mail] = post.arrivals
    typed = ADDRESS.upper().replace("TINH.GOV.VN", "tinh.gov.vn")

    assert mail.address == typed
    assert "Mã xác nhận" in mail.text

    await visitor.look()
    await visitor.say("000 000" if code_in(post, typed) != "000000" else "1")

    assert "Mã không đúng" in visitor.card

    await visitor.say(f"Mã là {code_in(post, typed)}")
    await visitor.tap("Đúng, lưu lại")

    assert "Từ nay tin báo được gửi đến đó" in visitor.card
    assert typed in visitor.card

    await visitor.tap("Thử")
    await stage.settle()

    assert "đến được địa chỉ này" in post.arrivals[-1].text
    assert PAGE in post.arrivals[-1].text

    await visitor.look()
    await visitor.tap("Bỏ")

    assert typed not in visitor.card


async def test_five_wrong_codes_end_a_code(stage, url, post):
    visitor = await Visitor(stage, url).joins("Kho bạc")
    await to_bells(visitor)
    await visitor.tap("Qua thư điện tử")
    await visitor.say(ADDRESS)
    await stage.settle()
    await visitor.look()
    code = code_in(post)
    for _ in range(5):
        await visitor.say("1")
    await visitor.say(code)

    assert "Mã không đúng" in visitor.card

    for _ in range(4):
        await visitor.say(ADDRESS)
    await visitor.say(ADDRESS)

    assert "quá nhiều mã" in visitor.card


async def test_simultaneous_letters_make_one_notification_that_names_nobody(stage, url, post):
    visitor = await with_mail(stage, url, post)
    before = len(post.arrivals)
    await stage.head()
    stage.open_period()
    await stage.later(seconds=5)
    stage.open_period(code=PeriodCode.MID_YEAR)
    await stage.later(seconds=5)
    await stage.later(seconds=15)
    [mail] = post.arrivals[before:]

    await visitor.look()

    assert len(visitor.letters) == 2
    assert mail.text.startswith("Cụm thi đua số 10\nĐã mở đợt tự chấm điểm · Sơ kết")
    assert "Tổng kết năm 2026. Hạn nộp: 23:59 ngày " in mail.text
    assert re.search(rf"Bắt đầu tự chấm điểm: {PAGE}/s/sheet\.next:\d+$", mail.text)
    assert "Kho bạc" not in mail.text

    await stage.later(hours=1)

    assert len(post.arrivals) == before + 1


async def test_an_overdue_sheet_is_called_so_to_its_unit_and_to_the_head(stage, url, post):
    head_address = "truong@tinh.gov.vn"
    await with_mail(stage, url, post, "Cục Thuế", head_address)
    await with_mail(stage, url, post, role=Role.OFFICER)
    stage.open_period(DUE_IN)
    await submits(stage, "Cục Thuế", role=Role.OFFICER)
    await until(stage, 25, 9)
    await stage.later(seconds=GATHERED.seconds)
    to_unit, to_head = (
        post.arrivals.list_messages(address)[-1].text for address in (ADDRESS, head_address)
    )

    assert re.search(r"Kính nhắc: Đơn vị mình chưa nộp.* 23/11/2026 \(quá hạn 2 ngày", to_unit)
    assert "23:59 ngày 23/11/2026 (quá hạn 2 ngày) · 7 đơn vị chưa hoàn thành" in to_head
    assert f"{PAGE}/s/board.show:" in to_head


async def test_a_person_with_an_address_need_not_be_told_by_hand(stage, url, post):
    await stage.head()
    await with_mail(stage, url, post, role=Role.OFFICER)
    silent = await Visitor(stage, url).joins("Hải quan", role=Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 20, 9)
    [letter_to_head] = passed_on(stage)
    text = (await stage.head()).at(letter_to_head.message_id).data["text"]

    assert "Hải quan" in text
    assert "Kho bạc" not in text
    assert silent.card

    await (await stage.head()).seeks("Đơn vị, đại diện")
    await (await stage.head()).tap("Kho bạc")

    assert "không có chuông báo" not in (await stage.head()).card


async def test_an_address_that_is_gone_is_told_to_its_person_and_to_the_head(stage, url, post):
    await stage.head()
    visitor = await with_mail(stage, url, post, role=Role.OFFICER)
    post.refusals[ADDRESS] = "550 5.1.1 no such mailbox"
    stage.open_period(DUE_IN)
    await until(stage, 20, 9)
    await stage.later(minutes=1)

    assert passed_on(stage)

    await to_bells(visitor)

    assert "không nhận tin nữa" in visitor.card


async def test_no_answer_is_tried_again_with_the_same_id(stage, url, post):
    await with_mail(stage, url, post)
    before = len(post.arrivals)
    post.cuts = 1
    await opens_a_period(stage)
    await stage.later(minutes=1)
    first, second = post.arrivals[before:]

    assert first.key == second.key
    assert stage.rows(PendingNotification)[0].due_at is None


async def test_a_server_that_wants_to_wait_is_asked_later(stage, url, post):
    await with_mail(stage, url, post)
    before = len(post.arrivals)
    post.refusals[ADDRESS] = "451 4.7.1 greylisted, come back"
    await opens_a_period(stage)
    del post.refusals[ADDRESS]
    await stage.later(minutes=1)

    assert len(post.arrivals) == before

    await stage.later(minutes=5)

    assert len(post.arrivals) == before + 1


def test_names_that_people_typed_add_no_line_to_the_head(stage):
    server = MailServer("localhost", 25, "Thi đua <thidua@tinh.gov.vn>")
    subject = "Cụm số 10\r\nBcc: ai@do.vn\nX-More: 1"
    sound = Notification(ADDRESS, subject, "Chữ có dấu", "ring-1", stage.clock())
    parsed = message_from_string(build_mail(server, sound).as_string())

    assert parsed["Bcc"] is None
    assert parsed["X-More"] is None
    assert parsed["Message-ID"] == "<ring-1@tinh.gov.vn>"
    assert parsed["Subject"].startswith("=?utf-8?")
    assert parsed.get_payload(decode=True).decode().strip() == "Chữ có dấu"


def test_no_space_of_a_long_subject_is_lost():
    subject = "Cụm thi đua số 10: Bảng tự chấm điểm Tổng kết năm 2026, hạn 23:59 ngày 15/11/2026"
    sound = Notification(
        ADDRESS, subject, "Chữ có dấu", "ring-1", datetime(2026, 11, 9, tzinfo=UTC)
    )
    server = MailServer("localhost", 25, "thidua@tinh.gov.vn")
    parsed = message_from_bytes(build_mail(server, sound).as_bytes())

    assert str(make_header(decode_header(parsed["Subject"]))) == subject


async def test_a_person_who_cannot_get_in_has_a_code_sent_to_their_own_address(stage, url, post):
    visitor = await with_mail(stage, url, post)
    await allow_signing_in(visitor)
    back, stranger = Visitor(stage, url), Visitor(stage, url)
    pages = []
    for browser, address in (
        (back, ADDRESS.upper()),
        (stranger, "ai.do@tinh.gov.vn"),
        (stranger, "x"),
    ):
        await browser.look()
        answer = await browser.wire.post("/mat", data={"address": address})
        pages.append(answer.text)
    await stage.settle()
    [mail] = [mail for mail in post.arrivals if "mở lại trang" in mail.text]

    assert len(set(pages)) == 1, "nobody learns whose addresses there are"
    assert mail.address == ADDRESS
    assert f"{PAGE}/vao#" in mail.text
    assert "Kho bạc" not in mail.text

    await back.enter(mail.subject.partition(": ")[2])

    assert "Kho bạc" in back.card

    await back.look()
    await visitor.look()

    assert back.card == visitor.card

    for _ in range(9):
        await stranger.wire.post("/mat", data={"address": ADDRESS})
        await stage.settle()

    assert len([mail for mail in post.arrivals if "mở lại trang" in mail.text]) < 6


@pytest.mark.parametrize("how", ["never allowed", "switched off", "another address"])
async def test_an_address_for_reminders_is_no_way_in(stage, url, post, how):
    visitor, address = await with_mail(stage, url, post), ADDRESS
    if how != "never allowed":
        await allow_signing_in(visitor)
    if how == "switched off":
        await visitor.tap("Tắt đăng nhập")
    if how == "another address":
        address = "vanthu@tinh.gov.vn"
        await visitor.tap("Địa chỉ khác")
        await visitor.say(address)
        await stage.settle()
        await visitor.look()
        await visitor.say(code_in(post, address))
    clerk = Visitor(stage, url)
    await clerk.look()
    await clerk.wire.post("/mat", data={"address": address})
    await stage.settle()

    assert [bell.address for bell in stage.rows(NotificationAddress)] == [address]
    assert not [mail for mail in post.arrivals if "mở lại trang" in mail.text]
