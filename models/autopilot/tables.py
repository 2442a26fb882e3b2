"""What the calendar has already said in each cluster."""

from datetime import datetime

from sqlmodel import Field

from models.shared.tables import Table


class CalendarNotice(Table, table=True):
    """Something that the calendar has announced or asked in a cluster, and must not repeat."""

    cluster_id: int = Field(foreign_key="cluster.id", primary_key=True)
    key: str = Field(max_length=60, primary_key=True)
    at: datetime
