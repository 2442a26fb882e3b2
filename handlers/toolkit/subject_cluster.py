"""Find the cluster that a button or letter is about, for a reader with both kinds of year."""

from collections.abc import Iterable
from dataclasses import replace

from sqlmodel import Session, SQLModel

from handlers.toolkit.turn import Turn

_TABLE_NAMES = {
    "agenda": "reviewsession",
    "session": "reviewsession",
    "set": "criteriaset",
    "proposal": "honourproposal",
    "request": "consentrequest",
    "task": "crosstask",
}
"""The parameters that are not called after their table."""
_OWNERS = ("cluster_id", "period_id", "sheet_id", "meeting_id", "consultation_id")


def follow_subject(turn: Turn, parameters: Iterable[tuple[str, object]]) -> Turn:
    """Return the turn about the cluster that a parameter such as `sheet_id` or `sheet` leads to.

    This only chooses the wording, and checks no right.
    """
    seats = turn.person.everywhere if turn.person else ()
    if len({seat.year_kind for seat in seats}) <= 1:
        return turn
    return replace(turn, about_cluster=_find_cluster(turn.session, parameters))


def _find_cluster(session: Session, parameters: Iterable[tuple[str, object]]) -> int:
    for name, value in parameters:
        if not isinstance(value, int):
            continue
        subject = name.removesuffix("_id")
        if subject == "cluster":
            return value
        if cluster_id := _find_cluster(session, _list_owners(session, subject, value)):
            return cluster_id
    return 0


def _list_owners(session: Session, subject: str, row_id: int) -> list[tuple[str, object]]:
    """List the references from a row to the rows that it belongs to."""
    table = SQLModel.metadata.tables.get(_TABLE_NAMES.get(subject, subject))
    if table is None or "id" not in table.columns:
        return []
    row = session.execute(table.select().filter_by(id=row_id)).mappings().first()
    return [(owner, row.get(owner)) for owner in _OWNERS] if row else []
