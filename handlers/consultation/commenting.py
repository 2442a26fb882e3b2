"""The units read a draft and comment on it: one press agrees, and typed text is a comment."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from handlers.consultation import commenting_view as view
from handlers.consultation import comments_view, letters_view
from handlers.consultation.answering_view import list_head_actions
from handlers.consultation.commenting_view import ConsultationReader
from handlers.consultation.comments_view import Typed
from handlers.consultation.consultation_paper import render_comments_file, render_draft_file
from handlers.consultation.words import describe_comment_vote
from handlers.documents.file_names import build_file_name
from handlers.documents.paper.letterhead import load_letterhead
from handlers.documents.stored_editions import in_cluster_language
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from models.consultation.actions import commenting as act
from models.consultation.queries import (
    ConsultationState,
    find_comment_by_key,
    list_cluster_consultations,
    load_consultation_of_comment,
    load_consultation_state,
)
from models.consultation.rules.consultation import (
    WHOLE,
    ConsultedKind,
    find_cited_article,
)
from models.people import access
from models.people.access import (
    Right,
    find_own_unit,
    holds_right,
    list_own_unit_ids,
    make_draft_key,
)
from models.shared.grammar.vocabulary import is_consent
from models.shared.refusals import UnknownButton
from models.voting.queries.preparing.comment_motions import (
    CommentOutcome,
    add_votes,
    load_comment_outcomes,
)

FILE_NAME_PARTS = {
    ConsultedKind.REGULATION: "quy-che",
    ConsultedKind.PLAN: "ke-hoach",
    ConsultedKind.CRITERIA: "tieu-chi",
    ConsultedKind.AGREEMENT: "giao-uoc",
}
"""What each kind of document is called in the names of its files."""


def load_consultation(turn: Turn, consultation_id: int) -> ConsultationState:
    """Load a consultation of the person's cluster, with what the units have adopted by a vote."""
    state = load_consultation_state(turn.session, turn.me, consultation_id, turn.today)
    return add_votes(turn.session, state)


def load_for_head(turn: Turn, consultation_id: int) -> ConsultationState:
    """Load a consultation of the cluster that the person heads. Raises NotForYou."""
    state = load_consultation(turn, consultation_id)
    access.require_right(turn.me, state.cluster_id, Right.RUN)
    return state


def _make_reader(turn: Turn, state: ConsultationState) -> ConsultationReader:
    my_units = list_own_unit_ids(turn.me, state.cluster_id)
    units = [(unit.unit_id, unit.short_name) for unit in state.units if unit.unit_id in my_units]
    return ConsultationReader(units, runs=holds_right(turn.me, state.cluster_id, Right.RUN))


@on.show("consult.list")
def list_consultations(turn: Turn, cluster_id: int, page: PageNumber = 0) -> Screen:
    """List the cluster's consultations."""
    name = access.get_seat(turn.me, cluster_id).cluster_name
    is_head = holds_right(turn.me, cluster_id, Right.RUN)
    rows = list_cluster_consultations(turn.session, cluster_id, whole=is_head)
    return view.render_list(cluster_id, name, rows, page, turn.t, runs=is_head)


@on.show("consult.show")
def show_consultation(turn: Turn, consultation_id: int, page: PageNumber = 0) -> Screen:
    """Show the newest draft that the units have."""
    return show_loaded_consultation(turn, load_consultation(turn, consultation_id), page)


def show_loaded_consultation(turn: Turn, consultation: ConsultationState, page: int = 0) -> Screen:
    """Show the newest draft of a consultation that is already loaded."""
    return view.render_draft(consultation, _make_reader(turn, consultation), page, turn.now, turn.t)


@on.show("consult.read")
def show_article(turn: Turn, consultation_id: int, key: int, page: PageNumber = 0) -> Screen:
    """Show an article and ask for a comment; key 0 stands for the draft as a whole."""
    state = load_consultation(turn, consultation_id)
    return view.render_article(state, key, page, _make_reader(turn, state), turn.now, turn.t)


@on.show("consult.comments")
def list_comments(
    turn: Turn, consultation_id: int, article: str = "all", page: PageNumber = 0
) -> Screen:
    """List the comments on the article with this key, or all comments."""
    try:
        key = None if article == "all" else int(article)
    except ValueError:
        raise UnknownButton from None
    return comments_view.render_comments(
        load_consultation(turn, consultation_id), key, page, turn.t
    )


