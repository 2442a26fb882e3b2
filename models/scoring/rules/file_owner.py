"""Tell from a filled table's heading and from its file's name whose sheet it is."""

import re
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from itertools import pairwise

from models.scoring.rules.filled_table import FilledTable
from models.shared.text import fold_text

_LETTERHEAD_COLUMNS = 2
_HEADING_ROWS = 20


def read_heading(filled: FilledTable) -> list[str]:
    """Return the texts above the table. Its columns and criteria may speak of any unit."""
    criteria = [position for position, row in filled.rows.items() if row.code]
    texts = []
    for row in filled.file[: min([*criteria, _HEADING_ROWS])]:
        cells = [cell for cell in row.cells if cell]
        if len(cells) > _LETTERHEAD_COLUMNS:
            break
        texts += cells
    return texts


def list_file_owners(
    heading: Sequence[str],
    labels: Sequence[str],
    names: Mapping[int, Collection[str]],
    cluster_name: str,
    heads: Collection[int],
) -> set[int]:
    """Return the ids of the units on which heading and labels agree, else all that either names.

    `labels` are the file's name and caption. A name inside a longer one does not count: “An Hòa”
    in “Bắc An Hòa”, or “Tài chính” in the cluster's own name. Nor do the names of the `heads`,
    since any unit's paper may be addressed to them.
    """
    owners = defaultdict[str, set[int]](set, {_normalize_name(cluster_name): set()})
    for unit_id, spellings in names.items():
        for name in spellings:
            owners[_normalize_name(name)] |= {unit_id}.difference(heads)

    in_heading = _find_units(heading, owners)
    in_labels = _find_units(labels, owners)
    if not (in_heading or in_labels):
        return _find_units(labels, _shorten_names(owners))
    return in_heading & in_labels or in_heading | in_labels


def _shorten_names(owners: Mapping[str, set[int]]) -> dict[str, set[int]]:
    """Map to its unit each pair of words that no other name has: “kho bac” in a file's name."""
    pairs = {
        " ".join(pair): units for name, units in owners.items() for pair in pairwise(name.split())
    }
    return {
        pair: units
        for pair, units in pairs.items()
        if all(others == units for name, others in owners.items() if pair in name)
    }


def _find_units(texts: Sequence[str], owners: Mapping[str, set[int]]) -> set[int]:
    rest = "\n".join(map(_normalize_name, texts))
    units = set[int]()
    for name in sorted(filter(None, owners), key=len, reverse=True):
        # The names of files often leave out the spaces.
        rest, count = re.subn(rf"\b{name.replace(' ', ' ?')}\b", "\n", rest)
        if count:
            units |= owners[name]
    return units


def _normalize_name(text: str) -> str:
    words = " ".join(re.findall("[a-z]+|[0-9]+", fold_text(text)))
    return words.replace("uy ban nhan dan", "ubnd")
