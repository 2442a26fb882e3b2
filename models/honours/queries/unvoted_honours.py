"""The proposals that go past the units, once they have been asked about a year's honours."""

from collections.abc import Iterable, Sequence

from sqlmodel import Session

from models.honours.queries.honour_list import list_honour_motions
from models.honours.queries.suggestions import list_given_by_table
from models.honours.rules.honour_plan import Pair
from models.people.access import Actor, Right, holds_right
from models.voting.queries.outcome.void_votes import has_asked_units


def list_bypassing(
    session: Session, cluster_id: int, year: int, unvoted: Iterable[Pair]
) -> set[Pair]:
    """Select, of honours without a passed vote, those that the head cannot add alone.

    There are none until the units have been asked. What the table gives by rank needs no vote.
    """
    pairs = set(unvoted)
    motions = list_honour_motions(session, cluster_id, year) if pairs else []
    if not any(has_asked_units(session, motion) for motion in motions):
        return set()
    return pairs - list_given_by_table(session, cluster_id, year, pairs)


def select_recordable(
    session: Session, me: Actor, cluster_id: int, year: int, pairs: Sequence[Pair]
) -> list[Pair]:
    """Select the honours that the actor may record without a new vote.

    A deputy in the chair chooses none: she only records what the table gives by rank.
    """
    if holds_right(me, cluster_id, Right.MANAGE, year):
        return list(pairs)
    by_rank = list_given_by_table(session, cluster_id, year, pairs)
    return [pair for pair in pairs if pair in by_rank]
