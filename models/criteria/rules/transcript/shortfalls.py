"""Read the rules for which a unit enters its percentage: a share, or a price for each per cent."""

import re
from decimal import Decimal
from itertools import dropwhile
from typing import NamedTuple

from models.criteria.rules.kinds.proportional import FULL
from models.criteria.rules.transcript.item_rules import list_words
from models.criteria.rules.transcript.provisos import find_proviso, find_step
from models.criteria.rules.transcript.scoring import find_points, goes_beyond
from models.criteria.rules.transcript.tree import Node
from models.criteria.rules.transcript.wording import (
    is_each,
    parse_amount,
    parse_deduction,
    split_clauses,
)
from models.shared.points import HUNDREDTH

_PERCENTAGE = re.compile(r"(?<![0-9.,])([0-9]{1,3}(?:[.,][0-9]{1,2})?) ?%")
_SHARE_OF_PLAN = re.compile(
    r"(?:\w+ ){0,2}theo (?:tỷ|tỉ) lệ (?:% )?hoàn thành(?: kế hoạch| chỉ tiêu)?(?: được giao)?"
    r"(?:, tối đa [0-9,.]+ điểm)?",
    re.IGNORECASE,
)


class Shortfall(NamedTuple):
    """What each per cent below a target costs."""

    price: Decimal
    target: Decimal
    is_certain: bool
    """The row counts single per cents down from 100%, and says nothing else."""


def find_shortfall(item: Node) -> Shortfall | None:
    """Return an item's one price for a step in per cent, if it names no other points."""
    sentences = (*split_clauses(item.line.name), *list_words(item))
    clauses = [x for text in sentences for part in split_clauses(text) for x in part.split(", ")]
    losses = [loss for clause in clauses if (loss := parse_deduction(clause))]
    if len(losses) != 1 or find_proviso("\n".join(clauses), is_priced=True):
        return None
    [loss] = losses
    others = [clause for clause in clauses if clause != loss.words]
    if loss.cap or any(set(find_points(clause)) - {item.worth} for clause in others):
        return None
    if not (is_each(loss.words) or find_step(loss.words)) or not _list_percentages(loss.words):
        return None
    step = min(_list_percentages(loss.words))
    targets = _list_percentages(" ".join(clauses)) - {step}
    price = loss.points / step
    if len(targets) > 1 or price % HUNDREDTH:
        return None
    name = sentences[0].split(", ")  # a comma in it begins no further condition
    ruling = dropwhile(lambda clause: clause in name and "%" not in clause, clauses)
    is_plain = all(map(_list_percentages, ruling)) and not goes_beyond(loss.words)
    return Shortfall(
        price, max(targets, default=FULL), is_plain and step == 1 and targets == {FULL}
    )


def is_plain_share(item: Node) -> bool:
    """Tell whether an item's one sentence is that its points follow the share of its plan."""
    match list_words(item):
        case (words,) if _SHARE_OF_PLAN.fullmatch(words):
            return set(find_points(f"{item.line.name} {words}")) <= {item.worth}
    return False


def _list_percentages(text: str) -> set[Decimal]:
    return set(filter(None, map(parse_amount, _PERCENTAGE.findall(text))))
