"""Motions: their kinds, options and terms, and what they must have before they are opened."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from enum import StrEnum
from fractions import Fraction
from typing import Any

from models.criteria.rules.settings import Ballot, read_ballot
from models.voting.refusals import (
    NotOnPaper,
    OfficeShared,
    OptionsNeeded,
    OptionTwice,
    SeatsBeyond,
    ShareNeeded,
    SubjectNeeded,
    TieLadderOpen,
)
from models.year.rules.meeting import DEFAULT_SHARE, parse_share

# -- motion ---------------------------------------------------------------------------------------
# Motions: their kinds and forms, their options, and the terms that are declared before opening.
#
# Shares are a numerator and a denominator, never a decimal: 66.67 % would refuse 20 of 30 a
# majority of two thirds.


class MotionKind(StrEnum):
    """What is asked."""

    SCORE_TABLE = "score_table"
    """Approve the agreed table of points."""
    HONOUR = "honour"
    """Approve one unit for one honour."""
    CHOICE = "choice"
    """Choose k of n."""
    RANKING = "ranking"
    """Put all options in order."""
    HEAD = "head"
    DEPUTY = "deputy"
    DOCUMENT = "document"
    """Adopt a document."""
    QUESTION = "question"
    """An open question, answered in words."""
    QUICK = "quick"
    """A question put on the spot: yes or no, or one of its options."""


class Form(StrEnum):
    """How it is voted on."""

    OPEN = "open"
    SECRET = "secret"  # noqa: S105 - a form of voting, no password
    PAPER = "paper"


class Method(StrEnum):
    """What a vote consists of."""

    APPROVE = "approve"
    """One of yes, no, abstain."""
    CHOOSE = "choose"
    """Up to as many options as there are seats; none of them is an abstention."""
    RANK = "rank"
    """All options, the best first."""
    COMMENT = "comment"
    """Words."""


YES, NO, ABSTAIN = "yes", "no", "abstain"
ANSWERS = (YES, NO, ABSTAIN)
MOST_OPTIONS = 30
"""Units of the largest clusters."""
SHOWN_FROM = 5
"""Secret ballots: of fewer only what was decided is told, and what the law asks for."""
FEW = 7
"""With fewer valid ballots none is ever listed by itself; with fewer units people are warned."""


@dataclass(frozen=True, slots=True)
class Option:
    """Something to vote for. `key` names it for ever, `unit_id` is the unit that it is, if any."""

    key: str
    label: str = ""
    unit_id: int | None = None

    def stored(self) -> dict[str, Any]:
        """As the database keeps it."""
        return {"key": self.key, "label": self.label, "unit_id": self.unit_id}


def read_options(stored: Sequence[Mapping[str, Any]]) -> tuple[Option, ...]:
    """The options that `Option.stored` wrote."""
    return tuple(Option(each["key"], each["label"], each["unit_id"]) for each in stored)


class Base(StrEnum):
    """Of what a share is a share."""

    ENTITLED = "entitled"
    """E: all units on the roll."""
    PRESENT = "present"
    """P: those that were there, or took part."""
    CAST = "cast"
    """C: ballots collected."""
    VALID = "valid"
    """V: of these the valid ones, abstentions included."""
    YES_NO = "yes_no"
    """Yes and no, without abstentions."""


class Op(StrEnum):
    """How a share is to be reached."""

    MORE_THAN = ">"
    AT_LEAST = ">="


@dataclass(frozen=True, slots=True)
class Threshold:
    """A share of a base, exactly."""

    op: Op
    num: int
    den: int
    base: Base

    def needed(self, size: int) -> int:
        """The fewest votes that reach it of a base of `size`."""
        if self.op is Op.MORE_THAN:
            return self.num * size // self.den + 1
        return -(-self.num * size // self.den)

    def reached(self, votes: int, size: int) -> bool:
        """Whether so many votes reach it; integers only."""
        if self.op is Op.MORE_THAN:
            return votes * self.den > self.num * size
        return votes * self.den >= self.num * size

    def stored(self) -> dict[str, Any]:
        """As the database and the record keep it."""
        return {"op": self.op.value, "num": self.num, "den": self.den, "base": self.base.value}


class OwnUnit(StrEnum):
    """Whether a unit votes on what concerns itself."""

    ALLOWED = "allowed"
    EXCLUDED = "excluded"
    """It stays on the roll, and in E, but casts no vote."""
    SHOWN = "shown"
    """It votes, and the minutes say that it did; for named votes only."""


class Absent(StrEnum):
    """What units can do that are not at the meeting."""

    CAST = "cast"
    """Vote in their chats like the others."""
    WRITTEN = "written"
    """Send their opinion in writing; the office enters it."""
    NONE = "none"


class QuorumOn(StrEnum):
    """What the quorum is measured on."""

    PRESENCE = "presence"
    CAST = "cast"


class TieStep(StrEnum):
    """How equals at the last place are told apart; tried in the declared order."""

    RUN_OFF = "run_off"
    """A further ballot among the tied for the places left."""
    CRITERIA = "criteria"
    """The declared merits of the options: the higher first."""
    LOT = "lot"
    """A lot in public, committed to beforehand."""
    SHARE = "share"
    """They share the place; never for head and deputy."""


class Receipt(StrEnum):
    """What a voter keeps of a secret ballot."""

    NOTHING = "R0"
    FINGERPRINT = "R1"


@dataclass(frozen=True, slots=True)
class Terms:
    """The rules of one motion, declared before it is opened and frozen then."""

    thresholds: tuple[Threshold, ...]
    """All of them must be reached."""
    quorum: tuple[int, int] = (2, 3)
    """The least share of E, as numerator and denominator."""
    quorum_on: QuorumOn = QuorumOn.CAST
    seats: int = 1
    min_yes: int = 0
    own_unit: OwnUnit = OwnUnit.ALLOWED
    absent: Absent = Absent.CAST
    ties: tuple[TieStep, ...] = (TieStep.RUN_OFF,)
    receipt: Receipt = Receipt.FINGERPRINT
    merits: Mapping[str, tuple[str, ...]] = field(default_factory=dict, hash=False)
    """Option key -> exact decimals as text, compared in order, for the step "criteria"."""
    preset: str = ""
    """The code of the preset that the thresholds come from."""
    source: str = ""
    """The rule that asks for it, in words, as it is printed."""

    def stored(self) -> dict[str, Any]:
        """As the database and the record keep it."""
        return {
            "thresholds": [each.stored() for each in self.thresholds],
            "quorum": list(self.quorum),
            "quorum_on": self.quorum_on.value,
            "seats": self.seats,
            "min_yes": self.min_yes,
            "own_unit": self.own_unit.value,
            "absent": self.absent.value,
            "ties": [each.value for each in self.ties],
            "receipt": self.receipt.value,
            "merits": {key: list(values) for key, values in self.merits.items()},
            "preset": self.preset,
            "source": self.source,
        }


def read_terms(stored: Mapping[str, Any]) -> Terms:
    """The terms that `Terms.stored` wrote."""
    return Terms(
        thresholds=tuple(
            Threshold(Op(each["op"]), each["num"], each["den"], Base(each["base"]))
            for each in stored["thresholds"]
        ),
        quorum=(stored["quorum"][0], stored["quorum"][1]),
        quorum_on=QuorumOn(stored["quorum_on"]),
        seats=stored["seats"],
        min_yes=stored["min_yes"],
        own_unit=OwnUnit(stored["own_unit"]),
        absent=Absent(stored["absent"]),
        ties=tuple(TieStep(each) for each in stored["ties"]),
        receipt=Receipt(stored["receipt"]),
        merits={key: tuple(values) for key, values in stored["merits"].items()},
        preset=stored["preset"],
        source=stored["source"],
    )


def method_of(kind: MotionKind, options: Sequence[Option]) -> Method:
    """What a vote on it consists of; who stands alone for an office is approved, or not."""
    if kind is MotionKind.QUESTION:
        return Method.COMMENT
    if kind is MotionKind.RANKING:
        return Method.RANK
    if kind in (MotionKind.CHOICE, MotionKind.QUICK, *_OFFICES) and len(options) > 1:
        return Method.CHOOSE
    return Method.APPROVE


def choices(method: Method, options: Sequence[Option]) -> tuple[str, ...]:
    """The keys that a ballot's marks are taken from."""
    return ANSWERS if method is Method.APPROVE else tuple(option.key for option in options)


