"""Propose the answers that a message gives for items of the writer's own sheet.

An example is “giải ngân 5, I.3 93%, còn lại đạt hết” (disbursement 5, I.3 93%, the rest all met).
"""

import re
from dataclasses import replace
from decimal import Decimal
from functools import partial

from handlers.intents.commands.command import name_units
from handlers.intents.conversation_keys import Conversation
from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.fields.item_answers import PROPOSING, is_correction, is_supposed, read_figures
from handlers.intents.follow_ups import recall_exchange
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.parsing.splitting import read_message
from handlers.intents.replies import ScreenOpening
from handlers.intents.reply_view import add_reply
from handlers.intents.request import LONGEST
from handlers.intents.typed_confirmations import TypedPress
from handlers.intents.withdrawals import TAKES_BACK
from handlers.scoring.sheets.answer_confirmation import propose_answer
from handlers.scoring.sheets.answer_confirmation_view import OR, TO_EDIT, make_remark_key
from handlers.scoring.sheets.loading import get_item_code, load_sheet
from handlers.scoring.sheets.next_step import WHOLE_SHEET, PartPage, find_page, list_part_items
from handlers.scoring.sheets.proposed_answers import (
    ProposedAnswers,
    is_proposed_list,
    propose_answers,
)
from handlers.scoring.sheets.sheet_routes import is_sheet_step
from handlers.toolkit.formatting import name_with_number
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import get_route_name, pack, unpack
from handlers.toolkit.screen import Button, button, to_plain_text
from handlers.toolkit.turn import Turn
from models.criteria.rules.answers import IN_POINTS
from models.criteria.rules.item_names import (
    find_item_names,
    find_short_name,
    has_negation,
    list_rival_items,
)
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.partial_answers import is_answer
from models.criteria.rules.readings import compute_reading
from models.criteria.rules.sentence_answers.answers import is_asked as is_question
from models.criteria.rules.sentence_answers.answers import (
    is_bare_answer,
    says_unknown,
    split_off_remark,
)
from models.criteria.rules.sentence_answers.sentences import write_figure
from models.criteria.rules.spoken_answers import strip_wording
from models.criteria.rules.table import Item
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.rules.appraiser_replies import parse_points_and_reason, split_off_address
from models.scoring.rules.clauses import (
    GROUNDS,
    Clause,
    list_unused,
    read_clauses,
    read_grounds,
    split_off_rejection,
)
from models.scoring.rules.item_mentions import drop_evidence_counts
from models.scoring.rules.sheet_shortcuts import SheetOrder, drop_rest_clause, read_sheet_order
from models.shared.grammar.amounts import split_off_difference
from models.shared.grammar.leftovers import refuse_leftovers
from models.shared.grammar.reasons import BECAUSE
from models.shared.grammar.vocabulary import ENDING
from models.shared.text import fold_text, is_syllable

_PROPOSALS = (PROPOSING, "sheet.again")
_OTHER_SHEET_SCREENS = ("sheet.check:", "sheet.short:", "evidence.show:")
_JOINT = re.compile(r"[,;] | v[àa] |\n|(?<=%) (?=[^\W\d]+ [0-9])")
_MET = re.compile(r"(?:thi |da )?(?:co|dat|day du)")
_YES = re.compile(r"\bc[óo] (?!quan\b)", re.IGNORECASE)
_ENDS_LIKE_QUESTION = re.compile(r"(?:\b(?:em|anh|chi|chau) a|[0-9] sao)$")
"""Endings that only look like the question words “à” and “sao”.

These are the polite “em ạ” without its diacritic, and “3 sao” (3 stars).
"""
_DENIED_FIGURE = re.compile(r"\b(?:khong|ko) phai (?:la )?([0-9]+(?:,[0-9]+)?%?)")
_PLAIN_POINTS = re.compile(r"(?:duoc |dat |cham )?[0-9]+(?:,[0-9]{1,2})?(?: diem)?")
_OF_ANSWERS = frozenset({"item", "correct", "what_if", "score", "rule_item"})
"""The intents that the classifier may give to a text which really answers an item."""
_YES_OR_NO_LEVELS = 2


