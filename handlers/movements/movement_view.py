"""Screens and letters of movements: the list, one movement, and the units' progress."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from markupsafe import Markup

from handlers.toolkit.formatting import address_as_comrade, quote
from handlers.toolkit.forms_view import fact
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, ProgressBar, Status, warn
from handlers.toolkit.layout_parts import collect, count_units, group, make_rows
from handlers.toolkit.navigation import home_button, make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    PageParts,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from models.movements.queries import MovementCard, MovementState, Report, UnitProgress
from models.movements.rules import MovementPlan
from models.shared.duties import Duty, DutyKind
from models.shared.topic_names import make_cluster_topic

PER_PAGE = 6
UNITS_PER_PAGE = 8
FULL_PERCENT = 100
LABEL_LENGTH = 36
EXCERPT_LENGTH = 300
OLD_EXCERPT_LENGTH = 100
"""Characters shown of a report that is not the latest."""
REPORTS_SHOWN = 8


# -- the list ---------------------------------------------------------------------------------


def render_list(
    cluster_id: int,
    cluster_name: str,
    rows: tuple[MovementState, ...],
    page: int,
    today: date,
    t: Translator,
    *,
    may_run: bool,
    speaks: bool = False,
) -> Screen:
    """List the movements, the last to end first, with a link to the year's targets.

    `speaks` means that the reader represents a unit, which may propose a movement to the head.
    """
    pager = select_page(rows, page, PER_PAGE, "movement.list", cluster_id)
    layout = Layout(
        t("Emulation movements"),
        context=cluster_name,
        body="" if rows else t("No movement has been recorded yet."),
        entries=tuple(
            Entry(
                to_plain_text(movement.name),
                status=_find_status(movement, today, t),
                to=pack("movement.show", movement.movement_id),
                short=to_plain_text(movement.name, LABEL_LENGTH),
            )
            for movement in pager.rows
        ),
        section=t("Emulation movements"),
    )
    buttons = make_rows(
        may_run and button(t("New movement"), "movement.new", cluster_id, style="primary"),
        *pager.turning,
        button(t("Targets of the year"), "goal.year", cluster_id, role="link"),
        speaks
        and not may_run
        and button(t("Propose a movement to the head"), "movement.new", cluster_id, role="link"),
        home_button(t),
    )
    return compose(layout, buttons, route=pager.route, topic=make_cluster_topic(cluster_id))


def _find_status(movement: MovementState, today: date, t: Translator) -> Status:
    if movement.withdrawn:
        return Status(t("It is withdrawn"))
    if not movement.is_running(today):
        return Status(t("It has ended"))
    return Status(t("Runs until %(day)s", day=t.date(movement.ends_on)), "waiting")


# -- one movement ----------------------------------------------------------------------------------


def format_movement_dates(starts_on: date, ends_on: date, t: Translator) -> Markup:
    """Format a movement's first and last day."""
    return t("From %(first)s to %(last)s", first=t.date(starts_on), last=t.date(ends_on))


def lay_out_movement(movement: MovementState | MovementPlan, context: str, t: Translator) -> Layout:
    """Lay out a movement's name, theme, goal and dates."""
    return Layout(
        t("Movement: %(name)s", name=movement.name),
        context=context,
        body=join_lines(
            movement.theme and t("Theme: “%(theme)s”", theme=movement.theme),
            t("Goal: %(goal)s", goal=movement.goal),
        ),
        entries=(
            Entry(
                t("Time"),
                t(
                    "from %(first)s to %(last)s",
                    first=t.date(movement.starts_on),
                    last=t.date(movement.ends_on),
                ),
            ),
            Entry(t("Deadline for registering"), t.date(movement.register_by)),
            fact(t("Reporting days"), t.joined(t.date(day) for day in movement.report_on)),
        ),
        section=t("Emulation movements"),
    )


