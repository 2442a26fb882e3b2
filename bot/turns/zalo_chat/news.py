"""Reads the letters that wait for a person in Zalo, and orders them as news."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from markupsafe import Markup, escape

from bot.notifications.queue import render_alert
from bot.turns.zalo_chat import allowed_routes
from bot.turns.zalo_chat.meeting_questions import name_question, render_question
from bot.turns.zalo_chat.meeting_summary import write_letters
from bot.turns.zalo_chat.text_menu import write_unkeyed_text
from handlers.reminders.letters import find_letter_link
from handlers.routing_tables import on
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, Urgency
from handlers.toolkit.turn import Turn
from models.people.queries.pending_letters import drop_repeated_letters
from models.reminders.duties.ballots import read_duty_session
from models.shared.messaging_tables import Letter

_TOLD_IN_FULL = re.compile("/meeting:|/begin:[0-9]+:close/")
"""The keys of a meeting, and of the closing of self-scoring, which names the units left out."""
_CALLS = (
    "opened",
    "reminder",
    "remind",
    "cross-opened",
    "cross-reminder",
    "agreement",
    "consultation",
)
"""The kinds of letters that only ask their reader to do a duty.

Zalo gets a short summary of them, and “ok” in reply opens the duty.
"""


@dataclass(frozen=True, slots=True)
class News:
    """One letter, or the summary of those that are not told in full."""

    text: Markup = field(repr=False)
    route: str
    """The screen that it is about."""
    question: str = ""
    """The route of the meeting's question, such as a ballot, if the news only asks to answer it."""
    letter: Screen | None = field(default=None, repr=False)
    is_reminder: bool = False
    """It has come with nothing but reminders."""

    @property
    def urgency(self) -> Urgency | None:
        """The urgency that its letter has declared; None for a summary."""
        return self.letter.letter.urgency if self.letter else None


def read_summary(text: str, page: str) -> News:
    """Return a notification's plain text as news about the screen that it links to."""
    return _read_call(text, next(iter(allowed_routes.list_linked_routes(text, page)), ""))


def _read_call(text: str, route: str) -> News:
    return News(escape(text), route, name_question(route))


def collect_news(turn: Turn, letters: Sequence[Letter]) -> list[News]:
    """Word the letters as things stand now, the newest last. Outdated ones are left out."""
    letters = drop_repeated_letters(turn.session, letters)
    others = [letter for letter in letters if _is_mere_call(turn, letter)]
    alert = render_alert(turn, others) if others else None
    summary = [_read_call(alert.to_text(turn.t)[1], alert.route)] if alert else []
    in_full = [letter for letter in letters if letter not in others]
    told = {str(screen.text): _read_letter(screen) for screen in write_letters(turn, in_full)}
    news = sorted(told.values(), key=_rank_news)
    ordered = [*summary, *news] if any(map(has_task, news)) else [*news, *summary]
    is_reminder = all(letter.kind == "remind" for letter in letters)
    return [replace(x, is_reminder=is_reminder) for x in _separate_ballots(turn, letters, ordered)]


def _separate_ballots(turn: Turn, letters: Sequence[Letter], news: list[News]) -> list[News]:
    """Follow a reminder of a named vote and of other duties with that ballot.

    A question replaces the call to it, so the reminder must not count as that call.
    """
    reminders = [letter for letter in letters if letter.kind == "remind"]
    keys = [key for letter in reminders for key, _ in letter.tells or ()]
    sessions = [read_duty_session(key) for key in keys]
    if all(sessions) or not news:
        return news

    questions = [pack("ballot.list", number) for number in dict.fromkeys(sessions) if number]
    ballots = [News(Markup(), route, route) for route in questions if render_question(turn, route)]
    if not ballots:
        return news
    return [*(replace(x, question="") if _names_other_duty(x) else x for x in news), *ballots]


def _names_other_duty(item: News) -> bool:
    """Say whether news name a duty other than a vote."""
    return item.letter is None or not all(
        read_duty_session(key) for key, _ in item.letter.letter.tells
    )


def _rank_news(item: News) -> tuple[bool, bool, bool]:
    """Rank news by their need for a reply, since only the last one keeps its choices."""
    return not item.route.startswith("results."), has_task(item), _needs_codes(item)


def has_task(item: News) -> bool:
    """Say whether news ask their reader to do something."""
    return item.letter is None or bool(find_main_route(item.letter)) or _needs_codes(item)


def _needs_codes(item: News) -> bool:
    """Say whether a letter itself puts a question with codes, such as a request for consent."""
    if item.letter is None or item.question:
        return False
    return any(on.get_traits(button.to).coded for button in item.letter.buttons)


def _is_mere_call(turn: Turn, letter: Letter) -> bool:
    """Say whether a letter only asks its reader to do her own duties, so that a summary will do.

    A letter that names other units, concerns a meeting or is to be passed on is sent in full.
    """
    own = tuple(f"/{seat.unit_id}" for seat in turn.me.everywhere)
    keys = [key for key, _ in letter.tells or ()]
    is_own = all(key.endswith(own) and not _TOLD_IN_FULL.search(key) for key in keys)
    return letter.kind in _CALLS and is_own and "pass_on" not in letter.params


def find_main_route(letter: Screen) -> str:
    """Return the route of a letter's main button; empty if it has none."""
    return next((button.to for button in letter.buttons if button.style == "primary"), "")


def _read_letter(letter: Screen) -> News:
    question = name_question(find_main_route(letter))
    link = find_letter_link(letter)
    return News(write_unkeyed_text(letter), question or (link.to if link else ""), question, letter)
