"""A year's dossier (*hồ sơ đề nghị khen thưởng*): which papers are there, and what is missing."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.dossier.queries.cluster_report import ClusterReport, load_cluster_report
from models.dossier.queries.paper_details import PaperDetails, load_details
from models.dossier.rules.dossier import PaperKind
from models.dossier.tables import Dossier, DossierPaper
from models.honours.queries.honours import GONE, ProposedHonour, list_proposals, load_year_honours
from models.honours.tables import HonourState
from models.meetings.queries.meeting import ROLL_AFTER
from models.meetings.tables import Meeting, MeetingKind
from models.people import access
from models.people.access import Actor, Right, holds_right
from models.people.queries.features import load_features
from models.people.queries.members import map_unit_codes
from models.people.rules.features import Feature
from models.people.tables import Cluster
from models.reports.queries.report import list_unit_reports
from models.scoring.queries.period import find_agreed_version, find_period
from models.scoring.rules.stages import TableApproval
from models.scoring.tables import PeriodCode
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.shared.issued_papers import Edition, list_editions, list_files
from models.shared.tables import select_columns
from models.voting.queries.conferences.programme import find_preparatory_meeting
from models.voting.queries.deciding.score_table_votes import find_approval
from models.voting.queries.motion import list_session_motions
from models.voting.queries.outcome.minutes import (
    list_count_papers,
    list_uncovered_motions,
    load_issuer,
)
from models.voting.queries.outcome.signers import REVIEWS
from models.voting.rules.motion import MotionKind, read_options
from models.voting.tables import Motion, MotionState, ReviewSession, is_revote_of
from models.year.queries.calendar import load_year_calendar
from models.year.queries.conferences import ConferenceStatus
from models.year.queries.half_years import HalfYear
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import YearStep


@dataclass(frozen=True, slots=True)
class DossierPaperState:
    """A paper of the dossier: drafted from the data, or finished by the head.

    `drafted` says whether there is a draft, and `missing` counts what it still lacks. `refs` holds
    the ids of what it is drafted from or waits for: a period, a meeting, sessions or count minutes.
    """

    kind: PaperKind
    drafted: bool
    missing: int = 0
    refs: tuple[int, ...] = ()
    sha256: str = ""
    file_name: str = ""

    @property
    def there(self) -> bool:
        """Whether the dossier has this paper, as a draft or a finished file."""
        return self.drafted or bool(self.sha256)

    @property
    def whole(self) -> bool:
        """Whether the paper is complete."""
        return bool(self.sha256) or (self.drafted and not self.missing)


@dataclass(frozen=True, slots=True, kw_only=True)
class DossierState:
    """The dossier of a cluster's year, with the day on which it was sent and its receipt."""

    cluster_id: int
    cluster_name: str
    year: int
    papers: tuple[DossierPaperState, ...]
    may_run: bool
    sent_on: date | None = None
    receipt_no: str = ""
    received_on: date | None = None
    sent_at: datetime | None = None
    """When it was recorded as sent."""
    editions: tuple[Edition, ...] = ()
    """All stored editions, including those whose sending was undone."""
    as_sent: bool = False
    """Whether this is the dossier of `sent_at` rather than today's."""
    sent_files: tuple[str, ...] = ()
    """The file names of the last edition."""
    sent_unfinished: tuple[DossierPaperState, ...] = ()
    """The drafts that were incomplete when the last edition was stored."""
    returned_why: str = ""
    """Why the standing body has returned it, until a correction is sent."""
    conference: ConferenceStatus
    is_table_voted: bool
    """Whether the score table is locked as the units approved it."""

    def can_omit(self, kind: PaperKind) -> bool:
        """Say whether a paper is the minutes of a review that was decided without a meeting."""
        is_unheld = self.conference in (ConferenceStatus.PAST, ConferenceStatus.NOT_NEEDED)
        is_absent = kind is PaperKind.MINUTES and not self.get_paper(kind).there
        return is_absent and is_unheld and self.is_table_voted

    @property
    def sent_editions(self) -> tuple[Edition, ...]:
        """The edition that is recorded as sent, and its corrections."""
        return tuple(edition for edition in self.editions if edition.fingerprint == self._sending)

    @property
    def unnumbered(self) -> int:
        """How many count minutes cannot be enclosed, because they have no number yet."""
        count = self.get_paper(PaperKind.COUNT)
        return 0 if count.sha256 else count.missing

    @property
    def download_subject(self) -> str:
        """The subject under which the papers are kept that the head took to be signed."""
        return f"download:{self.cluster_id}:{self.year}"

    @property
    def _sending(self) -> str:
        return str(self.sent_at.timestamp()) if self.sent_at else ""

    def get_next_edition(self, dated: date) -> Edition:
        """Return the edition under which the dossier is stored next."""
        subject = f"dossier:{self.cluster_id}:{self.year}"
        return Edition(subject, len(self.editions) + 1, dated, fingerprint=self._sending)

    def get_paper(self, kind: PaperKind) -> DossierPaperState:
        """Return the paper of this kind."""
        return next(paper for paper in self.papers if paper.kind is kind)


