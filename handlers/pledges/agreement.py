"""The year's agreement: the head writes and sends it, and the units read and sign it."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from markupsafe import Markup

from handlers.consultation.docx_import_view import prepend_import_summary
from handlers.documents.paper.letterhead import load_letterhead
from handlers.documents.stored_editions import load_edition
from handlers.pledges import agreement_draft_view as draft_view
from handlers.pledges import agreement_view as view
from handlers.pledges.agreement_draft_view import AgreementDraft
from handlers.pledges.agreement_files import (
    find_place,
    render_agreement_file,
    store_signed_agreement_edition,
)
from handlers.pledges.agreement_text import parse_agreement_file
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.deadlines import parse_deadline
from handlers.toolkit.field_kinds import ForOthers, OwnDraft
from handlers.toolkit.screen import NO_WORDS, File, Screen, button
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import describe_kept_text
from models.consultation.queries import find_open_consultation
from models.consultation.refusals import WordNeeded
from models.consultation.rules.consultation import ConsultedKind
from models.dossier.actions.paper_details import set_missing_place
from models.dossier.rules.paper_details import PaperDetail, read_detail
from models.people import access
from models.people.access import Right, holds_right, list_own_unit_ids
from models.people.queries.members import list_member_units
from models.pledges.actions import agreement as act
from models.pledges.queries.agreement import (
    AgreementState,
    UnitWord,
    find_agreement_by_key,
    find_current_agreement_id,
    get_signing_year,
    load_agreement,
    load_first_draft,
    may_lead_signing,
    require_signing_leader,
)
from models.pledges.queries.ceremony import list_joint_signers
from models.pledges.refusals import TooManyContents
from models.pledges.rules.agreement import (
    CONTENTS_AT_MOST,
    AgreementItem,
    read_contents,
    read_points,
)
from models.shared.dates import compute_day_end, find_working_day_from
from models.shared.refusals import DateInPast, UnknownButton
from models.shared.text import clean_lines, require_reason
from models.year.queries.calendar import load_year_calendar
from models.year.queries.current_review import find_year_to_plan
from models.year.rules.steps import YearStep

USUAL_DAYS = 10
OFFERED_DAYS = (5, 10, 20)


def _load_agreement(turn: Turn, agreement_id: int) -> AgreementState:
    return load_agreement(turn.session, turn.me, agreement_id, turn.today)


@on.show("agreement.year", has_papers=True)
def open_year_agreement(turn: Turn, cluster_id: int, year: int | None = None) -> Screen:
    """Show a year's agreement, or that there is none; by default the year that is being signed."""
    name = access.get_seat(turn.me, cluster_id).cluster_name
    year = find_year_to_plan(turn.session, cluster_id, turn.today) if year is None else year
    if agreement_id := find_current_agreement_id(turn.session, cluster_id, year):
        return show_agreement(turn, agreement_id)
    is_head = may_lead_signing(turn.me, cluster_id, year)
    previous_id = find_current_agreement_id(turn.session, cluster_id, year - 1)
    return view.render_no_agreement(cluster_id, name, year, previous_id, turn.t, runs=is_head)


@on.show("agreement.show", has_papers=True)
def show_agreement(turn: Turn, agreement_id: int, page: PageNumber = 0) -> Screen:
    """Show the agreement's text, and how many units have signed it."""
    agreement = _load_agreement(turn, agreement_id)
    return view.render_agreement(
        agreement,
        _list_own_units(turn, agreement),
        page,
        turn.now,
        turn.t,
        signs=_may_sign(turn, agreement),
        room=_measure_room(turn),
        runs=holds_right(turn.me, agreement.cluster_id, Right.RUN),
    )


def _measure_room(turn: Turn) -> int | None:
    """Return how many characters of contents one screen holds; the page has no limit."""
    if turn.by_page:
        return None
    return view.ZALO_ROOM if turn.by_zalo else view.ROOM