def propose_named_items(turn: Turn, place: TypingPlace) -> Reply | TypedPress | None:
    """Serve a text that states results for items of the writer's own sheet.

    Return None if it only answers the open field, or is a question or a request.
    """
    amendment = split_off_rejection(turn.text) if place.route.startswith(_PROPOSALS) else ""
    message = amendment or turn.text
    text = drop_rest_clause(message)
    sentence = Sentence.read(message[:LONGEST])
    has_rest = text != message
    is_for_field = "=" in text and not (has_rest or split_off_difference(text)[0])
    if is_for_field or not _may_state_results(place, sentence):
        return None
    if _is_lone_answer(place, turn.text) or (sheet := _find_open_sheet(turn, place)) is None:
        return None
    pending = _load_pending(turn, place, is_rejected=bool(amendment or sentence.find(TAKES_BACK)))
    if not amendment and (order := read_sheet_order(turn.text)):
        adds_rest = order is SheetOrder.ALL_MET and pending.figures
        return _propose(turn, place, sheet, pending, [], has_rest=True) if adds_rest else None
    is_list = bool(pending.figures) and not place.asks
    number = _find_disputed(pending, text) if is_list else place.is_at_item and place.exchange.item
    first, *others = clauses = _cut_message(place, sheet, text, number, is_list=is_list)
    is_shown = sheet.loaded.find_item_by_number(number) in first.items
    is_named = first.code or (first.name and (is_list or not is_shown))
    rejects_shown = amendment and not split_off_address(amendment).corrects_last
    amends = is_correction(sentence) if is_list else rejects_shown
    if first.item and sheet.items[first.item.code].answer and not is_correction(sentence):
        amends = bool(amends or split_off_difference(first.value)[0])  # the field knows no base
    if not (has_rest or others or (first.items and (is_named or amends))):
        follow = _ask_which_item if place.is_at_item else _follow_question
        return follow(turn, place, sheet, first)
    is_asked = _is_asked(sentence) and not _is_plain_denial(clauses[-1])
    if is_asked or (not (has_rest or amendment) and _is_request(turn, place, sheet, clauses)):
        return None
    return _propose(turn, place, sheet, pending, clauses, has_rest=has_rest)


def _find_disputed(pending: ProposedAnswers, text: str) -> int:
    """Return the number of the proposed item whose figure a text denies, or else of the last.

    For example, “2 chứ không phải 1” (2, not 1) means the item for which 1 was proposed.
    """
    denied = _DENIED_FIGURE.findall(fold_text(text))
    rows = [number for number, figures in pending.figures.items() if figures in denied]
    return rows[0] if len(rows) == 1 else [*pending.figures][-1]


def _is_lone_answer(place: TypingPlace, text: str) -> bool:
    """Say whether an open item has got just one figure or word, which names no other item."""
    value = strip_wording(text[:LONGEST]).removesuffix(" diem")
    is_lone = is_syllable(fold_text(text)) or (text[:1].isdigit() and " " not in value)
    return place.is_at_item and is_lone


def _is_asked(sentence: Sentence) -> bool:
    """Say whether a sentence is a question, and does not merely end like one.

    “Không có vụ nào” (there was no case) is a statement.
    """
    is_alike = _ENDS_LIKE_QUESTION.search(sentence.typed)
    statement = sentence.drop("(?:à|sao)$") if is_alike else sentence
    statement = statement.drop("^không có ai")
    return sentence_types.expects_answer(statement) or sentence_types.asks_how(sentence)


def _may_state_results(place: TypingPlace, sentence: Sentence) -> bool:
    """Say whether a sentence may state this year's results, judging by its words alone.

    A question, a supposition or a remark on last year does not. This saves loading the sheet.
    """
    is_past = sentence.find("^năm (?:ngoái|trước)|^last year") and not sentence.find(
        "năm nay|this year"
    )
    may_deny = is_sheet_step(place.route) and sentence.find("(?:không|chưa)$")
    return not (is_past or is_supposed(sentence) or (_is_asked(sentence) and not may_deny))


