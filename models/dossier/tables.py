"""The tables of the dossier."""

from datetime import date, datetime

from sqlalchemy import JSON, Column
from sqlmodel import Field

from models.dossier.rules.dossier import FactKind, PaperKind
from models.shared.tables import Table, make_enum_column


class Dossier(Table, table=True):
    """The dispatch of a year's dossier (*hồ sơ đề nghị khen thưởng*) to the standing body."""

    cluster_id: int = Field(foreign_key="cluster.id", primary_key=True)
    year: int = Field(primary_key=True)
    sent_on: date
    receipt_no: str = Field(default="", max_length=60)
    """The number under which it was received; empty until that is recorded."""
    received_on: date | None = Field(default=None)
    by: int = Field(foreign_key="person.id")
    at: datetime
    returned_why: str = Field(default="", max_length=1000, sa_column_kwargs={"server_default": ""})
    """Why the standing body returned the newest edition; empty if it has not."""
    received_edition: int | None = Field(default=None)
    """The edition that the standing body received at its desk; None if the head typed it."""


class DossierFact(Table, table=True):
    """One thing that the last edition of a dossier states, to be compared with today's."""

    cluster_id: int = Field(foreign_key="cluster.id", primary_key=True)
    year: int = Field(primary_key=True)
    kind: FactKind = Field(sa_column=make_enum_column(FactKind, primary_key=True))
    ref: int = Field(primary_key=True)
    """The id of the period, proposal, term, unit or person."""
    value: str = Field(max_length=410)


class DossierDraft(Table, table=True):
    """The details that the head has entered for a year's papers, and what was downloaded."""

    cluster_id: int = Field(foreign_key="cluster.id", primary_key=True)
    year: int = Field(primary_key=True)
    submission_no: str = Field(default="", max_length=40)
    report_no: str = Field(default="", max_length=40)
    numbered_in: int | None = Field(default=None)
    """The calendar year to whose series `submission_no` and `report_no` belong."""
    mid_report_no: str = Field(default="", max_length=40)
    left_blank: list[str] = Field(default_factory=list, sa_column=Column(JSON, nullable=False))
    """The details that the head prefers to write in by hand."""
    downloaded: str = Field(default="", max_length=64)
    """The fingerprint of the contents that the head last downloaded."""
    secretary: str = Field(default="", max_length=100, sa_column_kwargs={"server_default": ""})
    """Who signs as secretary, if the head had to name somebody."""
    signer: dict[str, str] = Field(
        default_factory=dict, sa_column=Column(JSON, nullable=False, server_default="{}")
    )
    """By the id of the head's unit, who chairs and signs: “name, title”; empty for its leader."""
    report_texts: dict[str, str] = Field(
        default_factory=dict, sa_column=Column(JSON, nullable=False, server_default="{}")
    )
    """The head's own parts of the two reports, by the names that `left_blank` uses."""
    sent_numbers: dict[str, str] = Field(
        default_factory=dict, sa_column=Column(JSON, nullable=False, server_default="{}")
    )
    """The numbers of the submission and the report in the edition that was sent last."""
    renumbered: list[str] = Field(
        default_factory=list, sa_column=Column(JSON, nullable=False, server_default="[]")
    )
    """Those of `sent_numbers` that the head has given anew for a correction."""


class DossierPaper(Table, table=True):
    """A file that the head has finished and uploaded to replace a drafted paper of the dossier."""

    cluster_id: int = Field(foreign_key="cluster.id", primary_key=True)
    year: int = Field(primary_key=True)
    kind: PaperKind = Field(sa_column=make_enum_column(PaperKind, primary_key=True))
    sha256: str = Field(max_length=64, index=True)
    file_name: str = Field(max_length=100)
    by: int = Field(foreign_key="person.id")
    at: datetime
