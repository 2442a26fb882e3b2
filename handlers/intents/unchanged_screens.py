"""Say that a text has done nothing, where the same screen again would seem to confirm it."""

from dataclasses import replace

from handlers.intents.current_screen import TypingPlace
from handlers.intents.parsing.grammar import ControlWord, match_control_phrase
from handlers.intents.request import extract_meaningful_words
from handlers.intents.typed_confirmations import say_nothing_done
from handlers.intents.typed_votes import find_called_ballot, list_running_ballots
from handlers.screen import Screen, join_lines
from handlers.turn import Turn
from handlers.voting.casting.ballot import show_ballot
from models.voting.queries.asked_votes import list_asked_votes

_STEP_SCREENS = ("chair.show", "voting.show")


def warn_of_no_vote(turn: Turn, screen: Screen) -> Screen:
    """Say that a text typed on a ballot has cast nothing, and name the button that does."""
    buttons = (button for row in screen.rows for button in row)
    hints = (say_nothing_done(turn, x) for x in buttons if x.to.startswith("ballot.cast"))
    warning = turn.t("⚠️ That message does not count as a vote.")
    return screen.with_notice(join_lines(warning, *hints))


def explain_unread_text(turn: Turn, place: TypingPlace) -> Screen | None:
    """Answer a text that was not understood, if it may have been meant as a vote."""
    if not place.is_ballot:
        called = find_called_ballot(turn, place)
        return _ask_for_vote(turn, called.motion_id) if called else None
    screen = place.redraw()
    if _shows_ended_vote(screen):
        if running := list_running_ballots(turn, list_asked_votes(turn.session, turn.me, turn.now)):
            return _ask_for_vote(turn, running[0].motion_id)
        return screen.with_notice(
            turn.t("⚠️ Voting has ended. That message has neither cast nor changed a vote.")
        )
    if turn.by_zalo:  # which answers with the ballot's codes
        return None
    if place.is_receipt:
        return screen
    return warn_of_no_vote(turn, screen) if place.awaits_vote else None


def _ask_for_vote(turn: Turn, motion_id: int) -> Screen:
    return warn_of_no_vote(turn, show_ballot(replace(turn, kept={}), motion_id))


def _shows_ended_vote(screen: Screen) -> bool:
    has_result = any(button.to.startswith("results.show") for row in screen.rows for button in row)
    return has_result and screen.route.startswith("ballot.show")


def explain_unchanged_screen(turn: Turn, place: TypingPlace, screen: Screen) -> Screen:
    """Add a notice if a text has only redrawn a vote's receipt, or the step that it names."""
    if screen.route != place.route or _shows_ended_vote(screen):
        return screen
    words = extract_meaningful_words(turn.text)
    if place.is_receipt and match_control_phrase(words) is not ControlWord.THANKS:
        return screen.with_notice(
            turn.t("⚠️ That message has not changed your vote. To change it, press “Vote again”.")
        )
    if screen.notice or not words or not place.route.startswith(_STEP_SCREENS):
        return screen
    for button in (button for row in screen.rows for button in row):
        if button.style == "primary" and {*words} <= {*extract_meaningful_words(button.label)}:
            return screen.with_notice(say_nothing_done(turn, button))
    return screen
