"""A code is used in somebody else's Telegram, Zalo or browser: each stays who he or she is."""

import pytest
from sqlalchemy import delete

from bot.sending.channel import NothingToSend, Notification
from models.people.actions.signing_in import devices, logins
from models.people.actions.signing_in.invitation_codes import hash_code
from models.people.outbox import enqueue_letters
from models.people.queries.login_owners import is_same_name
from models.people.refusals import RequestOutdated, SomebodyElse
from models.people.tables import (
    Account,
    AddressKind,
    ConsentRequest,
    Device,
    Invitation,
    Mandate,
    NotificationAddress,
    Person,
    Pin,
    PushSubscription,
    Role,
)
from models.shared.messaging_tables import Card, Inbox, Letter
from models.voting.rules.motion import VotingForm
from models.voting.tables import OpenVote
from tests.databases import CLUSTER
from tests.page.signing_in.way_in_helpers import another
from tests.page.visitor import Visitor, served
from tests.people.consents import actor, confirm_latest, invite, use
from tests.people.shared_login_helpers import HER, HIM, UNIT, find_seat, hand_on
from tests.people.ways_helpers import code_of
from tests.voting.room import SparseSitting
from tests.zalo.vote_helpers import call_vote
from tests.zalo.zalo_chat_helpers import notified, start

pytestmark = pytest.mark.telegram  # each test chooses its own channels

OTHER_CLUSTER = "khoi-so-nganh-tong-hop"
PRIVATE = "đi khám bệnh"
ASKED = "Đồng chí là ai?"


class InTelegram:
    """The office's Telegram account."""

    async def open(self, stage, _url):
        self.phone = await stage.joins(UNIT)
        self.send = self.present = self.phone.send
        self.choose = self.phone.tap

    async def read(self):
        return self.phone.card

    def count(self):
        return len(self.phone.texts)

    async def read_since(self, count):
        return "\n".join([*self.phone.texts[count:], *self.phone.buttons])


class InZalo:
    """The office's Zalo account."""

    async def open(self, stage, _url):
        self.chat = await stage.zalo.accept_invitation(stage.code_for(UNIT), "office")
        self.send = self.present = self.chat.send
        self.choose = self.chat.choose

    async def read(self):
        return self.chat.last

    def count(self):
        return len(self.chat.received)

    async def read_since(self, count):
        return "\n".join(self.chat.received[count:])


class InBrowser:
    """The browser of the office's PC."""

    async def open(self, stage, url):
        self.visitor = await Visitor(stage, url).joins(UNIT)
        self.send, self.present = self.visitor.say, self.visitor.enter
        self.choose = self.visitor.tap

    async def read(self):
        return self.visitor.card

    def count(self):
        return 0

    async def read_since(self, _count):
        await self.visitor.look()
        return self.visitor.answer.text


@pytest.fixture
async def url(stage):
    stage.zalo = await start(stage)
    async with served(stage) as address:
        yield address


@pytest.fixture(params=[InTelegram, InZalo, InBrowser])
async def office(request, stage, url):
    """The only login of the unit's leader."""
    login = request.param()
    await login.open(stage, url)
    login.seat = find_seat(stage).id
    login.her = find_seat(stage).person_id
    yield login
    assert not [row for row in stage.rows(Inbox) if row.error]


def name_holder(stage, unit=UNIT, role=Role.LEADER, cluster=CLUSTER):
    return stage.rows(Person, id=find_seat(stage, unit, role, cluster).person_id)[0].name


def rename_holder(stage, seat, name):
    stage.do(lambda session: setattr(session.get(Person, seat.person_id), "name", name))


def count_logins(stage, person_id):
    accounts = stage.rows(Account, person_id=person_id)
    browsers = [x for row in accounts for x in stage.rows(Device, user_id=row.user_id, until=None)]
    return len(browsers) + sum(account.channel != "page" for account in accounts)


