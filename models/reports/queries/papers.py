"""List the papers that go with a unit's sheet, each with its state."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from enum import Enum, auto

from sqlmodel import Session

from models.criteria.rules.settings import EvidenceType
from models.people.queries.features import load_features
from models.people.queries.members import list_member_units
from models.people.rules.features import Feature
from models.people.tables import EmulationYear
from models.reports.tables import UnitReport
from models.scoring.queries.sheets.proxy import list_files
from models.scoring.queries.sheets.sheet import SheetDetails, SheetStatus
from models.scoring.rules.sheet_papers import SIGNED, is_outdated, names_report, names_sheet
from models.scoring.tables import REVIEWS, SheetFile
from models.year.queries.half_years import find_dossier_sent_day


class PaperPlace(Enum):
    """Where a paper is kept: the report with the year's reports, the others with the sheet."""

    REPORT = auto()
    SIGNED_SHEET = auto()
    OTHER = auto()


class PaperState(Enum):
    """How far a paper is."""

    MISSING = auto()
    WRITTEN = auto()
    """A report that is typed but not handed in; it goes with the sheet."""
    OUTDATED = auto()
    """Signed for another total."""
    PRESENT = auto()


@dataclass(frozen=True, slots=True)
class SheetPaper:
    """A paper that is asked for with a sheet, or that its unit has sent."""

    kind: PaperPlace
    state: PaperState
    required: bool
    position: int = 0
    """The place of an `OTHER` paper in the criteria table's list, from 1."""
    document: EvidenceType | None = None
    """What the criteria table calls it."""
    signed_by: str = ""
    signed_for: Decimal | None = None
    """The total that an outdated signed copy shows."""

    @property
    def is_missing(self) -> bool:
        """Whether the unit still has to send it."""
        return self.state is PaperState.OUTDATED or (
            self.required and self.state is not PaperState.PRESENT
        )


def list_papers(session: Session, view: SheetDetails, today: date | None) -> tuple[SheetPaper, ...]:
    """List a sheet's papers for its own unit: the report, the signed copy, then the others.

    The report and the signed copy are listed once, whoever asks for them and by whatever name.
    `today` tells whether the unit has left the cluster.
    """
    status = view.status
    files = [file for file in list_files(session, status.sheet_id) if not file.by_proxy]
    has_reports = _is_report_kept_apart(session, status, today)
    report = SheetPaper(PaperPlace.REPORT, PaperState.MISSING, required=False)
    signed = SheetPaper(PaperPlace.SIGNED_SHEET, PaperState.MISSING, required=False)
    others = []
    for paper in _list_asked(view, files):
        name = paper.document.vi if paper.document else ""
        if not signed.document and names_sheet(name):
            signed = replace(paper, kind=PaperPlace.SIGNED_SHEET, position=0)
        elif has_reports and not report.document and names_report(name):
            report = replace(paper, kind=PaperPlace.REPORT, position=0)
        else:
            others.append(paper)
    known = (
        _check_report(session, status, report) if has_reports else None,
        _check_signed_copy(signed, files, view.signed_points),
    )
    return (*filter(None, known), *others)


def select_missing_papers(status: SheetStatus, papers: Sequence[SheetPaper]) -> list[SheetPaper]:
    """Return the papers to ask the unit for. A sheet entered on its behalf came with its own."""
    if status.proxy or status.period.stage.is_fixed:
        return []
    return [paper for paper in papers if paper.is_missing]


def _is_report_kept_apart(session: Session, status: SheetStatus, today: date | None) -> bool:
    """Say whether the unit's report is one of the year's reports, which a former member cannot add.

    Otherwise, one that the criteria table asks for is attached to the sheet like any other paper.
    """
    period = status.period
    if period.code not in REVIEWS:
        return False
    if Feature.REPORTS not in load_features(session, period.cluster_id):
        return False
    row = session.get(UnitReport, (period.cluster_id, period.year, period.code, status.unit_id))
    if today is None or (row and row.handed_in_at):
        return True
    return any(
        x.unit_id == status.unit_id for x in list_member_units(session, period.cluster_id, today)
    )


def _list_asked(view: SheetDetails, files: Sequence[SheetFile]) -> Iterator[SheetPaper]:
    table = view.loaded.table
    sent = {file.paper for file in files}
    for position, piece in enumerate(table.package, start=1):
        document = table.evidence_types[piece.evidence]
        if not document.auto:
            state = PaperState.PRESENT if document.code in sent else PaperState.MISSING
            yield SheetPaper(
                kind=PaperPlace.OTHER,
                state=state,
                required=piece.required,
                position=position,
                document=document,
                signed_by=piece.signed_by_vi,
            )


def _check_signed_copy(
    paper: SheetPaper, files: Sequence[SheetFile], total: Decimal
) -> SheetPaper | None:
    copies = [file for file in files if file.paper == SIGNED]
    if not copies:
        return paper if paper.document else None
    if all(is_outdated(file.paper, file.points, total) for file in copies):
        return replace(paper, state=PaperState.OUTDATED, signed_for=copies[-1].points)
    return replace(paper, state=PaperState.PRESENT)


def _check_report(session: Session, status: SheetStatus, paper: SheetPaper) -> SheetPaper | None:
    """Return the report with its state; None if nobody asks for it, or can take it any more."""
    period = status.period
    row = session.get(UnitReport, (period.cluster_id, period.year, period.code, status.unit_id))
    if row is not None and row.handed_in_at is not None:
        return replace(paper, state=PaperState.PRESENT)
    year = session.get(EmulationYear, (period.cluster_id, period.year))
    is_in_calendar = bool(year and year.planned_at and year.planned_at < period.due_at)
    if not (is_in_calendar or paper.document):
        return None
    if find_dossier_sent_day(session, period.cluster_id, period.year):
        return None
    state = PaperState.WRITTEN if row is not None and row.results else PaperState.MISSING
    return replace(paper, state=state, required=paper.required or is_in_calendar)
