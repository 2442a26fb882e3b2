"""Parse a pasted or uploaded list of units, and derive the short names and codes that it lacks."""

import re
import unicodedata
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from models.admin.rules.unit_line import OFFICES, find_office, read_personal_name, split_line
from models.people.rules.unit_change import SHORT_NAME_LIMIT, shorten_name
from models.shared.grammar.name_parsing import PUBLIC_BODY
from models.shared.spaced_cells import SPACED_TAB, restore_tabs
from models.shared.text import fold_text, has_hidden, make_spelling_key

Cells = Sequence[str]

_LABEL = re.compile(r"(?:\(?[0-9]{1,3} ?[.)/]|[0-9]{1,3}(?= [^\d\s])|[-–•+*])\s*")
_LIST_TAB = re.compile(r"(^[0-9]{1,3}[.)]?(?=\t\t)|(?<![^\t])[-–•+*](?=\t[^\W\d]))\t")
"""Word writes a tab after an automatic number or bullet."""
_NUMBERED_BY_HAND = re.compile(r"[0-9]{1,3}[.)/]? [^\W\d]")
"""Takes “3. Cục Thuế”, and leaves a row whose number is followed by two spaces."""
_UNIT_HEADING = re.compile(
    r"(?:ten )?(?:cac )?(?:co quan|don vi|thanh vien)(?:[ ,/]+(?:don vi|thanh vien))*|units?"
)
_PERSON_HEADING = re.compile(r"dai dien|ho (?:va )?ten|lanh dao|thu truong|representative")
_OTHER_HEADING = re.compile(r"(?:s|so )?tt$|ghi chu|chuc |vai tro|dia chi")
_REGION = re.compile(
    r" (?:tỉnh(?! (?:ủy|uỷ|đoàn|hội))|thành phố|[kK]hu vực|(?:[-–] )?[cC]hi nhánh)\b.*"
)
_SLUG_LIMIT = 26
_NEXT_BODY = re.compile(rf"(?:, |(?<!HĐND) và )(?:và )?(?=(?:[Cc]ác )?{PUBLIC_BODY})")
_INTRODUCTION = re.compile(rf"(?:[^:]*(?::| gồm(?: có)?:?) ?|{_LABEL.pattern})?(?={PUBLIC_BODY})")
_NUMBER_WORDS = ("hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín", "mười")
_NUMBERS = {fold_text(word): number for number, word in enumerate(_NUMBER_WORDS, 2)}
_COUNT = re.compile(
    rf"\b(?:gồm|có|là)(?: có)?:? ([0-9]{{1,2}}|{'|'.join(_NUMBER_WORDS)})(?: \(\w+(?: \w+)?\))?"
    r" (?:đơn vị|cơ quan|thành viên|sở|trường(?! hợp)|xã|phường|công ty|doanh nghiệp"
    r"|đảng (?:ủy|uỷ|bộ)|chi bộ|công đoàn|bệnh viện|ngân hàng)\b",
    re.IGNORECASE,
)
_LIST_BEGINS = re.compile(r"[^:]*: ?|.*? (?:gồm(?: có)?|là) ")
_NEXT_SENTENCE = re.compile(r"(?<=\w[a-zà-ỹ])\. ")
_PLURAL = re.compile(r"[Cc]ác (sở|ban|phòng|xã|phường|huyện|trường|tỉnh|cục):? ", re.IGNORECASE)
_DIVIDER = re.compile(r", (?:và )?| và ")
_LIKELY_COMMA = re.compile(r", (?:và |(?![^,]* và ))")
_NO_UNIT = re.compile(
    r"(?:[ivx]+\W+)?(?:(?:cum|khoi)(?: thi dua| so| \d| [ivx]+\b| cac )|danh sach|tong (?:cong|so)"
    r"|noi nhan|(?:gom|giao(?! duc| thong)|phan cong)\b|dieu \d|cac (?:don vi|thanh vien))"
)
_APPOINTMENT = re.compile(r"(?:(?<=trưởng)|(?<=phó)|(?<=khối)|(?<=cụm)|(?<=[0-9]))(?:[,;.]| và) |;")
_OFFICE = re.compile("|".join(OFFICES.values()), re.IGNORECASE)
_BRANCH = re.compile(r"(?:số|cơ sở|phân hiệu|chi nhánh|khu)\b")
"""Words in small letters with which a name goes on to be that of another unit."""
_HOLDS_OFFICE = re.compile(rf" (?:là|làm) (?:{_OFFICE.pattern})$", re.IGNORECASE)
NAME, PERSON, OFFICE, SKIP = "name", "person", "office", "skip"
"""The roles of a column."""


