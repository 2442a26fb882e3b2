"""The files of a dossier: all drafted from one snapshot, and kept as they were signed."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime

from handlers.documents.blanks import count_dotted_blanks
from handlers.documents.file_names import build_file_name
from handlers.documents.paper.letterhead import Letterhead, build_letterhead
from handlers.documents.paper_content import make_deferred_paper_file, to_paper_text
from handlers.documents.stored_editions import (
    format_edition_suffix,
    in_cluster_language,
    load_edition,
    store_edition,
)
from handlers.dossier import dossier_papers
from handlers.dossier.cluster_report import OwnParts
from handlers.dossier.dossier_differences_view import (
    describe_changed_honour,
    describe_changed_office,
    describe_corrected_names,
)
from handlers.dossier.dossier_progress import DossierProgress, PaperCheck
from handlers.dossier.dossier_view import name_paper, state_unnumbered_minutes
from handlers.dossier.report_draft import draft_report, list_annexes
from handlers.dossier.signer_name import find_naming_route
from handlers.scoring.papers.correction_words import describe_corrections
from handlers.scoring.score_table.ranking import find_agreed_table, make_table_file
from handlers.toolkit.route import pack
from handlers.toolkit.screen import File, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.voting.conference.meeting_minutes_download import (
    find_minutes_sent_on,
    make_minutes_files,
)
from handlers.voting.papers.count_files import count_remaining_gaps, list_count_files
from handlers.year import report_names
from models.dossier.actions.dossier import announce_edition, note_unfinished
from models.dossier.actions.dossier_facts import remember_facts
from models.dossier.actions.paper_details import note_download, note_sent_numbers
from models.dossier.queries.changed_decisions import list_changed_honours, list_changed_offices
from models.dossier.queries.cluster_report import ClusterReport
from models.dossier.queries.dossier import (
    DossierPaperState,
    DossierState,
    find_open_session,
    load_dossier_state,
    read_details,
    read_report,
    read_sent_state,
)
from models.dossier.queries.dossier_facts import FactDifference, list_differences
from models.dossier.queries.paper_details import PaperDetails
from models.dossier.rules.dossier import PaperKind
from models.dossier.rules.paper_details import PaperDetail, complete_number
from models.honours.queries.honours import load_year_honours
from models.honours.queries.proposed import group_proposals
from models.meetings.queries.rollcall import load_roll_call
from models.people.access import Right, holds_right
from models.people.queries.unit_spelling import find_corrected_names
from models.people.queries.year_kind import load_year_kind
from models.record.rules import hash_value
from models.scoring.queries.period import find_period
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.tables import PeriodCode
from models.shared.dates import compute_day_end, get_local_date
from models.shared.issued_papers import Edition, list_editions, read_storing_time
from models.shared.text import is_placeholder_name
from models.voting.queries.deciding.score_table_votes import find_open_table_vote
from models.voting.queries.hall.provisional_results import require_final_year
from models.voting.queries.mending.corrections import find_open_revote
from models.voting.queries.outcome.minutes import Issuing, load_issuer
from models.voting.queries.write_up import list_waiting_corrections
from models.year.queries.current_review import find_closing_year
from models.year.queries.legal_basis import load_basis
from models.year.rules.legal_basis import list_without_subject

FILE_STEMS = {
    PaperKind.SUBMISSION: "to-trinh",
    PaperKind.REPORT: "bao-cao",
    PaperKind.SCORES: "bang-tong-hop-diem",
    PaperKind.MINUTES: "bien-ban",
    PaperKind.COUNT: "bien-ban-kiem-phieu",
    PaperKind.PROPOSALS: "danh-sach-de-nghi",
}
_NUMBERS = {
    dossier_papers.CODE: PaperDetail.SUBMISSION_NO,
    report_names.CODE: PaperDetail.REPORT_NO,
}


@dataclass(frozen=True, slots=True)
class DossierSnapshot:
    """What several papers of a dossier state, read once so that they cannot disagree."""

    dossier: DossierState
    at: datetime
    dated: date
    issuer: Issuing
    report: ClusterReport
    table: ScoreTable | None
    details: PaperDetails
    differences: Sequence[FactDifference] = ()
    """Where the edition that was sent last is no longer true."""
    corrected_names: int = 0
    """How often a name was corrected since the year began."""
    drafts: dict[PaperKind, Sequence[File]] = field(default_factory=dict, init=False, compare=False)
    """The costly papers that have been drafted from it. They are in the cluster's language."""

    def make_letterhead(self, code: str = "") -> Letterhead:
        """Return the letterhead for a paper of that type, with the number that the head gave."""
        number = self.details.values[_NUMBERS[code]] if code in _NUMBERS else ""
        return build_letterhead(self.issuer, self.dated, code, number)

    @property
    def replaces(self) -> date | None:
        """The date of the sent edition that these papers correct, if they do."""
        sent = self.dossier.sent_editions
        return sent[-1].dated if sent else None

    def find_replaced_number(self, code: str) -> str:
        """Return the whole number of the sent paper of that type; nothing if it had none."""
        number = self.details.sent_numbers.get(_NUMBERS[code], "")
        return complete_number(number, self.make_letterhead(code).sign)

    @property
    def fingerprint(self) -> str:
        """Changes when papers that were downloaded before should not be signed any more."""
        return hash_value(
            [
                len(self.dossier.editions),
                [
                    [paper.drafted, paper.missing, list(paper.refs), paper.sha256]
                    for paper in self.dossier.papers
                ],
                list(self.details.values.values()),
                [[proposal.unit_id, proposal.code] for proposal in self.report.proposals],
                self.table and [self.table.version, self.table.approval.name],
                *([[difference.sent, difference.now] for difference in self.differences]),
                *([self.corrected_names] if self.corrected_names else []),
                *(["unnamed signer"] if is_placeholder_name(self.issuer.head) else []),
            ]
        )

    @property
    def is_downloaded(self) -> bool:
        """Whether the papers that the head took last can still be signed."""
        return self.details.downloaded == self.fingerprint

    def name_file(self, kind: PaperKind, suffix: str = "docx") -> str:
        """Return the file name of one of the papers."""
        dossier = self.dossier
        return build_file_name(FILE_STEMS[kind], dossier.cluster_name, str(dossier.year), suffix)


