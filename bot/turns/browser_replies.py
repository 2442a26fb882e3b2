"""Stores the reply to a browser's request in the turn's transaction, for any process to show."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Row, bindparam, delete, update
from sqlmodel import Session, col

from bot.network.browser_key import BrowserKey, encrypt_for
from bot.turns.events import Event
from bot.turns.inbox import KEEP_DONE
from handlers.home.typed_codes import is_meant_as_code
from handlers.routing_tables import on
from handlers.toolkit.route import get_route_name, is_ballot_route
from handlers.toolkit.screen import Screen, to_plain_text
from models.shared.messaging_tables import Card, Inbox, PageReply
from models.shared.tables import build_insert, execute_write, fetch_prepared, select_columns
from models.shared.topic_versions import add_changes, make_chat_topic

RECENT = 24
"""How many of a browser's replies its tabs search; more than the parts of any one form."""
HISTORY = 150
"""How many are read for the chat, including those to presses that only led somewhere."""
BUBBLE_LIMIT = 500

_NEW = build_insert(PageReply)
_ALL = select_columns(*_NEW.table.columns)
_ONE = _ALL.where(col(PageReply.update_id) == bindparam("update_id"))
_RECENT = (
    _ALL.where(col(PageReply.chat_id) == bindparam("chat"))
    .where(col(PageReply.device) == bindparam("device"))
    .order_by(col(PageReply.id).desc())
    .limit(bindparam("limit"))
)


@dataclass(frozen=True, slots=True, repr=False)
class Echo:
    """What a reply shows beside its screen: the person's bubble, and text for the composer."""

    said: str = ""
    unused_text: str = ""
    loud: bool = False


def describe_answer(event: Event, card: Card) -> str:
    """Return the person's answer in words; none for navigation, ballots, codes and PINs."""
    if not event.reply_key or is_ballot_route(card.route):
        return ""
    if event.file:
        return to_plain_text(f"📎 {event.file.name}\n{event.file.caption}".strip(), BUBBLE_LIMIT)
    if event.kind == "text":
        may_be_pin = not card.asks and event.text.replace(" ", "").isdecimal()
        has_code = any(map(is_meant_as_code, (event.text, *event.text.split())))
        return "" if may_be_pin or has_code else to_plain_text(event.text, BUBBLE_LIMIT)
    if event.kind == "filled":
        return _describe_amounts(event, card)
    name = get_route_name(event.text)
    if name not in on.ACTS:
        return ""
    amends = on.get_traits(name).amends
    answers = (
        button
        for row in card.screen.get("rows", ())
        for button in row
        if amends or button.get("role") == "choice" or button.get("style") == "primary"
    )
    return next((answer["label"] for answer in answers if answer.get("to") == event.text), "")


def _describe_amounts(event: Event, card: Card) -> str:
    """Name the figures in a card's fields. Other forms are too long for a bubble."""
    amounts = (
        f"{field['title']}: {value}"
        for field in card.screen.get("fields", ())
        if field.get("kind") == "amount" and (value := event.filled.get(field["key"], "").strip())
    )
    return to_plain_text(" · ".join(amounts), BUBBLE_LIMIT)


def record_reply(session: Session, event: Event, screen: Screen, now: datetime, echo: Echo) -> None:
    """Store the outcome of a page's event; all words are encrypted for its browser."""
    # Even the number of steps on a ballot could reveal the choice. Reading its document is no step.
    if screen.secret_version and not screen.files:
        return
    # Until a newcomer is seated, a PIN that he chose would be that of the browser's owner.
    accepts = event.kind == "tap" and on.accepts_invitation(event.text)
    content: dict[str, Any] = {
        "toast": screen.chat.toast,
        "typed": echo.unused_text,
        "loud": echo.loud and bool(screen.chat.toast),
        "secrets": screen.secrets,
        "joined": accepts and screen.notice_tone.confirms,
        "download": bool(screen.files) and _asks_for_files(event),
    }
    # Handlers that take a part of what was typed do not raise: they warn on top of the screen.
    if screen.warns:
        typed = event.text if event.kind == "text" else event.file and event.file.caption
        content |= {"typed": typed, "filled": event.filled, "file": event.file and event.file.name}
    elif echo.said:
        # Of a press the chat keeps only what came of it.
        said = "" if event.kind == "tap" else echo.said
        content |= {"said": said, "notice": to_plain_text(screen.notice, BUBBLE_LIMIT)}
    content = {key: value for key, value in content.items() if value}
    execute_write(
        session,
        _NEW,
        update_id=event.update_id,
        chat_id=event.chat_id,
        device=event.device,
        kind=event.kind,
        origin=event.seen,
        route=screen.route,
        refused=screen.warns,
        sealed=encrypt_for(event.reply_key, content),
        files=None if screen.files else [],
        made_at=now,
    )


def _asks_for_files(event: Event) -> bool:
    """Tell a request for files from an act that only brings some along."""
    if event.kind == "tap":
        return on.get_traits(event.text).needs is not None
    return event.kind == "text"


def attach_files(
    session: Session, update_id: int, chat_id: int, files: list[dict[str, Any]]
) -> None:
    """Complete a reply with the files that were made after its turn."""
    session.execute(
        update(PageReply).where(col(PageReply.update_id) == update_id).values(files=files)
    )
    add_changes(session, [make_chat_topic(chat_id)])


def list_replies(
    session: Session, chat_id: int, device: str, limit: int = HISTORY
) -> Sequence[Row[Any]]:
    """Return a browser's recent replies, newest first."""
    return fetch_prepared(session, _RECENT, chat=chat_id, device=device, limit=limit)


def reseal_replies(
    session: Session, chat_id: int, device: str, old: BrowserKey, new: BrowserKey
) -> None:
    """Encrypt a browser's replies for the key of its new token."""
    for reply in list_replies(session, chat_id, device):
        if content := old.decrypt(reply.sealed):
            sealed = encrypt_for(new.public, content)
            session.execute(update(PageReply).filter_by(id=reply.id).values(sealed=sealed))


def find_reply(session: Session, update_id: int) -> Row[Any] | None:
    """Return the reply to an update; None before its turn, and for a step on a secret ballot."""
    return next(iter(fetch_prepared(session, _ONE, update_id=update_id)), None)


def is_served(session: Session, update_id: int) -> bool:
    """Say whether an update's turn has been committed."""
    row = session.get(Inbox, update_id)
    return row is None or row.done_at is not None


def is_complete(session: Session, update_id: int) -> bool:
    """Say whether an update has been served, and the files that it asked for are ready."""
    if not is_served(session, update_id):
        return False
    reply = find_reply(session, update_id)
    return reply is None or reply.files is not None


def delete_old_replies(session: Session, now: datetime) -> None:
    """Delete the replies to requests that the inbox no longer recognises."""
    session.execute(delete(PageReply).where(col(PageReply.made_at) < now - KEEP_DONE))
