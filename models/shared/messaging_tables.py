"""The messaging tables: inbox, cards, outbox, notifications, leases and reminder alarms."""

from datetime import date, datetime
from enum import StrEnum
from typing import Any

from sqlalchemy import JSON, BigInteger, Column, Index, Text, text
from sqlmodel import Field, col

from models.shared.stored_screen import StoredScreen
from models.shared.tables import Table, inline_enum, make_enum_column, make_long_id


class Inbox(Table, table=True):
    """A raw update, written before it is acknowledged, emptied when it is done."""

    update_id: int = Field(sa_type=BigInteger, primary_key=True)
    lane: int = Field(sa_type=BigInteger)
    """The sender. One person's updates are handled one at a time, in the order of their ids."""
    body: str = Field(sa_column=Column(Text, nullable=False))
    received_at: datetime
    done_at: datetime | None = Field(default=None)
    error: str | None = Field(default=None, max_length=40)
    """The reference of the unexpected error that this update caused, if any."""

    __table_args__ = (
        Index(
            "ix_inbox_waiting",
            "lane",
            "update_id",
            sqlite_where=text("done_at IS NULL"),
            postgresql_where=text("done_at IS NULL"),
        ),
    )


class Card(Table, table=True):
    """The current screen of a chat; see `docs/design/messages.md`."""

    chat_id: int = Field(sa_type=BigInteger, primary_key=True)
    person_id: int | None = Field(default=None, foreign_key="person.id")
    """Whose card it is; none for a group's."""
    message_id: int | None = Field(default=None, sa_type=BigInteger)
    route: str = Field(default="", max_length=80)
    """The payload that draws this screen again."""
    topic: str = Field(default="", max_length=40, index=True)
    """What the screen is about; invalidating that topic redraws it."""
    asks: str = Field(default="", max_length=80)
    """The route, with its arguments, that handles a typed reply."""
    takes: str = Field(default="", max_length=80, sa_column_kwargs={"server_default": ""})
    """The route, with its arguments, that handles a sent file."""
    kept: dict[str, Any] = Field(default_factory=dict, sa_column=Column(JSON, nullable=False))
    """What the person has typed on the way to this screen and not yet confirmed."""
    screen: StoredScreen = Field(default_factory=dict, sa_column=Column(JSON, nullable=False))
    wanted: int = Field(default=0)
    shown: int = Field(default=0)
    fresh_from: int = Field(default=1)
    """A message sent for a version before this one is replaced by a new one at the bottom."""
    made: int = Field(default=0)
    """The version (`wanted`) for which the present message was sent."""
    buried: bool = Field(default=False)
    """Later messages stand below it in the chat."""
    drawn_at: datetime | None = Field(default=None, index=True)
    """When its content last changed."""
    holds_until: date | None = Field(default=None)
    """The first day on which the date alone may change the screen; None means daily."""
    used_at: datetime | None = Field(default=None)
    """When its person last did something here; letters go to the chat that was used last."""
    unasked_at: datetime | None = Field(default=None)
    """When it last changed to another screen, or showed a next question by itself."""
    not_before: datetime | None = Field(default=None)
    attempts: int = Field(default=0)
    held_by: str | None = Field(default=None, max_length=36)
    held_until: datetime | None = Field(default=None)
    dead: bool = Field(default=False)
    """The chat cannot be written to, until it shows activity again."""
    drafts: list[dict[str, Any]] | None = Field(
        default=None, sa_column=Column(JSON(none_as_null=True))
    )
    """Unsent work, which outlives the screen that it was typed on."""
    parked: list[dict[str, Any]] | None = Field(
        default=None, sa_column=Column(JSON(none_as_null=True))
    )
    """The unconfirmed input of the person's other browser tabs, newest first."""

    __table_args__ = (
        Index(
            "ix_card_behind",
            "chat_id",
            sqlite_where=text("shown < wanted"),
            postgresql_where=text("shown < wanted"),
        ),
        Index(
            "ix_card_held",
            "held_by",
            sqlite_where=text("held_by IS NOT NULL"),
            postgresql_where=text("held_by IS NOT NULL"),
        ),
    )


