"""Find a request for a reminder by the English models: “give me a buzz at 3 about the keys”."""

from dataclasses import replace
from typing import NamedTuple

from handlers.intents.classifier.models import (
    OWN_REMINDER,
    SURE,
    UNITS_REMINDER,
    FreeTextKind,
    classify,
    find_parts,
)
from handlers.toolkit.grammar.dates_and_times import mark_times
from handlers.toolkit.grammar.sentence import Sentence


class WordedReminder(NamedTuple):
    """The two parts of a request for a reminder."""

    order: Sentence
    """The words that say whom to remind, and when."""
    message: Sentence
    is_for_units: bool


def split_reminder(sentence: Sentence) -> WordedReminder | None:
    """Split a sentence whose units are marked; None unless it surely asks for a reminder."""
    timed = mark_times(sentence)
    label, probability = classify(timed)[0]
    if label not in (OWN_REMINDER, UNITS_REMINDER) or probability < SURE:
        return None

    runs = find_parts(timed, label).get(FreeTextKind.TEXT, [])
    spans = [range(timed.tokens[run[0]].start, timed.tokens[run[-1]].end) for run in runs]
    message = tuple(x for x in sentence.tokens if any(x.start in span for span in spans))
    order = tuple(token for token in sentence.tokens if token not in message)
    return WordedReminder(
        replace(sentence, tokens=order), replace(sentence, tokens=message), label == UNITS_REMINDER
    )
