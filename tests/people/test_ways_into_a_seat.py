"""Whoever tries a code that is not theirs, and answers truthfully, leaves it to its person."""

from dataclasses import dataclass
from itertools import count, product

import pytest

from handlers.intents.parsing.sentence_types import begins_with_no
from models.admin.actions.invitations import invite_members
from models.people import access, tables
from models.people.actions import mandates, person_moves
from models.people.actions.signing_in import devices
from models.people.tables import (
    Account,
    ConsentRequest,
    Invitation,
    Mandate,
    Person,
    Role,
    Unit,
    UnitName,
)
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Inbox
from tests.page.visitor import Visitor, served
from tests.people.consents import confirm_latest
from tests.people.shared_login_helpers import HER, HIM, UNIT, find_seat, hand_on
from tests.zalo.platforms import Chat
from tests.zalo.zalo_chat_helpers import start

pytestmark = pytest.mark.telegram  # each test chooses its own channels

ABOUT_UNIT = "lãnh đạo hoặc đại diện của Kho bạc"
ABOUT_WRITER = "Đồng chí là ai?"
UNUSED = "vẫn dùng được"
PIN = "395712"
ADDRESSES = count()


class Telegram:
    """A Telegram account, which opens a link or is sent the code."""

    def __init__(self, stage, _url):
        self.phone = stage.stranger()
        self.say = self.type_code = self.phone.send
        self.choose = self.phone.tap

    async def open_link(self, code):
        await self.phone.send(f"/start {code.replace('-', '')}")

    def read(self):
        return self.phone.card


class Zalo:
    """A Zalo account, which is sent the code. A link opens a browser instead."""

    def __init__(self, stage, _url):
        self.chat = Chat(stage.zalo, f"zalo-{next(ADDRESSES)}")
        self.say = self.type_code = self.open_link = self.chat.send
        self.choose = self.chat.choose

    def read(self):
        return self.chat.last


class Browser:
    """A browser. A link posts its code to the way in; a member can also type it as a message."""

    def __init__(self, stage, url):
        self.visitor = Visitor(stage, url)
        self.say = self.visitor.say
        self.open_link = self.visitor.enter
        self.choose = self.visitor.tap

    async def type_code(self, code):
        await (self.say if self.visitor.wire.cookies else self.open_link)(code)

    def read(self):
        return self.visitor.card


@dataclass
class Cluster:
    """The sample cluster, in which everybody uses one channel."""

    stage: object
    url: str
    channel: type

    def open_login(self):
        return self.channel(self.stage, self.url)

    async def join(self, unit, role=Role.LEADER):
        login = self.open_login()
        await login.type_code(self.stage.code_for(unit, role))
        await login.say("đúng")
        return login

    def do_as(self, unit, work):
        person_id, now = find_seat(self.stage, unit).person_id, self.stage.clock()
        today = get_local_date(now)
        return self.stage.do(lambda s: work(s, access.load_actor(s, person_id, today), now, today))

    def invite(self, seat, by="Cục Thuế"):
        rng = self.stage.rng
        return self.do_as(
            by, lambda s, me, now, _: mandates.create_invitation(s, me, seat, now, rng)
        )

    def add_seat(self, name, role, by="Cục Thuế"):
        unit = find_seat(self.stage).unit_id
        return self.do_as(
            by, lambda s, me, now, day: mandates.add_speaker(s, me, 1, unit, name, role, now, day)
        )

    def list_holdings(self):
        """Return all that a wrongly used code would change."""
        rows = self.stage.rows
        return (
            sorted((seat.id, seat.person_id, str(seat.to_on)) for seat in rows(Mandate)),
            sorted((account.user_id, account.person_id) for account in rows(Account)),
            [code.id for code in rows(Invitation) if code.used_at or code.revoked_at],
            len(rows(ConsentRequest)),
        )


@pytest.fixture
async def url(stage):
    stage.zalo = await start(stage)
    async with served(stage) as address:
        yield address
    assert not [row for row in stage.rows(Inbox) if row.error]


@pytest.fixture(params=[Telegram, Zalo, Browser])
def cluster(request, stage, url):
    return Cluster(stage, url, request.param)


def make_unnamed_code(cluster):
    return cluster.invite(cluster.add_seat("Đại diện Kho bạc", Role.LEADER))


def make_successors_code(cluster):
    her = find_seat(cluster.stage)
    return hand_on(cluster.stage, her.person_id, her.id)


def make_code_for_held_seat(cluster):
    return cluster.invite(find_seat(cluster.stage).id)


def make_operators_code(cluster):
    return cluster.stage.code_for(UNIT, Role.OFFICER)


def make_substitutes_code(cluster):
    return cluster.invite(cluster.add_seat(HIM, Role.SUBSTITUTE, by=UNIT), by=UNIT)


async def say_no_about_unit(login):
    assert "Kho bạc" in login.read()
    assert ABOUT_WRITER not in login.read()
    await login.choose("Không")


