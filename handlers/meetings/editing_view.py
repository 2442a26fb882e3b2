"""Screens that edit a meeting: its fields, unconfirmed changes, papers and invited units."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import Any

from markupsafe import Markup

from handlers.meetings.meeting_form import MEETING
from handlers.meetings.meeting_letters_view import (
    list_day_off_warnings,
    list_time_and_place,
    shorten_programme,
)
from handlers.toolkit.forms import Field
from handlers.toolkit.forms_view import list_field_buttons, list_page_fields, list_suggested_answers
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import count_units, make_rows
from handlers.toolkit.navigation import back_button, home_button
from handlers.toolkit.paging import page_menu, select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, PageParts, Rows, Screen, button, compose, join_lines
from models.meetings.queries.meeting import MeetingState
from models.meetings.rules import PAPERS_AT_MOST, TIMES, Changes, MeetingField, Value
from models.people.queries.members import MemberUnit
from models.shared.topic_names import make_cluster_topic

UNITS_PER_PAGE = 10
_ORDER = list(MeetingField)


# -- unconfirmed changes ----------------------------------------------------------------------


def serialize_changes(meeting_id: int, changes: Changes) -> dict[str, Any]:
    """Return unconfirmed changes as a screen stores them."""
    values = {
        part.value: value.isoformat() if isinstance(value, datetime) else value
        for part, value in changes.items()
    }
    return {"meeting": meeting_id, "changes": values}


def read_pending_changes(meeting_id: int, on_card: Mapping[str, Any]) -> dict[MeetingField, Any]:
    """Read the unconfirmed changes that the screen stores for this meeting."""
    if on_card.get("meeting") != meeting_id:
        return {}
    return {
        MeetingField(name): datetime.fromisoformat(value)
        if value and MeetingField(name) in TIMES
        else value
        for name, value in on_card.get("changes", {}).items()
    }


def format_meeting_field(to: Value, t: Translator) -> Markup:
    """Format the value of a meeting's field."""
    if isinstance(to, datetime):
        return Markup("{}").format(t.moment(to))
    return Markup("{}").format(shorten_programme(to)) if to else t("(none yet)")


# -- asking -----------------------------------------------------------------------------------


def render_change_menu(
    state: MeetingState, changes: Changes, along: Changes, t: Translator
) -> Screen:
    """Ask which field of a called meeting to change. `along` includes the implied changes."""
    meeting_id = state.meeting_id
    layout = Layout(
        t("Change the meeting"),
        context=state.title,
        entries=_list_changes(state, along, t),
        question=t("What is to be changed? Nobody is told before you confirm."),
    )
    rows = make_rows(
        bool(changes)
        and button(t("Check the changes"), "meeting.sure", meeting_id, style="primary"),
        *list_field_buttons(MEETING, t, "meeting.part", meeting_id),
        _make_keep_button(meeting_id, t),
    )
    return compose(
        layout,
        rows,
        route=pack("meeting.more", meeting_id),
        kept=serialize_changes(meeting_id, changes),
    )


def _make_keep_button(meeting_id: int, t: Translator) -> Button:
    return button(t("◀️ Leave it as it is"), "meeting.show", meeting_id, role="back")


def ask_field(
    state: MeetingState, part: MeetingField, changes: Changes, today: date, t: Translator
) -> Screen:
    """Ask for one field, showing its current value."""
    meeting_id = state.meeting_id
    field = MEETING.get_field(part)
    current_value = changes.get(part, getattr(state, part))
    layout = Layout(
        t(field.label),
        context=state.title,
        body=t("At present: %(value)s", value=format_meeting_field(current_value, t)),
        question=t(field.question, limit=field.limit),
        placeholder="" if part is MeetingField.QUORUM else t(field.label),
    )
    back = back_button(
        t, "meeting.show" if state.is_draft else "meeting.more", meeting_id, label=t("◀️ Back")
    )
    return compose(
        layout,
        (*_make_offer_rows(state, field, today, t), (back,)),
        route=pack("meeting.part", meeting_id, part),
        asks="" if part is MeetingField.QUORUM else pack("meeting.typed", meeting_id, part),
        kept=serialize_changes(meeting_id, changes),
    )


