"""What cannot reach the head goes to the deputy. The clock starts on Monday 9 November 2026."""

from datetime import timedelta

import pytest
from sqlmodel import delete

from bot.playground.telegram.user_actions import set_blocked
from models.people.actions.questions_to_head import ask_head, reply_to_inquiry
from models.people.queries.lost_people import is_head_lost, list_lost_people
from models.people.refusals import NotForYou
from models.people.tables import (
    PAGE_NUMBERS,
    Account,
    AddressKind,
    AddressProblem,
    Device,
    Inquiry,
    NotificationAddress,
    Role,
)
from models.shared.dates import get_local_date
from tests.autopilot.calendar_helpers import count_texts
from tests.people.consents import actor, sees
from tests.people.seats_helpers import DEPUTY, gather, list_readers, press
from tests.zalo.zalo_chat_helpers import join_without_page, notified

NEWS = "Không gửi được tin cho Cụm trưởng"
WAY = "“Mời lại Cụm trưởng”"


async def block(phone, *, is_blocked=True):
    set_blocked(phone.stage.world, phone.person, is_blocked)
    await phone.stage.settle()
    await phone.stage.later(seconds=5)


@pytest.mark.in_ci
@pytest.mark.telegram
async def test_the_deputy_is_told_and_then_hears_weekly_of_what_waits(either_stage):
    stage = either_stage
    people = await gather(stage)
    stage.open_period()
    await block(people.head)

    assert list_readers(people, NEWS) == ["deputy"]
    assert WAY in people.deputy.text

    for _ in range(12):
        await stage.later(days=1, minutes=5)

    news = [text for text in people.deputy.texts if NEWS in text]
    assert len(news) == 2
    assert "Đang chờ: " in news[-1]
    assert list_readers(people, "cần được nhắc trực tiếp") == ["deputy"]

    await block(people.head, is_blocked=False)
    await stage.later(days=2)
    assert count_texts(people.deputy, NEWS) == 2


@pytest.mark.telegram
async def test_while_a_colleague_of_the_head_is_left_only_she_is_told(stage):
    people = await gather(stage)
    aide = await stage.joins("Cục Thuế", Role.OFFICER)
    await block(people.head)

    assert sees(aide, "(Cục Thuế")
    assert list_readers(people, "Không gửi được") == []


@pytest.mark.telegram
async def test_without_a_deputy_the_other_units_are_told(stage):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    await block(head)

    assert sees(member, WAY)


@pytest.mark.telegram
async def test_the_deputy_hears_of_others_who_are_lost(stage):
    people = await gather(stage)
    await block(people.head)
    await block(people.other)

    assert list_readers(people, "Bot bị chặn") == ["deputy"]


async def test_zalo_refuses_a_message_to_the_head(stage):
    head, deputy, member = await join_without_page(stage, "Cục Thuế", DEPUTY, "Kho bạc")
    head.zalo.platform.inactive.add(head.address)
    stage.open_period()
    await stage.later(days=11, hours=1)
    for _ in range(3):
        await notified(stage)

    assert [WAY in text for text in deputy.received if NEWS in text] == [True]
    assert [text for text in member.received if NEWS in text] == []


@pytest.mark.telegram
async def test_the_deputy_answers_a_question_in_the_heads_place_and_reads_no_other(stage):
    people = await gather(stage)

    async def ask(text):
        await press(people.other, "ask.head:1")
        await people.other.send(text)
        read_back = people.other.card
        await people.other.tap("Gửi câu hỏi")
        return read_back

    assert "Cụm phó" not in await ask("Đơn vị tôi xin hỏi riêng một việc")
    await block(people.head)
    assert "Cụm phó sẽ nhận" in await ask("Hội nghị họp ở đâu vậy?")

    await press(people.deputy, "ask.inquiry:1")
    assert not sees(people.deputy, "hỏi riêng")
    deputy = actor(people.deputy)
    with pytest.raises(NotForYou):
        stage.do(lambda session: reply_to_inquiry(session, deputy, 1, "Đồng ý", stage.clock()))

    await press(people.deputy, "ask.inquiry:2")
    await people.deputy.send("Ở hội trường tỉnh")
    await people.deputy.tap("Gửi trả lời")

    assert [row.reply for row in stage.rows(Inquiry)] == ["", "Ở hội trường tỉnh"]
    assert sees(people.other, "Cụm phó đã trả lời")


