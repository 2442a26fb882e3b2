"""Whether a unit has been sent its appraisal as it stands, and has accepted or explained that."""

from datetime import datetime

from sqlmodel import Session, col

from models.scoring.tables import Appraisal, Entry, Exchange, ExchangeKind, Sheet, Submission
from models.shared.audit import Audit
from models.shared.tables import select_columns

ACCEPTED = "accepted-appraisal"
"""The audit log's verb for a unit's acceptance of its appraisal."""

_IS_IN_ANSWER = (
    select_columns(Exchange.id)
    .where(
        col(Exchange.sheet_id) == Appraisal.sheet_id,
        col(Exchange.code) == Appraisal.code,
        col(Exchange.answered_at) == Appraisal.at,
    )
    .correlate(Appraisal)
    .exists()
)
# The answer to an explanation has told the unit of the change that it made.
_IS_APPRAISED_ANEW = (col(Appraisal.at) > Sheet.appraised_at) & ~_IS_IN_ANSWER
# New evidence or a note keeps an item's appraisal, but the appraiser has yet to see it.
_IS_RESUBMITTED = (
    select_columns(Entry.code)
    .join(Submission, col(Submission.sheet_id) == Entry.sheet_id)
    .where(col(Entry.sheet_id) == Appraisal.sheet_id, col(Entry.code) == Appraisal.code)
    .where(col(Entry.at) > Sheet.appraised_at, col(Submission.at) >= Entry.at)
    .correlate(Appraisal, Sheet)
    .exists()
)
_UNSENT_CHANGES = select_columns(Appraisal.code).where(
    col(Appraisal.sheet_id) == Sheet.id, _IS_APPRAISED_ANEW | _IS_RESUBMITTED
)
IS_UNSENT = col(Sheet.appraised_at).is_(None) | _UNSENT_CHANGES.correlate(Sheet).exists()
"""The condition, during the appraisal, for a sheet whose result was never sent or has changed."""
_IS_EXPLAINED = (
    select_columns(Exchange.id)
    .where(
        col(Exchange.sheet_id) == Appraisal.sheet_id,
        col(Exchange.code) == Appraisal.code,
        col(Exchange.kind) == ExchangeKind.EXPLANATION,
    )
    .exists()
)
HAS_UNEXPLAINED_CHANGE = (
    select_columns(Appraisal.code)
    .where(col(Appraisal.sheet_id) == Sheet.id, col(Appraisal.reason) != "", ~_IS_EXPLAINED)
    .exists()
)
"""The condition for a sheet with a changed item that its unit has not explained."""


def list_unexplained_sheets(session: Session, period_id: int) -> set[int]:
    """Return the ids of a period's sheets whose units have a changed item left to explain."""
    query = select_columns(Sheet.id).where(
        col(Sheet.period_id) == period_id, HAS_UNEXPLAINED_CHANGE
    )
    return set(session.scalars(query))


def list_unsent_changes(session: Session, sheet_id: int) -> set[str]:
    """Return the codes of a sheet's appraised items that have changed since its result was sent."""
    return set(session.scalars(_UNSENT_CHANGES.where(col(Sheet.id) == sheet_id)))


def list_accepted_sheets(session: Session, sheet_ids: list[int]) -> set[int]:
    """Return the ids of those sheets whose units have accepted the appraisal as it stands."""
    things = {f"sheet:{sheet_id}": sheet_id for sheet_id in sheet_ids}
    acceptances = select_columns(Audit.thing, Audit.new).where(
        col(Audit.thing).in_(list(things)), col(Audit.verb) == ACCEPTED
    )
    accepted = {
        (things[thing], datetime.fromisoformat(new["told"]))
        for thing, new in session.execute(acceptances)
    }
    if not accepted:
        return set()

    sent = select_columns(Sheet.id, Sheet.appraised_at).where(
        col(Sheet.id).in_(sheet_ids), ~IS_UNSENT
    )
    return {sheet_id for sheet_id, at in session.execute(sent) if (sheet_id, at) in accepted}
