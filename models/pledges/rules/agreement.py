"""Parse and serialize the contents of a year's agreement (*giao ước thi đua*)."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime

from models.pledges.refusals import TooManyContents
from models.shared.dates import get_local_date
from models.shared.refusals import NothingTyped
from models.shared.spaced_cells import SPACED_TAB, has_spaced_cells, restore_tabs
from models.shared.text import clean_line, fold_text, says_something
from models.year.rules.steps import compute_unit_deadline

CONTENTS_AT_MOST = 60
CONTENT_AT_MOST = 500
TARGET_AT_MOST = 120
_NUMBER = re.compile(r"^\s*(?:\d{1,3}\s*[.)/]|[-•*+–])\s*(?=\D)")
_LISTED = re.compile(
    r"\s*(?:(?:điều\s+)?(?P<number>\d{1,3}|[ia](?=[.)]))\s*[.)/:|\t]|[-•*+–])(?!\d)", re.IGNORECASE
)
"""Matches the number or dash with which a line of a list, or a row of a table, begins."""
_FIRST_NUMBERS = ("1", "01", "i", "a")
_AGREEMENT = re.compile(r"\b(?:giao uoc|cam ket|agreement|pledge)\b")
_CELLS = re.compile(r"\s*[|\t]\s*")
_PLAN = (
    r"(?:(?:[≥≤<>]=?|ít nhất|tối thiểu|tối đa|không quá|trên|dưới|đạt)\s*)?[0-9]+(?:[.,][0-9]+)*"
)
_AMOUNT = re.compile(rf"\s*({_PLAN})\s*([^0-9:;,.()/]{{0,40}})[.;]?", re.IGNORECASE)
"""Matches a planned figure with its unit of measure, such as “500 trees”."""
_PARTED = re.compile(rf"([^;]+);([^;]+);\s*({_PLAN})\s*", re.IGNORECASE)
_HEADINGS = {"stt", "tt", "so tt", "noi dung", "noi dung thi dua", "chi tieu"}


@dataclass(frozen=True, slots=True)
class AgreementItem:
    """One numbered item of an agreement; a target also has a unit of measure and a plan."""

    text: str
    measure: str = ""
    plan: str = ""

    @property
    def planned(self) -> str:
        """The plan with its unit of measure: “500 cây”, “98%” or “500 cây; Sở Xây dựng”."""
        between = "" if self.measure.startswith("%") else " "
        cells = self.plan.split("; ")
        numbers = [place for place, cell in enumerate(cells) if re.fullmatch(_PLAN, cell)]
        cells[numbers[-1] if numbers else -1] += f"{between}{self.measure}"
        return "; ".join(cells).strip()

    @property
    def sentence(self) -> str:
        """The text with its plan, as papers print it."""
        return f"{self.text.rstrip('.:')}: {self.planned}." if self.planned else self.text


def read_contents(typed: str) -> tuple[AgreementItem, ...]:
    """Parse an agreement's text, without its title and lead-in. Raises as `read_points`."""
    lines = [line for line in _restore_table(typed).splitlines() if says_something(line)]
    return read_points("\n".join(lines[_find_first_point(lines) :]))


def _find_first_point(lines: Sequence[str]) -> int:
    """Return the index of the first line after the title and the lead-in.

    A point may have dashes below it, or be in capitals. So unless a numbered list follows, lines
    are left out only if they speak of the agreement itself.
    """
    marks = [_LISTED.match(line) for line in lines]
    start = next((index for index, mark in enumerate(marks) if mark), 0)
    if marks and (mark := marks[start]):
        # Before a later number, or dashes among plain lines, a point may have lost its mark.
        if mark["number"]:
            begins_list = mark["number"].lower() in _FIRST_NUMBERS
        else:
            begins_list = all(marks[start:]) and _speak_of_agreement(lines[:start])
        if begins_list:
            return start

    after_title = next((i for i, line in enumerate(lines) if marks[i] or not _is_title(line)), 0)
    if not _speak_of_agreement(lines[:after_title]):
        return 0
    line, *rest = lines[after_title:]
    has_lead_in = rest and line.rstrip().endswith(":") and not any(marks[: after_title + 2])
    return after_title + 1 if has_lead_in else after_title


