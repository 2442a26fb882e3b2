"""Helpers and values that `test_outgoing_head.py` shares with other tests."""

from datetime import date, timedelta

from sqlalchemy import update

from models.people.tables import Office, OfficeTerm
from models.shared.dates import get_local_date

YEAR_END = date(2027, 12, 31)


def hand_over(sitting, first=date(2027, 1, 8), last=YEAR_END):
    """Make Thống kê the head for these days, and go to the first unless it is past."""
    stage, unit_id = sitting.stage, sitting.unit("Thống kê")
    office = {"cluster_id": sitting.cluster_id, "office": Office.HEAD}

    def work(session):
        session.execute(update(OfficeTerm).filter_by(**office).values(to_on=first - timedelta(1)))
        session.add(OfficeTerm(**office, unit_id=unit_id, from_on=first, to_on=last))

    stage.do(work)
    stage.clock.advance(max(first - get_local_date(stage.clock()), timedelta(0)))
