"""What is shown, before a platform shapes it."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Literal, NamedTuple, TypeVar

from markupsafe import Markup

from handlers.layout import Layout, Status
from handlers.route import pack

LABEL_LIMIT = 60
"""Characters of a button's label; a phone shows about 40 on a full row."""
TOAST_LIMIT = 200
"""Characters of the answer to a press."""
NO_WORDS = Markup()
T = TypeVar("T")
Role = Literal["", "choice", "option", "link", "menu", "earlier", "tool", "notice", "back"]
"""How the page draws a button: a quick answer, a ballot's option, a light secondary action, a
line of a menu below the card or above it (`earlier`), a tool at the very top, a link in the notice,
the header's arrow."""


@dataclass(frozen=True, slots=True)
class Button:
    """A labelled way on: a route of ours, or an address. `primary` is the obvious next step."""

    label: str
    to: str = ""
    url: str = ""
    style: Literal["", "primary", "danger"] = ""
    role: Role = ""
    selected: bool = False
    """The page marks it. For a chat the label carries a leading sign, which the page drops."""
    badge: Status | None = None
    """Shown at the end of a menu's line, on the page only."""
    full_label: str = ""
    """The uncut label, where a chat's is cut: the page wraps it."""


Rows = tuple[tuple[Button, ...], ...]


@dataclass(frozen=True, slots=True)
class File:
    """A file to be sent: drawn by `make` (after the commit, in a worker thread), or `stored`.

    `make` closes over frozen states, never over a session. `stored` is the hash under which the
    store has it. A ZIP holds `parts`, in order. A photo that Telegram would not take as one goes as
    a document.
    """

    name: str
    make: Callable[[], bytes] | None = None
    stored: str = ""
    kind: Literal["document", "photo"] = "document"
    caption: Markup = NO_WORDS
    parts: "tuple[File, ...]" = ()
    wording: Mapping[str, Any] | None = None
    """In place of `make`: an official paper as plain data, which can be stored."""
    paper_id: int = 0
    """The row of an issued paper: it is stored before it is sent."""


@dataclass(frozen=True, slots=True)
class Field:
    """One of the answers that a page asks for together."""

    key: str
    title: str
    hint: str = ""
    present: str = ""
    """What is stored, in words."""
    kind: Literal["line", "lines", "date", "moment"] = "line"
    value: str = ""
    """What stands in it, as it would be typed."""
    wrong: str = ""
    """Why that was not taken."""
    choices: tuple[tuple[str, str], ...] = ()
    """What is typed and its words, where nothing else can be answered."""
    offers: tuple[tuple[str, str], ...] = ()
    """The same for what is likely, where anything can."""
    needed: bool = False
    asked: bool = False
    """The one to begin with."""


class Row(NamedTuple):
    """A line of a table; `to` opens what it is about."""

    cells: tuple[str, ...]
    to: str = ""


@dataclass(frozen=True, slots=True)
class Table:
    """What a wide screen shows as a table: everything, where a chat turns pages.

    The first column names the line. A column that is empty throughout is left out.
    """

    columns: tuple[str, ...]
    rows: tuple[Row, ...]