def is_valid(method: Method, keys: Sequence[str], seats: int, marks: Sequence[str]) -> bool:
    """Whether these marks are a valid vote."""
    known = set(marks) <= set(keys) and len(set(marks)) == len(marks)
    if method is Method.APPROVE:
        return known and len(marks) == 1
    if method is Method.CHOOSE:
        return known and len(marks) <= seats
    if method is Method.RANK:
        return known and len(marks) == len(keys)
    return not marks


# -- presets --------------------------------------------------------------------------------------
# Majorities by their names (*quá bán*, two thirds, 70, 80, 90 %), and what asks for them.


@dataclass(frozen=True, slots=True)
class Preset:
    """A majority by its name, and from when to when the rule behind it holds."""

    code: str
    threshold: Threshold
    source: str
    """What asks for it, in words; empty for a bare majority that a regulation may name."""
    valid_from: date | None = None
    valid_to: date | None = None

    def holds(self, day: date) -> bool:
        """Whether the rule is in force on that day."""
        return (self.valid_from is None or self.valid_from <= day) and (
            self.valid_to is None or day <= self.valid_to
        )


def _preset(code: str, op: Op, num: int, den: int, source: str = "", **valid: date) -> Preset:
    return Preset(code, Threshold(op, num, den, Base.ENTITLED), source, **valid)


