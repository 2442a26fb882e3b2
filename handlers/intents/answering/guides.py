"""Answer “how do I …” with a passage of the guides, which are in Vietnamese only."""

import re
from functools import cache

from handlers.home.guide_passages import Passage, load_passages
from handlers.intents.definitions import load_intents
from handlers.intents.facts import Facts
from handlers.intents.parsing import sentence_types
from handlers.intents.reply_view import render_reply
from handlers.toolkit import on
from handlers.toolkit.formatting import small
from handlers.toolkit.grammar.examples import load_concepts
from handlers.toolkit.grammar.matcher import Match, Matcher
from handlers.toolkit.grammar.normalization import drop_courtesies, split_words
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, join_lines
from handlers.toolkit.turn import Turn
from models.shared.refusals import UnknownButton

FOR_HEADS = "cum-truong"
ALIKE = 0.24
"""The likeness from which a passage is offered for a question that no intent explains."""


def find_passage(words: str) -> int:
    """Return the index of the first passage that holds these words."""
    return next(index for index, passage in enumerate(load_passages()) if words in passage.text)


def _link_passage(facts: Facts, index: int, intent: str = "") -> Button:
    label = facts.turn.t("Guide: %(heading)s", heading=load_passages()[index].heading)
    return button(label, "ask.guide", index, intent)


def _is_for(facts: Facts, passage: Passage) -> bool:
    is_theirs = passage.guide != FOR_HEADS or facts.look_up("run")
    return bool(is_theirs) and facts.turn.t.locale == "vi"


def link_guide(facts: Facts, intent: str) -> Button | None:
    """Return the button to the passage about an intent, if there is one for this person."""
    if not (words := load_intents()[intent].guide):
        return None
    index = find_passage(words)
    return _link_passage(facts, index, intent) if _is_for(facts, load_passages()[index]) else None


@cache
def _index_passages() -> Matcher:
    sentences = {
        str(index): [f"{passage.heading} {part}" for part in re.split(r"[.;] |\n", passage.text)]
        for index, passage in enumerate(load_passages())
    }
    return Matcher(sentences, load_concepts())


def rank_passages(sentence: Sentence) -> list[Match]:
    """Return the passages that a sentence resembles most, each named by its index."""
    return _index_passages().rank(drop_courtesies(split_words(sentence.typed)))


def search_guides(facts: Facts, sentence: Sentence) -> Button | None:
    """Return the button to the passage that a question resembles, if one does."""
    if not sentence_types.is_question(sentence):
        return None
    alike = (int(match.intent) for match in rank_passages(sentence) if match.score >= ALIKE)
    index = next((index for index in alike if _is_for(facts, load_passages()[index])), None)
    return None if index is None else _link_passage(facts, index)


@on.show("ask.guide")
def quote_guide(turn: Turn, index: int, intent: str = "") -> Screen:
    """Quote a passage, with the button to the screen of the intent that it is about."""
    facts = Facts(turn)
    passages = load_passages()
    if intent and intent not in load_intents():
        raise UnknownButton
    if intent and (words := load_intents()[intent].guide):
        index = find_passage(words)  # the button may be older than the guide's last edit
    if index not in range(len(passages)):
        raise UnknownButton
    target = facts.find_target(intent) if intent else None
    source = turn.t("From the guide to the page: %(heading)s", heading=passages[index].heading)
    return render_reply(
        join_lines(small(source), passages[index].format()),
        [facts.make_button(target) if target else button(turn.t("Help"), "help.show")],
        turn.t,
        route=pack("ask.guide", index, intent),
    )
