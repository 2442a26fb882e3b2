"""Read a sentence that changes a unit's points: “Y tế mục I.3 còn 9 vì giải ngân chậm”."""

import re
from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from handlers.intents.parsing.names import STRANGER, mark_units
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.readings import parse_points_or_result
from models.criteria.rules.sentence_answers.answers import USUAL_WORDS
from models.criteria.rules.sentence_answers.sentences import write_figure
from models.criteria.rules.spoken_answers import strip_wording
from models.people.queries.members import MemberUnit
from models.scoring.rules.appraiser_replies import names_points, split_off_second_thought
from models.scoring.rules.clauses import GROUNDS, Clause, read_clauses
from models.scoring.rules.item_references import ItemIndex
from models.scoring.rules.typed_points import (
    JudgedItem,
    Ruling,
    infer_ruling,
    read_points,
    read_whole_clause,
)
from models.shared.grammar.leftovers import list_second_thoughts
from models.shared.grammar.reasons import BECAUSE
from models.shared.text import fold_text, is_syllable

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
_HALF_POINT = re.compile(r"\bn[ửu]a (?=[đd]i[ểe]m\b)", re.IGNORECASE)
_LEAD_IN = USUAL_WORDS | frozenset(
    re.findall(
        r"\w+",
        """
        sua chinh tru nang ha giam tang bot con len xuong bo nghi hoi thong nhat tra lai them giup
        theo kinh cac phan dieu doi nen muon can hay vui long rieng nham ta noi kien y xem xet nua
        toa tri
        """,
    )
)
"""Words before an item that name no unit."""


def split_off_units(text: str, units: Sequence[MemberUnit]) -> tuple[list[int], str]:
    """Return the units that a sentence is about, and the sentence without their names.

    Only the first names count: a later one may be a word of the item or of the reason.
    """
    sentence = mark_units(Sentence.read(text), units)
    text = sentence.text
    match = sentence.find(_NAMES)
    if match is None:
        return [], text
    named = sentence.extract(match)
    start, end = named.tokens[0].start, named.tokens[-1].end
    if BECAUSE.search(text, 0, start):
        return [], text
    return named.list_values(UNIT), " ".join(f"{text[:start]} {text[end:].lstrip(':,')}".split())


def read_score_clauses(text: str, table: ItemIndex) -> list[Clause]:
    """Cut a sentence without its units' names at its items."""
    change = BECAUSE.split(text, maxsplit=1)[0]
    plain = _HALF_POINT.sub("0,5 ", change) + text[len(change) :]
    return read_clauses(_PROPOSER.sub("", plain), table)


def list_other_names(clause: Clause, units: Sequence[MemberUnit], *, has_unit: bool) -> list[str]:
    """List the units beside a clause's points; unless it `has_unit`, whatever may be one."""
    # A remark after a comma may speak of anybody, unless it takes back what was said.
    words = re.split(r", \S+ \S+ \S", GROUNDS.split(f"{clause.lead} {clause.value}")[0])[0]
    words = ", ".join([words, *(GROUNDS.split(x)[0] for x in list_second_thoughts(clause.words))])
    named = mark_units(Sentence.read(words), units).list_typed(UNIT, STRANGER)
    lead = (x for x in re.findall(r"[^\W\d]{2,}", clause.lead) if fold_text(x) not in _LEAD_IN)
    initials = (x for x in re.findall(r"[^\W\d]{3,}", words) if not is_syllable(fold_text(x)))
    return named if has_unit or named else [" ".join(lead), *initials]


def _read_worded_points(clause: Clause, judged: JudgedItem) -> Decimal | None:
    """Read “bỏ điểm”, “cho tối đa” and “như tự chấm”, unless they are denied."""
    words = fold_text(BECAUSE.split(clause.text, maxsplit=1)[0])
    meanings = {_NO_POINTS: Decimal(0), _ALL_POINTS: judged.item.max, _OWN_POINTS: judged.declared}
    for pattern, points in meanings.items():
        if (match := pattern.search(words)) and not _DENIAL.search(words[: match.start()]):
            return points
    return None


def read_ruling(clause: Clause, judged: JudgedItem, target: Decimal | None) -> Ruling:
    """Return a clause's points and reason; a result becomes its points. Raises WordsLeftOver."""
    return read_whole_clause(clause, lambda x: _read_clause(x, judged, target))


def _read_clause(clause: Clause, judged: JudgedItem, target: Decimal | None) -> Ruling:
    """Read points or a result, whichever the clause states; no other reader gets a second try."""
    if not (names_points(clause.words) or judged.is_computed):
        points = _read_worded_points(clause, judged)
        bare = Ruling(strip_wording(clause.value))  # “dc 7,5 ạ”
        told = infer_ruling(clause, judged) or (Ruling() if bare.points is None else bare)
        return Ruling(told.value if points is None else write_figure(points), clause.reason)
    ruling = read_points(clause, judged)
    if ruling.value and ruling.points is None and not judged.is_computed:  # “95%”, “120/100”
        answer = parse_points_or_result(judged.item, ruling.value, target)
        points = compute_item_points(judged.item, answer, assigned_target=target).points
        ruling = replace(ruling, value="" if points is None else write_figure(points))
    # The minutes print the reason, so words that only lead up to the points are none.
    is_lead_in = not clause.reason and not clause.words.endswith(ruling.reason)
    reason = split_off_second_thought(clause.reason)[0] or ruling.reason
    return replace(ruling, reason="" if is_lead_in else reason)
