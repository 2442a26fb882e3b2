"""Helpers and values that `test_count_minutes.py` shares with other tests."""

from handlers.toolkit.i18n import translator
from models.voting.actions import counting
from models.voting.queries.outcome.minutes import count_minutes
from tests.documents.minutes.minutes_helpers import words
from tests.documents.rendering_helpers import render_count_minutes_docx

VI, EN = translator("vi"), translator("en")


def numbered(sitting, who=None):
    return sitting.by(counting.number_count_minutes, sitting.id, who=who)


def state_of(sitting, paper_id, who="Cục Thuế"):
    return sitting.stage.do(lambda s: count_minutes(s, sitting.actor(s, who), paper_id))


def said_in(sitting, paper_id, t=VI):
    return words(render_count_minutes_docx(state_of(sitting, paper_id), t))
