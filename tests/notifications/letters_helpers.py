"""Plays scenarios on the handlers alone, and words their letters for each channel."""

import re
import shutil
from dataclasses import replace

from bot.database import Database
from bot.key_places.ballot_key_store import KeyStore
from bot.notifications.queue import make_reader_turn
from bot.sending.channel import NothingToSend
from bot.storage.database_session import WorkSession
from bot.turns.zalo_chat.news import collect_news
from bot.turns.zalo_chat.notification_text import prepare_message
from models.shared.messaging_tables import Card
from tests.authorization.cast import ACCOUNTS, seat_everybody
from tests.authorization.play import Outcome, Play
from tests.databases import share_statements
from tests.page.crawl.zalo import CHAT, move_to_zalo

DAY = re.compile(r"\b\d\d/\d\d\b")


def make_template(folder):
    database = Database(f"sqlite:///{folder / 'cast.db'}", durable=False)
    database.upgrade()
    database.do(seat_everybody)
    database.close()
    return folder / "cast.db"


class QuickPlay(Play):
    """Takes each step as its own player only."""

    def __init__(self, template, folder):
        folder.mkdir()
        database = Database(f"sqlite:///{shutil.copy(template, folder)}", durable=False)
        share_statements(database.engine)
        super().__init__(database, KeyStore(folder / "keys"))
        self._checking = False

    def _send(self, role, handler, request, *, commit=False):
        with WorkSession(self.database.engine, expire_on_commit=False) as session:
            screen = handler(self._make_turn(session, ACCOUNTS[role], **request))
            self.inspect(session)
            if commit:
                session.commit()
        return Outcome(screen)

    def inspect(self, session):
        """Look at what a step has written, before its commit."""

    def make_reader_turn(self, session, person_id):
        return make_reader_turn(replace(self._make_turn(session, 0), user_id=0), person_id)


def write_for_zalo(turn, letters):
    """Return the message to somebody who works in Zalo; empty if none is sent."""
    turn = move_to_zalo(turn)
    try:
        news = collect_news(turn, letters)
        return prepare_message(turn, Card(chat_id=CHAT), news).text
    except NothingToSend:
        return ""
