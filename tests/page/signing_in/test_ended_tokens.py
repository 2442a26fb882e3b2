"""Nothing that a browser had for its former user lets her in again."""

import pytest

from handlers.toolkit.route import pack, url_of
from models.people.actions.channels import notification_addresses
from models.people.actions.signing_in import devices
from models.people.queries.logins import SHOWN
from models.people.tables import AddressKind, Device
from models.voting.rules.motion import VotingForm
from tests.page.signing_in.way_in_helpers import another
from tests.page.visitor import Visitor, served
from tests.people.consents import actor, confirm_latest
from tests.people.shared_login_helpers import HIM, UNIT, find_seat, hand_on
from tests.people.ways_helpers import code_of
from tests.voting.sessions import SessionDriver

pytestmark = pytest.mark.telegram  # each test chooses its own channels

PIN = "395712"


def read_token(visitor):
    (token,) = (value for name, value in visitor.wire.cookies.items() if "next" not in name)
    return token


def copy_browser(visitor):
    copy = Visitor(visitor.stage, visitor.url)
    copy.wire.cookies = visitor.wire.cookies
    return copy


async def make_code(visitor):
    await visitor.look("/may")
    await visitor.press("Mở trên thiết bị khác")
    return code_of(visitor.words)


async def hand_over_at_once(stage, pc):
    seat = find_seat(stage)
    await pc.enter(hand_on(stage, seat.person_id, seat.id))
    await pc.tap(f"Tôi là {HIM}")


async def hand_over_by_consent(stage, pc):
    head = await stage.head()
    await pc.enter(hand_on(stage, actor(head).person_id, find_seat(stage).id))
    await pc.tap(f"Tôi là {HIM}")
    await confirm_latest(stage)


async def hand_over_by_sign_in_code(stage, pc):
    await pc.enter(await make_code(await Visitor(stage, pc.url).joins("Hải quan")))
    await pc.tap("Đúng, là tôi")


@pytest.mark.parametrize(
    "hand_over", [hand_over_at_once, hand_over_by_consent, hand_over_by_sign_in_code]
)
async def test_a_browser_that_changes_hands_gets_a_token_that_no_backup_knows(stage, hand_over):
    async with served(stage) as url:
        pc = await Visitor(stage, url).joins(UNIT)
        (hers,) = stage.rows(Device)
        former = copy_browser(pc)
        await hand_over(stage, pc)
        for _ in range(2):
            await pc.look()
        await former.look()
    his = devices.hash_token(read_token(pc))

    assert pc.card
    assert not former.card
    assert his != hers.token_hash
    assert not stage.rows(Device, token_hash=hers.token_hash)
    assert his[:SHOWN] == hers.token_hash[:SHOWN], "letters name the browser by these digits"


@pytest.mark.in_ci
async def test_a_lost_answer_does_not_lock_the_successor_out(either_stage):
    stage = either_stage
    async with served(stage) as url:
        pc = await Visitor(stage, url).joins(UNIT)
        await hand_over_by_consent(stage, pc)
        unanswered = copy_browser(pc)
        await unanswered.look("/")
        await pc.look("/")

        assert read_token(pc) == read_token(unanswered)

        await pc.look("/")

    assert HIM in pc.card


async def test_a_successor_stays_signed_in_if_his_first_address_is_refused(stage):
    async with served(stage) as url:
        pc = await Visitor(stage, url).joins(UNIT)
        await hand_over_by_consent(stage, pc)

        assert (await pc.look(url_of("people.person:999999"))).is_client_error

        await pc.look("/may")

    assert "Mở trên thiết bị khác" in pc.words


async def test_the_new_token_also_comes_with_a_request_for_the_pin(stage):
    sitting = SessionDriver(stage)
    async with served(stage) as url:
        pc = await Visitor(stage, url).joins(UNIT)
        phone = await Visitor(stage, url).joins("Hải quan")
        await pc.enter(await make_code(phone))
        unanswered = copy_browser(pc)
        await pc.tap("Đúng, là tôi")
        await phone.look("/pin")
        await phone.press("Lưu mã PIN", pin=PIN)
        motion = sitting.add(form=VotingForm.SECRET)
        sitting.open()
        await unanswered.look(url_of(pack("ballot.show", motion, sitting.unit("Hải quan"))))

    assert "PIN" in unanswered.words
    assert read_token(unanswered) == read_token(pc)


async def sign_out_itself(pc, _phone):
    await pc.wire.post("/may", data={"do": "this"})


async def sign_out_by_name(pc, phone):
    browser = devices.hash_token(read_token(pc))[:SHOWN]
    await phone.wire.post("/may", data={"do": f"browser:{browser}"})


async def sign_out_all_others(_pc, phone):
    await phone.wire.post("/may", data={"do": "others"})


@pytest.mark.parametrize("sign_out", [sign_out_itself, sign_out_by_name, sign_out_all_others])
async def test_a_sign_out_ends_the_browsers_codes(either_stage, sign_out):
    stage = either_stage
    kind, now = AddressKind.ZALO_BOT, stage.clock()
    async with served(stage) as url:
        pc = await Visitor(stage, url).joins(UNIT)
        phone = await another(pc, url)
        code = await make_code(pc)
        pc.user_id = stage.rows(Device)[0].user_id
        her = actor(pc)
        for_reminders = stage.do(
            lambda s: notification_addresses.make_zalo_code(s, her, kind, now, stage.rng)
        )
        await sign_out(pc, phone)

        assert (await Visitor(stage, url).enter(code)).status_code == 422
        assert not stage.do(
            lambda s: notification_addresses.link_zalo_address(s, kind, "his", for_reminders, now)
        )


async def test_a_repeated_sign_out_leaves_a_later_code(stage):
    async with served(stage) as url:
        pc = await Visitor(stage, url).joins(UNIT)
        phone = await another(pc, url)
        await sign_out_by_name(pc, phone)
        code = await make_code(phone)
        await sign_out_by_name(pc, phone)
        await pc.enter(code)

    assert "Kho bạc" in pc.card
