"""The head gives, once, what the papers of a review lack: place, numbers and her own paragraphs."""

from collections.abc import Mapping, Sequence

from handlers.dossier import dossier_details_view as view
from handlers.dossier.cluster_report_scores import describe_weakest_criteria
from handlers.dossier.dossier import load_dossier, show_editable_papers
from handlers.dossier.dossier_view import YEAR_END
from handlers.dossier.report_draft import load_half_year_review, show_report
from handlers.scoring.score_table.ranking import find_agreed_table
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft, OwnValue, is_name, is_plain_value
from handlers.toolkit.forms_view import add_form_faults
from handlers.toolkit.screen import Screen
from handlers.toolkit.steering import require_name
from handlers.toolkit.turn import Turn
from models.dossier.actions.paper_details import set_detail
from models.dossier.queries.dossier import list_sent_dossiers, read_details
from models.dossier.queries.paper_details import PaperDetails, suggest_details
from models.dossier.rules.paper_details import REPORT_TEXTS, PaperDetail
from models.people.access import Right, holds_right
from models.scoring.tables import PeriodCode
from models.shared.grammar.name_parsing import strip_name_courtesies
from models.shared.refusals import Refusal, UnknownButton
from models.voting.queries.outcome.minutes import is_only_announcing_results


def _load_details(turn: Turn, cluster_id: int, year: int, code: str) -> PaperDetails:
    if code == YEAR_END and list_sent_dossiers(turn.session, cluster_id, [year]):
        load_dossier(turn, cluster_id, year)  # a dossier that is not stored yet must not get them
    half = load_half_year_review(turn, cluster_id, year, code)
    return read_details(turn.session, half, turn.now).drop_sent_numbers()


def _suggest_answers(turn: Turn, details: PaperDetails) -> dict[PaperDetail, str]:
    """Suggest what the data show; the causes of shortcomings only the head can know."""
    suggestions = suggest_details(turn.session, details, turn.today)
    only_announces = bool(
        details.meeting_id and is_only_announcing_results(turn.session, details.meeting_id)
    )
    suggestions[PaperDetail.CONCLUSION] = view.suggest_conclusion(
        details.half, turn.t, only_announces=only_announces
    )
    suggestions[PaperDetail.PREPARATORY_CONCLUSION] = view.suggest_conclusion(
        details.half, turn.t, is_preparatory=True
    )
    is_asked = PaperDetail.SHORTCOMINGS in details.lacking
    if is_asked and (table := find_agreed_table(turn, *details.half)):
        suggestions[PaperDetail.SHORTCOMINGS] = describe_weakest_criteria(table, turn.t)
    return suggestions


def _return_to_papers(turn: Turn, details: PaperDetails) -> Screen:
    cluster_id, year, code = details.half
    keeps_dossier = holds_right(turn.me, cluster_id, Right.MANAGE, year)
    if code is PeriodCode.MID_YEAR or details.is_report_due or not keeps_dossier:
        screen = show_report(turn, cluster_id, year, code.value)
    else:
        screen = show_editable_papers(turn, cluster_id, year)
    return screen.with_notice(turn.t("✅ Saved for all papers."))


@on.show("dossier.details")
def open_form(
    turn: Turn, cluster_id: int, year: int, code: str = YEAR_END, everything: bool = False
) -> Screen:
    """Ask for the details that were not asked for yet, or show all of them to be changed."""
    details = _load_details(turn, cluster_id, year, code)
    shows_all = everything or not details.unasked
    if turn.by_page:
        shown = tuple(details.values) if shows_all else details.unasked
        suggestions = _suggest_answers(turn, details)
        return view.render_form(details, shown, suggestions, turn.t, everything=everything)
    if shows_all:
        return view.render_overview(details, turn.t)
    return _ask_for(turn, details, details.unasked[0])


