"""Announcements: the head drafts, sends, corrects and withdraws them; units confirm them."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from handlers.announcements import announcement_delivery_view as delivery_view
from handlers.announcements import announcement_draft_view as draft_view
from handlers.announcements import announcement_view as view
from handlers.announcements.announcement_draft_view import AnnouncementDraft
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers, OwnDraft
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from models.announcements import actions as act
from models.announcements.queries import (
    Announced,
    Confirmed,
    find_announcement_by_key,
    find_audience,
    list_addressed_units,
    list_cluster_announcements,
    load_announcement,
    load_confirmations,
    load_delivery,
)
from models.announcements.refusals import AnnouncementWithdrawn, NotAddressed
from models.people import access
from models.people.access import Right, holds_right, list_own_unit_ids
from models.people.queries.features import load_features
from models.people.queries.members import list_member_units
from models.people.tables import Cluster
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.tables import EvidenceKind
from models.shared.refusals import UnknownButton
from models.shared.text import require_reason, says_something


@on.show("announce.list")
def list_announcements(turn: Turn, cluster_id: int, page: int = 0) -> Screen:
    """List all announcements to office holders, and to others those addressed to their units."""
    name = access.get_seat(turn.me, cluster_id).cluster_name
    sees_all = holds_right(turn.me, cluster_id, Right.SEE_BOARD)
    rows = list_cluster_announcements(
        turn.session, cluster_id, list_own_unit_ids(turn.me, cluster_id), everything=sees_all
    )
    may_run = holds_right(turn.me, cluster_id, Right.RUN)
    features = load_features(turn.session, cluster_id)
    return view.render_list(
        cluster_id, name, rows, page, turn.t, may_run=may_run, sees_all=sees_all, features=features
    )


def _load_draft(turn: Turn, cluster_id: int) -> AnnouncementDraft:
    """Return the head's unsent draft, or a new one."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    return draft_view.read_draft(turn.kept, cluster_id) or AnnouncementDraft(
        cluster_id, turn.draft_id
    )


def _show_draft(turn: Turn, draft: AnnouncementDraft) -> Screen:
    """Preview the draft with its recipients; ask for its text if it is empty."""
    if draft.empty:
        return draft_view.ask_text(
            draft, access.get_seat(turn.me, draft.cluster_id).cluster_name, turn.t
        )
    chosen = None if draft.units is None else frozenset(draft.units)
    recipients = find_audience(
        turn.session, draft.cluster_id, chosen, turn.me.person_id, turn.now, turn.today
    )
    return draft_view.render_preview(draft, _as_sent(turn, draft), recipients, turn.t)


def _as_sent(turn: Turn, draft: AnnouncementDraft) -> Announced:
    """Return the announcement that the draft would become if it were sent now."""
    cluster = turn.session.get_one(Cluster, draft.cluster_id)
    return Announced(
        announcement_id=0,
        cluster_id=draft.cluster_id,
        cluster_name=cluster.name,
        cluster_kind=cluster.kind,
        said=draft.said,
        sha256=draft.sha256,
        file_name=draft.file_name,
        file_kind=draft.file_kind,
        by=turn.me.name,
        at=turn.now,
    )


@on.show("announce.new", "announce.preview")
def open_draft(turn: Turn, cluster_id: int) -> Screen:
    """Start a draft, or resume the unsent one."""
    return _show_draft(turn, _load_draft(turn, cluster_id))


@on.text("announce.typed", kind=OwnDraft("said"))
def save_announcement_text(turn: Turn, cluster_id: int) -> Screen:
    """Make the typed text the draft's text."""
    draft = _load_draft(turn, cluster_id)
    return _show_draft(turn, replace(draft, said=act.clean_announcement_text(turn.text)))


@on.file("announce.take", accepts={"caption"})
def attach_file(turn: Turn, cluster_id: int) -> Screen:
    """Attach the uploaded file to the draft; its caption, if any, becomes the text."""
    upload = turn.upload
    if upload is None:
        raise UnknownButton
    draft = _load_draft(turn, cluster_id)
    draft = replace(draft, sha256=upload.sha256, file_name=upload.name, file_kind=upload.kind)
    if says_something(upload.caption):
        draft = replace(draft, said=act.clean_announcement_text(upload.caption))
    return _show_draft(turn, draft)


@on.act("announce.nofile")
def remove_file(turn: Turn, cluster_id: int) -> Screen:
    """Remove the draft's attachment."""
    draft = _load_draft(turn, cluster_id)
    return _show_draft(turn, replace(draft, sha256="", file_name="", file_kind=""))


@on.show("announce.units")
def choose_recipients(turn: Turn, cluster_id: int, page: int = 0) -> Screen:
    """List the units, with the draft's recipients ticked."""
    return _show_recipients(turn, _load_draft(turn, cluster_id), page)


def _show_recipients(turn: Turn, draft: AnnouncementDraft, page: int) -> Screen:
    members = list_member_units(turn.session, draft.cluster_id, turn.today)
    return draft_view.render_recipients(draft, members, page, turn.t)


