"""Renders a screen as one plain message: buttons get letters, and binding actions get codes.

Numbers are never choices, so that they stay answers to items.
"""

import html
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import asdict, dataclass, field, replace
from typing import Any, Self

from bot.sending.styled import count_utf16_units
from bot.zalo.scope import BINDING, HOME, OFFERED
from handlers.home import zalo_view as view
from handlers.i18n import Translator
from handlers.route import get_route_name
from handlers.screen import Button, Screen, to_plain_text
from models.shared.text import fold

LONGEST = 2000
"""The longest message, in UTF-16 units."""
LETTERS = "ABCDEGHLMNPQRSTUVY"
"""The options' letters, without those that Telex changes or that mean something (K: “không”, X)."""
LABEL = 70
FEW = 4
"""Among more buttons than these, those that work on the page only share one link."""
SHORT_LINES, SHORT_LABEL = 6, 12
"""More lines than that, all of labels no longer than this, are run together."""
LONGEST_NOTICE = 600
_KEY = re.compile(r"\(?([A-Z]|X ?[0-9]{2})[.)]?(?: Ạ| NHÉ)?")
_TAG = re.compile(r"<[^>]*>")
_OPTION_NUMBER = re.compile(r"^(\W*)[0-9]+\. ")
_NUMBERED_LINE = re.compile(r"^[^\w\n]*([A-Z])\. ", re.MULTILINE)
_MINOR = ("link", "notice", "back")


@dataclass(frozen=True, slots=True, repr=False)
class Prompt:
    """The last message of a Zalo chat, and what a reply to it means. It is stored with the card."""

    text: str = ""
    options: Mapping[str, list[str]] = field(default_factory=dict)
    """Maps each letter or code to its button's route and label."""
    codes: int = 0
    """How many codes the chat has been given."""
    warnings: str = ""
    """The text's warnings about input that was refused."""
    heard: int = 0
    """When the person's newest message was written, in milliseconds of Zalo's clock."""
    after_photo: bool = False
    """It answers a photo that was filed, so the rest of an album goes to the same place."""

    @classmethod
    def from_stored(cls, stored: Mapping[str, Any]) -> Self:
        """Load the prompt from a card's stored screen."""
        return cls(**stored.get("zalo", {}))

    def store_in(self, stored: Mapping[str, Any]) -> dict[str, Any]:
        """Return a card's stored screen with this prompt added."""
        return {**stored, "zalo": asdict(self)}

    def find_label(self, text: str) -> str:
        """Return the letter whose label was typed out; empty if there is no single one."""
        normalize = fold if text.isascii() else str.casefold
        typed = _strip_signs(normalize(text))
        found = [
            key
            for key, (_, label) in self.options.items()
            if not is_code(key) and _strip_signs(normalize(label)) == typed
        ]
        return found[0] if len(found) == 1 and any(map(str.isalpha, typed)) else ""


def _strip_signs(text: str) -> str:
    return " ".join(re.findall(r"\w+", text))


def parse_option_key(text: str) -> str:
    """Return the letter or code that a whole message is; empty for any other text."""
    found = _KEY.fullmatch(text.strip().upper())
    return found[1].replace(" ", "") if found else ""


def is_code(key: str) -> bool:
    """Say whether a key is a confirmation code rather than a letter."""
    return len(key) > 1


def strip_tags(markup: str) -> str:
    """Return formatted text without its tags, keeping its lines."""
    return html.unescape(_TAG.sub("", str(markup))).strip()


