"""The head writes a draft, article by article or pasted as a whole, and sends it."""

from dataclasses import replace
from datetime import datetime, timedelta

from handlers.consultation import drafting_view as view
from handlers.consultation.commenting import (
    load_consultation,
    load_for_head,
    show_consultation,
    show_loaded_consultation,
)
from handlers.consultation.commenting_view import ARTICLES_PER_PAGE
from handlers.consultation.consultation_paper import remove_our_title
from handlers.consultation.criteria_articles import (
    convert_criteria_to_articles,
)
from handlers.consultation.docx_import_view import prepend_import_summary
from handlers.consultation.first_draft import write_plan_text
from handlers.documents.docx_draft_text import read_word_text
from handlers.documents.stored_editions import in_cluster_language
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.deadlines import is_only_time, parse_deadline, parse_extension
from handlers.toolkit.field_kinds import ForOthers, OwnDraft, OwnValue
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.consultation.actions import consultation as act
from models.consultation.actions.consulted_table import ensure_table
from models.consultation.queries import (
    ConsultationState,
    DraftState,
    find_consultation,
    load_consultation_of_comment,
)
from models.consultation.refusals import DraftChanged, NothingDrafted, WordNeeded
from models.consultation.rules.consultation import ConsultedKind, apply_proposed_text
from models.people import access
from models.people.access import Right
from models.shared.dates import compute_day_end, find_working_day_from
from models.shared.refusals import DateInPast, OldWordUnreadable, UnknownButton
from models.year.queries.calendar import load_year_calendar
from models.year.queries.current_review import find_year_to_plan

USUAL_DAYS = 10
OFFERED_DAYS = (3, 7, 10, 15, 20, 30)


@on.show("consult.new")
def ask_document_kind(turn: Turn, cluster_id: int, year: int | None = None) -> Screen:
    """Ask which document is drafted, for this year or the next."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    this_year = turn.get_current_year(cluster_id)
    next_year = this_year + 1
    if year is None:
        year = find_year_to_plan(turn.session, cluster_id, turn.today)
    if year not in (this_year, next_year):
        raise UnknownButton
    other_year = next_year if year == this_year else this_year
    name = access.get_seat(turn.me, cluster_id).cluster_name
    return view.ask_document_kind(cluster_id, name, year, other_year, turn.t)


@on.act("consult.begin")
def begin_document(turn: Turn, cluster_id: int, year: int, kind: ConsultedKind) -> Screen:
    """Start a draft of the document, or resume the unsent one."""
    return _show_unsent(turn, _start_draft(turn, cluster_id, year, kind))


@on.act("consult.open", idempotent=True)
def open_consultation(turn: Turn, cluster_id: int, year: int, kind: ConsultedKind) -> Screen:
    """Show the year's consultation on a document; without one, prepare it for sending."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    state = find_consultation(turn.session, cluster_id, year, kind, turn.today)
    if state and state.drafts:
        return show_consultation(turn, state.consultation_id)
    if abs(year - turn.get_current_year(cluster_id)) > 1:
        raise UnknownButton
    state, draft = _load_unsent(turn, _start_draft(turn, cluster_id, year, kind))
    if not draft.articles:
        return view.render_unsent_draft(state, draft, 0, turn.t)
    return _preview_sending(turn, state, draft, _make_deadline(turn, USUAL_DAYS))


def _start_draft(turn: Turn, cluster_id: int, year: int, kind: ConsultedKind) -> int:
    """Begin a draft and return its consultation's id. A first one gets the year's own text."""
    session = turn.session
    me = turn.me
    if kind is ConsultedKind.CRITERIA:
        ensure_table(session, me, cluster_id, year, turn.now)
    consultation_id = act.start_consultation(session, me, cluster_id, year, kind, turn.now)
    state, draft = _load_unsent(turn, consultation_id)
    if state.drafts or draft.version > 1:
        return consultation_id
    if state.table:
        act.write_table(
            session, me, consultation_id, convert_criteria_to_articles(turn, state, state.table)
        )
    elif kind is ConsultedKind.PLAN and not draft.articles:
        calendar = load_year_calendar(session, cluster_id, year, turn.now)
        if text := write_plan_text(calendar, in_cluster_language(turn, cluster_id).t):
            act.append_draft_text(session, me, consultation_id, text)
    return consultation_id


def _show_unsent(turn: Turn, consultation_id: int, page: int = 0) -> Screen:
    return view.render_unsent_draft(*_load_unsent(turn, consultation_id), page, turn.t)


def _load_unsent(turn: Turn, consultation_id: int) -> tuple[ConsultationState, DraftState]:
    """Return the draft that is being written; one that follows the table has its present rows."""
    state = load_for_head(turn, consultation_id)
    if state.writing is None:
        raise DraftChanged
    if table := state.followed_table:
        return state, replace(
            state.writing, articles=convert_criteria_to_articles(turn, state, table)
        )
    return state, state.writing


