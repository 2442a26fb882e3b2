"""The legal texts that papers cite (*căn cứ*): which are in force, and which have expired."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta

LINES_AT_MOST = 20
LINE_AT_MOST = 500
_NUMBER = re.compile(r"\d{1,4}\s*/\s*\d{4}\s*/\s*[A-ZĐ]+\d*(?:\s*-\s*[A-ZĐ]+)*", re.IGNORECASE)
_BEGINNING = re.compile(r"^\s*(?:[-•*+–]\s*)?(?:căn\s+cứ\s+)?", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Law:
    """A legal text about emulation, and the days on which it is in force."""

    number: str
    words: str = ""
    """How a paper cites it; empty for a text that only old papers cite."""
    from_on: date = date.min
    to_on: date = date.max

    def is_in_force(self, day: date) -> bool:
        """Return whether the text is in force on that day."""
        return self.from_on <= day <= self.to_on


LAWS = (
    Law(
        "06/2022/QH15",
        "Luật Thi đua, khen thưởng ngày 15 tháng 6 năm 2022",
        date(2024, 1, 1),
    ),
    Law(
        "06/2026/QH16",
        "Luật sửa đổi, bổ sung một số điều của Luật Thi đua, khen thưởng ngày 23 tháng 4 năm 2026",
        date(2026, 10, 1),
    ),
    Law(
        "98/2023/NĐ-CP",
        (
            "Nghị định số 98/2023/NĐ-CP ngày 31 tháng 12 năm 2023 của Chính phủ quy định chi tiết "
            "thi hành một số điều của Luật Thi đua, khen thưởng"
        ),
        date(2024, 1, 1),
        date(2025, 6, 30),
    ),
    Law(
        "152/2025/NĐ-CP",
        (
            "Nghị định số 152/2025/NĐ-CP ngày 14 tháng 6 năm 2025 của Chính phủ quy định về phân "
            "cấp, phân quyền trong lĩnh vực thi đua, khen thưởng; quy định chi tiết và hướng dẫn "
            "thi hành một số điều của Luật Thi đua, khen thưởng"
        ),
        date(2025, 7, 1),
        date(2026, 9, 30),
    ),
    Law(
        "368/2026/NĐ-CP",
        "Nghị định số 368/2026/NĐ-CP ngày 25 tháng 9 năm 2026 của Chính phủ",
        date(2026, 10, 1),
    ),
    Law(
        "15/2025/TT-BNV",
        (
            "Thông tư số 15/2025/TT-BNV ngày 04 tháng 8 năm 2025 của Bộ trưởng Bộ Nội vụ quy định "
            "biện pháp để tổ chức, hướng dẫn thi hành Luật Thi đua, khen thưởng và Nghị định số "
            "152/2025/NĐ-CP"
        ),
        date(2025, 8, 5),
        date(2026, 9, 30),
    ),
    Law(
        "25/2026/TT-BNV",
        (
            "Thông tư số 25/2026/TT-BNV ngày 01 tháng 10 năm 2026 của Bộ trưởng Bộ Nội vụ quy định "
            "biện pháp thi hành Luật Thi đua, khen thưởng và Nghị định số 368/2026/NĐ-CP"
        ),
        date(2026, 10, 1),
    ),
    Law("91/2017/NĐ-CP", to_on=date(2023, 12, 31)),
    Law("01/2024/TT-BNV", to_on=date(2025, 8, 4)),
)
"""In the form of Decree 30/2020, Annex I: type, number, date, issuer and subject; a Law has no
number. The texts of 2026 are cited second-hand, and the subject of Decree 368/2026 is left out as
unknown. A cluster can type its own list."""


@dataclass(frozen=True, slots=True)
class Expired:
    """A cited legal text that is no longer in force."""

    number: str
    since: date


def list_usual_basis(day: date) -> tuple[str, ...]:
    """Return the default citations for a paper of that day: the laws then in force."""
    return tuple(law.words for law in LAWS if law.words and law.is_in_force(day))


def find_expired_laws(lines: Sequence[str], day: date) -> tuple[Expired, ...]:
    """Return the known laws cited in these lines that expired before that day."""
    known = {_normalize_number(law.number): law for law in LAWS}
    named = dict.fromkeys(
        _normalize_number(number) for line in lines for number in _NUMBER.findall(line)
    )
    laws = [known[number] for number in named if number in known]
    return tuple(Expired(law.number, law.to_on + timedelta(1)) for law in laws if law.to_on < day)


def list_without_subject(lines: Sequence[str]) -> list[str]:
    """Return the numbers of the decrees whose citation ends at the issuer, without a subject."""
    bare = (line for line in lines if line.endswith("của Chính phủ"))
    return [numbers[0] for line in bare if len(numbers := _NUMBER.findall(line)) == 1]


def _normalize_number(number: str) -> str:
    return re.sub(r"\s", "", number).upper()


def read_basis(typed: str) -> tuple[str, ...]:
    """Parse one citation per line, dropping bullets, a leading “Căn cứ” and duplicates."""
    lines = (_BEGINNING.sub("", line).strip(" \t;.,") for line in typed.splitlines())
    return tuple(dict.fromkeys(line for line in lines if line))
