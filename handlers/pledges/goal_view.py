"""Screens of the year's targets: one unit's, one target, and the overviews for office holders."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.formatting import address_as_comrade
from handlers.toolkit.forms_view import fact
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, ProgressBar, Status
from handlers.toolkit.layout_parts import collect, count_units, make_rows
from handlers.toolkit.navigation import back_button, home_button
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    shorten_names,
    to_plain_text,
)
from models.pledges.queries.goal import WHOLE, Goal, GoalProgress, GoalsState, UnitGoals
from models.pledges.rules.agreement import AgreementItem
from models.shared.topic_names import make_cluster_topic

GOALS_PER_PAGE = 6
UNITS_PER_PAGE = 8
NAME_LENGTH = 120
"""Characters of a target's name in a list; its own screen shows all of it."""
NEXT_LABEL_LENGTH = 34
HEADING_LENGTH = 60


def make_topic(goals: GoalsState) -> str:
    """Return the topic of the screens about a year's targets."""
    return make_cluster_topic(goals.cluster_id)


def format_planned_amount(content: AgreementItem, t: Translator) -> Markup:
    """Format the planned amount with its unit of measure."""
    return (
        t("Plan: <b>%(plan)s</b>", plan=content.planned)
        if content.plan
        else t("No plan in numbers.")
    )


def format_progress(goal: Goal, t: Translator) -> Markup:
    """Format a target's reported progress in a few words."""
    report = goal.told
    if report is None:
        return t("not told yet")
    state = _name_verdict(goal, t)
    if not report.amount:
        return state
    share = state if goal.percent is None else f"{goal.percent}%"
    return Markup("<b>{}</b> · {}").format(report.amount, share)


def _name_verdict(goal: Goal, t: Translator) -> Markup:
    if not goal.has_verdict:
        return t("completion not reported")
    return t("done") if goal.done else t("under way")


# -- one unit -------------------------------------------------------------------------------------


def render_unit_goals(
    goals: GoalsState,
    unit: UnitGoals,
    page: int,
    t: Translator,
    *,
    own: bool,
    sees_all: bool,
    sheet: int,
) -> Screen:
    """List a unit's targets; the main button opens the next unreported one.

    `sheet` is the id of the reader's own sheet while it is being filled in, else 0.
    """
    args = (goals.cluster_id, goals.year, unit.unit_id)
    pager = select_page(unit.goals, page, GOALS_PER_PAGE, "goal.list", *args)
    told = len(unit.goals) - len(unit.untold)
    total = len(unit.goals)
    empty_note = (
        ""
        if total
        else t("There are no targets yet: neither in the agreement nor registered by the unit.")
    )
    footnote = (
        t("To be told before the scoring of %(day)s.", day=t.date(goals.next_at))
        if unit.untold and goals.next_at
        else ""
    )
    layout = replace(
        _lay_out_heading(goals, unit.name, t),
        figure=count_units(told, total, t("targets are told")) if total else None,
        body=empty_note,
        entries=tuple(
            _make_goal_entry(number, goal, pack("goal.one", *args, goal.key), t)
            for number, goal in enumerate(pager.rows, pager.first)
        ),
        footnote=footnote,
    )
    rows = make_rows(
        own and bool(unit.untold) and _make_next_button(goals, unit, t),
        *pager.turning,
        bool(sheet) and _make_sheet_button(sheet, t),
        sees_all and button(t("Targets of all units"), "goal.board", *args[:2], role="link"),
        home_button(t),
    )
    return compose(layout, rows, route=pager.route, topic=make_topic(goals))


def _make_sheet_button(sheet: int, t: Translator) -> Button:
    return button(t("The unit's sheet"), "sheet.show", sheet, role="link")


def _make_goal_entry(number: int, goal: Goal, to: str, t: Translator) -> Entry:
    name = f"{number}. {to_plain_text(goal.content.text, NAME_LENGTH)}"
    plan = f" ({goal.content.planned})" if goal.content.plan else ""
    entry = _make_progress_entry(name + plan, goal, t)
    return replace(entry, to=to, short=to_plain_text(name, NEXT_LABEL_LENGTH))


