"""Posts in the clusters' Zalo groups. Waiting posts of the same batch share a message."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from random import Random
from typing import NamedTuple

from sqlalchemy import update
from sqlmodel import Session, col, select

from bot.database import TRANSIENT, Database
from bot.sending.channel import (
    ChannelUnavailable,
    NotConfigured,
    Notification,
    Notifier,
    QuotaExhausted,
    RateLimited,
)
from bot.sending.styled_text import drop_middle_lines, measure_markup, split_bold
from bot.system.logs import log_error
from bot.timing.clock import Clock
from handlers.home.groups.posts import Params, is_post_wanted, merge_posts, write_post
from handlers.toolkit.i18n import load_cluster_translator
from handlers.toolkit.turn import Installation, Turn
from models.people.actions.channels.zalo_group import record_posting
from models.people.rules.zalo_posts import (
    MEETING_CHECKED_EVERY,
    POST_RULES,
    VOTE_POST_LENGTH,
    Batch,
    PostTopic,
    find_daytime,
    read_topics,
)
from models.people.tables import AddressKind, Cluster
from models.shared.messaging_tables import GroupPost, GroupProblem, ZaloGroup
from models.voting.queries.preparing.agenda import find_running_meeting

LONGEST = 2000
HOLD = timedelta(minutes=2)
"""How long a sender holds a message; if it dies, another sends it after this time."""
RETRY_AFTER = tuple(timedelta(minutes=minutes) for minutes in (1, 5, 15, 60))
"""The pauses after unanswered attempts. From the last one on, the group counts as not reached."""
QUOTA_RETRY_AFTER = timedelta(hours=6)


class MessageSection(NamedTuple):
    """A part of a message, and the queued posts that it stands for."""

    text: str
    batch: Batch
    posts: Sequence[GroupPost]


@dataclass(frozen=True, slots=True)
class OutgoingPost:
    """One message to a group, and the queued posts that it stands for."""

    cluster_id: int
    post_ids: Sequence[int]
    attempts: int
    content: Notification


class GroupSender:
    """Sends the due posts. Safe in several processes: each message is claimed in the database."""

    def __init__(
        self,
        database: Database,
        notifiers: Mapping[AddressKind, Notifier],
        clock: Clock,
        rng: Random,
        page: str,
    ) -> None:
        self._database = database
        self._notifiers = notifiers
        self._clock = clock
        self._rng = rng
        self._page = page

    async def send_due(self) -> int:
        """Send every group its due posts, and return how many messages were tried."""
        tried = 0
        while outgoing := await self._database.run(self._claim_next):
            await self._database.run(await self._try_delivery(outgoing))
            tried += 1
        return tried

    def _claim_next(self, session: Session) -> OutgoingPost | None:
        now = self._clock()
        due = select(GroupPost.cluster_id).where(col(GroupPost.due_at) <= now)
        groups = select(ZaloGroup).where(col(ZaloGroup.cluster_id).in_(due))
        for group in session.exec(groups.with_for_update(skip_locked=True)).all():
            if outgoing := self._prepare_message(session, group, now):
                return outgoing
        return None

    def _prepare_message(
        self, session: Session, group: ZaloGroup, now: datetime
    ) -> OutgoingPost | None:
        """Write and hold as many of a group's posts as fit one message; finish the outdated."""
        cluster = session.get_one(Cluster, group.cluster_id)
        topics = [topic for topic in PostTopic if topic not in read_topics(group.muted)]
        posts = {post.id: post for post in _select_posts(session, group, cluster, now)}
        t = load_cluster_translator(cluster)
        turn = Turn(
            session=session,
            now=now,
            t=t,
            rng=self._rng,
            chat_id=0,
            private=False,
            installation=Installation(page=self._page),
        )
        waiting = [(post.id, post.kind, post.params) for post in posts.values()]
        written = [
            MessageSection(
                _write_safely(turn, cluster.id, kind, params),
                POST_RULES[kind].batch,
                [posts[post_id] for post_id in ids],
            )
            for ids, kind, params in merge_posts(waiting, topics)
        ]
        sections, taken = _fill_message(written, now)
        if not taken:
            return None
        text, bold = split_bold("\n\n".join(sections))
        content = Notification(
            address=group.address or "", subject="", text=text, key=taken[0].key, at=now, bold=bold
        )
        attempts = max(post.attempts for post in taken)
        return OutgoingPost(cluster.id, [post.id for post in taken], attempts, content)

    async def _try_delivery(self, outgoing: OutgoingPost) -> partial[None]:
        """Send once, and return the database work that records the outcome."""
        record = partial(_record_outcome, outgoing=outgoing, now=self._clock())
        if (notifier := self._notifiers.get(AddressKind.ZALO_BOT)) is None:
            return partial(record, problem=GroupProblem.UNANSWERED)
        try:
            await notifier.notify(outgoing.content)
        except RateLimited as error:
            return partial(record, retry_after=timedelta(seconds=error.seconds))
        except QuotaExhausted:
            return partial(record, problem=GroupProblem.SPENT, retry_after=QUOTA_RETRY_AFTER)
        except ChannelUnavailable, NotConfigured:
            pause = RETRY_AFTER[min(outgoing.attempts, len(RETRY_AFTER) - 1)]
            problem = GroupProblem.UNANSWERED if pause == RETRY_AFTER[-1] else None
            return partial(record, problem=problem, retry_after=pause)
        except Exception as error:  # noqa: BLE001 - Zalo does not say how a removal is reported
            log_error("zalo-group", error)
            return partial(record, problem=GroupProblem.REFUSED)
        return record


