"""Screens of a cluster's meetings: the list, a draft, calling and cancelling."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from markupsafe import Markup

from handlers.meetings.meeting_form import MEETING
from handlers.meetings.meeting_letters_view import (
    find_reply_status,
    format_meeting_kind,
    format_time_span,
    lay_out_invitation,
    list_day_off_warnings,
    list_time_and_place,
    make_deadline_entry,
    warn_of_day_off,
)
from handlers.meetings.outcome_view import offer_outcomes, offer_write_up
from handlers.meetings.rollcall_view import offer_minutes
from handlers.toolkit.forms_view import fact, list_field_entries
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, ProgressBar, Status, warn
from handlers.toolkit.layout_parts import collect, count_units, list_warnings, make_rows
from handlers.toolkit.navigation import back_button, home_button, make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, PageParts, Screen, button, compose, shorten_names
from models.meetings.queries.meeting import InvitedUnit, ListedMeeting, MeetingState, Repeated
from models.meetings.queries.past_meeting import Occasion
from models.meetings.rules import MeetingField
from models.meetings.tables import MeetingKind
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic

# -- links to votes and agreements ----------------------------------------------------------------


def add_agenda_button(screen: Screen, meeting_id: int, t: Translator) -> Screen:
    """Add a button for the meeting's votes above the screen's last row."""
    row = (button(t("Votes and results"), "agenda.of", meeting_id, role="link"),)
    return replace(screen, rows=(*screen.rows[:-1], row, *screen.rows[-1:]))


AGREEMENT_OF = {MeetingKind.SIGNING: 0, MeetingKind.YEAR_END: 1}
"""Meetings that sign an agreement: 0 for the same year's, 1 for the next year's."""


def add_agreement_button(screen: Screen, state: MeetingState, t: Translator) -> Screen:
    """Add a button for the agreement that the meeting signs above the screen's last row."""
    year = state.year + AGREEMENT_OF[state.kind]
    label = t("Emulation agreement %(year)s", year=year)
    row = (button(label, "agreement.year", state.cluster_id, year, role="link"),)
    return replace(screen, rows=(*screen.rows[:-1], row, *screen.rows[-1:]))


def make_session_button(session_id: int, t: Translator) -> Button:
    """Make the button that returns to a voting session's agenda."""
    return button(t("◀️ Session"), "agenda.show", session_id, role="back")


MEETINGS_PER_PAGE = 6


@dataclass(frozen=True, slots=True)
class Powers:
    """What the reader may do with the meetings of the cluster."""

    runs: bool
    reminds: bool


# -- the list ---------------------------------------------------------------------------------


def render_list(
    cluster_id: int,
    cluster_name: str,
    meetings: Sequence[ListedMeeting],
    page: int,
    now: datetime,
    t: Translator,
    *,
    runs: bool,
    like: Repeated | None = None,
    dated: tuple[datetime, MeetingKind] | None = None,
    passed: tuple[datetime, Occasion] | None = None,
) -> Screen:
    """Render the meetings, upcoming ones first; offer the next `dated` one or a repetition.

    A conference that has `passed` without being called is offered for a write-up.
    """
    current = select_page(meetings, page, MEETINGS_PER_PAGE, "meeting.list", cluster_id)
    empty = (
        t("No meeting has been prepared yet.")
        if runs
        else t("No meeting has been called yet. An invitation will be sent as a message.")
    )
    body = "" if meetings else empty
    if passed:
        body = t(
            "In the calendar: %(meeting)s, %(day)s. Has it been held?",
            meeting=format_meeting_kind(passed[1].kind, t),
            day=t.date(passed[0]),
        )
    layout = Layout(
        t("Meetings"),
        context=cluster_name,
        body=body,
        entries=tuple(
            Entry(
                meeting.title,
                status=_find_status(meeting, now, t, counts=runs),
                note=t.moment(meeting.starts_at),
                to=pack("meeting.show", meeting.meeting_id),
                short=f"{t.date(meeting.starts_at)} · {format_meeting_kind(meeting.kind, t)}",
            )
            for meeting in current.rows
        ),
        section=t("Meetings"),
    )
    coming = _make_repeat_button(like, t) if like else None
    if dated and not (like and like.starts_at <= dated[0]):
        starts_at, kind = dated
        label = t(
            "Invite: %(meeting)s, %(day)s",
            meeting=format_meeting_kind(kind, t),
            day=t.date(starts_at),
        )
        coming = button(label, "meeting.make", cluster_id, kind.value, starts_at, style="primary")
    new = button(
        t("Prepare a meeting"), "meeting.new", cluster_id, style="" if coming else "primary"
    )
    held = offer_write_up(passed[1], t) if passed else None
    rows = make_rows(held, coming, runs and new, *current.turning, home_button(t))
    return compose(layout, rows, route=current.route, topic=make_cluster_topic(cluster_id))


