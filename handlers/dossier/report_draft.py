"""The cluster's mid-year and annual reports, written from the year's data."""

from dataclasses import replace

from handlers.documents.blanks import count_dotted_blanks
from handlers.documents.file_names import build_file_name
from handlers.documents.paper.letterhead import Letterhead, build_letterhead
from handlers.documents.paper_content import make_deferred_paper_file
from handlers.documents.stored_editions import in_cluster_language
from handlers.dossier.cluster_report import OwnParts, build_cluster_report_paper, number_annexes
from handlers.dossier.report_draft_view import render_report
from handlers.dossier.signer_name import find_naming_route
from handlers.scoring.score_table.ranking import find_agreed_table
from handlers.toolkit import on
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.conference.meeting_minutes_download import send_minutes
from handlers.year.report_names import CODE
from models.dossier.queries.cluster_report import ClusterReport, load_cluster_report
from models.dossier.queries.dossier import list_sent_dossiers, read_details
from models.dossier.rules.paper_details import PaperDetail
from models.people import access
from models.people.access import Right
from models.people.queries.features import load_features
from models.people.rules.features import Feature
from models.scoring.queries.period import find_period
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.tables import PeriodCode
from models.shared.issued_papers import list_editions
from models.shared.refusals import UnknownButton
from models.voting.queries.conferences.programme import find_report_cutoff
from models.voting.queries.outcome.minutes import load_issuer
from models.year.queries.half_years import HalfYear

_NUMBERS = {
    PeriodCode.MID_YEAR: PaperDetail.MID_REPORT_NO,
    PeriodCode.YEAR_END: PaperDetail.REPORT_NO,
}


def load_half_year_review(turn: Turn, cluster_id: int, year: int, code: str) -> HalfYear:
    """Return the review that a button names, for the head of its year."""
    access.require_right(turn.me.grant_review_chair_rights(year, code), cluster_id, Right.RUN, year)
    is_known = abs(year - turn.get_current_year(cluster_id)) <= 1 or list_sent_dossiers(
        turn.session, cluster_id, [year]
    )
    if code not in _NUMBERS or not is_known:
        raise UnknownButton
    return HalfYear(cluster_id, year, PeriodCode(code))


@on.show("report.review", has_papers=True)
def show_report(turn: Turn, cluster_id: int, year: int, code: str) -> Screen:
    """Show whether the cluster's report can be signed, and lead to what it lacks."""
    half = load_half_year_review(turn, cluster_id, year, code)
    return _prepare_report(turn, half, is_downloaded=False)


@on.show("report.draft", needs="file")
def send_report(turn: Turn, cluster_id: int, year: int, code: str) -> Screen:
    """Send the cluster's report, and the units' own files that it cites."""
    half = load_half_year_review(turn, cluster_id, year, code)
    return _prepare_report(turn, half, is_downloaded=True)


def _prepare_report(turn: Turn, half: HalfYear, *, is_downloaded: bool) -> Screen:
    session = turn.session
    sent = list_sent_dossiers(session, half.cluster_id, [half.year])
    then = replace(turn, now=sent[0].at) if sent else turn  # a closed year keeps its members
    details = read_details(session, half, turn.now)
    table = find_agreed_table(then, *half)
    # The annual report is dated with its dossier instead.
    if half.code is PeriodCode.MID_YEAR and details.meeting_id:
        cutoff = find_report_cutoff(session, details.meeting_id)
        then = replace(then, now=min(then.now, cutoff or then.now))
    report = load_cluster_report(session, turn.me, half, then.now)
    issuer = load_issuer(session, half.cluster_id, then.today, half.year)
    number = details.values[_NUMBERS[half.code]]
    dated = then.today
    if sent_number := details.sent_numbers.get(
        PaperDetail.REPORT_NO
    ):  # it goes with its edition's date
        editions = list_editions(session, f"dossier:{half.cluster_id}:{half.year}")
        number = sent_number
        dated = editions[-1].dated if editions else dated
    head = build_letterhead(issuer, dated, CODE, number)
    file = draft_report(turn, report, head, table, OwnParts(details.values))
    screen = render_report(
        report,
        details,
        turn.t,
        has_gaps=bool(count_dotted_blanks(file)),
        has_points=table is not None or not find_period(session, *half),
        units_report=Feature.REPORTS in load_features(session, half.cluster_id),
        is_downloaded=is_downloaded,
        naming_route=find_naming_route(turn.me, half.cluster_id, issuer.head),
    )
    if not is_downloaded:
        return screen
    if half.code is PeriodCode.MID_YEAR and details.meeting_id and not details.coming_id:
        # No dossier follows, and the minutes from the closing lacked their number and conclusion.
        screen = screen.with_files(*send_minutes(turn, details.meeting_id).files)
    if annexes := list_annexes(report):
        name = build_file_name("phu-luc", report.cluster_name, str(half.year), "zip")
        screen = screen.with_files(File(name, parts=annexes))
    return screen.with_files(file)


def draft_report(
    turn: Turn,
    report: ClusterReport,
    head: Letterhead,
    table: ScoreTable | None,
    own: OwnParts | None,
) -> File:
    """Return the cluster's report with these agreed points as a Word file."""
    cluster_id, year, code = report.half
    turn = in_cluster_language(turn, cluster_id)
    is_annual = code is PeriodCode.YEAR_END
    before = find_agreed_table(turn, cluster_id, year - 1, code)
    mid_year = find_agreed_table(turn, cluster_id, year, PeriodCode.MID_YEAR) if is_annual else None
    stem = "bao-cao-tong-ket" if is_annual else "bao-cao-so-ket"
    paper = build_cluster_report_paper(report, head, table, before, turn.t, mid_year, own)
    return make_deferred_paper_file(
        build_file_name(stem, report.cluster_name, str(year), "docx"), paper, turn.t, turn.now
    )


def list_annexes(report: ClusterReport) -> tuple[File, ...]:
    """Return the units' uploaded reports, named as the cluster's report cites them."""
    numbers = number_annexes(report)
    files = []
    for unit in report.units:
        if number := numbers.get(unit.unit_id):
            suffix = unit.file_name.rpartition(".")[2]
            name = build_file_name(f"phu-luc-{number:02}", unit.short_name, "", suffix)
            files.append(File(name, stored=unit.sha256))
    return tuple(files)
