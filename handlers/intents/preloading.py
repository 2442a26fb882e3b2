"""Build what typed requests need, before a turn has to while it holds the database."""

from datetime import date

from handlers.intents.answering.guides import rank_passages
from handlers.intents.classifier.models import classify, find_joint
from handlers.intents.definitions import load_intents
from handlers.intents.parsing import reminders, sentence_types
from handlers.intents.parsing.slots import mark_names_and_times
from handlers.toolkit.grammar.sentence import Sentence
from models.scoring.rules.appraiser_replies import parse_appraisal_command


def preload_indexes(today: date) -> None:
    """Read messages without answering them, which caches the indexes and the common patterns."""
    load_intents()
    sentence = mark_names_and_times("xin gia hạn đến 17h thứ sáu, và nhắc họ nộp", (), today)
    parse_appraisal_command(sentence.typed)
    sentence_types.is_question(sentence)
    sentence_types.asks_how(sentence)
    find_joint(sentence)
    classify(sentence)
    rank_passages(sentence)
    # Every text is first tried as one about reminders, and those patterns are the longest.
    pause = Sentence.read("thôi để mai làm tiếp")
    reminders.read_move(pause)
    reminders.asks_to_cancel(pause)
    reminders.asks_for_list(pause)
    reminders.read_pause(pause)
