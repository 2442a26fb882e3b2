"""The screens and letters about opening a period and moving its deadline."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal

from markupsafe import Markup

from handlers.scoring.buttons import make_secondary_button
from handlers.scoring.layouts import join_with_dots, lay_out_news, lay_out_period, list_warnings
from handlers.scoring.wording.method_words import name_periods
from handlers.toolkit.formatting import (
    describe_late_cost,
    describe_time_left,
    format_deadline,
    period_name,
    period_of,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    LetterParts,
    PageParts,
    Screen,
    button,
    compose,
    join_lines,
    shorten_names,
    to_plain_text,
)
from models.criteria.rules.settings import AVERAGE
from models.scoring.queries.derived_periods import PeriodParts
from models.scoring.queries.period import PeriodState
from models.scoring.tables import REVIEWS, PeriodCode

GRACE_BELOW = 20
"""The days of grace that the head can choose are fewer than this."""


@dataclass(frozen=True, slots=True)
class PeriodPlan:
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
    is_head: bool
    """False for the deputy, who can neither invite nor change the criteria."""
    items: int
    points: Decimal
    """The standard points of the table's `items`."""
    unreached: int
    """How many of the units have nobody whom a message reaches."""


CHOICES = 8
"""Periods on one page of a list."""


def ask_period(
    cluster_id: int,
    offered: Mapping[int, Sequence[PeriodCode]],
    page: int,
    t: Translator,
    proposed: tuple[PeriodCode, int] | None = None,
) -> Screen:
    """Ask which period to open; `offered` maps each year to its unopened periods."""
    periods = [(code, year) for year in sorted(offered) for code in offered[year]]
    if proposed not in periods[:CHOICES]:
        periods.sort(key=lambda period: period != proposed)
    listed = select_page(periods, page, CHOICES, "period.new", cluster_id)
    rows = []
    for code, year in listed.rows:
        label = period_name(code, year, t)
        style = "primary" if (code, year) == proposed else ""
        rows.append((button(label, "period.due", cluster_id, year, code.value, style=style),))
    empty_note = (
        "" if rows else t("All periods for %(year)s have already been opened.", year=max(offered))
    )
    layout = Layout(
        t("Open a self-scoring period"),
        question=t("Which review is it for?") if rows else "",
        body=empty_note,
    )
    other = button(t("Open later, or skip scoring"), "autopilot.show", cluster_id)
    return compose(layout, (*rows, *listed.turning, (other,), make_home_row(t)), route=listed.route)


