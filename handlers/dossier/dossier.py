"""The year's dossier: its papers drafted or replaced, sent as a whole, corrected and received."""

from dataclasses import replace
from datetime import date

from handlers.dossier import dossier_files as files
from handlers.dossier import dossier_view as view
from handlers.dossier.dossier_papers import describe_unproposed_units
from handlers.dossier.dossier_progress import DossierProgress
from handlers.dossier.dossier_steps import offer_next_dossier_task
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers, OwnValue
from handlers.toolkit.screen import NAMES_SHOWN, Button, File, Screen, button, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.chair_question import offer_naming_chair
from handlers.voting.papers.count_files import issue_count_minutes
from models.dossier.actions import dossier as act
from models.dossier.actions.dossier_facts import accept_spellings
from models.dossier.actions.enclosures import number_enclosed_minutes
from models.dossier.queries.dossier import DossierState, load_dossier_state
from models.dossier.queries.dossier_facts import list_differences
from models.dossier.rules.dossier import PaperKind, parse_receipt
from models.elections.queries.handover import find_handover
from models.honours.actions import honours
from models.honours.queries.doubtful_honours import list_doubtful_honours
from models.people import access
from models.people.access import Right
from models.shared.dates import parse_past_day
from models.shared.refusals import UnknownButton
from models.voting.queries.hall.provisional_results import list_provisional
from models.year.queries.current_review import find_closing_year
from models.year.queries.half_years import find_dossier_sent_day


def _read_dossier(turn: Turn, cluster_id: int, year: int) -> DossierState:
    access.get_seat(turn.me, cluster_id)
    if abs(year - turn.get_current_year(cluster_id)) > 1 and not find_dossier_sent_day(
        turn.session, cluster_id, year
    ):
        raise UnknownButton
    return load_dossier_state(turn.session, turn.me, cluster_id, year, turn.now)


def load_dossier(turn: Turn, cluster_id: int, year: int) -> DossierState:
    """Return the dossier for its head to work on; one sent without being stored is stored first."""
    access.require_right(turn.me, cluster_id, Right.MANAGE, year)
    files.store_missing_sent_edition(turn, cluster_id, year)
    return _read_dossier(turn, cluster_id, year)


def _take_snapshot(turn: Turn, dossier: DossierState) -> files.DossierSnapshot:
    return files.load_dossier_year_data(turn, dossier, turn.today)


def _check_progress(turn: Turn, snapshot: files.DossierSnapshot) -> DossierProgress:
    dossier = snapshot.dossier
    progress = files.check_dossier(turn, snapshot)
    doubts = list_doubtful_honours(turn.session, dossier.cluster_id, dossier.year, turn.today)
    return replace(progress, doubtful_honours=doubts)