def render_movement(card: MovementCard, today: date, t: Translator, untold: int = 0) -> Screen:
    """Show a movement and the progress of the reader's units.

    `untold` is the number of the year's targets on which they have yet to report; a button leads to
    them.
    """
    movement = card.movement
    my_units = card.mine
    movement_id = movement.movement_id
    layout = lay_out_movement(movement, movement.cluster_name, t)
    targets = t("Targets (%(count)s to tell)", count=untold)
    layout = replace(
        layout,
        status=_find_status(movement, today, t),
        figure=count_units(card.registered, card.units, t("units have registered")),
        body=join_paragraphs(layout.body, describe_movement_ending(movement, today, t)),
        entries=collect(
            *layout.entries,
            *(
                entry
                for unit in my_units
                for entry in group(unit.name, _list_own_progress(movement, unit, today, t))
            ),
            bool(untold)
            and warn(targets, t("Tell it"), pack("goal.year", movement.cluster_id, movement.year)),
        ),
    )
    rows = make_rows(
        *(
            action
            for unit in my_units
            for action in _list_unit_actions(movement, unit, today, t, many=len(my_units) > 1)
        ),
        card.may_see
        and button(t("Progress of each unit"), "movement.board", movement_id, 0, role="link"),
        card.may_run
        and movement.is_running(today)
        and button(t("End or withdraw it"), "movement.end", movement_id, role="link"),
        (*make_back_row(t, "movement.list", movement.cluster_id), home_button(t)),
    )
    return compose(layout, rows, route=pack("movement.show", movement_id))


def _list_own_progress(
    movement: MovementState, unit: UnitProgress, today: date, t: Translator
) -> tuple[Entry, ...]:
    if unit.registered_at is None:
        absence = (
            t("The unit has not registered yet.")
            if movement.is_running(today)
            else t("The unit took no part.")
        )
        return (Entry(absence),)
    due_on = (
        unit.find_next_report_day(movement.report_on, today)
        if movement.takes_reports(today)
        else None
    )
    last_report = (
        _make_report_entry(unit.last, t, EXCERPT_LENGTH)
        if unit.last
        else Entry(t("No report yet."))
    )
    return collect(
        fact(t("Sets out to do"), to_plain_text(unit.pledge, EXCERPT_LENGTH)),
        last_report,
        due_on is not None and Entry(t("Next report: by %(day)s", day=t.day(due_on, today))),
    )


def _make_report_entry(report: Report, t: Translator, limit: int | None = None) -> Entry:
    return Entry(
        t("%(who)s, %(when)s", who=address_as_comrade(report.by, t), when=t.moment(report.at)),
        f"{report.percent}%",
        note=to_plain_text(" ".join(report.said.split()), limit) if limit else report.said,
        progress=ProgressBar(report.percent, FULL_PERCENT),
    )


def _list_unit_actions(
    movement: MovementState, unit: UnitProgress, today: date, t: Translator, *, many: bool
) -> tuple[Button, ...]:
    """Return a unit's buttons; if the reader has `many` units, each button names its unit."""
    args = (movement.movement_id, unit.unit_id)
    name = f" · {unit.short_name}" if many else ""
    if unit.registered_at is None:
        return collect(
            movement.is_running(today)
            and button(t("✍️ Register") + name, "movement.join", *args, style="primary")
        )
    return collect(
        movement.takes_reports(today)
        and button(t("📈 Report progress") + name, "movement.report", *args, style="primary"),
        movement.is_running(today)
        and button(t("Change the pledge") + name, "movement.join", *args, role="link"),
    )


def describe_movement_ending(movement: MovementState, today: date, t: Translator) -> Markup:
    """Say that the movement has ended, and why; empty while it runs."""
    if movement.ended_at is None:
        return Markup("") if movement.is_running(today) else t("This movement has ended.")
    heading = (
        t("Withdrawn on %(day)s. Reason:", day=t.date(movement.ended_at))
        if movement.withdrawn
        else t("Ended early on %(day)s. Reason:", day=t.date(movement.ended_at))
    )
    return join_lines(heading, quote(movement.ended_why))


# -- for office holders ----------------------------------------------------------------------------


def render_movement_progress_board(
    movement: MovementState, units: Sequence[UnitProgress], page: int, today: date, t: Translator
) -> Screen:
    """List each unit's progress, and name those that are behind."""
    pager = select_page(units, page, UNITS_PER_PAGE, "movement.board", movement.movement_id)
    layout = Layout(
        movement.name,
        context=format_movement_dates(movement.starts_on, movement.ends_on, t),
        body=describe_movement_ending(movement, today, t),
        entries=tuple(_make_unit_entry(movement, unit, t) for unit in pager.rows),
        footnote=_name_late_units(movement, units, today, t),
        section=t("Progress of each unit"),
    )
    entries = (_make_unit_entry(movement, unit, t) for unit in units)
    table = WideTable(
        (t("Unit"), t("Share done"), t("State")),
        tuple(WideRow((entry.label, entry.value, entry.note), entry.to) for entry in entries),
    )
    rows = (*pager.turning, make_back_row(t, "movement.show", movement.movement_id))
    return compose(layout, rows, route=pager.route, page=PageParts(table=table))


