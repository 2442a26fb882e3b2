"""Turns the HTML of a chat message into a heading and paragraphs."""

import re
from dataclasses import dataclass
from typing import Literal

from markupsafe import Markup, escape

from bot.page.templating import ENVIRONMENT
from handlers.toolkit.notice_tone import NoticeTone, read_tone

_TAG = re.compile(r"<[^<>]*>?")
_ALLOWED = re.compile(
    r'</?(?:b|i|u|s|code|pre|blockquote)>|<blockquote expandable>|<a href="https?://[^"<>]*">|</a>'
    r'|<a href="/chieu#[\w-]+">'
)
_SIGN = re.compile(
    r"(?:[\u2139\u2190-\u21ff\u2300-\u23ff\u25a0-\u25af\u25b2-\u27bf\u2934\u2935\u2b00-\u2bff"
    r"\U0001f000-\U0001faff][\ufe0f\u200d]*)+ +(?=\S)"
)
_MARKER = re.compile(rf"{_SIGN.pattern}|(?:•|\d\d?\.|[IVX]+\.|[A-Z]\.) ")
_HEADING = re.compile(r"<b>([^<\n]+)</b>(?: [·–] |\n+|$)")
_BLOCK = re.compile(r"(<blockquote.*?(?:</blockquote>|$)|<pre>.*?</pre>)|\n{2,}", re.DOTALL)
_QUOTE_TAG = re.compile(r"</?blockquote[^>]*>")
_BAR = re.compile(r"[▰▱]{5,}")
_LINE_LENGTH = 32
"""Characters on a line of a small phone."""
_LINES_SHOWN = 4


@dataclass(frozen=True, slots=True)
class Paragraph:
    """A block of a message; a long quotation may be folded."""

    html: Markup
    kind: Literal["text", "quote", "folded"] = "text"
    marker: str = ""
    """The bullet, number or sign of a line of a list."""

    @property
    def tone(self) -> NoticeTone:
        """The tone that its marker declares."""
        return read_tone(self.marker)


def sanitize_html(html: str) -> Markup:
    """Trust a stored screen's HTML, but show as text any tag that screens do not use."""
    if "<" not in html:
        return Markup(html)  # noqa: S704 - it has no tag
    safe = _TAG.sub(lambda tag: tag[0] if _ALLOWED.fullmatch(tag[0]) else escape(tag[0]), str(html))
    safe = safe.replace("<a href", '<a target="_blank" rel="noopener noreferrer" href')
    return Markup(safe)  # noqa: S704 - users' text was escaped when the screen was made


def split_sign(text: str) -> tuple[str, str]:
    """Return the first character of a leading emoji, if there is one, and the words after it."""
    match = _SIGN.match(text)
    return (text[0], text[match.end() :]) if match else ("", text)


def split_heading(html: str) -> tuple[str, str]:
    """Return a message's bold first line without its emoji, if it has one, and the rest."""
    _, text = split_sign(html)
    match = _HEADING.match(text)
    return (split_sign(match[1])[1], text[match.end() :]) if match else ("", html)


def split_paragraphs(html: str) -> list[Paragraph]:
    """Split a message at empty lines, quotations and the lines of lists."""
    blocks = (block.strip("\n") for block in _BLOCK.split(str(html)) if block)
    return [_read_paragraph(part) for block in blocks if block for part in _split_list(block)]


def is_long(html: Markup) -> bool:
    """Say whether a text is likely to take more than four lines on a phone."""
    lines = (len(line.striptags()) // _LINE_LENGTH + 1 for line in html.splitlines())
    return sum(lines) > _LINES_SHOWN


def _split_list(block: str) -> list[str]:
    """Give each marked line a paragraph, with the indented lines below it."""
    lines = re.split(r"\n(?! )", block)
    tags_span_lines = any(line.count("<") != 2 * line.count("</") for line in lines)
    return lines if any(map(_MARKER.match, lines)) and not tags_span_lines else [block]


def _read_paragraph(block: str) -> Paragraph:
    marker = match[0] if (match := _MARKER.match(block)) else ""
    block = block.removeprefix(marker)
    html = Markup(_BAR.sub(_render_bar, sanitize_html(_QUOTE_TAG.sub("", block))))  # noqa: S704
    if block.startswith("<blockquote expandable>") and is_long(html):
        return Paragraph(html, "folded")
    return Paragraph(html, "quote" if block.startswith("<blockquote") else "text", marker)


def _render_bar(blocks: re.Match[str]) -> str:
    bar = vars(ENVIRONMENT.get_template("parts.html").module)["bar"]
    return str(bar(blocks[0].count("▰"), len(blocks[0])))