def render_form(
    state: MeetingState, asked: str, changes: Changes, today: date, t: Translator
) -> Screen:
    """Render the fields as a page's form. The quorum is apart, since nobody is notified of it."""
    meeting_id = state.meeting_id
    values: dict[str, Any] = {part.value: value for part, value in changes.items()}
    names = [part.value for part in MeetingField if part is not MeetingField.QUORUM]
    layout = Layout(
        t("Change the meeting"),
        context=state.title,
        entries=_list_changes(state, changes, t),
        footnote="" if state.is_draft else t("Nobody is told before you confirm."),
    )
    rows = make_rows(
        bool(changes) and button(t("Check the changes"), "meeting.sure", meeting_id),
        button(t("Least attendance"), "meeting.part", meeting_id, MeetingField.QUORUM, role="link"),
        _make_keep_button(meeting_id, t),
    )
    return compose(
        layout,
        rows,
        route=pack("meeting.part", meeting_id, asked),
        kept=serialize_changes(meeting_id, changes),
        page=PageParts(
            fields=list_page_fields(MEETING, names, replace(state, **values), asked, today, t),
            fills=pack("meeting.filled", meeting_id),
        ),
    )


def _make_offer_rows(
    state: MeetingState, field: Field[MeetingState], today: date, t: Translator
) -> Rows:
    """Make the buttons for the quorum's shares, or the one that clears a draft's optional field."""
    meeting_id = state.meeting_id
    shares = tuple(
        button(
            f"✅ {share}" if share == state.quorum else share,
            "meeting.share",
            meeting_id,
            share,
            role="choice",
            selected=share == state.quorum,
        )
        for _, share in list_suggested_answers(field, state, today, t)
    )
    may_clear = state.is_draft and not field.needed and bool(getattr(state, field.name))
    clear = button(t("Leave it out"), "meeting.blank", meeting_id, field.name, role="link")
    return make_rows(shares or (may_clear and clear))


def _list_changes(state: MeetingState, changes: Changes, t: Translator) -> tuple[Entry, ...]:
    entries = []
    for part in sorted(changes, key=_ORDER.index):
        label = t(MEETING.get_field(part).label)
        new = format_meeting_field(changes[part], t)
        old = t("Previously: %(when)s", when=format_meeting_field(getattr(state, part), t))
        entry = (
            Entry(label, note=new)
            if part is MeetingField.PROGRAMME
            else Entry(label, new, note=old)
        )
        entries.append(entry)
    return tuple(entries)


def confirm_changes(
    state: MeetingState,
    changes: Changes,
    along: Changes,
    units: int,
    t: Translator,
    warnings: Sequence[Entry] = (),
) -> Screen:
    """Show old and new values and their effect on the units, and ask before changing them."""
    meeting_id = state.meeting_id
    starts_at = changes.get(MeetingField.STARTS)
    day_off = (
        list_day_off_warnings(meeting_id, starts_at, t) if isinstance(starts_at, datetime) else ()
    )
    layout = Layout(
        t("Check the changes"),
        context=state.title,
        entries=(*_list_changes(state, along, t), *day_off, *warnings),
        question=join_lines(
            t.n(
                "%(count)s invited unit will be told what has changed.",
                "%(count)s invited units will be told what has changed.",
                units,
            ),
            starts_at and t("All of them are asked to answer again for the new time."),
        ),
    )
    rows = make_rows(
        button(
            t("✅ Change and tell everybody"),
            "meeting.changed",
            meeting_id,
            state.version,
            style="primary",
        ),
        button(t("Change something else, too"), "meeting.more", meeting_id, role="link"),
        _make_keep_button(meeting_id, t),
    )
    return compose(
        layout,
        rows,
        route=pack("meeting.sure", meeting_id),
        kept=serialize_changes(meeting_id, changes),
    )


def render_changes_saved(state: MeetingState, t: Translator) -> Screen:
    """Report that the meeting has been changed."""
    layout = Layout(
        t("The meeting has been changed"),
        context=state.title,
        body=t("Everybody who is invited is told what concerns them."),
        entries=list_time_and_place(state, t),
        kind="success",
    )
    rows = make_rows(
        button(t("Open the meeting"), "meeting.show", state.meeting_id, style="primary"),
        home_button(t),
    )
    route = pack("meeting.show", state.meeting_id)
    return compose(layout, rows, route=route)


