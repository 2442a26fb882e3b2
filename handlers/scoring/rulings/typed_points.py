"""Typed points for another unit, as appraisers and peers alike enter them."""

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from handlers.scoring.sheets.loading import find_meant_item
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.reply_words import Word, parse_control_word
from handlers.toolkit.turn import Turn
from models.criteria.queries import LoadedCriteria
from models.criteria.rules.item_names import list_rival_items
from models.criteria.rules.numbering import spell_as_code
from models.criteria.rules.sentence_answers.answers import read_worded_answer
from models.scoring.refusals import ItemNeeded, ItemUnclear, UnknownItem
from models.scoring.rules.appraiser_replies import (
    Choice,
    ends_by_keeping,
    is_only_keeping,
    names_points,
    parse_appraisal_command,
    restores_points,
    returns_points,
    split_off_address,
)
from models.scoring.rules.clauses import (
    Clause,
    decides_points,
    drop_agreement_with_rest,
    read_clauses,
    split_off_rejection,
)
from models.scoring.rules.typed_points import (
    JudgedItem,
    Ruling,
    amend_answer,
    infer_ruling,
    read_points,
    read_whole_clause,
)
from models.shared.grammar.confirmations import is_confirmation
from models.shared.grammar.point_words import is_retraction
from models.shared.refusals import StaleCard
from models.shared.text import require_reason

TYPED_AT_MOST = 3000
_KEY = re.compile(r"(?:^|(?<=[\n;])|(?<=[0-9,;] )) *(\w+(?:\.\w+)*) ?=")
"""An item's number or code in `3=90 vì …`."""


class Subject(NamedTuple):
    """The number of the item that a typed sentence is about, and what it says of it."""

    number: int
    text: str
    corrects_saved: bool = False
    is_worded: bool = False
    """The sentence names the item by its wording."""


def _decides_points(text: str) -> bool:
    is_kept = is_only_keeping(text) or ends_by_keeping(text) or restores_points(text)
    return is_kept or names_points(split_off_address(text).rest)


def _steers_scoring(text: str) -> bool:
    address = split_off_address(text)
    opens_item = (address.code or address.corrects_last) and not address.rest
    rest = drop_agreement_with_rest(text)
    confirms_all = rest != text and is_confirmation(rest)
    is_order = parse_appraisal_command(text) or parse_control_word(text) is Word.ACCEPT_ALL
    return bool(opens_item or confirms_all or is_order) or _decides_points(text)


ANSWER_FIELD = ForOthers(draft="why", claims=_decides_points)
"""The kind of the fields that take a ruling on one given item."""
SCORING_FIELD = ForOthers(draft="why", claims=_steers_scoring)
"""The kind of the fields that take rulings on any item of a sheet."""


def load_ruling(turn: Turn) -> Ruling:
    """Return the ruling that the screen proposes; an empty one if there is none."""
    choices = restore_choices(turn.kept.get("choices", ()))
    lacks_points = "lacks_points" in turn.kept
    return Ruling(turn.get_kept_text("typed"), turn.get_kept_text("why"), lacks_points, choices)


def restore_choices(stored: Iterable[Sequence[str]]) -> tuple[Choice, ...]:
    """Return the choices that a screen has kept."""
    return tuple(Choice(*choice) for choice in stored)


def restore_ruling(value: str, reason: str, stored: Iterable[Sequence[str]]) -> Ruling:
    """Return a ruling from its kept parts."""
    choices = restore_choices(stored)
    return Ruling(value, reason, lacks_points=bool(choices), choices=choices)


def rewind_if_retracted(turn: Turn, judged: JudgedItem) -> JudgedItem:
    """Return the item before its last change, if the text takes that back: “à nhầm, trừ 3”.

    While points are proposed, it takes back those instead.
    """
    is_retracted = is_retraction(turn.text) and not load_ruling(turn).may_change
    return judged.retract_last_change() if is_retracted else judged


