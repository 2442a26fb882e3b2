"""Opening a period, moving its deadline, and the letters about it and its sheets."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Layout
from handlers.paging import paged
from handlers.route import pack
from handlers.screen import NO_WORDS, Button, Screen, blocks, button, compose, lines
from handlers.words import (
    bold,
    comrade,
    deadline,
    home_button,
    period_name,
    period_of,
    quote,
    small,
    whose,
)
from models.criteria.rules.settings import AVERAGE
from models.scoring.queries.of_periods import PeriodParts
from models.scoring.queries.period import PeriodState
from models.scoring.queries.sheet import SheetStatus
from models.scoring.tables import REVIEWS, PeriodCode

# -- period ---------------------------------------------------------------------------------------
# Opening a period, moving its deadline, and the letters about it.


GRACE_BELOW = 20
"""Days of grace that can be chosen are fewer than this."""


@dataclass(frozen=True, slots=True)
class Plan:
    """A period about to be opened."""

    cluster_id: int
    cluster_name: str
    year: int
    code: PeriodCode
    due_at: datetime
    closes_at: datetime
    grace_days: int
    late_per_day: Decimal
    late_cap: Decimal
    criteria_title: str
    units: int
    people: int
    missing: tuple[str, ...]
    """Units of which nobody has joined yet."""


CHOICES = 8
"""Periods that a card offers at once."""


def choose(
    cluster_id: int,
    offered: Mapping[int, Sequence[PeriodCode]],
    page: int,
    t: Translator,
    proposed: tuple[PeriodCode, int] | None = None,
) -> Screen:
    """Which period of which year; `offered`: year -> its periods that are not open yet."""
    found = [(code, year) for year in sorted(offered) for code in offered[year]]
    if proposed not in found[:CHOICES]:
        found.sort(key=lambda each: each != proposed)
    here = paged(found, page, CHOICES, "period.new", cluster_id)
    rows: list[tuple[Button, ...]] = [
        (
            button(
                period_name(code, year, t),
                "period.due",
                cluster_id,
                year,
                code.value,
                style="primary" if (code, year) == proposed else "",
            ),
        )
        for code, year in here.rows
    ]
    text = blocks(
        bold(t("🗓 Open a self-scoring period")),
        t("Which review is it for?")
        if rows
        else t("All periods of %(year)s have been opened already.", year=max(offered)),
    )
    return Screen(text, (*rows, *here.turning, (home_button(t),)), route=here.route)


def every(
    cluster_id: int, periods: Sequence[tuple[int, Markup, int | None]], page: int, t: Translator
) -> Screen:
    """The periods of a cluster: (id, name, the reader's own sheet); a press opens one."""
    here = paged(periods, page, CHOICES, "period.all", cluster_id)
    rows = [
        (
            button(Markup("📊 {}").format(name), "board.show", period_id),
            *([] if sheet_id is None else [button(t("📋 Our sheet"), "sheet.show", sheet_id)]),
        )
        for period_id, name, sheet_id in here.rows
    ]
    text = bold(t("🗂 All periods"))
    return Screen(text, (*rows, *here.turning, (home_button(t),)), route=here.route)


def ask_table(cluster_id: int, year: int, code: PeriodCode, t: Translator) -> Screen:
    """Lead to the criteria table that the year lacks."""
    layout = Layout(
        period_name(code, year, t),
        body=t(
            "The units score themselves by a criteria table, and %(year)s has none yet.", year=year
        ),
    )
    table = button(t("📑 Criteria table"), "year.start", cluster_id, year, style="primary")
    route = pack("period.due", cluster_id, year, code.value)
    return compose(layout, ((table,), (home_button(t),)), route=route)


def ask_due(
    cluster_id: int,
    year: int,
    code: PeriodCode,
    offers: list[datetime],
    t: Translator,
    planned: datetime | None = None,
    cancelled_id: int | None = None,
) -> Screen:
    """Until when; the calendar's date, a few likely days, or typed."""
    text = blocks(
        bold(period_name(code, year, t)),
        bold(t("Until when are units to submit their sheets?")),
        t(
            "Press a date, or type it: 15/11 or 15/11/2026 17:00. Without an hour it ends at "
            "23:59:59."
        ),
    )
    dates = [(t.day(due_at), due_at) for due_at in offers]
    if planned is not None:
        day = t.day(planned)
        words = (
            t("By the calendar: %(day)s", day=day)
            if code in REVIEWS
            else t("Usual: %(day)s", day=day)
        )
        dates.insert(0, (str(words), planned))
    buttons = [
        button(words, "period.preview", cluster_id, year, code.value, at) for words, at in dates
    ]
    main = 0 if planned else min(1, len(buttons) - 1)  # two weeks, if they fit
    rows = [
        (replace(each, style="primary") if place == main else each,)
        for place, each in enumerate(buttons)
    ]
    if cancelled_id is not None:
        rows.append((button(t("↩️ Restore the cancelled period"), "period.restore", cancelled_id),))
    back = (button(t("◀️ Back"), "period.new", cluster_id),)
    return Screen(
        text,
        (*rows, back),
        route=pack("period.due", cluster_id, year, code.value),
        asks=pack("period.due", cluster_id, year, code.value),
        expects="date",
    )


def of_periods(
    cluster_id: int, year: int, code: PeriodCode, parts: PeriodParts, t: Translator
) -> Screen:
    """A result that comes of shorter periods: which are agreed, and one button if all are."""
    text = blocks(
        bold(period_name(code, year, t)),
        t("The points are the average of these periods. Nobody scores anew.")
        if parts.how == AVERAGE
        else t("The points are those of these periods together. Nobody scores anew."),
        lines(
            *_signed("✅", tuple(parts.agreed), year, t),
            *_signed("⬜", parts.missing, year, t),
            *_signed("➖", parts.left_out, year, t),
        ),
        parts.left_out and t("➖: never opened, so it counts nothing."),
        t("The units see the table once you open it to them.")
        if parts.is_complete
        else t("⬜: its score table has to be agreed first."),
    )
    make = button(
        t("✅ Make the score table"), "period.taken", cluster_id, year, code.value, style="primary"
    )
    rows = (
        *([(make,)] if parts.is_complete else []),
        (button(t("◀️ Back"), "period.new", cluster_id),),
    )
    return Screen(text, rows, route=pack("period.due", cluster_id, year, code.value))


LISTED = 12
"""So many periods have a line each; more of them are named one after the other."""


def _signed(sign: str, codes: Sequence[PeriodCode], year: int, t: Translator) -> list[Markup]:
    names = [str(period_name(code, year, t)) for code in codes]
    if len(names) > LISTED:
        return [Markup("{} {}").format(sign, t.joined(names))]
    return [Markup("{} {}").format(sign, name) for name in names]


def added_up(period: PeriodState, t: Translator) -> Screen:
    """Made: where to look at it, and to go on."""
    text = t("✅ The score table of %(period)s has been made.", period=period_of(period, t))
    look = button(t("🏆 See the score table"), "ranking.show", period.period_id, 0, style="primary")
    return Screen(text, ((look,), (home_button(t),)), route=look.to)


def preview(plan: Plan, now: datetime, t: Translator, warning: Markup = NO_WORDS) -> Screen:
    """Everything, and exactly what everybody will get; one button opens it."""
    name = period_name(plan.code, plan.year, t)
    text = blocks(
        bold(t("Please check before opening")),
        lines(
            t("%(period)s · %(cluster)s", period=name, cluster=plan.cluster_name),
            t("Criteria table: %(title)s", title=plan.criteria_title),
            deadline(plan.due_at, now, t),
        ),
        warning,
        t.n(
            "%(units)s units; %(count)s person will receive this message:",
            "%(units)s units; %(count)s people will receive this message:",
            plan.people,
            units=plan.units,
        ),
        quote(
            blocks(
                opened_text(plan.cluster_name, name, plan.due_at, t),
                late_terms(plan.late_per_day, plan.late_cap, plan.closes_at, plan.grace_days, t),
            )
        ),
        plan.missing
        and t(
            "⚠️ Nobody has joined yet from: %(units)s. They can still be invited after opening.",
            units=t.joined(plan.missing),
        ),
    )
    args = (plan.cluster_id, plan.year, plan.code.value, plan.due_at)
    rows = (
        (button(t("✅ Open the period"), "period.open", *args, plan.grace_days, style="primary"),),
        (
            button(t("Change the deadline"), "period.due", *args[:3]),
            button(
                t("Grace: %(days)s days", days=plan.grace_days),
                "period.preview",
                *args,
                _next_grace(plan.grace_days),
            ),
        ),
        (button(t("📑 Criteria table"), "criteria.show", *args[:2]), home_button(t)),
    )
    return Screen(text, rows, route=pack("period.preview", *args, plan.grace_days))


def _next_grace(days: int) -> int:
    """The grace button goes round: 0, 5, 10, 15 days."""
    return (days // 5 + 1) * 5 % GRACE_BELOW


def late_terms(
    per_day: Decimal, cap: Decimal, closes_at: datetime, grace_days: int, t: Translator
) -> Markup:
    """What being late means."""
    if not grace_days:
        return t("After the deadline no sheet is accepted.")
    cost = (
        t(
            "Late: −%(points)s points a day, at most −%(cap)s.",
            points=t.points(per_day),
            cap=t.points(cap),
        )
        if per_day
        else t("Late: no points are deducted.")
    )
    return lines(cost, t("No sheet is accepted after %(when)s.", when=t.moment(closes_at)))


def opened_text(cluster: str, period: Markup, due_at: datetime, t: Translator) -> Markup:
    """What everybody gets when a period opens."""
    return t(
        "%(cluster)s has opened self-scoring for %(period)s. Deadline: %(when)s. Press “Begin "
        "self-scoring” to start.",
        cluster=cluster,
        period=period,
        when=t.moment(due_at),
    )


def was_opened(period: PeriodState, t: Translator) -> Screen:
    """Opened: where to follow it."""
    text = blocks(
        t(
            "✅ Self-scoring for %(period)s is open until %(when)s.",
            period=period_of(period, t),
            when=t.moment(period.due_at),
        ),
        t("Everybody is being told. The board follows by itself."),
    )
    return Screen(
        text, (_board(period, t), (home_button(t),)), route=pack("board.show", period.period_id)
    )


def was_moved(period: PeriodState, t: Translator) -> Screen:
    """Moved: where to follow it."""
    text = t(
        "✅ The deadline of %(period)s is now %(when)s. Everybody is being told.",
        period=period_of(period, t),
        when=t.moment(period.due_at),
    )
    return Screen(
        text, (_board(period, t), (home_button(t),)), route=pack("board.show", period.period_id)
    )


def _board(period: PeriodState, t: Translator) -> tuple[Button, ...]:
    return (button(t("📊 Progress board"), "board.show", period.period_id, style="primary"),)


def moving(period: PeriodState, now: datetime, t: Translator) -> Screen:
    """Asks for another deadline."""
    text = blocks(
        bold(period_of(period, t)),
        deadline(period.due_at, now, t),
        bold(t("Please type the new deadline, for example 15/11 or 15/11/2026 17:00.")),
        small(t("Everybody will be told. Sheets that were returned keep their own deadline.")),
    )
    back = (button(t("◀️ Back to the board"), "board.show", period.period_id),)
    return Screen(
        text,
        (back,),
        route=pack("period.move", period.period_id),
        asks=pack("period.move", period.period_id),
        expects="date",
    )


def confirm_move(
    period: PeriodState, due_at: datetime, closes_at: datetime, warning: Markup, t: Translator
) -> Screen:
    """Before moving a deadline."""
    text = blocks(
        bold(period_of(period, t)),
        lines(
            t("Until now: %(when)s", when=t.moment(period.due_at)),
            bold(t("New: %(when)s", when=t.moment(due_at))),
            t("No sheet is accepted after %(when)s.", when=t.moment(closes_at)),
        ),
        warning,
        t("Everybody of the cluster will be told."),
    )
    rows = (
        (
            button(
                t("✅ Move the deadline"),
                "period.moved",
                period.period_id,
                due_at,
                style="primary",
            ),
        ),
        (button(t("◀️ Back to the board"), "board.show", period.period_id),),
    )
    return Screen(text, rows, route=pack("period.sure", period.period_id, due_at))


# -- letters --------------------------------------------------------------------------------------
# Letters about a period and its sheets.


def opened(period: PeriodState, sheet_id: int | None, t: Translator) -> Screen:
    """The period is open."""
    text = blocks(
        opened_text(period.cluster_name, period_of(period, t), period.due_at, t),
        late_terms(period.late_per_day, period.late_cap, period.closes_at, period.grace_days, t),
    )
    return Screen(text, _way(period, sheet_id, t("📋 Begin self-scoring"), t))


def _way(
    period: PeriodState, sheet_id: int | None, label: Markup, t: Translator
) -> tuple[tuple[Button, ...], ...]:
    if sheet_id is not None:
        return ((button(label, "sheet.show", sheet_id, style="primary"),),)
    return ((button(t("📊 Progress board"), "board.show", period.period_id),),)


def moved(period: PeriodState, sheet_id: int | None, t: Translator) -> Screen:
    """The deadline has another date."""
    text = t(
        "%(cluster)s has changed the deadline of self-scoring for %(period)s. New deadline: "
        "<b>%(when)s</b>.",
        **whose(period, t),
        when=t.moment(period.due_at),
    )
    return Screen(text, _way(period, sheet_id, t("📋 Open the sheet"), t))


def reminder(status: SheetStatus, key: str, now: datetime, t: Translator) -> Screen:
    """A friendly push, with what is done and what is owed; `key` of the duty that it tells of."""
    text = lines(
        t(
            "Reminder: the self-score sheet of %(unit)s for %(period)s has not been submitted.",
            unit=status.unit_name,
            period=period_of(status.period, t),
        ),
        deadline(status.due_at, now, t),
        t(
            "The unit has completed %(done)s/%(all)s items.",
            done=status.answered,
            all=status.countable,
        ),
    )
    words = t("📋 Continue self-scoring") if status.answered else t("📋 Begin self-scoring")
    way = button(words, "sheet.show", status.sheet_id, style="primary")
    told = t("Self-score sheet, %(period)s", period=period_of(status.period, t))
    return Screen(text, ((way,),), tells=((key, str(told.striptags())),))


def returned(status: SheetStatus, now: datetime, t: Translator) -> Screen:
    """The head has returned the sheet."""
    text = blocks(
        t(
            "The head of the cluster asks %(unit)s to correct and complete its self-score sheet "
            "(%(period)s). Reason:",
            unit=status.unit_name,
            period=period_of(status.period, t),
        ),
        quote(status.returned_why),
        deadline(status.due_at, now, t),
    )
    words = t("📋 Open the sheet")
    return Screen(text, ((button(words, "sheet.show", status.sheet_id, style="primary"),),))


def _of_table(words: Markup, period: PeriodState, t: Translator) -> Screen:
    look = button(t("🏆 See the score table"), "ranking.show", period.period_id, 0, style="primary")
    return Screen(words, ((look,),))


def closed(period: PeriodState, t: Translator) -> Screen:
    """Self-scoring is closed."""
    text = t(
        "%(cluster)s has closed self-scoring for %(period)s. The sheets are being appraised; each "
        "unit will be told the result and may explain.",
        **whose(period, t),
    )
    board = button(t("📊 Progress board"), "board.show", period.period_id)
    return Screen(text, ((board,),))


def opened_table(period: PeriodState, t: Translator) -> Screen:
    """The table lies open."""
    text = t(
        "%(cluster)s has opened the score table of %(period)s to the units. Objections to any item "
        "are received until <b>%(when)s</b>.",
        **whose(period, t),
        when=t.moment(period.review_due_at) if period.review_due_at else "",
    )
    ended = not period.of_periods and t("Explanations are no longer received.")
    return _of_table(lines(text, ended), period, t)


def agreed(period: PeriodState, t: Translator) -> Screen:
    """The table is agreed."""
    text = t(
        "%(cluster)s has agreed the score table of %(period)s. It is locked.",
        **whose(period, t),
    )
    return _of_table(text, period, t)


def published(period: PeriodState, t: Translator) -> Screen:
    """The result is final."""
    text = t(
        "%(cluster)s has published the result of %(period)s.",
        **whose(period, t),
    )
    return _of_table(text, period, t)


def reopened(period: PeriodState, t: Translator) -> Screen:
    """The table is under review again."""
    text = t(
        "The agreed score table of %(cluster)s, %(period)s, has been reopened by the head and a "
        "second office. Objections are received until <b>%(when)s</b>.",
        **whose(period, t),
        when=t.moment(period.review_due_at) if period.review_due_at else "",
    )
    return _of_table(text, period, t)


def reopening(period: PeriodState, why: str, t: Translator, *, decides: bool) -> Screen:
    """A reopening is asked for; who holds another office decides."""
    text = blocks(
        t(
            "The head of %(cluster)s asks to reopen the agreed score table of %(period)s. Reason:",
            **whose(period, t),
        ),
        quote(why),
    )
    if not decides:
        return _of_table(text, period, t)
    decide = button(t("🔓 Decide"), "agreeing.second", period.period_id, style="primary")
    return Screen(text, ((decide,),))


def reopening_declined(period: PeriodState, why: str, by: str, t: Translator) -> Screen:
    """The second office did not agree, or a colleague took the request back."""
    text = blocks(
        t(
            "The agreed score table of %(period)s is not reopened. %(who)s has declined the "
            "request with the reason:",
            period=period_of(period, t),
            who=comrade(by, t),
        ),
        quote(why),
        t("The table stays as agreed."),
    )
    return _of_table(text, period, t)
