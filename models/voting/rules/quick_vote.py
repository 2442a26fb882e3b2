"""Quick votes (*biểu quyết nhanh*): the typed question and the rules it is voted by."""

import re
from contextlib import suppress
from dataclasses import replace
from datetime import datetime

from models.criteria.rules.settings import BallotRules
from models.scoring.rules.appraiser_replies import is_confirmation
from models.shared.dates import parse_moment
from models.shared.leftovers import NAME
from models.shared.refusals import Refusal
from models.shared.text import fold_text
from models.voting.refusals import SingleOption
from models.voting.rules.motion import PRESETS, Absent, MotionKind, TieStep, VotingForm, usual_terms
from models.voting.rules.motion_edits import MotionContent, MotionPart, edit_content, with_lines
from models.voting.rules.typed_choice import read_opinion

_BULLET = re.compile(r"^\s*(?:[-–+*•]|[0-9]{1,2}[.)])\s+(?=\S)")
_BETWEEN_OPTIONS = re.compile(r"[;|]| / ")
_BETWEEN_NAMES = re.compile(r", | hay | hoặc ")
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
_YES = r"(?:dong y|nhat tri|tan thanh|thong qua|co|yes|agree)"
_USUAL_ANSWER = re.compile(
    rf"\W*(?:(?P<yes>{_YES})|(?P<no>khong(?: {_YES})?|phan doi|no|disagree)"
    r"|khong (?:co )?y kien|phieu trang|no opinion|abstain)\W*"
)
"""What the ballot of a vote of approval says anyway, without diacritics."""
_DEADLINE = re.compile(
    r"(?<=[,;.?\n])\s*(?:th[ờo]i )?h[ạa]n(?! n[ộo]p)(?: bi[ểe]u quy[ếe]t)?(?P<words>[ :][^?\n]+)$",
    re.IGNORECASE,
)
"""“Hạn nộp …” says when something is due, and so belongs to the question."""
_DURATION = re.compile(r"[ :]+(?:trong )?(\d{1,4}) ?(phut|tieng)(?: nua)?\W*")
"""Without diacritics. “2 giờ” is a time of day, and days are read as dates."""
_MAJORITY = PRESETS["more_than_half"]


def parse_question(
    text: str, form: VotingForm, ballot: BallotRules, *, at_meeting: bool
) -> MotionContent:
    """Read a question, and the lines below it as its options.

    Options that only say yes, no and no opinion make an ordinary vote of approval. Raises
    NothingTyped, TextTooLong, HiddenCharacters, SingleOption, OptionsNeeded, OptionTwice.
    """
    question, options = _split_question(split_vote_lines(text))
    if _are_usual_answers(options):
        options = []
    if len(options) == 1:
        raise SingleOption
    terms = replace(
        usual_terms(MotionKind.QUICK, ballot),
        thresholds=(_MAJORITY.threshold,),
        preset=_MAJORITY.code,
        ties=(TieStep.RUN_OFF, TieStep.LOT),
        # Otherwise the hall would have to wait out the time for every absent unit.
        absent=Absent.NONE if at_meeting else Absent.CAST,
    )
    content = edit_content(
        MotionContent(MotionKind.QUICK, form, "", (), terms), MotionPart.TITLE, question
    )
    return with_lines(content, "\n".join(options)) if options else content


def amend_question(earlier: str, text: str) -> str | None:
    """Return the question after a further text, which replaces it or corrects one of its figures.

    None is for a plain yes or no, and for a correction, as in “à nhầm, 3 triệu chứ”, that fits no
    single place.
    """
    if is_confirmation(text) or read_opinion(text):
        return None
    correction = _CORRECTION.fullmatch(text.strip())
    if correction is None or not earlier:
        return text
    words = correction["words"]
    if "?" in words:
        return words
    with_any_figure = _FIGURE.join(map(re.escape, re.split(_FIGURE, words)))
    amended, places = re.subn(with_any_figure, lambda _: words, earlier)
    return amended if places == 1 else None