# -- papers and units -------------------------------------------------------------------------


def render_papers(state: MeetingState, t: Translator) -> Screen:
    """List the meeting's papers. A file sent to this screen is added to them."""
    meeting_id = state.meeting_id
    layout = Layout(
        t("Papers, letters"),
        context=state.title,
        body="" if state.papers else t("No paper yet."),
        entries=tuple(
            Entry(f"{number}. {paper.name}") for number, paper in enumerate(state.papers, 1)
        ),
        question=t("Please send the files here: PDF, Word, Excel or pictures."),
        file_buttons="file",
        footnote=t(
            "At most %(most)s papers. Units get them with the invitation.", most=PAPERS_AT_MOST
        ),
    )
    rows = make_rows(
        button(t("Letter of invitation (Word)"), "meeting.letter", meeting_id, role="link"),
        bool(state.papers)
        and (
            button(t("Send me the papers"), "meeting.fetch", meeting_id, role="link"),
            button(t("Remove a paper"), "meeting.removing", meeting_id, role="link"),
        ),
        back_button(t, "meeting.show", meeting_id, label=t("◀️ Back")),
    )
    return compose(
        layout,
        rows,
        route=pack("meeting.papers", meeting_id),
        takes=pack("meeting.paper", meeting_id),
        topic=make_cluster_topic(state.cluster_id),
    )


def ask_paper_to_remove(state: MeetingState, t: Translator, page: int = 0) -> Screen:
    """List the papers; pressing one removes it."""
    meeting_id = state.meeting_id
    pager = page_menu(state.papers, page, "meeting.removing", meeting_id)
    entries = tuple(
        Entry(
            f"{number}. {paper.name}", to=pack("meeting.remove", paper.paper_id), action=t("Remove")
        )
        for number, paper in enumerate(pager.rows, pager.first)
    )
    layout = Layout(t("Which paper is to be removed?"), context=state.title, entries=entries)
    rows = make_rows(*pager.turning, back_button(t, "meeting.papers", meeting_id))
    return compose(layout, rows, route=pager.route)


def render_unit_picker(
    state: MeetingState,
    members: Sequence[MemberUnit],
    chosen: frozenset[int],
    page: int,
    t: Translator,
) -> Screen:
    """List the units to invite. Once the meeting is called, units can only be added."""
    meeting_id = state.meeting_id
    current = select_page(members, page, UNITS_PER_PAGE, "meeting.units", meeting_id)
    called_note = (
        ""
        if state.is_draft
        else t(
            "The meeting has been called: a unit that is added now gets its invitation at once; "
            "units that were invited stay so."
        )
    )
    layout = Layout(
        t("Invited units"),
        context=state.title,
        figure=count_units(len(chosen), len(members), t("units are invited")),
        body=called_note,
        entries=tuple(
            _make_unit_entry(state, unit, current.number, t, invited=unit.unit_id in chosen)
            for unit in current.rows
        ),
    )
    rows = make_rows(
        *current.turning,
        state.is_draft
        and (
            button(t("All units"), "meeting.everyone", meeting_id, 1, role="link"),
            button(t("No unit"), "meeting.everyone", meeting_id, 0, role="link"),
        ),
        button(t("Done"), "meeting.show", meeting_id, style="primary"),
        back_button(t, "meeting.show", meeting_id, label=t("◀️ Back")),
    )
    return compose(layout, rows, route=current.route)


def _make_unit_entry(
    state: MeetingState, unit: MemberUnit, page: int, t: Translator, *, invited: bool
) -> Entry:
    to = pack("meeting.pick", state.meeting_id, unit.unit_id, int(not invited), page)
    if state.is_draft:
        return Entry(unit.short_name, to=to, selected=invited)
    if invited:
        return Entry(unit.short_name, status=Status(t("Invited"), "good"))
    label = t("Invite %(unit)s", unit=unit.short_name)
    return Entry(unit.short_name, to=to, action=t("Invite"), short=label)