def render_periods(
    cluster_id: int, periods: Sequence[tuple[int, Markup, int | None]], page: int, t: Translator
) -> Screen:
    """List a cluster's periods, given as (id, name, id of the reader's own sheet)."""
    listed = select_page(periods, page, CHOICES // 2, "period.all", cluster_id)
    entries = []
    for period_id, name, sheet_id in listed.rows:
        board = pack("board.show", period_id)
        entries.append(Entry(t("Progress board"), to=board, heading=name, short=name))
        if sheet_id is not None:
            own = join_with_dots(t("Our sheet"), name)
            entries.append(Entry(t("Our sheet"), to=pack("sheet.show", sheet_id), short=own))
    layout = Layout(t("All periods"), entries=tuple(entries))
    return compose(layout, (*listed.turning, make_home_row(t)), route=listed.route)


def prompt_for_missing_criteria(
    cluster_id: int, year: int, code: PeriodCode, t: Translator
) -> Screen:
    """Lead to the criteria table that the year lacks, or to a sample."""
    layout = Layout(
        period_name(code, year, t),
        body=t(
            "The units need a criteria table to score themselves, and %(year)s does not have one "
            "yet.",
            year=year,
        ),
    )
    table = button(t("📑 Criteria table"), "criteria.show", cluster_id, year, style="primary")
    args = (cluster_id, year, code.value)
    sample = button(t("Start from a sample instead"), "period.sample", *args)
    return compose(layout, ((table,), (sample,), make_home_row(t)), route=pack("period.due", *args))


def ask_due(
    cluster_id: int,
    year: int,
    code: PeriodCode,
    offers: list[datetime],
    t: Translator,
    planned: datetime | None = None,
    cancelled_id: int | None = None,
) -> Screen:
    """Ask for the deadline, offering the planned date and a few likely ones."""
    layout = Layout(
        period_name(code, year, t),
        question=t("When should the units submit their sheets by?"),
        placeholder="15/11 17:00",
        footnote=t(
            "Choose a date, or type one: 15/11 or 15/11 17:00. If you give no time, the deadline "
            "is 23:59:59."
        ),
    )
    dates = [(t.day(due_at), due_at) for due_at in offers]
    if planned is not None:
        day = t.day(planned)
        usual = (
            t("Calendar date: %(day)s", day=day)
            if code in REVIEWS
            else t("Usual date: %(day)s", day=day)
        )
        others = [(label, at) for label, at in dates if label != day]
        dates = [(str(usual), planned), *others]
    args = (cluster_id, year, code.value)
    primary = 0 if planned else min(1, len(dates) - 1)  # two weeks, if they fit
    rows = []
    for position, (label, at) in enumerate(dates):
        style = "primary" if position == primary else ""
        rows.append((button(label, "period.preview", *args, at, style=style),))
    if cancelled_id is not None:
        restore = t("↩️ Restore the cancelled period")
        rows.append((make_secondary_button(restore, "period.restore", cancelled_id),))
    back = make_back_row(t, "period.new", cluster_id)
    route = pack("period.due", *args)
    return compose(layout, (*rows, back), route=route, asks=route, page=PageParts(expects="date"))


def render_component_periods(
    cluster_id: int,
    year: int,
    code: PeriodCode,
    parts: PeriodParts,
    t: Translator,
    warnings: Sequence[Entry],
) -> Screen:
    """Show the shorter periods that make up a result; offer its table once all are agreed."""
    explanation = (
        t("The points are the average of these periods, so the units do not score again.")
        if parts.how == AVERAGE
        else t("The points are the sum of these periods, so the units do not score again.")
    )
    footnote = t("The units see the table once you open it to them.") if parts.is_complete else ""
    layout = Layout(
        period_name(code, year, t),
        body=join_lines(explanation, _describe_weights(parts, year, t)),
        entries=(
            *_list_periods(Status(t("table agreed"), "good"), tuple(parts.agreed), year, t),
            *_list_periods(Status(t("to be agreed first"), "waiting"), parts.missing, year, t),
            *_list_periods(Status(t("never opened, not counted")), parts.left_out, year, t),
            *warnings,
        ),
        footnote=footnote,
    )
    args = (cluster_id, year, code.value)
    create = button(t("✅ Create the score table"), "period.taken", *args, style="primary")
    rows = (*([(create,)] if parts.is_complete else []), make_back_row(t, "period.new", cluster_id))
    return compose(layout, rows, route=pack("period.due", *args))


def _describe_weights(parts: PeriodParts, year: int, t: Translator) -> Markup:
    weighted = [
        f"{period_name(PeriodCode(code), year, t)} × {weight}"
        for code, weight in parts.weights.items()
        if weight > 1
    ]
    if not weighted:
        return NO_WORDS
    return t("So that each month counts the same: %(weights)s.", weights="; ".join(weighted))


def warn_of_corrected(
    parts: PeriodParts, names: Mapping[int, str], year: int, t: Translator
) -> tuple[Entry, ...]:
    """Name the totals that count as a longer period's table has changed them."""
    changes = [
        f"{name} ({period_name(part, year, t)}: {t.points(parts.agreed[part][unit_id])})"
        for unit_id, name in names.items()
        for part, units in parts.corrected.items()
        if unit_id in units
    ]
    if not changes:
        return ()
    units = to_plain_text("; ".join(changes), ROOM_FOR_UNITS)
    return list_warnings(t("Counted as corrected in a later score table: %(units)s.", units=units))


def warn_of_unsubmitted(
    parts: PeriodParts, names: Mapping[int, str], year: int, t: Translator
) -> tuple[Entry, ...]:
    """Name the units whose missing periods would count 0, and those that would get no rank."""
    if not parts.is_complete:
        return ()

    gaps = [
        f"{name} ({to_plain_text(name_periods(codes, year, t), ROOM_FOR_UNITS)})"
        for unit_id, name in names.items()
        if parts.has_result(unit_id) and (codes := parts.list_unsubmitted(unit_id))
    ]
    unscored = [name for unit_id, name in names.items() if not parts.has_result(unit_id)]
    return list_warnings(
        gaps
        and t(
            "Not submitted, so counted as 0: %(units)s. You can enter the missing points once the "
            "table is created.",
            units="; ".join(shorten_names(gaps, ROOM_FOR_UNITS)),
        ),
        unscored
        and t(
            "No sheet in any period, so not ranked: %(units)s.",
            units=t.joined(shorten_names(unscored, ROOM_FOR_UNITS)),
        ),
    )


def _list_periods(
    status: Status, codes: Sequence[PeriodCode], year: int, t: Translator
) -> list[Entry]:
    names = [str(period_name(code, year, t)) for code in codes]
    if len(names) > LISTED:
        return [Entry(t.joined(names), status=status)]
    return [Entry(name, status=status) for name in names]


LISTED = 12
"""Up to this many periods get a line each; more are joined in one line."""
ROOM_FOR_UNITS = 700
"""Characters that the units in one warning share."""


def render_added_up(period: PeriodState, t: Translator) -> Screen:
    """Confirm that the score table has been made from shorter periods."""
    layout = lay_out_period(t("The score table is ready"), period, t, kind="success")
    to_table = button(
        t("🏆 See the score table"), "ranking.show", period.period_id, 0, style="primary"
    )
    return compose(layout, ((to_table,), make_home_row(t)), route=to_table.to)


def render_preview(
    plan: PeriodPlan, now: datetime, t: Translator, warning: Markup = NO_WORDS
) -> Screen:
    """Show the terms of the period; each leads to its change."""
    args = (plan.cluster_id, plan.year, plan.code.value, plan.due_at)
    late = describe_late_terms(plan, t)
    unjoined = plan.missing and t(
        "Nobody has joined yet from: %(units)s. You can still invite them after opening.",
        units=t.joined(plan.missing),
    )
    change = t("Change it")
    layout = Layout(
        t("Open self-scoring for %(period)s?", period=period_name(plan.code, plan.year, t)),
        entries=(
            *list_warnings(warning, action=t("Another date"), to=pack("period.due", *args[:3])),
            Entry(
                format_deadline(plan.due_at, now, t),
                to=pack("period.due", *args[:3]),
                action=change,
                short=t("Change the deadline"),
            ),
            Entry(
                late,
                to=pack("period.preview", *args, _cycle_grace_days(plan.grace_days)),
                action=change,
                short=t.n(
                    "Late sheets: %(count)s day", "Late sheets: %(count)s days", plan.grace_days
                ),
            ),
            _describe_criteria(plan, pack("criteria.show", *args[:2]) if plan.is_head else "", t),
            *list_warnings(
                unjoined,
                action=t("Invite them") if plan.is_head else "",
                to=pack("people.show", plan.cluster_id) if plan.is_head else "",
            ),
        ),
        footnote=_say_who_is_told(plan, t),
    )
    start = button(t("✅ Open the period"), "period.open", *args, plan.grace_days, style="primary")
    return compose(
        layout,
        ((start,), make_home_row(t)),
        route=pack("period.preview", *args, plan.grace_days),
        is_dialog=True,
    )


def _describe_criteria(plan: PeriodPlan, to: str, t: Translator) -> Entry:
    label = t("Criteria table")
    size = t.n(
        "Criteria table: %(count)s item, %(points)s points",
        "Criteria table: %(count)s items, %(points)s points",
        plan.items,
        points=t.points(plan.points),
    )
    has_default_title = plan.criteria_title.startswith(label)
    return Entry(size, note="" if has_default_title else plan.criteria_title, to=to, short=label)


def _say_who_is_told(plan: PeriodPlan, t: Translator) -> Markup:
    if not plan.unreached:
        return t("All %(all)s units will be told.", all=plan.units)
    told = plan.units - plan.unreached
    return t("%(told)s of %(all)s units will be told.", told=told, all=plan.units)


def _cycle_grace_days(days: int) -> int:
    """Return the next choice of the grace button: 0, 5, 10, 15 days, then 0 again."""
    return (days // 5 + 1) * 5 % GRACE_BELOW


def describe_late_terms(period: PeriodPlan | PeriodState, t: Translator) -> Markup:
    """Say until when a late sheet is taken, what it costs, and what a missing one means."""
    when = t.moment(period.closes_at)
    if period.closes_at <= period.due_at:
        sentences = [t("Sheets will not be accepted after %(when)s.", when=when)]
    elif period.late_per_day:
        cost = describe_late_cost(period.late_per_day, period.late_cap, t)
        sentences = [t("Late sheets are taken until %(when)s.", when=when), cost]
    else:
        sentences = [t("Late sheets are taken until %(when)s, without a penalty.", when=when)]
    return Markup(" ").join([*sentences, t("A unit without a sheet is not ranked.")])


def _lay_out_announcement(
    cluster: str, period: Markup, due_at: datetime, t: Translator, now: datetime | None
) -> Layout:
    left = describe_time_left(due_at, now, t) if now else ""
    return Layout(
        t("Self-scoring is open"),
        context=join_with_dots(period, cluster),
        entries=(replace(_list_deadline(due_at, t), note=left),),
    )


def _list_deadline(due_at: datetime, t: Translator) -> Entry:
    return Entry(t("Submit by"), t.moment(due_at))


def render_opened(period: PeriodState, t: Translator, sheet_id: int | None) -> Screen:
    """Confirm to the head that the period is open, and lead to her own unit's sheet."""
    own = None if sheet_id is None else button(t("📋 Start self-scoring"), "sheet.next", sheet_id)
    return _render_receipt(t("Self-scoring is open"), period, t, own)


def render_deadline_moved(period: PeriodState, t: Translator) -> Screen:
    """Confirm to the head that the deadline has moved."""
    return _render_receipt(t("The deadline has been moved"), period, t)


def _render_receipt(
    title: Markup, period: PeriodState, t: Translator, own: Button | None = None
) -> Screen:
    entries = (_list_deadline(period.due_at, t),)
    body = t("The units are being notified.")
    layout = lay_out_period(title, period, t, body=body, entries=entries, kind="success")
    board = button(t("📊 Progress board"), "board.show", period.period_id, style="primary")
    rows = [(step,) for step in (board, own) if step]
    return compose(layout, (*rows, make_home_row(t)), route=board.to)


def ask_new_deadline(period: PeriodState, now: datetime, t: Translator) -> Screen:
    """Ask the head to type another deadline."""
    layout = lay_out_period(
        t("Change the deadline"),
        period,
        t,
        due=format_deadline(period.due_at, now, t),
        question=t("Please type the new deadline, for example 15/11 or 15/11 17:00."),
        footnote=t("Everyone will be notified. Returned sheets keep their own deadline."),
        placeholder="15/11 17:00",
    )
    back = make_back_row(t, "board.show", period.period_id)
    route = pack("period.move", period.period_id)
    return compose(layout, (back,), route=route, asks=route, page=PageParts(expects="date"))


def confirm_deadline_change(
    period: PeriodState, due_at: datetime, closes_at: datetime, warning: Markup, t: Translator
) -> Screen:
    """Show the old and the new deadline before it is moved."""
    last_day = t("Sheets will not be accepted after %(when)s.", when=t.moment(closes_at))
    layout = lay_out_period(
        t("Move the deadline for all units?"),
        period,
        t,
        entries=(
            Entry(t("Current deadline"), t.moment(period.due_at)),
            Entry(t("New submission deadline"), t.moment(due_at), note=last_day),
            *list_warnings(
                warning, action=t("Another date"), to=pack("period.move", period.period_id)
            ),
        ),
        footnote=t("Everyone in the cluster will be notified."),
    )
    move = button(
        t("✅ Move the deadline"), "period.moved", period.period_id, due_at, style="primary"
    )
    back = make_back_row(t, "board.show", period.period_id)
    return compose(
        layout, ((move,), back), route=pack("period.sure", period.period_id, due_at), is_dialog=True
    )


def render_opened_letter(
    period: PeriodState, sheet_id: int | None, t: Translator, now: datetime
) -> Screen:
    """Announce that the period is open; with `now`, also how many days are left."""
    layout = _lay_out_announcement(period.cluster_name, period_of(period, t), period.due_at, t, now)
    late = describe_late_terms(period, t)
    rows = _offer_sheet_or_board(period, sheet_id, t("📋 Start self-scoring"), t)
    return compose(
        replace(layout, footnote=late), rows, letter=LetterParts(duty=f"sheet:{period.period_id}")
    )


def _offer_sheet_or_board(
    period: PeriodState, sheet_id: int | None, label: Markup, t: Translator
) -> tuple[tuple[Button, ...], ...]:
    if sheet_id is not None:
        return ((button(label, "sheet.next", sheet_id, style="primary"),),)
    return ((button(t("📊 Progress board"), "board.show", period.period_id),),)


def render_moved_letter(period: PeriodState, sheet_id: int | None, t: Translator) -> Screen:
    """Announce the period's new deadline."""
    entries = (Entry(t("New submission deadline"), t.moment(period.due_at)),)
    layout = lay_out_news(
        t("The self-scoring deadline has changed"),
        period,
        t,
        body=t("If your unit has already submitted, there is no need to do so again."),
        entries=entries,
        footnote=t("Sheets will not be accepted after %(when)s.", when=t.moment(period.closes_at)),
    )
    return compose(layout, _offer_sheet_or_board(period, sheet_id, t("📋 Open the sheet"), t))
