"""Screens of an invited unit: its invitation, and the questions that its answer needs."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from datetime import date, datetime
from functools import partial
from typing import Any

from markupsafe import Markup

from handlers.meetings.invitation_reply_form import ANSWER, AnswerDraft
from handlers.meetings.meeting_letters_view import (
    fold_programme,
    format_delegate,
    format_meeting_kind,
    lay_out_own_invitation,
    list_answer_entries,
    list_time_and_place,
    make_answer_rows,
    make_code_button,
    make_paper_rows,
    make_vote_button,
    split_programme,
)
from handlers.meetings.meeting_view import mark_cancelled
from handlers.meetings.rollcall_view import offer_minutes
from handlers.toolkit.forms_view import fact, list_page_fields
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import collect, list_warnings, make_rows
from handlers.toolkit.navigation import back_button, home_button, make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    File,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
)
from handlers.year.ics import CalendarEvent, render_calendar_file
from models.meetings.queries.meeting import InvitedUnit, MeetingState
from models.meetings.tables import Reply
from models.people.queries.members import Speaker
from models.shared.topic_names import make_cluster_topic


def render_meeting(
    state: MeetingState,
    own: InvitedUnit | None,
    now: datetime,
    t: Translator,
    *,
    office: bool,
    there: bool = False,
    is_leader: bool = False,
) -> Screen:
    """Render the meeting for a unit's member: as an invitation, or a summary if not invited.

    `there`: the unit is at the meeting already, so it is not asked whether it comes.
    """
    meeting_id = state.meeting_id
    args = _list_invitation_args(state, own)
    layout = _lay_out_summary(state, own, t, there=there)
    takes = ""
    answers: Rows = ()
    if own and state.is_upcoming(now) and not there:
        layout = _lay_out_open_invitation(state, own, t)
        answers = make_answer_rows(state, own, t)
        takes = pack("invited.proof", *args) if own.reply is Reply.SUBSTITUTE else ""
        if is_leader:
            answers = _add_leader_buttons(answers, state, own, t)
    back = (
        back_button(t, "meeting.show", meeting_id)
        if office
        else back_button(t, "meeting.list", state.cluster_id)
    )
    rows = make_rows(
        *answers,
        *(() if state.is_cancelled else make_paper_rows(state, t)),
        not state.is_cancelled and _make_roll_button(state, now, t),
        (
            back,
            home_button(t),
        ),
    )
    route = pack("invited.show", *args)
    topic = make_cluster_topic(state.cluster_id)
    return compose(layout, rows, route=route, takes=takes, topic=topic)


def _add_leader_buttons(
    answers: Rows, state: MeetingState, own: InvitedUnit, t: Translator
) -> Rows:
    rename = button(t("Correct the name"), "invited.rename", state.meeting_id, own.unit_id)
    return make_rows(
        make_code_button(state, own, t),
        *answers,
        make_vote_button(state, own, t),
        own.delegate_is_renamable and replace(rename, role="link"),
    )


def _list_invitation_args(state: MeetingState, own: InvitedUnit | None) -> tuple[int, ...]:
    """Return the payload arguments that name the invitation; a person may speak for two units."""
    return (state.meeting_id,) if own is None else (state.meeting_id, state.version, own.unit_id)


def _make_roll_button(state: MeetingState, now: datetime, t: Translator) -> Button:
    if state.closed_at:
        return offer_minutes(state.meeting_id, t)
    roll = button(t("Roll call"), "rollcall.show", state.meeting_id)
    return replace(roll, style="primary") if state.has_started(now) else replace(roll, role="link")


def _lay_out_summary(
    state: MeetingState, own: InvitedUnit | None, t: Translator, *, there: bool
) -> Layout:
    layout = Layout(
        state.title,
        context=format_meeting_kind(state.kind, t),
        status=Status(t("The unit is at the meeting"), "good") if there else None,
        entries=(
            *list_time_and_place(state, t),
            *(list_answer_entries(own, t) if own and own.reply else ()),
        ),
        footnote="" if own else t("Your unit is not invited."),
        details=fold_programme(state, t),
        section=t("Meetings"),
    )
    return mark_cancelled(layout, state, t) if state.is_cancelled else layout


def _lay_out_open_invitation(state: MeetingState, own: InvitedUnit, t: Translator) -> Layout:
    hints = join_lines(
        own.stands and t("You can change your reply until the meeting begins."),
        own.reply is Reply.SUBSTITUTE and not own.proof and _ask_for_proof(t),
    )
    return replace(lay_out_own_invitation(state, own, t), footnote=hints)


def _ask_for_proof(t: Translator) -> Markup:
    return t("If there is an authorisation, please send it here as a file or a picture.")


def render_programme(state: MeetingState, page: int, t: Translator) -> Screen:
    """Render one page of the full programme."""
    meeting_id = state.meeting_id
    current = select_page(
        split_programme(state.programme), page, 1, "invited.programme", meeting_id
    )
    layout = Layout(
        t("Programme"),
        context=state.title,
        body=current.rows[0] if state.programme else t("(none yet)"),
    )
    back = back_button(t, "invited.show", meeting_id)
    return compose(layout, make_rows(*current.turning, back), route=current.route)


def _lay_out_question(
    state: MeetingState, own: InvitedUnit, t: Translator, question: str, *entries: Entry
) -> Layout:
    return Layout(
        state.title,
        context=own.name,
        entries=(*list_time_and_place(state, t), *entries),
        question=question,
        section=t("Replies to invitations"),
    )


# -- questions --------------------------------------------------------------------------------


MAX_COLLEAGUES = 4
"""How many of the unit's people are offered as buttons; other names are typed."""

