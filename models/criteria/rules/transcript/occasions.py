"""Tell whether an amount counts once or for each occasion.

Only a stated rate repeats. Where the file names a plain amount, its owner is asked.
"""

from collections.abc import Iterator
from decimal import Decimal

from models.criteria.rules.transcript.model import Line, Times
from models.criteria.rules.transcript.scoring import split_rules
from models.criteria.rules.transcript.tree import ZERO, Node, describe_line
from models.criteria.rules.transcript.wording import (
    clean_text,
    find_total_limit,
    is_each,
    parse_deduction,
    split_clauses,
    states_rate,
    states_times,
)


def get_loss(line: Line) -> Decimal:
    """Return what one occasion costs by a line's cells."""
    return line.minus or -min(line.points or ZERO, ZERO)


def read_times(line: Line, words: str) -> str:
    """Return how often the amount of some words of a line counts."""
    return line.times or (Times.EACH if line.each or states_rate(words) else Times.ONCE)


def list_settled(item: Node) -> dict[str, str]:
    """Map an item's sentences to their `Times`, where a cell, a heading or the owner gives it."""
    settled = {}
    for line in (row.line for row in item.walk()):
        times = Times.EACH if line.each else line.times or item.line.times
        for words in (*_list_sentences(line), line.name, clean_text(line.text)) if times else ():
            settled[words] = Times.EACH if is_each(words) else times
            if states_times(words) and list_unstated_losses(line):  # the answer is about those
                settled[words] = Times.EACH if states_rate(words) else Times.ONCE
    return settled


def list_plain_losses(item: Node) -> Iterator[tuple[int, str]]:
    """Yield the lines of an item that take away an amount without a rate, and how these count."""
    for row in item.walk():
        line = row.line
        if plain := list_unstated_losses(line) or _list_plain_losses(line):
            yield row.at, line.times or item.line.times or read_times(line, plain[0])


def list_unstated_losses(line: Line) -> list[str]:
    """List the deductions of a line whose words do not say how often they count."""
    return [words for words in _list_plain_losses(line) if not states_times(words)]


def _list_plain_losses(line: Line) -> list[str]:
    stated = (
        [clean_text(line.text)]
        if get_loss(line)
        else filter(parse_deduction, _list_sentences(line))
    )
    return [
        words for words in stated if not (line.each or is_each(words) or find_total_limit(words))
    ]


def _list_sentences(line: Line) -> list[str]:
    return [*split_clauses(line.name), *split_rules(describe_line(line))]