async def test_a_successor_takes_the_seat_and_the_login_and_nothing_of_hers(stage, office):
    await office.send(f"sáng mai nhắc tôi {PRIVATE}")
    assert stage.rows(Letter, kind="own-reminder", person_id=office.her)

    await office.present(hand_on(stage, office.her, office.seat))
    question = await office.read()

    assert ASKED in question
    assert HER in question

    before = office.count()
    await office.choose(f"Tôi là {HIM}")

    assert "Đã xác nhận" in await office.read()
    assert name_holder(stage) == HIM
    assert count_logins(stage, find_seat(stage).person_id) == 1
    assert count_logins(stage, office.her) == 0

    await stage.later(days=1, hours=2)
    await notified(stage)
    seen = await office.read_since(before)

    assert PRIVATE not in seen
    assert "thôi đại diện" not in seen
    assert not [x for x in stage.rows(NotificationAddress, person_id=office.her) if x.address]


async def test_a_yes_does_not_say_who_is_writing(stage, office):
    await office.present(hand_on(stage, office.her, office.seat))
    for yes in ("đúng", "vâng ạ", "đồng ý"):
        await office.send(yes)

        assert ASKED in await office.read()

    assert stage.rows(Invitation)[-1].used_at is None


async def test_her_last_way_into_a_seat_that_she_keeps_is_taken_only_after_a_warning(stage, office):
    await stage.head()
    await call_vote(SparseSitting(stage))
    officer = name_holder(stage, role=Role.OFFICER)
    code = stage.code_for(UNIT, Role.OFFICER)
    await office.present(code)
    await office.choose(f"Tôi là {officer}")
    warning = await office.read()

    assert f"{HER} vẫn đại diện" in warning
    assert "chưa bỏ phiếu" in warning

    await office.choose("Không, để nguyên")

    assert count_logins(stage, office.her) == 1
    assert stage.rows(Invitation)[-1].used_at is None

    await office.present(code)
    await office.choose(f"Tôi là {officer}")
    await office.choose("Đăng xuất và tham gia")
    await office.send("P1")

    assert count_logins(stage, office.her) == 0
    assert count_logins(stage, find_seat(stage, role=Role.OFFICER).person_id) == 1
    assert find_seat(stage).person_id == office.her
    assert not stage.rows(OpenVote)


async def test_she_still_counts_as_joined_so_that_no_code_makes_anybody_her(stage, office):
    await office.present(stage.code_for(UNIT, Role.OFFICER))
    await office.choose(f"Tôi là {name_holder(stage, role=Role.OFFICER)}")
    await office.choose("Đăng xuất và tham gia")
    stranger = stage.stranger()
    await stranger.send(invite(await stage.head(), office.seat))
    await stranger.tap("Đúng")

    assert "chờ xác nhận" in stranger.card.lower()

    await confirm_latest(stage)

    assert actor(stranger).person_id != office.her


async def test_she_takes_a_seat_under_another_name_by_saying_who_she_is(stage, office):
    await office.present(stage.code_for("Hải quan"))
    await office.send("đúng")
    await office.choose(f"Tôi là {HER}")

    assert find_seat(stage, "Hải quan").person_id == office.her
    assert count_logins(stage, office.her) == 1


async def test_under_her_own_name_she_is_asked_only_about_the_unit(stage, office):
    rename_holder(stage, find_seat(stage, cluster=OTHER_CLUSTER), "Pham Anh Toan")
    await office.present(stage.code_for(UNIT, cluster=OTHER_CLUSTER))

    assert "lãnh đạo hoặc đại diện của Kho bạc" in await office.read()

    await office.send("đúng")

    assert find_seat(stage, cluster=OTHER_CLUSTER).person_id == office.her


async def test_a_new_code_for_her_own_seat_does_not_give_him_her_name(stage, office):
    await office.present(stage.code_for(UNIT))
    await office.choose("Tôi là người mới")
    if isinstance(office, InBrowser):
        await office.choose("Để sau")  # the notifications
    await office.send(HIM)

    assert find_seat(stage).person_id != office.her
    assert name_holder(stage) == HIM


