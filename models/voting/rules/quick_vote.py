"""Quick votes (*biểu quyết nhanh*): the typed question and the rules it is voted by."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from models.criteria.rules.settings import BallotRules
from models.shared.grammar.confirmations import is_confirmation
from models.shared.grammar.leftovers import NAME
from models.shared.grammar.vocabulary import AGREEING, PLAIN_YES
from models.shared.text import allow_bare_letters, fold_text
from models.voting.refusals import SingleOption
from models.voting.rules.motion import (
    PLURALITY,
    PRESETS,
    Absent,
    MotionKind,
    TieStep,
    VotingForm,
    build_usual_terms,
    check_poll,
    make_poll_terms,
)
from models.voting.rules.motion_edits import (
    MotionContent,
    MotionPart,
    add_text_options,
    edit_content,
)
from models.voting.rules.stated_terms import SENTENCE_BREAK, split_off_terms
from models.voting.rules.typed_choice import read_opinion

_BULLET = re.compile(r"^\s*(?:[-–+*•]|[0-9]{1,2}[.)])\s+(?=\S)")
_BETWEEN_OPTIONS = re.compile(r"[;|]| / ")
_BETWEEN_NAMES = re.compile(r",? or |, | hay | hoặc ")
_ANY_DIVIDER = re.compile(r"[;|]|,(?![0-9])|(?<![0-9])/| [-–] | (?:hay|hoặc|và|or|and) ")
_YES_OR_NO = re.compile(r"\b(?:khong|ko|chua)(?: a)?\W*$")
_CLOSING_LINE = re.compile(r"(?:xin )?(?:tran trong(?: cam on)?|cam on(?: \w+){0,3})\W*")
_ALTERNATIVES = re.compile(
    r"(?:.*?, (?=[^,]*\b(?:ở|tại|đi|chọn) ))?"
    r"(?P<options>.+(?<!cách làm)(?<!mô hình)(?<!don vi)(?<!sáng kiến) (?:hay|hoặc(?= [A-ZĐ0-9])) "
    r"(?!thôi\b).*[^?.])(?<! không)(?<! khong)(?<! chưa)(?<! ko)[?.]*"
)
_ENUMERATOR = re.compile(r"(?:^| )[A-Ha-h1-9][.)] ")
_CORRECTION = re.compile(
    r"(?:[àa][ ,]+)?nh[ầa]m(?: r[ồo]i)?[ ,:]+(?P<words>.+?)(?: ch[ứu]| nh[ée])?", re.IGNORECASE
)
_FIGURE = r"(?<![\d.,/])\d++(?:[.,/]\d++)*+"
_YES = fold_text(f"(?:{AGREEING}|thông qua|{PLAIN_YES}|agree)")
_USUAL_ANSWER = re.compile(
    rf"\W*(?:(?P<yes>{_YES})|(?P<no>khong(?: {_YES})?|phan doi|no|disagree)"
    r"|khong (?:co )?y kien|phieu trang|no opinion|abstain)\W*"
)
"""What the ballot of a vote of approval says anyway, without diacritics."""
DEADLINE_CLAUSE = (
    r"\s*(?:(?:th[ờo]i )?h[ạa]n(?! n[ộo]p)(?: bi[ểe]u quy[ếe]t)?|deadline)(?P<words>[ :][^?\n]+)$"
)
"""“Hạn nộp …” says when something is due, and so belongs to the question."""
_DEADLINE = re.compile(rf"(?<=[,;.?\n]){DEADLINE_CLAUSE}", re.IGNORECASE)
_SEVERAL = re.compile(
    allow_bare_letters(
        r"(?:^|(?<=[?:])|[,;.–-]| ?\() *\(?(?:mỗi đơn vị )?(?:được |có thể |cho (?:phép )?)?"
        r"(?:chọn (?:được )?nhiều(?: phương án| đáp án| mục| ngày| buổi| nội dung)?"
        r"|nhiều lựa chọn|several answers|multiple choice)(?:\)|\.? *$|(?=[,;:]))"
    ),
    re.IGNORECASE | re.MULTILINE,
)
"""A clause of its own, unlike the words in “Có nên chọn nhiều đơn vị không?”."""
_ASKS_IN_PLURAL = re.compile(
    r"\b(?:nhung|cac(?! don vi| dong chi)) (?:\w+ ){1,2}nao\b|\bnhung gi\b"
)
_QUESTION_WORD = r"\b(?:nao|(?:o|di) dau|gi|may gio|thu may|bao nhieu)\b|^(?:which|where|when)\b"
_ASKS_WHICH = re.compile(
    rf"{_QUESTION_WORD}|\b(?:chon(?= )|phuong an|dia diem)\b|^(?:ngay|thoi gian|noi|muc)\b"
    r"|^(?:ai|who|what|how|choose)\b"
)
_ENGLISH_ALTERNATIVES = re.compile(r" or (?!not\b|no\b|more\b|less\b|fewer\b)[^?]+\?")
_PROPOSES = re.compile(rf"\b(?:(?!co\b){_YES}|gom|danh sach)\b")
"""A list after these words is approved as a whole."""
_ORDER = re.compile(
    allow_bare_letters(
        r"(?:mở |tạo )?(?:(?:lấy|xin) ý kiến|biểu quyết|bỏ phiếu|bình chọn"
        r"|khảo sát|thăm dò(?: ý kiến)?)"
        r"(?: nhanh)?(?P<secret> kín)?(?: các (?:đơn vị|xã|trường))?(?: về| xem)?(?: việc)?[\s:]+"
    ),
    re.IGNORECASE,
)
_FURTHER_TERMS = re.compile(r": |\b(?:kin|an danh|han|phut|tieng|(?:trong|den|truoc) [0-9]\w*)\b")
"""In a question, these may still belong to the order: “… trong 10 phút: họp ở đâu?”."""
_MAJORITY = PRESETS["more_than_half"]


class ChoiceOrder(NamedTuple):
    """A plain order to put a choice to the units, such as “lấy ý kiến nơi họp: Huế, Vinh”."""

    question: str
    text: str
    """All that follows the order: the question, its options and any deadline."""
    is_secret: bool


def read_choice_order(message: str) -> ChoiceOrder | None:
    """Read an order that is followed by a question with options or terms; else None."""
    order = _ORDER.match(message)
    if order is None:
        return None

    text = message[order.end() :]
    terms = split_off_terms(text)
    bare, is_poll = split_off_poll_request(terms.text)
    bare = _DEADLINE.sub("", bare).rstrip(",;")
    question, *options = split_vote_lines(bare) or [""]
    asked = fold_text(question)
    is_choice = len(options) > 1 and (is_poll or _ASKS_WHICH.search(asked))
    is_plain = (is_choice or terms.text != text) and not _FURTHER_TERMS.search(asked)
    if not (question and (is_plain or has_unclear_options(add_alternatives(bare)))):
        return None
    return ChoiceOrder(question, text[:1].upper() + text[1:], bool(order["secret"]))


def parse_question(
    text: str, form: VotingForm, ballot: BallotRules, *, at_meeting: bool
) -> MotionContent:
    """Read a question, and the lines below it as its options.

    Options that only say yes, no and no opinion make an ordinary vote of approval. Raises
    NothingTyped, TextTooLong, HiddenCharacters, SingleOption, OptionsNeeded, OptionTwice.
    """
    question, options = split_question(text)
    if len(options) == 1:
        raise SingleOption
    terms = replace(
        build_usual_terms(MotionKind.QUICK, ballot),
        thresholds=(_MAJORITY.threshold,),
        preset=_MAJORITY.code,
        ties=(TieStep.RUN_OFF, TieStep.LOT),
        # Otherwise the hall would have to wait out the time for every absent unit.
        absent=Absent.NONE if at_meeting else Absent.CAST,
    )
    content = edit_content(
        MotionContent(MotionKind.QUICK, form, "", (), terms), MotionPart.TITLE, question
    )
    return add_text_options(content, "\n".join(options)) if options else content


def split_question(text: str) -> tuple[str, list[str]]:
    """Return a text's question and its options; none if they only say yes and no."""
    question, options = _split_question(split_vote_lines(text))
    return question, [] if _are_usual_answers(options) else options


