"""Read a sentence that changes a unit's points: “Y tế mục I.3 còn 9 vì giải ngân chậm”."""

import re
from collections.abc import Sequence
from contextlib import suppress
from decimal import Decimal

from handlers.intents.definitions import UNIT
from handlers.intents.parsing.names import STRANGER, mark_units
from handlers.intents.parsing.sentence import Sentence
from models.criteria.rules.items import compute_item_points
from models.criteria.rules.readings import parse_points_or_result
from models.criteria.rules.sentence_answers.answers import USUAL_WORDS
from models.people.queries.members import MemberUnit
from models.scoring.rules.appraiser_replies import BECAUSE, names_points, split_off_second_thought
from models.scoring.rules.clauses import Clause, ItemIndex, read_clauses
from models.scoring.rules.typed_points import JudgedItem, Ruling, amend_points, infer_ruling
from models.shared.refusals import Refusal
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
_OWN_CUT = re.compile(r"^\D*?\bt[ựu] (?:r[úu]t|tr[ừu]) ([0-9][0-9,.]*)(?: ?đ(?:iểm)?\b)?")
_LEAD_IN = USUAL_WORDS | frozenset(
    re.findall(
        r"\w+",
        """
        sua chinh tru nang ha giam tang bot con len xuong bo nghi hoi thong nhat tra lai them giup
        theo kinh cac phan dieu doi nen muon can hay vui long rieng nham ta noi kien y xem xet nua
        """,
    )
)
"""Words before an item that name no unit."""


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
    change = BECAUSE.split(text, maxsplit=1)[0]
    plain = _OWN_CUT.sub(r"trừ \1 điểm", _HALF_POINT.sub("0,5 ", change))
    return read_clauses(_PROPOSER.sub("", plain + text[len(change) :]), table)


def may_name_unit(text: str, clause: Clause, units: Sequence[MemberUnit]) -> bool:
    """Tell whether a sentence in which no unit was recognised seems to name one all the same."""
    change = BECAUSE.split(text, maxsplit=1)[0]
    item_words = {word for item in clause.items for word in fold_text(item.name_vi).split()}
    name = clause.code or clause.name
    item_start = max(change.lower().find(name.lower()), 0)
    sentence = mark_units(Sentence.read(change), units)
    owner = sentence.find(r"(?:của|bên|trường|xã|phường) (?P<name>\S+)")
    after_owner = sentence.extract(owner, "name").tokens if owner else ()
    for token in sentence.tokens:
        word, typed = fold_text(token.word), sentence.text[token.start : token.end]
        if token.word == STRANGER:
            return True
        if typed in name.replace(".", " ").split() or not typed.isalpha() or word in item_words:
            continue
        if token.start and typed.istitle() and typed[1:]:
            return True
        is_initials = not is_syllable(word) and word.strip("divx")  # neither “đ” nor a part
        if word not in _LEAD_IN and (
            token.start < item_start or token in after_owner or is_initials
        ):
            return True
    return False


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
    reason = split_off_second_thought(clause.reason)[0] or ruling.reason
    ruling = Ruling(ruling.value, "" if is_lead_in else reason)
    is_figure = judged.is_computed or ruling.points is not None
    if is_figure and names_points(clause.words):
        return ruling
    with suppress(Refusal):
        answer = parse_points_or_result(judged.item, ruling.value, target)
        points = compute_item_points(judged.item, answer, assigned_target=target).points
        if points is not None and not (judged.is_computed or answer.not_assigned):
            return Ruling(_format_value(points), ruling.reason)
    inferred = infer_ruling(clause, judged)
    return Ruling(inferred.value if inferred else "", clause.reason)
