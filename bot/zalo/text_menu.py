"""Renders a screen as one message, and says what a reply to it means.

`A` is the way on, other choices get the following letters, and recurring actions have fixed words.
Numbers are never choices, so that they stay answers to items. What must not be taken by a slip
gets a code.
"""

import html
import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any, Self

from markupsafe import Markup, escape

from bot.channel import BoldRuns
from bot.sending.styled_text import count_utf16_units, measure_markup, shorten_text, split_bold
from bot.zalo.allowed_routes import BINDING, HOME, list_linked_routes
from bot.zalo.keywords import (
    BINDING_READ_BACK,
    PlainAnswer,
    find_confirmation,
    find_word,
    is_proposal,
    is_refusal,
    map_answers,
    parse_control_word,
    read_answer,
    split_letters,
    strip_courtesies,
)
from bot.zalo.numbering_escape import (
    CHOICE,
    reword_line_resembling_option,
    reword_lines_resembling_options,
)
from handlers.home import zalo_view as view
from handlers.home.zalo_view import Word
from handlers.i18n import Translator
from handlers.layout import Entry
from handlers.route import get_route_name
from handlers.routing_tables import NEEDS, ROUTES
from handlers.screen import Button, Screen, join_lines, split_into_rows, to_plain_text
from models.shared.stored_screen import StoredScreen
from models.shared.text import fold_text

