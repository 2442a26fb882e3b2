"""Shared wording for meetings, and the letters about them."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.meetings.meeting_form import MEETING
from handlers.toolkit.formatting import address_as_comrade, office_name, quote
from handlers.toolkit.forms_view import fact
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Layout, Status
from handlers.toolkit.layout_parts import collect, list_warnings, make_rows
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    File,
    LetterParts,
    Screen,
    button,
    compose,
    join_paragraphs,
    split_into_rows,
)
from models.meetings.queries.meeting import InvitedUnit, MeetingFile, MeetingState
from models.meetings.rules import MeetingField
from models.meetings.tables import MeetingKind, Reply
from models.people.tables import Office
from models.reminders.duties.meetings import make_reply_key
from models.shared.dates import get_local_date, is_working, name_holiday

# -- meeting words --------------------------------------------------------------------------------


EXCERPT = 600
"""How many characters of a programme an invitation shows."""
PAGE = 3000
"""How many characters of a programme fit on one page."""


def format_meeting_kind(kind: MeetingKind, t: Translator) -> Markup:
    """Return the official name of a kind of meeting."""
    return {
        MeetingKind.SIGNING: t("Signing of the emulation agreement"),
        MeetingKind.MID_YEAR: t("Mid-year meeting"),
        MeetingKind.PREPARATORY: t("Preparatory meeting"),
        MeetingKind.YEAR_END: t("Year-end meeting"),
        MeetingKind.THEMATIC: t("Thematic meeting"),
    }[kind]


def propose_title(kind: MeetingKind, year: int, t: Translator) -> str:
    """Return the usual title of such a meeting in that year."""
    title = {
        MeetingKind.SIGNING: t(
            "Meeting to launch emulation and sign the agreement %(year)s", year=year
        ),
        MeetingKind.MID_YEAR: t("Mid-year emulation meeting %(year)s", year=year),
        MeetingKind.PREPARATORY: t(
            "Preparatory meeting for the emulation review %(year)s", year=year
        ),
        MeetingKind.YEAR_END: t("Year-end emulation and commendation meeting %(year)s", year=year),
        MeetingKind.THEMATIC: t("Thematic meeting on emulation work %(year)s", year=year),
    }[kind]
    return title.unescape()


def format_time_span(starts_at: datetime, ends_at: datetime | None, t: Translator) -> Markup:
    """Format a meeting's start and end; an end on the same day shows only the hour."""
    begins = Markup("{} ({})").format(t.moment(starts_at), t.name_weekday(starts_at))
    if ends_at is None:
        return begins
    same_day = get_local_date(starts_at) == get_local_date(ends_at)
    until = t.time(ends_at) if same_day else t.moment(ends_at)
    return t("%(begins)s, until %(until)s", begins=begins, until=until)


def list_time_and_place(state: MeetingState, t: Translator) -> tuple[Entry, ...]:
    """Return the rows with the meeting's time and place."""
    return collect(
        Entry(t("Time"), format_time_span(state.starts_at, state.ends_at, t)),
        bool(state.place) and fact(t("Venue"), state.place),
    )


def make_deadline_entry(state: MeetingState, t: Translator) -> Entry:
    """Return the row that says until when units are to answer."""
    return Entry(t("Answers by"), t.moment(state.answer_by))


def fold_programme(state: MeetingState, t: Translator) -> Details | None:
    """Return the start of the programme, folded; None if there is no programme."""
    return Details(t("Programme"), shorten_programme(state.programme)) if state.programme else None


def warn_of_day_off(starts_at: datetime, t: Translator) -> Markup:
    """Return a warning if the meeting falls on a holiday or weekend; otherwise empty text."""
    day = get_local_date(starts_at)
    if is_working(day):
        return Markup("")
    name = name_holiday(day, t.locale)
    if name:
        return t("⚠️ %(day)s is a public holiday: %(name)s.", day=t.date(day), name=name)
    return t("⚠️ %(day)s is at the weekend.", day=t.date(day))


