"""The calls of 0.9.0 that present a score table, ending the time for sheets if it still runs."""

from collections.abc import Iterable
from datetime import datetime
from random import Random

from sqlmodel import Session

from models.people.access import Actor
from models.scoring import access
from models.scoring.actions import stage_changes
from models.scoring.actions.time_limits import end_timer
from models.scoring.queries.time_limits import Timer
from models.shared.dates import end_of_day, local_date
from models.shared.savepoint import open_savepoint
from models.voting.actions.opening import open_motions_under_rule
from models.voting.ballot_sealing import Keys
from models.voting.queries.score_table_votes import find_voted_period
from models.voting.queries.voted_ranking import RankedUnit, list_ballot_ranking
from models.voting.tables import Motion, ReviewSession


def present_table(
    session: Session, me: Actor, period_id: int, until: datetime, now: datetime
) -> None:
    """Close self-scoring, and open the table to the units, which may object until `until`.

    Who: the head. A table that is open stays as it is. Refuses: what `open_table` refuses.
    """
    period = access.period_to_finish(session, me, period_id, lock=True)
    if period.stage.is_open:
        return

    end_timer(session, me, period_id, Timer.SHEETS, now)
    stage_changes.open_table(session, me, period_id, until, now)


def present_voted_tables(
    session: Session, me: Actor, motion_ids: Iterable[int], closes_at: datetime, now: datetime
) -> None:
    """Present the tables that these motions approve, for objections until their vote closes.

    A meeting takes them for the rest of its day. Who and refusals: as `present_table`.
    """
    for motion_id in motion_ids:
        motion = session.get_one(Motion, motion_id)
        is_at_meeting = session.get_one(ReviewSession, motion.session_id).meeting_id is not None
        until = max(closes_at, end_of_day(local_date(now))) if is_at_meeting else closes_at
        if period := find_voted_period(session, motion):
            present_table(session, me, period.id, until, now)


def open_under_rule(
    session: Session,
    keys: Keys,
    me: Actor,
    session_id: int,
    versions: dict[int, int],
    closes_at: datetime,
    now: datetime,
    rng: Random,
    *,
    by_hands: bool,
    has_page: bool,
    presents_table: bool = False,
) -> None:
    """Do `open_motions_under_rule`; with `presents_table`, `present_voted_tables` before it."""
    with open_savepoint(session):  # a refused opening presents nothing
        if presents_table:
            present_voted_tables(session, me, versions, closes_at, now)
        open_motions_under_rule(
            session,
            keys,
            me,
            session_id,
            versions,
            closes_at,
            now,
            rng,
            by_hands=by_hands,
            has_page=has_page,
        )


def list_voted_ranking(session: Session, motion: Motion, now: datetime) -> list[RankedUnit]:
    """List the units that have a total on a motion's ballot, best first."""
    return [unit for unit in list_ballot_ranking(session, motion, now) if unit.total]
