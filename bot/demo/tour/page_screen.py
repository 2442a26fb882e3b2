"""Reads the current screen out of one of the web app's pages."""

from collections.abc import Iterable
from html.parser import HTMLParser

_VOID_TAGS = frozenset({"br", "hr", "img", "input", "link", "meta"})
_LINE_TAGS = frozenset({"br", "div", "h1", "li", "p"})
_TEXT_CLASSES = frozenset({"current", "notice", "file"})
_CONTROL_CLASSES = frozenset({"button", "option", "wide", "rules", "verb", "main-action"})
"""Buttons, and the table and details that repeat or enlarge on the text."""


class PageScreen(HTMLParser):
    """A screen's text, its buttons, and the hidden fields that a press sends along."""

    def __init__(self, page: str) -> None:
        super().__init__()
        self.fields: dict[str, str] = {}
        self.labels: dict[str, str] = {}
        """The buttons' labels, by their routes."""
        self._text = ""
        self._state = ""
        """The status and deadline above a title; as plain text they read better below it."""
        self._form: str | None = None
        self._button = ""
        self._open_classes: list[set[str]] = []
        self.feed(page)

    @property
    def text(self) -> str:
        """What the screen says, without its buttons."""
        lines = (" ".join(line.split()).strip(" ·") for line in self._text.splitlines())
        return "\n".join(filter(None, lines))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        """Note a form, a field or a button, and begin a line where the page does."""
        facts = {name: value or "" for name, value in attrs}
        classes = set(facts.get("class", "").split())
        if tag == "form":
            self._form = facts.get("id")
        elif tag == "input" and self._form == "press":
            self.fields[facts["name"]] = facts.get("value", "")
        elif tag == "button" and facts.get("form") == "press":
            self._button = facts["value"]
            self.labels[self._button] = ""

        if tag in _LINE_TAGS:
            self._text += "\n"
        elif self._is_in({"item", "file"}) and (tag in ("b", "small") or "status" in classes):
            self._text += " · "
        if tag not in _VOID_TAGS:
            self._open_classes.append(classes)

    def handle_endtag(self, tag: str) -> None:
        """Leave an element."""
        if tag == "button":
            self._button = ""
        if tag == "h1":
            self._text += f"\n{self._state}\n"
            self._state = ""
        if tag not in _VOID_TAGS and self._open_classes:
            self._open_classes.pop()

    def handle_data(self, data: str) -> None:
        """Add a text to the label or the screen that it stands in."""
        if self._button:
            self.labels[self._button] += data

        if not self._is_in(_TEXT_CLASSES) or self._is_in(_CONTROL_CLASSES):
            return
        if self._is_in({"state"}):
            self._state += data.replace("\n", " ")
        else:
            keeps_lines = self._is_in({"words"})
            self._text += data if keeps_lines else data.replace("\n", " ")

    def _is_in(self, classes: Iterable[str]) -> bool:
        """Say whether an element that is still open has one of these classes."""
        return any(not opened.isdisjoint(classes) for opened in self._open_classes)
