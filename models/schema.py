"""The complete schema: every table, and every column that refers to a stored file."""

import re
from json import dumps

from sqlmodel import Session, SQLModel, col

from models.admin import tables as admin
from models.announcements import tables as announcements
from models.announcements.tables import Announcement
from models.autopilot import tables as autopilot
from models.consultation import tables as consultation
from models.consultation.tables import ConsultedDraft
from models.criteria import tables as criteria
from models.dossier import tables as dossier
from models.dossier.tables import DossierPaper
from models.elections import tables as elections
from models.honours import tables as honours
from models.meetings import tables as meetings
from models.meetings.tables import Invitee, MeetingPaper
from models.movements import tables as movements
from models.people import tables as people
from models.pledges import tables as pledges
from models.pledges.tables import AgreementWord, GoalReport, Registration
from models.practices import tables as practices
from models.practices.tables import Practice
from models.record import tables as record
from models.reminders import tables as reminders
from models.reports import tables as reports
from models.reports.tables import UnitReport
from models.scoring import tables as scoring
from models.scoring.tables import Evidence, SheetFile
from models.shared import audit, issued_papers, messaging_tables, restores
from models.shared.messaging_tables import Card
from models.shared.tables import select_columns
from models.voting import tables as voting
from models.voting.tables import Motion, OpenVote, WriteUpVersion
from models.year import tables as year

TABLES = (
    audit,
    issued_papers,
    messaging_tables,
    restores,
    people,
    criteria,
    record,
    scoring,
    year,
    autopilot,
    voting,
    practices,
    movements,
    announcements,
    consultation,
    pledges,
    reports,
    meetings,
    honours,
    elections,
    dossier,
    reminders,
    admin,
)
"""Every module with tables. Importing them completes the schema for bot, tests and migrations."""
METADATA = SQLModel.metadata


_HASHES = (
    Evidence.sha256,
    SheetFile.sha256,
    MeetingPaper.sha256,
    Invitee.authorisation,
    Announcement.sha256,
    AgreementWord.sha256,
    GoalReport.sha256,
    UnitReport.sha256,
    DossierPaper.sha256,
    ConsultedDraft.sha256,
    Practice.sha256,
    Registration.sha256,
    OpenVote.written,
    Motion.sha256,
    WriteUpVersion.sha256,
    issued_papers.PaperFile.sha256,
)
_HASH = re.compile(r"\b[0-9a-f]{64}\b")


def list_required_files(session: Session) -> frozenset[str]:
    """List the hashes of the files that the store must hold, because a row refers to them."""
    file_hashes: set[str] = set()
    for hashes in _HASHES:
        query = select_columns(hashes).where(col(hashes) != "").distinct()
        if hashes is Evidence.sha256:
            query = query.where(col(Evidence.url) == "")  # a link's hash is of its address
        file_hashes.update(session.scalars(query))
    return frozenset(file_hashes)


def list_known_files(session: Session) -> frozenset[str]:
    """List the hashes of all files that a row or an unsent draft refers to.

    Removed evidence keeps its row, and so its file. Cards hold unsent work, such as the file of an
    announcement.
    """
    hashes = set(list_required_files(session))
    for unsent in session.execute(select_columns(Card.kept, Card.drafts, Card.parked)):
        hashes.update(_HASH.findall(dumps(list(unsent))))
    return frozenset(hashes)
