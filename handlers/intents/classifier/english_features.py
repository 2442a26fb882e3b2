"""Describe an English sentence to its models. Retrain them after a change."""

import re
from collections.abc import Iterator
from itertools import pairwise
from string import ascii_lowercase

from handlers.intents.classifier.features import ELLIPTIC, FIELDS
from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.grammar.language import drop_apostrophes, load_english_words
from handlers.toolkit.grammar.normalization import Words
from handlers.toolkit.grammar.sentence import BREAKS, Sentence, Token

_NAME = "xname"
_CORRECTED_LENGTHS = range(4, 16)
_ENDING = re.compile(r"(?<=\w{3})(?:ie[sd]|ings?|ed|es|(?<!s)s|e|y)$")
_DOUBLE_LETTER = re.compile(r"(?<=\w\w)(\w)\1$")
_CLASSES = {
    "ASK": "what whats which who whos whose when whens where wheres why how hows",
    "IS": "is are was were has have did does do am",
    "CAN": "can could may would will shall should",
    "NOT": "not no dont doesnt didnt cant cannot wont never havent hasnt isnt arent nothing",
    "MAYBE": "might maybe perhaps possibly probably someday sometime eventually",
    "WE": "i we im ive weve id",
    "OUR": "my our ours mine ourselves myself own",
    "THEY": "they them their theirs xthem others rest those everyone everybody",
    "TIME": "xday xhour xspan xminutes",
    "THE": "the a an",
    "FORM": "sheet form assessment evaluation scorecard submission questionnaire",
    "FORMS": "sheets forms assessments evaluations scorecards submissions questionnaires",
    "UNITS": "units members schools offices branches departments communes hospitals clinics "
    "directors heads principals managers reps representatives teams centres districts agencies "
    "leaders colleagues libraries stations towns wards sites chiefs",
    "NUDGE": "remind nudge ping chase prod poke buzz prompt alert nag shout badger pester",
    "VOTE": "vote ballot poll voting",
    "POINTS": "score scores mark marks point points",
    "0": "two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen "
    "sixteen seventeen eighteen nineteen twenty",
}
"""Words that play the same part, so that a pair of words stands for many."""
_CLASS_OF = {word: name for name, words in _CLASSES.items() for word in words.split()}


def list_words(sentence: Sentence) -> Words:
    """Return one word for each token: without typing slips, and 0 for a figure."""
    return tuple(_read_word(sentence, token) for token in sentence.tokens)


def _read_word(sentence: Sentence, token: Token) -> str:
    if token.value is not None or token.word in BREAKS:
        return token.word
    if token.word[0].isdigit():
        return "0"

    typed = drop_apostrophes(sentence.text[token.start : token.end])
    word = typed.lower()
    known = load_english_words()
    if word in known:
        return word
    if len(word) in _CORRECTED_LENGTHS and not (token.start and typed.istitle()):
        word = next((near for near in _undo_slips(word) if near in known), word)
    return _NAME if typed.istitle() and word not in known else word


def _undo_slips(word: str) -> Iterator[str]:
    """Yield what a word would be but for two swapped letters, a missing one or a doubled one."""
    cuts = [(word[:index], word[index:]) for index in range(1, len(word))]
    yield from (start + end[1:2] + end[0] + end[2:] for start, end in cuts)
    yield from (start + letter + end for start, end in cuts for letter in ascii_lowercase)
    yield from (start + end[1:] for start, end in cuts if start[-1] == end[0])


def stem_word(word: str) -> str:
    """Return what “submits”, “submitted” and “submitting” have in common."""
    return _DOUBLE_LETTER.sub(r"\1", _ENDING.sub("", word))


def _generalise(word: str) -> str:
    return _CLASS_OF.get(word) or stem_word(word)


def describe_sentence(sentence: Sentence, context: str) -> set[str]:
    """Return the features by which a sentence's intent is chosen."""
    marked = list_words(sentence)
    words = tuple(word for word in marked if word not in BREAKS)
    # Each clause has a beginning of its own, since a request may follow a run-up.
    clauses = ("|", *("|" if word in BREAKS else _generalise(word) for word in marked), "|")
    terms = [term for term in clauses if term != "THE"]
    concepts = [f"@{concept}" for concept in load_matcher().list_concepts(words)]
    is_in_context = context in FIELDS or (context and len(words) <= ELLIPTIC)
    return {
        *marked,
        *map(stem_word, words),
        *terms,
        *concepts,
        *map(" ".join, pairwise(terms)),
        *map("".join, pairwise(concepts)),
        *(f"{context}>{mark}" for mark in ("", len(words).bit_length()) if is_in_context),
    } - {",", ";", "| |"}


def describe_words(sentence: Sentence, intent: str) -> list[list[str]]:
    """Return the features of each token, by which a command's free texts are found."""
    padded = ("^", "^", *map(_generalise, list_words(sentence)), "$", "$")
    described = []
    for index in range(len(sentence.tokens)):
        around = padded[index : index + 5]
        _, before, word, after, _ = around
        features = [f"{place}:{term}" for place, term in enumerate(around)]
        features += [f"<{before} {word}", f">{word} {after}", f"<<{around[0]} {before}"]
        features += [intent, f"{intent}:{word}", f"{intent}<{before}"]
        described.append(features)
    return described