@dataclass(frozen=True, slots=True)
class ListedUnit:
    """A line of the list. `person`, its representative, and `office` may be empty."""

    name: str
    short_name: str = ""
    person: str = ""
    office: str = ""


@dataclass(frozen=True, slots=True)
class ListedRow:
    """A row of the list and the unit that it would make; `is_unit` says whether it does."""

    cells: Cells
    unit: ListedUnit
    is_unit: bool
    is_doubtful: bool = False
    """It is left out, although it sounds like a unit."""


def split_pasted(text: str) -> list[Cells]:
    """Split pasted text into rows of cells. A single line is a list with semicolons."""
    lines = [line for line in text.splitlines() if line.strip()]
    lines = _mend_table(lines) if lines else []
    if len(lines) == 1 and not _split_counted(_clean_cell(lines[0])):
        lines = lines[0].split(";")
    rows: list[Cells] = []
    for line in lines:
        cells = re.split(r"[\t|;]", line)
        names = (cell.rpartition(":")[2] for cell in cells)
        is_list = "\t" not in line and sum(map(sounds_like_unit, names)) > 1
        if "\t" not in line and _split_counted(_clean_cell(line)):
            cells = [line]
        rows += [[cell] for cell in cells] if is_list else [cells]
    return rows


def _mend_table(lines: list[str]) -> list[str]:
    """Restore the tabs of a table that came through a chat, and fit its rows to its headings."""
    restored = restore_tabs("\n".join(lines)).split("\n")
    rows = [[_clean_cell(cell) for cell in line.split("\t")] for line in restored]
    first, roles = _find_headings(rows)
    if not first or len(rows[first - 1]) == 1:
        return restored if restored != lines and _has_whole_names(rows) else lines

    if restored != lines and any(map(_NUMBERED_BY_HAND.match, lines[first:])):
        return lines  # it was typed, so its pairs of spaces are no tabs

    width = len(rows[first - 1])
    mended = restored[:first]
    for line in restored[first:]:
        lacking = width - 1 - mended[-1].count("\t")
        if line.startswith("\t") and "\t" in mended[-1] and line.count("\t") == lacking:
            mended[-1] += line  # an empty paragraph has broken the row
        elif restored != lines and "\t" not in line:
            mended.append(_fit_spaced_row(line, width, roles))
        else:
            mended.append(_drop_list_tabs(line, width))
    return mended


def _drop_list_tabs(line: str, width: int) -> str:
    surplus = line.count("\t") + 1 - width
    return _LIST_TAB.sub(r"\1 ", line, count=surplus) if surplus > 0 else line


def _fit_spaced_row(line: str, width: int, roles: Mapping[int, str]) -> str:
    """Split a row with too many pairs of spaces: the surplus is in a person's or a unit's name."""
    cells = _drop_list_tabs(line.replace(SPACED_TAB, "\t"), width).split("\t")
    length = len(cells) - width + 1
    spans = {role: slice(at, at + length) for at, role in roles.items()}
    if length > 1:
        is_in_person = PERSON in spans and read_personal_name(" ".join(cells[spans[PERSON]]))
        span = spans[PERSON if is_in_person else NAME]
        cells[span] = [" ".join(cells[span])]
    return "\t".join(cells)


def _has_whole_names(rows: Sequence[Cells]) -> bool:
    """Say whether rows without headings have a number, a person or an office in a further cell."""
    split = [row for row in rows if len(row) > 1]
    return all(
        any(not _has_letters(cell) or find_office(cell) or read_personal_name(cell) for cell in row)
        and not any(re.fullmatch(PUBLIC_BODY, cell) or cell[:1].islower() for cell in row)
        and sum(map(_has_letters, row)) > 1
        for row in split
    )