PRESETS: Mapping[str, Preset] = {
    each.code: each
    for each in (
        _preset("more_than_half", Op.MORE_THAN, 1, 2),
        _preset("two_thirds", Op.AT_LEAST, 2, 3),
        _preset("70", Op.AT_LEAST, 70, 100),
        _preset("75", Op.AT_LEAST, 75, 100),
        _preset(
            "80",
            Op.AT_LEAST,
            80,
            100,
            "Nghị định 152/2025/NĐ-CP",
            valid_from=date(2025, 7, 1),
            valid_to=date(2026, 9, 30),
        ),
        _preset("80_own", Op.AT_LEAST, 80, 100),
        _preset(
            "90",
            Op.AT_LEAST,
            90,
            100,
            "Nghị định 91/2017/NĐ-CP, Điều 45",
            valid_from=date(2017, 10, 1),
            valid_to=date(2023, 12, 31),
        ),
        _preset(
            "90_152",
            Op.AT_LEAST,
            90,
            100,
            "Nghị định 152/2025/NĐ-CP",
            valid_from=date(2025, 7, 1),
            valid_to=date(2026, 9, 30),
        ),
        _preset("90_own", Op.AT_LEAST, 90, 100),
    )
}
"""Majorities by name. That 80 and 90 % were asked under Decree 152/2025 is second-hand knowledge:
the head confirms the source, which is printed. What the decree in its place asks is not known here;
both shares stand without a source, too."""


# -- motion terms ---------------------------------------------------------------------------------
# The usual rules of a motion, as a year's criteria table has them (*mặc định khi bỏ phiếu*).


USUAL_BALLOT = read_ballot({})
"""Where no criteria table says anything."""
_HALF = Fraction(1, 2)
_ROUNDED_PLACES = 3
"""From so many decimals on, 0.667 is taken for a third written down, and not for itself."""
_BASES = {
    "members_total": Base.ENTITLED,
    "issued": Base.ENTITLED,
    "present": Base.PRESENT,
    "collected": Base.CAST,
    "valid": Base.VALID,
}
_CHOSEN = frozenset({MotionKind.HONOUR, MotionKind.CHOICE, MotionKind.RANKING})
_OFFICES = frozenset({MotionKind.HEAD, MotionKind.DEPUTY})


def exact_share(written: Decimal) -> Fraction:
    """The share that was meant: 0.7 is 7/10, and 0.667 is two thirds, not 667 thousandths."""
    share = Fraction(written)
    places = -int(written.normalize().as_tuple().exponent)
    if places >= _ROUNDED_PLACES:
        for third in (Fraction(1, 3), Fraction(2, 3)):
            if round(third * 10**places) == share * 10**places:
                return third
    return share


def as_written(share: Fraction, text: str = "%") -> tuple[int, int]:
    """Numerator and denominator as people wrote them: 66 % stays 66/100, and is not 33/50."""
    hundredths = share * 100
    if "%" in text and hundredths.denominator == 1:
        return hundredths.numerator, 100
    return share.numerator, share.denominator


