"""Screens of the roll call: the live list, its notes and duration, and the units to tick."""

from dataclasses import replace
from datetime import date, datetime

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Figure, Layout, ProgressBar, Status
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import back_button, home_button, make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    LetterParts,
    PageParts,
    Rows,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    to_plain_text,
)
from models.meetings.queries.rollcall import Roll, RollUnit, Stay
from models.meetings.rules import compute_roll_call_start
from models.meetings.tables import Reply
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic

# -- roll words -----------------------------------------------------------------------------------


MAX_REASON_SHOWN = 80
"""How many characters of an excuse fit into a line of the list."""


def _describe_roll(state: Roll, t: Translator) -> Layout:
    context = join_lines(t.moment(state.starts_at), state.place)
    return Layout(state.title, context=context, section=t("Roll call"))


def describe_turnout(state: Roll, t: Translator) -> Layout:
    """Return the roll's heading with the number of units present, and whether they suffice."""
    quorum = state.quorum
    status = (
        Status(t("Quorum reached"), "good") if quorum.met else Status(t("No quorum yet"), "waiting")
    )
    return replace(
        _describe_roll(state, t),
        status=status,
        due=t("at least %(share)s = %(needed)s", share=quorum.share, needed=quorum.needed),
        figure=Figure(str(quorum.present), t("/%(all)s units present", all=quorum.units)),
        progress=ProgressBar(quorum.present, quorum.units),
    )


def format_roll_call_status(state: Roll, now: datetime, t: Translator) -> Markup:
    """Say whether units can report their presence now."""
    if state.cancelled_at is not None:
        return t("This meeting has been cancelled.")
    if state.ended_at is not None:
        return t(
            "The meeting ended at %(when)s, and the attendance list is final.",
            when=t.moment(state.ended_at),
        )
    if state.closed_at is not None:
        return t("The meeting has ended, and the attendance list is final.")
    if state.until is None:
        earliest = t.moment(compute_roll_call_start(state.starts_at))
        return t("Roll call has not been opened; that is possible from %(when)s.", when=earliest)
    if now < state.until:
        return t("Roll call is open until %(when)s.", when=format_hour(state.until, state, t))
    return t(
        "Roll call closed at %(when)s. The secretary or the head can check in latecomers.",
        when=format_hour(state.until, state, t),
    )


def format_hour(moment: datetime, state: Roll, t: Translator) -> str:
    """Format a time of day, with the date if it is not the meeting's first day."""
    is_same_day = get_local_date(moment) == get_meeting_day(state)
    return t.time(moment) if is_same_day else t.moment(moment)


def get_meeting_day(state: Roll) -> date:
    """Return the local date on which the meeting begins."""
    return get_local_date(state.starts_at)


def format_stay_span(stay: Stay, state: Roll, t: Translator) -> Markup:
    """Format when a unit's stay began and ended."""
    since = format_hour(stay.span.since, state, t)
    if stay.span.until is not None:
        return t("%(since)s–%(until)s", since=since, until=format_hour(stay.span.until, state, t))
    return t("from %(since)s", since=since)


def describe_unit_attendance(unit: RollUnit, state: Roll, t: Translator) -> Entry:
    """Return a unit's row: since when and by whom it is present, or its answer."""
    if not unit.stays:
        is_over = state.has_minutes or state.is_written_up
        status = Status(t("Was absent")) if is_over else Status(t("Not here yet"), "waiting")
        return Entry(unit.short_name, status=status, note=format_invitation_answer(unit, t))
    stays = [unit.here] if unit.here else unit.stays
    notes = (
        # A write-up's stays carry the time of entry.
        "" if state.is_written_up else t.joined([format_stay_span(x, state, t) for x in stays]),
        t.n("%(count)s minute late", "%(count)s minutes late", unit.late) if unit.late else "",
        unit.here.name if unit.here else "",
    )
    status = Status(t("Is present"), "good") if unit.here else Status(t("Has left"))
    return Entry(unit.short_name, status=status, note=Markup(", ").join(filter(None, notes)))


