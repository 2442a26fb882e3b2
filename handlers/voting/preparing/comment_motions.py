"""Put comments on a draft to the units' vote; one press of the head adds them to the agenda."""

from handlers.consultation import commenting
from handlers.consultation.words import name_commented_article, name_document
from handlers.toolkit import on
from handlers.toolkit.i18n import Translator, load_cluster_translator
from handlers.toolkit.screen import Screen, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.voting.preparing.agenda import show_agenda
from handlers.voting.wording.motion_words import make_motion_wording, make_session_title
from models.consultation.queries import CommentState, ConsultationState
from models.people.tables import Cluster
from models.voting.actions.comment_motions import Titled, put_to_vote
from models.voting.rules.motion_edits import TITLE_LIMIT


@on.act("consult.vote")
def put_comments_to_vote(turn: Turn, consultation_id: int, comment_id: int) -> Screen:
    """Put a comment to the vote; `comment_id` 0 stands for all that have no answer."""
    consultation = commenting.load_consultation(turn, consultation_id)
    cluster = turn.session.get_one(Cluster, consultation.cluster_id)
    year = turn.get_current_year(cluster.id)
    _, source = make_motion_wording(cluster.locale, cluster.kind, year, cluster.year_kind)
    session_id, added = put_to_vote(
        turn.session,
        turn.me,
        consultation.consultation_id,
        comment_id,
        make_session_title(cluster.locale, year, cluster.year_kind),
        turn.draft_id,
        _make_title_writer(load_cluster_translator(cluster)),
        source,
        turn.now,
    )
    if not session_id:
        return commenting.show_loaded_consultation(turn, consultation)
    screen = show_agenda(turn, session_id)
    if not added:
        return screen
    return screen.with_notice(
        turn.t.n(
            "🗳 %(count)s comment is on the agenda, to be voted on.",
            "🗳 %(count)s comments are on the agenda, to be voted on.",
            added,
        )
    )


def _make_title_writer(t: Translator) -> Titled:
    def title(consultation: ConsultationState, comment: CommentState) -> str:
        text = t(
            "Take over the comment of %(unit)s on %(article)s, %(document)s: “%(said)s”",
            unit=comment.name,
            article=name_commented_article(comment, consultation, t),
            document=name_document(consultation.kind, consultation.year, t),
            said=" ".join(comment.said.split()),
        )
        return to_plain_text(text.unescape(), TITLE_LIMIT)

    return title
