"""Arranges a screen's buttons for the page. A button without a role gets one by its label."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby

from bot.page.rendering.richtext import sanitize_html, split_sign
from handlers.home.main_menu import SECTIONS
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Status
from handlers.toolkit.route import GUIDES_PATH, is_home
from models.shared.stored_screen import StoredButton, StoredScreen

_STATE_SIGNS = frozenset("✅☑✔✓⬜☐🔘⚪●○🟢🟡🔴⚠")
_ARITHMETIC_SIGNS = frozenset("➕➖")
_VERB_SIGNS = frozenset("🗑✖❌➕➖⏰🔕✏📎")
"""Often the only verb of a label: without its bin, `🗑 report.pdf` would seem to open the file."""
_SHORTEST_LIST = 3
_PAIR = 2


@dataclass(frozen=True, slots=True)
class Action:
    """A `handlers.toolkit.screen.Button` as the page shows it."""

    label: str
    to: str = ""
    url: str = ""
    style: str = ""
    role: str = ""
    selected: bool = False
    badge: Status | None = None
    sign: str = ""
    """The emoji with which the label begins in a chat."""


Row = list[Action]


@dataclass(slots=True)
class Buttons:
    """A screen's buttons by their place on the page."""

    back: Action | None = None
    notice: Row = field(default_factory=list)
    tools: Row = field(default_factory=list)
    earlier: Row = field(default_factory=list)
    rows: list[tuple[str, Row]] = field(default_factory=list)
    """Inside the card, each with its role."""
    menu: Row = field(default_factory=list)
    below: list[tuple[str, Row]] = field(default_factory=list)
    """The rows that follow the menu."""

    @property
    def leading(self) -> list[tuple[str, Row]]:
        """The filled button's row, with the setting above it or an invitation's other answers."""
        for position, (_, row) in enumerate(self.rows):
            if any(action.style == "primary" for action in row):
                role, above = self.rows[position - 1] if position else ("", [])
                is_setting = role == "choice" and any(action.selected for action in above)
                below = self.rows[position + 1 : position + 2]
                has_answers = any(
                    role == "choice" and all(button.to.startswith("invited.") for button in answers)
                    for role, answers in below
                )
                return self.rows[position - is_setting : position + 1 + has_answers]
        return []

    @property
    def is_chairing(self) -> bool:
        """Whether the menu is a meeting's programme, which a PC shows beside the card."""
        return any(action.to.startswith("chair.steps:") for action in self.menu)

    @property
    def in_sidebar(self) -> list[str]:
        """The main menu's routes, if the menu repeats it; a PC has it beside the card."""
        sections = {section.menu or section.route for section in SECTIONS}
        lines = [action for action in self.menu if action.to.partition(":")[0] in sections]
        is_repeated = len(lines) == len(sections)
        # The sidebar has no badges, such as “handed in”.
        return [action.to for action in lines if is_repeated and not action.badge]

    @property
    def options(self) -> Row:
        """The options of a ballot."""
        return [button for role, row in self.rows if role == "option" for button in row]


def arrange_card(screen: StoredScreen, t: Translator) -> Buttons:
    """Distribute the buttons of the current screen over header, notice, card and menus."""
    rows = _read_rows(screen, t, may_fill=not has_main_form(screen))
    buttons = Buttons(back=_find_back(rows))
    rows = [
        [button for button in row if not _is_in_header(button, buttons.back, t)] for row in rows
    ]
    outside = {"notice": buttons.notice, "earlier": buttons.earlier, "menu": buttons.menu}
    outside["tool"] = buttons.tools
    for role, row in _group(rows):
        if role in outside:
            outside[role].extend(row)
        elif buttons.menu and all(button.style != "primary" for button in row):
            buttons.below.append((role, row))
        else:
            buttons.rows.append((role, row))
    return buttons


def arrange_letter(screen: StoredScreen, t: Translator) -> Buttons:
    """Keep a letter's buttons inside it. None is filled: the next step is the card's."""
    return Buttons(rows=list(_group(_read_rows(screen, t, may_fill=False))))


def has_main_form(screen: StoredScreen) -> bool:
    """Say whether the next step is to fill in the screen's fields, not to press a button."""
    styles = (button.get("style") for row in screen["rows"] for button in row)
    return bool(screen.get("fields")) and "primary" not in styles