def format_invitation_answer(unit: RollUnit, t: Translator) -> Markup:
    """Format a unit's answer to the invitation."""
    if unit.reply is Reply.EXCUSED:
        reason = " ".join(unit.why.split())  # a list has one line per unit
        return t("excused: %(why)s", why=to_plain_text(reason, MAX_REASON_SHOWN))
    if unit.reply is Reply.SUBSTITUTE:
        return t("sends %(who)s", who=unit.delegate)
    if unit.reply is Reply.COMES:
        return t("said it would attend")
    return t("has not answered")


# -- rollcall -------------------------------------------------------------------------------------


PER_PAGE = 12


# -- the roll -------------------------------------------------------------------------------------


def render_attendance(state: Roll, page: int, now: datetime, t: Translator) -> Screen:
    """Render the live list for office holders; for a member, the own unit and the quorum."""
    current = select_page(state.units, page, PER_PAGE, "rollcall.show", state.meeting_id)
    units = current.rows if state.may_look else _list_own_units(state)
    layout = replace(
        describe_turnout(state, t) if state.called_at else _describe_roll(state, t),
        body=format_roll_call_status(state, now, t),
        entries=tuple(describe_unit_attendance(unit, state, t) for unit in units),
    )
    actions = (
        *_make_own_unit_rows(state, now, t),
        *_make_keeper_rows(state, now, t),
        *_make_minutes_rows(state, t),
    )
    rows = (
        *(current.turning if state.may_look else ()),
        *(
            row if row[0].style else tuple(replace(link, role="link") for link in row)
            for row in actions
        ),
        make_exit_row(state, t),
    )
    table = _tabulate_units(state, t) if state.may_look else None
    return compose(layout, rows, route=current.route, page=PageParts(table=table))


def _tabulate_units(state: Roll, t: Translator) -> WideTable:
    rows = []
    for unit in state.units:
        entry = describe_unit_attendance(unit, state, t)
        cells = (unit.name, entry.status.to_text() if entry.status else "", entry.note)
        rows.append(
            WideRow(
                tuple(to_plain_text(cell, MAX_NOTE_SHOWN) for cell in cells),
                mine=unit.unit_id in state.mine,
            )
        )
    return WideTable(tuple(map(to_plain_text, (t("Unit"), t("State"), t("Remarks")))), tuple(rows))


def _list_own_units(state: Roll) -> list[RollUnit]:
    return [unit for unit in state.units if unit.unit_id in state.mine]


# -- buttons --------------------------------------------------------------------------------------


def _make_own_unit_rows(state: Roll, now: datetime, t: Translator) -> Rows:
    """Make the buttons that report the own unit's arrival or departure."""
    if not state.going_on:
        return ()
    several = len(state.mine) > 1
    rows: list[tuple[Button, ...]] = []
    for unit in _list_own_units(state):
        name = unit.short_name if several else ""
        if state.is_open_at(now) and (unit.here is None or state.can_add_reader(unit)):
            rows.append((make_present_button(state, unit, t, name),))
        if unit.here is not None:
            label = t("🚪 I am leaving: %(unit)s", unit=name) if name else t("🚪 I am leaving")
            rows.append((button(label, "rollcall.leaving", state.meeting_id, unit.unit_id),))
    return tuple(rows)


def make_present_button(state: Roll, unit: RollUnit, t: Translator, name: str = "") -> Button:
    """Make the button that reports a unit present. It counts earlier stays, to be idempotent."""
    label = t("✅ Present: %(unit)s", unit=name) if name else t("✅ Present")
    count = len(unit.stays)
    return button(label, "rollcall.here", state.meeting_id, unit.unit_id, count, style="primary")


