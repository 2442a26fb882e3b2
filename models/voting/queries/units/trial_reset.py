"""What a cluster has done during a trial, and who has to agree before it starts again."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.dossier.tables import Dossier
from models.meetings.tables import Meeting
from models.people import access
from models.people.access import Actor, Right
from models.people.queries.consent import list_past_holders
from models.people.queries.members import list_member_units
from models.pledges.tables import Agreement, AgreementWord
from models.record.tables import RecordEntry
from models.scoring.tables import Entry, Period, Sheet, SheetState
from models.shared.dates import get_local_date
from models.shared.issued_papers import PaperEdition
from models.voting.refusals import NoLongerATrial
from models.voting.tables import Motion, MotionState

LONGEST_TRIAL = timedelta(days=365)
"""A cluster that has worked for longer would lose the years that it has finished."""
NO_UNIT = 0
"""In a request for consent: no unit has a say of its own, so only a second office can answer."""


@dataclass(frozen=True, slots=True)
class Trial:
    """What starting again would put into the archive."""

    sheets: int
    """The sheets that were handed in or have an answer."""
    votes: int
    meetings: int
    is_dossier_sent: bool
    open_session_id: int | None
    """A session with a vote that is still open."""
    consenting_units: tuple[int, ...]
    """The units for which consent is needed; empty if the head decides alone."""


def load_trial(session: Session, me: Actor, cluster_id: int, now: datetime) -> Trial:
    """Count the cluster's work so far. Raises NotForYou, NotYourCluster, NoLongerATrial."""
    access.require_right(me, cluster_id, Right.RUN)
    _require_recent(session, cluster_id, now)
    has_answer = select(Entry.sheet_id).where(Entry.sheet_id == Sheet.id).exists()
    begun = session.exec(
        select(Sheet.unit_id)
        .join(Period, col(Period.id) == Sheet.period_id)
        .where(Period.cluster_id == cluster_id, (col(Sheet.state) != SheetState.DRAFT) | has_answer)
    ).all()
    signed = session.exec(
        select(AgreementWord.unit_id)
        .join(Agreement, col(Agreement.id) == AgreementWord.agreement_id)
        .where(Agreement.cluster_id == cluster_id)
    ).all()
    votes = session.exec(
        select(Motion).where(Motion.cluster_id == cluster_id, col(Motion.opened_at).is_not(None))
    ).all()
    # An edition stays when the head takes back that the dossier was sent.
    is_dossier_sent = bool(
        _count_rows(session, Dossier, Dossier.cluster_id == cluster_id)
        or _count_rows(
            session, PaperEdition, col(PaperEdition.subject).like(f"dossier:{cluster_id}:%")
        )
    )
    joined = _list_other_joined_units(session, me, cluster_id, now)
    others_worked = bool(votes or {*begun, *signed} - access.list_own_unit_ids(me, cluster_id))
    needs_consent = is_dossier_sent or (bool(joined) and others_worked)
    return Trial(
        sheets=len(begun),
        votes=len(votes),
        meetings=_count_rows(session, Meeting, Meeting.cluster_id == cluster_id),
        is_dossier_sent=is_dossier_sent,
        open_session_id=next((x.session_id for x in votes if x.state is MotionState.OPEN), None),
        consenting_units=(joined or (NO_UNIT,)) if needs_consent else (),
    )


def _count_rows(session: Session, table: type, condition: Any) -> int:
    return session.exec(select(func.count()).select_from(table).where(condition)).one()


def _require_recent(session: Session, cluster_id: int, now: datetime) -> None:
    is_old = col(RecordEntry.at) < now - LONGEST_TRIAL
    if _count_rows(session, RecordEntry, (col(RecordEntry.cluster_id) == cluster_id) & is_old):
        raise NoLongerATrial


def _list_other_joined_units(
    session: Session, me: Actor, cluster_id: int, now: datetime
) -> tuple[int, ...]:
    """List the members, apart from the head's unit, for which anybody has ever joined."""
    held = {unit_id for unit_id, _, _ in list_past_holders(session, cluster_id)}
    held -= {access.require_right(me, cluster_id, Right.RUN).unit_id}
    members = list_member_units(session, cluster_id, get_local_date(now))
    return tuple(member.unit_id for member in members if member.unit_id in held)
