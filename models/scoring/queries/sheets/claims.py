"""What a unit would claim by confirming the unanswered items of a part together.

A claim is the answer that such an item would get. Claims are computed, and are stored only by a
press. "Met", "no fault", the top level and the standard points can be claimed. An item is asked
separately if it needs a figure, lacks its required evidence, had a fault at mid-year, or was put
off.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal

from models.criteria.rules.answers import Answer
from models.criteria.rules.items import compute_item_points
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails, compute_automatic_values
from models.scoring.rules.full_marks import compute_checksum, propose_full_marks


@dataclass(frozen=True, slots=True)
class Claim:
    """The answer that an item would get. Nothing is stored before it is confirmed."""

    code: str
    answer: Answer
    points: Decimal | None
    stamp: int
    """Changes with the claim, and whenever anybody changes the item."""


def list_claims(view: SheetDetails, states: Iterable[ItemState]) -> list[Claim]:
    """Return the claims for those of these items that can be confirmed together."""
    claims = (find_claim(view, state) for state in states)
    return [claim for claim in claims if claim]


def find_claim(view: SheetDetails, state: ItemState) -> Claim | None:
    """Return an item's claim; None if it has an answer, or has to be asked by itself."""
    code = state.item.code
    status = view.status
    if not view.allows_parts or state.answer is not None or code in view.overdue:
        return None
    if code in view.postponed or (answer := _propose_answer(view, state)) is None:
        return None
    points = compute_item_points(
        state.item, answer, automatic=compute_automatic_values(status.late_days)
    ).points
    stamp = compute_checksum(
        view.loaded.content_hash, status.sheet_id, code, state.version, answer.said
    )
    return Claim(code, answer, points, stamp)


def _propose_answer(view: SheetDetails, state: ItemState) -> Answer | None:
    item = state.item
    if state.not_assigned:
        return Answer(not_assigned=True) if item.na_allowed else None
    if item.evidence_required and not state.proof.handed_in:
        return None
    midyear = view.midyear.get(item.code)
    # A fault of the first half is one of the whole year, and so is a task that was not given.
    if midyear and (any(midyear.answer.counts.values()) or midyear.answer.not_assigned):
        return None
    known = view.loaded.table.full_marks
    key = (item.code, state.target)
    if key not in known:
        known[key] = propose_full_marks(item, state.target)
    return known[key]


def identify_batch(claims: Iterable[Claim]) -> int:
    """Return the number under which exactly these claims are shown, and stored once confirmed."""
    return compute_checksum(*(claim.stamp for claim in claims))


def find_latest_batch(states: Iterable[ItemState]) -> int | None:
    """Return the batch that was confirmed last among these items, if any was."""
    confirmed = [(state.at, state.batch) for state in states if state.at and state.batch]
    return max(confirmed)[1] if confirmed else None
