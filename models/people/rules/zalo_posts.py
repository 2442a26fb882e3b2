"""What the bot posts in a cluster's group and when, and what it is asked there."""

import re
from collections.abc import Collection
from datetime import datetime, timedelta
from enum import StrEnum
from typing import NamedTuple

from models.people.rules.quiet_hours import skip_quiet_hours
from models.shared.dates import ZONE
from models.shared.text import fold_text

QUIET_FROM, QUIET_TO = 21, 7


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


class PostRule(NamedTuple):
    """How a kind of post is treated. One without a topic is a reply, which is always sent."""

    topic: PostTopic | None
    wait: timedelta
    """How long it waits for other news, to share one message with it."""
    batch: Batch = Batch.NEWS


_BRIEFLY, _A_WHILE = timedelta(seconds=20), timedelta(minutes=15)
POST_RULES = {
    "linked": PostRule(None, timedelta(seconds=3)),
    "answer": PostRule(None, timedelta(), Batch.ANSWERS),
    "due": PostRule(PostTopic.REMINDERS, _BRIEFLY),
    "period-cancelled": PostRule(PostTopic.REMINDERS, _BRIEFLY),
    "meeting": PostRule(PostTopic.MEETINGS, _BRIEFLY),
    "meeting-eve": PostRule(PostTopic.MEETINGS, _BRIEFLY),
    "ballot-opened": PostRule(PostTopic.VOTES, _BRIEFLY, Batch.VOTES),
    "lot-announced": PostRule(PostTopic.VOTES, _BRIEFLY, Batch.LOTS),
    "ballot-counted": PostRule(PostTopic.RESULTS, _BRIEFLY, Batch.RESULTS),
    "lot-result": PostRule(PostTopic.RESULTS, _A_WHILE, Batch.RESULTS),
    "table": PostRule(PostTopic.RESULTS, _A_WHILE),
    "checkpoint": PostRule(PostTopic.CHECKPOINTS, timedelta(hours=4)),
}


def read_topics(stored: str) -> frozenset[PostTopic]:
    """Return the topics in a stored list of words."""
    return frozenset(topic for topic in PostTopic if topic in stored.split())


def is_post_wanted(kind: str, age: timedelta, muted: Collection[PostTopic]) -> bool:
    """Say whether a waiting post is still to be sent. A reminder's topic is that of each duty."""
    topic = POST_RULES[kind].topic
    return age <= (NEWS_LASTS if topic else REPLY_LASTS) and (topic not in muted or kind == "due")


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
    """It concerns the asker or their unit alone, so it is not answered in the group."""
    UNKNOWN = "unknown"
    HELP = "help"
    NEW_VOTE = "new-vote"
    CHOICE = "choice"
    """The writer seems to vote by a message in the group, which counts nothing."""


_ME = "(?:toi|minh|em|chi|anh|chau|ta)"
_PATTERNS = {
    GroupQuestion.PERSONAL: (
        r"dang nhap|mat khau|pin|(?:lay|xin|quen|gui|cap)(?: lai)? ma|ma (?:moi|tham gia)"
        rf"|(?:may|bao nhieu) diem|diem cua|(?:cua|don vi|co quan|ben) {_ME}|xin vang"
        r"|^(?:nop bai|nop bang|tu cham|cham diem|du hop|menu)(?: diem)?(?: a| nhe)?$|sign in|my"
    ),
    GroupQuestion.RESULTS: r"ket qua|xep hang|cong bo|dung (?:dau|nhat)|results?|ranking",
    GroupQuestion.VOTES: r"bieu quyet|bo phieu|bau|votes?|voting",
    GroupQuestion.MEETINGS: r"(?<!tong )(?<!phu )(?<!truong )hop|hoi nghi|meeting",
    GroupQuestion.DUE: (
        r"han|khi nao|bao gio|(?:chua|da) (?:nop|xong|ky)|con thieu|tien do|viec gi|nhac"
        r"|deadline|due|missing"
    ),
}
_ASKS = re.compile(r"\?|\b(?:nao|bao gio|o dau|may gio|ai|gi|hoi (?!nghi))\b")
_VOTE = "(?:bieu quyet|binh chon|bo phieu)"
_AGREE = "(?:dong y|nhat tri|tan thanh)"
_REQUESTS = {
    GroupQuestion.NEW_VOTE: (
        r"/(?:bieuquyet|binhchon|bophieukin|poll|vote)\b"
        rf"|(?:(?:{_ME}|xin|hay|muon|de nghi) ){{0,3}}(?:mo|tao|lay) (?:mot )?(?:cuoc )?{_VOTE}\b"
        rf"|(?:{_VOTE}|lay y kien)(?: nhanh)? ?:.*\?|(?:open|start|create) a (?:vote|poll)\b"
    ),
    GroupQuestion.RESULTS: r"/(?:ketqua|results?)\b",
    GroupQuestion.HELP: r"/help\b",
    GroupQuestion.PERSONAL: r"/(?:huy|chot|kiemphieu|bophieu|giahan|nop|tucham|nhacviec)\b",
    GroupQuestion.CHOICE: rf"(?:(?!ai |chua |nhung )\w+ ){{0,6}}{_AGREE}(?: a| nhe)?[^\w?]*$",
}
CALLS_FOR_VOTE = re.compile(
    rf"cho (?:anh (?:chi )?em|moi nguoi|cac don vi|ca cum|ca khoi) {_VOTE}:?(?= \w)"
)
_CHOOSES = re.compile(rf"\b(?:{_AGREE}|{_ME} (?:chon|bau)|(?:bau|bo phieu) cho)\b")


def read_request(text: str) -> GroupQuestion | None:
    """Classify a command or a sentence that concerns the bot even without a mention."""
    folded = fold_text(text)
    return next((kind for kind, pattern in _REQUESTS.items() if re.match(pattern, folded)), None)


def read_question(text: str, *, is_mention: bool) -> GroupQuestion | None:
    """Classify a message to the bot. None is for a mere remark in reply to a post, such as “ok”."""
    if request := read_request(text):
        return request
    folded = fold_text(text)
    if CALLS_FOR_VOTE.match(folded):
        return GroupQuestion.NEW_VOTE
    if _CHOOSES.search(folded) and not _ASKS.search(folded):
        return GroupQuestion.CHOICE
    if not is_mention and not _ASKS.search(folded):
        return None
    for question, pattern in _PATTERNS.items():
        if re.search(rf"\b(?:{pattern})\b", folded):
            return question
    return GroupQuestion.UNKNOWN if is_mention else None
