"""In Zalo too, the head can extend a deadline that fell into an absence."""

from datetime import timedelta

from models.people.tables import Account
from models.reminders.actions.absence import tell_of_absence
from tests.zalo.zalo_chat_helpers import notified, start


async def test_the_later_deadline_is_offered_and_holds_only_once_she_takes_it(stage):
    head = await (await start(stage)).join("Cục Thuế")
    period_id = stage.open_period(days=1)
    missed = stage.period().due_at
    await stage.later(days=2)
    await notified(stage)

    def tell(session):
        since = missed - timedelta(hours=1)
        tell_of_absence(
            session, since, stage.clock(), "x", [reader], period=period_id, due=missed.isoformat()
        )

    reader = stage.rows(Account)[0].person_id
    stage.do(tell)
    await notified(stage)

    assert "Có thể gia hạn đến" in head.received[-1]
    assert stage.period().due_at == missed

    await head.choose("Gia hạn nộp")

    assert stage.period().due_at > stage.clock()
