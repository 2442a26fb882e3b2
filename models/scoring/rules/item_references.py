"""Find the items that a text refers to, in words or numbers: “rác thải”, “mục 2 phần II”, “2.3”.

Sentences, captions and the answers to “Which item?” all use `find_references`, so a text means the
same item in each of them.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple, Protocol
from unicodedata import normalize

from models.criteria.rules.item_codes import list_item_codes
from models.criteria.rules.item_names import ItemName, find_item_names
from models.criteria.rules.numbering import spell_as_code
from models.criteria.rules.table import Item
from models.shared.grammar.reasons import BECAUSE
from models.shared.text import WORDS_AT_MOST, fold_text

JOINT = re.compile(
    r"(?<![0-9]),|,(?![0-9])|[;\n]|[.!](?=\s)"
    r"|(?<!\S)(?:v[àa]|v[ớo]i|c[òo]n(?! [0-9])|nh[ưu]ng|ri[êe]ng)(?=\s)"
    r"|(?:(?<=[0-9] )|(?<=points ))and\b|\band(?= [0-9]| full (?:marks|points))",
    re.IGNORECASE,
)
"""What joins two clauses: a comma, “và”, “còn”."""
ITEM_LABEL = re.compile(
    r"\b(?:m[ụu]c|ti[êe]u ch[íi]|l[àa] c[ủu]a|for|(?<!c[aảá]m )on|under)\s+$", re.IGNORECASE
)
"""The words that announce an item: “mục”, “là của”."""
_WORD = re.compile(r"(?<![\w./])(?<![0-9],)(?>\w+(?:[.-]\w+)*)")
_RUN_TOGETHER = re.compile(r"([ivx]{1,4})([0-9]{1,2})", re.IGNORECASE)
"""“II3” for II.3."""
_OWN_NUMBER = re.compile(r"[0-9]{1,2}(?:\.\w{1,2})+(?=:? )")
"""“2.1” or “1.b” without its part."""
_NEW_VALUE = re.compile(r" (?:l[ạa]i )?(?:l[àa]|th[àa]nh) [0-9]")
"""What makes a code of a number in mid-clause: “sửa 1.1 thành 7,5”."""
_ROW = re.compile(
    r"(?:^|(?<=[,;] )|(?<=\n))(?:[Ss][ốo] ([0-9]{1,2})(?=:? )"
    r"|[0-9]{1,2}(?=(?::| (?:được|duoc|[đd]c|l[àa]|cho)) [0-9]))"
)
"""The number of a row on screen: “3 được 4,5”, “số 9 trừ 1”."""
_FIRST_ROW = re.compile(
    r"(?:muc |so )?[0-9]{1,2}(?:(?:,| va| voi) [0-9]{1,2})*:? "
    r"(?:deu|thi|du|dat|toi da|tru|duoc|cho|co|khong|chua|(?:cham|vang|thieu|bi) [0-9])\b"
)
"""The beginning of a message that goes through the rows on screen: “16, 17 đủ điểm”."""
_LISTED_ROW = re.compile(
    r"(?:^|(?<=[,;] )|(?<=\n)|(?<= v[àa] )|(?<= v[ớo]i ))[0-9]{1,2}"
    r"(?=[,:]? (?!%|[đd]i[ểe]m|l[ầa]n|v[ụu]\b))"
)
_PART = r"ph[ầa]n ([ivx]{1,4}|[1-9])\b"
_IN_PART = re.compile(
    rf"(?:{_PART},? )?m[ụu]c ([0-9]+(?:\.[0-9]+|\.[a-zđ]\b)*)(?:,? (?:c[ủu]a )?{_PART})?",
    re.IGNORECASE,
)


class ItemIndex(Protocol):
    """The items of a table, as `Loaded` has them."""

    @property
    def items(self) -> Mapping[str, Item]:
        """The items by their codes."""

    def list_meant(self, key: str, *beside: int) -> tuple[Item, ...]:
        """Return the items that a number or code can mean beside these running numbers."""


class Reference(NamedTuple):
    """A stretch of a text, with the items that it can mean; none if the table lacks its code."""

    name: ItemName
    code: str = ""
    """The code or number as it was typed; empty if the item is named in words."""


def list_meant_items(message: str, table: ItemIndex, *beside: int) -> list[Item]:
    """List the items that a whole message can mean: those of its codes, or else of its words.

    Numbers are those of the parts of the items with the running numbers `beside`.
    """
    text = join_parts_to_codes(normalize("NFC", message[:WORDS_AT_MOST]).strip(), table)
    return select_items(find_references(text, table, beside))


def select_items(references: Sequence[Reference]) -> list[Item]:
    """List the items of some references, each once. If any is a code, the words do not count."""
    coded = [reference for reference in references if reference.code]
    items = (item for reference in coded or references for item in reference.name.items)
    return [*{item.code: item for item in items}.values()]


def join_parts_to_codes(text: str, table: ItemIndex) -> str:
    """Rewrite “mục 5 phần 2” as “mục II.5”, which `find_references` can read."""

    def write_code(match: re.Match[str]) -> str:
        part = match[1] or match[3]
        codes = dict.fromkeys(code.partition(".")[0] for code in table.items)
        by_position = {str(position): code for position, code in enumerate(codes, 1)}
        return f"mục {by_position.get(part, part)}.{match[2]}" if part else match[0]

    return _IN_PART.sub(write_code, text)


def find_references(
    text: str,
    table: ItemIndex,
    beside: Sequence[int] = (),
    *,
    shown: Item | None = None,
    nearby: Collection[str] = (),
) -> list[Reference]:
    """Find all codes, numbers and names of items in a text, in their order.

    Numbers are those of the parts of the items with the running numbers `beside`, or of the items
    whose codes are `nearby`. While an item is `shown`, a bare number is likelier its answer.
    """
    codes = [*_list_codes(text, table, shown, nearby, beside)]
    blanked = text
    for (start, stop, *_), _code in codes:
        blanked = blanked[:start] + "0" * (stop - start) + blanked[stop:]
    names = map(Reference, find_item_names(blanked, [*table.items.values()]))
    return sorted([*codes, *names], key=lambda reference: reference.name.start)


def _list_codes(
    text: str, table: ItemIndex, shown: Item | None, nearby: Collection[str], beside: Sequence[int]
) -> Iterator[Reference]:
    rows = _list_rows(text, table, nearby, beside) if (nearby or beside) and not shown else ()
    known = [*_list_table_codes(text, table, shown, nearby, beside)]
    yield from known

    for match in (*list_item_codes(text), *rows):
        if any(name.start < match.end() <= name.stop for name, _ in known):
            continue
        code = match[match.lastindex or 0]
        # “TC1” is short for “tiêu chí 1”, unless the table has that very code.
        items = table.list_meant(match[0]) if match[0] != code else ()
        items = items or _find_by_code(table, code, nearby, beside)
        yield Reference(ItemName(match.start(), match.end(), items, is_clear=True), code)


def _list_table_codes(
    text: str, table: ItemIndex, shown: Item | None, nearby: Collection[str], beside: Sequence[int]
) -> Iterator[Reference]:
    """Find the table's own codes that `list_item_codes` cannot tell by their form."""
    printed = {code.casefold() for code in table.items if not code.isdecimal()}
    found = {match.end() for match in list_item_codes(text)}
    for word in _WORD.finditer(text):
        code = word[0]
        # A code of letters alone counts only as it is printed: “vi” is not part VI.
        spelt = spell_as_code(code).casefold()
        is_printed = code in table.items if code.isalpha() else spelt in printed
        if word.end() in found:
            continue
        if is_printed or _OWN_NUMBER.match(text, word.start()):
            is_code = (code[0].isalpha() and "." in code) or _stands_as_code(word, shown)
        elif joined := _RUN_TOGETHER.fullmatch(code):
            code = f"{joined[1]}.{joined[2]}"
            is_code = True
        else:
            continue

        if is_code and (items := _find_by_code(table, code, nearby, beside)):
            yield Reference(ItemName(*word.span(), items, is_clear=True), code)


