"""Motions: their kinds, options and terms, and what they need before they are opened.

Shares are a numerator and a denominator, never a decimal: 66.67 % would deny 20 of 30 votes a
majority of two thirds.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from enum import StrEnum
from fractions import Fraction
from typing import Any

from models.criteria.rules.settings import BallotRules, read_ballot
from models.meetings.rules import DEFAULT_SHARE, parse_share
from models.voting.refusals import (
    NotOnPaper,
    OfficeShared,
    OptionsNeeded,
    OptionTwice,
    PollRulesFixed,
    SeatsBeyond,
    ShareNeeded,
    SubjectNeeded,
    TieRulesUndecisive,
)

# -- motion ---------------------------------------------------------------------------------------


class MotionKind(StrEnum):
    """What a motion asks the units to decide."""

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
    """A question put on the spot: yes or no, one of its options, or a poll among them."""


class VotingForm(StrEnum):
    """How a motion is voted on: by name, by secret ballot or on paper."""

    OPEN = "open"
    SECRET = "secret"  # noqa: S105 - a form of voting, no password
    PAPER = "paper"


class Method(StrEnum):
    """What a vote consists of."""

    APPROVE = "approve"
    """One of yes, no, abstain."""
    CHOOSE = "choose"
    """Up to as many options as there are seats; choosing none is an abstention."""
    RANK = "rank"
    """All options, the best first."""
    COMMENT = "comment"
    """Free text."""


YES = "yes"
NO = "no"
ABSTAIN = "abstain"
ANSWERS = (YES, NO, ABSTAIN)
PLURALITY = "plurality"
"""The `preset` of a choice that has no threshold on purpose."""
DEFAULT_PRESET = "more_than_half"
"""The `preset` of a vote whose criteria table states no majority."""
MOST_OPTIONS = 30
"""The number of units in the largest clusters."""
SHOWN_FROM = 5
"""With fewer secret ballots, only the decision and what the law requires are published."""
FEW = 7
"""With fewer valid ballots, none is listed singly; with fewer units, people are warned."""


@dataclass(frozen=True, slots=True)
class Option:
    """Something to vote for. `key` is its permanent id; `unit_id` is set if it is a unit."""

    key: str
    label: str = ""
    unit_id: int | None = None

    def serialize(self) -> dict[str, Any]:
        """Return the option as JSON data for the database."""
        return {"key": self.key, "label": self.label, "unit_id": self.unit_id}


def read_options(stored: Sequence[Mapping[str, Any]]) -> tuple[Option, ...]:
    """Rebuild options from the output of `Option.stored`."""
    return tuple(Option(option["key"], option["label"], option["unit_id"]) for option in stored)


class Base(StrEnum):
    """The total of which a majority is a share."""

    ENTITLED = "entitled"
    """E: all units on the roll."""
    PRESENT = "present"
    """P: the units that were present or took part."""
    CAST = "cast"
    """C: ballots collected."""
    VALID = "valid"
    """V: valid ballots, abstentions included."""
    YES_NO = "yes_no"
    """Yes and no, without abstentions."""


class Op(StrEnum):
    """Whether a share must be exceeded or only reached."""

    MORE_THAN = ">"
    AT_LEAST = ">="


@dataclass(frozen=True, slots=True)
class Threshold:
    """A required majority, as an exact fraction of a base."""

    op: Op
    num: int
    den: int
    base: Base

    def count_needed(self, size: int) -> int:
        """Return the fewest votes that reach the threshold in a base of `size`."""
        if self.op is Op.MORE_THAN:
            return self.num * size // self.den + 1
        return -(-self.num * size // self.den)

    def is_reached(self, votes: int, size: int) -> bool:
        """Return whether the votes reach the threshold, using integer arithmetic only."""
        if self.op is Op.MORE_THAN:
            return votes * self.den > self.num * size
        return votes * self.den >= self.num * size

    def serialize(self) -> dict[str, Any]:
        """Return the threshold as JSON data for the database and the record."""
        return {"op": self.op.value, "num": self.num, "den": self.den, "base": self.base.value}


class OwnUnitRule(StrEnum):
    """Whether a unit votes on what concerns itself."""

    ALLOWED = "allowed"
    EXCLUDED = "excluded"
    """The unit stays on the roll and counts as entitled, but casts no vote."""
    SHOWN = "shown"
    """It votes, and the minutes say that it did; for named votes only."""


class Absent(StrEnum):
    """How units that are not at the meeting can vote."""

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
    """A way to break a tie for the last seat. Steps are tried in the declared order."""

    RUN_OFF = "run_off"
    """Another vote among the tied options, for the seats that are left."""
    CRITERIA = "criteria"
    """Compare the options' declared merits; the higher wins."""
    LOT = "lot"
    """A public drawing of lots, committed to beforehand."""
    SHARE = "share"
    """The tied options share the place; never allowed for head or deputy."""


