"""Screens, buttons and files as handlers return them, independent of any channel."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from typing import Any, Literal, NamedTuple

from markupsafe import Markup

from handlers.toolkit.file_grid import FileGrid
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.notice_tone import NoticeTone, read_tone
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import pack
from handlers.toolkit.shortening import cut_end, cut_middle, shorten_each

LABEL_LIMIT = 60
"""Characters of a button's label; a phone shows about 40 on a full row."""
TOAST_LIMIT = 200
"""Characters of the toast that answers a button press."""
_HALF_ROW = 20
"""Characters that a phone shows on each of two buttons in a row."""
_BACK_ARROW = "◀"
NO_WORDS = Markup()
Urgency = Literal["result", "normal", "count", "hall"]
"""Whether a letter may take the place of what its reader is doing in Zalo.

- result: it only tells a result, so it leaves even a menu its reply letters.
- normal: it waits while she answers a question.
- count: a count waits for its reader, so it replaces the chair's screen.
- hall: everybody waits for her, so it replaces all but unsaved input.
"""
Role = Literal["", "choice", "option", "link", "menu", "earlier", "tool", "notice", "back", "entry"]
"""How the page draws a button: a quick answer, a ballot's option, a light secondary action, a
line of the menu below the card, a finished step (`earlier`) or a tool there, a link in the notice,
the header's arrow. The page draws an `entry` as the row of the list that it was made from."""


@dataclass(frozen=True, slots=True)
class Button:
    """A button to a route (`to`) or a `url`. The style `primary` marks the obvious next step."""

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
    number: int = 0
    """Names the act's object where like acts follow each other: in Zalo, the 3 of DUYỆT 3."""
    word: Word | None = None
    """The fixed word that chooses it in Zalo, where its route also serves other buttons."""

    @property
    def leads_back(self) -> bool:
        """Whether it is the header's arrow, or a button that shows that arrow in its label."""
        return self.role == "back" or self.label.startswith(_BACK_ARROW)


Rows = tuple[tuple[Button, ...], ...]


@dataclass(frozen=True, slots=True)
class File:
    """A file to send: either `stored` under this hash, or rendered by `make` after the commit.

    `make` runs in a worker thread, so it must not use a session. A ZIP holds `parts`, in order. A
    photo that Telegram would refuse is sent as a document.
    """

    name: str
    make: Callable[[], bytes] | None = None
    stored: str = ""
    kind: Literal["document", "photo"] = "document"
    caption: Markup = NO_WORDS
    parts: tuple[File, ...] = ()
    wording: Mapping[str, Any] | None = None
    """In place of `make`: an official paper as plain data, which can be stored."""
    paper_id: int = 0
    """The row of an issued paper: it is stored before it is sent."""


@dataclass(frozen=True, slots=True)
class InputField:
    """One input of a form on the page."""

    key: str
    title: str
    hint: str = ""
    present: str = ""
    """The stored value, as text for display."""
    kind: Literal["line", "lines", "date", "moment", "amount"] = "line"
    value: str = ""
    """The input's content, as it would be typed."""
    wrong: str = ""
    """Why the content was refused."""
    choices: tuple[tuple[str, str], ...] = ()
    """The only allowed answers, as (value, label)."""
    offers: tuple[tuple[str, str], ...] = ()
    """Suggested answers, as (value, label); others are allowed too."""
    needed: bool = False
    asked: bool = False
    """Whether this input gets the focus."""


class WideRow(NamedTuple):
    """A row of a table; `to` is the route that opens it."""

    cells: tuple[str, ...]
    to: str = ""
    mine: bool = False
    """The row is about the reader's own unit."""
    struck: tuple[str, ...] = ()
    """For each cell, the value that it has replaced, if any."""


@dataclass(frozen=True, slots=True)
class WideTable:
    """A whole list for a wide screen, where a chat shows one page at a time.

    The first column names the row. A column that is empty throughout is left out.
    """

    columns: tuple[str, ...]
    rows: tuple[WideRow, ...]


