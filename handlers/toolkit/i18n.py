"""Words, numbers and dates in the reader's language; the only module that knows Babel.

Message ids are English and may hold simple HTML; whatever is put into a message is escaped unless
it is already `Markup`. A message is always formatted, so a literal percent sign is written `%%`.
The catalogues are `locales/<locale>/messages.po`, read at first use.

A number that is passed as `year` is an emulation year. A school cluster's translator writes it as
“2026–2027”, and words the message with the terms of `models.shared.years`.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, tzinfo
from decimal import Decimal
from functools import cache, lru_cache
from gettext import NullTranslations, c2py
from pathlib import Path
from typing import BinaryIO, Protocol

from babel import Locale
from babel.dates import format_date, format_time
from babel.lists import format_list
from babel.messages.catalog import Catalog
from babel.messages.pofile import read_po
from babel.numbers import format_decimal
from markupsafe import Markup, escape

from models.shared.dates import convert_to_local, get_local_date
from models.shared.points import round_points
from models.shared.text import is_placeholder_name
from models.shared.years import YearKind

LOCALES = ("vi", "en")
SOURCE_LOCALE = "en"
"""The language of the message ids, which needs no catalogue."""
When = datetime | date

_CATALOGUES = Path(__file__).parents[1] / "locales"
_CLDR_NAMES = {"vi": "vi", "en": "en_GB"}
"""British English puts the day first, and no comma before "and"."""
_default_locale = LOCALES[0]
_LAST_PADDED_MONTH = 2
_TITLED_NAME = re.compile(r"(?:đ/c|đồng chí|comrade|Mr/Ms) (%\((\w+)\)s)", re.IGNORECASE)


def N_(message: str) -> str:  # noqa: N802 - gettext's usual name for this mark
    """Mark a message id that stands in a table, so that it is found; changes nothing."""
    return message


class _Translations(NullTranslations):
    """A catalogue's finished messages. Going through `write_mo` would take twice as long."""

    def __init__(self, catalogue: Catalog) -> None:
        super().__init__()
        self._choose_form = c2py(catalogue.plural_expr)
        self._forms = {
            _list_forms(message.id)[0]: _list_forms(message.string or "")
            for message in catalogue
            if message.id and not message.fuzzy and message.context is None
        }

    def gettext(self, message: str) -> str:
        return self._forms.get(message, ("",))[0] or message

    def ngettext(self, msgid1: str, msgid2: str, n: int) -> str:
        forms = self._forms.get(msgid1, ("",))
        return forms[self._choose_form(n)] if all(forms) else super().ngettext(msgid1, msgid2, n)


def _list_forms(forms: str | Iterable[str]) -> tuple[str, ...]:
    return (forms,) if isinstance(forms, str) else tuple(forms)


class _Substituting(NullTranslations):
    def __init__(self, catalogue: NullTranslations, substitutes: Mapping[str, str]) -> None:
        super().__init__()
        self.add_fallback(catalogue)
        self._substitutes = substitutes

    def gettext(self, message: str) -> str:
        return super().gettext(self._substitutes.get(message, message))


class _SchoolWording(NullTranslations):
    def __init__(self, catalogue: NullTranslations) -> None:
        super().__init__()
        self.catalogue = catalogue

    def gettext(self, message: str) -> str:
        return YearKind.SCHOOL.adapt_wording(self.catalogue.gettext(message))

    def ngettext(self, msgid1: str, msgid2: str, n: int) -> str:
        return YearKind.SCHOOL.adapt_wording(self.catalogue.ngettext(msgid1, msgid2, n))