class Mark(Table, table=True):
    """An invalidation of a topic. Turns only insert these, so that none waits for a lock."""

    id: int = Field(default=None, sa_column=make_long_id())
    topic: str = Field(max_length=40)
    by: int | None = Field(default=None, sa_type=BigInteger)
    """The chat that made the change; its card was drawn in the same turn."""


class Topic(Table, table=True):
    """How often a topic has changed, not counting the marks that still wait."""

    name: str = Field(max_length=40, primary_key=True)
    changes: int = Field(sa_type=BigInteger)


class LetterState(StrEnum):
    """A letter's delivery state; a `dropped` one was no longer true when it was due."""

    WAITING = "waiting"
    SENT = "sent"
    DROPPED = "dropped"
    DEAD = "dead"


NOT_NOTIFIED = "not notified"
"""The error of a letter that has reached a page, while its notification could not leave."""
REPLY_ROUTES = "reply_routes"
"""The parameter in which a sent letter notes the screens that take a typed reply to it."""


class Letter(Table, table=True):
    """A message in the outbox. Its unique key ensures that it is queued only once."""

    id: int = Field(default=None, sa_column=make_long_id())
    key: str = Field(max_length=120, unique=True)
    kind: str = Field(max_length=40)
    person_id: int | None = Field(default=None, foreign_key="person.id", index=True)
    """The recipient; None for a letter to a cluster's group."""
    cluster_id: int | None = Field(default=None, foreign_key="cluster.id")
    """The cluster whose group receives it, if no person does."""
    params: dict[str, Any] = Field(default_factory=dict, sa_column=Column(JSON, nullable=False))
    made_at: datetime
    not_before: datetime
    attempts: int = Field(default=0)
    held_until: datetime | None = Field(default=None)
    state: LetterState = Field(sa_column=make_enum_column(LetterState))
    sent_at: datetime | None = Field(default=None)
    message_id: int | None = Field(default=None, sa_type=BigInteger)
    chat_id: int | None = Field(default=None, sa_type=BigInteger)
    """The chat that it was sent to, since a person may have several accounts."""
    error: str | None = Field(default=None, max_length=200)
    tells: list[list[str]] = Field(
        default_factory=list, sa_column=Column(JSON, nullable=False, server_default="[]")
    )
    """The things that it mentions, as (key, text). When one is done, the message is edited."""
    open: bool = Field(default=False, sa_column_kwargs={"server_default": text("false")})
    """It was sent, and mentions or calls for something that is not done yet."""
    stale: bool = Field(default=False, sa_column_kwargs={"server_default": text("false")})
    """The sent message has to be edited; or, while quiet hours hold it, written on the page."""

    __table_args__ = (
        Index(
            "ix_letter_waiting",
            "not_before",
            sqlite_where=text("state = 'waiting'"),
            postgresql_where=text("state = 'waiting'"),
        ),
        Index(
            "ix_letter_open",
            "person_id",
            sqlite_where=text("open = 1"),  # SQLite uses it only if the query is worded alike
            postgresql_where=text("open"),
        ),
        Index(
            "ix_letter_stale",
            "id",
            sqlite_where=text("stale = 1"),
            postgresql_where=text("stale"),
        ),
    )


IS_WAITING = col(Letter.state) == inline_enum(LetterState.WAITING)
"""The condition for every query that looks for unsent letters."""


class PageLetter(Table, table=True):
    """A letter as shown on its reader's page."""

    id: int = Field(default=None, sa_column=make_long_id())
    chat_id: int = Field(sa_type=BigInteger, index=True)
    letter_id: int = Field(sa_type=BigInteger, unique=True)
    """Unique, so that a letter sent again after a crash appears once."""
    screen: StoredScreen = Field(default_factory=dict, sa_column=Column(JSON, nullable=False))
    made_at: datetime
    seen_at: datetime | None = Field(default=None)
    """When it was first on its reader's screen. Until then it is new."""


