"""Which office, honour, points or criteria a motion is about, and which votes decided them."""

from datetime import date
from typing import NamedTuple

from sqlalchemy import bindparam
from sqlmodel import Session, col, select

from models.elections.queries.election import OFFICE_OF, find_term_of_vote
from models.honours.queries.honour_list import identify_honour, is_about_honour, list_honours
from models.honours.queries.honours import map_years_votes
from models.people.queries.year_kind import load_year_kind
from models.scoring.tables import Period, Sheet
from models.voting.queries.deciding.score_table_votes import (
    find_voted_period,
    is_table_changed,
    list_table_motions,
)
from models.voting.queries.mending.corrections import find_year
from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.queries.outcome.further_round import load_declared_terms
from models.voting.rules.motion import MotionKind, TieStep, VotingForm
from models.voting.rules.score_motion import CHANGE, read_score_motion
from models.voting.rules.strictness import is_weaker
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, MotionState, is_set_aside


class Matter(NamedTuple):
    """Something that the units decide once, however a motion words it."""

    kind: MotionKind
    year: int
    unit_id: int = 0
    honour: str = ""
    period_id: int = 0
    version: int = 0
    """Always 0: the matter is a period's table, whatever was changed in it."""
    item_code: str = ""


def list_matters(session: Session, motion: Motion) -> set[Matter]:
    """List what a motion decides; nothing for a question that the program does not act on."""
    if is_about_honour(motion):
        year = find_year(session, motion)
        code = motion.subject.get("honour")
        if not code:
            honours = list_honours(session, motion.cluster_id, year).honours
            code = identify_honour(motion, honours).code
        units = list_unit_ids_on_ballot(motion)
        return {Matter(MotionKind.HONOUR, year, unit_id, code) for unit_id in units}
    if change := read_score_motion(motion.subject):
        sheet = session.get_one(Sheet, change.sheet_id)
        year = find_year(session, motion)
        matter = Matter(
            motion.kind, year, sheet.unit_id, period_id=sheet.period_id, item_code=change.code
        )
        return {matter}
    if period := find_voted_period(session, motion):
        return {Matter(motion.kind, period.year, period_id=period.id)}
    key = "year" if motion.kind in OFFICE_OF else "criteria"
    return {Matter(motion.kind, motion.subject[key])} if key in motion.subject else set()


_COUNTED = (
    select(Motion)
    .filter_by(cluster_id=bindparam("cluster"), state=MotionState.CLOSED)
    .order_by(col(Motion.closed_at), col(Motion.id))
)
_COUNTED_OF_KIND = _COUNTED.filter_by(kind=bindparam("kind"))


def list_deciding_votes(session: Session, cluster_id: int, matters: set[Matter]) -> list[Motion]:
    """List the standing votes on one motion's matters, passed or rejected, the latest last."""
    if not matters:
        return []
    first = min(matters)
    kind = first.kind
    year = first.year
    if kind is MotionKind.HONOUR:
        motion_ids = [
            vote.motion_id
            for (unit_id, code), vote in map_years_votes(session, cluster_id, year).items()
            if Matter(kind, year, unit_id, code) in matters and not (vote.waits or vote.is_replaced)
        ]
        if not motion_ids:
            return []
        query = _COUNTED.where(col(Motion.id).in_(motion_ids))
        return [*session.scalars(query, {"cluster": cluster_id})]
    votes = [
        motion
        for motion in session.scalars(_COUNTED_OF_KIND, {"cluster": cluster_id, "kind": kind}).all()
        if list_matters(session, motion) & matters
    ]
    if first.item_code:  # a vote on the table has decided each of its items
        on_table = list_table_motions(session, session.get_one(Period, first.period_id))
        votes += [vote for vote in on_table if vote.state is MotionState.CLOSED]
    standing = (vote for vote in votes if not is_set_aside(vote))
    return sorted(standing, key=lambda vote: (vote.closed_at, vote.id))


def list_rejected_candidates(election: Motion) -> frozenset[int]:
    """List the units that stood in a counted election that chose nobody, and has no next round."""
    count = read_count(election.result)
    return frozenset() if count.passed or count.further else list_unit_ids_on_ballot(election)


def _binds_draft(session: Session, vote: Motion, draft: Motion, today: date) -> bool:
    """Tell whether a vote stands in a draft's way. An office is free while nobody has won it."""
    if vote.kind not in OFFICE_OF:
        return True
    count = read_count(vote.result)
    if count.passed or count.further == TieStep.LOT:
        return not _was_by_election(session, vote, today)
    return not list_rejected_candidates(vote).isdisjoint(list_unit_ids_on_ballot(draft))


def _was_by_election(session: Session, motion: Motion, today: date) -> bool:
    """Tell whether a winner has taken office only for the rest of the year before the voted one."""
    term = find_term_of_vote(session, motion.id) if motion.kind in OFFICE_OF else None
    if term is None or term.from_on > today:
        return False
    return term.to_on < load_year_kind(session, motion.cluster_id).get_first_day(
        motion.subject["year"]
    )


def find_vote_to_replace(session: Session, motion: Motion) -> Motion | None:
    """Find the vote that a motion puts again, unless it was annulled or replaced meanwhile."""
    earlier = session.get(Motion, motion.replaces_id) if motion.replaces_id else None
    stands = earlier and earlier.state is MotionState.CLOSED and not is_set_aside(earlier)
    return earlier if stands else None


def list_challenged_votes(session: Session, draft: Motion, today: date) -> list[Motion]:
    """List the standing votes that a draft could overturn; the one that it names comes last."""
    votes = list_deciding_votes(session, draft.cluster_id, list_matters(session, draft))
    votes = [vote for vote in votes if _binds_draft(session, vote, draft, today)]
    named = find_vote_to_replace(session, draft)
    return [*(vote for vote in votes if vote is not named), named] if named else votes


def find_unnamed_vote(session: Session, draft: Motion, today: date) -> Motion | None:
    """Find the vote whose very question a draft puts again, unless it names one already."""
    if CHANGE in draft.subject or find_vote_to_replace(session, draft):
        return None
    earlier = next(reversed(list_challenged_votes(session, draft, today)), None)
    return None if earlier is None or is_table_changed(session, earlier) else earlier


def is_weaker_vote(session: Session, draft: Motion, entitled: int, today: date) -> bool:
    """Tell whether a draft has less quorum, majority or secrecy than a vote that it challenges."""
    terms = load_declared_terms(session, draft)
    return any(
        (draft.form is VotingForm.OPEN and earlier.form is not VotingForm.OPEN)
        or is_weaker(terms, load_declared_terms(session, earlier), entitled)
        for earlier in list_challenged_votes(session, draft, today)
    )


def replaces_result(session: Session, motion: Motion, today: date) -> bool:
    """Tell whether an open vote could change what was decided, by a vote or by locking a table."""
    if change := read_score_motion(motion.subject):
        period_id = session.get_one(Sheet, change.sheet_id).period_id
        if session.get_one(Period, period_id).stage.is_fixed:
            return True
    return bool(list_challenged_votes(session, motion, today))