LONGEST = 2000
"""The longest message, in UTF-16 units."""
BRIEF, SHORTEST_TITLE = 300, 80
"""The length for which an item's title is cut, and how much of that title always stays."""
LETTERS = "ABCDEGHLMNPQRSTUVY"
"""The options' letters, without those that Telex changes or that mean something (K: “không”, X)."""
WAY_ON = LETTERS[0]
MOST_KEYS = 45
"""Half of the codes, so that a message never takes one of the message before it."""
LABEL, OPTION_LABEL = 70, 110
SHORT_LINES, SHORT_LABEL = 6, 16
"""More lines than that, all of labels no longer than this, are run together."""
MINOR_IN_LINE = 3
LONGEST_NOTICE = 600
RIVAL_LASTS, RIVALS = timedelta(days=2), 6
"""How long a replaced message may still get its answer, and how many of them are remembered."""
_KEY = re.compile(r"\(?([A-Z]|X ?[0-9]{2})[.)]?(?: Ạ| NHÉ)?")
_TAG = re.compile(r"<[^>]*>")
_OPTION_NUMBER = re.compile(r"^(\W*)[0-9]+\. ")
_NUMBERED_LINE = re.compile(r"^[^\w\n]*([A-Z])\.[ \d]", re.MULTILINE)
_LONE_CAPITAL = re.compile(r"\b[A-Z]\b")
_MARKING = ("ballot.toggle", "ballot.rank")
_FIELD_ANSWERS = ("entry", "choice", "option")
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
    field_keys: Sequence[str] = ()
    """The options whose typed labels the open field reads itself."""
    is_unsent: bool = False
    """It is a notification that Zalo has not taken yet."""
    rivals: Sequence[Sequence[Any]] = ()
    """The messages that notifications have replaced unanswered: when each came, its options."""
    is_doubted: bool = False
    """An answer may have been meant for a rival, so only a code confirms."""
    waiting: Sequence[str] = ()
    """The routes of the meeting's questions that are asked after this one."""
    ballots_linked: Sequence[str] = ()
    """The routes of the ballots to which the text links."""
    chosen: str = ""
    """The key that the person sent last."""
    repeats: int = 0
    """How often the bot has written again, because no answer came."""
    after_saving: bool = False
    """It follows an answer that was saved at once, which an “A” may still be meant to confirm."""
    has_read_back: bool = False
    """Answers have been read back in this chat, so the person is used to confirming them."""

    @classmethod
    def from_stored(cls, stored: StoredScreen) -> Self:
        """Load the prompt from a card's stored screen."""
        return cls(**stored.get("zalo", {}))

    def store_in(self, stored: StoredScreen) -> StoredScreen:
        """Return a card's stored screen with this prompt added."""
        return {**stored, "zalo": asdict(self)}

    def interrupt(self) -> Self:
        """Return the prompt as it stands once another message has come below it."""
        agreeing = (
            (Word.AGREE, PlainAnswer.YES, PlainAnswer.ASSENT) if Word.AGREE in self.options else ()
        )
        options = {key: option for key, option in self.options.items() if key not in agreeing}
        was_interrupted = self.was_interrupted or options != self.options
        return replace(self, options=options, was_interrupted=was_interrupted)

    @property
    def awaits_confirmation(self) -> bool:
        """Whether it has read something back that one word confirms."""
        return Word.AGREE in self.options or self.was_interrupted

    def list_actions(self) -> list[str]:
        """Return the routes of the options that change something."""
        return [route for route, _ in self.options.values() if _is_action(route)]

    def find_key(self, text: str) -> str:
        """Return any letter or code that a text is, or else the option that it names."""
        word = parse_control_word(text)
        if word is Word.SKIP and word not in self.options:  # an optional item has only “next”
            word = Word.NEXT
        label = self.find_label(text) or self.find_label(strip_courtesies(text))
        named = (word, label, read_answer(text))
        offered = (str(key) for key in named if key and key in self.options)
        return parse_option_key(text) or next(offered, "")

    def find_label(self, text: str) -> str:
        """Return the key whose label, or its first clause, was typed; empty unless there is one."""
        normalize = fold_text if text.isascii() else str.casefold
        typed = _strip_signs(normalize(text))
        if not any(map(str.isalpha, typed)) or ("?" in text and read_answer(text.strip("?"))):
            return ""
        labels = {
            key: normalize(label)
            for key, (_, label) in self.options.items()
            if not is_code(key) and key not in self.field_keys
        }
        keys = [key for key, label in labels.items() if _strip_signs(label) == typed]
        if not keys and read_answer(text) is None and "?" not in text:
            clauses = {key: re.split("[,:(]", label)[0] for key, label in labels.items()}
            keys = [key for key, clause in clauses.items() if _strip_signs(clause) == typed]
        return keys[0] if len({self.options[key][0] for key in keys}) == 1 else ""

    def find_marks(self, text: str) -> list[str]:
        """Return the keys that a text marks on a ballot that takes several; else none."""
        keys = split_letters(text) or [self.find_label(text)]
        routes = [self.options.get(key, [""])[0] for key in keys]
        are_marks = all(get_route_name(route) in _MARKING for route in routes)
        return keys if are_marks else []

    def add_rival(self, other: "Prompt", asks: str, shown_at: datetime) -> Self:
        """Remember another message that a reply may be meant for; `asks` is its open field."""
        options = {answer.value: [asks, ""] for answer in PlainAnswer if asks} | dict(other.options)
        rivals = [rival for rival in self.rivals if rival[1] != options]
        rivals += [[shown_at.timestamp(), options]] if options else []
        return replace(self, rivals=rivals[-RIVALS:])

    def is_contested(self, text: str, route: str, now: datetime) -> bool:
        """Say whether a text that chooses an action here would have done something else in a rival.

        Where it would only have opened a screen there, that counts for a binding action alone.
        """
        keys, since = split_letters(text), (now - RIVAL_LASTS).timestamp()
        meanings = [
            options[key][0]
            for shown_at, options in self.rivals
            for key in keys or [Prompt(options=options).find_key(text)]
            if shown_at > since and key in options and options[key][0] != route
        ]
        is_binding = get_route_name(route) in BINDING
        return _is_action(route) and any(is_binding or _is_action(other) for other in meanings)


def _is_action(route: str) -> bool:
    return get_route_name(route) not in ROUTES


def _strip_signs(text: str) -> str:
    return " ".join(re.findall(r"\w+", text))


