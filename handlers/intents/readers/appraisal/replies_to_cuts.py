"""Serve what a unit says to its appraisal: it accepts the cuts, or contests one."""

from collections.abc import Mapping

from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import OWN_UNIT
from handlers.intents.parsing import sentence_types
from handlers.intents.replies import ScreenOpening, pass_on_dictated
from handlers.intents.request import extract_meaningful_words
from handlers.intents.rulebook.subjects import find_item_subject, list_subjects
from handlers.intents.typed_confirmations import point_to_button
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.screen import button
from models.criteria.queries import LoadedCriteria
from models.criteria.rules.item_names import MENTIONED, find_item_names
from models.scoring.queries.appraisal import load_own_appraisal
from models.scoring.queries.sheets.sheet import ItemState
from models.scoring.rules.clauses import Clause, read_clauses
from models.shared.grammar.vocabulary import APPROVING

_AGREES = f"(?:{APPROVING}|chấp nhận)"
_ACCEPTS = (
    rf"(?:^|(?:tôi|mình|em|chị|anh|thì(?: (?!không|chưa)\S+)?|vị|vậy|thôi|còn lại|kia|,) )"
    rf"(?:(?:xin|cũng|đều|hoàn toàn) )*{_AGREES}"
    r"|không(?: có)? (?:ý kiến|giải trình)|thì thôi(?=$| ,)"
)
_CONTESTS = rf"(?:không|chưa) {_AGREES}|(?<!không )giải trình|đề nghị|xem xét|mong|nhưng|riêng"
_FIGURE = r"[0-9]\S*(?! mục| điểm)"
"""A figure in a text that seems to accept. It may be evidence against another item's cut."""
_FEW_WORDS = 2
"""Up to so many words beside an item's name, such as “giúp tôi” (for me), are no explanation."""


def serve_reply_to_cuts(facts: Facts, place: TypingPlace, sentence: Sentence) -> Reply | None:
    """Reply to a unit that accepts its appraisal, or draft its explanation of a changed item.

    Return None if the text does neither.
    """
    turn = facts.turn
    last = place.exchange
    is_at_result = place.route.startswith("explaining.") or last.question == "rule-changed"
    is_of_others = last.appraised_sheet or last.dispute or last.units
    is_of_others = is_of_others or any(map(facts.waiting.find_sheet, sentence.list_values(UNIT)))
    is_asked = sentence_types.expects_answer(sentence) or sentence.find("được không$")
    if is_of_others or is_asked or not (facts.sheet and facts.told):
        return None
    is_of_result = is_at_result or sentence.find(f"{ITEM}|mục|kết quả|điểm|giải trình")
    is_of_points = is_of_result or list_subjects(facts, sentence, MENTIONED, items_only=True)
    is_own = is_at_result or sentence.find(OWN_UNIT) or not facts.appraises
    if is_of_points and is_own and (accepted := accept_cuts(facts, place, sentence)):
        return accepted
    appraisal = load_own_appraisal(turn.session, turn.me, facts.sheet, turn.now)
    changed = {item.code: item.state for item in appraisal.differing}
    clause = _find_contested(turn.text, appraisal.sheet.loaded, changed)
    shown = facts.get_item(last.item) if sentence.find("^mục (?:này|đó)") else None
    if shown and shown.code in changed:
        clause = Clause((shown,), turn.text, turn.text)
    if clause is None or clause.item is None:
        return None
    if not (is_at_result or sentence.find(_CONTESTS) or (is_own and _states_fact(sentence))):
        return None
    link = button("", "explaining.item", facts.sheet, changed[clause.item.code].number)
    text = clause.words if clause.code and clause.text == turn.text else turn.text
    draft = len(clause.words.split()) > _FEW_WORDS and pass_on_dictated(turn, link, text)
    return draft or ScreenOpening(link, is_explicit=True)


def _find_contested(
    text: str, loaded: LoadedCriteria, changed: Mapping[str, ItemState]
) -> Clause | None:
    """Return the first clause about a changed item that does not accept the change."""
    clauses = read_clauses(text, loaded, nearby=changed)
    if not any(clause.items for clause in clauses):
        # Few items were changed, so a name counts wherever it stands.
        names = find_item_names(text, [*loaded.items.values()])
        named = {x.code: x for name in names for x in name.items if x.code in changed}
        return Clause((*named.values(),), text, text)
    for clause in clauses:
        words = Sentence.read(clause.words)
        is_accepted = len(clauses) > 1 and words.find(_ACCEPTS) and not words.find(_FIGURE)
        if clause.item and clause.item.code in changed and not is_accepted:
            return clause
    return None


def _states_fact(sentence: Sentence) -> bool:
    """Say whether a sentence has a figure or speaks of the writer's unit, and is no request."""
    words = extract_meaningful_words(sentence.typed)
    is_request = sentence_types.is_imperative(words) or sentence_types.is_question_or_command(
        "", words
    )
    return bool(sentence.find(rf"[0-9]\S*|{OWN_UNIT}")) and not is_request


def accept_cuts(facts: Facts, place: TypingPlace, sentence: Sentence) -> Reply | None:
    """Reply to a unit that accepts cuts, which needs no explanation; None for any other text."""
    has_figure = sentence.drop("đúng là [^,;]*").find(_FIGURE)
    is_accepted = sentence.find(_ACCEPTS) and not (has_figure or sentence.find(_CONTESTS))
    # While a vote is open, “tôi đồng ý” (I agree) may be somebody's choice.
    is_choice = facts.votes and not place.route.startswith("explaining.")
    if not (is_accepted and facts.told) or is_choice or sentence_types.expects_answer(sentence):
        return None
    agreeing = [action for action in place.actions if action.to.startswith("explaining.accept")]
    if agreeing and not (sentence.find(ITEM) or find_item_subject(facts, sentence)):
        return point_to_button(facts.turn, place, agreeing[0])
    notice = facts.turn.t("All right. An item that the unit accepts needs no explanation.")
    if place.holds_input:
        return place.redraw().with_notice(notice)
    return ScreenOpening(button("", "explaining.show", facts.sheet), notice, is_explicit=True)