def _list_postponed(details: PaperDetails, filled: Mapping[str, str]) -> Sequence[PaperDetail]:
    """List the parts of an unfinished report that stayed empty while other details were given.

    Whoever came for a number has not decided to write the report by hand, so they are asked alone.
    """
    empty = [x for x in REPORT_TEXTS if x in details.lacking and not filled.get(x, "").strip()]
    has_others = any(x in filled and x not in REPORT_TEXTS for x in details.values)
    is_unfinished = any(detail is not PaperDetail.ACHIEVEMENTS for detail in empty)
    return empty if has_others and is_unfinished else ()


@on.form("dossier.filled")
def save_form(turn: Turn, cluster_id: int, year: int, code: str, everything: bool) -> Screen:
    """Save every valid field; show the form again if one is refused."""
    details = _load_details(turn, cluster_id, year, code)
    errors = dict[str, Refusal]()
    postponed = _list_postponed(details, turn.filled)
    for detail, value in details.values.items():
        text = turn.filled.get(detail)
        # An empty field of the short form never erases what a colleague has entered meanwhile.
        if text is None or detail in postponed or (value and not text.strip() and not everything):
            continue
        try:
            set_detail(turn.session, turn.me, details, detail, text, turn.now)
        except Refusal as refusal:
            errors[detail] = refusal
    if not errors:
        return _return_to_papers(turn, details)
    details = read_details(turn.session, details.half, turn.now).drop_sent_numbers()
    shown = [detail for detail in details.values if detail in turn.filled]
    form = view.render_form(details, shown, {}, turn.t, everything=everything)
    return add_form_faults(form, turn.filled, errors, turn.t)


def _read_name(details: PaperDetails, name: str) -> PaperDetail:
    if name not in details.values:
        raise UnknownButton
    return PaperDetail(name)


def _ask_for(turn: Turn, details: PaperDetails, detail: PaperDetail) -> Screen:
    return view.ask_detail(details, detail, _suggest_answers(turn, details).get(detail, ""), turn.t)


@on.show("dossier.detail")
def ask_detail(turn: Turn, cluster_id: int, year: int, code: str, name: str) -> Screen:
    """Ask for one detail."""
    details = _load_details(turn, cluster_id, year, code)
    return _ask_for(turn, details, _read_name(details, name))


def _is_number_or_name(turn: Turn) -> bool:
    return is_plain_value(turn) or is_name(turn)


@on.text("dossier.typed", kind=OwnValue(_is_number_or_name))
def save_typed_dossier_detail(
    turn: Turn, cluster_id: int, year: int, code: str, name: str
) -> Screen:
    """Save a typed detail and ask for the next."""
    details = _load_details(turn, cluster_id, year, code)
    detail = _read_name(details, name)
    text = turn.text
    if detail is PaperDetail.SECRETARY:
        text = strip_name_courtesies(require_name(text))
    return _save_and_go_on(turn, details, detail, text)


@on.text("dossier.written", kind=OwnDraft(is_stored=True, is_content=True))
def save_first_paragraphs(turn: Turn, cluster_id: int, year: int, code: str, name: str) -> Screen:
    """Save the head's text for a part that was empty, which needs no confirmation."""
    return save_typed_dossier_detail(turn, cluster_id, year, code, name)


@on.act("dossier.answer")
def save_choice(
    turn: Turn, cluster_id: int, year: int, code: str, name: str, accepted: bool
) -> Screen:
    """Take the suggested answer, or leave the detail empty, and ask for the next."""
    details = _load_details(turn, cluster_id, year, code)
    detail = _read_name(details, name)
    text = details.values[detail] or _suggest_answers(turn, details).get(detail, "")
    return _save_and_go_on(turn, details, detail, text if accepted else "")


def _save_and_go_on(turn: Turn, details: PaperDetails, detail: PaperDetail, text: str) -> Screen:
    set_detail(turn.session, turn.me, details, detail, text, turn.now)
    saved = read_details(turn.session, details.half, turn.now).drop_sent_numbers()
    # What the minutes lack is not known before the meeting is over.
    if saved.unasked and (saved.is_report_due or not (saved.coming_id and detail in REPORT_TEXTS)):
        return _ask_for(turn, saved, saved.unasked[0])
    return _return_to_papers(turn, details)