def split_off_deadline(text: str, now: datetime) -> tuple[str, datetime | None]:
    """Split “Góp 2 triệu, hạn 17h thứ sáu” into question and deadline, if that can still be met."""
    if clause := _DEADLINE.search(text.rstrip()):
        with suppress(Refusal):
            return text[: clause.start()].rstrip(",;\n"), parse_moment(f"hạn{clause['words']}", now)
    return text, None


def split_off_duration(text: str) -> tuple[str, int]:
    """Split “Góp 2 triệu, hạn 10 phút” into question and minutes; 0 if it names none."""
    clause = _DEADLINE.search(text.rstrip())
    if clause and (span := _DURATION.fullmatch(" " + fold_text(clause["words"]))):
        minutes = int(span[1]) * (1 if span[2] == "phut" else 60)
        return text[: clause.start()].rstrip(",;\n"), minutes
    return text, 0


def add_alternatives(text: str) -> str:
    """Put the alternatives of “Họp ở Huế hay Vinh?” below it."""
    match = _ALTERNATIVES.fullmatch(text.strip())
    if match is None or split_vote_lines(text)[1:]:
        return text
    lead, *options = re.split(r",? (?:hay|hoặc)(?: là)?(?: ở| tại| vào)? |, ", match["options"])
    # The first one is as long as the next, unless a name or a word such as “ở” shows its start.
    beginnings = [rf"(?!Đi |Chọn )(?:{NAME}|(?<= )[A-ZĐ]\w+)$"] * options[0].istitle()
    beginnings += [r"(?<=\bở ).+|(?<=tại |vào |chọn).+|(?<=\bđi |.: ).+"]
    beginnings += [rf"(?:\S+ ){{{options[0].count(' ')}}}\S+$"]
    first = next(filter(None, (re.search(pattern, lead) for pattern in beginnings)), None)
    names = (name.strip() for name in (first[0] if first else lead, *options))
    return "\n".join([text.strip(), *(name[:1].upper() + name[1:] for name in names)])


def split_vote_lines(text: str) -> list[str]:
    """Split a text into lines. In a single one, options may follow the question mark: `A / B`."""
    lines = [line for line in text.splitlines() if line.strip()]
    question, mark, rest = text.partition("?")
    options = _split_options(rest.strip())
    return [question + mark, *options] if len(lines) == 1 and len(options) > 1 else lines


def _split_options(text: str) -> list[str]:
    """Split `A. x B. y` or `x / y`; at commas only if each part begins like a name or a number."""
    if _ENUMERATOR.match(text):
        parts = _ENUMERATOR.split(text)
    elif _BETWEEN_OPTIONS.search(text):
        parts = _BETWEEN_OPTIONS.split(text)
    else:
        parts = _BETWEEN_NAMES.split(text)
        if any(part[:1].islower() for part in parts):
            return []
    return [option for part in parts if (option := part.strip(" ,;?"))]


def _split_question(lines: list[str]) -> tuple[str, list[str]]:
    """Return the question and the options. A question reaches to its only question mark."""
    marked = [count for count, line in enumerate(lines, 1) if "?" in line]
    length = marked[0] if len(marked) == 1 else 1
    if any(_BULLET.match(line) for line in lines[1:length]):  # the mark is part of an option
        length = 1
    question = " ".join(line.strip() for line in lines[:length])
    return question, [_BULLET.sub("", line) for line in lines[length:]]


def _are_usual_answers(options: list[str]) -> bool:
    """Say whether the options are one yes, one no, and at most an abstention."""
    labels = (_BULLET.sub("", label) for line in options for label in line.split("/"))
    answers = [_USUAL_ANSWER.fullmatch(fold_text(label)) for label in labels]
    kinds = [answer.lastgroup for answer in answers if answer]
    return len(kinds) == len(answers) and kinds.count("yes") == kinds.count("no") == 1