def _list_own_units(turn: Turn, agreement: AgreementState) -> list[UnitWord]:
    my_units = list_own_unit_ids(turn.me, agreement.cluster_id)
    return [unit for unit in agreement.units if unit.unit_id in my_units]


def _may_sign(turn: Turn, agreement: AgreementState) -> bool:
    seats = (seat for seat in turn.me.seats if seat.cluster_id == agreement.cluster_id)
    return any(seat.role in act.SIGNERS for seat in seats)


@on.show("agreement.units", has_papers=True)
def list_signatures(turn: Turn, agreement_id: int, page: PageNumber = 0) -> Screen:
    """List which units have signed, declined or not answered."""
    agreement = _load_agreement(turn, agreement_id)
    is_head = may_lead_signing(turn.me, agreement.cluster_id, agreement.year)
    joint = list_joint_signers(turn.session, agreement, turn.today)
    return view.render_signatures(agreement, joint, page, turn.t, runs=is_head)


@on.show("agreement.paper", needs="file")
def export_agreement(turn: Turn, agreement_id: int, file_format: str, number: int = 0) -> Screen:
    """Send the edition with that number, else the last one, else the draft."""
    screen = show_agreement(turn, agreement_id)
    suffix = "docx" if file_format == "docx" else "pdf"
    editions = store_signed_agreement_edition(turn, agreement_id)
    if not 0 <= number <= len(editions):
        raise UnknownButton
    if not editions:
        return screen.with_files(
            render_agreement_file(turn, _load_agreement(turn, agreement_id), suffix)
        )
    edition = editions[number - 1]
    if before := edition.number - 1:
        label = turn.t("Earlier edition (%(number)s)", number=before)
        earlier = button(label, "agreement.paper", agreement_id, suffix, before, role="link")
        screen = replace(screen, rows=(*screen.rows[:-1], (earlier,), screen.rows[-1]))
    return screen.with_files(*load_edition(turn, edition, suffix))


# -- signing ----------------------------------------------------------------------------------


@on.show("agreement.signing")
def confirm_signing(turn: Turn, agreement_id: int, unit_id: int) -> Screen:
    """Ask before signing for a unit; show the agreement if the person cannot sign it now."""
    agreement = _load_agreement(turn, agreement_id)
    unit = agreement.get_unit(unit_id)
    if unit.signed or agreement.replaced or not _may_sign(turn, agreement):
        return show_agreement(turn, agreement_id)
    return view.confirm_signing(agreement, unit, turn.t)


@on.act("agreement.sign", returns_to="chair")
def sign_agreement(turn: Turn, agreement_id: int, unit_id: int, text_hash: str) -> Screen:
    """Sign the text that was on screen; if another has replaced it, show that one instead."""
    agreement = _load_agreement(turn, agreement_id)
    if agreement.replaced and (
        new_id := find_current_agreement_id(turn.session, agreement.cluster_id, agreement.year)
    ):
        notice = turn.t("The text has been changed. Please read it below, then sign.")
        return show_agreement(turn, new_id).with_notice(notice)
    act.sign_or_decline(
        turn.session, turn.me, agreement_id, unit_id, text_hash, turn.now, signed=True
    )
    store_signed_agreement_edition(turn, agreement_id)
    notice = turn.t("✅ The unit has signed the agreement.")
    return show_agreement(turn, agreement_id).with_notice(notice)


@on.show("agreement.say")
def ask_reservation_or_refusal(turn: Turn, agreement_id: int, unit_id: int, signed: bool) -> Screen:
    """Ask for a reservation if the unit signs, otherwise for its reason not to sign."""
    agreement = _load_agreement(turn, agreement_id)
    return view.ask_reservation_or_refusal(
        agreement, agreement.get_unit(unit_id), turn.t, signed=signed
    )