def compose_prompt(screen: Screen, before: Prompt, page: str, t: Translator, unsent: str) -> Prompt:
    """Render a screen as a message. `unsent` holds the warnings of an unsent one it replaces."""
    every, url = _list_buttons(screen), view.build_screen_url(page, screen.route)
    buttons = [each for each in every if len(every) <= FEW or _deserves_key(each)]
    notice, text = strip_tags(screen.notice), strip_tags(screen.text)
    prompt, keyed = _assign_keys(buttons, before, text)

    # What a notice offers stands right below it, not behind the answers to the question.
    is_split = bool(notice) and text.startswith(notice) and len(notice) <= LONGEST_NOTICE
    above = [(key, each) for key, each in keyed if is_split and each.role == "notice"]
    if above:
        text = f"{notice}\n{' · '.join(_write_lines(above))}{text.removeprefix(notice)}"
    codes = [is_code(key) for key, _ in keyed]
    parts = (
        *_write_menu([each for each in keyed if each not in above]),
        strip_tags(view.point_to_others(url, t)) if len(keyed) < len(every) else "",
        strip_tags(view.format_reply_hint(t, has_letters=not all(codes), has_code=any(codes))),
    )
    ending = "\n".join(filter(None, parts))

    fresh = [line for line in notice.splitlines() if line.startswith("⚠️")]
    earlier = [line for line in unsent.splitlines() if line not in fresh]
    body, room = "\n".join([*earlier, text]), LONGEST - count_utf16_units(ending) - len("\n\n")
    if count_utf16_units(body) > room:
        rest = strip_tags(view.point_to_rest(url, t))
        body = f"{_shorten(body, room - count_utf16_units(rest) - 1)}\n{rest}"
    warnings = _shorten("\n".join([*earlier, *fresh]), LONGEST_NOTICE)
    return replace(prompt, text=f"{body}\n\n{ending}", warnings=warnings)


def _deserves_key(button: Button) -> bool:
    return (
        get_route_name(button.to) in OFFERED or button.style == "primary" or button.role == "notice"
    )


def _write_lines(keyed: Iterable[tuple[str, Button]]) -> list[str]:
    return [f"{key}. {_format_label(each)}" for key, each in keyed]


def _write_menu(keyed: list[tuple[str, Button]]) -> list[str]:
    """Return a line for each main choice, and one for all secondary ones."""
    major = _write_lines(each for each in keyed if each[1].role not in _MINOR)
    minor = _write_lines(each for each in keyed if each[1].role in _MINOR)
    if len(major) > SHORT_LINES and max(map(len, major)) <= SHORT_LABEL:
        major = [" · ".join(major)]
    return [*major, " · ".join(minor)]


def _list_buttons(screen: Screen) -> list[Button]:
    """Return the buttons that get a key, the main ones first. Home is always the word MENU."""
    found: dict[str, Button] = {}
    for each in (each for row in screen.rows for each in row):
        if each.to and (each.to != HOME or each.style == "primary"):
            found.setdefault(each.to, each)
    return sorted(found.values(), key=lambda each: each.role in _MINOR)


def _assign_keys(
    buttons: list[Button], before: Prompt, text: str
) -> tuple[Prompt, list[tuple[str, Button]]]:
    """Give each button a key. A code stays while its question does, and is not used again soon."""
    standing = {to: key for key, (to, _) in before.options.items() if is_code(key)}
    letters, codes, keyed = _list_letters(buttons, text), before.codes, []
    for each in buttons:
        if get_route_name(each.to) not in BINDING:
            key = next(letters, "")
        elif not (key := standing.get(each.to, "")):
            codes += 1
            key = f"X{10 + codes * 37 % 90}"  # 37 and 90 are coprime: all 90 come in turn
        if key:
            keyed.append((key, each))
    options = {key: [each.to, _format_label(each)] for key, each in keyed}
    return replace(before, options=options, codes=codes), keyed


def _list_letters(buttons: list[Button], text: str) -> Iterator[str]:
    """Yield the free letters: not answers (“Loại B”), nor line numbers (“B. Điểm thưởng”)."""
    answers = " ".join(_format_label(each) for each in buttons if each.role in ("choice", "option"))
    lines = "\n".join([text, *map(_format_label, buttons)])
    taken = {*re.findall(r"\b[A-Z]\b", answers), *_NUMBERED_LINE.findall(lines)}
    return (each for each in LETTERS if each not in taken)


def _format_label(button: Button) -> str:
    label = button.full_label or button.label
    if button.role == "option":
        label = _OPTION_NUMBER.sub(r"\1", label)
        if button.selected and button.full_label:
            label = f"☑️ {label}"
    return to_plain_text(" ".join(label.split()), LABEL)


def _shorten(text: str, room: int) -> str:
    """Cut a text to fit, at the end of a line if there is one."""
    if count_utf16_units(text) <= room:
        return text
    cut = text.encode("utf-16-le", "replace")[: 2 * max(room, 0)].decode("utf-16-le", "ignore")
    return cut.rpartition("\n")[0].rstrip() or cut