def strip_bullet(line: str) -> str:
    """Return a line without the dash or the number that makes it part of a list."""
    return _BULLET.sub("", line)


def asks_which(question: str) -> bool:
    """Say whether a question is worded as a choice, and not as a proposal."""
    asked = fold_text(question)
    is_proposal = _YES_OR_NO.search(asked) or _PROPOSES.search(asked)
    return bool(_ASKS_WHICH.search(asked) or asked.endswith(":")) and not is_proposal


def is_question_or_order(line: str) -> bool:
    """Say whether a line asks something or orders a vote, and so is no option."""
    words = fold_text(line)
    is_asked = "?" in line or re.search(_QUESTION_WORD, words) or _YES_OR_NO.search(words)
    return bool(is_asked or _ORDER.match(line))


def convert_to_plurality(content: MotionContent) -> MotionContent:
    """Let the options with the most votes win, however few these are."""
    terms = replace(content.terms, thresholds=(), min_yes=0, preset=PLURALITY, source="")
    return replace(content, terms=terms)


def convert_to_poll(content: MotionContent) -> MotionContent:
    """Let a choice among options take several answers. Raises what `check_poll` does."""
    terms = make_poll_terms(len(content.options), content.terms.absent)
    check_poll(content.kind, content.form, content.options, terms)
    return replace(content, terms=terms)