def parse_option_key(text: str) -> str:
    """Return the letter or code that a whole message is; empty for any other text."""
    match = _KEY.fullmatch(text.strip().upper())
    return match[1].replace(" ", "") if match else ""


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
    offered = (b for b in _list_buttons(screen) if get_route_name(b.to) not in NEEDS)
    buttons = [view.name_arrow(button, t) for button in offered]
    url = view.build_screen_url(page, screen.route)
    prompt, keyed = _assign_keys(buttons, before, screen, t)
    listed = _list_entry_routes(screen)
    menu = [
        (key, button)
        for key, button in keyed
        if button.to not in listed or button.style == "primary"
    ]
    ending = join_lines(
        *_write_menu(menu, screen.route, t, is_brief=is_brief),
        url
        and len(keyed) < len(buttons)
        and not is_brief
        and view.mention_page_only_buttons(url, t),
        _write_hint(prompt, menu, t, is_brief=is_brief),
    )
    keys = {button.to: key for key, button in keyed}
    text = _write_text(screen, keys, measure_markup(ending) if is_brief else None, t)

    fresh = [line for line in strip_tags(screen.notice).splitlines() if line.startswith("⚠️")]
    earlier = [line for line in unsent.splitlines() if line not in fresh]
    rest = url and strip_tags(view.write_truncation_notice(url, t))
    body = reword_lines_resembling_options(join_lines(*earlier, text), screen.route, t)
    message, bold = _fit(body, "\n" if is_brief else "\n\n", ending, rest)
    warnings = shorten_text("\n".join([*earlier, *fresh]), LONGEST_NOTICE)
    ballots = [route for route in list_linked_routes(message, page) if route.startswith("ballot.")]
    return replace(
        prompt,
        text=message,
        bold=bold,
        warnings=warnings,
        ballots_linked=ballots,
        repeats=0,
        chosen="",
        after_saving=False,
    )


def write_unkeyed_text(screen: Screen, *, is_brief: bool = False) -> Markup:
    """Return a screen's text with all its entries, for a place where none can be chosen."""
    if screen.layout is None or not _is_composed(screen):
        return screen.text
    entries = tuple(replace(entry, to="") for entry in screen.layout.entries)
    layout = replace(screen.layout, entries=entries)
    layout = replace(layout, details=None, footnote="") if is_brief else layout
    before, _, after = screen.text.partition(screen.layout.to_text())
    return before + layout.to_text().replace("\n\n", "\n") + after


def _is_composed(screen: Screen) -> bool:
    return screen.layout is not None and screen.layout.to_text() in screen.text


def _list_entry_routes(screen: Screen) -> set[str]:
    """Return the routes of the buttons that have their line in the screen's own list."""
    entries = screen.layout.entries if screen.layout and _is_composed(screen) else ()
    return {entry.to for entry in entries}