class BallotReceipt(StrEnum):
    """What a voter keeps of a secret ballot."""

    NOTHING = "R0"
    FINGERPRINT = "R1"


@dataclass(frozen=True, slots=True)
class MotionTerms:
    """The rules of one motion, declared before it is opened and frozen then."""

    thresholds: tuple[Threshold, ...]
    """All of them must be reached."""
    quorum: tuple[int, int] = (2, 3)
    """The minimum share of the entitled units, as numerator and denominator."""
    quorum_on: QuorumOn = QuorumOn.CAST
    seats: int = 1
    min_yes: int = 0
    own_unit: OwnUnitRule = OwnUnitRule.ALLOWED
    absent: Absent = Absent.CAST
    ties: tuple[TieStep, ...] = (TieStep.RUN_OFF,)
    receipt: BallotReceipt = BallotReceipt.FINGERPRINT
    merits: Mapping[str, tuple[str, ...]] = field(default_factory=dict, hash=False)
    """Option key -> exact decimals as text, compared in order, for the step "criteria"."""
    preset: str = ""
    """The code of the preset that the thresholds come from."""
    source: str = ""
    """The regulation that requires this majority, as it is printed."""
    is_poll: bool = False
    """Any number of options may be marked. They are only counted, and nothing is decided."""

    @property
    def is_plurality(self) -> bool:
        """Whether the options with the most votes win, without any majority."""
        return self.preset == PLURALITY and not self.thresholds

    def serialize(self) -> dict[str, Any]:
        """Return the terms as JSON data for the database and the record."""
        return {
            "thresholds": [threshold.serialize() for threshold in self.thresholds],
            "quorum": list(self.quorum),
            "quorum_on": self.quorum_on.value,
            "seats": self.seats,
            "min_yes": self.min_yes,
            "own_unit": self.own_unit.value,
            "absent": self.absent.value,
            "ties": [step.value for step in self.ties],
            "receipt": self.receipt.value,
            "merits": {key: list(values) for key, values in self.merits.items()},
            "preset": self.preset,
            "source": self.source,
            # Left out of any other vote, whose manifest keeps its released format.
            **({"poll": True} if self.is_poll else {}),
        }


def read_terms(stored: Mapping[str, Any]) -> MotionTerms:
    """Rebuild terms from the output of `MotionTerms.stored`."""
    return MotionTerms(
        thresholds=tuple(
            Threshold(
                Op(threshold["op"]), threshold["num"], threshold["den"], Base(threshold["base"])
            )
            for threshold in stored["thresholds"]
        ),
        quorum=(stored["quorum"][0], stored["quorum"][1]),
        quorum_on=QuorumOn(stored["quorum_on"]),
        seats=stored["seats"],
        min_yes=stored["min_yes"],
        own_unit=OwnUnitRule(stored["own_unit"]),
        absent=Absent(stored["absent"]),
        ties=tuple(TieStep(step) for step in stored["ties"]),
        receipt=BallotReceipt(stored["receipt"]),
        merits={key: tuple(values) for key, values in stored["merits"].items()},
        preset=stored["preset"],
        source=stored["source"],
        is_poll=stored.get("poll", False),
    )