@on.act("announce.pick", light=True)
def set_unit_as_recipient(
    turn: Turn, cluster_id: int, unit_id: int, chosen: bool, page: int
) -> Screen:
    """Add a unit to the recipients, or remove it."""
    draft = _load_draft(turn, cluster_id)
    members = [member.unit_id for member in list_member_units(turn.session, cluster_id, turn.today)]
    wanted = set(members if draft.units is None else draft.units)
    wanted = wanted | {unit_id} if chosen else wanted - {unit_id}
    recipients = tuple(member_id for member_id in members if member_id in wanted)
    units = None if len(recipients) == len(members) else recipients
    return _show_recipients(turn, replace(draft, units=units), page)


@on.act("announce.all")
def set_all_recipients(turn: Turn, cluster_id: int, chosen: bool, page: int) -> Screen:
    """Tick all units, or none."""
    draft = replace(_load_draft(turn, cluster_id), units=None if chosen else ())
    return _show_recipients(turn, draft, page)


@on.act("announce.send")
def send_announcement(turn: Turn, cluster_id: int, draft_id: str) -> Screen:
    """Send the draft. A second press shows the announcement that was sent."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    announcement_id = find_announcement_by_key(turn.session, turn.me, draft_id)
    if announcement_id is None:
        draft = draft_view.read_draft(turn.kept, cluster_id)
        if draft is None or draft.draft_id != draft_id:
            raise UnknownButton
        announcement_id = act.send_announcement(
            turn.session, turn.me, cluster_id, _to_send(draft), turn.now
        )
    notice = turn.t("✅ The announcement has been sent.")
    return show_announcement(turn, announcement_id).with_notice(notice)


def _to_send(draft: AnnouncementDraft) -> act.NewAnnouncement:
    file = (
        NewEvidence(EvidenceKind(draft.file_kind), draft.sha256, draft.file_name)
        if draft.sha256
        else None
    )
    units = None if draft.units is None else frozenset(draft.units)
    return act.NewAnnouncement(draft.draft_id, draft.said, file, units)


@on.show("announce.show", overview=True)
def show_announcement(turn: Turn, announcement_id: int, page: int = 0) -> Screen:
    """Show the delivery status to office holders, and the text to everybody else."""
    announcement = _load_readable(turn, announcement_id)
    confirmed = _list_own_confirmations(turn, announcement)
    if not holds_right(turn.me, announcement.cluster_id, Right.SEE_BOARD):
        return view.render_announcement(announcement, confirmed, turn.me.person_id, turn.t)
    is_addressed = bool(_find_own_addressed_units(turn, announcement))
    return delivery_view.render_delivery_status(
        announcement,
        load_delivery(turn.session, announcement, turn.today),
        page,
        turn.now,
        turn.t,
        may_remind=holds_right(turn.me, announcement.cluster_id, Right.REMIND),
        mine=is_addressed
        and all(confirmation.person_id != turn.me.person_id for confirmation in confirmed),
        may_run=holds_right(turn.me, announcement.cluster_id, Right.RUN),
    )


def _load_readable(turn: Turn, announcement_id: int) -> Announced:
    """Load an announcement. Raises NotAddressed unless the person is a recipient or in office."""
    announcement = load_announcement(turn.session, turn.me, announcement_id)
    is_addressed = _find_own_addressed_units(turn, announcement)
    if not is_addressed and not holds_right(turn.me, announcement.cluster_id, Right.SEE_BOARD):
        raise NotAddressed
    return announcement


def _find_own_addressed_units(turn: Turn, announcement: Announced) -> frozenset[int]:
    return list_own_unit_ids(turn.me, announcement.cluster_id) & list_addressed_units(
        turn.session, announcement.announcement_id
    )


def _find_own_unconfirmed_units(turn: Turn, announcement: Announced) -> tuple[int, ...]:
    confirmed = load_confirmations(turn.session, announcement.announcement_id).keys()
    return tuple(sorted(_find_own_addressed_units(turn, announcement) - confirmed))


def _list_own_confirmations(turn: Turn, announcement: Announced) -> tuple[Confirmed, ...]:
    by_unit = load_confirmations(turn.session, announcement.announcement_id)
    units = list_own_unit_ids(turn.me, announcement.cluster_id)
    return tuple(
        confirmation for unit_id in sorted(units) for confirmation in by_unit.get(unit_id, ())
    )


@on.show("announce.read")
def show_full_text(turn: Turn, announcement_id: int) -> Screen:
    """Show the announcement's whole text."""
    return delivery_view.render_full_text(_load_readable(turn, announcement_id), turn.t)


@on.show("announce.file", needs="file")
def send_attachment(turn: Turn, announcement_id: int) -> Screen:
    """Send the announcement's file, if it has one."""
    announcement = _load_readable(turn, announcement_id)
    screen = show_announcement(turn, announcement_id)
    if not announcement.sha256:
        return screen
    return screen.with_files(view.make_attachment(announcement, turn.t))


@on.act("announce.seen", idempotent=True, light=True)
def confirm_receipt(turn: Turn, announcement_id: int) -> Screen:
    """Record that the person's units have received the announcement."""
    act.confirm_announcement(turn.session, turn.me, announcement_id, turn.now)
    notice = turn.t("✅ Recorded: the unit has received it.")
    return show_announcement(turn, announcement_id).with_notice(notice)