class NoticeCue(Enum):
    """What a notice says, for the code that goes on with its reply. It is never stored."""

    NOTHING_DONE = auto()
    """A plain yes is not enough for the act that was read back."""
    ASKED_AGAIN = auto()
    """Her reply was not taken, and its question is put again."""
    FIGURE_DOUBTED = auto()
    """A figure has come twice, and is taken if it comes once more."""
    QUESTION_MISSED = auto()
    """Her message was refused, and she may not have the present question before her."""
    DATA_RESTORED = auto()
    """Her message was refused after a restore, so the card may not be what she has last read."""
    DRAFT_DROPPED = auto()
    EVIDENCE_CHANGED = auto()


@dataclass(frozen=True, slots=True)
class PageParts:
    """What only the web app shows of a screen."""

    expects: Literal["", "date", "moment", "text"] = ""
    """The input for a typed reply; `text` is a field for several pages of text."""
    fields: tuple[InputField, ...] = ()
    """A form that the page shows at once; a chat asks for it step by step."""
    fills: str = ""
    """The FORMS handler, with its arguments, that receives `fields`."""
    table: WideTable | None = None
    """Shown on a wide page in place of `listed`."""
    listed: Markup = NO_WORDS
    """The part of the screen's text that lists the same as `table`."""
    grid: str = ""
    """The route of the worksheet that a wide page opens in place of this screen."""
    grid_is_optional: bool = False
    """The page only links to the worksheet."""
    file_grid: FileGrid | None = None
    """An uploaded file as the page shows it; `fills` receives the changes to its reading."""
    per_device: bool = False
    """It speaks of the browser that shows it, so the page draws it anew for each one."""


@dataclass(frozen=True, slots=True)
class LetterParts:
    """What a screen says about itself when it is a letter."""

    silent: bool = False
    """For a letter that is not urgent: send it without a sound or notification."""
    tells: tuple[tuple[str, str], ...] = ()
    """The duties that a letter mentions, as (key, text); it is edited once one is done."""
    matter: str = ""
    """What a letter's notification says for title, body and list, if these may hold a choice."""
    link: Button | None = None
    """Where a letter's notification leads, if the letter's own buttons act at once."""
    duty: str = ""
    """The `Duty.thing` that a letter calls to, after its cluster's id and a slash unless it is
    unique. The reader's deadline is added to the letter."""
    urgency: Urgency | None = None
    """A letter's urgency. Its writer sets it only to differ from what its kind has declared."""


@dataclass(frozen=True, slots=True)
class ChatParts:
    """Where a screen goes in its chat, and how it stands to the messages before it."""

    toast: str = ""
    """The short answer to the button press that led here."""
    below: bool = False
    """Shown as a new message at the bottom of the chat, not in place of the card."""
    stays: bool = False
    """In Telegram its message is kept: a screen with another topic comes below it."""
    in_place: bool = False
    """In Telegram it is written into the letter whose button was pressed, if that is possible."""
    thread: int = 0
    """The topic of a Telegram forum in which it answers."""
    unasked: bool = False
    """The screen follows an answer to something else, so nobody has read it yet."""
    under_finger: str = field(default="", repr=False)
    """The payload of the action that has taken the place of the one just pressed."""
    led_by: str = field(default="", repr=False)
    """The hash of the text that it replies to, if that text would also answer it."""
    follows_answer: bool = False
    """It is a step of a draft sheet or write-up, where the same reply is usual."""
    beside: str = ""
    """The route of the card that it only draws again or answers beside; its reply letters stay."""
    is_redrawn: bool = False
    """The reader has this screen already, so a chat without edits sends only the notice."""


