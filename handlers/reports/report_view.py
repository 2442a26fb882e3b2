"""Screens of the units' reports: one report, its parts, and who has handed in."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime
from textwrap import wrap

from markupsafe import Markup

from handlers.reports.report_form import REPORT
from handlers.toolkit.formatting import format_deadline, name_report
from handlers.toolkit.forms_view import list_field_entries, list_page_fields
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Layout, ProgressBar, Status, warn
from handlers.toolkit.layout_parts import collect, count_units, make_rows
from handlers.toolkit.navigation import back_button, home_button, make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.pledges.queries.goal import Goal
from models.reports.queries.report import Reports, ReportState, UnitFacts
from models.reports.rules import PART_AT_MOST
from models.scoring.tables import SheetState
from models.shared.topic_names import make_cluster_topic
from models.year.queries.half_years import HalfYear

PART_PAGE_LENGTH = 3000
"""Characters of a part on one screen."""
MOVEMENTS_SHOWN = 4
UNITS_SHOWN = 12


def make_topic(half: HalfYear) -> str:
    """Return the topic of the screens about these reports."""
    return make_cluster_topic(half.cluster_id)


def list_known_facts(known: UnitFacts, t: Translator) -> list[Markup]:
    """Return a line each on the unit's self-scoring, agreement and movements."""
    fact_lines = []
    if known.points is not None:
        fact_lines.append(t("Self-scoring: %(points)s points", points=t.points(known.points)))
    elif known.state is not None:
        done = known.answered
        total = known.countable
        unfinished = t(
            "Self-scoring: not submitted, %(done)s of %(all)s items", done=done, all=total
        )
        returned = t("Self-scoring: returned, to be completed")
        fact_lines.append(returned if known.state is SheetState.RETURNED else unfinished)
    if known.signed is not None:
        agreement = (
            t("Emulation agreement: signed")
            if known.signed
            else t("Emulation agreement: not signed yet")
        )
        fact_lines.append(agreement)
    return [*fact_lines, *(_format_movement(name, percent, t) for name, percent in known.movements)]


def _format_movement(name: str, percent: int | None, t: Translator) -> Markup:
    if percent is None:
        return t("Movement “%(name)s”: registered", name=name)
    return t("Movement “%(name)s”: %(percent)s%%", name=name, percent=percent)


# -- one report ------------------------------------------------------------------------------------


def render_report(
    reports: Reports,
    report: ReportState,
    due_at: datetime,
    now: datetime,
    t: Translator,
    *,
    last: str = "",
    untold: int = 0,
    told: bool = False,
    is_suggested: bool,
) -> Screen:
    """Show a report's recorded facts and written parts and, to its unit, the next step.

    `last` is the part that was just written, to which typed text is added. `untold` is the number
    of targets on which the unit has yet to report. `told` offers to begin the results with the
    reported targets.
    """
    args = (*reports.half, report.unit_id)
    is_editable = report.unit_id in reports.mine and reports.sent_on is None
    missing = REPORT.find_missing_field(report.words) if is_editable and not report.sha256 else None
    is_due = report.is_missing and reports.sent_on is None
    layout = replace(
        _lay_out_heading(report, t),
        status=_find_status(reports, report, t),
        due=format_deadline(due_at, now, t, is_suggested=is_suggested) if is_due else "",
        entries=(
            *_list_parts(report, t, is_editable=is_editable),
            *_offer_targets(report, untold, t),
        ),
        question=t(missing.question) if missing else "",
        placeholder=t(missing.label) if missing else "",
        footnote=join_lines(
            missing and t("Or send the finished report as a file: Word, PDF or Excel."),
            is_editable
            and report.handed_in_at
            and t("It can be changed until the head sends the dossier."),
            reports.sent_on and t("The dossier was sent on %(day)s.", day=t.date(reports.sent_on)),
        ),
        details=_fold_known_facts(report.known, t),
        file_buttons="file" if missing else "",
    )
    hand_in = button(t("📤 Hand in the report"), "report.given", *args, style="primary")
    rows = make_rows(
        is_editable and is_due and not report.empty and hand_in,
        is_editable and _offer_sheet(report, t),
        told and button(t("Take over the targets' results"), "report.goals", *args, "results"),
        collect(
            bool(report.words.results)
            and button(t("Download as Word"), "report.word", *args, role="link"),
            is_editable
            and bool(report.sha256)
            and button(t("Remove the file"), "report.drop", *args, role="link"),
        ),
        _make_navigation_row(reports, t),
    )
    more = pack("report.more", *args, last) if is_editable and last else ""
    return compose(
        layout,
        rows,
        route=pack("report.show", *args, *([last] if last else [])),
        topic=make_topic(reports.half),
        asks=pack("report.typed", *args, missing.name) if missing else more,
        takes=pack("report.file", *args) if is_editable else "",
    )


