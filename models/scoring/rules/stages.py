"""The stages of a period of scoring, and who sees what in each of them.

The units score their own sheets, an appraiser checks each, and all review the table of scores,
which is then locked and published. So an item has several layers of points: the unit's own
(`SELF`), other units' (`CROSS`), the appraiser's (`STANDING`), and the agreed ones.
"""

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

# -- stages (*tự chấm, thẩm định, thống nhất, khóa, công bố*) --------------------------------------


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
        """Whether sheets can still change, as the score table is not open yet."""
        return self in (Stage.SCORING, Stage.APPRAISAL)

    @property
    def is_open(self) -> bool:
        """Whether the score table is open to every member."""
        return self in (Stage.REVIEW, Stage.LOCKED, Stage.PUBLISHED)

    @property
    def is_fixed(self) -> bool:
        """Whether the score table is agreed, and cannot change unless it is reopened."""
        return self in (Stage.LOCKED, Stage.PUBLISHED)

    def describe(self, t: Language) -> Markup:
        """Return the stage's translated name."""
        return {
            Stage.SCORING: t("Self-scoring"),
            Stage.APPRAISAL: t("Appraisal"),
            Stage.REVIEW: t("Review and agreement"),
            Stage.LOCKED: t("Agreed and locked"),
            Stage.PUBLISHED: t("Published"),
            Stage.CANCELLED: t("Period cancelled"),
        }[self]


# -- visibility ------------------------------------------------------------------------------------
# Screens, pictures, files, messages and histories all ask here who may see which layer. Hidden
# layers are left out before anything is added up, so that no total reveals them. Two rules come
# first: a unit never learns early how others have scored it, whatever office it holds; and peers'
# scores stay hidden until the reader's own are submitted and the round is closed.


class Relation(Enum):
    """A reader's relation to a sheet. `OWN` outweighs every other."""

    OWN = auto()
    """Speaks for the unit whose sheet it is."""
    OFFICE = auto()
    """The unit holds an office (head, deputy, secretary) of the cluster."""
    APPRAISER = auto()
    """Appraises this sheet."""
    PEER = auto()
    """Is assigned to cross-score this sheet, and sees only the items asked of peers."""
    MEMBER = auto()
    """Speaks for another unit of the cluster."""
    OBSERVER = auto()
    """Observes for the standing body, the authority that oversees the cluster."""
    OUTSIDE = auto()
    """Appraises a part of this sheet for a body from outside the cluster, and sees only that."""


@dataclass(frozen=True, slots=True)
class Moment:
    """The state of a sheet and its period that decides what one reader may see."""

    stage: Stage
    submitted: bool
    """The sheet is handed in."""
    told: bool
    """Its unit has been told the appraisal."""
    cross_closed: bool
    """The round of cross-scoring is over (or there was none)."""
    own_cross_done: bool
    """The reader's own unit has no cross-scores left to submit."""
    always: bool
    """The cluster lets members see each other's self-scores at any time."""


INSIDERS = frozenset({Relation.OFFICE, Relation.APPRAISER, Relation.OBSERVER})


def may_see_layer(relations: frozenset[Relation], layer: Layer, moment: Moment) -> bool:
    """Return whether a reader with these relations to a sheet may see a layer's points.

    The units of a cluster are competitors; see `docs/design/scoring.md`.
    """
    if relations == {Relation.OUTSIDE}:
        return moment.submitted and layer in (Layer.SELF, Layer.STANDING)
    if not relations:
        return False
    if moment.stage.is_open:
        return True
    if Relation.OWN in relations:
        return layer is Layer.SELF or (layer is Layer.STANDING and moment.told)

    is_insider = not relations.isdisjoint(INSIDERS)
    return {
        Layer.SELF: _may_see_self_scores(relations - {Relation.PEER}, moment) or moment.always,
        Layer.STANDING: is_insider,
        Layer.CROSS: is_insider and moment.cross_closed and moment.own_cross_done,
        Layer.AGREED: False,
    }[layer]


def _may_see_self_scores(relations: frozenset[Relation], moment: Moment) -> bool:
    """Show self-scores to offices and observers at once, to appraisers and peers once submitted."""
    if not relations.isdisjoint({Relation.OFFICE, Relation.OBSERVER}):
        return True
    return moment.submitted and not relations.isdisjoint({Relation.APPRAISER, Relation.PEER})


def sees_evidence(relations: frozenset[Relation], moment: Moment) -> bool:
    """Return whether a reader may see a sheet's evidence. `Moment.always` does not apply."""
    if not relations:
        return False
    if relations == {Relation.OUTSIDE}:
        return moment.submitted
    if moment.stage.is_open or Relation.OWN in relations:
        return True
    return _may_see_self_scores(relations, moment)


