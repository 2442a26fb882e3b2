"""What a Zalo message can mean. `reading.py` returns one of these, and `acting.py` acts on it."""

from collections.abc import Sequence
from dataclasses import dataclass

from markupsafe import Markup

from bot.turns.events import Event
from bot.turns.meaning import Press, Say
from bot.turns.zalo_chat.ballot_replies import BallotReply, TypedVote
from bot.turns.zalo_chat.keywords import Order
from bot.turns.zalo_chat.option_keys import Option
from bot.turns.zalo_chat.stored_prompt import Prompt
from handlers.toolkit.advertised import Advertised


@dataclass(frozen=True, slots=True, repr=False)
class Choose:
    """A letter, figure, word or code chooses an option of a message."""

    option: Option


@dataclass(frozen=True, slots=True, repr=False)
class CarryOut:
    """A verb such as NỘP (submit) confirms the act that `prompt` has read back."""

    order: Order
    prompt: Prompt


@dataclass(frozen=True, slots=True, repr=False)
class CastVotes:
    """Codes such as P2, or the words of a choice, cast these votes."""

    ballots: BallotReply
    votes: Sequence[TypedVote]


@dataclass(frozen=True, slots=True, repr=False)
class Show:
    """A fixed word asks for a screen, and answers nothing on the card."""

    route: str


@dataclass(frozen=True, slots=True, repr=False)
class ResumeTask:
    """The text answers an interrupted reminder, whose only option opens its task."""

    route: str


@dataclass(frozen=True, slots=True, repr=False)
class RunCommand:
    """A word such as CHẤM (score) stands for a slash command."""

    command: Advertised
    notice: Markup | None = None


@dataclass(frozen=True, slots=True, repr=False)
class PassOn:
    """The message is read as in any other channel: it is a file, a table or a group's text."""

    event: Event


@dataclass(frozen=True, slots=True, repr=False)
class PassOnText:
    """The text is an answer or a request, and is read as in any other channel."""

    text: str
    ballots: BallotReply | None
    """Her ballots, if she may have meant the text as a vote and must be told that it cast none."""


ZaloMeaning = (
    Say
    | Press
    | Choose
    | CarryOut
    | CastVotes
    | Show
    | ResumeTask
    | RunCommand
    | PassOn
    | PassOnText
)
