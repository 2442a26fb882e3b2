"""The form of a unit's report on the year, with a field for each part."""

from datetime import datetime

from handlers.toolkit.forms import Field, Form
from handlers.toolkit.i18n import N_
from models.reports.rules import PART_AT_MOST, Words
from models.shared.text import clean_lines


def _read_part(text: str, _words: Words, _now: datetime) -> str:
    return clean_lines(text, PART_AT_MOST)


REPORT = Form[Words](
    Field(
        "results",
        N_("Please type what the unit has achieved in its tasks."),
        _read_part,
        N_("Results of the unit"),
        long=True,
    ),
    Field(
        "stood_out",
        N_("Please type what stood out: new models, good examples."),
        _read_part,
        N_("What stood out"),
        needed=False,
        long=True,
    ),
    Field(
        "difficulties",
        N_("Please type the difficulties, what fell short, and why."),
        _read_part,
        N_("Difficulties"),
        needed=False,
        long=True,
    ),
    Field(
        "proposals",
        N_("Please type what the unit proposes to the cluster or to higher levels."),
        _read_part,
        N_("Suggestions of the unit"),
        needed=False,
        long=True,
    ),
)
