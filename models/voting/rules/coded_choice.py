"""Decide whether the words around a ballot's codes leave the vote beyond doubt.

The ways of objecting cannot be listed, so the harmless words are: courtesies, the voter's own unit
and the names of what the codes stand for. Only a reason at the end is free text. A choice's own
words may stand in place of its code.
"""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from itertools import pairwise

from models.shared.grammar.vocabulary import (
    AGREEING,
    CLOSING,
    OPENING,
    VIETNAMESE_THANKS,
    Grade,
    grade_answer,
    is_agreement,
    list_words,
)
from models.shared.text import fold_text
from models.voting.rules.motion import ABSTAIN, ANSWERS, NO, YES
from models.voting.rules.typed_choice import (
    AGREE,
    DISAGREE,
    drop_words,
    find_named_choice,
    fold_letters,
    normalize_answer,
    read_yes_or_no,
    states_condition,
)

_PRONOUN = "(?:(?:chúng |bọn |tụi )?(?:tôi|tui|em|cháu|mình)|e|anh|chị|cô|chú|bác)"
_ADDRESSEE = (
    "(?:(?:các |mấy )?(?:đồng chí|đ/c|anh chị|anh|chị)"
    "|(?:cụm|khối)(?: trưởng)?|chủ tọa|lãnh đạo|bot)"
)
_COURTESY = (
    f"(?:xin |kính )?(?:gửi|thưa|chào|báo cáo|{VIETNAMESE_THANKS})(?: {_ADDRESSEE})*(?: nhiều)?"
    f"|trân trọng|kính báo|xin lỗi|dạ vâng|dạ|{CLOSING}|{_PRONOUN}|thanks|please"
)
_BODY = "(?:ubnd|xã|phường|(?:nhà )?trường|đơn vị|cơ quan|(?:chi )?cục|sở|trung tâm|công ty|bên)"
_VOTING = (
    "(?:lựa |bình )?chọn|bầu|bỏ phiếu|biểu quyết|đăng ký|đề nghị|đề xuất|ủng hộ"
    f"|{AGREEING}|choose|prefer|vote(?: for)?"
)
_CHANGING = "ấy(?: chết)?|à|nhầm|bấm|nghĩ|thôi|đổi|sửa|chuyển|lại|rồi|sang|thành|change to"
_ADDING = "thêm|nữa|và|also|add|too|and"
# “Phòng P2” alone is a room.
_LEAD_IN = (
    f"(?:phòng|ban|hội) {_PRONOUN}|{_BODY}|{_VOTING}|{_COURTESY}|{_CHANGING}"
    "|thay mặt|đại diện|hoàn toàn|phương án|ý kiến|ý|mã|phiếu|của|xin phép|xin|cho|với|vào|theo"
    "|thích|thấy|nên|đi|được|cũng|vẫn|chỉ|cả|là|thì|vậy|mà|ok|i|we"
    f"|{_ADDING}"
)
_JOINING = f"và|với|and|{_COURTESY}"
_ENDING = f"{_COURTESY}|{_ADDRESSEE}|giúp|mới đúng|cơ|nữa|too"
"""All that may follow the last code: “P1 nhầm” or “P1 thì thôi” would take it back."""
_HARMLESS_SIGNS = re.compile(r"""[ .,:;!()\[\]"'“”*+&>–—✅👍👌👏🙏🌹❤😊😃\ufe0f-]*""")
_TAKES_BACK = re.compile(r"(?<!\ba )\b(?:nham|thoi|doi|sua)$")
"""Right before a code, these may as well withdraw it as choose it."""
_RANGE = re.compile(r"\s*(?:[-–—>]+|\.{2,})\s*")

