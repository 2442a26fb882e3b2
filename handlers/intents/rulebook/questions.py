"""Turn a question about the rules into the route that answers it."""

from enum import StrEnum

from handlers.intents.facts import Facts
from handlers.intents.fields.item_answers import remove_item_codes
from handlers.intents.follow_ups import LastQuestion, continues_last
from handlers.intents.parsing.periods import PERIOD
from handlers.intents.rulebook.subjects import (
    find_by_code,
    list_headings,
    list_subjects,
    rank_texts,
)
from handlers.toolkit.formatting import name_with_number
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, to_plain_text
from models.consultation.queries import load_published_articles
from models.consultation.rules.consultation import ConsultedKind
from models.criteria.rules.item_names import HINTED, MENTIONED, choose_among, find_item_names
from models.criteria.rules.sentence_answers.answers import read_worded_answer
from models.pledges.queries.agreement import load_current_contents
from models.scoring.rules.clauses import read_clauses
from models.shared.grammar.number_words import find_numbers, split_sentence
from models.shared.refusals import Refusal


class RuleTopic(StrEnum):
    """What is asked about."""

    SCORING = "item"
    EVIDENCE = "evidence"
    SUPPOSED = "if"
    CHANGED = "changed"
    GRADES = "grades"
    HONOURS = "honours"
    VOTERS = "voters"
    SECRECY = "secrecy"
    REGULATION = "regulation"
    AGREEMENT = "agreement"
    REVOTE = "revote"
    SAVING = "saving"
    VISIBILITY = "visibility"


_OF_SUBJECT = {
    "rule_item": RuleTopic.SCORING,
    "what_if": RuleTopic.SUPPOSED,
    "rule_evidence": RuleTopic.EVIDENCE,
    "why_changed": RuleTopic.CHANGED,
}
_OF_ARTICLE = {"rule_regulation": RuleTopic.REGULATION, "rule_agreement": RuleTopic.AGREEMENT}
_FIGURES_AT_MOST = 24
_LABEL_LIMIT = 60
NO_ARTICLE = -1
_REGULATION_YEARS = 5
"""A regulation holds until the next one, which is looked for so many years back."""
_LEAST_TOTAL = 10
"""A smaller number, as in “một phần bị thấp”, is not a unit's total."""


def link_rules(
    facts: Facts, sentence: Sentence, last: LastQuestion, intent: str
) -> tuple[Button, ...]:
    """Return the button to the rule asked about, or to each that may be meant; else none."""
    if intent in _OF_ARTICLE and facts.cluster:
        return _link_articles(facts, sentence, _OF_ARTICLE[intent])
    is_heading = intent == "item" and find_by_code(facts, sentence) < 0
    topic = RuleTopic.SCORING if is_heading else _OF_SUBJECT.get(intent)
    if not (topic or intent == "rule_grades") or not facts.criteria:
        return ()
    if topic is None:
        total = _find_total(sentence.drop(PERIOD).line)
        route = pack("ask.rule", RuleTopic.GRADES, 0, total)
        return (Button(facts.turn.t("The grades").unescape(), route),)
    subjects = _list_subjects(facts, sentence, last, topic)
    if topic is RuleTopic.CHANGED:
        # The general answer lists every changed item, so a mere likeness of words narrows nothing.
        is_named = sentence.find(rf"{ITEM}|(?:mục|tiêu chí|phần|cái|chỗ|câu)(?! nào| gì)")
        subject = subjects[0] if len(subjects) == 1 and is_named else 0
        route = _pack_rule(facts, topic, max(subject or _find_by_name(facts, sentence), 0))
        return (Button(facts.turn.t("Why points were changed").unescape(), route),)
    if not subjects and topic is not RuleTopic.EVIDENCE:
        return (
            Button(
                facts.turn.t("How an item is scored").unescape(),
                pack("ask.rule", RuleTopic.SCORING),
            ),
        )
    return tuple(_link_subject(facts, sentence, topic, subject) for subject in subjects)


def complete_item_code(text: str, route: str) -> str:
    """Return “mục 2.4” for a bare “2.4” if the screen asks which item is meant; else the text."""
    asking = tuple(pack("ask.rule", topic, 0) for topic in (RuleTopic.SCORING, RuleTopic.SUPPOSED))
    is_bare_code = text.replace(".", "").isdecimal()
    return f"mục {text}" if is_bare_code and route.startswith(asking) else text


def _pack_rule(facts: Facts, topic: RuleTopic, subject: int, figures: str = "") -> str:
    """Return the route of an answer, which is about another unit if the asker appraises that."""
    period = facts.named_period if topic is RuleTopic.CHANGED else ""
    unit = facts.named_unit if facts.appraised_sheet else ""
    return pack("ask.rule", topic, subject, figures, period, unit).rstrip(":")


