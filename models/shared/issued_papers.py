"""Signed, numbered and sent papers, kept for good.

The transaction that issues a paper stores its complete wording. The file is rendered from that
wording afterwards, and the first rendering to be recorded is the only one ever handed out.
"""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import date, datetime
from typing import Any

from sqlalchemy import JSON, Column, UniqueConstraint, null, update
from sqlmodel import Field, Session, col, select

from models.shared.tables import Table, copy_fields, insert_new, select_columns

Wording = Mapping[str, Any]
"""Everything that a file says, as plain JSON."""


class PaperEdition(Table, table=True):
    """One edition of a paper or dossier. It never changes: a correction is the next edition."""

    subject: str = Field(max_length=40, primary_key=True)
    """`count:7`, `agreement:3` or `dossier:5:2026`."""
    number: int = Field(primary_key=True)
    dated: date
    redrawn: bool
    """Drawn from the data of its day, because nothing was stored when it was issued."""
    fingerprint: str = Field(max_length=64)
    """Identifies the act that it documents: a set of signatures, or one sending."""
    at: datetime


class PaperFile(Table, table=True):
    """A file of an edition: its wording until it is rendered, then its hash in the file store."""

    id: int = Field(default=None, primary_key=True)
    subject: str = Field(max_length=40)
    edition: int
    name: str = Field(max_length=200)
    wording: Any = Field(default=None, sa_column=Column(JSON(none_as_null=True), nullable=True))
    sha256: str = Field(default="", max_length=64, index=True)

    __table_args__ = (UniqueConstraint("subject", "edition", "name"),)


@dataclass(frozen=True, slots=True)
class Edition:
    """An edition as screens and papers name it; the fields are those of `PaperEdition`."""

    subject: str
    number: int
    dated: date
    redrawn: bool = False
    fingerprint: str = ""


def list_editions(session: Session, subject: str) -> tuple[Edition, ...]:
    """Return a subject's editions, oldest first."""
    query = select(PaperEdition).filter_by(subject=subject).order_by(col(PaperEdition.number))
    return tuple(Edition(**copy_fields(Edition, row)) for row in session.exec(query))


def read_storing_time(session: Session, edition: Edition) -> datetime:
    """Return when an edition was stored."""
    return session.get_one(PaperEdition, (edition.subject, edition.number)).at


def list_files(session: Session, edition: Edition) -> Sequence[PaperFile]:
    """Return an edition's files in the order in which they were stored."""
    query = select(PaperFile).filter_by(subject=edition.subject, edition=edition.number)
    return session.exec(query.order_by(col(PaperFile.id))).all()


def add_edition(
    session: Session,
    edition: Edition,
    files: Sequence[tuple[str, Wording | None, str]],
    now: datetime,
) -> None:
    """Store an edition with its files (name, wording, hash), unless it exists already."""
    if insert_new(session, PaperEdition, **asdict(edition), at=now):
        subject = edition.subject
        number = edition.number
        session.add_all(
            PaperFile(subject=subject, edition=number, name=name, wording=wording, sha256=sha256)
            for name, wording, sha256 in files
        )


def list_unrendered(session: Session) -> Sequence[int]:
    """Return the ids of the files that have only their wording so far."""
    query = select_columns(PaperFile.id).filter_by(sha256="").order_by(col(PaperFile.id))
    return session.scalars(query).all()


def read_file(session: Session, file_id: int) -> tuple[str, Wording]:
    """Return a file's hash and wording; exactly one of them is empty."""
    row = session.execute(
        select_columns(PaperFile.sha256, PaperFile.wording).filter_by(id=file_id)
    ).one()
    return row.sha256, row.wording or {}


def record_rendering(session: Session, file_id: int, sha256: str) -> str:
    """Record a file's hash unless another process was first; return the hash that holds."""
    unrendered = update(PaperFile).filter_by(id=file_id, sha256="")
    session.execute(unrendered.values(sha256=sha256, wording=null()))
    return read_file(session, file_id)[0]