# -- a sheet's hash --------------------------------------------------------------------------------


STAMP_DIGITS = 16


def hash_sheet_inputs(
    sheet_id: int,
    content_hash: str,
    versions: Mapping[str, int],
    targets: Mapping[str, Decimal | None],
) -> str:
    """Return a short hash that changes with a sheet's table, answers or targets.

    `content_hash` identifies the criteria table. `versions`: item code -> number of changes;
    unchanged items may be left out. `targets`: item code -> the assigned target, None if not
    assigned.
    """
    facts = [
        sheet_id,
        content_hash,
        {code: version for code, version in versions.items() if version},
        {code: None if value is None else format(value, "f") for code, value in targets.items()},
    ]
    text = json.dumps(facts, sort_keys=True, separators=(",", ":"))
    return sha256(text.encode()).hexdigest()[:STAMP_DIGITS]


# -- typed verdicts --------------------------------------------------------------------------------


_BECAUSE_WORDS = r"(?:vì|vi|do|bởi|because|since|lý do|reason)"
_BECAUSE = re.compile(rf"\s+{_BECAUSE_WORDS}(?:\s*:)?\s+", re.IGNORECASE)
_POINTS = r"(?:\s*(?:điểm|diem|đ|points?|pts?)(?!\w))?"
_BARE_VALUE = re.compile(rf"(?P<value>\S+?){_POINTS}\s*[:;,.–-]?", re.IGNORECASE)
_NUMBER = r"[0-9０-９]+(?:[.,][0-9]+)*"
# Only a word or a sign that joins them makes a figure and a text points with their reason:
# “2 phiếu thu nộp sau ngày chốt” begins with a figure and is a reason. A digit behind the sign is
# more of the number, such as "1, 050".
_VALUE_AND_REASON = re.compile(
    rf"(?P<value>{_NUMBER}(?:\s?/\s?{_NUMBER})?\s?%?){_POINTS}"
    rf"(?:\s*[:;,–-]\s*(?:{_BECAUSE_WORDS}(?:\s*:|\s)\s*)?|\s+{_BECAUSE_WORDS}(?:\s*:|\s)\s*)"
    r"(?P<reason>[^\d\s].*)",
    re.IGNORECASE | re.DOTALL,
)
_FIGURE = re.compile(r"[\d\s.,/%+-]+")


@dataclass(frozen=True, slots=True)
class TypedVerdict:
    """An appraiser's typed value and reason, both still text. `reason` may be empty."""

    value: str
    reason: str

    @property
    def is_figure(self) -> bool:
        """Whether the value looks like a number, even a malformed one."""
        return _FIGURE.fullmatch(self.value) is not None


def read_verdict(text: str) -> TypedVerdict:
    """Split "90 vì chưa đủ minh chứng", "90 điểm: chưa đủ" or "90" into value and reason.

    Text without a leading number or a "vì" becomes the value as a whole, so that the parser of the
    value can quote it in its refusal.
    """
    reply = unicodedata.normalize("NFC", text).strip()
    bare_value = _BARE_VALUE.fullmatch(reply)
    if bare_value:
        return TypedVerdict(bare_value["value"], "")

    match = _VALUE_AND_REASON.fullmatch(reply)
    if match:
        return TypedVerdict(match["value"].strip(), match["reason"].strip())

    value, *reason = _BECAUSE.split(reply, maxsplit=1)
    return TypedVerdict(value.strip(), " ".join(reason).strip())


class TableApproval(Enum):
    """Whether the units have approved the current version of a score table by vote.

    A second office is another office holder, such as the deputy, who confirms what the head asks.
    """

    NONE = auto()
    APPROVED = auto()
    OUTDATED = auto()
    """An earlier version was approved, or is being voted on; this one is not approved."""
    REJECTED = auto()
    """The last vote has failed, on whichever version."""
    OVERRULED = auto()
    """It was locked in spite of a failed vote, with the consent of a second office."""
    CONFIRMED = auto()
    """The last vote was void or about other points, and a second office has answered instead."""

    @property
    def is_by_second_office(self) -> bool:
        """Whether the table stands by a second office's consent, in place of a passed vote."""
        return self in (TableApproval.OVERRULED, TableApproval.CONFIRMED)

    @property
    def needs_vote(self) -> bool:
        """Whether the table goes nowhere until the units approve it."""
        return self in (TableApproval.OUTDATED, TableApproval.REJECTED)