def _is_title(line: str) -> bool:
    return line.isupper() or fold_text(line).startswith("giao uoc")


def _speak_of_agreement(lines: Sequence[str]) -> bool:
    return any(_AGREEMENT.search(fold_text(line)) for line in lines)


def read_points(typed: str) -> tuple[AgreementItem, ...]:
    """Parse one content per line; a target is `text: plan unit`, or cells of text, unit, plan.

    Leading numbers and dashes are dropped, because the agreement numbers its contents itself.
    Raises NothingTyped, TextTooLong, HiddenCharacters, TooManyContents.
    """
    contents = tuple(_parse_lines(typed))
    if not contents:
        raise NothingTyped
    if len(contents) > CONTENTS_AT_MOST:
        raise TooManyContents(CONTENTS_AT_MOST)
    return contents


def _parse_lines(typed: str) -> Iterator[AgreementItem]:
    for line in _restore_table(typed).splitlines():
        if target := _parse_phrased_target(line.strip()):
            yield target
            continue
        cells = _strip_empty_cells(
            [cell if says_something(cell) else "" for cell in _CELLS.split(line)]
        )
        if len(cells) > 1 and _is_heading(cells[0]):
            continue  # skip a pasted table's header row
        if len(cells) > 1 and cells[0].strip(" .)").isdecimal():
            cells = _strip_empty_cells(cells[1:])
        if not cells:
            continue
        match cells:
            case [text, amount] if match := _AMOUNT.fullmatch(amount):
                yield _build_target(text, match[2], match[1])
                continue
        text = clean_line(_NUMBER.sub("", cells[0]), CONTENT_AT_MOST)
        measure, plan = (
            clean_line(cell, TARGET_AT_MOST) if cell else ""
            for cell in (cells[1] if len(cells) > 1 else "", "; ".join(cells[2:]))
        )
        yield AgreementItem(text, measure, plan)


def _restore_table(typed: str) -> str:
    """Restore the tabs that a chat has made spaces, if a row of headings shows it is a table."""
    first_cells = (line.partition(SPACED_TAB) for line in typed.splitlines())
    has_headings = any(rest and _is_heading(cell) for cell, _, rest in first_cells)
    return restore_tabs(typed) if has_headings and has_spaced_cells(typed) else typed


def _is_heading(cell: str) -> bool:
    return fold_text(cell).strip(" .:") in _HEADINGS


def _strip_empty_cells(cells: list[str]) -> list[str]:
    """Strip the empty cells from both ends of a row; those between others stay."""
    places = [place for place, cell in enumerate(cells) if cell]
    return cells[places[0] : places[-1] + 1] if places else []


def _parse_phrased_target(line: str) -> AgreementItem | None:
    """Parse a target without `|`, which is hard to type on a phone: `Trees planted: 500 trees`."""
    if _CELLS.search(line):
        return None
    if match := _PARTED.fullmatch(line):
        return _build_target(*match.groups())
    text, _, rest = line.rpartition(":")
    match = _AMOUNT.fullmatch(rest)
    if not match or not says_something(text) or (text[-1].isdecimal() and rest[0].isdecimal()):
        return None  # no amount, or a share such as 80:20
    return _build_target(text, match[2], match[1])


def _build_target(text: str, measure: str, plan: str) -> AgreementItem:
    text = clean_line(_NUMBER.sub("", text.strip()), CONTENT_AT_MOST)
    return AgreementItem(text, measure.strip(), plan)


def serialize_contents(contents: Sequence[AgreementItem]) -> list[list[str]]:
    """Serialize contents as lists of strings, for database rows and screen state."""
    return [[content.text, content.measure, content.plan] for content in contents]


def deserialize_contents(rows: Sequence[Sequence[str]]) -> tuple[AgreementItem, ...]:
    """Rebuild the contents that `serialize_contents` serialized."""
    return tuple(AgreementItem(*row) for row in rows)


def compute_signing_deadline(sign_by: datetime, put_up_at: datetime, joined_on: date) -> datetime:
    """Return a unit's signing deadline, which may be later if it joined after the text went up."""
    return (
        sign_by
        if joined_on <= get_local_date(put_up_at)
        else compute_unit_deadline(sign_by, joined_on)
    )
