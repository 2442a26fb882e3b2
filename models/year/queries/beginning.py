"""What a cluster began with, and whether that can still be corrected."""

from datetime import date

from sqlmodel import Session, col, or_, select

from models.people.queries.year_kind import load_year_kind
from models.people.rules.beginning import Beginning, FirstStep
from models.people.tables import EmulationYear
from models.scoring.tables import NOT_CANCELLED, Entry, Evidence, Period, Sheet, SheetState
from models.year.queries.half_years import find_dossier_sent_day
from models.year.rules.steps import YearStep, compute_allowed_days


def load_beginning(session: Session, cluster_id: int) -> Beginning:
    """Load what was chosen when the cluster was set up."""
    years = select(EmulationYear).filter_by(cluster_id=cluster_id)
    first = session.exec(years.order_by(col(EmulationYear.year)).limit(1)).one()
    step = FirstStep.REVIEW if first.closing_chosen_on else FirstStep.START
    return Beginning(load_year_kind(session, cluster_id), first.year, step)


def can_correct_beginning(session: Session, cluster_id: int, today: date) -> bool:
    """Say whether no sheet is begun yet, and the first year has not ended without sheets."""
    beginning = load_beginning(session, cluster_id)
    _, last_day = compute_allowed_days(beginning.year, YearStep.HANDOVER, beginning.year_kind)
    if today > last_day or find_dossier_sent_day(session, cluster_id, beginning.year):
        return False

    is_begun = or_(
        col(Sheet.state) != SheetState.DRAFT,
        select(Entry.sheet_id).where(Entry.sheet_id == Sheet.id).exists(),
        select(Evidence.id).where(Evidence.sheet_id == Sheet.id).exists(),
    )
    sheets = select(Sheet.id).join(Period, col(Period.id) == Sheet.period_id)
    begun = sheets.where(Period.cluster_id == cluster_id, NOT_CANCELLED, is_begun)
    return session.scalar(begun.limit(1)) is None
