"""Parse the details that the head enters for papers: place, numbers, and her own paragraphs."""

import re
from enum import StrEnum

from models.dossier.refusals import DocumentNumberUnread
from models.shared.text import clean_line, clean_lines


class PaperDetail(StrEnum):
    """The details, in the order in which they are asked for."""

    PLACE = "place"
    """*Địa danh*, before the date."""
    COUNCIL = "council"
    SUBMISSION_NO = "submission_no"
    REPORT_NO = "report_no"
    MID_REPORT_NO = "mid_report_no"
    PREPARATORY_NO = "prep_no"
    """Of the preparatory meeting's minutes, once a conference has followed it."""
    PREPARATORY_CONCLUSION = "prep_conclusion"
    MINUTES_NO = "minutes_no"
    VENUE = "venue"
    CONCLUSION = "conclusion"
    SECRETARY = "secretary"
    """Asked for only where none is known; papers are ready without it."""
    ACHIEVEMENTS = "achievements"
    SHORTCOMINGS = "shortcomings"
    CAUSES = "causes"
    TASKS = "tasks"
    """*Phương hướng, nhiệm vụ*: of the next year, or in mid-year of the second half."""


NUMBERS = frozenset(
    {
        PaperDetail.SUBMISSION_NO,
        PaperDetail.REPORT_NO,
        PaperDetail.MID_REPORT_NO,
        PaperDetail.MINUTES_NO,
        PaperDetail.PREPARATORY_NO,
    }
)
DOSSIER_NUMBERS = (PaperDetail.SUBMISSION_NO, PaperDetail.REPORT_NO)
"""The numbers of the papers that a correction issues anew, under its own date."""
REPORT_TEXTS = (
    PaperDetail.ACHIEVEMENTS,
    PaperDetail.SHORTCOMINGS,
    PaperDetail.CAUSES,
    PaperDetail.TASKS,
)
"""The parts of a report that no data can give."""
REPORT_DETAILS = frozenset(
    {
        PaperDetail.PLACE,
        PaperDetail.COUNCIL,
        PaperDetail.REPORT_NO,
        PaperDetail.MID_REPORT_NO,
        *REPORT_TEXTS,
    }
)
LONG_TEXTS = frozenset({PaperDetail.PREPARATORY_CONCLUSION, PaperDetail.CONCLUSION, *REPORT_TEXTS})
NUMBER_LIMIT = 40
CONCLUSION_LIMIT = 3000
LINE_LIMITS = {
    PaperDetail.PLACE: 100,
    PaperDetail.COUNCIL: 200,
    PaperDetail.VENUE: 300,
    PaperDetail.SECRETARY: 100,
}
_NUMBER = re.compile(
    r"(?:(?:số|no)\b[\s:.]*)?([0-9]{1,5})([a-z]?)\s*(?:([/-])\s*(\w.*))?", re.IGNORECASE
)
_AREA = re.compile(
    r"\b(?:tỉnh|thành phố|phường|(?<!tác )xã|đặc khu|huyện|quận) (?=(.+))", re.IGNORECASE
)


def read_detail(detail: PaperDetail, text: str) -> str:
    """Return a typed detail as it is stored; empty for no text.

    Raises DocumentNumberUnread, and what `clean_line` and `clean_lines` raise.
    """
    if not text.strip():
        return ""
    if detail in LONG_TEXTS:
        return clean_lines(text, CONCLUSION_LIMIT)
    if detail in NUMBERS:
        return _read_number(clean_line(text, NUMBER_LIMIT - 1))  # it may gain a leading zero
    return clean_line(text.strip().rstrip(",."), LINE_LIMITS[detail])


def _read_number(text: str) -> str:
    """Read “5”, “Số: 05” or a whole “125/TTr-STC”; Decree 30/2020 writes 1 to 9 as 01 to 09."""
    match = _NUMBER.fullmatch(text)
    if match is None or not int(match[1]):
        raise DocumentNumberUnread
    return f"{int(match[1]):02}{match[2]}{match[3] or ''}{match[4] or ''}"


def complete_number(number: str, sign: str) -> str:
    """Add the sign to a bare number: “05” becomes “05/BC-CTĐ10”, “125/TTr-STC” stays."""
    return f"{number}/{sign}" if number.isalnum() and sign else number


def find_serial(number: str, sign: str) -> int | None:
    """Return a number's place in the series with that sign; None if it belongs to another."""
    serial, _, own_sign = number.partition("/")
    return int(serial) if serial.isdecimal() and own_sign in ("", sign) else None


def suggest_place(council: str) -> str:
    """Return the place that ends a council's name, as in “… tỉnh Thanh Hóa”; else nothing."""
    names = (match[1] for match in _AREA.finditer(council))
    return next((name for name in names if name[0].isupper()), "")