def load_confirmed_ruling(turn: Turn, stamp: str) -> Ruling:
    """Return the ruling whose button was pressed. Raises StaleCard if it has changed since."""
    ruling = load_ruling(turn)
    if ruling.stamp != stamp:
        raise StaleCard
    return ruling


def list_subjects(
    turn: Turn,
    loaded: LoadedCriteria,
    shown: int | None,
    just_saved: int | None,
    judge: Callable[[int], JudgedItem],
    listed: int,
) -> list[Subject]:
    """Find the items that the text names or corrects, else the `shown` one.

    `listed` is the running number of an item of the part whose list is on screen. A list of one
    item shows that item.
    Raises ItemNeeded, UnknownItem, ItemUnclear, TextTooLong.
    """
    if listed and (row := find_meant_item(loaded, turn.text.strip(" ."), listed)):
        return [Subject(loaded.number_of[row.code], "")]
    part = (
        loaded.table.get_part(item.code) if (item := loaded.find_item_by_number(listed)) else None
    )
    if part and len(part.items) == 1:
        shown = listed
    elif len(loaded.items) == 1:  # only the sheet's total is known
        shown = 1
    lines = turn.text.splitlines() if turn.parse_pairs(TYPED_AT_MOST) else [turn.text]
    name_item = partial(_name_keyed_item, loaded, shown or listed)
    texts = (_KEY.sub(name_item, line) for line in lines if line.strip() or len(lines) <= 1)
    beside = 0 if _KEY.search(turn.text) else shown or listed  # the keys become whole codes
    return [
        subject
        for text in texts
        for subject in _read_subjects(
            replace(turn, text=text), loaded, shown, just_saved, judge, beside
        )
    ]


def _name_keyed_item(loaded: LoadedCriteria, beside: int, match: re.Match[str]) -> str:
    """Reword `3=` as a clause that begins with the item's whole code. Raises UnknownItem."""
    key = match[1]
    if item := find_meant_item(loaded, key, beside):
        return f"mục {item.code}= "
    if key[0].isdigit():
        raise UnknownItem(key)
    return match[0]


def _read_subjects(
    turn: Turn,
    loaded: LoadedCriteria,
    shown: int | None,
    just_saved: int | None,
    judge: Callable[[int], JudgedItem],
    beside: int,
) -> list[Subject]:
    address = split_off_address(turn.text)
    is_proposing = load_ruling(turn).may_change

    def has_points(clause: Clause) -> bool:
        # A result may be another item's reason, unless it has a code or a sentence of its own.
        is_sentence = re.search(rf"(?:^|[;.\n])\s*{re.escape(clause.text)}", turn.text)
        item = clause.item if clause.code or is_sentence else None
        return decides_points(clause) or bool(
            item and infer_ruling(clause, judge(loaded.number_of[item.code]))
        )

    # An item that has lost no points cannot get any back, so another is meant.
    is_returned = shown and not is_proposing and returns_points(turn.text)
    shown = None if shown and is_returned and judge(shown).is_as_declared else shown
    on_screen = loaded.find_item_by_number(shown or 0)
    clauses = read_clauses(turn.text, loaded, shown=on_screen, has_value=has_points, beside=beside)
    if len(clauses) > 1 and not (clauses[0].items or clauses[0].code or decides_points(clauses[0])):
        del clauses[0]  # a remark on the whole sheet
    first = clauses[0]
    is_rejected = is_proposing and split_off_rejection(turn.text)
    if is_rejected and first.item and not any(map(has_points, clauses)):
        is_protest = load_ruling(turn).reason and not (first.reason or names_points(address.rest))
        if is_protest or first.item != on_screen:
            return [Subject(loaded.number_of[first.item.code], "")]
    # Beside proposed points, “I.2.1 đã tính nội dung này” is the reason that was asked for.
    is_reason = is_proposing and (first.words or first.name) and not decides_points(first)
    if is_reason and load_ruling(turn).reason and first.item != on_screen:
        is_reason = not has_points(first)
    is_named = first.code or (
        first.name and not (first.item == on_screen and turn.text[0].isdigit())
    )
    is_result = shown and not (is_proposing or address.corrects_last or first.name or first.code)
    if (
        is_result
        and len(clauses) <= 1
        and not decides_points(first)
        and any(map(str.isdigit, first.value))
    ):
        clauses = [_reassign_result(loaded, first, has_points)]
    if len(clauses) > 1 or (is_named and not is_reason) or is_result:
        return [_make_subject(loaded, x, judge, corrects=address.corrects_last) for x in clauses]
    if address.corrects_last and just_saved and not is_proposing:
        return [Subject(just_saved, address.rest, corrects_saved=True)]
    if not shown:
        raise ItemNeeded if names_points(turn.text) else UnknownItem(turn.text)
    is_other = address.code and first.item != on_screen
    # “xin lỗi, loại khá mới đúng” corrects the points, and is no reason for them.
    is_corrected = address.corrects_last and first.item == on_screen
    told = infer_ruling(first, judge(shown)) if is_corrected and not first.reason else None
    own = replace(first, words="" if is_other else address.rest)
    read_whole_clause(own, partial(read_points, judged=judge(shown)))
    typed = turn.text if is_other else address.rest
    text = told.value if told else typed
    return [Subject(shown, text, address.corrects_last)]


