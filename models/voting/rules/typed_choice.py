"""Recognise a ballot's choice in a typed message."""

import re
import unicodedata
from collections.abc import Callable, Mapping
from itertools import combinations

from models.shared.grammar.vocabulary import AGREEING, ENDING, strip_courtesies
from models.shared.text import fold_text
from models.voting.rules.motion import ABSTAIN, NO, YES

_CHANGE_OF_MIND = re.compile(
    r"^(?:(?:a|thoi|xin loi|xin|cho|toi|em|anh|chi|muon)[ ,]+)*"
    r"(?:chon|nham(?: roi)?|(?:doi|sua)(?: y| lai)?|change to)"
    r"(?: sang| thanh| la)?[ ,:]+(?:toi )?"
)
_CHANGE = re.compile(r"\b(?:nham|doi|sua|change)\b")
_CONDITION = r"nếu|nhưng|miễn là|với điều kiện|[0-9]\w*(?: \w+)? thì|if|but"
AGREE = f"(?:{fold_text(AGREEING)})"
_NOT = (
    "(?:do|does|did|ca|could|wo|would|should|must)n.?t|cannot|no longer|no way|hardly|unable"
    "|refuses?|declines?|tu choi|kho (?:ma|long|co the)"
)
DISAGREE = "disagree|(?:(?:do|does)(?:n.?t| not)|can(?:['’]?t| ?not)) agree"
_OPINIONS = {
    YES: f"{AGREE}|agree",
    NO: f"(?:khong|ko) {AGREE}|{DISAGREE}",
    ABSTAIN: "(?:khong|ko)(?: co)? y kien|no opinion",
}
_NO_STATEMENT = re.compile(r"[?:=]|\b(?:bao nhieu|don vi nao|the nao|la gi|(?:tai|vi) sao)\b|^ai ")
_DOUBT = re.compile(rf"\b(?:khong|ko|k|hong|chua|chang|cha|neu|huy|rut|not|never|{_NOT}|if)\b")
_FAVOUR = (
    f"{AGREEING}|chọn|bầu|bỏ phiếu|ủng hộ|đề nghị|thích|nên|theo|được"
    "|hợp lý|phù hợp|tốt|hơn|sang|thành|cơ|mới đúng|choose|prefer|vote for"
)
_FILLER = (
    "nhất|đổi|sửa|nghĩ lại|nhầm|lại|rồi|phương án|đơn vị|chúng|tôi|em|mình|anh|chị|xin lỗi|xin"
    f"|cảm ơn|cho|với|vào|thấy|vẫn|là|thì|ý|đi|(?<!thì )thôi|vậy|dạ|à|{ENDING}|ấy chết|ấy|mà|bấm"
    "|bên|i|we|please"
)
"""With `_FAVOUR`, all that may stand beside a chosen option; objections cannot be listed."""
_NUMBERS = re.compile(r"(?:so |phuong an )?[0-9]{1,2}(?:(?:[ ,]|va)+[0-9]{1,2})*")
_BEFORE_ONLY = "^(?:dạ )?vâng|muốn"
"""Elsewhere, and without accents, these are rather “vắng” (absent) and “muộn” (late)."""
_CLAUSE_END = re.compile("[,.;!]")
_RETRACTION = "nhầm|sai rồi|không phải|khoan|đổi sang|đổi thành|thì thôi|bận|chọn|phương án"
_WEEKDAYS = {"2": "hai", "3": "ba", "4": "tư", "5": "năm", "6": "sáu", "7": "bảy"}


def find_named_choice(text: str, labels: Mapping[str, str]) -> str | None:
    """Return the key of the only choice whose own words a whole message is, courtesies aside."""
    typed = normalize_answer(text)
    if not any(map(str.isalpha, typed)):
        return None
    for strip in (str, strip_courtesies):  # a label, too, may end like a courtesy: “Trẻ em”
        names = {key: normalize_answer(label) for key, label in labels.items()}
        keys = [key for key, x in names.items() if strip(typed) in (strip(x), strip(fold_text(x)))]
        if keys:
            return keys[0] if len(keys) == 1 else None
    return None


def read_opinion(text: str) -> str | None:
    """Return yes, no or abstain for a message that says only that, in any of the usual words."""
    words = _strip_lead_in(text)
    return next((key for key, usual in _OPINIONS.items() if re.fullmatch(usual, words)), None)


def read_yes_or_no(text: str) -> str | None:
    """Return the choice for a bare yes or no, which could answer any other question too."""
    return {"co": YES, "yes": YES, "khong": NO, "no": NO}.get(_strip_lead_in(text))


def guess_option(text: str, labels: Mapping[str, str]) -> str | None:
    """Return the key of the option that a message such as “tôi chọn Huế” probably means."""
    return find_named_choice(_strip_lead_in(text), labels)


def announces_change(text: str) -> bool:
    """Say whether a message begins with “đổi sang”, “nhầm” or the like."""
    lead_in = _CHANGE_OF_MIND.match(fold_text(strip_courtesies(normalize_answer(text))))
    return lead_in is not None and _CHANGE.search(lead_in[0]) is not None


def states_condition(text: str) -> bool:
    """Say whether a message has an “if” or a “but”."""
    typed = normalize_answer(text)
    return drop_words(_CONDITION, typed) != typed


