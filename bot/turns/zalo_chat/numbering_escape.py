"""Keeps a text's own numbering from looking like a menu option.

Examples are the part “B. Điểm thưởng” (B. Bonus points) and the item code “T.1”.
"""

import re

from markupsafe import Markup

from handlers.home import zalo_view as view
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import get_route_name

_SIGNS = r"(?:<[^>]*>|&#?\w+;|[^\w\n<&“])*"
_LETTERED = re.compile(rf"({_SIGNS})(?:[A-Za-z][.)](?=\s|<|$)|([A-HJ-Z]\.\d))")
_ABOUT_CRITERIA = ("sheet", "evidence.", "filing.", "approval.", "workbook.", "appraisal.")
"""These screens print the parts of a criteria table, for her own sheet or for another unit's."""


def reword_lines_resembling_options(text: Markup, route: str, t: Translator) -> Markup:
    """Reword the start of each line that has a letter in front."""
    return Markup("\n").join(reword_line_resembling_option(x, route, t) for x in text.split("\n"))


def reword_line_resembling_option(line: Markup, route: str, t: Translator) -> Markup:
    """Put “Part” or “Item” before a code of the criteria; quote any other lettered line."""
    if (match := _LETTERED.match(line)) is None:
        return line
    signs = line[: match.end(1)]
    rest = line[match.end(1) :]
    if match[2]:
        return signs + view.introduce_item(rest, t)
    if rest[0].isupper() and get_route_name(route).startswith(_ABOUT_CRITERIA):
        return signs + view.introduce_part(rest, t)
    return Markup("“{}”").format(line)
