"""The options of a quick vote that follow its question, one message at a time."""

import re
from collections.abc import Sequence

from models.shared.grammar.confirmations import is_confirmation
from models.shared.grammar.vocabulary import ENDING, OK, OPENING, is_acknowledgement
from models.shared.text import fold_text
from models.voting.rules.quick_vote import (
    amend_question,
    asks_which,
    has_unclear_options,
    is_question_or_order,
    split_question,
    strip_bullet,
)

_LONGEST_OPTION = 15
"""A line of more words may as well be a remark, so its writer is asked what it is for."""
_SPOKEN = re.compile(
    rf"^(?:{OPENING}|{OK}|à|chào|thôi|để|đợi|hello|wait|please)\b|\b(?:tôi|mình|bot)\b"
    rf"|\b(?:{ENDING}|nhỉ|ơi|quá|đã|rồi|xong|hết|mở đi|mo di|done)\W*$",
    re.IGNORECASE,
)
"""So may a line with one of these words of conversation."""
_NAMES_OPTION = re.compile(r"\w (?:phuong an|option) (?:so )?[0-9]{1,2}\b")
"""And so may one that speaks of an option by its number: “bỏ phương án 1” (drop option 1)."""


def split_draft(draft: str) -> tuple[str, list[str]]:
    """Return a draft's question, and its options unless they could only be guessed."""
    if has_unclear_options(draft):
        return draft.partition("\n")[0], []
    return split_question(draft)


def is_choice(draft: str) -> bool:
    """Say whether a draft has options, or is worded as if they will follow."""
    question, options = split_question(draft)
    return bool(options) or asks_which(question) or has_unclear_options(draft)


def read_further_options(draft: str, text: str) -> list[str]:
    """Return the options that a message adds to a draft; none if it may be anything else.

    A proposal, which needs no options, takes only names and the lines of a list.
    """
    is_appended = text.startswith(f"{draft}\n")
    lines = [line.strip() for line in text.removeprefix(f"{draft}\n").splitlines() if line.strip()]
    options = [strip_bullet(line) for line in lines]
    if is_appended or not lines:
        return options

    is_reply = is_confirmation(text) or is_acknowledgement(text) or _SPOKEN.search(text)
    is_correction = not (amend_question(draft, text) or "").endswith(text)
    is_long = any(len(option.split()) > _LONGEST_OPTION for option in options)
    names_option = len(lines) == 1 and _NAMES_OPTION.search(fold_text(options[0]))
    if is_reply or is_correction or is_long or names_option or _is_new_wording(draft, lines):
        return []

    is_list = options[0] != lines[0] or all(x.istitle() and " " in x for x in options)
    return options if is_list or is_choice(draft) else []


def add_options(draft: str, further: Sequence[str]) -> str:
    """Return the draft with those of these options that it lacks."""
    question, options = split_draft(draft)
    known = {_normalize_option(option) for option in options}
    new = [option for option in further if _normalize_option(option) not in known]
    return "\n".join([question, *options, *new])


def keep_options(draft: str, count: int) -> str:
    """Return the draft with only its first so many options."""
    question, options = split_draft(draft)
    return "\n".join([question, *options[:count]])


def _is_new_wording(draft: str, lines: Sequence[str]) -> bool:
    """Say whether a message begins with a question of its own, or repeats that of the draft."""
    if any(map(is_question_or_order, lines)):
        return True

    question, options = split_draft(draft)
    known = {_normalize_option(option) for option in options}
    first, *others = (_normalize_option(strip_bullet(line)) for line in lines)
    heads_list = first == _normalize_option(lines[0]) and any(strip_bullet(x) != x for x in lines)
    if heads_list or (first not in known and not known.isdisjoint(others)):
        return True

    asked = set(re.findall(r"\w+", fold_text(question)))
    return asked <= set(re.findall(r"\w+", fold_text(first)))


def _normalize_option(option: str) -> str:
    return " ".join(option.casefold().split())
