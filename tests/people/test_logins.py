"""One person with Telegram and a browser: one seat, one vote, one name in every list."""

import re

import pytest

from models.people.queries.members import list_joined_people, list_representatives
from models.people.tables import PAGE_NUMBERS, Account, Device, WrongCode
from models.reminders.queries import load_snapshots
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter, LetterState
from models.voting.queries.motion import list_electorate
from models.voting.tables import ReviewSession
from tests.page.visitor import Visitor, served
from tests.people.ways_helpers import adds_telegram, code_of
from tests.voting.sessions import SessionDriver


@pytest.fixture
async def both(either_stage):
    """A person's page and their Telegram."""
    async with served(either_stage) as url:
        visitor = await Visitor(either_stage, url).joins("Hải quan")
        yield visitor, await adds_telegram(either_stage, visitor)


@pytest.mark.telegram  # holds both ways itself
async def test_a_code_from_the_page_adds_telegram_to_the_same_person(either_stage, both):
    visitor, phone = both

    assert "Cục Hải quan" in phone.card
    assert len({account.person_id for account in either_stage.rows(Account)}) == 1
    assert not [device for device in either_stage.rows(Device) if device.until]

    await phone.send("/settings")
    await phone.tap("English")
    await either_stage.later(seconds=2)
    await visitor.look()

    assert "on another device" in visitor.card, "what one changes here shows there"


@pytest.mark.telegram  # holds both ways itself
async def test_a_person_who_has_two_accounts_counts_once(either_stage, both):
    sitting = SessionDriver(either_stage)
    now = either_stage.clock()

    def work(session):
        cluster_id = sitting.cluster_id_in(session)
        agenda = session.get(ReviewSession, sitting.id)
        people = {
            "people": [
                speaker.person_id
                for speaker in list_representatives(session, cluster_id, now.date())
            ]
        }
        people["told"] = list_joined_people(session, cluster_id, get_local_date(now))
        people["reminded"] = [
            recipient.person_id
            for recipient in load_snapshots(session, [cluster_id], now)[cluster_id].people
        ]
        people["voters"] = [
            elector.person_id
            for elector in list_electorate(session, agenda, now)
            if elector.person_id
        ]
        return people

    people_by_list = either_stage.do(work)
    (mine,) = {account.person_id for account in either_stage.rows(Account, channel="page")}

    assert {name: people.count(mine) for name, people in people_by_list.items()} == dict.fromkeys(
        people_by_list, 1
    )
    assert all(len(people) == len(set(people)) for people in people_by_list.values())


@pytest.mark.telegram  # holds both ways itself
async def test_a_ballot_cast_here_can_be_changed_there_and_the_last_counts(either_stage, both):
    visitor, phone = both
    sitting = SessionDriver(either_stage)
    motion = sitting.add(title="Đề nghị tặng Cờ thi đua cho Kho bạc")
    sitting.open()
    await either_stage.later(seconds=2)
    letters = either_stage.rows(Letter, kind="ballot-open", state=LetterState.SENT)
    (mine,) = {account.person_id for account in either_stage.rows(Account, channel="page")}

    assert [letter.person_id for letter in letters].count(mine) == 1

    await phone.send("/start")
    await phone.tap("Bỏ phiếu")
    await phone.tap("Đồng ý")  # not cast yet
    await visitor.say("/start")
    await visitor.tap("Bỏ phiếu")
    await visitor.tap("Không đồng ý")
    await visitor.tap("Xác nhận")
    await either_stage.later(seconds=2)
    (first,) = sitting.envelopes(motion)

    assert "Đã ghi nhận phiếu" in phone.card, "the other card follows"

    assert "Đồng ý" not in phone.card

    await phone.tap("Bỏ phiếu lại")
    await phone.tap("Đồng ý")
    await phone.tap("Xác nhận")
    await either_stage.later(seconds=2)
    await visitor.look()
    (last,) = sitting.envelopes(motion)

    assert last.sealed != first.sealed
    assert last.unit_id == first.unit_id
    assert re.findall(r"[0-9a-f]{10}", visitor.card) == re.findall(r"[0-9a-f]{10}", phone.card)