def _make_next_button(state: GoalsState, unit: UnitGoals, t: Translator) -> Button:
    goal = unit.untold[0]
    label = t("▶️ Tell: %(name)s", name=to_plain_text(goal.content.text, NEXT_LABEL_LENGTH))
    return button(
        label, "goal.one", state.cluster_id, state.year, unit.unit_id, goal.key, style="primary"
    )


def render_goal(
    goals: GoalsState, unit: UnitGoals, goal: Goal, t: Translator, *, own: bool, sheet: int
) -> Screen:
    """Show a target's plan and progress, and ask its own unit for the latest.

    `sheet` is as for `render_unit_goals`.
    """
    args = (goals.cluster_id, goals.year, unit.unit_id, goal.key)
    report = goal.told
    is_numeric = goal.planned is not None
    example = t("480, accepted on 30/05") if is_numeric else t("What has been reached")
    may_add_proof = own and report and not report.file_name
    layout = replace(
        _lay_out_heading(goals, unit.name, t),
        title=goal.content.text,
        body=format_planned_amount(goal.content, t),
        entries=(
            _make_progress_entry(t("Reached so far"), goal, t),
            *(_list_report(goal, report, t) if report else ()),
        ),
        question=_format_question(goal, t) if own else "",
        placeholder=example if own else "",
        footnote=t("A photo or file may be sent as proof.") if may_add_proof else "",
    )
    choices = ((t("✅ Mark as done"), 1), (t("Still under way"), 0))
    rows = make_rows(
        own
        and not is_numeric
        and tuple(
            button(label, "goal.done", *args, done, role="choice") for label, done in choices
        ),
        own and not goal.is_awaited and bool(unit.untold) and _make_next_button(goals, unit, t),
        bool(report and report.file_name)
        and button(t("Open the file"), "goal.file", *args, role="link"),
        bool(sheet) and _make_sheet_button(sheet, t),
        button(t("◀️ All targets"), "goal.list", *args[:3], role="back"),
    )
    return compose(
        layout,
        rows,
        route=pack("goal.one", *args),
        topic=make_topic(goals),
        asks=pack("goal.told", *args) if own else "",
        takes=pack("goal.proof", *args) if own else "",
    )


def _list_report(goal: Goal, report: GoalProgress, t: Translator) -> tuple[Entry, ...]:
    author = t("%(who)s, %(when)s", who=address_as_comrade(report.by, t), when=t.moment(report.at))
    return collect(
        bool(report.said) and fact(t("Note"), report.said),
        bool(report.file_name) and fact(t("Attached"), report.file_name),
        Entry(t("Told by"), note=author),
        goal.is_awaited
        and Entry(t("This was told for an earlier scoring. Please tell it anew."), warns=True),
    )


def _format_question(goal: Goal, t: Translator) -> Markup:
    if goal.planned is None:
        return t("Is it done? Press an answer, or type what has been reached.")
    return t(
        "How much has been reached? Please type the number, with a few words if need be: "
        "%(example)s",
        example=t("480, accepted on 30/05"),
    )


# -- the head -------------------------------------------------------------------------------------


def render_goal_progress_board(
    goals: GoalsState, page: int, t: Translator, *, runs: bool
) -> Screen:
    """List how much each unit has reported and reached, and name those with unreported targets."""
    args = (goals.cluster_id, goals.year)
    pager = select_page(goals.units, page, UNITS_PER_PAGE, "goal.board", *args)
    silent = [unit.short_name for unit in goals.units if unit.untold]
    footnote = (
        t("Not told everything: %(units)s.", units=t.joined(shorten_names(silent)))
        if silent
        else ""
    )
    layout = replace(
        _lay_out_heading(goals, goals.cluster_name, t),
        due=t("Next scoring: %(day)s", day=t.date(goals.next_at)) if goals.next_at else "",
        entries=tuple(
            _make_unit_entry(unit, pack("goal.list", *args, unit.unit_id), t) for unit in pager.rows
        ),
        footnote=footnote,
    )
    remind = t.n("📨 Remind %(count)s unit", "📨 Remind %(count)s units", len(silent))
    rows = make_rows(
        bool(goals.common)
        and button(t("Target by target"), "goal.across", *args, 0, style="primary"),
        *pager.turning,
        runs and bool(silent) and button(remind, "goal.remind", *args, role="link"),
        runs and button(t("Targets in the self-assessment"), "goal.items", *args, role="link"),
        home_button(t),
    )
    return compose(layout, rows, route=pager.route, topic=make_topic(goals))