_REASON = re.compile(
    r"\b(?:(?:(?:bởi|boi|tại|tai|là|la) )?v[ìi]|bởi|l[ýyí] do|do(?= chưa| không| thiếu))\b"
    r"(?! (?:sao|vậy|vay|thế|the|phạm|pham|du|tri)\b)(?=\W+\w)|\bbecause\b(?=\W+\w)",
    re.IGNORECASE,
)
_UNSURE_REASON = (
    "nhầm|khoan|thôi|hủy|huỷ|rút|trừ khi|trừ phi|hoặc|hay là|tuy nhiên|phân vân|hỏi"
    "|(?:không|ko|k|chưa|đừng) (?:thể )?(?:chọn|bầu|quyết|chốt|tính|ghi|biểu quyết|bỏ phiếu)"
    "|(?:không|ko|chưa|gì|nào|sao|nhỉ|hả)(?: ạ| em| vậy| thế)*$"
    "|by mistake|wait|cancel|withdraw|unless|or|however|maybe|unsure|not sure|ask"
)
_ADVERSE_REASON = "loại|trừ|bận|(?:không|ko|k) (?:đi |dự )?được|except|busy|cannot|can.t"
"""These explain a no. Beside any other choice they may be meant to rule it out."""
_OPINION = re.compile(
    rf"\b(?:(?P<{NO}>(?:khong|ko|k|chua)(?: the)? (?:{AGREE}|ung ho)|phan doi|{DISAGREE})"
    rf"|(?P<{ABSTAIN}>(?:khong|ko|k)(?: co)? y kien|no opinion)"
    rf"|(?P<{YES}>{AGREE}|ung ho|agree))\b"
)
_NEGATION = re.compile(r"\b(?:khong|chua|no|not|none)\b")
_BEFORE_NAME = re.compile(
    fold_text(
        f"(?:^|[,:.]|\\b(?:{_VOTING}|{_ADDING}|{OPENING}|sang|thành|nhầm|đi|được|change to))"
        f"(?: ?\\b(?:cho|cả|lại|vào|phương án|{_BODY}))* ?$"
    )
)
"""A name is also used in other sentences than a code is: “cho tôi xin báo cáo của Lê Lợi”."""
_REPLACING = "nhầm|đổi|sửa|chuyển|(?<!với )lại|thôi|sang|thành|mới đúng|cơ(?! quan)|change to"
_SHORTEST_INITIALS = 3
_MASK = "\0"


def is_only_codes(
    text: str,
    spans: Sequence[tuple[int, int]],
    labels: Mapping[str, str],
    choices: Sequence[str],
    unit_names: Sequence[str],
) -> bool:
    """Say whether a message plainly votes by the codes at `spans`, which stand for `choices`.

    `labels` names every choice of the ballot by its key; `unit_names` are the voter's unit's.
    """
    bounds = [(0, 0), *spans, (len(text), len(text))]
    gaps = [text[end:start] for (_, end), (start, _) in pairwise(bounds)]
    if "?" in text or _TAKES_BACK.search(fold_text(gaps[0])):
        return False

    lead_in, *joints, tail = map(normalize_answer, gaps)
    if len(choices) < len(labels) and any(map(_RANGE.fullmatch, gaps[1:-1])):
        return False  # a range or a change, unless all options are put in order

    ending, *reasons = _REASON.split(tail, maxsplit=1)
    own_unit = _list_unit_phrases(unit_names)
    lead_in = _drop_voting_unit(lead_in, own_unit)
    parts = [lead_in, *joints, ending, *reasons]
    if any(_names_other_choice(part, labels, choices) for part in parts):
        return False
    if any(_is_unsure(reason, choices) for reason in reasons):
        return False

    chosen = [phrase for key in choices for phrase in _list_name_phrases(labels[key])]
    if labels.keys() == set(ANSWERS):
        chosen += [opinion[0] for opinion in _OPINION.finditer(fold_text(text))]
    names = [*chosen, *own_unit]
    return (
        _says_only(lead_in, _LEAD_IN, names)
        and all(_says_only(joint, _JOINING, chosen) for joint in joints)
        and _says_only(ending, _ENDING, names)
    )


def split_off_reason(text: str, names: Iterable[str] = ()) -> tuple[str, str]:
    """Split a vote's message into its statement and its reason, as typed; the latter may be empty.

    No reason begins within one of the `names`, such as “Ba Vì”, or within a bare “don vi”.
    """
    typed = " ".join(unicodedata.normalize("NFC", text).split())
    phrases = [phrase for name in names for phrase in _list_name_phrases(name)]
    because = _REASON.search(_mask_phrases(typed, [*phrases, "don vi"]))
    if because is None:
        return typed, ""
    return typed[: because.start()].rstrip(" ,.:;("), typed[because.end() :].lstrip(" ,:")


