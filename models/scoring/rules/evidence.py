"""Parse typed evidence: a decision's number, date and issuer, or a link.

Text is accepted with or without diacritics and is normalised, so that the same decision or page is
recognised wherever it is used.
"""

import re
import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from hashlib import sha256
from ipaddress import ip_address
from itertools import product
from urllib.parse import SplitResult, urlsplit

from models.criteria.rules.settings import EvidenceType
from models.criteria.rules.table import CriteriaTable, Item
from models.scoring.refusals import DecisionIncomplete, NotALink
from models.scoring.rules.stages import Stage
from models.shared.grammar.vocabulary import ENDING
from models.shared.refusals import DateInFuture, NoSuchDay, TextTooLong
from models.shared.text import clean_line, fold_text

PIECES_AT_MOST = 20
"""The most files and links that one item of a sheet can have."""
NAME_LIMIT = 100
URL_LIMIT = 1000
NUMBER_LIMIT = 60
ISSUER_LIMIT = 200
TYPED_LIMIT = 400
"""The most characters in a message that names a decision."""


@dataclass(frozen=True, slots=True)
class Decision:
    """An official decision: its number and sign as typed, its date and its issuer."""

    number: str
    on: date
    issuer: str


def list_asked_types(table: CriteriaTable, item: Item) -> tuple[EvidenceType, ...]:
    """Return the types of evidence that a unit must supply for an item, without automatic ones."""
    known = (table.evidence_types.get(code) for code in item.evidence)
    return tuple(
        evidence_type
        for evidence_type in known
        if evidence_type is not None and not evidence_type.auto
    )


def list_asked_formats(table: CriteriaTable, item: Item) -> tuple[str, ...]:
    """Return the formats asked for an item's evidence; empty if some type takes any format."""
    asked = list_asked_types(table, item)
    if not all(evidence_type.formats for evidence_type in asked):
        return ()
    return tuple(dict.fromkeys(one for evidence_type in asked for one in evidence_type.formats))


def asks_decision(table: CriteriaTable, item: Item) -> bool:
    """Return whether an item's evidence includes a decision with a number, date and issuer."""
    return any(evidence_type.decision for evidence_type in list_asked_types(table, item))


def accepts_late_evidence(item: Item, stage: Stage, *, handed_in: bool, told: bool) -> bool:
    """Return whether a submitted sheet still accepts evidence for an item.

    The criteria table must allow it (a grade that others give may come after the deadline). Once
    the unit is `told` its appraisal, evidence comes only with an explanation.
    """
    accepted = stage in (Stage.SCORING, Stage.APPRAISAL)
    return item.late_evidence_allowed and handed_in and accepted and not told


# -- a decision -------------------------------------------------------------------------------

_DATES = (
    re.compile(
        r"(?:ng[àa]y\s*)?(?<!\d)(?P<day>\d{1,2})\s*th[áa]ng\s*(?P<month>\d{1,2})\s*[,/]?\s*"
        r"n[ăa]m\s*(?P<year>\d{4})(?!\d)",
        re.IGNORECASE,
    ),
    re.compile(
        r"(?:ng[àa]y\s*)?(?<![\d/.\-])(?P<day>\d{1,2})(?P<sep>\s?/\s?|[.\-])(?P<month>\d{1,2})"
        r"(?P=sep)(?P<year>\d{4}|\d{2})(?![\d/\-]|\.\d)",
        re.IGNORECASE,
    ),
    re.compile(
        r"(?:ng[àa]y\s*)?(?<![\d/.\-])(?P<year>\d{4})-(?P<month>\d{2})-(?P<day>\d{2})(?![\d/\-])",
        re.IGNORECASE,
    ),
)
_CENTURY = 2000
_FIRST_YEAR = 1945
"""The State has issued decisions since this year; an earlier one is a typing error."""
_DASH = "\\-\u2010\u2011\u2012\u2013\u2014\u2212"
_SIGN = rf"(?:\s*/\s*[^\W_]+|[{_DASH}.][^\W_]+)"
_SPACED_SIGN = rf"(?:\s*[/{_DASH}.]\s*[^\W_]+)"
_NAMED = r"\b(?:s[ốo]|no)\b\s*[.:]?\s*"
_NUMBERS = (
    # The whole of what stands apart may hold spaces around its dashes: "Số 123/QĐ - UBND".
    re.compile(rf"(?:.*{_NAMED})?(?P<number>\d+[^\W\d_]*{_SPACED_SIGN}+)\s*$", re.IGNORECASE),
    re.compile(rf".*?{_NAMED}(?P<number>\d+[^\W\d_]*{_SIGN}*)", re.IGNORECASE),
    re.compile(
        rf".*?(?<![\w/])(?P<number>\d+[^\W\d_]*\s*/\s*(?:\d{{4}}\s*/\s*)?[^\W\d_][^\W_]*{_SIGN}*)",
        re.IGNORECASE,
    ),
)
_LEADING = re.compile(
    r"^(?:(?:c[ủu]a|do|b[ởo]i|by|of|from|(?:c[ơo] quan |n[ơo]i )?ban h[àa]nh|issued by)\b\s*:?|"
    r"(?:ng[àa]y|s[ốo]|c[ơo] quan)\s*(?::|$)|[:.\s])+",
    re.IGNORECASE,
)
_TRAILING = re.compile(rf"(?:\s*\b(?:ban h[àa]nh|k[ýy]|cháu|{ENDING})|[.:\s])+$", re.IGNORECASE)
_OF_WHOM = re.compile(r".*?\b(?:c[ủu]a|do|of|by)\b\s*(?P<who>.+)", re.IGNORECASE)
_TITLES = (
    *("quyet dinh", "qd", "bang khen", "giay khen", "co thi dua", "cong van", "nghi quyet"),
    *("thong bao", "van ban", "ban hanh", "theo", "can cu", "decision", "kem"),
    *("ke hoach", "bien ban", "to trinh"),
)
_REPORT = ("báo cáo", "bao cao")
"""This title is not folded, since “Báo Cao Bằng” is an issuer."""
_CITING = re.compile(r"\w.*\b(?:theo|can cu|per|according to)\b")