@on.text("agreement.said", kind=ForOthers())
def preview_reservation_or_refusal(
    turn: Turn, agreement_id: int, unit_id: int, signed: bool
) -> Screen:
    """Show the typed reservation or reason for confirmation."""
    agreement = _load_agreement(turn, agreement_id)
    remark = clean_lines(turn.text) if signed else require_reason(turn.text)
    return view.confirm_reservation_or_refusal(
        agreement, agreement.get_unit(unit_id), remark, turn.t, signed=signed
    )


@on.show("agreement.spoken", holds=describe_kept_text("agreement-word"))
def redraw_reservation_or_refusal(
    turn: Turn, agreement_id: int, unit_id: int, signed: bool
) -> Screen:
    """Show the unconfirmed reservation or reason again, or ask for one."""
    remark = turn.get_kept_text("agreement-word")
    if not remark:
        return ask_reservation_or_refusal(turn, agreement_id, unit_id, signed)
    agreement = _load_agreement(turn, agreement_id)
    return view.confirm_reservation_or_refusal(
        agreement, agreement.get_unit(unit_id), remark, turn.t, signed=signed
    )


@on.act("agreement.speak")
def sign_or_decline_agreement(
    turn: Turn, agreement_id: int, unit_id: int, signed: bool, text_hash: str
) -> Screen:
    """Sign with the previewed reservation, or decline with the previewed reason."""
    remark = turn.get_kept_text("agreement-word")
    if not remark:  # a second press
        return show_agreement(turn, agreement_id)
    if _load_agreement(turn, agreement_id).replaced:
        return redraw_reservation_or_refusal(turn, agreement_id, unit_id, signed)
    act.sign_or_decline(
        turn.session,
        turn.me,
        agreement_id,
        unit_id,
        text_hash,
        turn.now,
        signed=signed,
        text=remark,
    )
    store_signed_agreement_edition(turn, agreement_id)
    notice = (
        turn.t("✅ The unit has signed the agreement.")
        if signed
        else turn.t("The head and the units can read why the unit does not sign.")
    )
    return show_agreement(turn, agreement_id).with_notice(notice)


@on.show("agreement.unit")
def ask_signed_page(turn: Turn, agreement_id: int, unit_id: int) -> Screen:
    """Ask the head for a page signed by hand; unit 0 stands for all that sign one page."""
    agreement = _load_agreement(turn, agreement_id)
    require_signing_leader(turn.me, agreement.cluster_id, agreement.year)
    joint = list_joint_signers(turn.session, agreement, turn.today)
    if not (unit_id or joint):
        return list_signatures(turn, agreement_id)
    return view.ask_signed_page(agreement, unit_id, joint, turn.t)


@on.file("agreement.page", returns_to="chair")
def save_signed_page(turn: Turn, agreement_id: int, unit_id: int) -> Screen:
    """Record the uploaded page as a signature on paper."""
    upload = turn.require_upload()
    act.record_paper_signature(
        turn.session, turn.me, agreement_id, unit_id, upload.sha256, upload.name, turn.now
    )
    store_signed_agreement_edition(turn, agreement_id)
    notice = turn.t("✅ The signature on paper has been noted.")
    return list_signatures(turn, agreement_id).with_notice(notice)


@on.show("agreement.signed", needs="file")
def send_signed_page(turn: Turn, agreement_id: int, unit_id: int) -> Screen:
    """Send the page that a unit has signed by hand; without one, list the signatures."""
    agreement = _load_agreement(turn, agreement_id)
    unit = agreement.get_unit(unit_id)
    is_head = may_lead_signing(turn.me, agreement.cluster_id, agreement.year)
    if not unit.sha256:
        return list_signatures(turn, agreement_id)
    screen = view.render_signed_page(agreement, unit, turn.t, runs=is_head)
    return screen.with_files(File(unit.file_name, stored=unit.sha256))