def _is_plain_denial(clause: Clause) -> bool:
    """Say whether a clause is only an item and one word, as “mục I.3 không” (item I.3: no) is.

    A final “không” usually makes a question, but here it is the answer.
    """
    name = re.escape(clause.code or clause.name)
    return bool(re.fullmatch(rf"(?i)(?:m[ụu]c )?{name}:?(?: th[ìi]| l[àa])? \w+", clause.text))


def _cut_message(
    place: TypingPlace, sheet: SheetDetails, text: str, shown: int, *, is_list: bool
) -> list[Clause]:
    """Split a text into clauses, one for each item that it speaks of.

    Words that name no item are about the item with the number `shown`. With `is_list`, that item is
    only a row of a proposed list, and is not considered if the text begins with an item of its own.
    """
    page = _find_shown_page(place, sheet, shown)
    may_be_remark = place.is_at_item or BECAUSE.search(text)

    def has_value(clause: Clause) -> bool:
        # A denial that cannot be read must not pass to the item before it.
        own = replace(clause, words=_JOINT.split(clause.words)[0])
        is_read = _has_figures(sheet, clause) or _has_figures(sheet, own)
        return is_read or (not may_be_remark and has_negation(clause.words))

    read = partial(
        read_clauses,
        re.sub(r"(?<![\w.])([0-9]+) ?=", r"mục \1= ", text),
        sheet.loaded,
        nearby=[x.item.code for x in list_part_items(sheet, page.part_index)] if page else (),
        has_value=has_value,
        beside=place.exchange.beside,
    )
    clauses = read() if is_list else []
    is_named = clauses and clauses[0].items
    return clauses if is_named else read(shown=sheet.loaded.find_item_by_number(shown))


def _list_other_items(sheet: SheetDetails, clause: Clause) -> list[str]:
    """Return the parts of a clause that begin with the name of another item.

    An example is “giáo dục tốt” (education: good) within a clause on disbursement.
    """
    items = sheet.loaded.table.items
    parts = [clause.lead, *_JOINT.split(clause.value)[1:]]
    return [
        part
        for part in parts
        for name in (*find_item_names(part, items), find_short_name(part, 0, items, clause.items))
        if name and not name.start and " " in part[: name.stop] and clause.item not in name.items
    ]


def _ask_which_item(
    turn: Turn, place: TypingPlace, sheet: SheetDetails, clause: Clause
) -> Reply | None:
    """Ask which item is meant if a figure comes with words that fit another than the open one."""
    if clause.item is None or clause.name or not any(map(str.isdigit, clause.value)):
        return None
    rivals = list_rival_items(clause.value, clause.item, sheet.loaded.table.items)
    fitting = [item for item in rivals if _read_clause(sheet, clause, item)]
    if not fitting or is_question(clause.text) or _is_request(turn, place, sheet, [clause]):
        return None
    links = [_link_clause(turn, sheet, clause, item) for item in (*fitting, clause.item)]
    return add_reply(place.redraw(), turn.t("Which item is that for?"), links)


def _follow_question(
    turn: Turn, place: TypingPlace, sheet: SheetDetails, clause: Clause
) -> Reply | None:
    """Propose an answer for the item that the writer has just asked a question about.

    She may give a figure, “thế thì có 3 cái” (then there are 3), or take the one that the reply has
    offered, “ghi đi” (enter it).
    """
    answered = Conversation.load(turn.kept).side_question or ""
    item = sheet.loaded.find_item_by_number(recall_exchange(answered).item)
    if item is None or " " not in clause.text or is_question(clause.text):
        return None
    if not any(map(str.isdigit, clause.text)):
        offer = next((link for link in place.buttons if link.to.startswith(PROPOSING)), None)
        is_wanted = Sentence.read(clause.text).find("ghi|lưu") and not has_negation(clause.text)
        return ScreenOpening(offer, is_explicit=True) if offer and is_wanted else None
    about = replace(clause, items=(item,))
    if not _has_figures(sheet, about) or _is_request(turn, place, sheet, [about]):
        return None
    return ScreenOpening(_link_clause(turn, sheet, about, item), is_explicit=True)