_ROUTES = {
    "name": ("invited.substitute", "invited.named"),
    "title": ("invited.naming", "invited.titled"),
    "why": ("invited.excuse", "invited.excused"),
}
"""For each field of an answer: the route that asks for it, and the one that saves it."""


def ask_field(
    state: MeetingState,
    own: InvitedUnit,
    part: str,
    draft: AnswerDraft,
    t: Translator,
    people: Sequence[Speaker] = (),
) -> Screen:
    """Ask for one field of the answer; an optional one can be skipped. `people` become buttons."""
    field = ANSWER.get_field(part)
    args = _list_invitation_args(state, own)
    named = collect(bool(draft.name) and _make_substitute_entry(draft, t))
    hints = {"name": t("Full name"), "title": t("Position"), "why": t("Reason")}
    layout = replace(
        _lay_out_question(state, own, t, t(field.question), *named),
        footnote=field.hint and t(field.hint),
        placeholder=hints[part],
    )
    rows = make_rows(
        *(_make_colleague_button(args, person) for person in people[:MAX_COLLEAGUES]),
        not field.needed and button(t("Go on without a title"), "invited.sure", *args, role="link"),
        make_back_row(t, "invited.show", *args),
    )
    route, asks = _ROUTES[part]
    return compose(
        layout,
        rows,
        route=pack(route, *args),
        asks=pack(asks, *args),
        kept=serialize_draft(state.meeting_id, draft),
    )


def ask_correct_name(state: MeetingState, own: InvitedUnit, t: Translator) -> Screen:
    """Ask for the right spelling of the substitute's name."""
    args = (state.meeting_id, own.unit_id)
    layout = Layout(
        t("Correct the name"),
        context=own.delegate,
        question=t("Please type the person's full name."),
        section=t("Replies to invitations"),
        placeholder=t("Full name"),
    )
    return compose(
        layout,
        (make_back_row(t, "invited.show", *_list_invitation_args(state, own)),),
        route=pack("invited.rename", *args),
        asks=pack("invited.renamed", *args),
    )


def _make_substitute_entry(draft: AnswerDraft, t: Translator) -> Entry:
    return Entry(t("Attends instead"), format_delegate(draft.name, draft.title, t))


def render_substitute_form(
    state: MeetingState,
    own: InvitedUnit,
    draft: AnswerDraft,
    today: date,
    t: Translator,
    people: Sequence[Speaker] = (),
) -> Screen:
    """Render the page's form for a substitute, with a button for each of the `people`."""
    args = _list_invitation_args(state, own)
    return compose(
        _lay_out_question(state, own, t, ""),
        (
            *((_make_colleague_button(args, person),) for person in people[:MAX_COLLEAGUES]),
            make_back_row(t, "invited.show", *args),
        ),
        route=pack("invited.substitute", *args),
        kept=serialize_draft(state.meeting_id, draft),
        asks=pack("invited.named", *args),
        page=PageParts(
            fields=list_page_fields(ANSWER, ("name", "title"), draft, "name", today, t),
            fills=pack("invited.filled", *args),
        ),
    )


