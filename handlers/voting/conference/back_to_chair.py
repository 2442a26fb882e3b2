"""Lead back to the chair's screen from whatever was opened from it, however deep.

The card remembers the meeting until the person goes home or the day ends, so that the screens on
the way need not know who opened them.
"""

from dataclasses import replace

from handlers.screen import Role, Screen, button
from handlers.turn import Turn
from handlers.voting.back_to_vote import VOTE_KEY, keep_way_to_vote
from models.meetings.tables import Meeting

RETURN_KEY = "chair"
RETURN_KEYS = frozenset({RETURN_KEY, VOTE_KEY})
"""What a card keeps only to find its way back."""


def set_meeting_to_return_to(turn: Turn, screen: Screen, meeting_id: int) -> Screen:
    """Make the screens that follow this one lead back to a meeting."""
    return replace(screen, kept={**screen.kept, RETURN_KEY: [meeting_id, turn.today.isoformat()]})


def get_meeting_to_return_to(turn: Turn) -> int | None:
    """Return the meeting from whose chair's screen the card came today."""
    meeting_id, day = turn.kept.get(RETURN_KEY, (None, ""))
    return int(meeting_id) if day == turn.today.isoformat() else None


def strip_return_route(turn: Turn) -> Turn:
    """Return the turn as a handler sees it, with only what handlers have kept."""
    if RETURN_KEYS.isdisjoint(turn.kept):
        return turn
    return replace(
        turn, kept={key: value for key, value in turn.kept.items() if key not in RETURN_KEYS}
    )


def keep_way_back(turn: Turn, screen: Screen) -> Screen:
    """Lead back to the waiting vote or the running meeting from which the card came."""
    screen = keep_way_to_vote(turn, screen)
    meeting_id = get_meeting_to_return_to(turn)
    if not meeting_id or RETURN_KEY in screen.kept or screen.route.startswith("home."):
        return screen
    has_arrow = any(link.role == "back" for row in screen.rows for link in row)
    role: Role = "link" if has_arrow else "back"
    back = button(turn.t("Back to the conference"), "chair.show", meeting_id, role=role)
    rows = (*screen.rows, (back,))
    is_receipt = screen.layout and screen.layout.kind == "success"
    if is_receipt and all(link.style != "primary" for link in screen.buttons):
        rows = ((replace(back, style="primary", role=""),), *screen.rows)
    # A show of hands has its own way back.
    has_link = any(link.to == back.to for row in screen.rows for link in row)
    if not (has_link or screen.route.startswith("hands.") or _is_over(turn, meeting_id)):
        secret = screen.secret_version
        secret = secret and (secret[0], keep_way_back(turn, secret[1]))
        screen = replace(screen, rows=rows, secret_version=secret)
    return set_meeting_to_return_to(turn, screen, meeting_id)


def _is_over(turn: Turn, meeting_id: int) -> bool:
    meeting = turn.session.get(Meeting, meeting_id)
    return meeting is None or meeting.closed_at is not None
