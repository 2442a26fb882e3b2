"""The stages of a period, and who sees what in each of them."""

import json
import re
import unicodedata
from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum, StrEnum, auto
from hashlib import sha256

from markupsafe import Markup

from models.criteria.rules.settings import Layer
from models.shared.language import Language

# -- stages ---------------------------------------------------------------------------------------
# The stages of a period, in their order (*tự chấm, thẩm định, thống nhất, khóa, công bố*).


class Stage(StrEnum):
    """How far a period has come. While scoring, the clock says whether sheets are accepted."""

    SCORING = "scoring"
    APPRAISAL = "appraisal"
    REVIEW = "review"
    LOCKED = "locked"
    PUBLISHED = "published"
    CANCELLED = "cancelled"
    """Opened by mistake: its rows stay, but no screen, list or reminder shows them."""

    @property
    def is_running(self) -> bool:
        """Sheets can still change: the table has not been opened to the members."""
        return self in (Stage.SCORING, Stage.APPRAISAL)

    @property
    def is_open(self) -> bool:
        """The table lies open to every member."""
        return self in (Stage.REVIEW, Stage.LOCKED, Stage.PUBLISHED)

    @property
    def is_fixed(self) -> bool:
        """Nothing in it changes unless it is reopened."""
        return self in (Stage.LOCKED, Stage.PUBLISHED)

    def said(self, t: Language) -> Markup:
        """As a person would name it."""
        return {
            Stage.SCORING: t("Self-scoring"),
            Stage.APPRAISAL: t("Appraisal"),
            Stage.REVIEW: t("Review and agreement"),
            Stage.LOCKED: t("Agreed and locked"),
            Stage.PUBLISHED: t("Published"),
            Stage.CANCELLED: t("Period cancelled"),
        }[self]


# -- visibility -----------------------------------------------------------------------------------
# Who sees which layer of whom, when. The only place that says so.
#
# Every surface asks here: cards, lists, totals, ranks, pictures, files, letters, history. What a
# reader may not see is left out before anything is added up, so no total gives it away. Two rules
# stand above the table: a unit is never told early what others think of it, whatever office it
# holds; and peers' scores are blind until one's own are in and the round is closed.


class Relation(Enum):
    """What a reader is to a sheet. `OWN` outweighs every other."""

    OWN = auto()
    """Speaks for the unit whose sheet it is."""
    OFFICE = auto()
    """The unit holds an office (head, deputy, secretary) of the cluster."""
    APPRAISER = auto()
    """Appraises this sheet."""
    PEER = auto()
    """Has been given this sheet to cross-score: sees what is asked of peers, there only."""
    MEMBER = auto()
    """Speaks for another unit of the cluster."""
    OBSERVER = auto()
    """Reads for the standing body."""
    OUTSIDE = auto()
    """Appraises a part of this sheet for a body from outside the cluster, and sees only that."""


@dataclass(frozen=True, slots=True)
class Moment:
    """Where a sheet and its period stand, for one reader."""

    stage: Stage
    submitted: bool
    """The sheet is handed in."""
    told: bool
    """Its unit has been told the appraisal."""
    cross_closed: bool
    """The round of cross-scoring is over (or there was none)."""
    own_cross_done: bool
    """The reader's own unit owes no cross-scores (any more)."""
    always: bool
    """The cluster lets members see each other's own points at any time."""


INSIDERS = frozenset({Relation.OFFICE, Relation.APPRAISER, Relation.OBSERVER})


def sees(relations: frozenset[Relation], layer: Layer, moment: Moment) -> bool:
    """Whether a reader with these relations to a sheet may see that layer's points.

    Source: the cluster is a club of competitors; see `docs/design/scoring.md`.
    """
    if relations == {Relation.OUTSIDE}:
        return moment.submitted and layer in (Layer.SELF, Layer.STANDING)
    if not relations or moment.stage.is_open:
        return bool(relations)
    if Relation.OWN in relations:
        return layer is Layer.SELF or (layer is Layer.STANDING and moment.told)
    inside = not relations.isdisjoint(INSIDERS)
    return {
        Layer.SELF: _sees_declared(relations - {Relation.PEER}, moment) or moment.always,
        Layer.STANDING: inside,
        Layer.CROSS: inside and moment.cross_closed and moment.own_cross_done,
        Layer.AGREED: False,
    }[layer]