def _find_open_sheet(turn: Turn, place: TypingPlace) -> SheetDetails | None:
    """Return the own sheet, if it takes answers and the screen waits for nothing else."""
    if place.is_at_sheet or place.route.startswith("sheet.again"):
        sheet_id = int(unpack(place.asks or place.route)[1][0])
    elif place.route.startswith(_OTHER_SHEET_SCREENS) and not _may_cite_document(turn, place):
        sheet_id = int(unpack(place.route)[1][0])
    else:
        conversation = Conversation.load(turn.kept)
        has_command = conversation.command or conversation.done_command
        is_busy = place.asks or place.holds_input or has_command
        facts = Facts(turn)
        if is_busy or place.is_ballot or place.exchange.appraised_sheet or not facts.unsent:
            return None
        if {*mark_slots(facts, turn.text[:LONGEST]).list_values(UNIT)} - {facts.unit}:
            return None
        sheet_id = facts.sheet or 0
    sheet = load_sheet(turn, sheet_id)
    return sheet if sheet.status.editable else None


def _may_cite_document(turn: Turn, place: TypingPlace) -> bool:
    """Say whether a text may be the link or the document's number that evidence takes."""
    return place.asks.startswith("evidence.") and "/" in turn.text


def _load_pending(turn: Turn, place: TypingPlace, *, is_rejected: bool) -> ProposedAnswers:
    """Return the proposed answers on screen, to which the new text's answers are added."""
    name, args = unpack(place.route) if place.route else ("", ())
    if is_proposed_list(place.route):
        return ProposedAnswers.load(turn)
    if name == PROPOSING and OR not in args[2] and args[3:4] != ("1",) and not is_rejected:
        return ProposedAnswers({int(args[1]): args[2]})
    return ProposedAnswers({})


def _find_shown_page(place: TypingPlace, sheet: SheetDetails, number: int) -> PartPage | None:
    if get_route_name(place.route) == "sheet.part":
        return PartPage(*map(int, unpack(place.route)[1][1:3]))
    item = sheet.loaded.find_item_by_number(number)
    return find_page(sheet, item.code) if item else None


def _read_clause(sheet: SheetDetails, clause: Clause, item: Item) -> str:
    """Return the answer that a clause gives an item; empty if there is none.

    A number of photos is no answer: “mai gửi 3 ảnh” (I will send 3 photos tomorrow).
    """
    figures = _read_all_words(sheet, clause, item)
    words = drop_evidence_counts(clause.words, item)
    if words == clause.words:
        return figures

    rest = replace(clause, words=words, text=drop_evidence_counts(clause.text, item))
    return figures if _read_all_words(sheet, rest, item) == figures else ""


def _read_all_words(sheet: SheetDetails, clause: Clause, item: Item) -> str:
    """Return the answer that a clause's words give an item; empty if there is none.

    The words that name the item are tried too, since they may say which violation is counted.
    """
    if says_unknown(clause.words) or not (clause.words or _may_answer_in_name(clause, item)):
        return ""
    if (
        item.is_given
        and (clause.name or clause.code)
        and _MET.fullmatch(strip_wording(clause.value))
        and Sentence.read(clause.value).find("có|đạt|đầy đủ")  # with its diacritics: “cơ” is no yes
    ):
        return write_figure(item.max)
    texts = [clause.value, clause.words]
    if item.is_given:
        texts.append(parse_points_and_reason(clause.value).value)
    if clause.counts_name and not item.is_given:
        texts.insert(0, clause.text)
    elif clause.name and (len(item.counted) > 1 or not is_bare_answer(item, clause.value)):
        texts.insert(0 if item.counted else 2, clause.text)
    readings = (read_figures(sheet.items[item.code], text) for text in texts if text)
    return next(filter(None, readings), "")