@on.act("agreement.forget")
def remove_paper_signature(turn: Turn, agreement_id: int, unit_id: int) -> Screen:
    """Remove a signature on paper that was recorded by mistake."""
    act.delete_paper_signatures(turn.session, turn.me, agreement_id, [unit_id], turn.now)
    store_signed_agreement_edition(turn, agreement_id)
    notice = turn.t("↩️ Taken back. The unit is asked to sign again.")
    return list_signatures(turn, agreement_id).with_notice(notice)


# -- a new text -------------------------------------------------------------------------------


def _load_draft(turn: Turn, cluster_id: int, year: int) -> AgreementDraft:
    """Return the head's unsent draft, or a new one with the present or last year's text."""
    require_signing_leader(turn.me, cluster_id, year)
    draft = draft_view.read_draft(turn.kept, cluster_id, year)
    if draft is None:
        contents = load_first_draft(turn.session, cluster_id, year)
        draft = AgreementDraft(cluster_id, year, turn.draft_id, contents)
    if draft.sign_by is None or draft.sign_by <= turn.now:  # a draft may lie unsent for days
        return replace(draft, sign_by=suggest_deadline(turn, cluster_id, year))
    return draft


def suggest_deadline(turn: Turn, cluster_id: int, year: int) -> datetime:
    """Return the calendar's day for signing, or a later one if that has passed or is too near."""
    soon = compute_day_end(find_working_day_from(turn.today + timedelta(days=USUAL_DAYS)))
    planned = (
        load_year_calendar(turn.session, cluster_id, year, turn.now).get_state(YearStep.SIGNING).at
    )
    return max(planned, soon)


@on.show("agreement.new")
def open_draft(turn: Turn, cluster_id: int, year: int, page: PageNumber = 0) -> Screen:
    """Start a draft, or resume the unsent one."""
    return _render_draft(turn, _load_draft(turn, cluster_id, year), page)


def _render_draft(turn: Turn, draft: AgreementDraft, page: int = 0) -> Screen:
    name = access.get_seat(turn.me, draft.cluster_id).cluster_name
    is_asking = not draft.contents or _is_untouched_suggestion(turn, draft)
    room = _measure_room(turn)
    return draft_view.render_draft(draft, name, page, turn.now, turn.t, room, is_asking=is_asking)


