"""A word answers a ballot that comes with the notice of its own score table, and of no other."""

import pytest
from markupsafe import Markup

from bot.turns.events import Event
from bot.turns.zalo_chat.news import News
from bot.turns.zalo_chat.notification_text import prepare_message
from bot.turns.zalo_chat.stored_prompt import Prompt
from models.people.tables import Account
from models.shared.messaging_tables import Card
from models.voting.rules.motion import MotionKind, VotingForm
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import join_without_page


@pytest.mark.parametrize("is_other_period", [False, True])
async def test_only_the_notice_of_another_table_covers_the_ballot(stage, is_other_period):
    await join_without_page(stage, "Kho bạc")
    [account] = stage.rows(Account, channel="zalo")
    period = PeriodDriver(stage)
    period.submit_all()
    period.close()
    period.open()
    sitting = SessionDriver(stage)
    motion_id = sitting.add(MotionKind.SCORE_TABLE, VotingForm.OPEN)
    sitting.open()
    ballot = f"ballot.show:{motion_id}"
    news = [
        News(Markup("Bảng điểm đã mở."), f"ranking.own:{stage.period().id + is_other_period}"),
        News(Markup("Mời biểu quyết."), ballot, ballot),
    ]

    def notify(session):
        event = Event("text", account.user_id, user_id=account.user_id, private=True)
        turn = stage.app.dispatcher.make_read_only_turn(session, event, stage.clock())
        card = session.get_one(Card, account.user_id)
        prepare_message(turn, card, news)
        return Prompt.from_stored(card.screen)

    assert stage.do(notify).is_covered is is_other_period