def _read_rows(screen: StoredScreen, t: Translator, *, may_fill: bool) -> list[Row]:
    """Read the stored buttons, except those that an entry of the layout replaces."""
    stored = [button for row in screen["rows"] for button in row]
    primary = next(
        (button for button in stored if button.get("style") == "primary" and may_fill), None
    )
    # By route, not by the role `entry`: stored messages of earlier versions lack that role.
    replaced = {entry.get("to") for entry in screen.get("layout", {}).get("entries", ())}
    meaningful = () if "layout" in screen else _find_meaningful_signs(stored)
    return [
        [
            _read_button(button, meaningful, t, filled=button is primary)
            for button in row
            if button is primary
            or button.get("role") == "notice"
            or button.get("to", "") not in replaced
        ]
        for row in screen["rows"]
    ]


def _find_meaningful_signs(stored: Sequence[StoredButton]) -> set[str]:
    """Return the signs that carry meaning: ticks, verbs, and those that differ along a list."""
    lists = defaultdict(set)
    for button in stored:
        name, _, arguments = button.get("to", "").partition(":")
        if arguments.replace(":", "").isdecimal() and not button.get("style"):
            lists[name].add(split_sign(button["label"])[0])
    differing = {sign for signs in lists.values() if len(signs) > 1 for sign in signs}
    return (differing | _STATE_SIGNS | _VERB_SIGNS) - {"◀", "▶"}


def _read_button(
    stored: StoredButton, meaningful: Collection[str], t: Translator, *, filled: bool
) -> Action:
    whole = stored.get("full_label") or stored["label"]
    role = stored.get("role", "")
    url = stored.get("url", "")
    style: str = stored.get("style", "")
    role = "" if role == "entry" else role  # its layout was replaced by plain text
    sign, label = split_sign(whole)
    if whole in ("◀️", "▶️"):
        label = str(t("‹ Previous") if whole == "◀️" else t("Next ›"))
    elif role == "choice":
        label = whole if sign in _ARITHMETIC_SIGNS else label
    elif not role and style != "primary" and sign in meaningful:
        label = whole
    if role == "option":
        style = ""
    elif style == "primary" and not filled:
        style = "secondary"
    if url and not url.startswith(("https://", "http://", GUIDES_PATH)):
        url = "/"
    selected = stored.get("selected", False)
    status = stored.get("badge")
    badge = Status(sanitize_html(status.get("label", "")), status["tone"]) if status else None
    return Action(
        label=label.replace(" ▶️", " ›"),
        to=stored.get("to", ""),
        url=url,
        style=style,
        role=role,
        selected=selected,
        badge=badge,
        sign=sign,
    )


def _find_back(rows: Sequence[Row]) -> Action | None:
    """Return the Back button. It is guessed only in the last row: arrows above it turn pages."""
    declared = [button for row in rows for button in row if button.role == "back"]
    last = [button for row in rows[-1:] for button in row if not button.role]
    guessed = [button for sign in "◀🏠" for button in last if button.sign == sign]
    return next(iter(declared + guessed), None)


def _is_in_header(action: Action, back: Action | None, t: Translator) -> bool:
    """Say whether the header replaces a button. “No, keep it” stays beside its “Yes”."""
    if action.style == "primary":
        return False
    if action is back and (action.role or action.label == split_sign(t("◀️ Back"))[1]):
        return True
    return is_home(action.to) and action.sign == "🏠" and action.role in ("", "back")


def _group(rows: Sequence[Row]) -> Iterator[tuple[str, Row]]:
    """Give each row its role, and merge a run of plain rows into one list."""
    for role, run in groupby(filter(None, rows), _choose_role):
        members = list(run)
        merged = [button for row in members for button in row]
        are_single_links = role == "link" and len(merged) == len(members)
        if (
            role == "option"
            or are_single_links
            or (role == "list" and len(merged) >= _SHORTEST_LIST)
        ):
            yield role, merged
        else:
            for row in members:
                yield "" if role == "list" else role, [_restore_arrow(button) for button in row]


def _choose_role(row: Row) -> str:
    if row[0].role:
        return "link" if row[0].role == "back" else row[0].role
    if any(button.style in ("primary", "secondary") or button.sign == "◀" for button in row):
        return ""
    is_pair_of_commands = len(row) == _PAIR and all(button.sign for button in row)
    return "list" if len(row) == 1 or is_pair_of_commands else ""


def _restore_arrow(action: Action) -> Action:
    return replace(action, label=f"‹ {action.label}") if action.sign == "◀" else action