def _make_keeper_rows(state: Roll, now: datetime, t: Translator) -> Rows:
    """Make the buttons with which the head and the secretary keep the roll."""
    if state.may_run and state.reopens_on == get_local_date(now):
        return ((button(t("Reopen the meeting"), "chair.reopening", state.meeting_id),),)
    if not state.called_at or state.cancelled_at or state.closed_at:
        return ()
    rows: list[tuple[Button, ...]] = []
    if state.may_run and not state.is_open_at(now):
        label = t("▶️ Open roll call again") if state.opened_at else t("▶️ Open roll call")
        style = "" if state.opened_at else "primary"
        rows.append((button(label, "rollcall.open", state.meeting_id, style=style),))
    if state.may_tick and state.opened_at:
        waiting = len(state.units) - state.quorum.present
        tick_label = t("☑️ Check units in (%(count)s)", count=waiting)
        present_label = t("👥 Present (%(count)s)", count=state.quorum.present)
        present_button = button(present_label, "rollcall.there", state.meeting_id, 0)
        rows.append((button(tick_label, "rollcall.tick", state.meeting_id, 0), present_button))
    if state.may_run and state.opened_at:
        stop = button(t("⏹ Close roll call"), "rollcall.closed", state.meeting_id)
        end = button(t("🏁 End the meeting"), "rollcall.ending", state.meeting_id)
        rows.append((stop, end) if state.is_open_at(now) else (end,))
    return tuple(rows)


def offer_minutes(meeting_id: int, t: Translator) -> Button:
    """Return the main button of a closed meeting."""
    return button(t("Get the minutes"), "rollcall.minutes", meeting_id, style="primary")


def _make_minutes_rows(state: Roll, t: Translator) -> Rows:
    minutes = replace(
        offer_minutes(state.meeting_id, t), style="primary" if state.closed_at else ""
    )
    if not state.may_tick or not state.opened_at:
        return ((minutes,),) if state.has_minutes else ()
    note = t("✍️ Note what is said (%(count)s)", count=len(state.said))
    return ((button(note, "rollcall.notes", state.meeting_id),), (minutes,))


NOTES_PER_PAGE = 3
"""Few notes fit on a page, since each may be long."""
MAX_NOTE_SHOWN = 900


def render_notes(state: Roll, page: int, t: Translator) -> Screen:
    """Render the notes of the discussion. Typed text is appended as another note."""
    current = select_page(state.said, page, NOTES_PER_PAGE, "rollcall.notes", state.meeting_id)
    layout = Layout(
        t("Note the discussion"),
        context=state.title,
        entries=tuple(Entry(to_plain_text(note, MAX_NOTE_SHOWN)) for note in current.rows),
        question=t("Who said what? Type it here, and it will appear in the minutes."),
        placeholder=t("Unit: what it says"),
    )
    drop = button(
        t("🗑 Remove the last one"),
        "rollcall.unsaid",
        state.meeting_id,
        len(state.said),
        role="link",
    )
    back = back_button(t, "rollcall.show", state.meeting_id)
    return compose(
        layout,
        make_rows(*current.turning, drop if state.said else None, back),
        route=current.route,
        topic=make_cluster_topic(state.cluster_id),
        asks=pack("rollcall.said", state.meeting_id),
    )


def make_exit_row(state: Roll, t: Translator) -> tuple[Button, ...]:
    """Make the row of buttons to the meeting and to the home screen."""
    route = "meeting.show" if state.may_run else "invited.show"
    meeting = button(t("◀️ Back to the meeting"), route, state.meeting_id, role="back")
    return (meeting, home_button(t))


# -- opening and ending ---------------------------------------------------------------------------


