"""Prints what the tour's three people read and do, in the order in which it happens."""

from collections.abc import Callable

from bot.demo.personas import Persona
from bot.demo.tour.audience import HurriedAudience
from bot.demo.tour.installation import Installation
from handlers.toolkit.i18n import translator

_BOT = "  │ "
_PERSON = "  → "


def _name_unit(persona: Persona) -> str:
    _, unit, _ = persona.seat.key
    return unit


class Transcript(HurriedAudience):
    """The reader of a terminal. `write` prints a line."""

    def __init__(self, installation: Installation, write: Callable[[str], None]) -> None:
        super().__init__(installation)
        t = translator(installation.language)
        cluster = installation.cluster
        self._write = write
        self._titles = {
            "head": t("%(unit)s (the head) · browser", unit=_name_unit(cluster.head)).unescape(),
            "zalo": f"{_name_unit(cluster.in_zalo)} · Zalo",
            "telegram": f"{_name_unit(cluster.in_telegram)} · Telegram",
        }
        self._edit_note = t("(an earlier message, edited)")
        self._place = ""
        self._last_mark = ""
        self._zalo_messages_shown = 0
        self._telegram_texts: dict[int, str] = {}
        self._head_text = ""

    def narrate(self, *lines: str) -> None:
        """Print the tour's own words as a paragraph."""
        self._place = ""
        for line in ("", *lines):
            self._write(line)

    def note_press(self, place: str, label: str) -> None:
        """Print the label of a button that is pressed."""
        self._print(place, _PERSON, f"[{label}]")

    async def wait(self, seconds: float) -> None:
        """Print the chats' new messages, beginning with the chat that was last written in."""
        await super().wait(seconds)
        if self._place == "telegram":
            self._print_telegram()
        self._print_zalo()
        self._print_telegram()

    def note_page(self, text: str) -> None:
        """Print the head's screen, unless it is the one that was printed last."""
        if text != self._head_text:
            self._head_text = text
            self._print("head", _BOT, text)

    def _print_zalo(self) -> None:
        messages = self._installation.zalo.arrived()
        for message in messages[self._zalo_messages_shown :]:
            self._print("zalo", _PERSON if message.mine else _BOT, message.text)
        self._zalo_messages_shown = len(messages)

    def _print_telegram(self) -> None:
        """Print the messages that are new, and those that the bot has rewritten."""
        world = self._installation.world
        person = world.get_person(self._installation.cluster.in_telegram.user_id)
        for post in world.get_chat(person).posts.values():
            text = post.data.get("text", "")
            if text == self._telegram_texts.get(post.id, ""):
                continue
            note = self._edit_note if post.id in self._telegram_texts else ""
            self._telegram_texts[post.id] = text
            rows = post.data.get("reply_markup", {}).get("inline_keyboard", ())
            buttons = " ".join(f"[{key['text']}]" for row in rows for key in row)
            mark = _PERSON if post.sender == person.id else _BOT
            self._print("telegram", mark, f"{note}\n{text}\n{buttons}")

    def _print(self, place: str, mark: str, text: str) -> None:
        """Print a message without its empty lines, below the name of its chat."""
        if place != self._place:
            self._write("")
            self._write(self._titles[place])
        elif mark == self._last_mark:
            self._write("")
        self._place = place
        self._last_mark = mark
        for line in filter(str.strip, text.splitlines()):
            self._write(f"{mark}{line}")
