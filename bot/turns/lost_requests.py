"""Refuses whatever stems from a time that a restore has lost.

Its ids and questions may belong to other things by now, so a button or a form that was drawn in
that time, or a message that was written in it, must do nothing.
"""

from operator import attrgetter

from sqlmodel import Session

from bot.database import Database
from bot.sending.screen_json import restore_buttons
from bot.turns.events import Event
from handlers.routing_tables import on
from handlers.toolkit.route import get_route_name
from models.people.refusals import LostByRestore, QuestionFromBackup
from models.people.tables import identify_channel
from models.shared.messaging_tables import Card
from models.shared.restores import list_restores


class LostTimes:
    """The times that restores have lost. They are read once: no program runs during a restore."""

    def __init__(self) -> None:
        self._spans: list[range] | None = None

    def includes(self, session: Session, second: int) -> bool:
        """Say whether a second since the epoch lies in a lost time."""
        return any(second in span for span in self._load_spans(session))

    def check_event(self, session: Session, event: Event) -> None:
        """Raise LostByRestore if an event stems from a lost time, unless it is harmless."""
        second = event.drawn_at or event.sent_at // 1000
        if self.includes(session, second) and not _is_harmless(event):
            raise LostByRestore

    def check_reply(self, session: Session, event: Event, card: Card) -> None:
        """Raise QuestionFromBackup for a message that would answer a card from the backup.

        Its writer may be looking at another question, which was put in the lost time.
        """
        is_in_chat = not (event.update_id or event.from_group)
        is_message = is_in_chat and event.kind in ("text", "file")
        if not (is_message and _has_question(card)):
            return

        # Zalo's notifications put questions too, and a message's id there is its time.
        is_in_zalo = identify_channel(card.chat_id) == "zalo"
        if not is_in_zalo or self._precedes_restore(session, (card.message_id or 0) / 1000):
            raise QuestionFromBackup

    def is_from_backup(self, session: Session, card: Card) -> bool:
        """Say whether a card's person has last used it before a restore."""
        used_at = card.used_at
        return used_at is not None and self._precedes_restore(session, used_at.timestamp())

    async def find_last(self, database: Database) -> range:
        """Return the seconds that the last restore has lost; none if there has been no restore."""
        spans = await database.run(self._load_spans) if self._spans is None else self._spans
        return max(spans, key=attrgetter("stop"), default=range(0))

    def _precedes_restore(self, session: Session, second: float) -> bool:
        return any(second < span.stop for span in self._load_spans(session))

    def _load_spans(self, session: Session) -> list[range]:
        """Return the lost times in whole seconds since the epoch, as Telegram gives them."""
        if self._spans is None:
            self._spans = [
                range(int(restore.lost_from.timestamp()), int(restore.at.timestamp()))
                for restore in list_restores(session)
            ]
        return self._spans


def _is_harmless(event: Event) -> bool:
    """Say whether an event only asks for a screen that takes no id, or answers none."""
    if event.kind == "tap":
        return event.text in on.ROUTES
    return event.from_group or event.kind not in ("text", "filled", "file")


def _has_question(card: Card) -> bool:
    """Say whether a card takes a text or a file, or offers an act that words could confirm."""
    routes = (get_route_name(button.to) for button in restore_buttons(card.screen) if button.to)
    return bool(card.asks or card.takes) or any(route not in on.ROUTES for route in routes)