def parse_decision(text: str, today: date, *, needs_issuer: bool = True) -> Decision:
    """Parse a decision's number, date and issuer from one message.

    Accepts "Số 123/QĐ-UBND ngày 12/03/2026 của UBND tỉnh" and "123/QĐ-UBND; 12 tháng 3 năm 2026;
    UBND tỉnh", with or without diacritics. Raises DecisionIncomplete, NoSuchDay, DateInFuture,
    TextTooLong, HiddenCharacters, NothingTyped.
    """
    joined_lines = "; ".join(row.strip() for row in text.splitlines() if row.strip())
    line = clean_line(joined_lines, TYPED_LIMIT)
    on, rest = _take_date(line)
    number, before, behind = _take_number(rest)
    issuer = ", ".join(_iterate_issuers(behind)) or ", ".join(_iterate_issuers(before))
    given = {"number": number, "date": on, "issuer": issuer or not needs_issuer}
    missing = tuple(part for part, value in given.items() if not value)
    if missing or on is None:
        raise DecisionIncomplete(missing)
    if on > today:
        raise DateInFuture(on)
    for value, limit in ((number, NUMBER_LIMIT), (issuer, ISSUER_LIMIT)):
        if len(value) > limit:
            raise TextTooLong(limit)
    return Decision(number, on, issuer)


def names_document(text: str) -> bool:
    """Say whether a text only names a document, perhaps without its date or its issuer.

    An answer that cites one does not: “5 điểm, theo báo cáo số 45/BC ngày 15/10/2026”.
    """
    if len(text) > TYPED_LIMIT:
        return False
    line = "; ".join(text.splitlines())
    day = _find_date(line)
    number, before, _ = _take_number(line.replace(day[0], ";") if day else line)
    lead = " ".join(before).strip()
    if not number or any(map(str.isdigit, lead)) or _CITING.match(fold_text(lead)):
        return False

    is_called_number = bool(re.match(_NAMED, lead, re.IGNORECASE)) or _begins_with_title(lead)
    has_sign = any(map(str.isalpha, number))
    return sum((day is not None, is_called_number, has_sign)) > 1


def is_kind_of_document(words: str) -> bool:
    """Say whether words are only a kind of document, such as “Báo cáo” or “Kế hoạch”."""
    return fold_text(words) in (*_TITLES, *_REPORT)


def _begins_with_title(text: str) -> bool:
    return fold_text(text).startswith(_TITLES) or text.casefold().startswith(_REPORT)


def _take_date(line: str) -> tuple[date | None, str]:
    """Return the date in `line`, and the line with a semicolon in the date's place."""
    match = _find_date(line)
    if match is None:
        return None, line
    return _read_day(match), f"{line[: match.start()]};{line[match.end() :]}"


def _find_date(line: str) -> re.Match[str] | None:
    matches = (shape.search(line) for shape in _DATES)
    return next(filter(None, matches), None)


def _read_day(match: re.Match[str]) -> date:
    year = int(match["year"])
    if len(match["year"]) == len("26"):
        year += _CENTURY
    try:
        day = date(year, int(match["month"]), int(match["day"]))
    except ValueError:
        raise NoSuchDay(match[0]) from None
    if day.year < _FIRST_YEAR:
        raise NoSuchDay(match[0])
    return day


