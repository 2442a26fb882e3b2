"""Units' reports on the year: units write or upload them, and office holders read them."""

from functools import partial

from handlers.documents.file_names import build_file_name, name_period_in_file
from handlers.documents.stored_editions import in_cluster_language
from handlers.reports import report_view as view
from handlers.reports.report_form import REPORT
from handlers.reports.report_paper import render_unit_report
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.formatting import describe_reminded
from handlers.toolkit.forms_view import add_form_faults
from handlers.toolkit.screen import File, Screen, join_lines
from handlers.toolkit.turn import Turn
from models.people.access import Right, holds_right
from models.people.refusals import NotForYou
from models.pledges.queries.goal import count_unreported_targets, load_goals
from models.reminders.actions.schedules import remind_now
from models.reminders.duties.reports import make_duty_subject
from models.reminders.queries import load_snapshots
from models.reminders.rules.plan import hash_duty_subject
from models.reports.actions import report as act
from models.reports.queries.report import Reports, ReportState, load_reports
from models.scoring.tables import REVIEWS, PeriodCode
from models.shared.refusals import Refusal, UnknownButton
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import STEP_OF, StepState
from models.year.queries.half_years import HalfYear


def _check_half(turn: Turn, cluster_id: int, year: int, code: PeriodCode) -> HalfYear:
    """Return a review of the person's cluster; refuse one beyond last year and next year."""
    if abs(year - turn.get_current_year(cluster_id)) > 1 or code not in REVIEWS:
        raise UnknownButton
    return HalfYear(cluster_id, year, code)


def _load_reports(turn: Turn, cluster_id: int, year: int, code: PeriodCode) -> Reports:
    return load_reports(
        turn.session, turn.me, _check_half(turn, cluster_id, year, code), turn.today
    )


def _load_step(turn: Turn, half: HalfYear) -> StepState:
    calendar = load_year_calendar(turn.session, half.cluster_id, half.year, turn.now)
    return calendar.get_state(STEP_OF[half.code])


@on.show("report.year")
def open_reports(turn: Turn, cluster_id: int, year: int, code: PeriodCode) -> Screen:
    """List all reports to those who may read them; show others their own unit's."""
    overview = _load_reports(turn, cluster_id, year, code)
    if overview.may_see:
        return list_reports(turn, cluster_id, year, code)
    own_ids = overview.mine | overview.former
    own = next((report for report in overview.units if report.unit_id in own_ids), None)
    if own is None:
        raise NotForYou
    return _render_report(turn, overview, own)


@on.show("report.list", overview=True)
def list_reports(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, page: PageNumber = 0
) -> Screen:
    """List which units have handed in their reports."""
    overview = _load_reports(turn, cluster_id, year, code)
    if not overview.may_see:
        raise NotForYou
    is_head = holds_right(turn.me, cluster_id, Right.RUN, year)
    late = _count_remindable(turn, overview.half) if is_head else 0
    step = _load_step(turn, overview.half)
    return view.render_report_list(
        overview,
        page,
        step.at,
        turn.now,
        turn.t,
        runs=is_head,
        late=late,
        is_suggested=step.is_suggested,
    )


def _count_remindable(turn: Turn, half: HalfYear) -> int:
    """Count the units that can be reminded of their report."""
    subject = make_duty_subject(half.year, half.code)
    book = load_snapshots(turn.session, [half.cluster_id], turn.now)[half.cluster_id]
    return sum(duty.thing == subject for duty in book.duties)


@on.act("report.remind")
def remind_of_reports(turn: Turn, cluster_id: int, year: int, code: PeriodCode) -> Screen:
    """Remind everybody whose report is missing, at most once a day."""
    _check_half(turn, cluster_id, year, code)
    mark = hash_duty_subject(make_duty_subject(year, code))
    sent = remind_now(turn.session, turn.me, cluster_id, mark, turn.now)
    return list_reports(turn, cluster_id, year, code).with_notice(describe_reminded(sent, turn.t))


