"""An invited unit reads its invitation, answers it, and adds the meeting to its calendar.

A payload names the meeting, the version that the reader saw, and the unit: somebody who speaks for
two units of a cluster gets two invitations.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from handlers.meetings import invitation_reply_view as view
from handlers.meetings import meeting_letters_view as letters
from handlers.meetings.invitation_reply_form import ANSWER, AnswerDraft
from handlers.meetings.meeting_view import add_agenda_button
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers, OwnDraft, OwnValue, is_name
from handlers.toolkit.forms_view import add_form_faults, add_missing_notice
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.steering import require_name
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from handlers.year.review_deadlines import list_dates_for_meeting_letter
from models.meetings.actions import invitation_reply as act
from models.meetings.queries.meeting import (
    InvitedUnit,
    MeetingState,
    build_meeting_state,
    find_own_invitation,
    list_colleagues,
    list_invited_units,
    load_meeting,
)
from models.meetings.queries.rollcall import list_present_units
from models.meetings.refusals import NotInvited
from models.meetings.rules import MeetingField
from models.meetings.tables import Meeting, Reply, is_after_last_day
from models.people.access import Right, holds_right
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.tables import EvidenceKind
from models.shared.grammar.name_parsing import split_name_and_title
from models.shared.refusals import UnknownButton
from models.voting.actions.agenda import is_unit_leader
from models.voting.actions.voters import substitutes
from models.voting.queries.conferences.substitutes import add_proxy
from models.voting.queries.preparing.agenda import is_linked
from models.year.queries.calendar_host import find_calendar_host

# -- the invitation ---------------------------------------------------------------------------


def _load_invitation(
    turn: Turn, meeting_id: int, unit_id: int | None
) -> tuple[Meeting, MeetingState, InvitedUnit | None]:
    """Load the meeting, and the invitation of the person's unit if it has one."""
    meeting = load_meeting(turn.session, turn.me, meeting_id)
    invited = list_invited_units(turn.session, meeting, turn.today)
    state = build_meeting_state(turn.session, meeting)
    own = find_own_invitation(turn.me, meeting.cluster_id, invited, unit_id)
    return meeting, state, add_proxy(turn.session, meeting, own, turn.now) if own else None


