"""One unit at the roll call: who attends for it, and the questions before it is ticked out."""

from markupsafe import Markup

from handlers.meetings.rollcall_view import (
    describe_unit_attendance,
    format_invitation_answer,
    format_stay_span,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import list_warnings, make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Rows,
    Screen,
    button,
    compose,
    split_into_rows,
)
from models.meetings.queries.rollcall import Roll, RollUnit, Stay
from models.meetings.rules import split_guest_names
from models.meetings.tables import Reply
from models.people.queries.members import Speaker
from models.shared.topic_names import make_cluster_topic

MAX_NAMES = 4
"""How many of a unit's people are offered as its attendee; other names are typed."""

DELEGATE = 0
"""In a payload, replaces a mandate's id to mean the unit's named substitute."""


def render_unit_attendance(
    state: Roll, row: RollUnit, people: tuple[Speaker, ...], t: Translator
) -> Screen:
    """Render one unit of the roll: its answer, its stays and who attends for it."""
    current_stay = row.here if state.going_on else None
    has_name = current_stay is not None and current_stay.name
    layout = Layout(
        row.name,
        context=t("Answer to the invitation: %(answer)s", answer=format_invitation_answer(row, t)),
        status=describe_unit_attendance(row, state, t).status,
        entries=tuple(Entry(_format_stay(stay, state, t)) for stay in row.stays),
        question=t("Who stands for the unit? Press a name, or type it.") if current_stay else "",
        section=state.title,
        placeholder=t("Full name") if current_stay else "",
    )
    args = (state.meeting_id, row.unit_id)
    may_invite = state.may_run and state.going_on and row.unit_id not in state.mine
    leave = button(t("🚪 It leaves now"), "rollcall.leaving", *args, style="primary")
    strike = button(t("✖️ Noted by mistake"), "rollcall.striking", *args)
    rows = make_rows(
        *(_make_name_rows(state, row, current_stay, people) if current_stay else ()),
        bool(has_name) and button(t("➕ Somebody else, too"), "rollcall.more", *args),
        may_invite and button(t("Let a substitute vote"), "standin.ask", *args),
        leave if current_stay else None,
        strike if state.going_on and row.stays else None,
        button(t("◀️ Back to those present"), "rollcall.there", state.meeting_id, 0, role="back"),
    )
    return compose(
        layout,
        rows,
        route=pack("rollcall.unit", *args),
        topic=make_cluster_topic(state.cluster_id),
        asks=pack("rollcall.name", *args, current_stay.presence_id) if current_stay else "",
    )


def ask_another_attendee(
    state: Roll, row: RollUnit, here: Stay, people: tuple[Speaker, ...], t: Translator
) -> Screen:
    """Ask who else attends for the unit."""
    meeting_id = state.meeting_id
    unit_id = row.unit_id
    layout = Layout(
        row.name,
        body=_format_stay(here, state, t),
        question=t("Who else is there for the unit? Press a name, or type it."),
        section=state.title,
        placeholder=t("Full name"),
    )
    back = make_back_row(t, "rollcall.unit", meeting_id, unit_id)
    return compose(
        layout,
        (*_make_name_rows(state, row, here, people, more=True), back),
        route=pack("rollcall.more", meeting_id, unit_id),
        asks=pack("rollcall.name", meeting_id, unit_id, here.presence_id, 1),
    )


def _format_stay(stay: Stay, state: Roll, t: Translator) -> Markup:
    who = "; ".join(stay.people) or t("no name given")
    how = t("reported on their own phone") if stay.own else t("ticked in")
    if state.is_written_up:  # its stays carry the time of entry
        return Markup("{} ({})").format(who, how)
    return t(
        "%(span)s: %(who)s (%(how)s)",
        span=format_stay_span(stay, state, t),
        who=who,
        how=how,
    )


def _make_name_rows(
    state: Roll, row: RollUnit, stay: Stay, people: tuple[Speaker, ...], *, more: bool = False
) -> Rows:
    mandate_ids = {person.name: person.mandate_id for person in people[:MAX_NAMES]}
    if row.reply is Reply.SUBSTITUTE:
        mandate_ids = {row.delegate: DELEGATE, **mandate_ids}
    buttons = [
        button(
            name,
            "rollcall.who",
            state.meeting_id,
            row.unit_id,
            stay.presence_id,
            mandate_id,
            *([1] if more else []),
        )
        for name, mandate_id in mandate_ids.items()
        if name not in (split_guest_names(stay.name) if more else (stay.name,))
    ]
    return split_into_rows(buttons, 2)


# -- before a change ------------------------------------------------------------------------------


def confirm_departure(
    state: Roll, row: RollUnit, here: Stay, t: Translator, *, has_hand: bool = False
) -> Screen:
    """Ask before noting a departure, and say what becomes of the unit's hand in an open vote."""
    is_own_unit = row.unit_id in state.mine
    body = t(
        "The time is noted in the list and in the minutes, and the unit does not count for the "
        "quorum any more until it comes back."
    )
    warning = t("⚠️ The hand entered for it in an open vote still counts.")
    args = (state.meeting_id, row.unit_id)
    stay = (
        button(t("◀️ Stay"), "rollcall.show", state.meeting_id, style="primary")
        if is_own_unit
        else button(t("◀️ Back"), "rollcall.unit", *args, style="primary")
    )
    leaving = ("rollcall.leave", *args, here.presence_id)
    leave = button(t("🚪 Note the departure"), *leaving, style="danger")
    rows = [(stay,), (leave,)]
    if has_hand and state.may_tick:
        remove = button(t("It left before the vote: remove its hand"), *leaving, 1)
        rows = [(remove,), (leave,), (stay,)]  # both answers stay in sight on a phone
    layout = Layout(
        t("%(unit)s leaves before the end", unit=row.name),
        body=body,
        entries=list_warnings([warning] if has_hand else []),
        section=state.title,
    )
    return compose(layout, tuple(rows), route=pack("rollcall.leaving", *args), is_dialog=True)


def confirm_attendance_removal(state: Roll, row: RollUnit, last: Stay, t: Translator) -> Screen:
    """Ask before removing a stay that was noted by mistake."""
    layout = Layout(
        row.name,
        context=_format_stay(last, state, t),
        section=state.title,
        body=t(
            "This was noted by mistake: it is taken out of the list and of the minutes. The "
            "history keeps what was noted, and by whom."
        ),
    )
    args = (state.meeting_id, row.unit_id)
    rows = make_rows(
        button(t("◀️ Back"), "rollcall.unit", *args, style="primary"),
        button(t("✖️ Take it out"), "rollcall.strike", *args, last.presence_id, style="danger"),
    )
    return compose(layout, rows, route=pack("rollcall.striking", *args), is_dialog=True)