@dataclass(frozen=True, slots=True)
class Screen:
    """What a handler returns: a chat's current screen (its card), or an outbox message."""

    text: Markup
    rows: Rows = ()
    route: str = ""
    """The route that draws this screen again."""
    topic: str = ""
    """What it follows besides its reader's clusters; see `models.shared.topic_names`."""
    asks: str = ""
    """The ANSWERS handler, with its arguments, that receives a typed reply."""
    takes: str = ""
    """The FILES handler, with its arguments, that receives a file."""
    kept: Mapping[str, Any] = field(default_factory=dict)
    """Unconfirmed input, stored with the card and passed to the next turn."""
    secrets: tuple[Markup, ...] = ()
    """Messages sent once after the card and never stored, such as invitation codes."""
    files: tuple[File, ...] = ()
    """Sent once, in order, before the card, which then stands below them."""
    secret_version: tuple[str, Screen] | None = field(default=None, repr=False)
    """A ballot's seal, and the version of this screen that shows the uncast choice.

    That version is stored only encrypted with the ballot's key.
    """
    layout: Layout | None = None
    """The structure from which `text` was made; see `compose`."""
    notice: Markup = NO_WORDS
    """The beginning of `text` that says what has just happened."""
    is_dialog: bool = False
    """A confirmation or receipt without a question: a change in the cluster does not replace it."""
    drawn_notice: Markup = NO_WORDS
    """The end of `notice` that the route draws from data, and that a redraw must not keep."""
    cue: NoticeCue | None = None
    page: PageParts = PageParts()
    letter: LetterParts = LetterParts()
    chat: ChatParts = ChatParts()

    def __post_init__(self) -> None:
        """Leave the style `primary` to the first button that has it, and keep labels distinct."""
        object.__setattr__(self, "rows", _keep_labels_distinct(self.rows))
        primaries = [button for row in self.rows for button in row if button.style == "primary"]
        if later := [button for button in primaries if button != primaries[0]]:
            rows = tuple(
                tuple(replace(button, style="") if button in later else button for button in row)
                for row in self.rows
            )
            object.__setattr__(self, "rows", rows)

    @property
    def buttons(self) -> list[Button]:
        """The buttons that lead to a route, row by row."""
        return [button for row in self.rows for button in row if button.to]

    @property
    def notice_tone(self) -> NoticeTone:
        """The tone of the newest notice, which stands on top."""
        return read_tone(self.notice)

    @property
    def warns(self) -> bool:
        """Whether it begins with a warning, as a notice or as its own text, or refuses a field."""
        is_warning = read_tone(self.text) is NoticeTone.WARNING
        return is_warning or any(input_field.wrong for input_field in self.page.fields)

    def without_notice(self) -> Screen:
        """Return a copy without its notice."""
        return replace(self, text=self.text[len(self.notice) :].lstrip(), notice=NO_WORDS)

    def with_notice(self, notice: Markup, cue: NoticeCue | None = None) -> Screen:
        """Return a copy with a notice on top, which is also the toast for the press."""
        text = notice + Markup("\n\n") + self.text
        secret = self.secret_version
        secret = secret and (secret[0], secret[1].with_notice(notice))
        toast = to_plain_text(notice, TOAST_LIMIT)
        notices = join_paragraphs(notice, self.notice)
        chat = replace(self.chat, toast=toast)
        return replace(
            self, text=text, secret_version=secret, notice=notices, cue=cue or self.cue, chat=chat
        )

    def extend_notice(self, sentence: Markup) -> Screen:
        """Return a copy with a sentence below its notice, which keeps its tone."""
        own = self.notice.removesuffix(self.drawn_notice).strip()
        if not own:
            return self.with_notice(sentence)
        notice = join_paragraphs(own, sentence, self.drawn_notice)
        return replace(self, notice=notice, text=self.text.replace(self.notice, notice, 1))

    def with_page(self, **changes: Any) -> Screen:
        """Return a copy with these fields of its `PageParts` changed."""
        return replace(self, page=replace(self.page, **changes))

    def with_letter(self, **changes: Any) -> Screen:
        """Return a copy with these fields of its `LetterParts` changed."""
        return replace(self, letter=replace(self.letter, **changes))

    def with_chat(self, **changes: Any) -> Screen:
        """Return a copy with these fields of its `ChatParts` changed."""
        return replace(self, chat=replace(self.chat, **changes))

    def with_files(self, *files: File) -> Screen:
        """Return a copy that is shown after these files have been sent."""
        return replace(self, files=(*self.files, *files))


def _keep_labels_distinct(rows: Rows) -> Rows:
    """Shorten the labels that `button` has cut one by one again, as one list."""
    cut = [button for row in rows for button in row if button.full_label and _is_cut(button)]
    if len(cut) <= 1:
        return rows
    labels = shorten_each([button.full_label for button in cut], LABEL_LIMIT)
    relabelled = {old: replace(old, label=label) for old, label in zip(cut, labels, strict=True)}
    return tuple(tuple(relabelled.get(button, button) for button in row) for row in rows)


