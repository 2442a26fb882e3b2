"""Results that still wait for their witness, and the later votes that rest on them.

A meeting counts its shows of hands at once and has them confirmed together. Until then a result
is *provisional*: the meeting goes on from it, but nothing final is made of it.
"""

from sqlmodel import Session, col, select

from models.honours.queries.honour_list import is_about_honour
from models.voting.queries.conferences.programme import list_motions
from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.refusals import ResultProvisional
from models.voting.rules.corrections import read_corrections
from models.voting.rules.motion import MotionKind
from models.voting.rules.score_motion import CHANGE
from models.voting.rules.tally import read_count
from models.voting.tables import HandCheck, Motion, MotionState, ReviewSession

_OFFICES_AFTER = {
    MotionKind.HEAD: (MotionKind.HEAD, MotionKind.DEPUTY),
    MotionKind.DEPUTY: (MotionKind.DEPUTY,),
}
"""The elections whose ballot is shaped by an earlier election of each kind."""


def is_provisional(session: Session, motion_id: int) -> bool:
    """Say whether a counted vote still waits for its witness."""
    return bool(session.exec(select(HandCheck.is_pending).filter_by(motion_id=motion_id)).first())


def list_provisional(session: Session, cluster_id: int, year: int | None = None) -> list[Motion]:
    """List a cluster's provisional results, of one emulation year or of all."""
    query = (
        select(Motion)
        .join(HandCheck, col(HandCheck.motion_id) == Motion.id)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(Motion.cluster_id == cluster_id, col(HandCheck.is_pending))
        .order_by(col(Motion.id))
    )
    return list(session.exec(query if year is None else query.where(ReviewSession.year == year)))


def require_final_year(session: Session, cluster_id: int, year: int) -> None:
    """Raise ResultProvisional while any result of the year waits for its witness."""
    if list_provisional(session, cluster_id, year):
        raise ResultProvisional


def find_provisional_basis(session: Session, motion: Motion) -> Motion | None:
    """Find a provisional result whose denial would annul this vote; it may be the vote's own."""
    for pending in list_provisional(session, motion.cluster_id):
        if pending is motion or motion in list_dependents(session, pending):
            return pending
    return None


def require_final_vote(session: Session, motion: Motion) -> None:
    """Raise ResultProvisional while a denied list of hands could still annul this vote."""
    if find_provisional_basis(session, motion):
        raise ResultProvisional


def list_dependents(session: Session, motion: Motion) -> list[Motion]:
    """List the open and counted votes that rest on a result, also through each other.

    A vote that overrules one which stays is left out, or that question would lose both answers.
    """
    year = session.get_one(ReviewSession, motion.session_id).year
    motions = list_motions(session, cluster_id=motion.cluster_id, year=year)
    overruled = {
        correction.new_motion_id: earlier.id
        for earlier in motions
        for correction in read_corrections(earlier.corrections)
    }
    held = (other for other in motions if other.state in (MotionState.OPEN, MotionState.CLOSED))
    falling = {motion.id: motion}
    for later in sorted(held, key=lambda other: (other.opened_at, other.opening, other.id)):
        replaced_id = later.replaces_id or overruled.get(later.id)
        if (replaced_id is None or replaced_id in falling) and any(
            _rests_on(later, earlier) for earlier in falling.values()
        ):
            falling[later.id] = later
    return [dependent for dependent in falling.values() if dependent is not motion]


def _rests_on(later: Motion, earlier: Motion) -> bool:
    if not _was_opened_after(later, earlier) or later.replaces_id == earlier.id:
        return False
    if later.follows_id == earlier.id or later.kind in _OFFICES_AFTER.get(earlier.kind, ()):
        return True
    if CHANGE in earlier.subject:
        uses_points = later.kind is MotionKind.SCORE_TABLE or is_about_honour(later)
        return uses_points and read_count(earlier.result).passed
    if not is_about_honour(later):
        return False
    if earlier.kind is MotionKind.SCORE_TABLE:
        return read_count(earlier.result).passed
    is_same_honour = later.subject.get("honour") == earlier.subject.get("honour")
    shares_unit = not list_unit_ids_on_ballot(later).isdisjoint(list_unit_ids_on_ballot(earlier))
    return is_about_honour(earlier) and (is_same_honour or shares_unit)


def _was_opened_after(later: Motion, earlier: Motion) -> bool:
    if later.session_id == earlier.session_id and later.opening <= earlier.opening:
        return False
    return bool(later.opened_at and earlier.closed_at and later.opened_at >= earlier.closed_at)
