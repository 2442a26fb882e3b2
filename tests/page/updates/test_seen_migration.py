"""An upgrade does not make old messages new again."""

from datetime import timedelta

from alembic import command

from bot.database import make_alembic_config
from models.shared.messaging_tables import Card, PageLetter


async def test_only_the_letters_after_her_last_act_stay_new(either_stage):
    last_act = either_stage.clock()
    before, after = (last_act + timedelta(minutes=minutes) for minutes in (-1, 1))
    rows = [
        Card(chat_id=1, used_at=last_act),
        PageLetter(chat_id=1, letter_id=1, made_at=before),
        PageLetter(chat_id=1, letter_id=2, made_at=after),
        PageLetter(chat_id=2, letter_id=3, made_at=before),
    ]
    either_stage.do(lambda session: session.add_all(rows))

    command.downgrade(make_alembic_config(either_stage.url), "0094")
    command.upgrade(make_alembic_config(either_stage.url), "head")

    assert [letter.seen_at for letter in either_stage.rows(PageLetter)] == [before, None, None]