class PageReply(Table, table=True):
    """The result of a browser's request."""

    id: int = Field(default=None, sa_column=make_long_id())
    update_id: int = Field(sa_type=BigInteger, index=True)
    chat_id: int = Field(sa_type=BigInteger)
    device: str = Field(max_length=64)
    kind: str = Field(max_length=20)
    origin: str = Field(max_length=80)
    """The screen on which the request was made."""
    route: str = Field(max_length=80)
    """The screen to which it led."""
    refused: bool
    sealed: str = Field(sa_column=Column(Text, nullable=False))
    """The answer, refused text and one-time codes, which only that browser can decrypt."""
    files: list[dict[str, Any]] | None = Field(sa_column=Column(JSON(none_as_null=True)))
    """None while the files are being rendered."""
    made_at: datetime = Field(index=True)

    __table_args__ = (Index("ix_pagereply_browser", "chat_id", "device", "id"),)


class PendingNotification(Table, table=True):
    """A person's pending notification that letters wait on their page.

    Each person has one row: letters that arrive while it is pending join the same notification.
    """

    __tablename__ = "ring"

    person_id: int = Field(foreign_key="person.id", primary_key=True)
    letters: list[int] = Field(default_factory=list, sa_column=Column(JSON, nullable=False))
    """The letters that have not been announced yet."""
    number: int = Field(default=0)
    """How many of the person's notifications have ended; a retry keeps the same number."""
    since: datetime
    due_at: datetime | None = Field(default=None, index=True)
    """When to send it; None while nothing is pending."""
    attempts: int = Field(default=0)
    passed: list[str] = Field(default_factory=list, sa_column=Column(JSON, nullable=False))
    """The kinds of address that did not respond for this notification."""


HEARTBEAT = "present"
"""The lease without an owner, whose `until` is when any process last could receive and store."""
HEARTBEAT_NAMES = (HEARTBEAT, "alive")
"""The second is its name up to 0.6.0."""
RUNNING = "running:"
"""Begins the name of a lease that only a clean stop deletes; `until` is its owner's heartbeat."""


class Lease(Table, table=True):
    """A lease on a job that only one process may run at a time, such as sending letters."""

    name: str = Field(max_length=40, primary_key=True)
    owner: str = Field(max_length=36)
    until: datetime


class ChannelHearing(Table, table=True):
    """Until when a chat channel is known to have delivered what people sent."""

    channel: str = Field(max_length=20, primary_key=True)
    until: datetime
    warned_at: datetime | None = Field(default=None)
    """When the operator was last mailed that the channel is not heard."""


class SharedFolder(Table, table=True):
    """The mark by which every process recognises the installation's FILES_DIR or KEYS_DIR."""

    setting: str = Field(max_length=20, primary_key=True)
    mark: str = Field(max_length=32)


class ZaloToken(Table, table=True):
    """The access and refresh tokens of a Zalo Official Account; a renewal replaces both."""

    app_id: str = Field(max_length=40, primary_key=True)
    access: str = Field(sa_column=Column(Text, nullable=False))
    refresh: str = Field(sa_column=Column(Text, nullable=False))
    until: datetime
    began_with: str = Field(max_length=64)
    """The hash of the token that the operator configured; a different one starts over."""


class ZaloGuest(Table, table=True):
    """Where a Zalo chat is answered between presenting a valid code and getting its account."""

    chat_id: int = Field(
        sa_type=BigInteger, primary_key=True, sa_column_kwargs={"autoincrement": False}
    )
    kind: str = Field(max_length=20)
    address: str = Field(max_length=254)
    heard_at: datetime


class ZaloUsage(Table, table=True):
    """How many messages were sent through one of Zalo's platforms in a month."""

    kind: str = Field(max_length=20, primary_key=True)
    month: str = Field(max_length=7, primary_key=True)
    sent: int
    refusals: int = Field(default=0, sa_column_kwargs={"server_default": "0"})
    """How many messages in a row Zalo has refused for exceeding a quota."""
    paused_until: datetime | None = Field(default=None)
    """Nothing is sent before then, because of the last such refusal."""
    to_strangers: int = Field(default=0, sa_column_kwargs={"server_default": "0"})
    """How many replies were granted to people and groups that belong to no cluster."""