@pytest.mark.parametrize("unit", ["Kho bạc", DEPUTY])
async def test_a_question_waits_for_the_head_if_the_deputy_has_nobody_else(stage, unit):
    stage.by_page = "Cục Thuế"
    head, asker = await stage.head(), await stage.joins(unit)
    await head.wire.aclose()  # she signs out of her only browser
    stage.page_phones.remove(head)
    stage.do(lambda session: session.execute(delete(Device)))
    assert stage.do(lambda session: is_head_lost(session, 1, get_local_date(stage.clock())))

    await press(asker, "ask.head:1")
    await asker.send("Hội nghị họp ở đâu vậy?")
    assert "Cụm phó sẽ nhận" not in asker.card
    await asker.tap("Gửi câu hỏi")

    assert [row.text for row in stage.rows(Inquiry)] == ["Hội nghị họp ở đâu vậy?"]


WAYS = [
    # Telegram blocked, the problem of an address ("" if it works), days since a visit: lost
    (False, None, None, False),
    (True, None, None, True),
    (True, None, 13, False),
    (True, None, 15, True),
    (True, "", None, False),
    (None, None, 200, False),
    (None, None, None, True),
    (None, AddressProblem.GONE, 200, True),
    (None, AddressProblem.CLOSED, None, True),
    (None, AddressProblem.SPENT, None, False),
]


@pytest.mark.telegram
async def test_somebody_is_lost_only_if_no_way_leads_to_her(either_stage):
    stage = either_stage
    person_id = actor(await stage.head()).person_id
    now = stage.clock()

    def is_lost(session, is_blocked, problem, idle_days):
        trial = session.begin_nested()
        telegram = session.get_one(Account, stage_account.id)
        telegram.unreachable_at = now if is_blocked else None
        if is_blocked is None:
            session.delete(telegram)
        session.add(Account(person_id=person_id, channel="page", user_id=PAGE_NUMBERS))
        if problem is not None:
            way = {"kind": AddressKind.ZALO_BOT, "address": "a", "trouble": problem or None}
            session.add(NotificationAddress(person_id=person_id, **way))
        if idle_days is not None:
            at = now - timedelta(days=idle_days)
            session.add(Device(token_hash="0" * 64, user_id=PAGE_NUMBERS, made_at=at, seen_at=at))
        lost = list_lost_people(session, 1, get_local_date(now))
        trial.rollback()
        return person_id in lost

    [stage_account] = stage.rows(Account, person_id=person_id)
    found = stage.do(lambda session: [(*way, is_lost(session, *way)) for *way, _ in WAYS])
    assert found == WAYS


TASK = "Trả lời câu hỏi"


async def send_to_head(phone, *, is_remark=False):
    me = actor(phone)
    now = phone.stage.clock()
    phone.stage.do(lambda s: ask_head(s, me, 1, "Xin hỏi riêng", now, is_remark=is_remark))
    await phone.stage.later(seconds=5)


@pytest.mark.in_ci
@pytest.mark.telegram
async def test_a_question_that_she_missed_is_her_task_until_she_replies(either_stage):
    people = await gather(either_stage)
    head = people.head
    await send_to_head(people.other)
    await block(head)

    assert f"Đang chờ: {TASK}" in people.deputy.text
    assert not sees(people.deputy, "hỏi riêng")

    await block(head, is_blocked=False)
    await head.send("/start")
    await head.tap(TASK)
    await head.send("Ở hội trường tỉnh")
    await head.tap("Gửi trả lời")
    await head.send("/start")

    assert sees(people.other, "Ở hội trường tỉnh")
    assert [label for label in head.buttons if TASK in label] == []


@pytest.mark.in_ci
@pytest.mark.parametrize(("is_remark", "reminders"), [(False, 1), (True, 0)])
async def test_a_question_is_reminded_once_and_a_remark_never(stage, is_remark, reminders):
    people = await gather(stage)
    await send_to_head(people.other, is_remark=is_remark)
    for _ in range(10):
        await stage.later(days=1, hours=1)

    assert count_texts(people.head, f"Kính nhắc: {TASK}") == reminders
