"""Renders a screen as one message: choices get letters, and binding actions get codes.

Recurring actions have fixed words. Numbers are never choices, so that they stay answers to items.
"""

import html
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any, Self

from markupsafe import Markup

from bot.channel import BoldRuns
from bot.sending.styled import count_utf16_units, measure_markup, split_bold
from bot.zalo.scope import BINDING, HOME, OFFERED
from bot.zalo.words import find_confirmation, find_word, is_proposal
from handlers.home import zalo_view as view
from handlers.home.zalo_view import Word
from handlers.i18n import Translator
from handlers.layout import Entry
from handlers.route import get_route_name
from handlers.screen import Button, Screen, join_lines, to_plain_text
from models.shared.text import fold

LONGEST = 2000
"""The longest message, in UTF-16 units."""
BRIEF, SHORTEST_TITLE = 300, 80
"""The length for which an item's title is cut, and how much of that title always stays."""
LETTERS = "ABCDEGHLMNPQRSTUVY"
"""The options' letters, without those that Telex changes or that mean something (K: “không”, X)."""
LABEL = 70
FEW = 4
"""Among more buttons than these, those that work on the page only share one link."""
SHORT_LINES, SHORT_LABEL = 6, 16
"""More lines than that, all of labels no longer than this, are run together."""
LONGEST_NOTICE = 600
_KEY = re.compile(r"\(?([A-Z]|X ?[0-9]{2})[.)]?(?: Ạ| NHÉ)?")
_TAG = re.compile(r"<[^>]*>")
_OPTION_NUMBER = re.compile(r"^(\W*)[0-9]+\. ")
_NUMBERED_LINE = re.compile(r"^[^\w\n]*([A-Z])\. ", re.MULTILINE)
_MINOR = ("link", "notice", "back")
_WORDS = frozenset(Word)

Keyed = list[tuple[str, Button]]
"""Buttons, each behind its letter, word or code."""


@dataclass(frozen=True, slots=True, repr=False)
class Prompt:
    """The last message of a Zalo chat, and what a reply to it means. It is stored with the card."""

    text: str = ""
    options: Mapping[str, list[str]] = field(default_factory=dict)
    """Maps each letter, word or code to its button's route and label."""
    codes: int = 0
    """How many codes the chat has been given."""
    warnings: str = ""
    """The text's warnings about input that was refused."""
    heard: int = 0
    """When the person's newest message was written, in milliseconds of Zalo's clock."""
    after_photo: bool = False
    """It answers a photo that was filed, so the rest of an album goes to the same place."""
    bold: Sequence[Sequence[int]] = ()
    """The start and length of each bold part of the text."""
    was_interrupted: bool = False
    """A reminder has come after this read-back, so “đồng ý” may be meant for that one."""

    @classmethod
    def from_stored(cls, stored: Mapping[str, Any]) -> Self:
        """Load the prompt from a card's stored screen."""
        return cls(**stored.get("zalo", {}))

    def store_in(self, stored: Mapping[str, Any]) -> dict[str, Any]:
        """Return a card's stored screen with this prompt added."""
        return {**stored, "zalo": asdict(self)}

    def interrupt(self) -> Self:
        """Return the prompt as it stands once another message has come below it."""
        options = {key: option for key, option in self.options.items() if key != Word.AGREE}
        was_interrupted = self.was_interrupted or options != self.options
        return replace(self, options=options, was_interrupted=was_interrupted)

    @property
    def awaits_confirmation(self) -> bool:
        """Whether it has read something back that one word confirms."""
        return Word.AGREE in self.options or self.was_interrupted

    def find_label(self, text: str) -> str:
        """Return the letter whose label was typed out; empty if there is no single one."""
        normalize = fold if text.isascii() else str.casefold
        typed = _strip_signs(normalize(text))
        found = [
            key
            for key, (_, label) in self.options.items()
            if not is_code(key) and label and _strip_signs(normalize(label)) == typed
        ]
        return found[0] if len(found) == 1 and any(map(str.isalpha, typed)) else ""


def _strip_signs(text: str) -> str:
    return " ".join(re.findall(r"\w+", text))


def parse_option_key(text: str) -> str:
    """Return the letter or code that a whole message is; empty for any other text."""
    found = _KEY.fullmatch(text.strip().upper())
    return found[1].replace(" ", "") if found else ""


def is_code(key: str) -> bool:
    """Say whether a key is a confirmation code rather than a letter or a word."""
    return key[1:].isdecimal()