def _select_posts(
    session: Session, group: ZaloGroup, cluster: Cluster, now: datetime
) -> list[GroupPost]:
    """Return the posts that may go out now, if one of them is due; drop or defer the others."""
    waiting = session.exec(
        select(GroupPost)
        .where(GroupPost.cluster_id == cluster.id, col(GroupPost.due_at).is_not(None))
        .where((col(GroupPost.not_before) <= now) | (col(GroupPost.due_at) <= now))
        .order_by(col(GroupPost.id))
    ).all()
    is_open = group.address is not None and cluster.archived_at is None
    morning = find_daytime(now)
    muted = read_topics(group.muted)
    ready = []
    for post in waiting:
        if not is_open or not is_post_wanted(post.kind, now - post.made_at, muted):
            post.due_at = None
            continue
        rule = POST_RULES[post.kind]
        if rule.topic and morning > now:
            post.due_at = post.not_before = morning
        elif rule.waits_for_closing and find_running_meeting(session, cluster.id, now):
            post.due_at = now + MEETING_CHECKED_EVERY
        else:
            ready.append(post)
    return ready if _is_any_due(ready, now) else []


def _fill_message(
    written: Sequence[MessageSection], now: datetime
) -> tuple[list[str], list[GroupPost]]:
    """Hold the posts whose texts fit one message, and return both. Those without a text end."""
    for post in (post for section in written if not section.text for post in section.posts):
        post.due_at = None
    written = [section for section in written if section.text]
    batch = _choose_batch(written, now)
    room = VOTE_POST_LENGTH if batch in (Batch.VOTES, Batch.RESULTS) else LONGEST
    texts = list[str]()
    taken = list[GroupPost]()
    for section in (section for section in written if section.batch is batch):
        fits = not texts or measure_markup("\n\n".join([*texts, section.text])) <= room
        for post in section.posts:
            post.due_at = post.not_before = now + HOLD if fits else now
        if fits:
            texts.append(section.text)
            taken += section.posts
    return texts, taken


def _choose_batch(written: Sequence[MessageSection], now: datetime) -> Batch | None:
    """Return the batch to send. Results go before a new vote or other news, which stand last."""
    due = next((section.batch for section in written if _is_any_due(section.posts, now)), None)
    has_results = any(section.batch is Batch.RESULTS for section in written)
    return Batch.RESULTS if has_results and due in (Batch.VOTES, Batch.NEWS) else due


def _is_any_due(posts: Sequence[GroupPost], now: datetime) -> bool:
    return any(post.due_at and post.due_at <= now for post in posts)


def _write_safely(turn: Turn, cluster_id: int, kind: str, params: Params) -> str:
    try:
        return drop_middle_lines(str(write_post(turn, cluster_id, kind, params)), LONGEST)
    except TRANSIENT:
        raise
    except Exception as error:  # noqa: BLE001 - one bad post must not hold up the others
        log_error("zalo-group", error)
        return ""


def _record_outcome(
    session: Session,
    outgoing: OutgoingPost,
    now: datetime,
    problem: GroupProblem | None = None,
    retry_after: timedelta | None = None,
) -> None:
    """Finish the posts of a message, or set their next attempt."""
    if problem or not retry_after:
        record_posting(session, outgoing.cluster_id, problem, now)
    posts = update(GroupPost).where(col(GroupPost.id).in_(outgoing.post_ids))
    if retry_after:
        later = now + retry_after
        session.execute(
            posts.values(due_at=later, not_before=later, attempts=outgoing.attempts + 1)
        )
    else:
        session.execute(posts.values(due_at=None, sent_at=None if problem else now))
