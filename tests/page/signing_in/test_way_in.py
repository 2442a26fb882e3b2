"""Coming in, and back in: PINs, lost browsers, new ones, and two people at one computer."""

import pytest

from bot.page.signing_in.visitor_cookies import describe_user_agent
from models.people.rules.pin import MOST_TRIES
from models.people.tables import Account, Device, Invitation, Mandate, Person, Pin
from models.shared.audit import Audit
from models.shared.messaging_tables import Inbox
from models.voting.rules.motion import VotingForm
from tests.page.signing_in.way_in_helpers import CHROME, PIN, another
from tests.page.visitor import Visitor, served
from tests.people.consents import confirm_latest
from tests.people.ways_helpers import adds_telegram, code_of
from tests.voting.sessions import SessionDriver


@pytest.fixture(autouse=True)
def quick_hashes(monkeypatch):
    """What a hash costs is held by `test_pin.py`; here only what follows from it counts."""
    monkeypatch.setattr("models.people.rules.pin._COST", 6)


@pytest.fixture
async def url(stage):
    async with served(stage) as server_url:
        yield server_url


@pytest.fixture
async def owner(stage, url):
    """Somebody who has joined by the page and chosen a PIN."""
    return await with_pin(Visitor(stage, url))


async def with_pin(visitor, unit="Hải quan"):
    await visitor.joins(unit)
    await visitor.look("/pin")
    await visitor.press("Lưu mã PIN", pin=PIN)
    await visitor.look()
    return visitor


def person_of(stage, unit="Hải quan"):
    """Whose seat it is."""
    return stage.do(lambda s: s.get(Mandate, stage._mandate(s, unit, "leader", "cum-10-thanh-hoa")))


# -- a PIN ----------------------------------------------------------------------------------------


async def test_a_person_who_joins_by_the_page_may_choose_a_pin_or_not(stage, url):
    visitor = await Visitor(stage, url).joins("Hải quan")
    (offer,) = visitor.tree.xpath("//*[@id='offer']//@href")
    await visitor.say("/start")

    assert not visitor.tree.xpath("//*[@id='offer']"), "it is said once"

    await visitor.look(offer)
    await visitor.press("Lưu mã PIN", pin="123456")

    assert "dễ đoán" in visitor.words
    assert not stage.rows(Pin)

    await visitor.press("Lưu mã PIN", pin="395 712")

    assert "Đã lưu mã PIN" in visitor.words

    await visitor.look()

    assert "Cục Hải quan" in visitor.card


async def test_of_a_pin_only_a_hash_rests_and_nothing_of_it_came_by_the_inbox(stage, owner):
    tables = (Pin, Inbox, Audit, Device)

    assert PIN not in repr([vars(row) for table in tables for row in stage.rows(table)])


async def test_a_pin_is_changed_and_removed_where_it_was_chosen(stage, owner):
    await owner.look("/pin")
    await owner.press("Lưu mã PIN", pin="862094")
    (changed,) = stage.rows(Pin)
    await owner.look("/pin")
    await owner.press("Bỏ mã PIN")

    assert changed.hashed
    assert not stage.rows(Pin)
    assert "Đặt mã PIN" in owner.words


async def test_a_new_browser_neither_changes_the_pin_nor_opens_further_ways_without_it(
    stage, url, owner
):
    await owner.look("/may")
    await owner.press("Mở trên thiết bị khác")
    new = Visitor(stage, url)
    await new.enter(code_of(owner.words))
    before = stage.rows(Pin)[0].hashed
    for sent in ({"pin": "862094"}, {"do": "forget"}):
        await new.wire.post("/pin", data=sent)

    assert stage.rows(Pin)[0].hashed == before

    for path, sent in (("/may", {"do": "code"}), ("/bam", {"to": "ways.code"})):
        answer = await new.wire.post(path, data=sent)
        assert "nhập mã PIN một lần" in answer.text

    assert not [device for device in stage.rows(Device) if device.until]

    await new.look("/pin")
    await new.press("Tiếp tục", pin="111111")

    assert "không đúng" in new.words

    await new.press("Tiếp tục", pin=PIN)
    await new.press("Lưu mã PIN", pin="862094")

    assert stage.rows(Pin)[0].hashed != before