def _take_number(rest: str) -> tuple[str, list[str], list[str]]:
    """Return the decision's number and sign, and the parts of the text before and after it."""
    parts = [part.strip() for part in re.split("[;,]", rest)]
    for shape, place in product(_NUMBERS, range(len(parts))):
        part = parts[place]
        match = shape.match(part)
        if match:
            before = [*parts[:place], part[: match.start("number")]]
            return (
                _normalize_number(match["number"]),
                before,
                [part[match.end() :], *parts[place + 1 :]],
            )
    return "", parts, []


def _normalize_number(number: str) -> str:
    """Remove a number's spaces and trailing punctuation, and turn its dashes into hyphens."""
    return re.sub(f"[{_DASH}]", "-", re.sub(r"\s", "", number)).rstrip("-.")


def _iterate_issuers(parts: list[str]) -> Iterator[str]:
    """Yield the issuer's name from each part, without titles ("Quyết định …") and filler words."""
    for part in parts:
        name = part
        if _begins_with_title(part):
            of_whom = _OF_WHOM.match(part)
            name = of_whom["who"] if of_whom else ""
        bare = _TRAILING.sub("", _LEADING.sub("", name.strip())).strip(f" {_DASH}")
        if any(letter.isalpha() for letter in bare):
            yield bare


def make_decision_key(number: str, on: date | None) -> str:
    """Normalise a decision's number for comparing; return an empty string without a number.

    Drops case, diacritics, spaces and leading zeros, and adds the year, as numbering restarts each
    year: " 05/QĐ–UBND" of 2026 is "5/qd-ubnd@2026".
    """
    # Old fonts have left eths (ð) in many a file where a đ was meant.
    folded = fold_text(number).replace(" ", "").replace("ð", "d")
    bare = re.sub(f"[{_DASH}]", "-", folded).lstrip("0")
    year = on.year if on else ""
    return f"{bare[:NUMBER_LIMIT]}@{year}" if bare else ""


# -- a link -----------------------------------------------------------------------------------

_SCHEME = re.compile(r"[a-z][a-z0-9+.\-]*:(?!\d)|www\.", re.IGNORECASE)
_PORTS = {"http": 80, "https": 443}
_INSIDE = ("local", "localhost", "localdomain", "internal", "intranet", "lan", "home", "corp")
_NOT_NAMES = (*_INSIDE, "test", "example", "invalid", "onion", "arpa")
_LABEL = re.compile(r"[^\W_](?:[\w\-]*[^\W_])?")


def reads_as_link(text: str) -> bool:
    """Return whether the text looks like an attempt to type a web address."""
    return bool(_SCHEME.match(text.strip())) and (len(text.split()) == 1 or "://" in text)


def parse_link(text: str) -> str:
    """Validate and return a typed address: http or https, with a host, without a password.

    Any host is taken: it is shown and never fetched. Raises NotALink, TextTooLong,
    HiddenCharacters, NothingTyped.
    """
    url = clean_line(text, URL_LIMIT)
    parts = _split_url(url)
    if parts is None or any(character.isspace() for character in url):
        raise NotALink
    if parts.scheme not in _PORTS or not parts.hostname or parts.username is not None:
        raise NotALink
    return url


def _split_url(url: str) -> SplitResult | None:
    try:
        parts = urlsplit(url)
        _port = parts.port  # reading it is what finds a wrong one
    except ValueError:
        return None
    return parts


def hash_link(url: str) -> str:
    """Return the hexadecimal hash that identifies the page of an address from `parse_link`.

    The scheme, the case of the host, a default port, a trailing slash and the fragment are ignored.
    """
    parts = urlsplit(url)
    host = (parts.hostname or "").rstrip(".")
    port = "" if parts.port in (None, _PORTS[parts.scheme]) else f":{parts.port}"
    query = f"?{parts.query}" if parts.query else ""
    return sha256(f"{host}{port}{parts.path.rstrip('/')}{query}".encode()).hexdigest()


def get_link_host(url: str) -> str:
    """Return the host of an address from `parse_link`."""
    return urlsplit(url).hostname or ""


def is_public_link(url: str) -> bool:
    """Return whether the host looks publicly reachable, so that a button to it makes sense."""
    host = get_link_host(url).rstrip(".")
    try:
        return ip_address(host).is_global
    except ValueError:
        labels = host.split(".")
    last = labels[-1]
    if len(labels) == 1 or last in _NOT_NAMES or not all(map(_LABEL.fullmatch, labels)):
        return False
    return last.startswith("xn--") or last.isalpha()


def clean_file_name(name: str) -> str:
    """Normalise a file's name to one NFC line of at most 100 characters, keeping its extension."""
    line = " ".join(unicodedata.normalize("NFC", name).split())
    if len(line) <= NAME_LIMIT:
        return line
    ending = line[line.rfind(".") :] if "." in line[-6:] else ""
    return line[: NAME_LIMIT - len(ending) - 1] + "…" + ending
