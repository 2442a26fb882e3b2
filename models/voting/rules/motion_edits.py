"""Edit a draft motion one part at a time, from a button's value or typed text."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from fractions import Fraction
from typing import Any

from models.meetings.rules import parse_share
from models.shared.refusals import NothingTyped, NotUnderstood, UnknownButton
from models.shared.text import clean_line, fold_text
from models.voting.refusals import (
    OptionsNeeded,
    OptionTwice,
    SeatsBeyond,
    ShareNeeded,
    SubjectNeeded,
)
from models.voting.rules.motion import (
    DEFAULT_PRESET,
    MOST_OPTIONS,
    PRESETS,
    Absent,
    Base,
    MotionKind,
    MotionTerms,
    Op,
    Option,
    OwnUnitRule,
    QuorumOn,
    Threshold,
    TieStep,
    VotingForm,
    restore_written_share,
)

TITLE_LIMIT = 300
SOURCE_LIMIT = 200
LABEL_LIMIT = 200
NONE = "none"
_MANY = 1000
"""More votes or seats than any cluster has."""
_OFFICES = frozenset({MotionKind.HEAD, MotionKind.DEPUTY})
_MORE = ("hon ", "tren ", "more than ", ">")
_LEAST = ("it nhat ", "tu ", "at least ", ">=", "≥")


class MotionPart(StrEnum):
    """The editable parts of a motion. The values are short because buttons carry them."""

    TITLE = "title"
    FORM = "form"
    PRESET = "preset"
    SHARE = "share"
    BASE = "base"
    SECOND = "second"
    LEAST = "least"
    SEATS = "seats"
    QUORUM = "quorum"
    MEASURE = "measure"
    OWN = "own"
    ABSENT = "absent"
    TIES = "ties"
    SOURCE = "source"


@dataclass(frozen=True, slots=True)
class MotionContent:
    """The editable content of a draft motion."""

    kind: MotionKind
    form: VotingForm
    title: str
    options: tuple[Option, ...]
    terms: MotionTerms
    subject: Mapping[str, Any] = field(default_factory=dict, hash=False)


def edit_content(content: MotionContent, part: MotionPart, value: str) -> MotionContent:
    """Return the content with one part changed.

    Raises UnknownButton for a value that no button offers. Typed text may raise ShareNeeded,
    SeatsBeyond, NotUnderstood, SubjectNeeded, NothingTyped, TextTooLong, HiddenCharacters.
    """
    try:
        return _EDITS[part](content, value)
    except ValueError:  # not a value of the part's enum
        raise UnknownButton from None


def _set_title(content: MotionContent, value: str) -> MotionContent:
    if content.kind is MotionKind.HONOUR and "unit" not in content.subject:
        raise SubjectNeeded
    return replace(content, title=clean_line(" ".join(value.split()), TITLE_LIMIT))


def _set_form(content: MotionContent, value: str) -> MotionContent:
    form = VotingForm(value)
    closed = form is not VotingForm.OPEN
    if closed and content.kind is MotionKind.QUESTION:
        raise UnknownButton
    if form is VotingForm.PAPER and content.kind is MotionKind.RANKING:
        raise UnknownButton
    own = content.terms.own_unit
    if closed and own is OwnUnitRule.SHOWN:  # nobody is named in a secret vote
        own = OwnUnitRule.ALLOWED
    return replace(content, form=form, terms=replace(content.terms, own_unit=own))


# -- majorities -------------------------------------------------------------------------------


_CITES_TABLE = re.compile(
    r"(Bảng tiêu chí thi đua năm|The criteria table of) [0-9]{4}|The [0-9]{4} criteria table"
)
"""The default source of a majority, also as drafts of 0.7.0 hold it."""
"""Matches a new motion's default source, which is valid only for its default majority."""


