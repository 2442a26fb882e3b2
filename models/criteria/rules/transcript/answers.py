"""Express the answers given on the command line as the corrections that the grid would store."""

from collections.abc import Mapping, Sequence

from models.criteria.rules.transcript.corrections import list_kind_keys
from models.criteria.rules.transcript.draft import WHOLE, DoubtAnswer, Say
from models.criteria.rules.transcript.model import RowKind, Transcript

_KINDS: Mapping[Say, RowKind] = {
    Say.PART_OF: RowKind.NOTE,
    Say.LEAVE_OUT: RowKind.SKIP,
    Say.ADD_UP: RowKind.SUM,
    Say.LEVELS: RowKind.LEVELS,
    Say.ONE_ITEM: RowKind.WHOLE,
    Say.CEILING: RowKind.CEILING,
}


def convert_answers(table: Transcript, answers: Sequence[DoubtAnswer]) -> list[tuple[str, str]]:
    """Return a correction for each answer about one of a table's lines."""
    keys = list_kind_keys(table.lines)
    corrections = []
    for answer in (answer for answer in answers if answer.line != WHOLE):
        key = keys[answer.line]
        line = table.lines[answer.line]
        if answer.what is Say.POINTS:
            key = "start" if line.assumed else f"points.{line.row}"
            value = str(answer.value)
        elif answer.what in _KINDS:
            value = _KINDS[answer.what]
        else:
            key = key.replace("kind", "price")
            value = answer.what
        corrections.append((key, value))
    return corrections