def make_poll_terms(option_count: int, absent: Absent) -> MotionTerms:
    """Return the terms of a poll. It decides nothing, so it needs no majority and no quorum."""
    return MotionTerms((), quorum=(0, 1), seats=option_count, absent=absent, ties=(), is_poll=True)


def choose_method(kind: MotionKind, options: Sequence[Option]) -> Method:
    """Return a motion's voting method. A sole candidate gets a yes-or-no vote."""
    if kind is MotionKind.QUESTION:
        return Method.COMMENT
    if kind is MotionKind.RANKING:
        return Method.RANK
    if kind in (MotionKind.CHOICE, MotionKind.QUICK, *_OFFICES) and len(options) > 1:
        return Method.CHOOSE
    return Method.APPROVE


def is_single_choice(method: Method, seats: int) -> bool:
    """Return whether one mark makes a complete ballot."""
    return method is Method.APPROVE or (method is Method.CHOOSE and seats == 1)


def is_cast_by_one_tap(form: VotingForm, method: Method, seats: int) -> bool:
    """Return whether a vote needs no confirmation: it is named, and takes one choice."""
    return form is VotingForm.OPEN and is_single_choice(method, seats)


def list_choices(method: Method, options: Sequence[Option]) -> tuple[str, ...]:
    """Return the keys that a ballot may mark."""
    return ANSWERS if method is Method.APPROVE else tuple(option.key for option in options)


def is_valid(method: Method, keys: Sequence[str], seats: int, marks: Sequence[str]) -> bool:
    """Return whether the marks form a valid ballot."""
    known = set(marks) <= set(keys) and len(set(marks)) == len(marks)
    if method is Method.APPROVE:
        return known and len(marks) == 1
    if method is Method.CHOOSE:
        return known and len(marks) <= seats
    if method is Method.RANK:
        return known and len(marks) == len(keys)
    return not marks


# -- presets --------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Preset:
    """A named majority, and the dates between which its regulation is in force."""

    code: str
    threshold: Threshold
    source: str
    """The regulation that requires it; empty for a majority without a source."""
    valid_from: date | None = None
    valid_to: date | None = None

    def is_in_force(self, day: date) -> bool:
        """Return whether the regulation is in force on that day."""
        return (self.valid_from is None or self.valid_from <= day) and (
            self.valid_to is None or day <= self.valid_to
        )


def _build_preset(code: str, op: Op, num: int, den: int, source: str = "", **valid: date) -> Preset:
    return Preset(code, Threshold(op, num, den, Base.ENTITLED), source, **valid)


PRESETS: Mapping[str, Preset] = {
    preset.code: preset
    for preset in (
        _build_preset(DEFAULT_PRESET, Op.MORE_THAN, 1, 2),
        _build_preset("two_thirds", Op.AT_LEAST, 2, 3),
        _build_preset("70", Op.AT_LEAST, 70, 100),
        _build_preset("75", Op.AT_LEAST, 75, 100),
        _build_preset(
            "80",
            Op.AT_LEAST,
            80,
            100,
            "Nghị định 152/2025/NĐ-CP",
            valid_from=date(2025, 7, 1),
            valid_to=date(2026, 9, 30),
        ),
        _build_preset("80_own", Op.AT_LEAST, 80, 100),
        _build_preset(
            "90",
            Op.AT_LEAST,
            90,
            100,
            "Nghị định 91/2017/NĐ-CP, Điều 45",
            valid_from=date(2017, 10, 1),
            valid_to=date(2023, 12, 31),
        ),
        _build_preset(
            "90_152",
            Op.AT_LEAST,
            90,
            100,
            "Nghị định 152/2025/NĐ-CP",
            valid_from=date(2025, 7, 1),
            valid_to=date(2026, 9, 30),
        ),
        _build_preset("90_own", Op.AT_LEAST, 90, 100),
    )
}
"""The named majorities: more than half (*quá bán*), two thirds, 70, 75, 80 and 90 %.

That Decree 152/2025 required 80 and 90 % is second-hand knowledge, so the head confirms the source,
which is printed. What the decree that replaces it requires is not known here, so both shares are
also offered without a source.
"""


