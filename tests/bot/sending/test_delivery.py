"""Nothing lost, nothing doubled: duplicates, restarts, floods, blocked people, outages."""

import re
from datetime import timedelta
from itertools import pairwise

import pytest

from bot.playground.telegram.user_actions import delete_user_message
from bot.sending.cards import claim_card
from bot.sending.outbox import SENDING, take_lease
from bot.sending.outbox_sender import GROUP_PER_MINUTE, RateLimiter
from bot.system import logs
from bot.turns import inbox
from handlers.routing_tables import on
from models.people.outbox import enqueue_letters
from models.people.tables import Role
from models.scoring.tables import Entry, PeriodCode
from models.shared.messaging_tables import Card, Inbox, Letter, LetterState
from tests.kills.absence_helpers import switch_off
from tests.scoring.sheets.sheet_helpers import at_item, entries
from tests.stage import MONDAY, run_jobs


async def unserved(stage, phone, *labels):
    """Raw updates of presses that Telegram holds and the bot has not fetched."""
    for label in labels:
        await phone.tap(label, settle=False)
    return await stage.pull()


async def test_an_update_delivered_three_times_has_its_effect_once(either_stage):
    phone = await at_item(either_stage, 1)
    raws = await unserved(either_stage, phone, "95%")
    for _ in range(3):
        await either_stage.app.accept(raws)
        await either_stage.app.settle()

    assert entries(either_stage, phone)["I.1.1"].version == 1
    assert len(either_stage.rows(Inbox, update_id=raws[0]["update_id"])) == 1


@pytest.mark.parametrize("turned", [False, True])
async def test_two_quick_presses_end_on_the_screen_of_the_second(either_stage, turned):
    phone = await at_item(either_stage, 1)
    raws = await unserved(either_stage, phone, "95%", "90%")
    await either_stage.app.accept(list(reversed(raws)) if turned else raws)
    await either_stage.app.settle()

    assert entries(either_stage, phone)["I.1.1"].answer["actual"].startswith("90")


async def test_a_double_press_edits_the_card_once(either_stage):
    phone = await at_item(either_stage, 1)
    start = either_stage.world.calls.count
    for label in ("95%", "Để sau", "Phần I"):
        for _ in range(2):
            await phone.tap(label, settle=False)
        await either_stage.settle()
    edits = [
        row["error_code"]
        for row in either_stage.world.calls.list_after(start)
        if row["method"] == "editMessageText"
    ]

    assert edits == [None] * 3
    assert all(row.shown == row.wanted for row in either_stage.rows(Card))


async def test_an_update_stored_before_a_crash_is_served_after_it(either_stage):
    phone = await at_item(either_stage, 1)
    raws = await unserved(either_stage, phone, "95%")
    either_stage.do(lambda session: inbox.store_updates(session, raws, either_stage.clock()))
    await either_stage.restart()

    assert entries(either_stage, phone)["I.1.1"].version == 1
    assert "✓ I.1.1" in phone.card


async def test_a_card_that_was_not_shown_before_a_crash_is_shown_after_it(either_stage):
    phone = await at_item(either_stage, 1)
    raws = await unserved(either_stage, phone, "95%")
    app = either_stage.app
    either_stage.do(lambda session: inbox.store_updates(session, raws, either_stage.clock()))
    either_stage.do(
        lambda session: app.dispatcher.handle_next_update(
            session, phone.user_id, either_stage.clock()
        )
    )

    assert "✓ I.1.1" not in phone.card

    await either_stage.restart()
    await either_stage.later(seconds=30)

    assert "✓ I.1.1" in phone.card


async def test_done_updates_keep_no_message(stage):
    phone = await at_item(stage, 1)
    await phone.send("92,5")

    assert {row.body for row in stage.rows(Inbox) if row.done_at} == {""}


async def test_done_updates_are_forgotten_after_telegram_has(stage):
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    stage.do(lambda session: inbox.delete_old_updates(session, stage.clock() + timedelta(days=10)))

    assert not stage.rows(Inbox)


async def test_a_flood_wait_pauses_that_chat_only(stage):
    slow = await at_item(stage, 1)
    other = await at_item(stage, 1, "Kho bạc")
    stage.world.faults.order(
        {"method": "editMessageText", "times": 1, "error_code": 429, "retry_after": 30}
    )
    await slow.tap("95%")

    assert "✓ I.1.1" not in slow.card

    await other.tap("90%")

    assert "✓ I.1.1" in other.card

    for _ in range(5):
        await stage.later(seconds=8)

    assert "✓ I.1.1" in slow.card


async def test_a_server_error_is_tried_again(either_stage):
    phone = await at_item(either_stage, 1)
    either_stage.world.faults.order({"method": "editMessageText", "times": 2, "error_code": 502})
    await phone.tap("95%")
    for _ in range(6):
        await either_stage.later(seconds=8)

    assert "✓ I.1.1" in phone.card
    assert entries(either_stage, phone)["I.1.1"].version == 1