def read_named_choices(
    text: str, labels: Mapping[str, str], unit_names: Sequence[str] = ()
) -> list[str]:
    """Return the choices for which a message plainly votes by their words; none in any doubt."""
    if (key := find_named_choice(text, labels)) is not None:
        return [key]

    is_approval = labels.keys() == set(ANSWERS)
    if is_approval and "Thống Nhất" in text and text.strip() != "Thống Nhất":  # a unit's name
        return []

    own_unit = _list_unit_phrases(unit_names)
    typed = _drop_voting_unit(normalize_answer(text), own_unit)
    statement = fold_letters(_REASON.split(typed, maxsplit=1)[0])
    mentions = _find_opinions(statement) if is_approval else _find_options(statement, labels)
    spans = sorted(mentions)
    choices = list(dict.fromkeys(mentions[span] for span in spans))
    may_be_signed = len(choices) > 1 and _MASK in _mask_phrases(statement, own_unit)
    if not choices or may_be_signed:
        return []
    return choices if is_only_codes(typed, spans, labels, choices, unit_names) else []


def is_yes_or_no(text: str) -> bool:
    """Say whether a message agrees, disagrees or abstains, and adds at most a reason.

    A mere “ok” does not, since it may only say that a message has arrived.
    """
    if grade_answer(" ".join(list_words(text))) not in Grade.ACKNOWLEDGING:
        return True

    labels = {answer: answer for answer in ANSWERS}
    return bool(read_yes_or_no(text) or is_agreement(text) or read_named_choices(text, labels))


def _find_opinions(statement: str) -> dict[tuple[int, int], str]:
    """Map the places of a yes, no or abstention to its key. “Chưa thống nhất” is undecided."""
    opinions = _OPINION.finditer(statement)
    return {x.span(): x.lastgroup or "" for x in opinions if not x[0].startswith("chua")}


def _find_options(statement: str, labels: Mapping[str, str]) -> dict[tuple[int, int], str]:
    """Map the places at which a statement names an option, or a part that only it has."""
    owners = defaultdict[str, set[str]](set)
    for key, label in labels.items():
        for phrase in _list_name_phrases(label)[1:]:
            owners[phrase].add(key)
    wholes = {key: _list_name_phrases(label)[0] for key, label in labels.items()}
    for whole in wholes.values():
        owners[whole] = {key for key, name in wholes.items() if name == whole}

    mentions: dict[tuple[int, int], str] = {}
    for phrase in sorted(owners, key=len, reverse=True):
        key, *rivals = owners[phrase]
        is_usual_word = phrase != wholes[key] and not drop_words(_LEAD_IN, phrase).strip()
        if not (rivals or is_usual_word or phrase.isdecimal()):
            pattern = rf"(?<![\w/]){re.escape(phrase)}(?![\w/])"
            for match in re.finditer(pattern, statement):
                _add_mention(mentions, match.span(), key)

    is_chosen = mentions and _BEFORE_NAME.search(statement[: min(mentions)[0]])
    return mentions if is_chosen else {}


def _add_mention(mentions: dict[tuple[int, int], str], span: tuple[int, int], key: str) -> None:
    """Join a mention with those that it overlaps, unless they are of another, longer name."""
    overlapping = [(start, end) for start, end in mentions if start < span[1] and span[0] < end]
    if any(mentions[other] != key for other in overlapping):
        return

    for other in overlapping:
        del mentions[other]
    starts, ends = zip(span, *overlapping, strict=True)
    mentions[min(starts), max(ends)] = key


def replaces_vote(text: str, names: Iterable[str]) -> bool:
    """Say whether a message gives its choices in place of earlier ones; `names` say nothing."""
    words = _cut_to_own_words(text, names)
    # Without its accent, “chỉ” (only) may be “chị”.
    return drop_words(_REPLACING, words) != words or "chỉ" in words.split()


def adds_to_vote(text: str, names: Iterable[str]) -> bool:
    """Say whether a message gives its choices on top of earlier ones; `names` say nothing."""
    words = _cut_to_own_words(text, names)
    return drop_words("thêm|nữa|^và|also|add|too|^and", words) != words


def _cut_to_own_words(text: str, names: Iterable[str]) -> str:
    statement = _REASON.split(normalize_answer(text), maxsplit=1)[0]
    phrases = [phrase for name in names for phrase in _list_name_phrases(name)]
    return drop_words("tán thành|thành phố", _mask_phrases(statement, phrases))


