"""Good practices: units share them, other units follow them, and the head commends some."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from handlers.documents.file_names import build_file_name
from handlers.documents.paper.letterhead import load_letterhead
from handlers.documents.paper_content import make_deferred_paper_file
from handlers.documents.stored_editions import in_cluster_language
from handlers.practices import practice_view as view
from handlers.practices.practice_form import PRACTICE, PracticeDraft
from handlers.practices.practice_paper import build_practice_paper
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers, OwnDraft
from handlers.toolkit.forms import Field
from handlers.toolkit.forms_view import add_form_faults, add_missing_notice
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import (
    Right,
    find_own_unit,
    holds_right,
    list_own_unit_ids,
    make_draft_key,
)
from models.people.queries.members import map_unit_names
from models.practices import actions as act
from models.practices.queries import (
    PracticeState,
    find_practice_by_key,
    list_cluster_practices,
    load_practice,
)
from models.practices.refusals import PracticeWithdrawn, UnitsShare
from models.shared.refusals import UnknownButton
from models.year.queries.current_review import find_closing_year


@on.show("practice.list")
def list_practices(turn: Turn, cluster_id: int, page: int = 0) -> Screen:
    """List the cluster's good practices."""
    name = access.get_seat(turn.me, cluster_id).cluster_name
    rows = list_cluster_practices(turn.session, cluster_id, turn.today)
    shares = find_own_unit(turn.me, cluster_id) is not None
    is_head = holds_right(turn.me, cluster_id, Right.RUN)
    year = act.find_practice_year(turn.session, cluster_id, turn.today) if is_head else None
    return view.render_list(cluster_id, name, rows, page, turn.t, shares=shares, scored_in=year)


@on.show("practice.paper", needs="file")
def export_commended_practices(turn: Turn, cluster_id: int, file_format: str) -> Screen:
    """Send the year's commended practices as a Word or PDF paper for the conference."""
    access.get_seat(turn.me, cluster_id)
    year = find_closing_year(turn.session, cluster_id, turn.today)
    if not list_cluster_practices(turn.session, cluster_id, turn.today, commended_in=year):
        year = turn.get_current_year(cluster_id)
    rows = list_cluster_practices(turn.session, cluster_id, turn.today, commended_in=year)
    head = load_letterhead(turn.session, cluster_id, turn.today, year=year)
    suffix = "docx" if file_format == "docx" else "pdf"
    name = build_file_name("cach-lam-hay", head.issuer, str(year), suffix)
    paper_t = in_cluster_language(turn, cluster_id).t
    file = make_deferred_paper_file(
        name, build_practice_paper(rows, year, head, paper_t), paper_t, turn.now
    )
    return list_practices(turn, cluster_id).with_files(file)


def _load_practice(turn: Turn, practice_id: int) -> PracticeState:
    return load_practice(turn.session, turn.me, practice_id, turn.today)


@on.show("practice.show")
def show_practice(turn: Turn, practice_id: int, page: int = 0) -> Screen:
    """Show a practice and the results of the units that follow it."""
    practice = _load_practice(turn, practice_id)
    my_units = list_own_unit_ids(turn.me, practice.cluster_id)
    is_head = holds_right(turn.me, practice.cluster_id, Right.RUN)
    return view.render_practice(practice, my_units, page, turn.t, runs=is_head)


@on.show("practice.file", needs="file")
def send_attachment(turn: Turn, practice_id: int) -> Screen:
    """Send the practice's picture or file, if it has one."""
    practice = _load_practice(turn, practice_id)
    screen = show_practice(turn, practice_id)
    return screen.with_files(view.make_attachment(practice)) if practice.sha256 else screen


@on.act("practice.follow", idempotent=True)
def follow_practice(turn: Turn, practice_id: int) -> Screen:
    """Record that the person's unit follows the practice."""
    act.follow_practice(turn.session, turn.me, practice_id, turn.now, wanted=True)
    notice = turn.t("📗 Recorded: the unit follows it. Later please say how it went.")
    return show_practice(turn, practice_id).with_notice(notice)


@on.act("practice.unfollow")
def unfollow_practice(turn: Turn, practice_id: int) -> Screen:
    """Record that the person's unit no longer follows the practice."""
    act.follow_practice(turn.session, turn.me, practice_id, turn.now, wanted=False)
    return show_practice(turn, practice_id).with_notice(turn.t("↩️ Taken back."))


@on.show("practice.say")
def ask_practice_result(turn: Turn, practice_id: int) -> Screen:
    """Ask a follower how the practice worked in their unit."""
    return view.ask_practice_result(_load_practice(turn, practice_id), turn.t)


@on.text("practice.said", kind=ForOthers())
def save_practice_result(turn: Turn, practice_id: int) -> Screen:
    """Save the follower's typed result."""
    act.report_results(turn.session, turn.me, practice_id, turn.text, turn.now)
    notice = turn.t("✅ Recorded: all units can read how it went.")
    return show_practice(turn, practice_id).with_notice(notice)


@on.act("practice.commend")
def set_practice_commended(turn: Turn, practice_id: int, commended: bool) -> Screen:
    """Commend the practice to all units, or take the commendation back."""
    act.commend_practice(turn.session, turn.me, practice_id, turn.now, wanted=commended)
    t = turn.t
    notice = t("⭐ Commended. All units are being told.") if commended else t("↩️ Taken back.")
    return show_practice(turn, practice_id).with_notice(notice)


