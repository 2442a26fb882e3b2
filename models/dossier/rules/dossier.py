"""The papers of a year's dossier, and the receipt for it.

Source: Luật Thi đua, khen thưởng 2022, Điều 84; instructions of provinces to their clusters.
"""

import re
from datetime import date
from enum import StrEnum

from models.dossier.refusals import ReceiptUnread
from models.shared.dates import parse_past_day
from models.shared.text import clean_line

NUMBER_AT_MOST = 60
_DAY = re.compile(
    r"(?:\bngày\s*)?(?<![\w/])(\d{1,2})\s*(?:[/.\-]|tháng)\s*(\d{1,2})"
    r"(?:\s*(?:[/.\-]|năm)\s*(\d{4}))?(?![\w/])",
    re.IGNORECASE,
)
_BEFORE = re.compile(r"^(?:[\s,;:.]|\b(?:số|no|tiếp nhận)\b)+", re.IGNORECASE)


class PaperKind(StrEnum):
    """The dossier's papers, in their order."""

    SUBMISSION = "submission"
    """*Tờ trình*."""
    REPORT = "report"
    SCORES = "scores"
    MINUTES = "minutes"
    COUNT = "count"
    """*Biên bản kiểm phiếu*."""
    PROPOSALS = "proposals"


class FactKind(StrEnum):
    """What a dossier states that can change after it was sent."""

    TABLE = "table"
    HONOUR = "honour"
    OFFICE = "office"
    UNIT = "unit"
    PERSON = "person"

    @property
    def is_name(self) -> bool:
        """Whether it is the spelling of a name, and no decision."""
        return self in (FactKind.UNIT, FactKind.PERSON)


def parse_receipt(text: str, today: date) -> tuple[str, date]:
    """Parse a receipt's number and date: “125/BN-SNV, 22/12/2026” or “số 125 ngày 22/12”.

    Of several dates, the last counts. Raises ReceiptUnread, NoSuchDay, DateInFuture, and what
    `clean_line` raises.
    """
    line = clean_line(" ".join(text.split()), 4 * NUMBER_AT_MOST)
    matches = list(_DAY.finditer(line))
    if not matches:
        raise ReceiptUnread
    last = matches[-1]
    number = _BEFORE.sub("", f"{line[: last.start()]} {line[last.end() :]}").strip(" ,;:.")
    if not number or len(number) > NUMBER_AT_MOST:
        raise ReceiptUnread
    day = "/".join(filter(None, last.groups()))
    return number, parse_past_day(day, today)
