"""The screens on which the head ends a time limit, and what units are told of it."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.scoring.layouts import lay_out_news, lay_out_period, list_warnings
from handlers.scoring.wording.missing_sheets import describe_returned_sheets
from handlers.scoring.wording.objection_time import announce_objection_time
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import home_button, make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.scoring.queries.period import PeriodState
from models.scoring.queries.time_limits import Timer, UnitLimit
from models.scoring.rules.stages import Stage
from models.shared.topic_names import make_board_topic

NAMES_AT_MOST = 1200
"""Characters of one list of units."""


def _name_timer(timer: Timer, t: Translator) -> Markup:
    return {
        Timer.SHEETS: t("⏱ End the time for sheets"),
        Timer.EXPLANATIONS: t("⏱ End the time for explanations"),
        Timer.OBJECTIONS: t("⏱ End the time for objections"),
    }[timer]


def offer_timer(period_id: int, timer: Timer, t: Translator, style: str = "") -> Button:
    """Return the button that leads to a timer's screen."""
    return button(_name_timer(timer, t), "timer.show", period_id, timer.value, style=style)


def list_time_left(timer: Timer, limits: Sequence[UnitLimit], t: Translator) -> tuple[Entry, ...]:
    """Return a row for each limit, with the units that still have time until then."""
    heading = {
        Timer.SHEETS: t("Not submitted, and still allowed to"),
        Timer.EXPLANATIONS: t("Still allowed to explain"),
        Timer.OBJECTIONS: t("Still allowed to object"),
    }[timer]
    names: dict[datetime, list[str]] = {}
    for limit in limits:
        names.setdefault(limit.until, []).append(limit.short_name)
    return tuple(
        Entry(
            t("Until %(when)s", when=t.moment(until)),
            note=to_plain_text(t.joined(units), NAMES_AT_MOST),
            heading="" if position else heading,
        )
        for position, (until, units) in enumerate(sorted(names.items()))
    )


def _lay_out_ending(
    period: PeriodState, timer: Timer, limits: Sequence[UnitLimit], t: Translator
) -> Layout:
    returned = [limit.short_name for limit in limits if limit.is_returned and timer is Timer.SHEETS]
    consequence = (
        t("Units that do not submit a sheet are not ranked.")
        if timer is Timer.SHEETS
        else t("What units have already sent still needs an answer.")
    )
    body = join_lines(
        not limits and t("No unit has time left at present."),
        consequence,
        describe_returned_sheets(returned, t),
    )
    entries = list_time_left(timer, limits, t)
    title = _name_timer(timer, t).removeprefix("⏱ ")
    return lay_out_period(title, period, t, body=body, entries=entries)


def ask_new_time_limit(
    period: PeriodState, timer: Timer, limits: Sequence[UnitLimit], t: Translator
) -> Screen:
    """Show whom the timer concerns; a button ends it, a typed moment moves it."""
    closes = period.stage is Stage.SCORING
    can_end = closes or bool(limits)
    question = (
        t("End it now, or type when it is to end, for example 07/01 14:30.")
        if can_end
        else t("Type when it is to end, for example 07/01 14:30.")
    )
    layout = replace(
        _lay_out_ending(period, timer, limits, t),
        question=question,
        footnote=t("Ending now closes self-scoring and begins the appraisal.") if closes else "",
        placeholder="07/01 14:30",
    )
    args = (period.period_id, timer.value)
    end = (button(t("⏹ End now"), "timer.end", *args, style="danger"),)
    back = make_back_row(t, "board.show", period.period_id, label=t("◀️ Not yet"))
    route = pack("timer.show", *args)
    rows = (end, back) if can_end else (back,)
    return compose(layout, rows, route=route, topic=make_board_topic(period.period_id), asks=route)


def confirm_new_time_limit(
    period: PeriodState,
    timer: Timer,
    limits: Sequence[UnitLimit],
    until: datetime,
    warning: Markup,
    t: Translator,
) -> Screen:
    """Read a typed end back, with the units that it concerns."""
    layout = _lay_out_ending(period, timer, limits, t)
    new = Entry(t("New deadline"), t.moment(until))
    args = (period.period_id, timer.value)
    save = button(
        t("✅ Set this time and tell the units"), "timer.set", *args, until, style="primary"
    )
    misfit = list_warnings(warning, action=t("Another date"), to=pack("timer.show", *args))
    return compose(
        replace(layout, entries=(new, *misfit, *layout.entries)),
        ((save,), make_back_row(t, "timer.show", *args)),
        route=pack("timer.confirm", *args, until),
        asks=pack("timer.show", *args),
    )


def describe_time_limit(timer: Timer, until: datetime, now: datetime, t: Translator) -> Markup:
    """Say until when something is accepted, or that it no longer is."""
    if until < now:
        return {
            Timer.SHEETS: t("The head of the cluster has ended the time for sheets."),
            Timer.EXPLANATIONS: t("The head of the cluster has ended the time for explanations."),
            Timer.OBJECTIONS: t("The head of the cluster has ended the time for objections."),
        }[timer]
    when = t.moment(until)
    return {
        Timer.SHEETS: t("Sheets will not be accepted after %(when)s.", when=when),
        Timer.EXPLANATIONS: t("Explanations are accepted until <b>%(when)s</b>.", when=when),
        Timer.OBJECTIONS: announce_objection_time(until, t),
    }[timer]


def render_time_limit_letter(
    period: PeriodState,
    timer: Timer,
    until: datetime,
    now: datetime,
    t: Translator,
    returned: Sequence[str],
) -> Screen:
    """Tell a unit that a time limit has changed. `returned` names the units that may correct."""
    body = join_lines(
        describe_time_limit(timer, until, now, t),
        timer is Timer.SHEETS and t("Units that do not submit a sheet are not ranked."),
        describe_returned_sheets(returned, t),
    )
    layout = lay_out_news(t("A time limit has changed"), period, t, body=body)
    return compose(layout, ((home_button(t),),))
