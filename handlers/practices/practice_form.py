"""The form in which a unit describes a good practice."""

from dataclasses import dataclass

from handlers.toolkit.forms import Field, Form, make_line_reader
from handlers.toolkit.i18n import N_
from models.practices.actions import NAME_AT_MOST, RESULTS_AT_MOST, SAID_AT_MOST, NewPractice
from models.shared.text import clean_lines


@dataclass(frozen=True, slots=True)
class PracticeDraft:
    """An unsent practice; `draft_id` tells a person's drafts apart."""

    cluster_id: int
    draft_id: str
    name: str = ""
    said: str = ""
    results: str = ""
    sha256: str = ""
    file_name: str = ""
    file_kind: str = ""
    file_size: int = 0

    def to_tell(self) -> NewPractice:
        """Convert the draft into the input of the action that publishes it."""
        return NewPractice(
            stamp=self.draft_id,
            name=self.name,
            said=self.said,
            results=self.results,
            sha256=self.sha256,
            file_name=self.file_name,
            file_kind=self.file_kind,
            file_size=self.file_size,
        )


PRACTICE = Form[PracticeDraft](
    Field(
        "name",
        N_("What is the model or practice called?"),
        make_line_reader(NAME_AT_MOST),
        N_("What it is called"),
    ),
    Field(
        "said",
        N_("How is it done? Please tell it so that another unit can do the same."),
        lambda text, _draft, _now: clean_lines(text, SAID_AT_MOST),
        N_("How it is done"),
        long=True,
    ),
    Field(
        "results",
        N_("What came of it? Please give figures, for example: 120 files a day instead of 80."),
        lambda text, _draft, _now: clean_lines(text, RESULTS_AT_MOST),
        N_("What came of it"),
        long=True,
    ),
)
