"""Gathers what stands around a tab's screen: letters, today's answers, files, refused text.

A message is new until it has been on screen in any of its reader's browsers; without JavaScript,
until her next act. An act folds away only the messages that she has seen. A message that repeats
her screen is never new, and arrives folded: her own act caused it (`note_actor`), or it is about
the vote on her screen (`vote_echoes.py`). An earlier vote's result is folded on a later vote's
screen, where it would be taken for that vote's, and stays new elsewhere.

The page scrolls to a new message, unless she is typing, chairing a meeting, or looking at a ballot
or a one-time code. The header counts those that wait.

A file that she asked for is saved by that press, once. One that only comes with an act stays a
link, as does every file without JavaScript.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import groupby
from typing import Any
from urllib.parse import quote

from markupsafe import Markup
from sqlalchemy import Row, bindparam, false, func, or_
from sqlmodel import Session, col

from bot.network.browser_key import BrowserKey
from bot.page.channel import FILE_LASTS
from bot.page.forms import get_form_id
from bot.page.rendering.tab_view import Bubble, Download, LetterView, View
from bot.page.vote_echoes import find_earlier_results, find_echoes
from bot.turns.browser_replies import RECENT
from handlers.routing_tables import on
from handlers.toolkit import formatting
from handlers.toolkit.route import is_ballot_route
from handlers.toolkit.turn import Turn
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter as QueuedLetter
from models.shared.messaging_tables import PageLetter
from models.shared.stored_screen import StoredScreen
from models.shared.tables import fetch_prepared, select_columns

LETTERS_SHOWN = 30
EXCHANGES_SHOWN = 60
FILE_MADE_WITHIN = timedelta(minutes=3)
"""A file that takes longer was being made by a process that has died."""

_PARAMS = col(QueuedLetter.params)
# A job may finish what its reader has asked for, and then names her as the author.
_IS_OWN = func.coalesce(
    or_(_PARAMS["is_own"].as_boolean(), _PARAMS["author"].as_integer() == QueuedLetter.person_id),
    false(),
)
_LETTERS = (
    select_columns(
        PageLetter.id,
        PageLetter.screen,
        PageLetter.made_at,
        PageLetter.seen_at,
        QueuedLetter.kind,
        QueuedLetter.params,
        _IS_OWN.label("is_own"),
    )
    .outerjoin(QueuedLetter, col(QueuedLetter.id) == PageLetter.letter_id)
    .where(col(PageLetter.chat_id) == bindparam("chat"))
    .order_by(col(PageLetter.id).desc())
    .limit(LETTERS_SHOWN)
)
_FAREWELL_KINDS = sorted(kind for kind, traits in on.LETTER_TRAITS.items() if traits.farewell)
_FAREWELLS = _LETTERS.where(col(QueuedLetter.kind).in_(_FAREWELL_KINDS))
_SHOWN = _LETTERS.subquery()
_NEW_LETTERS = select_columns(_SHOWN.c.kind, _SHOWN.c.screen).where(
    _SHOWN.c.seen_at.is_(None), ~_SHOWN.c.is_own
)

Replies = Sequence[Row[Any]]


def list_letters(
    turn: Turn, last_act: datetime | None, route: str, screen: StoredScreen
) -> list[LetterView]:
    """Return the latest letters, oldest first.

    Somebody without a seat sees only those that would still be sent to them. A letter that its
    reader's own act has caused is never new, nor is one that repeats the screen at `route`.
    """
    letters = _LETTERS if turn.is_seated else _FAREWELLS
    rows = fetch_prepared(turn.session, letters, chat=turn.chat_id)
    current = [row for row in rows if _is_current(row, last_act)]
    echoes = find_echoes(turn.session, current, route, screen) if screen else set()
    earlier = find_earlier_results(turn.session, current, route) if screen else set()
    open_ids = {row.id for row in current} - echoes - earlier
    return [
        LetterView(
            row.id,
            row.screen,
            row.made_at,
            unread=row.seen_at is None and row.id in open_ids,
            is_open=row.id in open_ids,
            is_new_echo=row.seen_at is None and row.id in echoes,
            is_missed=last_act is not None and row.made_at <= last_act,
        )
        for row in reversed(rows)
        if not _warns_of_device(row, turn.device)
    ]


def count_new_letters(session: Session, chat_id: int, device: str) -> int:
    """Count the letters that `list_letters` calls unread, for somebody who has a seat."""
    rows = fetch_prepared(session, _NEW_LETTERS, chat=chat_id)
    return sum(not _warns_of_device(row, device) for row in rows)


def _is_current(letter: Row[Any], last_act: datetime | None) -> bool:
    """Say whether a letter's reader has yet to see it, or has done nothing since."""
    if letter.is_own:  # her screen has shown what she did
        return False
    if last_act is None or letter.seen_at is None:
        return True
    return bool(max(letter.made_at, letter.seen_at) > last_act)


