"""Finds the letters that repeat what a screen shows of a vote, or would be misread below it."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Row
from sqlmodel import Session, select

from bot.sending.screen_json import restore_buttons
from handlers.toolkit.route import get_route_name, unpack
from models.shared.stored_screen import StoredScreen
from models.voting.queries.motion import list_opened_together
from models.voting.tables import Motion, ReviewSession

_RESULTS = "ballot-results"
_FULL_TURNOUT = "ballot-complete"
_KINDS = ("ballot-open", "ballot-remind", _FULL_TURNOUT, _RESULTS)
"""Warnings, such as that of a hand entered for her unit, are not among them, and stay new."""
_SCREENS_OF_ONE_VOTE = ("ballot.show", "ballot.vote", "voting.show", "results.show")
_WAYS_TO_COUNT = ("voting.count", "voting.ending", "voting.ending_all")


def find_echoes(
    session: Session, letters: Sequence[Row[Any]], route: str, screen: StoredScreen
) -> set[int]:
    """Return the ids of those page letters that tell the reader of this screen nothing new."""
    news = [letter for letter in letters if letter.kind in _KINDS]
    if not (news and route):
        return set()

    name, args = unpack(route)
    if name == "chair.show" and len(args) == 1:  # the current step, and not a look at another
        agendas = session.exec(select(ReviewSession.id).filter_by(meeting_id=int(args[0]))).all()
        return {letter.id for letter in news if letter.params["agenda"] in agendas}

    offers_count = any(
        get_route_name(link.to) in _WAYS_TO_COUNT for link in restore_buttons(screen)
    )
    news = [letter for letter in news if offers_count or letter.kind != _FULL_TURNOUT]
    if name == "voting.run":  # it lists a session's open votes, and no result
        return {
            letter.id
            for letter in news
            if letter.kind != _RESULTS and letter.params["agenda"] == int(args[0])
        }
    if motion := _find_shown_vote(session, route):
        return {letter.id for letter in news if _is_about(session, letter, motion)}
    return set()


def find_earlier_results(session: Session, letters: Sequence[Row[Any]], route: str) -> set[int]:
    """Return the ids of the results that had come before the vote on this screen was opened."""
    results = [letter for letter in letters if letter.kind == _RESULTS]
    motion = _find_shown_vote(session, route) if results and route else None
    if motion is None or motion.opened_at is None:
        return set()
    return {letter.id for letter in results if letter.made_at <= motion.opened_at}


def _find_shown_vote(session: Session, route: str) -> Motion | None:
    name, args = unpack(route)
    return session.get(Motion, int(args[0])) if name in _SCREENS_OF_ONE_VOTE else None


def _is_about(session: Session, letter: Row[Any], motion: Motion) -> bool:
    """Say whether a letter is about this vote's opening, and gives no other vote's result."""
    opening = (motion.session_id, motion.opening)
    if (letter.params["agenda"], letter.params.get("opening")) != opening:
        return False
    return letter.kind != _RESULTS or len(list_opened_together(session, *opening)) == 1
