"""Read what the head types into the editor, and refuse an edit that leaves a faulty table."""

import re
from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import Any

from models.criteria import refusals
from models.criteria.rules.document_schema import DEEPEST
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.terms import UNCAPPED
from models.criteria.rules.validation import MOST_PARTS, MOST_ROWS, check_table
from models.shared.document_validation import Fault
from models.shared.points import parse_points, strip_hidden_characters
from models.shared.refusals import NothingTyped, OutOfRange, TextTooLong
from models.shared.text import clean_line, fold_text

SHORT_NAME = 300
LONG_NAME = 1000
MOST_ENTRIES = 20
_ENTRY = re.compile(r"(.*)[=:]([^=:]+)")
_CAPPED = re.compile(r"(.*?)[ ,;(]+(?:tối đa|toi da|không quá|at most) ?([^)]+)\)?", re.IGNORECASE)


def read_name(typed: str, limit: int) -> str:
    """Clean typed wording into one line; pasted text may have line breaks."""
    return clean_line(" ".join(typed.split()), limit)


def read_points(typed: str) -> Decimal:
    """Parse points, refusing more than a table can hold."""
    points = parse_points(typed)
    if points >= UNCAPPED:
        raise OutOfRange(UNCAPPED - 1)
    return points


def split_cap(typed: str) -> tuple[str, str]:
    """Split “2, tối đa 6” into the price and its cap, which may be empty."""
    match = _CAPPED.fullmatch(" ".join(typed.split())[:SHORT_NAME])
    return (match[1], match[2]) if match else (typed, "")


def read_entries(typed: str, limit: int = SHORT_NAME) -> list[tuple[str, str]]:
    """Parse lines such as "Tốt = 10" or "- Tốt: 10" into distinct names and their values."""
    lines = [line.strip().lstrip("-•+ ").rstrip(".;") for line in typed.splitlines()]
    entries = []
    for line in filter(None, lines):
        match = _ENTRY.fullmatch(line)
        if match is None or not match[1].strip():
            raise refusals.EntryNeeded(strip_hidden_characters(line))
        entries.append((read_name(match[1], limit), match[2].strip()))
    if not entries:
        raise NothingTyped
    if len(entries) > MOST_ENTRIES:
        raise refusals.TooManyEntries(MOST_ENTRIES)
    if len({fold_text(name) for name, _ in entries}) < len(entries):
        raise refusals.EntriesRepeat
    return entries


def require_valid(edited: Mapping[str, Any]) -> None:
    """Raise the refusal that explains the first fault of an edited table, if it has one."""
    if not edited["scale"]["base_max"]:
        raise refusals.LastItemNeeded
    _refuse_first(check_table(edited))


def require_valid_item(item: Mapping[str, Any]) -> None:
    """Refuse an item whose rule does not fit its points."""
    checks = RuleKind(item["kind"]).rule.agreements
    _refuse_first(fault for check in checks for fault in check((), item))


def _refuse_first(faults: Iterable[Fault]) -> None:
    for fault in faults:
        match fault.code:
            case "too_deep" | "too_many_parts" | "too_many_rows" | "too_large":
                raise refusals.TableTooLarge(MOST_PARTS, MOST_ROWS, DEEPEST)
            case "tiers_not_descending" | "bands_not_descending" | "duplicate_words":
                raise refusals.EntriesRepeat
            case "text_too_long":
                raise TextTooLong(int(fault.params["limit"]))
            case "text_empty" | "text_hidden":
                raise refusals.WordingNeeded
            case "out_of_range" | "too_many_decimals" | "negative":
                raise refusals.PointsOutOfRange(UNCAPPED)
            case _:
                raise refusals.RuleDoesNotFit
