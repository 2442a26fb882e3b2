"""Decorators that register a handler under a route name, and the tables that they fill.

    @on.show("practice.show")
    def show_practice(turn: Turn, practice_id: int, page: int = 0) -> Screen: ...

serves the payload `practice.show:7:2`. Other handlers call the function with ordinary arguments.
A decorator's keywords are the route's `Traits`. Code that serves every feature, such as a channel,
calls `get_traits`, or asks a named question such as `is_home`. It still compares some routes by
name; `tests/bot/test_layer_rules.py` keeps their number from growing.
Code above the features takes this module from `handlers.routing_tables`, which fills the tables.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from inspect import signature
from typing import Any, Concatenate, Literal, TypeVar

from handlers.toolkit.arguments import with_args
from handlers.toolkit.field_kinds import ForOthers, Kind
from handlers.toolkit.handler_tables import HandlerTable, LetterTable, LetterWriter
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import get_route_name
from handlers.toolkit.screen import Screen, Urgency
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import Describer, UnsavedInput, Work

FollowUp = Callable[[Turn, Mapping[str, Any], Sequence[tuple[str, str]]], Screen | None]
Sequel = Callable[[Turn, str, Screen], Screen]
"""Takes a served route and its handler's screen, and returns the screen that is shown."""
Need = Literal["file", "grid", "pin", "token", "personal data"]
"""What a route handles that Zalo cannot carry, or must not."""
ErrandOrigin = Literal["chair", "vote"]
"""Where a side task may begin: at the chair's screen, or at a vote that waits for sheets."""
FileInput = Literal["several files", "caption", "evidence", "table", "sheet"]
"""What a file's handler accepts, beyond one document or photo.

- several files: each is added to the others, and replaces none.
- caption: it reads the text that is sent with a file.
- evidence: for the unit's sheet. This includes several files and a caption.
- table: it may be a CSV or text file.
- sheet: a filled table, for the sheet that is the route's first argument. This includes a table.
"""
ScreenSubject = Literal["item", "appraisal", "dispute", "proposal", "room"]
"""What a screen is about, so that a text typed there need not name it.

- item: the item of the criteria whose number is the route's second argument.
- appraisal: the appraisal of the sheet that is its first argument.
- dispute: the explanation or objection that is its first argument.
- proposal: what the bot has understood of a typed text, which the next text may correct.
- room: what the chair reports of the meeting, such as raised hands or nominees.
"""
LetterReply = Literal["points", "date", "text", "objection"]
"""What a screen takes from somebody who answers a letter that leads to it, without a press."""
Joining = Literal["seat", "login"]
"""What somebody gets by confirming a code: an invitation's seat, or one more login of her own."""
H = TypeVar("H", bound=Callable[Concatenate[Turn, ...], Screen])
W = TypeVar("W", bound=LetterWriter)
F = TypeVar("F", bound=FollowUp)
S = TypeVar("S", bound=Sequel)


@dataclass(frozen=True, slots=True)
class Traits:
    """What the handlers of a route's name have declared. A screen and a question may share one."""

    needs: Need | None = None
    """Why the route is not offered in Zalo."""
    word: Word | None = None
    """What is sent in Zalo to choose it, such as OPEN. Without one, an act that is not light takes
    the verb of its button's label."""
    concludes: Work | None = None
    """What is handed in from here, such as a sheet, whose id is the route's first argument. The
    route runs only once all unsaved input for it has been saved or dropped."""
    in_group: bool = False
    """It is a button of a group's status card. No other may be pressed there."""
    returns_to: ErrandOrigin | None = None
    """It finishes a side task. A user who came from that screen is taken back to it."""
    sequel: Sequel | None = None
    """Goes on from its screen, for a feature that the route's own may not import."""

    # Of a screen
    holds: Callable[[Turn], UnsavedInput | None] | None = None
    """Describes the unsaved input that the screen shows for confirmation. That input is then kept
    through any interruption, or else said to be dropped."""
    about: frozenset[ScreenSubject] = frozenset()
    overview: bool = False
    """It shows how things stand. It asks nothing, even if its main button is an act."""
    is_step: bool = False
    """Its main button moves a vote or a meeting on. Whoever only types words of that button is
    told that nothing was done."""
    takes_reply: LetterReply | None = None
    has_papers: bool = False
    """Its subject has papers of its own, such as a signed page. A file that is sent to it unasked
    may be one of those, so it is not imported as the criteria table."""

    # Of an act
    light: bool = False
    """It changes only the user's own draft or reply, which she can put right. In Zalo, which has no
    buttons, only such an act is chosen by a single letter, such as “A”."""
    coded: bool = False
    """It answers a question that the bot puts unasked, such as a roll call. In Zalo it is chosen by
    a code that names the question, so other messages may come in between."""
    typable: bool = False
    """Typing its label, or “yes” to it, presses it. Only for a light act."""
    amends: bool = False
    """It changes or takes back earlier input, so the web app's chat shows the press."""
    joins: Joining | None = None
    """It confirms a code that was presented, and a typed “yes” presses it."""
    signs_in: bool = False
    """It hands out a code that signs in, so the web app first asks for the PIN."""

    # Of a typed text, and of a file
    kind: Kind = field(default_factory=ForOthers)
    """Decides what the text may change before a button confirms it; by default, nothing."""
    accepts: frozenset[FileInput] = frozenset()


