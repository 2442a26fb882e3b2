"""Choose between intents that are worded alike, by the situation of the person who writes.

The classifier sees only the words. What waits for the writer, an open vote and her office say which
of two neighbouring things she means.
"""

from handlers.intents.definitions import UNIT, load_matcher
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import speaks_of_self
from handlers.intents.parsing import grammar
from handlers.intents.parsing.sentence import Sentence
from models.people.queries.questions_to_head import list_inquiries

_OF_SCORES = frozenset({"points", "sheet", "table", "rank", "self_score", "period", "appraise"})
_TAKING_BACK = frozenset({"undo", "remove"})


def choose_neighbour(facts: Facts, sentence: Sentence, intent: str) -> str:
    """Return the intent that this person more likely means; mostly the one that was guessed."""
    if not facts.cluster:
        return intent
    match intent:
        case "inquiries" | "objections" | "object" | "rule_change_vote" | "withdraw":
            return _choose_among_disputes(facts, sentence, intent)
        case "score" | "hand_in" if "close" in _list_concepts(sentence):
            may_close = facts.look_up("run") and facts.look_up("scoring")
            return "next_stage" if may_close and not speaks_of_self(sentence) else intent
        case "hand_in" if facts.look_up("run") and not facts.criteria:
            intent = "edit_criteria"  # the only table that she can have finished
        case "deadline" if sentence.find("giải trình") and facts.told:
            return "objection_deadline"
        case "unit" | "status" | "points" if sentence.find(f"(?:xem|mở)(?: bảng)?(?: của)? {UNIT}"):
            is_mine = any(map(facts.waiting.find_sheet, sentence.list_values(UNIT)))
            intent = "appraise" if is_mine and not grammar.is_question(sentence) else intent
        case "leaders" | "ranking" if sentence.find("lại(?: cả| toàn bộ)? bảng") and facts.unsent:
            intent = intent if _list_concepts(sentence) & {"rank", "table"} else "score"
        case "next_stage":
            return _choose_vote_or_scores(facts, sentence)
    return intent


def takes_objection_back(sentence: Sentence) -> bool:
    """Say whether a sentence takes something back that is neither a ballot nor a sheet."""
    concepts = _list_concepts(sentence)
    is_of_objection = "dispute" in concepts or sentence.find("ý kiến")
    return bool(concepts & _TAKING_BACK and is_of_objection) and "vote" not in concepts


def _list_concepts(sentence: Sentence) -> set[str]:
    matcher = load_matcher()
    return set(matcher.list_concepts(matcher.split(sentence.typed)))


def _choose_vote_or_scores(facts: Facts, sentence: Sentence) -> str:
    """Say whether “chốt” and “công bố” are about a vote or about the period's scores."""
    concepts = _list_concepts(sentence)
    if concepts & _OF_SCORES:
        return "next_stage"
    if facts.votes:
        return "run_vote"
    return "vote_results" if "vote" in concepts and facts.voted else "next_stage"


def _choose_among_disputes(facts: Facts, sentence: Sentence, intent: str) -> str:
    """Choose between a question to the head, an explanation, an objection and a ballot."""
    if takes_objection_back(sentence) and facts.waiting.list_objections_by(facts.unit):
        # During a vote, “ý kiến” is also what a unit has cast.
        return intent if facts.votes and intent == "rule_change_vote" else "objections"
    if intent == "object" and facts.look_up("appraisal"):
        if any(map(facts.waiting.find_sheet, sentence.list_values(UNIT))):
            return "explain" if sentence.find("giải trình") else "appraise"
        return "explain" if facts.told else intent
    if intent == "inquiries" and not sentence.find("hỏi đáp|câu hỏi") and facts.look_up("run"):
        return _choose_what_waits(facts)
    return "explain" if intent == "objections" and facts.waiting.explanations else intent


def _choose_what_waits(facts: Facts) -> str:
    turn = facts.turn
    inquiries = list_inquiries(turn.session, turn.me, facts.cluster, turn.today)
    if any(not inquiry.reply for inquiry in inquiries):
        return "inquiries"
    if facts.waiting.objections:
        return "objections"
    return "explain" if facts.waiting.explanations else "inquiries"
