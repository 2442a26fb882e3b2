"""The tables of the agreement, registrations and targets."""

from datetime import datetime

from sqlalchemy import JSON, Column, Text, false
from sqlmodel import Field

from models.shared.tables import Table


class Agreement(Table, table=True):
    """One text of the agreement, put up for signing. A new text is a new row, signed again."""

    id: int = Field(default=None, primary_key=True)
    cluster_id: int = Field(foreign_key="cluster.id", index=True)
    year: int
    draft: str = Field(max_length=60, unique=True)
    """The idempotency key, like `Announcement.draft`."""
    contents: list[list[str]] = Field(sa_column=Column(JSON, nullable=False))
    """The contents, each as [text, unit of measure, planned figure]."""
    text_hash: str = Field(max_length=64)
    """The hash of cluster, year and contents, which is what a unit signs."""
    sign_by: datetime = Field(index=True)
    by: int = Field(foreign_key="person.id")
    at: datetime
    replaced_at: datetime | None = Field(default=None)
    """When a newer text replaced this one."""


class AgreementWord(Table, table=True):
    """A unit's signature of an agreement, or its refusal to sign."""

    agreement_id: int = Field(foreign_key="agreement.id", primary_key=True)
    unit_id: int = Field(foreign_key="unit.id", primary_key=True)
    signed: bool
    said: str = Field(default="", sa_column=Column(Text, nullable=False))
    """The reservation added to a signature, or the reason for refusing."""
    person_id: int = Field(foreign_key="person.id")
    """The leader who answered; for a signature on paper, the person who recorded it."""
    at: datetime
    sha256: str = Field(default="", max_length=64, index=True)
    """The hash of the signed page, if it was signed on paper."""
    file_name: str = Field(default="", max_length=100)


class Registration(Table, table=True):
    """One version of a unit's registration. A change is a new row; the last confirmed counts."""

    id: int = Field(default=None, primary_key=True)
    cluster_id: int = Field(foreign_key="cluster.id", index=True)
    year: int
    unit_id: int = Field(foreign_key="unit.id")
    draft: str = Field(max_length=60, unique=True)
    """The idempotency key, like `Announcement.draft`."""
    titles: list[str] = Field(sa_column=Column(JSON, nullable=False))
    """The names of the titles and awards that the unit aims at."""
    targets: list[list[str]] = Field(sa_column=Column(JSON, nullable=False))
    """The unit's own targets, each as [text, unit of measure, planned figure]."""
    why: str = Field(default="", max_length=1000)
    """The reason for a change after the registration deadline."""
    by: int = Field(foreign_key="person.id")
    at: datetime
    confirmed_by: int | None = Field(default=None, foreign_key="person.id")
    """The unit's leader, or who recorded a paper registration; None while unconfirmed."""
    confirmed_at: datetime | None = Field(default=None)
    sha256: str = Field(
        default="", max_length=64, index=True, sa_column_kwargs={"server_default": ""}
    )
    """The hash of the signed page, if the unit registered on paper."""
    file_name: str = Field(default="", max_length=100, sa_column_kwargs={"server_default": ""})


class GoalReport(Table, table=True):
    """A unit's progress report on a target of the year; the latest one counts."""

    id: int = Field(default=None, primary_key=True)
    cluster_id: int = Field(foreign_key="cluster.id", index=True)
    year: int
    unit_id: int = Field(foreign_key="unit.id")
    goal: str = Field(max_length=12)
    """The target's key, from `models.pledges.rules.goal.make_target_key`."""
    amount: str = Field(default="", max_length=60)
    """The number as it was typed; empty where the target has none."""
    actual: str = Field(default="", max_length=40)
    """The amount as a decimal in the target's unit of measure."""
    done: bool = Field(default=False)
    """Whether the unit says that it has reached a target without a planned figure."""
    said: str = Field(default="", max_length=500)
    sha256: str = Field(default="", max_length=64, index=True)
    """The hash of the file that proves it; empty for none."""
    file_name: str = Field(default="", max_length=100)
    file_kind: str = Field(default="", max_length=20, sa_column_kwargs={"server_default": ""})
    file_size: int = Field(default=0, sa_column_kwargs={"server_default": "0"})
    by: int = Field(foreign_key="person.id")
    at: datetime
    is_under_way: bool = Field(default=False, sa_column_kwargs={"server_default": false()})
    """Whether the unit says that it has not reached it. A mere remark says neither."""