def _may_answer_in_name(clause: Clause, item: Item) -> bool:
    """Say whether the words that name an item may also hold its answer, a level or a yes.

    An example is “có tổ chức hội thi” (we did hold the contest).
    """
    lead = clause.text.partition(clause.name)[0][-len("có ") :] if clause.name else ""
    has_yes = _YES.search(lead + clause.name) and not _YES.search(item.name_vi.partition(" (")[0])
    is_yes_or_no = item.tiers or item.kind is RuleKind.BINARY
    return bool(clause.name and (len(item.tiers) > _YES_OR_NO_LEVELS or (is_yes_or_no and has_yes)))


def _has_figures(sheet: SheetDetails, clause: Clause) -> bool:
    return any(_read_clause(sheet, clause, item) for item in clause.items)


def _is_request(turn: Turn, place: TypingPlace, sheet: SheetDetails, clauses: list[Clause]) -> bool:
    """Say whether a message is a request that mentions items, and gives them no answers.

    An example is “gửi minh chứng cho mục I.3” (send evidence for item I.3).
    """
    valued = [clause for clause in clauses if _has_figures(sheet, clause)]
    if len(valued) > 1 or any(
        is_bare_answer(x.items[0], x.value) for x in valued if place.is_at_sheet
    ):
        return False
    first = clauses[0]
    # A bare difference, such as “bớt 1 điểm” (take off 1 point), is an answer.
    if valued and first.value and not split_off_difference(first.value)[1]:
        return False
    if not valued and (not place.is_at_sheet or (first.code and first.item)):
        return True
    request = read_message(turn, turn.text, place.exchange)[0]
    if request.is_understood and not _OF_ANSWERS.isdisjoint(request.intents):
        return not valued and request.is_answered and bool(clauses[0].words)
    if not valued and place.is_at_item:
        return request.is_settled or bool(
            len(first.words.split()) > 1 and not any(map(str.isdigit, first.words))
        )
    return request.is_understood or request.is_refusal


def _link_clause(turn: Turn, sheet: SheetDetails, clause: Clause, item: Item) -> Button:
    """Return the button that proposes a clause's figures for an item, or else opens the item."""
    args = sheet.status.sheet_id, sheet.items[item.code].number
    label = to_plain_text(name_with_number(item, turn.t.pick(item.name_vi, item.name_en)))
    if figures := _read_clause(sheet, clause, item):
        return button(label, PROPOSING, *args, figures)
    return button(label, "sheet.item", *args, *TO_EDIT)


def _propose(
    turn: Turn,
    place: TypingPlace,
    sheet: SheetDetails,
    pending: ProposedAnswers,
    clauses: list[Clause],
    *,
    has_rest: bool,
) -> Reply | TypedPress:
    """Read the answers of all clauses back for confirmation, together with the pending ones.

    A lone clause that names an item without an answer opens that item. In Zalo, plain points for a
    blank item of the list on screen are saved at once. Raises WordsLeftOver if a clause cannot be
    used.
    """
    figures = dict(pending.figures)
    rest = pending.rest
    unread = list[Clause]()
    # A second question asks for a target or a count, which must not pass for the result.
    is_asked = get_route_name(place.route) in ("sheet.item", "sheet.again", PROPOSING)
    for clause in clauses:
        is_meant = is_asked or clause.code or clause.name
        if clause.item and is_meant and (answer := _read_answer(sheet, clause, clause.item)):
            figures[sheet.items[clause.item.code].number] = answer
        else:
            unread.append(clause)
    if (
        unread
        and unread == clauses[:1] == clauses
        and unread[0].items
        and not (figures or has_rest)
    ):
        links = [_link_clause(turn, sheet, unread[0], item) for item in unread[0].items]
        if len(links) > 1:
            return add_reply(place.redraw(), turn.t("Did you mean one of these?"), links)
        return ScreenOpening(links[0], is_explicit=True)
    refuse_leftovers((), (*(clause.text for clause in unread), _name_other_units(turn)))
    if has_rest and figures:
        rest = _find_rest(turn, place, sheet, [*figures])
    if len(figures) == 1 and rest is None:
        sheet_id = sheet.status.sheet_id
        number, answer = figures.popitem()
        if turn.by_zalo and len(clauses) == 1 and _is_plain_score(place, sheet, clauses[0]):
            version = sheet.items[get_item_code(sheet, number)].version
            listed = place.exchange.beside
            return TypedPress(pack("sheet.set", sheet_id, number, answer, version, 0, 0, listed))
        if len(clauses) == 1 and (remark := _read_remark(clauses[0], turn.text)):
            with_remark = replace(turn, kept={make_remark_key(number): remark})
            return propose_answer(with_remark, sheet_id, number, answer)
        return ScreenOpening(button("", PROPOSING, sheet_id, number, answer), is_explicit=True)
    return propose_answers(sheet, ProposedAnswers(figures, rest), turn.t) or place.redraw()


