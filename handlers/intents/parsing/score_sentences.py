"""Read a sentence that changes a unit's points: “Y tế mục I.3 còn 9 vì giải ngân chậm”."""

import re
from collections.abc import Sequence
from contextlib import suppress
from decimal import Decimal

from handlers.intents.definitions import UNIT
from handlers.intents.parsing.names import mark_units
from handlers.intents.parsing.sentence import Sentence
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.readings import parse_points_or_result
from models.people.queries.members import MemberUnit
from models.scoring.rules.appraiser_replies import BECAUSE, names_points
from models.scoring.rules.clauses import Clause, ItemIndex, read_clauses
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_points
from models.shared.refusals import Refusal
from models.shared.text import fold_text

_NAMES = rf"(?:của )?{UNIT}(?: (?:, |và |với )+{UNIT})*(?: mỗi (?:đơn vị|bên|trường|sở|xã|tỉnh))?"
_PROPOSER = re.compile(
    r"^\D*?\b(?:[đd][ềe] ngh[ịi]|h[ộo]i ngh[ịi] th[ốo]ng nh[ấa]t)\s+"
    r"(?=tr[ừuảa]|c[ộo]ng|n[âa]ng|h[ạa]|s[ửu]a|cho|gi[ảa]m|b[ớo]t|t[ăa]ng)",
    re.IGNORECASE,
)
"""Elsewhere “đề nghị trừ 1 điểm” quotes somebody, and so gives no points."""
_NO_POINTS = re.compile(r"\b(?:bo|(?:khong|ko) (?:cho|tinh)) diem\b")
_ALL_POINTS = re.compile(r"\b(?:cho|len|thanh) (?:diem )?toi da\b")
_OWN_POINTS = re.compile(r"\b(?:nhu|bang|theo) (?:\w+ ){0,3}tu cham\b")
_DENIAL = re.compile(r"\b(?:khong|ko|dung|chua)(?: \w+)? $")


def split_off_units(text: str, units: Sequence[MemberUnit]) -> tuple[list[int], str]:
    """Return the units that a sentence is about, and the sentence without their names.

    Only the first names count: a later one may be a word of the item or of the reason.
    """
    sentence = mark_units(Sentence.read(text), units)
    text, match = sentence.text, sentence.find(_NAMES)
    if match is None:
        return [], text
    named = sentence.extract(match)
    start, end = named.tokens[0].start, named.tokens[-1].end
    if BECAUSE.search(text, 0, start):
        return [], text
    return named.list_values(UNIT), " ".join(f"{text[:start]} {text[end:].lstrip(':,')}".split())


def read_score_clauses(text: str, table: ItemIndex) -> list[Clause]:
    """Cut a sentence without its units' names at its items."""
    return read_clauses(_PROPOSER.sub("", text), table)


def _format_value(points: Decimal) -> str:
    return f"{points.normalize():f}".replace(".", ",")


def _read_worded_points(
    clause: Clause, judged: JudgedItem, declared: Decimal | None
) -> Decimal | None:
    """Read “bỏ điểm”, “cho tối đa” and “như tự chấm”, unless they are denied."""
    words = fold_text(BECAUSE.split(clause.text, maxsplit=1)[0])
    meanings = {_NO_POINTS: Decimal(0), _ALL_POINTS: judged.item.max, _OWN_POINTS: declared}
    for pattern, points in meanings.items():
        if (match := pattern.search(words)) and not _DENIAL.search(words[: match.start()]):
            return points
    return None


def read_ruling(
    clause: Clause, judged: JudgedItem, target: Decimal | None, declared: Decimal | None
) -> Ruling:
    """Return a clause's points and reason; a result such as “95%” becomes its points."""
    worded = _read_worded_points(clause, judged, declared)
    if worded is not None and not (judged.is_computed or names_points(clause.value)):
        return Ruling(_format_value(worded), clause.reason)
    ruling = None
    with suppress(Refusal):
        ruling = amend_points(Ruling(), clause.words, judged)
    if ruling is None:
        return Ruling(reason=clause.reason)
    # The minutes print the reason, so words that only lead up to the points are none.
    is_lead_in = not clause.reason and not clause.words.endswith(ruling.reason)
    ruling = Ruling(ruling.value, "" if is_lead_in else clause.reason or ruling.reason)
    is_figure = judged.is_computed or ruling.points is not None
    if is_figure and names_points(clause.words):
        return ruling
    with suppress(Refusal):
        answer = parse_points_or_result(judged.item, ruling.value, target)
        points = compute_item_points(judged.item, answer, assigned_target=target).points
        if points is not None and not (judged.is_computed or answer.not_assigned):
            return Ruling(_format_value(points), ruling.reason)
    return Ruling(reason=clause.reason)
