"""Reduce a row's text to its name, by the functions with which the import names a criterion.

A filled copy of a table is matched by these names, so whatever the import takes out of a row's text
must be taken out here too.
"""

import re

from models.criteria.rules.transcript.structure.cells import has_words
from models.criteria.rules.transcript.structure.row_numbers import split_leading_number
from models.criteria.rules.transcript.structure.short_forms import expand_short_forms
from models.criteria.rules.transcript.structure.tables import tidy_cell
from models.criteria.rules.transcript.wording import drop_closing_points, split_own_points

_RETYPED_NUMBER = re.compile(
    r"^\W*(?:(?:[0-9]+(?:\.[0-9]+)*|[ivx]+|[^\W\d_])[.)/]|[0-9]+(?:\.[0-9]+)+)\s+", re.IGNORECASE
)
"""A number as a unit may put it before a row of its copy: “☐ 1.”, “#1.”, “iii)”."""


def read_bare_name(text: str) -> str:
    """Return a text without its numbers and its stated points: “A.1. Báo cáo (20 điểm)”."""
    name = " ".join(tidy_cell(text).splitlines())
    while (rest := _drop_number(name)) != name and has_words(rest):
        name = rest
    # English points come first: the Vietnamese short forms would rewrite “(max 20)”.
    return _drop_points(expand_short_forms(_drop_points(name)))


def _drop_number(name: str) -> str:
    rest = split_leading_number(name)[1]
    return _RETYPED_NUMBER.sub("", name) if rest == name else rest


def _drop_points(name: str) -> str:
    bare = drop_closing_points(*split_own_points(name))
    return bare if has_words(bare) else name