@on.act("announce.remind")
def remind_unconfirmed(turn: Turn, announcement_id: int) -> Screen:
    """Remind the units that have not confirmed."""
    count = act.remind_units(turn.session, turn.me, announcement_id, turn.now)
    notice = turn.t.n(
        "🔔 %(count)s person is being reminded.", "🔔 %(count)s people are being reminded.", count
    )
    return show_announcement(turn, announcement_id).with_notice(notice)


def _load_editable(turn: Turn, announcement_id: int) -> Announced:
    """Load an announcement for the head. Raises AnnouncementWithdrawn."""
    announcement = load_announcement(turn.session, turn.me, announcement_id)
    access.require_right(turn.me, announcement.cluster_id, Right.RUN)
    if announcement.withdrawn_at is not None:
        raise AnnouncementWithdrawn
    return announcement


def _get_pending_text(turn: Turn, announcement_id: int, step: str, key: str) -> str:
    """Return the text that was typed for this step of this announcement, or an empty string."""
    return turn.get_kept_text(key) if turn.kept.get(step) == announcement_id else ""


@on.show("announce.correct", holds=describe_kept_text("text"))
def ask_correction(turn: Turn, announcement_id: int) -> Screen:
    """Ask for the corrected text."""
    text = _get_pending_text(turn, announcement_id, "correct", "text")
    return delivery_view.ask_correction(_load_editable(turn, announcement_id), text, turn.t)


@on.text("announce.corrected", kind=ForOthers(draft="text"))
def preview_correction(turn: Turn, announcement_id: int) -> Screen:
    """Show the typed correction for confirmation."""
    return delivery_view.ask_correction(
        _load_editable(turn, announcement_id), act.clean_announcement_text(turn.text), turn.t
    )


@on.act("announce.amend")
def apply_correction(turn: Turn, announcement_id: int, confirm_again: bool) -> Screen:
    """Replace the text with the previewed one; optionally ask all units to confirm again."""
    text = _get_pending_text(turn, announcement_id, "correct", "text")
    if not text:  # a second press
        return show_announcement(turn, announcement_id)
    act.correct_announcement(
        turn.session, turn.me, announcement_id, text, turn.now, anew=confirm_again
    )
    notice = turn.t("✅ The announcement has been corrected; the messages sent are being changed.")
    return show_announcement(turn, announcement_id).with_notice(notice)


@on.show("announce.withdraw", holds=describe_kept_text("why"))
def ask_withdrawal_reason(turn: Turn, announcement_id: int) -> Screen:
    """Ask why the announcement is withdrawn."""
    reason = _get_pending_text(turn, announcement_id, "withdraw", "why")
    return delivery_view.ask_withdrawal_reason(
        _load_editable(turn, announcement_id), reason, turn.t
    )


@on.text("announce.why", kind=ForOthers(draft="why"))
def preview_withdrawal(turn: Turn, announcement_id: int) -> Screen:
    """Show the typed reason for confirmation."""
    return delivery_view.ask_withdrawal_reason(
        _load_editable(turn, announcement_id), require_reason(turn.text), turn.t
    )


@on.act("announce.withdrawn")
def withdraw_announcement(turn: Turn, announcement_id: int) -> Screen:
    """Withdraw the announcement with the previewed reason. A second press changes nothing."""
    if reason := _get_pending_text(turn, announcement_id, "withdraw", "why"):
        act.withdraw_announcement(turn.session, turn.me, announcement_id, reason, turn.now)
    return show_announcement(turn, announcement_id)


@on.letter("announcement", daytime=True)
def write_announcement(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Deliver the announcement, unless it is withdrawn or this reader has confirmed it."""
    announcement = load_announcement(turn.session, turn.me, params["announcement"])
    units = _find_own_addressed_units(turn, announcement)
    confirmed_by = {
        confirmation.person_id for confirmation in _list_own_confirmations(turn, announcement)
    }
    if not units or turn.me.person_id in confirmed_by or announcement.withdrawn_at is not None:
        return None
    return view.render_letter(announcement, tuple(sorted(units)), turn.t)


@on.letter("announcement-again", daytime=True)
def write_reminder(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Repeat the announcement while one of the reader's units has not confirmed it."""
    announcement = load_announcement(turn.session, turn.me, params["announcement"])
    unconfirmed = _find_own_unconfirmed_units(turn, announcement)
    if not unconfirmed or announcement.withdrawn_at is not None:
        return None
    return view.render_letter(announcement, unconfirmed, turn.t, again=True)


@on.follow_up("announcement", "announcement-again")
def refresh_announcement_message(
    turn: Turn, params: Mapping[str, Any], _tells: Sequence[tuple[str, str]]
) -> Screen:
    """Rewrite the sent message once one of the reader's units has confirmed it."""
    announcement = load_announcement(turn.session, turn.me, params["announcement"])
    unconfirmed = _find_own_unconfirmed_units(turn, announcement)
    return view.render_updated_letter(
        announcement, unconfirmed, _list_own_confirmations(turn, announcement), turn.t
    )
