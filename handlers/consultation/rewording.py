"""The head puts accepted wording into a row of the draft criteria table."""

from handlers.consultation import rewording_view as view
from handlers.consultation.commenting import load_for_head, show_comment
from handlers.consultation.drafting import show_newest_draft
from handlers.consultation.rewording_view import Rewording
from handlers.documents.stored_editions import in_cluster_language
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput, describe_text
from models.consultation.actions.consultation import answer_comment
from models.consultation.actions.consulted_table import reword_row
from models.consultation.refusals import RowGone
from models.consultation.rules.consultation import CommentVerdict
from models.criteria.refusals import TableChanged
from models.criteria.rules.editing.values import LONG_NAME, read_name
from models.shared.refusals import UnknownButton


def _load_rewording(
    turn: Turn, consultation_id: int, key: int, comment_id: int, typed: str = ""
) -> Rewording:
    state = load_for_head(turn, consultation_id)
    row = state.find_row(key)
    if state.table is None or row is None:
        raise RowGone
    comment = state.get_comment(comment_id) if comment_id else None
    if comment and comment.article != key:
        raise UnknownButton
    *kept_for, unconfirmed = turn.kept.get("wording") or [""]
    if not typed and kept_for == [consultation_id, key, comment_id]:
        typed = unconfirmed
    return Rewording(state=state, table=state.table, key=key, row=row, comment=comment, typed=typed)


def _describe_wording(turn: Turn) -> UnsavedInput | None:
    *_, typed = turn.kept.get("wording") or [""]
    return describe_text(typed, turn.t)


@on.show("consult.wording", holds=_describe_wording)
def show_rewording(turn: Turn, consultation_id: int, key: int, comment_id: int = 0) -> Screen:
    """Show a row's wording beside the comment's; without a comment, ask for the new wording."""
    return view.render_rewording(_load_rewording(turn, consultation_id, key, comment_id), turn.t)


@on.text("consult.worded", kind=ForOthers())
def preview_wording(turn: Turn, consultation_id: int, key: int, comment_id: int) -> Screen:
    """Show the typed wording beside the row's."""
    typed = read_name(turn.text, LONG_NAME)
    rewording = _load_rewording(turn, consultation_id, key, comment_id, typed)
    return view.render_rewording(rewording, turn.t)


@on.act("consult.reword")
def save_wording(turn: Turn, consultation_id: int, key: int, comment_id: int, seal: str) -> Screen:
    """Write the wording on screen into the row, and answer the comment that proposed it."""
    rewording = _load_rewording(turn, consultation_id, key, comment_id)
    if seal != rewording.seal and rewording.wording != rewording.row.wording:
        raise TableChanged
    checksum = rewording.table.stamp
    reword_row(turn.session, turn.me, consultation_id, key, checksum, rewording.wording, turn.now)
    _answer_comment(turn, rewording)
    notice = turn.t(
        "✅ Row %(code)s of the draft table has been changed.", code=rewording.row.number
    )
    if comment_id and rewording.state.ended_at is None:
        return show_comment(turn, comment_id).with_notice(notice)
    return show_newest_draft(turn, consultation_id).with_notice(notice)


def _answer_comment(turn: Turn, rewording: Rewording) -> None:
    """Accept the comment; in part if the head has changed the wording that it proposed."""
    state = rewording.state
    comment = rewording.comment
    if comment is None or state.ended_at or comment.verdict not in (None, CommentVerdict.ACCEPTED):
        return
    verdict = CommentVerdict.ACCEPTED
    reason = ""
    if comment.proposes and rewording.wording != state.read_proposal(comment):
        t = in_cluster_language(turn, state.cluster_id).t
        verdict = CommentVerdict.PARTLY
        reason = t("Changed to: “%(wording)s”", wording=rewording.wording).striptags()
    answer_comment(turn.session, turn.me, comment.comment_id, verdict, reason, turn.now)