@dataclass(frozen=True, slots=True)
class LetterTraits:
    """What the writer of a kind of letter has declared."""

    daytime: bool = False
    """It waits for the end of the reader's quiet hours."""
    farewell: bool = False
    """It also reaches a person who no longer represents a unit."""
    calls: bool = False
    """Its buttons call for something, so it is retired once its writer returns None."""
    urgency: Urgency = "normal"


COMMANDS = HandlerTable()
ROUTES = HandlerTable()
ACTS = HandlerTable()
IDEMPOTENT_ACTS = HandlerTable()
ANSWERS = HandlerTable()
FORMS = HandlerTable()
FILES = HandlerTable()
TRAITS: dict[str, Traits] = {}
LETTERS = LetterTable()
GROUP_LETTERS = LetterTable()
FOLLOW_UPS: dict[str, FollowUp] = {}
WAYS_BACK: dict[str, Sequel] = {}
LETTER_TRAITS: dict[str, LetterTraits] = {}
_NO_TRAITS = Traits()


def slash_command(*names: str) -> Callable[[H], H]:
    """Handle a `/command`. `advertised.py` gives it its other names and its help."""
    return _register_handler(COMMANDS, names)


def show(
    *names: str,
    needs: Need | None = None,
    holds: Describer | None = None,
    concludes: Work | None = None,
    word: Word | None = None,
    about: Collection[ScreenSubject] = (),
    overview: bool = False,
    is_step: bool = False,
    takes_reply: LetterReply | None = None,
    has_papers: bool = False,
    in_group: bool = False,
) -> Callable[[H], H]:
    """Handle a button that only shows a screen. It works from any message and has a URL."""
    _declare_traits(
        names,
        needs=needs,
        holds=with_args(holds) if holds else None,
        concludes=concludes,
        word=word,
        about=frozenset(about),
        overview=overview,
        is_step=is_step,
        takes_reply=takes_reply,
        has_papers=has_papers,
        in_group=in_group,
    )
    return _register_handler(ROUTES, names)


def act(
    *names: str,
    idempotent: bool = False,
    needs: Need | None = None,
    light: bool = False,
    word: Word | None = None,
    concludes: Work | None = None,
    coded: bool = False,
    typable: bool = False,
    amends: bool = False,
    returns_to: ErrandOrigin | None = None,
    joins: Joining | None = None,
    signs_in: bool = False,
    in_group: bool = False,
) -> Callable[[H], H]:
    """Handle a button that changes something. Only an idempotent one works from old messages."""
    _declare_traits(
        names,
        needs=needs,
        light=light,
        word=word,
        concludes=concludes,
        coded=coded,
        typable=typable,
        amends=amends,
        returns_to=returns_to,
        joins=joins,
        signs_in=signs_in,
        in_group=in_group,
    )
    return _register_handler(IDEMPOTENT_ACTS if idempotent else ACTS, names)