async def test_the_login_stays_hers_until_his_seat_is_confirmed(stage, office):
    head = await stage.head()
    deputy = await stage.joins("Quản lý thị trường")
    await office.present(hand_on(stage, actor(head).person_id, office.seat))
    await office.choose(f"Tôi là {HIM}")
    await stage.later(seconds=2)

    assert f"vẫn là tài khoản của đ/c {HER}" in await office.read()
    assert count_logins(stage, office.her) == 1
    assert not stage.rows(Letter, kind="consent-asked", person_id=office.her)
    assert HIM in deputy.text
    assert f"thiết bị của đ/c {HER}" in deputy.text

    before = office.count()
    await deputy.tap("Tôi xác nhận")
    await notified(stage)
    seen = await office.read_since(before)

    assert name_holder(stage) == HIM
    assert count_logins(stage, find_seat(stage).person_id) == 1
    assert count_logins(stage, office.her) == 0
    assert "Đã xác nhận" in seen
    assert "thôi đại diện" not in seen


async def test_a_refused_newcomer_leaves_her_the_login(stage, office):
    head = await stage.head()
    deputy = await stage.joins("Quản lý thị trường")
    await office.present(hand_on(stage, actor(head).person_id, office.seat))
    await office.choose(f"Tôi là {HIM}")
    await stage.later(seconds=2)
    await deputy.tap("không đồng ý")

    assert count_logins(stage, office.her) == 1
    assert stage.rows(Mandate, id=office.seat)[0].to_on is None


async def test_he_waits_for_her_ballot_and_cannot_change_it(stage, office):
    await stage.head()
    code = hand_on(stage, office.her, office.seat)
    motion = await call_vote(SparseSitting(stage), form=VotingForm.OPEN)
    before = office.count()
    await office.present(code)
    await office.choose(f"Tôi là {HIM}")

    assert "cần bỏ phiếu trước" in await office.read_since(before)
    assert count_logins(stage, office.her) == 1

    if isinstance(office, InZalo):
        await office.send("P2")
    else:
        await office.send("/start")
        await office.choose("Bỏ phiếu")
        await office.choose("Không đồng ý")
    await office.present(code)
    await office.choose(f"Tôi là {HIM}")
    await office.send("P1")
    if isinstance(office, InTelegram):
        await office.phone.tap_data(f"ballot.show:{motion}")
        assert "Đồng ý" not in office.phone.buttons

    assert name_holder(stage) == HIM
    assert [(x.person_id, x.marks) for x in stage.rows(OpenVote)] == [(office.her, ["no"])]


async def test_her_sign_in_code_does_not_open_his_page(stage, url, office):
    accounts = stage.rows(Account, person_id=office.her)
    used = next((x for x in accounts if x.channel != "page"), accounts[0]).user_id
    hers = stage.do(lambda s: devices.create_sign_in_code(s, used, stage.clock(), stage.rng))
    await office.present(hand_on(stage, office.her, office.seat))
    await office.choose(f"Tôi là {HIM}")

    assert (await Visitor(stage, url).enter(hers)).status_code == 422


async def test_his_sign_in_code_takes_a_former_members_login_without_her_messages(stage, office):
    await office.send(f"sáng mai nhắc tôi {PRIVATE}")
    own = stage.stranger()
    await own.send(hand_on(stage, office.her, office.seat))
    await own.tap("Đúng")
    await notified(stage)
    code = stage.do(lambda s: devices.create_sign_in_code(s, own.user_id, stage.clock(), stage.rng))
    await office.present(code)

    assert f"{HER} sẽ bị đăng xuất" in await office.read()

    before = office.count()
    await office.send("đúng")
    await stage.later(days=1, hours=2)
    await notified(stage)
    seen = await office.read_since(before)

    assert count_logins(stage, actor(own).person_id) == 2
    assert count_logins(stage, office.her) == 0
    assert PRIVATE not in seen
    assert "thôi đại diện" not in seen


# -- Telegram -------------------------------------------------------------------------------------


async def test_a_second_press_changes_nothing_and_her_drafts_are_gone(either_stage):
    stage = either_stage
    phone = await stage.head()
    her = actor(phone)
    await phone.send("/vote Góp quỹ cụm hai triệu?")
    assert stage.rows(Card, chat_id=phone.user_id)[0].drafts

    await phone.send("/start " + hand_on(stage, her.person_id, her.seat.mandate_id))
    press = phone.prepare_press(f"Tôi là {HIM}")
    for _ in range(2):
        await phone.send_press(press)

        assert "Đã xác nhận" in phone.card
        assert "⚠️" not in phone.card
        assert actor(phone).name == HIM
        assert not stage.rows(Card, chat_id=phone.user_id)[0].drafts


