"""The commands and words that the bot advertises, for help, Telegram's menu and routing.

Each row has one handler, which is registered with `@on.slash_command(*ROW.names)`.
"""

from dataclasses import dataclass

from handlers.i18n import N_, Translator
from handlers.reply_words import Word
from models.shared.text import fold_text


@dataclass(frozen=True, slots=True)
class Advertised:
    """A command. Both of its names work in either language."""

    vi: str
    en: str
    description: str
    aliases: tuple[str, ...] = ()
    word: Word | None = None
    """What stands for it in Zalo, unless the last message offers that word for something."""
    request: str = ""
    """If given, further words after the command are read as a typed request that begins so."""

    @property
    def names(self) -> tuple[str, ...]:
        """Every name that the command answers to."""
        return tuple(dict.fromkeys((self.vi, self.en, *self.aliases)))

    def spell(self, t: Translator) -> str:
        """Return the command as a reader is told to send it: `/tucham`."""
        return f"/{t.pick(self.vi, self.en)}"


SCORE = Advertised(
    "tucham",
    "score",
    N_("Fill in your self-assessment"),
    aliases=("cham",),
    word=Word.SCORE,
    request="tu cham",
)
SUBMIT = Advertised(
    "nop", "submit", N_("Check and submit the sheet"), word=Word.SUBMIT, request="nop"
)
VOTE = Advertised(
    "bieuquyet", "vote", N_("Open a vote, or cast yours"), aliases=("binhchon", "poll")
)
REMIND = Advertised(
    "nhacviec",
    "remind",
    N_("Deadlines and reminders"),
    aliases=("nhac", "nhacnho", "nhactoi", "remindme"),
    request="nhắc các đơn vị",
)
RESULTS = Advertised(
    "ketqua", "results", N_("See the voting results"), aliases=("result",), request="ket qua"
)
START = Advertised("start", "start", N_("What to do now"))
TASKS = Advertised("tasks", "tasks", N_("Your unit's to-do list"))
SETTINGS = Advertised("settings", "settings", N_("Language, notifications and current cluster"))
HELP = Advertised("help", "help", N_("How to use the bot"))

ADVERTISED = (SCORE, VOTE, REMIND, SUBMIT, RESULTS, START, TASKS, SETTINGS, HELP)
"""In the order of the menu, which begins with the three main jobs."""
BY_WORD = {command.word: command for command in ADVERTISED if command.word}


def find_advertised(name: str) -> Advertised | None:
    """Return the command of a name, which may have accents or underscores: `tu_cham`."""
    plain = fold_text(name).replace("_", "")
    return next((command for command in ADVERTISED if plain in command.names), None)
