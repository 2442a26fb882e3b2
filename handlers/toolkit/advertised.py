"""The slash commands. A row here puts one into Telegram's menus, the groups and routing.

Each row has one handler, which is registered with `@on.slash_command(*ROW.names)`.

To add one, follow `/deadline`. A test fails if one of the later steps is forgotten.

1. Declare it here. In a group it is answered privately, unless `in_group` names an answer that all
   may read.
2. Write its handler under `@on.slash_command(*advertised.DEADLINE.names)`; `turn.text` holds the
   words after the command. Import a new module in `handlers/routing_tables.py`.
3. Run `make words`, and translate its description.
4. Add each of its names under `[commands]` in `tests/authorization/matrix.txt`.
5. Add it to the table of commands in `docs/typed-requests.md`.

Test its answer in `tests/intents/test_slash_commands.py`.
"""

from dataclasses import dataclass

from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.reply_words import Word
from models.people.rules.zalo_posts import GroupQuestion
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
    in_group: GroupQuestion = GroupQuestion.PERSONAL
    """What it asks for in a cluster's group. By default it is answered in the writer's own chat."""
    english_request: str = ""
    """If given, it stands for `request` after the English name."""

    @property
    def names(self) -> tuple[str, ...]:
        """Every name that the command answers to."""
        return tuple(dict.fromkeys((self.vi, self.en, *self.aliases)))

    def begin_request(self, name: str) -> str:
        """Return the start of the typed request that further words after this name complete."""
        if name == self.en and self.english_request:
            return self.english_request
        return self.request

    def spell(self, t: Translator) -> str:
        """Return the command as a reader is told to send it: `/tucham`."""
        return f"/{t.pick(self.vi, self.en)}"


# The rows stand in the order of the menu, which begins with the three main jobs.
SCORE = Advertised(
    "tucham",
    "score",
    N_("Fill in your self-assessment"),
    aliases=("cham",),
    word=Word.SCORE,
    request="tu cham",
)
VOTE = Advertised(
    "bieuquyet",
    "vote",
    N_("Open a vote, or cast yours"),
    aliases=("binhchon", "poll"),
    in_group=GroupQuestion.NEW_VOTE,
)
REMIND = Advertised(
    "nhacviec",
    "remind",
    N_("Deadlines and reminders"),
    aliases=("nhac", "nhacnho", "nhactoi", "remindme"),
    request="nhắc các đơn vị",
)
SUBMIT = Advertised(
    "nop", "submit", N_("Check and submit the sheet"), word=Word.SUBMIT, request="nop"
)
RESULTS = Advertised(
    "ketqua",
    "results",
    N_("The latest vote and the ranking"),
    aliases=("result",),
    request="ket qua",
    in_group=GroupQuestion.RESULTS,
)
REMINDERS = Advertised(
    "lichnhac",
    "reminders",
    N_("See or change scheduled reminders"),
    request="lich nhac",
    english_request="reminders",
)
DEADLINE = Advertised(
    "hannop",
    "deadline",
    N_("When the self-assessment is due"),
    request="han nop",
    in_group=GroupQuestion.DUE,
)
OPEN = Advertised(
    "modot",
    "open",
    N_("Open self-scoring (for the head)"),
    request="mo dot",
    english_request="open",
)
STATUS = Advertised(
    "tiendo",
    "status",
    N_("Which units have submitted"),
    request="tien do",
    in_group=GroupQuestion.DUE,
    english_request="status",
)
START = Advertised("start", "start", N_("What to do now"))
TASKS = Advertised("tasks", "tasks", N_("What your unit still has to do"))
LANGUAGE = Advertised("language", "language", N_("Tiếng Việt or English"), aliases=("ngonngu",))
SETTINGS = Advertised("settings", "settings", N_("Your name, notifications and current cluster"))
HELP = Advertised("help", "help", N_("How to use the bot"), in_group=GroupQuestion.HELP)

ADVERTISED = tuple(row for row in globals().values() if isinstance(row, Advertised))
"""All rows above."""
BY_WORD = {command.word: command for command in ADVERTISED if command.word}


def find_advertised(name: str) -> Advertised | None:
    """Return the command of a name, which may have accents or underscores: `tu_cham`."""
    plain = _fold_name(name)
    return next((row for row in ADVERTISED if plain in map(_fold_name, row.names)), None)


def _fold_name(name: str) -> str:
    return fold_text(name).replace("_", "")