async def test_a_plain_confirmation_cannot_skip_the_question(stage):
    phone = await stage.joins(UNIT)
    await phone.send(stage.code_for("Hải quan"))
    await phone.tap_data(f"join.accept:{stage.rows(Invitation)[-1].id}")

    assert ASKED in phone.card
    assert stage.rows(Invitation)[-1].used_at is None


async def test_linking_alone_takes_no_account_from_a_former_member(stage):
    former = await stage.joins(UNIT)
    successor = await use(stage.stranger(), stage.code_for(UNIT))
    now = stage.clock()
    code = stage.do(lambda s: devices.create_sign_in_code(s, successor.user_id, now, stage.rng))

    with pytest.raises(SomebodyElse):
        stage.do(lambda s: logins.link_account(s, former.user_id, hash_code(code), now, now.date()))


# -- the page -------------------------------------------------------------------------------------


async def test_only_that_browser_moves_and_her_other_one_is_told(either_stage):
    stage = either_stage
    async with served(stage) as url:
        pc = await Visitor(stage, url).joins(UNIT)
        her = find_seat(stage).person_id
        (device,) = stage.rows(Device)
        phone = await another(pc, url)
        keys = {"endpoint": "https://web.push.apple.com/a", "p256dh": "", "auth": ""}
        now = stage.clock()
        stage.do(lambda s: s.add(PushSubscription(device=device.token_hash, since=now, **keys)))
        stage.do(lambda s: s.add(Pin(person_id=her, hashed="", made_at=now)))
        await pc.enter(stage.code_for("Hải quan"))
        await pc.tap("Đúng")
        await phone.look("/")

        assert ASKED not in phone.card

        await pc.tap(f"Tôi là {name_holder(stage, 'Hải quan')}")
        repeated = await pc.wire.post("/bam", data=pc.sent)
        await stage.later(seconds=2)
        await phone.look()

        assert "Cục Hải quan" in pc.card
        assert pc.tree.xpath("//*[@id='offer']"), "he has no PIN"
        assert "⚠️" not in repeated.text
        assert "Kho bạc" in phone.card
        assert "Người khác đã đăng nhập" in phone.letters[-1]
        assert not stage.rows(PushSubscription)
        assert count_logins(stage, her) == 1


async def test_a_request_fails_if_its_browser_has_become_her_last_way_in(either_stage):
    stage = either_stage
    head = await stage.head()
    async with served(stage) as url:
        pc = await Visitor(stage, url).joins(UNIT)
        phone = await another(pc, url)
        await pc.enter(invite(head, find_seat(stage, role=Role.OFFICER).id))
        await pc.tap(f"Tôi là {name_holder(stage, role=Role.OFFICER)}")
        await phone.look(f"/s/join.status:{stage.rows(ConsentRequest)[-1].id}")

        assert "chờ xác nhận" in pc.card.lower()
        assert not pc.tree.xpath("//*[@id='offer']"), "the PIN would be hers"
        assert "chờ xác nhận" not in phone.card.lower()

        await phone.wire.post("/may", data={"do": "this"})
        with pytest.raises(RequestOutdated):
            await confirm_latest(stage)

    assert count_logins(stage, find_seat(stage).person_id) == 1


async def test_she_signs_out_the_browser_in_which_he_waits(stage, url):
    head = await stage.head()
    pc = await Visitor(stage, url).joins(UNIT)
    her, seat = find_seat(stage).person_id, find_seat(stage).id
    phone = await another(pc, url)
    await pc.enter(hand_on(stage, actor(head).person_id, seat))
    await pc.tap(f"Tôi là {HIM}")
    await phone.wire.post("/may", data={"do": "others"})

    with pytest.raises(RequestOutdated):
        await confirm_latest(stage)
    assert count_logins(stage, her) == 1


async def test_a_colleagues_sign_in_code_warns_before_it_takes_her_only_browser(stage, url):
    pc = await Visitor(stage, url).joins(UNIT)
    colleague = await Visitor(stage, url).joins("Hải quan")
    await colleague.look("/may")
    await colleague.press("Mở trên thiết bị khác")
    await pc.enter(code_of(colleague.words))

    assert f"{HER} vẫn đại diện" in pc.card
    assert count_logins(stage, find_seat(stage).person_id) == 1

    await pc.tap("Đúng, là tôi")

    assert "Cục Hải quan" in pc.card
    assert count_logins(stage, find_seat(stage).person_id) == 0
    assert count_logins(stage, find_seat(stage, "Hải quan").person_id) == 2


