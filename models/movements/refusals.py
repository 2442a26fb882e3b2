"""Refusals about movements."""

from dataclasses import dataclass
from datetime import date

from models.shared.language import Language
from models.shared.refusals import Refusal


class MovementOver(Refusal):
    words = (
        "This movement has ended. Its results stay as they are; please open the list to see the "
        "movements under way."
    )


class NotRegistered(Refusal):
    words = "The unit has not registered for this movement yet. Please register before reporting."


@dataclass(eq=False)
class EndsBeforeStart(Refusal):
    starts_on: date
    words = (
        "The movement starts on %(starts_on)s and cannot end before that. Please type a later day."
    )


@dataclass(eq=False)
class DayOutsideMovement(Refusal):
    day: date
    first: date
    last: date
    words = "%(day)s does not fit this movement. Please type days from %(first)s to %(last)s."


@dataclass(eq=False)
class TooManyReportDays(Refusal):
    limit: int
    words = "Please type from 1 to %(limit)s reporting days, for example 30/06, 30/09."


@dataclass(eq=False)
class NotAPercent(Refusal):
    text: str
    words = "“%(text)s” is not read as a percentage. Please type a whole number from 0 to 100."

    def _get_values(self, _t: Language) -> dict[str, object]:
        return {"text": self.text[:30]}
