"""Letters: one that cannot be worded or delivered holds up no other."""

import asyncio
from datetime import timedelta

from sqlalchemy import update
from sqlmodel import col

from bot.sending import outbox
from bot.sending.outbox_sender import GIVE_UP_AFTER, LONGEST_BATCH
from bot.turns import inbox
from handlers.routing_tables import on
from models.people import access
from models.people.actions.mandates import end_mandate
from models.scoring.tables import Sheet, SheetState
from models.shared.messaging_tables import Letter, LetterState
from tests.bot.sending.letters_helpers import owe_all, person_of
from tests.people.consents import accept, do_with_consent
from tests.scoring.sheets.sheet_helpers import at_item, open_overview, sheet_of


async def test_a_letter_that_is_no_longer_its_readers_business_is_dropped(either_stage):
    head = await either_stage.head()
    phone = await at_item(either_stage, 1)
    other = either_stage.code_for("Kho bạc", cluster="khoi-so-nganh-tong-hop")
    await phone.send(f"/start {other}")
    await accept(phone)
    person, boss = person_of(either_stage, phone), person_of(either_stage, head)

    def leave(session):
        today = either_stage.clock().date()
        me = access.load_person_as_actor(session, boss, today)
        mine = access.load_person_as_actor(session, person, today)
        end_mandate(session, me, mine.seats[0].mandate_id, either_stage.clock(), today)

    do_with_consent(either_stage, leave)
    owe_all(either_stage, [person, boss], "first")
    await either_stage.settle()
    states = {row.person_id: row.state for row in either_stage.rows(Letter, kind="moved")}

    assert states == {person: LetterState.DROPPED, boss: LetterState.SENT}


async def test_a_letter_with_a_bug_is_put_aside_and_the_others_go(stage, monkeypatch):
    phone = await at_item(stage, 1)
    person = person_of(stage, phone)
    monkeypatch.setitem(on.LETTERS, "withdrawn", lambda _turn, params: params["no such key"])
    owe_all(stage, [person], "broken", kind="withdrawn", sheet=1)
    owe_all(stage, [person], "sound")
    await stage.settle()
    states = {row.key: row.state for row in stage.rows(Letter)}

    assert states[f"withdrawn:broken:{person}"] is LetterState.DEAD
    assert states[f"moved:sound:{person}"] is LetterState.SENT


async def test_a_chat_that_must_wait_long_holds_up_nobody(stage):
    slow, quick = await at_item(stage, 1), await at_item(stage, 1, "Kho bạc")
    owe_all(stage, [person_of(stage, slow)], "one")
    stage.world.faults.order(
        {"method": "sendMessage", "times": 1, "error_code": 429, "retry_after": 600}
    )
    await stage.app.letter_sender.send_due()
    owe_all(stage, [person_of(stage, slow)], "two")
    owe_all(stage, [person_of(stage, quick)], "three")
    loop = asyncio.get_running_loop()
    began = loop.time()
    await stage.settle()

    assert loop.time() - began < LONGEST_BATCH
    assert "Hạn nộp mới" in quick.text
    assert {row.state for row in stage.rows(Letter, kind="moved")} == {
        LetterState.SENT,
        LetterState.WAITING,
    }


async def test_a_submission_received_in_time_is_not_late_when_served_later(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await phone.send("/start")
    await open_overview(phone)
    await phone.tap("Kiểm tra và nộp")
    due = stage.period().due_at
    stage.clock.set(due - timedelta(seconds=2))
    await phone.tap("Vẫn nộp", settle=False)
    raws = await stage.pull()
    stage.do(lambda session: inbox.store_updates(session, raws, stage.clock()))
    stage.clock.advance(timedelta(hours=3))
    await stage.restart()
    sheet = stage.rows(Sheet, id=sheet_of(phone))[0]

    assert (sheet.state, sheet.late_days) == (SheetState.SUBMITTED, 0)


async def test_a_code_gives_one_seat_and_nothing_else(stage):
    phone = await at_item(stage, 1)
    other = "khoi-so-nganh-tong-hop"
    await phone.send(f"/start {stage.code_for('Kho bạc', cluster=other)}")
    await accept(phone)
    taker = stage.stranger("Người khác")
    await taker.send(f"/start {stage.code_for('Kho bạc', cluster=other)}")
    await taker.tap("Đúng")

    assert "Khối thi đua" in taker.card
    assert person_of(stage, taker) != person_of(stage, phone)

    await taker.tap_data(f"sheet.show:{sheet_of(phone)}")

    assert "của đơn vị khác" in taker.card


async def test_a_letter_is_given_up_for_a_fault_of_its_own_but_not_for_an_outage(stage):
    phone = await at_item(stage, 1)
    person = person_of(stage, phone)
    await stage.restart()  # this process has not been answered yet

    async def tried(key):
        owe_all(stage, [person], key)
        tired = update(Letter).where(col(Letter.state) == LetterState.WAITING)
        stage.do(lambda session: session.execute(tired.values(attempts=GIVE_UP_AFTER)))
        stage.world.faults.order({"method": "sendMessage", "times": 1, "error_code": 502})
        await stage.app.letter_sender.send_due()
        return stage.rows(Letter, key=f"moved:{key}:{person}")[0].state

    assert await tried("outage") is LetterState.WAITING

    await stage.later(minutes=6)

    assert not stage.rows(Letter, state=LetterState.WAITING)
    assert await tried("own fault") is LetterState.DEAD


def test_letters_end_after_two_years_but_for_what_waits_or_is_looked_up(flat):
    now = flat.clock()

    def letter(key, days, kind="remind", state=LetterState.SENT):
        made = now - timedelta(days=days)
        return Letter(key=key, kind=kind, state=state, made_at=made, not_before=made)

    def work(session):
        session.add_all(
            [
                letter("old", 900),
                letter("last year's", 400),
                letter("owed", 900, state=LetterState.WAITING),
                letter("announced", 900, kind="announcement"),
            ]
        )
        session.flush()
        outbox.delete_old_letters(session, now)

    flat.do(work)

    assert {letter.key for letter in flat.rows(Letter)} == {"last year's", "owed", "announced"}