def strip_tags(markup: str) -> str:
    """Return formatted text without its tags, keeping its lines."""
    return html.unescape(_TAG.sub("", str(markup))).strip()


def compose_prompt(
    screen: Screen, before: Prompt, page: str, t: Translator, unsent: str, *, in_full: bool = False
) -> Prompt:
    """Render a screen as a message. `unsent` holds the warnings of an unsent one it replaces.

    An item's question is kept short, unless it is wanted `in_full`.
    """
    is_brief = not in_full and screen.layout is not None and screen.layout.kind == "question"
    every, url = _list_buttons(screen), view.build_screen_url(page, screen.route)
    buttons = [each for each in every if len(every) <= FEW or _deserves_key(each)]
    prompt, keyed = _assign_keys(buttons, before, screen, t)
    listed = _list_entry_routes(screen)
    menu = [(key, each) for key, each in keyed if each.to not in listed or each.style == "primary"]
    ending = join_lines(
        *_write_menu(menu, t, is_brief=is_brief),
        len(keyed) < len(every) and not is_brief and view.point_to_others(url, t),
        _write_hint(prompt, menu, t, is_brief=is_brief),
    )
    keys = {each.to: key for key, each in keyed}
    text = _write_text(screen, keys, measure_markup(ending) if is_brief else None)

    fresh = [line for line in strip_tags(screen.notice).splitlines() if line.startswith("⚠️")]
    earlier = [line for line in unsent.splitlines() if line not in fresh]
    rest = strip_tags(view.point_to_rest(url, t))
    message, bold = _fit(join_lines(*earlier, text), "\n" if is_brief else "\n\n", ending, rest)
    warnings = _shorten("\n".join([*earlier, *fresh]), LONGEST_NOTICE)
    return replace(prompt, text=message, bold=bold, warnings=warnings)


def _is_composed(screen: Screen) -> bool:
    return screen.layout is not None and screen.layout.to_text() in screen.text


def _list_entry_routes(screen: Screen) -> set[str]:
    """Return the routes of the buttons that have their line in the screen's own list."""
    entries = screen.layout.entries if screen.layout and _is_composed(screen) else ()
    return {entry.to for entry in entries}


def _write_text(screen: Screen, keys: Mapping[str, str], taken: int | None) -> Markup:
    """Return the text with each listed entry behind its letter.

    With `taken`, the length of the rest of the message, it is the short form of a question.
    """
    if screen.layout is None or not _is_composed(screen):
        return screen.text
    before, _, after = screen.text.partition(screen.layout.to_text())
    entries = (
        Entry(_write_option(keys[entry.to], entry.to_text()), heading=entry.heading)
        if entry.to in keys
        else replace(entry, to="")
        for entry in screen.layout.entries
    )
    layout = replace(screen.layout, entries=tuple(entries))
    if taken is None:
        return before + layout.to_text() + after
    layout = replace(layout, details=None, footnote="")
    room = BRIEF - taken - measure_markup(before + replace(layout, title="").to_text() + after)
    title = to_plain_text(layout.title, max(room, SHORTEST_TITLE))
    return before + replace(layout, title=title).to_text().replace("\n\n", "\n") + after


def _fit(body: Markup, gap: str, ending: Markup, rest: str) -> tuple[str, BoldRuns]:
    """Join a message's text and its options, cutting the text if they are too long together."""
    (text, bold), (options, bold_options) = split_bold(body.strip()), split_bold(ending)
    room = LONGEST - count_utf16_units(options) - len(gap)
    if count_utf16_units(text) > room:
        text = _shorten(text, room - count_utf16_units(rest) - 1)
        bold = tuple(run for run in bold if sum(run) <= count_utf16_units(text))
        text = f"{text}\n{rest}"
    offset = count_utf16_units(text + gap)
    return text + gap + options, (*bold, *((offset + at, size) for at, size in bold_options))


def _deserves_key(button: Button) -> bool:
    return (
        get_route_name(button.to) in OFFERED or button.style == "primary" or button.role == "notice"
    )


def _write_option(key: str, label: str) -> Markup:
    return Markup("<b>{}.</b> {}").format(key, label)