def _find_status(meeting: ListedMeeting, now: datetime, t: Translator, *, counts: bool) -> Status:
    if meeting.is_cancelled:
        return Status(t("cancelled"))
    if meeting.is_draft:
        return Status(t("being prepared"), "waiting")
    if meeting.starts_at <= now or meeting.is_held:
        return Status(t("held") if meeting.is_held else t("no roll call"))
    if not counts:
        return Status(t("called"), "good")
    label = t(
        "%(part)s/%(whole)s units have answered", part=meeting.answered, whole=meeting.invited
    )
    return Status(label, "good" if meeting.answered == meeting.invited else "waiting")


def _make_repeat_button(repeated: Repeated, t: Translator, style: str = "primary") -> Button:
    label = t(
        "%(kind)s %(day)s, like the last one",
        kind=format_meeting_kind(repeated.kind, t),
        day=t.date(repeated.starts_at),
    )
    return button(label, "meeting.like", repeated.last_id, repeated.starts_at, style=style)


# -- a new one --------------------------------------------------------------------------------


def ask_meeting_kind(cluster_id: int, t: Translator) -> Screen:
    """Ask which kind of meeting to prepare."""
    kinds = tuple(
        Entry(format_meeting_kind(kind, t), to=pack("meeting.new", cluster_id, kind.value))
        for kind in MeetingKind
    )
    layout = Layout(t("Which meeting is it?"), entries=kinds, section=t("Prepare a meeting"))
    rows = (make_back_row(t, "meeting.list", cluster_id),)
    return compose(layout, rows, route=pack("meeting.new", cluster_id))


def ask_held_kind(cluster_id: int, occasions: Sequence[Occasion], t: Translator) -> Screen:
    """Ask which kind of meeting has been held."""
    kinds = tuple(
        Entry(format_meeting_kind(occasion.kind, t), to=offer_write_up(occasion, t).to)
        for occasion in occasions
    )
    layout = Layout(t("Which meeting is it?"), entries=kinds, section=t("Write up the meeting"))
    rows = (make_back_row(t, "meeting.list", cluster_id),)
    return compose(layout, rows, route=pack("meeting.past", cluster_id))


def ask_start_time(
    cluster_id: int,
    kind: MeetingKind,
    year: int,
    offers: Sequence[datetime],
    planned: datetime | None,
    t: Translator,
    last: Repeated | None = None,
) -> Screen:
    """Ask when the meeting begins: offer times, accept a typed one, or repeat the last meeting."""
    args = (cluster_id, kind.value)
    layout = Layout(
        format_meeting_kind(kind, t),
        question="" if [*offers] == [planned] else t("When does the meeting begin?"),
        footnote=t(
            "Press a time, or type it: 15/12 14:00 or 15/12/2026 8:00. Without an hour it is 08:00."
        ),
        placeholder="15/12 14:00",
        section=t("Prepare a meeting"),
    )
    rows = make_rows(
        last is not None and _make_repeat_button(last, t, style=""),
        *(_make_time_button(cluster_id, kind, at, t, planned=at == planned) for at in offers),
        button(t("Meet right now"), "chair.new", *args, role="link"),
        replace(offer_write_up(Occasion(cluster_id, kind, year, 0), t), role="link"),
        back_button(t, "meeting.new", cluster_id),
    )
    return compose(
        layout,
        rows,
        route=pack("meeting.new", *args),
        asks=pack("meeting.when", *args),
        page=PageParts(expects="moment"),
    )


