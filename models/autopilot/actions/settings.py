"""The head says what the calendar may do by itself. Repeating a choice changes nothing."""

from datetime import datetime

from sqlmodel import Session

from models.autopilot.actions.opening import announce_opening
from models.autopilot.queries.reviews import list_coming_reviews
from models.people import access
from models.people.access import Actor, Right
from models.people.tables import Cluster, OpeningMode, ScoringScope
from models.year.actions.change_log import log_duty_change


def set_opening_mode(
    session: Session, me: Actor, cluster_id: int, now: datetime, *, automatic: bool
) -> None:
    """Let self-scoring open by itself, or leave that to the head and the deputy.

    Who: the head or deputy. Refuses: NotForYou, NotYourCluster.
    """
    access.require_right(
        me, cluster_id, Right.OPEN_SCORING, access.get_seat(me, cluster_id).finishes
    )
    mode = OpeningMode.AUTOMATIC if automatic else OpeningMode.MANUAL
    _store_setting(session, me, cluster_id, "opening_mode", mode, now)


def set_scoring_scope(
    session: Session, me: Actor, cluster_id: int, scope: ScoringScope, now: datetime
) -> None:
    """Choose at which reviews the cluster scores. A period that is open goes on.

    Who: the cluster's head. Refuses: NotForYou, NotYourCluster.
    """
    access.require_right(me, cluster_id, Right.RUN)
    _store_setting(session, me, cluster_id, "scoring_scope", scope, now)


def set_review_reminders(
    session: Session, me: Actor, cluster_id: int, now: datetime, *, on: bool
) -> None:
    """Stop or resume all that the calendar sends and opens by itself.

    Who: the cluster's head. Refuses: NotForYou, NotYourCluster.
    """
    access.require_right(me, cluster_id, Right.RUN)
    _store_setting(session, me, cluster_id, "reminds_of_reviews", on, now)


def _store_setting(
    session: Session, me: Actor, cluster_id: int, column: str, value: object, now: datetime
) -> None:
    cluster = session.get_one(Cluster, cluster_id)
    if getattr(cluster, column) == value:
        return
    setattr(cluster, column, value)
    session.flush()  # the reviews are read with the new setting

    for review in list_coming_reviews(session, cluster_id, now):
        if review.opening and now >= review.opening.notice_at:
            announce_opening(review, me)
    log_duty_change(
        session, me, cluster_id, f"cluster:{cluster_id}", "switched", now, new={column: value}
    )
