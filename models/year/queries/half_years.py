"""The half of a year that a report is about, and the day on which its dossier was sent."""

from datetime import date
from typing import NamedTuple

from sqlmodel import Session

from models.dossier.tables import Dossier
from models.scoring.tables import PeriodCode


class HalfYear(NamedTuple):
    """The subject of a report: a cluster, a year, and its mid-year or year-end period."""

    cluster_id: int
    year: int
    code: PeriodCode


def find_dossier_sent_day(session: Session, cluster_id: int, year: int) -> date | None:
    """Return the day on which the year's dossier went to the standing body, if it has."""
    row = session.get(Dossier, (cluster_id, year))
    return row.sent_on if row else None