def _is_cut(button: Button) -> bool:
    is_long = len(button.full_label) > LABEL_LIMIT and button.role != "entry"
    return is_long and button.label == cut_end(button.full_label, LABEL_LIMIT)


def compose(layout: Layout, rows: Rows = (), **fields: Any) -> Screen:
    """Return a structured screen; `fields` are the other fields of `Screen`.

    Each entry with a route gets its button here, below the main action if that comes first. No
    other button but the main action and the way back leads to the same place.
    """
    if links := [entry for entry in layout.entries if entry.to]:
        routes = {entry.to for entry in links}
        kept = (
            tuple(b for b in row if b.to not in routes or b.style == "primary" or b.role == "back")
            for row in rows
        )
        rows = tuple(filter(None, kept))
        start = int(any(button.style == "primary" for row in rows[:1] for button in row))
        start = 0 if layout.confirms_list else start
        listed = _make_entry_buttons(links, says_all=layout.lists_by_buttons)
        rows = (*rows[:start], *listed, *rows[start:])
    return Screen(layout.to_text(), rows, layout=layout, **fields)


def _make_entry_buttons(entries: Sequence[Entry], *, says_all: bool) -> Rows:
    """Return a list's buttons: each with its whole line, or with a name for the text's line."""
    lines = [entry.to_text().striptags() for entry in entries]
    names = [entry.sign + to_uncut_text(entry.short or entry.label) for entry in entries]
    labels = shorten_each(lines if says_all else names, LABEL_LIMIT)
    buttons = [
        Button(label, entry.to, role="entry", full_label=line)
        for entry, label, line in zip(entries, labels, lines, strict=True)
    ]
    fit_in_pairs = all(len(button.label) <= _HALF_ROW for button in buttons)
    return split_into_rows(buttons, 2 if fit_in_pairs else 1)


def button(
    label: str | Markup,
    name: str,
    *args: object,
    style: Any = "",
    role: Role = "",
    selected: bool = False,
    badge: Status | None = None,
    number: int = 0,
) -> Button:
    """Return a button that calls the route `name` with `args`."""
    uncut = to_uncut_text(label)
    short = to_plain_text(uncut)
    full_label = uncut if uncut != short else ""
    return Button(
        label=short,
        to=pack(name, *args),
        url="",
        style=style,
        role=role,
        selected=selected,
        badge=badge,
        full_label=full_label,
        number=number,
    )


def to_plain_text(words: str | Markup, limit: int = LABEL_LIMIT) -> str:
    """Strip markup and cut to `limit` characters, for a label or a toast."""
    return cut_end(to_uncut_text(words), limit)


def to_uncut_text(words: str | Markup) -> str:
    """Strip markup, and keep the whole text."""
    return _strip_markup(words) if isinstance(words, Markup) else words


def _strip_markup(words: Markup) -> str:
    """Do what `striptags` does, which is slow also where there is no tag or entity."""
    text = str(words)
    return words.striptags() if "<" in text or "&" in text else " ".join(text.split())


NAMES_SHOWN = 2000
"""Characters that the names in a list share; a message holds twice as many."""


def shorten_names(names: Sequence[str], room: int = NAMES_SHOWN) -> tuple[str, ...]:
    """Shorten the names evenly to fit into `room` characters, but keep them distinct."""
    if sum(map(len, names)) <= room:
        return tuple(names)
    if len(names) == 1:  # another list on the same screen may hold a name that begins alike
        return (cut_middle(to_uncut_text(names[0]), room),)
    return shorten_each([to_uncut_text(name) for name in names], room // len(names))


def join_lines(*parts: object) -> Markup:
    """Join the non-empty strings with line breaks; False and None are skipped."""
    return Markup("\n").join(_drop_empty(parts))


def join_paragraphs(*parts: object) -> Markup:
    """Join the non-empty strings as paragraphs; False and None are skipped."""
    return Markup("\n\n").join(_drop_empty(parts))


def _drop_empty(parts: Iterable[object]) -> list[Markup | str]:
    return [part for part in parts if isinstance(part, str) and part]


def split_into_rows[T](entries: Sequence[T], width: int) -> tuple[tuple[T, ...], ...]:
    """Split entries, such as buttons, into rows of `width`."""
    return tuple(tuple(entries[start : start + width]) for start in range(0, len(entries), width))
