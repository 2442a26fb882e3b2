"""The date whose unit names a period's score table uses."""

from datetime import date

from sqlalchemy import func
from sqlmodel import Session, col

from models.scoring.tables import Period, TableVersion
from models.shared.dates import get_local_date
from models.shared.tables import select_columns


def find_table_day(session: Session, period: Period, today: date) -> date:
    """Return the day on which the table was agreed; today while it can still change."""
    query = select_columns(func.max(TableVersion.at)).where(
        col(TableVersion.period_id) == period.id
    )
    agreed_at = session.scalar(query) if period.stage.is_fixed else None
    return get_local_date(agreed_at) if agreed_at else today
