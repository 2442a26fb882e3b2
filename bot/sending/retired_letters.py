"""A letter that calls for something loses its buttons once its matter has ended.

Its own writer says when: by returning None, as it would before sending. So each such letter is
written again when its cluster changes, at most twice a minute, and once a day.
"""

from collections.abc import Collection
from datetime import datetime, timedelta

from markupsafe import Markup
from sqlalchemy import ColumnElement, update
from sqlmodel import Session, col, select

from handlers.reminders.letters import write_letter
from handlers.routing_tables import on
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import is_home
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people.tables import Mandate
from models.shared.messaging_tables import IS_WAITING, Letter

_SHOWN = "shown_text"
"""The parameter that keeps what the reader has, until the letter is retired."""
_CHECK_PAUSE = timedelta(seconds=30)
"""Between two checks of a call. At a roll call, each unit's answer would check everybody's."""


def watch_call(letter: Letter, screen: Screen) -> None:
    """Keep a letter's text for its retirement, if it calls for something by a button."""
    if on.get_letter_traits(letter.kind).calls and not all(is_home(x.to) for x in screen.buttons):
        letter.params = {**letter.params, _SHOWN: str(screen.text)}


def is_watched(letter: Letter) -> bool:
    """Say whether a letter is still to be retired."""
    return _SHOWN in letter.params


def stop_watching(letter: Letter) -> None:
    """Forget the text of a letter that has been retired."""
    letter.params = {name: value for name, value in letter.params.items() if name != _SHOWN}


def pause_checks(letter: Letter, now: datetime) -> None:
    """Have the next changes wait for one common check of a call that has been found true."""
    letter.not_before = now + _CHECK_PAUSE


def is_check_due(now: datetime) -> ColumnElement[bool]:
    """Return the condition that a letter is in no pause between its checks.

    A pause that ends too far ahead began before the clock stepped back, and is ignored.
    """
    ends_at = col(Letter.not_before)
    return IS_WAITING | (ends_at <= now) | (ends_at > now + _CHECK_PAUSE)


def render_retired_call(turn: Turn, letter: Letter) -> Screen | None:
    """Return a letter's text without its buttons; None while its matter lasts."""
    if write_letter(turn, letter.kind, letter.params):
        return None
    shown = Markup(letter.params[_SHOWN])  # noqa: S704 - stored as HTML
    notice = turn.t("This message no longer needs an answer.")
    return Screen(shown, (make_home_row(turn.t),)).with_notice(notice)


def recheck_cluster_calls(session: Session, cluster_ids: Collection[int]) -> None:
    """Have the calls to these clusters' people written again."""
    if cluster_ids:
        people = select(Mandate.person_id).where(col(Mandate.cluster_id).in_(cluster_ids))
        recheck_calls(session, col(Letter.person_id).in_(people))


def recheck_calls(session: Session, *conditions: ColumnElement[bool]) -> None:
    """Have the calls written again that are not retired yet."""
    is_call = col(Letter.kind).in_(on.list_calling_letters())
    # Whoever has locked a letter may be waiting for a row that this transaction holds.
    calls = select(Letter.id).where(col(Letter.open), is_call, *conditions)
    free = calls.with_for_update(key_share=True, skip_locked=True)
    marking = update(Letter).where(col(Letter.id).in_(free)).values(stale=True)
    session.execute(marking.execution_options(synchronize_session=False))