@on.show("report.show")
def show_report(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int, last_part: str = ""
) -> Screen:
    """Show a unit's report; typed text is added to `last_part`, the one that was just written."""
    last_part = last_part and REPORT.get_field(last_part).name
    overview = _load_reports(turn, cluster_id, year, code)
    return _render_report(turn, overview, overview.get_unit(unit_id), last_part)


def _render_report(
    turn: Turn, overview: Reports, report: ReportState, last_part: str = ""
) -> Screen:
    half = overview.half
    unreported = 0
    has_results = False
    if report.unit_id in overview.mine and overview.sent_on is None:
        unreported = count_unreported_targets(
            turn.session, turn.me, half.cluster_id, half.year, turn.now, report.unit_id
        )
        has_results = report.empty and bool(_load_goal_results(turn, report))
    step = _load_step(turn, half)
    return view.render_report(
        overview,
        report,
        step.at,
        turn.now,
        turn.t,
        last=last_part,
        untold=unreported,
        told=has_results,
        is_suggested=step.is_suggested,
    )


def _load_goal_results(turn: Turn, report: ReportState) -> str:
    """Return what the unit has reported on its targets, worded as a part of its report."""
    goals = load_goals(turn.session, turn.me, report.half.cluster_id, report.half.year, turn.now)
    return view.format_goal_results(goals.get_unit(report.unit_id).goals, turn.t)


@on.act("report.goals", light=True)
def copy_goal_results(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int, last_part: str = ""
) -> Screen:
    """Fill the empty results with what was reported on the targets; keep existing results."""
    report = _load_reports(turn, cluster_id, year, code).get_unit(unit_id)
    if report.words.results or not (results := _load_goal_results(turn, report)):
        return show_report(turn, cluster_id, year, code, unit_id, last_part)
    act.set_report_part(turn.session, turn.me, report.half, unit_id, "results", results, turn.now)
    notice = turn.t("✅ Taken over. More may be typed below it.")
    return show_report(turn, cluster_id, year, code, unit_id, last_part).with_notice(notice)


@on.show("report.part")
def show_report_section(
    turn: Turn,
    cluster_id: int,
    year: int,
    code: PeriodCode,
    unit_id: int,
    part: str,
    page: PageNumber = 0,
) -> Screen:
    """Show one part of a report; on the page, its own unit gets a form with all parts."""
    overview = _load_reports(turn, cluster_id, year, code)
    report = overview.get_unit(unit_id)
    name = REPORT.get_field(part).name
    if turn.by_page and unit_id in overview.mine and overview.sent_on is None:
        return view.render_form(report, name, turn.today, turn.t)
    return view.render_report_section(overview, report, name, page, turn.t)


def _read_part(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int, part: str
) -> str:
    report = _load_reports(turn, cluster_id, year, code).get_unit(unit_id)
    return str(getattr(report.words, REPORT.get_field(part).name))


@on.text("report.typed", kind=OwnDraft(_read_part, is_long=True, is_content=True))
def save_report_section(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int, part: str
) -> Screen:
    """Replace a part of the report with the typed text."""
    half = _check_half(turn, cluster_id, year, code)
    act.set_report_part(turn.session, turn.me, half, unit_id, part, turn.text, turn.now)
    return show_report(turn, cluster_id, year, code, unit_id, part).with_notice(turn.t("✅ Saved."))


@on.text("report.more", kind=OwnDraft(is_long=True, is_content=True))
def append_to_part(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int, part: str
) -> Screen:
    """Add the typed text to the part that was written last."""
    half = _check_half(turn, cluster_id, year, code)
    act.append_to_part(turn.session, turn.me, half, unit_id, part, turn.text, turn.now)
    notice = turn.t("✅ Added below what was there.")
    return show_report(turn, cluster_id, year, code, unit_id, part).with_notice(notice)