@pytest.mark.telegram  # holds both ways itself
async def test_telegram_opens_the_page_of_the_same_person(stage):
    phone = await stage.joins("Hải quan")
    stage.app.dispatcher.page = "https://thidua.example.vn"
    await phone.seeks("Cài đặt")
    await phone.tap("Mở trên thiết bị khác")

    assert "https://thidua.example.vn/vao#" in phone.text

    async with served(stage) as url:
        first, again = Visitor(stage, url), Visitor(stage, url)
        await first.enter(code_of(phone.text))
        await stage.settle()

        assert "Cục Hải quan" in first.card

        await phone.tap("Tạo mã")
        await again.enter(code_of([text for text in phone.texts if "Mã của" in text][-1]))

        assert again.card == first.card
    accounts = stage.rows(Account)

    assert sorted(account.user_id >= PAGE_NUMBERS for account in accounts) == [False, True]
    assert len({account.person_id for account in accounts}) == 1


@pytest.mark.telegram  # a browser changes hands instead
async def test_two_people_who_have_joined_are_never_made_one(stage):
    phone = await stage.joins("Kho bạc")
    before = phone.card
    async with served(stage) as url:
        visitor = await Visitor(stage, url).joins("Hải quan")
        await visitor.say("/settings")
        await visitor.tap("Mở trên thiết bị khác")
        await stage.later(seconds=2)
        await phone.send(code_of(visitor.secret))

    assert "vẫn là hai người" in phone.text
    assert "mã tham gia mới" in phone.text, "what to do"
    assert len({account.person_id for account in stage.rows(Account)}) == 2

    await phone.send("/start")

    assert phone.card == before


@pytest.mark.telegram  # holds both ways itself
async def test_an_account_whose_person_has_no_seat_any_more_changes_hands(stage):
    phone = await stage.joins("Hải quan")
    async with served(stage) as url:
        visitor = await Visitor(stage, url).joins("Hải quan")  # a new invitation to the same seat
        await visitor.say("/settings")
        await visitor.tap("Mở trên thiết bị khác")
        await phone.send(code_of(visitor.secret))

        assert "không mở được nội dung cũ đó nữa" in phone.card
        assert "sẽ bị đăng xuất ở đây" not in phone.card

        await phone.tap("Đúng, là tôi")
        await phone.tap("Kỳ, đợt" if "Kỳ, đợt" in phone.card else "Thêm")

    (browser,) = stage.rows(Device)
    people = {account.user_id: account.person_id for account in stage.rows(Account)}
    assert people[phone.user_id] == people[browser.user_id]


@pytest.mark.telegram  # holds both ways itself
async def test_a_code_of_another_way_works_once_for_five_minutes_and_not_by_guessing(stage):
    async with served(stage) as url:
        visitor = await Visitor(stage, url).joins("Hải quan")
        await visitor.say("/settings")
        await visitor.tap("Mở trên thiết bị khác")
        late = code_of(visitor.secret)
        await stage.later(minutes=5, seconds=1)
        phone = stage.stranger()
        await phone.send(late)

        assert "không đúng" in phone.text
        assert len(stage.rows(WrongCode)) == 1

        await visitor.tap("Tạo mã")
        code = code_of(visitor.secret)
        first, second = stage.stranger(), stage.stranger()
        for newcomer in (first, second):
            await newcomer.send(code.lower().replace("-", " "))
        await first.tap("Đúng, là tôi", settle=False)
        await first.tap("Đúng, là tôi")  # twice
        await second.tap("Đúng, là tôi")

    assert "⚠️" not in first.text
    assert "không đúng" in second.text
    assert len(stage.rows(Account)) == 2


@pytest.mark.telegram  # the page has a field for the code alone
async def test_greetings_of_four_and_four_letters_are_no_code(stage):
    phone = stage.stranger()
    for text in ("thay mat", "Kính gửi", "cảm ơn nhé", "xin mang sang"):
        await phone.send(text)

    assert not stage.rows(WrongCode)
