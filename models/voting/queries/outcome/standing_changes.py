"""The changes of scores that stand, without the slips that were taken back."""

from collections.abc import Iterable
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.scoring.queries.score_table.changes import ListedChange, list_changes
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period
from models.voting.tables import Motion


def drop_slips(
    session: Session, cluster_id: int, changes: Iterable[ListedChange]
) -> tuple[ListedChange, ...]:
    """Leave out each change that was taken back before any vote, and the one that took it back."""
    standing: list[ListedChange] = []
    for change in changes:
        slip = next((x for x in reversed(standing) if x.item_key == change.item_key), None)
        if (
            slip
            and slip.is_retractable
            and change.is_retractable
            and (slip.old_points, slip.new_points) == (change.new_points, change.old_points)
            and not _was_voting(session, cluster_id, slip.at, change.at)
        ):
            standing.remove(slip)
        else:
            standing.append(change)
    return tuple(standing)


def _was_voting(session: Session, cluster_id: int, since: datetime, until: datetime) -> bool:
    votes = select(Motion.id).where(
        Motion.cluster_id == cluster_id,
        col(Motion.opened_at) <= until,
        col(Motion.closed_at).is_(None) | (col(Motion.closed_at) >= since),
    )
    return session.exec(votes).first() is not None


def find_retractable_change(
    session: Session, period: Period, sheet_id: int, code: str, today: date
) -> ListedChange | None:
    """Find an item's last change, if it can be taken back while the table is under review."""
    if period.stage is not Stage.REVIEW or period.version <= 1:
        return None
    own = (x for x in list_changes(session, period.id, today) if x.item_key == (sheet_id, code))
    standing = drop_slips(session, period.cluster_id, own)
    return standing[-1] if standing and standing[-1].is_retractable else None