@on.act("report.clear", light=True)
def clear_report_section(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int, part: str
) -> Screen:
    """Empty a part of the report."""
    half = _check_half(turn, cluster_id, year, code)
    act.set_report_part(turn.session, turn.me, half, unit_id, part, "", turn.now)
    return show_report(turn, cluster_id, year, code, unit_id).with_notice(turn.t("✅ Saved."))


@on.form("report.filled")
def save_form(turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int) -> Screen:
    """Save the parts that were changed in the page's form; a refused text stays in its field."""
    report = _load_reports(turn, cluster_id, year, code).get_unit(unit_id)
    optional = [name for name, field in REPORT.fields.items() if not field.needed]
    parts, errors = REPORT.apply_fields(report.words, turn.filled, turn.now, optional)
    for name in REPORT.fields:
        text = getattr(parts, name)
        if text == getattr(report.words, name):
            continue
        try:
            act.set_report_part(turn.session, turn.me, report.half, unit_id, name, text, turn.now)
        except Refusal as refusal:
            errors[name] = refusal
    if errors:
        form = view.render_form(report, next(iter(errors)), turn.today, turn.t)
        return add_form_faults(form, turn.filled, errors, turn.t)
    return show_report(turn, cluster_id, year, code, unit_id).with_notice(turn.t("✅ Saved."))


@on.act("report.given")
def hand_in_report(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int
) -> Screen:
    """Hand in the written report."""
    act.hand_in(turn.session, turn.me, _check_half(turn, cluster_id, year, code), unit_id, turn.now)
    notice = turn.t("✅ The report has been submitted.")
    return show_report(turn, cluster_id, year, code, unit_id).with_notice(notice)


@on.file("report.file")
def hand_in_file(turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int) -> Screen:
    """Hand in the uploaded file as the unit's report."""
    upload = turn.require_upload()
    overview = _load_reports(turn, cluster_id, year, code)
    act.attach_report_file(
        turn.session, turn.me, overview.half, unit_id, upload.sha256, upload.name, turn.now
    )
    notice = join_lines(
        turn.t("✅ The report has been submitted: %(name)s", name=upload.name),
        overview.get_unit(unit_id).sha256 not in ("", upload.sha256)
        and turn.t("⚠️ It replaces the earlier file: a report is one file, with all its pages."),
    )
    return show_report(turn, cluster_id, year, code, unit_id).with_notice(notice)


@on.act("report.drop", light=True)
def remove_file(turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int) -> Screen:
    """Remove the file from the unit's report."""
    act.remove_report_file(
        turn.session, turn.me, _check_half(turn, cluster_id, year, code), unit_id, turn.now
    )
    notice = turn.t("The file has been removed.")
    return show_report(turn, cluster_id, year, code, unit_id).with_notice(notice)


@on.show("report.open", needs="file")
def send_attachment(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int
) -> Screen:
    """Send the file that the unit has handed in, if there is one."""
    overview = _load_reports(turn, cluster_id, year, code)
    report = overview.get_unit(unit_id)
    screen = _render_report(turn, overview, report)
    if not report.sha256:
        return screen
    return screen.with_files(File(report.file_name, stored=report.sha256))


@on.show("report.word", needs="file")
def export_report(turn: Turn, cluster_id: int, year: int, code: PeriodCode, unit_id: int) -> Screen:
    """Send the written report as a Word file, to be signed."""
    overview = _load_reports(turn, cluster_id, year, code)
    report = overview.get_unit(unit_id)
    period = name_period_in_file(HalfYear(cluster_id, year, code), turn.t.year_kind)
    name = build_file_name("bao-cao", report.unit_name, period, "docx")
    paper_t = in_cluster_language(turn, cluster_id).t
    file = File(name, partial(render_unit_report, report, paper_t))
    return _render_report(turn, overview, report).with_files(file)