def _make_time_button(
    cluster_id: int, kind: MeetingKind, moment: datetime, t: Translator, *, planned: bool
) -> Button:
    label = (
        t("By the year's calendar: %(when)s", when=t.moment(moment))
        if planned
        else Markup("{} {}").format(t.time(moment), t.day(moment))
    )
    style = "primary" if planned else ""
    return button(label, "meeting.make", cluster_id, kind.value, moment, style=style)


# -- one meeting ------------------------------------------------------------------------------


def render_draft(state: MeetingState, invited: Sequence[InvitedUnit], t: Translator) -> Screen:
    """Render a draft with a row for each field. Ask for the place if it is missing."""
    meeting_id = state.meeting_id
    answers = {part.value: _format_answer(getattr(state, part), t) for part in MeetingField}
    answers[MeetingField.STARTS] = format_time_span(state.starts_at, None, t).unescape()
    layout = Layout(
        state.title,
        context=format_meeting_kind(state.kind, t),
        status=Status(t("Being prepared, nobody has been told"), "waiting"),
        entries=(
            *list_day_off_warnings(meeting_id, state.starts_at, t),
            *list_field_entries(MEETING, answers, t, "meeting.part", meeting_id),
            *_list_editable_entries(state, len(invited), t),
        ),
        question="" if state.place else t("Where is it held? Please type the place."),
        placeholder="" if state.place else t("Venue"),
        section=t("Prepare a meeting"),
    )
    rows = make_rows(
        button(
            t("Check and call"),
            "meeting.preview",
            meeting_id,
            style="primary" if state.place else "",
        ),
        button(t("Discard this draft"), "meeting.drop", meeting_id, role="link"),
        back_button(t, "meeting.list", state.cluster_id),
    )
    asks = "" if state.place else pack("meeting.place", meeting_id)
    return compose(
        layout,
        rows,
        route=pack("meeting.show", meeting_id),
        topic=make_cluster_topic(state.cluster_id),
        asks=asks,
    )


def _format_answer(answer: datetime | str | None, t: Translator) -> str:
    return t.moment(answer) if isinstance(answer, datetime) else answer or ""


def _offer_time_and_place(state: MeetingState, t: Translator) -> tuple[Entry, ...]:
    """Return the rows with the time and the place, each leading to its change."""
    rows = zip(
        list_time_and_place(state, t), (MeetingField.STARTS, MeetingField.PLACE), strict=False
    )
    return tuple(
        replace(entry, to=pack("meeting.part", state.meeting_id, part), action=t("Edit"))
        for entry, part in rows
    )


def _list_editable_entries(state: MeetingState, units: int, t: Translator) -> tuple[Entry, ...]:
    return (
        Entry(
            t("Papers, letters"),
            str(len(state.papers)),
            to=pack("meeting.papers", state.meeting_id),
        ),
        Entry(t("Invited units"), str(units), to=pack("meeting.units", state.meeting_id)),
    )


