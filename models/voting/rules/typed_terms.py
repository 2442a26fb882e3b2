"""Tell the terms of a typed quick vote from its options.

Terms bind in the question, and in closing lines that hold nothing else. Other lines are options.
"""

import re
from collections.abc import Collection, Sequence
from datetime import datetime
from typing import NamedTuple

from models.shared.dates import parse_moment
from models.shared.refusals import NotADate, Refusal
from models.shared.text import fold_text
from models.voting.rules.quick_vote import (
    DEADLINE_CLAUSE,
    asks_which,
    count_question_lines,
    list_typed_lines,
    split_off_poll_request,
    split_question,
    strip_bullet,
)
from models.voting.rules.stated_terms import read_minutes, speaks_of_manner, split_off_terms

_DEADLINE = re.compile(rf"(?:^|(?<=[,;.?\n])){DEADLINE_CLAUSE}", re.IGNORECASE)
_NAMES_DEADLINE = re.compile(r"\b(?:han|deadline)\b")


class TypedTerms(NamedTuple):
    """A text without the clauses that state terms, and those terms."""

    text: str
    is_secret: bool
    majority: str
    is_poll: bool
    deadline: int | datetime | Refusal | None
    """Its minutes, its moment, or why it cannot be met."""


class TypedLines(NamedTuple):
    """The lines of a typed quick vote, in their order."""

    question: str
    options: Sequence[str]
    doubted: Sequence[str]
    """These could be options as well as terms, so their writer is asked."""
    terms: Sequence[str]


def read_typed_terms(text: str, now: datetime) -> TypedTerms:
    """Take all terms out of a question, or out of the lines that close it."""
    stated = split_off_terms(text)
    rest, is_poll = split_off_poll_request(stated.text)
    rest, deadline = _split_off_deadline(rest, now)
    return TypedTerms(rest, stated.is_secret, stated.majority, is_poll, deadline)


def _split_off_deadline(text: str, now: datetime) -> tuple[str, int | datetime | Refusal | None]:
    clause = _DEADLINE.search(text.rstrip())
    if clause is None:
        return text, None

    question = text[: clause.start()].rstrip(",;\n")
    try:
        return question, read_minutes(clause["words"]) or parse_moment(f"hạn{clause['words']}", now)
    except NotADate:  # “hạn chế …” belongs to the question
        return text, None
    except Refusal as refusal:
        return question, refusal


def holds_only_terms(text: str, now: datetime) -> bool:
    """Say whether nothing is left of a text once its terms are taken out."""
    return not read_typed_terms(text, now).text


def sort_lines(text: str, known_options: Collection[str], now: datetime) -> TypedLines:
    """Sort the lines of a quick vote. A numbered line, or a known option, is never a term."""
    lines = list_typed_lines(text)
    first_option = count_question_lines(lines)
    first_term = len(lines)
    while first_term > first_option:
        line = lines[first_term - 1]
        is_option = line != strip_bullet(line) or line.strip() in known_options
        if is_option or not holds_only_terms("\n".join(lines[first_term - 1 :]), now):
            break
        first_term -= 1

    above = lines[:first_term]
    while first_term < len(lines) and _may_be_option(lines[first_term], above, now):
        first_term += 1
    return TypedLines(
        "\n".join(lines[:first_option]),
        above[first_option:],
        lines[len(above) : first_term],
        lines[first_term:],
    )


def _may_be_option(line: str, above: Sequence[str], now: datetime) -> bool:
    """Say whether a line of terms could as well be one of the choices that the vote offers."""
    text = "\n".join(above)
    question, options = split_question(text)
    is_set_apart = line.strip().startswith("(") or above[-1] != strip_bullet(above[-1])
    if is_set_apart or not (options or asks_which(question)):
        return False
    if read_typed_terms(line, now).deadline:
        return bool(_NAMES_DEADLINE.search(fold_text(text)))
    return len(options) == 1 or speaks_of_manner(text)


def list_numbered_lines(text: str) -> list[str]:
    """List the lines that a text numbers or bullets, without those marks."""
    return [strip_bullet(line).strip() for line in text.splitlines() if line != strip_bullet(line)]
