"""Run a function on a person's turn, without a chat."""

from bot.page.read_only_requests import roll_back_afterwards
from bot.turns.events import Event


def with_turn(stage, phone, work):
    def run(session):
        event = Event("text", phone.user_id, private=True, user_id=phone.user_id)
        with roll_back_afterwards(session):
            return work(stage.app.dispatcher.make_read_only_turn(session, event, stage.clock()))

    return stage.do(run)