def split_off_poll_request(text: str) -> tuple[str, bool]:
    """Remove “(chọn nhiều)” from a question, and say whether it asks for several answers.

    A question in the plural, such as “những ngày nào”, does so too.
    """
    question, requests = _SEVERAL.subn("", text)
    if requests:
        return question.strip(" ,;:\n"), True
    return text, bool(_ASKS_IN_PLURAL.search(fold_text(text.partition("\n")[0])))


def amend_question(earlier: str, text: str) -> str | None:
    """Return the question after a further text, which replaces it, its options or a figure.

    None is for a plain yes or no, and for a correction, as in “à nhầm, 3 triệu chứ”, that fits no
    single place.
    """
    if is_confirmation(text) or read_opinion(text):
        return None
    question = earlier.partition("\n")[0]
    if _lists_options_of(question, text):
        return f"{question}\n{text}"

    correction = _CORRECTION.fullmatch(text.strip())
    if correction is None or not earlier:
        return text
    words = correction["words"]
    if "?" in words:
        return words
    with_any_figure = _FIGURE.join(map(re.escape, re.split(_FIGURE, words)))
    amended, places = re.subn(with_any_figure, lambda _: words, earlier)
    return amended if places == 1 else None


def _lists_options_of(question: str, text: str) -> bool:
    """Say whether a text has several lines, and begins with an option that the question lists."""
    first, _, others = text.strip().partition("\n")
    option = _BULLET.sub("", first).strip().lower()
    if not (option and others) or "?" in text or _ASKS_WHICH.search(fold_text(option)):
        return False

    before, _, after = question.lower().partition(option)
    return bool(before and _ANY_DIVIDER.match(after))


def add_alternatives(text: str) -> str:
    """Put the alternatives of “Họp ở Huế hay Vinh?” below it."""
    asked = text.strip().partition("?")[0]
    match = _ALTERNATIVES.fullmatch(asked) or _ALTERNATIVES.fullmatch(text.strip())
    if match is None or len(split_vote_lines(text)) > 1 or _has_doubtful_commas(match["options"]):
        return text
    lead, *options = re.split(r",? (?:hay|hoặc)(?: là)?(?: ở| tại| vào)? |, ", match["options"])
    if SENTENCE_BREAK.search(options[-1]) or "?" in options[-1]:
        return text
    if len(options) > 1 and re.search(f"(?:{_QUESTION_WORD})$", fold_text(lead)):
        return _list_below(text, options)  # “Họp ở đâu, Huế hay Vinh?” offers no “đâu” (where)

    # The first one is as long as the next, unless a name or a word such as “ở” shows its start.
    beginnings = [rf"(?!Đi |Chọn )(?:{NAME}|(?<= )[A-ZĐ]\w+)$"] * options[0].istitle()
    beginnings += [r"(?<=\bở ).+|(?<=tại |vào |chọn).+|(?<=\bđi |.: ).+"]
    beginnings += [rf"(?:\S+ ){{{options[0].count(' ')}}}\S+$"]
    first = next(filter(None, (re.search(pattern, lead) for pattern in beginnings)), None)
    return _list_below(text, [first[0] if first else lead, *options])


def _list_below(text: str, options: Sequence[str]) -> str:
    names = (option.strip() for option in options)
    return "\n".join([text.strip(), *(name[:1].upper() + name[1:] for name in names)])


def list_typed_lines(text: str) -> list[str]:
    """List the lines of a text, except empty ones and the thanks at its end."""
    lines = [line for line in text.splitlines() if line.strip()]
    if len(lines) > 1 and _CLOSING_LINE.fullmatch(fold_text(lines[-1])):
        lines.pop()
    return lines


def split_vote_lines(text: str) -> list[str]:
    """Split a text into lines. In a single one, options may follow a question mark or a colon."""
    lines = list_typed_lines(text)
    if len(lines) != 1:
        return lines

    question, mark, rest = lines[0].partition("?")
    options = _split_options(rest.strip().removeprefix(": "))
    if len(options) > 1:
        return [question + mark, *options]
    return _split_at_colon(lines[0].strip())