def _set_preset(content: MotionContent, value: str) -> MotionContent:
    """Apply a named majority and its source; if it has no source, a typed one stays."""
    preset = PRESETS.get(value)
    if preset is None:
        raise UnknownButton
    by_itself = {preset.source for preset in PRESETS.values()}
    typed = content.terms.source not in by_itself
    source = content.terms.source if typed and not preset.source else preset.source
    second = content.terms.thresholds[1:]
    # A majority that the chair changes to more than half is hers, and no longer the default.
    is_own_half = value == DEFAULT_PRESET and content.terms.preset != DEFAULT_PRESET
    terms = replace(content.terms, preset="" if is_own_half else value, source=source)
    return _replace_thresholds(content, (preset.threshold, *second), terms)


def _set_share(content: MotionContent, value: str) -> MotionContent:
    """Replace the first threshold by a typed share of the same base."""
    op, share = read_share(value)
    base = content.terms.thresholds[0].base if content.terms.thresholds else Base.ENTITLED
    first = Threshold(op, *restore_written_share(share, value), base)
    terms = replace(content.terms, preset="")
    return _replace_thresholds(content, (first, *content.terms.thresholds[1:]), terms)


def read_share(text: str) -> tuple[Op, Fraction]:
    """Parse a typed majority: "2/3", "70%", "trên 1/2", "quá bán". Raises ShareNeeded."""
    wording = fold_text(text)
    if wording in ("qua ban", "qua nua", "more than half"):
        return Op.MORE_THAN, Fraction(1, 2)
    op = Op.AT_LEAST
    for beginnings, meant in ((_LEAST, Op.AT_LEAST), (_MORE, Op.MORE_THAN)):
        prefix = next(
            (beginning for beginning in beginnings if wording.startswith(beginning)), None
        )
        if prefix is not None:
            wording = wording.removeprefix(prefix).strip()
            op = meant
            break
    share = parse_share(wording)
    if share is None or (op is Op.MORE_THAN and share >= 1):
        raise ShareNeeded
    return op, share


def _set_base(content: MotionContent, value: str) -> MotionContent:
    base = Base(value)
    if not content.terms.thresholds:
        raise ShareNeeded
    first = replace(content.terms.thresholds[0], base=base)
    preset = PRESETS.get(content.terms.preset)
    kept = content.terms.preset if preset and preset.threshold == first else ""
    terms = replace(content.terms, preset=kept)
    return _replace_thresholds(content, (first, *content.terms.thresholds[1:]), terms)


def _set_second_majority(content: MotionContent, value: str) -> MotionContent:
    """Set a second required majority from "<preset>-<base>", or remove it with "none"."""
    if not content.terms.thresholds:
        raise ShareNeeded
    first = content.terms.thresholds[:1]
    if value == NONE:
        return _replace_thresholds(content, first, content.terms)
    code, _, base = value.partition("-")
    if code not in PRESETS:
        raise UnknownButton
    second = replace(PRESETS[code].threshold, base=Base(base))
    return _replace_thresholds(content, (*first, second), content.terms)


def _replace_thresholds(
    content: MotionContent, thresholds: tuple[Threshold, ...], terms: MotionTerms
) -> MotionContent:
    if content.kind in (MotionKind.RANKING, MotionKind.QUESTION):
        raise UnknownButton
    if thresholds != content.terms.thresholds and _CITES_TABLE.fullmatch(terms.source):
        terms = replace(terms, source="")
    return replace(content, terms=replace(terms, thresholds=thresholds))


def _set_least_votes(content: MotionContent, value: str) -> MotionContent:
    return replace(content, terms=replace(content.terms, min_yes=_parse_count(value, 0)))


def _set_seats(content: MotionContent, value: str) -> MotionContent:
    try:
        seats = _parse_count(value, 1)
    except NotUnderstood:  # the card asks for a number, so say which ones there are
        raise SeatsBeyond(len(content.options)) from None
    return replace(content, terms=replace(content.terms, seats=seats))


def _parse_count(text: str, least: int) -> int:
    digits = text.strip()
    if not (digits.isascii() and digits.isdigit() and least <= int(digits) < _MANY):
        raise NotUnderstood
    return int(digits)


# -- the other rules --------------------------------------------------------------------------