def ask_duration(
    state: Roll, offers: list[tuple[int, datetime]], told: int, t: Translator
) -> Screen:
    """Ask for how long the roll call stays open.

    `offers` are minutes (0: as long as possible) with the closing time that they lead to. `told`
    counts the units that will receive a message.
    """
    others = len(state.units) - state.quorum.present - told
    body = join_lines(
        told
        and t.n(
            "Everyone in the %(count)s absent unit will be asked to check in.",
            "Everyone in the %(count)s absent units will be asked to check in.",
            told,
        ),
        others
        and t.n(
            "%(count)s unit gets no messages: please check it in yourself.",
            "%(count)s units get no messages: please check them in yourself.",
            others,
        ),
    )
    layout = replace(
        _describe_roll(state, t),
        body=body,
        question=t("How long should check-in stay open?"),
        footnote=t("You can close it at any time, and check in latecomers yourself."),
    )
    rows = [_make_duration_row(state, minutes, until, t) for minutes, until in offers]
    return compose(
        layout,
        (*rows, make_back_row(t, "rollcall.show", state.meeting_id)),
        route=pack("rollcall.open", state.meeting_id),
        asks=pack("rollcall.until", state.meeting_id),
    )


def _make_duration_row(
    state: Roll, minutes: int, until: datetime, t: Translator
) -> tuple[Button, ...]:
    when = format_hour(until, state, t)
    label = (
        t("%(count)s minutes (until %(when)s)", count=minutes, when=when)
        if minutes
        else t("Until it is closed (at most %(when)s)", when=when)
    )
    return (button(label, "rollcall.opened", state.meeting_id, until),)


# -- the letter -----------------------------------------------------------------------------------


def render_roll_letter(state: Roll, now: datetime, t: Translator) -> Screen | None:
    """Render the letter that opens the roll call; None if closed, or none of my units is due."""
    absent = (unit for unit in _list_own_units(state) if unit.here is None)
    waiting = [unit for unit in absent if unit.reply is not Reply.EXCUSED]
    if not state.is_open_at(now) or state.until is None or not waiting:
        return None
    several = len(state.mine) > 1
    layout = Layout(
        t("Roll call · %(title)s", title=state.title),
        context=state.cluster_name,
        due=t("Roll call is open until %(when)s.", when=format_hour(state.until, state, t)),
        body=t(
            "Whoever represents %(unit)s is asked to press the button when there.",
            unit=t.joined([unit.name for unit in waiting]),
        ),
    )
    rows = [
        (make_present_button(state, unit, t, unit.short_name if several else ""),)
        for unit in waiting
    ]
    open_button = button(t("📝 Roll call"), "rollcall.show", state.meeting_id)
    return compose(
        layout,
        (*rows, (open_button,)),
        letter=LetterParts(matter=t("Roll call is open: please check in")),
    )


# -- ticking --------------------------------------------------------------------------------------


TICKED_PER_PAGE = 8


def render_absent_units(state: Roll, page: int, t: Translator) -> Screen:
    """List the absent units; a press marks one as present."""
    meeting_id = state.meeting_id
    waiting = [unit for unit in state.units if unit.here is None]
    current = select_page(waiting, page, TICKED_PER_PAGE, "rollcall.tick", meeting_id)
    layout = replace(
        describe_turnout(state, t),
        context="",
        body=t("Choose a unit to check it in.") if waiting else t("All invited units are here."),
        entries=tuple(
            Entry(
                unit.short_name,
                to=pack("rollcall.in", meeting_id, unit.unit_id, len(unit.stays), current.number),
                selected=False,
            )
            for unit in current.rows
        ),
    )
    rows = (*current.turning, make_back_row(t, "rollcall.show", state.meeting_id))
    return compose(layout, rows, route=current.route)


def render_attended_units(state: Roll, page: int, t: Translator) -> Screen:
    """List the units that are or were present; a press opens one."""
    current = select_page(state.attended, page, TICKED_PER_PAGE, "rollcall.there", state.meeting_id)
    entries = tuple(
        replace(
            describe_unit_attendance(unit, state, t),
            note="",
            to=pack("rollcall.unit", state.meeting_id, unit.unit_id),
        )
        for unit in current.rows
    )
    body = (
        t("Choose a unit to record who represents it, or that it has left.")
        if entries
        else t("No unit has checked in yet.")
    )
    layout = replace(_describe_roll(state, t), body=body, entries=entries)
    rows = (*current.turning, make_back_row(t, "rollcall.show", state.meeting_id))
    return compose(layout, rows, route=current.route)
