"""The head prepares a meeting field by field, chooses whom to invite, and changes it later."""

from dataclasses import replace
from datetime import datetime
from functools import partial

from handlers.documents.file_names import build_file_name
from handlers.documents.paper.letterhead import load_letterhead
from handlers.documents.stored_editions import in_cluster_language
from handlers.meetings import editing_view as view
from handlers.meetings import meeting_view
from handlers.meetings.guest_invitation_paper import CODE as LETTER_CODE
from handlers.meetings.guest_invitation_paper import build_guest_invitation
from handlers.meetings.meeting import (
    list_invitees,
    list_overrun_warnings,
    load_editable_meeting,
    preview_invitation,
    show_meeting,
)
from handlers.meetings.meeting_form import MEETING
from handlers.meetings.meeting_letters_view import make_paper_files, propose_title
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.deadlines import rewrite_start
from handlers.toolkit.field_kinds import OwnDraft, OwnValue, is_moment, is_plain_value
from handlers.toolkit.forms_view import add_form_faults
from handlers.toolkit.layout import Entry
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput
from models.meetings.actions import meeting as act
from models.meetings.actions.copy_last_meeting import prepare_like
from models.meetings.queries.meeting import (
    MeetingState,
    build_meeting_state,
    find_meeting_file,
    find_planned_day,
    has_begun,
    load_meeting,
    lock_meeting_for_changes,
    suggest_repetition,
)
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.queries.past_meeting import Occasion
from models.meetings.rules import (
    MAY_BE_EMPTY,
    TIMES,
    Changes,
    MeetingField,
    add_implied_changes,
    read_start,
    suggest_start_times,
)
from models.meetings.tables import MeetingKind
from models.people import access
from models.people.access import Right
from models.people.queries.members import list_member_units
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.tables import EvidenceKind
from models.shared.refusals import UnknownButton
from models.year.queries.calendar import load_year_calendar
from models.year.rules.steps import make_moment_at_hour


@on.show("meeting.new")
def ask_meeting_kind_and_start(
    turn: Turn, cluster_id: int, kind: MeetingKind | None = None
) -> Screen:
    """Ask for the kind of meeting, and then for its start."""
    access.require_right(
        turn.me, cluster_id, Right.RUN, access.get_year_to_finish(turn.me, cluster_id)
    )
    if kind is None:
        return meeting_view.ask_meeting_kind(cluster_id, turn.t)
    year = choose_meeting_year(turn.session, cluster_id, kind, turn.now)
    act.require_chair(turn.me, cluster_id, kind, year)
    day = find_planned_day(turn.session, cluster_id, kind, year)
    offers = suggest_start_times(day, turn.now)
    planned = offers[0] if offers and day and offers[0] <= make_moment_at_hour(day) else None
    last = suggest_repetition(turn.session, cluster_id, kind, year, turn.now)
    calendar = load_year_calendar(turn.session, cluster_id, year, turn.now)
    if dated := calendar.find_dated_start(kind, turn.now):
        planned = dated
        offers = [dated]
        last = replace(last, starts_at=dated) if last else None
    return meeting_view.ask_start_time(cluster_id, kind, year, offers, planned, turn.t, last)


@on.show("meeting.past")
def ask_held_kind(turn: Turn, cluster_id: int) -> Screen:
    """Ask which kind of meeting is to be written up."""
    access.require_right(
        turn.me, cluster_id, Right.MANAGE, access.get_year_to_finish(turn.me, cluster_id)
    )
    occasions = [
        Occasion(cluster_id, kind, choose_meeting_year(turn.session, cluster_id, kind, turn.now), 0)
        for kind in MeetingKind
    ]
    return meeting_view.ask_held_kind(cluster_id, occasions, turn.t)


@on.act("meeting.like")
def copy_meeting_to_draft(turn: Turn, earlier_id: int, starts_at: datetime) -> Screen:
    """Copy an earlier meeting into a draft, and show the invitation that the units would get."""
    meeting_id = prepare_like(turn.session, turn.me, earlier_id, starts_at, turn.now)
    notice = turn.t(
        "📋 Prepared like the last one. Please check the time, the place and the programme; “Back” "
        "changes them."
    )
    return preview_invitation(turn, meeting_id).with_notice(notice)