async def give_her_own_name(login):
    assert ABOUT_WRITER in login.read()
    await login.choose(f"Tôi là {HER}")


@pytest.mark.parametrize(
    ("make_code", "predecessors_answer"),
    [
        (make_unnamed_code, say_no_about_unit),
        (make_successors_code, give_her_own_name),
        (make_operators_code, give_her_own_name),
        (make_substitutes_code, give_her_own_name),
        (make_code_for_held_seat, None),  # it is her own
    ],
)
async def test_true_answers_leave_an_invitation_to_its_person(
    stage, cluster, make_code, predecessors_answer
):
    others = [await cluster.join("Cục Thuế"), await cluster.join("Hải quan"), cluster.open_login()]
    answers = [(login, say_no_about_unit) for login in others]
    predecessor = await cluster.join(UNIT)
    if predecessors_answer:
        answers.append((predecessor, predecessors_answer))
    code = make_code(cluster)
    invitation = stage.rows(Invitation)[-1]
    before = cluster.list_holdings()

    for login, answer in answers:
        for present in dict.fromkeys((login.open_link, login.type_code)):
            await present(code)
            await answer(login)

            assert UNUSED in login.read()
            assert cluster.list_holdings() == before

    invited = cluster.open_login()
    await invited.open_link(code)
    await invited.say("đúng")
    # The head's code still needs consent in a unit that has joined; no other does.
    needs_consent = invitation.made_by == find_seat(stage, "Cục Thuế").person_id

    assert len(stage.rows(ConsentRequest)) == needs_consent

    if needs_consent:
        await confirm_latest(stage)
    newest = stage.rows(Account)[-1]

    assert stage.rows(Mandate, id=invitation.mandate_id)[0].person_id == newest.person_id


def make_codes_for_outsiders(session, now, rng):
    """Map an administrator's code, an observer's and an outside body's to whom each asks about."""
    today = get_local_date(now)
    body = Unit(code="so-tu-phap-cham-diem")
    session.add(body)
    session.flush()
    session.add(UnitName(unit_id=body.id, from_on=today, name="Sở Ngoài", short_name="Sở Ngoài"))
    codes = {}
    for role, unit_id, words in (
        (Role.OBSERVER, None, "cơ quan thường trực"),
        (Role.APPRAISER, body.id, "Sở Ngoài"),
    ):
        person = Person(name="Đại diện cơ quan")
        session.add(person)
        session.flush()
        seat = Mandate(person_id=person.id, cluster_id=1, unit_id=unit_id, role=role, from_on=today)
        session.add(seat)
        session.flush()
        codes[mandates.create_invitation(session, None, seat.id, now, rng)] = words
    [head] = invite_members(session, session.get(tables.Cluster, 1), str, now, rng, heads=True)
    return codes | {head.code: "Cục Thuế"}


async def test_true_answers_leave_the_remaining_kinds_of_code_unused(stage, cluster):
    await stage.head()
    units = ("Quản lý thị trường", UNIT)
    logins = [*[await cluster.join(unit) for unit in units], cluster.open_login()]
    successor = Telegram(stage, "")
    await successor.open_link(make_successors_code(cluster))
    await successor.say("đúng")
    codes = stage.do(lambda s: make_codes_for_outsiders(s, stage.clock(), stage.rng))
    *for_outsiders, _ = codes
    head = await cluster.join("Cục Thuế", Role.OFFICER)
    before = cluster.list_holdings()

    for login, code in [*product(logins, codes), *product([head], for_outsiders)]:
        await login.open_link(code)

        assert codes[code] in login.read()
        assert ABOUT_WRITER not in login.read()

        await login.choose("Không")

    assert cluster.list_holdings() == before


async def test_true_answers_leave_a_sign_in_code_to_its_maker(stage, cluster):
    logins = [await cluster.join(unit) for unit in ("Cục Thuế", "Hải quan", UNIT)]
    successor = Telegram(stage, "")
    await successor.open_link(make_successors_code(cluster))
    await successor.say("đúng")
    number, now = successor.phone.user_id, stage.clock()
    code = stage.do(lambda s: devices.create_sign_in_code(s, number, now, stage.rng))
    before = cluster.list_holdings()
    *members, predecessor = logins

    for login in (predecessor, *members):
        await login.open_link(code)
        # A chat is never taken from somebody who has a seat, so nothing is asked there.
        if login is predecessor or cluster.channel is Browser:
            assert f"có phải là {HIM}" in login.read()
            await login.choose("Không")

        assert cluster.list_holdings() == before

    his_own = cluster.open_login()
    await his_own.open_link(code)
    if cluster.channel is not Browser:
        assert f"có phải là {HIM}" in his_own.read()
        await his_own.say("đúng")

    assert len(stage.rows(Account, person_id=find_seat(stage).person_id)) > 1