def _make_colleague_button(args: tuple[int, ...], person: Speaker) -> Button:
    who = f"{person.name}, {person.title}" if person.title else person.name
    return button(who, "invited.colleague", *args, person.person_id, role="choice")


def serialize_draft(meeting_id: int, draft: AnswerDraft) -> Mapping[str, Any]:
    """Return the draft as a screen stores it; an empty draft stores nothing."""
    values = {name: value for name, value in asdict(draft).items() if value}
    return {"meeting": meeting_id, **values} if values else {}


def _warn_of_replacement(own: InvitedUnit, t: Translator, name: str = "") -> tuple[Entry, ...]:
    """Name the substitute whom the new answer would replace, so that none is dropped unseen."""
    if not own.sends or own.delegate == name:
        return ()
    who = format_delegate(own.delegate, own.delegate_title, t)
    return list_warnings(
        [t("Until now the unit sends %(who)s, who then need not attend.", who=who)]
    )


def confirm_replacing_substitute(state: MeetingState, own: InvitedUnit, t: Translator) -> Screen:
    """Ask before the leader replaces the substitute whom the unit has named."""
    args = _list_invitation_args(state, own)
    question = t("Does the leader of the unit attend after all?")
    yes = button(t("✅ The leader attends"), "invited.instead", *args, style="primary")
    return compose(
        _lay_out_question(state, own, t, question, *_warn_of_replacement(own, t)),
        ((yes,), make_back_row(t, "invited.show", *args)),
        route=pack("invited.replacing", *args),
    )


def confirm_invitation_answer(
    state: MeetingState, own: InvitedUnit, draft: AnswerDraft, t: Translator
) -> Screen:
    """Show the answer for confirmation. An authorisation may be uploaded to this screen."""
    args = _list_invitation_args(state, own)
    excuse_or_substitute = (
        fact(t("Asks to be excused because"), draft.why)
        if draft.why
        else _make_substitute_entry(draft, t)
    )
    entries = collect(
        excuse_or_substitute,
        bool(draft.file) and fact(t("Authorisation"), draft.file),
        *_warn_of_replacement(own, t, draft.name),
    )
    question = "" if draft.why or draft.file else _ask_for_proof(t)
    send = button(t("✅ Send this answer"), "invited.send", *args, style="primary")
    layout = _lay_out_question(state, own, t, question, *entries)
    if not (draft.why or own.leader_votes):
        hint = t(
            "A substitute who has joined also casts the unit's votes, unless the leader keeps them."
        )
        layout = replace(layout, footnote=hint)
    edit = button(t("Correct the name"), "invited.substitute", *args, role="link")
    return compose(
        layout,
        make_rows(send, not draft.why and edit, make_back_row(t, "invited.show", *args)),
        route=pack("invited.sure", *args),
        takes="" if draft.why else pack("invited.proof", *args),
        kept=serialize_draft(state.meeting_id, draft),
    )


# -- files ------------------------------------------------------------------------------------


def make_calendar_file(
    state: MeetingState, bot_name: str, stamped_at: datetime, t: Translator
) -> File:
    """Make the meeting's .ics file; importing a later one replaces the earlier event."""
    title = (
        t("CANCELLED: %(title)s", title=state.title).unescape()
        if state.is_cancelled
        else state.title
    )
    event = CalendarEvent(
        uid=f"meeting-{state.meeting_id}@{bot_name}",
        title=title,
        starts_at=state.starts_at,
        ends_at=state.ends_at,
        where=state.place,
        says=state.programme,
        url=state.map_url,
        sequence=state.version - 1,
        stamped_at=stamped_at,
    )
    name = f"{state.cluster_name} - {t.date(state.starts_at)}.ics".replace("/", "-")
    make = partial(render_calendar_file, state.cluster_name, [event], cancelled=state.is_cancelled)
    return File(name, make=make)


def make_proof_file(own: InvitedUnit) -> File:
    """Return the authorisation of a unit's substitute as a file."""
    return File(own.proof_name, stored=own.proof)
