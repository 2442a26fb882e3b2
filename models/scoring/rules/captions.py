"""Read which item the caption of a photo or a document names, by its code or in words."""

import re
from collections.abc import Sequence
from typing import NamedTuple
from unicodedata import normalize

from models.criteria.rules.answers import NOTE_LIMIT
from models.criteria.rules.item_codes import list_item_codes
from models.criteria.rules.item_names import is_common_term
from models.criteria.rules.table import Item
from models.scoring.rules.evidence import is_kind_of_document, names_document
from models.scoring.rules.item_mentions import describes_subject, has_other_subject
from models.scoring.rules.item_references import (
    ItemIndex,
    Reference,
    find_references,
    join_parts_to_codes,
    list_meant_items,
    select_items,
)
from models.shared.text import allow_bare_letters, fold_text

_OPENING = re.compile(
    r"(?P<reference>(?P<label>(?:mục|muc|item)\s+)?(?P<code>[\w.]{0,19}\w))[\s.:,–-]*(?P<rest>.*)",
    re.IGNORECASE | re.DOTALL,
)
"""A caption's first word, which may be a code, and the rest: “mục II.2: biên bản”."""
_DESCRIPTION = re.compile(r"(?![đd]i[ểe]m|t[ỷỉy]\b|tri[ệe]u)[^\W\d]+ [^\W\d]", re.IGNORECASE)
"""What tells the code in “2.1 biên bản” from the figure in “2.1 tỷ đồng”."""
_SHEET_PAPER = re.compile(
    r"\b(?:bang (?:tu )?(?:cham|diem|danh gia)|ban (?:da ky|tu cham)|(?:signed|score) sheet)\b"
)
"""The sheet's own copy, in folded text: “bảng chấm điểm thi đua” proves no item on “thi đua”."""
_CITATION = re.compile(r"\b(?<!tiep )theo $")
"""What follows this folded word is cited: “theo mục 2 của kế hoạch”."""
_RESERVATION = re.compile(
    allow_bare_letters(r"\b(?:(?:không|ko)(?: phải)?|chưa|chẳng|mai|gửi sau|not|later|tomorrow)\b"),
    re.IGNORECASE,
)
"""With a denial or a postponement, the item may not be the file's: “chưa có ảnh OCOP, gửi tạm”."""


class CodedCaption(NamedTuple):
    """A caption that begins or ends with an item's code or number."""

    items: Sequence[Item]
    """The item, or all that the number fits; none if the table has no such code."""
    description: str
    """The caption without a leading code."""
    may_answer: bool = False
    """The description follows the item's code, or its number in the part on screen: “II.2 95%”."""


def read_coded_caption(caption: str, table: ItemIndex, *beside: int) -> CodedCaption | None:
    """Read the code with which a caption begins or ends; None if it has none there.

    Numbers are those of the parts of the items with the running numbers `beside`.
    """
    typed = normalize("NFC", shorten_caption(caption)).strip()
    text = join_parts_to_codes(typed, table)
    codes = list_item_codes(text)
    if opening := _OPENING.fullmatch(text):
        code = opening["code"]
        listed = table.list_meant(code, *beside)
        is_plain = code.isalpha() or code.isdecimal()
        is_figure = code[0].isdigit() and not _DESCRIPTION.match(opening["rest"])
        if opening["label"] or any(match[0] == code for match in codes):
            items = list_meant_items(opening["reference"], table, *beside) or listed
            if not (items or any(map(str.isdigit, code))):  # a word, as in “mục tiêu”
                return None
            return CodedCaption(items, opening["rest"], may_answer=bool(listed) and text == typed)
        is_unplaced = code[0].isdigit() and not beside and code not in table.items  # “2.5 tấn rác”
        if listed and not (is_plain or is_figure or is_unplaced):
            return CodedCaption(listed, opening["rest"], may_answer=True)

    if len(codes) == 1 and codes[0].end() == len(text):
        return CodedCaption(list_meant_items(codes[0][0], table, *beside), typed)
    return None


def list_caption_items(caption: str, table: ItemIndex) -> list[Item]:
    """List the items that a caption can mean, in words or by a code at any place.

    A document's title names none, although it may share words with an item: “Báo cáo số 45/BC”.
    """
    if coded := read_coded_caption(caption, table):
        return [*coded.items]
    text = _prepare_caption(caption, table)
    if names_document(text) or _SHEET_PAPER.search(fold_text(text)):
        return []
    references = (x for x in find_references(text, table) if _is_subject(text, x))
    # Unlike a code, a bare number does not outrank the words: “2.5 tấn rác thải” is unclear.
    items = select_items([Reference(x.name) if _is_number(text, x) else x for x in references])
    return [item for item in items if not has_reservation(text, item)]


def find_captioned_item(caption: str, table: ItemIndex) -> Item | None:
    """Find the item that a caption names beyond doubt; None if its sender has to choose.

    One term of a name is enough only where the caption has no other subject. “Bảo hiểm” names the
    item on health insurance, and “thẻ bảo hiểm xe máy” (a motorbike's insurance card) does not.
    """
    items = list_caption_items(caption, table)
    if len(items) != 1:
        return None
    if read_coded_caption(caption, table):
        return items[0]
    text = _prepare_caption(caption, table)
    references = [x for x in find_references(text, table) if items[0] in x.name.items]
    naming = " ".join(text[x.name.start : x.name.stop] for x in references)
    is_weak = not any(x.code for x in references) and is_common_term(naming, items[0])
    return None if is_weak and has_other_subject(text, items[0]) else items[0]


def _prepare_caption(caption: str, table: ItemIndex) -> str:
    return join_parts_to_codes(normalize("NFC", shorten_caption(caption)).strip(), table)


def has_reservation(text: str, item: Item) -> bool:
    """Say whether a text denies or postpones something, in a word that the item's name lacks."""
    name = fold_text(f"{item.name_vi} {item.name_en}")
    return any(f" {fold_text(word)} " not in f" {name} " for word in _RESERVATION.findall(text))


def _is_subject(text: str, reference: Reference) -> bool:
    """Say whether a reference tells what a file proves, and is no figure, title or citation."""
    start, stop, *_ = reference.name
    if _is_number(text, reference) and not _DESCRIPTION.match(text[stop:].lstrip(" .:,–-")):
        return False
    is_title = not start and is_kind_of_document(text[:stop])
    is_cited = _CITATION.search(fold_text(text[:start]) + " ")
    return not (is_title or is_cited)


def _is_number(text: str, reference: Reference) -> bool:
    return text[reference.name.start].isdigit()


def count_first_subject(captions: Sequence[str]) -> int:
    """Count the leading files that show one thing. A file with other words shows the next."""
    subject = ""
    for position, caption in enumerate(captions):
        words = fold_text(caption) if describes_subject(caption) else ""
        if subject and words and words != subject:
            return position
        subject = subject or words
    return len(captions)


def shorten_caption(caption: str) -> str:
    """Cut a caption that is too long to be stored, which must not cost its sender the file."""
    return caption if len(caption) <= NOTE_LIMIT else caption[: NOTE_LIMIT - 1] + "…"