@on.show("consult.comment")
def show_comment(turn: Turn, comment_id: int, page: PageNumber = 0) -> Screen:
    """Show a comment, with buttons for its own unit, for other units, or for the head."""
    state = add_votes(
        turn.session, load_consultation_of_comment(turn.session, turn.me, comment_id, turn.today)
    )
    comment = state.get_comment(comment_id)
    reader = _make_reader(turn, state)
    outcome = load_comment_outcomes(turn.session, [comment]).get(comment_id)
    is_own = act.is_mine(turn.me, state.cluster_id, comment.unit_id, comment.person_id)
    if reader.runs and not is_own:
        actions = list_head_actions(state, comment, outcome, turn.t)
    else:
        actions = comments_view.list_unit_actions(state, comment, reader, turn.t, mine=is_own)
    if outcome is CommentOutcome.OPEN:
        actions = (comments_view.make_vote_row(comment, turn.t), *actions)
    voted = describe_comment_vote(outcome, turn.t)
    return comments_view.render_comment(state, comment, page, actions, turn.t, voted=voted)


# -- commenting -------------------------------------------------------------------------------


def _read_comment(turn: Turn) -> str:
    unsent = turn.kept.get("comment")
    return str(unsent[0]) if unsent else ""


@on.text("consult.typed", kind=ForOthers(draft=_read_comment))
def preview_comment(turn: Turn, consultation_id: int, key: int) -> Screen:
    """Show the typed comment for confirmation.

    A first text on the draft as a whole may name its article, or be a plain consent, which is
    recorded at once.
    """
    state = load_consultation(turn, consultation_id)
    text = act.clean_comment(turn.text)
    if key == WHOLE and not turn.kept.get("comment"):
        if is_consent(text) and find_own_unit(turn.me, state.cluster_id):
            return agree_to_draft(turn, consultation_id, state.draft.number)
        key = find_cited_article(state.draft.articles, text)
    return _confirm_comment(turn, state, key, text)


@on.show("consult.typing")
def redraw_comment(turn: Turn, consultation_id: int, key: int) -> Screen:
    """Show the unsent comment again beside the article's present text, or ask for one."""
    unsent = turn.kept.get("comment")
    if not unsent:
        return show_article(turn, consultation_id, key)
    state = load_consultation(turn, consultation_id)
    return comments_view.confirm_comment(state, key, Typed(*unsent), turn.now, turn.t)


def _confirm_comment(turn: Turn, state: ConsultationState, key: int, text: str) -> Screen:
    unsent = Typed(text, turn.draft_id, state.draft.number)
    return comments_view.confirm_comment(state, key, unsent, turn.now, turn.t)


@on.act("consult.send")
def send_comment(
    turn: Turn, consultation_id: int, draft_number: int, key: int, proposes: bool, unsent_id: str
) -> Screen:
    """Send the previewed comment; one that `proposes` is a new text for the article.

    A second press sends nothing more.
    """
    comment_id = find_comment_by_key(turn.session, make_draft_key(turn.me, unsent_id))
    if comment_id is None:
        unsent = turn.kept.get("comment")
        if not unsent or Typed(*unsent).stamp != unsent_id:
            raise UnknownButton
        comment_id = act.add_comment(
            turn.session,
            turn.me,
            consultation_id,
            draft_number,
            key,
            unsent_id,
            Typed(*unsent).said,
            turn.now,
            proposes=proposes,
        )
    state = load_consultation_of_comment(turn.session, turn.me, comment_id, turn.today)
    notice = turn.t("✅ The comment has been sent. The head's answer will stand beside it.")
    return show_article(turn, state.consultation_id, key).with_notice(notice)


@on.act("consult.withdraw")
def withdraw_comment(turn: Turn, comment_id: int) -> Screen:
    """Withdraw a comment; its text stays on screen, to be changed and sent again."""
    before = load_consultation_of_comment(turn.session, turn.me, comment_id, turn.today)
    comment = before.get_comment(comment_id)
    act.withdraw_comment(turn.session, turn.me, comment_id, turn.now)
    state = load_consultation(turn, before.consultation_id)
    notice = turn.t("↩️ The comment has been taken back.")
    return _confirm_comment(turn, state, comment.article, comment.said).with_notice(notice)


@on.act("consult.second")
def set_comment_seconded(turn: Turn, comment_id: int, seconded: bool) -> Screen:
    """Second a comment for the person's unit, or stop seconding it."""
    act.set_comment_seconded(turn.session, turn.me, comment_id, turn.now, wanted=seconded)
    notice = turn.t("👍 Recorded: the unit seconds it.") if seconded else turn.t("↩️ Taken back.")
    return show_comment(turn, comment_id).with_notice(notice)