def read_list(rows: Sequence[Cells], roles: Mapping[int, str] | None = None) -> list[ListedRow]:
    """Read each row that holds words. `roles` are those of the columns, if they were chosen."""
    tidy = ([_clean_cell(cell) for cell in row] for row in rows)
    cleaned = _split_sentences([row for row in tidy if any(map(_has_letters, row))])
    first, named = _find_headings(cleaned)
    columns = roles or named
    if NAME in columns.values():
        units = [_read_columns(row, columns) for row in cleaned]
    else:
        units = list(map(_guess_row, cleaned))
    taken = [at for at in _list_members(cleaned, units, first) if _has_letters(units[at].name)]
    repeated = _merge_offices(cleaned, units, taken)
    taken = [at for at in taken if at not in repeated]
    listed = [units[at] for at in taken]
    taken = [at for at in taken if not _is_appointment(cleaned[at], units[at], listed)]
    for at in taken:
        units[at] = replace(units[at], name=_HOLDS_OFFICE.sub("", units[at].name))
    _read_appointments(cleaned, units, taken)
    for at, unit in zip(taken, add_short_names([units[at] for at in taken]), strict=True):
        units[at] = unit
    known = {make_spelling_key(units[at].name) for at in taken}
    members = set(taken)
    return [
        ListedRow(
            row,
            unit,
            at in members,
            any(
                sounds_like_unit(name) and make_spelling_key(name.strip(" .")) not in known
                for name in (unit.name, " ".join(row).rpartition(": ")[2])
            )
            and not unit.office,
        )
        for at, (row, unit) in enumerate(zip(cleaned, units, strict=True))
    ]


def sounds_like_unit(text: str) -> bool:
    """Say whether a text begins with a kind of public body, such as “Sở” or “Xã”."""
    return re.match(PUBLIC_BODY, _drop_numbering(text.strip())) is not None


def _split_sentences(rows: Sequence[Cells]) -> list[Cells]:
    """Give a row to each unit of a sentence: “Gồm: Sở Nội vụ, Sở Tư pháp và Sở Y tế”."""
    split: list[Cells] = []
    above = (" ".join(filter(None, row)) for row in rows[:-1])
    has_one_line = all(text.endswith(":") or _NO_UNIT.match(fold_text(text)) for text in above)
    for row in rows:
        text = " ".join(filter(None, row))
        is_whole_list = has_one_line and row is rows[-1] and sum(map(bool, row)) == 1
        start = _INTRODUCTION.match(text) if sum(map(bool, row)) == 1 else None
        names = _NEXT_BODY.split(text[start.end() :]) if start else []
        is_introduced = start and not _LABEL.fullmatch(start[0] or "-")
        if sum(map(bool, row)) == 1 and (counted := _split_counted(text)):
            split += [[line] for line in counted]
        elif start and len(names) > (1 if is_introduced or len(rows) <= 1 else 2):
            office = start[0] if find_office(start[0]) else ""
            split += [[f"- {office}{name}" if len(rows) > 1 else name] for name in names]
        elif is_whole_list and text.count(", ") > 1 and len(names) <= 1:
            opening = _LIST_BEGINS.match(text)
            listed = text[opening.end() if opening else 0 :]
            split += [[f"- {name}"] for name in _divide_fully([listed], at_last_and=True)]
        else:
            split.append(row)
    return [row for row in split if any(map(_has_letters, row))]


def _divide_fully(parts: Sequence[str], *, at_last_and: bool) -> list[str]:
    """Divide the parts of a list at every comma and, if asked, at the “và” before its last name."""
    groups = [re.split(", (?:và )?", part) for part in parts]
    if at_last_and and groups and ", và " not in parts[-1]:
        groups[-1][-1:] = groups[-1][-1].rsplit(" và ", 1)
    return [name[:1].upper() + name[1:] for group in groups for name in _spread_kind(group)]


def _read_count(written: str) -> int:
    return int(written) if written.isdecimal() else _NUMBERS.get(fold_text(written), 0)


def find_stated_count(rows: Sequence[Cells]) -> int | None:
    """Return how many units the list says it has: “Cụm gồm 5 đơn vị”. None unless it says one."""
    counts = {_read_count(count) for row in rows for count in _COUNT.findall(" ".join(row))}
    return counts.pop() if len(counts) == 1 else None


