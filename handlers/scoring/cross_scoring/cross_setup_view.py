"""A round of cross-scoring as the head sees it: progress without points, set-up, conflicts."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from markupsafe import Markup

from handlers.scoring.buttons import lead_with_primary
from handlers.scoring.layouts import lay_out_period, list_warnings
from handlers.toolkit.formatting import format_deadline
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, ProgressBar, Status
from handlers.toolkit.navigation import make_back_row, make_home_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import encode_moment, pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from models.scoring.queries.cross_round import RoundProgress, SetUp, TaskRow

PER_PAGE = 12


def render_progress(state: RoundProgress, page: int, now: datetime, t: Translator) -> Screen:
    """Show for each task how many items are scored, or that it is submitted."""
    period_id = state.period.period_id
    count = len(state.rows)
    listed = select_page(state.rows, page, PER_PAGE, "cross.progress", period_id)
    done = count - len(state.owing)
    closed_at = state.closed_at
    heading = t("Not submitted, so missing (never 0 points)")
    due = (
        t("Closed at %(when)s.", when=t.moment(closed_at))
        if closed_at
        else format_deadline(state.due_at, now, t)
    )
    layout = lay_out_period(
        t("Cross-scoring"),
        state.period,
        t,
        due=due,
        figure=Figure(str(done), t("/%(all)s cross-scorings submitted", all=count)),
        progress=ProgressBar(done, count),
        entries=(
            *(_list_task(row, t) for row in listed.rows),
            *(_list_missing(state, heading) if closed_at else ()),
        ),
    )
    rows = (*listed.turning, *_list_progress_buttons(state, now, t))
    return compose(layout, rows, route=listed.route)


def _list_task(row: TaskRow, t: Translator) -> Entry:
    label = t("%(rater)s scores %(unit)s", rater=row.rater, unit=row.unit)
    if row.submitted:
        return Entry(label, status=Status(t("submitted"), "good"))
    return Entry(label, f"{row.done}/{row.whole}")


def _list_missing(state: RoundProgress, heading: str) -> tuple[Entry, ...]:
    """Return for each unit how many cross-scorings are missing."""
    return tuple(
        Entry(unit, str(count), heading="" if position else heading)
        for position, (unit, count) in enumerate(state.missing.items())
    )


def _list_progress_buttons(state: RoundProgress, now: datetime, t: Translator) -> Rows:
    period_id = state.period.period_id
    home = make_home_row(t)
    if state.closed_at is not None:
        results = button(
            t("🔎 Results of cross-scoring"), "cross.sheets", period_id, style="primary"
        )
        return ((results,), home)
    rows: list[tuple[Button, ...]] = []
    late = now > state.due_at
    if state.owing and not late:
        rows.append((button(t("🔔 Remind who owes"), "cross.remind", period_id),))
    style = "primary" if late or not state.owing else ""
    rows.append((button(t("🔒 Close cross-scoring"), "cross.closing", period_id, style=style),))
    rows.append((button(t("Change the deadline"), "cross.move", period_id),))
    rows.append((button(_name_conflicts(state, t), "cross.conflicts", period_id),))
    return (*lead_with_primary(rows), home)


def ask_new_deadline(
    state: RoundProgress,
    offers: Sequence[datetime],
    chosen: datetime | None,
    now: datetime,
    t: Translator,
) -> Screen:
    """Ask for another deadline or, once one is `chosen`, for its confirmation."""
    period_id = state.period.period_id
    layout = lay_out_period(
        t("Another deadline for cross-scoring"),
        state.period,
        t,
        due=format_deadline(state.due_at, now, t),
        entries=(Entry(t("New submission deadline"), t.moment(chosen)),) if chosen else (),
        question="" if chosen else t("Until when? Choose a day, or type it."),
        footnote=t("The units that cross-score will be told."),
        placeholder="15/11 17:00",
    )
    if chosen is not None:
        label = t("✅ Move the deadline")
        rows: Rows = ((button(label, "cross.moved", period_id, chosen, style="primary"),),)
        route = pack("cross.move", period_id, chosen)
    else:
        dates = [button(t.day(offer, now), "cross.move", period_id, offer) for offer in offers]
        rows = split_into_rows(dates, 2)
        route = pack("cross.move", period_id)
    back = make_back_row(t, "cross.progress", period_id)
    asks = pack("cross.move", period_id)
    return compose(layout, (*rows, back), route=route, asks=asks, page=PageParts(expects="date"))


def confirm_closing(state: RoundProgress, now: datetime, *, own: bool, t: Translator) -> Screen:
    """Ask before the round is closed, and list what would be missing.

    `own`: the head's own unit has not submitted, so it would not see the cross-scores.
    """
    period_id = state.period.period_id
    waits = bool(state.owing) and now <= state.due_at
    body = join_lines(
        waits
        and t(
            "Units that have not submitted still have until %(when)s.",
            when=t.moment(state.due_at),
        ),
        t(
            "After closing no score can be given or changed. What was not submitted is missing; "
            "it never counts as 0 points."
        ),
    )
    warnings = list_warnings(
        own
        and t(
            "⚠️ Your own unit has not submitted: it would not see the cross-scores until the "
            "score table is opened."
        ),
        action=t("Go to cross-scoring"),
        to=pack("cross.mine", period_id),
    )
    close = button(t("🔒 Close cross-scoring"), "cross.closed", period_id, style="primary")
    end = button(t("⏹ End now"), "cross.closed", period_id, 1, style="danger")
    move = button(t("Change the deadline"), "cross.move", period_id)
    back = make_back_row(t, "cross.progress", period_id)
    unscored = state.unscored and t(
        "Nobody has scored these units, so they would be counted without cross-scores: %(units)s.",
        units=t.joined(state.unscored),
    )
    entries = (*warnings, *list_warnings(unscored), *_list_missing(state, t("Not submitted yet")))
    return compose(
        lay_out_period(t("Close cross-scoring"), state.period, t, body=body, entries=entries),
        ((end,), (move,), back) if waits else ((close,), back),
        route=pack("cross.closing", period_id),
    )


# -- setting up -----------------------------------------------------------------------------------


Pair = tuple[int, int]
LISTED = 40
"""At most this many raters are listed in the preview."""


@dataclass(frozen=True, slots=True)
class RoundDraft:
    """A round about to be opened; `pairs` are (rater unit, scored unit), drawn for these units."""

    period_id: int
    per_unit: int
    due_at: datetime
    pairs: tuple[Pair, ...]
    units: tuple[int, ...]
    barred: list[list[int]]

    def list_short_of_raters(self) -> tuple[int, ...]:
        """Return the units that have fewer raters than the others."""
        scored = [unit for _, unit in self.pairs]
        return tuple(unit for unit in self.units if scored.count(unit) < self.per_unit)

    def to_kept(self) -> dict[str, object]:
        """Return the draft as the screen stores it, so that exactly this round is opened."""
        return {
            "period": self.period_id,
            "per": self.per_unit,
            "due": encode_moment(self.due_at),
            "pairs": [list(pair) for pair in self.pairs],
            "units": list(self.units),
            "drawn": self.per_unit,
            "barred": self.barred,
        }


def render_cross_scoring_setup(
    state: SetUp, draft: RoundDraft, offers: Sequence[datetime], now: datetime, t: Translator
) -> Screen:
    """Show the draft of a round: its number of raters, deadline and who scores whom."""
    absent = state.absent and t(
        "Without a submitted sheet, so not taking part: %(units)s.", units=t.joined(state.absent)
    )
    short = [state.names[unit][1] for unit in draft.list_short_of_raters()]
    fewer = short and t(
        "With fewer raters, because of conflicts: %(units)s.", units=t.joined(short)
    )
    layout = lay_out_period(
        t("Cross-scoring"),
        state.period,
        t,
        due=format_deadline(draft.due_at, now, t),
        body=join_lines(
            t.n(
                "%(count)s unit takes part; %(items)s items of the table are cross-scored.",
                "%(count)s units take part; %(items)s items of the table are cross-scored.",
                len(state.units),
                items=state.asked,
            ),
            t("Each unit is scored by: <b>%(count)s</b> units", count=draft.per_unit),
        ),
        entries=(
            *list_warnings(
                fewer,
                action=_name_conflicts(state, t).removeprefix("⚖️ "),
                to=pack("cross.conflicts", draft.period_id),
            ),
            *_list_assignments(state, draft, t),
            *([Entry(absent)] if absent else []),
        ),
        footnote=t("Press a number, a date, or type another deadline: 15/11 17:00"),
    )
    return compose(
        layout,
        _list_setup_buttons(state, draft, offers, now, t),
        route=pack("cross.setup", draft.period_id),
        asks=pack("cross.due", draft.period_id),
        kept=draft.to_kept(),
        page=PageParts(expects="date"),
    )


def _list_assignments(state: SetUp, draft: RoundDraft, t: Translator) -> list[Entry]:
    scored_by_rater: dict[int, list[str]] = {unit: [] for unit in draft.units}
    for rater, scored in draft.pairs:
        scored_by_rater[rater].append(state.names[scored][1])
    entries = [
        Entry(
            state.names[rater][1],
            note=t("scores %(units)s", units=", ".join(units)) if units else "",
            heading="" if position else t("Who scores whom"),
        )
        for position, (rater, units) in enumerate(scored_by_rater.items())
    ]
    more = len(entries) - LISTED
    return [*entries[:LISTED], Entry(t("… and %(more)s more", more=more))] if more > 0 else entries


def _list_setup_buttons(
    state: SetUp, draft: RoundDraft, offers: Sequence[datetime], now: datetime, t: Translator
) -> Rows:
    period_id = draft.period_id

    def offer(label: str, route: str, value: object, *, is_chosen: bool) -> Button:
        sign = "● " if is_chosen else ""
        return button(sign + label, route, period_id, value, role="choice", selected=is_chosen)

    numbers = [
        offer(
            t.n("%(count)s rater", "%(count)s raters", count),
            "cross.per",
            count,
            is_chosen=count == draft.per_unit,
        )
        for count in range(1, state.most + 1)
    ]
    dates = [offer(t.day(at, now), "cross.due", at, is_chosen=at == draft.due_at) for at in offers]
    return (
        (button(t("✅ Open cross-scoring"), "cross.open", period_id, style="primary"),),
        *split_into_rows(numbers, 2),
        *split_into_rows(dates, 2),
        (button(t("🎲 Assign again"), "cross.again", period_id, role="menu"),),
        (button(_name_conflicts(state, t), "cross.conflicts", period_id, role="menu"),),
        make_home_row(t),
    )


# -- conflicts of interest ------------------------------------------------------------------------


SAID = 100
"""Characters of a reason in the list."""


def _name_conflicts(state: SetUp | RoundProgress, t: Translator) -> Markup:
    return t("⚖️ Conflicts of interest (%(count)s)", count=len(state.conflicts))


def render_conflicts(state: SetUp, *, opened: bool, t: Translator) -> Screen:
    """List the units that may not score each other; until `opened`, a conflict can be lifted."""
    period_id = state.period.period_id
    entries = []
    for conflict in state.conflicts:
        lift = pack("cross.reconcile", period_id, conflict.unit_a, conflict.unit_b)
        entries.append(
            Entry(
                f"{conflict.name_a} – {conflict.name_b}",
                note=to_plain_text(conflict.why, SAID),
                to="" if opened else lift,
                action=t("Lift it"),
                short=t("🗑 %(a)s – %(b)s", a=conflict.name_a, b=conflict.name_b),
            )
        )
    layout = Layout(
        t("Conflicts of interest in cross-scoring"),
        body=_explain_conflicts(state, opened=opened, t=t),
        entries=tuple(entries),
        footnote=t("Pressing a pair lifts its conflict.") if state.conflicts and not opened else "",
    )
    rows = (
        (button(t("➕ Declare"), "cross.conflict", period_id),),
        make_back_row(t, "cross.setup", period_id),
    )
    return compose(layout, rows, route=pack("cross.conflicts", period_id))


def _explain_conflicts(state: SetUp, *, opened: bool, t: Translator) -> Markup:
    if not state.conflicts:
        return t("None has been declared.")
    if opened:
        return t("These units do not score each other; their assignments have been ended.")
    return t("These units do not score each other.")


def ask_conflict(state: SetUp, chosen: tuple[int, ...], t: Translator) -> Screen:
    """Ask for the first unit of a conflict, then for the second, then for the reason."""
    period_id = state.period.period_id
    names = [state.names[unit][1] for unit in chosen]
    back = make_back_row(t, "cross.conflicts", period_id)
    route = pack("cross.conflict", period_id, *chosen)
    title = t("Conflicts of interest in cross-scoring")
    if len(chosen) > 1:
        question = t("Please type the reason. It is kept in the record.")
        layout = Layout(
            title, context=" – ".join(names), question=question, placeholder=t("Reason")
        )
        asks = pack("cross.conflicted", period_id, *chosen)
        return compose(layout, (back,), route=route, asks=asks)
    buttons = [
        button(short, "cross.conflict", period_id, *chosen, unit, role="choice")
        for unit, (_, short) in state.names.items()
        if unit not in chosen
    ]
    question = t("Between %(unit)s and which unit?", unit=names[0]) if names else t("Which unit?")
    rows = (*split_into_rows(buttons, 2), back)
    return compose(Layout(title, question=question), rows, route=route)
