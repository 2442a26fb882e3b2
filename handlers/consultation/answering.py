"""The head answers comments one after the other, and ends the consultation."""

from handlers.consultation import answering_view as view
from handlers.consultation.commenting import (
    load_for_head,
    show_comment,
    show_consultation,
    show_loaded_consultation,
)
from handlers.consultation.criteria_articles import convert_criteria_to_articles, find_table_changes
from handlers.toolkit import on
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.consultation.actions import consultation as act
from models.consultation.queries import load_consultation_of_comment
from models.consultation.rules.consultation import CommentVerdict
from models.people import access
from models.people.access import Right
from models.people.queries.members import list_representatives


@on.show("consult.waiting")
def show_next_unanswered(turn: Turn, consultation_id: int) -> Screen:
    """Show the first comment without an answer; if there is none, the draft."""
    state = load_for_head(turn, consultation_id)
    for comment in state.in_order:
        if comment.verdict is None:
            return show_comment(turn, comment.comment_id)
    return show_loaded_consultation(turn, state)


@on.act("consult.accept")
def accept_comment(turn: Turn, comment_id: int) -> Screen:
    """Accept a comment as it is."""
    act.answer_comment(turn.session, turn.me, comment_id, CommentVerdict.ACCEPTED, "", turn.now)
    return show_comment(turn, comment_id).with_notice(turn.t("✅ Recorded: taken over."))


@on.show("consult.why")
def ask_verdict_reason(turn: Turn, comment_id: int, verdict: CommentVerdict) -> Screen:
    """Ask why a comment is declined, or accepted only in part."""
    state = load_consultation_of_comment(turn.session, turn.me, comment_id, turn.today)
    access.require_right(turn.me, state.cluster_id, Right.RUN)
    return view.ask_verdict_reason(state, state.get_comment(comment_id), verdict, turn.t)


@on.text("consult.because", kind=ForOthers())
def save_comment_verdict(turn: Turn, comment_id: int, verdict: CommentVerdict) -> Screen:
    """Answer a comment with the verdict and the typed reason."""
    act.answer_comment(turn.session, turn.me, comment_id, verdict, turn.text, turn.now)
    return show_comment(turn, comment_id).with_notice(turn.t("✅ The answer has been recorded."))


@on.act("consult.anew")
def retract_answer(turn: Turn, comment_id: int) -> Screen:
    """Take back the answer to a comment, so that another can be given."""
    act.withdraw_answer(turn.session, turn.me, comment_id, turn.now)
    return show_comment(turn, comment_id)


@on.show("consult.ending")
def confirm_ending_consultation(turn: Turn, consultation_id: int) -> Screen:
    """Ask before the consultation is ended."""
    state = load_for_head(turn, consultation_id)
    people = list_representatives(turn.session, state.cluster_id, turn.today)
    joined_units = {person.unit_id for person in people if person.joined and person.unit_id}
    table_changed = bool(find_table_changes(turn, state))
    return view.confirm_ending_consultation(
        state, turn.now, turn.t, joined_units=joined_units, table_changed=table_changed
    )


@on.act("consult.end", returns_to="chair")
def end_consultation(turn: Turn, consultation_id: int, early: bool = False) -> Screen:
    """End the consultation and notify everybody; the criteria's final text is the present table."""
    session = turn.session
    me = turn.me
    state = load_for_head(turn, consultation_id)
    if state.ended_at is None and state.followed_table:
        articles = convert_criteria_to_articles(turn, state, state.followed_table)
        act.start_consultation(session, me, state.cluster_id, state.year, state.kind, turn.now)
        act.write_table(session, me, consultation_id, articles)
    act.end_consultation(session, me, consultation_id, turn.now, early=early)
    notice = turn.t("🏁 The consultation has ended. Everybody is told what was taken over.")
    return show_consultation(turn, consultation_id).with_notice(notice)
