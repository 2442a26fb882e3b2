"""Find what looks like the code of an item in a sentence, whether or not a table has it."""

import re

_ITEM_CODE = re.compile(
    r"(?<![\w./])(?:(?:m[uụ]c[j5]?|mu[j5]c|ti[eê]+u ch[ií]s?|tc|c[aâ]+u|item|criterion)"
    r" ?(?:s[oố] )?((?:[a-zđ]{1,4}\.){0,2}[0-9]{1,3}(?:\.\w{1,3}){0,4})"
    r"|([a-zđ]{1,4}(?:\.[ivx]{1,4})?\.[0-9]{1,3}(?:\.[0-9]{1,3}|\.đ|\.?[a-z]){0,4}))(?![\w/])",
    re.IGNORECASE,
)


def find_item_code(text: str) -> re.Match[str] | None:
    """Find “mục 3”, “tiêu chí 2.1” or “I.3.2”; the match's last group is the code."""
    return _ITEM_CODE.search(text)


def list_item_codes(text: str) -> list[re.Match[str]]:
    """Find all the codes in a text, each as `find_item_code` does."""
    return list(_ITEM_CODE.finditer(text))