def _sees_declared(relations: frozenset[Relation], moment: Moment) -> bool:
    """What a unit says of itself: the offices at once, who checks it once it is handed in."""
    if not relations.isdisjoint({Relation.OFFICE, Relation.OBSERVER}):
        return True
    return moment.submitted and not relations.isdisjoint({Relation.APPRAISER, Relation.PEER})


def sees_evidence(relations: frozenset[Relation], moment: Moment) -> bool:
    """Whether a reader may look at what proves a sheet: as its own points, but never by setting."""
    if not relations:
        return False
    if relations == {Relation.OUTSIDE}:
        return moment.submitted
    if moment.stage.is_open or Relation.OWN in relations:
        return True
    return _sees_declared(relations, moment)


# -- stamp ----------------------------------------------------------------------------------------
# A short name for the state a sheet is in: another state, another stamp.


STAMP_DIGITS = 16


def stamp_of(
    sheet_id: int,
    content_hash: str,
    versions: Mapping[str, int],
    targets: Mapping[str, Decimal | None],
) -> str:
    """Sixteen hexadecimal digits that follow from all that a unit fills in a sheet upon.

    `content_hash` names the criteria table; `versions`: item code -> how often it was changed,
    those never changed may be left out; `targets`: item code -> what the head has assigned (none:
    not assigned).
    """
    facts = [
        sheet_id,
        content_hash,
        {code: version for code, version in versions.items() if version},
        {code: None if value is None else format(value, "f") for code, value in targets.items()},
    ]
    text = json.dumps(facts, sort_keys=True, separators=(",", ":"))
    return sha256(text.encode()).hexdigest()[:STAMP_DIGITS]


# -- verdict --------------------------------------------------------------------------------------
# An appraiser's verdict as it is typed: the value, and why.


_WORDS = r"(?:vì|vi|do|bởi|because|since|lý do|reason)"
_BECAUSE = re.compile(rf"\s+{_WORDS}(?:\s*:)?\s+", re.IGNORECASE)
_POINTS = r"(?:\s*(?:điểm|diem|đ|points?|pts?)(?!\w))?"
_ALONE = re.compile(rf"(?P<value>\S+?){_POINTS}\s*[:;,.–-]?", re.IGNORECASE)
_NUMBER = r"[0-9０-９]+(?:[.,][0-9]+)*"
# Only a word or a sign that joins them makes a figure and a text points with their reason:
# “2 phiếu thu nộp sau ngày chốt” begins with a figure and is a reason. A digit behind the sign is
# more of the number, such as "1, 050".
_LEADING = re.compile(
    rf"(?P<value>{_NUMBER}(?:\s?/\s?{_NUMBER})?\s?%?){_POINTS}"
    rf"(?:\s*[:;,–-]\s*(?:{_WORDS}(?:\s*:|\s)\s*)?|\s+{_WORDS}(?:\s*:|\s)\s*)"
    r"(?P<reason>[^\d\s].*)",
    re.IGNORECASE | re.DOTALL,
)
_FIGURE = re.compile(r"[\d\s.,/%+-]+")


@dataclass(frozen=True, slots=True)
class Verdict:
    """What was typed, in two parts; neither is read further here. `reason` may be empty."""

    value: str
    reason: str

    @property
    def is_figure(self) -> bool:
        """Whether the value is meant as a number, be it well written or not."""
        return _FIGURE.fullmatch(self.value) is not None


def read_verdict(text: str) -> Verdict:
    """Part "90 vì chưa đủ minh chứng", "90 điểm: chưa đủ" or "90" in two.

    What does not begin with a number, and says no "vì", is all value: whoever reads the value
    refuses it by name.
    """
    said = unicodedata.normalize("NFC", text).strip()
    alone = _ALONE.fullmatch(said)
    if alone:
        return Verdict(alone["value"], "")
    found = _LEADING.fullmatch(said)
    if found:
        return Verdict(found["value"].strip(), found["reason"].strip())
    value, *reason = _BECAUSE.split(said, maxsplit=1)
    return Verdict(value.strip(), " ".join(reason).strip())


class TableApproval(Enum):
    """How a score table's present version stands with the units' votes."""

    NONE = auto()
    APPROVED = auto()
    OUTDATED = auto()
    """An earlier version was approved, or is being voted on; this one is not approved."""