def _offer_sheet(report: ReportState, t: Translator) -> Button | None:
    """Lead to the sheet that the report goes with; it is the next step if only that is left."""
    known = report.known
    if known.sheet_id is None:
        return None
    if known.state is SheetState.SUBMITTED:
        return button(t("📋 See the submitted sheet"), "sheet.show", known.sheet_id, role="link")
    if report.handed_in_at and known.answered and known.answered == known.countable:
        return button(
            t("Check and submit the sheet"), "sheet.check", known.sheet_id, style="primary"
        )
    route = "sheet.check" if known.answered else "sheet.show"
    return button(t("◀️ Back to the sheet"), route, known.sheet_id, role="link")


def _fold_known_facts(known: UnitFacts, t: Translator) -> Details | None:
    facts = list_known_facts(known, t)
    shown = MOVEMENTS_SHOWN + 2
    more = len(facts) > shown and t("… and %(more)s more", more=len(facts) - shown)
    return (
        Details(t("Figures that are known already"), join_lines(*facts[:shown], more))
        if facts
        else None
    )


def _find_status(overview: Reports, report: ReportState, t: Translator) -> Status:
    if report.handed_in_at is not None:
        return Status(t("Submitted at %(when)s", when=t.moment(report.handed_in_at)), "good")
    if overview.sent_on is not None:
        return Status(t("The unit did not submit a report"), "bad")
    return Status(t("Not submitted"), "waiting")


def _list_parts(report: ReportState, t: Translator, *, is_editable: bool) -> tuple[Entry, ...]:
    args = (*report.half, report.unit_id)
    texts = {name: getattr(report.words, name) for name in REPORT.fields}
    shown = {name: text for name, text in texts.items() if text or is_editable}
    parts = list_field_entries(REPORT, shown, t, "report.part", *args)
    file = Entry(t("Open the file"), note=report.file_name, to=pack("report.open", *args))
    return collect(
        *(part if is_editable else replace(part, action="") for part in parts),
        bool(report.sha256) and file,
    )


def format_goal_results(goals: Iterable[Goal], t: Translator) -> str:
    """Return a line for each reported target; empty if the text would not fit into a part."""
    text = "\n".join(_format_goal_result(goal, t) for goal in goals if goal.told)
    return text if len(text) <= PART_AT_MOST else ""


def _format_goal_result(goal: Goal, t: Translator) -> str:
    details = [goal.told.amount, goal.told.said] if goal.told else []
    if goal.percent is not None:
        details.insert(1, to_plain_text(t("%(percent)s%% of the plan", percent=goal.percent)))
    elif goal.has_verdict:
        details.insert(0, to_plain_text(t("done") if goal.done else t("under way")))
    if goal.told and not goal.fresh:
        details.append(to_plain_text(t("as reported on %(day)s", day=t.date(goal.told.at))))
    return f"- {goal.content.text}: {'; '.join(filter(None, details))}"


def _offer_targets(report: ReportState, untold: int, t: Translator) -> tuple[Entry, ...]:
    """Link to unreported targets, which are due before the same scorings as the report."""
    label = t("Targets (%(count)s to tell)", count=untold)
    to = pack("goal.list", report.half.cluster_id, report.half.year, report.unit_id)
    return (warn(label, t("Tell it"), to),) if untold else ()


def _make_navigation_row(overview: Reports, t: Translator) -> tuple[Button, ...]:
    all_units = button(t("◀️ All units"), "report.list", *overview.half, role="back")
    return collect(overview.may_see and all_units, home_button(t))