def _write_text(
    screen: Screen, keys: Mapping[str, str], taken: int | None, t: Translator
) -> Markup:
    """Return the text with each listed entry behind its letter.

    With `taken`, the length of the rest of the message, it is the short form of a question.
    """
    if screen.layout is None or not _is_composed(screen):
        return screen.text
    before, _, after = screen.text.partition(screen.layout.to_text())
    entries = (
        Entry(
            _write_option(keys[entry.to], entry.to_text(), screen.route, t), heading=entry.heading
        )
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
    """Join a message's text and its options, cutting a long text if `rest` says where it is."""
    (text, bold), (options, bold_options) = split_bold(body.strip()), split_bold(ending)
    room = LONGEST - count_utf16_units(options) - len(gap)
    if rest and count_utf16_units(text) > room:
        text = shorten_text(text, room - count_utf16_units(rest) - 1)
        bold = tuple(run for run in bold if sum(run) <= count_utf16_units(text))
        text = f"{text}\n{rest}"
    offset = count_utf16_units(text + gap)
    return text + gap + options, (*bold, *((offset + at, size) for at, size in bold_options))


def _write_option(key: str, label: str, route: str, t: Translator) -> Markup:
    return CHOICE + Markup("<b>{}.</b> {}").format(
        key, reword_line_resembling_option(escape(label), route, t)
    )


def _write_menu(keyed: Keyed, route: str, t: Translator, *, is_brief: bool) -> list[Markup]:
    """Return a line for each main choice, and shared lines for the secondary ones."""
    major, minor = list[Markup](), list[Markup]()
    for key, button in keyed:
        if key not in _WORDS:
            lines = minor if button.role in _MINOR and key != WAY_ON else major
            lines.append(_write_option(key, _format_label(button), route, t))
        elif _has_line(key, button) and not is_brief:
            word = view.name_word(Word(key), t)
            major.append(Markup("{}: {}").format(word, _format_label(button)))
    is_many = len(major) > (1 if is_brief else SHORT_LINES)
    is_ballot = any(button.role == "option" for _, button in keyed)
    if is_many and not is_ballot and max(map(measure_markup, major)) <= SHORT_LABEL:
        major = [Markup(" · ").join(major)]
    return [*major, *(Markup(" · ").join(row) for row in split_into_rows(minor, MINOR_IN_LINE))]


def _has_line(word: str, button: Button) -> bool:
    return button.role not in _MINOR or (word == Word.CHANGE and button.role == "link")


def _write_hint(prompt: Prompt, menu: Keyed, t: Translator, *, is_brief: bool) -> Markup:
    """Return the last line: how to confirm or choose, and the words that have no line."""
    offered = {key for key, button in menu if is_brief or not _has_line(key, button)}
    if is_brief:  # the rarer words are listed with the details
        offered = offered - {Word.EVIDENCE, Word.NOTE, Word.BACK} | {Word.DETAILS}
    routes = {key: route for key, (route, _) in prompt.options.items()}
    confirming = routes.get(Word.AGREE) or routes.get(PlainAnswer.YES)
    letters = [key for key in routes if len(key) == 1]
    confirm_by = next((key for key in letters if routes[key] == confirming), "")
    codes = [key for key in routes if is_code(key)]
    main = next((key for key, button in menu if button.style == "primary"), "")
    marks = [key for key, button in menu if _is_mark(button)]
    is_ranking = any(route.startswith("ballot.rank") for route in routes.values())
    if any(route.startswith("ballot.tap") for route in routes.values()):
        return view.explain_voting(t, is_yes_or_no=PlainAnswer.ASSENT in routes)
    is_ballot_read_back = routes.get(WAY_ON, "").startswith("ballot.cast") and Word.CHANGE in routes
    return join_lines(
        marks[1:] and view.explain_marking(marks[:2], t, is_ranking=is_ranking),
        is_ballot_read_back and view.explain_choosing_again(t),
        view.format_reply_hint(
            t,
            has_letters=not is_brief and not marks[1:] and bool({*letters} - {confirm_by}),
            has_code=bool(codes),
            words=[word for word in Word if word in offered],
            can_agree=bool(confirming),
            key=confirm_by or (main if main in codes else ""),
        ),
    )


def _is_mark(button: Button) -> bool:
    return button.role == "option" and get_route_name(button.to) in _MARKING


def _list_buttons(screen: Screen) -> list[Button]:
    """Return the buttons that may get a key, the main action first. Home is the word MENU."""
    buttons: dict[str, Button] = {}
    for button in (button for row in screen.rows for button in row):
        if button.style == "primary" and button.to:
            buttons[button.to] = button
        elif button.to and button.to != HOME:
            buttons.setdefault(button.to, button)
    listed = _list_entry_routes(screen)
    ranks = {"notice": 2, "link": 3, "back": 4}

    def rank(button: Button) -> int:
        if button.style == "primary":
            return -1
        return ranks.get(button.role, int(button.to not in listed))

    return sorted(buttons.values(), key=rank)


def _assign_keys(
    buttons: list[Button], before: Prompt, screen: Screen, t: Translator
) -> tuple[Prompt, Keyed]:
    """Give each button a key. A code stays while its question does, and is not used again soon."""
    standing = {to: key for key, (to, _) in before.options.items() if is_code(key)}
    taken, codes = _list_taken_letters(buttons, strip_tags(screen.text)), before.codes
    letters = (letter for letter in LETTERS if letter not in {WAY_ON, *taken})
    listed = _list_entry_routes(screen)
    words = {
        b.to: word for b in buttons if b.to not in listed and (word := find_word(b, screen, t))
    }
    way_on = _find_way_on(buttons, words, t, is_taken=WAY_ON in taken)
    keyed: dict[str, Button] = {}
    for button in buttons[:MOST_KEYS]:
        if _needs_code(button, is_doubted=before.is_doubted):
            key = ""
        elif button is way_on:
            key = WAY_ON
        elif (word := words.get(button.to)) is None:
            key = next(letters, "")
        elif word is Word.EVIDENCE and button.role == "notice":
            continue  # a photo goes to the item just answered by itself
        else:
            key = next(letters, "") if word in keyed else word.value
        key = key or standing.get(button.to, "")  # a long list goes on with codes
        while not key:
            codes += 1
            code = f"X{10 + codes * 37 % 90}"  # 37 and 90 are coprime: all 90 come in turn
            key = "" if code in before.options else code
        keyed[key] = button
    prompt = replace(
        before,
        options=_map_options(keyed, words, screen, t),
        codes=codes,
        field_keys=[key for key, b in keyed.items() if screen.asks and b.role in _FIELD_ANSWERS],
    )
    return prompt, sorted(keyed.items(), key=lambda pair: pair[0] != WAY_ON)


def _needs_code(button: Button, *, is_doubted: bool) -> bool:
    if is_doubted and _is_action(button.to) and button.role != "option":
        return True
    is_answer = button.role in _FIELD_ANSWERS and button.style != "danger"
    return get_route_name(button.to) in BINDING and button.style != "primary" and not is_answer


def _find_way_on(
    buttons: list[Button], words: Mapping[str, Word], t: Translator, *, is_taken: bool
) -> Button | None:
    """Return the main action, or else the first usual choice; never a way out or a refusal."""
    if buttons and buttons[0].style == "primary":
        return buttons[0]
    usual = (
        button
        for button in buttons
        if button.role not in _MINOR
        and button.style != "danger"
        and button.to not in words
        and not _needs_code(button, is_doubted=False)
        and not is_refusal(button)
        and not button.label.endswith((t("Not assigned"), t("That is not how we voted")))
    )
    return None if is_taken else next(usual, None)


def _map_options(
    keyed: Mapping[str, Button], words: Mapping[str, Word], screen: Screen, t: Translator
) -> dict[str, list[str]]:
    """Map the keys that are printed, and the words that work beside them, to route and label."""
    buttons = [button for key, button in keyed.items() if not is_code(key)]
    binding = [
        button for button in keyed.values() if get_route_name(button.to) in BINDING_READ_BACK
    ]
    confirming = find_confirmation([*filter(is_proposal, buttons)] or buttons, binding)
    aliases = map_answers(buttons, confirming if confirming in buttons else None, screen, t)
    if WAY_ON in keyed and (word := words.get(keyed[WAY_ON].to)):
        aliases[word.value] = keyed[WAY_ON]
    options = {key: [button.to, _format_label(button)] for key, button in keyed.items()}
    return options | {key: [button.to, ""] for key, button in aliases.items() if key not in options}


def _list_taken_letters(buttons: list[Button], text: str) -> set[str]:
    """Return the letters that are answers (“Loại B”) or number a line (“B. Điểm thưởng”, “T.1”)."""
    answers = " ".join(
        _format_label(button) for button in buttons if button.role in ("choice", "option")
    )
    lines = "\n".join([text, *map(_format_label, buttons)])
    parts = re.findall(r"(?:Phần|Part) ([A-Z])\b", lines)
    return {*_LONE_CAPITAL.findall(answers), *_NUMBERED_LINE.findall(lines), *parts}


def _format_label(button: Button) -> str:
    label = button.full_label or button.label
    if _is_mark(button) and not button.selected:
        label = label.removeprefix("⬜ ")
    if button.role in ("choice", "option"):
        label = _OPTION_NUMBER.sub(r"\1", label)
    if button.role == "option" and button.selected and button.full_label:
        label = f"☑️ {label}"
    return to_plain_text(
        " ".join(label.split()), OPTION_LABEL if button.role == "option" else LABEL
    )
