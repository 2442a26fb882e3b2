"""The state of a typed conversation, and the keys under which a screen's `kept` stores it."""

import zlib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from typing import Any, NamedTuple, Self

from handlers.toolkit.route import is_ballot_route, is_reply_route
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.casting.dissent import VOTE_REASON, UnsentReason

# Cards in people's chats hold these keys, so none of them may change.
TYPED = "typed-request"
GUESSED = "guessed-question"
PROPOSAL = "proposed-text"
SET_ASIDE = "text-set-aside"
ASIDE = "side-question"
COMMAND = "typed-command"
DONE = "done-command"
REMINDER = "typed-reminder"
DISPUTED = "disputed-proposal"
LAST_REPLY = "last-reply"
EVIDENCE_FIELD = "evidence-field"
SHEET_QUESTION = "sheet-question"
SCREEN_ABOVE = "screen-above"


class TypedText(NamedTuple):
    """A text that waits until its writer says what it is."""

    asks: str = ""
    """The field on which it was typed; empty if there was none."""
    text: str = ""


class TextProposal(NamedTuple):
    """A text for the field `asks` of the screen `route`."""

    route: str
    asks: str
    text: str
    meets_draft: bool = False
    """Whether the field already holds a draft, which the text may replace or continue."""

    @property
    def digest(self) -> str:
        """The short name by which a button refers to this very text."""
        return hash_typed_text(self.asks + self.text)


class LastReply(NamedTuple):
    """The answer that stands above a screen."""

    route: str
    suggestions: Sequence[str]
    """The routes that it has offered with “Did you mean one of these?”."""


class ScreenAbove(NamedTuple):
    """The Telegram message that was the card before a reply, and what is needed to redraw it."""

    message_id: int
    route: str
    kept: dict[str, Any]
    checksum: int


class _Format(NamedTuple):
    """How a value of the conversation is read from JSON, and written to it."""

    load: Callable[[Any], Any] = lambda stored: stored
    store: Callable[[Any], Any] = lambda value: value


_PLAIN = _Format()
_TYPED_TEXT = _Format(lambda stored: TypedText(*stored), list)
_TEXT_PROPOSAL = _Format(lambda stored: TextProposal(*stored), list)
_UNSENT_REASON = _Format(lambda stored: UnsentReason(*stored), list)
_SCREEN_ABOVE = _Format(lambda stored: ScreenAbove(**stored), ScreenAbove._asdict)
_LAST_REPLY = _Format(
    lambda stored: LastReply(stored[0], stored[1:]),
    lambda reply: [reply.route, *reply.suggestions],
)


def _store_as(key: str, stored_format: _Format = _PLAIN) -> dict[str, Any]:
    return {"key": key, "format": stored_format}