def _warns_of_device(letter: Row[Any], device: str) -> bool:
    """Tell whether a letter is the warning about this browser, which is meant for the others."""
    routes = (button.get("to") for row in letter.screen["rows"] for button in row)
    return letter.kind == "new-way" and f"ways.end:{device}" in routes


def add_replies(turn: Turn, view: View, replies: Replies, key: BrowserKey) -> View:
    """Add what came of the request that led to this screen; `replies` are newest first."""
    answered = _add_outcome(turn, view, replies[:RECENT], key)
    # A secret ballot gets the document that is voted on, and nothing typed.
    if view.has_encrypted_choice:
        return replace(view, files=answered.files)
    view = answered
    if view.private:
        return view
    if not view.bubbles:
        is_on_screen = replies and replies[0].route == view.route and view.screen.get("notice")
        past = replies[1:] if is_on_screen else replies
        return replace(view, folded_bubbles=_list_exchanges(turn, past, key))
    latest = get_form_id(replies[0].update_id)
    earlier = [reply for reply in replies if get_form_id(reply.update_id) != latest]
    return replace(view, bubbles=[*_list_exchanges(turn, earlier, key), *view.bubbles])


def _add_outcome(turn: Turn, view: View, replies: Replies, key: BrowserKey) -> View:
    recent = (reply for reply in replies if turn.now - reply.made_at < FILE_LASTS)
    requests = [list(parts) for _, parts in groupby(recent, lambda x: get_form_id(x.update_id))]
    start = next((n for n, parts in enumerate(requests) if parts[0].route == view.route), None)
    if start is None:
        return view
    parts = requests[start]
    contents = [key.decrypt(part.sealed) for part in parts]
    merged = {name: value for content in reversed(contents) for name, value in content.items()}
    view = replace(view, files=[_to_download(file) for part in parts for file in part.files or ()])
    if all(later[0].origin != view.route for later in requests[:start]):
        view = replace(view, typed=merged.get("typed", ""), filled=merged.get("filled", {}))
    if start:  # the browser has done something else since
        return view
    if merged.get("download"):
        view = replace(view, files=[replace(file, reply=parts[0].update_id) for file in view.files])
    return replace(
        view,
        bubbles=() if view.private else _to_bubbles(contents),
        secrets=merged.get("secrets", ()),
        toast=_word_toast(turn, view, parts[0], contents),
        loud=merged.get("loud", False),
        offers_pin=merged.get("joined", False),
    )


def _to_download(file: dict[str, Any]) -> Download:
    url = f"/f/{file['key']}/{quote(file['name'] or 'anh.jpg', safe='')}"
    return Download(url, file["name"], file["size"], file["photo"], file["caption"])


def _to_bubbles(contents: list[dict[str, Any]]) -> list[Bubble]:
    return [
        Bubble(content["said"], mine=True) for content in reversed(contents) if "said" in content
    ]


def _list_exchanges(turn: Turn, replies: Replies, key: BrowserKey) -> list[Bubble]:
    """Return today's latest answers and their replies, oldest first; none from around a ballot."""
    if turn.person and not turn.is_seated:  # they may tell of a former unit's work
        return []
    todays = [
        reply
        for reply in replies
        if reply.sealed
        and get_local_date(reply.made_at) == turn.today
        and not any(is_ballot_route(route) for route in (reply.origin, reply.route))
    ]
    bubbles = []
    for reply in reversed(todays[:EXCHANGES_SHOWN]):
        content = key.decrypt(reply.sealed)
        if "said" in content:
            bubbles.append(Bubble(content["said"], mine=True, at=reply.made_at))
        if "notice" in content:
            bubbles.append(Bubble(content["notice"], mine=False, at=reply.made_at))
    return bubbles


def _word_toast(turn: Turn, view: View, last: Row[Any], contents: list[dict[str, Any]]) -> str:
    if last.files is None:
        is_late = turn.now - last.made_at > FILE_MADE_WITHIN
        waiting = turn.t("The file is being prepared…")
        return (formatting.describe_unsent_file(turn.t) if is_late else waiting).striptags()
    refused = [
        f"{content['file']}: {content.get('toast', '')}"
        for content in contents
        if "file" in content
    ]
    if refused and len(contents) > 1:
        return "\n".join(reversed(refused))
    toast: str = contents[0].get("toast", "")
    toast_words = " ".join(toast.removesuffix("…").split())
    screen_words = Markup(view.screen["text"]).striptags()  # noqa: S704
    return toast if toast_words and toast_words not in screen_words else ""
