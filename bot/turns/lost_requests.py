"""Refuses whatever stems from a time that a restore has lost.

Its ids and questions may belong to other things by now, so a button that was drawn in that time, or
a message that was written in it, must do nothing.
"""

from sqlmodel import Session

from bot.turns.events import Event
from handlers.route import get_route_name
from handlers.routing_tables import ROUTES
from models.people.refusals import LostByRestore
from models.shared.restores import list_restores


class LostTimes:
    """The times that restores have lost. They are read once: no program runs during a restore."""

    def __init__(self) -> None:
        self._spans: list[range] | None = None

    def check_event(self, session: Session, event: Event) -> None:
        """Raise LostByRestore if an event stems from a lost time and could change something."""
        second = event.drawn_at or event.sent_at // 1000
        is_lost = any(second in span for span in self._load_spans(session))
        if is_lost and not _is_harmless(event):
            raise LostByRestore

    def _load_spans(self, session: Session) -> list[range]:
        """Return the lost times in whole seconds since the epoch, as Telegram gives them."""
        if self._spans is None:
            self._spans = [
                range(int(restore.lost_from.timestamp()), int(restore.at.timestamp()))
                for restore in list_restores(session)
            ]
        return self._spans


def _is_harmless(event: Event) -> bool:
    """Say whether an event only asks for a screen, or answers none."""
    if event.kind == "tap":
        return get_route_name(event.text) in ROUTES
    return event.from_group or event.kind not in ("text", "filled", "file")
