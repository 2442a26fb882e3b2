"""Converts a screen's markup for a messenger that takes plain text and a list of bold runs."""

import html
import re

from bot.sending.channel import BoldRuns

_TAG = re.compile(r"(<[^>]*>)")


def count_utf16_units(text: str) -> int:
    """Return a text's length in the strictest way that Zalo may count it."""
    return len(text.encode("utf-16-le", "replace")) // 2


def split_bold(markup: str) -> tuple[str, BoldRuns]:
    """Return the text without its tags, and where it was bold."""
    parts = []
    runs = []
    length = 0
    start = None
    for part in _TAG.split(str(markup)):
        if part == "<b>" and start is None:
            start = length
        elif part == "</b>" and start is not None:
            runs.append((start, length - start))
            start = None
        elif not part.startswith("<"):
            parts.append(html.unescape(part))
            length += count_utf16_units(parts[-1])
    return "".join(parts), tuple(run for run in runs if run[1])


def split_message(text: str, bold: BoldRuns, room: int) -> list[tuple[str, BoldRuns]]:
    """Split a text into messages that fit, at the ends of lines where it can."""
    if count_utf16_units(text) <= room:
        return [(text, bold)]
    first = shorten_text(text, room)
    rest = text[len(first) :].lstrip()
    end, start = count_utf16_units(first), count_utf16_units(text) - count_utf16_units(rest)
    later = tuple((at - start, size) for at, size in bold if at >= start)
    following = split_message(rest, later, room) if rest else []
    return [(first, tuple(run for run in bold if sum(run) <= end)), *following]


def shorten_text(text: str, room: int) -> str:
    """Cut a text to fit, at the end of a line if there is one."""
    if count_utf16_units(text) <= room:
        return text
    cut = text.encode("utf-16-le", "replace")[: 2 * max(room, 0)].decode("utf-16-le", "ignore")
    return cut.rpartition("\n")[0].rstrip() or cut


def measure_markup(markup: str) -> int:
    """Return the length of a formatted text as it is sent."""
    return count_utf16_units(split_bold(markup)[0])


def drop_middle_lines(markup: str, room: int) -> str:
    """Shorten a formatted text by the lines before its last one, which holds its link."""
    if measure_markup(markup) <= room:
        return markup
    *lines, last = str(markup).split("\n")
    kept = []
    left = room - measure_markup(last) - len("…\n")
    for line in lines:
        left -= measure_markup(line) + 1
        if left < 0:
            break
        kept.append(line)
    if measure_markup(shortened := "\n".join([*kept, "…", last])) <= room:
        return shortened
    return html.escape(split_bold(markup)[0][: room // 2])
