"""What a redraw may change on a screen that somebody holds.

Every screen follows its reader's clusters. Most changes there do not concern the reader, so a
dialog (a question, a form, a confirmation or a receipt) takes only new wording from them. It is
replaced when its own topic changes, or when its answer is refused.
"""

from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.intents.conversation_keys import ASIDE, CONVERSATION_KEYS
from handlers.routing_tables import on
from handlers.toolkit.route import get_route_name, is_ballot_route, is_home
from handlers.toolkit.screen import Button, Screen
from handlers.voting.conference.chair_routes import is_chair_route
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Card
from models.shared.stored_screen import StoredButton, StoredScreen, is_encrypted
from models.shared.topic_names import (
    make_ballot_topic,
    make_cluster_topic,
    make_group_topic,
    make_person_topic,
    read_topic_id,
)


def is_dialog(screen: Screen) -> bool:
    """Say whether a screen awaits an answer or gives one, and does not ask to follow everything."""
    is_chairs = is_chair_route(screen.route) and read_topic_id(screen.topic, make_group_topic)
    if is_chairs or read_topic_id(screen.topic, make_cluster_topic):
        return False
    if read_topic_id(screen.topic, make_person_topic):  # home without a seat, which may come back
        return False
    layout = screen.layout
    if layout is None or layout.question or layout.kind != "card":
        return True
    holds_input = bool(screen.kept.keys() - {*on.WAYS_BACK, ASIDE})
    # Home itself has its cluster's topic, so here another screen has borrowed its route.
    has_no_address = not screen.route or is_home(screen.route)
    return (
        screen.is_dialog or holds_input or has_no_address or bool(screen.asks or screen.page.fills)
    )


def is_reply(stored: StoredScreen) -> bool:
    """Say whether a screen is only the reply to a text. That stays as it was written."""
    return "notice" in stored and stored.get("text") == stored["notice"]


def follows_cluster(route: str, topic: str, stored: StoredScreen) -> bool:
    """Say whether a screen is drawn again when its cluster changes.

    A ballot follows only its vote. A reply to a text, and a screen that speaks of one browser,
    cannot be drawn again without their request.
    """
    if is_encrypted(stored) or (is_ballot_route(route) and read_topic_id(topic, make_ballot_topic)):
        return False
    return bool(route) and not is_reply(stored) and not stored.get("per_device")


def merge_redrawn_screen(
    card: Card, fresh: Screen, now: datetime, *, has_own_change: bool
) -> Screen | None:
    """Return what takes the place of a card's screen; None if that must stay as it is.

    `has_own_change` says that the card's topic or person has changed, and not only its cluster.
    """
    if is_reply(card.screen):
        return None
    is_of_today = card.drawn_at is not None and get_local_date(card.drawn_at) == get_local_date(now)
    if is_of_today and _is_same_step(card, fresh):
        fresh = _carry_notice(card, fresh)
    if not card.screen.get("dialog") or has_own_change:
        return fresh
    return fresh if _takes_same_answers(card, fresh) or _frees_draft(card, fresh) else None


def _frees_draft(card: Card, fresh: Screen) -> bool:
    """Say whether a draft that could only be left, as after a deadline, is in the new drawing."""
    is_blocked = all(button.get("role") == "back" for button in _list_buttons(card.screen))
    is_same = (fresh.route, fresh.kept) == (card.route, card.kept)
    return bool(card.kept) and is_blocked and is_same and card.asks in ("", fresh.asks)


def _is_same_step(card: Card, fresh: Screen) -> bool:
    """Say whether a notice still fits: “submitted” must not stand above a returned sheet."""
    if fresh.secret_version or not follows_cluster(card.route, card.topic, card.screen):
        return False
    before = {
        get_route_name(button.get("to", ""))
        for button in _list_buttons(card.screen)
        if button.get("style") == "primary"
    }
    after = {
        get_route_name(button.to)
        for row in fresh.rows
        for button in row
        if button.style == "primary"
    }
    return (card.route, card.asks, before) == (fresh.route, fresh.asks, after)


def _carry_notice(card: Card, fresh: Screen) -> Screen:
    """Add what the last turn put on the screen: its notice, with its buttons and typed text."""
    stored = card.screen
    fresh = fresh.with_chat(under_finger=stored.get("under_finger", ""))
    notice = stored.get("notice", "").removesuffix(stored.get("drawn_notice", fresh.notice)).strip()
    if not notice:
        return fresh
    rows = list(fresh.rows)
    drawn = {button.to for row in rows for button in row if button.role == "notice"}
    for position, row in enumerate(() if "drawn_notice" in stored else stored["rows"]):
        if row and row[0].get("role") == "notice" and row[0].get("to") not in drawn:
            rows.insert(position, tuple(map(_restore_notice_button, row)))
    typed = {key: value for key, value in card.kept.items() if key in CONVERSATION_KEYS}
    fresh = replace(fresh, rows=tuple(rows), kept={**typed, **fresh.kept})
    return fresh.with_notice(Markup(notice))  # noqa: S704 - stored as HTML


def _restore_notice_button(stored: StoredButton) -> Button:
    return Button(
        stored["label"],
        stored.get("to", ""),
        stored.get("url", ""),
        stored.get("style", ""),
        role="notice",
        full_label=stored.get("full_label", ""),
    )


def _takes_same_answers(card: Card, fresh: Screen) -> bool:
    """Say whether every press, text and file would do the same on the new drawing."""
    before = [button.get("to", "") for button in _list_buttons(card.screen)]
    after = [button.to for row in fresh.rows for button in row]
    inputs = (fresh.route, fresh.asks, fresh.takes, fresh.kept)
    return before == after and inputs == (card.route, card.asks, card.takes, card.kept)


def _list_buttons(stored: StoredScreen) -> list[StoredButton]:
    return [button for row in stored.get("rows", ()) for button in row]
