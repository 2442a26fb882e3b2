"""Page through what a vote on criteria changes."""

from handlers.criteria.version_words import list_criteria_changes
from handlers.toolkit import on
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.screen import Screen, button, compose, to_plain_text
from handlers.toolkit.turn import Turn
from models.shared.refusals import UnknownButton
from models.voting.queries.motion import load_motion
from models.voting.queries.preparing.criteria_changes import find_voted_changes

_CHANGES_SHOWN = 5
_LONGEST_LINE = 600
"""Characters, so that a page of changes fits one message."""


@on.show("criteria.changes")
def show_criteria_changes(turn: Turn, motion_id: int, page: int = 0) -> Screen:
    """List a page of all changes that a vote is about, and lead to the whole table."""
    t = turn.t
    motion = load_motion(turn.session, turn.me, motion_id)
    changes = find_voted_changes(turn.session, motion.subject)
    if changes is None:
        raise UnknownButton
    heading, *lines = list_criteria_changes(changes, t)
    paging = select_page(lines, page, _CHANGES_SHOWN, "criteria.changes", motion_id)
    entries = tuple(Entry(to_plain_text(line, _LONGEST_LINE)) for line in paging.rows)
    rows = (
        *paging.turning,
        (button(t("📑 Read the table"), "criteria.read", changes.new.set_id, 0, 0),),
        make_back_row(t, "ballot.show", motion_id),
    )
    return compose(Layout(motion.title, body=heading, entries=entries), rows, route=paging.route)
