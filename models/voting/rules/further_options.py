"""The options of a quick vote that follow its question, one message at a time."""

import re
from collections.abc import Sequence

from models.shared.grammar.confirmations import is_confirmation
from models.shared.grammar.vocabulary import ENDING, OK, OPENING, is_acknowledgement
from models.shared.text import fold_text, match_any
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
    rf"^(?:{OPENING}|{OK}|à|chào|thôi|không phải|để|đợi|hello|wait|please)\b|\b(?:tôi|mình|bot)\b"
    rf"|\b(?:{ENDING}|nhỉ|ơi|quá|đã|rồi|xong|hết|mở đi|mo di|done)\W*$",
    re.IGNORECASE,
)
"""So may a line with one of these words of conversation."""
_NAMES_OPTION = re.compile(r"\w (?:phuong an|option) (?:so )?[0-9]{1,2}\b")
"""And so may one that speaks of an option by its number: “bỏ phương án 1” (drop option 1)."""
_TITLE = match_any("anh|chị|em|cô|chú|bác|thầy|ông|bà|đồng chí|đ/c")
_TITLED_NAME = re.compile(rf"{_TITLE} (?P<name>[^\W\d]+)\.?", re.IGNORECASE)
_NAME_OR_ORDER = re.compile(rf"(?:Huy|Mai|(?i:{_TITLE} (?:huy|mai)))(?: (?:{ENDING}))?\W*")
"""These given names also say “cancel” and “tomorrow”."""
_ORDER_VERB = match_any(
    "hủy|huỷ|rút lại|gia hạn|kéo dài|lùi hạn|dời hạn|cho thêm|thêm [0-9]+|nhắc(?! nhở$)|giục"
    "|đôn đốc|cancel|scrap|extend|count|remind|chase"
)
_ABOUT_VOTE = match_any("biểu quyết|kiểm phiếu|đếm phiếu|vote")
_LIKE_ORDER = re.compile(f"^{_ORDER_VERB}|{_ABOUT_VOTE}", re.IGNORECASE)


def split_draft(draft: str) -> tuple[str, list[str]]:
    """Return a draft's question, and its options unless they could only be guessed."""
    if has_unclear_options(draft):
        return draft.partition("\n")[0], []
    return split_question(draft)


def is_choice(draft: str) -> bool:
    """Say whether a draft has options, or is worded as if they will follow."""
    question, options = split_question(draft)
    return bool(options) or asks_which(question) or has_unclear_options(draft)


def names_person(text: str) -> bool:
    """Say whether a text is a title and a given name: “Chị Dung”, but not “chị đúng”."""
    titled = _TITLED_NAME.fullmatch(text.strip())
    return bool(titled and titled["name"].istitle())


def may_name_person(text: str) -> bool:
    """Say whether a text is a person's name, or may be one: “Mai”, “anh huy”."""
    return names_person(text) or bool(_NAME_OR_ORDER.fullmatch(text.strip()))


def may_be_order(text: str) -> bool:
    """Say whether a text may be an order as well as an option: “kiểm phiếu”. A list never is."""
    if "\n" in text or strip_bullet(text) != text or names_person(text):
        return False
    return bool(_LIKE_ORDER.search(text)) or may_name_person(text)


def read_further_options(draft: str, text: str) -> list[str]:
    """Return the options that a message adds to a draft; none if it may be anything else.

    A proposal, which needs no options, takes only names and the lines of a list.
    """
    is_appended = text.startswith(f"{draft}\n")
    lines = [line.strip() for line in text.removeprefix(f"{draft}\n").splitlines() if line.strip()]
    options = [strip_bullet(line) for line in lines]
    if is_appended or not lines or names_person(text):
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