@on.show("practice.leave")
def confirm_withdrawal(turn: Turn, practice_id: int) -> Screen:
    """Ask before the unit withdraws its practice."""
    return view.confirm_withdrawal(_load_practice(turn, practice_id), turn.t)


@on.act("practice.withdraw")
def withdraw_practice(turn: Turn, practice_id: int) -> Screen:
    """Withdraw the practice and return to the list."""
    cluster_id = act.withdraw_practice(turn.session, turn.me, practice_id, turn.now)
    return list_practices(turn, cluster_id).with_notice(turn.t("🗑 It has been withdrawn."))


def _load_draft(turn: Turn, cluster_id: int) -> PracticeDraft:
    """Return the person's unsent draft, or a new one."""
    access.get_seat(turn.me, cluster_id)
    if find_own_unit(turn.me, cluster_id) is None:
        raise UnitsShare
    return view.read_draft(turn.kept, cluster_id) or PracticeDraft(cluster_id, turn.draft_id)


def _show_next_step(turn: Turn, draft: PracticeDraft) -> Screen:
    """Ask for the first missing field, or preview the complete draft."""
    if field := PRACTICE.find_missing_field(draft):
        return _ask_for(turn, draft, field)
    unit_id = find_own_unit(turn.me, draft.cluster_id) or 0
    name, _ = map_unit_names(turn.session, [unit_id], turn.today)[unit_id]
    return view.render_preview(draft, name, turn.t)


def _ask_for(turn: Turn, draft: PracticeDraft, field: Field[PracticeDraft]) -> Screen:
    if turn.by_page:
        return view.render_form(draft, field.name, turn.today, turn.t)
    return view.ask_field(draft, field, turn.t)


@on.show("practice.new")
def open_draft(turn: Turn, cluster_id: int) -> Screen:
    """Start a draft, or resume the unsent one."""
    return _show_next_step(turn, _load_draft(turn, cluster_id))


@on.show("practice.ask")
def edit_field(turn: Turn, cluster_id: int, field_name: str) -> Screen:
    """Ask for one field of the draft again."""
    return _ask_for(turn, _load_draft(turn, cluster_id), PRACTICE.get_field(field_name))


@on.text("practice.typed", kind=OwnDraft())
def save_field(turn: Turn, cluster_id: int, field_name: str) -> Screen:
    """Put the typed text into one field of the draft."""
    draft = PRACTICE.apply_answer(_load_draft(turn, cluster_id), field_name, turn.text, turn.now)
    return _show_next_step(turn, draft)


@on.form("practice.filled")
def save_form(turn: Turn, cluster_id: int) -> Screen:
    """Put the page's form into the draft; show it again if a field is invalid."""
    draft, errors = PRACTICE.apply_fields(_load_draft(turn, cluster_id), turn.filled, turn.now)
    if not errors:
        return add_missing_notice(
            _show_next_step(turn, draft), PRACTICE.find_missing_field(draft), turn.t
        )
    form = view.render_form(draft, next(iter(errors)), turn.today, turn.t)
    return add_form_faults(form, turn.filled, errors, turn.t)


@on.file("practice.take")
def attach_file(turn: Turn, cluster_id: int) -> Screen:
    """Attach the uploaded picture or file to the draft."""
    upload = turn.require_upload()
    draft = replace(
        _load_draft(turn, cluster_id),
        sha256=upload.sha256,
        file_name=upload.name,
        file_kind=upload.kind,
        file_size=upload.size,
    )
    return _show_next_step(turn, draft)


@on.act("practice.tell")
def publish_practice(turn: Turn, cluster_id: int, draft_id: str) -> Screen:
    """Publish the draft to the cluster. A second press shows the published practice."""
    practice_id = find_practice_by_key(turn.session, make_draft_key(turn.me, draft_id))
    if practice_id is None:
        draft = view.read_draft(turn.kept, cluster_id)
        if draft is None or draft.draft_id != draft_id or PRACTICE.find_missing_field(draft):
            raise UnknownButton
        practice_id = act.share_practice(
            turn.session, turn.me, cluster_id, draft.to_tell(), turn.now
        )
    notice = turn.t("✅ All units of the cluster can read it now.")
    return show_practice(turn, practice_id).with_notice(notice)


@on.letter("practice", daytime=True)
def write_commendation(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce a commended practice, unless the head has taken the commendation back."""
    practice = _load_practice(turn, params["practice"])
    if practice.commended_at is None:
        return None
    return view.render_commendation(
        practice, list_own_unit_ids(turn.me, practice.cluster_id), turn.t
    )


@on.follow_up("practice")
def refresh_commendation_message(
    turn: Turn, params: Mapping[str, Any], _tells: Sequence[tuple[str, str]]
) -> Screen:
    """Rewrite the sent announcement after the commendation or the practice is withdrawn."""
    try:
        practice = _load_practice(turn, params["practice"])
    except PracticeWithdrawn:
        return view.render_withdrawal(turn.t)
    return view.render_commendation(
        practice, list_own_unit_ids(turn.me, practice.cluster_id), turn.t
    )