def _make_unit_entry(movement: MovementState, unit: UnitProgress, t: Translator) -> Entry:
    if unit.registered_at is None:
        return Entry(unit.short_name, note=t("Has not registered"))
    to = pack("movement.unit", movement.movement_id, unit.unit_id)
    if unit.last is None:
        return Entry(unit.short_name, note=t("Has not reported"), to=to)
    return Entry(
        unit.short_name,
        f"{unit.last.percent}%",
        note=t("reported on %(day)s", day=t.date(unit.last.at)),
        progress=ProgressBar(unit.last.percent, FULL_PERCENT),
        to=to,
    )


def _name_late_units(
    movement: MovementState, units: Sequence[UnitProgress], today: date, t: Translator
) -> Markup:
    """Name the units that have not registered, and those whose report is overdue."""
    absent = [unit.short_name for unit in units if unit.registered_at is None]
    late = [
        unit.short_name
        for unit in units
        if (day := unit.find_next_report_day(movement.report_on, today)) is not None and day < today
    ]
    return join_lines(
        absent and t("Not registered: %(units)s", units=t.joined(absent)),
        late and movement.ended_at is None and t("Report overdue: %(units)s", units=t.joined(late)),
    )


def render_unit_progress(movement: MovementState, unit: UnitProgress, t: Translator) -> Screen:
    """Show one unit's pledge and its latest reports."""
    reports = tuple(
        _make_report_entry(report, t, OLD_EXCERPT_LENGTH if age else None)
        for age, report in enumerate(reversed(unit.reports[-REPORTS_SHOWN:]))
    )
    layout = Layout(
        unit.name,
        context=movement.name,
        body=unit.pledge and t("Sets out to do: %(pledge)s", pledge=unit.pledge),
        entries=reports or (Entry(t("No report yet.")),),
    )
    back = button(
        t("◀️ Progress of the units"), "movement.board", movement.movement_id, 0, role="back"
    )
    return compose(
        layout,
        ((back, home_button(t)),),
        route=pack("movement.unit", movement.movement_id, unit.unit_id),
    )


# -- letters ----------------------------------------------------------------------------------


def lay_out_launch(
    movement: MovementState | MovementPlan, cluster_name: str, t: Translator
) -> Layout:
    """Lay out the message that everybody gets when a movement is launched."""
    return lay_out_movement(
        movement, t("%(cluster)s launches an emulation movement.", cluster=cluster_name), t
    )


def render_launch_letter(
    movement: MovementState,
    absent: tuple[int, ...],
    joined: tuple[str, ...],
    today: date,
    t: Translator,
) -> Screen:
    """Render the letter that announces a movement.

    `absent` are the reader's units that have yet to register, `joined` the names of those that
    have.
    """
    label = t("Registering for “%(name)s”", name=movement.name)
    tells = tuple((make_join_duty_key(movement, unit_id), str(label)) for unit_id in absent)
    layout = lay_out_launch(movement, movement.cluster_name, t)
    registered = (Entry(t("✅ %(unit)s has registered.", unit=unit)) for unit in joined)
    layout = replace(
        layout,
        body=join_paragraphs(layout.body, describe_movement_ending(movement, today, t)),
        entries=(*layout.entries, *registered),
        question=t("Please register what your unit sets out to do.") if absent else "",
    )
    rows = make_rows(
        *(
            button(t("✍️ Register"), "movement.join", movement.movement_id, unit_id, style="primary")
            for unit_id in absent[:1]
        ),
        button(t("Open the movement"), "movement.show", movement.movement_id),
    )
    return compose(layout, rows, letter=LetterParts(tells=tells))


def make_join_duty_key(movement: MovementState, unit_id: int) -> str:
    """Return the key of a unit's duty to register."""
    subject = f"join:{movement.movement_id}"
    ref = str(movement.movement_id)
    return Duty(
        kind=DutyKind.MOVEMENT,
        thing=subject,
        ref=ref,
        cluster_id=movement.cluster_id,
        unit_id=unit_id,
        due_at=movement.at,
    ).key


def render_end_letter(movement: MovementState, today: date, t: Translator) -> Screen:
    """Render the letter that says that the movement has been ended, and why."""
    layout = Layout(
        t(
            "%(cluster)s: the movement “%(name)s” has been ended by the head.",
            cluster=movement.cluster_name,
            name=movement.name,
        ),
        body=describe_movement_ending(movement, today, t),
        footnote=t("Nothing more is to be registered or reported."),
    )
    return compose(
        layout,
        make_rows(button(t("Open the movement"), "movement.show", movement.movement_id)),
        letter=LetterParts(matter=t("An emulation movement has ended")),
    )