@on.act("meeting.make", light=True)
def create_draft(turn: Turn, cluster_id: int, kind: MeetingKind, starts_at: datetime) -> Screen:
    """Create a draft with this start. A second press shows the same draft."""
    access.get_seat(turn.me, cluster_id)
    year = choose_meeting_year(turn.session, cluster_id, kind, starts_at)
    title = propose_title(kind, year, turn.t)
    meeting_id = act.create_draft(
        turn.session, turn.me, cluster_id, kind, title, starts_at, turn.now, year
    )
    return _show_draft(turn, meeting_id)


@on.text("meeting.when", kind=OwnValue(is_moment))
def save_typed_start(turn: Turn, cluster_id: int, kind: MeetingKind) -> Screen:
    """Create a draft that begins at the typed time."""
    starts_at = read_start(rewrite_start(turn.text, turn.now), turn.now)
    return create_draft(turn, cluster_id, kind, starts_at)


def _show_draft(turn: Turn, meeting_id: int) -> Screen:
    meeting = load_meeting(turn.session, turn.me, meeting_id, Right.RUN)
    state = build_meeting_state(turn.session, meeting)
    return meeting_view.render_draft(state, list_invitees(turn, meeting), turn.t)


# -- fields -----------------------------------------------------------------------------------


def _describe_changes(turn: Turn, meeting_id: int) -> UnsavedInput | None:
    if not view.read_pending_changes(meeting_id, turn.kept):
        return None
    return UnsavedInput(
        name=turn.t("your changes to the meeting"),
        parts={f"meeting:{meeting_id}": 0},
        ends_at_field=True,
    )


@on.show("meeting.more", holds=_describe_changes)
def show_change_menu(turn: Turn, meeting_id: int) -> Screen:
    """Ask which field of a called meeting to change."""
    _, state = load_editable_meeting(turn, meeting_id)
    changes = view.read_pending_changes(meeting_id, turn.kept)
    if turn.by_page:
        return view.render_form(state, MeetingField.STARTS, changes, turn.today, turn.t)
    return view.render_change_menu(state, changes, _add_implied(turn, state, changes), turn.t)


def _add_implied(turn: Turn, state: MeetingState, changes: Changes) -> Changes:
    """Return the changes together with those that follow from them."""
    return add_implied_changes(changes, state.starts_at, state.ends_at, turn.now)


@on.show("meeting.part", holds=_describe_changes)
def edit_field(turn: Turn, meeting_id: int, part: MeetingField) -> Screen:
    """Ask for one field of the meeting."""
    _, state = load_editable_meeting(turn, meeting_id)
    changes = view.read_pending_changes(meeting_id, turn.kept)
    if turn.by_page and part is not MeetingField.QUORUM:
        return view.render_form(state, part, changes, turn.today, turn.t)
    return view.ask_field(state, part, changes, turn.today, turn.t)


@on.form("meeting.filled")
def save_form(turn: Turn, meeting_id: int) -> Screen:
    """Treat the fields of the page's form as if each had been typed."""
    _, state = load_editable_meeting(turn, meeting_id)
    before = replace(state, **view.read_pending_changes(meeting_id, turn.kept))
    optional = MAY_BE_EMPTY if state.is_draft else ()
    draft, errors = MEETING.apply_fields(before, turn.filled, turn.now, optional)
    changes = {
        part: getattr(draft, part)
        for part in MeetingField
        if getattr(draft, part) != getattr(state, part)
    }
    if errors:
        form = view.render_form(state, next(iter(errors)), changes, turn.today, turn.t)
        return add_form_faults(form, turn.filled, errors, turn.t)
    if not changes:
        return show_meeting(turn, meeting_id)
    if not state.is_draft:
        return _preview_changes(turn, meeting_id, changes)
    return _save_changes(turn, state, changes)


def _is_bare_time_or_link(turn: Turn, _meeting_id: int, part: MeetingField) -> bool:
    is_worded = part in (MeetingField.PLACE, MeetingField.TITLE, MeetingField.PROGRAMME)
    return not is_worded and (is_plain_value(turn) or is_moment(turn))