def render_called_meeting(
    state: MeetingState,
    invited: Sequence[InvitedUnit],
    own: InvitedUnit | None,
    powers: Powers,
    now: datetime,
    t: Translator,
    *,
    came: int = 0,
) -> Screen:
    """Render a called meeting for office holders, with its progress and their actions.

    `came` counts the units that have been present at the roll call.
    """
    meeting_id = state.meeting_id
    is_ahead = state.is_upcoming(now)
    may_change = powers.runs and is_ahead
    has_begun = bool(came) and state.has_started(now)
    waiting = [invitee.short_name for invitee in invited if not invitee.stands]
    count = came if has_begun else len(invited) - len(waiting)
    counted = t("units have come") if has_begun else t("units have answered")
    is_waiting = bool(waiting) and not has_begun and not state.is_cancelled
    layout = Layout(
        state.title,
        context=format_meeting_kind(state.kind, t),
        figure=count_units(count, len(invited), counted),
        progress=ProgressBar(count, len(invited)),
        entries=collect(
            *(list_day_off_warnings(meeting_id, state.starts_at, t) if may_change else ()),
            *list_warnings(
                [warn_of_day_off(state.starts_at, t)] if is_ahead and not may_change else []
            ),
            *(_offer_time_and_place(state, t) if may_change else list_time_and_place(state, t)),
            is_waiting and fact(t("No answer yet"), t.joined(shorten_names(waiting))),
            is_waiting and make_deadline_entry(state, t),
            is_ahead
            and own is not None
            and Entry(
                t("Own unit"), status=find_reply_status(own, t), to=pack("invited.show", meeting_id)
            ),
            *(_list_editable_entries(state, len(invited), t) if may_change else ()),
        ),
        section=t("Meetings"),
    )
    answers = button(t("List of answers"), "meeting.answers", meeting_id, role="link")
    label = t("The meeting's minutes") if state.closed_at else t("Chair the meeting")
    chair = button(label, "chair.show", meeting_id, role="link")
    if state.closed_at and not powers.reminds:
        chair = offer_minutes(meeting_id, t)
    main, other = (answers, chair) if is_ahead else (chair, answers)
    rows = make_rows(
        replace(main, style="primary", role=""),
        *(_offer_outcomes_if_past(state, now, t) if powers.runs else ()),
        (other, button(t("Roll call"), "rollcall.show", meeting_id, role="link")),
        powers.runs and _offer_changes(state, now, t),
    )
    if state.is_cancelled:
        layout = mark_cancelled(layout, state, t)
        rows = ((answers,),)
    back = (back_button(t, "meeting.list", state.cluster_id), home_button(t))
    return compose(layout, (*rows, back), route=pack("meeting.show", meeting_id))


def _offer_changes(state: MeetingState, now: datetime, t: Translator) -> tuple[Button, ...]:
    meeting_id = state.meeting_id
    if state.is_cancellable(now):
        return (
            button(t("Change the meeting"), "meeting.more", meeting_id, role="link"),
            button(t("Cancel the meeting"), "meeting.cancel", meeting_id, role="link"),
        )
    return (offer_postponing(meeting_id, t),) if state.is_movable(now) else ()


def offer_postponing(meeting_id: int, t: Translator) -> Button:
    """Return the link that asks for a new start of a meeting that has begun."""
    label = t("Postpone the meeting")
    return button(label, "meeting.part", meeting_id, MeetingField.STARTS, role="link")


def warn_of_lost_roll(t: Translator) -> str:
    """Say what moving does to a meeting that has begun."""
    return t("The meeting has begun, so its roll will be dropped and called again.")


def _offer_outcomes_if_past(state: MeetingState, now: datetime, t: Translator) -> Sequence[Button]:
    """Offer to write up, or to move, a meeting that has passed without word."""
    if state.is_held or get_local_date(now) <= get_local_date(state.starts_at):
        return ()
    return offer_outcomes(Occasion(state.cluster_id, state.kind, state.year, state.meeting_id), t)


def mark_cancelled(layout: Layout, state: MeetingState, t: Translator) -> Layout:
    """Return a meeting's layout with the reason of its cancellation in place of its progress."""
    return replace(
        layout,
        status=Status(t("The meeting is cancelled"), "bad"),
        body=t("Reason: %(reason)s", reason=state.cancelled_why),
        figure=None,
        progress=None,
    )


# -- calling and cancelling -----------------------------------------------------------------------


NAMES_ROOM = 700
"""Characters of a list of units that stands beside the whole invitation."""