@dataclass(frozen=True, slots=True)
class Screen:
    """A card, or a letter. `route` draws it again; `asks` is what a typed reply to it means."""

    text: Markup
    rows: Rows = ()
    route: str = ""
    topic: str = ""
    asks: str = ""
    expects: Literal["", "date", "moment", "text"] = ""
    """What a page's picker gives as that reply; a text: of several pages, pasted at once."""
    takes: str = ""
    """What a file sent to it means."""
    kept: Mapping[str, Any] = field(default_factory=dict)
    toast: str = ""
    """The answer to the press that led here."""
    secrets: tuple[Markup, ...] = ()
    """Messages sent once after the card and kept nowhere: invitations with their codes."""
    files: tuple[File, ...] = ()
    """Sent once, in order, before the card, which then stands below them."""
    unasked: bool = False
    """It came by itself, after the answer to something else: nobody has read it yet."""
    below: bool = False
    """Shown as a new message at the bottom of the chat, not in place of the card."""
    silent: bool = False
    """A letter that nothing presses about comes without a sound."""
    secretly: "tuple[str, Screen] | None" = field(default=None, repr=False)
    """(a ballot's seal, what is really shown): a choice that is not cast yet. Only the ballot's key
    brings it to light, when it is sent; what is stored beside it is this screen without it."""
    tells: tuple[tuple[str, str], ...] = ()
    """What a letter tells of, as (a duty's key, words): once it is done the message says so."""

    fields: tuple[Field, ...] = ()
    """What a page asks all at once; a chat asks for it step by step."""
    table: Table | None = None
    """For a page on a wide screen, in place of `listed`."""
    listed: Markup = NO_WORDS
    """The part of the text that lists the same."""
    fills: str = ""
    """What these fields mean once they are filled in."""
    layout: Layout | None = None
    """The structure from which `text` was made; see `compose`."""
    notice: Markup = NO_WORDS
    """The beginning of `text` that says what has just happened."""
    grid: str = ""
    """The route of the worksheet that a wide page opens in place of this screen."""
    grid_is_optional: bool = False
    """The page only links to the worksheet."""
    per_device: bool = False
    """It speaks of the browser that shows it, so the page draws it anew for each one."""

    def noticing(self, notice: Markup) -> "Screen":
        """The same screen with what has just happened on top; it answers the press, too."""
        text = notice + Markup("\n\n") + self.text
        secretly = self.secretly and (self.secretly[0], self.secretly[1].noticing(notice))
        toast, notices = plain(notice, TOAST_LIMIT), blocks(notice, self.notice)
        return replace(self, text=text, secretly=secretly, toast=toast, notice=notices)

    def sending(self, *files: File) -> "Screen":
        """The same screen, below these files."""
        return replace(self, files=(*self.files, *files))


def compose(layout: Layout, rows: Rows = (), **fields: Any) -> Screen:
    """Return a structured screen; `fields` are the other fields of `Screen`."""
    return Screen(layout.to_text(), rows, layout=layout, **fields)


def button(
    label: str | Markup,
    name: str,
    *args: object,
    style: Any = "",
    role: Role = "",
    selected: bool = False,
    badge: Status | None = None,
) -> Button:
    """A button to a route."""
    short, whole = plain(label), plain(label, len(label))
    full_label = whole if whole != short else ""
    return Button(short, pack(name, *args), "", style, role, selected, badge, full_label)


def plain(words: str | Markup, limit: int = LABEL_LIMIT) -> str:
    """Words for a label or a toast, which know no markup, cut to what fits."""
    text = words.striptags() if isinstance(words, Markup) else words
    return text if len(text) <= limit else text[: limit - 1].rstrip() + "…"


NAMES_SHOWN = 2000
"""Characters that the names in a list share; a message holds twice as many."""


def sharing(names: Sequence[str], room: int = NAMES_SHOWN) -> tuple[str, ...]:
    """Names for the lines of a list: cut where they must be, so that the list itself never is."""
    if sum(map(len, names)) <= room:
        return tuple(names)
    return tuple(plain(name, room // len(names)) for name in names)


def lines(*parts: object) -> Markup:
    """Join what is not empty, a line each; what is false or none is left out."""
    return Markup("\n").join(_kept(parts))


def blocks(*parts: object) -> Markup:
    """Join what is not empty, an empty line between; what is false or none is left out."""
    return Markup("\n\n").join(_kept(parts))


def _kept(parts: Iterable[object]) -> list[Markup | str]:
    return [part for part in parts if isinstance(part, str) and part]


def grid(entries: Sequence[T], width: int) -> tuple[tuple[T, ...], ...]:
    """Buttons, or what becomes one, in rows of `width`."""
    return tuple(tuple(entries[start : start + width]) for start in range(0, len(entries), width))
