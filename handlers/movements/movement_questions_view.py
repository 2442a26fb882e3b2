"""Screens that ask for a unit's pledge or progress, and why a movement is ended."""

from datetime import date

from handlers.movements.movement_view import FULL_PERCENT
from handlers.toolkit.formatting import quote
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Figure, Layout, ProgressBar
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, join_lines, join_paragraphs
from models.movements.queries import MovementState, UnitProgress

OFFERED_PERCENTS = (0, 25, 50, 75, 100)


def ask_pledge(movement: MovementState, unit: UnitProgress, t: Translator) -> Screen:
    """Ask what the unit pledges to do."""
    args = (movement.movement_id, unit.unit_id)
    layout = Layout(
        movement.name,
        context=unit.name,
        body=join_paragraphs(
            t("Goal: %(goal)s", goal=movement.goal),
            unit.pledge and join_lines(t("Registered so far:"), quote(unit.pledge)),
        ),
        question=t("Please type what the unit sets out to do: contents, targets, solutions."),
        placeholder=t("Sets out to do"),
    )
    return compose(
        layout,
        (make_back_row(t, "movement.show", movement.movement_id),),
        route=pack("movement.join", *args),
        asks=pack("movement.pledged", *args),
    )


def confirm_join(movement: MovementState, unit: UnitProgress, pledge: str, t: Translator) -> Screen:
    """Show the typed pledge, with the button that registers the unit."""
    args = (movement.movement_id, unit.unit_id)
    layout = Layout(
        movement.name,
        context=unit.name,
        body=join_paragraphs(t("The unit registers with:"), quote(pledge)),
        footnote=t("The head of the cluster sees it. Type on to add to it or replace it."),
    )
    confirm = button(t("✅ Register"), "movement.register", *args, style="primary")
    return compose(
        layout,
        ((confirm,), make_back_row(t, "movement.show", movement.movement_id)),
        route=pack("movement.joining", *args),
        asks=pack("movement.pledged", *args),
        kept={"pledge": pledge},
    )


def ask_progress_percent(
    movement: MovementState, unit: UnitProgress, today: date, t: Translator
) -> Screen:
    """Ask what percentage of the goal the unit has reached."""
    args = (movement.movement_id, unit.unit_id)
    report_day = unit.find_report_day(movement.report_on, today)
    last = unit.last
    coming = None if report_day else unit.find_next_report_day(movement.report_on, today)
    layout = Layout(
        movement.name,
        context=unit.name,
        due=join_lines(
            report_day and t("Report for %(day)s", day=t.date(report_day)),
            coming and t("Next report: by %(day)s", day=t.day(coming, today)),
        ),
        body=t("Reported so far: %(percent)s%%", percent=last.percent) if last else "",
        question=t("How much of the goal is done?"),
        placeholder=t("Another share, for example 60"),
        footnote=t("Another share may be typed."),
    )
    offers = tuple(
        button(f"{percent}%", "movement.say", *args, percent, role="choice")
        for percent in OFFERED_PERCENTS
    )
    return compose(
        layout,
        (offers, make_back_row(t, "movement.show", movement.movement_id)),
        route=pack("movement.report", *args),
        asks=pack("movement.percent", *args),
    )


def ask_comment(movement: MovementState, unit: UnitProgress, percent: int, t: Translator) -> Screen:
    """Ask for an optional sentence on the progress."""
    args = (movement.movement_id, unit.unit_id, percent)
    layout = Layout(
        movement.name,
        context=unit.name,
        figure=Figure(f"{percent}%", t("of the goal is done")),
        progress=ProgressBar(percent, FULL_PERCENT),
        question=t("What has been done? One sentence is enough."),
        footnote=t("The report can be corrected until the next reporting day comes near."),
        placeholder=t("What has been reached"),
    )
    rows = make_rows(
        button(t("Report %(percent)s%% without words", percent=percent), "movement.bare", *args),
        button(t("◀️ Another share"), "movement.report", *args[:2], role="back"),
    )
    return compose(
        layout, rows, route=pack("movement.say", *args), asks=pack("movement.said", *args)
    )


def ask_end_reason(movement: MovementState, today: date, t: Translator) -> Screen:
    """Ask why the movement is ended."""
    explanation = (
        t("The movement has not begun; it is being withdrawn.")
        if today < movement.starts_on
        else t("The movement ends before its last day, %(day)s.", day=t.date(movement.ends_on))
    )
    layout = Layout(
        movement.name,
        body=explanation,
        question=t("Please type the reason. Everybody of the cluster receives it."),
        placeholder=t("Reason"),
    )
    movement_id = movement.movement_id
    route = pack("movement.end", movement_id)
    asks = pack("movement.why", movement_id)
    return compose(
        layout, (make_back_row(t, "movement.show", movement_id),), route=route, asks=asks
    )


def confirm_ending_movement(
    movement: MovementState, why: str, people: int, t: Translator
) -> Screen:
    """Ask before the movement is ended."""
    layout = Layout(
        movement.name,
        body=join_paragraphs(t("The movement is being ended. Reason:"), quote(why)),
        question=t("Registrations and reports are no longer received; what was reported stays."),
        footnote=t.n("%(count)s person will be told.", "%(count)s people will be told.", people),
    )
    rows = make_rows(
        button(t("End the movement"), "movement.ended", movement.movement_id, style="danger"),
        button(t("◀️ Do not end it"), "movement.show", movement.movement_id, role="back"),
    )
    return compose(
        layout, rows, route=pack("movement.ending", movement.movement_id), kept={"why": why}
    )