async def test_a_person_who_forgot_the_pin_removes_it_in_telegram_if_that_is_older(stage, url):
    visitor = await Visitor(stage, url).joins("Hải quan")
    phone = await adds_telegram(stage, visitor)
    await stage.later(seconds=2)
    await visitor.look("/pin")
    await visitor.press("Lưu mã PIN", pin=PIN)
    await visitor.look("/may")
    await visitor.press("Mở trên thiết bị khác")
    young = stage.stranger()
    await young.send(code_of(visitor.words))
    await stage.later(seconds=2)
    await young.tap("Đúng, là tôi")
    for client in (young, phone):
        await client.send("/settings")
        await client.tap("Mở trên thiết bị khác")

    assert "Bỏ mã PIN" not in young.buttons

    await phone.tap("Bỏ mã PIN")

    assert not stage.rows(Pin)


async def test_a_person_who_has_nothing_but_a_new_browser_waits_a_week_to_change_the_pin(
    stage, url, owner
):
    await owner.look("/may")
    await owner.press("Mở trên thiết bị khác")
    new = Visitor(stage, url)
    await new.enter(code_of(owner.words))
    await stage.later(days=6)
    await new.look("/pin")

    assert "sau bảy ngày" in new.words

    await stage.later(days=1, seconds=1)
    await new.look("/pin")
    await new.press("Lưu mã PIN", pin="862094")

    assert "Đã lưu mã PIN" in new.words


# -- back in --------------------------------------------------------------------------------------


async def test_a_new_invitation_and_the_old_pin_give_the_old_person_back(stage, url, owner):
    before, number = person_of(stage).person_id, stage.rows(Account)[0].user_id
    lost_everything = Visitor(stage, url)
    code = stage.code_for("Hải quan")
    await lost_everything.enter(code)

    assert "Đồng chí đã từng vào đây?" in lost_everything.words
    assert "Hải quan" not in lost_everything.answer.text

    await lost_everything.press("Tiếp tục bằng mã PIN", pin="862094")

    assert "không đúng" in lost_everything.words

    await lost_everything.press("Tiếp tục bằng mã PIN", pin=PIN)

    assert "Cục Hải quan" in lost_everything.card
    assert person_of(stage).person_id == before
    assert [account.user_id for account in stage.rows(Account)] == [number]
    assert stage.rows(Invitation)[-1].used_at

    again = Visitor(stage, url)
    await again.enter(code)

    assert again.answer.status_code == 422  # it worked once


async def test_without_the_pin_it_is_a_new_person_and_the_old_one_can_still_come_back(
    stage, url, owner
):
    before = person_of(stage).person_id
    new, back = Visitor(stage, url), Visitor(stage, url)
    await new.enter(stage.code_for("Hải quan"))
    await new.press("Tôi mới vào lần đầu")
    await new.tap("Đúng")

    assert person_of(stage).person_id != before

    await back.enter(stage.code_for("Hải quan"))
    await back.press("Tiếp tục bằng mã PIN", pin=PIN)

    assert person_of(stage).person_id != before

    await back.tap("Đúng")

    assert person_of(stage).person_id == before
    assert "Cục Hải quan" in back.card


async def test_thirty_wrong_pins_end_the_invitation_and_not_the_pin(stage, url, owner):
    guesser, code = Visitor(stage, url), stage.code_for("Hải quan")
    await guesser.enter(code)
    for _ in range(MOST_TRIES):
        await guesser.press("Tiếp tục bằng mã PIN", pin="862094")
    await guesser.press("Tiếp tục bằng mã PIN", pin=PIN)

    assert not guesser.card
    assert "Mã PIN không đúng" not in guesser.words
    assert guesser.tree.xpath("//input[@id='code'][@aria-invalid]"), "it is the code that is over"
    assert stage.waited == sorted(stage.waited)
    assert stage.waited[-1] == 10

    waited = len(stage.waited)
    back = Visitor(stage, url)
    await back.enter(stage.code_for("Hải quan"))
    await back.press("Tiếp tục bằng mã PIN", pin=PIN)

    assert "Cục Hải quan" in back.card
    assert len(stage.waited) == waited, "the right one never waits"


async def test_the_first_page_tells_who_lost_access_what_to_do_and_a_stranger_nothing(stage, url):
    stranger = Visitor(stage, url)
    await stranger.look()
    empty = stranger.answer.text
    await with_pin(Visitor(stage, url))
    await stranger.look()

    assert "Đã từng vào đây mà nay không vào được?" in stranger.words
    assert "cấp mã tham gia mới" in stranger.words
    assert stranger.answer.text == empty


async def test_two_people_at_one_computer_stay_two(stage, url, owner):
    """The invitation is opened in a browser where a colleague's page is open."""
    first = person_of(stage).person_id
    await owner.enter(stage.code_for("Kho bạc"))
    await owner.tap("Đúng")

    assert "Đồng chí là ai?" in owner.card

    await owner.tap("Tôi là Phạm Anh Toàn")
    await owner.tap("Đăng xuất và tham gia")

    assert "Kho bạc" in owner.card
    assert person_of(stage, "Kho bạc").person_id != first
    assert person_of(stage).person_id == first