def list_day_off_warnings(meeting_id: int, starts_at: datetime, t: Translator) -> tuple[Entry, ...]:
    """Return the warning of a meeting on a day off, as a row that asks for another time."""
    to = pack("meeting.part", meeting_id, MeetingField.STARTS)
    return list_warnings([warn_of_day_off(starts_at, t)], t("Move the date"), to)


def is_long_programme(programme: str) -> bool:
    """Return whether an invitation shows only the start of this programme."""
    return shorten_programme(programme) != programme


def shorten_programme(programme: str) -> str:
    """Cut the programme to `EXCERPT` characters, after a line or a word if possible."""
    if len(programme) <= EXCERPT:
        return programme
    cut = programme[:EXCERPT]
    last_break = max(cut.rfind("\n"), cut.rfind(" "))
    return cut[: last_break if last_break > EXCERPT // 2 else EXCERPT].rstrip() + "…"


def split_programme(programme: str) -> list[str]:
    """Split the programme into pages, at line ends where possible."""
    pages = []
    rest = programme
    while len(rest) > PAGE:
        end = rest.rfind("\n", PAGE // 2, PAGE)
        end = end if end > 0 else PAGE
        pages.append(rest[:end])
        rest = rest[end:].lstrip("\n")
    return [*pages, rest]


def format_reply(one: InvitedUnit, t: Translator) -> Markup:
    """Format a unit's answer on one line, noting if it was given for an earlier time."""
    if one.reply is None:
        return t("no answer yet") if one.joined else t("nobody has joined yet")
    answer = _describe_reply(one, t)
    return answer if one.to_this_time else t("%(answer)s (new time not confirmed)", answer=answer)


def format_reply_label(one: InvitedUnit, t: Translator) -> Markup:
    """Format a unit's answer briefly enough for a button."""
    if not one.stands or one.reply is None:
        return t("no answer yet")
    return {
        Reply.COMES: t("attends"),
        Reply.SUBSTITUTE: t("sends a substitute"),
        Reply.EXCUSED: t("asks to be excused"),
    }[one.reply]


def _describe_reply(invitee: InvitedUnit, t: Translator) -> Markup:
    if invitee.reply is Reply.COMES:
        return t("attends")
    if invitee.reply is Reply.EXCUSED:
        return t("asks to be excused")
    return t("sends %(who)s", who=format_delegate(invitee.delegate, invitee.delegate_title, t))


def format_delegate(name: str, title: str, t: Translator) -> Markup:
    """Format the name and title of a unit's substitute."""
    if not title:
        return address_as_comrade(name, t)
    return t("%(name)s, %(title)s", name=name, title=title)


def list_answer_entries(invitee: InvitedUnit, t: Translator) -> tuple[Entry, ...]:
    """Return the rows with a unit's answer, its author and time, reason and authorisation."""
    if invitee.reply is None or invitee.at is None:
        return (Entry(t("The unit has not answered yet.")),)
    author = t(
        "%(who)s, %(when)s", who=address_as_comrade(invitee.by, t), when=t.moment(invitee.at)
    )
    return collect(
        Entry(t("The unit has answered"), format_reply(invitee, t), note=author),
        invitee.reply is Reply.SUBSTITUTE and _describe_voter(invitee, t),
        bool(invitee.why) and fact(t("Reason"), invitee.why),
        bool(invitee.proof) and fact(t("Authorisation"), invitee.proof_name),
    )


def _describe_voter(invitee: InvitedUnit, t: Translator) -> Entry:
    """Return the row that says who casts the votes of a unit that sends a substitute."""
    label = t("Votes for the unit")
    name = invitee.proxy_name or (invitee.delegate if invitee.proxy_id else "")
    voter = address_as_comrade(name, t) if name else t("the unit's leader")
    if invitee.delegate_is_waiting:
        note = t("The substitute has used the code and is waiting for confirmation.")
        return Entry(label, voter, note=note)
    if invitee.leader_votes or not invitee.delegate_needs_code:
        return Entry(label, voter)
    return Entry(label, voter, note=t("To vote on a phone, the substitute has to join by a code."))


def make_code_button(state: MeetingState, invitee: InvitedUnit, t: Translator) -> Button | None:
    """Make the button that gives a code for a substitute who has not joined."""
    if invitee.leader_votes or not invitee.delegate_needs_code:
        return None
    label = t("Get a code for the substitute")
    return button(label, "invited.code", state.meeting_id, invitee.unit_id, style="primary")


def make_vote_button(state: MeetingState, own: InvitedUnit, t: Translator) -> Button | None:
    """Make the leader's button that takes the vote back from the substitute, or hands it over."""
    if own.reply is not Reply.SUBSTITUTE or not (own.proxy_id or own.leader_votes):
        return None
    label = t("Let the substitute vote") if own.leader_votes else t("I keep the vote")
    return button(label, "invited.vote", state.meeting_id, own.unit_id, int(not own.leader_votes))


def find_reply_status(invitee: InvitedUnit, t: Translator) -> Status:
    """Return a unit's answer in a word or two."""
    label = format_reply_label(invitee, t).capitalize()
    if not invitee.stands:
        return Status(label, "waiting")
    return Status(label, "neutral" if invitee.reply is Reply.EXCUSED else "good")


def make_paper_files(papers: tuple[MeetingFile, ...]) -> list[File]:
    """Return the meeting's papers as files: pictures as photos, the others as documents."""
    return [
        File(paper.name, stored=paper.sha256, kind="photo" if paper.kind == "image" else "document")
        for paper in papers
    ]


# -- meeting letters ------------------------------------------------------------------------------


def lay_out_invitation(state: MeetingState, unit_name: str, t: Translator) -> Layout:
    """Lay out the invitation to one unit."""
    return Layout(
        t("INVITATION"),
        context=t("To: %(unit)s", unit=unit_name),
        body=t(
            "The %(head)s of %(cluster)s respectfully invites representatives of the unit to "
            "attend: <b>%(title)s</b>.",
            head=office_name(Office.HEAD, state.cluster_kind, t),
            cluster=state.cluster_name,
            title=state.title,
        ),
        entries=(*list_time_and_place(state, t), make_deadline_entry(state, t)),
        details=fold_programme(state, t),
        section=t("Meetings"),
    )


def lay_out_own_invitation(state: MeetingState, own: InvitedUnit, t: Translator) -> Layout:
    """Lay out a unit's invitation with its answer, if it has given one."""
    layout = lay_out_invitation(state, own.name, t)
    entries = list_time_and_place(state, t) if own.stands else layout.entries
    answer = list_answer_entries(own, t) if own.reply else ()
    return replace(layout, status=find_reply_status(own, t), entries=(*entries, *answer))


def make_answer_rows(
    state: MeetingState, own: InvitedUnit, t: Translator
) -> tuple[tuple[Button, ...], ...]:
    """Make the three answer buttons; none is primary once the unit has answered."""
    args = (state.meeting_id, state.version, own.unit_id)
    style = "" if own.stands else "primary"
    comes = t("✅ We attend")
    other = t("Send a substitute")
    if own.sends:  # a plain "we attend" would read as the substitute's own to press
        comes = t("The leader attends after all")
        other = t("Send somebody else")
    return (
        (button(comes, "invited.comes", *args, style=style),),
        (
            button(other, "invited.substitute", *args, role="choice"),
            button(t("Ask to be excused"), "invited.excuse", *args, role="choice"),
        ),
    )


def make_paper_rows(state: MeetingState, t: Translator) -> tuple[tuple[Button, ...], ...]:
    """Make the buttons for the map, the calendar file, the papers and the full programme."""
    meeting_id = state.meeting_id
    papers = t("Papers (%(count)s)", count=len(state.papers))
    links = collect(
        bool(state.map_url) and Button(str(t("Map")), url=state.map_url, role="link"),
        button(t("Calendar (.ics)"), "invited.ics", meeting_id, role="link"),
        bool(state.papers) and button(papers, "invited.papers", meeting_id, role="link"),
        is_long_programme(state.programme)
        and button(t("Whole programme"), "invited.programme", meeting_id, 0, role="link"),
    )
    return split_into_rows(links, 2)


def _render_letter(
    state: MeetingState, invitee: InvitedUnit, layout: Layout, t: Translator
) -> Screen:
    """Render a letter with the answer buttons. It is updated once the unit has answered."""
    key = make_reply_key(state.cluster_id, state.meeting_id, invitee.unit_id)
    label = unescape_markup(t("Reply to the invitation: %(title)s", title=state.title))
    rows = (*make_answer_rows(state, invitee, t), *make_paper_rows(state, t))
    action = (
        t("Open the meeting") if invitee.stands else t("Please answer the invitation to a meeting")
    )
    link = button(action, "invited.show", state.meeting_id, 0, invitee.unit_id, style="primary")
    return compose(
        layout, rows, letter=LetterParts(link=link, tells=() if invitee.stands else ((key, label),))
    )


def _make_open_row(t: Translator, *args: int) -> tuple[Button, ...]:
    return (button(t("Open the invitation"), "invited.show", *args),)


def unescape_markup(words: Markup) -> str:
    """Return the text with its HTML entities decoded."""
    return words.unescape()


def render_invitation(
    state: MeetingState, own: InvitedUnit, deadlines: Sequence[Entry], t: Translator
) -> Screen:
    """Render the invitation letter, with the unit's answer if a colleague has given one."""
    layout = lay_out_own_invitation(state, own, t)
    return _render_letter(state, own, replace(layout, entries=(*layout.entries, *deadlines)), t)


def render_reminder(state: MeetingState, own: InvitedUnit, t: Translator) -> Screen:
    """Render the letter that reminds a unit to answer."""
    request = (
        t("The unit answered for another time; please answer again for the present one.")
        if own.reply
        else t("The unit has not answered the invitation yet.")
    )
    layout = Layout(
        state.title,
        context=t("Reminder for %(unit)s", unit=own.name),
        body=request,
        entries=(*list_time_and_place(state, t), make_deadline_entry(state, t)),
    )
    return _render_letter(state, own, layout, t)


def render_meeting_change_letter(
    state: MeetingState,
    own: InvitedUnit,
    parts: Sequence[MeetingField],
    was: datetime | None,
    deadlines: Sequence[Entry],
    t: Translator,
) -> Screen:
    """Render the letter that tells an invited unit what has changed."""
    moved = MeetingField.STARTS in parts
    if moved:  # the end and the deadline for answers move with it
        parts = [part for part in parts if part not in (MeetingField.ENDS, MeetingField.ANSWER_BY)]
    layout = Layout(
        t("NOTICE OF CHANGE"),
        context=t("To: %(unit)s", unit=own.name),
        body=t(
            "%(cluster)s has changed the %(parts)s of <b>%(title)s</b>.",
            cluster=state.cluster_name,
            parts=t.joined([t(MEETING.get_field(part).mention) for part in parts]),
            title=state.title,
        ),
        entries=collect(
            moved and was is not None and Entry(t("Previously"), format_time_span(was, None, t)),
            *list_time_and_place(state, t),
            (moved or MeetingField.ANSWER_BY in parts) and make_deadline_entry(state, t),
            *(() if moved else list_answer_entries(own, t)),
            *deadlines,
        ),
        details=fold_programme(state, t) if MeetingField.PROGRAMME in parts else None,
        question=t("Please answer again for the new time.") if moved else "",
    )
    return _render_letter(state, own, layout, t)


def render_delegate_named(state: MeetingState, own: InvitedUnit, t: Translator) -> Screen:
    """Render the letter to the person whom a unit sends in its leader's place."""
    layout = Layout(
        t("You are to attend for your unit"),
        body=t(
            "%(unit)s sends you to <b>%(title)s</b> in its leader's place.",
            unit=own.name,
            title=state.title,
        ),
        entries=collect(
            *list_time_and_place(state, t),
            _describe_voter(own, t),
            bool(own.proof) and fact(t("Authorisation"), own.proof_name),
        ),
        details=fold_programme(state, t),
        footnote=t("At the meeting, please report your presence here when the roll is called."),
    )
    return compose(layout, (*make_paper_rows(state, t), _make_open_row(t, state.meeting_id)))


def render_proxy_letter(state: MeetingState, own: InvitedUnit, t: Translator) -> Screen:
    """Render the letter to a leader whose colleague has named the substitute."""
    layout = Layout(
        t("A substitute votes for your unit"),
        context=state.title,
        entries=(*list_time_and_place(state, t), *list_answer_entries(own, t)),
        footnote=t("If you agree, there is nothing to do."),
    )
    rows = make_rows(_make_open_row(t, state.meeting_id), make_vote_button(state, own, t))
    return compose(layout, rows)


def render_delegate_released(state: MeetingState, own: InvitedUnit, t: Translator) -> Screen:
    """Render the letter to a substitute whom the unit no longer sends."""
    layout = Layout(
        t("You need not attend any more"),
        body=t(
            "%(unit)s no longer sends you to <b>%(title)s</b>.", unit=own.name, title=state.title
        ),
        entries=(*list_time_and_place(state, t), *list_answer_entries(own, t)),
    )
    return compose(layout, (_make_open_row(t, state.meeting_id),))


def render_follow_up(
    state: MeetingState, own: InvitedUnit, deadlines: Sequence[Entry], now: datetime, t: Translator
) -> Screen:
    """Render a sent invitation again after it is answered, cancelled or overtaken by time."""
    if state.is_cancelled:
        return render_cancellation(state, own, t)
    if state.is_upcoming(now):
        return render_invitation(state, own, deadlines, t)
    layout = Layout(
        state.title,
        body=t("The time to answer this invitation has passed."),
        entries=(*list_time_and_place(state, t), *list_answer_entries(own, t)),
    )
    return compose(layout, (_make_open_row(t, state.meeting_id, state.version, own.unit_id),))


def render_new_papers(state: MeetingState, t: Translator) -> Screen:
    """Render the letter about papers that were added after the invitation."""
    layout = Layout(
        t("New papers for the meeting"),
        body=t(
            "%(cluster)s has added papers to <b>%(title)s</b>:",
            cluster=state.cluster_name,
            title=state.title,
        ),
        due=t("Begins at %(when)s", when=t.moment(state.starts_at)),
        entries=tuple(Entry(paper.name) for paper in state.papers),
    )
    return compose(layout, (*make_paper_rows(state, t), _make_open_row(t, state.meeting_id)))


def _lay_out_cancellation(state: MeetingState, t: Translator) -> Layout:
    sentence = t(
        "%(cluster)s has cancelled <b>%(title)s</b>. Reason:",
        cluster=state.cluster_name,
        title=state.title,
    )
    return Layout(
        t("NOTICE OF CANCELLATION"),
        body=join_paragraphs(sentence, quote(state.cancelled_why)),
        entries=list_time_and_place(state, t),
    )


def render_cancellation(state: MeetingState, own: InvitedUnit, t: Translator) -> Screen:
    """Render the letter that tells a unit of the cancellation."""
    layout = replace(_lay_out_cancellation(state, t), context=t("To: %(unit)s", unit=own.name))
    strike = button(t("Strike it out of the calendar (.ics)"), "invited.ics", state.meeting_id)
    return compose(layout, ((strike,),))


def render_observer_letter(state: MeetingState, t: Translator) -> Screen:
    """Render the invitation or the cancellation for the standing body's observers."""
    rows = make_rows(button(t("Open the meeting"), "meeting.show", state.meeting_id))
    if state.is_cancelled:
        return compose(_lay_out_cancellation(state, t), rows)
    layout = Layout(
        t("INVITATION"),
        body=t(
            "%(cluster)s respectfully invites the observers to attend: <b>%(title)s</b>.",
            cluster=state.cluster_name,
            title=state.title,
        ),
        entries=list_time_and_place(state, t),
        details=fold_programme(state, t),
    )
    return compose(layout, rows)