# -- motion terms ---------------------------------------------------------------------------------


USUAL_BALLOT = read_ballot({})
"""The voting rules that apply when no criteria table states any."""
_HALF = Fraction(1, 2)
_ROUNDED_PLACES = 3
"""With this many decimals or more, a value such as 0.667 is read as a rounded third."""
_BASES = {
    "members_total": Base.ENTITLED,
    "issued": Base.ENTITLED,
    "present": Base.PRESENT,
    "collected": Base.CAST,
    "valid": Base.VALID,
}
_CHOSEN = frozenset({MotionKind.HONOUR, MotionKind.CHOICE, MotionKind.RANKING})
_OFFICES = frozenset({MotionKind.HEAD, MotionKind.DEPUTY})


def convert_to_exact_share(written: Decimal) -> Fraction:
    """Convert a decimal to the fraction that was meant: 0.7 is 7/10, and 0.667 is 2/3."""
    share = Fraction(written)
    places = -int(written.normalize().as_tuple().exponent)
    if places >= _ROUNDED_PLACES:
        for third in (Fraction(1, 3), Fraction(2, 3)):
            if round(third * 10**places) == share * 10**places:
                return third
    return share


def restore_written_share(share: Fraction, text: str = "%") -> tuple[int, int]:
    """Return numerator and denominator as people wrote them: 66 % is 66/100, not 33/50."""
    hundredths = share * 100
    if "%" in text and hundredths.denominator == 1:
        return hundredths.numerator, 100
    return share.numerator, share.denominator


def build_usual_terms(kind: MotionKind, ballot: BallotRules, source: str = "") -> MotionTerms:
    """Build a motion's default terms from the voting rules of the year's criteria table.

    `source` names that table; it is cited only if it states the majority itself.
    """
    threshold = _build_threshold(ballot)
    quorum = parse_share(ballot.quorum) or DEFAULT_SHARE
    own = OwnUnitRule.ALLOWED if ballot.own_unit_vote_allowed else OwnUnitRule.EXCLUDED
    preset = next(
        (
            preset.code
            for preset in PRESETS.values()
            if preset.threshold == threshold and not preset.source
        ),
        "",
    )
    if not ballot.citable:
        source = ""
    # Without a source to show it, the cluster's own half would pass for the default.
    if preset == DEFAULT_PRESET and ballot.is_majority_set and not source:
        preset = ""
    if kind in (MotionKind.RANKING, MotionKind.QUESTION):
        threshold = None
        preset = ""
        source = ""
    return MotionTerms(
        (threshold,) if threshold else (),
        quorum=restore_written_share(quorum, ballot.quorum),
        own_unit=own if kind is MotionKind.HONOUR else OwnUnitRule.ALLOWED,
        ties=_choose_tie_steps(kind, ballot),
        preset=preset,
        source=source,
    )


def _build_threshold(ballot: BallotRules) -> Threshold | None:
    """Build the table's threshold: 0.5 must be exceeded, any other share only reached."""
    share = convert_to_exact_share(ballot.min_share)
    base = _BASES[ballot.pass_basis]
    if share == _HALF:
        return Threshold(Op.MORE_THAN, 1, 2, base)
    for preset in PRESETS.values():
        same = Fraction(preset.threshold.num, preset.threshold.den) == share
        if same and base is Base.ENTITLED and not preset.source:
            return preset.threshold
    return Threshold(Op.AT_LEAST, *restore_written_share(share), base)


def _choose_tie_steps(kind: MotionKind, ballot: BallotRules) -> tuple[TieStep, ...]:
    if kind is MotionKind.RANKING:
        return (TieStep.CRITERIA,)
    again = (TieStep.RUN_OFF,) if ballot.reopen_on_tie else ()
    return (*again, TieStep.CRITERIA, TieStep.LOT)