def _reassign_result(
    loaded: LoadedCriteria, clause: Clause, has_points: Callable[[Clause], bool]
) -> Clause:
    """Take a result from the item on screen if it is told in the words of another."""
    rivals = list_rival_items(clause.value, clause.items[0], loaded.table.items)
    fitting = [item for item in rivals if has_points(replace(clause, items=(item,)))]
    named = read_clauses(clause.text, loaded, has_value=has_points)[0]
    if not fitting:
        return named if named.item and has_points(named) and not has_points(clause) else clause
    if clause.items[0].tiers and not (
        len(fitting) > 1 or read_worded_answer(clause.items[0], clause.value)
    ):
        return replace(clause, items=(*fitting,))
    unclear = replace(clause, items=(*fitting, *clause.items), name=clause.value)
    return named if named.item in fitting else unclear


def _make_subject(
    loaded: LoadedCriteria, clause: Clause, judge: Callable[[int], JudgedItem], *, corrects: bool
) -> Subject:
    if len(clause.items) > 1:
        raise ItemUnclear(clause.name or clause.code, ", ".join(x.label for x in clause.items))
    if clause.item is None:
        raise UnknownItem(clause.code or clause.text)
    number = loaded.number_of[clause.item.code]
    text = clause.words
    judged = judge(number)
    read_whole_clause(clause, lambda x: infer_ruling(x, judged) or read_points(x, judged))
    if ruling := infer_ruling(clause, judged):
        text = f"{ruling.value} vì {ruling.reason}" if ruling.reason else ruling.value
    return Subject(number, text, corrects, bool(clause.name))


def read_answer(turn: Turn, judged: JudgedItem, usual_reason: str) -> Ruling:
    """Return the answer to an explanation or an objection, as the typed text makes or corrects it.

    Raises ReasonNeeded, TextTooLong.
    """
    # A screen that asks for the reason of a refusal keeps an empty ruling; the first one, none.
    earlier = load_ruling(turn) if "why" in turn.kept else Ruling(lacks_points=True)
    ruling = amend_answer(earlier, read_own_part(turn, judged), judged, usual_reason)
    return check_reason(ruling)


def read_own_part(turn: Turn, judged: JudgedItem) -> str:
    """Return the text without “à nhầm” or the code of the only item that it can be about."""
    address = split_off_address(turn.text)
    code = spell_as_code(address.code).casefold()
    is_other_item = code and code != judged.item.code.casefold()
    return turn.text if is_other_item or not names_points(address.rest) else address.rest


def check_reason(ruling: Ruling) -> Ruling:
    """Return the ruling with its reason cleaned. Raises ReasonNeeded, TextTooLong."""
    return replace(ruling, reason=ruling.reason and require_reason(ruling.reason))