def text(
    *names: str, kind: Kind | None = None, returns_to: ErrandOrigin | None = None
) -> Callable[[H], H]:
    """Handle the typed reply to a screen whose `asks` names it."""
    _declare_traits(names, kind=kind, returns_to=returns_to)
    return _register_handler(ANSWERS, names)


def form(*names: str) -> Callable[[H], H]:
    """Handle the submitted form of a screen whose `fills` names it."""
    return _register_handler(FORMS, names)


def file(
    *names: str,
    returns_to: ErrandOrigin | None = None,
    accepts: Collection[FileInput] = (),
) -> Callable[[H], H]:
    """Handle a file that is sent to a screen whose `takes` names it."""
    inputs: set[FileInput] = set(accepts)
    if "evidence" in inputs:
        inputs.add("several files")
        inputs.add("caption")
    if "sheet" in inputs:
        inputs.add("table")
    _declare_traits(names, returns_to=returns_to, accepts=frozenset(inputs))
    return _register_handler(FILES, names)


def letter(
    *kinds: str,
    daytime: bool = False,
    farewell: bool = False,
    calls: bool = False,
    urgency: Urgency = "normal",
) -> Callable[[W], W]:
    """Render a letter, which is a queued message to somebody, at the moment when it is sent.

    Returning None drops it as no longer true. The keywords are its `LetterTraits`.
    """
    traits = LetterTraits(daytime=daytime, farewell=farewell, calls=calls, urgency=urgency)
    LETTER_TRAITS.update(dict.fromkeys(kinds, traits))
    return _register(LETTERS, kinds)


def group_letter(*kinds: str) -> Callable[[W], W]:
    """Render an outbox message to a cluster's group chat."""
    return _register(GROUP_LETTERS, kinds)


def follow_up(*kinds: str) -> Callable[[F], F]:
    """Render the new text of a sent message once a task that it mentions is done."""
    return _register(FOLLOW_UPS, kinds)


def sequel(*names: str) -> Callable[[S], S]:
    """Declare the `sequel` of another feature's routes."""

    def decorate(function: S) -> S:
        _declare_traits(names, sequel=function)
        return function

    return decorate


def way_back(key: str) -> Callable[[S], S]:
    """Complete every reply while the card keeps, under `key`, where an errand began."""
    return _register(WAYS_BACK, [key])


def get_traits(route: str) -> Traits:
    """Return the traits of a route, with or without its arguments. An unknown route has none."""
    return TRAITS.get(get_route_name(route), _NO_TRAITS)


def get_letter_traits(kind: str) -> LetterTraits:
    """Return the traits of a kind of letter. An unknown kind has none."""
    return LETTER_TRAITS.get(kind) or LetterTraits()


def list_calling_letters() -> list[str]:
    """List the kinds of letters whose buttons call for something."""
    return sorted(kind for kind, traits in LETTER_TRAITS.items() if traits.calls)


def is_about(name: str, subject: ScreenSubject) -> bool:
    """Say whether the screen with this name has declared that it is about such a subject."""
    return subject in get_traits(name).about


def accepts_invitation(route: str) -> bool:
    """Say whether a button takes the seat of an invitation."""
    return get_traits(route).joins == "seat"


def is_accepted_by(name: str, file_input: FileInput) -> bool:
    """Say whether the file handler with this name has declared that it accepts such input."""
    return file_input in get_traits(name).accepts


def _declare_traits(names: Sequence[str], **traits: Any) -> None:
    """Add the traits that are set to those which another handler of the name has declared."""
    if declared := {trait: value for trait, value in traits.items() if value}:
        TRAITS.update({name: replace(get_traits(name), **declared) for name in names})


def _register_handler(table: HandlerTable, names: Sequence[str]) -> Callable[[Any], Any]:
    def decorate(handler: Any) -> Any:
        takes_arguments = len(signature(handler, follow_wrapped=False).parameters) > 1
        register = _register(table, names)
        register(with_args(handler) if takes_arguments else handler)
        return handler

    return decorate


def _register(table: dict[str, Any], names: Sequence[str]) -> Callable[[Any], Any]:
    def decorate(function: Any) -> Any:
        for name in names:
            if name in table:
                raise ValueError(f"{name} is registered twice")
            table[name] = function
        return function

    return decorate
