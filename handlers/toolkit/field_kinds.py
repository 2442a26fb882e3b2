"""The kinds of text field. A field's kind decides what a text that is typed there may change.

Each field names its kind in `on.text`, and `intents/fields/unconfirmed_text.py` enforces it.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass

from markupsafe import Markup

from handlers.toolkit.deadlines import parse_deadline
from handlers.toolkit.steering import is_steering_word
from handlers.toolkit.turn import Turn
from models.criteria.rules.spoken_answers import strip_wording
from models.shared.grammar.name_parsing import strip_name_courtesies
from models.shared.refusals import Refusal

DraftReader = str | Callable[..., str]
"""The key of `Turn.kept` that holds a draft's text, or a function that returns that text.

The function takes the turn and, if it needs them, the handler's first parameters.
"""
_VALUE_WORD = re.compile(r"\S*[0-9@/]\S*|[ivx]+[,;]?|[%=,;-]|diem|ngay|so|ma:?")
_WORDS_OF_A_NAME = range(2, 7)


def is_plain_value(turn: Turn) -> bool:
    """Say whether the text holds only figures, codes or an address, apart from courtesies."""
    words = [word for line in turn.text.splitlines() for word in strip_wording(line).split()]
    return "?" not in words and all(map(_VALUE_WORD.fullmatch, words))


def is_name(turn: Turn) -> bool:
    """Say whether the text is a few capitalised words, apart from courtesies, and no verb."""
    name = strip_name_courtesies(turn.text)
    if is_steering_word(name):
        return False

    words = name.split()
    return name.istitle() and len(words) in _WORDS_OF_A_NAME and all(map(str.isalpha, words))


def is_moment(turn: Turn) -> bool:
    """Say whether the text is a day or a time, apart from courtesies."""
    try:
        parse_deadline(turn.text, turn.written)
    except Refusal:
        return False
    return True


@dataclass(frozen=True, slots=True)
class OwnValue:
    """The writer's own value. It is saved at once if it is bare; anything else is proposed."""

    is_bare: Callable[..., bool] = is_plain_value
    """Takes the turn and, if it needs them, the handler's first parameters."""
    read_back: Callable[..., Markup] | None = None
    """Returns the question about a proposed text, if its words alone do not show what would be
    saved. Called like `is_bare`."""


@dataclass(frozen=True, slots=True)
class OwnDraft:
    """The writer's own text. It is shown as her draft, or proposed if it would be stored."""

    draft: DraftReader = ""
    """Finds the text that a further one would replace; empty if the handler only adds."""
    is_stored: bool = False
    """The handler may write at once: it overwrites nothing, and previews something unsent."""
    takes_questions: bool = False
    """A question is a usual text here, and is not meant for the bot."""
    is_bare: Callable[..., bool] | None = None
    """As for an `OwnValue`, if the field also takes times or figures."""
    doubt: Callable[..., Markup] | None = None
    """Returns what is asked first about a text that does not look like an answer; else nothing."""
    name_replacing: Callable[..., Markup] | None = None
    """Returns the label of the button that replaces the draft, if “Replace” could mean a part."""
    is_long: bool = False
    """The text may come in several messages, which are joined while it waits to be saved."""
    claims: Callable[..., bool] | None = None
    """Recognises answers that are like orders, such as “vắng Ba Đình”. Called like `is_bare`."""
    leaves_numbers: bool = False
    """A figure alone is no answer here, so in Zalo it still picks a line of the screen's list."""
    is_content: bool = False
    """The text goes into a paper as it is typed. So a word that is meant for the bot is not taken,
    and a message that the chat may have cut waits for its rest."""


@dataclass(frozen=True, slots=True)
class ForOthers:
    """A text that reaches or scores somebody else. It takes effect only by a press."""

    draft: DraftReader = ""
    """As for a `OwnDraft`, if the handler shows a preview of its own."""
    takes_questions: bool = False
    claims: Callable[[str], bool] | None = None
    """Recognises statements that the handler reads itself, even if they sound like a request."""


Kind = OwnValue | OwnDraft | ForOthers