@dataclass(frozen=True, slots=True)
class Translator:
    """One language: its words, and its way of writing numbers and dates."""

    locale: str
    _translations: NullTranslations = field(repr=False, compare=False)

    def __reduce__(self) -> tuple[object, ...]:
        """Travel to a worker process by name, since a catalogue cannot be pickled."""
        return translator, (self.locale, self.year_kind)

    def __call__(self, message: str, /, **params: object) -> Markup:
        """Translate a message, and fill its `%(name)s` with the escaped `params`."""
        text = self._translations.gettext(message)
        if not params:
            return _format_constant(text)
        if self.locale == SOURCE_LOCALE:
            text = _make_one_point_singular(text, params)
        return self._format(_drop_titles(text, params), params)

    def n(self, singular: str, plural: str, count: int, /, **params: object) -> Markup:
        """Translate the plural form that goes with `count`, which it may show as `%(count)s`."""
        message = self._translations.ngettext(singular, plural, count)
        return self._format(message, {"count": count, **params})

    def _format(self, message: str, params: Mapping[str, object]) -> Markup:
        year = params.get("year")
        if isinstance(year, int):
            params = {**params, "year": self.year(year)}
        return Markup(message) % params  # noqa: S704 - ids are our own

    @property
    def year_kind(self) -> YearKind:
        """The kind of year that this translator's messages speak of."""
        is_school = isinstance(self._translations, _SchoolWording)
        return YearKind.SCHOOL if is_school else YearKind.CALENDAR

    def for_years(self, kind: YearKind) -> Translator:
        """Return a translator that names years and reviews as a cluster of that kind does."""
        if kind == self.year_kind:
            return self
        if isinstance(self._translations, _SchoolWording):
            return replace(self, _translations=self._translations.catalogue)
        return replace(self, _translations=_SchoolWording(self._translations))

    def year(self, year: int) -> str:
        """Format an emulation year: "2026", or for a school "2026–2027"."""
        return self.year_kind.format_number(year)

    def reword(self, substitutes: Mapping[str, str]) -> Translator:
        """Return a translator that takes other message ids in place of some."""
        return Translator(self.locale, _Substituting(self._translations, substitutes))

    def keep_dates_numeric(self) -> Translator:
        """Return a translator that writes 15/11/2026 in either language, for the command line."""
        return _NumericDates(self.locale, self._translations)

    def pick(self, vi: str | None, en: str | None) -> str:
        """Choose the name in this language, or else the other one."""
        first, second = (vi, en) if self.locale == "vi" else (en, vi)
        return first or second or ""

    def points(self, value: Decimal) -> str:
        """Format points with up to two decimals and no trailing zeros: "985,5", "1.000"."""
        return self._format_number(value, "#,##0.##")

    def percent(self, part: int, whole: int) -> str:
        """Format a whole percentage, rounded down so that only all is 100%; of nothing, 0%."""
        share = min(part * 100 // whole, 100) if whole > 0 else 0
        return f"{share}%"

    def date(self, moment: When) -> str:
        """Format the local day: "15/11/2026", "15 Nov 2026".

        English names the month, because its readers disagree about what 05/11 is.
        """
        return _format_day(_day_of(moment), self.pick("dd/MM/y", "d MMM y"), self.locale)

    def short_date(self, moment: When) -> str:
        """Format the local day without its year: "15/11", "15 Nov"."""
        return _format_day(_day_of(moment), self.pick("dd/MM", "d MMM"), self.locale)

    def day(self, moment: When, now: When | None = None) -> str:
        """Format the local day as people say it: "thứ Sáu 28/11", "Fri 28 Nov".

        The year is added if it is not that of `now`.
        """
        day = _day_of(moment)
        same_year = now is None or _day_of(now).year == day.year
        digits = self.short_date(day) if same_year else self.date(day)
        return f"{self.name_weekday(day)} {digits}"

    def name_weekday(self, moment: When) -> str:
        """Name the local day's weekday as it stands beside a date: "thứ Sáu", "Fri"."""
        day = _day_of(moment)
        if self.locale != "vi":
            return _format_day(day, "EEE", self.locale)
        # CLDR capitalises as for a heading; in a sentence it is "thứ Sáu" and "Chủ nhật".
        return _format_day(day, "EEEE", self.locale).replace("Thứ", "thứ").replace("Nhật", "nhật")

    def weekday(self, number: int) -> str:
        """Name a day of the week, from Monday as 1, as it begins a sentence: "Thứ Hai"."""
        day = date.fromisocalendar(2000, 1, number)
        return _format_day(day, "EEEE", self.locale).replace("Nhật", "nhật")

    def time(self, moment: datetime, zone: tzinfo | None = None) -> str:
        """Format the hour and minute in Vietnam, or in `zone`: "17:00"."""
        there = moment.astimezone(zone) if zone else convert_to_local(moment)
        return _format_minute(there.hour, there.minute, self.locale)

    def moment(self, moment: datetime) -> str:
        """Format hour and day: "17:00 ngày 15/11/2026", "17:00 on 15 Nov 2026"."""
        return f"{self.time(moment)} {self.pick('ngày', 'on')} {self.date(moment)}"

    def long_date(self, moment: When) -> str:
        """Format the date of a document: "ngày 07 tháng 01 năm 2020", "7 January 2020".

        Days below 10 and months 1 and 2 take a leading zero.
        Source: Nghị định 30/2020/NĐ-CP, Phụ lục I.
        """
        day = _day_of(moment)
        if self.locale != "vi":
            return _format_day(day, "long", self.locale)
        month = "MM" if day.month <= _LAST_PADDED_MONTH else "M"
        return _format_day(day, f"'ngày' dd 'tháng' {month} 'năm' y", self.locale)

    def joined(self, names: Iterable[str]) -> str:
        """Join names as they are spoken: "A, B và C".

        Plain text, unless one of the names is `Markup`: then the others are escaped.
        """
        listed = list(names)
        locale = _load_locale(self.locale)
        if any(isinstance(name, Markup) for name in listed):
            escaped = [escape(name) for name in listed]
            return Markup(format_list(escaped, locale=locale))  # noqa: S704 - escaped above
        return format_list(listed, locale=locale)

    def _format_number(self, value: Decimal, pattern: str) -> str:
        """Format a number rounded half up, like all points; Babel would round half to even."""
        return _format_number(value, pattern, self.locale)


class _NumericDates(Translator):
    __slots__ = ()

    def date(self, moment: When) -> str:
        return _format_day(_day_of(moment), "dd/MM/y", self.locale)


@lru_cache(maxsize=4096)
def _format_constant(message: str) -> Markup:
    """Format a message without parameters; cached, because most labels are such."""
    return Markup(message) % {}  # noqa: S704 - ids are our own


_POINTS = re.compile(r"(?<!/)%\((\w+)\)s points\b")


def _make_one_point_singular(message: str, params: Mapping[str, object]) -> str:
    """Write “1 point”. Points are formatted decimals, which gettext's plurals do not take."""
    return _POINTS.sub(
        lambda match: match[0].removesuffix("s") if str(params[match[1]]) == "1" else match[0],
        message,
    )


def _drop_titles(message: str, params: Mapping[str, object]) -> str:
    """Leave out “đ/c” before a placeholder such as “Đại diện Sở Y tế”, which is nobody's name."""
    if not _has_title(message):
        return message
    return _TITLED_NAME.sub(
        lambda match: match[1] if is_placeholder_name(str(params[match[2]])) else match[0], message
    )


@lru_cache(maxsize=4096)
def _has_title(message: str) -> bool:
    return _TITLED_NAME.search(message) is not None


@lru_cache(maxsize=4096)
def _format_number(value: Decimal, pattern: str, locale: str) -> str:
    """Format a number; cached, because screens repeat the same few dozen."""
    unsigned_zero = round_points(value) + 0
    return str(format_decimal(unsigned_zero, pattern, _load_locale(locale)))


@lru_cache(maxsize=4096)
def _format_day(day: date, pattern: str, locale: str) -> str:
    """Cached, because Babel is slower than `strftime` and screens repeat the same days."""
    return format_date(day, pattern, _load_locale(locale))


@cache
def _format_minute(hour: int, minute: int, locale: str) -> str:
    return format_time(time(hour, minute), "HH:mm", locale=_load_locale(locale))


@cache
def _load_locale(locale: str) -> Locale:
    """Parse once: given a name, Babel would parse it again in every call."""
    return Locale.parse(_CLDR_NAMES[locale])


def translator(locale: str | None, year_kind: YearKind = YearKind.CALENDAR) -> Translator:
    """Return the translator for "vi", "en-GB" and the like; Vietnamese for any other."""
    language = (locale or "").replace("_", "-").partition("-")[0].lower()
    return _translator(language if language in LOCALES else LOCALES[0]).for_years(year_kind)


class HasLocale(Protocol):
    """A person or a cluster."""

    @property
    def locale(self) -> str:
        """The stored language: "vi" or "en"."""


class HasYears(HasLocale, Protocol):
    """A cluster."""

    @property
    def year_kind(self) -> YearKind:
        """Whether it works in calendar years or school years."""


def load_cluster_translator(cluster: HasYears) -> Translator:
    """Return the translator for what a whole cluster reads: its papers, titles and group."""
    return translator(cluster.locale, cluster.year_kind)


def choose_translator(
    *, visitor: str = "", person: HasLocale | None = None, cluster: HasLocale | None = None
) -> Translator:
    """Choose a reader's language: the visitor's choice, the person's, the cluster's, or LANGUAGE.

    Callers pass what they know. A browser's Accept-Language is no choice, since many officials'
    browsers are installed in English.
    """
    if visitor in LOCALES:
        return translator(visitor)
    if person is not None:
        return translator(person.locale)
    if cluster is not None:
        return translator(cluster.locale)
    return translator(_default_locale)


def set_default_language(locale: str) -> None:
    """Set this process's language for readers of whom nothing is known, from LANGUAGE."""
    global _default_locale  # noqa: PLW0603 - a setting of the whole process
    _default_locale = locale


@cache
def _translator(locale: str) -> Translator:
    if locale == SOURCE_LOCALE:
        return Translator(locale, NullTranslations())
    with (_CATALOGUES / locale / "messages.po").open("rb") as file:
        return Translator(locale, compile_catalogue(file))


def compile_catalogue(file: BinaryIO) -> NullTranslations:
    """Read a `.po` file as it is, so that no build step or stale `.mo` file is involved."""
    return _Translations(read_po(file))


def _day_of(moment: When) -> date:
    return get_local_date(moment) if isinstance(moment, datetime) else moment