def _split_at_colon(line: str) -> list[str]:
    """Split “Chọn nơi họp: Huế, Vinh” into question and options; leave any other line whole."""
    question, _, rest = line.rpartition(": ")
    asked = fold_text(question)
    is_choice = _ASKS_WHICH.search(asked) or " / " in rest or _offers_alternatives(asked, rest)
    is_yes_or_no = _YES_OR_NO.search(fold_text(rest))
    if not (question and is_choice) or is_yes_or_no or _PROPOSES.search(asked):
        return [line]

    options = _split_options(rest.rstrip(".")) or _split_names(rest.rstrip(".?"))
    mark = "?" if line.endswith("?") else ""
    names = [option[:1].upper() + option[1:] for option in options]
    return [question + mark, *names] if len(names) > 1 else [line]


def _offers_alternatives(topic: str, rest: str) -> bool:
    """Say whether a topic is followed by a bare “A, B or C?”, and not by a whole question."""
    names = _split_names(rest)
    if not (names and _ENGLISH_ALTERNATIVES.search(rest)) or topic.endswith(("vote", "poll")):
        return False

    first, *others = (len(name.split()) for name in names)
    return first <= max(others) + 1


def _split_options(text: str) -> list[str]:
    """Split `A. x B. y` or `x / y`; at commas only names, numbers, or parts that begin alike."""
    if _ENUMERATOR.match(text):
        parts = _ENUMERATOR.split(text)
    elif _BETWEEN_OPTIONS.search(text):
        parts = _BETWEEN_OPTIONS.split(text)
    else:
        parts = _split_names(text)
        beginnings = {part.lower().partition(" ")[0] for part in parts}
        if len(beginnings) > 1 and any(part[:1].islower() for part in parts):
            return []
    return [option for part in parts if (option := part.strip(" ,;?"))]


def _split_names(text: str) -> list[str]:
    return [] if _has_doubtful_commas(text) else _BETWEEN_NAMES.split(text)


def _has_doubtful_commas(text: str) -> bool:
    """Say whether a comma may lie within an option: “Sở Văn hóa, Thể thao và Du lịch”."""
    is_mixed = re.search(r",[^\d ]|, .* (?:và|and) | (?:hay|hoặc) .*, (?!hay|hoặc)", text)
    dates_weekday = re.search(r"\b(?:thu \w+|chu nhat), (?:ngay )?[0-9]", fold_text(text))
    return bool(is_mixed or dates_weekday)


def has_unclear_options(text: str) -> bool:
    """Say whether a text offers a choice whose options could only be guessed."""
    first, *lines = split_vote_lines(text) or [""]
    if lines:
        _, options = _split_question([first, *lines])
        listed = lines[len(lines) - len(options) :]
        is_mixed = len({bool(_BULLET.match(line)) for line in listed}) > 1
        is_one_line = "\n" not in text.strip()
        return is_mixed or (is_one_line and bool(SENTENCE_BREAK.search(lines[-1])))

    question, _, rest = first.rstrip("? ").partition("?")
    if not rest:
        question, _, rest = first.partition(": ")
    asked = fold_text(question)
    if _YES_OR_NO.search(fold_text(first)) or _YES_OR_NO.search(asked) or _PROPOSES.search(asked):
        return False
    has_list = _ASKS_WHICH.search(asked) and _ANY_DIVIDER.search(rest)
    has_alternatives = _ALTERNATIVES.fullmatch(first) or _ENGLISH_ALTERNATIVES.search(first)
    return bool(has_list or " / " in first or has_alternatives)


def count_question_lines(lines: Sequence[str]) -> int:
    """Count the lines of the question, which reaches to the text's only question mark."""
    marked = [count for count, line in enumerate(lines, 1) if "?" in line]
    length = marked[0] if len(marked) == 1 else 1
    is_mark_in_option = any(_BULLET.match(line) for line in lines[1:length])
    return 1 if is_mark_in_option else length


def _split_question(lines: list[str]) -> tuple[str, list[str]]:
    length = count_question_lines(lines)
    question = " ".join(line.strip() for line in lines[:length])
    return question, [_BULLET.sub("", line) for line in lines[length:]]


def _are_usual_answers(options: list[str]) -> bool:
    """Say whether the options are one yes, one no, and at most an abstention."""
    labels = (_BULLET.sub("", label) for line in options for label in line.split("/"))
    answers = [_USUAL_ANSWER.fullmatch(fold_text(label)) for label in labels]
    kinds = [answer.lastgroup for answer in answers if answer]
    return len(kinds) == len(answers) and kinds.count("yes") == kinds.count("no") == 1