def load_dossier_year_data(
    turn: Turn, dossier: DossierState, dated: date, earlier: DossierSnapshot | None = None
) -> DossierSnapshot:
    """Read the year. Once a dossier has gone, its members and their names are those of that day.

    `earlier` is a snapshot of this turn, after which no score was changed: it lends its ranking.
    """
    then = replace(turn, now=dossier.sent_at or turn.now)
    report = read_report(turn.session, turn.me, dossier, then.now)
    key = (dossier.cluster_id, dossier.year)
    if dossier.sent_at and not dossier.as_sent:  # a correction knows what became of each vote since
        decided = load_year_honours(turn.session, turn.me, *key, then.today, turn.now)
        report = replace(report, honours=decided.honours)
    proposed = group_proposals(report.proposals)
    if earlier and group_proposals(earlier.report.proposals) == proposed:
        table = earlier.table
    else:
        table = find_agreed_table(then, *key, PeriodCode.YEAR_END, proposed)
    issuer = load_issuer(turn.session, dossier.cluster_id, turn.today, dossier.year)
    details = read_details(turn.session, report.half, turn.now).drop_sent_numbers()
    differences = list_differences(turn.session, *key) if dossier.sent_on else ()
    year_began = compute_day_end(
        load_year_kind(turn.session, dossier.cluster_id).get_last_day(dossier.year - 1)
    )
    names = len(find_corrected_names(turn.session, dossier.cluster_id, year_began))
    return DossierSnapshot(
        dossier=dossier,
        at=turn.now,
        dated=dated,
        issuer=issuer,
        report=report,
        table=table,
        details=details,
        differences=differences,
        corrected_names=names,
    )


def check_dossier(turn: Turn, snapshot: DossierSnapshot) -> DossierProgress:
    """Draft every paper, without storing or rendering it, to see what is left to do."""
    checks = tuple(_check_paper(turn, snapshot, paper) for paper in snapshot.dossier.papers)
    return _build_progress(turn, snapshot, checks)


def outline_dossier(turn: Turn, snapshot: DossierSnapshot) -> DossierProgress:
    """See which work is left to do, without drafting the papers to count their gaps."""
    papers = snapshot.dossier.papers
    checks = tuple(PaperCheck(paper, _is_final(snapshot, paper), gaps=None) for paper in papers)
    return _build_progress(turn, snapshot, checks)


