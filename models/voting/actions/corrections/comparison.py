"""The one guard before what the units have decided: compare the facts around a piece of work."""

from collections.abc import Callable, Collection, Sequence
from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.people.actions.consent import drop_overtaken_requests
from models.people.queries.consent import needs_second_office
from models.scoring.access import forget_sheets
from models.shared.dates import get_local_date
from models.shared.savepoint import open_savepoint
from models.voting.queries.mending.decided_facts import (
    DecidedFacts,
    Difference,
    list_differences,
    read_decided_facts,
)
from models.voting.refusals import DecisionDiffers
from models.voting.rules.differences import have_same_effect

_ATTEMPTS = 3


def list_office_clusters(me: Actor) -> list[int]:
    """List the clusters in which the actor's unit holds an office, or still finishes its year."""
    return sorted({seat.cluster_id for seat in me.seats if seat.offices or seat.finishes})


def keep_decisions[T](
    session: Session,
    me: Actor | None,
    cluster_ids: Collection[int],
    now: datetime,
    work: Callable[[], T],
    confirmed: Sequence[Difference] = (),
) -> T:
    """Do some work, and undo it if it changes a decided fact without a count or a second office.

    Who: whatever serves an officer or an administrator (`me` is none). `confirmed` is what a second
    office has agreed to; the work must then change exactly that. A head whom no other unit has
    ever joined has nobody to ask, and passes. Work that passes ends the requests which it has
    overtaken. Refuses: DecisionDiffers, and what `work` refuses.
    """
    before = _read_facts(session, me, cluster_ids, now)
    for _ in range(_ATTEMPTS):
        with open_savepoint(session) as savepoint:
            result = work()
            after = (
                _read_facts(session, me, cluster_ids, now) if savepoint.has_written() else before
            )
            refusal = _compare_facts(session, me, before, after, now)
            if have_same_effect(refusal.differences, confirmed):
                for old, new in zip(before, after, strict=True):
                    drop_overtaken_requests(
                        session, old.cluster_id, old.list_changed_kinds(new), now
                    )
                return result
            savepoint.undo()
        # On PostgreSQL the difference may be somebody else's, committed between the two readings.
        earlier = before
        before = _read_facts(session, me, cluster_ids, now)
        if earlier == before:
            break
    raise refusal


def _read_facts(
    session: Session, me: Actor | None, cluster_ids: Collection[int], now: datetime
) -> list[DecidedFacts]:
    forget_sheets(session)
    facts = [read_decided_facts(session, me, cluster_id, now) for cluster_id in cluster_ids]
    forget_sheets(session)  # the work must lock what it changes, and not find it cached
    return facts


def _compare_facts(
    session: Session,
    me: Actor | None,
    before: Sequence[DecidedFacts],
    after: Sequence[DecidedFacts],
    now: datetime,
) -> DecisionDiffers:
    """Return the differences of the first cluster that has any, or an empty list of them."""
    for old, new in zip(before, after, strict=True):
        differences = list_differences(session, me, old, new, get_local_date(now))
        if differences and (me is None or needs_second_office(session, me, old.cluster_id)):
            return DecisionDiffers(old.cluster_id, differences)
    return DecisionDiffers(0, [])
