"""Parse, check and score a unit's answer to an item, by the rule of the item's kind."""

import re
from collections.abc import Mapping
from contextlib import suppress
from decimal import Decimal

from models.criteria.refusals import NotAssignable, ResultNeeded, YesOrNoNeeded
from models.criteria.rules.answers import (
    IN_POINTS,
    LINE_LIMIT,
    Answer,
    is_measured_in_points,
    says_not_assigned,
)
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.rule import DEDUCTIONS, Compared, Working, cap_points
from models.criteria.rules.kinds.violations import list_violation_costs
from models.criteria.rules.sentence_answers.answers import (
    is_asked,
    is_double_denial,
    read_worded_answer,
)
from models.criteria.rules.spoken_answers import read_spoken, strip_wording
from models.criteria.rules.table import Item
from models.shared.points import MINUS, ZERO, parse_points, round_points
from models.shared.refusals import OutOfRange, Refusal, TooLow
from models.shared.text import clean_line, fold_text

NOTHING: Mapping[str, int] = {}
NOT_ASSIGNED = Working(ZERO, not_assigned=True)
UNANSWERED = Working(ZERO, answered=False)
_STATED = re.compile(rf"([-−–+]?[0-9][0-9.,/]*) ?(diem|d|points?|{IN_POINTS})")


def parse_answer(item: Item, text: str, assigned_target: Decimal | None = None) -> Answer:
    """Parse a button's answer or one of `list_readings`; each kind's `read` says what it accepts.

    For any kind, "8,5 điểm" states the points, and "không giao", "kgct" or "na" mark the item as
    not assigned.

    Raises what check_answer raises, and NothingTyped, TextTooLong, HiddenCharacters, NotANumber,
    NumberTooLarge, WholeNumberNeeded, TargetNeeded, WrongUnit, YesOrNoNeeded, CountsNeeded,
    ResultNeeded.
    """
    line = clean_line(text, LINE_LIMIT)
    if says_not_assigned(line):
        answer = Answer(not_assigned=True)
    elif figure := find_stated_points(item, line):
        answer = _convert_points_to_answer(item, figure)
    else:
        answer = _read_line(item, line, assigned_target)
    check_answer(item, answer, assigned_target)
    return answer


def find_stated_points(item: Item, line: str) -> str:
    """Return the figure of a line that only states the item's points; else an empty text."""
    match = _STATED.fullmatch(strip_wording(line)) if len(line) <= LINE_LIMIT else None
    # “Bị 2 điểm” are points that were lost.
    if match is None or is_asked(line) or re.search(r"\b(bi|vi pham)\b", fold_text(line)):
        return ""
    is_money = match[2] == "d" and re.search(r"\b(d|dong|vnd)\b", fold_text(item.unit))
    is_read_by_rule = item.is_given or is_money or is_measured_in_points(item)
    return match[1] if match[2] == IN_POINTS or not is_read_by_rule else ""


def _convert_points_to_answer(item: Item, figure: str) -> Answer:
    """Return the level, the yes or the no that gives these points, or else the points alone."""
    if isinstance(item.rule, Compared):
        raise ResultNeeded
    answer = read_points(item, figure)
    for level, tier in enumerate(item.tiers, 1):
        if tier.points == answer.points:
            return Answer(tier=level)
    if item.kind is RuleKind.BINARY and answer.points in (ZERO, item.max):
        return Answer(met=bool(answer.points))
    return answer


def _read_line(item: Item, line: str, assigned_target: Decimal | None) -> Answer:
    """Read the line as it stands, or else as speech; a refusal quotes what was typed."""
    if is_double_denial(item, line):
        raise YesOrNoNeeded(line)

    try:
        return item.rule.read(item, line, assigned_target)
    except Refusal:
        if is_asked(line):
            raise
        with suppress(Refusal):
            return item.rule.read(item, read_spoken(item.kind, line), assigned_target)
        reading = read_worded_answer(item, line)
        if reading and reading.is_sure:
            with suppress(Refusal):
                return item.rule.read(item, reading.figures, assigned_target)
        raise


def check_answer(item: Item, answer: Answer, assigned_target: Decimal | None = None) -> None:
    """Refuse an answer that is invalid for the item; an incomplete one is accepted.

    Raises NotAssignable, NegativeNumber, TooManyDecimals, OutOfRange (the limit is allowed),
    TargetGiven, TargetNotPositive, UnknownLevel, CountedByTheSystem.
    """
    if answer.points is not None:
        _check_points(item, answer.points)
    elif not answer.not_assigned:
        item.rule.check(item, answer, assigned_target)
    elif not item.na_allowed:
        raise NotAssignable(item.label)


def read_points(item: Item, text: str) -> Answer:
    """Read `7,5`, `7,5 điểm`, `7,5/10` or `không giao` as points, whatever the item's rule.

    Raises what `parse_given_points` and `check_answer` raise.
    """
    if says_not_assigned(text):
        check_answer(item, Answer(not_assigned=True))
        return Answer(not_assigned=True)
    figure = strip_points_unit(text, item.max)
    if item.rule.part == DEDUCTIONS:
        figure = figure.lstrip("".join(MINUS))
    elif item.lowest < item.highest == 0 and re.search("[1-9]", figure):
        figure = "-" + figure.lstrip("".join(MINUS))  # a deduction, with or without its sign
    points = parse_given_points(item, figure)
    return Answer(actual=points) if item.is_given else Answer(points=points)


def strip_points_unit(text: str, most: Decimal) -> str:
    """Return the figure of `+7,5`, `7,5 điểm`, or `7,5/10` where 10 is the `most`."""
    figure = fold_text(text).removeprefix("+").removesuffix("diem").removesuffix("d").strip()
    points, slash, out_of = figure.partition("/")
    if re.search(r"[^\W\d]", points):  # a refusal quotes words as they were written
        return text.strip().removeprefix("+")
    return points.strip() if slash and parse_points(out_of.strip()) == most else figure


def parse_given_points(item: Item, typed: str) -> Decimal:
    """Parse the points that somebody gives an item, between its lowest and its highest.

    Raises what `parse_points` raises, OutOfRange and TooLow.
    """
    text = typed.strip()
    below = item.lowest < 0 and text[:1] in MINUS
    points = -parse_points(text[1:].strip()) if below else parse_points(typed)
    _check_points(item, points)
    return round_points(points)


def _check_points(item: Item, points: Decimal) -> None:
    if points > item.highest:
        raise OutOfRange(item.highest)
    if points < item.lowest:
        raise TooLow(item.lowest)


def is_complete(item: Item, answer: Answer, assigned_target: Decimal | None = None) -> bool:
    """Tell whether `answer` has everything needed to compute the item's points."""
    if answer.not_assigned or answer.points is not None:
        return True
    return item.rule.is_complete(item, answer, assigned_target)


def compute_item_points(
    item: Item,
    answer: Answer,
    *,
    automatic: Mapping[str, int] = NOTHING,
    assigned_target: Decimal | None = None,
) -> Working:
    """Compute an item's points from the unit's answer and what the system counted.

    `automatic`: source -> times, e.g. {"submission_log": 3} whole days late. An item not assigned
    has 0.00 here; what that means for the total is the table's to say (see `sum_sheet`).
    """
    if answer.not_assigned:
        return NOT_ASSIGNED
    if answer.points is not None:  # what the system counts, such as days late, is still taken off
        return cap_points(item, answer.points, list_violation_costs(item, answer, automatic))
    if not is_complete(item, answer, assigned_target):
        return UNANSWERED
    return item.rule.compute_points(item, answer, automatic, assigned_target)