@on.text("meeting.typed", kind=OwnDraft(is_bare=_is_bare_time_or_link))
def save_field(turn: Turn, meeting_id: int, part: MeetingField) -> Screen:
    """Save a typed field of a draft. For a called meeting, ask for confirmation first."""
    _, state = load_editable_meeting(turn, meeting_id)
    changes = view.read_pending_changes(meeting_id, turn.kept)
    draft = replace(state, **changes)
    changes[part] = MEETING.get_field(part).read(turn.text, draft, turn.now)
    if not state.is_draft:
        return _preview_changes(turn, meeting_id, changes)
    return _save_changes(turn, state, changes)


def _save_changes(turn: Turn, state: MeetingState, changes: Changes) -> Screen:
    act.change_meeting(turn.session, turn.me, state.meeting_id, changes, state.version, turn.now)
    return _show_draft(turn, state.meeting_id)


@on.act("meeting.blank")
def clear_field(turn: Turn, meeting_id: int, part: MeetingField) -> Screen:
    """Empty an optional field of a draft."""
    _, state = load_editable_meeting(turn, meeting_id)
    if not state.is_draft or part not in MAY_BE_EMPTY:
        raise UnknownButton
    return _save_changes(turn, state, {part: None if part in TIMES else ""})


@on.act("meeting.share")
def set_quorum(turn: Turn, meeting_id: int, share: str) -> Screen:
    """Set the quorum at once, since the units are not notified. Other changes stay unconfirmed."""
    changes = view.read_pending_changes(meeting_id, turn.kept)
    _, state = load_editable_meeting(turn, meeting_id)
    screen = _save_changes(turn, state, {MeetingField.QUORUM: share})
    if state.is_draft:
        return screen
    screen = show_change_menu(turn, meeting_id) if changes else _report_saved(turn, meeting_id)
    return screen.with_notice(turn.t("✅ Quorum: at least %(share)s.", share=share))


@on.show("meeting.sure", holds=_describe_changes)
def confirm_changes(turn: Turn, meeting_id: int) -> Screen:
    """Ask before making the changes that the screen stores."""
    return _preview_changes(turn, meeting_id, view.read_pending_changes(meeting_id, turn.kept))


def _preview_changes(turn: Turn, meeting_id: int, changes: Changes) -> Screen:
    meeting, state = load_editable_meeting(turn, meeting_id)
    if not changes:
        raise UnknownButton
    lock_meeting_for_changes(turn.session, turn.me, meeting_id, changes, turn.now)
    unit_count = len(list_invitees(turn, meeting))
    all_changes = _add_implied(turn, state, changes)
    start = changes.get(MeetingField.STARTS)
    # New deadlines move the meeting too, but would drop the other unconfirmed changes.
    warnings = (
        list_overrun_warnings(turn, meeting, start, may_replan=len(changes) == 1)
        if isinstance(start, datetime)
        else ()
    )
    if start and has_begun(meeting, turn.now):
        warnings = (*warnings, Entry(meeting_view.warn_of_lost_roll(turn.t), warns=True))
    return view.confirm_changes(state, changes, all_changes, unit_count, turn.t, warnings)


@on.act("meeting.changed")
def apply_changes(turn: Turn, meeting_id: int, version: int) -> Screen:
    """Make the changes on screen, and notify the invited units."""
    changes = view.read_pending_changes(meeting_id, turn.kept)
    _, state = load_editable_meeting(turn, meeting_id)
    if changes:
        act.change_meeting(turn.session, turn.me, meeting_id, changes, version, turn.now)
    elif state.version <= version:
        raise UnknownButton
    return _report_saved(turn, meeting_id)


def _report_saved(turn: Turn, meeting_id: int) -> Screen:
    _, state = load_editable_meeting(turn, meeting_id)
    return view.render_changes_saved(state, turn.t)


# -- papers and units -------------------------------------------------------------------------


@on.show("meeting.papers")
def list_papers(turn: Turn, meeting_id: int) -> Screen:
    """List the meeting's papers."""
    _, state = load_editable_meeting(turn, meeting_id)
    return view.render_papers(state, turn.t)


