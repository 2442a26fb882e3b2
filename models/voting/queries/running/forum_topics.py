"""The topic of a Telegram forum in which the posts about a vote belong."""

from datetime import timedelta

from sqlmodel import Session, col, select

from models.people.outbox import make_group_key
from models.people.rules.zalo_posts import GroupQuestion
from models.shared.messaging_tables import Letter
from models.voting.tables import ReviewSession

_OPENED_WITHIN = timedelta(hours=1)


def find_forum_topic(session: Session, agenda_id: int, opening: int) -> int:
    """Return the topic in which these votes were requested; 0 for none.

    A request is finished in the private chat, so it is matched to the next opening within an hour.
    """
    cluster_id = session.get_one(ReviewSession, agenda_id).cluster_id
    key = make_group_key("ballot-opened", f"{agenda_id}:{opening}", cluster_id)
    call = session.exec(select(Letter).where(Letter.key == key)).first()
    if call is None:
        return 0

    earlier = select(Letter).where(
        col(Letter.person_id).is_(None),
        Letter.cluster_id == cluster_id,
        Letter.id < call.id,
        Letter.made_at >= call.made_at - _OPENED_WITHIN,
    )
    for post in session.exec(earlier.order_by(col(Letter.id).desc())).all():
        if post.kind == call.kind:
            break
        if post.params.get("question") == GroupQuestion.NEW_VOTE and post.params.get("forwarded"):
            return int(post.params.get("thread", 0))
    return 0