async def test_an_answer_lost_after_the_edit_does_no_harm(stage):
    phone = await at_item(stage, 1)
    stage.world.faults.order({"method": "editMessageText", "times": 1, "drop": "after"})
    before = len(phone.posts)
    await phone.tap("95%")
    for _ in range(6):
        await stage.later(seconds=8)

    assert "✓ I.1.1" in phone.card
    assert len(phone.posts) == before
    assert all(row.shown == row.wanted for row in stage.rows(Card))


async def test_a_card_that_somebody_deleted_is_sent_anew(stage):
    phone = await at_item(stage, 1)
    old = phone.card_id
    stage.world.faults.order({"method": "editMessageText", "times": 1, "error_code": 400})
    phone.chat.remove(phone.chat.posts[old], stage.world.take_next_version())
    stage.world.faults.mend()
    colleague = await at_item(stage, 1, role=Role.OFFICER)
    await colleague.tap("95%")

    assert phone.card_id != old
    assert "95" in phone.card


@pytest.mark.parametrize("for_all", [False, True])
async def test_a_person_who_has_deleted_their_card_sees_what_came_of_an_answer(stage, for_all):
    phone = await at_item(stage, 1)
    delete_user_message(stage.world, phone.person, phone.chat, phone.card_id, for_all=for_all)
    await stage.later(minutes=0 if for_all else 11)
    await phone.send("92,5")

    assert "✓ I.1.1" in phone.card


async def test_a_person_who_blocks_the_bot_is_marked_and_the_head_is_told_once(either_stage):
    head = await either_stage.head()
    phone = await at_item(either_stage, 1)
    person = either_stage.rows(Card, chat_id=phone.user_id)[0].person_id
    phone.person.blocked = True  # and Telegram's own notice of it never came
    for key in ("one", "two"):
        either_stage.do(
            lambda session, key=key: enqueue_letters(
                session,
                either_stage.clock(),
                "moved",
                key,
                [person],
                period=either_stage.period().id,
            )
        )
        await either_stage.settle()

    assert [row.state for row in either_stage.rows(Letter, kind="moved")] == [LetterState.DEAD] * 2
    assert sum("Không gửi được tin" in text for text in head.texts) == 1

    phone.person.blocked = False
    await phone.send("/start")

    assert "Chưa nộp" in phone.card


async def test_of_a_new_bot_that_nobody_has_opened_yet_the_head_gets_one_list(either_stage):
    head, phone = await either_stage.head(), await at_item(either_stage, 1)
    other = await either_stage.joins("Kho bạc")
    back = await either_stage.gets_another_bot()
    either_stage.open_period(code=PeriodCode.MID_YEAR)  # everybody is owed a letter
    await either_stage.settle()
    head, phone = back(head), back(phone)

    assert not head.texts

    await phone.send("/start")
    await head.send("/start")

    (told,) = [text for text in head.texts if "tài khoản Telegram mới" in text]
    assert other.person.first_name.partition(" leader")[0] in told
    assert "t.me/thidua_moi_bot" in told
    assert "Hải quan" not in told
    assert not any("Không gửi được tin" in text for text in head.texts)
    assert "Chưa nộp" in phone.card


async def test_a_letter_owed_twice_is_sent_once(either_stage):
    phone = await at_item(either_stage, 1)
    person = either_stage.rows(Card, chat_id=phone.user_id)[0].person_id
    period = either_stage.period().id
    before = len(phone.from_bot)

    def work(session):
        return [
            enqueue_letters(session, either_stage.clock(), "moved", "x", [person], period=period)
            for _ in range(3)
        ]

    assert either_stage.do(work) == [1, 0, 0]

    await either_stage.settle()
    await either_stage.settle()

    assert len(phone.from_bot) == before + 1


async def test_letters_survive_an_outage_of_telegram(either_stage):
    phone = await at_item(either_stage, 1)
    person = either_stage.rows(Card, chat_id=phone.user_id)[0].person_id
    either_stage.world.faults.order({"method": "sendMessage", "error_code": 503})
    either_stage.do(
        lambda session: enqueue_letters(
            session, either_stage.clock(), "moved", "y", [person], period=either_stage.period().id
        )
    )
    await either_stage.app.letter_sender.send_due()
    either_stage.world.faults.mend()
    for _ in range(4):
        await either_stage.later(seconds=10)
        await either_stage.app.letter_sender.send_due()

    assert sum("đổi hạn nộp" in text.lower() or "Hạn nộp mới" in text for text in phone.texts) == 1


async def test_one_process_at_a_time_carries_letters(either_stage):
    now = either_stage.clock()

    def lease(holder, at=now):
        return either_stage.do(lambda session: take_lease(session, SENDING, holder, at))

    assert lease("one")
    assert not lease("two")
    assert lease("one", now + timedelta(seconds=10))
    assert not lease("two", now + timedelta(seconds=20))
    assert lease("two", now + timedelta(seconds=60))