def _set_quorum(content: MotionContent, value: str) -> MotionContent:
    share = parse_share(value.replace("-", "/"))
    if share is None:
        raise ShareNeeded
    terms = replace(content.terms, quorum=restore_written_share(share, value))
    return replace(content, terms=terms)


def _set_quorum_measure(content: MotionContent, value: str) -> MotionContent:
    return replace(content, terms=replace(content.terms, quorum_on=QuorumOn(value)))


def _set_own_unit_rule(content: MotionContent, value: str) -> MotionContent:
    own = OwnUnitRule(value)
    if own is OwnUnitRule.SHOWN and content.form is not VotingForm.OPEN:
        raise UnknownButton
    return replace(content, terms=replace(content.terms, own_unit=own))


def _set_absence_rule(content: MotionContent, value: str) -> MotionContent:
    return replace(content, terms=replace(content.terms, absent=Absent(value)))


def _set_tie_steps(content: MotionContent, value: str) -> MotionContent:
    """Set the tie steps from a hyphen-separated list, or clear them with "none"."""
    steps = tuple(TieStep(step) for step in value.split("-")) if value != NONE else ()
    shared = TieStep.SHARE in steps and content.kind in _OFFICES
    if len(set(steps)) < len(steps) or shared:
        raise UnknownButton
    return replace(content, terms=replace(content.terms, ties=steps))


def _set_source(content: MotionContent, value: str) -> MotionContent:
    source = clean_line(" ".join(value.split()), SOURCE_LIMIT)
    return replace(content, terms=replace(content.terms, source=source))


_EDITS: Mapping[MotionPart, Callable[[MotionContent, str], MotionContent]] = {
    MotionPart.TITLE: _set_title,
    MotionPart.FORM: _set_form,
    MotionPart.PRESET: _set_preset,
    MotionPart.SHARE: _set_share,
    MotionPart.BASE: _set_base,
    MotionPart.SECOND: _set_second_majority,
    MotionPart.LEAST: _set_least_votes,
    MotionPart.SEATS: _set_seats,
    MotionPart.QUORUM: _set_quorum,
    MotionPart.MEASURE: _set_quorum_measure,
    MotionPart.OWN: _set_own_unit_rule,
    MotionPart.ABSENT: _set_absence_rule,
    MotionPart.TIES: _set_tie_steps,
    MotionPart.SOURCE: _set_source,
}


# -- options ----------------------------------------------------------------------------------


def toggle_unit(content: MotionContent, option: Option, *, wanted: bool) -> MotionContent:
    """Add a unit to the options, or remove it. Raises OptionsNeeded, OptionTwice."""
    others = tuple(
        other_option for other_option in content.options if other_option.key != option.key
    )
    if not wanted:
        return replace(content, options=others)
    if len(others) < len(content.options):  # already an option
        return content
    return _replace_options(content, (*content.options, option))


def add_text_options(content: MotionContent, text: str) -> MotionContent:
    """Add each line of the text as an option that is not a unit.

    Raises OptionsNeeded, OptionTwice, NothingTyped, TextTooLong, HiddenCharacters.
    """
    lines = [line for line in text.splitlines() if line.strip()]
    labels = [clean_line(" ".join(line.split()), LABEL_LIMIT) for line in lines]
    if not labels:
        raise NothingTyped
    taken = [int(option.key[1:]) for option in content.options if option.key.startswith("o")]
    first = max(taken, default=0) + 1
    new = [Option(f"o{number}", label) for number, label in enumerate(labels, first)]
    return _replace_options(content, (*content.options, *new))


def drop_option(content: MotionContent, key: str) -> MotionContent:
    """Remove an option, if it is still there."""
    left = tuple(option for option in content.options if option.key != key)
    return replace(content, options=left)


def _replace_options(content: MotionContent, options: tuple[Option, ...]) -> MotionContent:
    if len(options) > MOST_OPTIONS:
        raise OptionsNeeded(0, MOST_OPTIONS, len(options))
    if len({option.label.casefold() for option in options}) < len(options):
        raise OptionTwice
    return replace(content, options=options)
