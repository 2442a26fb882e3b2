"""The tables of the handover. Terms of office are in `models.people.tables`."""

from datetime import datetime

from sqlalchemy import UniqueConstraint
from sqlmodel import Field

from models.shared.tables import Table


class Handover(Table, table=True):
    """The handover (*bàn giao*) of the head's office from one unit to another after a year."""

    id: int = Field(default=None, primary_key=True)
    cluster_id: int = Field(foreign_key="cluster.id", index=True)
    year: int
    """The year that the outgoing head ran."""
    outgoing_id: int = Field(foreign_key="unit.id")
    incoming_id: int = Field(foreign_key="unit.id")
    version: int = Field(default=1)
    """Counts the edits of the list, up to version 0.10.0. A button from before one is refused."""
    outgoing_by: int | None = Field(default=None, foreign_key="person.id")
    outgoing_at: datetime | None = Field(default=None)
    incoming_by: int | None = Field(default=None, foreign_key="person.id")
    incoming_at: datetime | None = Field(default=None)
    made_at: datetime

    __table_args__ = (UniqueConstraint("cluster_id", "year"),)


class HandoverItem(Table, table=True):
    """A line of the handover list, stored when the outgoing unit confirms it."""

    handover_id: int = Field(foreign_key="handover.id", primary_key=True)
    code: str = Field(max_length=40, primary_key=True)
    """A code of `rules.handover`, or `own:<n>` for a line added by hand, up to version 0.10.0."""
    title: str = Field(default="", max_length=200)
    """The text of an added line; the standard lines are translated when shown."""
    given: bool = Field(default=False)
    note: str = Field(default="", max_length=300)
