"""Tell an item's bare name, and an order to open it, from a remark that only mentions it."""

import re
from collections.abc import Sequence
from unicodedata import normalize

from models.criteria.rules.item_codes import list_item_codes
from models.criteria.rules.item_names import find_item_names, has_negation
from models.criteria.rules.table import Item
from models.shared.grammar.reasons import BECAUSE
from models.shared.grammar.vocabulary import COURTESIES, PERSON
from models.shared.text import WORDS_AT_MOST, allow_bare_letters

_AROUND_NAME = (
    f"{COURTESIES}|{PERSON}|ơi|à|đi|mục|tiêu chí|nội dung|câu|số|item|criterion|the|please"
)
_EDITING_VERBS = "sửa|chữa|(?:chấm|nhập|điền|làm) lại|change|edit|correct|fix|go back"
_OPENING_VERBS = (
    f"{_EDITING_VERBS}|đổi|mở|xem|chấm|nhập|điền|làm|chọn|sang|qua|vào|đến|tới|quay"
    "|open|show|see|score|enter|go"
)
_AROUND_VERB = (
    "cho|giúp|hộ|với|muốn|cần|xin|hãy|mình|lại|tiếp|về|điểm|số liệu|kết quả|của|cái|nhầm|sai|rồi"
    "|i|can|want|let|me|my|our|it|to|back|for|of|answer|points"
)
_EVIDENCE = "minh chứng|ảnh|hình(?! thức)|tệp|file|evidence|photos?"
_EVIDENCE_COUNT = re.compile(rf"(?<![\w.,/])[0-9]+ ({_EVIDENCE})\b", re.IGNORECASE)
_ADDING_VERBS = "gửi|thêm|bổ sung|đính kèm|nộp|tải lên|add|attach|send|upload"
_PART = "phần(?: [ivx]{1,4})?"
_FURTHER = "tiếp theo|tiếp|nữa|thêm|trang|tờ|mặt (?:trước|sau)|cuối|đây|page|more|next|and"
_AROUND_PLACE = f"{_EVIDENCE}|này|đó|đấy|của|là|cho|vào|chuyển|sang|qua|it|is|for|to|move"


def list_named_items(text: str, items: Sequence[Item]) -> list[Item]:
    """List the items that a text names in words, with all that such a name fits equally."""
    names = find_item_names(normalize("NFC", text[:WORDS_AT_MOST]), items)
    return [*{item.code: item for name in names for item in name.items}.values()]


def is_bare_item_name(text: str, items: Sequence[Item]) -> bool:
    """Say whether a text only answers “which item?”, as “của mục rác thải ạ” does."""
    is_named = bool(list_item_codes(text) or list_named_items(text, items))
    filler = f"{_PART}|{_AROUND_NAME}|{_AROUND_PLACE}"
    return is_named and not _drop_words(_drop_items(text, items), filler)


def asks_to_open_item(text: str, item: Item) -> bool:
    """Say whether a text is only an item's name or code, or an order to see or edit that item.

    An order to edit may follow a clause of any other words: “… tôi bấm nhầm, cho tôi chấm lại”.
    """
    statement = BECAUSE.split(text)[0].replace(item.code, " ")
    words = _drop_items(statement, [item])
    if not _drop_words(words, _AROUND_NAME):
        return True

    last_clause = _drop_items(statement.rpartition(",")[2], [item])
    return _is_order(words, _OPENING_VERBS) or _is_order(last_clause, _EDITING_VERBS)


def _is_order(words: str, verbs: str) -> bool:
    """Say whether words hold one of these verbs, and nothing that an order would not say."""
    if words.isascii() and has_negation(words):  # “chua” is likelier “chưa” than “chữa”
        return False
    has_verb = _drop_words(words, verbs) != words
    return has_verb and not _drop_words(words, f"{_OPENING_VERBS}|{_AROUND_VERB}|{_AROUND_NAME}")


def asks_for_evidence(text: str, item: Item) -> bool:
    """Say whether a text only asks to see an item's evidence, or to add to it."""
    rest = _drop_words(_drop_items(text.replace(item.code, " "), [item]), _EVIDENCE)
    return not _drop_words(rest, f"{_ADDING_VERBS}|{_AROUND_VERB}|{_OPENING_VERBS}|{_AROUND_NAME}")


def counts_evidence(text: str) -> bool:
    """Say whether a text's only figure counts photos or files, and so is no result: “2 ảnh nhé”."""
    words = normalize("NFC", text).lower()
    return bool(re.fullmatch(rf"\D*[0-9]+ (?:{_EVIDENCE})\b\D*", words))


def describes_subject(caption: str) -> bool:
    """Say whether a caption tells what its photo shows or proves, unlike “trang 2” (page 2)."""
    filler = f"{_FURTHER}|{_AROUND_NAME}|{_AROUND_PLACE}"
    return bool(list_item_codes(caption) or _drop_words(_drop_items(caption, ()), filler))


def has_other_subject(caption: str, item: Item) -> bool:
    """Say whether a caption tells of more than an item and its points, or that it is evidence."""
    filler = f"{_EVIDENCE}|{_ADDING_VERBS}|{_AROUND_VERB}"
    return describes_subject(_drop_words(_drop_items(caption, [item]), filler))


def drop_evidence_counts(text: str, item: Item) -> str:
    """Return a text without its numbers of photos or files, unless the item is about those."""
    names = normalize("NFC", f"{item.name_vi} {item.name_en}").lower()

    def drop_count(match: re.Match[str]) -> str:
        word = match[1].lower().removesuffix("s")
        return match[0] if re.search(rf"\b{word}s?\b", names) else ""

    return _EVIDENCE_COUNT.sub(drop_count, normalize("NFC", text))


def _drop_items(text: str, items: Sequence[Item]) -> str:
    """Return a text's words without codes and numbers, and without the names of these items."""
    text = normalize("NFC", text[:WORDS_AT_MOST])
    names = ((name.start, name.stop) for name in find_item_names(text, items))
    codes = (code.span() for code in list_item_codes(text))
    for start, stop in (*names, *codes):
        text = text[:start] + " " * (stop - start) + text[stop:]
    return " ".join(re.findall(r"[^\W\d]+", text.lower()))


def _drop_words(words: str, pattern: str) -> str:
    return " ".join(re.sub(rf"\b(?:{allow_bare_letters(pattern)})\b", " ", words).split())
