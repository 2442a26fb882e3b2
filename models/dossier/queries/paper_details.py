"""The details that a review's papers state: what is known of them, and what is likely."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date

from sqlmodel import Session, col, select

from models.dossier.rules.paper_details import (
    REPORT_DETAILS,
    REPORT_TEXTS,
    PaperDetail,
    find_serial,
    suggest_place,
)
from models.dossier.tables import DossierDraft
from models.meetings.tables import Meeting
from models.people.tables import Cluster
from models.record.tables import IssuedPaper
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.shared.tables import select_columns
from models.year.queries.half_years import HalfYear

MINUTES_CODE = "BB"


@dataclass(frozen=True, slots=True)
class PaperDetails:
    """The details of the mid-year or the year-end papers."""

    half: HalfYear
    values: Mapping[PaperDetail, str]
    """Every detail that these papers state; an unknown one is empty."""
    left_blank: frozenset[str]
    """The details that the head was asked for and prefers to write in by hand."""
    meeting_id: int | None
    downloaded: str
    """The fingerprint of the dossier that the head last downloaded."""
    sent_numbers: Mapping[PaperDetail, str] = field(hash=False)
    """The numbers that the papers of the sent dossier bear."""
    renumbered: frozenset[str]
    """Those of them that the head has given anew."""
    preparatory_id: int | None
    """The preparatory meeting, if `meeting_id` is the conference that followed it."""
    coming_id: int | None = None
    """The called meeting that is to hear the report, until it is over."""

    def drop_sent_numbers(self) -> PaperDetails:
        """Return the details for papers that are issued now, which need numbers of their own."""
        used = {detail: "" for detail in self.sent_numbers if detail not in self.renumbered}
        return replace(self, values={**self.values, **used})

    @property
    def lacking(self) -> tuple[PaperDetail, ...]:
        """The unknown details."""
        return tuple(detail for detail, value in self.values.items() if not value)

    @property
    def unasked(self) -> tuple[PaperDetail, ...]:
        """The unknown details that the head has not been asked for; a due report's come alone."""
        unasked = (detail for detail in self.lacking if self._is_unasked(detail))
        return tuple(
            detail for detail in unasked if detail in REPORT_DETAILS or not self.is_report_due
        )

    @property
    def lacks_report_texts(self) -> bool:
        """Whether the head has still to be asked for one of her own parts of the report."""
        return any(self._is_unasked(detail) for detail in REPORT_TEXTS)

    @property
    def is_report_due(self) -> bool:
        """Whether a meeting waits for the report to be written."""
        return self.coming_id is not None and self.lacks_report_texts

    def _is_unasked(self, detail: PaperDetail) -> bool:
        return not self.values.get(detail) and self.name_detail(detail) not in self.left_blank

    def name_detail(self, detail: PaperDetail) -> str:
        """Return the detail's name in `left_blank`; each review asks for itself."""
        return _name_detail(self.half, detail)


def _name_detail(half: HalfYear, detail: PaperDetail) -> str:
    return f"{half.code.value}:{detail}"


def load_details(
    session: Session,
    half: HalfYear,
    meeting_id: int | None,
    *,
    lacks_secretary: bool = False,
    preparatory: Meeting | None = None,
) -> PaperDetails:
    """Return the details of a review's papers, with those of its meeting if one was held."""
    cluster = session.get_one(Cluster, half.cluster_id)
    draft = session.get(DossierDraft, (half.cluster_id, half.year))
    draft = draft or DossierDraft(cluster_id=half.cluster_id, year=half.year)
    values = {
        PaperDetail.PLACE: cluster.place or cluster.province,
        PaperDetail.COUNCIL: cluster.council,
    }
    if half.code is PeriodCode.YEAR_END:
        values |= {
            PaperDetail.SUBMISSION_NO: draft.submission_no,
            PaperDetail.REPORT_NO: draft.report_no,
        }
    else:
        values[PaperDetail.MID_REPORT_NO] = draft.mid_report_no
    if preparatory is not None:
        values[PaperDetail.PREPARATORY_NO] = preparatory.minutes_no
        values[PaperDetail.PREPARATORY_CONCLUSION] = preparatory.conclusion
    if meeting_id is not None:
        meeting = session.get_one(Meeting, meeting_id)
        values[PaperDetail.MINUTES_NO] = meeting.minutes_no
        values |= {PaperDetail.VENUE: meeting.place, PaperDetail.CONCLUSION: meeting.conclusion}
    if (meeting_id or half.code is PeriodCode.YEAR_END) and (lacks_secretary or draft.secretary):
        values[PaperDetail.SECRETARY] = draft.secretary
    for detail in REPORT_TEXTS:
        values[detail] = draft.report_texts.get(_name_detail(half, detail), "")
    return PaperDetails(
        half=half,
        values=values,
        left_blank=frozenset(draft.left_blank),
        meeting_id=meeting_id,
        downloaded=draft.downloaded,
        sent_numbers={
            PaperDetail(name): number
            for name, number in draft.sent_numbers.items()
            if name in values
        },
        renumbered=frozenset(draft.renumbered),
        preparatory_id=preparatory.id if preparatory else None,
    )