def _split_counted(text: str) -> list[str]:
    """Split a sentence that counts and names the units into its opening and a line for each.

    Every comma divides if that gives the stated count; otherwise only one before a known word.
    """
    count = _COUNT.search(text)
    begins = _LIST_BEGINS.match(text, count.end()) if count else None
    if not count or not begins:
        return []
    listed, *rest = _NEXT_SENTENCE.split(text[begins.end() :], maxsplit=1)
    parts = [part.strip(" .").removeprefix("và ") for part in listed.split(";")]
    certain = [name for part in parts if part for name in _NEXT_BODY.split(part)]
    # In “Sở Văn hóa, Thể thao và Du lịch” the last two belong to the first.
    likely = [name for part in certain for name in _spread_kind(_LIKELY_COMMA.split(part))]
    readings = [likely, *(_divide_fully(certain, at_last_and=x) for x in (False, True))]
    fallback = certain if len(certain) > 1 or listed.count(", ") <= 1 else readings[-1]
    names = next((x for x in readings if len(x) == _read_count(count[1])), fallback)
    opening = text[: begins.end()].rstrip(": ") + ":"
    return (
        [opening, *(f"- {name}" for name in names), *rest]
        if _DIVIDER.search(listed) or len(names) > 1
        else []
    )


def _spread_kind(names: Sequence[str]) -> list[str]:
    """Write out “các sở Y tế, Xây dựng” as “Sở Y tế” and “Sở Xây dựng”."""
    plural = _PLURAL.match(names[0])
    if plural is None:
        return list(names)
    return [f"{plural[1].capitalize()} {name}" for name in (names[0][plural.end() :], *names[1:])]


def list_divisions(name: str, *, is_short: bool = False) -> list[tuple[str, str]]:
    """List the ways to make two names of one: at a comma and, if units are missing, at “và”."""
    divisions = []
    for divider in _DIVIDER.finditer(name):
        halves = [name[: divider.start()], name[divider.end() :]]
        if all(map(_has_letters, halves)) and (is_short or "," in divider[0]):
            first, second = halves if sounds_like_unit(halves[1]) else _spread_kind(halves)
            if (plural := _PLURAL.match(name)) and _DIVIDER.search(second):
                second = plural[0] + halves[1]
            divisions.append((first, second))
    return divisions


def _find_headings(rows: Sequence[Cells]) -> tuple[int, dict[int, str]]:
    """Return the first row below the headings, and the columns that these name."""
    for at, row in enumerate(rows):
        headings = [fold_text(cell) for cell in row]
        names = [n for n, cell in enumerate(headings) if _UNIT_HEADING.fullmatch(cell)]
        has_unit = any(map(sounds_like_unit, row))
        if names and not has_unit and not _lists_member(headings):
            people = [n for n, cell in enumerate(headings) if _PERSON_HEADING.search(cell)]
            others = dict.fromkeys(range(max(map(len, rows))), OFFICE)
            return at + 1, others | dict.fromkeys(people[:1], PERSON) | {names[0]: NAME}
    return 0, {}


def _read_columns(row: Cells, roles: Mapping[int, str]) -> ListedUnit:
    def read(role: str) -> str:
        return next((cell for at, cell in enumerate(row) if roles.get(at) == role and cell), "")

    shown = [cell for at, cell in enumerate(row) if roles.get(at, SKIP) != SKIP]
    return _read_row(shown, read(NAME), read(PERSON))


def _list_members(rows: Sequence[Cells], units: Sequence[ListedUnit], first: int) -> list[int]:
    """Leave out titles and signatures: what stands around a numbered list, or names the cluster."""

    def is_title(at: int) -> bool:
        if first and _UNIT_HEADING.fullmatch(fold_text(units[at].name)):
            return True  # a further table or page repeats the headings
        text = next(filter(_has_letters, rows[at]))
        introduces = text.endswith(":") or _NO_UNIT.match(fold_text(_drop_numbering(text)))
        return bool(introduces) and not sounds_like_unit(units[at].name)

    ends = (at for at, row in enumerate(rows) if fold_text(" ".join(row)).startswith("noi nhan"))
    places = [at for at in range(first, next(ends, len(rows))) if not is_title(at)]
    firsts = {at: next(filter(None, rows[at])) for at in places}
    numbered = [at for at, text in firsts.items() if text.isdecimal() or _LABEL.match(text)]
    listed = [units[at] for at in places]
    if len(numbered) <= 1 or all(_is_appointment(rows[at], units[at], listed) for at in numbered):
        return places

    def belongs(at: int) -> bool:
        is_next = at == numbered[-1] + 1 or (first and at == numbered[0] - 1)
        is_near = is_next and sounds_like_unit(units[at].name)
        return numbered[0] <= at <= numbered[-1] or bool(units[at].office or is_near)

    return list(filter(belongs, places))