class ChannelProof(Table, table=True):
    """When a channel last carried a message in each direction, and its last error."""

    channel: str = Field(max_length=20, primary_key=True)
    sent_at: datetime | None = Field(default=None)
    heard_at: datetime | None = Field(default=None)
    report: str = Field(default="", max_length=1000)
    """The reply's structure and codes, without any secret, name or text."""
    reported_at: datetime | None = Field(default=None)
    code_hash: str = Field(default="", max_length=64)
    """Of the code in the administrator's trial mail."""
    unanswered_since: datetime | None = Field(default=None)
    """When the first message went out after which none has come back."""
    unanswered_days: int = Field(default=0, sa_column_kwargs={"server_default": "0"})
    """On how many days messages have gone out since."""
    is_operator_warned: bool = Field(
        default=False, sa_column_kwargs={"server_default": text("false")}
    )
    receiving: str = Field(default="", max_length=10, sa_column_kwargs={"server_default": ""})
    """A `Receiving`; empty for a channel that has no such choice."""
    receiving_since: datetime | None = Field(default=None)
    webhook_fault: str = Field(default="", max_length=200, sa_column_kwargs={"server_default": ""})
    """Why it polls although it has a webhook."""
    send_failure: str = Field(default="", max_length=200, sa_column_kwargs={"server_default": ""})
    """Why the last attempt to send failed; empty if it worked."""
    receive_failure: str = Field(
        default="", max_length=200, sa_column_kwargs={"server_default": ""}
    )


class ChannelErrorCount(Table, table=True):
    """How often a call to a channel has ended with one error code."""

    channel: str = Field(max_length=20, primary_key=True)
    call: str = Field(max_length=40, primary_key=True)
    code: str = Field(max_length=200, primary_key=True)
    times: int
    last_at: datetime
    outline: str = Field(max_length=1000)
    """The structure of the last such reply, without any secret, name or text."""


class ChannelTrial(Table, table=True):
    """The operator's last connection trial of a channel."""

    channel: str = Field(max_length=20, primary_key=True)
    code: str = Field(max_length=6)
    step: str = Field(max_length=20)
    """A `TrialStep`."""
    ends_at: datetime
    writer: str = Field(default="", max_length=16)
    """A hash of the id of the chat that has sent the code."""
    seen: list[str] = Field(default_factory=list, sa_column=Column(JSON, nullable=False))
    """Hashes of the ids of its messages, any of which may come again."""
    digits: str = Field(default="", max_length=10)
    paused_at: int = Field(default=0, sa_type=BigInteger)
    """Milliseconds by the channel's clock."""
    results: dict[str, str] = Field(default_factory=dict, sa_column=Column(JSON, nullable=False))


class GroupProblem(StrEnum):
    """Why the last post did not reach a Zalo group."""

    REFUSED = "refused"
    """Most likely the bot has been removed from it."""
    SPENT = "spent"
    UNANSWERED = "unanswered"


class ZaloGroup(Table, table=True):
    """A cluster's own Zalo group. `address` is None until a code has linked one."""

    cluster_id: int = Field(foreign_key="cluster.id", primary_key=True)
    address: str | None = Field(default=None, max_length=254, unique=True)
    code_hash: str = Field(default="", max_length=64)
    code_until: datetime | None = Field(default=None)
    muted: str = Field(default="", max_length=100)
    """The topics that the head has switched off; see `read_topics`."""
    trouble: GroupProblem | None = Field(
        default=None, sa_column=make_enum_column(GroupProblem, nullable=True)
    )
    posted_at: datetime | None = Field(default=None)


class GroupPost(Table, table=True):
    """News for a Zalo group. Like a letter it is queued once, and worded when it is sent."""

    id: int = Field(default=None, sa_column=make_long_id())
    key: str = Field(max_length=120, unique=True)
    cluster_id: int = Field(foreign_key="cluster.id", index=True)
    kind: str = Field(max_length=40)
    params: dict[str, Any] = Field(default_factory=dict, sa_column=Column(JSON, nullable=False))
    made_at: datetime
    not_before: datetime
    """From then on it goes out with any other post that is due."""
    due_at: datetime | None = Field(default=None, index=True)
    """When it goes out by itself; None once it is sent or dropped."""
    attempts: int = Field(default=0)
    sent_at: datetime | None = Field(default=None)


class Alarm(Table, table=True):
    """When a cluster's reminders are checked next; see `docs/design/year.md`."""

    cluster_id: int = Field(foreign_key="cluster.id", primary_key=True)
    at: datetime = Field(index=True)
    ran_until: datetime
    """All reminders due up to this moment have been handled."""
