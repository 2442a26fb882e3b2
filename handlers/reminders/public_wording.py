"""Tells a letter's own sentences and dates from names, typed text, points and choices.

A text is public only if the translator has made all of it, so whatever is unknown stays private.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, tzinfo

from markupsafe import Markup, escape

from handlers.toolkit.i18n import N_, Translator, When

_PUBLIC_PARAMETERS = ("cluster", "quarter", "month", "week", "late_rate", "late_cap", "published")
_PRIVATE_PARAMETERS = ("answer", "choice", "points", "rank")
"""Private even if their value is a plain number, or a word of ours such as “Agree”."""
_ANONYMOUS = {
    **dict.fromkeys(("unit", "by", "place"), N_("One unit")),
    "outgoing": N_("The outgoing unit"),
    "incoming": N_("The incoming unit"),
    "who": N_("A representative"),
}
"""What stands for a name, by its parameter."""
_LAST_PARAMETER = re.compile(r"(?:: | · | “)(?:<b>)?%\((\w+)\)s(?:</b>|”)?\.?$")


@dataclass(frozen=True)
class PublicTranslator(Translator):
    """Words one letter for third parties, and remembers which phrases they may read."""

    stand_ins: Mapping[str, str] = field(default_factory=dict, compare=False)
    """Public names for typed texts, such as a meeting's kind for its title, or “your unit”."""
    phrases: set[str] = field(default_factory=set, compare=False)
    dates: set[str] = field(default_factory=set, compare=False)
    altered: set[str] = field(default_factory=set, compare=False)
    """The phrases from which something private was taken out."""

    @classmethod
    def wrap(cls, t: Translator, stand_ins: Mapping[str, str]) -> PublicTranslator:
        """Return a new one in the language of `t`."""
        return cls(t.locale, t._translations, stand_ins)  # noqa: SLF001 - of our base class

    def is_public(self, text: str) -> bool:
        """Say whether a plain text consists of public phrases and punctuation alone."""
        for phrase in sorted(self.phrases | self.dates, key=len, reverse=True):
            text = text.replace(phrase, " ")
        return not re.search(r"\w", text)

    def mentions_person(self, text: str) -> bool:
        """Say whether a plain text had a person's name, without which it says little."""
        return self(_ANONYMOUS["who"]).lower() in text.lower()

    def has_date(self, text: str) -> bool:
        """Say whether a plain text names a day or an hour."""
        return any(date in text for date in self.dates)

    def __call__(self, message: str, /, **params: object) -> Markup:
        """Translate a message, without its private parameters if it can do without them."""
        return self._fill(self._translations.gettext(message), params)

    def n(self, singular: str, plural: str, count: int, /, **params: object) -> Markup:
        """Translate a plural form in the same way."""
        template = self._translations.ngettext(singular, plural, count)
        return self._fill(template, {"count": count, **params})

    def _fill(self, template: str, params: dict[str, object]) -> Markup:
        private = {name for name in params if not self._may_show(name, params[name])}
        is_altered = bool(private)
        if "title" in private and (stand_in := self.stand_ins.get(str(params["title"]))):
            params["title"] = stand_in
            private.remove("title")
        if (last := _LAST_PARAMETER.search(template)) and last[1] in private:
            template = template[: last.start()]
            private.remove(last[1])
        for name in private.intersection(_ANONYMOUS):
            words = self.stand_ins.get(str(params[name])) or self(_ANONYMOUS[name])
            params[name] = words if re.match(rf"\W*%\({name}\)", template) else words.lower()
            private.remove(name)
        text = self._format(template, params)
        if not private:
            lines = {line.striptags() for line in text.splitlines()} - self.phrases - {""}
            self.phrases.update(lines, *(line.split(" · ") for line in lines))
            self.altered.update(lines if is_altered else ())
        return text

    def _may_show(self, name: str, value: object) -> bool:
        if name in _PRIVATE_PARAMETERS:
            return False
        if name in _PUBLIC_PARAMETERS or isinstance(value, int):
            return True
        return bool(value) and self.is_public(escape(value).striptags())

    def date(self, moment: When) -> str:
        """Format a day, and remember it."""
        return self._remember(super().date(moment))

    def day(self, moment: When, now: When | None = None) -> str:
        """Format a weekday and day, and remember them."""
        return self._remember(super().day(moment, now))

    def name_weekday(self, moment: When) -> str:
        """Name a weekday, and remember it."""
        weekday = super().name_weekday(moment)
        self.phrases.add(weekday)
        return weekday

    def time(self, moment: datetime, zone: tzinfo | None = None) -> str:
        """Format an hour, and remember it."""
        return self._remember(super().time(moment, zone))

    def moment(self, moment: datetime) -> str:
        """Format an hour and day, and remember them."""
        return self._remember(super().moment(moment))

    def _remember(self, date: str) -> str:
        self.dates.add(date)
        return date
