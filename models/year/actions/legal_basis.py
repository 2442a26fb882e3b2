"""Set the legal texts that the papers of a cluster's year cite."""

from datetime import datetime

from sqlmodel import Session

from models.people import access
from models.people.access import Actor, Right
from models.shared.refusals import NothingTyped
from models.shared.text import clean_line, clean_lines
from models.year.actions.calendar import invalidate_year_screens, lock_year, log_year_change
from models.year.refusals import TooManyTexts
from models.year.rules.legal_basis import LINE_AT_MOST, LINES_AT_MOST, read_basis


def set_basis(
    session: Session, me: Actor, cluster_id: int, year: int, typed: str, now: datetime
) -> None:
    """Set the texts that the year's papers cite, one per line; empty restores the default laws.

    Who: the cluster's head. Does: papers made from now on begin with them. Repeating it changes
    nothing. Refuses: NotForYou, NotYourCluster, NothingTyped, TextTooLong, TooManyTexts.
    """
    access.require_right(me, cluster_id, Right.MANAGE, year)
    lines: tuple[str, ...] = ()
    if typed:
        lines = read_basis(clean_lines(typed, LINES_AT_MOST * LINE_AT_MOST))
        if not lines:
            raise NothingTyped
        if len(lines) > LINES_AT_MOST:
            raise TooManyTexts(LINES_AT_MOST)
    words = "\n".join(clean_line(line, LINE_AT_MOST) for line in lines)
    row = lock_year(session, cluster_id, year)
    if row.basis == words:
        return
    log_year_change(session, me, (cluster_id, year), "basis", now, old=row.basis, new=words)
    row.basis = words
    invalidate_year_screens(session, me, cluster_id)