@dataclass(frozen=True, slots=True, repr=False)
class Conversation:
    """What a screen remembers of the texts that led to it. A field is None if it is not stored."""

    typed: TypedText | None = field(default=None, metadata=_store_as(TYPED, _TYPED_TEXT))
    guessed_field: str | None = field(default=None, metadata=_store_as(GUESSED))
    """The open field, if the bot has guessed it from a text. Its first answer is read back."""
    proposal: TextProposal | None = field(
        default=None, metadata=_store_as(PROPOSAL, _TEXT_PROPOSAL)
    )
    """The text that the screen reads back for confirmation."""
    set_aside: TextProposal | None = field(
        default=None, metadata=_store_as(SET_ASIDE, _TEXT_PROPOSAL)
    )
    """A text that was taken for a request, and that a press may still give to the field."""
    side_question: str | None = field(default=None, metadata=_store_as(ASIDE))
    """The route of the reply that has answered a question while a field was open.

    It is empty if that reply has no route. A following yes or no may be meant for the reply, and
    not for the field.
    """
    command: Mapping[str, Any] | None = field(default=None, metadata=_store_as(COMMAND))
    """The fields of the typed order that the screen reads back."""
    done_command: Mapping[str, Any] | None = field(default=None, metadata=_store_as(DONE))
    """The fields of the typed order that has just been carried out.

    “Kho bạc cũng vậy” (the same for the Treasury) repeats it for another unit.
    """
    reminder: Mapping[str, Any] | None = field(default=None, metadata=_store_as(REMINDER))
    """The fields of the reminder that the screen asks about, or has just set."""
    disputed: Sequence[str] | None = field(default=None, metadata=_store_as(DISPUTED))
    """The routes that would confirm a proposal which its writer has failed to correct."""
    last_reply: LastReply | None = field(default=None, metadata=_store_as(LAST_REPLY, _LAST_REPLY))
    evidence_field: str | None = field(default=None, metadata=_store_as(EVIDENCE_FIELD))
    """The field that takes a link or a number for the evidence that was just received."""
    sheet_question: str | None = field(default=None, metadata=_store_as(SHEET_QUESTION))
    """The route to which she returns after a question about a file."""
    screen_above: ScreenAbove | None = field(
        default=None, metadata=_store_as(SCREEN_ABOVE, _SCREEN_ABOVE)
    )
    """In Telegram, the screen above a reply. Its buttons go on working."""
    vote_reason: UnsentReason | None = field(
        default=None, metadata=_store_as(VOTE_REASON, _UNSENT_REASON)
    )

    @classmethod
    def load(cls, kept: Mapping[str, Any]) -> Self:
        """Read the conversation from what a turn, a screen or a card keeps."""
        stored = ((_FIELDS[key], value) for key, value in kept.items() if key in _FIELDS)
        return cls(**{x.name: x.metadata["format"].load(value) for x, value in stored})

    def to_kept(self) -> dict[str, Any]:
        """Return the fields that are set, as JSON values under their keys."""
        return {
            key: stored.metadata["format"].store(value)
            for key, stored in _FIELDS.items()
            if (value := getattr(self, stored.name)) is not None
        }

    def add_to(self, screen: Screen) -> Screen:
        """Return a screen that keeps the fields which are set here, and all its other input."""
        return replace(screen, kept={**screen.kept, **self.to_kept()})

    @property
    def is_about_order(self) -> bool:
        """Whether the screen reads back a typed order or a reminder, or is the receipt of one."""
        return bool(self.command or self.done_command or self.reminder)

    @property
    def awaits_confirmation(self) -> bool:
        """Whether the screen reads back a typed order or a text."""
        return bool(self.command or self.proposal)

    @property
    def typed_text(self) -> str:
        """The text that waits until its writer says what it is; empty if there is none."""
        return self.typed.text if self.typed else ""

    @property
    def suggestions(self) -> Sequence[str]:
        """The routes that the answer above the screen has offered."""
        return self.last_reply.suggestions if self.last_reply else ()


_FIELDS = {stored.metadata["key"]: stored for stored in fields(Conversation)}
CONVERSATION_KEYS = frozenset(_FIELDS)
"""Only the handlers of the bot's replies, the `ask.` routes, see what is stored under these."""
_PASSING_KEYS = CONVERSATION_KEYS - {PROPOSAL, DISPUTED}
_DRAFT_KEYS = frozenset({TYPED, COMMAND, REMINDER, VOTE_REASON})
"""The keys under which the `ask.` routes store their own unconfirmed input."""


def hash_typed_text(text: str) -> str:
    """Return a short name that ties a confirming button to the text that was read back."""
    return f"{zlib.crc32(text.encode()):08x}"


def drop_keys(kept: Mapping[str, Any], *keys: str) -> dict[str, Any]:
    """Return a copy of what a screen keeps, without these keys."""
    return {key: value for key, value in kept.items() if key not in keys}


def select_input(route: str, kept: Mapping[str, Any]) -> dict[str, Any]:
    """Return the unconfirmed input in a screen's `kept`.

    What belongs only to a reply above the screen, such as its suggestions, is left out.
    """
    passing = _PASSING_KEYS - _DRAFT_KEYS if is_reply_route(route) else _PASSING_KEYS
    return drop_keys(kept, *passing)


def hide_conversation(turn: Turn, route: str) -> Turn:
    """Return the turn without the conversation's keys, so a handler sees only its own input.

    The `ask.` routes see all of these keys, and a ballot sees the reason for a vote.
    """
    if is_reply_route(route) or CONVERSATION_KEYS.isdisjoint(turn.kept):
        return turn
    hidden = CONVERSATION_KEYS - {VOTE_REASON} if is_ballot_route(route) else CONVERSATION_KEYS
    return replace(turn, kept=drop_keys(turn.kept, *hidden))