def render_reminder_letter(goals: GoalsState, units: Sequence[UnitGoals], t: Translator) -> Screen:
    """Render the letter that asks the reader's units to report on their targets."""
    lines = (
        t.n(
            "%(unit)s: %(count)s target to tell",
            "%(unit)s: %(count)s targets to tell",
            len(unit.untold),
            unit=unit.short_name,
        )
        for unit in units
    )
    layout = replace(
        _lay_out_heading(goals, "", t),
        body=t(
            "%(cluster)s asks the units to tell how far they are with the year's targets.",
            cluster=goals.cluster_name,
        ),
        entries=tuple(map(Entry, lines)),
    )
    buttons = (
        button(
            t("🎯 Tell: %(unit)s", unit=unit.short_name) if len(units) > 1 else t("🎯 Tell now"),
            "goal.list",
            goals.cluster_id,
            goals.year,
            unit.unit_id,
            style="primary",
        )
        for unit in units
    )
    return compose(layout, make_rows(*buttons))


def _make_unit_entry(unit: UnitGoals, to: str, t: Translator) -> Entry:
    if not unit.goals:
        return Entry(unit.short_name, note=t("no targets"))
    total = len(unit.goals)
    reached = sum(goal.done for goal in unit.goals)
    told = t("told %(told)s/%(all)s", told=total - len(unit.untold), all=total)
    return Entry(
        unit.short_name,
        status=Status(told, "waiting" if unit.untold else "good"),
        note=t("reached %(done)s", done=reached),
        to=to,
    )


def build_goal_progress_table(goals: GoalsState, t: Translator) -> WideTable:
    """Build the table of each unit's progress on each target of the agreement."""
    names = (
        to_plain_text(Markup("{}. {}").format(number, goal.content.text), HEADING_LENGTH)
        for number, goal in enumerate(goals.common, start=1)
    )
    return WideTable(
        (to_plain_text(t("Unit")), to_plain_text(t("Told")), *names),
        tuple(
            WideRow(
                (
                    unit.name,
                    f"{len(unit.goals) - len(unit.untold)}/{len(unit.goals)}",
                    *(
                        to_plain_text(format_progress(unit.get_goal(goal.key), t))
                        for goal in goals.common
                    ),
                ),
                pack("goal.list", goals.cluster_id, goals.year, unit.unit_id),
            )
            for unit in goals.units
        ),
    )


def render_goal_by_unit(goals: GoalsState, page: int, t: Translator) -> Screen:
    """Show every unit's progress on the agreement's targets, one target a page."""
    args = (goals.cluster_id, goals.year)
    layout = _lay_out_heading(goals, goals.cluster_name, t)
    pager = select_page(goals.common, page, 1, "goal.across", *args)
    for goal in pager.rows:
        layout = replace(
            layout,
            title=f"{pager.first}. {goal.content.text}",
            body=format_planned_amount(goal.content, t),
            entries=tuple(
                _make_progress_entry(unit.short_name, unit.get_goal(goal.key), t)
                for unit in goals.units
            ),
        )
    rows = make_rows(*pager.turning, back_button(t, "goal.board", *args))
    return compose(layout, rows, route=pager.route, topic=make_topic(goals))


def _lay_out_heading(state: GoalsState, name: str, t: Translator) -> Layout:
    return Layout(
        t("Targets of %(year)s", year=state.year), context=name, section=t("Targets of the year")
    )


def _make_progress_entry(label: str, goal: Goal, t: Translator) -> Entry:
    """Return a row with what is reported on a target; an outdated report shows its day."""
    report = goal.told
    if report is None:
        return Entry(label, status=Status(t("not told yet"), "waiting"))
    state = _name_verdict(goal, t)
    share = goal.percent
    return Entry(
        label,
        report.amount,
        status=Status(state if share is None else f"{share}%", "good" if goal.done else "neutral"),
        note="" if goal.fresh else t.date(report.at),
        progress=None if share is None else ProgressBar(min(share, WHOLE), WHOLE),
    )