@on.show("dossier.show", has_papers=True)
def show_dossier(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Show the papers, what they lack, and the next step."""
    dossier = _read_dossier(turn, cluster_id, year)
    if dossier.may_run and not dossier.sent_on:
        return _render_editable_papers(turn, _check_progress(turn, _take_snapshot(turn, dossier)))
    handover = _offer_handover(turn, dossier)
    differences = list_differences(turn.session, cluster_id, year) if dossier.sent_on else ()
    return view.render_dossier(dossier, turn.t, handover, differences=differences)


def _offer_handover(turn: Turn, dossier: DossierState) -> Button | None:
    """Return the button to the handover, unless it is confirmed or the year is long over."""
    key = (dossier.cluster_id, dossier.year)
    if handover := find_handover(turn.session, *key):
        is_due = not (handover.outgoing_at and handover.incoming_at)
    else:
        closing_year = find_closing_year(turn.session, dossier.cluster_id, turn.today)
        is_due = dossier.year >= closing_year and not dossier.received_on
    return button(turn.t("🤝 On to the handover"), "handover.show", *key) if is_due else None


@on.act("dossier.number")
def issue_numbered_count_minutes(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Number and store the count minutes of every session that has results without any."""
    load_dossier(turn, cluster_id, year)
    _number_count_minutes(turn, cluster_id, year)
    return show_editable_papers(turn, cluster_id, year)


def _number_count_minutes(turn: Turn, cluster_id: int, year: int) -> None:
    for paper_id in number_enclosed_minutes(turn.session, turn.me, cluster_id, year, turn.now):
        issue_count_minutes(turn, paper_id)


@on.act("dossier.download", idempotent=True, needs="file")
def download_draft(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Send the papers to be signed as one ZIP; recording them as sent is then the next step."""
    dossier = load_dossier(turn, cluster_id, year)
    earlier = _take_snapshot(turn, dossier) if dossier.unnumbered else None
    # Count minutes are stored with their number, so they get it only when nothing else is missing.
    if earlier and _is_complete(turn, earlier):
        _number_count_minutes(turn, cluster_id, year)
        dossier = load_dossier(turn, cluster_id, year)
    act.lock_dossier(turn.session, turn.me, cluster_id, year)
    snapshot = files.load_dossier_year_data(turn, dossier, turn.today, earlier)
    file = files.keep_download(turn, snapshot)
    progress = replace(_check_progress(turn, snapshot), is_downloaded=True)
    # The second tap of a double tap must not record it as sent.
    return _send_draft(turn, progress, file).with_chat(unasked=True)


def _is_complete(turn: Turn, snapshot: files.DossierSnapshot) -> bool:
    dossier = snapshot.dossier
    return not (
        offer_next_dossier_task(files.outline_dossier(turn, snapshot), turn.t)
        or list_provisional(turn.session, dossier.cluster_id, dossier.year)
    )


def _send_draft(turn: Turn, progress: DossierProgress, file: File) -> Screen:
    screen = _render_editable_papers(turn, progress).with_files(file)
    return view.warn_of_unnumbered_minutes(screen, progress.dossier, turn.t)


@on.show("dossier.zip", needs="file")
def send_archive(turn: Turn, cluster_id: int, year: int, number: int = 0) -> Screen:
    """Send one ZIP: the edition with that number, else the last one sent, else the draft."""
    dossier = load_dossier(turn, cluster_id, year)
    if not 0 <= number <= len(dossier.editions):
        raise UnknownButton
    if not (number or dossier.sent_on):
        snapshot = _take_snapshot(turn, dossier)
        draft = files.zip_draft_dossier(turn, snapshot)
        return _send_draft(turn, _check_progress(turn, snapshot), draft)
    file = files.zip_stored_dossier(turn, dossier, dossier.editions[number - 1])
    return show_dossier(turn, cluster_id, year).with_files(file)


# -- one paper --------------------------------------------------------------------------------


@on.show("dossier.paper")
def show_paper(turn: Turn, cluster_id: int, year: int, name: PaperKind) -> Screen:
    """Show one paper of the dossier."""
    progress = _check_progress(turn, _take_snapshot(turn, load_dossier(turn, cluster_id, year)))
    screen = view.render_paper(progress, name, turn.t)
    if name in (PaperKind.MINUTES, PaperKind.COUNT) and progress.check(name).gaps:
        for meeting_id in progress.dossier.get_paper(PaperKind.MINUTES).refs:
            screen = offer_naming_chair(turn, screen, meeting_id)
    return screen


@on.show("dossier.draft", needs="file")
def send_paper_draft(turn: Turn, cluster_id: int, year: int, name: PaperKind) -> Screen:
    """Send the draft of one paper."""
    dossier = load_dossier(turn, cluster_id, year)
    drafts = files.draft_paper(turn, _take_snapshot(turn, dossier), dossier.get_paper(name))
    return show_paper(turn, cluster_id, year, name).with_files(*drafts)


@on.file("dossier.file", accepts={"several files"})
def replace_draft_with_upload(turn: Turn, cluster_id: int, year: int, name: PaperKind) -> Screen:
    """Put the head's own file in the place of a draft."""
    dossier = load_dossier(turn, cluster_id, year)
    upload = turn.require_upload()
    t = turn.t
    act.finish_paper(
        turn.session, turn.me, cluster_id, year, name, upload.sha256, upload.name, turn.now
    )
    notice = (
        t("✅ The file is in the draft of the correction.")
        if dossier.sent_on
        else t("✅ The finished file is in the dossier.")
    )
    return show_editable_papers(turn, cluster_id, year).with_notice(notice)


@on.show("dossier.finished", needs="file")
def send_own_file(turn: Turn, cluster_id: int, year: int, name: PaperKind) -> Screen:
    """Send the file that the head has put in the place of a draft."""
    paper_state = load_dossier(turn, cluster_id, year).get_paper(name)
    screen = show_paper(turn, cluster_id, year, name)
    return (
        screen.with_files(File(paper_state.file_name, stored=paper_state.sha256))
        if paper_state.sha256
        else screen
    )


@on.act("dossier.again")
def restore_draft(turn: Turn, cluster_id: int, year: int, name: PaperKind) -> Screen:
    """Take the head's own file out, so that the draft is enclosed again."""
    load_dossier(turn, cluster_id, year)
    act.restore_drafted_paper(turn.session, turn.me, cluster_id, year, name, turn.now)
    notice = turn.t("The dossier holds the draft again.")
    return show_paper(turn, cluster_id, year, name).with_notice(notice)


# -- sending ----------------------------------------------------------------------------------


def _read_day(text: str) -> date | None:
    try:
        return date.fromisoformat(text) if text else None
    except ValueError:
        raise UnknownButton from None


@on.show("honours.sending")
def confirm_sending(turn: Turn, cluster_id: int, year: int, day: str = "") -> Screen:
    """Warn of what is unfinished, and ask when the dossier went or read a typed day back."""
    snapshot = _take_snapshot(turn, load_dossier(turn, cluster_id, year))
    left_out = describe_unproposed_units(snapshot.report.proposals, snapshot.report.honours, turn.t)
    warning = to_plain_text(left_out, NAMES_SHOWN // 2)
    progress = files.check_dossier(turn, snapshot)
    return view.confirm_sending(progress, _read_day(day), warning, turn.t)


@on.text("honours.sent_on", kind=ForOthers())
def take_sending_day(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Read the typed day of sending back."""
    return confirm_sending(
        turn, cluster_id, year, parse_past_day(turn.text, turn.today).isoformat()
    )


@on.act("honours.sent")
def record_sending(turn: Turn, cluster_id: int, year: int, day: str = "") -> Screen:
    """Record that the dossier went today or on that day, and store it; pressed twice, once."""
    act.lock_dossier(turn.session, turn.me, cluster_id, year)
    dossier = load_dossier(turn, cluster_id, year)
    went_on = _read_day(day) or turn.today
    unsent = _take_snapshot(turn, dossier)
    count = honours.forward_proposals(turn.session, turn.me, cluster_id, year, went_on, turn.now)
    if count or dossier.sent_on is None:
        files.issue_dossier(turn, unsent, went_on)
    return show_dossier(turn, cluster_id, year).with_notice(
        turn.t("✅ The dossier is recorded as sent.")
    )


@on.act("dossier.unsent")
def undo_sending(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Record that the dossier has not gone after all."""
    honours.undo_forwarding(turn.session, turn.me, cluster_id, year, turn.now)
    return show_dossier(turn, cluster_id, year).with_notice(
        turn.t("The dossier is recorded as not sent.")
    )


# -- corrections ------------------------------------------------------------------------------


def show_editable_papers(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Show the papers that can still change: those of the dossier, or of its correction."""
    snapshot = _take_snapshot(turn, load_dossier(turn, cluster_id, year))
    return _render_editable_papers(turn, _check_progress(turn, snapshot))


def _render_editable_papers(turn: Turn, progress: DossierProgress) -> Screen:
    render = view.render_correction if progress.dossier.sent_on else view.render_draft
    # Zalo carries no files, so she has to go to the page anyway.
    refers_to_form = turn.by_zalo and bool(turn.installation.page or turn.installation.local_page)
    return render(progress, turn.t, refers_to_form=refers_to_form)


@on.show("dossier.correct")
def open_correction(turn: Turn, cluster_id: int, year: int, confirming: bool = False) -> Screen:
    """Show the draft of a correction, or ask whether to record it as sent."""
    if confirming and (dossier := load_dossier(turn, cluster_id, year)).sent_on:
        progress = _check_progress(turn, _take_snapshot(turn, dossier))
        return view.ask_to_record_correction(progress, turn.t)
    return show_editable_papers(turn, cluster_id, year)


@on.act("dossier.spelt")
def accept_dossier_spellings(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Record that names which are spelt otherwise today need no corrected dossier."""
    accept_spellings(turn.session, turn.me, cluster_id, year, turn.now)
    return show_dossier(turn, cluster_id, year).with_notice(
        turn.t("The dossier stays as it was sent.")
    )


@on.act("dossier.corrected")
def send_correction(turn: Turn, cluster_id: int, year: int, number: int) -> Screen:
    """Record that the correction went today, and store it; pressed twice, once."""
    if not act.note_correction(turn.session, turn.me, cluster_id, year, number, turn.now):
        return show_dossier(turn, cluster_id, year)
    unsent = _take_snapshot(turn, _read_dossier(turn, cluster_id, year))
    honours.forward_proposals(turn.session, turn.me, cluster_id, year, turn.today, turn.now)
    files.issue_dossier(turn, unsent, turn.today)
    notice = turn.t("✅ The correction is recorded as sent.")
    return show_dossier(turn, cluster_id, year).with_notice(notice)


# -- the receipt ------------------------------------------------------------------------------


@on.show("dossier.receipt")
def ask_receipt(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Ask for the standing body's receipt."""
    return view.ask_receipt(load_dossier(turn, cluster_id, year), turn.t)


@on.text("dossier.received", kind=OwnValue())
def save_receipt(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Record the receipt's typed number and day."""
    number, day = parse_receipt(turn.text, turn.today)
    act.record_receipt(turn.session, turn.me, cluster_id, year, number, day, turn.now)
    return show_dossier(turn, cluster_id, year).with_notice(
        turn.t("✅ The receipt has been recorded.")
    )