def _merge_offices(
    rows: Sequence[Cells], units: list[ListedUnit], taken: Sequence[int]
) -> set[int]:
    """Where a line such as “Cụm trưởng: …” repeats a unit, give it the office; return the line."""
    plain = {make_spelling_key(units[at].name): at for at in taken if not units[at].office}
    repeated = set()
    for at in taken:
        unit = units[at]
        before = " ".join(rows[at]).partition(units[at].name)[0]
        names_one_office = len(_list_offices(" ".join(rows[at]))) == 1
        is_repeated = not unit.person and make_spelling_key(unit.name) in plain
        if find_office(before) and names_one_office and is_repeated:
            own = plain[make_spelling_key(unit.name)]
            units[own] = replace(units[own], office=unit.office)
            repeated.add(at)
    return repeated


def _list_offices(text: str) -> set[str]:
    return set(map(find_office, _OFFICE.findall(text)))


def _find_name(name: str, text: str) -> re.Match[str] | None:
    """Find a unit's whole name: “Xã An Lạc” is not found in “Xã An Lạc Tây”."""
    if not name or name.casefold() not in text.casefold():
        return None
    for match in re.finditer(rf"(?<!\w){re.escape(name)}(?!\w) ?", text, re.IGNORECASE):
        rest = text[match.end() :]
        goes_on = rest[:1].isupper() or rest[:1].isdigit() or _BRANCH.match(rest)
        if not goes_on or _OFFICE.match(rest):
            return match
    return None


def _is_appointment(row: Cells, unit: ListedUnit, listed: Sequence[ListedUnit]) -> bool:
    """Say whether a row gives an office to another listed unit, and is no unit itself."""
    if not unit.office or unit.person:
        return False
    if any(other.name == unit.name and not other.office for other in listed):
        return True

    text = " ".join(filter(None, row))
    names = [other.name for other in listed if other.name != unit.name]
    named = [name for name in names if _find_name(name, text)]
    if not named:
        return False

    # A unit may be called after another, or have it as its address: “Công an xã An Lạc”.
    if find_office(unit.name):
        begins_with_other = any(unit.name.casefold().startswith(name.casefold()) for name in named)
        return begins_with_other or not sounds_like_unit(unit.name)
    is_called_after = any(_find_name(name, unit.name) for name in named)
    return not (is_called_after or sounds_like_unit(unit.name) or _LABEL.match(text))


def _split_appointments(text: str, names: Sequence[str]) -> list[str]:
    """Split a sentence into a part for each office, whether it stands before its unit or after."""
    parts = []
    for clause in _APPOINTMENT.split(text):
        offices = list(_OFFICE.finditer(clause))
        if len(offices) <= 1:
            cuts = []
        elif any(_find_name(name, clause[: offices[0].start()]) for name in names):
            cuts = [office.end() for office in offices]
        else:
            cuts = [office.start() for office in offices]
        parts += [clause[start:end] for start, end in pairwise([0, *cuts, len(clause)])]
    return parts


def _read_appointments(
    rows: Sequence[Cells], units: list[ListedUnit], taken: Sequence[int]
) -> None:
    """Read offices from sentences around the list: “Giao Sở Y tế làm Cụm trưởng”."""
    others = set(range(len(rows))) - set(taken)
    names = [units[at].name for at in taken]
    parts = (
        part for at in sorted(others) for part in _split_appointments(" ".join(rows[at]), names)
    )
    held = {units[at].office for at in taken}
    for part in parts:
        if (office := find_office(part)) and office not in held:
            named = [at for at in taken if units[at].name.casefold() in part.casefold()]
            if named:
                at = max(named, key=lambda place: len(units[place].name))
                units[at] = replace(units[at], office=office)
                held.add(office)


