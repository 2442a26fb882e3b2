"""The parts of a structured screen. The page draws them as components, a chat as text."""

import re
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from markupsafe import Markup, escape

Tone = Literal["neutral", "good", "waiting", "bad"]
_SIGNS: dict[Tone, str] = {"neutral": "", "good": "✅ ", "waiting": "⏳ ", "bad": "⚠️ "}
_NEEDS_ESCAPING = re.compile("[&<>'\"]")
_BUTTON_WIDTH = 40
"""Characters that a phone shows on a chat's button of full width."""


@dataclass(frozen=True, slots=True)
class Status:
    """A state in a word or two. Its tone gives the colour."""

    label: str
    tone: Tone = "neutral"

    def to_text(self) -> Markup:
        """Return the label behind a sign that stands for the colour."""
        return _join("", _SIGNS[self.tone], self.label)


@dataclass(frozen=True, slots=True)
class Figure:
    """The one large number of a screen, and the words after it: `12` and `/32 mục`."""

    value: str
    caption: str = ""

    def to_text(self) -> Markup:
        """Return the number in bold with its caption."""
        space = " " if self.caption and not self.caption.startswith("/") else ""
        return Markup("<b>{}</b>{}{}").format(self.value, space, self.caption)


@dataclass(frozen=True, slots=True)
class ProgressBar:
    """A bar on the page. A chat omits it, so the screen also says the numbers in words."""

    done: int
    total: int


@dataclass(frozen=True, slots=True)
class Entry:
    """A row of a list: a unit on the board, a rank, an option with its votes, a fact."""

    label: str
    value: str = ""
    status: Status | None = None
    note: str = ""
    progress: ProgressBar | None = None
    to: str = ""
    """The route that the row opens. `compose` makes the button that a chat needs for it."""
    action: str = ""
    """The verb at the end of the row on the page: `Khai`, `Gửi`."""
    heading: str = ""
    """Begins a group of rows."""
    short: str = ""
    """The label of a chat's button where the text lists the row too; `label` by default."""
    mine: bool = False
    """The row is about the reader's own unit."""
    selected: bool | None = None
    """Whether the row is ticked, in a list from which one chooses."""
    warns: bool = False
    """See `warn`."""
    falls_short: bool = False
    """The page tints the row; its value says by how much."""

    @property
    def sign(self) -> str:
        """What stands before the label in a chat, in place of the page's marks."""
        if self.selected is not None:
            return "☑️ " if self.selected else "⬜ "
        if self.warns:
            return "⚠️ "
        return "👉 " if self.mine else ""

    def to_text(self) -> Markup:
        """Return the entry as one line."""
        value = self.value and f"<b>{to_html(self.value)}</b>"
        named = self.sign + ": ".join(filter(None, (self.label and to_html(self.label), value)))
        status = self.status.to_text() if self.status else ""
        parts = (named, status, self.note and to_html(self.note))
        return Markup(" · ".join(filter(None, parts)))  # noqa: S704 - each part is escaped


def warn(label: str, action: str, to: str, note: str = "") -> Entry:
    """Return a warning: a row that says what is wrong, and leads to its repair."""
    return Entry(label, note=note, to=to, action=action, warns=True)


@dataclass(frozen=True, slots=True)
class Details:
    """An explanation that is folded behind its label."""

    label: str
    text: str


@dataclass(frozen=True, slots=True)
class Attachment:
    """A stored file that the reader may see."""

    name: str
    stored: str
    """Its hash in the file store."""
    kind: Literal["picture", "pdf", "other"] = "other"


@dataclass(frozen=True, slots=True)
class Layout:
    """What a screen says, by role. Plain strings are escaped; Markup keeps its formatting."""

    title: str
    context: str = ""
    """A light line beside the title: `I.3.2 · tối đa 30 điểm`."""
    status: Status | None = None
    due: str = ""
    """Beside the status: `còn 6 ngày`."""
    figure: Figure | None = None
    progress: ProgressBar | None = None
    body: str = ""
    entries: tuple[Entry, ...] = ()
    question: str = ""
    """Stands directly above the choices."""
    footnote: str = ""
    """Stands below the buttons on the page."""
    details: Details | None = None
    attachments: tuple[Attachment, ...] = ()
    kind: Literal["card", "question", "ballot", "success"] = "card"
    section: str = ""
    """The title of the page's header bar."""
    placeholder: str = ""
    """The hint in the page's composer."""
    ends_at: datetime | None = None
    """The page counts down to it during the last hour."""
    file_hint: str = ""
    """The page says with this where a chosen file goes, while it is being sent."""
    file_buttons: Literal["", "file", "photo"] = ""
    """The page shows a button that sends a file; with `photo`, also one for the camera."""
    to_share: str = ""
    """A text for another messenger. The page offers to copy and to share it."""
    leads_with_question: bool = False
    """The page puts the question above the body, which could push it off a small screen."""
    pins_choices: bool = False
    """The page keeps the question and all buttons in view, while a long body scrolls."""
    confirms_list: bool = False
    """The main action answers for all entries, so it stands below them and is not pinned."""
    keeps_list: bool = False
    """A chat's text lists the entries even where their buttons could say it all."""

    @property
    def lists_by_buttons(self) -> bool:
        """Whether a chat's buttons can say the whole list, so that its text need not."""
        return not self.keeps_list and all(
            entry.to
            and not (entry.heading and position)
            and len(entry.to_text().striptags()) <= _BUTTON_WIDTH
            for position, entry in enumerate(self.entries)
        )

    def to_text(self, *, with_links: bool = True) -> Markup:
        """Return the screen as a chat message; the question comes last, next to the buttons.

        A channel that prints its buttons as text asks for the message without the linked entries.
        """
        with_links = with_links and not self.lists_by_buttons
        state = _join(" · ", self.status and self.status.to_text(), self.due)
        figure = self.figure and self.figure.to_text()
        folded = Markup("<blockquote expandable>{}</blockquote>")
        return _join(
            "\n\n",
            _join("\n", self.title and _bold(self.title), self.context, state, figure),
            self.body,
            _list_entries(self.entries, with_links=with_links),
            self.to_share and Markup("<blockquote>{}</blockquote>").format(self.to_share),
            self.details and self.details.text and folded.format(self.details.text),
            self.footnote,
            self.question,
        )


def _list_entries(entries: tuple[Entry, ...], *, with_links: bool) -> Markup:
    groups: list[list[Markup]] = [[]]
    for entry in entries:
        if entry.heading:
            groups.append([_bold(entry.heading)])
        if with_links or not entry.to:
            groups[-1].append(entry.to_text())
    return _join("\n\n", *(_join("\n", *lines) for lines in groups))


def to_html(text: str) -> str:
    """Escape text unless it is Markup. Faster than `escape`, since it returns a plain string."""
    is_safe = isinstance(text, Markup) or not _NEEDS_ESCAPING.search(str(text))
    return str(text if is_safe else escape(text))


def _bold(text: str) -> Markup:
    return Markup(f"<b>{to_html(text)}</b>")  # noqa: S704 - escaped


def _join(separator: str, *parts: object) -> Markup:
    escaped = [to_html(part) for part in parts if part and isinstance(part, str)]
    return Markup(separator.join(escaped))  # noqa: S704 - the separators are constants