async def test_a_lease_from_before_the_clock_stepped_back_does_not_last(stage):
    now = stage.clock()
    stage.do(lambda session: take_lease(session, SENDING, "one", now + timedelta(hours=1)))

    assert stage.do(lambda session: take_lease(session, SENDING, "two", now))


@pytest.mark.parametrize(("seconds", "warnings"), [(100, 0), (180, 1)])
async def test_only_an_outage_brings_a_warning_and_no_redraw_erases_it(stage, seconds, warnings):
    phone = await at_item(stage, 1)
    await switch_off(stage, timedelta(seconds=seconds))
    stage.app.upkeep.force_daily_redraw()
    await run_jobs(stage.app)

    assert sum("bị gián đoạn từ 08:30 đến 08:3" in text for text in phone.texts) == warnings


async def test_a_new_day_changes_the_days_left_on_the_cards(stage):
    phone = await at_item(stage, 1)
    await phone.tap("Phần I")
    await phone.tap("Toàn bảng")

    assert "còn 14 ngày" in phone.card

    await stage.later(days=1)

    assert "còn 13 ngày" in phone.card


async def test_a_card_that_says_the_same_all_week_is_drawn_once_a_week(stage, monkeypatch):
    phone = await at_item(stage, 1)
    await phone.tap_data("help.show")
    drawn, show = [], on.ROUTES["help.show"]
    monkeypatch.setitem(on.ROUTES, "help.show", lambda turn: drawn.append(1) or show(turn))

    upkeep, days = stage.app.upkeep, []
    for _ in range(9):
        stage.clock.advance(timedelta(days=1))
        await upkeep.start_new_day()
        await upkeep.wait_until_idle()
        days.append(len(drawn))
        drawn.clear()

    assert days == [3, 0, 0, 0, 0, 0, 0, 3, 0], "for that day, and for two to come"


async def test_a_bug_of_ours_is_named_by_a_reference_and_holds_nobody_up(stage, monkeypatch):
    phone = await at_item(stage, 1)

    def broken(turn):
        raise ZeroDivisionError("92,5 is somebody's answer")

    monkeypatch.setitem(on.ROUTES, "help.show", broken)
    await phone.tap_data("help.show")

    assert "mã" in phone.card
    assert [row.error for row in stage.rows(Inbox) if row.error]

    await phone.send("/start")

    assert "Chưa nộp" in phone.card


async def test_a_bug_is_logged_without_what_was_typed(stage, caplog, monkeypatch):
    def broken(turn):
        raise ZeroDivisionError(turn.text)

    monkeypatch.setitem(on.ANSWERS, "sheet.typed", broken)
    logs.set_up("DEBUG")
    phone = await at_item(stage, 1)
    await phone.tap("95%")
    await phone.send("bí mật của đơn vị")

    assert "route=sheet.set" in caplog.text
    assert "error=ZeroDivisionError" in caplog.text
    assert "bí mật" not in caplog.text
    assert ":95" not in re.sub(r"\.py:\d+", "", caplog.text)  # a line may have that number too
    assert stage.bot.token not in caplog.text


def test_the_pace_keeps_all_three_limits():
    pace, now, sent = RateLimiter(), 0.0, {}
    for number in range(400):
        chat = -1 if number % 4 == 0 else number % 7 + 1
        now = max(pace.get_chat_ready_time(chat, now), pace.get_overall_ready_time(now))
        pace.record_send(chat, now)
        sent.setdefault(chat, []).append(now)
    moments = sorted(moment for moments in sent.values() for moment in moments)

    group = sent[-1]

    assert all(b - a >= 0.999 for moments in sent.values() for a, b in pairwise(moments))
    assert all(b - a >= 60 for a, b in zip(group, group[GROUP_PER_MINUTE:], strict=False))
    assert all(moments[index + 30] - moments[index] >= 0.999 for index in range(len(moments) - 30))
    assert all(moments[index + 80] - moments[index] >= 2.999 for index in range(len(moments) - 80))


@pytest.mark.parametrize("count", [2, 5])
async def test_different_people_are_served_side_by_side(either_stage, count):
    phones = [
        await at_item(either_stage, 1, unit)
        for unit in ("Cục Hải quan", "Kho bạc", "Cục Thống kê", "Ngân hàng", "Cục Quản lý")[:count]
    ]
    for phone in phones:
        await phone.tap("95%", settle=False)
    await either_stage.settle()

    assert len(either_stage.rows(Entry)) == count
    assert either_stage.moment == MONDAY


async def test_a_process_whose_clock_is_a_little_behind_takes_no_lease_or_card(stage):
    now, card = stage.clock(), Card(chat_id=1)
    assert stage.do(lambda session: take_lease(session, "job", "one", now))
    assert claim_card(card, now, "one")

    behind = now - timedelta(seconds=2)
    assert not stage.do(lambda session: take_lease(session, "job", "two", behind))
    assert not claim_card(card, behind, "two")
    assert claim_card(card, now - timedelta(hours=1), "two")