def _read_remark(clause: Clause, text: str) -> str:
    """Return what a text of one clause says beside its answer, which can be the item's note."""
    remark = split_off_remark(clause.item, clause.value) if clause.item else ""
    return remark or read_grounds(text)


def _is_plain_score(place: TypingPlace, sheet: SheetDetails, clause: Clause) -> bool:
    """Say whether a clause says no more than `7=5` would, of a blank item in the list on screen."""
    item = clause.item
    if item is None or not item.is_given or sheet.items[item.code].answer or clause.lead:
        return False
    is_listed = _find_shown_page(place, sheet, 0) == find_page(sheet, item.code)
    is_named = bool(clause.code) or fold_text(clause.name) == fold_text(item.name_vi)
    return is_listed and is_named and bool(_PLAIN_POINTS.fullmatch(fold_text(clause.words)))


def _name_other_units(turn: Turn) -> str:
    """Return the names of other units that a statement may be about.

    A unit in the middle of the sentence does not count: it only plays a part in what is told.
    """
    facts = Facts(turn)
    statement = mark_slots(facts, GROUNDS.split(turn.text[:LONGEST])[0])
    named = statement.drop(rf"(?<=. ){UNIT}(?= (?!{ENDING})\w)").list_values(UNIT)
    return name_units(facts, tuple({*named} - {facts.unit}))


def _read_answer(sheet: SheetDetails, clause: Clause, item: Item) -> str:
    """Return a clause's whole answer, if it has one. Raises WordsLeftOver if it says more."""
    target = sheet.items[item.code].target
    readings = _read_clause(sheet, clause, item).split(OR)
    # A list can ask “points or results?”, but not which of several figures is meant.
    is_open = len(readings) > 1 and not readings[-1].endswith(IN_POINTS)
    if is_open or not all(x and is_answer(item, x, target) for x in readings):
        return ""

    def score(variant: Clause) -> tuple[object, ...]:
        working = compute_reading(item, _read_clause(sheet, variant, item).split(OR)[0], target)
        return (write_figure(working.points or Decimal(0)), working.rate) if working else ()

    refuse_leftovers(list_unused(clause, score), _list_other_items(sheet, clause))
    return OR.join(readings)


def _find_rest(turn: Turn, place: TypingPlace, sheet: SheetDetails, numbers: list[int]) -> PartPage:
    """Return the items that “the rest” means: one page of the sheet, or the whole sheet.

    It is the page if all the answered items are on it, and it is on screen or the text says “phần”
    (part).
    """
    first, *others = {find_page(sheet, get_item_code(sheet, number)) for number in numbers}
    is_shown = place.is_at_sheet and _find_shown_page(place, sheet, place.exchange.beside) == first
    if not others and (is_shown or Sentence.read(turn.text).find("phần")):
        return first
    return WHOLE_SHEET