@on.show("consult.write")
def show_newest_draft(turn: Turn, consultation_id: int, page: PageNumber = 0) -> Screen:
    """Show the draft that is being written, else the one that the units have."""
    state = load_consultation(turn, consultation_id)
    if state.writing:
        return _show_unsent(turn, consultation_id, page)
    return show_loaded_consultation(turn, state)


@on.act("consult.next")
def begin_next_draft(turn: Turn, consultation_id: int) -> Screen:
    """Start the consultation's next draft, or resume the unsent one."""
    return _show_unsent(turn, _ensure_next_draft(turn, consultation_id))


def _ensure_next_draft(turn: Turn, consultation_id: int) -> int:
    state = load_consultation(turn, consultation_id)
    return act.start_consultation(
        turn.session, turn.me, state.cluster_id, state.year, state.kind, turn.now
    )


@on.act("consult.change")
def edit_in_next_draft(turn: Turn, consultation_id: int, key: int) -> Screen:
    """Ask for an article's text in the next draft, and start that draft if there is none."""
    _ensure_next_draft(turn, consultation_id)
    return edit_article(turn, consultation_id, key)


@on.text("consult.more", kind=OwnDraft(is_stored=True, is_content=True))
def append_text(turn: Turn, consultation_id: int) -> Screen:
    """Add the typed text at the draft's end, and show the last page."""
    act.append_draft_text(turn.session, turn.me, consultation_id, turn.text)
    _, draft = _load_unsent(turn, consultation_id)
    return _show_unsent(turn, consultation_id, (len(draft.articles) - 1) // ARTICLES_PER_PAGE)


@on.show("consult.replace")
def ask_new_text(turn: Turn, consultation_id: int) -> Screen:
    """Ask for a text that replaces the whole draft."""
    return view.ask_new_text(*_load_unsent(turn, consultation_id), turn.t)


@on.text("consult.replaced", kind=OwnValue())
def replace_text(turn: Turn, consultation_id: int) -> Screen:
    """Replace the whole draft with the typed text; further messages are added to it."""
    act.replace_draft_text(turn.session, turn.me, consultation_id, turn.text)
    return _show_unsent(turn, consultation_id)


@on.file("consult.reread")
def import_word_text(turn: Turn, consultation_id: int) -> Screen:
    """Replace the whole draft with the text of the uploaded Word file."""
    upload = turn.upload
    if upload is None or upload.kind != "docx":
        raise WordNeeded
    state, _ = _load_unsent(turn, consultation_id)
    text = remove_our_title(state, turn.parse(read_word_text, upload.content), turn.t)
    act.replace_draft_text(turn.session, turn.me, consultation_id, "\n".join(text.lines))
    _, draft = _load_unsent(turn, consultation_id)
    return prepend_import_summary(
        _show_unsent(turn, consultation_id), text, len(draft.articles), turn.t
    )


@on.file("consult.enclose")
def attach_or_import_file(turn: Turn, consultation_id: int) -> Screen:
    """Attach the uploaded file; a Word file becomes the text of a draft that has none yet."""
    upload = turn.require_upload()
    notice = turn.t("📎 Added: %(name)s", name=upload.name)
    if upload.kind == "docx" and not _load_unsent(turn, consultation_id)[1].articles:
        try:
            return import_word_text(turn, consultation_id)
        except OldWordUnreadable as refusal:
            notice += "\n" + refusal.describe(turn.t)
    act.attach_draft_file(turn.session, turn.me, consultation_id, upload.sha256, upload.name)
    return _show_unsent(turn, consultation_id).with_notice(notice)


@on.show("consult.edit")
def edit_article(turn: Turn, consultation_id: int, key: int, page: PageNumber = 0) -> Screen:
    """Ask for an article's new text; if the article is gone, show the draft."""
    state, draft = _load_unsent(turn, consultation_id)
    article = draft.find_article(key)
    if article is None:
        return _show_unsent(turn, consultation_id)
    return view.ask_article_text(state, draft, article, page, turn.t)


def _read_article(turn: Turn, consultation_id: int, _version: int, key: int) -> str:
    article = _load_unsent(turn, consultation_id)[1].find_article(key)
    return article.text if article else ""


@on.text("consult.edited", kind=OwnDraft(_read_article))
def save_article(turn: Turn, consultation_id: int, version: int, key: int) -> Screen:
    """Replace an article's text with the typed one."""
    return _write_article(turn, consultation_id, version, key, turn.text)


@on.act("consult.drop")
def remove_article(turn: Turn, consultation_id: int, version: int, key: int) -> Screen:
    """Remove an article from the draft."""
    return _write_article(turn, consultation_id, version, key, "")


def _write_article(turn: Turn, consultation_id: int, version: int, key: int, text: str) -> Screen:
    """Save an article's text, and show the page of the draft that holds it."""
    act.write_article(turn.session, turn.me, consultation_id, version, key, text)
    _, draft = _load_unsent(turn, consultation_id)
    keys = [article.key for article in draft.articles]
    page = keys.index(key) // ARTICLES_PER_PAGE if key in keys else 0
    return _show_unsent(turn, consultation_id, page)


@on.act("consult.take")
def apply_proposed_wording(turn: Turn, comment_id: int, version: int) -> Screen:
    """Put the wording that a comment proposes into its article."""
    state = load_consultation_of_comment(turn.session, turn.me, comment_id, turn.today)
    comment = state.get_comment(comment_id)
    notice = turn.t("✅ The article reads as %(unit)s proposed.", unit=comment.short_name)
    article = state.writing.find_article(comment.article) if state.writing else None
    text = apply_proposed_text(article.text, comment.said) if article else comment.said
    screen = _write_article(turn, state.consultation_id, version, comment.article, text)
    return screen.with_notice(notice)


# -- sending it to the units ------------------------------------------------------------------


def _make_deadline(turn: Turn, days: int) -> datetime:
    """Return the end of the first working day that is at least so many days away."""
    return compute_day_end(find_working_day_from(turn.today + timedelta(days=days)))


@on.show("consult.date")
def ask_deadline(turn: Turn, consultation_id: int) -> Screen:
    """Ask for the deadline for comments."""
    state, _ = _load_unsent(turn, consultation_id)
    offers = dict.fromkeys(_make_deadline(turn, days) for days in OFFERED_DAYS)
    return view.ask_comment_deadline(state, list(offers), turn.t)


@on.text("consult.dated", kind=ForOthers())
def preview_typed_deadline(turn: Turn, consultation_id: int) -> Screen:
    """Ask before the draft is sent with the typed deadline."""
    return confirm_sending(turn, consultation_id, parse_deadline(turn.text, turn.written))


@on.show("consult.sending")
def confirm_sending(turn: Turn, consultation_id: int, comment_by: datetime | None = None) -> Screen:
    """Ask before the draft is sent to the units, by default with the usual deadline."""
    state, draft = _load_unsent(turn, consultation_id)
    return _preview_sending(turn, state, draft, comment_by or _make_deadline(turn, USUAL_DAYS))


def _preview_sending(
    turn: Turn, state: ConsultationState, draft: DraftState, comment_by: datetime
) -> Screen:
    if not draft.articles and not draft.sha256:
        raise NothingDrafted
    if comment_by <= turn.now:
        raise DateInPast(comment_by)
    own_unit_id = access.require_right(turn.me, state.cluster_id, Right.RUN).unit_id
    recipients = sum(unit.unit_id != own_unit_id for unit in state.units)
    return view.confirm_sending(state, draft, comment_by, turn.now, turn.t, units=recipients)


@on.show("consult.time")
def ask_later_deadline(turn: Turn, consultation_id: int) -> Screen:
    """Ask for a later deadline for the draft that the units have."""
    state = load_for_head(turn, consultation_id)
    current = state.draft.comment_by or turn.now
    deadlines = dict.fromkeys(_make_deadline(turn, days) for days in OFFERED_DAYS)
    return view.ask_more_time(state, [at for at in deadlines if at > current], turn.t)


@on.act("consult.extend")
def extend_deadline(turn: Turn, consultation_id: int, comment_by: datetime) -> Screen:
    """Let the units comment until a later deadline."""
    act.extend_consultation(turn.session, turn.me, consultation_id, comment_by, turn.now)
    notice = turn.t("🗓 The units may comment until %(when)s.", when=turn.t.moment(comment_by))
    return show_consultation(turn, consultation_id).with_notice(notice)


@on.text("consult.extended", kind=ForOthers(claims=is_only_time))
def extend_to_typed_deadline(turn: Turn, consultation_id: int) -> Screen:
    """Let the units comment until the typed deadline."""
    present = load_for_head(turn, consultation_id).draft.comment_by or turn.written
    return extend_deadline(turn, consultation_id, parse_extension(turn.text, present, turn.written))


@on.act("consult.put")
def send_for_comments(
    turn: Turn,
    consultation_id: int,
    draft_id: int,
    version: int,
    comment_by: datetime,
    table_stamp: str = "",
) -> Screen:
    """Send the units exactly the draft that was on screen. A second press changes nothing."""
    state = load_consultation(turn, consultation_id)
    if (table := state.followed_table) and state.writing and state.writing.draft_id == draft_id:
        articles = convert_criteria_to_articles(turn, state, table)
        if table_stamp != table.stamp:
            raise DraftChanged
        act.write_table(turn.session, turn.me, consultation_id, articles)
    act.publish_draft(
        turn.session, turn.me, consultation_id, draft_id, version, comment_by, turn.now
    )
    notice = turn.t("✅ The units are being asked for comments.")
    return show_consultation(turn, consultation_id).with_notice(notice)