def _build_progress(
    turn: Turn, snapshot: DossierSnapshot, checks: tuple[PaperCheck, ...]
) -> DossierProgress:
    dossier = snapshot.dossier
    count = snapshot.dossier.get_paper(PaperKind.COUNT)
    period = find_period(turn.session, dossier.cluster_id, dossier.year, PeriodCode.YEAR_END)
    revote = find_open_revote(turn.session, dossier.cluster_id, dossier.year)
    if period and _needs_new_vote(snapshot):
        revote = find_open_table_vote(turn.session, period) or revote
    closing_year = find_closing_year(turn.session, dossier.cluster_id, turn.today)
    waiting = list_waiting_corrections(turn.session, dossier.cluster_id, dossier.year)
    return DossierProgress(
        dossier=dossier,
        checks=checks,
        details=snapshot.details,
        proposals=len(snapshot.report.proposals),
        stage=period.stage if period else None,
        needs_new_vote=_needs_new_vote(snapshot),
        may_open_scoring=holds_right(turn.me, dossier.cluster_id, Right.OPEN_SCORING, dossier.year),
        is_closing_year=dossier.year == closing_year,
        is_downloaded=snapshot.is_downloaded,
        open_session=find_open_session(turn.session, count.refs[: count.missing]),
        bare_decrees=tuple(list_without_subject(_list_basis(turn, snapshot))),
        differences=snapshot.differences,
        open_revote=revote,
        write_up_route=pack("writeup.sent", *waiting[0].occasion) if waiting else "",
        naming_route=find_naming_route(turn.me, dossier.cluster_id, snapshot.issuer.head),
    )


def _list_basis(turn: Turn, snapshot: DossierSnapshot) -> Sequence[str]:
    dossier = snapshot.dossier
    return load_basis(turn.session, dossier.cluster_id, dossier.year, snapshot.dated).lines


def _needs_new_vote(snapshot: DossierSnapshot) -> bool:
    return snapshot.table is not None and snapshot.table.approval.needs_vote


def _is_final(snapshot: DossierSnapshot, paper: DossierPaperState) -> bool:
    if snapshot.dossier.can_omit(paper.kind):
        return True
    if paper.kind in (PaperKind.MINUTES, PaperKind.COUNT):
        return paper.drafted and not paper.missing
    # The other papers state the points.
    return paper.drafted and snapshot.table is not None and not _needs_new_vote(snapshot)


def _check_paper(turn: Turn, snapshot: DossierSnapshot, paper: DossierPaperState) -> PaperCheck:
    is_final = _is_final(snapshot, paper)
    if paper.sha256 or not is_final or snapshot.dossier.can_omit(paper.kind):
        return PaperCheck(paper, is_final, 0)
    if paper.kind is not PaperKind.COUNT:
        return PaperCheck(
            paper, is_final, sum(map(count_dotted_blanks, draft_paper(turn, snapshot, paper)))
        )
    counts = [count_remaining_gaps(turn, paper_id) for paper_id in paper.refs]
    gaps = sum(filter(None, counts))
    return PaperCheck(paper, is_final, None if None in counts and not gaps else gaps)


def keep_download(turn: Turn, snapshot: DossierSnapshot) -> File:
    """Store the papers that the head takes to be signed, and return them as one ZIP.

    While they say the same as those that she took last, she gets those again, with their date. The
    caller locks the dossier before it takes the snapshot.
    """
    dossier = snapshot.dossier
    turn = in_cluster_language(turn, dossier.cluster_id)
    kept = _find_download(turn, snapshot)
    if kept is None or kept.fingerprint != _hash_papers(_draft_like(turn, snapshot, kept)):
        number = len(list_editions(turn.session, dossier.download_subject)) + 1
        papers = draft_all_dossier_papers(turn, snapshot)
        kept = Edition(dossier.download_subject, number, turn.today, False, _hash_papers(papers))
        store_edition(turn, kept, papers)
    note_download(turn.session, turn.me, dossier.cluster_id, dossier.year, snapshot.fingerprint)
    return _zip_papers(dossier, len(dossier.editions) + 1, load_edition(turn, kept))


def _draft_like(turn: Turn, snapshot: DossierSnapshot, edition: Edition) -> tuple[File, ...]:
    """Draft the papers under the date and hour of an earlier edition."""
    stored_at = read_storing_time(turn.session, edition)
    return draft_all_dossier_papers(turn, replace(snapshot, dated=edition.dated, at=stored_at))


def _hash_papers(papers: Sequence[File]) -> str:
    contents = [x.paper_id or x.stored or (x.wording or {})["data"] for x in papers]
    return hash_value(json.dumps(contents))


def _find_download(turn: Turn, snapshot: DossierSnapshot) -> Edition | None:
    downloads = list_editions(turn.session, snapshot.dossier.download_subject)
    return downloads[-1] if downloads and snapshot.is_downloaded else None


