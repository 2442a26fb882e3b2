"""What the bot posts in a cluster's group and when, and what it is asked there."""

import re
from datetime import datetime, timedelta
from enum import StrEnum
from typing import NamedTuple

from models.people.rules.quiet_hours import skip_quiet_hours
from models.shared.dates import ZONE

QUIET_FROM = 21
QUIET_TO = 7


class PostTopic(StrEnum):
    """The kinds of news that the head can switch off."""

    REMINDERS = "reminders"
    MEETINGS = "meetings"
    VOTES = "votes"
    RESULTS = "results"
    CHECKPOINTS = "checkpoints"


class Batch(StrEnum):
    """Only posts of the same batch share a message."""

    NEWS = "news"
    ANSWERS = "answers"
    VOTES = "votes"
    RESULTS = "results"
    LOTS = "lots"


VOTE_POST_LENGTH = 300
"""Posts about votes or their results share a message up to this many characters."""
REPLY_LASTS, NEWS_LASTS = timedelta(hours=1), timedelta(days=3)
"""A post that could not be sent for this long is dropped."""
MEETING_CHECKED_EVERY = timedelta(minutes=15)
"""How often a post that waits for the end of a meeting is looked at."""


class PostRule(NamedTuple):
    """How a kind of post is treated. One without a topic is a reply, which is always sent."""

    topic: PostTopic | None
    wait: timedelta
    """How long it waits for other news, to share one message with it."""
    batch: Batch = Batch.NEWS

    @property
    def waits_for_closing(self) -> bool:
        """Whether it is kept back during a meeting, like all but replies, results and lots."""
        return self.topic is not None and self.batch not in (Batch.RESULTS, Batch.LOTS)


_BRIEFLY = timedelta(seconds=20)
_A_WHILE = timedelta(minutes=15)
POST_RULES = {
    "linked": PostRule(None, timedelta(seconds=3)),
    "answer": PostRule(None, timedelta(), Batch.ANSWERS),
    "due": PostRule(PostTopic.REMINDERS, _BRIEFLY),
    "period-cancelled": PostRule(PostTopic.REMINDERS, _BRIEFLY),
    "meeting": PostRule(PostTopic.MEETINGS, _BRIEFLY),
    "conference": PostRule(PostTopic.MEETINGS, _BRIEFLY),
    "meeting-eve": PostRule(PostTopic.MEETINGS, _BRIEFLY),
    "backup-restored": PostRule(PostTopic.VOTES, _BRIEFLY),
    "ballot-opened": PostRule(PostTopic.VOTES, _BRIEFLY, Batch.VOTES),
    "lot-announced": PostRule(PostTopic.VOTES, _BRIEFLY, Batch.LOTS),
    "ballot-counted": PostRule(PostTopic.RESULTS, _BRIEFLY, Batch.RESULTS),
    "lot-result": PostRule(PostTopic.RESULTS, _A_WHILE, Batch.RESULTS),
    "table": PostRule(PostTopic.RESULTS, _A_WHILE),
    "ranking": PostRule(PostTopic.RESULTS, _BRIEFLY, Batch.RESULTS),
    "meeting-summary": PostRule(PostTopic.RESULTS, _BRIEFLY, Batch.RESULTS),
    "meeting-checkpoint": PostRule(PostTopic.CHECKPOINTS, _BRIEFLY, Batch.RESULTS),
}


def read_topics(stored: str) -> frozenset[PostTopic]:
    """Return the topics in a stored list of words."""
    return frozenset(topic for topic in PostTopic if topic in stored.split())


def find_daytime(moment: datetime) -> datetime:
    """Return the first moment from this one on at which a group may be disturbed."""
    return skip_quiet_hours(moment, ZONE.key, QUIET_FROM, QUIET_TO)


class GroupQuestion(StrEnum):
    """What somebody in the group wants to know."""

    DUE = "due"
    MEETINGS = "meetings"
    VOTES = "votes"
    RESULTS = "results"
    PERSONAL = "personal"
    """Any request that has no answer which the whole group may know."""
    UNKNOWN = "unknown"
    HELP = "help"
    NEW_VOTE = "new-vote"
    CHOICE = "choice"
    """The writer seems to vote by a message in the group, which counts nothing."""
    FILE = "file"
    """A file was sent to the bot in the group, where none is read."""


CALLS_FOR_VOTE = re.compile(
    r"cho (?:anh (?:chi )?em|moi nguoi|cac don vi|ca cum|ca khoi)"
    r" (?:bieu quyet|binh chon|bo phieu):?(?= \w)"
)