async def test_her_own_sign_in_code_does_not_count_her_browser_twice(stage, url):
    pc = await Visitor(stage, url).joins(UNIT)
    await pc.look("/may")
    await pc.press("Mở trên thiết bị khác")
    await pc.enter(code_of(pc.words))

    assert "Kho bạc" in pc.card
    assert len(stage.rows(Device)) == 1


async def test_signing_out_asks_first_only_at_the_last_way_in(stage, url):
    pc = await Visitor(stage, url).joins(UNIT)
    phone = await another(pc, url)
    for browser in (phone, pc):
        await browser.look("/may")
        await browser.press("Đăng xuất khỏi thiết bị này")

    assert "thiết bị duy nhất" in pc.words
    assert "chưa đặt mã PIN" in pc.words
    assert len(stage.rows(Device)) == 1

    await pc.press("Vẫn đăng xuất")

    assert not stage.rows(Device)


# -- Zalo -----------------------------------------------------------------------------------------


async def test_her_reminders_leave_a_zalo_in_which_somebody_else_joins(stage):
    chat = await (await start(stage)).join(UNIT, agrees=False)
    her = find_seat(stage).person_id

    assert f"tin báo của đ/c {HER} sẽ không gửi" in await chat.send(stage.code_for("Hải quan"))

    await chat.send("đúng")

    assert [row.address for row in stage.rows(NotificationAddress, person_id=her)] == [""]
    assert stage.rows(Letter, kind="way-moved", person_id=her)


async def test_her_reminders_stay_if_she_joins_there_under_her_own_name(stage):
    chat = await (await start(stage)).join(UNIT, agrees=False)
    rename_holder(stage, find_seat(stage, cluster=OTHER_CLUSTER), HER)

    assert "tin báo" not in await chat.send(stage.code_for(UNIT, cluster=OTHER_CLUSTER))

    await chat.send("đúng")

    assert [row.address for row in stage.rows(NotificationAddress)] == [chat.address] * 2


async def test_a_zalo_account_without_its_address_stays_hers(stage):
    chat = await (await start(stage)).accept_invitation(stage.code_for(UNIT), "office")
    seat = find_seat(stage)
    stage.do(lambda session: session.execute(delete(NotificationAddress)))
    await chat.send(hand_on(stage, seat.person_id, seat.id))
    await chat.choose(f"Tôi là {HIM}")

    assert count_logins(stage, seat.person_id) == 1
    assert stage.rows(Invitation)[-1].used_at is None


async def test_a_notification_that_is_on_its_way_does_not_reach_the_next_owner(stage):
    zalo = await start(stage)
    chat = await zalo.accept_invitation(stage.code_for(UNIT), "office")
    her, now = find_seat(stage).person_id, stage.clock()
    stage.do(lambda s: enqueue_letters(s, now, "standing-notice", "1", [her], text=PRIVATE))
    (letter,) = stage.rows(Letter, kind="standing-notice")
    claimed = Notification("office", "", "Có tin mới", "key", now, letters=(letter.id,))
    notifier = stage.app.notification_sender._notifiers[AddressKind.ZALO_BOT]
    await notifier.notify(claimed)

    assert PRIVATE in chat.last

    await chat.send(hand_on(stage, her, find_seat(stage).id))
    await chat.choose(f"Tôi là {HIM}")

    with pytest.raises(NothingToSend):
        await notifier.notify(claimed)


@pytest.mark.parametrize(
    ("one", "other", "is_same"),
    [
        ("Lê Thị Hòa", "lê thị  hoà", True),
        ("Lê Thị Hòa", "Le Thi Hoa", True),
        ("Võ Văn Hùng", "Võ Văn Hưng", False),
        ("Đại diện Kho bạc", "Đại diện Kho bạc", False),
    ],
)
def test_which_names_are_one_persons(one, other, is_same):
    assert is_same_name(one, other) is is_same
