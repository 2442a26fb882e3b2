"""Find the units in somebody's own list, and derive the short names and codes that it lacks."""

import re
import unicodedata
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace

from models.people.rules.unit_change import SHORT_NAME_LIMIT, shorten_name
from models.shared.text import fold, has_hidden

Cells = Sequence[str]

_LABEL = re.compile(r"(?:\(?[0-9]{1,3} ?[.)/]|[0-9]{1,3}(?= [^\d\s])|[-–•+*])\s*")
_OFFICES = {
    "head": r"(?:cụm|khối) trưởng|trưởng (?:cụm|khối)",
    "deputy": r"(?:cụm|khối) phó|phó (?:trưởng )?(?:cụm|khối)",
}
_OFFICE_NOTE = re.compile(rf"\s*[-–,:(]\s*(?:{'|'.join(_OFFICES.values())})\)?$", re.IGNORECASE)
_UNIT_HEADING = re.compile(
    r"(?:ten )?(?:cac )?(?:co quan|don vi|thanh vien)(?:[ ,/]+(?:don vi|thanh vien))*|units?"
)
_PERSON_HEADING = re.compile(r"dai dien|ho (?:va )?ten|lanh dao|thu truong|representative")
_ABBREVIATIONS = {
    r"(?:ủy|uỷ) ban nhân dân": "UBND",
    r"hội đồng nhân dân": "HĐND",
    r"mặt trận tổ quốc(?: việt nam)?": "MTTQ",
    r"trung học phổ thông": "THPT",
    r"trung học cơ sở": "THCS",
    r"bảo hiểm xã hội": "BHXH",
    r"quản lý thị trường": "QLTT",
}
_REGION = re.compile(r" (?:tỉnh|thành phố|khu vực|chi nhánh)\b.*")
_WORDS_OF_A_NAME = range(2, 6)
_SLUG_LIMIT = 26


@dataclass(frozen=True, slots=True)
class ListedUnit:
    """A line of the list. `person`, its representative, and `office` may be empty."""

    name: str
    short_name: str = ""
    person: str = ""
    office: str = ""


def split_pasted(text: str) -> list[Cells]:
    """Split pasted text into rows of cells. A single line is a list with semicolons."""
    lines = [line for line in text.splitlines() if line.strip()]
    if len(lines) == 1:
        lines = lines[0].split(";")
    return [re.split(r"[\t|;]", line) for line in lines]


def read_units(rows: Sequence[Cells]) -> list[ListedUnit]:
    """Return the units of a table or a list, without its titles, headings and numbering."""
    cleaned = [[_clean(cell) for cell in row] for row in rows]
    for at, row in enumerate(cleaned):
        headings = [fold(cell) for cell in row]
        names = [n for n, cell in enumerate(headings) if _UNIT_HEADING.fullmatch(cell)]
        if names:
            people = [n for n, cell in enumerate(headings) if _PERSON_HEADING.search(cell)]
            found = [
                _read_row(each, _get_cell(each, names), _get_cell(each, people))
                for each in _drop_unnumbered(cleaned[at + 1 :])
            ]
            break
    else:
        found = [_guess_row(row) for row in _drop_unnumbered(cleaned)]
    return add_short_names([each for each in found if _has_letters(each.name)])


def _clean(cell: str) -> str:
    line = " ".join(unicodedata.normalize("NFC", cell).split())
    return "".join(each for each in line if not has_hidden(each)).strip()


def _has_letters(text: str) -> bool:
    return any(map(str.isalpha, text))


def _get_cell(row: Cells, columns: Sequence[int]) -> str:
    return row[columns[0]] if columns and columns[0] < len(row) else ""


def _drop_unnumbered(rows: Sequence[Cells]) -> Sequence[Cells]:
    """In a numbered list the other lines are titles and signatures."""
    firsts = (next(filter(None, row), "") for row in rows)
    numbered = [
        row for row, x in zip(rows, firsts, strict=True) if x.isdecimal() or _LABEL.match(x)
    ]
    return numbered if numbered[1:] else rows


def _guess_row(row: Cells) -> ListedUnit:
    name, *others = [cell for cell in row if _has_letters(cell)] or [""]
    return _read_row(row, name, next(filter(_is_personal_name, others), ""))


def _is_personal_name(text: str) -> bool:
    words = text.split()
    capitalised = all(word.isalpha() and word.istitle() for word in words)
    return len(words) in _WORDS_OF_A_NAME and capitalised and not _find_office([text])


def _read_row(row: Cells, name: str, person: str) -> ListedUnit:
    label = _LABEL.match(name)
    bare = _OFFICE_NOTE.sub("", name[label.end() if label else 0 :].rstrip(" .,;"))
    return ListedUnit(bare, person=person, office=_find_office(row))


def _find_office(row: Cells) -> str:
    text = " ".join(row).lower()
    # The deputy first: “phó trưởng khối” holds the head's title.
    return next((each for each in ("deputy", "head") if re.search(_OFFICES[each], text)), "")


def add_short_names(units: Sequence[ListedUnit]) -> list[ListedUnit]:
    """Give each unit without a short name one, by its end where beginnings are alike."""
    short = [each.short_name or _shorten(each.name) for each in units]
    counts = Counter(map(fold, short))
    return [
        replace(each, short_name=each.short_name or _keep_end(_abbreviate(each.name)))
        if counts[fold(name)] > 1
        else replace(each, short_name=name)
        for each, name in zip(units, short, strict=True)
    ]


def _abbreviate(name: str) -> str:
    for words, letters in _ABBREVIATIONS.items():
        name = re.sub(words, letters, name, flags=re.IGNORECASE)
    return name


def _shorten(name: str) -> str:
    for step in (_abbreviate, lambda text: _REGION.sub("", text), _use_initials):
        if len(name) > SHORT_NAME_LIMIT:
            name = step(name)
    return shorten_name(name)


def _use_initials(name: str) -> str:
    """Write “Sở Nông nghiệp và Môi trường” as officials do: “Sở NN&MT”."""
    kind, _, rest = name.partition(" ")
    if kind not in ("Sở", "Phòng") or " và " not in rest:
        return name
    return f"{kind} {''.join('&' if x == 'và' else x[0].upper() for x in rest.split())}"


def _keep_end(name: str) -> str:
    if len(name) <= SHORT_NAME_LIMIT:
        return name
    end = name[1 - SHORT_NAME_LIMIT :]
    return f"…{end.partition(' ')[2] or end}"


def make_slug(name: str) -> str:
    """Turn a name into a code: “Cụm thi đua số 10” becomes `cum-thi-dua-so-10`."""
    return "-".join(re.findall("[a-z0-9]+", fold(name)))[:_SLUG_LIMIT].strip("-") or "x"


def describe_cluster(name: str) -> dict[str, object]:
    """Derive the roster's kind, number and the letters that end the numbers of papers."""
    is_bloc = fold(name).startswith("khoi")
    found = re.search(r"\b[1-9][0-9]{0,2}\b", name)
    return {
        "kind": "khoi" if is_bloc else "cum",
        "number": int(found[0]) if found else None,
        "short_name": ("KTĐ" if is_bloc else "CTĐ") + (found[0] if found else ""),
    }