def render_preview(
    state: MeetingState,
    invited: Sequence[InvitedUnit],
    left_out: Sequence[str],
    people: int,
    t: Translator,
    warnings: Sequence[Entry] = (),
) -> Screen:
    """Show the exact invitation and who gets it, with the button that calls the meeting."""
    meeting_id = state.meeting_id
    not_joined = shorten_names([unit.short_name for unit in invited if not unit.joined], NAMES_ROOM)
    invitation = lay_out_invitation(state, t("(unit name)"), t)
    recipients = t.n(
        "%(units)s units, %(count)s person",
        "%(units)s units, %(count)s people",
        people,
        units=len(invited),
    )
    entries = collect(
        *invitation.entries,
        Entry(t("Sent to"), recipients, heading=t("Check before calling")),
        bool(state.papers) and Entry(t("Papers enclosed"), str(len(state.papers))),
        bool(left_out)
        and fact(t("Left out of the invitation"), t.joined(shorten_names(left_out, NAMES_ROOM))),
        not invited and Entry(t("No unit is invited yet"), warns=True),
        not state.place
        and warn(
            t("The invitation names no place yet."),
            t("Add"),
            pack("meeting.part", meeting_id, MeetingField.PLACE),
        ),
        bool(not_joined)
        and Entry(
            t("Nobody has joined yet from: %(units)s.", units=t.joined(not_joined)),
            note=t("If there is a vote, bring paper ballots or have these units join before."),
            warns=True,
        ),
        *list_day_off_warnings(meeting_id, state.starts_at, t),
        *warnings,
    )
    call = button(t("📨 Call the meeting and invite"), "meeting.call", meeting_id, style="primary")
    choose = button(t("Choose units"), "meeting.units", meeting_id, style="primary")
    return compose(
        replace(invitation, status=Status(t("Not sent yet"), "waiting"), entries=entries),
        make_rows(
            call if invited else choose,
            back_button(t, "meeting.show", meeting_id, label=t("◀️ Back")),
        ),
        route=pack("meeting.preview", meeting_id),
    )


def ask_cancellation_reason(state: MeetingState, t: Translator) -> Screen:
    """Ask why the meeting is cancelled."""
    layout = Layout(
        t("Cancel the meeting"),
        context=state.title,
        entries=list_time_and_place(state, t),
        question=t("Please type the reason. Every invited unit will read it."),
        placeholder=t("Reason"),
    )
    route = pack("meeting.cancel", state.meeting_id)
    asks = pack("meeting.why", state.meeting_id)
    return compose(
        layout, (make_back_row(t, "meeting.show", state.meeting_id),), route=route, asks=asks
    )


def confirm_cancellation(state: MeetingState, why: str, units: int, t: Translator) -> Screen:
    """Show the typed reason, and ask before cancelling the meeting."""
    meeting_id = state.meeting_id
    layout = Layout(
        t("Cancel the meeting"),
        context=state.title,
        entries=(*list_time_and_place(state, t), fact(t("Reason"), why)),
        question=t.n(
            "%(count)s invited unit will be told. A cancelled meeting cannot be taken up again.",
            "%(count)s invited units will be told. A cancelled meeting cannot be taken up again.",
            units,
        ),
    )
    yes = button(t("Cancel the meeting"), "meeting.cancelled", meeting_id, style="danger")
    return compose(
        layout,
        ((yes,), make_back_row(t, "meeting.show", state.meeting_id)),
        route=pack("meeting.cancelling", meeting_id),
        kept={"meeting": meeting_id, "why": why},
    )


def confirm_discard(state: MeetingState, t: Translator) -> Screen:
    """Ask before discarding a draft."""
    layout = Layout(
        t("Discard the draft"),
        context=state.title,
        body=t("The draft and its papers are no longer shown. Nobody was told of it."),
    )
    yes = button(t("Discard the draft"), "meeting.dropped", state.meeting_id, style="danger")
    route = pack("meeting.drop", state.meeting_id)
    return compose(
        layout,
        ((yes,), make_back_row(t, "meeting.show", state.meeting_id)),
        route=route,
        is_dialog=True,
    )