@on.show("agreement.more")
def ask_further_contents(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Ask for contents to add to the draft."""
    return draft_view.ask_further_contents(_load_draft(turn, cluster_id, year), turn.t)


def _show_content(turn: Turn, draft: AgreementDraft, number: int) -> Screen:
    """Show the page of the draft that holds the content with this number."""
    per_page = view.count_clauses_per_page(draft.contents, _measure_room(turn))
    return _render_draft(turn, draft, (number - 1) // per_page)


@on.text("agreement.typed", kind=OwnDraft(is_content=True))
def add_typed_contents(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Add the typed contents to the draft; a list of them replaces an untouched suggestion."""
    draft = _load_draft(turn, cluster_id, year)
    typed = read_contents(turn.text)
    if len(typed) > 1 and _is_untouched_suggestion(turn, draft):
        screen = _render_draft(turn, _set_contents(draft, typed))
        return draft_view.announce_replacement(screen, draft, turn.t)
    contents = _join_contents(draft.contents, typed)
    return _show_content(turn, _set_contents(draft, contents), len(draft.contents) + 1)


@on.act("agreement.keep", light=True, typable=True)
def restore_suggestion(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Put the suggested contents back before a list that was only meant to add to them."""
    draft = _load_draft(turn, cluster_id, year)
    contents = _join_contents(load_first_draft(turn.session, cluster_id, year), draft.contents)
    return _render_draft(turn, _set_contents(draft, contents))


def _is_untouched_suggestion(turn: Turn, draft: AgreementDraft) -> bool:
    suggested = load_first_draft(turn.session, draft.cluster_id, draft.year)
    return bool(suggested) and draft.contents == suggested


def _join_contents(
    first: Sequence[AgreementItem], more: Sequence[AgreementItem]
) -> tuple[AgreementItem, ...]:
    """Append the contents that are not there yet."""
    return (*first, *(content for content in more if content not in first))


@on.file("agreement.word")
def import_word_contents(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Take contents from a Word file: in place of the suggested text, or after what was typed."""
    draft = _load_draft(turn, cluster_id, year)
    upload = turn.upload
    if upload is None or upload.kind != "docx":
        raise WordNeeded
    text = turn.parse(parse_agreement_file, upload.content)
    imported = read_points("\n".join(text.lines)) if text.lines else ()
    own = () if imported and _is_untouched_suggestion(turn, draft) else draft.contents
    screen = _render_draft(turn, _set_contents(draft, _join_contents(own, imported)))
    return prepend_import_summary(screen, text, len(imported), turn.t)


@on.show("agreement.pick")
def ask_clause_to_edit(turn: Turn, cluster_id: int, year: int, page: PageNumber = 0) -> Screen:
    """Ask which content of a long draft to edit."""
    return draft_view.ask_clause_to_edit(_load_draft(turn, cluster_id, year), page, turn.t)


@on.show("agreement.content")
def edit_agreement_clause(turn: Turn, cluster_id: int, year: int, number: int) -> Screen:
    """Ask for the new wording of one content."""
    draft = _load_draft(turn, cluster_id, year)
    _check_number(draft, number)
    return draft_view.ask_clause_wording(draft, number, turn.t)


def _check_number(draft: AgreementDraft, number: int) -> None:
    if not 1 <= number <= len(draft.contents):
        raise UnknownButton


@on.text("agreement.changed", kind=OwnDraft(is_content=True))
def save_agreement_clause(turn: Turn, cluster_id: int, year: int, number: int) -> Screen:
    """Replace one content with those that were typed, one a line."""
    draft = _load_draft(turn, cluster_id, year)
    _check_number(draft, number)
    return _replace_content(turn, draft, number, read_points(turn.text))


@on.act("agreement.drop")
def remove_agreement_clause(turn: Turn, cluster_id: int, year: int, number: int) -> Screen:
    """Remove one content from the draft."""
    draft = _load_draft(turn, cluster_id, year)
    _check_number(draft, number)
    return _replace_content(turn, draft, number, ())


def _replace_content(
    turn: Turn, draft: AgreementDraft, number: int, replacements: Sequence[AgreementItem]
) -> Screen:
    contents = (*draft.contents[: number - 1], *replacements, *draft.contents[number:])
    return _show_content(turn, _set_contents(draft, contents), number)


def _set_contents(draft: AgreementDraft, contents: tuple[AgreementItem, ...]) -> AgreementDraft:
    """Return the draft with these contents. One that is too long already may get shorter."""
    if len(contents) > max(CONTENTS_AT_MOST, len(draft.contents)):
        raise TooManyContents(CONTENTS_AT_MOST)
    return replace(draft, contents=contents)


@on.show("agreement.date")
def ask_deadline(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Ask for the deadline for signing."""
    offers = [
        compute_day_end(find_working_day_from(turn.today + timedelta(days=days)))
        for days in OFFERED_DAYS
    ]
    return draft_view.ask_signing_deadline(_load_draft(turn, cluster_id, year), offers, turn.t)


@on.act("agreement.day")
@on.text("agreement.dated", kind=OwnDraft())
def save_deadline(turn: Turn, cluster_id: int, year: int, suggestion: str = "") -> Screen:
    """Make a pressed suggestion, or else the typed day, the draft's deadline for signing."""
    moment = parse_deadline(suggestion or turn.text, turn.written)
    if moment <= turn.now:
        raise DateInPast(moment)
    return _render_draft(turn, replace(_load_draft(turn, cluster_id, year), sign_by=moment))


@on.show("agreement.place")
def ask_missing_place(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Ask for the place name if the paper would have none; otherwise go on to sending."""
    draft = _load_draft(turn, cluster_id, year)
    if find_place(load_letterhead(turn.session, cluster_id, turn.today)):
        return _confirm_draft(turn, replace(draft, place=""))
    return draft_view.ask_place(draft, turn.t)


def _doubt_place(turn: Turn) -> Markup:
    """Ask whether a text is the place name, unless it is several capitalised words."""
    # One such word proves nothing: a phone capitalises “Ok” too.
    resembles_place = turn.text.istitle() and len(turn.text.split()) > 1
    return NO_WORDS if resembles_place else turn.t("Is this the place name?")


@on.text("agreement.placed", kind=OwnDraft(doubt=_doubt_place))
def save_place_in_draft(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Put the typed place name into the draft, and read it back before sending."""
    draft = _load_draft(turn, cluster_id, year)
    return _confirm_draft(turn, replace(draft, place=read_detail(PaperDetail.PLACE, turn.text)))


@on.show("agreement.sending")
def confirm_sending(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Ask before the draft is sent for signing, unless the units are still commenting on it."""
    return _confirm_draft(turn, _load_draft(turn, cluster_id, year))


def _confirm_draft(turn: Turn, draft: AgreementDraft) -> Screen:
    if not draft.contents:
        return _render_draft(turn, draft)
    cluster_id = draft.cluster_id
    year = draft.year
    present_id = find_current_agreement_id(turn.session, cluster_id, year)
    signed = _load_agreement(turn, present_id).signed if present_id else 0
    consultation = find_open_consultation(
        turn.session, cluster_id, year, ConsultedKind.AGREEMENT, turn.now
    )
    if consultation:
        return draft_view.render_still_consulted(draft, *consultation, turn.t)
    count = len(list_member_units(turn.session, cluster_id, turn.today))
    return draft_view.confirm_sending(draft, count, turn.now, turn.t, signed=signed)


@on.act("agreement.put", returns_to="chair")
def send_for_signing(turn: Turn, cluster_id: int, year: int, draft_id: str) -> Screen:
    """Ask the units to sign the draft. A second press shows the agreement that it became."""
    signing_year = get_signing_year(turn.me, cluster_id, year)
    require_signing_leader(turn.me, cluster_id, year)
    agreement_id = find_agreement_by_key(turn.session, access.make_draft_key(turn.me, draft_id))
    if agreement_id is None:
        draft = draft_view.read_draft(turn.kept, cluster_id, year)
        if draft is None or draft.draft_id != draft_id or draft.sign_by is None:
            raise UnknownButton
        agreement_id = act.publish_agreement(
            turn.session,
            turn.me,
            cluster_id,
            year,
            draft_id,
            draft.contents,
            draft.sign_by,
            turn.now,
        )
        if draft.place:
            set_missing_place(
                turn.session, turn.me, cluster_id, signing_year, draft.place, turn.now
            )
    notice = turn.t("✅ The units are being asked to sign.")
    return show_agreement(turn, agreement_id).with_notice(notice)


# -- letters ----------------------------------------------------------------------------------


@on.letter("agreement", daytime=True)
def write_signing_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask for the signatures of the reader's units, unless the text has been replaced."""
    agreement = _load_agreement(turn, params["agreement"])
    if agreement.replaced:
        return None
    return view.render_signing_letter(agreement, _list_own_units(turn, agreement), turn.now, turn.t)


@on.follow_up("agreement")
def update_signing_letter(
    turn: Turn, params: Mapping[str, Any], _tells: Sequence[tuple[str, str]]
) -> Screen:
    """Rewrite the sent letter once one of the reader's units has answered."""
    agreement = _load_agreement(turn, params["agreement"])
    return view.render_signing_letter(agreement, _list_own_units(turn, agreement), turn.now, turn.t)


@on.letter("agreement-signed", daytime=True)
def write_signed_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce that all units have signed, unless the text has been replaced."""
    agreement = _load_agreement(turn, params["agreement"])
    return None if agreement.replaced else view.render_signed_letter(agreement, turn.t)