def issue_dossier(turn: Turn, unsent: DossierSnapshot, went_on: date) -> None:
    """Store the next edition; `unsent` was taken just before its sending was recorded.

    That is the last download, unless it followed the sending or the dossier has changed since;
    else the papers as they are now. Raises ResultProvisional.
    """
    cluster_id = unsent.dossier.cluster_id
    year = unsent.dossier.year
    require_final_year(turn.session, cluster_id, year)
    turn = in_cluster_language(turn, cluster_id)
    kept = _find_download(turn, unsent)
    signed = kept if kept and kept.dated <= went_on else None
    dated = signed.dated if signed else went_on
    dossier = load_dossier_state(turn.session, turn.me, cluster_id, year, turn.now)
    snapshot = load_dossier_year_data(turn, dossier, dated, unsent)
    _store_dossier(turn, snapshot, dossier.get_next_edition(dated), signed)
    note_sent_numbers(turn.session, snapshot.details)
    announce_edition(turn.session, cluster_id, year, turn.now)


def store_missing_sent_edition(turn: Turn, cluster_id: int, year: int) -> None:
    """If the dossier was sent without being stored, store it as it was on that day."""
    dossier = read_sent_state(turn.session, turn.me, cluster_id, year)
    if dossier and dossier.sent_at and dossier.sent_on and not dossier.sent_editions:
        turn = in_cluster_language(turn, cluster_id)
        snapshot = load_dossier_year_data(
            replace(turn, now=dossier.sent_at), dossier, dossier.sent_on
        )
        edition = replace(dossier.get_next_edition(dossier.sent_on), redrawn=True)
        _store_dossier(turn, snapshot, edition)


def _store_dossier(
    turn: Turn, snapshot: DossierSnapshot, edition: Edition, signed: Edition | None = None
) -> None:
    dossier = snapshot.dossier
    papers = draft_all_dossier_papers(turn, snapshot)
    store_edition(turn, edition, load_edition(turn, signed) if signed else papers)
    if not edition.redrawn:
        wording = json.dumps([paper.wording for paper in papers], ensure_ascii=False)
        remember_facts(turn.session, dossier.cluster_id, dossier.year, wording)
    checks = (_check_paper(turn, snapshot, paper) for paper in dossier.papers if paper.there)
    missing = {check.paper.kind.value: check.gaps or 1 for check in checks if not check.is_ready}
    note_unfinished(turn.session, dossier.cluster_id, edition, missing, turn.now)


def zip_stored_dossier(turn: Turn, dossier: DossierState, edition: Edition) -> File:
    """Return a stored edition as one ZIP."""
    return _zip_papers(dossier, edition.number, load_edition(turn, edition))


def zip_draft_dossier(turn: Turn, snapshot: DossierSnapshot) -> File:
    """Return what would be sent today as one ZIP."""
    dossier = snapshot.dossier
    return _zip_papers(dossier, len(dossier.editions) + 1, draft_all_dossier_papers(turn, snapshot))


def _zip_papers(dossier: DossierState, number: int, papers: tuple[File, ...]) -> File:
    when = format_edition_suffix(dossier.year, number)
    return File(
        build_file_name("ho-so-khen-thuong", dossier.cluster_name, when, "zip"), parts=papers
    )


def draft_all_dossier_papers(turn: Turn, snapshot: DossierSnapshot) -> tuple[File, ...]:
    """Return the table of contents and every paper, numbered as it lists them."""
    dossier = snapshot.dossier
    t = turn.t
    parts = list[File]()
    contents = list[tuple[str, str]]()
    for number, paper in enumerate(dossier.papers, start=1):
        files = [
            replace(file, name=f"{number:02}_{file.name}")
            for file in _list_enclosed(turn, snapshot, paper)
        ]
        parts += files
        names = [file.name for file in files]
        if paper.kind is PaperKind.COUNT and dossier.unnumbered and not dossier.as_sent:
            names.append(to_paper_text(state_unnumbered_minutes(dossier, t)))
        if dossier.can_omit(paper.kind):
            names.append(to_paper_text(t("Replaced by the voting minutes")))
        contents.append((to_plain_text(name_paper(paper.kind, t)), "\n".join(names)))
    corrects = dossier.editions[-1] if dossier.editions else None
    contents_paper = dossier_papers.build_contents_paper(
        contents, dossier.year, snapshot.make_letterhead(), t, corrects
    )
    return make_deferred_paper_file("00_muc-luc.docx", contents_paper, t, turn.now), *parts


def _list_enclosed(
    turn: Turn, snapshot: DossierSnapshot, paper: DossierPaperState
) -> Sequence[File]:
    annexes = list_annexes(snapshot.report) if paper.kind is PaperKind.REPORT else ()
    if not paper.sha256:
        return *draft_paper(turn, snapshot, paper), *annexes
    name = snapshot.name_file(paper.kind, paper.file_name.rpartition(".")[2])
    return File(name, stored=paper.sha256), *annexes