def usual_terms(kind: MotionKind, ballot: Ballot, source: str = "") -> Terms:
    """The rules of a motion as the year's criteria table has them.

    `source` names that table; it is cited only if it states the majority itself.
    """
    threshold, quorum = _threshold(ballot), parse_share(ballot.quorum) or DEFAULT_SHARE
    own = OwnUnit.ALLOWED if ballot.own_unit_vote_allowed else OwnUnit.EXCLUDED
    preset = next(
        (each.code for each in PRESETS.values() if each.threshold == threshold and not each.source),
        "",
    )
    if kind in (MotionKind.RANKING, MotionKind.QUESTION):
        threshold, preset, source = None, "", ""
    return Terms(
        (threshold,) if threshold else (),
        quorum=as_written(quorum, ballot.quorum),
        own_unit=own if kind is MotionKind.HONOUR else OwnUnit.ALLOWED,
        ties=_ties(kind, ballot),
        preset=preset,
        source=source if ballot.citable else "",
    )


def _threshold(ballot: Ballot) -> Threshold | None:
    """More than half where the table says 0.5; at least as much for any other share."""
    share, base = exact_share(ballot.min_share), _BASES[ballot.pass_basis]
    if share == _HALF:
        return Threshold(Op.MORE_THAN, 1, 2, base)
    for preset in PRESETS.values():
        same = Fraction(preset.threshold.num, preset.threshold.den) == share
        if same and base is Base.ENTITLED and not preset.source:
            return preset.threshold
    return Threshold(Op.AT_LEAST, *as_written(share), base)


def _ties(kind: MotionKind, ballot: Ballot) -> tuple[TieStep, ...]:
    if kind is MotionKind.RANKING:
        return (TieStep.CRITERIA,)
    again = (TieStep.RUN_OFF,) if ballot.reopen_on_tie else ()
    return (*again, TieStep.CRITERIA, TieStep.LOT)


def usual_form(kind: MotionKind, ballot: Ballot) -> Form:
    """Secret for what concerns a unit, if the table has it so; all else by name."""
    secret = ballot.secret and kind in _CHOSEN | _OFFICES
    return Form.SECRET if secret else Form.OPEN


# -- motion check ---------------------------------------------------------------------------------
# What a motion must have before it can be opened (*missing before open*).


LEAST_TO_CHOOSE = 2
_NAMED = frozenset({MotionKind.HEAD, MotionKind.DEPUTY})


def check_motion(
    kind: MotionKind,
    form: Form,
    title: str,
    options: Sequence[Option],
    terms: Terms,
    round_: int = 1,
) -> None:
    """What is asked of any motion; of a further round, whose options a result gave, less.

    Raises SubjectNeeded, OptionsNeeded, OptionTwice, SeatsBeyond, ShareNeeded, TieLadderOpen,
    OfficeShared, NotOnPaper.
    """
    if not title.strip():
        raise SubjectNeeded
    _check_options(options, _least(kind) if round_ == 1 else 1)
    method = method_of(kind, options)
    most = len(options) - (round_ == 1)
    if method is Method.CHOOSE and not 1 <= terms.seats <= most:
        raise SeatsBeyond(len(options))
    if method is Method.CHOOSE:
        _check_ties(kind, terms)
    _check_shares(method, terms)
    _check_form(form, method, terms)


def _check_options(options: Sequence[Option], least: int) -> None:
    if not least <= len(options) <= MOST_OPTIONS:
        raise OptionsNeeded(least, MOST_OPTIONS, len(options))
    keys = {each.key for each in options}
    labels = {each.label.casefold() for each in options}
    if len(keys) < len(options) or len(labels) < len(options):
        raise OptionTwice


def _check_shares(method: Method, terms: Terms) -> None:
    if method in (Method.APPROVE, Method.CHOOSE) and not terms.thresholds:
        raise ShareNeeded
    if not all(_is_share(each) for each in terms.thresholds):
        raise ShareNeeded


def _check_form(form: Form, method: Method, terms: Terms) -> None:
    if form is Form.PAPER and method is Method.RANK:
        raise NotOnPaper
    if form is not Form.OPEN and (method is Method.COMMENT or terms.own_unit is OwnUnit.SHOWN):
        raise SubjectNeeded  # what is said by name cannot be asked in secret


def _check_ties(kind: MotionKind, terms: Terms) -> None:
    """The last step must settle a tie whatever comes; an office is never shared."""
    if not terms.ties or terms.ties[-1] is TieStep.CRITERIA:
        raise TieLadderOpen
    if kind in _NAMED and TieStep.SHARE in terms.ties:
        raise OfficeShared


def _least(kind: MotionKind) -> int:
    if kind in (MotionKind.CHOICE, MotionKind.RANKING):
        return LEAST_TO_CHOOSE
    return 1 if kind in _NAMED else 0


def _is_share(threshold: Threshold) -> bool:
    return 0 < threshold.num <= threshold.den