def _list_name_phrases(name: str) -> list[str]:
    """List what refers to a name, without accents: the whole, and any two neighbouring words."""
    whole = fold_text(name).rstrip(".!?") or name
    if _NEGATION.search(whole):  # a part of “Không tổ chức” says the opposite
        return [whole]
    return [whole, *map(" ".join, pairwise(whole.split()))]


def find_named_title(text: str, titles: Sequence[str]) -> int | None:
    """Return the index of the only title that a message refers to by words of that title alone."""
    typed = normalize_answer(text)
    phrases = [set(map(" ".join, pairwise(re.findall(r"\w+", fold_text(x))))) for x in titles]
    named = []
    for index, own in enumerate(phrases):
        distinct = own.difference(*phrases[:index], *phrases[index + 1 :])
        if _MASK in _mask_phrases(typed, (x for x in distinct if not _OPINION.search(x))):
            named.append(index)
    return named[0] if len(named) == 1 else None


def _list_unit_phrases(names: Sequence[str]) -> list[str]:
    """List what refers to a unit, including initials and its level, as in “kbnn tinh”."""
    phrases = []
    for name in names:
        initials = "".join(word[0] for word in fold_text(name).split())
        beginnings = (initials[:end] for end in range(_SHORTEST_INITIALS, len(initials) + 1))
        phrases += [*_list_name_phrases(name), *beginnings]
    return [phrase + level for phrase in phrases for level in ("", " tinh", " thanh pho")]


def _drop_voting_unit(lead_in: str, unit_phrases: Sequence[str]) -> str:
    """Remove the unit's name where it stands before a verb, and so is no candidate's."""
    masked = fold_letters(_mask_phrases(lead_in, unit_phrases))
    subject = re.search(fold_text(rf"{_MASK}+(?=(?: {_PRONOUN}| xin)* (?:{_VOTING})\b)"), masked)
    return lead_in[: subject.start()] + lead_in[subject.end() :] if subject else lead_in


def _names_other_choice(words: str, labels: Mapping[str, str], choices: Sequence[str]) -> bool:
    if labels.keys() == set(ANSWERS):
        opinions = _OPINION.finditer(fold_text(words))
        return any(opinion.lastgroup not in choices for opinion in opinions)

    chosen = [fold_text(labels[key]) for key in choices]
    others = {fold_text(label) for key, label in labels.items() if key not in choices}
    shared = {phrase for name in chosen for phrase in _list_name_phrases(name)}
    parts = {phrase for name in others for phrase in _list_name_phrases(name)} - shared
    # “Thứ Hai” is another option than “Sáng thứ Hai”, except within that very name.
    beside_chosen = _mask_phrases(words, chosen).replace(_MASK, " ")
    return _MASK in _mask_phrases(words, parts) + _mask_phrases(beside_chosen, others)


def _is_unsure(reason: str, choices: Sequence[str]) -> bool:
    """Say whether a reason asks, hesitates, sets a condition or speaks against choosing."""
    doubts = _UNSURE_REASON if [*choices] == [NO] else f"{_UNSURE_REASON}|{_ADVERSE_REASON}"
    return states_condition(reason) or drop_words(doubts, reason) != reason


def _says_only(words: str, allowed: str, names: Sequence[str]) -> bool:
    """Say whether nothing is left beside these names and the allowed words."""
    masked = _mask_phrases(words, names)
    rest = re.sub(rf"(?:\b(?:{_BODY}|{fold_text(_BODY)}) )*{_MASK}+", " ", masked)
    # Without its accent, “vâng” may be “vắng” (absent).
    rest = drop_words(allowed, rest).replace("vâng", "")
    return _HARMLESS_SIGNS.fullmatch(rest) is not None


def _mask_phrases(words: str, phrases: Iterable[str]) -> str:
    """Overwrite these phrases, which have no accents, and keep all positions."""
    folded = fold_letters(words)
    letters = [*words]
    for phrase in phrases:
        if phrase in folded:
            for match in re.finditer(rf"(?<!\w){re.escape(phrase)}(?!\w)", folded):
                letters[match.start() : match.end()] = _MASK * len(phrase)
    return "".join(letters)