@pytest.mark.in_ci
async def test_the_head_is_told_to_forward_a_first_invitation(stage, cluster):
    head = await cluster.join("Cục Thuế")
    await head.open_link(cluster.invite(find_seat(stage).id))

    assert ABOUT_UNIT in head.read()

    await head.choose("Không")

    assert "chuyển cho người đó" in head.read()
    assert stage.rows(Invitation)[-1].used_at is None


async def test_a_typed_no_declines_each_question_about_a_code(stage, cluster):
    head, stranger = await cluster.join("Cục Thuế"), cluster.open_login()
    code = cluster.invite(find_seat(stage).id)
    before = cluster.list_holdings()

    for login, answers in (
        (stranger, ["không"]),
        (stranger, ["Dạ không phải ạ"]),
        (stranger, ["không phải, tôi ở phòng Văn hóa"]),
        (
            stranger,
            ["Dạ, không phải tôi đâu. Tôi ở phòng Văn hóa, có người gửi nhầm mã này"],
        ),
        (head, ["không"]),
        (head, ["không, tôi chỉ thử thôi"]),
        (head, ["đúng", "ko"]),
    ):
        await login.open_link(code)
        for answer in answers:
            await login.say(answer)

        assert UNUSED in login.read()

    assert cluster.list_holdings() == before


@pytest.mark.parametrize("text", ["không biết", "không sai, tôi đây", "đúng, không phải ai khác"])
def test_a_negation_that_is_no_answer_declines_nothing(text):
    assert not begins_with_no(text)


async def test_a_mistyped_letter_in_zalo_does_not_cost_a_member_the_question(stage, url):
    cluster = Cluster(stage, url, Zalo)
    head = await cluster.join("Cục Thuế")
    await head.open_link(cluster.invite(find_seat(stage).id))

    for question, answer in ((ABOUT_UNIT, "Đúng"), (ABOUT_WRITER, "Không")):
        await head.say("Z")

        assert question in head.read()

        await head.choose(answer)

    assert UNUSED in head.read()


@pytest.mark.in_ci
async def test_a_predecessor_whose_seat_has_ended_does_not_get_it_back(stage, cluster):
    await cluster.join("Cục Thuế")
    predecessor = await cluster.join(UNIT)
    her = find_seat(stage)
    successor = cluster.do_as(
        UNIT, lambda s, me, now, day: person_moves.name_successor(s, me, her.id, HIM, now, day)
    )
    stage.do(lambda s: mandates.set_last_day(s, s.get(Mandate, her.id), her.from_on))
    code = stage.do(
        lambda s: mandates.create_invitation(s, None, successor, stage.clock(), stage.rng)
    )
    before = cluster.list_holdings()
    await predecessor.open_link(code)
    await give_her_own_name(predecessor)

    assert f"cấp cho đ/c {HIM}" in predecessor.read()
    assert cluster.list_holdings() == before

    await predecessor.open_link(code)
    await predecessor.choose(f"Tôi là {HIM}")

    assert stage.rows(Person, id=find_seat(stage).person_id)[0].name == HIM


async def test_a_holder_gets_back_the_seat_that_somebody_has_taken_from_her(stage, cluster):
    holder, other = await cluster.join(UNIT), await cluster.join("Hải quan")
    her = find_seat(stage).person_id
    his_name = stage.rows(Person, id=find_seat(stage, "Hải quan").person_id)[0].name
    for login, name in ((other, his_name), (holder, HER)):
        await login.open_link(stage.code_for(UNIT))

        assert ABOUT_UNIT in login.read()

        await login.say("đúng")
        await login.choose(f"Tôi là {name}")

        assert (find_seat(stage).person_id == her) is (login is holder)


@pytest.mark.parametrize("answer", ["join.same:{}", "join.new:{}:1"])
async def test_a_name_does_not_answer_the_question_about_the_unit(either_stage, answer):
    stage = either_stage
    head = await stage.head()
    await head.send(stage.code_for(UNIT))
    await head.tap_data(answer.format(stage.rows(Invitation)[-1].id))

    assert ABOUT_UNIT in head.card
    assert stage.rows(Invitation)[-1].used_at is None


async def test_a_predecessors_pin_opens_her_page_and_leaves_his_code_unused(stage, url):
    cluster = Cluster(stage, url, Browser)
    predecessor = (await cluster.join(UNIT)).visitor
    await predecessor.look("/pin")
    await predecessor.press("Lưu mã PIN", pin=PIN)
    successor = Telegram(stage, url)
    await successor.open_link(stage.code_for(UNIT))
    await successor.say("đúng")
    code = stage.code_for(UNIT)
    before = cluster.list_holdings()

    at_home = cluster.open_login()
    await at_home.open_link(code)
    await at_home.visitor.press("Tiếp tục bằng mã PIN", pin=PIN)

    assert ABOUT_UNIT in at_home.read()

    await at_home.choose("Không")

    assert cluster.list_holdings() == before