async def test_one_person_takes_a_second_seat_in_the_same_browser(stage, url, owner):
    await owner.enter(stage.code_for("Kho bạc"))
    await owner.tap("Đúng")
    await owner.tap(f"Tôi là {stage.rows(Person, id=person_of(stage).person_id)[0].name}")

    assert person_of(stage, "Kho bạc").person_id == person_of(stage).person_id


# -- a ballot in a new browser --------------------------------------------------------------------


async def test_a_browser_newer_than_a_secret_vote_asks_for_the_pin_once(stage, url, owner):
    sitting = SessionDriver(stage)
    motion = sitting.add(title="Đề nghị tặng Cờ thi đua cho Kho bạc")
    sitting.open()
    await stage.later(seconds=2)
    await owner.look("/may")
    await owner.press("Mở trên thiết bị khác")
    new = Visitor(stage, url)
    await new.enter(code_of(owner.words))
    await new.tap("🗳 Bỏ phiếu")

    assert "Trình duyệt này mới được dùng" in new.words

    await new.press("Tiếp tục", pin="862094")

    assert "không đúng" in new.words

    await new.press("Tiếp tục", pin=PIN)
    await new.tap("Không đồng ý")
    await new.tap("Xác nhận")

    assert "Đã ghi nhận phiếu" in new.card
    assert len(sitting.envelopes(motion)) == 1

    await owner.look()
    await owner.tap("Bỏ phiếu lại")  # there since before the vote

    assert "Đồng ý" in " ".join(owner.buttons)


@pytest.mark.parametrize("has_pin", [True, False])
async def test_telegram_added_during_a_vote_casts_no_secret_ballot(stage, url, has_pin):
    owner = Visitor(stage, url)
    await (with_pin(owner) if has_pin else owner.joins("Hải quan"))
    sitting = SessionDriver(stage)
    motion = sitting.add(title="Đề nghị tặng Cờ thi đua cho Kho bạc")
    sitting.open()
    await stage.later(seconds=2)
    await owner.look()
    phone = await adds_telegram(stage, owner)
    await phone.tap("Bỏ phiếu")

    assert "sau khi mở bỏ phiếu" in phone.card
    assert not sitting.envelopes(motion)


async def test_an_old_browser_that_becomes_the_voters_during_a_vote_asks_for_the_pin(
    stage, url, owner
):
    spare = Visitor(stage, url)
    await spare.enter(stage.code_for("Kho bạc"))  # signs it in, as nobody
    await stage.later(seconds=2)
    sitting = SessionDriver(stage)
    sitting.add()
    sitting.open()
    await stage.later(seconds=2)
    await owner.look("/may")
    await owner.press("Mở trên thiết bị khác")
    await spare.say("/start " + code_of(owner.words))
    await spare.tap("Đúng, là tôi")
    await spare.tap("Bỏ phiếu")

    assert "Trình duyệt này mới được dùng" in spare.words


# -- devices --------------------------------------------------------------------------------------

ZALO = "Mozilla/5.0 (Linux; Android 9; wv) Version/4.0 Chrome/119.0 Mobile Zalo android/24"


@pytest.mark.parametrize(
    ("agent", "kind"),
    [
        (CHROME, "Chrome · Windows"),
        (CHROME + " Edg/131.0", "Edge · Windows"),
        (ZALO, "Zalo · Android"),
        ("Mozilla/5.0 (iPhone; CPU iPhone OS 17_0 like Mac OS X) Safari/604.1", "Safari · iPhone"),
        ("<script>", ""),
        ("", ""),
    ],
)
def test_of_a_browser_two_words_are_kept(agent, kind):
    assert describe_user_agent(agent) == kind


async def test_each_browser_is_ended_by_itself_and_a_new_one_is_told(stage, url, owner):
    pc, third = await another(owner, url), await another(owner, url, ZALO)
    await stage.later(seconds=2)
    await owner.look()

    assert len([letter for letter in owner.letters if "Một thiết bị mới" in letter]) == 2

    await owner.look("/may")

    assert "Chrome · Windows" in owner.words
    assert "thiết bị này" in owner.words

    item = next(line for line in owner.tree.xpath("//ul/li") if "Chrome" in line.text_content())
    await owner.wire.post("/may", data={"do": item.xpath(".//button/@value")[0]})
    for browser in (pc, third, owner):
        await browser.look()

    assert not pc.card
    assert third.card
    assert owner.card

    await owner.tap("Không phải tôi")
    await third.look()

    assert not third.card
    assert owner.card


