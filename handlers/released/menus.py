"""What the menus offered to scripts, and no longer use themselves."""

from dataclasses import dataclass, make_dataclass
from typing import Any

from handlers.home.menu_view import render_meetings_menu
from handlers.i18n import Translator
from handlers.screen import Screen
from models.people.access import Seat

_KINDS = ("sheets", "tables", "sessions", "meetings", "reports", "dossiers", "agreements", "drafts")
Papers = make_dataclass(
    "Papers", [*((kind, tuple, ()) for kind in _KINDS), ("planned", bool, False)], frozen=True
)


@dataclass(frozen=True)
class Ways:
    """`MenuFacts` with its former fields."""

    seat: Seat
    year: int
    features: Any
    page: int
    board: Any = None
    sheet_id: int | None = None
    crossing: Any = None
    told: Any = None
    unread: int = 0
    several: bool = False
    has_dossier = True
    has_mid_year_review = False
    by_page = False

    @property
    def cluster_id(self) -> int:
        """The id of the seat's cluster."""
        return self.seat.cluster_id


def render_papers_menu(ways: Any, found: object, t: Translator) -> Screen:  # noqa: ARG001
    """Draw the menu whose screens hand out the papers."""
    return render_meetings_menu(ways, t)
