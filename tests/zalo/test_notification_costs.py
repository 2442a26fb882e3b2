"""A notification in Zalo words its letters once, when it is sent."""

from datetime import timedelta
from functools import partial

from bot.zalo.quota import pause_sending
from handlers.toolkit.on import LETTERS
from models.people.actions.mandates import create_invitation
from models.people.queries.members import list_representatives
from models.people.tables import Role
from models.shared.messaging_tables import NOT_NOTIFIED, Letter, PendingNotification
from tests.scoring.way import PeriodDriver
from tests.zalo.zalo_chat_helpers import notified, start


def count_wordings(monkeypatch, kind):
    """Return a list that grows whenever a notification words a letter of this kind."""
    wordings = []
    write = LETTERS[kind]

    def note_wording(turn, params):
        if params.get("is_sent"):
            wordings.append(params)
        return write(turn, params)

    monkeypatch.setitem(LETTERS, kind, note_wording)
    return wordings


async def test_a_letter_is_worded_once_for_its_notification(stage, monkeypatch):
    chat = await (await start(stage)).join("Kho bạc")
    wordings = count_wordings(monkeypatch, "opened")
    stage.open_period()
    await notified(stage)

    assert "CHẤM" in chat.last
    assert len(wordings) == 1


async def test_an_outdated_letter_does_not_wait_for_the_end_of_a_pause(stage):
    chat = await (await start(stage)).join("Kho bạc")
    received = len(chat.received)
    stage.open_period()
    await stage.settle()
    [pending] = stage.rows(PendingNotification)
    [letter_id] = pending.letters

    stage.clock.advance(timedelta(days=30))
    stage.do(partial(pause_sending, kind=chat.zalo.kind, now=stage.clock(), seconds=600))
    await stage.app.notification_sender.send_due()

    assert stage.rows(PendingNotification)[0].letters == []
    assert stage.rows(Letter, id=letter_id)[0].error != NOT_NOTIFIED
    assert len(chat.received) == received


async def test_the_news_of_many_joinings_is_not_worded_for_each(stage, monkeypatch):
    zalo = await start(stage)
    head = await zalo.join("Cục Thuế")
    way = PeriodDriver(stage)
    await notified(stage)
    wordings = count_wordings(monkeypatch, "joined")

    def invite_leaders(session):
        me, now = way.head(session), stage.clock()
        return [
            create_invitation(session, me, person.mandate_id, now, stage.rng)
            for person in list_representatives(session, me.seat.cluster_id, now.date())
            if person.role is Role.LEADER and person.person_id != me.person_id
        ]

    for number, code in enumerate(stage.do(invite_leaders)[:5]):
        await zalo.accept_invitation(code, f"leader-{number}")
    await notified(stage)
    await stage.later(hours=4)
    await notified(stage)

    assert sum("5 người đã tham gia" in text for text in head.received) == 1
    assert len(wordings) == 2