def split_into_pages(text: str) -> list[str]:
    """Split a text into pages that fit into a message, between lines or else between words."""
    pages = [""]
    for row in text.splitlines():
        for chunk in wrap(row, PART_PAGE_LENGTH) or [""]:
            if pages[-1] and len(pages[-1]) + len(chunk) >= PART_PAGE_LENGTH:
                pages.append(chunk)
            else:
                pages[-1] = f"{pages[-1]}\n{chunk}" if pages[-1] else chunk
    return [page for page in pages if page]


def render_report_section(
    reports: Reports, report: ReportState, name: str, page: int, t: Translator
) -> Screen:
    """Show one part in full, page by page; its unit can type a replacement."""
    args = (*reports.half, report.unit_id)
    field = REPORT.get_field(name)
    is_editable = report.unit_id in reports.mine and reports.sent_on is None
    part_text = getattr(report.words, name)
    pager = select_page(split_into_pages(part_text), page, 1, "report.part", *args, name)
    heading = _lay_out_heading(report, t)
    layout = replace(
        heading,
        title=t(field.label),
        context=Markup("{} · {}").format(heading.title, report.unit_name),
        body=join_lines(*pager.rows),
        question=t(field.question) if is_editable else "",
        placeholder=t(field.label) if is_editable else "",
        footnote=join_lines(
            reports.sent_on and t("The dossier was sent on %(day)s.", day=t.date(reports.sent_on)),
            is_editable and part_text and t("What is typed takes the place of the text above."),
        ),
    )
    rows = make_rows(
        *pager.turning,
        is_editable
        and bool(part_text)
        and not field.needed
        and button(t("Leave this part out"), "report.clear", *args, name, role="link"),
        back_button(t, "report.show", *args),
    )
    asks = pack("report.typed", *args, name) if is_editable else ""
    return compose(layout, rows, route=pager.route, asks=asks, topic=make_topic(reports.half))


def render_form(report: ReportState, asked: str, today: date, t: Translator) -> Screen:
    """Render all parts as a form for the page."""
    args = (*report.half, report.unit_id)
    return compose(
        _lay_out_heading(report, t),
        (make_back_row(t, "report.show", *args),),
        route=pack("report.part", *args, asked),
        page=PageParts(
            fields=list_page_fields(REPORT, REPORT.fields, report.words, asked, today, t),
            fills=pack("report.filled", *args),
        ),
    )


# -- all reports -----------------------------------------------------------------------------------


def render_report_list(
    reports: Reports,
    page: int,
    due_at: datetime,
    now: datetime,
    t: Translator,
    *,
    runs: bool,
    late: int,
    is_suggested: bool,
) -> Screen:
    """List who has handed in, with the head's actions.

    `late` is the number of units that can be reminded now.
    """
    key = reports.half
    submitted = Status(t("Submitted"), "good")
    not_submitted = Status(t("Not submitted"), "waiting")
    entries = [
        Entry(
            report.short_name,
            status=submitted if report.handed_in_at else not_submitted,
            to=pack("report.show", *key, report.unit_id),
        )
        for report in reports.listed
    ]
    pager = select_page(entries, page, UNITS_SHOWN, "report.list", *key)
    layout = Layout(
        name_report(reports.half.code, reports.half.year, t),
        context=reports.cluster_name,
        due="" if reports.sent_on else format_deadline(due_at, now, t, is_suggested=is_suggested),
        figure=count_units(reports.handed_in, len(entries), t("units have submitted it")),
        progress=ProgressBar(reports.handed_in, len(entries)),
        entries=tuple(pager.rows),
        section=t("Reports of the year"),
    )
    remind = t.n("📨 Remind %(count)s unit", "📨 Remind %(count)s units", late)
    rows = make_rows(
        bool(late) and button(remind, "report.remind", *key, style="primary"),
        *pager.turning,
        runs
        and button(
            t("Draft of the cluster's report"),
            "report.draft",
            *key,
            style="" if late else "primary",
        ),
        home_button(t),
    )
    return compose(layout, rows, route=pager.route, topic=make_topic(reports.half))


def _lay_out_heading(report: ReportState, t: Translator) -> Layout:
    name = name_report(report.half.code, report.half.year, t)
    return Layout(name, context=report.unit_name, section=t("Reports of the year"))