def _stands_as_code(word: re.Match[str], shown: Item | None) -> bool:
    """Say whether “2.1”, “B1” or “Tổng” is its clause's subject, and so no figure or plain word."""
    lead = JOINT.split(word.string[: word.start()])[-1]
    value = BECAUSE.split(JOINT.split(word.string[word.end() :])[0])[0]
    if ITEM_LABEL.search(lead):
        return True
    if not word.string.startswith((" ", ": "), word.end()):
        return False
    if lead.strip() and not _NEW_VALUE.match(value):
        return False
    return not shown or any(map(str.isdigit, value))


def _list_rows(
    text: str, table: ItemIndex, nearby: Collection[str], beside: Sequence[int]
) -> list[re.Match[str]]:
    """Find the numbers of rows on screen. They rise, unlike the counts among them."""
    rows = {row.end(): row for row in _ROW.finditer(text)}
    last = 0
    for row in _LISTED_ROW.finditer(text) if _FIRST_ROW.match(fold_text(text)) else ():
        is_listed = any(x.code in nearby or not nearby for x in table.list_meant(row[0], *beside))
        if is_listed and int(row[0]) > last:
            rows.setdefault(row.end(), row)
            last = int(row[0])
        elif not row.start():
            break
    return [*rows.values()]


def _find_by_code(
    table: ItemIndex, code: str, nearby: Collection[str], beside: Sequence[int]
) -> tuple[Item, ...]:
    """Return the items that a code or number can mean; of several, those that are `nearby`."""
    meant = table.list_meant(code, *beside)
    return tuple(item for item in meant if item.code in nearby) or meant