async def test_a_new_browser_is_neither_warned_about_itself_nor_signed_out(stage, url, owner):
    new = await another(owner, url)
    await stage.later(seconds=2)
    await new.look()
    await owner.look()
    (sign_out,) = owner.tree.xpath("//button[starts-with(@value, 'ways.end')]/@value")

    assert "Một thiết bị mới" not in new.answer.text

    await new.wire.post("/bam", data={"to": sign_out})
    await new.look()

    assert "chính thiết bị đồng chí đang dùng" in new.card


async def test_nobody_ends_another_persons_browser(stage, url, owner):
    other = await Visitor(stage, url).joins("Kho bạc")
    (mine,) = [device for device in stage.rows(Device) if device.proved_at]
    for what in (f"browser:{mine.token_hash[:16]}", "browser:", "chat:1", "chat:x", "browser:%"):
        await other.wire.post("/may", data={"do": what})
    await owner.look()

    assert owner.card


async def test_a_telegram_that_was_added_is_told_on_the_page_and_ended_there(stage, url, owner):
    phone = await adds_telegram(stage, owner)
    await stage.later(seconds=2)
    await owner.look()

    assert "Một tài khoản Telegram đã được thêm" in " ".join(owner.letters)
    assert "Một tài khoản Telegram đã được thêm" not in " ".join(phone.texts)

    await owner.look("/may")
    (value,) = owner.tree.xpath("//ul/li[contains(., 'Telegram')]//button/@value")
    await owner.wire.post("/may", data={"do": value})
    await stage.later(seconds=2)

    assert "Cục Hải quan" not in phone.card
    assert "nhập mã tham gia" in phone.text

    await phone.send("/start")

    assert "Cục Hải quan" not in phone.card


async def test_whose_seat_was_taken_reads_by_whose_invitation(stage, url, owner):
    head = await stage.head()
    await head.seeks("Đơn vị, đại diện")
    await head.tap("Hải quan")
    await head.tap(
        next(label for label in head.buttons if "Thêm" not in label and "◀" not in label)
    )
    await head.tap("Mời lại")
    await head.send("/start " + next(w for w in head.text.split() if len(w) == 11 and w[5] == "-"))
    await head.tap("Đúng")
    await head.tap("Tôi là Phạm Thanh Sơn")
    await confirm_latest(stage)
    await owner.look()

    assert "Phạm Thanh Sơn" in " ".join(owner.letters)
    assert "người khác là đại diện của Cục Hải quan" in " ".join(owner.letters)


# -- inside Zalo ----------------------------------------------------------------------------------


async def test_inside_zalo_a_secret_ballot_says_who_could_read_it(stage, url):
    voter = Visitor(stage, url)
    voter.wire.headers["User-Agent"] = ZALO
    await voter.joins("Hải quan")
    sitting = SessionDriver(stage)
    sitting.add(title="Đề nghị tặng Cờ thi đua cho Kho bạc")
    sitting.add(form=VotingForm.OPEN)
    sitting.open()
    await stage.later(seconds=2)
    await voter.look("/?zarsrc=31&utm_source=zalo")

    assert not voter.tree.xpath("//*[@id='zalo']")

    await voter.say("/start")
    await voter.tap("Bỏ phiếu")
    await voter.tap("Các nội dung")
    await voter.tap("2. ")

    assert not voter.tree.xpath("//*[@id='zalo']"), "it is no secret"

    await voter.say("/start")
    await voter.tap("Bỏ phiếu")
    lengths = set()
    for choice in ("Đồng ý", "Không đồng ý"):
        await voter.tap(choice)
        (warning,) = voter.tree.xpath("//*[@id='zalo']")
        lengths.add(len(voter.answer.content))

    assert "Zalo có thể đọc" in warning.text_content()
    assert len(lengths) == 1

    await voter.look()
    voter.answer = await voter.wire.post("/may", data={"do": "code"})

    assert "mở bằng trình duyệt" in voter.answer.text


async def test_the_entry_tells_a_signed_in_browser_so_and_leads_on(stage, url):
    visitor = Visitor(stage, url)
    await visitor.look("/vao")
    assert visitor.tree.findtext(".//h1") == "Nhập mã"

    await visitor.joins("Hải quan")
    await visitor.look("/vao")
    assert visitor.tree.findtext(".//h1") == "Đồng chí đã đăng nhập"
    assert [link.get("href") for link in visitor.tree.find_class("primary")] == ["/"]

    await visitor.look("/may")
    assert "Trình duyệt khác" not in visitor.answer.text
