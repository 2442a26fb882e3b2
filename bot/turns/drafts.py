"""Saves typed work beside the card, and restores it when its screen is opened again.

Handlers do not know of drafts: they read `turn.kept`, and check rights as usual.
"""

from dataclasses import replace
from datetime import date, timedelta

from handlers.home.draft_kinds import (
    find_draft_opened_by_button,
    identify_draft,
    is_draft_ended_by_button,
    offer_discard,
    offer_to_resume_draft,
)
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.shared.messaging_tables import Card
from models.shared.topic_versions import add_changes, make_draft_topic

KEPT_FOR = timedelta(days=60)
DRAFTS_AT_MOST = 20


class Drafts:
    """A card's drafts during one event. `turn` holds the saved one that `pressed` opens, if any."""

    def __init__(self, turn: Turn, card: Card, pressed: str) -> None:
        self._card = card
        self._pressed = pressed
        self._saved = {
            draft["key"]: draft
            for draft in card.drafts or ()
            if "key" in draft  # the others are those of `waiting_inputs.py`
            and draft["person"] == card.person_id  # the chat may have been somebody else's
            and turn.today - date.fromisoformat(draft["on"]) <= KEPT_FOR
        }
        shown = identify_draft(card.route, card.kept)
        opened = find_draft_opened_by_button(pressed)
        self._resumes = opened != shown and opened in self._saved
        self._key = opened if self._resumes else shown
        self.turn = replace(turn, kept=self._saved[opened]["kept"]) if self._resumes else turn

    def save_changes(self, screen: Screen) -> Screen:
        """Save what the event changed, or forget what it sent; return the screen to show."""
        key = identify_draft(screen.route, screen.kept)
        t = self.turn.t
        # A draft that was merely opened is not saved: it would hide a newer text later.
        changed = screen.kept != self.turn.kept and (key == self._key or not self._pressed)
        if self._key and is_draft_ended_by_button(self._key, self._pressed):
            self._saved.pop(self._key, None)
        elif key and changed:
            self._saved.pop(key, None)  # the newest stands last
            self._saved[key] = {
                "key": key,
                "kept": dict(screen.kept),
                "person": self._card.person_id,
                "on": self.turn.today.isoformat(),
            }
        others = [draft for draft in self._card.drafts or () if "key" not in draft]
        drafts = [*list(self._saved.values())[-DRAFTS_AT_MOST:], *others] or None
        if drafts != self._card.drafts:
            self._card.drafts = drafts
            if self.turn.by_page:
                add_changes(self.turn.session, [make_draft_topic(self._card.chat_id)])
        if self._resumes and key == self._key:
            return offer_discard(screen, key, t, is_intact=not changed)
        return self.add_resume_buttons(screen)

    def add_resume_buttons(self, screen: Screen) -> Screen:
        """Return the screen with buttons that open the saved drafts."""
        return offer_to_resume_draft(screen, list(self._saved), self.turn.t)
