"""Lead back to the chair's screen, or to her waiting vote, from whatever was opened from it.

The card keeps a meeting until the person goes home or the day ends.
"""

from dataclasses import replace

from handlers.toolkit.on import ROUTES
from handlers.toolkit.route import HOME, get_route_name, unpack
from handlers.toolkit.screen import Button, Role, Screen, button
from handlers.toolkit.turn import Turn
from models.meetings.tables import Meeting

RETURN_KEY = "chair"
VOTE_KEY = "waiting_vote"
_ON_THE_WAY_TO_VOTE = ("proxy.", "batch.", "timer.")


def set_meeting_to_return_to(turn: Turn, screen: Screen, meeting_id: int) -> Screen:
    """Make the screens that follow this one lead back to a meeting."""
    return replace(screen, kept={**screen.kept, RETURN_KEY: [meeting_id, turn.today.isoformat()]})


def get_meeting_to_return_to(turn: Turn) -> int | None:
    """Return the meeting from whose chair's screen the card came today."""
    meeting_id, day = turn.kept.get(RETURN_KEY, (None, ""))
    return int(meeting_id) if day == turn.today.isoformat() else None


def set_vote_to_return_to(screen: Screen) -> Screen:
    """Make the errands that begin on this screen end on it, with what it keeps."""
    return replace(screen, kept={**screen.kept, VOTE_KEY: [screen.route, dict(screen.kept)]})


def show_kept_route(turn: Turn, route: str) -> Screen:
    """Show the screen whose route a card has kept, or home if that route no longer exists.

    A refusal would also undo the errand that has just ended.
    """
    name, args = unpack(route if get_route_name(route) in ROUTES else HOME)
    return ROUTES[name](replace(turn, args=args))


def keep_way_back(turn: Turn, screen: Screen) -> Screen:
    """Lead back to the waiting vote or the running meeting from which the card came."""
    screen = keep_way_to_vote(turn, screen)
    meeting_id = get_meeting_to_return_to(turn)
    if not meeting_id or RETURN_KEY in screen.kept or screen.route.startswith("home."):
        return screen
    has_arrow = any(link.role == "back" for row in screen.rows for link in row)
    role: Role = "link" if has_arrow else "back"
    back = button(turn.t("Back to the meeting"), "chair.show", meeting_id, role=role)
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


def keep_way_to_vote(turn: Turn, screen: Screen) -> Screen:
    """Have a screen of an errand lead back to the waiting vote, instead of the progress board."""
    if VOTE_KEY not in turn.kept or not screen.route.startswith(_ON_THE_WAY_TO_VOTE):
        return screen

    route, _ = turn.kept[VOTE_KEY]

    def redirect(link: Button) -> Button:
        if get_route_name(link.to) != "board.show":
            return link
        return replace(link, label=turn.t("Back to the vote"), to=route)

    rows = tuple(tuple(map(redirect, row)) for row in screen.rows)
    return replace(screen, rows=rows, kept={**screen.kept, VOTE_KEY: turn.kept[VOTE_KEY]})


def _is_over(turn: Turn, meeting_id: int) -> bool:
    meeting = turn.session.get(Meeting, meeting_id)
    return meeting is None or meeting.closed_at is not None
