"""Say what becomes of the units whose sheets are not in when the time for sheets ends."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import NO_WORDS, join_lines, shorten_names
from models.scoring.queries.progress_board import Board, BoardStatus

_ROOM_FOR_NAMES = 600


def describe_missing_sheets(board: Board, t: Translator) -> Markup:
    """Name the units that get no rank, and those whose returned sheet counts as it was."""
    unranked, returned = split_missing_sheets(board)
    return join_lines(warn_of_unranked(unranked, t), describe_returned_sheets(returned, t))


def split_missing_sheets(board: Board) -> tuple[list[str], list[str]]:
    """Return the names of the units without a sheet, and of those whose returned one will count."""
    unranked: list[str] = []
    returned: list[str] = []
    for row in board.owing:
        will_count = row.standing is BoardStatus.RETURNED and board.period.stage.is_running
        names = returned if will_count else unranked
        names.append(row.short_name)
    return unranked, returned


def warn_of_unranked(names: Sequence[str], t: Translator) -> Markup:
    """Say that these units get no rank; nothing if there are none."""
    if not names:
        return NO_WORDS
    units = t.joined(shorten_names(names, _ROOM_FOR_NAMES))
    return t("These units have no sheet and will not be ranked: %(units)s.", units=units)


def describe_returned_sheets(names: Sequence[str], t: Translator) -> Markup:
    """Say that these units' returned sheets count as they were; nothing if there are none."""
    if not names:
        return NO_WORDS
    units = t.joined(shorten_names(names, _ROOM_FOR_NAMES))
    return t(
        "A returned sheet that does not come back counts as last submitted: %(units)s.", units=units
    )
