"""Tell whoever has reminded units how many were reminded, and who will hear of it only later."""

from markupsafe import Markup

from handlers.toolkit.screen import NO_WORDS, join_lines
from handlers.toolkit.turn import Turn
from models.people.queries.delivery_settings import list_quiet_hours_delays


def say_units_reminded(turn: Turn, count: int, letter_kind: str) -> Markup:
    """Word the receipt for the reminders of this kind that the turn has queued."""
    reminded = turn.t.n(
        "🔔 %(count)s unit has been reminded.", "🔔 %(count)s units have been reminded.", count
    )
    return join_lines(reminded, mention_quiet_hours(turn, letter_kind))


def mention_quiet_hours(turn: Turn, letter_kind: str) -> Markup:
    """Say how many people get the turn's letters only after their quiet hours; else nothing."""
    if not (ends := list_quiet_hours_delays(turn.session, letter_kind, turn.now)):
        return NO_WORDS
    return turn.t.n(
        "%(count)s person is in quiet hours, and will get it by %(when)s.",
        "%(count)s people are in quiet hours, and will get it by %(when)s.",
        len(ends),
        when=turn.t.moment(max(ends)),
    )


def mention_unreached(turn: Turn, count: int) -> Markup:
    """Say that so many of the reminded units get no alert."""
    return turn.t.n(
        "%(count)s unit gets no notification, and will only see it in the web app.",
        "%(count)s units get no notification, and will only see it in the web app.",
        count,
    )