def find_typed_secretary(session: Session, cluster_id: int, year: int | None) -> str:
    """Return the secretary whom the head has named for that year's papers, if any."""
    draft = session.get(DossierDraft, (cluster_id, year)) if year else None
    return draft.secretary if draft else ""


def find_typed_signer(session: Session, cluster_id: int, year: int, unit_id: int) -> str | None:
    """Return who signs that year for the head's unit: empty for its leader, None if not asked."""
    draft = session.get(DossierDraft, (cluster_id, year))
    return draft.signer.get(str(unit_id)) if draft else None


def suggest_details(session: Session, details: PaperDetails, today: date) -> dict[PaperDetail, str]:
    """Return likely answers for the head to confirm: the place, and the next free numbers."""
    half = details.half
    values = details.values
    cluster = session.get_one(Cluster, half.cluster_id)
    drafts = session.exec(select(DossierDraft).filter_by(cluster_id=half.cluster_id)).all()
    # Numbers begin anew each calendar year, and an annual report may be issued in either of two.
    reports = [
        draft.mid_report_no
        for draft in drafts
        if cluster.year_kind.compute_month_end(draft.year, 6).year == today.year
    ]
    annual = [draft for draft in drafts if draft.numbered_in == today.year]
    reports += [draft.report_no for draft in annual]
    submissions = [draft.submission_no for draft in annual]
    suggestions = {
        PaperDetail.PLACE: suggest_place(values[PaperDetail.COUNCIL]),
        PaperDetail.SUBMISSION_NO: _find_next(_list_serials(submissions, "TTr", cluster)),
        PaperDetail.REPORT_NO: _find_next(_list_serials(reports, "BC", cluster)),
        PaperDetail.MID_REPORT_NO: _find_next(_list_serials(reports, "BC", cluster)),
    }
    if details.meeting_id is not None:
        meeting = session.get_one(Meeting, details.meeting_id)
        taken = list_taken_serials(session, meeting)
        if PaperDetail.PREPARATORY_NO in details.lacking:
            preparatory = session.get_one(Meeting, details.preparatory_id)
            number = _find_next(list_taken_serials(session, preparatory))
            suggestions[PaperDetail.PREPARATORY_NO] = number
            if get_local_date(preparatory.starts_at).year == get_local_date(meeting.starts_at).year:
                taken.add(int(number))
        suggestions[PaperDetail.MINUTES_NO] = _find_next(taken)
    return suggestions


def list_taken_serials(session: Session, meeting: Meeting) -> set[int]:
    """Return the numbers that other minutes of the meeting's calendar year have."""
    year = get_local_date(meeting.starts_at).year
    counts = select_columns(IssuedPaper.number).filter_by(
        cluster_id=meeting.cluster_id, year=year, code=MINUTES_CODE
    )
    typed = list_typed_serials(session, meeting.cluster_id, year, but=meeting.id)
    return {*session.scalars(counts), *typed}


def list_typed_serials(session: Session, cluster_id: int, year: int, but: int = 0) -> set[int]:
    """Return the numbers given to meetings' minutes, whose series the count minutes share."""
    query = select_columns(Meeting.starts_at, Meeting.minutes_no).where(
        col(Meeting.cluster_id) == cluster_id, col(Meeting.minutes_no) != "", col(Meeting.id) != but
    )
    numbers = [number for at, number in session.execute(query) if get_local_date(at).year == year]
    return _list_serials(numbers, MINUTES_CODE, session.get_one(Cluster, cluster_id))


def _list_serials(numbers: list[str], code: str, cluster: Cluster) -> set[int]:
    serials = (find_serial(number, f"{code}-{cluster.short_name}") for number in numbers)
    return {serial for serial in serials if serial}


def _find_next(serials: set[int]) -> str:
    return f"{max(serials, default=0) + 1:02}"