def guess_choices(text: str, labels: Mapping[str, str]) -> list[str]:
    """Return the choices that a message probably means, by their numbers or a mention."""
    keys = [*labels]
    if _NUMBERS.fullmatch(words := _strip_lead_in(text)):
        numbers = dict.fromkeys(map(int, re.findall("[0-9]+", words)))
        return [keys[number - 1] for number in numbers if 0 < number <= len(keys)]
    if labels.keys() == _OPINIONS.keys():
        key = find_mentioned_opinion(text) or read_yes_or_no(text)
    else:
        key = find_mentioned_option(text, labels)
    return [] if key is None else [key]


def find_mentioned_opinion(text: str) -> str | None:
    """Return yes, no or abstain for a statement that holds exactly one of them."""
    without_name = text.replace("Thống Nhất", "")  # many communes and schools are called so
    return _find_only_mention(without_name, _OPINIONS, _is_free_of_doubt)


def find_mentioned_option(text: str, labels: Mapping[str, str]) -> str | None:
    """Return the key of the only option that a statement favours, by its name or a part of it."""
    text = _normalize_days(text)
    names = {key: fold_letters(_normalize_days(label)) for key, label in labels.items()}
    phrases = _list_phrases(fold_letters(text))
    patterns = {}
    for key, name in names.items():
        own = (phrase for phrase in phrases if _list_names_containing(phrase, names) == [key])
        parts = [phrase for phrase in own if not _states_preference(phrase, "")]
        # A part of “Không tổ chức” may say the opposite.
        spellings = [name] if _DOUBT.search(name) else [name, *parts]
        patterns[key] = "|".join(map(re.escape, spellings))
    return _find_only_mention(text, patterns, _states_preference)


def is_retraction(text: str) -> bool:
    """Say whether a statement takes back the choice that was just made."""
    typed = normalize_answer(text)
    return "?" not in typed and drop_words(_RETRACTION, typed) != typed


def _normalize_days(text: str) -> str:
    """Spell days in one way: “thứ 6 ngày 15/1” becomes “thứ sáu 15/1”."""
    text = re.sub(r"\bng[àa]y (?=\d+/\d)", "", normalize_answer(text))
    return re.sub(r"\bth[ứu] ?([2-7])\b", lambda match: f"thứ {_WEEKDAYS[match[1]]}", text)


def _list_phrases(text: str) -> list[str]:
    """List the dates and the runs of words that could name an option, the longest first."""
    words = re.findall(r"[\w/]+", text)
    runs = (" ".join(words[start:end]) for start, end in combinations(range(len(words) + 1), 2))
    return sorted((run for run in runs if " " in run or "/" in run), key=len, reverse=True)


def _list_names_containing(phrase: str, names: Mapping[str, str]) -> list[str]:
    return [
        key
        for key, name in names.items()
        if phrase in name and re.search(rf"(?<![\w/]){re.escape(phrase)}\b", name)
    ]


def _is_free_of_doubt(before: str, after: str) -> bool:
    return not _DOUBT.search(fold_text(" ".join(_cut_to_clause(before, after))))


def _states_preference(before: str, after: str) -> bool:
    """Say whether the words around an option favour it. A bare option takes its sense from all."""
    clause = _cut_to_clause(before, after)
    if any(drop_words(_FAVOUR, part) != part for part in clause):
        before, after = clause
    rest = drop_words(f"{_FAVOUR}|{_FILLER}", f"{drop_words(_BEFORE_ONLY, before)} {after}")
    return not any(map(str.isalnum, rest))


def _cut_to_clause(before: str, after: str) -> tuple[str, str]:
    return _CLAUSE_END.split(before)[-1], _CLAUSE_END.split(after)[0]


def drop_words(words: str, text: str) -> str:
    """Remove these words, written with their own accents or with none."""
    return re.sub(rf"\b(?:{words}|{fold_text(words)})\b", "", text)


def _find_only_mention(
    text: str, patterns: Mapping[str, str], affirms: Callable[[str, str], bool]
) -> str | None:
    """Return the key of the only pattern in a statement, if the text around it affirms it."""
    typed = normalize_answer(text)
    words = fold_letters(typed)
    mentions = [
        (key, match)
        for key, pattern in patterns.items()
        for match in re.finditer(rf"(?<!\w)(?:{pattern})(?!\w)", words)
    ]
    if not mentions or _NO_STATEMENT.search(words):
        return None
    key, longest = max(mentions, key=lambda mention: len(mention[1][0]))
    start, end = longest.span()
    for other, match in mentions:
        # “Đồng ý” within “không đồng ý” is no second choice.
        is_part = start <= match.start() and match.end() <= end and match[0] != longest[0]
        if other != key and not is_part:
            return None
    return key if affirms(typed[:start], typed[end:]) else None


def fold_letters(text: str) -> str:
    """Remove accents, and keep every character's position."""
    return "".join(fold_text(letter)[:1] or " " for letter in text)


def _strip_lead_in(text: str) -> str:
    return _CHANGE_OF_MIND.sub("", fold_text(strip_courtesies(normalize_answer(text))))


def normalize_answer(text: str) -> str:
    """Return a text in small letters, with single spaces and without a closing full stop."""
    return " ".join(unicodedata.normalize("NFC", text).casefold().split()).rstrip(".! ")