def load_dossier_state(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> DossierState:
    """Load the dossier as of `now`. Raises NotYourCluster."""
    access.get_seat(me, cluster_id)
    row = session.get(Dossier, (cluster_id, year))
    editions = list_editions(session, f"dossier:{cluster_id}:{year}")
    period = find_period(session, cluster_id, year, PeriodCode.YEAR_END)
    approval = find_approval(session, period) if period and period.stage.is_fixed else None
    calendar = load_year_calendar(session, cluster_id, year, now)
    return DossierState(
        cluster_id=cluster_id,
        cluster_name=session.get_one(Cluster, cluster_id).name,
        year=year,
        papers=_list_paper_states(session, cluster_id, year, now),
        may_run=holds_right(me, cluster_id, Right.MANAGE, year),
        sent_on=row.sent_on if row else None,
        receipt_no=row.receipt_no if row else "",
        received_on=row.received_on if row else None,
        sent_at=row.at if row else None,
        returned_why=row.returned_why if row else "",
        editions=editions,
        sent_files=tuple(x.name for x in list_files(session, editions[-1])) if editions else (),
        sent_unfinished=_list_unfinished(session, editions[-1]) if editions else (),
        conference=calendar.find_status(YearStep.YEAR_REVIEW, now),
        is_table_voted=approval is TableApproval.APPROVED,
    )


def _list_unfinished(session: Session, edition: Edition) -> tuple[DossierPaperState, ...]:
    query = select_columns(Audit.new).filter_by(
        thing=edition.subject, verb=audit_verbs.PAPERS_UNFINISHED, part=str(edition.number)
    )
    noted = session.scalars(query).first() or {}
    return tuple(
        DossierPaperState(PaperKind(kind), drafted=True, missing=n) for kind, n in noted.items()
    )


def read_sent_state(session: Session, me: Actor, cluster_id: int, year: int) -> DossierState | None:
    """Return the dossier with the papers that existed when it was sent; None if it was not."""
    row = session.get(Dossier, (cluster_id, year))
    if row is None:
        return None
    state = load_dossier_state(session, me, cluster_id, year, row.at)
    # The versions that stored no dossier enclosed the count minutes of every session.
    counted, waiting = _list_count_minutes(session, cluster_id, year, row.at, with_polls=True)
    count = replace(
        state.get_paper(PaperKind.COUNT), drafted=bool(counted), refs=(*waiting, *counted)
    )
    papers = tuple(count if paper.kind is count.kind else paper for paper in state.papers)
    return replace(state, papers=papers, as_sent=True)


def read_report(session: Session, me: Actor, dossier: DossierState, now: datetime) -> ClusterReport:
    """Return the year's report as of `now`, with the proposals that belong in this dossier."""
    half = HalfYear(dossier.cluster_id, dossier.year, PeriodCode.YEAR_END)
    report = load_cluster_report(session, me, half, now)
    if not dossier.as_sent:
        return report
    sent = [proposal for proposal in report.proposals if proposal.state is not HonourState.PROPOSED]
    sent += _list_withdrawn_since(session, me, dossier, now)
    codes = [proposal.code for proposal in sent]
    sent.sort(key=lambda proposal: codes.index(proposal.code))
    figures = replace(report.figures, proposals=len(sent))
    return replace(report, proposals=tuple(sent), figures=figures)


def _list_withdrawn_since(
    session: Session, me: Actor, dossier: DossierState, sent_at: datetime
) -> list[ProposedHonour]:
    """Return the proposals that went with the dossier and were withdrawn afterwards."""
    query = (
        select_columns(Audit.new)
        .filter_by(
            thing=f"honours:{dossier.cluster_id}:{dossier.year}", verb=audit_verbs.HONOUR_FORWARDED
        )
        .where(col(Audit.at) >= sent_at)
    )
    went = {(facts["unit"], facts["code"]) for facts in session.scalars(query)}
    gone = load_year_honours(
        session, me, dossier.cluster_id, dossier.year, get_local_date(sent_at)
    ).withdrawn
    units = map_unit_codes(session, [proposal.unit_id for proposal in gone])
    return [proposal for proposal in gone if (units[proposal.unit_id], proposal.code) in went]


def list_sent_dossiers(session: Session, cluster_id: int, years: Sequence[int]) -> list[Dossier]:
    """List the dossiers of these years that were sent, the latest year first."""
    query = select(Dossier).where(Dossier.cluster_id == cluster_id, col(Dossier.year).in_(years))
    return list(session.exec(query.order_by(col(Dossier.year).desc())).all())


def _list_paper_states(
    session: Session, cluster_id: int, year: int, now: datetime
) -> tuple[DossierPaperState, ...]:
    query = select(DossierPaper).where(
        DossierPaper.cluster_id == cluster_id, DossierPaper.year == year
    )
    done = {row.kind: (row.sha256, row.file_name) for row in session.exec(query)}
    drafts = _map_drafts(session, cluster_id, year, now)
    return tuple(DossierPaperState(kind, *drafts[kind], *done.get(kind, ())) for kind in PaperKind)


def _map_drafts(
    session: Session, cluster_id: int, year: int, now: datetime
) -> Mapping[PaperKind, tuple[bool, int, tuple[int, ...]]]:
    """Map each kind of paper to the `drafted`, `missing` and `refs` of its `DossierPaperState`."""
    proposed = any(
        proposal.state is not GONE for proposal in list_proposals(session, cluster_id, year)
    )
    half = HalfYear(cluster_id, year, PeriodCode.YEAR_END)
    sent = session.get(Dossier, (cluster_id, year))
    asked = Feature.REPORTS in load_features(session, cluster_id)
    as_of = get_local_date(sent.at if sent else now)
    units = list_unit_reports(session, half, as_of) if asked else ()
    period = find_period(session, cluster_id, year, PeriodCode.YEAR_END)
    agreed = find_agreed_version(session, cluster_id, year) is not None
    meeting = _find_review_meeting(session, cluster_id, year, now)
    preparatory = find_preparatory_meeting(session, meeting) if meeting else None
    counted, waiting = _list_count_minutes(session, cluster_id, year, now)
    return {
        PaperKind.SUBMISSION: (proposed, 0, ()),
        PaperKind.REPORT: (True, sum(unit.is_missing for unit in units), ()),
        PaperKind.SCORES: (agreed, 0, (period.id,) if period else ()),
        PaperKind.MINUTES: (
            meeting is not None,
            int(meeting is not None and meeting.closed_at is None),
            tuple(held.id for held in (meeting, preparatory) if held),
        ),
        PaperKind.COUNT: (bool(counted), len(waiting), (*waiting, *counted)),
        PaperKind.PROPOSALS: (proposed, 0, ()),
    }


def read_details(session: Session, half: HalfYear, now: datetime) -> PaperDetails:
    """Return the details of a review's papers, and of its minutes once its meeting has begun."""
    kinds = REVIEWS if half.code is PeriodCode.YEAR_END else (MeetingKind.MID_YEAR,)
    meeting = _find_review_meeting(session, half.cluster_id, half.year, now, kinds)
    day = get_local_date(meeting.starts_at if meeting else now)
    secretary = load_issuer(session, half.cluster_id, day, half.year).secretary
    details = load_details(
        session,
        half,
        meeting.id if meeting else None,
        lacks_secretary=not secretary,
        preparatory=find_preparatory_meeting(session, meeting) if meeting else None,
    )
    coming = (
        select(Meeting.id)
        .filter_by(cluster_id=half.cluster_id, year=half.year, kind=REVIEW_OF[half.code].kind)
        .filter_by(cancelled_at=None, closed_at=None)
        .where(col(Meeting.called_at).is_not(None), Meeting.starts_at > now - ROLL_AFTER)
    )
    return replace(details, coming_id=session.exec(coming).first())


def has_own_minutes(session: Session, cluster_id: int, year: int) -> bool:
    """Say whether the head has enclosed minutes of the review that she wrote herself."""
    query = select(DossierPaper).filter_by(cluster_id=cluster_id, year=year, kind=PaperKind.MINUTES)
    return session.exec(query).first() is not None


def find_open_session(session: Session, session_ids: Sequence[int]) -> int | None:
    """Return one of these sessions that has an open vote."""
    query = select_columns(Motion.session_id).where(
        col(Motion.session_id).in_(session_ids), col(Motion.state) == MotionState.OPEN
    )
    return session.scalars(query).first()


def _find_review_meeting(
    session: Session,
    cluster_id: int,
    year: int,
    now: datetime,
    kinds: Sequence[MeetingKind] = REVIEWS,
) -> Meeting | None:
    """Find the review meeting for the minutes: the latest with a session, else the latest.

    A conference takes the place of the preparatory meeting that it has followed.
    """
    query = (
        select(Meeting, ReviewSession.id)
        .outerjoin(
            ReviewSession,
            (col(ReviewSession.meeting_id) == Meeting.id) & col(ReviewSession.dropped_at).is_(None),
        )
        .where(
            Meeting.cluster_id == cluster_id,
            Meeting.year == year,
            col(Meeting.kind).in_(kinds),
            col(Meeting.called_at).is_not(None),
            col(Meeting.cancelled_at).is_(None),
            col(Meeting.roll_opened_at).is_not(None),
            Meeting.starts_at <= now,
        )
    )
    rows = list(session.exec(query).all())
    best = max(rows, key=lambda row: (row[1] is not None, row[0].starts_at), default=None)
    if best is None:
        return None
    followers = (row[0] for row in rows if find_preparatory_meeting(session, row[0]) is best[0])
    return next(followers, best[0])


def belongs_in_dossier(motions: Sequence[Motion]) -> bool:
    """Say whether a session votes on the score table, on an honour or between units."""
    return any(
        motion.kind in {MotionKind.SCORE_TABLE, MotionKind.HONOUR}
        or motion.subject.get("honour")
        or (
            motion.kind in {MotionKind.CHOICE, MotionKind.RANKING}
            and any(option.unit_id for option in read_options(motion.options))
        )
        for motion in motions
    )


def _is_mid_year(session: Session, review: ReviewSession) -> bool:
    meeting = session.get(Meeting, review.meeting_id) if review.meeting_id else None
    return meeting is not None and meeting.kind is MeetingKind.MID_YEAR


def _list_count_minutes(
    session: Session, cluster_id: int, year: int, now: datetime, *, with_polls: bool = False
) -> tuple[tuple[int, ...], tuple[int, ...]]:
    """Return the ids of the review's count minutes, and of its sessions that still need some."""
    query = select(ReviewSession).where(
        ReviewSession.cluster_id == cluster_id,
        ReviewSession.year == year,
        col(ReviewSession.dropped_at).is_(None),
    )
    counted: list[int] = []
    waiting: list[int] = []
    enclosed: list[Motion] = []
    for agenda in session.exec(query.order_by(col(ReviewSession.id))).all():
        made = [paper for paper in list_count_papers(session, agenda) if paper.at <= now]
        motions = list_session_motions(session, agenda.id)
        belongs = belongs_in_dossier(motions) and not _is_mid_year(session, agenda)
        # The minutes of a replaced vote must not go without those of its successor.
        belongs = belongs or any(is_revote_of(new, old) for new in motions for old in enclosed)
        enclosed += motions if belongs else ()
        if belongs or with_polls:
            counted += [paper.id for paper in made]
        decided = [x for x in motions if x.state is MotionState.CLOSED]
        if belongs and list_uncovered_motions(session, decided, made[-1].at if made else None):
            waiting.append(agenda.id)
    return tuple(counted), tuple(waiting)
