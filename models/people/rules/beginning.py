"""What a new cluster does first: it starts a year, or holds the review that closes one."""

from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from markupsafe import Markup

from models.shared.language import Language
from models.shared.refusals import UnknownButton
from models.shared.years import YearKind


class FirstStep(StrEnum):
    """What comes next in a cluster's first year. The values are those of a roster's `next`."""

    START = "start"
    REVIEW = "review"


@dataclass(frozen=True, slots=True)
class Beginning:
    """A cluster's kind of year, its first year, and where in that year it sets in."""

    year_kind: YearKind
    year: int
    step: FirstStep

    @property
    def key(self) -> str:
        """The value by which a form or button names it."""
        return f"{self.year_kind}-{self.year}-{self.step}"

    def compute_span(self, today: date) -> tuple[date, date]:
        """Return the days of the first offices. Who prepares a coming year is in office at once."""
        first, last = self.year_kind.compute_span(self.year)
        return min(first, today), last

    def narrow_to_day(self, today: date) -> Beginning:
        """Return what is left of it: late in the year, only the closing review."""
        if self.year < propose_beginning(self.year_kind, FirstStep.START, today).year:
            return Beginning(self.year_kind, self.year, FirstStep.REVIEW)
        return self

    def describe(self, t: Language) -> Markup:
        """Name it as an answer to “What comes next?”."""
        t = t.for_years(self.year_kind)
        if self.step is FirstStep.REVIEW:
            return t("Year %(year)s: year-end review", year=self.year)
        return t("Year %(year)s: launch or mid-year review", year=self.year)


def list_beginnings(today: date) -> list[Beginning]:
    """List what a cluster that is set up today can choose, for each kind of year in order."""
    choices = []
    for kind in YearKind:
        of_kind = [propose_beginning(kind, step, today) for step in FirstStep]
        choices += sorted(of_kind, key=lambda choice: choice.year)
    return choices


def propose_beginning(kind: YearKind, step: FirstStep, today: date) -> Beginning:
    """Return the year that can be started, or closed, today. They differ around a year's end."""
    this_year = kind.get_year(today)
    for year in (this_year - 1, this_year):
        first, last = kind.get_closing_season(year)
        if first <= today <= last:
            return Beginning(kind, year if step is FirstStep.REVIEW else year + 1, step)
    return Beginning(kind, this_year, step)


def read_beginning(key: str, today: date) -> Beginning:
    """Return the choice that a form or button names. Raises UnknownButton if it is not offered."""
    for choice in list_beginnings(today):
        if choice.key == key:
            return choice
    raise UnknownButton
