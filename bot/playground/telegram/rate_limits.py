"""Telegram's rate limits. The real ones are unpublished and change; these are typical."""

from dataclasses import dataclass
from datetime import datetime
from math import ceil

from bot.playground.errors import make_flood_error
from bot.playground.telegram.chats import Chat
from bot.timing.clock import Clock


@dataclass(frozen=True, slots=True)
class FloodLimits:
    """The sustained rates and burst sizes for messages: per chat, per group and overall."""

    chat_per_second: float = 1.0
    chat_burst: int = 20
    group_per_minute: int = 20
    all_per_second: float = 30.0
    all_burst: int = 30


class _Bucket:
    """A token bucket that refills with the world's clock."""

    def __init__(self, rate: float, size: int, now: datetime) -> None:
        self.rate = rate
        self.size = size
        self.tokens = float(size)
        self.at = now

    def wait(self, now: datetime) -> float:
        """Refill the bucket; return the seconds until a token is available, or 0."""
        elapsed = max((now - self.at).total_seconds(), 0.0)
        self.tokens = min(self.tokens + elapsed * self.rate, self.size)
        self.at = now
        return 0.0 if self.tokens >= 1 else (1 - self.tokens) / self.rate


class Flood:
    """Counts what the bot sends and edits, per chat and in all."""

    def __init__(self, limits: FloodLimits, clock: Clock) -> None:
        self.limits = limits
        self.clock = clock
        self.buckets: dict[int, _Bucket] = {}
        self.all = _Bucket(limits.all_per_second, limits.all_burst, clock())

    def pass_one(self, chat: Chat) -> None:
        """Count one message to the chat.

        Raises:
            ApiError: 429 with retry_after, when it does not fit; then nothing is counted.
        """
        now = self.clock()
        if chat.id not in self.buckets:
            self.buckets[chat.id] = self._make_bucket(chat, now)
        buckets = self.all, self.buckets[chat.id]
        wait = max(bucket.wait(now) for bucket in buckets)
        if wait > 0:
            raise make_flood_error(max(ceil(wait), 1))
        for bucket in buckets:
            bucket.tokens -= 1

    def _make_bucket(self, chat: Chat, now: datetime) -> _Bucket:
        limits = self.limits
        if chat.type == "private":
            return _Bucket(limits.chat_per_second, limits.chat_burst, now)
        return _Bucket(limits.group_per_minute / 60, limits.group_per_minute, now)