def _write_menu(keyed: Keyed, t: Translator, *, is_brief: bool) -> list[Markup]:
    """Return a line for each main choice, and one for the secondary ones that have a letter."""
    major, minor = list[Markup](), list[Markup]()
    for key, each in keyed:
        if key not in _WORDS:
            lines = minor if each.role in _MINOR else major
            lines.append(_write_option(key, _format_label(each)))
        elif each.role not in _MINOR and not is_brief:
            word = view.name_word(Word(key), t)
            major.append(Markup("{}: {}").format(word, _format_label(each)))
    is_many = len(major) > (1 if is_brief else SHORT_LINES)
    if is_many and max(map(measure_markup, major)) <= SHORT_LABEL:
        major = [Markup(" · ").join(major)]
    return [*major, Markup(" · ").join(minor)]


def _write_hint(prompt: Prompt, menu: Keyed, t: Translator, *, is_brief: bool) -> Markup:
    """Return the last line: how to confirm or choose, and the words that have no line."""
    offered = {key for key, each in menu if is_brief or each.role in _MINOR}
    if is_brief:  # the rarer words are listed with the details
        offered = offered - {Word.EVIDENCE, Word.NOTE, Word.BACK} | {Word.DETAILS}
    return view.format_reply_hint(
        t,
        has_letters=not is_brief and any(len(key) == 1 for key in prompt.options),
        has_code=any(map(is_code, prompt.options)),
        words=[word for word in Word if word in offered],
        can_agree=Word.AGREE in prompt.options,
    )


def _list_buttons(screen: Screen) -> list[Button]:
    """Return the buttons that may get a key, the main action first. Home is the word MENU.

    The button that confirms a proposal gets none: it has its one word.
    """
    found: dict[str, Button] = {}
    for each in (each for row in screen.rows for each in row):
        if each.to and (each.to != HOME or each.style == "primary") and not is_proposal(each):
            found.setdefault(each.to, each)
    listed = _list_entry_routes(screen)
    ranks = {"notice": 2, "link": 3, "back": 4}

    def rank(button: Button) -> int:
        if button.style == "primary":
            return -1
        return ranks.get(button.role, int(button.to not in listed))

    return sorted(found.values(), key=rank)


def _assign_keys(
    buttons: list[Button], before: Prompt, screen: Screen, t: Translator
) -> tuple[Prompt, Keyed]:
    """Give each button a key. A code stays while its question does, and is not used again soon."""
    standing = {to: key for key, (to, _) in before.options.items() if is_code(key)}
    letters, codes = _list_letters(buttons, strip_tags(screen.text)), before.codes
    listed = _list_entry_routes(screen)
    keyed: dict[str, Button] = {}
    for each in buttons:
        if get_route_name(each.to) in BINDING:
            if not (key := standing.get(each.to, "")):
                codes += 1
                key = f"X{10 + codes * 37 % 90}"  # 37 and 90 are coprime: all 90 come in turn
        elif each.to in listed or (word := find_word(each, screen, t)) is None:
            key = next(letters, "")
        elif word is Word.EVIDENCE and each.role == "notice":
            continue  # a photo goes to the item just answered by itself
        else:
            key = next(letters, "") if word in keyed else word.value
        if key:
            keyed[key] = each
    options = {key: [each.to, _format_label(each)] for key, each in keyed.items()}
    binding = [each for key, each in keyed.items() if is_code(key)]
    proposals = [each for row in screen.rows for each in row if is_proposal(each)]
    if confirming := find_confirmation(proposals or [*keyed.values()], binding):
        options[Word.AGREE.value] = [confirming.to, ""]
    return replace(before, options=options, codes=codes), [*keyed.items()]


def _list_letters(buttons: list[Button], text: str) -> Iterator[str]:
    """Yield the free letters: not answers (“Loại B”), nor line numbers (“B. Điểm thưởng”)."""
    answers = " ".join(_format_label(each) for each in buttons if each.role in ("choice", "option"))
    lines = "\n".join([text, *map(_format_label, buttons)])
    taken = {*re.findall(r"\b[A-Z]\b", answers), *_NUMBERED_LINE.findall(lines)}
    return (each for each in LETTERS if each not in taken)


def _format_label(button: Button) -> str:
    label = button.full_label or button.label
    if button.role in ("choice", "option"):
        label = _OPTION_NUMBER.sub(r"\1", label)
    if button.role == "option" and button.selected and button.full_label:
        label = f"☑️ {label}"
    return to_plain_text(" ".join(label.split()), LABEL)


def _shorten(text: str, room: int) -> str:
    """Cut a text to fit, at the end of a line if there is one."""
    if count_utf16_units(text) <= room:
        return text
    cut = text.encode("utf-16-le", "replace")[: 2 * max(room, 0)].decode("utf-16-le", "ignore")
    return cut.rpartition("\n")[0].rstrip() or cut