def _find_by_name(facts: Facts, sentence: Sentence) -> int:
    """Return the one item whose name a question holds, beside its words for a cut; else 0."""
    words = sentence.drop(f"{UNIT}|điểm|bị|trừ|thẩm định|kết quả|đơn vị|tự chấm|lý do|mục").line
    names = (
        find_item_names(words.lower(), [*facts.criteria.items.values()]) if facts.criteria else []
    )
    items = {item.code for name in names for item in name.items}
    return facts.find_item(items.pop()) if len(items) == 1 else 0


def _list_subjects(
    facts: Facts, sentence: Sentence, last: LastQuestion, topic: RuleTopic
) -> list[int]:
    """Return the subject by its code, by its words, or from the last exchange."""
    if (coded := find_by_code(facts, sentence)) or sentence.find(ITEM):
        return [coded] if coded else []
    if last.item and sentence.find("(?:mục|tiêu chí|cái) (?:kế|tiếp|sau|liền)(?! đó)"):
        return [last.item + 1] if facts.get_item(last.item + 1) else []
    if last.item and sentence.find("(?:mục|tiêu chí|cái|chỗ|câu) (?:này|đó|đấy|ấy)"):
        return [last.item]
    needs_one = topic in (RuleTopic.SCORING, RuleTopic.SUPPOSED) and (
        not last.item or continues_last(sentence, last)
    )
    least = HINTED if needs_one else MENTIONED
    subjects = list_subjects(facts, sentence, least, items_only=topic is not RuleTopic.SCORING)
    if last.item in subjects:
        return [last.item]
    if sentence.find("mục nào|những mục|các mục"):
        return subjects
    return subjects or _list_extra_part(facts, sentence) or _list_topic(facts, sentence, last.item)


def _list_topic(facts: Facts, sentence: Sentence, shown: int) -> list[int]:
    """Return the item on screen, unless a question begins with the name of another."""
    if not (shown and facts.criteria):
        return []
    clause = read_clauses(sentence.typed, facts.criteria, shown=facts.get_item(shown))[0]
    return [facts.find_item(item.code) for item in clause.items] or [shown]


def _list_extra_part(facts: Facts, sentence: Sentence) -> list[int]:
    table = facts.criteria.table if facts.criteria else None
    parts = {
        "điểm (?:thưởng|cộng)": table and table.bonus,
        "điểm (?:trừ|phạt)": table and table.deductions,
    }
    named = [part for words, part in parts.items() if part and sentence.find(words)]
    return [-1 - list_headings(facts).index(part) for part in named[:1]]


def _link_subject(facts: Facts, sentence: Sentence, topic: RuleTopic, subject: int) -> Button:
    """Link to a subject's rule; a supposed result that cannot be read gets the rule itself."""
    t = facts.turn.t
    item = facts.get_item(subject)
    node = item or list_headings(facts)[-subject - 1]
    label = to_plain_text(name_with_number(node, t.pick(node.name_vi, node.name_en)), _LABEL_LIMIT)
    if topic is not RuleTopic.SUPPOSED:
        return Button(label, _pack_rule(facts, topic, subject))
    reading = item and read_worded_answer(item, remove_item_codes(sentence), is_supposed=True)
    if not reading or len(reading.figures) > _FIGURES_AT_MOST:
        return Button(label, _pack_rule(facts, RuleTopic.SCORING, subject))
    return Button(label, _pack_rule(facts, topic, subject, reading.figures.replace("/", "~")))


def _find_total(text: str) -> str:
    try:
        numbers = find_numbers(split_sentence(text))
    except Refusal:
        return ""
    totals = [number.value for number in numbers if number.value >= _LEAST_TOTAL]
    return f"{totals[0]:f}"[:_FIGURES_AT_MOST] if totals else ""


def load_articles(facts: Facts, topic: RuleTopic) -> tuple[int, list[str]]:
    """Return the year and the articles of this year's agreement, or of the latest regulation."""
    if topic is RuleTopic.AGREEMENT:
        contents = load_current_contents(facts.session, facts.cluster, facts.year)
        return facts.year, [f"{content.text} {content.planned}".strip() for content in contents]
    for year in range(facts.year, facts.year - _REGULATION_YEARS, -1):
        if articles := load_published_articles(
            facts.session, facts.cluster, year, ConsultedKind.REGULATION
        ):
            return year, [article.text for article in articles]
    return facts.year, []


def _link_articles(facts: Facts, sentence: Sentence, topic: RuleTopic) -> tuple[Button, ...]:
    _, articles = load_articles(facts, topic)
    asked = sentence.drop("quy (?:chế|định)|giao ước|cam kết")
    indexes = choose_among(rank_texts(asked, [(text, "") for text in articles]), MENTIONED)
    links = (
        Button(to_plain_text(articles[index], _LABEL_LIMIT), pack("ask.rule", topic, index))
        for index in indexes
    )
    return tuple(links)
