"""The translator that `models` needs for the few texts that it words itself."""

from collections.abc import Iterable
from datetime import date, datetime
from decimal import Decimal
from typing import Protocol

from markupsafe import Markup

from models.shared.years import YearKind


class Language(Protocol):
    """Translates English message ids and formats values; `handlers/toolkit/i18n.py` implements it.

    Callers pass it in, since nothing in `models` knows who is reading.
    """

    def __call__(self, message: str, /, **params: object) -> Markup:
        """Translate `message` and fill in its `%(name)s` placeholders."""

    def n(self, singular: str, plural: str, count: int, /, **params: object) -> Markup:
        """Translate the singular or plural form that fits `count`."""

    def for_years(self, kind: YearKind) -> Language:
        """Return the same language with the names of that kind of year."""

    def moment(self, moment: datetime) -> str:
        """Format a moment as time and date."""

    def time(self, moment: datetime) -> str:
        """Format a moment as hour and minute."""

    def date(self, moment: date) -> str:
        """Format a date."""

    def points(self, value: Decimal) -> str:
        """Format points with up to two decimals."""

    def joined(self, names: Iterable[str]) -> str:
        """Join names as they are spoken: "A, B và C"."""
