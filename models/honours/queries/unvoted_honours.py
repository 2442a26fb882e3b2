"""The proposals that go past the units, once they have been asked about a year's honours."""

from collections.abc import Iterable

from sqlmodel import Session

from models.honours.queries.honour_list import list_honour_motions
from models.honours.queries.suggestions import list_given_by_table
from models.honours.rules.honour_plan import Pair
from models.voting.queries.void_votes import has_asked_units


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