@on.file("meeting.paper", accepts={"several files"})
def add_paper(turn: Turn, meeting_id: int) -> Screen:
    """Add the uploaded file to the meeting's papers."""
    upload = turn.upload
    if upload is None:
        raise UnknownButton
    paper = NewEvidence(EvidenceKind(upload.kind), upload.sha256, upload.name, upload.size)
    is_new = act.add_paper(turn.session, turn.me, meeting_id, paper, turn.now)
    notice = (
        turn.t("✅ The paper has been received.")
        if is_new
        else turn.t("This paper is with the meeting already.")
    )
    return list_papers(turn, meeting_id).with_notice(notice)


@on.show("meeting.removing")
def ask_paper_to_remove(turn: Turn, meeting_id: int, page: PageNumber = 0) -> Screen:
    """Ask which paper to remove."""
    _, state = load_editable_meeting(turn, meeting_id)
    return view.ask_paper_to_remove(state, turn.t, page)


@on.act("meeting.remove")
def remove_paper(turn: Turn, paper_id: int) -> Screen:
    """Remove a paper from its meeting."""
    paper = find_meeting_file(turn.session, paper_id)
    if paper is None:
        raise UnknownButton
    act.remove_paper(turn.session, turn.me, paper_id, turn.now)
    meeting = load_meeting(turn.session, turn.me, paper[0])
    return view.render_papers(build_meeting_state(turn.session, meeting), turn.t)


@on.show("meeting.letter", needs="file")
def export_guest_invitation(turn: Turn, meeting_id: int) -> Screen:
    """Send the invitation for the standing body and other guests as a Word file."""
    _, state = load_editable_meeting(turn, meeting_id)
    head = load_letterhead(turn.session, state.cluster_id, turn.today, LETTER_CODE)
    name = build_file_name("giay-moi", state.cluster_name, str(state.year), "docx")
    paper_t = in_cluster_language(turn, state.cluster_id).t
    paper = File(name, partial(build_guest_invitation, state, head, paper_t))
    return view.render_papers(state, turn.t).with_files(paper)


@on.show("meeting.fetch", needs="file")
def send_papers(turn: Turn, meeting_id: int) -> Screen:
    """Send the meeting's papers to the person who prepares it."""
    _, state = load_editable_meeting(turn, meeting_id)
    return view.render_papers(state, turn.t).with_files(*make_paper_files(state.papers))


@on.show("meeting.units")
def show_invitee_picker(turn: Turn, meeting_id: int, page: PageNumber = 0) -> Screen:
    """List the cluster's units, marking those that are invited."""
    meeting, state = load_editable_meeting(turn, meeting_id)
    members = list_member_units(turn.session, meeting.cluster_id, turn.today)
    chosen = frozenset(invitee.unit_id for invitee in list_invitees(turn, meeting))
    return view.render_unit_picker(state, members, chosen, page, turn.t)


@on.act("meeting.pick", light=True)
def set_unit_invited(
    turn: Turn, meeting_id: int, unit_id: int, invited: bool, page: PageNumber
) -> Screen:
    """Add a unit to the invited ones, or remove it."""
    meeting, _ = load_editable_meeting(turn, meeting_id)
    chosen = {invitee.unit_id for invitee in list_invitees(turn, meeting)}
    chosen = chosen | {unit_id} if invited else chosen - {unit_id}
    act.set_invited_units(turn.session, turn.me, meeting_id, sorted(chosen), turn.now)
    return show_invitee_picker(turn, meeting_id, page)


@on.act("meeting.everyone")
def set_all_invited(turn: Turn, meeting_id: int, invited: bool) -> Screen:
    """Invite all units, or none."""
    meeting, _ = load_editable_meeting(turn, meeting_id)
    members = list_member_units(turn.session, meeting.cluster_id, turn.today)
    chosen = [unit.unit_id for unit in members] if invited else []
    act.set_invited_units(turn.session, turn.me, meeting_id, chosen, turn.now)
    return show_invitee_picker(turn, meeting_id)