@on.show("invited.show")
def show_invitation(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Show the invitation with the unit's answer, and the buttons that change it."""
    meeting, state, own = _load_invitation(turn, meeting_id, unit_id)
    has_office = holds_right(turn.me, meeting.cluster_id, Right.SEE_BOARD, meeting.year)
    present = own is not None and own.unit_id in list_present_units(
        turn.session, meeting_id, turn.now
    )
    is_leader = own is not None and is_unit_leader(turn.me, meeting.cluster_id, own.unit_id)
    screen = view.render_meeting(
        state, own, turn.now, turn.t, office=has_office, there=present, is_leader=is_leader
    )
    has_votes = is_linked(turn.session, turn.me, meeting)
    return add_agenda_button(screen, meeting_id, turn.t) if has_votes else screen


@on.show("invited.programme")
def show_programme(turn: Turn, meeting_id: int, page: int) -> Screen:
    """Show one page of the full programme."""
    _, state, _ = _load_invitation(turn, meeting_id, None)
    return view.render_programme(state, page, turn.t)


@on.show("invited.papers", needs="file")
def send_papers(turn: Turn, meeting_id: int) -> Screen:
    """Send the meeting's papers."""
    _, state, _ = _load_invitation(turn, meeting_id, None)
    return show_invitation(turn, meeting_id).with_files(*letters.make_paper_files(state.papers))


@on.show("invited.ics", needs="file")
def send_calendar_file(turn: Turn, meeting_id: int) -> Screen:
    """Send the meeting as an .ics file."""
    meeting, state, _ = _load_invitation(turn, meeting_id, None)
    file = _make_calendar_file(turn, meeting, state)
    return show_invitation(turn, meeting_id).with_files(file)


# -- answers ----------------------------------------------------------------------------------


def _load_answerable(
    turn: Turn, meeting_id: int, unit_id: int | None
) -> tuple[MeetingState, InvitedUnit]:
    """Load an invitation that can still be answered; otherwise refuse as the action would."""
    act.require_answerable(turn.session, turn.me, meeting_id, turn.now, unit_id=unit_id)
    _, state, own = _load_invitation(turn, meeting_id, unit_id)
    if own is None:
        raise NotInvited
    return state, own


@on.act("invited.comes", idempotent=True, light=True)
def accept_invitation(
    turn: Turn, meeting_id: int, version: int, unit_id: int | None = None
) -> Screen:
    """Answer that the unit attends. This also works from a letter, and may be pressed twice.

    If the unit has named a substitute, ask before replacing that person.
    """
    _, state, own = _load_invitation(turn, meeting_id, unit_id)
    if own is not None and own.sends and state.is_upcoming(turn.now):
        return view.confirm_replacing_substitute(state, own, turn.t)
    return answer_leader_attends(turn, meeting_id, version, unit_id)


@on.show("invited.replacing")
def confirm_replacing_substitute(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Ask before the leader replaces the substitute; without one, show the invitation."""
    _, state, own = _load_invitation(turn, meeting_id, unit_id)
    if own is None or not own.sends or not state.is_upcoming(turn.now):
        return show_invitation(turn, meeting_id, unit_id=unit_id)
    return view.confirm_replacing_substitute(state, own, turn.t)


@on.act("invited.instead", light=True)
def answer_leader_attends(
    turn: Turn, meeting_id: int, version: int, unit_id: int | None = None
) -> Screen:
    """Answer that the leader attends, replacing any substitute."""
    return _record_answer(turn, meeting_id, version, unit_id, act.InvitationAnswer(Reply.COMES))


def _record_answer(
    turn: Turn, meeting_id: int, version: int, unit_id: int | None, answer: act.InvitationAnswer
) -> Screen:
    """Record the answer, unless the meeting has been moved since the reader saw it."""
    meeting, state, _ = _load_invitation(turn, meeting_id, unit_id)
    if version < meeting.time_version and state.is_upcoming(turn.now):
        warning = turn.t(
            "⚠️ The meeting has been moved. Please answer again for the time shown below."
        )
        return show_invitation(turn, meeting_id, unit_id=unit_id).with_notice(warning)
    substitutes.answer_invitation(
        turn.session, turn.me, meeting_id, answer, version, turn.now, unit_id=unit_id
    )
    screen = show_invitation(turn, meeting_id, unit_id=unit_id)
    _, _, own = _load_invitation(turn, meeting_id, unit_id)
    if own is None:
        raise NotInvited
    notice = turn.t(
        "✅ Recorded: %(unit)s, %(answer)s.",
        unit=own.name,
        answer=letters.format_reply(own, turn.t),
    )
    # With a substitute the invitation offers new steps, such as her code.
    return screen.with_notice(notice).with_chat(is_redrawn=answer.reply is not Reply.SUBSTITUTE)


@on.act("invited.vote", idempotent=True, light=True)
def keep_or_give_vote(turn: Turn, meeting_id: int, unit_id: int, keeps: bool) -> Screen:
    """Let the leader keep the unit's vote, or leave it to the substitute after all."""
    substitutes.keep_or_give_vote(turn.session, turn.me, meeting_id, unit_id, turn.now, keeps=keeps)
    return show_invitation(turn, meeting_id, unit_id=unit_id)


def _read_draft(turn: Turn, meeting_id: int) -> AnswerDraft:
    """Read the unsent answer from the screen. Raises UnknownButton if it stores anything else."""
    values = dict(turn.kept)
    if values.pop("meeting", None) != meeting_id or not values.keys() & {"name", "why"}:
        raise UnknownButton
    return AnswerDraft(**values)


@on.show("invited.substitute")
def ask_substitute(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Ask who attends in the leader's place; what was typed and not yet sent is kept."""
    is_begun = turn.kept.get("meeting") == meeting_id and "name" in turn.kept
    typed = _read_draft(turn, meeting_id) if is_begun else AnswerDraft()
    draft = AnswerDraft(typed.name, typed.title)
    state, own = _load_answerable(turn, meeting_id, unit_id)
    meeting = load_meeting(turn.session, turn.me, meeting_id)
    people = list_colleagues(turn.session, turn.me, meeting, own.unit_id, turn.today)
    if turn.by_page:
        return view.render_substitute_form(state, own, draft, turn.today, turn.t, people)
    return view.ask_field(state, own, "name", draft, turn.t, people)


@on.form("invited.filled")
def read_substitute_form(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Read the substitute's name and title from the page's form, and ask for confirmation."""
    texts = dict(turn.filled)
    if not texts.get("title"):  # it may follow the name, after a comma
        texts["name"], _, texts["title"] = map(str.strip, texts.get("name", "").partition(","))
    draft, errors = ANSWER.apply_fields(AnswerDraft(), texts, turn.now)
    if errors or not draft.name:
        missing = None if draft.name else ANSWER.get_field("name")
        form = ask_substitute(turn, meeting_id, unit_id=unit_id)
        return add_missing_notice(add_form_faults(form, texts, errors, turn.t), missing, turn.t)
    state, own = _load_answerable(turn, meeting_id, unit_id)
    return view.confirm_invitation_answer(state, own, draft, turn.t)


@on.show("invited.colleague")
def pick_colleague_as_substitute(
    turn: Turn, meeting_id: int, _version: int, unit_id: int, person_id: int
) -> Screen:
    """Take one of the unit's people as the substitute, and ask for confirmation."""
    state, own = _load_answerable(turn, meeting_id, unit_id)
    meeting = load_meeting(turn.session, turn.me, meeting_id)
    for person in list_colleagues(turn.session, turn.me, meeting, own.unit_id, turn.today):
        if person.person_id == person_id:
            return view.confirm_invitation_answer(
                state, own, AnswerDraft(person.name, person.title), turn.t
            )
    raise UnknownButton


@on.text("invited.named", kind=OwnDraft())
def read_substitute_name(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Read the typed name, and ask for the title unless it follows (“Lê An, Phó Giám đốc”)."""
    name, title = split_name_and_title(turn.text)
    draft = ANSWER.apply_answer(AnswerDraft(), "name", name, turn.now)
    state, own = _load_answerable(turn, meeting_id, unit_id)
    if not title:
        return view.ask_field(state, own, "title", draft, turn.t)
    return view.confirm_invitation_answer(
        state, own, ANSWER.apply_answer(draft, "title", title, turn.now), turn.t
    )


@on.show("invited.naming")
def ask_substitute_title(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Ask for the substitute's title again."""
    state, own = _load_answerable(turn, meeting_id, unit_id)
    return view.ask_field(state, own, "title", _read_draft(turn, meeting_id), turn.t)


@on.text("invited.titled", kind=OwnDraft())
def read_substitute_title(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Read the substitute's typed title, and ask for confirmation."""
    draft = ANSWER.apply_answer(_read_draft(turn, meeting_id), "title", turn.text, turn.now)
    state, own = _load_answerable(turn, meeting_id, unit_id)
    return view.confirm_invitation_answer(state, own, draft, turn.t)


@on.show("invited.rename")
def ask_correct_name(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Ask how the substitute's name is really written."""
    return view.ask_correct_name(*_load_answerable(turn, meeting_id, unit_id), turn.t)


@on.text("invited.renamed", kind=OwnValue(is_name))
def save_correct_name(turn: Turn, meeting_id: int, unit_id: int) -> Screen:
    """Correct the substitute's name; where that is not possible, propose it as a new answer."""
    session = turn.session
    now = turn.now
    name = require_name(turn.text)
    if substitutes.correct_delegate_name(session, turn.me, meeting_id, unit_id, name, now):
        return show_invitation(turn, meeting_id, unit_id=unit_id)
    return read_substitute_name(turn, meeting_id, unit_id=unit_id)


@on.show("invited.excuse")
def ask_excuse(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Ask why nobody of the unit can attend."""
    state, own = _load_answerable(turn, meeting_id, unit_id)
    return view.ask_field(state, own, "why", AnswerDraft(), turn.t)


@on.text("invited.excused", kind=ForOthers())
def preview_absence_excuse(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Read the typed excuse, and ask for confirmation."""
    draft = ANSWER.apply_answer(AnswerDraft(), "why", turn.text, turn.now)
    state, own = _load_answerable(turn, meeting_id, unit_id)
    return view.confirm_invitation_answer(state, own, draft, turn.t)


@on.show("invited.sure", holds=describe_kept_text("name", "why"))
def confirm_invitation_answer(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Ask before sending the answer that the screen stores."""
    state, own = _load_answerable(turn, meeting_id, unit_id)
    return view.confirm_invitation_answer(state, own, _read_draft(turn, meeting_id), turn.t)


@on.act("invited.send")
def send_invitation_answer(
    turn: Turn, meeting_id: int, version: int, unit_id: int | None = None
) -> Screen:
    """Send the answer on screen."""
    if turn.kept.get("meeting") != meeting_id:  # a second press: the first has sent it
        return show_invitation(turn, meeting_id, unit_id=unit_id)
    draft = _read_draft(turn, meeting_id)
    if draft.why:
        answer = act.InvitationAnswer(Reply.EXCUSED, why=draft.why)
    else:
        proof = (
            NewEvidence(EvidenceKind(draft.kind), draft.sha256, draft.file) if draft.file else None
        )
        answer = act.InvitationAnswer(Reply.SUBSTITUTE, draft.name, draft.title, proof=proof)
    return _record_answer(turn, meeting_id, version, unit_id, answer)


@on.file("invited.proof")
def attach_authorisation(
    turn: Turn, meeting_id: int, _version: int = 0, unit_id: int | None = None
) -> Screen:
    """Attach the uploaded authorisation to the unsent answer, or else to the one already given."""
    upload = turn.upload
    if upload is None:
        raise UnknownButton
    if turn.kept.get("meeting") == meeting_id and "name" in turn.kept:
        draft = _read_draft(turn, meeting_id)
        draft = replace(draft, file=upload.name, sha256=upload.sha256, kind=upload.kind)
        state, own = _load_answerable(turn, meeting_id, unit_id)
        return view.confirm_invitation_answer(state, own, draft, turn.t)
    proof = NewEvidence(EvidenceKind(upload.kind), upload.sha256, upload.name, upload.size)
    act.attach_authorisation(turn.session, turn.me, meeting_id, proof, turn.now, unit_id=unit_id)
    notice = turn.t("✅ The authorisation has been received.")
    return show_invitation(turn, meeting_id, unit_id=unit_id).with_notice(notice)


# -- letters ----------------------------------------------------------------------------------


def _find_upcoming_invitation(
    turn: Turn, params: Mapping[str, Any], *, cancelled: bool = False
) -> tuple[MeetingState, InvitedUnit] | None:
    """Find a letter's invitation if the meeting is still news and is, or is not, `cancelled`."""
    meeting = load_meeting(turn.session, turn.me, int(params["meeting"]))
    state = build_meeting_state(turn.session, meeting)
    if state.is_cancelled is not cancelled or not state.is_news(turn.now):
        return None
    return _find_invitation(turn, meeting, params)


def _find_invitation(
    turn: Turn, meeting: Meeting, params: Mapping[str, Any]
) -> tuple[MeetingState, InvitedUnit] | None:
    invited = list_invited_units(turn.session, meeting, turn.today)
    own = find_own_invitation(turn.me, meeting.cluster_id, invited, int(params["unit"]))
    if own is None:
        return None
    return build_meeting_state(turn.session, meeting), add_proxy(
        turn.session, meeting, own, turn.now
    )


@on.letter("invitation", daytime=True)
@on.letter("invitation-soon")
def write_invitation_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Invite the unit, if the meeting still lies ahead."""
    invitation = _find_upcoming_invitation(turn, params)
    if invitation is None:
        return None
    state, own = invitation
    meeting = turn.session.get_one(Meeting, state.meeting_id)
    is_author = meeting.made_by == turn.me.person_id
    deadlines = list_dates_for_meeting_letter(turn, meeting, params)
    letter = letters.render_invitation(state, own, deadlines, turn.t)
    if is_author and own.stands:  # her copy asks for no answer
        return replace(letter, rows=letters.make_paper_rows(state, turn.t)).with_letter(silent=True)
    return letter


@on.letter("invitation-reminder", daytime=True)
def write_reminder_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Remind the unit to answer, unless it has done so meanwhile."""
    invitation = _find_upcoming_invitation(turn, params)
    if invitation is None:
        return None
    state, own = invitation
    return None if own.stands else letters.render_reminder(state, own, turn.t)


@on.letter("meeting-changed", daytime=True)
@on.letter("meeting-changed-soon")
def write_change_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the unit what has changed about the meeting."""
    invitation = _find_upcoming_invitation(turn, params)
    if invitation is None:
        return None
    former_start = datetime.fromisoformat(params["was"]) if params["was"] else None
    parts = [MeetingField(name) for name in params["changed"]]
    meeting = turn.session.get_one(Meeting, params["meeting"])
    deadlines = list_dates_for_meeting_letter(turn, meeting, params)
    return letters.render_meeting_change_letter(*invitation, parts, former_start, deadlines, turn.t)


@on.letter("meeting-papers", daytime=True)
def write_papers_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce added papers, unless all have been removed again."""
    invitation = _find_upcoming_invitation(turn, params)
    if invitation is None:
        return None
    state, _ = invitation
    return letters.render_new_papers(state, turn.t) if state.papers else None


@on.letter("meeting-cancelled", daytime=True)
@on.letter("meeting-cancelled-soon")
def write_cancellation_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the unit that the meeting is cancelled."""
    invitation = _find_upcoming_invitation(turn, params, cancelled=True)
    return letters.render_cancellation(*invitation, turn.t) if invitation else None


@on.letter("meeting-observed", daytime=True)
@on.letter("meeting-observed-soon")
def write_observer_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Invite an observer to the meeting as it is now, or say that it is cancelled."""
    state = build_meeting_state(
        turn.session, load_meeting(turn.session, turn.me, int(params["meeting"]))
    )
    return letters.render_observer_letter(state, turn.t) if state.is_news(turn.now) else None


def _find_delegation(
    turn: Turn, params: Mapping[str, Any], *, sent: bool
) -> tuple[MeetingState, InvitedUnit] | None:
    """Find a letter's invitation if the named person still is, or is not, `sent` by the unit."""
    invitation = _find_upcoming_invitation(turn, params)
    if invitation is None or (invitation[1].delegate == params["name"]) is not sent:
        return None
    return invitation


@on.letter("delegate-named", daytime=True)
def write_delegate_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a person that their unit sends them in its leader's place."""
    invitation = _find_delegation(turn, params, sent=True)
    return letters.render_delegate_named(*invitation, turn.t) if invitation else None


@on.letter("delegate-votes", calls=True)
def write_proxy_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a leader that the substitute whom a colleague has named casts the unit's votes."""
    meeting = load_meeting(turn.session, turn.me, int(params["meeting"]))
    if meeting.closed_at or meeting.cancelled_at or is_after_last_day(meeting, turn.now):
        return None
    invitation = _find_invitation(turn, meeting, params)
    if invitation is None or invitation[1].proxy_id is None:
        return None
    return letters.render_proxy_letter(*invitation, turn.t)


@on.letter("delegate-released", daytime=True)
def write_release_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell a substitute that their unit no longer sends them."""
    invitation = _find_delegation(turn, params, sent=False)
    return letters.render_delegate_released(*invitation, turn.t) if invitation else None


@on.follow_up(
    "invitation",
    "invitation-soon",
    "invitation-reminder",
    "meeting-changed",
    "meeting-changed-soon",
)
def update_invitation_letter(
    turn: Turn, params: Mapping[str, Any], tells: Sequence[tuple[str, str]]
) -> Screen:
    """Rewrite a letter that asked for an answer, once none is needed any more."""
    del tells  # the invitation shows its own state
    meeting = load_meeting(turn.session, turn.me, int(params["meeting"]))
    invitation = _find_invitation(turn, meeting, params)
    if invitation is None:
        raise NotInvited
    deadlines = list_dates_for_meeting_letter(turn, meeting, params)
    return letters.render_follow_up(*invitation, deadlines, turn.now, turn.t)


def make_public_calendar_file(turn: Turn, meeting_id: int) -> File | None:
    """Make a coming meeting's .ics file for a mail: with cluster, kind, time and venue only."""
    meeting = turn.session.get_one(Meeting, meeting_id)
    if meeting.starts_at <= turn.now:
        return None
    state = build_meeting_state(turn.session, meeting)
    title = f"{letters.format_meeting_kind(meeting.kind, turn.t).unescape()} · {state.cluster_name}"
    return _make_calendar_file(turn, meeting, replace(state, title=title, programme="", map_url=""))


def _make_calendar_file(turn: Turn, meeting: Meeting, state: MeetingState) -> File:
    stamped_at = meeting.cancelled_at or meeting.called_at or meeting.made_at
    host = find_calendar_host(turn.session, turn.installation.bot_name, meeting.called_at)
    return view.make_calendar_file(state, host, stamped_at, turn.t)
