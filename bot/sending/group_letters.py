"""When letters go to a Telegram group: news by day and once, a vote's card as units vote."""

from collections.abc import Collection, Iterable
from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from handlers.home.groups.posts import SUBJECT_PARAMS, is_post_wanted
from models.people.actions.channels.telegram_group import migrate_group
from models.people.outbox import GROUP_NEWS, make_group_key
from models.people.queries.zalo_group import load_group
from models.people.rules.zalo_posts import MEETING_CHECKED_EVERY, POST_RULES, find_daytime
from models.people.tables import Cluster
from models.scoring.queries.progress_board import find_cluster_of_group
from models.shared.messaging_tables import IS_WAITING, Letter, LetterState
from models.shared.topic_names import list_topic_ids, make_turnout_topic
from models.voting.actions.vote_messages import repost_open_calls
from models.voting.queries.preparing.agenda import find_running_meeting
from models.voting.tables import Motion

EDIT_PAUSE = timedelta(seconds=5)
"""Between two edits of a vote's card, which so takes twelve of a group's twenty calls a minute."""
REMINDER_EDIT_PAUSE = timedelta(seconds=30)
"""Between two edits of a vote's reminder, which shares the remaining calls with other posts."""


def hold_back_news(session: Session, letter: Letter, now: datetime) -> bool:
    """Drop unwanted news, or defer it past a night or a meeting; False if it may be sent now."""
    if letter.params.get("is_edit"):
        return False
    kind = letter.params["kind"]
    cluster = session.get_one(Cluster, letter.cluster_id)
    is_wanted = is_post_wanted(kind, now - letter.made_at, load_group(session, cluster.id).muted)
    if not is_wanted or cluster.archived_at or _is_superseded(session, letter, now):
        letter.state = LetterState.DROPPED
        return True
    rule = POST_RULES[kind]
    if rule.topic:
        waits = rule.waits_for_closing and find_running_meeting(session, cluster.id, now)
        letter.not_before = find_daytime(now + MEETING_CHECKED_EVERY if waits else now)
        letter.held_until = None  # a hold that a crash has left would pass for sending all night
    return letter.not_before > now


def _is_superseded(session: Session, letter: Letter, now: datetime) -> bool:
    """Say whether later news about the same thing is waiting."""
    subject = SUBJECT_PARAMS.get(letter.params["kind"])
    if subject is None:
        return False
    later = select(Letter).where(
        IS_WAITING,
        Letter.cluster_id == letter.cluster_id,
        Letter.kind == GROUP_NEWS,
        Letter.id > letter.id,
        Letter.made_at <= now,
    )
    return any(
        all(other.params.get(name) == letter.params.get(name) for name in ("kind", subject))
        for other in session.exec(later).all()
    )


def replace_pointer(session: Session, letter: Letter) -> None:
    """Let a group's new post delete the earlier one that only points to a private chat."""
    if letter.message_id or "replaces" in letter.params:
        return
    pointers = select(Letter).where(
        col(Letter.person_id).is_(None),
        Letter.cluster_id == letter.cluster_id,
        col(Letter.params)["forwarded"].as_boolean(),
        col(Letter.message_id).is_not(None),
    )
    if pointer := session.exec(pointers.limit(1)).first():
        letter.params = {**letter.params, "replaces": [pointer.chat_id, pointer.message_id]}
        pointer.message_id = None


def follow_group(session: Session, old: int, new: int, now: datetime) -> None:
    """Follow a group that has become a supergroup, and post the cards of its open votes there."""
    cluster = find_cluster_of_group(session, old)
    migrate_group(session, old, new, now)
    if cluster is not None:
        repost_open_calls(session, cluster.id, now)


def requeue_vote_cards(session: Session, topics: Iterable[str], now: datetime) -> set[str]:
    """Queue the calls and reminders of invalidated votes again, to be sent as edits.

    Returns the topics that must stay invalid, because one of their posts is locked or being sent.
    """
    motion_ids = list_topic_ids(topics, make_turnout_topic)
    if not motion_ids:
        return set()
    topic_by_id = _find_vote_posts(session, motion_ids)
    if not topic_by_id:
        return set()
    # Whoever has locked a post may be waiting for an alarm that this transaction holds.
    is_post = col(Letter.id).in_(topic_by_id)
    posts = session.exec(select(Letter).where(is_post).with_for_update(skip_locked=True)).all()
    postponed = {topic_by_id[locked] for locked in topic_by_id.keys() - {x.id for x in posts}}
    for post in posts:
        is_reminder = post.kind == GROUP_NEWS
        if post.state is LetterState.WAITING and post.held_until:
            postponed.add(topic_by_id[post.id])
        elif post.state is LetterState.SENT:
            pause = REMINDER_EDIT_PAUSE if is_reminder else EDIT_PAUSE
            post.state = LetterState.WAITING
            post.attempts = 0
            post.not_before = min(post.sent_at or now, now) + pause
            if is_reminder:
                post.params = {**post.params, "is_edit": True}
    return postponed


def _find_vote_posts(session: Session, motion_ids: Collection[int]) -> dict[int, str]:
    """Map the id of each call to these votes, and of each reminder of them, to the vote's topic."""
    motions = session.exec(
        select(Motion.id, Motion.cluster_id, Motion.session_id, Motion.opening)
        .join(Cluster, col(Cluster.id) == Motion.cluster_id)
        .where(col(Motion.id).in_(motion_ids), col(Cluster.group_chat_id).is_not(None))
    )
    openings = {(cluster, agenda, opening): motion for motion, cluster, agenda, opening in motions}
    topic_by_id: dict[int, str] = {}
    for (cluster, agenda, opening), motion in openings.items():
        call_key = make_group_key("ballot-opened", f"{agenda}:{opening}", cluster)
        calls = select(Letter.id).where(Letter.key == call_key)
        reminders = select(Letter.id).where(
            col(Letter.person_id).is_(None),
            col(Letter.key).startswith(f"{GROUP_NEWS}:due:ballot:{agenda}:{opening}:"),
        )
        letter_ids = session.scalars(calls.union_all(reminders))
        topic_by_id |= dict.fromkeys(letter_ids, make_turnout_topic(motion))
    return topic_by_id
