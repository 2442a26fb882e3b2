"""English dates that name their month, rewritten as the numbers that the date parsers read."""

import re

MONTHS = (
    "jan(?:uary)?",
    "feb(?:ruary)?",
    "mar(?:ch)?",
    "apr(?:il)?",
    "may",
    "june?",
    "july?",
    "aug(?:ust)?",
    "sep(?:t(?:ember)?)?",
    "oct(?:ober)?",
    "nov(?:ember)?",
    "dec(?:ember)?",
)
"""A pattern for each month's name, in full or short."""

_MONTH = rf"(?P<month>{'|'.join(MONTHS)})\b\.?"
# An hour beside the month is no day: “17:00 Jan 20”.
_DAY = r"(?<![\w:/])(?:the )?(?P<day>[0-9]{1,2})(?:st|nd|rd|th)?(?![\w:/])"
_YEAR = r"(?:,? (?P<year>[12][0-9]{3})\b)?"
_DATES = (
    # Without diacritics, “ngày 20 mấy” would be the 20th of May.
    re.compile(rf"(?<!ng[aà]y ){_DAY}(?: of)? {_MONTH}{_YEAR}", re.IGNORECASE),
    re.compile(rf"\b{_MONTH} {_DAY}{_YEAR}", re.IGNORECASE),
)


def write_months_as_numbers(text: str) -> str:
    """Rewrite “January 20” as 20/1 and “20 Jan 2027” as 20/1/2027; other words stay."""
    for pattern in _DATES:
        text = pattern.sub(_write_date, text)
    return text


def _write_date(match: re.Match[str]) -> str:
    month = next(
        number
        for number, name in enumerate(MONTHS, 1)
        if re.fullmatch(name, match["month"], re.IGNORECASE)
    )
    day_and_month = f"{match['day']}/{month}"
    return f"{day_and_month}/{match['year']}" if match["year"] else day_and_month