@on.act("consult.agree", idempotent=True, coded=True)
def agree_to_draft(turn: Turn, consultation_id: int, draft_number: int) -> Screen:
    """Record that the person's unit agrees to the whole draft; the letter has this button too."""
    act.agree_to_draft(turn.session, turn.me, consultation_id, draft_number, turn.now, wanted=True)
    notice = turn.t("✅ Recorded: the unit agrees to all of the draft.")
    return show_consultation(turn, consultation_id).with_notice(notice)


@on.act("consult.disagree")
def retract_consent_to_draft(turn: Turn, consultation_id: int, draft_number: int) -> Screen:
    """Take back the unit's agreement to the whole draft."""
    act.agree_to_draft(turn.session, turn.me, consultation_id, draft_number, turn.now, wanted=False)
    return show_consultation(turn, consultation_id).with_notice(turn.t("↩️ Taken back."))


# -- papers -----------------------------------------------------------------------------------


@on.show("consult.papers", needs="file")
def list_papers(turn: Turn, consultation_id: int) -> Screen:
    """Offer the consultation's papers as files."""
    return view.render_papers(load_consultation(turn, consultation_id), turn.t)


@on.show("consult.table", needs="file")
def export_comments(turn: Turn, consultation_id: int, file_format: str) -> Screen:
    """Send all comments with their answers as a Word or PDF paper."""
    state = load_consultation(turn, consultation_id)
    render = partial(
        render_comments_file, state, load_comment_outcomes(turn.session, state.comments)
    )
    return _send_paper(turn, state, "tong-hop-gop-y", file_format, render)


@on.show("consult.text", needs="file")
def export_draft(turn: Turn, consultation_id: int, file_format: str) -> Screen:
    """Send the newest draft as a Word or PDF paper."""
    state = load_consultation(turn, consultation_id)
    prefix = "du-thao" if state.ended_at is None else "van-ban"
    return _send_paper(turn, state, prefix, file_format, partial(render_draft_file, state))


def _send_paper(
    turn: Turn,
    state: ConsultationState,
    prefix: str,
    file_format: str,
    render: Callable[..., bytes],
) -> Screen:
    suffix = "docx" if file_format == "docx" else "pdf"
    head = load_letterhead(turn.session, state.cluster_id, turn.today)
    stem = f"{prefix}-{FILE_NAME_PARTS[state.kind]}"
    name = build_file_name(stem, state.cluster_name, str(state.year), suffix)
    paper_t = in_cluster_language(turn, state.cluster_id).t
    file = File(name, partial(render, head, suffix, paper_t, turn.now))
    return view.render_papers(state, turn.t).with_files(file)


@on.show("consult.file", needs="file")
def send_attachment(turn: Turn, consultation_id: int) -> Screen:
    """Send the file that came with the draft, if there is one."""
    state = load_consultation(turn, consultation_id)
    screen = view.render_papers(state, turn.t)
    if not state.draft.sha256:
        return screen
    return screen.with_files(File(state.draft.file_name, stored=state.draft.sha256))


# -- letters ----------------------------------------------------------------------------------


@on.letter("consultation", daytime=True)
def write_request_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask for comments on a draft, unless a newer one has followed or the time is over."""
    state = _load_for_letter(turn, params)
    if state.draft.number != params["draft"] or not state.takes_comments(turn.now):
        return None
    return letters_view.render_request_letter(state, _make_reader(turn, state), turn.now, turn.t)


@on.follow_up("consultation")
def update_request_letter(
    turn: Turn, params: Mapping[str, Any], _tells: Sequence[tuple[str, str]]
) -> Screen:
    """Rewrite the sent letter once one of the reader's units has responded."""
    state = _load_for_letter(turn, params)
    if state.draft.number != params["draft"]:
        return letters_view.render_replaced_letter(state, params["draft"], turn.t)
    return letters_view.render_request_letter(state, _make_reader(turn, state), turn.now, turn.t)


@on.letter("consultation-ended", daytime=True)
def write_end_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce the accepted comments, unless the head has gone on with another draft."""
    state = _load_for_letter(turn, params)
    if state.ended_at is None:
        return None
    return letters_view.render_end_letter(
        state, load_comment_outcomes(turn.session, state.comments), turn.t
    )


def _load_for_letter(turn: Turn, params: Mapping[str, Any]) -> ConsultationState:
    return load_consultation_state(turn.session, turn.me, params["consultation"], turn.today)