def get_default_voting_form(kind: MotionKind, ballot: BallotRules) -> VotingForm:
    """Return a motion's default form: secret for votes on units if the table says so."""
    secret = ballot.secret and kind in _CHOSEN | _OFFICES
    return VotingForm.SECRET if secret else VotingForm.OPEN


# -- motion check ---------------------------------------------------------------------------------


LEAST_TO_CHOOSE = 2


def check_motion(
    kind: MotionKind,
    form: VotingForm,
    title: str,
    options: Sequence[Option],
    terms: MotionTerms,
    round_: int = 1,
) -> None:
    """Check that a motion is complete enough to be opened.

    A further round, whose options come from a result, may have fewer options. Raises SubjectNeeded,
    OptionsNeeded, OptionTwice, SeatsBeyond, ShareNeeded, TieRulesUndecisive, OfficeShared,
    NotOnPaper, PollRulesFixed.
    """
    if not title.strip():
        raise SubjectNeeded
    if terms.is_poll:
        check_poll(kind, form, options, terms)
        return
    _check_options(options, _get_least_votes(kind) if round_ == 1 else 1)
    method = choose_method(kind, options)
    most = len(options) - (round_ == 1)
    if method is Method.CHOOSE and not 1 <= terms.seats <= most:
        raise SeatsBeyond(len(options))
    if method is Method.CHOOSE:
        _check_ties(kind, terms, round_)
    _check_shares(method, terms)
    _check_form(form, method, terms)


def check_poll(
    kind: MotionKind, form: VotingForm, options: Sequence[Option], terms: MotionTerms
) -> None:
    """Check that a poll is a named quick vote with a poll's terms.

    A few secret ballots publish no counts, which would leave a poll without a result. Raises
    OptionsNeeded, OptionTwice, PollRulesFixed.
    """
    _check_options(options, LEAST_TO_CHOOSE)
    is_named_quick_vote = kind is MotionKind.QUICK and form is VotingForm.OPEN
    if not is_named_quick_vote or terms != make_poll_terms(len(options), terms.absent):
        raise PollRulesFixed


def _check_options(options: Sequence[Option], least: int) -> None:
    if not least <= len(options) <= MOST_OPTIONS:
        raise OptionsNeeded(least, MOST_OPTIONS, len(options))
    keys = {option.key for option in options}
    labels = {option.label.casefold() for option in options}
    if len(keys) < len(options) or len(labels) < len(options):
        raise OptionTwice


def _check_shares(method: Method, terms: MotionTerms) -> None:
    if method is Method.CHOOSE and terms.is_plurality:
        return
    if method in (Method.APPROVE, Method.CHOOSE) and not terms.thresholds:
        raise ShareNeeded
    if not all(0 < threshold.num <= threshold.den for threshold in terms.thresholds):
        raise ShareNeeded


def _check_form(form: VotingForm, method: Method, terms: MotionTerms) -> None:
    if form is VotingForm.PAPER and method is Method.RANK:
        raise NotOnPaper
    if form is not VotingForm.OPEN and (
        method is Method.COMMENT or terms.own_unit is OwnUnitRule.SHOWN
    ):
        raise SubjectNeeded  # text answers and shown own votes need a named vote


def _check_ties(kind: MotionKind, terms: MotionTerms, round_: int) -> None:
    """Check that a tie step follows the merits, and that no office is shared.

    A further round has only the steps that its first round has left, which may be none.
    """
    if round_ == 1 and (not terms.ties or terms.ties[-1] is TieStep.CRITERIA):
        raise TieRulesUndecisive
    if kind in _OFFICES and TieStep.SHARE in terms.ties:
        raise OfficeShared


def _get_least_votes(kind: MotionKind) -> int:
    if kind in (MotionKind.CHOICE, MotionKind.RANKING):
        return LEAST_TO_CHOOSE
    return 1 if kind in _OFFICES else 0