def list_roles(rows: Sequence[ListedRow]) -> dict[int, str]:
    """Say for each column what was mostly read from it."""
    counts: dict[int, Counter[str]] = {}
    for row in rows:
        for at, cell in enumerate(row.cells) if row.is_unit else ():
            texts = {NAME: row.unit.name, PERSON: row.unit.person}
            role = next((role for role, text in texts.items() if text and text in cell), "")
            counts.setdefault(at, Counter())[role or (OFFICE if find_office(cell) else "")] += 1
    column_roles = {
        at: [role for role, _ in own.most_common() if role] for at, own in counts.items()
    }
    return {at: roles[0] if roles else SKIP for at, roles in column_roles.items()}


def _lists_member(row: Cells) -> bool:
    """Return whether “thành viên” in this row is a unit's role and not a column's heading."""
    others = [cell for cell in row if cell != "thanh vien" and _has_letters(cell)]
    patterns = (_UNIT_HEADING, _PERSON_HEADING, _OTHER_HEADING)
    has_heading = any(pattern.match(cell) for cell in others for pattern in patterns)
    return "thanh vien" in row and bool(others) and not has_heading


def _clean_cell(cell: str) -> str:
    line = " ".join(unicodedata.normalize("NFC", cell).split())
    return "".join(character for character in line if not has_hidden(character)).strip()


def _has_letters(text: str) -> bool:
    return any(map(str.isalpha, text))


def _guess_row(row: Cells) -> ListedUnit:
    """Take the first cell that names a unit; a person or an office may stand before it."""
    cells = [_drop_numbering(cell) for cell in row if _has_letters(cell)] or [""]
    name = next((cell for cell in cells if split_line(cell)[0]), cells[0])
    people = (read_personal_name(cell) or split_line(cell)[1] for cell in cells if cell != name)
    return _read_row(row, name, next(filter(None, people), ""))


def _drop_numbering(cell: str) -> str:
    label = _LABEL.match(cell)
    return cell[label.end() if label else 0 :].rstrip(" .,;")


def _read_row(row: Cells, name_cell: str, person_cell: str) -> ListedUnit:
    name, person = split_line(_drop_numbering(name_cell))
    if not name:  # a unit may be called after a person, as wards and schools are
        name = person
        person = ""
    person = split_line(person_cell)[1] or person_cell or person
    return ListedUnit(name, person=person, office=find_office(" ".join(row)))


def add_short_names(units: Sequence[ListedUnit]) -> list[ListedUnit]:
    """Fill in missing short names; where two would be equal, shorten the full names less."""
    proposals = [unit.short_name or _propose_short_name(unit.name) for unit in units]
    counts = Counter(map(make_spelling_key, proposals))
    return [
        replace(unit, short_name=unit.short_name or shorten_name(unit.name))
        if counts[make_spelling_key(proposal)] > 1
        else replace(unit, short_name=proposal)
        for unit, proposal in zip(units, proposals, strict=True)
    ]


def _propose_short_name(name: str) -> str:
    for step in (shorten_name, lambda text: _REGION.sub("", text), _use_initials):
        if len(name) > SHORT_NAME_LIMIT:
            name = step(name)
    return name


def _use_initials(name: str) -> str:
    """Write “Sở Nông nghiệp và Môi trường” as officials do: “Sở NN&MT”."""
    kind, _, rest = name.partition(" ")
    if kind not in ("Sở", "Phòng") or " và " not in rest:
        return name
    return f"{kind} {''.join('&' if x == 'và' else x[0].upper() for x in rest.split())}"


def make_slug(name: str) -> str:
    """Turn a name into a code: “Cụm thi đua số 10” becomes `cum-thi-dua-so-10`."""
    return "-".join(re.findall("[a-z0-9]+", fold_text(name)))[:_SLUG_LIMIT].strip("-") or "x"


def describe_cluster(name: str) -> dict[str, object]:
    """Derive the roster's kind, number and the letters that end the numbers of papers."""
    is_bloc = fold_text(name).startswith("khoi")
    match = re.search(r"\b[1-9][0-9]{0,2}\b", name)
    return {
        "kind": "khoi" if is_bloc else "cum",
        "number": int(match[0]) if match else None,
        "short_name": ("KTĐ" if is_bloc else "CTĐ") + (match[0] if match else ""),
    }
