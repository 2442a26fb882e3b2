"""Results as a text to paste into the cluster's own group, with a checkpoint of the record."""

from handlers.record.record_view import describe_checkpoint
from handlers.toolkit import on
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import Screen, button, compose, join_paragraphs
from handlers.toolkit.turn import Turn
from handlers.voting.result_screens import results_letters_view
from models.record.queries import find_chain_head
from models.shared.refusals import UnknownButton
from models.voting.queries.outcome.results import load_results_of_session
from models.voting.tables import Motion, needs_checkpoint


@on.show("results.share")
def share_results(turn: Turn, session_id: int) -> Screen:
    """Hand out a session's results as a message of its own, which can be copied whole."""
    results = load_results_of_session(turn.session, turn.me, session_id)
    t = turn.t
    if not results.ended:
        raise UnknownButton
    ended = (turn.session.get_one(Motion, result.motion_id) for result in results.ended)
    head = None
    if any(map(needs_checkpoint, ended)):
        head = find_chain_head(turn.session, results.cluster_id, results.year)
    message = join_paragraphs(
        results.title,
        results_letters_view.render_results_letter(results, results.ended, t).text,
        describe_checkpoint(head, turn.today, t),
    )
    body = t("Copy this message into the cluster's Zalo group, with its last line.")
    back = button(t("📊 See the results"), "results.list", session_id, 0)
    layout = Layout(t("Text for the group chat"), context=results.title, body=body)
    return compose(layout, ((back,),), route=back.to, secrets=(message,), is_dialog=True)