def draft_paper(turn: Turn, snapshot: DossierSnapshot, paper: DossierPaperState) -> Sequence[File]:
    """Return the drafted paper; of count minutes there may be several."""
    if not paper.drafted:
        return ()
    if paper.kind is PaperKind.COUNT:
        numbered = paper.refs[paper.missing :]
        return [file for ref in numbered for file in list_count_files(turn, ref, snapshot.at)]
    if paper.kind in (PaperKind.SUBMISSION, PaperKind.PROPOSALS):
        return [_draft_proposals(turn, snapshot, paper.kind)]
    if paper.kind not in snapshot.drafts:
        snapshot.drafts[paper.kind] = _draft_costly_paper(turn, snapshot, paper)
    return snapshot.drafts[paper.kind]


def _draft_costly_paper(
    turn: Turn, snapshot: DossierSnapshot, paper: DossierPaperState
) -> Sequence[File]:
    """Draft the report, the score table or the minutes, which read whole tables and meetings."""
    if paper.kind is PaperKind.REPORT:
        return [_draft_cluster_report(turn, snapshot)]
    then = replace(turn, now=snapshot.at)
    if paper.kind is PaperKind.SCORES:
        return (
            [make_table_file(then, snapshot.table, snapshot.make_letterhead())]
            if snapshot.table
            else ()
        )
    minutes, *earlier = (_draft_minutes(then, snapshot, ref) for ref in paper.refs)
    # Both meetings may be on one day, which is all that their names differ by.
    named = (replace(x, name=x.name.replace(".docx", "_tru-bi.docx")) for x in earlier)
    return [*named, minutes]


def _draft_minutes(turn: Turn, snapshot: DossierSnapshot, meeting_id: int) -> File:
    state = load_roll_call(turn.session, turn.me, meeting_id, turn.today)
    sent_on = find_minutes_sent_on(snapshot.dossier)
    return make_minutes_files(turn, state, snapshot.table, snapshot.dated, sent_on)[0]


def _draft_cluster_report(turn: Turn, snapshot: DossierSnapshot) -> File:
    number = snapshot.find_replaced_number(report_names.CODE)
    own = OwnParts(snapshot.details.values, snapshot.replaces, number)
    head = snapshot.make_letterhead(report_names.CODE)
    # The versions that stored no dossier did not ask the head for any part of the report.
    return draft_report(
        turn, snapshot.report, head, snapshot.table, None if snapshot.dossier.as_sent else own
    )


def _draft_proposals(turn: Turn, snapshot: DossierSnapshot, kind: PaperKind) -> File:
    """Draft the submission, or the list of proposals that goes with it."""
    dossier = snapshot.dossier
    proposals = snapshot.report.proposals
    t = turn.t
    if kind is PaperKind.PROPOSALS:
        head = snapshot.make_letterhead(dossier_papers.CODE)  # it cites the submission's number
        paper = dossier_papers.build_proposals_paper(
            proposals, snapshot.report.honours, snapshot.table, dossier.year, head, t
        )
    else:
        others = [state.kind for state in dossier.papers if state.there and state.kind is not kind]
        paper = dossier_papers.build_submission_paper(
            proposals,
            _list_basis(turn, snapshot),
            [to_plain_text(name_paper(other, t)).lower() for other in others],
            dossier.year,
            snapshot.make_letterhead(dossier_papers.CODE),
            t,
            replaces=snapshot.replaces,
            replaced_number=snapshot.find_replaced_number(dossier_papers.CODE),
            corrections=_list_what_is_corrected(turn, snapshot),
        )
    return make_deferred_paper_file(snapshot.name_file(kind), paper, t, turn.now)


def _list_what_is_corrected(turn: Turn, snapshot: DossierSnapshot) -> list[str]:
    """Describe each score, honour, office and name that differs from the last sent edition."""
    session = turn.session
    t = turn.t
    differences = snapshot.differences
    sent = snapshot.dossier.sent_editions
    table = snapshot.table
    if not sent:
        return []
    sentences = []
    named_on = get_local_date(snapshot.dossier.sent_at or turn.now)
    if table is not None:
        sent_at = read_storing_time(session, sent[-1])
        later = tuple(
            correction for correction in table.corrections if correction.is_after(sent_at)
        )
        sentences += describe_corrections(replace(table, corrections=later), t)
    for honour in list_changed_honours(session, differences, named_on):
        sentences.append(describe_changed_honour(honour, t))
    for office in list_changed_offices(session, differences, named_on):
        sentences.append(describe_changed_office(office, snapshot.issuer.kind, t))
    return [*sentences, *describe_corrected_names(differences, t)]
